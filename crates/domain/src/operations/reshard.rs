//! Reshard: move the given slots between shards.

use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::layouts::{Row, layout_of};
use super::moves::{check_slot_moves, moving, shard_meant};
use super::operation::{Amendment, Context, Operation, cluster_shards, invalid_field, refuse};
use crate::model::{FieldError, Moving, Refusal, SlotSet, Terms, Topology};

/// Slots that are to be served by other shards.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct ReshardIntent {
    #[schema(min_items = 1, max_items = 1000)]
    pub moves: Vec<SlotMove>,
    /// How long clients may wait because of it, in milliseconds; 5 when left out. Keys that stall
    /// their node for more than four times as long are hazards, each by its name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 1000)]
    pub max_latency_ms: Option<u64>,
}

/// Some slots from one shard to another; which ones is said by `slots` or by `count`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct SlotMove {
    /// The shard that has them: its id, its index from 0, or the address of a member.
    #[schema(min_length = 1, max_length = 260)]
    pub from: String,
    /// The shard that gets them, named likewise.
    #[schema(min_length = 1, max_length = 260)]
    pub to: String,
    /// Which ones, for example `0-99,200`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub slots: Option<SlotSet>,
    /// How many; the highest are taken.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 16384)]
    pub count: Option<u16>,
}

impl Operation for ReshardIntent {
    fn refuse_impossible(&self, now: &Topology) -> Result<(), Refusal> {
        self.moved(now).map(drop)
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let now = context.now;
        let (rows, moving) = self.moved(now)?;
        let warnings = check_slot_moves(context, &rows, "/intent/moves")?;
        let layout = layout_of(&now.spec, rows, "/intent/moves").map_err(invalid_field)?;
        let terms = Terms { moving, ..Terms::default() };
        Ok(Amendment { spec: None, layout, terms, warnings })
    }
}

impl ReshardIntent {
    /// The shards with their new slots, or all errors that show without looking at nodes.
    fn moved(&self, now: &Topology) -> Result<(Vec<Row>, Moving), Refusal> {
        let shards = cluster_shards(now, "reshard")?.as_slice();
        let mut rows = shards.to_vec();
        let moving = moving(self.max_latency_ms);
        let mut errors: Vec<FieldError> = moving.clone().err().into_iter().collect();
        if self.moves.is_empty() || self.moves.len() > 1000 {
            errors.push(FieldError::new("/intent/moves", "name from 1 to 1000 moves"));
        }
        let mut named = SlotSet::empty();
        for (i, step) in self.moves.iter().enumerate() {
            let field = |name: &str| format!("/intent/moves/{i}{name}");
            let ends = [("/from", &step.from), ("/to", &step.to)];
            let ends = ends.map(|(at, name)| shard_meant(name, &field(at), &now.layout));
            let (from, to) = match ends {
                [Ok(from), Ok(to)] => (from, to),
                wrong => {
                    errors.extend(wrong.into_iter().filter_map(Result::err));
                    continue;
                }
            };
            if from == to {
                let index = shards[from].0.index;
                let why = format!("both ends are shard {index}; name another one");
                errors.push(FieldError::new(field("/to"), why));
                continue;
            }
            // A shard cannot pass on slots that it gets in the same request: that should be a
            // single move.
            match chosen(step, &shards[from].1, &named) {
                Ok(slots) => {
                    named = named.union(&slots);
                    rows[from].1 = rows[from].1.difference(&slots);
                    rows[to].1 = rows[to].1.union(&slots);
                }
                Err((at, why)) => errors.push(FieldError::new(field(at), why)),
            }
        }
        refuse(errors, Refusal::Invalid)?;
        Ok((rows, moving.unwrap_or_default()))
    }
}

/// The slots that a move selects, or the invalid field and the reason.
fn chosen(
    step: &SlotMove,
    owned: &SlotSet,
    named: &SlotSet,
) -> Result<SlotSet, (&'static str, String)> {
    let from = &step.from;
    match (&step.slots, step.count) {
        (Some(slots), None) => {
            let foreign = slots.difference(owned);
            let twice = slots.intersection(named);
            if slots.is_empty() {
                Err(("/slots", "no slot is named; write them as 0-99,200".to_owned()))
            } else if !foreign.is_empty() {
                Err((
                    "/slots",
                    format!("slots {foreign} are not served by shard {from}, which has {owned}"),
                ))
            } else if !twice.is_empty() {
                Err((
                    "/slots",
                    format!("slots {twice} are in another move already; name each slot once"),
                ))
            } else {
                Ok(slots.clone())
            }
        }
        (None, Some(count)) => {
            let left = owned.difference(named);
            match usize::from(count) {
                0 => Err(("/count", "at least 1".to_owned())),
                n if n > left.count() => Err((
                    "/count",
                    format!(
                        "shard {from} has {} slots that are in no other move, fewer than {count}",
                        left.count()
                    ),
                )),
                n => Ok(left.highest(n)),
            }
        }
        (None, None) | (Some(_), Some(_)) => {
            Err(("", "say which slots move by either `slots` or `count`".to_owned()))
        }
    }
}

//! Rebalance: every shard gets its share, by slots, keys or bytes.

use std::collections::BTreeMap;

use serde::{Deserialize, Deserializer, Serialize};
use utoipa::ToSchema;

use super::layouts::{Row, layout_of, rows};
use super::moves::{check_slot_moves, moving, shard_meant};
use super::operation::{
    Amendment, Context, Operation, cluster_shards, invalid_field, refuse, unfit,
};
use crate::execution::key_survey::{Depth, Figures};
use crate::model::{FieldError, Moving, Refusal, SlotSet, Terms, Topology, Warning};
use crate::placement::slot_shares::{Cost, WeightedShard, balanced, is_balanced};

/// Deviations up to this are left alone.
const THRESHOLD_PERCENT: u32 = 2;
/// A deviation above this that remains after the moves gets a warning.
const NOTABLE_PERCENT: u32 = 10;

/// Shares that are to be even, or as weighted.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct RebalanceIntent {
    /// How much a shard is to have beside the others, by its id, its index, or the address of a
    /// member; 1 for those that are not named. A shard of weight 0 ends without slots.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[schema(value_type = BTreeMap<String, f64>)]
    pub weights: BTreeMap<String, Weight>,
    #[serde(default)]
    pub by: BalanceBy,
    /// Where no shard deviates from its share by more than this, in percent of the share, nothing
    /// moves; 2 when left out.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 0, maximum = 100)]
    pub threshold_percent: Option<u32>,
    /// How long clients may wait because of it, in milliseconds; 5 when left out. Keys that stall
    /// their node for more than four times as long are hazards, each by its name.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(minimum = 1, maximum = 1000)]
    pub max_latency_ms: Option<u64>,
}

/// What is to be even.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, Default, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum BalanceBy {
    #[default]
    Slots,
    Keys,
    /// Memory that keys take, from a sample of them.
    Bytes,
}

/// From 0 to a million.
#[derive(Debug, Clone, Copy, PartialEq, Serialize)]
pub struct Weight(f64);

// A weight is never NaN.
impl Eq for Weight {}

impl Weight {
    #[must_use]
    pub fn new(weight: f64) -> Option<Self> {
        (0.0..=1_000_000.0).contains(&weight).then_some(Self(weight))
    }
}

impl<'de> Deserialize<'de> for Weight {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let weight = f64::deserialize(deserializer)?;
        let why = || serde::de::Error::custom("a weight is a number from 0 to 1000000");
        Self::new(weight).ok_or_else(why)
    }
}

impl Operation for RebalanceIntent {
    fn refuse_impossible(&self, now: &Topology) -> Result<(), Refusal> {
        self.shares(now).map(drop)
    }

    fn slots_to_survey(&self, _now: &Topology) -> Option<(SlotSet, Depth)> {
        match self.by {
            BalanceBy::Slots => None,
            BalanceBy::Keys => Some((SlotSet::all(), Depth::Counts)),
            BalanceBy::Bytes => Some((SlotSet::all(), Depth::Sizes)),
        }
    }

    fn amend(&self, context: &Context) -> Result<Amendment, Refusal> {
        let now = context.now;
        let (weighted, moving) = self.shares(now)?;
        let threshold = self.threshold_percent.unwrap_or(THRESHOLD_PERCENT);
        let cost = cost(self.by, &context.figures)?;
        let slots = balanced(&weighted, cost, threshold);
        let outcome = |(shard, slots): (&WeightedShard, &SlotSet)| WeightedShard {
            slots: slots.clone(),
            weight: shard.weight,
        };
        let after: Vec<WeightedShard> = weighted.iter().zip(&slots).map(outcome).collect();
        let mut rows = rows(&now.layout);
        rows.iter_mut().zip(slots).for_each(|(row, slots)| row.1 = slots);
        let mut warnings = check_slot_moves(context, &rows, "/intent/weights")?;
        let layout = layout_of(&now.spec, rows, "/intent").map_err(invalid_field)?;
        if layout == now.layout {
            warnings.push(why_uneven(&after, cost, threshold).unwrap_or_else(|| even(threshold)));
        } else {
            warnings.extend(why_uneven(&after, cost, threshold.max(NOTABLE_PERCENT)));
        }
        let terms = Terms { moving, ..Terms::default() };
        Ok(Amendment { spec: None, layout, terms, warnings })
    }
}

impl RebalanceIntent {
    /// Each shard's slots and weight, or all errors that show without looking at nodes.
    fn shares(&self, now: &Topology) -> Result<(Vec<WeightedShard>, Moving), Refusal> {
        let shards = cluster_shards(now, "rebalance")?;
        let moving = moving(self.max_latency_ms);
        let mut errors: Vec<FieldError> = moving.clone().err().into_iter().collect();
        if self.threshold_percent.is_some_and(|percent| percent > 100) {
            let why = "a percentage from 0 to 100; leave it out for 2";
            errors.push(FieldError::new("/intent/threshold_percent", why));
        }
        let mut weights = BTreeMap::new();
        for (name, weight) in &self.weights {
            let field = format!("/intent/weights/{}", name.replace('~', "~0").replace('/', "~1"));
            match shard_meant(name, &field, &now.layout) {
                Ok(i) if weights.insert(i, weight.0).is_some() => {
                    let index = shards.as_slice()[i].0.index;
                    let why = format!("shard {index} is named twice; give it one weight");
                    errors.push(FieldError::new(field, why));
                }
                Ok(_) => {}
                Err(error) => errors.push(error),
            }
        }
        if weights.len() == shards.len() && weights.values().all(|weight| *weight <= 0.0) {
            let why = "all weights are 0, so nobody would serve anything; give one shard more";
            errors.push(FieldError::new("/intent/weights", why));
        }
        refuse(errors, Refusal::Invalid)?;
        let weighted_shard = |(i, (_, slots)): (usize, &Row)| WeightedShard {
            slots: slots.clone(),
            weight: weights.get(&i).copied().unwrap_or(1.0),
        };
        Ok((shards.iter().enumerate().map(weighted_shard).collect(), moving.unwrap_or_default()))
    }
}

/// Names the fullest slot if these shards deviate from their shares by more than `threshold` percent.
fn why_uneven(shards: &[WeightedShard], cost: Cost, threshold: u32) -> Option<Warning> {
    let Cost::Of(costs) = cost else { return None };
    let (slot, _) = costs.iter().max_by_key(|(_, cost)| **cost)?;
    let message = format!(
        "the shards stay uneven, since a slot moves only as a whole: look for big keys or a common hash tag in slot {slot}, which holds the most"
    );
    (!is_balanced(shards, cost, threshold)).then(|| Warning::new("slots_too_large", message))
}

fn even(threshold: u32) -> Warning {
    let message =
        format!("no shard deviates from its share by more than {threshold} %, so nothing moves");
    Warning::new("balanced", message)
}

fn cost(by: BalanceBy, figures: &Figures) -> Result<Cost<'_>, Refusal> {
    let costs = match by {
        BalanceBy::Slots => return Ok(Cost::Slots),
        BalanceBy::Keys => &figures.keys,
        BalanceBy::Bytes => &figures.bytes,
    };
    let known: SlotSet = costs.keys().copied().collect();
    if known == SlotSet::all() {
        return Ok(Cost::Of(costs));
    }
    let whys = figures.failures.join("; ");
    let why = format!(
        "what is in slots {} is not known ({whys}): try again, or balance by slots",
        known.complement()
    );
    Err(unfit("/intent/by", why))
}

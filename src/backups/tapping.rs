//! Asks a server for a full sync, with the settings that make that harmless. They are changed under marks, and only until
//! the server has taken the request.

use reeve_data::connection::{Connection, Nodes};
use reeve_data::{DataError, Result, tap};

use super::dialer::Dialer;
use crate::domain::gate::Harmless;
use crate::domain::model::backup::Position;
use crate::domain::model::{Address, Capabilities, LeaseToken};
use crate::domain::observed::{Mark, MarkKind, SettingMark};
use crate::store::Store;

/// Without it, a server writes over its own snapshot, even with persistence off.
const DISKLESS: &str = "repl-diskless-sync";
/// The seconds for which a server waits for more replicas before it forks.
const DELAY: &str = "repl-diskless-sync-delay";

fn setter(setting: &str) -> Harmless {
    if setting == DISKLESS { Harmless::SetDisklessSync } else { Harmless::SetDisklessSyncDelay }
}

pub(super) struct Tapping<'a> {
    pub store: &'a Store,
    pub lease: LeaseToken,
    pub dialer: &'a Dialer,
    pub node: &'a Address,
    pub server: Capabilities,
}

impl Tapping<'_> {
    /// The snapshot follows on `connection`.
    pub fn fork(&self, connection: &mut Connection) -> Result<Position> {
        tap::introduce(connection)?;
        self.with_settings([(DISKLESS, "yes"), (DELAY, "0")], || tap::begin_snapshot(connection))
    }

    /// Has a primary keep its stream, which one that has no replicas does not.
    pub fn begin_backlog(&self, control: &mut Connection) -> Result<()> {
        self.with_settings([(DISKLESS, "yes"), (DELAY, "5")], || {
            tap::begin_backlog(self.dialer.connect(self.node)?, control)
        })
    }

    fn with_settings<T>(
        &self,
        settings: [(&str, &str); 2],
        ask: impl FnOnce() -> Result<T>,
    ) -> Result<T> {
        // Its own stop would keep it from putting the settings back.
        let mut control =
            Dialer { stop: Default::default(), ..self.dialer.clone() }.connect(self.node)?;
        let mut marks = Vec::new();
        for (name, wanted) in settings {
            let original = match control.ask(Harmless::ConfigGet.with(&[name])) {
                // Since 7.0 a snapshot goes by no disk, unless somebody has said so.
                Err(DataError::Refused { .. }) if self.server.syncs_diskless => break,
                reply => String::from_utf8_lossy(reply?.at(1).bytes()).into_owned(),
            };
            let what = MarkKind::Setting(SettingMark::new(name.to_owned(), original.clone()));
            marks.extend(
                (original != wanted)
                    .then(|| (Mark { node: self.node.clone(), what }, name, wanted, original)),
            );
        }
        if marks.is_empty() {
            return ask();
        }
        let (runtime, all): (_, Vec<Mark>) =
            (&self.dialer.runtime, marks.iter().map(|(mark, ..)| mark.clone()).collect());
        let unmarked =
            |error| DataError::Unsupported(format!("a setting could not be marked: {error}"));
        runtime.block_on(self.store.add_marks(self.lease, &all)).map_err(unmarked)?;
        let (mut changed, mut outcome) = (Vec::new(), Ok(()));
        for (_, name, wanted, original) in &marks {
            match control.ask(setter(name).with(&[wanted])) {
                Err(refused @ DataError::Refused { .. }) if *name == DISKLESS => {
                    outcome = Err(refused)
                }
                Err(DataError::Refused { .. }) => {}
                set => changed.push(set.map(|_| (name, original))?),
            }
        }
        let outcome = outcome.and_then(|()| ask());
        changed.into_iter().try_for_each(|(name, original)| {
            control.ask(setter(name).with(&[original])).map(drop)
        })?;
        // A mark that stays is settled by the next look.
        let _ = runtime.block_on(self.store.clear_marks(self.lease, &all));
        outcome
    }
}

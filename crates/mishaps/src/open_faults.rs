//! Mishaps after which Reeve is known to discard keys unasked. They are left out until that is mended;
//! `REEVE_TEST_OPEN_FAULTS=1` puts them in.

use reeve::domain::model::{Address, Mode};

use crate::run::Run;

fn are_left_out() -> bool {
    std::env::var_os("REEVE_TEST_OPEN_FAULTS").is_none()
}

impl Run<'_> {
    /// Consent to a primary's last writes, by id or by `auto`, also covers another server that answers at its address
    /// before the failover begins.
    pub fn is_stranger_taken_for_replaced_primary(&self, node: &Address) -> bool {
        let may_be_replaced =
            self.setup.failover == "auto" && self.sim.copies()[node].follows.is_none();
        are_left_out() && (may_be_replaced || self.oracle.has_consent_for(node))
    }

    /// Under Sentinels, a leaver is a primary for a second or two before it is flushed, with what it took meanwhile.
    pub fn is_detached_leaver_flushed(&self, node: &Address) -> bool {
        self.setup.mode == Mode::Sentinel
            && self.oracle.is_promoted_by_reeve(node)
            && self.store.the_topology().is_some_and(|stored| stored.leavers.contains_key(node))
            && are_left_out()
    }

    /// Under Sentinels, Reeve attaches a replica to a node that was promoted by hand, though it has later writes.
    pub fn is_tail_overwritten_under_sentinels(&self) -> bool {
        are_left_out() && self.setup.mode == Mode::Sentinel && self.members().len() > 2
    }

    /// A node that somebody makes a replica of itself, or of a third one, may have writes that no primary has. If it
    /// shares an older history with the primary, Reeve attaches it without asking.
    pub fn is_detached_with_own_keys_overwritten(&self, node: &Address) -> bool {
        let all = self.sim.copies();
        let has_them = |other: &Address| {
            let theirs = &all[other];
            theirs.is_alive
                && theirs.follows.is_none()
                && all[node].memory.is_subset(&theirs.memory)
        };
        are_left_out() && !self.members().iter().any(|other| other != node && has_them(other))
    }
}

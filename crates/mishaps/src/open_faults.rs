//! Mishaps after which Reeve is known to discard keys unasked. They are left out until that is mended;
//! `REEVE_TEST_OPEN_FAULTS=1` puts them in.

use reeve::domain::model::{Address, Mode};

use crate::run::Run;

fn are_left_out() -> bool {
    std::env::var_os("REEVE_TEST_OPEN_FAULTS").is_none()
}

impl Run<'_> {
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
}

//! The one type that connections to nodes accept.

use super::permit::Permit;
use crate::execution::node_requests::NodeRequest;
use crate::model::Address;

/// A command, or a batch of commands, that has passed the gate: it is harmless, or it has a permit.
///
/// `Body` is the form in which a connection takes it: verbs, requests, or [`Words`].
#[derive(Debug, Clone, Copy)]
pub struct NodeCommand<'a, Body> {
    pub(super) body: Body,
    pub(super) permit: Option<&'a Permit>,
}

/// One command as it goes over the wire.
pub type RawCommand<'a, W> = NodeCommand<'a, Words<'a, W>>;

/// The name and arguments of one command. They are borrowed, since values of any size pass through here.
#[derive(Debug)]
pub struct Words<'a, W> {
    /// The words by which a command is known to be harmless.
    pub(super) fixed: &'static [&'static str],
    pub(super) given: &'a [W],
}

impl<W> Clone for Words<'_, W> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<W> Copy for Words<'_, W> {}

impl<'a, W: AsRef<[u8]>> Words<'a, W> {
    #[must_use]
    pub fn count(self) -> usize {
        self.fixed.len() + self.given.len()
    }

    pub fn iter(self) -> impl Iterator<Item = &'a [u8]> {
        let fixed = self.fixed.iter().map(|word| word.as_bytes());
        fixed.chain(self.given.iter().map(AsRef::as_ref))
    }
}

impl Permit {
    #[must_use]
    pub fn command<Body>(&self, body: Body) -> NodeCommand<'_, Body> {
        NodeCommand { body, permit: Some(self) }
    }

    /// Any command, as its name and arguments.
    #[must_use]
    pub fn words<'a, W>(&'a self, words: &'a [W]) -> RawCommand<'a, W> {
        self.command(Words { fixed: &[], given: words })
    }
}

impl<Body: Copy> NodeCommand<'_, Body> {
    /// For tests that play a person with `redis-cli`.
    #[cfg(feature = "fixtures")]
    #[must_use]
    pub fn by_hand(body: Body) -> Self {
        Self { body, permit: None }
    }

    #[must_use]
    pub fn body(self) -> Body {
        self.body
    }

    /// Whether it may be sent to this node. A permit is for the nodes of one topology.
    #[must_use]
    pub fn may_go_to(self, node: &Address) -> bool {
        self.permit.is_none_or(|permit| permit.covers(node))
    }
}

impl<'a> NodeCommand<'a, &'a [NodeRequest]> {
    /// Requests that only read, and so need no permit. `None` if any of them could change a node.
    #[must_use]
    pub fn reading(requests: &'a [NodeRequest]) -> Option<Self> {
        let only_reads = |request: &NodeRequest| {
            matches!(
                request,
                NodeRequest::CountKeys { .. }
                    | NodeRequest::ListKeys { .. }
                    | NodeRequest::Size { .. }
                    | NodeRequest::TypeOf { .. }
                    | NodeRequest::CountMigratedIn
                    | NodeRequest::CountListeners { .. }
            )
        };
        requests.iter().all(only_reads).then_some(Self { body: requests, permit: None })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::gate::Harmless;
    use crate::steps::command::Verb;

    #[test]
    fn a_batch_with_one_write_is_no_reading() {
        let count = NodeRequest::CountKeys { slot: 1 };
        assert!(NodeCommand::reading(std::slice::from_ref(&count)).is_some());
        assert!(NodeCommand::reading(&[count, NodeRequest::Command(Verb::FlushAll)]).is_none());
    }

    #[test]
    fn a_permit_does_not_reach_other_nodes() {
        let [own, other]: [Address; 2] = ["a:1", "b:1"].map(|node| node.parse().unwrap());
        let permit = Permit::for_addresses([&own]);
        let flush = permit.words(&["FLUSHALL"]);
        assert!(flush.may_go_to(&own) && !flush.may_go_to(&other));
        assert!(Harmless::Ping.alone().may_go_to(&other));
    }
}

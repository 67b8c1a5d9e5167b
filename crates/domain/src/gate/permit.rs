//! The right to send commands that can discard data or let a second writer in.

use std::collections::BTreeMap;
use std::sync::Arc;

use crate::model::Address;
use crate::observed::Observation;

/// Proof that somebody has consented to what will be done to certain nodes.
///
/// A flush is built from a permit:
///
/// ```
/// use reeve_domain::gate::{NodeCommand, Permit, RawCommand};
/// use reeve_domain::steps::command::Verb;
///
/// fn typed(permit: &Permit) -> NodeCommand<'_, &[Verb]> {
///     permit.command(&[Verb::FlushAll][..])
/// }
/// fn raw(permit: &Permit) -> RawCommand<'_, &str> {
///     permit.words(&["FLUSHALL"])
/// }
/// ```
///
/// It cannot be built without one:
///
/// ```compile_fail,E0451
/// use reeve_domain::gate::NodeCommand;
/// use reeve_domain::steps::command::Verb;
///
/// let _ = NodeCommand { body: &[Verb::FlushAll][..], permit: None };
/// ```
///
/// ```compile_fail,E0599
/// let _ = reeve_domain::gate::Harmless::FlushAll.alone();
/// ```
///
/// And only the gate makes permits:
///
/// ```compile_fail,E0624
/// let _ = reeve_domain::gate::Permit::for_polled_nodes(&Default::default());
/// ```
#[derive(Debug, Clone)]
pub struct Permit {
    /// Each node with the run id that it had when its data was judged, if that is known.
    nodes: Arc<BTreeMap<Address, Option<String>>>,
}

impl Permit {
    pub(super) fn for_polled_nodes(seen: &Observation) -> Self {
        let with_run_id =
            |node: &Address| (node.clone(), seen.report(node).map(|report| report.run_id.clone()));
        Self { nodes: Arc::new(seen.nodes.keys().map(with_run_id).collect()) }
    }

    pub(super) fn for_addresses<'a>(nodes: impl IntoIterator<Item = &'a Address>) -> Self {
        Self { nodes: Arc::new(nodes.into_iter().map(|node| (node.clone(), None)).collect()) }
    }

    /// For tests that drive connections without a plan.
    #[cfg(feature = "fixtures")]
    #[must_use]
    pub fn for_tests<'a>(nodes: impl IntoIterator<Item = &'a Address>) -> Self {
        Self::for_addresses(nodes)
    }

    #[must_use]
    pub fn covers(&self, node: &Address) -> bool {
        self.nodes.contains_key(node)
    }

    /// The process whose data was judged. Another one at the same address may hold other data.
    #[must_use]
    pub fn run_id_of(&self, node: &Address) -> Option<&str> {
        self.nodes.get(node)?.as_deref()
    }
}

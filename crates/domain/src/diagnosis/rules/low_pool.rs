//! A pool has few free nodes. Only its oldest topology reports that, so that it is said once.

use crate::diagnosis::prelude::*;

pub(super) fn findings(evidence: &Evidence<'_>) -> Option<Vec<Finding>> {
    let (Some(pool), Some(free)) = (evidence.wanted.spec.pool(), evidence.free_in_low_pool) else {
        return Some(vec![]);
    };
    Some(vec![Finding {
        severity: Severity::Warning,
        title: format!("The pool {pool} is running low"),
        detail: format!(
            "It has {} left for new orders, for growth, and to replace dead members",
            count(free, "free node")
        ),
        evidence: json!({ "pool": pool, "free": free }),
        subject: Subject::default(),
        remedy: remedy!["Have an admin add nodes, or look at those that are held or unfit." => Means::Shell(format!("reeve pools show {pool}"))],
    }])
}

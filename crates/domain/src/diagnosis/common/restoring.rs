//! How to restore a primary from files without losing the data again, to its replicas or to a setting.

use crate::diagnosis::prelude::*;

/// `when` begins the first sentence, up to its comma.
pub fn restore(when: &str, node: &Address, in_cluster: bool) -> Remedy {
    let role = match in_cluster {
        true => "",
        false => " If it comes up as a replica, as with guard.conf, send it REPLICAOF NO ONE.",
    };
    remedy![
        "{when}, stop the replicas first, so that none takes over, and then {node}. What clients have written since is then only in your copy.",
        "Start {node} from the files. It reads a snapshot only with `appendonly no`: switch that on when it has loaded, and send CONFIG REWRITE once the file is written.{role}",
        "Start the replicas only when it has loaded and is primary, or it replicates one of them.",
    ]
}

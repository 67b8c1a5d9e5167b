//! The settings of nodes that the planner and its steps depend on.

use std::collections::BTreeSet;

use crate::backups::memory_limits::MEMORY_LIMIT;
use crate::model::spec::Spec;
use crate::model::spec::settings::{
    AOF_PREAMBLE, AUTH_CLIENTS, COPY_DELAY, ENDPOINT_TYPE, HOSTNAME, LINK_TIMEOUT, MAX_LAG,
    MIN_REPLICAS, NODE_TIMEOUT, OUTPUT_LIMITS, PING_PERIOD, PRIORITY, READ_ONLY,
};
use crate::observed::cluster::REPLICA_MIGRATION;
use crate::observed::nodes::config_rewrites::ACL_FILE;
use crate::observed::nodes::refused_writes;
use crate::observed::replicas::shortcomings::NOTIFICATIONS;
use crate::observed::report::NO_FAILOVER;
use crate::observed::report::PROTECTED_MODE;
use crate::steps::load_certificates;

/// The settings that the spec names, and those that plans read or write.
#[must_use]
pub fn settings_to_read(spec: Option<&Spec>) -> BTreeSet<String> {
    let mut settings: BTreeSet<String> =
        spec.into_iter().flat_map(|spec| spec.settings().keys()).cloned().collect();
    settings.insert(NODE_TIMEOUT.to_owned());
    settings.insert(COPY_DELAY.to_owned());
    settings.insert(MEMORY_LIMIT.to_owned());
    settings.insert(REPLICA_MIGRATION.to_owned());
    settings.extend([PRIORITY, NO_FAILOVER].map(str::to_owned));
    settings.extend(["databases", "cluster-databases", ACL_FILE].map(str::to_owned));
    settings.extend([NOTIFICATIONS, PROTECTED_MODE, READ_ONLY, AUTH_CLIENTS].map(str::to_owned));
    settings.extend([MIN_REPLICAS, MAX_LAG, OUTPUT_LIMITS, AOF_PREAMBLE].map(str::to_owned));
    settings.extend([ENDPOINT_TYPE, HOSTNAME, LINK_TIMEOUT, PING_PERIOD].map(str::to_owned));
    settings.extend(refused_writes::SETTINGS.map(str::to_owned));
    if spec.is_some_and(|spec| spec.tls().is_some()) {
        settings.extend(load_certificates::SETTINGS.map(str::to_owned));
    }
    settings
}

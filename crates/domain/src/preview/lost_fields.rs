//! Fields that a new spec drops. A spec is replaced as a whole, so a script or file that does not know a field takes it
//! away, and often no step shows that.

use crate::model::hazard::{FIELD_GOES, Hazard, HazardKind};
use crate::model::spec::{Mode, Spec};

/// A hazard for each field whose loss could go unnoticed until clients or a failover depend on it.
pub(super) fn hazards(now: &Spec, new: &Spec) -> Vec<Hazard> {
    let goes = |has: fn(&Spec) -> Option<bool>| has(now) == Some(true) && has(new) == Some(false);
    let fields = [
        (
            "users",
            !now.users().is_empty() && !new.lists_users(),
            "the ACL users of applications are deleted",
        ),
        ("backup", goes(|s| Some(s.backup().is_some())), "no more backups are taken"),
        (
            "master_name",
            new.mode() == Mode::Replication && goes(|s| Some(s.master_name().is_some())),
            "clients have to ask for the primary by the topology's name",
        ),
        (
            "credentials.nodes",
            goes(|s| Some(!s.credentials().nodes.is_empty())),
            "Reeve logs in to all nodes alike",
        ),
        (
            "placement.primaries",
            goes(|s| Some(s.placement().primaries.is_some())),
            "no node is preferred as primary",
        ),
        (
            "failover.silence_seconds",
            goes(|s| Some(s.failover().silence_seconds.is_some())),
            "a silent primary counts as dead after the default time",
        ),
        (
            "failover.assist",
            goes(|s| Some(s.failover().assist.is_some())),
            "a cluster is helped only if it elects nobody by itself",
        ),
        // A spec without TLS has no use for these, and is refused unless the nodes answer it.
        (
            "tls.credential",
            goes(|s| Some(s.tls()?.credential.is_some())),
            "Reeve shows no certificate to the nodes",
        ),
        (
            "tls.server_name",
            goes(|s| Some(s.tls()?.server_name.is_some())),
            "each certificate has to name its node's host",
        ),
        (
            "tls.verify",
            goes(|s| Some(s.tls()?.verify.is_some())),
            "certificates are verified in full",
        ),
        (
            "tls.sentinels",
            goes(|s| Some(s.tls()?.sentinels.is_some())),
            "Reeve speaks TLS to Sentinels too",
        ),
    ];
    let hazard = |(field, _, then)| Hazard {
        id: format!("{FIELD_GOES}{field}"),
        kind: HazardKind::Outage,
        step: String::new(),
        why: format!(
            "the new spec lacks `{field}`, so {then}. To keep the field, put it in the spec"
        ),
        expected_ms: None,
    };
    fields.into_iter().filter(|(_, is_lost, _)| *is_lost).map(hazard).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    fn lost(now: &Value, new: &Value) -> Vec<String> {
        let [now, new] = [now, new].map(|spec| serde_json::from_value(spec.clone()).unwrap());
        hazards(&now, &new).into_iter().map(|hazard| hazard.id).collect()
    }

    #[test]
    fn each_field_is_lost_by_itself_and_only_when_it_goes() {
        let full = json!({
            "mode": "replication", "replicas": 0, "nodes": [], "master_name": "shop",
            "users": [{ "credential": "app", "rules": "+get" }],
            "credentials": { "nodes": { "a:1": "own" } },
            "placement": { "primaries": { "zones": ["a"] } },
            "failover": { "silence_seconds": 9, "assist": true },
            "tls": { "credential": "mine", "server_name": "a", "verify": "ca", "sentinels": false },
        });
        let fields = "users master_name credentials.nodes placement.primaries failover.silence_seconds \
            failover.assist tls.credential tls.server_name tls.verify tls.sentinels";
        for field in fields.split(' ') {
            let mut less = full.clone();
            let (parent, name) = match field.split_once('.') {
                Some((parent, name)) => (&mut less[parent], name),
                None => (&mut less, field),
            };
            parent.as_object_mut().unwrap().remove(name);
            assert_eq!(lost(&full, &less), [format!("field_goes:{field}")]);
            assert_eq!(lost(&less, &full), [""; 0]);
        }
        let mut meant = full.clone();
        (meant["users"], meant["tls"]) = (json!([]), Value::Null);
        assert_eq!(lost(&full, &meant), [""; 0]);
    }
}

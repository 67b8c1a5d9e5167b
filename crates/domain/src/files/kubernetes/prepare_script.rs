//! The init script that adapts the shared config files to one pod.

use super::pods::Pods;
use crate::model::{Mode, Spec};
use crate::observed::report::NOBODY;

/// The script reads the pod's kind from `PART` and its password, if any, from `PASSWORD`.
pub(crate) fn prepare_script(pods: &Pods) -> String {
    let spec = &pods.topology.spec;
    let credentials = spec.credentials();
    let mut script = "\
set -eu
umask 077
me=\"$POD_NAME.$SERVICE\"
"
    .to_owned();
    if credentials.admin.is_some() {
        script.push_str(
            "if [ \"$PART\" = data ]; then\n  printf 'requirepass \"%s\"\\nmasterauth \"%s\"\\n' \"$PASSWORD\" \"$PASSWORD\" > /data/secrets.conf\nfi\n",
        );
    }
    script.push_str(
        "# What the server has rewritten stays.\nif [ \"$PART\" = data ] && [ ! -f /data/redis.conf ]; then cp /config/redis.conf /data/redis.conf; fi\n",
    );
    if spec.mode() != Mode::Cluster && pods.host(1).is_some() {
        script.push_str(&format!(
            "if [ \"$PART\" = data ]; then\n  printf 'replicaof {NOBODY}\\nreplica-announce-ip %s\\n' \"$me\" > /data/guard.conf\nfi\n"
        ));
    }
    if let Spec::Sentinel(spec) = spec {
        let name = &spec.master_name;
        script.push_str(
            "if [ \"$PART\" = sentinel ] && [ ! -f /data/sentinel.conf ]; then\n  sed \"s/^sentinel announce-ip .*/sentinel announce-ip $me/\" /config/sentinel.conf > /data/sentinel.conf\nfi\n",
        );
        let mut secrets = Vec::new();
        if credentials.admin.is_some() {
            secrets.push(format!("sentinel auth-pass {name}"));
        }
        if credentials.sentinel.is_some() {
            secrets.extend(["requirepass", "sentinel sentinel-pass"].map(str::to_owned));
        }
        if !secrets.is_empty() {
            let (lines, values) =
                (secrets.join(" \"%s\"\\n"), " \"$PASSWORD\"".repeat(secrets.len()));
            script.push_str(&format!(
                "if [ \"$PART\" = sentinel ]; then\n  printf '{lines} \"%s\"\\n'{values} > /data/secrets.conf\nfi\n"
            ));
        }
    }
    script
}

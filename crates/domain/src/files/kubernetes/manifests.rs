//! The objects of Kubernetes' API, each as one manifest.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::pods::{Pods, ZonePods, port};
use super::prepare_script::prepare_script;
use crate::files::installation::{Installation, Resources};
use crate::files::redis_conf::redis_conf;
use crate::files::sentinel_conf::sentinel_conf;
use crate::files::software::Software;
use crate::model::{Mode, NodeKind};

/// Where pods have their certificates.
const TLS_FOLDER: &str = "/data/tls";

/// The name of the secret with the certificates.
pub(crate) fn tls_secret(app: &str) -> String {
    format!("{app}-tls")
}

/// What containers, ports and labels of a kind are called.
fn part(kind: NodeKind) -> &'static str {
    match kind {
        NodeKind::Data => "data",
        NodeKind::Sentinel => "sentinel",
    }
}

pub(crate) struct Manifests<'a> {
    pub pods: &'a Pods<'a>,
    pub software: &'a Software,
    pub resources: Resources,
}

impl Manifests<'_> {
    pub(crate) fn all(&self) -> Vec<Value> {
        let mut all = vec![self.namespace(), self.config_map()];
        let kinds = [(NodeKind::Data, &self.pods.data), (NodeKind::Sentinel, &self.pods.sentinels)];
        for (kind, zones) in kinds.into_iter().filter(|(_, zones)| !zones.is_empty()) {
            all.extend([self.service(kind), self.disruption_budget(kind)]);
            all.extend(zones.iter().map(|zone| self.stateful_set(kind, zone)));
        }
        all
    }

    fn mode(&self) -> Mode {
        self.pods.topology.spec.mode()
    }

    fn has_tls(&self) -> bool {
        self.pods.topology.spec.tls().is_some()
    }

    fn labels(&self, kind: NodeKind) -> Value {
        json!({
            "app.kubernetes.io/name": self.pods.app,
            "app.kubernetes.io/component": part(kind),
        })
    }

    fn metadata(&self, name: &str) -> Value {
        json!({ "name": name, "namespace": self.pods.app })
    }

    fn namespace(&self) -> Value {
        json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": self.pods.app } })
    }

    /// The shared config files, and the script that adapts them to each pod.
    fn config_map(&self) -> Value {
        let mut data = json!({ "prepare.sh": prepare_script(self.pods) });
        if let Some(topology) = self.pods.topology() {
            let pod = Installation::pod();
            if let Some(node) = topology.spec.nodes().first() {
                data["redis.conf"] = redis_conf(&topology, &node.address, &pod).into();
            }
            if let Some(node) = topology.spec.sentinels().first() {
                let conf = sentinel_conf(&topology, &node.address, &BTreeMap::new(), &pod);
                data["sentinel.conf"] = conf.into();
            }
        }
        json!({
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": self.metadata(&self.pods.app),
            "data": data,
        })
    }

    fn service(&self, kind: NodeKind) -> Value {
        let name = match kind {
            NodeKind::Data => "redis",
            NodeKind::Sentinel => "sentinel",
        };
        let mut ports = vec![json!({ "name": name, "port": port(kind) })];
        if self.mode() == Mode::Cluster {
            ports.push(json!({ "name": "bus", "port": port(kind) + 10_000 }));
        }
        json!({
            "apiVersion": "v1",
            "kind": "Service",
            "metadata": self.metadata(&self.pods.service(kind)),
            "spec": {
                // Headless: each pod has a name of its own, also while it is not ready.
                "clusterIP": "None",
                "publishNotReadyAddresses": true,
                "selector": self.labels(kind),
                "ports": ports,
            },
        })
    }

    fn disruption_budget(&self, kind: NodeKind) -> Value {
        json!({
            "apiVersion": "policy/v1",
            "kind": "PodDisruptionBudget",
            "metadata": self.metadata(&self.pods.service(kind)),
            "spec": { "maxUnavailable": 1, "selector": { "matchLabels": self.labels(kind) } },
        })
    }

    fn stateful_set(&self, kind: NodeKind, zone: &ZonePods) -> Value {
        let service = self.pods.service(kind);
        let name = format!("{service}-{}", zone.word);
        let mut labels = self.labels(kind);
        labels["app.kubernetes.io/instance"] = name.as_str().into();
        let disk_gb = match kind {
            NodeKind::Data => self.resources.disk_gb,
            NodeKind::Sentinel => 1,
        };
        json!({
            "apiVersion": "apps/v1",
            "kind": "StatefulSet",
            "metadata": self.metadata(&name),
            "spec": {
                "serviceName": service,
                "replicas": zone.pods.len(),
                "podManagementPolicy": "Parallel",
                "updateStrategy": { "type": "OnDelete" },
                "selector": { "matchLabels": labels },
                "template": {
                    "metadata": { "labels": labels },
                    "spec": self.pod(kind, &zone.zone),
                },
                "volumeClaimTemplates": [{
                    "metadata": { "name": "data" },
                    "spec": {
                        "accessModes": ["ReadWriteOnce"],
                        "resources": { "requests": { "storage": format!("{disk_gb}Gi") } },
                    },
                }],
            },
        })
    }

    fn pod(&self, kind: NodeKind, zone: &str) -> Value {
        let mut volumes = vec![json!({ "name": "config", "configMap": { "name": self.pods.app } })];
        if self.has_tls() {
            let secret = tls_secret(&self.pods.app);
            volumes.push(json!({ "name": "tls", "secret": { "secretName": secret } }));
        }
        let mut prepare = self.container(kind);
        prepare["name"] = "prepare".into();
        prepare["command"] = json!(["sh", "/config/prepare.sh"]);
        json!({
            "terminationGracePeriodSeconds": 120,
            "securityContext": {
                "runAsNonRoot": true, "runAsUser": 999, "runAsGroup": 999, "fsGroup": 999,
            },
            "affinity": {
                "nodeAffinity": { "requiredDuringSchedulingIgnoredDuringExecution": {
                    "nodeSelectorTerms": [{ "matchExpressions": [{
                        "key": "topology.kubernetes.io/zone",
                        "operator": "In",
                        "values": [zone],
                    }] }],
                } },
                "podAntiAffinity": { "requiredDuringSchedulingIgnoredDuringExecution": [{
                    "topologyKey": "kubernetes.io/hostname",
                    "labelSelector": { "matchLabels": self.labels(kind) },
                }] },
            },
            "initContainers": [prepare],
            "containers": [self.server(kind)],
            "volumes": volumes,
        })
    }

    /// What the containers of a pod have in common.
    fn container(&self, kind: NodeKind) -> Value {
        let mut mounts = vec![
            json!({ "name": "data", "mountPath": "/data" }),
            json!({ "name": "config", "mountPath": "/config", "readOnly": true }),
        ];
        if self.has_tls() {
            mounts.push(json!({ "name": "tls", "mountPath": TLS_FOLDER, "readOnly": true }));
        }
        json!({
            "image": self.software.image(),
            "env": self.environment(kind),
            "volumeMounts": mounts,
            "securityContext": {
                "allowPrivilegeEscalation": false,
                "capabilities": { "drop": ["ALL"] },
            },
        })
    }

    fn environment(&self, kind: NodeKind) -> Vec<Value> {
        let domain = format!("{}.{}.svc.cluster.local", self.pods.service(kind), self.pods.app);
        let field = |path: &str| json!({ "fieldRef": { "fieldPath": path } });
        let mut env = vec![
            json!({ "name": "POD_NAME", "valueFrom": field("metadata.name") }),
            json!({ "name": "POD_IP", "valueFrom": field("status.podIP") }),
            json!({ "name": "SERVICE", "value": domain }),
            json!({ "name": "PART", "value": part(kind) }),
        ];
        let credentials = self.pods.topology.spec.credentials();
        let own = match kind {
            NodeKind::Data => &credentials.admin,
            NodeKind::Sentinel => &credentials.sentinel,
        };
        if credentials.admin.is_some() || own.is_some() {
            let secret = json!({ "secretKeyRef": { "name": self.pods.app, "key": "password" } });
            env.push(json!({ "name": "PASSWORD", "valueFrom": secret }));
        }
        if own.is_some() {
            // The command line client reads REDISCLI_AUTH.
            env.push(json!({ "name": "REDISCLI_AUTH", "value": "$(PASSWORD)" }));
        }
        env
    }

    /// The container of the server itself.
    fn server(&self, kind: NodeKind) -> Value {
        // A Sentinel only pings and listens.
        let (cpu, memory_mb) = match kind {
            NodeKind::Data => ("1", self.resources.memory_mb),
            NodeKind::Sentinel => ("100m", 128),
        };
        let memory = format!("{memory_mb}Mi");
        let tls = if self.has_tls() {
            format!(" --tls --cacert {TLS_FOLDER}/ca.crt")
        } else {
            String::new()
        };
        // Probe without a password: a container keeps the one it started with, so a rotation would
        // otherwise get all pods killed at once.
        let ping = format!(
            "unset REDISCLI_AUTH; {} -p {}{tls} ping | grep -q -e PONG -e LOADING -e NOAUTH",
            self.software.cli(),
            port(kind)
        );
        let probe = |period: u32, failures: u32| {
            json!({
                "exec": { "command": ["sh", "-c", ping] },
                "periodSeconds": period,
                "failureThreshold": failures,
                "timeoutSeconds": 5,
            })
        };
        let mut server = self.container(kind);
        server["name"] = part(kind).into();
        server["command"] = json!(self.command(kind));
        server["ports"] = json!([{ "name": part(kind), "containerPort": port(kind) }]);
        server["resources"] = json!({
            "requests": { "cpu": cpu, "memory": memory },
            "limits": { "memory": memory },
        });
        // Loading a large file takes time.
        server["startupProbe"] = probe(5, 120);
        server["readinessProbe"] = probe(5, 3);
        server["livenessProbe"] = probe(10, 12);
        server
    }

    fn command(&self, kind: NodeKind) -> Vec<String> {
        let words = |words: &[&str]| -> Vec<String> {
            words.iter().map(|word| (*word).to_owned()).collect()
        };
        let server = self.software.server();
        match kind {
            NodeKind::Sentinel => words(&[server, "/data/sentinel.conf", "--sentinel"]),
            NodeKind::Data => {
                let mut command = words(&[server, "/data/redis.conf"]);
                if self.mode() == Mode::Cluster {
                    command.extend(["--cluster-announce-ip", "$(POD_IP)"].map(str::to_owned));
                }
                self.resources.delayed(command, "/data")
            }
        }
    }
}

//! Kubernetes manifests that start the nodes of a topology as pods.

mod manifests;
mod pods;
mod prepare_script;

use self::manifests::{Manifests, tls_secret};
use self::pods::Pods;
use super::config_file::ConfigFile;
use super::installation::Resources;
use super::software::Software;
use crate::model::yaml::to_yaml;
use crate::model::{Spec, Topology};

/// The manifests, and the spec of the same topology with the names that its pods will have.
#[must_use]
pub fn kubernetes(
    topology: &Topology,
    software: &Software,
    resources: Resources,
) -> (ConfigFile, Option<Spec>) {
    let pods = Pods::of(topology);
    let manifests = Manifests { pods: &pods, software, resources }.all();
    let head = format!(
        "\
# {} on Kubernetes. Before: make the password known, with
#   kubectl create namespace {ns}
#   kubectl -n {ns} create secret generic {app} --from-literal=password=$(openssl rand -hex 32)
# and to Reeve: POST /v1/credentials with what this prints:
#   kubectl -n {ns} get secret {app} -o jsonpath='{{.data.password}}' | base64 -d
# Nodes must carry the label topology.kubernetes.io/zone. Then: kubectl apply -f kubernetes.yaml
# Reeve must run where it can resolve and reach the pods, that is in the same cluster; post
# kubernetes-topology.json to it when all pods run. The pods restart only when they are deleted
# (updateStrategy OnDelete): delete one at a time. After a password rotation, update the secret.
",
        topology.name,
        ns = pods.app,
        app = pods.app
    );
    let tls = if topology.spec.tls().is_some() {
        format!(
            "#\n# For TLS, with a certificate for *.{app}.{app}.svc.cluster.local (and *.{app}-sentinel… where there are\n# Sentinels) and for localhost:\n#   kubectl -n {app} create secret generic {} --from-file=node.crt --from-file=node.key --from-file=ca.crt\n",
            tls_secret(&pods.app),
            app = pods.app
        )
    } else {
        String::new()
    };
    let documents: Vec<String> = manifests.iter().map(to_yaml).collect();
    let content = format!("{head}{tls}---\n{}", documents.join("---\n"));
    (ConfigFile { path: "kubernetes.yaml".to_owned(), node: None, content }, pods.spec())
}

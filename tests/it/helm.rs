//! The chart in `deploy/helm`, as Helm lints and renders it.

use std::process::Command;

use crate::openapi::{repository, said};
use crate::support::{assert_says, from_conda};

const REQUIRED: &str = "image.repository=registry.example/reeve,existingSecret=reeve";
const OPTIONAL: &str = "api.tlsSecret=api,discovery.tlsSecret=port,storage.sharedClaim=shared";

fn helm(verb: &[&str], values: &[&str]) -> Command {
    let mut helm = Command::new(from_conda("helm", "helm"));
    helm.args(verb).arg("deploy/helm/reeve").current_dir(repository());
    helm.args(values.iter().flat_map(|values| ["--set", values]));
    helm
}

#[test]
fn the_chart_renders_with_settings_that_exist_and_refuses_secrets_among_them() {
    said(&mut helm(&["lint", "--strict"], &[REQUIRED, OPTIONAL]));
    let usual = said(&mut helm(&["template", "reeve"], &[REQUIRED]));
    for part in ["replicas: 2", "path: /readyz", "volumeClaimTemplates:", "name: reeve-discovery"] {
        assert_says(&usual, part);
    }
    let whole = said(&mut helm(&["template", "reeve"], &[REQUIRED, OPTIONAL]));
    assert!(whole.contains("scheme: HTTPS") && !whole.contains("volumeClaimTemplates"), "{whole}");
    let manual = std::fs::read_to_string(repository().join("docs/install.md")).unwrap();
    for name in whole.lines().filter_map(|line| line.trim().strip_prefix("- name: REEVE_")) {
        assert_says(&manual, &format!("| `REEVE_{name}` |"));
    }
    let leak = helm(&["template", "reeve"], &[REQUIRED, "settings.REEVE_SECRET_KEY=x"]).output();
    assert_says(&String::from_utf8(leak.unwrap().stderr).unwrap(), "is a secret");
}

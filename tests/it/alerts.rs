//! `deploy/alerts.yml`, as Prometheus evaluates it.

use std::process::Command;

use crate::openapi::{repository, said};

#[test]
fn alerts_fire_for_faults_and_not_for_a_missed_scrape_or_a_maintenance() {
    let mut promtool = Command::new("promtool");
    let told =
        said(promtool.args(["test", "rules", "tests/alerts.test.yml"]).current_dir(repository()));
    assert!(told.contains("SUCCESS"), "{told}");
}

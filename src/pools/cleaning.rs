//! Makes a node that comes back as it was when its pool gave it out. Every command can be repeated.

use super::erasing::{erase_backlog, erase_files};
use super::session::{NodeError, Session};
use crate::domain::gate;
use crate::domain::observed::nodes::health::Health;
use crate::domain::observed::nodes::shared_files;
use crate::domain::observed::{Report, Sighting};
use crate::domain::pools::Baseline;
use crate::engine::Engine;
use crate::fleet::FleetError;
use crate::store::StoreError;
use crate::store::pool_loans::Loan;

/// Cleans a node and ends its loan, or holds it. One that does not answer is tried again later.
pub(super) async fn take_back(engine: &Engine, loan: &Loan) -> Result<(), StoreError> {
    let Some(baseline) = &loan.baseline else { return engine.store.end_loan(loan).await };
    let why = match Box::pin(clean(engine, loan, baseline)).await {
        Ok(report) => {
            let seen = [(loan.address.clone(), Sighting::Seen(Box::new(report)))].into();
            let health = [(loan.address.clone(), Health::Up)].into();
            engine.store.record_unassigned(&seen, &health, &[]).await?;
            return engine.store.end_loan(loan).await;
        }
        Err(NodeError::Store(error)) => return Err(error),
        Err(NodeError::Fleet(FleetError::Rejected { code, message, .. })) if code != "LOADING" => {
            format!("it cannot be cleaned: {code} {message}")
        }
        Err(NodeError::Suspect(why) | NodeError::NoConsent(why)) => why,
        Err(error @ (NodeError::Fleet(_) | NodeError::Login(_))) => {
            tracing::debug!(node = %loan.address, "a node of a pool is not clean yet: {error}");
            return Ok(());
        }
    };
    tracing::warn!(node = %loan.address, "a node is kept out of its pool: {why}");
    engine.store.hold_node(loan.node, &loan.state, &why).await
}

async fn clean(engine: &Engine, loan: &Loan, baseline: &Baseline) -> Result<Report, NodeError> {
    let session =
        Session::open(engine, &loan.address, Some(&loan.login), loan.tls.as_ref()).await?;
    engine.store.confirm_loan(loan, baseline).await?;
    let report = session.report(engine).await?;
    let mut users = session.baseline().await?.users;
    users.retain(|user| !baseline.users.contains(user));
    let is_cleared = loan.state == "cleared";
    let permit = gate::for_returned_node(&loan.address, &report, !users.is_empty(), is_cleared);
    let session = session.under(permit.ok_or_else(|| {
        NodeError::Suspect("it came back with users, or as part of a deployment".to_owned())
    })?);
    for user in &users {
        session.ask(&["ACL", "DELUSER", user]).await?;
    }
    session.end_other_connections().await?;
    empty(&session, &report).await?;
    erase_backlog(engine, &session, baseline).await?;
    erase_files(engine, &session, &loan.address).await?;
    // Files under the original names have what the tenant wrote before it chose others.
    let differences = baseline.differences(&session.settings().await?);
    if differences.iter().any(|(name, _)| shared_files::SETTINGS.contains(name)) {
        for (name, value) in differences.iter().filter(|it| shared_files::SETTINGS.contains(&it.0))
        {
            session.ask(&["CONFIG", "SET", name, value]).await?;
        }
        erase_files(engine, &session, &loan.address).await?;
    }
    for words in [
        &["SLOWLOG", "RESET"][..],
        &["LATENCY", "RESET"],
        &["ACL", "LOG", "RESET"],
        &["CONFIG", "RESETSTAT"],
    ] {
        session.ask(words).await?;
    }
    // Only Valkey 8.1 and later has these logs.
    for log in ["large-request", "large-reply"] {
        match session.ask(&["COMMANDLOG", "RESET", log]).await {
            Ok(_) | Err(FleetError::Rejected { .. }) => {}
            Err(error) => return Err(error.into()),
        }
    }
    restore_settings(&session, baseline).await?;
    session.persist(baseline).await?;
    Ok(session.report(engine).await?)
}

/// Removes keys, scripts and functions, and leaves the node a primary that knows no other.
async fn empty(session: &Session, report: &Report) -> Result<(), NodeError> {
    let reset: &[&str] = if report.cluster_enabled {
        &["CLUSTER", "RESET", "HARD"]
    } else {
        &["REPLICAOF", "NO", "ONE"]
    };
    // A replica takes no flush, and a primary with keys no reset.
    if !report.serves() {
        session.ask(reset).await?;
    }
    session.ask(&["CONFIG", "SET", "min-replicas-to-write", "0"]).await?;
    session.ask(&["FLUSHALL"]).await?;
    session.ask(&["SCRIPT", "FLUSH"]).await?;
    if report.functions {
        session.ask(&["FUNCTION", "FLUSH"]).await?;
    }
    session.ask(reset).await?;
    Ok(())
}

async fn restore_settings(session: &Session, baseline: &Baseline) -> Result<(), NodeError> {
    // Twice, since some settings limit each other. What a server refuses shows in the end.
    for _ in 0..2 {
        for (name, value) in baseline.differences(&session.settings().await?) {
            match session.ask(&["CONFIG", "SET", name, value]).await {
                Ok(_) | Err(FleetError::Rejected { .. }) => {}
                Err(error) => return Err(error.into()),
            }
        }
    }
    match baseline.differences(&session.settings().await?).first() {
        Some((name, _)) => {
            Err(NodeError::Suspect(format!("its setting `{name}` cannot be put back")))
        }
        None => Ok(()),
    }
}

//! Reserves nodes for one request, notes how they are, and closes them to everybody else.

use futures::future::join_all;
use uuid::Uuid;

use super::erasing::erase_backlog;
use super::passwords;
use super::session::{NodeError, Session};
use crate::clock;
use crate::domain::gate;
use crate::domain::model::{Address, FieldError, NodeSpec, Refusal};
use crate::domain::operations::operation::nodes_unfit;
use crate::domain::pools::{Baseline, Demand, Holding, Pool};
use crate::engine::Engine;
use crate::engine::requests::error::RequestError;
use crate::store::StoreError;
use crate::store::pool_loans::{Loan, Reservation};

/// How often other nodes are chosen when some turn out not to be as they were last seen.
const ATTEMPTS: usize = 3;

/// One request to a pool. Call [`Lending::end`] whatever becomes of it.
pub struct Lending<'a> {
    engine: &'a Engine,
    request: Uuid,
    pool: &'a Pool,
    demand: Demand,
    holding: Holding,
}

impl<'a> Lending<'a> {
    #[must_use]
    pub fn new(engine: &'a Engine, pool: &'a Pool, demand: Demand, holding: Holding) -> Self {
        Self { engine, request: clock::new_id(), pool, demand, holding }
    }

    fn reservation<'b>(&'b self, login: &'b str, without: &'b [Address]) -> Reservation<'b> {
        let Self { request, pool, demand, holding, .. } = self;
        Reservation { request: *request, pool, demand, holding, login, without }
    }

    /// The nodes that it would get now.
    pub async fn preview(&self) -> Result<Vec<NodeSpec>, StoreError> {
        self.engine.store.reserve(&self.reservation("", &[]), false).await
    }

    /// Nodes that only `login` can log in to, and that only this topology can take.
    pub async fn take(&self, login: &str) -> Result<Vec<NodeSpec>, RequestError> {
        let (store, topology) = (&self.engine.store, &self.holding.topology);
        let (mut without, mut errors) = (Vec::new(), Vec::new());
        for _ in 0..ATTEMPTS {
            let nodes = store.reserve(&self.reservation(login, &without), true).await?;
            let loans = store.loans(Some(self.request)).await?;
            let loans: Vec<&Loan> = loans.iter().filter(|loan| loan.state == "reserved").collect();
            let inspections: Vec<_> = loans.iter().map(|loan| self.inspect(loan)).collect();
            let mut fit = Vec::new();
            for (loan, inspected) in loans.iter().zip(join_all(inspections).await) {
                match inspected {
                    Ok((session, baseline)) => fit.push((*loan, session, baseline)),
                    Err(error) => {
                        errors.push(self.set_aside(loan, error).await?);
                        without.push(loan.address.clone());
                    }
                }
            }
            if fit.len() < nodes.len() {
                store.end_reservation(self.request, topology).await?;
                continue;
            }
            passwords::allow_at(self.engine, topology, &nodes).await?;
            for (loan, session, baseline) in &fit {
                if let Err(error) = self.close(loan, session, baseline).await {
                    return Err(nodes_unfit(vec![self.set_aside(loan, error).await?]).into());
                }
            }
            return Ok(nodes);
        }
        Err(nodes_unfit(errors).into())
    }

    /// If this fails, the reservation expires.
    pub async fn end(self) {
        if let Err(error) =
            self.engine.store.end_reservation(self.request, &self.holding.topology).await
        {
            tracing::warn!(
                error = &error as &dyn std::error::Error,
                "nodes stay reserved for a minute"
            );
        }
    }

    async fn inspect(&self, loan: &Loan) -> Result<(Session, Baseline), NodeError> {
        let (login, tls) = (self.pool.login(), loan.tls.as_ref());
        let session = Session::open(self.engine, &loan.address, login, tls).await?;
        let baseline = session.baseline().await?;
        let report = session.report(self.engine).await?;
        let permit = gate::for_free_node(&loan.address, &report);
        let mut known = self.pool.users.clone();
        for name in
            [login, self.pool.credentials.as_ref().and_then(|names| names.replication.as_deref())]
        {
            known.extend(
                self.engine
                    .login("credential", name)
                    .await?
                    .and_then(|login| login.username.clone()),
            );
        }
        let suspect = |why: &str| NodeError::Suspect(why.to_owned());
        if let Some(why) = baseline.why_unsafe(login.is_some()) {
            return Err(suspect(why));
        }
        let session = session.under(permit.ok_or_else(|| suspect("it is not blank"))?);
        match baseline.unknown_user(&known) {
            Some(why) => Err(NodeError::Suspect(why)),
            None => match baseline.rewrite_risk(&loan.address, report) {
                Some(risk) if !self.pool.accept_rewrite => Err(NodeError::NoConsent(risk)),
                _ => Ok((session, baseline)),
            },
        }
    }

    async fn close(
        &self,
        loan: &Loan,
        session: &Session,
        baseline: &Baseline,
    ) -> Result<(), NodeError> {
        self.engine.store.confirm_loan(loan, baseline).await?;
        if baseline.is_open
            && let Some(login) = self.engine.login("credential", Some(&loan.login)).await?
        {
            session.ask(&["CONFIG", "SET", "requirepass", login.reveal()]).await?;
        }
        session.end_other_connections().await?;
        // It may have been in use just before it joined the pool.
        erase_backlog(self.engine, session, baseline).await?;
        let closed = session.baseline().await?;
        if closed.is_open || closed.users != baseline.users {
            return Err(NodeError::Suspect("its users changed while it was given out".to_owned()));
        }
        if baseline.is_open {
            session.persist(baseline).await?;
        }
        Ok(())
    }

    /// Holds a node that an admin has to look at, and says what is wrong with it.
    async fn set_aside(&self, loan: &Loan, error: NodeError) -> Result<FieldError, RequestError> {
        let why = match error {
            NodeError::Store(error) => return Err(error.into()),
            NodeError::Login(error) => return Err(error.into()),
            NodeError::Fleet(_) | NodeError::NoConsent(_) => error.to_string(),
            NodeError::Suspect(why) => {
                self.engine.store.hold_node(loan.node, &loan.state, &why).await?;
                format!("{}: {why}", loan.address)
            }
        };
        tracing::warn!(pool = self.pool.name, "a node cannot be given out: {why}");
        Ok(FieldError::new("/spec/pool", why))
    }
}

/// The pool that a spec names.
pub async fn named_pool(engine: &Engine, name: &str) -> Result<Pool, RequestError> {
    match engine.store.node_pool(name).await {
        Err(StoreError::Refused(_)) => {
            let why = "there is no such pool; `reeve pools` and GET /v1/pools list them";
            Err(Refusal::Invalid(vec![FieldError::new("/spec/pool", why)]).into())
        }
        pool => Ok(pool?),
    }
}

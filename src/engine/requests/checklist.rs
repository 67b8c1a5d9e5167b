//! A look at all nodes of a topology to go through its checklist.

use std::collections::BTreeSet;

use super::error::RequestError;
use crate::domain::diagnosis::checklist::{self, CheckItem, SETTINGS};
use crate::domain::model::spec::Mode;
use crate::domain::model::topology::Topology;
use crate::engine::look::{Look, check_bus_ports};
use crate::engine::shared::Engine;

impl Engine {
    /// The checklist of a topology as its nodes are now.
    pub async fn checklist(&self, wanted: &Topology) -> Result<Vec<CheckItem>, RequestError> {
        let (logins, none) = (self.logins(&wanted.spec).await?, BTreeSet::new());
        let mut look = Look::at_spec(&wanted.spec, &none, &logins);
        look.options.settings.extend(SETTINGS.map(str::to_owned));
        let mut seen = look.take(self).await;
        if wanted.spec.mode() == Mode::Cluster {
            check_bus_ports(&*self.fleet, &mut seen).await;
        }
        Ok(checklist::checklist(wanted, &seen))
    }
}

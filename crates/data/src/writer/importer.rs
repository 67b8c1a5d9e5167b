//! Writes into slots that one node imports.

use super::expiries::{Shift, shifted};
use super::names::Names;
use super::pipelines::{Pipelines, Target};
use super::values::Writer;
use crate::Result;
use crate::connection::Nodes;
use crate::rdb::{Key, Kind, RdbReader};

const NO_SHIFT: Shift = Shift { holds_back: false, lasting: 0 };
const OWN_NAMES: Names = Names { attempt: 0, are_staged: false };

pub(crate) struct Importer<'a>(Writer<'a>);

impl<'a> Importer<'a> {
    pub fn open(target: &'a Target, nodes: &dyn Nodes) -> Result<Self> {
        let mut pipelines = Pipelines::open(target, nodes)?;
        pipelines.lanes.iter_mut().for_each(|lane| lane.asking = true);
        Ok(Self(Writer {
            pipelines,
            names: OWN_NAMES,
            shift: NO_SHIFT,
            holds_fields_back: false,
            payload: Vec::new(),
        }))
    }

    pub fn write(&mut self, key: &Key, kind: Kind, reader: &mut RdbReader<'_>) -> Result<()> {
        self.0.write(key, kind, reader)
    }

    pub fn push(&mut self, words: &[&[u8]]) -> Result<()> {
        self.0.pipelines.push(0, words)
    }

    /// Returns when the node has carried out all commands.
    pub fn settle(&mut self) -> Result<()> {
        self.0.pipelines.lanes.iter_mut().try_for_each(|lane| lane.settled(0).map(drop))
    }

    /// Returns whether all replicas have everything.
    pub fn wait_for_replicas(&mut self) -> Result<bool> {
        self.0.pipelines.settle()
    }
}

/// `name` is in upper case.
pub(crate) fn sets_expiry(name: &str, words: &[&[u8]]) -> bool {
    shifted(name, words, 0, NO_SHIFT).is_some()
}

/// A name that no application uses.
pub(crate) fn key_in_slot(slot: u16) -> Vec<u8> {
    OWN_NAMES.in_slot(slot, b"")
}

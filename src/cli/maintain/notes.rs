//! How each node was before a maintenance. That is kept in a label of the node, which is written before anything else
//! changes and taken away last.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use super::selection::{Selection, is_drained, is_primary};
use crate::cli::answers::{all, path, text};
use crate::cli::failure::Failure;
use crate::client::Client;
use crate::clock;

const LABEL: &str = "reeve/maintain";

#[derive(Debug, Clone, Serialize, Deserialize)]
pub struct Note {
    /// The same on all nodes of a job, and in the reasons of its plans.
    job: String,
    place: String,
    pub was_primary: bool,
    pub was_drained: bool,
    was_in_maintenance: bool,
}

pub struct Notes<'a> {
    client: &'a Client,
    job: String,
    /// The path of each selected node in the API, by its address.
    paths: BTreeMap<String, String>,
    notes: BTreeMap<String, Note>,
}

impl<'a> Notes<'a> {
    /// Reads what earlier runs have noted. Fails if another maintenance is unfinished in one of the topologies.
    pub async fn read(client: &'a Client, selection: &Selection) -> Result<Self, Failure> {
        let (mut paths, mut notes) = (BTreeMap::new(), BTreeMap::new());
        for registered in all(client, "/v1/nodes", &[]).await? {
            let address = text(&registered["address"]);
            let mut nodes = selection.nodes.iter().chain(&selection.others);
            let Some(node) = nodes.find(|node| node.address == address) else { continue };
            let note = serde_json::from_str::<Note>(text(&registered["labels"][LABEL])).ok();
            if let Some(Note { place, .. }) = &note
                && *place != selection.place.to_string()
            {
                return Err(Failure::Failed(format!(
                    "the maintenance of {place} is unfinished in {}: run it again, or end it with --abort",
                    node.topology
                )));
            }
            if selection.nodes.iter().any(|node| node.address == address) {
                paths.insert(address.to_owned(), path(&["nodes", text(&registered["id"])]));
                notes.extend(note.map(|note| (address.to_owned(), note)));
            }
        }
        let begun = notes.values().next().map(|note| note.job.clone());
        let job = begun.unwrap_or_else(|| clock::new_id().to_string());
        Ok(Self { client, job, paths, notes })
    }

    pub fn job(&self) -> &str {
        &self.job
    }

    pub fn has_begun(&self) -> bool {
        !self.notes.is_empty()
    }

    pub fn of(&self, node: &str) -> Option<&Note> {
        self.notes.get(node)
    }

    /// Notes how the nodes are, except those that have a note.
    pub async fn write(
        &mut self,
        selection: &Selection,
        topologies: &[Value],
    ) -> Result<(), Failure> {
        for node in &selection.nodes {
            let address = &node.address;
            let topology = topologies.iter().find(|topology| topology["name"] == node.topology);
            let (Some(topology), Some(path), None) =
                (topology, self.paths.get(address), self.notes.get(address))
            else {
                continue;
            };
            let mut registered = self.client.get(path).await?;
            let note = Note {
                job: self.job.clone(),
                place: selection.place.to_string(),
                was_primary: is_primary(topology, address),
                was_drained: is_drained(topology, address),
                was_in_maintenance: registered["maintenance"] == true,
            };
            registered["labels"][LABEL] = json!(json!(note).to_string());
            self.client.patch(path, &json!({ "labels": registered["labels"] }), None).await?;
            self.notes.insert(address.clone(), note);
        }
        Ok(())
    }

    /// Puts a node into maintenance, or back as it was.
    pub async fn silence(&self, node: &str, is_silent: bool) -> Result<(), Failure> {
        if let (Some(path), Some(note)) = (self.paths.get(node), self.notes.get(node)) {
            let change = json!({ "maintenance": is_silent || note.was_in_maintenance });
            self.client.patch(path, &change, None).await?;
        }
        Ok(())
    }

    pub async fn is_up(&self, node: &str) -> Result<bool, Failure> {
        let Some(path) = self.paths.get(node) else { return Ok(false) };
        Ok(self.client.get(path).await?["health"] == "up")
    }

    pub async fn remove(&self) -> Result<(), Failure> {
        for path in self.notes.keys().filter_map(|node| self.paths.get(node)) {
            let mut registered = self.client.get(path).await?;
            if let Some(labels) = registered["labels"].as_object_mut() {
                labels.remove(LABEL);
            }
            self.client.patch(path, &json!({ "labels": registered["labels"] }), None).await?;
        }
        Ok(())
    }
}

//! Runs a command whose keys lie in different slots of the target: on copies of them in one slot, which then move back.

use std::collections::BTreeSet;

use reeve_domain::model::slot::key_slot;

use super::values::Writer;
use crate::Result;
use crate::connection::Reply;
use crate::scan::Expiries;

impl Writer<'_> {
    pub fn run_across_slots(
        &mut self,
        database: u32,
        words: &[&[u8]],
        positions: &[usize],
    ) -> Result<()> {
        let (names, slot) = (self.names, key_slot(words[positions[0]]));
        let stand_in = |key: &[u8]| {
            if key_slot(key) == slot { key.to_vec() } else { names.in_slot(slot, key) }
        };
        let strangers: BTreeSet<&[u8]> =
            positions.iter().map(|at| words[*at]).filter(|key| key_slot(key) != slot).collect();
        let mut command: Vec<Vec<u8>> = words.iter().map(|word| word.to_vec()).collect();
        positions.iter().for_each(|at| command[*at] = stand_in(words[*at]));
        strangers.iter().try_for_each(|key| self.move_key(database, key, &stand_in(key)))?;
        self.pipelines.lane(words[positions[0]]).push(database, &command)?;
        strangers.iter().try_for_each(|key| self.move_key(database, &stand_in(key), key))
    }

    fn move_key(&mut self, database: u32, from: &[u8], to: &[u8]) -> Result<()> {
        let Reply::Text(payload) = self.pipelines.ask(database, &[b"DUMP", from])? else {
            return Ok(());
        };
        let server = self.pipelines.target.capabilities;
        let connection = self.pipelines.lane(from).settled(database)?;
        let expiries = Expiries::of(connection, server)?;
        expiries.push_question(connection, from);
        connection.send()?;
        let expires_at = expiries.read_answer(connection)?.unwrap_or(0).to_string();
        self.pipelines.push(
            database,
            &[b"RESTORE", to, expires_at.as_bytes(), &payload, b"REPLACE", b"ABSTTL"],
        )?;
        self.pipelines.push(database, &[b"UNLINK", from])
    }
}

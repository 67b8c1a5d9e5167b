//! Bytes between a quick producer and a slow consumer: in memory, and beyond that in a file.

use std::collections::VecDeque;
use std::fs::File;
use std::io;
use std::os::unix::fs::FileExt;
use std::path::PathBuf;

use chacha20::ChaCha20;
use chacha20::cipher::{KeyIvInit, StreamCipher};

pub(crate) struct SpooledQueue {
    pieces: VecDeque<Piece>,
    free_memory: usize,
    folder: PathBuf,
    spool: Option<Spool>,
}

enum Piece {
    InMemory(Vec<u8>),
    Spooled { at: u64, length: usize },
}

/// A file without a name, under a key that only this process has.
struct Spool {
    file: File,
    key: [u8; 32],
    end: u64,
}

impl Spool {
    fn cipher(&self, at: u64, bytes: &mut [u8]) {
        let mut nonce = [0; 12];
        nonce[..8].copy_from_slice(&at.to_le_bytes());
        ChaCha20::new(&self.key.into(), &nonce.into()).apply_keystream(bytes);
    }
}

impl SpooledQueue {
    pub fn new(memory: usize, folder: PathBuf) -> Self {
        Self { pieces: VecDeque::new(), free_memory: memory, folder, spool: None }
    }

    pub fn is_empty(&self) -> bool {
        self.pieces.is_empty()
    }

    pub fn push(&mut self, mut bytes: Vec<u8>) -> io::Result<()> {
        if let Some(free) = self.free_memory.checked_sub(bytes.len()) {
            self.free_memory = free;
            self.pieces.push_back(Piece::InMemory(bytes));
            return Ok(());
        }
        let spool = match &mut self.spool {
            Some(spool) => spool,
            none => {
                let mut key = [0; 32];
                getrandom::fill(&mut key).map_err(|error| io::Error::other(error.to_string()))?;
                std::fs::create_dir_all(&self.folder)?;
                none.insert(Spool { file: tempfile::tempfile_in(&self.folder)?, key, end: 0 })
            }
        };
        spool.cipher(spool.end, &mut bytes);
        spool.file.write_all_at(&bytes, spool.end)?;
        self.pieces.push_back(Piece::Spooled { at: spool.end, length: bytes.len() });
        spool.end += bytes.len() as u64;
        Ok(())
    }

    pub fn pop(&mut self) -> io::Result<Option<Vec<u8>>> {
        match (self.pieces.pop_front(), &self.spool) {
            (Some(Piece::InMemory(bytes)), _) => {
                self.free_memory += bytes.len();
                Ok(Some(bytes))
            }
            (Some(Piece::Spooled { at, length }), Some(spool)) => {
                let mut bytes = vec![0; length];
                spool.file.read_exact_at(&mut bytes, at)?;
                spool.cipher(at, &mut bytes);
                self.spool.take_if(|spool| spool.end == at + length as u64);
                Ok(Some(bytes))
            }
            (Some(Piece::Spooled { .. }) | None, _) => Ok(None),
        }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn pieces_come_out_as_they_went_in(turns in prop::collection::vec(prop::option::of(prop::collection::vec(any::<u8>(), 1..40)), 0..60)) {
            let folder = tempfile::tempdir().unwrap();
            let (mut queue, mut model) = (SpooledQueue::new(50, folder.path().into()), VecDeque::new());
            for turn in turns {
                match turn {
                    Some(bytes) => {
                        model.push_back(bytes.clone());
                        queue.push(bytes).unwrap();
                    }
                    None => prop_assert_eq!(queue.pop().unwrap(), model.pop_front()),
                }
            }
        }
    }
}

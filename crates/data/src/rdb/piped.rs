//! Reads an RDB file while another thread is still writing it, with no disk between them.

use std::io::Write;

use super::reader::RdbReader;
use crate::{DataError, Result};

pub(crate) fn while_written<T>(
    name: &str,
    write: impl FnOnce(&mut dyn Write) -> Result<()> + Send,
    read: impl FnOnce(&mut RdbReader<'_>) -> Result<T>,
) -> Result<T> {
    let (source, mut sink) = std::io::pipe()?;
    std::thread::scope(|scope| {
        let writing = scope.spawn(move || write(&mut sink));
        let outcome =
            RdbReader::new(Box::new(source), name).and_then(|mut reader| read(&mut reader));
        match writing.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)) {
            // The pipe breaks when the reader gives up.
            Ok(()) | Err(DataError::Io(_)) => outcome,
            // To the reader, a broken link or a refusal looks like a file that ends too early.
            Err(cause) => outcome.map_err(|_| cause),
        }
    })
}

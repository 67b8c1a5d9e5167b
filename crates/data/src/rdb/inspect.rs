//! Reads a whole file to see that it is sound, and what it holds.

use reeve_domain::model::backup::{Contents, Feature};

use super::reader::{Key, RdbReader, Record};
use super::value::Element;
use crate::{DataError, Result};

#[derive(Debug, Default, PartialEq, Eq)]
pub struct Inspection {
    pub contents: Contents,
    /// The offset after the file's last byte.
    pub end: u64,
}

/// Decodes every value. A file with a type of a later version is still a backup, and is checked by its checksum.
pub fn inspect(reader: &mut RdbReader<'_>) -> Result<Inspection> {
    let mut contents = Contents { format: reader.format.0, ..Contents::default() };
    match count(reader, &mut contents) {
        Err(DataError::Unknown { .. }) => {
            reader.check_rest()?;
            contents.features.insert(Feature::UnknownTypes);
        }
        counted => counted?,
    }
    Ok(Inspection { contents, end: reader.offset() })
}

fn count(reader: &mut RdbReader<'_>, contents: &mut Contents) -> Result<()> {
    let mut key = Key::default();
    loop {
        match reader.next(&mut key)? {
            Record::Value(kind) => {
                contents.keys += 1;
                contents.highest_database = contents.highest_database.max(key.database);
                contents.features.extend(kind.opaque());
                reader.decode(kind, &mut |element| {
                    contents.features.extend(match element {
                        Element::Field { expires_at: Some(_), .. } => Some(Feature::ExpiringFields),
                        Element::Pending { consumer: None, .. } => Some(Feature::ReleasedEntries),
                        _ => None,
                    });
                    Ok(())
                })?;
            }
            Record::Functions(_) => _ = contents.features.insert(Feature::Functions),
            Record::ModuleData => _ = contents.features.insert(Feature::ModuleData),
            Record::End => return Ok(()),
        }
    }
}

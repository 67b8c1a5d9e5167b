//! The keys of a repository, as the program `age` has them.

#![expect(deprecated, reason = "the `age` of Debian and Ubuntu opens no other kind of key")]

use std::io::{BufReader, Read, Write};

use age::secrecy::{ExposeSecret, SecretString};
use age::stream::{StreamReader, StreamWriter};
use age::{Decryptor, Encryptor, scrypt, x25519};

use crate::{DataError, Result};

/// The passphrase is a random key, which gains nothing from a slow derivation.
const WORK_FACTOR: u8 = 10;

#[derive(Clone)]
pub struct Keys {
    /// New files are for the first. The others are of other installations that had the same secret key.
    identities: Vec<x25519::Identity>,
    recipients: Vec<x25519::Recipient>,
}

#[must_use]
pub fn is_recipient(text: &str) -> bool {
    text.parse::<x25519::Recipient>().is_ok()
}

fn failed(error: impl ToString) -> DataError {
    DataError::Repository(error.to_string())
}

impl Keys {
    #[must_use]
    pub fn new_identity() -> String {
        x25519::Identity::generate().to_string().expose_secret().to_owned()
    }

    pub fn new(identities: &[String], others: &[String]) -> Result<Self> {
        let identities: Vec<x25519::Identity> =
            identities.iter().map(|text| text.parse()).collect::<Result<_, _>>().map_err(failed)?;
        let own = identities.first().map(x25519::Identity::to_public);
        let others = others.iter().map(|text| text.parse().map_err(failed));
        Ok(Self {
            recipients: own.into_iter().map(Ok).chain(others).collect::<Result<_>>()?,
            identities,
        })
    }

    /// A file of identities that `age -d` opens with the passphrase.
    pub fn wrap(identities: &[String], passphrase: &str) -> Result<Vec<u8>> {
        let mut recipient = scrypt::Recipient::new(SecretString::from(passphrase));
        recipient.set_work_factor(WORK_FACTOR);
        age::encrypt(&recipient, (identities.join("\n") + "\n").as_bytes()).map_err(failed)
    }

    #[must_use]
    pub fn unwrapped(file: &[u8], passphrase: &str) -> Option<Vec<String>> {
        let mut identity = scrypt::Identity::new(SecretString::from(passphrase));
        identity.set_max_work_factor(WORK_FACTOR);
        let text = String::from_utf8(age::decrypt(&identity, file).ok()?).ok()?;
        Some(text.lines().map(str::to_owned).collect())
    }

    pub(super) fn encrypting<W: Write>(&self, out: W) -> Result<StreamWriter<W>> {
        let recipients = self.recipients.iter().map(|one| one as &dyn age::Recipient);
        Ok(Encryptor::with_recipients(recipients).map_err(failed)?.wrap_output(out)?)
    }

    pub(super) fn decrypting<R: Read>(
        &self,
        source: R,
        file: &str,
    ) -> Result<StreamReader<BufReader<R>>> {
        let identities = self.identities.iter().map(|one| one as &dyn age::Identity);
        let source = BufReader::with_capacity(256 << 10, source);
        Decryptor::new_buffered(source).and_then(|header| header.decrypt(identities)).map_err(
            |error| {
                let what = match error {
                    age::DecryptError::Io(error) => match error.downcast::<DataError>() {
                        Ok(of_repository) => return of_repository,
                        Err(error) => error.to_string(),
                    },
                    error => error.to_string(),
                };
                DataError::Damaged { file: file.to_owned(), offset: 0, what }
            },
        )
    }
}

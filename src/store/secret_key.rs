//! The keys that seal secrets (ChaCha20-Poly1305, RFC 8439) before they reach the database.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use chacha20poly1305::aead::{Aead, Payload};
use chacha20poly1305::{ChaCha20Poly1305, Key, KeyInit, Nonce};
use sha2::{Digest, Sha256};

use super::StoreError;

/// One key: from `REEVE_SECRET_KEY`, or derived from a caller's token.
#[derive(Clone, PartialEq, Eq)]
pub struct SecretKey([u8; 32]);

/// The keys of `REEVE_SECRET_KEY`. There is at least one. What is stored may be sealed with any of
/// them, so that the key can be changed while Reeve works.
#[derive(Debug, Clone)]
pub struct SecretKeys {
    first: SecretKey,
    others: Vec<SecretKey>,
}

impl SecretKey {
    #[must_use]
    pub fn new(bytes: [u8; 32]) -> Self {
        Self(bytes)
    }

    /// Identifies the key without revealing anything about it.
    #[must_use]
    pub fn id(&self) -> String {
        let digest =
            Sha256::new().chain_update(b"reeve secret key").chain_update(self.0).finalize();
        URL_SAFE_NO_PAD.encode(&digest[..12])
    }

    /// The key as `REEVE_SECRET_KEY` has it, with which standard tools open the key file of a repository.
    #[must_use]
    pub fn passphrase(&self) -> String {
        base64::engine::general_purpose::STANDARD.encode(self.0)
    }

    fn cipher(&self) -> ChaCha20Poly1305 {
        ChaCha20Poly1305::new(&Key::from(self.0))
    }

    /// Encrypts a secret. The name is its associated data, so that rows cannot be swapped.
    pub(super) fn seal(
        &self,
        name: &str,
        secret: &str,
        nonce: [u8; 12],
    ) -> Result<Vec<u8>, StoreError> {
        let payload = Payload { msg: secret.as_bytes(), aad: name.as_bytes() };
        self.cipher().encrypt(&Nonce::from(nonce), payload).map_err(|_| StoreError::WrongSecretKey)
    }

    pub(super) fn open(
        &self,
        name: &str,
        nonce: &[u8],
        sealed: &[u8],
    ) -> Result<String, StoreError> {
        let nonce: [u8; 12] = nonce.try_into().map_err(|_| StoreError::WrongSecretKey)?;
        let payload = Payload { msg: sealed, aad: name.as_bytes() };
        let plain = self.cipher().decrypt(&Nonce::from(nonce), payload);
        String::from_utf8(plain.map_err(|_| StoreError::WrongSecretKey)?)
            .map_err(|_| StoreError::WrongSecretKey)
    }
}

impl SecretKeys {
    /// `None` if `keys` is empty.
    #[must_use]
    pub fn new(keys: &[[u8; 32]]) -> Option<Self> {
        let (first, others) = keys.split_first()?;
        let others = others.iter().copied().map(SecretKey::new).collect();
        Some(Self { first: SecretKey::new(*first), others })
    }

    /// The preferred key: a rotation re-encrypts everything with it.
    #[must_use]
    pub fn first(&self) -> &SecretKey {
        &self.first
    }

    pub fn iter(&self) -> impl Iterator<Item = &SecretKey> {
        std::iter::once(&self.first).chain(&self.others)
    }

    #[must_use]
    pub fn ids(&self) -> Vec<String> {
        self.iter().map(SecretKey::id).collect()
    }

    /// The key with this id, if it is among them.
    pub(super) fn with_id(&self, id: &str) -> Result<&SecretKey, StoreError> {
        self.iter().find(|key| key.id() == id).ok_or(StoreError::WrongSecretKey)
    }

    /// Decrypts a secret, trying each key.
    pub(super) fn open(
        &self,
        name: &str,
        nonce: &[u8],
        sealed: &[u8],
    ) -> Result<String, StoreError> {
        let opened = self.iter().find_map(|key| key.open(name, nonce, sealed).ok());
        opened.ok_or(StoreError::WrongSecretKey)
    }
}

impl std::fmt::Debug for SecretKey {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("SecretKey(***)")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_sealed_opens_with_its_key_and_name_alone() {
        let key = SecretKey::new([7; 32]);
        let sealed = key.seal("orders", "s3cret", [1; 12]).unwrap();
        assert!(!sealed.windows(6).any(|w| w == b"s3cret"));
        assert_eq!(key.open("orders", &[1; 12], &sealed).unwrap(), "s3cret");
        assert!(key.open("other", &[1; 12], &sealed).is_err());
        assert!(SecretKey::new([8; 32]).open("orders", &[1; 12], &sealed).is_err());
        assert!(key.open("orders", b"short", &sealed).is_err());
    }

    #[test]
    fn any_of_the_keys_opens() {
        let (old, new) = (SecretKey::new([7; 32]), SecretKey::new([8; 32]));
        let sealed = old.seal("orders", "s3cret", [1; 12]).unwrap();
        let both = SecretKeys::new(&[[8; 32], [7; 32]]).unwrap();
        assert_eq!(both.open("orders", &[1; 12], &sealed).unwrap(), "s3cret");
        assert_eq!(both.with_id(&old.id()).unwrap(), &old);
        assert_eq!(both.first(), &new);
        let only_new = SecretKeys::new(&[[8; 32]]).unwrap();
        assert!(only_new.open("orders", &[1; 12], &sealed).is_err());
        assert!(only_new.with_id(&old.id()).is_err());
    }
}

//! Random bytes, for secrets and nonces.

use super::error::ApiError;
use crate::pools::passwords::Randomness;

pub fn random_bytes<const N: usize>() -> Result<[u8; N], ApiError> {
    let mut bytes = [0; N];
    match getrandom::fill(&mut bytes) {
        Ok(()) => Ok(bytes),
        Err(_) => Err(ApiError::new("internal", "the machine gives no random numbers")),
    }
}

pub fn new_randomness() -> Result<Randomness, ApiError> {
    Ok(Randomness { name: random_bytes()?, password: random_bytes()?, nonce: random_bytes()? })
}

//! ID tokens: signed JSON by which a provider says who has signed in (OpenID Connect Core 1.0, section 3.1.3.7).

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use ring::signature::{
    ECDSA_P256_SHA256_FIXED, ECDSA_P384_SHA384_FIXED, ED25519, RSA_PKCS1_2048_8192_SHA256,
    RSA_PKCS1_2048_8192_SHA384, RSA_PKCS1_2048_8192_SHA512, RSA_PSS_2048_8192_SHA256,
    RSA_PSS_2048_8192_SHA384, RSA_PSS_2048_8192_SHA512, RsaParameters, RsaPublicKeyComponents,
    UnparsedPublicKey, VerificationAlgorithm,
};
use serde::Deserialize;
use serde::de::DeserializeOwned;
use serde_json::Value;

use crate::domain::Timestamp;
use crate::domain::model::openid::Claims;

/// How far the clocks of the provider and of this machine may be apart.
const CLOCKS_DIFFER_SECONDS: i64 = 60;

/// A public key of the provider (RFC 7517). Fields that do not apply to its key type are empty.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(default)]
pub struct PublicKey {
    kty: String,
    kid: Option<String>,
    #[serde(rename = "use")]
    used_for: Option<String>,
    crv: String,
    n: String,
    e: String,
    x: String,
    y: String,
}

/// What has to be in the token.
#[derive(Debug, Clone, Copy)]
pub struct Expected<'a> {
    pub issuer: &'a str,
    pub client_id: &'a str,
    pub nonce: &'a str,
    pub now: Timestamp,
}

#[derive(Deserialize)]
struct Header {
    alg: String,
    kid: Option<String>,
}

/// Validates a token against the keys and `expected`, and returns its claims.
pub fn read(token: &str, keys: &[PublicKey], expected: &Expected<'_>) -> Result<Claims, String> {
    let (signed, signature) = token.rsplit_once('.').ok_or("it is no signed token")?;
    let (header, claims) = signed.split_once('.').ok_or("it is no signed token")?;
    let header: Header = part(header)?;
    let signature = decoded(signature)?;
    let may_be = |key: &&PublicKey| {
        let named = header.kid.is_none() || key.kid.is_none() || key.kid == header.kid;
        named && key.used_for.as_deref().is_none_or(|used_for| used_for == "sig")
    };
    let mut tried = keys.iter().filter(may_be);
    if !tried.any(|key| key.has_signed(&header.alg, signed.as_bytes(), &signature)) {
        return Err(format!("no key of the provider has signed it (with {})", header.alg));
    }
    let claims: Claims = part(claims)?;
    check(&claims, expected)?;
    Ok(claims)
}

fn check(claims: &Claims, expected: &Expected<'_>) -> Result<(), String> {
    let is = |name: &str, value: &str| claims.get(name).and_then(Value::as_str) == Some(value);
    let (ours, several) = match claims.get("aud") {
        Some(Value::Array(all)) => (all.iter().any(|one| one == expected.client_id), all.len() > 1),
        _ => (is("aud", expected.client_id), false),
    };
    // Google writes its own name with or without the scheme.
    let is_google =
        expected.issuer == "https://accounts.google.com" && is("iss", "accounts.google.com");
    if !is("iss", expected.issuer) && !is_google {
        return Err(format!("it is of another issuer than {}", expected.issuer));
    }
    if !ours || ((several || claims.contains_key("azp")) && !is("azp", expected.client_id)) {
        return Err(format!("it is for another client than {}", expected.client_id));
    }
    if !is("nonce", expected.nonce) {
        return Err("it belongs to another sign-in".to_owned());
    }
    let now = expected.now.timestamp();
    let time = |name: &str| claims.get(name).and_then(Value::as_f64).map(|time| time as i64);
    if time("exp").is_none_or(|end| end + CLOCKS_DIFFER_SECONDS <= now) {
        return Err(format!(
            "it has ended by the clock of this machine, which shows {}",
            expected.now
        ));
    }
    if time("nbf").is_some_and(|begin| begin - CLOCKS_DIFFER_SECONDS > now) {
        return Err(format!("it begins later than now, which is {}", expected.now));
    }
    Ok(())
}

fn decoded(text: &str) -> Result<Vec<u8>, String> {
    URL_SAFE_NO_PAD.decode(text).map_err(|_| "it is no signed token".to_owned())
}

fn part<T: DeserializeOwned>(text: &str) -> Result<T, String> {
    serde_json::from_slice(&decoded(text)?).map_err(|_| "it is no signed token".to_owned())
}

impl PublicKey {
    /// Verifies a signature. Shared-secret algorithms and `none` are rejected.
    fn has_signed(&self, algorithm: &str, text: &[u8], signature: &[u8]) -> bool {
        match (algorithm, self.kty.as_str(), self.crv.as_str()) {
            ("RS256", "RSA", _) => self.rsa(&RSA_PKCS1_2048_8192_SHA256, text, signature),
            ("RS384", "RSA", _) => self.rsa(&RSA_PKCS1_2048_8192_SHA384, text, signature),
            ("RS512", "RSA", _) => self.rsa(&RSA_PKCS1_2048_8192_SHA512, text, signature),
            ("PS256", "RSA", _) => self.rsa(&RSA_PSS_2048_8192_SHA256, text, signature),
            ("PS384", "RSA", _) => self.rsa(&RSA_PSS_2048_8192_SHA384, text, signature),
            ("PS512", "RSA", _) => self.rsa(&RSA_PSS_2048_8192_SHA512, text, signature),
            ("ES256", "EC", "P-256") => self.curve(&ECDSA_P256_SHA256_FIXED, text, signature),
            ("ES384", "EC", "P-384") => self.curve(&ECDSA_P384_SHA384_FIXED, text, signature),
            ("EdDSA" | "Ed25519", "OKP", "Ed25519") => self.curve(&ED25519, text, signature),
            _ => false,
        }
    }

    fn rsa(&self, algorithm: &'static RsaParameters, text: &[u8], signature: &[u8]) -> bool {
        let number = |text: &str| {
            let bytes = decoded(text).unwrap_or_default();
            let zeros = bytes.iter().take_while(|byte| **byte == 0).count();
            bytes[zeros..].to_vec()
        };
        let key = RsaPublicKeyComponents { n: number(&self.n), e: number(&self.e) };
        key.verify(algorithm, text, signature).is_ok()
    }

    fn curve(
        &self,
        algorithm: &'static dyn VerificationAlgorithm,
        text: &[u8],
        signature: &[u8],
    ) -> bool {
        let (Ok(x), Ok(y)) = (decoded(&self.x), decoded(&self.y)) else { return false };
        // An uncompressed EC point, or the raw key for Ed25519.
        let key = if y.is_empty() { x } else { [vec![4], x, y].concat() };
        UnparsedPublicKey::new(algorithm, key).verify(text, signature).is_ok()
    }
}

#[cfg(test)]
mod tests {
    use ring::rand::SystemRandom;
    use ring::signature::{
        ECDSA_P256_SHA256_FIXED_SIGNING, EcdsaKeyPair, Ed25519KeyPair, KeyPair as _,
    };
    use serde_json::json;

    use super::*;

    const NOW: i64 = 1_800_000_000;

    fn expected() -> Expected<'static> {
        let now = chrono::DateTime::from_timestamp(NOW, 0).unwrap();
        Expected { issuer: "https://id.example", client_id: "reeve", nonce: "n", now }
    }

    fn claims() -> Value {
        json!({ "iss": "https://id.example", "aud": "reeve", "nonce": "n", "exp": NOW + 60, "sub": "ann" })
    }

    /// A token, and the key that signs it.
    struct Signer(EcdsaKeyPair, SystemRandom);

    impl Signer {
        fn new() -> Self {
            let random = SystemRandom::new();
            let algorithm = &ECDSA_P256_SHA256_FIXED_SIGNING;
            let key = EcdsaKeyPair::generate_pkcs8(algorithm, &random).unwrap();
            Self(EcdsaKeyPair::from_pkcs8(algorithm, key.as_ref(), &random).unwrap(), random)
        }

        fn key(&self, kid: &str) -> PublicKey {
            let point = self.0.public_key().as_ref();
            let [x, y] = [&point[1..33], &point[33..]].map(|part| URL_SAFE_NO_PAD.encode(part));
            serde_json::from_value(
                json!({ "kty": "EC", "crv": "P-256", "kid": kid, "use": "sig", "x": x, "y": y, "alg": "ES256" }),
            )
            .unwrap()
        }

        fn token(&self, header: &Value, claims: &Value) -> String {
            let [header, claims] = [header, claims].map(|p| URL_SAFE_NO_PAD.encode(p.to_string()));
            let signed = format!("{header}.{claims}");
            let signature = self.0.sign(&self.1, signed.as_bytes()).unwrap();
            format!("{signed}.{}", URL_SAFE_NO_PAD.encode(signature))
        }
    }

    #[test]
    fn only_a_key_of_the_provider_counts() {
        let (ours, other) = (Signer::new(), Signer::new());
        let header = json!({ "alg": "ES256", "kid": "a" });
        let token = ours.token(&header, &claims());
        let keys = [other.key("b"), ours.key("a")];
        assert_eq!(read(&token, &keys, &expected()).unwrap()["sub"], "ann");
        for (token, keys) in [
            (other.token(&header, &claims()), vec![ours.key("a")]),
            (token.clone(), vec![ours.key("b")]),
            (token.clone(), vec![]),
            (ours.token(&json!({ "alg": "none" }), &claims()), vec![ours.key("a")]),
            (ours.token(&json!({ "alg": "HS256" }), &claims()), vec![ours.key("a")]),
            (format!("{token}x"), vec![ours.key("a")]),
        ] {
            assert!(read(&token, &keys, &expected()).is_err(), "{token}");
        }
        for odd in ["", ".", "..", "a.b.c"] {
            assert_eq!(read(odd, &keys, &expected()).unwrap_err(), "it is no signed token");
        }
    }

    #[test]
    fn google_has_two_spellings() {
        let ours = Signer::new();
        let google = Expected { issuer: "https://accounts.google.com", ..expected() };
        for (issuer, counts) in [
            ("accounts.google.com", true),
            ("https://accounts.google.com", true),
            ("google.com", false),
        ] {
            let mut claims = claims();
            claims["iss"] = json!(issuer);
            let token = ours.token(&json!({ "alg": "ES256" }), &claims);
            assert_eq!(read(&token, &[ours.key("a")], &google).is_ok(), counts, "{issuer}");
        }
    }

    #[test]
    fn a_token_counts_for_this_client_and_this_sign_in_alone() {
        let ours = Signer::new();
        let told = |change: Value| {
            let mut claims = claims();
            claims.as_object_mut().unwrap().extend(change.as_object().unwrap().clone());
            let token = ours.token(&json!({ "alg": "ES256" }), &claims);
            read(&token, &[ours.key("a")], &expected()).map(|_| ())
        };
        for fine in [
            json!({ "aud": ["reeve"] }),
            json!({ "aud": ["reeve", "other"], "azp": "reeve" }),
            json!({ "exp": NOW - 30 }),
        ] {
            assert_eq!(told(fine.clone()), Ok(()), "{fine}");
        }
        for (wrong, why) in [
            (json!({ "iss": "https://id.example/" }), "another issuer"),
            (json!({ "aud": "other" }), "another client"),
            (json!({ "aud": ["reeve", "other"] }), "another client"),
            (json!({ "azp": "other" }), "another client"),
            (json!({ "nonce": "m" }), "another sign-in"),
            (json!({ "nonce": null }), "another sign-in"),
            (json!({ "exp": NOW - 61 }), "clock"),
            (json!({ "exp": null }), "clock"),
            (json!({ "nbf": NOW + 90 }), "later"),
        ] {
            assert!(told(wrong.clone()).unwrap_err().contains(why), "{wrong}");
        }
    }

    #[test]
    fn keys_on_ed25519_are_read() {
        let pair = Ed25519KeyPair::from_seed_unchecked(&[7; 32]).unwrap();
        let x = URL_SAFE_NO_PAD.encode(pair.public_key().as_ref());
        let key = json!({ "kty": "OKP", "crv": "Ed25519", "x": x });
        let key: PublicKey = serde_json::from_value(key).unwrap();
        assert!(key.has_signed("EdDSA", b"text", pair.sign(b"text").as_ref()));
        assert!(!key.has_signed("EdDSA", b"other", pair.sign(b"text").as_ref()));
        assert!(!key.has_signed("RS256", b"text", pair.sign(b"text").as_ref()));
    }
}

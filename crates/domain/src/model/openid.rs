//! People who sign in with OpenID Connect, and what they may do.

use std::str::FromStr;

use serde::Deserialize;
use serde_json::{Map, Value};

use super::access::Role;

/// An OpenID provider's claims about a person.
pub type Claims = Map<String, Value>;

/// The provider by which people sign in, and this server as its client.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OpenIdProvider {
    pub issuer: String,
    pub client_id: String,
    /// Public clients have none.
    pub client_secret: Option<String>,
    pub roles: RoleRules,
    /// The scopes to request, separated by spaces; `None` for the defaults.
    pub scopes: Option<String>,
}

/// Which claim gives which role.
#[derive(Debug, Clone, PartialEq, Eq, Deserialize)]
#[serde(try_from = "String")]
pub struct RoleRules(Vec<RoleRule>);

#[derive(Debug, Clone, PartialEq, Eq)]
struct RoleRule {
    /// The required claim and value; `None` matches everyone.
    claim: Option<(String, String)>,
    role: Role,
}

/// Issuers at which anybody can get an account, without their scheme.
const PUBLIC_ISSUERS: [&str; 12] = [
    "accounts.google.com",
    "appleid.apple.com",
    "auth.atlassian.com",
    "codeberg.org",
    "gitlab.com",
    "login.live.com",
    "login.microsoftonline.com/9188040d-6c67-4c5b-b112-36a304b66dad",
    "login.microsoftonline.com/consumers",
    "login.salesforce.com",
    "slack.com",
    "www.facebook.com",
    "www.linkedin.com",
];

impl OpenIdProvider {
    /// Whether a rule `*` is ignored, since it would let the whole world in.
    #[must_use]
    pub fn ignores_wildcard(&self) -> bool {
        let place = self.issuer.to_ascii_lowercase();
        let place = format!("{}/", place.trim_start_matches("https://"));
        self.roles.0.iter().any(|rule| rule.claim.is_none())
            && PUBLIC_ISSUERS.iter().any(|issuer| place.starts_with(&format!("{issuer}/")))
    }

    /// The highest role that the claims give.
    #[must_use]
    pub fn role_of(&self, claims: &Claims) -> Option<Role> {
        let mut rules = self.roles.clone();
        rules.0.retain(|rule| rule.claim.is_some() || !self.ignores_wildcard());
        rules.role_of(claims)
    }

    /// A claim that could give a higher role, and that the provider has left out for its length, as Entra ID does with more
    /// than 200 groups.
    #[must_use]
    pub fn withheld_claim(&self, claims: &Claims) -> Option<&str> {
        let role = self.role_of(claims);
        let higher = self.roles.0.iter().filter(|rule| Some(rule.role) > role);
        let is_elsewhere = |name: &&str| {
            let is_named =
                claims.get("_claim_names").is_some_and(|names| names.get(name).is_some());
            find(claims, name).is_none()
                && (is_named || (*name == "groups" && claims.contains_key("hasgroups")))
        };
        higher.filter_map(|rule| Some(rule.claim.as_ref()?.0.as_str())).find(is_elsewhere)
    }
}

impl RoleRules {
    /// The highest role that the claims give.
    #[must_use]
    pub fn role_of(&self, claims: &Claims) -> Option<Role> {
        let holds = |rule: &&RoleRule| {
            rule.claim.as_ref().is_none_or(|(name, value)| {
                find(claims, name).is_some_and(|claim| has(claim, value))
            })
        };
        self.0.iter().filter(holds).map(|rule| rule.role).max()
    }

    /// The names of the claims that matter.
    pub fn claims(&self) -> impl Iterator<Item = &str> {
        self.0.iter().filter_map(|rule| Some(rule.claim.as_ref()?.0.as_str()))
    }
}

/// Looks up a claim. Dots select nested fields, as in `realm_access.roles`.
#[must_use]
pub fn find<'a>(claims: &'a Claims, name: &str) -> Option<&'a Value> {
    claims.get(name).or_else(|| {
        let (first, rest) = name.split_once('.')?;
        find(claims.get(first)?.as_object()?, rest)
    })
}

/// Whether a claim is this value, or a list that has it.
fn has(claim: &Value, value: &str) -> bool {
    match claim {
        Value::String(text) => text == value,
        Value::Array(all) => all.iter().any(|one| has(one, value)),
        Value::Bool(_) | Value::Number(_) => {
            value.parse::<Value>().is_ok_and(|value| value == *claim)
        }
        Value::Null | Value::Object(_) => false,
    }
}

impl FromStr for RoleRules {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let mut rules = Vec::new();
        let mut begun = String::new();
        for part in text.split(',') {
            // Group names may contain commas, so collect parts until they end in a role.
            begun.push_str(part);
            match read_rule(&begun) {
                Some(rule) => {
                    rules.push(rule);
                    begun.clear();
                }
                None if looks_like_rule(&begun) => break,
                None => begun.push(','),
            }
        }
        if rules.is_empty() || !begun.trim_matches([',', ' ']).is_empty() {
            // The settings loader shows the text after `expected`.
            return Err("expected rules such as groups=sre:operator or *:viewer, with commas between them; the roles are viewer, operator and admin".to_owned());
        }
        Ok(Self(rules))
    }
}

/// Whether `text` looks like a complete rule, even if its role is invalid. Such a text must not be
/// joined with the next rule.
fn looks_like_rule(text: &str) -> bool {
    let claim = text.trim().rsplit_once(':').map(|(claim, _)| claim);
    claim.is_some_and(|claim| claim == "*" || claim.contains('='))
}

fn read_rule(text: &str) -> Option<RoleRule> {
    let (claim, role) = text.trim().rsplit_once(':')?;
    let role =
        [Role::Viewer, Role::Operator, Role::Admin].into_iter().find(|r| r.as_str() == role)?;
    if claim == "*" {
        return Some(RoleRule { claim: None, role });
    }
    let (name, value) =
        claim.split_once('=').filter(|(name, value)| !name.is_empty() && !value.is_empty())?;
    Some(RoleRule { claim: Some((name.to_owned(), value.to_owned())), role })
}

impl TryFrom<String> for RoleRules {
    type Error = String;

    fn try_from(text: String) -> Result<Self, String> {
        text.parse()
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn the_highest_role_counts_that_a_claim_gives() {
        let rules = "groups=sre:operator, groups=CN=Leads,OU=Ops:admin,realm_access.roles=look:viewer,\
                     https://example.com/level=7:admin";
        let rules: RoleRules = rules.parse().unwrap();
        let role = |claims: Value| rules.role_of(claims.as_object().unwrap());
        assert_eq!(role(json!({ "groups": ["sre", "CN=Leads,OU=Ops"] })), Some(Role::Admin));
        assert_eq!(role(json!({ "groups": "sre" })), Some(Role::Operator));
        assert_eq!(role(json!({ "realm_access": { "roles": ["look"] } })), Some(Role::Viewer));
        assert_eq!(role(json!({ "https://example.com/level": 7 })), Some(Role::Admin));
        assert_eq!(role(json!({ "groups": ["sres"], "realm_access": "look" })), None);
        let all: RoleRules = "*:viewer".parse().unwrap();
        assert_eq!(all.role_of(&Claims::new()), Some(Role::Viewer));
    }

    #[test]
    fn what_is_no_rule_is_refused() {
        for text in [
            "",
            "sre",
            "groups=sre",
            "groups=sre:boss, *:viewer",
            "=x:viewer",
            "*:viewer, groups=sre",
        ] {
            assert!(
                text.parse::<RoleRules>().unwrap_err().contains("groups=sre:operator"),
                "{text}"
            );
        }
    }

    #[test]
    fn nobody_gets_a_role_by_a_public_account_or_by_claims_that_are_withheld() {
        let provider = |issuer: &str| OpenIdProvider {
            issuer: issuer.to_owned(),
            client_id: String::new(),
            client_secret: None,
            roles: "groups=sre:admin, *:viewer".parse().unwrap(),
            scopes: None,
        };
        let claims = |claims: Value| claims.as_object().unwrap().clone();
        let (own, google) =
            (provider("https://gitlab.com.example"), provider("https://accounts.google.com"));
        assert_eq!(
            (own.role_of(&Claims::new()), google.role_of(&Claims::new())),
            (Some(Role::Viewer), None)
        );
        assert_eq!(
            google.role_of(&claims(serde_json::json!({ "groups": ["sre"] }))),
            Some(Role::Admin)
        );
        assert_eq!(
            own.withheld_claim(&claims(
                serde_json::json!({ "_claim_names": { "groups": "src1" } })
            )),
            Some("groups")
        );
        assert_eq!(own.withheld_claim(&Claims::new()), None);
    }
}

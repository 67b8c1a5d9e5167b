//! Validation of a spec's ACL users, and which of them only an admin may add.

use std::collections::BTreeSet;

use super::Spec;
use crate::model::acl::privileges::{may_mislead_sentinels, needs_admin};
use crate::model::acl::user::AclUser;
use crate::model::refusal::FieldError;

/// Maximum number of users per topology. A node takes about a millisecond to report each.
const MOST: usize = 100;

impl Spec {
    /// Validates the users in isolation. Pointers are relative to the spec.
    #[must_use]
    pub(super) fn faults_of_users(&self) -> Vec<FieldError> {
        let users = self.users();
        if users.len() > MOST {
            return vec![FieldError::new("/users", format!("at most {MOST} users"))];
        }
        let mut named = BTreeSet::new();
        let faults = |(i, user): (usize, &AclUser)| {
            let mut wrong = user.faults();
            if !named.insert(user.credential.clone()) {
                let why =
                    format!("`{}` is listed twice; name each credential once", user.credential);
                wrong.push(FieldError::new("/credential", why));
            }
            wrong.into_iter().map(move |error| error.under(&format!("/users/{i}")))
        };
        users.iter().enumerate().flat_map(faults).collect()
    }

    /// The users that only an admin may add to `now`, each with the reason.
    #[must_use]
    pub fn users_requiring_admin(&self, now: &[AclUser]) -> Vec<FieldError> {
        let new = self.users().iter().enumerate().filter(|(_, user)| !now.contains(user));
        let is_watched = matches!(self, Self::Sentinel(_));
        let error = |(i, user): (usize, &AclUser)| {
            let rules = user.read_rules();
            let misleads = || may_mislead_sentinels(&rules).filter(|_| is_watched);
            let why = needs_admin(&rules).or_else(misleads)?;
            Some(FieldError::new(format!("/users/{i}/rules"), why))
        };
        new.filter_map(error).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::spec::ReplicationSpec;

    fn spec(users: &[(&str, &str)]) -> Spec {
        let user = |(credential, rules): &(&str, &str)| AclUser {
            credential: (*credential).to_owned(),
            rules: (*rules).to_owned(),
        };
        let users = Some(users.iter().map(user).collect());
        Spec::Replication(ReplicationSpec { users, ..ReplicationSpec::default() })
    }

    #[test]
    fn each_fault_names_its_field() {
        let faults = |users: &[(&str, &str)]| -> Vec<String> {
            spec(users).faults_of_users().into_iter().map(|error| error.pointer).collect()
        };
        assert_eq!(faults(&[("app", "~a +get"), ("other", "+@read")]), Vec::<String>::new());
        assert_eq!(faults(&[("", "+get")]), ["/users/0/credential"]);
        assert_eq!(faults(&[("app", " ")]), ["/users/0/rules"]);
        assert_eq!(faults(&[("app", "+get"), ("app", "+set")]), ["/users/1/credential"]);
        assert_eq!(faults(&[("app", "+get on nopass")]), ["/users/0/rules"]);
        assert_eq!(faults(&[("app", &"+get ".repeat(2000))]), ["/users/0/rules"]);
        let many: Vec<String> = (0..=MOST).map(|i| i.to_string()).collect();
        let many: Vec<(&str, &str)> = many.iter().map(|name| (name.as_str(), "+get")).collect();
        assert_eq!(faults(&many), ["/users"]);
    }

    #[test]
    fn what_an_admin_gave_stays() {
        let given = spec(&[("ops", "+config|get"), ("app", "+get")]);
        assert_eq!(given.users_requiring_admin(&[]).len(), 1);
        assert_eq!(given.users_requiring_admin(given.users()), vec![]);
        let moved = spec(&[("app", "+config|get")]);
        assert_eq!(moved.users_requiring_admin(given.users())[0].pointer, "/users/0/rules");
    }
}

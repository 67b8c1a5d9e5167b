//! `reeve login` and `reeve logout`: saving servers and their tokens for later commands.

use clap::Args;
use clap_complete::engine::ArgValueCandidates;
use url::{Host, Url};

use super::answers::text;
use super::failure::Failure;
use super::profiles::{self, Profile, Profiles};
use super::prompts;
use super::terminal::tell;
use crate::client::Client;

/// Note a server and its token for all later commands
#[derive(Debug, Args)]
#[command(after_help = "\
The token is asked for, or read from standard input. It is kept in ~/.config/reeve/profiles.toml, which only you \
can read.

Examples:
  reeve login http://127.0.0.1:7380
  reeve login https://reeve.example --profile production < token.txt
  reeve login --profile staging          # back to a profile that is known")]
pub struct LoginArgs {
    /// The server's URL; left out to go back to a profile that is known
    url: Option<String>,
    /// The name of the profile
    #[arg(long, env = "REEVE_PROFILE", value_name = "NAME", default_value = "default", add = ArgValueCandidates::new(profiles::names))]
    profile: String,
    /// Send the token unencrypted although the server is on another machine
    #[arg(long)]
    plain_http: bool,
}

impl LoginArgs {
    pub async fn run(self) -> Result<(), Failure> {
        let file = profiles::file()?;
        let mut known = Profiles::read(&file)?;
        let profile = match (&self.url, known.profiles.get(&self.profile)) {
            (Some(url), _) if !self.plain_http && is_plain_to_another_host(url) => {
                let why = format!(
                    "{url} would get the token unencrypted: use https://, or add --plain-http"
                );
                return Err(Failure::Usage(why));
            }
            (Some(url), _) => {
                Profile { url: url.clone(), token: prompts::secret("Token:")?.trim().to_owned() }
            }
            (None, Some(profile)) => profile.clone(),
            (None, None) => {
                let why =
                    format!("there is no profile `{}` yet: add the server's URL", self.profile);
                return Err(Failure::Usage(why));
            }
        };
        let me = Client::new(&profile.url, &profile.token)?.get("/v1/me").await?;
        let told =
            format!("You are {} ({}) at {}.", text(&me["name"]), text(&me["role"]), profile.url);
        known.profiles.insert(self.profile.clone(), profile);
        known.current = Some(self.profile);
        known.write(&file)?;
        tell(&told)
    }
}

fn is_plain_to_another_host(url: &str) -> bool {
    Url::parse(url).is_ok_and(|url| {
        url.scheme() == "http"
            && match url.host() {
                Some(Host::Ipv4(ip)) => !ip.is_loopback(),
                Some(Host::Ipv6(ip)) => !ip.is_loopback(),
                Some(Host::Domain(name)) => name != "localhost",
                None => false,
            }
    })
}

/// Delete a profile and its token from this machine
#[derive(Debug, Args)]
#[command(after_help = "Example:\n  reeve logout --profile production")]
pub struct LogoutArgs {
    /// The name of the profile; the one that is in use when left out
    #[arg(long, env = "REEVE_PROFILE", value_name = "NAME", add = ArgValueCandidates::new(profiles::names))]
    profile: Option<String>,
}

impl LogoutArgs {
    pub fn run(self) -> Result<(), Failure> {
        let file = profiles::file()?;
        let mut known = Profiles::read(&file)?;
        let name = self.profile.or_else(|| known.current.clone()).unwrap_or_default();
        if known.profiles.remove(&name).is_none() {
            return Err(Failure::Usage(format!("there is no profile `{name}`")));
        }
        known.current = known.current.filter(|current| *current != name);
        known.write(&file)?;
        tell(&format!("{name} is deleted here. Its token works until it is revoked."))
    }
}

#[cfg(test)]
mod tests {
    use super::is_plain_to_another_host;

    #[test]
    fn plain_http_is_for_this_machine() {
        let safe =
            ["http://127.0.0.1:7380", "http://[::1]", "http://localhost", "https://reeve.example"];
        assert!(!safe.into_iter().any(is_plain_to_another_host));
        assert!(
            ["http://10.0.0.9", "http://localhost.example"]
                .into_iter()
                .all(is_plain_to_another_host)
        );
    }
}

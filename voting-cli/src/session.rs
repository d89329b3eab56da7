//! The session at a server: tokens in the state directory, rotated under a lock.
//!
//! A refresh token works once, and the server treats a second use as theft. Concurrent commands must therefore never both use it.
//! To refresh, a command takes `session.lock`, rereads the file in case another command was faster, and writes the new tokens
//! before it releases the lock.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use serde::{Deserialize, Serialize};
use voting_core::Timestamp;
use voting_gateway::api::{self, InvalidField, User};

use crate::exit::Result;
use crate::state::{self, Lock, ServerDir};

/// Refresh a token this long before it expires, to allow for clock skew and latency.
const EXPIRY_MARGIN: Duration = Duration::from_secs(10);

/// The contents of `session.json`. It has no `Debug`, because it contains tokens.
#[derive(Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Session {
    /// The account.
    pub(crate) user: User,
    /// Sent with every request.
    pub(crate) access_token: String,
    /// When the access token expires. A wrong time causes an early refresh, or one after a 401.
    pub(crate) expires_at: Timestamp,
    /// Exchanged for the next pair of tokens.
    pub(crate) refresh_token: Option<String>,
}

impl Session {
    /// Converts the response to a login or a refresh.
    pub(crate) fn new(response: api::Session) -> Result<Self, InvalidField> {
        let expires_at = response.expires_at()?;
        let api::Session { access_token, refresh_token, user, .. } = response;
        Ok(Self { user, access_token, expires_at, refresh_token })
    }

    /// Converts the expiry to this machine's clock, given the response's header `Date`. Otherwise a fast clock would refresh
    /// before every request, and so lose every confirmation.
    pub(crate) fn by_local_clock(self, date: Option<&str>) -> Self {
        let millis = date.and_then(|date| chrono::DateTime::parse_from_rfc2822(date).ok()?.timestamp_millis().try_into().ok());
        let Some(sent_at) = millis.and_then(Timestamp::from_millis) else { return self };
        Self { expires_at: now().saturating_add(self.expires_at.since(sent_at)), ..self }
    }

    /// Whether the access token is about to expire.
    pub(crate) fn is_stale(&self, now: Timestamp) -> bool {
        now.saturating_add(EXPIRY_MARGIN) >= self.expires_at
    }

    /// The session at a server, if there is one.
    pub(crate) fn load(dir: &ServerDir) -> Result<Option<Self>> {
        let path = dir.join("session.json");
        let Some(bytes) = state::read(&path)? else { return Ok(None) };
        serde_json::from_slice(&bytes).map(Some).map_err(|error| state::damaged(&path, error))
    }

    /// Stores the session.
    pub(crate) fn save(&self, dir: &ServerDir) -> Result<()> {
        let path = dir.join("session.json");
        let bytes = serde_json::to_vec_pretty(self).map_err(|error| state::damaged(&path, error))?;
        state::write(&path, &bytes)
    }

    /// Deletes the stored session.
    pub(crate) fn remove(dir: &ServerDir) -> Result<()> {
        state::remove(&dir.join("session.json"))
    }
}

/// Returns an account's address, unless it is the placeholder of a person whose provider verified none.
pub(crate) fn real_address(email: &str) -> Option<&str> {
    (!email.ends_with(".invalid")).then_some(email)
}

/// Names an account in a message.
pub(crate) fn account_name(user: &User) -> String {
    real_address(&user.email).unwrap_or(&user.name).to_owned()
}

/// Takes the lock that guards changes to the session.
pub(crate) async fn lock(dir: &ServerDir) -> Result<Lock> {
    state::lock(&dir.join("session.lock")).await
}

/// This machine's time.
pub(crate) fn now() -> Timestamp {
    let millis = SystemTime::now().duration_since(UNIX_EPOCH).map_or(0, |since| since.as_millis());
    u64::try_from(millis).ok().and_then(Timestamp::from_millis).unwrap_or(Timestamp::MAX)
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::*;

    fn response() -> api::Session {
        api::Session {
            access_token: "a".into(),
            expires_at: now().saturating_add(Duration::from_secs(60)).to_string(),
            refresh_token: Some("r".into()),
            user: User {
                id: "1".into(),
                email: "a@example.com".into(),
                name: "A".into(),
                roles: vec!["voter".into()],
                election_id: None,
            },
        }
    }

    #[test]
    fn a_session_is_kept_per_server_and_forgotten_on_request() {
        let root = tempfile::tempdir().unwrap();
        let dir = |url: &str| ServerDir::of(root.path(), &url.parse().unwrap());
        let (here, there) = (dir("http://a:1"), dir("http://b:1"));
        let session = Session::new(response()).unwrap();
        session.save(&here).unwrap();
        assert!(Session::load(&here).unwrap() == Some(session));
        assert!(Session::load(&there).unwrap().is_none());
        Session::remove(&here).unwrap();
        Session::remove(&here).unwrap();
        assert!(Session::load(&here).unwrap().is_none());
    }

    #[test]
    fn a_damaged_session_is_an_error_and_not_a_logout() {
        let root = tempfile::tempdir().unwrap();
        let dir = ServerDir::of(Path::new(root.path()), &"http://a:1".parse().unwrap());
        state::write(&dir.join("session.json"), b"{").unwrap();
        let Err(error) = Session::load(&dir) else { panic!("damaged, but loaded") };
        assert!(error.what.contains("session.json is damaged"));
    }

    #[test]
    fn a_wrong_clock_does_not_shorten_a_token() {
        let session = Session::new(api::Session { expires_at: "1994-11-06T08:10:00Z".into(), ..response() }).unwrap();
        let session = session.by_local_clock(Some("Sun, 06 Nov 1994 08:00:00 GMT"));
        assert!(!session.is_stale(now()) && session.is_stale(now().saturating_add(Duration::from_secs(600))));
    }

    #[test]
    fn tokens_go_stale_a_little_early() {
        let start = now();
        let session = Session { expires_at: start.saturating_add(Duration::from_secs(60)), ..Session::new(response()).unwrap() };
        assert!(!session.is_stale(start.saturating_add(Duration::from_secs(49))));
        assert!(session.is_stale(start.saturating_add(Duration::from_secs(50))));
    }
}

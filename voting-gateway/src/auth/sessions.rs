//! Sessions with opaque, rotating tokens.
//!
//! The store holds only the tokens' hashes, so reading it gives no access. A login starts a *family* of tokens. Refreshing
//! rotates the refresh token. Reusing an old one shows that two parties hold it, so it ends the family and its access tokens at
//! once.
//!
//! A browser that leaves a page during a refresh misses the response and keeps its old cookie. A spent cookie is therefore
//! accepted for [`BROWSER_GRACE`]. A thief gains no lasting access: the tokens fork, and the next refresh on the older branch
//! ends the family.

use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use serde::{Deserialize, Serialize};
use voting_core::seams::{Condition, KeyClass, Store, StoreError, StoreKey};
use voting_core::time::Timestamp;

use crate::accounts::Account;
use crate::codes::Code;
use crate::problem::Problem;
use crate::secrets::{random_bytes, sha256_hex};
use crate::store::{from_json, to_json};

/// Lifetime of an access token.
pub(crate) const ACCESS_TTL: Duration = Duration::from_secs(600);
/// How long a session lives without being refreshed.
pub(crate) const REFRESH_TTL: Duration = Duration::from_secs(12 * 3600);
/// How long a spent cookie is still accepted.
pub(crate) const BROWSER_GRACE: Duration = Duration::from_secs(10);
/// Spent tokens that a family remembers; a browser that reloads more often than this signs in again.
const MAX_SPENT: usize = 16;
/// Attempts to rotate a token during concurrent refreshes.
const MAX_ATTEMPTS: usize = 8;
/// Maximum number of sessions that "sign out everywhere" ends: more than anyone has.
const MAX_FAMILIES: usize = 1_000;

/// The account and the password that a session belongs to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Holder {
    pub(crate) email: String,
    /// Identifies the password. Absent in sessions that older versions stored.
    #[serde(default)]
    password: Option<String>,
}

impl Holder {
    fn new(account: &Account) -> Self {
        Self { email: account.email.clone(), password: Some(account.password_id().to_owned()) }
    }

    /// Whether `account` is still the same account, with the same password.
    pub(crate) fn is(&self, account: &Account) -> bool {
        self.email == account.email && self.password.as_deref().is_none_or(|password| password == account.password_id())
    }
}

/// The refresh tokens that descend from one login.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Family {
    #[serde(flatten)]
    holder: Holder,
    refresh_hash: String,
    /// Recently spent tokens, oldest first.
    #[serde(default)]
    spent: Vec<SpentToken>,
}

impl Family {
    /// Whether a token may be rotated.
    fn accepts(&self, hash: &str, grace: Duration, now: Timestamp) -> bool {
        let is_graced = |spent: &SpentToken| spent.hash == hash && now < spent.at.saturating_add(grace);
        self.refresh_hash == hash || self.spent.iter().any(is_graced)
    }

    /// The tokens to remember once the current one is spent.
    fn spend(self, now: Timestamp) -> Vec<SpentToken> {
        let mut spent = self.spent;
        spent.retain(|spent| now < spent.at.saturating_add(BROWSER_GRACE));
        spent.push(SpentToken { hash: self.refresh_hash, at: now });
        spent.drain(..spent.len().saturating_sub(MAX_SPENT));
        spent
    }
}

/// A refresh token that was rotated.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct SpentToken {
    hash: String,
    at: Timestamp,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
struct Access {
    #[serde(flatten)]
    holder: Holder,
    family: String,
    expires_at: Timestamp,
}

/// New tokens for the client. They are never stored in clear.
pub(crate) struct Tokens {
    pub(crate) access: String,
    pub(crate) refresh: String,
    /// When the access token expires.
    pub(crate) expires_at: Timestamp,
}

/// The session that a valid access token belongs to.
pub(crate) struct ActiveSession {
    pub(crate) holder: Holder,
    pub(crate) family: String,
    pub(crate) expires_at: Timestamp,
}

fn tag(email: &str) -> String {
    format!("session:{}", &sha256_hex(email)[..32])
}

fn family_key(email: &str, family: &str) -> Result<StoreKey, StoreError> {
    StoreKey::new(tag(email), KeyClass::Account, format!("family:{family}"))
}

fn access_key(token: &str) -> Result<StoreKey, StoreError> {
    let hash = sha256_hex(token);
    StoreKey::new(format!("access:{}", &hash[..1]), KeyClass::Account, hash)
}

fn token() -> Result<String, Problem> {
    let bytes = random_bytes::<32>().map_err(Problem::internal)?;
    Ok(BASE64URL_NOPAD.encode(&bytes))
}

/// Splits a refresh token, which is the base64 of three lines: address, family and secret.
fn split_refresh(refresh: &str) -> Option<(String, String, String)> {
    let text = String::from_utf8(BASE64URL_NOPAD.decode(refresh.as_bytes()).ok()?).ok()?;
    let mut parts = text.split('\n').map(str::to_owned);
    match (parts.next(), parts.next(), parts.next(), parts.next()) {
        (Some(email), Some(family), Some(secret), None) => Some((email, family, secret)),
        _ => None,
    }
}

/// Starts a session.
pub(crate) async fn start(store: &dyn Store, account: &Account, now: Timestamp) -> Result<Tokens, Problem> {
    let family = token()?;
    issue(store, &Holder::new(account), &family, Vec::new(), Condition::Absent, now).await
}

async fn issue(
    store: &dyn Store,
    holder: &Holder,
    family: &str,
    spent: Vec<SpentToken>,
    condition: Condition,
    now: Timestamp,
) -> Result<Tokens, Problem> {
    let (access, secret) = (token()?, token()?);
    let email = &holder.email;
    let record = Family { holder: holder.clone(), refresh_hash: sha256_hex(&secret), spent };
    store.put(family_key(email, family)?, to_json(&record)?, condition, Some(REFRESH_TTL)).await?;
    let expires_at = now.saturating_add(ACCESS_TTL);
    let entry = Access { holder: holder.clone(), family: family.to_owned(), expires_at };
    store.put(access_key(&access)?, to_json(&entry)?, Condition::Any, Some(ACCESS_TTL)).await?;
    let refresh = BASE64URL_NOPAD.encode(format!("{email}\n{family}\n{secret}").as_bytes());
    Ok(Tokens { access, refresh, expires_at })
}

/// Rotates a refresh token. A token that was spent more than `grace` ago ends the session.
pub(crate) async fn refresh(
    store: &dyn Store,
    refresh: &str,
    grace: Duration,
    now: Timestamp,
) -> Result<(Holder, Tokens), Problem> {
    let (email, family, secret) = split_refresh(refresh).ok_or(Code::InvalidRefreshToken)?;
    let (key, hash) = (family_key(&email, &family).map_err(|_| Code::InvalidRefreshToken)?, sha256_hex(&secret));
    for _ in 0..MAX_ATTEMPTS {
        let found = store.get(&key).await?.ok_or(Code::InvalidRefreshToken)?;
        let record: Family = from_json(&found.value)?;
        if !record.accepts(&hash, grace, now) {
            break;
        }
        let holder = record.holder.clone();
        match issue(store, &holder, &family, record.spend(now), Condition::Version(found.version), now).await {
            Ok(tokens) => return Ok((holder, tokens)),
            // A concurrent refresh came first. The next attempt checks whether the grace period covers this one.
            Err(Problem::Conflict(_)) => {}
            Err(problem) => return Err(problem),
        }
    }
    store.delete(key, Condition::Any).await?;
    Err(Code::RefreshReused.into())
}

/// Returns the session of an access token, unless it has ended.
pub(crate) async fn signed_in(store: &dyn Store, access: &str) -> Result<Option<ActiveSession>, Problem> {
    let Ok(key) = access_key(access) else { return Ok(None) };
    let Some(found) = store.get(&key).await? else { return Ok(None) };
    let Access { holder, family, expires_at } = from_json(&found.value)?;
    let lives = store.get(&family_key(&holder.email, &family)?).await?.is_some();
    Ok(lives.then_some(ActiveSession { holder, family, expires_at }))
}

/// Ends one session.
pub(crate) async fn end(store: &dyn Store, signed_in: &ActiveSession) -> Result<(), Problem> {
    Ok(store.delete(family_key(&signed_in.holder.email, &signed_in.family)?, Condition::Any).await?)
}

/// Ends every session of an account.
pub(crate) async fn end_all(store: &dyn Store, email: &str) -> Result<(), Problem> {
    for (key, _) in store.list(&tag(email), KeyClass::Account, "family:", None, MAX_FAMILIES).await? {
        store.delete(key, Condition::Any).await?;
    }
    Ok(())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::sync::Arc;

    use voting_cluster::store::MemoryStore;
    use voting_core::seams::ManualClock;

    use super::*;

    const EMAIL: &str = "alice@example.com";
    const STRICT: Duration = Duration::ZERO;

    fn at(seconds: u64) -> Timestamp {
        Timestamp::from_millis(1_700_000_000_000).unwrap().saturating_add(Duration::from_secs(seconds))
    }

    async fn begun() -> (MemoryStore, String) {
        let store = MemoryStore::new(Arc::new(ManualClock::default()));
        let family = token().unwrap();
        let holder = Holder { email: EMAIL.to_owned(), password: None };
        let tokens = issue(&store, &holder, &family, Vec::new(), Condition::Absent, at(0)).await.unwrap();
        (store, tokens.refresh)
    }

    async fn rotate(store: &MemoryStore, token: &str, grace: Duration, now: Timestamp) -> Result<String, String> {
        match refresh(store, token, grace, now).await {
            Ok((_, tokens)) => Ok(tokens.refresh),
            Err(Problem::Unauthorized(body)) => Err(body.0.code),
            Err(problem) => panic!("{problem:?}"),
        }
    }

    #[tokio::test]
    async fn a_browser_that_lost_the_answer_may_ask_again_and_a_thief_is_found_out() {
        let (store, first) = begun().await;
        let lost = rotate(&store, &first, BROWSER_GRACE, at(600)).await.unwrap();
        let second = rotate(&store, &first, BROWSER_GRACE, at(609)).await.unwrap();
        // The lost response may still arrive, and the browser may keep its token.
        let third = rotate(&store, &lost, BROWSER_GRACE, at(618)).await.unwrap();
        let fourth = rotate(&store, &third, BROWSER_GRACE, at(1_200)).await.unwrap();
        // The token on the other branch was spent long ago.
        assert_eq!(rotate(&store, &second, BROWSER_GRACE, at(1_300)).await.unwrap_err(), "refresh_reused");
        assert_eq!(rotate(&store, &fourth, BROWSER_GRACE, at(1_301)).await.unwrap_err(), "invalid_refresh_token");

        let (store, first) = begun().await;
        rotate(&store, &first, BROWSER_GRACE, at(600)).await.unwrap();
        assert_eq!(rotate(&store, &first, BROWSER_GRACE, at(610)).await.unwrap_err(), "refresh_reused", "ten seconds, not more");

        let (store, first) = begun().await;
        let second = rotate(&store, &first, STRICT, at(600)).await.unwrap();
        assert_eq!(rotate(&store, &first, STRICT, at(600)).await.unwrap_err(), "refresh_reused", "a program's is spent at once");
        assert_eq!(rotate(&store, &second, STRICT, at(601)).await.unwrap_err(), "invalid_refresh_token");
    }

    #[tokio::test]
    async fn what_a_family_remembers_is_bounded() {
        let (store, first) = begun().await;
        for _ in 0..2 * MAX_SPENT {
            if rotate(&store, &first, BROWSER_GRACE, at(600)).await.is_err() {
                break;
            }
        }
        assert_eq!(rotate(&store, &first, BROWSER_GRACE, at(600)).await.unwrap_err(), "invalid_refresh_token");
    }

    #[tokio::test]
    async fn many_at_once_are_one_after_the_other() {
        let (store, first) = begun().await;
        let store = Arc::new(store);
        let all = (0..4).map(|_| {
            let (store, first) = (Arc::clone(&store), first.clone());
            tokio::spawn(async move { rotate(&store, &first, BROWSER_GRACE, at(600)).await })
        });
        let mut tokens = std::collections::BTreeSet::new();
        for task in all.collect::<Vec<_>>() {
            assert!(tokens.insert(task.await.unwrap().unwrap()));
        }
        for token in tokens {
            rotate(&store, &token, BROWSER_GRACE, at(601)).await.unwrap();
        }
    }
}

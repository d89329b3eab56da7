//! Sessions with opaque, rotating tokens.
//!
//! The store holds only the tokens' hashes, so reading it gives no access. A login starts a *family* of tokens. Refreshing
//! rotates the refresh token. Reusing an old one shows that two parties hold it, so it ends the family and its access tokens at
//! once.
//!
//! A browser that leaves a page during a refresh misses the response and keeps its old cookie. A spent cookie is therefore
//! accepted for [`BROWSER_GRACE`]. A thief gains no lasting access: the tokens fork, and the next refresh on the older branch
//! ends the family.
//!
//! A *confirmation* belongs to one access token, and no refresh passes it on. A copied cookie therefore never has one.

use std::time::Duration;

use data_encoding::BASE64URL_NOPAD;
use serde::{Deserialize, Serialize};
use voting_api::codes::Code;
use voting_core::seams::{Condition, Store, StoreError, StoreKey};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::{random_bytes, sha256_hex};
use voting_gateway_base::store::{Pager, RecordKind, Stored, declared_key, from_json, to_json};

use super::device::Device;
use super::grant::Grant;
use crate::accounts::Account;

/// Lifetime of an access token.
pub const ACCESS_TTL: Duration = Duration::from_secs(600);
/// How long a session lives without being refreshed.
pub const REFRESH_TTL: Duration = Duration::from_secs(12 * 3600);
/// How long a spent cookie is still accepted.
pub const BROWSER_GRACE: Duration = Duration::from_secs(10);
/// Spent tokens that a family remembers; a browser that reloads more often than this signs in again.
const MAX_SPENT: usize = 16;
/// Attempts to rotate a token during concurrent refreshes.
const MAX_ATTEMPTS: usize = 8;
/// Lifetime of a confirmation.
const CONFIRMATION_TTL: Duration = Duration::from_secs(300);
/// The prefix of a family's path in the store.
const FAMILY_PREFIX: &str = RecordKind::Session.prefix();

/// The account and the password that a session belongs to.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Holder {
    pub email: String,
    /// Identifies the password. Absent in sessions that older versions stored.
    #[serde(default)]
    password: Option<String>,
}

impl Holder {
    pub fn new(account: &Account) -> Self {
        Self { email: account.email.clone(), password: Some(account.password_id().to_owned()) }
    }

    /// Whether `account` is still the same account, with the same password.
    pub fn is(&self, account: &Account) -> bool {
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
    #[serde(default)]
    details: Details,
}

/// The origin of a session. Older versions stored none of it.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Details {
    pub grant: Grant,
    pub device: Option<String>,
    pub address: Option<String>,
    pub created_at: Option<Timestamp>,
    pub refreshed_at: Option<Timestamp>,
}

impl Family {
    /// Returns a family that has no token yet.
    const fn new(holder: Holder, details: Details) -> Self {
        Self { holder, refresh_hash: String::new(), spent: Vec::new(), details }
    }

    /// Whether a token may be rotated.
    fn accepts(&self, hash: &str, grace: Duration, now: Timestamp) -> bool {
        let is_graced = |spent: &SpentToken| spent.hash == hash && now < spent.at.saturating_add(grace);
        self.refresh_hash == hash || self.spent.iter().any(is_graced)
    }

    /// Marks the current token as spent.
    fn spend(mut self, now: Timestamp) -> Self {
        self.spent.retain(|spent| now < spent.at.saturating_add(BROWSER_GRACE));
        self.spent.push(SpentToken { hash: std::mem::take(&mut self.refresh_hash), at: now });
        self.spent.drain(..self.spent.len().saturating_sub(MAX_SPENT));
        self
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
    #[serde(default)]
    confirmed_at: Option<Timestamp>,
}

/// New tokens for the client. They are never stored in clear.
pub struct Tokens {
    pub access: String,
    pub refresh: String,
    /// When the access token expires.
    pub expires_at: Timestamp,
}

/// The session that a valid access token belongs to.
pub struct ActiveSession {
    pub holder: Holder,
    family: String,
    access_key: StoreKey,
    pub expires_at: Timestamp,
    pub grant: Grant,
    /// Whether the person has just proved their identity.
    pub is_confirmed: bool,
}

impl ActiveSession {
    pub fn id(&self) -> String {
        public_id(&self.family)
    }

    /// Whether the session still meets the account's demands: the same password, and a second factor if it has one.
    pub(crate) fn is_valid_for(&self, account: &Account) -> bool {
        self.holder.is(account) && (self.grant.has_factor || account.factors.is_empty())
    }
}

/// A session in an account's list.
pub struct ListedSession {
    pub id: String,
    pub details: Details,
    key: StoreKey,
}

/// Returns an id that may appear in URLs and logs. The family's name may not: a wrong token with that name ends the session.
fn public_id(family: &str) -> String {
    sha256_hex(family)[..12].to_owned()
}

fn tag(email: &str) -> String {
    format!("session:{}", &sha256_hex(email)[..32])
}

fn family_key(email: &str, family: &str) -> Result<StoreKey, StoreError> {
    declared_key(&tag(email), &format!("{FAMILY_PREFIX}{family}"))
}

fn access_key(token: &str) -> Result<StoreKey, StoreError> {
    let hash = sha256_hex(token);
    RecordKind::AccessToken.key(&[&hash])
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
pub async fn start(
    store: &dyn Store,
    account: &Account,
    grant: Grant,
    device: &Device,
    is_confirmed: bool,
    now: Timestamp,
) -> Result<Tokens, Problem> {
    let (device, address) = (Some(device.name.clone()), Some(device.address.clone()));
    let details = Details { grant, device, address, created_at: Some(now), refreshed_at: None };
    issue(store, &token()?, Family::new(Holder::new(account), details), Condition::Absent, is_confirmed, now).await
}

/// Stores a family with a new refresh token, and a new access token for it.
async fn issue(
    store: &dyn Store,
    family: &str,
    mut record: Family,
    condition: Condition,
    is_confirmed: bool,
    now: Timestamp,
) -> Result<Tokens, Problem> {
    let lifetime = REFRESH_TTL.min(record.details.grant.time_left(now));
    if lifetime.is_zero() {
        return Err(Code::SessionEnded.into());
    }
    let (access, secret) = (token()?, token()?);
    record.refresh_hash = sha256_hex(&secret);
    record.details.refreshed_at = Some(now);
    let email = &record.holder.email;
    store.put(family_key(email, family)?, to_json(&record)?, condition, Some(lifetime)).await?;
    let (expires_at, confirmed_at) = (now.saturating_add(ACCESS_TTL), is_confirmed.then_some(now));
    let entry = Access { holder: record.holder.clone(), family: family.to_owned(), expires_at, confirmed_at };
    store.put(access_key(&access)?, to_json(&entry)?, Condition::Any, Some(ACCESS_TTL)).await?;
    let refresh = BASE64URL_NOPAD.encode(format!("{email}\n{family}\n{secret}").as_bytes());
    Ok(Tokens { access, refresh, expires_at })
}

/// Rotates a refresh token. A token that was spent more than `grace` ago ends the session.
pub async fn refresh(store: &dyn Store, refresh: &str, grace: Duration, now: Timestamp) -> Result<Tokens, Problem> {
    let (email, family, secret) = split_refresh(refresh).ok_or(Code::InvalidRefreshToken)?;
    let (key, hash) = (family_key(&email, &family).map_err(|_| Code::InvalidRefreshToken)?, sha256_hex(&secret));
    for _ in 0..MAX_ATTEMPTS {
        let found = store.get(&key).await?.ok_or(Code::InvalidRefreshToken)?;
        let record: Family = from_json(&found.value)?;
        if !record.accepts(&hash, grace, now) {
            break;
        }
        match issue(store, &family, record.spend(now), Condition::Version(found.version), false, now).await {
            Ok(tokens) => return Ok(tokens),
            // A concurrent refresh came first. The next attempt checks whether the grace period covers this one.
            Err(problem) if problem.status() == 409 => {}
            Err(problem) => return Err(problem),
        }
    }
    store.delete(key, Condition::Any).await?;
    Err(Code::RefreshReused.into())
}

/// Returns the session of an access token, unless it has ended.
pub async fn signed_in(store: &dyn Store, access: &str, now: Timestamp) -> Result<Option<ActiveSession>, Problem> {
    let Ok(access_key) = access_key(access) else { return Ok(None) };
    let Some(found) = store.get(&access_key).await? else { return Ok(None) };
    let Access { holder, family, expires_at, confirmed_at } = from_json(&found.value)?;
    let Some(found) = store.get(&family_key(&holder.email, &family)?).await? else { return Ok(None) };
    let grant = from_json::<Family>(&found.value)?.details.grant;
    let is_confirmed = confirmed_at.is_some_and(|at| now.since(at) < CONFIRMATION_TTL);
    Ok(Some(ActiveSession { holder, family, access_key, expires_at, grant, is_confirmed }))
}

/// Notes that the sender of this access token has just proved their identity.
pub async fn confirm(store: &dyn Store, session: &ActiveSession, now: Timestamp) -> Result<(), Problem> {
    let ActiveSession { holder, family, access_key, expires_at, .. } = session;
    let entry = Access { holder: holder.clone(), family: family.clone(), expires_at: *expires_at, confirmed_at: Some(now) };
    let lifetime = expires_at.since(now).max(Duration::from_millis(1));
    Ok(store.put(access_key.clone(), to_json(&entry)?, Condition::Any, Some(lifetime)).await?)
}

/// Notes that a session has proved a second factor by adding it.
pub(crate) async fn note_factor(store: &dyn Store, session: &ActiveSession) -> Result<(), Problem> {
    let key = family_key(&session.holder.email, &session.family)?;
    let note = |family: &mut Option<Family>| {
        family.as_mut().ok_or(Code::SessionEnded)?.details.grant.has_factor = true;
        Ok(())
    };
    Stored::at(store, key).expiring_in(REFRESH_TTL).update(note).await
}

/// Returns all sessions of an account.
pub async fn list(store: &dyn Store, email: &str) -> Result<Vec<ListedSession>, Problem> {
    let (mut sessions, mut pager) = (Vec::new(), Pager::new(store, tag(email), FAMILY_PREFIX));
    while let Some(page) = pager.page().await? {
        for (key, found) in page {
            let id = public_id(key.path().trim_start_matches(FAMILY_PREFIX));
            sessions.push(ListedSession { id, details: from_json::<Family>(&found.value)?.details, key });
        }
    }
    Ok(sessions)
}

/// Ends one session.
pub async fn end(store: &dyn Store, signed_in: &ActiveSession) -> Result<(), Problem> {
    Ok(store.delete(family_key(&signed_in.holder.email, &signed_in.family)?, Condition::Any).await?)
}

/// Ends every session of an account.
pub(crate) async fn end_all(store: &dyn Store, email: &str) -> Result<(), Problem> {
    end_where(store, email, |_| true).await.map(drop)
}

/// Ends the sessions of an account that `ends` selects. Returns their number.
pub(crate) async fn end_where(
    store: &dyn Store,
    email: &str,
    ends: impl Fn(&ListedSession) -> bool + Send,
) -> Result<usize, Problem> {
    let mut sessions = list(store, email).await?;
    sessions.retain(ends);
    for session in &sessions {
        store.delete(session.key.clone(), Condition::Any).await?;
    }
    Ok(sessions.len())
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
        let tokens =
            issue(&store, &family, Family::new(holder, Details::default()), Condition::Absent, false, at(0)).await.unwrap();
        (store, tokens.refresh)
    }

    async fn rotate(store: &MemoryStore, token: &str, grace: Duration, now: Timestamp) -> Result<String, String> {
        match refresh(store, token, grace, now).await {
            Ok(tokens) => Ok(tokens.refresh),
            Err(problem) if problem.status() == 401 => Err(problem.code().to_owned()),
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

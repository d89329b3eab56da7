//! Accounts and passwords, held in the store. `voting_gateway::accounts` describes them.

mod directory;
mod dismissal;
mod factors;
mod identity;
mod service;
mod setup;
pub mod welcome;

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use argon2::{Algorithm, Argon2, Params, Version};
use data_encoding::HEXLOWER;
use serde::{Deserialize, Serialize};
use thiserror::Error;
use tokio::sync::{Semaphore, SemaphorePermit};
use unicode_normalization::UnicodeNormalization as _;
use voting_api::codes::Code;
use voting_core::crypto::PublicKey;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::seams::{Store, StoreError, StoreKey};
use voting_core::text::{TextError, check_line};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::{RandomnessError, constant_time_eq, random_bytes, sha256_hex};
use voting_gateway_base::store::{RecordKind, Stored};

use self::setup::SetupToken;

pub use voting_api::Role;
pub use voting_gateway_base::address::MAX_EMAIL_BYTES;

pub use self::dismissal::UpdateOutcome;
#[cfg(not(feature = "passkeys"))]
pub use self::factors::Passkey;
pub use self::factors::{Authenticator, Factors, NamedPasskey};
pub use self::identity::{Identity, is_placeholder, restore_identities};
pub use self::service::People;

/// Returns the form in which an address is stored and compared: lower case, with the domain in ASCII.
///
/// # Errors
/// [`AccountError::Email`] unless it has one `@` with something on both sides, no blanks and no control characters.
pub fn normalize_email(text: &str) -> Result<String, AccountError> {
    voting_gateway_base::address::normalized(text).ok_or_else(|| AccountError::Email(text.chars().take(80).collect()))
}

/// Minimum length of a password in characters. A second factor is optional.
pub const MIN_PASSWORD_CHARS: usize = 15;
const MAX_PASSWORD_BYTES: usize = 1_024;
const MAX_NAME_BYTES: usize = 200;
/// Argon2id: 19 MiB, two passes, one lane.
const MEMORY_KIB: u32 = 19 * 1024;
const PASSES: u32 = 2;
/// Hashes computed at once: each takes 19 MiB and a core for tens of milliseconds.
const CONCURRENT_HASHES: usize = 2;

/// The account id of the office. All other ids are hashes.
pub const OFFICE_ID: &str = "office";

/// A person who can sign in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Account {
    /// Stable identity: a hash of the address.
    pub id: String,
    /// Address, in lower case.
    pub email: String,
    /// Display name.
    pub name: String,
    /// The account's roles.
    pub roles: BTreeSet<Role>,
    /// New for every password. The hash is empty without a password, and the salt until the person can sign in.
    salt: String,
    hash: String,
    /// The current link for setting a password.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    setup: Option<SetupToken>,
    /// Recovery codes are dropped with the last factor.
    #[serde(default, skip_serializing_if = "Factors::is_empty")]
    #[doc(hidden)]
    pub factors: Factors,
    /// Fingerprints of the devices that have signed in, newest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) devices: Vec<String>,
    /// The ids of its revoked program tokens, and when those expire. A store that goes back in time could bring their records back.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) revoked_tokens: BTreeMap<String, Timestamp>,
    /// The person at OpenID Connect providers, at most one for each issuer.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    #[doc(hidden)]
    pub identities: Vec<Identity>,
    /// The voters for whom a provider's person has asked for a key.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    #[doc(hidden)]
    pub bound_labels: BTreeMap<ElectionId, String>,
    /// The labels of a provider's person, on the rolls that `Access::identify` has searched.
    #[serde(skip)]
    #[doc(hidden)]
    pub found_labels: BTreeMap<ElectionId, Option<String>>,
    /// Set if this is no stored account, but represents a voter who signed in with a link or a key.
    #[serde(skip)]
    linked: Option<(ElectionId, VoterIdentity)>,
}

/// The identity of a voter who has no account.
#[derive(Debug, Clone, PartialEq, Eq)]
enum VoterIdentity {
    /// The label on the roll.
    Label(String),
    /// The pseudonym under which the ledger holds the voter's key.
    Pseudonym(Pseudonym),
}

impl Account {
    /// Whether a password was set.
    #[doc(hidden)]
    pub const fn has_password(&self) -> bool {
        !self.hash.is_empty()
    }

    /// Whether the person has set a password or signed in at a provider.
    #[doc(hidden)]
    pub const fn can_sign_in(&self) -> bool {
        self.has_password() || !self.identities.is_empty()
    }

    /// Identifies the current password. A session ends when this value changes.
    pub(crate) fn password_id(&self) -> &str {
        &self.salt
    }

    /// Returns this person's label on the roll of an election. A voting link gives no label in other elections.
    ///
    /// A provider's person has none until `Access::identify` has searched that roll.
    #[doc(hidden)]
    pub fn label_in(&self, election: ElectionId) -> Option<&str> {
        match &self.linked {
            None if self.identities.is_empty() => Some(&self.email),
            None => self.found_labels.get(&election)?.as_deref(),
            Some((only, VoterIdentity::Label(label))) => (*only == election).then_some(label),
            Some((_, VoterIdentity::Pseudonym(_))) => None,
        }
    }

    /// Returns this person's pseudonym in an election. `derive` turns a label into one.
    #[doc(hidden)]
    pub fn pseudonym_in(&self, election: ElectionId, derive: impl FnOnce(&str) -> Option<Pseudonym>) -> Option<Pseudonym> {
        match &self.linked {
            Some((only, VoterIdentity::Pseudonym(pseudonym))) => (*only == election).then_some(*pseudonym),
            _ => self.label_in(election).and_then(derive),
        }
    }

    /// Returns the only election that this person has access to, if they signed in with a link or a key.
    #[doc(hidden)]
    pub fn only_election(&self) -> Option<ElectionId> {
        self.linked.as_ref().map(|(election, _)| *election)
    }

    /// Represents a voter who signed in with a voting link.
    #[doc(hidden)]
    pub fn of_link(election: ElectionId, label: &str, name: &str, email: &str) -> Self {
        let id = sha256_hex(&format!("link:{election}:{label}"))[..16].to_owned();
        let linked = Some((election, VoterIdentity::Label(label.to_owned())));
        Self { id, email: email.to_owned(), name: name.to_owned(), roles: BTreeSet::from([Role::Voter]), linked, ..Self::empty() }
    }

    /// Represents a voter who proved ownership of a certified key.
    #[doc(hidden)]
    pub fn of_key(election: ElectionId, key: &PublicKey, pseudonym: Pseudonym) -> Self {
        let id = sha256_hex(&format!("key:{election}:{key}"))[..16].to_owned();
        let linked = Some((election, VoterIdentity::Pseudonym(pseudonym)));
        Self { id, roles: BTreeSet::from([Role::Voter]), linked, ..Self::empty() }
    }

    /// Represents a caller with an [office token](voting_api::office).
    #[doc(hidden)]
    pub fn of_office() -> Self {
        let id = OFFICE_ID.to_owned();
        Self { name: id.clone(), id, roles: BTreeSet::from([Role::Admin]), ..Self::empty() }
    }

    /// Returns the id under which this account's requests are logged. Voters and observers have none.
    pub(crate) fn audit_id(&self) -> Option<&str> {
        let is_audited = |role: &Role| matches!(role, Role::Admin | Role::Organiser | Role::Trustee | Role::Auditor);
        self.roles.iter().any(is_audited).then_some(&self.id)
    }

    /// Whether this is the office itself.
    #[doc(hidden)]
    pub fn is_office(&self) -> bool {
        self.id == OFFICE_ID
    }

    /// Returns an empty account that no password matches.
    fn empty() -> Self {
        let [id, email, name, salt, hash] = [const { String::new() }; 5];
        Self {
            id,
            email,
            name,
            roles: BTreeSet::new(),
            salt,
            hash,
            setup: None,
            factors: Factors::default(),
            devices: Vec::new(),
            revoked_tokens: BTreeMap::new(),
            identities: Vec::new(),
            bound_labels: BTreeMap::new(),
            found_labels: BTreeMap::new(),
            linked: None,
        }
    }
}

/// The reason why an account could not be created.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum AccountError {
    /// The e-mail address is invalid.
    #[error("`{0}` is not an email address")]
    Email(String),
    /// The name is invalid.
    #[error("the name {0}")]
    Name(TextError),
    /// The password is too short or too long.
    #[error("a password has at least {MIN_PASSWORD_CHARS} characters and at most {MAX_PASSWORD_BYTES} bytes")]
    Password,
    /// The store failed.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// The operating system's random number generator failed.
    #[error("no randomness: {0}")]
    Randomness(String),
    /// The password is among the most common ones.
    #[error("{}", Code::CommonPassword.detail())]
    CommonPassword,
}

impl AccountError {
    /// Converts the error into a response.
    #[doc(hidden)]
    pub fn into_problem(self) -> Problem {
        match self {
            Self::Store(error) => error.into(),
            Self::Randomness(reason) => Problem::internal(reason),
            Self::Password => Problem::new(Code::InvalidPassword, self.to_string()),
            Self::CommonPassword => Code::CommonPassword.into(),
            error => Problem::new(Code::InvalidPerson, error.to_string()),
        }
    }
}

impl From<RandomnessError> for AccountError {
    fn from(RandomnessError(error): RandomnessError) -> Self {
        Self::Randomness(error.to_string())
    }
}

/// The rule that a new password must satisfy.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PasswordRule {
    /// At least [`MIN_PASSWORD_CHARS`] characters.
    Strong,
    /// No minimum length. For demonstrations only.
    Demo,
}

/// Creates, finds and authenticates the accounts in a store.
pub struct Accounts {
    hashing: Semaphore,
}

impl Default for Accounts {
    fn default() -> Self {
        Self { hashing: Semaphore::new(CONCURRENT_HASHES) }
    }
}

impl std::fmt::Debug for Accounts {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Accounts")
    }
}

/// Returns the account id for an address, whether or not the account exists.
pub(crate) fn account_id(email: &str) -> String {
    sha256_hex(email)[..16].to_owned()
}

/// The prefix of an account's path in the store.
pub const PATH_PREFIX: &str = RecordKind::Account.prefix();

/// Returns the store tag of the accounts whose hash begins with `digit`.
pub fn tag(digit: char) -> String {
    format!("accounts:{digit}")
}

fn key_of(email: &str) -> Result<StoreKey, StoreError> {
    RecordKind::Account.key(&[&sha256_hex(email)])
}

impl Accounts {
    /// Creates an account unless it exists. Returns whether it was created.
    ///
    /// # Errors
    /// [`AccountError`].
    pub async fn create(
        &self,
        store: &dyn Store,
        email: &str,
        name: &str,
        password: &str,
        roles: &[Role],
        rule: PasswordRule,
    ) -> Result<bool, AccountError> {
        let email = normalize_email(email)?;
        check_name(name)?;
        check_password(password, rule)?;
        let key = key_of(&email)?;
        if store.get(&key).await?.is_some() {
            return Ok(false);
        }
        let salt = random_bytes::<16>()?;
        let hash = self.hash_permit().await.hash(normalize(password), salt).await;
        let account = Account {
            id: account_id(&email),
            email,
            name: name.to_owned(),
            roles: roles.iter().copied().collect(),
            salt: HEXLOWER.encode(&salt),
            hash: HEXLOWER.encode(&hash),
            ..Account::empty()
        };
        Ok(Stored::at(store, key).insert(&account).await?)
    }

    /// Returns the account with this address.
    ///
    /// # Errors
    /// [`StoreError`].
    pub async fn find(&self, store: &dyn Store, email: &str) -> Result<Option<Account>, StoreError> {
        Stored::at(store, key_of(email)?).get().await
    }

    /// Returns the account if the password is correct. Takes the same time whether or not the account exists.
    ///
    /// # Errors
    /// [`StoreError`].
    pub async fn authenticate(&self, store: &dyn Store, email: &str, password: &str) -> Result<Option<Account>, StoreError> {
        self.authenticate_in(self.hash_permit().await, store, email, password).await
    }

    /// Waits until a password can be hashed.
    async fn hash_permit(&self) -> HashPermit<'_> {
        // The semaphore is never closed; if it were, hashing without it would still be right.
        HashPermit { _permit: self.hashing.acquire().await.ok() }
    }

    /// Like [`Self::authenticate`], for a caller that already holds a permit.
    async fn authenticate_in(
        &self,
        hash_permit: HashPermit<'_>,
        store: &dyn Store,
        email: &str,
        password: &str,
    ) -> Result<Option<Account>, StoreError> {
        let account = match normalize_email(email) {
            Ok(email) => self.find(store, &email).await?,
            Err(_) => None,
        };
        let salt = account.as_ref().and_then(|account| HEXLOWER.decode(account.salt.as_bytes()).ok()?.try_into().ok());
        let password: String = password.chars().take(MAX_PASSWORD_BYTES).collect();
        // Older versions hashed a password as it was typed.
        let mut spellings = vec![normalize(&password), password];
        spellings.dedup();
        for spelling in spellings {
            let hash = HEXLOWER.encode(&hash_permit.hash(spelling, salt.unwrap_or([0; 16])).await);
            if account.as_ref().is_some_and(|account| constant_time_eq(account.hash.as_bytes(), hash.as_bytes())) {
                return Ok(account);
            }
        }
        Ok(None)
    }
}

/// A permit to hash one password.
pub struct HashPermit<'a> {
    _permit: Option<SemaphorePermit<'a>>,
}

impl HashPermit<'_> {
    async fn hash(&self, password: String, salt: [u8; 16]) -> [u8; 32] {
        let hashing = tokio::task::spawn_blocking(move || {
            let params = Params::new(MEMORY_KIB, PASSES, 1, Some(32)).expect("constant parameters within Argon2's bounds");
            let mut out = [0; 32];
            Argon2::new(Algorithm::Argon2id, Version::V0x13, params)
                .hash_password_into(password.as_bytes(), &salt, &mut out)
                .expect("password and salt are within Argon2's bounds");
            out
        });
        hashing.await.unwrap_or([0xff; 32]) // fails only at shutdown; the fallback matches no stored hash
    }
}

/// Rounds the time of a sign-in down. Accounts go into backups, where an exact time would point to the voter's ballot.
pub(crate) fn whole_hour(time: Timestamp) -> Timestamp {
    time.saturating_sub(Duration::from_millis(time.as_millis() % 3_600_000))
}

/// Gives a password one spelling: keyboards send `ä` as one character or as two.
fn normalize(password: &str) -> String {
    password.nfc().collect()
}

/// Trims and checks the name of a passkey or a token.
pub fn checked_name(name: &str) -> Result<String, Problem> {
    check_name(name.trim()).map_err(|error| Problem::with_second_status(Code::InvalidRequest, error.to_string()))?;
    Ok(name.trim().to_owned())
}

fn check_name(name: &str) -> Result<(), AccountError> {
    check_line(name, MAX_NAME_BYTES).map_err(AccountError::Name)
}

/// Checks a new password against `rule`.
pub(crate) fn check_password(password: &str, rule: PasswordRule) -> Result<(), AccountError> {
    let too_short = rule == PasswordRule::Strong && password.chars().count() < MIN_PASSWORD_CHARS;
    if too_short || password.is_empty() || password.len() > MAX_PASSWORD_BYTES { Err(AccountError::Password) } else { Ok(()) }
}

//! The state that all requests share: the backend, the configuration and the caches.
//!
//! Operations are methods of [`GatewayState`], defined in the module of their topic.

use std::collections::{HashMap, VecDeque};
use std::num::NonZeroU32;
use std::sync::{Arc, Mutex, PoisonError, Weak};
use std::time::Duration;

use governor::{DefaultKeyedRateLimiter, Quota, RateLimiter};
use metrics_exporter_prometheus::PrometheusHandle;
use poem::http::HeaderMap;
use poem::http::header::AUTHORIZATION;
use voting_cluster::{NetworkView, Replica};
use voting_core::crypto::{PublicKey, SigningKey};
use voting_core::election::Phase;
use voting_core::epoch::Genesis;
use voting_core::ids::{BallotHash, ElectionId, EntryHash, PartitionId};
use voting_core::seams::{BallotQueue, Clock, Ledger, Store};
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;

use crate::accounts::{Account, Accounts, Role};
use crate::audit::{self, Refusals, Trail};
use crate::codes::Code;
use crate::config::Config;
use crate::failures::Failures;
use crate::mail::Post;
use crate::people::Teams;
use crate::problem::Problem;
use crate::proofs::KeyProof;
use crate::sessions::{self, SignedIn};
use crate::{links, office};

/// A readiness check: its name, and a function that returns a description or the reason for failure.
pub type Check = (&'static str, Arc<dyn Fn() -> Result<String, String> + Send + Sync>);

/// The services and keys that a gateway depends on.
#[derive(Clone)]
pub struct Backend {
    /// The genesis of the network.
    pub genesis: Arc<Genesis>,
    /// The partition whose chain this gateway serves.
    pub partition: PartitionId,
    /// The local copy of the ledger's state.
    pub replica: Arc<Replica>,
    /// The source of final blocks.
    pub ledger: Arc<dyn Ledger>,
    /// The queue that carries entries to the authorities.
    pub queue: Arc<dyn BallotQueue>,
    /// Accounts, sessions, rolls.
    pub store: Arc<dyn Store>,
    /// The source of the current time.
    pub clock: Arc<dyn Clock>,
    /// Signs officers' acts.
    pub officer: SigningKey,
    /// Certifies voters' keys.
    pub registrar: SigningKey,
    /// Secret from which voters' pseudonyms are derived.
    pub pseudonym_secret: [u8; 32],
    /// A live view of the authorities.
    pub network: NetworkView,
    /// The audit log of this gateway.
    pub audit: Trail,
    /// Additional readiness checks.
    pub checks: Vec<Check>,
}

impl std::fmt::Debug for Backend {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Backend").field("network", &self.genesis.network).finish_non_exhaustive()
    }
}

/// The state of a gateway. All requests share it, and it is cheap to clone.
#[derive(Clone)]
pub struct GatewayState(Arc<Inner>);

/// A weak reference to a [`GatewayState`].
pub(crate) struct WeakState(Weak<Inner>);

impl WeakState {
    pub(crate) fn upgrade(&self) -> Option<GatewayState> {
        self.0.upgrade().map(GatewayState)
    }
}

/// The private contents of a [`GatewayState`].
pub struct Inner {
    pub(crate) backend: Backend,
    pub(crate) config: Config,
    pub(crate) post: Post,
    pub(crate) accounts: Accounts,
    pub(crate) teams: Arc<Teams>,
    pub(crate) buckets: Buckets,
    /// Entries of ballots that were submitted here and may not be final yet.
    pub(crate) ballots_under_way: UnderWay,
    /// Receipts of the newest blocks.
    pub(crate) prepared: crate::receipts::Prepared,
    /// Serialises this gateway's acts, so that they do not compete for a sequence number.
    pub(crate) acting: tokio::sync::Mutex<()>,
    /// Serialises changes to rolls, for the same reason.
    pub(crate) rolls: tokio::sync::Mutex<()>,
    pub(crate) directories: crate::roll::Directories,
    pub(crate) imports: crate::roll::Imports,
    pub(crate) metrics: PrometheusHandle,
    pub(crate) network_status: crate::network::Cached,
    pub(crate) standstill: crate::standstill::Standstill,
    pub(crate) checkpoints: crate::board::Checkpoints,
    pub(crate) live: crate::live::Live,
    /// The refusals of the current minute, for the audit log.
    pub(crate) refusals: Refusals,
}

/// The entry that carries a ballot, for the newest ballots submitted here.
#[derive(Default)]
pub(crate) struct UnderWay(Mutex<(HashMap<BallotHash, EntryHash>, VecDeque<BallotHash>)>);

/// As many as the replica remembers statuses of.
const MAX_UNDER_WAY: usize = voting_cluster::replica::REMEMBERED_ENTRIES;

impl UnderWay {
    pub(crate) fn insert(&self, ballot: BallotHash, entry: EntryHash) {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        let (entries, order) = &mut *known;
        if entries.insert(ballot, entry).is_none() {
            order.push_back(ballot);
        }
        if order.len() > MAX_UNDER_WAY
            && let Some(oldest) = order.pop_front()
        {
            entries.remove(&oldest);
        }
    }

    pub(crate) fn get(&self, ballot: &BallotHash) -> Option<EntryHash> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).0.get(ballot).copied()
    }
}

/// The rate limiters of one gateway.
pub(crate) struct Buckets {
    /// Failed attempts to sign in, by account.
    pub(crate) login_account: Failures<String>,
    /// Failed attempts to sign in, by address.
    pub(crate) login_address: Failures<String>,
    pub(crate) ballots: DefaultKeyedRateLimiter<PublicKey>,
    /// Password reset mails, by account.
    pub(crate) resets: DefaultKeyedRateLimiter<String>,
    /// Password reset mails, by client address.
    pub(crate) resets_address: DefaultKeyedRateLimiter<String>,
}

/// Password reset mails per account: the burst, and the period after which one more is allowed.
const RESETS: (NonZeroU32, Duration) = (NonZeroU32::new(3).expect("not zero"), Duration::from_secs(600));
/// The same per client address, which many people may share.
const RESETS_OF_ADDRESS: (NonZeroU32, Duration) = (NonZeroU32::new(20).expect("not zero"), Duration::from_secs(30));

/// Returns a quota that allows a burst, and then one request per period.
fn now_and_then((burst, period): (NonZeroU32, Duration)) -> Quota {
    Quota::with_period(period).unwrap_or(Quota::per_hour(burst)).allow_burst(burst)
}

/// A rate limiter drops its expired keys when it holds this many. Callers choose the keys, so they could pile up.
const MAX_BUCKETS: usize = 10_000;

/// Takes one token from the bucket of `key`. Returns whether there was one.
pub(crate) fn take_one<K: Clone + Eq + std::hash::Hash>(buckets: &DefaultKeyedRateLimiter<K>, key: &K) -> bool {
    if buckets.len() >= MAX_BUCKETS {
        buckets.retain_recent();
    }
    buckets.check_key(key).is_ok()
}

impl std::fmt::Debug for GatewayState {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("GatewayState").field(&self.0.backend).finish()
    }
}

impl std::ops::Deref for GatewayState {
    type Target = Inner;

    fn deref(&self) -> &Inner {
        &self.0
    }
}

fn per_minute(times: u32) -> Quota {
    Quota::per_minute(NonZeroU32::new(times).unwrap_or(NonZeroU32::MIN))
}

/// An authenticated caller.
pub(crate) struct Caller {
    pub(crate) account: Account,
    /// The session that signing out ends. Links, key proofs and office tokens have none.
    pub(crate) session: Option<SignedIn>,
    /// When the token expires.
    pub(crate) expires_at: Timestamp,
}

impl Caller {
    pub(crate) fn is(&self, role: Role) -> bool {
        self.account.roles.contains(&role)
    }
}

impl GatewayState {
    /// Creates a gateway that sends no mail.
    #[must_use]
    pub fn new(backend: Backend, config: Config) -> Self {
        Self::with_post(backend, config, Post::default())
    }

    /// Creates a gateway that sends mail through `post`.
    #[must_use]
    pub fn with_post(backend: Backend, config: Config, post: Post) -> Self {
        let limits = config.limits;
        let buckets = Buckets {
            login_account: Failures::new(limits.logins_per_account),
            login_address: Failures::new(limits.logins_per_address),
            ballots: RateLimiter::keyed(per_minute(limits.ballots_per_voter)),
            resets: RateLimiter::keyed(now_and_then(RESETS)),
            resets_address: RateLimiter::keyed(now_and_then(RESETS_OF_ADDRESS)),
        };
        let metrics = crate::limits::metrics_handle();
        metrics::gauge!("mail_server_closed").set(0.0); // until a delivery fails
        metrics::counter!("backup_failures_total").increment(0); // start at 0, so that the first failure shows as an increase
        let imports = crate::roll::Imports::new(Arc::clone(&backend.store));
        Self(Arc::new(Inner {
            backend,
            config,
            post,
            accounts: Accounts::default(),
            teams: Arc::default(),
            buckets,
            ballots_under_way: UnderWay::default(),
            prepared: crate::receipts::Prepared::default(),
            acting: tokio::sync::Mutex::new(()),
            rolls: tokio::sync::Mutex::new(()),
            directories: crate::roll::Directories::default(),
            imports,
            metrics,
            network_status: crate::network::Cached::default(),
            standstill: crate::standstill::Standstill::default(),
            checkpoints: crate::board::Checkpoints::default(),
            live: crate::live::Live::new(limits.sockets, limits.sockets_per_address),
            refusals: Refusals::default(),
        }))
    }

    pub(crate) fn downgrade(&self) -> WeakState {
        WeakState(Arc::downgrade(&self.0))
    }

    /// Returns the backend.
    #[must_use]
    pub fn backend(&self) -> &Backend {
        &self.0.backend
    }

    /// Creates an account unless it exists. Returns whether it was created.
    ///
    /// # Errors
    /// [`crate::AccountError`].
    pub async fn create_account(
        &self,
        email: &str,
        name: &str,
        password: &str,
        roles: &[Role],
        rule: crate::PasswordRule,
    ) -> Result<bool, crate::AccountError> {
        self.accounts.create(self.backend.store.as_ref(), email, name, password, roles, rule).await
    }

    /// Authenticates a request. Returns `None` if it has no `Authorization` header.
    pub(crate) async fn caller(&self, headers: &HeaderMap) -> Result<Option<Caller>, Problem> {
        let Some(value) = headers.get(AUTHORIZATION) else { return Ok(None) };
        let token = value.to_str().ok().and_then(|text| text.split_once(' '));
        let token = token.filter(|(scheme, _)| scheme.eq_ignore_ascii_case("bearer")).map(|(_, token)| token);
        let caller = self.holder(token.ok_or(Code::SessionEnded)?).await?.ok_or(Code::SessionEnded)?;
        audit::note_caller(&caller.account);
        Ok(Some(caller))
    }

    /// Authenticates a bearer token of any kind: office token, voting link, key proof or session.
    pub(crate) async fn holder(&self, token: &str) -> Result<Option<Caller>, Problem> {
        let now = self.backend.clock.now();
        if office::is_of(token, &self.backend.genesis, &self.backend.officer.public(), now) {
            let expires_at = now.saturating_add(sessions::ACCESS_TTL);
            return Ok(Some(Caller { account: Account::of_office(), session: None, expires_at }));
        }
        if let Some((election, code)) = links::parse_token(token) {
            return match self.enter(Some(election), code).await {
                Err(Problem::Unauthorized(_)) => Ok(None),
                entered => entered.map(Some),
            };
        }
        if let Some(proof) = KeyProof::parse(token) {
            return Ok(self.enter_by_key(&proof).ok());
        }
        let store = self.backend.store.as_ref();
        let Some(session) = sessions::signed_in(store, token).await? else { return Ok(None) };
        let account = self.accounts.find(store, &session.holder.email).await?.filter(|account| session.holder.is(account));
        let expires_at = session.expires_at;
        Ok(account.map(|account| Caller { account, session: Some(session), expires_at }))
    }

    /// Authenticates a request, and refuses anonymous callers.
    pub(crate) async fn signed_in(&self, headers: &HeaderMap) -> Result<Caller, Problem> {
        self.caller(headers).await?.ok_or_else(|| Code::NotSignedIn.into())
    }

    /// Authenticates a request, and requires `role`.
    pub(crate) async fn require(&self, headers: &HeaderMap, role: Role) -> Result<Caller, Problem> {
        self.require_any(headers, &[role]).await
    }

    /// Authenticates a request, and requires one of `roles`.
    pub(crate) async fn require_any(&self, headers: &HeaderMap, roles: &[Role]) -> Result<Caller, Problem> {
        let caller = self.signed_in(headers).await?;
        if roles.iter().any(|role| caller.is(*role)) {
            return Ok(caller);
        }
        let named: Vec<_> = roles.iter().map(|role| format!("`{}`", role.as_str())).collect();
        Err(Problem::new(Code::RoleRequired, format!("this needs the role {}", named.join(" or "))))
    }

    /// Looks up an election. [`Self::manages`] and [`Self::election_for`] also decide whether the caller may see a draft.
    pub(crate) fn election(&self, id: &str, sees_drafts: bool) -> Result<Arc<ElectionState>, Problem> {
        let known: ElectionId = id.parse().map_err(|_| unknown_election(id))?;
        let state = self.backend.replica.state();
        let election = state.election(known).cloned().ok_or_else(|| unknown_election(id))?;
        if is_visible(&election, sees_drafts) { Ok(election) } else { Err(unknown_election(id)) }
    }
}

/// Returns the problem for an election that does not exist, or that the caller may not see.
pub(crate) fn unknown_election(id: &str) -> Problem {
    Problem::new(Code::UnknownElection, format!("there is no election `{}`", id.chars().take(64).collect::<String>()))
}

/// The turnout that the API shows.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct Turnout {
    /// Voters whose ballot counts.
    pub(crate) voted: u64,
    /// Ballots recorded, replaced ones included.
    pub(crate) ballots: u64,
}

impl Turnout {
    /// Returns an election's turnout, which is zero once it is cancelled.
    pub(crate) fn of(election: &ElectionState) -> Self {
        if election.phase() == Phase::Cancelled {
            return Self::default();
        }
        Self { voted: election.voted(), ballots: election.ballots() }
    }
}

/// Whether an election is visible. A draft, even a cancelled one, needs `sees_drafts`. A deleted draft is never visible.
pub(crate) fn is_visible(election: &ElectionState, sees_drafts: bool) -> bool {
    election.was_announced() || (sees_drafts && election.cancel_reason() != Some(DELETED))
}

/// The cancellation reason that marks a draft as deleted on the ledger.
pub(crate) const DELETED: &str = "This draft was deleted.";

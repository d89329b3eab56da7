//! Composes a gateway from its services.
//!
//! Each service owns its state, and is given the services that it needs. None of them knows [`GatewayState`], which only handlers
//! and background tasks use. `.ci/layers.toml` says which may depend on which.

use std::borrow::Borrow;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock, Weak};

use metrics_exporter_prometheus::PrometheusHandle;
use voting_api::codes::Code;
use voting_cluster::Chain;
use voting_core::seams::{Clock, Store};
use voting_gateway_accounts::accounts::People;
use voting_gateway_accounts::accounts::welcome::Welcome;
use voting_gateway_accounts::auth::mail::AccountMail as _;
use voting_gateway_accounts::auth::{Auth, Site};
use voting_gateway_backup::copy::setup::CopyControl;
use voting_gateway_base::audit::AuditLog;
use voting_gateway_base::jobs::Jobs;
use voting_gateway_base::store::revisions::Revisions;
use voting_gateway_base::troubles::Troubles;
use voting_gateway_elections::elections::Elections;
use voting_gateway_elections::partner::Partners;
use voting_gateway_elections::rulebook::Rulebook;
pub use voting_gateway_ledger::backend::{Backend, Check};
use voting_gateway_ledger::boards::Boards;
use voting_gateway_ledger::files::Files;
use voting_gateway_ledger::keyring::Keyring;
use voting_gateway_ledger::ledger::privacy::Privacy;
use voting_gateway_ledger::ledger::{Ledgers, Signers, Waits};
use voting_gateway_ledger::network::Monitor;
use voting_gateway_mailings::mail::Mail;
use voting_gateway_meetings::meetings::Meetings;
use voting_gateway_meetings::minutes_text::MinutesTexts;
use voting_gateway_nominations::nominations::Nominations;
use voting_gateway_office::attendance::Door;
use voting_gateway_office::erasure::Erasures;
use voting_gateway_office::helpdesk::Helpdesk;
use voting_gateway_office::paper::Paper;
use voting_gateway_office::striking::Strikes;
use voting_gateway_partner::guard::{Guard, GuardParts};
use voting_gateway_partner::home::{Home, HomeParts};
use voting_gateway_rolls::members::Members;
use voting_gateway_rolls::organisation::Organisation;
use voting_gateway_rolls::proposals::Proposals;
use voting_gateway_rolls::roll::Rolls;
use voting_gateway_webhooks::Webhooks;

use crate::access::Access;
use crate::accounts::{AccountError, PasswordRule, Role};
use crate::backup::copy::CopyMonitor;
use crate::config::Config;
use crate::idempotency::Repetitions;
use crate::live::Live;
use crate::mail::{PersonMail, Post};
use crate::meter::metrics_handle;
use crate::practice::{Practice, Practices};
use crate::released_problem::Problem;
use crate::sign_in::SignIn;
use crate::sites::Sites;

/// The state of a gateway. All requests share it, and it is cheap to clone.
#[derive(Clone)]
pub struct GatewayState(Arc<Services>);

/// [`Inner`], hidden from the compiler. It would otherwise look through every service for `Send`, many times for each route.
type Services = dyn Borrow<Inner> + Send + Sync;

/// A weak reference to a [`GatewayState`].
pub(crate) struct WeakState(Weak<Services>);

impl WeakState {
    pub(crate) fn upgrade(&self) -> Option<GatewayState> {
        self.0.upgrade().map(GatewayState)
    }
}

/// The private contents of a [`GatewayState`].
pub struct Inner {
    backend: Backend,
    pub(crate) config: Config,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) public_url: Option<String>,
    /// The path of the public URL, such as `/voting`. It is empty at the root of a host.
    pub(crate) path: String,
    pub(crate) metrics: PrometheusHandle,
    pub(crate) live: Live,
    /// Set at the start of `voting serve`, unless its configuration names a copy.
    pub(crate) copy_control: OnceLock<Arc<dyn CopyControl>>,
    /// Set at the start of a server with a data folder.
    pub(crate) welcome: OnceLock<Welcome>,
    /// Set at the start of a server that a builder describes.
    pub(crate) sites: OnceLock<Sites>,
    /// Set if this is the gateway of a practice.
    pub(crate) practice: Option<Arc<Practice>>,
    /// Set at the start of a gateway whose authorities run elsewhere.
    pub(crate) is_in_network: AtomicBool,

    pub(crate) access: Access,
    pub(crate) audit: Arc<AuditLog>,
    pub(crate) auth: Arc<Auth>,
    pub(crate) boards: Boards,
    pub(crate) door: Arc<Door>,
    pub(crate) elections: Arc<Elections>,
    pub(crate) erasures: Erasures,
    pub(crate) files: Arc<Files>,
    pub(crate) guard: Arc<Guard>,
    pub(crate) helpdesk: Helpdesk,
    pub(crate) home: Home,
    pub(crate) jobs: Jobs,
    pub(crate) ledgers: Arc<Ledgers>,
    pub(crate) mail: Arc<Mail>,
    pub(crate) meetings: Arc<Meetings>,
    pub(crate) members: Arc<Members>,
    pub(crate) minutes_texts: MinutesTexts,
    pub(crate) monitor: Arc<Monitor>,
    pub(crate) nominations: Nominations,
    pub(crate) organisation: Arc<Organisation>,
    pub(crate) paper: Paper,
    pub(crate) partners: Arc<Partners>,
    pub(crate) people: Arc<People>,
    pub(crate) practices: Practices,
    pub(crate) repetitions: Repetitions,
    pub(crate) rolls: Arc<Rolls>,
    pub(crate) strikes: Strikes,
    pub(crate) rulebook: Rulebook,
    pub(crate) troubles: Arc<Troubles>,
    pub(crate) webhooks: Arc<Webhooks>,
}

impl std::fmt::Debug for GatewayState {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_tuple("GatewayState").field(&self.backend).finish()
    }
}

impl std::ops::Deref for GatewayState {
    type Target = Inner;

    fn deref(&self) -> &Inner {
        Borrow::<Inner>::borrow(&*self.0)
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
        Self::with_sign_in(backend, config, post, SignIn::default())
    }

    /// Like [`Self::with_post`], with providers or a required second factor.
    #[must_use]
    pub fn with_sign_in(backend: Backend, config: Config, post: Post, sign_in: SignIn) -> Self {
        Self::compose(backend, config, post, sign_in, None)
    }

    /// Creates a real gateway, or that of a practice.
    pub(crate) fn compose(backend: Backend, config: Config, post: Post, sign_in: SignIn, practice: Option<Arc<Practice>>) -> Self {
        let metrics = metrics_handle();
        metrics::counter!("backup_failures_total").increment(0); // start at 0, so that the first failure shows as an increase
        let Backend {
            genesis,
            replica,
            ledger,
            queue,
            network,
            store,
            clock,
            officer,
            registrar,
            pseudonym_secret: secret,
            audit,
            ..
        } = backend.clone();
        let (limits, public_url, path) = (config.limits, post.public_url.clone(), post.path().to_owned());
        let revisions = Arc::new(Revisions::new(store));
        let store = || Arc::clone(&revisions) as Arc<dyn Store>;
        let (clock, url) = (|| Arc::clone(&clock), || public_url.clone());

        let main = Chain::new(replica, ledger, queue, network);
        let waits = Waits { ballot: config.ballot_wait, act: config.act_wait };
        let ledgers = Arc::new(Ledgers::new(main, genesis, clock(), Signers { officer, registrar }, waits, Privacy::new(secret)));
        let files = Arc::new(Files::new(store(), clock(), ledgers.clone()));
        let organisation = Arc::new(Organisation::new(store()));
        let rulebook = Rulebook::new(store());
        let people = Arc::new(People::new(store()));
        let proposals = Arc::new(Proposals::new(revisions.clone(), clock()));
        let members = Arc::new(Members::new(revisions.clone(), clock()));
        let keyring = Arc::new(Keyring::new(store(), secret, ledgers.clone()));
        let rolls =
            Arc::new(Rolls::new(revisions.clone(), clock(), keyring, url(), ledgers.clone(), proposals.clone(), members.clone()));
        let partners = Arc::new(Partners::new(store(), clock(), secret, ledgers.clone()));
        let mail = Arc::new(Mail::new(
            store(),
            clock(),
            secret,
            post,
            people.clone(),
            ledgers.clone(),
            rolls.clone(),
            organisation.clone(),
            config.office.clone(),
            partners.clone(),
        ));
        let elections = Elections::new(
            store(),
            clock(),
            secret,
            url(),
            &limits,
            ledgers.clone(),
            rolls.clone(),
            proposals.clone(),
            files.clone(),
            partners.clone(),
        );
        let elections = Arc::new(elections);
        let site = Site { name: config.office.clone(), public_url: url(), limits };
        let auth = Arc::new(Auth::new(revisions.clone(), clock(), secret, site, sign_in.0, people.clone(), mail.clone()));
        let audit = Arc::new(AuditLog::new(audit, clock()));
        let door = Arc::new(Door::new(ledgers.clone(), rolls.clone(), elections.clone(), mail.clone()));
        let meetings = Arc::new(Meetings::new(ledgers.clone(), rolls.clone(), elections.clone()));
        let troubles = Arc::new(Troubles::default());
        let webhooks = Arc::new(Webhooks::new(store(), clock(), secret, ledgers.clone(), troubles.clone()));
        let home = Home::new(HomeParts {
            store: store(),
            clock: clock(),
            secret,
            ledgers: ledgers.clone(),
            partners: partners.clone(),
            rolls: rolls.clone(),
            elections: elections.clone(),
            organisation: organisation.clone(),
            office: config.office.clone(),
            public_url: url(),
        });
        let guard = Arc::new(Guard::new(GuardParts {
            store: store(),
            clock: clock(),
            secret,
            ledgers: ledgers.clone(),
            mail: mail.clone(),
            organisation: organisation.clone(),
            troubles: troubles.clone(),
            office: config.office.clone(),
            public_url: url(),
        }));
        Self(Arc::new(Inner {
            access: Access::new(
                store(),
                clock(),
                secret,
                people.clone(),
                auth.clone(),
                ledgers.clone(),
                rolls.clone(),
                elections.clone(),
            ),
            boards: Boards::new(store(), ledgers.clone(), config.witnesses.clone()),
            erasures: Erasures {
                store: store(),
                clock: clock(),
                audit: audit.clone(),
                elections: elections.clone(),
                ledgers: ledgers.clone(),
                mail: mail.clone(),
                members: members.clone(),
                people: people.clone(),
                rolls: rolls.clone(),
                lock: tokio::sync::Mutex::default(),
            },
            nominations: Nominations::new(
                store(),
                clock(),
                ledgers.clone(),
                files.clone(),
                rolls.clone(),
                members.clone(),
                elections.clone(),
                meetings.clone(),
                mail.clone(),
            ),
            helpdesk: Helpdesk::new(ledgers.clone(), rolls.clone(), members.clone(), mail.clone()),
            strikes: Strikes::new(ledgers.clone(), proposals, rolls.clone(), elections.clone(), mail.clone()),
            jobs: Jobs::new(store()),
            minutes_texts: MinutesTexts::new(store(), ledgers.clone()),
            repetitions: Repetitions::new(store(), secret),
            monitor: Arc::new(Monitor::new(config.name.clone(), clock(), ledgers.clone())),
            paper: Paper::new(secret, ledgers.clone(), rolls.clone()),
            live: Live::new(limits.sockets, limits.sockets_per_address, practice.is_none()),
            practices: Practices::default(),
            practice,
            is_in_network: AtomicBool::new(false),
            clock: clock(),
            audit,
            copy_control: OnceLock::new(),
            welcome: OnceLock::new(),
            sites: OnceLock::new(),
            troubles,
            webhooks,
            partners,
            home,
            guard,
            auth,
            door,
            elections,
            files,
            ledgers,
            mail,
            meetings,
            members,
            organisation,
            people,
            rolls,
            rulebook,
            backend,
            config,
            public_url,
            path,
            metrics,
        }))
    }

    pub(crate) fn downgrade(&self) -> WeakState {
        WeakState(Arc::downgrade(&self.0))
    }

    /// Returns the backend.
    #[must_use]
    pub fn backend(&self) -> &Backend {
        &self.backend
    }

    /// Creates an account unless it exists. Returns whether it was created.
    ///
    /// # Errors
    /// [`AccountError`].
    pub async fn create_account(
        &self,
        email: &str,
        name: &str,
        password: &str,
        roles: &[Role],
        rule: PasswordRule,
    ) -> Result<bool, AccountError> {
        self.people.create(email, name, password, roles, rule).await
    }

    /// Puts a mail for an account on the queue. The secret link in it is made when it is sent.
    ///
    /// # Errors
    /// The store fails.
    pub async fn send_to_person(&self, email: &str, mail: PersonMail) -> Result<(), Problem> {
        self.mail.send_to_person(email, mail).await.map_err(Problem::from)
    }

    /// Does for a gateway that is put together by hand what [`ServerBuilder::private_webhooks`](crate::ServerBuilder::private_webhooks)
    /// does.
    pub fn allow_private_webhooks(&self) {
        self.webhooks.allow_private();
    }

    /// Does for a gateway that is put together by hand what [`ServerBuilder::private_partners`](crate::ServerBuilder::private_partners)
    /// does.
    pub fn allow_private_partners(&self) {
        self.guard.allow_private();
    }

    /// Only a single server can have a partner or be one, because both keep their contact in one process's memory.
    pub(crate) fn check_can_pair(&self) -> Result<(), voting_gateway_base::problem::Problem> {
        let detail = if self.practice.is_some() {
            "a practice cannot have a partner or be one"
        } else if self.is_in_network.load(Ordering::Relaxed) {
            "only a single server can have a partner or be one, and this is a gateway of a network"
        } else {
            return Ok(());
        };
        Err(voting_gateway_base::problem::Problem::new(Code::CannotPair, detail))
    }

    /// Returns the number of other servers' elections that this one holds in memory as their partner.
    #[cfg(feature = "testing")]
    #[must_use]
    pub fn guarded_in_memory(&self) -> usize {
        self.guard.in_memory()
    }

    /// Makes this gateway report on a continuous copy, and wait for it if its plan says so. Call it once, before serving.
    pub fn watch_copy(&self, monitor: CopyMonitor) {
        self.ledgers.set_copy(Some(Arc::new(monitor)));
    }
}

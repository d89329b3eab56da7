//! Everything that a caller can choose about a server.

use std::net::SocketAddr;
use std::path::PathBuf;
use std::sync::Arc;

use voting_cluster::deploy::{ChainSettings, GatewaySettings};
use voting_cluster::{EmbeddedConfig, EmbeddedSeams};
use voting_core::ids::PartitionId;
use voting_core::seams::{BallotQueue, Clock, LockManager, NodeName, Store, Transport};
use voting_gateway_backup::copy::setup::SettingsFile;
use voting_gateway_base::limits::Limits;
use voting_gateway_settings::defaults;

use crate::backup::AUDIT_NAME;
use crate::backup::copy::CopyPlan;
use crate::backup::schedule::Plan;
use crate::config::Config;
use crate::mail::{Post, Postman};
use crate::sign_in::SignIn;

/// Describes a [`Server`](super::Server). Everything has a default: four authorities and the gateway run in this process, keep
/// their data in memory, listen nowhere and send no mail.
#[must_use = "a server does nothing until it is started"]
pub struct ServerBuilder {
    pub(super) network: EmbeddedConfig,
    pub(super) seams: EmbeddedSeams,
    pub(super) chains: u16,
    /// If present, the authorities run elsewhere, and the three fields above are unused.
    pub(super) deployed: Option<Box<(GatewaySettings, ChainSettings)>>,
    /// Replaces the system's clock behind the guard.
    pub(super) machine_clock: Option<Arc<dyn Clock>>,
    pub(super) locks: Option<Arc<dyn LockManager>>,
    pub(super) listen: Option<SocketAddr>,
    #[cfg(feature = "https")]
    pub(super) https: Option<crate::https::Https>,
    pub(super) config: Config,
    /// They join those of `config` once they are checked.
    pub(super) allowed_origins: Vec<String>,
    pub(super) return_urls: Vec<String>,
    pub(super) post: Post,
    pub(super) sign_in: SignIn,
    pub(super) private_webhooks: bool,
    pub(super) private_partners: bool,
    pub(super) demo_part: Part,
    pub(super) backups: Option<Plan>,
    pub(super) copy: Option<CopyPlan>,
    /// With it, and without `copy`, administrators can set a copy up.
    pub(super) server_file: Option<SettingsFile>,
}

impl Default for ServerBuilder {
    fn default() -> Self {
        Self {
            network: EmbeddedConfig::default(),
            seams: EmbeddedSeams::default(),
            chains: 1,
            deployed: None,
            machine_clock: None,
            locks: None,
            listen: None,
            #[cfg(feature = "https")]
            https: None,
            config: Config { name: AUDIT_NAME.to_owned(), ..Config::default() },
            allowed_origins: Vec::new(),
            return_urls: Vec::new(),
            post: Post::default(),
            sign_in: SignIn::default(),
            private_webhooks: false,
            private_partners: false,
            demo_part: Part::Alone,
            backups: None,
            copy: None,
            server_file: None,
        }
    }
}

impl std::fmt::Debug for ServerBuilder {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("ServerBuilder").field("listen", &self.listen).field("config", &self.config).finish_non_exhaustive()
    }
}

impl ServerBuilder {
    /// Names the organisation, as voters see it. A new network takes the name too.
    pub fn organisation(mut self, name: impl Into<String>) -> Self {
        self.config.office = name.into();
        self.network.network.clone_from(&self.config.office);
        self
    }

    /// Keeps keys, ledgers, the store and the audit log in this folder. A later start goes on from there.
    pub fn data(mut self, folder: impl Into<PathBuf>) -> Self {
        self.network.data = Some(folder.into());
        self
    }

    /// Serves the API and the web application at this address. Port 0 takes any free one.
    pub fn listen(mut self, address: impl Into<SocketAddr>) -> Self {
        self.listen = Some(address.into());
        self
    }

    /// Sets the URL under which people reach the server, for links in mails. It may end in a path, and must do so if the
    /// [endpoint](super::Server::endpoint) is mounted under one. The default is the local address.
    pub fn public_url(mut self, url: &str) -> Self {
        self.config.secure_cookies = url.starts_with("https://");
        self.post.public_url = Some(url.trim_end_matches('/').to_owned());
        self
    }

    /// Lets the pages of these sites call the API from a browser. Each is a scheme, a host and possibly a port, such as
    /// `https://club.example`. With anything else, the server does not start.
    ///
    /// They sign in with tokens. Only the origins in [`Config::allowed_origins`] may also use the server's cookies.
    pub fn allowed_origins(mut self, origins: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.allowed_origins.extend(origins.into_iter().map(Into::into));
        self
    }

    /// Lets [short links](voting_client::office::Election::short_link) lead back to these addresses, and to everything below them.
    pub fn return_urls(mut self, urls: impl IntoIterator<Item = impl Into<String>>) -> Self {
        self.return_urls.extend(urls.into_iter().map(Into::into));
        self
    }

    /// Keeps accounts, sessions and rolls in the caller's store. The server closes it when it shuts down. Backups need a store
    /// that offers [snapshots](Store::snapshot).
    pub fn store(mut self, store: Arc<dyn Store>) -> Self {
        self.seams.store = Some(store);
        self
    }

    /// Takes the caller's clock for the machine's. Like the system's, it is [doubted](voting_cluster::clock::GuardedClock) when it jumps.
    pub fn machine_clock(mut self, clock: Arc<dyn Clock>) -> Self {
        self.machine_clock = Some(clock);
        self
    }

    /// Takes the time from the caller's clock, and believes whatever it shows.
    pub fn clock(mut self, clock: Arc<dyn Clock>) -> Self {
        self.seams.clock = Some(clock);
        self
    }

    /// Carries ballots to the authorities in the caller's queue. `create` is called once for each chain.
    pub fn queue(mut self, create: impl Fn(PartitionId) -> Arc<dyn BallotQueue> + Send + Sync + 'static) -> Self {
        self.seams.queue = Some(Arc::new(create));
        self
    }

    /// Connects the authorities by the caller's transport. `join` is called for each authority on each chain, and endpoints of
    /// different chains must not reach each other.
    pub fn transport(mut self, join: impl Fn(PartitionId, NodeName) -> Arc<dyn Transport> + Send + Sync + 'static) -> Self {
        self.seams.transport = Some(Arc::new(join));
        self
    }

    /// Meets deadlines, sends mail and makes backups only while it holds a lease from these locks, so that one of several
    /// gateways does. By default, a gateway of a deployed network uses Redis, and any other server always does that work.
    pub fn locks(mut self, locks: Arc<dyn LockManager>) -> Self {
        self.locks = Some(locks);
        self
    }

    /// Sends mail through the caller's mailer.
    pub fn mailer(mut self, mailer: Arc<dyn Postman>) -> Self {
        self.post.postman = Some(mailer);
        self
    }

    /// Replaces all mail settings, including the mailer and the public URL.
    pub fn post(mut self, post: Post) -> Self {
        self.post = post;
        self
    }

    /// Offers OpenID Connect providers, or requires a second factor.
    pub fn sign_in(mut self, sign_in: SignIn) -> Self {
        self.sign_in = sign_in;
        self
    }

    /// Lets webhooks go to this machine and to private networks, there also over plain HTTP. Every administrator can then make the
    /// server send requests to them.
    pub const fn private_webhooks(mut self, allowed: bool) -> Self {
        self.private_webhooks = allowed;
        self
    }

    /// Lets this server be the partner of servers on this machine and on private networks, there also over plain HTTP. Every
    /// administrator can then make it send requests to them.
    pub const fn private_partners(mut self, allowed: bool) -> Self {
        self.private_partners = allowed;
        self
    }

    /// Changes the gateway's configuration: limits, proxies, witnesses, default trustees and more.
    pub fn configure(mut self, change: impl FnOnce(&mut Config)) -> Self {
        change(&mut self.config);
        self
    }

    /// Changes the configuration of the authorities: their number, the quorum, Redis and more.
    pub fn configure_network(mut self, change: impl FnOnce(&mut EmbeddedConfig)) -> Self {
        change(&mut self.network);
        self
    }

    /// Adds [chains](voting_core::chains) until the network has this many.
    pub const fn chains(mut self, count: u16) -> Self {
        self.chains = count;
        self
    }

    /// Makes backups at regular intervals.
    pub fn backups(mut self, plan: Plan) -> Self {
        self.backups = Some(plan);
        self
    }

    /// Keeps a continuous copy off the machine.
    pub fn copy(mut self, plan: CopyPlan) -> Self {
        self.copy = Some(plan);
        self
    }

    /// Turns the server into a [demonstration](crate::demo), with known passwords, simulated trustees and an outbox in place of
    /// mail. Never use it for a real election.
    ///
    /// It guards other servers without a continuous copy. If it listens only on this machine, they may have private addresses.
    pub fn demo(self) -> Self {
        // All local clients share one address.
        let many = defaults::SERVER_CONNECTIONS;
        self.configure(|config| {
            config.is_demo = true;
            config.secure_cookies = false;
            config.office = "Demo Administrator".to_owned();
            config.limits = Limits {
                connections: many,
                connections_per_address: many,
                sockets: many,
                sockets_per_address: many,
                ..config.limits
            };
        })
    }

    /// Like [`Self::demo`], with a second demonstration as its [partner](super::Server::partner), and an
    /// [election that both guard](crate::demo::partnered_id). This server must [listen](Self::listen).
    ///
    /// The partner listens at `127.0.0.1`, on the next port, or on any free one if this server does. It keeps its data in the
    /// subfolder `partner`, and takes its former port again after a restart.
    pub fn demo_partner(self) -> Self {
        Self { demo_part: Part::Home, ..self.demo() }
    }
}

/// A server's part in a demonstration of two.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Part {
    Alone,
    Home,
    /// It has the accounts, but no elections of its own.
    Partner,
}

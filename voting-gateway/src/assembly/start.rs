//! The order in which a server starts.

mod demo_partner;

use std::net::{IpAddr, SocketAddr};
use std::path::PathBuf;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use futures_util::future::BoxFuture;
use tokio::net::TcpListener;
use voting_cluster::clock::GuardedClock;
use voting_cluster::deploy::GatewayParts;
use voting_cluster::leadership::DEFAULT_LEASE;
use voting_cluster::lock::LockGuard;
use voting_cluster::membership::{Announcement, Build};
use voting_cluster::{Embedded, EmbeddedSeams, shutdown};
use voting_core::seams::LockManager;
use voting_gateway_accounts::accounts::welcome::Welcome;
use voting_gateway_backup::copy::setup::Keeper;

use super::authorities::Authorities;
use super::builder::{Part, ServerBuilder};
use super::clock::{GatewayClock, keep_watch};
use super::duties::Duties;
use super::error::{Notice, StartError};
use super::running::Server;
use crate::backup::copy::Copier;
use crate::backup::{AUDIT_FILE, Source, announced};
use crate::demo;
use crate::mail::Post;
use crate::server::door::Door;
use crate::sites::{ReturnUrls, Sites, check_origin};
use crate::state::GatewayState;

/// Time to wait for deployed authorities. After it, the gateway serves requests anyway.
const CATCH_UP_TIMEOUT: Duration = Duration::from_secs(20);
/// Time to wait while another gateway creates the demonstration's data.
const SEED_LOCK_TIMEOUT: Duration = Duration::from_secs(120);

/// Returns the URL at which this machine reaches a listening address.
#[must_use]
pub fn local_url(address: SocketAddr) -> String {
    let host = match address.ip() {
        ip if ip.is_loopback() || ip.is_unspecified() => "localhost".to_owned(),
        IpAddr::V6(ip) => format!("[{ip}]"),
        IpAddr::V4(ip) => ip.to_string(),
    };
    format!("http://{host}:{}", address.port())
}

impl ServerBuilder {
    /// Starts the server, and returns once it takes requests.
    ///
    /// # Errors
    /// [`StartError`] naming the part that failed.
    pub async fn start(self) -> Result<Server, StartError> {
        let (part, asked) = (self.demo_part, self.listen);
        let server = self.start_alone().await?;
        if part != Part::Home {
            return Ok(server);
        }
        let started = Box::pin(demo_partner::start(&server, asked)).await;
        match started {
            Ok(partner) => Ok(server.beside(partner)),
            Err(error) => {
                let _ = server.shutdown().await; // the first error matters
                Err(error)
            }
        }
    }

    pub(super) async fn start_alone(mut self) -> Result<Server, StartError> {
        if self.network.data.as_deref().is_some_and(crate::backup::moving::has_left) {
            return Err(StartError::Moved);
        }
        let sites = self.check_sites()?;
        // First, because a port that is in use is the most common failure, and the cheapest to find.
        let doors = self.open_doors().await?;
        let guard = self.guard_clock();
        let authorities = self.start_authorities().await?;
        match self.start_gateway(&authorities, guard, doors, sites).await {
            Ok(server) => Ok(server.owning(authorities)),
            Err(error) => {
                let _ = authorities.shutdown().await; // frees their files; the first error matters
                Err(error)
            }
        }
    }

    /// Checks the addresses of other sites, and allows their origins.
    fn check_sites(&mut self) -> Result<Sites, StartError> {
        let wrong = |name: &'static str, reason: String| StartError::Setting { name, source: reason.into() };
        for origin in &self.allowed_origins {
            check_origin(origin).map_err(|reason| wrong("allowed_origins", reason))?;
        }
        let return_urls = ReturnUrls::parse(&self.return_urls).map_err(|reason| wrong("return_urls", reason))?;
        self.config.allowed_origins.extend_from_slice(&self.allowed_origins);
        Ok(Sites { without_cookies: self.allowed_origins.clone(), return_urls })
    }

    /// Opens all ports. The first is that of [`Self::listen`].
    async fn open_doors(&mut self) -> Result<Vec<Door>, StartError> {
        let mut doors = Vec::new();
        doors.extend(self.bind().await?.map(Door::plain));
        #[cfg(feature = "https")]
        if let Some(https) = &self.https {
            doors.extend(https.open().await.map_err(|(address, source)| StartError::HttpsPort { address, source })?);
        }
        Ok(doors)
    }

    async fn bind(&mut self) -> Result<Option<TcpListener>, StartError> {
        let Some(address) = self.listen else { return Ok(None) };
        let failed = |source| StartError::Listen { address, source };
        let listener = TcpListener::bind(address).await.map_err(failed)?;
        // A deployed gateway is one of several, so its own address would be a wrong guess.
        if self.post.public_url.is_none() && self.deployed.is_none() {
            self.post.public_url = Some(self.demo_part.url(listener.local_addr().map_err(failed)?));
            self.config.secure_cookies = false;
        }
        Ok(Some(listener))
    }

    fn start_authorities(&self) -> BoxFuture<'_, Result<Authorities, StartError>> {
        Box::pin(async move {
            let Some((settings, chains)) = self.deployed.as_deref() else {
                return Ok(Authorities::Embedded(Box::new(Embedded::start_on(self.network.clone(), self.seams.clone()).await?)));
            };
            let EmbeddedSeams { clock, store, queue, transport, .. } = &self.seams;
            let own = [
                ("clock", clock.is_some() || self.machine_clock.is_some()),
                ("store", store.is_some()),
                ("queue", queue.is_some()),
                ("transport", transport.is_some()),
                ("copy", self.copy.is_some()),
            ];
            if let Some((name, _)) = own.into_iter().find(|(_, is_given)| *is_given) {
                return Err(StartError::Setting { name, source: "a gateway of a deployed network cannot have its own".into() });
            }
            Ok(Authorities::Followed(Box::new(GatewayParts::start_with(settings, chains).await?)))
        })
    }

    fn start_gateway(
        mut self,
        authorities: &Authorities,
        guard: Option<Arc<GuardedClock>>,
        doors: Vec<Door>,
        sites: Sites,
    ) -> BoxFuture<'_, Result<Server, StartError>> {
        Box::pin(async move {
            // Released gateways start with such an entry, so here it is no error.
            let unusable = self.config.allowed_origins.iter().filter_map(|origin| check_origin(origin).err());
            let mut notices: Vec<_> = unusable.map(Notice::UnusableOrigin).collect();
            match authorities {
                Authorities::Embedded(network) => network.add_chains(self.chains).await?,
                Authorities::Followed(parts) => {
                    self.locks.get_or_insert_with(|| Arc::clone(&parts.locks));
                    if tokio::time::timeout(CATCH_UP_TIMEOUT, parts.caught_up()).await.is_err() {
                        notices.push(Notice::NotCaughtUp);
                    }
                }
            }
            let mut backend = authorities.backend(&self.config.name, self.audit_log().as_deref())?;
            if let Some(guard) = guard.clone() {
                backend.clock = Arc::new(GatewayClock { agreed: Arc::clone(&backend.clock), guard });
            }
            let (is_embedded, is_demo) = (self.deployed.is_none(), self.config.is_demo);
            let source = is_embedded.then(|| Source::attach(&mut backend));
            let copier = match source.clone().zip(self.copy.take()) {
                Some((source, plan)) => Some(Copier::start(source, plan).await?),
                None => None,
            };
            #[cfg(feature = "openid")]
            let mut provider = None;
            if is_demo {
                self.config.trustees.get_or_insert_with(|| demo::trustees(&backend.pseudonym_secret));
                if let Some(url) = self.post.public_url.clone().filter(|_| is_embedded) {
                    #[cfg(feature = "openid")]
                    {
                        let bound = demo::DemoProvider::bind(&url, Arc::clone(&backend.clock)).await;
                        let (university, sign_in) = bound.map_err(|error| StartError::Demo(format!("its provider: {error}")))?;
                        (provider, self.sign_in) = (Some(university), sign_in);
                    }
                    self.post = Post::to_outbox(url, Arc::clone(&backend.store), Arc::clone(&backend.clock));
                }
            }
            let build = Build { version: env!("CARGO_PKG_VERSION").to_owned(), commit: self.config.commit.map(str::to_owned) };
            let announcement = Announcement { name: self.config.name.clone(), build };
            let state = GatewayState::with_sign_in(backend, self.config, self.post, self.sign_in);
            if let Some(data) = self.deployed.as_deref().map(|(settings, _)| &settings.data).or(self.network.data.as_ref()) {
                state.rolls.revisions().keep_notebook(data);
            }
            state.sites.get_or_init(|| sites);
            let watched = guard.map(|guard| {
                state.auth.set_machine_clock(Arc::clone(guard.machine()));
                state.ledgers.set_guard(Arc::clone(&guard));
                (state.clone(), guard)
            });
            if self.private_webhooks {
                state.allow_private_webhooks();
            }
            state.is_in_network.store(!is_embedded, Ordering::Relaxed);
            if !is_embedded && self.backups.is_none() {
                announced::warn_of_no_backups(&state);
            }
            // A demonstration's passwords are public, so only one that others cannot reach may send requests into its network.
            if self.private_partners || (is_demo && self.listen.is_some_and(|address| address.ip().is_loopback())) {
                state.allow_private_partners();
            }
            if is_demo {
                state.guard.do_without_copy();
            }
            if let Some(copier) = &copier {
                state.watch_copy(copier.monitor());
            } else if let (Some(source), Some(data), Some(file)) = (source.clone(), self.network.data.clone(), self.server_file) {
                let keeper = Keeper::start(source, Arc::clone(&state.ledgers), data, file).await?;
                state.copy_control.get_or_init(|| Arc::new(keeper));
            }
            if let Some(data) = &self.network.data {
                state.welcome.get_or_init(|| Welcome::within(data));
            }
            if self.demo_part == Part::Partner {
                demo::seed_accounts(&state).await.map_err(|problem| StartError::Demo(format!("{problem:?}")))?;
            } else if is_demo {
                seed(&state, self.locks.clone()).await?;
            }

            let duties = Duties {
                backups: self.backups,
                source: source.clone(),
                data: self.network.data.clone(),
                simulates_trustees: is_demo,
            };
            let mut server = Server::launch(state, doors, duties, self.locks, copier);
            #[cfg(feature = "https")]
            if let Some(https) = self.https {
                let troubles = Arc::clone(&server.gateway().troubles);
                server.spawn(|stop| https.keep(troubles, stop));
            }
            let gateway = server.gateway().clone();
            server.spawn(|stop| crate::scheduler::alarm::redis::run(gateway, stop));
            if let Some((state, guard)) = watched {
                server.spawn(|stop| keep_watch(state, guard, stop));
            }
            #[cfg(feature = "openid")]
            if let Some(provider) = provider {
                server.spawn(|stop| provider.run(stop));
            }
            if let Authorities::Followed(parts) = authorities {
                let announcing = announcement.keep(Arc::clone(&parts.store), parts.partition);
                server.spawn(|mut stop| async move {
                    tokio::select! {
                        () = announcing => {}
                        () = shutdown::requested(&mut stop) => {}
                    }
                });
            }
            #[cfg(unix)]
            if let Some((source, data)) = source.zip(self.network.data.as_ref()).filter(|_| !is_demo) {
                match crate::backup::socket::Socket::listen(data) {
                    Ok(socket) => server.spawn(|stop| socket.run(source, stop)),
                    Err(error) => notices.push(Notice::NoBackupSocket(error)),
                }
            }
            Ok(server.described(self.network.data, notices))
        })
    }

    fn audit_log(&self) -> Option<PathBuf> {
        match self.deployed.as_deref() {
            Some((settings, _)) => settings.audit_log.clone(),
            None => self.network.data.as_ref().map(|data| data.join(AUDIT_FILE)),
        }
    }
}

/// Creates the demonstration's data. A lock keeps several gateways from doing so at once.
async fn seed(state: &GatewayState, locks: Option<Arc<dyn LockManager>>) -> Result<(), StartError> {
    let seeded = match locks {
        None => demo::seed_all(state).await,
        Some(locks) => {
            let guard = LockGuard::acquire(locks, "demonstration", DEFAULT_LEASE, SEED_LOCK_TIMEOUT).await;
            let guard = guard.map_err(|error| StartError::Demo(error.to_string()))?;
            guard.run(demo::seed_shared(state)).await.map_err(|error| StartError::Demo(error.to_string()))?
        }
    };
    seeded.map_err(|problem| StartError::Demo(format!("{problem:?}")))
}

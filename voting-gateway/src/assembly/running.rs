//! A running server, and the order in which it stops.

mod practices;

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use futures_util::FutureExt as _;
use poem::endpoint::BoxEndpoint;
use tokio::net::TcpListener;
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tracing::warn;
use voting_client::{Client, Office, Voter};
use voting_cluster::Embedded;
use voting_core::epoch::Genesis;
use voting_core::seams::LockManager;

use super::authorities::Authorities;
use super::builder::ServerBuilder;
use super::duties::Duties;
use super::error::{Notice, StopError};
use super::in_process::InProcess;
use crate::backup::copy::{Copier, CopyError, CopyMonitor};
use crate::backup::moving;
use crate::config::Config;
use crate::scheduler::losses;
use crate::server::door::Door;
use crate::server::listener::{serve_doors, serve_without_listener};
use crate::state::GatewayState;
use crate::{office, router};

/// Time for open requests and background tasks to finish at shutdown.
const SHUTDOWN_TIMEOUT: Duration = Duration::from_secs(15);
/// How often to look for a part that has stopped by itself.
const WATCH_INTERVAL: Duration = Duration::from_millis(200);

/// A running server: a gateway, its background work, and usually its authorities.
///
/// End it with [`Server::shutdown`]. Dropping it stops it too, but without waiting until its files are closed.
pub struct Server {
    state: GatewayState,
    address: Option<SocketAddr>,
    data: Option<PathBuf>,
    /// `None` if they belong to the caller.
    authorities: Option<Authorities>,
    stop: watch::Sender<bool>,
    tasks: Vec<JoinHandle<()>>,
    copying: Option<Copying>,
    notices: Vec<Notice>,
    /// Built on first use, because most servers have no client in their own process.
    in_process: OnceLock<Arc<InProcess>>,
    /// The second server of a demonstration.
    partner: Option<Box<Self>>,
}

/// The copier has a signal of its own, because it stops after everything that may wait for it.
struct Copying {
    stop: watch::Sender<bool>,
    task: JoinHandle<Result<(), CopyError>>,
    monitor: CopyMonitor,
}

impl std::fmt::Debug for Server {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Server").field("state", &self.state).field("address", &self.address).finish_non_exhaustive()
    }
}

impl Server {
    /// Begins to describe a server.
    pub fn builder() -> ServerBuilder {
        ServerBuilder::default()
    }

    /// Runs a gateway that the caller has put together, on authorities that the caller starts and stops. Call it within a tokio
    /// runtime.
    #[must_use]
    pub fn run(state: GatewayState, listener: Option<TcpListener>) -> Self {
        Self::launch(state, listener.map(Door::plain).into_iter().collect(), Duties::default(), None, None)
    }

    pub(super) fn launch(
        state: GatewayState,
        doors: Vec<Door>,
        duties: Duties,
        locks: Option<Arc<dyn LockManager>>,
        copier: Option<Copier>,
    ) -> Self {
        let address = doors.first().and_then(|door| door.listener.local_addr().ok());
        let copying = copier.map(|copier| {
            let (stop, stopping) = watch::channel(false);
            Copying { stop, monitor: copier.monitor(), task: tokio::spawn(copier.run(stopping)) }
        });
        let stop = watch::Sender::new(false);
        let mut server = Self {
            state: state.clone(),
            address,
            data: None,
            authorities: None,
            stop,
            tasks: Vec::new(),
            copying,
            notices: Vec::new(),
            in_process: OnceLock::new(),
            partner: None,
        };
        server.spawn(|stop| duties.run(state.clone(), locks, stop));
        if state.practice.is_none() {
            server.spawn(|stop| losses::run(state.clone(), stop));
            server.spawn(|stop| practices::host(state.clone(), state.practices.take_orders(), stop));
        }
        server.spawn(|stop| async move {
            if doors.is_empty() {
                return serve_without_listener(state, stop).await;
            }
            if let Err(error) = serve_doors(doors, state, stop).await {
                warn!(%error, "the server does not listen");
            }
        });
        server
    }

    /// Runs a task until the signal that it is given becomes true. Shutdown waits for it.
    pub(super) fn spawn<F: Future<Output = ()> + Send + 'static>(&mut self, task: impl FnOnce(watch::Receiver<bool>) -> F) {
        self.tasks.push(tokio::spawn(task(self.stop.subscribe()).boxed()));
    }

    pub(super) fn owning(self, authorities: Authorities) -> Self {
        Self { authorities: Some(authorities), ..self }
    }

    pub(super) fn beside(self, partner: Self) -> Self {
        Self { partner: Some(Box::new(partner)), ..self }
    }

    pub(super) fn described(self, data: Option<PathBuf>, notices: Vec<Notice>) -> Self {
        Self { data, notices, ..self }
    }

    /// Returns a client that reaches this server without a socket, and has pinned its genesis. Nobody is signed in, and each
    /// call gives a new, empty wallet.
    #[must_use]
    pub fn client(&self) -> Client {
        let transport = self.in_process.get_or_init(|| Arc::new(InProcess::new(self.endpoint(), self.stop.subscribe())));
        Client::with_transport(Arc::clone(transport) as _).pin(self.genesis())
    }

    /// Returns the office, which creates and runs elections with an administrator's rights.
    #[must_use]
    pub fn office(&self) -> Office {
        let backend = self.state.backend();
        let (genesis, officer) = (Arc::clone(&backend.genesis), backend.officer.clone());
        let (clock, same_clock) = (Arc::clone(&backend.clock), Arc::clone(&backend.clock));
        let client = self.client().with_token_source(move || office::token(&genesis, &officer, clock.now()));
        client.office().with_clock(move || same_clock.now())
    }

    /// Returns the voter whom an invitation or a link identifies.
    ///
    /// # Errors
    /// If the link is malformed, or not valid for its election.
    pub async fn voter(&self, link: impl AsRef<str>) -> Result<Voter, voting_client::Error> {
        self.client().with_link(link).await
    }

    /// Returns the API and the web application, for mounting in another poem application. That application's server then
    /// limits connections, and decides what a client's address is.
    #[must_use]
    pub fn endpoint(&self) -> BoxEndpoint<'static> {
        router::build(&self.state)
    }

    /// Returns the address on which the server listens, if it does.
    #[must_use]
    pub const fn address(&self) -> Option<SocketAddr> {
        self.address
    }

    /// Returns the URL under which people reach the server, if it has one.
    #[must_use]
    pub fn public_url(&self) -> Option<&str> {
        self.state.public_url.as_deref()
    }

    /// Returns the folder of the authorities in this process, if they have one.
    #[must_use]
    pub fn data(&self) -> Option<&Path> {
        self.data.as_deref()
    }

    /// Returns the network's genesis. Voters and auditors pin it, and verify everything against it.
    #[must_use]
    pub fn genesis(&self) -> &Genesis {
        &self.state.backend().genesis
    }

    /// Returns the gateway's configuration.
    #[must_use]
    pub fn config(&self) -> &Config {
        &self.state.config
    }

    /// Returns the gateway, for creating accounts and for direct access to its backend.
    #[must_use]
    pub const fn gateway(&self) -> &GatewayState {
        &self.state
    }

    /// Returns the authorities, if this server has started them in this process.
    #[must_use]
    pub fn network(&self) -> Option<&Embedded> {
        match &self.authorities {
            Some(Authorities::Embedded(network)) => Some(network),
            _ => None,
        }
    }

    /// Returns a view of the continuous copy, if the server was described with one.
    #[must_use]
    pub fn copy_monitor(&self) -> Option<&CopyMonitor> {
        self.copying.as_ref().map(|copying| &copying.monitor)
    }

    /// Returns the second server that [`ServerBuilder::demo_partner`] has started. It stops with this one.
    #[must_use]
    pub fn partner(&self) -> Option<&Self> {
        self.partner.as_deref()
    }

    /// Returns what the server has started without. Show it to the operator.
    #[must_use]
    pub fn notices(&self) -> &[Notice] {
        &self.notices
    }

    /// Waits until a part of the server has stopped by itself, or a [move](moving) has begun. Then call [`Server::shutdown`], which says why.
    pub async fn failed(&self) {
        while self.ended().is_none() && !self.is_moving() {
            tokio::time::sleep(WATCH_INTERVAL).await;
        }
    }

    fn is_moving(&self) -> bool {
        self.data.as_deref().is_some_and(moving::has_left)
    }

    fn ended(&self) -> Option<String> {
        let has_failed = self.copying.as_ref().is_some_and(|copying| copying.task.is_finished())
            || self.state.copy_control.get().is_some_and(|control| control.has_failed());
        let copy = has_failed.then(|| "the continuous copy".to_owned());
        copy.or_else(|| self.authorities.as_ref()?.ended()).or_else(|| self.partner.as_ref()?.ended())
    }

    /// Lets open requests finish, completes the copy, stops the authorities and closes all files.
    ///
    /// # Errors
    /// [`StopError`] if a part had failed, or fails now. Everything is stopped all the same.
    pub async fn shutdown(mut self) -> Result<(), StopError> {
        // The partner goes first, or it would report this server as out of reach.
        let of_partner = match self.partner.take() {
            Some(partner) => Box::pin(partner.stop_alone()).await,
            None => Ok(()),
        };
        self.stop_alone().await.and(of_partner)
    }

    async fn stop_alone(self) -> Result<(), StopError> {
        let (mut ended, is_moving) = (self.ended(), self.is_moving());
        self.stop.send_replace(true);
        let finished = tokio::time::timeout(SHUTDOWN_TIMEOUT, futures_util::future::join_all(self.tasks)).await;
        if finished.is_ok_and(|tasks| tasks.iter().any(Result::is_err)) {
            ended.get_or_insert_with(|| "a background task".to_owned());
        }
        let mut fork = None;
        if let Some(Copying { stop, task, .. }) = self.copying {
            stop.send_replace(true);
            fork = task.await.ok().and_then(Result::err);
        } else if let Some(control) = self.state.copy_control.get() {
            fork = control.stop().await;
        }
        let stopped = match self.authorities {
            Some(authorities) => authorities.shutdown().await,
            None => Ok(()),
        };
        let failure = fork.map(StopError::Copy).or(stopped.err()).or(ended.map(|part| StopError::Ended { part }));
        failure.or(is_moving.then_some(StopError::Moved)).map_or(Ok(()), Err)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(flavor = "multi_thread")]
    async fn a_panic_in_a_background_task_stops_no_request_and_is_reported_at_shutdown() {
        let mut server = Server::builder().start().await.unwrap();
        let (alive, ended) = tokio::sync::oneshot::channel::<()>();
        server.spawn(|_| async move {
            let _alive = alive;
            panic!("on purpose");
        });
        ended.await.unwrap_err();
        assert!(server.client().elections().await.unwrap().is_empty());
        assert!(matches!(server.shutdown().await, Err(StopError::Ended { part }) if part == "a background task"));
    }
}

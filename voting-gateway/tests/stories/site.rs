//! An embedded server that can be restarted and restored, and whose clock can be put forward.

use std::fs;
use std::path::PathBuf;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

use async_trait::async_trait;
use bytes::Bytes;
use futures_util::StreamExt as _;
use poem::endpoint::BoxEndpoint;
use poem::{Endpoint as _, http};
use tempfile::TempDir;
use tokio::sync::OnceCell;
use voting_client::{BodyStream, Client, Office, Transport, TransportError};
use voting_cluster::clock::SystemClock;
use voting_cluster::store::{MemoryStore, RedbStore};
use voting_core::election::Phase;
use voting_core::seams::{Clock, ClockReading, KeyClass, Store};
use voting_core::{ElectionId, Timestamp};
use voting_gateway::backup::{Location, NetworkStore, Options, Rebuild, socket};
use voting_gateway::{Backend, Limits, PasswordRule, Role, Server, office};

use crate::fault::Checked;
use crate::noted_store::{Keys, NotedStore};
use crate::partner::{Partner, Port};
use crate::stage::until;
use crate::story::{Step, Story};

/// The time until an election with fixed times opens, and from then until it closes. It is too short for a session to expire.
pub(crate) const PERIOD: Duration = Duration::from_secs(120);
const OFFICERS: [(&str, &str); 2] = [("olga@example.org", "Olga"), ("otto@example.org", "Otto")];
const PASSWORD: &str = "officerpass";

pub(crate) struct Site {
    server: Option<Server>,
    line: Arc<Line>,
    pub(crate) clock: Arc<HandClock>,
    /// Holds the data folder and the backup. Without it, the server keeps everything in memory.
    folder: Option<TempDir>,
    officers: OnceCell<[Office; 2]>,
    pub(crate) keys: Keys,
    /// Only a server with a partner listens.
    port: Option<Port>,
    partner: Option<Partner>,
}

/// What a practice must leave as it is. Earlier stories share the server, so the height of its ledger would say too much.
#[derive(Debug, PartialEq)]
pub(crate) struct Traces {
    elections: usize,
    /// The phase, and the numbers of acts, voters and ballots, of one election or meeting and of its votes.
    own: Vec<(Phase, usize, u64, u64)>,
    /// The number of records in each place where mail waits or ends up.
    mails: Vec<usize>,
}

/// Leads to whichever server is running, and notes its errors, which a client would hide by trying again.
#[derive(Default)]
struct Line {
    endpoint: Mutex<Option<Arc<BoxEndpoint<'static>>>>,
    server_errors: Mutex<Vec<String>>,
}

/// Runs like the system's clock, at a distance that the story sets. A restore is dated by the system's.
pub(crate) struct HandClock {
    system: SystemClock,
    /// At 0 it is one period slow, and at 1 it is right.
    periods: AtomicU32,
}

impl Site {
    pub(crate) fn needs_disk(story: &Story) -> bool {
        story.has_partner() || story.steps.iter().any(|step| matches!(step, Step::Restart | Step::BackUp))
    }

    /// Starts a server that suits `story`.
    pub(crate) async fn start(story: &Story) -> Self {
        let folder = Self::needs_disk(story).then(|| tempfile::tempdir().unwrap());
        // The clock is then right while the first round is open.
        let periods = AtomicU32::new(u32::from(!story.has_fixed_times()));
        let clock = Arc::new(HandClock { system: SystemClock::new(), periods });
        let mut site = Self {
            server: None,
            line: Arc::default(),
            clock,
            folder,
            officers: OnceCell::new(),
            keys: Keys::default(),
            port: story.has_partner().then(Port::any),
            partner: None,
        };
        site.switch_on().await;
        if story.has_partner() {
            site.partner = Some(Box::pin(Partner::start(&site.path("partner"), site.clock.clone(), site.office().client())).await);
            site.await_partner().await.unwrap();
        }
        site
    }

    async fn switch_on(&mut self) {
        let limits =
            Limits { logins_per_account: 10_000, logins_per_address: 100_000, ballots_per_voter: 10_000, ..Limits::default() };
        // One authority is enough: consensus has its own simulators.
        let mut builder = Server::builder()
            .clock(self.clock.clone())
            .public_url("http://localhost")
            .configure(|config| config.limits = limits)
            .configure_network(|network| network.authorities = Some(1));
        if let Some(port) = &self.port {
            builder = builder.listen(port.address).public_url(&format!("http://{}", port.address));
        }
        let inner: Arc<dyn Store> = if self.folder.is_some() {
            builder = builder.data(self.path("data"));
            fs::create_dir_all(self.path("data")).unwrap();
            Arc::new(self.open_store().await)
        } else {
            Arc::new(MemoryStore::new(self.clock.clone()))
        };
        let server = builder.store(Arc::new(NotedStore { inner, keys: Arc::clone(&self.keys) })).start().await.unwrap();
        if let Some(port) = &mut self.port {
            port.release();
        }
        *self.line.endpoint.lock().unwrap() = Some(Arc::new(server.endpoint()));
        self.server = Some(server);
    }

    /// A program that another story is starting shares this process's open files for a moment, and with them their locks.
    async fn open_store(&self) -> RedbStore {
        loop {
            match RedbStore::open(self.path("data/store.redb"), self.clock.clone()) {
                Err(error) if error.to_string().contains("in use") => tokio::time::sleep(Duration::from_millis(10)).await, // poll interval
                opened => return opened.unwrap(),
            }
        }
    }

    pub(crate) async fn switch_off(&mut self) {
        if let Some(partner) = self.partner.take() {
            partner.stop().await;
        }
        self.stop().await;
    }

    /// Stops this server, and leaves its partner running.
    async fn stop(&mut self) {
        *self.line.endpoint.lock().unwrap() = None;
        self.server.take().unwrap().shutdown().await.unwrap();
        if let Some(port) = &mut self.port {
            port.reserve().await;
        }
    }

    /// Returns the partner's administrator.
    pub(crate) fn partner(&self) -> &Client {
        &self.partner.as_ref().unwrap().client
    }

    /// Waits until the partner, if there is one, is in touch. It may still have to find a server that has just started.
    pub(crate) async fn await_partner(&self) -> Checked {
        if self.partner.is_none() {
            return Ok(());
        }
        let office = self.office();
        until(async || Ok(office.partner().await?.filter(|partner| partner.is_present && partner.has_copy))).await.map(drop)
    }

    pub(crate) async fn restart(&mut self) {
        self.stop().await;
        self.switch_on().await;
    }

    pub(crate) async fn back_up(&self) {
        let (data, file) = (self.path("data"), self.path("backup"));
        tokio::task::spawn_blocking(move || socket::fetch(&data, &file, true)).await.unwrap().unwrap().unwrap();
    }

    /// Loses everything but the server's keys, and restores the backup.
    pub(crate) async fn restore(&mut self) {
        self.stop().await;
        let (data, keys) = (self.path("data"), self.path("identity.json"));
        fs::rename(data.join("identity.json"), &keys).unwrap();
        fs::remove_dir_all(&data).unwrap();
        fs::create_dir(&data).unwrap();
        fs::rename(keys, data.join("identity.json")).unwrap();
        let target = NetworkStore::open(&Location::Folder(data.clone()), false).await.unwrap();
        let rebuild = Rebuild::prepare(&self.path("backup"), &data).await.unwrap().unwrap();
        rebuild.finish(target.store.as_ref(), Options { overwrite: false, dry_run: false }, None).await.unwrap();
        target.store.close().await.unwrap();
        drop(target);
        self.sign_out();
        self.switch_on().await;
    }

    /// Forgets the officers' sessions, which the store may have lost.
    pub(crate) fn sign_out(&mut self) {
        self.officers = OnceCell::new();
    }

    fn path(&self, name: &str) -> PathBuf {
        self.folder.as_ref().unwrap().path().join(name)
    }

    fn server(&self) -> &Server {
        self.server.as_ref().unwrap()
    }

    pub(crate) fn backend(&self) -> &Backend {
        self.server().gateway().backend()
    }

    /// Returns a device with an empty wallet, on which nobody is signed in.
    pub(crate) fn device(&self) -> Client {
        Client::with_transport(self.line.clone()).pin(self.server().genesis())
    }

    pub(crate) fn office(&self) -> Office {
        let genesis = Arc::clone(&self.backend().genesis);
        let officer = self.backend().officer.clone();
        let clock = self.clock.clone();
        let same_clock = self.clock.clone();
        let client = self.device().with_token_source(move || office::token(&genesis, &officer, clock.now()));
        client.office().with_clock(move || same_clock.now())
    }

    /// Returns two people with accounts, for what takes two.
    pub(crate) async fn officers(&self) -> &[Office; 2] {
        let sign_in = async |(email, name): (&str, &str)| {
            self.server().gateway().create_account(email, name, PASSWORD, &[Role::Admin], PasswordRule::Demo).await.unwrap();
            let device = self.device();
            drop(device.sign_in(email, PASSWORD).await.unwrap());
            device.office()
        };
        self.officers.get_or_init(async || [sign_in(OFFICERS[0]).await, sign_in(OFFICERS[1]).await]).await
    }

    pub(crate) async fn traces(&self, home: ElectionId) -> Traces {
        let backend = self.backend();
        let of_home = format!("mail:{home}");
        let mut mails = Vec::new();
        for tag in ["mail", "outbox", of_home.as_str()] {
            mails.push(backend.store.list(tag, KeyClass::Account, "", None, 1_000).await.unwrap().len());
        }
        let state = backend.replica.state();
        let own = state.elections().filter(|election| election.id() == home || election.meeting_id() == Some(home));
        let own = own.map(|election| (election.phase(), election.acts().len(), election.roll_size(), election.ballots())).collect();
        let elections = state.elections().count();
        Traces { elections, own, mails }
    }

    /// Whether the ledger has any trustee's part of an election's decryption.
    pub(crate) fn has_begun_to_decrypt(&self, id: ElectionId) -> bool {
        let state = self.backend().replica.state();
        state.election(id).unwrap().sealed().is_some_and(|sealed| !sealed.parts().is_empty())
    }

    pub(crate) fn take_server_error(&self) -> Option<String> {
        self.line.server_errors.lock().unwrap().drain(..).next()
    }
}

#[async_trait]
impl Transport for Line {
    async fn send(&self, request: http::Request<Bytes>) -> Result<http::Response<BodyStream>, TransportError> {
        let endpoint = self.endpoint.lock().unwrap().clone().unwrap();
        let (head, body) = request.into_parts();
        let asked = format!("{} {}", head.method, head.uri);
        let mut request = poem::Request::builder().method(head.method).uri(head.uri).body(body);
        *request.headers_mut() = head.headers;
        let (head, body) = tokio::spawn(async move { endpoint.get_response(request).await }).await.unwrap().into_parts();
        let body = body.into_bytes().await.unwrap();
        if head.status.is_server_error() {
            self.server_errors.lock().unwrap().push(format!("{asked} is answered with {}", String::from_utf8_lossy(&body)));
        }
        let mut response = http::Response::new(futures_util::stream::iter([Ok(body)]).boxed());
        (*response.status_mut(), *response.headers_mut()) = (head.status, head.headers);
        Ok(response)
    }
}

impl HandClock {
    pub(crate) fn is_right(&self) -> bool {
        self.lead() == PERIOD
    }

    /// Puts the clock forward by whole periods, until it has reached `time`.
    pub(crate) fn reach(&self, time: Timestamp) {
        while self.now() < time {
            self.periods.fetch_add(1, Ordering::SeqCst);
        }
    }

    fn lead(&self) -> Duration {
        PERIOD * self.periods.load(Ordering::SeqCst)
    }
}

impl Clock for HandClock {
    fn read(&self) -> ClockReading {
        ClockReading { now: self.system.now().saturating_sub(PERIOD).saturating_add(self.lead()), error_bound: Duration::ZERO }
    }

    fn monotonic(&self) -> Duration {
        self.system.monotonic() + self.lead()
    }
}

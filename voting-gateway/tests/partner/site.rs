//! One organisation's server. It keeps its folder, its address and its mail while it is stopped.

use std::fmt::Debug;
use std::fs;
use std::net::{Ipv4Addr, SocketAddr};
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, Instant};

use async_trait::async_trait;
use parking_lot::Mutex;
use tempfile::TempDir;
use tokio::net::TcpSocket;
use voting_client::Office;
use voting_client::office::Election;
use voting_client::partner::Partners;
use voting_cluster::EntryStatus;
use voting_cluster::deploy::CopySettings;
use voting_core::seams::{KeyClass, StoreKey};
use voting_core::state::ElectionState;
use voting_core::{ElectionId, Entry, Phase, SigningKey};
use voting_gateway::backup::copy::{CopyPlan, Place, RecoveryKey, open_place};
use voting_gateway::mail::{Letter, Post, PostError, Postman};
use voting_gateway::{PasswordRule, Role, Server};
use voting_gateway_base::secrets::decrypt;

use crate::support::PATIENCE;
use crate::support::hand_clock::HandClock;

pub(super) struct Site {
    server: Option<Server>,
    /// Holds the port while the server is stopped, and refuses connections.
    reservation: Option<TcpSocket>,
    name: &'static str,
    folder: TempDir,
    listen: SocketAddr,
    mailbox: Arc<Mailbox>,
    pub(super) clock: Arc<HandClock>,
    pub(super) recovery_key: RecoveryKey,
    /// This setting and the following ones apply from the next start on.
    pub(super) url: String,
    pub(super) has_copy: bool,
    pub(super) allows_private: bool,
}

/// A private key, and the text that a server stores it as.
pub(super) struct StoredKey {
    pub(super) key: SigningKey,
    pub(super) sealed: String,
}

#[derive(Default)]
struct Mailbox {
    letters: Mutex<Vec<Letter>>,
    refused: Mutex<Vec<String>>,
}

impl Site {
    /// Describes a server without a continuous copy.
    pub(super) fn new(name: &'static str) -> Self {
        let reservation = reserve((Ipv4Addr::LOCALHOST, 0).into());
        let listen = reservation.local_addr().unwrap();
        Self {
            server: None,
            reservation: Some(reservation),
            name,
            folder: tempfile::tempdir().unwrap(),
            listen,
            mailbox: Arc::default(),
            clock: Arc::new(HandClock::new()),
            recovery_key: RecoveryKey::generate().unwrap(),
            url: format!("http://{listen}"),
            has_copy: false,
            allows_private: false,
        }
    }

    /// Describes a server that can guard another on this machine.
    pub(super) fn guardian(name: &'static str) -> Self {
        Self { has_copy: true, allows_private: true, ..Self::new(name) }
    }

    pub(super) async fn start(&mut self) {
        let (data, mailbox) = (self.path("data"), Arc::clone(&self.mailbox) as Arc<dyn Postman>);
        let mut builder = Server::builder()
            .organisation(self.name)
            .data(&data)
            .listen(self.listen)
            .clock(self.clock.clone())
            .post(Post::new(Some(self.url.clone()), Some(mailbox), 60_000))
            .private_partners(self.allows_private)
            .configure_network(|network| network.authorities = Some(1));
        if self.has_copy {
            builder = builder.copy(CopyPlan::new(&data, self.place_of_copy(), self.recovery_key.clone()));
        }
        self.reservation = None;
        self.server = Some(Box::pin(builder.start()).await.unwrap());
        seen(async || self.partners().list().await.unwrap().has_copy, |works: &bool| *works == self.has_copy).await;
    }

    pub(super) async fn stop(&mut self) {
        Box::pin(self.server.take().unwrap().shutdown()).await.unwrap();
        self.reservation = Some(reserve(self.listen));
    }

    pub(super) async fn restart(&mut self) {
        self.stop().await;
        self.start().await;
    }

    /// Returns a path on the server's machine. Its data folder is `data`.
    pub(super) fn path(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    pub(super) fn place_of_copy(&self) -> Arc<dyn Place> {
        let mut settings = CopySettings::default();
        settings.to = self.path("copy").display().to_string();
        fs::create_dir_all(&settings.to).unwrap();
        open_place(&settings, &self.recovery_key).unwrap()
    }

    pub(super) fn partners(&self) -> Partners {
        self.office().client().partners()
    }

    /// Returns the office's handle, which works until the server stops.
    pub(super) fn election(&self, id: ElectionId) -> Election {
        self.office().election(id).with_patience(PATIENCE)
    }

    /// Creates an account for another administrator, and signs them in.
    pub(super) async fn administrator(&self, name: &str) -> Office {
        let address = format!("{}@example.org", name.to_lowercase());
        self.gateway().create_account(&address, name, "a password", &[Role::Admin], PasswordRule::Demo).await.unwrap();
        let client = self.client();
        drop(client.sign_in(&address, "a password").await.unwrap());
        client.office()
    }

    pub(super) fn state(&self, id: ElectionId) -> Arc<ElectionState> {
        Arc::clone(self.network().unwrap().replica().state().election(id).unwrap())
    }

    pub(super) async fn reaches(&self, id: ElectionId, phase: Phase) {
        seen(async || self.state(id).phase(), |now: &Phase| *now == phase).await;
    }

    /// Puts an entry on the ledger without asking the office, as whoever operates the server can.
    pub(super) async fn submit(&self, entry: &Entry) {
        let status = self.network().unwrap().submit(entry, PATIENCE).await.unwrap();
        assert!(matches!(status, EntryStatus::Final(_)), "{status:?}");
    }

    pub(super) async fn record(&self, tag: &str, path: String) -> Vec<u8> {
        let key = StoreKey::new(tag, KeyClass::Account, path).unwrap();
        self.gateway().backend().store.get(&key).await.unwrap().expect("the store has the record").value
    }

    /// Opens a stored key with the secret in the server's own folder.
    pub(super) fn unseal(&self, purpose: &str, sealed: String) -> StoredKey {
        let seed = decrypt(&self.gateway().backend().pseudonym_secret, purpose, &sealed).unwrap();
        StoredKey { key: SigningKey::from_seed(seed.try_into().unwrap()), sealed }
    }

    /// Returns those of the texts that are in any file of the data folder.
    pub(super) fn files_contain<'a>(&self, texts: &[&'a str]) -> Vec<&'a str> {
        let contents = contents_of(&self.path("data"));
        texts.iter().copied().filter(|text| contents.contains(text)).collect()
    }

    /// Waits for a mail to this address whose text has all these parts.
    pub(super) async fn mail(&self, address: &str, parts: &[&str]) -> String {
        let is_wanted = |text: &String| parts.iter().all(|part| text.contains(part));
        let texts = seen(async || self.mails_to(address), |texts: &Vec<String>| texts.iter().any(is_wanted)).await;
        texts.into_iter().find(is_wanted).unwrap()
    }

    /// Has the mail server refuse this address for good.
    pub(super) fn refuse_mail_to(&self, address: &str) {
        self.mailbox.refused.lock().push(address.to_owned());
    }

    pub(super) fn mails_to(&self, address: &str) -> Vec<String> {
        self.mailbox.letters.lock().iter().filter(|letter| letter.address == address).map(|letter| letter.text.clone()).collect()
    }
}

impl Deref for Site {
    type Target = Server;

    fn deref(&self) -> &Server {
        self.server.as_ref().expect("the server is running")
    }
}

#[async_trait]
impl Postman for Mailbox {
    async fn send(&self, letter: &Letter) -> Result<(), PostError> {
        if self.refused.lock().contains(&letter.address) {
            return Err(PostError::Undeliverable("550 5.1.1 no such user".to_owned()));
        }
        self.letters.lock().push(letter.clone());
        Ok(())
    }
}

/// Looks until what it sees `holds`, and returns that. After too long, it fails with the last thing that it saw.
pub(super) async fn seen<T: Debug>(look: impl AsyncFn() -> T, holds: impl Fn(&T) -> bool) -> T {
    let began = Instant::now();
    loop {
        let last = look().await;
        if holds(&last) {
            return last;
        }
        assert!(began.elapsed() < PATIENCE, "nothing changes any more: {last:#?}");
        tokio::time::sleep(Duration::from_millis(25)).await; // poll interval
    }
}

fn reserve(address: SocketAddr) -> TcpSocket {
    let socket = TcpSocket::new_v4().unwrap();
    socket.set_reuseaddr(true).unwrap();
    socket.bind(address).unwrap();
    socket
}

fn contents_of(path: &Path) -> String {
    match fs::read_dir(path) {
        Ok(folder) => folder.map(|entry| contents_of(&entry.unwrap().path())).collect(),
        // A socket cannot be read.
        Err(_) => String::from_utf8_lossy(&fs::read(path).unwrap_or_default()).into_owned(),
    }
}

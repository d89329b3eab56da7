//! A gateway for tests of signing in: it has a public URL, a mailbox, and a clock that tests advance.

use std::ops::Deref;
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use reqwest::Method;
use serde_json::{Value, json};
use tokio::sync::{Mutex, mpsc};
use totp_rs::Totp;
use voting_cluster::deploy::SignInSettings;
use voting_core::seams::{Clock as _, ManualClock};
use voting_gateway::mail::{Letter, Post, PostError, Postman};
use voting_gateway::{Config, GatewayState, Proxies, SignIn};

use super::passkey::Passkey;
use super::{Gateway, PATIENCE, roomy};

pub(crate) const ORIGIN: &str = "https://vote.example.org";

pub(crate) struct Site {
    gateway: Gateway,
    pub(crate) clock: Arc<ManualClock>,
    mailbox: Mutex<mpsc::UnboundedReceiver<Letter>>,
}

/// Hands every mail to a channel.
pub(crate) struct Mailbox(pub(crate) mpsc::UnboundedSender<Letter>);

#[async_trait]
impl Postman for Mailbox {
    async fn send(&self, letter: &Letter) -> Result<(), PostError> {
        self.0.send(letter.clone()).map_err(|error| PostError::Closed(error.to_string()))
    }
}

impl Deref for Site {
    type Target = Gateway;

    fn deref(&self) -> &Gateway {
        &self.gateway
    }
}

impl Site {
    pub(crate) async fn start() -> Self {
        Self::with(|_| {}).await
    }

    pub(crate) async fn with(configure: impl FnOnce(&mut SignInSettings)) -> Self {
        let mut settings = SignInSettings::default();
        configure(&mut settings);
        let sign_in = SignIn::new(&settings, Some(ORIGIN)).unwrap();
        let (sender, mailbox) = mpsc::unbounded_channel();
        let post = Post::new(Some(ORIGIN.to_owned()), Some(Arc::new(Mailbox(sender))), 60_000);
        let mut clock = Arc::default();
        let gateway = Gateway::with_state(|mut backend| {
            clock = Arc::new(ManualClock::new(backend.clock.now()));
            backend.clock = Arc::clone(&clock) as _;
            GatewayState::with_sign_in(backend, Config { proxies: Proxies::at(["127.0.0.1"]).unwrap(), ..roomy() }, post, sign_in)
        })
        .await;
        Self { gateway, clock, mailbox: Mutex::new(mailbox) }
    }

    pub(crate) async fn stop(self) {
        self.gateway.stop().await;
    }

    /// Waits for the next mail.
    pub(crate) async fn next_mail(&self) -> Letter {
        tokio::time::timeout(PATIENCE, self.mailbox.lock().await.recv()).await.expect("a mail arrives").unwrap()
    }

    /// Waits for a mail with this subject, and skips others.
    pub(crate) async fn mail(&self, subject: &str) -> Letter {
        loop {
            let letter = self.next_mail().await;
            if letter.subject == subject {
                // Mails leave in the order of their times.
                self.clock.advance(Duration::from_millis(1));
                return letter;
            }
        }
    }

    /// Sends `METHOD /path`, and returns the response's body. An empty token is none.
    pub(crate) async fn call(&self, line: &str, token: &str, body: Value) -> Result<Value, String> {
        let (method, path) = line.split_once(' ').unwrap();
        let (method, token): (Method, _) = (method.parse().unwrap(), Some(token).filter(|token| !token.is_empty()));
        let (status, response) = self.ask(method, path, token, Some(body).filter(|body| !body.is_null())).await;
        if status < 400 { Ok(response) } else { Err(text(&response["code"])) }
    }

    /// Like [`Self::call`], without a body.
    pub(crate) async fn request(&self, line: &str, token: &str) -> Result<Value, String> {
        self.call(line, token, Value::Null).await
    }

    /// Sends the password of one of [`PEOPLE`](super::PEOPLE).
    pub(crate) async fn first_step(&self, name: &str) -> Value {
        let login = json!({"email": format!("{name}@example.com"), "password": format!("{name}pass"), "client": "cli"});
        self.call("POST /auth/sign-in", "", login).await.unwrap()
    }

    pub(crate) async fn second_step(&self, first: &Value, proof: Value) -> Result<Value, String> {
        let body = json!({"ticket": first["second_factor"]["ticket"], "proof": proof, "client": "cli"});
        self.call("POST /auth/second-factor", "", body).await
    }

    /// Sets up an authenticator app from the QR code's URI. Returns it and the recovery codes.
    pub(crate) async fn add_app(&self, token: &str) -> (Totp, Vec<Value>) {
        let setup = self.request("POST /account/authenticator-setup", token).await.unwrap();
        let app = Totp::from_url(text(&setup["uri"])).unwrap();
        let body = json!({"ticket": setup["ticket"], "code": self.next_code(&app)["code"]});
        let added = self.call("PUT /account/authenticator", token, body).await.unwrap();
        (app, added["recovery_codes"].as_array().unwrap().clone())
    }

    /// Advances the clock to the app's next code, and returns it as a proof.
    pub(crate) fn next_code(&self, app: &Totp) -> Value {
        self.clock.advance(Duration::from_secs(30));
        json!({"code": app.generate(self.clock.now().as_millis() / 1_000).to_string()})
    }

    pub(crate) async fn add_passkey(&self, token: &str, seed: u8) -> Passkey {
        let mut passkey = Passkey::new(seed, ORIGIN);
        let response = passkey.create(&self.request("POST /account/passkey-options", token).await.unwrap());
        self.call("POST /account/passkeys", token, json!({"name": format!("Key {seed}"), "response": response})).await.unwrap();
        passkey
    }

    /// Returns a passkey's response to a new challenge.
    pub(crate) async fn touch(&self, passkey: &mut Passkey) -> Value {
        passkey.get(&self.call("POST /auth/passkey-options", "", json!({})).await.unwrap())
    }

    pub(crate) async fn passkey_sign_in(&self, passkey: &mut Passkey) -> Result<Value, String> {
        self.call("POST /auth/passkey", "", self.touch(passkey).await).await
    }
}

pub(crate) fn text(value: &Value) -> String {
    value.as_str().unwrap_or_else(|| panic!("{value} is no text")).to_owned()
}

/// Returns a session's access token.
pub(crate) fn access(session: &Value) -> String {
    text(&session["access_token"])
}

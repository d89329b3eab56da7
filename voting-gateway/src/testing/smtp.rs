//! A mail server for tests, on loopback: it speaks STARTTLS and AUTH, refuses some addresses and defers others.

use std::io;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use parking_lot::{Condvar, Mutex};
use tokio::io::{AsyncBufReadExt as _, AsyncRead, AsyncWrite, AsyncWriteExt as _, BufReader};
use tokio::net::TcpListener;
use tokio::sync::oneshot;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::pki_types::{PrivateKeyDer, PrivatePkcs8KeyDer};

use crate::mail::{Security, SmtpSettings};

/// The only credentials that the server accepts.
const USER: &str = "club";
const PASSWORD: &str = "a password, with blanks";

/// A mail that the server accepted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ReceivedMail {
    /// The recipient.
    pub to: String,
    /// The raw message.
    pub data: String,
    /// The index of the connection that carried it.
    pub connection: usize,
}

#[allow(deprecated)]
pub use crate::deprecated::Taken;

/// The server's response to a recipient.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Treatment {
    /// Accepts the mail.
    Take,
    /// Rejects it permanently.
    Refuse,
    /// Rejects it temporarily.
    Defer,
}

/// A step in the delivery of a mail.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Step {
    /// The command `RCPT`.
    Recipient,
    /// The command `DATA`.
    Data,
    /// The end of the message.
    End,
}

/// Checks a user and an access token, and says whether a refusal comes with a challenge.
type TokenCheck = (Box<dyn Fn(&str, &str) -> bool + Send + Sync>, bool);
type Script = Box<dyn Fn(Step, &str) -> Option<String> + Send + Sync>;
type Rule = Box<dyn Fn(&str, usize) -> Treatment + Send + Sync>;

struct Shared {
    taken: Mutex<Vec<ReceivedMail>>,
    arrival: Condvar,
    /// The number of delivery attempts per recipient.
    attempts: Mutex<std::collections::HashMap<String, usize>>,
    rule: Rule,
    script: Mutex<Script>,
    tokens: Mutex<Option<TokenCheck>>,
    security: Security,
    /// Whether the server supports SMTPUTF8.
    has_smtputf8: bool,
    tls: TlsAcceptor,
}

/// A mail server that runs until it is dropped.
pub struct MailServer {
    address: SocketAddr,
    shared: Arc<Shared>,
    folder: tempfile::TempDir,
    _stop: oneshot::Sender<()>,
}

impl std::fmt::Debug for MailServer {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("MailServer").field("address", &self.address).finish_non_exhaustive()
    }
}

impl MailServer {
    /// Starts a server that requires STARTTLS and the password, and accepts every recipient.
    ///
    /// # Panics
    /// If it cannot be set up.
    #[must_use]
    pub fn start() -> Self {
        Self::with(Security::Starttls, |_, _| Treatment::Take)
    }

    /// Starts a server that calls `rule` with each recipient and their number of earlier attempts.
    ///
    /// # Panics
    /// If it cannot be set up.
    #[must_use]
    pub fn with(security: Security, rule: impl Fn(&str, usize) -> Treatment + Send + Sync + 'static) -> Self {
        Self::new(security, false, rule)
    }

    /// Starts a server that supports SMTPUTF8 (RFC 6531) and accepts every recipient.
    ///
    /// # Panics
    /// If it cannot be set up.
    #[must_use]
    pub fn with_smtputf8() -> Self {
        Self::new(Security::Tls, true, |_, _| Treatment::Take)
    }

    fn new(security: Security, has_smtputf8: bool, rule: impl Fn(&str, usize) -> Treatment + Send + Sync + 'static) -> Self {
        let made = rcgen::generate_simple_self_signed(["localhost".to_owned(), "127.0.0.1".to_owned()]).expect("a certificate");
        let folder = tempfile::tempdir().expect("a folder");
        let write = |name: &str, content: &str| std::fs::write(folder.path().join(name), content).expect("a file");
        write("ca.pem", &made.cert.pem());
        write("key.pem", &made.signing_key.serialize_pem());
        write("password", &format!("{PASSWORD}\n"));
        let key = PrivateKeyDer::from(PrivatePkcs8KeyDer::from(made.signing_key.serialize_der()));
        #[expect(deprecated, reason = "ring has no post-quantum key exchange; see rustls in Cargo.toml")]
        let provider = Arc::new(tokio_rustls::rustls::crypto::ring::default_provider());
        let config = ServerConfig::builder_with_provider(provider).with_safe_default_protocol_versions().expect("versions");
        let config =
            config.with_no_client_auth().with_single_cert(vec![made.cert.der().clone()], key).expect("a usable certificate");
        let shared = Arc::new(Shared {
            taken: Mutex::default(),
            arrival: Condvar::new(),
            attempts: Mutex::default(),
            rule: Box::new(rule),
            tokens: Mutex::default(),
            script: Mutex::new(Box::new(|_, _| None)),
            security,
            has_smtputf8,
            tls: TlsAcceptor::from(Arc::new(config)),
        });
        let (stop, stopped) = oneshot::channel::<()>();
        let listener = std::net::TcpListener::bind("127.0.0.1:0").expect("a free port");
        let address = listener.local_addr().expect("an address");
        listener.set_nonblocking(true).expect("an asynchronous socket");
        let serving = Arc::clone(&shared);
        // A separate runtime keeps the server running while the test blocks.
        std::thread::spawn(move || {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build().expect("a runtime");
            runtime.block_on(async move {
                let listener = TcpListener::from_std(listener).expect("a listener");
                let serve = async {
                    for number in 0.. {
                        let Ok((stream, _)) = listener.accept().await else { return };
                        let _ = stream.set_nodelay(true); // a failure only adds latency
                        tokio::spawn(greet(Arc::clone(&serving), stream, number));
                    }
                };
                tokio::select! {
                    () = serve => {}
                    _ = stopped => {}
                }
            });
        });
        Self { address, shared, folder, _stop: stop }
    }

    /// From now on, answers a step of the mail to a recipient with what `script` returns, if anything. At [`Step::End`], a reply
    /// that begins with 2 accepts the mail.
    pub fn answer(&self, script: impl Fn(Step, &str) -> Option<String> + Send + Sync + 'static) {
        *self.shared.script.lock() = Box::new(script);
    }

    /// From now on, refuses the password, and admits the users and XOAUTH2 tokens that `is_valid` accepts. With `challenges`, it
    /// explains a refusal in a challenge first, as Gmail does.
    pub fn require_token(&self, challenges: bool, is_valid: impl Fn(&str, &str) -> bool + Send + Sync + 'static) {
        *self.shared.tokens.lock() = Some((Box::new(is_valid), challenges));
    }

    /// Returns the settings for sending through this server.
    #[must_use]
    pub fn settings(&self) -> SmtpSettings {
        let is_secure = self.shared.security != Security::None;
        SmtpSettings {
            server: if is_secure { "localhost" } else { "127.0.0.1" }.to_owned(),
            port: Some(self.address.port()),
            security: self.shared.security,
            user: Some(USER.to_owned()),
            password_file: Some(self.file("password")),
            sender: "The Club <votes@example.org>".to_owned(),
            ca_file: is_secure.then(|| self.file("ca.pem")),
            retry_seconds: None,
            per_minute: 0,
            time_zone: None,
            language: None,
            bounces: None,
        }
    }

    fn file(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// Returns the server's temporary folder, which tests may also use.
    #[must_use]
    pub fn folder(&self) -> &Path {
        self.folder.path()
    }

    /// Returns the mails accepted so far.
    #[must_use]
    pub fn taken(&self) -> Vec<ReceivedMail> {
        self.shared.taken.lock().clone()
    }

    /// Waits until the server has accepted `count` mails, and returns them.
    ///
    /// # Panics
    /// After two minutes.
    #[must_use]
    pub fn wait_for(&self, count: usize) -> Vec<ReceivedMail> {
        let patience = Duration::from_secs(120);
        let mut taken = self.shared.taken.lock();
        let late = self.shared.arrival.wait_while_for(&mut taken, |taken| taken.len() < count, patience);
        assert!(!late.timed_out(), "{} of {count} mails came", taken.len());
        taken.clone()
    }
}

async fn greet(shared: Arc<Shared>, stream: tokio::net::TcpStream, number: usize) {
    let session =
        Session { shared: Arc::clone(&shared), number, is_secure: shared.security != Security::Starttls, may_send: false };
    let ended = async {
        if shared.security == Security::Tls {
            let stream = shared.tls.accept(stream).await?;
            return session.talk(BufReader::new(stream), true).await.map(drop);
        }
        let Some((session, stream)) = session.talk(BufReader::new(stream), true).await? else { return Ok(()) };
        let stream = shared.tls.accept(stream.into_inner()).await?;
        Session { is_secure: true, ..session }.talk(BufReader::new(stream), false).await.map(drop)
    };
    let _: io::Result<()> = ended.await; // a client may disconnect at any time
}

struct Session {
    shared: Arc<Shared>,
    number: usize,
    is_secure: bool,
    may_send: bool,
}

impl Session {
    /// Runs the SMTP dialogue. Returns the stream if the client requests STARTTLS.
    async fn talk<S: AsyncRead + AsyncWrite + Unpin>(
        mut self,
        mut stream: BufReader<S>,
        greets: bool,
    ) -> io::Result<Option<(Self, BufReader<S>)>> {
        if greets {
            stream.write_all(b"220 localhost at your service\r\n").await?;
            stream.flush().await?;
        }
        let (mut line, mut to, mut has_smtputf8) = (String::new(), None::<String>, false);
        loop {
            line.clear();
            if stream.read_line(&mut line).await? == 0 {
                return Ok(None);
            }
            let verb = line.split([' ', '\r']).next().unwrap_or_default().to_ascii_uppercase();
            let address = line.split(['<', '>']).nth(1).unwrap_or_default().to_owned();
            let mut scripted = match verb.as_str() {
                "RCPT" => self.scripted(Step::Recipient, &address),
                "DATA" => to.as_deref().and_then(|to| self.scripted(Step::Data, to)),
                _ => None,
            };
            let wants_token = self.shared.tokens.lock().is_some();
            let answer = match verb.as_str() {
                _ if scripted.is_some() => "",
                "EHLO" if self.is_secure && self.shared.has_smtputf8 => {
                    "250-localhost\r\n250-8BITMIME\r\n250-SMTPUTF8\r\n250 AUTH PLAIN XOAUTH2"
                }
                "EHLO" if self.is_secure => "250-localhost\r\n250 AUTH PLAIN XOAUTH2",
                "EHLO" => "250-localhost\r\n250 STARTTLS",
                "STARTTLS" if !self.is_secure => {
                    stream.write_all(b"220 go ahead\r\n").await?;
                    stream.flush().await?;
                    return Ok(Some((self, stream)));
                }
                "QUIT" => {
                    stream.write_all(b"221 good bye\r\n").await?;
                    return stream.flush().await.map(|()| None);
                }
                "RSET" | "NOOP" => "250 fine",
                "AUTH" if self.is_secure && wants_token => {
                    let challenges;
                    (self.may_send, challenges) = self.check_token(&line);
                    if !self.may_send && challenges {
                        stream.write_all(format!("334 {}\r\n", STANDARD.encode(r#"{"status":"401"}"#)).as_bytes()).await?;
                        stream.flush().await?;
                        stream.read_line(&mut line).await?;
                    }
                    if self.may_send { "235 2.7.0 accepted" } else { "535 5.7.3 authentication unsuccessful" }
                }
                "AUTH" if self.is_secure => {
                    let right = STANDARD.encode(format!("\0{USER}\0{PASSWORD}"));
                    self.may_send = line.trim_end().ends_with(&format!(" {right}"));
                    if self.may_send { "235 welcome" } else { "535 5.7.8 the password is wrong" }
                }
                _ if !self.may_send => "530 5.7.0 sign in first",
                "MAIL" => {
                    has_smtputf8 = line.contains(" SMTPUTF8");
                    if has_smtputf8 && !self.shared.has_smtputf8 { "555 5.5.4 what is SMTPUTF8?" } else { "250 fine" }
                }
                "RCPT" if !line.is_ascii() && !has_smtputf8 => "553 5.6.7 this address takes SMTPUTF8",
                "RCPT" => {
                    let before = self.attempts(&address);
                    match (self.shared.rule)(&address, before) {
                        Treatment::Take => {
                            to = Some(address);
                            "250 fine"
                        }
                        Treatment::Refuse => "550 5.1.1 there is no such mailbox",
                        Treatment::Defer => "451 4.7.1 come again later",
                    }
                }
                "DATA" => match to.take() {
                    Some(to) => {
                        stream.write_all(b"354 go on\r\n").await?;
                        stream.flush().await?;
                        let data = read_message(&mut stream).await?;
                        scripted = self.scripted(Step::End, &to);
                        if scripted.as_ref().is_none_or(|reply| reply.starts_with('2')) {
                            self.shared.taken.lock().push(ReceivedMail { to, data, connection: self.number });
                            self.shared.arrival.notify_all();
                        }
                        "250 2.0.0 it will be delivered"
                    }
                    None => "503 for whom?",
                },
                _ => "502 what?",
            };
            let answer = scripted.as_deref().unwrap_or(answer);
            stream.write_all(format!("{answer}\r\n").as_bytes()).await?;
            stream.flush().await?;
        }
    }

    /// Returns whether the command has a valid token, and whether a refusal comes with a challenge.
    fn check_token(&self, command: &str) -> (bool, bool) {
        let response = command.trim_end().strip_prefix("AUTH XOAUTH2 ").and_then(|text| STANDARD.decode(text).ok());
        let response = String::from_utf8(response.unwrap_or_default()).unwrap_or_default();
        let claim = response.strip_prefix("user=").and_then(|rest| rest.strip_suffix("\x01\x01")?.split_once("\x01auth=Bearer "));
        match &*self.shared.tokens.lock() {
            Some((is_valid, challenges)) => (claim.is_some_and(|(user, token)| is_valid(user, token)), *challenges),
            None => (false, false),
        }
    }

    fn scripted(&self, step: Step, to: &str) -> Option<String> {
        self.shared.script.lock()(step, to)
    }

    fn attempts(&self, address: &str) -> usize {
        let mut attempts = self.shared.attempts.lock();
        let times = attempts.entry(address.to_owned()).or_default();
        *times += 1;
        *times - 1
    }
}

async fn read_message<S: AsyncRead + Unpin>(stream: &mut BufReader<S>) -> io::Result<String> {
    let mut data = Vec::new();
    loop {
        let before = data.len();
        if stream.read_until(b'\n', &mut data).await? == 0 {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
        let line = data.get(before..).unwrap_or_default();
        if line == b".\r\n" {
            data.truncate(before);
            return Ok(String::from_utf8_lossy(&data).into_owned());
        }
        if line.starts_with(b".") {
            data.remove(before);
        }
    }
}

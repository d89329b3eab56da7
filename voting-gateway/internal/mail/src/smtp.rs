//! The SMTP transport.
//!
//! These mails give access to ballots and accounts, so TLS is required unless the server is on loopback.
//!
//! Errors about a recipient are distinguished from errors about the sender: a failed login never marks an address as
//! undeliverable.

use std::fmt::{self, Display};
use std::sync::Arc;
use std::time::Duration;

use async_trait::async_trait;
use data_encoding::BASE64;
use lettre::address::Envelope;
use lettre::message::header::{ContentType, HeaderName, HeaderValue};
use lettre::message::{Attachment, Mailbox, MultiPart, SinglePart};
use lettre::transport::smtp::authentication::{Credentials, DEFAULT_MECHANISMS, Mechanism};
use lettre::transport::smtp::client::{AsyncSmtpConnection, Certificate, TlsParameters};
use lettre::transport::smtp::commands::{Auth, Data, Mail, Rcpt, Rset};
use lettre::transport::smtp::extension::{ClientId, Extension, MailBodyParameter, MailParameter};
use lettre::transport::smtp::response::{Response, Severity};
use lettre::{Address, Message};
use tokio::net::TcpStream;
use tokio::sync::Mutex;
use tokio::time::{Instant, sleep, timeout};
use voting_gateway_settings::{MailAccountSettings, Security, SmtpSettings};

use super::account::{Endpoint, Login, SmtpSettingsError};
use super::cause::Cause;
use super::{CalendarEntry, Enclosures, InlineLogo, Letter, PostError, Postman, one_line};

/// How long a server may take to answer (RFC 5321, 4.5.3.2).
const REPLY_TIMEOUT: Duration = Duration::from_secs(5 * 60);
/// Timeout for connecting and authenticating.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(60);
/// Timeout for the server's greeting. A browser that tests the account must still be waiting when it ends.
const GREETING_TIMEOUT: Duration = Duration::from_secs(25);
/// Timeout for the reply to `QUIT`.
const QUIT_TIMEOUT: Duration = Duration::from_secs(5);
/// An idle connection is closed after this long.
const IDLE_TIMEOUT: Duration = Duration::from_secs(20);
/// Repeats the Message-ID, which some relays replace.
const ID_HEADER: &str = "X-Voting-Id";
/// A shorter id in a relay's reply is only its number in a queue, and could be guessed.
const MIN_RELAY_ID_LEN: usize = 20;
/// The text in one encoded word. With the header's name, its line stays within 76 characters (RFC 2047, 2).
const MAX_WORD_BYTES: usize = 39;

impl SmtpPostman {
    /// Creates the transport without connecting.
    ///
    /// # Errors
    /// [`SmtpSettingsError`].
    pub fn new(settings: &SmtpSettings) -> Result<Self, SmtpSettingsError> {
        Self::with_account(settings, &MailAccountSettings::default())
    }

    /// Like [`Self::new`], with the rest of the section `[mail]`, which may say to sign in with OAuth.
    ///
    /// # Errors
    /// [`SmtpSettingsError`].
    pub fn with_account(settings: &SmtpSettings, account: &MailAccountSettings) -> Result<Self, SmtpSettingsError> {
        Self::at(&Endpoint::smtp(settings)?, Login::of(settings, account)?, &settings.sender)
    }

    #[doc(hidden)]
    pub fn at(endpoint: &Endpoint, login: Option<Login>, sender: &str) -> Result<Self, SmtpSettingsError> {
        let wrong = || SmtpSettingsError::Sender(sender.to_owned());
        let Mailbox { name, email, .. } = sender.parse().map_err(|_| wrong())?;
        let sender = Mailbox::new(name, in_ascii(email.as_ref()).ok_or_else(wrong)?);
        let inner = Inner {
            server: (endpoint.server.clone(), endpoint.port),
            security: endpoint.security,
            tls: (endpoint.security != Security::None).then(|| tls(endpoint)).transpose()?,
            login,
            hello: ClientId::Domain(sender.email.domain().to_owned()),
            sender,
            idle: Mutex::default(),
        };
        Ok(Self(Arc::new(inner)))
    }
}

fn tls(endpoint: &Endpoint) -> Result<TlsParameters, SmtpSettingsError> {
    let mut tls = TlsParameters::builder(endpoint.server.clone());
    if let Some(roots) = &endpoint.roots {
        tls = tls.add_root_certificate(Certificate::from_pem(roots).map_err(|error| endpoint.unusable(error))?);
    }
    tls.build().map_err(|error| endpoint.unusable(error))
}

/// Parses an address and converts its domain to ASCII (RFC 5891). The local part has no such conversion.
fn in_ascii(address: &str) -> Option<Address> {
    let (local, domain) = address.trim().rsplit_once('@')?;
    let domain = if domain.is_ascii() { domain.to_owned() } else { idna::domain_to_ascii(domain).ok()? };
    // Member lists may have a domain with an underscore. It is no host name, but the mail server may know it.
    Address::new(local, domain.replace('_', "x")).ok()?;
    Some(Address::new_dangerous(local, domain))
}

/// Whether an address requires SMTPUTF8 (RFC 6531).
fn needs_smtputf8(address: &Address) -> bool {
    !address.user().is_ascii()
}

/// An SMTP transport. It sends one mail at a time and reuses its connection.
#[derive(Clone)]
pub struct SmtpPostman(Arc<Inner>);

struct Inner {
    server: (String, u16),
    security: Security,
    tls: Option<TlsParameters>,
    login: Option<Login>,
    hello: ClientId,
    sender: Mailbox,
    idle: Mutex<Option<IdleConnection>>,
}

/// An open connection between two mails.
struct IdleConnection {
    connection: AsyncSmtpConnection,
    used: Instant,
}

impl fmt::Debug for SmtpPostman {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("SmtpPostman").field("server", &self.0.server).finish_non_exhaustive()
    }
}

#[async_trait]
impl Postman for SmtpPostman {
    async fn send(&self, letter: &Letter) -> Result<(), PostError> {
        self.send_for_id(letter).await.map(drop)
    }

    async fn send_for_id(&self, letter: &Letter) -> Result<Option<String>, PostError> {
        self.send_with(letter, &Enclosures::default()).await
    }

    async fn send_with_logo(&self, letter: &Letter, logo: &InlineLogo) -> Result<Option<String>, PostError> {
        self.send_with(letter, &Enclosures::new(Some(logo), None)).await
    }

    async fn send_with(&self, letter: &Letter, enclosures: &Enclosures<'_>) -> Result<Option<String>, PostError> {
        Ok(relay_id(&self.submit(letter, enclosures).await?).filter(|id| *id != letter.id))
    }
}

/// Finds the id in a relay's acceptance, such as `Ok 0107…-000000` or `2.0.0 OK <id@host>`.
fn relay_id(reply: &str) -> Option<String> {
    let is_id =
        |id: &&str| id.len() >= MIN_RELAY_ID_LEN && id.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._+-".contains(&byte));
    let words = reply.split_whitespace().map(|word| word.trim_start_matches("id=").trim_matches(['<', '>']));
    words.filter_map(|word| word.split('@').next()).find(is_id).map(str::to_owned)
}

impl SmtpPostman {
    /// Sends a mail, and returns the server's words of acceptance.
    async fn submit(&self, letter: &Letter, enclosures: &Enclosures<'_>) -> Result<String, PostError> {
        let (recipient, message) = self.0.compose(letter, enclosures)?;
        let mut idle = self.0.idle.lock().await;
        if let Some(mut open) = idle.take() {
            match deliver(&mut open.connection, &self.0.sender.email, &recipient, &message).await {
                // Reconnect: servers close connections after some idle time or number of mails.
                Err(Failure::Session(_)) => quit(&mut open.connection).await,
                delivered => {
                    *idle = Some(open).filter(|open| !open.connection.has_broken());
                    return self.keep(&mut idle, delivered);
                }
            }
        }
        let mut connection = self.0.connect().await?;
        let delivered = deliver(&mut connection, &self.0.sender.email, &recipient, &message).await;
        if connection.has_broken() || matches!(delivered, Err(Failure::Session(_) | Failure::Lost(_))) {
            quit(&mut connection).await;
        } else {
            *idle = Some(IdleConnection { connection, used: Instant::now() });
            tokio::spawn(close_when_idle(Arc::clone(&self.0)));
        }
        delivered.map_err(PostError::from)
    }

    /// Checks that connecting and authenticating succeed. Sends no mail.
    ///
    /// # Errors
    /// [`PostError::Closed`] says why not.
    pub async fn check_connection(&self) -> Result<(), PostError> {
        quit(&mut self.0.connect().await?).await;
        Ok(())
    }

    fn keep(&self, idle: &mut Option<IdleConnection>, delivered: Result<String, Failure>) -> Result<String, PostError> {
        match (idle, &delivered) {
            (idle, Err(Failure::Lost(_))) => *idle = None,
            (Some(open), _) => open.used = Instant::now(),
            _ => {}
        }
        delivered.map_err(PostError::from)
    }
}

/// A blocked port gives no error, only silence. The numbers are in brackets, so that they are not taken for reply codes.
const fn advice_on_silence(port: u16) -> &'static str {
    match port {
        25 | 465 => "many hosting providers block this port. Try STARTTLS (port 587), or ask yours to open it",
        587 => "some hosting providers block this port. Ask yours to open it, or use a mail service that has another (often 2525)",
        _ => "check the port and its encryption, and ask your hosting provider whether it blocks the port",
    }
}

/// Closes a connection. Without a timeout, the library could wait for ever for the reply to `QUIT` and block all mail.
async fn quit(connection: &mut AsyncSmtpConnection) {
    let _ = timeout(QUIT_TIMEOUT, connection.abort()).await; // it counts as broken either way
}

/// Closes the connection once it has been idle for a while.
async fn close_when_idle(postman: Arc<Inner>) {
    loop {
        sleep(IDLE_TIMEOUT).await;
        let mut idle = postman.idle.lock().await;
        match idle.as_mut() {
            Some(open) if open.used.elapsed() < IDLE_TIMEOUT => {}
            Some(open) => {
                quit(&mut open.connection).await;
                *idle = None;
                return;
            }
            None => return,
        }
    }
}

impl Inner {
    async fn connect(&self) -> Result<AsyncSmtpConnection, PostError> {
        let (server, port) = &self.server;
        let closed = |what: &str, reason: &dyn Display| PostError::Closed(format!("{server}:{port} {what}: {reason}"));
        let work = async {
            let address = (server.as_str(), *port);
            let greeted = async {
                let connected = if self.security == Security::Tls {
                    AsyncSmtpConnection::connect_tokio1(address, None, &self.hello, self.tls.clone(), None).await
                } else {
                    let stream = TcpStream::connect(address).await.map_err(|error| closed("cannot be reached", &error))?;
                    // Nagle's algorithm would delay the end of a mail until the rest is acknowledged.
                    let _ = stream.set_nodelay(true); // a failure only adds latency
                    AsyncSmtpConnection::connect_with_transport(Box::new(stream), &self.hello).await
                };
                connected.map_err(|error| match error.status() {
                    // It has answered, and its own words say why it refuses.
                    Some(_) => PostError::Closed(format!("{server}:{port}: {}", reply_text(&error))),
                    None => closed("cannot be reached", &error),
                })
            };
            let greeted = timeout(GREETING_TIMEOUT, greeted).await;
            let mut connection = greeted.map_err(|_| closed("does not answer", &advice_on_silence(*port)))??;
            if let Some(tls) = self.tls.clone().filter(|_| self.security == Security::Starttls) {
                let secured = connection.starttls(tls, &self.hello).await;
                secured.map_err(|error| closed("offers no secure connection", &error))?;
            }
            // Never send credentials or mail in clear by mistake.
            if self.security != Security::None && !connection.is_encrypted() {
                return Err(closed("offers no secure connection", &"it is not encrypted"));
            }
            if let Some(login) = &self.login {
                sign_in(&mut connection, login).await.map_err(|reason| closed("does not let us sign in", &reason))?;
            }
            Ok(connection)
        };
        timeout(CONNECT_TIMEOUT, work).await.unwrap_or_else(|_| Err(closed("cannot be reached", &"it takes too long")))
    }

    fn compose(&self, letter: &Letter, enclosures: &Enclosures<'_>) -> Result<(Address, String), PostError> {
        let unusable = |error: &dyn Display| format!("`{}` cannot be written to: {error}", letter.address);
        let recipient = in_ascii(&letter.address).ok_or_else(|| PostError::Undeliverable(unusable(&"it is no mail address")))?;
        let name = Some(one_line(&letter.name)).filter(|name| !name.is_empty());
        let id = format!("<{}@{}>", letter.id, self.sender.email.domain());
        // Given an envelope, the builder does not parse the recipient again.
        let envelope = Envelope::new(None, vec![recipient.clone()]).map_err(|error| PostError::Refused(unusable(&error)))?;
        let mut message = Message::builder()
            .envelope(envelope)
            .from(self.sender.clone())
            .to(Mailbox::new(name, recipient.clone()))
            .subject(literal_subject(&letter.subject))
            .message_id(Some(id.clone()));
        // Omit a `Reply-To` that would be the only reason to require SMTPUTF8.
        let may_be_wide = needs_smtputf8(&recipient);
        if let Some(address) =
            letter.reply_to.as_deref().and_then(in_ascii).filter(|address| may_be_wide || !needs_smtputf8(address))
        {
            message = message.reply_to(Mailbox::new(None, address));
        }
        let mut body = match enclosures.logo {
            None => MultiPart::alternative_plain_html(letter.text.clone(), letter.html.clone()),
            // The logo belongs to the HTML (RFC 2387), so a reader of the text is offered no attachment.
            Some(logo) => {
                let jpeg = ContentType::parse("image/jpeg").map_err(|error| PostError::Refused(unusable(&error)))?;
                let picture = Attachment::new_inline(InlineLogo::CONTENT_ID.to_owned()).body(logo.jpeg().to_vec(), jpeg);
                let html = MultiPart::related().singlepart(SinglePart::html(logo.shown_in(&letter.html))).singlepart(picture);
                MultiPart::alternative().singlepart(SinglePart::plain(letter.text.clone())).multipart(html)
            }
        };
        if let Some(entry) = enclosures.calendar {
            let kind = ContentType::parse(entry.content_type()).map_err(|error| PostError::Refused(unusable(&error)))?;
            let file = Attachment::new(CalendarEntry::FILE_NAME.to_owned()).body(entry.as_str().to_owned(), kind);
            body = MultiPart::mixed().multipart(body).singlepart(file);
        }
        let mut message = message.multipart(body).map_err(|error| PostError::Refused(unusable(&error)))?;
        // Suppress out-of-office replies (RFC 3834).
        let automatic = HeaderName::new_from_ascii_str("Auto-Submitted");
        message.headers_mut().insert_raw(HeaderValue::new(automatic, "auto-generated".to_owned()));
        message.headers_mut().insert_raw(HeaderValue::new(HeaderName::new_from_ascii_str(ID_HEADER), id));
        let content = String::from_utf8(message.formatted()).map_err(|error| PostError::Refused(unusable(&error)))?;
        Ok((recipient, content))
    }
}

/// Returns a subject that mail programs show as it was typed.
///
/// They decode whatever looks like an encoded word, so such text must itself be encoded (RFC 2047, 7). `lettre` does that for
/// names, but in a subject it encodes only what is not ASCII.
fn literal_subject(subject: &str) -> String {
    let subject = one_line(subject);
    if !subject.contains("=?") {
        return subject;
    }
    let mut words = Vec::new();
    let mut rest = subject.as_str();
    while !rest.is_empty() {
        let (word, after) = rest.split_at(rest.floor_char_boundary(MAX_WORD_BYTES));
        words.push(format!("=?utf-8?b?{}?=", BASE64.encode(word.as_bytes())));
        rest = after;
    }
    words.join(" ")
}

async fn sign_in(connection: &mut AsyncSmtpConnection, login: &Login) -> Result<(), String> {
    let entered = match login {
        Login::Password { user, password } => {
            connection.auth(DEFAULT_MECHANISMS, &Credentials::new(user.clone(), password.to_string())).await
        }
        Login::Token { user, tokens } => {
            let credentials = Credentials::new(user.clone(), tokens.access().await?.to_string());
            let command = Auth::new(Mechanism::Xoauth2, credentials, None).map_err(|error| error.to_string())?;
            let mut answer = connection.command(command).await;
            // Gmail refuses with a challenge, and says so in words only after an empty line.
            if answer.as_ref().is_ok_and(|answer| answer.has_code(334)) {
                answer = connection.command("\r\n").await;
            }
            if answer.is_err() {
                tokens.forget().await;
            }
            answer
        }
    };
    entered.map(drop).map_err(|error| reply_text(&error))
}

/// Why a mail was not delivered.
enum Failure {
    /// The server rejected the session or the sender, not the recipient.
    Session(String),
    /// The server rejected this mail permanently.
    Refused(String),
    /// The server rejected the recipient's address permanently.
    Address(String),
    /// The server deferred the recipient or the mail.
    Later(String),
    /// The connection broke when the mail was on its way.
    Lost(String),
}

impl From<Failure> for PostError {
    fn from(failure: Failure) -> Self {
        match failure {
            Failure::Session(reason) => Self::Closed(reason),
            Failure::Refused(reason) => Self::Refused(reason),
            Failure::Address(reason) => Self::Undeliverable(reason),
            Failure::Later(reason) | Failure::Lost(reason) => Self::Later(reason),
        }
    }
}

type SmtpError = lettre::transport::smtp::Error;

/// Returns the server's reply code and text.
fn reply_text(error: &SmtpError) -> String {
    match (error.status(), std::error::Error::source(error)) {
        (Some(code), Some(words)) => one_line(&format!("{code} {words}")),
        _ => one_line(&error.to_string()),
    }
}

/// Reply codes about the session, such as a demand to authenticate or encrypt (RFC 4954, 6).
const SESSION_ERROR_CODES: [&str; 5] = ["530", "534", "535", "538", "421"];

/// Whether a rejection concerns the recipient's address, rather than the sender, size or content (RFC 3463).
fn is_about_address(reason: &str, answers_recipient: bool) -> bool {
    // After the mail itself, words such as "invalid address" may be about its headers.
    (answers_recipient || reason.contains(" 5.1.")) && Cause::of(reason) == Cause::Address
}

fn classify(error: &SmtpError, answers_recipient: bool) -> Failure {
    let code = error.status().map(|code| code.to_string()).unwrap_or_default();
    match reply_text(error) {
        reason if SESSION_ERROR_CODES.contains(&code.as_str()) => Failure::Session(reason),
        reason if error.is_permanent() && is_about_address(&reason, answers_recipient) => Failure::Address(reason),
        reason if error.is_permanent() => Failure::Refused(reason),
        reason if error.is_transient() => Failure::Later(reason),
        reason => Failure::Lost(reason),
    }
}

/// A server that is out of step would take the mail's lines for commands, or has not taken a mail that would count as sent.
fn expect_reply(reply: Result<Response, SmtpError>, severity: Severity) -> Result<Response, Failure> {
    let reply = reply.map_err(|error| classify(&error, false))?;
    if reply.code().severity != severity {
        return Err(Failure::Lost(format!("the mail server gave the unexpected reply {}", reply.code())));
    }
    Ok(reply)
}

async fn deliver(connection: &mut AsyncSmtpConnection, sender: &Address, to: &Address, message: &str) -> Result<String, Failure> {
    let work = async {
        let mut parameters = Vec::new();
        if needs_smtputf8(to) || needs_smtputf8(sender) {
            if !connection.server_info().supports_feature(Extension::SmtpUtfEight) {
                let (wide, failure): (_, fn(String) -> Failure) =
                    if needs_smtputf8(sender) { (sender, Failure::Session) } else { (to, Failure::Address) };
                return Err(failure(format!(
                    "`{wide}` has letters before the @ that this mail server does not take (it has no SMTPUTF8): use another address"
                )));
            }
            parameters = vec![MailParameter::SmtpUtfEight, MailParameter::Body(MailBodyParameter::EightBitMime)];
        }
        let opened = connection.command(Mail::new(Some(sender.clone()), parameters)).await;
        opened.map_err(|error| Failure::Session(reply_text(&error)))?;
        let sent = async {
            connection.command(Rcpt::new(to.clone(), Vec::new())).await.map_err(|error| classify(&error, true))?;
            expect_reply(connection.command(Data).await, Severity::PositiveIntermediate)?;
            expect_reply(connection.message(message.as_bytes()).await, Severity::PositiveCompletion)
        };
        let failure = match sent.await {
            Ok(accepted) => return Ok(accepted.message().collect::<Vec<_>>().join(" ")),
            Err(failure) => failure,
        };
        // Reset the session for the next mail.
        let is_over = matches!(failure, Failure::Refused(_) | Failure::Address(_) | Failure::Later(_));
        if is_over && connection.command(Rset).await.is_err() {
            quit(connection).await;
        }
        Err(failure)
    };
    timeout(REPLY_TIMEOUT, work).await.unwrap_or_else(|_| Err(Failure::Lost("the mail server does not answer".to_owned())))
}

#[cfg(test)]
mod tests {
    use std::path::PathBuf;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn silence_is_explained_before_a_browser_gives_up() {
        let silent = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let settings = SmtpSettings { port: Some(silent.local_addr().unwrap().port()), ..settings("none", "127.0.0.1") };
        let (postman, begun) = (SmtpPostman::new(&settings).unwrap(), Instant::now());
        let reason = postman.check_connection().await.unwrap_err().to_string();
        assert!(reason.contains("hosting provider") && begun.elapsed() < Duration::from_secs(30), "{reason}");
        assert!(advice_on_silence(465).contains("587"));
        for advice in [465, 587, 2525].map(advice_on_silence) {
            assert_eq!((Cause::of(advice), crate::cause::codes_in(advice)), (Cause::Other, String::new()), "{advice}");
        }
    }

    #[tokio::test]
    async fn a_greeting_that_refuses_is_quoted() {
        use tokio::io::AsyncWriteExt as _;

        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let postman = SmtpPostman::new(&SmtpSettings { port: Some(port), ..settings("none", "127.0.0.1") }).unwrap();
        let greeted = tokio::spawn(async move { postman.check_connection().await });
        let (mut server, _) = listener.accept().await.unwrap();
        server.write_all(b"554 5.7.1 No service\r\n").await.unwrap();
        assert_eq!(greeted.await.unwrap().unwrap_err().to_string(), format!("127.0.0.1:{port}: 554 5.7.1 No service"));
    }

    fn settings(security: &str, server: &str) -> SmtpSettings {
        let text = format!(r#"{{"server":"{server}","security":"{security}","sender":"Club <votes@example.org>"}}"#);
        serde_json::from_str(&text).unwrap()
    }

    fn check(settings: &SmtpSettings) -> Result<(), SmtpSettingsError> {
        SmtpPostman::new(settings).map(drop)
    }

    #[test]
    fn only_this_machine_is_spoken_to_in_clear() {
        for here in ["localhost", "127.0.0.1", "::1"] {
            check(&settings("none", here)).unwrap();
        }
        for elsewhere in ["mail.example.org", "192.0.2.1", "localhost.example.org"] {
            assert!(matches!(check(&settings("none", elsewhere)), Err(SmtpSettingsError::InClear(_))), "{elsewhere}");
            check(&settings("tls", elsewhere)).unwrap();
            check(&settings("starttls", elsewhere)).unwrap();
        }
    }

    #[test]
    fn an_address_that_takes_no_mail_is_told_from_other_refusals() {
        for reason in
            ["550 5.1.1 no such user", "550 No such user here", "553 5.1.3 bad address", "550 5.4.1 Recipient address rejected"]
        {
            assert!(is_about_address(reason, true), "{reason}");
        }
        assert!(is_about_address("550 5.1.1 no such user", false), "some look only after the mail");
        for reason in [
            "554 5.7.1 your server is on a list",
            "550 5.7.1 relaying denied",
            "552 5.2.2 mailbox full",
            "550 5.1.8 bad sender",
            "552 too large",
        ] {
            assert!(!is_about_address(reason, true), "{reason}");
        }
        assert!(!is_about_address("550 this looks like spam", false));
    }

    #[test]
    fn a_relays_own_id_is_found_in_its_reply() {
        let id = "0107aa11bb22cc33-1a2b3c4d-0000-4000-8000-000000000001-000000";
        for reply in [format!("Ok {id}"), format!("2.0.0 OK <{id}@relay.example.org> [Hostname=relay.example.org]")] {
            assert_eq!(relay_id(&reply).as_deref(), Some(id));
        }
        assert_eq!(relay_id("2.0.0 Ok: queued as 4F2A91C0"), None);
    }

    fn letter(name: &str, subject: &str) -> Letter {
        Letter {
            name: name.to_owned(),
            address: "ada@example.org".to_owned(),
            reply_to: None,
            subject: subject.to_owned(),
            text: "Hello".to_owned(),
            html: "<p>Hello</p>".to_owned(),
            id: "1".to_owned(),
        }
    }

    fn composed(name: &str, subject: &str, calendar: Option<&CalendarEntry>) -> String {
        let postman = SmtpPostman::new(&settings("none", "127.0.0.1")).unwrap();
        postman.0.compose(&letter(name, subject), &Enclosures::new(None, calendar)).unwrap().1
    }

    #[test]
    fn text_that_looks_encoded_arrives_as_it_was_typed() {
        let name = "=?utf-8?q?X?=";
        let long = format!("Wahl =?utf-8?b?WA==?= {}", "für 5 € ".repeat(20).trim_end());
        for subject in ["Board", "=?utf-8?q?X?=", "Vote on a=?utf-8?q?X?=b today", long.as_str()] {
            let mail = composed(name, subject, None);
            let read = mail_parser::MessageParser::default().parse(mail.as_bytes()).unwrap();
            assert_eq!(read.subject(), Some(subject), "{mail}");
            assert_eq!(read.to().unwrap().first().unwrap().name(), Some(name), "{mail}");
            assert!(mail.lines().filter(|line| line.contains("=?")).all(|line| line.len() <= 76), "{mail}");
        }
    }

    #[test]
    fn a_calendar_entry_is_sent_with_its_own_method() {
        for method in ["PUBLISH", "CANCEL"] {
            let entry = CalendarEntry::new(format!("BEGIN:VCALENDAR\r\nMETHOD:{method}\r\nEND:VCALENDAR\r\n"));
            let mail = composed("Ada", "Annual meeting", Some(&entry));
            assert!(mail.contains(&format!("method={method}")), "{mail}");
        }
    }

    #[test]
    fn a_domain_with_an_underscore_is_left_to_the_mail_server() {
        let postman = SmtpPostman::new(&settings("none", "127.0.0.1")).unwrap();
        let letter = Letter { address: "ann@my_club.org".to_owned(), ..letter("Ann", "Board") };
        let (recipient, mail) = postman.0.compose(&letter, &Enclosures::new(None, None)).unwrap();
        assert_eq!(recipient.to_string(), "ann@my_club.org");
        assert!(mail.contains("To: Ann <ann@my_club.org>"), "{mail}");
        assert_eq!(in_ascii("ann@my_club.org>\r\nRSET"), None);
    }

    #[test]
    fn domains_are_written_in_ascii() {
        let address = |text: &str| in_ascii(text).map(|address| address.to_string());
        assert_eq!(address("post@müller.example").as_deref(), Some("post@xn--mller-kva.example"));
        assert_eq!(address("müller@example.org").as_deref(), Some("müller@example.org"));
        assert_eq!(address("müller"), None);
        check(&SmtpSettings { sender: "Club <post@müller.example>".into(), ..settings("tls", "mail.example.org") }).unwrap();
    }

    #[test]
    fn what_is_missing_is_said() {
        let good = settings("tls", "mail.example.org");
        let wrong = |settings: SmtpSettings| check(&settings).unwrap_err().to_string();
        assert!(wrong(SmtpSettings { sender: "Club".into(), ..good.clone() }).contains("`Club` is not a sender"));
        assert!(wrong(SmtpSettings { user: Some("club".into()), ..good.clone() }).contains("belong together"));
        let file = PathBuf::from("/no/such/file");
        let user = Some("club".to_owned());
        assert!(wrong(SmtpSettings { user, password_file: Some(file.clone()), ..good.clone() }).contains("/no/such/file"));
        assert!(wrong(SmtpSettings { ca_file: Some(file), ..good }).contains("/no/such/file"));
    }

    #[tokio::test]
    async fn a_server_that_falls_silent_holds_no_mail_up() {
        use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader};

        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = Some(listener.local_addr().unwrap().port());
        let postman = SmtpPostman::new(&SmtpSettings { port, ..settings("none", "127.0.0.1") }).unwrap();
        let greeted = tokio::spawn(async move { postman.check_connection().await });
        let (mut server, mut heard) = (BufReader::new(listener.accept().await.unwrap().0), String::new());
        for line in ["220 here\r\n", "250 here\r\n"] {
            server.write_all(line.as_bytes()).await.unwrap();
            server.read_line(&mut heard).await.unwrap();
        }
        assert!(heard.ends_with("QUIT\r\n"), "{heard}");
        tokio::time::pause();
        timeout(REPLY_TIMEOUT, greeted).await.unwrap().unwrap().unwrap();
    }
}

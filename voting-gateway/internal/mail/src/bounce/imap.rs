//! Fetches bounces over IMAP (RFC 3501).
//!
//! The mailbox is also a person's. So it is opened read-only, nothing is marked or moved, and only the headers of a message are
//! fetched unless they are those of a report.

use std::fmt::{self, Debug, Display};
use std::sync::Arc;
use std::time::Duration;

use async_imap::error::Error as ImapError;
use async_imap::types::Fetch;
use async_imap::{Authenticator, Client, Session};
use futures_util::TryStreamExt as _;
use serde::{Deserialize, Serialize};
use tokio::io::{AsyncRead, AsyncWrite};
use tokio::net::TcpStream;
use tokio::time::timeout;
use tokio_rustls::TlsConnector;
use tokio_rustls::rustls::ClientConfig;
use tokio_rustls::rustls::pki_types::ServerName;
use voting_core::time::Timestamp;
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_settings::Security;

use super::BATCH_LEN;
use super::report::{MAX_BYTES, Report};
use crate::account::{Endpoint, Login, SmtpSettingsError};
use crate::one_line;

/// How long signing in may take, and how long a whole batch.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(25);
const READ_TIMEOUT: Duration = Duration::from_secs(5 * 60);
/// How far back the first look goes. A person's mailbox may hold years of mail.
const LOOK_BACK: Duration = Duration::from_secs(14 * 24 * 3_600);

trait Stream: AsyncRead + AsyncWrite + Unpin + Send + Debug {}
impl<T: AsyncRead + AsyncWrite + Unpin + Send + Debug> Stream for T {}
type Connection = Session<Box<dyn Stream>>;

/// How far a folder has been read.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Position {
    /// A hash of the server, the user and the folder.
    mailbox: String,
    /// UIDVALIDITY: the server changes it when it numbers the messages afresh.
    validity: u32,
    last_uid: u32,
}

pub struct Batch {
    pub reports: Vec<Vec<u8>>,
    /// To be stored once the reports are processed.
    pub position: Position,
    pub has_more: bool,
}

/// A folder on an IMAP server.
pub struct Mailbox {
    endpoint: Endpoint,
    tls: Option<Arc<ClientConfig>>,
    login: Login,
    folder: String,
}

impl Display for Mailbox {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.endpoint.server, self.endpoint.port)
    }
}

impl Mailbox {
    pub fn new(endpoint: Endpoint, login: Login, folder: Option<&str>) -> Result<Self, SmtpSettingsError> {
        let tls = (endpoint.security != Security::None).then(|| endpoint.tls_config().map(Arc::new)).transpose()?;
        Ok(Self { endpoint, tls, login, folder: folder.unwrap_or("INBOX").to_owned() })
    }

    /// Checks that the folder can be opened.
    pub async fn check(&self) -> Result<(), String> {
        let (mut session, _) = self.open().await?;
        let _ = timeout(CONNECT_TIMEOUT, session.logout()).await; // the check has passed
        Ok(())
    }

    /// Fetches the reports among the next messages after `before`.
    pub async fn read(&self, before: Option<&Position>, now: Timestamp) -> Result<Batch, String> {
        let (mut session, folder) = self.open().await?;
        let mailbox = sha256_hex(&format!("{self} {} {}", self.login.user(), self.folder));
        let validity = folder.uid_validity.unwrap_or_default();
        let known = before.filter(|before| before.mailbox == mailbox && before.validity == validity).map(|before| before.last_uid);
        let work = async {
            let query = known.map_or_else(
                || format!("SINCE {}", date(now.saturating_sub(LOOK_BACK))),
                |uid| format!("UID {}:*", uid.saturating_add(1)),
            );
            // A range with `*` always includes the newest message.
            let found = if folder.exists == 0 { Default::default() } else { session.uid_search(query).await? };
            let mut uids: Vec<u32> = found.into_iter().filter(|uid| Some(*uid) > known).collect();
            uids.sort_unstable();
            let has_more = uids.len() > BATCH_LEN;
            uids.truncate(BATCH_LEN);
            let headers = fetch(&mut session, &uids, "BODY.PEEK[HEADER]").await?;
            let is_report = |fetched: &&Fetch| fetched.header().is_some_and(Report::is_announced_by);
            let wanted: Vec<u32> = headers.iter().filter(is_report).filter_map(|fetched| fetched.uid).collect();
            let messages = fetch(&mut session, &wanted, &format!("BODY.PEEK[]<0.{MAX_BYTES}>")).await?;
            // The library takes a lost connection for the end of a list, so only a further answer proves that nothing is missing.
            session.noop().await?;
            let _ = session.logout().await; // everything has arrived
            let newest = folder.uid_next.unwrap_or_default().saturating_sub(1);
            let last_uid = uids.last().copied().or(known).unwrap_or(newest);
            let reports = messages.iter().filter_map(|fetched| fetched.body().map(<[u8]>::to_vec)).collect();
            Ok::<_, ImapError>(Batch { reports, position: Position { mailbox, validity, last_uid }, has_more })
        };
        let read = timeout(READ_TIMEOUT, work).await.map_err(|_| self.failure("cannot be read", &"it takes too long"))?;
        read.map_err(|error| self.failure("cannot be read", &words(&error)))
    }

    fn failure(&self, what: &str, reason: &dyn Display) -> String {
        one_line(&format!("{self} {what}: {reason}"))
    }

    async fn open(&self) -> Result<(Connection, async_imap::types::Mailbox), String> {
        let work = async {
            let client = self.connect().await?;
            let entered = match &self.login {
                Login::Password { user, password } => client.login(user, password.as_str()).await,
                Login::Token { user, tokens } => {
                    let token = tokens.access().await?;
                    let response = format!("user={user}\x01auth=Bearer {}\x01\x01", token.as_str());
                    let entered = client.authenticate("XOAUTH2", OneResponse(response)).await;
                    if entered.is_err() {
                        tokens.forget().await;
                    }
                    entered
                }
            };
            let mut session = entered.map_err(|(error, _)| self.failure("does not let us sign in", &words(&error)))?;
            let opened = session.examine(in_utf7(&self.folder)).await;
            let folder =
                opened.map_err(|error| self.failure(&format!("cannot open the folder `{}`", self.folder), &words(&error)))?;
            if folder.uid_validity.is_none() {
                return Err(self.failure("cannot be read", &"it does not number its messages"));
            }
            Ok((session, folder))
        };
        timeout(CONNECT_TIMEOUT, work).await.unwrap_or_else(|_| Err(self.failure("cannot be reached", &"it takes too long")))
    }

    async fn connect(&self) -> Result<Client<Box<dyn Stream>>, String> {
        let Endpoint { server, port, security, .. } = &self.endpoint;
        let unreachable = |error: std::io::Error| self.failure("cannot be reached", &error);
        let mut stream: Box<dyn Stream> = Box::new(TcpStream::connect((server.as_str(), *port)).await.map_err(unreachable)?);
        if *security == Security::Tls {
            stream = self.secure(stream).await?;
        }
        let mut client = Client::new(stream);
        client.read_response().await.map_err(unreachable)?; // the greeting
        if *security != Security::Starttls {
            return Ok(client);
        }
        let agreed = client.run_command_and_check_ok("STARTTLS", None).await;
        agreed.map_err(|error| self.failure("offers no secure connection", &words(&error)))?;
        Ok(Client::new(self.secure(client.into_inner()).await?))
    }

    async fn secure(&self, stream: Box<dyn Stream>) -> Result<Box<dyn Stream>, String> {
        let insecure = |error: String| self.failure("offers no secure connection", &error);
        let name = ServerName::try_from(self.endpoint.server.clone()).map_err(|error| insecure(error.to_string()))?;
        let config = self.tls.clone().ok_or_else(|| insecure("TLS is not set up".to_owned()))?;
        Ok(Box::new(TlsConnector::from(config).connect(name, stream).await.map_err(|error| insecure(error.to_string()))?))
    }
}

/// Answers the first challenge. A second one only explains a refusal, and wants an empty answer.
struct OneResponse(String);

impl Authenticator for OneResponse {
    type Response = String;

    fn process(&mut self, _: &[u8]) -> String {
        std::mem::take(&mut self.0)
    }
}

async fn fetch(session: &mut Connection, uids: &[u32], part: &str) -> Result<Vec<Fetch>, ImapError> {
    if uids.is_empty() {
        return Ok(Vec::new());
    }
    let set = uids.iter().map(u32::to_string).collect::<Vec<_>>().join(",");
    session.uid_fetch(set, format!("(UID {part})")).await?.try_collect().await
}

/// Returns the server's words, which the library wraps in a dump of its own structures.
fn words(error: &ImapError) -> String {
    let text = error.to_string();
    let quoted = text.rsplit_once("Some(\"").and_then(|(_, rest)| rest.rsplit_once("\")"));
    quoted.map_or_else(|| text.clone(), |(words, _)| words.to_owned())
}

fn date(at: Timestamp) -> String {
    let millis = i64::try_from(at.as_millis()).unwrap_or_default();
    chrono::DateTime::from_timestamp_millis(millis).unwrap_or_default().format("%d-%b-%Y").to_string()
}

/// Encodes the name of a folder (RFC 3501, 5.1.3).
fn in_utf7(name: &str) -> String {
    let letters: Vec<char> = name.chars().collect();
    let encode = |run: &[char]| {
        let text = String::from_iter(run);
        if text.is_ascii() {
            return text.replace('&', "&-");
        }
        let bytes: Vec<u8> = text.encode_utf16().flat_map(u16::to_be_bytes).collect();
        format!("&{}-", data_encoding::BASE64_NOPAD.encode(&bytes).replace('/', ","))
    };
    letters.chunk_by(|one, next| one.is_ascii() == next.is_ascii()).map(encode).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_and_dates_are_written_as_imap_wants_them() {
        assert_eq!(in_utf7("Rückläufer & Co"), "R&APw-ckl&AOQ-ufer &- Co");
        assert_eq!(date("2030-01-07T10:00:00Z".parse().unwrap()), "07-Jan-2030");
    }
}

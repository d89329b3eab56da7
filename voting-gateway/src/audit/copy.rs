//! An auditor's copy of a gateway's log. It only ever grows, so it shows if the gateway's log was changed or cut short.

use std::path::{Path, PathBuf};

use thiserror::Error;
use voting_client::error::StorageError;
use voting_client::{Client, files};
use voting_core::Canonical as _;
use voting_core::board::{CheckpointError, SignedCheckpoint};
use voting_core::epoch::Genesis;

use super::{Chain, ChainError, Summary, head_of};

/// The largest page that a gateway returns.
const PAGE_LEN: u64 = 1_000;
/// Behind a proxy, another gateway may answer. The same request is then repeated, up to this many times in a row.
const MAX_OTHER_ANSWERS: u32 = 20;

/// A log in a file, with its signed head [beside it](head_of).
#[derive(Debug, Clone)]
pub struct LogCopy(PathBuf);

/// Why a copy was not updated, or does not hold.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum LogCopyError {
    /// A request to the gateway failed.
    #[error(transparent)]
    Client(#[from] voting_client::Error),
    /// A file cannot be used.
    #[error(transparent)]
    Storage(#[from] StorageError),
    /// The log is missing.
    #[error("{} is not there", .0.display())]
    NoLog(PathBuf),
    /// A signed head is missing.
    #[error("{} is missing, so the log's length cannot be checked", .0.display())]
    NoHead(PathBuf),
    /// The lines and the heads do not fit together.
    #[error("the audit log of {place} is not valid: {source}")]
    Invalid {
        /// The gateway's address, or the file.
        place: String,
        /// What is wrong.
        source: Box<ChainError>,
    },
    /// Only other gateways of the network answered. Each has its own log.
    #[error("this is a copy of the log of `{expected}`, but `{actual}` answered")]
    OtherGateway {
        /// The gateway whose log is being copied.
        expected: String,
        /// The gateway that answered last.
        actual: String,
    },
}

impl LogCopy {
    /// Names the file, which need not exist yet.
    #[must_use]
    pub fn new(file: impl Into<PathBuf>) -> Self {
        Self(file.into())
    }

    /// Fetches the new lines, and appends them if they continue the copy.
    ///
    /// # Errors
    /// [`LogCopyError::Invalid`] if they do not, or [`LogCopyError::OtherGateway`]. The copy then stays as it was.
    pub async fn update(&self, client: &Client) -> Result<Summary, LogCopyError> {
        let genesis = client.genesis().await?;
        let mut text = files::read(&self.0)?.unwrap_or_default();
        let mut heads = if text.is_empty() { Vec::new() } else { vec![read_head(&head_of(&self.0))?] };
        let mut lines = text.iter().filter(|byte| **byte == b'\n').count() as u64;
        let mut gateway = heads.first().and_then(|head| gateway_of(head, &genesis));
        let mut other_answers = 0;
        let newest = loop {
            let page = client.audit_log(lines, PAGE_LEN).await?;
            let head = parse_head(&page.head).map_err(invalid(client.address()))?;
            if let Some(actual) = gateway_of(&head, &genesis) {
                let expected = gateway.get_or_insert_with(|| actual.clone());
                if actual != *expected {
                    other_answers += 1;
                    if other_answers == MAX_OTHER_ANSWERS {
                        return Err(LogCopyError::OtherGateway { expected: expected.clone(), actual });
                    }
                    continue;
                }
            }
            other_answers = 0;
            lines += page.lines.len() as u64;
            page.lines.iter().for_each(|line| text.extend_from_slice(format!("{line}\n").as_bytes()));
            if page.lines.is_empty() || lines >= page.size {
                break page.head;
            }
        };
        heads.push(parse_head(&newest).map_err(invalid(client.address()))?);
        let summary = check(&text, &heads, &genesis).map_err(invalid(client.address()))?;
        files::write(&self.0, &text)?;
        files::write(&head_of(&self.0), newest.as_bytes())?;
        Ok(summary)
    }

    /// Verifies the copy, or a gateway's own file, against its head and any older ones. This needs no server.
    ///
    /// # Errors
    /// [`LogCopyError`] naming the file.
    pub fn verify(&self, genesis: &Genesis, older_heads: &[PathBuf]) -> Result<Summary, LogCopyError> {
        let text = files::read(&self.0)?.ok_or_else(|| LogCopyError::NoLog(self.0.clone()))?;
        let own = head_of(&self.0);
        let heads = older_heads.iter().chain([&own]).map(|path| read_head(path)).collect::<Result<Vec<_>, _>>()?;
        check(&text, &heads, genesis).map_err(invalid(self.0.display()))
    }
}

/// Verifies a log against signed heads, which must all come from a gateway of this network.
fn check(text: &[u8], heads: &[SignedCheckpoint], genesis: &Genesis) -> Result<Summary, ChainError> {
    let prefix = origin_prefix(genesis);
    if let Some(other) = heads.iter().map(|head| &head.checkpoint().origin).find(|origin| !origin.starts_with(&prefix)) {
        return Err(ChainError::OtherLog { actual: other.clone(), expected: format!("{prefix}…") });
    }
    let officers: Vec<_> = genesis.officers.iter().map(|officer| officer.key).collect();
    Chain::verify(text, heads, &officers, |_, _| {}).map(|(_, summary)| summary)
}

fn origin_prefix(genesis: &Genesis) -> String {
    format!("voting/{}/audit/", genesis.digest())
}

/// Returns the gateway that a head names, unless it belongs to another network.
fn gateway_of(head: &SignedCheckpoint, genesis: &Genesis) -> Option<String> {
    head.checkpoint().origin.strip_prefix(&origin_prefix(genesis)).map(str::to_owned)
}

fn read_head(path: &Path) -> Result<SignedCheckpoint, LogCopyError> {
    let bytes = files::read(path)?.ok_or_else(|| LogCopyError::NoHead(path.to_owned()))?;
    let text = String::from_utf8(bytes).map_err(|error| StorageError::damaged(path, error))?;
    parse_head(&text).map_err(invalid(path.display()))
}

fn parse_head(text: &str) -> Result<SignedCheckpoint, ChainError> {
    text.parse().map_err(|error: CheckpointError| error.into())
}

fn invalid(place: impl ToString) -> impl FnOnce(ChainError) -> LogCopyError {
    move |error| LogCopyError::Invalid { place: place.to_string(), source: Box::new(error) }
}

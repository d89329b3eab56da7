//! Backups, and the continuous [copy] of a server.
//!
//! In a network of several machines the ledgers replicate each other, so a backup has only what the store holds: accounts, rolls,
//! teams, keys and mail delivery records. A server in one process has all its ledgers on one disk. Its backups also have the ledger,
//! once, and the audit log.
//!
//! ```text
//!  create:         store ──▶ temporary file ──▶ fsync ──▶ FILE
//!  restore:        FILE ──▶ verify all of it ──▶ write missing values ──▶ recompute the rolls' totals
//!  Moment::write:  store, chains and audit log at one moment ──▶ FILE
//!  Rebuild:        FILE ──▶ ledgers, audit log, store ──▶ record the restore
//!  moving:         a stopped server's folder and settings ──▶ FILE ──▶ another machine
//!  schedule:       write a FILE at each interval, then delete the oldest
//! ```
//!
//! | key of the class `account` | in a backup |
//! |---|---|
//! | `accounts:H` `user:…` | yes, with second factors and identities at providers |
//! | `files:H` `file:…`, `part:…` | yes: photos, statements and PDFs |
//! | `identity:H` | no: derived from the accounts |
//! | `audiences` `election:E` | yes: the groups and people that make up an election's audiences |
//! | `member-list` `part:…`, `summary` | yes: the member list |
//! | `roll:E:H` `voter:…` | yes, including drafts |
//! | `roll:E:H` `letters` | yes: the letters that were sent |
//! | `roll:E:H` `count` | no: recomputed from the voters |
//! | `roll:E` | of a whole server: a pending change of the roll, and requests that need a second person |
//! | `rolls` `election:E` | no: derived from the rolls |
//! | `secrets` `election:E` | yes: the encrypted secret of an election's pseudonyms and access codes |
//! | `teams` `election:E` | yes |
//! | `trustee` `key:…`, `order:E` | yes: the server's encrypted keys as a trustee, and the orders to count |
//! | `mail:E` `mailing:…`, `voter:…`, `settings`, `mail` `told:E` | yes, so that nobody gets a mail twice |
//! | `mail` `server:…` | yes: the mail account, with its secrets encrypted, and its state |
//! | `trustee-mail` `election:E` | yes: trustees' addresses, and the mails that they have had |
//! | other keys of `mail:E`, `mail` and `trustee-mail` | no: queued mails may have been sent since |
//! | `session:…`, `access:…`, `tokens:…`, `ticket:…`, `approval:…`, `provider:…` | no: people sign in again, and a stolen backup opens no session |
//!
//! The backup of a store is not a snapshot: it may miss concurrent writes, although each value is complete. The checksum detects
//! accidents, not tampering, and backups are not encrypted, so protect them like keys.

mod check;
pub mod copy;
mod create;
pub(crate) mod erased;
mod file;
mod item;
mod moment;
pub mod moving;
mod note;
mod rebuild;
mod records;
mod restore;
#[cfg(feature = "testing")]
pub(crate) mod samples;
pub mod schedule;
#[cfg(unix)]
pub mod socket;
mod target;
mod watched;

use std::io;
use std::path::{Path, PathBuf};

use serde::Serialize;
use thiserror::Error;
use voting_cluster::embedded::EmbeddedError;
use voting_core::codec::Canonical as _;
use voting_core::epoch::Genesis;
use voting_core::ids::{Digest, ElectionId, Height, PartitionId};
use voting_core::seams::{LedgerError, StoreError, StoreKey};
use voting_core::time::Timestamp;

use self::item::Extent;
use crate::access::teams;
use crate::audit::TrailError;
use crate::elections::custody;
use crate::erasure::storage as retention;
use crate::files::storage as files;
use crate::keyring;
use crate::mail::backup as mail;
use crate::members::storage as members;
use crate::store::BUCKETS;
use crate::{accounts, roll};

pub use create::create;
#[cfg(feature = "testing")]
pub(crate) use file::verify_bytes;
pub use file::{FORMAT, SERVER_VERSION, VERSION, verify, verify_server};
pub use item::ChainEnd;
pub use moment::{Moment, Source};
pub use rebuild::{Rebuild, Rebuilt};
pub use restore::{Options, RestoreSummary, restore};
pub use target::{Location, NetworkStore, OpenError};

/// The audit log in the data folder of a server in one process.
pub const AUDIT_FILE: &str = "audit.jsonl";
/// The name of that server's gateway, which its audit log bears.
pub const AUDIT_NAME: &str = "gateway";
/// That server's genesis and keys.
pub(crate) const IDENTITY_FILE: &str = "identity.json";
/// The file of a data folder that holds accounts, rolls and sessions.
const STORE_FILE: &str = "store.redb";

/// The network and the time that a backup belongs to.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Metadata {
    /// Name of the network.
    pub network: String,
    /// Digest of its genesis: a backup is restored into this network only.
    pub genesis: Digest,
    /// When the backup started.
    pub created_at: Timestamp,
    /// The ledger's height at that time, if known. For information only.
    pub height: Option<Height>,
}

impl Metadata {
    fn of_server(genesis: &Genesis, created_at: Timestamp, extent: &Extent) -> Self {
        let height = Some(extent.height(PartitionId::MAIN));
        Self { network: genesis.network.clone(), genesis: genesis.digest(), created_at, height }
    }
}

#[allow(deprecated)]
pub use crate::deprecated::About;

#[allow(deprecated)]
pub use crate::deprecated::Restored;

/// A summary of a backup's contents.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Summary {
    /// Name of the network.
    pub network: String,
    /// Digest of its genesis.
    pub genesis: Digest,
    /// When the backup started.
    pub created_at: Timestamp,
    /// The ledger's height at that time, if known.
    pub height: Option<Height>,
    /// Number of accounts.
    pub accounts: u64,
    /// Number of elections with voters.
    pub rolls: u64,
    /// Voters on all rolls.
    pub voters: u64,
    /// Number of mailings.
    pub mailings: u64,
    /// Length of the file.
    pub bytes: u64,
    /// SHA-256 of everything before the last line, which states it.
    pub sha256: String,
}

/// A summary of a backup that may hold a whole server.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct ServerSummary {
    /// What every backup has.
    #[serde(flatten)]
    pub store: Summary,
    /// The last block of each chain. Empty if the backup has no ledger.
    pub chains: Vec<ChainEnd>,
    /// Lines of the audit log.
    pub audit_lines: u64,
}

impl ServerSummary {
    fn new(store: Summary, extent: Option<&Extent>) -> Self {
        let Extent { chains, audit_lines, .. } = extent.cloned().unwrap_or_default();
        Self { store, chains, audit_lines }
    }
}

impl From<Summary> for ServerSummary {
    fn from(store: Summary) -> Self {
        Self::new(store, None)
    }
}

/// The reason why a backup could not be created, read or restored.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum BackupError {
    /// A file or folder cannot be read or written.
    #[error("{path}: {source}")]
    File {
        /// The file or folder.
        path: PathBuf,
        /// The I/O error.
        source: io::Error,
    },
    /// The file already exists, and was not changed.
    #[error("{path} exists already")]
    Exists {
        /// The file.
        path: PathBuf,
    },
    /// The file is not a backup.
    #[error("{path}: line 1 is not that of a backup")]
    NotABackup {
        /// The file.
        path: PathBuf,
    },
    /// This program does not support the backup's format version.
    #[error("{path}: line 1 says version {found} of the format; this program reads versions up to {SERVER_VERSION}")]
    Version {
        /// The file.
        path: PathBuf,
        /// Its version.
        found: u64,
    },
    /// A backup of another network.
    #[error("{path}: line 1 names the network `{network}` with genesis {found}; this network's is {expected}")]
    OtherNetwork {
        /// The file.
        path: PathBuf,
        /// The name of the backup's network.
        network: String,
        /// Digest of that network's genesis.
        found: Digest,
        /// Digest of this network's genesis.
        expected: Digest,
    },
    /// A line is invalid.
    #[error("{path}: line {line}: {reason}")]
    Line {
        /// The file.
        path: PathBuf,
        /// The line number, from 1.
        line: u64,
        /// A description of the error.
        reason: String,
    },
    /// The last line is missing: the file was cut off.
    #[error("{path}: the file ends after line {line}, without the line that ends a backup")]
    Truncated {
        /// The file.
        path: PathBuf,
        /// The number of the last complete line, or 0.
        line: u64,
    },
    /// The checksum does not match.
    #[error("{path}: line {line} states the checksum {stated}, the lines before it have {actual}")]
    Checksum {
        /// The file.
        path: PathBuf,
        /// The last line.
        line: u64,
        /// The checksum in the last line.
        stated: String,
        /// The computed checksum.
        actual: String,
    },
    /// The file changed between verification and restore.
    #[error("{path} was changed while it was restored")]
    Changed {
        /// The file.
        path: PathBuf,
    },
    /// The store failed.
    #[error(transparent)]
    Store(#[from] StoreError),
    /// Every attempt to write a key conflicted with another writer.
    #[error("{key} was changed by others {attempts} times in a row")]
    Busy {
        /// The key.
        key: StoreKey,
        /// The number of attempts.
        attempts: u32,
    },
    /// A ledger cannot be read or written.
    #[error(transparent)]
    Ledger(#[from] LedgerError),
    /// The audit log cannot be read or written.
    #[error(transparent)]
    Audit(#[from] TrailError),
    /// The server's keys cannot be read.
    #[error(transparent)]
    Network(Box<EmbeddedError>),
    /// The store cannot be read as of one moment.
    #[error("this store has no snapshots, which a backup of the whole server needs")]
    NoSnapshots,
    /// The running server stopped sending its backup.
    #[error("the server stopped before the backup was complete")]
    BrokenOff,
    /// The data folder has ledgers that a restore would have to replace.
    #[error("{path} still has ledgers, but they cannot be used: {reason}")]
    LedgersInTheWay {
        /// The data folder.
        path: PathBuf,
        /// What is wrong with them.
        reason: String,
    },
    /// The ledger did not take the record of the restore.
    #[error("the restore could not be recorded in the election `{election}`: {reason}")]
    NotRecorded {
        /// The election's title.
        election: String,
        /// The cause.
        reason: String,
    },
}

impl From<EmbeddedError> for BackupError {
    fn from(error: EmbeddedError) -> Self {
        Self::Network(Box::new(error))
    }
}

impl BackupError {
    fn file(path: &Path) -> impl FnOnce(io::Error) -> Self + use<> {
        let path = path.to_owned();
        move |source| Self::File { path, source }
    }
}

/// The kinds of record in a backup.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum RecordKind {
    Account,
    Voter(ElectionId),
    /// Letters to voters of a roll.
    Letters(ElectionId),
    /// A pending change of a roll, or a request that needs a second person.
    RollChange,
    /// A hold, an erasure, or the retention period.
    Retention,
    Team,
    /// An election's audiences.
    Audiences,
    /// The place of the continuous copy.
    CopySetup,
    /// An election's secret, one of the server's keys as a trustee, or an order to count.
    Custody,
    /// The member list's summary, or a part of it.
    Members,
    /// The record of a photo, a statement or a PDF, or a part of it.
    File,
    /// The organisation's profile or logo.
    Organisation,
    Mailing,
    /// A delivery record, a mail setting, or trustees' addresses.
    Mail,
}

/// Classifies a key. Returns `None` if it does not belong in a backup.
fn classify(tag: &str, path: &str) -> Option<RecordKind> {
    if tag == teams::TAG {
        return teams::parse_path(path).map(|_| RecordKind::Team);
    }
    if tag == roll::audience::TAG {
        return roll::audience::is_record(path).then_some(RecordKind::Audiences);
    }
    if tag == retention::TAG {
        return retention::is_record(path).then_some(RecordKind::Retention);
    }
    if tag == keyring::TAG {
        return keyring::parse_path(path).map(|_| RecordKind::Custody);
    }
    if tag == copy::setup::record::TAG {
        return (path == copy::setup::record::PATH).then_some(RecordKind::CopySetup);
    }
    if tag == custody::TAG {
        return custody::is_record(path).then_some(RecordKind::Custody);
    }
    if tag == members::TAG {
        return (path == members::SUMMARY_PATH || members::version_of_part(path).is_some()).then_some(RecordKind::Members);
    }
    if tag == crate::organisation::TAG {
        return crate::organisation::is_record(path).then_some(RecordKind::Organisation);
    }
    if files::is_key(tag, path) {
        return Some(RecordKind::File);
    }
    if mail::is_mail(tag) {
        return mail::classify(tag, path).map(|is_mailing| if is_mailing { RecordKind::Mailing } else { RecordKind::Mail });
    }
    let hash = |prefix: &str| {
        let hash = path.strip_prefix(prefix).filter(|hash| hash.len() == 64 && hash.bytes().all(is_digit))?;
        hash.chars().next()
    };
    if let Some(digit) = hash(accounts::PATH_PREFIX) {
        return (tag == accounts::tag(digit)).then_some(RecordKind::Account);
    }
    let election: ElectionId = tag.split(':').nth(1)?.parse().ok()?;
    if tag == crate::proposals::changes_tag(election) {
        return Some(RecordKind::RollChange);
    }
    if path == roll::LETTERS_PATH {
        return BUCKETS.chars().any(|digit| tag == roll::tag(election, digit)).then_some(RecordKind::Letters(election));
    }
    (tag == roll::tag(election, hash(roll::PATH_PREFIX)?)).then_some(RecordKind::Voter(election))
}

fn is_digit(byte: u8) -> bool {
    BUCKETS.as_bytes().contains(&byte)
}

/// Runs disk I/O on a blocking thread.
async fn blocking<T: Send + 'static>(
    path: &Path,
    run: impl FnOnce() -> Result<T, BackupError> + Send + 'static,
) -> Result<T, BackupError> {
    let ran = tokio::task::spawn_blocking(run).await;
    ran.map_err(|error| BackupError::file(path)(io::Error::other(error)))?
}

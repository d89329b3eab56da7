//! What a server knows, from its own disk, about the copies that it has owned.

use std::collections::BTreeMap;
use std::fs;
use std::io::{self, ErrorKind};
use std::path::Path;
use std::time::SystemTime;

use serde::{Deserialize, Serialize};
use voting_cluster::deploy::CopySettings;
use voting_cluster::{durable, private};
use voting_core::time::Timestamp;

use crate::{BackupError, IDENTITY_FILE};

const MEMORY_FILE: &str = "owner.json";
/// While this file is there, the operator has allowed the server to take its copy.
const CONSENT_FILE: &str = "claim-copy";
/// A claim may arrive after its process has died, and many starts in a row may fail before one succeeds.
const TOKENS_KEPT: usize = 64;

/// What a person has allowed a server to do with a place. Nobody can allow it to drop a block of the copy.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Consent {
    None,
    /// To begin a new copy where the old one has vanished.
    BeginAnew,
    /// That, and to take the copy from another server.
    TakeBack,
}

impl Consent {
    pub(super) fn given_in(data: &Path) -> Self {
        if data.join(CONSENT_FILE).exists() { Self::TakeBack } else { Self::None }
    }

    /// It holds once. Months later, it must not excuse an unmounted share.
    pub(super) fn use_up(data: &Path) {
        let _ = fs::remove_file(data.join(CONSENT_FILE)); // usually there is none
    }
}

/// Allows the server with the data folder `data` to take its copy once, although that has vanished, or another server has used it.
/// The server still refuses if the copy has blocks that it lacks.
///
/// # Errors
/// [`BackupError::File`].
pub fn allow_claim(data: &Path) -> Result<(), BackupError> {
    let path = data.join(CONSENT_FILE);
    private::write(&path, &[]).map_err(BackupError::file(&path))
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Memory {
    /// By the server's own folder in the place.
    copies: BTreeMap<String, Held>,
    /// The tokens of its latest claims, oldest first.
    offered: Vec<String>,
    /// The last restore after which it has owned a copy.
    pub(super) restored_at: Option<Timestamp>,
    /// The copy that it uses now.
    pub(super) present: Option<Present>,
    /// The files on which it runs, until it has stopped in good order.
    pub(super) running_on: Option<Fingerprint>,
}

/// Tells a data folder from one that was copied from it, file by file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Fingerprint {
    inode: u64,
    created: SystemTime,
}

impl Fingerprint {
    /// Takes it from the file of keys, which never changes. Not every file system has one.
    pub(super) fn of(data: &Path) -> Option<Self> {
        let found = fs::metadata(data.join(IDENTITY_FILE)).ok()?;
        #[cfg(unix)]
        let inode = std::os::unix::fs::MetadataExt::ino(&found);
        #[cfg(not(unix))]
        let inode = 0;
        Some(Self { inode, created: found.created().ok()? })
    }

    /// Both must differ: some file systems make up one or the other anew when they are mounted.
    pub(super) fn is_unlike(self, other: Self) -> bool {
        self.inode != other.inode && self.created != other.created
    }
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
struct Held {
    term: u64,
    token: String,
}

/// How to reach a copy once the settings no longer name it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Present {
    pub(super) location: String,
    /// `None` if the place takes a secret that is in no file.
    pub(super) address: Option<CopySettings>,
}

impl Memory {
    pub(super) fn load(data: &Path) -> Result<Self, BackupError> {
        let path = data.join(MEMORY_FILE);
        match fs::read(&path) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(Self::default()),
            read => read.and_then(|bytes| Ok(serde_json::from_slice(&bytes)?)).map_err(BackupError::file(&path)),
        }
    }

    pub(super) fn save(&self, data: &Path) -> Result<(), BackupError> {
        let path = data.join(MEMORY_FILE);
        let json = serde_json::to_vec_pretty(self).map_err(io::Error::from);
        json.and_then(|json| durable::replace(&path, &json)).map_err(BackupError::file(&path))
    }

    /// The last term that the server has held at a location. It is 0 for a copy from before there were terms.
    pub(super) fn term_at(&self, location: &str) -> Option<u64> {
        self.copies.get(location).map(|held| held.term)
    }

    /// Whether the server has yet to own any copy.
    pub(super) fn is_blank(&self) -> bool {
        self.copies.is_empty()
    }

    /// Notes that there was a copy at a location before there were terms.
    pub(super) fn know_of(&mut self, location: String) {
        self.copies.entry(location).or_default();
    }

    pub(super) fn has_used(&self, token: &str) -> bool {
        let mut tokens = self.offered.iter().chain(self.copies.values().map(|held| &held.token));
        !token.is_empty() && tokens.any(|used| used == token)
    }

    pub(super) fn offer(&mut self, token: &str) {
        self.offered.retain(|offered| offered != token);
        self.offered.push(token.to_owned());
        self.offered.drain(..self.offered.len().saturating_sub(TOKENS_KEPT));
    }

    pub(super) fn hold(&mut self, location: &str, term: u64, token: &str, restored_at: Option<Timestamp>) {
        self.copies.insert(location.to_owned(), Held { term, token: token.to_owned() });
        self.restored_at = restored_at;
    }
}

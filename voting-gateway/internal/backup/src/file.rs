//! The backup format: self-describing JSON Lines with a checksum.
//!
//! ```text
//! {"format":"voting-backup","version":2,"network":…,"genesis":…,"created_at":…,"height":…}
//! {"tag":"accounts:0","path":"user:0…","version":3,"value":"…base64…"}      in ascending order of tag and path
//! {"records":1,"sha256":"…of every byte before this line…"}
//! ```
//!
//! Version 3 is a whole server. Its second line has the genesis, and says where each chain and the audit log end. Their lines may
//! stand anywhere among the records, each kind in its own order.
//!
//! ```text
//! {"genesis":{…},"extent":{"chains":[{"chain":0,"height":…,"hash":…}],"audit_lines":…,"audit_head":…}}
//! {"chain":0,"block":"…base64 of a final block with its certificate…"}
//! {"audit":"…a line of the audit log…"}
//! ```
//!
//! Records are in strictly ascending order, so a reader detects a duplicate key without remembering all keys. The
//! last line must match the recomputed one byte for byte, and nothing may follow it.

use std::fs::File;
use std::io::{self, BufRead, BufReader, BufWriter, ErrorKind, Read as _, Write};
use std::path::{Path, PathBuf};

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD as BASE64;
use data_encoding::HEXLOWER;
use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use tempfile::NamedTempFile;
use voting_core::block::FinalizedBlock;
use voting_core::codec::Canonical as _;
use voting_core::epoch::Genesis;
use voting_core::ids::{Digest, Height, PartitionId};
use voting_core::seams::store::{MAX_KEY_BYTES, MAX_VALUE_BYTES};
use voting_core::seams::{KeyClass, StoreKey, Versioned};
use voting_core::time::Timestamp;

use super::check::Check;
use super::item::{Extent, Item};
use super::{BackupError, Holdings, Metadata, RecordKind, SERVER_VERSION, ServerSummary, Summary, blocking, classify};
use crate::durable::sync_folder;

/// The format name in the first line of every backup.
pub const FORMAT: &str = "voting-backup";
/// The version of the format for a store alone. Version 1, without mails, is read as well.
pub const VERSION: u64 = 2;
/// Maximum length of a line: the largest value in base64, its key, and the JSON around them.
const MAX_LINE_BYTES: usize = MAX_VALUE_BYTES.div_ceil(3) * 4 + MAX_KEY_BYTES + 256;
/// The same for a whole server, whose longest line is a block.
const MAX_SERVER_LINE_BYTES: usize = FinalizedBlock::MAX_BYTES.div_ceil(3) * 4 + 256;
/// The name prefix of incomplete files.
pub(super) const TEMPORARY_PREFIX: &str = ".voting-backup-";
/// Begins the last line and no other.
const LAST_LINE: &[u8] = b"{\"records\":";
const BLOCK_LINE: &[u8] = b"{\"chain\":";
const AUDIT_LINE: &[u8] = b"{\"audit\":";

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Header {
    format: String,
    version: u64,
    network: String,
    genesis: Digest,
    created_at: Timestamp,
    height: Option<Height>,
}

/// The header fields that all versions share. They are parsed first.
#[derive(Deserialize)]
struct FormatHeader {
    format: String,
    version: u64,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Record {
    tag: String,
    path: String,
    version: u64,
    value: String,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct ServerHeader {
    genesis: Genesis,
    extent: Extent,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct BlockLine {
    chain: PartitionId,
    block: String,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct AuditLine {
    audit: String,
}

#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Trailer {
    records: u64,
    sha256: String,
}

/// The running checksum and totals of a reader or writer.
#[derive(Default)]
struct Totals {
    is_server: bool,
    hasher: Sha256,
    bytes: u64,
    records: u64,
    mailings: u64,
    holdings: Holdings,
    last: Option<(String, String)>,
}

impl Totals {
    fn line(&mut self, line: &[u8]) {
        self.hasher.update(line);
        self.bytes += line.len() as u64;
    }

    /// Validates the next key and adds it to the totals.
    fn key(&mut self, tag: &str, path: &str) -> Result<(), String> {
        let Some(kind) = classify(tag, path).filter(|kind| self.is_server || *kind != RecordKind::RollChange) else {
            return Err(format!("`{{{tag}}}{path}` is not a key that a backup holds"));
        };
        self.records += 1;
        self.mailings += u64::from(kind == RecordKind::Mailing);
        self.holdings.add(kind, tag, path);
        let key = (tag.to_owned(), path.to_owned());
        match &self.last {
            Some(last) if *last == key => Err(format!("`{{{tag}}}{path}` comes twice")),
            Some(last) if *last > key => Err(format!("`{{{tag}}}{path}` stands after a key that comes later")),
            _ => {
                self.last = Some(key);
                Ok(())
            }
        }
    }

    fn checksum(&self) -> String {
        HEXLOWER.encode(&self.hasher.clone().finalize())
    }

    fn last_line(&self) -> Trailer {
        Trailer { records: self.records, sha256: self.checksum() }
    }

    fn summary(&self, metadata: &Metadata) -> Summary {
        Summary {
            network: metadata.network.clone(),
            genesis: metadata.genesis,
            created_at: metadata.created_at,
            height: metadata.height,
            accounts: self.holdings.accounts,
            rolls: self.holdings.voters.len() as u64,
            voters: self.holdings.voters.values().sum(),
            mailings: self.mailings,
            bytes: self.bytes,
            sha256: self.checksum(),
        }
    }
}

fn to_line(value: &impl Serialize) -> io::Result<Vec<u8>> {
    let mut line = serde_json::to_vec(value)?;
    line.push(b'\n');
    Ok(line)
}

/// Writes a backup, by default to a temporary file that is renamed when it is complete.
pub(super) struct Writer<W: Write = NamedTempFile> {
    output: BufWriter<W>,
    to: PathBuf,
    metadata: Metadata,
    totals: Totals,
}

impl Writer {
    /// Begins the backup of a store.
    pub(super) fn begin(to: &Path, metadata: &Metadata) -> Result<Self, BackupError> {
        Self::of_version(VERSION, Self::new_file(to)?, to, metadata)
    }

    /// Creates a private temporary file beside `to`.
    pub(super) fn new_file(to: &Path) -> Result<NamedTempFile, BackupError> {
        let file =
            tempfile::Builder::new().prefix(TEMPORARY_PREFIX).tempfile_in(to.with_file_name("")).map_err(BackupError::file(to))?;
        private(&file).map_err(BackupError::file(to))?;
        Ok(file)
    }

    /// Writes the last line, and gives the file its name. Replaces an existing file only if `replace` is set.
    pub(super) fn finish(self, replace: bool) -> Result<Summary, BackupError> {
        let to = self.to.clone();
        let (file, summary) = self.end()?;
        persist(file, &to, replace).map(|()| summary)
    }
}

impl<W: Write + Send + 'static> Writer<W> {
    fn of_version(version: u64, output: W, to: &Path, metadata: &Metadata) -> Result<Self, BackupError> {
        let totals = Totals { is_server: version == SERVER_VERSION, ..Totals::default() };
        let mut writer = Self { output: BufWriter::new(output), to: to.to_owned(), metadata: metadata.clone(), totals };
        let Metadata { network, genesis, created_at, height } = metadata.clone();
        writer.line(&Header { format: FORMAT.to_owned(), version, network, genesis, created_at, height })?;
        Ok(writer)
    }

    /// Begins the backup of a whole server. `to` stands for `output` in errors.
    pub(super) fn of_server(
        output: W,
        to: &Path,
        metadata: &Metadata,
        genesis: &Genesis,
        extent: &Extent,
    ) -> Result<Self, BackupError> {
        let mut writer = Self::of_version(SERVER_VERSION, output, to, metadata)?;
        writer.line(&ServerHeader { genesis: genesis.clone(), extent: extent.clone() })?;
        Ok(writer)
    }

    fn line(&mut self, value: &impl Serialize) -> Result<(), BackupError> {
        let written = to_line(value).and_then(|line| {
            self.output.write_all(&line)?;
            self.totals.line(&line);
            Ok(())
        });
        written.map_err(BackupError::file(&self.to))
    }

    /// Writes an item. Records must come in ascending order of their keys.
    pub(super) fn item(&mut self, item: Item) -> Result<(), BackupError> {
        match item {
            Item::Record { tag, path, version, value } => {
                self.totals.key(&tag, &path).map_err(|reason| BackupError::Record { reason })?;
                self.line(&Record { tag, path, version, value: BASE64.encode(value) })
            }
            Item::Block { chain, block } => self.line(&BlockLine { chain, block: BASE64.encode(block) }),
            Item::Audit { line } => self.line(&AuditLine { audit: line }),
        }
    }

    /// Returns what has been written so far.
    pub(super) const fn holdings(&self) -> &Holdings {
        &self.totals.holdings
    }

    /// Writes items on a blocking thread.
    pub(super) async fn append(mut self, items: Vec<Item>) -> Result<Self, BackupError> {
        blocking(&self.to.clone(), move || items.into_iter().try_for_each(|item| self.item(item)).map(|()| self)).await
    }

    /// Writes the last line, and returns the output.
    pub(super) fn end(mut self) -> Result<(W, Summary), BackupError> {
        let (last, sha256) = (self.totals.last_line(), self.totals.checksum());
        self.line(&last)?;
        let output = self.output.into_inner().map_err(|error| BackupError::file(&self.to)(error.into_error()))?;
        Ok((output, Summary { sha256, ..self.totals.summary(&self.metadata) }))
    }
}

/// Syncs a complete file and renames it. Replaces an existing file only if `replace` is set.
pub(super) fn persist(file: NamedTempFile, to: &Path, replace: bool) -> Result<(), BackupError> {
    file.as_file().sync_all().map_err(BackupError::file(to))?;
    match if replace { file.persist(to) } else { file.persist_noclobber(to) } {
        Ok(_) => sync_folder(&to.with_file_name("")).map_err(BackupError::file(to)),
        Err(error) if error.error.kind() == ErrorKind::AlreadyExists => Err(BackupError::Exists { path: to.to_owned() }),
        Err(error) => Err(BackupError::file(to)(error.error)),
    }
}

/// Restricts the file to its owner, regardless of the umask.
#[cfg(unix)]
fn private(file: &NamedTempFile) -> io::Result<()> {
    use std::os::unix::fs::PermissionsExt as _;
    file.as_file().set_permissions(std::fs::Permissions::from_mode(0o600))
}

#[cfg(not(unix))]
fn private(_: &NamedTempFile) -> io::Result<()> {
    Ok(())
}

/// Reads a backup item by item, and checks the form of each line as it comes.
pub struct Reader<R> {
    input: R,
    path: PathBuf,
    line: u64,
    metadata: Metadata,
    server: Option<ServerHeader>,
    totals: Totals,
    summary: Option<Summary>,
}

impl Reader<BufReader<File>> {
    /// Opens a file and reads its first line.
    pub fn open(path: &Path) -> Result<Self, BackupError> {
        let file = File::open(path).map_err(BackupError::file(path))?;
        Self::new(path, BufReader::new(file))
    }

    /// Reads the rest, and compares the checksum. Unlike [`verify`], it checks no signatures.
    pub fn check_sum(mut self) -> Result<Holdings, BackupError> {
        while self.next_item()?.is_some() {}
        match self.summary {
            Some(_) => Ok(self.totals.holdings),
            None => Err(BackupError::Truncated { path: self.path, line: self.line }),
        }
    }
}

impl<R: BufRead> Reader<R> {
    pub(super) fn new(path: &Path, input: R) -> Result<Self, BackupError> {
        let metadata =
            Metadata { network: String::new(), genesis: Digest([0; 32]), created_at: Timestamp::default(), height: None };
        let mut reader =
            Self { input, path: path.to_owned(), line: 0, metadata, server: None, totals: Totals::default(), summary: None };
        let not_a_backup = || BackupError::NotABackup { path: path.to_owned() };
        let first = match reader.next_line() {
            Ok(first) => first,
            Err(BackupError::Line { .. }) => return Err(not_a_backup()), // an overlong first line means another format
            Err(error) => return Err(error),
        };
        let opening: FormatHeader = serde_json::from_slice(&first).map_err(|_| not_a_backup())?;
        if opening.format != FORMAT {
            return Err(not_a_backup());
        }
        if !(1..=SERVER_VERSION).contains(&opening.version) {
            return Err(BackupError::Version { path: path.to_owned(), found: opening.version });
        }
        let header: Header = serde_json::from_slice(&first).map_err(|error| reader.wrong(error))?;
        let Header { network, genesis, created_at, height, .. } = header;
        reader.metadata = Metadata { network, genesis, created_at, height };
        reader.totals.line(&first);
        if opening.version == SERVER_VERSION {
            reader.totals.is_server = true;
            let second = reader.next_line()?;
            let server: ServerHeader = serde_json::from_slice(&second).map_err(|error| reader.wrong(error))?;
            if reader.metadata != Metadata::of_server(&server.genesis, created_at, &server.extent) {
                return Err(reader.wrong("it names another network or height than the line before it"));
            }
            reader.totals.line(&second);
            reader.server = Some(server);
        }
        Ok(reader)
    }

    /// Returns how far the chains and the audit log reach, if this is the backup of a whole server.
    pub fn extent(&self) -> Option<&Extent> {
        self.server.as_ref().map(|server| &server.extent)
    }

    /// The error for a file that is not what it was when it was verified.
    pub(super) fn changed(&self) -> BackupError {
        BackupError::Changed { path: self.path.clone() }
    }

    /// Returns the metadata from the first line.
    pub const fn metadata(&self) -> &Metadata {
        &self.metadata
    }

    /// Returns the summary, once the whole file has been read.
    pub(super) const fn summary(&self) -> Option<&Summary> {
        self.summary.as_ref()
    }

    /// Returns the next record, or `None` after verifying the last line.
    pub(super) fn next(&mut self) -> Result<Option<(StoreKey, Versioned)>, BackupError> {
        while let Some(line) = self.next_content()? {
            if self.server.is_none() || !(line.starts_with(BLOCK_LINE) || line.starts_with(AUDIT_LINE)) {
                return self.record(&line).map(Some);
            }
        }
        Ok(None)
    }

    /// Returns the next item of any kind, or `None` after verifying the last line.
    pub(super) fn next_item(&mut self) -> Result<Option<Item>, BackupError> {
        let Some(line) = self.next_content()? else { return Ok(None) };
        Ok(Some(if self.server.is_some() && line.starts_with(BLOCK_LINE) {
            let BlockLine { chain, block } = serde_json::from_slice(&line).map_err(|error| self.wrong(error))?;
            let block = BASE64.decode(block).map_err(|error| self.wrong(format!("the block is not base64: {error}")))?;
            Item::Block { chain, block }
        } else if self.server.is_some() && line.starts_with(AUDIT_LINE) {
            let AuditLine { audit } = serde_json::from_slice(&line).map_err(|error| self.wrong(error))?;
            Item::Audit { line: audit }
        } else {
            let (key, found) = self.record(&line)?;
            Item::record(&key, found)
        }))
    }

    /// Returns the next line, or `None` after verifying the last.
    fn next_content(&mut self) -> Result<Option<Vec<u8>>, BackupError> {
        if self.summary.is_some() {
            return Ok(None);
        }
        let line = self.next_line()?;
        if line.starts_with(LAST_LINE) {
            return self.end(&line).map(|()| None);
        }
        self.totals.line(&line);
        Ok(Some(line))
    }

    fn record(&mut self, line: &[u8]) -> Result<(StoreKey, Versioned), BackupError> {
        let record: Record = serde_json::from_slice(line).map_err(|error| self.wrong(error))?;
        let value = BASE64.decode(&record.value).map_err(|error| self.wrong(format!("the value is not base64: {error}")))?;
        if value.len() > MAX_VALUE_BYTES {
            return Err(self.wrong(format!("the value has {} bytes, the most is {MAX_VALUE_BYTES}", value.len())));
        }
        self.totals.key(&record.tag, &record.path).map_err(|reason| self.wrong(reason))?;
        let key = StoreKey::new(record.tag, KeyClass::Account, record.path).map_err(|error| self.wrong(error))?;
        Ok((key, Versioned { value, version: record.version }))
    }

    fn end(&mut self, line: &[u8]) -> Result<(), BackupError> {
        let stated: Trailer = serde_json::from_slice(line).map_err(|error| self.wrong(error))?;
        let actual = self.totals.last_line();
        if stated.sha256 != actual.sha256 {
            let (path, line) = (self.path.clone(), self.line);
            return Err(BackupError::Checksum { path, line, stated: stated.sha256, actual: actual.sha256 });
        }
        if stated.records != actual.records {
            return Err(self.wrong(format!("it states {} records, there are {}", stated.records, actual.records)));
        }
        if to_line(&actual).map_err(BackupError::file(&self.path))? != line {
            return Err(self.wrong("the last line is written in another way than backups are"));
        }
        if !self.input.fill_buf().map_err(BackupError::file(&self.path))?.is_empty() {
            self.line += 1;
            return Err(self.wrong("the backup ended with the line before this one"));
        }
        let mut summary = self.totals.summary(&self.metadata);
        summary.bytes += line.len() as u64;
        self.summary = Some(summary);
        Ok(())
    }

    /// Reads the next line, including its line break.
    fn next_line(&mut self) -> Result<Vec<u8>, BackupError> {
        let mut line = Vec::new();
        let limit = if self.totals.is_server { MAX_SERVER_LINE_BYTES } else { MAX_LINE_BYTES };
        let read = self.input.by_ref().take(limit as u64).read_until(b'\n', &mut line);
        read.map_err(BackupError::file(&self.path))?;
        if line.last() != Some(&b'\n') && line.len() < limit {
            return Err(BackupError::Truncated { path: self.path.clone(), line: self.line });
        }
        self.line += 1;
        if line.last() != Some(&b'\n') {
            return Err(self.wrong(format!("it is longer than {limit} bytes")));
        }
        Ok(line)
    }

    fn wrong(&self, reason: impl std::fmt::Display) -> BackupError {
        BackupError::Line { path: self.path.clone(), line: self.line, reason: reason.to_string() }
    }
}

/// Reads a backup to its end and checks every line; needs no network. [`verify_server`] also says what it has of the ledger.
///
/// # Errors
/// [`BackupError`] naming the file and the line that is wrong.
pub fn verify(path: &Path) -> Result<Summary, BackupError> {
    verify_server(path).map(|summary| summary.store)
}

/// Reads a backup of any version to its end. Checks every line, the certificates of the ledger, and the audit log's signature.
///
/// # Errors
/// [`BackupError`] naming the file and the line that is wrong.
pub fn verify_server(path: &Path) -> Result<ServerSummary, BackupError> {
    read_to_end(Reader::open(path)?)
}

/// Whether a file begins like a backup that this program can read.
#[must_use]
pub fn is_backup(path: &Path) -> bool {
    Reader::open(path).is_ok()
}

/// Like [`verify`], for a file in memory.
#[cfg(feature = "testing")]
pub fn verify_bytes(bytes: &[u8]) -> Result<Summary, BackupError> {
    read_to_end(Reader::new(Path::new("input"), bytes)?).map(|summary| summary.store)
}

fn read_to_end<R: BufRead>(mut reader: Reader<R>) -> Result<ServerSummary, BackupError> {
    let check = reader.server.as_ref().map(|server| Check::new(server.genesis.clone(), server.extent.clone()));
    let mut check = check.transpose().map_err(|reason| reader.wrong(reason))?;
    while let Some(item) = reader.next_item()? {
        let checked = match (&mut check, item) {
            (Some(check), Item::Block { chain, block }) => check.block(chain, &block),
            (Some(check), Item::Audit { line }) => check.audit_line(&line),
            _ => Ok(()),
        };
        checked.map_err(|reason| reader.wrong(reason))?;
    }
    check.map_or(Ok(()), |check| check.finish()).map_err(|reason| reader.wrong(reason))?;
    let summary = reader.summary.take().ok_or_else(|| BackupError::Truncated { path: reader.path.clone(), line: reader.line })?;
    Ok(ServerSummary::new(summary, reader.extent()))
}

#[cfg(test)]
#[path = "file_tests.rs"]
mod tests;

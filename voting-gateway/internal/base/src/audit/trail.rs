//! Stores the audit log in a file or in memory.

use std::fmt;
use std::fs::{self, File};
use std::io::{self, BufRead as _, BufReader, Read as _, Seek as _, SeekFrom, Write as _};
use std::panic::{RefUnwindSafe, UnwindSafe};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use parking_lot::Mutex;
use thiserror::Error;
use voting_cluster::{durable, private};
use voting_core::board::SignedCheckpoint;
use voting_core::crypto::SigningKey;
use voting_core::ids::Digest;

use super::{Chain, ChainError, Record};

/// Lines between two indexed offsets, so that reading a page does not scan the whole file.
const INDEX_STRIDE: u64 = 256;
/// The number of newest lines that a log in memory retains.
const LINES_IN_MEMORY: usize = 10_000;

/// The reason why a log cannot be opened, read or written.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum TrailError {
    /// The file or its head cannot be read or written.
    #[error("{path}: {source}")]
    File {
        /// The file.
        path: PathBuf,
        /// The I/O error.
        source: io::Error,
    },
    /// The log fails verification.
    #[error("{path}: {source}")]
    Damaged {
        /// The file.
        path: PathBuf,
        /// The verification error.
        source: ChainError,
    },
    /// A log in memory forgets its oldest lines.
    #[error("the first {gone} lines are gone: this log is in memory, which keeps the newest {LINES_IN_MEMORY}")]
    Gone {
        /// The number of lines dropped.
        gone: u64,
    },
}

/// A page of the log.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Page {
    pub lines: Vec<String>,
    /// The total number of lines in the log.
    pub size: u64,
    pub head: String,
}

/// The log of this gateway. Cheap to clone.
#[derive(Clone)]
pub struct Trail(Arc<Mutex<Inner>>);

// Callers may use it across `catch_unwind`, which `parking_lot` locks alone would forbid.
impl UnwindSafe for Trail {}
impl RefUnwindSafe for Trail {}

struct Inner {
    key: SigningKey,
    chain: Chain,
    storage: Storage,
}

enum Storage {
    Memory(std::collections::VecDeque<String>),
    File { file: File, path: PathBuf, index: LineIndex },
}

/// A sparse index of the line offsets in a file.
#[derive(Default)]
struct LineIndex {
    lines: u64,
    /// The length of all complete lines in bytes. Anything after it is a partial write.
    length: u64,
    /// Where every [`INDEX_STRIDE`]th line begins.
    offsets: Vec<u64>,
}

impl LineIndex {
    /// Adds the next line, given without its line break.
    fn add(&mut self, line: &str) {
        if self.lines.is_multiple_of(INDEX_STRIDE) {
            self.offsets.push(self.length);
        }
        self.lines += 1;
        self.length += line.len() as u64 + 1;
    }
}

impl fmt::Debug for Trail {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Trail").field(&self.0.lock().chain.origin()).finish()
    }
}

impl Trail {
    /// Creates a log in memory. It is lost when the gateway stops.
    #[must_use]
    pub fn in_memory(genesis: Digest, gateway: &str, key: SigningKey) -> Self {
        Self::of(key, Chain::new(genesis, gateway), Storage::Memory(Default::default()))
    }

    /// Opens or creates a log file, and verifies it against the signed head in `PATH.head`. Removes a partial last line, such as
    /// a power failure leaves. Both files are made [private].
    ///
    /// # Errors
    /// [`TrailError::Damaged`] if verification fails. The operator must investigate, and can then start a new log by moving both
    /// files away.
    pub fn open(path: &Path, genesis: Digest, gateway: &str, key: SigningKey) -> Result<Self, TrailError> {
        let failed = |path: &Path| {
            let path = path.to_owned();
            move |source| TrailError::File { path, source }
        };
        if let Some(folder) = path.parent().filter(|folder| !folder.as_os_str().is_empty()) {
            private::create_folder(folder).map_err(failed(folder))?;
        }
        let head_path = head_of(path);
        private::tighten(path);
        private::tighten(&head_path);
        let head = match fs::read_to_string(&head_path) {
            Ok(text) => Some(text),
            Err(error) if error.kind() == io::ErrorKind::NotFound => None,
            Err(error) => return Err(failed(&head_path)(error)),
        };
        let damaged = |source| TrailError::Damaged { path: path.to_owned(), source };
        let head = head.map(|text| text.parse::<SignedCheckpoint>().map_err(|error| damaged(error.into()))).transpose()?;
        let mut file = private::options().read(true).append(true).create(true).open(path).map_err(failed(path))?;
        let length = complete_lines_len(&mut file).map_err(failed(path))?;
        file.set_len(length).map_err(failed(path))?;
        file.seek(SeekFrom::Start(0)).map_err(failed(path))?;

        let named = Chain::new(genesis, gateway);
        let head = match head {
            Some(head) if head.checkpoint().origin == named.origin() => head,
            Some(head) => {
                let (actual, expected) = (head.checkpoint().origin.clone(), named.origin().to_owned());
                return Err(damaged(ChainError::OtherLog { actual, expected }));
            }
            None if length > 0 => return Err(damaged(ChainError::Unsigned)),
            None => {
                let head = named.head(&key).map_err(damaged)?;
                // A power cut must not leave lines without any head.
                durable::replace(&head_path, head.to_string().as_bytes()).map_err(failed(&head_path))?;
                head
            }
        };
        let mut index = LineIndex::default();
        let (chain, _) =
            Chain::verify(BufReader::new(&file), &[head], &[key.public()], |line, _| index.add(line)).map_err(damaged)?;
        Ok(Self::of(key, chain, Storage::File { file, path: path.to_owned(), index }))
    }

    fn of(key: SigningKey, chain: Chain, storage: Storage) -> Self {
        Self(Arc::new(Mutex::new(Inner { key, chain, storage })))
    }

    /// Appends records durably and signs the new head. Blocks on disk I/O.
    ///
    /// # Errors
    /// [`TrailError`]. Either no record was written, or all were and only the head is out of date.
    pub fn write(&self, records: Vec<Record>) -> Result<(), TrailError> {
        let mut inner = self.0.lock();
        let Inner { key, chain, storage } = &mut *inner;
        let mut next = chain.clone();
        let damaged = |storage: &Storage, source| TrailError::Damaged { path: storage.path(), source };
        let lines = records.into_iter().map(|record| next.append(record)).collect::<Result<Vec<_>, _>>();
        let lines = lines.map_err(|source| damaged(storage, source))?;
        storage.add(&lines)?;
        let head = next.head(key).map_err(|source| damaged(storage, source))?;
        *chain = next;
        storage.sign(&head.to_string())
    }

    /// Returns at most `limit` lines, skipping the first `after`. Blocks on disk I/O.
    ///
    /// # Errors
    /// [`TrailError`].
    #[doc(hidden)]
    pub fn page(&self, after: u64, limit: usize) -> Result<Page, TrailError> {
        let inner = self.0.lock();
        let (size, storage) = (inner.chain.lines(), &inner.storage);
        let head = inner.chain.head(&inner.key).map_err(|source| TrailError::Damaged { path: storage.path(), source })?;
        Ok(Page { lines: storage.read(after, limit, size)?, size, head: head.to_string() })
    }
}

impl Storage {
    fn path(&self) -> PathBuf {
        match self {
            Self::Memory(_) => PathBuf::from("the audit log in memory"),
            Self::File { path, .. } => path.clone(),
        }
    }

    fn add(&mut self, lines: &[String]) -> Result<(), TrailError> {
        match self {
            Self::Memory(storage) => {
                storage.extend(lines.iter().cloned());
                let surplus = storage.len().saturating_sub(LINES_IN_MEMORY);
                storage.drain(..surplus);
                Ok(())
            }
            Self::File { file, path, index } => {
                let text: String = lines.iter().map(|line| format!("{line}\n")).collect();
                let written = file.write_all(text.as_bytes()).and_then(|()| file.sync_data());
                if let Err(source) = written {
                    // Remove the partial write. If that fails too, the next `open` removes it.
                    let _ = file.set_len(index.length);
                    return Err(TrailError::File { path: path.clone(), source });
                }
                lines.iter().for_each(|line| index.add(line));
                Ok(())
            }
        }
    }

    /// Replaces the signed head atomically.
    fn sign(&self, head: &str) -> Result<(), TrailError> {
        let Self::File { path, .. } = self else { return Ok(()) };
        let place = head_of(path);
        durable::swap(&place, head.as_bytes()).map_err(|source| TrailError::File { path: place, source })
    }

    fn read(&self, after: u64, limit: usize, size: u64) -> Result<Vec<String>, TrailError> {
        match self {
            Self::Memory(storage) => {
                let gone = size - storage.len() as u64;
                let skipped = after.checked_sub(gone).ok_or(TrailError::Gone { gone })?;
                let skipped = usize::try_from(skipped).unwrap_or(usize::MAX);
                Ok(storage.iter().skip(skipped).take(limit).cloned().collect())
            }
            Self::File { path, index, .. } => {
                let failed = |source| TrailError::File { path: path.clone(), source };
                let mark = usize::try_from(after / INDEX_STRIDE).unwrap_or(usize::MAX);
                let Some(start) = index.offsets.get(mark) else { return Ok(Vec::new()) };
                let mut file = File::open(path).map_err(failed)?; // a separate handle has its own offset
                file.seek(SeekFrom::Start(*start)).map_err(failed)?;
                let skipped = (after % INDEX_STRIDE) as usize;
                BufReader::new(file).lines().skip(skipped).take(limit).collect::<io::Result<_>>().map_err(failed)
            }
        }
    }
}

/// Returns the path of a log's signed head: the log's path with `.head` appended.
#[must_use]
pub fn head_of(path: &Path) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(".head");
    name.into()
}

/// The length of a file up to the end of its last whole line.
fn complete_lines_len(file: &mut File) -> io::Result<u64> {
    let length = file.seek(SeekFrom::End(0))?;
    let tail = length.min(super::chain::MAX_LINE_BYTES as u64 + 1);
    file.seek(SeekFrom::Start(length - tail))?;
    let mut bytes = Vec::new();
    file.read_to_end(&mut bytes)?;
    let end = bytes.iter().rposition(|byte| *byte == b'\n').map_or(0, |at| at as u64 + 1);
    // A tail without a line break is too long to be a partial line. Leave it for verification to reject.
    Ok(if end == 0 && length > tail { length } else { length - tail + end })
}

#[cfg(test)]
mod tests {
    use voting_core::time::Timestamp;

    use super::*;

    fn record(n: u64) -> Record {
        Record::new(Timestamp::from_millis(n).unwrap(), format!("event {n}"), "done")
    }

    fn open(path: &Path) -> Result<Trail, TrailError> {
        Trail::open(path, Digest([3; 32]), "gateway-0", SigningKey::from_seed([7; 32]))
    }

    #[test]
    fn a_log_goes_on_where_it_was_and_is_read_by_pages() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("audit/log.jsonl");
        let memory = Trail::in_memory(Digest([3; 32]), "gateway-0", SigningKey::from_seed([7; 32]));
        for part in 0..7 {
            let trail = open(&path).unwrap();
            for written in [&trail, &memory] {
                written.write((part * 100..(part + 1) * 100).map(record).collect()).unwrap();
            }
        }
        let trail = open(&path).unwrap();
        for after in [0, 1, 255, 256, 257, 600, 699, 700, 5_000] {
            let page = trail.page(after, 50).unwrap();
            assert_eq!((page.size, page.lines.len()), (700, 700usize.saturating_sub(after as usize).min(50)));
            assert!(page.lines.first().is_none_or(|line| line.contains(&format!("\"event {after}\""))), "{page:?}");
            assert_eq!(memory.page(after, 50).unwrap(), page);
        }
    }

    #[test]
    fn what_was_not_written_whole_is_taken_away_and_anything_else_is_refused() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("log.jsonl");
        open(&path).unwrap().write((0..5).map(record).collect()).unwrap();
        let whole = fs::read_to_string(&path).unwrap();
        fs::write(&path, format!("{whole}{{\"previous\":\"ab")).unwrap();
        open(&path).unwrap().write(vec![record(5)]).unwrap();
        let (now, head) = (fs::read_to_string(&path).unwrap(), fs::read_to_string(head_of(&path)).unwrap());
        assert!(now.starts_with(&whole) && now.lines().count() == 6, "{now}");

        let refused = |text: &str| match open({
            fs::write(&path, text).unwrap();
            &path
        }) {
            Err(TrailError::Damaged { source, .. }) => source.code(),
            other => panic!("{other:?}"),
        };
        assert_eq!(refused(&whole), "audit_cut");
        assert_eq!(refused(&now.replace("event 2", "event 9")), "audit_broken");
        assert_eq!(refused(""), "audit_cut");
        fs::write(head_of(&path), head.replace("gateway-0", "gateway-1")).unwrap();
        assert_eq!(refused(&now), "audit_other_log");
        fs::remove_file(head_of(&path)).unwrap();
        assert_eq!(refused(&now), "audit_unsigned");
    }

    #[test]
    fn memory_keeps_the_newest_lines_and_says_that_the_others_are_gone() {
        let memory = Trail::in_memory(Digest([3; 32]), "gateway-0", SigningKey::from_seed([7; 32]));
        let lines = LINES_IN_MEMORY as u64 + 7;
        memory.write((0..lines).map(record).collect()).unwrap();
        assert!(matches!(memory.page(6, 1), Err(TrailError::Gone { gone: 7 })));
        assert_eq!(memory.page(u64::MAX, 1).unwrap().size, lines, "how long it is can always be asked");
        let page = memory.page(7, usize::MAX).unwrap();
        assert_eq!((page.size, page.lines.len()), (lines, LINES_IN_MEMORY));
        assert!(page.lines[0].contains("\"event 7\""), "{}", page.lines[0]);
    }

    #[test]
    fn a_full_disk_is_told_and_the_log_goes_on_when_there_is_room() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("log.jsonl");
        let trail = open(&path).unwrap();
        trail.write(vec![record(0)]).unwrap();
        let with_file = |other: File| match &mut trail.0.lock().storage {
            Storage::File { file, .. } => std::mem::replace(file, other),
            Storage::Memory(_) => unreachable!("it is in a file"),
        };
        let real = with_file(File::options().write(true).open("/dev/full").unwrap());
        let told = trail.write(vec![record(1)]).unwrap_err();
        assert!(matches!(&told, TrailError::File { source, .. } if source.kind() == io::ErrorKind::StorageFull), "{told}");
        with_file(real);
        trail.write(vec![record(2)]).unwrap();
        drop(trail);
        let lines = open(&path).unwrap().page(0, 9).unwrap().lines;
        assert!(matches!(lines.as_slice(), [first, next] if first.contains("event 0") && next.contains("event 2")), "{lines:?}");
    }
}

//! The commits that a [database file](super::file) does not hold yet.
//!
//! The smallest commit of redb rewrites about ten pages, all over the file. A record in the log takes one page, and usually overwrites
//! an older one, so its flush does not involve the file system's journal either.
//!
//! ```text
//!  a record     commit number ‖ length ‖ payload ‖ checksum over the owner, the number and the payload
//!  its pages    1 ‖ the first 4,095 bytes     0 ‖ the next 4,095     …
//! ```
//!
//! * A record starts on a page of its own, so a torn write cannot damage an earlier one.
//! * The first byte of each page is ours. Otherwise a voter could hide a record in a ballot, to be found once its start is overwritten.
//! * After each commit of the database, the log is written again from its start. What is left behind has numbers that are too low.
//! * The file is created by the first record, and removed on closing. So a ledger that was closed has the files of earlier versions.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use super::checksum::{append_checksum, strip_checksum};
use super::disk::{Disk, LockedFile, PAGE_BYTES};

/// What a full log holds. That much stays in memory too, until the database has it.
const MAX_LOG_BYTES: u64 = 2 * 1024 * 1024;
/// A larger payload goes straight to the database: writing it twice would cost more than that commit.
pub(super) const MAX_PAYLOAD_BYTES: usize = 128 * 1024;
/// The file grows in these steps, because a flush that changes its length takes twice as long.
const GROWTH_BYTES: u64 = 128 * 1024;

const FIRST_PAGE: u8 = 1;
const LATER_PAGE: u8 = 0;
const HEADER_BYTES: usize = 8 + 4;

/// The log of one database.
#[derive(Debug)]
pub(super) struct Log {
    disk: Arc<dyn Disk>,
    path: PathBuf,
    owner: String,
    /// `None` before the first record.
    file: Option<Box<dyn LockedFile>>,
    /// Where the next record goes.
    end: u64,
    /// How far the file has been filled with zeros.
    reserved: u64,
}

/// A commit that the log holds.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Record {
    pub(crate) commit: u64,
    pub(crate) payload: Vec<u8>,
}

impl Log {
    /// Does not touch the disk. The caller must hold the database's lock.
    pub(super) fn at(disk: Arc<dyn Disk>, path: PathBuf, owner: &str) -> Self {
        Self { disk, path, owner: owner.to_owned(), file: None, end: 0, reserved: 0 }
    }

    pub(super) fn path(&self) -> &Path {
        &self.path
    }

    /// Returns every whole record that a crash has left, stale ones included.
    pub(super) fn read(&self) -> io::Result<Vec<Record>> {
        if !self.disk.exists(&self.path)? {
            return Ok(Vec::new());
        }
        Ok(records_in(&self.disk.lock(&self.path)?.read_start(MAX_LOG_BYTES)?, &self.owner))
    }

    /// Appends a record and flushes it. Returns `false`, and writes nothing, if there is no room or somebody has deleted the file.
    pub(super) fn append(&mut self, commit: u64, payload: &[u8]) -> io::Result<bool> {
        if self.file.is_some() && !self.disk.exists(&self.path)? {
            return self.remove().map(|_| false);
        }
        let pages = pages_of(commit, payload, &self.owner);
        let end = self.end + pages.len() as u64;
        if end > MAX_LOG_BYTES {
            return Ok(false);
        }
        let file = match &mut self.file {
            Some(file) => file,
            None => {
                let file = self.disk.lock(&self.path)?;
                self.disk.flush_name(&self.path)?;
                self.file.insert(file)
            }
        };
        if end > self.reserved {
            let length = end.next_multiple_of(GROWTH_BYTES);
            file.write_zeros(self.reserved..length)?;
            self.reserved = length;
        }
        file.write_at(self.end, &pages)?;
        file.flush_to_disk()?;
        self.end = end;
        Ok(true)
    }

    /// Lets the next record overwrite the first. The database must have all of them.
    pub(super) const fn rewind(&mut self) {
        self.end = 0;
    }

    /// Removes the file, and returns whether there was one. A power cut may bring it back.
    pub(super) fn remove(&mut self) -> io::Result<bool> {
        (self.file, self.end, self.reserved) = (None, 0, 0);
        Ok(self.disk.exists(&self.path)? && self.disk.remove(&self.path).map(|()| true)?)
    }
}

fn checksum_key(commit: u64, owner: &str) -> Vec<u8> {
    [&commit.to_le_bytes(), owner.as_bytes()].concat()
}

/// Encodes a record as whole pages.
pub(crate) fn pages_of(commit: u64, payload: &[u8], owner: &str) -> Vec<u8> {
    let checked = append_checksum("log", &checksum_key(commit, owner), payload.to_vec());
    let record = [&commit.to_le_bytes()[..], &(checked.len() as u32).to_le_bytes(), &checked].concat();
    let length = record.len().div_ceil(PAGE_BYTES - 1) * PAGE_BYTES;
    let mut pages = Vec::with_capacity(length);
    for part in record.chunks(PAGE_BYTES - 1) {
        pages.push(if pages.is_empty() { FIRST_PAGE } else { LATER_PAGE });
        pages.extend_from_slice(part);
    }
    pages.resize(length, 0);
    pages
}

/// Finds the whole records in a log, in the order of the file. It looks beyond a broken one, so that the gap can be noticed.
pub(crate) fn records_in(log: &[u8], owner: &str) -> Vec<Record> {
    let pages: Vec<_> = log.chunks(PAGE_BYTES).filter_map(<[u8]>::split_first).collect();
    let record_of = |pages: &[(&u8, &[u8])]| {
        let bytes = pages.iter().map(|(_, part)| *part).collect::<Vec<_>>().concat();
        let (commit, length) = (u64::from_le_bytes(*bytes.first_chunk()?), u32::from_le_bytes(*bytes.get(8..)?.first_chunk()?));
        let checked = bytes[HEADER_BYTES..].get(..length as usize)?;
        Some(Record { commit, payload: strip_checksum("log", &checksum_key(commit, owner), checked).ok()?.to_vec() })
    };
    pages.chunk_by(|_, (mark, _)| **mark == LATER_PAGE).filter(|pages| *pages[0].0 == FIRST_PAGE).filter_map(record_of).collect()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    const OWNER: &str = "authority a0";

    fn log_of(records: &[Record]) -> Vec<u8> {
        records.iter().flat_map(|record| pages_of(record.commit, &record.payload, OWNER)).collect()
    }

    fn records() -> impl Strategy<Value = Vec<Record>> {
        let length = prop_oneof![0..100_usize, 4_060..4_075_usize, 8_150..9_000_usize];
        prop::collection::vec((length, any::<u8>()), 1..5).prop_map(|payloads| {
            (1..).zip(payloads).map(|(commit, (length, byte))| Record { commit, payload: vec![byte; length] }).collect()
        })
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(64))]

        #[test]
        fn records_are_read_back_by_their_owner_alone(records in records()) {
            prop_assert_eq!(&records_in(&log_of(&records), OWNER), &records);
            prop_assert_eq!(records_in(&log_of(&records), "authority a1"), []);
        }

        #[test]
        fn a_changed_byte_costs_at_most_its_own_record(records in records(), at: prop::sample::Index, flip in 1..=u8::MAX) {
            let mut log = log_of(&records);
            *at.get_mut(&mut log) ^= flip;
            let found = records_in(&log, OWNER);
            prop_assert!(found.len() + 1 >= records.len() && found.iter().all(|record| records.contains(record)));
        }
    }

    #[test]
    fn a_record_hidden_in_a_payload_is_never_found() {
        let hidden = pages_of(9, b"forged", OWNER);
        // Each of these paddings would put it at the start of the second page, under one way of counting.
        for padding in PAGE_BYTES - HEADER_BYTES - 4..=PAGE_BYTES {
            let mut log = pages_of(1, &[&vec![0; padding][..], &hidden].concat(), OWNER);
            log[..PAGE_BYTES].copy_from_slice(&pages_of(8, b"short", OWNER));
            assert_eq!(records_in(&log, OWNER), [Record { commit: 8, payload: b"short".to_vec() }]);
        }
    }
}

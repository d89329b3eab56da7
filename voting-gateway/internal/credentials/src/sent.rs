//! The append-only log of sent e-mails. Each line is synced before the next e-mail is sent.

use std::collections::HashSet;
use std::fs::File;
use std::io::Write as _;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use voting_client::error::StorageError;
use voting_client::files;
use voting_cluster::private;
use voting_core::{ElectionId, Timestamp};

type Result<T> = std::result::Result<T, StorageError>;

/// A line of the file.
#[derive(Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum LogEntry {
    Sent {
        label: String,
        address: String,
        /// The reminder's number, or 0 for the invitation.
        reminder: u32,
        at: Timestamp,
    },
    /// This reminder was sent to all voters.
    Reminded(u32),
}

/// The log's entries and its file.
#[derive(Debug)]
pub(super) struct SentLog {
    path: PathBuf,
    notes: Vec<LogEntry>,
    /// Whether the last line is complete. A crash may have truncated it.
    is_whole: bool,
    file: Option<File>,
}

impl SentLog {
    pub(super) fn read(folder: &Path, election: ElectionId) -> Result<Self> {
        let path = folder.join(format!("sent-{election}.jsonl"));
        let text = files::read(&path)?.unwrap_or_default();
        // Skip a truncated line. Its e-mail may have been sent, and is sent again.
        let notes = text.split(|byte| *byte == b'\n').filter_map(|line| serde_json::from_slice(line).ok()).collect();
        Ok(Self { path, notes, is_whole: text.last().is_none_or(|last| *last == b'\n'), file: None })
    }

    pub(super) fn add(&mut self, note: LogEntry) -> Result<()> {
        let mut line = if self.is_whole { Vec::new() } else { vec![b'\n'] };
        line.extend(serde_json::to_vec(&note).map_err(|error| StorageError::damaged(&self.path, error))?);
        line.push(b'\n');
        let cannot = |error| StorageError::io("write", &self.path, error);
        let file = match &mut self.file {
            Some(file) => file,
            none => none.insert(private::options().create(true).append(true).open(&self.path).map_err(cannot)?),
        };
        file.write_all(&line).and_then(|()| file.sync_data()).map_err(cannot)?;
        self.is_whole = true;
        self.notes.push(note);
        Ok(())
    }

    /// Returns the number of the first reminder that is not complete.
    pub(super) fn next_reminder(&self) -> u32 {
        1 + self.notes.iter().map(|note| if let LogEntry::Reminded(number) = note { *number } else { 0 }).max().unwrap_or(0)
    }

    /// Returns when each e-mail was sent, oldest first.
    pub(super) fn times(&self) -> impl DoubleEndedIterator<Item = Timestamp> {
        self.notes.iter().filter_map(|note| if let LogEntry::Sent { at, .. } = note { Some(*at) } else { None })
    }

    /// Returns the labels and addresses that reminder `wanted` was sent to.
    pub(super) fn sent(&self, wanted: u32) -> HashSet<(&str, &str)> {
        let sent = self.notes.iter().filter_map(|note| match note {
            LogEntry::Sent { label, address, reminder, .. } if *reminder == wanted => Some((label.as_str(), address.as_str())),
            _ => None,
        });
        sent.collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_that_was_cut_off_costs_one_mail_and_no_other() {
        let folder = tempfile::tempdir().unwrap();
        let election = ElectionId([3; 16]);
        let sent = |label: &str| LogEntry::Sent {
            label: label.to_owned(),
            address: "a@example.org".to_owned(),
            reminder: 0,
            at: Timestamp::default(),
        };
        let mut notes = SentLog::read(folder.path(), election).unwrap();
        notes.add(sent("1")).unwrap();
        notes.add(sent("2")).unwrap();
        let text = std::fs::read(&notes.path).unwrap();
        std::fs::write(&notes.path, &text[..text.len() - 5]).unwrap();
        let mut notes = SentLog::read(folder.path(), election).unwrap();
        assert_eq!(notes.sent(0), HashSet::from([("1", "a@example.org")]));
        notes.add(sent("3")).unwrap();
        notes.add(LogEntry::Reminded(1)).unwrap();
        let notes = SentLog::read(folder.path(), election).unwrap();
        assert_eq!(notes.sent(0), HashSet::from([("1", "a@example.org"), ("3", "a@example.org")]));
        assert_eq!(notes.next_reminder(), 2);
    }
}

//! The audit log's hash chain: each line contains the hash of the previous one.

use std::io::{self, BufRead};

use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use thiserror::Error;
use voting_core::board::{Checkpoint, CheckpointError, NoteError, SignatureKind, SignedCheckpoint, VerifierKey};
use voting_core::crypto::{PublicKey, SigningKey};
use voting_core::ids::Digest;
use voting_core::time::Timestamp;

/// Maximum length of a line, without its line break. Text from requests is truncated to far less.
pub(super) const MAX_LINE_BYTES: usize = 4_096;

/// One event in the audit log.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Record {
    /// The time, by the gateway's clock.
    pub at: Timestamp,
    /// The request, such as `POST /elections/ID/close`, or a system event: `started`, `stopped`, `restored`, `authority`, `deciding`,
    /// `epoch`, `erased`.
    pub what: String,
    /// The account id of the caller.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub who: Option<String>,
    /// The subject, if `what` does not name it: the account of a failed login, or an authority.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub about: Option<String>,
    /// `done`, the code of a refusal, or the new state.
    pub outcome: String,
    /// The number of occurrences in the preceding minute. Omitted if 1.
    #[serde(default = "once", skip_serializing_if = "is_once")]
    pub times: u64,
}

const fn once() -> u64 {
    1
}

#[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes references")]
const fn is_once(times: &u64) -> bool {
    *times == 1
}

impl Record {
    /// Creates the record of a single event.
    #[must_use]
    pub fn new(at: Timestamp, what: impl Into<String>, outcome: impl Into<String>) -> Self {
        Self { at, what: what.into(), who: None, about: None, outcome: outcome.into(), times: 1 }
    }

    /// Parses one line of a log, without checking the chain.
    ///
    /// # Errors
    /// If the line is not a record.
    pub fn of_line(line: &str) -> serde_json::Result<Self> {
        serde_json::from_str::<Line>(line).map(|line| line.record)
    }
}

/// A record with its link in the chain.
#[derive(Debug, Serialize, Deserialize)]
struct Line {
    /// SHA-256 of the previous line without its line break. Zero in the first line.
    previous: Digest,
    #[serde(flatten)]
    record: Record,
}

/// The reason why a log fails verification.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum ChainError {
    /// A line is not a valid record.
    #[error("line {line} is not an audit log record: {reason}")]
    Line {
        /// The line number, from 1.
        line: u64,
        /// A description of the error.
        reason: String,
    },
    /// The line before was changed, or lines between the two are missing.
    #[error("line {line} does not follow the line before it: one of the two was changed, or lines between them are missing")]
    Broken {
        /// The line number, from 1.
        line: u64,
    },
    /// The log was truncated.
    #[error("the log has {actual} lines, and had {known}: its end was cut off")]
    Cut {
        /// The number of lines present.
        actual: u64,
        /// The number of lines that a signed head covers.
        known: u64,
    },
    /// The lines differ from those that were signed.
    #[error("the first {known} lines are not those that were signed: some of them were rewritten")]
    Rewritten {
        /// The number of lines that the signed head covers.
        known: u64,
    },
    /// A head of another log.
    #[error("the head is of the log `{actual}`, this is `{expected}`")]
    OtherLog {
        /// The log that it names.
        actual: String,
        /// The expected log.
        expected: String,
    },
    /// A head is malformed.
    #[error("the head is not readable: {0}")]
    Head(#[from] CheckpointError),
    /// A head that no officer has signed.
    #[error("the head is not signed by an officer of the network")]
    Unsigned,
    /// Reading the log failed.
    #[error(transparent)]
    Io(#[from] io::Error),
}

impl ChainError {
    /// Stable code for programs.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::Line { .. } => "audit_line",
            Self::Broken { .. } => "audit_broken",
            Self::Cut { .. } => "audit_cut",
            Self::Rewritten { .. } => "audit_rewritten",
            Self::OtherLog { .. } => "audit_other_log",
            Self::Head(_) => "audit_head",
            Self::Unsigned => "audit_unsigned",
            Self::Io(_) => "audit_io",
        }
    }
}

impl From<NoteError> for ChainError {
    fn from(error: NoteError) -> Self {
        Self::Head(error.into())
    }
}

/// The tip of a log: enough state to append to it and to sign its head.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Chain {
    origin: String,
    lines: u64,
    last: Digest,
}

/// The summary of a verified log.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Summary {
    /// Name of the log.
    pub log: String,
    /// Number of lines.
    pub lines: u64,
    /// Hash of the last one.
    pub last: Digest,
    /// Time of the first record.
    pub from: Option<Timestamp>,
    /// Time of the last one.
    pub to: Option<Timestamp>,
    /// Lines that signed heads cover.
    pub signed: u64,
}

impl Chain {
    /// Creates an empty log named `voting/GENESIS/audit/GATEWAY`.
    #[must_use]
    pub fn new(genesis: Digest, gateway: &str) -> Self {
        // The log's name must also be a valid key name.
        let name: String = gateway.chars().map(|c| if c.is_whitespace() || c.is_control() || c == '+' { '-' } else { c }).collect();
        Self::named(format!("voting/{genesis}/audit/{name}"))
    }

    const fn named(origin: String) -> Self {
        Self { origin, lines: 0, last: Digest::ZERO }
    }

    /// Returns the empty log that `head` names, if an officer has signed that head.
    pub fn signed_in(head: &SignedCheckpoint, officers: &[PublicKey]) -> Result<Self, ChainError> {
        let (origin, mut signed) = (&head.checkpoint().origin, false);
        for key in officers {
            let key = VerifierKey::new(origin.as_str(), SignatureKind::Text, *key)?;
            signed |= head.note().signed_at(&key)?.is_some();
        }
        if signed { Ok(Self::named(origin.clone())) } else { Err(ChainError::Unsigned) }
    }

    /// Whether `head` covers exactly the lines so far.
    pub fn ends_at(&self, head: &SignedCheckpoint) -> bool {
        (head.checkpoint().size, head.checkpoint().root) == (self.lines, self.last)
    }

    /// Name of the log.
    #[must_use]
    pub fn origin(&self) -> &str {
        &self.origin
    }

    /// Number of lines.
    #[must_use]
    pub const fn lines(&self) -> u64 {
        self.lines
    }

    /// Appends a record and returns its line, without a line break.
    ///
    /// # Errors
    /// [`ChainError::Line`] if the line is too long. The chain is then unchanged.
    pub fn append(&mut self, record: Record) -> Result<String, ChainError> {
        let wrong = |reason: String| ChainError::Line { line: self.lines + 1, reason };
        let line = serde_json::to_string(&Line { previous: self.last, record }).map_err(|error| wrong(error.to_string()))?;
        if line.len() > MAX_LINE_BYTES {
            return Err(wrong(format!("{} bytes, at most {MAX_LINE_BYTES} are possible", line.len())));
        }
        self.step(&line);
        Ok(line)
    }

    /// Verifies and appends the next line of a log, given without its line break.
    ///
    /// # Errors
    /// [`ChainError::Line`] or [`ChainError::Broken`]. The chain is then unchanged.
    pub fn accept(&mut self, line: &str) -> Result<Record, ChainError> {
        let number = self.lines + 1;
        let read: Line =
            serde_json::from_str(line).map_err(|error| ChainError::Line { line: number, reason: error.to_string() })?;
        if read.previous != self.last {
            return Err(ChainError::Broken { line: number });
        }
        self.step(line);
        Ok(read.record)
    }

    fn step(&mut self, line: &str) {
        self.last = Digest(Sha256::digest(line).into());
        self.lines += 1;
    }

    /// Signs the head: a checkpoint whose root is the hash of the last line.
    ///
    /// # Errors
    /// [`ChainError::Head`] if the log's name cannot be that of a key.
    pub fn head(&self, key: &SigningKey) -> Result<SignedCheckpoint, ChainError> {
        let checkpoint = Checkpoint { origin: self.origin.clone(), size: self.lines, root: self.last };
        let mut head = SignedCheckpoint::unsigned(checkpoint);
        head.sign(key)?;
        Ok(head)
    }

    /// Verifies a whole log against `heads`, each of which an officer must have signed. Calls `each` with every line, without its
    /// line break, and its record.
    ///
    /// # Errors
    /// The first [`ChainError`] found.
    pub fn verify(
        mut text: impl BufRead,
        heads: &[SignedCheckpoint],
        officers: &[PublicKey],
        mut each: impl FnMut(&str, Record),
    ) -> Result<(Self, Summary), ChainError> {
        let origin = heads.first().map_or_else(String::new, |head| head.checkpoint().origin.clone());
        for head in heads {
            let stated = head.checkpoint();
            if stated.origin != origin {
                return Err(ChainError::OtherLog { actual: stated.origin.clone(), expected: origin });
            }
            Self::signed_in(head, officers)?;
        }
        let mut chain = Self::named(origin);
        let (mut from, mut to) = (None, None);
        let compare = |chain: &Self| {
            let mut same = heads.iter().map(SignedCheckpoint::checkpoint).filter(|head| head.size == chain.lines);
            match same.find(|head| head.root != chain.last) {
                Some(head) => Err(ChainError::Rewritten { known: head.size }),
                None => Ok(()),
            }
        };
        compare(&chain)?;
        while let Some(line) = next_line(&mut text, chain.lines + 1)? {
            let record = chain.accept(&line)?;
            compare(&chain)?;
            from = from.or(Some(record.at));
            to = Some(record.at);
            each(&line, record);
        }
        let signed = heads.iter().map(|head| head.checkpoint().size).max().unwrap_or(0);
        if signed > chain.lines {
            return Err(ChainError::Cut { actual: chain.lines, known: signed });
        }
        let summary = Summary { log: chain.origin.clone(), lines: chain.lines, last: chain.last, from, to, signed };
        Ok((chain, summary))
    }
}

/// Whether `line` is the last one that `head` covers.
pub fn is_last_line(line: &str, head: &SignedCheckpoint) -> bool {
    head.checkpoint().root == Digest(Sha256::digest(line).into())
}

/// Reads one line of bounded length, and strips its line break.
fn next_line(text: &mut impl BufRead, number: u64) -> Result<Option<String>, ChainError> {
    let wrong = |reason: &str| ChainError::Line { line: number, reason: reason.to_owned() };
    let mut bytes = Vec::new();
    let read = io::Read::take(&mut *text, MAX_LINE_BYTES as u64 + 1).read_until(b'\n', &mut bytes)?;
    if read == 0 {
        return Ok(None);
    }
    if bytes.pop() != Some(b'\n') {
        return Err(wrong(if read > MAX_LINE_BYTES { "it is too long" } else { "it has no end" }));
    }
    String::from_utf8(bytes).map(Some).map_err(|_| wrong("it is not UTF-8"))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn key() -> SigningKey {
        SigningKey::from_seed([7; 32])
    }

    fn log(lines: u64) -> (Vec<String>, Vec<SignedCheckpoint>) {
        let mut chain = Chain::new(Digest([1; 32]), "gateway 0");
        let mut heads = vec![chain.head(&key()).unwrap()];
        let mut text = Vec::new();
        for n in 0..lines {
            let record = Record {
                who: (n % 2 == 0).then(|| format!("{n:016x}")),
                times: 1 + n % 3,
                ..Record::new(Timestamp::from_millis(1_000 * n).unwrap(), format!("POST /elections/{n}/close"), "done")
            };
            text.push(chain.append(record).unwrap());
            heads.push(chain.head(&key()).unwrap());
        }
        (text, heads)
    }

    fn verified(lines: &[String], heads: &[SignedCheckpoint]) -> Result<Summary, ChainError> {
        let text: String = lines.iter().map(|line| format!("{line}\n")).collect();
        Chain::verify(text.as_bytes(), heads, &[key().public()], |_, _| {}).map(|(_, summary)| summary)
    }

    #[test]
    fn a_log_holds_with_every_head_that_it_had() {
        let (lines, heads) = log(9);
        let summary = verified(&lines, &heads).unwrap();
        assert_eq!((summary.lines, summary.signed, summary.from), (9, 9, Timestamp::from_millis(0)));
        assert_eq!(summary.log, format!("voting/{}/audit/gateway-0", Digest([1; 32])));
        assert!(lines[1].starts_with("{\"previous\":\"") && !lines[0].contains("times"), "{}", lines[0]);
        assert!(matches!(
            Chain::verify(&b""[..], &heads[..1], &[SigningKey::from_seed([8; 32]).public()], |_, _| {}),
            Err(ChainError::Unsigned)
        ));
    }

    #[test]
    fn heads_of_another_log_do_not_count() {
        let (lines, mut heads) = log(2);
        heads.push(Chain::new(Digest([1; 32]), "gateway-1").head(&key()).unwrap());
        assert!(matches!(verified(&lines, &heads), Err(ChainError::OtherLog { .. })));
    }

    proptest! {
        /// Verification needs only the newest head.
        #[test]
        fn whatever_is_done_to_a_signed_log_is_noticed(at in 0usize..9, how in 0u8..5) {
            let (mut lines, heads) = log(9);
            let newest = &heads[9..];
            match how {
                0 => lines[at] = lines[at].replace("done", "gone"),
                1 => { lines.remove(at); }
                2 => lines.truncate(at),
                3 => { let line = lines[at].clone(); lines.insert(at, line); }
                _ => {
                    // A careful forger also recomputes all later hashes.
                    let mut chain = Chain::named(String::new());
                    let mut anew = Vec::new();
                    for (n, line) in lines.iter().enumerate() {
                        let mut record = Record::of_line(line).unwrap();
                        if n == at { record.outcome = "refused".to_owned(); }
                        anew.push(chain.append(record).unwrap());
                    }
                    lines = anew;
                }
            }
            let error = verified(&lines, newest).unwrap_err();
            match how {
                0 if at < 8 => prop_assert!(matches!(error, ChainError::Broken { line } if line == at as u64 + 2), "{error}"),
                1 if at < 8 => prop_assert!(matches!(error, ChainError::Broken { line } if line == at as u64 + 1), "{error}"),
                1 | 2 => prop_assert!(matches!(error, ChainError::Cut { known: 9, .. }), "{error}"),
                0 | 4 => prop_assert!(matches!(error, ChainError::Rewritten { known: 9 }), "{error}"),
                _ => prop_assert!(matches!(error, ChainError::Broken { .. }), "{error}"),
            }
        }

        #[test]
        fn any_bytes_are_a_log_or_an_error(bytes: Vec<u8>) {
            let _ = Chain::verify(bytes.as_slice(), &[], &[key().public()], |_, _| {});
        }
    }
}

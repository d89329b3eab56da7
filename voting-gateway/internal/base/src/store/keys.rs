//! Makes keys from the patterns in the table of kinds, and recognises them.

use std::fmt::{Display, Write as _};

use voting_core::ids::ElectionId;
use voting_core::seams::{KeyClass, StoreError, StoreKey};

use super::kinds::RecordKind;

/// The first digit of a record's hash selects its bucket, so that accounts and large rolls spread over the store's shards.
pub const BUCKETS: &str = "0123456789abcdef";
pub(super) const BUCKET: &str = "{bucket}";
pub(super) const ELECTION: &str = "{election}";
const HASH: &str = "{hash}";
const NUMBER: &str = "{number}";
const NAME: &str = "{name}";

/// The values for a pattern's open segments, in their order.
pub(super) type Parts<'a> = &'a [&'a (dyn Display + Sync)];

impl RecordKind {
    /// Returns the kind of a durable key.
    pub fn of(tag: &str, path: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|kind| kind.has(tag, path))
    }

    /// Returns the key of a record. A bucket takes no part if it follows from a hash.
    pub fn key(self, parts: Parts<'_>) -> Result<StoreKey, StoreError> {
        let (mut tag, path) = self.fill(parts);
        if let Some(bucket) = segment(self.row().path, &path, HASH).and_then(|hash| hash.get(..1)) {
            tag = tag.replace(BUCKET, bucket);
        }
        if !self.has(&tag, &path) {
            return Err(undeclared(&tag, &path));
        }
        StoreKey::new(tag, KeyClass::Account, path)
    }

    /// Returns the tag of a kind that has only one.
    pub const fn tag(self) -> &'static str {
        self.row().tag
    }

    /// Returns what all paths of this kind begin with.
    pub const fn prefix(self) -> &'static str {
        let path = self.row().path;
        let mut len = 0;
        while len < path.len() && path.as_bytes()[len] != b'{' {
            len += 1;
        }
        path.split_at(len).0
    }

    /// Returns the election that a key of this kind names.
    pub fn election_in(self, tag: &str, path: &str) -> Option<ElectionId> {
        let row = self.row();
        segment(row.tag, tag, ELECTION).or_else(|| segment(row.path, path, ELECTION))?.parse().ok()
    }

    /// Returns an invented key of this kind, so that tests can cover the whole table.
    pub fn sample(self, election: ElectionId, bucket: char) -> Result<StoreKey, StoreError> {
        let bucket = bucket.to_string();
        let fill = |pattern: &str| {
            let text = pattern.replace(ELECTION, &election.to_string()).replace(BUCKET, &bucket).replace(HASH, &bucket.repeat(64));
            text.replace(NUMBER, "000000").replace(NAME, "sample")
        };
        declared_key(&fill(self.row().tag), &fill(self.row().path))
    }

    /// Returns the tag and the path, as far as `parts` go. A bucket that takes no part stays open.
    pub(super) fn fill(self, parts: Parts<'_>) -> (String, String) {
        let row = self.row();
        let mut parts = parts.iter().peekable();
        let mut fill = |pattern: &str| {
            let mut text = String::new();
            for (place, segment) in pattern.split(':').enumerate() {
                if place > 0 {
                    text.push(':');
                }
                let stays_open = segment == BUCKET && (row.path.contains(HASH) || parts.peek().is_none());
                if stays_open || !segment.starts_with('{') {
                    text.push_str(segment);
                    continue;
                }
                let Some(part) = parts.next() else { break };
                let _ = write!(text, "{part}");
            }
            text
        };
        (fill(row.tag), fill(row.path))
    }

    pub(super) fn has(self, tag: &str, path: &str) -> bool {
        let row = self.row();
        // A backup asks every kind about every key, and the first letter rules out most.
        if row.tag.as_bytes().first() != tag.as_bytes().first() || !matches(row.tag, tag) || !matches(row.path, path) {
            return false;
        }
        match (segment(row.tag, tag, BUCKET), segment(row.path, path, HASH)) {
            (Some(bucket), Some(hash)) => hash.starts_with(bucket),
            _ => true,
        }
    }
}

/// Returns a durable key, for code that serves several kinds. It fails for a key of no declared kind.
pub fn declared_key(tag: &str, path: &str) -> Result<StoreKey, StoreError> {
    if RecordKind::of(tag, path).is_none() {
        return Err(undeclared(tag, path));
    }
    StoreKey::new(tag, KeyClass::Account, path)
}

fn undeclared(tag: &str, path: &str) -> StoreError {
    StoreError::Key { key: format!("{tag}:{path}").chars().take(80).collect() }
}

/// Returns the segment of `text` at the place where `pattern` has `wanted`.
fn segment<'a>(pattern: &str, text: &'a str, wanted: &str) -> Option<&'a str> {
    text.split(':').nth(pattern.split(':').position(|segment| segment == wanted)?)
}

fn matches(pattern: &str, text: &str) -> bool {
    let mut segments = text.split(':');
    for expected in pattern.split(':') {
        let Some(segment) = segments.next() else { return false };
        let fits = match expected {
            BUCKET => is_hex(segment, 1),
            ELECTION => is_hex(segment, 32),
            HASH => is_hex(segment, 64),
            NUMBER => !segment.is_empty() && segment.bytes().all(|byte| byte.is_ascii_digit()),
            NAME => true,
            word => word == segment,
        };
        if !fits {
            return false;
        }
    }
    segments.next().is_none() || pattern.ends_with(NAME)
}

fn is_hex(text: &str, digits: usize) -> bool {
    text.len() == digits && text.bytes().all(|byte| matches!(byte, b'0'..=b'9' | b'a'..=b'f'))
}

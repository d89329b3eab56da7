//! The mail records that belong in a backup.
//!
//! A restore brings back the delivery records, but sends nothing. Queued mails and pending confirmations are left out, because
//! they could be sent twice.

use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::time::Timestamp;

use super::history::HISTORY_PREFIX;
use super::notices::{CONFIRMING_PREFIX, SETTINGS_PATH};
use super::queue::{
    DELIVERY_PREFIX, GLOBAL_TAG, GRANT_PATH, MAILBOX_PATH, MAILING_PREFIX, Mailing, MailingState, QUOTA_PATH, SERVER_PREFIX,
    SETUP_PATH, tag,
};
use super::trustees::record as trustees;
use crate::store::{from_json, to_json};

/// Digits of a mailing's number in keys.
const NUMBER_DIGITS: usize = 6;

/// The global tags and path prefixes to back up, followed by the prefixes per election.
pub const GLOBAL_RECORDS: [(&str, &str); 2] = [(GLOBAL_TAG, SERVER_PREFIX), (GLOBAL_TAG, CONFIRMING_PREFIX)];
pub const ELECTION_PREFIXES: [&str; 4] = [HISTORY_PREFIX, MAILING_PREFIX, SETTINGS_PATH, DELIVERY_PREFIX];
/// The tag and the path prefix of trustees' addresses.
pub const TRUSTEE_RECORDS: (&str, &str) = (trustees::TAG, trustees::PATH_PREFIX);

/// Returns the tag of an election's mail records.
pub fn tag_of(election: ElectionId) -> String {
    tag(election)
}

/// Whether a tag holds mail records.
pub fn is_mail(text: &str) -> bool {
    text == GLOBAL_TAG || text == trustees::TAG || text.strip_prefix(GLOBAL_TAG).is_some_and(|rest| rest.starts_with(':'))
}

/// Returns `Some(true)` for a mailing, `Some(false)` for another record to back up, and `None` otherwise.
pub fn classify(tag: &str, path: &str) -> Option<bool> {
    let is_election = |id: &str| id.parse::<ElectionId>().is_ok();
    let is_number = |text: &str| text.len() == NUMBER_DIGITS && text.bytes().all(|byte| byte.is_ascii_digit());
    let is_hash = |text: &str| text.len() == 64 && text.bytes().all(|byte| byte.is_ascii_digit() || (b'a'..=b'f').contains(&byte));
    if trustees::is_record(tag, path) {
        return Some(false);
    }
    if tag == GLOBAL_TAG {
        let is_kept = [GRANT_PATH, MAILBOX_PATH, QUOTA_PATH, SETUP_PATH].contains(&path)
            || path.strip_prefix(CONFIRMING_PREFIX).is_some_and(is_election);
        return is_kept.then_some(false);
    }
    tag.strip_prefix(GLOBAL_TAG)?.strip_prefix(':').filter(|id| is_election(id))?;
    if let Some(number) = path.strip_prefix(MAILING_PREFIX) {
        return is_number(number).then_some(true);
    }
    if let Some(hash) = path.strip_prefix(HISTORY_PREFIX) {
        return is_hash(hash).then_some(false);
    }
    let delivery = path.strip_prefix(DELIVERY_PREFIX).and_then(|rest| rest.split_once(':'));
    (path == SETTINGS_PATH || delivery.is_some_and(|(number, hash)| is_number(number) && is_hash(hash))).then_some(false)
}

/// Prepares a mailing for restore. An unfinished one is stopped, because it is unknown who got it after the backup.
pub fn mailing(value: &[u8], made: Timestamp) -> Result<Vec<u8>, StoreError> {
    let mailing: Mailing = from_json(value)?;
    if mailing.state == MailingState::Done {
        return Ok(value.to_vec());
    }
    let trouble = format!("this comes from a backup made at {made}: whoever got the mail after that would get it a second time");
    to_json(&Mailing { state: MailingState::Stopped, turn: None, trouble: Some(trouble), ..mailing })
}

#[cfg(test)]
mod tests {
    use voting_core::seams::StoreKey;

    use super::super::queue::{delivery_key, mailing_key, retry_key};
    use super::*;

    #[test]
    fn what_was_sent_is_kept_and_what_waits_is_not() {
        let election = ElectionId([3; 16]);
        let of = |key: StoreKey| classify(key.tag(), key.path());
        assert_eq!(of(mailing_key(election, 12).unwrap()), Some(true));
        assert_eq!(of(delivery_key(election, 12, "ann@example.org").unwrap()), Some(false));
        assert_eq!(of(retry_key(election, 12, Timestamp::default(), "ann@example.org").unwrap()), None);
        let tag = tag_of(election);
        assert_eq!(classify(&tag, &format!("{HISTORY_PREFIX}{}", "a".repeat(64))), Some(false));
        for (tag, path, expected) in [
            (tag.as_str(), "settings", Some(false)),
            (tag.as_str(), "single:1:2", None),
            (tag.as_str(), "certified:1", None),
            (GLOBAL_TAG, "active:1:2", None),
            (GLOBAL_TAG, "pause", None),
            (GLOBAL_TAG, QUOTA_PATH, Some(false)),
            (GLOBAL_TAG, MAILBOX_PATH, Some(false)),
            (trustees::TAG, "election:03030303030303030303030303030303", Some(false)),
            (trustees::TAG, "single:1:2", None),
            ("mail:1", "settings", None),
            ("mailing", "settings", None),
        ] {
            assert_eq!(classify(tag, path), expected, "{{{tag}}}{path}");
        }
    }
}

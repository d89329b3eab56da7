//! Tells the kinds of record in the store apart by their keys.

use voting_core::ids::ElectionId;

use crate::copy::setup::record as copy_setup;
use crate::elections::custody;
use crate::erasure::storage as retention;
use crate::files::storage as files;
use crate::mail::backup as mail;
use crate::members::storage as members;
use crate::minutes_text::storage as minutes_text;
use crate::nominations::storage as nominations;
use crate::store::BUCKETS;
use crate::{accounts, guard, keyring, partner, roll, teams, webhooks};

/// The kinds of record in a backup.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum RecordKind {
    Account,
    Voter(ElectionId),
    /// Letters to voters of a roll.
    Letters(ElectionId),
    /// A meeting's representatives and chair, or a declined proxy.
    Holders,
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
    /// The secretary's text in a meeting's minutes.
    MinutesText,
    /// A call for nominations, a nomination, or a nominee's photo.
    Nominations,
    /// The record of a photo, a statement or a PDF, or a part of it.
    File,
    /// The organisation's profile, logo or saved rules.
    Organisation,
    Mailing,
    /// A delivery record, a mail setting, or trustees' addresses.
    Mail,
    /// The endpoint of a webhook, or one of its deliveries.
    Webhook,
    /// A pairing in either direction, or what belongs to an election that one guards.
    Partner,
}

/// Classifies a key. Returns `None` if it does not belong in a backup.
pub(crate) fn classify(tag: &str, path: &str) -> Option<RecordKind> {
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
    if tag == copy_setup::TAG {
        return (path == copy_setup::PATH).then_some(RecordKind::CopySetup);
    }
    if tag == custody::TAG {
        return custody::is_record(path).then_some(RecordKind::Custody);
    }
    if tag == members::TAG {
        return (path == members::SUMMARY_PATH || members::version_of_part(path).is_some()).then_some(RecordKind::Members);
    }
    if tag == minutes_text::TAG {
        return minutes_text::parse_path(path).map(|_| RecordKind::MinutesText);
    }
    if tag == nominations::TAG {
        return nominations::is_record(path).then_some(RecordKind::Nominations);
    }
    if tag == crate::organisation::TAG {
        return crate::organisation::is_record(path).then_some(RecordKind::Organisation);
    }
    if tag == crate::rulebook::TAG {
        return (path == crate::rulebook::PATH).then_some(RecordKind::Organisation);
    }
    if tag == webhooks::TAG {
        return webhooks::is_record(path).then_some(RecordKind::Webhook);
    }
    if tag == partner::TAG {
        return partner::is_record(path).then_some(RecordKind::Partner);
    }
    if tag == guard::TAG {
        return guard::is_record(path).then_some(RecordKind::Partner);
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
    if tag == roll::holders::tag(election) {
        return roll::holders::is_record(path).then_some(RecordKind::Holders);
    }
    if path == roll::LETTERS_PATH {
        return BUCKETS.chars().any(|digit| tag == roll::tag(election, digit)).then_some(RecordKind::Letters(election));
    }
    (tag == roll::tag(election, hash(roll::PATH_PREFIX)?)).then_some(RecordKind::Voter(election))
}

fn is_digit(byte: u8) -> bool {
    BUCKETS.as_bytes().contains(&byte)
}

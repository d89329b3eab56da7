//! Erasing personal data: of a finished election, after a retention period, and of one member.

use serde::{Deserialize, Serialize};

use super::mail::MailKind;
use super::members::MemberItem;

/// A hold on an election's personal data, for a dispute.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ErasureHold {
    /// Why the data must be kept.
    pub reason: String,
    /// Who placed the hold.
    pub by: String,
    /// When it was placed.
    pub since: String,
}

/// A request to keep an election's personal data.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct NewHold {
    /// Why, in one line. Only those who run the election see it.
    pub reason: String,
}

/// What an erasure removed, and what it could not.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ErasureReport {
    /// Voters erased from the roll.
    pub voters: u64,
    /// Mailings, delivery records, queued mails and other mail records erased.
    pub mail_records: u64,
    /// What the server could not erase.
    pub remains: Vec<Remainder>,
}

/// Something that outlasts an erasure.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
#[serde(rename_all = "kebab-case")]
pub enum Remainder {
    /// The election has no secret of its own. With the server's lasting secret, a known address still gives its pseudonym.
    Pseudonyms,
    /// Another election shares the server's decryption key. It is destroyed with the last of them.
    ServerKey,
    /// Trustees have keys that only they can delete.
    TrusteeKeys,
    /// Audit log lines from an older version identify voters by a member number, or by a hash of their address.
    AuditLines,
    /// The store could not rewrite its files, so they may still contain deleted data.
    StoreFiles,
    /// Earlier backups keep their copy until they expire.
    Backups,
}

/// The organisation's retention period.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
pub struct Retention {
    /// Days from the end of an election until its personal data is erased: 1 to 3,660. Without it, nothing is erased
    /// automatically.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub days: Option<u32>,
}

/// Names one member. It is a request's body, so that no log of addresses contains it.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct MemberLookup {
    /// Their member number or e-mail address.
    pub member: String,
}

/// A member's entry on one roll.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct RollEntry {
    /// The id of the election or meeting.
    pub election: String,
    /// Its title.
    pub title: String,
    /// What the roll says about them. A roll has no groups.
    pub voter: MemberItem,
    /// Why mail does not reach them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub undeliverable: Option<String>,
    /// What the audit log calls them in this election. Omitted if the election's secret is gone.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub audit_id: Option<String>,
    /// The mailings that included them.
    pub mails: Vec<MailRecord>,
}

/// What became of one mail to a member.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct MailRecord {
    /// The kind of mail.
    pub kind: MailKind,
    /// The address that it was for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// `sent`, `refused`, `waiting`, or why it was skipped.
    pub state: String,
    /// Why it was refused or delayed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// When this state was reached.
    pub at: String,
}

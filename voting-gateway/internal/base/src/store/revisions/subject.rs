//! The records that have a revision, and the writes that raise it.

use std::fmt::Display;

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};
use voting_core::ids::ElectionId;
use voting_core::seams::{KeyClass, Store, StoreError, StoreKey};

use crate::secrets::sha256_hex;
use crate::store::{BUCKETS, RecordKind};

/// The fields of a voter that say what they may vote on.
const ENTITLEMENT: [&str; 4] = ["weight", "decimals", "key", "audiences"];
/// The fields that say which link is theirs, and where it is sent. Losing any other, such as a bounce, must not stop an election.
const LINK: [&str; 3] = ["link", "email", "postal"];

/// What a revision is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Topic {
    /// Who is on a roll, with which weight, and in which groups.
    Voters,
    /// The voters' links, and the addresses that they are sent to.
    Links,
    /// The keys that came with replaced links, and that the gateways refuse.
    RevokedKeys,
    /// How an election's groups are chosen.
    Groups,
    /// A meeting's representatives and its chair.
    Representatives,
    Nominations,
    /// The requests for a second person that were declined.
    Requests,
    /// Who runs an election, and who may see it.
    Team,
    /// Removed accounts, changed roles, revoked program tokens, and changed passwords of those who have an office role.
    Accounts,
    Members,
    /// The holds and the retention period, which decide when elections are erased.
    Holds,
}

/// The records of one topic that share a tag, so that the store loses their writes in the order in which they were made.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Subject {
    /// `None` if they belong to the server.
    pub election: Option<ElectionId>,
    pub topic: Topic,
    pub bucket: Option<char>,
}

impl Topic {
    pub const ALL: [Self; 11] = [
        Self::Voters,
        Self::Links,
        Self::RevokedKeys,
        Self::Groups,
        Self::Representatives,
        Self::Nominations,
        Self::Requests,
        Self::Team,
        Self::Accounts,
        Self::Members,
        Self::Holds,
    ];

    /// Returns the kinds of its records, and that of their revision.
    const fn kinds(self) -> (&'static [RecordKind], RecordKind) {
        match self {
            Self::Voters | Self::Links => (&[RecordKind::Voter], RecordKind::RollRevision),
            Self::RevokedKeys => (&[RecordKind::RevokedKey], RecordKind::KeysRevision),
            Self::Groups => (&[RecordKind::Audiences], RecordKind::GroupsRevision),
            Self::Representatives => (&[RecordKind::Appointments], RecordKind::ProxiesRevision),
            Self::Nominations => {
                (&[RecordKind::NominationCall, RecordKind::Nomination, RecordKind::NomineePhoto], RecordKind::CallRevision)
            }
            // Older gateways take no other kind under this tag.
            Self::Requests => (&[RecordKind::RollChange], RecordKind::RollChange),
            Self::Team => (&[RecordKind::Team], RecordKind::TeamRevision),
            Self::Accounts => (&[RecordKind::Account], RecordKind::AccountsRevision),
            Self::Members => (&[RecordKind::MemberSummary], RecordKind::MembersRevision),
            Self::Holds => (&[RecordKind::ErasureStage, RecordKind::RetentionPeriod], RecordKind::HoldsRevision),
        }
    }

    pub const fn is_of_roll(self) -> bool {
        matches!(self, Self::Voters | Self::Links)
    }

    const fn has_buckets(self) -> bool {
        matches!(self, Self::Voters | Self::Links | Self::Accounts)
    }

    const fn is_of_server(self) -> bool {
        matches!(self, Self::Accounts | Self::Members | Self::Holds)
    }

    /// Whether a record of one of its kinds belongs to it. Requests share theirs with pending changes, and end in their number.
    fn has(self, key: &StoreKey) -> bool {
        self != Self::Requests || key.path().split_once(':').is_some_and(|(_, number)| number.parse::<u32>().is_ok())
    }

    /// Whether it would matter to lose a write that turns `old` into `new`.
    pub fn is_changed_by(self, old: Option<&[u8]>, new: Option<&[u8]>) -> bool {
        // A lost request is made again, and what an approval has done is on the ledger.
        if self == Self::Requests {
            return old != new && new.is_some_and(is_declined);
        }
        let (old, new) = match (old, new) {
            (None, None) => return false,
            // The other stages of an erasure are on the ledger too.
            (None, Some(new)) if self == Self::Holds => (&[][..], new),
            // No earlier link or role can come back.
            (None, Some(_)) => return !matches!(self, Self::Links | Self::Accounts),
            (Some(_), None) => return true,
            (Some(old), Some(new)) => (old, new),
        };
        match self {
            Self::Voters => differ_in(old, new, &ENTITLEMENT),
            Self::Links => differ_in(old, new, &LINK),
            Self::Accounts => differ_in(old, new, &["roles", "revoked_tokens"]) || replaces_office_password(old, new),
            Self::Holds => differ_in(old, new, &["held", "days"]),
            _ => old != new,
        }
    }
}

fn differ_in(old: &[u8], new: &[u8], fields: &[&str]) -> bool {
    let old: Map<String, Value> = serde_json::from_slice(old).unwrap_or_default();
    let new: Map<String, Value> = serde_json::from_slice(new).unwrap_or_default();
    fields.iter().any(|field| old.get(*field) != new.get(*field))
}

fn is_declined(request: &[u8]) -> bool {
    let request: Value = serde_json::from_slice(request).unwrap_or_default();
    request.pointer("/answer/agrees").and_then(Value::as_bool) == Some(false)
}

/// Whether an account with any role but a voter's gives up a password. The salt tells, because it is new for each password.
fn replaces_office_password(old: &[u8], new: &[u8]) -> bool {
    let account: Value = serde_json::from_slice(old).unwrap_or_default();
    let had_password = account.get("hash").and_then(Value::as_str).is_some_and(|hash| !hash.is_empty());
    let has_office_role = |holder: &Value| items_of(holder, "roles").iter().any(|role| role.as_str() != Some("voter"));
    let is_in_office = has_office_role(&account) || items_of(&account, "identities").iter().any(has_office_role);
    had_password && is_in_office && differ_in(old, new, &["salt"])
}

fn items_of<'a>(object: &'a Value, field: &str) -> &'a [Value] {
    object.get(field).and_then(Value::as_array).map(Vec::as_slice).unwrap_or_default()
}

impl Subject {
    /// Returns all subjects of an election, or those of the server.
    pub fn all_of(election: Option<ElectionId>) -> Vec<Self> {
        let mut subjects = Vec::new();
        for topic in Topic::ALL {
            if topic.is_of_server() != election.is_none() {
                continue;
            }
            if topic.has_buckets() {
                subjects.extend(BUCKETS.chars().map(|bucket| Self { election, topic, bucket: Some(bucket) }));
            } else {
                subjects.push(Self { election, topic, bucket: None });
            }
        }
        subjects
    }

    /// Returns the part of a roll that has, or would have, the voter with this label.
    pub fn of_voter(topic: Topic, election: ElectionId, label: &str) -> Self {
        Self { election: Some(election), topic, bucket: sha256_hex(label).chars().next() }
    }

    /// Returns the parts of a roll that must be up to date before this voter is admitted or mailed.
    pub fn of_entry(election: ElectionId, label: &str) -> Vec<Self> {
        vec![Self::of_voter(Topic::Voters, election, label), Self::of_voter(Topic::Links, election, label)]
    }

    /// Returns the part of the accounts that has, or would have, the one with this address.
    pub fn of_account(email: &str) -> Self {
        Self { election: None, topic: Topic::Accounts, bucket: sha256_hex(email).chars().next() }
    }

    pub const fn of_team(election: ElectionId) -> Self {
        Self { election: Some(election), topic: Topic::Team, bucket: None }
    }

    pub const fn of_requests(election: ElectionId) -> Self {
        Self { election: Some(election), topic: Topic::Requests, bucket: None }
    }

    /// Returns the subjects that a record belongs to.
    pub fn of_record(key: &StoreKey) -> Vec<Self> {
        let mut subjects = Vec::new();
        for topic in Topic::ALL.into_iter().filter(|topic| topic.has(key)) {
            subjects.extend(topic.kinds().0.iter().find_map(|kind| Self::at(topic, *kind, key)));
        }
        subjects
    }

    /// Returns the subject whose revision has this key.
    pub fn of_revision(key: &StoreKey) -> Option<Self> {
        let mut subjects = Topic::ALL.into_iter().filter_map(|topic| Self::at(topic, topic.kinds().1, key));
        subjects.find(|subject| subject.key().is_ok_and(|own| own == *key))
    }

    fn at(topic: Topic, kind: RecordKind, key: &StoreKey) -> Option<Self> {
        if key.class() != KeyClass::Account || !kind.has(key.tag(), key.path()) {
            return None;
        }
        let bucket = if topic.has_buckets() { key.tag().chars().last() } else { None };
        let election = if topic.is_of_server() { None } else { kind.election_in(key.tag(), key.path()) };
        Some(Self { election, topic, bucket })
    }

    /// Returns the key of its revision.
    pub fn key(&self) -> Result<StoreKey, StoreError> {
        let mut parts: Vec<&(dyn Display + Sync)> = Vec::new();
        if let Some(election) = &self.election {
            parts.push(election);
        }
        if let Some(bucket) = &self.bucket {
            parts.push(bucket);
        }
        match self.topic {
            Topic::Voters => parts.push(&"voters"),
            Topic::Links => parts.push(&"links"),
            Topic::Requests => parts.push(&"@revision"),
            _ => {}
        }
        self.topic.kinds().1.key(&parts)
    }

    /// Counts its records, by reading them all.
    pub async fn count(&self, store: &dyn Store) -> Result<u64, StoreError> {
        // The key of a record in a bucket goes on with a hash, which is not among the parts.
        let parts: Vec<&(dyn Display + Sync)> = self.election.iter().map(|election| election as _).collect();
        let mut count = 0;
        let mut pagers = Vec::new();
        for kind in self.topic.kinds().0 {
            pagers.extend(kind.pagers(store, &parts));
        }
        for mut pager in pagers {
            if self.bucket.is_some_and(|bucket| !pager.tag().ends_with(bucket)) {
                continue;
            }
            while let Some(page) = pager.page().await? {
                count += page.iter().filter(|(key, _)| self.topic.has(key)).count() as u64;
            }
        }
        Ok(count)
    }
}

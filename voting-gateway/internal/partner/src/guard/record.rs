//! What a partner stores about a home, and about each of its elections.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use voting_api::full::Fields;
use voting_api::{GuardNotices, GuardStanding, GuardWait, PartnerName, RollUnits, Scrutineer, SecrecyWarning};
use voting_core::bundle::StatePath;
use voting_core::crypto::PublicKey;
use voting_core::election::Phase;
use voting_core::epoch::Genesis;
use voting_core::ids::{Digest, ElectionId, Height};
use voting_core::time::Timestamp;

use super::alarms::{Alarm, Alarms};
use crate::wire::{Bytes, Head};

/// How long roll, addresses and key outlast an election's last entry, if home never erases it. Next year's list of members can
/// still be compared with it.
const RETENTION: Duration = Duration::from_hours(400 * 24);

/// The days that members have to object, unless the administrator sets another number. A holiday fits into it.
pub(super) const USUAL_OBJECTION_DAYS: u16 = 14;

/// A server whose elections this one guards.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct HomeRecord {
    pub(crate) id: String,
    pub(crate) name: String,
    pub(crate) url: String,
    pub(crate) genesis: Genesis,
    /// The key that signs this server's requests, encrypted with [`Guard::seal_key`](super::Guard::seal_key).
    pub(crate) sealed_key: String,
    pub(crate) words: Vec<String>,
    /// The name and the address that this server gave at the pairing. Home's elections name it by them.
    pub(crate) own_name: String,
    pub(crate) own_url: String,
    pub(crate) created_at: Timestamp,
    pub(crate) is_confirmed: bool,
    pub(crate) is_confirmed_there: bool,
    pub(crate) is_ending: bool,
    pub(crate) ended_at: Option<Timestamp>,
    pub(crate) shares_addresses: bool,
    pub(crate) scrutineer: Option<Scrutineer>,
    /// The period for objections in the elections that are announced from now on.
    #[serde(default = "usual_objection_days")]
    pub(crate) objection_days: u16,
    /// See [`Work::decrypts_second`](crate::wire::Work::decrypts_second).
    #[serde(default)]
    pub(crate) decrypts_second: bool,
}

const fn usual_objection_days() -> u16 {
    USUAL_OBJECTION_DAYS
}

impl HomeRecord {
    pub(crate) fn own(&self) -> PartnerName {
        PartnerName::new(&self.own_name, &self.own_url)
    }
}

/// An election or a meeting that this server guards.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Guarded {
    pub(crate) id: ElectionId,
    /// The id of the pairing.
    pub(crate) home: String,
    pub(crate) title: String,
    pub(crate) phase: Phase,
    pub(crate) is_announced: bool,
    pub(crate) created_at: Timestamp,
    /// When the history last grew.
    pub(crate) grown_at: Timestamp,

    /// It is `None` if home names this server in an election that it has no record of.
    pub(crate) key: Option<PublicKey>,
    pub(crate) sealed_key: Option<String>,
    pub(crate) key_destroyed_at: Option<Timestamp>,
    /// Whether the store's free pages have been cleared since.
    pub(crate) is_purged: bool,
    /// This server's own newest restore when the key was made.
    pub(crate) known_restore: Option<Timestamp>,
    /// The counts that it has helped to decrypt, by election or vote.
    pub(crate) decrypted: BTreeMap<ElectionId, Decrypted>,

    /// The history that it has verified, and stands by.
    pub(crate) branch: Option<Branch>,
    /// The one that it stood by before it accepted losses.
    pub(crate) lost: Option<Branch>,
    /// Its newest statements, by election or vote.
    pub(crate) statements: BTreeMap<ElectionId, Statement>,

    pub(crate) roll: RollRecord,
    /// The number of voters whom home has struck from it.
    #[serde(default)]
    pub(crate) struck: u64,
    /// The number of voters by the ledger, including those.
    #[serde(default)]
    pub(crate) roll_size: u64,
    /// What an election's sums may show, by that roll.
    #[serde(default)]
    pub(crate) warning: Option<SecrecyWarning>,
    pub(crate) pass: Option<String>,
    pub(crate) units: RollUnits,

    pub(crate) alarms: Alarms,
    pub(crate) waits_for: Option<GuardWait>,
    /// Present once members are told. The number outlasts their names.
    pub(crate) objections: Option<u64>,
    /// Whether they are to be told, but no list was ever approved. This outlasts their names too.
    #[serde(default)]
    pub(crate) awaits_scrutineer: bool,
    /// How many were told, and for how long they can object. This outlasts their names too.
    #[serde(default)]
    pub(crate) notices: Option<GuardNotices>,
    /// Whether anything was recorded in a member's name, or a vote was closed. Until then, no member gets a notice.
    #[serde(default)]
    pub(crate) has_had_votes: bool,
    /// Whether nothing is left to decrypt.
    pub(crate) is_over: bool,
    /// Whether it is over, and home has heard all of this.
    pub(crate) is_settled: bool,
    /// Whether home has erased its personal data. This server follows once it owes the members nothing.
    #[serde(default)]
    pub(crate) is_erasure_due: bool,
    pub(crate) erased_at: Option<Timestamp>,
}

impl Guarded {
    pub(super) fn new(id: ElectionId, home: &str, now: Timestamp, known_restore: Option<Timestamp>) -> Self {
        Self {
            id,
            home: home.to_owned(),
            title: String::new(),
            phase: Phase::Draft,
            is_announced: false,
            created_at: now,
            grown_at: now,
            key: None,
            sealed_key: None,
            key_destroyed_at: None,
            is_purged: false,
            known_restore,
            decrypted: BTreeMap::new(),
            branch: None,
            lost: None,
            statements: BTreeMap::new(),
            roll: RollRecord::default(),
            pass: None,
            struck: 0,
            roll_size: 0,
            warning: None,
            units: RollUnits::default(),
            alarms: Alarms::default(),
            waits_for: None,
            objections: None,
            awaits_scrutineer: false,
            notices: None,
            has_had_votes: false,
            is_over: false,
            is_settled: false,
            is_erasure_due: false,
            erased_at: None,
        }
    }

    pub(crate) fn standing(&self) -> GuardStanding {
        let standing = Fields::<GuardStanding> {
            is_stopped: self.alarms.stopping().is_some(),
            waits_for: self.waits_for,
            alarms: self.alarms.shown(),
            objections: self.objections,
            notices: self.notices.clone(),
            struck: (self.struck > 0).then_some(self.struck),
            awaits_scrutineer: self.awaits_scrutineer,
            key_destroyed_at: self.key_destroyed_at.map(|at| at.to_string()),
            erased_at: self.erased_at.map(|at| at.to_string()),
        };
        standing.build()
    }

    /// Returns the alarm to raise if home no longer knows the election. It is a new one once the history has grown.
    pub(super) fn absence(&self, now: Timestamp) -> Alarm {
        let last = self.branch.as_ref().map(|branch| branch.head.hash.to_string()).unwrap_or_default();
        Alarm::of_absence(last.as_bytes(), now)
    }

    /// Whether the administrator has accepted that home has lost the election. The key stays, in case a backup brings it back.
    pub(super) fn is_given_up(&self) -> bool {
        self.alarms.is_accepted(&self.absence(self.grown_at))
    }

    /// Whether the election was cancelled before there was anything to object to.
    pub(crate) fn has_come_to_nothing(&self) -> bool {
        self.phase == Phase::Cancelled && !self.has_had_votes
    }

    pub(crate) fn erase_by(&self) -> Timestamp {
        self.grown_at.saturating_add(RETENTION)
    }

    /// Returns the address of this server's page about the election, with the pass if it needs one.
    pub(crate) fn page(&self, home: &HomeRecord) -> String {
        let page = home.own().page(self.id);
        self.pass.as_ref().map_or_else(|| page.clone(), |pass| format!("{page}{}{pass}", voting_api::PASS_FRAGMENT))
    }

    /// The names of the stored histories that are to be kept.
    pub(super) fn history_names(&self) -> Vec<String> {
        self.branch.iter().chain(&self.lost).map(|branch| history_name(branch.number)).collect()
    }

    pub(super) fn stored_bytes(&self) -> u64 {
        self.branch.iter().chain(&self.lost).map(|branch| branch.bytes).sum()
    }

    pub(super) fn destroy_key(&mut self, now: Timestamp) {
        if self.sealed_key.take().is_some() {
            self.key_destroyed_at = Some(now);
        }
    }
}

/// A stored history, up to a block at which it is known to be complete.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Branch {
    /// Tells its parts in the store from those of a rival history.
    pub(crate) number: u32,
    pub(crate) parts: u32,
    pub(crate) bytes: u64,
    pub(crate) opening: Bytes,
    pub(crate) head: Head,
    pub(crate) path: StatePath,
}

/// The promise to decrypt no other ballots of a count.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Decrypted {
    pub(crate) ballots_hash: String,
    /// The block of the last act that could have changed those ballots, or the lots.
    pub(crate) fixed_at: Height,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Statement {
    /// The digest of the state that it is about.
    pub(crate) of: Digest,
    pub(crate) note: String,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct RollRecord {
    /// Home's name for the last roll that was taken.
    pub(crate) version: Option<Digest>,
    /// Names the stored voters.
    pub(crate) stored: Option<Digest>,
    pub(crate) pinned_at: Option<Timestamp>,
    /// Whether it came after the first ballot.
    pub(crate) is_late: bool,
    /// The late voters whose addition a restore has lost. They stay pinned, but take nobody's place.
    pub(crate) spare: u64,
}

/// The names of all stored histories begin with this.
pub(super) const HISTORY_PREFIX: &str = "history-";

pub(super) fn history_name(number: u32) -> String {
    format!("{HISTORY_PREFIX}{number}")
}

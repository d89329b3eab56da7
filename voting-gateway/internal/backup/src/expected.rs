//! What the ledger says the store should have. A backup that falls short of it is not written, so it displaces no good one.
//!
//! | the backup lacks | it is refused until |
//! |---|---|
//! | all secrets and rolls, although the ledger has elections | the store has one again, or a restore has brought none back |
//! | all accounts, or an election's secret, key or voters, which the backup before it has | that backup is restored, or moved away |
//! | the secret, key or announced roll of a running election | that is back, the election is cancelled, or a restore has not brought it back |
//!
//! So data that no backup has does not stop backups for ever.

use std::collections::BTreeSet;
use std::path::Path;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::seams::{Store, StoreError};
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_base::store::Stored;
use voting_gateway_elections::elections::custody::server_in;
use voting_gateway_ledger::keyring::Keyring;
use voting_gateway_ledger::ledger::Ledgers;

use super::{BackupError, Holdings, RecordKind};

/// A restore notes only when it begins. What is still missing this much later was not in its backup.
const RESTORE_TAKES: Duration = Duration::from_mins(10);
/// A restore excuses what is missing only for this long. Anything that goes missing later is a new loss.
const RESTORE_EXCUSES: Duration = Duration::from_hours(1);
const EVERYTHING: &str = "all accounts and rolls";
const RESTORE_NEWEST: &str = "run `voting backup restore` with the newest backup that you have on any machine";

/// What the store should have.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Expected {
    /// Whether the ledger has been used. Another program may have done that, and kept the rolls itself.
    pub(crate) has_elections: bool,
    /// Whether a gateway has created an election that is not erased.
    has_own_elections: bool,
    /// The elections and meetings that were announced, and are not erased.
    pub(crate) announced: Vec<Needs>,
}

/// The last good backup in the folder of a new one.
#[derive(Debug, Clone, Copy)]
pub struct Earlier<'a> {
    pub path: &'a Path,
    pub at: Timestamp,
    pub holdings: &'a Holdings,
}

/// What the store should have of one election.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Needs {
    pub(crate) election: ElectionId,
    /// Only for messages. Without it, thousands of elections fit into one record.
    #[serde(skip)]
    pub(crate) title: String,
    announced_at: Timestamp,
    pub(crate) is_running: bool,
    has_secret: bool,
    key: Option<String>,
    /// The voters that the store certainly had. The ledger counts late voters before they are written.
    least_voters: u64,
    most_voters: u64,
}

/// Whether an election or a meeting is announced, and still needs its keys and its roll. A meeting's votes use the meeting's.
///
/// One that is counted needs neither, although it stays unfinished for as long as its result is held.
pub fn is_running(ledgers: &Ledgers, election: &ElectionState) -> bool {
    let is_uncounted = election.was_announced() && election.phase() < Phase::Tallied;
    is_uncounted && election.meeting_id().is_none() && !ledgers.is_concluded(election)
}

/// Returns when the last restore began, once it has had the time to finish.
pub async fn finished_restore(store: &dyn Store, now: Timestamp) -> Result<Option<Timestamp>, StoreError> {
    let began = Stored::<Timestamp>::at(store, RecordKind::LastRestore.key(&[])?).get().await?;
    Ok(began.filter(|began| now.since(*began) >= RESTORE_TAKES))
}

impl Expected {
    /// Asks the ledger. Call it before reading the store, so that whatever it expects was stored by then.
    pub fn of(ledgers: &Ledgers, keyring: &Keyring) -> Self {
        let mut expected = Self::default();
        for election in ledgers.chains().snapshot().elections() {
            let id = election.id();
            if election.meeting_id().is_some() || ledgers.erased_at(id).is_some() {
                continue;
            }
            let has_secret = keyring.is_own(id);
            if let Some(announcement) = election.acts().iter().find(|act| act.phase == Phase::Scheduled) {
                expected.has_elections |= election.roll_size() > 0;
                expected.has_own_elections |= has_secret;
                expected.announced.push(Needs::of(ledgers, election, announcement.timestamp, has_secret));
            } else if has_secret && !election.phase().is_finished() {
                expected.has_own_elections = true;
            }
        }
        expected
    }

    /// Returns the elections that [are running](is_running).
    pub fn running(&self) -> impl Iterator<Item = ElectionId> + '_ {
        self.announced.iter().filter(|needs| needs.is_running).map(|needs| needs.election)
    }

    /// Returns those of them whose secret, key and roll are in a backup.
    pub fn saved_in(&self, held: &Holdings) -> BTreeSet<ElectionId> {
        let saved = self.announced.iter().filter(|needs| needs.is_running && needs.missing_from(held).is_none());
        saved.map(|needs| needs.election).collect()
    }

    pub fn has_secrets(&self) -> bool {
        self.announced.iter().any(|needs| needs.has_secret)
    }

    /// Leaves out the elections that have been erased since the ledger was asked.
    #[must_use]
    pub fn without_erased(&self, ledgers: &Ledgers) -> Self {
        let announced = self.announced.iter().filter(|needs| ledgers.erased_at(needs.election).is_none());
        Self { announced: announced.cloned().collect(), ..*self }
    }

    /// Judges a new backup. `restored_at` is what [`finished_restore`] returns.
    ///
    /// # Errors
    /// [`BackupError::DataLost`].
    pub fn check(
        &self,
        held: &Holdings,
        earlier: Option<Earlier<'_>>,
        restored_at: Option<Timestamp>,
        now: Timestamp,
    ) -> Result<(), BackupError> {
        let lost = |missing: &str, remedy: String| Err(BackupError::DataLost { missing: missing.to_owned(), remedy });
        if let Some(earlier) = earlier
            && let Some(missing) = self.lost_since(earlier.holdings, held)
        {
            return lost(&missing, format!("run `voting backup restore` with {}, or with a newer backup", earlier.path.display()));
        }
        if (self.has_elections || self.has_own_elections) && held.is_empty() {
            return lost(EVERYTHING, RESTORE_NEWEST.to_owned());
        }
        // What a restore has not brought back is given up. Later, the backups made since that restore show what it was.
        let given_up_at = restored_at.filter(|restored_at| {
            now.since(*restored_at) < RESTORE_EXCUSES || earlier.is_some_and(|earlier| earlier.at >= *restored_at)
        });
        // A new account is no sign of health: whoever is locked out makes one first.
        if self.has_own_elections && !held.has_elections() && given_up_at.is_none() {
            return lost("all rolls", format!("{RESTORE_NEWEST}. If there is none, backups resume with the next election"));
        }
        for needs in &self.announced {
            if needs.is_running
                && given_up_at.is_none_or(|given_up_at| given_up_at < needs.announced_at)
                && let Some(missing) = needs.missing_from(held)
            {
                return lost(&missing, format!("{RESTORE_NEWEST}. If none has this election, cancel it"));
            }
        }
        Ok(())
    }

    fn lost_since(&self, before: &Holdings, held: &Holdings) -> Option<String> {
        let missing = if before.accounts > 0 && held.accounts == 0 {
            "all accounts".to_owned()
        } else {
            self.announced.iter().find_map(|needs| needs.as_far_as_in(before).missing_from(held))?
        };
        Some(if held.is_empty() { EVERYTHING.to_owned() } else { missing })
    }
}

impl Needs {
    fn of(ledgers: &Ledgers, election: &ElectionState, announced_at: Timestamp, has_secret: bool) -> Self {
        let late: u64 = election.roll_extensions().iter().map(|extension| extension.voters).sum();
        // Other programs can put elections on the ledger and certify voters' keys, and then keep the roll themselves.
        let has_stored_roll = has_secret && election.frozen_roll().is_none();
        Self {
            election: election.id(),
            title: election.definition().title.clone(),
            announced_at,
            is_running: is_running(ledgers, election),
            has_secret,
            key: server_in(election.definition()).map(|(_, key)| key.to_string()),
            least_voters: if has_stored_roll { election.roll_size().saturating_sub(late) } else { 0 },
            most_voters: election.roll_size(),
        }
    }

    /// Returns what a restore of this backup would bring back.
    fn as_far_as_in(&self, backup: &Holdings) -> Self {
        Self {
            has_secret: backup.secrets.contains(&self.election),
            key: self.key.clone().filter(|key| backup.keys.contains(key)),
            least_voters: backup.voters_of(self.election).min(self.most_voters),
            ..self.clone()
        }
    }

    /// Names the first thing that a backup lacks.
    fn missing_from(&self, held: &Holdings) -> Option<String> {
        let voters = held.voters_of(self.election);
        let part = if self.has_secret && !held.secrets.contains(&self.election) {
            "the secret".to_owned()
        } else if self.key.as_ref().is_some_and(|key| !held.keys.contains(key)) {
            "the key".to_owned()
        } else if voters < self.least_voters {
            format!("{} of the {} voters", self.least_voters - voters, self.least_voters)
        } else {
            return None;
        };
        let title = if self.title.is_empty() { "the election".to_owned() } else { format!("`{}`", self.title) };
        Some(format!("{part} of {title} ({})", self.election))
    }
}

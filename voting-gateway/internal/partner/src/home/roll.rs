//! The roll as a partner gets it.
//!
//! A voter who is certified with another weight or other groups than were sent stops the election for good. So nothing is sent before
//! the announcement, which fixes both for everybody. After it, a roll changes only by late voters, whom the ledger counts first,
//! and by corrected names and addresses.

use std::collections::BTreeMap;
use std::time::Duration;

use parking_lot::Mutex;
use tokio::time::Instant;
use voting_api::codes::Code;
use voting_core::ids::{Digest, ElectionId};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::partner::PairingRecord;
use voting_gateway_rolls::roll;

use super::Home;
use crate::wire::{self, Contact, Follow, MAX_VOTERS, Roll};

/// A complete roll is not read more often, even while bounces or corrections keep changing its records.
const REREAD_AFTER: Duration = Duration::from_secs(2);
/// Late voters who are still missing by then were lost in a crash. Those who were added can vote, so the count needs them.
const WRITTEN_WITHIN: Duration = Duration::from_secs(10);

/// The last reading of each roll, without its voters.
#[derive(Default)]
pub(super) struct Versions(Mutex<BTreeMap<ElectionId, Reading>>);

/// What a roll depends on, beside the stored voters.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct Basis {
    /// The number of voters by the ledger.
    size: u64,
    /// How many of them were added after the announcement.
    late: u64,
    has_contacts: bool,
}

#[derive(Debug, Clone)]
struct Reading {
    basis: Basis,
    stamp: Vec<Option<u64>>,
    /// When it was first read with this basis and this stamp.
    since: Instant,
    voters: u64,
    version: Digest,
}

impl Basis {
    /// Returns `None` if there is no roll to give.
    fn of(pairing: &PairingRecord, root: &ElectionState, request: &Follow) -> Option<Self> {
        let basis = Self {
            size: root.roll_size(),
            late: root.roll_extensions().iter().map(|extension| extension.voters).sum(),
            has_contacts: pairing.shares_addresses && pairing.scrutineer.is_some() && pairing.ended_at.is_none(),
        };
        // A partner ignores a larger roll, and would be sent it without end.
        (root.was_announced() && request.standing.erased_at.is_none() && basis.size <= 2 * MAX_VOTERS).then_some(basis)
    }
}

impl Reading {
    const fn is_complete(&self) -> bool {
        self.voters == self.basis.size
    }

    /// Returns `None` while the store and the ledger are not in step.
    fn settled_version(&self) -> Option<Digest> {
        let Basis { size, late, .. } = self.basis;
        let lacks_only_late = (size.saturating_sub(late)..size).contains(&self.voters);
        (self.is_complete() || (lacks_only_late && self.since.elapsed() >= WRITTEN_WITHIN)).then_some(self.version)
    }
}

impl Home {
    /// Returns the roll's version, and the roll itself unless the partner has that version.
    pub(super) async fn roll_for(
        &self,
        pairing: &PairingRecord,
        root: &ElectionState,
        request: &Follow,
    ) -> Result<(Option<Digest>, Option<Roll>), Problem> {
        let version = self.roll_version(pairing, root, request).await?;
        let is_news = version.is_some() && version != request.roll_version;
        let Some(basis) = Basis::of(pairing, root, request).filter(|_| is_news) else { return Ok((version, None)) };
        Ok(self.read_roll(&pairing.id, root, basis).await?.unzip())
    }

    /// Returns the roll's version. It reads the voters only if they have changed.
    pub(super) async fn roll_version(
        &self,
        pairing: &PairingRecord,
        root: &ElectionState,
        request: &Follow,
    ) -> Result<Option<Digest>, Problem> {
        let id = root.id();
        let Some(basis) = Basis::of(pairing, root, request).filter(|_| !self.rolls.keyring().is_erased(id)) else {
            self.roll_versions.0.lock().remove(&id);
            return Ok(None);
        };
        let last = self.roll_versions.0.lock().get(&id).filter(|last| last.basis == basis).cloned();
        if let Some(last) = last {
            let is_recent = last.is_complete() && last.since.elapsed() < REREAD_AFTER;
            if is_recent || roll::stamp(self.store.as_ref(), id).await? == last.stamp {
                return Ok(last.settled_version());
            }
        }
        Ok(self.read_roll(&pairing.id, root, basis).await?.map(|(version, _)| version))
    }

    async fn read_roll(&self, pairing: &str, root: &ElectionState, basis: Basis) -> Result<Option<(Digest, Roll)>, Problem> {
        // The stamp comes first, so that a write during the reading leads to another.
        let stamp = roll::stamp(self.store.as_ref(), root.id()).await?;
        let roll = match self.read_voters(pairing, root, basis.has_contacts).await {
            Err(problem) if problem.is(Code::Erased) || problem.is(Code::ElectionSecretMissing) => return Ok(None),
            // A partner keeps the first roll that it gets.
            Err(problem) if problem.is(Code::StoreOutdated) => return Ok(None),
            read => read?,
        };
        let hashed = tokio::task::spawn_blocking(move || (wire::digest_of(&roll), roll));
        let (version, roll) = hashed.await.map_err(Problem::internal)?;

        let mut readings = self.roll_versions.0.lock();
        let same = readings.get(&root.id()).filter(|last| last.basis == basis && last.stamp == stamp);
        let since = same.map_or_else(Instant::now, |last| last.since);
        let reading = Reading { basis, stamp, since, voters: roll.voters.len() as u64, version };
        let settled = reading.settled_version();
        readings.insert(root.id(), reading);
        Ok(settled.map(|version| (version, roll)))
    }

    async fn read_voters(&self, pairing: &str, root: &ElectionState, has_contacts: bool) -> Result<Roll, Problem> {
        self.rolls.check_parts(root.id()).await?;
        let secret = self.rolls.secret(root.id()).await?;
        let mut voters = BTreeMap::new();
        let mut contacts = Vec::new();
        let mut reader = self.rolls.reader(root.id());
        while let Some(batch) = reader.batch().await? {
            for voter in batch {
                let pseudonym = secret.pseudonym(&voter.label);
                // On a frozen roll, only those who are certified can vote.
                if root.frozen_roll().is_some() && root.voter(&pseudonym).is_none() {
                    continue;
                }
                voters.insert(pseudonym, self.rolls.entitlement(root, &voter).to_certified());
                if has_contacts {
                    let (member, email) = (self.member_id(pairing, &voter.label), voter.mail_address().map(str::to_owned));
                    contacts.push(Contact { pseudonym, member, name: voter.name, email, language: voter.language });
                }
            }
        }
        Ok(Roll { voters, contacts: has_contacts.then_some(contacts) })
    }

    /// It differs from one pairing to the next, so that two partners cannot match their lists by it.
    fn member_id(&self, pairing: &str, label: &str) -> Digest {
        Digest::of_parts("voting/partner-member/v1", &[&self.secret, pairing.as_bytes(), label.as_bytes()])
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_roll_is_given_when_it_is_complete_or_has_long_lacked_only_late_voters() {
        let is_given = |voters, age| {
            let (basis, since) = (Basis { size: 10, late: 2, has_contacts: false }, Instant::now().checked_sub(age).unwrap());
            Reading { basis, stamp: Vec::new(), since, voters, version: Digest([0; 32]) }.settled_version().is_some()
        };
        assert_eq!([7, 8, 10, 11].map(|voters| is_given(voters, Duration::ZERO)), [false, false, true, false]);
        assert_eq!([7, 8, 10, 11].map(|voters| is_given(voters, WRITTEN_WITHIN)), [false, true, true, false]);
    }
}

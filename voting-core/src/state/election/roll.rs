//! The rules for the roll: its size and weight, and the certification of voters' keys.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::ElectionState;
use super::records::{RollExtension, VoterRecord};
use crate::count::Roll;
use crate::crypto::PublicKey;
use crate::election::{Headcount, MAX_WEIGHT, Phase, RevoteRule};
use crate::entry::{Certification, KeyReplacement, MAX_CERTIFIED_PER_ENTRY, MAX_REASON_BYTES, VerifiedEntry};
use crate::ids::{EntryHash, Pseudonym};
use crate::sealed::mix::MAX_MIXED_BALLOTS;
use crate::state::sealed::{self};
use crate::state::{MAX_KEY_REPLACEMENTS, MAX_MEETING_KEY_REPLACEMENTS, MAX_MEETING_ROLL, MeetingRefusal, Position, Refusal};
use crate::tally::TallyError;
use crate::text::check_line;

impl ElectionState {
    /// Sets the size of the roll, and its total weight if given.
    pub(super) fn set_roll(&mut self, roll: Roll) -> Result<(), Refusal> {
        if !matches!(self.phase, Phase::Draft | Phase::Ready | Phase::Scheduled) {
            return Err(self.wrong_phase("changing the roll"));
        }
        if self.frozen_roll.is_some() {
            return Err(Refusal::RollFrozen);
        }
        let (size, certified) = (roll.voters, self.voters.len());
        if size < certified {
            return Err(Refusal::RollBelowCertified { size, certified });
        }
        if size == 0 && self.phase != Phase::Draft {
            return Err(Refusal::EmptyRoll);
        }
        if let Some(weight) = roll.weight {
            let least = self.certified_weight.saturating_add(size - certified);
            if weight < least {
                return Err(Refusal::RollBelowWeight { weight, least });
            }
            self.check_decryptable_weight(weight)?;
        }
        if self.phase != Phase::Draft {
            self.check_roll(roll, self.audience_sizes())?;
        }
        (self.roll_size, self.roll_weight) = (size, roll.weight);
        Ok(())
    }

    /// Permanently limits the roll to the voters certified so far.
    pub(super) fn freeze_roll(&mut self) -> Result<(), Refusal> {
        if !matches!(self.phase, Phase::Draft | Phase::Ready | Phase::Scheduled) {
            return Err(self.wrong_phase("freezing the roll"));
        }
        if self.frozen_roll.is_some() {
            return Err(Refusal::RollFrozen);
        }
        let certified = self.voters.len();
        if certified == 0 {
            return Err(Refusal::EmptyRoll);
        }
        let weight = self.roll_weight.map(|_| self.certified_weight);
        self.check_roll(Roll { voters: certified, weight }, &self.headcounts.known)?;
        self.headcounts.freeze();
        (self.roll_size, self.roll_weight) = (certified, weight);
        self.frozen_roll = Some(self.roll_root());
        Ok(())
    }

    /// Adds forgotten voters to the roll.
    pub(super) fn extend_roll(&mut self, extension: RollExtension) -> Result<(), Refusal> {
        if !matches!(self.phase, Phase::Scheduled | Phase::Open) {
            return Err(self.wrong_phase("adding forgotten voters"));
        }
        if self.frozen_roll.is_some() {
            return Err(Refusal::RollFrozen);
        }
        check_line(&extension.reason, MAX_REASON_BYTES).map_err(Refusal::Reason)?;
        let RollExtension { voters, weight, .. } = extension;
        if weight < voters || weight > voters.saturating_mul(MAX_WEIGHT) {
            return Err(Refusal::ExtensionWeight { voters, weight });
        }
        let sum = |one: u64, other| one.checked_add(other).ok_or(Refusal::Tally(TallyError::Overflow));
        let size = sum(self.roll_size, voters)?;
        let weighed = self.roll_weight.map(|before| sum(before, weight)).transpose()?;
        weighed.map_or(Ok(()), |weight| self.check_decryptable_weight(weight))?;
        self.check_mixable(size, weight == voters)?;
        self.check_attendance_fits(size)?;
        (self.roll_size, self.roll_weight) = (size, weighed);
        if voters > 0 {
            Arc::make_mut(&mut self.extensions).push(extension);
        }
        Ok(())
    }

    /// Certifies voters, all or none. Possible until the close, so that late voters can still join.
    pub(in crate::state) fn certify(
        &mut self,
        certification: &Certification,
        entry: &VerifiedEntry,
        position: Position,
    ) -> Result<(), Refusal> {
        if !matches!(self.phase, Phase::Draft | Phase::Ready | Phase::Scheduled | Phase::Open) {
            return Err(self.wrong_phase("certifying voters"));
        }
        if certification.registrar != self.definition.registrar {
            return Err(Refusal::NotTheRegistrar { key: certification.registrar });
        }
        if self.frozen_roll.is_some() {
            return Err(Refusal::RollFrozen);
        }
        let actual = certification.voters.len();
        if actual == 0 || actual > MAX_CERTIFIED_PER_ENTRY {
            return Err(Refusal::CertificationSize { actual, max: MAX_CERTIFIED_PER_ENTRY });
        }
        let struck = self.determinations.struck_without_key();
        if self.voters.len() + struck.voters + actual as u64 > self.roll_size {
            return Err(Refusal::RollFull { size: self.roll_size });
        }
        let replaceable = self.key_replacements();
        let (mut voters, mut keys, mut weight) = (BTreeSet::new(), BTreeSet::new(), self.certified_weight);
        let entitled: Vec<_> =
            certification.voters.iter().map(|voter| (voter.pseudonym, self.terms.entitlement(voter.weight))).collect();
        for (voter, (_, entitlement)) in certification.voters.iter().zip(&entitled) {
            if !self.terms.allow(*entitlement) {
                return Err(Refusal::Weight { voter: voter.pseudonym, weight: voter.weight, max: MAX_WEIGHT });
            }
            if !entry.certifies_usable_keys() {
                voter.key.check().map_err(|reason| Refusal::Key { voter: voter.pseudonym, reason })?;
            }
            self.check_not_struck(voter.pseudonym)?;
            let is_representative = self.proceedings.representative(&voter.pseudonym).is_some();
            if is_representative || self.voters.contains(&voter.pseudonym) || !voters.insert(voter.pseudonym) {
                return Err(Refusal::AlreadyCertified { voter: voter.pseudonym });
            }
            if self.keys.contains(&voter.key) || !keys.insert(voter.key) {
                return Err(Refusal::KeyInUse { key: voter.key });
            }
            weight = weight.saturating_add(entitlement.weight);
        }
        let least =
            weight.saturating_add(struck.weight).saturating_add(self.roll_size - self.voters.len() - struck.voters - actual as u64);
        if let Some(declared) = self.roll_weight
            && least > declared
        {
            return Err(Refusal::RollOutweighed { weight: declared, least });
        }
        self.check_decryptable_weight(weight)?;
        self.check_mixable(0, entitled.iter().all(|(_, entitlement)| entitlement.weight == 1))?;
        let without_key = self.check_against_marks(&entitled, Headcount { voters: self.voters.len() + actual as u64, weight })?;
        let is_new = |voter| self.paper.as_ref().is_none_or(|paper| !paper.is_marked(voter));
        self.headcounts.known =
            self.admit(entitled.iter().filter(|(voter, _)| is_new(voter)).map(|(_, entitlement)| *entitlement))?;
        self.paper.iter_mut().for_each(|paper| paper.without_key = without_key);
        for (key, (voter, entitlement)) in certification.voters.iter().map(|voter| voter.key).zip(entitled) {
            self.voters.add_new(voter, VoterRecord { key, weight: entitlement.weight, replaceable, counted: None });
            self.keys.add_new(key, voter);
            if entitlement.audiences != 0 {
                self.memberships.add_new(voter, entitlement.audiences);
            }
        }
        self.certified_weight = weight;
        self.record(entry.hash(), position);
        Ok(())
    }

    /// Replaces a voter's key.
    pub(in crate::state) fn replace_key(
        &mut self,
        replacement: &KeyReplacement,
        entry: EntryHash,
        position: Position,
    ) -> Result<(), Refusal> {
        let KeyReplacement { from, to, registrar, .. } = *replacement;
        self.check_has_own_roll()?;
        if self.key_replacements() == 0 {
            return Err(self.wrong_phase("replacing a voter's key"));
        }
        if registrar != self.definition.registrar {
            return Err(Refusal::NotTheRegistrar { key: registrar });
        }
        let (voter, record) = self.certified_voter(from)?;
        self.check_not_struck(voter)?;
        let in_person = record.counted.as_ref().filter(|counted| self.proxy_number(counted.sequence) == 0);
        if let (Some(first), RevoteRule::FirstCounts) = (in_person, self.definition.revote) {
            return Err(Refusal::AlreadyVoted { ballot: first.hash, at: first.timestamp, position: first.position });
        }
        let replaceable = record.replaceable.checked_sub(1).ok_or(Refusal::KeyStays { key: from })?;
        to.check().map_err(|reason| Refusal::Key { voter, reason })?;
        if !self.keys.add(to, voter) {
            return Err(Refusal::KeyInUse { key: to });
        }
        self.voters.replace(voter, VoterRecord { key: to, replaceable, ..record });
        self.record(entry, position);
        Ok(())
    }

    /// How often a key that is certified now can be replaced. It is 0 in the phases in which none can.
    fn key_replacements(&self) -> u8 {
        match (self.phase, self.terms.have_attendance()) {
            (Phase::Scheduled | Phase::Open, true) => MAX_MEETING_KEY_REPLACEMENTS,
            (Phase::Open, false) => MAX_KEY_REPLACEMENTS,
            _ => 0,
        }
    }

    fn check_attendance_fits(&self, size: u64) -> Result<(), MeetingRefusal> {
        if self.terms.have_attendance() && size > MAX_MEETING_ROLL { Err(MeetingRefusal::Roll) } else { Ok(()) }
    }

    /// Returns the voter whose current key is `key`.
    pub(super) fn certified_voter(&self, key: PublicKey) -> Result<(Pseudonym, VoterRecord), Refusal> {
        let found = self.keys.get(&key).and_then(|voter| Some((voter, self.voters.get(&voter)?)));
        match found {
            None => Err(Refusal::NotCertified { key }),
            Some((_, record)) if record.key != key => Err(Refusal::KeyReplaced { key }),
            Some(found) => Ok(found),
        }
    }

    /// Checks that the definition works with this roll: it can reach the trustees' minimum number of ballots, its weight is known
    /// if a contest needs it, its sums can be decrypted, the required majorities are reachable, and no audience is too small.
    pub(super) fn check_roll(&self, roll: Roll, audiences: &[Headcount]) -> Result<(), Refusal> {
        if (self.terms.have_attendance() || self.terms.need_roll_weight()) && roll.weight.is_none() {
            return Err(Refusal::RollNotWeighed);
        }
        self.check_attendance_fits(roll.voters)?;
        if let Some(trustees) = self.definition.secrecy.trustees()
            && roll.voters < trustees.min_ballots
        {
            return Err(Refusal::RollBelowMinBallots { roll: roll.voters, min: trustees.min_ballots });
        }
        match roll.weight {
            Some(weight) => {
                self.definition.check_under(&self.terms)?; // older ledgers contain unwinnable elections, but none of those declares a roll weight
                self.check_decryptable_weight(weight)?;
            }
            None if self.definition.contests.iter().any(|contest| contest.thresholds.needs_roll_weight()) => {
                return Err(Refusal::RollNotWeighed);
            }
            None => {}
        }
        self.check_mixable(
            roll.voters,
            roll.weight.is_none_or(|all| all == roll.voters) && self.certified_weight == self.voters.len(),
        )?;
        self.check_large_enough(audiences)
    }

    /// In an election with secret rankings, checks that a roll of this size can be mixed, and that no weight applies to them.
    fn check_mixable(&self, size: u64, is_unweighted: bool) -> Result<(), Refusal> {
        match self.definition.is_mixed() {
            true if size > MAX_MIXED_BALLOTS => Err(Refusal::MixRoll { size }),
            true if !is_unweighted && self.terms.weigh_rankings(&self.definition) => Err(Refusal::MixWeight),
            _ => Ok(()),
        }
    }

    /// In a sealed election, checks that sums with this total weight can be decrypted.
    pub(super) fn check_decryptable_weight(&self, weight: u64) -> Result<(), Refusal> {
        let most = sealed::max_total_weight(&self.definition);
        let is_sealed = self.definition.secrecy.trustees().is_some();
        if is_sealed && weight > most { Err(Refusal::SealedWeight { weight, most }) } else { Ok(()) }
    }
}

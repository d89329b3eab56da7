//! The state of one election and the queries on it. The submodules hold the rules that change it.
//!
//! Every rule finishes its checks before it changes anything, so a refused entry leaves the state as it was.

mod archived;

use std::sync::Arc;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

pub(crate) use archived::ArchivedElection;

use super::sealed::{self, SealedState};
use super::{Applied, Position, Refusal};
use crate::ballot::{Ballot, Selection};
use crate::codec::Canonical;
use crate::count::{Outcome, Roll};
use crate::crypto::PublicKey;
use crate::election::{ElectionDefinition, MAX_WEIGHT, Phase, RevoteRule, Timing};
use crate::entry::{
    Act, Certification, CertifiedVoter, Challenge, Entry, KeyReplacement, MAX_CERTIFIED_PER_ENTRY, MAX_REASON_BYTES, OfficerAct,
    TrusteeAct, TrusteeStep, VerifiedEntry,
};
use crate::ids::{BallotCode, BallotHash, ChainId, Digest, ElectionId, EntryHash, Height, Pseudonym};
use crate::records::{Disk, Records};
use crate::sealed::ceremony::CeremonyPhase;
use crate::sealed::{Sealer, ciphertexts};
use crate::tally::{ElectionReport, ElectionTally, TallyError};
use crate::text::check_line;
use crate::time::Timestamp;

/// Maximum number of key replacements per voter: enough for every device of a large household, but too few to flood the ledger.
pub const MAX_KEY_REPLACEMENTS: u8 = 20;

/// An officer's act that took effect.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct ActRecord {
    /// Phase after it.
    pub phase: Phase,
    /// The officer's key.
    pub officer: PublicKey,
    /// Its position in the ledger.
    pub position: Position,
    /// Time of its block.
    pub timestamp: Timestamp,
}

/// An addition to the roll of a scheduled or open election.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct RollExtension {
    /// Number of voters added.
    pub voters: u64,
    /// Their total weight.
    pub weight: u64,
    /// Why they were not on the roll before.
    pub reason: String,
    /// Time of its block.
    pub timestamp: Timestamp,
    /// Its position in the ledger.
    pub position: Position,
}

/// An option that was excluded from the count after the election was scheduled.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
pub struct Withdrawal {
    /// Zero-based index of the contest.
    pub contest: u16,
    /// Zero-based index of the option.
    pub option: u16,
    /// The public reason.
    pub reason: String,
    /// Time of its block.
    pub timestamp: Timestamp,
    /// Its position in the ledger.
    pub position: Position,
}

/// The ballot that currently counts for a voter.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct CountedBallot {
    /// Its hash.
    pub hash: BallotHash,
    /// Its sequence number.
    pub sequence: u32,
    /// Its position in the ledger.
    pub position: Position,
    /// Time of its block.
    pub timestamp: Timestamp,
    /// Its content, stored only if a later ballot may replace it.
    kept: Option<Kept>,
}

#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
enum Kept {
    Open(Arc<[Selection]>),
    Sealed(sealed::Kept),
}

/// A voter on the ledger.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize)]
pub struct VoterRecord {
    /// The certified key.
    pub key: PublicKey,
    /// Weight of the voter's ballot.
    pub weight: u64,
    /// Number of key replacements left. Zero for a key certified before voting opened: a voter who created it independently of
    /// the servers relies on it staying valid.
    pub replaceable: u8,
    /// The ballot that counts, once there is one.
    pub counted: Option<CountedBallot>,
}

/// The ledger's state of one election.
#[derive(Debug, Clone)]
pub struct ElectionState {
    chain: ChainId,
    definition: Arc<ElectionDefinition>,
    /// The definition with all later withdrawals applied.
    rules: Arc<ElectionDefinition>,
    context: Digest,
    phase: Phase,
    acts: Vec<ActRecord>,
    cancel_reason: Option<Arc<str>>,
    roll_size: u64,
    /// Total weight of the roll, if declared.
    roll_weight: Option<u64>,
    /// Merkle root of the roll, if it is frozen.
    frozen_roll: Option<Digest>,
    extensions: Arc<Vec<RollExtension>>,
    withdrawals: Arc<Vec<Withdrawal>>,
    /// The closing time, including any prolongation.
    closes_at: Timestamp,
    voters: Records<Pseudonym, VoterRecord>,
    keys: Records<PublicKey, Pseudonym>,
    ballots: Records<BallotHash, Position>,
    entries: Records<EntryHash, Position>,
    voted: u64,
    certified_weight: u64,
    /// In a sealed election, empty until the trustees have decrypted the sums.
    tally: ElectionTally,
    sealed: Option<SealedState>,
    closed_height: Option<Height>,
    lot_seed: Option<Digest>,
    report: Option<Arc<ElectionReport>>,
    outcomes: Arc<[Outcome]>,
    log: Digest,
}

/// An election's contribution to the state root. The `log` hash covers the rest of its state.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ElectionSummary {
    /// The election.
    pub id: ElectionId,
    /// See [`ElectionState::ballot_context`].
    pub context: Digest,
    /// The current phase.
    pub phase: Phase,
    /// Number of acts.
    pub acts: u32,
    /// Number of voters on the roll.
    pub roll_size: u64,
    /// Voters with a certified key.
    pub certified: u64,
    /// Ballots recorded.
    pub ballots: u64,
    /// Voters whose ballot counts.
    pub voted: u64,
    /// Hash chain over all entries of the election.
    pub log: Digest,
}

impl Canonical for ElectionSummary {
    const TAG: &'static str = "voting/election-summary/v1";
    const MAX_BYTES: usize = 256;
}

impl ElectionState {
    /// Creates an election from its first [`Act::Define`].
    pub(super) fn define(
        chain: ChainId,
        act: &OfficerAct,
        definition: &ElectionDefinition,
        entry: EntryHash,
        position: Position,
        timestamp: Timestamp,
    ) -> Result<Self, Refusal> {
        let stated = Arc::new(definition.clone());
        let mut election = Self {
            chain,
            context: definition.context(chain),
            tally: ElectionTally::new(definition),
            definition: Arc::clone(&stated),
            rules: stated,
            phase: Phase::Draft,
            acts: Vec::new(),
            cancel_reason: None,
            roll_size: 0,
            roll_weight: None,
            frozen_roll: None,
            extensions: Arc::default(),
            withdrawals: Arc::default(),
            closes_at: definition.closes_at,
            voters: Records::default(),
            keys: Records::default(),
            ballots: Records::default(),
            entries: Records::default(),
            voted: 0,
            certified_weight: 0,
            sealed: None,
            closed_height: None,
            lot_seed: None,
            report: None,
            outcomes: Arc::default(),
            log: Digest::ZERO,
        };
        election.act(act, entry, position, timestamp, Digest::ZERO)?;
        Ok(election)
    }

    /// Applies an officer's act. `authorities` is the digest of the current epoch.
    pub(super) fn act(
        &mut self,
        act: &OfficerAct,
        entry: EntryHash,
        position: Position,
        now: Timestamp,
        authorities: Digest,
    ) -> Result<(), Refusal> {
        let expected = self.acts.len() as u32 + 1;
        if act.sequence != expected {
            return Err(Refusal::ActSequence { actual: act.sequence, expected });
        }
        let wrong_phase = |action| Refusal::Phase { phase: self.phase, action };
        match &act.act {
            Act::Define(definition) => {
                if !matches!(self.phase, Phase::Draft | Phase::Ready) {
                    return Err(wrong_phase("changing the definition"));
                }
                if definition.id != act.election {
                    return Err(Refusal::DefinitionId);
                }
                definition.check_acceptable()?;
                if !self.voters.is_empty() && definition.registrar != self.definition.registrar {
                    return Err(wrong_phase("changing the registrar after voters were certified"));
                }
                self.context = definition.context(self.chain);
                self.tally = ElectionTally::new(definition);
                self.closes_at = definition.closes_at;
                self.definition = Arc::new(definition.clone());
                self.rules = Arc::clone(&self.definition);
                self.sealed = None;
                self.phase = Phase::Draft;
            }
            Act::SetRoll { size } => self.set_roll(Roll { voters: *size, weight: None })?,
            Act::WeighRoll { size, weight } => self.set_roll(Roll { voters: *size, weight: Some(*weight) })?,
            Act::Advance { to } => self.advance(*to, position, now, authorities)?,
            Act::Tally { report } => {
                if self.phase != Phase::Closed {
                    return Err(wrong_phase("stating the count"));
                }
                let seed = self.lot_seed.ok_or(Refusal::ClosedInThisBlock)?;
                self.check_decrypted()?;
                let (counted, outcomes) = self.tally.count_for(self.roll(), &self.rules, seed);
                let expected = counted.digest();
                if *report != expected {
                    return Err(Refusal::Report { actual: *report, expected });
                }
                self.report = Some(Arc::new(counted));
                self.outcomes = outcomes.into();
                self.phase = Phase::Tallied;
            }
            Act::Cancel { reason } => {
                if !self.phase.can_cancel() {
                    return Err(wrong_phase("cancelling"));
                }
                check_line(reason, MAX_REASON_BYTES).map_err(Refusal::Reason)?;
                self.cancel_reason = Some(reason.as_str().into());
                self.phase = Phase::Cancelled;
            }
            Act::FreezeRoll => {
                if !matches!(self.phase, Phase::Draft | Phase::Ready | Phase::Scheduled) {
                    return Err(wrong_phase("freezing the roll"));
                }
                if self.frozen_roll.is_some() {
                    return Err(Refusal::RollFrozen);
                }
                let certified = self.voters.len();
                if certified == 0 {
                    return Err(Refusal::EmptyRoll);
                }
                let weight = self.roll_weight.map(|_| self.certified_weight);
                self.check_roll(Roll { voters: certified, weight })?;
                (self.roll_size, self.roll_weight) = (certified, weight);
                self.frozen_roll = Some(self.roll_root());
            }
            Act::ExtendRoll { voters, weight, reason } => {
                let extension =
                    RollExtension { voters: *voters, weight: *weight, reason: reason.clone(), timestamp: now, position };
                self.extend_roll(extension)?;
            }
            Act::Prolong { until } => {
                if !matches!(self.phase, Phase::Scheduled | Phase::Open) {
                    return Err(wrong_phase("letting voting go on for longer"));
                }
                // Once a fixed deadline has passed, voting cannot be reopened.
                if self.definition.timing == Timing::Fixed && now >= self.closes_at {
                    return Err(Refusal::ClosePassed { closes_at: self.closes_at, now });
                }
                if *until <= self.closes_at || *until > Timestamp::MAX {
                    return Err(Refusal::CloseNotLater { until: *until, closes_at: self.closes_at });
                }
                self.closes_at = *until;
            }
            Act::Withdraw { contest, option, reason } => {
                let withdrawal =
                    Withdrawal { contest: *contest, option: *option, reason: reason.clone(), timestamp: now, position };
                self.withdraw(withdrawal)?;
            }
            Act::CloseCeremonyPhase => {
                let over = self.sealed.as_ref().is_some_and(|sealed| sealed.ceremony_phase() == CeremonyPhase::Done);
                if self.phase != Phase::Ready || over {
                    return Err(wrong_phase("ending a phase of the ceremony"));
                }
                self.sealed.as_mut().ok_or(Refusal::NotSealed)?.close_ceremony_phase()?;
            }
        }
        self.acts.push(ActRecord { phase: self.phase, officer: act.officer, position, timestamp: now });
        self.record(entry, position);
        if self.phase.is_finished() {
            self.finish();
        }
        Ok(())
    }

    /// Sets the size of the roll, and its total weight if given.
    fn set_roll(&mut self, roll: Roll) -> Result<(), Refusal> {
        if !matches!(self.phase, Phase::Draft | Phase::Ready | Phase::Scheduled) {
            return Err(Refusal::Phase { phase: self.phase, action: "changing the roll" });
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
            self.check_most_weight(weight)?;
        }
        if self.phase != Phase::Draft {
            self.check_roll(roll)?;
        }
        (self.roll_size, self.roll_weight) = (size, roll.weight);
        Ok(())
    }

    /// Adds forgotten voters to the roll.
    fn extend_roll(&mut self, extension: RollExtension) -> Result<(), Refusal> {
        if !matches!(self.phase, Phase::Scheduled | Phase::Open) {
            return Err(Refusal::Phase { phase: self.phase, action: "adding forgotten voters" });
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
        weighed.map_or(Ok(()), |weight| self.check_most_weight(weight))?;
        (self.roll_size, self.roll_weight) = (size, weighed);
        if voters > 0 {
            Arc::make_mut(&mut self.extensions).push(extension);
        }
        Ok(())
    }

    /// Excludes an option from the count. Recorded ballots are not changed.
    fn withdraw(&mut self, withdrawal: Withdrawal) -> Result<(), Refusal> {
        let rules = self.without(withdrawal.contest, withdrawal.option)?;
        check_line(&withdrawal.reason, MAX_REASON_BYTES).map_err(Refusal::Reason)?;
        self.rules = Arc::new(rules);
        Arc::make_mut(&mut self.withdrawals).push(withdrawal);
        Ok(())
    }

    /// Returns the rules with one more option withdrawn. Until the close, enough options must remain for a valid ballot.
    fn without(&self, contest: u16, option: u16) -> Result<ElectionDefinition, Refusal> {
        let takes_ballots = match self.phase {
            Phase::Scheduled | Phase::Open => true,
            Phase::Closed => false,
            phase => return Err(Refusal::Phase { phase, action: "leaving somebody out of the count" }),
        };
        let mut rules = ElectionDefinition::clone(&self.rules);
        let asked = rules.contests.get_mut(usize::from(contest)).filter(|asked| usize::from(option) < asked.options.len());
        let asked = asked.ok_or(Refusal::UnknownOption { contest, option })?;
        let Err(at) = asked.withdrawn.binary_search(&option) else { return Err(Refusal::Withdrawn { contest, option }) };
        asked.withdrawn.insert(at, option);
        let (standing, needed) = (asked.options.len() - asked.withdrawn.len(), if takes_ballots { asked.min } else { 1 });
        if standing < usize::from(needed) {
            return Err(Refusal::TooFewStand { contest, standing, needed });
        }
        Ok(rules)
    }

    fn advance(&mut self, to: Phase, position: Position, now: Timestamp, authorities: Digest) -> Result<(), Refusal> {
        let action = match to {
            Phase::Ready => "marking it ready",
            Phase::Scheduled => "scheduling it",
            Phase::Open => "opening it",
            Phase::Closed => "closing it",
            Phase::Published => "publishing the result",
            Phase::Draft | Phase::Tallied | Phase::Cancelled => "entering this phase by an advance",
        };
        if self.phase.next() != Some(to) || to == Phase::Tallied {
            return Err(Refusal::Phase { phase: self.phase, action });
        }
        if to == Phase::Ready {
            if self.roll_size == 0 {
                return Err(Refusal::EmptyRoll);
            }
            self.check_roll(self.roll())?;
        }
        let not_before = match (self.definition.timing, to) {
            (Timing::Fixed, Phase::Open) => self.definition.opens_at,
            (Timing::Fixed, Phase::Closed) => self.closes_at,
            _ => now,
        };
        if now < not_before {
            return Err(Refusal::TooEarly { action, not_before, now });
        }
        let definition = Arc::clone(&self.definition);
        if let Some(trustees) = definition.secrecy.trustees() {
            match to {
                Phase::Ready => {
                    self.sealed = Some(SealedState::begin(trustees, self.context, self.acts.len() as u32 + 1)?);
                }
                Phase::Scheduled => self.fix_seal(authorities)?,
                _ => {}
            }
        }
        self.phase = to;
        if to == Phase::Closed {
            self.closed_height = Some(position.height);
        }
        Ok(())
    }

    /// Checks that the definition works with this roll: it can reach the trustees' minimum number of ballots, its weight is known
    /// if a contest needs it, its sums can be decrypted, and the required majorities are reachable.
    fn check_roll(&self, roll: Roll) -> Result<(), Refusal> {
        if let Some(trustees) = self.definition.secrecy.trustees()
            && roll.voters < trustees.min_ballots
        {
            return Err(Refusal::RollBelowMinBallots { roll: roll.voters, min: trustees.min_ballots });
        }
        match roll.weight {
            Some(weight) => {
                self.definition.check()?; // older ledgers contain unwinnable elections, but none of those declares a roll weight
                self.check_most_weight(weight)
            }
            None if self.definition.contests.iter().any(|contest| contest.thresholds.needs_roll_weight()) => {
                Err(Refusal::RollNotWeighed)
            }
            None => Ok(()),
        }
    }

    /// In a sealed election, checks that sums with this total weight can be decrypted.
    fn check_most_weight(&self, weight: u64) -> Result<(), Refusal> {
        let most = sealed::most_weight(&self.definition);
        let is_sealed = self.definition.secrecy.trustees().is_some();
        if is_sealed && weight > most { Err(Refusal::SealedWeight { weight, most }) } else { Ok(()) }
    }

    /// Fixes the key, roll and authorities that the ballots of a sealed election are bound to.
    fn fix_seal(&mut self, authorities: Digest) -> Result<(), Refusal> {
        self.check_most_weight(self.certified_weight)?;
        let roll_root = self.roll_root();
        let Some(sealed) = &mut self.sealed else { return Ok(()) };
        sealed.fix(&self.definition, self.context, roll_root, authorities)
    }

    /// In a sealed election, checks that the sums have been decrypted.
    fn check_decrypted(&self) -> Result<(), Refusal> {
        match (&self.sealed, self.definition.secrecy.trustees()) {
            (Some(sealed), Some(trustees)) if sealed.decryption().is_none() => {
                Err(Refusal::NotDecrypted { valid: sealed.parts().len(), needed: trustees.threshold })
            }
            _ => Ok(()),
        }
    }

    /// Applies a trustee's ceremony message or partial decryption.
    pub(super) fn trustee(&mut self, act: &TrusteeAct, entry: EntryHash, position: Position) -> Result<(), Refusal> {
        let definition = Arc::clone(&self.definition);
        let trustees = definition.secrecy.trustees().ok_or(Refusal::NotSealed)?;
        let (expected, action) = match act.step {
            TrusteeStep::Ceremony(_) => (Phase::Ready, "a step of the key ceremony"),
            TrusteeStep::Decrypt(_) => (Phase::Closed, "decrypting"),
        };
        if let Some(position) = self.entries.get(&entry) {
            return Err(Refusal::Duplicate { position });
        }
        let sealed = self.sealed.as_mut().filter(|_| self.phase == expected);
        let sealed = sealed.ok_or(Refusal::Phase { phase: self.phase, action })?;
        sealed.step(act, trustees)?;
        if let Some(tally) = sealed.tally(&self.definition) {
            self.tally = tally;
        }
        self.record(entry, position);
        Ok(())
    }

    /// Records a challenged ballot, which voids it.
    pub(super) fn challenge(&mut self, challenge: &Challenge, entry: EntryHash, position: Position) -> Result<(), Refusal> {
        if let Some(position) = self.entries.get(&entry) {
            return Err(Refusal::Duplicate { position });
        }
        let (phase, action) = (self.phase, "testing the seal of a ballot");
        if phase != Phase::Open {
            return Err(Refusal::Phase { phase, action });
        }
        let ballot = &challenge.ballot;
        self.certified_voter(ballot.voter)?;
        self.sealed.as_mut().ok_or(Refusal::NotSealed)?.challenge(challenge, position)?;
        self.record(entry, position);
        Ok(())
    }

    /// Certifies voters, all or none. Possible until the close, so that late voters can still join.
    pub(super) fn certify(&mut self, certification: &Certification, entry: EntryHash, position: Position) -> Result<(), Refusal> {
        if !matches!(self.phase, Phase::Draft | Phase::Ready | Phase::Scheduled | Phase::Open) {
            return Err(Refusal::Phase { phase: self.phase, action: "certifying voters" });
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
        if self.voters.len() + actual as u64 > self.roll_size {
            return Err(Refusal::RollFull { size: self.roll_size });
        }
        let replaceable = if self.phase == Phase::Open { MAX_KEY_REPLACEMENTS } else { 0 };
        let (mut voters, mut keys, mut weight) = (self.voters.clone(), self.keys.clone(), self.certified_weight);
        for voter in &certification.voters {
            if voter.weight == 0 || voter.weight > MAX_WEIGHT {
                return Err(Refusal::Weight { voter: voter.pseudonym, weight: voter.weight, max: MAX_WEIGHT });
            }
            voter.key.check().map_err(|reason| Refusal::Key { voter: voter.pseudonym, reason })?;
            let record = VoterRecord { key: voter.key, weight: voter.weight, replaceable, counted: None };
            if !voters.add(voter.pseudonym, record) {
                return Err(Refusal::AlreadyCertified { voter: voter.pseudonym });
            }
            if !keys.add(voter.key, voter.pseudonym) {
                return Err(Refusal::KeyInUse { key: voter.key });
            }
            weight = weight.saturating_add(voter.weight);
        }
        let least = weight.saturating_add(self.roll_size - voters.len());
        if let Some(stated) = self.roll_weight
            && least > stated
        {
            return Err(Refusal::RollOutweighed { weight: stated, least });
        }
        self.check_most_weight(weight)?;
        (self.voters, self.keys, self.certified_weight) = (voters, keys, weight);
        self.record(entry, position);
        Ok(())
    }

    /// Replaces a voter's key.
    pub(super) fn replace_key(
        &mut self,
        replacement: &KeyReplacement,
        entry: EntryHash,
        position: Position,
    ) -> Result<(), Refusal> {
        let KeyReplacement { from, to, registrar, .. } = *replacement;
        if self.phase != Phase::Open {
            return Err(Refusal::Phase { phase: self.phase, action: "replacing a voter's key" });
        }
        if registrar != self.definition.registrar {
            return Err(Refusal::NotTheRegistrar { key: registrar });
        }
        let (voter, record) = self.certified_voter(from)?;
        if let (Some(first), RevoteRule::FirstCounts) = (&record.counted, self.definition.revote) {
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

    /// Returns the voter whose current key is `key`.
    fn certified_voter(&self, key: PublicKey) -> Result<(Pseudonym, VoterRecord), Refusal> {
        let found = self.keys.get(&key).and_then(|voter| Some((voter, self.voters.get(&voter)?)));
        match found {
            None => Err(Refusal::NotCertified { key }),
            Some((_, record)) if record.key != key => Err(Refusal::KeyReplaced { key }),
            Some(found) => Ok(found),
        }
    }

    /// Casts a ballot.
    pub(super) fn cast(
        &mut self,
        ballot: &Ballot,
        entry: &VerifiedEntry,
        position: Position,
        now: Timestamp,
    ) -> Result<Applied, Refusal> {
        let hash = entry.ballot_hash().unwrap_or_else(|| ballot.hash());
        let (voter, record) = self.check_cast(ballot, hash)?;
        let replaced = record.counted.as_ref();
        self.count(ballot, entry, record.weight, replaced)?;
        let kept = (self.definition.revote == RevoteRule::LastCounts).then(|| self.keep(ballot));
        let counted = CountedBallot { hash, sequence: ballot.sequence, position, timestamp: now, kept };
        self.ballots.add_new(hash, position);
        self.voted += u64::from(replaced.is_none());
        self.extend_log(entry.hash());
        let replaced = replaced.map(|old| old.hash);
        self.voters.replace(voter, VoterRecord { counted: Some(counted), ..record });
        Ok(Applied::Cast { voter, ballot: hash, replaced })
    }

    /// Adds a ballot to the tally and subtracts the one that it replaces.
    fn count(
        &mut self,
        ballot: &Ballot,
        entry: &VerifiedEntry,
        weight: u64,
        replaced: Option<&CountedBallot>,
    ) -> Result<(), Refusal> {
        let old = replaced.and_then(|old| old.kept.as_ref());
        if let Some(sealed) = &mut self.sealed {
            let verified = sealed.verify(ballot, Some(entry))?;
            let old = match old {
                Some(Kept::Sealed(kept)) => Some(kept),
                _ => None,
            };
            return sealed.cast(ballot, &verified, weight, old);
        }
        if replaced.is_some() {
            let selections = match old {
                Some(Kept::Open(selections)) => selections,
                _ => [].as_slice(),
            };
            self.tally.remove(&self.definition, selections, weight)?;
        }
        Ok(self.tally.add(&self.definition, &ballot.selections, weight)?)
    }

    /// Returns the data needed to subtract a ballot from the tally later.
    fn keep(&self, ballot: &Ballot) -> Kept {
        match &self.sealed {
            Some(_) => Kept::Sealed(ciphertexts(ballot).copied().collect()),
            None => Kept::Open(ballot.selections.as_slice().into()),
        }
    }

    /// Checks whether a block would accept this ballot now. Takes microseconds, because it leaves the proofs of a sealed ballot
    /// to [`ElectionState::check_seal`].
    ///
    /// # Errors
    /// The [`Refusal`] that the state machine would return.
    pub fn check_ballot(&self, ballot: &Ballot) -> Result<(), Refusal> {
        self.check_cast(ballot, ballot.hash()).map(|_| ())
    }

    /// Verifies the proofs of a sealed ballot, which takes milliseconds. Does nothing in an open election.
    ///
    /// # Errors
    /// [`Refusal::Sealed`].
    pub fn check_seal(&self, ballot: &Ballot) -> Result<(), Refusal> {
        self.sealed.as_ref().map_or(Ok(()), |sealed| sealed.verify(ballot, None).map(|_| ()))
    }

    /// Runs [`ElectionState::check_ballot`] and [`ElectionState::check_seal`] on an entry that casts a ballot, reusing its cached
    /// verification. Accepts other entries unchecked.
    ///
    /// # Errors
    /// The [`Refusal`] that the state machine would return.
    pub fn check_entry(&self, entry: &VerifiedEntry) -> Result<(), Refusal> {
        let (Entry::Cast(signed), Some(hash)) = (entry.entry(), entry.ballot_hash()) else { return Ok(()) };
        self.check_cast(&signed.ballot, hash)?;
        self.sealed.as_ref().map_or(Ok(()), |sealed| sealed.verify(&signed.ballot, Some(entry)).map(|_| ()))
    }

    /// Checks everything except the proofs, and returns the voter's current record.
    fn check_cast(&self, ballot: &Ballot, hash: BallotHash) -> Result<(Pseudonym, VoterRecord), Refusal> {
        if let Some(position) = self.ballots.get(&hash) {
            return Err(Refusal::Duplicate { position });
        }
        if self.phase != Phase::Open {
            return Err(Refusal::Phase { phase: self.phase, action: "casting a ballot" });
        }
        if ballot.context != self.ballot_context() {
            return Err(Refusal::Context);
        }
        let (voter, record) = self.certified_voter(ballot.voter)?;
        if ballot.sequence == 0 {
            return Err(Refusal::ZeroSequence);
        }
        match (&record.counted, self.definition.revote) {
            (Some(first), RevoteRule::FirstCounts) => {
                return Err(Refusal::AlreadyVoted { ballot: first.hash, at: first.timestamp, position: first.position });
            }
            (Some(last), RevoteRule::LastCounts) if ballot.sequence <= last.sequence => {
                return Err(Refusal::BallotSequence { actual: ballot.sequence, last: last.sequence, at: last.timestamp });
            }
            _ => {}
        }
        match &self.sealed {
            Some(sealed) => sealed.check_new(ballot, hash)?,
            None => ballot.check_selections(&self.rules)?,
        }
        Ok((voter, record))
    }

    /// Moves full batches of records to a scratch disk.
    pub(super) fn settle(&mut self, disk: &Disk) {
        self.voters.settle(disk);
        self.keys.settle(disk);
        self.ballots.settle(disk);
        self.entries.settle(disk);
        if let Some(sealed) = &mut self.sealed {
            sealed.settle(disk);
        }
    }

    fn record(&mut self, entry: EntryHash, position: Position) {
        self.entries.add_new(entry, position);
        self.extend_log(entry);
    }

    fn extend_log(&mut self, entry: EntryHash) {
        self.log = Digest::of_parts("voting/election-log/v1", &[&self.log.0, &entry.0]);
    }

    pub(super) fn set_lot_seed(&mut self, seed: Digest) {
        self.lot_seed = Some(seed);
    }

    /// The digest that represents this election in the state root.
    #[must_use]
    pub fn digest(&self) -> Digest {
        self.summary().digest()
    }

    /// The input of [`ElectionState::digest`].
    #[must_use]
    pub fn summary(&self) -> ElectionSummary {
        ElectionSummary {
            id: self.definition.id,
            context: self.ballot_context(),
            phase: self.phase,
            acts: self.acts.len() as u32,
            roll_size: self.roll_size,
            certified: self.voters.len(),
            ballots: self.ballots.len(),
            voted: self.voted,
            log: self.log,
        }
    }

    /// The election's id.
    #[must_use]
    pub fn id(&self) -> ElectionId {
        self.definition.id
    }

    /// The current definition.
    #[must_use]
    pub const fn definition(&self) -> &Arc<ElectionDefinition> {
        &self.definition
    }

    /// The definition with all later withdrawals applied. Ballot validation and the count use this.
    #[must_use]
    pub const fn rules(&self) -> &Arc<ElectionDefinition> {
        &self.rules
    }

    /// The digest of the definition and the chain; see [`ElectionDefinition::context`].
    #[must_use]
    pub const fn context(&self) -> Digest {
        self.context
    }

    /// The context that ballots must have. This is [`ElectionState::context`], or, once the key of a sealed election is fixed,
    /// the [`SealedHash::context`](crate::sealed::SealedHash::context) of H_E.
    #[must_use]
    pub fn ballot_context(&self) -> Digest {
        let seal = self.sealed.as_ref().and_then(SealedState::seal);
        seal.map_or(self.context, |seal| seal.verifier().context())
    }

    /// The additional state of a sealed election, available from the ready phase.
    #[must_use]
    pub const fn sealed(&self) -> Option<&SealedState> {
        self.sealed.as_ref()
    }

    /// The current phase.
    #[must_use]
    pub const fn phase(&self) -> Phase {
        self.phase
    }

    /// Every act so far, in order; the next one has sequence number `acts().len() + 1`.
    #[must_use]
    pub fn acts(&self) -> &[ActRecord] {
        &self.acts
    }

    /// The reason for the cancellation, if any.
    #[must_use]
    pub fn cancel_reason(&self) -> Option<&str> {
        self.cancel_reason.as_deref()
    }

    /// Builds a [`Sealer`] for this election. Returns `None` if the election is not sealed or its key is not fixed yet.
    #[must_use]
    pub fn sealer(&self) -> Option<Sealer> {
        let bound = self.sealed()?.seal()?.election();
        let contests = self.definition.sealed_contests().ok()?;
        Sealer::new(self.definition.id, bound.hash(), &bound.key, contests).ok()
    }

    /// Number of voters entitled.
    #[must_use]
    pub const fn roll_size(&self) -> u64 {
        self.roll_size
    }

    /// Total weight of the roll, or `None` if only its size was declared.
    #[must_use]
    pub const fn roll_weight(&self) -> Option<u64> {
        self.roll_weight
    }

    /// The size and weight of the roll, as the count needs them.
    #[must_use]
    pub const fn roll(&self) -> Roll {
        Roll { voters: self.roll_size, weight: self.roll_weight }
    }

    /// Computes the RFC 6962 root over the certified voters, sorted by pseudonym, in linear time. A leaf is `pseudonym ‖ key ‖
    /// u64 weight`.
    #[must_use]
    pub fn roll_root(&self) -> Digest {
        sealed::roll_root(self.voters.iter().map(|(pseudonym, VoterRecord { key, weight, .. })| CertifiedVoter {
            pseudonym,
            key,
            weight,
        }))
    }

    /// The [`ElectionState::roll_root`], if the roll is frozen.
    #[must_use]
    pub const fn frozen_roll(&self) -> Option<Digest> {
        self.frozen_roll
    }

    /// The closing time, including any prolongation.
    #[must_use]
    pub const fn closes_at(&self) -> Timestamp {
        self.closes_at
    }

    /// Whether the election was ever scheduled, and so visible to voters.
    #[must_use]
    pub fn was_announced(&self) -> bool {
        self.acts.iter().any(|act| !matches!(act.phase, Phase::Draft | Phase::Ready | Phase::Cancelled))
    }

    /// The additions to the roll since the election was scheduled, in order.
    #[must_use]
    pub fn roll_extensions(&self) -> &[RollExtension] {
        &self.extensions
    }

    /// Checks that an option can be withdrawn now.
    ///
    /// # Errors
    /// The [`Refusal`] that the state machine would return.
    pub fn check_withdrawal(&self, contest: u16, option: u16) -> Result<(), Refusal> {
        self.without(contest, option).map(|_| ())
    }

    /// The withdrawals since the election was scheduled, in order.
    #[must_use]
    pub fn withdrawals(&self) -> &[Withdrawal] {
        &self.withdrawals
    }

    /// Number of voters with a certified key.
    #[must_use]
    pub fn certified(&self) -> u64 {
        self.voters.len()
    }

    /// Number of voters whose ballot counts.
    #[must_use]
    pub const fn voted(&self) -> u64 {
        self.voted
    }

    /// Number of ballots recorded, replaced ones included.
    #[must_use]
    pub fn ballots(&self) -> u64 {
        self.ballots.len()
    }

    /// A voter by pseudonym.
    #[must_use]
    pub fn voter(&self, pseudonym: &Pseudonym) -> Option<VoterRecord> {
        self.voters.get(pseudonym)
    }

    /// Looks up a voter by a current or replaced key. The record has the current key.
    #[must_use]
    pub fn voter_of_key(&self, key: &PublicKey) -> Option<(Pseudonym, VoterRecord)> {
        let pseudonym = self.keys.get(key)?;
        Some((pseudonym, self.voters.get(&pseudonym)?))
    }

    /// Returns the position of a recorded ballot.
    #[must_use]
    pub fn ballot_position(&self, ballot: BallotHash) -> Option<Position> {
        self.ballots.get(&ballot)
    }

    /// Looks up a ballot's hash and position by its code.
    #[must_use]
    pub fn ballot_of_code(&self, code: BallotCode) -> Option<(BallotHash, Position)> {
        let hashes = Some(code.hashes()).filter(|hashes| self.ballots.may_have(hashes.start()))?;
        self.ballots.first_from(hashes.start()).filter(|(hash, _)| hashes.contains(hash))
    }

    /// Finds a code that two ballots share, in linear time.
    pub(crate) fn shared_code(&self) -> Option<BallotCode> {
        let mut last = None;
        self.ballots.iter().map(|(hash, _)| hash.ballot_code()).find(|code| last.replace(*code) == Some(*code))
    }

    /// Returns the position of an entry other than a cast ballot.
    #[must_use]
    pub fn entry_position(&self, entry: EntryHash) -> Option<Position> {
        self.entries.get(&entry)
    }

    /// The running tally, or `None` in a sealed election until the sums are decrypted. The gateway decides who may see it.
    #[must_use]
    pub fn tally(&self) -> Option<&ElectionTally> {
        let closed =
            self.definition.secrecy.trustees().is_some() && self.sealed.as_ref().is_none_or(|sealed| sealed.decryption().is_none());
        (!closed).then_some(&self.tally)
    }

    /// Counts the running tally, drawing lots from `seed`. Returns `None` if there is no tally.
    ///
    /// With the hash of the closing block as `seed`, this is the report whose digest [`Act::Tally`] must contain.
    #[must_use]
    pub fn result(&self, seed: Digest) -> Option<ElectionReport> {
        Some(self.tally()?.count_for(self.roll(), &self.rules, seed).0)
    }

    /// Height of the block that closed it.
    #[must_use]
    pub const fn closed_height(&self) -> Option<Height> {
        self.closed_height
    }

    /// The seed for drawing lots: the hash of the closing block, available from the next block.
    #[must_use]
    pub const fn lot_seed(&self) -> Option<Digest> {
        self.lot_seed
    }

    /// The certified report, from the tallied phase on.
    #[must_use]
    pub const fn report(&self) -> Option<&Arc<ElectionReport>> {
        self.report.as_ref()
    }

    /// The rounds of the certified count, per contest. Empty before the tallied phase.
    #[must_use]
    pub fn outcomes(&self) -> &[Outcome] {
        &self.outcomes
    }
}

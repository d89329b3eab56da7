//! The additional state of a sealed election: its ceremony, key, encrypted sums and decryption.
//!
//! ```text
//!  ready ── trustees' steps ──▶ scheduled ── open ── ballots, challenges ──▶ closed ── trustees' parts ──▶ plain sums
//!           ceremony            H_E, K fixed          A, B                             t of n
//! ```

mod archived;
mod mixing;
mod rankings;

use std::sync::Arc;

pub(super) use archived::ArchivedSeal;
pub use mixing::ContestMix;
pub(super) use mixing::MixSummary;

use self::mixing::Sender;
use self::rankings::SecretRankings;
use super::{MAX_CHALLENGES, Position, Refusal};
use crate::ballot::Ballot;
use crate::crypto::PublicKey;
use crate::crypto::merkle::{GrowingTree, leaf_hash};
use crate::election::{Charter, ElectionDefinition, Entitlement, Terms, Trustees};
use crate::entry::{CertifiedVoter, Challenge, TrusteeAct, TrusteeStep, VerifiedEntry};
use crate::ids::{BallotHash, Digest, Height, Pseudonym};
use crate::records::{Disk, Records};
use crate::sealed::ceremony::{Ceremony, CeremonyPhase, CeremonyRecord, ReplayError};
use crate::sealed::mix::{MixRefusal, MixStep};
use crate::sealed::{
    Aggregate, Ciphertext, Decryption, DecryptionError, MAX_TOTAL, PartialDecryption, SealVerifier, SealedElection, SealedHash,
    SeenCiphertexts, TrusteeKey, VerifiedBallot, combine, verify_partial,
};
use crate::tally::ElectionTally;
use crate::time::Timestamp;

/// The key of a sealed election, with the parameters and verification keys that are fixed along with it.
#[derive(Debug)]
pub struct Seal {
    election: SealedElection,
    verifier: SealVerifier,
    trustees: Vec<TrusteeKey>,
}

impl Seal {
    /// The inputs of the election hash H_E.
    #[must_use]
    pub const fn election(&self) -> &SealedElection {
        &self.election
    }

    /// Verifies ballots, and opens challenged ones.
    #[must_use]
    pub const fn verifier(&self) -> &SealVerifier {
        &self.verifier
    }

    /// The verification keys of the trustees who completed the ceremony.
    #[must_use]
    pub fn trustees(&self) -> &[TrusteeKey] {
        &self.trustees
    }

    fn subtract(&self, sums: &mut Aggregate, ballot: &[Ciphertext], voter: Entitlement, terms: &Terms) -> Result<(), Refusal> {
        let read = self.verifier.read(&mut ballot.iter(), &|contest| terms.may_answer(contest, voter)).map_err(Refusal::Sealed)?;
        Ok(sums.remove_answers(&read, voter.weight, &|contest| terms.weight_in(contest, voter))?)
    }

    /// Returns a trustee's verification key, if it has one and there are enough ballots to decrypt.
    fn decrypter(&self, number: u16, sums: &Aggregate, trustees: &Trustees) -> Result<&TrusteeKey, Refusal> {
        let (ballots, min) = (sums.ballots(), trustees.min_ballots);
        if ballots < min {
            return Err(Refusal::Decryption(DecryptionError::GroupSize { ballots, min }));
        }
        let known = self.trustees.iter().find(|trustee| trustee.index == number);
        Ok(known.ok_or(crate::sealed::PartialRefusal::UnknownTrustee { trustee: number })?)
    }
}

/// The additional state of a sealed election, from the ready phase onwards.
#[derive(Debug, Clone)]
pub struct SealedState {
    ceremony: Arc<Ceremony>,
    seal: Option<Arc<Seal>>,
    sums: Option<Aggregate>,
    seen: SeenCiphertexts,
    challenged: Records<BallotHash, Position>,
    /// Number of challenges per voter key.
    challenges: Records<PublicKey, u16>,
    parts: Vec<Arc<PartialDecryption>>,
    decryption: Option<Arc<Decryption>>,
    rankings: SecretRankings,
}

/// A ballot's ciphertexts, stored while a later ballot may replace it.
pub(super) type BallotCiphertexts = Arc<[Ciphertext]>;

impl SealedState {
    /// Starts a ceremony, or takes over the finished one of a shared key.
    pub(super) fn begin(record: &CeremonyRecord) -> Result<Self, Refusal> {
        let ceremony = Ceremony::replay(record).map_err(|(_, error)| match error {
            ReplayError::Setup(reason) => Refusal::Definition(crate::election::DefinitionError::Trustees(reason)),
            ReplayError::Event(refusal) => Refusal::Ceremony(refusal),
        })?;
        Ok(Self {
            ceremony: Arc::new(ceremony),
            seal: None,
            sums: None,
            seen: SeenCiphertexts::default(),
            challenged: Records::default(),
            challenges: Records::default(),
            parts: Vec::new(),
            decryption: None,
            rankings: SecretRankings::default(),
        })
    }

    /// Applies a trustee's act in the block with this height and time.
    pub(super) fn step(
        &mut self,
        act: &TrusteeAct,
        trustees: &Trustees,
        entry: &VerifiedEntry,
        block: (Height, Timestamp),
    ) -> Result<(), Refusal> {
        let number = trustees.number(&act.trustee).ok_or(Refusal::NotATrustee { key: act.trustee })?;
        match &act.step {
            TrusteeStep::Ceremony(message) => {
                if message.message.trustee != number {
                    return Err(Refusal::NotATrustee { key: act.trustee });
                }
                let mut ceremony = Ceremony::clone(&self.ceremony);
                ceremony.apply(message)?;
                self.ceremony = Arc::new(ceremony);
                Ok(())
            }
            TrusteeStep::Decrypt(part) => self.decrypt(part, number, act.trustee, trustees),
            TrusteeStep::Mix(step) => self.mix(step, number, trustees, entry, block),
        }
    }

    /// Ends the ceremony's phase and excludes the trustees who have not completed it.
    pub(super) fn close_ceremony_phase(&mut self) -> Result<(), Refusal> {
        let mut ceremony = Ceremony::clone(&self.ceremony);
        ceremony.close()?;
        self.ceremony = Arc::new(ceremony);
        Ok(())
    }

    /// Binds all ballots to the key, the voters certified so far and the authorities, so that none of them can change unnoticed.
    pub(super) fn fix_key(
        &mut self,
        charter: &Charter,
        context: Digest,
        roll_root: Digest,
        authorities: Digest,
    ) -> Result<(), Refusal> {
        let Some(outcome) = self.ceremony.outcome() else {
            let missing = self.ceremony.missing().into_iter().collect();
            return Err(Refusal::CeremonyUnfinished { phase: self.ceremony.phase(), missing });
        };
        let election = SealedElection {
            parameters: outcome.parameters,
            context,
            key: outcome.key,
            ceremony: outcome.transcript,
            roll_root,
            authorities,
        };
        let contests = charter.sealed_contests()?;
        let verifier = SealVerifier::new(election.hash(), &election.key, contests).map_err(Refusal::SealedElection)?;
        self.sums = Some(Aggregate::new(election.hash(), verifier.contests()));
        self.seal = Some(Arc::new(Seal { election, verifier, trustees: outcome.trustees }));
        Ok(())
    }

    /// Checks that a ballot was not challenged and that its ciphertexts are new.
    pub(super) fn check_new(&self, ballot: &Ballot, hash: BallotHash) -> Result<(), Refusal> {
        if let Some(position) = self.challenged.get(&hash) {
            return Err(Refusal::Voided { position });
        }
        self.seen.find(ballot).map_or(Ok(()), |alpha| Err(Refusal::CiphertextSeen { alpha }))
    }

    /// Verifies a ballot's proofs, reusing the cached result in `entry` if there is one.
    pub(super) fn verify(&self, ballot: &Ballot, entry: Option<&VerifiedEntry>) -> Result<VerifiedBallot, Refusal> {
        let seal = self.seal.as_deref().ok_or(Refusal::Context)?;
        let verdict = match entry {
            Some(entry) => entry.verified_ciphertexts(ballot, &seal.verifier),
            None => seal.verifier.verify(ballot),
        };
        verdict.map_err(Refusal::Sealed)
    }

    /// Adds a verified ballot to the sums and subtracts the one that it replaces.
    pub(super) fn cast(
        &mut self,
        ballot: &Ballot,
        verified: &VerifiedBallot,
        (voter, entitlement): (Pseudonym, Entitlement),
        terms: &Terms,
        replaced: Option<&BallotCiphertexts>,
    ) -> Result<(), Refusal> {
        let seal = self.seal.as_deref().ok_or(Refusal::Context)?;
        let mut sums = self.sums.clone().ok_or(Refusal::Context)?;
        if let Some(ciphertexts) = replaced {
            seal.subtract(&mut sums, ciphertexts, entitlement, terms)?;
        }
        sums.add_answers(verified, entitlement.weight, &|contest| terms.weight_in(contest, entitlement))?;
        self.seen.insert(ballot).map_err(|alpha| Refusal::CiphertextSeen { alpha })?;
        self.sums = Some(sums);
        self.rankings.cast(seal.verifier.contests(), voter, ballot);
        Ok(())
    }

    /// Takes a voter's ballot out of the sums and the rankings.
    pub(super) fn take_out(
        &mut self,
        ballot: &BallotCiphertexts,
        (voter, entitlement): (Pseudonym, Entitlement),
        terms: &Terms,
    ) -> Result<(), Refusal> {
        let (seal, sums) = self.seal.as_deref().zip(self.sums.as_mut()).ok_or(Refusal::Context)?;
        seal.subtract(sums, ballot, entitlement, terms)?;
        self.rankings.take_out(&voter);
        Ok(())
    }

    /// Fixes the lists that are to be mixed, and the sums that are to be decrypted.
    pub(super) fn close(&mut self, skipped: &[usize]) {
        if let Some((seal, sums)) = self.seal.as_ref().zip(self.sums.as_mut()) {
            sums.skip(skipped);
            self.rankings.close(seal.verifier.contests(), skipped);
        }
    }

    /// Voids a ballot that its voter opens.
    pub(super) fn challenge(&mut self, challenge: &Challenge, position: Position) -> Result<(), Refusal> {
        let Challenge { ballot, opening } = challenge;
        let hash = ballot.hash();
        self.check_new(ballot, hash)?;
        let made = self.challenges.get(&ballot.voter).unwrap_or_default();
        if made >= MAX_CHALLENGES {
            return Err(Refusal::TooManyChallenges);
        }
        let seal = self.seal.as_deref().ok_or(Refusal::Context)?;
        seal.verifier.open(ballot, opening).map_err(Refusal::Opening)?;
        self.seen.insert(ballot).map_err(|alpha| Refusal::CiphertextSeen { alpha })?;
        self.challenged.add_new(hash, position);
        match made {
            0 => self.challenges.add_new(ballot.voter, 1),
            _ => self.challenges.replace(ballot.voter, made + 1),
        }
        Ok(())
    }

    /// Moves full batches of records to a scratch disk.
    pub(super) fn settle(&mut self, disk: &Disk) {
        self.seen.settle(disk);
        self.challenged.settle(disk);
        self.challenges.settle(disk);
    }

    pub(super) const fn is_portable(&self) -> bool {
        self.seen.is_portable() && self.challenged.is_portable() && self.challenges.is_portable()
    }

    fn mix(
        &mut self,
        step: &MixStep,
        number: u16,
        trustees: &Trustees,
        entry: &VerifiedEntry,
        (height, now): (Height, Timestamp),
    ) -> Result<(), Refusal> {
        let (Some(seal), Some(sums)) = (self.seal.as_deref(), &self.sums) else {
            return Err(Refusal::Context);
        };
        if self.decryption.is_some() {
            return Err(Refusal::Decrypted { threshold: trustees.threshold });
        }
        let trustee = seal.decrypter(number, sums, trustees)?;
        let sender = Sender { election: &seal.election, hash: *seal.verifier.election(), trustee, entry, now };
        Ok(self.rankings.apply(step, seal.verifier.contests(), &sender, height)?)
    }

    fn decrypt(&mut self, part: &PartialDecryption, number: u16, key: PublicKey, trustees: &Trustees) -> Result<(), Refusal> {
        let (Some(seal), Some(sums)) = (self.seal.as_deref(), &self.sums) else {
            return Err(Refusal::Context);
        };
        if self.decryption.is_some() {
            return Err(Refusal::Decrypted { threshold: trustees.threshold });
        }
        if part.trustee != number {
            return Err(Refusal::NotATrustee { key });
        }
        if self.parts.iter().any(|given| given.trustee == number) {
            return Err(crate::sealed::PartialRefusal::Twice { trustee: number }.into());
        }
        let known = seal.decrypter(number, sums, trustees)?;
        // The sums come last, so that the totals appear only when everything is decrypted.
        if !self.mixes().iter().all(|mix| mix.has_all_shares_of(number)) {
            return Err(MixRefusal::Unfinished.into());
        }
        verify_partial(sums, part, known)?;
        let mut parts = self.parts.clone();
        parts.push(Arc::new(part.clone()));
        if parts.len() >= usize::from(trustees.threshold) {
            let all: Vec<PartialDecryption> = parts.iter().map(|part| PartialDecryption::clone(part)).collect();
            let contests = seal.verifier.contests();
            let decryption = combine(&seal.election.parameters, &seal.trustees, contests, sums, &all, trustees.min_ballots)?;
            self.decryption = Some(Arc::new(decryption));
        }
        self.parts = parts;
        Ok(())
    }

    /// Converts the decrypted sums into a tally.
    pub(super) fn tally(&self, definition: &ElectionDefinition) -> Option<ElectionTally> {
        let (decryption, sums) = (self.decryption.as_deref()?, self.sums.as_ref()?);
        Some(self.with_rankings(ElectionTally::decrypted(definition, sums, decryption)))
    }

    /// Completes the tally of the decrypted sums with the decrypted rankings.
    pub(crate) fn with_rankings(&self, mut tally: ElectionTally) -> ElectionTally {
        self.rankings.fill_in(&mut tally);
        tally
    }

    /// The mixed contests, from the close on or, with paper ballots, from their settlement.
    #[must_use]
    pub fn mixes(&self) -> &[ContestMix] {
        self.rankings.mixes()
    }

    /// A hash of the ballots that count in a closed election. A trustee must never decrypt for two different ones: the difference
    /// would reveal the ballots in between. Without secret rankings, it is the [hash of the sums](Aggregate::hash).
    #[must_use]
    pub fn ballots_hash(&self) -> Option<SealedHash> {
        Some(self.mixes().iter().fold(self.sums()?.hash(), |hash, mix| hash.joined_with(mix.first_list())))
    }

    /// The ceremony so far.
    #[must_use]
    pub fn ceremony(&self) -> &Ceremony {
        &self.ceremony
    }

    /// The ceremony's phase.
    #[must_use]
    pub fn ceremony_phase(&self) -> CeremonyPhase {
        self.ceremony.phase()
    }

    /// The key and its parameters, available from the scheduled phase.
    #[must_use]
    pub const fn seal(&self) -> Option<&Arc<Seal>> {
        self.seal.as_ref()
    }

    /// The encrypted sums, from the scheduled phase on.
    #[must_use]
    pub const fn sums(&self) -> Option<&Aggregate> {
        self.sums.as_ref()
    }

    /// Returns the position of a ballot's challenge, if it was challenged.
    #[must_use]
    pub fn challenge_position(&self, ballot: BallotHash) -> Option<Position> {
        self.challenged.get(&ballot)
    }

    /// Number of challenged ballots.
    #[must_use]
    pub fn challenged(&self) -> u64 {
        self.challenged.len()
    }

    /// The partial decryptions so far.
    #[must_use]
    pub fn parts(&self) -> &[Arc<PartialDecryption>] {
        &self.parts
    }

    /// The decrypted sums, once enough trustees have contributed.
    #[must_use]
    pub const fn decryption(&self) -> Option<&Arc<Decryption>> {
        self.decryption.as_ref()
    }
}

/// The largest total voter weight for which the sums can still be decrypted.
#[must_use]
pub fn max_total_weight(definition: &ElectionDefinition) -> u64 {
    let highest = definition.contests.iter().map(|contest| u64::from(contest.max_score.max(1))).max();
    MAX_TOTAL / highest.unwrap_or(1)
}

/// Computes the RFC 6962 root over voters, who must be sorted by pseudonym. A leaf is `pseudonym ‖ key ‖ u64 weight`.
pub(crate) fn roll_root(voters: impl Iterator<Item = CertifiedVoter>) -> Digest {
    let mut tree = GrowingTree::default();
    for CertifiedVoter { pseudonym, key, weight } in voters {
        tree.push(leaf_hash(&[pseudonym.0.as_slice(), &key.0, &weight.to_le_bytes()].concat()));
    }
    tree.root()
}

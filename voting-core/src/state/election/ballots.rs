//! The rules for casting and challenging ballots.

use super::ElectionState;
use super::records::{BallotContent, CountedBallot, VoterRecord};
use super::votes::Member;
use crate::ballot::{Ballot, split_sequence};
use crate::crypto::PublicKey;
use crate::election::{Entitlement, Phase, Precedence, RevoteRule};
use crate::entry::{Challenge, Entry, VerifiedEntry};
use crate::ids::{BallotHash, EntryHash, Pseudonym};
use crate::sealed::ciphertexts;
use crate::state::{EntryEffect, MeetingRefusal, Position, Refusal};
use crate::tally::{TallyError, Weighing};
use crate::time::Timestamp;

impl ElectionState {
    /// Checks whether a block would accept this ballot now. Takes microseconds, because it leaves the proofs of a sealed ballot
    /// to [`ElectionState::check_seal`]. A meeting's vote needs [`LedgerState::check_ballot`](crate::LedgerState::check_ballot).
    ///
    /// # Errors
    /// The [`Refusal`] that the state machine would return.
    pub fn check_ballot(&self, ballot: &Ballot) -> Result<(), Refusal> {
        self.check_new_ballot(ballot, ballot.hash(), None)
    }

    /// Checks a ballot for a new block, except for its proofs.
    pub(in crate::state) fn check_new_ballot(
        &self,
        ballot: &Ballot,
        hash: BallotHash,
        meeting: Option<&Self>,
    ) -> Result<(), Refusal> {
        self.check_cast(ballot, hash, meeting)?;
        self.proxy_breach(meeting.unwrap_or(self), ballot).map_or(Ok(()), |breach| Err(breach.into()))
    }

    /// Verifies the proofs of a sealed ballot, which takes milliseconds. Does nothing in an open election.
    ///
    /// # Errors
    /// [`Refusal::Sealed`].
    pub fn check_seal(&self, ballot: &Ballot) -> Result<(), Refusal> {
        self.sealed.as_ref().map_or(Ok(()), |sealed| sealed.verify(ballot, None).map(|_| ()))
    }

    /// Runs [`ElectionState::check_seal`] on an entry that casts a ballot, reusing its cached verification. Accepts other entries.
    ///
    /// # Errors
    /// [`Refusal::Sealed`].
    pub fn check_entry_seal(&self, entry: &VerifiedEntry) -> Result<(), Refusal> {
        let (Entry::Cast(signed), Some(sealed)) = (entry.entry(), &self.sealed) else { return Ok(()) };
        sealed.verify(&signed.ballot, Some(entry)).map(|_| ())
    }

    /// Runs [`ElectionState::check_ballot`] and [`ElectionState::check_seal`] on an entry that casts a ballot, reusing its cached
    /// verification. Accepts other entries unchecked.
    ///
    /// # Errors
    /// The [`Refusal`] that the state machine would return.
    pub fn check_entry(&self, entry: &VerifiedEntry) -> Result<(), Refusal> {
        self.check_entry_in(entry, None)
    }

    pub(in crate::state) fn check_entry_in(&self, entry: &VerifiedEntry, meeting: Option<&Self>) -> Result<(), Refusal> {
        let (Entry::Cast(signed), Some(hash)) = (entry.entry(), entry.ballot_hash()) else { return Ok(()) };
        self.check_new_ballot(&signed.ballot, hash, meeting)?;
        self.check_entry_seal(entry)
    }

    /// Casts a ballot. `meeting` is that of a vote.
    pub(in crate::state) fn cast(
        &mut self,
        ballot: &Ballot,
        entry: &VerifiedEntry,
        position: Position,
        now: Timestamp,
        meeting: Option<&Self>,
    ) -> Result<EntryEffect, Refusal> {
        let hash = entry.ballot_hash().unwrap_or_else(|| ballot.hash());
        let member = self.check_cast(ballot, hash, meeting)?;
        self.add_to_tally(ballot, entry, (member.pseudonym, member.entitlement), member.record.counted.as_ref())?;
        if let Some(meeting) = meeting {
            self.join(meeting, &member);
        }
        let Member { pseudonym: voter, record, entitlement } = member;
        let replaced = record.counted.as_ref();
        let content = self.may_replace_ballots().then(|| self.content_of(ballot));
        let counted = CountedBallot { hash, sequence: ballot.sequence, position, timestamp: now, content };
        self.ballots.add_new(hash, position);
        if replaced.is_none() {
            self.voted += 1;
            self.headcounts.add_ballot(&self.terms, entitlement);
        }
        self.note_who_cast(voter, ballot, meeting);
        self.extend_log(entry.hash());
        let replaced = replaced.map(|old| old.hash);
        self.voters.replace(voter, VoterRecord { counted: Some(counted), ..record });
        Ok(EntryEffect::Cast { voter, ballot: hash, replaced })
    }

    /// Takes a voter's counted ballot out of the count, without reading it if it is sealed.
    pub(super) fn take_out_ballot(
        &mut self,
        voter: Pseudonym,
        record: VoterRecord,
        entitlement: Entitlement,
    ) -> Result<(), Refusal> {
        match (record.counted.as_ref().and_then(|counted| counted.content.as_ref()), &mut self.sealed) {
            (Some(BallotContent::Sealed(ciphertexts)), Some(sealed)) => {
                sealed.take_out(ciphertexts, (voter, entitlement), &self.terms)?
            }
            (Some(BallotContent::Open(selections)), None) => {
                let weighing = Weighing { definition: &self.tallied, terms: &self.terms, voter: entitlement };
                self.tally.remove_answers(weighing, selections)?;
            }
            _ => return Err(TallyError::NotCounted.into()),
        }
        self.voted -= 1;
        self.headcounts.remove_ballot(&self.terms, entitlement);
        self.voters.replace(voter, VoterRecord { counted: None, ..record });
        Ok(())
    }

    /// Whether a counted ballot can stop counting, because of a later one, of a paper ballot or of a strike, or because a holder
    /// cast it.
    pub(crate) fn may_replace_ballots(&self) -> bool {
        self.definition.revote == RevoteRule::LastCounts
            || self.terms.paper() == Some(Precedence::PaperWins)
            || self.terms.allow_proxy_ballots()
            || self.terms.allow_striking()
    }

    /// Records a challenged ballot, which voids it.
    pub(in crate::state) fn challenge(
        &mut self,
        challenge: &Challenge,
        entry: EntryHash,
        position: Position,
        meeting: Option<&Self>,
    ) -> Result<(), Refusal> {
        self.check_takes_ballots()?;
        if let Some(position) = self.entries.get(&entry) {
            return Err(Refusal::Duplicate { position });
        }
        let (phase, action) = (self.phase, "testing the seal of a ballot");
        if phase != Phase::Open {
            return Err(Refusal::Phase { phase, action });
        }
        let ballot = &challenge.ballot;
        meeting.unwrap_or(self).signer(ballot.voter)?;
        self.sealed.as_mut().ok_or(Refusal::NotSealed)?.challenge(challenge, position)?;
        self.record(entry, position);
        Ok(())
    }

    /// Checks everything except the proofs, and returns the member for whom the ballot is cast.
    pub(in crate::state) fn check_cast(
        &self,
        ballot: &Ballot,
        hash: BallotHash,
        meeting: Option<&Self>,
    ) -> Result<Member, Refusal> {
        self.check_takes_ballots()?;
        if let Some(position) = self.ballots.get(&hash) {
            return Err(Refusal::Duplicate { position });
        }
        if self.phase != Phase::Open {
            return Err(self.wrong_phase("casting a ballot"));
        }
        if ballot.context != self.ballot_context() {
            return Err(Refusal::Context);
        }
        let member = self.member_of(ballot, meeting)?;
        self.check_not_struck(member.pseudonym)?;
        if ballot.sequence == 0 || (self.terms.allow_proxy_ballots() && split_sequence(ballot.sequence).1 == 0) {
            return Err(Refusal::ZeroSequence);
        }
        meeting.map_or(Ok(()), |meeting| self.check_can_join(meeting, &member.pseudonym))?;
        member.record.counted.as_ref().map_or(Ok(()), |counted| self.check_replaces(ballot.sequence, counted))?;
        self.check_not_on_paper(&member.pseudonym)?;
        self.check_questions(ballot, member.entitlement)?;
        match &self.sealed {
            Some(sealed) => sealed.check_new(ballot, hash)?,
            None => ballot.check_under(&self.rules, &self.terms)?,
        }
        Ok(member)
    }

    fn member_of(&self, ballot: &Ballot, meeting: Option<&Self>) -> Result<Member, Refusal> {
        if !self.terms.allow_proxy_ballots() {
            let (pseudonym, record) = self.certified_voter(ballot.voter)?;
            return Ok(Member { pseudonym, entitlement: self.entitlement(&pseudonym, &record), record });
        }
        let pseudonym = meeting.unwrap_or(self).member_behind(ballot.voter, ballot.sequence)?;
        match meeting {
            Some(meeting) => Ok(self.entitled_member(meeting, pseudonym, self.proxy_number(ballot.sequence))?),
            None => {
                let record = self.voters.get(&pseudonym).ok_or(Refusal::NotCertified { key: ballot.voter })?;
                Ok(Member { pseudonym, entitlement: self.entitlement(&pseudonym, &record), record })
            }
        }
    }

    /// Checks that a ballot with this sequence number may replace the counted one.
    fn check_replaces(&self, sequence: u32, counted: &CountedBallot) -> Result<(), Refusal> {
        let CountedBallot { hash, sequence: last, timestamp: at, position, .. } = *counted;
        match (self.proxy_number(sequence), self.proxy_number(last), self.definition.revote) {
            (1.., 0, _) => Err(MeetingRefusal::VotedInPerson.into()),
            (0, 1.., _) => Ok(()),
            (_, _, RevoteRule::FirstCounts) => Err(Refusal::AlreadyVoted { ballot: hash, at, position }),
            (_, _, RevoteRule::LastCounts) if sequence <= last => Err(Refusal::BallotSequence { actual: sequence, last, at }),
            (_, _, RevoteRule::LastCounts) => Ok(()),
        }
    }

    /// The proxy under which a ballot with this sequence number is cast, or 0 if it is the voter's own.
    #[must_use]
    pub fn proxy_number(&self, sequence: u32) -> u32 {
        if self.terms.allow_proxy_ballots() { split_sequence(sequence).0 } else { 0 }
    }

    /// Looks up the member for whom a recorded ballot was cast, who need not be its signer. `meeting` is
    /// [`LedgerState::meeting_of`](crate::LedgerState::meeting_of) this election.
    #[must_use]
    pub fn voter_of_ballot(&self, meeting: &Self, ballot: &Ballot) -> Option<(Pseudonym, VoterRecord)> {
        self.voter_behind(meeting, &ballot.voter, ballot.sequence)
    }

    pub(super) fn voter_behind(&self, meeting: &Self, signer: &PublicKey, sequence: u32) -> Option<(Pseudonym, VoterRecord)> {
        let member = match self.proxy_number(sequence) {
            0 => self.keys.get(signer).or_else(|| meeting.keys.get(signer)),
            number => meeting.attendance.grantor(number),
        }?;
        Some((member, self.voters.get(&member)?))
    }

    /// The hash of each ballot that counts, with its weight.
    pub(crate) fn counted_hashes(&self) -> impl Iterator<Item = (BallotHash, u64)> {
        self.voters.iter().filter_map(|(_, voter)| Some((voter.counted?.hash, voter.weight)))
    }

    /// Adds a ballot to the tally and subtracts the one that it replaces.
    fn add_to_tally(
        &mut self,
        ballot: &Ballot,
        entry: &VerifiedEntry,
        (voter, entitlement): (Pseudonym, Entitlement),
        replaced: Option<&CountedBallot>,
    ) -> Result<(), Refusal> {
        let old = replaced.and_then(|old| old.content.as_ref());
        if let Some(sealed) = &mut self.sealed {
            let verified = sealed.verify(ballot, Some(entry))?;
            let old = match old {
                Some(BallotContent::Sealed(content)) => Some(content),
                _ => None,
            };
            return sealed.cast(ballot, &verified, (voter, entitlement), &self.terms, old);
        }
        let weighing = Weighing { definition: &self.tallied, terms: &self.terms, voter: entitlement };
        if replaced.is_some() {
            let selections = match old {
                Some(BallotContent::Open(selections)) => selections,
                _ => [].as_slice(),
            };
            self.tally.remove_answers(weighing, selections)?;
        }
        Ok(self.tally.add_answers(weighing, &ballot.selections)?)
    }

    /// Returns the data needed to subtract a ballot from the tally later.
    fn content_of(&self, ballot: &Ballot) -> BallotContent {
        match &self.sealed {
            Some(_) => BallotContent::Sealed(ciphertexts(ballot).copied().collect()),
            None => BallotContent::Open(ballot.selections.as_slice().into()),
        }
    }
}

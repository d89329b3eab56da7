//! The rules that tie a vote to its meeting: how it is defined, opened and called, and how members join it.

use std::sync::Arc;

use super::ElectionState;
use super::audiences::audiences_of;
use super::proceedings::check_no_vote_is_open;
use super::records::VoterRecord;
use crate::count::Roll;
use crate::election::{Charter, Entitlement, Headcount, Phase, Secrecy, Terms, Timing, VoteOf};
use crate::entry::{Act, Correction, PaperMark};
use crate::ids::{Digest, ElectionId, Pseudonym};
use crate::state::sealed::SealedState;
use crate::state::{Call, MAX_VOTES, MeetingRefusal, Position, Refusal, VoteState};
use crate::time::Timestamp;

/// What the rules for an act need to know about the rest of the chain.
#[derive(Debug)]
pub(in crate::state) struct Surroundings {
    /// The digest of the current epoch.
    pub(in crate::state) authorities: Digest,
    pub(in crate::state) is_partitioned: bool,
    /// The election that a vote names as its meeting.
    pub(in crate::state) meeting: Option<Arc<ElectionState>>,
    /// The other votes of that meeting or, for a meeting, its own.
    pub(in crate::state) votes: Vec<Arc<ElectionState>>,
}

/// A member as a vote knows them, or is about to.
pub(in crate::state) struct Member {
    pub(super) pseudonym: Pseudonym,
    pub(super) record: VoterRecord,
    pub(super) entitlement: Entitlement,
}

impl ElectionState {
    /// Refuses an act that belongs to a vote's meeting, or to a meeting's votes.
    pub(super) fn check_act_belongs(&self, act: &Act) -> Result<(), MeetingRefusal> {
        match act {
            Act::Tally { .. } => self.check_takes_ballots(),
            Act::SetRoll { .. }
            | Act::WeighRoll { .. }
            | Act::FreezeRoll
            | Act::ExtendRoll { .. }
            | Act::CountAudiences { .. }
            | Act::Attendance(_)
            | Act::Advance { to: Phase::Ready } => self.check_has_own_roll(),
            _ => Ok(()),
        }
    }

    pub(super) fn check_takes_ballots(&self) -> Result<(), MeetingRefusal> {
        if self.is_meeting() {
            Err(MeetingRefusal::Misplaced("ballots belong to a meeting's votes, not to the meeting"))
        } else {
            Ok(())
        }
    }

    pub(in crate::state) const fn check_has_own_roll(&self) -> Result<(), MeetingRefusal> {
        match self.vote {
            Some(_) => Err(MeetingRefusal::Misplaced("a vote takes its members and their keys from its meeting")),
            None => Ok(()),
        }
    }

    /// Checks a new charter against the election's place in the chain. Returns the state that a vote has under it.
    pub(super) fn vote_under(&self, charter: &Charter, around: &Surroundings) -> Result<Option<VoteState>, MeetingRefusal> {
        let (is_new, role) =
            (self.acts.is_empty(), |terms: &Terms| (terms.quorum().is_some(), terms.vote().map(|vote| vote.meeting)));
        if (charter.terms.have_attendance() || charter.terms.vote().is_some()) && around.is_partitioned {
            return Err(MeetingRefusal::Mismatch(
                "meetings and proxies need all members on one chain, but this network divides them",
            ));
        }
        if !is_new && role(&self.terms) != role(&charter.terms) {
            return Err(MeetingRefusal::Mismatch("an election cannot become a meeting or one of its votes, or stop being one"));
        }
        if charter.terms.vote().is_none() {
            return Ok(None);
        }
        let meeting = around.meeting.as_deref().filter(|meeting| meeting.is_meeting() && (!is_new || meeting.phase <= Phase::Open));
        let meeting = meeting.ok_or(MeetingRefusal::NoMeeting("there is no such meeting, or it is over"))?;
        if is_new && meeting.votes.len() >= MAX_VOTES {
            return Err(MeetingRefusal::TooManyVotes);
        }
        let asks_the_same = (&self.definition.title, &self.definition.contests)
            == (&charter.definition.title, &charter.definition.contests)
            && (self.terms.questions(), self.terms.languages()) == (charter.terms.questions(), charter.terms.languages())
            && self.terms.all_bylaws() == charter.terms.all_bylaws();
        let stays_prepared = asks_the_same && self.vote.as_ref().is_some_and(VoteState::is_prepared);
        Ok(Some(VoteState { is_prepared: meeting.phase < Phase::Open || stays_prepared, ..VoteState::default() }))
    }

    /// Opens a vote that has just been defined. It may be left half changed, so the caller works on a copy.
    pub(super) fn open_vote(&mut self, is_ahead: bool, around: &Surroundings, at: (Position, Timestamp)) -> Result<(), Refusal> {
        let meeting = around.meeting.as_deref().filter(|meeting| matches!(meeting.phase, Phase::Scheduled | Phase::Open));
        let meeting = meeting.ok_or(MeetingRefusal::NoMeeting("the meeting is not announced yet, or is over"))?;
        self.check_fits(meeting, &around.votes).map_err(MeetingRefusal::Mismatch)?;
        for phase in [Phase::Ready, Phase::Scheduled, Phase::Open] {
            self.check_may_enter(phase, around)?;
        }
        if is_ahead {
            self.check_vote_roll(meeting.headcount(), meeting.audience_sizes())?;
            self.take_roll(meeting.headcount(), meeting.audience_sizes());
        } else {
            self.call(around, at)?;
        }
        if let Some(record) = self.terms.key_record() {
            self.sealed = Some(SealedState::begin(record)?);
            self.fix_seal(around.authorities)?;
        }
        self.take_edition_of(meeting);
        self.phase = Phase::Open;
        Ok(())
    }

    fn check_fits(&self, meeting: &Self, votes: &[Arc<Self>]) -> Result<(), &'static str> {
        if !self.terms.audiences().is_empty() && self.terms.audiences() != meeting.terms.audiences() {
            return Err("a vote can only be limited to the groups of its meeting");
        }
        let has_its_key = || {
            let made = meeting.sealed.as_ref().map(|sealed| sealed.ceremony().record());
            self.definition.secrecy == meeting.definition.secrecy && self.terms.key_record() == made.as_ref()
        };
        if self.definition.secrecy != Secrecy::Open && !has_its_key() {
            return Err("a secret vote must have the trustees and the key of its meeting");
        }
        let was_called = |id| votes.iter().any(|vote| vote.id() == id && vote.is_called());
        let follows = self.terms.vote().and_then(|vote| vote.follows);
        if follows.is_none_or(was_called) { Ok(()) } else { Err("a vote can only follow an earlier one of the same meeting") }
    }

    /// Calls a vote that is open ahead.
    pub(super) fn call_vote(&mut self, around: &Surroundings, at: (Position, Timestamp)) -> Result<(), Refusal> {
        if self.phase != Phase::Open || self.vote.is_none() || self.is_called() {
            return Err(self.wrong_phase("putting a vote to the meeting"));
        }
        self.call(around, at)
    }

    /// Fixes who is entitled. Its cost does not depend on the attendance, but only on the ballots that were cast ahead.
    fn call(&mut self, around: &Surroundings, (position, timestamp): (Position, Timestamp)) -> Result<(), Refusal> {
        let meeting = around.meeting.as_deref().filter(|meeting| meeting.phase == Phase::Open);
        let in_session = meeting.and_then(|meeting| Some((meeting, meeting.quorum()?)));
        let (meeting, quorum) = in_session.ok_or(MeetingRefusal::NoMeeting("the meeting is not open"))?;
        meeting.check_is_sitting()?;
        meeting.check_undecided(self.id().into(), 0)?;
        check_no_vote_is_open(&around.votes)?;
        if !quorum.is_met() {
            return Err(MeetingRefusal::NoQuorum(quorum).into());
        }
        let attendance = meeting.attendance.clone();
        let mut sizes: Vec<_> = (0..self.terms.audiences().len()).map(|audience| attendance.attendees_in(audience)).collect();
        let mut ahead = Headcount::default();
        let mut ahead_in = vec![Headcount::default(); sizes.len()];
        for (member, record) in self.voters.iter().filter(|(member, _)| !attendance.attends(member)) {
            ahead.add_voter(record.weight);
            audiences_of(self.entitlement(&member, &record), &mut sizes).for_each(|size| size.add_voter(record.weight));
            audiences_of(self.entitlement(&member, &record), &mut ahead_in).for_each(|size| size.add_voter(record.weight));
        }
        let (present, represented) = (attendance.present(), attendance.represented());
        let entitled = present.plus(represented).plus(ahead);
        self.check_vote_roll(entitled, &sizes)?;
        self.take_roll(entitled, &sizes);
        self.ahead_in = ahead_in;
        let (roll, audiences) = (meeting.headcount(), meeting.audience_sizes().to_vec());
        let call = Some(Call { timestamp, position, present, represented, ahead, quorum, roll, audiences });
        self.vote = self.vote.take().map(|vote| VoteState { call, attendance, ..vote });
        Ok(())
    }

    fn check_vote_roll(&self, roll: Headcount, sizes: &[Headcount]) -> Result<(), Refusal> {
        if roll.voters == 0 {
            return Err(Refusal::EmptyRoll);
        }
        self.check_roll(Roll { voters: roll.voters, weight: Some(roll.weight) }, sizes)
    }

    fn take_roll(&mut self, roll: Headcount, sizes: &[Headcount]) {
        (self.roll_size, self.roll_weight) = (roll.voters, Some(roll.weight));
        if !self.terms.audiences().is_empty() {
            self.headcounts.sizes = sizes.to_vec();
        }
    }

    /// The last conditions for entering a phase. They hold for an advance, and for a vote, which opens in one act.
    pub(super) fn check_may_enter(&self, phase: Phase, around: &Surroundings) -> Result<(), MeetingRefusal> {
        let mut phases = around.votes.iter().filter(|_| self.is_meeting()).map(|vote| vote.phase);
        match phase {
            Phase::Closed if self.vote.is_some() && !self.is_called() => Err(MeetingRefusal::NotCalled),
            Phase::Closed if phases.clone().any(|phase| phase == Phase::Open) => Err(MeetingRefusal::VoteInProgress),
            Phase::Published | Phase::Cancelled if !phases.all(Phase::is_finished) => Err(MeetingRefusal::VotesUnfinished),
            _ => Ok(()),
        }
    }

    /// Returns a member of the meeting, if they may take part in this vote: in person, or through the proxy with this `number`.
    pub(super) fn entitled_member(&self, meeting: &Self, pseudonym: Pseudonym, number: u32) -> Result<Member, MeetingRefusal> {
        let joined = self.voters.get(&pseudonym);
        let is_entitled = self.vote.as_ref().filter(|vote| vote.call.is_some()).is_none_or(|vote| match number {
            0 => joined.is_some() || vote.is_entitled(&pseudonym),
            _ => vote.was_represented(&pseudonym, number),
        });
        let certified = meeting.voters.get(&pseudonym).filter(|_| is_entitled).ok_or(MeetingRefusal::NotPresent)?;
        let Entitlement { weight, audiences } = meeting.entitlement(&pseudonym, &certified);
        let entitlement = Entitlement { weight, audiences: if self.terms.audiences().is_empty() { 0 } else { audiences } };
        let record = VoterRecord { replaceable: 0, counted: joined.and_then(|record| record.counted), ..certified };
        Ok(Member { pseudonym, record, entitlement })
    }

    /// Whether this member's joining makes the vote take the meeting's roll again, which may have grown since it opened ahead.
    fn needs_roll_of(&self, meeting: &Self, member: &Pseudonym) -> bool {
        let has_changed = self.headcount() != meeting.headcount()
            || (!self.terms.audiences().is_empty() && self.audience_sizes() != meeting.audience_sizes());
        has_changed && !self.is_called() && !self.voters.contains(member)
    }

    pub(super) fn check_can_join(&self, meeting: &Self, member: &Pseudonym) -> Result<(), Refusal> {
        if self.needs_roll_of(meeting, member) {
            self.check_vote_roll(meeting.headcount(), meeting.audience_sizes())
        } else {
            Ok(())
        }
    }

    /// Lists a member among the vote's own voters, unless they are there, so that a finished vote needs no meeting to find them.
    pub(super) fn join(&mut self, meeting: &Self, Member { pseudonym, record, entitlement }: &Member) {
        if self.needs_roll_of(meeting, pseudonym) {
            self.take_roll(meeting.headcount(), meeting.audience_sizes());
        }
        let _is_new_key = self.keys.add(record.key, *pseudonym);
        if self.voters.add(*pseudonym, record.clone()) {
            self.certified_weight += entitlement.weight;
            if entitlement.audiences != 0 {
                self.memberships.add_new(*pseudonym, entitlement.audiences);
            }
        }
    }

    /// Lets the members who vote on paper join. It may leave the vote half changed.
    pub(super) fn join_on_paper(&mut self, meeting: &Self, marks: &[PaperMark]) -> Result<(), MeetingRefusal> {
        if !self.is_called() {
            return Err(MeetingRefusal::NotCalled);
        }
        marks.iter().try_for_each(|mark| self.entitled_member(meeting, mark.pseudonym, 0).map(|member| self.join(meeting, &member)))
    }

    /// Lets a meeting's bundle, which has the entries of its votes, claim their format. Released verifiers expect a meeting to
    /// keep its own version while theirs is below 7.
    pub(in crate::state) fn cover_format(&mut self, of_vote: u8) {
        if of_vote >= Correction::FORMAT_VERSION {
            self.format = self.format.max(of_vote);
        }
    }

    pub(in crate::state) fn add_vote(&mut self, vote: ElectionId) {
        Arc::make_mut(&mut self.votes).push(vote);
    }

    /// Whether this is a vote that has been put to its meeting, which fixed who is entitled.
    #[must_use]
    pub fn is_called(&self) -> bool {
        self.vote.as_ref().is_some_and(|vote| vote.call.is_some())
    }

    /// Whether this is a meeting, whose ballots are in its [votes](ElectionState::votes).
    #[must_use]
    pub fn is_meeting(&self) -> bool {
        self.terms.quorum().is_some()
    }

    /// A meeting's votes, in the order in which they were first defined.
    #[must_use]
    pub fn votes(&self) -> &[ElectionId] {
        &self.votes
    }

    /// The meeting, if this is one of its votes.
    #[must_use]
    pub fn meeting_id(&self) -> Option<ElectionId> {
        self.terms.vote().map(|vote| vote.meeting)
    }

    /// The additional state of a meeting's vote.
    #[must_use]
    pub const fn vote(&self) -> Option<&VoteState> {
        self.vote.as_ref()
    }

    /// Makes a charter that of a vote of this meeting. If it is sealed, it gets the meeting's trustees and, once it is made, their key.
    #[must_use]
    pub fn vote_charter(&self, Charter { mut definition, mut terms }: Charter) -> Charter {
        definition.timing = Timing::Officer;
        let mut key = Terms::default();
        if definition.secrecy != Secrecy::Open && self.definition.secrecy != Secrecy::Open {
            definition.secrecy = self.definition.secrecy.clone();
            let made = self.sealed.as_ref().filter(|sealed| sealed.seal().is_some());
            key = made.map(|sealed| Terms::shared_key(sealed.ceremony().record())).unwrap_or_default();
        }
        let follows = terms.vote().and_then(|vote| vote.follows);
        terms = terms.with_key_terms_of(&key).with_vote(VoteOf { meeting: self.id(), follows });
        Charter { definition, terms }
    }
}

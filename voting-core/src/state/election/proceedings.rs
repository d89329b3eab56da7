//! The rules for a meeting's proceedings: docs/SPEC.md, section 28.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::ElectionState;
use crate::crypto::PublicKey;
use crate::election::{Attachment, MAX_ATTACHMENTS, MAX_OPTIONS, MAX_TEXT_BYTES, MAX_TITLE_BYTES, Phase};
use crate::entry::{Amendment, AttendanceChange, Decision, Hands, MAX_REASON_BYTES, Manner, Procedure, Proceeding, Ruling, Topic};
use crate::ids::{ItemId, Pseudonym};
use crate::state::{
    MAX_PROCEEDINGS, MAX_REPRESENTATIVE_KEYS, MAX_REPRESENTATIVES, MeetingRefusal, Minuted, Position, Proceedings, Refusal,
    StepRecord,
};
use crate::text::{TextError, check_line, check_paragraph};
use crate::time::Timestamp;

type Votes<'a> = &'a [Arc<ElectionState>];

impl ElectionState {
    /// What a meeting has put on record besides its votes and its attendance. It is empty in any other election.
    #[must_use]
    pub const fn proceedings(&self) -> &Proceedings {
        &self.proceedings
    }

    /// Checks a proceeding and applies it. `votes` are the meeting's.
    pub(super) fn proceed(
        &mut self,
        proceeding: &Proceeding,
        votes: Votes<'_>,
        (officer, position, timestamp): (PublicKey, Position, Timestamp),
    ) -> Result<(), Refusal> {
        let quorum = self.quorum().ok_or(MeetingRefusal::NoMeeting("only a meeting has proceedings"))?;
        self.check_proceeding_phase(proceeding)?;
        let number = self.proceedings.next_number();
        if number > MAX_PROCEEDINGS {
            return Err(MeetingRefusal::TooManyProceedings.into());
        }
        check_contents(proceeding)?;
        self.check_in_order(proceeding, votes)?;
        let (present, represented) = (self.attendance.present(), self.attendance.represented());
        match *proceeding {
            Proceeding::Adjournment { .. } => self.end_everybodys_attendance(timestamp),
            Proceeding::Representative { pseudonym, key } => self.keys.add_new(key, pseudonym),
            _ => {}
        }
        self.format = self.format.max(proceeding.format());
        let proceeding = proceeding.clone();
        self.proceedings.push(Minuted { number, proceeding, officer, position, timestamp, present, represented, quorum });
        Ok(())
    }

    fn check_proceeding_phase(&self, proceeding: &Proceeding) -> Result<(), Refusal> {
        let (phases, action) = match proceeding {
            Proceeding::Procedure(_) => (Phase::Draft..=Phase::Ready, "changing the meeting's rules"),
            Proceeding::Notice(_) => (Phase::Draft..=Phase::Scheduled, "changing the meeting's time or place"),
            Proceeding::Topic(_) | Proceeding::Withdrawal(_) | Proceeding::Order(_) => {
                (Phase::Draft..=Phase::Open, "changing the agenda")
            }
            Proceeding::Representative { .. } => (Phase::Scheduled..=Phase::Open, "admitting a representative"),
            Proceeding::Debate(_) => (Phase::Open..=Phase::Open, "taking up an item"),
            Proceeding::Amendment(_) => (Phase::Open..=Phase::Open, "moving an amendment"),
            Proceeding::Decision(_) | Proceeding::Retraction { .. } => (Phase::Open..=Phase::Open, "recording a decision"),
            Proceeding::Adjournment { .. } | Proceeding::Resumption => (Phase::Open..=Phase::Open, "adjourning the meeting"),
        };
        if phases.contains(&self.phase) { Ok(()) } else { Err(self.wrong_phase(action)) }
    }

    /// Checks a proceeding against those before it, the attendance and the votes.
    fn check_in_order(&self, proceeding: &Proceeding, votes: Votes<'_>) -> Result<(), Refusal> {
        let so_far = &self.proceedings;
        match proceeding {
            Proceeding::Procedure(_) | Proceeding::Notice(_) | Proceeding::Order(_) => {}
            Proceeding::Topic(Topic { id, .. }) => {
                let is_free = !so_far.has_item(*id) && vote_with(votes, *id).is_none();
                require(is_free || so_far.topic(*id).is_some(), "this id is not that of a topic")?;
                self.check_undecided(*id, 0)?;
            }
            Proceeding::Withdrawal(id) => {
                require(so_far.has_item(*id) && !so_far.is_withdrawn(*id), "there is no such topic or amendment")?;
                self.check_undecided(*id, 0)?;
            }
            Proceeding::Debate(_) => self.check_is_sitting()?,
            Proceeding::Amendment(Amendment { id, motion, .. }) => {
                self.check_is_sitting()?;
                require(!so_far.has_item(*id) && vote_with(votes, *id).is_none(), "an amendment needs an id of its own")?;
                let is_waiting =
                    vote_with(votes, (*motion).into()).is_some_and(|vote| !vote.is_called() && !vote.phase.is_finished());
                require(is_waiting, "only a motion that is still on the agenda can be amended")?;
                self.check_undecided((*motion).into(), 0)?;
            }
            Proceeding::Decision(decision) => self.check_decision(decision, votes)?,
            Proceeding::Retraction { decision, .. } => {
                require(so_far.standing_decision(*decision).is_some(), "there is no such decision, or it has been taken back")?;
            }
            Proceeding::Adjournment { .. } => check_no_vote_is_open(votes)?,
            Proceeding::Resumption => require(so_far.is_adjourned(), "the meeting is not adjourned")?,
            Proceeding::Representative { pseudonym, key } => self.check_representative(*pseudonym, *key)?,
        }
        Ok(())
    }

    fn check_decision(&self, decision: &Decision, votes: Votes<'_>) -> Result<(), MeetingRefusal> {
        self.check_is_sitting()?;
        check_no_vote_is_open(votes)?;
        let is_casting_vote = decision.manner == Manner::CastingVote;
        require(
            !is_casting_vote || self.proceedings.procedure().has_casting_vote,
            "the meeting's rules give the chair no casting vote",
        )?;
        require(!self.proceedings.is_withdrawn(decision.subject), "this was withdrawn")?;
        self.check_undecided(decision.subject, decision.contest)?;
        // A ballot had its quorum when it was called, and the casting vote only completes it.
        if let Some(vote) = vote_with(votes, decision.subject).filter(|vote| vote.is_called() && vote.phase != Phase::Cancelled) {
            let has_result = vote.report.is_some() && usize::from(decision.contest) < vote.definition.contests.len();
            return require(
                is_casting_vote && has_result && decision.hands.is_none(),
                "only a casting vote can follow a ballot, once that is counted",
            );
        }
        require(decision.contest == 0, "there is no such question")?;
        require(decision.hands.is_none_or(|hands| hands.total() <= self.roll_size), "there are more hands than members")?;
        match self.quorum() {
            Some(quorum) if !quorum.is_met() => Err(MeetingRefusal::NoQuorum(quorum)),
            _ => Ok(()),
        }
    }

    fn check_representative(&self, pseudonym: Pseudonym, key: PublicKey) -> Result<(), Refusal> {
        let so_far = &self.proceedings;
        require(
            self.terms.proxies().is_some() && so_far.procedure().allows_representatives,
            "the meeting's rules let only members hold proxies",
        )?;
        if self.voters.contains(&pseudonym) {
            return Err(Refusal::AlreadyCertified { voter: pseudonym });
        }
        let used = so_far.keys_used_by(&pseudonym);
        if used >= MAX_REPRESENTATIVE_KEYS || (used == 0 && so_far.representatives().len() >= MAX_REPRESENTATIVES) {
            return Err(MeetingRefusal::TooManyRepresentatives.into());
        }
        key.check().map_err(|reason| Refusal::Key { voter: pseudonym, reason })?;
        if self.keys.contains(&key) { Err(Refusal::KeyInUse { key }) } else { Ok(()) }
    }

    /// Refuses what cannot happen between two sittings.
    pub(super) const fn check_is_sitting(&self) -> Result<(), MeetingRefusal> {
        if self.proceedings.is_adjourned() { Err(MeetingRefusal::Adjourned) } else { Ok(()) }
    }

    pub(super) fn check_undecided(&self, subject: ItemId, contest: u16) -> Result<(), MeetingRefusal> {
        if self.proceedings.decision(subject, contest).is_some() { Err(MeetingRefusal::Decided) } else { Ok(()) }
    }

    fn end_everybodys_attendance(&mut self, timestamp: Timestamp) {
        let present: Vec<_> = self.attendance.members().filter(|(_, member)| member.is_present).map(|(member, _)| member).collect();
        for member in present {
            self.attendance.apply(member, StepRecord { change: AttendanceChange::Leave, is_signed: false, timestamp });
        }
    }
}

const fn require(holds: bool, otherwise: &'static str) -> Result<(), MeetingRefusal> {
    if holds { Ok(()) } else { Err(MeetingRefusal::OutOfOrder(otherwise)) }
}

fn vote_with(votes: Votes<'_>, id: ItemId) -> Option<&ElectionState> {
    votes.iter().find(|vote| ItemId::from(vote.id()) == id).map(Arc::as_ref)
}

pub(super) fn check_no_vote_is_open(votes: Votes<'_>) -> Result<(), MeetingRefusal> {
    if votes.iter().any(|vote| vote.phase == Phase::Open && vote.is_called()) {
        Err(MeetingRefusal::VoteInProgress)
    } else {
        Ok(())
    }
}

/// Checks what needs no state.
fn check_contents(proceeding: &Proceeding) -> Result<(), MeetingRefusal> {
    match proceeding {
        Proceeding::Procedure(Procedure { second_call, .. }) => {
            second_call.map_or(Ok(()), |it| it.check().map_err(MeetingRefusal::Contents))
        }
        Proceeding::Notice(notice) => check_time_and_place(notice.starts_at, &notice.place),
        Proceeding::Adjournment { until, place } => check_time_and_place(Some(*until), place),
        Proceeding::Topic(Topic { title, text, attachments, .. }) => {
            text_of("title", check_line(title, MAX_TITLE_BYTES))?;
            text_of("text", check_paragraph(text, MAX_TEXT_BYTES))?;
            sound(attachments.len() <= MAX_ATTACHMENTS, "a topic has at most ten documents")?;
            attachments.iter().try_for_each(|Attachment { name, .. }| text_of("document's name", check_line(name, MAX_TITLE_BYTES)))
        }
        Proceeding::Order(items) => sound(items.iter().collect::<BTreeSet<_>>().len() == items.len(), "an item is listed twice"),
        Proceeding::Amendment(Amendment { wording, .. }) => {
            sound(!wording.is_empty(), "an amendment must leave some wording")?;
            text_of("wording", check_paragraph(wording, MAX_TEXT_BYTES))
        }
        Proceeding::Decision(decision) => check_declaration(decision),
        Proceeding::Retraction { reason, .. } => text_of("reason", check_line(reason, MAX_REASON_BYTES)),
        Proceeding::Withdrawal(_) | Proceeding::Debate(_) | Proceeding::Resumption | Proceeding::Representative { .. } => Ok(()),
    }
}

fn check_time_and_place(time: Option<Timestamp>, place: &str) -> Result<(), MeetingRefusal> {
    sound(time.is_none_or(|time| time <= Timestamp::MAX), "that time is too far ahead")?;
    text_of("place", check_paragraph(place, MAX_REASON_BYTES))
}

/// Refuses a decision that contradicts itself. A majority of hands may still be too small, so it can be rejected.
fn check_declaration(Decision { title, wording, manner, hands, ruling, .. }: &Decision) -> Result<(), MeetingRefusal> {
    text_of("title", check_line(title, MAX_TITLE_BYTES))?;
    text_of("wording", check_paragraph(wording, MAX_TEXT_BYTES))?;
    if let Ruling::Elected(names) = ruling {
        sound((1..=MAX_OPTIONS).contains(&names.len()), "an election must elect somebody, and no more than can stand in one")?;
        names.iter().try_for_each(|name| text_of("name", check_line(name, MAX_TITLE_BYTES)))?;
    }
    let is_rejected = *ruling == Ruling::Rejected;
    match (manner, *hands) {
        (Manner::Unopposed, _) => {
            sound(hands.is_none() && !is_rejected, "what is unopposed has no figures, and cannot be rejected")
        }
        (Manner::Hands, Some(Hands { in_favour, against, .. })) => {
            sound(is_rejected || in_favour > against, "it takes more hands for than against to carry anything")
        }
        (Manner::CastingVote, Some(Hands { in_favour, against, .. })) => sound(in_favour == against, "a casting vote needs a tie"),
        (_, None) => Ok(()),
    }
}

const fn sound(holds: bool, otherwise: &'static str) -> Result<(), MeetingRefusal> {
    if holds { Ok(()) } else { Err(MeetingRefusal::Contents(otherwise)) }
}

fn text_of(field: &'static str, checked: Result<(), TextError>) -> Result<(), MeetingRefusal> {
    checked.map_err(|reason| MeetingRefusal::Text { field, reason })
}

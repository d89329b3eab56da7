//! What a bundle proves about attendance, proxies and a meeting's votes, and what rests on the officer's word.

use std::sync::Arc;

use serde::Serialize;
use voting_client::api::{QuorumStatus, Scale};
use voting_client::audit::{Contradiction, ContradictionKind, MeetingRecord, wording_of};
use voting_core::election::{Headcount, Phase};
use voting_core::state::{Breach, ElectionState, Proceedings, Restore, VoteState, Withdrawal};
use voting_core::tally::ElectionReport;
use voting_core::{Canonical as _, Digest, ElectionId, Timestamp};

use super::counting::{CountingPart, describe_edition};
use super::history::describe_history;
use super::own_rules::RulesPart;
use super::paper::PaperPart;
use super::proceedings::{describe_decisions_on, quote};
use super::rules::{all_rules, usual_rules};
use super::wording::WordingPart;
use super::{describe_outcome, withheld};
use crate::meeting::{describe_kind, describe_members, describe_quorum, describe_secrecy, quorum_status};
use crate::output::{fields, join_with_and, pluralize};
use crate::vote_numbers::order_of_minutes;

/// The arrivals, departures, grants and revocations of a meeting, or of an election with proxies.
#[derive(Debug, Clone, Copy, Serialize)]
pub(super) struct Steps {
    signed_by_members: u64,
    on_officers_word: u64,
}

/// One vote of a meeting.
#[derive(Serialize)]
pub(super) struct VotePart<'a> {
    id: ElectionId,
    title: &'a str,
    phase: Phase,
    secret: bool,
    prepared: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    follows: Option<ElectionId>,
    #[serde(flatten)]
    amended: Option<AmendedPart<'a>>,
    #[serde(flatten)]
    call: Option<CallPart>,
    voted: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    cancel_reason: Option<&'a str>,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    withdrawals: &'a [Withdrawal],
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    restores: &'a [Restore],
    report: Option<&'a ElectionReport>,
    report_digest: Option<Digest>,
    /// The indices of the contests whose result is withheld.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    withheld: Vec<usize>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    own_rules: Vec<RulesPart>,
    #[serde(skip_serializing_if = "Option::is_none")]
    paper: Option<PaperPart<'a>>,
    #[serde(flatten)]
    wording: WordingPart<'a>,
    #[serde(flatten)]
    pub(super) counting: CountingPart,
    #[serde(skip)]
    state: &'a ElectionState,
    #[serde(skip)]
    is_on_amendment: bool,
    #[serde(skip)]
    later_rounds: Vec<ElectionId>,
    /// By the title of the question.
    #[serde(skip)]
    winners_of_all_rounds: Vec<(&'a str, Vec<&'a str>)>,
}

/// The motion whose place a vote takes, in the wording of an amendment.
#[derive(Serialize)]
struct AmendedPart<'a> {
    amended_motion: ElectionId,
    original_wording: &'a str,
    amended_wording: &'a str,
    /// Whether the meeting had not agreed on that wording.
    #[serde(skip)]
    is_contradicted: bool,
}

/// The attendance when a vote was called.
#[derive(Serialize)]
struct CallPart {
    called_at: Timestamp,
    present: Headcount,
    represented: Headcount,
    ahead: Headcount,
    quorum: QuorumStatus,
}

impl Steps {
    /// Returns `None` for an ordinary election without proxies.
    pub(super) fn of(election: &ElectionState) -> Option<Self> {
        let count = |is_signed| {
            let steps = election.attendance().members().flat_map(|(_, attendee)| &attendee.steps);
            steps.filter(|step| step.is_signed == is_signed).count() as u64
        };
        let has_steps = election.is_meeting() || election.terms().proxies().is_some();
        has_steps.then(|| Self { signed_by_members: count(true), on_officers_word: count(false) })
    }

    pub(super) fn describe(self) -> String {
        let Self { signed_by_members, on_officers_word } = self;
        let all = pluralize(signed_by_members + on_officers_word, "step", "steps");
        let text = match (signed_by_members, on_officers_word) {
            (0, 0) => "Attendance and proxies: nothing was recorded.".to_owned(),
            (0, _) => format!("Attendance and proxies: {all} recorded, none signed by a member."),
            (signed, _) => format!("Attendance and proxies: {all} recorded, {signed} signed by members."),
        };
        match on_officers_word {
            0 => text + "\n",
            steps => {
                let rest = pluralize(steps, "step rests", "steps rest");
                format!("{text} {rest} on the officer's word: compare with the attendance list and the written proxies.\n")
            }
        }
    }
}

impl<'a> VotePart<'a> {
    pub(super) fn of(vote: &'a Arc<ElectionState>, record: &MeetingRecord<'a>, contradictions: &[Contradiction]) -> Self {
        let is_about_it = |found: &Contradiction| found.kind == ContradictionKind::Wording && found.subject.vote() == vote.id();
        let amended = record.motion_reworded_in(vote).map(|motion| AmendedPart {
            amended_motion: motion.id(),
            original_wording: wording_of(motion).unwrap_or_default(),
            amended_wording: wording_of(vote).unwrap_or_default(),
            is_contradicted: contradictions.iter().any(is_about_it),
        });
        let call = vote.vote().and_then(VoteState::call).map(|call| CallPart {
            called_at: call.timestamp,
            present: call.present,
            represented: call.represented,
            ahead: call.ahead,
            quorum: quorum_status(call.quorum),
        });
        let asks_another_question = vote.breaches().iter().any(|found| matches!(found.breach, Breach::OtherQuestion { .. }));
        Self {
            id: vote.id(),
            title: &vote.definition().title,
            phase: vote.phase(),
            secret: vote.definition().secrecy.trustees().is_some(),
            prepared: vote.vote().is_some_and(VoteState::is_prepared),
            follows: vote.terms().vote().and_then(|of| of.follows).filter(|_| !asks_another_question),
            amended,
            call,
            voted: vote.voted(),
            cancel_reason: vote.cancel_reason(),
            withdrawals: vote.withdrawals(),
            restores: vote.restores(),
            report: vote.report().map(Arc::as_ref),
            report_digest: vote.report().map(|report| report.digest()),
            withheld: withheld(vote),
            own_rules: RulesPart::all(vote),
            paper: PaperPart::of(vote),
            wording: WordingPart::of(vote),
            counting: CountingPart::of(vote),
            state: vote,
            is_on_amendment: record.amendment_of(vote.id().into()).is_some(),
            later_rounds: record.later_rounds(vote),
            winners_of_all_rounds: record.winners_of_all_rounds(vote),
        }
    }

    /// Says how it is held, and where it comes from.
    fn kind(&self, all: &[Self], proceedings: &Proceedings) -> String {
        let number = |id: ElectionId| all.iter().position(|other| other.id == id).map(|at| at + 1);
        let on_amendment = proceedings.amendment(self.id.into()).and_then(|amendment| number(amendment.motion));
        let secrecy = describe_secrecy(self.secret);
        let is_contradicted = self.amended.as_ref().is_some_and(|amended| amended.is_contradicted);
        match (on_amendment, self.amended.as_ref().and_then(|amended| number(amended.amended_motion))) {
            (Some(motion), _) => format!("{secrecy}, on an amendment to the motion of vote {motion}"),
            (None, Some(motion)) if is_contradicted => {
                format!("{secrecy}, on the motion of vote {motion} in a wording not agreed on")
            }
            (None, Some(motion)) => format!("{secrecy}, on the motion of vote {motion} as amended"),
            (None, None) => describe_kind(self.secret, self.prepared, self.follows.is_some()),
        }
    }

    /// Says what else has decided its item, because its own count may not be the last word.
    fn lead(&self, all: &[Self], proceedings: &Proceedings) -> String {
        let mut text = String::new();
        for (title, winners) in &self.winners_of_all_rounds {
            text.push_str(&format!("After all rounds, {title} goes to {}.\n", join_with_and(winners)));
        }
        let mut later = Vec::new();
        for (at, other) in all.iter().enumerate() {
            if self.later_rounds.contains(&other.id) {
                later.push(format!("vote {}", at + 1));
            }
        }
        if !later.is_empty() {
            text.push_str(&format!("This is not the last round: see {}.\n", join_with_and(&later)));
        }
        text + &describe_decisions_on(self.state, proceedings)
    }

    fn describe(&self, number: usize, all: &[Self], proceedings: &Proceedings, scale: Scale) -> String {
        let mut rows = Vec::new();
        let calls = all.iter().map(|vote| Some(vote.state.vote()?.call()?.position));
        let in_minutes = order_of_minutes(calls).into_iter().position(|place| place + 1 == number).map(|at| at + 1);
        rows.extend(in_minutes.filter(|there| *there != number).map(|there| ("in the minutes", format!("number {there}"))));
        let earlier = all.iter().position(|other| Some(other.id) == self.follows);
        rows.extend(earlier.map(|at| ("follows", format!("vote {}", at + 1))));
        if let Some(call) = &self.call {
            rows.extend([("called", call.called_at.to_string()), ("present", describe_members(call.present.into(), scale))]);
            let others = [("represented", call.represented), ("voted early", call.ahead)];
            rows.extend(
                others
                    .into_iter()
                    .filter(|(_, some)| some.voters > 0)
                    .map(|(name, some)| (name, describe_members(some.into(), scale))),
            );
            rows.push(("quorum", describe_quorum(call.quorum, scale)));
            rows.push(("edition", describe_edition(self.state)));
        }
        for at in 0..self.state.rules().contests.len() {
            let rules = if self.report.is_some() { usual_rules(self.state, at) } else { all_rules(self.state, at) };
            rows.extend(rules.into_iter().map(|rule| ("rule", rule)));
        }
        rows.extend(self.cancel_reason.map(|reason| ("cancelled", reason.to_owned())));
        if self.report.is_none() && self.cancel_reason.is_none() {
            rows.push(("phase", self.phase.to_string()));
        }
        let heading = format!("Vote {number}: {} ({})", self.title, self.kind(all, proceedings));
        let wordings = self.amended.as_ref().map(|amended| {
            format!(
                "Original wording:\n{}Wording put to the vote:\n{}",
                quote(amended.original_wording),
                quote(amended.amended_wording)
            )
        });
        format!(
            "\n{heading}\n{}{}{}{}{}{}",
            self.lead(all, proceedings),
            fields(&rows),
            wordings.unwrap_or_default(),
            describe_history(self.state),
            self.wording.describe(),
            describe_outcome(self.report, self.state, scale, self.is_on_amendment)
        )
    }
}

/// Formats the votes, in the order in which they were set up.
pub(super) fn describe_votes(votes: &[VotePart<'_>], proceedings: &Proceedings, scale: Scale) -> String {
    (1..).zip(votes).map(|(number, vote)| vote.describe(number, votes, proceedings, scale)).collect()
}

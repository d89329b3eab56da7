//! Finds the rules and the attendance that a decision is held against.

use voting_count::internal::QuestionRules;

use super::cases::Raised;
use super::casting::{casting_tie, named_options, option_named, recount};
use super::hall::Hall;
use super::hands::{Claim, judge_hands};
use super::judgement::{Contradiction, Judgement, Untold};
use super::rules::{Rules, standing};
use crate::count::Role;
use crate::count::bylaws::Bylaws;
use crate::election::{Contest, Entitlement, Phase};
use crate::entry::{Decision, Manner, Ruling};
use crate::ids::ElectionId;
use crate::state::{ElectionState, Minuted, VoteState};

/// When a decision is judged.
#[derive(Debug, Clone, Copy)]
pub enum Moment<'a> {
    /// Before it is recorded.
    Now {
        /// The candidates who hold another office. They can meet no minimum, and need get no seat.
        barred: &'a [String],
        /// The represented members whose holders may raise no hand for them.
        instructed: &'a [Entitlement],
    },
    /// At any time after, by the attendance that the ledger has for it.
    Recorded {
        /// Its entry.
        minuted: &'a Minuted,
        /// Whether any vote of the meeting has `one_office`. The record does not say whom that barred at the time.
        has_one_office: bool,
    },
}

/// Returns the id of the vote whose rules apply to a decision, if the meeting has that vote: its subject or, for an amendment that
/// has no vote of its own, the motion.
#[must_use]
pub fn vote_of(meeting: &ElectionState, decision: &Decision) -> ElectionId {
    let own = decision.subject.vote();
    match meeting.proceedings().amendment(decision.subject) {
        Some(amendment) if !meeting.votes().contains(&own) => amendment.motion,
        _ => own,
    }
}

/// Judges a decision of a meeting. `vote` is the one that [`vote_of`] names.
#[must_use]
pub fn judge(meeting: &ElectionState, vote: Option<&ElectionState>, decision: &Decision, moment: Moment<'_>) -> Judgement {
    // The id of a topic is anybody's choice, so it must not lead to an election outside the meeting.
    let vote = vote.filter(|vote| vote.meeting_id() == Some(meeting.id()));
    if let Some(vote) = vote.filter(|vote| follows_ballot(vote, decision, moment)) {
        return judge_casting_vote(vote, decision, moment).map_or_else(Judgement::Contradicts, |()| Judgement::Agrees);
    }
    let hall = match moment {
        Moment::Now { instructed, .. } => Some(Hall::now(meeting, instructed)),
        Moment::Recorded { minuted, .. } => Hall::at(meeting, minuted),
    };
    let Some(hall) = hall else { return Judgement::Unchecked(Untold::Attendance) };
    let hands = decision.hands.map(|it| Raised::new(it.in_favour.into(), it.against.into(), it.abstaining.map(u64::from)));
    let is_rejected = decision.ruling == Ruling::Rejected;
    let mut claim = Claim { manner: decision.manner, hands, is_rejected, elected: Vec::new(), eligible: Vec::new() };
    let mut motion = Contest::motion("", ["For", "Against"]);
    motion.thresholds = motion.thresholds.as_motion();
    let Some((vote, rules)) = vote.and_then(|vote| Some((vote, Rules::of(vote, 0)?))) else {
        let plain = Rules { question: QuestionRules::plain(&motion), audience: None };
        return match judge_hands(&claim, plain, &hall) {
            // Nobody has said which majority this matter needs.
            Judgement::Contradicts(Contradiction::Reached) => Judgement::Unchecked(Untold::Rule),
            judgement => judgement,
        };
    };
    if vote.id() != decision.subject.vote() {
        // An amendment has the voters of its motion, but never needs more than a simple majority.
        let question = QuestionRules { contest: &motion, bylaws: Bylaws::none(), ..rules.question };
        return judge_hands(&claim, Rules { question, ..rules }, &hall);
    }
    claim.elected = match named_options(vote, decision) {
        Ok(options) => options,
        Err(name) => return Judgement::Contradicts(Contradiction::NotStanding(name)),
    };
    claim.eligible = eligible(vote, rules, moment);
    judge_hands(&claim, rules, &hall)
}

fn follows_ballot(vote: &ElectionState, decision: &Decision, moment: Moment<'_>) -> bool {
    let Some(call) = vote.vote().and_then(VoteState::call) else { return false };
    let is_after_call = !matches!(moment, Moment::Recorded { minuted, .. } if minuted.position < call.position);
    let is_counted = vote.report().is_some() && vote.phase() != Phase::Cancelled;
    vote.id() == decision.subject.vote() && decision.manner == Manner::CastingVote && is_after_call && is_counted
}

fn judge_casting_vote(vote: &ElectionState, decision: &Decision, moment: Moment<'_>) -> Result<(), Contradiction> {
    let tie = casting_tie(vote, decision.contest).ok_or(Contradiction::NoTie)?;
    match (&decision.ruling, tie.candidates.is_empty()) {
        (Ruling::Carried | Ruling::Rejected, true) => return Ok(()),
        (Ruling::Elected(_), true) | (Ruling::Carried, false) => return Err(Contradiction::NotAChoice),
        _ => {}
    }
    let named = named_options(vote, decision).map_err(Contradiction::NotStanding)?;
    let choice = recount(vote, decision.contest, |recount| recount.choose(&named)).ok_or(Contradiction::NotAChoice)?;
    // The record does not say who held another office then.
    let Moment::Now { barred, .. } = moment else { return Ok(()) };
    let barred = options_named(vote, decision.contest, barred);
    if choice.left_out.iter().all(|option| barred.contains(option)) { Ok(()) } else { Err(Contradiction::NotAChoice) }
}

/// Returns the candidates who are known to be free to take a seat.
fn eligible(vote: &ElectionState, rules: Rules<'_>, moment: Moment<'_>) -> Vec<u16> {
    let barred = match moment {
        Moment::Now { barred, .. } => options_named(vote, 0, barred),
        Moment::Recorded { has_one_office: true, .. } => return Vec::new(),
        Moment::Recorded { .. } => Vec::new(),
    };
    let roles = rules.question.contest.roles(Bylaws::none());
    standing(rules.question.contest)
        .filter(|option| roles[usize::from(*option)] == Role::Person && !barred.contains(option))
        .collect()
}

fn options_named(vote: &ElectionState, contest: u16, names: &[String]) -> Vec<u16> {
    names.iter().filter_map(|name| option_named(vote, contest, name)).collect()
}

//! What everybody may know about a meeting.

use voting_api::full::{Fields, Meeting, MeetingVote};
use voting_api::{HeadcountModel, MeetingRules, RollUnits, VoteObstacle, WithdrawalModel};
use voting_core::election::{Phase, Secrecy, SecrecyLevel};
use voting_core::entry::{Determination, Proceeding};
use voting_core::ids::{ElectionId, Height};
use voting_core::state::{Call, ElectionState, LedgerState, VoteState};
use voting_gateway_elections::agenda::{self, quorum_status};
use voting_gateway_elections::elections::corrections::corrections;
use voting_gateway_elections::elections::disclosure::is_held;
use voting_gateway_ledger::ledger::visibility::{counted_voters, is_visible};

use super::held::{announced_at, verdicts};
use super::own_quorum::missed_quorum;
use super::warnings::warning;

/// Describes a meeting in this state of its chain, and each of its votes with `describe`.
pub(super) fn meeting_model(
    state: &LedgerState,
    meeting: &ElectionState,
    describe: impl Fn(&ElectionState) -> MeetingVote,
) -> Meeting {
    let mut model = without_agenda(state, meeting, describe);
    model.agenda = agenda::items(state, meeting);
    model.floor = agenda::floor(state, meeting, &model.agenda);
    model.corrections = corrections(state, meeting.id());
    model
}

/// Like [`meeting_model`], and quicker. The agenda changes only with the [`agenda_height`], or with a vote's turnout.
pub(super) fn without_agenda(
    state: &LedgerState,
    meeting: &ElectionState,
    describe: impl Fn(&ElectionState) -> MeetingVote,
) -> Meeting {
    let (definition, attendance, venue) = (meeting.definition(), meeting.attendance(), agenda::venue(meeting));
    let votes = || state.votes_of(meeting).filter(|vote| is_visible(vote, true));
    let current = votes().filter_map(|vote| Some((call_of(vote)?.position, vote.id()))).max();
    let model = Fields::<Meeting> {
        id: meeting.id().to_string(),
        title: definition.title.clone(),
        description: definition.description.clone(),
        starts_at: venue.starts_at.map(|at| at.to_string()),
        place: venue.place,
        notice_changed_at: venue.changed_at.map(|at| at.to_string()),
        opened_at: entered_at(meeting, Phase::Open),
        closed_at: entered_at(meeting, Phase::Closed),
        phase: meeting.phase().to_string(),
        can_be_secret: definition.secrecy != Secrecy::Open,
        proxies: meeting.terms().proxies().map(Into::into),
        quorum_rule: meeting.terms().quorum().unwrap_or_default().into(),
        rules: Some(agenda::rules(meeting)).filter(|rules| *rules != MeetingRules::default()),
        second_call: meeting.proceedings().second_call().map(|_| true),
        roll: roll_of(meeting),
        present: attendance.present().into(),
        represented: attendance.represented().into(),
        quorum: meeting.quorum().map(quorum_status).unwrap_or_default(),
        current: current.map(|(_, id)| id.to_string()),
        votes: votes().map(|vote| describe(vote)).collect(),
        adjournments: agenda::adjournments(meeting),
        height: state.height().0,
        agenda: Vec::new(),
        floor: None,
        corrections: Vec::new(),
        question: None,
        units: RollUnits::default(),
    };
    model.build()
}

/// Describes a vote, without its result.
pub(crate) fn vote_model(vote: &ElectionState) -> MeetingVote {
    let call = call_of(vote);
    let model = Fields::<MeetingVote> {
        id: vote.id().to_string(),
        title: vote.definition().title.clone(),
        phase: vote.phase().to_string(),
        secret: vote.definition().secrecy != Secrecy::Open,
        prepared: vote.vote().is_some_and(VoteState::is_prepared),
        follows: vote.terms().vote().and_then(|term| term.follows).map(|id| id.to_string()),
        ahead: vote.phase() == Phase::Open && call.is_none(),
        called_at: call.map(|call| call.timestamp.to_string()),
        closed_at: entered_at(vote, Phase::Closed),
        present: call.map(|call| call.present.into()),
        represented: call.map(|call| call.represented.into()),
        voted_ahead: call.map(|call| call.ahead.into()),
        audience: sole_audience(vote).map(str::to_owned),
        entitled: call.map(|_| entitled(vote)),
        quorum: call.map(|call| quorum_status(call.quorum)),
        voted: if vote.phase() == Phase::Cancelled { 0 } else { counted_voters(vote) + marked_so_far(vote) },
        waiting_for: obstacle(vote),
        cancel_reason: vote.cancel_reason().map(str::to_owned),
        withdrawals: WithdrawalModel::all(vote),
        warning: None,
        missed_quorum: None,
        held: None,
        verdicts: None,
    };
    model.build()
}

/// Like [`vote_model`], with what the vote may reveal and whether it is held. That takes longer to work out.
pub(super) fn disclosed_vote(state: &LedgerState, vote: &ElectionState) -> MeetingVote {
    let mut model = vote_model(vote);
    model.warning = warning(state, vote);
    model.missed_quorum = missed_quorum(state, vote);
    if is_held(vote) {
        model.held = Some(true);
        model.verdicts = announced_at(state, vote.id()).map(|_| verdicts(vote));
    }
    model
}

/// Returns the height of the last change that every phone must learn of: to a phase, to the agenda, a call, a verdict, or a
/// proceeding. Only a representative's new key concerns nobody else.
pub(super) fn agenda_height(state: &LedgerState, meeting: &ElectionState) -> Height {
    let votes = state.votes_of(meeting).flat_map(|vote| [last_step(vote), call_of(vote).map(|call| call.position.height)]);
    let verdicts = state.votes_of(meeting).filter(|vote| is_held(vote)).map(|vote| announced_at(state, vote.id()));
    let withdrawals = state.votes_of(meeting).map(|vote| last_withdrawal(vote));
    let proceeding = meeting.proceedings().iter().rfind(|minuted| !matches!(minuted.proceeding, Proceeding::Representative { .. }));
    let own = [last_step(meeting), proceeding.map(|minuted| minuted.position.height)];
    let last_correction = |election: &ElectionState| election.corrections().last().map(|last| last.position.height);
    let corrected = state.votes_of(meeting).map(|vote| last_correction(vote)).chain([last_correction(meeting)]);
    votes.chain(verdicts).chain(withdrawals).chain(corrected).chain(own).flatten().max().unwrap_or(Height(0))
}

fn last_withdrawal(vote: &ElectionState) -> Option<Height> {
    let of_option = vote.withdrawals().last().map(|last| last.position.height);
    let from_list = vote.determinations().iter().rfind(|made| matches!(made.determination, Determination::Withdrawal { .. }));
    of_option.max(from_list.map(|made| made.position.height))
}

/// Returns the vote that the chair has called and not yet closed, with the height of that call.
pub(super) fn running_vote(state: &LedgerState, meeting: &ElectionState) -> Option<(Height, ElectionId)> {
    let open = state.votes_of(meeting).filter(|vote| vote.phase() == Phase::Open);
    open.filter_map(|vote| Some((call_of(vote)?.position.height, vote.id()))).max()
}

/// Returns the height at which a draft was last changed, or at which the election entered its phase. A counted vote is published a
/// moment later unless it is held, so only then is that phase worth waking a hall for.
pub(super) fn last_step(election: &ElectionState) -> Option<Height> {
    let acts = election.acts();
    let act = match election.phase() {
        Phase::Draft => acts.last(),
        Phase::Tallied if !is_held(election) => election.entered(Phase::Closed),
        phase => acts.iter().rev().take_while(|act| act.phase == phase).last(),
    };
    act.map(|act| act.position.height)
}

/// Returns what keeps a closed vote from being counted.
pub(super) fn obstacle(vote: &ElectionState) -> Option<VoteObstacle> {
    if vote.phase() != Phase::Closed {
        return None;
    }
    if vote.awaits_paper() {
        return Some(VoteObstacle::Paper);
    }
    let trustees = vote.definition().secrecy.trustees().filter(|_| vote.tally().is_none())?;
    if vote.voted() < trustees.min_ballots {
        return Some(VoteObstacle::Ballots);
    }
    (vote.definition().secrecy.level() == SecrecyLevel::Guarded).then_some(VoteObstacle::Trustees)
}

pub(super) fn call_of(vote: &ElectionState) -> Option<&Call> {
    vote.vote()?.call()
}

/// Returns the name of the audience that every question of a vote is limited to.
fn sole_audience(vote: &ElectionState) -> Option<&str> {
    let name = vote.terms().audience_name(0)?;
    (1..vote.definition().contests.len()).all(|contest| vote.terms().audience_name(contest) == Some(name)).then_some(name)
}

fn entitled(vote: &ElectionState) -> HeadcountModel {
    let roll = vote.entitled_in(0);
    match sole_audience(vote) {
        Some(_) => HeadcountModel { voters: roll.voters, weight: roll.weight.unwrap_or(roll.voters) },
        None => roll_of(vote),
    }
}

fn roll_of(election: &ElectionState) -> HeadcountModel {
    let voters = election.roll_size();
    HeadcountModel { voters, weight: election.roll_weight().unwrap_or(voters) }
}

fn entered_at(election: &ElectionState, phase: Phase) -> Option<String> {
    election.entered(phase).map(|act| act.timestamp.to_string())
}

/// The members who have only handed in paper, until the marks are settled. The chair must not wait for their votes.
fn marked_so_far(vote: &ElectionState) -> u64 {
    let marks = vote.paper().filter(|paper| !paper.is_settled()).into_iter().flat_map(|paper| paper.marks());
    marks.filter(|(member, _)| vote.voter(member).is_none_or(|record| record.counted.is_none())).count() as u64
}

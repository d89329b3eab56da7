//! Chooses the next steps of a story. Most are valid, and lead towards its end.

use voting_core::election::Phase;

use super::fate::Dice;
use super::model::{Kind, Mark, Model, QUORUM, Step, VOTERS, Validity};

/// A meeting ends after this many votes.
const VOTES: usize = 2;

pub(super) fn kind_of(seed: u64) -> Kind {
    match seed % 8 {
        0 | 4 => Kind::Open,
        2 => Kind::Secret,
        6 => Kind::Unpublished,
        _ => Kind::Meeting,
    }
}

/// Returns one step, or two to be taken at the same time, or none at the end.
pub(super) fn next_steps(model: &Model, dice: &Dice) -> Vec<Step> {
    let weighted = candidates(model);
    let those = |validity: Validity| weighted.iter().filter(move |(step, _)| model.validity(*step) == validity);
    let invalid: Vec<_> = those(Validity::Invalid).map(|(step, _)| *step).collect();
    if dice.one_in(4)
        && let Some(step) = dice.pick(&invalid)
    {
        return vec![*step];
    }
    let valid: Vec<_> = those(Validity::Valid).flat_map(|(step, weight)| std::iter::repeat_n(*step, *weight)).collect();
    let Some(&step) = dice.pick(&valid) else { return Vec::new() };
    let rivals: Vec<_> = weighted.iter().map(|(rival, _)| *rival).filter(|rival| competes(model, step, *rival)).collect();
    std::iter::once(step).chain(dice.pick(&rivals).copied().filter(|_| dice.one_in(3))).collect()
}

/// Whether `step` decides if `rival` is valid, or the reverse. A rival is a single entry, so it comes wholly before or after.
fn competes(model: &Model, step: Step, rival: Step) -> bool {
    let decides = |one: Step, other: Step| model.validity(other) != model.after(one).validity(other);
    matches!(rival, Step::Cast(_) | Step::CheckIn(_) | Step::CheckOut(_))
        && rival != step
        && model.validity(rival) != Validity::Moot
        && (decides(step, rival) || decides(rival, step))
}

/// Lists the steps that can be put into a request now, each with the odds that it is chosen if it is valid.
fn candidates(model: &Model) -> Vec<(Step, usize)> {
    let Some(phase) = model.phase() else { return vec![(Step::Create, 1)] };
    let mut steps = vec![(Step::Enrol, 1), (Step::Announce, 1), (Step::Open, 30)];
    if phase != Phase::Draft {
        steps.extend([(Step::EnrolLate, 0), (Step::Cancel, 1)]);
    }
    if model.kind == Kind::Meeting {
        steps.extend(in_meeting(model));
    } else {
        steps.extend([(Step::Close, 1 + 4 * model.facts.ballots.len()), (Step::PublishResult, 6)]);
        // A draft has no key to seal a ballot with.
        steps.extend(ballots(None).filter(|_| phase != Phase::Draft));
    }
    steps
}

fn in_meeting(model: &Model) -> Vec<(Step, usize)> {
    let (votes, is_quorate) = (model.facts.votes.len(), model.facts.present.len() >= QUORUM);
    let (goes_on, ends) = if votes < VOTES { (40, 0) } else { (0, 60) };
    let mut steps = vec![(Step::OpenVote, goes_on), (Step::Close, ends)];
    for voter in 0..VOTERS {
        steps.extend([(Step::CheckIn(voter), if is_quorate { 4 } else { 25 }), (Step::CheckOut(voter), 4)]);
    }
    if let Some(last) = votes.checked_sub(1) {
        steps.extend([(Step::CloseVote(last), 25), (Step::RepeatVote(last), goes_on)]);
        steps.extend(ballots(Some(last)));
    }
    steps
}

fn ballots(vote: Option<usize>) -> impl Iterator<Item = (Step, usize)> {
    let marks = (0..VOTERS).flat_map(|voter| [(voter, 0), (voter, 1)]).chain([(VOTERS, 0)]);
    marks.map(move |(voter, option)| (Step::Cast(Mark { vote, voter, option }), 6))
}

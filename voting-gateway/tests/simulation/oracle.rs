//! Compares the answers and the ledger with the model.

use super::model::{Facts, Model, Step, Validity};

/// What an attempt has told its sender.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Answer {
    Done,
    Refused,
    /// It was lost, or said to ask again.
    Unknown,
}

/// A step, and the answers to all attempts at it.
#[derive(Debug, Clone)]
pub(super) struct Exchange {
    pub(super) step: Step,
    /// Whether a gateway can tell that the attempts are one request: by their key, or by their ballot.
    pub(super) is_one_request: bool,
    pub(super) answers: Vec<Answer>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Violation {
    RefusedButRecorded,
    ValidButRefused,
    InvalidButAccepted,
    AcceptedButNotRecorded,
    /// The ledger has changed although nothing valid was asked for, or by more than that.
    FurtherStep,
    /// A gateway has reported an internal error.
    InternalError,
    /// The story has not come to an end.
    Stall,
}

impl Exchange {
    fn has(&self, answer: Answer) -> bool {
        self.answers.contains(&answer)
    }

    /// Whether the sender must conclude that the step was not taken. Among separate requests, one may lose to another.
    fn is_refused(&self) -> bool {
        self.has(Answer::Refused) && (self.is_one_request || !self.has(Answer::Done) && !self.has(Answer::Unknown))
    }
}

/// Judges one step, or two that were taken at the same time and may have had either order. Returns the model after them.
pub(super) fn judge(before: &Model, exchanges: &[Exchange], ledger: &Facts) -> Result<Model, Violation> {
    in_order(before, exchanges.iter(), ledger)
        .or_else(|first| in_order(before, exchanges.iter().rev(), ledger).map_err(|second| first.min(second)))
}

fn in_order<'a>(before: &Model, exchanges: impl Iterator<Item = &'a Exchange>, ledger: &Facts) -> Result<Model, Violation> {
    let (mut model, mut is_valid_refused) = (before.clone(), false);
    for exchange in exchanges {
        match model.validity(exchange.step) {
            Validity::Valid => is_valid_refused |= exchange.is_refused(),
            Validity::Invalid if exchange.has(Answer::Done) => return Err(Violation::InvalidButAccepted),
            Validity::Invalid | Validity::Moot => {}
        }
        model = model.after(exchange.step);
    }
    match (is_valid_refused, *ledger == model.facts) {
        (false, true) => Ok(model),
        (true, true) => Err(Violation::RefusedButRecorded),
        (true, false) => Err(Violation::ValidButRefused),
        (false, false) if *ledger == before.facts => Err(Violation::AcceptedButNotRecorded),
        (false, false) => Err(Violation::FurtherStep),
    }
}

/// Judges the repetition of a step that has succeeded earlier in the story.
pub(super) fn judge_repetition(model: &Model, repetition: &Exchange, ledger: &Facts) -> Result<(), Violation> {
    if repetition.is_one_request && repetition.has(Answer::Refused) {
        return Err(Violation::RefusedButRecorded);
    }
    if *ledger == model.facts { Ok(()) } else { Err(Violation::FurtherStep) }
}

/// Judges the ledger once nothing is under way. What it has gained since the last step can only be something that was refused.
pub(super) fn judge_end(model: &Model, ledger: &Facts) -> Result<(), Violation> {
    if *ledger == model.facts { Ok(()) } else { Err(Violation::RefusedButRecorded) }
}

#[test]
fn the_oracle_reports_each_planted_fault() {
    use Answer::{Done, Refused, Unknown};
    use Violation::{AcceptedButNotRecorded, FurtherStep, InvalidButAccepted, RefusedButRecorded, ValidButRefused};

    use super::model::{Kind, Mark};

    let ballot = |voter| Step::Cast(Mark { vote: None, voter, option: 0 });
    let story = [Step::Create, Step::Enrol, Step::Announce, Step::Open, ballot(0)];
    let open = story.into_iter().fold(Model::new(Kind::Secret), |model, step| model.after(step));
    let held = open.after(Step::Close);
    let published = held.after(Step::PublishResult);
    let keyed = |step, answers: &[Answer]| Exchange { step, is_one_request: true, answers: answers.to_vec() };
    let keyless = |step, answers: &[Answer]| Exchange { is_one_request: false, ..keyed(step, answers) };
    let late = open.after(ballot(1)).after(Step::Close);
    for (exchanges, ledger, expected) in [
        (vec![keyed(Step::Close, &[Unknown, Done])], &held, None),
        (vec![keyed(Step::Close, &[Unknown, Refused])], &held, Some(RefusedButRecorded)),
        (vec![keyless(Step::Close, &[Done, Refused])], &held, None),
        (vec![keyless(Step::Close, &[Refused, Refused])], &held, Some(RefusedButRecorded)),
        (vec![keyed(Step::Close, &[Refused])], &open, Some(ValidButRefused)),
        (vec![keyed(Step::Close, &[Done])], &open, Some(AcceptedButNotRecorded)),
        (vec![keyed(Step::Close, &[Done, Done])], &published, Some(FurtherStep)),
        (vec![keyed(Step::PublishResult, &[Done])], &open, Some(InvalidButAccepted)),
        (vec![keyed(Step::Close, &[Done]), keyed(ballot(1), &[Done])], &late, None),
        (vec![keyed(Step::Close, &[Done]), keyed(ballot(1), &[Refused])], &held, None),
        (vec![keyed(Step::Close, &[Done]), keyed(ballot(1), &[Refused])], &late, Some(RefusedButRecorded)),
    ] {
        assert_eq!(judge(&open, &exchanges, &ledger.facts).err(), expected, "{exchanges:?}");
    }
    assert_eq!(judge_repetition(&held, &keyed(Step::Close, &[Done]), &published.facts), Err(FurtherStep));
    assert_eq!(judge_repetition(&held, &keyed(Step::Close, &[Refused]), &held.facts), Err(RefusedButRecorded));
    assert_eq!(judge_end(&held, &late.facts), Err(RefusedButRecorded));
}

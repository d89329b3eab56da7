//! A question has one outcome, which every record leads with. Limits and *one office* hold over all the rounds behind it.

use std::collections::BTreeMap;

use voting_client::api::{OutcomeVerdict, OutcomeWait, QuestionOutcome};

use crate::fault::{Checked, ensure};
use crate::model::standing::Verdict;
use crate::model::{Model, Phase, Session};
use crate::story::own_rules::FIRST_SEAT;
use crate::story::{Name, Question};

const HEADING: &str = "Outcome";
/// No story has more bytes between that word and the outcome itself.
const LONGEST_TITLE: usize = 60;

/// Checks the outcomes of some questions of an item.
pub(crate) fn check(record: &str, outcomes: &[QuestionOutcome], model: &Model<'_>, item: usize, asked: &[Question]) -> Checked {
    // The server may have cancelled such a round by itself.
    if model.votes[item].phase == Phase::Closed {
        return Ok(());
    }
    ensure!(outcomes.len() == asked.len(), AQuestionHasOneOutcome, "The {record} has the outcomes {outcomes:?}.");
    for (outcome, question) in outcomes.iter().zip(asked) {
        let first = model.story.agenda[item].questions.iter().find(|first| first.title == question.title).unwrap();
        check_rules(outcome, model, item, first)?;
        check_is_the_models(record, outcome, model, item, first)?;
        check_summary(outcome, first)?;
    }
    Ok(())
}

fn check_is_the_models(record: &str, outcome: &QuestionOutcome, model: &Model<'_>, item: usize, question: &Question) -> Checked {
    let title = question.title;
    let mut standing = model.standing_on(item, title);
    if outcome.awaits == Some(OutcomeWait::CastingVote) {
        let may_be_cast = model.story.procedure.has_casting_vote && model.session != Session::Over;
        ensure!(may_be_cast, AQuestionHasOneOutcome, "“{title}” awaits a casting vote that cannot be given.");
        if matches!(standing.verdict, Verdict::Rejected | Verdict::Nobody) {
            standing.verdict = Verdict::Undecided;
        }
    }
    let verdict = match outcome.verdict {
        OutcomeVerdict::Carried => Verdict::Carried,
        OutcomeVerdict::Rejected => Verdict::Rejected,
        OutcomeVerdict::Elected => Verdict::Elected,
        OutcomeVerdict::Answered => Verdict::Answered,
        OutcomeVerdict::Nobody => Verdict::Nobody,
        _ => Verdict::Undecided,
    };
    let winners: BTreeMap<_, _> = outcome.winners.iter().map(|winner| (winner.name.clone(), winner.seats)).collect();
    let expected: BTreeMap<_, _> = standing.winners.iter().map(|(name, seats)| (model.spelling(title, name), *seats)).collect();
    ensure!(
        verdict == standing.verdict && winners == expected,
        AQuestionHasOneOutcome,
        "The {record} should have {:?} and {expected:?} for “{title}”, but has\n  {outcome:?}.",
        standing.verdict
    );
    Ok(())
}

/// However the seats were filled, none is given twice, no maximum is broken, and nobody has a second office.
fn check_rules(outcome: &QuestionOutcome, model: &Model<'_>, item: usize, question: &Question) -> Checked {
    let title = question.title;
    let has_won = |person: &Name| outcome.winners.iter().any(|winner| winner.name.starts_with(person));
    let people: Vec<Name> = question.people().into_iter().filter(has_won).collect();
    let seats: u16 = outcome.winners.iter().map(|winner| winner.seats).sum();
    let first_seats = outcome.winners.iter().filter(|winner| winner.seat.as_deref() == Some(FIRST_SEAT)).count();
    let fit = seats <= question.seats && first_seats <= 1 && !people.iter().any(|name| question.own.keep_apart(name, &people));
    ensure!(fit, LimitsHoldAcrossRounds, "“{title}” has the winners {:?}.", outcome.winners);
    let holders = model.offices_against(item, title, &[]).holders;
    let twice = people.iter().find(|person| holders.contains(person));
    ensure!(twice.is_none(), LimitsHoldAcrossRounds, "{twice:?} has won “{title}” and another office.");
    Ok(())
}

/// The sentences say what the fields do.
fn check_summary(outcome: &QuestionOutcome, question: &Question) -> Checked {
    let summary = outcome.summary_in("en");
    let has_won = |name: &str| outcome.winners.iter().any(|winner| winner.name.starts_with(name));
    let names_the_winners = question.people().into_iter().all(|name| summary.contains(name) == has_won(name));
    let words = summary.to_lowercase();
    let has_verdict = [("carried", OutcomeVerdict::Carried), ("rejected", OutcomeVerdict::Rejected)]
        .into_iter()
        .all(|(word, verdict)| words.contains(word) == (outcome.verdict == verdict));
    ensure!(names_the_winners && has_verdict, AQuestionHasOneOutcome, "“{summary}” is said of {outcome:?}.");
    Ok(())
}

/// Checks that a record states an outcome under its own heading, if more than one step has led to it. Returns the text without that,
/// because what follows is about single rounds.
pub(crate) fn without_lead(record: &str, text: &str, outcome: &QuestionOutcome, is_due: bool) -> Checked<String> {
    if !outcome.has_history {
        return Ok(text.to_owned());
    }
    let summary = outcome.summary_in("en");
    for (start, _) in text.match_indices(HEADING) {
        let Some((heading, rest)) = text[start..].split_once(summary) else { continue };
        if heading.trim() == HEADING
            || (heading.len() <= LONGEST_TITLE && heading.matches('“').count() == heading.matches('”').count())
        {
            return Ok(format!("{}{rest}", &text[..start]));
        }
    }
    // In a mail, a sole ballot begins with the outcome itself.
    let ballots = outcome.rounds.iter().filter(|round| round.is_ballot() && round.counted.is_some()).count();
    let is_stated = record == "mail" && ballots <= 1 && text.contains(summary);
    ensure!(is_stated || !is_due, AQuestionHasOneOutcome, "The {record} should lead with “{summary}”:\n  {text}");
    Ok(text.to_owned())
}

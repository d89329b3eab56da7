//! Compares a result with the model's, and with itself.

use std::collections::BTreeMap;

use voting_client::api::{MajorityComparison, MajorityOf, OptionAccount, OptionMark, PlainVerdict, ResultAccount, TieEnding};

use super::own_rules;
use crate::fault::{Checked, ensure};
use crate::model::count::{Decision, Outcome};
use crate::model::standing::Tally;
use crate::stage::Counted;
use crate::story::{FOR, Name, Question, REOPEN};

/// Returns what each question gave.
pub(crate) fn check(counted: &Counted<'_>) -> Checked<Vec<Tally>> {
    let (model, vote) = (&counted.model, &counted.model.votes[counted.item]);
    ensure!(counted.accounts.len() == vote.rules.questions.len(), TheResultIsTheModels, "The result lacks a question.");
    let mut tallies = Vec::new();
    for (place, (account, question)) in counted.accounts.iter().zip(&vote.rules.questions).enumerate() {
        check_consistency(account)?;
        own_rules::check_account(account)?;
        let struck = vote.struck.iter().filter(|who| model.may_answer(question, **who)).count() as u64;
        ensure!(
            account.struck.unwrap_or(0) == struck,
            AStruckBallotCountsNowhere,
            "{:?} are struck, not {struck}.",
            account.struck
        );
        let (title, decimals) = (question.title, if question.is_by_head { 0 } else { model.decimals });
        ensure!(account.decimals == decimals, TheResultIsTheModels, "“{title}” has {} decimals, not {decimals}.", account.decimals);
        let mut expected = model.outcome(vote, place, counted.lot);
        // A run-off has no rules if none of them is about anybody who is left.
        expected.effects = expected.effects.filter(|_| account.rules.is_some() || vote.round == 1);
        let figures = |figure: fn(&OptionAccount) -> u64| -> BTreeMap<Name, u64> {
            let standing = account.options.iter().filter(|option| option.mark != Some(OptionMark::Withdrawn));
            standing.map(|option| (name_in(question, &option.name), figure(option))).collect()
        };
        let found = Outcome {
            entitled: account.entitled.voters,
            ballots: account.ballots,
            weight: account.weight,
            invalid: account.invalid,
            blank: expected.blank.map(|_| account.blank),
            sums: expected.sums.as_ref().map(|_| figures(|option| option.votes)),
            against: expected.against.as_ref().map(|_| figures(|option| option.against.unwrap_or(u64::MAX))),
            decision: expected.decision.as_ref().map(|_| decision_of(account, question)),
            effects: expected.effects.as_ref().map(|_| own_rules::effects_of(account)),
        };
        ensure!(found == expected, TheResultIsTheModels, "The result of “{title}” is\n  {found:?}, but should be\n  {expected:?}.");
        let mut people = if question.own.has_people { question.people() } else { Vec::new() };
        people.retain(|person| account.winner_names().iter().any(|winner| winner == person));
        tallies.push(Tally { decision: decision_of(account, question), people, has_ballots: account.ballots > 0 });
    }
    let is_right = model.must_be_held(vote).is_none_or(|must| must == counted.is_held);
    ensure!(
        is_right,
        RevealingFiguresAreHeld,
        "The figures are {}.",
        if counted.is_held { "held for no reason" } else { "published at once" }
    );
    Ok(tallies)
}

fn check_consistency(account: &ResultAccount) -> Checked {
    let (ballots, entitled) = (account.ballots, account.entitled);
    let is_within = ballots <= entitled.voters && entitled.weight.is_none_or(|weight| account.weight <= weight);
    ensure!(is_within, NobodyCountsTwice, "{ballots} ballots weigh {}, and the entitled are {entitled:?}.", account.weight);
    if account.verdict != PlainVerdict::Carried {
        return Ok(());
    }
    let (in_favour, against) = (account.options[0].votes, account.options[1].votes);
    let has_won_tie = in_favour == against && account.tied(TieEnding::Person).next().is_some();
    let is_enough = account.majority.map_or(in_favour > against || has_won_tie, |majority| {
        let base = match majority.rule.base {
            MajorityOf::Cast => in_favour + against,
            MajorityOf::WithAbstentions => in_favour + against + account.blank,
            _ => account.roll.weight.unwrap_or(u64::MAX >> 16),
        };
        let (has, needs) = (in_favour * u64::from(majority.rule.denominator), base * u64::from(majority.rule.numerator));
        has > needs || (has == needs && has > 0 && majority.rule.comparison == MajorityComparison::AtLeast)
    });
    ensure!(is_enough, AMotionNeedsItsMajority, "“{}” is carried by {in_favour} to {against}.", account.title);
    Ok(())
}

pub(crate) fn decision_of(account: &ResultAccount, question: &Question) -> Decision {
    match account.verdict {
        PlainVerdict::Withheld => Decision::Withheld,
        PlainVerdict::NoQuorum => Decision::NoQuorum,
        PlainVerdict::Carried => Decision::Seats([(FOR, 1)].into()),
        PlainVerdict::Elected | PlainVerdict::Vacant | PlainVerdict::Answered => {
            let seats = account.winners().map(|option| (name_in(question, &option.name), option.seats));
            Decision::Seats(seats.chain((account.vacant_seats > 0).then_some((REOPEN, account.vacant_seats))).collect())
        }
        _ => Decision::Seats(BTreeMap::new()),
    }
}

pub(crate) fn name_in(question: &Question, name: &str) -> Name {
    question.options.iter().copied().find(|option| *option == name).unwrap_or("a stranger")
}

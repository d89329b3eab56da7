//! A further round is offered exactly for an open seat, and has the right people on its ballot.

use voting_client::api::{RunOffKeep, RunOffOffer};
use voting_core::Contest;

use super::result::name_in;
use crate::fault::{Checked, ensure};
use crate::model::Model;
use crate::model::count::RunOff;
use crate::story::own_rules::is_from_the_south;
use crate::story::{Keep, Name, Question, REOPEN};

/// The ballot of a further round.
pub(crate) struct NextRound {
    pub(crate) questions: Vec<Question>,
    pub(crate) withdrawn: Vec<Vec<Name>>,
}

pub(crate) fn rule_for(keep: Keep) -> RunOffKeep {
    match keep {
        Keep::All => RunOffKeep::All,
        Keep::DropLast => RunOffKeep::DropLast,
        Keep::TopTwo => RunOffKeep::TopTwo,
    }
}

/// The offers after an item's latest round are the model's. Returns whether the first can drop the last.
pub(crate) fn check_offers(model: &Model<'_>, item: usize, offers: &[RunOffOffer]) -> Checked<bool> {
    let run_offs = model.run_offs(item);
    let found: Vec<_> = offers.iter().map(|offer| (usize::from(offer.contest), offer.seats)).collect();
    let expected: Vec<_> = run_offs.iter().map(|run_off| (run_off.place, run_off.question.seats)).collect();
    ensure!(found == expected, ARunOffIsFair, "The offers are\n  {offers:?}, but should be\n  {run_offs:?}.");
    for (offer, run_off) in offers.iter().zip(&run_offs) {
        let question = &run_off.question;
        for keep in [Keep::All, Keep::DropLast, Keep::TopTwo] {
            // A choice that leaves nobody out is not listed.
            let choice = offer.choices.iter().find(|choice| choice.keep == rule_for(keep));
            let options: Vec<Name> = match choice {
                Some(choice) => choice.options.iter().map(|name| name_before_corrections(model, question, name)).collect(),
                None if keep == Keep::All => Vec::new(),
                None => question.options.clone(),
            };
            check_options(run_off, keep, &options)?;
        }
    }
    Ok(offers.first().is_some_and(|offer| offer.choices.iter().any(|choice| choice.keep == RunOffKeep::DropLast)))
}

fn name_before_corrections(model: &Model<'_>, question: &Question, name: &str) -> Name {
    let corrected = question.options.iter().copied().find(|option| model.spelling(question.title, option) == name);
    corrected.unwrap_or_else(|| name_in(question, name))
}

fn check_options(run_off: &RunOff, keep: Keep, options: &[Name]) -> Checked {
    let question = &run_off.question;
    if run_off.is_ordered() || keep == Keep::All {
        let expected = run_off.options(keep).unwrap_or_else(|| question.options.clone());
        ensure!(options == expected, ARunOffIsFair, "{keep:?} keeps {options:?}, not {expected:?}, of {run_off:?}.");
        return Ok(());
    }
    let dropped: Vec<Name> = question.options.iter().copied().filter(|name| !options.contains(name)).collect();
    let leaves_a_choice = options.iter().filter(|name| **name != REOPEN).count() > usize::from(question.seats);
    let is_fair = options.len() + dropped.len() == question.options.len() && !dropped.contains(&REOPEN);
    ensure!(is_fair && (dropped.is_empty() || leaves_a_choice), ARunOffIsFair, "{keep:?} keeps {options:?} of {run_off:?}.");
    let has_south = |names: &[Name]| names.iter().any(|name| is_from_the_south(name));
    let is_out_of_reach = question.own.minimum.is_some() && !has_south(&question.own.sitting) && !has_south(options);
    ensure!(!is_out_of_reach || !has_south(&dropped), LimitsHoldAcrossRounds, "None of {options:?} can meet the minimum.");
    Ok(())
}

/// Checks the ballot of a run-off.
pub(crate) fn check(run_off: &RunOff, keep: Keep, contests: &[Contest]) -> Checked<NextRound> {
    let question = &run_off.question;
    let is_right =
        |contest: &Contest| contest.title == question.title && contest.seats == question.seats && contest.withdrawn.is_empty();
    ensure!(contests.len() == 1 && is_right(&contests[0]), ARunOffIsFair, "The run-off asks {contests:?}, not {question:?}.");
    let options: Vec<Name> = contests[0].options.iter().map(|option| name_in(question, &option.name)).collect();
    check_options(run_off, keep, &options)?;
    Ok(NextRound { questions: vec![run_off.among(options)], withdrawn: vec![Vec::new()] })
}

/// Checks the ballot of a repeat or a replacement against an item's latest one.
pub(crate) fn check_repeat(model: &Model<'_>, item: usize, contests: &[Contest]) -> Checked<NextRound> {
    let earlier = &model.votes[item];
    let mut next = NextRound { questions: Vec::new(), withdrawn: Vec::new() };
    ensure!(contests.len() == earlier.rules.questions.len(), ADerivedVoteIsUpToDate, "The next round asks {contests:?}.");
    for (contest, question) in contests.iter().zip(&earlier.rules.questions) {
        // The title of an amended motion may be its new wording, which begins with the old title.
        ensure!(contest.title.starts_with(question.title), ADerivedVoteIsUpToDate, "The next round asks “{}”.", contest.title);
        let options: Vec<_> = contest.options.iter().map(|option| name_in(question, &option.name)).collect();
        let withdrawn: Vec<_> = contest.withdrawn.iter().map(|option| options[usize::from(*option)]).collect();
        let stands = |name: &str| options.contains(&name) && !withdrawn.contains(&name);
        let has_withdrawn = |name: Name| model.withdrawals.contains(&(question.title, name));
        let is_back = options.iter().find(|name| has_withdrawn(name) && stands(name));
        ensure!(is_back.is_none(), ADerivedVoteIsUpToDate, "{is_back:?} has withdrawn, but stands again.");
        let holders = model.offices_against(item, question.title, &[]).holders;
        let is_there = |name: &Name| stands(name) || has_withdrawn(name) || holders.contains(name);
        let is_the_same = contest.seats == question.seats && question.options.iter().all(is_there);
        ensure!(is_the_same, ADerivedVoteIsUpToDate, "{options:?} stand for {} seats of “{}”.", contest.seats, contest.title);
        let mut own = question.own.clone();
        own.has_one_office &= contests.len() > 1;
        own.has_spare_seat = usize::from(contest.seats) > options.len() && (own.has_people || !question.method.is_list_method());
        next.withdrawn.push(withdrawn);
        next.questions.push(Question { options, own, ..question.clone() });
    }
    Ok(next)
}

//! What a meeting has done since a round, which a vote that follows it must keep, or say that it undoes.

use voting_api::VoteDifference;
use voting_core::election::{Charter, Phase};
use voting_core::entry::{Correction, Wording};
use voting_core::state::ElectionState;

use super::held::is_held;
use crate::agenda::{Business, Outline, office_holders_on};
use crate::current_charter::is_withdrawn_for_office;
use crate::elections::derive::{carried_corrections, difference, in_every_language, listed, number_of};

/// Marks as withdrawn whoever has withdrawn in another round. `charter` has the questions and the options of `earlier`.
pub(super) fn with_all_withdrawals(outline: &Outline<'_>, earlier: &ElectionState, mut charter: Charter) -> Charter {
    let Some(business) = business_of(outline, earlier) else { return charter };
    for (at, contest) in (0_u16..).zip(&mut charter.definition.contests) {
        contest.withdrawn.extend(business.withdrawn_in_past_rounds(earlier, at));
        contest.withdrawn.sort_unstable();
        contest.withdrawn.dedup();
    }
    charter
}

/// Returns the corrections that a vote needs if it follows `earlier`: that round's, and those of the rounds since.
pub(super) fn all_corrections(outline: &Outline<'_>, earlier: &ElectionState, charter: &Charter) -> Vec<Correction> {
    let mut corrections = carried_corrections(earlier, charter);
    let Some(business) = business_of(outline, earlier) else { return corrections };
    for later in business.votes.iter().skip_while(|vote| vote.id() != earlier.id()).skip(1) {
        if later.id() == charter.definition.id {
            continue;
        }
        for correction in carried_corrections(later, charter) {
            corrections.retain(|older| older.place() != correction.place());
            corrections.push(correction);
        }
    }
    corrections
}

/// Says what is lost if all of `earlier` is put again as `repeat`, and who is back in it. It uses only what is public.
pub(super) fn undone_by_repeat(outline: &Outline<'_>, earlier: &ElectionState, repeat: &Charter) -> Vec<VoteDifference> {
    let mut sentences = Vec::new();
    if earlier.phase() != Phase::Cancelled {
        sentences.push(difference("result-change-superseded", &[]));
        sentences.extend(lost_wins(outline, earlier));
    }
    if is_held(earlier) && earlier.definition().contests.iter().any(|contest| contest.seats > 1) {
        sentences.push(difference("result-change-held", &[]));
    }
    let still_barred = office_holders_on(outline.state, repeat);
    for withdrawal in earlier.withdrawals() {
        let question = withdrawal.contest;
        let option = withdrawal.option;
        let is_barred = still_barred.iter().any(|(at, barred)| *at == question && barred.candidate.option == Some(option));
        if is_withdrawn_for_office(earlier, question, option) && !is_barred {
            let name = earlier.wording(&Wording::Option { question, option }).unwrap_or_default();
            sentences.push(difference("result-change-out-of-office", &[("name", name)]));
        }
    }
    sentences
}

/// Names those who have won in `earlier`, or in a round that rests on it.
fn lost_wins(outline: &Outline<'_>, earlier: &ElectionState) -> Vec<VoteDifference> {
    let Some((item, None)) = outline.find(earlier.id().into()) else { return Vec::new() };
    let id = earlier.id().to_string();
    let mut sentences = Vec::new();
    for outcome in outline.outcomes(item, &[]) {
        let Some(first) = outcome.rounds.iter().position(|round| round.vote.as_ref() == Some(&id)) else { continue };
        let winners = outcome.winners.iter().filter(|winner| usize::from(winner.round) >= first);
        let names: Vec<&str> = winners.map(|winner| winner.name.as_str()).collect();
        if !names.is_empty() {
            sentences.push(in_every_language(|language| {
                let number = number_of(names.len());
                let names = listed(&names, language);
                language.say("result-change-lost-win", &[("names", &names), ("title", &outcome.title), ("number", number)])
            }));
        }
    }
    sentences
}

fn business_of<'o, 'a>(outline: &'o Outline<'a>, vote: &ElectionState) -> Option<&'o Business<'a>> {
    let (item, moved) = outline.find(vote.id().into())?;
    Some(moved.map_or(&item.own, |moved| &moved.own))
}

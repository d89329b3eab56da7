//! Collects the ballots that count in one question, each with its weight. The command line and the gateway write them to files.

#[cfg(feature = "recounts")]
mod recount;

use std::io::Read;
use std::iter::repeat_n;

use voting_core::ballot::{Ballot, Selection};
use voting_core::bundle::{BundleReader, ReadBundleError, ballots_that_count};
use voting_core::count::Roll;
use voting_core::count::bylaws::BallotKind;
use voting_core::election::BallotForm;
use voting_core::state::{ElectionState, PaperContest};

#[cfg(feature = "recounts")]
pub use self::recount::{
    command, corrected_names, needs_rules, not_in_file, plain_command, roll, why_it_differs, withdrawn_from_lists,
};

/// Whether a question's secret rankings are mixed, and then decrypted one by one.
#[must_use]
pub fn is_mixed(election: &ElectionState, contest: usize) -> bool {
    election.definition().is_mixed() && is_ranked(election, contest)
}

/// Returns the online answers to a question, in the order of the ledger.
///
/// # Errors
/// If the bundle cannot be read.
pub fn cast(bundle: impl Read, election: &ElectionState, contest: usize) -> Result<Vec<(Selection, u64)>, ReadBundleError> {
    let mut chosen = Vec::new();
    let weighing = election.terms().weighing(contest);
    let take = |ballot: Ballot, weight| {
        let answer = ballot.selections.into_iter().nth(contest).filter(|selection| !selection.is_absent());
        chosen.extend(answer.map(|selection| (selection, weighing.weigh(1, weight))));
    };
    ballots_that_count(BundleReader::open(bundle)?, election, take)?;
    Ok(chosen)
}

/// Returns the rankings that the tellers have entered.
///
/// # Errors
/// The number of paper ballots, if there are only totals of them. That is so for marks and scores.
pub fn paper(election: &ElectionState, contest: usize, is_weighted: bool) -> Result<Vec<(Selection, u64)>, u64> {
    let Some(paper) = election.paper() else { return Ok(Vec::new()) };
    let counted = paper.contests().get(contest);
    let Some((_, figures)) = counted.and_then(PaperContest::agreed).filter(|_| is_ranked(election, contest)) else {
        let ballots = counted.map_or(paper.marked(), |counted| counted.turnout().voters);
        return if ballots > 0 { Err(ballots) } else { Ok(Vec::new()) };
    };
    let rankings = figures.rankings.iter().map(|(ranking, weight)| (Selection::Ranking(ranking.clone()), *weight));
    let kinds = rankings.chain([(Selection::Blank, figures.blank)]).filter(|(_, weight)| *weight > 0);
    Ok(if is_weighted { kinds.collect() } else { one_by_one(kinds) })
}

/// Returns the rankings of a mixed question, decrypted or from paper, sorted, and then its blank ballots. Each weighs 1.
#[must_use]
pub fn mixed(election: &ElectionState, contest: usize) -> Option<Vec<(Selection, u64)>> {
    let tally = election.tally()?.0.get(contest)?;
    let rankings = tally.rankings.sorted().into_iter().map(|(ranking, ballots)| (Selection::Ranking(ranking.clone()), ballots));
    Some(one_by_one(rankings.chain([(Selection::Blank, tally.blank)])))
}

/// Whether a file must keep identical ballots apart, because their weight is not their number.
#[must_use]
pub fn is_weighted(roll: Roll, chosen: &[(Selection, u64)]) -> bool {
    roll.weight.is_some_and(|weight| weight != roll.voters) || chosen.iter().any(|(_, weight)| *weight != 1)
}

/// Returns how many ballots choose a list and strike out everyone on it. A file shows them as blank.
#[must_use]
pub fn bare_lists(election: &ElectionState, contest: usize, chosen: &[(Selection, u64)]) -> usize {
    if election.terms().bylaws(contest).ballot != BallotKind::StrikeOuts {
        return 0;
    }
    chosen.iter().filter(|(selection, _)| matches!(selection, Selection::Marks(cells) if cells.len() == 1)).count()
}

fn is_ranked(election: &ElectionState, contest: usize) -> bool {
    election.rules().contests.get(contest).is_some_and(|contest| contest.method.form() == BallotForm::Ranking)
}

/// Turns selections and their numbers into ballots of weight 1.
fn one_by_one(kinds: impl Iterator<Item = (Selection, u64)>) -> Vec<(Selection, u64)> {
    kinds.flat_map(|(selection, ballots)| repeat_n((selection, 1), ballots as usize)).collect()
}

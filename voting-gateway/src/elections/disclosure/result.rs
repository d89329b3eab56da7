//! Detects results that would reveal individual votes although the ballots are sealed.
//!
//! With few ballots, each voter learns much about the others. If all ballots are alike, every vote is known. Unequal
//! [weights](crate::weights) can give votes away too. The scheduler does not publish such a result: an organiser sees it first
//! and decides.
//!
//! A meeting's votes are exempt. Many are unanimous, and the meeting cannot go on until it has heard the result.
//!
//! Each question is examined with those who answered it online. The tellers' figures are public, so paper ballots hide nobody.

use std::collections::BTreeMap;
use std::num::NonZeroUsize;
use std::sync::{Arc, LazyLock, OnceLock};

use lru::LruCache;
use parking_lot::Mutex;
use voting_core::ballot::Selection;
use voting_core::election::{Contest, Headcount, Phase};
use voting_core::ids::Digest;
use voting_core::state::ElectionState;
use voting_core::tally::ContestTally;

use crate::weights::{Exposure, Weights};

/// A result with fewer ballots than this reveals too much.
pub(crate) const MIN_ANONYMOUS_BALLOTS: u64 = 10;
/// Far more weighted results than ever wait for publication at one time.
const MAX_REMEMBERED: NonZeroUsize = NonZeroUsize::new(4_096).expect("not zero");

/// The exposure of each contest, once it is known.
type Exposures = Arc<OnceLock<Vec<Exposure>>>;

/// The results whose weights were examined. Every request, live frame and pass of the scheduler asks for them.
///
/// The key is the digest of an election's state, which determines the answer. So all gateways of a process can share this.
static EXAMINED: LazyLock<Mutex<LruCache<Digest, Exposures>>> = LazyLock::new(|| Mutex::new(LruCache::sparse(MAX_REMEMBERED)));

/// The ways in which a result would reveal individual votes.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Disclosure {
    /// The smallest number of ballots in a contest, if it is too small.
    pub(crate) few: Option<u64>,
    /// Indices of the contests with too few ballots, unless all have as few.
    pub(crate) few_in: Vec<u16>,
    /// Indices of the contests in which all ballots are alike.
    pub(crate) alike: Vec<u16>,
    /// Indices of the contests in which the weights reveal a vote.
    pub(crate) weights: Vec<u16>,
    /// Indices of the contests for which that could not be ruled out.
    pub(crate) weights_undecided: Vec<u16>,
}

impl Disclosure {
    /// Examines a sealed election between decryption and publication. Returns `None` at other times, or if nothing is revealed.
    pub(crate) fn of(election: &ElectionState) -> Option<Self> {
        let definition = election.definition();
        if definition.secrecy.trustees().is_none()
            || election.meeting_id().is_some()
            || !matches!(election.phase(), Phase::Closed | Phase::Tallied)
        {
            return None;
        }
        let tallies = election.tally()?.0.iter().zip(&definition.contests).enumerate();
        let decrypted = tallies.filter(|(at, _)| !election.has_unopened_ballots(*at));
        let answers: Vec<_> = decrypted.map(|(at, (tally, rules))| Answers::online(election, at, rules, tally)).collect();
        let contests = |wanted: &dyn Fn(&Answers<'_>) -> bool| -> Vec<u16> {
            answers.iter().filter(|answers| wanted(answers)).map(|answers| answers.contest as u16).collect()
        };
        let is_few = |answers: &Answers<'_>| (1..MIN_ANONYMOUS_BALLOTS).contains(&answers.tally.ballots);
        let few = answers.iter().filter(|answers| is_few(answers)).map(|answers| answers.tally.ballots).min();
        let few_in = if answers.iter().all(|answers| Some(answers.tally.ballots) == few) { Vec::new() } else { contests(&is_few) };
        let exposures = exposures(election, &answers);
        let with = |wanted| contests(&|answers| exposures.get(answers.contest) == Some(&wanted));
        let alike = contests(&|answers| are_alike(answers.rules, &answers.tally));
        let found = Self { few, few_in, alike, weights: with(Exposure::Revealed), weights_undecided: with(Exposure::Undecided) };
        Some(found).filter(|found| *found != Self::default())
    }
}

/// The sums of one contest's sealed ballots.
struct Answers<'a> {
    contest: usize,
    rules: &'a Contest,
    tally: ContestTally,
}

impl<'a> Answers<'a> {
    /// Takes the paper ballots out of a contest's tally.
    fn online(election: &ElectionState, contest: usize, rules: &'a Contest, all: &ContestTally) -> Self {
        let ContestTally { ballots, weight, blank, .. } = *all;
        let mut tally = ContestTally { ballots, weight, blank, options: all.options.clone(), ..ContestTally::default() };
        if let Some((_, figures)) = election.paper().and_then(|paper| paper.contests().get(contest)?.agreed()) {
            let mut ranked = ContestTally::new(rules);
            for (ranking, weight) in &figures.rankings {
                let _ = ranked.add(rules, &Selection::Ranking(ranking.clone()), *weight); // the ledger has added the same
            }
            let on_paper = if figures.votes.is_empty() { &ranked.options } else { &figures.votes };
            tally.options.iter_mut().zip(on_paper).for_each(|(votes, on_paper)| *votes = votes.saturating_sub(*on_paper));
            let Headcount { voters, weight } = election.turnout_of(contest);
            (tally.ballots, tally.weight, tally.blank) = (voters, weight, blank.saturating_sub(figures.blank));
        }
        Self { contest, rules, tally }
    }
}

/// Returns what the weights tell about each contest of the election.
fn exposures(election: &ElectionState, answers: &[Answers<'_>]) -> Vec<Exposure> {
    // Weighted contests with the same audience have the same weights.
    let mut by_audience: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for answers in answers.iter().filter(|answers| answers.tally.weight != answers.tally.ballots) {
        by_audience.entry(election.terms().question(answers.contest).audience).or_default().push(answers);
    }
    if by_audience.is_empty() {
        return Vec::new();
    }
    remembered(election.digest(), || {
        let mut exposures = vec![Exposure::Hidden; election.definition().contests.len()];
        for same in by_audience.values() {
            let weights: Weights = same.iter().take(1).flat_map(|first| election.counted_weights_in(first.contest)).collect();
            let (rules, tallies): (Vec<_>, Vec<_>) =
                same.iter().map(|answers| (answers.rules.clone(), answers.tally.clone())).unzip();
            for (answers, exposure) in same.iter().zip(weights.in_result(&rules, &tallies)) {
                exposures[answers.contest] = exposure;
            }
        }
        exposures
    })
}

/// Calls `examine` once for each state, even if several callers ask at the same time.
fn remembered(state: Digest, examine: impl FnOnce() -> Vec<Exposure>) -> Vec<Exposure> {
    let known = Arc::clone(EXAMINED.lock().get_or_insert(state, Exposures::default));
    known.get_or_init(examine).clone()
}

/// Whether each option got either the maximum or nothing from all ballots.
fn are_alike(rules: &Contest, tally: &ContestTally) -> bool {
    let highest = tally.weight.saturating_mul(u64::from(rules.max_score.max(1)));
    let is_common = |total: u64, most: u64| total == 0 || total == most;
    tally.ballots > 1 && is_common(tally.blank, tally.weight) && tally.options.iter().all(|total| is_common(*total, highest))
}

#[cfg(test)]
mod tests {
    use voting_core::election::CountMethodId;

    use super::*;

    #[test]
    fn the_weights_of_a_result_are_examined_once() {
        let state = |name: &str| Digest::of_parts("test", &[name.as_bytes()]);
        assert_eq!(remembered(state("one"), || vec![Exposure::Revealed]), [Exposure::Revealed]);
        assert_eq!(remembered(state("other"), || vec![Exposure::Hidden]), [Exposure::Hidden]);
        assert_eq!(remembered(state("one"), || panic!("it was examined before")), [Exposure::Revealed]);
    }

    #[test]
    fn ballots_are_alike_where_every_sum_is_all_or_nothing() {
        let tally = |options: &[u64], blank| ContestTally {
            options: options.to_vec(),
            ballots: 20,
            weight: 25,
            blank,
            ..ContestTally::default()
        };
        let marks = Contest::new("Who?", CountMethodId::Approval, ["Ada", "Bob"]);
        assert!(
            are_alike(&marks, &tally(&[25, 0], 0))
                && are_alike(&marks, &tally(&[25, 25], 0))
                && are_alike(&marks, &tally(&[0, 0], 25))
        );
        assert!(!are_alike(&marks, &tally(&[24, 1], 0)) && !are_alike(&marks, &tally(&[24, 0], 1)));
        let scores = Contest::new("Which?", CountMethodId::Score, ["Ada", "Bob"]);
        assert!(are_alike(&scores, &tally(&[125, 0], 0)) && !are_alike(&scores, &tally(&[25, 0], 0)));
        assert!(!are_alike(&marks, &ContestTally { ballots: 1, ..tally(&[25, 0], 0) }), "one ballot is few, and like no other");
    }
}

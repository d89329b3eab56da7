//! Detects results that would reveal individual votes although the ballots are sealed.
//!
//! With few ballots, each voter learns much about the others. If all ballots are alike, every vote is known. The scheduler does
//! not publish such a result: an organiser sees it first and decides.

use voting_core::election::{Contest, Phase};
use voting_core::state::ElectionState;
use voting_core::tally::ContestTally;

/// A result with fewer ballots than this reveals too much.
const MIN_ANONYMOUS_BALLOTS: u64 = 10;

/// The ways in which a result would reveal individual votes.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(crate) struct Disclosure {
    /// The number of ballots, if it is too small.
    pub(crate) few: Option<u64>,
    /// Indices of the contests in which all ballots are alike.
    pub(crate) alike: Vec<u16>,
}

impl Disclosure {
    /// Examines a sealed election between decryption and publication. Returns `None` at other times, or if nothing is revealed.
    pub(crate) fn of(election: &ElectionState) -> Option<Self> {
        let definition = election.definition();
        if definition.secrecy.trustees().is_none() || !matches!(election.phase(), Phase::Closed | Phase::Tallied) {
            return None;
        }
        let contests = &election.tally()?.0;
        let few =
            contests.iter().map(|contest| contest.ballots).max().filter(|ballots| (1..MIN_ANONYMOUS_BALLOTS).contains(ballots));
        let answered = (0..).zip(definition.contests.iter().zip(contests));
        let alike = answered.filter(|(_, (rules, tally))| are_alike(rules, tally)).map(|(number, _)| number).collect();
        Some(Self { few, alike }).filter(|found| *found != Self::default())
    }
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

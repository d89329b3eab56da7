//! Finds anybody whose ballots can be picked out among decrypted rankings, because some people cast several.

use voting_core::tally::ContestTally;

use super::search::Group;
use super::{Exposure, Weights};

impl Weights {
    /// Examines the rankings of a result and their first preferences. Each weight is the number of one person's ballots, which are
    /// taken to be alike.
    pub fn as_blocs_in_rankings(&self, tally: &ContestTally) -> Exposure {
        let whole: Vec<u64> = tally.rankings.sorted().into_iter().map(|(_, count)| count).collect();
        let mut worst = Exposure::Hidden;
        for mut counts in [whole, tally.options.clone()] {
            // Those that are blank or invalid, or that put several first.
            let others = tally.weight.saturating_sub(counts.iter().sum());
            counts.push(others);
            // What everybody chose singles nobody out.
            if !counts.contains(&tally.weight) {
                worst = worst.max(exposure(&self.groups(), counts));
            }
        }
        worst
    }
}

/// Places the blocs, the largest first, among the rankings that were cast so many times.
fn exposure(blocs: &[Group], mut counts: Vec<u64>) -> Exposure {
    for &Group { weight: size, voters: people } in blocs {
        if counts.iter().filter(|count| **count >= size).count() == 1 {
            return Exposure::Revealed;
        }
        let places: u64 = counts.iter().map(|count| count / size).sum();
        if places == people {
            for count in &mut counts {
                *count %= size;
            }
        }
    }
    Exposure::Hidden
}

#[cfg(test)]
mod tests {
    use voting_core::ballot::Selection;
    use voting_core::election::{Contest, CountMethodId};
    use voting_core::ranking::Ranking;

    use super::*;

    fn is_revealed(blocs: &[u64], counts: &[u64]) -> bool {
        exposure(&blocs.iter().copied().collect::<Weights>().groups(), counts.to_vec()) == Exposure::Revealed
    }

    #[test]
    fn a_first_preference_can_be_certain_although_the_ranking_is_not() {
        let contest = Contest::new("Chair", CountMethodId::InstantRunoff, ["Ada", "Bob", "Cyd"]);
        let mut tally = ContestTally::new(&contest);
        for (ranking, times) in [([0, 1, 2], 3), ([0, 2, 1], 3), ([1, 0, 2], 1), ([2, 0, 1], 1)] {
            tally.add(&contest, &Selection::Ranking(Ranking::strict(ranking)), times).expect("a valid ranking");
        }
        assert_eq!(Weights::from_iter([3, 1, 1, 1, 1, 1]).as_blocs_in_rankings(&tally), Exposure::Revealed);
    }

    #[test]
    fn a_bloc_is_revealed_if_only_one_ranking_has_room_for_it() {
        assert!(is_revealed(&[3, 1, 1, 1], &[4, 1, 1]));
        assert!(!is_revealed(&[3, 1, 1, 1], &[3, 3]));
        assert!(!is_revealed(&[3, 1, 1, 1], &[2, 2, 2]), "the holder's ballots differ");
        assert!(!is_revealed(&[3, 3, 1, 1], &[4, 4]));
        assert!(is_revealed(&[3, 3, 1], &[3, 3, 1]), "the holders leave only one place for the other member");
        assert!(is_revealed(&[3, 3, 2], &[3, 3, 2]), "the larger blocs leave only one place");
        assert!(is_revealed(&[4, 3, 1], &[3, 2, 2, 1]), "only the larger holder's ballots need differ");
        assert!(!is_revealed(&[1, 1, 1], &[2, 1]));
    }
}

//! Finds the holder of proxies whose ballots can be picked out among rankings that were decrypted one by one.

use voting_core::tally::ContestTally;

use super::search::Group;
use super::{Exposure, Weights};

impl Weights {
    /// Examines the rankings of a result, where each weight is the number of one person's ballots, which are taken to be alike.
    pub fn as_blocs_in_rankings(&self, tally: &ContestTally) -> Exposure {
        let mut counts: Vec<u64> = tally.rankings.sorted().into_iter().map(|(_, count)| count).collect();
        counts.push(tally.blank);
        if counts.contains(&tally.weight) {
            return Exposure::Hidden;
        }
        exposure(&self.groups(), counts)
    }
}

/// Places the blocs, the largest first, among the rankings that were cast so many times.
fn exposure(blocs: &[Group], mut counts: Vec<u64>) -> Exposure {
    for &Group { weight: size, voters: people } in blocs {
        if size == 1 {
            break;
        }
        let places: u64 = counts.iter().map(|count| count / size).sum();
        if places < people {
            // Somebody has filled in their ballots differently.
            break;
        }
        if counts.iter().filter(|count| **count >= size).count() == 1 {
            return Exposure::Revealed;
        }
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
    use super::*;

    fn is_revealed(blocs: &[u64], counts: &[u64]) -> bool {
        exposure(&blocs.iter().copied().collect::<Weights>().groups(), counts.to_vec()) == Exposure::Revealed
    }

    #[test]
    fn a_bloc_is_revealed_if_only_one_ranking_has_room_for_it() {
        assert!(is_revealed(&[3, 1, 1, 1], &[4, 1, 1]));
        assert!(!is_revealed(&[3, 1, 1, 1], &[3, 3]));
        assert!(!is_revealed(&[3, 1, 1, 1], &[2, 2, 2]), "the holder's ballots differ");
        assert!(!is_revealed(&[3, 3, 1], &[4, 3]));
        assert!(is_revealed(&[3, 3, 2], &[3, 3, 2]), "the larger blocs leave only one place");
        assert!(!is_revealed(&[1, 1, 1], &[2, 1]));
    }
}

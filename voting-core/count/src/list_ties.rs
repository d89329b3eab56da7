//! Ties between lists, above all those that the number of votes breaks.
//!
//! [`Outcome::ties`] is part of every certified report, and has only the ties that needed a draw. These are derived from the rounds
//! instead, so they can be shown for any election without changing its digest.

use crate::{CountMethodId, Outcome, Step};

/// Lists with the same average.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct ListTie {
    /// Index of the first round that gives a seat for this average.
    pub round: u32,
    /// The lists with this average, ascending.
    pub options: Vec<u16>,
    /// Those that got a seat for it, in order.
    pub picked: Vec<u16>,
}

impl ListTie {
    /// Whether the seats ran out, so that another rule for ties could have given a different result.
    #[must_use]
    pub fn decides_a_seat(&self) -> bool {
        self.picked.len() < self.options.len()
    }
}

impl Outcome {
    /// Returns the ties that more votes broke, which [`Outcome::ties`] omits. `method` is that of the count.
    #[must_use]
    pub fn list_ties(&self, method: CountMethodId) -> Vec<ListTie> {
        let mut ties = self.equal_averages(method);
        ties.retain(|tie| !self.ties.iter().any(|drawn| drawn.round == tie.round && drawn.options == tie.options));
        ties
    }

    /// Returns one tie for each average that several lists shared and that won a seat, however it was broken.
    #[must_use]
    pub fn equal_averages(&self, method: CountMethodId) -> Vec<ListTie> {
        let divisor_step: u128 = match method {
            CountMethodId::Dhondt => 1,
            CountMethodId::SainteLague => 2,
            _ => return Vec::new(),
        };
        let votes_of = |list: u16| self.totals.get(usize::from(list)).map_or(0, |total| total.units);
        let seats = self.rounds.iter().filter_map(|round| match round.step {
            Step::Seat { option, votes, divisor } => Some((option, u128::from(votes), u128::from(divisor))),
            _ => None,
        });
        let seats: Vec<_> = seats.collect();
        let (mut ties, mut round) = (Vec::new(), 0);
        // Averages only fall, so the seats for one average are adjacent.
        for equal in seats.chunk_by(|(_, a, d), (_, b, e)| a * e == b * d) {
            let Some(&(_, votes, divisor)) = equal.first() else { continue };
            // A list has this average if one of the method's divisors leads to it.
            let has_average = |list: &u16| {
                let scaled = votes_of(*list).saturating_mul(divisor);
                scaled.checked_rem(votes) == Some(0) && scaled > 0 && (scaled / votes - 1).is_multiple_of(divisor_step)
            };
            let mut options: Vec<u16> = self.order.iter().copied().filter(has_average).collect();
            options.sort_unstable();
            if options.len() > 1 {
                ties.push(ListTie { round, options, picked: equal.iter().map(|(list, ..)| *list).collect() });
            }
            round += equal.len() as u32; // there are at most u16::MAX seats
        }
        ties
    }
}

#[cfg(test)]
mod tests {
    use crate::CountMethodId::{self, Dhondt, Plurality, SainteLague};
    use crate::{BallotBox, Seats, count};

    /// Each tie as its round, its lists, those that got a seat, and whether it decided one.
    fn ties(method: CountMethodId, votes: &[u64], seats: u16) -> Vec<(u32, Vec<u16>, Vec<u16>, bool)> {
        let names = ["A", "B", "C"];
        let mut ballots = BallotBox::new(names);
        names.into_iter().zip(votes).for_each(|(name, votes)| ballots.add_ranking(*votes, [name]).unwrap());
        let ties = count(ballots, method, Seats(seats)).unwrap().outcome.list_ties(method);
        ties.into_iter().map(|tie| (tie.round, tie.options.clone(), tie.picked.clone(), tie.decides_a_seat())).collect()
    }

    #[test]
    fn equal_averages_are_found_with_either_divisor() {
        assert_eq!(ties(Dhondt, &[60, 30], 2), [(1, vec![0, 1], vec![0], true)]);
        assert_eq!(ties(Dhondt, &[30, 60], 3), [(1, vec![0, 1], vec![1, 0], false)]);
        assert_eq!(ties(Dhondt, &[90, 60, 30], 5), [(3, vec![0, 1, 2], vec![0, 1], true)]);
        assert_eq!(ties(SainteLague, &[90, 30], 2), [(1, vec![0, 1], vec![0], true)]);
        assert_eq!(ties(SainteLague, &[60, 30], 2), []);
    }

    #[test]
    fn lots_and_ties_after_the_last_seat_are_left_out() {
        assert_eq!(ties(Dhondt, &[60, 60], 1), []);
        assert_eq!(ties(Dhondt, &[60, 30], 1), []);
        assert_eq!(ties(Dhondt, &[0, 0], 1), []);
        assert_eq!(ties(Plurality, &[60, 30], 2), []);
    }
}

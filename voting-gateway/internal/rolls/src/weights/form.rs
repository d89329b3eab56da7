//! What a ballot can say, as far as that narrows the ways in which its sums can come about.

use voting_core::count::bylaws::{Bound, Bylaws};
use voting_core::election::{BallotForm, Contest};
use voting_core::tally::ContestTally;

use super::search::Limits;

/// A contest's [cells](Bylaws::cells), and the bounds on their sums.
#[derive(Debug, Clone)]
pub struct Form {
    pub cells: Contest,
    bounds: Vec<Bound>,
}

impl Form {
    pub fn of(contest: &Contest, bylaws: &Bylaws) -> Self {
        Self { cells: bylaws.cells(contest).into_owned(), bounds: bylaws.all_bounds(contest) }
    }

    /// Rankings are mixed, and then decrypted one by one.
    pub fn has_sums(&self) -> bool {
        self.cells.method.form() != BallotForm::Ranking
    }

    /// Returns the sums to examine, each with its limits: all cells, and then those of each bound as a question of their own. So one
    /// candidate's yes and no are a single choice, and so are keeping and striking out somebody on a list.
    pub(super) fn questions<'a>(&'a self, tally: &'a ContestTally) -> impl Iterator<Item = (Limits, Vec<u64>)> + 'a {
        let all = limits(&self.cells);
        let of_bound = move |bound: &Bound| {
            let (mut sums, taken) = (totals(tally, &bound.plus), totals(tally, &bound.minus));
            if !taken.is_empty() {
                let rest = sum(&sums).saturating_sub(sum(&taken));
                sums = taken.into_iter().chain([rest]).collect();
            }
            (Limits { each: all.each, min: 0, max: bound.most.into() }, sums)
        };
        std::iter::once((all, tally.options.clone())).chain(self.bounds.iter().map(of_bound))
    }

    /// Whether the sums show that several ballots all say the same.
    pub fn are_alike(&self, tally: &ContestTally) -> bool {
        let times = |each: u16| tally.weight.saturating_mul(each.into());
        let is_common = |total: u64, most: u64| total == 0 || total == most;
        let mut open = (0_u16..).zip(&tally.options).filter(|(_, total)| !is_common(**total, times(self.cells.max_score.max(1))));
        // If every ballot has used up its points, the last option got whatever each had left.
        let is_the_rest = |cell: u16| {
            let is_used_up = |bound: &Bound| bound.minus.is_empty() && sum(&totals(tally, &bound.plus)) == times(bound.most);
            self.bounds.iter().any(|bound| bound.plus.contains(&cell) && is_used_up(bound))
        };
        let are_common = open.next().is_none_or(|(cell, _)| is_the_rest(cell)) && open.next().is_none();
        tally.ballots > 1 && is_common(tally.blank, tally.weight) && are_common
    }
}

pub(super) fn limits(contest: &Contest) -> Limits {
    let options = contest.options.len() as u64;
    if contest.method.form() == BallotForm::Scores {
        let each = u64::from(contest.max_score.max(1));
        return Limits { each, min: 0, max: options * each };
    }
    Limits { each: 1, min: contest.min.into(), max: contest.max.into() }
}

fn totals(tally: &ContestTally, cells: &[u16]) -> Vec<u64> {
    cells.iter().filter_map(|cell| tally.options.get(usize::from(*cell)).copied()).collect()
}

fn sum(totals: &[u64]) -> u64 {
    totals.iter().copied().fold(0, u64::saturating_add)
}

#[cfg(test)]
mod tests {
    use voting_core::count::bylaws::BallotKind;
    use voting_core::election::CountMethodId;

    use super::*;

    fn tally(options: &[u64], blank: u64) -> ContestTally {
        ContestTally { options: options.to_vec(), ballots: 20, weight: 25, blank, ..ContestTally::default() }
    }

    fn form(method: CountMethodId, bylaws: &Bylaws) -> Form {
        Form::of(&Contest::new("Who?", method, ["Ada", "Bob"]), bylaws)
    }

    #[test]
    fn ballots_are_alike_where_every_sum_is_all_or_nothing() {
        let marks = form(CountMethodId::Approval, Bylaws::none());
        assert!([tally(&[25, 0], 0), tally(&[25, 25], 0), tally(&[0, 0], 25)].iter().all(|tally| marks.are_alike(tally)));
        assert!(!marks.are_alike(&tally(&[24, 1], 0)) && !marks.are_alike(&tally(&[24, 0], 1)));
        let scores = form(CountMethodId::Score, Bylaws::none());
        assert!(scores.are_alike(&tally(&[125, 0], 0)) && !scores.are_alike(&tally(&[25, 0], 0)));
        assert!(!marks.are_alike(&ContestTally { ballots: 1, ..tally(&[25, 0], 0) }), "one ballot is few, and like no other");
    }

    #[test]
    fn points_are_alike_if_the_total_leaves_no_other_way() {
        let mut bylaws = Bylaws::default();
        bylaws.total_points = Some(7);
        let points = form(CountMethodId::Score, &bylaws);
        assert!(points.are_alike(&tally(&[125, 50], 0)));
        assert!(!points.are_alike(&tally(&[125, 49], 0)) && !points.are_alike(&tally(&[100, 75], 0)));
    }

    #[test]
    fn yes_and_no_are_one_choice_for_each_candidate() {
        let mut bylaws = Bylaws::default();
        bylaws.ballot = BallotKind::YesNo;
        let (form, tally) = (form(CountMethodId::Approval, &bylaws), tally(&[20, 3, 5, 9], 0));
        let questions: Vec<_> = form.questions(&tally).map(|(limits, sums)| (limits.max, sums)).collect();
        assert_eq!(questions, [(2, vec![20, 3, 5, 9]), (1, vec![20, 5]), (1, vec![3, 9])]);
    }
}

//! Shows a person who must decide a tie its figures, and what each choice leads to.

use super::{Counted, Question};
use crate::bylaws::FurtherMethod;
use crate::findings::{Findings, OpenTie};
use crate::{Amount, Outcome, TiePurpose};

/// The most choices that are counted ahead. Nobody compares more.
const MAX_CHOICES: usize = 20;

/// A tie for which the count waits.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TieOutlook {
    /// Who is tied, for what, and for how many places.
    pub tie: OpenTie,
    /// Those who are tied, in the order of [`OpenTie::among`].
    pub contenders: Vec<Contender>,
    /// The count up to the tie.
    pub so_far: Counted,
    /// Every possible decision, or none if there are more than twenty. [`Question::count_after`] counts any one.
    pub choices: Vec<Choice>,
}

/// An option, a list or a person in a tie.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Contender {
    /// The index that a decision uses.
    pub index: u16,
    /// The name.
    pub name: String,
    /// The votes or points at the tie. Lists can be tied with different votes.
    pub figure: Amount,
    /// What a list's votes are divided by, where that shows how the tied lists come to the same average.
    pub divisor: Option<u64>,
}

/// One way to decide a tie.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Choice {
    /// Those who are picked. In a tie for exclusion, this is who leaves the count or gives way.
    pub picked: Vec<u16>,
    /// The count after that, up to its end or to the next tie that waits.
    pub counted: Counted,
}

impl Question<'_> {
    /// Returns the tie for which the count waits, if there is one.
    #[must_use]
    pub fn tie_outlook(&self) -> Option<TieOutlook> {
        let so_far = self.count();
        let findings = so_far.findings.as_ref()?;
        let tie = findings.open_tie.clone()?;
        let mut contenders = Vec::new();
        let mut divisors = self.divisors_at(&tie, findings).into_iter().flatten();
        for &index in &tie.among {
            let name = self.bylaws.contender_name(self.contest, index)?;
            let figure = if self.bylaws.apportions(self.contest) {
                Amount::whole(self.votes_of(index, name, findings))
            } else {
                figure_at(&tie, index, &so_far.outcome)
            };
            contenders.push(Contender { index, name: name.to_owned(), figure, divisor: divisors.next() });
        }
        let ways = ways_to_decide(&tie, MAX_CHOICES).unwrap_or_default();
        let choices = ways.into_iter().map(|picked| Choice { counted: self.count_after(&tie, &picked), picked }).collect();
        Some(TieOutlook { tie, contenders, so_far, choices })
    }

    /// Counts as if a person had picked these in the tie.
    #[must_use]
    pub fn count_after(&self, tie: &OpenTie, picked: &[u16]) -> Counted {
        let decisions = [self.decisions, &[tie.decide(picked.to_vec(), "")]].concat();
        Question { decisions: &decisions, ..*self }.count()
    }

    /// Returns the next divisor of each tied list, if those explain the tie and are not all 1.
    fn divisors_at(&self, tie: &OpenTie, findings: &Findings) -> Option<Vec<u64>> {
        // Under a minimum, the tie need not be about the next seat of each list.
        let is_for_next_seat = tie.purpose == TiePurpose::Election && self.bylaws.limits.is_empty();
        if !is_for_next_seat || self.bylaws.method == Some(FurtherMethod::LargestRemainder) {
            return None;
        }
        let mut votes = Vec::new();
        let mut divisors = Vec::new();
        for &index in &tie.among {
            let list = findings.lists.get(usize::from(index)).filter(|list| list.average.is_none())?;
            votes.push(u128::from(list.votes));
            divisors.push(self.divisor_step() * u64::from(list.seats) + 1);
        }
        let are_equal = (1..votes.len()).all(|at| votes[0] * u128::from(divisors[at]) == votes[at] * u128::from(divisors[0]));
        (are_equal && divisors.iter().any(|divisor| *divisor > 1)).then_some(divisors)
    }

    /// Returns the votes of a list, or of somebody on one.
    fn votes_of(&self, contender: u16, name: &str, findings: &Findings) -> u64 {
        match findings.lists.get(usize::from(contender)) {
            Some(list) => list.votes,
            None => self.options().find(|option| self.name(*option) == name).map_or(0, |option| self.figures.sum(option)),
        }
    }
}

/// A tie for a seat can come after the last round, when the votes of those in it have long moved on.
fn figure_at(tie: &OpenTie, option: u16, outcome: &Outcome) -> Amount {
    let own = |votes: &[Amount]| votes.get(usize::from(option)).copied().unwrap_or_default();
    if tie.purpose == TiePurpose::Election {
        for round in outcome.rounds.iter().rev() {
            let votes = own(&round.votes);
            let are_equal = tie.among.iter().all(|other| round.votes.get(usize::from(*other)) == Some(&votes));
            if are_equal && votes.units > 0 && Some(votes) != round.quota {
                return votes;
            }
        }
    }
    own(&outcome.totals)
}

/// Returns every set that a decision can pick, or `None` if there are more than `most`.
pub(super) fn ways_to_decide(tie: &OpenTie, most: usize) -> Option<Vec<Vec<u16>>> {
    let places = usize::from(tie.places);
    let mut ways = vec![Vec::new()];
    for (at, &contender) in tie.among.iter().enumerate() {
        let later = tie.among.len() - at - 1;
        let mut longer = Vec::new();
        for way in ways {
            if way.len() < places {
                longer.push([way.as_slice(), &[contender]].concat());
            }
            if way.len() + later >= places {
                longer.push(way);
            }
        }
        // Each of these can be completed, so their number never falls.
        if longer.len() > most {
            return None;
        }
        ways = longer;
    }
    Some(ways)
}

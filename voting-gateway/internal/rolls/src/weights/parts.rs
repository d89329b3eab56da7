//! The parts of a contest's voters whose sums anybody can work out, once its conditions have groups or the other unit added up too.
//!
//! Voters who are in the same of those groups form a *class*. A *part* is a set of classes: everyone, a group, or what is left if one
//! part is taken from another, such as those in no group or in two.

use std::collections::{BTreeMap, BTreeSet};

use voting_api::{GroupDisclosure, GroupRisk};
use voting_core::election::{Entitlement, FurtherSum, Terms};
use voting_core::tally::ContestTally;

/// Classes, each by the bits of its groups.
type Set = BTreeSet<u32>;
/// The sets whose sums are known in one unit, each with the shares that add up to them.
type Known = BTreeMap<Set, Vec<Share>>;

/// The sum at an index of the tally, times a fraction.
#[derive(Debug, Clone, Copy)]
struct Share {
    sum: usize,
    times: i128,
    over: i128,
}

/// The voters of one class.
#[derive(Debug, Clone, Copy)]
struct Class {
    voters: u64,
    lightest: u64,
    heaviest: u64,
}

/// A contest's voters, by their groups.
pub struct Classes<'a> {
    terms: &'a Terms,
    contest: usize,
    /// The bits of the groups that are added up.
    groups: u32,
    classes: BTreeMap<u32, Class>,
}

/// Some classes whose sums are known.
pub struct Part<'a> {
    of: &'a Classes<'a>,
    set: Set,
    /// The shares of its sums by weight and by head, each with its factor. If both are known, a weight is multiplied by more than any
    /// sum of heads can be, and the head is added. One search for such a sum then has to explain both.
    by_weight: (Vec<Share>, u64),
    by_head: (Vec<Share>, u64),
}

impl<'a> Classes<'a> {
    /// Takes entitlements, each with the number of voters who have it. Returns `None` if the contest has only its own sums.
    pub fn of(terms: &'a Terms, contest: usize, voters: impl Iterator<Item = (Entitlement, u64)>) -> Option<Self> {
        let mut further = further_sums(terms, contest).peekable();
        further.peek()?;
        let of_groups = further.filter_map(|(_, sum)| sum.audience).filter(|_| terms.question(contest).audience.is_none());
        let (groups, mut classes) = (of_groups.fold(0_u32, |all, audience| all | (1 << audience)), BTreeMap::new());
        for (Entitlement { weight, audiences }, voters) in voters.filter(|(voter, _)| terms.may_answer(contest, *voter)) {
            let class = classes.entry(audiences & groups).or_insert(Class { voters: 0, lightest: weight, heaviest: weight });
            *class =
                Class { voters: class.voters + voters, lightest: class.lightest.min(weight), heaviest: class.heaviest.max(weight) };
        }
        Some(Self { terms, contest, groups, classes })
    }

    /// Returns a voter's class, if they may answer.
    pub fn class_of(&self, voter: Entitlement) -> Option<u32> {
        self.terms.may_answer(self.contest, voter).then_some(voter.audiences & self.groups)
    }

    /// Returns each class with its number of voters.
    pub fn sizes(&self) -> impl Iterator<Item = (u32, u64)> {
        self.classes.iter().map(|(bits, class)| (*bits, class.voters))
    }

    /// Names the classes that have fewer than `least` people. A class of everybody is no group.
    pub fn small(&self, people: impl Iterator<Item = (u32, u64)>, least: u64, cause: GroupRisk) -> Vec<GroupDisclosure> {
        let name = |(class, people): (u32, u64)| {
            let mut found = self.name_of(class, cause);
            found.people = Some(people);
            found
        };
        people.filter(|(_, people)| self.classes.len() > 1 && (1..least).contains(people)).map(name).collect()
    }

    /// Names one class.
    pub fn name_of(&self, class: u32, cause: GroupRisk) -> GroupDisclosure {
        self.name(&Set::from([class]), cause)
    }

    /// Returns the parts, beginning with those of the fewest classes. `each` is the most that a ballot gives one option.
    pub fn parts(&self, each: u16) -> Vec<Part<'_>> {
        let (by_head, by_weight) = self.given();
        let (by_head, by_weight) = (with_differences(&by_head), with_differences(&by_weight));
        let radix = self.radix(each);
        let part = |set: &Set| {
            let (weights, heads) = match (by_weight.get(set), by_head.get(set)) {
                (None, _) => (0, 1),
                (Some(_), None) => (1, 0),
                (Some(_), Some(_)) => radix.map_or((1, 0), |radix| (radix, 1)),
            };
            let shares = |known: &Known| known.get(set).cloned().unwrap_or_default();
            Part { of: self, set: set.clone(), by_weight: (shares(&by_weight), weights), by_head: (shares(&by_head), heads) }
        };
        let sets: BTreeSet<&Set> = by_head.keys().chain(by_weight.keys()).collect();
        let mut parts: Vec<_> = sets.into_iter().map(part).collect();
        parts.sort_by_key(|part| part.set.len());
        parts
    }

    /// Returns the sums that are decrypted, by head and by weight. Where all weigh the same, either gives the other.
    fn given(&self) -> (Known, Known) {
        let (mut by_head, mut by_weight) = (Known::new(), Known::new());
        let own = (self.contest, self.terms.sum_at(self.contest));
        for (sum, FurtherSum { audience, is_by_head, .. }) in further_sums(self.terms, self.contest).chain([own]) {
            let bit = audience.map_or(0, |audience| (1_u32 << audience) & self.groups);
            let set: Set = self.classes.keys().copied().filter(|class| class & bit == bit).collect();
            let Some(heaviest) = self.within(&set).map(|class| class.heaviest).max() else { continue };
            let (stated, other, times, over) =
                if is_by_head { (&mut by_head, &mut by_weight, heaviest, 1) } else { (&mut by_weight, &mut by_head, 1, heaviest) };
            if self.within(&set).all(|class| class.lightest == heaviest) {
                other.entry(set.clone()).or_insert_with(|| vec![Share { sum, times: times.into(), over: over.max(1).into() }]);
            }
            stated.insert(set, vec![Share { sum, times: 1, over: 1 }]);
        }
        (by_head, by_weight)
    }

    /// Returns a number above any sum of heads, unless the sums would then overflow. That takes many thousands of voters.
    fn radix(&self, each: u16) -> Option<u64> {
        let (voters, each) = (self.sizes().map(|(_, voters)| voters).sum::<u64>(), u64::from(each.max(1)));
        let weight =
            self.classes.values().fold(1_u64, |sum, class| sum.saturating_add(class.voters.saturating_mul(class.heaviest)));
        let radix = voters.checked_mul(each)?.checked_add(1)?;
        weight.checked_mul(each)?.checked_mul(radix).map(|_| radix)
    }

    fn within<'s>(&'s self, set: &'s Set) -> impl Iterator<Item = Class> + 's {
        set.iter().filter_map(|class| self.classes.get(class).copied())
    }

    fn name(&self, set: &Set, cause: GroupRisk) -> GroupDisclosure {
        let within = set.iter().fold(self.groups, |all, class| all & class);
        let is_enough = self.classes.keys().all(|class| class & within != within || set.contains(class));
        let outside = if is_enough { 0 } else { set.iter().fold(self.groups, |none, class| none & !class) };
        let names = |bits: u32| -> Vec<String> {
            let named = (0..u32::BITS).zip(self.terms.audiences()).filter(|(bit, _)| (bits >> bit) & 1 == 1);
            named.map(|(_, name)| name.clone()).collect()
        };
        GroupDisclosure::new(self.contest as u16, names(within), names(outside), cause)
    }
}

impl Part<'_> {
    pub fn is_everyone(&self) -> bool {
        self.set.len() == self.of.classes.len()
    }

    pub fn name(&self, cause: GroupRisk) -> GroupDisclosure {
        self.of.name(&self.set, cause)
    }

    /// Returns a voter's weight in [its sums](Self::tally), which is 0 if they are not in it.
    pub fn weight_of(&self, voter: Entitlement) -> u64 {
        let is_in_it = self.of.class_of(voter).is_some_and(|class| self.set.contains(&class));
        if is_in_it { voter.weight * self.by_weight.1 + self.by_head.1 } else { 0 }
    }

    /// Works out its sums from all those of the election.
    pub fn tally(&self, tallies: &[ContestTally]) -> ContestTally {
        let total = |figure: &dyn Fn(&ContestTally) -> u64| {
            let in_unit = |(shares, factor): &(Vec<Share>, u64)| {
                let value = |share: &Share| i128::from(tallies.get(share.sum).map_or(0, figure)) * share.times / share.over;
                shares.iter().map(value).sum::<i128>() * i128::from(*factor)
            };
            u64::try_from(in_unit(&self.by_weight) + in_unit(&self.by_head)).unwrap_or_default()
        };
        let cells = tallies.get(self.of.contest).map_or(0, |own| own.options.len());
        ContestTally {
            options: (0..cells).map(|cell| total(&|sums| sums.options.get(cell).copied().unwrap_or(0))).collect(),
            ballots: self.of.within(&self.set).map(|class| class.voters).sum(),
            weight: total(&|sums| sums.weight),
            blank: total(&|sums| sums.blank),
            ..ContestTally::default()
        }
    }
}

/// Returns the further sums of a contest's votes, each with its index in a tally.
fn further_sums(terms: &Terms, contest: usize) -> impl Iterator<Item = (usize, FurtherSum)> {
    (terms.all_bylaws().len()..).zip(terms.further_sums()).filter(move |(_, sum)| sum.contest == contest && sum.has_votes)
}

/// Adds the smallest sets that subtracting leaves. The first round finds those outside one group or outside all, and the second the
/// overlaps. A contest has at most 17 sums, which bounds the work.
fn with_differences(given: &Known) -> Known {
    let mut all = given.clone();
    for _ in 0..2 {
        for (inner, taken) in all.clone() {
            for (outer, shares) in given {
                let Some(mut rest) = without((outer, shares), (&inner, &taken)) else { continue };
                all.entry(rest.0.clone()).or_insert_with(|| rest.1.clone());
                for (other, taken) in given {
                    rest = without((&rest.0, &rest.1), (other, taken)).unwrap_or(rest);
                }
                all.entry(rest.0).or_insert(rest.1);
            }
        }
    }
    let sets: Vec<Set> = all.keys().cloned().collect();
    all.retain(|set, _| given.contains_key(set) || sets.iter().all(|other| other == set || !other.is_subset(set)));
    all
}

/// Takes a set from one that has all of it, and more.
fn without((outer, shares): (&Set, &[Share]), (inner, taken): (&Set, &[Share])) -> Option<(Set, Vec<Share>)> {
    let negated = taken.iter().map(|share| Share { times: -share.times, ..*share });
    (inner.len() < outer.len() && inner.is_subset(outer)).then(|| (outer - inner, shares.iter().copied().chain(negated).collect()))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::{Value, from_value, json};
    use voting_core::count::bylaws::Bylaws;
    use voting_core::election::{Contest, Question};

    use super::*;
    use crate::weights::{Exposure, Form, Weights};

    /// A voter's weight, groups and choice in a motion.
    type Cast = (u64, u32, usize);

    fn terms(conditions: &Value) -> Terms {
        let bylaws: Bylaws = from_value(json!({"conditions": conditions})).unwrap();
        Terms::default().with_questions(vec!["A".to_owned(), "B".to_owned()], vec![Question::default()]).with_bylaws(vec![bylaws])
    }

    fn voter((weight, audiences, _): &Cast) -> Entitlement {
        Entitlement { weight: *weight, audiences: *audiences }
    }

    fn added_up(ballots: &[Cast], weight: impl Fn(Entitlement) -> u64) -> (Vec<u64>, u64) {
        let mut options = vec![0; 2];
        ballots.iter().for_each(|ballot| options[ballot.2] += weight(voter(ballot)));
        (options, ballots.iter().map(voter).map(weight).sum())
    }

    fn tallies(terms: &Terms, ballots: &[Cast]) -> Vec<ContestTally> {
        let sums = (0..=terms.further_sums().count()).map(|at| added_up(ballots, |voter| terms.weight_in(at, voter)));
        sums.map(|(options, weight)| ContestTally { options, weight, ..ContestTally::default() }).collect()
    }

    /// Also checks that each part's sums are those of its voters.
    fn names(ballots: &[Cast]) -> Vec<String> {
        let terms = terms(&["A", "B"].iter().map(|group| json!({"measure": "votes", "needs": 1, "among": group})).collect());
        let classes = Classes::of(&terms, 0, ballots.iter().map(|ballot| (voter(ballot), 1))).unwrap();
        let mut names = Vec::new();
        for part in classes.parts(0) {
            let (tally, name) = (part.tally(&tallies(&terms, ballots)), part.name(GroupRisk::Alike));
            assert_eq!((tally.options, tally.weight), added_up(ballots, |voter| part.weight_of(voter)));
            names.extend((!part.is_everyone()).then(|| format!("{}-{}", name.within.concat(), name.outside.concat())));
        }
        names
    }

    #[test]
    fn subtracting_gives_those_in_no_group_and_those_in_both() {
        assert_eq!(names(&[(1, 0, 0), (5, 0, 1), (2, 1, 0), (3, 2, 1)]), ["-AB", "A-", "B-"]);
        assert_eq!(names(&[(1, 1, 0), (2, 2, 1), (4, 3, 0), (7, 3, 1)]), ["A-B", "B-A", "AB-", "A-", "B-"]);
        assert_eq!(names(&[(1, 0, 0), (2, 1, 1), (4, 2, 0), (7, 3, 1)]), ["-B", "-A", "A-", "B-"]);
    }

    #[test]
    fn heads_and_weights_together_reveal_what_neither_does_alone() {
        let terms = terms(&json!([{"measure": "votes", "needs": 1, "by": "heads"}]));
        let ballots = [(1, 0, 1), (1, 0, 1), (1, 0, 1), (3, 0, 0)];
        let (all, form) = (tallies(&terms, &ballots), [Form::of(&Contest::motion("Sell", ["For", "Against"]), Bylaws::none())]);
        assert_eq!([1, 1, 1, 3].into_iter().collect::<Weights>().in_result(&form, &all[..1]), [Exposure::Hidden]);
        let classes = Classes::of(&terms, 0, ballots.iter().map(|ballot| (voter(ballot), 1))).unwrap();
        let everyone = classes.parts(0).remove(0);
        let weights: Weights = ballots.iter().map(|ballot| everyone.weight_of(voter(ballot))).collect();
        assert_eq!(weights.in_result(&form, &[everyone.tally(&all)]), [Exposure::Revealed]);
    }
}

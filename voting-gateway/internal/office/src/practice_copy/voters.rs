//! The invented voters of a practice, and their groups.

use std::ops::RangeInclusive;

use voting_api::NewAudience;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::{Audience, AudienceBuilder, Voter};

/// Enough that a result is not held back for having few ballots, and few enough to vote within seconds.
pub const DEFAULT_VOTERS: u32 = 24;
/// With fewer, a group could leave nobody out. There are no names for more.
pub const VOTERS: RangeInclusive<u32> = 4..=(FIRST_NAMES.len() * SURNAMES.len()) as u32;

const FIRST_NAMES: [&str; 20] = [
    "Alex", "Billie", "Charlie", "Dana", "Eli", "Fran", "Gabi", "Harper", "Ira", "Jo", "Kim", "Lou", "Mika", "Nico", "Olli", "Pat",
    "Robin", "Sam", "Toni", "Vic",
];
const SURNAMES: [&str; 3] = ["Example", "Sample", "Specimen"];
/// Nobody can register it (RFC 2606).
const DOMAIN: &str = "practice.example";

/// All that a practice learns about the real roll.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct Shape {
    /// If the weights differ: the votes of the heaviest invented voters, which is 3, 5 or 10.
    heaviest: Option<u64>,
    has_decimals: bool,
    /// Whether somebody has no e-mail address.
    needs_letters: bool,
}

impl Shape {
    pub(super) fn of(sample: &[Voter]) -> Self {
        let mut weights: Vec<u64> = sample.iter().map(|voter| voter.weight).collect();
        weights.sort_unstable();
        let (median, most) = (weights.get(weights.len() / 2).copied().unwrap_or(1), weights.last().copied().unwrap_or(1));
        let heaviest = match most / median.max(1) {
            0..4 => 3,
            4..10 => 5,
            _ => 10,
        };
        Self {
            heaviest: (weights.first() != weights.last()).then_some(heaviest),
            has_decimals: sample.iter().any(|voter| voter.decimals > 0),
            needs_letters: sample.iter().any(|voter| voter.mail_address().is_none()),
        }
    }

    pub(super) const fn is_weighted(self) -> bool {
        self.heaviest.is_some()
    }

    /// Invents a roll. Its first voter is the organiser's own.
    pub(super) fn invent(self, count: u32) -> Vec<Voter> {
        let names = SURNAMES.iter().flat_map(|surname| FIRST_NAMES.iter().map(move |first| format!("{first} {surname}")));
        (0..count).zip(names).map(|(number, name)| self.voter(number, name)).collect()
    }

    fn voter(self, number: u32, name: String) -> Voter {
        let label = if self.needs_letters && number % 12 == 7 {
            format!("practice{number}")
        } else {
            format!("{}@{DOMAIN}", name.to_lowercase().replace(' ', "."))
        };
        let (weight, decimals) = self.weight(number);
        let postal = Some(format!("{} Example Street\nSampletown", number + 1));
        Voter { name, weight, decimals, postal, ..Voter::new(label) }
    }

    /// Returns a weight's units and decimals. There are only three weights, so that the totals do not give sealed votes away.
    fn weight(self, number: u32) -> (u64, u8) {
        let Some(heaviest) = self.heaviest else { return (1, 0) };
        let tenths = match number % 6 {
            5 => 10 * heaviest,
            1 | 4 => 25,
            _ => 10,
        };
        if self.has_decimals { (tenths, 1) } else { (tenths / 10, 0) }
    }
}

/// Returns groups with these names. Each has the organiser's own voter, and two in three of the others.
pub(super) fn audiences(names: &[String], voters: &[Voter]) -> Result<Vec<Audience>, Problem> {
    let mut builder = AudienceBuilder::new(&[]);
    for (group, name) in names.iter().enumerate() {
        let left_out = voters.iter().enumerate().skip(1).filter(|(number, _)| (*number + group).is_multiple_of(3));
        let except = left_out.map(|(_, voter)| voter.label.clone()).collect();
        builder.add(NewAudience { name: Some(name.clone()), groups: Vec::new(), except }).map_err(Problem::internal)?;
    }
    Ok(builder.done())
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    fn weights_like(real: &[u64], decimals: u8) -> BTreeSet<(u64, u8)> {
        let sample: Vec<_> = real.iter().map(|weight| Voter { weight: *weight, decimals, ..Voter::new("a@example.org") }).collect();
        Shape::of(&sample).invent(DEFAULT_VOTERS).iter().map(|voter| (voter.weight, voter.decimals)).collect()
    }

    #[test]
    fn invented_weights_show_only_how_uneven_the_real_ones_are() {
        assert_eq!(weights_like(&[], 0), BTreeSet::from([(1, 0)]));
        assert_eq!(weights_like(&[77, 77], 1), BTreeSet::from([(1, 0)]));
        assert_eq!(weights_like(&[41, 43, 47], 0), BTreeSet::from([(1, 0), (2, 0), (3, 0)]));
        assert_eq!(weights_like(&[17, 19, 9_871], 3), BTreeSet::from([(10, 1), (25, 1), (100, 1)]));
    }

    #[test]
    fn every_size_has_distinct_voters_and_groups_that_leave_some_out() {
        let names = ["Youth", "Seniors", "Board", "Rowers"].map(str::to_owned);
        for count in VOTERS {
            let voters = Shape::of(&[Voter::new("1017")]).invent(count);
            assert_eq!(voters.iter().map(|voter| &voter.label).collect::<BTreeSet<_>>().len(), count as usize);
            assert_eq!(voters.iter().any(|voter| voter.mail_address().is_none()), count > 7);
            let groups = audiences(&names, &voters).unwrap();
            assert!(groups.iter().map(|group| &group.name).eq(&names));
            for group in groups {
                assert!((1..voters.len() / 2 + 1).contains(&group.except.len()) && !group.except.contains(&voters[0].label));
            }
        }
    }
}

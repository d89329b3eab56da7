//! What the sums that conditions ask for reveal about some of a question's voters.

use std::fmt;

use serde::{Deserialize, Serialize};
use voting_core::text::{join_with_and, pluralize};

/// Voters whose secrecy is at risk because a question's rules add up groups separately. They are one of those groups, or what is left
/// if the sums are subtracted from each other.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct GroupDisclosure {
    /// The contest's index, from 0.
    pub contest: u16,
    /// The names of the groups that all of them are in.
    pub within: Vec<String>,
    /// The names of the groups that none of them is in, if `within` does not single them out.
    pub outside: Vec<String>,
    /// What puts them at risk.
    pub cause: GroupRisk,
    /// The number of people. Present with `few` and `difference`. A holder of proxies is one person.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub people: Option<u64>,
}

/// Why the sums of some voters may show how they voted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum GroupRisk {
    /// They are so few that each learns much about the others.
    Few,
    /// All their ballots agree.
    Alike,
    /// Their sums add up in only one way, or the gateway could not rule that out.
    Weights,
    /// Only one or two of them have come or gone since an earlier round.
    Difference,
}

impl GroupDisclosure {
    /// Creates one without a number of people.
    #[must_use]
    pub const fn new(contest: u16, within: Vec<String>, outside: Vec<String>, cause: GroupRisk) -> Self {
        Self { contest, within, outside, cause, people: None }
    }
}

/// An English sentence, without its capital and full stop.
impl fmt::Display for GroupDisclosure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let quoted = |names: &[String]| names.iter().map(|name| format!("`{name}`")).collect::<Vec<_>>();
        let (within, outside) = (join_with_and(&quoted(&self.within)), join_with_and(&quoted(&self.outside)));
        let place = match (within.is_empty(), outside.is_empty()) {
            (_, true) => format!("in {within}"),
            (true, false) => format!("outside {outside}"),
            (false, false) => format!("in {within} and outside {outside}"),
        };
        let people = pluralize(self.people.unwrap_or_default(), "person", "people");
        match self.cause {
            GroupRisk::Few => write!(f, "with only {people} {place}, the groups' totals may show how they voted"),
            GroupRisk::Alike => write!(f, "everyone {place} voted the same way, and the groups' totals show it"),
            GroupRisk::Weights => write!(f, "the groups' totals and the public weights may show how some people {place} voted"),
            GroupRisk::Difference => {
                write!(f, "only {people} {place} came or left since an earlier round, so the two results may show how they voted")
            }
        }
    }
}

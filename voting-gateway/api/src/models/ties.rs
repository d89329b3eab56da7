//! A count that waits for a person: to declare the roll final, or to decide a tie.

use serde::{Deserialize, Serialize};
use voting_core::count::TiePurpose;
use voting_core::count::findings::OpenTie;
use voting_core::entry::{Determination, Wording};
use voting_core::state::{Determined, ElectionState};

/// The decision that a closed election needs before its count can go on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum AwaitedDecision {
    /// An organiser must declare that nobody else will be struck from the roll.
    FinalRoll,
    /// A person must decide a tie.
    Tie,
}

/// Whether a count is waiting for a person to decide a tie.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct TieStatus {
    /// The tie, if it is. Deciding it may bring the count to another.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub tie: Option<OpenTieModel>,
}

/// A tie that a person must decide.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct OpenTieModel {
    /// Index of the contest, from 0.
    pub contest: u16,
    /// The contest's title.
    pub title: String,
    /// What they are picked for.
    pub purpose: PickedFor,
    /// How many to pick.
    pub places: u16,
    /// Those who are tied.
    pub among: Vec<TiedOption>,
    /// What the decision settles, as a sentence in the language that was asked for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stake: Option<String>,
}

/// What the decision of a tie picks somebody for.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum PickedFor {
    /// To be elected, or to get the seat.
    Election,
    /// To leave the count.
    Exclusion,
    /// To have their surplus transferred first.
    Surplus,
    /// To come first in the order of the result.
    Order,
}

/// An option or a list in a tie.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct TiedOption {
    /// The index by which a decision picks it.
    pub index: u16,
    /// Its name, after any corrections.
    pub name: String,
}

/// A person's decision of a tie.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct NewTieDecision {
    /// Index of the contest, from 0.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub contest: u16,
    /// The indexes of those who are picked, in order: as many as the tie has `places`.
    pub picked: Vec<u16>,
    /// Who decided and how, such as "The chair, by casting vote". It is published with the result.
    pub by: String,
    /// The indexes of all who are tied, as the caller saw them. With these, a repeated request cannot decide a later tie.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub among: Option<Vec<u16>>,
}

/// A tie that a person has decided, as the ledger has it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct DecidedTie {
    /// Index of the contest, from 0.
    pub contest: u16,
    /// The contest's title.
    pub title: String,
    /// What they were picked for.
    pub purpose: PickedFor,
    /// The names of those who were tied.
    pub among: Vec<String>,
    /// The names of those who were picked, in order.
    pub picked: Vec<String>,
    /// Who decided and how.
    pub by: String,
    /// When the decision was recorded.
    pub at: String,
}

impl DecidedTie {
    /// Returns all of an election's decisions, oldest first.
    #[must_use]
    pub fn all(election: &ElectionState) -> Vec<Self> {
        let decided = |made: &Determined| {
            let Determination::Tie { contest, decision } = &made.determination else { return None };
            let names = |indexes: &[u16]| indexes.iter().map(|index| name_in(election, *contest, *index)).collect::<Vec<_>>();
            Some(Self {
                contest: *contest,
                title: title_of(election, *contest),
                purpose: decision.purpose.into(),
                among: names(&decision.among),
                picked: names(&decision.picked),
                by: decision.by.clone(),
                at: made.timestamp.to_string(),
            })
        };
        election.determinations().iter().filter_map(decided).collect()
    }
}

impl From<TiePurpose> for PickedFor {
    fn from(purpose: TiePurpose) -> Self {
        match purpose {
            TiePurpose::Election => Self::Election,
            TiePurpose::Exclusion => Self::Exclusion,
            TiePurpose::Surplus => Self::Surplus,
            TiePurpose::Order => Self::Order,
        }
    }
}

impl OpenTieModel {
    /// Describes a tie in one of an election's contests.
    #[must_use]
    pub fn new(election: &ElectionState, contest: u16, tie: &OpenTie) -> Self {
        let among = tie.among.iter().map(|index| TiedOption { index: *index, name: name_in(election, contest, *index) }).collect();
        Self { contest, title: title_of(election, contest), purpose: tie.purpose.into(), places: tie.places, among, stake: None }
    }

    /// Returns the decision that picks these indexes. `by` says who decided and how.
    pub fn decide(&self, picked: Vec<u16>, by: impl Into<String>) -> NewTieDecision {
        let among = Some(self.among.iter().map(|tied| tied.index).collect());
        NewTieDecision { contest: self.contest, picked, by: by.into(), among }
    }
}

fn title_of(election: &ElectionState, contest: u16) -> String {
    election.wording(&Wording::Question { question: contest }).unwrap_or_default().to_owned()
}

/// Returns the name that has this index in a tie: that of a list if seats go to lists, or else that of an option.
fn name_in(election: &ElectionState, contest: u16, index: u16) -> String {
    let (bylaws, at) = (election.terms().bylaws(contest.into()), usize::from(index));
    let name = election.rules().contests.get(usize::from(contest)).and_then(|rules| {
        if bylaws.apportions(rules) && !rules.method.is_list_method() {
            bylaws.list_names(rules).get(at).copied()
        } else {
            election.wording(&Wording::Option { question: contest, option: index })
        }
    });
    name.unwrap_or_default().to_owned()
}

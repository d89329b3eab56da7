//! A count that waits for a person: to declare the roll final, or to decide a tie.

use serde::{Deserialize, Serialize};
use voting_core::count::TiePurpose;
use voting_core::count::findings::OpenTie;
use voting_core::entry::{Determination, Wording};
use voting_core::state::{Determined, ElectionState};

use super::declare::complete;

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

complete! {
    /// Whether a count is waiting for a person to decide a tie.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct TieStatus {
        /// The tie, if it is. Deciding it may bring the count to another.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub tie: Option<OpenTieModel>,
    }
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
    /// What to ask the person who decides, if `purpose` and `stake` would mislead them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ask_for: Option<AskedFor>,
    /// Every possible decision and what it leads to. Absent if there are more than twenty: ask for one with `picked`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub choices: Option<Vec<TieChoice>>,
}

/// What a tie for exclusion is really about.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum AskedFor {
    /// Which of two wins. The decision must pick the other one, who is excluded.
    Winner,
    /// Which lists give way, so that a minimum is met. The decision picks those.
    GivingWay,
}

/// One way to decide a tie.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct TieChoice {
    /// The indexes that the decision picks.
    pub picked: Vec<u16>,
    /// What that leads to, such as "This elects Ada.", in the language that was asked for.
    pub leads_to: String,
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

/// An option, a list or a person on a list in a tie.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct TiedOption {
    /// The index by which a decision picks it.
    pub index: u16,
    /// Its name, after any corrections.
    pub name: String,
    /// What it has at the tie, such as "12.5 votes", in the language that was asked for. Only for those who may see the figures.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub figure: Option<String>,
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

impl TieChoice {
    /// Creates a choice.
    #[must_use]
    pub const fn new(picked: Vec<u16>, leads_to: String) -> Self {
        Self { picked, leads_to }
    }
}

impl OpenTieModel {
    /// Describes a tie in one of an election's contests.
    #[must_use]
    pub fn new(election: &ElectionState, contest: u16, tie: &OpenTie) -> Self {
        Self::named(contest, title_of(election, contest), tie, |index| name_in(election, contest, index))
    }

    /// Describes a tie. `name_of` returns the name that has an index in it.
    #[doc(hidden)]
    #[must_use]
    pub fn named(contest: u16, title: String, tie: &OpenTie, name_of: impl Fn(u16) -> String) -> Self {
        let tied = |index: &u16| TiedOption { index: *index, name: name_of(*index), figure: None };
        Self {
            contest,
            title,
            purpose: tie.purpose.into(),
            places: tie.places,
            among: tie.among.iter().map(tied).collect(),
            stake: None,
            ask_for: None,
            choices: None,
        }
    }

    /// Returns what picking these indexes leads to, if that is among its [choices](Self::choices).
    #[must_use]
    pub fn leads_to(&self, picked: &[u16]) -> Option<&str> {
        let choice = self.choices.as_ref()?.iter().find(|choice| choice.picked == picked)?;
        Some(&choice.leads_to)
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

/// Returns the name that has this index in a tie, after any corrections.
fn name_in(election: &ElectionState, contest: u16, index: u16) -> String {
    let Some(rules) = election.rules().contests.get(usize::from(contest)) else { return String::new() };
    let bylaws = election.terms().bylaws(contest.into());
    let name = bylaws.contender_name(rules, index).unwrap_or_default();
    let option = if !bylaws.apportions(rules) || rules.method.is_list_method() {
        Some(index)
    } else if usize::from(index) < bylaws.list_names(rules).len() {
        // The people are the options, and their lists are only labels.
        None
    } else {
        (0..=u16::MAX).zip(&rules.options).find(|(_, option)| option.name == name).map(|(option, _)| option)
    };
    let corrected = option.and_then(|option| election.wording(&Wording::Option { question: contest, option }));
    corrected.unwrap_or(name).to_owned()
}

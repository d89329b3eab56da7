//! An organisation's own rules for one contest, as data. `docs/SPEC.md`, section 30, defines what they mean.
//!
//! ```text
//!  ballot ──▶ conditions ──▶ method ──▶ limits ──▶ seats          and one chain for ties
//! ```
//!
//! Bylaws refer to candidates and groups by name, so the same value serves a rules file, the API and the ledger. The order of all
//! fields and variants in this module is part of the ledger's encoding.

pub(crate) mod bar;
mod cells;
pub(crate) mod check;
mod condition;
mod contradictions;
mod flaw;
mod limit;
mod lists;
pub(crate) mod omitted;
mod tie_step;

use std::borrow::Cow;
use std::collections::BTreeMap;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

pub use self::bar::{Bar, BarError};
pub use self::cells::Bound;
pub use self::condition::{Base, Condition, Measure, Unit, View};
pub use self::flaw::Flaw;
pub use self::limit::{IfTooFew, Limit, StvLimits};
pub use self::lists::{IfExhausted, ListOrder, Lists, Quota};
pub use self::tie_step::{TieDecision, TieStep};
use crate::english::message;
use crate::thresholds::is_default;
use crate::{Contest, CountMethodId};

/// The rules of a contest beyond its method and seats. The default has none.
///
/// ```
/// use voting_count::bylaws::{Bylaws, Labelled, Limit};
/// use voting_count::{BallotBox, CountMethodId, Rules};
///
/// let mut ballots = BallotBox::new(["Ada", "Bob", "Cyd"]);
/// ballots.add_ranking(5, ["Ada", "Bob"])?;
/// ballots.add_ranking(2, ["Ada", "Cyd"])?;
///
/// let mut bylaws = Bylaws::default();
/// bylaws.limits.push(Limit::at_most("employer", 1));
/// bylaws.candidates = ["Ada", "Bob"].map(|name| Labelled::new(name).with("employer", "Acme")).into();
///
/// let count = ballots.count_under(&Rules { seats: Some(2), ..Rules::of(CountMethodId::Approval) }, &bylaws, &[])?;
/// assert_eq!(count.elected(), ["Ada", "Cyd"]);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Debug, Clone, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct Bylaws {
    /// What a ballot says.
    #[serde(skip_serializing_if = "is_default")]
    pub ballot: BallotKind,
    /// The most points that one ballot of scores gives altogether.
    #[serde(skip_serializing_if = "is_default")]
    pub total_points: Option<u16>,
    /// What must hold. All of them must, and so must the contest's majority and quorum.
    #[serde(skip_serializing_if = "is_default")]
    pub conditions: Vec<Condition>,
    /// The option that [`Measure::AboveDefault`] compares with. It is the last one unless stated.
    #[serde(skip_serializing_if = "is_default")]
    pub default_option: Option<String>,
    /// The method that counts in place of the contest's, which then only says how a ballot is filled in.
    #[serde(skip_serializing_if = "is_default")]
    pub method: Option<FurtherMethod>,
    /// The quota of [`FurtherMethod::LargestRemainder`].
    #[serde(skip_serializing_if = "is_default")]
    pub quota: Quota,
    /// Present if people stand on lists.
    #[serde(skip_serializing_if = "is_default")]
    pub lists: Option<Lists>,
    /// Who may win together.
    #[serde(skip_serializing_if = "is_default")]
    pub limits: Vec<Limit>,
    /// How a count that transfers votes meets the limits. Such a count must say.
    #[serde(skip_serializing_if = "is_default")]
    pub stv_limits: Option<StvLimits>,
    /// Whether the winners of earlier contests on the ballot are left out of this one.
    #[serde(skip_serializing_if = "is_default")]
    pub one_office: bool,
    /// The names of the seats, in the order in which winners get them.
    #[serde(skip_serializing_if = "is_default")]
    pub named_seats: Vec<NamedSeats>,
    /// How many of the runners-up become substitutes. With lists it is a number for each list, and 0 means all.
    #[serde(skip_serializing_if = "is_default")]
    pub substitutes: u16,
    /// Whether there may be more seats than candidates.
    #[serde(skip_serializing_if = "is_default")]
    pub allows_vacancies: bool,
    /// The steps that break a tie, in order. If there are none, the contest's own rule does: see [`TieStep::usual`].
    #[serde(skip_serializing_if = "is_default")]
    pub ties: Vec<TieStep>,
    /// The candidates' labels. With lists, this is also the order of each list.
    #[serde(skip_serializing_if = "is_default")]
    pub candidates: Vec<Labelled>,
}

/// What a ballot says.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum BallotKind {
    /// Whatever the contest's method asks for. If seats go to lists, the options are the lists.
    #[default]
    Usual,
    /// Yes, no or nothing for each candidate. The most yes votes win.
    YesNo,
    /// The same, but the highest share of yes among yes and no wins.
    YesNoByShare,
    /// Marks or points for people, which also count for their lists.
    People,
    /// One list, from which the voter may strike people out.
    StrikeOuts,
}

impl BallotKind {
    /// Whether voters answer yes or no for each candidate.
    #[must_use]
    pub const fn is_yes_no(self) -> bool {
        matches!(self, Self::YesNo | Self::YesNoByShare)
    }

    /// Whether the options are people, and seats go to their lists.
    #[must_use]
    pub const fn is_for_people_on_lists(self) -> bool {
        matches!(self, Self::People | Self::StrikeOuts)
    }
}

/// A method that only bylaws can choose, or that they apply to another ballot than its own.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum FurtherMethod {
    /// Single transferable vote by the Electoral Reform Society's rules of 1997.
    Ers97,
    /// Schulze's method, where of two equal victories the one with more opposition is weaker.
    Debian,
    /// Whole quotas first, then the largest remainders.
    LargestRemainder,
    /// D'Hondt's highest averages, where the options are people.
    Dhondt,
    /// Sainte-Laguë's highest averages, where the options are people.
    SainteLague,
}

impl FurtherMethod {
    /// Every such method.
    pub const ALL: &'static [Self] = &[Self::Ers97, Self::Debian, Self::LargestRemainder, Self::Dhondt, Self::SainteLague];

    /// Returns the name used in files, on the command line and in the API.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Ers97 => "ers97",
            Self::Debian => "debian",
            Self::LargestRemainder => "largest-remainder",
            Self::Dhondt => CountMethodId::Dhondt.as_str(),
            Self::SainteLague => CountMethodId::SainteLague.as_str(),
        }
    }

    /// Returns the heading used in reports.
    #[must_use]
    pub const fn title(self) -> &'static str {
        match self {
            Self::Ers97 => message!("result-method-ers97"),
            Self::Debian => message!("result-method-debian"),
            Self::LargestRemainder => message!("result-method-largest-remainder"),
            Self::Dhondt => CountMethodId::Dhondt.title(),
            Self::SainteLague => CountMethodId::SainteLague.title(),
        }
    }

    /// Returns the method that its contest names, unless the options are people on lists.
    #[must_use]
    pub const fn carrier(self) -> CountMethodId {
        match self {
            Self::Ers97 => CountMethodId::WigmStv,
            Self::Debian => CountMethodId::Schulze,
            Self::LargestRemainder | Self::Dhondt => CountMethodId::Dhondt,
            Self::SainteLague => CountMethodId::SainteLague,
        }
    }
}

/// Some seats with one name, such as "two years".
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NamedSeats {
    /// The name.
    pub name: String,
    /// How many there are.
    pub seats: u16,
}

impl NamedSeats {
    /// Names so many seats.
    #[must_use]
    pub fn new(name: impl Into<String>, seats: u16) -> Self {
        Self { name: name.into(), seats }
    }
}

/// A candidate's public labels, such as an employer or a list.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Labelled {
    /// The name on the ballot, or on the list.
    pub name: String,
    /// The value of each label. In JSON they stand beside the name.
    #[serde(flatten)]
    pub labels: BTreeMap<String, String>,
}

impl Labelled {
    /// The label that identifies somebody across contests, if their name does not.
    pub const PERSON: &'static str = "person";

    /// Creates a candidate without labels.
    #[must_use]
    pub fn new(name: impl Into<String>) -> Self {
        Self { name: name.into(), labels: BTreeMap::new() }
    }

    /// Sets a label.
    #[must_use]
    pub fn with(mut self, label: impl Into<String>, value: impl Into<String>) -> Self {
        self.labels.insert(label.into(), value.into());
        self
    }

    /// Returns the value of a label.
    #[must_use]
    pub fn get(&self, label: &str) -> Option<&str> {
        self.labels.get(label).map(String::as_str)
    }
}

static NONE: std::sync::LazyLock<Bylaws> = std::sync::LazyLock::new(Bylaws::default);

impl Bylaws {
    /// The bylaws of a contest that has none.
    #[must_use]
    pub fn none() -> &'static Self {
        &NONE
    }

    /// Whether they say nothing.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self == Self::none()
    }

    /// Returns a candidate's labels.
    #[must_use]
    pub fn labels_of(&self, name: &str) -> Option<&Labelled> {
        self.candidates.iter().find(|candidate| candidate.name == name)
    }

    /// Returns what identifies a candidate across contests.
    #[must_use]
    pub fn person<'a>(&'a self, name: &'a str) -> &'a str {
        self.labels_of(name).and_then(|candidate| candidate.get(Labelled::PERSON)).unwrap_or(name)
    }

    /// Returns the heading of the method that really counts a contest which names `method`.
    #[must_use]
    pub fn method_title(&self, method: CountMethodId) -> &'static str {
        self.method.map_or(method.title(), FurtherMethod::title)
    }

    /// Returns the name of the method that really counts a contest which names `method`.
    #[must_use]
    pub fn method_name(&self, method: CountMethodId) -> &'static str {
        self.method.map_or(method.as_str(), FurtherMethod::as_str)
    }

    /// Whether seats go to lists.
    #[must_use]
    pub const fn apportions(&self, contest: &Contest) -> bool {
        self.apportions_under(contest.method)
    }

    /// Like [`Self::apportions`], where only the contest's method is at hand.
    #[doc(hidden)]
    #[must_use]
    pub const fn apportions_under(&self, method: CountMethodId) -> bool {
        method.is_list_method() || self.ballot.is_for_people_on_lists()
    }

    /// Returns the names of the lists: the options, or else the lists of the people in the order in which they first appear.
    #[must_use]
    pub fn list_names<'a>(&'a self, contest: &'a Contest) -> Vec<&'a str> {
        if contest.method.is_list_method() {
            return contest.options.iter().map(|option| option.name.as_str()).collect();
        }
        let mut names = Vec::new();
        for name in self.candidates.iter().filter_map(|candidate| self.list_of(candidate)) {
            if !names.contains(&name) {
                names.push(name);
            }
        }
        names
    }

    /// Returns the name of somebody in a tie. Ties are between options or, if seats go to lists, between those. The people on the
    /// lists are numbered on from the last list, in the order of [`Bylaws::candidates`].
    #[must_use]
    pub fn contender_name<'a>(&'a self, contest: &'a Contest, contender: u16) -> Option<&'a str> {
        let at = usize::from(contender);
        if !self.apportions(contest) {
            return Some(&contest.options.get(at)?.name);
        }
        let lists = self.list_names(contest);
        match at.checked_sub(lists.len()) {
            None => Some(lists[at]),
            Some(person) => Some(&self.candidates.get(person)?.name),
        }
    }

    /// Whether people stand on lists, but are not on the ballot themselves.
    #[must_use]
    pub const fn has_closed_lists(&self) -> bool {
        self.lists.is_some() && !self.ballot.is_for_people_on_lists()
    }

    /// Returns them without the people of closed lists who have these indexes among the [candidates](Self::candidates).
    #[must_use]
    pub fn without_people(&self, withdrawn: &[u16]) -> Cow<'_, Self> {
        if withdrawn.is_empty() {
            return Cow::Borrowed(self);
        }
        let standing = (0..).zip(&self.candidates).filter(|(person, _)| !withdrawn.contains(person));
        Cow::Owned(Self { candidates: standing.map(|(_, person)| person.clone()).collect(), ..self.clone() })
    }

    /// Returns the name of a candidate's list.
    #[must_use]
    pub fn list_of<'a>(&self, candidate: &'a Labelled) -> Option<&'a str> {
        candidate.get(&self.lists.as_ref()?.label)
    }

    /// Follows an option whose name changes, wherever they mention it.
    pub fn rename_option(&mut self, old: &str, new: &str) {
        let are_people = self.ballot.is_for_people_on_lists();
        let list_label = self.lists.as_ref().filter(|_| !are_people).map(|lists| &lists.label);
        let labelled = self.candidates.iter_mut().filter_map(|candidate| match list_label {
            Some(label) => candidate.labels.get_mut(label),
            None => Some(&mut candidate.name),
        });
        // Where the options are people on lists, conditions name the lists.
        let conditions = self.conditions.iter_mut().filter(|_| !are_people);
        let selected = conditions.flat_map(|condition| condition.only.iter_mut().chain(&mut condition.except));
        labelled.chain(selected).chain(&mut self.default_option).filter(|name| *name == old).for_each(|name| new.clone_into(name));
    }

    /// Returns the index of the default option.
    #[must_use]
    pub fn default_index(&self, contest: &Contest) -> Option<u16> {
        let is_default = |name: &String| self.default_option.as_ref().is_none_or(|default| default == name);
        contest.options.iter().rposition(|option| is_default(&option.name)).map(|at| at as u16)
    }
}

//! The declaration of every count method. [`CountMethodId`], the API, the command line and the web forms derive from it.
//!
//! A method's position in `count_methods!` is its byte in signed definitions, and released programs match on every variant. So that
//! list must not change. docs/contributing/recipes.md says how to add a method all the same.

mod borda;
mod ers97;
mod further;
mod gregory;
mod highest_averages;
mod irv;
mod meek;
mod most_votes;
mod ranked_pairs;
mod schulze;

use std::fmt;
use std::str::FromStr;

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};
use thiserror::Error;

pub use self::borda::Borda;
pub(crate) use self::further::{put_in_order, transfer};
pub use self::gregory::{ScottishStv, WigmStv};
pub use self::highest_averages::{DHondt, SainteLague};
pub use self::irv::InstantRunoff;
pub use self::meek::MeekStv;
pub use self::most_votes::MostVotes;
pub use self::ranked_pairs::RankedPairs;
pub use self::schulze::Schulze;
use super::{Method, Setting, Ties, asks_a_question};
use crate::english::message;

/// The way in which a voter fills in a contest.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum BallotForm {
    /// Marks options.
    Marks,
    /// Gives options scores.
    Scores,
    /// Ranks options.
    Ranking,
}

impl fmt::Display for BallotForm {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Marks => "marks",
            Self::Scores => "scores",
            Self::Ranking => "a ranking",
        })
    }
}

/// The properties of a method. Code elsewhere asks for a property and never matches on a particular method.
struct Spec {
    /// The variant's name in kebab case.
    name: &'static str,
    /// The heading in reports.
    title: &'static str,
    form: BallotForm,
    /// Whether options are lists, which may win several seats.
    is_list_method: bool,
    /// Whether a ballot marks one option by default.
    is_single_choice: bool,
    /// Whether options may share a rank.
    takes_equal_ranks: bool,
    /// Whether unranked options may mean "no opinion".
    takes_no_opinion: bool,
    /// Whether it can fill only one seat.
    fills_one_seat: bool,
    /// The label of the deciding figure in reports.
    decides_by: &'static str,
    /// The supported settings.
    settings: &'static [Setting],
    implementation: Method,
}

/// The base for methods that sum marks.
const MARKS: Spec = Spec {
    name: "",
    title: "",
    form: BallotForm::Marks,
    is_list_method: false,
    is_single_choice: false,
    takes_equal_ranks: false,
    takes_no_opinion: false,
    fills_one_seat: false,
    decides_by: "votes",
    settings: &[Setting::TieOrder],
    implementation: Method::Sums(&MostVotes),
};
/// The base for proportional lists.
const LISTS: Spec = Spec { is_list_method: true, is_single_choice: true, ..MARKS };
/// The base for methods that transfer votes in stages.
const TRANSFERS: Spec = Spec {
    form: BallotForm::Ranking,
    decides_by: "votes at the end",
    settings: &[Setting::Overvote, Setting::SkippedRanks, Setting::EarlierStages, Setting::TieOrder],
    ..MARKS
};
/// The base for methods that compare options in pairs.
const PAIRS: Spec = Spec {
    form: BallotForm::Ranking,
    takes_equal_ranks: true,
    takes_no_opinion: true,
    decides_by: "ranks above",
    settings: &[Setting::Unranked, Setting::TieOrder],
    ..MARKS
};

/// Invokes the macro `$make` with the list of all count methods, so that other crates can derive their own types from it.
///
/// Each entry is `#[doc = "…"] Name = spec;`. The doc comment is the method's help text. The `spec` expression is private to this
/// crate: match it as `$spec:expr` and do not expand it.
#[macro_export]
macro_rules! count_methods {
    ($make:ident) => {
        $make! {
            /// A voter marks one option, or several if the question lets them; the most votes win.
            Plurality = Spec { name: "plurality", title: message!("result-method-plurality"), is_single_choice: true, ..MARKS };
            /// A voter marks every option they approve of; the most approvals win.
            Approval = Spec { name: "approval", title: message!("result-method-approval"), decides_by: "approvals", ..MARKS };
            /// A voter gives every option a score; the highest sums win.
            Score = Spec {
                name: "score",
                title: message!("result-method-score"),
                form: BallotForm::Scores,
                decides_by: "score",
                ..MARKS
            };
            /// A voter ranks options; the last is excluded until one has a majority.
            InstantRunoff = Spec {
                name: "instant-runoff",
                title: message!("result-method-instant-runoff"),
                fills_one_seat: true,
                implementation: Method::Ranked(&InstantRunoff),
                ..TRANSFERS
            };
            /// A voter ranks options; single transferable vote by the rules of Scottish local elections.
            ScottishStv = Spec {
                name: "scottish-stv",
                title: message!("result-method-scottish-stv"),
                implementation: Method::Ranked(&ScottishStv),
                ..TRANSFERS
            };
            /// A voter ranks options; single transferable vote by the weighted inclusive Gregory method.
            WigmStv = Spec {
                name: "wigm-stv",
                title: message!("result-method-wigm-stv"),
                implementation: Method::Ranked(&WigmStv),
                ..TRANSFERS
            };
            /// A voter ranks options; single transferable vote by Meek's method.
            MeekStv = Spec {
                name: "meek-stv",
                title: message!("result-method-meek-stv"),
                settings: &[Setting::Overvote, Setting::SkippedRanks, Setting::TieOrder],
                implementation: Method::Ranked(&MeekStv),
                ..TRANSFERS
            };
            /// A voter ranks options; the strongest paths of victories in pairs decide.
            Schulze = Spec {
                name: "schulze",
                title: message!("result-method-schulze"),
                implementation: Method::Ranked(&Schulze),
                ..PAIRS
            };
            /// A voter ranks options; victories in pairs are locked in, the strongest first.
            RankedPairs = Spec {
                name: "ranked-pairs",
                title: message!("result-method-ranked-pairs"),
                implementation: Method::Ranked(&RankedPairs),
                ..PAIRS
            };
            /// A voter ranks options; points by rank decide.
            Borda = Spec {
                name: "borda",
                title: message!("result-method-borda"),
                takes_no_opinion: false,
                decides_by: "points",
                implementation: Method::Ranked(&Borda),
                ..PAIRS
            };
            /// A voter marks a list; seats go to lists in proportion, by D'Hondt's highest averages.
            Dhondt = Spec {
                name: "dhondt",
                title: message!("result-method-dhondt"),
                implementation: Method::Sums(&DHondt),
                ..LISTS
            };
            /// A voter marks a list; seats go to lists in proportion, by Sainte-Laguë's highest averages.
            SainteLague = Spec {
                name: "sainte-lague",
                title: message!("result-method-sainte-lague"),
                implementation: Method::Sums(&SainteLague),
                ..LISTS
            };
        }
    };
}

macro_rules! declare {
    ($($(#[doc = $about:literal])+ $method:ident = $spec:expr;)+) => {
        /// Identifies a count method. docs/reference/counting.md states the rules of each.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
        #[serde(rename_all = "kebab-case")]
        pub enum CountMethodId { $($(#[doc = $about])+ $method),+ }

        impl CountMethodId {
            /// Every method.
            pub const ALL: [Self; [$(stringify!($method)),+].len()] = [$(Self::$method),+];

            const fn spec(self) -> &'static Spec {
                match self { $(Self::$method => const { &$spec }),+ }
            }

            /// Returns a one-line description.
            #[must_use]
            pub fn about(self) -> &'static str {
                let about = match self { $(Self::$method => concat!($($about),+)),+ };
                about.trim().trim_end_matches('.')
            }
        }
    };
}

count_methods!(declare);

impl CountMethodId {
    /// Returns the name used in files, on the command line and in the API.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        self.spec().name
    }

    /// Returns the heading used in reports.
    #[must_use]
    pub const fn title(self) -> &'static str {
        self.spec().title
    }

    /// Returns the form of its ballots.
    #[must_use]
    pub const fn form(self) -> BallotForm {
        self.spec().form
    }

    /// Whether options are lists, which may win several seats.
    #[must_use]
    pub const fn is_list_method(self) -> bool {
        self.spec().is_list_method
    }

    /// Whether a ballot marks one option by default.
    #[must_use]
    pub const fn is_single_choice(self) -> bool {
        self.spec().is_single_choice
    }

    /// Whether a ballot marks any number of options by default.
    #[must_use]
    pub const fn counts_approvals(self) -> bool {
        matches!(self.form(), BallotForm::Marks) && !self.is_single_choice()
    }

    /// Whether it supports [`Unranked::NoOpinion`](super::Unranked::NoOpinion).
    #[must_use]
    pub const fn takes_no_opinion(self) -> bool {
        self.spec().takes_no_opinion
    }

    /// Whether options may share a rank.
    #[must_use]
    pub const fn takes_equal_ranks(self) -> bool {
        self.spec().takes_equal_ranks
    }

    /// Whether it can fill only one seat.
    #[must_use]
    pub const fn fills_one_seat(self) -> bool {
        self.spec().fills_one_seat
    }

    /// Returns the label of the deciding figure in reports, such as "votes" or "points".
    #[must_use]
    pub const fn decides_by(self) -> &'static str {
        self.spec().decides_by
    }

    /// Whether it transfers votes in stages.
    #[must_use]
    pub const fn transfers_votes(self) -> bool {
        matches!(self.form(), BallotForm::Ranking) && !self.takes_equal_ranks()
    }

    /// Whether it compares the options in pairs.
    #[must_use]
    pub const fn compares_pairs(self) -> bool {
        matches!(self, Self::Schulze | Self::RankedPairs)
    }

    /// Whether a contest can require a majority or a turnout quorum without [bylaws](crate::bylaws).
    #[must_use]
    pub const fn takes_thresholds(self) -> bool {
        !matches!(self.form(), BallotForm::Ranking) && !self.is_list_method()
    }

    /// Returns the supported settings.
    #[must_use]
    pub const fn settings(self) -> &'static [Setting] {
        self.spec().settings
    }

    /// Returns the implementation.
    #[must_use]
    pub const fn implementation(self) -> Method {
        self.spec().implementation
    }

    /// Returns the default rule for ties: a tied motion fails, and a lot decides between people or lists.
    pub fn default_ties(self, options: impl IntoIterator<Item = impl AsRef<str>>) -> Ties {
        if !self.is_list_method() && asks_a_question(options) { Ties::Fail } else { Ties::Lot }
    }
}

impl fmt::Display for CountMethodId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.as_str())
    }
}

/// No count method has this name.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[error("there is no count method `{name}`; choose one of {}", CountMethodId::ALL.map(CountMethodId::as_str).join(", "))]
pub struct UnknownMethod {
    /// The name, cut to 40 characters.
    pub name: String,
}

impl FromStr for CountMethodId {
    type Err = UnknownMethod;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let found = Self::ALL.into_iter().find(|method| method.as_str() == text);
        found.ok_or_else(|| UnknownMethod { name: text.chars().take(40).collect() })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Equals;

    #[test]
    fn what_is_declared_agrees_with_the_implementation_and_with_what_is_stored() {
        for method in CountMethodId::ALL {
            assert_eq!(serde_json::to_value(method).unwrap(), method.as_str());
            assert_eq!(method.as_str().parse(), Ok(method));
            assert!(!method.about().is_empty() && !method.about().ends_with('.'), "{method}");
            match method.implementation() {
                Method::Sums(_) => assert_ne!(method.form(), BallotForm::Ranking, "{method}"),
                Method::Ranked(ranked) => {
                    assert_eq!(method.form(), BallotForm::Ranking, "{method}");
                    assert_eq!(method.takes_equal_ranks(), ranked.equals() == Equals::Keep, "{method}");
                }
            }
        }
    }
}

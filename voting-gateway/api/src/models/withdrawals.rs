//! Options, and people on closed lists, that are withdrawn after an election was published.

use serde::{Deserialize, Serialize};
use voting_core::Timestamp;
use voting_core::entry::{Determination, Wording};
use voting_core::state::{ElectionState, Withdrawal};

use super::fields::valid;

/// An option, or somebody on a closed list, that was withdrawn after the election was published. The count ignores it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct WithdrawalModel {
    /// When the option was withdrawn.
    #[serde(deserialize_with = "valid::<Timestamp, _>")]
    pub at: String,
    /// Index of the contest, from 0.
    pub contest: u16,
    /// Index of the option in the contest, from 0. The people on closed lists are numbered on from the last list, in the order of
    /// the rules' `candidates`.
    pub option: u16,
    /// The option's name.
    pub name: String,
    /// The reason.
    pub reason: String,
}

impl WithdrawalModel {
    /// Returns all withdrawals of an election: those of options, and then those from closed lists, each oldest first.
    #[must_use]
    pub fn all(election: &ElectionState) -> Vec<Self> {
        let mut all = Self::of_options(election);
        all.extend(Self::of_listed_people(election));
        all
    }

    /// Returns the withdrawals of options, oldest first.
    #[must_use]
    pub fn of_options(election: &ElectionState) -> Vec<Self> {
        let model = |Withdrawal { contest, option, reason, timestamp, .. }: &Withdrawal| Self {
            at: timestamp.to_string(),
            contest: *contest,
            option: *option,
            name: election.definition().option_name(*contest, *option).unwrap_or_default().to_owned(),
            reason: reason.clone(),
        };
        election.withdrawals().iter().map(model).collect()
    }

    /// Returns the withdrawals from closed lists, oldest first. The names are as they now read.
    #[must_use]
    pub fn of_listed_people(election: &ElectionState) -> Vec<Self> {
        let mut all = Vec::new();
        for made in election.determinations().iter() {
            let Determination::Withdrawal { contest, person, reason } = &made.determination else { continue };
            let lists = election.definition().contests.get(usize::from(*contest)).map_or(0, |asked| asked.options.len());
            all.push(Self {
                at: made.timestamp.to_string(),
                contest: *contest,
                option: person.saturating_add(lists as u16),
                name: election.wording(&Wording::Person { question: *contest, person: *person }).unwrap_or_default().to_owned(),
                reason: reason.clone(),
            });
        }
        all
    }
}

/// The option to withdraw.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct NewWithdrawal {
    /// Index of the contest, from 0.
    #[cfg_attr(feature = "openapi", oai(default))]
    pub contest: u16,
    /// Index of the option in the contest, from 0. The people on closed lists are numbered on from the last list, in the order of
    /// the rules' `candidates`.
    pub option: u16,
    /// The reason. It is public.
    pub reason: String,
}

//! Striking voters from a roll after voting has begun, in an election that announced that this may happen.

use serde::{Deserialize, Serialize};
use voting_core::entry::Determination;
use voting_core::state::{Determined, ElectionState};

use super::declare::complete;
use super::risks::ChangeRisk;
use super::voters::VoterItem;

/// Who has been struck from an election's roll. It names nobody.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct StruckModel {
    /// The number of voters who have been struck.
    pub voters: u64,
    /// Their total weight.
    pub weight: u64,
    /// How many of them had cast a ballot, which was taken out of the count.
    pub ballots: u64,
    /// Whether the roll has been declared final. Nobody can be struck afterwards, and nothing is decrypted or counted before.
    #[cfg_attr(feature = "openapi", oai(rename = "final"))]
    #[serde(rename = "final")]
    pub is_final: bool,
    /// Each time that voters were struck, the oldest first.
    pub strikes: Vec<StrikeModel>,
}

/// Voters who were struck together, for one reason.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct StrikeModel {
    /// Their number.
    pub voters: u64,
    /// How many of them had cast a ballot.
    pub ballots: u64,
    /// The public reason.
    pub reason: String,
    /// When they were struck.
    pub at: String,
}

impl StruckModel {
    /// Describes an election's strikes. Returns `None` if it did not announce that there may be any.
    #[must_use]
    pub fn of(election: &ElectionState) -> Option<Self> {
        let all = election.determinations();
        election.terms().allow_striking().then(|| Self {
            voters: all.struck().voters,
            weight: all.struck().weight,
            ballots: all.struck_ballots(),
            is_final: all.is_roll_final(),
            strikes: all.iter().filter_map(StrikeModel::of).collect(),
        })
    }
}

impl StrikeModel {
    fn of(determined: &Determined) -> Option<Self> {
        let Determination::Strike { voters, reason } = &determined.determination else { return None };
        let (voters, ballots) = (voters.len() as u64, determined.ballots.into());
        Some(Self { voters, ballots, reason: reason.clone(), at: determined.timestamp.to_string() })
    }
}

/// The voters to strike from the roll.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[non_exhaustive]
pub struct NewStrike {
    /// Their labels on the roll, at most 800.
    pub voters: Vec<String>,
    /// Why they may not vote. It is public, so it must not identify them.
    pub reason: String,
}

impl NewStrike {
    /// Names the voters, and gives the public reason.
    pub fn new(voters: impl IntoIterator<Item = impl Into<String>>, reason: impl Into<String>) -> Self {
        Self { voters: voters.into_iter().map(Into::into).collect(), reason: reason.into() }
    }
}

complete! {
    /// A request to strike voters from the roll.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct StrikeRequest {
        /// Its number, from 1.
        pub number: u32,
        /// asked, agreed (but interrupted: agree again to finish it), struck or declined.
        pub state: String,
        /// The reason. It is public once they are struck.
        pub reason: String,
        /// The voters.
        pub voters: Vec<StrikeRequestVoter>,
        /// Present until it is answered, if striking them now would leave a secret election with too few ballots to be decrypted.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub too_few: Option<TooFewLeft>,
        /// What agreeing now would do to the result, or to the secrecy of ballots. Omitted if nothing, and once it is answered.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub risks: Vec<ChangeRisk>,
        /// The person who made the request.
        pub asked_by: String,
        /// When the request was made.
        pub asked_at: String,
        /// The person who agreed or declined.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub answered_by: Option<String>,
        /// When they agreed or declined.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub answered_at: Option<String>,
        /// Whether the caller can agree: another person made the request, or an earlier agreement was interrupted.
        pub may_agree: bool,
    }

    /// A voter whom a request would strike.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct StrikeRequestVoter {
        /// Their label on the roll.
        pub label: String,
        /// Their name, which may be empty.
        pub name: String,
        /// Whether the server can tell them by email. If not, the organisers must.
        pub by_mail: bool,
    }
}

/// Fewer online ballots than a secret election needs in order to be decrypted.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct TooFewLeft {
    /// The ballots that would be left.
    pub ballots: u64,
    /// The number that the election requires.
    pub needed: u64,
}

impl TooFewLeft {
    /// Returns the shortfall, if `ballots` are fewer than `needed`.
    #[must_use]
    pub const fn of(ballots: u64, needed: u64) -> Option<Self> {
        if ballots < needed { Some(Self { ballots, needed }) } else { None }
    }
}

complete! {
    /// All requests to strike voters from an election's roll.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct StrikeRequests {
        /// The requests, oldest first.
        pub requests: Vec<StrikeRequest>,
    }
}

/// A voter in the list of a roll.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct RollVoter {
    /// Their details.
    #[cfg_attr(feature = "openapi", oai(flatten))]
    #[serde(flatten)]
    pub voter: VoterItem,
    /// Present if they have been struck from the roll. They cannot vote, and no ballot of theirs counts.
    pub struck: Option<bool>,
}

impl RollVoter {
    /// Describes a voter.
    #[must_use]
    pub fn new(voter: VoterItem, is_struck: bool) -> Self {
        Self { voter, struck: is_struck.then_some(true) }
    }
}

complete! {
    /// A page of the roll.
    #[derive(Debug, Clone, Default, Deserialize)]
    // Generated clients know the response by this name.
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(rename = "VoterPage", skip_serializing_if_is_none))]
    pub struct RollPage {
        /// Number of voters in the list, including any who have been struck.
        pub total: u64,
        /// Number of voters that match `search`, across all pages.
        pub found: Option<u64>,
        /// The voters on this page.
        pub voters: Vec<RollVoter>,
        /// Pass this as `after` to get the next page. Omitted on the last page.
        pub next: Option<String>,
    }
}

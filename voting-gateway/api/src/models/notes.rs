//! The released views of the further fields in the JSON of an election, its result and its ballots.
//!
//! The models in [`full`](crate::full) have these fields beside the others.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::fields::is_default;
use super::languages::LanguagesModel;
use super::meetings::{ProxyRulesModel, QuorumRule};
use super::paper::AwaitedPaper;
use super::questions::{MajorityModel, PaperRule, QuestionModel};
use super::restores::RestoreModel;

/// The fields of an election that [`Election`](crate::Election) lacks. Most elections have none of them.
///
/// Deprecated: use [`full::Election`](crate::full::Election), which has every field.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none, skip_serializing_if_is_empty))]
#[serde(default)]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ElectionNotes {
    /// The restores of the server from a backup while this election was unfinished, the oldest first. Omitted if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub restores: Vec<RestoreModel>,
    /// The lowest sequence number to give a new ballot. Present after a restore if the last ballot counts, so that a copy of a
    /// lost ballot cannot override the new one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub least_sequence: Option<u32>,
    /// Present until a sealed election closes if its result is likely to reveal votes, because of the weights on the roll, or
    /// of those entitled to a meeting's vote. Tell voters before they cast.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub weights_may_reveal: Option<bool>,
    /// More reasons in [`Election::discloses`](crate::Election::discloses).
    #[serde(skip_serializing)]
    pub discloses: Option<WeightDisclosure>,
    /// Present if the election allows paper ballots: which ballot counts if somebody votes both ways.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paper: Option<PaperRule>,
    /// Present while a closed election cannot be decrypted or counted because of its paper ballots.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub awaits_paper: Option<AwaitedPaper>,
    /// The further fields of each contest in [`Election::contests`](crate::Election::contests).
    #[serde(skip_serializing_if = "are_all_default")]
    pub contests: Vec<QuestionModel>,
    /// Present if the election or meeting allows proxies. A vote has those of its meeting, and omits this field.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proxies: Option<ProxyRulesModel>,
    /// The meeting's id, if this is a meeting or one of its votes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub meeting: Option<String>,
    /// The names of a meeting's audiences, in the order of its terms. A vote has them too if one of its questions has an audience.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub meeting_audiences: Vec<String>,
    /// Present if this is a meeting: the attendance that a vote needs. A meeting's own contest means nothing.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub quorum_rule: Option<QuorumRule>,
    /// The id of the vote that this vote repeats, or whose run-off it is.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub follows: Option<String>,
    /// Present if the election has its texts in further languages.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub languages: Option<LanguagesModel>,
}

impl ElectionNotes {
    /// Whether any contest has further fields.
    #[must_use]
    pub fn has_questions(&self) -> bool {
        !are_all_default(&self.contests)
    }
}

fn are_all_default<T: Default + PartialEq>(notes: &[T]) -> bool {
    notes.iter().all(is_default)
}

/// The fields of an election in a list that [`ElectionListItem`](crate::ElectionListItem) lacks.
///
/// Deprecated: use [`full::ElectionListItem`](crate::full::ElectionListItem), which has every field.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[serde(default)]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ListItemNotes {
    /// fixed or officer. The dates bind only if it is fixed.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub timing: Option<String>,
    /// The title in further languages, by their codes. Omitted if it has no translation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub titles: Option<BTreeMap<String, String>>,
}

/// The fields of `discloses` that [`DisclosureModel`](crate::DisclosureModel) lacks.
///
/// Deprecated: use [`full::DisclosureModel`](crate::full::DisclosureModel), which has every field.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_empty))]
#[serde(default)]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct WeightDisclosure {
    /// Indexes of the contests in which the sums and the ballots' weights show how at least one voter chose, from 0.
    pub weights: Vec<u16>,
    /// Indexes of the contests for which the gateway could not rule that out.
    pub weights_undecided: Vec<u16>,
    /// Indexes of the contests with too few ballots, if others have enough. `few` is then the smallest of their numbers.
    pub few_in: Vec<u16>,
}

/// The fields of a result that [`ElectionResult`](crate::ElectionResult) lacks.
///
/// Deprecated: use [`full::ElectionResult`](crate::full::ElectionResult), which has every field.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[serde(default)]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ResultNotes {
    /// The further fields of each contest, in the same order.
    #[serde(skip_serializing_if = "are_all_default")]
    pub contests: Vec<ContestResultNotes>,
}

/// The fields of a contest's result that [`ContestResult`](crate::ContestResult) lacks.
///
/// Deprecated: use [`full::ContestResult`](crate::full::ContestResult), which has every field.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[serde(default)]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ContestResultNotes {
    /// The majority that a winner needs. Omitted if the most votes win.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub required_majority: Option<MajorityModel>,
    /// Present if this is a motion. It is carried exactly if the option with index 0 is elected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub motion: Option<bool>,
    /// Index of the option that means "re-open nominations". Its `seats` stay vacant.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reopen: Option<u16>,
    /// Present if every voter had one vote here, whatever their weight.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub by_head: Option<bool>,
    /// The name of those who could answer. Omitted if everyone could.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub audience: Option<String>,
    /// Present if so few answered that their ballots were not decrypted. Nobody is then elected.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub withheld: Option<bool>,
    /// The part of the figures that rests on the tellers' word. Omitted if there is none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub paper: Option<PaperShare>,
}

/// The paper ballots in a contest's result.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct PaperShare {
    /// Their number.
    pub ballots: u64,
    /// Their total weight.
    pub weight: u64,
    /// The two tellers whose figures agreed.
    pub tellers: Vec<String>,
}

/// The fields that a recorded ballot has in its status, its receipt and its event.
///
/// Deprecated: use [`full::BallotStatus`](crate::full::BallotStatus), which has every field.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[serde(default)]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct BallotNotes {
    /// Present if the ballot does not count, because its voter also voted on paper and paper wins. That is settled after the close.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replaced_by_paper: Option<bool>,
}

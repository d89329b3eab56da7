//! What a new vote takes from an old one.

use serde::{Deserialize, Serialize};

use super::contests::ContestModel;
use crate::models::{LanguagesModel, NewAudience, VoteDifference};

/// The texts and the questions that a copy of an election starts with. Its other settings are the election's own.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct ElectionTemplate {
    /// The title, with its typos corrected.
    pub title: String,
    /// The description, without what the close of nominations added to it.
    pub description: String,
    /// The questions. Their audiences and groups have a name, and no size.
    pub contests: Vec<ContestModel>,
    /// The texts in further languages.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub languages: Option<LanguagesModel>,
    /// Who is in the audiences and groups that the questions name. One is missing if the server no longer knows.
    pub audiences: Vec<NewAudience>,
    /// How this differs from the election.
    pub differences: Vec<VoteDifference>,
}

/// A step of the chair that makes a new vote from one of the meeting's.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum NextVote {
    /// The same vote again, or its run-off.
    #[default]
    Repeat,
    /// The same vote, counted by head.
    ByHead,
    /// The vote on a motion's pending amendment.
    Amendment,
    /// The vote that opening this one calls. It is another one if the motion has been amended.
    Open,
}

/// How a new vote would differ from the one that it is made from.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct VoteDifferences {
    /// Each difference, those in the ballot first.
    pub differences: Vec<VoteDifference>,
}

//! What a new vote takes from an old one.

use serde::{Deserialize, Serialize};

use super::contests::ContestModel;
use crate::models::declare::complete;
use crate::models::{LanguagesModel, NewAudience, VoteDifference};

complete! {
    /// The texts and the questions that a copy of an election starts with. Its other settings are the election's own.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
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

complete! {
    /// How a new vote would differ from the one that it is made from.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct VoteDifferences {
        /// Each difference, those in the ballot first.
        pub differences: Vec<VoteDifference>,
    }

    /// The posts of a finished election or meeting.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct Vacancies {
        /// Each post, even if all its seats are filled.
        pub posts: Vec<PostHolders>,
    }

    /// Who holds a post after all its elections.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct PostHolders {
        /// Identifies the post in a request.
        pub key: String,
        /// The post.
        pub title: String,
        /// The seats that its last election left open. It is 0 while another is `under_way`.
        pub vacant: u16,
        /// The winners of all its elections, the oldest first, because the server does not record resignations. A name that wins
        /// again gets a number, as in `Ada (2)`.
        pub holders: Vec<String>,
        /// The substitutes, in order, if the post's rules name any.
        pub substitutes: Vec<String>,
        /// The ids of the elections that were set up for its vacancies, unless they were deleted or cancelled.
        pub elections: Vec<String>,
        /// The id of the one, or of its run-off, that has no published result yet. No other can be set up meanwhile.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub under_way: Option<String>,
        /// How many of the `holders` must have left, because their seats went to those elections.
        pub replaced: u16,
    }
}

/// Asks for a new election for the vacant seats of a post.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[non_exhaustive]
pub struct NewVacancyElection {
    /// The post's `key`.
    pub post: String,
    /// Those of its `holders` who have left so far, including any who were `replaced`. All the others count as in office.
    #[cfg_attr(feature = "openapi", oai(default))]
    #[serde(default)]
    pub resigned: Vec<String>,
}

impl NewVacancyElection {
    /// Creates a request for the post with this key.
    #[must_use]
    pub const fn new(post: String, resigned: Vec<String>) -> Self {
        Self { post, resigned }
    }
}

complete! {
    /// The draft of an election for vacant seats.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct VacancyElection {
        /// The id of the draft.
        pub id: String,
        /// How it differs from the earlier vote, and what its organiser has to see to.
        pub differences: Vec<VoteDifference>,
    }
}

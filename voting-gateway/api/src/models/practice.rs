//! A practice: a disposable copy of an election or a meeting, with invented voters.
//!
//! It is a gateway of its own at `/practice/ID`, below the real one, and has the same API.

use serde::{Deserialize, Serialize};

use super::declare::complete;
use super::differences::VoteDifference;

/// A request for a practice.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct NewPractice {
    /// The number of invented voters, from 4 to 60. The default is 24.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub voters: Option<u32>,
    /// The language of the word that marks the copy's title, such as `de`. By default it is that of the original's mails.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
}

complete! {
    /// A running practice. Its key and links open nothing outside it.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct PracticeModel {
        /// Its id. Its API and its pages are at `/practice/ID`, below the real gateway.
        pub id: String,
        /// That address in full.
        pub url: String,
        /// The digest of its own genesis.
        pub genesis: String,
        /// When it ends by itself.
        pub ends_at: String,
        /// The id of the real election or meeting.
        pub original: String,
        /// The id of the copy.
        pub election: String,
        /// Whether that is a meeting.
        pub is_meeting: bool,
        /// The copy's title, which marks it as a practice.
        pub title: String,
        /// The number of invented voters. One of them is left to the organiser, and the others are simulated.
        pub voters: u32,
        /// The name of that one.
        pub voter_name: String,
        /// That voter's link, for the organiser's own phone.
        pub voter_link: String,
        /// The secret with which one signs in to the practice as its organiser.
        pub key: String,
        /// The link that does so in a browser.
        pub organiser_link: String,
        /// Whether the simulated voters have been told to take part.
        pub is_simulating: bool,
        /// How the copy differs from the original, apart from its title and its voters.
        pub differences: Vec<PracticeDifference>,
        /// Each difference in its questions.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        pub ballot_differences: Vec<VoteDifference>,
    }
}

/// A way in which a practice differs from its original.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum PracticeDifference {
    /// The server holds the key, in place of the trustees.
    Trustees,
    /// The original's dates do not apply.
    Dates,
    /// The weights are invented.
    Weights,
    /// The groups have the same names, and invented members.
    Groups,
    /// A fixed quorum, or a limit on proxies, is scaled to the invented roll.
    Thresholds,
    /// Some documents or photos are left out.
    Files,
    /// Something that only a newer gateway knows.
    #[serde(other)]
    Other,
}

impl PracticeDifference {
    /// Explains the difference in English.
    #[must_use]
    pub const fn explanation(self) -> &'static str {
        match self {
            Self::Trustees => "The server holds the key, so no trustee is needed.",
            Self::Dates => "The dates do not apply: it is open now, and stays open until you close it.",
            Self::Weights => "The weights are invented, and are not those of your members.",
            Self::Groups => "The groups have the same names, and invented members.",
            Self::Thresholds => "A fixed quorum, or a limit on proxies, is scaled to the invented roll.",
            Self::Files => "Some documents or photos are left out, because they are too large or no longer stored.",
            Self::Other => "The practice's page lists a further difference.",
        }
    }
}

/// A request to sign in to a practice.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct PracticeSignIn {
    /// The practice's `key`.
    pub key: String,
    /// Whether to sign in as its second organiser, for the steps that take two people.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub second: Option<bool>,
    /// With `cli`, the refresh token is in the response instead of a cookie.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub client: Option<String>,
}

//! Lists of people that change a roll, and the responses to them.

use serde::{Deserialize, Serialize};

use crate::models::declare::{each, with_views};
use crate::models::{
    ChangeRisk, Ignored, LateVoterGroups, ListFinding, ListPreview, ListProblem, ListReading, MemberDetails, NewVoter, VoterItem,
};

/// People as data, for a roll or for the member list. Give either `members` or `voters`.
#[derive(Debug, Clone, Default, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[non_exhaustive]
pub struct NewVoters {
    /// People who are known by their e-mail address, and have at most a name and a whole weight.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub voters: Option<Vec<NewVoter>>,
    /// People with all their details. Each needs a `number` or an `email`. In an error, `line` is the place in this array, from 1.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub members: Option<Vec<MemberDetails>>,
}

impl NewVoters {
    /// Returns the request with these members.
    #[must_use]
    pub const fn members(members: Vec<MemberDetails>) -> Self {
        Self { voters: None, members: Some(members) }
    }
}

with_views! {
    /// The outcome of adding voters to the roll.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    pub struct VotersAdded {
        /// Number of new voters.
        pub added: u64,
        /// Number of voters who were already on the roll with the same details.
        pub already: u64,
        /// Number of voters whose details were corrected. Omitted if 0.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub corrected: Option<u64>,
        /// Number of voters now on the roll.
        pub total: u64,
        /// The rows, columns and sheets of the list that were not used. Omitted if there are none.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub ignored: Option<Ignored>,
    }

    /// The changes that a voter list would make to the roll, and how the list was read.
    // Generated clients know the response by this name.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(rename = "ListPreview"))]
    added #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct ListReview {
        /// The changes.
        #[serde(flatten)]
        #[cfg_attr(feature = "openapi", oai(flatten))]
        pub preview: ListPreview,
        /// How the list was read.
        #[serde(default)]
        pub reading: ListReading,
        /// The rows, columns and sheets of the list that would not be used. Omitted if there are none.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub ignored: Option<Ignored>,
    }

    /// What filling a roll does, or would do.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct RollFilled {
        /// Number of new voters.
        pub added: u64,
        /// Number of voters whose details are corrected.
        pub corrected: u64,
        /// Number of voters who are already on the roll with the same details.
        pub already: u64,
        /// Number of voters on the roll who are not in the source. They stay, unless `replace` is set.
        pub others: u64,
        /// Number of voters who are removed.
        pub removed: u64,
        /// Number of the other election's voters who are not taken, because they have a pre-registered key.
        pub skipped: u64,
        /// Number of voters on the roll afterwards.
        pub total: u64,
        /// In a preview, the first 1,000 reasons why the roll cannot be filled.
        pub errors: Vec<ListProblem>,
        /// Number of corrected voters who get a new link, because both their name and their address have changed. Omitted if there are
        /// none.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub renewed: Option<u64>,
    }

    /// The outcome of removing several voters.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct VotersRemoved: FromView {
        /// Number of voters who were removed.
        pub removed: u64,
        /// Number of labels that were not on the roll.
        pub absent: u64,
        /// The first 1,000 of those labels.
        pub absent_labels: Vec<String>,
        /// Number of voters now on the roll.
        pub total: u64,
        /// The parts of a file that were not read, such as hidden rows.
        pub findings: Vec<ListFinding>,
        /// The rows, columns and sheets of the list that were not used. Omitted if there are none.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub ignored: Option<Ignored>,
    }

    /// A request to add voters after the election was published.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    pub struct LateRequest {
        /// Its number, from 1.
        pub number: u32,
        /// asked, agreed (but not on the roll yet), added or declined.
        pub state: String,
        /// The reason why they were not on the roll. It is public.
        pub reason: String,
        /// The voters.
        pub voters: Vec<VoterItem>,
        /// The person who made the request.
        pub asked_by: String,
        /// When the request was made.
        pub asked_at: String,
        /// The person who agreed or declined.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub answered_by: Option<String>,
        /// When they agreed or declined.
        #[serde(skip_serializing)]
        pub answered_at: Option<String>,
        /// Whether the caller can agree: another person made the request, or an earlier agreement was interrupted.
        pub may_agree: bool,
        /// The rows, columns and sheets of the list that were not used, if there are any. Only the response to the list has them.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub ignored: Option<Ignored>,
        /// The groups of each voter. Omitted if the election has none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub groups: Vec<LateVoterGroups>,
        /// What agreeing now would do to the result, or to the secrecy of ballots. Omitted if nothing, and once it is answered.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub risks: Vec<ChangeRisk>,
    }

    /// All requests to add late voters to an election.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct LateRequests {
        /// The requests, oldest first.
        pub requests: Vec<LateRequest> => each,
    }

    released {
        /// Voters to add to the roll.
        ///
        /// Deprecated: use [`full::NewVoters`](crate::full::NewVoters), which has every field.
        #[derive(Debug, Clone, Serialize)]
        #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
        pub struct NewVoters {
            /// The voters.
            pub voters: Vec<NewVoter>,
        }

        impl From<NewVoters> for super::NewVoters {
            fn from(NewVoters { voters }: NewVoters) -> Self {
                Self { voters: Some(voters), members: None }
            }
        }
    }
}

impl ListReview {
    /// Creates a review.
    #[must_use]
    pub const fn new(preview: ListPreview, reading: ListReading, ignored: Option<Ignored>) -> Self {
        Self { preview, reading, ignored }
    }
}

impl LateRequests {
    /// Creates the list.
    #[must_use]
    pub const fn new(requests: Vec<LateRequest>) -> Self {
        Self { requests }
    }
}

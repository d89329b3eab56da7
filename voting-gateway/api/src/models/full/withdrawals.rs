//! Requests to withdraw an option.

use serde::{Deserialize, Serialize};

use crate::models::ChangeRisk;
use crate::models::declare::{each, with_views};

with_views! {
    /// A request to withdraw an option.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    pub struct WithdrawalRequest {
        /// Its number, from 1.
        pub number: u32,
        /// asked, agreed (but not yet in effect), left-out or declined.
        pub state: String,
        /// Index of the contest, from 0.
        pub contest: u16,
        /// Index of the option in the contest, from 0. The people on closed lists are numbered on from the last list, in the order of
        /// the rules' `candidates`.
        pub option: u16,
        /// The option's name.
        pub name: String,
        /// The reason. It is public.
        pub reason: String,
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
        /// What agreeing now would do to the result, or to the secrecy of ballots. Omitted if nothing, and once it is answered.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub risks: Vec<ChangeRisk>,
        /// Whether it has neither been declined nor taken effect, and the candidate still stands. Older gateways omit it.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub pending: Option<bool>,
    }

    /// All withdrawal requests of an election.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    added #[derive(Default)]
    pub struct WithdrawalRequests {
        /// The requests, oldest first.
        pub requests: Vec<WithdrawalRequest> => each,
    }
}

//! The run-offs that a result offers.

use serde::{Deserialize, Serialize};

use crate::models::declare::{each, with_views};
use crate::models::{BarredCandidate, RunOffChoice};

with_views! {
    /// The run-offs that can follow an election.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    added #[derive(Default)]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct RunOffOffers {
        /// The contests with seats that stayed unfilled for lack of a majority, or because a tie failed. Empty before the count.
        pub contests: Vec<RunOffOffer> => each,
    }

    /// The run-offs that can follow one contest.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    added #[derive(Default)]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct RunOffOffer {
        /// The contest's index, from 0.
        pub contest: u16,
        /// Number of seats that a run-off would fill.
        pub seats: u16,
        /// `all`, followed by the choices that leave somebody out.
        pub choices: Vec<RunOffChoice>,
        /// The id of the run-off, if one has been set up.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        pub run_off: Option<String>,
        /// Those whom the question's own rules keep out of every choice. Omitted if there are none.
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        added pub barred: Vec<BarredCandidate>,
    }
}

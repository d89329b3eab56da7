//! What an organiser should know when a voter's address changes, or their link is replaced.
//!
//! | route | does |
//! |---|---|
//! | `GET /elections/{id}/addresses` | returns an [`AddressCheck`] |

use serde::{Deserialize, Serialize};

use super::declare::complete;
use super::fields::invalid_as_default;
use super::roll::FactCorrection;

complete! {
    /// What was done in a voter's name, and stays when their link is replaced. Nobody can tell whether they did it themselves.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct LinkUse {
        /// Whether they have an online ballot of their own, in the election or in a vote of the meeting.
        pub has_voted: bool,
        /// Whether they are marked as having voted on paper, in the election or in a vote that is open.
        #[serde(default)]
        pub has_voted_on_paper: bool,
        /// Whether somebody holds their proxy. They or the office can end it.
        pub has_given_proxy: bool,
        /// Whether they hold proxies. Whoever gets the new link can use those.
        #[serde(default)]
        pub holds_proxies: bool,
        /// Whether they have been checked in to the meeting. Its records show that under the name that the roll has now.
        #[serde(default)]
        pub has_attended: bool,
        /// Whether a ballot was cast under a proxy that they hold.
        pub has_voted_as_proxy: bool,
        /// Whether the ledger takes no other key for them. A new link can then vote only on the device that has the present one.
        pub is_tied_to_device: bool,
        /// What can be done if the ballot or the device is somebody else's.
        #[serde(default, deserialize_with = "invalid_as_default", skip_serializing_if = "Option::is_none")]
        pub remedy: Option<LinkRemedy>,
    }
}

/// What can be done for a voter whose link somebody else has used.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum LinkRemedy {
    /// They vote with the new link, which replaces the ballot.
    VoteAgain,
    /// They vote on paper, and that ballot counts.
    Paper,
    /// The chair holds the meeting's vote again.
    RepeatVote,
    /// The office replaces the election.
    ReplaceElection,
}

complete! {
    /// The voters of a roll whose link may go, or has gone, to the wrong address.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct AddressCheck {
        /// Those for whom the member list has another address. `old` is on the roll, and `new` in the list. If the name differs too,
        /// it is among the facts.
        pub outdated: AddressFindings,
        /// Those whose link was mailed to an earlier address, where it still works. That is `old`, and `new` is on the roll.
        pub mailed_elsewhere: AddressFindings,
        /// In a draft: those without an email address whose name has changed since their link was handed out, perhaps for the election
        /// that it replaces. That link still works, though it may be another person's. They have no `facts`.
        pub renamed: AddressFindings,
    }
}

/// Voters with one kind of doubtful address.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct AddressFindings {
    /// Their number.
    pub count: u64,
    /// Up to twenty of them.
    pub first: Vec<AddressFinding>,
}

complete! {
    /// A voter with a doubtful address.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct AddressFinding {
        /// Their label on the roll.
        pub label: String,
        /// Their name on the roll.
        pub name: String,
        /// The details that differ.
        pub facts: Vec<FactCorrection>,
    }
}

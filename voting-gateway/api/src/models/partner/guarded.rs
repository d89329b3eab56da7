//! What a partner publishes at its own address, from its own history.

use serde::{Deserialize, Serialize};

use super::GuardStanding;
use crate::models::declare::complete;
use crate::models::fields::invalid_as_default;
use crate::models::full::ElectionResult;
use crate::models::{BallotFate, QuestionOutcome, RollExtensionModel, SecrecyWarning, StruckModel};

complete! {
    /// Another organisation's election or meeting that this server guards.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    #[serde(default)]
    pub struct GuardedElection {
        /// Its id.
        pub id: String,
        /// Its title.
        pub title: String,
        /// Its phase.
        pub phase: String,
        /// Whether it is a meeting.
        pub is_meeting: bool,
        /// The organisation that holds it.
        pub home_name: String,
        /// That organisation's server.
        pub home_url: String,
        /// The digest of that server's genesis, which was pinned at the pairing.
        pub genesis: String,
        /// The organisation that operates this server.
        pub partner_name: String,
        /// This server's public key as a trustee.
        pub key: String,
        /// The time of the newest block that this server has verified.
        pub followed_until: String,
        /// The number of voters on the roll, without any who have been struck from it.
        pub roll_size: u64,
        /// When this server pinned the roll. Since then, it can only be extended in public.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub roll_pinned_at: Option<String>,
        /// Whether the roll arrived or changed after the first ballot, for example because this server was away.
        pub is_roll_late: bool,
        /// Voters who were added after the announcement.
        pub roll_extensions: Vec<RollExtensionModel>,
        /// Present if the election announced that voters may be struck from its roll: how many have been, and why.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub struck: Option<StruckModel>,
        /// Alarms and objections.
        pub standing: GuardStanding,
        /// Present if this server tells the members what is recorded in their name.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub telling: Option<GuardedTelling>,
        /// The election itself, or the votes of the meeting.
        pub counts: Vec<GuardedCount>,
        /// What stands on a meeting's items, in the agenda's order. Amendments come before their motion.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(skip_serializing_if = "Vec::is_empty")]
        pub items: Vec<GuardedItem>,
        /// Whether the bundle can be downloaded now.
        pub has_bundle: bool,
        /// This server's newest signed statement about it.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub statement: Option<String>,
        /// The latest time at which this server erases the roll.
        pub erase_by: String,
    }

    /// How many members a partner can tell.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    #[serde(default)]
    pub struct GuardedTelling {
        /// Voters with an approved address, who are told.
        pub with_address: u64,
        /// Voters whose address the scrutineer has yet to approve.
        pub unapproved: u64,
        /// Voters who are listed without an address, and cannot be told.
        pub without_address: u64,
        /// Voters on the roll whose names and addresses have not arrived.
        pub unlisted: u64,
        /// When the scrutineer approved the addresses. Nobody is told before.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub approved_at: Option<String>,
    }

    /// An item of a meeting, or an amendment to one, as its partner has worked it out.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    #[serde(default)]
    pub struct GuardedItem {
        /// Its id.
        pub id: String,
        /// The item's title, with its corrections.
        pub title: String,
        /// Present if it is an amendment: the wording that it proposes.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub amendment: Option<String>,
        /// The ids of its votes among the meeting's `counts`, the oldest first.
        pub votes: Vec<String>,
        /// What stands on each question. A vote whose figures are held awaits publication, even if the chair has announced its verdict.
        pub outcomes: Vec<QuestionOutcome>,
    }

    /// An election or one vote of a meeting, as its partner has counted it.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    #[serde(default)]
    pub struct GuardedCount {
        /// Its id.
        pub id: String,
        /// Its title.
        pub title: String,
        /// Its phase.
        pub phase: String,
        /// The number of voters whose online ballot counts.
        pub voted: u64,
        /// Present if its sums may show how people voted. This server works that out from the roll that it has pinned, or for a
        /// meeting's vote from who is entitled, while that vote is open.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub warning: Option<SecrecyWarning>,
        /// The recount, once the result is published. It is about these ballots only, and has no `outcomes`.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub result: Option<ElectionResult>,
    }

    /// A ballot in a partner's own history.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    #[serde(default)]
    pub struct GuardedBallot {
        /// Its code.
        pub code: String,
        /// The id of its election, or of its vote in a meeting.
        pub election: String,
        /// The title of that.
        pub title: String,
        /// When it was recorded.
        pub recorded_at: String,
        /// Whether it counts. If not, `fate` says why.
        pub counts: bool,
        /// What has become of it. Omitted by older servers.
        #[cfg_attr(feature = "openapi", oai(skip_serializing_if_is_none))]
        #[serde(skip_serializing_if = "Option::is_none", deserialize_with = "invalid_as_default")]
        pub fate: Option<BallotFate>,
    }
}

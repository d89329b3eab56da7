//! What needs an organiser, across all the elections and meetings that they run.

use serde::{Deserialize, Serialize};

use super::declare::complete;

complete! {
    /// What needs the caller, and what is under way without them.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct Today {
        /// What needs the caller, the most urgent first.
        pub needs: Vec<TodayItem>,
        /// Elections and meetings that are running or being prepared. Each appears at most once.
        pub under_way: Vec<TodayItem>,
    }
}

/// One thing to do, or one election that is under way.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct TodayItem {
    /// What it is. Later versions may add kinds.
    pub kind: TodayKind,
    /// The election or meeting. Omitted for a trouble of the server.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub election_id: Option<String>,
    /// Its title.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// Whether it is a meeting.
    #[serde(default)]
    pub meeting: bool,
    /// How many requests, nominations, letters or voters it is about. For `voting`, how many have voted online.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub count: Option<u64>,
    /// For `voting`, the number of voters on the roll.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub roll_size: Option<u64>,
    /// When voting opens or closes, the meeting begins, nominations reach their next deadline, or the data is erased.
    /// Omitted if no time is set.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub at: Option<String>,
    /// For `server-trouble`: its kind, such as `copy`, `disk` or `partner`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub trouble: Option<String>,
    /// For `server-trouble` and `outdated`: its cause, in English.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub detail: Option<String>,
}

impl TodayItem {
    /// Creates an item that is about no election.
    #[must_use]
    pub const fn new(kind: TodayKind) -> Self {
        Self {
            kind,
            election_id: None,
            title: None,
            meeting: false,
            count: None,
            roll_size: None,
            at: None,
            trouble: None,
            detail: None,
        }
    }
}

/// The kinds of item, the most urgent first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum TodayKind {
    /// The server has a trouble. Only administrators get this.
    ServerTrouble,
    /// The store has lost recent changes to an election's roll, or to something else that belongs to it.
    Outdated,
    /// The partner has raised an alarm, and will not help to count.
    PartnerStopped,
    /// Voting is open, and one or two people have cast all the ballots on a question, with proxies. Unless a third person votes on
    /// it, the partner will raise an alarm before the count.
    TooFewPeople,
    /// A meeting is in session.
    MeetingInSession,
    /// Somebody else has asked to add voters.
    ApproveLateVoters,
    /// Somebody else has asked to withdraw a candidate.
    ApproveWithdrawal,
    /// Somebody else has asked to strike voters from the roll.
    ApproveStrike,
    /// A mailing cannot go on.
    MailStuck,
    /// The planned end has passed, or everybody has voted.
    CloseVoting,
    /// The count waits until an organiser declares the roll final.
    FinalRoll,
    /// The count waits for a person to decide a tie. In a meeting, it is that of one of its votes.
    DecideTie,
    /// The count waits for the paper ballots.
    CountPaper,
    /// Voting has closed, and the count waits for an organiser.
    CountVotes,
    /// Voting has closed, and the count waits for the partner. It goes on by itself once that has done its part.
    PartnerAwaited,
    /// A result is not published automatically, because it would reveal individual votes.
    HeldResult,
    /// The result is certified, and waits for an organiser.
    PublishResult,
    /// A meeting begins within two days, or should have begun.
    MeetingSoon,
    /// Voters with an address have had no invitation.
    Invite,
    /// Invitations have bounced.
    MailBounced,
    /// Voters need a letter.
    PrintLetters,
    /// An announced election waits for an organiser to open it.
    OpenVoting,
    /// Nominations are ready for a decision.
    DecideNominations,
    /// The last deadline for nominations has passed, and they wait to be closed.
    CloseNominations,
    /// Trustees must send their keys, make the election's key, or decrypt.
    TrusteesAwaited,
    /// The trustees have made the key, so the announcement can follow.
    Announce,
    /// The voters were invited by mail, but not told the result. This lapses after two weeks.
    MailResult,
    /// The retention period erases the personal data within a week.
    ErasureDue,
    /// Under way: voting is open.
    Voting,
    /// Under way: voting has closed, and no result is published yet.
    Counting,
    /// Under way: it is announced, and has not begun.
    Announced,
    /// Under way: it is a draft, and its members can make or support nominations.
    Nominations,
    /// Under way: it is a draft.
    Draft,
    /// A client reads a kind of a later version as this. No gateway sends it.
    #[serde(other)]
    Other,
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_kind_of_a_later_version_does_not_spoil_the_list() {
        let today: Today = serde_json::from_str(r#"{"needs": [{"kind": "water-the-plants"}], "under_way": []}"#).unwrap();
        assert_eq!(today.needs, [TodayItem::new(TodayKind::Other)]);
    }
}

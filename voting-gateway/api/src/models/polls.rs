//! A quick vote: one question, set up and opened by one request.

use data_encoding::BASE64;
use serde::{Deserialize, Serialize};

use super::ListFinding;
use super::declare::complete;

/// The warning for the organiser of a sealed election whose weights may reveal votes.
#[doc(hidden)]
pub const REVEALING_ROLL: &str = "the weights on this roll may reveal how people vote, although the ballots are sealed. \
Every ballot's weight is public, and the totals may add up in only one way. Voters will be told before they cast, and a result \
that reveals a vote will wait for you to publish it. To avoid this, use a few weights that many voters share";

/// A quick vote to start.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewPoll {
    /// The question, which is also the election's title.
    pub question: String,
    /// The answers, of which each voter chooses one. A tie decides nothing. Answers such as Yes and No make a motion, which needs a
    /// simple majority.
    pub answers: Vec<String>,
    /// Who votes.
    pub voters: PollVoters,
    /// Whether to mail the voters their links. Default: false.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub invite: Option<bool>,
}

impl NewPoll {
    /// Creates a request that mails nobody.
    #[must_use]
    pub fn new(question: impl Into<String>, answers: impl IntoIterator<Item = impl Into<String>>, voters: PollVoters) -> Self {
        Self { question: question.into(), answers: answers.into_iter().map(Into::into).collect(), voters, invite: None }
    }
}

/// The voters of a quick vote. Give either `members` or `list`.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct PollVoters {
    /// Whether they are everybody on the member list.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub members: Option<bool>,
    /// A file in Base64: text with one name or email address on each line, or any list that an import reads.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub list: Option<String>,
}

impl PollVoters {
    /// Everybody on the member list.
    #[must_use]
    pub const fn members() -> Self {
        Self { members: Some(true), list: None }
    }

    /// The people in a file with these contents.
    #[must_use]
    pub fn listed(contents: &[u8]) -> Self {
        Self { members: None, list: Some(BASE64.encode(contents)) }
    }
}

complete! {
    /// What to know about the voters of a quick vote before it starts.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct PollPreview {
        /// The number of voters.
        pub voters: u64,
        /// How many of them an invitation would be mailed to. It is 0 if the server cannot send mail.
        pub by_mail: u64,
        /// Whether they are so few that the result gives away their votes.
        pub is_too_small: bool,
        /// Whether their weights are likely to let the result reveal votes.
        pub weights_may_reveal: bool,
        /// Whether trustees guard this server's elections. They must make a key first, so a quick vote is refused.
        pub needs_trustees: bool,
        /// What was left out of the list or may be wrong with it, in English.
        pub notes: Vec<String>,
        /// The `notes` with their codes and values, so that a page can word them. For a code that begins with `line_`, `count` is the line.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub findings: Option<Vec<ListFinding>>,
        /// A list with one person on each line, as a table that an import reads.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub table: Option<String>,
    }
}

impl PollPreview {
    /// Returns the notes, followed by the warnings that the flags stand for, in English.
    #[must_use]
    pub fn all_notes(&self) -> Vec<String> {
        let mut notes = self.notes.clone();
        if self.is_too_small {
            let who = if self.voters == 1 { "voter" } else { "voters" };
            notes.push(format!("with only {} {who}, the result gives away how they voted", self.voters));
        }
        if self.weights_may_reveal {
            notes.push(REVEALING_ROLL.to_owned());
        }
        notes
    }
}

complete! {
    /// A quick vote that has started.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct StartedPoll {
        /// The id of its election.
        pub election_id: String,
        /// The number of voters.
        pub voters: u64,
        /// The number of the mailing with the invitations, if any are sent.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub mailing: Option<u32>,
        /// The notes and warnings of its preview, and any caution about its answers, in English.
        pub notes: Vec<String>,
        /// Whether it is in no backup of its network yet.
        pub lacks_backup: bool,
    }
}

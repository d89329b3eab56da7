//! Warnings that a proxy will not do what its member expects.

use serde::{Deserialize, Serialize};

/// A proxy under which nobody may vote, or that puts the count at risk.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct ProxyWarning {
    /// The reason.
    pub kind: ProxyLapse,
    /// The name of the member who granted it.
    pub member: String,
    /// The name of its holder.
    pub holder: String,
    /// The warning in English.
    pub message: String,
}

/// What is wrong with a proxy.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ProxyLapse {
    /// The holder has granted a proxy too, and proxies are not passed on.
    NotPassedOn,
    /// The holder has left the meeting.
    HolderLeft,
    /// The member counts in the open vote, but only they can still cast their ballot.
    OnlyInPerson,
    /// The open vote was called before the member was represented.
    FromNextVote,
    /// The proxy of the earlier round does not apply in this run-off.
    NotCarriedOver,
    /// The proxy works, but with it fewer than three people would answer a question. A partner would then raise an alarm.
    TooFewPeople,
    /// A reason that this version does not know. Show the message.
    #[serde(other)]
    Other,
}

impl ProxyWarning {
    /// Words a warning about the members with these names.
    #[must_use]
    pub fn new(kind: ProxyLapse, member: String, holder: String) -> Self {
        let message = match kind {
            ProxyLapse::NotPassedOn => format!(
                "{holder} has also appointed someone, and a proxy cannot be passed on. \
                 Nobody will vote for {member} unless {holder} takes part in person."
            ),
            ProxyLapse::HolderLeft => format!("{holder} has left, so nobody will vote for {member} from the next vote on."),
            ProxyLapse::OnlyInPerson => {
                format!("{holder} cannot vote for {member} in the vote that is open now. Only {member} can cast that ballot.")
            }
            ProxyLapse::FromNextVote => format!("{holder} can vote for {member} from the next vote on, but not in the open one."),
            ProxyLapse::NotCarriedOver => {
                format!("{holder} held the proxy of {member} in the last round, but it could not be carried over to this one.")
            }
            ProxyLapse::TooFewPeople => format!(
                "If all proxies are used, fewer than three people will answer one of the questions. That could show how they voted, \
                 so the partner may refuse to count. It helps if {member} votes in person instead of through {holder}."
            ),
            ProxyLapse::Other => format!("{holder} cannot vote for {member}."),
        };
        Self { kind, member, holder, message }
    }
}

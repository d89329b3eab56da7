//! What members, nominees and the office do to a nomination.

use serde::{Deserialize, Serialize};

/// A proposal of a candidate or a motion.
///
/// The candidate is the proposer, unless `member`, `label` or `email` names somebody else. Whoever proposes themselves has accepted.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct NewNomination {
    /// The number of the post. Without it, this is a motion.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub post: Option<u16>,
    /// The `id` of a member who was found by name.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub member: Option<String>,
    /// For the office: the candidate's label on the roll.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub label: Option<String>,
    /// The address of a candidate who is no member. The office may leave it empty.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The motion's title, or the name of a candidate whose name is not on the roll.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The motion's wording, or the statement of somebody who proposes themselves.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
    /// For the office: the label of the member who proposed it on paper. It is empty if nobody did, as with a committee's candidate.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub proposer: Option<String>,
    /// For somebody who proposes themselves: those of the post's `reserved_for` that they stand for, and agree to have published.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stands_for: Option<Vec<String>>,
}

impl NewNomination {
    /// Proposes oneself for a post.
    #[must_use]
    pub fn for_post(post: u16) -> Self {
        Self { post: Some(post), ..Self::default() }
    }

    /// Proposes a motion.
    pub fn motion(title: impl Into<String>, wording: impl Into<String>) -> Self {
        Self { name: Some(title.into()), text: Some(wording.into()), ..Self::default() }
    }
}

/// New words for a nomination. What is omitted stays.
///
/// Any change to a motion voids its support, and so does a nominee's change of their name. Once it is admitted, only the office can
/// change a candidate, and nobody a motion.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct NominationWords {
    /// The candidate's name on the ballot, or the motion's title.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The candidate's statement, or the motion's wording.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub text: Option<String>,
}

/// A nominee's answer. Declining takes an admitted candidate off the ballot.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct NomineeConsent {
    /// Whether they stand, and agree that their name, statement and photo are published.
    pub accepted: bool,
    /// For the office: the answer came on paper.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub on_paper: Option<bool>,
    /// Those of the post's `reserved_for` that they stand for, and agree to have published. If omitted, their earlier choice stays.
    /// They can change it by accepting again, until they are admitted.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub stands_for: Option<Vec<String>>,
}

impl NomineeConsent {
    /// Creates the caller's own answer.
    #[must_use]
    pub const fn new(accepted: bool) -> Self {
        Self { accepted, on_paper: None, stands_for: None }
    }
}

/// A member's support, or its withdrawal.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct NominationSupport {
    /// Whether they support it.
    pub given: bool,
    /// The `revision` that they read. If it has been reworded since, the response is `changed_meanwhile`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub revision: Option<u32>,
    /// For the office: the label of the member who did so on paper.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub label: Option<String>,
}

impl NominationSupport {
    /// Gives the caller's own support, or takes it back.
    #[must_use]
    pub const fn new(given: bool) -> Self {
        Self { given, revision: None, label: None }
    }
}

/// The office's decision. It can be changed until nominations are closed.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct NominationDecision {
    /// Whether it goes on the ballot. That needs the nominee's consent and enough supporters.
    pub admitted: bool,
    /// Why it is refused, up to 1,000 bytes. The nominee and the proposer are told.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub reason: Option<String>,
    /// The `revision` that was examined. If it has changed since, the response is `changed_meanwhile`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub revision: Option<u32>,
}

impl NominationDecision {
    /// Admits a nomination.
    #[must_use]
    pub const fn admit() -> Self {
        Self { admitted: true, reason: None, revision: None }
    }

    /// Refuses a nomination.
    pub fn refuse(reason: impl Into<String>) -> Self {
        Self { admitted: false, reason: Some(reason.into()), revision: None }
    }
}

/// The end of nominations. Every nomination that is `ready` must have been decided.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields, skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct CloseNominations {
    /// Closes them although a deadline has not passed. The record shows that.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub early: Option<bool>,
}

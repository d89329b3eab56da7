//! The outcome of copying a meeting: the new draft, and what its organiser should look at.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::declare::complete;
use super::fields::invalid_as_default;

complete! {
    /// A draft that was made from an earlier meeting.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct CopiedMeeting {
        /// The id of the new meeting.
        pub id: String,
        /// The number of members on its roll.
        pub members: u64,
        /// What could not be copied, or should be checked before the meeting is announced.
        pub notes: Vec<CopyNote>,
    }
}

/// Something to look at in the copy of a meeting.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[non_exhaustive]
pub struct CopyNote {
    /// What it is about.
    #[serde(deserialize_with = "invalid_as_default")]
    pub kind: CopyNoteKind,
    /// The id of the vote or the topic that it concerns, in the new meeting.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub item: Option<String>,
    /// That item's title.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub title: Option<String>,
    /// The name of the group, the document, the candidate or the trustee that it concerns.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// The whole note, in English.
    pub message: String,
    /// The note in other languages, such as `de`. Present if it says how a vote differs from the earlier one.
    #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub translations: BTreeMap<String, String>,
}

/// What a note on the copy of a meeting is about.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum CopyNoteKind {
    /// The roll is empty, as it is if the earlier meeting was erased.
    NoMembers,
    /// The roll is that of the earlier meeting, and the member list has other people.
    MembersDiffer,
    /// Members who had registered keys of their own are not on the roll.
    MembersLeftOut,
    /// It is no longer known who was in a vote's group. It has nobody, and the meeting cannot be announced until it is chosen again.
    ChooseGroup,
    /// A group leaves out the same people as before, or its rule does not fit the member list.
    CheckGroup,
    /// It is no longer known who was in a group that no vote needs, so the copy does not have it.
    GroupLeftOut,
    /// A document, a photo or a statement is no longer stored.
    FileMissing,
    /// A vote was edited during the earlier meeting, so its announced wording is not known. The copy has the last one.
    Reworded,
    /// A trustee must send a new key.
    TrusteeAwaited,
    /// Something else. The message says what.
    #[default]
    Other,
}

impl CopyNote {
    /// Creates a note on the meeting as a whole.
    pub fn new(kind: CopyNoteKind, message: impl Into<String>) -> Self {
        Self { kind, message: message.into(), ..Self::default() }
    }

    /// Says which item of the agenda it concerns.
    #[must_use]
    pub fn on(self, item: String, title: &str) -> Self {
        Self { item: Some(item), title: Some(title.to_owned()), ..self }
    }

    /// Says which group, document, candidate or trustee it concerns.
    #[must_use]
    pub fn naming(self, name: &str) -> Self {
        Self { name: Some(name.to_owned()), ..self }
    }
}

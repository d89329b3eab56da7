//! A meeting's notice: what its mail, its letter and its page all say.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::agenda::{AgendaKind, MeetingRules};
use super::declare::complete;
use super::meetings::ProxyRulesModel;
use super::questions::AttachmentModel;

complete! {
    /// A meeting's notice. It is the same for every member.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct MeetingNotice {
        /// The meeting's title.
        pub title: String,
        /// Its description.
        pub description: String,
        /// When it is to begin or, after an adjournment, to go on.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub starts_at: Option<String>,
        /// Where.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub place: Option<String>,
        /// When its time or place was last changed, if that was after the announcement.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub changed_at: Option<String>,
        /// Whether it is between two sittings.
        pub adjourned: bool,
        /// The agenda, without what was cancelled before it was taken up.
        pub items: Vec<NoticeItem>,
        /// Present if proxies are allowed.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub proxies: Option<ProxyRulesModel>,
        /// Its further rules.
        pub rules: MeetingRules,
    }

    /// An item of the agenda, in full.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct NoticeItem {
        /// Id.
        pub id: String,
        /// Title.
        pub title: String,
        /// What it is.
        pub kind: AgendaKind,
        /// The text of a topic. It may be empty.
        pub text: String,
        /// The documents of a topic.
        pub attachments: Vec<AttachmentModel>,
        /// The questions of a vote, as they read now: with their corrections, and with the amendments that were carried.
        pub questions: Vec<NoticeQuestion>,
        /// Whether members can vote on it now, ahead of the meeting.
        pub early_voting: bool,
        /// What the meeting has done with it so far, for each language of the server, such as `en`. Present once it is amended or
        /// dealt with.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        pub progress: BTreeMap<String, String>,
    }

    /// A question of a vote on the agenda.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct NoticeQuestion {
        /// The question.
        pub title: String,
        /// Its full wording. It may be empty.
        pub text: String,
        /// Its documents.
        pub attachments: Vec<AttachmentModel>,
        /// Whether it is a motion.
        pub motion: bool,
        /// The candidates or options that still stand. It is empty for a motion.
        pub candidates: Vec<NoticeCandidate>,
        /// The number of seats.
        pub seats: u16,
        /// The name of the group that may answer, unless everyone may.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub audience: Option<String>,
        /// Its own rules in sentences, for each language of the server, such as `en`. Omitted if it has none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
        pub rules: BTreeMap<String, Vec<String>>,
    }

    /// A candidate or an option.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct NoticeCandidate {
        /// Name.
        pub name: String,
        /// A short description. It may be empty.
        pub description: String,
        /// SHA-256 of their photo.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub photo: Option<String>,
        /// SHA-256 of their statement.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub statement: Option<String>,
    }
}

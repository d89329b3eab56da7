//! A member's card: all that an organiser needs to answer "I can't vote".
//!
//! | route | does |
//! |---|---|
//! | `GET /members/{label}/card` | returns a [`MemberCard`] |
//! | `POST /elections/{id}/roll/add` | takes a [`RollAddition`], and puts the member on the roll or asks for that |
//! | `POST /elections/{id}/voters/{label}/mail` | mails the voter their link |

use serde::{Deserialize, Serialize};

use super::declare::complete;
use super::fields::invalid_as_default;
use super::link_checks::LinkUse;
use super::member_record::MemberRecord;
use super::roll::FactCorrection;

complete! {
    /// Where one person stands in the elections and meetings that the caller runs. It has no access code, and never says how they
    /// voted.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct MemberCard {
        /// Their label in the member list, or else on a roll.
        pub label: String,
        /// Name. It may be empty.
        pub name: String,
        /// Their entry in the member list. Omitted for a voter who is only on a roll.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub member: Option<MemberRecord>,
        /// The open elections and meetings first, then the announced ones, then drafts that have voters.
        pub elections: Vec<CardElection>,
    }

    /// Where a person stands in one election or meeting. Exactly one of `voter` and `missing` is present.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct CardElection {
        /// The id of the election or meeting.
        pub id: String,
        /// Its title.
        pub title: String,
        /// Whether it is a meeting.
        pub is_meeting: bool,
        /// draft, ready, scheduled, open, closed, tallied, published or cancelled.
        pub phase: String,
        /// Their entry on its roll.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub voter: Option<CardVoter>,
        /// How they can be added, if they are not on its roll.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub missing: Option<CardMissing>,
    }

    /// A person's entry on a roll, and what was done to get their link to them.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct CardVoter {
        /// Their label on this roll. It differs from the member list's if their number has changed since.
        pub label: String,
        /// Their name on this roll.
        pub name: String,
        /// The address that this election's mail goes to.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub email: Option<String>,
        /// The address that this election's letter goes to, with line breaks.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub postal: Option<String>,
        /// The language of their mails and their letter.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub language: Option<String>,
        /// Why mail does not reach them.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub undeliverable: Option<String>,
        /// The addresses that the member list has otherwise: `email`, `postal` or both. With `name` too if the roll seems to have somebody else.
        pub outdated: Vec<FactCorrection>,
        /// How their link can get to them.
        #[serde(deserialize_with = "invalid_as_default")]
        pub link: CardLink,
        /// An earlier address to which a link was mailed that still works. Whoever reads its mail can vote in their place.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub link_also_at: Option<String>,
        /// What replacing their link does not undo. Omitted if there is nothing, or if voting is over.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub link_use: Option<LinkUse>,
        /// Whether a device of theirs has a certified key.
        pub has_key: bool,
        /// Whether a ballot was cast for them, online or on paper. Omitted until voting opens, after a cancellation, and for a meeting.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub has_voted: Option<bool>,
        /// Whether they are checked in. Only for a meeting that is open.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub is_present: Option<bool>,
        /// Whether every question is for a group that they are not in.
        pub has_no_question: bool,
        /// Whether the organisers have marked a letter with their current code as sent.
        pub is_letter_out: bool,
        /// What the audit log calls them in this election. Omitted if the election's secret is gone.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub audit_id: Option<String>,
        /// The mails to them, and each time that their code was handed out or replaced. The newest comes first.
        pub history: Vec<CardEvent>,
    }
}

/// How a voter's link can get to them. The first that applies is given.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum CardLink {
    /// Their key was made elsewhere, so the server has no code for them.
    OwnKey,
    /// Voting is over.
    Over,
    /// The roll is frozen, so their code admits no further device.
    Frozen,
    /// It can be shown or printed. It is not mailed until the election is announced.
    NotAnnounced,
    /// It can be shown or printed. The server sends no mail.
    NoMailServer,
    /// It can be shown or printed. The roll has no e-mail address for them.
    NoAddress,
    /// It can be mailed, shown or printed.
    #[default]
    Mailable,
    /// They have been struck from the roll, so they cannot vote, and no ballot of theirs counts. This comes before all others.
    Struck,
}

complete! {
    /// Something that was done to get a voter's link to them, or a mail that they were sent.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct CardEvent {
        /// What it was.
        #[serde(deserialize_with = "invalid_as_default")]
        pub kind: CardEventKind,
        /// When it happened, or when a mail reached its state.
        pub at: String,
        /// The organiser who did it.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub by: Option<String>,
        /// The address of a mail.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub email: Option<String>,
        /// The state of a mail: `sent`, `refused`, `waiting`, or the reason for skipping the voter, as a mailing gives it.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub state: Option<String>,
        /// Why a mail was refused, came back, or is delayed.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub reason: Option<String>,
    }
}

/// What an event on a member's card is.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "kebab-case"))]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum CardEventKind {
    /// The invitation to all voters.
    Invitation,
    /// A reminder.
    Reminder,
    /// A mailing about a change.
    Correction,
    /// The mailing of the result.
    Result,
    /// An organiser mailed the link to this voter alone.
    LinkSent,
    /// Somebody gave the voter's address, and asked for the link.
    LinkRequested,
    /// An organiser was shown the access code.
    CodeShown,
    /// An organiser got the access code for one letter.
    LetterPrinted,
    /// An organiser replaced the link, and got the new one.
    LinkReplaced,
    /// An organiser, or a program with their token, got a short link. Further ones within an hour are not listed.
    ShortLinkMade,
    /// Something that this version does not know.
    #[default]
    Other,
}

complete! {
    /// How somebody who is not on a roll can be added to it.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct CardMissing {
        /// Whether anybody can still be added.
        pub can_be_added: bool,
        /// Whether that takes a public reason, and a second organiser's approval.
        pub needs_approval: bool,
        /// The number of the request for late voters that names them, and waits for approval.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub request: Option<u32>,
        /// The person who made that request.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub asked_by: Option<String>,
    }
}

/// A member of the member list who is to be added to a roll.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct RollAddition {
    /// Their member number or e-mail address.
    pub member: String,
    /// Why they were not on the roll. It is needed once the election is announced. It becomes public, so leave their name out.
    pub reason: Option<String>,
}

impl RollAddition {
    /// Names the member.
    pub fn new(member: impl Into<String>) -> Self {
        Self { member: member.into(), reason: None }
    }

    /// Gives the public reason.
    #[must_use]
    pub fn because(self, reason: impl Into<String>) -> Self {
        Self { reason: Some(reason.into()), ..self }
    }
}

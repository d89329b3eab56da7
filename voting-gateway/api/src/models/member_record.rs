//! One member of the member list, as a person or a program reads and writes them.
//!
//! | route | does |
//! |---|---|
//! | `GET /members/{label}` | returns a [`MemberRecord`] |
//! | `PUT /members/{label}` | takes [`MemberDetails`], and returns [`MemberSaved`] |
//! | `DELETE /members/{label}` | removes the member |

use serde::{Deserialize, Serialize};

use super::declare::complete;
use super::members::MemberGroup;
use super::roll::FactCorrection;

/// The `If-Match` of a request that may only add a member, and must not replace one.
pub const NO_MEMBER_VERSION: &str = "none";

/// A member's details. They need a number or an e-mail address. In the member list, they replace what was there, so an omitted
/// field is cleared. On a roll, it stays as it is.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct MemberDetails {
    /// The member number, exactly as it is written: `0017` is not `17`. Without one, the member is known by their address. Where
    /// the path has a label, that is the default, unless it is an address.
    pub number: Option<String>,
    /// Name.
    pub name: Option<String>,
    /// E-mail address. Members with numbers may share one, or have none. Where the path has an address as its label, that is the
    /// default.
    pub email: Option<String>,
    /// Postal address, with line breaks.
    pub postal: Option<String>,
    /// Weight of their ballot, as a decimal number such as `12.5`. Default: 1.
    pub weight: Option<String>,
    /// The member's language, such as `de`.
    pub language: Option<String>,
    /// The groups that the member is in. A column or a value that the list lacks is added to it. A semicolon in a value
    /// separates two groups. A roll keeps no groups.
    #[cfg_attr(feature = "openapi", oai(default))]
    #[serde(default)]
    pub groups: Vec<MemberGroup>,
}

impl MemberDetails {
    /// Starts the details of a member with this name.
    pub fn named(name: impl Into<String>) -> Self {
        Self { name: Some(name.into()), ..Self::default() }
    }

    /// Sets the member number. One that differs from the member's label renumbers them.
    #[must_use]
    pub fn with_number(self, number: impl Into<String>) -> Self {
        Self { number: Some(number.into()), ..self }
    }

    /// Sets the e-mail address.
    #[must_use]
    pub fn with_email(self, email: impl Into<String>) -> Self {
        Self { email: Some(email.into()), ..self }
    }

    /// Sets the postal address, with line breaks.
    #[must_use]
    pub fn with_postal(self, postal: impl Into<String>) -> Self {
        Self { postal: Some(postal.into()), ..self }
    }

    /// Sets the weight, such as `2` or `"12.5"`.
    #[must_use]
    pub fn with_weight(self, weight: impl ToString) -> Self {
        Self { weight: Some(weight.to_string()), ..self }
    }

    /// Sets the language, such as `de`.
    #[must_use]
    pub fn with_language(self, language: impl Into<String>) -> Self {
        Self { language: Some(language.into()), ..self }
    }

    /// Adds the member to a group.
    #[must_use]
    pub fn in_group(mut self, column: impl Into<String>, value: impl Into<String>) -> Self {
        self.groups.push(MemberGroup::new(column, value));
        self
    }
}

complete! {
    /// A member of the member list.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct MemberRecord {
        /// What identifies the member: their number, or else their e-mail address.
        pub label: String,
        /// The member number, if they have one.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub number: Option<String>,
        /// Name. It may be empty.
        pub name: String,
        /// E-mail address, if they have one.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub email: Option<String>,
        /// Postal address, with line breaks.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub postal: Option<String>,
        /// Weight of their ballot, as a decimal number such as `12.5`.
        pub weight: String,
        /// The member's language.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub language: Option<String>,
        /// The groups that the member is in.
        pub groups: Vec<MemberGroup>,
        /// The labels that they had before, the latest first. Rolls that were filled then still know them by these.
        pub former_labels: Vec<String>,
        /// When they were last added or changed on their own. Omitted if an import has come since.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub edited_at: Option<String>,
        /// Changes whenever the member's details or groups do. Send it as `If-Match`, in quotes, to overwrite nobody else's change.
        pub version: String,
    }
}

/// Returns the details that leave the member as they are.
impl From<MemberRecord> for MemberDetails {
    fn from(MemberRecord { number, name, email, postal, weight, language, groups, .. }: MemberRecord) -> Self {
        Self { number, name: Some(name), email, postal, weight: Some(weight), language, groups }
    }
}

complete! {
    /// The outcome of adding or replacing a member.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct MemberSaved {
        /// The member as they are now.
        pub member: MemberRecord,
        /// Whether the list did not have them before.
        pub is_new: bool,
        /// Whether the request changed the list.
        pub has_changed: bool,
        /// The caller's current elections and meetings that still have an address which this request has changed. No roll changes by
        /// itself: correct the voter there.
        pub outdated_rolls: Vec<OutdatedRoll>,
    }

    /// A roll that has a member's old address.
    #[derive(Debug, Clone, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct OutdatedRoll {
        /// The id of the election or meeting.
        pub election: String,
        /// Its title.
        pub title: String,
        /// The member's label on that roll.
        pub label: String,
        /// The addresses that differ: `email`, `postal` or both. With `name` too if the roll seems to have somebody else.
        pub facts: Vec<FactCorrection>,
    }
}

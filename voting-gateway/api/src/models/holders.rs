//! Holders of proxies: the chair, representatives who are not members, and what became of a member's proxies.

use serde::{Deserialize, Serialize};

use super::declare::complete;
use super::meetings::MemberName;

/// Writes a name as `Kim Lund (17)` if it needs a distinction, and otherwise as it is.
#[must_use]
pub fn distinguished(name: &str, distinction: Option<&str>) -> String {
    distinction.map_or_else(|| name.to_owned(), |distinction| format!("{name} ({distinction})"))
}

/// Somebody who is not a member, and is to hold proxies.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[non_exhaustive]
pub struct NewRepresentative {
    /// Their name.
    pub name: String,
    /// The address to which their link is mailed once they hold a proxy. Without one, they get their code from the office.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub email: Option<String>,
    /// The language of their mails, such as `de`. Default: that of the member who names them, or else the meeting's.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub language: Option<String>,
}

impl NewRepresentative {
    /// Describes somebody by their name and, if they have one, their email address.
    #[must_use]
    pub fn new(name: impl Into<String>, email: Option<&str>) -> Self {
        Self { name: name.into(), email: email.map(str::to_owned), language: None }
    }
}

complete! {
    /// Somebody who may hold proxies in a meeting, and has no vote of their own.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(rename = "Representative", skip_serializing_if_is_none))]
    pub struct RepresentativeModel {
        /// What the office calls them, such as `R-7K3Q-9XAB`. The door and written proxies take it in place of a member's number.
        pub label: String,
        /// Their name.
        pub name: String,
        /// Their email address.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub email: Option<String>,
        /// The language of their mails.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub language: Option<String>,
        /// The member who named them. Other members cannot choose them. Omitted if the office added them.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub named_by: Option<MemberName>,
    }

    /// A meeting's representatives.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct Representatives {
        /// All of them, sorted by name.
        pub representatives: Vec<RepresentativeModel>,
    }
}

/// Says who takes proxies as the chair.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[non_exhaustive]
pub struct NewProxyChair {
    /// The number or address of a member, or the label of a representative. Without it, nobody does.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub holder: Option<String>,
}

complete! {
    /// Whether members can give their proxy to the chair.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct ProxyChair {
        /// Whether they can.
        pub takes_proxies: bool,
        /// Who that is. Only for those who run the meeting: members find the chair among their holders.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub holder: Option<MemberName>,
    }

    /// Somebody who holds, or has held, a member's proxy.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct ListedHolder {
        /// Their address or number on the roll, or their label as a representative.
        pub label: String,
        /// Their name.
        pub name: String,
        /// Present if they are not a member.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub representative: Option<bool>,
        /// When the proxy was granted. Omitted in a list without times.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub granted_at: Option<String>,
        /// When it ended. Omitted if it has not, and in a list without times.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub ended_at: Option<String>,
        /// Present if it ended because they declined it. Omitted in a list without times.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub declined: Option<bool>,
    }

    /// A proxy that its holder has declined.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct DeclinedProxy {
        /// The holder's name.
        pub holder: String,
        /// What tells the holder from others of that name. Omitted if there are none.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub distinction: Option<String>,
        /// When they declined.
        pub at: String,
    }
}

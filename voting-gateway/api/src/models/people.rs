//! Accounts, and the teams that run elections.

use serde::{Deserialize, Serialize};

/// A set of permissions that an account can have.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "lowercase"))]
#[serde(rename_all = "lowercase")]
pub enum Role {
    /// Votes in elections that list them on the roll.
    Voter,
    /// Sets up and runs all elections, and manages accounts.
    Admin,
    /// Sets up elections. Runs their own, and those that name them as a helper.
    Organiser,
    /// Holds a share of a sealed election's key.
    Trustee,
    /// Reads audit material.
    Auditor,
    /// Observes, without further permissions.
    Observer,
}

impl Role {
    /// Returns the role's name in the API.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Voter => "voter",
            Self::Admin => "admin",
            Self::Organiser => "organiser",
            Self::Trustee => "trustee",
            Self::Auditor => "auditor",
            Self::Observer => "observer",
        }
    }
}

/// A new password.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct NewPassword {
    /// The part of the setup link after the `#`.
    pub token: String,
    /// The password, at least 15 characters long.
    pub password: String,
    /// Set to `cli` to receive the refresh token in the response body instead of a cookie.
    pub client: Option<String>,
}

/// A request to reset a forgotten password.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct Forgotten {
    /// E-mail address of the account.
    pub email: String,
}

/// A person with an account.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct Person {
    /// Stable id. The audit log uses it.
    pub id: String,
    /// E-mail address.
    pub email: String,
    /// Name.
    pub name: String,
    /// The person's roles, without those from a provider's groups.
    pub roles: Vec<Role>,
    /// True until the person sets a password or signs in at a provider.
    pub invited: bool,
}

/// A page of accounts, sorted by name.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct PersonPage {
    /// Number of matching accounts, across all pages.
    pub total: u64,
    /// The accounts on this page.
    pub people: Vec<Person>,
    /// Pass this as `after` to get the next page. Omitted on the last page.
    pub next: Option<String>,
}

/// A request to create an account.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct NewPerson {
    /// The e-mail address to sign in with.
    pub email: String,
    /// Name. Default: the part of the address before the `@`.
    pub name: Option<String>,
    /// The person's roles, at least one.
    pub roles: Vec<Role>,
}

/// Changes to an account. Omitted fields keep their values.
#[derive(Debug, Clone, Serialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
pub struct PersonChange {
    /// Name.
    pub name: Option<String>,
    /// The complete new list of roles.
    pub roles: Option<Vec<Role>>,
}

/// An invitation to set a password.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
pub struct SetupLink {
    /// The invited person.
    pub person: Person,
    /// Whether the link is sent by e-mail.
    pub mailed: bool,
    /// The link, unless it is sent by e-mail. It works once and expires after 24 hours. If the gateway has no public URL
    /// configured, the link starts with `/`: prepend the service's address.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
}

/// A member of an election's team.
#[derive(Debug, Clone, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
pub struct TeamMember {
    /// Address of the account.
    pub email: String,
    /// Name.
    pub name: String,
}

/// The one job to which a helper is limited.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Enum), oai(rename_all = "lowercase"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum HelperDuty {
    /// Checks people in and out of a meeting, and records written proxies.
    Door,
    /// Enters the figures of the paper ballots.
    Teller,
}

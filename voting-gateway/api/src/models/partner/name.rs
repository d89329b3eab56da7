//! How an election names its partner: as a trustee, so that ballots are bound to it and every release can read it.

use std::fmt;

use voting_core::crypto::PublicKey;
use voting_core::election::{ElectionDefinition, SERVER_TRUSTEE};

const PREFIX: &str = "Partner: ";

/// The partner that guards an election. As text, it is the trustee's name: `Partner: Riverside Club (https://vote.riverside.example)`.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct PartnerName {
    /// The organisation that operates the partner.
    pub name: String,
    /// The partner's address, without a trailing slash.
    pub url: String,
}

impl PartnerName {
    /// The most bytes of the name, and of the address. Both together fit a trustee's name.
    pub const MAX_BYTES: usize = 140;

    /// Names a partner.
    pub fn new(name: impl Into<String>, url: impl Into<String>) -> Self {
        Self { name: name.into(), url: url.into() }
    }

    /// Reads a trustee's name. Returns `None` if it is not that of a partner.
    #[must_use]
    pub fn parse(trustee: &str) -> Option<Self> {
        let (name, url) = trustee.strip_prefix(PREFIX)?.strip_suffix(')')?.rsplit_once(" (")?;
        let host = url.strip_prefix("https://").or_else(|| url.strip_prefix("http://"))?;
        let is_plain = !host.is_empty() && host.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-._~:/[]%".contains(&byte));
        (is_plain && !name.is_empty()).then(|| Self::new(name, url))
    }

    /// Returns an election's partner and its key: the second of two trustees, who are both needed, after the server.
    #[must_use]
    pub fn of(definition: &ElectionDefinition) -> Option<(Self, PublicKey)> {
        let all = definition.secrecy.trustees().filter(|all| all.threshold == 2)?;
        match all.trustees.as_slice() {
            [server, partner] if server.name == SERVER_TRUSTEE => Some((Self::parse(&partner.name)?, partner.key)),
            _ => None,
        }
    }

    /// Returns the address of the partner's page about an election or a meeting.
    #[must_use]
    pub fn page(&self, election: impl fmt::Display) -> String {
        format!("{}/app/guarded/{election}", self.url)
    }
}

impl fmt::Display for PartnerName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{PREFIX}{} ({})", self.name, self.url)
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn a_person_or_a_script_is_no_partner() {
        for name in ["Ada", "Partner: Ada", "Partner: Ada (Leeds)", "Partner: A (javascript://x)", "Partner: A (https://a b)"] {
            assert_eq!(PartnerName::parse(name), None, "{name}");
        }
    }

    proptest! {
        #[test]
        fn any_name_is_read_back(name in ".{1,40}", url in "https://[a-z.]{1,20}(:8000)?(/[a-z]{1,5})?") {
            let partner = PartnerName::new(name, url);
            prop_assert_eq!(PartnerName::parse(&partner.to_string()), Some(partner));
        }
    }
}

//! Short links, with which an application sends its signed-in member to vote.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::declare::complete;

/// Begins the part of a short link after the `#`. No access code and no key has a full stop.
pub const SHORT_LINK_PREFIX: &str = "short.";

/// A request for a short link.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct NewShortLink {
    /// The address that the voter's pages offer as the way back. It must be at or below one of the server's `return_urls`, and
    /// may have 512 bytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub return_to: Option<String>,
}

complete! {
    /// A voting link that can be opened for ten minutes.
    #[derive(Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
    pub struct ShortLink {
        /// Where to send the member's browser. It begins with `/vote/` if the gateway has no public URL configured.
        pub link: String,
        /// Until when it can be opened. Whoever has opened it stays signed in for twelve hours.
        pub expires_at: String,
    }
}

/// Leaves the link out, because it is a credential.
impl fmt::Debug for ShortLink {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ShortLink").field("expires_at", &self.expires_at).finish_non_exhaustive()
    }
}

impl AsRef<str> for ShortLink {
    fn as_ref(&self) -> &str {
        &self.link
    }
}

/// The short link whose return address is wanted.
#[derive(Clone, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct ShortLinkCode {
    /// The part of the link after the `#`, or the access token that it was exchanged for. Either may have expired.
    pub code: String,
}

/// Leaves the code out, because it is a credential.
impl fmt::Debug for ShortLinkCode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("ShortLinkCode").finish_non_exhaustive()
    }
}

complete! {
    /// The way back to the application that made a short link.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct ReturnAddress {
        /// The address. Omitted if the link has none, or is not one of this server's.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub return_to: Option<String>,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_short_links_code_is_never_printed() {
        let body = ShortLinkCode { code: "short.secret".to_owned() };
        assert_eq!(format!("{body:?}"), "ShortLinkCode { .. }");
    }
}

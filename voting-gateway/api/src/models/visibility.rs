//! Who may see an election.

use serde::{Deserialize, Serialize};

/// The header that carries a pass. It lets a caller without a session read one members-only election.
pub const PASS_HEADER: &str = "x-election-pass";
/// What precedes the pass in the fragment of a viewing link.
pub const PASS_FRAGMENT: &str = "#pass=";

/// A choice of who may see an election.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(deny_unknown_fields))]
#[serde(deny_unknown_fields)]
pub struct NewVisibility {
    /// Whether only its voters and those who run it may see it.
    pub members_only: bool,
}

/// Who may see an election.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct ElectionVisibility {
    /// Whether only its voters and those who run it may see it.
    pub members_only: bool,
    /// The pass of a members-only election, for a projector, a witness or an observer. Whoever sends it in the header
    /// `x-election-pass` sees what everybody would see of a public election. Pages take it from a link that ends in `#pass=PASS`.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pass: Option<String>,
}

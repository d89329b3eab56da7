//! The small objects beside a copy's pieces, which say whose it is. They are never deleted.
//!
//! ```text
//!  term-TERM         a server has taken the copy; the object holds its claim
//!  bid-TERM-TOKEN    a server wants to, in a place without conditional writes
//!  left-TERM         the owner has gone on without this copy
//! ```

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};
use voting_core::time::Timestamp;

/// Far more than a claim takes.
pub(super) const MAX_CLAIM_BYTES: usize = 1_024;

/// The name of such an object.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Mark {
    Term(u64),
    Bid { term: u64, token: String },
    Left(u64),
}

impl Mark {
    /// The term that a server holds, or may come to hold, because of this mark.
    pub(super) const fn term(&self) -> u64 {
        match self {
            Self::Term(term) | Self::Bid { term, .. } | Self::Left(term) => *term,
        }
    }
}

impl fmt::Display for Mark {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Term(term) => write!(f, "term-{term:016}"),
            Self::Bid { term, token } => write!(f, "bid-{term:016}-{token}"),
            Self::Left(term) => write!(f, "left-{term:016}"),
        }
    }
}

impl FromStr for Mark {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let mut parts = text.splitn(3, '-');
        let (kind, term) = (parts.next(), parts.next().filter(|term| term.len() == 16).and_then(|term| term.parse().ok()));
        let mark = match (kind, term, parts.next()) {
            (Some("term"), Some(term), None) => Self::Term(term),
            (Some("bid"), Some(term), Some(token)) => Self::Bid { term, token: token.to_owned() },
            (Some("left"), Some(term), None) => Self::Left(term),
            _ => return Err(()),
        };
        if mark.to_string() == text { Ok(mark) } else { Err(()) }
    }
}

/// Who has taken a term.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Claim {
    /// Random, and new in each process. The server notes it on its own disk before it makes the claim.
    pub(super) token: String,
    pub(super) at: Timestamp,
    /// When that server was last restored.
    pub(super) restored_at: Option<Timestamp>,
}

impl Claim {
    pub(super) fn to_bytes(&self) -> Vec<u8> {
        serde_json::to_vec(self).unwrap_or_default()
    }

    /// A claim that cannot be read is nobody's own.
    pub(super) fn from_bytes(bytes: &[u8]) -> Self {
        serde_json::from_slice(bytes).unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(41), ..ProptestConfig::default() })]

        #[test]
        fn a_mark_has_exactly_one_name(term in 0..1u64 << 40, token in "[0-9a-f]{32}", extra in "[+ .a-z]") {
            for mark in [Mark::Term(term), Mark::Left(term), Mark::Bid { term, token }] {
                let name = mark.to_string();
                prop_assert_eq!(name.replacen("-0", &format!("-{extra}"), 1).parse::<Mark>(), Err(()));
                prop_assert_eq!(name.parse(), Ok(mark));
            }
        }
    }
}

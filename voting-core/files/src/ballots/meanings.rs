//! What the user says about numbers whose meaning a file does not state.

use serde::Deserialize;

/// What the numbers in a file mean. It complements [`ReadOptions`](super::ReadOptions), which says where the votes are.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Meanings {
    /// Which number beside a candidate is the best. If unset, 1 is the best rank, and a file that looks otherwise is refused.
    pub best: Option<Best>,
    /// Whether each voter says yes, no or nothing for each candidate.
    pub(crate) are_answers: bool,
    /// Whether the count is weighted, so that a table's weights must not stay unread.
    pub(crate) is_weighted: bool,
}

impl Meanings {
    /// Sets which number is the best.
    #[must_use]
    pub const fn with_best(mut self, best: Option<Best>) -> Self {
        self.best = best;
        self
    }
}

/// The number that a voter gives to their favourite.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Best {
    /// 1 is the first choice.
    Lowest,
    /// Higher numbers are better. Only their order matters, so gaps between them are not skipped ranks.
    Highest,
}

impl Best {
    /// Returns its name in lower case.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Lowest => "lowest",
            Self::Highest => "highest",
        }
    }
}

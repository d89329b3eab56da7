//! Votes of a meeting whose figures are held back, because they would show how members voted.

use crate::model::Question;

/// A vote that is counted, but whose figures the minutes must not have. In its meeting it is [`End::Unfinished`](crate::End).
#[derive(Debug, Clone)]
pub struct HeldVote {
    pub(crate) vote: usize,
    pub(crate) announced: Vec<Question>,
}

impl HeldVote {
    /// Marks the vote with this index in [`Meeting::votes`](crate::Meeting::votes).
    #[must_use]
    pub const fn new(vote: usize) -> Self {
        Self { vote, announced: Vec::new() }
    }

    /// Records that the chair has announced what these questions decided. Only their wording, rule and outcome are printed.
    #[must_use]
    pub fn announced(self, questions: Vec<Question>) -> Self {
        Self { announced: questions, ..self }
    }
}

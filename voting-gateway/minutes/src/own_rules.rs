//! What an organisation's own rules and the working of a count add to a [`Question`](crate::Question), which cannot grow.

use crate::sheet::Sheet;

/// The rules of one question, and what they did to its result. All sentences are in the minutes' language, and are printed as they are.
///
/// Of a [held vote](crate::HeldVote), only `rules`, `announced` and `missed_quorum` are printed.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct OwnRules {
    /// The rules, read back.
    pub rules: Vec<String>,
    /// Replaces the sentence on the outcome.
    pub outcome: Option<String>,
    /// Replaces that sentence while the figures are held back.
    pub announced: Option<String>,
    /// The figures of a quorum that was missed, for when the others are held back.
    pub missed_quorum: Vec<String>,
    /// What the rules did to the result.
    pub explanations: Vec<String>,
    /// Whether the explanations have a tie that a lot decided, so that its seed is printed.
    pub has_lot: bool,
    /// One for each of the question's options, in their order.
    pub options: Vec<Standing>,
    /// The people to whom lists have given a seat or a place as a substitute, if the options are the lists.
    pub people: Vec<(String, Standing)>,
    /// Each count with transfers, in order. A question that has these needs no [`steps`](crate::Question::steps).
    pub sheets: Vec<Sheet>,
    /// Says how today's counting rules would change the result, if earlier ones certified it.
    pub other_result: Option<String>,
    /// Whether the seats that [stay vacant](crate::Choice::reopens) went to *None of the above*, which re-opens no nominations.
    pub is_without_reopening: bool,
}

/// What own rules say about an option or a person.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct Standing {
    /// The no votes, if the ballot has yes and no.
    pub against: Option<u64>,
    /// The name of the list.
    pub list: Option<String>,
    /// The name of the seat.
    pub seat: Option<String>,
    /// The number among the substitutes, from 1.
    pub substitute: Option<u16>,
    /// Whether a rule kept them from a seat, or out of the count.
    pub is_passed_over: bool,
    /// Whether that rule was a majority or a threshold that they missed.
    pub lacks_support: bool,
}

impl OwnRules {
    /// Those of a question that has none.
    pub(crate) fn none() -> &'static Self {
        static NONE: std::sync::LazyLock<OwnRules> = std::sync::LazyLock::new(OwnRules::default);
        &NONE
    }
}

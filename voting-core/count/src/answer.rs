//! Tells answers from candidates.

use crate::order::stands_for_nobody;
use crate::{Contest, asks_a_question};

impl Contest {
    /// Whether an option is an answer and not a candidate: a side of a motion, the option that re-opens nominations, or one with
    /// a name such as *No* or *None of these*.
    ///
    /// An answer cannot resign or die. Withdrawing it would only turn its votes into blanks, and hand the result to the other side.
    #[must_use]
    pub fn is_answer(&self, option: u16) -> bool {
        let Some(name) = self.options.get(usize::from(option)).map(|option| &option.name) else { return false };
        self.thresholds.is_motion()
            || self.thresholds.reopen() == Some(option)
            || asks_a_question([name])
            || stands_for_nobody(name)
    }
}

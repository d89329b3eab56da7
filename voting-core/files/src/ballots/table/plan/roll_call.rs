//! Columns that say who took part. Their ticks look like a candidate's, and `Present` would win every count.

use super::super::absent::{names_a_roll_call, names_attendance, names_remote_attendance};
use super::super::vocabulary::{Heading, folded, says_absent};
use super::Table;

/// Other things that are ticked off at the door.
const CHECKS: [&str; 8] = ["paid", "dues paid", "signed", "eligible", "voted", "checked in", "bezahlt", "stimmberechtigt"];

impl Table<'_> {
    /// Sets such columns aside if another holds the answers. Among columns of marks they may be options, and are only doubted.
    pub(super) fn reconsider_roll_call(&mut self) {
        let mut roll_call = Vec::new();
        let mut has_answers = false;
        let mut has_marks = self.are_answers || self.has_scale;
        let mut has_words = false;
        for column in self.open_columns() {
            let stats = self.stats(column);
            if self.is_roll_call(column) {
                roll_call.push(column);
            } else if stats.has_words() {
                has_marks |= has_words;
                has_words = true;
            } else {
                has_marks |= stats.has_numbers();
                has_answers |= self.has_other_answers(column);
            }
        }
        let has_column_of_votes = self.named_columns().next().is_some();
        let has_ranks_or_scores = self.open_columns().filter(|column| self.stats(*column).most > 1).count() > 1;
        for column in roll_call {
            // Yes and no may answer a question of their own, such as `Attending`, or approve an option, such as `Present`.
            // Under `Proxy`, they may be the votes themselves.
            let is_register = has_column_of_votes && names_attendance(self.name(column));
            let may_be_option = self.stats(column).has_words() && !is_register;
            if has_ranks_or_scores && self.stats(column).digits == 0 && self.stats(column).numbers > 0 {
                self.kinds[column] = Heading::Metadata;
            } else if has_marks && !says_absent(self.name(column)) {
                // The count has its own doubt about `Absent`.
                self.kinds[column] = Heading::MaybeMetadata;
            } else if !has_marks && (has_answers || has_words) && !may_be_option {
                self.kinds[column] = Heading::Metadata;
            }
        }
    }

    fn is_roll_call(&self, column: usize) -> bool {
        let name = self.name(column);
        let text = folded(name);
        if !names_a_roll_call(name) && !CHECKS.contains(&text.as_str()) {
            return false;
        }
        let is_listed = self.options.candidates.iter().any(|candidate| folded(candidate) == text);
        let is_chosen = self.options.contest.as_ref().is_some_and(|contest| text.contains(&folded(contest)));
        // On its own, `Online` is more likely the option of a poll.
        let is_option = names_remote_attendance(name) && !self.head.names.iter().any(|other| names_attendance(other));
        // Names and numbers under `Proxy` may be votes.
        let stats = self.stats(column);
        let has_ticks = if names_attendance(name) { stats.most <= 1 } else { stats.texts + stats.digits == 0 };
        has_ticks && !is_listed && !is_chosen && !is_option
    }
}

//! The counts behind one result. There are several if a limit had the ballots counted again, and each has tables of its own.

use voting_count::text::join_with_and;
use voting_count::{Amount, Outcome};

use super::file_count::FileCount;
use crate::english::message;

/// One count of the ballots, from the first preferences to the last seat.
#[derive(Clone, Copy)]
pub(super) struct OneCount<'a> {
    pub(super) outcome: &'a Outcome,
    /// Those who stand, but whom a rule left out of it.
    left_out: &'a [u16],
    /// Its number from 1, and how many there are.
    number: usize,
    of: usize,
    seats: u16,
}

impl FileCount {
    /// Returns the counts in order.
    pub(super) fn counts(&self) -> Vec<OneCount<'_>> {
        let last = self.last_count();
        let mut counts = Vec::new();
        for (number, earlier) in (1..).zip(&self.working.earlier) {
            counts.push(OneCount { outcome: &earlier.outcome, left_out: &earlier.left_out, number, ..last });
        }
        counts.push(last);
        counts
    }

    pub(super) fn last_count(&self) -> OneCount<'_> {
        let of = self.working.earlier.len() + 1;
        OneCount { outcome: &self.outcome, left_out: &self.working.left_out, number: of, of, seats: self.seats }
    }
}

impl OneCount<'_> {
    /// Returns the options that took part, best first.
    pub(super) fn options(self) -> Vec<u16> {
        self.outcome.order.iter().copied().filter(|option| !self.leaves_out(*option)).collect()
    }

    pub(super) fn leaves_out(self, option: u16) -> bool {
        self.left_out.contains(&option)
    }

    /// The quota, if it is the same in every round.
    pub(super) fn fixed_quota(self) -> Option<Amount> {
        let mut rounds = self.outcome.rounds.iter().map(|round| round.quota);
        let first = rounds.next().flatten()?;
        rounds.all(|quota| quota == Some(first)).then_some(first).filter(|_| self.outcome.rounds.len() > 1 || self.seats > 1)
    }

    /// Adds to a heading which count it is about, unless there is only one.
    pub(super) fn heading(self, heading: &str) -> String {
        if self.of == 1 { heading.to_owned() } else { format!("{heading}: count {} of {}", self.number, self.of) }
    }

    /// Says who took part, and the quota. The heading of the report has both if there is only one count.
    pub(super) fn introduction(self, counted: &FileCount) -> Option<String> {
        if self.of == 1 {
            return None;
        }
        let names: Vec<&str> = self.left_out.iter().map(|option| counted.name(*option)).collect();
        let mut text = match names.as_slice() {
            [] => message!("report-count-of-all").to_owned(),
            names => message!("report-count-without", names = join_with_and(names)),
        };
        if let Some(quota) = self.fixed_quota() {
            text.push(' ');
            text.push_str(&message!("sentence-quota-was", quota = quota));
        }
        Some(text)
    }
}

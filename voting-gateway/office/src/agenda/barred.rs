//! Keeps those who hold another office out of what the chair may decide.

use voting_api::OpenTie;

use super::item::Item;
use super::outline::Outline;

impl Outline<'_> {
    /// Returns the ties of an item that await the casting vote, each with those whom the chair can still elect.
    pub(super) fn offered_ties(&self, item: &Item<'_>) -> Vec<OpenTie> {
        self.open_ties(item).into_iter().filter_map(|tie| self.without_barred(tie)).collect()
    }

    /// Returns `None` if all of the tied hold another office.
    pub(crate) fn without_barred(&self, mut tie: OpenTie) -> Option<OpenTie> {
        if tie.candidates.is_empty() {
            return Some(tie);
        }
        let barred = self.barred(self.state.election(tie.vote.parse().ok()?)?, tie.contest);
        tie.candidates.retain(|name| barred.iter().all(|holder| holder.candidate.name != *name));
        tie.seats = tie.seats.min(tie.candidates.len() as u16);
        if let Some(names) = &mut tie.seat_names {
            names.truncate(tie.seats.into());
        }
        (tie.seats > 0).then_some(tie)
    }
}

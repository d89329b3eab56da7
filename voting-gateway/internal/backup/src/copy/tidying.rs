//! Decides when a copy needs a new generation, and which of its pieces can go.

use std::time::Duration;

use tracing::warn;
use voting_core::time::Timestamp;

use super::listing::Listing;
use super::piece::{PieceName, time_of};

/// What a look at all pieces leads to.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Chore {
    Renew,
    /// Newest first, so that what an interrupted deletion leaves is still whole.
    Delete(Vec<PieceName>),
}

/// The state of a copy, as its owner knows it.
pub(super) struct Survey {
    pub(super) now: Timestamp,
    /// The newest end that it has written.
    pub(super) newest: PieceName,
    /// The generation that it has last prepared.
    pub(super) prepared: Option<u64>,
    /// The time from which generations hold no erased data.
    pub(super) clean_from: Option<Timestamp>,
    pub(super) renew_after: Duration,
}

impl Survey {
    pub(super) fn chore(&self, listing: &Listing) -> Chore {
        let Self { now, newest, prepared, clean_from, renew_after } = *self;
        let Ok(path) = listing.path_to(newest).inspect_err(|damage| warn!(%damage, "the copy is being written again")) else {
            return Chore::Renew;
        };
        let begun = time_of(newest.generation);
        let is_old = now.since(begun) >= renew_after && path.iter().filter(|name| name.is_end).nth(1).is_some();
        // An earlier process had a clock that was ahead. Its generation would never grow old, and would outlast every erasure.
        let is_misdated = begun > now && path.first().is_some_and(|first| first.term < newest.term);
        if is_old || is_misdated || clean_from.is_some_and(|from| begun < from) {
            return Chore::Renew;
        }
        let mut earlier = listing.ends().filter(|end| *end < newest).map(|end| end.generation);
        let spare = earlier.find(|generation| *generation != newest.generation);
        let spare = spare.filter(|spare| clean_from.is_none_or(|from| (from..=now).contains(&time_of(*spare))));
        let is_needed = |name: &PieceName| [Some(newest.generation), spare, prepared].contains(&Some(name.generation));
        Chore::Delete(listing.pieces().filter(|name| *name < newest && !is_needed(name)).collect())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DAY: u64 = 86_400_000;

    fn first(term: u64, number: u64) -> PieceName {
        PieceName { term, generation: number, number, parent_term: 0, parent: 0, is_end: true }
    }

    fn after(parent: PieceName, term: u64, number: u64) -> PieceName {
        PieceName { term, number, parent_term: parent.term, parent: parent.number, ..parent }
    }

    fn chore(pieces: &[PieceName], newest: PieceName, clean_from: Option<u64>) -> Chore {
        let (now, renew_after) = (time_of(newest.number), Duration::from_millis(DAY));
        let survey = Survey { now, newest, prepared: None, clean_from: clean_from.map(time_of), renew_after };
        survey.chore(&Listing::of(pieces.iter().chain([&newest]).map(ToString::to_string)))
    }

    #[test]
    fn what_a_former_owner_wrote_too_late_goes_although_it_is_younger() {
        let (spare, current, late) = (first(2, 10), first(2, 20), first(1, 30));
        assert_eq!(chore(&[spare, current, late], after(current, 2, 40), None), Chore::Delete(vec![late]));
    }

    #[test]
    fn a_generation_from_the_future_is_replaced_and_does_not_outlast_an_erasure() {
        let misdated = first(1, 365 * DAY);
        assert_eq!(chore(&[misdated], after(misdated, 2, 10), None), Chore::Renew);
        assert_eq!(chore(&[misdated], first(2, 20), None), Chore::Delete(Vec::new()));
        assert_eq!(chore(&[misdated], first(2, 20), Some(15)), Chore::Delete(vec![misdated]));
    }
}

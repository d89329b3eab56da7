//! Keeps those who hold another office, or have withdrawn in another round, out of what the chair may decide.

use voting_api::{OpenTie, awaits_nominations};
use voting_core::declared::is_unopposed;
use voting_core::election::Contest;

use super::counts::{as_corrected, spellings};
use super::item::{Item, candidates};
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
        if tie.seats == 0 { None } else { Some(tie) }
    }

    /// Returns an item's only question as a ballot would put it now, with all who cannot be elected marked as withdrawn.
    pub(crate) fn as_if_called(&self, item: &Item<'_>) -> Option<Contest> {
        let vote = item.vote()?;
        let mut rules = item.question()?;
        rules.withdrawn.extend(self.barred(vote, 0).iter().filter_map(|barred| barred.candidate.option));
        rules.withdrawn.sort_unstable();
        rules.withdrawn.dedup();
        Some(rules)
    }

    /// Returns the candidates of an election whose ballot could only elect them all.
    pub(super) fn unopposed(&self, item: &Item<'_>) -> Option<Vec<String>> {
        let vote = item.vote()?;
        if vote.terms().question(0).is_motion {
            return None;
        }
        let rules = self.as_if_called(item)?;
        let names = candidates(&rules);
        // Few elections have seats for all, so few need the count.
        if names.len() > usize::from(rules.seats) || awaits_nominations(&rules) || !is_unopposed(&rules, vote.terms().bylaws(0)) {
            return None;
        }
        let spellings = spellings(vote, 0);
        Some(names.iter().map(|name| as_corrected(&spellings, name)).collect())
    }
}

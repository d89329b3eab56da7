//! Keeps those who hold another office, or have withdrawn in another round, out of what the chair may decide.

use voting_api::{OpenTie, awaits_nominations};
use voting_core::declared::is_unopposed;
use voting_core::election::Contest;
use voting_core::state::ElectionState;

use super::counts::{as_corrected, spellings};
use super::item::{Item, candidates};
use super::outline::Outline;
use crate::elections::outcome::Candidate;

impl Outline<'_> {
    /// Returns the ties of an item that await the casting vote, each with those whom the chair can still elect.
    pub(super) fn offered_ties(&self, item: &Item<'_>) -> Vec<OpenTie> {
        self.open_ties(item).into_iter().filter_map(|tie| self.without_barred(tie)).collect()
    }

    /// Returns `None` if all of the tied hold another office, or have withdrawn.
    pub fn without_barred(&self, mut tie: OpenTie) -> Option<OpenTie> {
        if tie.candidates.is_empty() {
            return Some(tie);
        }
        let vote = self.state.election(tie.vote.parse().ok()?)?;
        let mut gone = self.withdrawn_elsewhere(vote, tie.contest);
        gone.extend(self.barred(vote, tie.contest).into_iter().map(|barred| barred.candidate));
        tie.candidates.retain(|name| gone.iter().all(|candidate| candidate.name != *name));
        tie.seats = tie.seats.min(tie.candidates.len() as u16);
        if let Some(names) = &mut tie.seat_names {
            names.truncate(tie.seats.into());
        }
        if tie.seats == 0 { None } else { Some(tie) }
    }

    /// Returns those who stand in a vote's contest, but have withdrawn in a cancelled round on its question.
    pub fn withdrawn_elsewhere(&self, vote: &ElectionState, contest: u16) -> Vec<Candidate> {
        let Some((item, None)) = self.find(vote.id().into()) else { return Vec::new() };
        let withdrawn = item.own.withdrawn_in_cancelled(vote, contest);
        let mut candidates = Candidate::all_in(vote, contest);
        candidates.retain(|candidate| candidate.option.is_some_and(|option| withdrawn.contains(&option)));
        candidates
    }

    /// Returns an item's only question as a ballot would put it now, with all who cannot be elected marked as withdrawn.
    pub fn as_if_called(&self, item: &Item<'_>) -> Option<Contest> {
        let vote = item.current_vote()?;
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

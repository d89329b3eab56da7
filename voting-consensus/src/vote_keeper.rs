//! Collects the votes of one view into certificates.
//!
//! Only the first vote of each authority and kind is stored, so the number of authorities bounds the memory.

use std::collections::BTreeMap;

use voting_core::certificate::{Certificate, Statement, Vote};
use voting_core::epoch::Epoch;
use voting_core::ids::AuthorityIndex;

use crate::evidence::Evidence;

/// The verified votes of one view.
#[derive(Debug, Clone, Default)]
pub(crate) struct VoteKeeper {
    notarize: BTreeMap<AuthorityIndex, Vote>,
    skip: BTreeMap<AuthorityIndex, Vote>,
    finalize: BTreeMap<AuthorityIndex, Vote>,
    accused: Vec<AuthorityIndex>,
}

impl VoteKeeper {
    /// Returns the stored vote with the same author and statement.
    pub(crate) fn get(&self, vote: &Vote) -> Option<&Vote> {
        self.of_kind(&vote.statement).get(&vote.authority).filter(|known| known.statement == vote.statement)
    }

    /// Adds a verified vote. Returns the certificate if the vote completes a quorum.
    pub(crate) fn add(&mut self, vote: Vote, epoch: &Epoch) -> Option<Certificate> {
        if self.contradiction(&vote).is_some() && !self.is_accused(vote.authority) {
            self.accused.push(vote.authority);
        }
        // A contradictory vote must be able to complete the quorum too. Once it is stored, no later vote would.
        if self.insert(vote) { self.completed_by(&vote, epoch) } else { None }
    }

    /// Returns a certificate if `vote` completes the quorum for its statement.
    fn completed_by(&self, vote: &Vote, epoch: &Epoch) -> Option<Certificate> {
        let same: Vec<Vote> =
            self.of_kind(&vote.statement).values().filter(|known| known.statement == vote.statement).copied().collect();
        // Exactly at the quorum: a certificate is assembled once.
        if same.len() == usize::from(epoch.quorum) { Certificate::from_votes(same, epoch).ok() } else { None }
    }

    /// Whether the authority has voted Skip.
    pub(crate) fn skipped_by(&self, authority: AuthorityIndex) -> bool {
        self.skip.contains_key(&authority)
    }

    /// Whether an authority was caught contradicting itself in this view.
    pub(crate) fn is_accused(&self, authority: AuthorityIndex) -> bool {
        self.accused.contains(&authority)
    }

    /// Returns the Notarize, Skip and Finalize votes, each sorted by author.
    #[cfg(feature = "testing")]
    pub(crate) fn by_kind(&self) -> (impl Iterator<Item = &Vote>, impl Iterator<Item = &Vote>, impl Iterator<Item = &Vote>) {
        (self.notarize.values(), self.skip.values(), self.finalize.values())
    }

    /// Returns the authorities that contradicted themselves, in order of detection.
    #[cfg(feature = "testing")]
    pub(crate) fn accused(&self) -> &[AuthorityIndex] {
        &self.accused
    }

    /// Stores the vote unless its author already has one of this kind. Returns whether it was stored.
    fn insert(&mut self, vote: Vote) -> bool {
        let kind = match vote.statement {
            Statement::Notarize { .. } => &mut self.notarize,
            Statement::Skip { .. } => &mut self.skip,
            Statement::Finalize { .. } => &mut self.finalize,
        };
        let is_new = !kind.contains_key(&vote.authority);
        kind.entry(vote.authority).or_insert(vote);
        is_new
    }

    fn of_kind(&self, statement: &Statement) -> &BTreeMap<AuthorityIndex, Vote> {
        match statement {
            Statement::Notarize { .. } => &self.notarize,
            Statement::Skip { .. } => &self.skip,
            Statement::Finalize { .. } => &self.finalize,
        }
    }

    /// Returns evidence if `vote` contradicts a stored vote of its author.
    pub(crate) fn contradiction(&self, vote: &Vote) -> Option<Evidence> {
        [&self.notarize, &self.skip, &self.finalize]
            .into_iter()
            .filter_map(|kind| kind.get(&vote.authority))
            .find_map(|known| Evidence::new(*known, *vote))
    }
}

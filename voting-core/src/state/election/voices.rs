//! The people behind an election's ballots. A holder of proxies is one person, however many ballots they cast.

use super::ElectionState;
use crate::election::{Entitlement, Precedence};
use crate::ids::Pseudonym;
use crate::state::Attendance;

/// One member's vote, and the person who casts it. Anyone can read this from the ledger.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub struct Voice {
    /// The member whose vote it is.
    pub member: Pseudonym,
    /// The member, or the holder of their proxy.
    pub person: Pseudonym,
    /// The member's weight and audiences.
    pub entitlement: Entitlement,
}

impl Voice {
    /// Creates the vote of `member`, cast by `person`.
    #[must_use]
    pub const fn new(member: Pseudonym, person: Pseudonym, entitlement: Entitlement) -> Self {
        Self { member, person, entitlement }
    }
}

impl ElectionState {
    /// Lists the online ballots that count, in linear time. A finished election has forgotten the audiences, and a finished vote
    /// the holders too.
    pub fn online_voices(&self) -> impl Iterator<Item = Voice> {
        let holders = self.proxies_in_use().holders();
        self.voters.iter().filter_map(move |(member, record)| {
            let number = self.proxy_number(record.counted.as_ref()?.sequence);
            let holder = number.checked_sub(1).and_then(|at| holders.get(at as usize));
            Some(Voice::new(member, holder.copied().unwrap_or(member), self.entitlement(&member, &record)))
        })
    }

    /// Lists the paper ballots that count, once the marks are settled. That of a represented member is their holder's.
    pub fn paper_voices(&self) -> impl Iterator<Item = Voice> {
        let attendance = self.proxies_in_use();
        let paper_wins = self.terms.paper() == Some(Precedence::PaperWins);
        let has_voted_online = |member: &Pseudonym| self.voters.get(member).is_some_and(|record| record.counted.is_some());
        let marks = self.paper.iter().flat_map(|paper| paper.marks());
        marks.filter(move |(member, _)| paper_wins || !has_voted_online(member)).map(move |(member, entitlement)| {
            let proxy = attendance.proxy_of(&member).filter(|_| attendance.is_represented(&member));
            Voice::new(member, proxy.map_or(member, |proxy| proxy.holder), entitlement)
        })
    }

    fn proxies_in_use(&self) -> &Attendance {
        self.vote.as_ref().map_or(&self.attendance, |vote| &vote.attendance)
    }
}

//! Who may vote in an election, and who has.

use std::collections::{BTreeMap, BTreeSet};

use voting_core::election::{Entitlement, Phase};
use voting_core::entry::Determination;
use voting_core::state::ElectionState;

use crate::weights::Entitlements;

/// The voters of a roll, without their names.
#[derive(Debug, Clone, Default)]
pub(crate) struct Electorate {
    /// The names of the bits in the voters' audiences.
    audiences: Vec<String>,
    /// By weight and audiences.
    voters: BTreeMap<(u64, u32), Turnout>,
    /// Whether no further online ballot can be cast.
    pub(super) is_closed: bool,
}

/// Some voters, and how many of them have a ballot.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Turnout {
    pub(super) voters: u64,
    pub(super) online: u64,
    pub(super) on_paper: u64,
}

impl Electorate {
    /// Creates one without voters.
    pub(crate) fn new(audiences: &[String]) -> Self {
        Self { audiences: audiences.to_vec(), ..Self::default() }
    }

    /// Adds so many voters, who have no ballot.
    pub(crate) fn add(&mut self, voter: Entitlement, voters: u64) {
        self.like(voter).voters += voters;
    }

    /// Takes a voter out, with their online ballot if they have one.
    pub(super) fn remove(&mut self, voter: Entitlement, has_ballot: bool) {
        let turnout = self.like(voter);
        turnout.voters = turnout.voters.saturating_sub(1);
        turnout.online = turnout.online.saturating_sub(u64::from(has_ballot));
    }

    /// Takes out those whom an election has struck.
    pub(super) fn remove_struck(&mut self, election: &ElectionState) {
        for determined in election.determinations().iter() {
            let Determination::Strike { voters, .. } = &determined.determination else { continue };
            for voter in voters {
                self.remove(election.terms().entitlement(voter.entitlement), false);
            }
        }
    }

    /// Notes the ballots that count in an election.
    pub(super) fn add_ballots(&mut self, election: &ElectionState) {
        self.is_closed = election.phase() > Phase::Open;
        for voice in election.online_voices() {
            self.like(voice.entitlement).online += 1;
        }
        for voice in election.paper_voices() {
            self.like(voice.entitlement).on_paper += 1;
        }
    }

    /// Returns the bit of the audience with this name, or 0 if the roll has none.
    pub(super) fn bit(&self, name: &str) -> u32 {
        let mut named = (0..u32::BITS).zip(&self.audiences);
        named.find(|(_, known)| *known == name).map_or(0, |(at, _)| 1 << at)
    }

    pub(super) fn names(&self, bits: u32) -> Vec<String> {
        let named = (0..u32::BITS).zip(&self.audiences);
        named.filter(|(at, _)| (bits >> at) & 1 == 1).map(|(_, name)| name.clone()).collect()
    }

    /// Returns those who are in all of these audiences.
    pub(super) fn within(&self, bits: u32) -> impl Iterator<Item = (Entitlement, Turnout)> {
        let all = self.voters.iter().map(|(&(weight, audiences), &turnout)| (Entitlement { weight, audiences }, turnout));
        all.filter(move |(voter, _)| voter.audiences & bits == bits)
    }

    pub(super) fn total(&self, bits: u32) -> Turnout {
        let mut total = Turnout::default();
        for (_, turnout) in self.within(bits) {
            total.add(turnout);
        }
        total
    }

    /// Sorts those who are in all audiences of `bits` by which of `groups` they are in.
    pub(super) fn classes(&self, bits: u32, groups: u32) -> BTreeMap<u32, Turnout> {
        let mut classes = BTreeMap::<u32, Turnout>::new();
        for (voter, turnout) in self.within(bits) {
            classes.entry(voter.audiences & groups).or_default().add(turnout);
        }
        classes
    }

    /// Returns the most online ballots that some voters can end up with.
    pub(super) const fn most_online(&self, turnout: Turnout) -> u64 {
        if self.is_closed { turnout.online } else { turnout.voters }
    }

    /// Returns the weights and audiences of the most online ballots that there can be.
    pub(super) fn entitlements(&self) -> Entitlements {
        let all = self.voters.iter().map(|(entitlement, turnout)| (*entitlement, self.most_online(*turnout)));
        all.filter(|(_, ballots)| *ballots > 0).collect()
    }

    /// Returns the weights that only one of those ballots has.
    pub(super) fn unique_weights(&self) -> BTreeSet<u64> {
        let mut ballots = BTreeMap::<u64, u64>::new();
        for ((weight, _), number) in self.entitlements() {
            *ballots.entry(weight).or_default() += number;
        }
        ballots.retain(|_, number| *number == 1);
        ballots.into_keys().collect()
    }

    fn like(&mut self, voter: Entitlement) -> &mut Turnout {
        self.voters.entry((voter.weight, voter.audiences)).or_default()
    }
}

impl Turnout {
    const fn add(&mut self, other: Self) {
        self.voters += other.voters;
        self.online += other.online;
        self.on_paper += other.on_paper;
    }
}

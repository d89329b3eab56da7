//! The parameters and bounds of a model.

use std::collections::BTreeSet;

use voting_consensus::Routing;
use voting_consensus::leader::leader;
use voting_consensus::sim::Mutation;
use voting_core::epoch::{Epoch, LeaderPolicy};
use voting_core::ids::{AuthorityIndex, Height, View};

/// The number of authorities.
pub(crate) const AUTHORITIES: u16 = 4;
/// The number of votes in a certificate.
pub(crate) const QUORUM: u32 = 3;

/// The parameters of one model.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Setup {
    pub(crate) policy: LeaderPolicy,
    /// The routing of each authority.
    pub(crate) routings: [Routing; AUTHORITIES as usize],
    /// The Byzantine authority, which may send any message to anyone at any time.
    pub(crate) liar: u16,
    /// Nothing is proposed or skipped in views above this one.
    pub(crate) views: u64,
    /// The maximum total number of crashes of honest authorities.
    pub(crate) crashes: u8,
    /// The number of different blocks that the liar builds on one parent.
    pub(crate) payloads: u8,
    /// Votes come one at a time, instead of all those for a statement at once.
    pub(crate) one_by_one: bool,
    /// Whether to treat honest authorities that lead no view as interchangeable.
    pub(crate) symmetric: bool,
    /// Whether to collect every reachable combination of votes and commits.
    pub(crate) noted: bool,
    /// A deliberate defect.
    pub(crate) mutation: Option<Mutation>,
}

impl Setup {
    /// Two views, led by the liar and an honest authority.
    pub(crate) const SMALL: Self = Self {
        policy: LeaderPolicy::RoundRobin { term: 1 },
        routings: [Routing::AllToAll; AUTHORITIES as usize],
        liar: 0,
        views: 2,
        crashes: 0,
        payloads: 2,
        one_by_one: false,
        symmetric: true,
        noted: false,
        mutation: None,
    };

    /// Returns the honest authorities, in ascending order.
    pub(crate) fn honest(&self) -> [u16; 3] {
        let mut others = (0..AUTHORITIES).filter(|authority| *authority != self.liar);
        std::array::from_fn(|_| others.next().expect("one of four is the liar"))
    }

    /// Returns every authority that can lead the view in some history.
    pub(crate) fn leaders(&self, epoch: &Epoch, view: u64) -> BTreeSet<u16> {
        (1..=view).map(|height| leader(epoch, View(view), Height(height), None).0).collect()
    }

    /// Returns two honest authorities that are symmetric, because neither leads a view within the bounds.
    pub(crate) fn alike(&self, epoch: &Epoch) -> Option<(AuthorityIndex, AuthorityIndex)> {
        if !self.symmetric {
            return None;
        }
        let leading: BTreeSet<u16> = (1..=self.views).flat_map(|view| self.leaders(epoch, view)).collect();
        let mut plain = self.honest().into_iter().filter(|authority| !leading.contains(authority)).map(AuthorityIndex);
        Some((plain.next()?, plain.next()?))
    }
}

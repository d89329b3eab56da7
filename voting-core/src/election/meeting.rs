//! The terms of meetings, of their votes, and of proxies.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use super::entitlement::Headcount;
use super::limits::MAX_PROXIES_HELD;
use crate::count::{MajorityBase, RequiredMajority};
use crate::english::message;
use crate::ids::ElectionId;

/// How many members one holder may represent.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ProxyRules {
    /// The most proxies of one holder.
    pub most_held: u16,
    /// The most that one holder's votes may weigh, their own included, in percent of the roll.
    pub most_percent: Option<u8>,
    /// Whether staying within one of the two caps is enough.
    pub is_either: bool,
}

impl ProxyRules {
    /// Whether a holder may have `held` proxies, which together with the holder weigh `weight`.
    pub(crate) fn allow(self, held: usize, weight: u64, roll_weight: u64) -> bool {
        let is_few = held <= usize::from(self.most_held);
        let is_light = self.most_percent.is_none_or(|most| 100 * u128::from(weight) <= u128::from(most) * u128::from(roll_weight));
        held <= usize::from(MAX_PROXIES_HELD) && if self.is_either { is_few || is_light } else { is_few && is_light }
    }

    pub(super) fn check(self) -> Result<(), &'static str> {
        match self.most_percent {
            _ if !(1..=MAX_PROXIES_HELD).contains(&self.most_held) => Err(message!("terms-proxies-held")),
            Some(0 | 101..) => Err(message!("terms-proxies-share")),
            None if self.is_either => Err(message!("terms-proxies-either")),
            _ => Ok(()),
        }
    }
}

/// How many members must attend before a meeting can vote. Every condition must hold; the default has none.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Quorum {
    /// A fixed number of members.
    pub members: u32,
    /// A share of the members on the roll. Its base is [`MajorityBase::Entitled`].
    pub of_members: Option<RequiredMajority>,
    /// A share of the roll's weight, with the same base.
    pub of_weight: Option<RequiredMajority>,
    /// Whether represented members count.
    pub counts_proxies: bool,
}

impl Default for Quorum {
    fn default() -> Self {
        Self { members: 0, of_members: None, of_weight: None, counts_proxies: true }
    }
}

impl Quorum {
    /// Returns the fewest members, and the least weight, that make the quorum of this roll.
    #[must_use]
    pub fn needed(self, roll: Headcount) -> Headcount {
        let part = |share: Option<RequiredMajority>, whole: u64| {
            share.map_or(0, |share| u64::try_from(share.needed(whole.into())).unwrap_or(u64::MAX))
        };
        Headcount { voters: part(self.of_members, roll.voters).max(self.members.into()), weight: part(self.of_weight, roll.weight) }
    }

    pub(crate) fn check(self) -> Result<(), &'static str> {
        let is_share = |share: RequiredMajority| share.is_canonical() && share.base() == MajorityBase::Entitled;
        let are_shares = self.of_members.into_iter().chain(self.of_weight).all(is_share);
        if are_shares { Ok(()) } else { Err(message!("terms-quorum")) }
    }
}

/// Makes an election one vote of a meeting.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct VoteOf {
    /// The meeting.
    pub meeting: ElectionId,
    /// The earlier vote that this one repeats, or whose run-off it is.
    pub follows: Option<ElectionId>,
}

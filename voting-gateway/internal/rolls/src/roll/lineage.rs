//! Says which election replaces which.
//!
//! A replacement's id derives from that of the earlier election. So the ledger's state alone has the answer, which neither an erasure
//! nor a lost store can change. A draft that is given up makes way for the next id.

use std::collections::HashMap;
use std::sync::Arc;

use parking_lot::RwLock;
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, LedgerState};
use voting_gateway_ledger::keyring::Keyring;
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_ledger::ledger::visibility::is_listed;

/// The replacements of all elections.
pub struct Lineage {
    keyring: Arc<Keyring>,
    ledgers: Arc<Ledgers>,
    /// What each election replaces. An id leads only forwards, so finding that takes a pass over the chain. It never changes.
    earlier: RwLock<HashMap<ElectionId, Option<ElectionId>>>,
}

impl Lineage {
    pub(super) fn new(keyring: Arc<Keyring>, ledgers: Arc<Ledgers>) -> Self {
        Self { keyring, ledgers, earlier: RwLock::default() }
    }

    /// Returns the id that an election's replacement has, or would get. Drafts, meetings and their votes can have none.
    pub fn replacement_id(&self, earlier: &ElectionState) -> Option<ElectionId> {
        self.id_in(&self.ledgers.chains().of(earlier.id()).replica.state(), earlier)
    }

    /// Returns an election's replacement, which may still be a draft.
    pub fn replacement(&self, earlier: &ElectionState) -> Option<Arc<ElectionState>> {
        self.ledgers.chains().election(self.replacement_id(earlier)?)
    }

    /// Returns the elections that have taken this one's place, one after the other.
    pub fn successors(&self, earlier: &ElectionState) -> Vec<Arc<ElectionState>> {
        let next = |earlier: &ElectionState| {
            if earlier.phase() == Phase::Cancelled { self.replacement(earlier).filter(|later| later.was_announced()) } else { None }
        };
        std::iter::successors(next(earlier), |later| next(later)).collect()
    }

    /// Returns the election that this one replaces, or will once it is announced.
    pub fn predecessor(&self, id: ElectionId) -> Option<Arc<ElectionState>> {
        let state = self.ledgers.chains().of(id).replica.state();
        if !state.election(id).is_some_and(|election| election.is_real() && is_listed(election)) {
            return None;
        }
        let known = self.earlier.read().get(&id).copied();
        state.election(known.unwrap_or_else(|| self.index(&state, id))?).cloned()
    }

    /// Returns the elections whose place this one takes, the newest first.
    pub fn predecessors(&self, id: ElectionId) -> Vec<Arc<ElectionState>> {
        std::iter::successors(self.predecessor(id), |later| self.predecessor(later.id())).collect()
    }

    /// Returns the id under which an election was first set up, before any replacement.
    pub fn original(&self, id: ElectionId) -> ElectionId {
        self.predecessors(id).last().map_or(id, |replaced| replaced.id())
    }

    /// Returns the replacement that a cancelled election's links lead to, while it is a draft or takes votes.
    pub fn heir(&self, earlier: &ElectionState) -> Option<Arc<ElectionState>> {
        if earlier.phase() != Phase::Cancelled {
            return None;
        }
        let later = self.replacement(earlier)?;
        if later.phase() <= Phase::Open { Some(later) } else { self.heir(&later) }
    }

    fn id_in(&self, state: &LedgerState, earlier: &ElectionState) -> Option<ElectionId> {
        if !earlier.was_announced() || !is_listed(earlier) {
            return None;
        }
        let is_usable = |id: &ElectionId| state.election(*id).is_none_or(|it| it.was_announced() || it.phase() != Phase::Cancelled);
        (0..=u16::MAX).map(|attempt| self.keyring.derived_id("voting/replacement/v1", earlier.id(), attempt)).find(is_usable)
    }

    /// Notes what each election of a chain replaces, and returns that for one of them.
    fn index(&self, state: &LedgerState, id: ElectionId) -> Option<ElectionId> {
        let replaced: HashMap<ElectionId, ElectionId> =
            state.elections().filter_map(|earlier| Some((self.id_in(state, earlier)?, earlier.id()))).collect();
        self.earlier.write().extend(state.real_elections().map(|later| (later.id(), replaced.get(&later.id()).copied())));
        replaced.get(&id).copied()
    }
}

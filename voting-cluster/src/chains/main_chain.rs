//! What an added chain reads from the main chain.

use std::sync::Arc;

use voting_core::block::EntryBytes;
use voting_core::codec::Canonical as _;
use voting_core::epoch::change::Handover;
use voting_core::ids::{Digest, Height};
use voting_core::seams::{Ledger, LedgerError};
use voting_core::state::LedgerState;

use crate::handovers::handovers;
use crate::replica::Replica;

/// This process's copy of the main chain, from a node or a follower.
#[derive(Clone)]
pub struct MainChain {
    pub(crate) replica: Arc<Replica>,
    ledger: Arc<dyn Ledger>,
}

impl MainChain {
    /// `ledger` must hold the blocks that lead to the state of `replica`.
    #[must_use]
    pub const fn new(replica: Arc<Replica>, ledger: Arc<dyn Ledger>) -> Self {
        Self { replica, ledger }
    }

    /// Returns the handovers that prove the authorities of a chain from the genesis: first those that it has inherited from the
    /// main chain, then its own. `ledger` and `state` belong to that chain, which may be the main one.
    ///
    /// # Errors
    /// [`LedgerError`] if a ledger fails, or does not lead to its state.
    pub async fn handovers_for(&self, ledger: &dyn Ledger, state: &LedgerState) -> Result<Vec<Handover>, LedgerError> {
        let inherited = state.epochs().first().map_or(0, |(_, epoch)| epoch.number as usize);
        let mut all = if inherited == 0 { Vec::new() } else { handovers(self.ledger.as_ref(), &self.replica.state()).await? };
        all.truncate(inherited);
        all.extend(handovers(ledger, state).await?);
        Ok(all)
    }

    /// Whether the change to the epoch with this digest is final.
    pub(crate) fn has_entered(&self, epoch: Digest) -> bool {
        self.replica.state().epochs().iter().rev().any(|(_, known)| known.digest() == epoch)
    }

    /// Returns the entry that led to the epoch with this number, once it is final.
    pub(crate) async fn change_to(&self, epoch: u32) -> Result<Option<EntryBytes>, LedgerError> {
        let state = self.replica.state();
        let Some((first, _)) = state.epochs().iter().find(|(_, known)| known.number == epoch) else { return Ok(None) };
        // A change is the last entry of its epoch.
        let last = self.ledger.block(Height(first.0.saturating_sub(1))).await?;
        Ok(last.and_then(|mut last| last.block.entries.pop()))
    }
}

impl std::fmt::Debug for MainChain {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("MainChain").field("height", &self.replica.state().height()).finish_non_exhaustive()
    }
}

/// Explores every order in which two chains can take rival changes. The engine's own model shows that a block needs the vote of
/// an honest authority; here that authority has any prefix of the main chain.
#[cfg(test)]
mod model {
    use voting_core::entry::Entry;
    use voting_core::seams::LedgerBatch;
    use voting_core::testing::TestChain;

    use super::*;
    use crate::boards::Boards;
    use crate::ledger::MemoryLedger;

    /// A quorum approves both of these in every epoch. They share a quorum, so each approval is valid after either.
    const RIVALS: [&[u64]; 2] = [&[0, 1, 2, 3], &[0, 1, 2, 4]];
    const CHANGES: u32 = 3;

    fn epochs(chain: &TestChain) -> Vec<Digest> {
        chain.state.epochs().iter().map(|(_, epoch)| epoch.digest()).collect()
    }

    fn after(chain: &TestChain, change: &Entry) -> Option<TestChain> {
        let mut next = chain.clone();
        next.append(std::slice::from_ref(change)).is_ok().then_some(next)
    }

    async fn view_of(main: &TestChain) -> MainChain {
        let ledger = Arc::new(MemoryLedger::new());
        ledger.write(LedgerBatch { blocks: main.blocks.clone(), ..LedgerBatch::default() }).await.unwrap();
        MainChain::new(Arc::new(Replica::new(main.state.clone(), main.head(), Boards::new(main.chain()))), ledger)
    }

    #[tokio::test]
    async fn an_added_chain_takes_only_the_changes_of_the_main_chain_and_can_always_take_the_next() {
        let mut main = TestChain::new(4);
        let added = main.add_chain();
        // A state is all prefixes of the main chain, the changes approved so far, and the added chain. A crash changes none.
        let (mut open, mut seen) = (vec![(vec![view_of(&main).await], main, Vec::new(), added)], std::collections::BTreeSet::new());
        while let Some((views, main, mut approved, added)) = open.pop() {
            if !seen.insert((epochs(&main), epochs(&added))) {
                continue;
            }
            assert!(epochs(&main).starts_with(&epochs(&added)));
            let next = views.last().unwrap().change_to(added.state.epoch().number + 1).await.unwrap();
            let can_follow = next.is_some_and(|next| after(&added, &Entry::from_canonical(next.as_slice()).unwrap()).is_some());
            assert_eq!(can_follow, epochs(&added) != epochs(&main));

            if main.state.epoch().number < CHANGES {
                approved.extend(RIVALS.map(|authorities| main.change(main.next_epoch(authorities))));
            }
            for change in &approved {
                if let Some(main) = after(&main, change) {
                    open.push(([views.clone(), vec![view_of(&main).await]].concat(), main, approved.clone(), added.clone()));
                }
                let is_voted_for = |added: &TestChain| views.iter().any(|view| view.has_entered(added.state.epoch().digest()));
                open.extend(
                    after(&added, change).filter(is_voted_for).map(|added| (views.clone(), main.clone(), approved.clone(), added)),
                );
            }
        }
        assert_eq!(seen.len(), (0..=CHANGES as usize).map(|changes| (changes + 1) << changes).sum::<usize>());
    }
}

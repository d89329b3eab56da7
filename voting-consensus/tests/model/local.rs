//! The equivalence of local states.
//!
//! The model drops these parts of a snapshot, because they cannot affect the future:
//!
//! * **Votes that cannot complete a quorum**: those whose statement has a certificate, and Notarize and Skip votes of past views.
//!   They could only expose their author, which matters only for a leader, so honest leaders' votes remain. One engine then
//!   represents all states that differ in such votes.
//! * **The liar's votes**, unless votes arrive singly: they are delivered again with the others. If a stored one blocks another
//!   vote, a certificate can deliver that vote; and [`Step::Exposure`] exposes the liar in any state.
//! * **Rivals of a view's notarized block.**
//! * **The proposal and the build request of past views.**
//! * **Views beyond the bounds.**
//!
//! Two honest authorities that lead no view within the bounds are symmetric: swapping them gives an equivalent state, and no
//! property depends on their indices.

use std::collections::BTreeSet;
use std::hash::{DefaultHasher, Hash, Hasher};

use voting_consensus::testing::{EngineSnapshot, ViewSnapshot};
use voting_core::certificate::Statement;
use voting_core::epoch::Epoch;
use voting_core::ids::AuthorityIndex;

#[cfg(doc)]
use super::compact::Step;
use super::node::{Faults, Local, Machine};
use super::setup::{QUORUM, Setup};

/// Removes the parts of a snapshot that cannot affect future behaviour.
pub(crate) fn canonical(mut snapshot: EngineSnapshot, setup: &Setup, epoch: &Epoch) -> EngineSnapshot {
    let (current, liar) = (snapshot.view, AuthorityIndex(setup.liar));
    snapshot.views.retain(|state| state.view.0 <= setup.views);
    for state in &mut snapshot.views {
        let passed = state.view < current;
        let leaders = setup.leaders(epoch, state.view.0);
        let leads = |author: &AuthorityIndex| leaders.contains(&author.0);
        let told = |author: &AuthorityIndex| *author != liar || setup.one_by_one;
        let (notarization, skipped, finalization) = (state.notarization, state.skipped, state.finalization);
        state.notarize.retain(|(author, block)| told(author) && !(passed || notarization == Some(*block)));
        state.skip.retain(|author| told(author) && (leads(author) || !(passed || skipped)));
        state.finalize.retain(|(author, block)| told(author) && (leads(author) || finalization != Some(*block)));
        state.accused.retain(leads);
        if passed {
            state.proposal = None;
            state.asked_to_build = false;
        }
    }
    for state in &snapshot.views {
        let beside = |hash: &_| state.notarization.is_some_and(|notarized| notarized != *hash);
        snapshot.blocks.retain(|known| known.view != state.view || !beside(&known.hash));
    }
    snapshot.views.retain(|state| *state != ViewSnapshot { view: state.view, ..ViewSnapshot::default() });
    snapshot
}

/// Checks the invariants that concern a single authority.
pub(crate) fn faults(machine: &Machine, snapshot: &EngineSnapshot, recovered: &EngineSnapshot) -> Faults {
    Faults {
        accuses: machine.accuses,
        conflict: machine.conflict,
        forgets: machine.said.iter().any(|said| said.view() > recovered.head.1 && !remembers(recovered, said)),
        overlooks: snapshot.views.iter().any(overlooks),
    }
}

/// Whether a vote and its block survive a restart.
fn remembers(recovered: &EngineSnapshot, said: &Statement) -> bool {
    let has = |block| recovered.blocks.iter().any(|known| known.hash == block);
    recovered.views.iter().find(|state| state.view == said.view()).is_some_and(|state| match *said {
        Statement::Notarize { block, .. } => state.my_notarize == Some(block) && has(block),
        Statement::Skip { .. } => state.my_skip,
        Statement::Finalize { block, .. } => state.my_finalize == Some(block) && has(block),
    })
}

/// Whether a statement has a quorum of stored votes but no certificate.
fn overlooks(state: &ViewSnapshot) -> bool {
    let quorum = QUORUM as usize;
    let has = |kept: &[(AuthorityIndex, _)], block| kept.iter().filter(|(_, other)| *other == block).count() >= quorum;
    let notarized = state.notarize.iter().any(|(_, block)| has(&state.notarize, *block)) && state.notarization.is_none();
    let finalized = state.finalize.iter().any(|(_, block)| has(&state.finalize, *block)) && state.finalization.is_none();
    notarized || finalized || (state.skip.len() >= quorum && !state.skipped)
}

/// Returns the fingerprints of a local state and of its mirror image.
pub(crate) fn fingerprints(local: &Local, alike: Option<(AuthorityIndex, AuthorityIndex)>) -> (u64, u64) {
    let mirrored = alike.map_or_else(|| local.clone(), |alike| mirrored(local.clone(), alike));
    (fingerprint(local), fingerprint(&mirrored))
}

/// A fingerprint, the same in every run.
pub(crate) fn fingerprint(value: &impl Hash) -> u64 {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    hasher.finish()
}

fn mirrored(mut local: Local, (one, other): (AuthorityIndex, AuthorityIndex)) -> Local {
    let swap = |author: AuthorityIndex| match author {
        author if author == one => other,
        author if author == other => one,
        author => author,
    };
    for state in local.snapshot.views.iter_mut().chain(&mut local.recovered.views) {
        let pairs = |kept: &BTreeSet<_>| kept.iter().map(|(author, block)| (swap(*author), *block)).collect::<BTreeSet<_>>();
        for kept in [&mut state.notarize, &mut state.finalize] {
            *kept = pairs(&kept.iter().copied().collect()).into_iter().collect();
        }
        for kept in [&mut state.skip, &mut state.accused] {
            *kept = kept.iter().map(|author| swap(*author)).collect::<BTreeSet<_>>().into_iter().collect();
        }
        state.proposal = state.proposal.map(|(author, block)| (swap(author), block));
    }
    local
}

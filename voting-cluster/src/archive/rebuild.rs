//! Rebuilds the content of a damaged archive from the ledger.

use std::collections::BTreeSet;
use std::sync::Arc;

use voting_core::archive::Archive;
use voting_core::ids::ElectionId;
use voting_core::seams::{Ledger, LedgerError};
use voting_core::state::{ElectionState, LedgerState};

use crate::apply::{PAGE_BLOCKS, apply_skipping, elections_of};
use crate::boards::GrowingBoard;
use crate::spill::Spill;
use crate::task::blocking;

/// Recomputes an archived election and its board from the ledger. `family` is the election with its meeting and all that meeting's votes.
pub(super) async fn replay_election(
    ledger: &dyn Ledger,
    genesis: LedgerState,
    spill: &Spill,
    archive: &Archive,
    family: Arc<BTreeSet<ElectionId>>,
) -> Result<(Arc<ElectionState>, GrowingBoard), LedgerError> {
    let (id, last) = (archive.election().id(), *archive.heights().end());
    let (mut tip, mut boards) = spill.begin_chain(genesis);
    while tip.state.height() < last {
        let page = ledger.blocks(tip.state.height().next(), PAGE_BLOCKS).await?;
        if page.is_empty() {
            break;
        }
        let family = Arc::clone(&family);
        (tip, boards) = blocking(move || {
            for finalized in &page {
                tip = apply_skipping(tip, &mut boards, &finalized.block, elections_of(&finalized.block), |other| {
                    !family.contains(&other)
                })?;
            }
            Ok::<_, LedgerError>((tip, boards))
        })
        .await?;
        spill.keep_up().await;
    }
    let election = tip.state.election(id).filter(|election| election.summary() == archive.election().summary());
    let election =
        election.ok_or_else(|| LedgerError::Damaged(format!("its blocks do not lead to election {id} as it finished")))?;
    Ok((Arc::clone(election), boards.copy(id)))
}

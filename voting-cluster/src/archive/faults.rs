//! Reports an unreadable archive page to the task that read it and to the archiver.

use std::cell::Cell;
use std::collections::BTreeSet;
use std::sync::Arc;

use tokio::sync::watch;
use tracing::warn;
use voting_core::archive::OnFault;
use voting_core::ids::ElectionId;

tokio::task_local! {
    static MET_DAMAGE: Cell<bool>;
}

/// The elections whose archives must be rewritten.
pub(super) type DamagedArchives = watch::Sender<BTreeSet<ElectionId>>;

/// Runs `work` and returns its result, or `None` if it read a damaged archive.
///
/// Damage makes records look missing, so the result would be wrong. Retry later: the archive is being rewritten. Tasks that
/// `work` spawns are not covered.
pub async fn unless_damaged<T>(work: impl Future<Output = T>) -> Option<T> {
    let watched = async {
        let result = work.await;
        if MET_DAMAGE.with(Cell::get) { None } else { Some(result) }
    };
    MET_DAMAGE.scope(Cell::new(false), watched).await
}

pub(super) fn fault_reporter(damaged: DamagedArchives) -> OnFault {
    Arc::new(move |election, error| {
        let _ = MET_DAMAGE.try_with(|met| met.set(true)); // fails outside `unless_damaged`
        if damaged.send_if_modified(|damaged| damaged.insert(election)) {
            warn!(%election, %error, "an archive cannot be read; it is written anew from the ledger");
        }
    })
}

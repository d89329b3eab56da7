//! A restore that also says what is still outdated afterwards.

use std::path::Path;
use std::sync::Arc;

use voting_api::OutdatedData;
use voting_cluster::projection::{ElectionModel, has_record};
use voting_core::codec::Canonical as _;
use voting_core::seams::{Store, StoreError};
use voting_core::state::Record;
use voting_gateway_base::store::revisions::Revisions;
use voting_gateway_office::outdated::{self, Loss};

use super::{Options, RestoreReport, restore_reporting};
use crate::{BackupError, Location, NetworkStore};

impl NetworkStore {
    /// Like [`Self::restore`], for the store at `location`.
    #[doc(hidden)] // for the command line
    pub async fn restore_and_review(
        &self,
        location: &Location,
        file: &Path,
        options: Options,
    ) -> Result<RestoreReport, BackupError> {
        let (data, erasures) = match location {
            Location::Folder(data) => (data, Some(data.as_path())),
            Location::Redis(settings) => (&settings.data, None),
        };
        let mut report = restore_reporting(self.store.as_ref(), erasures, file, self.genesis.digest(), options).await?;
        if !options.dry_run {
            let revisions = Revisions::new(Arc::clone(&self.store));
            revisions.read_notebook(data);
            report.outdated = still_outdated(&revisions).await?;
        }
        Ok(report)
    }
}

/// Returns the losses that somebody must repair.
pub(super) async fn still_outdated(revisions: &Revisions) -> Result<Vec<OutdatedData>, StoreError> {
    let mut all = Vec::new();
    for loss in outdated::survey_store(revisions).await? {
        if still_matters(revisions, &loss).await {
            all.push(loss.describe());
        }
    }
    Ok(all)
}

/// Asks the read models what [`outdated::survey`] asks the ledger. If they do not tell, the loss counts.
async fn still_matters(store: &dyn Store, loss: &Loss) -> bool {
    let Some(election) = loss.election else { return true };
    if has_record(store, election, &Record::Erased).await.unwrap_or(false) {
        return false;
    }
    let Ok(Some(model)) = ElectionModel::read(store, election).await else { return true };
    // If a replacement still depends on the roll of a cancelled election, the gateways report that.
    !model.phase.is_finished() || loss.outlasts_election(model.phase)
}

//! A restore that also says what is still outdated afterwards.

use std::path::Path;
use std::sync::Arc;

use voting_core::codec::Canonical as _;
use voting_gateway_office::outdated;

use super::{Options, RestoreReport, restore_reporting};
use crate::store::revisions::Revisions;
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
            report.outdated = outdated::survey_store(&revisions).await?.iter().map(outdated::Loss::describe).collect();
        }
        Ok(report)
    }
}

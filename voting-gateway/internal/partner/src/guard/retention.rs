//! Erases what a partner knows about people. An election's history stays, because it names nobody.

use std::time::Duration;

use tracing::info;
use voting_core::ids::ElectionId;
use voting_gateway_base::problem::Problem;

use super::Guard;
use super::record::{Guarded, RollRecord};
use super::roll;

/// How long a key waits for its election's ceremony. A later announcement gets a new one.
const UNUSED_KEY: Duration = Duration::from_hours(30 * 24);

impl Guard {
    /// Destroys an election's key, and erases its roll, names and addresses. It is safe to repeat, and must be after a failure.
    pub(super) async fn erase(&self, id: ElectionId) -> Result<Guarded, Problem> {
        let now = self.clock.now();
        let forget = |record: &mut Guarded| {
            record.destroy_key(now);
            record.roll = RollRecord { stored: None, version: None, ..record.roll.clone() };
            record.is_over = true;
        };
        self.storage.change(id, forget).await?;
        self.storage.delete_data(id, roll::NAME_PREFIX).await?;
        self.erase_notices(id).await?;
        self.storage.0.purge().await?;
        info!(election = %id, "erased the personal data of a guarded election");
        let mark = |record: &mut Guarded| {
            record.erased_at.get_or_insert(now);
            record.is_purged = true;
        };
        self.storage.change(id, mark).await
    }

    /// Erases what has reached its deadline, and clears the store's free pages of destroyed keys.
    pub(super) async fn tidy(&self) -> Result<(), Problem> {
        if self.ledgers.ignores_date() {
            return Ok(());
        }
        let now = self.ledgers.earliest_now();
        let is_unused = |record: &Guarded| record.branch.is_none() && now.since(record.created_at) > UNUSED_KEY;
        let is_due = |record: &Guarded| is_unused(record) || (record.erased_at.is_none() && record.erase_by() <= now);
        for record in self.storage.elections(is_due).await? {
            if is_unused(&record) {
                self.storage.remove_election(record.id).await?;
            } else {
                self.erase(record.id).await?;
                self.report_again(record.id).await?;
            }
        }
        for record in self.storage.elections(|record| record.is_erasure_due && record.erased_at.is_none()).await? {
            self.wake_notices(record.id);
        }
        // A restore of the store may have put back what was erased.
        if self.storage.restored_at().await?.is_some() {
            for record in self.storage.elections(|record| record.erased_at.is_some()).await? {
                if self.storage.has_data(record.id, roll::NAME_PREFIX).await? {
                    self.erase(record.id).await?;
                }
            }
        }
        // This holds up the store's other writers, so it is not done at the moment of each result.
        let unpurged = self.storage.elections(|record| record.key_destroyed_at.is_some() && !record.is_purged).await?;
        if !unpurged.is_empty() {
            self.storage.0.purge().await?;
        }
        for record in unpurged {
            self.storage.change(record.id, |record| record.is_purged = true).await?;
        }
        Ok(())
    }
}

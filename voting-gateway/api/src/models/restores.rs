//! Restores of the server from a backup.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use voting_core::Timestamp;
use voting_core::state::Restore;

/// How long before a copy a ballot's block can be dated and still be missing from it. A block is dated when it is proposed, and
/// copied once it is final.
const DATING_MARGIN: Duration = Duration::from_secs(60);

/// A restore of the server from a backup, as the ledger records it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct RestoreModel {
    /// When the backup was made.
    pub copied_at: String,
    /// When the restore was recorded.
    pub restored_at: String,
    /// Whether the server confirmed ballots only once they were in the backup.
    pub waited: bool,
    /// Present if confirmed ballots may be missing: those whose receipts are dated from this time to `restored_at`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lost_from: Option<String>,
    /// The election's phase in the backup. Omitted in the list for the whole server.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub phase: Option<String>,
    /// The later closing time that the restore set, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub until: Option<String>,
}

impl RestoreModel {
    /// Whether this restore explains why a ballot is missing whose receipt has this time.
    #[must_use]
    pub fn explains_loss(&self, recorded_at: Timestamp) -> bool {
        let time = |text: &String| text.parse::<Timestamp>().ok();
        let period = self.lost_from.as_ref().and_then(time).zip(time(&self.restored_at));
        period.is_some_and(|(from, to)| (from..=to).contains(&recorded_at))
    }

    /// Describes a restore without the election that records it.
    #[must_use]
    pub fn of_server(restore: &Restore) -> Self {
        Self {
            copied_at: restore.copied_at.to_string(),
            restored_at: restore.timestamp.to_string(),
            waited: restore.waited,
            lost_from: (!restore.waited).then(|| lost_from(restore).to_string()),
            phase: None,
            until: None,
        }
    }

    /// Describes a restore for the election that records it.
    #[must_use]
    pub fn of_election(restore: &Restore) -> Self {
        Self {
            lost_from: restore.may_have_lost_ballots().then(|| lost_from(restore).to_string()),
            phase: Some(restore.phase.to_string()),
            until: restore.until.map(|until| until.to_string()),
            ..Self::of_server(restore)
        }
    }
}

/// The restores of the whole server.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
pub struct RestoreList {
    /// The restores, the oldest first.
    pub restores: Vec<RestoreModel>,
}

/// Returns the earliest time on a receipt whose ballot the restored copy may lack.
fn lost_from(restore: &Restore) -> Timestamp {
    restore.copied_at.saturating_sub(DATING_MARGIN)
}

//! What a copier is told to do.

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use voting_cluster::deploy::{CopySettings, PortableSettings};

use super::{Place, RecoveryKey};

/// How a server is copied.
#[derive(Clone)]
#[non_exhaustive]
pub struct CopyPlan {
    /// The server's data folder.
    pub data: PathBuf,
    /// Where the copy goes.
    pub place: Arc<dyn Place>,
    /// The key that encrypts it.
    pub key: RecoveryKey,
    /// Whether ballots are confirmed only once they are in the copy. The default is `false`.
    pub wait: bool,
    /// The settings that a recovery brings back, if the server has a file of them.
    pub settings: Option<PortableSettings>,
    /// The time between checks of the place. The default is a minute.
    pub check_every: Duration,
    /// The time after which changes are replaced by a new generation. The default is a day.
    pub renew_after: Duration,
    /// The settings that open the place. With them, a server that is given another place can still mark this one as abandoned.
    pub address: Option<CopySettings>,
}

impl CopyPlan {
    /// Creates a plan with the defaults.
    #[must_use]
    pub fn new(data: &Path, place: Arc<dyn Place>, key: RecoveryKey) -> Self {
        let (check_every, renew_after) = (Duration::from_secs(60), Duration::from_secs(24 * 3_600));
        Self { data: data.to_owned(), place, key, wait: false, settings: None, check_every, renew_after, address: None }
    }
}

impl std::fmt::Debug for CopyPlan {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("CopyPlan").field("place", &self.place.name()).field("wait", &self.wait).finish_non_exhaustive()
    }
}

//! Sets a whole network back to an earlier moment, as a restore from a backup does.

use std::path::Path;

use voting_cluster::clock::SystemClock;
use voting_cluster::embedded::Identity;
use voting_cluster::{Embedded, EmbeddedConfig};
use voting_core::entry::{Act, Entry, OfficerAct};
use voting_core::seams::Clock as _;
use voting_core::{ElectionId, Timestamp};

use super::PATIENCE;
use super::club::copy_folder;
use super::network::Network;

/// The data folder of a durable network at one moment.
pub(crate) struct Snapshot {
    dir: tempfile::TempDir,
    pub(crate) made_at: Timestamp,
}

impl Snapshot {
    /// Copies the data while the network is down, and starts it again.
    pub(crate) fn take(network: Network) -> (Self, Network) {
        let (data, dir) = (network.data(), tempfile::tempdir().unwrap());
        let stopped = network.stopped();
        let made_at = SystemClock::new().now();
        copy_folder(&data, &dir.path().join("data"));
        (Self { dir, made_at }, stopped.start())
    }

    /// Puts the data back, and records a restore in `election` that may have lost ballots.
    pub(crate) fn restore(&self, network: Network, election: &str) -> Network {
        self.put_back(network, |data| {
            tokio::runtime::Runtime::new().unwrap().block_on(record_restore(data, election.parse().unwrap()))
        })
    }

    /// Puts the data back, and leaves no trace of that on the ledger.
    pub(crate) fn put_back_in_silence(&self, network: Network) -> Network {
        self.put_back(network, |_| ())
    }

    /// Puts the data back, and calls `then` with its folder before the network starts again.
    pub(crate) fn put_back(&self, network: Network, then: impl FnOnce(&Path)) -> Network {
        let data = network.data();
        let stopped = network.stopped();
        std::fs::remove_dir_all(&data).unwrap();
        copy_folder(&self.dir.path().join("data"), &data);
        then(&data);
        stopped.start()
    }
}

async fn record_restore(data: &Path, election: ElectionId) {
    let officer = Identity::load(data).unwrap().officer;
    let network = Embedded::start(EmbeddedConfig { data: Some(data.to_owned()), ..EmbeddedConfig::default() }).await.unwrap();
    let state = network.replica().state();
    let copied_at = state.timestamp();
    let act = OfficerAct {
        chain: state.chain(),
        election,
        sequence: state.election(election).unwrap().acts().len() as u32 + 1,
        act: Act::Restore { copied_at, waited: false, until: None },
        officer: officer.public(),
    };
    let status = network.submit(&Entry::act(act, &officer), PATIENCE).await.unwrap();
    assert_eq!(network.replica().state().election(election).unwrap().restores().len(), 1, "{status:?}");
    network.shutdown().await.unwrap();
}

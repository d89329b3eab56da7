//! An embedded network rebuilds a lost ledger from the others, and never mistakes lost ledgers for new ones.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use async_trait::async_trait;
use tempfile::TempDir;
use voting_cluster::clock::SystemClock;
use voting_cluster::embedded::{EmbeddedError, FIRST_START, Identity};
use voting_cluster::ledger::RedbLedger;
use voting_cluster::{Embedded, EmbeddedConfig, Node, NodeConfig};
use voting_core::block::FinalizedBlock;
use voting_core::election::ElectionDefinition;
use voting_core::entry::Entry;
use voting_core::ids::{Height, PartitionId};
use voting_core::seams::{JournalRecord, Ledger, LedgerBatch, LedgerError, LedgerHead};
use voting_core::testing::{ballot, key};

use crate::support::wiring::{Wiring, authority};
use crate::support::{must, open, vote};

/// A data folder whose network is not running.
struct Folder(TempDir);

impl Folder {
    fn new() -> Self {
        Self(tempfile::tempdir().unwrap())
    }

    /// Returns a folder with an open election in which voters 0 and 1 have voted.
    async fn with_two_ballots() -> (Self, ElectionDefinition) {
        let folder = Self::new();
        let network = folder.start().await.unwrap();
        let election = open(&network, 10).await;
        for voter in 0..2 {
            must(&network, &vote(&network, &election, &key(voter), 0)).await;
        }
        stop(network).await;
        (folder, election)
    }

    fn config(&self) -> EmbeddedConfig {
        EmbeddedConfig { data: Some(self.0.path().to_owned()), ..EmbeddedConfig::default() }
    }

    async fn start(&self) -> Result<Embedded, EmbeddedError> {
        Embedded::start(self.config()).await
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn names(&self) -> Vec<String> {
        let mut names: Vec<_> =
            fs::read_dir(&self.0).unwrap().map(|entry| entry.unwrap().file_name().into_string().unwrap()).collect();
        names.sort();
        names
    }

    /// Removes every file whose name contains `part`.
    fn remove(&self, part: &str) {
        let names: Vec<_> = self.names().into_iter().filter(|name| name.contains(part)).collect();
        assert!(!names.is_empty(), "there is no {part}");
        names.iter().for_each(|name| fs::remove_file(self.path(name)).unwrap());
    }

    fn ledger(&self, number: usize) -> RedbLedger {
        let (name, genesis) = (format!("authority-{number}"), Identity::load(self.0.path()).unwrap().genesis);
        RedbLedger::open(self.path(&format!("{name}.redb")), genesis.chain_id(PartitionId::MAIN), &name).unwrap()
    }

    /// Writes a ledger anew, with good checksums, but without the entries of its last block.
    async fn spoil_replay(&self, number: usize) {
        let old = self.ledger(number);
        let (mut blocks, journal) = (old.blocks(Height(1), 1_000).await.unwrap(), old.journal().await.unwrap());
        drop(old);
        self.remove(&format!("authority-{number}"));
        blocks.iter_mut().rfind(|last| !last.block.entries.is_empty()).unwrap().block.entries.clear();
        self.ledger(number).write(LedgerBatch { journal, blocks, prune_below: None }).await.unwrap();
    }
}

/// Stops a network once all its ledgers have the same blocks.
async fn stop(network: Embedded) {
    for node in network.nodes() {
        node.replica().reached(network.replica().state().height()).await;
    }
    network.shutdown().await.unwrap();
}

fn scramble(file: &Path) -> Vec<u8> {
    let bytes: Vec<_> = fs::read(file).unwrap().iter().map(|byte| byte ^ 0x55).collect();
    fs::write(file, &bytes).unwrap();
    bytes
}

fn voted(network: &Embedded, election: &ElectionDefinition) -> u64 {
    network.replica().state().election(election.id).unwrap().voted()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_damaged_ledger_is_kept_aside_and_its_authority_votes_again() {
    let (folder, election) = Folder::with_two_ballots().await;
    let damaged = scramble(&folder.path("authority-0.redb"));

    let network = folder.start().await.unwrap();
    assert_eq!(voted(&network, &election), 2, "a gateway sees every ballot at once");
    assert_eq!(fs::read(folder.path("damaged-1/authority-0.redb")).unwrap(), damaged);
    let journal = network.ledgers()[0].journal().await.unwrap();
    assert!(!journal.contains(&voting_consensus::first_record()), "it must not claim that it has never voted");
    // Without the fourth authority, the quorum needs the rebuilt one.
    network.network().isolate(&authority(3));
    must(&network, &vote(&network, &election, &key(2), 0)).await;
    network.shutdown().await.unwrap();
}

/// The ledger of an authority that is killed after its votes, and before it stores the block.
struct VotesOnly(RedbLedger);

#[async_trait]
impl Ledger for VotesOnly {
    async fn write(&self, batch: LedgerBatch) -> Result<(), LedgerError> {
        self.0.write(LedgerBatch { journal: batch.journal, ..LedgerBatch::default() }).await
    }

    async fn journal(&self) -> Result<Vec<JournalRecord>, LedgerError> {
        self.0.journal().await
    }

    async fn head(&self) -> Result<Option<LedgerHead>, LedgerError> {
        self.0.head().await
    }

    async fn blocks(&self, from: Height, limit: usize) -> Result<Vec<FinalizedBlock>, LedgerError> {
        self.0.blocks(from, limit).await
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_ballot_that_was_final_only_in_the_lost_ledger_is_there_at_the_start() {
    let (folder, election) = Folder::with_two_ballots().await;
    let identity = Identity::load(folder.0.path()).unwrap();
    let genesis = Arc::new(identity.genesis);
    let wiring = Wiring::new(Arc::new(SystemClock::new()));
    let (mut nodes, mut ledgers) = (Vec::new(), Vec::new());
    for (number, key) in identity.authorities.into_iter().enumerate() {
        let ledger = Arc::new(VotesOnly(folder.ledger(number)));
        let seams = wiring.join(authority(number), ledger.clone());
        nodes.push(Node::start(NodeConfig::new(Arc::clone(&genesis), key), seams).await.unwrap());
        ledgers.push(ledger);
    }
    let cast = ballot(genesis.chain_id(PartitionId::MAIN), &election, &key(2), &[0]);
    let hash = cast.hash();
    let position = wiring.record(&nodes[0], &Entry::Cast(cast)).await;
    for (node, ledger) in nodes.into_iter().zip(ledgers) {
        node.shutdown().await.unwrap();
        assert!(ledger.head().await.unwrap().unwrap().height < position.height);
        ledger.0.close().await.unwrap();
    }
    folder.remove("authority-0");

    let network = folder.start().await.unwrap();
    assert_eq!(network.replica().find_ballot(hash), Some((election.id, position)));
    network.shutdown().await.unwrap();
}

/// No block comes between the losses, so nothing but the start can take an authority past the views in which it abstains.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_idle_network_loses_one_ledger_after_another() {
    let (folder, election) = Folder::with_two_ballots().await;
    folder.remove("authority-1");
    stop(folder.start().await.unwrap()).await;
    folder.spoil_replay(0).await;
    let network = folder.start().await.unwrap();
    assert!(folder.path("damaged-1/authority-0.redb").exists());
    must(&network, &vote(&network, &election, &key(2), 0)).await;
    assert_eq!(voted(&network, &election), 3);
    network.shutdown().await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_old_copy_of_the_first_ledger_hides_no_ballot() {
    let (folder, election) = Folder::with_two_ballots().await;
    let old =
        ["authority-0.redb", "authority-0.redb.identity"].map(|name| (folder.path(name), fs::read(folder.path(name)).unwrap()));
    let network = folder.start().await.unwrap();
    must(&network, &vote(&network, &election, &key(2), 0)).await;
    stop(network).await;

    // With its identity file, the rollback looks like an authority that is behind. Without it, it is damage.
    for (files, is_set_aside) in [(&old[..], false), (&old[..1], true)] {
        files.iter().for_each(|(path, bytes)| fs::write(path, bytes).unwrap());
        let network = folder.start().await.unwrap();
        assert_eq!((voted(&network, &election), folder.path("damaged-1").exists()), (3, is_set_aside));
        stop(network).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn fewer_than_a_quorum_of_ledgers_are_refused_and_left_as_they_are() {
    let (folder, _) = Folder::with_two_ballots().await;
    scramble(&folder.path("authority-3.redb"));
    for (lost, count) in [("authority-1", 2), ("authority-2", 3)] {
        folder.remove(lost);
        fs::write(folder.path(FIRST_START), "").unwrap(); // it never gives up blocks that are left
        let before = folder.names();
        let refused = folder.start().await.unwrap_err();
        assert!(matches!(&refused, EmbeddedError::TooFewLedgers { faults, .. } if faults.len() == count), "{refused}");
        assert_eq!(folder.names(), before);
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_fault_that_every_replay_meets_replaces_nothing() {
    let (folder, _) = Folder::with_two_ballots().await;
    for number in 0..4 {
        folder.spoil_replay(number).await;
    }
    let before = folder.names();
    let refused = folder.start().await.unwrap_err();
    assert!(matches!(refused, EmbeddedError::Node { .. }), "{refused}");
    assert_eq!(folder.names(), before);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn keys_without_a_ledger_start_only_when_told_to() {
    let (folder, _) = Folder::with_two_ballots().await;
    folder.remove(".redb");
    let before = folder.names();
    let is_refused = async || matches!(folder.start().await, Err(EmbeddedError::NoLedger { partition: PartitionId::MAIN, .. }));
    assert!(is_refused().await);
    assert_eq!(folder.names(), before, "a restore finds nothing in its way");
    (0..4).for_each(|number| drop(folder.ledger(number)));
    assert!(is_refused().await, "empty files are no ledger");

    fs::write(folder.path(FIRST_START), "").unwrap();
    let network = folder.start().await.unwrap();
    assert_eq!(network.replica().state().elections().count(), 0);
    open(&network, 1).await;
    stop(network).await;
    folder.remove(".redb");
    assert!(is_refused().await, "the marker works once");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_first_start_may_be_prepared_or_interrupted() {
    let folder = Folder::new();
    fs::write(folder.path("recovery.key"), "").unwrap();
    Identity::load_or_found(folder.0.path(), &folder.config(), &SystemClock::new()).unwrap();
    // A crash after the first ledger was created, and while the second was.
    drop(folder.ledger(0));
    fs::write(folder.path("authority-1.redb.identity"), "").unwrap();
    fs::write(folder.path("authority-1.redb.new"), "half").unwrap();
    stop(folder.start().await.unwrap()).await;
    assert!(!folder.path(FIRST_START).exists() && !folder.path("damaged-1").exists());

    // It has no block yet, and needs no marker.
    let network = folder.start().await.unwrap();
    open(&network, 1).await;
    stop(network).await;
    folder.remove("identity.json");
    assert!(matches!(folder.start().await, Err(EmbeddedError::NoKeys { .. })));
    assert!(!folder.path("identity.json").exists() && !folder.path(FIRST_START).exists());
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_added_chain_heals_and_is_missed_like_the_main_one() {
    const ADDED: PartitionId = PartitionId(1);
    let folder = Folder::new();
    let network = folder.start().await.unwrap();
    let list_before = fs::read(folder.path("begun-chains.json")).unwrap();
    network.add_chains(2).await.unwrap();
    stop(network).await;
    let starts = async || {
        let network = folder.start().await.unwrap();
        assert!(network.chain(ADDED).is_some());
        stop(network).await;
    };
    let is_refused = async || matches!(folder.start().await, Err(EmbeddedError::NoLedger { partition: ADDED, .. }));

    scramble(&folder.path("authority-2.chain-1.redb"));
    starts().await;
    assert!(folder.path("damaged-1/authority-2.chain-1.redb").exists());

    folder.remove(".chain-1.");
    assert!(is_refused().await);
    folder.remove("begun-chains.json");
    assert!(is_refused().await, "earlier versions and restores write no list");
    fs::write(folder.path(FIRST_START), "").unwrap();
    starts().await;

    // A crash came between the block that added the chain and its ledgers.
    folder.remove(".chain-1.");
    fs::write(folder.path("begun-chains.json"), list_before).unwrap();
    starts().await;

    // A main chain that begins anew has no use for the old chain's ledgers.
    (0..4).for_each(|number| folder.remove(&format!("authority-{number}.redb")));
    fs::write(folder.path(FIRST_START), "").unwrap();
    stop(folder.start().await.unwrap()).await;
    assert!(
        !folder.names().iter().any(|name| name.contains("chain-1")) && folder.path("damaged-2/authority-2.chain-1.redb").exists()
    );
}

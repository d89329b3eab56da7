//! Helpers that run an election on an embedded network.
pub(crate) mod clock;
pub(crate) mod entries;
pub(crate) mod filter;
pub(crate) mod replay;
pub(crate) mod runtime;
pub(crate) mod scratch;
pub(crate) mod wire;
pub(crate) mod wiring;

use std::time::Duration;

use voting_cluster::{Embedded, EntryStatus};
use voting_core::crypto::SigningKey;
use voting_core::election::ElectionDefinition;
use voting_core::entry::{Act, Entry};
use voting_core::ids::ElectionId;

/// Far above the time to finality: reaching this timeout indicates a stall.
pub(crate) const PATIENCE: Duration = Duration::from_secs(60);

pub(crate) async fn until(what: &str, holds: impl Fn() -> bool) {
    let (mut looks, end) = (tokio::time::interval(Duration::from_millis(5)), tokio::time::Instant::now() + PATIENCE);
    while !holds() {
        assert!(looks.tick().await < end, "waited in vain for {what}");
    }
}

pub(crate) async fn submit(network: &Embedded, entry: &Entry) -> EntryStatus {
    network.submit(entry, PATIENCE).await.expect("the queue has room")
}

pub(crate) async fn must(network: &Embedded, entry: &Entry) {
    let status = submit(network, entry).await;
    assert!(matches!(status, EntryStatus::Final(_)), "{status:?}");
}

pub(crate) fn act(network: &Embedded, election: ElectionId, act: Act) -> Entry {
    let earlier = network.replica().state().election(election).map_or(0, |election| election.acts().len());
    entries::numbered_act(network.identity(), election, earlier as u32 + 1, act)
}

pub(crate) async fn open(network: &Embedded, voters: u64) -> ElectionDefinition {
    open_as(network, entries::election_for(network.identity()), voters).await
}

pub(crate) async fn open_as(network: &Embedded, election: ElectionDefinition, voters: u64) -> ElectionDefinition {
    for entry in entries::opening(network.identity(), &election, voters) {
        must(network, &entry).await;
    }
    election
}

pub(crate) fn vote(network: &Embedded, election: &ElectionDefinition, voter: &SigningKey, mark: u16) -> Entry {
    let chain = network.replica().state().chain();
    Entry::Cast(voting_core::testing::ballot(chain, election, voter, &[mark]))
}

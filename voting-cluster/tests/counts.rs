//! A count that takes long delays no other election.

use voting_cluster::replica::Submitted;
use voting_cluster::{Embedded, EmbeddedConfig, EntryStatus};
use voting_core::Digest;
use voting_core::codec::Canonical as _;
use voting_core::election::{ElectionDefinition, Phase};
use voting_core::entry::Act;
use voting_core::ids::ElectionId;
use voting_core::testing::{HeldCount, key};

use crate::support::entries::election_for;
use crate::support::{PATIENCE, act, must, open, open_as, vote};

/// A lone authority takes entries in the order of the queue, so it has judged the tally before it sees the ballots.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_authority_records_ballots_during_a_count() {
    records_ballots_during_a_count(1, ElectionId(*b"held count, one ")).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn four_authorities_record_ballots_during_a_count() {
    records_ballots_during_a_count(4, ElectionId(*b"held count, four")).await;
}

async fn records_ballots_during_a_count(authorities: usize, id: ElectionId) {
    let network = Embedded::start(EmbeddedConfig { authorities: Some(authorities), ..EmbeddedConfig::default() }).await.unwrap();
    let other = open(&network, 3).await;
    let counted = open_as(&network, ElectionDefinition { id, ..election_for(network.identity()) }, 1).await;
    must(&network, &vote(&network, &counted, &key(0), 1)).await;

    let held = HeldCount::of(id);
    must(&network, &act(&network, id, Act::Advance { to: Phase::Closed })).await;
    let tip = network.replica().tip();
    let closed = tip.state.election(id).unwrap();
    let seed = closed.lot_seed().unwrap_or(Digest(tip.hash.0));
    let report = closed.tally().unwrap().report(&counted, seed, closed.roll_size());
    let tally = act(&network, id, Act::Tally { report: report.digest() });
    let submitted = network.replica().submit(network.queue().as_ref(), tally.to_bytes()).await.unwrap();
    let Submitted::Waiting(waiter) = submitted else { panic!("{submitted:?}") };

    for voter in 0..3 {
        must(&network, &vote(&network, &other, &key(voter), 0)).await;
    }
    assert_eq!(network.replica().state().election(id).unwrap().phase(), Phase::Closed);

    drop(held);
    let status = waiter.wait(PATIENCE).await;
    assert!(matches!(status, EntryStatus::Final(_)), "{status:?}");
    assert_eq!(**network.replica().state().election(id).unwrap().report().unwrap(), report);
    network.shutdown().await.unwrap();
}

//! A large running election gives the same answers from the disk as from memory, or none.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Duration;

use voting_cluster::Follower;
use voting_cluster::follow::FollowerError;
use voting_cluster::ledger::RedbLedger;
use voting_core::ballot::{Ballot, Selection};
use voting_core::election::{ElectionDefinition, RevoteRule};
use voting_core::entry::{Act, Entry, VerifiedEntry};
use voting_core::ids::ElectionId;
use voting_core::seams::{Ledger as _, LedgerError};
use voting_core::state::Refusal;
use voting_core::testing::chain::pseudonym;
use voting_core::testing::sealed::SealedChain;
use voting_core::testing::{Draws, MemoryArchives, TestChain, ballot, definition, key};

use crate::support::replay::{agrees, catch_up, follow};
use crate::support::scratch::{BATCH, FaultyScratch};
use crate::support::until;

const ELECTION: ElectionId = ElectionId([1; 16]);
/// With their second ballots, they fill two pages of the board.
const VOTERS: u64 = 300;
const PER_BLOCK: usize = 10;
/// Voters, keys and ballots, and the board's leaves and positions.
const LARGE_TABLES: usize = 5;

/// An open election in which every voter has voted twice. No block has more than [`PER_BLOCK`] voters.
fn history() -> TestChain {
    let (mut chain, election) =
        (TestChain::new(4), ElectionDefinition { revote: RevoteRule::LastCounts, ..definition(1, &["Ada", "Bob"]) });
    chain.open_election(&election, 1).unwrap();
    let reason = "Forgotten".to_owned();
    let extension = Act::ExtendRoll { voters: VOTERS - 1, weight: VOTERS - 1, reason };
    chain.append(&[chain.act(ELECTION, extension)]).unwrap();
    let voters: Vec<_> = (0..VOTERS).collect();
    for some in voters[1..].chunks(PER_BLOCK) {
        chain.append(&[chain.certification(ELECTION, some.iter().map(|voter| (pseudonym(*voter), 1, *voter)))]).unwrap();
    }
    let id = chain.chain();
    for (sequence, some) in [1, 2].into_iter().flat_map(|sequence| voters.chunks(PER_BLOCK).map(move |some| (sequence, some))) {
        let cast = |voter: &u64| {
            let first = ballot(id, &election, &key(*voter), &[u16::from(voter % 3 == u64::from(sequence))]).ballot;
            Entry::Cast(Ballot { sequence, ..first }.sign(&key(*voter)))
        };
        chain.append(&some.iter().map(cast).collect::<Vec<_>>()).unwrap();
    }
    chain
}

fn ledger(chain: &TestChain, folder: &Path, scratch: &Arc<FaultyScratch>) -> RedbLedger {
    RedbLedger::open(folder.join("blocks.redb"), chain.chain(), "g").unwrap().with_scratch(Some(scratch.clone()))
}

fn assert_agrees(follower: &Follower, chain: &TestChain) {
    assert!(agrees(follower.replica(), chain));
    let state = follower.replica().state();
    let [ours, theirs] = [&state, &chain.state].map(|state| state.election(ELECTION).unwrap());
    assert_eq!((ours.roll_root(), ours.tally()), (theirs.roll_root(), theirs.tally()));
    for voter in 0..=VOTERS {
        let record = theirs.voter_of_key(&key(voter).public());
        assert_eq!(ours.voter_of_key(&key(voter).public()), record);
        if let Some(counted) = record.and_then(|(_, record)| record.counted) {
            assert_eq!(ours.ballot_of_code(counted.hash.ballot_code()), Some((counted.hash, counted.position)));
        }
    }
}

/// Records that pile up in memory either make a large batch, or never reach the disk.
fn assert_kept_up(scratch: &FaultyScratch) {
    // Three tables hold a voter's three successive records, one key and two ballots.
    let (records, most) = (6 * VOTERS as usize, BATCH + 2 * PER_BLOCK);
    let [largest, written] = [&scratch.largest_write, &scratch.written].map(|count| count.load(Ordering::SeqCst));
    assert!(largest < most && written > records - 3 * 2 * most, "{written} were written, {largest} at once");
}

#[tokio::test]
async fn a_start_keeps_at_most_two_batches_in_memory_even_with_a_slow_disk() {
    let (chain, folder) = (history(), tempfile::tempdir().unwrap());
    let scratch = FaultyScratch::within(folder.path(), Duration::from_millis(10));
    let follower = follow(&chain, ledger(&chain, folder.path(), &scratch)).await.unwrap();
    assert_agrees(&follower, &chain);
    // The entries' table is the sixth. The replaced copies of all tables are gone.
    until("every table on the disk once", || scratch.tables() == LARGE_TABLES + 1).await;
    assert_kept_up(&scratch);
    follower.shutdown().await.unwrap();
    until("the disk to be free", || scratch.tables() == 0).await;
}

#[tokio::test]
async fn catching_up_keeps_at_most_two_batches_in_memory_even_with_a_slow_disk() {
    let (chain, folder) = (history(), tempfile::tempdir().unwrap());
    let scratch = FaultyScratch::within(folder.path(), Duration::from_millis(10));
    let follower = catch_up(&chain, ledger(&chain, folder.path(), &scratch)).await;
    assert_agrees(&follower, &chain);
    assert_kept_up(&scratch);
}

#[tokio::test]
async fn a_follower_near_the_head_does_not_wait_for_a_stalled_disk() {
    let (mut chain, election, folder) = (TestChain::new(4), definition(1, &["Ada", "Bob"]), tempfile::tempdir().unwrap());
    chain.open_election(&election, 3 * BATCH as u64).unwrap();
    for voter in 0..3 * BATCH as u64 {
        chain.append(&[Entry::Cast(ballot(chain.chain(), &election, &key(voter), &[0]))]).unwrap();
    }
    let scratch = FaultyScratch::within(folder.path(), Duration::ZERO);
    let stalled = scratch.stall.lock().await;
    let follower = catch_up(&chain, ledger(&chain, folder.path(), &scratch)).await;
    assert!(agrees(follower.replica(), &chain) && scratch.tables() == 0);
    drop(stalled);
    until("the writes", || scratch.tables() > 0).await;
}

#[tokio::test]
async fn a_spilled_election_becomes_the_same_archive_and_frees_the_disk() {
    let (mut chain, folder) = (history(), tempfile::tempdir().unwrap());
    chain.finish_election(ELECTION).unwrap();
    let (scratch, [ours, theirs]) = (FaultyScratch::within(folder.path(), Duration::ZERO), [(); 2].map(|()| Arc::default()));
    let archives: &Arc<MemoryArchives> = &ours;
    let follower = follow(&chain, ledger(&chain, folder.path(), &scratch).with_archives(Some(archives.clone()))).await.unwrap();
    chain.archive(ELECTION, theirs.as_ref()).unwrap();
    assert!(*ours.files() == *theirs.files() && scratch.largest_write.load(Ordering::SeqCst) > 0);
    until("the disk to be free", || scratch.tables() == 0).await;
    assert_agrees(&follower, &chain);

    // Rebuilding a damaged archive spills too.
    scratch.largest_write.store(0, Ordering::SeqCst);
    ours.files().get_mut(&ELECTION).unwrap().fill(0);
    assert_eq!(follower.replica().state().election(ELECTION).unwrap().voter(&pseudonym(0)), None);
    until("the same archive again", || *ours.files() == *theirs.files() && scratch.tables() == 0).await;
    assert!(scratch.largest_write.load(Ordering::SeqCst) > 0);
}

#[tokio::test]
async fn records_stay_in_memory_until_the_disk_takes_them() {
    let (chain, folder) = (history(), tempfile::tempdir().unwrap());
    let scratch = FaultyScratch::within(&folder.path().join("missing"), Duration::ZERO);
    let follower = follow(&chain, ledger(&chain, folder.path(), &scratch)).await.unwrap();
    assert_eq!(scratch.tables(), 0);
    assert_agrees(&follower, &chain);
    std::fs::create_dir(folder.path().join("missing")).unwrap();
    until("the retry", || scratch.tables() >= LARGE_TABLES).await;
    assert_agrees(&follower, &chain);
}

#[tokio::test]
async fn a_failed_read_gives_no_answer_and_stops_the_follower_or_its_start() {
    let (chain, folder) = (history(), tempfile::tempdir().unwrap());
    let scratch = FaultyScratch::within(folder.path(), Duration::ZERO);
    let names_the_cause =
        |error| matches!(error, Some(FollowerError::Ledger(LedgerError::Io(why))) if why.contains("input/output error"));
    let follower = follow(&chain, ledger(&chain, folder.path(), &scratch)).await.unwrap();
    let election = Arc::clone(follower.replica().state().election(ELECTION).unwrap());
    scratch.is_unreadable.store(true, Ordering::SeqCst);
    assert!(catch_unwind(AssertUnwindSafe(|| election.voter(&pseudonym(0)))).is_err());
    until("it to stop", || follower.is_finished()).await;
    assert!(names_the_cause(follower.shutdown().await.err()));

    let other = tempfile::tempdir().unwrap();
    assert!(names_the_cause(follow(&chain, ledger(&chain, other.path(), &scratch)).await.err()));
}

#[tokio::test]
async fn a_copied_ciphertext_is_found_on_the_disk() {
    let mut sealed = SealedChain::open(&definition(1, &["Ada", "Bob"]), 1, 1, 2 * BATCH as u64).unwrap();
    let (sealer, mut draws) = (sealed.sealer(), Draws::new("spill"));
    let mut seal = |voter| sealer.seal(key(voter).public(), 1, &[Selection::Marks(vec![0])], &mut draws).unwrap().cast(&key(voter));
    let ballots: Vec<_> = (0..2 * BATCH as u64 - 1).map(&mut seal).collect();
    for ballot in &ballots {
        sealed.chain.append(&[Entry::Cast(ballot.clone())]).unwrap();
    }
    let folder = tempfile::tempdir().unwrap();
    let scratch = FaultyScratch::within(folder.path(), Duration::ZERO);
    let follower = follow(&sealed.chain, ledger(&sealed.chain, folder.path(), &scratch)).await.unwrap();
    until("voters, keys, ballots and ciphertexts", || scratch.tables() == 4).await;

    let copier = key(2 * BATCH as u64 - 1);
    let copy = Entry::Cast(Ballot { voter: copier.public(), ..ballots[0].ballot.clone() }.sign(&copier));
    let verdict = follower
        .replica()
        .state()
        .election(sealed.id)
        .unwrap()
        .check_entry(&VerifiedEntry::from_certified(copy.to_bytes()).unwrap());
    assert!(matches!(verdict, Err(Refusal::CiphertextSeen { .. })), "{verdict:?}");
}

#[test]
fn a_ledger_spills_into_its_own_folder() {
    let folder = tempfile::tempdir().unwrap();
    let scratch = RedbLedger::open(folder.path().join("blocks.redb"), TestChain::new(1).chain(), "g").unwrap().scratch().unwrap();
    scratch.put(0, &mut std::iter::empty()).unwrap();
    drop(folder);
    assert!(scratch.put(0, &mut std::iter::empty()).is_err());
}

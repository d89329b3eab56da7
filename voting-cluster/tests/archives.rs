//! Start-up reaches the same state with and without archives, even if they are missing or damaged.

use std::io;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};

use voting_cluster::archive::{ArchiveFolder, unless_damaged};
use voting_cluster::clock::SystemClock;
use voting_cluster::ledger::RedbLedger;
use voting_cluster::{Committed, Embedded, EmbeddedConfig, Follower, NodeHooks, Replica};
use voting_core::entry::{Act, Entry};
use voting_core::ids::{ElectionId, Height};
use voting_core::seams::Archives;
use voting_core::seams::archives::Contents;
use voting_core::testing::conformance::archives;
use voting_core::testing::{MemoryArchives, TestChain, ballot, definition, key};

use crate::support::replay::{agrees, follow};
use crate::support::{act, must, open, until, vote};

const PUBLISHED: ElectionId = ElectionId([1; 16]);
const CANCELLED: ElectionId = ElectionId([2; 16]);

/// Three elections whose ballots share blocks, while the authorities change. The third is still open.
fn history() -> TestChain {
    let (mut chain, elections) = (TestChain::new(4), [1, 2, 3].map(|number| definition(number, &["Ada", "Bob"])));
    elections.iter().for_each(|election| chain.open_election(election, 4).unwrap());
    let id = chain.chain();
    let votes = |voter| elections.each_ref().map(|election| Entry::Cast(ballot(id, election, &key(voter), &[0])));
    chain.append(&votes(0)).unwrap();
    chain.append(&[chain.change(chain.next_epoch(&[0, 1, 2, 4]))]).unwrap();
    chain.add_tail(1);
    chain.append(&votes(1)).unwrap();
    chain.finish_election(PUBLISHED).unwrap();
    let [_, second, third] = votes(2);
    chain.append(&[second, chain.act(CANCELLED, Act::Cancel { reason: "By mistake".to_owned() }), third]).unwrap();
    chain.append(&votes(3)[2..]).unwrap();
    chain
}

/// An archive backend that records writes and can simulate a full disk.
#[derive(Debug, Default)]
struct Disk {
    files: MemoryArchives,
    written: Mutex<Vec<ElectionId>>,
    is_full: AtomicBool,
}

impl Disk {
    fn take_written(&self) -> Vec<ElectionId> {
        std::mem::take(&mut self.written.lock().unwrap())
    }
}

impl Archives for Disk {
    fn list(&self) -> io::Result<Vec<ElectionId>> {
        self.files.list()
    }

    fn write(&self, election: ElectionId, contents: &mut Contents<'_>) -> io::Result<()> {
        if self.is_full.load(Ordering::Relaxed) {
            return contents(&mut std::fs::File::options().write(true).open("/dev/full")?);
        }
        self.written.lock().unwrap().push(election);
        self.files.write(election, contents)
    }

    fn size(&self, election: ElectionId) -> io::Result<u64> {
        self.files.size(election)
    }

    fn read(&self, election: ElectionId, offset: u64, into: &mut [u8]) -> io::Result<()> {
        self.files.read(election, offset, into)
    }
}

/// Starts an isolated follower from a chain's blocks, and checks its state.
async fn start(chain: &TestChain, disk: &Arc<Disk>) -> (Follower, tempfile::TempDir) {
    let folder = tempfile::tempdir().unwrap();
    let ledger = RedbLedger::open(folder.path().join("blocks.redb"), chain.chain(), "g").unwrap().with_archives(Some(disk.clone()));
    let follower = follow(chain, ledger).await.unwrap();
    assert!(agrees(follower.replica(), chain));
    (follower, folder)
}

fn archived(replica: &Replica) -> Vec<ElectionId> {
    replica.state().elections().filter(|election| election.is_archived()).map(|election| election.id()).collect()
}

#[test]
fn folders_keep_the_promises_of_archives_and_drop_what_a_crash_left() {
    archives::run_all(|| ((), MemoryArchives::default()));
    archives::run_all(|| {
        let folder = tempfile::tempdir().unwrap();
        let archives = ArchiveFolder::open(folder.path().join("archives"));
        (folder, archives)
    });
    let folder = tempfile::tempdir().unwrap();
    let files = [".unfinished-x1", "notes.txt"].map(|name| folder.path().join(name));
    files.iter().for_each(|file| std::fs::write(file, "half").unwrap());
    assert_eq!(ArchiveFolder::open(folder.path()).list().unwrap(), []);
    assert_eq!(files.map(|file| file.exists()), [false, true]);
}

#[tokio::test]
async fn a_start_writes_the_archives_that_it_cannot_use_and_no_others() {
    let (chain, disk) = (history(), Arc::default());
    let written_by_a_start = async || {
        assert_eq!(archived(start(&chain, &disk).await.0.replica()), [PUBLISHED, CANCELLED]);
        disk.take_written()
    };
    assert_eq!(written_by_a_start().await, [PUBLISHED, CANCELLED]);
    assert_eq!(written_by_a_start().await, []);
    disk.files.files().remove(&PUBLISHED);
    assert_eq!(written_by_a_start().await, [PUBLISHED]);
    disk.files.files().get_mut(&CANCELLED).unwrap().pop();
    assert_eq!(written_by_a_start().await, [CANCELLED]);

    // The same election with a different outcome, as a rehearsal on a copy of the network would leave.
    let mut rehearsal = TestChain::new(4);
    rehearsal.open_election(&definition(1, &["Ada", "Bob"]), 4).unwrap();
    assert_eq!(archived(start(&rehearsal, &disk).await.0.replica()), [], "archives from beyond the ledger's end are not believed");
    rehearsal.finish_election(PUBLISHED).unwrap();
    rehearsal.archive(PUBLISHED, &disk.files).unwrap();
    assert_eq!(written_by_a_start().await, [PUBLISHED]);
}

#[tokio::test]
async fn a_meeting_and_its_votes_are_archived_and_skipped_together() {
    use voting_core::count::MajorityBase;
    use voting_core::election::Phase;
    use voting_core::entry::AttendanceChange;
    use voting_core::testing::meetings;

    let (mut meeting, disk) = (meetings::announce(TestChain::new(4), meetings::charter(1)).unwrap(), Arc::<Disk>::default());
    meeting.advance(Phase::Open).and_then(|()| meeting.attend(0..4, AttendanceChange::Arrive)).unwrap();
    let vote = meeting.ask(meeting.motion(2, false, MajorityBase::Present), false).unwrap();
    meeting.cast_in(vote, (0, 0), 0).and_then(|()| meeting.conclude(vote)).unwrap();
    assert_eq!(archived(start(&meeting.chain, &disk).await.0.replica()), []);
    meeting.advance(Phase::Closed).and_then(|()| meeting.advance(Phase::Published)).unwrap();
    let both = [meeting.id, vote];
    let written_by_a_start = async || {
        assert_eq!(archived(start(&meeting.chain, &disk).await.0.replica()), both);
        disk.take_written()
    };
    assert_eq!(written_by_a_start().await, both);
    assert_eq!(written_by_a_start().await, []);
    for lost in both {
        disk.files.files().remove(&lost);
        assert_eq!(written_by_a_start().await, both);
    }
}

#[tokio::test]
async fn a_full_disk_keeps_elections_in_memory_until_there_is_room() {
    let (chain, disk) = (history(), Arc::new(Disk { is_full: true.into(), ..Disk::default() }));
    let (follower, _folder) = start(&chain, &disk).await;
    assert_eq!(archived(follower.replica()), []);
    disk.is_full.store(false, Ordering::Relaxed);
    until("archives", || archived(follower.replica()) == [PUBLISHED, CANCELLED]).await;
    assert!(agrees(follower.replica(), &chain));
}

#[tokio::test]
async fn an_archive_that_is_damaged_in_use_gives_no_answer_and_is_written_anew() {
    let (chain, disk) = (history(), Arc::default());
    let (follower, _folder) = start(&chain, &disk).await;
    let whole = disk.files.files()[&CANCELLED].clone();
    disk.files.files().get_mut(&CANCELLED).unwrap().fill(0);
    assert_eq!(unless_damaged(async { agrees(follower.replica(), &chain) }).await, None);
    until("the same file again", || disk.files.files()[&CANCELLED] == whole).await;
    assert_eq!(unless_damaged(async { agrees(follower.replica(), &chain) }).await, Some(true));
}

/// Hooks that request every block again and record the heights.
#[derive(Default)]
struct Heights(Mutex<Vec<u64>>);

impl NodeHooks for Heights {
    fn finalized(&self, committed: &Arc<Committed>) {
        assert_eq!(committed.state.root(), committed.block.block.header.state_root);
        self.0.lock().unwrap().push(committed.state.height().0);
    }

    fn resume_after(&self) -> Option<Height> {
        Some(Height(0))
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn running_authorities_free_what_has_finished_and_hooks_still_get_its_blocks() {
    let folder = tempfile::tempdir().unwrap();
    let config = EmbeddedConfig { data: Some(folder.path().to_owned()), ..EmbeddedConfig::default() };
    let network = Embedded::start(config.clone()).await.unwrap();
    let election = open(&network, 3).await;
    must(&network, &vote(&network, &election, &key(0), 0)).await;
    let in_memory = Arc::downgrade(network.replica().state().election(election.id).unwrap());
    must(&network, &act(&network, election.id, Act::Cancel { reason: "By mistake".to_owned() })).await;
    until("four archives", || network.nodes().iter().all(|node| archived(node.replica()) == [election.id])).await;
    until("earlier states to be freed", || in_memory.strong_count() == 0).await;
    let all: Vec<_> = (1..=network.replica().state().height().0).collect();
    network.shutdown().await.unwrap();

    let hooks: [Arc<Heights>; 4] = Default::default();
    let network = Embedded::start_with(config, Arc::new(SystemClock::new()), |at| hooks[at].clone()).await.unwrap();
    assert!(hooks[0].0.lock().unwrap().starts_with(&all));
    network.shutdown().await.unwrap();
}

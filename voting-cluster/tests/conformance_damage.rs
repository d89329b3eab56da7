//! A damaged ledger file gives an error or the right data: never other data, never a fresh ledger,
//! never a panic.

use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use tempfile::TempDir;
use voting_cluster::ledger::RedbLedger;
use voting_cluster::store::RedbStore;
use voting_core::block::FinalizedBlock;
use voting_core::ids::View;
use voting_core::seams::{
    Clock, Condition, JournalRecord, KeyClass, Ledger, LedgerBatch, LedgerError, ManualClock, Store, StoreError, StoreKey,
};
use voting_core::testing::conformance::ledger::{CHAIN, blocks};
use voting_core::{Height, Timestamp};

const AUTHORITY: &str = "a0";

/// The files of a ledger, as bytes.
#[derive(Clone)]
struct Image {
    database: Vec<u8>,
    identity: Vec<u8>,
    /// Only a crash leaves one.
    log: Option<Vec<u8>>,
}

/// A folder with a ledger whose content is known.
struct Fixture {
    folder: TempDir,
    blocks: Vec<FinalizedBlock>,
    journal: Vec<JournalRecord>,
}

impl Fixture {
    fn new() -> Self {
        Self { folder: tempfile::tempdir().expect("a temporary folder"), blocks: blocks(CHAIN, 12), journal: Vec::new() }
    }

    fn database(&self) -> PathBuf {
        self.folder.path().join("ledger.redb")
    }

    fn identity(&self) -> PathBuf {
        self.folder.path().join("ledger.redb.identity")
    }

    fn log(&self) -> PathBuf {
        self.folder.path().join("ledger.redb.wal")
    }

    fn open(&self) -> Result<RedbLedger, LedgerError> {
        RedbLedger::open(self.database(), CHAIN, AUTHORITY)
    }

    /// Writes each block in its own batch, and a journal that is then partly pruned.
    async fn fill(&mut self, ledger: &RedbLedger, blocks: Range<usize>) {
        for (n, block) in (blocks.start as u64..).zip(&self.blocks[blocks]) {
            let record = JournalRecord { view: View(n), bytes: vec![n as u8; 40 * n as usize] };
            self.journal.push(record.clone());
            let prune_below = (n % 4 == 3).then(|| View(n - 2));
            self.journal.retain(|record| prune_below.is_none_or(|view| record.view >= view));
            let batch = LedgerBatch { journal: vec![record], blocks: vec![block.clone()], prune_below };
            ledger.write(batch).await.expect("the batch is good");
        }
    }

    fn image(&self) -> Image {
        let read = |path: &Path| fs::read(path).expect("the file is there");
        Image { database: read(&self.database()), identity: read(&self.identity()), log: fs::read(self.log()).ok() }
    }

    fn put(&self, image: &Image) {
        fs::write(self.database(), &image.database).expect("the folder can be written");
        fs::write(self.identity(), &image.identity).expect("the folder can be written");
        match &image.log {
            Some(log) => fs::write(self.log(), log).expect("the folder can be written"),
            None => drop(fs::remove_file(self.log())),
        }
    }

    /// Returns `true` if the ledger has all its data, and `false` if it reports an error. Panics on wrong data.
    async fn is_intact(&self, what: &str) -> bool {
        let ledger = match self.open() {
            Ok(ledger) => ledger,
            Err(error) => {
                assert!(error.to_string().contains("ledger.redb"), "{what}: the error does not name the file: {error}");
                return false;
            }
        };
        let journal = ledger.journal().await;
        let blocks = ledger.blocks(Height(1), usize::MAX).await;
        let head = ledger.head().await.expect("an open ledger has a head");
        assert_eq!(head.map(|head| head.hash), self.blocks.last().map(|last| last.block.hash()), "{what}");
        if let Ok(journal) = &journal {
            assert_eq!(*journal, self.journal, "{what}");
        }
        if let Ok(blocks) = &blocks {
            assert_eq!(*blocks, self.blocks, "{what}");
        }
        journal.is_ok() && blocks.is_ok()
    }
}

/// A filled ledger and its files after it was closed.
async fn closed() -> (Fixture, Image) {
    let mut fixture = Fixture::new();
    let ledger = fixture.open().expect("a fresh ledger");
    fixture.fill(&ledger, 0..12).await;
    drop(ledger);
    let image = fixture.image();
    (fixture, image)
}

/// A filled ledger and its files as they were just after the last write, as a crash leaves them. The log has the last three writes.
async fn crashed() -> (Fixture, Image) {
    let mut fixture = Fixture::new();
    let ledger = fixture.open().expect("a fresh ledger");
    fixture.fill(&ledger, 0..9).await;
    drop(ledger);
    let ledger = fixture.open().expect("a closed ledger");
    fixture.fill(&ledger, 9..12).await;
    let image = fixture.image();
    drop(ledger);
    (fixture, image)
}

/// Every byte of the header, and bytes spread over the rest.
fn positions(length: usize) -> impl Iterator<Item = usize> {
    (0..320).chain((320..length).step_by(length / 250))
}

async fn flip_everywhere(fixture: &Fixture, image: &Image) -> (usize, usize) {
    let (mut intact, mut refused) = (0, 0);
    for position in positions(image.database.len()) {
        let mut damaged = image.clone();
        damaged.database[position] ^= 1 << (position % 8);
        fixture.put(&damaged);
        match fixture.is_intact(&format!("byte {position} flipped")).await {
            true => intact += 1,
            false => refused += 1,
        }
    }
    (intact, refused)
}

#[tokio::test]
async fn flipped_bits_in_a_closed_ledger_are_noticed_or_harmless() {
    let (fixture, image) = closed().await;
    let (_, refused) = flip_everywhere(&fixture, &image).await;
    assert!(refused > 100, "only {refused} of the flips were noticed");
    fixture.put(&image);
    assert!(fixture.is_intact("undamaged").await);
}

#[tokio::test]
async fn flipped_bits_in_a_crashed_ledger_are_noticed_or_harmless() {
    let (fixture, image) = crashed().await;
    fixture.put(&image);
    assert!(fixture.is_intact("just crashed").await, "a crash loses nothing that was written");
    let (_, refused) = flip_everywhere(&fixture, &image).await;
    assert!(refused > 100, "only {refused} of the flips were noticed");
}

#[tokio::test]
async fn a_closed_ledger_has_no_log() {
    assert_eq!(closed().await.1.log, None);
}

#[tokio::test]
async fn a_log_that_lacks_a_write_is_refused_and_kept() {
    let (fixture, image) = crashed().await;
    let log = image.log.clone().expect("a crash leaves the log");
    let flipped = |page: usize| {
        let mut log = log.clone();
        log[page * 4_096 + 20] ^= 1;
        Some(log)
    };
    for log in [None, Some(Vec::new()), Some(log[..4_096].to_vec()), flipped(0), flipped(1), flipped(2)] {
        fixture.put(&Image { log: log.clone(), ..image.clone() });
        let Some(LedgerError::Damaged(what)) = fixture.open().err() else { panic!("it is not refused as damaged") };
        assert_eq!(what.contains("ledger.redb.wal, which is missing"), log.is_none(), "{what}");
        assert!(fixture.image().log == log, "a refusal changes no log");
    }
}

#[tokio::test]
async fn a_gap_in_the_log_is_noticed_even_if_the_identity_file_is_behind() {
    let (fixture, mut image) = crashed().await;
    image.identity[1_024..].fill(0);
    fixture.put(&image);
    assert!(fixture.is_intact("without the numbers of commits").await);
    image.log.as_mut().unwrap()[4_096 + 20] ^= 1;
    fixture.put(&image);
    assert!(matches!(fixture.open().err(), Some(LedgerError::Damaged(_))));
}

#[tokio::test]
async fn a_new_ledger_ignores_the_log_of_one_that_was_moved_away() {
    let mut fixture = Fixture::new();
    let ledger = fixture.open().unwrap();
    fixture.fill(&ledger, 0..3).await;
    let log = fixture.image().log.unwrap();
    drop(ledger);
    [fixture.database(), fixture.identity()].iter().try_for_each(fs::remove_file).unwrap();
    fs::write(fixture.log(), log).unwrap();
    let ledger = fixture.open().unwrap();
    assert_eq!((ledger.head().await.unwrap(), ledger.journal().await.unwrap()), (None, Vec::new()));
}

#[tokio::test]
async fn the_next_write_saves_a_log_that_was_deleted_while_the_ledger_is_open() {
    let mut fixture = Fixture::new();
    let ledger = fixture.open().unwrap();
    fixture.fill(&ledger, 0..6).await;
    fs::remove_file(fixture.log()).unwrap();
    fixture.fill(&ledger, 6..12).await;
    let crashed = fixture.image();
    drop(ledger);
    fixture.put(&crashed);
    assert!(fixture.is_intact("after a crash").await);
}

#[tokio::test]
async fn a_small_write_leaves_the_database_alone() {
    let mut fixture = Fixture::new();
    let ledger = fixture.open().unwrap();
    let before = fixture.image().database;
    fixture.fill(&ledger, 0..12).await;
    assert!(fixture.image().database == before);
    assert_eq!(ledger.blocks(Height(1), usize::MAX).await.unwrap(), fixture.blocks);
}

#[tokio::test]
async fn overwritten_pages_are_noticed_or_harmless() {
    let (fixture, image) = closed().await;
    let page = 4_096;
    for start in (0..image.database.len()).step_by(page) {
        let end = (start + page).min(image.database.len());
        if image.database[start..end].iter().all(|byte| *byte == 0) {
            continue;
        }
        for filling in [0, 0xff] {
            let mut damaged = image.clone();
            damaged.database[start..end].fill(filling);
            fixture.put(&damaged);
            fixture.is_intact(&format!("page at {start} filled with {filling}")).await;
        }
    }
}

#[tokio::test]
async fn truncated_and_extended_files_are_noticed_or_harmless() {
    for (fixture, image) in [closed().await, crashed().await] {
        let length = image.database.len();
        let lengths = [0, 1, 9, 64, 319, 320, 4_095, 4_096, 4_097, length - 4_096, length - 1];
        for cut in lengths.into_iter().chain((0..length).step_by(length / 50)) {
            let mut damaged = image.clone();
            damaged.database.truncate(cut);
            fixture.put(&damaged);
            let intact = fixture.is_intact(&format!("cut to {cut} of {length} bytes")).await;
            assert!(!intact || cut > length / 2, "{cut} of {length} bytes cannot hold everything");
        }
        let mut extended = image.clone();
        extended.database.extend([0xaa; 10_000]);
        fixture.put(&extended);
        fixture.is_intact("extended").await;
    }
}

#[tokio::test]
async fn a_missing_or_fresh_database_is_not_a_fresh_ledger() {
    let (fixture, image) = closed().await;
    fs::remove_file(fixture.database()).unwrap();
    assert!(matches!(fixture.open().err(), Some(LedgerError::Damaged(_))));
    assert!(!fixture.database().exists(), "a refusal creates nothing");

    let other = Fixture::new();
    drop(other.open().unwrap());
    fixture.put(&Image { database: other.image().database, ..image });
    assert!(matches!(fixture.open().err(), Some(LedgerError::Damaged(_))));
}

#[tokio::test]
async fn an_older_copy_of_the_database_is_refused() {
    let mut fixture = Fixture::new();
    drop(fixture.open().unwrap());
    let ledger = fixture.open().unwrap();
    let all = fixture.blocks.clone();
    fixture.blocks.truncate(11);
    fixture.fill(&ledger, 0..11).await;
    drop(ledger);
    let older = fixture.image();
    assert!(fixture.is_intact("not yet replaced").await);
    let ledger = fixture.open().unwrap();
    ledger.write(LedgerBatch { blocks: all[11..].to_vec(), ..LedgerBatch::default() }).await.unwrap();
    fixture.blocks = all;
    drop(ledger);
    let newer = fixture.image();
    fixture.put(&Image { database: older.database.clone(), identity: newer.identity.clone(), log: None });
    assert!(matches!(fixture.open().err(), Some(LedgerError::Damaged(_))));
    // After a power loss, the identity file may be older than the database, but never newer.
    fixture.put(&Image { database: newer.database, identity: older.identity, log: None });
    assert!(fixture.is_intact("the identity file is one commit behind").await);
}

#[tokio::test]
async fn a_damaged_identity_file_is_noticed_or_harmless() {
    let (fixture, image) = closed().await;
    fs::remove_file(fixture.identity()).unwrap();
    assert!(matches!(fixture.open().err(), Some(LedgerError::Damaged(_))), "nothing says that nothing is missing");
    for position in 0..image.identity.len() {
        let mut damaged = image.clone();
        damaged.identity[position] ^= 0x10;
        fixture.put(&damaged);
        fixture.is_intact(&format!("byte {position} of the identity flipped")).await;
    }
    for cut in 0..image.identity.len() {
        let mut damaged = image.clone();
        damaged.identity.truncate(cut);
        fixture.put(&damaged);
        let intact = fixture.is_intact(&format!("identity cut to {cut} bytes")).await;
        assert!(!intact || cut > 64, "{cut} bytes cannot name the owner");
    }
    fs::remove_file(fixture.database()).unwrap();
    fs::write(fixture.identity(), "nonsense").unwrap();
    assert!(matches!(fixture.open().err(), Some(LedgerError::Damaged(_))), "with neither file left whole, it is not fresh either");
}

#[tokio::test]
async fn an_interrupted_creation_is_finished() {
    let fixture = Fixture::new();
    // A crash before the database was renamed into place.
    fs::write(fixture.identity(), []).unwrap();
    fs::write(fixture.folder.path().join("ledger.redb.new"), "half a database").unwrap();
    drop(fixture.open().unwrap());
    // A crash before or while the identity file was written.
    let image = fixture.image();
    for length in [0, 1, 20] {
        let mut half = image.clone();
        half.identity.truncate(length);
        fixture.put(&half);
        drop(fixture.open().unwrap());
        assert_eq!(fixture.image().identity[..64], image.identity[..64]);
    }
}

#[tokio::test]
async fn the_ledger_of_another_authority_is_refused() {
    let (fixture, _) = closed().await;
    let opened = RedbLedger::open(fixture.database(), CHAIN, "a1");
    assert!(matches!(opened.err(), Some(LedgerError::Foreign(owner)) if owner.contains(AUTHORITY)));
    fs::remove_file(fixture.identity()).unwrap();
    let opened = RedbLedger::open(fixture.database(), CHAIN, "a1");
    assert!(matches!(opened.err(), Some(LedgerError::Foreign(owner)) if owner.contains(AUTHORITY)));
}

/// A store uses the same file format, so one case per kind of damage is enough.
#[tokio::test]
async fn a_damaged_store_is_not_a_fresh_store() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("store.redb");
    let clock = Arc::new(ManualClock::new(Timestamp::default()));
    let key = StoreKey::new("accounts", KeyClass::Account, "ada").unwrap();
    let open = || RedbStore::open(&path, Arc::clone(&clock) as Arc<dyn Clock>);
    let store = open().unwrap();
    store.put(key.clone(), vec![7; 1_000], Condition::Absent, None).await.unwrap();
    assert!(matches!(open().err(), Some(StoreError::Unavailable(_))), "it is open already");
    drop(store);
    let bytes = fs::read(&path).unwrap();
    let marked = bytes.windows(1_000).position(|window| window == [7; 1_000]).unwrap();
    let mut flipped = bytes.clone();
    flipped[marked + 500] ^= 1;
    for damaged in [&flipped[..], &bytes[..bytes.len() / 3], &[]] {
        fs::write(&path, damaged).unwrap();
        assert!(matches!(open().err(), Some(StoreError::Damaged(_))));
    }
    fs::remove_file(&path).unwrap();
    assert!(matches!(open().err(), Some(StoreError::Damaged(_))));
    fs::write(&path, bytes).unwrap();
    assert_eq!(open().unwrap().get(&key).await.unwrap().map(|found| found.version), Some(1));

    let (fixture, _) = closed().await;
    let opened = RedbStore::open(fixture.database(), Arc::clone(&clock) as Arc<dyn Clock>);
    assert!(matches!(opened.err(), Some(StoreError::Damaged(_))), "a ledger is not a store");
    assert!(fixture.is_intact("after it was taken for a store").await);
}

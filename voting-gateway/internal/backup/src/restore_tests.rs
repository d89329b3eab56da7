use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;

use async_trait::async_trait;
use parking_lot::Mutex;
use voting_cluster::projection::{ElectionModel, election_key};
use voting_cluster::store::MemoryStore;
use voting_core::election::Phase;
use voting_core::ids::Height;
use voting_core::seams::{KeyClass, ManualClock};
use voting_core::time::Timestamp;
use voting_gateway_accounts::accounts::{Accounts, PasswordRule, Role};
use voting_gateway_base::store::faulty::{Fault, FaultyStore};
use voting_gateway_base::store::revisions::{Revisions, Topic};
use voting_gateway_rolls::roll::Voter;

use super::*;
use crate::{Metadata, create};

const GENESIS: Digest = Digest([7; 32]);
const FIRST: ElectionId = ElectionId([1; 16]);
const SECOND: ElectionId = ElectionId([2; 16]);
const VOTERS: u64 = 40;

fn empty() -> MemoryStore {
    MemoryStore::new(Arc::new(ManualClock::default()))
}

fn voters(numbers: std::ops::Range<u64>) -> Vec<Voter> {
    let voter = |n| Voter { name: format!("Voter {n}"), ..Voter::new(format!("voter-{n}@example.com")) };
    numbers.map(voter).collect()
}

async fn account(store: &dyn Store, name: &str, password: &str) {
    let email = format!("{name}@example.com");
    let made = Accounts::default().create(store, &email, name, password, &[Role::Voter], PasswordRule::Demo).await;
    assert!(made.unwrap());
}

async fn can_sign_in(store: &dyn Store, name: &str, password: &str) -> bool {
    Accounts::default().authenticate(store, &format!("{name}@example.com"), password).await.unwrap().is_some()
}

/// Three accounts and two rolls.
async fn original() -> MemoryStore {
    let store = empty();
    for name in ["ada", "bob", "cyd"] {
        account(&store, name, "pass").await;
    }
    for election in [FIRST, SECOND] {
        roll::add(&store, election, &voters(0..VOTERS)).await.unwrap();
    }
    store
}

fn metadata() -> Metadata {
    let created_at = Timestamp::from_millis(1_777_622_400_000).unwrap();
    Metadata { network: "test".to_owned(), genesis: GENESIS, created_at, height: Some(Height(3)) }
}

struct File {
    _folder: tempfile::TempDir,
    path: PathBuf,
}

async fn backup_of(store: &dyn Store) -> File {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("a.backup");
    let made = create(store, &metadata(), [], &path, false).await.unwrap();
    assert_eq!(made, verify(&path).unwrap());
    File { _folder: folder, path }
}

/// Everything of the class, by key.
async fn all(store: &dyn Store) -> BTreeMap<StoreKey, Vec<u8>> {
    let mut tags = vec!["rolls".to_owned()];
    for digit in BUCKETS.chars() {
        tags.push(voting_gateway_accounts::accounts::tag(digit));
        tags.extend([FIRST, SECOND].map(|election| roll::tag(election, digit)));
        tags.push(format!("access:{digit}"));
    }
    let mut all = BTreeMap::new();
    for tag in tags {
        let found = store.list(&tag, KeyClass::Account, "", None, 10_000).await.unwrap();
        // A restore gives a roll's marker a random value.
        all.extend(found.into_iter().map(|(key, found)| (key, if tag == "rolls" { Vec::new() } else { found.value })));
    }
    all
}

const KEEP: Options = Options { overwrite: false, dry_run: false };

#[tokio::test]
async fn what_was_lost_comes_back_whole_and_a_second_time_changes_nothing() {
    let original = original().await;
    let file = backup_of(&original).await;
    let store = empty();
    let dry = restore(&store, &file.path, GENESIS, Options { dry_run: true, ..KEEP }).await.unwrap();
    assert!(all(&store).await.is_empty(), "a dry run writes nothing");
    let restored = restore(&store, &file.path, GENESIS, KEEP).await.unwrap();
    assert_eq!(restored.restored, 3 + 2 * VOTERS);
    assert_eq!((restored.present_same, restored.present_other, restored.overwritten), (0, 0, 0));
    assert!(restored.counts_corrected > 0);
    assert_eq!(dry, restored, "a dry run tells what will be done");
    assert_eq!(all(&store).await, all(&original).await);
    assert!(can_sign_in(&store, "ada", "pass").await);
    assert_eq!(roll::len(&store, SECOND).await.unwrap(), VOTERS);

    let again = restore(&store, &file.path, GENESIS, KEEP).await.unwrap();
    assert_eq!(again, RestoreSummary { present_same: 3 + 2 * VOTERS, ..RestoreSummary::default() });
    assert_eq!(all(&store).await, all(&original).await);
}

#[tokio::test]
async fn letters_that_are_out_are_no_voters() {
    let original = original().await;
    for bucket in ['0', 'f'] {
        let key = StoreKey::new(roll::tag(FIRST, bucket), KeyClass::Account, roll::LETTERS_PATH).unwrap();
        original.put(key, vec![7; 16], Condition::Absent, None).await.unwrap();
    }
    let file = backup_of(&original).await;
    let store = empty();
    let dry = restore(&store, &file.path, GENESIS, Options { dry_run: true, ..KEEP }).await.unwrap();
    let restored = restore(&store, &file.path, GENESIS, KEEP).await.unwrap();
    assert_eq!((restored, restored.restored), (dry, 3 + 2 * VOTERS + 2));
    assert_eq!(all(&store).await, all(&original).await);
}

#[tokio::test]
async fn a_restore_that_broke_off_at_any_write_is_completed_by_the_next() {
    let original = original().await;
    let file = backup_of(&original).await;
    let undisturbed = FaultyStore::new(Arc::new(empty()));
    restore(undisturbed.as_ref(), &file.path, GENESIS, KEEP).await.unwrap();
    let writes = undisturbed.writes();
    assert!(writes > 40, "accounts, voters, lists and counts: {writes}");
    for fault in [Fault::Cut, Fault::Unanswered] {
        for failing in 0..writes {
            let store = FaultyStore::new(Arc::new(empty()));
            store.plan(fault, "", failing);
            let broken = restore(store.as_ref(), &file.path, GENESIS, KEEP).await;
            assert!(matches!(broken, Err(BackupError::Store(StoreError::Unavailable(_)))), "write {failing}: {broken:?}");
            store.mend();
            let again = restore(store.as_ref(), &file.path, GENESIS, KEEP).await.unwrap();
            assert_eq!(again.restored + again.present_same, 3 + 2 * VOTERS, "write {failing}");
            assert_eq!(all(store.as_ref()).await, all(&original).await, "write {failing}");
        }
    }
}

#[tokio::test]
async fn a_roll_that_is_there_in_part_is_completed_and_counted() {
    let original = original().await;
    let file = backup_of(&original).await;
    let store = empty();
    // Some voters of the backup with their count, some who came later, and in a bucket a number without its voters.
    roll::add(&store, FIRST, &voters(30..50)).await.unwrap();
    let wrong = StoreKey::new(roll::tag(SECOND, '3'), KeyClass::Account, "count").unwrap();
    store.put(wrong, b"77".to_vec(), Condition::Absent, None).await.unwrap();
    let unreadable = StoreKey::new(roll::tag(SECOND, '4'), KeyClass::Account, "count").unwrap();
    store.put(unreadable, b"many".to_vec(), Condition::Absent, None).await.unwrap();

    let restored = restore(&store, &file.path, GENESIS, KEEP).await.unwrap();
    assert_eq!(restored.restored, 3 + 30 + VOTERS);
    assert_eq!(restored.present_same, 10);
    for (election, expected) in [(FIRST, 50), (SECOND, VOTERS)] {
        let there = roll::page(&store, election, None, 1_000).await.unwrap().len() as u64;
        assert_eq!((there, roll::len(&store, election).await.unwrap()), (expected, expected));
    }
    let added = roll::add(&store, FIRST, &voters(0..60)).await.unwrap();
    assert_eq!((added.added, added.already, added.total), (10, 50, 60), "the roll goes on");
}

#[tokio::test]
async fn what_is_there_is_kept_unless_told_otherwise() {
    let original = original().await;
    let file = backup_of(&original).await;
    let store = empty();
    account(&store, "ada", "changed").await;
    account(&store, "dan", "later").await;
    let dry = restore(&store, &file.path, GENESIS, Options { overwrite: true, dry_run: true }).await.unwrap();
    assert_eq!((dry.restored, dry.overwritten, dry.present_other), (2 + 2 * VOTERS, 1, 0));
    let kept = restore(&store, &file.path, GENESIS, KEEP).await.unwrap();
    assert_eq!((kept.restored, kept.present_other, kept.overwritten), (2 + 2 * VOTERS, 1, 0));
    assert!(can_sign_in(&store, "ada", "changed").await);

    let over = restore(&store, &file.path, GENESIS, Options { overwrite: true, ..KEEP }).await.unwrap();
    assert_eq!((over.restored, over.present_other, over.overwritten), (0, 0, 1));
    assert!(can_sign_in(&store, "ada", "pass").await && !can_sign_in(&store, "ada", "changed").await);
    assert!(can_sign_in(&store, "dan", "later").await, "nothing is deleted");
}

#[tokio::test]
async fn a_restore_changes_the_stamp_of_every_bucket() {
    let store = original().await;
    let file = backup_of(&store).await;
    let mut stamps = vec![roll::stamp(&store, FIRST).await.unwrap()];
    // The second has lost everything, so its versions begin again.
    for store in [store, empty()] {
        restore(&store, &file.path, GENESIS, Options { overwrite: true, ..KEEP }).await.unwrap();
        let stamp = roll::stamp(&store, FIRST).await.unwrap();
        assert!(stamp.iter().any(Option::is_some));
        for earlier in &stamps {
            assert!(earlier.iter().zip(&stamp).all(|(then, now)| now.is_none() || then != now), "{earlier:?} {stamp:?}");
        }
        stamps.push(stamp);
    }
}

#[tokio::test]
async fn nothing_is_written_from_a_file_that_is_damaged_or_of_another_network() {
    let file = backup_of(&original().await).await;
    let store = FaultyStore::new(Arc::new(empty()));
    let other = restore(store.as_ref(), &file.path, Digest([8; 32]), KEEP).await;
    assert!(matches!(other, Err(BackupError::OtherNetwork { .. })), "{other:?}");
    let mut bytes = std::fs::read(&file.path).unwrap();
    let last = bytes.len() - 3;
    bytes[last] ^= 1; // the very end of it
    std::fs::write(&file.path, &bytes).unwrap();
    let damaged = restore(store.as_ref(), &file.path, GENESIS, KEEP).await.unwrap_err().to_string();
    assert!(damaged.contains("a.backup: line "), "{damaged}");
    std::fs::write(&file.path, &bytes[..bytes.len() / 2]).unwrap();
    let cut = restore(store.as_ref(), &file.path, GENESIS, KEEP).await;
    assert!(matches!(cut, Err(BackupError::Truncated { .. })), "{cut:?}");
    assert_eq!(store.writes(), 0);
}

#[tokio::test]
async fn sessions_are_left_out_and_rolls_that_no_list_names_are_found_through_the_ledger() {
    let original = original().await;
    let ada = Accounts::default().find(&original, "ada@example.com").await.unwrap().unwrap();
    voting_gateway_accounts::auth::sessions::start(
        &original,
        &ada,
        Default::default(),
        &Default::default(),
        false,
        voting_core::Timestamp::from_millis(0).unwrap(),
    )
    .await
    .map_err(|_| ())
    .unwrap();
    for election in [FIRST, SECOND] {
        let listed = StoreKey::new("rolls", KeyClass::Account, format!("election:{election}")).unwrap();
        original.delete(listed, Condition::Any).await.unwrap(); // as a store from before there was a list
    }
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("a.backup");
    let made = create(&original, &metadata(), [FIRST, ElectionId([9; 16])], &path, false).await.unwrap();
    assert_eq!((made.accounts, made.rolls, made.voters), (3, 1, VOTERS));
    let text = std::fs::read_to_string(&path).unwrap();
    assert!(!text.contains("session:") && !text.contains("access:") && !text.contains("\"count\""), "{text}");
    let listed = roll::registered(&original).await.unwrap();
    assert_eq!(listed.into_iter().collect::<Vec<_>>(), [FIRST], "listed from now on; an election without voters is not");
    assert!(matches!(create(&original, &metadata(), [], &path, false).await, Err(BackupError::Exists { .. })));
    create(&original, &metadata(), [], &path, true).await.unwrap();
}

/// More voters than fit into one write, in one bucket of the store.
#[tokio::test]
async fn large_rolls_go_through_in_several_writes() {
    let original = empty();
    roll::add(&original, FIRST, &voters(0..16 * 300)).await.unwrap();
    let file = backup_of(&original).await;
    let store = FaultyStore::new(Arc::new(empty()));
    let restored = restore(store.as_ref(), &file.path, GENESIS, KEEP).await.unwrap();
    assert_eq!(restored.restored, 16 * 300);
    assert!(store.writes() > 32, "two writes a bucket at least");
    assert_eq!(roll::len(store.as_ref(), FIRST).await.unwrap(), 16 * 300);
}

const NOMINATIONS: Subject = Subject { election: Some(FIRST), topic: Topic::Nominations, bucket: None };

fn put(key: StoreKey, value: &str) -> Op {
    Op::Put { key, value: value.as_bytes().to_vec(), condition: Condition::Any, expires_in: None }
}

async fn value_at(store: &dyn Store, key: &StoreKey) -> Option<Vec<u8>> {
    store.get(key).await.unwrap().map(|found| found.value)
}

fn photo_key() -> StoreKey {
    RecordKind::NomineePhoto.key(&[&FIRST, &"1"]).unwrap()
}

/// Writes a nomination as a gateway does: with its photo, and with a call that stays the same.
async fn nominate(gateway: &Revisions, state: &str, photo: Option<&str>) {
    let call = put(RecordKind::NominationCall.key(&[&FIRST]).unwrap(), "open");
    let nomination = put(RecordKind::Nomination.key(&[&FIRST, &"1"]).unwrap(), state);
    let photo = match photo {
        Some(photo) => put(photo_key(), photo),
        None => Op::Delete { key: photo_key(), condition: Condition::Any },
    };
    gateway.batch(vec![call, nomination, photo]).await.unwrap();
}

#[tokio::test]
async fn nominations_stay_outdated_until_each_is_that_of_the_backup() {
    let gateway = Revisions::new(Arc::new(empty()));
    nominate(&gateway, "admitted", Some("a face")).await;
    let older = backup_of(&gateway).await;
    nominate(&gateway, "withdrawn", None).await;
    let newer = backup_of(&gateway).await;
    let revision = NOMINATIONS.key().unwrap();
    let newest = value_at(&gateway, &revision).await;

    let lagging = empty();
    restore(&lagging, &older.path, GENESIS, KEEP).await.unwrap();
    restore(&lagging, &newer.path, GENESIS, KEEP).await.unwrap();
    assert_ne!(value_at(&lagging, &revision).await, newest, "the withdrawal is still missing");
    let overwrite = Options { overwrite: true, ..KEEP };
    restore(&lagging, &newer.path, GENESIS, overwrite).await.unwrap();
    assert_ne!(value_at(&lagging, &revision).await, newest, "the photo is still there");
    lagging.delete(photo_key(), Condition::Any).await.unwrap();
    restore(&lagging, &newer.path, GENESIS, KEEP).await.unwrap();
    assert_eq!(value_at(&lagging, &revision).await, newest);
}

#[tokio::test]
async fn the_photo_of_an_erased_nominee_does_not_come_back() {
    let store: Arc<dyn Store> = Arc::new(empty());
    let gateway = Revisions::new(Arc::clone(&store));
    nominate(&gateway, "proposed", Some("a face")).await;
    let file = backup_of(store.as_ref()).await;
    nominate(&gateway, "erased", None).await;
    restore(store.as_ref(), &file.path, GENESIS, KEEP).await.unwrap();
    assert_eq!(value_at(store.as_ref(), &photo_key()).await, None);
}

#[tokio::test]
async fn a_restore_does_not_warn_of_what_a_finished_election_no_longer_needs() {
    let store: Arc<dyn Store> = Arc::new(empty());
    let gateway = Revisions::new(Arc::clone(&store));
    roll::add(&gateway, FIRST, &voters(0..1)).await.unwrap();
    let revoked = RecordKind::RevokedKey.key(&[&FIRST, &"a".repeat(64)]).unwrap();
    gateway.batch(vec![put(revoked, "a key")]).await.unwrap();
    for subject in gateway.known() {
        store.delete(subject.key().unwrap(), Condition::Any).await.unwrap();
    }
    let topics = async || Vec::from_iter(review::still_outdated(&gateway).await.unwrap().into_iter().map(|data| data.topic));
    assert_eq!(topics().await, ["roll", "revoked-keys"], "without a read model");

    let cases: [(Phase, &[&str]); 3] =
        [(Phase::Open, &["roll", "revoked-keys"]), (Phase::Published, &["roll"]), (Phase::Cancelled, &[])];
    for (phase, expected) in cases {
        let model = ElectionModel {
            id: FIRST,
            title: "Board".to_owned(),
            phase,
            opens_at: metadata().created_at,
            closes_at: metadata().created_at,
            entitled: 1,
            certified: 1,
            voted: 0,
            state: Digest::ZERO,
        };
        store.batch(vec![put(election_key(FIRST).unwrap(), &serde_json::to_string(&model).unwrap())]).await.unwrap();
        assert_eq!(topics().await, expected, "{phase}");
    }
}

/// A store whose indexes were evicted. It lists only what has been written since.
struct Unlisted {
    store: Arc<dyn Store>,
    written: Mutex<BTreeSet<StoreKey>>,
}

#[async_trait]
impl Store for Unlisted {
    async fn get(&self, key: &StoreKey) -> Result<Option<Versioned>, StoreError> {
        self.store.get(key).await
    }

    async fn batch(&self, ops: Vec<Op>) -> Result<(), StoreError> {
        self.written.lock().extend(ops.iter().map(|op| op.key().clone()));
        self.store.batch(ops).await
    }

    async fn list(
        &self,
        tag: &str,
        class: KeyClass,
        prefix: &str,
        after: Option<&str>,
        limit: usize,
    ) -> Result<Vec<(StoreKey, Versioned)>, StoreError> {
        let mut found = self.store.list(tag, class, prefix, after, limit).await?;
        found.retain(|(key, _)| self.written.lock().contains(key));
        Ok(found)
    }
}

#[tokio::test]
async fn after_an_evicted_index_the_next_backup_has_the_revisions_again() {
    let store: Arc<dyn Store> = Arc::new(empty());
    let gateway = Revisions::new(Arc::clone(&store));
    nominate(&gateway, "proposed", None).await;
    let before = backup_of(store.as_ref()).await;
    let evicted = Unlisted { store, written: Mutex::default() };
    restore(&evicted, &before.path, GENESIS, KEEP).await.unwrap();
    let after = backup_of(&evicted).await;
    assert!(std::fs::read_to_string(&after.path).unwrap().contains(r#""path":"@revision"#));
}

//! A store with every kind of record goes through a backup and a restore.

use std::sync::Arc;

use voting_cluster::store::MemoryStore;
use voting_core::codec::Canonical as _;
use voting_core::ids::{Digest, PartitionId};
use voting_core::seams::{Condition, KeyClass, ManualClock};
use voting_core::testing::TestChain;

use super::*;
use crate::audit::Chain;
use crate::erased::Erased;
use crate::file::Writer;
use crate::item::{Extent, Item};
use crate::mail::queue::{Mailing, MailingState};
use crate::mail::template::{Kind, Language};
use crate::restore::restore_verified;
use crate::{AUDIT_NAME, BackupError, ChainEnd, Metadata, Options, RecordKind, classify, create, restore, verify};

const ELECTIONS: [ElectionId; 3] = [ElectionId([0x01; 16]), ElectionId([0x9a; 16]), ElectionId([0xf0; 16])];

/// Declares sample keys as `TAG PATH`. A kind that has none does not compile.
macro_rules! samples {
    ($($kind:pat => [$($key:literal),+],)+) => {
        const SAMPLES: &[&str] = &[$($($key),+),+];

        fn samples_of(kind: RecordKind) -> &'static [&'static str] {
            match kind { $($kind => &[$($key),+]),+ }
        }
    };
}

// E is an election, B a bucket, H a hash in that bucket, and K a public key.
samples! {
    RecordKind::Account => ["accounts:B user:H"],
    RecordKind::Voter(_) => ["roll:E:B voter:H"],
    RecordKind::Letters(_) => ["roll:E:B letters"],
    RecordKind::Holders => ["proxies:E appointments", "proxies:E declined:H:1"],
    RecordKind::RollChange => ["roll:E late:000001", "roll:E strike:000001", "roll:E withdrawal:000001"],
    RecordKind::Retention => ["retention copies", "retention election:E", "retention period"],
    RecordKind::Team => ["teams election:E"],
    RecordKind::Audiences => ["audiences election:E"],
    RecordKind::CopySetup => ["copy setup"],
    RecordKind::Custody => ["secrets election:E", "trustee key:K", "trustee order:E"],
    RecordKind::Members => ["member-list part:v1:000000", "member-list summary"],
    RecordKind::MinutesText => ["minutes meeting:E"],
    RecordKind::Nominations => ["nominations call:E", "nominations nomination:E:000001", "nominations photo:E:000001"],
    RecordKind::File => ["files:B file:H", "files:B part:H:000"],
    RecordKind::Organisation => ["organisation logo", "organisation logo-summary", "organisation profile", "rulebook saved"],
    RecordKind::Mailing => ["mail:E mailing:000001"],
    RecordKind::Mail => [
        "mail server:grant", "mail server:mailbox", "mail server:quota", "mail server:setup", "mail told:E",
        "mail:E help:H", "mail:E settings", "mail:E voter:000001:H", "trustee-mail election:E"
    ],
    RecordKind::Webhook => ["webhooks delivery:0123456789abcdef:1", "webhooks endpoint:0123456789abcdef"],
    RecordKind::Partner => [
        "partner guarding:E", "partner invitation", "partner pairing:1",
        "guard data:E:roll-0", "guard election:E", "guard home:1", "guard restored", "guard single:1:2"
    ],
}

fn sample_keys() -> BTreeSet<StoreKey> {
    let public_key = TestChain::new(1).officer.public().to_string();
    let mut keys = BTreeSet::new();
    for sample in SAMPLES {
        for election in ELECTIONS {
            for bucket in BUCKETS.chars().map(String::from) {
                let text = sample.replace('B', &bucket).replace('H', &bucket.repeat(64));
                let text = text.replace('E', &election.to_string()).replace('K', &public_key);
                let (tag, path) = text.split_once(' ').unwrap();
                let kind = classify(tag, path).expect(sample);
                assert!(samples_of(kind).contains(sample), "{sample} is of the kind {kind:?}");
                keys.insert(StoreKey::new(tag, KeyClass::Account, path).unwrap());
            }
        }
    }
    keys
}

/// A restore parses mailings and the member list's summary. Other values can be anything.
fn value_of(key: &StoreKey) -> Vec<u8> {
    if classify(key.tag(), key.path()) == Some(RecordKind::Mailing) {
        let mut mailing = Mailing::new(Kind::Invitation, Language::ENGLISH, "Ann".to_owned(), None, TestChain::FOUNDED);
        mailing.state = MailingState::Done;
        return serde_json::to_vec(&mailing).unwrap();
    }
    if key.path() == members::SUMMARY_PATH {
        return br#"{"version":"v1","imported_at":"2026-05-01T08:00:00Z","members":1,"parts":1,"groups":[]}"#.to_vec();
    }
    key.to_string().into_bytes()
}

async fn store_with(keys: impl IntoIterator<Item = StoreKey>) -> MemoryStore {
    let store = MemoryStore::new(Arc::new(ManualClock::default()));
    for key in keys {
        let value = value_of(&key);
        store.put(key, value, Condition::Absent, None).await.unwrap();
    }
    store
}

fn metadata() -> Metadata {
    Metadata { network: "test".to_owned(), genesis: Digest::ZERO, created_at: TestChain::FOUNDED, height: None }
}

#[tokio::test]
async fn a_networks_backup_brings_back_every_kind_of_record() {
    let original = store_with(sample_keys()).await;
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("a.backup");
    create(&original, &metadata(), ELECTIONS, &path, false).await.unwrap();

    let restored = store_with([]).await;
    restore(&restored, &path, Digest::ZERO, Options::default()).await.unwrap();
    for key in sample_keys() {
        let needs_ledger = key.tag() == guard::TAG || classify(key.tag(), key.path()) == Some(RecordKind::RollChange);
        let expected = if needs_ledger { None } else { Some(value_of(&key)) };
        assert_eq!(restored.get(&key).await.unwrap().map(|found| found.value), expected, "{key}");
    }
}

#[tokio::test]
async fn a_whole_servers_backup_brings_back_every_kind_of_record() {
    let original = store_with(sample_keys()).await;
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("a.backup");
    let chain = TestChain::new(1);
    let audit_head = Chain::new(chain.genesis.digest(), AUDIT_NAME).head(&chain.officer).unwrap().to_string();
    let extent = Extent { chains: vec![ChainEnd::of(PartitionId::MAIN, None)], audit_lines: 0, audit_head };
    let metadata = Metadata::of_server(&chain.genesis, TestChain::FOUNDED, &extent);
    let mut writer = Writer::of_server(Writer::new_file(&path).unwrap(), &path, &metadata, &chain.genesis, &extent).unwrap();
    let mut records = Records::of(&original, &ELECTIONS.into(), Scope::Server);
    while let Some(page) = records.page().await.unwrap() {
        for (key, found) in page {
            writer.item(Item::record(&key, found)).unwrap();
        }
    }
    writer.finish(false).unwrap();

    let restored = store_with([]).await;
    let checked = verify(&path).unwrap();
    restore_verified(&restored, &path, &checked, Options::default(), Scope::Server, Erased::default()).await.unwrap();
    for key in sample_keys() {
        assert_eq!(restored.get(&key).await.unwrap().map(|found| found.value), Some(value_of(&key)), "{key}");
    }
}

#[test]
fn every_section_has_a_sample_and_none_contains_another() {
    let keys = sample_keys();
    let sections = sections(&ELECTIONS.into(), Scope::Server);
    for (tag, prefix) in &sections {
        assert!(keys.iter().any(|key| key.tag() == tag && key.path().starts_with(prefix)), "no sample for {tag} {prefix}");
        let within = sections.iter().filter(|(other_tag, other)| other_tag == tag && other.starts_with(prefix));
        assert_eq!(within.count(), 1, "some of {tag} {prefix} would be read twice");
    }
}

#[tokio::test]
async fn an_unknown_record_is_not_blamed_on_the_file() {
    let store = store_with([StoreKey::new("organisation", KeyClass::Account, "motto").unwrap()]).await;
    let folder = tempfile::tempdir().unwrap();
    let failed = create(&store, &metadata(), [], &folder.path().join("a.backup"), false).await;
    assert!(matches!(&failed, Err(BackupError::Record { reason }) if reason.contains("motto")), "{failed:?}");
    assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 0);
}

//! A store with every kind of record goes through a backup and a restore.

use std::sync::Arc;

use voting_cluster::store::MemoryStore;
use voting_core::codec::Canonical as _;
use voting_core::ids::{Digest, PartitionId};
use voting_core::seams::{Condition, KeyClass, ManualClock};
use voting_core::testing::TestChain;
use voting_gateway_base::audit::Chain;
use voting_gateway_base::store::BUCKETS;
use voting_gateway_mail::template::{Kind, Language};
use voting_gateway_mailings::mail::queue::{Mailing, MailingState};

use super::*;
use crate::erased::Erased;
use crate::file::Writer;
use crate::item::{Extent, Item};
use crate::restore::restore_verified;
use crate::{AUDIT_NAME, BackupError, ChainEnd, Metadata, Options, create, restore, verify};

const ELECTIONS: [ElectionId; 3] = [ElectionId([0x01; 16]), ElectionId([0x9a; 16]), ElectionId([0xf0; 16])];

fn sample_keys() -> BTreeSet<StoreKey> {
    let mut keys = BTreeSet::new();
    for kind in RecordKind::ALL.iter().filter(|kind| kind.backup() != Backup::Never) {
        for election in ELECTIONS {
            keys.extend(BUCKETS.chars().map(|bucket| kind.sample(election, bucket).unwrap()));
        }
    }
    keys
}

/// A restore parses mailings, revisions and the member list's summary. Other values can be anything.
fn value_of(key: &StoreKey) -> Vec<u8> {
    if classify(key.tag(), key.path()) == Some(RecordKind::Mailing) {
        let mut mailing = Mailing::new(Kind::Invitation, Language::ENGLISH, "Ann".to_owned(), None, TestChain::FOUNDED);
        mailing.state = MailingState::Done;
        return serde_json::to_vec(&mailing).unwrap();
    }
    if key.path() == RecordKind::MemberSummary.prefix() {
        return br#"{"version":"sample","imported_at":"2026-05-01T08:00:00Z","members":1,"parts":1,"groups":[]}"#.to_vec();
    }
    if key.path().starts_with("@revision") {
        return br#"{"repairs":0,"writes":{"sample":1}}"#.to_vec();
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
        let needs_ledger = key.tag() == "guard" || classify(key.tag(), key.path()) == Some(RecordKind::RollChange);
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

#[tokio::test]
async fn an_unknown_record_is_not_blamed_on_the_file() {
    let store = store_with([StoreKey::new("organisation", KeyClass::Account, "motto").unwrap()]).await;
    let folder = tempfile::tempdir().unwrap();
    let failed = create(&store, &metadata(), [], &folder.path().join("a.backup"), false).await;
    assert!(matches!(&failed, Err(BackupError::Record { reason }) if reason.contains("motto")), "{failed:?}");
    assert_eq!(std::fs::read_dir(folder.path()).unwrap().count(), 0);
}

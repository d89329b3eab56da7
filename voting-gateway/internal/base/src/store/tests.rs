use std::collections::BTreeSet;
use std::sync::Arc;

use proptest::prelude::*;
use voting_cluster::store::MemoryStore;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, ManualClock, Store as _, StoreError};

use super::*;

const FIRST: ElectionId = ElectionId([0x1a; 16]);
const SECOND: ElectionId = ElectionId([0xf0; 16]);

fn empty_store() -> MemoryStore {
    MemoryStore::new(Arc::new(ManualClock::default()))
}

/// Each value names `FIRST`, unless its key names `SECOND`.
async fn full_store() -> MemoryStore {
    let store = empty_store();
    for election in [SECOND, FIRST] {
        for kind in RecordKind::ALL {
            store.put(kind.sample(election, 'c').unwrap(), election.to_string().into_bytes(), Condition::Any, None).await.unwrap();
        }
    }
    store
}

#[test]
fn no_key_is_of_two_kinds() {
    for kind in RecordKind::ALL {
        let key = kind.sample(FIRST, 'c').unwrap();
        let kinds: Vec<_> = RecordKind::ALL.iter().filter(|other| other.has(key.tag(), key.path())).collect();
        assert_eq!(kinds, [kind]);
    }
}

#[test]
fn a_key_is_made_from_its_parts() {
    let hash = "c1".repeat(32);
    let voter = RecordKind::Voter.key(&[&FIRST, &hash]).unwrap();
    assert_eq!(voter.to_string(), format!("{{roll:{FIRST}:c}}:account:voter:{hash}"));
    assert_eq!(RecordKind::Voter.election_in(voter.tag(), voter.path()), Some(FIRST));
    assert_eq!(RecordKind::VoterCount.key(&[&FIRST, &'7']).unwrap().to_string(), format!("{{roll:{FIRST}:7}}:account:count"));
}

#[test]
fn a_key_of_no_declared_kind_cannot_be_made() {
    let in_wrong_bucket = format!("user:{}", "c".repeat(64));
    for (tag, path) in [("organisation", "motto"), ("teams", "election:1"), ("accounts:0", &in_wrong_bucket), ("mail", "pause:1")] {
        assert!(matches!(declared_key(tag, path), Err(StoreError::Key { .. })), "{tag} {path}");
    }
    assert!(RecordKind::Team.key(&[]).is_err());
    assert!(RecordKind::Voter.key(&[&FIRST, &"ann"]).is_err());
}

proptest! {
    #[test]
    fn no_text_in_a_name_leads_to_another_kind(name in "[ -~]{0,20}|.{0,20}") {
        for kind in [RecordKind::Pairing, RecordKind::GuardedHome, RecordKind::ProgramToken, RecordKind::Account] {
            if let Ok(key) = kind.key(&[&name, &name]) {
                prop_assert_eq!(RecordKind::of(key.tag(), key.path()), Some(kind));
            }
        }
    }
}

#[tokio::test]
async fn a_backup_reads_each_of_its_records_once_and_in_order() {
    let store = full_store().await;
    for included in [&[Backup::Always][..], &[Backup::Always, Backup::WithLedger]] {
        let mut read = Vec::new();
        for mut pager in backed_up(&store, &[FIRST, SECOND].into(), included) {
            while let Some(page) = pager.page().await.unwrap() {
                read.extend(page.into_iter().map(|(key, _)| key));
            }
        }
        let kinds = RecordKind::ALL.iter().filter(|kind| included.contains(&kind.backup()));
        let expected: BTreeSet<_> = kinds.flat_map(|kind| [FIRST, SECOND].map(|id| kind.sample(id, 'c').unwrap())).collect();
        assert_eq!(read, Vec::from_iter(expected));
    }
}

#[tokio::test]
async fn an_erasure_deletes_what_the_table_says_and_nothing_of_another_election() {
    for step in [Erasure::WithMail, Erasure::WithRoll, Erasure::WithTexts] {
        let store = full_store().await;
        assert_eq!(erase(&store, ElectionId([7; 16]), step).await.unwrap(), 0);
        erase(&store, FIRST, step).await.unwrap();
        for kind in RecordKind::ALL {
            let [own, other] = [FIRST, SECOND].map(|id| kind.sample(id, 'c').unwrap());
            assert_eq!(store.get(&own).await.unwrap().is_none(), kind.erasure() == step, "{own}");
            assert!(own == other || store.get(&other).await.unwrap().is_some(), "{other}");
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn an_update_starts_again_from_what_another_writer_left() {
    let store = empty_store();
    let record = Stored::<Vec<u8>>::at(&store, RecordKind::SavedRules.key(&[]).unwrap());
    let add = |numbers: &mut Vec<u8>| {
        tokio::task::block_in_place(|| tokio::runtime::Handle::current().block_on(record.insert(&vec![1])))?;
        numbers.push(2);
        Ok::<_, StoreError>(())
    };
    record.update_or_default(add).await.unwrap();
    assert_eq!(record.get().await.unwrap(), Some(vec![1, 2]));
}

#[tokio::test]
async fn an_update_that_fails_or_changes_nothing_writes_nothing() {
    let store = empty_store();
    let record = Stored::<u8>::at(&store, RecordKind::SavedRules.key(&[]).unwrap());
    record.update_or_default(|_| Ok::<_, StoreError>(())).await.unwrap();
    assert!(record.insert(&1).await.unwrap());
    record.update(|value| Ok::<_, StoreError>(value.replace(1))).await.unwrap();
    let refuse = |value: &mut Option<u8>| {
        *value = Some(2);
        Err::<(), _>(StoreError::Batch("refused".to_owned()))
    };
    record.update(refuse).await.unwrap_err();
    assert_eq!(record.read().await.unwrap(), (Some(1), Condition::Version(1)));
    record.update(|value| Ok::<_, StoreError>(value.take())).await.unwrap();
    assert_eq!(record.get().await.unwrap(), None);
}

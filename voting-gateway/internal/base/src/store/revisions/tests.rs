use std::collections::BTreeMap;
use std::sync::Arc;

use proptest::prelude::*;
use serde_json::json;
use voting_cluster::store::MemoryStore;
use voting_core::ids::ElectionId;
use voting_core::seams::{Condition, KeyClass, ManualClock, Store, StoreKey};

use super::*;
use crate::secrets::sha256_hex;
use crate::store::RecordKind;

const ELECTION: ElectionId = ElectionId([0x1a; 16]);

fn empty_store() -> Arc<MemoryStore> {
    Arc::new(MemoryStore::new(Arc::new(ManualClock::default())))
}

fn ann() -> StoreKey {
    RecordKind::Voter.key(&[&ELECTION, &sha256_hex("ann")]).unwrap()
}

fn of_ann(topic: Topic) -> Subject {
    Subject::of_voter(topic, ELECTION, "ann")
}

async fn put(store: &dyn Store, key: StoreKey, value: serde_json::Value) {
    store.put(key, value.to_string().into_bytes(), Condition::Any, None).await.unwrap();
}

/// What one tag holds at some moment.
struct Replica(String, Vec<(StoreKey, Vec<u8>)>);

impl Replica {
    async fn of(store: &dyn Store, tag: &str) -> Self {
        let records = store.list(tag, KeyClass::Account, "", None, 100).await.unwrap();
        Self(tag.to_owned(), records.into_iter().map(|(key, found)| (key, found.value)).collect())
    }

    async fn take_over(&self, store: &dyn Store) {
        crate::store::delete_all(store, &self.0, "").await.unwrap();
        for (key, value) in &self.1 {
            store.put(key.clone(), value.clone(), Condition::Any, None).await.unwrap();
        }
    }
}

async fn outdated(gateway: &Revisions) -> Vec<Subject> {
    gateway.outdated(&[Subject::all_of(Some(ELECTION)), Subject::all_of(None)].concat()).await.unwrap()
}

#[tokio::test]
async fn a_shorter_retention_period_does_not_come_back_unnoticed() {
    let period = RecordKind::RetentionPeriod.key(&[]).unwrap();
    let holds = Subject { election: None, topic: Topic::Holds, bucket: None };
    for longer in [Some(json!({"days": 365})), None] {
        let store = empty_store();
        let gateway = Revisions::new(store.clone());
        put(&gateway, period.clone(), json!({"days": 30})).await;
        let replica = Replica::of(store.as_ref(), period.tag()).await;
        match longer {
            Some(longer) => put(&gateway, period.clone(), longer).await,
            None => gateway.delete(period.clone(), Condition::Any).await.unwrap(),
        }
        replica.take_over(store.as_ref()).await;
        assert_eq!(outdated(&gateway).await, [holds]);
        assert_eq!(holds.count(store.as_ref()).await.unwrap(), 1);
    }
}

#[tokio::test]
async fn only_the_loss_of_a_write_that_matters_is_an_alarm() {
    let cases = [
        (Some(json!({"weight": 2})), vec![Topic::Voters]),
        (Some(json!({"weight": 1, "audiences": 1})), vec![Topic::Voters]),
        (Some(json!({"weight": 1, "link": 1})), vec![Topic::Links]),
        (Some(json!({"weight": 1, "email": "new@example.org"})), vec![Topic::Links]),
        (Some(json!({"weight": 1, "undeliverable": "full", "name": "Ann"})), vec![]),
        (None, vec![Topic::Voters, Topic::Links]),
    ];
    for (new, topics) in cases {
        let store = empty_store();
        let gateway = Revisions::new(store.clone());
        put(&gateway, ann(), json!({"weight": 1})).await;
        let replica = Replica::of(store.as_ref(), ann().tag()).await;
        match &new {
            Some(new) => put(&gateway, ann(), new.clone()).await,
            None => gateway.delete(ann(), Condition::Any).await.unwrap(),
        }
        assert_eq!(outdated(&gateway).await, [], "{new:?}");
        replica.take_over(store.as_ref()).await;
        assert_eq!(outdated(&gateway).await, Vec::from_iter(topics.into_iter().map(of_ann)), "{new:?}");
    }
}

#[test]
fn only_a_replaced_password_of_somebody_in_the_office_matters() {
    let cases = [
        (json!({"roles": ["voter", "organiser"], "salt": "1", "hash": "a"}), "2", true),
        (json!({"roles": ["voter"], "identities": [{"roles": ["organiser"]}], "salt": "1", "hash": "a"}), "2", true),
        (json!({"roles": ["voter"], "identities": [{"roles": []}], "salt": "1", "hash": "a"}), "2", false),
        // A first password, and another hash of the same one.
        (json!({"roles": ["admin"], "salt": "", "hash": ""}), "2", false),
        (json!({"roles": ["admin"], "salt": "1", "hash": "a"}), "1", false),
    ];
    for (old, salt, matters) in cases {
        let mut new = old.clone();
        new["salt"] = salt.into();
        new["hash"] = "b".into();
        let is_changed = Topic::Accounts.is_changed_by(Some(old.to_string().as_bytes()), Some(new.to_string().as_bytes()));
        assert_eq!(is_changed, matters, "{old}");
    }
}

#[tokio::test]
async fn the_loss_of_a_removal_is_noticed_for_every_topic() {
    let store = empty_store();
    let gateway = Revisions::new(store.clone());
    let mut records = BTreeMap::<Subject, u64>::new();
    for kind in RecordKind::ALL {
        let key = kind.sample(ELECTION, 'c').unwrap();
        let subjects = Subject::of_record(&key);
        if subjects.is_empty() {
            continue;
        }
        put(&gateway, key.clone(), json!({})).await;
        let replica = Replica::of(store.as_ref(), key.tag()).await;
        gateway.delete(key, Condition::Any).await.unwrap();
        replica.take_over(store.as_ref()).await;
        for subject in subjects {
            assert_eq!(Subject::of_revision(&subject.key().unwrap()), Some(subject));
            let expected = records.entry(subject).or_default();
            *expected += 1;
            assert_eq!(subject.count(store.as_ref()).await.unwrap(), *expected, "{subject:?}");
        }
    }
    // A request is taken back by declining it.
    let request = RecordKind::RollChange.key(&[&ELECTION, &"late:000001"]).unwrap();
    put(&gateway, request.clone(), json!({"answer": null})).await;
    let replica = Replica::of(store.as_ref(), request.tag()).await;
    put(&gateway, request, json!({"answer": {"agrees": false}})).await;
    let requests = Subject::of_requests(ELECTION);
    assert_eq!(Subject::of_revision(&requests.key().unwrap()), Some(requests));
    assert_eq!(requests.count(store.as_ref()).await.unwrap(), 1, "its revision is no request");
    replica.take_over(store.as_ref()).await;

    let mut topics: Vec<_> = outdated(&gateway).await.iter().map(|subject| subject.topic).collect();
    topics.sort_unstable();
    assert_eq!(topics, Topic::ALL);
}

#[tokio::test]
async fn a_loss_is_known_after_a_restart_and_to_other_gateways_until_it_is_repaired() {
    let store = empty_store();
    let data = tempfile::tempdir().unwrap();
    let start = || {
        let gateway = Revisions::new(store.clone());
        gateway.keep_notebook(data.path());
        gateway
    };
    let replica = Replica::of(store.as_ref(), ann().tag()).await;
    put(&start(), ann(), json!({"weight": 1})).await;
    replica.take_over(store.as_ref()).await;

    let restarted = start();
    let other = Revisions::new(store.clone());
    assert_eq!(outdated(&other).await, []);
    assert_eq!(outdated(&restarted).await, [of_ann(Topic::Voters)]);
    restarted.exchange().await.unwrap();
    other.exchange().await.unwrap();
    assert_eq!(outdated(&other).await, [of_ann(Topic::Voters)]);

    other.adopt(of_ann(Topic::Voters)).await.unwrap();
    restarted.exchange().await.unwrap();
    assert!(restarted.suspects().is_empty());
    assert_eq!(RecordKind::MissingRevision.delete_all(store.as_ref(), &[]).await.unwrap(), 0, "the report is withdrawn");

    restarted.forget(ELECTION).await.unwrap();
    assert_eq!(std::fs::read_dir(data.path().join(FOLDER)).unwrap().count(), 0);
}

#[tokio::test]
async fn a_damaged_notebook_stops_nothing() {
    let data = tempfile::tempdir().unwrap();
    std::fs::create_dir(data.path().join(FOLDER)).unwrap();
    std::fs::write(data.path().join(FOLDER).join(format!("{ELECTION}.json")), b"[[{").unwrap();
    let gateway = Revisions::new(empty_store());
    gateway.keep_notebook(data.path());
    put(&gateway, ann(), json!({"weight": 1})).await;
    assert_eq!(outdated(&gateway).await, []);
}

#[tokio::test(flavor = "multi_thread")]
async fn writers_who_share_only_a_revision_do_not_fail_each_other() {
    let store = empty_store();
    let writers = (0..4).map(|number| {
        let gateway = Revisions::new(store.clone());
        tokio::spawn(async move {
            let key = RecordKind::Voter.key(&[&ELECTION, &format!("{number:064}")]).unwrap();
            for weight in 0..20 {
                put(&gateway, key.clone(), json!({"weight": weight})).await;
                assert_eq!(outdated(&gateway).await, []);
            }
        })
    });
    futures_util::future::try_join_all(writers).await.unwrap();
}

proptest! {
    /// Each step is a write by one of three gateways.
    #[test]
    fn no_later_write_hides_a_loss(
        kept in prop::collection::vec(0..3_usize, 0..4),
        lost in prop::collection::vec(0..3_usize, 0..4),
        later in prop::collection::vec(0..3_usize, 0..8),
    ) {
        tokio::runtime::Builder::new_current_thread().build().unwrap().block_on(async {
            let store = empty_store();
            let gateways: Vec<_> = (0..3).map(|_| Revisions::new(store.clone())).collect();
            let mut weight = 0;
            let mut write = async |writers: &[usize]| {
                for writer in writers {
                    weight += 1;
                    put(&gateways[*writer], ann(), json!({"weight": weight})).await;
                }
            };
            write(&kept).await;
            let replica = Replica::of(store.as_ref(), ann().tag()).await;
            write(&lost).await;
            replica.take_over(store.as_ref()).await;
            write(&later).await;
            for (number, gateway) in gateways.iter().enumerate() {
                assert_eq!(!outdated(gateway).await.is_empty(), lost.contains(&number));
            }
        });
    }
}

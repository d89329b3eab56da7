//! Concurrent requests at two gateways: either both take effect, or one is refused with the reason.

use std::sync::Arc;

use reqwest::Method;
use serde_json::{Value, json};
use voting_core::seams::{BallotQueue, Store};
use voting_gateway_base::store::faulty::{Fault, FaultyStore};

use crate::support::held::Held;
use crate::support::lagging::Lag;
use crate::support::{Another, Gateway, key_of, new_election, roomy};

/// One request.
struct Click {
    method: Method,
    path: String,
    token: String,
    body: Value,
}

/// The responses to two requests, in order.
type Answers = [(u16, Value); 2];

/// Two administrators, each at a gateway of their own.
struct Office {
    here: Gateway,
    there: Another,
    /// Delays the gateway `there`.
    held: Arc<Held>,
    admin: String,
}

impl Office {
    async fn open() -> Self {
        let (here, admin) = Gateway::four_with_admin().await;
        let held = Held::new(Arc::clone(&here.state.backend().queue));
        let there = here.another(|backend| backend.queue = Arc::clone(&held) as Arc<dyn BallotQueue>).await;
        Self { here, there, held, admin }
    }

    async fn close(self) {
        self.there.stop().await;
        self.here.stop().await;
    }

    fn click(&self, method: Method, path: impl Into<String>, body: Value) -> Click {
        Click { method, path: path.into(), token: self.admin.clone(), body }
    }

    fn post(&self, path: impl Into<String>, body: Value) -> Click {
        self.click(Method::POST, path, body)
    }

    async fn first(&self, method: Method, path: &str, body: Value) -> (u16, Value) {
        self.here.ask(method, path, Some(&self.admin), Some(body)).await
    }

    async fn second(&self, method: Method, path: &str, body: Value) -> (u16, Value) {
        self.here.ask_at(self.there.address, method, path, Some(&self.admin), Some(body)).await
    }

    /// Races two requests in both orders. One reads the election and is paused before each of its acts in turn, while the other
    /// overtakes it. Finally they run sequentially. `prepare` returns the election and the requests; `check` asserts the outcome.
    async fn both_ways(&self, prepare: impl AsyncFn() -> (String, [Click; 2]), check: impl AsyncFn(&str, Answers, String)) {
        for is_turned in [false, true] {
            for acts in 0.. {
                let (id, [one, two]) = prepare().await;
                let (slow, quick) = if is_turned { (two, one) } else { (one, two) };
                let gate = self.held.hold_after(acts);
                let ask = |at, click: Click| async move {
                    self.here.ask_at(at, click.method, &click.path, Some(&click.token), Some(click.body)).await
                };
                let slow = ask(self.there.address, slow);
                tokio::pin!(slow);
                let done = tokio::select! {
                    biased;
                    () = gate.reached.notified() => None,
                    done = &mut slow => Some(done),
                };
                let is_last = done.is_some();
                let quick = ask(self.here.address, quick).await;
                gate.opened.notify_one();
                let slow = match done {
                    Some(done) => done,
                    None => slow.await,
                };
                let turn = format!("{} was overtaken before act {}", if is_turned { "the second" } else { "the first" }, acts + 1);
                for (status, answer) in [&slow, &quick] {
                    assert!(matches!(status, 200 | 201 | 409), "{turn}: {status} {answer}");
                }
                check(&id, if is_turned { [quick, slow] } else { [slow, quick] }, turn).await;
                if is_last {
                    assert!(acts > 0, "a click asks for something");
                    break;
                }
            }
        }
    }

    /// Returns the roll's size according to the ledger and to the voter list.
    async fn roll(&self, id: &str) -> [u64; 2] {
        let (_, election) = self.here.get(&format!("/elections/{id}"), Some(&self.admin)).await;
        let (_, page) = self.here.get(&format!("/elections/{id}/voters?limit=1000"), Some(&self.admin)).await;
        assert_eq!(page["total"], page["voters"].as_array().unwrap().len(), "{page}");
        [election["roll_size"].as_u64().unwrap(), page["total"].as_u64().unwrap()]
    }

    async fn phase(&self, id: &str) -> String {
        let (_, election) = self.here.get(&format!("/elections/{id}"), Some(&self.admin)).await;
        election["phase"].as_str().unwrap().to_owned()
    }
}

fn members(numbers: std::ops::Range<u32>) -> Value {
    json!({"voters": numbers.map(|number| json!({"email": format!("member{number}@example.com")})).collect::<Vec<_>>()})
}

fn seats(numbers: std::ops::Range<u64>) -> Value {
    let seat = |number| json!({"label": format!("seat-{number}"), "key": key_of(number).public()});
    json!({"credentials": numbers.map(seat).collect::<Vec<_>>()})
}

/// In either order, every voter whose import succeeded can vote.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_import_counts_or_is_refused_while_a_colleague_publishes() {
    let office = Office::open().await;
    let prepare = async || {
        let id = office.here.draft(&office.admin, |_| {}).await;
        let voters = format!("/elections/{id}/voters");
        assert_eq!(office.first(Method::POST, &voters, members(0..1)).await.0, 200);
        let clicks = [office.post(voters, members(1..41)), office.post(format!("/elections/{id}/publish"), json!({}))];
        (id, clicks)
    };
    let check = async |id: &str, [imported, published]: Answers, turn: String| {
        assert_eq!((published.0, &published.1["phase"]), (200, &json!("scheduled")), "{turn}: {published:?}");
        let expected = match imported {
            (200, answer) => answer["total"].as_u64().unwrap(),
            (_, answer) => {
                assert_eq!(answer["code"], "wrong_phase", "{turn}: {answer}");
                assert!(answer["detail"].as_str().unwrap().contains("nobody was added"), "{answer}");
                1
            }
        };
        assert_eq!(office.roll(id).await, [expected; 2], "{turn}");
    };
    office.both_ways(prepare, check).await;
    office.close().await;
}

/// Pauses or crashes a gateway at every possible point of an import.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_gateway_may_stop_anywhere_in_an_import() {
    let office = Office::open().await;
    for fault in [Fault::Held, Fault::Cut] {
        let mut writes = 0;
        loop {
            let id = office.here.draft(&office.admin, |_| {}).await;
            let (voters, publish) = (format!("/elections/{id}/voters"), format!("/elections/{id}/publish"));
            assert_eq!(office.first(Method::POST, &voters, members(0..1)).await.0, 200);
            let store = FaultyStore::new(Arc::clone(&office.here.state.backend().store));
            store.plan(fault, "roll", writes);
            let fragile = office.here.another(|backend| backend.store = Arc::clone(&store) as Arc<dyn Store>).await;
            let import = office.here.ask_at(fragile.address, Method::POST, &voters, Some(&office.admin), Some(members(1..4)));
            tokio::pin!(import);
            let done = tokio::select! {
                biased;
                () = store.reached.notified() => None,
                done = &mut import => Some(done),
            };
            let (status, published) = office.second(Method::POST, &publish, json!({})).await;
            assert_eq!((status, &published["phase"]), (200, &json!("scheduled")), "{fault:?} {writes}: {published}");
            let [entitled, listed] = office.roll(&id).await;
            assert!(entitled == listed && matches!(listed, 1 | 4), "{fault:?} {writes}: {entitled} can vote, {listed} are listed");
            store.released.notify_one();
            let (status, answer) = match done {
                Some(done) => done,
                None => import.await,
            };
            assert_eq!(office.roll(&id).await, [entitled, listed], "{fault:?} {writes}: nothing comes later");
            match status {
                200 => assert_eq!(listed, 4, "{fault:?} {writes}: {answer}"),
                409 => assert_eq!(listed, 1, "{fault:?} {writes}: {answer}"),
                status => assert_eq!((fault, status), (Fault::Cut, 503), "{writes}: {answer}"),
            }
            fragile.stop().await;
            if !store.has_struck() {
                break; // the import finished before the fault
            }
            writes += 1;
        }
        assert!(writes > 5, "{fault:?}: an import has more than {writes} writes");
    }
    office.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn lists_that_come_at_once_are_all_taken() {
    let office = Office::open().await;
    let id = office.here.draft(&office.admin, |_| {}).await;
    let (voters, credentials) = (format!("/elections/{id}/voters"), format!("/elections/{id}/credentials"));
    // The lists overlap.
    let answers = tokio::join!(
        office.first(Method::POST, &voters, members(0..20)),
        office.second(Method::POST, &voters, members(10..30)),
        office.second(Method::POST, &voters, members(0..30)),
        office.first(Method::POST, &credentials, seats(100..110)),
        office.second(Method::POST, &credentials, seats(105..115)),
    );
    let answers = <[(u16, Value); 5]>::from(answers);
    assert!(answers.iter().all(|(status, _)| *status == 200), "{answers:?}");
    let added: u64 = answers.iter().map(|(_, answer)| answer["added"].as_u64().unwrap()).sum();
    assert_eq!((added, office.roll(&id).await), (45, [45; 2]), "{answers:?}");
    assert_eq!(office.here.counts(&id).2, 15, "every credential is certified");
    office.close().await;
}

/// The ledger refuses the overtaken list for a duplicate or, if the roll has no other voters, for its size.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn overlapping_credentials_are_all_certified() {
    let office = Office::open().await;
    for others in [0, 5] {
        let prepare = async || {
            let id = office.here.draft(&office.admin, |_| {}).await;
            if others > 0 {
                assert_eq!(office.first(Method::POST, &format!("/elections/{id}/voters"), members(0..others)).await.0, 200);
            }
            let clicks = [0..3, 2..5].map(|numbers| office.post(format!("/elections/{id}/credentials"), seats(numbers)));
            (id, clicks)
        };
        let check = async |id: &str, [one, two]: Answers, turn: String| {
            assert_eq!((one.0, two.0), (200, 200), "{others}, {turn}: {one:?} {two:?}");
            assert_eq!(office.here.counts(id).2, 5, "{others}, {turn}");
        };
        office.both_ways(prepare, check).await;
    }
    office.close().await;
}

/// The first key fills the roll, and the second replaces it.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_last_voter_may_start_on_two_devices() {
    let office = Office::open().await;
    let (alice, bob) = (office.here.login("alice").await, office.here.login("bob").await);
    let prepare = async || {
        let id = office.here.open(&office.admin, |_| {}).await;
        office.here.certify(&id, &bob, &key_of(3)).await;
        let key = |number| office.post(format!("/elections/{id}/key"), json!({"key": key_of(number).public()}));
        let clicks = [1, 2].map(|number| Click { token: alice.clone(), ..key(number) });
        (id, clicks)
    };
    let check = async |_: &str, [one, two]: Answers, turn: String| {
        assert_eq!((one.0, two.0), (201, 201), "{turn}: {one:?} {two:?}");
    };
    office.both_ways(prepare, check).await;
    office.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn what_is_published_is_what_the_publisher_has_seen() {
    let office = Office::open().await;
    let prepare = async || {
        let id = office.here.draft(&office.admin, |_| {}).await;
        let path = format!("/elections/{id}");
        assert_eq!(office.first(Method::POST, &format!("{path}/voters"), members(0..2)).await.0, 200);
        let mut other = new_election();
        other["title"] = json!("Changed");
        let publish = office.post(format!("{path}/publish"), json!({}));
        (id, [office.click(Method::PUT, path, other), publish])
    };
    let check = async |id: &str, [edited, published]: Answers, turn: String| {
        let (_, now) = office.here.get(&format!("/elections/{id}"), Some(&office.admin)).await;
        match edited {
            (200, _) => assert_eq!(now["title"], "Changed", "{turn}"),
            (_, answer) => {
                assert_eq!((&answer["code"], &now["title"]), (&json!("wrong_phase"), &json!("Board")), "{turn}: {answer}")
            }
        }
        match published {
            (200, answer) => {
                assert_eq!((&answer["title"], &now["phase"]), (&now["title"], &json!("scheduled")), "{turn}: {answer}")
            }
            (_, answer) => {
                assert_eq!(answer["code"], "changed_meanwhile", "{turn}: {answer}");
                assert_eq!((&now["title"], &now["phase"]), (&json!("Changed"), &json!("draft")), "{turn}");
            }
        }
    };
    office.both_ways(prepare, check).await;
    office.close().await;
}

/// No update is lost: voter lists are merged, and a corrected title is preserved.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_draft_that_two_work_on_has_what_both_did() {
    let office = Office::open().await;
    for with_edit in [false, true] {
        let prepare = async || {
            let id = office.here.draft(&office.admin, |_| {}).await;
            let path = format!("/elections/{id}");
            let mut other = new_election();
            other["title"] = json!("Changed");
            let list = |numbers| office.post(format!("{path}/voters"), members(numbers));
            let clicks = if with_edit { [list(0..3), office.click(Method::PUT, path, other)] } else { [list(0..3), list(2..5)] };
            (id, clicks)
        };
        let check = async |id: &str, [one, two]: Answers, turn: String| {
            assert_eq!((one.0, two.0), (200, 200), "{turn}: {one:?} {two:?}");
            let expected = if with_edit { (3, "Changed") } else { (5, "Board") };
            let (_, now) = office.here.get(&format!("/elections/{id}"), Some(&office.admin)).await;
            assert_eq!((office.roll(id).await, &now["title"]), ([expected.0; 2], &json!(expected.1)), "{turn}");
        };
        office.both_ways(prepare, check).await;
    }
    office.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_same_click_at_two_gateways_is_one() {
    let office = Office::open().await;
    let alice = office.here.login("alice").await;
    let steps = [
        ("voters", json!({"voters": [{"email": "alice@example.com"}, {"email": "bob@example.com"}]}), "draft"),
        ("publish", json!({}), "scheduled"),
        ("roll/freeze", json!({}), "scheduled"),
        ("open", json!({}), "open"),
        ("close", json!({"publish": false}), "tallied"),
        ("publish-result", json!({}), "published"),
        ("cancel", json!({"reason": "Nobody stood"}), "cancelled"),
    ];
    for (at, (step, body, phase)) in steps.iter().enumerate() {
        let prepare = async || {
            let id = office.here.draft(&office.admin, |_| {}).await;
            // Cancelling applies to the draft. Every other step needs the preceding steps first.
            for (before, body, _) in steps[..at].iter().filter(|_| *step != "cancel") {
                if *before == "roll/freeze" {
                    office.here.certify(&id, &alice, &key_of(1)).await;
                }
                let (status, answer) = office.first(Method::POST, &format!("/elections/{id}/{before}"), body.clone()).await;
                assert_eq!(status, 200, "{before}: {answer}");
            }
            if *step == "roll/freeze" {
                office.here.certify(&id, &alice, &key_of(1)).await;
            }
            let click = || office.post(format!("/elections/{id}/{step}"), body.clone());
            let clicks = [click(), click()];
            (id, clicks)
        };
        let check = async |id: &str, answers: Answers, turn: String| {
            assert!(answers.iter().any(|(status, _)| *status == 200), "{step}, {turn}: {answers:?}");
            assert_eq!(office.phase(id).await, *phase, "{step}, {turn}: {answers:?}");
            match *step {
                "voters" => {
                    let added: u64 = answers.iter().map(|(_, answer)| answer["added"].as_u64().unwrap()).sum();
                    assert_eq!((added, office.roll(id).await), (2, [2; 2]), "{turn}");
                }
                "roll/freeze" => assert_eq!(office.roll(id).await[0], 1, "only alice's key was certified when the roll was frozen"),
                _ => {}
            }
        };
        office.both_ways(prepare, check).await;
    }
    office.close().await;
}

/// One administrator advances the election while the other cancels it.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_cancelled_election_goes_nowhere() {
    let office = Office::open().await;
    for (step, before) in [("voters", "draft"), ("publish", "draft"), ("open", "scheduled"), ("close", "open")] {
        let prepare = async || {
            let id = match before {
                "draft" => office.here.draft(&office.admin, |_| {}).await,
                "scheduled" => office.here.announce(&office.admin, |_| {}).await,
                _ => office.here.open(&office.admin, |_| {}).await,
            };
            let path = format!("/elections/{id}");
            if step == "publish" {
                assert_eq!(office.first(Method::POST, &format!("{path}/voters"), members(0..2)).await.0, 200);
            }
            let body = if step == "voters" { members(0..2) } else { json!({}) };
            let cancel = office.post(format!("{path}/cancel"), json!({"reason": "The hall has burnt down"}));
            (id, [office.post(format!("{path}/{step}"), body), cancel])
        };
        let check = async |id: &str, [went, cancelled]: Answers, turn: String| {
            let phase = office.phase(id).await;
            match cancelled {
                (200, _) => {
                    assert_eq!(phase, "cancelled", "{step}, {turn}");
                    assert_ne!(went.1["phase"], "published", "{step}, {turn}");
                }
                (_, answer) => {
                    assert_eq!(answer["code"], "wrong_phase", "{step}, {turn}: {answer}");
                    assert_eq!((step, went.0, phase.as_str()), ("close", 200, "published"), "{turn}: {went:?}");
                }
            }
        };
        office.both_ways(prepare, check).await;
    }
    office.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_key_is_certified_before_the_roll_is_frozen_or_not_at_all() {
    let office = Office::open().await;
    let (alice, bob) = (office.here.login("alice").await, office.here.login("bob").await);
    let prepare = async || {
        let id = office.here.announce(&office.admin, |_| {}).await;
        office.here.certify(&id, &bob, &key_of(2)).await;
        let key = office.post(format!("/elections/{id}/key"), json!({"key": key_of(1).public()}));
        let freeze = office.post(format!("/elections/{id}/roll/freeze"), json!({}));
        (id, [Click { token: alice.clone(), ..key }, freeze])
    };
    let check = async |id: &str, [certified, frozen]: Answers, turn: String| {
        assert_eq!(frozen.0, 200, "{turn}: {frozen:?}");
        let voters = match certified {
            (201, _) => 2,
            (_, answer) => {
                assert_eq!(answer["code"], "roll_frozen", "{turn}: {answer}");
                1
            }
        };
        assert_eq!((&frozen.1["roll_size"], office.roll(id).await[0]), (&json!(voters), voters), "{turn}");
    };
    office.both_ways(prepare, check).await;
    office.close().await;
}

/// A lagging gateway may not know yet that an election was published or changed.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_gateway_that_lags_behind_loses_no_voters() {
    let here = Gateway::with_four_authorities(roomy(), |_| {}).await;
    let mut lag = None;
    let there = here.another(|backend| lag = Some(Lag::of(backend))).await;
    let (lag, admin) = (lag.unwrap(), here.login("admin").await);
    let seen_there = async |path: &str| here.ask_at(there.address, Method::GET, path, Some(&admin), None).await.1;
    for (at_once, late) in [("publish", "voters"), ("voters", "publish"), ("voters", "voters")] {
        let id = here.draft(&admin, |_| {}).await;
        let path = format!("/elections/{id}");
        let body = |step: &str, numbers| if step == "voters" { members(numbers) } else { json!({}) };
        assert_eq!(here.post(&format!("{path}/voters"), Some(&admin), members(0..1)).await.0, 200);
        lag.fall_behind().await;
        assert_eq!(here.post(&format!("{path}/{at_once}"), Some(&admin), body(at_once, 1..3)).await.0, 200);
        let seen = seen_there(&path).await;
        assert_eq!((&seen["phase"], &seen["roll_size"], lag.is_behind()), (&json!("draft"), &json!(1), true));
        let click = body(late, 3..7);
        let (status, answer) = here.ask_at(there.address, Method::POST, &format!("{path}/{late}"), Some(&admin), Some(click)).await;
        let expected = match (at_once, late) {
            ("publish", _) => (409, 1),
            (_, "publish") => (200, 3),
            _ => (200, 7),
        };
        let (_, election) = here.get(&path, Some(&admin)).await;
        let (_, page) = here.get(&format!("{path}/voters"), Some(&admin)).await;
        assert_eq!((status, &election["roll_size"]), (expected.0, &json!(expected.1)), "{at_once}, {late}: {answer}");
        assert_eq!(page["total"], expected.1, "{at_once}, {late}: {answer}");
    }
    there.stop().await;
    lag.end();
    here.stop().await;
}

/// The lagging gateway learns of the refusal before it sees the keys that caused it.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_gateway_that_lags_behind_certifies_the_remaining_credentials() {
    let office = Office::open().await;
    let mut lag = None;
    let behind = office.here.another(|backend| lag = Some(Lag::of(backend))).await;
    let (lag, id) = (lag.unwrap(), office.here.draft(&office.admin, |_| {}).await);
    let path = format!("/elections/{id}/credentials");
    // The first request puts all five on the roll, and stops before it certifies them.
    let gate = office.held.hold_after(1);
    let overtaking = async {
        gate.reached.notified().await;
        lag.fall_behind().await;
        assert_eq!(office.first(Method::POST, &path, seats(0..3)).await.0, 200);
        let answer = office.here.ask_at(behind.address, Method::POST, &path, Some(&office.admin), Some(seats(2..5))).await;
        assert_eq!((answer.0, office.here.counts(&id).2), (200, 5), "{answer:?}");
        gate.opened.notify_one();
    };
    let (overtaken, ()) = tokio::join!(office.second(Method::POST, &path, seats(0..5)), overtaking);
    assert_eq!(overtaken.0, 200, "{overtaken:?}");
    behind.stop().await;
    lag.end();
    office.close().await;
}

/// Freezing excludes all voters without a key, despite concurrent changes to the draft.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_frozen_roll_stays_as_it_is() {
    let office = Office::open().await;
    for step in ["voters", "publish"] {
        let prepare = async || {
            let id = office.here.draft(&office.admin, |_| {}).await;
            let path = format!("/elections/{id}");
            let seat = json!({"credentials": [{"label": "seat-1", "key": key_of(1).public(), "weight": 7}]});
            assert_eq!(office.first(Method::POST, &format!("{path}/credentials"), seat).await.0, 200);
            let body = if step == "voters" { members(0..3) } else { json!({}) };
            let freeze = office.post(format!("{path}/roll/freeze"), json!({}));
            (id, [office.post(format!("{path}/{step}"), body), freeze])
        };
        let check = async |id: &str, [done, frozen]: Answers, turn: String| {
            assert_eq!((frozen.0, &frozen.1["roll_size"]), (200, &json!(1)), "{step}, {turn}: {frozen:?}");
            let listed = match (step, done) {
                ("voters", (200, _)) => 4,
                ("voters", (_, answer)) => {
                    assert_eq!(answer["code"], "roll_frozen", "{turn}: {answer}");
                    1
                }
                (_, (status, answer)) => {
                    assert_eq!((status, &answer["phase"]), (200, &json!("scheduled")), "{turn}: {answer}");
                    1
                }
            };
            assert_eq!(office.roll(id).await, [1, listed], "{step}, {turn}");
            let (_, election) = office.here.get(&format!("/elections/{id}"), Some(&office.admin)).await;
            assert_eq!(election["roll_weight"], 7, "{step}, {turn}: {election}");
        };
        office.both_ways(prepare, check).await;
    }
    office.close().await;
}

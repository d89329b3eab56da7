//! Administrators send random requests, valid and invalid. A concurrent election must still record its votes and get the right
//! result.

use std::collections::BTreeMap;
use std::time::Duration;

use reqwest::Method;
use serde_json::{Value, json};
use tokio::time::{Instant, MissedTickBehavior, interval};
use voting_core::election::Phase;
use voting_core::testing::Numbers;

use crate::support::{Gateway, expect_problem, expect_status, key_of, marks};

/// The test's duration in seconds; `make soak` sets it.
const SECONDS: &str = "VOTING_CLICK_SECONDS";
/// The seed of the random requests.
const SEED: &str = "VOTING_CLICK_SEED";
/// The interval between votes.
const EVERY: Duration = Duration::from_millis(200);
/// The time allowed for recording a vote on an idle machine.
const AT_ONCE: Duration = Duration::from_secs(1);
/// The time allowed on a machine that is running the whole suite. The simulator uses the same limit.
const IN_TIME: Duration = Duration::from_secs(10);
/// The number of initial, scripted requests. They create an election, open it and close it immediately.
const BEGINNING: u64 = 6;
const WEEK: Duration = Duration::from_secs(7 * 86_400);
/// The key number of the first voter.
const KEYS: u64 = 1_000;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_election_does_not_notice_what_is_clicked_beside_it() {
    let number = |name| std::env::var(name).ok().map(|value: String| value.parse::<u64>().expect("a number"));
    let (asked, seed) = (number(SECONDS), number(SEED).unwrap_or(1));
    let seconds = asked.unwrap_or(12);
    let (gateway, admin) = Gateway::four_with_admin().await;
    let voters = Duration::from_secs(seconds).as_millis() / EVERY.as_millis();
    let control = gateway.open_with_keys(&admin, KEYS..KEYS + voters as u64).await;

    let mut people = [Clicker::new(&gateway, &admin, seed), Clicker::new(&gateway, &admin, seed + 1)];
    let [first, second] = &mut people;
    let slowest = tokio::select! {
        slowest = votes(&gateway, &control, voters as u64) => slowest,
        never = async { tokio::join!(first.click_on(), second.click_on()) } => match never {},
    };
    let clicks: Vec<_> = people.iter().map(|person| (person.clicks, person.done)).collect();
    println!("{voters} votes, the slowest was recorded after {slowest:.1?}; clicks, and those that did something: {clicks:?}");
    for person in &people {
        println!("answers, how often and after how long at most: {:.0?}", person.told);
        assert!(person.told.contains_key("too_early"), "somebody has closed an election that ends next week");
    }
    assert!(clicks.iter().all(|(clicks, done)| *clicks > seconds && *done > seconds / 3), "they got something done: {clicks:?}");
    let limit = if asked.is_some() { AT_ONCE } else { IN_TIME };
    assert!(slowest <= limit, "a vote waited for {slowest:.1?}");

    assert_eq!(expect_status(200, gateway.step(&control, "close", &admin).await)["phase"], "published");
    let (_, result) = gateway.get(&format!("/elections/{control}/results"), None).await;
    for (place, name) in (0..).zip(["Ada", "Grace", "Alan"]) {
        let votes = (0..voters as u64).filter(|voter| voter % 3 == place).count();
        let counted = result["candidates"].as_array().unwrap().iter().find(|option| option["name"] == name).unwrap();
        assert_eq!(counted["votes"], votes, "{result}");
    }
    gateway.stop().await;
}

#[tokio::test]
async fn who_closes_an_election_before_its_time_is_told_so_at_once_and_keeps_nobody_from_voting() {
    let (gateway, admin) = Gateway::four_with_admin().await;
    let alice = gateway.login("alice").await;
    let next_week = gateway.state.backend().clock.now().saturating_add(WEEK);
    let fixed = gateway.open(&admin, |new| (new["timing"], new["end_date"]) = (json!("fixed"), json!(next_week.to_string()))).await;
    let (status, again) = gateway.step(&fixed, "open", &admin).await;
    assert_eq!((status, again["phase"].as_str()), (200, Some("open")), "it may have opened by itself: {again}");
    let control = gateway.open(&admin, |_| ()).await;
    gateway.certify(&control, &alice, &key_of(1)).await;
    for _ in 0..2 {
        let early = expect_problem(409, "too_early", gateway.step(&fixed, "close", &admin).await);
        assert!(early["detail"].as_str().unwrap().contains(&next_week.to_string()), "{early}");
    }
    expect_status(201, gateway.vote(&control, &key_of(1), 1, marks(&[0])).await);
    assert_eq!(gateway.get("/network/status", None).await.1.get("undecided_since"), None);
    gateway.stop().await;
}

/// Casts all votes sequentially. Returns the longest time until one was recorded.
async fn votes(gateway: &Gateway, election: &str, voters: u64) -> Duration {
    let (mut slowest, mut pace) = (Duration::ZERO, interval(EVERY));
    pace.set_missed_tick_behavior(MissedTickBehavior::Delay);
    for voter in 0..voters {
        pace.tick().await;
        let ballot = gateway.ballot(election, &key_of(KEYS + voter), 1, marks(&[(voter % 3) as u16])).await;
        let began = Instant::now();
        let (status, answer) = gateway.cast(election, &ballot).await;
        assert!(matches!(status, 200 | 201), "vote {voter} after {:.1?}: {answer}", began.elapsed());
        slowest = slowest.max(began.elapsed());
    }
    slowest
}

/// An administrator who sends random requests.
struct Clicker<'a> {
    gateway: &'a Gateway,
    admin: &'a str,
    numbers: Numbers,
    elections: Vec<String>,
    clicks: u64,
    /// The number of successful requests.
    done: u64,
    /// The frequency and the longest latency of each response.
    told: BTreeMap<String, (u64, Duration)>,
}

impl<'a> Clicker<'a> {
    fn new(gateway: &'a Gateway, admin: &'a str, seed: u64) -> Self {
        Self { gateway, admin, numbers: Numbers::new(seed), elections: Vec::new(), clicks: 0, done: 0, told: BTreeMap::new() }
    }

    async fn click_on(&mut self) -> std::convert::Infallible {
        loop {
            let (method, path, body) = self.choose();
            let began = Instant::now();
            let (status, answer) = self.gateway.ask(method.clone(), &path, Some(self.admin), Some(body.clone())).await;
            assert!(status < 500, "{method} {path} {body}: {status} {answer}");
            self.clicks += 1;
            let (times, longest) = self.told.entry(answer["code"].as_str().unwrap_or("done").to_owned()).or_default();
            (*times, *longest) = (*times + 1, began.elapsed().max(*longest));
            if status < 300 {
                self.done += 1;
            }
            if let (201, Some(id)) = (status, answer["id"].as_str()) {
                self.elections.push(id.to_owned());
            }
        }
    }

    fn one_of<T: Clone>(&mut self, all: &[T]) -> T {
        all[self.numbers.below(all.len() as u64) as usize].clone()
    }

    fn choose(&mut self) -> (Method, String, Value) {
        // Prefer the newest elections, so that some reach late phases.
        let newest = self.elections.len().saturating_sub(3);
        let Some(id) = self.elections.get(newest..).filter(|some| !some.is_empty()).map(<[String]>::to_vec) else {
            return (Method::POST, "/elections".to_owned(), self.definition());
        };
        let id = self.one_of(&id);
        let post = |what: &str, body| (Method::POST, format!("/elections/{id}/{what}"), body);
        let state = self.gateway.network.replica().state();
        let election = state.election(id.parse().unwrap());
        // Choose an action that the election's page offers, or else an arbitrary one.
        match election
            .filter(|_| self.clicks < BEGINNING || self.numbers.below(2) == 0)
            .map(|election| (election.phase(), election.roll_size()))
        {
            Some((Phase::Draft, 0)) => return post("voters", json!({"voters": [{"email": "alice@example.com"}]})),
            Some((Phase::Draft | Phase::Ready, _)) => return post("publish", json!({})),
            Some((Phase::Scheduled, _)) => return post("open", json!({})),
            Some((Phase::Open, _)) if self.clicks < BEGINNING || self.numbers.below(2) == 0 => return post("close", json!({})),
            Some(_) => return (Method::POST, "/elections".to_owned(), self.definition()),
            None => {}
        }
        match self.numbers.below(22) {
            0 => (Method::POST, "/elections".to_owned(), self.definition()),
            1 | 2 => (Method::PUT, format!("/elections/{id}"), self.definition()),
            3..=5 => {
                let weight = self.one_of(&[1, 2, 70, u64::MAX / 4]);
                post("voters", json!({"voters": [{"email": "alice@example.com"}, {"email": "bob@example.com", "weight": weight}]}))
            }
            6 => post(
                "credentials",
                json!({"credentials": [{"label": "ada", "key": key_of(self.numbers.below(9)).public().to_string()}]}),
            ),
            7 => post("roll/freeze", json!({})),
            8 => post("key", json!({"key": key_of(self.numbers.below(9)).public().to_string()})),
            9 => post("cancel", json!({"reason": "Somebody changed their mind."})),
            10 => post("ceremony/close", json!({})),
            11..=13 => post("publish", json!({})),
            14..=16 => post("open", json!({})),
            17..=19 => post("close", json!({})),
            _ => post("publish-result", json!({})),
        }
    }

    fn definition(&mut self) -> Value {
        let now = self.gateway.state.backend().clock.now();
        if self.clicks < BEGINNING {
            return json!({
                "title": "Ends next week", "start_date": now.to_string(), "end_date": now.saturating_add(WEEK).to_string(),
                "timing": "fixed", "secrecy": "open", "candidates": ["Yes", "No"],
            });
        }
        let times = [Duration::ZERO, Duration::from_millis(1_500), WEEK];
        let opens = now.saturating_add(self.one_of(&times));
        let closes = opens.saturating_add(self.one_of(&times)).saturating_add(Duration::from_secs(1));
        let mut new = json!({
            "title": format!("Motion {}", self.clicks), "start_date": opens.to_string(), "end_date": closes.to_string(),
            "timing": self.one_of(&["fixed", "officer"]), "revote": self.one_of(&["first-counts", "last-counts"]), "secrecy": "open",
            "contests": [{
                "title": "Do you agree?", "method": self.one_of(&["plurality", "approval", "instant-runoff"]),
                "options": [{"name": "Yes"}, {"name": "No"}],
            }],
        });
        if self.numbers.below(3) == 0 {
            new["contests"][0]["majority"] = json!(self.one_of(&["simple", "two-thirds", "absolute"]));
            new["contests"][0]["quorum_percent"] = json!(self.one_of(&[0, 50, 101]));
        }
        if self.numbers.below(3) == 0 {
            let trustees = (70..72).map(|key| json!({"name": format!("Trustee {key}"), "key": key_of(key).public().to_string()}));
            new["secrecy"] = json!("sealed");
            new["sealing"] = json!({"min_ballots": 1 + self.numbers.below(3), "trustees": trustees.collect::<Vec<_>>()});
        }
        new
    }
}

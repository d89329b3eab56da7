//! The server as a trustee, alone or among others, and the terms of format version 2.

use std::sync::Arc;
use std::time::Duration;

use futures_util::{StreamExt as _, stream};
use serde_json::{Value, json};
use voting_client::api::{CeremonyModel, LevelOfSecrecy, NewTerms, SignedEntry, TodayKind};
use voting_client::office::{Election, Invitation, Member, WaitsFor};
use voting_client::voter::Plan;
use voting_client::{Choice, Draft, Question};
use voting_cluster::{Embedded, EmbeddedConfig, EntryStatus};
use voting_core::ballot::Ballot;
use voting_core::codec::Canonical as _;
use voting_core::crypto::HashRng;
use voting_core::election::{CountMethodId, Phase, RevoteRule, SERVER_TRUSTEE};
use voting_core::entry::{Act, Entry, OfficerAct, TrusteeAct, TrusteeStep};
use voting_core::ids::Height;
use voting_core::sealed::mix::MixStep;
use voting_core::seams::{Condition, KeyClass};
use voting_core::state::{Duty, ElectionState};
use voting_gateway::backup::schedule::{Plan as BackupPlan, Schedule};
use voting_gateway::backup::{Options, restore};
use voting_gateway::{Backend, GatewayState, Server};

use crate::support::held::Held;
use crate::support::mailing::eventually;
use crate::support::{PATIENCE, key_of, roomy};

/// A network and one gateway, whose entries a test can hold back.
struct Club {
    network: Embedded,
    server: Server,
    queue: Arc<Held>,
}

impl Club {
    async fn start() -> Self {
        let network = Embedded::start(EmbeddedConfig::default()).await.unwrap();
        let backend = Backend { clock: Arc::clone(network.clock()), ..Backend::of(&network) };
        let queue = Held::new(Arc::clone(&backend.queue));
        let server = Server::run(GatewayState::new(Backend { queue: Arc::clone(&queue) as _, ..backend }, roomy()), None);
        Self { network, server, queue }
    }

    async fn stop(self) {
        self.server.shutdown().await.unwrap();
        self.network.shutdown().await.unwrap();
    }

    async fn enrolled(&self, draft: Draft, voters: usize) -> Election {
        let election = self.server.office().create(draft).await.unwrap().with_patience(PATIENCE);
        election.enrol((0..voters).map(|number| format!("member{number}@example.org"))).await.unwrap();
        election
    }

    fn state(&self, election: &Election) -> Arc<ElectionState> {
        Arc::clone(self.network.replica().state().election(election.id()).unwrap())
    }

    async fn wait_until(&self, election: &Election, holds: impl Fn(&ElectionState) -> bool) {
        let mut heights = self.network.replica().heights();
        while !holds(&self.state(election)) {
            tokio::time::timeout(PATIENCE, heights.changed()).await.expect("the election goes on").unwrap();
        }
    }

    /// Casts one ballot per link, and returns the height of the last block with one.
    async fn vote(&self, links: &[Invitation], choices: impl Fn(usize) -> Vec<Choice>) -> Height {
        let choices = &choices;
        let cast = |at: usize| async move {
            self.server.voter(&links[at]).await.unwrap().cast(choices(at)).await.unwrap().recorded.height
        };
        stream::iter(0..links.len()).map(cast).buffer_unordered(32).collect::<Vec<_>>().await.into_iter().max().unwrap()
    }

    /// Returns the entries that are due from the person with this key.
    fn entries_of(&self, election: &Election, person: u64) -> Vec<Entry> {
        let (key, chain) = (key_of(person), self.network.replica().state().chain());
        let steps = self.state(election).steps_of(&key, &mut HashRng::new(&[7]), &mut |_, _| {}).unwrap();
        let act = |step| TrusteeAct { chain, election: election.id(), step, trustee: key.public() };
        steps.into_iter().map(|step| Entry::trustee(act(step), &key)).collect()
    }

    async fn post(&self, election: &Election, entry: &Entry) -> voting_client::Result<Value> {
        election.client().post(&format!("/elections/{}/trustees", election.id()), &SignedEntry::from(entry)).await
    }

    /// One visit of a person: they do what is due.
    async fn visit(&self, election: &Election, person: u64) {
        for entry in self.entries_of(election, person) {
            self.post(election, &entry).await.unwrap();
        }
    }

    /// Publishes and opens an election whose first trustee is the server, with the others taking turns. Returns their visits.
    async fn open_with(&self, election: &Election, people: &[u64]) -> usize {
        election.publish_now().await.unwrap();
        let mut visits = 0;
        loop {
            self.wait_until(election, |state| !state.duties().contains(&(1, Duty::Ceremony))).await;
            let Some((due, _)) = self.state(election).duties().into_iter().find(|(trustee, _)| *trustee > 1) else {
                if self.state(election).duties().is_empty() {
                    break;
                }
                continue;
            };
            self.visit(election, people[usize::from(due) - 2]).await;
            visits += 1;
        }
        election.open().await.unwrap();
        visits
    }

    async fn record_restore(&self, election: &Election) {
        let (officer, chain) = (&self.network.identity().officer, self.network.replica().state().chain());
        let act = Act::Restore { copied_at: "2020-01-01T08:00:00Z".parse().unwrap(), waited: false, until: None };
        let sequence = self.state(election).acts().len() as u32 + 1;
        let act = OfficerAct { chain, election: election.id(), sequence, act, officer: officer.public() };
        assert!(matches!(self.network.submit(&Entry::act(act, officer), PATIENCE).await.unwrap(), EntryStatus::Final(_)));
    }
}

fn motion() -> Draft {
    Draft::new("Shed").question(Question::choose_one("Build it?", ["Yes", "No"]))
}

fn ranking(title: &str) -> Draft {
    Draft::new(title).question(Question::new("Chair", CountMethodId::Schulze, ["Ada", "Bob", "Cyd"]))
}

/// Adds the server and two people, of whom any two can decrypt.
fn guarded(draft: Draft) -> Draft {
    draft.server_as_trustee().trustee("Ann", key_of(1).public()).trustee("Ben", key_of(2).public()).threshold(2)
}

fn mostly_yes(voter: usize) -> Vec<Choice> {
    vec![Choice::one(if voter == 0 { "No" } else { "Yes" })]
}

fn mostly_cyd(voter: usize) -> Vec<Choice> {
    vec![Choice::ranked(if voter == 0 { ["Ada", "Bob"] } else { ["Cyd", "Ada"] })]
}

async fn winner(election: &Election) -> String {
    election.result().await.unwrap().contests[0].options[0].name.clone()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_election_is_secret_without_a_further_step_and_stays_in_the_first_format() {
    let club = Club::start().await;
    let (election, other) = (club.enrolled(motion(), 10).await, club.enrolled(motion(), 1).await);
    assert_ne!(club.state(&election).definition().secrecy, club.state(&other).definition().secrecy, "each has its own key");
    let draft = election.show().await.unwrap().election.model.sealing.unwrap();
    assert_eq!(
        (draft.trustees[0].name.as_str(), &draft.trustees[0].link, draft.trustees[0].awaited),
        (SERVER_TRUSTEE, &None, None)
    );
    let secrecy = election.set_terms(&NewTerms { short_ceremony: Some(true), key_of: None }).await.unwrap();
    assert_eq!((secrecy.level, secrecy.format, secrecy.visits), (LevelOfSecrecy::Secret, 1, 0));

    assert_eq!(election.publish_now().await.unwrap().election.phase, Phase::Scheduled);
    assert_eq!(election.publish_now().await.unwrap().election.phase, Phase::Scheduled, "as a program does after a ceremony");
    election.open_now().await.unwrap();
    club.vote(&election.invitations().await.unwrap(), mostly_yes).await;
    assert_eq!(election.close().await.unwrap().shown.election.phase, Phase::Published);
    assert_eq!(winner(&election).await, "Yes");
    club.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn two_ballots_wait_for_the_organiser_and_none_cancel_the_election() {
    let club = Club::start().await;
    let (two, none) = (club.enrolled(motion(), 2).await, club.enrolled(ranking("Nobody"), 2).await);
    two.open().await.unwrap();
    club.vote(&two.invitations().await.unwrap(), mostly_yes).await;
    let held = two.close().await.unwrap();
    assert_eq!((held.shown.election.phase, held.waits_for), (Phase::Tallied, Some(WaitsFor::Review)));
    assert_eq!(two.publish_result().await.unwrap().election.phase, Phase::Published);

    none.open().await.unwrap();
    let ended = none.close().await.unwrap().shown.election;
    assert_eq!((ended.phase, ended.model.cancel_reason.as_deref()), (Phase::Cancelled, Some("Nobody voted.")));
    club.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_scheduled_close_gives_the_result() {
    let clock = Arc::new(voting_core::seams::ManualClock::new("2026-05-01T08:00:00Z".parse().unwrap()));
    let ticking = tokio::spawn({
        let clock = Arc::clone(&clock);
        async move {
            let mut ticks = tokio::time::interval(Duration::from_millis(5));
            loop {
                ticks.tick().await;
                clock.advance(Duration::from_millis(5));
            }
        }
    });
    let server = Server::builder().clock(clock.clone()).start().await.unwrap();
    let times = ["2026-05-01T08:00:00Z", "2026-05-01T09:00:00Z"].map(|time| time.parse().unwrap());
    let election = server.office().create(ranking("Timed").fixed_times(times[0], times[1])).await.unwrap();
    election.enrol((0..10).map(|number| format!("member{number}@example.org"))).await.unwrap();
    election.publish_now().await.unwrap();
    let reaches = async |phase| {
        let replica = server.network().unwrap().replica();
        let mut heights = replica.heights();
        while replica.state().election(election.id()).unwrap().phase() != phase {
            tokio::time::timeout(PATIENCE, heights.changed()).await.expect("the election goes on").unwrap();
        }
    };
    reaches(Phase::Open).await;
    for (at, link) in election.invitations().await.unwrap().iter().enumerate() {
        server.voter(link).await.unwrap().cast(mostly_cyd(at)).await.unwrap();
    }
    clock.advance(Duration::from_secs(3_600));
    reaches(Phase::Published).await;
    server.shutdown().await.unwrap();
    ticking.abort();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_ballot_has_summed_and_mixed_contests_and_can_be_tested_and_replaced() {
    let club = Club::start().await;
    let draft = ranking("Board").question(Question::choose_one("Build it?", ["Yes", "No"])).revote(RevoteRule::LastCounts);
    let election = club.enrolled(draft, 10).await;
    election.open().await.unwrap();
    let links = election.invitations().await.unwrap();
    club.vote(&links, |_| vec![Choice::ranked(["Bob"]), Choice::one("No")]).await;
    club.vote(&links, |at| [mostly_cyd(at), mostly_yes(at)].concat()).await;

    let booth = club.server.voter(&links[0]).await.unwrap().booth().await.unwrap();
    let choices = [Choice::ranked(["Bob", "Cyd"]), Choice::one("No")];
    let wanted: Vec<_> =
        choices.iter().zip(&booth.election().contests).map(|(choice, rules)| choice.selection(rules).unwrap()).collect();
    let Plan::Sign(new) = booth.plan(Some(wanted.clone())).await.unwrap() else { panic!("no new ballot") };
    assert_eq!(new.mark().await.unwrap().test_seal().await.unwrap(), wanted);

    assert_eq!(election.close().await.unwrap().shown.election.phase, Phase::Published);
    let first = |contest: &voting_core::tally::ContestReport| (contest.options[0].name.clone(), contest.options[0].votes);
    let winners: Vec<_> = election.result().await.unwrap().contests.iter().map(first).collect();
    assert_eq!(winners, [("Cyd".to_owned(), 9), ("Yes".to_owned(), 9)]);
    let secrecy: Value = club.server.client().get(&format!("/elections/{}/secrecy", election.id())).await.unwrap();
    assert_eq!(
        (&secrecy["format"], &secrecy["mixes"]),
        (&json!(2), &json!([{"contest": 0, "rows": 10, "mixers": [1], "invalid": 0}]))
    );
    club.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn announcing_succeeds_if_the_election_opens_meanwhile() {
    let club = Club::start().await;
    let election = club.enrolled(motion(), 3).await;
    let draft = election.show().await.unwrap();
    election.open().await.unwrap();
    assert_eq!(election.publish_from(draft).await.unwrap().shown.election.phase, Phase::Open);
    assert!(election.publish().await.unwrap_err().has_code("wrong_phase"), "it was open before this call");
    club.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn weighted_rankings_are_refused_before_publication() {
    let club = Club::start().await;
    let election = club.enrolled(ranking("Weighted"), 3).await;
    election.enrol([Member::new("large@example.org").weighing(5)]).await.unwrap();
    let refused = crate::support::foretold_refusal(&election).await;
    assert!(refused.has_code("mix_weight") && refused.to_string().contains("or open ballots"), "{refused}");
    let state = club.state(&election);
    assert!(state.phase() == Phase::Draft && state.definition().is_mixed());
    club.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn others_vote_between_the_parts_of_a_mix_and_another_gateway_finishes_it() {
    // With 100 options, a part has 137 rows.
    let names: Vec<_> = (0..100).map(|number| format!("Candidate {number}")).collect();
    let club = Club::start().await;
    let election = club.enrolled(Draft::new("Council").question(Question::new("Who?", CountMethodId::Borda, &names)), 140).await;
    let control = club.enrolled(motion().open_ballots(), 3).await;
    election.open().await.unwrap();
    control.open().await.unwrap();
    club.vote(&election.invitations().await.unwrap(), |at| vec![Choice::ranked([&names[at % 3 / 2], &names[99]])]).await;

    // The close, the mix's beginning and its first part pass.
    let gate = club.queue.hold_after(3);
    let closing = tokio::spawn({
        let election = election.clone().with_patience(Duration::ZERO);
        async move { election.close().await }
    });
    gate.reached.notified().await;
    let voted = club.vote(&control.invitations().await.unwrap(), mostly_yes).await;
    let other = Server::run(GatewayState::new(club.server.gateway().backend().clone(), roomy()), None);
    club.wait_until(&election, |state| state.phase() == Phase::Published).await;
    gate.opened.notify_one();
    closing.await.unwrap().unwrap();

    let (mut begun, mut parts) = (0, Vec::new());
    for height in club.state(&election).closed_height().unwrap().0..=club.network.replica().state().height().0 {
        for bytes in &club.server.gateway().backend().ledger.block(Height(height)).await.unwrap().unwrap().block.entries {
            let Entry::Trustee(act) = Entry::from_canonical(bytes.as_slice()).unwrap() else { continue };
            match &act.content.step {
                TrusteeStep::Mix(MixStep::Begin(_)) => begun += 1,
                TrusteeStep::Mix(MixStep::Part(_)) => parts.push(Height(height)),
                _ => {}
            }
        }
    }
    assert!(begun == 1 && matches!(parts[..], [first, last] if first < voted && voted < last), "{begun}, {parts:?}, {voted}");
    assert_eq!(winner(&election).await, "Candidate 99");
    other.shutdown().await.unwrap();
    club.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_ceremony_serves_two_votes_and_nothing_moves_between_them() {
    let club = Club::start().await;
    let first = club.enrolled(guarded(ranking("First")), 3).await;
    let early = club.server.office().create(ranking("Early").key_of(first.id())).await.unwrap_err();
    assert!(early.to_string().contains("has not finished its key ceremony"), "{early}");
    assert_eq!(club.open_with(&first, &[1, 2]).await, 4, "two visits each");
    let second = club.enrolled(ranking("Second").key_of(first.id()), 3).await;
    let own = key_of(50);
    second.register_keys(&[("copier".to_owned(), own.public())], |_| {}).await.unwrap();
    let secrecy = second.client().secrecy(second.id()).await.unwrap();
    assert_eq!((secrecy.level, secrecy.shared_key, secrecy.visits), (LevelOfSecrecy::Guarded, true, 0));
    assert_eq!(club.open_with(&second, &[1, 2]).await, 0);
    let key = |election| club.state(election).sealed().unwrap().seal().unwrap().election().key;
    assert_eq!(key(&first), key(&second));

    // A voter of the second vote copies the ciphertexts of a ballot from the first.
    let (links, others) = (first.invitations().await.unwrap(), second.invitations().await.unwrap());
    let original = club.server.voter(&links[0]).await.unwrap().cast(mostly_cyd(0)).await.unwrap().ballot.ballot;
    let copy = Ballot { election: second.id(), context: club.state(&second).ballot_context(), voter: own.public(), ..original };
    let body = voting_client::api::CastBallot::from(&copy.sign(&own));
    let refused = second.client().put::<Value>(&format!("/votes/{}", second.id()), &body).await.unwrap_err();
    assert!(refused.has_code("sealed_range"), "{refused}");
    club.vote(&links[1..], |_| mostly_cyd(1)).await;
    club.vote(&others, |_| mostly_cyd(0)).await;

    for election in [&first, &second] {
        election.clone().with_patience(Duration::ZERO).close().await.unwrap();
        club.wait_until(election, |state| state.sealed().unwrap().mixes()[0].mixers() == [1]).await;
        club.visit(election, 1).await;
        club.wait_until(election, |state| state.sealed().unwrap().parts().len() == 1).await;
        assert!(club.state(election).tally().is_none(), "the server alone does not suffice");
    }
    for entry in club.entries_of(&first, 2) {
        let Entry::Trustee(signed) = entry else { panic!("no trustee's entry") };
        let moved = Entry::trustee(TrusteeAct { election: second.id(), ..signed.content.clone() }, &key_of(2));
        let refused = club.post(&second, &moved).await.unwrap_err();
        assert!(refused.has_code("mix_stale") || refused.has_code("mix_unfinished"), "{refused}");
    }
    for (election, expected) in [(&first, "Cyd"), (&second, "Ada")] {
        club.visit(election, 2).await;
        election.close().await.unwrap();
        election.publish_result().await.unwrap();
        assert_eq!(winner(election).await, expected);
    }
    club.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn terms_outlast_trustees_keys_and_new_drafts_while_they_fit() {
    let club = Club::start().await;
    let client = club.server.office().client().clone();
    let new = |sealing: Value| json!({"title": "Shed", "candidates": ["Yes", "No"], "sealing": sealing});
    let invited = new(json!({"trustees": [{"name": SERVER_TRUSTEE}, {"name": "Ann"}, {"name": "Ben", "key": key_of(2).public()}]}));
    let created: Value = client.post("/elections", &invited).await.unwrap();
    let election = club.server.office().election(created["id"].as_str().unwrap().parse().unwrap());
    let (path, terms) = (format!("/elections/{}", election.id()), async |election: &Election| {
        let secrecy = client.secrecy(election.id()).await.unwrap();
        (secrecy.format, secrecy.short_ceremony, secrecy.shared_key, secrecy.visits)
    });
    assert_eq!(terms(&election).await, (1, false, false, 6));
    election.set_terms(&NewTerms { short_ceremony: Some(true), key_of: None }).await.unwrap();
    let replaced: Value = client.put(&path, &invited).await.unwrap();
    let server_key = &created["sealing"]["trustees"][0]["key"];
    assert_eq!(&replaced["sealing"]["trustees"][0]["key"], server_key);
    let code = created["sealing"]["trustees"][1]["link"].as_str().unwrap().split_once('#').unwrap().1;
    let answer = async |key: Value| client.put::<Value>(&format!("{path}/trustees/key"), &json!({"code": code, "key": key})).await;
    answer(json!(key_of(1).public())).await.unwrap();
    assert_eq!(terms(&election).await, (2, true, false, 3));
    election.enrol(["a@example.org", "b@example.org", "c@example.org"]).await.unwrap();
    club.open_with(&election, &[1, 2]).await;
    let ceremony: CeremonyModel = client.get(&format!("{path}/ceremony")).await.unwrap();
    assert!(ceremony.charter().unwrap().terms.has_short_ceremony());

    let disguised = new(json!({"threshold": 1, "trustees": [{"name": "Ann", "key": server_key}]}));
    let refused = client.post::<Value>("/elections", &disguised).await.unwrap_err();
    assert!(refused.to_string().contains("the server holds this key"), "{refused}");

    let later = club.server.office().create(motion().key_of(election.id())).await.unwrap();
    let people =
        json!([{"name": SERVER_TRUSTEE}, {"name": "Ann", "key": key_of(1).public()}, {"name": "Ben", "key": key_of(2).public()}]);
    for (threshold, is_shared) in [(3, true), (2, false)] {
        let body = new(json!({"threshold": threshold, "trustees": people}));
        let replaced: Value = client.put(&format!("/elections/{}", later.id()), &body).await.unwrap();
        assert_eq!((terms(&later).await.2, &replaced["sealing"]["trustees"][0]["key"] == server_key), (is_shared, is_shared));
    }
    club.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn after_a_restore_the_server_decrypts_only_when_an_organiser_asks_again() {
    let club = Club::start().await;
    let election = club.enrolled(guarded(motion()).short_ceremony(), 3).await;
    let control = club.enrolled(motion(), 1).await;
    club.open_with(&election, &[1, 2]).await;
    control.open().await.unwrap();
    club.record_restore(&election).await;
    club.record_restore(&control).await;
    club.vote(&election.invitations().await.unwrap(), mostly_yes).await;
    club.vote(&control.invitations().await.unwrap(), mostly_yes).await;
    election.clone().with_patience(Duration::ZERO).close().await.unwrap();
    club.visit(&election, 1).await;
    // The server has looked at all elections by the time that it has counted this one.
    assert_eq!(control.close().await.unwrap().shown.election.phase, Phase::Tallied);
    assert_eq!(club.state(&election).sealed().unwrap().parts().len(), 1);
    assert_eq!(election.close().await.unwrap().shown.election.phase, Phase::Tallied);
    club.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn today_says_that_a_restored_server_waits_for_a_second_close() {
    let club = Club::start().await;
    let election = club.enrolled(motion().striking(), 3).await;
    election.open().await.unwrap();
    club.vote(&election.invitations().await.unwrap(), mostly_yes).await;
    assert_eq!(election.close().await.unwrap().waits_for, Some(WaitsFor::FinalRoll));
    club.record_restore(&election).await;
    let handle = election.clone();
    let declaring = tokio::spawn(async move { handle.declare_roll_final().await });
    let is_asked = async || club.server.office().today().await.unwrap().needs.iter().any(|item| item.kind == TodayKind::CountVotes);
    eventually("Today asks for the count", is_asked).await;
    assert!(election.close().await.unwrap().shown.election.phase >= Phase::Tallied);
    declaring.await.unwrap().unwrap();
    club.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_lost_key_stops_the_election_until_the_backup_that_publishing_caused_brings_it_back() {
    let (club, folder) = (Club::start().await, tempfile::tempdir().unwrap());
    let mut schedule = Schedule::new(BackupPlan { folder: folder.path().to_owned(), every: Duration::from_secs(86_400), keep: 1 });
    schedule.run_if_due(club.server.gateway()).await.unwrap().unwrap();
    let election = club.enrolled(motion(), 1).await;
    election.publish().await.unwrap();
    let due = async {
        loop {
            match schedule.run_if_due(club.server.gateway()).await {
                Some(made) => break made.unwrap(),
                None => tokio::time::sleep(Duration::from_millis(50)).await, // poll interval
            }
        }
    };
    let made = tokio::time::timeout(PATIENCE, due).await.expect("a backup follows the publication");

    let store = &club.server.gateway().backend().store;
    let (key, _) = store.list("trustee", KeyClass::Account, "key:", None, 1).await.unwrap().remove(0);
    store.delete(key, Condition::Any).await.unwrap();
    assert!(election.open_now().await.unwrap_err().has_code("server_key_missing"));
    let file = std::fs::read_dir(folder.path()).unwrap().next().unwrap().unwrap().path();
    assert_eq!(restore(store.as_ref(), &file, made.genesis, Options::default()).await.unwrap().restored, 1);
    election.open_now().await.unwrap();
    club.vote(&election.invitations().await.unwrap(), mostly_yes).await;
    assert_eq!(election.close().await.unwrap().shown.election.phase, Phase::Tallied);
    club.stop().await;
}

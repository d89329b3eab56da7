//! Ties that the rules leave to a person.

use serde_json::{Value, json};
use voting_client::office::{Election, WaitsFor};
use voting_client::{Choice, Client, Draft, MeetingDraft, Question, VoteDraft};
use voting_core::count::bylaws::{Bylaws, TieStep};
use voting_core::{ElectionId, Phase};

use crate::support::Gateway;

const BY: &str = "The chair, by casting vote";
const MEMBERS: [&str; 2] = ["ann@example.org", "ben@example.org"];

fn question(title: &str) -> Question {
    let mut rules = Bylaws::default();
    rules.ties = vec![TieStep::Person];
    Question::choose_one(title, ["Ada", "Bob", "Cyd"]).rules(&rules)
}

/// Opens an election in which one voter chooses Ada in each of its questions, and the other Bob.
async fn tied(gateway: &Gateway, token: &str, draft: Draft, questions: usize) -> Election {
    let election = Client::new(gateway.url("")).unwrap().with_token(token.to_owned()).office().create(draft).await.unwrap();
    election.enrol(MEMBERS).await.unwrap();
    election.open().await.unwrap();
    for (link, option) in election.invitations().await.unwrap().iter().zip(["Ada", "Bob"]) {
        let voter = Client::new(gateway.url("")).unwrap().with_link(link).await.unwrap();
        voter.cast((0..questions).map(|_| Choice::one(option))).await.unwrap();
    }
    election
}

async fn awaits_for_strangers(gateway: &Gateway, id: ElectionId) -> Value {
    gateway.get(&format!("/elections/{id}"), None).await.1["awaits"].clone()
}

async fn winners(election: &Election) -> Vec<String> {
    election.verdicts().await.unwrap().iter().flat_map(|question| question.winner_names()).collect()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_count_waits_for_each_tie_and_then_ends_as_closing_had_asked() {
    let gateway = Gateway::start().await;
    let token = gateway.login("admin").await;
    let draft = Draft::new("Board").open_ballots().question(question("Chair")).question(question("Treasurer"));
    let election = tied(&gateway, &token, draft, 2).await;
    assert_eq!(election.tie().await.unwrap(), None, "voting is still open");

    assert_eq!(election.close().await.unwrap().waits_for, Some(WaitsFor::Tie));
    assert_eq!(awaits_for_strangers(&gateway, election.id()).await, Value::Null, "they may not see the result yet");
    assert_eq!(gateway.get("/today", Some(&token)).await.1["needs"][0]["kind"], "decide-tie");
    let first = election.tie().await.unwrap().unwrap();
    let names: Vec<_> = first.among.iter().map(|tied| tied.name.as_str()).collect();
    assert_eq!((first.title.as_str(), first.places, names), ("Chair", 1, vec!["Ada", "Bob"]));
    let (_, in_german) = gateway.get(&format!("/elections/{}/tie?language=de", election.id()), Some(&token)).await;
    assert!(first.stake.is_some() && in_german["tie"]["stake"].as_str() != first.stake.as_deref(), "{in_german}");
    for picked in [vec![2], vec![0, 1], vec![]] {
        assert!(election.decide_tie(&first.decide(picked, BY)).await.unwrap_err().has_code("no_such_tie"));
    }
    assert!(election.decide_tie(&first.decide(vec![1], " ")).await.unwrap_err().has_code("invalid_reason"));

    for _ in 0..2 {
        assert_eq!(election.decide_tie(&first.decide(vec![1], BY)).await.unwrap().waits_for, Some(WaitsFor::Tie));
    }
    assert!(election.decide_tie(&first.decide(vec![0], BY)).await.unwrap_err().has_code("no_such_tie"), "it is decided");
    let second = election.tie().await.unwrap().unwrap();
    assert_eq!(election.decide_tie(&second.decide(vec![0], BY)).await.unwrap().shown.election.phase, Phase::Published);
    assert_eq!(winners(&election).await, ["Bob", "Ada"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_held_result_shows_its_tie_only_to_organisers_and_stays_held() {
    let gateway = Gateway::start().await;
    let token = gateway.login("admin").await;
    let election = tied(&gateway, &token, Draft::new("Board").secret_ballots().question(question("Chair")), 1).await;
    assert_eq!(election.close().await.unwrap().waits_for, Some(WaitsFor::Tie));
    assert_eq!(awaits_for_strangers(&gateway, election.id()).await, Value::Null);
    assert_eq!(gateway.get(&format!("/elections/{}/tie", election.id()), None).await.0, 401);

    let tie = election.tie().await.unwrap().unwrap();
    assert_eq!(election.decide_tie(&tie.decide(vec![1], BY)).await.unwrap().waits_for, Some(WaitsFor::Review));
    assert_eq!(gateway.get(&format!("/elections/{}/results", election.id()), None).await.1["code"], json!("results_hidden"));
    election.publish_result().await.unwrap();
    assert_eq!(winners(&election).await, ["Bob"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_chair_decides_the_tie_of_a_meetings_vote() {
    let gateway = Gateway::start().await;
    let office = Client::new(gateway.url("")).unwrap().with_token(gateway.login("admin").await).office();
    let meeting = office.convene(MeetingDraft::new("Autumn")).await.unwrap();
    meeting.roll().enrol(MEMBERS).await.unwrap();
    meeting.open_full().await.unwrap();
    let mut members = Vec::new();
    for link in meeting.roll().invitations().await.unwrap() {
        let member = Client::new(gateway.url("")).unwrap().with_link(&link).await.unwrap();
        member.check_in_full().await.unwrap();
        members.push(member);
    }
    let vote = meeting.ask(VoteDraft::new(question("Chair")).by_name()).await.unwrap();
    for (member, option) in members.iter().zip(["Ada", "Bob"]) {
        member.in_vote(vote.id()).cast([Choice::one(option)]).await.unwrap();
    }
    assert_eq!(vote.close_full().await.unwrap().phase, "closed");

    let count = vote.election();
    let tie = count.tie().await.unwrap().unwrap();
    assert_eq!(count.decide_tie(&tie.decide(vec![0], BY)).await.unwrap().shown.election.phase, Phase::Published);
    assert_eq!(vote.show_full().await.unwrap().phase, "published");
}

//! Ties that the rules leave to a person.

use serde_json::{Value, json};
use voting_client::api::{AskedFor, OpenTieModel};
use voting_client::office::{Election, Member, WaitsFor};
use voting_client::{Choice, CountMethodId, Draft, MeetingDraft, Question, ResultVisibility, VoteDraft};
use voting_core::count::bylaws::{Bylaws, NamedSeats, TieStep};
use voting_core::{ElectionId, Phase};

use crate::support::Gateway;

const BY: &str = "The chair, by casting vote";
const MEMBERS: [&str; 2] = ["ann@example.org", "ben@example.org"];

fn left_to_a_person() -> Bylaws {
    let mut rules = Bylaws::default();
    rules.ties = vec![TieStep::Person];
    rules
}

fn question(title: &str) -> Question {
    Question::choose_one(title, ["Ada", "Bob", "Cyd"]).rules(&left_to_a_person())
}

fn draft_of(question: Question) -> Draft {
    Draft::new("Autumn").open_ballots().question(question)
}

/// Closes an election with one voter for each of these weights and choices, and returns it with its tie.
async fn closed(gateway: &Gateway, token: &str, draft: Draft, ballots: &[(&str, Choice)]) -> (Election, OpenTieModel) {
    let election = gateway.office(token).create(draft).await.unwrap();
    let label = |number: usize| format!("member{number}@example.org");
    let members: Vec<_> =
        ballots.iter().enumerate().map(|(number, (weight, _))| Member::new(label(number)).with_weight(weight)).collect();
    election.enrol(members).await.unwrap();
    election.open().await.unwrap();
    for (number, (_, choice)) in ballots.iter().enumerate() {
        gateway.voter(&election, &label(number)).await.cast([choice.clone()]).await.unwrap();
    }
    assert_eq!(election.close().await.unwrap().waits_for, Some(WaitsFor::Tie));
    let tie = election.tie().await.unwrap().unwrap();
    (election, tie)
}

fn one_vote_each(names: &[&str]) -> Vec<(&'static str, Choice)> {
    names.iter().map(|name| ("1", Choice::one(*name))).collect()
}

fn figures(tie: &OpenTieModel) -> Vec<(&str, &str)> {
    tie.among.iter().map(|tied| (tied.name.as_str(), tied.figure.as_deref().unwrap_or("hidden"))).collect()
}

/// Opens an election in which one voter chooses Ada in each of its questions, and the other Bob.
async fn tied(gateway: &Gateway, token: &str, draft: Draft, questions: usize) -> Election {
    let election = gateway.office(token).create(draft).await.unwrap();
    election.enrol(MEMBERS).await.unwrap();
    election.open().await.unwrap();
    for (voter, option) in gateway.voters(&election, MEMBERS.len()).await.iter().zip(["Ada", "Bob"]) {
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
    let (gateway, token) = Gateway::with_admin().await;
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
    let (gateway, token) = Gateway::with_admin().await;
    let election = tied(&gateway, &token, Draft::new("Board").secret_ballots().question(question("Chair")), 1).await;
    assert_eq!(election.close().await.unwrap().waits_for, Some(WaitsFor::Tie));
    assert_eq!(awaits_for_strangers(&gateway, election.id()).await, Value::Null);
    assert_eq!(gateway.get(&format!("/elections/{}/tie", election.id()), None).await.0, 401);

    let tie = election.tie().await.unwrap().unwrap();
    assert_eq!(figures(&tie), [("Ada", "1 vote"), ("Bob", "1 vote")], "they will review the same figures");
    assert_eq!(election.decide_tie(&tie.decide(vec![1], BY)).await.unwrap().waits_for, Some(WaitsFor::Review));
    assert_eq!(gateway.get(&format!("/elections/{}/results", election.id()), None).await.1["code"], json!("results_hidden"));
    election.publish_result().await.unwrap();
    assert_eq!(winners(&election).await, ["Bob"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_chair_decides_the_tie_of_a_meetings_vote() {
    let gateway = Gateway::start().await;
    let office = gateway.office(gateway.login("admin").await);
    let meeting = office.convene(MeetingDraft::new("Autumn")).await.unwrap();
    meeting.roll().enrol(MEMBERS).await.unwrap();
    meeting.open_full().await.unwrap();
    let members = gateway.voters(&meeting.roll(), MEMBERS.len()).await;
    for member in &members {
        member.check_in_full().await.unwrap();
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

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_last_tie_of_a_ranked_count_shows_its_figures_and_asks_who_wins() {
    let (gateway, token) = Gateway::with_admin().await;
    let question = Question::ranking("Chair", ["Ada", "Bob", "Cyd"]).rules(&left_to_a_person());
    let ballots = [("16", Choice::ranked(["Ada"])), ("12.5", Choice::ranked(["Bob"])), ("3.5", Choice::ranked(["Cyd", "Bob"]))];
    let (election, tie) = closed(&gateway, &token, draft_of(question), &ballots).await;
    assert_eq!(figures(&tie), [("Ada", "16 votes"), ("Bob", "16 votes")]);
    assert_eq!(tie.ask_for, Some(AskedFor::Winner));
    assert_eq!(tie.leads_to(&[0]), Some("This elects Bob."));
    assert_eq!(tie.leads_to(&[1]), Some("This elects Ada."));
    election.decide_tie(&tie.decide(vec![1], BY)).await.unwrap();
    assert_eq!(winners(&election).await, ["Ada"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_earlier_exclusion_does_not_ask_who_wins() {
    let (gateway, token) = Gateway::with_admin().await;
    let question = Question::ranking("Chair", ["Ada", "Bob", "Cyd"]).rules(&left_to_a_person());
    let ballots = [("4", Choice::ranked(["Ada"])), ("2.5", Choice::ranked(["Bob"])), ("2.5", Choice::ranked(["Cyd", "Bob"]))];
    let (election, tie) = closed(&gateway, &token, draft_of(question), &ballots).await;
    assert_eq!(figures(&tie), [("Bob", "2.5 votes"), ("Cyd", "2.5 votes")]);
    assert_eq!(tie.ask_for, None);
    assert_eq!(tie.leads_to(&[1]), Some("This elects Ada."));
    assert_eq!(tie.leads_to(&[2]), Some("This elects Bob."));
    let (_, in_german) = gateway.get(&format!("/elections/{}/tie?language=de", election.id()), Some(&token)).await;
    assert_eq!(in_german["tie"]["among"][0]["figure"], "2,5 Stimmen");
    assert_eq!(in_german["tie"]["choices"][0], json!({"picked": [1], "leads_to": "Damit gewählt: Ada."}));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn people_on_one_list_are_tied_for_its_only_seat() {
    let (gateway, token) = Gateway::with_admin().await;
    let people = [("Ada", "Red"), ("Bob", "Red"), ("Cyd", "Blue")].map(|(name, list)| json!({"name": name, "list": list}));
    let rules =
        json!({"ties": ["person"], "ballot": "people", "method": "dhondt", "lists": {"order": "votes"}, "candidates": people});
    let rules: Bylaws = serde_json::from_value(rules).unwrap();
    let question = Question::choose_any("Council", ["Ada", "Bob", "Cyd"]).rules(&rules);
    let (election, tie) = closed(&gateway, &token, draft_of(question), &one_vote_each(&["Ada", "Ada", "Bob", "Bob", "Cyd"])).await;
    assert_eq!(figures(&tie), [("Ada", "2 votes"), ("Bob", "2 votes")]);
    let bob = tie.among[1].index;
    assert_eq!(tie.leads_to(&[bob]), Some("This elects Bob."));
    election.decide_tie(&tie.decide(vec![bob], BY)).await.unwrap();
    assert_eq!(winners(&election).await, ["Bob"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_tie_for_which_list_gives_way_names_who_loses_the_seat() {
    let (gateway, token) = Gateway::with_admin().await;
    let people = [("Al", "Red", "m"), ("Ann", "Red", "f"), ("Bob", "Blue", "m"), ("Bea", "Blue", "f")];
    let people = people.map(|(name, list, sex)| json!({"name": name, "list": list, "sex": sex}));
    let limits = json!([{"label": "sex", "value": "f", "at_least": 1}]);
    let rules = json!({"ties": ["person"], "lists": {"label": "list"}, "limits": limits, "candidates": people});
    let rules: Bylaws = serde_json::from_value(rules).unwrap();
    let question = Question::new("Council", CountMethodId::Dhondt, ["Red", "Blue"]).seats(2).rules(&rules);
    let (election, tie) = closed(&gateway, &token, draft_of(question), &one_vote_each(&["Red", "Blue", "Red", "Blue"])).await;
    assert_eq!(figures(&tie), [("Red", "2 votes"), ("Blue", "2 votes")]);
    assert_eq!(tie.ask_for, Some(AskedFor::GivingWay));
    // The two seats are equally strong, so they may come in either order.
    let leads_to = tie.leads_to(&[1]).unwrap().replace("Bea and Al", "Al and Bea");
    assert_eq!(leads_to, "This elects Al and Bea. Bob loses the seat because of a required minimum.");
    election.decide_tie(&tie.decide(vec![1], BY)).await.unwrap();
    let mut elected = winners(&election).await;
    elected.sort();
    assert_eq!(elected, ["Al", "Bea"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_choice_names_seats_substitutes_and_the_next_tie() {
    let (gateway, token) = Gateway::with_admin().await;
    let mut rules = left_to_a_person();
    rules.named_seats = vec![NamedSeats::new("Chair", 1), NamedSeats::new("Deputy", 1)];
    let question = Question::choose_any("Board", ["Ada", "Bob", "Cyd"]).seats(2).rules(&rules);
    let (_, tie) = closed(&gateway, &token, draft_of(question), &one_vote_each(&["Ada", "Bob"])).await;
    assert_eq!(tie.leads_to(&[1]), Some("Bob gets the seat “Chair”. Ada gets the seat “Deputy”."));

    let mut rules = left_to_a_person();
    rules.substitutes = 1;
    let question = Question::choose_one("Chair", ["Ada", "Bob", "Cyd"]).rules(&rules);
    let (election, tie) = closed(&gateway, &token, draft_of(question), &one_vote_each(&["Ada", "Bob", "Cyd"])).await;
    assert_eq!(tie.leads_to(&[0]), Some("This elects Ada. Another tie follows."));
    election.decide_tie(&tie.decide(vec![0], BY)).await.unwrap();
    assert_eq!(election.tie().await.unwrap().unwrap().leads_to(&[2]), Some("Cyd becomes substitute number 1."));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_choice_says_what_becomes_of_a_motion_and_which_seats_stay_vacant() {
    let (gateway, token) = Gateway::with_admin().await;
    let motion = Question::motion("Buy a boat").rules(&left_to_a_person());
    let (_, tie) = closed(&gateway, &token, draft_of(motion), &one_vote_each(&["For", "Against"])).await;
    assert_eq!(tie.leads_to(&[0]), Some("This carries the motion."));
    assert_eq!(tie.leads_to(&[1]), Some("This rejects the motion."));

    let question = Question::choose_one("Chair", ["Ada", "None of the above"]).rules(&left_to_a_person());
    let (_, tie) = closed(&gateway, &token, draft_of(question), &one_vote_each(&["Ada", "None of the above"])).await;
    assert_eq!(tie.leads_to(&[1]), Some("One seat stays vacant."));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_choice_among_too_many_to_list_is_counted_on_request() {
    let (gateway, token) = Gateway::with_admin().await;
    let names = ["Ada", "Bob", "Cyd", "Dan", "Eve", "Fay", "Gus"];
    let question = Question::choose_any("Board", names).seats(3).rules(&left_to_a_person());
    let (election, tie) = closed(&gateway, &token, draft_of(question), &one_vote_each(&names)).await;
    assert_eq!(tie.choices, None, "there are 35");
    assert_eq!(election.tie_leads_to(&tie, &[0, 3, 6]).await.unwrap().unwrap(), "This elects Ada, Dan and Gus.");
    assert!(election.tie_leads_to(&tie, &[0, 0, 6]).await.unwrap_err().has_code("no_such_tie"));
    let (_, refused) = gateway.get(&format!("/elections/{}/tie?picked=Ada", election.id()), Some(&token)).await;
    assert_eq!(refused["code"], "invalid_request");
    assert_eq!(election.tie().await.unwrap(), Some(tie), "asking decides nothing");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_organiser_who_may_not_see_the_result_decides_without_figures() {
    let (gateway, token) = Gateway::with_admin().await;
    let draft = draft_of(question("Chair")).results(ResultVisibility::Voters);
    let (_, tie) = closed(&gateway, &token, draft, &one_vote_each(&["Ada", "Bob"])).await;
    assert_eq!(figures(&tie), [("Ada", "hidden"), ("Bob", "hidden")]);
    assert_eq!(tie.leads_to(&[1]), Some("This elects Bob."));
}

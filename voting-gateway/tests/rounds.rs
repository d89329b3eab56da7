//! A question has one outcome over all its rounds, and limits and *one office* hold across them.

use reqwest::Method;
use serde_json::{Value, json};
use voting_client::office::Election;

use crate::own_rules::{Synod, marks, open_ballots, options};
use crate::own_rules_mixed::{Session, get, path_of, post};

fn office(title: &str, names: &[&str], is_exclusive: bool) -> Value {
    let mut contest = json!({"title": title, "method": "plurality", "options": options(names), "ties": "fail"});
    if is_exclusive {
        contest["rules"] = json!({"one_office": true});
    }
    contest
}

fn officers() -> Value {
    json!([office("Chair", &["Ada", "Bob"], false), office("Treasurer", &["Ada", "Cyd", "Dan"], true)])
}

/// Holds an election in which members 1, 2 and so on mark these cells in each question. Returns its path.
async fn counted(synod: &Synod, contests: &Value, ballots: &[&[&[u16]]]) -> String {
    let election = synod.open(open_ballots(contests)).await;
    vote_and_close(synod, &election, ballots).await;
    format!("/elections/{}", election.id())
}

async fn vote_and_close(synod: &Synod, election: &Election, ballots: &[&[&[u16]]]) {
    synod.vote(election, ballots.iter().map(|ballot| ballot.iter().map(|cells| marks(cells)).collect())).await;
    synod.close(election).await;
}

async fn run_off(synod: &Synod, earlier: &str, contest: u16) -> Election {
    let draft = post(synod, &format!("{earlier}/run-off"), json!({"contest": contest, "keep": "all"})).await;
    synod.office.election(draft["id"].as_str().unwrap().parse().unwrap())
}

/// Returns each choice of the first offer, with its names.
async fn choices(synod: &Synod, path: &str) -> Value {
    let offer = get(synod, &format!("{path}/run-off")).await["contests"][0].take();
    let choices = offer["choices"].as_array().unwrap().iter();
    Value::Object(choices.map(|choice| (choice["keep"].as_str().unwrap().to_owned(), choice["options"].clone())).collect())
}

async fn refusal(synod: &Synod, path: &str, body: Value) -> String {
    let (status, problem) = synod.ask(Method::POST, path, body).await;
    assert!(status >= 400, "{path}: {problem}");
    problem["detail"].as_str().unwrap().to_owned()
}

/// Returns the verdict, the winners, and the kind and the status of each round.
fn told(outcome: &Value) -> String {
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let winners: Vec<String> = outcome["winners"].as_array().unwrap().iter().map(|winner| text(&winner["name"])).collect();
    let round = |round: &Value| format!("{} {}", text(&round["kind"]), text(&round["status"]));
    let rounds: Vec<String> = outcome["rounds"].as_array().unwrap().iter().map(round).collect();
    format!("{} [{}]: {}", text(&outcome["verdict"]), winners.join(", "), rounds.join(", "))
}

async fn meeting(synod: &Synod, questions: &[Value]) -> Session {
    let new = json!({"title": "Synod", "secrecy": "open", "rules": {"casting_vote": true}});
    Session::open(synod, new, questions, &[1, 2, 3, 4]).await
}

async fn outcome_of(synod: &Synod, session: &Session, item: usize) -> Value {
    get(synod, &session.path).await["agenda"][item]["outcomes"][0].take()
}

async fn repeat(synod: &Synod, session: &Session, vote: &str) -> String {
    let next = post(synod, &format!("{}/votes/{vote}/repeat", session.path), json!({"keep": "all"})).await;
    next["id"].as_str().unwrap().to_owned()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_winner_of_one_run_off_cannot_win_another_office() {
    let synod = Synod::start().await;
    let first = counted(&synod, &officers(), &[&[&[0], &[0]], &[&[1], &[1]]]).await;
    let chair = run_off(&synod, &first, 0).await;
    let early = run_off(&synod, &first, 1).await;
    chair.open().await.unwrap();
    assert!(early.open().await.unwrap_err().to_string().contains("Ada also stands in the run-off for `Chair`"));
    vote_and_close(&synod, &chair, &[&[&[0]]]).await;
    assert!(early.open().await.unwrap_err().to_string().contains("Ada has been elected to `Chair`"));

    synod.ok(Method::DELETE, &format!("/elections/{}", early.id()), Value::Null).await;
    let offer = get(&synod, &format!("{first}/run-off")).await["contests"][1].take();
    assert_eq!(offer["barred"], json!([{"name": "Ada", "reason": "other-office"}]));
    let second = run_off(&synod, &first, 1).await;
    second.open().await.unwrap();
    vote_and_close(&synod, &second, &[&[&[0]], &[&[1]]]).await;
    let second = format!("/elections/{}", second.id());
    assert_eq!(choices(&synod, &second).await["all"], json!(["Cyd", "Dan"]));
    let third = run_off(&synod, &second, 0).await;
    third.open().await.unwrap();
    vote_and_close(&synod, &third, &[&[&[0]]]).await;

    let outcomes = get(&synod, &format!("{first}/results")).await["outcomes"].take();
    assert_eq!(told(&outcomes[0]), "elected [Ada]: ballot stands, run-off stands");
    assert_eq!(told(&outcomes[1]), "elected [Cyd]: ballot stands, run-off stands, run-off stands");
    assert_eq!(told(&get(&synod, &format!("{second}/results")).await["outcomes"][0]), told(&outcomes[1]));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_outcome_shows_neither_a_draft_nor_an_unpublished_run_off() {
    let synod = Synod::start().await;
    let first = counted(&synod, &json!([office("Chair", &["Ada", "Bob"], false)]), &[&[&[0]], &[&[1]]]).await;
    let outcome = async || synod.gateway.get(&format!("{first}/results"), None).await.1["outcomes"][0].take();
    let second = run_off(&synod, &first, 0).await;
    assert_eq!(told(&outcome().await), "nobody []: ballot stands");
    second.open().await.unwrap();
    synod.vote(&second, [vec![marks(&[0])]]).await;
    let closed = post(&synod, &format!("/elections/{}/close", second.id()), json!({"publish": false})).await;
    assert_eq!(told(&outcome().await), "undecided []: ballot stands, run-off held");
    post(&synod, &format!("{}/publish-result", path_of(&closed)), json!({})).await;
    assert_eq!(told(&outcome().await), "elected [Ada]: ballot stands, run-off stands");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_public_run_off_tells_nothing_of_a_round_that_is_for_members_only() {
    let synod = Synod::start().await;
    let mut new = open_ballots(&json!([office("Chair", &["Ada", "Bob"], false)]));
    new["members_only"] = json!(true);
    let first = synod.open(new).await;
    vote_and_close(&synod, &first, &[&[&[0]], &[&[1]]]).await;
    let second = run_off(&synod, &format!("/elections/{}", first.id()), 0).await;
    synod.ok(Method::PUT, &format!("/elections/{}/visibility", second.id()), json!({"members_only": false})).await;
    second.open().await.unwrap();
    vote_and_close(&synod, &second, &[&[&[0]]]).await;
    let (_, result) = synod.gateway.get(&format!("/elections/{}/results", second.id()), None).await;
    assert_eq!(told(&result["outcomes"][0]), "elected [Ada]: ballot stands");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_run_off_keeps_those_with_the_highest_share_of_yes() {
    let synod = Synod::start().await;
    let rules = json!({"ballot": "yes-no-by-share", "ties": ["fail"]});
    let contests = json!([{"title": "Fellow", "options": options(&["Ada", "Bob", "Cyd", "Dan"]), "rules": rules}]);
    let few: &[&[u16]] = &[&[0, 1, 6, 7]];
    let many: &[&[u16]] = &[&[2, 3]];
    let path = counted(&synod, &contests, &[few, few, many, many, many]).await;
    let leaders = json!(["Ada", "Bob"]);
    assert_eq!(
        choices(&synod, &path).await,
        json!({"all": ["Ada", "Bob", "Cyd", "Dan"], "drop-last": leaders, "top-two": leaders})
    );
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_run_off_for_a_reserved_seat_keeps_the_only_woman() {
    let synod = Synod::start().await;
    let names = ["Alan", "Bob", "Cyril", "Diana", "Emil"];
    let candidates = names.map(|name| json!({"name": name, "sex": if name == "Diana" { "f" } else { "m" }}));
    for if_too_few in ["lapse", "vacant"] {
        let limit = json!({"label": "sex", "value": "f", "at_least": 1, "if_too_few": if_too_few});
        let rules = json!({"method": "approval", "seats": 2, "limits": [limit], "candidates": candidates});
        let contests = json!([{"title": "Board", "options": options(&names), "majority": "simple", "rules": rules}]);
        let path = counted(&synod, &contests, &[&[&[0, 1]], &[&[0, 1]], &[&[0, 2]], &[&[0, 2]], &[&[3]]]).await;
        assert_eq!(choices(&synod, &path).await["top-two"], json!(["Bob", "Cyril", "Diana"]), "{if_too_few}");
    }
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_repeat_supersedes_the_rounds_that_it_puts_again() {
    let synod = Synod::start().await;
    let board =
        json!({"title": "Board", "method": "plurality", "options": options(&["Ada", "Bob", "Cyd"]), "seats": 2, "ties": "fail"});
    let session = meeting(&synod, &[board, json!({"title": "Boat", "motion": true})]).await;
    let first = &session.votes[0];
    session.hold(&synod, first, &[0, 0, 1, 2]).await;
    let broken = repeat(&synod, &session, first).await;
    assert_eq!(told(&outcome_of(&synod, &session, 0).await), "elected [Ada]: ballot stands, run-off pending");
    post(&synod, &format!("{}/votes/{broken}/cancel", session.path), json!({"reason": "The network failed"})).await;
    session.hold(&synod, &repeat(&synod, &session, &broken).await, &[0]).await;
    assert_eq!(told(&outcome_of(&synod, &session, 0).await), "elected [Ada, Bob]: ballot stands, run-off cancelled, repeat stands");
    assert_eq!(get(&synod, &format!("/elections/{first}/run-off")).await["contests"], json!([]), "both seats are filled");
    session.hold(&synod, &repeat(&synod, &session, first).await, &[2, 2, 0]).await;
    let rounds = "ballot superseded, run-off cancelled, repeat superseded, repeat stands";
    assert_eq!(told(&outcome_of(&synod, &session, 0).await), format!("elected [Cyd, Ada]: {rounds}"));

    let boat = &session.votes[1];
    session.hold(&synod, boat, &[0, 1]).await;
    let tied = outcome_of(&synod, &session, 1).await;
    assert_eq!(told(&tied), "undecided []: ballot stands");
    assert_eq!(tied["awaits"], "casting-vote");
    session.hold(&synod, &repeat(&synod, &session, boat).await, &[0, 0, 1]).await;
    assert_eq!(told(&outcome_of(&synod, &session, 1).await), "carried []: ballot superseded, repeat stands");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_casting_vote_gives_an_office_until_it_is_taken_back() {
    let synod = Synod::start().await;
    let session = meeting(&synod, &[office("Chair of the meeting", &["Ada", "Bob"], false)]).await;
    let path = &session.path;
    // Only a later question has `one_office`, so this office bars nobody.
    session.hold(&synod, &session.votes[0], &[0]).await;
    let vote = post(&synod, &format!("{path}/votes"), json!({"title": "Officers", "contests": officers(), "when": "now"})).await;
    let vote = vote["id"].as_str().unwrap();
    for (member, option) in [(1, 0), (2, 1)] {
        synod.cast(vote, member, vec![marks(&[option]); 2]).await;
    }
    post(&synod, &format!("{path}/votes/{vote}/close"), json!({})).await;
    let for_ada = |contest: u16| json!({"subject": vote, "contest": contest, "by": "casting-vote", "elected": ["Ada"]});
    let decided = post(&synod, &format!("{path}/decisions"), for_ada(0)).await;
    assert_eq!(told(&outcome_of(&synod, &session, 1).await), "elected [Ada]: ballot stands, casting-vote stands");
    assert!(refusal(&synod, &format!("{path}/decisions"), for_ada(1)).await.contains("already elected to `Chair`"));
    let offers = get(&synod, &format!("/elections/{vote}/run-off")).await["contests"].take();
    assert_eq!(offers.as_array().unwrap().len(), 1, "{offers}");
    assert_eq!(offers[0]["choices"][0]["options"], json!(["Cyd", "Dan"]));

    post(&synod, &format!("{path}/decisions/{}/retract", decided["number"]), json!({"reason": "Wrong name"})).await;
    assert_eq!(told(&outcome_of(&synod, &session, 1).await), "undecided []: ballot stands, casting-vote cancelled");
    post(&synod, &format!("{path}/decisions"), for_ada(1)).await;
    assert_eq!(choices(&synod, &format!("/elections/{vote}")).await["all"], json!(["Bob"]));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn one_office_holds_across_the_votes_of_a_meeting() {
    let synod = Synod::start().await;
    let questions = [
        office("Chair", &["Ada", "Bob"], false),
        office("Treasurer", &["Ada", "Bob", "Cyd"], true),
        office("Auditor", &["Ada", "Bob"], true),
        office("Delegate", &["Ada", "Bob"], false),
    ];
    let session = meeting(&synod, &questions).await;
    let step = |vote: usize, step: &str| format!("{}/votes/{}/{step}", session.path, session.votes[vote]);
    session.hold(&synod, &session.votes[0], &[0]).await;
    let warned = get(&synod, &step(1, "differences?step=open")).await["differences"].take();
    assert_eq!(warned, json!(["Ada has been elected to “Chair”, and is left out of this vote."]));
    let by_hands = json!({"subject": session.votes[1], "by": "hands", "elected": ["Ada"]});
    assert!(refusal(&synod, &format!("{}/decisions", session.path), by_hands).await.contains("already elected to `Chair`"));
    let called = post(&synod, &step(1, "open"), json!({})).await;
    assert_eq!(called["withdrawals"][0]["name"], "Ada");
    assert_eq!(called["withdrawals"][0]["reason"], "Already elected to “Chair”");
    session.hold(&synod, &session.votes[1], &[1]).await;
    assert!(refusal(&synod, &step(2, "open"), json!({})).await.contains("too few candidates would be left"));
    assert_eq!(post(&synod, &step(3, "open"), json!({})).await.get("withdrawals"), None, "its rules allow a second office");
    post(&synod, &step(3, "close"), json!({})).await;

    let again = post(&synod, &step(0, "repeat"), json!({"keep": "all"})).await;
    assert_eq!(again["withdrawals"][0]["name"], "Bob", "the treasurer cannot become chair either");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_held_result_shows_nowhere_and_keeps_the_next_office_waiting() {
    let synod = Synod::start().await;
    let questions = [office("Chair", &["Ada", "Bob"], false), office("Treasurer", &["Ada", "Cyd"], true)];
    let session = Session::open(&synod, json!({"title": "Synod", "secrecy": "secret"}), &questions, &[]).await;
    let step = |vote: usize, step: &str| format!("{}/votes/{}/{step}", session.path, session.votes[vote]);
    let roll = synod.office.meeting(session.path.trim_start_matches("/meetings/").parse().unwrap()).roll();
    let mut members = Vec::new();
    // So few that the figures are held.
    for member in 1..=2 {
        let voter = synod.voter(&roll, member).await;
        voter.check_in_full().await.unwrap();
        members.push(voter);
    }
    post(&synod, &step(0, "open"), json!({})).await;
    for member in &members {
        member.in_vote(session.votes[0].parse().unwrap()).cast([voting_client::Choice::one("Ada")]).await.unwrap();
    }
    assert_eq!(post(&synod, &step(0, "close"), json!({})).await["held"], true);
    assert_eq!(told(&outcome_of(&synod, &session, 0).await), "undecided []: ballot held");
    assert!(refusal(&synod, &step(1, "open"), json!({})).await.contains("Ada also stands for `Chair`"));

    post(&synod, &step(0, "announce"), json!({})).await;
    let announced = outcome_of(&synod, &session, 0).await;
    assert_eq!(told(&announced), "elected [Ada]: ballot stands");
    assert_eq!(announced["rounds"][0].get("counted"), None);
    assert_eq!(post(&synod, &step(1, "open"), json!({})).await["withdrawals"][0]["name"], "Ada");
    synod.gateway.stop().await;
}

//! A question has one outcome over all its rounds, and limits and *one office* hold across them.

use reqwest::Method;
use serde_json::{Value, json};
use voting_client::office::Election;
use voting_core::ballot::Selection;
use voting_core::ranking::Ranking;

use crate::minutes::pdf_text;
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
    assert!(early.open().await.unwrap_err().to_string().contains("Ada also stands in the vote for `Chair`"));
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
    assert_eq!(warned.as_array().unwrap().len(), 1);
    assert_eq!(warned[0]["message"], "Ada has been elected to “Chair”, and is left out of this vote.");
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

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_seat_that_the_casting_vote_leaves_open_has_a_run_off() {
    let synod = Synod::start().await;
    let terms = json!([{"name": "Long", "seats": 1}, {"name": "Short", "seats": 1}]);
    let rules = json!({"one_office": true, "named_seats": terms, "ties": ["fail"]});
    let names = options(&["Ada", "Eve", "Bob", "Cyd", "Dan"]);
    let board = json!({"title": "Board", "method": "approval", "seats": 2, "options": names, "rules": rules});
    let session = meeting(&synod, &[office("Chair", &["Ada", "Fay"], false), office("Clerk", &["Eve", "Fay"], false), board]).await;
    let decisions = format!("{}/decisions", session.path);
    let board = &session.votes[2];
    session.hold(&synod, board, &[0, 1, 2]).await;
    session.hold(&synod, &session.votes[0], &[0]).await;
    session.hold(&synod, &session.votes[1], &[0]).await;
    let decided = post(&synod, &decisions, json!({"subject": board, "by": "casting-vote", "elected": ["Bob"]})).await;

    let offer = get(&synod, &format!("/elections/{board}/run-off")).await["contests"][0].take();
    assert_eq!((&offer["seats"], &offer["choices"][0]["options"]), (&json!(1), &json!(["Cyd", "Dan"])));
    let tied = repeat(&synod, &session, board).await;
    session.hold(&synod, &tied, &[0, 1]).await;
    session.hold(&synod, &repeat(&synod, &session, &tied).await, &[1]).await;
    let outcome = outcome_of(&synod, &session, 2).await;
    assert_eq!(told(&outcome), "elected [Bob, Dan]: ballot stands, casting-vote stands, run-off superseded, repeat stands");
    assert_eq!((&outcome["winners"][0]["seat"], &outcome["winners"][1]["seat"]), (&json!("Long"), &json!("Short")));

    let retract = format!("{decisions}/{}/retract", decided["number"]);
    assert!(refusal(&synod, &retract, json!({"reason": "Wrong name"})).await.contains("a run-off has been called"));
    let again = format!("{}/votes/{board}/repeat", session.path);
    assert!(refusal(&synod, &again, json!({"keep": "all"})).await.contains("the casting vote has decided"));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vote_is_asked_again_once_its_run_offs_have_filled_the_seats() {
    let synod = Synod::start().await;
    let session = meeting(&synod, &[office("Chair", &["Ada", "Bob", "Cyd"], false)]).await;
    let first = &session.votes[0];
    let route = format!("{}/votes/{first}/repeat", session.path);
    session.hold(&synod, first, &[0, 1]).await;
    let second = post(&synod, &route, json!({"keep": "top-two"})).await["id"].take();
    session.hold(&synod, second.as_str().unwrap(), &[0, 1]).await;
    assert!(refusal(&synod, &route, json!({"keep": "all"})).await.contains("`Chair (round 2)` has left a seat open"));
    session.hold(&synod, &repeat(&synod, &session, second.as_str().unwrap()).await, &[0]).await;

    assert_eq!(get(&synod, &format!("/elections/{first}/run-off")).await["contests"], json!([]));
    for late in [json!({"keep": "top-two"}), json!({"keep": "all", "contest": 0})] {
        assert!(refusal(&synod, &route, late).await.contains("has been put again since"));
    }
    session.hold(&synod, &repeat(&synod, &session, first).await, &[2]).await;
    let rounds = "ballot superseded, run-off superseded, repeat superseded, repeat stands";
    assert_eq!(told(&outcome_of(&synod, &session, 0).await), format!("elected [Cyd]: {rounds}"));
    assert!(refusal(&synod, &route, json!({"keep": "all"})).await.contains("has been repeated already"));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_motion_on_a_sole_candidate_is_no_way_round_one_office() {
    let synod = Synod::start().await;
    let questions =
        [office("Chair", &["Ada"], false), office("Clerk", &["Bob"], false), office("Treasurer", &["Ada", "Bob", "Cyd"], true)];
    let session = meeting(&synod, &questions).await;
    let step = |vote: usize, step: &str| format!("{}/votes/{}/{step}", session.path, session.votes[vote]);
    for vote in [0, 1] {
        post(&synod, &step(vote, "for-against"), json!({})).await;
    }
    session.hold(&synod, &session.votes[0], &[0]).await;
    let decisions = format!("{}/decisions", session.path);
    let treasurer = |name: &str| json!({"subject": session.votes[2], "by": "hands", "elected": [name]});
    let carried = "`Chair: Ada` was put as a motion";
    assert!(refusal(&synod, &step(2, "open"), json!({})).await.contains(carried));
    assert!(refusal(&synod, &decisions, treasurer("Ada")).await.contains(carried));

    post(&synod, &decisions, treasurer("Bob")).await;
    let second = "giving Bob a second office beside `Treasurer`";
    assert!(refusal(&synod, &step(1, "open"), json!({})).await.contains(second));
    assert!(refusal(&synod, &decisions, json!({"subject": session.votes[1], "by": "unopposed"})).await.contains(second));

    let contests = [json!({"title": "Host: Eve", "motion": true}), office("Cook", &["Eve", "Fay"], true)];
    let both = json!({"title": "Dinner", "contests": contests, "when": "now"});
    assert!(refusal(&synod, &format!("{}/votes", session.path), both).await.contains("cannot keep Eve from winning `Cook`"));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_rival_who_holds_another_office_leaves_a_candidate_unopposed() {
    let synod = Synod::start().await;
    let session = meeting(&synod, &[office("Chair", &["Ada", "Bob"], false), office("Treasurer", &["Ada", "Cyd"], true)]).await;
    session.hold(&synod, &session.votes[0], &[0]).await;
    let rules = get(&synod, &format!("/elections/{}/rules", session.votes[1])).await["contests"][0]["rules"].to_string();
    assert!(rules.contains("an earlier vote of this meeting") && !rules.contains("on the ballot"), "{rules}");
    assert_eq!(get(&synod, &session.path).await["agenda"][1]["unopposed"], json!(["Cyd"]));
    let unopposed = json!({"subject": session.votes[1], "by": "unopposed"});
    let decided = post(&synod, &format!("{}/decisions", session.path), unopposed).await;
    assert_eq!((&decided["elected"], decided.get("unchecked")), (&json!(["Cyd"]), None));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_result_mail_has_the_corrected_wording() {
    let synod = Synod::start().await;
    let session = meeting(&synod, &[json!({"title": "Boat", "motion": true, "text": "Buy a bote."})]).await;
    let correction = json!({"place": "question-text", "question": 0, "corrected": "Buy a boat."});
    post(&synod, &format!("/elections/{}/corrections", session.votes[0]), correction).await;
    session.hold(&synod, &session.votes[0], &[0]).await;
    let preview = format!("{}/mailings/preview", session.path.replace("meetings", "elections"));
    let mail = post(&synod, &preview, json!({"kind": "result"})).await["text"].to_string();
    assert!(mail.contains("Wording: Buy a boat."), "{mail}");
    synod.gateway.stop().await;
}

/// Withdraws the first option of a running vote, and cancels that vote by this route.
async fn withdraw_and_cancel(synod: &Synod, vote: &str, cancel: &str) {
    synod.withdraw_first(&format!("/elections/{vote}")).await;
    post(synod, cancel, json!({"reason": "The network failed"})).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn whoever_withdrew_from_a_cancelled_run_off_is_not_offered_again() {
    let synod = Synod::start().await;
    let first = counted(&synod, &json!([office("Chair", &["Ada", "Bob", "Cyd"], false)]), &[&[&[0]], &[&[1]]]).await;
    let broken = run_off(&synod, &first, 0).await;
    broken.open().await.unwrap();
    withdraw_and_cancel(&synod, &broken.id().to_string(), &format!("/elections/{}/cancel", broken.id())).await;
    assert_eq!(choices(&synod, &first).await["all"], json!(["Bob", "Cyd"]));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn hands_elect_nobody_who_withdrew_in_a_later_round() {
    let synod = Synod::start().await;
    let session = meeting(&synod, &[office("Chair", &["Ada", "Bob", "Cyd"], false)]).await;
    let first = &session.votes[0];
    let step = |vote: &str, step: &str| format!("{}/votes/{vote}/{step}", session.path);
    post(&synod, &step(first, "open"), json!({})).await;
    post(&synod, &step(first, "cancel"), json!({"reason": "The network failed"})).await;
    let second = repeat(&synod, &session, first).await;
    withdraw_and_cancel(&synod, &second, &step(&second, "cancel")).await;
    let for_ada = json!({"subject": first, "by": "hands", "elected": ["Ada"]});
    assert!(refusal(&synod, &format!("{}/decisions", session.path), for_ada).await.contains("choose from Bob and Cyd"));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_run_off_cannot_pass_for_that_of_a_question_with_the_same_title() {
    let synod = Synod::start().await;
    let session = meeting(&synod, &[]).await;
    let auditor = office("Auditor", &["Gus", "Hal"], false);
    let new = json!({"title": "Auditors", "contests": [auditor, auditor], "when": "now"});
    let vote = post(&synod, &format!("{}/votes", session.path), new).await["id"].take();
    let vote = vote.as_str().unwrap();
    for (member, option) in [(1, 0), (2, 1)] {
        synod.cast(vote, member, vec![marks(&[0]), marks(&[option])]).await;
    }
    post(&synod, &format!("{}/votes/{vote}/close", session.path), json!({})).await;
    let route = format!("{}/votes/{vote}/repeat", session.path);
    assert!(refusal(&synod, &route, json!({"keep": "all", "contest": 1})).await.contains("also called `Auditor`"));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_run_off_cannot_drop_a_limit() {
    let synod = Synod::start().await;
    let candidates = [("Ada", "Acme"), ("Bob", "Acme"), ("Cyd", "Acme"), ("Dan", "Bolt")];
    let candidates = candidates.map(|(name, firm)| json!({"name": name, "firm": firm}));
    let rules = json!({"limits": [{"label": "firm", "at_most": 2}], "candidates": candidates});
    let names = options(&["Ada", "Bob", "Cyd", "Dan"]);
    let board = json!({"title": "Board", "method": "approval", "seats": 3, "majority": "simple", "options": names, "rules": rules});
    let first = counted(&synod, &json!([board]), &[&[&[0, 1]], &[&[0, 2]], &[&[0, 3]]]).await;
    let second = run_off(&synod, &first, 0).await;
    let names = options(&["Bob", "Cyd", "Dan"]);
    let unlimited = json!([{"title": "Board", "method": "approval", "seats": 2, "options": names, "rules": {}}]);
    synod.ok(Method::PUT, &format!("/elections/{}", second.id()), open_ballots(&unlimited)).await;
    let refusal = second.open().await.unwrap_err().to_string();
    assert!(refusal.contains("limits its seats by `firm`"), "{refusal}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_minutes_give_no_pairwise_figures_for_an_option_that_dropped_out() {
    let synod = Synod::start().await;
    let condition = json!({"measure": "above-default", "needs": "at least 2/3", "only": ["Ada"]});
    let rules = json!({"default_option": "Further discussion", "conditions": [condition]});
    let names = options(&["Ada", "Bob", "Further discussion"]);
    let leader = json!({"title": "Leader", "method": "schulze", "by_head": true, "options": names, "rules": rules});
    let election = synod.open(open_ballots(&json!([leader]))).await;
    let rankings = [[0, 1, 2], [0, 1, 2], [0, 1, 2], [1, 2, 0], [1, 2, 0]];
    synod.vote(&election, rankings.map(|ranking| vec![Selection::Ranking(Ranking::strict(ranking))])).await;
    synod.close(&election).await;
    let minutes = pdf_text(&synod.gateway, &format!("/elections/{}/minutes.pdf", election.id()), Some(&synod.admin)).await;
    assert!(minutes.contains("Bob 2 1 – 5 – Elected") && minutes.contains("Ada 3 – – – – Too little support"), "{minutes}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_default_option_that_wins_has_no_named_seat() {
    let synod = Synod::start().await;
    let condition = json!({"measure": "above-default", "needs": "more than 1/2"});
    let terms = json!([{"name": "long term", "seats": 1}]);
    let rules = json!({"default_option": "Further discussion", "conditions": [condition], "named_seats": terms});
    let leader =
        json!({"title": "Leader", "method": "schulze", "options": options(&["Ada", "Further discussion"]), "rules": rules});
    let election = synod.open(open_ballots(&json!([leader]))).await;
    synod.vote(&election, [vec![Selection::Ranking(Ranking::strict([1, 0]))]]).await;
    synod.close(&election).await;
    let result = get(&synod, &format!("/elections/{}/results", election.id())).await;
    let won = &result["accounts"][0]["options"][0];
    assert_eq!((&won["name"], won.get("seat")), (&json!("Further discussion"), None));
    assert_eq!(result["outcomes"][0]["winners"][0].get("seat"), None);
    synod.gateway.stop().await;
}

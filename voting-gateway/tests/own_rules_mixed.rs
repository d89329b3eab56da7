//! An organisation's own rules where they meet the other features: secrecy, paper, run-offs, copies, meetings and minutes.

use reqwest::Method;
use serde_json::{Value, json};
use voting_client::Choice;
use voting_client::office::Election;

use crate::minutes::pdf_text;
use crate::own_rules::{HOUSES, Synod, by_houses, marks, one_from_acme, open_ballots, options, people};

pub(crate) async fn get(synod: &Synod, path: &str) -> Value {
    synod.ok(Method::GET, path, Value::Null).await
}

pub(crate) async fn post(synod: &Synod, path: &str, body: Value) -> Value {
    synod.ok(Method::POST, path, body).await
}

pub(crate) fn path_of(shown: &Value) -> String {
    format!("/elections/{}", shown["id"].as_str().unwrap())
}

/// A meeting of the synod whose agenda has been announced.
pub(crate) struct Session {
    pub(crate) path: String,
    roll: Election,
    /// The id of each vote.
    pub(crate) votes: Vec<String>,
}

impl Session {
    /// Opens a meeting with a vote on each of these questions, and checks these members in.
    pub(crate) async fn open(synod: &Synod, new: Value, questions: &[Value], members: &[u64]) -> Self {
        let id = post(synod, "/meetings", new).await["id"].as_str().unwrap().to_owned();
        let (path, roll) = (format!("/meetings/{id}"), synod.office.meeting(id.parse().unwrap()).roll());
        roll.fill_roll(&voting_api::RollSource::members([])).await.unwrap();
        let mut votes = Vec::new();
        for question in questions {
            let vote = post(synod, &format!("{path}/votes"), json!({"contests": [question], "when": "later"})).await;
            votes.push(vote["id"].as_str().unwrap().to_owned());
        }
        for route in ["announce", "open"] {
            post(synod, &format!("{path}/{route}"), json!({})).await;
        }
        let session = Self { path, roll, votes };
        for member in members {
            session.check_in(synod, *member).await;
        }
        session
    }

    async fn check_in(&self, synod: &Synod, member: u64) {
        synod.certify(&self.roll, member).await;
        post(synod, &format!("{}/check-in", self.path), json!({"label": member.to_string()})).await;
    }

    /// Holds a vote by name, in which members 1, 2 and so on mark these options.
    pub(crate) async fn hold(&self, synod: &Synod, vote: &str, options: &[u16]) {
        post(synod, &format!("{}/votes/{vote}/open", self.path), json!({})).await;
        for (member, option) in (1..).zip(options) {
            synod.cast(vote, member, vec![marks(&[*option])]).await;
        }
        post(synod, &format!("{}/votes/{vote}/close", self.path), json!({})).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_group_of_two_is_named_before_a_secret_vote_and_holds_its_figures_back() {
    let synod = Synod::start().await;
    let new = json!({"title": "Synod", "secrecy": "secret"});
    let session = Session::open(&synod, new, &[by_houses(&HOUSES[..1])], &[]).await;
    let (path, vote) = (&session.path, &session.votes[0]);
    let mut members = Vec::new();
    for member in [1, 2, 4, 5, 7] {
        let voter = synod.voter(&session.roll, member).await;
        voter.check_in_full().await.unwrap();
        members.push(voter);
    }
    let bishops = json!([{"contest": 0, "within": ["Bishops"], "outside": [], "cause": "few", "people": 2}]);
    let warning = get(&synod, &format!("{path}/secrecy-warning?vote={vote}")).await;
    assert_eq!((&warning["groups"], warning.get("few")), (&bishops, None));
    let on_roll = get(&synod, &format!("/elections/{vote}/audiences")).await["at_risk"].take();
    assert_eq!((&on_roll[0]["outside"], &on_roll[0]["people"]), (&json!(["Bishops"]), &json!(6)));

    post(&synod, &format!("{path}/votes/{vote}/open"), json!({})).await;
    for (member, answer) in members.iter().zip(["For", "For", "Against", "For", "Against"]) {
        member.in_vote(vote.parse().unwrap()).cast([Choice::one(answer)]).await.unwrap();
    }
    assert_eq!(post(&synod, &format!("{path}/votes/{vote}/close"), json!({})).await["held"], true);
    assert_eq!(get(&synod, &format!("/elections/{vote}")).await["discloses"], json!({"alike": [], "groups": bishops}));
    post(&synod, &format!("{path}/votes/{vote}/announce"), json!({})).await;
    let (_, rules) = synod.gateway.get(&format!("/elections/{vote}/rules"), None).await;
    assert!(rules["contests"][0]["explanations"].as_array().is_none_or(Vec::is_empty), "{rules}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_question_that_one_voter_of_a_group_leaves_without_a_result_says_so() {
    let synod = Synod::start().await;
    let mut new = json!({"title": "Synod", "timing": "officer", "contests": [by_houses(&HOUSES[..1])]});
    new["sealing"] = json!(voting_api::NewSealing::server_alone());
    new["sealing"]["min_ballots"] = json!(2);
    let election = synod.open(new).await;
    for member in [1, 4, 5] {
        synod.voter(&election, member).await.cast([Choice::one("For")]).await.unwrap();
    }
    assert!(synod.close(&election).await[0].is_withheld_for_group());
    let minutes = pdf_text(&synod.gateway, &format!("/elections/{}/minutes.pdf", election.id()), Some(&synod.admin)).await;
    assert!(minutes.contains("The rules count groups of voters separately") && !minutes.contains("So few voted"), "{minutes}");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_run_off_has_the_groups_and_the_sitting_winner_and_the_minutes_have_the_rules() {
    let synod = Synod::start().await;
    let mut board = by_houses(&HOUSES[..1]);
    let mut rules = one_from_acme();
    rules["conditions"] = board["rules"]["conditions"].take();
    rules["named_seats"] = json!([{"name": "Long term", "seats": 1}, {"name": "Short term", "seats": 1}]);
    rules["candidates"].as_array_mut().unwrap().push(json!({"name": "Cyd", "employer": "Bolt"}));
    (board["title"], board["motion"], board["options"], board["rules"]) = (json!("Board"), json!(false), people(), rules);
    let election = synod.open(open_ballots(&json!([board]))).await;
    synod.vote(&election, [&[0, 1][..], &[0, 2], &[0]].map(|cells| vec![marks(cells)])).await;
    assert_eq!(synod.close(&election).await[0].winner_names(), ["Ada"]);

    let path = format!("/elections/{}", election.id());
    let minutes = pdf_text(&synod.gateway, &format!("{path}/minutes.pdf"), None).await;
    assert!(["Ada (Long term)", "Bishops", "employer"].iter().all(|words| minutes.contains(words)), "{minutes}");

    let offer = get(&synod, &format!("{path}/run-off")).await["contests"][0].take();
    assert_eq!((&offer["seats"], &offer["choices"][0]["options"]), (&json!(1), &json!(["Cyd"])), "Bob is from Acme too");
    let run_off = post(&synod, &format!("{path}/run-off"), json!({"contest": 0, "keep": "all"})).await;
    let rules = &run_off["contests"][0]["rules"];
    assert_eq!((&rules["limits"][0]["held"], &rules["named_seats"][0]["name"]), (&json!({"Acme": 1}), &json!("Short term")));
    assert_eq!(get(&synod, &format!("{}/audiences", path_of(&run_off))).await["groups"][0]["voters"], 3);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replacement_keeps_striking_and_the_labels_of_a_corrected_name() {
    let synod = Synod::start().await;
    let mut new = open_ballots(&json!([{"title": "Board", "options": people(), "rules": one_from_acme()}, by_houses(&HOUSES)]));
    new["striking"] = json!(true);
    let election = synod.open(new).await;
    let path = format!("/elections/{}", election.id());
    post(&synod, &format!("{path}/corrections"), json!({"place": "option", "question": 0, "option": 0, "corrected": "Adah"})).await;
    let copy = post(&synod, &format!("{path}/replacement"), json!({"reason": "Wrong dates"})).await;
    let copy = get(&synod, &path_of(&copy)).await;
    assert_eq!(copy["contests"][0]["rules"]["candidates"][0], json!({"name": "Adah", "employer": "Acme"}));
    assert_eq!((&copy["striking"], copy["contests"][1]["groups"].as_array().unwrap().len()), (&json!(true), 3));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_chair_is_told_of_a_votes_own_quorum_and_cannot_set_its_rules_aside() {
    let synod = Synod::start().await;
    let motion = |title: &str, rules: Value| json!({"title": title, "motion": true, "rules": rules});
    let questions = [
        motion("Sale", json!({"conditions": [{"measure": "attendance", "needs": "1/3"}]})),
        motion("Loan", json!({"conditions": [{"measure": "votes", "needs": 3}]})),
        by_houses(&HOUSES[1..2]),
    ];
    let new = json!({"title": "Synod", "secrecy": "open", "rules": {"casting_vote": true}});
    let session = Session::open(&synod, new, &questions, &[1, 2]).await;
    let (path, sale, loan) = (&session.path, &session.votes[0], &session.votes[1]);
    let missed = async || get(&synod, path).await["votes"][0]["missed_quorum"].take();
    assert_eq!(missed().await, json!({"contest": 0, "by_weight": false, "needed": 3, "attending": 2}));
    let refusal =
        async |route: &str, body: Value| synod.ask(Method::POST, &format!("{path}/{route}"), body).await.1["detail"].to_string();
    assert!(refusal("decisions", json!({"subject": sale, "by": "unopposed"})).await.contains("too few members attend"));
    session.check_in(&synod, 3).await;
    assert_eq!(missed().await, Value::Null);
    assert!(get(&synod, &format!("/elections/{sale}/rules")).await.to_string().contains("absent"));
    assert!(refusal(&format!("votes/{loan}/by-head"), json!({})).await.contains("counted by weight"));

    let casting = |vote: &str| json!({"subject": vote, "by": "casting-vote", "outcome": "carried"});
    session.hold(&synod, loan, &[0, 1]).await;
    assert!(refusal("decisions", casting(loan)).await.contains("no tie that one more vote would decide"));
    session.hold(&synod, sale, &[0, 1]).await;
    post(&synod, &format!("{path}/decisions"), casting(sale)).await;

    let copy = post(&synod, &format!("{path}/copy"), json!({"title": "Next synod"})).await;
    let groups = get(&synod, &format!("/meetings/{}/audiences", copy["id"].as_str().unwrap())).await;
    assert_eq!(groups["audiences"][0]["name"], "Clergy");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn tellers_figures_of_yes_and_no_are_checked_like_any_others() {
    let synod = Synod::start().await;
    let mut new = open_ballots(&json!([{"title": "Fellows", "options": options(&["Ada"]), "rules": {"ballot": "yes-no"}}]));
    new["paper"] = json!("paper-wins");
    let path = format!("/elections/{}", synod.open(new).await.id());
    post(&synod, &format!("{path}/paper/mark"), json!({"labels": ["1", "9"]})).await;
    post(&synod, &format!("{path}/close"), json!({})).await;
    post(&synod, &format!("{path}/paper/settle"), json!({"marked": 2})).await;
    let enter = async |valid: u64, votes: [u64; 2]| {
        let figures = json!({"valid": valid, "blank": 0, "invalid": 0, "votes": votes});
        synod.ask(Method::PUT, &format!("{path}/paper/figures/0"), figures).await
    };
    let (_, by_heads) = enter(2, [1, 1]).await;
    assert!(by_heads["detail"].as_str().unwrap().contains("count each ballot with all its votes"), "{by_heads}");
    assert_eq!(enter(21, [20, 1]).await.0, 200);
    synod.gateway.stop().await;
}

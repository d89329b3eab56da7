//! Majorities, motions, re-opened nominations and the rule for paper, from the request to the result.

use reqwest::Method;
use serde_json::{Value, json};
use voting_api::{BallotNotes, NewQuestion};
use voting_client::{Choice, Draft, Question};
use voting_core::election::{Phase, Precedence};
use voting_core::entry::{Act, PaperMark, PaperStep};

use crate::audiences::Club;
use crate::support::{Gateway, expect_status, key_of, new_election};

fn with_contests(contests: &Value) -> Value {
    let mut new = new_election();
    new.as_object_mut().unwrap().remove("candidates");
    new["contests"] = contests.clone();
    new
}

fn share(numerator: u16, denominator: u16, comparison: &str) -> Value {
    json!({"numerator": numerator, "denominator": denominator, "comparison": comparison, "base": "cast"})
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_election_that_needs_nothing_new_keeps_its_format_and_its_json() {
    let (gateway, admin) = Gateway::with_admin().await;
    let contest = json!({
        "title": "Chair", "method": "plurality", "options": [{"name": "Ada"}, {"name": "Bob"}],
        "required_majority": share(4, 6, "at-least"), "motion": false, "text": "", "attachments": [], "by_head": false,
        "presentations": [{"option": 0}], "audience": {"groups": [], "except": []},
    });
    let (status, shown) = gateway.post("/elections", Some(&admin), with_contests(&json!([contest]))).await;
    assert_eq!((status, &shown["contests"][0]["thresholds"]["majority"]), (201, &json!("two-thirds")), "{shown}");
    assert!(NewQuestion::FIELDS.iter().all(|field| shown["contests"][0].get(field).is_none()) && shown.get("paper").is_none());
    let (_, secrecy) = gateway.get(&format!("/elections/{}/secrecy", shown["id"].as_str().unwrap()), Some(&admin)).await;
    assert_eq!(secrecy["format"], 1);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn questions_survive_other_changes_of_a_draft_and_can_be_sent_back() {
    let (gateway, admin) = Gateway::with_admin().await;
    let options = json!([{"name": "Ada"}, {"name": "Bob"}, {"name": "Nobody"}]);
    let mut new = with_contests(&json!([
        {"title": "Amend", "motion": true, "text": "Section 4\nis deleted.", "required_majority": share(75, 100, "at-least")},
        {"title": "Chair", "method": "instant-runoff", "options": options, "reopen": 2, "tie_order": ["Nobody", "Bob", "Ada"],
         "by_head": true, "audience": {"except": ["Alice@Example.com"]}},
    ]));
    (new["paper"], new["secrecy"]) = (json!("first-wins"), json!("sealed"));
    new["sealing"] = json!({"trustees": [{"name": "Ann"}, {"name": "Ben", "key": key_of(2).public()}]});
    let created = expect_status(201, gateway.post("/elections", Some(&admin), new.clone()).await);
    let (motion, chair) = (&created["contests"][0], &created["contests"][1]);
    assert_eq!((&motion["required_majority"], &motion["options"][1]["name"]), (&share(3, 4, "at-least"), &json!("Against")));
    assert_eq!((&chair["reopen"], &chair["options"][0]["name"]), (&json!(0), &json!("Nobody")), "it follows the tie order");
    assert_eq!(chair["audience"], json!({"name": "All voters, with exceptions", "voters": 0, "weight": 0}));

    let path = format!("/elections/{}", created["id"].as_str().unwrap());
    let put = async |below: &str, body: Value| {
        let (status, answer) = gateway.ask(Method::PUT, &format!("{path}{below}"), Some(&admin), Some(body)).await;
        assert_eq!(status, 200, "{below}: {answer}");
        let (_, shown) = gateway.get(&path, Some(&admin)).await;
        assert_eq!((&shown["contests"], &shown["paper"]), (&created["contests"], &json!("first-wins")), "{below}");
        shown
    };
    put("/secrecy", json!({})).await;
    put("/secrecy", json!({"short_ceremony": true})).await;
    let code = created["sealing"]["trustees"][0]["link"].as_str().unwrap().split_once('#').unwrap().1;
    let shown = put("/trustees/key", json!({"code": code, "key": key_of(1).public()})).await;

    new["sealing"]["trustees"][0]["key"] = json!(key_of(1).public());
    new["contests"] = shown["contests"].clone();
    for contest in new["contests"].as_array_mut().unwrap().iter_mut().map(|contest| contest.as_object_mut().unwrap()) {
        let Some(Value::Object(thresholds)) = contest.remove("thresholds") else { panic!("no thresholds") };
        contest.extend(thresholds);
    }
    let (_, listed) = gateway.get(&format!("{path}/audiences"), Some(&admin)).await;
    let audience = &listed["contests"][0];
    assert_eq!((&audience["contest"], &audience["except"]), (&json!(1), &json!(["alice@example.com"])));
    new["contests"][1]["audience"] = json!({"name": audience["name"], "groups": audience["groups"], "except": audience["except"]});
    assert_eq!(put("", new).await["context"], shown["context"]);
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn impossible_questions_are_refused_with_their_field() {
    let (gateway, admin) = Gateway::with_admin().await;
    for (field, more) in [
        ("required_majority", json!({"required_majority": share(5, 4, "at-least")})),
        ("required_majority", json!({"required_majority": share(3, 4, "at-least"), "majority": "simple"})),
        ("tie_order", json!({"motion": true, "tie_order": ["No", "Yes"]})),
        ("options", json!({"motion": true, "options": [{"name": "No"}, {"name": "Move"}]})),
        ("reopen", json!({"reopen": 2})),
        ("text", json!({"text": "x".repeat(20_001)})),
        ("attachments", json!({"attachments": [{"name": "Draft", "sha256": "no hash", "bytes": 1}]})),
        ("audience", json!({"audience": {"name": "Youth"}})),
    ] {
        let mut contest = json!({"title": "Move?", "method": "plurality", "options": [{"name": "Yes"}, {"name": "No"}]});
        contest.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        let (_, problem) = gateway.post("/elections", Some(&admin), with_contests(&json!([contest]))).await;
        let detail = problem["detail"].as_str().unwrap_or_default();
        assert!(problem["code"] == "invalid_definition" && detail.contains("contests[0]") && detail.contains(field), "{problem}");
    }
    let misspelt = with_contests(&json!([{"title": "Move?", "motion": true, "by_heads": true}]));
    assert_eq!(gateway.post("/elections", Some(&admin), misspelt).await.1["code"], "unknown_field");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_motion_lists_yes_first_in_every_language() {
    let (gateway, admin) = Gateway::with_admin().await;
    let options = |names: [&str; 2]| names.map(|name| json!({"name": name}));
    let with_german = |names: [&str; 2]| {
        let mut new = with_contests(&json!([{"title": "Move?", "motion": true, "options": options(["No", "Yes"])}]));
        new["languages"] =
            json!({"original": "en", "translations": [{"language": "de", "contests": [{"options": options(names)}]}]});
        new
    };
    let (_, shown) = gateway.post("/elections", Some(&admin), with_german(["Nein", "Ja"])).await;
    assert_eq!(shown["contests"][0]["options"][0]["name"], "Yes", "{shown}");
    assert_eq!(shown["languages"]["translations"][0]["contests"][0]["options"][0]["name"], "Ja");
    let (_, problem) = gateway.post("/elections", Some(&admin), with_german(["Ja", "Nein"])).await;
    assert!(problem["detail"].as_str().unwrap().contains("`Nein` would count for the motion"), "{problem}");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_result_applies_and_names_each_questions_rule() {
    let club = Club::start().await;
    let motion = |majority: &str| Question::motion("Amend").required(majority.parse().unwrap()).by_head();
    let seat = Question::choose_one("Treasurer", ["Ada"]).reopen_nominations();
    let draft = Draft::new("Meeting").open_ballots().question(motion("3/4")).question(motion(">3/4")).question(seat);
    let election = club.filled(draft).await;
    election.open().await.unwrap();
    for (label, said) in [(1, "For"), (2, "For"), (3, "For"), (12, "Against"), (5, "")] {
        let choice = if said.is_empty() { Choice::Blank } else { Choice::one(said) };
        club.voter(&election, label).await.cast([choice.clone(), choice, Choice::one("Re-open nominations")]).await.unwrap();
    }
    election.close().await.unwrap();

    let result = club.result(&election).await;
    let [exact, more, seat] = [0, 1, 2].map(|contest| &result["contests"][contest]);
    assert_eq!((&exact["decision"], &more["decision"]), (&json!("elected"), &json!("no_majority")), "{result}");
    assert_eq!((&exact["required_majority"], &more["required_majority"]), (&share(3, 4, "at-least"), &share(3, 4, "more-than")));
    assert_eq!((&exact["motion"], &exact["by_head"], &exact["share_of"]), (&json!(true), &json!(true), &json!(4)));
    assert_eq!((&exact["roll"], &seat["roll"]), (&json!({"voters": 12, "weight": 12}), &json!({"voters": 12, "weight": 23})));
    assert_eq!((&seat["reopen"], &seat["options"][0]["id"], &seat["options"][0]["seats"]), (&json!(1), &json!("2-1"), &json!(1)));
    let reported = election.client().reported_result(election.id()).await.unwrap();
    assert_eq!(json!(reported)["contests"][1]["required_majority"], more["required_majority"]);
    election.result().await.unwrap();
    club.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_ballot_that_paper_has_replaced_says_so_everywhere() {
    let club = Club::start().await;
    let election =
        club.filled(Draft::new("Meeting").open_ballots().paper(Precedence::PaperWins).question(Question::motion("Amend"))).await;
    election.open().await.unwrap();
    let both_ways = club.voter(&election, 1).await;
    let replaced = both_ways.cast([Choice::one("For")]).await.unwrap();
    let counted = club.voter(&election, 2).await.cast([Choice::one("For")]).await.unwrap();
    let act = async |act| club.gateway.act(election.id(), act).await;
    let (pseudonym, _) = club.state(&election).voter_of_key(&replaced.ballot.ballot.voter).unwrap();
    act(Act::Paper(PaperStep::Mark { voters: vec![PaperMark { pseudonym, entitlement: 1 }] })).await;
    assert!(both_ways.booth().await.unwrap().is_on_paper());
    act(Act::Advance { to: Phase::Closed }).await;
    act(Act::Paper(PaperStep::Settle)).await;

    let (_, events) = club.gateway.get(&format!("/elections/{}/events?limit=1000", election.id()), None).await;
    for (vote, expected) in [(replaced, Some(true)), (counted, None)] {
        let hash = vote.hash();
        let event = events["events"].as_array().unwrap().iter().find(|event| event["ballot_hash"] == hash.to_string()).unwrap();
        let status = club.gateway.get(&format!("/ballots/{hash}"), None).await.1;
        let receipt = club.gateway.get(&format!("/ballots/{hash}/receipt"), None).await.1;
        for shown in [event.clone(), status, receipt] {
            assert_eq!(serde_json::from_value::<BallotNotes>(shown).unwrap().replaced_by_paper, expected);
        }
    }
    club.gateway.stop().await;
}

//! What the door and the chair need on the day: finding a member, handing out a code, adding somebody, and a sole candidate.

use serde_json::json;
use voting_api::{ForAgainst, NewMeeting, VoteTime};
use voting_client::office::{Meeting, MemberImport, VoteDraft, VoterList};
use voting_client::{Audience, Office, Question};
use voting_core::election::Majority;
use voting_gateway::Role;

use crate::organisers::{audit_log, someone};
use crate::support::{Gateway, expect_status, key_of};

const MEMBERS: &str = "Member no;Name\nm-1;Søren Bjørk\nm-2;Łucja Wałek\nm-3;Niamh O’Dea\nm-4;Jörg Müller\n";

async fn draft(office: &Office) -> Meeting {
    let new: NewMeeting = serde_json::from_value(json!({"title": "Annual meeting", "proxies": {"most_held": 1}})).unwrap();
    let meeting = office.create_meeting(&new).await.unwrap();
    meeting.roll().enrol_from_file(MEMBERS).await.unwrap();
    meeting
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_door_finds_a_member_hands_out_their_code_and_asks_to_add_another() {
    let gateway = Gateway::start().await;
    let (olga, admin) = (someone(&gateway, "olga", Role::Organiser).await, gateway.login("admin").await);
    let meeting = draft(&gateway.office(&olga)).await;
    let second = gateway.office(&admin);
    let (id, roll) = (meeting.id(), meeting.roll());
    second.members().import(&MemberImport::new(MEMBERS.to_owned())).await.unwrap();
    roll.register_keys(&[("offline".to_owned(), key_of(7).public())], |_| {}).await.unwrap();
    meeting.open_full().await.unwrap();

    let handed = roll.hand_out_link("m-4").await.unwrap();
    assert!(roll.invitations().await.unwrap().iter().any(|sent| sent.label == "m-4" && sent.code == handed.code));
    let session = expect_status(200, gateway.post("/auth/link", None, json!({"code": handed.code})).await);
    assert!(roll.hand_out_link("offline").await.unwrap_err().has_code("own_key"));
    assert!(roll.hand_out_link("m-9").await.unwrap_err().has_code("unknown_voter"));
    let log = audit_log(&gateway).await;
    let line = log.iter().find(|line| line["what"] == format!("POST /elections/{id}/links/hand-out")).unwrap();
    let about = line["about"].as_str().unwrap();
    assert!(line["who"].is_string() && about.starts_with("voter ") && !about.contains("m-4"), "{line}");

    let member = session["access_token"].as_str().unwrap();
    for (typed, name) in [("bjork", "Søren Bjørk"), ("walek", "Łucja Wałek"), ("o'dea", "Niamh O’Dea")] {
        for (path, token) in [
            (format!("/meetings/{id}/members?q={typed}"), olga.as_str()),
            (format!("/elections/{id}/voters?search={typed}"), olga.as_str()),
            (format!("/members?search={typed}"), olga.as_str()),
            (format!("/elections/{id}/holders?q={typed}"), member),
        ] {
            let found = gateway.get(&path, Some(token)).await.1.to_string();
            assert!(found.contains(name) && !found.contains("Müller"), "{path}: {found}");
        }
    }

    let asked = roll.request_late_voters(VoterList::of_one("17", "Lee, \"Bo\""), "Joined last week").await.unwrap();
    assert_eq!((asked.voters[0].label.as_str(), asked.voters[0].name.as_str()), ("17", "Lee, \"Bo\""));
    let waiting = roll.late_voters().await.unwrap().requests;
    assert_eq!((waiting[0].state.as_str(), waiting[0].may_agree), ("asked", false));
    second.election(id).agree_to_late_voters(asked.number).await.unwrap();
    assert_eq!(roll.hand_out_link("17").await.unwrap().name, "Lee, \"Bo\"");
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_sole_candidate_is_put_as_for_or_against() {
    let (gateway, admin) = Gateway::with_admin().await;
    let meeting = draft(&gateway.office(&admin)).await;
    let later = |question: Question| VoteDraft::new(question).by_name().when(VoteTime::Later);
    let treasurer = Question::choose_one("Treasurer", ["Ada"]).majority(Majority::TwoThirds).text("For two years");
    let alone = later(treasurer.audience(Audience::everyone().except(["m-1"]).named("Voting members")));
    assert_eq!(alone.sole_candidate(), Some("Ada"));
    assert_eq!(alone.clone().for_against(&ForAgainst::default()).sole_candidate(), None);

    let vote = meeting.ask(alone).await.unwrap();
    assert_eq!(vote.sole_candidate().await.unwrap().as_deref(), Some("Ada"));
    let shown = vote.for_against(&ForAgainst::new("Ja", "Nein")).await.unwrap();
    assert_eq!((shown.title.as_str(), shown.secret, shown.audience.as_deref()), ("Treasurer: Ada", false, Some("Voting members")));
    assert_eq!(vote.for_against(&ForAgainst::default()).await.unwrap(), shown, "a repetition changes nothing");
    let (_, election) = gateway.get(&format!("/elections/{}", vote.id()), Some(&admin)).await;
    let motion = &election["contests"][0];
    assert_eq!((&motion["motion"], &motion["options"][1]["name"]), (&json!(true), &json!("Nein")));
    assert_eq!((&motion["thresholds"]["majority"], &motion["text"]), (&json!("two-thirds"), &json!("For two years")));

    let contested = meeting.ask(later(Question::choose_one("Chair", ["Ada", "Bob"]))).await.unwrap();
    assert!(contested.for_against(&ForAgainst::default()).await.unwrap_err().has_code("out_of_order"));

    // The other questions of a vote stay exactly as they are.
    let options = json!([{"name": "Ada"}, {"name": "Bob"}, {"name": "Cyd"}]);
    let board = json!({"title": "Board", "method": "wigm-stv", "seats": 2, "options": options, "tie_order": ["Cyd", "Ada", "Bob"]});
    let contests =
        json!([board, {"title": "Auditor", "method": "plurality", "options": [{"name": "Dan", "description": "A banker"}]}]);
    let new = json!({"title": "Elections", "contests": contests, "secret": false, "when": "later"});
    let (_, both) = gateway.post(&format!("/meetings/{}/votes", meeting.id()), Some(&admin), new).await;
    let both = meeting.vote(both["id"].as_str().unwrap().parse().unwrap());
    let path = format!("/elections/{}", both.id());
    let (_, before) = gateway.get(&path, Some(&admin)).await;
    assert_eq!(both.for_against(&ForAgainst::default()).await.unwrap().title, "Elections");
    let (_, after) = gateway.get(&path, Some(&admin)).await;
    assert_eq!((&after["contests"][0], &after["contests"][1]["title"]), (&before["contests"][0], &json!("Auditor: Dan")));
    let (_, notice) = gateway.get(&format!("/meetings/{}/notice", meeting.id()), Some(&admin)).await;
    assert_eq!(notice["items"][2]["questions"][1]["candidates"], json!([{"name": "Dan", "description": "A banker"}]));
    gateway.stop().await;
}

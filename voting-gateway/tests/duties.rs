//! Helpers who only work the door or count paper ballots. `roles` tries every operation in their names.

use reqwest::Method;
use serde_json::{Value, json};
use voting_api::{FiguresModel, HelperDuty, PaperVoters};
use voting_client::office::Meeting;
use voting_client::{MeetingDraft, Question, VoteDraft};
use voting_core::election::{Precedence, ProxyRules};
use voting_gateway::Role;

use crate::organisers::{audit_log, someone};
use crate::support::{Gateway, live};
use crate::today::today;

const MEMBERS: [&str; 3] = ["ann@example.org", "ben@example.org", "cem@example.org"];

/// A meeting for members only, with proxies. Olga organises it, Dora works the door, and Theo is a teller.
pub(crate) struct Staffed {
    pub(crate) gateway: Gateway,
    pub(crate) meeting: Meeting,
    pub(crate) olga: String,
    pub(crate) dora: String,
    pub(crate) theo: String,
}

impl Staffed {
    /// The meeting is still a draft.
    pub(crate) async fn start() -> Self {
        let gateway = Gateway::start().await;
        let olga = someone(&gateway, "olga", Role::Organiser).await;
        let dora = someone(&gateway, "dora", Role::Organiser).await;
        let theo = someone(&gateway, "theo", Role::Organiser).await;
        let proxies = ProxyRules { most_held: 1, most_percent: None, is_either: false };
        let draft = MeetingDraft::new("Autumn").proxies(proxies).members_only();
        let meeting = gateway.office(&olga).convene(draft).await.unwrap();
        meeting.roll().enrol(MEMBERS).await.unwrap();
        for (email, duty) in [("dora@example.com", HelperDuty::Door), ("Theo@example.com", HelperDuty::Teller)] {
            meeting.roll().change_helpers_full(&[email.to_owned()], Some(duty), &[]).await.unwrap();
        }
        Self { gateway, meeting, olga, dora, theo }
    }

    async fn set(&self, helpers: Value) -> Value {
        let path = format!("/elections/{}/helpers", self.meeting.id());
        self.gateway.ask(Method::PUT, &path, Some(&self.olga), Some(helpers)).await.1
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_door_and_a_teller_do_their_jobs_and_see_no_held_result() {
    let Staffed { gateway, meeting, olga, dora, theo } = Staffed::start().await;
    let id = meeting.id();
    let door = gateway.office(&dora).meeting(id);
    assert!(door.attendance(None).await.unwrap_err().has_code("unknown_election"), "a duty begins with the announcement");
    meeting.open_full().await.unwrap();
    assert_eq!(today(&gateway, &dora).await, "meeting-in-session; ");

    let (_, shown) = gateway.get(&format!("/elections/{id}"), Some(&dora)).await;
    assert_eq!((&shown["duty"], &shown["managed"], &shown["eligible_voters"]), (&json!("door"), &json!(false), &json!([])));
    assert_eq!(gateway.get("/meetings", Some(&dora)).await.1["meetings"][0]["title"], "Autumn");
    assert!(door.check_in_full(MEMBERS[0]).await.unwrap().steps.is_empty());
    door.check_in_full(MEMBERS[1]).await.unwrap();
    door.roll().record_proxy_full(MEMBERS[2], Some(MEMBERS[0])).await.unwrap();
    for path in [format!("/meetings/{id}/members"), format!("/elections/{id}/proxies")] {
        let has_times = async |token: &str| gateway.get(&path, Some(token)).await.1.to_string().contains("_at\"");
        assert_eq!((has_times(&olga).await, has_times(&dora).await), (true, false), "times lead to pseudonyms: {path}");
    }
    assert_eq!(gateway.get(&format!("/meetings/{id}/members?format=csv"), Some(&dora)).await.1["code"], "outside_duty");
    let log = audit_log(&gateway).await;
    assert!(log.iter().any(|line| line["what"] == format!("POST /meetings/{id}/check-in") && line["who"].is_string()), "{log:?}");

    let vote = meeting.ask(VoteDraft::new(Question::motion("Raise the dues")).paper(Precedence::PaperWins)).await.unwrap();
    let mut socket = live::Client::hello(gateway.address, Some(&theo), json!({})).await;
    let followed = socket.follow(&format!("election:{}:status", vote.id())).await;
    assert!(followed["code"].is_null(), "{followed}");
    let teller = gateway.office(&theo).election(vote.id());
    let marked = PaperVoters::with_labels([MEMBERS[1].to_owned()]);
    assert!(teller.mark_paper(&marked).await.unwrap_err().has_code("outside_duty"));
    vote.election().mark_paper(&marked).await.unwrap();
    vote.close_full().await.unwrap();
    assert_eq!(today(&gateway, &theo).await, "; ", "a teller cannot begin before the list is final");
    vote.election().settle_paper_full(None).await.unwrap();
    assert_eq!(today(&gateway, &theo).await, "count-paper; ");
    let figures = FiguresModel { valid: 1, votes: Some(vec![1, 0]), ..FiguresModel::default() };
    teller.count_paper_full(0, &figures).await.unwrap();
    vote.election().count_paper_full(0, &figures).await.unwrap();
    assert_eq!(vote.close_full().await.unwrap().held, Some(true));
    assert_eq!(today(&gateway, &theo).await, "; ");
    for token in [&dora, &theo] {
        for path in [format!("/elections/{}/results", vote.id()), format!("/elections/{id}/bundle")] {
            assert_eq!(gateway.get(&path, Some(token)).await.1["code"], "results_hidden", "{path}");
        }
    }

    meeting.roll().change_helpers_full(&["dora@example.com".to_owned()], Some(HelperDuty::Teller), &[]).await.unwrap();
    for (token, has_counted) in [(&theo, true), (&dora, false)] {
        let (_, paper) = gateway.get(&format!("/elections/{}/paper", vote.id()), Some(token)).await;
        assert_eq!((&paper["contests"][0]["state"], paper["contests"][0]["agreed"].is_object()), (&json!("agreed"), has_counted));
    }

    meeting.roll().change_helpers(&[], &["dora@example.com".to_owned()]).await.unwrap();
    assert!(door.check_out_full(MEMBERS[0]).await.unwrap_err().has_code("unknown_election"));
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_limit_changes_only_when_it_is_named_and_is_refused_if_it_would_not_hold() {
    let staffed = Staffed::start().await;
    let Staffed { gateway, meeting, olga, theo, .. } = &staffed;
    let before = meeting.roll().team_full().await.unwrap();
    // A released client knows only `helpers`.
    let kept = staffed.set(json!({"helpers": []})).await;
    assert_eq!((&kept["door"][0]["name"], &kept["tellers"][0]["name"]), (&json!("dora"), &json!("theo")), "{kept}");
    let (_, copy) = gateway.post(&format!("/meetings/{}/copy", meeting.id()), Some(olga), json!({"title": "Spring"})).await;
    let next = copy["id"].as_str().unwrap();
    assert_eq!(gateway.get(&format!("/elections/{next}/helpers"), Some(olga)).await.1, kept);

    for wrong in [
        json!({"helpers": ["dora@example.com"], "door": ["dora@example.com"]}),
        json!({"helpers": [], "door": ["dora@example.com"], "tellers": ["dora@example.com"]}),
        json!({"helpers": [], "door": ["olga@example.com"]}),
    ] {
        assert_eq!(staffed.set(wrong.clone()).await["code"], "invalid_duty", "{wrong}");
    }
    let swapped = staffed.set(json!({"helpers": [], "door": ["theo@example.com"], "tellers": ["dora@example.com"]})).await;
    assert_ne!(swapped["version"], before.version);
    let promoted = staffed.set(json!({"helpers": ["dora@example.com"]})).await;
    assert_eq!((&promoted["helpers"][0]["name"], promoted.get("tellers")), (&json!("dora"), None), "{promoted}");

    let board = gateway.office(olga).election(gateway.announce(olga, |_| {}).await.parse().unwrap());
    let theos = ["theo@example.com".to_owned()];
    assert!(board.change_helpers_full(&theos, Some(HelperDuty::Door), &[]).await.unwrap_err().has_code("invalid_duty"));
    board.change_helpers_full(&theos, Some(HelperDuty::Teller), &[]).await.unwrap();
    let (_, listed) = gateway.get("/elections", Some(theo)).await;
    assert_eq!((&listed[0]["duty"], &listed[0]["managed"]), (&json!("teller"), &json!(false)), "{listed}");
    staffed.gateway.stop().await;
}

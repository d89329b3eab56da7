//! Secret votes that would show how members voted: the warning before them, and their figures being held afterwards.

use futures_util::future::try_join_all;
use reqwest::Method;
use serde_json::{Value, json};
use voting_api::{AnnouncedOutcome, NewMeeting, ProxyRulesModel, RunOffKeep, SecrecyWarning, VoteTime};
use voting_client::meeting::MeetingChanges;
use voting_client::office::{Meeting, MeetingVote, Member, VoteDraft, WaitsFor};
use voting_client::{Choice, Draft, Question, Voter};
use voting_core::count::RequiredMajority;
use voting_core::election::ProxyRules;

use crate::minutes::{assert_has, pdf_text};
use crate::support::mailing::until;
use crate::support::{Gateway, PATIENCE, live};

/// A meeting in session.
struct Hall {
    gateway: Gateway,
    token: String,
    meeting: Meeting,
    /// Its members, in the order of their weights.
    members: Vec<Voter>,
}

fn label(member: usize) -> String {
    format!("m{member:03}@example.org")
}

fn motion() -> Question {
    Question::motion("Expel the treasurer")
}

impl Hall {
    /// The first `present` members have checked in.
    async fn open(weights: &[u64], present: usize) -> Self {
        let (gateway, token) = Gateway::with_admin().await;
        let office = gateway.office(&token);
        let proxies = Some(ProxyRulesModel { most_held: 5, most_percent: None, either: None });
        let meeting =
            office.create_meeting(&NewMeeting { title: "Autumn".into(), proxies, ..NewMeeting::default() }).await.unwrap();
        let roll = weights.iter().enumerate().map(|(at, weight)| Member::new(label(at)).weighing(*weight));
        meeting.roll().enrol(roll).await.unwrap();
        meeting.open().await.unwrap();
        let members = gateway.voters(&meeting.roll(), 20).await;
        try_join_all(members.iter().take(present).map(Voter::check_in)).await.unwrap();
        Self { gateway, token, meeting, members }
    }

    /// The first members each cast all their ballots for one option. Then the chair closes the vote, and its phase is returned.
    async fn hold(&self, vote: &MeetingVote, choices: &[&str]) -> String {
        for (member, choice) in self.members.iter().zip(choices) {
            member.in_vote(vote.id()).cast_for_all([Choice::one(*choice)]).await.unwrap();
        }
        vote.close().await.unwrap().phase
    }

    async fn warning(&self, vote: &MeetingVote) -> SecrecyWarning {
        self.gateway.client().meeting_vote(self.meeting.id(), vote.id()).await.unwrap().warning.unwrap_or_default()
    }

    async fn status(&self, path: &str, token: Option<&str>) -> u16 {
        self.gateway.send(Method::GET, path, token, None).await.status().as_u16()
    }

    async fn discloses(&self, vote: &MeetingVote) -> Value {
        self.gateway.get(&format!("/elections/{}", vote.id()), Some(&self.token)).await.1["discloses"].clone()
    }

    async fn minutes(&self) -> String {
        pdf_text(&self.gateway, &format!("/elections/{}/minutes.pdf", self.meeting.id()), None).await
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_single_ballot_is_held_from_everybody_but_the_chair_until_one_press_publishes_it() {
    let hall = Hall::open(&[1; 4], 4).await;
    let (vote, meeting) = (hall.meeting.ask(motion()).await.unwrap(), hall.meeting.id());
    let id = vote.id();
    assert!(hall.warning(&vote).await.is_empty());
    assert_eq!(hall.hold(&vote, &["For"]).await, "tallied");
    assert_eq!(vote.close().await.unwrap().phase, "tallied", "closing again is no consent");
    assert_eq!((vote.show_full().await.unwrap().held, &hall.discloses(&vote).await["few"]), (Some(true), &json!(1)));

    let revealing = [
        format!("/elections/{id}/results"),
        format!("/elections/{id}/minutes.pdf"),
        format!("/elections/{id}/bundle"),
        format!("/elections/{meeting}/bundle"),
        format!("/board/{id}/tile/entries/000.p/1"),
    ];
    for path in &revealing {
        assert_eq!((hall.status(path, None).await, hall.status(path, Some(&hall.token)).await), (403, 200), "{path}");
    }
    let mut socket = live::Client::hello(hall.gateway.address, None, json!({})).await;
    assert_eq!(socket.follow(&format!("election:{id}:results")).await["code"], "results_hidden");
    let minutes = hall.minutes().await;
    assert!(minutes.contains("Its result has not been published") && !minutes.contains("carried"), "{minutes}");
    assert!(hall.meeting.roll().cancel("Never mind").await.unwrap_err().has_code("wrong_phase"));
    assert_eq!(hall.meeting.close().await.unwrap().phase, "closed");

    for _ in 0..2 {
        assert_eq!(vote.publish().await.unwrap().phase, "published");
    }
    for path in &revealing {
        assert_eq!(hall.status(path, None).await, 200, "{path}");
    }
    assert!(vote.announce_verdict().await.unwrap_err().has_code("wrong_phase"));
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_verdict_reaches_phones_and_minutes_without_figures_and_the_meeting_can_end() {
    let hall = Hall::open(&[1_001, 2_002, 4_004, 8_008], 4).await;
    let vote = hall.meeting.ask(motion()).await.unwrap();
    assert!(vote.announce_verdict().await.unwrap_err().has_code("wrong_phase"));
    assert_eq!(hall.hold(&vote, &["For", "Against", "Against", "For"]).await, "tallied");
    assert_eq!(hall.discloses(&vote).await["weights"], json!([0]));

    let phone = hall.gateway.client();
    let meeting = hall.meeting.id();
    let seen = phone.meeting(meeting).await.unwrap();
    let (woken, announced) = tokio::join!(phone.meeting_after(&seen, MeetingChanges::Votes), vote.announce_verdict());
    assert!(woken.unwrap().height > seen.height);
    let verdicts = phone.meeting_vote(meeting, vote.id()).await.unwrap().verdicts.unwrap();
    assert_eq!((verdicts[0].outcome, Some(&verdicts)), (AnnouncedOutcome::Carried, announced.unwrap().verdicts.as_ref()));
    assert_eq!(hall.status(&format!("/elections/{}/results", vote.id()), None).await, 403);
    let minutes = hall.minutes().await;
    assert_has(&minutes, &["The motion is carried.", "Only the outcome was announced."]);
    assert!(!["9,009", "6,006", "Result fingerprint:"].iter().any(|telling| minutes.contains(telling)), "{minutes}");

    // Who would stand in a run-off tells who came last.
    let chair = Question::choose_one("Chair", ["Ada", "Bob", "Cyd"]).required(RequiredMajority::SIMPLE);
    let election = hall.meeting.ask(chair).await.unwrap();
    assert_eq!(hall.hold(&election, &["Ada", "Bob"]).await, "tallied");
    assert!(election.repeat(RunOffKeep::TopTwo).await.unwrap_err().has_code("figures_held"));
    let verdict = election.announce_verdict().await.unwrap().verdicts.unwrap().remove(0);
    assert_eq!((verdict.outcome, verdict.winners[0].name.as_str()), (AnnouncedOutcome::Elected, "Bob"));
    let again = election.repeat(RunOffKeep::All).await.unwrap();
    assert_eq!(hall.hold(&again, &["Cyd"; 4]).await, "published", "a unanimous hall needs no extra step");

    assert_eq!(hall.meeting.close().await.unwrap().phase, "closed");
    assert!(hall.meeting.roll().erase().await.unwrap().erased_at.is_some());
    assert_eq!(phone.meeting_vote(meeting, vote.id()).await.unwrap().verdicts, Some(verdicts));
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_warning_is_about_those_who_are_there_and_counting_by_head_ends_it() {
    let present = [[50; 9].as_slice(), &[73; 5], &[91]].concat();
    let hall = Hall::open(&[present.as_slice(), &[50; 31], &[73; 35], &[91; 39]].concat(), present.len()).await;
    assert_eq!(hall.gateway.client().election(hall.meeting.id()).await.unwrap().notes.weights_may_reveal, None, "the roll is safe");
    let planned = hall.meeting.ask(VoteDraft::new(motion()).when(VoteTime::Later)).await.unwrap();
    let before = planned.warning_before_call().await.unwrap();
    assert!(before.weights && before.by_head_helps);
    assert_eq!(planned.count_by_head().await.unwrap().id(), planned.id());
    assert!(planned.warning_before_call().await.unwrap().is_empty());
    for (query, warns) in [("", true), ("?by_head=true", false)] {
        let path = format!("/meetings/{}/secrecy-warning{query}", hall.meeting.id());
        assert_eq!(hall.gateway.get(&path, Some(&hall.token)).await.1["weights"], warns);
    }

    let vote = hall.meeting.ask(motion()).await.unwrap();
    assert_eq!(hall.warning(&vote).await, before);
    assert_eq!(hall.gateway.client().election(vote.id()).await.unwrap().notes.weights_may_reveal, Some(true));
    let by_head = vote.count_by_head().await.unwrap();
    assert_eq!((vote.count_by_head().await.unwrap().id(), vote.show().await.unwrap().phase.as_str()), (by_head.id(), "cancelled"));
    assert!(hall.warning(&by_head).await.is_empty());
    assert_eq!(hall.hold(&by_head, &["For", "For", "Against"]).await, "published");
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_holders_ballots_are_one_person_and_one_weight() {
    let hall = Hall::open(&[1; 6], 2).await;
    for member in [4, 5] {
        hall.meeting.roll().record_proxy(&label(member), Some(&label(0))).await.unwrap();
    }
    let two = hall.meeting.ask(motion()).await.unwrap();
    assert_eq!(hall.warning(&two).await.few, Some(2));
    assert_eq!((hall.hold(&two, &["For", "Against"]).await.as_str(), &hall.discloses(&two).await["few"]), ("tallied", &json!(2)));

    // Only the holder can be the three.
    hall.members[2].check_in().await.unwrap();
    let three = hall.meeting.ask(motion()).await.unwrap();
    let warning = hall.warning(&three).await;
    assert!(warning.weights && !warning.by_head_helps && warning.few.is_none());
    assert_eq!(hall.hold(&three, &["For", "Against", "Against"]).await, "tallied");

    // With a fourth person, either side could be the holder.
    hall.members[3].check_in().await.unwrap();
    let four = hall.meeting.ask(motion()).await.unwrap();
    assert_eq!(hall.hold(&four, &["For", "Against", "Against", "Against"]).await, "published");
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_ranking_that_only_a_holder_can_have_cast_so_often_is_held() {
    let hall = Hall::open(&[1; 6], 4).await;
    for member in [4, 5] {
        hall.meeting.roll().record_proxy(&label(member), Some(&label(0))).await.unwrap();
    }
    let one = ["Ada", "Bob", "Cyd"];
    let other = ["Ada", "Cyd", "Bob"]; // the first preferences tell nothing
    for (rankings, phase) in [([one, one, other, other], "tallied"), ([one, other, other, other], "published")] {
        let vote = hall.meeting.ask(Question::ranking("Chair", one)).await.unwrap();
        assert!(hall.warning(&vote).await.weights);
        for (member, ranking) in hall.members.iter().zip(rankings) {
            member.in_vote(vote.id()).cast_for_all([Choice::ranked(ranking)]).await.unwrap();
        }
        vote.close().await.unwrap();
        until("the count", async || vote.show_full().await.unwrap().phase.eq(phase).then_some(())).await;
        assert_eq!(hall.discloses(&vote).await["weights"] == json!([0]), phase == "tallied");
    }
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_repeat_warns_if_one_or_two_people_have_come_or_gone() {
    let hall = Hall::open(&[1; 7], 4).await;
    let first = hall.meeting.ask(motion()).await.unwrap();
    assert_eq!(hall.hold(&first, &["For", "For", "Against"]).await, "published");
    let differs_by = async || first.warning_before_call().await.unwrap().differs_by;
    assert_eq!(differs_by().await, None);
    hall.members[4].check_in().await.unwrap();
    assert_eq!(differs_by().await, Some(1));
    hall.members[3].check_out().await.unwrap();
    assert_eq!(differs_by().await, Some(2), "although as many are present as before");
    let second = first.repeat(RunOffKeep::All).await.unwrap();
    hall.members[5].check_in().await.unwrap();
    assert_eq!((hall.warning(&second).await.differs_by, differs_by().await), (Some(2), None));
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_election_counts_people_too() {
    let gateway = Gateway::start().await;
    let office = gateway.office(gateway.login("admin").await);
    let draft = Draft::new("Shed").question(motion()).proxies(ProxyRules { most_held: 10, most_percent: None, is_either: false });
    let election = office.create(draft).await.unwrap().with_patience(PATIENCE);
    election.enrol((0..11).map(label)).await.unwrap();
    election.open().await.unwrap();
    for member in 2..11 {
        election.record_proxy(&label(member), Some(&label(0))).await.unwrap();
    }
    for (voter, choice) in gateway.voters(&election, 2).await.iter().zip(["For", "Against"]) {
        voter.cast_for_all([Choice::one(choice)]).await.unwrap();
    }
    let closed = election.close().await.unwrap();
    assert_eq!(closed.waits_for, Some(WaitsFor::Review));
    assert_eq!(closed.shown.election.model.discloses.unwrap().few, Some(2));
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn counting_by_head_is_not_advised_once_an_absent_member_has_voted_early() {
    let hall = Hall::open(&[1, 2, 4, 8, 16], 4).await;
    let vote = hall.meeting.ask(VoteDraft::new(motion()).when(VoteTime::Later)).await.unwrap();
    assert!(vote.warning_before_call().await.unwrap().by_head_helps);
    vote.open_ahead_full().await.unwrap();
    hall.members[4].in_vote(vote.id()).cast([Choice::one("For")]).await.unwrap();
    assert!(!vote.warning_before_call().await.unwrap().by_head_helps);
    vote.call().await.unwrap();
    let warning = hall.warning(&vote).await;
    assert!(warning.weights && !warning.by_head_helps);
    hall.gateway.stop().await;
}

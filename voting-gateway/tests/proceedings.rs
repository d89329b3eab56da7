//! What a meeting does besides ballots: its notice and agenda, amendments, decisions by hands, the casting vote, adjournments.

use futures_util::future::try_join_all;
use serde_json::json;
use voting_api::full::{Meeting as Shown, NewMeeting};
use voting_api::{
    AgendaItem, AgendaKind, AgendaStatus, AmendmentBallot, AmendmentStatus, DecidedBy, DecisionOutcome, ForAgainst, HandCount,
    NewAdjournment, NewDecision, NewTopic, NoticeChange, PlainVerdict, RunOffKeep, ServerReason, TextChange, VoteTime,
};
use voting_client::meeting::MeetingChanges;
use voting_client::office::{Meeting, MeetingVote, VoteDraft};
use voting_client::{Audience, Choice, Client, Question, Voter};
use voting_core::count::RequiredMajority;

use crate::support::sitting::resume_soon;
use crate::support::{Gateway, answer_to, assert_refused, expect_status};

const MEMBERS: usize = 4;
const MAY: &str = "2099-05-01T18:00:00Z";
const JUNE: &str = "2099-06-01T18:00:00Z";
const BOAT: &str = "Buy a boat for 900 euros.";
const CHEAP_BOAT: &str = "Buy a boat for 500 euros.";

/// A meeting, from its draft on.
struct Hall {
    gateway: Gateway,
    chair: Client,
    meeting: Meeting,
    /// Its members, once it is announced.
    members: Vec<Voter>,
}

fn label(member: usize) -> String {
    format!("m{member}@example.org")
}

/// Returns a meeting whose votes are by name, unless `fields` say otherwise.
fn new_meeting(mut fields: serde_json::Value) -> NewMeeting {
    let all = fields.as_object_mut().unwrap();
    all.entry("title").or_insert(json!("Annual meeting"));
    all.entry("secrecy").or_insert(json!("open"));
    serde_json::from_value(fields).unwrap()
}

fn boat() -> Question {
    Question::motion("Boat").text(BOAT)
}

fn by_hands(subject: impl std::fmt::Display) -> NewDecision {
    NewDecision::on(subject, DecidedBy::Hands)
}

fn casting(subject: impl std::fmt::Display) -> NewDecision {
    NewDecision::on(subject, DecidedBy::CastingVote)
}

impl Hall {
    async fn draft(fields: serde_json::Value) -> Self {
        let gateway = Gateway::start().await;
        let chair = gateway.client().with_token(gateway.login("admin").await);
        let meeting = chair.office().create_meeting_full(&new_meeting(fields)).await.unwrap();
        let labels: Vec<_> = (0..MEMBERS).map(label).collect();
        meeting.roll().enrol(labels.iter().map(String::as_str)).await.unwrap();
        Self { gateway, chair, meeting, members: Vec::new() }
    }

    async fn announce(&mut self) {
        self.meeting.announce_full().await.unwrap();
        self.members = self.gateway.voters(&self.meeting.roll(), MEMBERS).await;
    }

    /// Opens or resumes the meeting, and the first members check in.
    async fn sit(&mut self, present: usize) {
        if self.members.is_empty() {
            self.announce().await;
        }
        self.meeting.open_full().await.unwrap();
        try_join_all(self.members.iter().take(present).map(Voter::check_in_full)).await.unwrap();
    }

    async fn prepare(&self, question: Question) -> MeetingVote {
        self.meeting.ask(VoteDraft::new(question).when(VoteTime::Later)).await.unwrap()
    }

    /// Opens a vote ahead, and the last member votes for it.
    async fn vote_early(&self, vote: &MeetingVote) {
        vote.open_ahead_full().await.unwrap();
        self.members[MEMBERS - 1].in_vote(vote.id()).cast([Choice::one("For")]).await.unwrap();
    }

    /// The first members vote, and the chair closes the vote.
    async fn hold(&self, vote: &MeetingVote, choices: &[&str]) {
        let voters: Vec<_> = self.members.iter().map(|member| member.in_vote(vote.id())).collect();
        try_join_all(voters.iter().zip(choices).map(|(voter, choice)| voter.cast([Choice::one(*choice)]))).await.unwrap();
        vote.close_full().await.unwrap();
    }

    async fn shown(&self) -> Shown {
        self.meeting.show_full().await.unwrap()
    }

    async fn item(&self, id: impl ToString) -> AgendaItem {
        self.shown().await.agenda.into_iter().find(|item| item.id == id.to_string()).unwrap()
    }

    async fn titles(&self) -> Vec<String> {
        self.shown().await.agenda.into_iter().map(|item| item.title).collect()
    }

    /// Makes a change, and returns the meeting as a phone gets it that has been waiting.
    async fn waking(&self, change: impl Future<Output = voting_client::Result<impl Sized>>) -> Shown {
        let seen = self.shown().await;
        let phone = self.gateway.client();
        let waiting =
            tokio::time::timeout(std::time::Duration::from_secs(20), phone.meeting_after_full(&seen, MeetingChanges::Votes));
        let (woken, changed) = tokio::join!(waiting, change);
        changed.map(drop).unwrap();
        woken.expect("the phone is woken before its wait ends").unwrap()
    }

    /// Closes the meeting, verifies its bundle, and returns its format version.
    async fn finish(self) -> u8 {
        self.meeting.close_full().await.unwrap();
        let format = self.gateway.client().audit(self.meeting.id()).await.unwrap().state().format();
        self.gateway.stop().await;
        format
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meeting_that_uses_none_of_this_has_an_agenda_and_keeps_its_format() {
    let mut hall = Hall::draft(json!({"starts_at": MAY, "place": " ", "rules": {"casting_vote": false}})).await;
    let (vote, other) = (hall.prepare(boat()).await, hall.prepare(Question::motion("Shed")).await);
    hall.meeting.replace(&new_meeting(json!({"starts_at": MAY, "place": "", "rules": {}}))).await.unwrap();
    hall.meeting.order_agenda([vote.id()]).await.unwrap();
    let mut same = NoticeChange::default();
    same.starts_at = Some(MAY.to_owned());
    hall.meeting.change_notice(&same).await.unwrap();
    hall.sit(2).await;
    hall.meeting.open_full().await.unwrap();
    assert!(hall.meeting.end_debate().await.unwrap().floor.is_none());

    assert_eq!(vote.call().await.unwrap().id(), vote.id());
    assert_eq!(hall.meeting.take_up(vote.id()).await.unwrap().floor.unwrap().wording, BOAT);
    hall.hold(&vote, &["For", "Against"]).await;
    let again = vote.repeat(RunOffKeep::All).await.unwrap();
    hall.hold(&again, &["For"]).await;
    let (shown, item) = (hall.shown().await, hall.item(vote.id()).await);
    assert_eq!((shown.agenda.len(), shown.floor, shown.place, shown.rules), (2, None, None, None));
    assert_eq!((item.kind, item.status, item.votes.len(), item.ties.len()), (AgendaKind::Motion, AgendaStatus::Done, 2, 0));
    assert_eq!(hall.item(other.id()).await.status, AgendaStatus::Waiting);
    assert_eq!(hall.finish().await, 3);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_notice_has_the_whole_agenda_and_can_move_after_the_announcement() {
    let fields = json!({"starts_at": MAY, "place": " Cafe\u{301}\r\nMain\tStreet\u{200b} ", "rules": {"casting_vote": true}});
    let mut hall = Hall::draft(fields).await;
    let (office, id) = (hall.chair.office(), hall.meeting.id());
    let too_far = new_meeting(json!({"place": "x".repeat(1_001)}));
    assert_refused(office.create_meeting_full(&too_far).await, "invalid_proceeding", "place: is 1001 bytes long");
    assert_eq!(hall.chair.meetings_full().await.unwrap().len(), 1, "a refusal leaves no draft behind");
    let replaced = hall.meeting.replace(&new_meeting(json!({"starts_at": MAY}))).await.unwrap();
    assert_eq!((replaced.place.as_deref(), replaced.rules.unwrap().casting_vote), (Some("Café\nMain Street"), Some(true)));

    let (motion, struck) = (hall.prepare(boat()).await, hall.prepare(Question::motion("Shed")).await);
    hall.prepare(Question::choose_one("Chair", ["Ada", "Bob"])).await;
    let report = hall.meeting.add_topic(&NewTopic::new(" Reprot ")).await.unwrap();
    let spare = hall.meeting.add_topic(&NewTopic::new("Spare")).await.unwrap();
    hall.meeting.replace_topic(&report.id, &NewTopic::new("Report")).await.unwrap();
    hall.meeting.order_agenda([&report.id]).await.unwrap();
    for _ in 0..2 {
        hall.meeting.remove_topic(&spare.id).await.unwrap();
    }
    assert_eq!(hall.titles().await, ["Report", "Boat", "Shed", "Chair"]);
    assert_refused(hall.meeting.order_agenda([&spare.id]).await, "no_item", "not on the agenda");
    assert_refused(hall.meeting.remove_topic(motion.id()).await, "no_item", "no topic");
    assert_refused(hall.meeting.take_up(&report.id).await, "wrong_phase", "open it first");
    assert_refused(hall.gateway.client().meeting_notice(id).await, "unknown_election", "");

    hall.announce().await;
    struck.cancel_full("Withdrawn by its mover").await.unwrap();
    let announced = hall.chair.get::<serde_json::Value>(&format!("/elections/{id}")).await.unwrap();
    let mut change = NoticeChange::default();
    change.starts_at = Some("2001-05-01T18:00:00Z".to_owned());
    assert_refused(hall.meeting.change_notice(&change).await, "invalid_proceeding", "has passed");
    change.starts_at = Some(JUNE.to_owned());
    let moved = hall.waking(hall.meeting.change_notice(&change)).await;
    assert!(moved.starts_at.as_ref().unwrap().starts_with("2099-06-01") && moved.notice_changed_at.is_some());
    let later = hall.chair.get::<serde_json::Value>(&format!("/elections/{id}")).await.unwrap();
    assert_eq!((&later["start_date"], &later["context"]), (&announced["start_date"], &announced["context"]), "they are signed");

    hall.vote_early(&motion).await;
    let notice = hall.gateway.client().meeting_notice(id).await.unwrap();
    assert_eq!((notice.starts_at, notice.place.as_deref()), (moved.starts_at, Some("Café\nMain Street")));
    assert_eq!(notice.items.iter().map(|item| item.title.as_str()).collect::<Vec<_>>(), ["Report", "Boat", "Chair"]);
    assert_eq!((notice.items[1].questions[0].text.as_str(), notice.items[1].early_voting), (BOAT, true));
    assert_eq!(notice.items[2].questions[0].candidates[1].name, "Bob");

    hall.sit(2).await;
    change.place = Some("Elsewhere".to_owned());
    assert_refused(hall.meeting.change_notice(&change).await, "wrong_phase", "adjourn it");
    assert_eq!(hall.waking(hall.meeting.take_up(&report.id)).await.floor.unwrap().title, "Report");
    assert_refused(hall.meeting.remove_topic(&report.id).await, "out_of_order", "has been taken up");
    hall.meeting.decide(&NewDecision::from_floor("Limit speeches", DecidedBy::Unopposed)).await.unwrap();
    assert_eq!(hall.item(&report.id).await.status, AgendaStatus::Debating, "a matter from the floor only interrupts it");
    hall.hold(&motion.call().await.unwrap(), &["For"]).await;
    assert_eq!((hall.item(&report.id).await.status, hall.shown().await.floor), (AgendaStatus::Done, None));
    assert_eq!(hall.finish().await, 6);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_amended_motion_is_put_in_a_new_vote_without_the_early_ballots() {
    let mut hall = Hall::draft(json!({})).await;
    let motion = hall.prepare(boat().required(RequiredMajority::TWO_THIRDS)).await;
    hall.announce().await;
    hall.vote_early(&motion).await;
    hall.sit(3).await;
    let meeting = &hall.meeting;
    assert_refused(meeting.move_amendment(motion.id(), BOAT).await, "invalid_proceeding", "change the text");

    let dropped = meeting.move_amendment(motion.id(), "Buy two boats.").await.unwrap();
    assert_refused(meeting.move_amendment(motion.id(), CHEAP_BOAT).await, "out_of_order", "decide or withdraw it first");
    assert_refused(motion.call().await, "out_of_order", "is pending");
    assert_refused(meeting.decide(&by_hands(motion.id()).carried()).await, "out_of_order", "is pending");
    meeting.withdraw_amendment(&dropped.id).await.unwrap();

    let (one, other) =
        tokio::join!(meeting.move_amendment(motion.id(), CHEAP_BOAT), meeting.move_amendment(motion.id(), CHEAP_BOAT));
    let amendment = one.unwrap();
    assert_eq!(other.unwrap().id, amendment.id, "two chairs move it once");
    let changed = amendment.changes.iter().filter(|run| run.change != TextChange::Kept).map(|run| (run.change, run.text.as_str()));
    assert_eq!(changed.collect::<Vec<_>>(), [(TextChange::Removed, "900"), (TextChange::Added, "500")]);
    let failed = meeting.open_amendment_vote(&amendment.id, AmendmentBallot::default()).await.unwrap();
    assert_eq!((failed.id().to_string(), &*failed.show_full().await.unwrap().title), (amendment.id.clone(), "Boat (amendment 2)"));
    assert_refused(motion.cancel_full("Withdrawn").await, "vote_in_progress", "close or cancel that vote");
    failed.cancel_full("The network failed").await.unwrap();
    let ballot = meeting.open_amendment_vote(&amendment.id, AmendmentBallot::default()).await.unwrap();
    let floor = hall.shown().await.floor.unwrap();
    assert_eq!((floor.wording.as_str(), floor.amendment.unwrap().status), (BOAT, AmendmentStatus::Voting));
    hall.hold(&ballot, &["For", "For", "Against"]).await;
    let item = hall.item(motion.id()).await;
    assert_eq!((item.status, item.final_wording.as_deref(), item.early_ballots), (AgendaStatus::Debating, Some(CHEAP_BOAT), 1));
    assert!(!meeting.notice().await.unwrap().items[0].early_voting);
    assert!(hall.members[0].standing_full().await.unwrap().votes.iter().all(|vote| vote.ballots.is_empty()));

    let amended = motion.call().await.unwrap();
    assert!(amended.id() != motion.id() && motion.call().await.unwrap().id() == amended.id());
    assert_eq!(motion.show_full().await.unwrap().cancel_reason.as_deref(), Some(ServerReason::Amended.as_str()));
    let asked = hall.chair.get::<serde_json::Value>(&format!("/elections/{}", amended.id())).await.unwrap();
    assert_eq!(asked["contests"][0]["text"], CHEAP_BOAT);
    hall.hold(&amended, &["For", "Against"]).await;
    let account = hall.chair.reported_result_full(amended.id()).await.unwrap().accounts.remove(0);
    assert_eq!((account.ballots, account.majority.unwrap().rule.denominator), (2, 3));
    assert_refused(ballot.repeat(RunOffKeep::All).await, "out_of_order", "its amendments are final");
    hall.hold(&amended.repeat(RunOffKeep::All).await.unwrap(), &["For"]).await;

    let (item, items) = (hall.item(motion.id()).await, hall.shown().await.agenda.len());
    assert_eq!((items, item.status, item.votes.len(), item.early_ballots, item.set_aside), (1, AgendaStatus::Done, 3, 0, 1));
    let amendments: Vec<_> = item.amendments.iter().map(|amendment| (amendment.status, amendment.votes.len())).collect();
    assert_eq!(amendments, [(AmendmentStatus::Withdrawn, 0), (AmendmentStatus::Carried, 2)]);
    assert_eq!(hall.finish().await, 6);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_amendment_keeps_to_its_motions_group_and_is_final_once_the_motion_is_put() {
    let mut hall = Hall::draft(json!({})).await;
    let discharge = || Question::motion("Discharge the board").audience(Audience::everyone().except([label(0)]));
    let (motion, shed) = (hall.prepare(discharge()).await, hall.prepare(Question::motion("Shed")).await);
    hall.sit(4).await;
    let meeting = &hall.meeting;
    let first = meeting.move_amendment(motion.id(), "Discharge the chair").await.unwrap();
    let weighted = meeting.open_amendment_vote(&first.id, AmendmentBallot::default()).await.unwrap();
    assert_eq!(weighted.show_full().await.unwrap().entitled.unwrap().voters, 3);
    weighted.count_by_head().await.unwrap().cancel_full("Hands will do").await.unwrap();
    let with = |hands| by_hands(&first.id).carried().with_hands(HandCount::new(hands, 0, None));
    assert_refused(meeting.decide(&with(4)).await, "invalid_proceeding", "only 3 members attend from the group");
    let carried = meeting.decide(&with(3)).await.unwrap();

    assert_refused(motion.replace_full(discharge()).await, "out_of_order", "move another one");
    assert_refused(motion.election().delete().await, "out_of_order", "cancel it instead");
    assert_eq!(motion.count_by_head().await.unwrap().id(), motion.id());
    let second = meeting.move_amendment(motion.id(), "Discharge nobody").await.unwrap();
    assert_refused(meeting.retract(carried.number, "Miscounted").await, "out_of_order", "a later amendment");
    meeting.withdraw_amendment(&second.id).await.unwrap();
    let amended = motion.call().await.unwrap();
    let shown = amended.show_full().await.unwrap();
    assert_eq!((shown.title.as_str(), shown.entitled.unwrap().voters), ("Discharge the chair", 3), "its title was its wording");
    amended.cancel_full("Postponed").await.unwrap();
    assert_refused(meeting.retract(carried.number, "Miscounted").await, "out_of_order", "its amendments are final");

    // An amendment falls with its motion.
    let lapsed = meeting.move_amendment(shed.id(), "Two sheds").await.unwrap();
    shed.cancel_full("Withdrawn by its mover").await.unwrap();
    assert_refused(meeting.decide(&by_hands(&lapsed.id).carried()).await, "out_of_order", "called or cancelled");
    assert_eq!((hall.item(shed.id()).await.status, hall.shown().await.floor), (AgendaStatus::Dropped, None));
    assert_eq!(hall.finish().await, 6);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_chair_declares_decisions_and_takes_back_mistakes() {
    let mut hall = Hall::draft(json!({})).await;
    let (statutes, early) = (hall.prepare(boat().required(RequiredMajority::TWO_THIRDS)).await, hall.prepare(boat()).await);
    let sole = hall.prepare(Question::choose_one("Treasurer", ["Ada"])).await;
    let contested = hall.prepare(Question::choose_one("Chair", ["Ada", "Bob"])).await;
    hall.announce().await;
    hall.vote_early(&early).await;
    hall.sit(3).await;
    let meeting = &hall.meeting;

    let hands = |in_favour, against| by_hands(statutes.id()).carried().with_hands(HandCount::new(in_favour, against, None));
    assert_refused(meeting.decide(&hands(4, 0)).await, "invalid_proceeding", "only 3 members attend");
    assert_refused(meeting.decide(&casting(statutes.id()).carried()).await, "out_of_order", "no casting vote");
    meeting.check_in_full(&label(3)).await.unwrap();
    assert_refused(meeting.decide(&hands(2, 2)).await, "invalid_proceeding", "it needed 3");
    let woken = hall.waking(meeting.decide(&hands(3, 1))).await;
    let decision = woken.agenda[0].decisions[0].clone();
    assert_eq!((woken.agenda[0].status, decision.wording.as_str(), decision.present.voters), (AgendaStatus::Done, BOAT, 4));
    assert_eq!(meeting.decide(&hands(3, 1)).await.unwrap(), decision);
    assert_refused(meeting.decide(&hands(4, 0)).await, "already_decided", "take the decision back");
    assert_refused(statutes.call().await, "already_decided", "");
    assert_refused(statutes.replace_full(boat()).await, "already_decided", "");
    assert_refused(statutes.election().cancel("Never mind").await, "already_decided", "");
    for _ in 0..2 {
        meeting.retract(decision.number, " Wrong item ").await.unwrap();
    }
    let item = hall.item(statutes.id()).await;
    assert_eq!((item.status, item.decisions[0].retracted_because.as_deref()), (AgendaStatus::Waiting, Some("Wrong item")));
    meeting.decide(&by_hands(statutes.id()).rejected()).await.unwrap();

    let mut unopposed = NewDecision::on(early.id(), DecidedBy::Unopposed);
    assert_refused(meeting.decide(&unopposed).await, "early_ballots", "1 early ballot");
    unopposed.set_aside_early_ballots = Some(true);
    let number = meeting.decide(&unopposed).await.unwrap().number;
    assert_eq!((hall.item(early.id()).await.set_aside, &*early.show_full().await.unwrap().phase), (1, "cancelled"));
    meeting.retract(number, "Somebody did object").await.unwrap();
    let anew = early.call().await.unwrap();
    assert_refused(meeting.decide(&NewDecision::on(sole.id(), DecidedBy::Unopposed)).await, "vote_in_progress", "`Boat`");
    hall.hold(&anew, &["For"]).await;
    assert_refused(meeting.decide(&unopposed).await, "out_of_order", "by ballot");

    assert_eq!(hall.item(sole.id()).await.unopposed.unwrap(), ["Ada"]);
    assert_eq!(meeting.decide(&NewDecision::on(sole.id(), DecidedBy::Unopposed)).await.unwrap().elected, ["Ada"]);
    assert_refused(
        meeting.decide(&NewDecision::on(contested.id(), DecidedBy::Unopposed)).await,
        "invalid_proceeding",
        "Ada and Bob",
    );
    assert_refused(meeting.decide(&by_hands(contested.id()).electing(["Cyd"])).await, "invalid_proceeding", "`Cyd`");

    let (url, admin) =
        (format!("http://{}/meetings/{}/decisions", hall.gateway.address, meeting.id()), hall.gateway.login("admin").await);
    let with_key = async || {
        let request = hall.gateway.http.post(url.as_str()).bearer_auth(&admin).header("idempotency-key", "cook");
        expect_status(201, answer_to(request.json(&json!({"title": "Thank the cook", "by": "hands", "outcome": "carried"}))).await)
    };
    let recorded = with_key().await;
    let thanks = NewDecision::from_floor("Thank the board", DecidedBy::Hands).carried();
    let (one, other) = tokio::join!(meeting.decide(&thanks), meeting.decide(&thanks));
    let thanked = one.unwrap();
    assert_eq!(other.unwrap(), thanked, "two chairs record it once");
    assert!(hall.item(&thanked.subject).await.from_floor);
    assert_eq!(with_key().await["number"], recorded["number"], "one key records it once, even after another decision");

    let closed = meeting.close_full().await.unwrap();
    let reasons: Vec<_> = closed.votes.iter().map(|vote| vote.cancel_reason.as_deref().and_then(ServerReason::of)).collect();
    let decided = Some(ServerReason::DecidedWithoutBallot);
    assert_eq!(reasons, [decided, decided, decided, Some(ServerReason::NotCalled), None]);
    let done = closed.agenda.iter().map(|item| item.status == AgendaStatus::Done);
    assert_eq!(done.collect::<Vec<_>>(), [true, true, true, false, true, true]);
    assert_refused(meeting.retract(thanked.number, "Too late").await, "wrong_phase", "is over");
    assert_eq!(hall.finish().await, 6);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_casting_vote_decides_a_real_tie_and_stands_beside_the_result() {
    let mut hall = Hall::draft(json!({"rules": {"casting_vote": true}})).await;
    hall.sit(2).await;
    let meeting = &hall.meeting;
    let motion = meeting.ask(boat()).await.unwrap();
    hall.hold(&motion, &["For", "Against"]).await;
    assert_eq!(hall.item(motion.id()).await.ties[0].vote, motion.id().to_string());
    let item = hall.waking(meeting.decide(&casting(motion.id()).carried())).await.agenda.remove(0);
    assert_eq!((item.ties.len(), item.decisions[0].contest), (0, Some(0)));
    let result = hall.gateway.client().reported_result_full(motion.id()).await.unwrap();
    assert_eq!((result.accounts[0].verdict, result.casting_votes[0].outcome), (PlainVerdict::Rejected, DecisionOutcome::Carried));
    assert_refused(motion.repeat(RunOffKeep::All).await, "already_decided", "the casting vote has decided `Boat`");

    meeting.retract(item.decisions[0].number, "Members want to vote again").await.unwrap();
    assert!(hall.gateway.client().reported_result_full(motion.id()).await.unwrap().casting_votes.is_empty());
    hall.hold(&motion.repeat(RunOffKeep::All).await.unwrap(), &["For"]).await;
    assert!(hall.item(motion.id()).await.ties.is_empty());
    assert_refused(meeting.decide(&casting(motion.id()).carried()).await, "out_of_order", "no tie");

    let election = Question::choose_one("Chair", ["Ada", "Bob", "Cyd"]).required(RequiredMajority::SIMPLE);
    let election = meeting.ask(election).await.unwrap();
    let stored = hall.chair.get::<serde_json::Value>(&format!("/elections/{}", election.id())).await.unwrap();
    assert_eq!(stored["contests"][0]["thresholds"]["ties"], "fail", "by default, no lot takes a tie from the chair");
    hall.hold(&election, &["Ada", "Bob"]).await;
    let tie = hall.item(election.id()).await.ties.remove(0);
    assert_eq!((tie.seats, tie.candidates), (1, vec!["Ada".to_owned(), "Bob".to_owned()]));
    assert_refused(meeting.decide(&casting(election.id()).electing(["Cyd"])).await, "invalid_proceeding", "Ada and Bob");
    assert_eq!(meeting.decide(&casting(election.id()).electing(["Bob"])).await.unwrap().elected, ["Bob"]);
    let offers = hall.chair.get::<serde_json::Value>(&format!("/elections/{}/run-off", election.id())).await.unwrap();
    assert_eq!(offers["contests"], json!([]));
    assert_refused(election.repeat(RunOffKeep::TopTwo).await, "already_decided", "");
    assert_eq!(hall.finish().await, 6);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_held_result_shows_nowhere_in_the_agenda_of_a_meeting_that_outsiders_do_not_see() {
    let mut hall = Hall::draft(json!({"secrecy": "secret", "rules": {"casting_vote": true}})).await;
    hall.meeting.roll().set_members_only(true).await.unwrap();
    let motion = hall.prepare(boat()).await;
    hall.sit(2).await;
    let meeting = &hall.meeting;
    let amendment = meeting.move_amendment(motion.id(), CHEAP_BOAT).await.unwrap();
    let ballot = meeting.open_amendment_vote(&amendment.id, AmendmentBallot::default()).await.unwrap();
    hall.hold(&ballot, &["For", "Against"]).await;
    let standing = async || {
        let item = hall.item(motion.id()).await;
        (item.amendments[0].status, item.ties.len())
    };
    assert_eq!((ballot.show_full().await.unwrap().held, standing().await), (Some(true), (AmendmentStatus::Pending, 0)));
    assert_refused(meeting.decide(&casting(&amendment.id).carried()).await, "out_of_order", "not public yet");
    assert_refused(meeting.withdraw_amendment(&amendment.id).await, "out_of_order", "have voted");
    assert_refused(motion.call().await, "out_of_order", "announce or publish");
    ballot.announce_verdict().await.unwrap();
    assert_eq!(standing().await, (AmendmentStatus::Rejected, 0), "a tie would give the figures away");
    ballot.publish().await.unwrap();
    assert_eq!(standing().await, (AmendmentStatus::Pending, 1));
    meeting.decide(&casting(&amendment.id).carried()).await.unwrap();
    assert_eq!(standing().await, (AmendmentStatus::Carried, 0));
    assert!(motion.call().await.unwrap().show_full().await.unwrap().secret);

    assert_refused(hall.gateway.client().meeting_notice(meeting.id()).await, "unknown_election", "");
    assert_eq!(hall.gateway.get(&format!("/elections/{}", amendment.id), None).await.0, 404);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_adjourned_meeting_goes_on_with_its_early_ballots_and_the_second_calls_quorum() {
    let rules = json!({"second_call_quorum": {"members": 1}});
    let mut hall = Hall::draft(json!({"starts_at": MAY, "place": "Hall", "quorum": {"members": 3}, "rules": rules})).await;
    let motion = hall.prepare(boat()).await;
    hall.announce().await;
    hall.vote_early(&motion).await;
    hall.sit(2).await;
    let thanks = NewDecision::from_floor("Thank the board", DecidedBy::Unopposed);
    assert_refused(hall.meeting.decide(&thanks).await, "inquorate", "or adjourn");

    let mut adjournment = NewAdjournment::new(MAY.parse().unwrap());
    let adjourned = hall.waking(hall.meeting.adjourn(&adjournment)).await;
    assert_eq!((adjourned.is_adjourned(), adjourned.present.voters, adjourned.second_call), (true, 0, Some(true)));
    assert_eq!(hall.meeting.adjourn(&adjournment).await.unwrap().height, adjourned.height, "repeating it writes nothing");
    (adjournment.to, adjournment.place) = (JUNE.to_owned(), Some("Boathouse".to_owned()));
    let moved = hall.meeting.adjourn(&adjournment).await.unwrap();
    let [first] = moved.adjournments.as_slice() else { panic!("moving the date is no further adjournment") };
    assert_eq!((first.present.voters, first.quorum.met, moved.place.as_deref()), (2, false, Some("Boathouse")));
    assert_eq!((moved.starts_at.as_ref(), hall.meeting.notice().await.unwrap().adjourned), (Some(&first.until), true));
    assert_refused(hall.meeting.decide(&thanks).await, "adjourned", "resume it");
    assert_refused(motion.call().await, "adjourned", "resume it");
    assert_refused(hall.meeting.open_full().await, "too_early", "the second call was announced for 2099-06-01");

    resume_soon(&hall.meeting, &voting_cluster::clock::SystemClock::new()).await;
    hall.sit(1).await;
    let resumed = hall.shown().await;
    assert!(!resumed.is_adjourned() && resumed.quorum.met);
    assert_eq!(motion.open_full().await.unwrap().voted_ahead.unwrap().voters, 1);
    assert_refused(hall.meeting.adjourn(&adjournment).await, "vote_in_progress", "`Boat`");
    hall.hold(&motion, &["For"]).await;
    assert_eq!(hall.meeting.adjourn(&adjournment).await.unwrap().adjournments.len(), 2);
    assert!(!hall.meeting.open_full().await.unwrap().is_adjourned(), "a later sitting lowers no quorum, so it may be early");
    hall.meeting.adjourn(&adjournment).await.unwrap();
    assert!(!hall.meeting.close_full().await.unwrap().is_adjourned());
    assert_eq!(hall.finish().await, 6);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_announced_item_that_is_put_in_another_way_is_not_from_the_floor() {
    let mut hall = Hall::draft(json!({})).await;
    let treasurer = hall.prepare(Question::choose_one("Treasurer", ["Ada"])).await;
    let reworded = hall.prepare(boat()).await;
    hall.sit(2).await;
    let late = hall.prepare(Question::choose_one("Auditor", ["Bob"])).await;
    for vote in [&treasurer, &late] {
        vote.for_against(&ForAgainst::default()).await.unwrap();
    }
    reworded.replace_full(VoteDraft::new(Question::motion("Boat").text(CHEAP_BOAT)).when(VoteTime::Later)).await.unwrap();
    for vote in [&treasurer, &reworded, &late] {
        vote.count_by_head().await.unwrap();
    }
    treasurer.call().await.unwrap();
    let from_floor: Vec<_> = hall.shown().await.agenda.iter().map(|item| item.from_floor).collect();
    assert_eq!(from_floor, [false, true, true]);
    hall.gateway.stop().await;
}

//! No early ballot is set aside in silence, and an instruction binds its holder while the question is unchanged.

use serde_json::{Value, json};
use voting_api::full::NewVote;
use voting_api::{AgendaItem, DecidedBy, HandCount, NewDecision, PlainVerdict, RunOffKeep, SetAsideBy, VoteTime};
use voting_client::office::{Meeting, MeetingVote, VoteDraft};
use voting_client::{Choice, Question, Voter};
use voting_core::count::RequiredMajority;
use voting_core::election::{Precedence, RevoteRule};
use voting_gateway::Role;

use crate::minutes::{assert_has, pdf_text};
use crate::organisers::someone;
use crate::support::mailing::until;
use crate::support::site::text;
use crate::support::{Gateway, assert_refused, key_of, marks};

/// Ada, Bob and Cyd are in the hall. Dan has given Ada his proxy, Eve has given none, and both have voted early.
const NAMES: [&str; 5] = ["Ada", "Bob", "Cyd", "Dan", "Eve"];
const ADA: usize = 0;
const DAN: usize = 3;
const EVE: usize = 4;

struct Hall {
    gateway: Gateway,
    admin: String,
    meeting: Meeting,
    members: Vec<Voter>,
    /// The only item's first vote, which is open ahead.
    vote: MeetingVote,
}

fn address(member: usize) -> String {
    format!("{}@example.org", NAMES[member].to_lowercase())
}

impl Hall {
    async fn with_motion() -> Self {
        Self::with(VoteDraft::new(Question::motion("Boat")), "Against").await
    }

    async fn with(draft: VoteDraft, early_choice: &str) -> Self {
        Self::set_up(draft, "open", &[early_choice]).await
    }

    async fn set_up(draft: VoteDraft, secrecy: &str, early_choices: &[&str]) -> Self {
        let gateway = Gateway::with_outbox(|_| {}).await;
        let admin = gateway.login("admin").await;
        let new = json!({"title": "Spring", "secrecy": secrecy, "proxies": {"most_held": 2}});
        let office = gateway.office(&admin);
        let meeting = office.create_meeting_full(&serde_json::from_value(new).unwrap()).await.unwrap();
        let rows: Vec<_> = (0..NAMES.len()).map(|member| format!("{};{}", NAMES[member], address(member))).collect();
        meeting.roll().enrol_from_file(format!("Name;Email\n{}\n", rows.join("\n"))).await.unwrap();
        let vote = meeting.ask(draft.when(VoteTime::Later)).await.unwrap();
        meeting.announce_full().await.unwrap();
        vote.open_ahead_full().await.unwrap();

        let members = gateway.voters(&meeting.roll(), NAMES.len()).await;
        members[DAN].grant_proxy(&members[DAN].find_holders("Ada").await.unwrap()[0]).await.unwrap();
        for member in [DAN, EVE] {
            members[member].in_vote(vote.id()).cast(early_choices.iter().map(|choice| Choice::one(*choice))).await.unwrap();
        }
        meeting.open_full().await.unwrap();
        for member in &members[..DAN] {
            member.check_in_full().await.unwrap();
        }
        Self { gateway, admin, meeting, members, vote }
    }

    async fn cast(&self, vote: &MeetingVote, choices: &[&str]) {
        for (member, choice) in self.members.iter().zip(choices) {
            member.in_vote(vote.id()).cast([Choice::one(*choice)]).await.unwrap();
        }
    }

    async fn withdraw(&self, vote: &MeetingVote, contest: u16, option: u16) {
        let request = vote.election().request_withdrawal_full(contest, option, "Has left").await.unwrap();
        let second = someone(&self.gateway, "olga", Role::Admin).await;
        let agree = format!("/elections/{}/withdrawals/{}/agree", vote.id(), request.number);
        assert_eq!(self.gateway.post(&agree, Some(&second), json!({})).await.0, 200);
    }

    async fn call_and_cancel(&self) {
        self.vote.call().await.unwrap();
        self.vote.setting_aside_early_ballots().cancel_full("The network failed").await.unwrap();
    }

    async fn item(&self) -> AgendaItem {
        self.meeting.show_full().await.unwrap().agenda.remove(0)
    }

    async fn figures(&self) -> (u64, u64, Option<SetAsideBy>) {
        let item = self.item().await;
        (item.early_ballots, item.set_aside, item.set_aside_by)
    }

    /// Whether Ada is offered Dan's ballot.
    async fn holder_may_vote(&self, vote: &MeetingVote) -> bool {
        let ballots = self.members[ADA].in_vote(vote.id()).ballots_to_cast().await.unwrap();
        ballots.iter().any(|ballot| ballot.for_member.is_some())
    }

    /// Waits for a mail to a member that has these words, and returns its text.
    async fn mail(&self, member: usize, words: &str) -> String {
        let get = async |path: &str| -> Value { self.gateway.get(path, Some(&self.admin)).await.1 };
        until(words, async || {
            let outbox = get("/outbox").await;
            for item in outbox["mails"].as_array().unwrap().iter().filter(|item| item["to"] == address(member)) {
                let body = text(&get(&format!("/outbox/{}", text(&item["id"]))).await["text"]);
                let body = body.split_whitespace().collect::<Vec<_>>().join(" ");
                if body.contains(words) {
                    return Some(body);
                }
            }
            None
        })
        .await
    }

    async fn finish_with_minutes(self, parts: &[&str]) {
        self.meeting.close_full().await.unwrap();
        let path = format!("/elections/{}/minutes.pdf", self.meeting.id());
        assert_has(&pdf_text(&self.gateway, &path, Some(&self.admin)).await, parts);
        self.gateway.stop().await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn cancelling_a_called_vote_is_confirmed_and_its_instructions_bind_in_the_repeat() {
    let hall = Hall::with_motion().await;
    let vote = &hall.vote;
    vote.call().await.unwrap();
    hall.cast(vote, &["For"]).await;
    assert_eq!(hall.figures().await, (2, 0, None), "a ballot in the hall is not early");
    assert_refused(vote.cancel_full("The network failed").await, "early_ballots", "2 early ballots");
    assert_refused(vote.election().cancel("The network failed").await, "early_ballots", "2 early ballots");
    vote.setting_aside_early_ballots().cancel_full("The network failed").await.unwrap();
    assert_eq!(hall.figures().await, (0, 2, Some(SetAsideBy::Cancellation)));
    let first = hall.mail(DAN, "If the question is put again").await;
    assert!(first.contains("has been cancelled") && first.contains("your proxy cannot vote for you"), "{first}");

    let again = vote.repeat(RunOffKeep::All).await.unwrap();
    hall.mail(DAN, "Please vote again now").await;
    assert!(!hall.mail(EVE, "You cannot take part in the new vote").await.contains("your proxy"));
    assert!(!hall.holder_may_vote(&again).await);
    let ada = hall.members[ADA].in_vote(again.id());
    assert_eq!(ada.booth().await.unwrap().election().standing().proxies_left, 0);
    // It is refused before its signature is looked at, whatever program has made it.
    let by_proxy = hall.gateway.ballot(&again.id().to_string(), &key_of(0), 4_097, marks(&[0])).await;
    assert_eq!(hall.gateway.cast(&again.id().to_string(), &by_proxy).await.1["code"], "instructed");

    assert_eq!(ada.cast_for_all([Choice::one("For")]).await.unwrap().len(), 1);
    for member in [1, DAN] {
        hall.members[member].in_vote(again.id()).cast([Choice::one("Against")]).await.unwrap();
    }
    assert_eq!(again.close_full().await.unwrap().entitled.unwrap().voters, 4, "Dan is still represented");
    let chair = hall.gateway.client().with_token(hall.admin.clone());
    assert_eq!(chair.reported_result_full(again.id()).await.unwrap().accounts[0].verdict, PlainVerdict::Rejected);
    hall.finish_with_minutes(&["Early ballots set aside: 2.", "when their vote was cancelled"]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn repeating_a_counted_vote_is_confirmed_and_cancelling_the_repeat_restores_its_early_ballots() {
    let hall = Hall::with_motion().await;
    let vote = &hall.vote;
    vote.call().await.unwrap();
    hall.cast(vote, &["For", "For"]).await;
    vote.close_full().await.unwrap();
    assert_refused(vote.repeat(RunOffKeep::All).await, "early_ballots", "their proxies cannot vote for them");
    let again = vote.setting_aside_early_ballots().repeat(RunOffKeep::All).await.unwrap();
    assert_eq!(vote.repeat(RunOffKeep::All).await.unwrap().id(), again.id(), "a second chair sets nothing aside");
    assert_eq!(hall.figures().await, (0, 2, Some(SetAsideBy::Repeat)));
    assert!(!hall.holder_may_vote(&again).await);
    hall.mail(DAN, "counted in the first round").await;

    again.cancel_full("Pressed by mistake").await.unwrap();
    assert_eq!(hall.figures().await, (2, 0, None));
    let third = again.setting_aside_early_ballots().repeat(RunOffKeep::All).await.unwrap();
    assert!(!hall.holder_may_vote(&third).await);
    hall.cast(&third, &["For"]).await;
    third.close_full().await.unwrap();
    hall.finish_with_minutes(&["Early ballots set aside: 2.", "the first round only"]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn hands_after_a_cancellation_are_confirmed_and_none_is_raised_for_an_instructed_member() {
    let hall = Hall::with_motion().await;
    hall.call_and_cancel().await;
    let hands =
        |in_favour| NewDecision::on(hall.vote.id(), DecidedBy::Hands).carried().with_hands(HandCount::new(in_favour, 0, None));
    assert_refused(hall.meeting.decide(&hands(3)).await, "early_ballots", "had 2 early ballots");
    let confirmed = |in_favour| {
        let mut decision = hands(in_favour);
        decision.set_aside_early_ballots = Some(true);
        decision
    };
    assert_refused(hall.meeting.decide(&confirmed(4)).await, "invalid_proceeding", "4 hands");
    hall.meeting.decide(&confirmed(3)).await.unwrap();
    hall.mail(DAN, "decided without a ballot").await;
    hall.finish_with_minutes(&["Early ballots set aside: 2."]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_instruction_outlasts_a_retracted_decision_also_on_paper() {
    let hall = Hall::with(VoteDraft::new(Question::motion("Boat")).paper(Precedence::OnlineWins), "Against").await;
    let mut unopposed = NewDecision::on(hall.vote.id(), DecidedBy::Unopposed);
    unopposed.set_aside_early_ballots = Some(true);
    let decision = hall.meeting.decide(&unopposed).await.unwrap();
    hall.mail(EVE, "decided without a ballot").await;
    hall.meeting.retract(decision.number, "Somebody objected").await.unwrap();
    let successor = hall.vote.call().await.unwrap();
    assert_eq!(hall.figures().await, (0, 2, Some(SetAsideBy::Decision)));
    assert!(!hall.holder_may_vote(&successor).await);
    let mark = format!("/elections/{}/paper/mark", successor.id());
    assert_eq!(hall.gateway.post(&mark, Some(&hall.admin), json!({"labels": [address(DAN)]})).await.1["code"], "instructed");
    assert_eq!(hall.gateway.post(&mark, Some(&hall.admin), json!({"labels": [address(ADA)]})).await.0, 200);
    hall.members[DAN].check_in_full().await.unwrap();
    assert_eq!(hall.gateway.post(&mark, Some(&hall.admin), json!({"labels": [address(DAN)]})).await.0, 200, "it is his own now");
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_holders_paper_cannot_replace_an_instruction_even_where_paper_wins() {
    let hall = Hall::with(VoteDraft::new(Question::motion("Boat")).paper(Precedence::PaperWins), "Against").await;
    hall.vote.call().await.unwrap();
    let mark = format!("/elections/{}/paper/mark", hall.vote.id());
    assert_eq!(hall.gateway.post(&mark, Some(&hall.admin), json!({"labels": [address(DAN)]})).await.1["code"], "instructed");
    hall.members[DAN].check_in_full().await.unwrap();
    assert_eq!(hall.gateway.post(&mark, Some(&hall.admin), json!({"labels": [address(DAN)]})).await.0, 200, "it is his own now");
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_instruction_binds_whatever_the_sides_of_a_motion_are_called() {
    let contest = json!({"title": "Budget", "motion": true, "options": [{"name": "Adopt the budget"}, {"name": "Reject"}]});
    let new: NewVote = serde_json::from_value(json!({"contests": [contest]})).unwrap();
    let hall = Hall::with(new.into(), "Reject").await;
    hall.call_and_cancel().await;
    assert!(!hall.holder_may_vote(&hall.vote.repeat(RunOffKeep::All).await.unwrap()).await);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_holder_is_free_once_the_motion_is_amended() {
    let hall = Hall::with_motion().await;
    let amendment = hall.meeting.move_amendment(hall.vote.id(), "Two boats").await.unwrap();
    hall.meeting.decide(&NewDecision::on(&amendment.id, DecidedBy::Unopposed)).await.unwrap();
    let amended = hall.vote.call().await.unwrap();
    assert_eq!(hall.figures().await, (0, 2, Some(SetAsideBy::Amendment)));
    assert!(hall.holder_may_vote(&amended).await);
    hall.mail(DAN, "Your proxy can vote for you").await;
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_holder_is_free_in_a_run_off_that_drops_a_candidate() {
    let question = Question::choose_one("Chair", ["Kim", "Lee", "Max"]).required(RequiredMajority::SIMPLE);
    let hall = Hall::with(VoteDraft::new(question), "Kim").await;
    hall.vote.call().await.unwrap();
    hall.cast(&hall.vote, &["Lee", "Lee", "Max"]).await;
    hall.vote.close_full().await.unwrap();
    assert_refused(hall.vote.repeat(RunOffKeep::TopTwo).await, "early_ballots", "2 early ballots");
    let run_off = hall.vote.setting_aside_early_ballots().repeat(RunOffKeep::TopTwo).await.unwrap();
    assert!(hall.holder_may_vote(&run_off).await);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_holder_is_free_once_a_candidate_has_withdrawn_and_the_member_is_not_told_otherwise() {
    let hall = Hall::with(VoteDraft::new(Question::choose_one("Chair", ["Kim", "Lee", "Max"])), "Kim").await;
    hall.withdraw(&hall.vote, 0, 0).await;
    hall.vote.call().await.unwrap();
    assert!(!hall.holder_may_vote(&hall.vote).await, "his own ballot still counts in this vote");

    hall.vote.setting_aside_early_ballots().cancel_full("The network failed").await.unwrap();
    let mail = hall.mail(DAN, "has been cancelled").await;
    assert!(!mail.contains("your proxy cannot vote for you"), "{mail}");
    let mut by_hands = NewDecision::on(hall.vote.id(), DecidedBy::Hands);
    by_hands.elected = Some(vec!["Lee".to_owned()]);
    assert_refused(hall.meeting.decide(&by_hands).await, "early_ballots", "unless a proxy raises a hand for them");
    assert!(hall.holder_may_vote(&hall.vote.repeat(RunOffKeep::All).await.unwrap()).await);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_instruction_on_a_motion_outlasts_a_withdrawal_from_another_question() {
    let chair = json!({"title": "Chair", "method": "plurality", "options": [{"name": "Kim"}, {"name": "Lee"}, {"name": "Max"}]});
    let new: NewVote =
        serde_json::from_value(json!({"title": "Both", "contests": [{"title": "Boat", "motion": true}, chair]})).unwrap();
    let hall = Hall::set_up(new.into(), "open", &["Against", "Kim"]).await;
    hall.withdraw(&hall.vote, 1, 2).await;
    hall.call_and_cancel().await;
    assert!(!hall.holder_may_vote(&hall.vote.repeat(RunOffKeep::All).await.unwrap()).await);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_secret_repeat_is_warned_of_if_it_lacks_only_the_early_ballots() {
    let hall = Hall::set_up(VoteDraft::new(Question::motion("Boat")), "secret", &["Against"]).await;
    hall.members[EVE].check_in_full().await.unwrap();
    hall.vote.call().await.unwrap();
    hall.cast(&hall.vote, &["For", "For", "For"]).await;
    hall.vote.close_full().await.unwrap();
    assert_eq!(hall.vote.warning_before_call().await.unwrap().differs_by, Some(1), "Ada cannot vote for Dan");
    let again = hall.vote.setting_aside_early_ballots().repeat(RunOffKeep::All).await.unwrap();
    assert_eq!(again.show_full().await.unwrap().warning.unwrap().differs_by, Some(1));
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn counting_by_head_is_confirmed_if_a_represented_member_has_voted_early() {
    let hall = Hall::with_motion().await;
    hall.members[EVE].check_in_full().await.unwrap();
    hall.vote.call().await.unwrap();
    assert_refused(hall.vote.count_by_head().await, "early_ballots", "2 early ballots");
    let by_head = hall.vote.setting_aside_early_ballots().count_by_head().await.unwrap();
    assert!(!hall.holder_may_vote(&by_head).await);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_minutes_count_the_early_ballots_on_an_item_that_was_never_put() {
    Hall::with_motion().await.finish_with_minutes(&["Early ballots set aside: 2."]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_instruction_that_was_given_after_a_withdrawal_binds() {
    let chair = VoteDraft::new(Question::choose_one("Chair", ["Kim", "Lee", "Max"]));
    let hall = Hall::with(chair.revote(RevoteRule::LastCounts), "Kim").await;
    hall.withdraw(&hall.vote, 0, 0).await;
    hall.members[DAN].in_vote(hall.vote.id()).cast([Choice::one("Lee")]).await.unwrap();
    hall.call_and_cancel().await;
    assert!(!hall.holder_may_vote(&hall.vote.repeat(RunOffKeep::All).await.unwrap()).await);
    hall.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_withdrawal_in_a_cancelled_repeat_frees_the_holders_hand() {
    let hall = Hall::with(VoteDraft::new(Question::choose_one("Chair", ["Kim", "Lee", "Max"])), "Kim").await;
    hall.call_and_cancel().await;
    let repeat = hall.vote.repeat(RunOffKeep::All).await.unwrap();
    hall.withdraw(&repeat, 0, 0).await;
    repeat.cancel_full("It failed again").await.unwrap();
    let mut by_hands = NewDecision::on(hall.vote.id(), DecidedBy::Hands);
    by_hands.elected = Some(vec!["Lee".to_owned()]);
    assert_refused(hall.meeting.decide(&by_hands).await, "early_ballots", "unless a proxy raises a hand for them");
    hall.gateway.stop().await;
}

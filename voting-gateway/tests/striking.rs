//! Striking voters from a roll, and the final roll that the count waits for.

use serde_json::{Value, json};
use voting_api::{CardLink, PaperVoters, VotingStatus};
use voting_client::office::{Election, Invitation, WaitsFor};
use voting_client::{Choice, Draft, Question, Voter};
use voting_core::Phase;
use voting_core::election::Precedence;
use voting_gateway::Role;
use voting_gateway::testing::smtp::MailServer;

use crate::organisers::{audit_log, someone};
use crate::support::mailing::{posting, until};
use crate::support::{Gateway, assert_refused};

const REASON: &str = "Left in May";

/// An open election with five voters, and two organisers.
struct Club {
    gateway: Gateway,
    token: String,
    ann: Election,
    ben: Election,
    links: Vec<Invitation>,
}

fn label(voter: usize) -> String {
    format!("m{voter}@example.org")
}

fn board(question: Question) -> Draft {
    Draft::new("Board").striking().question(question)
}

fn chair() -> Question {
    Question::choose_one("Chair", ["Ada", "Bob"])
}

impl Club {
    async fn open(gateway: Gateway, draft: Draft) -> Self {
        let token = gateway.login("admin").await;
        let ann = gateway.office(&token).create(draft).await.unwrap();
        let ben = gateway.office(someone(&gateway, "ben", Role::Admin).await).election(ann.id());
        ann.enrol((0..5).map(label)).await.unwrap();
        ann.open().await.unwrap();
        let mut links = ann.invitations().await.unwrap();
        links.sort_by(|one, other| one.label.cmp(&other.label));
        Self { gateway, token, ann, ben, links }
    }

    async fn voter(&self, voter: usize) -> Voter {
        let link = self.gateway.url(&format!("/vote/{}#{}", self.ann.id(), self.links[voter].code));
        self.gateway.client().with_link(link).await.unwrap()
    }

    /// Returns the ballot's hash.
    async fn vote(&self, voter: usize, option: &str) -> String {
        self.voter(voter).await.cast([Choice::one(option)]).await.unwrap().hash().to_string()
    }

    async fn strike(&self, voters: &[usize]) {
        let request = self.ann.request_strike(voters.iter().copied().map(label), REASON).await.unwrap();
        assert_eq!(self.ben.agree_to_strike(request.number).await.unwrap().state, "struck");
    }

    async fn get(&self, below: &str) -> Value {
        self.gateway.get(&format!("/elections/{}{below}", self.ann.id()), Some(&self.token)).await.1
    }

    async fn today(&self) -> Value {
        self.gateway.get("/today", Some(&self.token)).await.1["needs"][0]["kind"].clone()
    }

    async fn votes(&self) -> Vec<(String, u64)> {
        let report = self.ann.result().await.unwrap();
        report.contests[0].options.iter().map(|option| (option.name.clone(), option.votes)).collect()
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_secret_ballot_is_taken_out_and_nothing_is_decrypted_before_the_final_roll() {
    let club = Club::open(Gateway::start().await, board(chair()).secret_ballots()).await;
    let (ann, id) = (&club.ann, club.ann.id());
    let (kept, taken_out) = (club.vote(0, "Ada").await, club.vote(1, "Bob").await);
    club.vote(2, "Ada").await;
    club.vote(3, "Bob").await;
    assert_refused(ann.declare_roll_final().await, "wrong_phase", "between the close and the count");

    assert_eq!(ann.close().await.unwrap().waits_for, Some(WaitsFor::FinalRoll));
    assert_eq!(ann.close().await.unwrap().waits_for, Some(WaitsFor::FinalRoll), "closing again decrypts nothing either");
    assert!(club.gateway.election(id).sealed().unwrap().parts().is_empty());
    assert_eq!(club.today().await, "final-roll");

    let request = ann.request_strike([label(1), label(4)], REASON).await.unwrap();
    assert_eq!(ann.request_strike([label(4), label(1)], REASON).await.unwrap().number, request.number, "a repetition");
    assert_refused(ann.agree_to_strike(request.number).await, "second_person_needed", "add a helper");
    assert_refused(ann.declare_roll_final().await, "strike_unanswered", "request 1");
    for _ in 0..2 {
        assert_eq!(club.ben.agree_to_strike(request.number).await.unwrap().state, "struck");
    }
    let shown = club.get("").await;
    assert_eq!((&shown["roll_size"], &shown["voted"], &shown["awaits"]), (&json!(3), &json!(3), &json!("final-roll")));
    let struck = &shown["struck"];
    assert_eq!((&struck["voters"], &struck["ballots"], &struck["strikes"][0]["reason"]), (&json!(2), &json!(1), &json!(REASON)));
    for (ballot, is_struck) in [(kept, Value::Null), (taken_out, json!(true))] {
        assert_eq!(club.gateway.get(&format!("/ballots/{ballot}"), None).await.1["struck"], is_struck);
    }

    assert_eq!(ann.declare_roll_final().await.unwrap().waits_for, Some(WaitsFor::Review), "so few ballots stay held");
    assert_eq!(ann.declare_roll_final().await.unwrap().shown.election.phase, Phase::Tallied, "a repetition is no consent");
    assert_refused(ann.request_strike([label(0)], REASON).await, "roll_final", "");
    ann.publish_result().await.unwrap();
    assert_eq!(club.votes().await, [("Ada".to_owned(), 2), ("Bob".to_owned(), 1)]);
    let approval = format!("POST /elections/{id}/strikes/1/agree");
    assert!(audit_log(&club.gateway).await.iter().any(|line| line.to_string().contains(&approval)));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_quorum_is_that_of_the_roll_without_the_struck() {
    let club = Club::open(Gateway::start().await, board(chair().quorum(50)).open_ballots()).await;
    club.vote(0, "Ada").await;
    club.vote(1, "Ada").await;
    club.strike(&[3, 4]).await;
    assert_eq!(club.ann.close().await.unwrap().waits_for, Some(WaitsFor::FinalRoll));
    assert_eq!(club.ann.declare_roll_final().await.unwrap().shown.election.phase, Phase::Published, "as closing had asked");
    assert_eq!(club.ann.verdicts().await.unwrap()[0].winner_names(), ["Ada"]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_struck_voter_is_told_and_gets_no_key_link_or_reminder() {
    let server = MailServer::start();
    let club = Club::open(posting(&server).await.0, board(chair()).open_ballots()).await;
    club.strike(&[4]).await;
    let told = until("the voter is told", async || server.taken().into_iter().find(|mail| mail.to == label(4))).await;
    assert!(told.data.contains("you have been struck from the roll") && told.data.contains(REASON), "{}", told.data);

    let voter = club.voter(4).await;
    assert_eq!(voter.election().await.unwrap().election.standing().status, VotingStatus::Struck);
    assert!(voter.cast([Choice::one("Ada")]).await.is_err());
    assert_eq!(club.gateway.counts(&club.ann.id().to_string()), (0, 0, 0));
    assert_refused(club.ann.hand_out_link(&label(4)).await, "voter_struck", "");
    assert_eq!(club.ann.invitations().await.unwrap().len(), 4);
    assert_eq!(club.ann.card(&label(4)).await.unwrap().elections[0].voter.as_ref().unwrap().link, CardLink::Struck);
    let marked: Vec<_> =
        club.ann.voters(None).await.unwrap().into_iter().filter(|voter| voter.struck).map(|voter| voter.label).collect();
    assert_eq!(marked, [label(4)]);
    for (voter, struck_from) in [(4, json!([club.ann.id().to_string()])), (3, Value::Null)] {
        let (_, export) = club.gateway.post("/members/export", Some(&club.token), json!({"member": label(voter)})).await;
        assert_eq!(export["struck_from"], struck_from, "{export}");
    }

    let mailings = format!("/elections/{}/mailings", club.ann.id());
    assert!(club.gateway.post(&mailings, Some(&club.token), json!({"kind": "invitation"})).await.0 < 300);
    let is_done = async || Some(club.get("/mailings/1").await["mailing"].clone()).filter(|mailing| mailing["state"] == "done");
    assert_eq!(until("the mailing ends", is_done).await["counts"]["sent"], 4);

    let replace = format!("/elections/{}/replacement", club.ann.id());
    let (_, replacement) = club.gateway.post(&replace, Some(&club.token), json!({"reason": "A name was missing"})).await;
    assert_eq!(replacement["roll_size"], 4, "{replacement}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn paper_must_be_unmarked_first_and_is_settled_only_after_the_final_roll() {
    let club = Club::open(Gateway::start().await, board(chair()).open_ballots().paper(Precedence::FirstWins)).await;
    let (ann, envelope) = (&club.ann, PaperVoters::with_labels([label(0)]));
    ann.mark_paper(&envelope).await.unwrap();
    assert_refused(ann.request_strike([label(0)], REASON).await, "invalid_strike", "`m0@example.org` is marked");
    ann.unmark_paper(&envelope).await.unwrap();
    club.strike(&[0]).await;
    assert_refused(ann.mark_paper(&envelope).await, "voter_struck", "set their envelope aside");

    assert_eq!(ann.close().await.unwrap().waits_for, Some(WaitsFor::FinalRoll));
    let settle = format!("/elections/{}/paper/settle", ann.id());
    assert_eq!(club.gateway.post(&settle, Some(&club.token), json!({})).await.1["code"], "roll_not_final");
    assert!(matches!(ann.declare_roll_final().await.unwrap().waits_for, Some(WaitsFor::Paper(_))));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn taking_out_the_last_ballot_is_warned_of_and_is_not_called_a_vote_of_nobody() {
    let club = Club::open(Gateway::start().await, board(chair()).secret_ballots()).await;
    club.vote(0, "Ada").await;
    assert_eq!(club.ann.request_strike([label(1)], REASON).await.unwrap().too_few, None);
    club.ann.decline_strike(1).await.unwrap();
    assert_eq!(club.ann.request_strike([label(0)], REASON).await.unwrap().too_few.unwrap().ballots, 0);
    club.ben.agree_to_strike(2).await.unwrap();
    assert_eq!(club.ann.close().await.unwrap().waits_for, Some(WaitsFor::FinalRoll));
    let ended = club.ann.declare_roll_final().await.unwrap().shown.election;
    assert_eq!(ended.full.cancel_reason.as_deref(), Some(voting_api::ServerReason::TooFewBallots.as_str()));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn nobody_is_struck_unless_it_was_announced() {
    let club = Club::open(Gateway::start().await, Draft::new("Board").open_ballots().question(chair())).await;
    assert_refused(club.ann.request_strike([label(0)], REASON).await, "striking_not_announced", "");
    assert_refused(club.ann.declare_roll_final().await, "striking_not_announced", "");
    let shown = club.get("").await;
    assert!(shown.get("struck").is_none() && shown.get("awaits").is_none(), "{shown}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_struck_voter_needs_no_letter() {
    let club = Club::open(Gateway::start().await, board(chair())).await;
    assert_eq!(club.get("/reach").await["by_letter"], 5);
    club.strike(&[1, 4]).await;
    assert_eq!(club.get("/reach").await["by_letter"], 3);
    assert_eq!(club.ann.invitations().await.unwrap().len(), 3);
    club.gateway.stop().await;
}

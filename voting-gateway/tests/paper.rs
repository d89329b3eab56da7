//! Paper ballots beside online ones, from the marks to the verified result.

use std::fmt::Debug;

use futures_util::future::try_join_all;
use reqwest::Method;
use serde_json::json;
use voting_api::{
    AwaitedPaper, FiguresModel, NewMeeting, PaperCountState, PaperFilter, PaperStage, PaperVoters, UnopenedBallots,
    UnopenedEffectModel, VoteTime,
};
use voting_client::office::{Election, Invitation, VoteDraft, WaitsFor};
use voting_client::trustee::{Awaited, Step};
use voting_client::{Audience, Choice, Client, Draft, Question};
use voting_core::election::{CountMethodId, Phase, Precedence};
use voting_gateway::{PasswordRule, Role};

use crate::organisers::{audit_log, someone};
use crate::support::{Gateway, PATIENCE, expect_status, key_of};

/// An open election, as its two tellers have it. Both are called "Someone".
struct Desk {
    gateway: Gateway,
    token: String,
    ann: Election,
    ben: Election,
    links: Vec<Invitation>,
}

impl Desk {
    async fn open(draft: Draft, voters: usize) -> Self {
        Self::open_with(draft, voters, async |_| {}).await
    }

    /// `ceremony` does the part of trustees who are people.
    async fn open_with(draft: Draft, voters: usize, ceremony: impl AsyncFnOnce(&Election)) -> Self {
        let (gateway, token) = Gateway::with_admin().await;
        gateway.state.create_account("ben@example.com", "Someone", "a password", &[Role::Admin], PasswordRule::Demo).await.unwrap();
        let ann = gateway.office(&token).create(draft).await.unwrap().with_patience(PATIENCE);
        let ben = gateway.office(someone(&gateway, "ben", Role::Admin).await).election(ann.id());
        ann.enrol((0..voters).map(label)).await.unwrap();
        ceremony(&ann).await;
        ann.open().await.unwrap();
        let mut links = ann.invitations().await.unwrap();
        links.sort_by(|one, other| one.label.cmp(&other.label));
        Self { gateway, token, ann, ben, links }
    }

    async fn vote(&self, voter: usize, choices: Vec<Choice>) -> voting_client::Result<()> {
        Client::new(self.gateway.url(""))?.with_link(&self.links[voter]).await?.cast(choices).await.map(drop)
    }

    async fn mark(&self, voters: impl IntoIterator<Item = usize>) -> u64 {
        self.ann.mark_paper(&PaperVoters::with_labels(voters.into_iter().map(label))).await.unwrap().changed
    }

    async fn agree(&self, contest: u16, figures: &FiguresModel) {
        self.ann.count_paper(contest, figures).await.unwrap();
        self.ben.count_paper(contest, figures).await.unwrap();
    }

    /// Waits, without any request, until the election is in a phase.
    async fn reaches(&self, phase: Phase) {
        let replica = self.gateway.network.replica();
        let (mut heights, id) = (replica.heights(), self.ann.id());
        let reached = heights.wait_for(|_| replica.state().election(id).unwrap().phase() == phase);
        tokio::time::timeout(PATIENCE, reached).await.expect("the election goes on by itself").unwrap();
    }

    /// Returns the votes of a question's options, in the order of the ballot. The bundle must verify.
    async fn votes(&self, contest: usize) -> Vec<u64> {
        let verified = self.ann.client().audit(self.ann.id()).await.unwrap();
        verified.state().tally().unwrap().0[contest].options.clone()
    }

    /// Returns the warning beside the download of a question's ballots.
    async fn caveat(&self, contest: usize) -> String {
        let path = format!("/elections/{}/ballot-file?contest={contest}", self.ann.id());
        let export = self.ann.client().request(Method::GET, &path).fetch::<serde_json::Value>().await.unwrap();
        export["caveat"].as_str().unwrap_or_default().to_owned()
    }

    async fn stop(self) {
        drop((self.ann, self.ben));
        self.gateway.stop().await;
    }
}

fn label(voter: usize) -> String {
    format!("member{voter:02}@example.org")
}

fn shed(precedence: Precedence) -> Draft {
    Draft::new("Shed").question(Question::choose_one("Build it?", ["Yes", "No"])).paper(precedence)
}

/// The key ceremony of an election with one trustee.
async fn make_key(election: &Election) {
    election.publish_now().await.unwrap();
    election.client().trustee(election.id(), key_of(1)).make_key().await.unwrap();
}

fn answer(option: &str) -> Vec<Choice> {
    vec![Choice::one(option)]
}

fn figures(yes: u64, no: u64) -> FiguresModel {
    FiguresModel { valid: yes + no, votes: Some(vec![yes, no]), ..FiguresModel::default() }
}

#[track_caller]
fn refused<T: Debug>(outcome: voting_client::Result<T>, code: &str) -> String {
    let error = outcome.unwrap_err();
    assert!(error.has_code(code), "{code}: {error}");
    error.to_string()
}

/// Voter 0 votes online and then on paper, and voter 1 the other way round. Online everyone says yes, and on paper no.
async fn both_ways(precedence: Precedence, set_aside: &[usize], result: [u64; 2]) {
    let desk = Desk::open(shed(precedence).open_ballots(), 5).await;
    desk.vote(0, answer("Yes")).await.unwrap();
    desk.vote(3, answer("Yes")).await.unwrap();
    assert_eq!(desk.mark(0..3).await, 3);
    assert_eq!(desk.vote(1, answer("Yes")).await.is_ok(), precedence == Precedence::OnlineWins);
    refused(desk.ann.settle_paper(None).await, "wrong_phase");

    let closed = desk.ann.close().await.unwrap();
    assert_eq!((closed.shown.election.phase, closed.waits_for), (Phase::Closed, Some(WaitsFor::Paper(AwaitedPaper::Settlement))));
    let unopened = desk.ann.paper_voters(PaperFilter::SetAside, None).await.unwrap();
    assert!(unopened.into_iter().map(|voter| voter.label).eq(set_aside.iter().copied().map(label)));
    assert_eq!(desk.ann.paper().await.unwrap().online, result[0]);
    let settled = desk.ann.settle_paper(Some(3)).await.unwrap();
    assert_eq!((settled.stage, settled.online, settled.contests[0].ballots), (PaperStage::Counting, result[0], result[1]));
    assert_eq!(desk.ann.close().await.unwrap().waits_for, Some(WaitsFor::Paper(AwaitedPaper::Figures)));

    desk.agree(0, &figures(0, result[1])).await;
    desk.reaches(Phase::Published).await;
    assert_eq!(desk.votes(0).await, result);
    assert_eq!(desk.ann.client().elections().await.unwrap()[0].full.voted, result[0] + result[1]);
    let listed =
        crate::support::live::Client::hello(desk.gateway.address, None, serde_json::json!({})).await.follow("elections").await;
    assert_eq!(listed["data"]["elections"][0]["voted"], result[0] + result[1], "the pages' lists follow this channel");
    desk.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn paper_wins() {
    both_ways(Precedence::PaperWins, &[], [1, 3]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn online_wins() {
    both_ways(Precedence::OnlineWins, &[0, 1], [3, 1]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_first_vote_wins() {
    both_ways(Precedence::FirstWins, &[0], [2, 2]).await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn clerks_mark_by_code_and_by_label_at_the_same_time() {
    let desk = Desk::open(shed(Precedence::PaperWins).open_ballots(), 12).await;
    let (path, token) = (format!("/elections/{}/paper", desk.ann.id()), Some(desk.token.as_str()));
    let code = |voter: usize| desk.links[voter].link.rsplit_once('#').unwrap().1.to_owned();

    let named = json!({"codes": [code(0).to_lowercase(), desk.links[1].link], "labels": [label(0), label(2).to_uppercase()]});
    for changed in [3, 0] {
        let (status, marks) = desk.gateway.post(&format!("{path}/mark"), token, named.clone()).await;
        assert_eq!((status, &marks["changed"], marks["voters"].as_array().unwrap().len()), (200, &json!(changed), 3), "{marks}");
    }
    let wrong = json!({"codes": [code(3), "12345"], "labels": ["nobody"]});
    let (_, problem) = desk.gateway.post(&format!("{path}/mark"), token, wrong).await;
    assert_eq!((&problem["code"], &problem["errors"][1]["line"]), (&json!("paper_code_mistyped"), &json!(3)), "{problem}");
    refused(desk.ann.mark_paper(&PaperVoters::with_codes(["00000-00000-00000-00000"])).await, "paper_code_unknown");
    assert_eq!(desk.gateway.get(&path, token).await.1["marked"], 3, "one unknown voter stops the whole list");

    // Four clerks at two gateways have overlapping piles.
    let other = desk.gateway.another(|_| {}).await;
    let there = Client::new(format!("http://{}", other.address)).unwrap().with_token(desk.token.clone());
    let there = there.office().election(desk.ann.id());
    let piles = [(&desk.ann, 3..7), (&there, 5..9), (&desk.ben, 6..10), (&there, 3..10)];
    let marking = piles.map(|(clerk, pile)| async move { clerk.mark_paper(&PaperVoters::with_labels(pile.map(label))).await });
    let outcomes = try_join_all(marking).await.unwrap();
    assert!(outcomes.iter().flat_map(|marks| &marks.voters).all(|voter| voter.marked));
    assert_eq!(outcomes.iter().map(|marks| marks.marked).max(), Some(10));
    drop(there);
    other.stop().await;

    for changed in [1, 0] {
        let marks = desk.ann.unmark_paper(&PaperVoters::with_codes([code(9)])).await.unwrap();
        assert_eq!((marks.changed, marks.marked, marks.voters[0].marked), (changed, 9, false));
    }
    desk.vote(9, answer("Yes")).await.unwrap();
    let (_, roll) = desk.gateway.get(&format!("/elections/{}/voters", desk.ann.id()), token).await;
    assert_eq!(roll["voters"].as_array().unwrap().iter().filter(|voter| voter["has_voted"] == true).count(), 10, "{roll}");
    let (_, page) = desk.gateway.get(&format!("{path}/voters?show=marked&search=member0&limit=2"), token).await;
    assert_eq!((&page["found"], &page["voters"][1]["label"]), (&json!(9), &json!(label(1))), "{page}");

    desk.ann.close().await.unwrap();
    refused(desk.ann.settle_paper(Some(10)).await, "changed_meanwhile");
    desk.ann.settle_paper(Some(9)).await.unwrap();
    desk.ann.settle_paper(Some(9)).await.unwrap();
    refused(desk.ann.mark_paper(&PaperVoters::with_labels([label(11)])).await, "paper_settled");
    let log = audit_log(&desk.gateway).await;
    for step in ["mark", "unmark", "settle"] {
        assert!(log.iter().any(|line| line["what"] == format!("POST {path}/{step}") && line["who"].is_string()), "{step}");
    }
    assert!(!format!("{log:?}").contains("member0"), "the log names no voter");
    desk.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn two_people_must_agree_on_possible_figures() {
    let desk = Desk::open(shed(Precedence::PaperWins).open_ballots(), 4).await;
    let path = format!("/elections/{}/paper", desk.ann.id());
    desk.mark(0..3).await;
    desk.ann.close_unpublished().await.unwrap();
    refused(desk.ann.count_paper(0, &figures(2, 1)).await, "paper_unsettled");
    desk.ann.settle_paper(None).await.unwrap();
    refused(desk.ann.count_paper(0, &figures(3, 1)).await, "paper_exceeds");
    refused(desk.ann.count_paper(0, &FiguresModel { valid: 2, ..figures(2, 1) }).await, "paper_figures");
    refused(desk.ann.count_paper(1, &figures(2, 1)).await, "paper_contest");

    for _ in 0..2 {
        assert_eq!(desk.ann.count_paper(0, &figures(2, 1)).await.unwrap().contests[0].state, PaperCountState::Awaited);
    }
    let seen = desk.ben.count_paper(0, &figures(1, 2)).await.unwrap().contests.remove(0);
    assert_eq!((seen.state, seen.mine, seen.agreed), (PaperCountState::Differs, Some(figures(1, 2)), None));
    assert!(seen.tellers.iter().all(|name| name.starts_with("Someone (")) && seen.tellers[0] != seen.tellers[1]);

    // A new name does not make a new teller.
    let rename = json!({"name": "Ben"});
    let person = format!(
        "/people/{}",
        desk.gateway.get("/auth/me", Some(&someone(&desk.gateway, "ben", Role::Admin).await)).await.1["id"].as_str().unwrap()
    );
    expect_status(200, desk.gateway.ask(Method::PUT, &person, Some(&desk.token), Some(rename)).await);
    assert_eq!(desk.ben.paper().await.unwrap().teller.as_ref(), Some(&seen.tellers[1]));

    let (status, agreed) =
        desk.gateway.ask(Method::PUT, &format!("{path}/figures/0"), Some(&desk.token), Some(json!(figures(1, 2)))).await;
    assert_eq!((status, &agreed["stage"], &agreed["contests"][0]["agreed"]["votes"]), (200, &json!("complete"), &json!([1, 2])));
    desk.reaches(Phase::Tallied).await;
    desk.ben.count_paper(0, &figures(1, 2)).await.unwrap();
    desk.ann.publish_result().await.unwrap();
    assert_eq!(desk.votes(0).await, [1, 2]);
    desk.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_server_mixes_and_decrypts_only_after_the_paper() {
    let chair = Question::new("Chair", CountMethodId::InstantRunoff, ["Ada", "Bob", "Cyd"]);
    let discharge = Question::choose_one("Discharge?", ["Yes", "No"]).audience(Audience::everyone().except([label(14)]));
    let desk = Desk::open(Draft::new("Meeting").question(chair).question(discharge).paper(Precedence::PaperWins), 15).await;
    let versions = desk.ann.paper_versions().await.unwrap();
    let versions: Vec<_> = versions.into_iter().map(|version| (version.contests, version.voters, version.weight)).collect();
    assert_eq!(versions, [(vec![0, 1], 14, Some(1)), (vec![0], 1, Some(1))]);

    let choices = |voter| match voter {
        0..5 => vec![Choice::ranked(["Bob"]), Choice::one("No")],
        _ => vec![Choice::ranked(["Ada"]), Choice::one("Yes")],
    };
    try_join_all((0..12).map(|voter| desk.vote(voter, choices(voter)))).await.unwrap();
    desk.mark(11..15).await;
    assert_eq!(desk.ann.close().await.unwrap().waits_for, Some(WaitsFor::Paper(AwaitedPaper::Settlement)));
    let settled = desk.ann.settle_paper(None).await.unwrap();
    assert_eq!((settled.online, settled.contests[0].ballots, settled.contests[1].ballots), (11, 4, 3));

    assert!(
        refused(desk.ann.read_ballot_file(0, b"3: Bob\n1: Eve Stone > Bob\n").await, "invalid_ballot_file").contains("Eve Stone")
    );
    refused(desk.ann.read_ballot_file(1, b"3: Yes\n").await, "invalid_ballot_file");
    let files = [(&desk.ann, "Rank 1;Rank 2\nCyd;Bob\nbob;\nBob;\nBob;\n"), (&desk.ben, "3: Bob\n1: Cyd > Bob\n")];
    for (teller, file) in files {
        teller.count_paper(0, &teller.read_ballot_file(0, file.as_bytes()).await.unwrap().figures).await.unwrap();
    }
    assert!(desk.ann.client().secrecy(desk.ann.id()).await.unwrap().mixes.iter().all(|mix| mix.mixers.is_empty()));
    desk.agree(1, &figures(1, 2)).await;

    desk.reaches(Phase::Published).await;
    assert_eq!(desk.ann.result().await.unwrap().contests[0].options[0].name, "Bob", "Ada leads online");
    assert_eq!(desk.votes(1).await, [7, 7]);
    desk.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_voter_who_may_answer_no_question_is_not_marked() {
    let discharge = || Question::motion("Discharge").audience(Audience::everyone().except([label(0)]));
    let check = async |vote: &Election| {
        let refusal = refused(vote.mark_paper(&PaperVoters::with_labels([label(1), label(0)])).await, "not_entitled");
        assert!(refusal.contains(&label(0)), "{refusal}");
        let marks = vote.mark_paper(&PaperVoters::with_labels([label(1)])).await.unwrap();
        assert_eq!((marks.changed, marks.marked), (1, 1));
    };
    let desk = Desk::open(Draft::new("Board").question(discharge()).paper(Precedence::FirstWins).open_ballots(), 12).await;
    check(&desk.ann).await;

    let new = NewMeeting { title: "Autumn".into(), ..NewMeeting::default() };
    let meeting = desk.gateway.office(&desk.token).create_meeting(&new).await.unwrap();
    let members: Vec<_> = (0..12).map(label).collect();
    meeting.roll().enrol(members.clone()).await.unwrap();
    let vote = meeting.ask(VoteDraft::new(discharge()).paper(Precedence::FirstWins).when(VoteTime::Later)).await.unwrap();
    meeting.open().await.unwrap();
    try_join_all(members.iter().map(|member| meeting.check_in(member))).await.unwrap();
    vote.call().await.unwrap();
    check(&vote.election()).await;
    drop((meeting, vote));
    desk.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_trustee_waits_for_the_paper() {
    let draft = shed(Precedence::PaperWins).trustee("Cyd", key_of(1).public());
    let desk = Desk::open_with(draft, 6, make_key).await;
    try_join_all((0..6).map(|voter| desk.vote(voter, answer("Yes")))).await.unwrap();
    desk.mark([0]).await;
    desk.ann.close().await.unwrap();

    let trustee = desk.gateway.client().trustee(desk.ann.id(), key_of(1));
    assert_eq!(trustee.step().await.unwrap(), Step::Waiting(Awaited::Paper));
    refused(trustee.decrypt().await, "paper_unfinished");
    desk.ann.settle_paper(None).await.unwrap();
    let bundle = format!("/elections/{}/bundle", desk.ann.id());
    desk.ann.count_paper(0, &figures(0, 1)).await.unwrap();
    assert_eq!(desk.gateway.send(Method::GET, &bundle, None, None).await.status(), 403, "it has the first teller's figures");
    desk.ann.client().audit(desk.ann.id()).await.unwrap();
    desk.ben.count_paper(0, &figures(0, 1)).await.unwrap();
    trustee.attend().await.unwrap();
    desk.reaches(Phase::Tallied).await;
    desk.ann.publish_result().await.unwrap();
    assert_eq!(desk.votes(0).await, [5, 1]);
    desk.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_single_paper_ballot_holds_the_result() {
    let desk = Desk::open(shed(Precedence::PaperWins), 11).await;
    try_join_all((0..10).map(|voter| desk.vote(voter, answer(if voter < 6 { "Yes" } else { "No" })))).await.unwrap();
    desk.mark([10]).await;
    desk.ann.close().await.unwrap();
    desk.ann.settle_paper(None).await.unwrap();
    desk.agree(0, &figures(0, 1)).await;
    desk.reaches(Phase::Tallied).await;
    let path = format!("/elections/{}", desk.ann.id());
    let (_, shown) = desk.gateway.get(&path, Some(desk.token.as_str())).await;
    assert_eq!(shown["discloses"]["few"], 1, "{shown}");
    assert_eq!(desk.gateway.send(Method::GET, &format!("{path}/bundle"), None, None).await.status(), 403);
    desk.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_secret_election_wholly_on_paper_is_counted() {
    let desk = Desk::open(shed(Precedence::PaperWins), 12).await;
    desk.mark(0..12).await;
    desk.ann.close().await.unwrap();
    desk.ann.settle_paper(Some(12)).await.unwrap();
    desk.agree(0, &figures(9, 3)).await;
    desk.reaches(Phase::Published).await;
    assert_eq!(desk.votes(0).await, [9, 3]);
    desk.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meetings_secret_vote_wholly_on_paper_is_carried() {
    let (gateway, token) = Gateway::with_admin().await;
    let new = NewMeeting { title: "Autumn".into(), ..NewMeeting::default() };
    let meeting = gateway.office(&token).create_meeting(&new).await.unwrap();
    let members: Vec<_> = (0..12).map(label).collect();
    meeting.roll().enrol(members.clone()).await.unwrap();
    meeting.open().await.unwrap();
    try_join_all(members.iter().map(|member| meeting.check_in(member))).await.unwrap();
    let vote = meeting.ask(VoteDraft::new(Question::motion("Raise the dues")).paper(Precedence::PaperWins)).await.unwrap();
    let ben = gateway.office(someone(&gateway, "ben", Role::Admin).await).election(vote.id());
    let desk = Desk { gateway, token, ann: vote.election(), ben, links: Vec::new() };

    desk.mark(0..12).await;
    vote.close().await.unwrap();
    desk.ann.settle_paper(Some(12)).await.unwrap();
    meeting.close().await.unwrap();
    let bundle = format!("/elections/{}/bundle", meeting.id());
    desk.ann.count_paper(0, &figures(9, 3)).await.unwrap();
    assert_eq!(desk.gateway.send(Method::GET, &bundle, None, None).await.status(), 403, "it has the first teller's figures");
    desk.ben.count_paper(0, &figures(9, 3)).await.unwrap();
    desk.reaches(Phase::Published).await;
    let winner = desk.ann.client().reported_result(vote.id()).await.unwrap().contests[0].options[0].clone();
    assert_eq!((winner.name.as_str(), winner.votes, winner.elected), ("For", 9, true));
    desk.ann.client().audit(meeting.id()).await.unwrap();
    drop((meeting, vote));
    desk.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn two_online_ballots_stay_sealed_and_the_result_says_what_they_could_have_changed() {
    let draft = shed(Precedence::PaperWins).question(Question::choose_one("Paint it?", ["Yes", "No"]));
    let desk = Desk::open_with(draft.trustee("Cyd", key_of(1).public()), 9, make_key).await;
    try_join_all((0..2).map(|voter| desk.vote(voter, vec![Choice::one("No"), Choice::one("No")]))).await.unwrap();
    desk.mark(2..9).await;
    desk.ann.close().await.unwrap();
    let effects = |unopened: Vec<UnopenedBallots>| unopened.iter().map(|found| (found.ballots, found.effect)).collect::<Vec<_>>();
    assert_eq!(effects(desk.ann.paper_full().await.unwrap().unopened), [(2, None); 2]);

    desk.ann.settle_paper(None).await.unwrap();
    desk.agree(0, &figures(5, 2)).await;
    desk.agree(1, &figures(4, 3)).await;
    desk.reaches(Phase::Tallied).await;
    let (client, id) = (desk.ann.client(), desk.ann.id());
    client.trustee(id, key_of(1)).attend().await.unwrap();
    assert_eq!(desk.ann.close().await.unwrap().shown.election.phase, Phase::Published);
    let expected = [UnopenedEffectModel::Harmless, UnopenedEffectModel::Decisive].map(|effect| (2, Some(effect)));
    assert_eq!(effects(client.reported_result_full(id).await.unwrap().unopened), expected);
    let result = client.reported_result(id).await.unwrap();
    let winners = result.contests.iter().map(|contest| contest.options.iter().filter(|option| option.elected).count());
    assert_eq!((winners.collect::<Vec<_>>(), result.notes.contests[1].withheld), (vec![1, 0], Some(true)));
    assert_eq!(desk.votes(1).await, [4, 3]);
    desk.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn only_the_settlement_shows_that_nobody_voted() {
    let desk = Desk::open(shed(Precedence::OnlineWins), 2).await;
    assert_eq!(desk.ann.close().await.unwrap().shown.election.phase, Phase::Closed);
    desk.ann.settle_paper(Some(0)).await.unwrap();
    desk.reaches(Phase::Cancelled).await;
    desk.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn shares_with_decimals_count_in_full_on_paper() {
    let ranked = Question::new("Chair", CountMethodId::InstantRunoff, ["Ada", "Bob"]);
    let draft =
        Draft::new("Owners").question(Question::motion("Roof")).question(ranked).open_ballots().paper(Precedence::PaperWins);
    let weigh = async |election: &Election| {
        let rows = (0..).zip(["187.5", "120.25", "200", "100"]).map(|(voter, weight)| format!("{},{weight}\n", label(voter)));
        let list = format!("email,weight\n{}", rows.collect::<String>());
        election.enrol_from_file_full(list).await.unwrap();
    };
    let desk = Desk::open_with(draft, 4, weigh).await;
    desk.vote(0, vec![Choice::one("Against"), Choice::ranked(["Bob"])]).await.unwrap();
    desk.vote(1, vec![Choice::one("For"), Choice::ranked(["Bob"])]).await.unwrap();
    desk.mark([2, 3]).await;
    desk.ann.close().await.unwrap();
    desk.ann.settle_paper(None).await.unwrap();

    let scale = desk.ann.client().units(desk.ann.id()).await.unwrap().scale();
    refused(desk.ann.count_paper(0, &figures(300, 0)).await, "paper_figures");
    desk.agree(0, &figures(scale.parse("300").unwrap(), 0)).await;
    let read = async |file: &str| desk.ann.read_ballot_file(1, file.as_bytes()).await.map(|read| read.figures);
    assert_eq!(read("Rank 1,Rank 2\nAda,Bob\nBob,Ada\n").await.unwrap().valid, 200, "each row is one vote");
    refused(read("0.125: Ada > Bob\n").await, "invalid_ballot_file");
    let split = read("299.75: Ada > Bob\n0,25: Bob\n").await.unwrap();
    assert!(refused(desk.ann.count_paper(1, &split).await, "paper_figures").contains("a multiple of 100 votes"));
    desk.agree(1, &read("200.00: Ada > Bob\n100,00: Bob\n").await.unwrap()).await;
    desk.reaches(Phase::Published).await;
    assert_eq!((desk.votes(0).await, desk.votes(1).await), (vec![42_025, 18_750], vec![20_000, 40_775]));
    assert!(desk.caveat(1).await.contains("not how many people cast them"));
    desk.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_download_warns_of_the_paper_ballots_that_it_lacks() {
    let ranked = Question::new("Chair", CountMethodId::InstantRunoff, ["Ada", "Bob"]);
    let desk = Desk::open(Draft::new("Board").question(ranked).open_ballots().paper(Precedence::PaperWins), 4).await;
    desk.vote(0, vec![Choice::ranked(["Bob"])]).await.unwrap();
    desk.mark(1..4).await;
    desk.ann.close().await.unwrap();
    desk.ann.settle_paper(None).await.unwrap();
    desk.agree(0, &desk.ann.read_ballot_file(0, b"2: Ada > Bob\n").await.unwrap().figures).await;
    desk.reaches(Phase::Published).await;
    assert!(desk.caveat(0).await.contains("may leave out invalid ballots"));
    desk.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn figures_that_the_counted_weights_cannot_make_are_refused() {
    let draft = Draft::new("Owners").question(Question::motion("Roof")).open_ballots().paper(Precedence::OnlineWins);
    let weigh = async |election: &Election| {
        let list = format!("email,weight\n{},3\n{},10\n{},10\n", label(0), label(1), label(2));
        election.enrol_from_file_full(list).await.unwrap();
    };
    let desk = Desk::open_with(draft, 3, weigh).await;
    // This voter's envelope is set aside, so their 3 votes cannot explain a 13.
    desk.vote(0, vec![Choice::one("For")]).await.unwrap();
    desk.mark(0..3).await;
    desk.ann.close().await.unwrap();
    desk.ann.settle_paper(None).await.unwrap();

    let said = refused(desk.ann.count_paper(0, &figures(13, 7)).await, "paper_figures");
    assert!(said.contains("the figure 13 cannot be right") && said.contains("a multiple of 10 votes"), "{said}");
    refused(desk.ann.count_paper(0, &FiguresModel { invalid: 1, ..figures(10, 0) }).await, "paper_figures");
    desk.ann.count_paper(0, &figures(10, 10)).await.unwrap();
    desk.stop().await;
}

//! A late voter, a strike and a withdrawal are checked as the announcement is, and a late voter gets their groups.

use reqwest::Method;
use serde_json::{Value, json};
use voting_api::{ChangeRisk, MemberGroup, PlainVerdict, RiskKind, RollSource};
use voting_client::office::{Election, Member, MemberImport};
use voting_client::{Choice, Draft, Question};
use voting_gateway::Role;

use crate::organisers::someone;
use crate::own_rules::{HOUSES, Synod, by_houses, open_ballots, options};
use crate::own_rules_mixed::{Session, post};
use crate::support::{Gateway, assert_refused};

const REASON: &str = "A mistake in the list";

/// A secret motion that needs all three houses, and three ballots for a decryption.
fn guarded() -> Value {
    let sealing = json!({"min_ballots": 3, "trustees": [{"name": "The voting server"}]});
    json!({"title": "Synod", "timing": "officer", "striking": true, "sealing": sealing, "contests": [by_houses(&HOUSES)]})
}

fn kinds(risks: &[ChangeRisk]) -> Vec<RiskKind> {
    risks.iter().map(|risk| risk.kind).collect()
}

/// Returns the same election for a second organiser.
async fn for_second(synod: &Synod, election: &Election) -> Election {
    let token = someone(&synod.gateway, "olga", Role::Admin).await;
    synod.gateway.office(token).election(election.id())
}

/// Has members 1 to `last` vote for the motion.
async fn vote_for(synod: &Synod, election: &Election, last: u64) {
    for member in 1..=last {
        synod.voter(election, member).await.cast([Choice::one("For")]).await.unwrap();
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_late_voter_who_may_be_on_the_roll_already_is_named() {
    let (gateway, admin) = Gateway::with_admin().await;
    let election = gateway.office(&admin).create(Draft::new("Shed").question(Question::motion("Build it"))).await.unwrap();
    election.enrol((1..=3).map(|number| Member::numbered(number).named(format!("Ben Ray {number}")))).await.unwrap();
    election.open().await.unwrap();
    let list = "Email,Name\nben@example.org,ben ray 2\nkim@example.org,Kim Lund\n";
    let risks = election.request_late_voters_full(list, REASON).await.unwrap().risks;
    assert_eq!((kinds(&risks), risks[0].title.as_str()), (vec![RiskKind::Namesake], "ben ray 2"));
    gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_late_voter_needs_a_house_and_gets_it_from_their_row() {
    let synod = Synod::start().await;
    let mut new = guarded();
    new["striking"] = false.into(); // so that closing counts it
    let election = synod.open(new).await;
    for (list, code, words) in [
        ("Member no;Name\n10;Kim\n", "group_needed", "a column headed `House`"),
        ("Member no;Name;House\n10;Kim;\n", "group_needed", "does not say"),
        ("Member no;Name;House\n10;Kim;Lords\n", "group_needed", "`Lords`"),
        ("Member no;Name;House\n10;Kim;-\n", "audience_too_small", "only 1 voter is in none of its groups"),
    ] {
        assert_refused(election.request_late_voters_full(list, REASON).await, code, words);
    }
    let list = format!("Member no;Name;house\n10;Kim;{}\n", HOUSES[1].to_uppercase());
    let request = election.request_late_voters_full(list, REASON).await.unwrap();
    assert_eq!(request.groups[0].groups, [HOUSES[1]]);
    assert_eq!((request.ignored, request.risks), (None, Vec::new()));
    for_second(&synod, &election).await.agree_to_late_voters(request.number).await.unwrap();
    vote_for(&synod, &election, 10).await;
    assert_eq!(synod.close(&election).await[0].verdict, PlainVerdict::Carried);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_row_cannot_overrule_the_member_list_and_a_voter_in_no_house_is_warned_of() {
    let synod = Synod::start().await;
    let election = synod.open(open_ballots(&json!([by_houses(&HOUSES)]))).await;
    let rows: Vec<_> = (1..=10).map(|number| format!("{number};Member {number};{}", HOUSES[(number - 1) / 3 % 3])).collect();
    let import = MemberImport::new(format!("Member no;Name;House\n{}\n", rows.join("\n"))).group_by(["House"]);
    election.client().office().members().import_full(&import).await.unwrap();
    let other_house = format!("Member no;Name;House\n10;Kim;{}\n", HOUSES[1]);
    assert_refused(election.request_late_voters_full(other_house, REASON).await, "group_needed", "differ");
    let listed = election.request_late_voters_full("Member no;Name\n10;Kim\n", REASON).await.unwrap();
    assert_eq!(listed.groups[0].groups, [HOUSES[0]]);

    let homeless = election.request_late_voters_full("Member no;Name;House\n11;Lee;-\n", REASON).await.unwrap();
    assert_eq!(kinds(&homeless.risks), [RiskKind::NoGroup]);
    let second = for_second(&synod, &election).await;
    assert_eq!(second.late_voters_full().await.unwrap().requests[1].risks, homeless.risks);
    second.agree_to_late_voters(homeless.number).await.unwrap();
    assert!(second.late_voters_full().await.unwrap().requests[1].risks.is_empty());
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn striking_a_house_down_to_two_is_warned_of_before_and_after_the_close() {
    let synod = Synod::start().await;
    let election = synod.open(guarded()).await;
    vote_for(&synod, &election, 9).await;
    let request = election.request_strike(["1"], REASON).await.unwrap();
    assert_eq!(kinds(&request.risks), [RiskKind::SmallGroup]);
    assert_eq!((&request.risks[0].groups[0][..], request.risks[0].left, request.risks[0].needed), (HOUSES[0], 2, 3));

    synod.ok(Method::POST, &format!("/elections/{}/close", election.id()), json!({})).await;
    let shown = for_second(&synod, &election).await.strikes().await.unwrap();
    assert_eq!(kinds(&shown.requests[0].risks), [RiskKind::FewInGroup]);
    let whole_house = election.request_strike(["1", "2", "3"], REASON).await.unwrap();
    assert_eq!(kinds(&whole_house.risks), [RiskKind::OutOfReach]);
    let most = election.request_strike(["1", "2", "3", "4", "5", "6", "7"], REASON).await.unwrap();
    assert_eq!(most.too_few.map(|too_few| too_few.ballots), Some(2));
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_strike_that_costs_the_quorum_or_points_to_an_open_ballot_is_warned_of() {
    let synod = Synod::start().await;
    let rules = json!({"conditions": [{"measure": "turnout", "needs": "at least 2"}]});
    let mut new = open_ballots(&json!([{"title": "Boat", "motion": true, "rules": rules}]));
    new["striking"] = true.into();
    let election = synod.open(new).await;
    vote_for(&synod, &election, 2).await;
    assert_eq!(kinds(&election.request_strike(["1"], REASON).await.unwrap().risks), [RiskKind::OpenBallot]);
    synod.ok(Method::POST, &format!("/elections/{}/close", election.id()), json!({})).await;
    assert_eq!(kinds(&election.strikes().await.unwrap().requests[0].risks), [RiskKind::OutOfReach, RiskKind::OpenBallot]);
    assert_eq!(election.request_strike(["3"], REASON).await.unwrap().risks, []);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_withdrawal_that_leaves_a_seat_without_a_candidate_is_warned_of() {
    let synod = Synod::start().await;
    let people = json!([{"name": "Ada", "gender": "woman"}, {"name": "Bob", "gender": "man"}, {"name": "Cyd", "gender": "man"}]);
    let limits = json!([{"label": "gender", "value": "woman", "at_least": 1}]);
    let rules = json!({"method": "approval", "seats": 2, "limits": limits, "candidates": people});
    let board = json!({"title": "Board", "options": options(&["Ada", "Bob", "Cyd"]), "rules": rules});
    let election = synod.open(open_ballots(&json!([board]))).await;
    let of_ada = election.request_withdrawal_full(0, 0, REASON).await.unwrap();
    assert_eq!(kinds(&of_ada.risks), [RiskKind::ReservedSeats]);
    let of_bob = election.request_withdrawal_full(0, 1, REASON).await.unwrap();
    assert_eq!(of_bob.risks, []);

    let second = for_second(&synod, &election).await;
    second.agree_to_withdrawal(of_bob.number).await.unwrap();
    let waiting = second.withdrawals_full().await.unwrap().requests;
    assert_eq!(kinds(&waiting[0].risks), [RiskKind::FewCandidates, RiskKind::ReservedSeats]);
    synod.gateway.stop().await;
}

/// A secret motion for the three bishops, whose ballots are decrypted if there are at least so many.
fn for_bishops(min_ballots: u64) -> Value {
    let bishops = json!({"name": HOUSES[0], "groups": [{"column": "House", "value": HOUSES[0]}]});
    let mut new = guarded();
    new["sealing"]["min_ballots"] = min_ballots.into();
    new["contests"] = json!([{"title": "Mitres", "motion": true, "audience": bishops}]);
    new
}

async fn risks_of_striking(election: &Election, member: &str) -> Vec<RiskKind> {
    kinds(&election.request_strike([member], REASON).await.unwrap().risks)
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn striking_a_group_below_its_decryption_is_warned_of_before_and_after_it_has_voted() {
    let synod = Synod::start().await;
    let election = synod.open(for_bishops(3)).await;
    assert_eq!(risks_of_striking(&election, "1").await, [RiskKind::FewVoters]);
    assert_eq!(risks_of_striking(&election, "4").await, []);
    vote_for(&synod, &election, 3).await;
    synod.ok(Method::POST, &format!("/elections/{}/close", election.id()), json!({})).await;
    assert_eq!(risks_of_striking(&election, "2").await, [RiskKind::FewBallots, RiskKind::FewAnswers]);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_strike_that_leaves_two_voters_is_warned_of_before_they_have_voted() {
    let synod = Synod::start().await;
    let election = synod.open(for_bishops(1)).await;
    assert_eq!(risks_of_striking(&election, "1").await, [RiskKind::Revealing]);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_late_voter_whose_weight_stands_out_is_warned_of() {
    let synod = Synod::start().await;
    let new = json!({"title": "Synod", "timing": "officer", "secrecy": "secret", "contests": [{"title": "Boat", "motion": true}]});
    let election = synod.office.election(post(&synod, "/elections", new).await["id"].as_str().unwrap().parse().unwrap());
    let equals = [HOUSES[0], HOUSES[1]].map(|house| MemberGroup::new("House", house));
    election.fill_roll(&RollSource::members(equals)).await.unwrap();
    election.open().await.unwrap();
    let heavy = election.request_late_voters_full("Member no;Name;Votes\n10;Kim;20\n", REASON).await.unwrap();
    assert_eq!(kinds(&heavy.risks), [RiskKind::RevealingWeights]);
    assert_eq!(election.request_late_voters_full("Member no;Name;Votes\n11;Lee;1\n", REASON).await.unwrap().risks, []);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_withdrawal_after_the_first_ballot_is_warned_of_if_the_majority_is_one_of_all_members() {
    let synod = Synod::start().await;
    let needing = |title: &str, of: &str| {
        let rules = json!({"conditions": [{"measure": "votes", "needs": "more than 1/2", "of": of}]});
        json!({"title": title, "method": "plurality", "options": options(&["Ada", "Bob", "Cyd"]), "rules": rules})
    };
    let election = synod.open(open_ballots(&json!([needing("Chiar", "entitled"), needing("Clerk", "cast")]))).await;
    let correction = json!({"place": "question", "question": 0, "corrected": "Chair"});
    post(&synod, &format!("/elections/{}/corrections", election.id()), correction).await;
    assert_eq!(election.request_withdrawal_full(0, 0, REASON).await.unwrap().risks, []);

    synod.voter(&election, 1).await.cast([Choice::one("Bob"), Choice::one("Bob")]).await.unwrap();
    let risks = election.request_withdrawal_full(0, 1, REASON).await.unwrap().risks;
    assert_eq!((kinds(&risks), risks[0].title.as_str()), (vec![RiskKind::HarderMajority], "Chair"));
    assert_eq!(election.request_withdrawal_full(1, 1, REASON).await.unwrap().risks, []);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_meeting_is_warned_of_what_a_late_voter_does_to_the_votes_that_are_still_to_come() {
    let synod = Synod::start().await;
    let session = Session::open(&synod, json!({"title": "Synod", "secrecy": "secret"}), &[by_houses(&HOUSES)], &[1, 4, 7]).await;
    let roll = synod.office.meeting(session.path.trim_start_matches("/meetings/").parse().unwrap()).roll();
    let request = roll.request_late_voters_full("Member no;Name;House\n10;Kim;-\n", REASON).await.unwrap();
    assert_eq!(kinds(&request.risks), [RiskKind::Revealing, RiskKind::NoGroup]);
    assert_eq!(request.risks[0].title, "Canon 7");
    post(&synod, &format!("{}/votes/{}/open", session.path, session.votes[0]), json!({})).await;
    assert_eq!(roll.late_voters_full().await.unwrap().requests[0].risks, [], "they have no part in a vote that has been called");
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_late_voter_keeps_the_house_from_their_row_in_a_replacement() {
    let synod = Synod::start().await;
    let election = synod.open(guarded()).await;
    let request = election.request_late_voters_full(format!("Member no;Name;House\n10;Kim;{}\n", HOUSES[1]), REASON).await.unwrap();
    for_second(&synod, &election).await.agree_to_late_voters(request.number).await.unwrap();
    let draft = post(&synod, &format!("/elections/{}/replacement", election.id()), json!({"reason": "A wrong date"})).await;
    assert!(!draft["differences"].to_string().contains("Kim"), "{draft}");
    let announced = post(&synod, &format!("/elections/{}/publish", draft["id"].as_str().unwrap()), json!({})).await;
    assert_eq!(announced["contests"][0]["groups"][1]["voters"], 4);
    synod.gateway.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replacement_does_not_say_that_a_struck_voter_leaves_their_group() {
    let synod = Synod::start().await;
    let election = synod.open(for_bishops(1)).await;
    let request = election.request_strike(["1"], REASON).await.unwrap();
    for_second(&synod, &election).await.agree_to_strike(request.number).await.unwrap();
    let list = MemberImport::new("Member no;Name;House\n3;Member 3;Bishops\n".to_owned()).group_by(["House"]);
    synod.office.members().import_full(&list).await.unwrap();
    let draft = post(&synod, &format!("/elections/{}/replacement", election.id()), json!({"reason": "A wrong date"})).await;
    assert!(draft["differences"].to_string().contains("Member 2 is no longer in the group"), "{draft}");
    synod.gateway.stop().await;
}

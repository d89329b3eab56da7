//! One or two people who cast all the ballots on a question raise an alarm. No step leads there unannounced, and with a partner
//! of release 0.1.3, at which nobody can accept it, that step is refused.

use std::time::Duration;

use serde_json::json;
use voting_api::{PaperVoters, ProxyLapse, RollSource, TodayKind};
use voting_client::{Audience, Choice, ProxyRules, Question};
use voting_core::election::Precedence;

use super::pair::{Pair, board, member, members, votes};
use crate::support::assert_refused;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_small_group_with_a_proxy_is_warned_of_and_the_election_stays_open_until_a_third_person_has_voted() {
    let mut pair = Pair::start().await;
    let office = pair.home.office();
    let listed = [(1, "Youth"), (2, "Youth"), (3, "Youth"), (4, "Seniors"), (5, "Seniors")];
    office.members().sync(listed.map(|(number, section)| member(number).in_group("Section", section))).await.unwrap();
    let youth = Question::choose_one("Youth seat", ["Cyd", "Dan"]).audience(Audience::group("Section", "Youth"));
    let proxies = ProxyRules { most_held: 1, most_percent: None, is_either: false };
    let id = office.create(board().question(youth).proxies(proxies)).await.unwrap().id();
    let election = pair.home.election(id);
    election.fill_roll(&RollSource::members([])).await.unwrap();
    assert_eq!(election.proxy_risks().await.unwrap(), ["Section: Youth"]);
    election.open().await.unwrap();
    pair.page(id, |page| page.roll_pinned_at.is_some()).await;

    let by_outsider = election.record_proxy_full("3", Some("4")).await.unwrap();
    assert!(by_outsider.warnings.is_empty(), "three people still answer it");
    let within_group = election.record_proxy_full("3", Some("1")).await.unwrap();
    assert_eq!(within_group.warnings.iter().map(|warning| warning.kind).collect::<Vec<_>>(), [ProxyLapse::TooFewPeople]);

    let both = || [Choice::one("Ada"), Choice::one("Cyd")];
    assert_eq!(pair.voter(id, 1).await.cast_for_all(both()).await.unwrap().len(), 2);
    pair.voter(id, 2).await.cast(both()).await.unwrap();
    pair.vote(id, 4..=5, "Bob").await;
    assert!(office.today().await.unwrap().needs.iter().any(|item| item.kind == TodayKind::TooFewPeople));
    assert_eq!(election.show().await.unwrap().election.full.partner_can_accept, Some(true));
    assert_eq!(election.partner().await.unwrap().unwrap().partner.shows_held_results, None);
    pair.stop_partner_as_released().await;
    let election = pair.home.election(id);
    assert_eq!(election.partner().await.unwrap().unwrap().partner.shows_held_results, Some(true));
    assert_eq!(election.show().await.unwrap().election.full.partner_can_accept, None);
    assert_refused(election.close().await, "too_few_people", "`Youth seat`");

    pair.partner.start().await;
    pair.voter(id, 3).await.cast(both()).await.unwrap();
    assert!(election.proxies_full().await.unwrap().warnings.is_empty());
    assert_eq!(pair.finish(id).await, votes(3, 2));
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_chair_is_told_that_a_vote_of_two_people_cannot_be_counted() {
    let mut pair = Pair::start().await;
    let hall = pair.convene().await;
    for member in ["3", "4"] {
        hall.meeting.check_out_full(member).await.unwrap();
    }
    let vote = hall.meeting.ask(Question::motion("Buy a boat")).await.unwrap();
    let warning = vote.show_full().await.unwrap().warning.unwrap();
    assert_eq!((warning.few, warning.uncountable), (Some(2), Some(true)));
    assert_eq!(hall.vote(&vote, &["For", "Against"]).await.len(), 3);
    assert_eq!(vote.election().show().await.unwrap().election.full.lacks_voters, Some(true));
    pair.stop_partner_as_released().await;
    let vote = pair.home.office().meeting(hall.meeting.id()).vote(vote.id());
    assert_refused(vote.election().close().await, "too_few_people", "`Buy a boat`");
    assert_refused(vote.close_full().await, "too_few_people", "cancel this vote");
    vote.cancel_full("Too few are here").await.unwrap();
    pair.home.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn paper_marks_that_take_the_third_persons_online_ballot_out_are_not_settled() {
    let mut pair = Pair::start().await;
    let proxies = ProxyRules { most_held: 1, most_percent: None, is_either: false };
    let id = pair.open(board().proxies(proxies).paper(Precedence::PaperWins), members(5)).await;
    let election = pair.home.election(id).with_patience(Duration::ZERO);
    election.record_proxy_full("2", Some("1")).await.unwrap();
    pair.voter(id, 1).await.cast_for_all([Choice::one("Ada")]).await.unwrap();
    pair.vote(id, 3..=4, "Bob").await;
    election.close().await.unwrap();

    let third: PaperVoters = serde_json::from_value(json!({"labels": ["4"]})).unwrap();
    election.mark_paper(&third).await.unwrap();
    assert_eq!(election.show().await.unwrap().election.full.lacks_voters, Some(true));
    pair.stop_partner_as_released().await;
    let election = pair.home.election(id).with_patience(Duration::ZERO);
    assert_refused(election.settle_paper_full(None).await, "too_few_people", "`Chair`");
    election.unmark_paper(&third).await.unwrap();
    assert_eq!(election.show().await.unwrap().election.full.lacks_voters, None);
    election.settle_paper_full(None).await.unwrap();
    pair.home.stop().await;
}

//! The partner tests every sum before it decrypts, and its administrator can accept one that fails. Voters are warned beforehand.

use std::time::Duration;

use serde_json::json;
use voting_api::{FiguresModel, GuardAlarm, GuardAlarmKind, PaperVoters, RollSource, RulesDocument};
use voting_client::office::Member;
use voting_client::{Audience, Choice, Draft, ProxyRules, Question, RevoteRule};
use voting_core::election::Precedence;
use voting_core::{CountMethodId, ElectionId, Phase};

use super::pair::{PARTNERS_PART, Pair, board, members, votes};
use super::striking::strike;

const FOUNDERS: &str = "House: Founders";
const TWO_PROXIES: ProxyRules = ProxyRules { most_held: 2, most_percent: None, is_either: false };

/// A motion that also needs a majority among the founders.
fn statutes() -> Draft {
    let condition = json!({"measure": "votes", "needs": "more than 1/2", "among": FOUNDERS});
    let rules: RulesDocument = serde_json::from_value(json!({"conditions": [condition]})).unwrap();
    let motion = Question::motion("New statutes").rules(rules).groups([Audience::group("House", "Founders").named(FOUNDERS)]);
    Draft::new("Statutes").partner().question(motion)
}

/// Opens an election of so many members, the first of whom are founders.
async fn open_with_founders(pair: &Pair, draft: Draft, founders: usize, all: usize) -> ElectionId {
    let house = |number: usize| if number <= founders { "Founders" } else { "Others" };
    let listed: Vec<_> = (1..=all).map(|number| Member::numbered(number).in_group("House", house(number))).collect();
    pair.home.office().members().sync(listed).await.unwrap();
    let id = pair.home.office().create(draft).await.unwrap().id();
    pair.home.election(id).fill_roll(&RollSource::members([])).await.unwrap();
    pair.home.election(id).open().await.unwrap();
    pair.page(id, |page| page.roll_pinned_at.is_some()).await;
    id
}

/// Waits for the alarm about a count that the partner has not helped with.
async fn held_up(pair: &Pair, root: ElectionId, count: ElectionId) -> GuardAlarm {
    let alarm = pair.alarm(root, GuardAlarmKind::ExposingSum).await;
    assert!(alarm.can_accept && !pair.parts(count).contains(&PARTNERS_PART), "{alarm:?}");
    alarm
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_groups_sum_of_one_person_is_warned_of_and_decrypted_only_once_the_alarm_is_accepted() {
    let pair = Pair::start().await;
    let id = open_with_founders(&pair, statutes().proxies(TWO_PROXIES), 3, 14).await;
    let election = pair.home.election(id).with_patience(Duration::ZERO);
    for member in ["2", "3"] {
        election.record_proxy_full(member, Some("1")).await.unwrap();
    }
    let holder = pair.voter(id, 1).await;
    let warned = holder.election().await.unwrap().election.full.small_sums.unwrap().groups;
    assert_eq!((warned.len(), warned[0].within.concat().as_str(), warned[0].people), (1, FOUNDERS, Some(1)));
    assert_eq!(pair.voter(id, 4).await.election().await.unwrap().election.full.small_sums, None, "the others are many");
    pair.page(id, |page| page.counts[0].warning.as_ref().is_some_and(|warning| warning.groups == warned)).await;

    holder.cast_for_all([Choice::one("Against")]).await.unwrap();
    pair.vote(id, 4..=6, "For").await;
    pair.vote(id, 7..=7, "Against").await;
    election.close().await.unwrap();
    let alarm = held_up(&pair, id, id).await;
    let [sum] = alarm.sums.as_slice() else { panic!("{alarm:?}") };
    assert_eq!((sum.within.concat().as_str(), sum.ballots, sum.people), (FOUNDERS, 3, Some(1)));

    pair.partner.partners().accept_alarm(id, &alarm.id).await.unwrap();
    pair.home.reaches(id, Phase::Tallied).await;
    let held = election.show().await.unwrap().election.full.discloses.unwrap();
    assert_eq!((held.few, held.groups), (Some(5), warned), "the organiser is told why it is held");
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn whoever_holds_the_proxy_of_a_small_groups_member_is_warned_too() {
    let pair = Pair::start().await;
    let seat = Question::choose_one("Founders’ seat", ["Cyd", "Dan"]).audience(Audience::group("House", "Founders"));
    let id = open_with_founders(&pair, board().question(seat).proxies(TWO_PROXIES), 3, 6).await;
    let outsider = pair.voter(id, 4).await;
    assert_eq!(outsider.election().await.unwrap().election.full.small_sums, None);
    for member in ["1", "2"] {
        pair.home.election(id).record_proxy_full(member, Some("4")).await.unwrap();
    }
    let warned = outsider.election().await.unwrap().election.full.small_sums.unwrap().groups;
    assert_eq!((warned.len(), warned[0].contest, warned[0].people), (1, 1, Some(2)));
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn striking_most_of_one_group_raises_the_alarm() {
    let pair = Pair::start().await;
    let id = open_with_founders(&pair, statutes().striking(), 7, 10).await;
    pair.vote(id, 1..=10, "For").await;
    pair.home.election(id).close().await.unwrap();
    strike(&pair, id, &["1", "2", "3", "4"]).await;
    pair.home.election(id).declare_roll_final().await.unwrap();
    let alarm = held_up(&pair, id, id).await;
    let [sum] = alarm.sums.as_slice() else { panic!("{alarm:?}") };
    assert_eq!((sum.within.concat().as_str(), sum.ballots, sum.struck), (FOUNDERS, 3, 4));
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn ballots_that_paper_has_replaced_count_like_struck_ones() {
    let pair = Pair::start().await;
    let id = pair.open(board().paper(Precedence::PaperWins), (1..=7).map(Member::numbered)).await;
    let election = pair.home.election(id).with_patience(Duration::ZERO);
    pair.vote(id, 1..=7, "Ada").await;
    election.close().await.unwrap();
    let marked: PaperVoters = serde_json::from_value(json!({"labels": ["1", "2", "3", "4"]})).unwrap();
    election.mark_paper(&marked).await.unwrap();
    election.settle_paper_full(None).await.unwrap();
    let figures: FiguresModel = serde_json::from_value(json!({"valid": 4, "blank": 0, "invalid": 0, "votes": [3, 1]})).unwrap();
    for teller in ["Olga", "Theo"] {
        pair.home.administrator(teller).await.election(id).count_paper_full(0, &figures).await.unwrap();
    }

    let alarm = held_up(&pair, id, id).await;
    assert_eq!((alarm.sums[0].ballots, alarm.sums[0].replaced), (3, 4));
    pair.partner.partners().accept_alarm(id, &alarm.id).await.unwrap();
    pair.home.reaches(id, Phase::Tallied).await;
    assert_eq!(pair.finish(id).await, votes(6, 1));
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn voting_again_with_most_members_links_raises_the_alarm_and_one_change_of_device_does_not() {
    let pair = Pair::start().await;
    let honest = pair.open(board().revote(RevoteRule::LastCounts), members(3)).await;
    pair.vote(honest, 1..=3, "Ada").await;
    pair.vote(honest, 1..=1, "Bob").await;
    assert_eq!(pair.finish(honest).await, votes(2, 1));

    let id = pair.open(board().revote(RevoteRule::LastCounts), members(3)).await;
    pair.vote(id, 1..=3, "Ada").await;
    pair.vote(id, 1..=2, "Bob").await;
    pair.home.election(id).with_patience(Duration::ZERO).close().await.unwrap();
    let alarm = held_up(&pair, id, id).await;
    assert_eq!((alarm.sums[0].ballots, alarm.sums[0].replaced_elsewhere), (3, 2));
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vote_of_two_people_is_counted_once_the_alarm_is_accepted_and_the_partner_goes_first() {
    let pair = Pair::start().await;
    let hall = pair.convene().await;
    let ranking = Question::new("Chair", CountMethodId::Schulze, ["Ada", "Bob"]);
    let vote = hall.meeting.ask(ranking).await.unwrap();
    for member in &hall.present[..2] {
        for ballot in member.in_vote(vote.id()).ballots_to_cast().await.unwrap() {
            ballot.voter.cast([Choice::ranked(["Ada", "Bob"])]).await.unwrap();
        }
    }
    vote.close_full().await.unwrap();
    let alarm = held_up(&pair, hall.meeting.id(), vote.id()).await;
    assert_eq!((alarm.sums[0].people, pair.parts(vote.id())), (Some(2), Vec::new()));
    pair.partner.partners().accept_alarm(hall.meeting.id(), &alarm.id).await.unwrap();
    pair.home.reaches(vote.id(), Phase::Tallied).await;
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_partners_page_warns_of_telling_weights() {
    let pair = Pair::start().await;
    let weighted = members(5).zip([1001, 1002, 1004, 1008, 1016]).map(|(member, weight)| member.weighing(weight));
    let id = pair.open(board(), weighted).await;
    pair.page(id, |page| page.counts[0].warning.as_ref().is_some_and(|warning| warning.weights)).await;
    pair.stop().await;
}

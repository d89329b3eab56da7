//! What a partner does when home strikes voters.

use voting_api::{GuardAlarmKind, PartnerName, PartnerStatement};
use voting_client::office::{Member, WaitsFor};
use voting_core::{ElectionId, Phase};

use super::pair::{HOMES_PART, Pair, board, members, votes};

/// Has two organisers strike the members with these numbers.
pub(super) async fn strike(pair: &Pair, id: ElectionId, numbers: &[&str]) {
    let asked = pair.home.election(id).request_strike(numbers.iter().copied(), "Left in May").await.unwrap();
    pair.home.administrator("Olga").await.election(id).agree_to_strike(asked.number).await.unwrap();
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_partner_waits_for_the_final_roll_and_says_how_many_were_struck() {
    let pair = Pair::start().await;
    let id = pair.open(board().striking(), members(5)).await;
    pair.vote(id, 1..=2, "Ada").await;
    pair.vote(id, 3..=4, "Bob").await;
    assert_eq!(pair.home.election(id).close().await.unwrap().waits_for, Some(WaitsFor::FinalRoll));
    strike(&pair, id, &["4", "5"]).await;

    let page = pair
        .page(id, |page| page.standing.struck == Some(2) && page.statement.as_ref().is_some_and(|it| it.contains("struck")))
        .await;
    assert_eq!((page.roll_size, page.standing.alarms.len(), page.standing.waits_for), (3, 0, None));
    let (partner, key) = PartnerName::of(pair.home.state(id).definition()).unwrap();
    assert_eq!(PartnerStatement::verify(&page.statement.unwrap(), &partner, key).unwrap().0.struck, 2);
    assert!(pair.parts(id).is_empty());

    pair.home.election(id).declare_roll_final().await.unwrap();
    pair.home.reaches(id, Phase::Tallied).await;
    assert_eq!(pair.finish(id).await, votes(2, 1));
    pair.stop().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_partner_decrypts_what_is_left_of_a_minority_only_if_its_administrator_agrees() {
    let pair = Pair::start().await;
    let id = pair.open(board().striking(), (1..=7).map(Member::numbered)).await;
    pair.vote(id, 1..=7, "Ada").await;
    pair.home.election(id).close().await.unwrap();
    strike(&pair, id, &["4", "5", "6", "7"]).await;
    pair.home.election(id).declare_roll_final().await.unwrap();

    let alarm = pair.alarm(id, GuardAlarmKind::MostStruck).await;
    assert_eq!((alarm.sums[0].ballots, alarm.sums[0].struck), (3, 4));
    assert_eq!(alarm.strike_reasons, ["Left in May"]);
    assert!(pair.parts(id).iter().all(|trustee| *trustee == HOMES_PART));
    pair.partner.partners().accept_alarm(id, &alarm.id).await.unwrap();
    pair.home.reaches(id, Phase::Tallied).await;
    assert_eq!(pair.finish(id).await, votes(3, 0));
    pair.stop().await;
}

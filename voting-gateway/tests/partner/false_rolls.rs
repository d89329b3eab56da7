//! Home misleads its partner about who is on the roll.

use std::time::Duration;

use voting_api::GuardAlarmKind;
use voting_core::Entry;
use voting_core::entry::{Determination, OfficerAct, StruckVoter};
use voting_core::ids::Pseudonym;

use super::pair::{Pair, board, members};
use super::site::seen;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn striking_somebody_who_was_never_on_the_roll_raises_an_alarm() {
    let pair = Pair::start().await;
    let election = pair.open(board().striking(), members(5)).await;
    pair.page(election, |page| page.roll_pinned_at.is_some()).await;
    let backend = pair.home.gateway().backend();
    let chain = backend.replica.state().chain();
    let sequence = pair.home.state(election).acts().len() as u32 + 1;
    let strike = Determination::Strike { voters: vec![StruckVoter::new(Pseudonym([9; 32]), 1)], reason: "Left in May".to_owned() };
    let act = OfficerAct { chain, election, sequence, act: strike.into_act(), officer: backend.officer.public() };
    pair.home.submit(&Entry::act(act, &backend.officer)).await;
    pair.alarm(election, GuardAlarmKind::UnknownVoter).await;
    pair.stop().await;
}

/// The partner's clock is ahead, so it sees what it would if home had kept the roll and the first ballot back for that long.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_roll_that_is_pinned_long_after_the_first_ballot_is_called_late() {
    let pair = Pair::start().await;
    pair.partner.clock.advance(Duration::from_mins(10));
    // The jump makes its continuous copy look out of date for a moment.
    seen(async || pair.partner.partners().list().await.unwrap().has_copy, |works: &bool| *works).await;
    let id = pair.open(board(), members(3)).await;
    assert!(!pair.page(id, |page| page.roll_pinned_at.is_some()).await.is_roll_late);
    pair.vote(id, 1..=1, "Ada").await;
    pair.page(id, |page| page.is_roll_late).await;
    pair.stop().await;
}

//! A quick vote on a server that has a partner.

use voting_api::{NewPoll, PollVoters};
use voting_core::ElectionId;

use super::pair::{Pair, votes};
use crate::support::assert_refused;

fn poll(voters: &str) -> NewPoll {
    NewPoll::new("Who chairs?", ["Ada", "Bob"], PollVoters::listed(voters.as_bytes()))
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_partner_guards_a_quick_vote_or_nothing_is_created() {
    let mut pair = Pair::start().await;
    let elections = |pair: &Pair| pair.home.gateway().backend().replica.state().real_elections().count();
    let few = poll("Ann\nBen");
    assert_refused(pair.home.office().preview_poll(&few.voters, 2).await, "roll_below_min_ballots", "partner");
    assert_refused(pair.home.office().start_poll(&few).await, "roll_below_min_ballots", "partner");
    assert_eq!(elections(&pair), 0);

    let enough = poll("Member no,Name\n1,Ann\n2,Ben\n3,Cem");
    let id: ElectionId = pair.home.office().start_poll(&enough).await.unwrap().election_id.parse().unwrap();
    pair.page(id, |page| page.roll_pinned_at.is_some()).await;
    pair.vote(id, 1..=3, "Ada").await;
    assert_eq!(pair.finish(id).await, votes(3, 0));

    pair.stop_partner().await;
    assert_refused(pair.home.office().start_poll(&enough).await, "partner_away", "not responding");
    assert_eq!(elections(&pair), 1);
    pair.home.stop().await;
}

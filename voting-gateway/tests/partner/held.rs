//! A result that home has counted, but not published.

use voting_client::office::Member;

use super::pair::{Pair, board, votes};
use crate::support::assert_refused;

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn neither_server_hands_out_the_bundle_before_the_result_is_published() {
    let pair = Pair::start().await;
    let id = pair.open(board(), (1..=10).map(Member::numbered)).await;
    pair.vote(id, 1..=6, "Ada").await;
    pair.vote(id, 7..=10, "Bob").await;
    pair.home.election(id).close_unpublished().await.unwrap();
    let page = pair.page(id, |page| page.phase == "tallied").await;
    assert!(pair.home.election(id).show().await.unwrap().election.full.discloses.is_none(), "nothing else holds it");
    assert!(page.counts[0].result.is_none() && !page.has_bundle, "{page:#?}");
    assert_refused(pair.partner.client().guarded(id).export().await, "results_hidden", "not been published");
    assert_refused(pair.home.client().audit(id).await, "results_hidden", "not been published");

    assert_eq!(pair.finish(id).await, votes(6, 4));
    pair.partner.client().guarded(id).export().await.unwrap();
    pair.stop().await;
}

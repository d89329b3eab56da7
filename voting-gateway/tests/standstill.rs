//! The network status reports when a standstill began.

use std::sync::Arc;
use std::time::Duration;

use voting_cluster::queue::MemoryQueue;
use voting_core::seams::{Clock as _, ManualClock};
use voting_gateway::Config;

use crate::support::mailing::until;
use crate::support::{Gateway, expect_problem, new_election, roomy};

#[tokio::test]
async fn entries_that_nobody_decides_on_are_told_of_and_logged() {
    let now = voting_cluster::clock::SystemClock::new().now();
    let clock = Arc::new(ManualClock::new(now));
    let (time, config) = (Arc::clone(&clock), Config { act_wait: Duration::from_millis(50), ..roomy() });
    let gateway = Gateway::with_four_authorities(config, |backend| {
        backend.queue = Arc::new(MemoryQueue::new(9, Arc::clone(&backend.clock))); // no authority reads this queue
        backend.clock = time;
    })
    .await;
    let admin = gateway.login("admin").await;
    expect_problem(503, "no_quorum", gateway.post("/elections", Some(&admin), new_election()).await);
    assert_eq!(gateway.get("/network/status", None).await.1.get("undecided_since"), None, "that may take a moment");

    let look_later = async || {
        clock.advance(Duration::from_secs(5));
        let (_, status) = gateway.get("/network/status", None).await;
        status["undecided_since"].as_str().map(str::to_owned)
    };
    let since = until("it is noticed", look_later).await;
    assert!(since >= now.to_string() && since < clock.now().to_string(), "{since}");
    gateway.stop().await;
}

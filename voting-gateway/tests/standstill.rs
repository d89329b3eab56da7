//! The network status reports when a standstill began.

use std::sync::Arc;
use std::time::Duration;

use voting_cluster::queue::MemoryQueue;
use voting_core::seams::{Clock as _, ManualClock};
use voting_gateway::Config;

use crate::support::{Gateway, PATIENCE, new_election, roomy};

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
    let (status, answer) = gateway.post("/elections", Some(&admin), new_election()).await;
    assert_eq!((status, answer["code"].as_str()), (503, Some("no_quorum")), "{answer}");
    assert_eq!(gateway.get("/network/status", None).await.1.get("undecided_since"), None, "that may take a moment");

    let told = async {
        let mut looks = tokio::time::interval(Duration::from_millis(200));
        loop {
            looks.tick().await;
            clock.advance(Duration::from_secs(5));
            if let Some(since) = gateway.get("/network/status", None).await.1["undecided_since"].as_str() {
                break since.to_owned();
            }
        }
    };
    let since = tokio::time::timeout(PATIENCE, told).await.expect("it is noticed");
    assert!(since >= now.to_string() && since < clock.now().to_string(), "{since}");
    gateway.stop().await;
}

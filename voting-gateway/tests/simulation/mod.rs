//! Elections and meetings through two real gateways, with lagging nodes, lost answers and every request repeated.
//!
//! Nothing that is reported as refused may be recorded, nothing valid may be refused, and no repetition may take a further step.
//!
//! ```text
//!  story ─▶ requests ─▶ client ─▶ world: gateways ─▶ queue ─▶ authorities, over links that lag
//!    │                    │ answers                              │ ledger
//!    └──────▶ model ──────┴──────────────▶ oracle ◀──────────────┘
//! ```
//!
//! Time is simulated. A seed fixes the choices of story, client, queue and lags, but not the network's keys or the order of tasks
//! that are due at the same moment. `VOTING_GATEWAY_SEEDS=100..200` selects the seeds.

mod client;
mod fate;
mod links;
mod model;
mod oracle;
mod queue;
mod requests;
mod run;
mod story;
mod world;

use std::ops::Range;
use std::sync::Arc;
use std::time::Duration;

use tokio::runtime::Builder;
use tokio::time::timeout;

use self::fate::{Journal, Situation};
use self::oracle::Violation;
use self::run::Run;
use self::world::World;

/// The seeds that CI runs. They are enough to reach every situation.
const USUAL_SEEDS: Range<u64> = 0..8;
/// Starting the gateways costs as much as a story. A much longer ledger would slow every block down.
const SEEDS_PER_NETWORK: u64 = 20;
/// Simulated time. Reaching it indicates a stall.
const PATIENCE: Duration = Duration::from_secs(120);

#[test]
fn two_gateways_tell_the_truth_whatever_lags_is_lost_or_is_repeated() {
    let seeds = std::env::var("VOTING_GATEWAY_SEEDS").map_or(USUAL_SEEDS, |seeds| {
        let (first, end) = seeds.split_once("..").expect("VOTING_GATEWAY_SEEDS is FIRST..END");
        first.parse().unwrap()..end.parse().unwrap()
    });
    let (journal, mut failures, mut next) = (Arc::new(Journal::default()), Vec::new(), seeds.start);
    while next < seeds.end {
        // The end of its runtime stops a network.
        let runtime = Builder::new_current_thread().enable_all().start_paused(true).build().unwrap();
        let end = seeds.end.min(next + SEEDS_PER_NETWORK);
        let failure = runtime.block_on(simulate(next..end, &journal)).err();
        next = failure.map_or(end, |(seed, _)| seed + 1);
        failures.extend(failure);
    }
    assert!(failures.is_empty(), "these seeds failed: {failures:?}");
    if seeds.count() >= USUAL_SEEDS.count() {
        assert_eq!(journal.seen(), Situation::ALL.into());
    }
}

/// Runs seeds on a new network, one after the other. It stops at the first that fails, and prints its story.
async fn simulate(seeds: Range<u64>, journal: &Arc<Journal>) -> Result<(), (u64, Violation)> {
    let world = World::start(journal).await;
    for seed in seeds.clone() {
        let mut run = Run::new(&world, seed);
        if let Err(violation) = timeout(PATIENCE, Box::pin(run.play())).await.unwrap_or(Err(Violation::Stall)) {
            println!("seed {seed}, {:?}: {violation:?}\n{}\n{}", story::kind_of(seed), journal.text(), run.describe());
            let again = format!("VOTING_GATEWAY_SEEDS={}..{}", seeds.start, seed + 1);
            println!("to run it again, after the same seeds: {again} make test-gateway ONLY=simulation::two\n");
            return Err((seed, violation));
        }
    }
    Ok(())
}

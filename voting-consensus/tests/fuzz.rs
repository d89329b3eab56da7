//! Runs the fuzz targets of this crate on their corpus, and on damaged variants of each file in it.
//! `VOTING_BLESS=1 cargo test -p voting-consensus --all-features --test it fuzz::` regenerates the seeds.

use voting_consensus::testing::fuzz::{TARGETS, seeds};

voting_core::corpus_tests!("consensus_", TARGETS, seeds(); consensus_message consensus_journal consensus_engine);

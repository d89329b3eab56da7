//! Runs the fuzz targets of this crate on their corpus, and on damaged variants of each file in it.
//! `VOTING_BLESS=1 cargo test -p voting-cluster --all-features --test it fuzz::` regenerates the seeds.

use voting_cluster::testing::fuzz::{TARGETS, seeds};

voting_core::corpus_tests!("cluster_", TARGETS, seeds(); cluster_frames cluster_messages);

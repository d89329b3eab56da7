//! Runs the fuzz targets of this crate on their corpus, and on damaged variants of each file in it.
//! `VOTING_BLESS=1 cargo test -p voting-cluster --all-features --test it fuzz::` regenerates the seeds.

use std::sync::LazyLock;

use voting_cluster::testing::fuzz::{MORE_TARGETS, TARGETS, seeds};
use voting_core::testing::fuzz::Target;

static ALL: LazyLock<[Target; TARGETS.len() + MORE_TARGETS.len()]> =
    LazyLock::new(|| [&TARGETS[..], MORE_TARGETS].concat().try_into().unwrap());

voting_core::corpus_tests!("cluster_", *ALL, seeds(); cluster_frames cluster_messages cluster_log);

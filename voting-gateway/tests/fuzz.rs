//! Runs the fuzz targets of this crate on their corpus, and on damaged variants of each file in it.
//! `VOTING_BLESS=1 cargo test -p voting-gateway --all-features --test it fuzz::` regenerates the seeds.

use std::sync::LazyLock;

use voting_core::testing::fuzz::Target;
use voting_gateway::testing::fuzz::{MORE_TARGETS, TARGETS, seeds};

static ALL: LazyLock<[Target; TARGETS.len() + MORE_TARGETS.len()]> =
    LazyLock::new(|| [&TARGETS[..], MORE_TARGETS].concat().try_into().unwrap());

voting_core::corpus_tests!("gateway_", *ALL, seeds(); gateway_json gateway_live gateway_backup gateway_roll gateway_bounce gateway_sign_in gateway_upload gateway_address gateway_draft_file gateway_partner);

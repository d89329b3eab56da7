//! Runs the fuzz targets of this crate on their corpus, and on damaged variants of each file in it.
//! `VOTING_BLESS=1 cargo test -p voting-gateway --all-features --test it fuzz::` regenerates the seeds.

use voting_gateway::testing::fuzz::{TARGETS, seeds};

voting_core::corpus_tests!("gateway_", TARGETS, seeds(); gateway_json gateway_live gateway_backup gateway_roll gateway_bounce gateway_sign_in gateway_upload gateway_address gateway_draft_file);

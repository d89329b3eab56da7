//! Compares a verified bundle with what the voters chose, and with their receipts.

use std::collections::HashMap;
use std::fs::File;
use std::io::BufReader;
use std::path::Path;

use serde::Deserialize;
use voting_core::bundle::{BundleItem, BundleReader};
use voting_core::state::Position;
use voting_core::{BallotHash, Canonical as _, ElectionReport, Entry};

use super::members::expected;
use crate::error::{BenchError, Result, failed};

/// The ballots that have a verified receipt, and where it says that they are.
pub(super) type Confirmed = HashMap<BallotHash, Position>;

/// What `voting verify` prints.
#[derive(Deserialize)]
struct Findings {
    summary: Summary,
}

#[derive(Deserialize)]
struct Summary {
    report: ElectionReport,
}

/// Fails unless each ballot is in the bundle, where its receipt says.
pub(super) fn check_ballots(bundle: &Path, mut missing: Confirmed) -> Result<()> {
    let confirmed = missing.len();
    let mut reader = BundleReader::open(BufReader::new(File::open(bundle).map_err(BenchError::Folder)?)).map_err(failed)?;
    while let Some(block) = reader.next_block().map_err(failed)? {
        for (index, item) in (0..).zip(&block.items) {
            let BundleItem::Own(bytes) = item else { continue };
            let Entry::Cast(ballot) = Entry::from_canonical(bytes.as_slice()).map_err(failed)? else { continue };
            let hash = ballot.hash();
            if missing.get(&hash) == Some(&Position { height: block.header.height, index }) {
                missing.remove(&hash);
            }
        }
    }
    match missing.iter().next() {
        None => Ok(()),
        Some((hash, position)) => Err(failed(format!(
            "{} of {confirmed} confirmed ballots are not in the bundle, such as {hash} of block {}",
            missing.len(),
            position.height.0
        ))),
    }
}

/// Fails unless the verifier's recount is the result of the members' choices.
pub(super) fn check_result(findings: &[u8], members: usize) -> Result<()> {
    let findings: Findings =
        serde_json::from_slice(findings).map_err(|error| failed(format!("the verifier prints no result: {error}")))?;
    for (number, expected) in expected(members).into_iter().enumerate() {
        let contest = findings.summary.report.contests.get(number).ok_or_else(|| failed("the result lacks a question"))?;
        for (name, votes) in expected.votes {
            let counted = contest.options.iter().find(|option| option.name == name);
            let counted = counted.ok_or_else(|| failed(format!("the result lacks {name}")))?;
            let seats = u16::from(name == expected.winner);
            if counted.votes != votes || counted.seats != seats {
                return Err(failed(format!(
                    "the result is wrong: {name} has {} votes and {} seats, instead of {votes} and {seats}",
                    counted.votes, counted.seats
                )));
            }
        }
    }
    Ok(())
}

//! What a verified bundle says has become of ballots: of those from this machine, and of those that another device replaced.

use std::collections::BTreeMap;
use std::fs::File;
use std::path::Path;

use serde::Serialize;
use voting_client::api::BallotFate;
use voting_client::audit::Replay;
use voting_core::{BallotHash, ElectionId};
use voting_gateway::ballot_fate;

use crate::exit::{CliError, Result};
use crate::result::describe_replaced_elsewhere;
use crate::state;

#[derive(Default, Serialize)]
pub(super) struct Fates {
    /// The fate of each ballot that was signed on this machine.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub(super) own_ballots: BTreeMap<BallotHash, BallotFate>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    replaced_elsewhere: Vec<ReplacedElsewhere>,
}

#[derive(Serialize)]
struct ReplacedElsewhere {
    election: ElectionId,
    title: String,
    voters: u64,
}

impl Fates {
    /// `replay` is that of the bundle at `path`. If a check has failed, nothing is known.
    pub(super) fn read(path: &Path, replay: &Replay, own: &[BallotHash]) -> Result<Self> {
        let mut fates = Self::default();
        let (Some(ledger), Some(meeting)) = (&replay.state, &replay.election) else { return Ok(fates) };
        let file = File::open(path).map_err(|error| state::io_error("read", path, &error))?;
        let origins = replay.ballot_origins(file, own).map_err(|error| unreadable(path, &error))?;
        for election in std::iter::once(meeting).chain(&replay.votes) {
            for &ballot in own {
                if let Some(position) = election.ballot_position(ballot) {
                    let fate = ballot_fate(ledger, election, position, &origins).map_err(|error| unreadable(path, &error))?;
                    fates.own_ballots.insert(ballot, fate);
                }
            }
            let voters = election.replaced_elsewhere(meeting, &election.uncounted_ballots(), &origins);
            let voters = voters.map_err(|error| unreadable(path, &error))?;
            if voters > 0 {
                let title = election.definition().title.clone();
                fates.replaced_elsewhere.push(ReplacedElsewhere { election: election.id(), title, voters });
            }
        }
        Ok(fates)
    }

    pub(super) fn describe(&self) -> String {
        let mut text = String::new();
        for ReplacedElsewhere { title, voters, .. } in &self.replaced_elsewhere {
            text.push_str(&format!("\n{title}\n{}\n", describe_replaced_elsewhere(*voters)));
        }
        text
    }
}

fn unreadable(path: &Path, error: &dyn std::error::Error) -> CliError {
    let what = format!("{} passed every check, but could not be read a second time: {error}", path.display());
    CliError::failure(what, "make sure that it is a file on disk and that nothing is changing it, and try again")
}

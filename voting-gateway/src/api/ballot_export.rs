//! Writes the ballots of a published question as a file. It has nothing that the election's bundle does not show.

use std::io::{self, Cursor, Read};
use std::sync::Arc;
use std::time::Duration;

use futures_util::StreamExt;
use futures_util::stream::{self, BoxStream};
use tokio::runtime::Handle;
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::time::timeout;
use voting_api::codes::Code;
use voting_api::counted_ballots;
use voting_api::full::{BallotExport, Fields};
use voting_core::election::Phase;
use voting_core::formats::ballots::BallotFile;
use voting_core::formats::rules::RulesFile;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::bundles::BundleBytes;

use crate::state::GatewayState;

/// An export has all ballots of its question in memory, and anybody may ask for one.
static ONE_AT_A_TIME: Semaphore = Semaphore::const_new(1);
/// How long a request waits for its turn. The export itself must still fit into the request's timeout.
const MAX_WAIT: Duration = Duration::from_secs(5);

/// The caller has checked that its reader may have the bundle.
pub(super) async fn export(state: &GatewayState, election: Arc<ElectionState>, at: usize) -> Result<BallotExport, Problem> {
    if election.phase() != Phase::Published {
        return Err(Problem::new(Code::WrongPhase, "the ballots can be downloaded once the result is published"));
    }
    if at >= election.rules().contests.len() {
        return Err(Problem::invalid_field("contest", "there is no such question"));
    }
    let is_mixed = counted_ballots::is_mixed(&election, at);
    if (election.sealed().is_some() && !is_mixed) || election.has_unopened_ballots(at) || election.is_withheld(at) {
        return Err(refused("refusal-export-secret"));
    }
    // Weighted, the paper ballots are not listed one by one, so this costs little.
    if !is_mixed && counted_ballots::paper(&election, at, true).is_err() {
        return Err(only_totals());
    }
    let turn = take_turn(&ONE_AT_A_TIME, MAX_WAIT).await?;
    let rest = if is_mixed {
        stream::empty().boxed()
    } else {
        match state.ledgers.bundle(state.ledgers.meeting_of(&election).id(), true).await? {
            BundleBytes::Whole(bytes) => stream::iter([Ok(bytes)]).boxed(),
            BundleBytes::Pieces(pieces) => pieces.fuse().boxed(),
        }
    };
    let bundle = Pieces { current: Cursor::default(), rest, runtime: Handle::current() };
    let work = move || {
        let _turn = turn;
        write(&election, at, bundle)
    };
    tokio::task::spawn_blocking(work).await.map_err(Problem::internal)?
}

async fn take_turn(lock: &Semaphore, patience: Duration) -> Result<SemaphorePermit<'_>, Problem> {
    match timeout(patience, lock.acquire()).await {
        Ok(turn) => turn.map_err(Problem::internal),
        Err(_) => Err(Problem::too_many("the server is busy with other downloads of ballots: try again shortly", MAX_WAIT)),
    }
}

fn write(election: &ElectionState, at: usize, bundle: Pieces) -> Result<BallotExport, Problem> {
    let contest = &election.rules().contests[at];
    let bylaws = election.terms().bylaws(at);
    let is_mixed = counted_ballots::is_mixed(election, at);
    let mut chosen = if is_mixed {
        counted_ballots::mixed(election, at).ok_or_else(|| Problem::internal("a published election has no tally"))?
    } else {
        counted_ballots::cast(bundle, election, at).map_err(Problem::internal)?
    };
    if counted_ballots::bare_lists(election, at, &chosen) > 0 {
        return Err(refused("refusal-export-struck-lists"));
    }
    let is_weighted = counted_ballots::is_weighted(counted_ballots::roll(election, at), &chosen);
    if !is_mixed {
        chosen.extend(counted_ballots::paper(election, at, is_weighted).map_err(|_| only_totals())?);
    }
    let cast = chosen.iter().map(|(selection, weight)| (selection, *weight));
    let file = BallotFile::of_contest_under(contest, bylaws, cast, is_weighted)
        .map_err(|error| Problem::invalid_field("contest", error))?;
    // Only BLT says who has withdrawn.
    let (format, ballots) = match file.to_blt() {
        Ok(text) => ("blt", text),
        Err(_) => ("csv", file.to_csv().map_err(Problem::internal)?),
    };
    let mut unmarked = counted_ballots::withdrawn_from_lists(election, at);
    if format == "csv" {
        let options = contest.withdrawn.iter().filter_map(|option| contest.options.get(usize::from(*option)));
        unmarked.extend(options.map(|option| option.name.as_str()));
    }
    // The comment is for a reader who was handed the files and has never seen the page.
    let mut comment = Vec::new();
    let caveat = if let Some(reason) = counted_ballots::not_in_file(election, at, is_weighted) {
        let caveat = format!("There is no command to recount these ballots: {reason}.");
        comment.push(caveat.clone());
        Some(caveat)
    } else {
        comment.push("Count with this command. Without its options, the result may differ:".to_owned());
        comment.push(counted_ballots::command(election, at, ("BALLOTS", "RULES"), is_weighted));
        let caveat = doubt(election, at, is_weighted);
        if let Some(caveat) = &caveat {
            comment.push(format!("Even so, it may differ from the certified result. {caveat}"));
        }
        caveat
    };
    if is_weighted {
        comment
            .push("If the voters' weights have decimals, a count shows tenths, hundredths or smaller parts of a vote.".to_owned());
    }
    if let Some(names) = counted_ballots::corrected_names(election, at) {
        comment.push(format!("{names}."));
    }
    let mut rules = String::new();
    for line in comment {
        rules.extend(["# ", line.replace(char::is_control, " ").as_str(), "\n"]);
    }
    rules.push_str(&RulesFile::of(contest, bylaws).to_toml());
    let withdrawn = unmarked.into_iter().map(str::to_owned).collect();
    Ok(Fields::<BallotExport> { ballots, format: format.to_owned(), rules, withdrawn, caveat }.build())
}

/// Says why the command may miss the certified result. Unlike the command line, the gateway does not try it out.
fn doubt(election: &ElectionState, at: usize, is_weighted: bool) -> Option<String> {
    if let Some(why) = election.findings(at).and_then(counted_ballots::why_it_differs) {
        return Some(format!("{why}."));
    }
    let invalid = election.tally().and_then(|tally| tally.0.get(at)).map_or(0, |tally| tally.overvotes);
    let has_paper = election.paper().is_some_and(|paper| paper.marked() > 0);
    if (counted_ballots::is_mixed(election, at) || has_paper) && invalid > 0 {
        return Some("The file may leave out invalid ballots, so its turnout may be lower than the election's.".to_owned());
    }
    if has_paper && is_weighted {
        return Some("The file has the weight of the paper ballots, but not how many people cast them.".to_owned());
    }
    None
}

fn only_totals() -> Problem {
    refused("refusal-export-only-totals")
}

fn refused(id: &str) -> Problem {
    Problem::worded(Code::InvalidDefinition, id, &[]).about("contest")
}

/// Reads a bundle piece by piece on a blocking thread, so that a large one is never in memory.
struct Pieces {
    current: Cursor<Vec<u8>>,
    rest: BoxStream<'static, io::Result<Vec<u8>>>,
    runtime: Handle,
}

impl Read for Pieces {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        loop {
            let length = self.current.read(buffer)?;
            if length > 0 || buffer.is_empty() {
                return Ok(length);
            }
            let Some(piece) = self.runtime.block_on(self.rest.next()) else { return Ok(0) };
            self.current = Cursor::new(piece?);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_request_does_not_wait_for_ever_for_its_turn() {
        let lock = Semaphore::new(1);
        let first = take_turn(&lock, Duration::ZERO).await;
        assert!(first.is_ok());
        assert!(take_turn(&lock, Duration::ZERO).await.is_err_and(|problem| problem.is(Code::TooManyRequests)));
        drop(first);
        assert!(take_turn(&lock, Duration::ZERO).await.is_ok());
    }
}

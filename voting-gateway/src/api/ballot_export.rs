//! Writes the ballots of a published question as a file. It has nothing that the election's bundle does not show.

use std::io::{self, Cursor, Read};
use std::sync::Arc;

use futures_util::StreamExt;
use futures_util::stream::{self, BoxStream};
use tokio::runtime::Handle;
use tokio::sync::Semaphore;
use voting_api::counted_ballots;
use voting_api::full::BallotExport;
use voting_ballot_files::report::command_as_counted;
use voting_core::count::{Edition, Lot};
use voting_core::election::Phase;
use voting_core::formats::ballots::BallotFile;
use voting_core::formats::rules::RulesFile;
use voting_core::state::ElectionState;

use crate::codes::Code;
use crate::ledger::bundles::BundleBytes;
use crate::problem::Problem;
use crate::state::GatewayState;

/// An export has all ballots of its question in memory, and anybody may ask for one.
static ONE_AT_A_TIME: Semaphore = Semaphore::const_new(1);

/// The caller has checked that its reader may have the bundle.
pub(super) async fn export(state: &GatewayState, election: Arc<ElectionState>, at: usize) -> Result<BallotExport, Problem> {
    if election.phase() != Phase::Published {
        return Err(Problem::new(Code::WrongPhase, "the ballots can be downloaded once the result is published"));
    }
    if at >= election.rules().contests.len() {
        return Err(refused("there is no such question"));
    }
    let is_mixed = counted_ballots::is_mixed(&election, at);
    if (election.sealed().is_some() && !is_mixed) || election.has_unopened_ballots(at) || election.is_withheld(at) {
        return Err(refused("the ballots of this question are secret, and have never been decrypted one by one"));
    }
    let turn = ONE_AT_A_TIME.acquire().await.map_err(Problem::internal)?;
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
        return Err(refused(
            "a file cannot show the ballots that strike out a whole list, so counting it might give another result",
        ));
    }
    let is_weighted = counted_ballots::is_weighted(election.roll_of(at), &chosen);
    if !is_mixed {
        let only_totals = |_| refused("the tellers have entered only totals for the paper ballots, so a file would be incomplete");
        chosen.extend(counted_ballots::paper(election, at, is_weighted).map_err(only_totals)?);
    }
    let cast = chosen.iter().map(|(selection, weight)| (selection, *weight));
    let file = BallotFile::of_contest_under(contest, bylaws, cast, is_weighted).map_err(|error| refused(&error.to_string()))?;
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
    let mut export = BallotExport::default();
    export.ballots = ballots;
    format.clone_into(&mut export.format);
    // A rules file has no other place for the majority and the quorum.
    let mut rules = bylaws.clone();
    rules.conditions.extend(contest.thresholds.conditions(election.terms().question(at).is_by_head));
    export.rules = comment_on(election, at, &unmarked) + RulesFile::of(contest, &rules).to_toml().as_str();
    export.withdrawn = unmarked.into_iter().map(str::to_owned).collect();
    Ok(export)
}

/// Returns the first lines of a rules file, for a reader who was handed the files and has never seen the page.
fn comment_on(election: &ElectionState, at: usize, withdrawn: &[&str]) -> String {
    let lot = election.lot_seed().map(|seed| Lot { seed, contest: at as u16 }); // an election has far fewer contests
    let matters = Edition::matters_for(&election.rules().contests[at], election.terms().bylaws(at));
    let edition = if matters { election.edition() } else { Edition::LATEST };
    let command = command_as_counted("voting count BALLOTS --rules RULES", withdrawn, lot, edition);
    let command = command.replace(char::is_control, " ");
    format!("# Count with this command. Without its options, a tie or a withdrawal may give another result:\n# {command}\n")
}

fn refused(reason: &str) -> Problem {
    Problem::invalid_field("contest", reason)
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

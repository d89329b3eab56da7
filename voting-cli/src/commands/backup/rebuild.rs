//! The last step of `restore` and `recover` for a server that has lost its ledgers: asks about deadlines, and reports.

use std::fmt::Write as _;

use serde::Serialize;
use voting_core::election::{Phase, Timing};
use voting_core::seams::Store;
use voting_core::state::ElectionState;
use voting_core::{ElectionId, Timestamp};
use voting_gateway::backup::{Options, Rebuild, Rebuilt, RestoreSummary};
use voting_gateway::guards_others;

use super::file_error;
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::local_time::{format_relative, parse_time};
use crate::output::table;
use crate::session::now;

const GUARDED_ELECTIONS_WAIT: &str = "this server is another organisation's partner. Any unfinished election that it guards cannot be \
counted until you accept the alarm about this restore. Once the server runs, see them with `voting partner list`, and accept each with \
`voting partner accept-alarm`";

/// Options for bringing back a ledger.
#[derive(Debug, Clone, Copy, clap::Args)]
pub(super) struct RebuildArgs {
    /// Keep running elections open at least until then, so that people can vote again: 2040-05-09T18:00:00Z, or +2d
    #[arg(long, value_name = "TIME", value_parser = parse_future)]
    vote_until: Option<Timestamp>,
    #[command(flatten)]
    pub(super) consent: Consent,
}

fn parse_future(text: &str) -> Result<Timestamp, String> {
    parse_time(text).and_then(|time| if time > now() { Ok(time) } else { Err(format!("`{text}` is not in the future")) })
}

/// What came back with the ledger.
#[derive(Debug, Serialize)]
pub(super) struct Outcome {
    #[serde(skip)]
    pub(super) store: RestoreSummary,
    /// The moment that the server went back to.
    as_of: Timestamp,
    /// Whether ballots that voters were told are recorded may be missing.
    may_have_lost_ballots: bool,
    /// The elections in which the restore is recorded.
    elections: Vec<Unfinished>,
}

#[derive(Debug, Serialize)]
struct Unfinished {
    id: ElectionId,
    title: String,
    phase: Phase,
    voted: u64,
    closes_at: Timestamp,
}

impl RebuildArgs {
    /// Finishes a rebuild. If that would end an election at once, it asks first.
    pub(super) async fn finish(self, rebuild: Rebuild, store: &dyn Store, options: Options, context: &Context) -> Result<Outcome> {
        let (as_of, waited) = (rebuild.summary().store.created_at, rebuild.waited());
        let overdue: Vec<_> = rebuild.unfinished().into_iter().filter(|election| self.is_overdue(election)).collect();
        for election in &overdue {
            let (title, end) = (&election.definition().title, format_relative(election.closes_at()));
            context
                .out
                .warn(format!("`{title}` was due to close at {end}, so nobody can vote in it again unless you give --vote-until"));
        }
        let is_wanted = overdue.is_empty() || options.dry_run || !self.consent.needs_prompt(&context.out);
        if !is_wanted && !context.out.confirm("Restore the server without more time to vote?") {
            return Err(CliError::usage(
                "nothing was restored",
                "run the command again with --vote-until, such as --vote-until +2d",
            ));
        }
        let Rebuilt { store: restored, elections, .. } =
            rebuild.finish(store, options, self.vote_until).await.map_err(file_error)?;
        // Only a hint: the restore stands without it.
        if !options.dry_run && guards_others(store).await.unwrap_or(false) {
            context.out.warn(GUARDED_ELECTIONS_WAIT);
        }
        let listed = elections.iter().map(|election| Unfinished {
            id: election.id(),
            title: election.definition().title.clone(),
            phase: election.phase(),
            voted: election.voted(),
            closes_at: election.closes_at(),
        });
        Ok(Outcome { store: restored, as_of, may_have_lost_ballots: !waited, elections: listed.collect() })
    }

    fn is_overdue(self, election: &ElectionState) -> bool {
        let is_running = matches!(election.phase(), Phase::Scheduled | Phase::Open);
        is_running && self.vote_until.is_none() && election.definition().timing == Timing::Fixed && election.closes_at() <= now()
    }
}

impl Outcome {
    pub(super) fn describe(&self, dry_run: bool) -> String {
        let verb = if dry_run { "would be" } else { "is" };
        let mut text = format!("The server {verb} back as it was at {}. ", format_relative(self.as_of));
        text += if self.may_have_lost_ballots {
            "Anything that happened after that is lost, including ballots."
        } else {
            "Every ballot that was confirmed to a voter is there."
        };
        if self.elections.is_empty() {
            return format!(
                "{text}\nAt that time, none of its own elections was under way. The restore {verb} recorded publicly all the same."
            );
        }
        let rows = self.elections.iter().map(|one| [one.title.clone(), one.phase.to_string(), one.voted.to_string()]);
        let _ = write!(
            text,
            "\nThe restore {verb} recorded publicly in these elections:\n\n{}",
            table(["election", "phase", "voted"], rows)
        );
        if self.may_have_lost_ballots && !dry_run && self.elections.iter().any(|one| one.phase == Phase::Open) {
            text += "\n\nOnce the server runs, each election's page offers a mail to everybody whose vote is not recorded.";
        }
        text
    }
}

//! Compares the server's result with the count of the file.

use std::path::PathBuf;

use serde::Serialize;
use voting_client::api::full::ElectionResult;
use voting_client::api::{ParsedElection, ResultAccount};
use voting_core::election::Contest;
use voting_core::tally::{ContestReport, ContestTally};
use voting_core::{Digest, ElectionId};
use voting_count::bylaws::Bylaws;
use voting_count::internal::{Crowd, Figures, Question, QuestionRules};
use voting_count::{Edition, Lot, Participation, Roll};

use crate::casting::CastStats;
use crate::error::{ImportError, Result};
use crate::journal::Journal;
use crate::source::PaperBallots;

/// The outcome of an import.
#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct Summary {
    /// The election.
    pub election: ElectionId,
    /// Its title.
    pub title: String,
    /// Number of its ballots.
    pub ballots: u64,
    /// Ballots of the file that no voter could cast, because they have several first preferences.
    pub left_out: u64,
    /// Number of ballots cast by this run. Earlier runs cast the rest.
    pub cast: u64,
    /// How long this run took to cast them.
    pub seconds: f64,
    /// The rate at which it did.
    pub ballots_per_second: f64,
    /// The options, best first.
    pub options: Vec<Comparison>,
    /// The blank ballots.
    pub blank: Comparison,
    /// Whether the server's result is the count of the file.
    pub agrees: bool,
    /// The list of receipts.
    pub receipts: PathBuf,
    /// Two ballots whose receipts claim the same place in the ledger. That proves that authorities have lied.
    #[serde(skip)]
    pub collision: Option<(u64, u64)>,
}

/// One option's figures from the file and from the server.
#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct Comparison {
    /// The option's name.
    pub name: String,
    /// Votes, or first preferences, in the file.
    pub file: u64,
    /// The same figure from the server.
    pub server: u64,
    /// The figure that decides.
    pub total: Totals,
    /// Whether the server says that the option is elected.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub elected: bool,
}

/// The figure that decides under the count method.
#[derive(Debug, Serialize)]
#[non_exhaustive]
pub struct Totals {
    /// From the file.
    pub file: String,
    /// From the server.
    pub server: String,
    /// Whether both the totals and the seats agree.
    pub same: bool,
}

impl Comparison {
    /// Whether the file and the server agree about this option.
    #[must_use]
    pub const fn agrees(&self) -> bool {
        self.file == self.server && self.total.same
    }
}

impl Summary {
    /// Compares the local count of the file with the server's result.
    pub(crate) fn new(
        ballots: &PaperBallots,
        election: &ParsedElection,
        result: &ElectionResult,
        casting: &CastStats,
        journal: &Journal,
    ) -> Result<Self> {
        let [contest] = result.contests.as_slice() else { return Err(ImportError::ForeignResult("has not exactly one question")) };
        // The file has no rules for ties and majorities, so use the election's.
        let thresholds = election.contests.first().map_or(ballots.contest.thresholds, |contest| contest.thresholds);
        let (rules, count) = (&Contest { thresholds, ..ballots.contest.clone() }, &ballots.count);
        let lot = Lot { seed: result.lot_seed().map_err(voting_client::Error::from)?.unwrap_or(Digest::ZERO), contest: 0 };
        let roll = Roll { voters: election.full.roll_size, weight: election.full.roll_weight };
        // A gateway that gives no account is older than the second edition.
        let edition = result.accounts.first().map_or(Edition::First, ResultAccount::edition);
        let expected = report_of(edition, rules, count, roll, lot);
        let mut options = Vec::new();
        for option in &contest.options {
            let file = expected.options.iter().find(|line| Some(line.option) == option.index());
            let file = file.ok_or(ImportError::ForeignResult("names options that the file does not have"))?;
            let (counted, server) = (file.total.to_string(), option.total.clone().unwrap_or_default());
            options.push(Comparison {
                name: option.name.clone(),
                file: file.votes,
                server: option.votes,
                total: Totals { same: counted == server && file.seats == option.seats, file: counted, server },
                elected: option.elected,
            });
        }
        let nothing = Totals { same: true, file: String::new(), server: String::new() };
        let blank =
            Comparison { name: "blank".to_owned(), file: count.blank, server: contest.blank, total: nothing, elected: false };
        let all_there =
            options.len() == expected.options.len() && contest.ballots == ballots.selections.len() as u64 && result.is_final;
        let seconds = casting.time.as_secs_f64();
        Ok(Self {
            election: election.id,
            title: election.full.title.clone(),
            ballots: ballots.selections.len() as u64,
            left_out: ballots.overvotes,
            cast: casting.ballots,
            seconds,
            ballots_per_second: if casting.ballots == 0 { 0.0 } else { casting.ballots as f64 / seconds.max(f64::EPSILON) },
            agrees: all_there && blank.agrees() && options.iter().all(Comparison::agrees),
            options,
            blank,
            receipts: journal.path(),
            collision: journal.collision().map(|(one, other)| (one.ballot, other.ballot)),
        })
    }
}

/// Counts the file's ballots as a ledger would.
fn report_of(edition: Edition, rules: &Contest, tally: &ContestTally, roll: Roll, lot: Lot) -> ContestReport {
    let roll_weight = Participation { roll: roll.voters, ballots: tally.ballots, weight: tally.weight }.roll_weight(roll.weight);
    let figures = Figures {
        heads: Crowd { voted: tally.ballots, present: Some(roll.voters), entitled: Some(roll.voters), ahead: 0 },
        weight: Crowd { voted: tally.weight, present: roll_weight, entitled: roll_weight, ahead: 0 },
        ..tally.figures(rules, Bylaws::none())
    };
    let counted = Question::new(QuestionRules::plain(rules), edition, &rules.settings(), &figures, lot).count();
    ContestReport::of(rules, tally, &counted.outcome, counted.verdict)
}

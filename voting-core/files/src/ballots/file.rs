//! The parsed content of a ballot file, independent of its format.

use std::fmt;

use serde::Serialize;
use voting_count::Ballots;

use super::{Note, Setting};

/// The ballots of a file, with its metadata for the count.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BallotFile {
    /// The detected format.
    pub format: Format,
    /// Its title; empty if it has none.
    pub title: String,
    /// Number of seats, if the file states it.
    pub seats: Option<u16>,
    /// The candidates' names. Ballots refer to them by index.
    pub candidates: Vec<String>,
    /// Indices of the withdrawn candidates, ascending.
    pub withdrawn: Vec<u16>,
    /// The file's tie order, if any. The first tied candidate in it is picked, for election and exclusion alike.
    pub tie_order: Vec<u16>,
    /// Whether an unranked candidate means "no opinion" instead of "last".
    pub has_no_opinions: bool,
    /// The ballots.
    pub ballots: Ballots,
    /// Number of lines or records with at least one ballot.
    pub lines: u64,
    /// Entries of `candidates` that may not be candidates.
    pub doubts: Vec<Doubt>,
    /// Whether the table was a sheet of a workbook.
    pub is_workbook: bool,
    /// Warnings for the user.
    pub notes: Vec<Note>,
    /// The options that the user gave, which are needed to read and count the file the same way again.
    pub said: Vec<(Setting, String)>,
}

/// A column or row that may be a candidate or other data, such as a table number. The user must decide if it changes the winners.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Doubt {
    /// Its index among the candidates.
    pub option: u16,
    /// Whether it is kept as a candidate when that does not change the winners.
    pub stands_usually: bool,
}

/// Describes a format. Those of tables are named after CSV, but a workbook has them too.
pub(super) fn describe(format: Format, is_workbook: bool) -> String {
    match format.describe().strip_prefix("CSV, ") {
        Some(columns) if is_workbook => format!("workbook, {columns}"),
        _ => format.describe().to_owned(),
    }
}

impl BallotFile {
    /// Creates a file without metadata.
    #[must_use]
    pub const fn new(format: Format, candidates: Vec<String>, ballots: Ballots, lines: u64) -> Self {
        Self {
            format,
            title: String::new(),
            seats: None,
            candidates,
            withdrawn: Vec::new(),
            tie_order: Vec::new(),
            has_no_opinions: false,
            ballots,
            lines,
            doubts: Vec::new(),
            is_workbook: false,
            notes: Vec::new(),
            said: Vec::new(),
        }
    }

    /// Describes the detected format in a few words.
    #[must_use]
    pub fn describe_format(&self) -> String {
        describe(self.format, self.is_workbook)
    }

    /// Returns what the user has said about a setting.
    pub(crate) fn said(&self, wanted: Setting) -> Option<&str> {
        self.said.iter().find(|(setting, _)| *setting == wanted).map(|(_, value)| value.as_str())
    }

    /// Removes these candidates. Later preferences move up.
    #[must_use]
    pub fn without(mut self, options: &[u16]) -> Self {
        let mut next = 0_u16;
        let places: Vec<Option<u16>> = (0..self.candidates.len() as u16) // there are at most MAX_OPTIONS
            .map(|option| {
                let place = next;
                (!options.contains(&option)).then(|| {
                    next += 1;
                    place
                })
            })
            .collect();
        let placed = |option: &u16| places.get(usize::from(*option)).copied().flatten();
        self.renumber_ballots(&places);
        let mut places = places.iter();
        self.candidates.retain(|_| places.next().is_some_and(Option::is_some));
        self.withdrawn = self.withdrawn.iter().filter_map(placed).collect();
        self.tie_order = self.tie_order.iter().filter_map(placed).collect();
        self.doubts = self.doubts.iter().filter_map(|doubt| Some(Doubt { option: placed(&doubt.option)?, ..*doubt })).collect();
        self
    }

    /// Moves the marks for each candidate to their new place, and drops those for a candidate without one.
    pub(crate) fn renumber_ballots(&mut self, places: &[Option<u16>]) {
        let placed = |option: &u16| places.get(usize::from(*option)).copied().flatten();
        match &mut self.ballots {
            Ballots::Rankings(ballots) => {
                for ballot in ballots {
                    ballot.ranking = ballot.ranking.renumbered(places);
                }
            }
            Ballots::Scores(ballots) => {
                for ballot in ballots {
                    ballot.scores = ballot.scores.iter().filter_map(|(option, score)| Some((placed(option)?, *score))).collect();
                }
            }
        }
    }
}

/// The format of a ballot file.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Format {
    /// BLT.
    Blt,
    /// A table with a column per rank.
    CsvRanks,
    /// A table with a column per candidate, and ranks in the cells.
    CsvCandidates,
    /// A table with a column per candidate, and scores in the cells.
    CsvScores,
    /// A table with a column per candidate and rank, and ticks in the cells.
    CsvGrid,
    /// A table with names in one column: one, several, or a whole ranking.
    CsvAnswers,
    /// A table with a line per candidate of a ballot.
    CsvLines,
    /// BLT as CSV.
    NumberedCsv,
    /// PrefLib: strict orders, complete.
    PreflibSoc,
    /// PrefLib: strict orders, incomplete.
    PreflibSoi,
    /// PrefLib: orders with ties, complete.
    PreflibToc,
    /// PrefLib: orders with ties, incomplete.
    PreflibToi,
    /// PrefLib: categories.
    PreflibCat,
    /// Rankings as in `4: Ada > Bob`.
    Abif,
    /// Condorcet Election Format.
    Condorcet,
    /// Cast vote records in the Common Data Format of NIST, JSON or XML.
    CommonData,
    /// Cast vote records as Dominion exports them in JSON.
    DominionExport,
    /// Cast vote records of Hart Verity.
    HartVerity,
    /// A tally sheet of Debian's vote engine.
    DebianTally,
    /// A table with a column per candidate, and yes, no or an abstention in the cells.
    CsvAnswersPerCandidate,
    /// A table with a row per candidate, which has their list and their total of votes.
    CsvListTotals,
    /// A table with one choice in each row, such as a list, and the number of votes for it.
    CsvTotals,
}

impl Format {
    /// Describes the format in a few words.
    #[must_use]
    pub const fn describe(self) -> &'static str {
        match self {
            Self::Blt => "BLT",
            Self::CsvRanks => "CSV, a column per rank",
            Self::CsvCandidates => "CSV, a column per candidate with ranks",
            Self::CsvScores => "CSV, a column per candidate with scores",
            Self::CsvAnswersPerCandidate => "CSV, a column per candidate with yes or no",
            Self::CsvListTotals => "CSV, a row per candidate with their list and votes",
            Self::CsvTotals => "CSV, a choice and its number of votes in each row",
            Self::CsvGrid => "CSV, a column per candidate and rank",
            Self::CsvAnswers => "CSV, the choices of a voter in one cell",
            Self::CsvLines => "CSV, a line per candidate of a ballot",
            Self::NumberedCsv => "BLT as CSV, as VoteKit reads it",
            Self::PreflibSoc => "PrefLib, strict orders, complete",
            Self::PreflibSoi => "PrefLib, strict orders, incomplete",
            Self::PreflibToc => "PrefLib, orders with ties, complete",
            Self::PreflibToi => "PrefLib, orders with ties, incomplete",
            Self::PreflibCat => "PrefLib, candidates in categories",
            Self::Abif => "rankings as in `4: Ada > Bob` (ABIF)",
            Self::Condorcet => "Condorcet Election Format",
            Self::CommonData => "cast vote records in the Common Data Format",
            Self::DominionExport => "cast vote records of Dominion's voting machines",
            Self::HartVerity => "cast vote records of Hart's voting machines",
            Self::DebianTally => "Debian tally sheet",
        }
    }
}

impl fmt::Display for Format {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.describe())
    }
}

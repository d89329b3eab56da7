//! The user's options for reading a ballot file.

use voting_count::{BallotForm, CountMethodId};

/// Options for reading a ballot file. The reader infers those left unset.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ReadOptions {
    /// The count method, which determines whether a table's cells are ranks, scores or approvals.
    pub method: Option<CountMethodId>,
    /// The names of all candidates. Other names in the file are reported and not counted.
    pub candidates: Vec<String>,
    /// Columns with a candidate each, by heading or by number from 1.
    pub candidate_columns: Vec<String>,
    /// Columns with a rank each, the first rank first, by heading or by number from 1.
    pub rank_columns: Vec<String>,
    /// The column with each line's number of ballots, by heading or by number from 1.
    pub weight_column: Option<String>,
    /// The sheet of a workbook, by name or by number from 1.
    pub sheet: Option<String>,
    /// The contest, if the file has several.
    pub contest: Option<String>,
    /// Keeps identical ballots separate, in file order.
    pub one_by_one: bool,
}

impl ReadOptions {
    /// Whether the count method needs scores.
    pub(super) fn expects_scores(&self) -> bool {
        self.method.is_some_and(|method| method.form() == BallotForm::Scores)
    }

    /// Returns the options, except the method, as command-line values. Lists are comma-separated unless a name contains a comma.
    pub(crate) fn to_arguments(&self) -> Vec<(Setting, String)> {
        let lists = [
            (Setting::Candidates, &self.candidates),
            (Setting::CandidateColumns, &self.candidate_columns),
            (Setting::RankColumns, &self.rank_columns),
        ];
        let lists = lists.into_iter().flat_map(|(setting, names)| {
            let names = match names.iter().any(|name| name.contains(',')) {
                true => names.clone(),
                false => Vec::from_iter((!names.is_empty()).then(|| names.join(","))),
            };
            names.into_iter().map(move |name| (setting, name))
        });
        let single =
            [(Setting::WeightColumn, &self.weight_column), (Setting::Sheet, &self.sheet), (Setting::Contest, &self.contest)];
        lists.chain(single.into_iter().filter_map(|(setting, name)| Some((setting, name.clone()?)))).collect()
    }
}

/// An option of the user: one that resolves an ambiguity, or a rule for irregular marks.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Setting {
    /// [`ReadOptions::method`].
    Method,
    /// [`ReadOptions::candidates`].
    Candidates,
    /// [`ReadOptions::candidate_columns`].
    CandidateColumns,
    /// [`ReadOptions::rank_columns`].
    RankColumns,
    /// [`ReadOptions::weight_column`].
    WeightColumn,
    /// [`ReadOptions::sheet`].
    Sheet,
    /// [`ReadOptions::contest`].
    Contest,
    /// [`BallotFile::with_write_ins`](super::BallotFile::with_write_ins).
    WriteIns,
    /// [`BallotFile::with_repeated`](super::BallotFile::with_repeated).
    Repeated,
    /// [`Meanings::best`](super::Meanings::best).
    Best,
    /// The answer that is the vote for a motion: `BallotFile::with_for`.
    For,
}

impl Setting {
    /// Returns its name in kebab case.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Method => "method",
            Self::Candidates => "candidates",
            Self::CandidateColumns => "candidate-columns",
            Self::RankColumns => "rank-columns",
            Self::WeightColumn => "weight-column",
            Self::Sheet => "sheet",
            Self::Contest => "contest",
            Self::WriteIns => "write-ins",
            Self::Repeated => "repeated",
            Self::Best => "best",
            Self::For => "for",
        }
    }
}

//! Options that describe the layout of a ballot file.

use voting_ballot_files::ReadOptions;
use voting_ballot_files::ballots::Meanings;
use voting_count::CountMethodId;

use crate::rules::BestChoice;

/// Hints for reading a ballot file.
#[derive(Debug, Clone, Default, clap::Args)]
#[command(next_help_heading = "Layout of the file")]
pub(crate) struct Columns {
    /// The candidates, separated by commas or one per option. Other names in the file are reported and not counted
    #[arg(long, value_name = "NAMES")]
    candidates: Vec<String>,
    /// The columns that hold one candidate each, by heading or number
    #[arg(long, value_name = "COLUMNS")]
    candidate_columns: Vec<String>,
    /// The columns that hold one rank each, first choice first, by heading or number
    #[arg(long, value_name = "COLUMNS", conflicts_with = "candidate_columns")]
    rank_columns: Vec<String>,
    /// The column with the number of ballots that each row represents, by heading or number
    #[arg(long, value_name = "COLUMN")]
    weight_column: Option<String>,
    /// The sheet of a workbook, by name or number
    #[arg(long, value_name = "SHEET")]
    sheet: Option<String>,
    /// The question to count, if the file contains several
    #[arg(long = "question", alias = "contest", value_name = "QUESTION")]
    contest: Option<String>,
    /// Which of the numbers beside the candidates is the best [default: lowest, unless the file looks otherwise]
    #[arg(long, value_enum, value_name = "NUMBER")]
    best: Option<BestChoice>,
}

impl Columns {
    pub(crate) fn reading(&self, method: CountMethodId) -> ReadOptions {
        ReadOptions {
            method: Some(method),
            candidates: names(&self.candidates),
            candidate_columns: names(&self.candidate_columns),
            rank_columns: names(&self.rank_columns),
            weight_column: self.weight_column.clone(),
            sheet: self.sheet.clone(),
            contest: self.contest.clone(),
            one_by_one: false,
        }
    }

    pub(crate) fn meanings(&self) -> Meanings {
        Meanings::default().with_best(self.best.map(Into::into))
    }
}

/// Splits a single value at commas. Several values are taken as they are, so names can contain commas.
fn names(given: &[String]) -> Vec<String> {
    match given {
        [list] => list.split(',').map(|name| name.trim().to_owned()).filter(|name| !name.is_empty()).collect(),
        several => several.to_vec(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_with_commas_are_given_one_by_one() {
        let given = |names: &[&str]| names.iter().map(|name| (*name).to_owned()).collect::<Vec<_>>();
        assert_eq!(names(&given(&["Ada Lark, Bob,"])), ["Ada Lark", "Bob"]);
        assert_eq!(names(&given(&["Lark, Ada", "Moor, Bob"])), ["Lark, Ada", "Moor, Bob"]);
        assert!(names(&[]).is_empty());
    }
}

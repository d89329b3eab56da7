//! Tables with a column per candidate, in which each voter says yes, no or nothing.

use super::super::answers::{Side, side};
use super::super::collector::ScoreCollector;
use super::Rows;
use super::cells::{Mark, mark};
use super::marks::{select_candidates, wrong};
use super::plan::Column;
use super::vocabulary::is_neutral;
use crate::ballots::{BallotFile, Ballots, Format, Note, ReadError, ReadOptions, listed};
use crate::blt::clip;

/// Most spellings that the note lists for each answer.
const MAX_SPELLINGS: usize = 8;
const MINUS_ONE: [&str; 4] = ["-1", "−1", "–1", "-1.0"];

/// Reads yes as a score of 1 and no as 0. An abstention has no score.
pub(super) fn answers(rows: &mut Rows<'_, '_, '_>, columns: &[Column], options: &ReadOptions) -> Result<BallotFile, ReadError> {
    let standing = select_candidates(rows, columns, options, false)?;
    let signs = rows.survey.signs;
    let (mut ballots, mut scores) = (ScoreCollector::new(options.one_by_one), Vec::new());
    let mut spellings = [Some(Side::For), Some(Side::Against), None].map(|side| (side, Vec::<String>::new()));
    rows.each(&mut |row, count| {
        scores.clear();
        for (place, column) in (0u16..).zip(&standing.columns).filter(|(_, column)| !row.cell(**column).is_empty()) {
            let cell = row.cell(*column);
            let answer = signs.answer(cell).ok_or_else(|| wrong(row, *column, "is not known to mean yes, no or an abstention"))?;
            scores.extend(answer.map(|side| (place, u16::from(side == Side::For))));
            for (_, seen) in spellings.iter_mut().filter(|(side, seen)| *side == answer && seen.len() < MAX_SPELLINGS) {
                seen.extend((!seen.iter().any(|other| other == cell)).then(|| clip(cell)));
            }
        }
        ballots.add(count, &scores)
    })?;
    let meanings = spellings.iter().zip(["yes", "no", "an abstention"]).filter(|((_, seen), _)| !seen.is_empty());
    let meanings: Vec<String> = meanings.map(|((_, seen), meaning)| format!("{} as {meaning}", listed(seen))).collect();
    let reading = (!meanings.is_empty()).then(|| Note(format!("each column is read as a candidate, with {}", meanings.join("; "))));
    let lines = ballots.lines();
    let file = BallotFile::new(Format::CsvAnswersPerCandidate, standing.names, Ballots::Scores(ballots.ballots()), lines);
    Ok(BallotFile { notes: reading.into_iter().chain(standing.notes).collect(), doubts: standing.doubts, ..file })
}

/// Whether a cell is a sign or a letter that [`Signs`] may give a side.
pub(super) fn is_sign(cell: &str) -> bool {
    matches!(cell, "+" | "+1" | "J" | "j" | "O" | "o") || MINUS_ONE.contains(&cell)
}

/// The signs that a table uses. They decide what others mean: `0` is a no beside `1`, but an abstention beside `-1`.
#[derive(Debug, Clone, Copy, Default)]
pub(super) struct Signs {
    has_plus: bool,
    has_one: bool,
    has_minus_one: bool,
    has_n: bool,
    /// Whether yes is written in any other way than `O`.
    has_other_yes: bool,
}

impl Signs {
    pub(super) fn visit(&mut self, cell: &str, mark: Mark) {
        self.has_plus |= cell == "+";
        self.has_one |= cell == "1";
        self.has_minus_one |= MINUS_ONE.contains(&cell);
        self.has_n |= matches!(cell, "N" | "n");
        self.has_other_yes |= matches!(cell, "+" | "+1" | "J" | "j") || matches!(mark, Mark::Tick | Mark::Number(1));
    }

    /// Like [`answer`], for a cell of this table.
    fn answer(self, cell: &str) -> Option<Option<Side>> {
        match cell {
            "+" | "+1" | "J" | "j" => Some(Some(Side::For)),
            // Beside another yes, it could be a zero or the Dutch for an abstention.
            "O" | "o" if self.has_n && !self.has_other_yes => Some(Some(Side::For)),
            "-" | "−" | "–" | "—" if self.has_plus => Some(Some(Side::Against)),
            _ if MINUS_ONE.contains(&cell) => Some(Some(Side::Against)),
            // One `+` among ones and zeros must not turn every no into an abstention.
            _ if self.has_plus && self.has_one && !self.has_minus_one && mark(cell) == Mark::Number(0) => None,
            _ if (self.has_plus || self.has_minus_one) && mark(cell) == Mark::Number(0) => Some(None),
            _ => answer(cell),
        }
    }
}

/// Returns a cell's side, or `Some(None)` if it abstains. A plain `x` could mean either side, so it is unknown.
fn answer(cell: &str) -> Option<Option<Side>> {
    match (side(cell), cell, mark(cell)) {
        (Some(side), ..) => Some(Some(side)),
        (_, "✓" | "✔" | "☑", _) | (.., Mark::Number(1)) => Some(Some(Side::For)),
        (_, "✗" | "✘", _) | (.., Mark::Number(0)) => Some(Some(Side::Against)),
        (.., Mark::Nothing | Mark::NoOpinion) => Some(None),
        _ => is_neutral(cell).then_some(None),
    }
}

//! Tables with a column per candidate, in which each voter says yes, no or nothing.

use super::super::answers::Side;
use super::super::collector::ScoreCollector;
use super::Rows;
use super::marks::{select_candidates, wrong};
use super::plan::Column;
use crate::ballots::{BallotFile, Ballots, Format, Note, ReadError, ReadOptions, listed};
use crate::blt::clip;

/// Most spellings that the note lists for each answer.
const MAX_SPELLINGS: usize = 8;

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

//! The words and signs in the candidates' columns, and what each is taken to mean.

use super::cells::Mark;
use crate::ballots::{Note, ReadError, Reason, listed};
use crate::blt::clip;

/// Most spellings that are remembered for each meaning.
const MAX_SPELLINGS: usize = 16;
const CHECKS: [&str; 3] = ["✓", "✔", "☑"];
const CROSSES: [&str; 5] = ["x", "X", "✗", "✘", "☒"];

/// The distinct cells that mark a candidate, and those that are filled in but do not.
#[derive(Debug, Default)]
pub(super) struct Ticks {
    marks: Vec<String>,
    others: Vec<String>,
}

impl Ticks {
    pub(super) fn visit(&mut self, cell: &str, mark: Mark) {
        let seen = match mark {
            Mark::Tick | Mark::Number(1) => &mut self.marks,
            Mark::Nothing | Mark::NoOpinion | Mark::Number(0) if !cell.is_empty() => &mut self.others,
            _ => return,
        };
        if seen.len() < MAX_SPELLINGS && !seen.iter().any(|other| other == cell) {
            seen.push(cell.to_owned());
        }
    }

    /// Says how the cells are read, or refuses them: on its own a cross is a vote, but beside ticks it may mean no.
    pub(super) fn note(&self) -> Result<Option<Note>, ReadError> {
        let any_of = |signs: &[&str]| self.marks.iter().find(|cell| signs.contains(&cell.as_str()));
        if let (Some(check), Some(cross)) = (any_of(&CHECKS), any_of(&CROSSES)) {
            let what = format!("the cells have both `{check}` and `{cross}`, so `{cross}` could mean yes or no");
            return Err(ReadError::new(Reason::Wrong, what, "replace them with Yes and No"));
        }
        let clipped = |cells: &[String]| listed(&cells.iter().map(|cell| clip(cell)).collect::<Vec<_>>());
        let none = if self.others.is_empty() { String::new() } else { format!(", and {} as no vote", clipped(&self.others)) };
        let text = format!("each column is read as a candidate, with {} as a vote for them{none}", clipped(&self.marks));
        Ok((!self.marks.is_empty()).then_some(Note(text)))
    }
}

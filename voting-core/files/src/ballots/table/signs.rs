//! What a cell of a Yes/No table means.

use super::super::answers::{Side, side};
use super::cells::{Mark, mark};
use super::vocabulary::is_neutral;

const MINUS_ONE: [&str; 4] = ["-1", "−1", "–1", "-1.0"];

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
    pub(super) fn answer(self, cell: &str) -> Option<Option<Side>> {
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

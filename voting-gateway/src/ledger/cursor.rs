//! Cursors: ledger positions written as `HEIGHT.INDEX`.

use voting_core::ids::Height;
use voting_core::state::Position;

use crate::codes::Code;
use crate::problem::Problem;

/// Formats a position as a cursor.
pub(crate) fn format(position: Position) -> String {
    format!("{}.{}", position.height, position.index)
}

/// Parses a cursor.
pub(crate) fn parse(text: &str) -> Result<Position, Problem> {
    let wrong = || {
        Problem::new(
            Code::InvalidCursor,
            format!("`{}` is not a position: write HEIGHT.INDEX", text.chars().take(40).collect::<String>()),
        )
    };
    let (height, index) = text.split_once('.').ok_or_else(wrong)?;
    Ok(Position { height: Height(height.parse().map_err(|_| wrong())?), index: index.parse().map_err(|_| wrong())? })
}

//! Cursors: ledger positions written as `HEIGHT.INDEX`.

use voting_api::codes::Code;
pub use voting_api::cursor::format;
use voting_core::state::Position;
use voting_gateway_base::problem::Problem;

/// Parses a cursor.
pub fn parse(text: &str) -> Result<Position, Problem> {
    voting_api::cursor::parse(text).ok_or_else(|| {
        let text: String = text.chars().take(40).collect();
        Problem::new(Code::InvalidCursor, format!("`{text}` is not a position: write HEIGHT.INDEX"))
    })
}

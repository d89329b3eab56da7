//! Writes CSV tables for spreadsheets.

use voting_core::text::cell_of;

/// Formats a CSV table.
pub fn table<const N: usize>(headings: [&str; N], rows: impl IntoIterator<Item = [String; N]>) -> String {
    let rows = rows.into_iter().map(|row| row.map(|text| cell(&text)));
    std::iter::once(headings.map(str::to_owned)).chain(rows).map(|row| row.join(",") + "\r\n").collect()
}

/// Escapes a cell, so that a spreadsheet sees neither a formula nor a separator in it.
fn cell(text: &str) -> String {
    let text = cell_of(text);
    if text.contains([',', ';', '\t', '"', '\n', '\r']) { format!("\"{}\"", text.replace('"', "\"\"")) } else { text }
}

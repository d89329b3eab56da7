//! Rows that perhaps should not count: previews, answers that were never submitted, and those with a remark such as `withdrawn`.

use super::MAX_ITEMS_IN_NOTE;
use super::account::Account;
use super::plan::Plan;
use super::sheet::Sheet;
use super::vocabulary::{Heading, folded};
use crate::ballots::ReadError;
use crate::ballots::words::{has_word, speaks_of_spoiling};
use crate::blt::clip;

/// Most columns that are examined, since each takes a pass over the file.
const MAX_COLUMNS: usize = 8;
/// Words in the heading of a column of remarks.
const REMARKS: &str = "note notes remark remarks comment comments bemerkung bemerkungen kommentar commentaire";
/// Words in a remark, beside those for spoilt ballots, which say that its row does not count.
pub(super) const OBJECTIONS: &str = "withdrawn withdrew disqualified ineligible duplicate void zurückgezogen retiré retirée";

/// Quotes the remarks that speak against counting their row.
pub(super) fn note_remarks(sheet: &mut Sheet<'_, '_>, plan: &Plan, account: &mut Account) -> Result<(), ReadError> {
    let mut columns = Vec::new();
    for (column, heading) in plan.headings.iter().enumerate() {
        let text = folded(heading);
        // A ballot's status has a note of its own.
        let has_remarks = heading.is_empty() || has_word(&text, REMARKS) || (text.contains("status") && plan.votes.is_some());
        if has_remarks && !plan.layout.uses(column) && columns.len() < MAX_COLUMNS {
            columns.push(column);
        }
    }
    if columns.is_empty() {
        return Ok(());
    }
    let mut notes = 0;
    sheet.rows(&mut |row| {
        let objects = |cell: &&str| has_word(&folded(cell), OBJECTIONS) || speaks_of_spoiling(cell);
        if row.line > plan.head_line
            && !account.is_skipped(row.line)
            && let Some(remark) = columns.iter().map(|column| row.cell(*column)).find(objects)
        {
            notes += 1;
            account.remark(if notes > MAX_ITEMS_IN_NOTE {
                "more rows have such a remark".to_owned()
            } else {
                format!("line {}: the remark `{}` has no effect on the count", row.line, clip(remark))
            });
        }
        Ok(notes <= MAX_ITEMS_IN_NOTE)
    })
}

/// Says how many rows have each status, or lack a date. Only the organiser knows which of them count.
pub(super) fn note(sheet: &mut Sheet<'_, '_>, plan: &Plan, account: &mut Account) -> Result<(), ReadError> {
    let mut examined = 0;
    for (column, heading) in plan.headings.iter().enumerate() {
        let text = folded(heading);
        let is_status = text.contains("status") || text == "finished";
        let is_date = text.contains("submit") || text == "datum abgeschickt" || text == "date de soumission";
        if !(is_status || is_date) || plan.votes.is_some() || plan.layout.uses(column) || Heading::of(heading) != Heading::Metadata
        {
            continue;
        }
        let mut values: Vec<String> = Vec::new();
        let mut rows = [0_u64; MAX_ITEMS_IN_NOTE];
        sheet.rows(&mut |row| {
            if row.line <= plan.head_line || account.is_skipped(row.line) {
                return Ok(true);
            }
            let value = match row.cell(column) {
                "" => "empty".to_owned(),
                _ if !is_status => "given".to_owned(),
                cell => format!("`{}`", clip(cell)),
            };
            let at = values.iter().position(|other| *other == value).unwrap_or(values.len());
            if let Some(rows) = rows.get_mut(at) {
                *rows += 1;
                if at == values.len() {
                    values.push(value);
                }
            }
            Ok(true)
        })?;
        if values.len() > 1 {
            let shown: Vec<String> = values.iter().zip(rows).map(|(value, rows)| format!("{value} in {rows}")).collect();
            let advice = "delete any that are tests or were never submitted";
            account.remark(format!("all rows are counted, although `{}` is {} of them; {advice}", clip(heading), shown.join(", ")));
        }
        examined += 1;
        if examined == MAX_COLUMNS {
            break;
        }
    }
    Ok(())
}

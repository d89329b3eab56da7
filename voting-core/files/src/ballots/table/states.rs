//! Rows that an online form exports although they may be no ballots: previews, and answers that were never submitted.

use super::MAX_ITEMS_IN_NOTE;
use super::account::Account;
use super::plan::Plan;
use super::sheet::Sheet;
use super::vocabulary::{Heading, folded};
use crate::ballots::ReadError;
use crate::blt::clip;

/// Most columns that are examined, since each takes a pass over the file.
const MAX_COLUMNS: usize = 8;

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

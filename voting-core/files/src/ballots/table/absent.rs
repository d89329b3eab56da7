//! Leaves out the rows of a roll call whose members did not vote. As blank ballots, they would count towards a quorum.

use super::account::Account;
use super::cells::{Mark, mark};
use super::plan::{Layout, Plan};
use super::sheet::{Row, Sheet};
use super::vocabulary::{folded, says_absent};
use crate::ballots::{ReadError, ReadOptions};
use crate::blt::clip;

/// The headings of a column in which those who took part are ticked.
const PRESENT: [&str; 7] = ["present", "attended", "attending", "attendance", "anwesend", "présent", "presente"];

/// A column that has neither votes nor voters, and so may say who was absent.
struct OtherColumn<'a> {
    at: usize,
    heading: &'a str,
    ticks_absent: bool,
    ticks_present: bool,
}

/// Skips the rows that another column shows to be absent members'. With a list of candidates, it also skips those that vote for
/// `Absent`; without one, that may be an answer, and is left to the count.
pub(super) fn skip(sheet: &mut Sheet<'_, '_>, plan: &Plan, options: &ReadOptions, account: &mut Account) -> Result<(), ReadError> {
    let others = other_columns(plan);
    let checks_choices = !options.candidates.is_empty() && may_choose_absent(&plan.layout);
    if others.is_empty() && !checks_choices {
        return Ok(());
    }
    let mut first = None;
    sheet.rows(&mut |row| {
        if row.line <= plan.head_line {
            return Ok(true);
        }
        let choice = if checks_choices { only_choice(row, &plan.layout) } else { "" };
        let sign = if says_absent(choice) && !account.is_listed(choice) {
            Some(format!("says `{}`", clip(choice)))
        } else {
            sign_beside_votes(row, &plan.layout, &others)
        };
        if let Some(sign) = sign {
            account.skip_row(row.line);
            first.get_or_insert(sign);
        }
        Ok(true)
    })?;
    if let Some(sign) = first {
        account.remark(format!("a row that {sign} is no ballot, and does not count towards the turnout"));
    }
    Ok(())
}

fn other_columns(plan: &Plan) -> Vec<OtherColumn<'_>> {
    let mut others = Vec::new();
    for (at, heading) in plan.headings.iter().enumerate() {
        if !plan.layout.uses(at) && plan.weight != Some(at) && !plan.voters.contains(&at) {
            let ticks_present = PRESENT.contains(&folded(heading).as_str());
            others.push(OtherColumn { at, heading, ticks_absent: says_absent(heading), ticks_present });
        }
    }
    others
}

fn may_choose_absent(layout: &Layout) -> bool {
    match layout {
        Layout::Candidates(columns) => columns.iter().any(|column| says_absent(&column.name)),
        Layout::Ranks(_) => true,
        _ => layout.only_column().is_some(),
    }
}

/// Says what shows that a row without a vote is an absent member's. One with a vote stays, because a proxy may have cast it.
fn sign_beside_votes(row: &Row, layout: &Layout, others: &[OtherColumn<'_>]) -> Option<String> {
    // Among the candidates' columns, a spreadsheet writes `0` or `FALSE` for an empty box. Any other `No` may be a vote.
    let is_empty_box = |cell: &str| cell == "0" || cell.eq_ignore_ascii_case("false");
    let has_boxes = matches!(layout, Layout::Candidates(_));
    let is_blank = |cell: &str| matches!(cell, "" | "-" | "–" | "—" | "☐") || (has_boxes && is_empty_box(cell));
    if row.width() == 0 || row.cells().enumerate().any(|(at, cell)| !is_blank(cell) && layout.uses(at)) {
        return None;
    }
    for column in others {
        let cell = row.cell(column.at);
        if says_absent(cell) {
            return Some(format!("says `{}` and has no vote", clip(cell)));
        }
        if column.ticks_absent && matches!(mark(cell), Mark::Tick | Mark::Number(1)) {
            return Some(format!("has a tick under `{}` and no vote", clip(column.heading)));
        }
        if column.ticks_present && !is_marked(cell) {
            return Some(format!("has neither a vote nor a tick under `{}`", clip(column.heading)));
        }
    }
    None
}

fn is_marked(cell: &str) -> bool {
    !matches!(mark(cell), Mark::Nothing | Mark::Number(0))
}

/// Returns the one name that a row has or marks. It is empty if there is none.
fn only_choice<'a>(row: &'a Row, layout: &'a Layout) -> &'a str {
    if let Layout::Ranks(columns) = layout {
        let mut names = columns.iter().map(|column| row.cell(*column)).filter(|name| !name.is_empty());
        let first = names.next().unwrap_or_default();
        return if names.all(|name| name == first) { first } else { "" };
    }
    let Layout::Candidates(columns) = layout else { return layout.only_column().map_or("", |column| row.cell(column)) };
    let mut marked = columns.iter().filter(|column| is_marked(row.cell(column.at)));
    match (marked.next(), marked.next()) {
        (Some(column), None) => &column.name,
        _ => "",
    }
}

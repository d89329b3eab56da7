//! Leaves out the rows of a roll call whose members did not vote. As blank ballots, they would count towards a quorum.

use super::account::Account;
use super::cells::{Mark, mark};
use super::plan::{Layout, Plan};
use super::sheet::{Row, Sheet};
use super::vocabulary::{folded, says_absent};
use crate::ballots::answers::side;
use crate::ballots::words::has_word;
use crate::ballots::{ReadError, ReadOptions};
use crate::blt::clip;

/// The headings of a column in which those who took part are ticked.
const PRESENT: [&str; 7] = ["present", "attended", "attending", "attendance", "anwesend", "présent", "presente"];
/// Words in the heading of a column that says who voted for an absent member.
const PROXY: &str = "proxy represented vollmacht vertreten pouvoir procuration";

/// A column that has neither votes nor voters, and so may say who was absent.
struct OtherColumn<'a> {
    at: usize,
    heading: &'a str,
    kind: Kind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    TicksAbsent,
    TicksPresent,
    /// A column such as `Present` that notes only the exceptions.
    Exceptions,
    Proxy,
    Unknown,
}

/// Skips the rows that another column shows to be absent members'. With a list of candidates, it also skips those that vote for
/// `Absent`; without one, that may be an answer, and is left to the count.
pub(super) fn skip(sheet: &mut Sheet<'_, '_>, plan: &Plan, options: &ReadOptions, account: &mut Account) -> Result<(), ReadError> {
    let others = other_columns(sheet, plan)?;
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

fn other_columns<'a>(sheet: &mut Sheet<'_, '_>, plan: &'a Plan) -> Result<Vec<OtherColumn<'a>>, ReadError> {
    let mut others = Vec::new();
    let mut has_present = false;
    for (at, heading) in plan.headings.iter().enumerate() {
        if plan.layout.uses(at) || plan.weight == Some(at) || plan.voters.contains(&at) {
            continue;
        }
        let text = folded(heading);
        let kind = if says_absent(heading) {
            Kind::TicksAbsent
        } else if has_word(&text, PROXY) {
            Kind::Proxy
        } else if !has_present && PRESENT.contains(&text.as_str()) {
            has_present = true;
            if has_ticks(sheet, plan, at)? { Kind::TicksPresent } else { Kind::Exceptions }
        } else {
            Kind::Unknown
        };
        others.push(OtherColumn { at, heading, kind });
    }
    Ok(others)
}

/// Whether a column ticks those who were present. Other text serves as a tick only if most voters have some; a lone `Late` does not.
fn has_ticks(sheet: &mut Sheet<'_, '_>, plan: &Plan, at: usize) -> Result<bool, ReadError> {
    let mut has_tick = false;
    let mut voters = 0_u64;
    let mut with_text = 0_u64;
    sheet.rows(&mut |row| {
        if row.line > plan.head_line && has_vote(row, &plan.layout, false) {
            let cell = row.cell(at);
            has_tick = is_ticked(cell) || PRESENT.contains(&folded(cell).as_str());
            voters += 1;
            with_text += u64::from(says_yes(cell));
        }
        Ok(!has_tick)
    })?;
    Ok(has_tick || with_text > voters / 2)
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
    let has_tick = |column: &&OtherColumn<'_>| column.kind == Kind::TicksAbsent && is_ticked(row.cell(column.at));
    let ticked = others.iter().find(has_tick);
    if has_vote(row, layout, ticked.is_some()) || row.width() == 0 {
        return None;
    }
    if others.iter().any(|column| column.kind == Kind::Proxy && says_yes(row.cell(column.at))) {
        return None;
    }
    if let Some(column) = ticked {
        return Some(format!("has a tick under `{}` and no vote", clip(column.heading)));
    }
    for column in others {
        let cell = row.cell(column.at);
        if says_absent(cell) {
            return Some(format!("says `{}` and has no vote", clip(cell)));
        }
        let says_no = column.kind == Kind::Exceptions && side(cell).is_some() && !is_marked(cell);
        if says_no || (column.kind == Kind::TicksPresent && !is_marked(cell)) {
            return Some(format!("has neither a vote nor a tick under `{}`", clip(column.heading)));
        }
    }
    None
}

/// A `No` may be a vote against. If `Absent` is one of the boxes, though, it only stands for an empty one, as `FALSE` always does.
fn has_vote(row: &Row, layout: &Layout, has_box_for_absent: bool) -> bool {
    let Layout::Candidates(columns) = layout else {
        return row.cells().enumerate().any(|(at, cell)| !matches!(cell, "" | "-" | "–" | "—") && layout.uses(at));
    };
    let is_against = |cell: &str| !has_box_for_absent && side(cell).is_some() && cell != "0" && !cell.eq_ignore_ascii_case("false");
    columns.iter().map(|column| row.cell(column.at)).any(|cell| is_marked(cell) || is_against(cell))
}

/// Whether a cell has a tick, or a text that serves as one: a name, initials, a time.
fn says_yes(cell: &str) -> bool {
    is_marked(cell) && mark(cell) != Mark::NoOpinion && !says_absent(cell)
}

fn is_ticked(cell: &str) -> bool {
    matches!(mark(cell), Mark::Tick | Mark::Number(1))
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

//! Sheets and rows that are not read, and rows that may be nobody.

use voting_api::ListChoices;

use super::facts::Facts;
use super::finding::{Finding, Kind, examples};
use super::standing::is_about_former_members;
use crate::columns::Field;
use crate::columns::grid::{Grid, Record, Surveyed, clipped};
use crate::columns::ignored::quoted;
use crate::columns::rows::LeftOut;

pub(super) fn find(facts: &Facts<'_>) -> Vec<Finding> {
    let none = ListChoices::default;
    let left = |kind, reason| Finding::about(kind, "", &facts.left_out_as(reason));
    let vacant = facts.left_out_as(LeftOut::Vacant);
    let by_choice =
        facts.left_out.iter().flatten().filter(|reason| matches!(reason, LeftOut::Skipped | LeftOut::Filtered | LeftOut::Repeat));
    let by_choice = Finding { count: by_choice.count(), ..Finding::new(Kind::RowsLeftOut, "") };
    let is_read = |at: usize| facts.grid.columns[at].field.is_some();
    let is_partly_struck =
        |row: &Record<'_>| (0..facts.grid.columns.len()).any(|at| is_read(at) && row.is_struck(at)) && !row.is_struck_out();
    let struck_cells: Vec<_> = facts.taken().filter(is_partly_struck).collect();
    let found = [
        left(Kind::HiddenRows, LeftOut::Hidden).map(|found| found.remedy(Some(ListChoices { take_hidden: Some(true), ..none() }))),
        left(Kind::StruckRows, LeftOut::Struck).map(|found| found.remedy(Some(ListChoices { take_struck: Some(true), ..none() }))),
        Finding::about(Kind::StruckCells, "", &struck_cells).map(|found| found.remedy(facts.skipping(&struck_cells))),
        facts.grid.read_sheets().any(|sheet| sheet.sheet.is_formatting_lost).then(|| Finding::new(Kind::FormattingLost, "")),
        facts.grid.read_sheets().find_map(above_headings),
        facts.grid.read_sheets().find_map(Surveyed::unknown_head).map(|row| Finding::new(Kind::UnknownHeadings, quoted(&row))),
        Finding::about(Kind::VacantRows, "", &vacant)
            .map(|found| found.remedy(facts.keys(&vacant).map(|take| ListChoices { take, ..none() }))),
        nameless(facts),
        (!facts.unused.is_empty()).then(|| Finding::new(Kind::ChoicesUnused, examples(facts.unused.iter().cloned()))),
        left(Kind::TotalRows, LeftOut::Total),
        left(Kind::Subheadings, LeftOut::Subheading),
        Some(by_choice).filter(|found| found.count > 0),
    ];
    sheets(facts.grid).into_iter().chain(found).flatten().collect()
}

/// Names every sheet that is not read, and warns of those with voters.
fn sheets(grid: &Grid) -> [Option<Finding>; 2] {
    let unread = grid.sheets.iter().enumerate().filter(|(at, _)| grid.parts.iter().all(|part| part.sheet != *at));
    let (lists, others): (Vec<&Surveyed>, Vec<&Surveyed>) = unread.map(|(_, sheet)| sheet).partition(|sheet| {
        !sheet.sheet.is_hidden && !is_about_former_members(&sheet.sheet.name) && (sheet.is_list() || sheet.has_named_rows())
    });
    let names = |sheets: &[&Surveyed]| sheets.iter().map(|sheet| sheet.sheet.name.clone()).collect::<Vec<_>>();
    let read: Vec<&Surveyed> = grid.read_sheets().collect();
    let remedy = ListChoices { sheets: [names(&read), names(&lists)].concat(), ..ListChoices::default() };
    let count = lists.iter().map(|sheet| sheet.body().len()).sum();
    [
        (!lists.is_empty()).then(|| Finding {
            count,
            remedy: Some(remedy),
            ..Finding::new(Kind::SheetsUnread, names(&lists).join(", "))
        }),
        (!others.is_empty()).then(|| Finding::new(Kind::SheetsIgnored, names(&others).join(", ")).with(names(&read).join(", "))),
    ]
}

/// Somebody in the column of addresses, above its heading.
fn above_headings(sheet: &Surveyed) -> Option<Finding> {
    let column = sheet.find(Field::Email)?;
    let cell = sheet.title().map(|row| row.cell(column)).find(|cell| cell.contains('@') && !cell.contains(' '))?;
    Some(Finding::new(Kind::AboveHeadings, clipped(cell)))
}

/// Voters who are only a number, on a list where most have a name.
fn nameless(facts: &Facts<'_>) -> Option<Finding> {
    let bare = facts
        .people()
        .filter(|(voter, _)| voter.name.is_none() && voter.email.is_none() && voter.postal.is_none() && !voter.label.contains('@'));
    let rows: Vec<_> = bare.map(|(_, row)| row).collect();
    let found =
        Finding::about(Kind::Nameless, "", &rows).filter(|_| facts.grid.has_names() && rows.len() * 2 < facts.voters.len())?;
    Some(found.remedy(facts.skipping(&rows)))
}

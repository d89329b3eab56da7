//! The report as plain text, for a terminal or for a returning officer to print and sign.

use voting_count::Step;

use super::columns::{fields, grid, table};
use super::counts::OneCount;
use super::explained::Person;
use super::file_count::FileCount;
use super::{command, phrases, ties};
use crate::english::message;
use crate::sheet::{Cell, Stage, Standing, stages};

/// Most stages in one table, to fit the width of a page.
const STAGES_PER_TABLE: usize = 3;
/// Most columns in one table of pairwise comparisons.
const OPTIONS_PER_TABLE: usize = 12;

pub(super) fn text(counted: &FileCount) -> String {
    let stages = stages(&counted.outcome);
    let last = stages.last().map(|stage| stage.standing.as_slice());
    let mut text =
        format!("{}\n{}\n\n{}", counted.title, "═".repeat(counted.title.chars().count()), fields(&phrases::heading(counted)));
    section(&mut text, "Rules", &counted.explained.rules.join("\n"));
    section(&mut text, "Result", &result(counted, last));
    section(&mut text, "People", &people(counted));
    if counted.has_transfers() {
        for count in counted.counts() {
            section(&mut text, &count.heading("Stages"), &steps(counted, count));
            section(&mut text, &count.heading("Votes"), &sheet(counted, count));
        }
    }
    if counted.has_seats_by_averages() {
        section(&mut text, "Seats", &seats(counted));
    }
    section(&mut text, "Comparisons in pairs", &pairs(counted));
    let ties = ties::describe(counted);
    section(&mut text, "Ties", if ties.is_empty() { "None.".to_owned() } else { ties.join("\n") }.as_str());
    section(&mut text, "Count it again", &command::to_repeat(counted));
    let line = "_".repeat(30);
    text.push_str(&format!(
        "\n\n{line}      {line}      ____________\nReturning officer                   Witness                             Date\n"
    ));
    text
}

fn section(text: &mut String, title: &str, body: &str) {
    if !body.trim().is_empty() {
        text.push_str(&format!("\n{title}\n{}\n{}\n", "─".repeat(title.chars().count()), body.trim_end()));
    }
}

/// The options, best first.
fn result(counted: &FileCount, standing: Option<&[Standing]>) -> String {
    let line = |option: u16| {
        let standing = standing.filter(|_| counted.has_transfers()).and_then(|all| all.get(usize::from(option)).copied());
        let mut columns = vec![phrases::final_total(counted, option, standing)];
        columns.extend(counted.further_figures(option).into_iter().map(|(_, figure)| figure));
        if counted.share_base.is_some() {
            columns.push(counted.share(option).map(|share| format!("{share} %")).unwrap_or_default());
        }
        columns.push(phrases::status(counted, option, standing));
        columns
    };
    let options = counted.outcome.order.iter().chain(&counted.withdrawn);
    let rows = (1u16..).zip(options).map(|(place, option)| {
        let place = if counted.withdrawn.contains(option) { String::new() } else { place.to_string() };
        let mut row = vec![format!("{place:>3}  {}", counted.name(*option))];
        row.extend(line(*option));
        row
    });
    let mut headings = vec![format!("     {}", phrases::option(counted.method)), counted.decides_by().to_owned()];
    headings.extend(counted.further_figures(0).into_iter().map(|(heading, _)| heading.to_owned()));
    headings.extend(counted.share_base.map(|_| "share".to_owned()));
    headings.push(String::new());
    let mut text = grid(headings, rows);
    let won: u64 = counted.outcome.elected().map(|option| u64::from(counted.won(option))).sum();
    let unfilled = u64::from(counted.seats).saturating_sub(won);
    text.push('\n');
    if let Some(conclusion) = phrases::conclusion(counted) {
        text.push_str(&format!("\n{conclusion}"));
    } else if unfilled > 0 && counted.findings.is_none() {
        text.push('\n');
        text.push_str(&message!("result-unfilled", count = unfilled));
    }
    for sentence in phrases::vacancies(counted).into_iter().chain(phrases::verdict(counted)) {
        text.push_str(&format!("\n{sentence}"));
    }
    text
}

/// The people on the lists.
fn people(counted: &FileCount) -> String {
    let people = &counted.explained.people;
    let row =
        |person: &Person| [person.list.clone(), person.name.clone(), person.votes.clone().unwrap_or_default(), person.status()];
    match people.first().map(|person| person.votes.is_some()) {
        None => String::new(),
        Some(has_votes) => table(["list", "candidate", if has_votes { "votes" } else { "" }, ""], people.iter().map(row)),
    }
}

/// Describes each stage in one line.
fn steps(counted: &FileCount, count: OneCount<'_>) -> String {
    let varies = count.fixed_quota().is_none();
    let mut text = count.introduction(counted).map(|text| text + "\n").unwrap_or_default();
    for (number, round) in (1..).zip(&count.outcome.rounds) {
        text.push_str(&format!("{number:>3}  {}", phrases::step(counted, &round.step)));
        if let Some(quota) = round.quota.filter(|_| varies) {
            text.push_str(&format!("; {} {quota}", phrases::quota(counted.method)));
        }
        let (elected, overruled) = counted.elected_in(round);
        if !elected.is_empty() {
            text.push_str(&format!("; elected: {}", phrases::names(counted, &elected)));
        }
        text.push_str(&overruled);
        text.push('\n');
    }
    let kept = counted.shares_kept(count);
    if !kept.is_empty() {
        text.push_str(&format!("     shares kept at the end: {}\n", kept.join(", ")));
    }
    text
}

/// Every option's votes, a column or two per stage.
fn sheet(counted: &FileCount, count: OneCount<'_>) -> String {
    let stages = stages(count.outcome);
    let numbered: Vec<(usize, &Stage<'_>)> = (1..).zip(&stages).collect();
    let tables = numbered.chunks(STAGES_PER_TABLE).map(|stages| {
        let mut headings = vec!["candidate".to_owned()];
        for (number, stage) in stages {
            if *number > 1 {
                headings.push("change".to_owned());
            }
            headings.push(format!("{number}. {}", phrases::step_short(&stage.round.step)));
        }
        headings.push(String::new());
        let row = |name: &str, cell: &dyn Fn(&Stage<'_>) -> (Cell, bool), status: String| {
            let mut row = vec![name.to_owned()];
            for (number, stage) in stages {
                let (cell, out) = cell(stage);
                if *number > 1 {
                    row.push(cell.change.map(|change| change.to_string()).unwrap_or_default());
                }
                row.push(if out && cell.votes.units == 0 { "–".to_owned() } else { cell.votes.to_string() });
            }
            row.push(status);
            row
        };
        let (_, last) = stages[stages.len() - 1];
        let mut rows: Vec<Vec<String>> = Vec::new();
        for option in &count.options() {
            let at = usize::from(*option);
            let out = |stage: &Stage<'_>| matches!(stage.standing.get(at), Some(Standing::Excluded(_)));
            let cell = |stage: &Stage<'_>| (stage.cells[at], out(stage));
            let status = counted.status_in_count(*option, last.standing.get(at).copied());
            rows.push(row(counted.name(*option), &cell, status));
        }
        rows.push(row("exhausted", &|stage| (stage.exhausted, false), String::new()));
        if stages.iter().any(|(_, stage)| stage.lost.votes.units > 0) {
            rows.push(row("lost by rounding", &|stage| (stage.lost, false), String::new()));
        }
        grid(headings, rows)
    });
    tables.collect::<Vec<_>>().join("\n\n")
}

/// Seat by seat, the quotients that won.
fn seats(counted: &FileCount) -> String {
    let rows = (1..).zip(&counted.outcome.rounds).filter_map(|(number, round): (u32, _)| match &round.step {
        Step::Seat { option, votes, divisor } => Some([
            number.to_string(),
            counted.name(*option).to_owned(),
            votes.to_string(),
            divisor.to_string(),
            phrases::quotient(*votes, *divisor),
        ]),
        _ => None,
    });
    table(["seat", "list", "votes", "divided by", "average"], rows)
}

/// Renders the pairwise comparisons.
fn pairs(counted: &FileCount) -> String {
    let Some(pairs) = &counted.outcome.pairs else { return String::new() };
    let mut text = matrix(counted, "Ballots that prefer the one on the left to the one above:", &pairs.preferences);
    if !pairs.paths.is_empty() {
        text.push_str(&format!("\n\n{}", matrix(counted, "Strength of the strongest path from the left to above:", &pairs.paths)));
    }
    if !pairs.locked.is_empty() {
        let size = counted.candidates.len();
        let locked = (1..).zip(&pairs.locked).map(|(number, (winner, loser)): (u32, _)| {
            let preferred = |a: &u16, b: &u16| {
                let at = usize::from(*a) * size + usize::from(*b);
                pairs.preferences.get(at).map(ToString::to_string).unwrap_or_default()
            };
            let (name, other) = (counted.name(*winner).to_owned(), counted.name(*loser).to_owned());
            [number.to_string(), name, other, preferred(winner, loser), preferred(loser, winner)]
        });
        text.push_str(&format!(
            "\n\nVictories locked in, in this order:\n{}",
            table(["", "before", "after", "for", "against"], locked)
        ));
    }
    text
}

fn matrix(counted: &FileCount, title: &str, cells: &[u64]) -> String {
    let (size, order) = (counted.candidates.len(), counted.in_count());
    let numbered: Vec<(usize, u16)> = (1..).zip(order.iter().copied()).collect();
    let tables = numbered.chunks(OPTIONS_PER_TABLE).map(|columns| {
        let headings =
            std::iter::once(String::new()).chain(columns.iter().map(|(number, _)| number.to_string())).chain([String::new()]);
        let rows = numbered.iter().map(|(number, row)| {
            let cell = |column: u16| match cells.get(usize::from(*row) * size + usize::from(column)) {
                Some(cell) if column != *row => cell.to_string(),
                _ => "·".to_owned(),
            };
            let name = format!("{number:>3}  {}", counted.name(*row));
            std::iter::once(name).chain(columns.iter().map(|(_, column)| cell(*column))).chain([String::new()]).collect()
        });
        grid(headings.collect(), rows)
    });
    format!("{title}\n{}", tables.collect::<Vec<_>>().join("\n\n"))
}

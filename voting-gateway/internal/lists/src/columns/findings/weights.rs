//! Weights that are missing, are not read, or are no votes.

use voting_api::Scale;

use super::facts::{Facts, reading_as};
use super::finding::{Finding, Kind};
use crate::columns::assign::{INSPECTED_CELLS, is_body_weight, is_number};
use crate::columns::grid::Column;
use crate::columns::guess::{VOTES, guess};
use crate::columns::serial::{HIGH_START, first_serial};
use crate::columns::words::{Words, is_digits, plain, words};
use crate::columns::{Field, Weight};

/// Words in headings over numbers that votes may depend on.
static STAKE: Words = Words::new(
    "share vote weight weighted holding holdings units stake stock ownership entitlement quota proxies delegates fraction mea poids \
     peso pondere coeficiente coefficient vikt",
);
/// The same, as parts of compounds.
static STAKE_PARTS: Words = Words::new("stimm anteil aktien gewicht stueckzahl vollmacht tantiem aandel");
/// Words that make it something else.
static NOT_STAKE: Words = Words::new(
    "price preis date datum year jahr id class klasse certificate certificates cert certs serial ref body koerpergewicht gewichtsklasse",
);
/// The same, as parts of compounds.
static NOT_STAKE_PARTS: Words = Words::new("nummer schein zertifikat urkunde");
static MONEY: Words = Words::new("eur euro usd gbp chf");
static BARE_WEIGHT: Words = Words::new("weight gewicht");

/// In a shorter list, the last weight too often equals the others by chance.
const MIN_ROWS_WITH_SUM: usize = 4;

pub(super) fn find(facts: &Facts<'_>) -> Vec<Finding> {
    let unread = facts.unread().filter(|(_, column)| !column.is_chosen).filter_map(|(at, column)| unread(facts, at, column));
    let read = facts
        .grid
        .column_of(Field::Weight)
        .map(|column| [missing(facts, column), doubtful(facts, column), mixed(facts, column), sum(facts, column)]);
    read.into_iter().flatten().flatten().chain(unread).collect()
}

fn missing(facts: &Facts<'_>, column: &Column) -> Option<Finding> {
    let rows: Vec<_> = facts.people().filter(|(voter, _)| voter.weight.is_none()).map(|(_, row)| row).collect();
    let found = Finding::about(Kind::WeightsMissing, &column.name, &rows)?;
    Some(found.remedy(Some(&rows).filter(|rows| rows.len() < facts.voters.len()).and_then(|rows| facts.skipping(rows))))
}

/// Weights that are read, but look like kilograms, money, years or serial numbers.
fn doubtful(facts: &Facts<'_>, column: &Column) -> Option<Finding> {
    let weights = || {
        facts.voters.iter().filter_map(|voter| voter.weight).map(|weight: Weight| weight.units / 10_u64.pow(weight.decimals.into()))
    };
    let all_within = |least, most| weights().min() < weights().max() && weights().all(|weight| (least..=most).contains(&weight));
    let is_money = column.heading.contains(['€', '$', '£']) || MONEY.has_any(&words(&column.heading));
    let is_serial = first_serial(facts.taken().map(|row| row.get(Field::Weight))).is_some_and(|first| first >= HIGH_START);
    let is_doubtful = is_money || is_serial || all_within(1_901, 2_089) || BARE_WEIGHT.is(&column.heading) && all_within(30, 150);
    let found = Finding::new(Kind::WeightsDoubtful, &column.name).with(column.samples.join(", "));
    (is_doubtful && !column.is_chosen).then(|| found.remedy(reading_as(column, None)))
}

/// `25%` is read as 25, so it outweighs the `0.25` of somebody with the same share.
fn mixed(facts: &Facts<'_>, column: &Column) -> Option<Finding> {
    let cells = facts.people().map(|(_, row)| row.get(Field::Weight)).filter(|cell| !cell.is_empty());
    let percent = cells.clone().find(|cell| cell.ends_with('%'))?;
    let bare = cells.clone().find(|cell| !cell.ends_with('%') && *cell != "0")?;
    Some(Finding::new(Kind::WeightsMixed, &column.name).with(format!("{percent}, {bare}")))
}

/// A last row with as much weight as all the others may be their total, whatever it is called.
fn sum(facts: &Facts<'_>, column: &Column) -> Option<Finding> {
    let (last, row) = facts.people().last()?;
    let parts = |weight: Weight| u128::from(weight.in_parts(Scale::FINEST.decimals()));
    let all: u128 = facts.voters.iter().filter_map(|voter| voter.weight).map(parts).sum();
    if facts.voters.len() < MIN_ROWS_WITH_SUM || all != 2 * parts(last.weight?) || !row.email().is_empty() {
        return None;
    }
    Some(Finding::about(Kind::WeightsSum, &column.name, &[row])?.remedy(facts.skipping(&[row])))
}

fn unread(facts: &Facts<'_>, at: usize, column: &Column) -> Option<Finding> {
    let found =
        |kind| Finding::new(kind, &column.name).with(column.samples.join(", ")).remedy(reading_as(column, Some(Field::Weight)));
    let headings = facts.grid.columns.iter().map(|other| other.heading.as_str());
    if column.samples.first().is_some_and(|sample| is_body_weight(&column.heading, sample, headings)) {
        return guess(&column.heading).filter(|(field, _)| *field == Field::Weight).map(|_| found(Kind::WeightsNotVotes));
    }
    let words = words(&column.heading);
    let is_named = VOTES.has_any(&words) || STAKE.has_any(&words) || STAKE_PARTS.is_part_of(&plain(&column.heading));
    let is_numbered = NOT_STAKE_PARTS.is_part_of(&words.concat()) || words.last().is_some_and(|last| last == "nr");
    let has_weights = facts.grid.column_of(Field::Weight).is_some();
    let is_candidate = match column.heading.as_str() {
        "" => !has_weights,
        // Beside weights that are read, only a column that is plainly called the same is a rival.
        heading if has_weights => guess(heading).is_some_and(|(field, _)| field == Field::Weight),
        _ => is_named && !NOT_STAKE.has_any(&words) && !is_numbered,
    };
    let cells: Vec<&str> = is_candidate.then(|| facts.cells(at).take(INSPECTED_CELLS).collect())?;
    if first_serial(facts.cells(at)).is_some() {
        // Only a heading that would have been read needs an explanation.
        return guess(&column.heading).filter(|(field, _)| *field == Field::Weight).map(|_| found(Kind::WeightsSerial));
    }
    let are_numbers = cells.iter().filter(|cell| is_number(cell)).count() * 2 > cells.len();
    let is_just_yes_or_no = cells.iter().all(|cell| matches!(*cell, "0" | "1"));
    (are_numbers && !is_just_yes_or_no && (!column.heading.is_empty() || !are_labels(&cells, at)))
        .then(|| found(Kind::WeightsUnread))
}

/// Whether numbers without a heading count the rows, or look like member numbers, postal codes or telephone numbers.
fn are_labels(cells: &[&str], column: usize) -> bool {
    let numbers: Vec<u64> = cells.iter().map_while(|cell| cell.parse().ok()).collect();
    let are_rising = numbers.len() == cells.len() && numbers.is_sorted_by(|one, next| one < next);
    let is_code =
        |cell: &&str| cell.starts_with('+') || cell.len() > 8 || cell.len() > 1 && is_digits(cell) && cell.starts_with('0');
    column == 0 && are_rising || cells.iter().any(is_code)
}

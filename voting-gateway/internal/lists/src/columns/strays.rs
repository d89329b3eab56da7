//! Finds the rows that are no people: totals, subheadings, footers, unused numbers and repeated headings.
//!
//! A row with an e-mail address is always a person.

use std::collections::HashMap;

use voting_api::Scale;

use super::Field;
use super::grid::{Grid, Part, Record};
use super::weight::Weight;
use super::words::{PARTICLES, Words, folded, has_digit, has_letter, is_digits, words};

static TOTAL: Words = Words::new(
    "total totals subtotal subtotals summe gesamt gesamtsumme gesamtzahl gesamtanzahl gesamtergebnis zwischensumme teilsumme \
     endsumme insgesamt ergebnis anzahl totaal subtotaal totale totali totaux totales totalt razem ialt average durchschnitt",
);
/// These are surnames too, so they count only among words for totals.
static MAYBE_TOTAL: Words = Words::new("sum summa suma somme count headcount");
/// What gets counted.
static COUNTED: Words = Words::new(
    "grand sub sous all number no general member members voters people persons records rows entries shares votes alle mitglieder \
     mitgliederzahl personen stimmen anteile datensaetze eintraege membres adherents socios soci leden active aktive",
);
/// The first words of subheadings and footers.
static SECTION: Words = Words::new(
    "section department division group team branch chapter category class region district abteilung abt sparte gruppe sektion \
     mannschaft bezirk ortsgruppe ortsverein kategorie groupe seccion sezione afdeling page seite printed exported generated \
     gedruckt erstellt",
);

/// Why a row is no person.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Stray {
    Total,
    /// The only row that says "total", with voters above and below it. That is too unusual to pass over.
    MisplacedTotal,
    Subheading,
    /// A number that is given to nobody.
    Vacant,
    Headings,
}

/// What the people on a sheet have in common.
#[derive(Default)]
struct Norm {
    /// Rows with a name or an address.
    people: usize,
    /// Those of them whose number has a digit, a space, or is there at all.
    with_digit: usize,
    with_space: usize,
    with_number: usize,
    has_names: bool,
}

/// Returns the stray rows, by index.
pub(super) fn find(grid: &Grid) -> HashMap<usize, Stray> {
    grid.parts.iter().flat_map(|part| of_sheet(grid, part)).collect()
}

fn of_sheet(grid: &Grid, part: &Part) -> HashMap<usize, Stray> {
    let rows = grid.rows_of(part);
    let mut norm = Norm { has_names: grid.has_names(), ..Norm::default() };
    let is_typical = |row: &Record<'_>| has_address(*row) || is_person(*row) && !is_only_total(&row.name());
    for number in rows.clone().filter(is_typical).map(|row| row.get(Field::Number)) {
        norm.people += 1;
        norm.with_number += usize::from(!number.is_empty());
        norm.with_digit += usize::from(has_digit(number));
        norm.with_space += usize::from(number.contains(' '));
    }
    let head: Vec<String> =
        grid.sheets.get(part.sheet).and_then(|sheet| sheet.head()).iter().flat_map(|head| head.cells()).map(folded).collect();
    let is_head = |row: Record<'_>| row.source.len() == head.len() && row.source.cells().map(folded).eq(head.iter().cloned());
    let judge = |row: Record<'_>| match row {
        row if has_address(row) => None,
        row if is_head(row) => Some(Stray::Headings),
        row if says_total(row, &norm) => Some(Stray::Total),
        row => is_subheading(row, &norm).then_some(Stray::Subheading),
    };
    let mut strays: HashMap<usize, Stray> = rows.clone().filter_map(|row| Some((row.at, judge(row)?))).collect();
    let totals: Vec<usize> = strays.iter().filter(|(_, stray)| **stray == Stray::Total).map(|(at, _)| *at).collect();
    if let [at] = *totals.as_slice()
        && at > part.rows.start
        && at + 1 < part.rows.end
        && strays.len() == 1
        && grid.row(part.rows.end - 1).is_some_and(|last| is_person(last) || norm.people == 0)
    {
        strays.insert(at, Stray::MisplacedTotal);
    }
    let others: Vec<Record<'_>> = rows.filter(|row| !strays.contains_key(&row.at)).collect();
    if let Some((last, above)) = others.split_last()
        && adds_up(*last, above)
    {
        strays.insert(last.at, Stray::Total);
    }
    if norm.has_names && norm.people >= 2 {
        for row in others.iter().filter(|row| is_only_number(**row)) {
            strays.entry(row.at).or_insert(Stray::Vacant);
        }
    }
    strays
}

fn has_address(row: Record<'_>) -> bool {
    row.email().contains('@') || row.get(Field::Number).contains('@')
}

fn is_person(row: Record<'_>) -> bool {
    has_address(row) || has_letter(&row.name())
}

fn is_only_number(row: Record<'_>) -> bool {
    has_digit(row.get(Field::Number)) && row.filled().count() == 1
}

/// Whether a text has only words for totals and numbers, as in `Total members:` or `470 members`.
fn is_only_total(text: &str) -> bool {
    let words = words(text);
    let is_total = |word: &String| TOTAL.has(word) || MAYBE_TOTAL.has(word);
    words.iter().all(|word| is_total(word) || COUNTED.has(word) || PARTICLES.has(word) || is_digits(word))
        && (words.iter().any(is_total)
            || COUNTED.has_any(&words) && words.len() > 1 && words.first().is_some_and(|word| is_digits(word)))
}

fn says_total(row: Record<'_>, norm: &Norm) -> bool {
    let mentions = |text: &str| has_letter(text) && (TOTAL.has_any(&words(text)) || is_only_total(text));
    let (name, number) = (row.name(), row.get(Field::Number));
    if has_letter(&name) {
        // A firm may be called Total, and then has a number like anybody else.
        return is_only_total(&name) || !has_digit(number) && (mentions(&name) || mentions(number));
    }
    mentions(number)
        || row.filled().any(|cell| if norm.has_names { mentions(cell) } else { has_letter(cell) && is_only_total(cell) })
}

fn is_subheading(row: Record<'_>, norm: &Norm) -> bool {
    let (filled, number) = (row.filled().count(), row.get(Field::Number));
    let Some(first) = row.filled().next().filter(|first| filled <= 3 && has_letter(first)) else { return false };
    let is_titled = first.ends_with(':') || words(first).first().is_some_and(|word| SECTION.has(word));
    let name = row.name();
    if number.is_empty() {
        return filled == 1 && (is_titled || norm.has_names && name.is_empty() && row.email().is_empty());
    }
    let is_odd = norm.with_number > 0
        && (!has_digit(number) && norm.with_digit * 10 >= norm.with_number * 9
            || number.contains(' ') && norm.with_space * 10 <= norm.with_number);
    let is_titled = is_titled
        && first == number
        && norm.with_number > 0
        && norm.with_space * 2 <= norm.with_number
        && (!has_digit(number) || number.contains(' '));
    is_titled || has_letter(number) && is_odd && (name.is_empty() || has_digit(&name))
}

/// Whether a last row without any words counts or sums up the rows above it.
fn adds_up(last: Record<'_>, above: &[Record<'_>]) -> bool {
    let people = above.iter().filter(|row| is_person(**row)).count();
    if above.is_empty() || has_address(last) || last.filled().any(has_letter) || !last.filled().any(has_digit) {
        return false;
    }
    let weight =
        |row: &Record<'_>| Weight::parse(row.get(Field::Weight)).map_or(0, |weight| weight.in_parts(Scale::FINEST.decimals()));
    let is_sum = above.len() > 1 && weight(&last) > 0 && above.iter().map(weight).fold(0, u64::saturating_add) == weight(&last);
    let is_count = last.filled().any(|cell| cell.parse() == Ok(people));
    last.get(Field::Number).is_empty() || people > 1 && people == above.len() && (is_sum || is_count)
}

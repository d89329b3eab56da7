//! The chosen sheets of a file as one table: their rows one after another, under one set of columns.

use std::collections::{HashMap, HashSet};
use std::ops::Range;
use std::sync::Arc;

use voting_core::formats::table::{MAX_CELLS, Row, Sheet, TableError};
use voting_core::text::is_formula_error;

use super::Field;
use super::assign::{INSPECTED_CELLS, assign};
use super::guess::guess;
use super::layout::{MAX_COLUMNS, headings};
use super::leftovers::{cleaned, has_decimals};
use super::words::{folded, joined};
use crate::issue::Place;

/// The most rows times columns. A few cells far to the right must not make every row expensive.
const MAX_AREA: usize = 8 * MAX_CELLS;
/// The number of sample cells per column in a preview.
const SAMPLES: usize = 3;
/// Maximum length of a sample or a heading.
const SAMPLE_CHARS: usize = 60;

/// A column and the field assigned to it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Column {
    /// Its unique name: the heading, or else its number.
    pub name: String,
    pub heading: String,
    pub field: Option<Field>,
    /// Whether the uploader chose the field.
    pub(super) is_chosen: bool,
    pub samples: Vec<String>,
    has_decimals: bool,
}

/// A sheet, with its headings and the fields that they suggest.
#[derive(Debug, Clone)]
pub(super) struct Surveyed {
    pub(super) sheet: Sheet,
    /// The index of the row of headings.
    head: Option<usize>,
    fields: Vec<Option<Field>>,
}

/// A sheet that is read.
#[derive(Debug, Clone)]
pub(super) struct Part {
    /// Its index among all sheets.
    pub(super) sheet: usize,
    /// Its name, if several are read.
    pub(super) name: Option<Arc<str>>,
    /// Its rows in the grid.
    pub(super) rows: Range<usize>,
    /// Where it has each of the grid's columns.
    places: Vec<Option<usize>>,
    /// In a text, the number of headings. A cell beyond them shows a stray separator.
    named: Option<usize>,
}

#[derive(Debug, Clone, Default)]
pub(super) struct Grid {
    pub(super) sheets: Vec<Surveyed>,
    pub(super) parts: Vec<Part>,
    pub(super) columns: Vec<Column>,
    /// The columns of each field, at the field's discriminant.
    of_field: [Vec<usize>; Field::COUNT],
    /// The uploader's values, by row and column.
    pub(super) corrected: HashMap<(usize, usize), Arc<str>>,
}

/// A row of the grid.
#[derive(Debug, Clone, Copy)]
pub(super) struct Record<'a> {
    /// Its index.
    pub(super) at: usize,
    pub(super) source: Row<'a>,
    part: &'a Part,
    grid: &'a Grid,
}

impl Column {
    /// The only column of a list without headings.
    pub(super) fn unnamed(field: Field, samples: Vec<String>) -> Self {
        Self { name: "1".to_owned(), field: Some(field), samples, ..Self::default() }
    }
}

impl Surveyed {
    pub(super) fn new(sheet: Sheet, fields: Option<&[Option<Field>]>) -> Self {
        let head = headings(&sheet.table, fields);
        Self { head, fields: assign(&sheet.table, head), sheet }
    }

    pub(super) fn head(&self) -> Option<Row<'_>> {
        self.sheet.table.row(self.head?)
    }

    /// The row of headings, if none of them is known. It may be a voter without an address.
    pub(super) fn unknown_head(&self) -> Option<Row<'_>> {
        self.head().filter(|head| head.cells().all(|cell| guess(cell).is_none()))
    }

    fn first(&self) -> usize {
        self.head.map_or(0, |head| head + 1)
    }

    /// The rows above the headings.
    pub(super) fn title(&self) -> impl Iterator<Item = Row<'_>> {
        self.sheet.table.rows().take(self.head.unwrap_or(0))
    }

    /// The rows below the headings.
    pub(super) fn body(&self) -> impl ExactSizeIterator<Item = Row<'_>> + Clone {
        self.sheet.table.rows().skip(self.first())
    }

    pub(super) fn find(&self, field: Field) -> Option<usize> {
        self.fields.iter().position(|found| *found == Some(field))
    }

    /// Whether it looks like a list of people that can be imported, and not like a cover or a summary.
    pub(super) fn is_list(&self) -> bool {
        let heading = |at: usize| self.head().map_or("", |head| head.cell(at));
        let has_addresses = |at: usize| {
            Field::of_heading(heading(at)).is_some()
                || self.body().filter(|row| row.cell(at).contains('@')).count() * 2 > self.body().len()
        };
        let has_names =
            [Field::Name, Field::LastName].into_iter().filter_map(|field| self.find(field)).any(|at| !heading(at).is_empty());
        self.body().len() > 0
            && (self.find(Field::Number).is_some()
                || self.find(Field::Email).is_some_and(|at| has_addresses(at) || has_names && self.fields.len() > 2))
    }

    /// Whether it has rows under a heading for people's names.
    pub(super) fn has_named_rows(&self) -> bool {
        self.body().len() > 0 && self.find(Field::FirstName).is_some() && self.head.is_some()
    }

    /// The number of headings in a text, unless most rows have more cells. That is a column without a heading.
    fn named(&self) -> Option<usize> {
        let named = self.head().filter(|_| self.sheet.table.is_text())?.len();
        let inspected = self.body().take(INSPECTED_CELLS);
        let (all, longer) = (inspected.len(), inspected.filter(|row| row.len() > named).count());
        (longer * 2 <= all || all <= 2).then_some(named)
    }
}

impl Grid {
    /// Joins the sheets with the indexes `chosen`.
    pub(super) fn new(sheets: Vec<Surveyed>, chosen: &[usize]) -> Result<Self, TableError> {
        let (mut columns, mut parts, mut rows) = (Vec::new(), Vec::<Part>::new(), 0);
        for (at, sheet) in chosen.iter().filter_map(|at| Some((*at, sheets.get(*at)?))) {
            sheet.sheet.error.clone().map_or(Ok(()), Err)?;
            let name = (chosen.len() > 1).then(|| sheet.sheet.name.as_str().into());
            let places = merge(&mut columns, sheet);
            parts.push(Part { sheet: at, name, rows: rows..rows + sheet.body().len(), places, named: sheet.named() });
            rows += sheet.body().len();
        }
        if rows.saturating_mul(columns.len()) > MAX_AREA {
            return Err(TableError::Cells);
        }
        name(&mut columns);
        let mut grid = Self { sheets, parts, columns, ..Self::default() };
        for at in 0..grid.columns.len() {
            grid.columns[at].samples = samples(grid.rows().take(INSPECTED_CELLS).map(|row| row.cell(at)));
        }
        Ok(grid)
    }

    /// Takes the columns' fields as final.
    pub(super) fn index_fields(&mut self) {
        for at in 0..self.columns.len() {
            let Some(field) = self.columns[at].field else { continue };
            self.of_field[field as usize].push(at);
            self.columns[at].has_decimals = field == Field::Number && self.rows().any(|row| has_decimals(row.original(at)));
        }
    }

    pub(super) fn columns_of(&self, field: Field) -> &[usize] {
        &self.of_field[field as usize]
    }

    pub(super) fn column_of(&self, field: Field) -> Option<&Column> {
        self.columns.get(*self.columns_of(field).first()?)
    }

    pub(super) fn has_names(&self) -> bool {
        [Field::Name, Field::FirstName, Field::LastName].iter().any(|field| !self.columns_of(*field).is_empty())
    }

    pub(super) fn len(&self) -> usize {
        self.parts.last().map_or(0, |part| part.rows.end)
    }

    pub(super) fn row(&self, at: usize) -> Option<Record<'_>> {
        self.row_of(self.parts.get(self.parts.partition_point(|part| part.rows.end <= at))?, at)
    }

    pub(super) fn rows(&self) -> impl Iterator<Item = Record<'_>> + Clone {
        self.parts.iter().flat_map(|part| self.rows_of(part))
    }

    pub(super) fn rows_of<'a>(&'a self, part: &'a Part) -> impl Iterator<Item = Record<'a>> + Clone {
        part.rows.clone().filter_map(move |at| self.row_of(part, at))
    }

    fn row_of<'a>(&'a self, part: &'a Part, at: usize) -> Option<Record<'a>> {
        let sheet = self.sheets.get(part.sheet)?;
        Some(Record { at, source: sheet.sheet.table.row(sheet.first() + at - part.rows.start)?, part, grid: self })
    }

    /// The sheets that are read.
    pub(super) fn read_sheets(&self) -> impl Iterator<Item = &Surveyed> {
        self.parts.iter().filter_map(|part| self.sheets.get(part.sheet))
    }
}

impl<'a> Record<'a> {
    pub(super) fn place(self) -> Place {
        Place { sheet: self.part.name.clone(), line: self.source.line() }
    }

    fn place_of(self, column: usize) -> Option<usize> {
        *self.part.places.get(column)?
    }

    /// Whether the row's sheet has the column.
    pub(super) fn has(self, column: usize) -> bool {
        self.place_of(column).is_some()
    }

    pub(super) fn is_struck(self, column: usize) -> bool {
        self.place_of(column).is_some_and(|at| self.source.is_struck(at)) && self.cell(column) == self.original(column)
    }

    /// Whether the person is struck through: their number, their whole name, or most of the row.
    pub(super) fn is_struck_out(self) -> bool {
        let struck = (0..self.source.len()).filter(|at| self.source.is_struck(*at)).count();
        let are_struck = |fields: &[Field]| {
            let columns = fields.iter().flat_map(|field| self.grid.columns_of(*field));
            let mut filled = columns.filter(|at| !self.cell(**at).is_empty()).peekable();
            filled.peek().is_some() && filled.all(|at| self.is_struck(*at))
        };
        struck > 0
            && (struck * 2 > self.filled().count()
                || are_struck(&[Field::Number])
                || are_struck(&[Field::Name, Field::FirstName, Field::LastName]))
    }

    /// The cell as the file has it.
    pub(super) fn original(self, column: usize) -> &'a str {
        self.place_of(column).map_or("", |at| self.source.cell(at))
    }

    /// The cell with the uploader's correction.
    pub(super) fn cell(self, column: usize) -> &'a str {
        self.grid.corrected.get(&(self.at, column)).map_or_else(|| self.original(column), AsRef::as_ref)
    }

    pub(super) fn columns(self) -> impl Iterator<Item = (&'a Column, &'a str)> + Clone {
        self.grid.columns.iter().enumerate().map(move |(at, column)| (column, self.cell(at)))
    }

    /// The cells that are not empty.
    pub(super) fn filled(self) -> impl Iterator<Item = &'a str> + Clone {
        self.columns().map(|(_, cell)| cell).filter(|cell| !cell.is_empty())
    }

    /// The values of a field, without what programs leave in cells.
    pub(super) fn all(self, field: Field) -> impl Iterator<Item = &'a str> {
        let value = move |at: &usize| cleaned(self.cell(*at), field, self.grid.columns[*at].has_decimals);
        self.grid.columns_of(field).iter().map(value).filter(|value| !value.is_empty() && !is_formula_error(value))
    }

    pub(super) fn get(self, field: Field) -> &'a str {
        self.all(field).next().unwrap_or_default()
    }

    pub(super) fn email(self) -> &'a str {
        self.all(Field::Email).chain(self.all(Field::OtherEmail)).next().unwrap_or_default()
    }

    pub(super) fn name(self) -> String {
        match [Field::Name, Field::FirstName, Field::LastName].map(|field| self.get(field)) {
            ["", "", ""] => self.get(Field::OtherName).to_owned(),
            ["", first, last] => joined(&[first, last], " "),
            [name, ..] => name.to_owned(),
        }
    }

    /// The last cell beyond the headings of a text.
    pub(super) fn extra_cell(self) -> Option<&'a str> {
        let beyond = self.part.named?..self.source.len();
        beyond.rev().map(|at| if self.has(at) { self.cell(at) } else { self.source.cell(at) }).find(|cell| !cell.is_empty())
    }
}

/// Adds a sheet's columns to those of the sheets before it. Returns where the sheet has each.
fn merge(columns: &mut Vec<Column>, sheet: &Surveyed) -> Vec<Option<usize>> {
    let mut places = vec![None; columns.len()];
    let known: Vec<String> = columns.iter().map(|column| folded(&column.heading)).collect();
    for (at, field) in sheet.fields.iter().copied().enumerate() {
        let heading = sheet.head().map(|head| clipped(head.cell(at))).unwrap_or_default();
        let wanted = folded(&heading);
        let free = || (0..known.len()).filter(|other| places[*other].is_none());
        let by_field = || free().find(|other| field.is_some_and(|field| !field.is_repeatable()) && columns[*other].field == field);
        let by_heading = || {
            let is_alike = |other: usize| if heading.is_empty() { other == at } else { known[other] == wanted };
            free().find(|other| {
                is_alike(*other) && (field.is_none() || columns[*other].field.is_none_or(|known| Some(known) == field))
            })
        };
        match by_field().or_else(by_heading) {
            Some(other) => (places[other], columns[other].field) = (Some(at), columns[other].field.or(field)),
            None if columns.len() < MAX_COLUMNS => {
                columns.push(Column { heading, field, ..Column::default() });
                places.push(Some(at));
            }
            None => {}
        }
    }
    places
}

/// Gives each column a name of its own.
fn name(columns: &mut [Column]) {
    let mut seen = HashSet::new();
    for (number, column) in (1_usize..).zip(columns) {
        let heading = joined(&column.heading.split_whitespace().collect::<Vec<_>>(), " ");
        let name = if heading.is_empty() { number.to_string() } else { heading };
        let mut names = std::iter::once(name.clone()).chain((2..).map(|time| format!("{name} ({time})")));
        column.name = names.find(|name| seen.insert(folded(name))).unwrap_or_default();
    }
}

/// The first few distinct cells.
pub(super) fn samples<'a>(cells: impl Iterator<Item = &'a str>) -> Vec<String> {
    let mut samples = Vec::new();
    for cell in cells.filter(|cell| !cell.is_empty()).map(clipped) {
        if !samples.contains(&cell) {
            samples.push(cell);
        }
        if samples.len() == SAMPLES {
            break;
        }
    }
    samples
}

pub(super) fn clipped(cell: &str) -> String {
    cell.chars().take(SAMPLE_CHARS).collect()
}

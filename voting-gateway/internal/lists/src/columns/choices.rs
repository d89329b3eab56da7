//! Applies the uploader's choices to a grid, and names rows by their content.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use voting_api::{CellValue, ListChoices, RowMatch};
use voting_core::formats::table::MAX_CELLS;

use super::grid::{Grid, Record, Surveyed, clipped};
use super::words::folded;
use super::{Field, ParseOptions};
use crate::issue::{Issue, Kind};

/// The most different sets of columns by which rows are matched. Each takes a pass over the list.
const MAX_SHAPES: usize = 32;
/// The most names that a message lists.
const MAX_LISTED: usize = 30;
/// The fields that tell one row from another.
const IDENTITY: [Field; 5] = [Field::Number, Field::Email, Field::Name, Field::FirstName, Field::LastName];

/// The choices, resolved to rows and columns.
#[derive(Debug, Default)]
pub(super) struct Chosen {
    pub(super) skipped: HashSet<usize>,
    pub(super) taken: HashSet<usize>,
    filters: Vec<Filter>,
    /// The choices that fit the file.
    pub(super) fitting: ListChoices,
    /// Descriptions of the choices that match no row.
    pub(super) unused: Vec<String>,
    pub(super) issues: Vec<Issue>,
}

#[derive(Debug)]
struct Filter {
    column: usize,
    values: HashSet<String>,
    keeps: bool,
}

/// Finds a sheet or a column by its name or its number.
struct Names {
    places: HashMap<String, usize>,
    /// For messages.
    listed: String,
}

impl Names {
    fn new<'a>(names: impl ExactSizeIterator<Item = &'a str> + Clone) -> Self {
        let numbers = (0..names.len()).map(|at| ((at + 1).to_string(), at));
        let listed: Vec<String> =
            names.clone().take(MAX_LISTED).filter(|name| !name.is_empty()).map(|name| format!("`{name}`")).collect();
        Self {
            places: numbers.chain(names.enumerate().map(|(at, name)| (folded(name.trim()), at))).collect(),
            listed: if listed.is_empty() { "none".to_owned() } else { listed.join(", ") },
        }
    }

    fn find(&self, name: &str) -> Option<usize> {
        self.places.get(&folded(name.trim())).copied()
    }

    /// Like [`Self::find`]. A mistyped name must stop the import, or it would silently take the wrong rows.
    fn require(&self, name: &str, kind: Kind, issues: &mut Vec<Issue>) -> Option<usize> {
        let found = self.find(name);
        issues.extend(found.is_none().then(|| Issue::new(1, kind, name).with(&self.listed)));
        found
    }
}

impl Chosen {
    pub(super) fn new(choices: &ListChoices) -> Self {
        Self { fitting: choices.clone(), ..Self::default() }
    }

    /// Returns the indexes of the chosen sheets, in the file's order.
    pub(super) fn sheets(&mut self, sheets: &[Surveyed]) -> Vec<usize> {
        let (names, mut chosen) = (Names::new(sheets.iter().map(|sheet| sheet.sheet.name.as_str())), Vec::new());
        self.fitting
            .sheets
            .retain(|name| names.require(name, Kind::UnknownSheet, &mut self.issues).map(|at| chosen.push(at)).is_some());
        chosen.sort_unstable();
        chosen.dedup();
        chosen
    }

    /// Sets the columns' fields and corrects the cells.
    pub(super) fn apply(&mut self, grid: &mut Grid, options: &ParseOptions) {
        let names = Names::new(grid.columns.iter().map(|column| column.name.as_str()));
        self.set_fields(grid, &names, options.columns.as_deref());
        grid.index_fields();
        if self.match_rows(grid, &names).is_none() {
            self.issues.push(Issue::new(1, Kind::TooManyChoices, ""));
        }
        self.fitting.filters.retain(|filter| {
            let Some(column) = names.require(&filter.column, Kind::UnknownColumn, &mut self.issues) else { return false };
            let values = filter.values.iter().map(|value| folded(value.trim())).collect();
            self.filters.push(Filter { column, values, keeps: filter.keep });
            true
        });
    }

    /// Notes the values of filters that no row has. Those for the columns in `statuses` stay: they answer for the next file too, and
    /// one that is mistyped leaves its value unanswered.
    pub(super) fn note_unused_values(&mut self, grid: &Grid, statuses: &[usize]) {
        let resolved = self.fitting.filters.iter_mut().zip(&self.filters);
        for (filter, Filter { column, values, .. }) in resolved.filter(|(_, found)| !statuses.contains(&found.column)) {
            let mut missing = values.clone();
            let _ = grid.rows().any(|row| missing.remove(&folded(row.cell(*column))) && missing.is_empty());
            let unused = filter.values.extract_if(.., |value| !value.is_empty() && missing.contains(&folded(value.trim())));
            self.unused.extend(unused.map(|value| format!("{} = {}", filter.column, clipped(&value))));
        }
        self.fitting.filters.retain(|filter| filter.keep || !filter.values.is_empty());
    }

    /// Whether the row passes the filters, apart from those on some columns.
    pub(super) fn passes_filters_except(&self, row: Record<'_>, columns: &[usize]) -> bool {
        let mut filters = self.filters.iter().filter(|filter| row.has(filter.column) && !columns.contains(&filter.column));
        filters.all(|filter| filter.values.contains(&folded(row.cell(filter.column))) == filter.keeps)
    }

    fn filters_on(&self, column: usize) -> impl Iterator<Item = &Filter> {
        self.filters.iter().filter(move |filter| filter.column == column)
    }

    /// The values that the filters on a column name, folded.
    pub(super) fn filter_values(&self, column: usize) -> impl Iterator<Item = &str> {
        self.filters_on(column).flat_map(|filter| filter.values.iter().map(String::as_str))
    }

    /// Whether a value passes the filters on its column. Returns `None` if none of them names it.
    pub(super) fn answer(&self, column: usize, value: &str) -> Option<bool> {
        let value = folded(value);
        let is_named = self.filters_on(column).any(|filter| filter.values.contains(&value));
        is_named.then(|| self.filters_on(column).all(|filter| filter.values.contains(&value) == filter.keeps))
    }

    pub(super) fn passes_unnamed_values(&self, column: usize) -> bool {
        self.filters_on(column).all(|filter| !filter.keeps)
    }

    fn set_fields(&mut self, grid: &mut Grid, names: &Names, in_order: Option<&[Option<Field>]>) {
        if let Some(fields) = in_order {
            for (at, column) in grid.columns.iter_mut().enumerate() {
                (column.field, column.is_chosen) = (fields.get(at).copied().flatten(), true);
            }
        }
        self.fitting.columns.retain(|choice| {
            let Some(at) = names.require(&choice.column, Kind::UnknownColumn, &mut self.issues) else { return false };
            let field = Field::named(choice.field.trim());
            if field.is_some_and(|field| !field.is_repeatable()) {
                grid.columns.iter_mut().filter(|other| other.field == field).for_each(|other| other.field = None);
            }
            (grid.columns[at].field, grid.columns[at].is_chosen) = (field, true);
            true
        });
    }

    /// Returns `None` if that would be too much work.
    fn match_rows(&mut self, grid: &mut Grid, names: &Names) -> Option<()> {
        let ListChoices { skip, take, corrections, .. } = &mut self.fitting;
        let wanted = || skip.iter().chain(take.iter()).chain(corrections.iter().map(|correction| &correction.row));
        let index = RowIndex::new(grid, names, wanted())?;
        if wanted().map(|wanted| index.rows(names, wanted).len()).sum::<usize>() > MAX_CELLS / 8 {
            return None;
        }
        let mut note = |wanted: &RowMatch, is_used: bool| {
            self.unused.extend((!is_used).then(|| describe(wanted)));
            is_used
        };
        for (choices, rows) in [(skip, &mut self.skipped), (take, &mut self.taken)] {
            choices.retain(|wanted| {
                rows.extend(index.rows(names, wanted));
                note(wanted, !index.rows(names, wanted).is_empty())
            });
        }
        let mut corrected = HashMap::new();
        corrections.retain(|correction| {
            let Some(column) = names.require(&correction.column, Kind::UnknownColumn, &mut self.issues) else { return false };
            let value: Arc<str> = correction.value.trim().into();
            let rows = index.rows(names, &correction.row).iter().filter_map(|at| grid.row(*at));
            let rows = rows.filter(|row| correction.old.as_ref().is_none_or(|old| old == row.original(column)));
            note(&correction.row, rows.map(|row| corrected.insert((row.at, column), Arc::clone(&value))).count() > 0)
        });
        grid.corrected = corrected;
        Some(())
    }
}

/// The rows that have certain values, by the columns that hold them.
struct RowIndex(HashMap<Vec<usize>, HashMap<Vec<String>, Vec<usize>>>);

impl RowIndex {
    fn new<'a>(grid: &Grid, names: &Names, wanted: impl Iterator<Item = &'a RowMatch>) -> Option<Self> {
        let mut shapes = HashMap::<_, HashMap<_, _>>::new();
        for (columns, values) in wanted.filter_map(|wanted| resolve(names, wanted)) {
            shapes.entry(columns).or_default().insert(values, Vec::new());
        }
        if shapes.len() > MAX_SHAPES {
            return None;
        }
        shapes.iter_mut().for_each(|(columns, rows)| gather(grid, columns, rows));
        Some(Self(shapes))
    }

    fn rows(&self, names: &Names, wanted: &RowMatch) -> &[usize] {
        let rows = resolve(names, wanted).and_then(|(columns, values)| self.0.get(&columns)?.get(&values));
        let rows = rows.map_or(&[][..], Vec::as_slice);
        wanted.occurrence.map_or(rows, |time| (time as usize).checked_sub(1).and_then(|at| rows.get(at..=at)).unwrap_or_default())
    }
}

/// Returns the columns of a match, and the values in them.
fn resolve(names: &Names, wanted: &RowMatch) -> Option<(Vec<usize>, Vec<String>)> {
    let cells = wanted.cells.iter().map(|cell| Some((names.find(&cell.column)?, folded(cell.value.trim()))));
    let cells: std::collections::BTreeMap<usize, String> = cells.collect::<Option<_>>()?;
    (!cells.is_empty()).then(|| cells.into_iter().unzip())
}

fn values(row: Record<'_>, columns: &[usize]) -> Vec<String> {
    columns.iter().map(|at| folded(row.original(*at).trim())).collect()
}

/// Adds each row to the entry for its values, if there is one.
fn gather(grid: &Grid, columns: &[usize], rows: &mut HashMap<Vec<String>, Vec<usize>>) {
    if !rows.is_empty() {
        for row in grid.rows() {
            rows.get_mut(&values(row, columns)).into_iter().for_each(|rows| rows.push(row.at));
        }
    }
}

fn describe(wanted: &RowMatch) -> String {
    let cells = wanted.cells.iter().filter(|cell| !cell.value.is_empty()).take(2);
    cells.map(|cell| format!("{} = {}", clipped(&cell.column), clipped(&cell.value))).collect::<Vec<_>>().join(" & ")
}

/// Names each row by its number, address and name, so that the name survives changes to other cells. Where those do not tell it
/// from the other rows, all its cells are used.
pub(super) fn keys(grid: &Grid, rows: &[Record<'_>]) -> Vec<RowMatch> {
    let alike = |columns: &[usize], rows: &mut dyn Iterator<Item = &Record<'_>>| {
        let mut alike = rows.map(|row| (values(*row, columns), Vec::new())).collect();
        gather(grid, columns, &mut alike);
        alike
    };
    let identity: Vec<usize> = IDENTITY.iter().flat_map(|field| grid.columns_of(*field)).copied().collect();
    let by_identity = alike(&identity, &mut rows.iter());
    let is_distinct = |row: &Record<'_>| {
        let values = values(*row, &identity);
        values.iter().any(|value| !value.is_empty()) && by_identity.get(&values).is_some_and(|rows| rows.len() == 1)
    };
    let all: Vec<usize> = (0..grid.columns.len()).collect();
    let by_all = alike(&all, &mut rows.iter().filter(|row| !is_distinct(row)));
    let key = |row: &Record<'_>| {
        let cell = |at: &usize| CellValue { column: grid.columns[*at].name.clone(), value: row.original(*at).to_owned() };
        if is_distinct(row) {
            return RowMatch { cells: identity.iter().map(cell).collect(), occurrence: None };
        }
        let same = by_all.get(&values(*row, &all)).filter(|same| same.len() > 1);
        let occurrence = same.and_then(|same| u32::try_from(same.binary_search(&row.at).ok()? + 1).ok());
        RowMatch { cells: all.iter().map(cell).collect(), occurrence }
    };
    rows.iter().map(key).collect()
}

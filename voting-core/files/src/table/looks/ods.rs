//! The formatting in an `.ods` file, which stores the text that each cell shows beside its value.

use std::collections::{HashMap, HashSet};
use std::rc::Rc;

use quick_xml::events::BytesStart;

use super::xml::{Node, attribute, number, walk};
use super::{Look, Looks, NumberFormat, Runs};
use crate::table::packed::Archive;
use crate::table::{MAX_CELLS, TableError};

/// The most columns that a sheet can have.
const MAX_COLUMNS: usize = 16_384;

/// Reads the looks of all sheets, by name.
pub(in crate::table) fn read(archive: &mut Archive<'_>) -> Result<HashMap<String, Looks>, TableError> {
    let (mut styles, mut reader) = (Styles::default(), Reader::default());
    walk(archive, "styles.xml", |node| styles.follow(&node))?;
    walk(archive, "content.xml", |node| {
        styles.follow(&node);
        reader.follow(&node, &styles);
    })?;
    Ok(reader.sheets)
}

/// Returns the row of each sheet's first formula that has no result. LibreOffice writes an empty result as an empty paragraph.
pub(in crate::table) fn uncalculated_rows(archive: &mut Archive<'_>) -> Result<HashMap<String, u64>, TableError> {
    let mut found = HashMap::new();
    let mut sheet = String::new();
    let mut rows = 1..1_u64;
    let mut lacks_result = false;
    walk(archive, "content.xml", |node| match node {
        Node::Open("table", tag) => {
            sheet = attribute(tag, "name").unwrap_or_default().into_owned();
            rows = 1..1;
        }
        Node::Open("table-row", tag) => {
            rows = rows.end..rows.end.saturating_add(number(tag, "number-rows-repeated").unwrap_or(1));
        }
        Node::Open("table-cell", tag) => {
            lacks_result = attribute(tag, "formula").is_some() && attribute(tag, "value-type").is_none();
        }
        Node::Open("p", _) => lacks_result = false,
        Node::Close("table-cell") if lacks_result && !found.contains_key(&sheet) => _ = found.insert(sheet.clone(), rows.start),
        _ => {}
    })?;
    Ok(found)
}

/// The styles that strike text through.
#[derive(Default)]
struct Styles {
    struck: HashSet<String>,
    /// The style that is being read.
    open: Option<String>,
}

impl Styles {
    fn follow(&mut self, node: &Node<'_>) {
        match node {
            Node::Open("style", tag) => {
                self.open = attribute(tag, "name").map(Into::into);
                self.set(self.strikes(tag, "parent-style-name"));
            }
            Node::Open("text-properties", tag) => self.set(attribute(tag, "text-line-through-style").map(|line| line != "none")),
            Node::Close("style") => self.open = None,
            _ => {}
        }
    }

    fn set(&mut self, is_struck: Option<bool>) {
        match (&self.open, is_struck) {
            (Some(name), Some(true)) => _ = self.struck.insert(name.clone()),
            (Some(name), Some(false)) => _ = self.struck.remove(name),
            _ => {}
        }
    }

    /// Whether the style that an attribute names strikes through; `None` without that attribute.
    fn strikes(&self, tag: &BytesStart<'_>, name: &str) -> Option<bool> {
        attribute(tag, name).map(|style| self.struck.contains(&*style))
    }
}

#[derive(Default)]
struct Reader {
    sheets: HashMap<String, Looks>,
    name: String,
    looks: Looks,
    /// Whether each column's default style strikes through.
    columns: Vec<bool>,
    /// For each open group of rows, whether it or one around it is folded away.
    groups: Vec<bool>,
    rows: std::ops::Range<u32>,
    is_row_struck: Option<bool>,
    column: u32,
    cell: Option<Cell>,
    /// The number of looks in all sheets.
    stored: usize,
}

/// A cell with a value, while it is read.
#[derive(Default)]
struct Cell {
    columns: std::ops::Range<u32>,
    is_struck: Option<bool>,
    number: Option<f64>,
    text: String,
    runs: Runs,
    is_run_struck: bool,
    is_in_comment: bool,
}

impl Reader {
    fn follow(&mut self, node: &Node<'_>, styles: &Styles) {
        let times = |tag: &BytesStart<'_>, name: &str| number::<u32>(tag, name).unwrap_or(1);
        match node {
            Node::Open("table", tag) => {
                self.name = attribute(tag, "name").unwrap_or_default().into_owned();
                (self.rows, self.columns) = (0..0, Vec::new());
            }
            Node::Close("table") => _ = self.sheets.insert(std::mem::take(&mut self.name), std::mem::take(&mut self.looks)),
            Node::Open("table-column", tag) => {
                let columns = self.columns.len().saturating_add(times(tag, "number-columns-repeated") as usize);
                self.columns.resize(columns.min(MAX_COLUMNS), styles.strikes(tag, "default-cell-style-name") == Some(true));
            }
            Node::Open("table-row-group", tag) => {
                let is_folded =
                    self.groups.last() == Some(&true) || attribute(tag, "display").is_some_and(|value| value == "false");
                self.groups.push(is_folded);
            }
            Node::Close("table-row-group") => _ = self.groups.pop(),
            Node::Open("table-row", tag) => {
                self.rows = self.rows.end..self.rows.end.saturating_add(times(tag, "number-rows-repeated"));
                (self.column, self.is_row_struck) = (0, styles.strikes(tag, "default-cell-style-name"));
                if self.groups.last() == Some(&true) || attribute(tag, "visibility").is_some_and(|value| value != "visible") {
                    self.looks.hide(self.rows.clone());
                }
            }
            Node::Open("table-cell" | "covered-table-cell", tag) => {
                let columns = self.column..self.column.saturating_add(times(tag, "number-columns-repeated"));
                self.column = columns.end;
                self.cell = attribute(tag, "value-type").map(|kind| Cell {
                    columns,
                    is_struck: styles.strikes(tag, "style-name").or(self.is_row_struck),
                    number: number(tag, "value").filter(|_| kind != "currency"),
                    ..Cell::default()
                });
            }
            Node::Close("table-cell" | "covered-table-cell") => self.close_cell(),
            node => self.cell.iter_mut().for_each(|cell| cell.follow(node, styles)),
        }
    }

    fn close_cell(&mut self) {
        let Some(cell) = self.cell.take() else { return };
        let format = cell.number.and_then(|number| NumberFormat::of_example(cell.text.trim(), number)).map(Rc::new);
        for column in cell.columns.take(MAX_COLUMNS) {
            let by_style = cell.is_struck.unwrap_or(self.columns.get(column as usize) == Some(&true));
            let look =
                Look { is_struck: by_style || cell.runs.is_struck(), has_struck_run: cell.runs.has_struck, format: format.clone() };
            if !look.is_default() {
                let rows = self.rows.clone().take(MAX_CELLS.saturating_sub(self.stored));
                self.stored += rows.len();
                self.looks.cells.extend(rows.map(|row| ((row, column), look.clone())));
            }
        }
    }
}

impl Cell {
    fn follow(&mut self, node: &Node<'_>, styles: &Styles) {
        match node {
            Node::Open("annotation", _) => self.is_in_comment = true,
            Node::Close("annotation") => self.is_in_comment = false,
            Node::Open("span", tag) => self.is_run_struck = styles.strikes(tag, "style-name") == Some(true),
            Node::Close("span") => self.is_run_struck = false,
            Node::Text(text) if !self.is_in_comment => {
                self.runs.add(text, self.is_run_struck);
                if self.number.is_some() {
                    self.text.push_str(text);
                }
            }
            _ => {}
        }
    }
}

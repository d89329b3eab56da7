//! Reads the sheets of Excel and LibreOffice workbooks, with cells as displayed.

use std::collections::HashMap;
use std::panic::{AssertUnwindSafe, catch_unwind};

use calamine::{Cell, Data, DataRef, Ods, Range, Reader, SheetVisible, Xls, XlsOptions, Xlsb, Xlsx};

use super::looks::{Look, Looks, ods, rounded, xls, xlsx};
use super::packed::{self, Archive, damaged};
use super::{MAX_CELLS, Table, TableError, trimmed};
use crate::any_file::{AnyFile, in_memory};

/// The container format of a workbook.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    /// A zip archive: xlsx, xlsb, ods.
    Packed,
    /// Microsoft's older container: xls, and everything with a password.
    Compound,
}

/// Detects the container from the first bytes; `None` if the file is not a workbook.
pub(super) fn kind(bytes: &[u8]) -> Option<Kind> {
    match bytes {
        [b'P', b'K', 3 | 5, 4 | 6, ..] => Some(Kind::Packed),
        [0xd0, 0xcf, 0x11, 0xe0, 0xa1, 0xb1, 0x1a, 0xe1, ..] => Some(Kind::Compound),
        _ => None,
    }
}

/// Reads the first non-empty sheet.
pub(super) fn read(bytes: &[u8], kind: Kind) -> Result<Table, TableError> {
    let Some((_, table)) = Book::open(bytes, kind)?.sheets(1)?.pop() else { return Ok(Table::default()) };
    table.check_formulas()?;
    Ok(table)
}

/// Tables with the names of their sheets.
pub(super) type Sheets = Vec<(String, Table)>;

/// A workbook that is opened once, for its values and its formatting.
pub(crate) struct Workbook<'a> {
    bytes: &'a [u8],
    book: Book<'a>,
}

impl<'a> Workbook<'a> {
    pub(crate) fn open(bytes: &'a [u8]) -> Result<Self, TableError> {
        let kind = kind(bytes).ok_or(TableError::OtherFile("a text"))?;
        Ok(Self { bytes, book: Book::open(bytes, kind)? })
    }

    /// Reads the sheets that are not empty. Omits hidden ones if any is visible.
    pub(crate) fn sheets(&mut self) -> Result<Sheets, TableError> {
        self.book.sheets(usize::MAX)
    }

    /// Returns the names of the sheets that [`Self::sheets`] omits because they are hidden.
    pub(crate) fn hidden_sheets(&self) -> Vec<String> {
        let names = self.book.names();
        if names.iter().all(|(_, is_hidden)| *is_hidden) {
            return Vec::new();
        }
        names.into_iter().filter(|(_, is_hidden)| *is_hidden).map(|(name, _)| name).collect()
    }

    /// Reads one sheet with its formatting. Returns `None` if that cannot be read.
    pub(crate) fn formatted_sheet(&mut self, name: &str) -> Option<Table> {
        let looks = self.book.formatting(self.bytes).ok()?.of(name).ok()??;
        self.book.cells(name, Some(looks)).ok().map(|(table, _)| table)
    }
}

/// An open workbook.
pub(super) enum Book<'a> {
    Xls(Box<Xls<AnyFile<'a>>>),
    Xlsb(Box<Xlsb<AnyFile<'a>>>),
    /// With the look of each style that has been met.
    Xlsx(Box<Xlsx<AnyFile<'a>>>, HashMap<usize, Look>),
    /// With the row of each sheet's first formula that has no result.
    Ods(Box<Ods<AnyFile<'a>>>, HashMap<String, u64>),
}

/// The source of the looks of a workbook's sheets.
pub(super) enum Formatting<'a> {
    Read(HashMap<String, Looks>),
    Xlsx(Archive<'a>, xlsx::Index),
}

impl Formatting<'_> {
    /// Returns `None` if the sheet's formatting cannot be read.
    pub(super) fn of(&mut self, sheet: &str) -> Result<Option<Looks>, TableError> {
        match self {
            Self::Read(sheets) => Ok(sheets.remove(sheet)),
            Self::Xlsx(archive, index) => index.looks(archive, sheet),
        }
    }
}

impl<'a> Book<'a> {
    pub(super) fn open(bytes: &'a [u8], kind: Kind) -> Result<Self, TableError> {
        let file = in_memory(bytes);
        if kind == Kind::Compound {
            let mut options = XlsOptions::default();
            options.max_cells = MAX_CELLS;
            // `calamine` panics on some damaged records.
            let book = catch_unwind(AssertUnwindSafe(|| Xls::new_with_options(file, options)));
            let book = book.map_err(|_| damaged("a record is damaged"))?.map_err(|error| match error {
                calamine::XlsError::CellLimitExceeded { .. } => TableError::Cells,
                calamine::XlsError::Password => TableError::Protected,
                _ if contains_wide(bytes, "EncryptedPackage") => TableError::Protected,
                error => damaged(error),
            })?;
            return Ok(Self::Xls(Box::new(book)));
        }
        let mut archive = packed::open(bytes)?;
        let has = |name: &str| archive.index_for_name(name).is_some();
        if has("xl/workbook.bin") {
            return Ok(Self::Xlsb(Box::new(Xlsb::new(file).map_err(damaged)?)));
        }
        if archive.file_names().flatten().any(|name| name.starts_with("xl/")) {
            return Ok(Self::Xlsx(Box::new(Xlsx::new(file).map_err(damaged)?), HashMap::new()));
        }
        if !has("content.xml") || !has("mimetype") {
            let what = if has("word/document.xml") { "a text document" } else { "an archive of other files" };
            return Err(TableError::OtherFile(what));
        }
        packed::count_cells(&mut archive)?;
        let book = Ods::new(file).map_err(|error| match error {
            calamine::OdsError::Password => TableError::Protected,
            calamine::OdsError::CellLimitExceeded { .. } => TableError::Cells,
            calamine::OdsError::InvalidMime(_) => TableError::OtherFile("a text document"),
            error => damaged(error),
        })?;
        Ok(Self::Ods(Box::new(book), ods::uncalculated_rows(&mut archive)?))
    }

    /// Reads up to `wanted` non-empty sheets. Omits hidden ones if several sheets are wanted and any is visible.
    fn sheets(&mut self, wanted: usize) -> Result<Sheets, TableError> {
        let mut names = self.names();
        if wanted > 1 && names.iter().any(|(_, is_hidden)| !is_hidden) {
            names.retain(|(_, is_hidden)| !is_hidden);
        }
        let mut sheets = Vec::new();
        for (name, _) in names {
            let table = self.read(&name, None)?;
            if !table.rows.is_empty() || table.check_formulas().is_err() {
                sheets.push((name, table));
            }
            if sheets.len() == wanted {
                break;
            }
        }
        Ok(sheets)
    }

    /// Prepares to read the formatting from the `bytes` that this was opened from, whose size is thus checked.
    pub(super) fn formatting(&self, bytes: &'a [u8]) -> Result<Formatting<'a>, TableError> {
        let archive = || Archive::new(in_memory(bytes)).map_err(damaged);
        Ok(match self {
            Self::Xls(_) => Formatting::Read(xls::read(bytes).unwrap_or_default()),
            Self::Xlsb(_) => Formatting::Read(HashMap::new()),
            Self::Ods(..) => Formatting::Read(ods::read(&mut archive()?)?),
            Self::Xlsx(..) => {
                let mut archive = archive()?;
                let index = xlsx::Index::read(&mut archive)?;
                Formatting::Xlsx(archive, index)
            }
        })
    }

    /// Returns each sheet's name and whether it is hidden, the hidden ones last.
    pub(super) fn names(&self) -> Vec<(String, bool)> {
        let sheets = match self {
            Self::Xls(book) => book.sheets_metadata(),
            Self::Xlsb(book) => book.sheets_metadata(),
            Self::Xlsx(book, _) => book.sheets_metadata(),
            Self::Ods(book, _) => book.sheets_metadata(),
        };
        let mut names = Vec::new();
        for is_hidden in [false, true] {
            for sheet in sheets {
                if (sheet.visible != SheetVisible::Visible) == is_hidden {
                    names.push((sheet.name.clone(), is_hidden));
                }
            }
        }
        names
    }

    /// Reads a sheet. Without `looks`, all formatting is ignored.
    pub(super) fn read(&mut self, name: &str, looks: Option<Looks>) -> Result<Table, TableError> {
        let (table, has_empty_cells) = self.cells(name, looks)?;
        let uncalculated = match self {
            Self::Xlsx(book, _) if has_empty_cells => uncalculated_row(book, name)?,
            Self::Ods(_, rows) => rows.get(name).copied(),
            _ => None,
        };
        Ok(Table { uncalculated, ..table })
    }

    /// Reads a sheet's cells. Also returns whether an `.xlsx` file lists one without a value, which may be a formula.
    fn cells(&mut self, name: &str, looks: Option<Looks>) -> Result<(Table, bool), TableError> {
        let mut has_empty_cells = false;
        let is_formatted = looks.is_some();
        let Looks { hidden, cells: looks } = looks.unwrap_or_default();
        let table = match self {
            Self::Xls(book) => of_range(&book.worksheet_range(name).map_err(damaged)?, &looks),
            Self::Ods(book, _) => of_range(&book.worksheet_range(name).map_err(damaged)?, &looks),
            Self::Xlsb(book) => {
                let mut cells = book.worksheet_cells_reader(name).map_err(damaged)?;
                fill(|| Ok(cells.next_cell().map_err(damaged)?.map(|cell| Shown::of_ref(&cell, None))))
            }
            Self::Xlsx(book, styles) => {
                let mut cells = match book.worksheet_cells_reader(name) {
                    Err(calamine::XlsxError::NotAWorksheet(_)) => return Ok((Table::default(), false)), // a diagram
                    cells => cells.map_err(damaged)?,
                };
                fill(|| {
                    let Some((cell, id)) = cells.next_cell_with_style_id().map_err(damaged)? else { return Ok(None) };
                    has_empty_cells |= *cell.get_value() == DataRef::Empty;
                    let style = cells.styles().get(id).filter(|_| is_formatted);
                    let look = style.map(|style| &*styles.entry(id).or_insert_with(|| look_of(style)));
                    let mut shown = Shown::of_ref(&cell, look);
                    if let Some(runs) = looks.get(&shown.place) {
                        shown.is_struck |= runs.is_struck;
                        shown.has_struck_run = true;
                    }
                    Ok(Some(shown))
                })
            }
        }?;
        Ok((Table { hidden, ..table }, has_empty_cells))
    }
}

/// Returns the row of the first formula that has no result. The library gives a cell's formula or its style, but not both.
fn uncalculated_row(book: &mut Xlsx<AnyFile<'_>>, sheet: &str) -> Result<Option<u64>, TableError> {
    let mut cells = book.worksheet_cells_reader(sheet).map_err(damaged)?;
    while let Some(cell) = cells.next_cell_with_formula_metadata().map_err(damaged)? {
        if cell.formula.is_some() && cell.value == DataRef::Empty {
            return Ok(Some(u64::from(cell.pos.0) + 1));
        }
    }
    Ok(None)
}

fn look_of(style: &calamine::Style) -> Look {
    let code = style.number_format.as_ref().map_or("", |format| format.format_code.as_str());
    Look::new(style.font.as_ref().is_some_and(|font| font.strikethrough), code)
}

/// A cell as displayed.
struct Shown {
    /// Its row and column, from 0.
    place: (u32, u32),
    text: String,
    is_struck: bool,
    has_struck_run: bool,
}

impl Shown {
    fn of(place: (u32, u32), value: &Data, look: Option<&Look>) -> Self {
        let text = match (value, look.and_then(|look| look.format.as_deref())) {
            (Data::Float(number), Some(format)) => format.show(*number),
            (Data::Int(number), Some(format)) => format.show(*number as f64),
            _ => display(value),
        };
        let has_struck_run = look.is_some_and(|look| look.has_struck_run);
        Self { place, text, is_struck: look.is_some_and(|look| look.is_struck), has_struck_run }
    }

    fn of_ref(cell: &Cell<DataRef<'_>>, look: Option<&Look>) -> Self {
        Self::of(cell.get_position(), &Data::from(cell.get_value().clone()), look)
    }
}

fn of_range(range: &Range<Data>, looks: &HashMap<(u32, u32), Look>) -> Result<Table, TableError> {
    let (first_row, first_column) = range.start().unwrap_or_default();
    let mut cells = range.used_cells().map(|(row, column, value)| {
        let place = (first_row + row as u32, first_column + column as u32);
        Shown::of(place, value, looks.get(&place))
    });
    fill(|| Ok(cells.next()))
}

/// Builds a table from sparse cells in row order.
fn fill(mut next: impl FnMut() -> Result<Option<Shown>, TableError>) -> Result<Table, TableError> {
    let mut table = Table::default();
    let (mut row, mut column) = (None, 0);
    while let Some(Shown { place: (at, place), text, is_struck, has_struck_run }) = next()? {
        if text.is_empty() {
            continue;
        }
        if row != Some(at) {
            if row.is_some_and(|row| row > at) {
                return Err(TableError::Damaged("its rows are in disorder".to_owned()));
            }
            table.end();
            table.begin(at as usize + 1)?;
            (row, column) = (Some(at), 0);
        }
        for _ in column..place {
            table.push("")?;
        }
        if is_struck && !trimmed(&text).is_empty() {
            table.struck.push(table.ends.len());
        }
        if has_struck_run {
            table.corrected.push(table.ends.len());
        }
        table.push(&text)?;
        column = place + 1;
    }
    table.end();
    Ok(table)
}

/// Formats a value as a spreadsheet displays it: 17 instead of `17.0`, and dates as dates.
fn display(value: &Data) -> String {
    match value {
        Data::Empty => String::new(),
        Data::Error(error) => error.to_string(),
        Data::String(text) | Data::DurationIso(text) => text.clone(),
        Data::DateTimeIso(text) => text.trim_end_matches("T00:00:00").replace('T', " "),
        Data::Bool(is_true) => is_true.to_string(),
        // Computed numbers have rounding noise that spreadsheets hide.
        Data::Float(number) => rounded(*number),
        Data::Int(number) => number.to_string(),
        Data::DateTime(moment) if moment.is_datetime() => {
            let (year, month, day, hour, minute, second, _) = moment.to_ymd_hms_milli();
            let date = format!("{year:04}-{month:02}-{day:02}");
            if (hour, minute, second) == (0, 0, 0) { date } else { format!("{date} {hour:02}:{minute:02}:{second:02}") }
        }
        // Otherwise it is a duration in days.
        Data::DateTime(length) => {
            let seconds = (length.as_f64() * 86_400.0).round() as i64;
            format!("{}:{:02}:{:02}", seconds / 3_600, seconds / 60 % 60, seconds % 60)
        }
    }
}

/// Whether a compound file contains `name`, which it stores in UTF-16.
fn contains_wide(bytes: &[u8], name: &str) -> bool {
    let wide: Vec<u8> = name.encode_utf16().flat_map(u16::to_le_bytes).collect();
    bytes.windows(wide.len()).any(|some| some == wide)
}

//! Every sheet of a file, as its owner sees it.

use super::workbook::{self, Book};
use super::{MAX_CELLS, Table, TableError};

/// A sheet of a workbook, or the whole of a text file.
///
/// Unlike [`Table::read`], this heeds a workbook's formatting: a number has the zeros and letters that its format adds, as in
/// `00017`, and rows know whether they are hidden or struck through.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Sheet {
    /// Its name; empty for a text file.
    pub name: String,
    /// Its rows.
    pub table: Table,
    /// Whether the workbook hides it.
    pub is_hidden: bool,
    /// Whether the formatting could not be read, as in an `.xlsb` file. The values are there all the same.
    pub is_formatting_lost: bool,
    /// Why the table is empty although the sheet may not be.
    pub error: Option<TableError>,
}

impl Sheet {
    /// Reads the sheets that are not empty, the hidden ones last. `encoding` is as in [`Table::read`].
    ///
    /// # Errors
    /// [`TableError`], unless it concerns only a later sheet. All sheets together may have [`MAX_CELLS`] cells.
    pub fn read_all(bytes: &[u8], encoding: Option<&str>) -> Result<Vec<Self>, TableError> {
        let Some(kind) = workbook::kind(bytes) else {
            return Ok(vec![Self { table: Table::read(bytes, encoding)?, ..Self::default() }]);
        };
        let mut book = Book::open(bytes, kind)?;
        let mut formatting = book.formatting(bytes)?;
        let (mut sheets, mut cells) = (Vec::new(), 0);
        for (name, is_hidden) in book.names() {
            let looks = if cells < MAX_CELLS { formatting.of(&name) } else { Err(TableError::Cells) };
            let read = looks.and_then(|looks| {
                let is_formatting_lost = looks.is_none();
                let table = book.read(&name, looks)?;
                table.check_formulas()?;
                Ok((is_formatting_lost, table))
            });
            let sheet = Self { name, is_hidden, ..Self::default() };
            match read {
                Ok((_, table)) if table.rows.is_empty() => {}
                Ok((is_formatting_lost, table)) => {
                    cells += table.ends.len();
                    sheets.push(Self { table, is_formatting_lost, ..sheet });
                }
                Err(error) if sheets.is_empty() => return Err(error),
                Err(error) => {
                    cells = if error == TableError::Cells { MAX_CELLS } else { cells };
                    sheets.push(Self { error: Some(error), ..sheet });
                }
            }
        }
        Ok(sheets)
    }
}

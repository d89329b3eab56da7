//! Size checks for zipped workbooks, against zip bombs and huge repeat counts of cells.

use std::io::{BufReader, Read as _};

use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};
use zip::ZipArchive;

use super::{MAX_CELLS, MAX_UNPACKED_BYTES, TableError};
use crate::any_file::{AnyFile, in_memory};

pub(super) type Archive<'a> = ZipArchive<AnyFile<'a>>;

pub(super) fn damaged(error: impl std::fmt::Display) -> TableError {
    TableError::Damaged(error.to_string())
}

/// Opens an archive after checking its unpacked size.
pub(super) fn open(bytes: &[u8]) -> Result<Archive<'_>, TableError> {
    let mut archive = ZipArchive::new(in_memory(bytes)).map_err(damaged)?;
    if archive.decompressed_size().is_some_and(|size| size > u128::from(MAX_UNPACKED_BYTES)) {
        return Err(TableError::Unpacked);
    }
    // The declared sizes may be false.
    let mut left = MAX_UNPACKED_BYTES;
    for at in 0..archive.len() {
        let entry = archive.by_index(at).map_err(|error| match error {
            zip::result::ZipError::UnsupportedArchive(zip::result::ZipError::PASSWORD_REQUIRED) => TableError::Protected,
            error => damaged(error),
        })?;
        let read = std::io::copy(&mut entry.take(left + 1), &mut std::io::sink()).map_err(damaged)?;
        left = left.checked_sub(read).ok_or(TableError::Unpacked)?;
    }
    Ok(archive)
}

/// Checks the number of cells in an OpenDocument spreadsheet, including repetitions. Ignores empty trailing cells: every row has
/// thousands.
pub(super) fn count_cells(archive: &mut Archive<'_>) -> Result<(), TableError> {
    let mut reader = Reader::from_reader(BufReader::new(archive.by_name("content.xml").map_err(damaged)?));
    let (mut buffer, mut row, mut empty) = (Vec::new(), Row::default(), 0_usize);
    let (mut rows, mut width) = (0_usize, 0_usize);
    loop {
        match reader.read_event_into(&mut buffer).map_err(damaged)? {
            Event::Start(tag) | Event::Empty(tag) if is(&tag, "table:table-row") => {
                if row.width > 0 {
                    (rows, empty) = (rows.saturating_add(empty).saturating_add(row.times), 0);
                    width = width.max(row.width);
                } else {
                    empty = empty.saturating_add(row.times);
                }
                row = Row { times: number(&tag, "table:number-rows-repeated"), ..Row::default() };
            }
            Event::Start(tag) | Event::Empty(tag) if is(&tag, "table:table-cell") || is(&tag, "table:covered-table-cell") => {
                row.seen = row.seen.saturating_add(number(&tag, "table:number-columns-repeated"));
                let has_value = tag.attributes().flatten().any(|attribute| {
                    let key = attribute.key.as_ref();
                    key == "office:value-type" || key == "table:formula"
                });
                if has_value {
                    row.width = row.seen;
                }
            }
            Event::Eof => return Ok(()),
            _ => {}
        }
        let with_this = if row.width > 0 { rows.saturating_add(empty).saturating_add(row.times) } else { rows };
        if with_this.saturating_mul(width.max(row.width)) > MAX_CELLS {
            return Err(TableError::Cells);
        }
        buffer.clear();
    }
}

/// The size of the current row.
#[derive(Default)]
struct Row {
    times: usize,
    seen: usize,
    /// Cells up to the last one with a value.
    width: usize,
}

fn is(tag: &BytesStart<'_>, name: &str) -> bool {
    tag.name().as_ref() == name
}

fn number(tag: &BytesStart<'_>, name: &str) -> usize {
    let stated = tag.attributes().flatten().find(|attribute| attribute.key.as_ref() == name);
    stated.and_then(|attribute| attribute.value.parse().ok()).unwrap_or(1)
}

//! The formatting in an `.xls` file of Excel 97 or later. The records are those of Microsoft's [MS-XLS], section 2.4.

use std::collections::HashMap;
use std::io::Read as _;

use super::{Look, Looks};
use crate::any_file::in_memory;

const BEGIN: u16 = 0x0809;
const END: u16 = 0x000a;
const FONT: u16 = 0x0031;
const FORMAT: u16 = 0x041e;
const STYLE: u16 = 0x00e0;
const SHEET: u16 = 0x0085;
const ROW: u16 = 0x0208;
/// Several numbers side by side.
const NUMBERS: u16 = 0x00bd;
/// Number, RK, LabelSst, Label, Formula and BoolErr. Each begins with its row, column and style.
const CELLS: [u16; 6] = [0x0203, 0x027e, 0x00fd, 0x0204, 0x0006, 0x0205];
/// The version in the first record.
const BIFF8: u16 = 0x0600;
/// The built-in formats for percentages.
const PERCENT_FORMATS: [u16; 2] = [9, 10];

/// Reads the looks of all sheets, by name. Returns `None` for a file of an older Excel.
pub(in crate::table) fn read(bytes: &[u8]) -> Option<HashMap<String, Looks>> {
    let mut stream = Vec::new();
    // `calamine` also lends its reader, so both use one copy of `cfb`'s code.
    let mut reader = in_memory(bytes);
    let mut file = cfb::CompoundFile::open(&mut reader).ok()?;
    file.open_stream("Workbook").ok()?.take(bytes.len() as u64).read_to_end(&mut stream).ok()?;
    of_stream(&stream)
}

fn of_stream(stream: &[u8]) -> Option<HashMap<String, Looks>> {
    let mut records = records(stream);
    records.next().filter(|(_, kind, data)| *kind == BEGIN && word(data, 0) == Some(BIFF8))?;
    let (mut fonts, mut styles, mut names) = (Vec::new(), Vec::new(), HashMap::new());
    let mut formats = HashMap::from(PERCENT_FORMATS.map(|id| (id, "0%".to_owned())));
    for (_, kind, data) in records.by_ref().take_while(|(_, kind, _)| *kind != END) {
        match kind {
            FONT => fonts.push(word(data, 2)? & 0x08 != 0),
            FORMAT => _ = formats.insert(word(data, 0)?, text(data.get(4..)?, word(data, 2)?.into())?),
            STYLE => {
                // No font has the index 4.
                let font = word(data, 0).map(|font| usize::from(font - u16::from(font > 4)))?;
                styles.push(Look::new(fonts.get(font) == Some(&true), formats.get(&word(data, 2)?).map_or("", String::as_str)));
            }
            SHEET => {
                let begins = usize::from(word(data, 0)?) | (usize::from(word(data, 2)?) << 16);
                names.insert(begins, text(data.get(7..)?, (*data.get(6)?).into())?);
            }
            _ => {}
        }
    }
    let mut sheets = HashMap::new();
    while let Some((at, ..)) = records.next() {
        if let Some(name) = names.remove(&at) {
            sheets.insert(name, sheet(records.by_ref().take_while(|(_, kind, _)| *kind != END), &styles)?);
        }
    }
    Some(sheets)
}

fn sheet<'a>(records: impl Iterator<Item = (usize, u16, &'a [u8])>, styles: &[Look]) -> Option<Looks> {
    let mut looks = Looks::default();
    for (_, kind, data) in records {
        let cells = match kind {
            NUMBERS => data.len().saturating_sub(6) / 6,
            _ => usize::from(CELLS.contains(&kind)),
        };
        if kind == ROW && word(data, 12)? & 0x20 != 0 {
            looks.hide(word(data, 0).map(|row| u32::from(row)..u32::from(row) + 1)?);
        }
        for at in 0..cells {
            if let Some(look) = styles.get(usize::from(word(data, 4 + at * 6)?)).filter(|look| !look.is_default()) {
                looks.cells.insert((word(data, 0)?.into(), u32::from(word(data, 2)?) + at as u32), look.clone());
            }
        }
    }
    Some(looks)
}

/// Each record's offset, type and data.
fn records(stream: &[u8]) -> impl Iterator<Item = (usize, u16, &[u8])> {
    let mut next = 0;
    std::iter::from_fn(move || {
        let at = next;
        next = at + 4 + usize::from(word(stream, at + 2)?);
        Some((at, word(stream, at)?, stream.get(at + 4..next)?))
    })
}

fn word(data: &[u8], at: usize) -> Option<u16> {
    data.get(at..)?.first_chunk().copied().map(u16::from_le_bytes)
}

/// A text of `length` characters, after a byte that says whether they take one byte each or two.
fn text(data: &[u8], length: usize) -> Option<String> {
    let (flags, data) = data.split_first()?;
    Some(match flags & 1 {
        0 => data.iter().take(length).copied().map(char::from).collect(),
        _ => String::from_utf16_lossy(&(0..length).map_while(|at| word(data, at * 2)).collect::<Vec<_>>()),
    })
}

#[cfg(test)]
mod tests {
    use proptest::collection::vec;
    use proptest::prelude::*;

    use super::*;

    proptest! {
        #[test]
        fn no_records_make_it_panic(
            records in vec((proptest::sample::select(vec![END, FONT, FORMAT, STYLE, SHEET, ROW, NUMBERS, 0x0203]), vec(0_u8..40, 0..24)), 0..12)
        ) {
            let mut stream = vec![0x09, 0x08, 2, 0, 0x00, 0x06];
            for (kind, data) in &records {
                stream.extend(kind.to_le_bytes().into_iter().chain((data.len() as u16).to_le_bytes()).chain(data.iter().copied()));
            }
            let _ = of_stream(&stream);
            let _ = sheet(records.iter().map(|(kind, data)| (0, *kind, data.as_slice())), &[Look::new(true, "000")]);
        }
    }
}

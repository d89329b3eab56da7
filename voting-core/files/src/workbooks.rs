//! Builds minimal Excel and LibreOffice workbooks for tests.

use std::io::{Cursor, Write as _};

use quick_xml::escape::partial_escape;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

/// The value of a cell.
#[derive(Debug, Clone, Copy, PartialEq)]
pub enum Value<'a> {
    /// Text.
    Text(&'a str),
    /// A number.
    Number(f64),
    /// A day, counted from the end of 1899.
    Day(u32),
}

impl<'a> From<&'a str> for Value<'a> {
    fn from(text: &'a str) -> Self {
        Self::Text(text)
    }
}

impl From<f64> for Value<'_> {
    fn from(number: f64) -> Self {
        Self::Number(number)
    }
}

/// Builds a ZIP archive with the files in this order.
#[must_use]
pub fn packed(files: &[(&str, String)]) -> Vec<u8> {
    let mut archive = ZipWriter::new(Cursor::new(Vec::new()));
    for (name, text) in files {
        let method = if *name == "mimetype" { CompressionMethod::Stored } else { CompressionMethod::Deflated };
        archive.start_file(*name, SimpleFileOptions::default().compression_method(method)).expect("a new name");
        archive.write_all(text.as_bytes()).expect("memory");
    }
    archive.finish().expect("memory").into_inner()
}

/// Builds an Excel workbook with these sheets. Like Excel, it omits empty rows.
#[must_use]
pub fn xlsx(sheets: &[&[&[Value<'_>]]]) -> Vec<u8> {
    const MAIN: &str = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    const OFFICE: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    const PACKAGE: &str = "http://schemas.openxmlformats.org/package/2006";
    let numbers = 1..=sheets.len();
    let names: String =
        numbers.clone().map(|number| format!(r#"<sheet name="Sheet{number}" sheetId="{number}" r:id="rId{number}"/>"#)).collect();
    let links: String = numbers
        .clone()
        .map(|number| {
            format!(r#"<Relationship Id="rId{number}" Type="{OFFICE}/worksheet" Target="worksheets/sheet{number}.xml"/>"#)
        })
        .collect();
    let mut files = vec![
        ("[Content_Types].xml".to_owned(), format!(r#"<Types xmlns="{PACKAGE}/content-types"/>"#)),
        (
            "_rels/.rels".to_owned(),
            format!(
                r#"<Relationships xmlns="{PACKAGE}/relationships"><Relationship Id="rId1" Type="{OFFICE}/officeDocument" Target="xl/workbook.xml"/></Relationships>"#
            ),
        ),
        (
            "xl/workbook.xml".to_owned(),
            format!(r#"<workbook xmlns="{MAIN}" xmlns:r="{OFFICE}"><sheets>{names}</sheets></workbook>"#),
        ),
        (
            "xl/_rels/workbook.xml.rels".to_owned(),
            format!(
                r#"<Relationships xmlns="{PACKAGE}/relationships">{links}<Relationship Id="rId99" Type="{OFFICE}/styles" Target="styles.xml"/></Relationships>"#
            ),
        ),
        (
            "xl/styles.xml".to_owned(),
            format!(
                r#"<styleSheet xmlns="{MAIN}"><cellXfs><xf numFmtId="0"/><xf numFmtId="14" applyNumberFormat="1"/></cellXfs></styleSheet>"#
            ),
        ),
    ];
    for (number, rows) in numbers.zip(sheets) {
        let row = |(at, cells): (usize, &&[Value<'_>])| {
            let cell = |(column, value): (usize, &Value<'_>)| {
                let place = format!("{}{at}", char::from(b'A' + column as u8));
                match value {
                    Value::Text("") => String::new(),
                    Value::Text(text) => format!(r#"<c r="{place}" t="inlineStr"><is><t>{}</t></is></c>"#, partial_escape(*text)),
                    Value::Number(number) => format!(r#"<c r="{place}"><v>{number}</v></c>"#),
                    Value::Day(day) => format!(r#"<c r="{place}" s="1"><v>{day}</v></c>"#),
                }
            };
            let cells: String = cells.iter().enumerate().map(cell).collect();
            if cells.is_empty() { cells } else { format!(r#"<row r="{at}">{cells}</row>"#) }
        };
        let rows: String = (1..).zip(rows.iter()).map(row).collect();
        let text = format!(r#"<worksheet xmlns="{MAIN}"><sheetData>{rows}</sheetData></worksheet>"#);
        files.push((format!("xl/worksheets/sheet{number}.xml"), text));
    }
    packed(&files.iter().map(|(name, text)| (name.as_str(), text.clone())).collect::<Vec<_>>())
}

/// Builds a LibreOffice workbook with one sheet. Like LibreOffice, it pads each row with thousands of empty cells.
#[must_use]
pub fn ods(rows: &[&[Value<'_>]]) -> Vec<u8> {
    let cell = |value: &Value<'_>| match value {
        Value::Text("") => "<table:table-cell/>".to_owned(),
        Value::Text(text) => {
            format!(r#"<table:table-cell office:value-type="string"><text:p>{}</text:p></table:table-cell>"#, partial_escape(*text))
        }
        Value::Number(number) => format!(
            r#"<table:table-cell office:value-type="float" office:value="{number}"><text:p>{number}</text:p></table:table-cell>"#
        ),
        Value::Day(day) => format!(
            r#"<table:table-cell office:value-type="date" office:date-value="2024-01-{day:02}"><text:p>{day}.1.24</text:p></table:table-cell>"#
        ),
    };
    let row = |cells: &&[Value<'_>]| {
        let cells: String = cells.iter().map(cell).collect();
        format!(r#"<table:table-row>{cells}<table:table-cell table:number-columns-repeated="16000"/></table:table-row>"#)
    };
    let rows: String = rows.iter().map(row).collect();
    ods_of(&format!(
        r#"{rows}<table:table-row table:number-rows-repeated="1048000"><table:table-cell table:number-columns-repeated="16384"/></table:table-row>"#
    ))
}

/// Builds a LibreOffice workbook from rows in XML.
#[must_use]
pub fn ods_of(rows: &str) -> Vec<u8> {
    const SPACES: &str = r#"xmlns:office="urn:oasis:names:tc:opendocument:xmlns:office:1.0" xmlns:table="urn:oasis:names:tc:opendocument:xmlns:table:1.0" xmlns:text="urn:oasis:names:tc:opendocument:xmlns:text:1.0""#;
    let content = format!(
        r#"<office:document-content {SPACES}><office:body><office:spreadsheet><table:table table:name="Sheet1">{rows}</table:table></office:spreadsheet></office:body></office:document-content>"#
    );
    let manifest = r#"<manifest:manifest xmlns:manifest="urn:oasis:names:tc:opendocument:xmlns:manifest:1.0"><manifest:file-entry manifest:full-path="/" manifest:media-type="application/vnd.oasis.opendocument.spreadsheet"/></manifest:manifest>"#;
    packed(&[
        ("mimetype", "application/vnd.oasis.opendocument.spreadsheet".to_owned()),
        ("META-INF/manifest.xml", manifest.to_owned()),
        ("content.xml", content),
    ])
}

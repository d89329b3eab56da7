use proptest::prelude::*;

use super::*;

fn rows(table: &Table) -> Vec<(u64, Vec<&str>)> {
    table.rows().map(|row| (row.line(), row.cells().collect())).collect()
}

fn read(bytes: impl AsRef<[u8]>) -> Table {
    Table::read(bytes.as_ref(), None).unwrap()
}

fn utf_16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
    text.encode_utf16().flat_map(bytes).collect()
}

#[test]
fn text_is_read_whatever_separates_it_and_however_it_is_encoded() {
    let expected =
        vec![(1, vec!["email", "name"]), (3, vec!["ann@example.com", "Ann Müller"]), (5, vec!["ben@example.com", "Ben, jr."])];
    let text = "email;name\r\n\r\nann@example.com ; Ann Müller\r\n;;\r\nben@example.com;\"Ben, jr.\"\r\n";
    let windows: Vec<u8> = text.chars().map(|c| u32::from(c) as u8).collect();
    let files = [
        text.as_bytes().to_vec(),
        text.replace("\r\n", "\n").into_bytes(),
        text.replace("\r\n", "\r").into_bytes(),
        text.replace(';', "\t").into_bytes(),
        text.replace(';', ",").into_bytes(),
        format!("\u{feff}{text}").into_bytes(),
        utf_16(&format!("\u{feff}{text}"), u16::to_le_bytes),
        utf_16(&format!("\u{feff}{text}"), u16::to_be_bytes),
        utf_16(text, u16::to_le_bytes),
        utf_16(text, u16::to_be_bytes),
        windows.clone(),
    ];
    for file in &files {
        assert_eq!(rows(&read(file)), expected, "{}", String::from_utf8_lossy(file));
    }
    assert_eq!(read(&windows).assumed_encoding(), Some("windows-1252"));
    assert_eq!(read(text).assumed_encoding(), None);
    let polish = Table::read(b"name\nWa\xb3\xeasa\n", Some("windows-1250")).unwrap();
    assert_eq!((rows(&polish)[1].1[0], polish.assumed_encoding()), ("Wałęsa", None), "as the sender says");
}

#[test]
fn excels_csv_for_ms_dos_is_read_or_said_to_be_ambiguous() {
    let table = read(b"Stra\xe1e;Name\r\nK\x94ln;Ren\x82 M\x81ller\r\n");
    assert_eq!(rows(&table), rows(&read("Straße;Name\nKöln;René Müller\n")));
    assert_eq!((table.assumed_encoding(), table.possible_encodings().count()), (Some("cp850"), 0));

    let unclear = b"Name\nAnn Wei\xe1\n";
    assert_eq!(read(unclear).possible_encodings().collect::<Vec<_>>(), [("windows-1252", "Weiá"), ("cp850", "Weiß")]);
    for label in ["cp850", "IBM437", "850"] {
        let table = Table::read(unclear, Some(label)).unwrap();
        assert_eq!((rows(&table)[1].1[0], table.assumed_encoding(), table.possible_encodings().count()), ("Ann Weiß", None, 0));
    }
    assert_eq!(rows(&Table::read("Weiß".as_bytes(), Some("cp850")).unwrap()), [(1, vec!["Weiß"])], "the next file is UTF-8");
}

#[test]
fn lines_are_counted_over_cells_of_several_lines() {
    let table = read("\n\na,b\n\"two\nlines\",\"with \"\"quotes\"\"\"\n , \nlast\n\n\n");
    assert_eq!(rows(&table), [(3, vec!["a", "b"]), (4, vec!["two\nlines", "with \"quotes\""]), (7, vec!["last"])]);
    assert_eq!(rows(&read("sep=;\na,b;c\n")), [(2, vec!["a,b", "c"])], "as Excel has it");
    assert_eq!(
        rows(&read("x,,\"\t\n\"\ny,,\"\t\n\t\"\n")),
        [(1, vec!["x"]), (3, vec!["y"])],
        "blanks within quotes separate nothing"
    );
    assert_eq!(table.width(), 2);
    assert_eq!(table.rows().next().unwrap().cell(9), "");
    assert_eq!(read("").rows().len(), 0);
}

#[test]
fn what_is_no_table_is_told() {
    let refused = |bytes: &[u8]| Table::read(bytes, None).unwrap_err();
    assert_eq!(refused(b"a,b\nc,\"open\nd,e\n"), TableError::OpenQuote { line: 2 });
    assert_eq!(refused(b"%PDF-1.7"), TableError::OtherFile("a PDF"));
    assert_eq!(refused(b"\n<!DOCTYPE html><table>"), TableError::OtherFile("a web page"));
    assert_eq!(refused(b"a\0b"), TableError::NotText);
    assert_eq!(Table::read(b"a\nb\x81c\n", Some("windows-1252")), Err(TableError::Encoding { line: 2 }), "no letter of it");
    assert_eq!(
        refused("é\nb".as_bytes().iter().chain(b"\xe9").copied().collect::<Vec<_>>().as_slice()),
        TableError::Encoding { line: 2 }
    );
    assert_eq!(refused(b"\xe9\n\xc3\xa9\xc3\xa9"), TableError::Encoding { line: 1 }, "a single letter from elsewhere");
    assert!(matches!(Table::read(b"a", Some("klingon")), Err(TableError::UnknownEncoding(_))));
    assert!(matches!(refused(b"PK\x03\x04broken"), TableError::Damaged(_)));
    assert!(matches!(refused(b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1broken"), TableError::Damaged(_)));
}

mod workbooks {
    use super::*;
    use crate::workbooks::{Value, ods, ods_of, packed, xlsx};

    const ROWS: [&[Value<'_>]; 4] = [
        &[Value::Text("Members"), Value::Text("")],
        &[],
        &[Value::Text("no"), Value::Text(""), Value::Text("weight"), Value::Text("since")],
        &[Value::Number(17.0), Value::Text(""), Value::Number(12.5), Value::Text("two\nlines & <more>")],
    ];

    #[test]
    fn workbooks_show_what_people_see() {
        let expected =
            [(1, vec!["Members"]), (3, vec!["no", "", "weight", "since"]), (4, vec!["17", "", "12.5", "two\nlines & <more>"])];
        for file in [xlsx(&[&ROWS]), xlsx(&[&[&[]], &ROWS]), ods(&ROWS)] {
            assert_eq!(rows(&read(file)), expected);
        }
        let numbers = [Value::Number(0.1 + 0.2), Value::Number(1e15), Value::Number(-3.0), Value::Day(45_292)];
        assert_eq!(rows(&read(xlsx(&[&[&numbers]])))[0].1, ["0.3", "1000000000000000", "-3", "2024-01-01"]);
        assert_eq!(rows(&read(ods(&[&[Value::Day(1)]])))[0].1, ["2024-01-01"]);
        assert_eq!(read(xlsx(&[])).rows().len(), 0);
    }

    /// Saved by LibreOffice 7.4 for Excel 97: a hidden sheet, an empty one, and members with dates, a length of time, formulas and
    /// several lines in a cell.
    #[test]
    fn an_old_workbook_of_excel_is_read_like_a_new_one() {
        let table = read(include_bytes!("../../tests/workbooks/members.xls"));
        let expected = [
            (1, vec!["Members"]),
            (3, vec!["no", "", "weight", "since", "name"]),
            (4, vec!["17", "", "12.5", "2024-01-01", "Jörg Müller\n& <Sohn>"]),
            (5, vec!["018", "", "25", "2023-12-31", "Zoë"]),
            (6, vec!["0.3", "x", "", "25:30:05"]),
        ];
        assert_eq!(rows(&table), expected);
    }

    #[test]
    fn the_sheets_that_are_passed_over_as_hidden_are_known() {
        let hidden = |bytes: &[u8]| crate::table::Workbook::open(bytes).unwrap().hidden_sheets();
        assert_eq!(hidden(include_bytes!("../../tests/workbooks/members.xls")).len(), 1);
        assert!(hidden(&xlsx(&[&[&[Value::Text("Ada")]]])).is_empty());
    }

    #[test]
    fn a_workbook_that_unpacks_to_far_too_much_is_refused() {
        let zeros = "0".repeat(MAX_UNPACKED_BYTES as usize / 8);
        let name = ["1", "2", "3", "4", "5", "6", "7", "8", "9"];
        let bomb = packed(&name.map(|name| (name, zeros.clone())));
        assert!(bomb.len() < 2_000_000);
        assert_eq!(Table::read(&bomb, None), Err(TableError::Unpacked));
        let mut liar = bomb;
        // The sizes declared in the central directory.
        let mark = b"PK\x01\x02";
        let places: Vec<usize> = (0..liar.len() - 4).filter(|at| liar[*at..].starts_with(mark)).collect();
        places.into_iter().for_each(|at| liar[at + 24..at + 28].fill(0));
        assert!(Table::read(&liar, None).is_err(), "whatever it says of itself");
    }

    #[test]
    fn a_cell_that_is_there_a_million_times_is_refused() {
        let row = |columns: usize, rows: usize| {
            format!(
                r#"<table:table-row table:number-rows-repeated="{rows}"><table:table-cell office:value-type="string" table:number-columns-repeated="{columns}"><text:p>x</text:p></table:table-cell></table:table-row>"#
            )
        };
        assert_eq!(Table::read(&ods_of(&row(16_000, 1_000_000)), None), Err(TableError::Cells));
        assert_eq!(Table::read(&ods_of(&row(16_000, 1).repeat(1_000)), None), Err(TableError::Cells));
        assert_eq!(read(ods_of(&row(3, 2))).rows().len(), 2);
        let files = [("word/document.xml", String::new())];
        assert_eq!(Table::read(&packed(&files), None), Err(TableError::OtherFile("a text document")));
    }
}

mod sheets {
    use super::*;
    use crate::workbooks::{Value, ods_of, packed, xlsx};

    /// Each row as its cells, with `~` before a struck one, and in brackets if it is hidden.
    fn seen(sheet: &Sheet) -> Vec<String> {
        let row = |row: Row<'_>| {
            let cells: Vec<_> =
                row.cells().enumerate().map(|(at, cell)| format!("{}{cell}", if row.is_struck(at) { "~" } else { "" })).collect();
            if row.is_hidden() { format!("({})", cells.join(" ")) } else { cells.join(" ") }
        };
        sheet.table.rows().map(row).collect()
    }

    fn formatted_xlsx() -> Vec<u8> {
        const OFFICE: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
        let sheet = r#"<worksheet><sheetData>
            <row r="1"><c r="A1" s="1"><v>17</v></c><c r="B1" t="s"><v>0</v></c></row>
            <row r="2" hidden="1"><c r="A2" s="1"><v>18</v></c></row>
            <row r="4"><c r="A4" s="2"><v>19</v></c><c r="B4" t="s"><v>1</v></c><c r="C4" t="s"><v>2</v></c></row>
            <row ht="0"><c><v>20</v></c></row>
            </sheetData></worksheet>"#;
        let styles = r#"<styleSheet><numFmts><numFmt numFmtId="164" formatCode="00000"/></numFmts>
            <fonts><font><strike val="0"/></font><font><strike/></font></fonts>
            <cellXfs><xf numFmtId="0" fontId="0"/><xf numFmtId="164" fontId="0"/><xf numFmtId="0" fontId="1"/></cellXfs></styleSheet>"#;
        let strings = "<sst><si><t>Ann</t></si><si><r><rPr><strike/></rPr><t>Cyd</t></r></si>\
            <si><r><rPr><strike/></rPr><t>old</t></r><r><t>new</t></r></si></sst>";
        let link = |kind: &str, target: &str| {
            format!(r#"<Relationships><Relationship Id="rId1" Type="{OFFICE}/{kind}" Target="{target}"/></Relationships>"#)
        };
        packed(&[
            ("_rels/.rels", link("officeDocument", "xl/workbook.xml")),
            (
                "xl/workbook.xml",
                format!(
                    r#"<workbook xmlns:r="{OFFICE}"><sheets><sheet name="A &amp; B" sheetId="1" r:id="rId1"/></sheets></workbook>"#
                ),
            ),
            ("xl/_rels/workbook.xml.rels", link("worksheet", "/xl/worksheets/sheet1.xml")),
            ("xl/styles.xml", styles.to_owned()),
            ("xl/sharedStrings.xml", strings.to_owned()),
            ("xl/worksheets/sheet1.xml", sheet.to_owned()),
        ])
    }

    #[test]
    fn an_xlsx_file_is_read_as_displayed() {
        let sheets = Sheet::read_all(&formatted_xlsx(), None).unwrap();
        assert_eq!((sheets[0].name.as_str(), sheets[0].is_formatting_lost), ("A & B", false));
        assert_eq!(seen(&sheets[0]), ["00017 Ann", "(00018)", "~19 ~Cyd oldnew", "(20)"]);
    }

    #[test]
    fn a_formula_in_an_ods_file_needs_a_result_even_if_that_is_empty() {
        let read = |result: &str| {
            let text = r#"<table:table-cell office:value-type="string"><text:p>Ada</text:p></table:table-cell>"#;
            let above = format!(r#"<table:table-row table:number-rows-repeated="2">{text}</table:table-row>"#);
            let formula = format!(r#"<table:table-cell table:formula="of:=[.A1]">{result}</table:table-cell>"#);
            Table::read(&crate::workbooks::ods_of(&format!("{above}<table:table-row>{text}{formula}</table:table-row>")), None)
        };
        assert_eq!(read(""), Err(TableError::Uncalculated { row: 3 }));
        assert_eq!(read("<text:p/>").unwrap().rows().len(), 3);
    }

    #[test]
    fn an_ods_file_is_read_as_displayed() {
        let number = |value: u32, text: &str, more: &str| {
            format!(
                r#"<table:table-cell office:value-type="float" office:value="{value}" {more}><text:p>{text}</text:p></table:table-cell>"#
            )
        };
        let row = |more: &str, cells: String| format!("<table:table-row {more}>{cells}</table:table-row>");
        let span = r#"<table:table-cell office:value-type="string"><text:p><text:span text:style-name="gone">Cyd</text:span></text:p></table:table-cell>"#;
        let rows = [
            r#"<style:style style:name="gone"><style:text-properties style:text-line-through-style="solid"/></style:style>"#
                .to_owned(),
            row("", number(17, "00017", "") + &number(1_234, "1.234", "")),
            row(r#"table:number-rows-repeated="2""#, "<table:table-cell/>".to_owned()),
            row(r#"table:visibility="filter""#, number(18, "00018", "")),
            row("", number(19, "19", r#"table:style-name="gone""#) + span),
            row(r#"table:visibility="collapse""#, number(20, "M-20", "")),
        ];
        let sheets = Sheet::read_all(&ods_of(&rows.concat()), None).unwrap();
        assert_eq!(seen(&sheets[0]), ["00017 1234", "(00018)", "~19 ~Cyd", "(M-20)"]);
    }

    /// Written by the Python library xlwt.
    #[test]
    fn an_xls_file_is_read_as_displayed() {
        let sheets = Sheet::read_all(include_bytes!("../../tests/workbooks/formatted.xls"), None).unwrap();
        assert_eq!(seen(&sheets[0])[1..], ["00017 01067 Ann 12.5%", "(00018 01067 Ben 12.5%)", "00019 01067 ~Cyd 12.5%"]);
        assert_eq!((sheets[1].name.as_str(), seen(&sheets[1])), ("Jüngere", vec!["(00007)".to_owned()]));
        let of_libre_office = Sheet::read_all(include_bytes!("../../tests/workbooks/members.xls"), None).unwrap();
        let facts: Vec<_> = of_libre_office.iter().map(|sheet| (sheet.is_hidden, sheet.is_formatting_lost)).collect();
        assert_eq!(facts, [(false, false), (true, false)]);
    }

    #[test]
    fn the_tables_of_ballots_ignore_formatting() {
        let (_, table) = Table::sheets(&formatted_xlsx()).unwrap().remove(0);
        assert_eq!(seen(&Sheet { table, ..Sheet::default() }), ["17 Ann", "18", "19 Cyd oldnew", "20"]);
    }

    #[test]
    fn every_sheet_with_content_is_read() {
        let sheets = Sheet::read_all(&xlsx(&[&[&[Value::Text("a")]], &[], &[&[Value::Text("b")]]]), None).unwrap();
        assert_eq!(sheets.iter().map(|sheet| sheet.name.as_str()).collect::<Vec<_>>(), ["Sheet1", "Sheet3"]);
    }

    #[test]
    fn mac_roman_is_recognised() {
        let table = read(b"J\x9arg M\x9fller\rRen\x8e B\x8ar\r");
        assert_eq!(
            (rows(&table), table.assumed_encoding()),
            (vec![(1, vec!["Jörg Müller"]), (2, vec!["René Bär"])], Some("macintosh"))
        );
    }
}

/// Arbitrary cells.
fn cell() -> impl Strategy<Value = String> {
    prop_oneof![Just(String::new()), "[a-zäß@,;\t\" \n]{0,12}", "[ -~]{1,8}"]
}

proptest! {
    #[test]
    fn what_a_csv_writer_wrote_is_read_again(cells in proptest::collection::vec(proptest::collection::vec(cell(), 3), 2..8), separator in 0usize..3) {
        // A first row of plain words, like headings, reveals the separator.
        let separator = b",;\t"[separator];
        let mut writer = csv::WriterBuilder::new().delimiter(separator).quote_style(csv::QuoteStyle::Always).from_writer(Vec::new());
        writer.write_record(["one", "two", "three"]).unwrap();
        cells.iter().for_each(|row| writer.write_record(row).unwrap());
        let table = Table::read(&writer.into_inner().unwrap(), None).unwrap();
        let mut expected = Vec::new();
        let mut line = 2;
        for row in &cells {
            let mut trimmed: Vec<&str> = row.iter().map(|cell| cell.trim()).collect();
            while trimmed.last().is_some_and(|cell| cell.is_empty()) {
                trimmed.pop();
            }
            if !trimmed.is_empty() {
                expected.push((line, trimmed));
            }
            line += 1 + row.iter().map(|cell| cell.matches('\n').count() as u64).sum::<u64>();
        }
        prop_assert_eq!(&rows(&table)[1..], expected.as_slice());
    }

    #[test]
    fn no_bytes_make_it_panic(bytes in proptest::collection::vec(any::<u8>(), 0..200)) {
        let _ = Table::read(&bytes, None);
    }
}

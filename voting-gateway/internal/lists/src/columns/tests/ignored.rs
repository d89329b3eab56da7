//! What an import says that it has not used.

use voting_api::{Ignored, ListChoices, MemberDetails, RowFilter};
use voting_core::testing::workbooks::{Value, xlsx};

use super::reading;
use crate::columns::{ParseOptions, read_members};
use crate::list::parse;

fn rows(ignored: &Ignored) -> Vec<(u64, &str, &str)> {
    ignored.rows.iter().map(|row| (row.row, row.reason.as_str(), row.text.as_str())).collect()
}

fn columns(ignored: &Ignored) -> Vec<(&str, &str)> {
    ignored.columns.iter().map(|column| (column.name.as_str(), column.reason.as_str())).collect()
}

#[test]
fn rows_have_the_numbers_that_a_spreadsheet_shows() {
    let text = "Members 2030\n\nNumber,Name,Address\n1,Ann Lee,\"1 High Street\nLeeds\"\n2,Ben Ott,\n\n5,,\n3,Cy Fox,\nTotal,,\n";
    let list = reading(text);
    let ignored = list.ignored().unwrap();
    assert_eq!(rows(&ignored), [(1, "above_headings", "Members 2030"), (7, "vacant", "5"), (9, "total", "Total")]);
    let late = list.ignored_when_adding(&["1", "3"].into(), &[]).unwrap();
    assert_eq!((late.row_count, rows(&late)[3]), (4, (5, "already_on_roll", "Ben Ott")));
    assert_eq!(reading("Number,Name\n1,Ann Lee\n").ignored(), None);
}

#[test]
fn a_first_row_that_is_no_known_heading_is_named() {
    for text in ["Ann\nb@example.org\nc@example.org", "Ann,\nBen,b@example.org\nCem,c@example.org"] {
        let list = reading(text);
        assert_eq!(rows(&list.ignored().unwrap()), [(1, "headings", "Ann")]);
        assert!(list.findings().any(|found| found.code == "unknown_headings" && found.is_warning && found.value == "Ann"));
    }
    assert_eq!(reading("Email\nb@example.org").ignored(), None);
}

#[test]
fn columns_have_their_reasons_unless_they_make_groups() {
    let text = "#,Name,Email,Weight (kg),Team,,IBAN\n1,Ann,ann@example.org,61,A,,x\n2,Ben,ben@example.org,80,B,,y\n";
    let filters = vec![RowFilter { column: "team".to_owned(), values: vec!["A".to_owned()], keep: true }];
    let options = ParseOptions::new(None, ListChoices { filters, ..ListChoices::default() }, None).unwrap();
    let list = parse(text.as_bytes(), &options).unwrap();
    let ignored = list.ignored().unwrap();
    assert_eq!(
        columns(&ignored),
        [("#", "row_numbers"), ("Weight (kg)", "overruled"), ("Team", "filter"), ("IBAN", "unrecognised")]
    );
    assert_eq!(rows(&ignored), [(3, "filtered", "Ben")]);
    assert_eq!(list.ignored_beside(&["TEAM".to_owned()]).unwrap().column_count, 3);

    let typed = read_members(&[MemberDetails::named("Ann").with_number("1").in_group("Team", "A")]);
    assert_eq!(columns(&typed.ignored().unwrap()), [("Team", "groups")]);
    assert_eq!(typed.ignored_beside(&["Team".to_owned()]), None);
}

#[test]
fn other_sheets_are_named_and_many_rows_are_counted() {
    let (head, ann) = ([Value::Text("Email")], [Value::Text("ann@example.org")]);
    let sheet: [&[Value<'_>]; 2] = [&head, &ann];
    assert_eq!(reading(xlsx(&[&sheet, &sheet])).ignored().unwrap().sheets, ["Sheet2"]);

    let unused: Vec<String> = (10..1_510).map(|number: u32| number.to_string()).collect();
    let ignored = reading(format!("Member no,Name\n1,Ann\n2,Ben\n{},\n", unused.join(",\n"))).ignored().unwrap();
    assert_eq!((ignored.row_count, ignored.rows.len()), (1_500, 1_000));
}

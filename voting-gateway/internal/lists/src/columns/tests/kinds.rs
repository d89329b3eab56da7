//! One test for each way in which a list can give the wrong roll.

use voting_api::{CellCorrection, CellValue, ColumnChoice, ListChoices, ListReading, RowFilter, RowMatch, RowWindow};
use voting_core::testing::workbooks::{Value, ods_of, xlsx};

use super::{reading, voters};
use crate::columns::{ParseOptions, ParsedList};
use crate::list::parse;

fn with(file: impl AsRef<[u8]>, choices: ListChoices) -> ParsedList {
    parse(file.as_ref(), &ParseOptions::new(None, choices, "2030-06-15T08:00:00Z".parse().ok()).unwrap()).unwrap()
}

fn view(list: &ParsedList) -> ListReading {
    list.reading(Some(&RowWindow::default())).unwrap()
}

fn warnings(list: &ParsedList) -> Vec<String> {
    list.findings().filter(|finding| finding.is_warning).map(|finding| finding.code).collect()
}

/// Checks that the file gives these voters, with neither problems nor warnings.
#[track_caller]
fn gives(file: impl AsRef<[u8]>, expected: &[&str]) {
    let (list, text) = (with(&file, ListChoices::default()), String::from_utf8_lossy(file.as_ref()));
    assert_eq!((list.issues.as_slice(), warnings(&list)), (&[][..], vec![]), "{text}");
    assert_eq!(voters(&list), expected, "{text}");
}

/// Checks that the file has this warning, whose message has `words`. Returns the voters after its remedy.
#[track_caller]
fn warns(file: impl AsRef<[u8]>, code: &str, words: &str) -> Vec<String> {
    let (list, text) = (with(&file, ListChoices::default()), String::from_utf8_lossy(file.as_ref()));
    let Some(finding) = list.findings().find(|finding| finding.code == code) else { panic!("only {:?}: {text}", warnings(&list)) };
    assert!(finding.is_warning && finding.message.contains(words), "{}", finding.message);
    let Some(remedy) = finding.remedy else { return voters(&list) };
    let settled = with(&file, remedy);
    assert!(settled.issues.is_empty() && !warnings(&settled).contains(&finding.code), "{:?}: {text}", settled.issues);
    voters(&settled)
}

/// A workbook whose sheets are given as text with commas.
fn workbook(sheets: &[&str]) -> Vec<u8> {
    let cells: Vec<Vec<Vec<Value<'_>>>> =
        sheets.iter().map(|sheet| sheet.lines().map(|line| line.split(',').map(Value::Text).collect()).collect()).collect();
    let rows: Vec<Vec<&[Value<'_>]>> = cells.iter().map(|sheet| sheet.iter().map(Vec::as_slice).collect()).collect();
    xlsx(&rows.iter().map(Vec::as_slice).collect::<Vec<_>>())
}

/// A workbook in which a line that begins with `(` is hidden, and a cell that begins with `~` is struck through.
fn formatted(text: &str) -> Vec<u8> {
    let cell = |cell: &str| {
        let (style, cell) = cell.strip_prefix('~').map_or(("", cell), |cell| ("gone", cell));
        format!(
            r#"<table:table-cell office:value-type="string" table:style-name="{style}"><text:p>{cell}</text:p></table:table-cell>"#
        )
    };
    let row = |line: &str| {
        let (visibility, line) = line.strip_prefix('(').map_or(("visible", line), |line| ("filter", line));
        format!(
            r#"<table:table-row table:visibility="{visibility}">{}</table:table-row>"#,
            line.split(',').map(cell).collect::<String>()
        )
    };
    let style = r#"<style:style style:name="gone"><style:text-properties style:text-line-through-style="solid"/></style:style>"#;
    ods_of(&format!("{style}{}", text.lines().map(row).collect::<String>()))
}

fn row(column: &str, value: &str) -> RowMatch {
    RowMatch { cells: vec![CellValue { column: column.to_owned(), value: value.to_owned() }], occurrence: None }
}

const BOTH: [&str; 2] = ["1|Ann Lee", "2|Bo Kim"];

#[test]
fn clean_lists_raise_no_alarm() {
    for columns in [
        ["Status", "active", "Active"],
        ["Status since", "May", "June"],
        ["Group", "Tennis", "Judo"],
        ["Remarks", "wife died in May", "former treasurer"],
        ["Austritt", "31.12.9999", "0000-00-00"],
        ["Leaving date", "2031-12-31", "NULL"],
        ["Membership expires", "12/31/2030", "2030"],
        ["Newsletter status", "cancelled", "subscribed"],
        ["Gift Aid eligible", "no", "yes"],
        ["Left handed", "yes", "no"],
        ["Stimmberechtigt", "ja", "Ja"],
        ["Deceased", "0", "0"],
        ["Fee", "120", "60"],
        ["Joined", "2001-01-01", "2019-05-01"],
        ["Share class", "1", "2"],
        ["Role", "Past President", "Member"],
    ] {
        let [heading, ann, bo] = columns;
        gives(format!("Member no;Name;{heading}\n1;Ann Lee;{ann}\n2;Bo Kim;{bo}\n"), &BOTH);
    }
    gives("Member no,Name\n1,Kim Sum\n2,Total Garden Care\n3,Al Page\n", &["1|Kim Sum", "2|Total Garden Care", "3|Al Page"]);
    let family: String = (1..=5).map(|number| format!("{number},Child{number} Lee,lee@example.org\n")).collect();
    assert_eq!(warnings(&reading(format!("Member no,Name,Email\n{family}6,Bo Kim,lee@example.org\n"))), [""; 0]);
    let father_and_son = "Member no,Name,Email,Born\n1,Bo Kim,kim@example.org,1960-01-01\n2,Bo Kim,kim@example.org,1990-01-01\n";
    assert_eq!(warnings(&reading(father_and_son)), [""; 0]);
}

#[test]
fn hidden_rows_are_left_out_and_named() {
    let file = formatted("Member no,Name\n1,Ann Lee\n(2,Bo Kim");
    assert_eq!(voters(&reading(&file)), ["1|Ann Lee"]);
    assert_eq!(warns(&file, "hidden_rows", "Bo Kim"), BOTH);
}

#[test]
fn struck_rows_are_left_out_and_named() {
    for bo in ["~2,~Bo Kim,~", "2,~Bo Kim,"] {
        let file = formatted(&format!("Member no,Name,Email\n1,Ann Lee\n{bo}"));
        assert_eq!(voters(&reading(&file)), ["1|Ann Lee"]);
        assert_eq!(warns(&file, "struck_rows", "Bo Kim"), BOTH);
    }
    warns(formatted("Member no,Name,Email\n1,Ann Lee,\n2,Bo Kim,~bo@example.org"), "struck_cells", "Bo Kim");
}

#[test]
fn other_sheets_are_named_and_can_be_joined() {
    let file = workbook(&["Member no,Name\n1,Ann Lee", "Youth 2030\nVorname,Name,Mitglieds-Nr.\nBo,Kim,2", "Remember the fees"]);
    assert_eq!(warns(&file, "sheets_unread", "Sheet2"), BOTH);
    assert!(reading(&file).findings().any(|finding| finding.code == "sheets_ignored" && finding.value == "Sheet3"));
    let twice = workbook(&["Member no,Name\n1,Ann Lee", "Member no,Name\n1,Bo Kim"]);
    let both = with(twice, ListChoices { sheets: vec!["sheet1".to_owned(), "2".to_owned()], ..ListChoices::default() });
    assert!(both.issues[0].to_string().starts_with("in the sheet `Sheet2`, `1` appears twice, first in line 2 (Sheet1)"));
}

#[test]
fn a_cover_sheet_is_passed_over() {
    gives(
        workbook(&["Our club\nQuestions to,office@example.org\nMembers,2\nPrinted,today", "Member no,Name\n1,Ann Lee\n2,Bo Kim"]),
        &BOTH,
    );
}

#[test]
fn totals_and_subheadings_are_no_voters() {
    for [above, between, below] in [
        ["", "", "Total;2"],
        ["", "", "2;Total members"],
        ["", "", "2;"],
        ["", "", "470;;Summe:"],
        ["", "", "2 members"],
        ["", "", ";Gesamt;2"],
        ["", "", "Printed on 1 May 2030"],
        ["Abteilung Tennis", "Abteilung Judo", ""],
        ["Juniors", "Seniors;12 members", "Totaal"],
        [";Section A", ";;Tennis", ""],
        ["", "1;;Tennis Total", "1;;Judo Total"],
        ["", "MEMBER NO;NAME;TEAM", ""],
    ] {
        gives(format!("Member no;Name;Team\n{above}\n1;Ann Lee;A\n{between}\n2;Bo Kim;B\n{below}\n"), &BOTH);
    }
    gives("Email,Shares\nann@example.org,5\nbo@example.org,2\n,7\n", &["ann@example.org||5", "bo@example.org||2"]);
    assert_eq!(warns("Member no,Name\n1,Ann Lee\n2,Bo Kim\n470,\n", "vacant_rows", "470").len(), 3);
    let named = reading("Member no;Name\nTennis\n1;Ann Lee\nTotal;1\n");
    assert_eq!(
        named.findings().filter(|finding| finding.count > 0).map(|finding| finding.other).take(2).collect::<Vec<_>>(),
        ["Total 1", "Tennis"]
    );
}

#[test]
fn those_who_have_left_or_died_are_named() {
    for [heading, stays, gone] in [
        ["Austritt", "", "31.12.2019"],
        ["Sterbetag", "", "04.05.2021"],
        ["Date left", "2031-01-01", "3/4/2021"],
        ["Resignation date", "", "Dec 31, 2019"],
        ["Is Deceased", "0", "1"],
        ["Date de décès", "", "2021"],
        ["Membership expires", "2031-01-01", "2030-06-14"],
        ["Status", "Active", "Lapsed"],
        ["Mitgliedsstatus", "aktiv", "ehemaliges Mitglied"],
        ["Notes", "pays cash", "resigned in May"],
    ] {
        let file = format!("Member no;Name;{heading}\n1;Ann Lee;{stays}\n3;Cy Fox;{gone}\n2;Bo Kim;{stays}\n");
        assert_eq!(warns(file, "former_members", heading), BOTH);
    }
    assert_eq!(warns("Member no,Name\n1,Ann Lee\n2,Bo Kim\n3,Cy Fox †\n", "former_members", "Cy Fox"), BOTH);
    assert_eq!(warns("Member no,Name\n1,Ann Lee\n2,Bo Kim\nFormer members\n3,Cy Fox\n", "former_section", "Cy Fox"), BOTH);
}

#[test]
fn those_who_may_not_vote_are_named() {
    for [heading, may, may_not] in [
        ["Stimmberechtigt", "ja", "nein"],
        ["Eligible to vote?", "TRUE", "FALSE"],
        ["Wahlrecht", "x", ""],
        ["Voting rights", "Y", "N"],
        ["Droit de vote", "oui", "non"],
        ["Non-voting", "", "x"],
        ["Membership type", "Full", "Non-voting member"],
    ] {
        let file = format!("Member no;Name;{heading}\n1;Ann Lee;{may}\n3;Cy Fox;{may_not}\n2;Bo Kim;{may}\n");
        assert_eq!(warns(file, "not_entitled", heading), BOTH);
    }
}

/// The answer that some values of `Status` may vote, and others may not.
fn answering(may: &[&str], may_not: &[&str]) -> ListChoices {
    let filter = |values: &[&str], keep| RowFilter {
        column: "Status".to_owned(),
        values: values.iter().map(|value| (*value).to_owned()).collect(),
        keep,
    };
    ListChoices { filters: vec![filter(may, true), filter(may_not, false)], ..ListChoices::default() }
}

fn message(list: &ParsedList, code: &str) -> String {
    list.findings().find(|finding| finding.code == code).map(|finding| finding.message).unwrap_or_default()
}

#[test]
fn every_status_is_asked_about_once() {
    let file = "Member no;Name;Status\n1;Ann Lee;Resident\n2;Bo Kim;resident\n3;Cy Fox;Decanted\n4;Di Ng;\nTotal;4\n";
    let asked = "may vote: `Resident` (2), empty (1), `Decanted` (1); until then, they get a vote";
    assert!(message(&reading(file), "statuses_unanswered").ends_with(asked));
    let counted = reading(file).reading(None).unwrap().columns.remove(2).values;
    assert_eq!(counted.iter().map(|count| count.rows).collect::<Vec<_>>(), [2, 1, 1]);

    let answer = answering(&["resident", "Suspended"], &["Decanted", ""]);
    let answered = with(file, answer.clone());
    assert_eq!((voters(&answered), warnings(&answered)), (BOTH.map(String::from).into(), vec![]));
    assert!(message(&answered, "statuses_answered").ends_with("may vote: `Resident` (2); may not: empty (1), `Decanted` (1)"));
    assert_eq!(view(&answered).choices, answer, "the answer for a value that is absent stays");

    let next = with("Member no;Name;Status\n1;Ann Lee;Resident\n2;Bo Kim;Suspended\n5;Ed Ray;Lodger\n", answer);
    assert_eq!((voters(&next), warnings(&next)), (BOTH.map(String::from).into(), vec!["statuses_unanswered".to_owned()]));
    assert!(message(&next, "statuses_unanswered").ends_with("may vote: `Lodger` (1); until then, they are left out"));
}

#[test]
fn leaving_out_the_known_statuses_does_not_settle_the_others() {
    let file = "Member no;Name;Status\n1;Ann Lee;Current\n2;Bo Kim;Decanted\n3;Cy Fox;Applicant\n";
    let remedy = reading(file).findings().find_map(|finding| finding.remedy).unwrap();
    assert!(message(&with(file, remedy), "statuses_unanswered").contains("`Current` (1), `Decanted` (1);"));
    for [heading, ann, bo] in [["Membership", "Current", "Decanted"], ["Type", "Full", "Moved out"], ["May vote", "yes", "ask Jo"]]
    {
        let list = reading(format!("Member no;Name;{heading}\n1;Ann Lee;{ann}\n2;Bo Kim;{bo}\n"));
        assert!(message(&list, "statuses_unanswered").contains(bo), "{heading}");
    }
}

#[test]
fn serial_numbers_are_no_weights() {
    let file = |heading: &str, [ann, bo, cy]: [u32; 3]| {
        reading(format!("Member no;Name;{heading}\n1;Ann Lee;{ann}\n2;Bo Kim;{bo}\n3;Cy Fox;{cy}\n"))
    };
    let is_weighted = |list: &ParsedList| list.list.voters[0].weight.is_some();
    for (heading, numbers) in [
        ("Share cert", [101, 102, 103]),
        ("Share cert", [7, 230, 41]),
        ("Aktien-Nr.", [7, 230, 41]),
        ("Holding", [101, 102, 103]),
        ("Shares", [103, 101, 102]),
    ] {
        let list = file(heading, numbers);
        assert_eq!((is_weighted(&list), warnings(&list)), (false, vec![]), "{heading}");
    }
    assert!(message(&file("Shares", [101, 102, 103]), "weights_serial").contains("101, 102, 103"));
    assert_eq!(warnings(&file("Votes", [101, 102, 103])), ["weights_doubtful"]);
    assert!(is_weighted(&file("Shares", [1, 2, 3])) && is_weighted(&file("Shares", [100, 101, 250])));
}

#[test]
fn a_list_from_ms_dos_is_read_or_its_encoding_is_asked_for() {
    gives(b"Mitglieds-Nr.;Name;Stra\xe1e\r\n1;J\x94rg M\x81ller;\r\n", &["1|Jörg Müller"]);
    let unclear = b"Member no;Name\r\n1;Ann Wei\xe1\r\n";
    let offered: Vec<_> = reading(unclear).findings().filter(|finding| finding.code == "encoding_ambiguous").collect();
    assert_eq!(offered.iter().map(|finding| finding.value.as_str()).collect::<Vec<_>>(), ["Weiá", "Weiß"]);
    let settled = with(unclear, offered[1].remedy.clone().unwrap());
    assert_eq!((voters(&settled), warnings(&settled)), (vec!["1|Ann Weiß".to_owned()], vec![]));
}

#[test]
fn one_person_twice_is_named() {
    for again in ["31;Ann Lee;ann@example.org", "31;LEE, Dr Ann;ann@example.com", "001;A. Lee;"] {
        let file = format!("Member no;Name;Email\n1;Ann Lee;ann@example.org\n2;Bo Kim;\n{again}\n");
        assert_eq!(warns(file, "same_person", "(1 + "), ["1|Ann Lee||ann@example.org", "2|Bo Kim"]);
    }
    assert_eq!(warns("Member no,Name\n1,Ann Lee\n2,Bo Kim\n1,Ann Lee\n", "repeated_rows", "Ann Lee"), BOTH);
}

#[test]
fn a_placeholder_address_is_named() {
    let file = "Member no,Name,Email\n1,Ann Lee,office@example.org\n2,Bo Kim,Office@example.org\n";
    assert_eq!(warns(file, "shared_address", "office@example.org"), BOTH);
    let file = "Member no,Name,Email\n1,Ann Lee,pat@example.org\n2,Bo Kim,pat@example.org\n3,Cy Fox,pat@example.org\n";
    warns(file, "shared_address", "3 voters");
}

#[test]
fn weights_are_neither_lost_nor_invented() {
    let weighted = ["1|Ann Lee|57", "2|Bo Kim|81"];
    let file = |heading: &str, unit: &str| format!("Member no;Name;{heading}\n1;Ann Lee;57{unit}\n2;Bo Kim;81{unit}\n");
    for (heading, unit) in [
        ("Number of shares", ""),
        ("Anzahl Aktien", ""),
        ("Nombre de voix", ""),
        ("Shares", " shares"),
        ("Share", ""),
        ("Anteil", "%"),
    ] {
        gives(file(heading, unit), &weighted);
    }
    assert_eq!(warns(file("Units owned", ""), "weights_unread", "Units owned"), weighted);
    assert_eq!(voters(&reading(file("Weight (kg)", ""))), BOTH);
    assert_eq!(warns(file("Weight (kg)", ""), "weights_not_votes", "kg"), weighted);
    assert_eq!(warns(file("Gewicht", ""), "weights_doubtful", "Gewicht"), BOTH);
    assert_eq!(warns("Member no,Name,Shares\n1,Ann Lee,500\n2,Bo Kim,\n", "weights_missing", "Bo Kim"), ["1|Ann Lee|500"]);
    assert_eq!(
        warns("ann@example.org,,35\nbo@example.org,,3\n", "weights_unread", "weights"),
        ["ann@example.org||35", "bo@example.org||3"]
    );
    gives("1,Ann Lee,ann@example.org\n2,Bo Kim,bo@example.org\n", &["ann@example.org|Ann Lee", "bo@example.org|Bo Kim"]);
}

#[test]
fn weights_that_do_not_fit_the_others_get_a_warning() {
    warns("Member no,Name,Weight\n11,Ann Lee,25%\n14,Bo Kim,0.25\n19,Cy Fox,50%\n", "weights_mixed", "25%, 0.25");
    let file = "Member no,Name,Shares\n1A,Ann Lee,100\n1B,Bo Kim,200\n2A,Cy Fox,900\nAll,Whole building,1200\n";
    assert_eq!(warns(file, "weights_sum", "Whole building").len(), 3);
    assert!(warnings(&reading(file.replace("1200", "1100"))).is_empty());
}

#[test]
fn names_are_found() {
    gives(
        "password,alee,ann@example.org,Ann Lee\npassword,bkim,bo@example.org,Bo Kim\n",
        &["ann@example.org|Ann Lee", "bo@example.org|Bo Kim"],
    );
    for firm in ["Display Name", "Company"] {
        gives(
            format!("Member no,{firm},First Name,Last Name\n1,\"Lee, A.\",Ann,Lee\n2,Mill Bakery,,\n"),
            &["1|Ann Lee", "2|Mill Bakery"],
        );
    }
    for headings in ["N° adhérent;Prénom;Nom", "Nº de socio;Nombre;Apellidos", "Lidnummer;Voornaam;Achternaam"] {
        gives(format!("{headings}\n1;Ann;Lee\n2;Bo;Kim\n"), &BOTH);
    }
    warns("Member no,Name\n1,JÃ¶rg\n", "garbled", "encoding");
}

#[test]
fn leftovers_of_programs_are_no_data() {
    gives("Member no;Name;Email\n1.0;Ann Lee;NULL\n\"=\"\"2\"\"\";Bo Kim;nan\n", &BOTH);
    gives("Member no;Name;Email\n1;Ann Lee;0\n2;Bo Kim;0\n", &BOTH);
    gives("Member no;Name\n1.0;Ann Lee\n1.1;Bo Lee\n", &["1.0|Ann Lee", "1.1|Bo Lee"]);
    for failed in ["#N/A;Ann Lee", "1;#REF!", "#NV;Ann Lee", "1;#¡VALOR!"] {
        let list = reading(format!("Member no;Name\n{failed}\n2;Bo Kim\n"));
        assert_eq!(
            list.issues.iter().map(|issue| (issue.line, issue.kind.code())).collect::<Vec<_>>(),
            [(2, "formula_error")],
            "{failed}"
        );
    }
}

#[test]
fn postal_addresses_are_complete() {
    let postal = |file: &str| reading(file).list.voters[0].postal.clone().unwrap();
    let american = "Member no,Address 1,Address 2,City,State,Zip\n1,5 Mill Lane,Apt 4,Exton,PA,19341.0\n";
    assert_eq!(postal(american), "5 Mill Lane\nApt 4\nExton PA 19341");
    assert_eq!(postal("Mitgl.-Nr.;Straße;Adresszusatz;PLZ;Ort\n1;Weg 1;c/o Kim;01067;Dresden\n"), "c/o Kim\nWeg 1\n01067 Dresden");
    warns("Member no;PLZ;Ort\n1;1067;Dresden\n2;10115;Berlin\n", "postal_code_short", "1067 Dresden");
}

#[test]
fn ordinary_exports_are_accepted() {
    let google =
        "First Name,Last Name,E-mail 1 - Value,E-mail 2 - Value\nAnn,Lee,ann@example.org,a@example.com\nBo,Kim,,bo@example.org\n";
    gives(google, &["ann@example.org|Ann Lee", "bo@example.org|Bo Kim"]);
    gives("Exported by office@example.org\nName,Email,Votes\nAnn Lee,ann@example.org,5\n", &["ann@example.org|Ann Lee|5"]);
    for headings in ["Contact ID,Name", "Mem. No.,Name", "Member #,Name"] {
        gives(format!("{headings}\n1,Ann Lee\n2,Bo Kim\n"), &BOTH);
    }
    gives("ID,Member no,Name\n7,1,Ann Lee\n8,2,Bo Kim\n", &BOTH);
    let languages =
        reading("Member no,Sprache\n1,D\n2,English (UK)\n3,Suomi\n").list.voters.into_iter().map(|voter| voter.language);
    assert_eq!(languages.collect::<Vec<_>>(), [Some("de".to_owned()), Some("en".to_owned()), None]);
}

#[test]
fn a_column_of_numbers_is_suggested() {
    let file = "Row,Phone,Card,Name,Email\n1,555 01,K7,Ann Lee,lee@example.org\n2,555 02,K9,Bo Lee,lee@example.org\n";
    assert_eq!(warns(file, "number_column", "Card"), ["K7|Ann Lee||lee@example.org", "K9|Bo Lee||lee@example.org"]);
}

#[test]
fn choices_name_content_and_fit_the_next_file() {
    let choices = ListChoices {
        columns: vec![ColumnChoice { column: "card".to_owned(), field: "number".to_owned() }],
        filters: vec![RowFilter { column: "Team".to_owned(), values: vec!["a".to_owned()], keep: true }],
        skip: vec![row("Card", "4")],
        corrections: vec![CellCorrection {
            row: row("Card", "2"),
            column: "Name".to_owned(),
            old: Some("Bo Kmi".to_owned()),
            value: "Bo Kim".to_owned(),
        }],
        ..ListChoices::default()
    };
    let list = with("Card,Name,Team\n1,Ann Lee,A\n2,Bo Kmi,A\n3,Cy Fox,B\n4,Di Ng,A\n", choices.clone());
    assert_eq!((voters(&list), view(&list).choices), (BOTH.map(String::from).into(), choices.clone()));
    assert_eq!(list.cells(1).collect::<Vec<_>>(), [("Card", "2"), ("Name", "Bo Kim"), ("Team", "A")]);

    let next = with("Team,Name,Card\nA,Di Ng,4\nA,Bo Park,2\nA,Ed Ray,5\n", choices.clone());
    assert_eq!(
        (voters(&next), warnings(&next)),
        (vec!["2|Bo Park".to_owned(), "5|Ed Ray".to_owned()], vec!["choices_unused".to_owned()])
    );
    assert_eq!(view(&next).choices.corrections, []);

    let renamed = with("Card,Name,Squad\n1,Ann Lee,A\n", choices);
    assert_eq!(renamed.issues[0].to_string(), "no column is called `Team`; the list has `Card`, `Name`, `Squad`");
}

#[test]
fn a_filter_spares_a_sheet_without_its_column() {
    let file = workbook(&["Member no,Name,Status\n1,Ann Lee,in\n3,Cy Fox,out", "Member no,Name\n2,Bo Kim"]);
    let filters = vec![RowFilter { column: "Status".to_owned(), values: vec!["in".to_owned()], keep: true }];
    assert_eq!(
        voters(&with(file, ListChoices { sheets: vec!["1".to_owned(), "2".to_owned()], filters, ..ListChoices::default() })),
        BOTH
    );
}

#[test]
fn a_window_shows_problems_first_and_tells_equal_rows_apart() {
    let file = "Email,Shares\nann@example.org,\nbo@example.org,2\nbo@example.org,2\ncy@example.org,3\n";
    let lines =
        |window: RowWindow| reading(file).reading(Some(&window)).unwrap().rows.iter().map(|row| row.line).collect::<Vec<_>>();
    assert_eq!(lines(RowWindow { show: Some("attention".to_owned()), ..RowWindow::default() }), [4, 2]);
    assert_eq!(lines(RowWindow { search: Some("BO".to_owned()), offset: Some(1), limit: Some(5), show: None }), [4]);
    let skip = vec![view(&reading(file)).rows[2].key.clone()];
    let skipped = view(&with(file, ListChoices { skip, ..ListChoices::default() }));
    assert_eq!(skipped.rows.iter().map(|row| row.left_out.as_deref()).collect::<Vec<_>>(), [None, None, Some("skipped"), None]);
}

proptest::proptest! {
    #[test]
    fn every_row_is_accounted_for(
        rows in proptest::collection::vec(
            proptest::collection::vec("(|1|2|01|2\\.0|Total|Ann Lee|Tennis|nein|†|#NV|a@b\\.de|office@b\\.de|Name|ID|Votes|Austritt|Status)", 1..5),
            1..8,
        )
    ) {
        crate::fuzz::roll_file(rows.iter().map(|row| row.join(";") + "\n").collect::<String>().as_bytes());
    }
}

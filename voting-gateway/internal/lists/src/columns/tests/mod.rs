mod ignored;
mod kinds;

use voting_api::ListChoices;
use voting_core::testing::workbooks::{Value, ods, xlsx};

use super::*;
use crate::issue::{Issue, Kind};
use crate::list::parse;

fn reading(bytes: impl AsRef<[u8]>) -> ParsedList {
    parse(bytes.as_ref(), &ParseOptions::default()).unwrap()
}

/// Each voter as `label|name|weight|address`.
fn voters(reading: &ParsedList) -> Vec<String> {
    let shown = |weight: Option<Weight>| weight.map(|weight| weight.to_string()).unwrap_or_default();
    let text = |text: &Option<String>| text.clone().unwrap_or_default();
    let voter = |voter: &crate::ListedVoter| {
        format!("{}|{}|{}|{}", voter.label, text(&voter.name), shown(voter.weight), text(&voter.email))
            .trim_end_matches('|')
            .to_owned()
    };
    reading.list.voters.iter().map(voter).collect()
}

fn fields(reading: &ParsedList) -> Vec<&'static str> {
    reading.columns().iter().map(|column| column.field.map_or("-", Field::name)).collect()
}

fn problems(text: &str) -> Vec<(u64, &'static str)> {
    reading(text).issues.iter().map(|issue| (issue.line, issue.kind.code())).collect()
}

#[test]
fn lists_are_read_as_people_have_them() {
    let ann = "ann@example.com|Ann";
    let german = vec!["ann@example.com|Ann Müller", "ben@example.com|Ben Öz"];
    let cases: [(&str, &[u8], Vec<&str>); 13] = [
        (
            "weights with a comma",
            include_bytes!("../../../tests/rolls/decimal-comma-weights.csv"),
            vec!["ann@example.com|Ann|12.5"],
        ),
        (
            "weights with a point",
            include_bytes!("../../../tests/rolls/decimal-weights.csv"),
            vec!["ann@example.com|Ann|12.5", "ben@example.com|Ben|0.25"],
        ),
        ("semicolons and a mark", include_bytes!("../../../tests/rolls/excel-semicolon-bom.csv"), german.clone()),
        ("UTF-16 with tabs", include_bytes!("../../../tests/rolls/excel-unicode-text.txt"), german.clone()),
        ("Windows-1252", include_bytes!("../../../tests/rolls/excel-windows1252.csv"), german),
        ("another column", include_bytes!("../../../tests/rolls/extra-column.csv"), vec![ann]),
        (
            "names like formulas",
            include_bytes!("../../../tests/rolls/formula-name.csv"),
            vec!["ann@example.com|=1+1", "ben@example.com|-Ben-"],
        ),
        (
            "umlauts in addresses",
            include_bytes!("../../../tests/rolls/idn-address.csv"),
            vec!["ann@xn--mller-kva.example|Ann", "josé@example.com|José"],
        ),
        ("an address with a name", include_bytes!("../../../tests/rolls/mailbox-format.csv"), vec![ann]),
        ("other headings", include_bytes!("../../../tests/rolls/other-header.csv"), vec!["17|Ann Lee||ann@example.com"]),
        ("a title", include_bytes!("../../../tests/rolls/title-row.csv"), vec!["ann@example.com|Ann|1"]),
        ("empty rows", include_bytes!("../../../tests/rolls/trailing-empty-rows.csv"), vec![ann]),
        ("blanks", include_bytes!("../../../tests/rolls/trailing-spaces.csv"), vec![ann]),
    ];
    for (what, file, expected) in cases {
        let reading = reading(file);
        assert_eq!(
            (voters(&reading), reading.issues.as_slice()),
            (expected.iter().map(|voter| (*voter).to_owned()).collect(), &[][..]),
            "{what}"
        );
    }
    let twice = reading(include_bytes!("../../../tests/rolls/case-duplicates.csv"));
    assert_eq!(twice.issues[0], Issue::new(3, Kind::AddressTwice, "ann@example.com").with(2));
    assert_eq!(twice.issues.len(), 1);
}

#[test]
fn a_membership_list_tells_all_that_it_knows() {
    let text = "Mitglieder 2026;;;;;;;;;;\n;;;;;;;;;;\nMitglieds-Nr.;Anrede;Vorname;Name;E-Mail;Straße;Hausnr.;PLZ;Ort;Sprache;Stimmen\n\
                0017;Frau;Ann;Lee;familie@example.org;Weg;3 a;01067;Dresden;Deutsch;2\n0018;Herr;Ben;Lee;familie@example.org;;;;;;\n0019;;Cyd;Öz;-;;;;;en;1\n";
    for file in [text.to_owned(), text.replace(';', "\t"), text.replace(';', ",")] {
        let reading = reading(&file);
        assert_eq!(reading.issues, [], "{file}");
        assert_eq!(voters(&reading), ["0017|Ann Lee|2|familie@example.org", "0018|Ben Lee||familie@example.org", "0019|Cyd Öz|1"]);
        let ann = &reading.list.voters[0];
        assert_eq!((ann.postal.as_deref(), ann.language.as_deref()), (Some("Weg 3 a\n01067 Dresden"), Some("de")));
        assert_eq!(reading.headings(), Some(3));
        let expected = "number - first_name last_name email street house_number postal_code city language weight";
        assert_eq!(fields(&reading).join(" "), expected);
        assert_eq!(reading.columns()[1].samples, ["Frau", "Herr"]);
    }
}

#[test]
fn an_address_that_an_export_has_guarded_against_formulas_comes_back_as_it_was() {
    assert_eq!(voters(&reading("Member no,Name,Email\n17,Bo,'+bo@example.org\n")), ["17|Bo||+bo@example.org"]);
}

#[test]
fn workbooks_are_read_like_text() {
    let rows: [&[Value<'_>]; 3] = [
        &[Value::Text("Members")],
        &[Value::Text("Member no"), Value::Text("Mail"), Value::Text("Votes")],
        &[Value::Number(17.0), Value::Text("ann@example.org"), Value::Number(12.5)],
    ];
    for file in [xlsx(&[&rows]), ods(&rows)] {
        assert_eq!(voters(&reading(file)), ["17||12.5|ann@example.org"]);
    }
}

#[test]
fn without_headings_columns_are_known_by_what_is_in_them() {
    for (text, expected) in [
        ("ann@example.org\nben@example.org\n", "ann@example.org ben@example.org"),
        ("Ann Lee <ann@example.org>\nBen <ben@example.org>\n", "ann@example.org|Ann Lee ben@example.org|Ben"),
        ("Lee, Ann <ann@example.org>; Ben <ben@example.org>;", "ann@example.org|Lee, Ann ben@example.org|Ben"),
        ("Ann,ann@example.org\nBen,ben@example.org\n", "ann@example.org|Ann ben@example.org|Ben"),
        ("1;Ann;Lee;ann@example.org\n2;Ben;Öz;ben@example.org\n", "ann@example.org|Ann Lee ben@example.org|Ben Öz"),
        ("Kontakt;Telefon\nann@example.org;+49 30 1\nben@example.org;\n", "ann@example.org ben@example.org"),
        ("Address,Name\nann@example.org,Ann\n", "ann@example.org|Ann"),
        ("Name,Vorname,Mail\nAnn Lee,Ann,ann@example.org\n", "ann@example.org|Ann Lee"),
    ] {
        let reading = reading(text);
        assert_eq!((voters(&reading).join(" ").as_str(), reading.issues.as_slice()), (expected, &[][..]), "{text}");
    }
}

#[test]
fn whoever_brings_a_list_may_say_what_its_columns_mean() {
    let read = |text: &str, columns: &str| {
        parse(text.as_bytes(), &ParseOptions::new(Some(columns), ListChoices::default(), None).unwrap()).unwrap()
    };
    let reading = read("Kennwort;Wer;Privat\nA1;Ann;ann@example.org\nA2;Ben;\n", "number,name,email");
    assert_eq!((voters(&reading), reading.headings()), (vec!["A1|Ann||ann@example.org".to_owned(), "A2|Ben".to_owned()], Some(1)));
    let reading = read("Kennwort;Wer\nA1;Ann\n", "number,-");
    assert_eq!((voters(&reading), reading.headings()), (vec!["A1".to_owned()], Some(1)), "nobody has an address");
    assert_eq!(voters(&read("A1\nA2\n", "number")), ["A1", "A2"]);
    assert!(ParseOptions::new(Some("number,colour"), ListChoices::default(), None).is_err());
}

#[test]
fn a_column_headed_number_has_member_numbers_unless_the_list_says_otherwise() {
    let list = |heading: &str, [ann, ben]: [&str; 2]| {
        reading(format!("{heading},Name,Email\n{ann},Ann,ann@example.org\n{ben},Ben,ben@example.org\n"))
    };
    assert_eq!(voters(&list("Number", ["1", "2"])), ["1|Ann||ann@example.org", "2|Ben||ben@example.org"]);
    assert_eq!(fields(&list("Nummer", ["0017", "0042"])), ["number", "name", "email"]);
    for (heading, cells) in [("No", ["1", "2"]), ("Number", ["1", "1"]), ("Number", ["07700 900123", "+44 7700 900456"])] {
        assert_eq!(fields(&list(heading, cells)), ["-", "name", "email"], "{heading} {cells:?}");
    }
    assert_eq!(fields(&list("Number,Contact ID", ["1,17", "2,42"])), ["-", "number", "name", "email"]);
    assert_eq!(fields(&list("Street,Number", ["Elm Road,4", "Oak Lane,7"])), ["street", "-", "name", "email"]);
    assert!(!fields(&reading("Section,Number\nYouth,12\nSeniors,40\n")).contains(&"number"));
}

#[test]
fn a_column_headed_no_has_member_numbers_unless_it_counts_the_rows() {
    let first_field = |heading: &str, numbers: &[&str]| {
        let rows = numbers.iter().enumerate().map(|(at, number)| format!("{number},Ann,ann{at}@example.org"));
        fields(&reading(format!("{heading},Name,Email\n{}", rows.collect::<Vec<_>>().join("\n"))))[0]
    };
    for heading in ["no", "No.", "Nr", "Nr.", "#", "N°", "Nº", "Núm.", "numéro", "Número"] {
        assert_eq!(first_field(heading, &["1001", "1002", "1003"]), "number", "{heading}");
    }
    assert_eq!([first_field("No", &["1", "4", "17"]), first_field("No", &["M-1", "M-2"])], ["number"; 2]);
    let with_a_gap = ["1", "2", "3", "4", "5", "7", "8", "9", "10", "11"];
    for numbers in [&["3", "1", "2"][..], &["1.", "2."], &["2", "3"], &with_a_gap, &["17", "42", "17", "58"]] {
        assert_eq!(first_field("No", numbers), "-", "{numbers:?}");
    }
    assert_eq!(fields(&reading("No,Number,Name\n17,1,Ann\n42,2,Ben\n")), ["-", "number", "name"]);
    assert_eq!(fields(&reading("Email,No,Street\na@b.de,17,Elm Road\nc@b.de,42,Oak Lane\n")), ["email", "-", "street"]);
}

#[test]
fn every_problem_is_named_by_its_line() {
    let text = "email,name,weight\nnobody,,1\n,Sum,3\nben@example.org,,x\nBEN@example.org,,1\nBen@example.org,,1\ncyd@example.org,,0\n\
                dan@example.org,,1.234\neve@example.org,,0.33333\nfay@example.org,F\u{202e}ay,1\ngus@example.org,Gus, jr.,1\nhal@example.org hal@example.com,,1\n";
    let expected = [
        (2, "address"),
        (3, "nobody"),
        (4, "weight"),
        (6, "address_twice"),
        (7, "weight_range"),
        (8, "weight_ambiguous"),
        (9, "weight_decimals"),
        (10, "name_text"),
        (11, "extra_cell"),
        (12, "several_addresses"),
    ];
    assert_eq!(problems(text), expected);
    assert_eq!(problems(&text.replace('\n', "\r\n")), expected, "as Windows writes it");
    assert_eq!(problems(""), [(1, "empty")]);
    assert_eq!(problems("email\n"), [], "headings alone are judged by whoever counts the voters");
    assert_eq!(problems("name\nAnn\n"), [(1, "no_column")]);
    assert_eq!(problems("email,mail\na@b.de,c@d.de\n"), [(1, "column_twice")]);
    assert_eq!(problems("member no,name\n1,Ann\n1,Ben\n,Cyd\n"), [(3, "twice"), (4, "nobody")]);
    assert_eq!(
        problems("member no;votes\n1;2\nTotal;2\n1,2E+11;1\n---;1\n"),
        [(3, "total"), (4, "number_shortened"), (5, "number_text")]
    );
    assert_eq!(problems("email,name\na@b.de,علی\u{200c}رضا\n"), []);
    let klingon = reading("email,language\na@b.de,Klingon\n");
    assert_eq!(
        (klingon.issues.len(), klingon.findings().map(|finding| finding.code).collect()),
        (0, vec!["language_unknown".to_owned()])
    );
}

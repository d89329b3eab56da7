//! Files of rules and tables of labels, as people write them.

use proptest::prelude::*;
use serde_json::json;
use voting_ballot_files::rules::{MAX_RULES_BYTES, MethodName, RulesFile, read_labels};
use voting_ballot_files::workbooks::{Value as Cell, xlsx};
use voting_count::bylaws::{BallotKind, Bylaws, FurtherMethod, Labelled, Limit, Lists, TieStep};
use voting_count::{Contest, CountMethodId};

use crate::support::{names, read_rules};

const RULES: &str = "name = 'Comité'\nmethod = 'schulze'\n\n[[limits]]\nlabel = 'employer'\nat_most = 2\n";

#[test]
fn rules_are_read_in_any_encoding_and_as_json() {
    let windows = format!("\u{feff}{}", RULES.replace('\n', "\r\n"));
    let json =
        json!({ "name": "Comite\u{301}", "method": "schulze", "seats": null, "limits": [{ "label": "employer", "at_most": 2 }] });
    let utf_16 = windows.encode_utf16().flat_map(u16::to_le_bytes).collect();
    for bytes in [windows.clone().into_bytes(), utf_16, json.to_string().into_bytes()] {
        assert_eq!(RulesFile::read(&bytes), Ok(read_rules(RULES)));
    }
    assert_eq!(serde_json::from_value::<RulesFile>(json).unwrap(), read_rules(RULES));
    let ada = Labelled::new("Ada").with("born", "1961-04-23").with("place", "3");
    assert_eq!(read_rules("candidates = [{ name = 'Ada', born = 1961-04-23, place = 3 }]").bylaws.candidates, [ada]);
}

#[test]
fn a_mistake_has_its_line_its_key_and_a_way_out() {
    let deep = format!("ties = {}{}", "[".repeat(20), "]".repeat(20));
    for (text, said) in [
        ("\nseat = 3", "line 2, `seat`: there is no such key; did you mean `seats`?"),
        ("[[limits]]\nlabel = 'x'\nat-most = 2", "line 3, `limits[0].at-most`: there is no such key; did you mean `at_most`?"),
        ("[[limits]]\nlabel = 'x'\nseats = 2", "must stand above the first [table]"),
        ("{\n\"lists\": {\n\"order\": \"vote\"}}", "line 3, `lists.order`: this cannot be \"vote\"; did you mean \"votes\"?"),
        ("method = 'shulze'", "line 1, `method`: there is no method \"shulze\"; did you mean \"schulze\"?"),
        ("quorum = '1/3'", "measure = \"turnout\""),
        ("seats = '3'", "`seats`: this must be a whole number"),
        ("seats = 0", "from 1 to 1000"),
        ("[limits]\nlabel = 'x'", "[[double ones]]"),
        ("limits = [{ at_most = 1 }]", "`limits[0]`: `label` is missing"),
        ("conditions = [{ measure = 'votes', needs = 0.5 }]", "`conditions[0].needs`: this must be a whole number, or a share"),
        ("ties = ['lowest']", "{ lowest = \"born\" }"),
        ("\n\nmethod = “schulze”", "line 3: “ is a curly quotation mark"),
        (&deep, "too many lists"),
        (&"#".repeat(MAX_RULES_BYTES + 1), "at most 1 MiB"),
    ] {
        let error = RulesFile::read(text.as_bytes()).unwrap_err().to_string();
        assert!(error.contains(said), "{error}");
    }
}

#[test]
fn names_and_labels_match_whatever_their_capitals() {
    let file = read_rules(
        "default_option = 'NONE'\nlimits = [{ label = 'employer', at_most = 1, held = { acme = 1 } }]\n\
         candidates = [{ name = 'ada  lark', Employer = 'Acme' }, { name = 'Bob', EMPLOYER = 'ACME' }]",
    );
    let bylaws = file.bylaws_for(&names(&["Ada Lark", "Bob", "None"])).unwrap();
    assert_eq!(bylaws.candidates, ["Ada Lark", "Bob"].map(|name| Labelled::new(name).with("employer", "Acme")));
    assert_eq!((bylaws.limits[0].held_by("Acme"), bylaws.default_option.as_deref()), (1, Some("None")));
    let flaw = file.bylaws_for(&names(&["Ada Larke", "Bob", "None"])).unwrap_err();
    assert!(flaw.reason.ends_with("did you mean `Ada Larke`?"), "{flaw}");
}

#[test]
fn a_file_decides_the_method_that_its_contest_names() {
    use CountMethodId::{Approval, Plurality, Score, WigmStv};
    let people = "ballot = 'people'\nmethod = 'dhondt'";
    for (text, method, further) in [
        ("", None, None),
        ("motion = true", Some(Plurality), None),
        ("total_points = 3", Some(Score), None),
        ("ballot = 'yes-no'", Some(Approval), None),
        ("method = 'ers97'", Some(WigmStv), Some(FurtherMethod::Ers97)),
        (people, Some(Approval), Some(FurtherMethod::Dhondt)),
        (&format!("{people}\nmarks = 1"), Some(Plurality), Some(FurtherMethod::Dhondt)),
    ] {
        assert_eq!(
            (read_rules(text).contest_method(None), read_rules(text).bylaws_for(&[]).unwrap().method),
            (method, further),
            "{text}"
        );
    }
    for (text, field) in
        [("ballot = 'people'", "method"), ("method = 'borda'\npoints = 3", "points"), ("motion = true\npoints = 3", "motion")]
    {
        assert_eq!(read_rules(text).bylaws_for(&[]).unwrap_err().field, field);
    }
}

#[test]
fn bylaws_are_a_file_of_rules_with_the_same_meaning() {
    let mut bylaws = Bylaws::default();
    (bylaws.ballot, bylaws.method, bylaws.lists) = (BallotKind::People, Some(FurtherMethod::SainteLague), Some(Lists::default()));
    bylaws.candidates = vec![Labelled::new("Ada").with("list", "Red"), Labelled::new("Bob").with("list", "Blue")];
    let contest = Contest::new("Council", CountMethodId::Plurality, ["Ada", "Bob"]);
    for file in [RulesFile::from_json(&serde_json::to_value(&bylaws).unwrap()).unwrap(), RulesFile::of(&contest, &bylaws)] {
        assert_eq!(file.bylaws_for(&names(&["Ada", "Bob"])).as_ref(), Ok(&bylaws));
        assert_eq!(file.contest_method(Some(contest.method)), Some(contest.method));
    }
}

#[test]
fn labels_are_read_from_any_spreadsheet() {
    let expected = [("Ada Lark", "1961-04-23"), ("Bob Moor", "1970-05-06")]
        .map(|(name, born)| Labelled::new(name).with("employer", "Acme").with("born", born));
    let rows = [["Employer", "Candidate", "Born"], ["Acme", "Ada Lark", "23 April 1961"], ["acme", "Bob Moor", "1970-05-06"]];
    let rows = rows.map(|row| row.map(Cell::Text));
    for bytes in [
        b"Board 2026\n\nWho;Employer:;Born\nAda  Lark;Acme;23.4.1961\n;;\nBob Moor;ACME ;6.5.1970\n".to_vec(),
        b"First name\tLast name\tborn\temployer\r\nAda\tLark\t4/23/1961\tAcme\r\nBob\tMoor\t5/6/1970\tAcme\r\n".to_vec(),
        xlsx(&[&[&rows[0], &rows[1], &rows[2]]]),
    ] {
        assert_eq!(read_labels(&bytes).unwrap(), expected);
    }
    for (text, said) in [
        ("name,employer\nAda,Acme\nada,Globex\n", "line 3: `ada` already has a row, in line 2"),
        ("name,employer\nAda,Acme, Inc.\nBob,Globex\n", "line 2: this row has more cells"),
        ("name,employer\n,Acme\n", "needs a candidate's name"),
        ("name,employer\n", "no candidates"),
        ("Ada\nBob\n", "a column of names and one for each label"),
    ] {
        let error = read_labels(text.as_bytes()).unwrap_err().to_string();
        assert!(error.contains(said), "{error}");
    }
}

#[test]
fn labels_that_no_rule_uses_are_not_kept() {
    let mut file = read_rules(RULES);
    file.add_labels(read_labels(b"name,employer,email\nAda,Acme,ada@example.org\n").unwrap());
    assert_eq!(file.bylaws.candidates, [Labelled::new("Ada").with("employer", "Acme")]);
}

proptest! {
    #[test]
    fn written_rules_are_read_back(
        word in "[a-zé\"'\\\\=.#\\[]{1,8}",
        method in prop::sample::select(MethodName::all()),
        seats in 1..1000u16,
    ) {
        prop_assume!(word != "name");
        let mut file = RulesFile::default();
        (file.name, file.method, file.seats) = (Some(word.clone()), Some(method), Some(seats));
        let mut limit = Limit::at_most(&word, seats).only_for(&word);
        limit.held.insert(word.clone(), 1);
        (file.bylaws.limits, file.bylaws.lists) = (vec![limit], Some(Lists::default()));
        file.bylaws.ties = vec![TieStep::Lowest(word.clone()), TieStep::Lot];
        file.bylaws.candidates = vec![Labelled::new(&word).with(&word, &word)];
        prop_assert_eq!(RulesFile::read(file.to_toml().as_bytes()), Ok(file.clone()));
        prop_assert_eq!(RulesFile::read(&serde_json::to_vec(&file).unwrap()), Ok(file));
    }

    #[test]
    fn any_text_is_read_or_refused_in_one_line(text in "(\\PC|[\n\r\t,;\"=\\[\\]{}]|name|limits|seats|1\\.2\\.1990){0,30}") {
        let errors = [RulesFile::read(text.as_bytes()).err(), read_labels(text.as_bytes()).err()];
        prop_assert!(errors.iter().flatten().all(|error| !error.to_string().contains(char::is_control)));
    }
}

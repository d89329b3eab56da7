//! Labels that the rules need and nobody has, labels that no rule needs, and settings that have slipped among them.

use voting_ballot_files::rules::{RulesFile, check_labels, drop_unused_labels, read_labels};
use voting_count::bylaws::Labelled;
use voting_count::{Contest, CountMethodId, Edition};

use crate::support::{count_with, counter, names, read_rules};

const BALLOTS: &str = "vote\nAda\nBob\nAda\nBob\n";

fn elected(rules: &str, edition: Edition) -> Result<String, String> {
    let mut counter = counter(rules);
    counter.edition = edition;
    count_with(counter, BALLOTS).map(|counted| counted.elected().join(", ")).map_err(|error| error.to_string())
}

fn condition(selection: &str, labels: &str) -> String {
    format!("conditions = [{{ measure = 'votes', needs = '3/4', {selection} }}]\ncandidates = [{{ name = 'Ada', {labels} }}]")
}

#[test]
fn a_setting_below_the_candidates_is_refused() {
    let people = "method = 'approval'\n[[candidates]]\nname = 'Ada'\n[[candidates]]\nname = 'Bob'\n";
    for (line, key) in [("seats = 2", "seats"), ("one_office = true", "one_office"), ("ties = ['lot']", "ties")] {
        let error = RulesFile::read(format!("{people}{line}").as_bytes()).unwrap_err().to_string();
        assert!(error.starts_with(&format!("line 6, `candidates[1].{key}`: `{key}` looks like a setting")), "{error}");
    }
}

#[test]
fn a_setting_among_the_labels_is_found_with_a_capital_too() {
    let error = RulesFile::read(b"[[candidates]]\nname = 'Ada'\nSeats = 2").unwrap_err().to_string();
    assert!(error.contains("`Seats` looks like a setting"), "{error}");
}

#[test]
fn the_error_of_a_formula_is_no_value_for_a_rule() {
    let check = |label: &str| {
        let limit = format!("limits = [{{ label = '{label}', at_most = 1 }}]");
        let file = read_rules(&format!("{limit}\ncandidates = [{{ name = 'Ada', firm = '#N/A', town = 'Ely' }}]"));
        check_labels(&file.bylaws, &names(&["Ada", "Bob"]))
    };
    assert!(check("firm").unwrap_err().reason.starts_with("Ada has the spreadsheet error `#N/A` under `firm`"));
    check("town").unwrap();
}

#[test]
fn a_label_may_be_called_like_a_setting_if_a_rule_uses_it_or_several_have_it() {
    for rules in [
        "limits = [{ label = 'Quota', at_most = 1 }]\ncandidates = [{ name = 'Ada', quota = 'youth' }]",
        "candidates = [{ name = 'Ada', quota = 'youth' }, { name = 'Bob', quota = 'open' }]",
    ] {
        assert_eq!(read_rules(rules).bylaws.candidates[0].get("quota"), Some("youth"));
    }
}

#[test]
fn a_condition_that_selects_nobody_is_refused_with_the_nearest_spelling() {
    for (selection, labels, said) in [
        ("only = ['majority=3:1']", "'majority needed' = '3:1'", "did you mean `majority needed`?"),
        ("only = ['kind=statute']", "kind = 'statutes'", "did you mean `statutes`?"),
        ("except = ['minority=yes']", "minority = 'no'", "its values are `no`"),
        ("only = ['majority=3:1']", "", "no candidate has the label `majority`"),
    ] {
        let error = elected(&condition(selection, labels), Edition::LATEST).unwrap_err();
        assert!(error.contains(said) && error.contains("would apply to nobody"), "{error}");
    }
    for selection in ["only = ['Kind = STATUTE']", "only = ['kind=other', 'kind=statute']", "only = ['kind=other', 'Ada']"] {
        assert_eq!(elected(&condition(selection, "kind = 'statute'"), Edition::LATEST).as_deref(), Ok("Bob"), "{selection}");
    }
}

#[test]
fn a_rule_about_an_omitted_value_is_not_called_idle() {
    let error = elected(&condition("only = ['firm=Bolt']", "firm = '≠ acme'"), Edition::LATEST).unwrap_err();
    assert!(error.contains("this rule needs to know `firm` for Ada"), "{error}");
}

#[test]
fn a_label_of_its_people_cannot_select_a_list() {
    let file =
        read_rules(&format!("method = 'dhondt'\n{}", condition("except = ['minority=yes']", "list = 'Red', minority = 'yes'")));
    let options = names(&["Red", "Blue"]);
    let flaw = check_labels(&file.bylaws_for(&options).unwrap(), &options).unwrap_err();
    assert_eq!(flaw.field, "conditions[0].except");
    assert!(flaw.reason.ends_with("name the list"), "{flaw}");
}

#[test]
fn the_rules_of_a_run_off_can_be_counted_without_the_labelled_candidate() {
    let rules =
        "conditions = [{ measure = 'votes', needs = 3, only = ['a=b'] }, { measure = 'votes', needs = 1, except = ['a=b'] }]";
    let run_off = Contest::new("Chair", CountMethodId::Plurality, ["Ada", "Bob"]);
    let file = RulesFile::of(&run_off, &read_rules(rules).bylaws);
    assert_eq!(file.bylaws, read_rules("conditions = [{ measure = 'votes', needs = 1 }]").bylaws);
}

#[test]
fn the_exported_rules_can_be_read_when_a_label_has_lost_its_condition() {
    let run_off = Contest::new("Chair", CountMethodId::Plurality, ["Ada", "Bob"]);
    let rules = read_rules(&condition("only = ['majority=3:1']", "majority = '1:1'"));
    let exported = read_rules(&RulesFile::of(&run_off, &rules.bylaws).to_toml());
    assert_eq!(exported.bylaws.candidates, [Labelled::new("Ada")]);
}

#[test]
fn years_and_dates_are_not_compared() {
    let born = |ada: &str, bob: &str| {
        format!(
            "ties = [{{ lowest = 'born' }}, 'lot']\ncandidates = [{{ name = 'Ada', born = {ada} }}, {{ name = 'Bob', born = {bob} }}]"
        )
    };
    let error = elected(&born("1990", "1961-04-05"), Edition::LATEST).unwrap_err();
    assert!(error.contains("`born` is 1990 for Ada but 1961-04-05 for Bob"), "{error}");
    assert_eq!(elected(&born("1990", "1961"), Edition::LATEST).as_deref(), Ok("Bob"));
    assert_eq!(elected(&born("1990-01-01", "1961-04-05"), Edition::LATEST).as_deref(), Ok("Bob"));
    // A result that was certified so can be counted again.
    assert_eq!(elected(&born("1990", "1961-04-05"), Edition::First).as_deref(), Ok("Ada"));
}

#[test]
fn labels_that_no_rule_needs_are_named_and_dropped() {
    let file = read_rules(
        "limits = [{ label = 'employer', at_most = 1 }]\n\
         candidates = [{ name = 'Ada', Employer = 'Acme', born = 1961-04-23, person = '7', list = 'Red' }]",
    );
    assert_eq!(file.note_on_unused_labels(&[]).unwrap(), "no rule uses the label `born`, so it is left out");
    let table = read_labels(b"name,employer,phone\nBob,Bolt,555\n").unwrap();
    assert_eq!(file.note_on_unused_labels(&table).unwrap(), "no rule uses the labels `born` and `phone`, so they are left out");
    let mut bylaws = file.bylaws_for(&names(&["Ada", "Bob"])).unwrap();
    drop_unused_labels(&mut bylaws);
    assert_eq!(bylaws.candidates, [Labelled::new("Ada").with("employer", "Acme").with("person", "7")]);
}

#[test]
fn every_label_that_a_rule_needs_is_kept() {
    for (rules, options) in [
        ("method = 'dhondt'\ncandidates = [{ name = 'Ada', list = 'Red' }]", ["Red"]),
        ("limits = [{ label = 'List', at_most = 1 }]\ncandidates = [{ name = 'Ada', list = 'Red' }]", ["Ada"]),
        ("ties = [{ lowest = 'Born' }, 'lot']\ncandidates = [{ name = 'Ada', born = 1961 }]", ["Ada"]),
        (&condition("only = ['Kind = statute']", "kind = 'statute'"), ["Ada"]),
    ] {
        let file = read_rules(rules);
        let mut bylaws = file.bylaws_for(&names(&options)).unwrap();
        drop_unused_labels(&mut bylaws);
        assert_eq!((bylaws.candidates[0].labels.len(), file.note_on_unused_labels(&[])), (1, None), "{rules}");
    }
}

fn cautions(rules: &str) -> Vec<String> {
    let contest = Contest::new("Chair", CountMethodId::Plurality, ["Ada", "Bob", "None of the above"]);
    read_rules(rules).bylaws.cautions(&contest).iter().map(ToString::to_string).collect()
}

#[test]
fn a_year_beside_a_spreadsheets_number_for_a_date_gets_a_caution() {
    let rules =
        "ties = [{ lowest = 'joined' }, 'lot']\ncandidates = [{ name = 'Ada', joined = 2010 }, { name = 'Bob', joined = 36526 }]";
    assert!(cautions(rules).concat().contains("“joined: 36526” like a date"));
}

#[test]
fn a_gap_in_the_label_for_ties_gets_a_caution() {
    let ties = "ties = [{ lowest = 'born' }, 'lot']\ncandidates = [{ name = 'Ada', born = 1990 }";
    assert_eq!(cautions(&format!("{ties}]")), ["Anyone without the label “born” comes last in a tie. It is missing for Bob."]);
    assert!(cautions(&format!("{ties}, {{ name = 'Bob', born = 1961 }}]")).is_empty());
}

#[test]
fn a_condition_on_a_label_that_no_nominee_has_gets_a_caution() {
    let said = "A rule is about “majority: 3:1”, but no candidate has that label. Check the spelling.";
    assert_eq!(cautions(&condition("only = ['majority=3:1']", "")), [said]);
}

#[test]
fn a_value_that_only_adds_words_to_another_gets_a_caution() {
    for (one, other, expected) in
        [("Red Hat, Inc.", "Red Hat", 1), ("IBM", "IBM Research", 1), ("North", "North East", 0), ("Ward", "Ward 2", 0)]
    {
        let people = format!("candidates = [{{ name = 'Ada', firm = '{one}' }}, {{ name = 'Bob', firm = '{other}' }}]");
        assert_eq!(cautions(&format!("limits = [{{ label = 'firm', at_most = 1 }}]\n{people}")).len(), expected, "{one}");
    }
}

#[test]
fn a_misspelt_heading_of_a_table_is_suggested() {
    let mut file = read_rules("conditions = [{ measure = 'votes', needs = '3/4', only = ['majority=3:1'] }]");
    file.add_labels(read_labels(b"option,majority needed,phone\nAmend,3:1,555\n").unwrap());
    assert_eq!(file.bylaws.candidates[0].get("phone"), None);
    let options = names(&["Amend"]);
    let flaw = check_labels(&file.bylaws_for(&options).unwrap(), &options).unwrap_err();
    assert!(flaw.reason.contains("did you mean `majority needed`?"), "{flaw}");
}

#[test]
fn a_misspelt_label_of_a_limit_or_a_reserved_seat_is_refused_with_a_suggestion() {
    let rules =
        |limit: &str| format!("limits = [{{ label = 'gender', {limit} }}]\ncandidates = [{{ name = 'Ada', gendre = 'woman' }}]");
    let error = elected(&rules("at_most = 1"), Edition::LATEST).unwrap_err();
    assert!(error.contains("did you mean `gendre`?"), "{error}");
    let reserved = rules("value = 'woman', at_least = 1");
    let error = elected(&reserved, Edition::LATEST).unwrap_err();
    assert!(error.contains("did you mean `gendre`?"), "{error}");
    let note = read_rules(&reserved).note_on_unused_labels(&[]).unwrap();
    assert!(note.ends_with("The rules ask for `gender`, which nobody has; did you mean `gendre`?"), "{note}");
}

#[test]
fn a_reserved_seat_for_which_nobody_stands_is_not_taken_for_a_misspelling_of_another_rules_label() {
    let rules = "limits = [{ label = 'region', value = 'North', at_least = 1 }, { label = 'religion', at_most = 1 }]\n\
                 candidates = [{ name = 'Ada', religion = 'none' }]";
    assert!(elected(rules, Edition::LATEST).is_ok());
}

#[test]
fn a_maximum_for_a_value_that_nobody_has_is_refused_and_is_not_exported() {
    let rules = "limits = [{ label = 'firm', value = 'Acne', at_most = 0 }]\ncandidates = [{ name = 'Ada', firm = 'Acme' }]";
    let error = elected(rules, Edition::LATEST).unwrap_err();
    assert!(error.contains("would apply to nobody; did you mean `Acme`?"), "{error}");
    assert_eq!(elected(&rules.replace("Acne", "ACME"), Edition::LATEST).as_deref(), Ok("Bob"));
    let run_off = Contest::new("Chair", CountMethodId::Plurality, ["Ada", "Bob"]);
    assert_eq!(RulesFile::of(&run_off, &read_rules(rules).bylaws).bylaws.limits, []);
}

#[test]
fn a_value_that_a_table_replaces_is_named() {
    let mut file = read_rules(
        "limits = [{ label = 'employer', at_most = 1 }]\n\
         candidates = [{ name = 'Ada', employer = 'Acme', born = '1990' }, { name = 'Bob', employer = 'Acme' }, \
         { name = 'Cyd', employer = 'Zed' }]",
    );
    let table = read_labels(b"name,Employer,born\nAda,ACME,1991\nbob,Foo,\nCyd,,\nDan,Zed,\n").unwrap();
    let note = "the `employer` of `Bob` is `Acme` in the rules, but `Foo` in the table of labels; the table applies";
    assert_eq!(file.notes_on_replaced_labels(&table), [note]);
    file.add_labels(table);
    assert_eq!(file.bylaws.candidates[1].get("employer"), Some("Foo"));
    assert_eq!(file.bylaws.candidates[2].get("employer"), Some("Zed"));
}

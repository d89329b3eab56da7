//! Every column and row of a table is used, named in a note, or refused.

use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;
use voting_ballot_files::ballots::{Ballots, Meanings};
use voting_ballot_files::rules::{RulesFile, read_labels};
use voting_ballot_files::{FileCounter, ReadOptions, Source};
use voting_count::{CountMethodId, Rules};

const PEOPLE: &str = "ballot = 'people'\nmethod = 'dhondt'\nseats = 2\n[lists]\norder = 'votes'";
const LISTS: &str = "method = 'dhondt'\nseats = 3";
const SCORES: &str = "method = 'score'";
const YES_NO: &str = "ballot = 'yes-no'";

fn counter(rules: &str) -> FileCounter {
    FileCounter::new(Rules::of(CountMethodId::Plurality), RulesFile::read(rules.as_bytes()).unwrap())
}

fn read(counter: &mut FileCounter, table: &str, options: &ReadOptions) -> Result<Source, String> {
    counter.read("votes.csv", table.as_bytes(), options, &Meanings::default()).map_err(|error| error.to_string())
}

fn notes(source: &Source) -> String {
    source.file.notes.iter().map(|note| format!("{note}\n")).collect()
}

/// Returns the winners by name, and the notes.
#[track_caller]
fn count_with(mut counter: FileCounter, table: &str, options: &ReadOptions) -> (String, String) {
    let source = read(&mut counter, table, options).unwrap();
    let source = counter.settle_doubts(source).unwrap();
    let notes = notes(&source);
    let counted = counter.count(source).unwrap();
    let mut elected = counted.elected();
    elected.sort_unstable();
    (elected.join("; "), notes)
}

#[track_caller]
fn check(rules: &str, table: &str, elected: &str, note: &str) {
    let (winners, notes) = count_with(counter(rules), table, &ReadOptions::default());
    assert_eq!(winners, elected, "{table}");
    assert!(notes.contains(note) && notes.is_empty() == note.is_empty(), "{table}\n{notes}");
}

#[track_caller]
fn refused(rules: &str, table: &str, cause: &str) {
    let error = read(&mut counter(rules), table, &ReadOptions::default()).map(|source| source.file).unwrap_err();
    assert!(error.contains(cause), "{table}\n{error}");
}

#[test]
fn given_and_family_names_are_joined() {
    let rows = "Red;Ada;Lark;50\nRed;Bob;Moor;30\nRed;Cyd;Moor;28\nBlue;Dan;Roy;45\nBlue;Eve;Oak;20\n";
    for head in ["Liste;Vorname;Name;Stimmen", "Party;First name;Last name;Total votes"] {
        check(PEOPLE, &format!("{head}\n{rows}"), "Ada Lark; Dan Roy", "");
    }
    check(PEOPLE, "Liste;Nom;Nombre\nRed;Lark;50\nBlue;Roy;45\n", "Lark; Roy", "");
    refused("", "Vorname;Name;Stimmen\nAda;Lark;50\nBob;Moor;30\nCyd;Moor;28\n", "several people are called `Moor`");
}

#[test]
fn namesakes_are_never_added_up() {
    refused(PEOPLE, "list,name,votes\nRed,Lark,50\nRed,Moor,30\nRed,Moor,28\nBlue,Roy,65\n", "`Moor` has more rows");
    let numbered = "list,position,name,votes\nRed,1,Lark,50\nRed,2,Moor,30\nRed,3,Moor,28\nBlue,1,Roy,65\n";
    check(PEOPLE, numbered, "Lark; Roy", "`Moor (Red, 2)`, `Moor (Red, 3)`");
    check(PEOPLE, "list,name,votes\nRed,Lark,50\nRed,Moor,30\nBlue,Moor,65\n", "Lark; Moor (Blue)", "share a name");
}

#[test]
fn a_slip_in_one_station_splits_nobody() {
    let table = "list,candidate,votes\nRed,Ada Lark,25\nRed,Bob Moor,15\nBlue,Dan Roy,25\n";
    let second = |row: &str| format!("{table}{row},25\nRed,Bob Moor,15\nBlue,Dan Roy,25\n");
    check(PEOPLE, &second("Red,Ada Lark"), "Ada Lark; Dan Roy", "are added up");
    refused(PEOPLE, &second("Red,Ada Larke"), "`Ada Lark` (Red, line 2) and `Ada Larke` (Red, line 5)");
    refused(PEOPLE, &second("Rde,Ada Lark"), "(Rde, line 5) may be one person");
    check(PEOPLE, &format!("{table}Red,Ada Larke,3\n"), "Ada Lark; Dan Roy", "nearly the same name");
}

#[test]
fn several_columns_of_votes_need_a_total_or_a_choice() {
    let table = "list,candidate,votes,postal votes,total\nRed,Ada,20,30,50\nRed,Bob,25,5,30\nBlue,Dan,40,5,45\nBlue,Eve,15,5,20\n";
    check(PEOPLE, table, "Ada; Dan", "not read: votes, postal votes");
    refused(PEOPLE, &table.replace(",50", ",51"), "none is the sum");
    let without_total = "list,candidate,votes,postal\nRed,Ada,20,30\nRed,Bob,25,5\nBlue,Dan,40,5\n";
    refused(PEOPLE, without_total, "`votes`, `postal`");
    refused(LISTS, without_total, "`votes`, `postal`");
    let chosen = ReadOptions { weight_column: Some("votes".to_owned()), ..ReadOptions::default() };
    assert_eq!(
        count_with(counter(PEOPLE), without_total, &chosen),
        ("Bob; Dan".into(), "columns that are not read: postal\n".into())
    );
    check(
        "method = 'dhondt'",
        "list,votes,postal votes,total\nRed,20,30,50\nBlue,40,5,45\n",
        "Red",
        "not read: votes, postal votes",
    );
    check("method = 'dhondt'", "list,North,South,total\nRed,20,30,50\nBlue,40,5,45\n", "Red", "not read: North, South");
    refused(LISTS, "list,votes,postal votes\nRed,20,30\nBlue,40,5\n", "none is the sum");
    check(
        PEOPLE,
        "list,candidate,votes,votes %,born\nRed,Ada,60,60,1961\nBlue,Dan,40,40,1970\n",
        "Ada; Dan",
        "not read: votes %, born",
    );
}

#[test]
fn a_column_that_a_rule_uses_is_read() {
    let rules = format!("ties = [{{ lowest = 'born' }}, 'lot']\n{PEOPLE}");
    check(&rules, "list,candidate,votes,Born\nRed,Ada,60,1961\nBlue,Dan,40,1970\n", "Ada; Dan", "");
}

#[test]
fn no_subtotal_is_elected() {
    for row in ["Red,Total Red,80", "Total Red,,80", "Red,Red total,80", "Red,Total,80", ",Valid votes,145", "Turnout,,61%"] {
        check(
            PEOPLE,
            &format!("list,candidate,votes\nRed,Ada,50\nRed,Bob,30\n{row}\nBlue,Dan,65\n"),
            "Ada; Dan",
            "not ballots: line 4",
        );
    }
    refused(PEOPLE, "list,candidate,votes\nRed,Ada,50\nRed,Bob,30\nRed,Total Red,90\n", "it has 90 votes and its rows have 80");
    refused(LISTS, "list,candidate,votes\nRed,Ada,50\nRed,Bob,30\nRed,Total Red,90\n", "it has 90 votes");
    check(PEOPLE, "list,candidate,votes\nRed,,80\nRed,Ada,50\nRed,Bob,30\nBlue,,65\nBlue,Dan,65\n", "Ada; Dan", "line 2, 5");
    check(LISTS, "status,list,votes\nValid votes,Red,60\nValid votes,Blue,33\n", "Blue; Red", "not read: status");
    for row in ["Valid votes,93", "Gültige Stimmen,93", "Total votes cast,95", "Electorate,200"] {
        check(LISTS, &format!("list,votes\nRed,60\nBlue,33\n{row}\n"), "Blue; Red", "not ballots: line 4");
    }
    check(LISTS, "station,list,votes\nNorth,Red,60\nNorth,Blue,33\nNorth,Total,93\n", "Blue; Red", "not ballots: line 4");
    refused(LISTS, "list,votes\nRed,60\nBlue,33\nTotal of both,93\n", "could be a name, or the total");
    check("", "option,votes\nAbba,6\nTotal Eclipse,9\n", "Total Eclipse", "is counted as a name");
    check("", "rank1,count\nAbba,6\nTotal Eclipse,6\nTurnout,7\n", "Turnout", "");
    check("", "option,votes\nAda,6\nBob,3\nZusammen,9\n", "Zusammen", "as many votes as the rows above it");
}

#[test]
fn a_last_row_that_equals_the_others_is_refused() {
    let table = "list,votes\nRed,60\nBlue,33\nAlle,93\n";
    for changed in [table.to_owned(), format!("{table}Invalid,2\n"), table.replace("Alle,93", "Invalid,2\nAlle,95")] {
        refused(LISTS, &changed, "`Alle` could be a name, or the total");
    }
    let named = ReadOptions { candidates: ["Red", "Blue", "Alle"].map(str::to_owned).to_vec(), ..ReadOptions::default() };
    assert_eq!(count_with(counter("method = 'dhondt'"), table, &named).0, "Alle");
    assert_eq!(count_with(counter("method = 'dhondt'"), &format!("{table}Green,4\n"), &ReadOptions::default()).0, "Alle");
    check("", "voter,option,weight\na,Ada,30\nb,Bob,20\nc,Cyd,50\n", "Cyd", "as many votes as the rows above it");
}

#[test]
fn the_total_is_checked_in_every_row() {
    let table = format!("list,votes,postal votes,total\n{}", "Red,2,3,5\nBlue,3,1,4\n".repeat(200));
    check("method = 'dhondt'", &table, "Red", "not read: votes, postal votes");
    refused(LISTS, &format!("{table}Blue,3,1,400\n"), "`total` differs from the sum");
    let late = format!("list,votes,postal votes\n{}Blue,3,900\n", "Red,5,\nBlue,4,\n".repeat(200));
    refused(LISTS, &late, "`votes` differs from the sum");
}

#[test]
fn one_way_of_voting_is_not_taken_for_all() {
    refused(LISTS, "list,online,hall\nRed,20,30\nBlue,40,5\n", "`online` may hold only some of the votes");
}

#[test]
fn seats_are_not_votes() {
    check(PEOPLE, "list,candidate,votes,total seats\nRed,Ada,60,1\nBlue,Dan,40,1\n", "Ada; Dan", "not read: total seats");
}

#[test]
fn a_table_of_people_has_few_columns() {
    refused(PEOPLE, &format!("list,candidate{}\nRed,Ada{}\n", ",votes".repeat(200), ",1".repeat(200)), "at most 100 columns");
}

fn with_labels(labels: &str) -> (String, String) {
    let mut file = RulesFile::read(LISTS.as_bytes()).unwrap();
    file.add_labels(read_labels(labels.as_bytes()).unwrap());
    count_with(FileCounter::new(Rules::of(CountMethodId::Dhondt), file), "list,votes\nRed,60\nBlue,33\n", &ReadOptions::default())
}

#[test]
fn positions_give_the_order_of_a_list() {
    assert_eq!(with_labels("name,list,position\nAbe,Red,3\nBen,Blue,2\nUma,Blue,1\nYan,Red,2\nZoe,Red,1\n").0, "Uma; Yan; Zoe");
    assert_eq!(with_labels("name,list,position\nAbe,Red,Nurse\nBen,Blue,Cook\nYan,Red,\nZoe,Red,Clerk\n").0, "Abe; Ben; Yan");
    assert_eq!(read_labels(b"Name;Liste;Listenplatz\nAbe;Red;2.\nZoe;Red;1.\n").unwrap()[0].name, "Zoe");
    for (row, cause) in [("Zoe,Red,1", "is 1 here and in line 2"), ("Zoe,Red,", "needs a number")] {
        let error = read_labels(format!("name,list,position\nAbe,Red,1\n{row}\n").as_bytes()).unwrap_err().to_string();
        assert!(error.contains(cause), "{error}");
    }
    check("method = 'dhondt'\n[lists]", "list,candidate,position,votes\nRed,Abe,2,9\nRed,Zoe,1,5\n", "Zoe", "");
}

#[test]
fn a_list_without_people_is_named() {
    let (_, notes) = with_labels("name,list\nZoe,Red\nYan,Red\nAbe,Red\n");
    assert!(notes.contains("Nobody is named for Blue,"), "{notes}");
    assert_eq!(with_labels("name,list\nZoe,Red\nYan,Red\nAbe,Blue\n").1, "");
}

#[test]
fn points_in_words_or_strokes_drop_no_candidate() {
    for cell in ["xxx", "3 points", "***", "three", "10 Punkte"] {
        refused(SCORES, &format!("Ada,Bob,Cyd\n{cell},1,2\n{cell},2,0\n{cell},0,1\n"), &format!("`{cell}` is not a score"));
    }
    refused(SCORES, "Ada,Bob\nxxx,xx\n1,2\n", "`xxx` is not a score");
    check("", "How many?\nTwo\nThree\nTwo\n", "Two", "is read as a question");
}

#[test]
fn yes_and_no_may_be_signs_or_letters() {
    for [yes, no, neither] in [["+", "-", ""], ["+", "-", "0"], ["1", "-1", "0"], ["J", "N", ""], ["O", "N", "-"], ["1", "0", "-"]]
    {
        let table = format!("Ada,Bob,Cyd\n{no},{no},{no}\n{yes},{neither},{no}\n{yes},{yes},{no}\n");
        let file = read(&mut counter(YES_NO), &table, &ReadOptions::default()).unwrap().file;
        let Ballots::Scores(ballots) = file.ballots else { panic!("{table}") };
        let scores: Vec<&[(u16, u16)]> = ballots.iter().map(|ballot| &*ballot.scores).collect();
        assert_eq!(file.candidates, ["Ada", "Bob", "Cyd"], "{table}");
        assert_eq!(scores, [&[(0, 0), (1, 0), (2, 0)][..], &[(0, 1), (2, 0)], &[(0, 1), (1, 1), (2, 0)]], "{table}");
    }
    refused(YES_NO, "Ada,Bob\nJ,N\nO,J\n", "`O` is not known");
    refused(YES_NO, "Ada,Bob\n1,0\n0,1\n+,0\n", "`0` is not known");
}

/// A valid table of each kind, with its rules.
const TABLES: [(&str, &str); 8] = [
    ("method = 'instant-runoff'", "rank1,rank2\nAda,Bob\nBob,Ada\nAda,Cyd"),
    ("method = 'schulze'", "Ada,Bob,Cyd\n1,2,3\n2,1,3\n1,3,2"),
    ("method = 'schulze'", "voter,rank,candidate\n1,1,Ada\n1,2,Bob\n2,1,Ada"),
    ("method = 'approval'", "Your vote\nAda|Bob\nAda\nAda"),
    (SCORES, "Ada,Bob,Cyd\n5,2,0\n4,0,3\n0,3,1"),
    (YES_NO, "Ada,Bob\nYes,No\nYes,Yes\nNo,No"),
    (LISTS, "list,votes\nRed,60\nBlue,33\nGreen,8"),
    (PEOPLE, "list,candidate,votes\nRed,Ada,50\nRed,Bob,30\nBlue,Dan,45"),
];
const HEADINGS: [&str; 10] = ["", "Eve", "postal votes", "total", "ward", "comment", "position", "first name", "count", "2019"];
const CELLS: [&str; 12] = ["1", "2", "7", "40", "xxx", "3 points", "Yes", "+", "Eve", "Red", "Total", "Valid votes"];

fn with_column(table: &str, heading: &str, cells: &[&str]) -> String {
    table.lines().zip([heading].iter().chain(cells)).map(|(line, cell)| format!("{line},{cell}\n")).collect()
}

fn with_row(table: &str, cells: &[&str]) -> String {
    let width = table.lines().next().unwrap().split(',').count();
    format!("{table}\n{}\n", cells[..width].join(","))
}

/// Whether the changed table is refused, gives other ballots, or has a new note with one of these words.
fn is_accounted_for(rules: &str, table: &str, changed: &str, words: &[&str]) -> bool {
    let before = read(&mut counter(rules), table, &ReadOptions::default()).unwrap().file;
    let Ok(Source { file: after, .. }) = read(&mut counter(rules), changed, &ReadOptions::default()) else { return true };
    let is_used = after.ballots != before.ballots || after.candidates != before.candidates;
    is_used || after.notes.iter().any(|note| !before.notes.contains(note) && words.iter().any(|word| note.0.contains(word)))
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 400, rng_seed: RngSeed::Fixed(91), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn an_added_column_is_used_named_or_refused(
        (rules, table) in select(&TABLES[..]),
        heading in select(&HEADINGS[..]),
        cells in prop::array::uniform3(select(&CELLS[..])),
    ) {
        // Positions that agree with the rows, and weights of 1, are used without changing anything.
        let agrees = (heading == "position" && rules == PEOPLE) || cells == ["1"; 3];
        let changed = with_column(table, heading, &cells);
        let word = if heading.is_empty() { "column" } else { heading };
        prop_assert!(agrees || is_accounted_for(rules, table, &changed, &[word]), "{changed}");
    }

    #[test]
    fn an_added_row_is_used_named_or_refused((rules, table) in select(&TABLES[..]), cells in prop::array::uniform3(select(&CELLS[..]))) {
        let changed = with_row(table, &cells);
        prop_assert!(is_accounted_for(rules, table, &changed, &["line 5"]), "{changed}");
    }
}

#[test]
fn an_answer_or_a_voters_choice_is_not_taken_for_a_total() {
    let winner = |table: &str| count_with(counter("method = 'plurality'"), table, &ReadOptions::default()).0;
    assert_eq!(winner("count,answer\n10,Good\n30,Average\n5,Poor\n"), "Average");
    assert_eq!(winner("voter,option,weight\na,Media,30\nb,Sport,10\nc,Sport,5\n"), "Media");
    assert_eq!(winner("voter,option,weight\na,Abba,2\nb,Total Eclipse,2\nc,Total Eclipse,1\n"), "Total Eclipse");
}

#[test]
fn a_total_beside_another_number_is_not_taken_for_the_votes() {
    let table = "option,n,total\nAda,60,100\nBob,40,100\n";
    let refusal = read(&mut counter("method = 'plurality'"), table, &ReadOptions::default()).err().unwrap();
    assert!(refusal.contains("could each be the number of ballots"), "{refusal}");
}

//! Every column and row of a table is used, named in a note, or refused.

use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;
use voting_ballot_files::ballots::{Ballots, Meanings};
use voting_ballot_files::rules::{RulesFile, read_labels, read_labels_with_notes};
use voting_ballot_files::workbooks::{Value, xlsx};
use voting_ballot_files::{FileCounter, OpenError, ReadOptions, Source};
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

fn with_candidates(rules: &str, table: &str, names: &[&str]) -> String {
    let options = ReadOptions { candidates: names.iter().map(|name| (*name).to_owned()).collect(), ..ReadOptions::default() };
    count_with(counter(rules), table, &options).0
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
fn a_name_that_is_marked_as_withdrawn_gets_a_note() {
    check("", "candidate,votes\nAda (withdrawn),4\nBob,5\nCyd,2\n", "Bob", "somebody who no longer stands");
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
    let alone = "list,candidate,votes\nRed,Ada,50\nRed,,10\nRed,Total Red,60\nBlue,Dan,65\n";
    check("method = 'dhondt'", alone, "Blue", "not ballots: line 4");
    check(LISTS, "status,list,votes\nValid votes,Red,60\nValid votes,Blue,33\n", "Blue; Red", "not read: status");
    for row in ["Valid votes,93", "Gültige Stimmen,93", "Total votes cast,95", "Electorate,200"] {
        check(LISTS, &format!("list,votes\nRed,60\nBlue,33\n{row}\n"), "Blue; Red", "not ballots: line 4");
    }
    check(LISTS, "station,list,votes\nNorth,Red,60\nNorth,Blue,33\nNorth,Total,93\n", "Blue; Red", "not ballots: line 4");
    refused(LISTS, "list,votes\nRed,60\nBlue,33\nTotal of both,93\n", "could be a name, or the total");
    check("", "option,votes\nAbba,6\nTotal Eclipse,9\n", "Total Eclipse", "is counted as a name");
    check("", "rank1,count\nAbba,6\nTotal Eclipse,6\nTurnout,7\n", "Turnout", "");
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
    check("", "voter,option,weight\na,Ada,30\nb,Bob,20\nc,Cyd,50\n", "Cyd", "not read: voter");
    refused("", "option,votes\nAda,6\nBob,3\nZusammen,9\n", "`Zusammen` could be a name, or the total");
    refused("", "id,option,votes\n1,Ada,6\n2,Bob,3\n3,Zusammen,9\n", "`Zusammen` could be a name, or the total");
    let stations = "station,list,votes\nNorth,Red,6\nNorth,Blue,3\nNorth,Alle,9\nSouth,Red,2\nSouth,Blue,5\nSouth,Alle,7\n";
    refused(LISTS, stations, "line 7: `Alle` could be a name, or the total");
    check("method = 'dhondt'", &stations.replace("Alle,7", "Alle,8"), "Alle", "not read: station");
    let people = "list,candidate,votes\nRed,Ada,5\nRed,Bob,3\nRed,Cyd,8\nBlue,Dan,7\n";
    for rules in [PEOPLE, LISTS] {
        refused(rules, people, "line 4: `Cyd` could be a name, or the total");
    }
    assert_eq!(with_candidates(PEOPLE, people, &["Ada", "Bob", "Cyd", "Dan"]), "Ada; Cyd");
    assert_eq!(with_candidates(PEOPLE, people, &["Ada", "Bob", "Dan"]), "Ada; Dan");
    refused(LISTS, "list,candidate,votes\nRed,Ada,5\nRed,Bob,3\nRed,,8\nBlue,Dan,7\n", "line 4: this row could hold votes");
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
fn a_total_above_or_among_the_other_rows_is_not_elected_in_silence() {
    for (rows, line) in [("Alle,100\nAda,50\nBob,30\nCyd,20", 2), ("Ada,50\nAlle,104\nBob,30\nCyd,20\nBlank,4", 3)] {
        let table = format!("candidate,votes\n{rows}\n");
        refused("", &table, &format!("line {line}: `Alle` could be a name, or the total of the other rows"));
        assert_eq!(with_candidates("", &table, &["Ada", "Bob", "Cyd"]), "Ada");
        assert_eq!(with_candidates("", &table, &["Ada", "Bob", "Cyd", "Alle"]), "Alle");
    }
    for rows in ["Alle,99\nAda,50\nBob,30\nCyd,19", "Ada,500\nAlle,800\nBob,300"] {
        let note = "as all the others together; if it is a total, delete it, or list the candidates with `--candidates`";
        check("", &format!("candidate,votes\n{rows}\n"), "Alle", note);
    }
    check("", "candidate,votes\nAlle,101\nAda,50\nBob,30\nCyd,20\n", "Alle", "");
    check("", "voter,option,weight\na,Ada,100\nb,Bob,50\nc,Cyd,30\nd,Dan,20\n", "Ada", "not read: voter");
    let stations = "station,list,votes\nA,Alle,60\nA,Red,30\nA,Blue,20\nA,Pink,10\nB,Alle,70\nB,Red,9\nB,Blue,60\nB,Pink,1\n";
    refused(LISTS, stations, "`Alle` could be a name, or the total of the other rows");
    let people = "list,candidate,votes\nRed,Alle,80\nRed,Ada,50\nRed,Bob,30\nBlue,Dan,45\n";
    check(PEOPLE, people, "Ada; Alle", "line 2: `Alle` is counted as a name, but has as many votes as the rest of the list");
    assert!(!count_with(counter(""), "choice,count\nAda,1\nAda,1\nBob,1\nCyd,1\n", &ReadOptions::default()).1.contains("total"));
    for rows in ["Red,Ada,60\nBlue,Dan,33\nAlle,,93", "Alle,,93\nRed,,60\nBlue,,33"] {
        refused(LISTS, &format!("list,candidate,votes\n{rows}\n"), "or the total of other rows");
    }
}

#[test]
fn the_number_of_a_lists_candidates_is_no_person() {
    check("method = 'dhondt'", "list,votes,candidates\nRed,60,5\nBlue,33,7\n", "Red", "not read: candidates");
}

#[test]
fn a_first_total_with_a_unit_is_no_heading() {
    refused("", "candidate,votes\nAda,12 votes\nBob,9\nCyd,4\nDan,1\n", "`12 votes`");
    refused(PEOPLE, "list,candidate,votes\nRed,Ada,12 votes\nRed,Bob,9\nBlue,Dan,4\n", "`12 votes`");
}

#[test]
fn thousands_of_unexplained_columns_get_one_refusal() {
    let table =
        format!("candidate,votes{}\nAda,5{}\nBob,4{}\n", ",abroad".repeat(15_000), ",7".repeat(15_000), ",8".repeat(15_000));
    refused("", &table, "may hold only some of the votes");
}

#[test]
fn numbers_under_an_unknown_heading_may_be_votes() {
    let chosen = ReadOptions { weight_column: Some("votes".to_owned()), ..ReadOptions::default() };
    for heading in ["abroad", "Sprengel 2", "Wahllokal 2", "hall", "2019", ""] {
        for (rules, names) in [("method = 'dhondt'", "list"), ("", "candidate"), ("", "name")] {
            let table = format!("{names},votes,{heading}\nAda,20,3\nBob,15,40\n");
            refused(rules, &table, "`votes` may hold only some of the votes");
            assert_eq!(count_with(counter(rules), &table, &chosen).0, "Ada", "{table}");
        }
        refused(PEOPLE, &format!("list,candidate,votes,{heading}\nRed,Ada,20,3\nRed,Bob,15,40\n"), "may hold");
    }
    refused(LISTS, "list,votes,Urne 2\nRed,20,3\nBlue,15,40\n", "`votes`, `Urne 2`");
    refused("", "option,n,abroad\nAda,20,3\nBob,15,40\n", "`n` may hold only some");
    refused(SCORES, "candidate,votes,abroad\nAda,5,1\nBob,4,2\n", "may hold only some");
    refused(SCORES, "candidate,North,South\nAda,5,1\nBob,4,2\n", "no column is called `votes`");
    refused(LISTS, &format!("list,votes,abroad\n{}Blue,3,900\n", "Red,5,\nBlue,4,\n".repeat(200)), "`votes` differs from the sum");
}

#[test]
fn numbers_that_are_shown_to_be_no_votes_are_only_named() {
    for (heading, cells) in [
        ("lfd", ["1", "2", "3"]),
        ("result", ["62.5", "25.0", "13"]),
        ("in %", ["60", "20", "9"]),
        ("Listennummer", ["7", "4", "9"]),
        ("place", ["1", "2", "2"]),
        ("class", ["7", "9", "8"]),
        ("age", ["61", "45", "70"]),
        ("seats", ["2", "1", "0"]),
        ("year", ["2026", "2026", "2026"]),
    ] {
        let table = with_column("candidate,votes\nAda,25\nBob,10\nCyd,5", heading, &cells);
        check("", &table, "Ada", &format!("not read: {heading}"));
    }
    check("", "Sprengel,candidate,votes\n7,Ada,5\n7,Bob,4\n9,Ada,5\n9,Bob,3\n", "Ada", "not read: Sprengel");
    check("", "candidate,votes,postal,abroad,total\nAda,20,1,3,24\nBob,15,2,40,57\n", "Bob", "not read: votes, postal, abroad");
    check("method = 'approval'", "name,Ada,Bob,weight\nEve,9,,2\nUma,1,8,1\nYan,1,1,1\n", "Ada", "not read: name");
    check("", "Name,Unit,Your vote,Votes\nAnn,12,Yes,1\nBen,14,No,2\nCy,3,Yes,3\n", "Yes", "not read: Name, Unit");
    check("", "Name,Candidate,Weight\nAnn,Ada,1\nBen,Bob,2\nCy,Cyd,4\nDi,Eve,7\n", "Eve", "not read: Name");
    check("", "id,table,option,weight\n71,4,Ada,3\n52,9,Bob,2\n", "Ada", "not read: id, table");
    let rules = format!("ties = [{{ lowest = 'joined' }}, 'lot']\n{PEOPLE}");
    check(&rules, "list,candidate,votes,joined\nRed,Ada,60,1991\nBlue,Dan,40,2004\n", "Ada; Dan", "");
}

#[test]
fn nobody_is_dropped_for_their_name() {
    for name in ["Valid", "Wähler", "Suma", "Media", "Blank"] {
        let people = format!("list,candidate,votes\nRed,Ada,20\nRed,{name},50\nBlue,Dan,45\n");
        refused(PEOPLE, &people, &format!("line 3: `{name}` could be a"));
        assert_eq!(with_candidates(PEOPLE, &people, &["Ada", name, "Dan"]), sorted(&format!("Dan; {name}")));
        assert_eq!(with_candidates(PEOPLE, &people, &["Ada", "Dan"]), "Ada; Dan");
    }
    for name in ["Valid", "Wähler", "Average"] {
        let table = format!("candidate,votes\nAda,20\n{name},50\nDan,15\n");
        refused("", &table, &format!("line 3: `{name}` could be a name"));
        assert_eq!(with_candidates("", &table, &["ada", &name.to_uppercase(), "dan"]), name.to_uppercase());
        assert_eq!(with_candidates("", &table, &["Ada", "Dan"]), "Ada");
    }
    check("", "candidate,votes\nAda,20\nDan,15\nValid,35\nInvalid,2\nWähler,37\n", "Ada", "not ballots: line 4, 6");
    let media = "list,candidate,votes\nMedia,Ada,50\nBlue,Dan,45\nBlue,Eve,9\n";
    refused(PEOPLE, media, "`Media` could be a name");
    assert_eq!(with_candidates(PEOPLE, media, &["Ada", "Dan", "Eve"]), "Ada; Dan");
    refused(LISTS, "station,list,votes\nNorth,Red,6\nNorth,Blue,3\nMedia,Blue,30\n", "`Media` could be a name");
    check("method = 'instant-runoff'", "voter,rank,candidate\nEve,1,Ada\nSuma,1,Bob\nUma,1,Bob\n", "Bob", "1 is read as best");
    check(SCORES, "Name,Ada,Bob\nAnn,5,1\nBen,3,3\nMean,4,2\n", "Ada", "not ballots: line 4");
    check("", "Which?\nJ\nK\nJ\nJ\n", "J", "is read as a question");
    check("", "How was it?\nGood\nAverage\nAverage\n", "Average", "is read as a question");
    check("", "name,rank1\nSuma,Bob\nMedia,Bob\nEve,Ada\n", "Bob", "not read: name");
    refused(SCORES, "name,Ada,Bob\nEve,5,4\nSuma,0,5\n", "`Suma` could be a voter");
}

#[test]
fn a_fence_or_a_row_of_units_hides_no_people() {
    let rows = "Red,Ada,50\nRed,Bob,30\nBlue,Dan,45\n";
    for rules in [PEOPLE, "method = 'dhondt'\nseats = 2"] {
        check(rules, &format!("```csv\nlist,candidate,votes\n{rows}```\n"), "Ada; Dan", "");
        for units in [",,Anzahl", "(text),(text),(number)"] {
            check(rules, &format!("list,candidate,votes\n{units}\n{rows}"), "Ada; Dan", "not ballots: line 2");
        }
        refused(rules, &format!("list,candidate,votes\nRed,Eve,many\n{rows}"), "`many` is not");
    }
    check("method = 'dhondt'", "list,votes\n,Anzahl\nRed,60\nBlue,33\n", "Red", "not ballots: line 2");
}

#[test]
fn namesakes_are_sought_in_every_row() {
    let table = format!("Vorname;Name;Stimmen\n{}Cyd;Moor;900\n", "Ada;Lark;5\nBob;Moor;3\n".repeat(200));
    refused("", &table, "line 402: several people are called `Moor`");
}

#[test]
fn yes_and_no_may_have_totals() {
    check("", "answer,votes\nYes,7\nNo,12\n", "No", "is read as a question");
    check("", "answer,votes\nYes,7\nNo,12\nValid votes,19\n", "No", "not ballots: line 4");
    check("", "answer,votes,postal votes,total\nYes,7,9,16\nNo,12,1,13\n", "Yes", "not read: votes, postal votes");
    refused("", "answer,votes,abroad\nYes,7,9\nNo,12,1\n", "may hold only some");
    refused(YES_NO, "candidate,yes,no\nAda,1,0\nBob,0,1\n", "totals of yes and no do not say how many ballots");
    for [yes, no] in [["+", "-"], ["J", "N"]] {
        check("method = 'approval'", &format!("Ada,Bob\n{no},{yes}\n{yes},{yes}\n"), "Bob", &format!("`{yes}` as a vote"));
    }
}

#[test]
fn ballots_after_the_end_of_a_blt_file_are_refused() {
    let ballots = "2 1\n3 1 0\n0\n";
    let names = "\"Ada\"\n\"Bob\"\n";
    for rest in [format!("{names}9 2 0\n"), format!("9 2 0\n0\n{names}"), format!("{names}\"Chair\"\n2 1\n9 2 0\n0\n{names}")] {
        refused("", &format!("{ballots}{rest}"), "unexpected `9 2 0`");
    }
}

fn workbook(sheets: &[&str]) -> Vec<u8> {
    let cells = |row| str::split(row, ',').map(Value::Text).collect::<Vec<_>>();
    let sheets: Vec<Vec<Vec<Value<'_>>>> = sheets.iter().map(|sheet| sheet.lines().map(cells).collect()).collect();
    let sheets: Vec<Vec<&[Value<'_>]>> = sheets.iter().map(|rows| rows.iter().map(Vec::as_slice).collect()).collect();
    xlsx(&sheets.iter().map(Vec::as_slice).collect::<Vec<_>>())
}

#[test]
fn no_sheet_with_votes_is_passed_over() {
    let read = |rules: &str, sheets: &[&str], sheet: Option<&str>| {
        let options = ReadOptions { sheet: sheet.map(str::to_owned), ..ReadOptions::default() };
        let source = counter(rules).read("votes.xlsx", workbook(sheets).as_slice(), &options, &Meanings::default());
        source
            .map(|source| format!("{}\n{}", source.file.candidates.join("; "), notes(&source)))
            .unwrap_or_else(|error| error.to_string())
    };
    let north = "list,candidate,votes\nRed,Ada,50\nBlue,Dan,45";
    let south = "list,candidate,votes\nRed,Bob,9\nBlue,Eve,70";
    assert!(read(PEOPLE, &[north, south], None).contains("2 sheets may have ballots"));
    for wanted in ["Sheet2", "sheet2", "2"] {
        let expected = "Bob; Eve\nthe sheet `Sheet2` is read, and the others are left out: `Sheet1`\n";
        assert_eq!(read(PEOPLE, &[north, south], Some(wanted)), expected);
    }
    assert_eq!(
        read(PEOPLE, &["Counted on Monday", north], None),
        "Ada; Dan\nthe sheet `Sheet2` is read; the others look like notes, and are left out: `Sheet1`\n"
    );
    assert!(read(SCORES, &["Ada,Bob\n5,1\n4,2\n3,1O", "Ada,Bob\n0,5\n1,4"], None).contains("2 sheets may have ballots"));
}

#[test]
fn no_refusal_hands_the_count_to_another_sheet() {
    let read = |rules: &str, sheets: &[&str]| {
        let bytes = workbook(sheets);
        let source = counter(rules).read("votes.xlsx", bytes.as_slice(), &ReadOptions::default(), &Meanings::default());
        source.map(|source| source.file.candidates.join("; ")).unwrap_or_else(|error| error.to_string())
    };
    let last_year = "candidate,votes\nEve,7\nFay,3";
    for refused in [
        "Candidate,Votes,Incumbent\nAda,50,x\nBob,40,\nCyd,3,",
        "candidate,North,South\nAda,50,7\nBob,40,30",
        "Favourite,Runner-up\nAda,Bob\nAda,Cyd\nBob,Ada",
        "Rank 1,Rank 3\nAda,Bob",
        "Voter,Who should chair?\nv1,2\nv2,3\nv3,2",
        "Ada > Bob > Cyd\nBob > Ada > Cyd\nCyd > Ada > Ada,late\nCyd > Bob",
        "Ranking\nAda > Bob > Cyd\nBob > Ada > Cyd\nCyd > > ?\nCyd > Bob",
        "Election,Board\nAda,120\nBob,4O",
        "Result\nAda: 120 votes\nBob (40)",
        "Result\nAda 120 - Bob 40",
        "Election,Board\nSeats,2\nPapers issued,120\nTellers,3",
        "Chair,Deputy\nAda van der Berg,Bob de la Cruz\nBob de la Cruz,Ada van der Berg",
        "Ada got 40 votes\nBob got 120 votes",
        "Late ballots\nAll of the late ones were for Fay",
        "Result\nAda Clark 2010\nBob Smith 1850",
        "Proxies\nCyd,12",
        "Postal votes\n,For,Against\nTotal,3,9",
        "Change the date,3",
        "Proxy,Vote\nKim,No",
        "Postal votes\n9 against",
        "Who,Tally\nAda,|||||\nBob,III",
        "Ranking\nAda Bob Cyd\nBob Ada\nCyd Bob",
    ] {
        assert!(read("", &[refused, last_year]).contains("2 sheets may have ballots"), "{refused}");
    }
    let answers = "Ada,Bob\nyes,no\nyes,yes";
    assert!(read(YES_NO, &["Candidate,Yes,No\nAda,30,10\nBob,12,28", answers]).contains("2 sheets may have ballots"));
    for notes in [
        "Counted on Monday",
        "Counted on 3 May 2026\nMeeting closed at 19:30\nCounted by Kim\nChecked by Lou",
        "Counted by the tellers.\nThe ballots are in the safe.",
        "Board election 2026\nCounted on 3 May 2026",
        "Election,Board\nDate,2026-05-03 19:30",
        "Teller,Room\nKim,Hall\nLou,Attic",
    ] {
        assert_eq!(read("", &[notes, last_year]), "Eve; Fay", "{notes}");
    }
}

#[test]
fn a_list_is_told_what_it_loses_with_people_who_are_left_out() {
    let mut table = "list,candidate,station,votes\nRed,Ada,North,50\nBlue,Dan,North,45\n".to_owned();
    for station in 0..30 {
        table.push_str(&format!("Red,Bob,Ward {station},2\n"));
    }
    let options = ReadOptions { candidates: vec!["Ada".to_owned(), "Dan".to_owned()], ..ReadOptions::default() };
    let (_, notes) = count_with(counter(PEOPLE), &table, &options);
    assert_eq!(notes.matches("is not on the list of candidates").count(), 1, "{notes}");
    assert!(notes.contains("line 4: `Bob` is not on the list of candidates, and counts for nobody (60)"), "{notes}");
    assert!(notes.contains("do not count for their lists either: `Red` loses 60"), "{notes}");
}

#[test]
fn doubts_about_totals_are_few_and_their_number_is_bounded() {
    let rows = |count: u32| (0..count).map(|at| format!("Total Eclipse {at},{}\n", at + 2)).collect::<String>();
    let (_, notes) = count_with(counter(""), &format!("candidate,votes\nAda,500\nBob,100\n{}", rows(8)), &ReadOptions::default());
    assert_eq!(notes.matches("is counted as a name").count(), 5, "{notes}");
    assert!(notes.contains("more rows that are counted may be totals: 3"), "{notes}");
    refused("", &format!("candidate,votes\nAda,500\n{}", rows(50_001)), "too many rows look like totals");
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
    let notes = |rows: &str| read_labels_with_notes(format!("name,list,position\n{rows}").as_bytes()).unwrap().1;
    assert!(notes("Abe,Red,2\nZoe,Red,1\n")[0].to_string().contains("`position` is read as the order"));
    assert!(notes("Abe,Red,1\nUma,Blue,1\nZoe,Red,2\n").is_empty());
    for (row, cause) in [("Zoe,Red,1", "is 1 here and in line 2"), ("Zoe,Red,", "needs a number")] {
        let error = read_labels(format!("name,list,position\nAbe,Red,1\n{row}\n").as_bytes()).unwrap_err().to_string();
        assert!(error.contains(cause), "{error}");
    }
    check("method = 'dhondt'\n[lists]", "list,candidate,Platz,votes\nRed,Zoe,1,5\nRed,Abe,2,9\n", "Zoe", "");
    check(
        "method = 'dhondt'\n[lists]",
        "list,candidate,position,votes\nRed,Abe,2,9\nRed,Zoe,1,5\n",
        "Zoe",
        "`position` is read as the order",
    );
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
const TABLES: [(&str, &str); 10] = [
    ("method = 'approval'", "Ada,Bob,Cyd\n1,0,1\n1,1,0\n1,0,0"),
    ("", "candidate,votes\nAda,6\nBob,4\nCyd,1"),
    ("method = 'instant-runoff'", "rank1,rank2\nAda,Bob\nBob,Ada\nAda,Cyd"),
    ("method = 'schulze'", "Ada,Bob,Cyd\n1,2,3\n2,1,3\n1,3,2"),
    ("method = 'schulze'", "voter,rank,candidate\n1,1,Ada\n1,2,Bob\n2,1,Ada"),
    ("method = 'approval'", "Your vote\nAda|Bob\nAda\nAda"),
    (SCORES, "Ada,Bob,Cyd\n5,2,0\n4,0,3\n0,3,1"),
    (YES_NO, "Ada,Bob\nYes,No\nYes,Yes\nNo,No"),
    (LISTS, "list,votes\nRed,60\nBlue,33\nGreen,8"),
    (PEOPLE, "list,candidate,votes\nRed,Ada,50\nRed,Bob,30\nBlue,Dan,45"),
];
/// Tables of totals, each with three rows.
const TOTALS: [(&str, &str); 5] = [
    ("", "candidate,votes\nAda,6\nBob,4\nCyd,1"),
    ("", "answer,votes\nYes,12\nNo,7\nAbstain,1"),
    (LISTS, "list,votes\nRed,60\nBlue,33\nGreen,8"),
    (LISTS, "list,candidate,votes\nBlue,Dan,45\nRed,Ada,50\nRed,Bob,30"),
    (PEOPLE, "list,candidate,votes\nBlue,Dan,45\nRed,Ada,50\nRed,Bob,30"),
];
/// A table of each kind in which the rows of Eve decide.
const ROWS_OF_EVE: [(&str, &str); 9] = [
    ("method = 'instant-runoff'", "rank1,rank2\nAda,Bob\nEve,Ada\nEve,Bob"),
    ("method = 'instant-runoff'", "rank1,rank2,count\nAda,Bob,3\nEve,Ada,7"),
    ("method = 'schulze'", "name,Ada,Bob,count\nUma,1,2,1\nEve,2,1,5"),
    ("method = 'approval'", "name,Ada,Bob,count\nUma,x,,1\nEve,,x,5"),
    (SCORES, "name,Ada,Bob\nUma,5,4\nEve,0,5"),
    (YES_NO, "name,Ada,Bob,count\nUma,Yes,No,1\nEve,No,Yes,5"),
    ("", "candidate,votes\nAda,6\nEve,9\nBob,4"),
    (LISTS, "list,votes\nBlue,33\nEve,60\nAmber,8"),
    (PEOPLE, "list,candidate,votes\nRed,Ada,30\nRed,Eve,50\nBlue,Dan,45"),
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

fn sorted(names: &str) -> String {
    let mut names: Vec<&str> = names.split("; ").collect();
    names.sort_unstable();
    names.join("; ")
}

/// Returns the winners, unless the table is refused.
fn winners(rules: &str, table: &str) -> Option<String> {
    let mut counter = counter(rules);
    let source = read(&mut counter, table, &ReadOptions::default()).ok()?;
    let counted = counter.count(counter.settle_doubts(source).ok()?).ok()?;
    let mut elected = counted.elected();
    elected.sort_unstable();
    Some(elected.join("; "))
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

    #[test]
    fn further_votes_are_counted_or_refused(
        (rules, table) in select(&TOTALS[..]),
        heading in select(&["", "abroad", "Urne 2", "Precinct 7", "hall", "postal votes", "2019", "Eve"][..]),
        more in prop::array::uniform3(4..200_u32),
    ) {
        let mut added = format!("{}\n", table.lines().next().unwrap());
        for (row, more) in table.lines().skip(1).zip(more) {
            let (names, votes) = row.rsplit_once(',').unwrap();
            added += &format!("{names},{}\n", votes.parse::<u32>().unwrap() + more);
        }
        let more = more.map(|votes| votes.to_string());
        let changed = with_column(table, heading, &more.each_ref().map(String::as_str));
        prop_assert!(winners(rules, &changed).is_none_or(|found| Some(found) == winners(rules, &added)), "{changed}");
    }

    #[test]
    fn a_column_about_the_voters_changes_no_winner(
        (rules, table) in select(&TABLES[..]),
        heading in select(&["id", "age", "phone", "timestamp", "comment"][..]),
        cells in prop::array::uniform3(18..99_999_u32),
    ) {
        let cells = cells.map(|number| number.to_string());
        let changed = with_column(table, heading, &cells.each_ref().map(String::as_str));
        prop_assert!(winners(rules, &changed).is_some() && winners(rules, &changed) == winners(rules, table), "{changed}");
    }

    #[test]
    fn a_row_of_sums_changes_no_winner(
        (rules, table) in select(&TOTALS[..]),
        label in select(&["Total", "Alle", "Valid", "Valid votes", "Sum", "Wähler", "Total Red", "Both", "Eve"][..]),
    ) {
        let sum: u32 = table.lines().skip(1).map(|row| row.rsplit_once(',').unwrap().1.parse::<u32>().unwrap()).sum();
        let changed = format!("{table}\n{}{label},{sum}\n", if table.starts_with("list,candidate") { "Red," } else { "" });
        prop_assert!(winners(rules, &changed).is_none_or(|found| Some(found) == winners(rules, table)), "{changed}");
    }

    /// A row with a word from the readers' vocabulary, as a voter or a candidate, counts like one with any other name.
    #[test]
    fn a_row_is_counted_or_refused_whatever_its_name(
        (rules, table) in select(&ROWS_OF_EVE[..]),
        name in select(&["Valid", "Wähler", "Suma", "Sum", "Media", "Cast", "Voters", "Somme"][..]),
    ) {
        let changed = table.replace("Eve", name);
        prop_assert!(winners(rules, &changed).is_none_or(|found| sorted(&found.replace(name, "Eve")) == winners(rules, table).unwrap()), "{changed}");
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

#[test]
fn a_cell_of_totals_that_may_hold_several_names_is_not_elected_as_one() {
    let table = "choices,count\nAda;Cyd,5\nBob,3\nAda,1\n";
    refused("method = 'approval'", table, "`Ada;Cyd` could be one name or several");
    assert_eq!(with_candidates("method = 'approval'", table, &["Ada", "Bob", "Cyd"]), "Ada");
}

#[test]
fn a_column_that_describes_the_candidates_is_never_elected() {
    let rules = "method = 'plurality'";
    check(rules, "Candidate,Votes,Elected\nAda,50,x\nBob,41,\nCyd,7,\n", "Ada", "not read: Elected");
    check(rules, "Candidate,Votes,Elected\nAda,50,yes\nBob,41,no\nCyd,7,no\n", "Ada", "not read: Elected");
    check(rules, "Candidate;Votes;%\nAda;120;55,0\nBob;98;44,9\n", "Ada", "not read: %");
    check(rules, "Candidate,Votes,Share\nAda,120,55.1%\nBob,98,44.9%\n", "Ada", "not read: Share");
    refused(rules, "Candidate,Votes,Incumbent\nAda,50,\nBob,41,x\nCyd,7,\n", "`Incumbent` could be a candidate");
}

#[test]
fn a_total_that_the_rows_do_not_give_is_pointed_out() {
    let rules = "method = 'plurality'";
    check(rules, "candidate,votes\nAda,50\nBob,17\nCyd,7\nTotal,128\n", "Ada", "the total is 128, but the rows add up to 74");
    let people = "list,candidate,votes\nRed,Ada,50\nRed,Bob,3\nBlue,Dan,45\nBlue,Eve,20\nTotal,,145\n";
    check(PEOPLE, people, "Ada; Dan", "the total is 145, but the rows add up to 118");
    for total in [121, 128] {
        let table = format!("candidate,votes\nAda,50\nBob,71\nBlank,7\nTotal,{total}\n");
        let (_, notes) = count_with(counter(rules), &table, &ReadOptions::default());
        assert!(!notes.contains("add up to"), "{notes}");
    }
}

#[test]
fn one_employer_does_not_become_two_in_silence() {
    let people = read_labels("name,employer\nAda,Acme\nBob,Ａｃｍｅ\n".as_bytes()).unwrap();
    assert_eq!(people[1].get("employer"), Some("Acme"));
    for ditto in ["\"\"\"\"", "Ditto"] {
        let (_, notes) = read_labels_with_notes(format!("name,employer\nAda,Acme\nBob,{ditto}\n").as_bytes()).unwrap();
        assert!(notes.iter().any(|note| note.to_string().contains("line 3: a ditto mark")), "{ditto}: {notes:?}");
    }
}

#[test]
fn somebody_who_ties_with_the_row_above_is_not_dropped_as_its_total() {
    refused("", "candidate,votes\nAda,50\nWähler,50\nBob,30\n", "as many votes as the row above");
    assert_eq!(with_candidates("", "candidate,votes\nAda,50\nValid,50\n", &["Ada"]), "Ada");
}

#[test]
fn a_first_row_with_a_number_is_not_skipped_as_a_row_of_units() {
    refused("", "id,candidate,votes\n17,Ada,proxy\n18,Bob,3\n19,Cy,1\n", "proxy");
}

#[test]
fn a_person_without_a_list_loses_no_votes() {
    let rows = "Red,Ada,10\n,Bob,30\nBlue,Cyd,25\n,Dan,2\n";
    let lists = ReadOptions { candidates: vec!["Red".to_owned(), "Blue".to_owned()], ..ReadOptions::default() };
    for head in ["list,candidate,votes", "list,surname,votes"] {
        let table = format!("{head}\n{rows}");
        for rules in [LISTS, PEOPLE] {
            refused(rules, &table, "line 3: `Bob` has votes, but no list");
        }
        assert!(read(&mut counter(LISTS), &table, &lists).is_err_and(|error| error.contains("`Bob` has votes, but no list")));
    }
    refused(LISTS, &format!("list,candidate,votes\nPink,,4\n{rows}"), "`Bob` has votes, but no list");
    refused(LISTS, "list,candidate,votes\n1,Ada,10\n,Bob,30\n2,Cyd,25\n", "`Bob` has votes, but no list");
    let alone = "list,candidate,votes\nRed,Ada,10\nRed,,30\nBlue,Cyd,25\n,Blank,3\n";
    check("method = 'dhondt'", alone, "Red", "the people on the lists are not named");
}

#[test]
fn a_repeated_name_is_added_up_only_if_a_column_explains_it() {
    for table in [
        "candidate,votes\nAda,10\nBob,8\nBob,8\nCyd,3\n",
        "candidate,votes\nAda,10\nBob,8\nBOB,7\nCyd,3\n",
        "id,candidate,votes\n1,Ada,10\n2,Bob,8\n3,Bob,8\n4,Cyd,3\n",
        "candidate,party,votes\nAda,Red,10\nBob,Red,8\nBob,Blue,7\n",
        "station,candidate,votes\nNorth,Ada,10\nNorth,Bob,8\nNorth,Bob,8\nSouth,Ada,3\n",
    ] {
        refused("", table, "already has a row");
    }
    refused(LISTS, "list,votes\nRed,10\nBlue,8\nBlue,8\n", "line 4: `Blue` already has a row");
    check("method = 'dhondt'", "list,votes\nRed,10\nBlue,8\nRed,1\nBlue,7\n", "Blue", "are added up");
    check("", "district,candidate,votes\nNorth,Ada,10\nNorth,Bob,8\nSouth,Bob,8\n", "Bob", "not read: district");
    check("", "station,candidate,votes\nNorth,Ada,10\n,Bob,8\nSouth,Ada,1\n,Bob,8\n", "Bob", "not read: station");
    check("", "candidate,votes\nAda,10\nBob,8\ncandidate,votes\nAda,1\nBob,8\n", "Bob", "not ballots: line 4");
    for head in ["vote,count", "option,count", "candidate,weight"] {
        assert_eq!(winners("", &format!("{head}\nAda,10\nBob,8\nBob,8\nCyd,3\n")).as_deref(), Some("Bob"), "{head}");
    }
}

#[test]
fn offices_and_rounds_are_never_added_up() {
    let offices = "office,candidate,votes\nChair,Ada,10\nChair,Bob,8\nTreasurer,Bob,7\nTreasurer,Cyd,11\n";
    refused("", offices, "line 4: the column `office` has both `Chair` and `Treasurer`");
    refused("", "round,candidate,votes\n1,Ada,10\n1,Bob,6\n1,Cyd,5\n2,Ada,10\n2,Bob,11\n", "`round` has both `1` and `2`");
    for heading in ["contest", "office"] {
        let ballots = format!("{heading},voter,vote\nChair,a,Ada\nChair,b,Ada\nTreasurer,a,Bob\nTreasurer,b,Bob\n");
        refused("", &ballots, "has both `Chair` and `Treasurer`");
    }
    for rules in [LISTS, PEOPLE] {
        let people = "round,list,candidate,votes\n1,Red,Ada,10\n1,Blue,Bob,6\n2,Red,Ada,3\n2,Blue,Bob,11\n";
        refused(rules, people, "`round` has both `1` and `2`");
    }
    check("", "office,candidate,votes\nChair,Ada,10\nChair,Bob,8\nTotal,,18\n", "Ada", "not read: office");
    check("", "district,candidate,votes\n1,Ada,10\n1,Bob,6\n2,Ada,3\n2,Bob,11\n", "Bob", "not read: district");
    refused("", "question,answer,votes\nBudget,Yes,10\nBudget,No,6\nFees,Yes,3\nFees,No,11\n", "question");
    check("", "voter,office,vote\na,Leeds,Ada\nb,York,Bob\nc,York,Ada\n", "Ada", "not read: voter, office");
}

#[test]
fn a_position_in_words_is_an_office() {
    let table = "candidate,votes\nAda,10\nBob,8\nDan,7\nCyd,11";
    let offices = with_column(table, "position", &["Chair", "Chair", "Treasurer", "Treasurer"]);
    refused("", &offices, "line 4: the column `position` has both `Chair` and `Treasurer`");
    refused("", &with_column(table, "Position", &["1st Deputy", "2nd Deputy", "Seat 3", "Seat 4"]), "has both `1st Deputy`");
    refused("", "position,vote\nChair,Ada\nTreasurer,Bob\nTreasurer,Bob\n", "`position` has both");
    for places in [["2", "3", "4", "1"], ["2nd", "3rd", "4th", "1st"], ["2.", "3.", "4.", "1."], ["Second", "=3", "T4", "First"]] {
        check("", &with_column(table, "position", &places), "Cyd", "not read: position");
    }
    check("", &with_column(table, "position", &["Chair"; 4]), "Cyd", "not read: position");
}

#[test]
fn a_column_that_gives_each_group_its_own_candidates_may_be_the_office() {
    let table = "candidate,votes\nAda,10\nBob,8\nDan,7\nCyd,11";
    for heading in ["role", "Funktion", "seat", "ward", ""] {
        for cells in [["A", "A", "B", "B"], ["A", "B", "A", "B"], ["A", "", "B", ""], ["A", "A", "A", "B"]] {
            let table = with_column(table, heading, &cells);
            refused("", &table, "has both `A` and `B`");
            assert_eq!(with_candidates("", &table, &["Ada", "Bob", "Cyd", "Dan"]), "Cyd");
        }
    }
    refused("", "role,candidate,votes\nChair,Ada,10\nChair,Bob,8\nClerk,Bob,7\nClerk,Cyd,11\n", "`role` has both");
    let people = "body,list,candidate,votes\nBoard,Red,Ada,10\nBoard,Blue,Bob,6\nAudit,Red,Cyd,3\nAudit,Blue,Dan,11\n";
    for rules in [LISTS, PEOPLE] {
        refused(rules, people, "`body` has both `Board` and `Audit`");
    }
    assert_eq!(with_candidates(PEOPLE, people, &["Ada", "Bob", "Cyd", "Dan"]), "Ada; Dan");
}

#[test]
fn a_column_about_candidates_or_places_is_no_office() {
    let table = "candidate,votes\nAda,10\nBob,8\nDan,7\nCyd,11";
    for heading in ["party", "Party name", "gender", "status", "First name"] {
        assert_eq!(winners("", &with_column(table, heading, &["A", "A", "B", "B"])).as_deref(), Some("Cyd"), "{heading}");
    }
    for cells in [["Cook", "Nurse", "Cook", "Clerk"], ["Cook", "Nurse", "Smith", "Clerk"]] {
        check("", &with_column(table, "occupation", &cells), "Cyd", "not read: occupation");
    }
    let wards = "ward,candidate,votes\nNorth,Ada,10\nNorth,Bob,8\nNorth,Eve,1\nSouth,Ada,3\nSouth,Bob,9\nSouth,Fay,1\n";
    check("", wards, "Bob", "not read: ward");
    let people = "list,colour,candidate,votes\nLeft,Red,Ada,10\nLeft,Red,Bob,6\nRight,Blue,Cyd,3\nRight,Blue,Dan,11\n";
    check(PEOPLE, people, "Ada; Dan", "not read: colour");
}

#[test]
fn no_doubt_about_the_sums_of_lists_is_reduced_to_a_note() {
    let copied = "list,candidate,votes\nRed,Ada,10\nRed,Bob,8\nRed,Bob,8\nBlue,Cyd,20\n";
    refused(LISTS, copied, "`Bob` has more rows");
    refused(LISTS, &format!("{copied}Red,,3\n"), "`Bob` has more rows");
    let stations = "list,candidate,votes\nRed,Ada Lark,25\nBlue,Dan Roy,35\nRde,Ada Lark,25\nBlue,Dan Roy,9\n";
    refused(LISTS, stations, "may be one person");
    let surnames = "list,surname,votes\nRed,Lark,10\nRed,Moor,8\nRed,Total Red,19\nBlue,Roy,20\n";
    refused(LISTS, surnames, "`Total Red` looks like a total");
    // With votes for a list alone, only the lists are counted.
    let alone = surnames.replace("Red,Total Red,19", "Red,,1\nRed,Total Red,19");
    check("method = 'dhondt'", &alone, "Blue", "not ballots: line 5");
    // These doubts leave the sums as they are.
    check("method = 'dhondt'", &stations.replace("Rde,Ada Lark", "Red,Ada Larke"), "Red", "are not named");
    let districts = "district,list,candidate,votes\nNorth,Red,Ada,10\nNorth,Red,Bob,8\nSouth,Red,Bob,8\nNorth,Blue,Cyd,20\n";
    check("method = 'dhondt'", districts, "Red", "are not named");
}

#[track_caller]
pub(crate) fn advice(rules: &str, text: &str) -> String {
    match counter(rules).read("votes.csv", text.as_bytes(), &ReadOptions::default(), &Meanings::default()) {
        Err(OpenError::Content { error, .. }) => error.advice.to_string(),
        _ => panic!("not refused: {text}"),
    }
}

#[test]
fn decimal_weights_are_refused_with_a_remedy() {
    for (rules, text) in [
        ("", "voter,vote,weight\na,Ada,1.5\nb,Bob,2\n"),
        ("", "voter;vote;weight\na;Ada;0,25\nb;Bob;2\n"),
        (PEOPLE, "list,candidate,votes\nRed,Ada,1.5\nBlue,Bob,2\n"),
        ("", "2 1\n1.5 1 2 0\n2 2 0\n0\nAda\nBob\nChair\n"),
        ("", "2: Bob > Ada\n1.5: Ada > Bob\n"),
        ("", "#/Candidates: Ada; Bob\n#/Weight Allowed: true\nAda > Bob ^1.5\n"),
    ] {
        assert!(advice(rules, text).contains("multiply all weights by the same number"), "{text}");
    }
    assert!(!advice("", "voter,vote,weight\na,Ada,many\nb,Bob,2\n").contains("multiply"));
    check("", "voter,vote,weight\na,Ada,1.125\nb,Bob,2\n", "Ada", "line 2: `1.125` is read as 1125; if it has decimals, multiply");
}

#[test]
fn write_ins_without_a_list_are_refused_with_a_remedy() {
    let table = "list,candidate,votes\nRed,Ada,10\nBlue,Cyd,20\n,Write-ins,25\n";
    for rules in [LISTS, PEOPLE] {
        assert!(advice(rules, table).contains("write `Write-ins` as the list too"));
    }
    let mended = table.replace(",Write-ins", "Write-ins,Write-ins");
    assert_eq!(winners("method = 'dhondt'", &mended).as_deref(), Some("Cyd"));
}

#[test]
fn no_figure_about_the_vote_is_elected() {
    let table = |label: &str| format!("candidate,votes\nAda,10\nBob,8\n{label},32\n");
    for label in ["Did not vote", "Nichtwähler", "Quorum", "Ballots issued", "Non-votants", "Ausentes"] {
        check("", &table(label), "Ada", "not ballots: line 4");
        assert_eq!(with_candidates("", &table(label), &["Ada", "Bob", label]), label);
    }
    for label in ["Majority", "Majorité absolue"] {
        refused("", &table(label), &format!("line 4: `{label}` could be a name"));
        assert_eq!(with_candidates("", &table(label), &["Ada", "Bob"]), "Ada");
        assert_eq!(with_candidates("", &table(label), &["Ada", "Bob", label]), label);
    }
    check("", &table("Excused"), "Ada", "`Excused` is read as people who did not vote");
    for rows in ["Two thirds,12\nUnanimity,8\nSimple majority,20\nLot,1", "Past,10\nFuture,5\nPresent,15"] {
        refused("", &format!("option,votes\n{rows}\n"), "could be a name, or a figure");
    }
    refused("", "candidate,votes,note\nAda,10,\nBob,8,\nBob,8,copy\n", "`Bob` already has a row");
}

#[test]
fn a_row_for_others_keeps_its_votes_and_is_pointed_out() {
    check("", "candidate,votes\nAda,10\nBob,8\nOthers,5\n", "Ada", "line 4: `Others` is counted as one name");
    check("", "candidate,votes\nAda,10\nBob,8\nSonstige,32\n", "Sonstige", "line 4: `Sonstige` is counted as one name");
}

/// Returns the winners and the number of ballots, unless the table is refused.
fn outcome(rules: &str, table: &str, names: &[&str]) -> Option<(String, u64)> {
    let options = ReadOptions { candidates: names.iter().map(|name| (*name).to_owned()).collect(), ..ReadOptions::default() };
    let source = read(&mut counter(rules), table, &options).ok()?;
    let Ballots::Rankings(ballots) = &source.file.ballots else { panic!("{table}") };
    Some((count_with(counter(rules), table, &options).0, ballots.iter().map(|ballot| ballot.count).sum()))
}

/// Tables of totals without their numbers: the rules, the headings of the names, the rows, and the candidates.
const NAMES: [(&str, &str, [&str; 3], [&str; 3]); 5] = [
    ("", "candidate", ["Ada", "Bob", "Cyd"], ["Ada", "Bob", "Cyd"]),
    ("", "answer", ["Tea", "Coffee", "Water"], ["Tea", "Coffee", "Water"]),
    (LISTS, "list", ["Red", "Blue", "Green"], ["Red", "Blue", "Green"]),
    (LISTS, "list,candidate", ["Red,Ada", "Blue,Bob", "Green,Cyd"], ["Red", "Blue", "Green"]),
    (PEOPLE, "list,candidate", ["Red,Ada", "Blue,Bob", "Green,Cyd"], ["Ada", "Bob", "Cyd"]),
];
/// A word that no vocabulary has.
const WORD: &str = "Q[a-z]{2}x[a-z]{3}";

/// Numbers of votes without a tie, of which none is the sum of the others.
fn votes() -> [std::ops::Range<u64>; 3] {
    [90..120, 50..60, 5..20]
}

/// Returns a row for each name, with `cells` before or behind it.
fn block(cells: &str, is_first: bool, names: [&str; 3], votes: [u64; 3]) -> String {
    let row = |(name, votes)| if is_first { format!("{cells},{name},{votes}\n") } else { format!("{name},{cells},{votes}\n") };
    names.into_iter().zip(votes).map(row).collect()
}

fn headings(others: &str, is_first: bool, names: &str) -> String {
    if is_first { format!("{others},{names},votes\n") } else { format!("{names},{others},votes\n") }
}

// These laws draw their words at random, and check the turnout too. Words from a list would only test the readers' own lists.
proptest! {
    #![proptest_config(ProptestConfig { cases: 200, rng_seed: RngSeed::Fixed(92), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_second_vote_is_never_added_to_the_first(
        (rules, head, names, listed) in select(&NAMES[..]),
        heading in WORD,
        [one, other] in select(&[["1", "2"], ["Fees", "Sale"], ["2024", "2026"]][..]),
        (first, second) in (votes(), votes()),
        (is_first, has_listed) in any::<(bool, bool)>(),
    ) {
        let table = headings(&heading, is_first, head) + &block(one, is_first, names, first) + &block(other, is_first, names, second);
        prop_assert_eq!(outcome(rules, &table, if has_listed { &listed } else { &[] }), None, "{}", table);
    }

    #[test]
    fn a_place_with_the_sums_of_others_is_never_counted(
        (rules, head, names, listed) in select(&NAMES[..]),
        label in prop_oneof![WORD, Just("Total".to_owned())],
        (north, south, east) in (votes(), votes(), votes()),
        at in 0..3_usize,
        (is_first, has_listed, has_counties) in any::<(bool, bool, bool)>(),
    ) {
        prop_assume!(north != south);
        let listed: &[&str] = if has_listed { &listed } else { &[] };
        let place = |name: &str, votes| block(&if has_counties { format!("Elm,{name}") } else { name.to_owned() }, is_first, names, votes);
        let mut blocks = vec![place("North", north), place("South", south)];
        if has_counties {
            blocks.push(block("Oak,East", is_first, names, east));
        }
        let head = headings(if has_counties { "county,precinct" } else { "precinct" }, is_first, head);
        let right = outcome(rules, &(head.clone() + &blocks.concat()), listed);
        prop_assert!(right.is_some(), "{head}{}", blocks.concat());
        blocks.insert(at, place(&label, [0, 1, 2].map(|name| north[name] + south[name])));
        let table = head + &blocks.concat();
        prop_assert!(outcome(rules, &table, listed).is_none_or(|found| Some(found) == right), "{table}");
    }

    #[test]
    fn a_row_with_the_sum_changes_neither_winner_nor_turnout(
        (rules, head, names, listed) in select(&NAMES[..3]),
        label in prop_oneof![WORD, WORD.prop_map(|word| format!("Total {word}"))],
        votes in votes(),
        at in 0..5_usize,
        (has_listed, includes_blanks) in any::<(bool, bool)>(),
    ) {
        let listed: &[&str] = if has_listed { &listed } else { &[] };
        let mut rows: Vec<String> = names.iter().zip(votes).map(|(name, votes)| format!("{name},{votes}\n")).collect();
        rows.push("Blank,4\n".to_owned());
        let right = outcome(rules, &format!("{head},votes\n{}", rows.concat()), listed);
        rows.insert(at, format!("{label},{}\n", votes.iter().sum::<u64>() + if includes_blanks { 4 } else { 0 }));
        let table = format!("{head},votes\n{}", rows.concat());
        prop_assert!(right.is_some() && outcome(rules, &table, listed).is_none_or(|found| Some(found) == right), "{table}");
    }
}

#[test]
fn rows_are_added_up_only_across_places() {
    let table = |heading: &str, name: &str| format!("{heading},{name},Votes\nA,Ada,20\nA,Bob,12\nB,Ada,9\nB,Bob,23\n");
    for name in ["Candidate", "Answer"] {
        for heading in ["Resolution", "Item", "TOP", "Stage", "Ballot", "year", "Teller", "No"] {
            refused("", &table(heading, name), &format!("`{heading}` has both `A` and `B`"));
        }
        for heading in
            ["Polling place", "Ward", "County", "Ballot box", "Method", "Channel", "Wahlkreis", "Bureau", "Mesa", "Branch"]
        {
            check("", &table(heading, name), "Bob", &format!("rows are added up across `{heading}`"));
        }
    }
    refused("", "Resolution,Answer,Votes\n1,For,50\n1,Against,5\n2,For,20\n2,Against,35\n", "`Resolution` has");
    refused("", "Candidate,Branch,Votes\nAda Lark,North,12\nJohn Smith,South,9\nJohn Smith,East,4\n", "already has a row");
    check("", "Name,Team,Vote,Votes\nAnn,A,Yes,5\nBen,A,No,2\nCy,B,Yes,3\nDi,B,No,1\n", "Yes", "not read: Name, Team");
    check("", "Branch,Vote,Votes\nNorth,Yes,100\nSouth,Yes,100\nEast,Yes,200\nWest,No,70\n", "Yes", "across `Branch`");
}

#[test]
fn ballots_on_several_items_are_not_added_up() {
    let options = ReadOptions { rank_columns: vec!["Stimme".to_owned()], ..ReadOptions::default() };
    let table = "TOP;Name;Stimme\n3;Ann;Ja\n3;Ben;Ja\n3;Cat;Ja\n4;Ann;Nein\n4;Ben;Nein\n4;Cat;Ja\n";
    assert!(read(&mut counter(""), table, &options).is_err_and(|error| error.contains("`TOP` has both `3` and `4`")));
    assert_eq!(count_with(counter(""), &table.replace("4;Ann", "4;Dan").replace("4;Ben", "4;Eve"), &options).0, "Ja");
    let kiosk = format!("Saal;Name;Stimme\n{}", "A;Kim;Ja\nB;Kim;Ja\nA;Kim;Nein\n".repeat(3));
    assert_eq!(count_with(counter(""), &kiosk, &options).0, "Ja");
    check("", "Answer,Votes\nFor,50\nAgainst,5\nFor,20\nAgainst,35\n", "For", "line 4: `For` has several rows");
}

#[test]
fn a_total_in_any_column_is_not_counted_twice() {
    let methods =
        "Candidate,Method,Votes\nAda,In person,20\nAda,Mail,10\nAda,Total,30\nBob,In person,23\nBob,Mail,10\nBob,Total,34\n";
    refused("", methods, "line 4: in `Method`, `Total` seems to repeat");
    check("", "Candidate,Method,Votes\nAda,Total,30\nBob,Total,33\n", "Bob", "not read: Method");
    let places = "Precinct,Candidate,Votes\nNorth,Ada,20\nNorth,Bob,10\nSouth,Ada,10\nSouth,Bob,15\nElm,Ada,30\nElm,Bob,25\n";
    refused("", places, "`Elm` seems to repeat");
    refused("", &format!("{places}East,Ada,4\nEast,Bob,9\n"), "`Elm` seems to repeat");
    check("", "ward,candidate,votes\nNorth,Ada,3\nNorth,Bob,2\nSouth,Ada,3\nSouth,Bob,2\n", "Ada", "across `ward`");
}

#[test]
fn no_kind_of_ballot_stands_as_a_candidate() {
    let table = |label: &str| format!("Candidate,Votes\nAda,20\nBob,18\n{label},30\n");
    for label in ["Spoiled papers", "Rejected ballot papers", "Blank/spoilt", "Blanks and spoilt", "Overvotes", "Over Votes"] {
        check("", &table(label), "Ada", "read as an invalid vote");
    }
    for label in ["Blank papers", "Under Votes", "Undervotes"] {
        check("", &table(label), "Ada", "read as a vote for nobody");
    }
    for (label, ballots) in [("Ballot papers not returned", 38), ("Total ballots mailed", 38), ("Informal", 68)] {
        refused("", &table(label), &format!("`{label}` could be a name"));
        assert_eq!(outcome("", &table(label), &["Ada", "Bob"]), Some(("Ada".to_owned(), ballots)));
        assert_eq!(with_candidates("", &table(label), &["Ada", "Bob", label]), label);
    }
    refused("", &table("Rejected"), "`Rejected` could be a name");
    for [yes, no] in
        [["Approved", "Rejected"], ["Votes for", "Votes against"], ["Ja-Stimmen", "Nein-Stimmen"], ["Yes votes", "No votes"]]
    {
        assert_eq!(winners("", &format!("answer,votes\n{yes},7\n{no},12\n")).as_deref(), Some(no));
    }
    for name in ["Ada Blank", "Blanka Blank", "Over Under"] {
        check("", &table(name), name, "");
    }
}

#[test]
fn an_unlisted_sum_is_no_blank_ballot() {
    let ballots = |rows: &str| outcome("", &format!("Candidate,Votes\nAda,20\nBob,12\n{rows}\n"), &["Ada", "Bob"]).unwrap().1;
    assert_eq!(ballots("Over Votes,3\nUnder Votes,30\nTimes Cast,65"), 65);
    assert_eq!(ballots("Informal,3\nFormal,32\nAll told,35"), 35);
    let options = ReadOptions { candidates: vec!["Ada".to_owned(), "Bob".to_owned()], ..ReadOptions::default() };
    let (_, notes) = count_with(counter(""), "Candidate,Votes\nAda,20\nBob,12\nCyd,7\n", &options);
    assert!(notes.contains("`Cyd` is not on the list of candidates, and counts for nobody (7)"), "{notes}");
    assert_eq!(outcome("method = 'approval'", "choices,count\nAda;Cyd,5\nBob,3\nAda,2\n", &["Ada", "Bob", "Cyd"]).unwrap().1, 10);
}

#[test]
fn those_who_stayed_at_home_are_not_in_the_turnout() {
    let table = "Candidat;Voix\nInscrits;100\nAbstentions;40\nVotants;60\nBlancs et nuls;5\nExprimés;55\nAda;30\nBob;25\n";
    assert_eq!(outcome("", table, &[]), Some(("Ada".to_owned(), 60)));
    check("", table, "Ada", "the abstentions are read as people who did not vote");
    assert_eq!(outcome("", &table.replace(";60", ";100"), &[]), Some(("Ada".to_owned(), 100)));
    refused("", &table.replace(";60", ";61"), "`Votants` is 61, but the rows add up to 100");
    check("", "Candidate,Votes\nAda,30\nBob,25\nBallots cast,40\n", "Ada", "is 40, but the rows add up to 55");
}

#[test]
fn independents_are_no_list() {
    let table = "Party,Candidate,Votes\nRed,Ada,50\nRed,Bob,10\nIndependent,Cyd,35\nIndependent,Dan,33\nBlue,Eve,40\n";
    for rules in [LISTS, PEOPLE] {
        refused(rules, table, "line 5: the votes of everybody who is `Independent`");
    }
    check("method = 'dhondt'", &table.replace("Independent,Dan", "Dan,Dan"), "Ada", "");
}

#[test]
fn a_swing_beside_the_votes_is_no_candidate() {
    check("", "Candidate,Party,Votes,%,±\nAda,Red,120,48.0,+2.1\nBob,Blue,130,52.0,-2.1\n", "Bob", "±");
    let chosen = ReadOptions { weight_column: Some("Votes".to_owned()), ..ReadOptions::default() };
    assert_eq!(count_with(counter(""), "Candidate,Votes,Incumbent\nAda,50,\nBob,41,x\nCyd,7,\n", &chosen).0, "Ada");
}

#[test]
fn small_or_unanimous_places_may_equal_others_by_chance() {
    let table = |rows: &str| format!("Station,Answer,Votes\n{}\n", rows.replace('|', "\n"));
    check("", &table("A,Yes,2|A,No,0|B,Yes,1|B,No,1|C,Yes,3|C,No,1"), "Yes", "across `Station`");
    check("", &table("A,Yes,12|A,No,0|B,Yes,12|B,No,0"), "Yes", "across `Station`");
    refused("", &table("A,Yes,12|A,No,0|B,Yes,9|B,No,0|C,Yes,21|C,No,0"), "`C` seems to repeat");
}

#[test]
fn headings_of_places_are_told_from_those_of_rounds() {
    let rows = "Candidate,Votes\nA,Ada,20\nA,Bob,12\nB,Ada,9\nB,Bob,23\n";
    refused("", &format!("Counting round,{rows}"), "`Counting round` has both");
    for heading in ["Counting group", "PrecinctName", "PrecinctID", "Gemeindename", "Bundesland", "Kanton"] {
        check("", &format!("{heading},{rows}"), "Bob", &format!("across `{heading}`"));
    }
}

#[test]
fn an_outcome_is_no_office() {
    for heading in ["Outcome", "Ergebnis", "Résultat"] {
        let table = with_column("candidate,votes\nAda,11\nBob,10\nDan,7\nCyd,5", heading, &["Won", "Won", "Lost", "Lost"]);
        assert_eq!(winners("seats = 2", &table).as_deref(), Some("Ada; Bob"), "{heading}");
    }
}

#[test]
fn real_votes_stay_in_the_turnout() {
    for label in ["Other votes", "Abstention votes"] {
        let table = format!("Candidate,Votes\nAda,20\nBob,12\n{label},5\n");
        assert_eq!(outcome("", &table, &[]), Some(("Ada".to_owned(), 37)), "{label}");
        assert_eq!(outcome("", &table, &["Ada", "Bob"]), Some(("Ada".to_owned(), 37)), "{label}");
    }
    assert_eq!(outcome("", "Candidate,Votes\nAda,20\nCyd,20\nDan,3\n", &["Ada", "Bob"]), Some(("Ada".to_owned(), 43)));
    assert_eq!(outcome("", "Answer,Votes\nFor,20\nAgainst,12\nVotes withheld,3\n", &["For", "Against"]).unwrap().1, 35);
    // Each ballot has two votes.
    check("seats = 2", "Candidate,Votes\nAda,30\nBob,25\nCyd,19\nAbstain,3\nBallots cast,40\n", "Ada; Bob", "is 40, but the rows");
}

#[test]
fn a_note_says_where_the_checks_of_a_long_table_end() {
    let rows: Vec<String> = (0..25_001).map(|station| format!("{station},Ada,3\n{station},Bob,2\n")).collect();
    check("", &format!("Station,Candidate,Votes\n{}", rows.concat()), "Ada", "only the first 50000 rows");
}

//! Ballot tables in common layouts: each gives the right winner or is refused as ambiguous.

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use voting_ballot_files::ballots::{Advice, BallotFile, Ballots, Format, Meanings, ReadError, ReadOptions, Reason, Setting};
use voting_ballot_files::workbooks::{Value, ods, packed, xlsx};
use voting_ballot_files::{FileCount, FileCountError, OpenError, Source};
use voting_count::{CountMethodId, Digest, Rules};

use crate::support::{by, counter, names, notes, read_with};

use CountMethodId::{Approval, Dhondt, InstantRunoff, Plurality, Schulze, Score};

fn counted(file: BallotFile, method: CountMethodId) -> Result<FileCount, FileCountError> {
    Source { name: "ballots".to_owned(), digest: Digest::ZERO, file }.count(&Rules::of(method))
}

/// Returns the winners, reading the file without options.
#[track_caller]
fn elected(text: &str, method: CountMethodId) -> Vec<String> {
    elected_by(text, &by(method))
}

#[track_caller]
fn elected_by(text: &str, reading: &ReadOptions) -> Vec<String> {
    let file = read_with(text, reading).unwrap();
    counted(file, reading.method.unwrap()).unwrap().elected().into_iter().map(str::to_owned).collect()
}

#[track_caller]
fn refused(text: &str, reading: &ReadOptions) -> ReadError {
    read_with(text, reading).unwrap_err()
}

#[test]
fn a_column_that_is_no_candidate_is_never_elected() {
    let seats = "table,Ada,Bob,Cyd\n1,1,2,3\n1,1,3,2\n1,1,2,3\n4,2,1,3\n4,3,1,2\n";
    assert_eq!(elected(seats, InstantRunoff), ["Ada"], "with it, no line has the ranks 1, 2, 3");
    assert!(notes(&read_with(seats, &by(InstantRunoff)).unwrap()).contains("`table` is not treated as a candidate"));
    let scores = "ballot_id,precinct,Ada,Bob,Cyd\nP-001,12,1,5,0\nP-002,12,2,5,0\nP-003,14,5,4,1\n";
    assert_eq!(elected(scores, Score), ["Bob"]);
    assert!(notes(&read_with(scores, &by(Score)).unwrap()).contains("not read: ballot_id, precinct"));
    // The ranks show that "Ward" is a candidate's surname here.
    assert_eq!(elected("Ward,Lark,Moor\n1,2,3\n1,3,2\n2,1,3\n", InstantRunoff), ["Ward"]);
}

#[test]
fn where_a_column_may_be_a_candidate_and_it_matters_somebody_has_to_say() {
    let text = "ward,Ada,Bob\n9,5,3\n9,2,4\n8,5,4\n";
    let file = read_with(text, &by(Score)).unwrap();
    assert_eq!(file.doubts.len(), 1);
    let error = counted(file, Score).unwrap_err();
    assert_eq!(error, FileCountError::Doubt { columns: names(&["ward"]), with: names(&["ward"]), without: names(&["Ada"]) });
    let said = ReadOptions { candidate_columns: names(&["Ada", "Bob"]), ..by(Score) };
    assert_eq!(elected_by(text, &said), ["Ada"]);
    let said = ReadOptions { candidates: names(&["ward", "Ada", "Bob"]), ..by(Score) };
    assert_eq!(elected_by(text, &said), ["ward"]);
    let harmless = read_with("ward,Ada,Bob\n1,5,3\n1,2,4\n2,5,4\n", &by(Score)).unwrap();
    let counted = counted(harmless, Score).unwrap();
    assert_eq!((counted.elected(), counted.text().contains("ward")), (vec!["Ada"], false), "it makes no difference");
}

#[test]
fn columns_say_how_many_ballots_are_alike() {
    assert_eq!(elected("Ada,Bob,votes\n1,2,9\n2,1,3\n2,1,3\n", InstantRunoff), ["Ada"]);
    assert_eq!(elected("votes,rank1,rank2\n60,Ada,Bob\n7,Bob,Ada\n5,Bob,\n", InstantRunoff), ["Ada"]);
    assert_eq!(elected("number,rank1\n60,Ada\n7,Bob\n7,Bob\n", Plurality), ["Ada"]);
    assert_eq!(elected("number,rank1\n1,Ada\n2,Bob\n3,Ada\n", Plurality), ["Ada"], "these number the lines");
    assert_eq!(elected("list,votes\nGreen,\"1,200\"\nBlue,900\nRed,400\n", Plurality), ["Green"]);
    assert_eq!(elected("Ada 12\nBob Moor: 15\n", Plurality), ["Bob Moor"]);
    let two = refused("Ada,Bob,votes,count\n1,2,9,1\n", &by(InstantRunoff));
    assert_eq!(two.reason, Reason::Ambiguous(Setting::WeightColumn));
    assert!(refused("rank1,votes\nAda,1.000\n", &by(Plurality)).to_string().contains("line 2: field 2: `1.000`"));
    let said = ReadOptions { weight_column: Some("COUNT".to_owned()), ..by(InstantRunoff) };
    assert_eq!(elected_by("Ada,Bob,votes,count\n1,2,9,1\n2,1,1,4\n", &said), ["Bob"]);
}

#[test]
fn several_names_in_a_cell_are_several_marks() {
    for cell in ["Cyd|Dan", "\"Cyd\nDan\"", "Cyd; Dan", "Cyd/Dan"] {
        let text = format!("rank1,rank2,count\nAda,Cyd,2\nAda,Dan,2\nBob,,3\n{cell},Bob,2\nCyd,,1\nDan,,1\n");
        let counted = counted(read_with(&text, &by(InstantRunoff)).unwrap(), InstantRunoff).unwrap();
        assert_eq!((counted.elected(), counted.text().contains("invalid     2")), (vec!["Ada"], true), "{cell}");
    }
    assert_eq!(elected("rank1,rank2\nAC/DC,Abba\nAC/DC,Abba\nAbba,AC/DC\n", InstantRunoff), ["AC/DC"], "one name");
}

#[test]
fn answers_are_no_people() {
    for answer in ["No opinion", "Abstain", "N/A", "skipped", "Enthaltung"] {
        let text = format!("rank1,rank2,count\n{answer},,9\nAda,Bob,3\nBob,,2\n");
        assert_eq!(elected(&text, Schulze), ["Ada"], "{answer}");
    }
    let listed = ReadOptions { candidates: names(&["Yes", "No", "Abstain"]), ..by(Plurality) };
    assert_eq!(elected_by("rank1,count\nAbstain,9\nYes,3\nNo,2\n", &listed), ["Abstain"], "unless somebody says so");
    let civs = read_with("Ada,Bob,Cyd\n1,2,3\nNo opinion,1,2\n", &by(Schulze)).unwrap();
    assert!(civs.has_no_opinions);
    let dash = read_with("Ada,Bob,Cyd\n1,2,3\n-,1,2\n", &by(Schulze)).unwrap();
    assert!(!dash.has_no_opinions && dash.notes.iter().any(|note| note.parts().1 == Some(Advice::CountAsNoOpinion)));
}

#[test]
fn who_is_there_twice_is_told() {
    let said = notes(&read_with("voter id,rank1\n7,Ada\n8,Bob\n9,Bob\n7,Ada\n7,Ada\n", &by(Plurality)).unwrap());
    assert!(said.contains("voter id 7 appears more than once, and counts 3 times: lines 2, 5, 6"), "{said}");
    assert!(!notes(&read_with("voter id,rank1\n7,Ada\n8,Bob\n", &by(Plurality)).unwrap()).contains("more than once"));
    for of_the_batch in ["RecordId", "Record ID"] {
        let text = format!("{of_the_batch},rank1\n1,Ada\n2,Bob\n1,Ada\n");
        assert_eq!(notes(&read_with(&text, &by(Plurality)).unwrap()), format!("columns that are not read: {of_the_batch}\n"));
    }
}

#[test]
fn sums_and_empty_rows_are_no_ballots() {
    for (text, rows) in [
        ("voter,Ada,Bob\n1,9,2\n2,0,8\n3,5,3\nTotal,14,13\n", 3),
        ("voter,Ada,Bob\n1,9,2\n2,0,8\n3,5,3\n,14,13\n", 3),
        ("voter,Ada,Bob\n1,9,2\n\n2,0,8\n,,\n3,5,3\n,,\n", 3),
        ("voter,Ada,Bob\n1,9,2\n2,0,8\nvoter,Ada,Bob\n3,5,3\n", 3),
        ("Board 2026\n\nvoter,Ada,Bob\n1,9,2\n2,0,8\n", 2),
        ("```\nvoter,Ada,Bob\n1,9,2\n2,0,8\n```\n", 2),
    ] {
        assert_eq!(read_with(text, &by(Score)).unwrap().lines, rows, "{text}");
    }
    assert_eq!(read_with("rank1,count\nAda,3\nBob,4\nTotal,7\n", &by(Plurality)).unwrap().candidates, ["Ada", "Bob"]);
}

#[test]
fn a_name_counts_for_one_candidate_however_it_is_written() {
    assert_eq!(elected("rank1,count\nZoë,2\nZoe\u{308},2\nBob,3\n", Plurality), ["Zoë"]);
    assert_eq!(elected("rank1,count\nAda,2\nAda\u{200b},2\nBob,3\n", Plurality), ["Ada"]);
    assert_eq!(elected("rank1\nAda\nBob\nBob\n\u{feff}Ada\nAda\n", Plurality), ["Ada"]);
    let typo = "rank1,count\nAda Lark,3\nada lark,1\nAda Larc,1\nBob Moor,4\n";
    assert!(notes(&read_with(typo, &by(Plurality)).unwrap()).contains("nearly the same name"));
    let listed = ReadOptions { candidates: names(&["Ada Lark", "Bob Moor"]), ..by(Plurality) };
    assert_eq!(elected_by(typo, &listed), ["Ada Lark"]);
    assert!(notes(&read_with(typo, &listed).unwrap()).contains("line 4: `Ada Larc`"));
}

#[test]
fn exports_of_forms_are_read_as_they_are() {
    let grid = "\"Timestamp\",\"Rank the candidates [Ada]\",\"Rank the candidates [Bob]\",\"Rank the candidates [Cyd]\"\n\
                \"2026/01/05 6:12:40 PM GMT+1\",\"1st\",\"2nd\",\"3rd\"\n\"2026/01/05 6:13:02 PM GMT+1\",\"2nd\",\"1st\",\"\"\n\"2026/01/05 6:15:31 PM GMT+1\",\"1st\",\"\",\"2nd\"\n";
    assert_eq!(elected(grid, InstantRunoff), ["Ada"]);
    let turned = "Timestamp,Ranks [First],Ranks [Second]\nx,Ada,Bob\ny,Bob,Ada\nz,Ada,\n";
    assert_eq!(elected(turned, InstantRunoff), ["Ada"]);
    let choices = "\"Timestamp\",\"First choice\",\"Second choice\"\n\"2026/01/05\",\"Ada\",\"Bob\"\n\"2026/01/05\",\"Bob\",\"Ada\"\n\"2026/01/05\",\"Ada\",\"\"\n";
    assert_eq!(elected(choices, InstantRunoff), ["Ada"]);
    let boxes = "Timestamp,Whom do you approve of?\nx,\"Ada, Bob\"\ny,Bob\nz,\"Bob, Cyd\"\nw,\"Ada, Cyd\"\n";
    assert_eq!(elected(boxes, Approval), ["Bob"]);
    assert_eq!(refused(boxes, &by(InstantRunoff)).reason, Reason::Ambiguous(Setting::Method), "ticks have no order");
    let microsoft = "ID,Start time,Completion time,Email,Name,Rank the candidates\n1,1/5/26 18:10:02,1/5/26 18:10:40,anonymous,,Ada;Bob;Cyd;\n\
                     2,1/5/26 18:11:15,1/5/26 18:11:58,anonymous,,Bob;Ada;Cyd;\n3,1/5/26 18:12:00,1/5/26 18:12:31,anonymous,,Ada;Cyd;Bob;\n";
    assert_eq!(elected(microsoft, InstantRunoff), ["Ada"]);
    let limesurvey = "\"id\",\"submitdate\",\"lastpage\",\"startlanguage\",\"seed\",\"Q1[1]\",\"Q1[2]\"\n\"1\",\"2026-01-05 18:10:02\",\"1\",\"en\",\"481516\",\"Ada\",\"Bob\"\n\
                      \"2\",\"2026-01-05 18:11:15\",\"1\",\"en\",\"234281\",\"Bob\",\"\"\n\"3\",\"2026-01-05 18:12:00\",\"1\",\"en\",\"516234\",\"Ada\",\"Cyd\"\n";
    assert_eq!(elected(limesurvey, InstantRunoff), ["Ada"]);
    let qualtrics = "StartDate,ResponseId,Q1_1,Q1_2\nStart Date,Response ID,Rank the candidates - Ada,Rank the candidates - Bob\n\
                     \"{\"\"ImportId\"\":\"\"startDate\"\"}\",\"{\"\"ImportId\"\":\"\"_recordId\"\"}\",\"{\"\"ImportId\"\":\"\"QID1_1\"\"}\",\"{\"\"ImportId\"\":\"\"QID1_2\"\"}\"\n\
                     2026-01-05 18:10:02,R_a1,1,2\n2026-01-05 18:11:15,R_b2,2,1\n2026-01-05 18:12:00,R_c3,1,2\n";
    assert_eq!(elected(qualtrics, InstantRunoff), ["Ada"]);
}

#[test]
fn exports_of_voting_machines_are_read_as_they_are() {
    let dominion = "\"Invented election\",\"5.17.17.1\",,,,,,,,\n,,,,,,\"Chair (Number of positions=1, Number of ranks=2)\",\"Chair (Number of positions=1, Number of ranks=2)\",\"Chair (Number of positions=1, Number of ranks=2)\",\"Chair (Number of positions=1, Number of ranks=2)\"\n\
                    ,,,,,,Ada(1),Bob(1),Ada(2),Bob(2)\nCvrNumber,TabulatorNum,BatchId,RecordId,ImprintedId,BallotType,,,,\n1,1,1,1,1-1-1,A,1,0,0,1\n2,1,1,2,1-1-2,A,0,1,0,0\n3,1,1,3,1-1-3,A,1,0,0,0\n";
    let file = read_with(dominion, &by(InstantRunoff)).unwrap();
    assert_eq!(
        (file.format, file.title.as_str(), file.seats, file.candidates.as_slice()),
        (Format::CsvGrid, "Chair", Some(1), &names(&["Ada", "Bob"])[..])
    );
    assert_eq!(elected(dominion, InstantRunoff), ["Ada"]);
    let clear = "RowNumber,BallotID,Status,Choice_1_1:Chair:1:Vote For 1:Ada:Green,Choice_2_1:Chair:1:Vote For 1:Bob:Blue,Choice_3_1:Chair:2:Vote For 1:Ada:Green,Choice_4_1:Chair:2:Vote For 1:Bob:Blue\n\
                 1,B-1+1,0,1,0,0,1\n2,B-1+2,0,0,1,0,0\n3,B-1+3,0,1,0,0,0\n";
    assert_eq!(elected(clear, InstantRunoff), ["Ada"]);
    let several =
        "Cast Vote Record,Mayor Choice 1 (45),Mayor Choice 2 (50),Clerk Choice 1 (55)\n1,Ada,Bob,Eve\n2,Ada,,Fay\n3,Bob,,Eve\n";
    let error = refused(several, &by(InstantRunoff));
    assert!(
        error.reason == Reason::Ambiguous(Setting::Contest) && error.advice == Advice::ChooseContest(names(&["mayor", "clerk"])),
        "{error:?}"
    );
    assert_eq!(elected_by(several, &ReadOptions { contest: Some("Clerk".to_owned()), ..by(InstantRunoff) }), ["Eve"]);
    let precincts = "Precinct,1ST CHOICE MAYOR,2ND CHOICE MAYOR,COUNT\nP-01,Ada,undervote,4\nP-02,Bob,Ada,3\nP-02,overvote,Bob,2\n";
    assert_eq!(elected(precincts, InstantRunoff), ["Ada"]);
}

#[test]
fn other_layouts_are_told_by_what_is_in_them() {
    assert_eq!(elected("voter,rank,candidate\n1,1,2\n1,2,1\n2,1,2\n3,1,1\n3,2,2\n", InstantRunoff), ["2"]);
    let apart = "voter,rank,candidate\n1,1,Bob\n2,1,Bob\n3,1,Ada\n1,2,Ada\n3,2,Bob\n";
    assert_eq!(read_with(apart, &by(InstantRunoff)).unwrap().lines, 3, "by rank, not by voter");
    assert_eq!(elected("voter,candidate,score\n1,Ada,5\n1,Bob,1\n2,Bob,3\n", Score), ["Ada"]);
    assert_eq!(elected("Ada,Bob,Cyd\n1,1,0\n0,1,0\n1,0,1\n0,1,1\n", Approval), ["Bob"]);
    assert_eq!(elected("Ada,Bob\nx,\n,x\n,x\n", Plurality), ["Bob"]);
    assert_eq!(elected("Ada,Bob,Cyd\n1.0,2.0,\n2.0,1.0,3.0\n1.0,,2.0\n", InstantRunoff), ["Ada"]);
    assert_eq!(elected("Lark, Ada;Moor, Bob;Reed, Cyd\n1;2;3\n2;1;3\n1;3;2\n", InstantRunoff), ["Lark, Ada"]);
    assert_eq!(
        elected("Rank 1,Rank 2,Rank 3 (last),count\nAda,,,5\nBob,,,4\nCyd,Dan,Bob,2\nDan,Cyd,Bob,1\n", InstantRunoff),
        ["Bob"]
    );
    assert_eq!(elected("Ada\nBob\nAda\n", Plurality), ["Ada"], "a vote in each line");
    assert_eq!(elected("Ada,Bob\nBob,Ada\nAda,\n", InstantRunoff), ["Ada"], "no headings, the first choice on the left");
    assert_eq!(
        counted(read_with("list,votes\nGreen,1200\nBlue,900\nRed,400\n", &by(Dhondt)).unwrap(), Dhondt).unwrap().elected(),
        ["Green"]
    );
}

#[test]
fn what_a_file_does_not_say_can_be_said() {
    let text = "Favourite,Runner-up,Seat\nAda,Bob,4\nBob,Ada,2\nAda,,1\n";
    let error = refused(text, &by(InstantRunoff));
    assert!(
        error.reason == Reason::Ambiguous(Setting::RankColumns)
            && error.advice == Advice::OrderRankColumns(names(&["Favourite", "Runner-up"])),
        "{error:?}"
    );
    let twice = "Vote,Vote,Seat\nAda,Bob,x\nBob,Ada,y\nAda,,z\n";
    let advice = refused(twice, &by(InstantRunoff)).advice;
    assert_eq!(advice, Advice::OrderRankColumns(names(&["1", "2"])), "columns of one name have their numbers");
    assert_eq!(elected_by(twice, &ReadOptions { rank_columns: names(&["1", "2"]), ..by(InstantRunoff) }), ["Ada"]);
    for columns in [["Favourite", "Runner-up"], ["favourite", "runner up"], ["1", "2"]] {
        assert_eq!(elected_by(text, &ReadOptions { rank_columns: names(&columns), ..by(InstantRunoff) }), ["Ada"]);
    }
    let unknown = refused(text, &ReadOptions { rank_columns: names(&["First"]), ..by(InstantRunoff) });
    assert!(unknown.what.contains("`First`") && unknown.advice.to_string().contains("`Favourite`"), "{unknown:?}");
    let either = refused("Choice 1,Choice 2\n2,1\n1,2\n", &by(InstantRunoff));
    assert_eq!(either.advice, Advice::CandidatesOrRanks(names(&["Choice 1", "Choice 2"])));
    assert!(refused("Ada,Bob\n1,x\n", &by(InstantRunoff)).to_string().contains("field 2: `x` is not a rank"), "a tick among ranks");
    assert_eq!(refused("Dear all,\nplease find attached\n", &by(Plurality)).reason, Reason::Ambiguous(Setting::RankColumns));
    assert_eq!(refused("{\"a\": 1}", &by(Plurality)).reason, Reason::Unknown);
    let scores = refused("Ada,Bob,Cyd\n5,0,0\n3,4,0\n", &by(InstantRunoff));
    assert_eq!(scores.reason, Reason::Ambiguous(Setting::Method));
}

#[test]
fn workbooks_are_tables_too() {
    let rows: [&[Value<'_>]; 4] = [
        &[Value::Text("rank1"), Value::Text("rank2")],
        &[Value::Text("Ada"), Value::Text("Bob")],
        &[Value::Text("Bob"), Value::Text("Ada")],
        &[Value::Text("Ada")],
    ];
    let notes_sheet: [&[Value<'_>]; 1] = [&[Value::Text("Counted on Monday")]];
    for bytes in [xlsx(&[&rows]), ods(&rows), xlsx(&[&notes_sheet, &rows])] {
        let file = read_with(&bytes, &by(InstantRunoff)).unwrap();
        assert_eq!((file.describe_format().as_str(), file.lines), ("workbook, a column per rank", 3));
        assert_eq!(counted(file, InstantRunoff).unwrap().elected(), ["Ada"]);
    }
    let two = xlsx(&[&rows, &rows]);
    let error = read_with(&two, &by(InstantRunoff)).unwrap_err();
    assert!(
        error.reason == Reason::Ambiguous(Setting::Sheet) && error.advice == Advice::ChooseSheet(names(&["Sheet1", "Sheet2"])),
        "{error:?}"
    );
    assert!(read_with(&two, &ReadOptions { sheet: Some("sheet2".to_owned()), ..by(InstantRunoff) }).is_ok());
    assert!(read_with(&two, &ReadOptions { sheet: Some("3".to_owned()), ..by(InstantRunoff) }).is_err());
}

const NAMES: [&str; 5] = ["Ada Lark", "Moor, Bob", "Zoë", "Dan \"Dee\"", "Eve & Co"];

/// Partial rankings of five candidates, without equal or skipped ranks.
fn rankings() -> impl Strategy<Value = Vec<Vec<usize>>> {
    vec((Just((0..NAMES.len()).collect::<Vec<_>>()).prop_shuffle(), 1..=NAMES.len()), 2..12)
        .prop_map(|ballots| ballots.into_iter().map(|(order, length)| order.into_iter().take(length).collect()).collect())
}

/// Writes a table in a CSV dialect.
fn saved(rows: &[Vec<String>], separator: char, ending: &str, mark: &str, every: bool) -> String {
    let cell = |cell: &String| {
        let needs = every || cell.contains([separator, '"', '\n']);
        if needs { format!("\"{}\"", cell.replace('"', "\"\"")) } else { cell.clone() }
    };
    let rows = rows.iter().map(|row| row.iter().map(cell).collect::<Vec<_>>().join(&separator.to_string()) + ending);
    mark.to_owned() + &rows.collect::<String>()
}

fn said(file: &BallotFile) -> Vec<(u64, Vec<Vec<String>>)> {
    let Ballots::Rankings(ballots) = &file.ballots else { panic!("rankings") };
    let name = |option: u16| file.candidates[usize::from(option)].clone();
    let mut said: Vec<_> = ballots
        .iter()
        .map(|ballot| (ballot.count, ballot.ranking.tiers().map(|tier| tier.options().map(name).collect()).collect()))
        .collect();
    said.sort();
    said
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(200))]

    /// Every dialect, with a column per rank or per candidate, gives the same ballots.
    #[test]
    fn what_is_saved_is_read(
        ballots in rankings(),
        separator in select(vec![',', ';', '\t']),
        ending in select(vec!["\n", "\r\n", "\r"]),
        mark in select(vec!["", "\u{feff}"]),
        every in any::<bool>(),
        title in any::<bool>(),
        empty in 0..3_usize,
    ) {
        let ranks = std::iter::once((1..=NAMES.len()).map(|rank| format!("Rank {rank}")).collect::<Vec<_>>()).chain(ballots.iter().map(|ballot| {
            (0..NAMES.len()).map(|rank| ballot.get(rank).map_or(String::new(), |option| NAMES[*option].to_owned())).collect()
        }));
        let candidates = std::iter::once(NAMES.map(str::to_owned).to_vec()).chain(ballots.iter().map(|ballot| {
            (0..NAMES.len()).map(|option| ballot.iter().position(|other| *other == option).map_or(String::new(), |rank| (rank + 1).to_string())).collect()
        }));
        let mut expected: Option<Vec<_>> = None;
        for rows in [ranks.collect::<Vec<_>>(), candidates.collect()] {
            let blank = vec![String::new(); NAMES.len()];
            let above = if title { vec![vec!["Ballots of 2026".to_owned()], blank.clone()] } else { Vec::new() };
            let rows = [above, rows, vec![blank; empty]].concat();
            let file = read_with(saved(&rows, separator, ending, mark, every), &by(InstantRunoff)).unwrap();
            prop_assert_eq!(file.lines, ballots.len() as u64);
            let said = said(&file);
            let total: u64 = said.iter().map(|(count, _)| count).sum();
            prop_assert_eq!(total, ballots.len() as u64);
            prop_assert_eq!(expected.get_or_insert_with(|| said.clone()), &said);
        }
    }

    #[test]
    fn no_table_makes_it_panic(text in "(rank[12]|Choice 1|Ada|Bob|voter|count|Total|No opinion|[0-9]{1,3}|[,;\t\n\"|\\[\\]-]){0,60}", method in select(CountMethodId::ALL.to_vec())) {
        if let Ok(file) = read_with(&text, &by(method)) {
            let _ = counted(file, method);
        }
    }
}

#[test]
fn endless_rows_and_crowds_are_refused_at_once() {
    let open = refused(&format!("Ada,Bob\n1,\"{}", "x\n".repeat(4_000_000)), &by(InstantRunoff));
    assert!(open.to_string().contains("quotation mark"), "{open}");
    let names: String = (0..60_000).map(|number| format!("Name {number}\n")).collect();
    assert_eq!(refused(&format!("rank1\n{names}"), &by(Plurality)).reason, Reason::TooLarge);
    assert_eq!(refused(&"a,".repeat(20_000), &by(InstantRunoff)).reason, Reason::TooLarge);
    assert_eq!(refused("", &by(InstantRunoff)).reason, Reason::Unknown);
}

/// Builds a workbook from lines of text. A row that begins with `(` is hidden, and a cell that begins with `~` is struck through,
/// up to the next `~`.
pub(crate) fn formatted(text: &str) -> Vec<u8> {
    formatted_sheets(&[text])
}

fn worksheet(text: &str) -> String {
    let mut rows = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        rows.push(format!(r#"<row r="{number}" hidden="{}">"#, line.starts_with('(')));
        for (column, cell) in ('A'..='Z').zip(line.trim_start_matches('(').split(',')) {
            if let Some(formula) = cell.strip_prefix('=') {
                // As in Excel, only a result that was calculated has a type.
                let kind = if formula == "\"\"" { r#" t="str""# } else { "" };
                rows.push(format!(r#"<c r="{column}{number}"{kind}><f>{formula}</f><v></v></c>"#));
                continue;
            }
            let look = if cell.starts_with('~') { "<rPr><strike/></rPr>" } else { "" };
            let cell = cell.trim_start_matches('~').replace('~', "</t></r><r><t>");
            rows.push(format!(r#"<c r="{column}{number}" t="inlineStr"><is><r>{look}<t>{cell}</t></r></is></c>"#));
        }
        rows.push("</row>".to_owned());
    }
    format!("<worksheet><sheetData>{}</sheetData></worksheet>", rows.concat())
}

/// The sheets are called `Votes`, `Votes 2` and so on.
fn formatted_sheets(texts: &[&str]) -> Vec<u8> {
    const KINDS: &str = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    let mut names = Vec::new();
    let mut links = Vec::new();
    let mut sheets = Vec::new();
    for (number, text) in (1..).zip(texts) {
        let name = if number == 1 { "Votes".to_owned() } else { format!("Votes {number}") };
        names.push(format!(r#"<sheet name="{name}" sheetId="{number}" r:id="rId{number}"/>"#));
        links.push(format!(r#"<Relationship Id="rId{number}" Type="{KINDS}/worksheet" Target="worksheets/sheet{number}.xml"/>"#));
        sheets.push((format!("xl/worksheets/sheet{number}.xml"), worksheet(text)));
    }
    let book = format!(r#"<Relationship Id="rId1" Type="{KINDS}/officeDocument" Target="xl/workbook.xml"/>"#);
    let mut files = vec![
        ("[Content_Types].xml", "<Types/>".to_owned()),
        ("_rels/.rels", format!("<Relationships>{book}</Relationships>")),
        ("xl/workbook.xml", format!(r#"<workbook xmlns:r="{KINDS}"><sheets>{}</sheets></workbook>"#, names.concat())),
        ("xl/_rels/workbook.xml.rels", format!("<Relationships>{}</Relationships>", links.concat())),
    ];
    files.extend(sheets.iter().map(|(path, sheet)| (path.as_str(), sheet.clone())));
    packed(&files)
}

fn read_formatted(rules: &str, text: &str) -> Result<BallotFile, ReadError> {
    match counter(rules).read("votes.xlsx", formatted(text).as_slice(), &ReadOptions::default(), &Meanings::default()) {
        Ok(source) => Ok(source.file),
        Err(OpenError::Content { error, .. }) => Err(*error),
        Err(error) => panic!("{error}"),
    }
}

#[test]
fn a_formula_that_was_never_calculated_is_no_blank_ballot() {
    let text = "Voter,Vote\na,Ada\nb,=B4\nc,Bob\nd,=B4\ne,Ada";
    let error = read_formatted("", text).unwrap_err();
    assert_eq!((error.what.as_str(), error.line), ("a formula was never calculated", Some(3)));
    assert!(voting_ballot_files::table::Table::sheets(&formatted(text)).is_err());
    assert!(voting_ballot_files::table::Table::read(&formatted(text), None).is_err());
    assert!(voting_ballot_files::table::Sheet::read_all(&formatted(text), None).is_err());
    read_formatted("", &text.replace("B4", "\"\"")).expect("the result of a formula may be empty");
}

#[test]
fn a_sheet_of_formulas_that_were_never_calculated_is_not_left_out() {
    let room = "Voter,Vote\na,Ada\nb,Bob\nc,Bob";
    for post in ["Voter,Vote\nd,=A1\ne,=A1", "=A1,=A2\n=A1,=A2"] {
        let bytes = formatted_sheets(&[room, post]);
        let read = |sheet: Option<&str>| {
            let options = ReadOptions { sheet: sheet.map(str::to_owned), ..ReadOptions::default() };
            counter("").read("votes.xlsx", bytes.as_slice(), &options, &Meanings::default()).map_err(|error| error.to_string())
        };
        assert!(read(None).unwrap_err().contains("2 sheets may have ballots"), "{post}");
        assert!(read(Some("Votes 2")).unwrap_err().contains("never calculated"), "{post}");
        read(Some("Votes")).unwrap();
    }
    assert!(read_formatted("", "=A1,=A2").unwrap_err().what.contains("never calculated"));
}

#[test]
fn votes_that_are_struck_through_are_refused() {
    let lists = "method = 'dhondt'\nseats = 2";
    for (rules, text, rows) in [
        ("", "Voter,Vote\na,Ada\nb,Ada\nc,Bob\n~d,~Bob\n~e,~Bob", "rows 5 and 6"),
        ("", "Voter,Vote\na,Ada\nb,Ada\nc,~Bob", "row 4"),
        ("", "Voter,Vote\na,Ada\nb,Ada\n~c,Bob", "row 4"),
        ("", "Ada,~Bob\nx,\n,x\n,x", "row 1"),
        ("", "candidate,votes\nAda,10\nBob,~12", "row 3"),
        (lists, "list,candidate,votes\nRed,Ada,10\n~Red,~Bob,~30\nBlue,Cyd,25", "row 3"),
        (lists, "list,candidate,votes\nRed,Ada,10\nRed,~Bob,30\nBlue,Cyd,25", "row 3"),
    ] {
        let error = read_formatted(rules, text).unwrap_err();
        assert_eq!(error.what, format!("text is struck through in {rows}, but would still be counted"), "{text}");
        assert_eq!(error.advice.to_string(), "delete what must not count, or remove the strike-through");
    }
    let file = read_formatted("", "Voter,Vote,Comment\na,Ada,~late\nb,Ada\nc,Bob").unwrap();
    assert!(notes(&file).contains("text beside the votes is struck through in row 2; the votes are counted"));
}

#[test]
fn hidden_rows_are_counted_and_named() {
    let file = read_formatted("", "Voter,Vote\na,Ada\nb,Ada\nc,Bob\n(d,Bob\n(e,Bob").unwrap();
    assert!(notes(&file).contains("hidden rows are counted like any other: rows 5 and 6"), "{}", notes(&file));
    assert_eq!(counted(file, Plurality).unwrap().elected(), ["Bob"]);
    let file = read_formatted("method = 'dhondt'", "list,candidate,votes\nRed,Ada,10\n(Red,Bob,30\nBlue,Cyd,25").unwrap();
    assert!(notes(&file).contains("hidden rows are counted like any other: row 3"), "{}", notes(&file));
    assert!(!notes(&read_formatted("", "Voter,Vote\na,Ada\nb,Ada").unwrap()).contains("hidden"));
}

#[test]
fn numbers_beside_the_votes_may_be_weights() {
    for (few, many) in [("Yes", "No"), ("Ada", "Bob")] {
        let text = format!("Owner,Shares,Vote\na,10,{few}\nb,10,{few}\nc,70,{many}\n");
        let Advice::WeighByOr(column, _) = refused(&text, &by(Plurality)).advice else { panic!("{text}") };
        assert_eq!(column, "Shares");
        // In so few rows, `Owner` could be a second question.
        let contest = (few == "Yes").then(|| "Vote".to_owned());
        let reading = ReadOptions { weight_column: Some(column), contest, ..by(Plurality) };
        let source = Source::from_reader("ballots", text.as_bytes(), &reading).unwrap();
        assert_eq!(source.count(&Rules { is_weighted: true, ..Rules::of(Plurality) }).unwrap().elected(), [many]);
    }
}

#[test]
fn rows_of_polling_stations_may_be_totals() {
    let error = refused("station,Ada,Bob\nNorth,10,4\nSouth,2,9\n", &by(Plurality));
    assert!(error.what.starts_with("each row may have the totals of one `station`"), "{error}");
    assert!(error.what.contains("a column called `votes`"), "{error}");
    let advised = "station,candidate,votes\nNorth,Ada,10\nNorth,Bob,4\nSouth,Ada,2\nSouth,Bob,9\n";
    assert_eq!(elected(advised, Plurality), ["Bob"]);
    assert!(!refused("Ada,Bob\n10,4\n2,9\n", &by(Plurality)).what.contains("totals"));
    assert_eq!(elected("station,Ada,Bob\nNorth,1,2\nSouth,1,2\n", Plurality), ["Ada"]);
}

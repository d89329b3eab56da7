//! Tables of single ballots and of labels: what the reader has to guess is refused or named.

use std::io::Cursor;

use proptest::prelude::*;
use proptest::sample::{select, subsequence};
use proptest::test_runner::RngSeed;
use voting_ballot_files::ballots::{self, Advice, Ballots, Meanings};
use voting_ballot_files::rules::{read_labels, read_labels_with_notes};
use voting_ballot_files::{FileCounter, ReadOptions, Source};
use voting_count::CountMethodId::{Approval, Plurality, Score};
use voting_count::Rules;

use crate::accounting::advice;
use crate::ballot_tables::formatted;
use crate::support::{by, count_with, counter, names, notes, read_rules, read_with};

/// Returns the winners and the notes, or the refusal. A bar ends a line.
pub(crate) fn outcome(mut counter: FileCounter, text: &str, options: &ReadOptions) -> Result<(String, String), String> {
    let text = text.replace('|', "\n");
    let source = counter.read("ballots.csv", text.as_bytes(), options, &Meanings::default()).map_err(|error| error.to_string())?;
    let source = counter.settle_doubts(source).map_err(|error| error.to_string())?;
    let notes = notes(&source.file);
    let counted = counter.count(source).map_err(|error| error.to_string())?;
    let mut elected = counted.elected();
    elected.sort_unstable();
    Ok((elected.join("; "), notes))
}

pub(crate) fn plain(rules: &str, text: &str) -> Result<(String, String), String> {
    outcome(counter(rules), text, &ReadOptions::default())
}

fn in_columns(columns: &[&str]) -> ReadOptions {
    ReadOptions { rank_columns: names(columns), ..ReadOptions::default() }
}

pub(crate) fn weighed_by(column: &str) -> ReadOptions {
    ReadOptions { weight_column: Some(column.to_owned()), ..ReadOptions::default() }
}

#[track_caller]
pub(crate) fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "{text}");
}

#[test]
fn numbers_of_ballots_are_no_weights() {
    for text in [
        "Number,Vote|1,Bob|2,Bob|3,Bob|5,Ada|6,Ada",
        "Number,Vote|4,Ada|5,Ada|1,Bob|2,Bob|3,Bob",
        "Number,Name,Vote|1041,Ann,Ada|1077,Ben,Ada|203,Cat,Bob|415,Dov,Bob|388,Eli,Bob",
    ] {
        assert_has(&plain("", text).unwrap_err(), "`Number` could number the ballots");
        assert_eq!(outcome(counter(""), text, &in_columns(&["Vote"])).unwrap().0, "Bob");
        assert_eq!(outcome(counter(""), text, &weighed_by("Number")).unwrap().0, "Ada");
    }
    let (elected, notes) = plain("", "n,rank1,rank2|5,Ada,Bob|3,Bob,Ada|1,Bob,Cyd").unwrap();
    assert_eq!(elected, "Ada");
    assert_has(&notes, "`n` is read as the number of votes in each row");
}

#[test]
fn shares_do_not_stay_unread() {
    for text in [
        "Name,Vote,Share|a,Yes,10|b,Yes,10|c,No,80",
        "Name,Vote,Share|a,Yes,10%|b,Yes,10%|c,No,80%",
        "Name,Vote,Ownership percentage|a,Yes,10|b,Yes,10|c,No,80",
        "Name,Vote,MEA|a,Yes,120/1000|b,Yes,130/1000|c,No,750/1000",
    ] {
        let asked = ReadOptions { contest: text.contains("MEA").then(|| "Vote".to_owned()), ..ReadOptions::default() };
        assert_has(&outcome(counter(""), text, &asked).unwrap_err(), "looks like the voters' weights");
        assert_eq!(outcome(counter(""), text, &in_columns(&["Vote"])).unwrap().0, "Yes");
    }
    assert_eq!(outcome(counter(""), "Name,Vote,Share|a,Yes,10|b,Yes,10|c,No,80", &weighed_by("Share")).unwrap().0, "No");
    assert_eq!(plain("", "Shareholder,rank1|17,Ada|4,Bob|9,Bob").unwrap().0, "Bob");
}

#[test]
fn several_votes_in_columns_need_a_rule_on_marks() {
    let rows = "1,Ada,Bob|2,Ada,Cyd|3,Bob,Cyd|4,Dan,Cyd|5,Dan,Bob";
    for (headings, options) in [("Vote 1,Vote 2", ReadOptions::default()), ("Candidate 1,Candidate 2", in_columns(&["2", "3"]))] {
        let counted = |rules: &str| outcome(counter(rules), &format!("Ballot,{headings}|{rows}"), &options);
        assert_has(&counted("seats = 2").unwrap_err(), "mark several candidates");
        let (elected, notes) = counted("seats = 2\nmarks = 2").unwrap();
        assert_eq!((elected.as_str(), notes.contains("only the first")), ("Bob; Cyd", false));
        assert_eq!(counted("seats = 2\nmarks = 1").unwrap().0, "Ada; Dan");
    }
    let (elected, notes) = plain("seats = 2", &format!("Ballot,rank1,rank2|{rows}")).unwrap();
    assert_eq!(elected, "Ada; Dan");
    assert_has(&notes, "plurality counts only the first choice");
}

#[test]
fn names_with_commas_are_not_halved() {
    let rules = "method = 'approval'\nseats = 2";
    let listed = ReadOptions { candidates: names(&["Lark, Ada", "Moor, Bob", "Reed, Cyd"]), ..ReadOptions::default() };
    for text in [
        r#"Pick two|"Lark, Ada, Moor, Bob"|"Lark, Ada"|"Moor, Bob""#,
        r#"Pick two|"Lark, Ada, Moor, Bob"|"Lark, Ada"|"Moor, Bob, Reed, Cyd"|"Lark, Ada, Moor, Bob""#,
    ] {
        let text = format!("Timestamp,{}", text.replace('|', "|1/5/2026 10:00:00,"));
        assert_has(&plain(rules, &text).unwrap_err(), "`Lark, Ada` could be one name or several");
        assert_eq!(outcome(counter(rules), &text, &listed).unwrap().0, "Lark, Ada; Moor, Bob");
    }
    assert_eq!(plain(rules, r#"Vote|"Ada, Bob"|"Ada, Bob"|"Ada, Cyd"|Bob|Cyd"#).unwrap().0, "Ada; Bob");
}

#[test]
fn formatting_matters_in_labels_and_in_part_of_a_cell() {
    let error = read_labels(&formatted("list,name\nRed,~Ada\nRed,Bob")).unwrap_err();
    assert_has(&error.to_string(), "text is struck through in row 2");
    let (people, notes) = read_labels_with_notes(&formatted("list,name\n(Red,Ada\nRed,Bob")).unwrap();
    assert_eq!((people.len(), notes[0].0.as_str()), (2, "hidden rows are counted like any other: row 2"));
    let error = read_with(formatted("Candidate,Votes\nAda,10\nBob,~1~9"), &by(Plurality)).unwrap_err();
    assert_has(&error.what, "text is struck through in row 3");
}

#[test]
fn previews_and_unsubmitted_answers_are_named() {
    let notes = plain("", "Status,Chair|Survey Preview,Ada|Survey Preview,Ada|IP Address,Bob").unwrap().1;
    assert_has(&notes, "`Status` is `Survey Preview` in 2, `IP Address` in 1");
    let notes = plain("", "Response ID,Date submitted,Last page,Chair|1,,1,Ada|2,,1,Ada|3,2026-05-02 10:00:00,2,Bob").unwrap().1;
    assert_has(&notes, "`Date submitted` is empty in 2, given in 1 of them");
    assert!(!plain("", "Status,Chair|IP Address,Ada|IP Address,Ada").unwrap().1.contains("all rows"));
}

#[test]
fn judges_are_not_elected() {
    for headings in ["Entry,Ann,Ben", "Flower,Judge 1,Judge 2", "Flower,Juror A,Juror B"] {
        let error = read_with(format!("{headings}\nRoses,5,2\nTulips,4,5\n"), &by(Score)).unwrap_err();
        assert_has(&error.what, "the rows seem to be candidates");
    }
    let named = ReadOptions { candidate_columns: names(&["Ada", "Bob"]), ..by(Approval) };
    assert!(read_with("Entry,Ada,Bob\nE1,x,\nE2,x,x\n", &named).is_ok());
    assert!(read_with("Ballot,Judge Lark,Judge Moor\n1,x,\n2,x,x\n", &by(Approval)).is_ok());
}

#[test]
fn advice_on_weights_does_not_mislead() {
    let error = read_with("Lot;Tantièmes;Vote\n1;120;Pour\n2;130;Pour\n3;750;Contre\n", &by(Plurality)).unwrap_err();
    assert!(matches!(error.advice, Advice::WeighByOneOr(columns, _) if columns == ["Lot", "Tantièmes"]));
    let text = "Member,Vote,Proxies held|Ann,Yes,0|Ben,Yes,0|Dov,No,2";
    assert_has(&outcome(counter(""), text, &weighed_by("Proxies held")).unwrap().1, "because `Proxies held` is 0: 2");
}

#[test]
fn lists_are_known_in_other_languages_and_keep_their_order() {
    let mut file = read_rules("method = 'dhondt'");
    let people = read_labels(b"Liste;Nr.;Name\nRot;1;Bob\nRot;2;Ada\nBlau;1;Cyd\n").unwrap();
    assert_eq!(file.note_on_unused_labels(&people).unwrap(), "no rule uses the label `nr.`, so it is left out");
    file.add_labels(people);
    let counted = count_with(FileCounter::new(Rules::of(Plurality), file), "Liste;Stimmen\nRot;20\nBlau;3\n").unwrap();
    assert_has(&counted.text(), "Bob");
    for heading in ["No.", "Lfd. Nr.", "#"] {
        let error = read_labels(format!("list,name,{heading}\nRed,Ada,2\nRed,Bob,1\nBlue,Cyd,1\n").as_bytes()).unwrap_err();
        assert_has(&error.to_string(), "call the column `position`");
    }
    assert!(read_labels(b"list,name,Member no\nRed,Ada,812\nRed,Bob,77\n").is_ok());
}

#[test]
fn repeated_voters_are_found_by_name_and_in_any_case() {
    assert_has(&plain("", "Name,Vote|Ann Lee,Ada|Ann Lee,Ada|Ann Lee,Ada|Ben,Bob").unwrap().1, "counts 3 times");
    assert_has(&plain("", "Email,Vote|a@x.org,Ada|A@x.org,Ada|b@x.org,Bob").unwrap().1, "counts 2 times");
}

/// Headings that do not plainly announce weights, whether the reader knows them or not.
const HEADINGS: &str = "Number,N,N°,No.,Nr,#,Numéro,Total,Sum,Stimmzettel,Nombre,Times,Copies,Voters,Anzahl,Share,Percent,Lot,Seat,\
                        Ticket,Serial,Age,Row,Unit,Zip,Qwerty,Lfd. Nr.,Holding";

/// A table in which Bob has three ballots and Ada two, in any order, with a column of distinct numbers.
fn numbered_table() -> impl Strategy<Value = (&'static str, String)> {
    let heading = select(HEADINGS.split(',').collect::<Vec<_>>());
    let numbers = subsequence((1..40).collect::<Vec<u32>>(), 5).prop_shuffle();
    let layout = select(vec![("Vote", "Ada", "Bob"), ("rank1,rank2", "Ada,Bob", "Bob,Ada"), ("Ada,Bob", "x,", ",x")]);
    let order = Just(vec![true, true, false, false, false]).prop_shuffle();
    (heading, numbers, layout, order).prop_map(|(heading, numbers, (columns, ada, bob), order)| {
        let mut lines = vec![format!("{heading},{columns}")];
        for (number, is_for_ada) in numbers.into_iter().zip(order) {
            lines.push(format!("{number},{}", if is_for_ada { ada } else { bob }));
        }
        (heading, lines.join("|"))
    })
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 1_000, rng_seed: RngSeed::Fixed(7), ..ProptestConfig::default() })]

    #[test]
    fn a_column_of_numbers_never_changes_the_winner_in_silence((heading, text) in numbered_table()) {
        if let Ok((elected, notes)) = plain("", &text) {
            let is_named = notes.contains(&format!("`{heading}` is read as the number of votes"));
            prop_assert!(elected == "Bob" || is_named, "{elected}: {notes}");
        }
    }

    #[test]
    fn a_weighted_count_never_leaves_the_only_numbers_unread((heading, text) in numbered_table()) {
        let counter = FileCounter::new(Rules { is_weighted: true, ..Rules::of(Plurality) }, read_rules(""));
        if let Ok((_, notes)) = outcome(counter, &text, &ReadOptions::default()) {
            prop_assert!(notes.contains(&format!("`{heading}` is read as the number of votes")), "{notes}");
        }
    }
}

#[test]
fn numbers_that_count_up_beside_distinct_candidates_may_be_votes() {
    let text = "Candidate,Number|Ada,1|Bob,2|Cyd,3";
    assert_has(&plain("", text).unwrap_err(), "`Number` could number the ballots");
    // With three rows, the last could be the total of the others.
    assert_eq!(outcome(counter(""), &format!("{text}|Dan,4"), &weighed_by("Number")).unwrap().0, "Dan");
    assert_eq!(outcome(counter("seats = 3"), text, &in_columns(&["Candidate"])).unwrap().0, "Ada; Bob; Cyd");
    assert_eq!(plain("", "Candidate,Number|Ada,1|Ada,2|Cyd,3").unwrap().0, "Ada");
}

#[test]
fn second_votes_are_found_late_in_a_long_file() {
    let mut lines = vec!["Voter,Item,Rank 1".to_owned()];
    for item in ["Chair", "Clerk"] {
        lines.extend((0..10_001).map(|voter| format!("v{voter},{item},Ada")));
    }
    assert_has(&plain("", &lines.join("|")).unwrap_err(), "`Item` has both `Chair` and `Clerk`");
}

#[test]
fn a_note_says_that_an_unlisted_row_is_taken_for_a_total() {
    let options = ReadOptions { candidates: names(&["Ada", "Bob"]), ..ReadOptions::default() };
    let notes = outcome(counter(""), "Candidate,Votes|Ada,20|Bob,12|Cyd,32", &options).unwrap().1;
    assert_has(&notes, "`Cyd` equals the sum of other rows, so it is taken for a total");
    assert_has(&notes, "if it is none, list it among the candidates");
}

/// Red has the most votes of any list, and Cyd of any person. `order` arranges the columns of lists, people and votes.
fn lists_and_people(headings: [&str; 3], order: &[usize]) -> String {
    let rows = [headings, ["Red", "Ada", "30"], ["Red", "Bob", "25"], ["Blue", "Cyd", "41"]];
    rows.map(|row| order.iter().map(|column| row[*column]).collect::<Vec<_>>().join(",")).join("|")
}

#[test]
fn a_method_for_people_counts_the_people_beside_their_lists() {
    for order in [[0, 1, 2], [1, 0, 2], [2, 0, 1]] {
        for headings in [
            ["Party", "Candidate", "Votes"],
            ["Party", "Name", "Votes"],
            ["List", "Surname", "Votes"],
            ["Partei", "Bewerber", "Stimmen"],
            ["Parti", "Nom", "Voix"],
            ["Partido", "Nombre", "Votos"],
        ] {
            let text = lists_and_people(headings, &order);
            assert_eq!(plain("", &text).unwrap().0, "Cyd", "{text}");
        }
        let text = lists_and_people(["Party", "Candidate", "Votes"], &order);
        let lists = ReadOptions { candidates: names(&["Red", "Blue"]), ..ReadOptions::default() };
        for options in [lists, in_columns(&["Party"])] {
            assert_eq!(outcome(counter(""), &text, &options).unwrap().0, "Red", "{text}");
        }
    }
    assert_eq!(plain("", "Name,Party,Weight|Ada,Red,30|Bob,Red,25|Cyd,Blue,41").unwrap().0, "Red");
}

#[test]
fn a_doubtful_column_of_names_is_refused_or_named() {
    let table = |first, second| lists_and_people([first, second, "Votes"], &[0, 1, 2]);
    assert_has(&plain("", &table("Camp", "Runner")).unwrap_err(), "contain names");
    assert_has(&plain("", &table("Proposal", "Selection")).unwrap_err(), "could each say whom the votes are for");
    assert_eq!(outcome(counter(""), &table("Proposal", "Selection"), &in_columns(&["Selection"])).unwrap().0, "Cyd");
    assert_has(&plain("", &table("Party", "Runner")).unwrap().1, "if `Runner` has the candidates");
    assert_has(&plain("", "Party,Surname,Votes|Red,Roy,30|Blue,Roy,25|Tan,Oak,41").unwrap_err(), "`Roy` already has a row");
}

const NAMES: &str = "Party,List,Partei,Parti,Partido,Candidate,Kandidat,Name,Nom,Nombre,Surname,Option,Choice,Proposal,Team,Runner";

proptest! {
    #![proptest_config(ProptestConfig { cases: 1_000, rng_seed: RngSeed::Fixed(7), ..ProptestConfig::default() })]

    #[test]
    fn the_order_of_the_columns_of_totals_never_decides(
        headings in subsequence(NAMES.split(',').collect::<Vec<_>>(), 2).prop_shuffle(),
        votes in select(vec!["Votes", "Stimmen", "Count", "Total"]),
        order in Just(vec![0, 1, 2]).prop_shuffle(),
        rules in select(vec!["", "seats = 2", "method = 'approval'"]),
    ) {
        let count = |order: &[usize]| plain(rules, &lists_and_people([headings[0], headings[1], votes], order));
        if let (Ok((one, _)), Ok((other, _))) = (count(&[0, 1, 2]), count(&order)) {
            prop_assert_eq!(one, other);
        }
    }
}

#[test]
fn a_second_row_of_headings_is_no_ballot_and_its_columns_keep_their_votes() {
    let ballots = "|101,9,Ada,,|102,9,,Bob,|103,9,,Bob,|104,9,,,Cyd";
    let head = "Respondent ID,Collector ID,Who should be chair?,,";
    assert_has(&plain("", &format!("{head}|,,Ada,Bob,Cyd{ballots}")).unwrap_err(), "second row of headings");
    assert_has(&plain("", "Respondent ID,Chair?|,Response|101,Ada|102,Bob|103,Bob").unwrap_err(), "second row of headings");
    let text = format!("{head}{ballots}");
    assert_has(&plain("", &text).unwrap_err(), "have no heading, but seem to have votes");
    assert_eq!(outcome(counter(""), &text, &in_columns(&["3", "4", "5"])).unwrap().0, "Bob");
    // A paper ballot has no address, and remarks need no heading.
    assert_eq!(plain("", "Email,Vote,|,Bob,on paper|a@x.org,Bob,|b@x.org,Ada,").unwrap().0, "Bob");
    assert_eq!(plain("", "Voter,Chair?,|1,Bob,by post|2,,blank|3,,blank|4,Bob,|5,Ada,").unwrap().0, "Bob");
}

#[test]
fn the_tables_of_several_offices_are_not_one_vote() {
    let refusal = plain("", "President,Votes|Ada,50|Bob,40|,|Treasurer,Votes|Cyd,60|Dan,30").unwrap_err();
    assert_has(&refusal, "line 5: field 2: `Votes` is not a number");
    let text = "Candidate,Votes|Ada,50|Bob,40|,|Candidate,Votes|Cyd,60|Dan,30";
    assert_has(&plain("", text).unwrap_err(), "the tables have different candidates");
    let listed = ReadOptions { candidates: names(&["Ada", "Bob", "Cyd", "Dan"]), ..ReadOptions::default() };
    assert_eq!(outcome(counter(""), text, &listed).unwrap().0, "Cyd");
    assert_has(&plain("", &text.replace("|,|", "|")).unwrap().1, "the tables have different candidates");
    assert_eq!(plain("", "Candidate,Votes|Ada,50|Bob,40|,|Candidate,Votes|Ada,5|Bob,30").unwrap().0, "Bob");
}

#[test]
fn rows_and_names_that_may_not_be_what_they_seem_get_a_note() {
    for (text, note) in [
        ("Candidate,Votes|Ada,50|Bob,45|Membership,21", "`Membership` is counted as a name"),
        ("Candidate,Votes|Ada,40|Bob,50|,|Year,27", "`Year` is counted as a name"),
        ("Partij;Stemmen|Rood;1204|Blauw;880|Blanco;12|Kiesdeler;728", "`Kiesdeler` is counted as a name"),
        ("Candidate,Votes|Ada,20|Bob,18|Want of official mark,3", "`Want of official mark` is counted as a name"),
        ("Candidate,Votes|Ada,20|Bob,18|Arrived after the deadline,3", "`Arrived after the deadline` is counted as a name"),
        ("Voter,Vote|1,Ada|2,Bob|3,Bob|,|Winner,Bob", "`Winner` is no number like those above it"),
        (
            "Voter,Vote,Seat|Ann,Ada,7|Ben,Bob,9|Cal,Bob,4|,Ada,1|,Bob,2",
            "line 5: the row is counted as a ballot, although it names no",
        ),
        ("Candidate,Votes,Status|Ada,50,Withdrawn|Bob,45,", "line 2: the remark `Withdrawn` has no effect"),
        ("Ballot,Choice,Remarks|1,Ada,|2,Ada,spoilt - signed|3,Bob,", "line 3: the remark `spoilt - signed` has no effect"),
        ("Voter,Vote|1,Ada Lark|2,Ada Lark|3,Bob Moor|4,Moor", "`Bob Moor` and `Moor` are counted as different"),
        ("Candidate,Votes|Ada,40|Bob (hall),30|Bob (postal),25", "`Bob (hall)` and `Bob (postal)` are counted as different"),
    ] {
        assert_has(&plain("", text).unwrap().1, note);
    }
    assert_eq!(plain("", "Candidate,Votes|Ada,50|Bob,45|Total,95").unwrap().1.lines().count(), 1);
}

#[test]
fn ordinary_names_and_the_options_of_a_poll_get_no_note() {
    for rows in [
        "Ada Lark,20|Bob van der Berg,18|Cyd della Rosa,3",
        "Ada,20|Bob,18|None of the above,3",
        "Ada,20|Bob,18|Re-open nominations,3",
        "Build a shed,20|Wait,18|Mend the roof,3",
    ] {
        assert_eq!(plain("", &format!("Candidate,Votes|{rows}")).unwrap().1, "", "{rows}");
    }
}

#[test]
fn a_tally_below_the_ballots_is_refused() {
    for tally in ["Ada,1|Bob,2", "Tally,|ADA,1|BOB,2", "Ada: 1,|Bob: 2,"] {
        for ballots in ["Voter,Vote|1,Ada|2,Bob|3,Bob", "Voter,Vote|Ann,Ada|Ben,Bob|Cal,Bob", "Name,Vote|Ann,Ada|Ben,Bob|Cal,Bob"] {
            assert_has(&plain("", &format!("{ballots}|,|{tally}")).unwrap_err(), "with `1` looks like a total");
        }
    }
    // Candidates vote too.
    assert_eq!(plain("", "Name,Age,Vote|Ada,41,Ada|Bob,52,Bob|Cal,39,Bob").unwrap().0, "Bob");
}

#[test]
fn years_with_different_candidates_are_not_one_vote() {
    let rules = "method = 'dhondt'\nseats = 2";
    for [first, second] in [["2022", "2026"], ["2022-05-01", "2026-05-03"], ["1", "2"]] {
        let text =
            format!("year,list,candidate,votes|{first},Red,Ada,50|{first},Blue,Bob,10|{second},Red,Cyd,10|{second},Blue,Dan,30");
        assert_has(&plain(rules, &text).unwrap_err(), &format!("`year` has both `{first}` and `{second}`"));
        let text = format!("year,candidate,votes|{first},Ada,50|{first},Bob,10|{second},Cyd,11|{second},Dan,30");
        assert_has(&plain("", &text).unwrap_err(), &format!("`year` has both `{first}` and `{second}`"));
    }
    for heading in ["seats", "year of birth"] {
        assert_eq!(
            plain("", &format!("candidate,votes,{heading}|Ada,50,1970|Bob,40,1970|Cyd,20,1981|Dan,9,1981")).unwrap().0,
            "Ada"
        );
    }
    assert_eq!(plain("", "candidate,votes,year|Ada,50,1970|Bob,40,1970|Cyd,20,1981|Dan,9,1990").unwrap().0, "Ada");
}

#[test]
fn the_votes_for_a_list_alone_are_no_person() {
    let rules = "method = 'dhondt'\nseats = 2";
    let text = "Party,Candidate,Votes|Red,List votes,300|Red,Ada,50|Red,Bob,40|Blue,List votes,100|Blue,Dan,80|Blue,Eve,70";
    let (elected, notes) = plain(rules, text).unwrap();
    assert_eq!(elected, "Blue; Red");
    assert_has(&notes, "`List votes` would be counted as a person");
    let refusal = plain(&format!("{rules}\n[lists]\norder = 'votes'"), text).unwrap_err();
    assert_has(&refusal, "`List votes` would be counted as a person");
}

#[test]
fn the_row_of_a_list_is_no_person_whatever_it_is_called() {
    let rules = "method = 'dhondt'\nseats = 2\n[lists]\norder = 'votes'";
    let table = |red: &str, blue: &str| format!("List,Candidate,Votes|Red,{red},350|Red,Ada,300|Blue,{blue},90|Blue,Dan,280");
    for (red, blue) in [("Red", "Blue"), ("Above the line", "Above the line"), ("Zusatzstimmen", "Zusatzstimmen")] {
        assert_has(&plain(rules, &table(red, blue)).unwrap_err(), "would be counted as a person");
    }
    assert_has(&plain(rules, &table("Ticket", "Ticket")).unwrap().1, "`Ticket` is on every list");
    assert_eq!(plain(rules, "List,Candidate,Votes|Ada,Ada,300|Blue,Eve,90|Blue,Dan,280").unwrap().0, "Ada; Dan");
}

#[test]
fn the_votes_of_a_list_are_not_multiplied_by_its_people() {
    let rules = "method = 'dhondt'\nseats = 3";
    let text = "List,Candidate,Votes|Red,Ada,500|Red,Bob,500|Blue,Dan,300|Blue,Eve,300";
    assert_has(&plain(rules, text).unwrap().1, "everybody on a list has the same number of votes");
    let longer = format!("{text}|Blue,Fay,300|Blue,Gus,300");
    assert_has(&plain(rules, &longer).unwrap_err(), "everybody on a list has the same number of votes");
    assert_has(&outcome(counter(rules), &longer, &in_columns(&["List"])).unwrap_err(), "everybody on a list has the same");
    let listed = ReadOptions { candidates: names(&["Ada", "Bob", "Dan", "Eve", "Fay", "Gus"]), ..ReadOptions::default() };
    assert!(outcome(counter(rules), &longer, &listed).is_ok());
}

#[test]
fn a_row_that_repeats_other_votes_is_refused_or_named() {
    for (rows, name) in
        [("Ada,50|Bob,45|Saldo,95|Cyd,20|Dan,9", "Saldo"), ("Red,300|Pink,200|Blue,280|Navy,100|Alliance,380|Green,90", "Alliance")]
    {
        let note = format!("`{name}` is counted as a name, but has as many votes as several rows directly above it");
        assert_has(&plain("", &format!("Candidate,Votes|{rows}")).unwrap().1, &note);
    }
    for part in ["of which postal", "davon CDU"] {
        assert_has(
            &plain("", &format!("Party,Votes|Red,500|{part},320|Blue,300")).unwrap_err(),
            "seems to repeat some of the votes",
        );
    }
    assert_eq!(plain("", "Candidate,Votes|Davon Lee,50|Bob,45").unwrap().0, "Davon Lee");
}

#[test]
fn offices_in_brackets_and_other_spellings_get_a_note() {
    let offices = "Candidate,Votes|Ada (Chair),50|Bob (Chair),45|Cyd (Treasurer),60|Dan (Treasurer),30";
    assert_has(&plain("", offices).unwrap().1, "if the words in brackets are offices");
    let ballots = |other: &str| plain("", &format!("Voter,Vote|1,Ada|2,Ada|3,Jörg Müller|4,{other}")).unwrap().1;
    assert_has(&ballots("Joerg Mueller"), "are counted as different candidates");
    for garbled in ["JÃ¶rg MÃ¼ller", "WeiÃŸ", "Ã–zdemir", "DvoÅ™ak", "MiloÅ¡", "J\u{fffd}rg", "J?rg", "Oâ€™Neil", "Ren√©", "?ukasz"]
    {
        assert_has(&ballots(garbled), "looks garbled");
    }
    for garbled in ["ErdoÄŸan", "Åžahin", "≈†koda", "O‚ÄôNeil", "PetroviÄ‡", "Petroviƒá", "Ð˜Ð²Ð°Ð½", "Å’uvre", "Ku≈∫ma", "Sz≈±cs"]
    {
        assert_has(&ballots(garbled), "looks garbled");
    }
    for garbled in ["Pat O&#39;Neil", "Ren&eacute;e", "AT&amp;T"] {
        assert_has(&ballots(garbled), "looks garbled");
    }
    for text in [
        "Voter,Vote|1,Ada|2,José|3,Jos?",
        "Voter,Vote|1,Ada|2,Kafé på torget|3,Kaf? på torget",
        "Voter,Vote|1,Ada|2,Škoda|3,Å\u{a0}koda",
    ] {
        assert_has(&plain("", text).unwrap().1, "are counted as different candidates");
    }
    for name in ["Å bygge ny hall", "Roof (≈€5000)", "“KYLLÄ”", "MUÑOZ", "Acme™Pro", "H²O Club", "JOÃO", "Åsa Älv", "Who?", "R&D"]
    {
        assert!(!ballots(name).contains("garbled"), "{name}");
    }
}

#[test]
fn a_mark_below_absent_is_no_ballot() {
    let listed = ReadOptions { candidates: names(&["For", "Against"]), ..by(Plurality) };
    for last in ["", ",1,2,1,1\n"] {
        let text = format!("Councillor,For,Against,Abstain,Absent\nKim,1,,,\nLee,,1,,\nMax,,1,,\nNed,,,1,\nOli,,,,1\n{last}");
        let source = Source::from_reader("ballots", text.as_bytes(), &listed).unwrap();
        let Ballots::Rankings(ballots) = source.file.ballots else { panic!("{text}") };
        assert_eq!(ballots.iter().map(|ballot| ballot.count).sum::<u64>(), 4, "{text}");
    }
}

#[test]
fn advice_on_a_lone_column_of_numbers_names_the_right_column() {
    assert_has(&plain("", "Kandidát;Hlasy|Ada;40|Bob;50").unwrap_err(), "the totals of one `Kandidát`");
    assert_eq!(outcome(counter(""), "Kandidát;Hlasy|Ada;40|Bob;50", &weighed_by("Hlasy")).unwrap().0, "Bob");
    let text = "Paper,Vote\n1,Ada\n2,Ada\n3,Bob\n4,Bob\n5,Bob\n";
    let refusal = ballots::read(&mut Cursor::new(text), &by(Plurality)).unwrap_err();
    let Advice::WeighByOr(_, advice) = refusal.advice else { panic!("{text}") };
    assert_eq!(*advice, Advice::OrderRankColumns(names(&["Vote"])));
}

#[test]
fn a_suffix_tells_father_and_son_apart() {
    let text = "Party,First name,Last name,Suffix,Votes|Red,Al,Moor,Jr.,30|Red,Al,Moor,Sr.,28|Red,Bob,Lark,,50|Blue,Dan,Fox,,70";
    assert_eq!(plain("method = 'dhondt'\nseats = 2\n[lists]\norder = 'votes'", text).unwrap().0, "Bob Lark; Dan Fox");
}

#[test]
fn later_choices_that_plurality_leaves_unread_are_named() {
    let note = "plurality counts only the first choice";
    assert_has(&plain("", "Rank 1,Rank 2|Ada,Bob|Ada,|Bob,Ada").unwrap().1, note);
    assert!(!plain("", "Rank 1,Rank 2|Ada,|Ada,|Bob,").unwrap().1.contains(note));
}

#[test]
fn parties_options_and_ordinary_people_get_no_note() {
    for text in [
        "Option,Votes|Pizza,12|Thai curry,8|Fish and chips,5",
        "Option,Votes|Dont change anything,12|New logo,8",
        "Parti;Voix|Renaissance;120|Parti socialiste;80|La France insoumise;50",
        "Party,Votes|Labour,450|Official Unionist,50|Green,100",
        "Candidate,Votes|DAVON LEE,50|BOB MOOR,45",
        "Candidate,Votes|Ada Lark,20|Dirk vander Meer,2",
        "Candidate,Votes|Ada (D),50|Bob (D),45|Cyd (R),60|Dan (R),30",
        "Candidate,Votes|Ada Lark,4|Bob Moor,7|Cyd Fox,6|Dan Roth,13|Eve Kim,9",
    ] {
        assert_eq!(plain("", text).unwrap().1, "", "{text}");
    }
}

#[test]
fn a_row_that_may_be_a_name_or_repeat_other_votes_gets_a_note() {
    for (text, name) in [
        ("Partei,Stimmen|Rot,500|Davon Briefwahl,320|Blau,300", "Davon Briefwahl"),
        ("Party,Votes|Red,500|Blue,300|Want of Official Mark,3", "Want of Official Mark"),
        ("Candidate,Votes|Ada Lark,50|Bob Moor,45|Carried Forward,95|Cyd Fox,120", "Carried Forward"),
    ] {
        assert_has(&plain("", text).unwrap().1, &format!("`{name}` is counted as a name"));
    }
}

#[test]
fn ages_and_grades_are_no_separate_votes() {
    assert_eq!(plain("", "Candidate,Votes,Age|Ada,50,41|Bob,45,41|Cyd,20,52|Dan,9,52").unwrap().0, "Ada");
    let (elected, notes) = plain("", "Candidate,Votes,Grade|Ada,50,11|Bob,45,12|Cyd,20,11|Dan,9,12").unwrap();
    assert_eq!(elected, "Ada");
    assert_has(&notes, "if `Grade` tells separate votes apart");
    assert_has(&plain("", "year,candidate,votes|2022,Ada,50|2026,Bob,45|2022,Cyd,20|2026,Dan,9").unwrap_err(), "`year` has both");
}

#[test]
fn a_list_may_be_named_after_its_leader() {
    let rules = "method = 'dhondt'\nseats = 2\n[lists]\norder = 'votes'";
    let (elected, notes) = plain(rules, "List,Candidate,Votes|Lark,Lark,300|Lark,Moor,20|Blue,Eve,90|Blue,Dan,280").unwrap();
    assert_eq!(elected, "Dan; Lark");
    assert_has(&notes, "`Lark` is counted as a person on the list of that name");
}

#[test]
fn a_tally_is_told_from_the_blank_ballot_of_a_candidate() {
    let (elected, notes) = plain("", "Name,Member no,Vote|Ada,101,Ada|Cal,103,Ada|Bob,102,|Dov,104,Bob").unwrap();
    assert_eq!(elected, "Ada");
    assert_has(&notes, "line 4: `Bob` with `102` looks like a total");
    for tally in ["Ada,1 vote|Bob,2 votes", "Ada,33.3%|Bob,66.7%"] {
        assert_has(&plain("", &format!("Voter,Vote|Ann,Ada|Ben,Bob|Cal,Bob|,|{tally}")).unwrap_err(), "looks like a total");
    }
}

#[test]
fn places_on_a_list_are_no_separate_votes() {
    for (heading, is_noted) in [("Order", false), ("Lfd. Nr.", false), ("Volgnummer", false), ("Grade", true)] {
        let text = format!("List,{heading},Candidate,Votes|Red,1,Ada,50|Red,2,Bob,40|Blue,1,Cyd,60|Blue,2,Dan,6");
        let (elected, notes) = plain("method = 'dhondt'\nseats = 3", &text).unwrap();
        assert_eq!(elected, "Ada; Bob; Cyd");
        assert_eq!(notes.contains("tells separate votes apart"), is_noted, "{notes}");
    }
}

#[test]
fn a_slip_does_not_hide_that_people_have_the_votes_of_their_list() {
    let text = "List,Candidate,Votes|Red,Ada,500|Red,Bob,500|Blue,Dan,300|Blue,Eve,300|Blue,Fay,300|Blue,Gus,301";
    assert_has(&plain("method = 'dhondt'\nseats = 3", text).unwrap().1, "nearly everybody on a list has the same");
}

#[test]
fn a_second_answer_in_the_report_of_a_video_call_is_named() {
    let text = "User Name,User Email,Chair?|Kim,kim@example.org,Ada|Max,max@example.org,Bob|Kim,kim@example.org,Ada";
    assert_has(&plain("", text).unwrap().1, "kim@example.org appears more than once");
}

#[test]
fn user_names_are_the_candidates_unless_another_column_has_votes() {
    assert_eq!(plain("", "User Name,Votes|ada,5|bob,3").unwrap().0, plain("", "Candidate,Votes|ada,5|bob,3").unwrap().0);
    assert_eq!(plain("", "Rank,User Name,Votes|1,ada,5|2,bob,3").unwrap().0, plain("", "Candidate,Votes|ada,5|bob,3").unwrap().0);
    assert_eq!(plain("", "User name|ada|bob|ada").unwrap().0, plain("", "Candidate|ada|bob|ada").unwrap().0);
    for polled in [
        "User Name,Chair?|Kim,Ada|Max,Bob|Kim,Ada",
        "User Name,Chair|Kim,Ada|Max,Bob|Kim,Ada",
        "User Name,Vote|Kim,Ada|Max,Bob|Kim,Ada",
        "User Name,Weight,Vote|Kim,5,Ada|Max,3,Bob|Kim,5,Ada",
        "User Name,First choice,Second choice|Kim,Ada,Bob|Max,Bob,Ada|Kim,Ada,Bob",
        "User Name,Ada,Bob,Total|Kim,x,,1|Max,,x,1|Kim,x,,1",
        "User Name,Ada,Bob,Votes|Kim,x,,2|Max,,x,3|Kim,x,,2",
    ] {
        assert_has(&plain("", polled).unwrap().1, "Kim appears more than once");
    }
    let scored = plain("method = 'score'", "User Name,Ada,Bob,Total|Kim,5,1,6|Max,0,5,5|Kim,5,1,6");
    assert_has(&scored.unwrap().1, "Kim appears more than once");
}

#[test]
fn points_beside_a_column_of_names_are_not_passed_over() {
    for headings in ["Candidate,Points", "User Name,Points", "User Name,Score"] {
        let text = format!("{headings}|ada,5|bob,9|cyd,2");
        assert_has(&plain("", &text).unwrap_err(), "could have the votes for each name");
        let named = outcome(counter(""), &text, &weighed_by("2")).unwrap().0;
        assert_eq!(named, plain("", "Candidate,Votes|ada,5|bob,9|cyd,2").unwrap().0);
    }
    assert_eq!(plain("", "Voter,Vote,Score|1,Ada,0|2,Bob,0|3,Ada,0").unwrap().0, "Ada");
    let teams = outcome(counter(""), "User Name,Team,Points|ada,Red,9|bob,Blue,6|cyd,Blue,5", &weighed_by("Points"));
    assert_has(&teams.unwrap_err(), "`User Name`, `Team` could each say whom the votes are for");
    assert_has(&plain("", "Candidate,Points|ada,|bob,9|cyd,").unwrap_err(), "could have the votes for each name");
}

#[test]
fn the_users_of_a_poll_are_not_counted_in_place_of_its_answers() {
    for question in ["Which date suits you?", "Preferred date", "Language"] {
        let text = format!("#,User Name,User Email,{question}|1,Kim,k@example.org,Monday|2,Max,m@example.org,Tuesday");
        assert_has(&plain("", &text).unwrap_err(), "no column contains recognisable votes");
    }
}

#[test]
fn voters_are_not_counted_in_place_of_answers_that_look_like_other_data() {
    for voters in ["User Name", "Name", "Owner", "Company", "Flat"] {
        for (question, one, other) in
            [("Preferred date", "Monday", "Tuesday"), ("Language", "French", "Welsh"), ("Fee", "50", "60")]
        {
            for weights in ["Shares", "Weight"] {
                let text = format!("{voters},{question},{weights}|Kim,{one},5|Max,{other},3|Eve,{other},4");
                if let Ok((winner, _)) = outcome(counter(""), &text, &weighed_by(weights)) {
                    assert_eq!(winner, other, "{text}");
                }
                let named = ReadOptions { rank_columns: vec![question.into()], ..weighed_by(weights) };
                assert_eq!(outcome(counter(""), &text, &named).unwrap().0, other, "{text}");
            }
        }
    }
    for text in [
        "Preferred date,Company|Monday,Kim|Tuesday,Max|Tuesday,Eve",
        "Preferred date,Company|2026-05-01,Kim|2026-05-02,Max|2026-05-02,Eve",
        "Owner,Preferred date,Votes|Kim,Monday,5|Max,Tuesday,3|Eve,Tuesday,4",
        "Company,Preferred date,Votes|Kim,Monday,5|Max,Tuesday,3|Eve,Tuesday,4",
        "Company,Preferred date|Kim,Monday|Max,Tuesday|Eve,Tuesday",
        "User Name,Preferred date,Votes|Kim,Monday,5|Max,Tuesday,3|Eve,Tuesday,4",
        "Name,Preferred date,Weight|Kim,Monday,5|Max,Tuesday,3|Eve,Tuesday,4",
        r#"Company,Preferred date,Weight|"Acme, Inc.",Monday,5|"Bolt, Inc.",Tuesday,3|"Corex, Inc.",Tuesday,4"#,
        r#"Flat,Preferred date,Weight|"Lee, Kim",Monday,5|"Lee, Max",Tuesday,3|"Roy, Eve",Tuesday,4|"Roy, Al",Tuesday,1"#,
        "Preferred date,Owner,Weight|1/5/2026 10:00,Kim,5|2/5/2026 10:00,Max,3|2/5/2026 10:00,Eve,4",
        "Owner,Preferred date,Weight|Kim,Monday,5|Max,Tuesday,3|Eve,Tuesday,4|Kim,Tuesday,1",
        "Company Name,Preferred date,Number of votes|Kim,Monday,5|Max,Tuesday,3|Eve,Tuesday,4",
    ] {
        assert_has(&plain("", text).unwrap_err(), "may list the candidates or the voters");
    }
    let shares = outcome(counter(""), "User Name,Chair,Shares|Kim,Ada,5|Max,Bob,3|Eve,Bob,4", &weighed_by("Shares"));
    assert_eq!(shares.unwrap().0, "Bob");
    assert_eq!(plain("", "Name,Age,Votes|Kim,50,5|Max,60,3|Eve,60,4").unwrap().0, "Kim");
}

#[test]
fn the_advice_offers_only_columns_that_may_have_the_choices() {
    for (text, columns) in [
        ("User Name,Chair,Votes|Kim,Ada,5|Max,Bob,4|Eve,Bob,4", "`User Name`, `Chair`"),
        ("Owner,Preferred date,Votes|Kim,Monday,5|Max,Tuesday,3|Eve,Tuesday,4", "`Owner`, `Preferred date`"),
        ("Club,Venue,Votes|Kim,Hall,5|Max,Barn,3|Eve,Barn,2|Al,Barn,2", "`Club`, `Venue`"),
        ("Voter,Start date,Shares|Kim,Monday,5|Max,Tuesday,3|Eve,Tuesday,4", "`Start date`"),
    ] {
        let advice = advice("", &text.replace('|', "\n"));
        assert!(advice.ends_with(&format!("name the column with the voters' choices: {columns}")), "{advice}");
    }
}

#[test]
fn the_advice_on_a_column_of_choices_does_not_lose_the_shares() {
    let text = "Voter,Start date,Shares|Kim,Monday,9|Max,Tuesday,3|Eve,Tuesday,4";
    for text in
        [text, "Club,Venue,Shares|Kim,Hall,70%|Max,Barn,10%|Eve,Barn,12%|Al,Barn,8%", "Best,Next,Shares|Ada,Bob,70%|Bob,Ada,30%"]
    {
        assert_has(&advice("", &text.replace('|', "\n")), "if `Shares` has each voter's number of votes");
    }
    let named = ReadOptions { rank_columns: names(&["Start date"]), ..weighed_by("Shares") };
    assert_eq!(outcome(counter(""), text, &named).unwrap().0, "Monday");
}

#[test]
fn the_voters_weights_do_not_stand_as_a_candidate() {
    for (rules, heading) in [("", "Shares"), ("", "Berths"), ("method = 'score'", "Shares")] {
        let text = format!("Voter,Ada,Bob,{heading}|k,1,2,19|m,2,1,5|e,2,1,4");
        assert_has(&plain(rules, &text).unwrap_err(), "could be a candidate, or have the voters' weights");
    }
    let text = "Voter,Ada,Bob,Shares|k,1,2,9|m,2,1,3|e,2,1,4";
    assert_eq!(outcome(counter(""), text, &weighed_by("Shares")).unwrap().0, "Ada");
    let named = ReadOptions { candidate_columns: names(&["Ada", "Bob"]), ..ReadOptions::default() };
    assert_eq!(outcome(counter(""), text, &named).unwrap().0, "Bob");
    let both = ReadOptions { rank_columns: names(&["Shares"]), ..weighed_by("Shares") };
    assert_has(&outcome(counter(""), text, &both).unwrap_err(), "cannot have both the choices and their weights");
    assert_eq!(plain("", "Voter,Ada,Bob,Cyd|k,1,2,33|m,1,3,2|e,2,1,3").unwrap().0, "Ada");
}

#[test]
fn weights_are_no_scores_and_no_ticks() {
    for (rules, text) in [
        ("method = 'score'", "Voter,Ada,Bob,Berths|k,5,1,60|m,2,4,15|e,2,4,20"),
        ("method = 'score'", "Voter,Ada,Bob,Berths|k,50,10,600|m,20,40,150|e,20,40,20"),
        ("method = 'score'", "Voter,Ada,Bob,Berths|k,55,1,60|m,2,4,15|e,2,4,20"),
        ("method = 'score'", "Voter,Ada,Bob,Berths|k,6,0,20|m,3,3,20|e,2,4,20|f,2,4,15"),
        ("method = 'score'", "Voter,Bob,Ada,Cyd,Berths|a,60,30,10,12|b,70,20,10,25|c,50,25,25,8|d,0,90,10,95|e,10,80,10,90"),
        ("method = 'approval'", "Voter,Bob,Ada,Cyd,Berths|a,1,0,0,1|b,1,0,1,1|c,1,0,0,1|d,0,1,0,5|e,0,1,0,1"),
        ("method = 'approval'", "Voter,Bob,Ada,Cyd,Berths|a,x,,,1|b,x,,x,1|c,x,,,2|d,,x,,6|e,,x,x,1"),
        ("method = 'approval'", "Voter,Ada,Bob,Berths|k,1,0,7|m,0,1,2|e,0,1,1"),
        ("method = 'approval'", "Voter,Ada,Bob,Berths|k,x,,60|m,,x,15|e,,x,20"),
        ("method = 'approval'", "Voter,Ada,Bob,Berths|k,x,,7|m,,x,2|e,,x,1"),
    ] {
        assert_has(&plain(rules, text).unwrap_err(), "`Berths` could be a candidate, or have the voters' weights");
        assert_eq!(outcome(counter(rules), text, &weighed_by("Berths")).unwrap().0, "Ada");
    }
}

#[test]
fn a_weighted_count_does_not_take_the_weights_for_a_candidate() {
    let text = "Voter,Ada,Bob,Berths|k,5,1,7|m,2,4,2|e,2,4,1";
    let weighted = || FileCounter::new(Rules { is_weighted: true, ..Rules::of(Score) }, read_rules(""));
    assert_has(&outcome(weighted(), text, &ReadOptions::default()).unwrap_err(), "no column is known to have the weights");
    assert_eq!(outcome(weighted(), text, &weighed_by("Berths")).unwrap().0, "Ada");
    let german = "Voter;Ada;Bob;Cyd;Stimmgewicht|a;1;2;3;1|b;1;3;2;1|c;1;2;3;2|d;3;1;2;6";
    assert_has(&plain("method = 'schulze'", german).unwrap_err(), "`Stimmgewicht` could be a candidate");
}

#[test]
fn a_column_that_may_be_metadata_neither_hides_weights_nor_makes_any() {
    for text in ["Voter,Ada,Bob,Berths,Area|k,5,1,60,80|m,2,4,15,30|e,2,4,20,45", "Voter,Ada,Ward,Shares|k,5,1,6|m,2,4,8|e,2,4,9"] {
        assert_has(&plain("method = 'score'", text).unwrap_err(), "could be a candidate, or have the voters' weights");
    }
    let scores = ballots::read(&mut Cursor::new("Town hall,School,Café\n5,0,3\n4,5,1\n0,3,2"), &ReadOptions::default());
    assert!(!format!("{scores:?}").contains("weights"), "{scores:?}");
    assert_eq!(plain("method = 'instant-runoff'", "Voter,Ada,Bob,Cyd,Ward|k,1,2,4,3|m,2,1,4,3|e,1,2,3,4").unwrap().0, "Ada");
}

#[test]
fn a_landslide_in_scores_is_counted() {
    for text in [
        "Voter,Ada,Bob,Cyd|k,5,1,9|m,2,4,10|e,2,4,8",
        "Voter,Ada,Bob,Cyd|k,50,1,90|m,20,40,70|e,2,4,80",
        "Voter,Ada,Bob,Cyd|k,5,5,90|m,10,0,90|e,0,5,95|f,,,|g,5,5,95",
        "Voter,Ada,Bob,Cyd|k,,,80|m,,10,70|e,,,90",
        "Ada,Bob,Cyd|5,1,60|2,4,15|2,4,20",
    ] {
        assert_eq!(plain("method = 'score'", text).unwrap().0, "Cyd", "{text}");
    }
    let listed = ReadOptions { candidates: names(&["Ada", "Bob", "Cyd"]), ..ReadOptions::default() };
    let text = "Voter,Ada,Bob,Cyd|k,5,1,60|m,2,4,15|e,2,4,20";
    assert_eq!(outcome(counter("method = 'score'"), text, &listed).unwrap().0, "Cyd");
}

#[test]
fn scores_far_above_all_others_get_a_note() {
    let noted = |text| plain("method = 'score'", text).unwrap().1;
    assert_has(&noted("Voter,Ada,Bob,Cyd|k,5,1,44|m,2,4,3|e,5,4,2"), "the numbers for `Cyd` go up to 44, but all others only to 5");
    assert_has(&noted("Voter,Ada,Bob,Berths,Sheep|k,5,1,60,80|m,2,4,15,30|e,2,4,20,45"), "`Berths`, `Sheep` go up to 80");
    assert_has(&noted("Ada,Bob,Berths|5,1,60|2,4,15|2,4,20"), "`Berths` go up to 60");
    for text in ["Voter,Ada,Bob,Cyd|k,5,1,9|m,2,4,10|e,2,4,8", "Voter,Ada,Bob,Cyd|k,50,1,90|m,20,40,70|e,2,4,80"] {
        assert!(!noted(text).contains("go up to"), "{text}");
    }
    let text = "Voter,Ada,Bob,Berths\nk,2,1,60\nm,1,2,8\ne,1,2,7";
    let highest = Meanings::default().with_best(Some(ballots::Best::Highest));
    let source = counter("method = 'borda'").read("ballots.csv", text.as_bytes(), &ReadOptions::default(), &highest).unwrap();
    assert_has(&notes(&source.file), "`Berths` go up to 60");
}

#[test]
fn a_table_whose_layout_is_not_found_is_not_said_to_have_one() {
    let error = ballots::read(&mut Cursor::new("User Name,Points\nada,5\nbob,9"), &ReadOptions::default()).unwrap_err();
    assert_eq!(error.describe_format().as_deref(), Some("CSV"));
}

#[test]
fn the_error_of_a_formula_is_no_candidate() {
    for error in ["#REF!", "#WERT!", "Err:502"] {
        for text in [
            "Voter,Vote|1,Ada|2,@|3,@",
            "Voter,Rank 1,Rank 2|1,Ada,Bob|2,@,Ada",
            "Candidate,Votes|Ada,1|@,2",
            "Voter,Ada,@|1,x,|2,,x",
        ] {
            assert_has(&plain("", &text.replace('@', error)).unwrap_err(), "looks like a formula error");
        }
    }
    let listed = ReadOptions { candidates: names(&["Ada", "#GO!"]), ..ReadOptions::default() };
    assert_eq!(outcome(counter(""), "Voter,Vote|1,Ada|2,#GO!|3,#GO!", &listed).unwrap().0, "#GO!");
    assert_has(&outcome(counter(""), "Voter,Vote|1,Ada|2,#REF!", &listed).unwrap().1, "`#REF!`");
    assert_eq!(plain("", "Party,Votes|#Zukunft!,5|Blue,4").unwrap().0, "#Zukunft!");
}

#[test]
fn positions_on_a_list_may_be_ordinals() {
    let read = |heading: &str, [third, first, second]: [&str; 3]| {
        let people = read_labels(format!("Name,List,{heading}\nAda,Red,{third}\nZoe,Red,{first}\nMax,Red,{second}").as_bytes());
        people.map(|people| people.into_iter().map(|person| person.name).collect::<Vec<_>>()).map_err(|error| error.to_string())
    };
    for positions in [["3rd", "1st", "2nd"], ["#3", "#1", "#2"], ["third", "first", "second"]] {
        assert_eq!(read("Position", positions).unwrap(), ["Zoe", "Max", "Ada"]);
        assert_has(&read("Rank", positions).unwrap_err(), "puts a list in another order");
    }
    assert_has(&read("List position", ["III", "I", "II"]).unwrap_err(), "this row needs a number there");
    assert_eq!(read("Position", ["Nurse", "Cook", "Clerk"]).unwrap(), ["Ada", "Zoe", "Max"]);
}

#[test]
fn namesakes_who_differ_in_a_number_are_not_sent_to_be_added_up() {
    let text = "Party,No.,First name,Last name,Votes\nRed,1,Jo,Lee,28\nRed,2,Jo,Lee,30\nRed,3,Ada,Lark,50\nBlue,1,Cyd,Reed,9";
    assert_has(
        &advice("method = 'dhondt'\nballot = 'people'\n[lists]\norder = 'votes'", text),
        "`position` if these are different people",
    );
}

#[test]
fn choices_that_hardly_repeat_are_not_taken_for_voters() {
    for text in [
        "Voter,Chair,Weight,Date|Kim,Ada,5,2026-01-01|Max,Bob,3,2026-01-01|Eve,Cyd,1,2026-01-01",
        "Chair,Comment,Weight|Ada,,5|Bob,thanks,3|Cyd,,1",
        "Timestamp,Chair,Weight|1/5/2026 10:00,Ada,5|1/5/2026 10:00,Bob,3",
    ] {
        assert_eq!(plain("", text).unwrap().0, "Ada", "{text}");
    }
    let pairs = r#"Date,Board|2026-05-01,"Ada, Bob"|2026-05-01,"Bob, Cyd"|2026-05-02,"Ada, Cyd"|2026-05-02,"Ada, Dan""#;
    assert_eq!(plain("method = 'approval'", pairs).unwrap().0, "Ada");
    let ticked = r#"Board members,Network ID|"Ada, Bob",x1|"Ada, Cyd",x1|Ada,x2|Bob,x3"#;
    assert_eq!(plain("method = 'approval'", ticked).unwrap().0, "Ada");
}

#[test]
fn the_advice_on_names_that_may_be_voters_keeps_the_order_within_a_cell() {
    let rules = "method = 'instant-runoff'";
    let text = "Board,Language|Ada;Bob;Cyd;Dan,en|Ada;Eve;Fay;Gus,en|Bob;Ada;Hal;Ian;Jo,en";
    assert_has(&advice(rules, &text.replace('|', "\n")), "if `Board` has the candidates, list them");
    let candidates = names(&["Ada", "Bob", "Cyd", "Dan", "Eve", "Fay", "Gus", "Hal", "Ian", "Jo"]);
    let listed = ReadOptions { candidates, ..ReadOptions::default() };
    assert_eq!(outcome(counter(rules), text, &listed).unwrap().0, "Ada");
}

#[test]
fn totals_that_may_be_voters_get_a_note_whose_advice_works() {
    let text = "Branch,Preferred date,Votes|Kim,Monday,5|Max,Tuesday,3|Eve,Tuesday,4";
    assert_has(&plain("", text).unwrap().1, "if those are the voters, call that column `Voter`");
    assert_eq!(outcome(counter(""), &text.replace("Branch", "Voter"), &in_columns(&["Preferred date"])).unwrap().0, "Tuesday");
    assert!(plain("", &text.replace("Branch", "Voter")).is_err_and(|error| error.contains("no column")));
}

#[test]
fn candidates_that_only_an_unread_column_has_do_not_leave_every_ballot_blank() {
    let listed = ReadOptions { candidates: names(&["Monday", "Tuesday"]), ..ReadOptions::default() };
    let refusal = outcome(counter(""), "Company,Preferred date|Acme,Monday|Bolt,Tuesday|Corex,Tuesday", &listed).unwrap_err();
    assert_has(&refusal, "their answers may be in `Preferred date`");
}

#[test]
fn a_comma_in_a_voters_name_does_not_hide_the_column_of_votes() {
    let text = r#"Company,Preferred date|"Acme, Inc.",Monday|Bolt,Tuesday|Corex,Tuesday"#;
    assert_has(&advice("", &text.replace('|', "\n")), "otherwise name the columns that have the votes");
    assert_eq!(outcome(counter(""), text, &in_columns(&["Preferred date"])).unwrap().0, "Tuesday");
}

#[test]
fn several_names_in_a_cell_do_not_become_one_candidate() {
    for text in [
        "Voter,Vote|1,Ada > Bob > Cyd|2,Ada > Cyd > Bob|3,Bob > Ada = Cyd",
        "Voter,Vote|1,Ada>Bob|2,Bob>Ada|3,Ada",
        "Vote,Count|Ada > Bob,5|Bob > Ada,3",
        "Voter,Vote|1,Ada > Bob|2,Ada > Bob|3,Ada > Cyd",
        "Voter,Vote|1,Ada > Bob > Cyd|2,Ada > Bob > Cyd|3,Ada",
        "Voter,Vote|1,Ada > Bob;Cyd|2,Ada > Bob;Cyd|3,Bob;Ada > Cyd",
    ] {
        assert_has(&plain("method = 'instant-runoff'", text).unwrap_err(), "looks like a whole ranking");
    }
    assert_eq!(plain("", "Voter,Vote|1,Sport > Golf|2,Sport > Polo|3,Sport > Golf|4,> 50").unwrap().0, "Sport > Golf");
    let routes = "Voter,Vote|1,Leeds > York|2,York > Leeds|3,Leeds > York";
    assert_has(&advice("", &routes.replace('|', "\n")), "if it is one name, list the candidates");
    let listed = ReadOptions { candidates: names(&["Leeds > York", "York > Leeds"]), ..ReadOptions::default() };
    assert_eq!(outcome(counter(""), routes, &listed).unwrap().0, "Leeds > York");
    let named = ReadOptions { rank_columns: vec!["Board".into()], ..ReadOptions::default() };
    let ticked = outcome(counter("method = 'approval'"), r#"Voter,Board|1,"Ada, Bob"|2,"Ada, Cyd"|3,Ada|4,Bob"#, &named);
    assert_has(&ticked.unwrap_err(), "`Ada, Cyd` could be one name or several");
}

#[test]
fn user_names_beside_totals_are_read_like_any_other_names() {
    let liked = |names: &str| outcome(counter(""), &format!("{names},Likes|ada,5|bob,3"), &weighed_by("Likes")).unwrap().0;
    assert_eq!(liked("User Name"), liked("Candidate"));
    let notes = plain("", "User Name,Party,Votes|ada,Red,5|bob,Blue,4|cyd,Blue,3").unwrap().1;
    assert_has(&notes, "if `User Name` has the candidates");
}

#[test]
fn totals_of_answers_are_known_with_a_zero_among_them() {
    assert_has(&plain("", "Branch,Yes,No,Spoilt|North,200,100,2|East,42,88,0").unwrap_err(), "look like totals");
}

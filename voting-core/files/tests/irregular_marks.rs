//! Pooled write-ins, candidates ranked twice, redacted ballots and rows of sums.

use voting_ballot_files::ballots::{Advice, Repeated, WriteIns};
use voting_ballot_files::{BallotFile, FileCount, FileCountError, ReadOptions, Source};
use voting_count::CountMethodId::{self, Approval, InstantRunoff, Plurality, Score, ScottishStv};
use voting_count::{BallotForm, Majority, Rules, Seats, Statute, Thresholds};

use crate::support::{count, count_with, counter};

/// The pool has the most votes, and Bob wins without it.
const POOLED: &str = "rank1,rank2,count\nUWI,Bob,6\nUWI,,2\nAda,,4\nBob,,3\n";

fn read(text: &str, method: CountMethodId) -> Source {
    Source::from_reader("ballots", text.as_bytes(), &ReadOptions { method: Some(method), ..ReadOptions::default() }).unwrap()
}

fn counted(text: &str, rules: &Rules, change: impl FnOnce(BallotFile) -> BallotFile) -> FileCount {
    let source = read(text, rules.method);
    Source { file: change(source.file), ..source }.count(rules).unwrap()
}

fn plainly(text: &str, method: CountMethodId) -> FileCount {
    counted(text, &Rules::of(method), |file| file)
}

#[test]
fn a_pool_is_told_from_a_named_write_in() {
    let is_pool = |name: &&str| {
        let file = read(&format!("2 1\n1 1 0\n0\n\"Ada\"\n\"{name}\"\n\"Title\"\n"), InstantRunoff).file;
        file.write_in_pools() == [1]
    };
    let pools = [
        "UWI",
        "(undeclared)",
        "Write-in",
        "WRITE-IN",
        "Write In(3)",
        "writein",
        "Write-ins",
        "Write-in 2",
        "[write-in]",
        "Undeclared Write-ins",
        "Unresolved Write-In",
        "Uncertified Write In",
        "Write-In: Not Assigned",
        "Scattering",
    ];
    assert_eq!(pools.iter().find(|name| !is_pool(name)), None);
    let people = ["Zoë (write-in)", "Write-in: Zoë Lark", "Uwi Moor", "Bob (Undeclared)", "Other", "Candidate 1", "Write", "7"];
    assert_eq!(people.into_iter().find(is_pool), None);
}

#[test]
fn a_pool_wins_by_no_method_unless_it_is_kept() {
    for method in CountMethodId::ALL {
        let text = if method.form() == BallotForm::Scores { "Ada,Bob,UWI\n1,2,5\n1,2,5\n0,0,5\n" } else { POOLED };
        assert_eq!(plainly(text, method).elected(), ["Bob"], "{method}");
        assert_eq!(voting_count::count(read(text, method), method, Seats(1)).unwrap().elected(), ["Bob"], "{method}");
    }
    let kept = counted(POOLED, &Rules::of(InstantRunoff), |file| file.with_write_ins(WriteIns::Keep));
    assert_eq!(kept.elected(), ["UWI"]);
    assert!(kept.text().contains("voting count ballots --write-ins keep --method"), "{}", kept.text());
}

#[test]
fn a_pool_does_not_outlast_the_winner() {
    let text = "rank1,rank2,count\nAda,,6\nBob,,4\nWrite-in,Bob,5\n";
    assert_eq!(plainly(text, InstantRunoff).elected(), ["Bob"]);
    assert_eq!(counted(text, &Rules::of(InstantRunoff), |file| file.with_write_ins(WriteIns::Keep)).elected(), ["Ada"]);
}

#[test]
fn notes_and_reports_say_that_a_pool_is_excluded() {
    let file = read(POOLED, InstantRunoff).file;
    assert_eq!(
        file.notes_for_count()[0].parts(),
        ("`UWI` pools the write-ins, so it is excluded first", Some(Advice::KeepWriteIns))
    );
    assert_eq!(file.with_write_ins(WriteIns::Keep).notes_for_count(), []);
    let count = plainly(POOLED, InstantRunoff);
    for report in [count.text(), count.page()] {
        assert!(report.contains("excluded first: UWI") && !report.contains("withdrawn"), "{report}");
    }
    assert!(count.to_json().unwrap().contains("\"write_ins\": [\n    \"UWI\""));
    count.to_rctab().unwrap();
}

#[test]
fn votes_for_a_pool_are_valid_unlike_those_for_the_withdrawn() {
    let text = "rank1,count\nAda,4\nBob,3\nWrite-in,2\n";
    let majority = Rules { thresholds: Thresholds { majority: Majority::Simple, quorum_percent: 0 }, ..Rules::of(Plurality) };
    assert!(counted(text, &majority, |file| file).elected().is_empty(), "4 of 9 votes are no majority");
    assert_eq!(counted(text, &Rules { withdrawn: vec!["Write-in".to_owned()], ..majority }, |file| file).elected(), ["Ada"]);

    let count = plainly(text, ScottishStv);
    let first = &count.outcome.rounds[0];
    assert_eq!([first.quota.unwrap(), first.exhausted].map(|votes| votes.to_string()), ["5.00000", "2.00000"]);
    assert_eq!(plainly("rank1,count\nAda,4\nAda|Write-in,1\n", InstantRunoff).ballots.invalid, 1);
    for method in CountMethodId::ALL.into_iter().filter(|method| method.form() != BallotForm::Scores) {
        let blank = plainly("3 1\n5 0\n0\nAda\nBob\nUWI\nTitle\n", method);
        assert_eq!(plainly("3 1\n5 3 0\n0\nAda\nBob\nUWI\nTitle\n", method).decision(), blank.decision(), "{method}");
    }
}

/// Dominion's table, with a column per candidate and rank.
fn grid(rows: &[&str]) -> String {
    let contest = ["Chair (Number of positions=1, Number of ranks=3)"; 9].map(|name| format!("\"{name}\"")).join(",");
    let names = "Ada(1),Bob(1),Cyd(1),Ada(2),Bob(2),Cyd(2),Ada(3),Bob(3),Cyd(3)";
    let rows: String = (1..).zip(rows).map(|(number, row)| format!("{number},{row}\n")).collect();
    format!("Election,5.10\n,{contest}\n,{names}\nCvrNumber,,,,,,,,,\n{rows}")
}

#[test]
fn a_repeated_candidate_is_ignored_or_ends_the_ballot_in_every_layout() {
    // Both ballots for Cyd rank Cyd again, and then Bob.
    let ballots = [["Ada"].as_slice(), &["Bob"], &["Cyd", "Cyd", "Bob"]].into_iter().zip([4, 3, 2]);
    let ballots: Vec<&[&str]> = ballots.flat_map(|(ballot, times)| std::iter::repeat_n(ballot, times)).collect();
    let table = |head: &str, row: &dyn Fn(usize, &[&str]) -> String| {
        format!("{head}\n{}", ballots.iter().enumerate().map(|(at, ballot)| row(at, ballot)).collect::<String>())
    };
    let ticks = |ballot: &&[&str]| match ballot[0] {
        "Ada" => "1,0,0,0,0,0,0,0,0",
        "Bob" => "0,1,0,0,0,0,0,0,0",
        _ => "0,0,1,0,0,1,0,1,0",
    };
    for text in [
        table("rank1,rank2,rank3", &|_, ballot| format!("{}{}\n", ballot.join(","), ",".repeat(3 - ballot.len()))),
        table("voter,rank,candidate", &|at, ballot| {
            (1..).zip(ballot).map(|(rank, name)| format!("{at},{rank},{name}\n")).collect()
        }),
        table("ID,Rank the candidates", &|at, ballot| format!("{at},{};\n", ballot.join(";"))),
        grid(&ballots.iter().map(ticks).collect::<Vec<_>>()),
    ] {
        // Scotland ends a ballot at a skipped rank, which a repeated one is not.
        for rules in [Rules::of(InstantRunoff), Rules { statute: Statute::named("scotland"), ..Rules::of(ScottishStv) }] {
            assert_eq!(counted(&text, &rules, |file| file.with_repeated(Repeated::Ignore)).elected(), ["Bob"], "{text}");
            let exhausted = counted(&text, &rules, |file| file.with_repeated(Repeated::Exhaust));
            assert_eq!(exhausted.elected(), ["Ada"], "{text}");
            assert!(exhausted.text().contains("ranked twice") && exhausted.text().contains("--repeated exhaust"));
        }
    }
}

#[test]
fn redacted_cells_are_no_candidate() {
    let redacted = ["*** REDACTED ***"; 9].join(",");
    let grid = grid(&["1,0,0,0,0,0,0,0,0", &redacted, &redacted]);
    assert!(read(&grid, InstantRunoff).file.notes.iter().any(|note| note.0.starts_with("redacted") && note.0.ends_with(": 2")));
    for text in [grid.as_str(), "rank1,rank2\nAda,Bob\nREDACTED,REDACTED\nREDACTED,REDACTED\n"] {
        let count = plainly(text, InstantRunoff);
        assert_eq!((count.elected(), count.ballots.ballots, count.ballots.invalid), (vec!["Ada"], 3, 2), "{text}");
    }
}

#[test]
fn an_unlabelled_last_row_of_sums_is_no_ballot() {
    for (text, method) in [
        ("Ada,Bob\n5,2\n0,4\n5,3\n10,9\n", Score),
        ("Ada,Bob,Cyd\n1,2,3\n1,3,2\n2,1,3\n4,6,8\n", InstantRunoff),
        ("Ada,Bob,Cyd\n1,0,0\n1,1,0\n1,0,0\n3,1,0\n", Approval),
        ("Ada,Bob,Cyd\nx,,\nx,x,\nx,,\n3,1,\n", Approval),
        ("voter,Ada,Bob\n1,1,0\n2,1,0\n3,0,1\n,2,1\n", Plurality),
        ("voter,Ada,Bob\n1,5,2\n,0,4\n3,5,3\n\n,10,9\n,,\n", Score),
    ] {
        let file = read(text, method).file;
        assert_eq!(file.lines, 3, "{text}");
        assert!(file.notes.iter().any(|note| note.0.starts_with("rows that are not ballots")), "{text}");
        assert_eq!(plainly(text, method).elected(), ["Ada"], "{text}");
    }
    for (text, method) in
        [("Ada,Bob\n1,0\n0,1\n1,1\n", Approval), ("Ada,Bob\n5,2\n3,4\n8,7\n", Score), ("Ada,Bob\n5,0\n0,3\n5,3\n", Score)]
    {
        assert_eq!(read(text, method).file.lines, 3, "the last row is a ballot: {text}");
    }
}

/// Three voters mark Ada and Bob, and one marks Cyd.
const TWO_MARKS: [&str; 4] = [
    "Ada,Bob,Cyd\nx,x,\nx,x,\nx,x,\n,,x\n",
    "3 2\n3 1=2 0\n1 3 0\n0\nAda\nBob\nCyd\nBoard\n",
    "3: Ada = Bob\n1: Cyd\n",
    "rank1,count\nAda|Bob,3\nCyd,1\n",
];

#[test]
fn several_marks_for_several_seats_need_a_rule() {
    let refusal = FileCountError::SeveralMarks { seats: 2 };
    assert!(["`marks = 2`", "`marks = 1`", "approval"].iter().all(|way| refusal.remedy().contains(way)));
    for text in TWO_MARKS {
        let rules = Rules { seats: Some(2), ..Rules::of(Plurality) };
        assert_eq!(read(text, Plurality).count(&rules).unwrap_err(), refusal, "{text}");
        assert_eq!(count_with(counter("seats = 2"), text).unwrap_err(), refusal, "{text}");
        for rules in ["seats = 2\nmarks = 2", "seats = 2\nmethod = 'approval'"] {
            let counted = count(rules, text);
            let mut elected = counted.elected();
            elected.sort_unstable();
            assert_eq!(elected, ["Ada", "Bob"], "{rules}: {text}");
        }
        let single = count("seats = 2\nmarks = 1", text);
        assert_eq!((single.elected()[0], single.ballots.invalid), ("Cyd", 3), "{text}");
        assert!(single.text().contains("--rules rules.toml"), "{}", single.text());
    }
    assert_eq!(count_with(counter(""), TWO_MARKS[1]).unwrap_err(), refusal, "the file states the seats");
}

#[test]
fn marks_that_no_number_of_votes_would_save_need_no_rule() {
    assert_eq!(count("seats = 1", TWO_MARKS[0]).ballots.invalid, 3);
    assert_eq!(count("seats = 2\nmethod = 'dhondt'", TWO_MARKS[0]).ballots.invalid, 3);
    assert_eq!(count("seats = 2", "1: Ada = Bob = Cyd\n3: Ada\n2: Bob\n").ballots.invalid, 1);
    assert_eq!(count("seats = 2", "3: Ada > Bob = Cyd\n1: Cyd\n").elected(), ["Ada", "Cyd"]);
    let rules = Rules { seats: Some(2), withdrawn: vec!["Bob".to_owned()], ..Rules::of(Plurality) };
    assert_eq!(read(TWO_MARKS[0], Plurality).count(&rules).unwrap().elected(), ["Ada", "Cyd"]);
}

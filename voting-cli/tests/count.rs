//! Counting ballot files on the command line: figures, reports and common user errors.

use std::collections::BTreeSet;
use std::fs::File;
use std::path::Path;

use serde_json::{Value, json};
use voting_core::Digest;
use voting_core::ballot::Selection;
use voting_core::count::{Lot, Outcome};
use voting_core::election::{BallotForm, Contest, CountMethodId};
use voting_core::formats::blt::Blt;
use voting_core::tally::{ContestTally, count_method};

use crate::support::{Person, nobody};

const DATA: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../examples/data");
const SEED: &str = "1111111111111111111111111111111111111111111111111111111111111111";
/// The quota is 36. Ada's surplus of 28 transfers at 28/64 per paper, and elects Bob.
const BOARD: &str = "3 2\n60 1 2 0\n22 2 0\n20 3 0\n4 1 0\n2 0\n0\n\"Ada\"\n\"Bob\"\n\"Cyd\"\n\"Board\"\n";
/// A three-way tie.
const TIED: &str = "3 1\n1 1 0\n1 2 0\n1 3 0\n0\nAda\nBob\nCyd\nTied\n";

fn person() -> Person {
    Person::at(&nobody())
}

fn data(name: &str) -> String {
    Path::new(DATA).join(name).display().to_string()
}

fn report(person: &Person, file: &str, args: &[&str]) -> Value {
    person.run(&[&["count", file, "--output", "json"], args].concat()).exits(0).json()
}

fn elected(report: &Value) -> Vec<&str> {
    report["elected"].as_array().unwrap().iter().map(|name| name.as_str().unwrap()).collect()
}

/// A text as Excel saves it under "Unicode text".
fn utf_16(text: &str) -> Vec<u8> {
    std::iter::once(0xfeff).chain(text.encode_utf16()).flat_map(u16::to_le_bytes).collect()
}

#[test]
fn a_file_is_counted_in_any_encoding_that_programs_write() {
    let person = person();
    let csv = "Zoë,Bob,Günter\n1,2,\n1,,2\n2,1,\n";
    let windows: Vec<u8> = csv.chars().map(|letter| u8::try_from(u32::from(letter)).unwrap()).collect();
    let saved = [csv.as_bytes().to_vec(), utf_16(csv), utf_16(csv)[2..].to_vec(), windows];
    for (number, bytes) in saved.into_iter().enumerate() {
        let path = person.write(&format!("{number}.csv"), bytes);
        let ended = person.run(&["count", &path, "--method", "instant-runoff", "--output", "json"]).exits(0);
        assert_eq!(elected(&ended.json()), ["Zoë"], "{number}");
        assert_eq!(ended.stderr.contains("read as windows-1252"), number == 3, "{ended:?}");
    }
    let path = person.write("board.blt", utf_16(BOARD));
    assert_eq!(elected(&report(&person, &path, &["--method", "scottish-stv"])), ["Ada", "Bob"]);

    let path = person.path("ballots.csv");
    for (bytes, words) in [
        (b"PK\x03\x04\x14\0\x06\0".as_slice(), ["workbook cannot be read", "save the ballots as CSV"]),
        (b"Ada,Bob\n1,\xff\xc3\xa9\xc3\xa9\n", ["line 2", "save the file in UTF-8"]),
    ] {
        std::fs::write(&path, bytes).unwrap();
        let refused = person.run(&["count", path.to_str().unwrap(), "--method", "instant-runoff"]).exits(2);
        assert!(words.iter().all(|word| refused.stderr.contains(word)), "{refused:?}");
    }
}

#[test]
fn what_a_file_was_taken_for_is_told_and_what_it_lacks_can_be_said() {
    let person = person();
    let file = person.write("answers.csv", "Favourite,Runner-up,Seat\nAda,Bob,4\nBob,Ada,2\nAda,,1\n");
    let refused = person.run(&["count", &file, "--method", "instant-runoff"]).exits(2);
    assert!(
        refused.stderr.contains("is read as CSV") && refused.stderr.contains("--rank-columns 'Favourite,Runner-up'"),
        "{refused:?}"
    );
    let columns = ["--rank-columns", "Favourite,Runner-up"];
    let counted =
        person.run(&[&["count", &file, "--method", "instant-runoff", "--output", "json"], &columns[..]].concat()).exits(0);
    assert_eq!(elected(&counted.json()), ["Ada"]);
    assert!(counted.stderr.contains("columns that are not read: Seat"), "{counted:?}");
    assert!(counted.json()["command"].as_str().unwrap().contains("--rank-columns 'Favourite,Runner-up'"), "{counted:?}");
    let commas = person.write("commas.csv", "rank1\n\"Lark, Ada\"\n\"Moor, Bob\"\n\"Lark, Ada\"\nEve\n");
    let listed = ["--candidates", "Lark, Ada", "--candidates", "Moor, Bob"];
    assert_eq!(report(&person, &commas, &[&["--method", "plurality"], &listed[..]].concat())["ballots"]["blank"], "1");
}

#[test]
fn a_folder_of_cast_vote_records_is_one_file() {
    let person = person();
    let ballot = |name: &str, other: &str| {
        let option = |name: &str, rank: &str| format!("<Option><Name>{name}</Name><Id>{name}</Id><Value>{rank}</Value></Option>");
        format!(
            "<?xml version=\"1.0\"?><Cvr xmlns=\"http://tempuri.org/CVRDesign.xsd\"><Contests><Contest><Name>Chair</Name><Id>1</Id><Options>{}{}</Options></Contest></Contests></Cvr>",
            option(name, "10"),
            option(other, "01")
        )
    };
    std::fs::create_dir(person.path("records")).unwrap();
    for (number, (first, second)) in [("Ada", "Bob"), ("Bob", "Ada"), ("Ada", "Bob")].into_iter().enumerate() {
        person.write(&format!("records/1_{number}.xml"), ballot(first, second));
    }
    let counted = report(&person, &person.path("records").display().to_string(), &["--method", "instant-runoff"]);
    assert_eq!(
        (elected(&counted), &counted["file"]["format"], &counted["ballots"]["total"]),
        (vec!["Ada"], &"hart-verity".into(), &"3".into())
    );
}

/// Converts the ballots to a table with a column per candidate.
fn as_candidates(blt: &Blt) -> String {
    let mut text = format!("{},count\n", blt.candidates.join(","));
    for ballot in &blt.ballots {
        let mut ranks = vec![String::new(); blt.candidates.len()];
        for (rank, tier) in (1..).zip(ballot.ranking.tiers()) {
            tier.options().for_each(|option| ranks[usize::from(option)] = format!("{rank}"));
        }
        text += &format!("{},{}\n", ranks.join(","), ballot.count);
    }
    text
}

/// Converts the ballots to a table with a column per rank. They must have no equal ranks.
fn as_ranks(blt: &Blt) -> String {
    let ranks = blt.candidates.len();
    let mut text =
        format!("count,{}\n", (1..=ranks).map(|rank| format!("rank{rank}")).collect::<Vec<_>>().join(";")).replace(',', ";");
    for ballot in &blt.ballots {
        let names = ballot.ranking.options().map(|option| blt.candidates[usize::from(option)].clone());
        let cells: Vec<_> = names.chain(std::iter::repeat(String::new())).take(ranks).collect();
        text += &format!("{};{}\n", ballot.count, cells.join(";"));
    }
    text
}

#[test]
fn every_method_counts_as_the_ledger_does() {
    let person = person();
    for name in ["council.blt", "withdrawn.blt"] {
        let blt = Blt::parse(&std::fs::read(data(name)).unwrap()).unwrap();
        for method in CountMethodId::ALL.into_iter().filter(|method| method.form() == BallotForm::Ranking) {
            let seats = if method == CountMethodId::InstantRunoff { 1 } else { blt.seats };
            let contest = Contest { seats, withdrawn: blt.withdrawn.clone(), ..Contest::new("", method, &blt.candidates) };
            let mut tally = ContestTally::new(&contest);
            for ballot in &blt.ballots {
                let blank = ballot.ranking.is_empty();
                let selection = if blank { Selection::Blank } else { Selection::Ranking(ballot.ranking.clone()) };
                tally.add(&contest, &selection, ballot.count).unwrap();
            }
            let lot = Lot { seed: SEED.parse().unwrap(), contest: 0 };
            let (expected, _) = count_method(method).count(&contest, &tally, lot, 0);
            let report = report(&person, &data(name), &["--method", method.as_str(), "--seed", SEED]);
            let outcome: Outcome = serde_json::from_value(report["outcome"].clone()).unwrap();
            assert_eq!(outcome, expected, "{name} by {method}");
            assert_eq!(report["ballots"]["total"], blt.total().to_string(), "{name} by {method}");
            let names: Vec<_> = expected.elected().map(|option| blt.candidates[usize::from(option)].as_str()).collect();
            assert_eq!(elected(&report), names);
            assert_eq!(names.len(), usize::from(seats));
        }
    }
}

#[test]
fn the_same_ballots_count_the_same_in_every_format() {
    let person = person();
    let mut blt = Blt::parse(&std::fs::read(data("council.blt")).unwrap()).unwrap();
    blt.candidates.sort(); // as a file with a column per rank does
    let files = [
        person.write("council.blt", blt.to_text()),
        person.write("candidates.csv", as_candidates(&blt)),
        person.write("ranks.csv", as_ranks(&blt)),
        person.write("without-extension", blt.to_text()),
        person.write("columns.txt", as_candidates(&blt)),
    ];
    for method in ["plurality", "approval", "scottish-stv", "meek-stv", "schulze", "dhondt"] {
        let reports = files.each_ref().map(|file| report(&person, file, &["--method", method, "--seats", "3", "--seed", SEED]));
        for report in &reports {
            assert_eq!(report["outcome"], reports[0]["outcome"], "{method}, {}", report["file"]);
            assert_eq!(report["ballots"], json!({ "total": "1000", "valid": "985", "blank": "15", "invalid": "0" }));
        }
        let formats = reports.each_ref().map(|report| report["file"]["format"].as_str().unwrap());
        assert_eq!(formats, ["blt", "csv-candidates", "csv-ranks", "blt", "csv-candidates"]);
    }
}

#[test]
fn a_report_is_what_a_returning_officer_signs() {
    let person = person();
    let file = person.write("board.blt", BOARD);
    let text = person.run(&["count", &file, "--method", "scottish-stv"]).exits(0).stdout;
    let digest = Digest(<sha2::Sha256 as sha2::Digest>::digest(BOARD).into());
    let expected = format!(
        "Board
═════

file        board.blt
format      BLT
SHA-256     {digest}
method      Single transferable vote (Scottish rules) (scottish-stv)
seats       2
candidates  3
ballots     108
blank       2
invalid     0
valid       106
quota       36.00000
lots from   {digest} (the SHA-256 of the file)

Result
──────
      candidate   votes at the end
─────────────────────────────────────────────────────
   1  Ada                 36.00000   elected, stage 1
   2  Bob                 48.25000   elected, stage 2
   3  Cyd                 20.00000

Stages
──────
  1  First preferences; elected: Ada
  2  Surplus of Ada: each vote goes on with 0.43750; elected: Bob

Votes
─────
 candidate   1. first preferences      change   2. surplus
────────────────────────────────────────────────────────────────────────
 Ada                     64.00000   −28.00000     36.00000   elected in 1
 Bob                     22.00000   +26.25000     48.25000   elected in 2
 Cyd                     20.00000                 20.00000
 exhausted                0.00000    +1.75000      1.75000

Ties
────
None.

Count it again
──────────────
voting count board.blt --method scottish-stv --seats 2


______________________________      ______________________________      ____________
Returning officer                   Witness                             Date
"
    );
    let lines = |text: &str| text.lines().map(|line| line.trim_end().to_owned()).collect::<Vec<_>>();
    let ruled = |text: &str| lines(text).into_iter().filter(|line| !line.starts_with('─')).collect::<Vec<_>>();
    assert_eq!(ruled(&text), ruled(&expected), "{text}");
}

#[test]
fn the_documented_report_is_what_is_printed() {
    let documented = include_str!("../../docs/start/counting-files.md")
        .split("$ voting count council.blt --method scottish-stv\n")
        .nth(1)
        .unwrap();
    let excerpt = documented.split("…\n").nth(1).unwrap();
    let whole = include_str!("reports/council.txt");
    assert!(whole.contains(excerpt), "docs/start/counting-files.md quotes the report that it links to");
    let printed = person().run(&["count", &data("council.blt"), "--method", "scottish-stv"]).exits(0).stdout;
    assert_eq!(printed.lines().map(str::trim_end).collect::<Vec<_>>(), whole.lines().collect::<Vec<_>>());
}

#[test]
fn the_printed_command_counts_the_same_again() {
    let person = person();
    let file = person.write("it's a \"board\".blt", BOARD.replace("Cyd", "Cyd O'Neil"));
    let args = ["count", &file, "--method", "schulze", "--withdrawn", "Cyd O'Neil", "--seats", "1", "--seed", "4 8 15"];
    let first = person.run(&[&args[..], &["--output", "json"]].concat()).exits(0).json();
    let command = first["command"].as_str().unwrap();
    assert_eq!(
        command,
        r#"voting count 'it'\''s a "board".blt' --method schulze --seats 1 --withdrawn 'Cyd O'\''Neil' --seed '4 8 15'"#
    );
    let binary = assert_cmd::cargo::cargo_bin!("voting");
    let line = command.replacen("voting", &binary.display().to_string(), 1) + " --output json";
    let again =
        std::process::Command::new("sh").args(["-c", &line]).current_dir(Path::new(&file).parent().unwrap()).output().unwrap();
    assert_eq!(serde_json::from_slice::<Value>(&again.stdout).unwrap(), first);
}

#[test]
fn a_statute_and_single_settings_can_be_given() {
    let person = person();
    let file =
        person.write("paper.csv", "rank1,rank2,rank3,rank4,count\nAda,,,,6\nBob,,,,3\novervote,Bob,,,2\n,,Bob,,2\nCyd,,,Bob,1\n");
    // Bob has 3 votes. He may gain 2 after an overvote, 2 after two leading skipped ranks, and 1 after Cyd and two skipped
    // ranks.
    for (args, winner) in [
        (&["--rules", "maine"][..], "Ada"),
        (&["--rules", "minneapolis"], "Bob"),
        (&["--rules", "minneapolis", "--skipped-ranks", "1"], "Ada"),
        (&["--rules", "maine", "--overvote", "next-rank", "--skipped-ranks", "2"], "Bob"),
        (&["--method", "instant-runoff", "--overvote", "next-rank"], "Bob"),
        (&["--method", "schulze", "--unranked", "no-opinion", "--tie-order", "Cyd,Ada,Bob"], "Cyd"),
        (&["--method", "wigm-stv", "--earlier-stages", "ignore", "--tie-order", "Bob", "--tie-order", "Ada,Cyd"], "Ada"),
    ] {
        assert_eq!(elected(&report(&person, &file, args)), [winner], "{args:?}");
    }
    person.run(&["count", "--help"]).exits(0).on_stdout("21-A M.R.S. §723-A").on_stdout("--tie-order");
}

#[test]
fn lots_follow_from_the_file_unless_a_seed_is_given() {
    let person = person();
    let file = person.write("tied.blt", TIED);
    let by = |args: &[&str]| report(&person, &file, &[&["--method", "plurality"], args].concat());
    let own = by(&[]);
    assert_eq!(own["lots"], json!({ "from": "file", "seed": own["file"]["sha256"] }));
    assert_eq!(own["outcome"]["ties"][0]["options"], json!([0, 1, 2]));
    assert_eq!(own, by(&[]));
    let order = Lot { seed: SEED.parse().unwrap(), contest: 0 }.order([0, 1, 2]);
    let given = by(&["--seed", &SEED.to_uppercase()]);
    assert_eq!((&given["lots"]["from"], elected(&given)), (&"seed".into(), vec![["Ada", "Bob", "Cyd"][usize::from(order[0])]]));
    let words = by(&["--seed", "drawn in public"]);
    assert_eq!((&words["lots"]["from"], &words["lots"]["text"]), (&"text".into(), &"drawn in public".into()));
    let winners: BTreeSet<String> = (0..20).map(|seed| elected(&by(&["--seed", &seed.to_string()]))[0].to_owned()).collect();
    assert_eq!(winners.len(), 3, "twenty seeds favour everyone");
    let text = person.run(&["count", &file, "--method", "instant-runoff", "--seed", "x"]).exits(0).stdout;
    assert!(text.contains("Stage 1: Ada, Bob and Cyd were tied. The tie was decided by lot, and "), "{text}");
    assert!(text.contains(" left the count.") && text.contains("the seed “x”"), "{text}");
}

#[test]
fn the_withdrawn_are_those_of_the_file_and_those_named() {
    let person = person();
    let named = person.write("board.blt", BOARD);
    let marked = person.write("marked.blt", BOARD.replace("3 2\n", "3 2\n-1\n"));
    let one = report(&person, &named, &["--method", "scottish-stv", "--withdrawn", "Ada", "--seed", SEED]);
    let other = report(&person, &marked, &["--method", "scottish-stv", "--seed", SEED]);
    assert_eq!(one["outcome"], other["outcome"]);
    assert_eq!((&one["options"][0]["withdrawn"], &one["options"][0]["place"]), (&true.into(), &Value::Null));
    assert_eq!((elected(&one), &one["ballots"]["blank"]), (vec!["Bob", "Cyd"], &"6".into()));
}

#[test]
fn motions_and_lists_and_scores() {
    let person = person();
    let motion = person.write("motion.csv", "count,rank1\n20,Yes\n10,No\n3,\n");
    let passes = |args: &[&str]| !elected(&report(&person, &motion, &[&["--method", "plurality"], args].concat())).is_empty();
    assert!(passes(&["--majority", "two-thirds"]) && passes(&["--majority", "simple"]));
    assert!(passes(&["--majority", "absolute", "--roll", "39"]) && !passes(&["--majority", "absolute", "--roll", "40"]));
    assert!(passes(&["--quorum", "50", "--roll", "66"]) && !passes(&["--quorum", "50", "--roll", "67"]));
    let text = person.run(&["count", &motion, "--method", "plurality", "--quorum", "50", "--roll", "67"]).exits(0).stdout;
    assert!(text.contains("Nothing is decided, because the quorum was not met."), "{text}");
    assert!(text.contains("The turnout was 33, which falls short of the quorum of 34 (50%)."), "{text}");

    let lists = person.write("lists.blt", "4 1\n100000 1 0\n80000 2 0\n30000 3 0\n20000 4 0\n0\nA\nB\nC\nD\n");
    let seats = |method: &str| report(&person, &lists, &["--method", method, "--seats", "8"])["outcome"]["seats"].clone();
    // The example of Wikipedia's articles "D'Hondt method" and "Sainte-Laguë method".
    assert_eq!((seats("dhondt"), seats("sainte-lague")), (json!([4, 3, 1, 0]), json!([3, 3, 1, 1])));
    let text = person.run(&["count", &lists, "--method", "dhondt", "--seats", "8"]).exits(0).stdout;
    assert!(text.contains("    1   A      100000            1   100000.000"), "{text}");

    let scores = person.write("scores.csv", "Owl,Fox,Elk,count\n10,3,,2\n,9,1,1\n0,11,,1\n,,,4\n");
    let by = |args: &[&str]| report(&person, &scores, &[&["--method", "score"], args].concat());
    assert_eq!(by(&[])["outcome"]["totals"], json!(["20", "26", "1"]));
    let limited = by(&["--max-score", "10"]);
    assert_eq!(limited["outcome"]["totals"], json!(["20", "15", "1"]), "a score above the scale makes a ballot invalid");
    assert_eq!(limited["ballots"], json!({ "total": "8", "valid": "3", "blank": "4", "invalid": "1" }));
    assert_eq!((&limited["max_score"], &limited["file"]["format"]), (&10.into(), &"csv-scores".into()));
}

#[test]
fn any_majority_is_applied_at_its_boundary_and_named() {
    let person = person();
    let file = person.write("statutes.csv", "count,rank1\n30,For\n10,Against\n4,\n");
    let count = |rule: &str| person.line(&format!("count {file} --method plurality --motion --candidates For,Against {rule}"));
    let report = |rule: &str| count(&format!("{rule} --output json")).exits(0).json();
    for (rule, is_carried) in [
        ("--majority 3/4", true),
        ("--majority 75%", true),
        ("--majority more-than-3/4", false),
        ("--majority 3/4 --majority-of with-abstentions", false),
        ("--majority 3/5 --majority-of entitled --roll 50", true),
        ("--majority 3/5 --majority-of entitled --roll 51", false),
    ] {
        let report = report(rule);
        assert_eq!(report["carried"], is_carried, "{rule}");
        let again = report["command"].as_str().unwrap().strip_prefix("voting ").unwrap().replace('\'', "");
        let again = again.replacen("statutes.csv", &file, 1);
        assert_eq!(person.line(&format!("{again} --output json")).exits(0).json(), report, "{again}");
    }
    assert_eq!(report("--majority 2/3"), report("--majority two-thirds"));
    let required = json!({ "numerator": 3, "denominator": 4, "comparison": "at-least", "base": "cast" });
    assert_eq!(report("--majority 75%")["verdict"]["required_majority"], required);
    for output in ["table", "html"] {
        let shown = count(&format!("--majority 3/4 --output {output}")).exits(0).says("The motion is carried.");
        shown.says("Majority of at least 3/4 of the votes cast: the motion needs 30 votes.");
    }
    count("--majority 4/5").exits(0).says("The motion is rejected.");
    count("--majority 5/4").exits(2).says("above 0 and up to 1");
    count("--majority most").exits(2).says("two-thirds");
    count("--majority-of entitled").exits(2).says("needs a majority");
    count("--majority absolute --majority-of cast").exits(2).says("--majority simple");
    person.line(&format!("count {file} --method plurality --motion --candidates Against,For")).exits(2).says("has `Against` first");
}

#[test]
fn an_unclear_word_or_number_is_refused_with_the_option_that_settles_it() {
    let person = person();
    let hall = person.write("hall.csv", "Motion\nSell\nKeep\nKeep\n");
    let motion = format!("count {hall} --motion");
    person.line(&motion).exits(2).says("`Keep` or `Sell`").says("--for");
    person
        .line(&format!("{motion} --for Sell"))
        .exits(0)
        .says("`Sell` is read as a vote for the motion")
        .says("The motion is rejected.");
    let poll = person.write("poll.csv", "Ada,Bob\n5,3\n4,5\n5,2\n");
    person.line(&format!("count {poll} --method schulze")).exits(2).says("--best highest");
    assert_eq!(elected(&report(&person, &poll, &["--method", "schulze", "--best", "highest"])), ["Ada"]);
}

#[test]
fn the_seats_of_reopened_nominations_are_vacant_in_every_report() {
    let person = person();
    let file = person.write("board.blt", "4 3\n30 1 0\n60 4 0\n6 2 0\n4 3 0\n0\nAda\nBob\nCyd\nRON\nBoard\n");
    for method in ["scottish-stv", "meek-stv"] {
        let counted = report(&person, &file, &["--method", method, "--reopen", "ron"]);
        assert_eq!((elected(&counted), &counted["vacant_seats"]), (vec!["Ada"], &2.into()), "{method}");
        assert!(counted["command"].as_str().unwrap().contains("--reopen RON"), "{counted}");
        for output in ["table", "html"] {
            let shown = person.run(&["count", &file, "--method", method, "--reopen", "RON", "--output", output]).exits(0);
            shown.says("2 seats stay vacant, and nominations re-open.");
        }
    }
    person
        .line(&format!("count {file} --method plurality --reopen RON"))
        .exits(0)
        .says("Nobody is elected.")
        .says("3 seats stay vacant");
    person.line(&format!("count {file} --method plurality --reopen Eve")).exits(2).says("4 RON");
    person.line(&format!("count {file} --method dhondt --reopen RON")).exits(2).says("leave --reopen out");
}

/// A shareholders' vote: the report distinguishes voters from weights, and percentages use the same base as the majority rule.
#[test]
fn weighted_ballots_are_judged_by_their_weight() {
    let person = person();
    let shares = person.write("shares.csv", "weight,rank1\n70,Yes\n20,Yes\n10,\n");
    let weighted = ["--method", "plurality", "--weighted"];
    let by = |args: &[&str]| report(&person, &shares, &[&weighted[..], args].concat());
    let passed = by(&["--majority", "absolute", "--roll-weight", "179"]);
    assert_eq!(
        (elected(&passed), &passed["options"][0]["share"], &passed["share_of"]),
        (vec!["Yes"], &"50.3".into(), &"179".into())
    );
    assert_eq!(passed["ballots"], json!({ "heads": "3", "total": "100", "valid": "90", "blank": "10", "invalid": "0" }));
    let missed = by(&["--majority", "absolute", "--roll-weight", "180"]);
    assert_eq!((&missed["decision"], &missed["options"][0]["share"]), (&"no_majority".into(), &"50.0".into()));
    assert_eq!(by(&["--majority", "simple"])["options"][0]["share"], "100.0", "blank ballots are on neither side");
    let quorum = |args: &[&str]| by(&[&["--quorum", "50"], args].concat())["decision"].clone();
    assert_eq!([quorum(&["--roll", "6"]), quorum(&["--roll", "7"])], ["elected", "no_quorum"]);
    let of_weight = |weight| quorum(&["--quorum-of", "weight", "--roll-weight", weight]);
    assert_eq!([of_weight("200"), of_weight("201")], ["elected", "no_quorum"]);
    let args = ["--quorum", "50", "--quorum-of", "weight", "--roll-weight", "201"];
    let text = person.run(&[&["count", &shares], &weighted[..], &args].concat()).exits(0).stdout;
    for said in ["the quorum was not met.", "100 (counted by weight), which falls short of the quorum of 101", "they weigh"] {
        assert!(text.contains(said), "{said}: {text}");
    }
    assert!(text.contains("--quorum 50 --quorum-of weight --roll-weight 201 --weighted"), "{text}");
}

#[test]
fn a_tied_motion_fails_and_people_draw_lots() {
    let person = person();
    let motion = person.write("motion.csv", "count,rank1\n5,Yes\n5,No\n1,\n");
    let people = person.write("people.csv", "count,rank1\n5,Ada\n5,Bob\n");
    for method in ["plurality", "approval", "instant-runoff", "scottish-stv", "meek-stv", "schulze", "ranked-pairs", "borda"] {
        let by = |file: &str, args: &[&str]| report(&person, file, &[&["--method", method], args].concat());
        assert_eq!((&by(&motion, &[])["decision"], elected(&by(&people, &[])).len()), (&"tied".into(), 1), "{method}");
        let other = by(&motion, &["--ties", "lot"]);
        assert!(elected(&other).len() == 1 && other["command"].as_str().unwrap().ends_with(" --ties lot"), "{other}");
        assert_eq!(by(&people, &["--ties", "fail"])["decision"], "tied", "{method}");
    }
    let text = person.run(&["count", &motion, "--method", "plurality"]).exits(0).stdout;
    assert!(text.contains("The motion fails, because the vote is tied.") && text.contains("The rules allow no lot"), "{text}");
    assert!(text.contains("50.0 %"), "{text}");
}

/// Checks that the HTML is properly nested, and loads and runs nothing.
fn check_page(page: &str) {
    assert!(page.starts_with("<!doctype html>") && page.contains("default-src 'none'") && page.contains("@media print"));
    for wrong in ["<script", "http://", "https://", " src=", "url(", "@import", " on", "NaN", "inf\""] {
        let found = page.to_lowercase().match_indices(&wrong.to_lowercase()).any(|(at, _)| {
            wrong != " on" || {
                // An attribute, not a word of the text.
                page[..at].rfind('<') > page[..at].rfind('>') && page[at..].contains('=')
            }
        });
        assert!(!found, "the page has `{wrong}`");
    }
    let mut open = Vec::new();
    let mut rest = page;
    while let Some((_, after)) = rest.split_once('<') {
        let (tag, after) = after.split_once('>').unwrap();
        rest = after;
        let name = tag.split(|c: char| c.is_whitespace() || c == '/').find(|name| !name.is_empty()).unwrap();
        if let Some(closed) = tag.strip_prefix('/') {
            assert_eq!(open.pop(), Some(closed.trim()), "at …{}", &rest[..rest.len().min(80)]);
        } else if !tag.ends_with('/') && !["!doctype", "meta"].contains(&name) {
            open.push(name);
        }
    }
    assert!(open.is_empty(), "{open:?}");
}

#[test]
fn a_page_is_one_file_without_anything_from_elsewhere() {
    let person = person();
    for method in CountMethodId::ALL {
        let file = match method.form() {
            BallotForm::Scores => person.write("scores.csv", "Ada,Bob\n5,3\n"),
            _ => data("council.blt"),
        };
        let page = person.run(&["count", &file, "--method", method.as_str(), "--seats", "1", "--output", "html"]).exits(0).stdout;
        check_page(&page);
        let transfers = matches!(method.as_str(), "instant-runoff" | "scottish-stv" | "wigm-stv" | "meek-stv");
        assert_eq!(page.contains("class=\"flow\""), transfers, "{method}");
        assert_eq!(page.contains("class=\"matrix\""), matches!(method.as_str(), "schulze" | "ranked-pairs"), "{method}");
        assert_eq!(page.contains("class=\"seats\""), method.is_list_method(), "{method}");
    }
}

#[test]
fn names_on_a_page_are_only_names() {
    let person = person();
    let evil = BOARD
        .replace("\"Ada\"", "\"<script src=http://x>alert('1')</script> & \"\"Co\"\"\u{202e}\"")
        .replace("Board", "</title><b onload=x>");
    let file = person.write("evil.blt", evil);
    for method in ["scottish-stv", "schulze", "dhondt"] {
        let page = person.run(&["count", &file, "--method", method, "--output", "html"]).exits(0).stdout;
        let shown = "&lt;script src=http://x&gt;alert(&#39;1&#39;)&lt;/script&gt; &amp; &quot;Co&quot;";
        assert!(page.contains(shown) && page.contains("<title>&lt;/title&gt;&lt;b onload=x&gt;</title>"), "{page}");
        assert!(!page.contains("<script") && !page.contains("<b onload") && !page.contains('\u{202e}'));
    }
    let text = person.run(&["count", &file, "--method", "plurality"]).exits(0).stdout;
    assert!(!text.contains('\u{202e}'));
}

#[test]
fn many_candidates_and_the_largest_weights_are_shown() {
    let person = person();
    let names: String = (1..=200).map(|number| format!("\"Candidate {number}\"\n")).collect();
    let ballots: String = (1..=200).map(|number| format!("{} {number} {} 0\n", 1_000 + number % 7, number % 200 + 1)).collect();
    let file = person.write("many.blt", format!("200 9\n{ballots}0\n{names}"));
    for method in ["scottish-stv", "ranked-pairs"] {
        let page = person.run(&["count", &file, "--method", method, "--output", "html"]).exits(0).stdout;
        check_page(&page);
        assert!(page.len() < 8_000_000, "{method}: {} bytes", page.len());
    }
    let huge = person.write("huge.blt", "2 1\n18446744073709551614 1 2 0\n1 2 0\n0\nAda\nBob\n");
    for method in CountMethodId::ALL.into_iter().filter(|method| method.form() != BallotForm::Scores) {
        let report = report(&person, &huge, &["--method", method.as_str()]);
        assert_eq!(report["ballots"]["valid"], "18446744073709551615", "{method}");
        assert!(elected(&report) == ["Ada"] || method == CountMethodId::Approval, "{method}");
        check_page(&person.run(&["count", &huge, "--method", method.as_str(), "--output", "html"]).exits(0).stdout);
    }
    let one = person.write("one.blt", "1 1\n0\nAda\n");
    for method in CountMethodId::ALL.into_iter().filter(|method| method.form() != BallotForm::Scores) {
        person.run(&["count", &one, "--method", method.as_str()]).exits(0);
        check_page(&person.run(&["count", &one, "--method", method.as_str(), "--output", "html"]).exits(0).stdout);
    }
}

#[test]
fn rounds_go_on_to_programs_that_draw_them() {
    let person = person();
    let file = person.write("board.blt", BOARD);
    let rounds = person.run(&["count", &file, "--method", "scottish-stv", "--output", "rctab"]).exits(0).json();
    assert_eq!((&rounds["jsonFormatVersion"], &rounds["config"]["contest"]), (&"1".into(), &"Board".into()));
    let surplus = json!([{ "elected": "Ada", "transfers": { "Bob": "26.25000", "exhausted": "1.75000" } }]);
    assert_eq!(rounds["results"][0]["tallyResults"], surplus);
    person.run(&["count", &file, "--method", "schulze", "--output", "rctab"]).exits(2).on_stderr("another --output");
}

#[test]
fn a_report_goes_to_a_file_and_replaces_none_unasked() {
    let person = person();
    let file = person.write("board.blt", BOARD);
    let out = person.path("board.html").display().to_string();
    let count = ["count", &file, "--method", "scottish-stv", "--output", "html", "-o", &out];
    person.run(&count).exits(0).on_stdout("board.html is written: elected: Ada, Bob");
    check_page(&std::fs::read_to_string(&out).unwrap());
    person.run(&count).exits(2).on_stderr("--force");
    person.run(&[&count[..], &["--force"]].concat()).exits(0);
    let json = person.path("board.json").display().to_string();
    let said = person.run(&["count", &file, "--method", "borda", "--output", "json", "-o", &json]).exits(0).json();
    assert_eq!(said["elected"].as_array().unwrap().len(), 2);
    assert_eq!(serde_json::from_slice::<Value>(&std::fs::read(&json).unwrap()).unwrap()["version"], 1);
}

#[test]
fn what_users_get_wrong_ends_with_2_and_a_next_step() {
    let person = person();
    let board = person.write("board.blt", BOARD);
    let twins = person.write("twins.blt", "2 1\n1 1 0\n0\nAda\nAda\n");
    let broken = person.write("broken.blt", "3 1\n1 4 0\n");
    let wrong = person.write("wrong.csv", "Ada,Bob\n1,x\n");
    let notes = person.write("notes.txt", "Dear all,\nplease find attached\n");
    let scores = person.write("scores.csv", "Ada,Bob,count\n100,,18446744073709551615\n");
    let crowd = person.write("crowd.blt", format!("201 1\n0\n{}", "x\n".repeat(201)));
    let nowhere = person.path("nowhere.blt").display().to_string();
    let directory = person.path("").display().to_string();
    let cases: &[(&[&str], &str, &str)] = &[
        (&[&board, "--method", "stv"], "possible values: plurality, approval, score,", "--help"),
        (&[&board], "--method", "--help"),
        (&[&board, "--method", "borda", "--seats", "0"], "0 seats for 3 candidates", "from 1 to 3"),
        (&[&board, "--method", "borda", "--seats", "1001"], "1001 seats", "from 1 to 1000"),
        (&[&board, "--method", "instant-runoff", "--seats", "2"], "fills one seat", "scottish-stv"),
        (&[&board, "--method", "dhondt", "--seats", "1001"], "1001 seats", "from 1 to 1000"),
        (&[&board, "--method", "borda", "--withdrawn", "Eve"], "no candidate called `Eve`", "Ada, Bob, Cyd"),
        (&[&twins, "--method", "borda", "--withdrawn", "Ada"], "several candidates are called `Ada`", "different names"),
        (
            &[&board, "--method", "borda", "--withdrawn", "Ada", "--withdrawn", "Bob", "--withdrawn", "Cyd"],
            "every candidate",
            "--withdrawn",
        ),
        (&[&board, "--method", "borda", "--overvote", "exhaust"], "--overvote does not apply to borda", "instant-runoff"),
        (&[&board, "--method", "wigm-stv", "--overvote", "no"], "it is one of exhaust|next-rank", "--help"),
        (&[&board, "--method", "wigm-stv", "--tie-order", "Ada,Eve"], "no candidate called `Eve`", "Ada, Bob, Cyd"),
        (&[&board, "--rules", "narnia"], "possible values: alaska, maine", "--help"),
        (&[&board, "--method", "score"], "a BLT file holds rankings", "another --method"),
        (&[&board, "--method", "schulze", "--majority", "simple"], "cannot require a majority", "plurality, approval or score"),
        (&[&board, "--method", "dhondt", "--quorum", "5"], "needs the number of voters on the roll", "--roll N"),
        (&[&board, "--method", "plurality", "--quorum", "5"], "needs the number of voters on the roll", "--roll N"),
        (&[&board, "--method", "plurality", "--majority", "absolute"], "needs the number of voters on the roll", "--roll N"),
        (&[&board, "--method", "plurality", "--quorum", "5", "--roll", "7"], "108 ballots, but only 7 voters", "correct --roll"),
        (&[&board, "--method", "plurality", "--quorum", "101"], "101", "--help"),
        (&[&board, "--method", "dhondt", "--ties", "fail"], "fills every seat", "--ties"),
        (
            &[&board, "--method", "plurality", "--weighted", "--majority", "absolute"],
            "the total weight of the roll",
            "--roll-weight N",
        ),
        (&[&board, "--method", "plurality", "--weighted", "--roll-weight", "107"], "weigh 108", "--roll-weight"),
        (&[&board, "--method", "plurality", "--roll-weight", "200"], "--weighted", "--help"),
        (&[&broken, "--method", "borda"], "broken.blt: line 2: there is no candidate 4", "docs/reference/formats.md"),
        (&[&wrong, "--method", "borda"], "wrong.csv: line 2: field 2: `x` is not a rank", "docs/reference/formats.md"),
        (&[&notes, "--method", "borda"], "these lines do not look like votes", "--rank-columns 1"),
        (&[&scores, "--method", "score"], "more than 2^64", "numbers of ballots"),
        (&[&crowd, "--method", "schulze"], "201 candidates, schulze takes at most 200", "another --method"),
        (&[&nowhere, "--method", "borda"], "cannot read", "BLT or CSV"),
        (&[&directory, "--method", "borda"], "none of these files has cast vote records", "the file with the ballots itself"),
    ];
    for (args, what, next) in cases {
        let ended = person.run(&[&["count"], *args].concat()).exits(2);
        assert!(ended.stdout.is_empty() && ended.stderr.contains(what) && ended.stderr.contains(next), "{args:?}: {ended:#?}");
    }
    person.run(&["count", &crowd, "--method", "plurality"]).exits(0);
    let endless = person.write("endless.csv", "");
    File::options().write(true).open(&endless).unwrap().set_len((1 << 30) + 1).unwrap();
    person.run(&["count", &endless, "--method", "borda"]).exits(2).on_stderr("more than 1024 MiB").on_stderr("into one line");
    let error = person.run(&["elections", "list", "--output", "html"]).exits(2).stderr;
    assert!(error.contains("only `voting count` makes a page") && error.contains("--output table"), "{error}");
}

#[test]
fn pooled_write_ins_and_repeated_candidates_follow_their_options() {
    let person = person();
    let file = person.write("mayor.csv", "rank1,rank2,rank3,count\nUWI,,,10\nAda,,,4\nBob,,,3\nCyd,Cyd,Bob,2\n");
    let elected = |options: &[&str]| report(&person, &file, &[&["--method", "instant-runoff"], options].concat())["elected"].take();
    assert_eq!(elected(&[]), json!(["Bob"]));
    assert_eq!(elected(&["--repeated", "exhaust"]), json!(["Ada"]));
    assert_eq!(elected(&["--write-ins", "keep"]), json!(["UWI"]));
    let told = person.run(&["count", &file, "--method", "instant-runoff"]).exits(0);
    assert!(told.stderr.contains("`UWI` pools the write-ins, so it is excluded first; --write-ins keep"), "{}", told.stderr);
}

#[test]
fn a_count_without_a_method_asks_for_one() {
    let person = Person::at(&nobody());
    let file = person.write("motion.csv", "Vote\nYes\nNo\n");
    let refused = person.run(&["count", &file]).exits(2).says("--motion").says("--method");
    assert!(!refused.stderr.contains("--url"), "{refused:#?}");
}

//! A law for a sheet with a row for each member: whatever else it records, it gives the right winner and turnout, or is refused
//! until the columns of votes are named.

use voting_ballot_files::ballots::Meanings;
use voting_ballot_files::{FileCounter, ReadOptions};
use voting_count::CountMethodId::{self, Approval, InstantRunoff, Plurality, Score};
use voting_count::Rules;

use crate::support::{json, names, read_rules};

/// The first five vote, and the last two have stayed at home.
const MEMBERS: [&str; 7] = ["Ann", "Ben", "Cat", "Dan", "Eve", "Fay", "Gus"];
/// Each column is its heading and then its cells.
const REGISTERS: [&str; 6] = [
    "Present,x,x,x,x,x,,",
    "Attended,yes,yes,yes,yes,yes,no,no",
    "Anwesend,1,1,1,1,1,0,0",
    "Attendance,P,P,P,P,P,A,A",
    "Status,Present,Present,Present,Present,Present,Absent,Absent",
    "Absent,,,,,,x,x",
];
const OTHERS: [&str; 7] = [
    "Proxy,,x,x,x,x,,",
    "Proxy holder,,Ann,Ann,,,,",
    "Paid,x,x,x,x,,x,x",
    "Signed,yes,yes,yes,yes,yes,no,no",
    "Section,North,North,North,North,South,South,North",
    "Remarks,,came late,,,,,",
    "Flat,12,14,15,21,22,23,31",
];
/// The headings of the votes, a vote for Ada, one for Bob, and no vote.
const VOTES: [([&str; 4], CountMethodId); 8] = [
    (["Vote", "Ada", "Bob", ""], Plurality),
    (["Chair", "Ada", "Bob", ""], Plurality),
    (["Ada,Bob", "x,", ",x", ","], Plurality),
    (["Ada,Bob", "yes,no", "no,yes", ","], Approval),
    (["Ada,Bob", "1,0", "0,1", ","], Approval),
    (["Ada,Bob", "1,2", "2,1", ","], InstantRunoff),
    (["Ada,Bob", "5,2", "3,4", ","], Score),
    (["rank1,rank2", "Ada,Bob", "Bob,Ada", ","], InstantRunoff),
];

fn sheet(sides: &[&str], [headings, ada, bob, none]: [&str; 4]) -> String {
    let mut rows = Vec::new();
    let firsts = ["Name"].into_iter().chain(MEMBERS);
    for (at, (first, vote)) in firsts.zip([headings, bob, ada, ada, bob, ada, none, none]).enumerate() {
        let mut cells = vec![first];
        cells.extend(sides.iter().map(|column| column.split(',').nth(at).unwrap()));
        cells.push(vote);
        rows.push(cells.join(","));
    }
    rows.join("|")
}

/// Returns the winner and the number of ballots, or `None` for a refusal.
fn result(text: &str, method: CountMethodId, options: &ReadOptions) -> Option<(String, u64)> {
    let mut counter = FileCounter::new(Rules::of(method), read_rules(""));
    let source = counter.read("ballots.csv", text.replace('|', "\n").as_bytes(), options, &Meanings::default()).ok()?;
    let source = counter.settle_doubts(source).ok()?;
    let counted = counter.count(source).ok()?;
    let ballots = json(&counted)["ballots"]["total"].as_str().unwrap().parse().unwrap();
    Some((counted.elected().join("; "), ballots))
}

fn naming(headings: &str) -> ReadOptions {
    let columns = headings.split(',').map(str::to_owned).collect();
    if headings == "Ada,Bob" {
        ReadOptions { candidate_columns: columns, ..ReadOptions::default() }
    } else {
        ReadOptions { rank_columns: columns, ..ReadOptions::default() }
    }
}

#[test]
fn no_side_column_changes_the_winner_or_the_turnout() {
    let mut choices = Vec::from(REGISTERS.map(|register| vec![register]));
    for (at, other) in OTHERS.into_iter().enumerate() {
        choices.push(vec![other]);
        choices.extend(REGISTERS.iter().chain(&OTHERS[..at]).map(|first| vec![*first, other]));
    }
    let listed = ReadOptions { candidates: names(&["Ada", "Bob"]), ..ReadOptions::default() };
    for sides in &choices {
        // Without a register, an empty row is a blank ballot.
        let right = ("Ada".to_owned(), if REGISTERS.contains(&sides[0]) { 5 } else { 7 });
        for (votes, method) in VOTES {
            let text = sheet(sides, votes);
            assert_eq!(result(&text, method, &naming(votes[0])), Some(right.clone()), "{method}: {text}");
            for options in [&ReadOptions::default(), &listed] {
                if let Some(found) = result(&text, method, options) {
                    assert_eq!(found, right, "{method}, {:?}: {text}", options.candidates);
                }
            }
        }
    }
}

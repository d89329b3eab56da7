//! A contest's ballots and rules are written to files, and counted from those.

use voting_ballot_files::internal::{Choice, ReadsSelection};
use voting_ballot_files::report::command_under;
use voting_ballot_files::rules::{RulesFile, read_labels};
use voting_ballot_files::{BallotFile, FileCount, FileCounter};
use voting_count::bylaws::Bylaws;
use voting_count::{Contest, CountMethodId, Roll, Rules};

use crate::support::{count_with, read_rules};

const PEOPLE: &[u8] = b"Name,List\nAda,Red\nBob,Red\nCyd,Blue\n";

struct Cells(&'static [u16]);

impl ReadsSelection<Cells> for BallotFile {
    fn choice(cells: &Cells) -> Choice<'_> {
        if cells.0.is_empty() { Choice::Blank } else { Choice::Marks(cells.0) }
    }
}

fn labelled(rules: &str) -> RulesFile {
    let mut file = read_rules(rules);
    file.add_labels(read_labels(PEOPLE).unwrap());
    file
}

fn question(rules: &str) -> (Contest, Bylaws) {
    let file = labelled(rules);
    let method = file.contest_method(None).unwrap();
    let options = file.options(method);
    (Contest::new("Council", method, &options), file.bylaws_for(&options).unwrap())
}

fn recounted((contest, bylaws): &(Contest, Bylaws), ballots: &[(Cells, u64)]) -> FileCount {
    let cast = ballots.iter().map(|(cells, weight)| (cells, *weight));
    let table = BallotFile::of_contest_under(contest, bylaws, cast, false).unwrap().to_csv().unwrap();
    let file = read_rules(&RulesFile::of(contest, bylaws).to_toml());
    count_with(FileCounter::new(Rules::of(contest.method), file), &table).unwrap()
}

#[test]
fn the_options_are_the_lists_only_if_voters_choose_one() {
    assert_eq!(labelled("").options(CountMethodId::Dhondt), ["Red", "Blue"]);
    assert_eq!(labelled("").options(CountMethodId::Approval), ["Ada", "Bob", "Cyd"]);
}

#[test]
fn no_votes_survive_an_export() {
    let ballots = [(Cells(&[0]), 4), (Cells(&[1, 3]), 3), (Cells(&[5]), 1), (Cells(&[]), 1)];
    let counted = recounted(&question("ballot = 'yes-no-by-share'"), &ballots);
    assert_eq!(counted.elected(), ["Bob"]);
    assert_eq!((&counted.findings.as_ref().unwrap().against, counted.ballots.blank), (&vec![3, 0, 1], 1));
}

#[test]
fn strike_outs_survive_an_export() {
    let council = question("ballot = 'strike-outs'\nmethod = 'dhondt'\nlists.order = 'votes'\nties = ['listed']");
    let counted = recounted(&council, &[(Cells(&[1, 3]), 2), (Cells(&[0, 1, 3]), 2), (Cells(&[2, 4]), 3)]);
    assert_eq!(counted.elected(), ["Bob"]);
    let roll = Roll { voters: 9, weight: None };
    let command = command_under(("c.csv", "c.toml"), (&council.0, &council.1), None, roll, false);
    assert_eq!(command, "voting count c.csv --method dhondt --seats 1 --rules c.toml");
}

#[test]
fn blt_is_refused_for_more_seats_than_lists() {
    let as_blt = |seats: u16| {
        let contest = Contest { seats, ..Contest::new("Council", CountMethodId::Dhondt, ["Red", "Blue"]) };
        BallotFile::of_contest(&contest, [(&Cells(&[0]), 1)], false).unwrap().to_blt()
    };
    assert_eq!(as_blt(2).unwrap(), "2 2\n1 1 0\n0\n\"Red\"\n\"Blue\"\n\"Council\"\n");
    let refused = as_blt(3).unwrap_err();
    assert_eq!(refused.to_string(), "a BLT file cannot have more seats than options, and this question has 3 seats for 2");
    assert_eq!(refused.next, "write the ballots as CSV");
}

#[test]
fn rules_follow_an_option_that_is_renamed() {
    let threshold = "method = 'dhondt'\nconditions = [{ measure = 'votes', needs = '5%', except = ['Red'] }]\n";
    for (ballot, old, mentions) in [("usual", "Red", 3), ("usual", "Ada", 0), ("people", "Ada", 1), ("people", "Red", 0)] {
        let (_, mut bylaws) = question(&format!("{threshold}ballot = '{ballot}'"));
        bylaws.rename_option(old, "New");
        assert_eq!(format!("{bylaws:?}").matches("New").count(), mentions, "{ballot}: {old}");
    }
}

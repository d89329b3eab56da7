//! Debian's tally sheets.
use std::io::Cursor;

use proptest::collection::vec;
use proptest::prelude::*;
use voting_ballot_files::ballots::{self, BallotFile, Ballots, Format, ReadError, ReadOptions, Reason};

const HEAD: &str = "\n\t\tTally Sheet for the votes cast.\n\n  The format is:\n    \"V: vote \tLogin\tName\"\n -=-=-=-=-\n\n";
const OPTIONS: &str =
    "     Option 1---->: Ada\n   /  Option 2--->: Zoë: the second\n   |/  Option 3-->: None Of The Above\n   ||/\n";

fn read(bytes: impl AsRef<[u8]>) -> Result<BallotFile, ReadError> {
    ballots::read(&mut Cursor::new(bytes.as_ref()), &ReadOptions { one_by_one: true, ..ReadOptions::default() })
}

/// Every ballot as its ranks, each with its options.
fn rankings(file: &BallotFile) -> Vec<Vec<Vec<u16>>> {
    let Ballots::Rankings(ballots) = &file.ballots else { panic!("{file:?}") };
    ballots.iter().map(|ballot| ballot.ranking.tiers().map(|tier| tier.options().collect()).collect()).collect()
}

#[test]
fn the_documented_example_has_shared_ranks_gaps_and_unranked_options() {
    let manual = include_str!("../../../docs/reference/formats.md");
    let file = read(manual.split("```debian\n").nth(1).unwrap().split("```").next().unwrap()).unwrap();
    assert_eq!((file.format, file.has_no_opinions, file.notes.len()), (Format::DebianTally, false, 0));
    assert_eq!(file.candidates, ["Ada", "Bob", "Cyd", "None of the above"]);
    assert_eq!(rankings(&file), [vec![vec![0], vec![1], vec![3], vec![2]], vec![vec![0, 1], vec![3]], vec![vec![0], vec![3]]]);
}

#[test]
fn neither_the_encoding_nor_the_voters_matter() {
    let sheet = |voter: &str| format!("{HEAD}{OPTIONS}V: 21- {voter}\nV: --- {voter}\n");
    let plain = read(sheet("")).unwrap();
    assert_eq!(plain.candidates, ["Ada", "Zoë: the second", "None Of The Above"]);
    assert_eq!(rankings(&plain), [vec![vec![1], vec![0]], vec![]]);
    assert_eq!(read(sheet("\t\t0f1e2d3c")).unwrap(), plain);
    let latin: Vec<u8> = sheet("\t  rene\tRené Brook, 3 > 2").chars().map(|sign| u8::try_from(sign).unwrap()).collect();
    assert_eq!(BallotFile { notes: Vec::new(), ..read(latin).unwrap() }, plain);
}

#[test]
fn no_ballot_is_dropped_in_silence() {
    for (text, line, what) in [
        (format!("{OPTIONS}V: 12 ann\n"), Some(5), "`12` does not have one character for each option"),
        (format!("{OPTIONS}V:\n"), Some(5), "does not have one character for each option"),
        (format!("{OPTIONS}V: 102 ann\n"), Some(5), "`0` is neither a rank nor `-`"),
        (format!("{OPTIONS}V: X-- ann\n"), Some(5), "`X` is neither a rank nor `-`"),
        (format!("{OPTIONS}V 123 ann\nV: 123 ben\n"), Some(5), "neither an option nor a ballot"),
        (format!("{OPTIONS}V: 123 ann\n{OPTIONS}"), Some(6), "an option follows the ballots"),
        (OPTIONS.replace("Option 2", "Option 4"), Some(2), "expected option 2, but this is option `4`"),
        (OPTIONS.replace("Ada", ""), Some(1), "option 1 has no name"),
        ((1..=36).map(|number| format!("Option {number}->: N{number}\n")).collect(), Some(36), "at most 35 options"),
        ("V: 123 ann\n".to_owned(), Some(1), "the options are missing"),
        (OPTIONS.to_owned(), None, "no ballots"),
    ] {
        let error = read(&text).unwrap_err();
        assert_eq!((error.format, error.line, error.what.contains(what)), (Some(Format::DebianTally), line, true), "{error}");
        assert_ne!(error.reason, Reason::Unknown);
    }
    let signed = read(format!("{OPTIONS}V: 123 ann\n\nThe secretary\nMay\n")).unwrap();
    assert_eq!(signed.notes[0].0, "the text after the last ballot, from line 7 on, is ignored");
}

proptest! {
    #[test]
    fn a_sheet_says_who_is_preferred_to_whom(
        cast in (1..=35_u32).prop_flat_map(|options| vec(vec(proptest::option::of(1..=options), options as usize), 1..5)),
        has_letters: bool,
    ) {
        let sign = |number: u32| char::from_digit(number, 36).unwrap().to_ascii_uppercase();
        let mut text = HEAD.to_owned();
        for number in 1..=cast[0].len() as u32 {
            let label = if has_letters { sign(number).to_string() } else { number.to_string() };
            text += &format!("   {}/  Option {label}-->: Name {number}\n", "|".repeat(number as usize));
        }
        for ranks in &cast {
            text += &format!("V: {} \tann\n", ranks.iter().map(|rank| rank.map_or('-', sign)).collect::<String>());
        }
        let found = rankings(&read(text).unwrap());
        prop_assert_eq!(found.len(), cast.len());
        for (tiers, ranks) in found.iter().zip(&cast) {
            let place = |option: u16| tiers.iter().position(|tier| tier.contains(&option));
            for (one, rank) in (0..).zip(ranks) {
                prop_assert_eq!(place(one).is_some(), rank.is_some());
                prop_assert!((0..).zip(ranks).all(|(other, its)| place(one).cmp(&place(other)) == rank.cmp(its)));
            }
        }
    }

    #[test]
    fn damage_never_panics(at in 0..OPTIONS.len() + 20, damage in "[-V:>|/ \n0-9Aëß]{0,6}") {
        let mut bytes = format!("{OPTIONS}V: 1-2 ann\nV: 311 ben\n").into_bytes();
        bytes.splice(at..=at, damage.bytes());
        let _ = read(bytes);
    }
}

//! Random elections, written in every layout and wording. Each file gives the count that was written into it, or is refused.

use std::collections::BTreeMap;

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;
use voting_ballot_files::ballots::{Ballots, Best, Meanings};
use voting_ballot_files::{ReadOptions, Source};
use voting_count::CountMethodId::{self, Approval, InstantRunoff, Plurality, Score};
use voting_count::{Count, Rules, Thresholds, Ties};

const NAMES: [&str; 4] = ["Ada Lark", "Bob", "Zoë", "Dan Moor"];
const KNOWN_WORDS: [(&str, &str); 14] = [
    ("Yes", "No"),
    ("YES", "NO"),
    ("y", "n"),
    ("For", "Against"),
    ("Support", "Oppose"),
    ("Aye", "Nay"),
    ("Approve", "Reject"),
    ("TRUE", "FALSE"),
    ("Ja", "Nein"),
    ("Zustimmung", "Ablehnung"),
    ("Voor", "Tegen"),
    ("Pour", "Contre"),
    ("Sí", "No"),
    ("👍", "👎"),
];
const OTHER_WORDS: [(&str, &str); 5] = [("Sell", "Keep"), ("Build", "Wait"), ("1", "0"), ("1", "2"), ("Yes", "Not now")];
const QUESTIONS: [&str; 7] = [
    "Vote",
    "Motion",
    "Budget",
    "Do you approve the budget?",
    "Should the date of the meeting change?",
    "Antrag 3",
    "Votes [Budget]",
];

type Table = Vec<Vec<String>>;

/// What surrounds the votes in a table.
#[derive(Debug, Clone)]
struct Style {
    separator: &'static str,
    /// The heading of a column before the votes, if there is one.
    aside: Option<&'static str>,
    has_title: bool,
}

impl Style {
    fn any() -> impl Strategy<Value = Self> {
        let asides = vec![None, None, Some("Timestamp"), Some("Name"), Some("No"), Some("Email")];
        (select(vec![",", ";", "\t"]), select(asides), prop::bool::weighted(0.2)).prop_map(|(separator, aside, has_title)| Self {
            separator,
            aside,
            has_title,
        })
    }

    /// Writes a table. `headings` may be empty.
    fn table(&self, headings: &[String], rows: Table) -> String {
        let aside = |heading: &str, row: usize| match heading {
            "Timestamp" => format!("2026-03-04 10:{row:02}"),
            "Name" => format!("Person {}", char::from(b'A' + row as u8)),
            "Email" => format!("p{row}@example.org"),
            _ => (row + 1).to_string(),
        };
        let line = |aside: Option<String>, cells: &[String]| {
            let cells: Vec<String> = aside.iter().chain(cells).map(|cell| format!("\"{cell}\"")).collect();
            cells.join(self.separator) + "\n"
        };
        let title = if self.has_title && !headings.is_empty() { "Spring meeting\n\n" } else { "" };
        let head = if headings.is_empty() { String::new() } else { line(self.aside.map(str::to_owned), headings) };
        let rows = rows.iter().enumerate().map(|(row, cells)| line(self.aside.map(|heading| aside(heading, row)), cells));
        format!("{title}{head}{}", rows.collect::<String>())
    }

    /// The same style for a table whose rows are not single ballots.
    fn bare(&self) -> Self {
        Self { aside: None, ..self.clone() }
    }
}

fn cells(cells: impl IntoIterator<Item = impl ToString>) -> Vec<String> {
    cells.into_iter().map(|cell| cell.to_string()).collect()
}

/// Writes BLT from each ballot's preferences, such as `2 1=3`.
fn blt(names: &[&str], ballots: impl Iterator<Item = String>) -> String {
    let ballots: String = ballots.map(|ballot| format!("1 {ballot} 0\n")).collect();
    let quoted: String = names.iter().map(|name| format!("\"{name}\"\n")).collect();
    format!("{} 1\n{ballots}0\n{quoted}\"Title\"\n", names.len())
}

fn read(text: &str, method: CountMethodId, best: Option<Best>) -> Option<Source> {
    let options = ReadOptions { method: Some(method), ..ReadOptions::default() };
    Source::from_reader_with("ballots", text.as_bytes(), &options, &Meanings::default().with_best(best)).ok()
}

/// Every total above 0, by name.
fn totals(count: &Count) -> BTreeMap<String, u128> {
    let totals = count.candidates.iter().cloned().zip(count.outcome.totals.iter().map(|total| total.units));
    totals.filter(|(_, total)| *total > 0).collect()
}

/// Writes a motion in every layout. `None` abstains. The flag says that the layout must be read if the words are known.
fn motions(votes: &[Option<bool>], (yes, no): (&str, &str), question: &str, style: &Style) -> Vec<(String, bool)> {
    let word = |vote: &Option<bool>| vote.map_or("Abstain", |is_for| if is_for { yes } else { no });
    let sum = |side: bool| votes.iter().filter(|vote| **vote == Some(side)).count();
    let column: Table = votes.iter().map(|vote| cells([word(vote)])).collect();
    let sums = vec![cells([no, &sum(false).to_string()]), cells([yes, &sum(true).to_string()])];
    let crosses = |mark: &str, none: &str| -> Table {
        votes.iter().map(|vote| cells([false, true].map(|side| if *vote == Some(side) { mark } else { none }))).collect()
    };
    let number = |vote: &Option<bool>| vote.map_or(3, |is_for| 1 + usize::from(is_for)).to_string();
    let with_consent = votes.iter().map(|vote| cells(["Yes", word(vote)])).collect();
    let mut files = vec![
        (style.table(&cells([question]), column.clone()), !style.has_title),
        (style.table(&cells(["First choice"]), column.clone()), true),
        (style.table(&cells(["Are you a member?", question]), with_consent), false),
        (blt(&[no, yes, "Abstain"], votes.iter().map(number)), true),
    ];
    if yes.parse::<u8>().is_err() {
        files.extend([
            (style.bare().table(&cells([question, "count"]), sums.clone()), true),
            (style.bare().table(&[], sums), true),
            (format!("{no}: {}\n{yes}: {}\n", sum(false), sum(true)), false),
            (votes.iter().map(|vote| format!("1: {}\n", word(vote))).collect(), true),
            (style.table(&cells([no, yes]), crosses("x", "")), false),
            (style.table(&cells([no, yes]), crosses("1", "0")), false),
            (style.bare().table(&cells([no, yes]), vec![cells([sum(false) + 3, sum(true) + 3])]), false),
        ]);
    }
    // Nothing tells an unknown word that occurs once from a heading, so that reading is only printed.
    if KNOWN_WORDS.contains(&(yes, no)) {
        files.push((style.table(&[], column), style.aside.is_none()));
    }
    files
}

/// Writes approvals in every layout.
fn approvals(ballots: &[Vec<bool>], (yes, no): (&str, &str), style: &Style) -> Vec<(String, bool)> {
    let names = &NAMES[..ballots[0].len()];
    let marks: Table = ballots.iter().map(|ballot| cells(ballot.iter().map(|is| if *is { yes } else { no }))).collect();
    let approved = |ballot: &Vec<bool>| -> Vec<usize> { (0..names.len()).filter(|at| ballot[*at]).collect() };
    let list = |ballot| vec![approved(ballot).into_iter().map(|at| format!("{};", names[at])).collect::<String>()];
    let is_any_approved = ballots.iter().flatten().any(|is| *is);
    vec![
        (style.table(&cells(names), marks.clone()), is_any_approved && !no.is_empty()),
        (style.table(&cells(names.iter().map(|name| format!("Whom do you approve of? [{name}]"))), marks), is_any_approved),
        (style.table(&cells(["Your vote"]), ballots.iter().map(list).collect()), false),
        (blt(names, ballots.iter().map(|ballot| cells(approved(ballot).iter().map(|at| at + 1)).join("="))), true),
    ]
}

/// Writes rankings in every layout, each with what a user would have to say about its numbers.
fn rankings(ballots: &[Vec<usize>], style: &Style) -> Vec<(String, Option<Best>)> {
    const ORDINALS: [&str; 4] = ["First", "Second", "Third", "Fourth"];
    let by_candidate = |word: &dyn Fn(usize) -> String| {
        let cell = |ballot: &Vec<usize>, at| ballot.iter().position(|other| *other == at).map(word).unwrap_or_default();
        style.table(&cells(NAMES), ballots.iter().map(|ballot| (0..NAMES.len()).map(|at| cell(ballot, at)).collect()).collect())
    };
    let named = |ballot: &Vec<usize>| cells(ballot.iter().map(|at| NAMES[*at]));
    let by_rank = |headings: [String; 4]| style.table(&headings, ballots.iter().map(named).collect());
    let lines = |number: &dyn Fn(usize) -> usize| {
        let rows = ballots.iter().enumerate().flat_map(|(voter, ballot)| {
            ballot.iter().enumerate().map(move |(rank, at)| cells([&voter.to_string(), &number(rank).to_string(), NAMES[*at]]))
        });
        style.bare().table(&cells(["voter", "rank", "candidate"]), rows.collect())
    };
    let numbers = |ballot: &Vec<usize>| cells(ballot.iter().map(|at| at + 1));
    let alternatives: String = (1..).zip(NAMES).map(|(number, name)| format!("# ALTERNATIVE NAME {number}: {name}\n")).collect();
    let orders: String = ballots.iter().map(|ballot| format!("1: {}\n", numbers(ballot).join(","))).collect();
    vec![
        (by_candidate(&|rank| (rank + 1).to_string()), None),
        (by_candidate(&|rank| ["1st", "2nd", "3rd", "4th"][rank].to_owned()), None),
        (by_candidate(&|rank| format!("{} choice", ORDINALS[rank])), None),
        (by_candidate(&|rank| format!("Rank {}", rank + 1)), Some(Best::Lowest)),
        (by_candidate(&|rank| (NAMES.len() - rank).to_string()), Some(Best::Highest)),
        (by_candidate(&|rank| (100 - 10 * rank).to_string()), Some(Best::Highest)),
        (by_rank([1, 2, 3, 4].map(|rank| format!("rank{rank}"))), None),
        (by_rank(ORDINALS.map(|rank| format!("{rank} choice"))), None),
        (lines(&|rank| rank + 1), None),
        (lines(&|rank| 9 - rank), Some(Best::Highest)),
        (blt(&NAMES, ballots.iter().map(|ballot| numbers(ballot).join(" "))), None),
        (ballots.iter().map(|ballot| format!("1: {}\n", named(ballot).join(" > "))).collect(), None),
        (format!("# DATA TYPE: soi\n{alternatives}{orders}"), None),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 200, rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_motion_has_its_votes_or_is_refused(
        votes in vec(prop::option::weighted(0.9, any::<bool>()), 2..12),
        words in select([KNOWN_WORDS.as_slice(), &OTHER_WORDS].concat()),
        question in select(QUESTIONS.to_vec()),
        style in Style::any(),
    ) {
        prop_assume!(votes.iter().any(Option::is_some));
        let rules = Rules { thresholds: Thresholds::default().as_motion(), ties: Some(Ties::Fail), ..Rules::of(Plurality) };
        let expected = [true, false].map(|side| votes.iter().filter(|vote| **vote == Some(side)).count() as u128);
        for (text, is_plain) in motions(&votes, words, question, &style) {
            let source = read(&text, Plurality, None);
            let told = source.clone().map(|source| Source { file: source.file.with_for(words.0), ..source });
            let [unaided, aided] = [source, told].map(|source| source?.count(&rules).ok());
            prop_assert!(unaided.is_some() || !(is_plain && KNOWN_WORDS.contains(&words)), "refused:\n{}", text);
            for count in [unaided, aided].into_iter().flatten() {
                prop_assert_eq!([0, 1].map(|at| count.outcome.totals[at].units), expected, "\n{}", text);
            }
        }
    }

    #[test]
    fn approvals_have_their_totals_or_are_refused(
        ballots in (2..=NAMES.len()).prop_flat_map(|names| vec(vec(any::<bool>(), names), 2..10)),
        words in select([KNOWN_WORDS.as_slice(), &[("x", ""), ("1", "0"), ("1", ""), ("Yes", ""), ("✓", "-")]].concat()),
        style in Style::any(),
    ) {
        let sum = |at: usize| ballots.iter().filter(|ballot| ballot.get(at) == Some(&true)).count() as u128;
        let expected: BTreeMap<_, _> = (0..NAMES.len()).map(|at| (NAMES[at].to_owned(), sum(at))).filter(|(_, sum)| *sum > 0).collect();
        for (text, is_plain) in approvals(&ballots, words, &style) {
            for method in [Approval, Score] {
                let count = read(&text, method, None).and_then(|source| source.count(&Rules::of(method)).ok());
                prop_assert!(count.is_some() || !is_plain || method == Score, "refused:\n{}", text);
                prop_assert_eq!(count.map_or_else(|| expected.clone(), |count| totals(&count)), expected.clone(), "\n{}", text);
            }
        }
    }

    #[test]
    fn rankings_come_back_as_they_were_cast(
        ballots in vec((Just(vec![0, 1, 2, 3]).prop_shuffle(), 1..=NAMES.len()), 2..10),
        style in Style::any(),
    ) {
        let ballots: Vec<Vec<usize>> = ballots.into_iter().map(|(order, length)| order[..length].to_vec()).collect();
        // A single column of numbers could hold the answers to a question.
        prop_assume!(ballots.iter().flatten().any(|at| *at != ballots[0][0]));
        let mut expected: Vec<Vec<&str>> = ballots.iter().map(|ballot| ballot.iter().map(|at| NAMES[*at]).collect()).collect();
        expected.sort();
        for (text, best) in rankings(&ballots, &style) {
            let source = read(&text, InstantRunoff, best).and_then(|source| source.settle_doubts(&Rules::of(InstantRunoff)).ok());
            let Some(Source { file, .. }) = source else { return Err(TestCaseError::fail(format!("refused:\n{text}"))) };
            let Ballots::Rankings(read) = &file.ballots else { return Err(TestCaseError::fail(format!("scores:\n{text}"))) };
            let name = |option: Option<u16>| option.map_or("?", |option| file.candidates[usize::from(option)].as_str());
            let mut read: Vec<Vec<&str>> = read
                .iter()
                .flat_map(|ballot| vec![ballot.ranking.tiers().map(|tier| name(tier.single())).collect(); ballot.count as usize])
                .collect();
            read.sort();
            prop_assert_eq!(&read, &expected, "\n{}", text);
        }
    }
}

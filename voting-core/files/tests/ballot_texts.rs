//! Text formats and their variants: BLT, PrefLib, ABIF, the Condorcet Election Format and informal rankings.

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use voting_ballot_files::ballots::{BallotFile, Ballots, Format, ReadError, ReadOptions, Reason, Setting};
use voting_ballot_files::blt::BltBallot;
use voting_count::CountMethodId;
use voting_count::ranking::{Ranking, Tier};

use crate::support::{by, notes, read_with};

const NAMES: [&str; 4] = ["Ada Lark", "Bob Moor", "Cyd Reed", "Dan O'Neil"];

fn read(text: &str) -> BallotFile {
    read_with(text, &ReadOptions::default()).unwrap_or_else(|error| panic!("{error}\n{text}"))
}

fn refused(text: &str) -> ReadError {
    read_with(text, &ReadOptions::default()).expect_err(text)
}

/// Formats a ranking as `Ada > Bob = Cyd`, without skipped ranks.
fn words(names: &[String], ranking: &Ranking, more: &str, equal: &str) -> String {
    let tier = |tier: Tier<'_>| tier.options().map(|option| names[usize::from(option)].clone()).collect::<Vec<_>>().join(equal);
    ranking.tiers().filter(|tier| !tier.is_skipped()).map(tier).collect::<Vec<_>>().join(more)
}

/// Every ballot as `4: Ada > Bob`, sorted.
fn formatted(file: &BallotFile) -> Vec<String> {
    let Ballots::Rankings(ballots) = &file.ballots else { panic!("{file:?}") };
    let mut said: Vec<String> = ballots
        .iter()
        .map(|ballot| format!("{}: {}", ballot.count, words(&file.candidates, &ballot.ranking, " > ", " = ")))
        .collect();
    said.sort_unstable();
    said
}

#[test]
fn blt_of_councils_and_of_other_programs() {
    let ward = read(
        "3 2\n5 1 2 0\n4 2 0\n3 3 1 0\n0\n\"Ada Lark\" \"Green List\"\n\"Bob Moor\" \"Blue List\"\n\"Cyd Reed\" \"\"\n\"Invented ward\"\n",
    );
    assert_eq!((ward.format, ward.title.as_str(), ward.seats, ward.lines), (Format::Blt, "Invented ward", Some(2), 3));
    assert_eq!(formatted(&ward), ["3: Cyd Reed > Ada Lark", "4: Bob Moor", "5: Ada Lark > Bob Moor"]);
    let droop =
        read("3 1\n[nick a b c]\n[withdrawn c]\n[tie b c a]\n4 a b 0\n3 b 0\n2 c b 0\n0\n\"Ada\"\n\"Bob\"\n\"Cyd\"\n\"Poll\"\n");
    assert_eq!((droop.withdrawn.as_slice(), droop.tie_order.as_slice()), (&[2][..], &[1, 2, 0][..]));
    assert_eq!(formatted(&droop), ["2: Cyd > Bob", "3: Bob", "4: Ada > Bob"]);
    let free = read("3 1 4 1 2 0 3 2 0 2 3 2 0 0 \"Ada\" \"Bob\" \"Cyd\" \"Invented poll\"");
    assert_eq!(
        (formatted(&free), free.title.as_str()),
        (vec!["2: Cyd > Bob".into(), "3: Bob".into(), "4: Ada > Bob".into()], "Invented poll")
    );
    // A spreadsheet saves the quoted name and party as one cell.
    let saved = read("2 1,\n5 1 2 0,\n0,\n\"Ada Lark \"\"Green List\"\"\",\n\"Bob Moor \"\"Blue, and more\"\"\",\nWard 1,\n");
    assert_eq!((formatted(&saved), saved.title.as_str()), (vec!["5: Ada Lark > Bob Moor".into()], "Ward 1"));
}

#[test]
fn ballots_that_say_the_same_are_one_unless_somebody_wants_them_apart() {
    let text = "2 1\n1 1 0\n1 2 0\n1 1 0\n0\nAda\nBob\n";
    assert_eq!((formatted(&read(text)), read(text).lines), (vec!["1: Bob".into(), "2: Ada".into()], 3));
    let apart = read_with(text, &ReadOptions { one_by_one: true, ..ReadOptions::default() }).unwrap();
    assert_eq!(formatted(&apart), ["1: Ada", "1: Ada", "1: Bob"]);
}

#[test]
fn who_stands_decides_what_is_a_party() {
    let text = "2 1\n5 1 2 0\n0\n\"Ada\"\n\"Green\"\n\"Bob\"\n\"Blue\"\n\"Ward\"\n";
    let error = refused(text);
    assert_eq!((error.reason, error.line), (Reason::Ambiguous(Setting::Candidates), Some(5)));
    let reading = ReadOptions { candidates: vec!["Bob".into(), "Ada".into()], ..ReadOptions::default() };
    assert_eq!(formatted(&read_with(text, &reading).unwrap()), ["5: Ada > Bob"]);
}

#[test]
fn others_than_those_who_stand_are_reported_and_not_counted() {
    let reading = ReadOptions { candidates: vec!["Cyd Reed".into(), "Ada Lark".into()], ..ReadOptions::default() };
    let file = read_with("3 1\n-3\n5 1 2 3 0\n0\nada lark\nBob Moor\nCyd Reed\n", &reading).unwrap();
    assert_eq!((file.candidates.join(", ").as_str(), file.withdrawn.as_slice()), ("Cyd Reed, Ada Lark, Bob Moor", &[0, 2][..]));
    assert_eq!(formatted(&file), ["5: Ada Lark > Bob Moor > Cyd Reed"]);
    assert!(notes(&file).contains("`Bob Moor` is not on the list"), "{}", notes(&file));
}

#[test]
fn preflib_of_today_and_of_old() {
    let head =
        "# FILE NAME: invented.soi\n# TITLE: Invented poll\n# DATA TYPE: soi\n# NUMBER ALTERNATIVES: 3\n# NUMBER VOTERS: 9\n";
    let names = "# ALTERNATIVE NAME 1: Ada\n# ALTERNATIVE NAME 2: Bob\n# ALTERNATIVE NAME 3: Cyd, the third\n";
    let file = read(&format!("{head}{names}4: 1,2\n3: 2\n2: 3, 2\n"));
    assert_eq!((file.format, file.title.as_str(), notes(&file).as_str()), (Format::PreflibSoi, "Invented poll", ""));
    assert_eq!(formatted(&file), ["2: Cyd, the third > Bob", "3: Bob", "4: Ada > Bob"]);
    let old = read("3\n1,Ada\n2,Bob\n3,Cyd, the third\n10,10,3\n4,1,2\n3,{2,3},1\n2,3,{1,2}\n");
    assert_eq!((old.format, formatted(&old)[1].as_str()), (Format::PreflibToi, "3: Bob = Cyd, the third > Ada"));
    assert!(notes(&old).contains("10 voters") && notes(&old).contains("have 9"), "{}", notes(&old));
    // The last category holds the unranked candidates.
    let categories = "# DATA TYPE: cat\n# NUMBER CATEGORIES: 2\n# CATEGORY NAME 1: Yes\n# CATEGORY NAME 2: No\n";
    let approved = read(&format!("{categories}{names}4: {{1,2}}, 3\n3: 2, {{1,3}}\n2: {{}}, {{1,2,3}}\n"));
    assert_eq!(
        (approved.format, formatted(&approved)),
        (Format::PreflibCat, vec!["2: ".into(), "3: Bob".into(), "4: Ada = Bob".into()])
    );
    // Only the first category is approved, however many categories there are.
    let three = format!("{}{names}4: 1, 2, 3\n", categories.replace("CATEGORIES: 2", "CATEGORIES: 3"));
    assert_eq!(formatted(&read_with(&three, &by(CountMethodId::Approval)).unwrap()), ["4: Ada"]);
    assert_eq!(formatted(&read(&three)), ["4: Ada > Bob"]);
    let pairs = refused(&format!("# DATA TYPE: wmd\n{names}1, 2, 0.5\n"));
    assert!(pairs.reason == Reason::Unknown && pairs.what.contains("wmd"), "{pairs}");
    for (ballot, what) in
        [("1: 1,4", "no candidate 4"), ("1: 1,{2,1}", "ranked twice"), ("x: 1", "not a number"), ("1: {1,2", "not closed")]
    {
        let error = refused(&format!("{names}{ballot}\n"));
        assert!(error.line == Some(4) && error.what.contains(what), "{ballot}: {error}");
    }
}

#[test]
fn numbers_in_csv_are_blt_without_zeros() {
    let file = read(
        "3,2,\n12,1,\n88,1,3,2,\n10,2,\n\"Candidate 1\",\"Ada Lark\",\"Green (G)\",\n\"Candidate 2\",\"Bob Moor\",\"Blue (B)\",\n\"Candidate 3\",\"Cyd Reed\",\"Independent\",\n\"\"\"Ward 1, North\"\"\",\n",
    );
    assert_eq!((file.format, file.title.as_str(), file.seats), (Format::NumberedCsv, "Ward 1, North", Some(2)));
    assert_eq!(formatted(&file), ["10: Bob Moor", "12: Ada Lark", "88: Ada Lark > Cyd Reed > Bob Moor"]);
    let error = refused("2,1,\n5,1,3,\n\"Candidate 1\",\"Ada\",\"\",\n\"Candidate 2\",\"Bob\",\"\",\n\"Ward\",\n");
    assert!(error.line == Some(2) && error.what.contains("no candidate 3"), "{error}");
}

#[test]
fn rankings_as_in_mails() {
    let expected = ["2: Cyd > Bob > Ada", "3: Bob = Cyd", "4: Ada > Bob > Cyd"];
    for text in [
        "# Invented poll\n4:Ada>Bob>Cyd\n3:Bob=Cyd\n2:Cyd>Bob>Ada\n",
        "4: Ada > Bob > Cyd\n3: Bob = Cyd\n2: Cyd > Bob > Ada\n",
        "4 voters: Ada > Bob > Cyd\n3 voters: Bob = Cyd\n2 voters: Cyd > Bob > Ada\n",
        "4 Ada>Bob>Cyd\n3 Bob=Cyd\n2 Cyd>Bob>Ada\n",
        "4x Ada>Bob>Cyd\n3 x Bob=Cyd\n2 × Cyd>Bob>Ada\n",
        "> 4: Ada > Bob > Cyd\n> 3: Bob = Cyd\n> 2: Cyd > Bob > Ada\n",
        "Ada > Bob > Cyd * 4\nBob = Cyd * 3\nCyd > Bob > Ada * 2\n",
        "Ada > Bob > Cyd * 4\nBob = Cyd * 3\nCyd > Bob > Ada\n\nCyd > Bob > Ada\n",
    ] {
        let file = read(text);
        assert_eq!(
            (formatted(&file), file.candidates.join(" ").as_str()),
            (expected.map(str::to_owned).to_vec(), "Ada Bob Cyd"),
            "{text}"
        );
    }
    let error = refused("4: Ada > Bob\n3: Bob > Ada > Bob\n");
    assert!(error.line == Some(2) && error.what.contains("`Bob` is ranked twice"), "{error}");
    assert_eq!(refused("4: Ada > Bob\n3: Bob < Ada\n").line, Some(2));
}

#[test]
fn abif_has_short_names_and_scores() {
    let text = "{\"title\": \"Invented poll\"}\n=Cyd:[Cyd Reed, the third]\n=Ada:[Ada Lark] # first\n4:Ada/5>Cyd/2=\"Bob M.\"/2\n3:Cyd/5,Ada/1,[Bob M.]/5\n";
    let file = read(text);
    assert_eq!((file.format, file.title.as_str()), (Format::Abif, "Invented poll"));
    assert_eq!(file.candidates, ["Cyd Reed, the third", "Ada Lark", "Bob M."], "whom the file lists come first");
    assert_eq!(formatted(&file), ["3: Cyd Reed, the third = Bob M. > Ada Lark", "4: Ada Lark > Cyd Reed, the third = Bob M."]);
    let scored = by(CountMethodId::Score);
    let Ballots::Scores(scores) = read_with(text, &scored).unwrap().ballots else { panic!("no scores") };
    let given: Vec<_> = scores.iter().map(|ballot| (ballot.count, ballot.scores.to_vec())).collect();
    assert_eq!(given, [(4, vec![(0, 2), (1, 5), (2, 2)]), (3, vec![(0, 5), (1, 1), (2, 5)])]);
    assert_eq!(read_with("4:Ada/101\n", &scored).unwrap_err().line, Some(1));
}

#[test]
fn the_condorcet_election_format() {
    let head = "#/Candidates: Ada ; Bob;Cyd\n#/Number of Seats: 2\n#/Implicit Ranking: false\n#/Weight Allowed: true\n";
    let file = read(&format!(
        "{head}\n# ballots\nAda > Bob = Cyd ^7 * 5\nme@example.org , signed:7f || Cyd > Ada # a tag\n/EMPTY_RANKING/ * 3\nBob*2;Cyd\nCyd > Eve\n"
    ));
    assert_eq!((file.format, file.seats, file.has_no_opinions), (Format::Condorcet, Some(2), true));
    assert_eq!(formatted(&file), ["1: Cyd > Ada", "2: Bob", "2: Cyd", "35: Ada > Bob = Cyd", "3: "]);
    assert!(notes(&file).contains("`Eve` is not on the list"), "{}", notes(&file));
    let file = read(&format!("{}\nAda ^7 * 2\n", head.replace("true", "false")));
    assert_eq!(formatted(&file), ["2: Ada"]);
    assert!(notes(&file).contains("does not allow weights"), "{}", notes(&file));
}

#[test]
fn the_documented_examples_are_read() {
    let text = include_str!("../../../docs/reference/formats.md");
    let example = |format: &str, number: usize| {
        let begin = format!("```{format}\n");
        read(text.split(&begin).nth(number).unwrap().split("```").next().unwrap())
    };
    for (format, number, expected) in [
        ("csv", 1, vec!["12: Ada Lark", "88: Ada Lark > Cyd Reed > Bob Moor"]),
        ("preflib", 1, vec!["2: Cyd", "5: Ada > Bob = Cyd"]),
        ("abif", 1, vec!["3: Bob", "4: Ada > Bob = Cyd"]),
        ("abif", 2, vec!["3: Bob Moor, the second > Ada Lark", "4: Ada Lark > Bob Moor, the second"]),
        ("condorcet", 1, vec!["1: Bob > Ada", "2: ", "35: Ada > Bob = Cyd"]),
    ] {
        assert_eq!(formatted(&example(format, number)), expected, "{format}");
    }
}

#[test]
fn nobodys_place_depends_on_the_order_of_the_ballots() {
    let [one, other] = ["4:Cyd>Bob\n3:Ada\n", "3:Ada\n4:Cyd>Bob\n"].map(read);
    assert_eq!((formatted(&one), &one.candidates), (formatted(&other), &other.candidates));
}

#[test]
fn hostile_texts_are_refused() {
    let endless = |begin: &str, more: &str| format!("{begin}{}", more.repeat(4 * 1024 * 1024 / more.len()));
    for (begin, more) in [
        ("", "1"),
        ("2 1\n1 1", "=1"),
        ("2 1\n1 1 0\n0\n", "\"a "),
        ("2 1\n1 1 0\n0\n", "/* "),
        ("2 1\n1 1 0\n[", "a "),
        ("2 1\n1 1 0 (", "a "),
        ("2 1\n", "/* "),
        ("4:Ada", ">Bob"),
        ("4:Ada>Bob\n4:", "["),
        ("1,1,\n", "1,"),
        ("# ALTERNATIVE NAME 1: Ada\n1:", "{"),
        ("# ALTERNATIVE NAME 1: Ada\n1:", "1,"),
    ] {
        let error = refused(&endless(begin, more));
        assert!(matches!(error.reason, Reason::TooLarge | Reason::Wrong | Reason::Unknown), "{begin:?}, {more:?}: {error}");
    }
    assert_eq!(refused("# ALTERNATIVE NAME 2000: Ada\n1: 1\n").reason, Reason::TooLarge);
    let names: String = (0..1_001).map(|number| format!("1:n{number}\n")).collect();
    assert_eq!(refused(&names).reason, Reason::TooLarge);
    for text in
        ["18446744073709551615:Ada\n1:Bob\n", "Ada * 18446744073709551616\n", "2 1\n18446744073709551615 1 0\n1 2 0\n0\nAda\nBob\n"]
    {
        assert_eq!(refused(text).reason, Reason::TooLarge, "{text}");
    }
}

/// Ballots for four candidates, with equal ranks but no repeated candidate.
fn ballots() -> impl Strategy<Value = Vec<BltBallot>> {
    let ranking = (vec(1..3_usize, 1..4), Just([0_u16, 1, 2, 3].to_vec()).prop_shuffle()).prop_map(|(sizes, order)| {
        let mut order = order.into_iter();
        Ranking::from_tiers(sizes.iter().map(|size| order.by_ref().take(*size).collect::<Vec<_>>()))
    });
    vec((1..50_u64, ranking).prop_map(|(count, ranking)| BltBallot { count, ranking }), 1..12)
}

/// Formats a ranking as candidate numbers, with the given delimiters for equal ranks and between ranks.
fn numbers(ranking: &Ranking, (open, equal, close): (&str, &str, &str), more: &str) -> String {
    let tier = |tier: Tier<'_>| {
        let numbers: Vec<String> = tier.options().map(|option| (option + 1).to_string()).collect();
        if numbers.len() > 1 { format!("{open}{}{close}", numbers.join(equal)) } else { numbers.concat() }
    };
    ranking.tiers().filter(|tier| !tier.is_skipped()).map(tier).collect::<Vec<_>>().join(more)
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 128, ..ProptestConfig::default() })]

    /// Any separators between numbers and any quotes around names, with parties and comments.
    #[test]
    fn blt_is_read_however_it_is_written(
        ballots in ballots(),
        blank in select(vec![" ", "\t", "  ", ",", ", ", "\n", "\r\n"]),
        end in select(vec!["\n", "\r\n", " ", "\n\n", " # so many\n", ",,\n", " /* so many */ "]),
        quotes in select(vec![("\"", "\""), ("“", "”"), ("„", "“"), ("‘", "’"), ("'", "'")]),
        parties in select(vec![None, Some(["Green", "Blue", "", "Green"])]),
    ) {
        let mut text = format!("4{blank}2{end}");
        for ballot in &ballots {
            text += &format!("{}{blank}{}{blank}0{end}", ballot.count, numbers(&ballot.ranking, ("", "=", ""), blank));
        }
        text += &format!("0{end}");
        for (at, name) in NAMES.iter().enumerate() {
            text += &format!("{}{name}{}", quotes.0, quotes.1);
            if let Some(parties) = parties {
                text += &format!(" {}{}{}", quotes.0, parties[at], quotes.1);
            }
            text += end;
        }
        text += &format!("{}Spring vote{}", quotes.0, quotes.1);
        let file = read(&text);
        prop_assert_eq!((file.format, file.seats, file.title.as_str()), (Format::Blt, Some(2), "Spring vote"));
        prop_assert_eq!(&file.candidates, &NAMES.map(str::to_owned));
        prop_assert_eq!(formatted(&file), formatted(&expected(ballots)));
    }

    /// The same ballots in every format.
    #[test]
    fn every_format_says_the_same(ballots in ballots(), spaced in any::<bool>(), end in select(vec!["\n", "\r\n", "\r", " \n\n"])) {
        let names = NAMES.map(str::to_owned);
        let line = |write: &dyn Fn(&BltBallot) -> String| ballots.iter().map(|ballot| write(ballot) + "\n").collect::<String>();
        let comma = if spaced { ", " } else { "," };
        let signs = if spaced { (" > ", " = ") } else { (">", "=") };
        let listed: String = (1..).zip(&names).map(|(number, name)| format!("# ALTERNATIVE NAME {number}: {name}\n")).collect();
        let numbered: String = (1..).zip(&names).map(|(number, name)| format!("{number},{name}\n")).collect();
        let total: u64 = ballots.iter().map(|ballot| ballot.count).sum();
        let order = |ballot: &BltBallot| numbers(&ballot.ranking, ("{", comma, "}"), comma);
        let expected = expected(ballots.clone());
        for text in [
            format!("{listed}{}", line(&|ballot| format!("{}: {}", ballot.count, order(ballot)))),
            format!("4\n{numbered}{total},{total},{}\n{}", ballots.len(), line(&|ballot| format!("{},{}", ballot.count, order(ballot)))),
            line(&|ballot| format!("{}:{}", ballot.count, words(&names, &ballot.ranking, signs.0, signs.1))),
            format!("#/Candidates: {}\n{}", names.join(";"), line(&|ballot| format!("{} * {}", words(&names, &ballot.ranking, signs.0, signs.1), ballot.count))),
        ] {
            let file = read(&text.replace('\n', end));
            prop_assert_eq!(formatted(&file), formatted(&expected), "{}", text);
            prop_assert_eq!(notes(&file), "", "{}", text);
        }
    }

    #[test]
    fn nothing_makes_a_reader_panic(
        begin in select(vec!["", "2 1\n", "2,1\n1,2\n", "# ALTERNATIVE NAME 1: A\n", "2\n1,A\n2,B\n1,1,1\n", "4:A>B\n", "#/Candidates: A;B\n"]),
        text in "([0-3]{1,2}|[A-C]|[=>,:;*^/# \n\"'\\[\\](){}|-]|Candidate 1){0,60}",
    ) {
        for method in [None, Some(CountMethodId::Score)] {
            let _ = read_with(format!("{begin}{text}"), &ReadOptions { method, ..ReadOptions::default() });
            let _ = read_with(format!("{begin}{text}"), &ReadOptions { method, candidates: vec!["A".into(), "C".into()], ..ReadOptions::default() });
        }
    }
}

/// The file that a reader should return for these ballots.
fn expected(ballots: Vec<BltBallot>) -> BallotFile {
    let mut together: Vec<BltBallot> = Vec::new();
    for ballot in ballots {
        match together.iter_mut().find(|other| other.ranking == ballot.ranking) {
            Some(other) => other.count += ballot.count,
            None => together.push(ballot),
        }
    }
    let lines = together.len() as u64;
    BallotFile::new(Format::Blt, NAMES.map(str::to_owned).to_vec(), Ballots::Rankings(together), lines)
}

#[test]
fn no_break_spaces_in_the_head_of_preflib_lose_no_name() {
    let text = "# DATA TYPE: soi\n# NUMBER ALTERNATIVES: 2\n# ALTERNATIVE NAME 1: Ada\n# ALTERNATIVE NAME 2: Bob\n3: 1,2\n";
    assert_eq!(read(&text.replace(' ', "\u{a0}")), read(text));
}

#[test]
fn json_behind_remarks_is_not_taken_for_a_table() {
    for before in ["// exported today\n", "```json\n", "/*\n * Board\n */\n\n"] {
        let error = refused(&format!("{before}{{\n \"a\": 1,\n \"a\": 1,\n \"b\": 2\n}}\n"));
        assert!(error.to_string().contains("JSON with other text before it"), "{error}");
    }
}

#[test]
fn a_voter_is_the_same_whichever_keyboard_wrote_the_number() {
    assert_eq!(formatted(&read("voter,rank,candidate\n１,1,Ada\n2,1,Bob\n1,2,Bob\n")), ["1: Ada > Bob", "1: Bob"]);
    let twice = |again: &str| notes(&read(&format!("voter id,choice\n7,Ada\n8,Bob\n{again},Ada\n")));
    assert_eq!(twice("７"), twice("7"));
    assert_ne!(twice("７"), twice("9"));
}

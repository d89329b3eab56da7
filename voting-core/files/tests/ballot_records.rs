//! Cast vote records: round trips in each format, the meaning of each machine's marks, and the limits on malicious files.

use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::io::{self, Read};

use proptest::collection::vec;
use proptest::prelude::*;
use serde_json::{Value, json};
use voting_ballot_files::ballots::{self, Advice, BallotFile, Ballots, Files, Format, ReadError, ReadOptions, Reason, Setting};
use voting_ballot_files::workbooks::{packed, xlsx};
use voting_count::CountMethodId;
use voting_count::ranking::Ranking;

use crate::support::{by, read_with};

const NAMES: [&str; 4] = ["Ada", "Bob", "Cyd", "Dan"];

/// A folder in memory.
struct Folder(BTreeMap<String, Vec<u8>>);

impl Folder {
    fn new<T: Into<Vec<u8>>>(files: impl IntoIterator<Item = (impl Into<String>, T)>) -> Self {
        Self(files.into_iter().map(|(name, text)| (name.into(), text.into())).collect())
    }

    fn read(&mut self, reading: &ReadOptions) -> Result<BallotFile, ReadError> {
        ballots::read_files(self, reading)
    }
}

impl Files for Folder {
    fn names(&mut self) -> io::Result<Vec<String>> {
        Ok(self.0.keys().cloned().collect())
    }

    fn open(&mut self, name: &str) -> io::Result<Box<dyn Read + '_>> {
        Ok(Box::new(self.0[name].as_slice()))
    }
}

fn read(bytes: impl AsRef<[u8]>) -> Result<BallotFile, ReadError> {
    read_with(bytes, &ReadOptions::default())
}

fn of_contest(name: &str) -> ReadOptions {
    ReadOptions { contest: Some(name.into()), ..ReadOptions::default() }
}

/// Formats ballots as `Ada > Bob = Cyd > _ > Dan`, with `_` for a skipped rank, `!` for an overvote and `^` for a repeat.
fn formatted(file: &BallotFile) -> Vec<String> {
    let Ballots::Rankings(ballots) = &file.ballots else { panic!("{file:?}") };
    let name = |place: u16| file.candidates[usize::from(place)].as_str();
    let tiers = |ranking: &Ranking| {
        let tier = ranking.tiers().map(|tier| match (tier.is_overvoted(), tier.is_skipped()) {
            (true, _) => "!".to_owned(),
            (_, true) => "_".to_owned(),
            _ if tier.options().len() == 0 => "^".to_owned(),
            _ => tier.options().map(name).collect::<Vec<_>>().join(" = "),
        });
        tier.collect::<Vec<_>>().join(" > ")
    };
    ballots.iter().flat_map(|ballot| (0..ballot.count).map(|_| tiers(&ballot.ranking))).collect()
}

/// A report with one contest for [`NAMES`], called `Chair`, and these records.
fn report(contest: &Value, records: Vec<Value>) -> Value {
    let candidates: Vec<_> = NAMES.iter().map(|name| json!({"@id": format!("c-{name}"), "Name": name})).collect();
    let choices: Vec<_> =
        NAMES.iter().map(|name| json!({"@id": format!("s-{name}"), "CandidateIds": [format!("c-{name}")]})).collect();
    let mut chair = json!({"@id": "k1", "@type": "CVR.CandidateContest", "Name": "Chair", "ContestSelection": choices});
    chair.as_object_mut().unwrap().extend(contest.as_object().unwrap().clone());
    let records: Vec<_> = records
        .into_iter()
        .map(|marks| match marks {
            Value::Array(_) => json!({"CurrentSnapshotId": "x", "CVRSnapshot": [snapshot("x", "original", &marks)]}),
            whole => whole,
        })
        .collect();
    json!({
        "@type": "CVR.CastVoteRecordReport",
        "CVR": records,
        "Election": [{"@id": "e1", "Candidate": candidates, "Contest": [chair]}],
        "Version": "1.0.0",
    })
}

fn snapshot(id: &str, kind: &str, marks: &Value) -> Value {
    json!({"@id": id, "Type": kind, "CVRContest": [{"ContestId": "k1", "CVRContestSelection": marks}]})
}

/// A mark for a candidate, with the machine's attributes in `position`.
fn mark(name: &str, position: Value) -> Value {
    let mut whole = json!({"HasIndication": "yes", "NumberVotes": 1});
    whole.as_object_mut().unwrap().extend(position.as_object().unwrap().clone());
    json!({"ContestSelectionId": format!("s-{name}"), "SelectionPosition": [whole]})
}

fn ranked(marks: &[(&str, u16)]) -> Value {
    marks.iter().map(|(name, rank)| mark(name, json!({"Rank": rank}))).collect()
}

/// Converts a JSON report to the format's XML schema.
fn to_xml(name: &str, value: &Value, text: &mut String) {
    match value {
        Value::Array(values) => values.iter().for_each(|value| to_xml(name, value, text)),
        Value::Object(parts) => {
            write!(text, "<c:{name}").unwrap();
            for (name, value) in parts {
                match (name.as_str(), value.as_str()) {
                    ("@id", Some(id)) => write!(text, " ObjectId=\"{id}\"").unwrap(),
                    ("@type", Some(kind)) => write!(text, " xsi:type=\"{}\"", kind.trim_start_matches("CVR.")).unwrap(),
                    _ => {}
                }
            }
            text.push_str(">\n");
            parts.iter().filter(|(name, _)| !name.starts_with('@')).for_each(|(name, value)| to_xml(name, value, text));
            writeln!(text, "</c:{name}>").unwrap();
        }
        Value::String(said) => writeln!(text, "<c:{name}>{}</c:{name}>", said.replace('&', "&amp;").replace('<', "&lt;")).unwrap(),
        other => writeln!(text, "<c:{name}>{other}</c:{name}>").unwrap(),
    }
}

fn xml(report: &Value) -> String {
    let mut text = String::from("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    to_xml("CastVoteRecordReport", report, &mut text);
    let spaces = " xmlns:c=\"http://itl.nist.gov/ns/voting/1500-103/v1\" xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\"";
    text.replacen("<c:CastVoteRecordReport", &format!("<c:CastVoteRecordReport{spaces}"), 1)
}

/// A Dominion export with a contest for [`NAMES`] and a second contest.
fn dominion(contest: &Value, sessions: &Value) -> Folder {
    let mut chair = json!({"Description": "Chair", "Id": 4, "VoteFor": 1, "NumOfRanks": 5});
    chair.as_object_mut().unwrap().extend(contest.as_object().unwrap().clone());
    let mut candidates: Vec<_> =
        (11..).zip(NAMES).map(|(id, name)| json!({"Description": name, "Id": id, "ContestId": 4, "Type": "Regular"})).collect();
    candidates.push(json!({"Description": "Write-in", "Id": 20, "ContestId": 4, "Type": "WriteIn"}));
    candidates.push(json!({"Description": "Eve", "Id": 21, "ContestId": 5, "Type": "Regular"}));
    let other = json!({"Description": "Clerk", "Id": 5, "VoteFor": 1, "NumOfRanks": 0});
    Folder::new([
        ("export/BallotTypeContestManifest.json", json!({"List": [{"BallotTypeId": 1, "ContestId": 4}]}).to_string()),
        ("export/CandidateManifest.json", json!({"Version": "5", "List": candidates}).to_string()),
        ("export/ContestManifest.json", json!({"Version": "5", "List": [chair, other]}).to_string()),
        ("export/CvrExport_1.json", json!({"Version": "5", "ElectionId": "x", "Sessions": sessions}).to_string()),
    ])
}

fn session(marks: &[(u16, u16)]) -> Value {
    let marks: Vec<_> = marks
        .iter()
        .map(|(id, rank)| json!({"CandidateId": id, "Rank": rank, "IsAmbiguous": false, "IsVote": *rank == 1, "OutstackConditionIds": []}))
        .collect();
    let contest = json!({"Id": 4, "Marks": marks, "OutstackConditionIds": []});
    json!({"TabulatorId": 1, "Original": {"IsCurrent": true, "Cards": [{"Id": 1, "Contests": [contest]}]}})
}

/// A ballot of Hart: contests with their options, each a name and its value.
fn hart(contests: &[(&str, &[(&str, &str)])]) -> String {
    let mut text = String::from(
        "\u{feff}<?xml version=\"1.0\" encoding=\"utf-8\"?><Cvr xmlns=\"http://tempuri.org/CVRDesign.xsd\"><Contests>",
    );
    for (name, options) in contests {
        write!(text, "<Contest><Name>{name}</Name><Id>id of {name}</Id><Options>").unwrap();
        for (name, value) in *options {
            write!(text, "<Option><Name>{name}</Name><Id>{name}</Id><Value>{value}</Value></Option>").unwrap();
        }
        text += "</Options></Contest>";
    }
    text + "</Contests><SheetNumber>1</SheetNumber></Cvr>"
}

/// Any rankings of [`NAMES`] with equals and gaps, every candidate at most once. The first names everybody.
fn rankings() -> impl Strategy<Value = Vec<Vec<Vec<usize>>>> {
    let one = vec(vec(0..NAMES.len(), 0..3), 0..6).prop_map(|tiers| {
        let mut left = [true; NAMES.len()];
        let mut once = |tier: Vec<usize>| tier.into_iter().filter(|who| std::mem::take(&mut left[*who])).collect();
        tiers.into_iter().map(&mut once).collect()
    });
    vec(one, 0..8).prop_map(|mut ballots| {
        ballots.insert(0, (0..NAMES.len()).map(|who| vec![who]).collect());
        ballots
    })
}

fn marks(ballot: &[Vec<usize>]) -> Vec<(usize, u16)> {
    (1..).zip(ballot).flat_map(|(rank, tier)| tier.iter().map(move |who| (*who, rank))).collect()
}

proptest! {
    #[test]
    fn what_is_written_in_each_format_is_read_back(ballots in rankings()) {
        let options = |tier: &Vec<usize>| tier.iter().map(|who| u16::try_from(*who).unwrap()).collect::<Vec<_>>();
        let expected: Vec<Ranking> = ballots.iter().map(|ballot| Ranking::from_tiers(ballot.iter().map(options))).collect();
        let by_name = |ballot: &Vec<Vec<usize>>| marks(ballot).into_iter().map(|(who, rank)| (NAMES[who], rank)).collect::<Vec<_>>();

        let cdf = report(&json!({}), ballots.iter().map(|ballot| ranked(&by_name(ballot))).collect());
        let sessions = ballots.iter().map(|ballot| {
            session(&marks(ballot).into_iter().map(|(who, rank)| (u16::try_from(who + 11).unwrap(), rank)).collect::<Vec<_>>())
        });
        let hart_ranks = ballots.iter().map(|ballot| {
            let values: Vec<_> = by_name(ballot).into_iter().map(|(name, rank)| (name, format!("{:0>rank$}{:0<rest$}", 1, "", rank = usize::from(rank), rest = 7 - usize::from(rank)))).collect();
            hart(&[("Chair", &values.iter().map(|(name, value)| (*name, value.as_str())).collect::<Vec<_>>())])
        });
        let hart_choices = ballots.iter().map(|ballot| {
            let by_name = by_name(ballot);
            let at = |wanted: u16| by_name.iter().filter(|(_, rank)| *rank == wanted).map(|(name, _)| (*name, "1")).collect::<Vec<_>>();
            hart(&[("Chair\n2nd choice (if any)", &at(2)), ("Chair\n1st choice", &at(1)), ("Chair\n3rd choice", &at(3)), ("Chair\nFourth choice", &at(4)), ("Chair\n5th choice", &at(5)), ("Chair\n6th choice", &at(6))])
        });
        let numbered = |texts: Vec<String>| Folder::new(texts.into_iter().enumerate().map(|(at, text)| (format!("1_{at:03}.xml"), text)));

        let reading = ReadOptions { one_by_one: true, ..ReadOptions::default() };
        for file in [
            read_with(cdf.to_string(), &reading),
            read_with(xml(&cdf), &reading),
            dominion(&json!({}), &sessions.collect()).read(&reading),
            numbered(hart_ranks.collect()).read(&reading),
            numbered(hart_choices.collect()).read(&reading),
        ] {
            let file = file.unwrap();
            prop_assert!(file.title == "Chair" && file.candidates == NAMES, "{file:?}");
            let Ballots::Rankings(read) = file.ballots else { panic!("no rankings") };
            prop_assert_eq!(read.into_iter().map(|ballot| ballot.ranking).collect::<Vec<_>>(), expected.clone(), "{}", file.format);
        }
    }

    /// No truncated or modified file makes a reader panic, and no truncated file is accepted.
    #[test]
    fn damaged_files_are_refused(at in 0.0..1.0, byte: u8) {
        let cdf = report(&json!({}), vec![ranked(&[("Ada", 1), ("Bob", 2)])]);
        for text in [cdf.to_string(), xml(&cdf), hart(&[("Chair", &[("Ada", "10")])])] {
            let mut text = text.trim_end().as_bytes().to_vec();
            #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss, clippy::cast_precision_loss, reason = "a place in a short text")]
            let at = (at * text.len() as f64) as usize;
            prop_assert!(read(&text[..at]).is_err());
            text[at] = byte;
            let _ = read(&text);
        }
    }
}

#[test]
fn the_contest_is_chosen_by_name_where_there_are_several() {
    let mut day = report(&json!({"NumberElected": 2}), vec![ranked(&[("Bob", 1)])]);
    let other =
        json!({"@id": "k2", "Name": "City  Clerk", "ContestSelection": [{"@id": "s-y", "Selection": "Yes"}], "VotesAllowed": 1});
    day["Election"][0]["Contest"].as_array_mut().unwrap().push(other);
    // One of two is on the ballots.
    let file = read(day.to_string()).unwrap();
    assert_eq!((file.title.as_str(), file.seats, formatted(&file)), ("Chair", Some(2), vec!["Bob".to_owned()]));

    let yes = json!({"ContestId": "k2", "CVRContestSelection": [{"ContestSelectionId": "s-y", "SelectionPosition": [{"HasIndication": "yes"}]}]});
    day["CVR"][0]["CVRSnapshot"][0]["CVRContest"].as_array_mut().unwrap().push(yes);
    for text in [day.to_string(), xml(&day)] {
        let error = read(&text).unwrap_err();
        assert_eq!((error.reason, error.format), (Reason::Ambiguous(Setting::Contest), Some(Format::CommonData)));
        assert!(error.what.contains("`Chair`, `City Clerk`") && error.advice == Advice::ChooseContest(Vec::new()), "{error:?}");
        for name in ["city clerk", " CITYCLERK", "k2"] {
            let file = read_with(&text, &of_contest(name)).unwrap();
            assert_eq!((file.title.as_str(), file.seats, formatted(&file)), ("City Clerk", Some(1), vec!["Yes".to_owned()]));
        }
        assert!(read_with(&text, &of_contest("Mayor")).unwrap_err().what.contains("`Chair`, `City Clerk`"));
    }
}

#[test]
fn the_current_state_of_a_ballot_counts() {
    let [first, second, third] = ["Ada", "Bob", "Cyd"].map(|name| ranked(&[(name, 1)]));
    let record = |current: &str, states: Vec<Value>| json!({"CurrentSnapshotId": current, "CVRSnapshot": states});
    let states =
        || vec![snapshot("a", "original", &first), snapshot("b", "modified", &second), snapshot("c", "interpreted", &third)];
    let rounds = vec![snapshot("a", "original", &first), snapshot("a-round-1", "interpreted", &third)];
    let before_snapshots = json!({"CVRContest": [{"ContestId": "k1", "CVRContestSelection": third}]});
    let records =
        vec![record("a", states()), record("c", states()), record("", states()), record("a-round-1", rounds), before_snapshots];
    let said_by = formatted(
        &read_with(report(&json!({}), records).to_string(), &ReadOptions { one_by_one: true, ..ReadOptions::default() }).unwrap(),
    );
    assert_eq!(said_by, ["Ada", "Cyd", "Bob", "Ada", "Cyd"]);
}

#[test]
fn marks_mean_what_the_machine_says_of_them() {
    let rank = |name, rank: u16, more: Value| {
        let mut position = json!({"Rank": rank});
        position.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
        mark(name, position)
    };
    let no = || json!({"IsAllocable": "no"});
    let records = vec![
        json!([rank("Ada", 1, json!({"HasIndication": "no"})), rank("Bob", 2, json!({}))]),
        json!([
            rank("Ada", 1, json!({"HasIndication": "unknown"})),
            rank("Bob", 2, json!({"HasIndication": "unknown", "IsAllocable": "yes"}))
        ]),
        // Two void marks at one rank are an overvote.
        json!([rank("Ada", 1, json!({})), rank("Bob", 2, no()), rank("Cyd", 2, no()), rank("Dan", 3, json!({}))]),
        json!([rank("Ada", 1, no()), rank("Bob", 2, json!({"NumberVotes": 0})), rank("Cyd", 3, json!({}))]),
        // Named again, once alone and once beside another.
        json!([rank("Ada", 1, json!({})), rank("Ada", 2, json!({})), rank("Bob", 3, json!({}))]),
        json!([rank("Ada", 1, json!({})), rank("Ada", 2, json!({})), rank("Bob", 2, json!({})), rank("Cyd", 3, json!({}))]),
    ];
    let report = report(&json!({}), records);
    for text in [report.to_string(), xml(&report)] {
        let file = read_with(text, &ReadOptions { one_by_one: true, ..ReadOptions::default() }).unwrap();
        assert_eq!(formatted(&file), ["_ > Bob", "_ > Bob", "Ada > !", "_ > _ > Cyd", "Ada > ^ > Bob", "Ada > !"]);
        assert!(
            file.notes.iter().any(|note| note.0.contains("nobody has reviewed") && note.0.ends_with(": 1")),
            "{:?}",
            file.notes
        );
    }
}

#[test]
fn a_repeated_candidate_is_read_as_in_a_table() {
    let ranks = ["Ada", "Ada", "Ada", "Bob"].into_iter().zip(1..).map(|(name, rank)| mark(name, json!({"Rank": rank})));
    let record = read(report(&json!({}), vec![ranks.collect()]).to_string()).unwrap();
    let table = read("rank 1,rank 2,rank 3,rank 4\nAda,Ada,Ada,Bob\n").unwrap();
    assert_eq!(formatted(&record), ["Ada > ^ > ^ > Bob"], "two skipped ranks would exhaust the ballot in Maine");
    assert_eq!(formatted(&record), formatted(&table));
}

#[test]
fn where_nobody_ranks_everybody_marked_is_first() {
    let two = json!([mark("Ada", json!({})), mark("Bob", json!({}))]);
    let three = json!([mark("Ada", json!({})), mark("Bob", json!({})), mark("Cyd", json!({}))]);
    let text = report(&json!({"VotesAllowed": 2}), vec![two.clone(), three.clone(), json!([])]).to_string();
    let file = read(&text).unwrap();
    assert_eq!((file.seats, formatted(&file)), (Some(2), vec!["Ada = Bob".into(), "!".into(), String::new()]));
    let approval = report(&json!({"VotesAllowed": 2, "VoteVariation": "approval"}), vec![three]).to_string();
    assert_eq!(formatted(&read(approval).unwrap()), ["Ada = Bob = Cyd"]);
}

#[test]
fn a_column_is_a_rank_where_the_contest_has_ranks() {
    let marks = vec![json!([mark("Ada", json!({"Position": 2})), mark("Bob", json!({"Position": 1}))])];
    let read_as = |kind: &str| formatted(&read(report(&json!({"VoteVariation": kind}), marks.clone()).to_string()).unwrap());
    assert_eq!((read_as("rcv"), read_as("n-of-m")), (vec!["Bob > Ada".to_owned()], vec!["Ada = Bob".to_owned()]));
}

#[test]
fn several_votes_for_one_candidate_are_scores() {
    let marks = vec![json!([mark("Bob", json!({"NumberVotes": 9})), mark("Ada", json!({"NumberVotes": 0}))])];
    let scores = |file: BallotFile| match file.ballots {
        Ballots::Scores(ballots) => ballots.into_iter().map(|ballot| (ballot.count, ballot.scores.into_vec())).collect::<Vec<_>>(),
        Ballots::Rankings(_) => panic!("no scores"),
    };
    let range = report(&json!({"VoteVariation": "range"}), marks.clone()).to_string();
    assert_eq!(scores(read(range).unwrap()), [(1, vec![(1, 9)])]);
    let silent = report(&json!({}), marks).to_string();
    assert_eq!(read(&silent).unwrap_err().reason, Reason::Ambiguous(Setting::Method));
    assert_eq!(scores(read_with(&silent, &by(CountMethodId::Score)).unwrap()), [(1, vec![(1, 9)])]);
}

#[test]
fn people_who_are_written_in_are_candidates_by_name() {
    let written = |text: &str| json!([{"SelectionPosition": [{"HasIndication": "yes", "Rank": 1, "CVRWriteIn": {"Text": text}}]}]);
    let report = report(&json!({}), vec![written("Zoë"), written("bob"), written("Write In(3)"), ranked(&[("Dan", 1)])]);
    for text in [report.to_string(), xml(&report)] {
        let file = read(&text).unwrap();
        // The file's own list comes first.
        assert_eq!(file.candidates, ["Ada", "Bob", "Cyd", "Dan", "Write-in", "Zoë"]);
        assert_eq!(formatted(&file), ["Zoë", "Bob", "Write-in", "Dan"]);
        let only = ReadOptions { candidates: vec!["Dan".into(), "Bob".into()], ..ReadOptions::default() };
        let file = read_with(&text, &only).unwrap();
        assert_eq!(
            (formatted(&file), file.candidates),
            (vec![String::new(), String::new(), "Bob".into(), "Dan".into()], vec!["Dan".into(), "Bob".into()])
        );
    }
}

#[test]
fn who_does_not_stand_is_struck_out_without_a_gap() {
    let text = report(&json!({}), vec![ranked(&[("Ada", 1), ("Bob", 2), ("Cyd", 2), ("Dan", 3)])]).to_string();
    let reading = ReadOptions { candidates: vec!["Bob".into(), "Dan".into()], ..ReadOptions::default() };
    let file = read_with(text, &reading).unwrap();
    assert_eq!(formatted(&file), ["Bob > Dan"]);
    assert!(file.notes.iter().any(|note| note.0.contains("`Ada`")), "{:?}", file.notes);
}

#[test]
fn names_stand_anywhere_and_may_be_those_of_parties_tickets_and_namesakes() {
    let mut day =
        report(&json!({}), vec![ranked(&[("Ada", 1)]), ranked(&[("Cyd", 1)]), ranked(&[("Bob", 1)]), ranked(&[("Dan", 1)])]);
    day["Party"] = json!([{"@id": "p1", "Name": "Tea & Cake <3"}]);
    let contest = &mut day["Election"][0]["Contest"][0]["ContestSelection"];
    contest[0] = json!({"@id": "s-Ada", "@type": "CVR.PartySelection", "PartyIds": ["p1"]});
    contest[1]["CandidateIds"] = json!(["c-Ada", "c-Bob"]);
    contest[3]["CandidateIds"] = json!(["c-Cyd"]);
    for text in [day.to_string(), xml(&day)] {
        let file = read(text).unwrap();
        assert_eq!(formatted(&file), ["Tea & Cake <3", "Cyd", "Ada / Bob", "Cyd (2)"]);
    }
    let in_one =
        xml(&day).replace("<c:CandidateIds>c-Ada</c:CandidateIds>\n<c:CandidateIds>c-Bob<", "<c:CandidateIds>c-Ada c-Bob<");
    assert_eq!(
        formatted(&read(in_one.replace("Cyd</c:Name>", "<![CDATA[C & ]]>&#233;</c:Name>")).unwrap())[1..3],
        ["C & é", "Ada / Bob"]
    );
}

#[test]
fn encodings_make_no_difference() {
    let text = report(&json!({}), vec![ranked(&[("Ada", 1)])]).to_string().replace("\"Name\":\"Ada\"", "\"Name\":\"Zoë\"");
    let wide: Vec<u8> = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let western: Vec<u8> = text.chars().map(|c| u8::try_from(c).unwrap()).collect();
    for bytes in [wide, western] {
        assert_eq!(formatted(&read(&bytes).unwrap()), ["Zoë"]);
        assert_eq!(formatted(&Folder::new([("report.json", bytes)]).read(&ReadOptions::default()).unwrap()), ["Zoë"]);
    }
    let markup = xml(&report(&json!({}), vec![ranked(&[("Ada", 1)])])).replace("Ada</c:Name>", "Zoë</c:Name>");
    let wide: Vec<u8> = markup.replace("UTF-8", "UTF-16").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let western: Vec<u8> = markup.replace("UTF-8", "windows-1252").chars().map(|c| u8::try_from(c).unwrap()).collect();
    for bytes in [wide, western] {
        assert_eq!(formatted(&read(&bytes).unwrap()), ["Zoë"]);
    }
}

#[test]
fn dominion_counts_the_latest_state_and_clear_marks() {
    let mut modified = session(&[(11, 1)]);
    modified["Original"]["IsCurrent"] = json!(false);
    modified["Modified"] = session(&[(12, 1)])["Original"].clone();
    let mut without_cards = session(&[]);
    without_cards["Original"] = json!({"IsCurrent": true, "Contests": session(&[(13, 1)])["Original"]["Cards"][0]["Contests"]});
    let mut unclear = session(&[(11, 1), (14, 2)]);
    unclear["Original"]["Cards"][0]["Contests"][0]["Marks"][0]["IsAmbiguous"] = json!(true);
    let mut invalid = session(&[(11, 1)]);
    invalid["Original"]["Cards"][0]["Contests"][0]["OutstackConditionIds"] = json!([7]);
    let mut undone = session(&[(11, 1)]);
    undone["Original"]["IsCurrent"] = json!(false);
    let sessions = json!([modified, without_cards, unclear, invalid, undone, session(&[(20, 1), (11, 2)])]);
    let file = dominion(&json!({}), &sessions).read(&ReadOptions::default()).unwrap();
    assert_eq!(formatted(&file), ["Bob", "Cyd", "_ > Dan", "Write-in > Ada"]);
    assert_eq!((file.format, file.title.as_str(), file.seats, file.lines), (Format::DominionExport, "Chair", Some(1), 4));
    assert_eq!(file.notes.len(), 2, "{:?}", file.notes);
    // A line for write-ins that nobody filled in is no candidate.
    assert_eq!(dominion(&json!({}), &json!([session(&[(11, 1)])])).read(&ReadOptions::default()).unwrap().candidates, NAMES);
}

#[test]
fn a_redacted_dominion_ballot_is_unreadable_and_the_others_are_counted() {
    let redacted = |pointer: &str| {
        let mut session = session(&[(12, 1)]);
        *session.pointer_mut(pointer).unwrap() = json!("*** REDACTED ***");
        session
    };
    let sessions = json!([
        session(&[(11, 1)]),
        redacted("/Original/Cards/0/Contests/0/Marks"),
        redacted("/Original/Cards/0/Contests/0/Marks/0/CandidateId"),
        redacted("/Original/Cards/0/Contests"),
    ]);
    let file = dominion(&json!({}), &sessions).read(&ReadOptions { one_by_one: true, ..ReadOptions::default() }).unwrap();
    assert_eq!(formatted(&file), ["Ada", "!", "!"]);
    assert_eq!(
        file.notes.iter().map(ToString::to_string).collect::<Vec<_>>(),
        [
            "redacted ballots that do not say which questions they have, left out: 1",
            "redacted ballots, which are unreadable and count for nobody: 2"
        ]
    );
}

#[test]
fn dominion_says_which_marks_are_votes_where_nobody_ranks() {
    let with = |marks: &[(u16, bool)]| {
        let mut session = session(&marks.iter().map(|(id, _)| (*id, 1)).collect::<Vec<_>>());
        for (at, (_, is_vote)) in marks.iter().enumerate() {
            session["Original"]["Cards"][0]["Contests"][0]["Marks"][at]["IsVote"] = json!(is_vote);
        }
        session
    };
    let sessions = json!([with(&[(11, true), (12, true)]), with(&[(11, false), (12, false), (13, false)]), with(&[(11, false)])]);
    let file = dominion(&json!({"NumOfRanks": 0, "VoteFor": 2}), &sessions).read(&ReadOptions::default()).unwrap();
    assert_eq!((file.seats, formatted(&file)), (Some(2), vec!["Ada = Bob".into(), "!".into(), String::new()]));
}

#[test]
fn dominions_ballots_alone_are_refused_with_what_is_missing() {
    let folder = dominion(&json!({}), &json!([session(&[(11, 1)])]));
    let ballots = folder.0["export/CvrExport_1.json"].clone();
    for error in
        [read(&ballots).unwrap_err(), Folder::new([("CvrExport_1.json", ballots)]).read(&ReadOptions::default()).unwrap_err()]
    {
        assert_eq!(error.format, Some(Format::DominionExport));
        assert!(error.what.contains("ContestManifest.json") && error.advice.to_string().contains("folder"), "{error:?}");
    }
}

#[test]
fn hart_has_write_ins_and_overvotes() {
    let write_in = |inner: &str| {
        let option = format!("<Option><Id>w</Id><Value>1</Value><WriteInData>{inner}</WriteInData></Option>");
        hart(&[("Chair", &[])]).replace("<Options></Options>", &format!("<Options>{option}</Options>"))
    };
    let overvoted = hart(&[("Chair", &[("Ada", "1"), ("Bob", "1")])]).replace("</Options>", "</Options><Overvoted />");
    let mut folder = Folder::new([
        ("a.xml", write_in("<Text>Zoë</Text><WriteInDataStatus>Resolved</WriteInDataStatus>")),
        ("b.xml", write_in("<Text /><WriteInDataStatus>Unresolved</WriteInDataStatus>")),
        ("c.xml", write_in("<Text>Nobody</Text><WriteInDataStatus>Rejected</WriteInDataStatus>")),
        ("d.xml", overvoted),
        ("e.xml", hart(&[("Chair", &[("Ada", "1")])])),
        ("e.xml.sig.xml", "<Signature/>".into()),
        // Another sheet, without the contest.
        ("f.xml", hart(&[])),
    ]);
    let file = folder.read(&ReadOptions::default()).unwrap();
    assert_eq!(
        (formatted(&file), file.format),
        (["Zoë", "Write-in", "", "!", "Ada"].map(str::to_owned).to_vec(), Format::HartVerity)
    );
    assert_eq!(formatted(&read(hart(&[("Chair", &[("Ada", "0100")])])).unwrap()), ["_ > Ada"]);
    assert!(read(hart(&[("Chair", &[("Ada", "2")])])).is_err());
}

#[test]
fn several_files_are_one_election() {
    let one = |name: &str| report(&json!({}), vec![ranked(&[(name, 1)])]);
    // Ids are local to each file.
    let other = xml(&one("Bob")).replace("k1", "k7").replace("s-", "t-").replace("c-", "d-");
    let mut folder = Folder::new([("a.json", one("Ada").to_string()), ("b/c.XML", other), ("notes.txt", "Ada won".into())]);
    assert_eq!(formatted(&folder.read(&ReadOptions::default()).unwrap()), ["Ada", "Bob"]);
    folder.0.insert("d.json".into(), b"{\"CVR\": [\n{\"CVRSnapshot\": [}]}".to_vec());
    let error = folder.read(&ReadOptions::default()).unwrap_err();
    assert!(error.what.starts_with("d.json, line 2: "), "{error:?}");
    assert_eq!(Folder::new([("notes.txt", "Ada won")]).read(&ReadOptions::default()).unwrap_err().reason, Reason::Unknown);
}

#[test]
fn archives_are_read_like_folders() {
    let text = |bytes: &Vec<u8>| String::from_utf8(bytes.clone()).unwrap();
    let folder = dominion(&json!({}), &json!([session(&[(12, 1)])]));
    let files: Vec<_> = folder.0.iter().map(|(name, bytes)| (name.as_str(), text(bytes))).collect();
    let hidden = [("__MACOSX/export/._CvrExport_1.json", "no JSON".to_owned())];
    assert_eq!(formatted(&read(packed(&[files.as_slice(), &hidden].concat())).unwrap()), ["Bob"]);

    // Hart's drives have archives of ballots in a folder.
    let inner = packed(&[("1_a.xml", hart(&[("Chair", &[("Ada", "1")])])), ("1_b.xml", hart(&[("Chair", &[("Bob", "1")])]))]);
    assert_eq!(formatted(&Folder::new([("drive/CVRArchive_2.zip", inner)]).read(&ReadOptions::default()).unwrap()), ["Ada", "Bob"]);

    // A workbook is also a zip file, but not an export.
    let error = read(xlsx(&[&[&["Ada".into()]]])).unwrap_err();
    assert!(!error.what.contains("cast vote records"), "{error:?}");
}

#[test]
fn files_made_to_do_harm_are_refused() {
    let deep = |open: &str, close: &str| format!("{}{}", open.repeat(200_000), close.repeat(200_000));
    let cdf = report(&json!({}), vec![ranked(&[("Ada", 1)])]).to_string();
    let with = |record: &str| cdf.replacen("\"CVR\":[", &format!("\"CVR\":[{record},"), 1);
    let entities = "<?xml version=\"1.0\"?><!DOCTYPE c [<!ENTITY a \"aaaaaaaaaa\"><!ENTITY b \"&a;&a;&a;&a;\">]><CastVoteRecordReport><Election>&b;</Election></CastVoteRecordReport>";
    for (text, reason) in [
        (with(&deep("[", "]")), Reason::Wrong),
        (with(&deep("{\"a\":", "}").replace(":}", ":1}")), Reason::Wrong),
        (format!("<CastVoteRecordReport>{}", deep("<CVR>", "</CVR>")), Reason::Wrong),
        (entities.into(), Reason::Wrong),
        (cdf.replace("\"Rank\":1", "\"Rank\":1e300"), Reason::Wrong),
        (cdf.replace("\"Rank\":1", "\"Rank\":18446744073709551615"), Reason::Wrong),
        (cdf.replace("\"Rank\":1", "\"Rank\":0"), Reason::Wrong),
        (cdf.replace("s-Ada\",\"SelectionPosition", "s-Eve\",\"SelectionPosition"), Reason::Wrong),
    ] {
        let error = read(&text).unwrap_err();
        assert_eq!((error.reason, error.format), (reason, Some(Format::CommonData)), "{error:?}");
    }
    // Spaces compress a thousandfold.
    let bomb = packed(&[("a.json", format!("{{\"CVRSnapshot\": {}", " ".repeat(80 << 20)))]);
    assert_eq!(read(bomb).unwrap_err().reason, Reason::TooLarge);
}

/// A folder with a file that never ends.
struct Endless;

impl Files for Endless {
    fn names(&mut self) -> io::Result<Vec<String>> {
        Ok(vec!["a.xml".into()])
    }

    fn open(&mut self, _: &str) -> io::Result<Box<dyn Read + '_>> {
        Ok(Box::new("<CastVoteRecordReport><CVR>".as_bytes().chain(io::repeat(b'a'))))
    }
}

#[test]
fn a_record_without_an_end_is_refused() {
    assert_eq!(ballots::read_files(&mut Endless, &ReadOptions::default()).unwrap_err().reason, Reason::TooLarge);
}

//! Reads the PDFs back with poppler-utils. `KEEP_MINUTES=FOLDER` keeps them, to look at.

mod course;
mod own_rules;
mod scripts;

use std::process::Command;

use voting_minutes::*;

const REPORT: &str = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08";
const NETWORK: &str = "60303ae22b998861bce3b28f33eec1be758a213c86c93c076dbe9f558c11c752";

/// Returns the text of each page, with single spaces between the cells of a row.
fn read(name: &str, minutes: &Minutes, language: &str) -> Vec<String> {
    pages_of(&format!("{name}-{language}"), &minutes.to_pdf(Language::find(language).expect("a language")).expect("a PDF"))
}

fn pages_of(name: &str, pdf: &[u8]) -> Vec<String> {
    let folder = tempfile::tempdir().expect("a folder");
    let file = std::env::var_os("KEEP_MINUTES").map_or(folder.path().to_owned(), Into::into).join(format!("{name}.pdf"));
    std::fs::write(&file, pdf).expect("a file");
    let output = Command::new("pdftotext").arg("-layout").arg(&file).arg("-").output().expect("pdftotext, from poppler-utils");
    assert_eq!(String::from_utf8_lossy(&output.stderr), "");
    let tidy = |page: &str| page.lines().map(|line| line.split_whitespace().collect::<Vec<_>>().join(" ") + "\n").collect();
    String::from_utf8_lossy(&output.stdout).split_terminator('\u{c}').map(tidy).collect()
}

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "no `{part}` in:\n{text}");
    }
}

fn at(day: u32, hour: u32) -> Time {
    Time { date: (2027, 3, day), clock: (hour, 5), zone: "CET".into() }
}

const fn people(people: u64) -> Headcount {
    Headcount { people, votes: people }
}

/// A question that its first option wins.
fn question(title: &str, options: &[(&str, u64)]) -> Question {
    let whole: u64 = options.iter().map(|(_, votes)| votes).sum();
    let choice = |(at, &(name, votes)): (usize, &(&str, u64))| Choice {
        name: name.into(),
        votes,
        share: Some(format!("{:.1}", votes as f64 * 100.0 / whole as f64)),
        seats: (at == 0).into(),
        ..Choice::default()
    };
    Question {
        title: title.into(),
        rule: Rule { method: "plurality".into(), seats: 1, ..Rule::default() },
        ballots: people(whole + 7),
        blank: 7,
        options: options.iter().enumerate().map(choice).collect(),
        share_of: Some(whole),
        ..Question::default()
    }
}

fn motion() -> Question {
    let mut motion = question("Amend the statutes", &[("For", 1021), ("Against", 204)]);
    motion.kind = Kind::Motion;
    motion.wording =
        "In section 4, “three years” is replaced by “two years”. The change takes effect at the next annual meeting.".into();
    motion.rule.majority = Some(Majority { fraction: (2, 3), is_inclusive: true, base: Base::Cast, needed: Some(817) });
    motion.rule.quorum = Some(Quorum { needed: Headcount { people: 750, votes: 0 }, counted: people(1232) });
    motion
}

fn transfers(steps: usize) -> Question {
    let mut board = question("Board", &[("Ada", 600), ("Grace", 300), ("Alan", 125), ("Edsger", 100), ("Barbara", 100)]);
    board.rule = Rule { method: "scottish-stv".into(), unit: Unit::FirstPreferences, seats: 2, ..Rule::default() };
    board.share_of = None;
    board.steps = [Step::First, Step::Surplus(vec![0]), Step::Exclusion(vec![4])].into_iter().cycle().take(steps).collect();
    board.ties = vec![Tie { between: vec![3, 4], picked: vec![4], purpose: Purpose::Exclusion, by: TieBreak::Lot }];
    board.options[1].seats = 1;
    for option in &mut board.options {
        option.after_steps = (0..steps as u64).map(|step| format!("{}.25000", option.votes + step)).collect();
        option.total = option.after_steps.last().cloned();
    }
    board
}

fn count(questions: Vec<Question>) -> Count {
    Count { questions, report: REPORT.into(), lot_seed: "5eed".repeat(16), ..Count::default() }
}

fn minutes(subject: Subject) -> Minutes {
    Minutes {
        organisation: Organisation {
            name: "Thornbury and District Allotment Holders’ and Leisure Gardeners’ Co-operative Association".into(),
            address: "12 Castle Street\nThornbury\nBS35 1HB".into(),
            colour: [0x1b, 0x5e, 0x20],
            logo: Some(Logo { width: 600, height: 100, jpeg: include_bytes!("logo.jpg").into() }),
        },
        title: "Annual elections 2027".into(),
        description: "The yearly election of officers, and one motion.".into(),
        subject,
        verification: Verification {
            address: format!("https://vote.example.org/app/elections/{}/board", &REPORT[32..]),
            id: REPORT[32..].into(),
            network: NETWORK.into(),
        },
    }
}

fn election(questions: Vec<Question>) -> Minutes {
    minutes(Subject::Election(Election {
        opened: Some(at(1, 9)),
        closed: Some(at(14, 18)),
        entitled: people(1500),
        voted: 1232,
        secrecy: Secrecy::Trustees { names: vec!["Jo Baker".into(), "Sam Okafor".into(), "Lee Park".into()], threshold: 2 },
        is_unpublished: false,
        count: count(questions),
    }))
}

fn four_questions() -> Minutes {
    let chair = question("Chair", &[("Zoë Łukasiewicz-Nguyễn", 701), ("Ελένη Παπαδοπούλου", 402), ("Дмитрий Ёлкин", 122)]);
    let treasurer = question("Treasurer", &[("<b>Tom</b> (\\) {name}", 640), ("Ines", 333), ("Omar", 151), ("Priya", 101)]);
    election(vec![chair, treasurer, transfers(3), motion()])
}

fn numbered(title: &str, options: u64) -> Question {
    let names: Vec<_> = (1..=options).map(|number| format!("{title} no. {number}.")).collect();
    question(title, &names.iter().map(|name| (name.as_str(), 10)).collect::<Vec<_>>())
}

#[test]
fn four_questions_fit_two_pages_in_every_language() {
    for language in Language::all() {
        let pages = read("election", &four_questions(), language.tag());
        assert_eq!(pages.len(), 2, "{language:?}");
        assert_has(
            &pages.concat(),
            &["Zoë Łukasiewicz-Nguyễn 701", "Ελένη Παπαδοπούλου 402", "Дмитрий Ёлкин 122", "<b>Tom</b> (\\) {name}"],
        );
        assert!(!pages.concat().contains("[U+"), "{language:?}");
    }
}

#[test]
fn a_weak_threshold_is_stated_in_every_language() {
    let mut particulars = Particulars::default();
    particulars.has_weak_threshold = true;
    for language in Language::all() {
        let minutes = election(vec![motion()]);
        assert!(minutes.to_pdf_with(language, &particulars).unwrap() != minutes.to_pdf(language).unwrap(), "{language:?}");
    }
}

#[test]
fn a_partner_is_named_instead_of_the_trustees() {
    let mut particulars = Particulars::default();
    particulars.partner = Some(Partner::new("Riverside Club", "https://vote.riverside.example/app/guarded/1").for_members(true));
    particulars.is_single_server = true;
    let read = |name, minutes| course::pdf_text(name, &(minutes, particulars.clone()), Language::ENGLISH);
    let secret = read("partner", election(vec![motion()]));
    assert_has(&secret, &["Secret ballot. The voting server and its partner, Riverside Club, each held half the key"]);
    assert_has(&secret, &["https://vote.riverside.example/app/guarded/1", "only for members", "a second source"]);
    assert!(!secret.contains("Trustees"), "{secret}");

    // A vote by name has no key, although its meeting has a partner.
    let by_name = Election { count: count(vec![motion()]), ..Election::default() };
    let by_name = read("partner-by-name", minutes(Subject::Election(by_name)));
    assert_has(&by_name, &["Open ballot.", "Riverside Club acts as a partner"]);
    assert!(!by_name.contains("half the key"), "{by_name}");
}

#[test]
fn minutes_have_the_organisation_rules_figures_trustees_labelled_hashes_and_lines_to_sign() {
    let text = read("contents", &four_questions(), "en").concat();
    assert_has(&text, &["Thornbury and District", "12 Castle Street, Thornbury, BS35 1HB", "Minutes: Annual elections 2027"]);
    assert_has(&text, &["1 March 2027, 09:05 CET to 14 March 2027, 18:05 CET", "Turnout 1,232 (82.1%)"]);
    assert_has(&text, &["Trustees Jo Baker, Sam Okafor and Lee Park", "Elected: Ada and Grace", "The motion is carried."]);
    assert_has(&text, &["Rule: At least two thirds of the votes cast", "For 1,021 83.3%", "Abstentions 7", "Majority needed: 817"]);
    assert_has(&text, &["Grace 300 301.25 302.25 Elected", "Step 3: Barbara excluded", "Excluded by lot: Barbara."]);
    assert_has(
        &text,
        &[&format!("Result fingerprint {REPORT}"), &format!("Network fingerprint {NETWORK}"), "Seed for drawing lots 5eed"],
    );
    assert_has(&text, &["Place and date Returning officer Secretary", "Page 1 of 2", "Page 2 of 2"]);
    assert_eq!(text.matches("1,021").count(), 1);
}

#[test]
fn no_table_breaks_that_fits_a_page() {
    for (first, second) in [(10, 30), (22, 12), (25, 4), (27, 4), (30, 44), (30, 46)] {
        let pages = read("whole", &election(vec![numbered("First", first), numbered("Second", second)]), "en");
        let page = pages.iter().find(|page| page.contains("Second no. 2.")).expect("the table");
        assert_has(page, &["Option Votes", "Second no. 1. 10", &format!("Second no. {second}.")]);
        assert!(pages.last().is_some_and(|page| page.contains("Result fingerprint") && page.contains("Secretary")));
    }
}

#[test]
fn a_table_longer_than_a_page_repeats_its_heading() {
    let pages = read("long", &election(vec![numbered("Delegate", 120)]), "en");
    assert!(pages.len() > 2 && pages[0].contains("Delegate no. 2."));
    pages.iter().filter(|page| page.contains("Delegate no.")).for_each(|page| assert_has(page, &["Option Votes Share Outcome"]));
    assert!((2..=120).all(|number| pages.concat().matches(&format!("Delegate no. {number}. ")).count() == 1));
}

#[test]
fn a_name_without_spaces_is_broken_and_loses_nothing() {
    let text = read("wide", &election(vec![question("Chair", &[("Ada", 2), (&"Ж".repeat(200), 1)])]), "en").concat();
    assert_eq!(text.matches('Ж').count(), 200);
}

#[test]
fn a_long_count_gives_its_first_and_final_figures() {
    assert_has(
        &read("steps", &election(vec![transfers(12)]), "en").concat(),
        &["Grace 300 311.25 Elected", "shows the count in full"],
    );
}

#[test]
fn votes_have_the_rolls_decimals_or_a_warning() {
    let minutes = election(vec![question("Treasurer", &[("Ada", 12_345_678), ("Bob", 5)])]);
    let read = |units, name, language| {
        let mut particulars = Particulars::default();
        particulars.units = units;
        pages_of(name, &minutes.to_pdf_with(Language::find(language).expect("a language"), &particulars).expect("a PDF"))
    };
    assert_has(&read(Units::Decimals(4), "shares", "de").concat(), &["Ada 1.234,5678", "Bob 0,0005", "--decimals 4"]);
    assert_has(&read(Units::Unknown, "erased", "en").concat(), &["Ada 12,345,678", "If its weights had decimals"]);
}

#[test]
fn a_withheld_question_with_paper_gives_its_own_reason() {
    let paper = Some((7, vec!["Ann".to_owned(), "Ben".to_owned()]));
    let withheld = Question { decision: Decision::Withheld, paper, ..question("Chair", &[("Ada", 4), ("Grace", 3)]) };
    let text = read("withheld-paper", &election(vec![withheld]), "en").concat();
    assert!(text.contains("The paper ballots alone") && !text.contains("So few voted"), "{text}");
}

#[test]
fn a_withheld_question_has_no_figures() {
    let withheld = Question { decision: Decision::Withheld, ..question("Chair", &[("Ada", 2), ("Grace", 1)]) };
    let text = read("withheld", &election(vec![withheld]), "en").concat();
    assert!(text.contains("There is no result.") && !text.contains("Ada") && !text.contains("Blank"), "{text}");
}

#[test]
fn a_lot_among_equal_victories_places_nobody_first() {
    let mut chair = question("Chair", &[("Cyd", 1), ("Ada", 1), ("Bob", 1)]);
    chair.rule = Rule { method: "ranked-pairs".into(), unit: Unit::FirstPreferences, ..Rule::default() };
    chair.ties = vec![Tie { between: vec![1, 2, 0], picked: vec![1], purpose: Purpose::Precedence, by: TieBreak::Lot }];
    let text = read("victories", &election(vec![chair]), "en").concat();
    assert!(text.contains("equally strong") && !text.contains("Placed first"), "{text}");
}

#[test]
fn a_verdict_without_figures_tells_neither_who_came_first_nor_of_a_tie() {
    let vote = Vote { is_secret: true, end: End::Unfinished, ..course::vote("Board") };
    let mut board = question("Auditors", &[("Zoe", 777), ("Ada", 555)]);
    board.options.iter_mut().for_each(|option| option.seats = 1);
    let tied = Question { decision: Decision::Tied, ..question("Chair", &[("Grace", 777), ("Alan", 777)]) };
    let minutes = minutes(Subject::Meeting(Meeting { votes: vec![vote], ..Meeting::default() }));
    let mut particulars = Particulars::default();
    particulars.held.push(HeldVote::new(0).announced(vec![board, tied]));
    let pdf = minutes.to_pdf_with(Language::ENGLISH, &particulars).unwrap();
    let text = pages_of("verdict", &pdf).concat();
    assert_has(&text, &["Elected: Ada and Zoe", "Nobody is elected.", "Only the outcome was announced.", "record is not public"]);
    assert!(text.find("record is not public").unwrap() < text.find("You can recount").unwrap(), "{text}");
    assert!(!text.contains("777") && !text.contains("tied"), "{text}");
}

#[test]
fn an_unpublished_result_cannot_be_recounted_yet() {
    let mut minutes = election(vec![motion()]);
    assert!(!read("published", &minutes, "en").concat().contains("not public"));
    let Subject::Election(election) = &mut minutes.subject else { unreachable!() };
    election.is_unpublished = true;
    let text = read("unpublished", &minutes, "en").concat();
    assert!(text.find("record is not public until").unwrap() < text.find("You can recount").unwrap(), "{text}");
}

#[test]
fn a_meeting_has_each_vote_with_those_who_were_there() {
    let vote = |title: &str, end| Vote {
        called: at(14, 19),
        closed: Some(at(14, 20)),
        present: Headcount { people: 40, votes: 55 },
        represented: Some(people(3)),
        entitled: Headcount { people: 43, votes: 58 },
        quorum: Quorum { needed: Headcount { people: 30, votes: 0 }, counted: people(43) },
        end,
        ..course::vote(title)
    };
    let names = vec![NamedBallot { name: "Ada".into(), label: "M-1".into(), is_by_proxy: true, choices: vec![String::new()] }];
    let votes = vec![
        vote("First try", End::Cancelled("Wrong wording".into())),
        Vote { follows: Some(0), ..vote("Amend the statutes", End::Counted { count: count(vec![motion()]), names }) },
    ];
    let meeting =
        Meeting { opened: Some(at(14, 18)), members: people(60), votes, not_called: vec!["Picnic".into()], ..Meeting::default() };
    let text = read("meeting", &minutes(Subject::Meeting(meeting)), "en").concat();
    assert_has(
        &text,
        &["these minutes are incomplete", "1. First try", "Reason: Wrong wording", "Follows vote 1", "19:05–20:05 CET"],
    );
    assert_has(&text, &["Present: 40 (votes: 55)", "Quorum: met", "Ada (by proxy) M-1 Abstained", "Not put to the vote", "Picnic"]);
    assert_has(&text, &[&format!("Result fingerprint: {REPORT}")]);
}

#[test]
fn a_majority_of_all_members_does_not_call_the_absent_entitled() {
    let mut dissolve = motion();
    dissolve.rule.majority = Some(Majority { fraction: (1, 2), is_inclusive: false, base: Base::Entitled, needed: Some(751) });
    let (minutes, mut particulars) = (election(vec![dissolve]), Particulars::default());
    assert_has(&read("of-the-roll", &minutes, "en").concat(), &["More than half of the votes of everyone entitled to vote"]);
    particulars.majorities_include_absent = true;
    let text = pages_of("of-all-members", &minutes.to_pdf_with(Language::ENGLISH, &particulars).unwrap()).concat();
    assert_has(&text, &["More than half of the votes of all members, present or not"]);
}

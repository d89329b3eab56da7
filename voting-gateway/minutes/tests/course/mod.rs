//! A meeting with an agenda, as a PDF and as a file to edit. Python's own readers of ZIP and XML check that file.

use std::process::Command;

use voting_minutes::proceedings::{
    Adjournment, Amendment, Attendance, Ballot, Declaration, Entry, Item, Note, Presence, Proceedings,
};
use voting_minutes::{End, Language, Meeting, Minutes, Particulars, Quorum, Subject, Vote};

use super::{assert_has, at, count, minutes, motion, pages_of, people};

fn item(title: &str) -> Entry {
    let mut item = Item::default();
    item.title = title.into();
    Entry::Item(item)
}

fn declared(outcome: &str) -> Declaration {
    let mut presence = Presence::default();
    presence.present = people(40);
    Declaration::new(outcome.into(), "The chair’s word.".into(), at(21, 20), presence)
}

/// A vote whose motion has failed.
pub(super) fn vote(title: &str) -> Vote {
    let mut question = motion();
    question.title = title.into();
    question.options[0].seats = 0;
    Vote {
        title: title.into(),
        is_secret: false,
        is_from_floor: false,
        follows: None,
        called: at(21, 19),
        closed: Some(at(21, 20)),
        present: people(40),
        represented: None,
        early: 0,
        entitled: people(40),
        quorum: Quorum::default(),
        end: End::Counted { count: count(vec![question]), names: Vec::new() },
    }
}

fn amended_motion() -> Vec<Entry> {
    let (mut amendment, mut on_amendment, mut tied) = (Amendment::default(), Ballot::default(), Ballot::default());
    (amendment.number, amendment.wording) = (1, "Dues rise by five euros.".into());
    amendment.changes = vec![("ten".into(), "five".into()), (String::new(), "euros".into()), ("soon".into(), String::new())];
    on_amendment.amendment = Some(1);
    let (mut casting, mut slip) = (declared("Carried on the chair’s casting vote."), declared("Rejected by mistake."));
    slip.retraction = Some((at(21, 20), "A slip".into()));
    casting.replaces = vec![slip];
    (tied.vote, tied.casting_votes) = (1, vec![(0, casting)]);
    vec![
        item("Dues"),
        Entry::OriginalWording("Dues rise by ten soon.".into()),
        Entry::Amendment(amendment),
        Entry::Ballot(on_amendment),
        Entry::AmendmentWithdrawn(2),
        Entry::AmendmentUndecided(3),
        Entry::FinalWording(None),
        Entry::SetAsideByAmendment(6),
        Entry::Ballot(tied),
    ]
}

/// It has every kind of entry. `remark` is the secretary's text on the report.
fn annual_meeting(remark: &str) -> (Minutes, Particulars) {
    let (mut few, mut note, mut mistaken) = (Presence::default(), Note::default(), declared("Rejected on a show of hands."));
    (few.present, few.quorum) = (people(9), Quorum { needed: people(50), counted: people(9) });
    let mut adjournment = Adjournment::new(at(14, 19), at(21, 18), few);
    (adjournment.resumed, adjournment.second_call) = (Some(at(21, 18)), Some(people(0)));
    (note.mover, note.seconder, note.text) = ("Una Pell".into(), "Ivo Marsh".into(), remark.into());
    mistaken.retraction = Some((at(21, 20), "Wrong button".into()));

    let mut proceedings = Proceedings::default();
    (proceedings.place, proceedings.announced) = ("Town Hall".into(), Some(at(14, 18)));
    (proceedings.secretary.chair, proceedings.secretary.secretary) = ("Jo Baker".into(), "Sam Okafor".into());
    proceedings.secretary.closing = "The chair thanked everybody.".into();
    proceedings.entries = vec![Entry::Adjournment(adjournment), item("Report"), Entry::Note(note), Entry::Decision(mistaken)];
    proceedings.entries.extend(amended_motion());
    proceedings.entries.extend([item("Boat"), Entry::SetAsideByDecision(2), Entry::NotPut]);
    (proceedings.not_reached, proceedings.waiting) = (vec!["Picnic".into()], vec!["Any other business".into()]);
    let mut particulars = Particulars::default();
    particulars.proceedings = proceedings;
    (minutes(Subject::Meeting(Meeting { votes: vec![vote("Five euros"), vote("Dues")], ..Meeting::default() })), particulars)
}

pub(super) fn pdf_text(name: &str, (minutes, particulars): &(Minutes, Particulars), language: Language) -> String {
    let pdf = minutes.to_pdf_with(language, particulars).expect("a PDF");
    pages_of(&format!("{name}-{}", language.tag()), &pdf).concat().split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Returns the file's language, and then a line with the style and the text of each paragraph.
pub(super) fn docx_text(docx: &[u8]) -> String {
    let file = tempfile::NamedTempFile::new().expect("a file");
    std::fs::write(&file, docx).expect("room for it");
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/course/read_docx.py");
    let output = Command::new("python3").args(["-X", "utf8", script]).arg(file.path()).output().expect("python3");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("UTF-8")
}

#[test]
fn a_meeting_has_its_items_in_order_and_names_below_the_lines_to_sign() {
    let text = pdf_text("agenda", &annual_meeting("It was noted."), Language::ENGLISH);
    let in_order = [
        "Place Town Hall Called for 14 March 2027, 18:05 CET",
        "passages that have a line in the margin",
        "Written by the secretary",
        "Chair: Jo Baker Secretary: Sam Okafor",
        "Present: 9 · Quorum: not met",
        "There was no quorum, and the meeting was adjourned.",
        "Any attendance is enough",
        "Moved by: Una Pell Seconded by: Ivo Marsh",
        "Reason: Wrong button",
        "What had been recorded: Rejected on a show of hands.",
        "Dues rise by ten soon.",
        "Replace “ten” with “five”.",
        "Vote 1: Amendment 1",
        "The amendment is rejected.",
        "The motion keeps its original wording.",
        "Early ballots set aside: 6.",
        "Vote 2",
        "Reason: A slip",
        "Carried on the chair’s casting vote.",
        "The chair’s word.",
        "Items not dealt with Picnic",
        "The chair thanked everybody.",
        "Place and date Chair Secretary Jo Baker Sam Okafor",
    ];
    let mut rest = text.as_str();
    for part in in_order {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("no `{part}` at its place in: {text}")).1;
    }
    assert!(!text.contains("The motion is rejected."), "{text}");

    let mut running = annual_meeting("");
    for entry in &mut running.1.proceedings.entries {
        match entry {
            Entry::Ballot(ballot) => ballot.awaits_casting_vote = ballot.amendment.is_some(),
            Entry::Item(item) => item.audience = Some("Youth".into()),
            _ => {}
        }
    }
    let text = pdf_text("tied", &running, Language::ENGLISH);
    assert_has(&text, &["The amendment awaits the chair’s casting vote.", "Only for “Youth”"]);
    assert!(!text.contains("The amendment is rejected."), "{text}");
}

#[test]
fn a_meeting_without_a_quorum_says_so_and_has_no_word_of_a_secretarys_text() {
    let (mut attendance, mut particulars) = (Attendance::default(), Particulars::default());
    (attendance.present, attendance.represented) = (people(9), Some(people(2)));
    attendance.missed_quorum = Some(Quorum { needed: people(50), counted: people(11) });
    particulars.proceedings.attendance = Some(attendance);
    let meeting = minutes(Subject::Meeting(Meeting { closed: Some(at(14, 19)), ..Meeting::default() }));
    let text = pdf_text("inquorate", &(meeting, particulars), Language::ENGLISH);
    assert_has(
        &text,
        &["never had a quorum", "Highest attendance Present: 9 · Represented by proxy: 2", "members: 11, needed: 50"],
    );
    assert!(!text.contains("margin"), "{text}");
}

#[test]
fn the_editable_file_has_headings_tables_and_any_text() {
    let (minutes, particulars) = annual_meeting("a < b && </w:t> ]]>\u{0}\u{b}\u{ffff}\r\n林美玲 and ليلى منصور");
    let docx = minutes.to_docx(Language::ENGLISH, &particulars).unwrap();
    assert!(docx == minutes.to_docx(Language::ENGLISH, &particulars).unwrap());
    let text = docx_text(&docx);
    assert_has(&text, &["Title: Minutes: Annual elections 2027\n", "heading 1: Dues\n", "heading 2: Vote 1: Amendment 1\n"]);
    assert_has(&text, &["Aside: a < b && </w:t> ]]>\u{fffd}\u{fffd}\u{fffd}\nAside: 林美玲 and ليلى منصور\n"]);
    assert_has(
        &text,
        &["Cell: For\nFigure: 1,021\n", "Note: Chair\nNote: Jo Baker\n", "footer: Minutes: Annual elections 2027Page 1 of 1"],
    );
}

#[test]
fn every_language_words_a_whole_meeting_and_is_set_in_the_editable_file() {
    let (minutes, particulars) = annual_meeting("It was noted.");
    for language in Language::all() {
        let text = docx_text(&minutes.to_docx(language, &particulars).unwrap());
        assert!(text.starts_with(&format!("{}\n", language.tag())) && !text.contains("minutes-"), "{text}");
        let in_favour = voting_wording::Language::find(language.tag()).unwrap().text("result-for");
        assert_has(&text, &[&format!("Cell: {in_favour}\n")]);
    }
}

//! Reading, writing and comparing, without a gateway. `voting-cli/tests/draft_files.rs` applies files.

use std::path::Path;

use proptest::prelude::*;
use serde_json::{Value, json};
use unicode_normalization::UnicodeNormalization as _;
use voting_api::full::{self, NewContest, NewElection};
use voting_api::{CorrectionModel, ProxyRulesModel, TranslatedContest, TranslationModel};
use voting_api::{LanguagesModel, NewAudience, NewSealing, NewTerms, NewTrustee, OptionModel, PresentationModel};
use voting_core::entry::Wording;

use super::changes::changes;
use super::describe::describe;
use super::read::keys_of;
use super::setup::{Fields, Setup};
use super::{DraftFile, DraftText, Fault, MAX_BYTES, corrections, refusal, snapshot, write};
use crate::json_body;

fn parse(text: &str) -> DraftFile {
    DraftFile::parse(Path::new("board"), text.as_bytes()).unwrap_or_else(|error| panic!("{error}"))
}

fn described(text: &str) -> Fields {
    describe(&parse(text).reading.setup)
}

fn setup_of(request: Value) -> Setup {
    Setup { request: serde_json::from_value(request).unwrap(), terms: NewTerms::default() }
}

/// A request in which no field has its default. No gateway would accept them all together.
fn everything() -> Value {
    let (hash, empty) = ("ab".repeat(32), json!({"name": "", "description": ""}));
    let contest = json!({
        "title": "Chair", "method": "score", "seats": 2, "min": 2, "max": 3, "allow_blank": false, "max_score": 7,
        "majority": "simple", "quorum_percent": 30, "ties": "lot", "order": "drawn",
        "unranked": "no-opinion", "earlier_stages": "ignore", "tie_order": ["Ada", "Bob"], "withdrawn": [0],
        "options": [{"name": "Ada", "description": "Rowing"}, {"name": "Bob", "description": ""}],
        "motion": true, "text": "One \"line\"\n\nAnother", "attachments": [{"name": "a.pdf", "sha256": hash, "bytes": 7}],
        "reopen": 1, "presentations": [{"option": 1, "photo": hash, "statement": hash}], "by_head": true, "nominated": true,
        "audience": {"name": "Youth", "groups": [{"column": "Section", "value": ""}, {"column": "a=b", "value": "c"}], "except": ["7"]},
        "rules": {
            "substitutes": 2, "limits": [{"label": "club house", "at_most": 1}], "candidates": [{"name": "Ada", "club house": "North"}],
        },
        "groups": [
            {"name": "Lay people", "groups": [{"column": "Order", "value": "Laity"}], "except": []},
            {"name": "Others", "groups": [], "except": ["7"]},
        ],
    });
    let motion = json!({
        "title": "Fee", "method": "plurality", "motion": true, "options": [], "quorum_percent": 40, "quorum_of": "weight",
        "required_majority": {"numerator": 3, "denominator": 4, "comparison": "more-than", "base": "entitled"},
    });
    let texts = json!({"title": "Présidence", "text": "Texte", "options": [empty, {"name": "Robert", "description": "Aviron"}]});
    let french = json!({"language": "fr", "title": "Conseil", "description": "Votez.", "contests": [texts]});
    json!({
        "title": "Board", "description": "Vote.", "start_date": "2040-05-01T08:00:00Z", "end_date": "2040-05-08T08:00:00.5Z",
        "contests": [contest, motion], "timing": "officer", "revote": "last-counts", "results": "public", "secrecy": "open",
        "sealing": {"threshold": 1, "min_ballots": 9, "trustees": [{"name": "Ann", "key": hash}, {"name": "Ben"}]},
        "paper": "first-wins", "proxies": {"most_held": 3, "most_percent": 10, "either": true}, "members_only": true,
        "partner": true, "striking": true, "languages": {"original": "en", "translations": [french]},
    })
}

/// If this fails after you have added a field to a request, add it to [`everything`].
#[test]
fn the_example_has_every_field_of_the_requests() {
    let all = everything();
    let (contest, translation) = (&all["contests"][0], &all["languages"]["translations"][0]);
    // The motion has the fields that the first question cannot have as well.
    let mut either = all["contests"][1].clone();
    either.as_object_mut().unwrap().extend(contest.as_object().unwrap().clone());
    let models = [
        (keys_of::<NewElection>(), &all, "candidates"),
        (keys_of::<NewContest>(), &either, ""),
        (keys_of::<OptionModel>(), &contest["options"][0], ""),
        (keys_of::<PresentationModel>(), &contest["presentations"][0], ""),
        (keys_of::<NewAudience>(), &contest["audience"], ""),
        (keys_of::<NewSealing>(), &all["sealing"], ""),
        (keys_of::<NewTrustee>(), &all["sealing"]["trustees"][0], ""),
        (keys_of::<ProxyRulesModel>(), &all["proxies"], ""),
        (keys_of::<LanguagesModel>(), &all["languages"], ""),
        (keys_of::<TranslationModel>(), translation, ""),
        (keys_of::<TranslatedContest>(), &translation["contests"][0], ""),
    ];
    for (keys, example, alternative) in models {
        assert!(!keys.is_empty());
        let missing: Vec<&str> = keys.into_iter().filter(|key| *key != alternative && example.get(*key).is_none()).collect();
        assert!(missing.is_empty(), "{missing:?}");
    }
    assert_eq!(keys_of::<NewTerms>(), ["short_ceremony", "key_of"]);
}

#[test]
fn every_field_is_written_and_read_back() {
    let fields = describe(&setup_of(everything()));
    for text in [write::toml(&fields), Value::Object(fields).to_string(), everything().to_string()] {
        assert_eq!(json_body(&parse(&text).reading.setup.request).unwrap(), everything(), "{text}");
    }
}

/// If this fails, an election does not show a field under the name that it is requested by. `Snapshot::of` must then fetch it.
#[test]
fn every_field_is_taken_from_the_election() {
    let (mut shown, mut wanted) = (json!(full::Election::default()), everything());
    for fetched_apart in ["contests", "sealing", "members_only", "partner"] {
        wanted.as_object_mut().unwrap().remove(fetched_apart);
    }
    shown.as_object_mut().unwrap().extend(wanted.as_object().unwrap().clone());
    let request = snapshot::request_of(&serde_json::from_value(shown).unwrap()).unwrap();
    assert_eq!(json_body(&request).unwrap(), wanted);
}

#[test]
fn a_file_has_no_defaults() {
    let usual = json!({
        "title": "Chair", "method": "plurality", "seats": 1, "min": 1, "max": 1, "allow_blank": true, "max_score": 0,
        "majority": "most-votes", "quorum_percent": 0, "quorum_of": "voters", "ties": "lot", "order": "listed", "withdrawn": [],
        "options": [{"name": "Ada"}, {"name": "Bob"}], "attachments": [], "presentations": [],
        "audience": {"name": "Section: Youth", "groups": [{"column": "Section", "value": "Youth"}]},
    });
    let motion = json!({"title": "Fee", "motion": true, "ties": "fail", "options": [{"name": "For"}, {"name": "Against"}]});
    let request = json!({
        "title": "Board", "start_date": "1970-01-01T00:00:00Z", "end_date": "9999-12-31T23:59:59.999Z", "timing": "officer",
        "revote": "first-counts", "results": "after-close", "secrecy": "sealed", "members_only": false, "contests": [usual, motion],
        "sealing": {"threshold": 1, "min_ballots": 1, "trustees": [{"name": "The voting server"}]},
    });
    let expected = "title = \"Board\"\nsecrecy = \"secret\"\n\n\
        [[contests]]\ntitle = \"Chair\"\noptions = [\"Ada\", \"Bob\"]\naudience.groups = [\"Section=Youth\"]\n\n\
        [[contests]]\ntitle = \"Fee\"\nmotion = true\n";
    assert_eq!(write::toml(&describe(&setup_of(request))), expected);
}

#[test]
fn short_forms_mean_the_same_as_long_ones() {
    let short = "title = 'Fee'\nproxies = 2\nend_date = 2040-05-01T18:00:00+02:00\nstart_date = '2040-04-01T08:00:00Z'\n\
        [[contests]]\nmotion = true\nmajority = '75%'\naudience.except = [1017]\ntext = '''\nOne\nTwo\n'''\n";
    let share = json!({"numerator": 3, "denominator": 4, "comparison": "at-least", "base": "cast"});
    let motion =
        json!({"title": "Fee", "motion": true, "required_majority": share, "audience": {"except": ["1017"]}, "text": "One\nTwo"});
    let long = json!({
        "title": "Fee", "proxies": {"most_held": 2}, "start_date": "2040-04-01T08:00:00Z", "end_date": "2040-05-01T16:00:00Z",
        "contests": [motion],
    });
    assert_eq!(described(short), describe(&setup_of(long)));
    assert_eq!(described("title = 'A'\ncandidates = ['B', 2]"), described("title = 'A'\n[[contests]]\noptions = ['B', '2']"));
    let fixed = parse("title = 'A'\ntiming = 'fixed'\ncandidates = ['B']").reading;
    assert_eq!(fixed.relative, [("start_date", "now".to_owned()), ("end_date", "+7d".to_owned())]);
}

#[test]
fn rules_are_described_as_a_draft_has_them() {
    let asked = |lines: &str| described(&format!("title = 'A'\n[[contests]]\n{lines}"));
    let people = "rules.candidates = [{ name = 'Ada', list = 'Red' }, { name = 'Bob', list = 'Blue' }]";
    let with_options = |lines: &str| asked(&format!("options = ['Ada', 'Bob']\n{lines}"));
    let turnout = "rules.conditions = [{ measure = 'turnout', needs = '30%' }]";
    let alike = [
        (with_options("rules = { method = 'schulze', seats = 2 }"), with_options("method = 'schulze'\nseats = 2")),
        (with_options("rules.method = 'ers97'"), with_options("method = 'wigm-stv'\nrules.method = 'ers97'")),
        (with_options("method = 'borda'\nquorum_percent = 30"), with_options(&format!("method = 'borda'\n{turnout}"))),
        (with_options("seats = 3\nrules.allows_vacancies = true"), with_options("seats = 3")),
        (
            asked(&format!("method = 'dhondt'\n{people}")),
            asked(&format!("options = ['Red', 'Blue']\nrules.method = 'dhondt'\n{people}")),
        ),
    ];
    for (one, other) in alike {
        assert_eq!((&one, &described(&write::toml(&one))), (&other, &other));
    }
    let cumulative = write::toml(&with_options("rules = { total_points = 9, points = 5 }"));
    assert!(cumulative.contains("max_score = 5\nrules.total_points = 9\n"), "{cumulative}");
}

#[test]
fn a_partner_is_one_line_and_one_change() {
    let with = |line: &str| described(&format!("title = 'A'\n{line}\ncandidates = ['B']"));
    let guarded = with("partner = true\nsecrecy = 'sealed'");
    assert!(write::toml(&guarded).starts_with("title = \"A\"\npartner = true\n\n"));
    let found: Vec<String> = changes(&with("partner = false"), &guarded).iter().map(ToString::to_string).collect();
    assert_eq!(found, ["partner: (default) → true"]);
}

#[test]
fn the_starter_is_valid_with_and_without_its_comments() {
    let starter = DraftText::starter();
    assert_eq!(described(starter.toml()), described(&starter.json().to_string()));
    let uncommented = ["description", "start_date", "end_date", "members_only"]
        .iter()
        .fold(starter.toml().to_owned(), |text, key| text.replace(&format!("# {key} ="), &format!("{key} =")));
    assert_eq!(parse(&uncommented).reading.relative.len(), 2);
}

#[test]
fn a_mistake_is_named_with_its_line_and_column() {
    let top = |rest: &str| format!("title = \"Board\"\n{rest}\ncandidates = [\"Ada\"]\n");
    let asked = |rest: &str| format!("title = \"Board\"\n[[contests]]\noptions = [\"Ada\", \"Bob\"]\n{rest}\n");
    let in_json = |rest: &str| format!("{{\"title\": \"é\",\n \"contests\": [{{\"motion\": true,\n {rest}}}]}}");
    let mistakes = [
        (asked("sets = 2"), "4:1", "did you mean `seats`?"),
        (asked("text_fil = \"a\""), "4:1", "did you mean `text_file`?"),
        (asked("candidates = []"), "4:1", "did you mean `options`?"),
        (asked("secrecy = \"open\""), "4:1", "move it to the top"),
        (asked("zzz = 1"), "4:1", "choose one of: allow_blank, "),
        (asked("seats = \"two\""), "4:9", "`seats` must be a whole number, not the text \"two\""),
        (asked("seats = \"2\""), "4:9", "leave out the quotation marks"),
        (asked("seats = 70000"), "4:9", "a smaller number"),
        (asked("method = \"aproval\""), "4:10", "did you mean \"approval\"?"),
        (asked("method = plurality"), "4:10", "needs quotation marks"),
        (asked("method = \"ranking\""), "4:10", "instant-runoff"),
        (asked("motion = yes"), "4:10", "write true or false"),
        (top("end_date = 2040-01-15"), "2:12", "needs the time of day"),
        (asked("majority = \"most\""), "4:12", "like \"3/4\""),
        (asked("reopen = \"Bobb\""), "4:10", "did you mean \"Bob\"?"),
        (asked("audience.groups = [\"Youth\"]"), "4:20", "COLUMN=VALUE"),
        (asked("groups = [\"Section=Youth\"]"), "4:10", "write `audience.groups`"),
        (asked("groups.Clergy = [\"Clergy\"]"), "4:17", "COLUMN=VALUE"),
        (asked("rules.substitutes = \"two\""), "4:21", "a whole number"),
        (asked("rules = 2"), "4:9", "or the name of a file"),
        (asked("translations.fr.title = \"Conseil\""), "4:14", "language = \"en\""),
        (asked("text = “Vote”"), "4:8", "curly quotation mark"),
        (asked("text = \"Vote”"), "4:13", "curly quotation mark"),
        (top("end_date = \"tomorrow\""), "2:12", "is not a time"),
        (top("partner = true\nshort_ceremony = true"), "2:11", "remove `short_ceremony`"),
        (top("proxies = 0"), "2:11", "1 to 1000"),
        (top("proxies = { most_held = 2, most_precent = 5 }"), "2:28", "did you mean `most_percent`?"),
        (top("sealing.trustees = [{ key = \"x\", name = \"Ann\" }]"), "2:29", ""),
        (top("title = \"Again\""), "2:1", "appears twice"),
        ("candidates = [\"Ada\", true]\ntitle = \"A\"".to_owned(), "1:22", "each item of `candidates` must be a text"),
        ("title = \"A\"\n[contests]\n".to_owned(), "2:1", "[[contests]]"),
        ("candidates = [\"Ada\"]".to_owned(), "1:1", "`title` is missing"),
        (in_json("\"é\": 1, \"ab\": 2"), "3:10", "there is no key `ab`"),
        (in_json("\"options\": [\"For\", 1.5]"), "3:21", "each item of `options`"),
        (in_json("\"seats\": 1,"), "3:13", "no comma before"),
        (in_json("“seats”: 1"), "3:2", "curly quotation mark"),
    ];
    for (text, place, words) in mistakes {
        let said = DraftFile::parse(Path::new("board"), text.as_bytes()).unwrap_err().to_string();
        assert!(said.starts_with(&format!("board:{place}: ")) && said.contains(words), "{said}");
        assert!(!["struct", "u16", "Model", "variant", "sequence"].iter().any(|word| said.contains(*word)), "{said}");
    }
    let said = DraftFile::parse(Path::new("board"), asked("seats = [2]").as_bytes()).unwrap_err().to_string();
    assert_eq!(said, "board:4:9: `seats` must be a whole number, not a list\n  4 | seats = [2]\n    |         ^^^");
}

#[test]
fn a_refused_field_is_found_where_the_file_has_it() {
    let photo = format!("{{ name = 'Bob', photo = '{}', translations.fr.name = 'Robert' }}", "ab".repeat(32));
    let file = parse(&format!("title = 'A'\nlanguage = 'en'\n[[contests]]\nmajority = '3/4'\noptions = [\n'Ada',\n{photo},\n]\n"));
    let short = parse("title = 'A'\ncandidates = [\n'Ada',\n'Bob']");
    let line = |file: &DraftFile, field: &str| file.source.place_of_field(field, &file.reading.setup.request).map(|at| at.line());
    for (field, expected) in [
        ("title", Some(1)),
        ("contests[0].seats", Some(3)),
        ("contests[0].required_majority", Some(4)),
        ("contests[0].options[0].name", Some(6)),
        ("contests[0].presentations[0].photo", Some(7)),
        ("translations.fr.contests[0].options[1].name", Some(7)),
        ("paper", None),
    ] {
        assert_eq!(line(&file, field), expected, "{field}");
    }
    assert_eq!((line(&short, "contests[0].options[1].name"), line(&short, "contests[0].options")), (Some(4), Some(2)));
}

#[test]
fn files_are_read_as_editors_save_them() {
    let text = "title = \"Vorstandswahl für Jürgen Müller\"\ncandidates = [\"Ada\", \"Bob\"]\n";
    let windows = text.replace('\n', "\r\n");
    let marked = format!("\u{feff}{windows}");
    let latin: Vec<u8> = windows.chars().map(|letter| u8::try_from(letter).unwrap()).collect();
    let little: Vec<u8> = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
    let big: Vec<u8> = marked.encode_utf16().flat_map(u16::to_be_bytes).collect();
    for (bytes, warnings) in [(marked.into_bytes(), 0), (little, 0), (big, 0), (latin, 1)] {
        let file = DraftFile::parse(Path::new("board.toml"), &bytes).unwrap();
        assert_eq!((describe(&file.reading.setup), file.warnings().len()), (described(text), warnings));
    }
}

#[test]
fn a_key_that_released_programs_passed_over_is_only_warned_of() {
    let file = parse(r#"{"title": "A", "candidates": ["B"], "timing": null, "proxies": {"most_held": 2, "note": "x"}}"#);
    assert!(file.warnings()[0].contains("there is no key `note`"));
}

#[test]
fn an_option_may_be_a_list_as_in_released_programs() {
    let with = |option: &str| described(&r#"{"title": "A", "contests": [{"options": [OPTION, "Bob"]}]}"#.replace("OPTION", option));
    assert_eq!(with(r#"["Ada", "Rowing"]"#), with(r#"{"name": "Ada", "description": "Rowing"}"#));
}

#[test]
fn size_and_depth_are_limited() {
    let refused = |bytes: &[u8]| DraftFile::parse(Path::new("board"), bytes).unwrap_err();
    assert!(matches!(refused(&b" ".repeat(MAX_BYTES + 1)).fault(), Fault::TooLarge { .. }));
    assert!(matches!(refused(b"%PDF-1.4").fault(), Fault::NotText { .. }));
    let nested = |depth: usize| "[".repeat(depth) + &"]".repeat(depth);
    for text in [format!("a = {}", nested(40)), format!("a = {}", nested(1_000)), format!("{{\"a\": {}}}", nested(1_000))] {
        assert!(refused(text.as_bytes()).to_string().contains("inside each other"));
    }
}

#[test]
fn changes_name_questions_and_options() {
    let before =
        "title = 'A'\n[[contests]]\ntitle = 'Chair'\noptions = ['Ada', 'Bob', 'Cyd']\n[[contests]]\ntitle = 'Fe'\nmotion = true";
    let after = "title = 'A'\nmembers_only = true\n[[contests]]\ntitle = 'Chair'\nseats = 2\n\
        options = ['Cyd', { name = 'Ada', description = 'Rowing' }, 'Dan']\n[[contests]]\ntitle = 'Fee'\nmotion = true";
    let lines: Vec<String> = changes(&described(before), &described(after)).iter().map(ToString::to_string).collect();
    let expected = [
        "Chair › options › Ada › description: (default) → \"Rowing\"",
        "Chair › options: removed \"Bob\"",
        "Chair › options: added \"Dan\"",
        "Chair › options: [\"Ada\",\"Bob\",\"Cyd\"] → [\"Cyd\",\"Ada\",\"Dan\"]",
        "Chair › seats: (default) → 2",
        "Fe › title: \"Fe\" → \"Fee\"",
        "members_only: (default) → true",
    ];
    assert_eq!(lines, expected);
}

#[test]
fn a_refusal_is_said_in_the_terms_of_the_file() {
    let said = |line: &str, field: &str, detail: &str| {
        refusal::reworded(detail, field, &parse(&format!("title = 'A'\ncandidates = ['B']\n{line}")).reading)
    };
    let order = "whatever the gateway says";
    assert_eq!(said("end_date = 2020-01-15T18:00:00Z", "end_date", order), "end_date 2020-01-15T18:00:00Z has passed");
    assert!(
        said("start_date = '+9d'", "end_date", order).ends_with("later than start_date; by default, it is seven days from now")
    );
    assert_eq!(said("end_date = '+9d'", "end_date", order), order);
    assert_eq!(said("", "contests[0].options", "contests[0] has two options"), "the question `A` has two options");
    assert_eq!(said("", "contests[0].text", "contests[0].text is too long"), "the question `A`: text is too long");
    assert_eq!(said("", "contests[1]", "contests[1] is unknown"), "contests[1] is unknown");
    let misfit = voting_core::election::Misfit::SeveralSeats.reason();
    let seats = |number: u16| {
        let file = format!("title = 'A'\n[[contests]]\noptions = ['B', 'C']\nmethod = 'instant-runoff'\nseats = {number}");
        refusal::reworded(misfit, "contests[0].seats", &parse(&file).reading)
    };
    assert!(seats(2).ends_with("method = \"scottish-stv\""));
    assert_eq!(seats(3), misfit);
}

#[test]
fn corrections_are_made_and_undone_in_every_place() {
    let file = |word: &str| {
        let own = "title = '@1'\ndescription = '@2'\n[[contests]]\ntitle = '@3'\ntext = '@4'\n\
            options = ['Ada', { name = '@5', description = '@6' }]\ntie_order = ['Ada', '@5']\n\
            rules.limits = [{ label = 'region', at_most = 1 }]\nrules.candidates = [{ name = '@5', region = 'North' }]";
        parse(&own.replace('@', word)).reading.setup
    };
    let (question, option) = (0, 1);
    let places = [
        Wording::Title,
        Wording::Description,
        Wording::Question { question },
        Wording::QuestionText { question },
        Wording::Option { question, option },
        Wording::OptionDescription { question, option },
    ];
    let correction = |(number, place): (u8, Wording)| {
        let mut made = CorrectionModel::new(place);
        made.corrected = format!("new{number}");
        made
    };
    let (all, mut setup) = ((1..).zip(places).map(correction).collect::<Vec<_>>(), file("old"));
    corrections::correct(&mut setup.request, &all);
    assert_eq!(describe(&setup), describe(&file("new")));
    corrections::undo(&mut setup.request, &file("old").request, &all);
    assert_eq!(describe(&setup), describe(&file("old")));
}

#[test]
fn texts_are_read_as_editors_save_them() {
    let typed = "title = 'Comite\u{301} '\r\ncandidates = [' Zoe\u{308}', 'Bob\u{a0}']\r\n";
    let utf_16: Vec<u8> = format!("\u{feff}{typed}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let windows_1252 = b"title = 'Comit\xe9 '\ncandidates = ['Zo\xeb', 'Bob ']\n".to_vec();
    for bytes in [typed.as_bytes().to_vec(), utf_16, windows_1252] {
        let file = DraftFile::parse(Path::new("board"), &bytes).unwrap();
        assert_eq!(describe(&file.reading.setup), described("title = 'Comité'\ncandidates = ['Zoë', 'Bob']"));
    }
}

#[test]
fn names_that_look_alike_and_unused_labels_get_a_warning() {
    let file = parse("title = 'A'\n[[contests]]\noptions = ['Dan', 'dan']\nrules.candidates = [{ name = 'Dan', phone = '555' }]");
    assert_eq!(
        file.warnings(),
        ["A: `Dan` and `dan` look alike, but are separate options", "A: no rule uses the label `phone`, so it is left out"]
    );
}

#[test]
fn seats_in_the_rules_are_not_overridden_in_silence() {
    let with_seats = |seats: u16| {
        parse(&format!("title = 'A'\n[[contests]]\noptions = ['Ada', 'Bob', 'Cyd']\nseats = {seats}\nrules.seats = 2"))
    };
    assert_eq!(with_seats(1).warnings(), ["A: the question has `seats = 1`, so `seats = 2` in its rules is ignored"]);
    assert!(with_seats(2).warnings().is_empty());
}

#[test]
fn a_share_is_spelt_as_on_the_command_line() {
    let text = |line: &str| format!("title = 'A'\n[[contests]]\noptions = ['Ada', 'Bob']\n{line}");
    for (typed, same) in [
        ("quorum_percent = '1/2'", "quorum_percent = 50"),
        ("quorum_percent = '50 %'", "quorum_percent = 50"),
        ("quorum_percent = 'two-thirds'", "rules.conditions = [{ measure = 'turnout', needs = '2/3' }]"),
        (
            "quorum_percent = 66.7\nquorum_of = 'weight'",
            "rules.conditions = [{ measure = 'turnout', needs = '66,7%', by = 'weight' }]",
        ),
        ("majority = 'more than two thirds'", "majority = '>2/3'"),
    ] {
        assert_eq!(described(&text(typed)), described(&text(same)), "{typed}");
    }
    let refusal = DraftFile::parse(Path::new("board"), text("quorum_percent = 0.5").as_bytes()).unwrap_err();
    assert!(refusal.to_string().contains("less than one percent"), "{refusal}");
    let proxies = |share: &str| described(&format!("proxies = {{ most_held = 2, most_percent = {share} }}\n{}", text("")));
    assert_eq!(proxies("'1/10'"), proxies("10"));
}

#[test]
fn an_unneeded_list_gets_a_warning() {
    let file = parse("title = 'A'\n[[contests]]\noptions = ['Ada', 'Bob']\nrules.candidates = [{ name = 'Ada', list = 'Red' }]");
    assert_eq!(file.warnings(), ["A: the seats do not go to lists, and no rule uses the label `list`, so it is left out"]);
}

/// Returns a JSON pointer to each table in a value.
fn tables_in(value: &Value, pointer: &str) -> Vec<String> {
    let mut found = Vec::new();
    if let Value::Object(fields) = value {
        found.push(pointer.to_owned());
        for (key, inner) in fields {
            found.extend(tables_in(inner, &format!("{pointer}/{key}")));
        }
    }
    for (at, inner) in value.as_array().into_iter().flatten().enumerate() {
        found.extend(tables_in(inner, &format!("{pointer}/{at}")));
    }
    found
}

/// It adds two keys, because the first one that is named must not hide the second.
#[test]
fn keys_added_at_any_depth_are_used_named_or_refused() {
    let keys = ["zzz", "zzzz"];
    for valid in [everything(), Value::Object(describe(&setup_of(everything())))] {
        for pointer in tables_in(&valid, "") {
            let mut changed = valid.clone();
            for key in keys {
                changed.pointer_mut(&pointer).unwrap()[key] = json!("x");
            }
            for text in [changed.to_string(), write::toml(changed.as_object().unwrap())] {
                let Ok(file) = DraftFile::parse(Path::new("board"), text.as_bytes()) else { continue };
                let request = json_body(&file.reading.setup.request).unwrap().to_string();
                let warnings = file.warnings().join("\n");
                for key in keys {
                    let is_used = request.contains(&format!("\"{key}\""));
                    assert!(is_used || warnings.contains(&format!("`{key}`")), "{key} in {pointer}: {warnings}");
                }
            }
        }
    }
}

/// Texts that are composed and trimmed, as a file's are once it is read.
fn words() -> impl Strategy<Value = String> {
    let awkward = prop::sample::select(vec!['"', '\'', '\\', '\n', '\r', ' ', '#', '=', ',', '}', '“', '\u{7f}', '\u{202e}']);
    prop::collection::vec(prop_oneof![awkward, any::<char>()], 1..12)
        .prop_map(|letters| letters.into_iter().collect::<String>().trim().nfc().collect::<String>())
        .prop_filter("a text must not be empty", |text| !text.is_empty())
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(64))]

    #[test]
    fn any_text_survives_a_file_and_is_found_in_it(title in words(), text in words(), names in prop::collection::vec(words(), 1..9)) {
        let options: Vec<Value> = names.iter().map(|name| json!({"name": name, "description": text})).collect();
        let contest = json!({"title": title, "method": "approval", "text": text, "options": options});
        let request = json!({"title": title, "description": text, "contests": [contest]});
        let written = write::toml(&describe(&setup_of(request.clone())));
        prop_assert_eq!(&json_body(&parse(&written).reading.setup.request).unwrap(), &request);

        let pretty = format!("{request:#}");
        let (_, root) = voting_ballot_files::internal::syntax::json::parse(&pretty).unwrap();
        for (at, name) in names.iter().enumerate() {
            let path = ["contests", "0", "options", at.to_string().as_str(), "name"].map(str::to_owned);
            let found: String = serde_json::from_str(&pretty[root.find(&path).1.value.clone()]).unwrap();
            prop_assert_eq!(&found, name);
        }
    }
}

//! Compares the English messages with the ids that the sources of the gateway and its crates name.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use voting_wording::Language;

/// The folder that has the gateway and all its crates.
const GATEWAY: &str = "../..";
/// The folder that has the core, the count and the readers of files.
const CORE: &str = "../../../voting-core";
const PREFIXES: [&str; 6] = ["format-", "language-", "mail-", "minutes-", "practice-", "result-"];
/// A source that has one of these asks for messages.
const CALLS: [&str; 6] = [".say(", ".text(", ".template(", "Draft::new(", "texts::draft(", "impl Words"];
/// The code joins the id of a section with each ending of its kind: a mail, a trustee's turn, or a trouble.
const SECTIONS: [&[&str]; 3] = [
    &["-text", "-subject", "-heading"],
    &["-purpose", "-subject", "-action", "-button"],
    &["-headline", "-problem", "-voters", "-action", "-over", "-outcome"],
];

fn files(folder: &Path, extension: &str) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("an entry").path());
    let found = paths.flat_map(|path| match path.file_name().and_then(|name| name.to_str()) {
        Some("tests" | "web" | "manual" | "target") => Vec::new(),
        _ if path.is_dir() => files(&path, extension),
        _ => Vec::from_iter(path.extension().is_some_and(|own| own == extension).then_some(path)),
    });
    found.collect()
}

fn read(file: PathBuf) -> String {
    fs::read_to_string(file).expect("a text")
}

/// Returns the string literals that look like an id, or like the beginning of one.
fn ids_in(source: &str) -> impl Iterator<Item = &str> {
    let is_id = |text: &&str| text.chars().all(|letter| letter.is_ascii_lowercase() || "0123456789-_{}".contains(letter));
    source.split('"').filter(is_id).filter(|text| PREFIXES.iter().any(|prefix| text.starts_with(prefix)))
}

fn english_ids() -> Vec<String> {
    let english: String = files(Path::new("locales/en"), "ftl").into_iter().map(read).collect();
    english.lines().filter_map(|line| Some(line.split_once(" =")?.0.to_owned())).collect()
}

/// Whether there is this message, all of this section, or a message for a pattern such as `format-month-{month}`.
fn exists(asked: &str, ids: &[String]) -> bool {
    let has = |ending: &&str| ids.contains(&format!("{asked}{ending}"));
    match asked.split_once('{') {
        Some((start, _)) => ids.iter().any(|id| id.starts_with(start)),
        None => has(&"") || SECTIONS.iter().any(|endings| endings.iter().all(has)),
    }
}

#[test]
fn the_code_asks_only_for_messages_that_exist() {
    let sources: Vec<_> = files(Path::new(GATEWAY), "rs").into_iter().map(read).collect();
    let worded = sources.iter().filter(|source| CALLS.iter().any(|call| source.contains(call)));
    let asked: Vec<_> = worded.flat_map(|source| ids_in(source)).collect();
    assert!(["mail-invitation", "minutes-title", "result-carried"].iter().all(|id| asked.contains(id)), "the search is blind");
    let ids = english_ids();
    let missing: Vec<_> = asked.into_iter().filter(|id| *id != "language-translated-by" && !exists(id, &ids)).collect();
    assert!(missing.is_empty(), "locales/en lacks {missing:?}");
}

/// Returns the id and the other string literals of each call that spells out its id, and its values if it has any.
fn calls_in(source: &str) -> Vec<(&str, Vec<&str>)> {
    let starts = [".say(", ".text("].into_iter().flat_map(|call| source.split(call).skip(1).map(move |rest| (call, rest)));
    let mut calls = Vec::new();
    for (call, rest) in starts {
        let Some((id, rest)) = rest.trim_start().strip_prefix('"').and_then(|rest| rest.split_once('"')) else { continue };
        let mut depth = 1;
        let end = rest.find(|letter: char| {
            depth += i32::from(letter == '(') - i32::from(letter == ')');
            depth == 0
        });
        // Without its end, the call has another within it.
        let Some(arguments) = end.map(|end| &rest[..end]) else { continue };
        if PREFIXES.iter().any(|prefix| id.starts_with(prefix)) && (call == ".text(" || arguments.contains("&[")) {
            calls.push((id, arguments.split('"').skip(1).step_by(2).collect()));
        }
    }
    calls
}

#[test]
fn every_language_words_every_mail_with_the_values_that_the_code_gives() {
    let (sources, ids): (Vec<_>, _) = (files(Path::new(GATEWAY), "rs").into_iter().map(read).collect(), english_ids());
    let calls: Vec<_> = sources.iter().flat_map(|source| calls_in(source)).collect();
    let mails: Vec<_> = ids.iter().filter_map(|id| id.strip_suffix("-heading")).filter(|id| id.starts_with("mail-")).collect();
    assert!(calls.len() > 50 && mails.contains(&"mail-proxy-moved"), "the search is blind");
    for language in Language::all() {
        for id in mails.iter().flat_map(|mail| SECTIONS[0].iter().map(move |ending| format!("{mail}{ending}"))) {
            assert_ne!(language.template(&id, &[]), id, "{language:?}");
        }
        for (id, names) in &calls {
            let values: Vec<_> = names.iter().map(|name| (*name, "1")).collect();
            assert_ne!(language.say(id, &values), *id, "{language:?}, with {names:?}");
        }
    }
}

/// Returns the gateway's sources by path, without their tests.
fn products() -> Vec<(String, String)> {
    let mut sources = Vec::new();
    for file in files(Path::new(GATEWAY), "rs") {
        let path = file.display().to_string();
        if !path.ends_with("tests.rs") && !path.contains("/testing/") {
            let source = read(file);
            sources.push((path, source.split("\nmod tests {").next().unwrap_or_default().to_owned()));
        }
    }
    sources
}

/// Many refusals are too rare for a test of their own.
#[test]
fn every_refusal_is_used_by_a_source_that_names_its_values() {
    let mut unused: Vec<_> = english_ids().into_iter().filter(|id| id.starts_with("refusal-")).collect();
    assert!(unused.len() > 100, "the search is blind");
    for (path, source) in products() {
        for id in source.split("\"refusal-").skip(1).filter_map(|rest| rest.split('"').next()) {
            let id = format!("refusal-{id}");
            assert!(Language::ENGLISH.has(&id), "{path} asks for {id}, which locales/en lacks");
            let text = Language::ENGLISH.template(&id, &[]);
            for name in text.split('{').skip(1).filter_map(|rest| rest.split('}').next()) {
                assert!(source.contains(&format!("(\"{name}\", ")), "{path} gives {id} no ${name}");
            }
            unused.retain(|other| *other != id);
        }
    }
    assert!(unused.is_empty(), "no source asks for {unused:?}");
}

#[test]
fn every_flaw_is_used_by_a_source_that_names_its_values() {
    let sources: Vec<_> = files(Path::new(CORE), "rs").into_iter().map(read).collect();
    let ids: Vec<_> = english_ids().into_iter().filter(|id| id.starts_with("flaw-") || id.starts_with("terms-")).collect();
    assert!(ids.len() > 100, "the search is blind");
    for id in ids {
        let call = format!("message!(\"{id}\")");
        let users: Vec<_> = sources.iter().filter(|source| source.contains(&call)).collect();
        assert!(!users.is_empty(), "no source asks for {id}");
        let text = Language::ENGLISH.template(&id, &[]);
        for name in text.split('{').skip(1).filter_map(|rest| rest.split('}').next()) {
            assert!(users.iter().all(|source| source.contains(&format!("(\"{name}\", "))), "a source gives {id} no ${name}");
        }
    }
}

/// `DefinitionError::message_id` finds the id by the text.
#[test]
fn no_two_reasons_against_terms_are_alike() {
    let mut texts = BTreeSet::new();
    for id in english_ids().iter().filter(|id| id.starts_with("terms-")) {
        assert!(texts.insert(Language::ENGLISH.text(id)), "{id} has the text of another");
    }
}

/// A reason that German lacks would appear in English, and nothing else would fail.
#[test]
fn every_reason_translates_a_code_or_is_asked_for_with_its_values() {
    let german: String = files(Path::new("locales/de"), "ftl").into_iter().map(read).collect();
    let mut unused: Vec<_> = german.lines().filter_map(|line| Some(line.strip_prefix("reason-")?.split_once(" =")?.0)).collect();
    assert!(unused.len() > 20, "the search is blind");
    let codes = read(Path::new(GATEWAY).join("api/src/codes.rs"));
    unused.retain(|code| !codes.contains(&format!(" = \"{code}\", ")));
    for (path, source) in products() {
        for name in source.split("\"reason-").skip(1).filter_map(|rest| rest.split('"').next()).filter(|name| *name != "{code}") {
            let id = format!("reason-{name}");
            assert!(Language::GERMAN.has(&id), "{path} asks for {id}, which locales/de lacks");
            let text = Language::GERMAN.template(&id, &[]);
            for value in text.split('{').skip(1).filter_map(|rest| rest.split('}').next()) {
                assert!(source.contains(&format!("(\"{value}\", ")), "{path} gives {id} no ${value}");
            }
            unused.retain(|other| *other != name);
        }
    }
    assert!(unused.is_empty(), "no source asks for the reasons {unused:?}");
}

#[test]
fn no_source_takes_an_explanation_apart() {
    let texts = ["detail", "detail()", "reason", "message()", "error.to_string()"];
    let searches = ["contains(", "starts_with(", "ends_with(", "strip_prefix(", "strip_suffix(", "split_once("];
    let excused = [
        // The web framework and mail servers give nothing but text.
        "problem/response.rs",
        "live/connection.rs",
        "mail/src/smtp.rs",
        // Ledgers have `ELECTED_ELSEWHERE` in the reason of a withdrawal.
        "review/withdrawals.rs",
        "current_charter.rs",
    ];
    for (path, source) in products() {
        if excused.iter().any(|file| path.ends_with(file)) {
            continue;
        }
        for call in texts.iter().flat_map(|text| searches.map(|search| format!("{text}.{search}"))) {
            assert!(!source.contains(&call), "{path} has `{call}`: act on the error's code, variant or field instead");
        }
    }
}

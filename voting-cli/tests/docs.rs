//! Runs every `$` line of the documents' `console` blocks in a shell, against a real network, and compares the output.
//!
//! Hashes, keys, times, ledger positions and request ids differ between runs, so only their form is compared. `…` stands for the
//! rest of a line or, on a line of its own, for any number of lines.

mod command_line;

use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use crate::support::network::Network;
use crate::support::pebble::Pebble;
use crate::support::{Person, nobody};

/// Set this variable to update the documents instead of checking them.
pub(crate) const REGENERATE: &str = "REGENERATE_DOCS";
/// The address that documents use.
const DOCUMENTED: &str = "localhost:8000";
/// Ends the output of a command; followed by its exit status.
const END: &str = "\u{1}end of command\u{1}";

#[test]
fn the_lines_of_the_api_document_work() {
    check_document("docs/embedding/api.md");
}

#[test]
fn the_lines_of_the_readme_work() {
    check_document("voting-cli/README.md");
}

#[test]
fn the_first_vote_of_the_front_page_works() {
    check_document("README.md");
}

#[test]
fn the_lines_of_the_auditors_guide_work() {
    let network = Network::start();
    let mut machine = Machine::using(&network);
    machine.words.push(("https://vote.example.org", network.url.clone()));
    machine.words.push(("DIGEST", network.genesis.clone()));
    machine.prelude = include_str!("docs/audited.sh");
    check_on(&machine, "docs/guides/auditor.md");
}

#[test]
fn the_tutorial_sets_up_a_server_and_rehearses_its_loss() {
    let (root, pebble) = (tempfile::tempdir().unwrap(), Pebble::up());
    let within = |name: &str| root.path().canonicalize().unwrap().join(name).display().to_string();
    let variables: Vec<_> = pebble.environment().iter().map(|(name, value)| format!("{name}='{value}'")).collect();
    let words = vec![
        ("--domain vote.example.org", pebble.options()),
        ("https://vote.example.org", pebble.public_url()),
        ("/srv/voting", within("voting")),
        ("/mnt/nas/voting", within("copy")),
        ("AUTHORITY_VARIABLES", variables.join(" ")),
    ];
    let (tutorial, machine) =
        ("docs/start/club-server.md", Machine { url: pebble.public_url(), words, prelude: include_str!("docs/server.sh") });
    // Any other spelling of the name would stay as it is, and lead out of this machine.
    for Example { command, .. } in parse(&read(tutorial)) {
        let command = machine.localize(&command);
        assert!(!command.contains("vote.example.org") && command.contains("--domain") == command.contains("--acme-directory"));
    }
    check_on(&machine, tutorial);
    assert_eq!(pebble.accounts_and_orders(), (1, 1), "the rehearsal orders no certificate");
}

#[test]
fn the_minutes_name_only_options_that_exist() {
    let help = Person::at(&nobody()).line("verify --help").exits(0).stdout;
    for language in ["de", "en", "es", "fr"] {
        let texts =
            read(&format!("voting-gateway/locales/{language}/minutes.ftl")) + &read("voting-gateway/minutes/src/wording/votes.rs");
        let options: Vec<_> = texts.split([' ', ',', '"']).filter(|word| word.starts_with("--")).collect();
        assert!(!options.is_empty() && options.iter().all(|option| help.contains(option)), "{language}: {options:?}");
    }
}

/// Where a document's commands run.
struct Machine {
    url: String,
    /// What the document says, and what stands for it here.
    words: Vec<(&'static str, String)>,
    /// Shell code for what the document assumes, or has its reader do by hand.
    prelude: &'static str,
}

impl Machine {
    fn using(network: &Network) -> Self {
        let address = network.url.strip_prefix("http://").unwrap();
        Self { url: network.url.clone(), words: vec![(DOCUMENTED, address.to_owned())], prelude: "" }
    }

    fn localize(&self, text: &str) -> String {
        self.words.iter().fold(text.to_owned(), |text, (documented, local)| text.replace(documented, local))
    }

    /// Later words win, so a whole URL is recognised before the address in it.
    fn as_documented(&self, text: &str) -> String {
        self.words.iter().rev().fold(text.to_owned(), |text, (documented, local)| text.replace(local, documented))
    }
}

/// One command, with the document lines that contain it and its output.
#[derive(Debug, PartialEq)]
struct Example {
    line: usize,
    command: String,
    output: Vec<String>,
}

fn path_of(document: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(document)
}

fn read(document: &str) -> String {
    std::fs::read_to_string(path_of(document)).unwrap()
}

fn check_document(document: &str) {
    let network = Network::start();
    check_on(&Machine::using(&network), document);
}

fn check_on(machine: &Machine, document: &str) {
    let (typed, home) = (parse(&read(document)), tempfile::tempdir().unwrap());
    compare(document, &typed, &run(&typed, machine, home.path()));
}

/// Compares what a document's commands have printed with what it says, or writes that down.
fn compare(document: &str, typed: &[Example], actual: &[Vec<String>]) {
    assert!(!typed.is_empty(), "{document} has console blocks");
    let pairs = || typed.iter().zip(actual);
    if std::env::var_os(REGENERATE).is_some() {
        let kept = pairs().map(|(typed, actual)| if fits(&typed.output, actual) { &typed.output } else { actual }).cloned();
        std::fs::write(path_of(document), rewrite(&read(document), typed, &kept.collect::<Vec<_>>())).unwrap();
        return;
    }
    for (Example { line, command, output }, actual) in pairs() {
        assert!(fits(output, actual), "{document}:{line}: `{command}` prints {actual:#?}; {REGENERATE}=1 writes that down");
    }
}

/// Whether a command's output is the documented one. No `…` hides a failure.
fn fits(documented: &[String], actual: &[String]) -> bool {
    match (documented, actual) {
        ([], []) => true,
        ([gap, rest @ ..], _) if gap == "…" => {
            fits(rest, actual) || matches!(actual, [line, later @ ..] if !line.starts_with("[exit ") && fits(documented, later))
        }
        ([first, rest @ ..], [line, later @ ..]) => {
            let (first, line) = (shape(first), shape(line));
            first.strip_suffix('…').map_or(first == line, |start| line.starts_with(start)) && fits(rest, later)
        }
        _ => false,
    }
}

/// Parses a document's commands and their expected output.
fn parse(text: &str) -> Vec<Example> {
    let (mut typed, mut inside) = (Vec::<Example>::new(), false);
    for (at, line) in text.lines().enumerate() {
        match (inside, line.strip_prefix("$ "), typed.last_mut()) {
            (false, ..) => inside = line == "```console",
            (true, ..) if line == "```" => inside = false,
            (true, Some(command), _) => typed.push(Example { line: at + 1, command: command.to_owned(), output: Vec::new() }),
            (true, None, Some(last)) => last.output.push(line.to_owned()),
            (true, None, None) => panic!("line {}: output without a command", at + 1),
        }
    }
    typed
}

/// Runs all commands in one shell, and returns their outputs without trailing blank lines.
fn run(typed: &[Example], machine: &Machine, home: &Path) -> Vec<Vec<String>> {
    let binary = assert_cmd::cargo::cargo_bin!("voting");
    let path = format!("{}:{}", binary.parent().unwrap().display(), std::env::var("PATH").unwrap());
    let mut script = machine.localize(machine.prelude);
    for Example { command, .. } in typed {
        script.push_str(&format!("{}\nprintf '%s%s\\n' '{END}' $?\n", machine.localize(command)));
    }
    let mut shell = Command::new("bash");
    shell.env_clear().env("PATH", path).env("HOME", home).env("VOTING_URL", &machine.url).current_dir(home);
    let file = home.join("script");
    std::fs::write(&file, &script).unwrap();
    let output = shell.arg("-c").arg(format!("exec 2>&1; . {}", file.display())).stdin(Stdio::null()).output().unwrap();
    let output = machine.as_documented(&String::from_utf8(output.stdout).unwrap());

    let (mut outputs, mut lines) = (Vec::new(), Vec::new());
    for line in output.lines() {
        let Some((last, status)) = line.split_once(END) else {
            lines.push(line.to_owned());
            continue;
        };
        lines.extend((!last.is_empty()).then(|| last.to_owned()));
        lines.extend((status != "0").then(|| format!("[exit {status}]")));
        while lines.last().is_some_and(|line| line.trim().is_empty()) {
            lines.pop();
        }
        outputs.push(std::mem::take(&mut lines));
    }
    assert_eq!(outputs.len(), typed.len(), "the shell ended early: {output}");
    outputs
}

/// Returns the document with the actual outputs.
fn rewrite(text: &str, typed: &[Example], actual: &[Vec<String>]) -> String {
    let mut lines: Vec<String> = text.lines().map(str::to_owned).collect();
    for (typed, actual) in typed.iter().zip(actual).rev() {
        let old = typed.line..typed.line + typed.output.len();
        lines.splice(old, actual.iter().cloned());
    }
    lines.join("\n") + "\n"
}

/// Replaces the values that vary between runs with placeholders.
fn shape(line: &str) -> String {
    let is_word = |c: char| c.is_ascii_alphanumeric() || "+/=-.:_".contains(c);
    let (mut shape, mut rest, mut before) = (String::new(), line, "");
    while let Some(start) = rest.find(|c: char| c.is_ascii_alphanumeric()) {
        let (gap, after) = rest.split_at(start);
        let word = &after[..after.find(|c| !is_word(c)).unwrap_or(after.len())];
        shape.push_str(gap);
        shape.push_str(kind(before, word));
        rest = &after[word.len()..];
        before = word;
    }
    shape.push_str(rest);
    shape.replace("<authority>, <authority>, <authority>, <authority>", "<authority>, <authority>, <authority>")
}

fn kind<'a>(before: &str, word: &'a str) -> &'a str {
    let all = |allowed: &dyn Fn(char) -> bool| word.chars().all(allowed);
    let place = ["height", "block", "index", "entry", "position", "bytes"].contains(&before);
    if word.len() >= 16 && all(&|c| c.is_ascii_hexdigit()) {
        "<hash>"
    } else if word.len() >= 20 && word.ends_with('Z') && all(&|c| c.is_ascii_digit() || "-:.TZ".contains(c)) {
        "<time>"
    } else if word.len() == 39 && all(&|c| c.is_ascii_digit() || c.is_ascii_uppercase() || c == '-') {
        "<code>"
    } else if word.len() >= 40 && all(&|c| c.is_ascii_alphanumeric() || "+/=".contains(c)) {
        "<base64>"
    } else if word.starts_with("authority-") {
        "<authority>" // which of them made the quorum
    } else if place && all(&|c| c.is_ascii_digit() || c == '.') {
        "<place>"
    } else {
        word
    }
}

#[test]
fn shapes_keep_what_does_not_differ() {
    let receipt = r#"{"hash":"00112233445566778899","height":17,"votes":3,"at":"2026-11-23T17:40:42.815Z"}"#;
    assert_eq!(shape(receipt), r#"{"hash":"<hash>","height":<place>,"votes":3,"at":"<time>"}"#);
    assert_eq!(shape("[\"ballot\",\"70CX-ADJN-3ZWF-6FXY-ADQQ-3VWT-7DP6-J45S\"] 201"), "[\"ballot\",\"<code>\"] 201");
}

#[test]
fn a_document_is_commands_and_what_they_print() {
    let text = "a\n```console\n$ one\nx\ny\n$ two\n```\n$ no\n```sh\n$ no\n```\n";
    let typed = parse(text);
    assert_eq!(typed.iter().map(|typed| (typed.line, typed.command.as_str())).collect::<Vec<_>>(), [(3, "one"), (6, "two")]);
    let anew = rewrite(text, &typed, &[vec!["z".to_owned()], vec!["w".to_owned()]]);
    assert_eq!(anew, "a\n```console\n$ one\nz\n$ two\nw\n```\n$ no\n```sh\n$ no\n```\n");
}

#[test]
fn an_ellipsis_stands_for_anything_but_a_failure() {
    let lines = |text: &str| text.lines().map(str::to_owned).collect::<Vec<_>>();
    assert!(fits(&lines("a…\n…\nd"), &lines("abc\nb\nc\nd")) && fits(&lines("…"), &[]));
    for (documented, actual) in [("a\n…", "b\nc"), ("…\nd", "d\ne"), ("…", "a\n[exit 1]"), ("a…", "ba"), ("a", "a\nb")] {
        assert!(!fits(&lines(documented), &lines(actual)), "{documented:?} and {actual:?}");
    }
}

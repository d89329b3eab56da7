//! Every command and option of the released versions is still accepted.

use std::collections::HashSet;
use std::sync::Mutex;
use std::thread;

use crate::support::{Person, nobody};

/// Each line is a command, optionally with one option.
const RELEASED: [(&str, &str); 4] = [
    ("1", include_str!("../../tests/released/1/commands.txt")),
    ("ef10e48b", include_str!("../../tests/released/ef10e48b/commands.txt")),
    ("2bb13a85", include_str!("../../tests/released/2bb13a85/commands.txt")),
    ("ffadef18", include_str!("../../tests/released/ffadef18/commands.txt")),
];
const AT_ONCE: usize = 8;

#[test]
fn commands_and_options_of_released_versions_are_still_taken() {
    let mut tried = HashSet::new();
    for (version, commands) in RELEASED {
        let untried: Vec<_> = commands.lines().filter(|line| tried.insert(*line)).collect();
        let (gone, lines) = (Mutex::new(Vec::new()), Mutex::new(untried.into_iter()));
        let next = || lines.lock().unwrap().next();
        thread::scope(|scope| {
            for _ in 0..AT_ONCE {
                scope.spawn(|| {
                    let person = Person::at(&nobody());
                    while let Some(line) = next() {
                        let words: Vec<&str> = line.split(' ').chain(["--help"]).collect();
                        let ended = person.run(&words);
                        // Only unknown names are failures. An option may report a missing value, or consume the next argument.
                        if ["unexpected argument", "unrecognized subcommand"].iter().any(|refusal| ended.stderr.contains(refusal)) {
                            gone.lock().unwrap().push(line);
                        }
                    }
                });
            }
        });
        let gone = gone.into_inner().unwrap();
        assert!(gone.is_empty(), "scripts for version {version} miss:\n{}", gone.join("\n"));
    }
    let ended = Person::at(&nobody()).run(&["elections", "create", "--colour", "--help"]);
    assert!(ended.stderr.contains("unexpected argument"), "what is gone would be noticed: {ended:?}");
}

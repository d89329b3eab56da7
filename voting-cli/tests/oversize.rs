//! Files that are too large or too deep are refused by a program that has only 256 MB.

use std::fs::File;
use std::process::Command;

use crate::support::{Person, nobody};

/// Limits the data, not the address space, of which every thread reserves much that it never uses.
const UNDER_THE_CAP: &str = r#"ulimit -d 250000 && exec "$0" "$@""#;

/// Dotted keys are the TOML that takes most memory for its size.
fn dotted(lines: usize) -> String {
    let dots = ".a".repeat(60);
    let lines: Vec<String> = (0..lines).map(|number| format!("k{number}{dots}=1")).collect();
    lines.join("\n")
}

#[test]
fn oversize_files_are_refused_under_a_cap_of_256_mb() {
    let person = Person::at(&nobody());
    person.write("ballots.csv", "vote\nAda\nBob\nAda\n");
    person.write("dotted.toml", dotted(7_800));
    person.write("small.toml", dotted(1_000));
    person.write("deep.json", format!("{{\"a\":{}", "[".repeat(500_000)));
    person.write("deep.toml", format!("a = {}", "[".repeat(100_000)));
    person.write("long.csv", format!("name,a\n{}", "x,y\n".repeat(1_000_000)));
    // It is sparse, and takes no room on the disk.
    File::create(person.path("huge")).unwrap().set_len(1 << 30).unwrap();

    for (line, said) in [
        ("rules check dotted.toml", "more keys, values and lines"),
        ("rules check deep.json", "more keys, values and lines"),
        ("rules check huge", "at most 1 MiB"),
        ("elections apply dotted.toml", "more keys, values and lines"),
        ("elections apply deep.json", "more keys, values and lines"),
        ("elections apply huge", "larger than the limit"),
        ("count ballots.csv --labels long.csv", "already has a row"),
        ("count ballots.csv --labels huge", "at most 4 MiB"),
        ("node --config small.toml", "unknown field"),
        ("node --config deep.toml", "deep.toml"),
        ("node --config dotted.toml", "at most 128 KiB"),
        ("node --config huge", "at most 128 KiB"),
    ] {
        let mut command = Command::new("/bin/sh");
        command.args(["-c", UNDER_THE_CAP]).arg(person.command().get_program()).args(line.split(' '));
        command.env_clear().env("VOTING_STATE_DIR", person.state_dir()).env("VOTING_URL", nobody());
        // Each thread's stack counts as data, so their number must not depend on the machine.
        command.env("TOKIO_WORKER_THREADS", "2").env("RAYON_NUM_THREADS", "2");
        let ended = command.current_dir(person.path("")).output().unwrap();
        let stderr = String::from_utf8_lossy(&ended.stderr);
        assert!(ended.status.code() == Some(2) && stderr.contains(said), "{line}: {}: {stderr}", ended.status);
    }
}

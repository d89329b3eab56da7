//! Runs the program in a pseudo-terminal.

use std::path::Path;
use std::process::Command;

use serde_json::json;

use super::{Ended, Person};

/// Runs a command, and types each answer when its prompt appears. All terminal output is returned in `stdout`.
pub(crate) fn typed(person: &Person, args: &[&str], answers: &[(&str, &str)]) -> Ended {
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/support/terminal.py");
    let mut python = Command::new("python3");
    python.arg("-B").arg(script).arg(person.state_dir()).args([&person.url, &json!(answers).to_string()]);
    python.arg("/usr/bin/env").args(person.env.iter().map(|(name, value)| format!("{name}={value}")));
    let output = python.arg(assert_cmd::cargo::cargo_bin!("voting")).args(args).output();
    Ended::of(output.expect("python3 cannot be run; install it with: apt-get install -y python3"))
}

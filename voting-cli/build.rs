//! Embeds the commit in release builds, for `voting --version` and `/version`.

use std::path::Path;
use std::process::Command;

fn main() {
    println!("cargo:rerun-if-changed=build.rs");
    // Debug builds omit it, because every commit would trigger a rebuild.
    let commit = (std::env::var("PROFILE").as_deref() == Ok("release")).then(|| of_package().or_else(of_checkout)).flatten();
    let version = env!("CARGO_PKG_VERSION");
    let shown = commit.as_ref().map_or_else(|| version.to_owned(), |commit| format!("{version} ({commit})"));
    println!("cargo:rustc-env=VOTING_VERSION={shown}");
    println!("cargo:rustc-env=VOTING_COMMIT={}", commit.unwrap_or_default());
}

/// Reads the commit that `cargo package` records.
fn of_package() -> Option<String> {
    let info = std::fs::read_to_string(".cargo_vcs_info.json").ok()?;
    let digits = info.split_once("\"sha1\": \"")?.1.split('"').next()?;
    Some(digits.chars().take(12).collect())
}

fn of_checkout() -> Option<String> {
    let git = |args: &[&str]| {
        let output = Command::new("git").args(args).output().ok()?;
        output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
    };
    let log = git(&["rev-parse", "--git-path", "logs/HEAD"])?;
    if Path::new(&log).exists() {
        println!("cargo:rerun-if-changed={log}");
    }
    git(&["rev-parse", "--short=12", "HEAD"])
}

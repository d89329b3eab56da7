//! Embeds the commit in release builds, for `voting --version` and `/version`, and makes other builds start faster.

use std::path::Path;
use std::process::Command;

fn main() {
    println!("cargo:rerun-if-changed=build.rs");
    let is = |variable: &str, value: &str| std::env::var(variable).as_deref() == Ok(value);
    let is_release = is("PROFILE", "release");
    // The tests start the program thousands of times. At a fixed address, it need not relocate half a million pointers each time.
    if !is_release && is("CARGO_CFG_TARGET_OS", "linux") && is("CARGO_CFG_TARGET_ENV", "gnu") {
        println!("cargo:rustc-link-arg-bins=-no-pie");
    }
    // Debug builds omit the commit, because every commit would trigger a rebuild.
    let commit = is_release.then(|| of_package().or_else(of_checkout)).flatten();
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

//! `voting export`: an election as one file that anyone can verify.

mod ballots;

use std::io::Write as _;
use std::path::{Path, PathBuf};

use clap::ValueEnum;
use data_encoding::HEXLOWER;
use serde_json::json;
use sha2::{Digest as _, Sha256};
use voting_core::ElectionId;

use super::Context;
use crate::client::Client;
use crate::exit::{CliError, Result};
use crate::naming::resolve;
use crate::output::fields;
use crate::state;

/// Save an election as a bundle: every act, certification and ballot, with the authorities' signatures.
///
/// The file appears only when it is complete. Check it with `voting verify`, which needs no server.
///
/// With --format blt or csv the file contains only the ballots, for `voting count` and other programs. They come from the bundle,
/// which is verified first. This does not work for sealed elections, whose ballots nobody can read.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting export \"Board 2026\" -o board.bundle
  voting export 3f9a -o board.bundle && voting verify board.bundle
  voting export \"Board 2026\" --format blt -o board.blt && voting count board.blt --method scottish-stv")]
pub(crate) struct Args {
    /// The election: its title, its id, or a prefix of either
    election: String,
    /// The file to write
    #[arg(long, short = 'o', value_name = "BUNDLE")]
    out: PathBuf,
    /// The format of the file
    #[arg(long, value_enum, value_name = "FORMAT", default_value_t)]
    format: Contents,
    /// The question to export, by number or title, if the election has several
    #[arg(long, value_name = "QUESTION")]
    question: Option<String>,
    /// Extend the bundle of a finished election to the newest block, instead of ending it soon after the result
    #[arg(long)]
    to_newest_block: bool,
    /// Overwrite an existing file
    #[arg(long)]
    force: bool,
}

/// The format of an export.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, ValueEnum)]
enum Contents {
    /// Everything needed to verify the election
    #[default]
    Bundle,
    /// The ballots, as BLT: marks and rankings
    Blt,
    /// The ballots, as a table with a column per option
    Csv,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let path = &args.out;
    if path.exists() && !args.force {
        return Err(state::exists(path));
    }
    let client = context.client()?;
    let id = resolve(&client, &args.election).await?;
    if args.format != Contents::Bundle {
        return ballots::save(&args, &client, id, context).await;
    }
    let (length, hash) = if args.to_newest_block {
        fetch(&client, &format!("/elections/{id}/bundle"), path, context).await?
    } else {
        download(&client, id, path, context).await?
    };
    context.out.answer(&json!({ "election": id, "file": path, "bytes": length, "sha256": hash }), || {
        let rows = [("file", path.display().to_string()), ("bytes", length.to_string()), ("sha256", hash.clone())];
        format!("{}Check it with: voting verify {}\n", fields(&rows), path.display())
    })
}

/// Downloads an election's bundle atomically. Returns its length in bytes and its SHA-256.
pub(super) async fn download(client: &Client, id: ElectionId, path: &Path, context: &Context) -> Result<(u64, String)> {
    fetch(client, &format!("/elections/{id}/bundle?short=true"), path, context).await
}

async fn fetch(client: &Client, from: &str, path: &Path, context: &Context) -> Result<(u64, String)> {
    let mut response = client.download(from).await?;
    let parent = path.parent().filter(|parent| !parent.as_os_str().is_empty()).unwrap_or(Path::new("."));
    let cannot = |error: std::io::Error| state::cannot("write", path, &error);
    let mut file = tempfile::NamedTempFile::new_in(parent).map_err(cannot)?;
    let bar = context.out.progress(response.content_length().unwrap_or(0), "{bytes} received, {bytes_per_sec}");
    let (mut hasher, mut length) = (Sha256::new(), 0u64);
    loop {
        let piece = response.chunk().await.map_err(|error| {
            CliError::new(
                crate::exit::Exit::Unreachable,
                format!("the download broke off after {length} bytes: {error}"),
                "run the command again; nothing was written",
            )
        })?;
        let Some(piece) = piece else { break };
        file.write_all(&piece).map_err(cannot)?;
        hasher.update(&piece);
        length += piece.len() as u64;
        bar.set_position(length);
    }
    bar.finish_and_clear();
    file.as_file().sync_all().map_err(cannot)?;
    share(&file).map_err(cannot)?;
    file.persist(path).map_err(|error| cannot(error.error))?;
    Ok((length, HEXLOWER.encode(&hasher.finalize())))
}

/// Makes a temporary file, which starts out private, readable by everyone.
#[cfg(unix)]
pub(super) fn share(file: &tempfile::NamedTempFile) -> std::io::Result<()> {
    use std::os::unix::fs::PermissionsExt as _;
    file.as_file().set_permissions(std::fs::Permissions::from_mode(0o644))
}

#[cfg(not(unix))]
pub(super) fn share(_: &tempfile::NamedTempFile) -> std::io::Result<()> {
    Ok(())
}

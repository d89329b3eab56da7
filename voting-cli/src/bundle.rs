//! Downloads and verifies bundles.

use std::fs::File;
use std::io::{BufReader, Write as _};
use std::path::Path;
use std::sync::Arc;

use data_encoding::HEXLOWER;
use rayon::iter::{IntoParallelIterator as _, ParallelIterator as _};
use sha2::{Digest as _, Sha256};
use voting_cluster::scratch::ScratchFile;
use voting_core::ElectionId;
use voting_core::seams::Scratch;
use voting_core::state::ElectionState;
use voting_core::verify::{Options, Progress, Report, verify_election};

use crate::client::Client;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::files::make_readable;
use crate::keys::random_seed;
use crate::state;

/// A large buffer suits bundles, which are read once, sequentially.
pub(crate) const BUFFER_BYTES: usize = 1 << 20;

/// Verifies a bundle on all cores. Also returns the replayed election if all checks pass.
pub(crate) fn verify(path: &Path, options: Options, context: &Context) -> Result<(Report, Option<Arc<ElectionState>>)> {
    let scratch: Arc<dyn Scratch> = Arc::new(ScratchFile::default());
    let options = Options { randomness: Some(*random_seed()?), scratch: Some(scratch), ..options };
    let file = File::open(path).map_err(|error| state::io_error("read", path, &error))?;
    let length = file.metadata().map_or(0, |metadata| metadata.len());
    let bar = context.out.progress(length, "verifying {bar:40} {percent:>3} %  {msg}");
    let mut show = |progress: Progress| {
        bar.set_position(progress.bytes);
        bar.set_message(format!("{} blocks, {} entries", progress.blocks, progress.entries));
    };
    let all_cores = |jobs: usize, job: &(dyn Fn(usize) + Sync)| (0..jobs).into_par_iter().for_each(job);
    let verified = verify_election(BufReader::with_capacity(BUFFER_BYTES, file), &options, &all_cores, &mut show);
    bar.finish_and_clear();
    Ok(verified)
}

/// Downloads an election's bundle atomically. Returns its length in bytes and its SHA-256.
pub(crate) async fn download(client: &Client, id: ElectionId, path: &Path, context: &Context) -> Result<(u64, String)> {
    download_from(client, &format!("/elections/{id}/bundle?short=true"), path, context).await
}

/// Like [`download`], from any path of the API.
pub(crate) async fn download_from(client: &Client, from: &str, path: &Path, context: &Context) -> Result<(u64, String)> {
    let mut response = client.download(from).await?;

    let cannot = |error: std::io::Error| state::io_error("write", path, &error);
    let mut file = tempfile::NamedTempFile::new_in(state::parent(path)).map_err(cannot)?;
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
    make_readable(&file).map_err(cannot)?;
    file.persist(path).map_err(|error| cannot(error.error))?;
    Ok((length, HEXLOWER.encode(&hasher.finalize())))
}

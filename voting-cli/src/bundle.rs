//! Downloads and verifies bundles, with a progress bar.

use std::fs::File;
use std::io::Write as _;
use std::path::Path;
use std::sync::Arc;

use data_encoding::HEXLOWER;
use sha2::{Digest as _, Sha256};
use voting_client::Download;
use voting_client::audit::{self, Extent, Replay};
use voting_cluster::scratch::ScratchFile;
use voting_core::ElectionId;
use voting_core::seams::Scratch;
use voting_core::verify::{Options, Progress};

use crate::client::Client;
use crate::context::Context;
use crate::exit::Result;
use crate::files::make_readable;
use crate::state;

/// Verifies a bundle on all cores.
pub(crate) fn verify(path: &Path, options: Options, context: &Context) -> Result<Replay> {
    let scratch: Arc<dyn Scratch> = Arc::new(ScratchFile::default());
    let options = Options { scratch: Some(scratch), ..options };
    let file = File::open(path).map_err(|error| state::io_error("read", path, &error))?;
    let length = file.metadata().map_or(0, |metadata| metadata.len());
    let bar = context.out.progress(length, "verifying {bar:40} {percent:>3} %  {msg}");
    let verified = audit::replay(file, options, |progress: Progress| {
        bar.set_position(progress.bytes);
        bar.set_message(format!("{} blocks, {} entries", progress.blocks, progress.entries));
    });
    bar.finish_and_clear();
    Ok(verified?)
}

/// Downloads an election's bundle atomically. Returns its length in bytes and its SHA-256.
pub(crate) async fn download(
    client: &Client,
    id: ElectionId,
    extent: Extent,
    path: &Path,
    context: &Context,
) -> Result<(u64, String)> {
    save(client.export(id, extent).await?, path, context).await
}

/// Like [`download`], for a bundle that has begun to arrive.
pub(crate) async fn save(mut download: Download, path: &Path, context: &Context) -> Result<(u64, String)> {
    let cannot = |error: std::io::Error| state::io_error("write", path, &error);
    let mut file = tempfile::NamedTempFile::new_in(state::parent(path)).map_err(cannot)?;
    let bar = context.out.progress(download.length().unwrap_or(0), "{bytes} received, {bytes_per_sec}");
    let mut hasher = Sha256::new();
    while let Some(piece) = download.chunk().await? {
        file.write_all(&piece).map_err(cannot)?;
        hasher.update(&piece);
        bar.set_position(download.received());
    }
    bar.finish_and_clear();
    file.as_file().sync_all().map_err(cannot)?;
    make_readable(&file).map_err(cannot)?;
    file.persist(path).map_err(|error| cannot(error.error))?;
    Ok((download.received(), HEXLOWER.encode(&hasher.finalize())))
}

//! Moves a server to another machine, without losing anything.
//!
//! ```text
//!  leave:   mark the data folder ─▶ the server stops, and no longer starts ─▶ folder and settings into one encrypted file ─▶ read it back
//!  arrive:  that file ─▶ the data folder, as it was
//! ```
//!
//! Unlike a recovery, a move takes the files themselves, after their last write. So it needs no continuous copy, the ledger records
//! no restore, and sessions, tokens and mailings go on.

mod parcel;

use std::fs::{self, File};
use std::io::{self, BufReader, BufWriter, Read as _, Write as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use thiserror::Error;
use tokio::time::{Instant, sleep};
use voting_cluster::clock::SystemClock;
use voting_cluster::deploy::PortableSettings;
use voting_cluster::private;
use voting_cluster::store::RedbStore;
use voting_core::seams::{Store as _, StoreError};

#[cfg(feature = "testing")]
pub use self::parcel::fuzz;
use self::parcel::{CHUNK_BYTES, Frame, Packer, Unpacker};
use super::copy::{RecoveryKey, home};
use super::{BackupError, IDENTITY_FILE, STORE_FILE, blocking};
use crate::durable::sync_folder;

/// While this file is in a data folder, no server runs on it.
const MOVED_FILE: &str = "moved";
/// Longer than a server takes to finish its requests and its copy.
const STOP_TIMEOUT: Duration = Duration::from_secs(60);
const LOOK_EVERY: Duration = Duration::from_millis(100);
/// A data folder has two levels. A link in it may lead in a circle.
const MAX_DEPTH: usize = 8;

/// Why a server could not be moved.
#[derive(Debug, Error)]
#[non_exhaustive]
pub enum MoveError {
    /// A file cannot be read or written.
    #[error(transparent)]
    Server(#[from] BackupError),
    /// The folder has no server that has ever run.
    #[error("{} holds no server", path.display())]
    NoServer {
        /// The data folder.
        path: PathBuf,
    },
    /// The server has not stopped, or has started again.
    #[error("the server is still using its data folder")]
    StillRunning,
    /// The file is something else.
    #[error("this file was not written by `voting move out`")]
    NotAMove,
    /// The file was encrypted with another key.
    #[error("this recovery key does not open the file")]
    OtherKey,
    /// The file is not as it was written.
    #[error("the file is damaged or incomplete")]
    Damaged,
    /// Arriving would overwrite a server.
    #[error("{} is not empty", path.display())]
    Occupied {
        /// The data folder.
        path: PathBuf,
    },
}

/// What a server needs on its new machine, besides its data folder.
#[derive(Debug)]
#[non_exhaustive]
pub struct Arrival {
    /// Its settings.
    pub settings: PortableSettings,
    /// The folder of its continuous copy, unless it has none or uses a bucket.
    pub copy_folder: Option<String>,
}

/// Whether the server with the data folder `data` has been moved away.
#[must_use]
pub fn has_left(data: &Path) -> bool {
    data.join(MOVED_FILE).exists()
}

/// Stops the server with the data folder `data` for good, and writes all of it to the new file `to`.
///
/// # Errors
/// [`MoveError`]. If [`has_left`] holds afterwards, the server stays off until the move is repeated or [cancelled](cancel).
pub async fn leave(data: &Path, settings: PortableSettings, key: &RecoveryKey, to: &Path) -> Result<(), MoveError> {
    if !data.join(IDENTITY_FILE).exists() || !data.join(STORE_FILE).exists() {
        return Err(MoveError::NoServer { path: data.to_owned() });
    }
    if to.exists() {
        return Err(BackupError::Exists { path: to.to_owned() }.into());
    }
    // First, so that a wrong path stops no server.
    let beside = std::path::absolute(to).map_err(BackupError::file(to))?.with_file_name("");
    let draft = tempfile::NamedTempFile::new_in(beside).map_err(BackupError::file(to))?;
    let marker = data.join(MOVED_FILE);
    private::write(&marker, &[]).and_then(|()| sync_folder(data)).map_err(BackupError::file(&marker))?;
    wait_until_stopped(data).await?;
    let (folder, key, file) = (data.to_owned(), key.clone(), to.to_owned());
    blocking(to, move || Ok(pack(&folder, settings, &key, draft, &file))).await?
}

/// Lets a server run on its old machine again. Returns whether it had left.
///
/// # Errors
/// [`BackupError::File`].
pub fn cancel(data: &Path) -> Result<bool, BackupError> {
    let marker = data.join(MOVED_FILE);
    match fs::remove_file(&marker) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(false),
        removed => removed.map(|()| true).map_err(BackupError::file(&marker)),
    }
}

/// Unpacks a server into the data folder `data`, which appears only when it is complete. Blocks until it is done.
///
/// # Errors
/// [`MoveError`].
pub fn arrive(file: &Path, key: &RecoveryKey, data: &Path) -> Result<Arrival, MoveError> {
    if fs::read_dir(data).is_ok_and(|mut entries| entries.next().is_some()) {
        return Err(MoveError::Occupied { path: data.to_owned() });
    }
    let beside = data.with_file_name("");
    let staging = tempfile::Builder::new().prefix(".voting-move-").tempdir_in(&beside).map_err(BackupError::file(&beside))?;
    let folder = staging.path().join("data");
    private::create_folder(&folder).map_err(BackupError::file(&folder))?;
    let (mut frames, mut settings, mut folders) = (open(file, key)?, None, vec![folder.clone()]);
    let mut current: Option<File> = None;
    loop {
        let frame = frames.read()?;
        let written = match (&frame, &mut current) {
            (Frame::Bytes(bytes), Some(file)) => file.write_all(bytes),
            (Frame::Bytes(_), None) => return Err(MoveError::Damaged),
            _ => current.take().map_or(Ok(()), |file| file.sync_all()),
        };
        written.map_err(BackupError::file(data))?;
        match frame {
            Frame::Settings(found) => settings = Some(found),
            Frame::Folder(path) => {
                let path = path.within(&folder)?;
                private::create_folder(&path).map_err(BackupError::file(data))?;
                folders.push(path);
            }
            Frame::File(path) => current = Some(private::create_file(&path.within(&folder)?).map_err(BackupError::file(data))?),
            Frame::Bytes(_) => {}
            Frame::End => break,
        }
    }
    let settings = settings.ok_or(MoveError::Damaged)?;
    home::note_stop(&folder)?;
    let placed = folders.iter().try_for_each(|folder| sync_folder(folder)).and_then(|()| fs::rename(&folder, data));
    placed.and_then(|()| sync_folder(&beside)).map_err(BackupError::file(data))?;
    Ok(Arrival { settings, copy_folder: home::folder_of_copy(data) })
}

fn open(file: &Path, key: &RecoveryKey) -> Result<Unpacker<BufReader<File>>, MoveError> {
    Unpacker::new(BufReader::new(File::open(file).map_err(BackupError::file(file))?), key, file)
}

/// A server closes its store last.
async fn wait_until_stopped(data: &Path) -> Result<(), MoveError> {
    let deadline = Instant::now() + STOP_TIMEOUT;
    loop {
        match RedbStore::open(data.join(STORE_FILE), Arc::new(SystemClock::new())) {
            Ok(store) => return Ok(store.close().await.map_err(BackupError::Store)?),
            Err(StoreError::Unavailable(_)) if Instant::now() < deadline => sleep(LOOK_EVERY).await,
            Err(StoreError::Unavailable(_)) => return Err(MoveError::StillRunning),
            Err(error) => return Err(BackupError::Store(error).into()),
        }
    }
}

/// A folder or a file below the data folder.
#[derive(PartialEq, Eq)]
struct Entry {
    names: Vec<String>,
    /// The length and the last change of a file.
    file: Option<(u64, Option<SystemTime>)>,
}

fn survey(folder: &Path, above: &[String], except: &Path) -> io::Result<Vec<Entry>> {
    if above.len() > MAX_DEPTH {
        return Err(io::Error::other("its folders are nested too deeply"));
    }
    let mut names: Vec<_> = fs::read_dir(folder)?.map(|entry| Ok(entry?.file_name())).collect::<io::Result<_>>()?;
    names.sort();
    let mut entries = Vec::new();
    for name in names.iter().filter(|name| *name != MOVED_FILE && Some(name.as_os_str()) != except.file_name()) {
        let (path, text) = (folder.join(name), name.to_str().ok_or_else(|| io::Error::other("a file's name is not Unicode"))?);
        let (found, names) = (fs::metadata(&path)?, [above, &[text.to_owned()]].concat());
        if found.is_dir() {
            let within = survey(&path, &names, except)?;
            entries.extend(std::iter::once(Entry { names, file: None }).chain(within));
        } else if found.is_file() {
            entries.push(Entry { names, file: Some((found.len(), found.modified().ok())) });
        }
    }
    Ok(entries)
}

fn pack(
    data: &Path,
    settings: PortableSettings,
    key: &RecoveryKey,
    draft: tempfile::NamedTempFile,
    to: &Path,
) -> Result<(), MoveError> {
    let look = || survey(data, &[], draft.path()).map_err(BackupError::file(data));
    let entries = look()?;
    let mut packer = Packer::new(BufWriter::new(draft.as_file()), key).map_err(BackupError::file(to))?;
    let mut put = |frame: Frame| packer.write(&frame).map_err(BackupError::file(to));
    put(Frame::Settings(settings))?;
    for Entry { names, file } in &entries {
        put(if file.is_some() { Frame::File } else { Frame::Folder }(names.clone().into()))?;
        let path = data.join(names.iter().collect::<PathBuf>());
        let Some(mut source) = file.map(|_| File::open(&path)).transpose().map_err(BackupError::file(&path))? else { continue };
        loop {
            let mut chunk = Vec::new();
            if (&mut source).take(CHUNK_BYTES as u64).read_to_end(&mut chunk).map_err(BackupError::file(&path))? == 0 {
                break;
            }
            put(Frame::Bytes(chunk))?;
        }
    }
    packer.finish().and_then(|()| draft.as_file().sync_all()).map_err(BackupError::file(to))?;
    // A program from before there were moves pays no attention to the mark.
    if look()? != entries {
        return Err(MoveError::StillRunning);
    }
    let mut frames = open(draft.path(), key)?;
    while frames.read()? != Frame::End {}
    Ok(draft.persist_noclobber(to).map(drop).map_err(|refused| BackupError::file(to)(refused.error))?)
}

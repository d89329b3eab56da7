//! Takes a backup from a server that is running, and so has its files locked.
//!
//! The server listens on `DATA/backup.sock`, and sends a backup to whoever connects. Only those who may read the data folder can
//! connect, so there is no password to keep, and no route that could hand the accounts to the network.

use std::fs::{self, File};
use std::io::{self, ErrorKind};
use std::os::fd::AsRawFd as _;
use std::os::unix::fs::PermissionsExt as _;
use std::os::unix::net::{SocketAddr, UnixListener, UnixStream};
use std::path::{Path, PathBuf};
use std::time::Duration;

use tokio::sync::watch;
use tracing::warn;
use voting_cluster::shutdown;

use super::file::{self, Writer};
use super::{BackupError, ServerSummary, Source, blocking, verify_server};

const SOCKET_FILE: &str = "backup.sock";
/// How long either side waits for the other. A reader that hangs must not hold the store's snapshot for ever.
const PATIENCE: Duration = Duration::from_secs(120);
/// The pause after a connection could not be accepted, as when the process has too many open files.
const ACCEPT_PAUSE: Duration = Duration::from_secs(1);

/// Hands out backups of a running server, one at a time.
#[derive(Debug)]
pub struct Socket {
    listener: tokio::net::UnixListener,
    path: PathBuf,
}

impl Socket {
    /// Listens in the data folder of the server that this process runs.
    ///
    /// # Errors
    /// [`BackupError::File`].
    pub fn listen(data: &Path) -> Result<Self, BackupError> {
        let path = data.join(SOCKET_FILE);
        let _ = fs::remove_file(&path); // left by a crash; if it stays, binding fails
        let listener = at_socket(data, UnixListener::bind_addr).and_then(|listener| {
            fs::set_permissions(&path, fs::Permissions::from_mode(0o600))?;
            listener.set_nonblocking(true)?;
            tokio::net::UnixListener::from_std(listener)
        });
        Ok(Self { listener: listener.map_err(BackupError::file(&path))?, path })
    }

    /// Answers until `stop` becomes true.
    pub async fn run(self, source: Source, mut stop: watch::Receiver<bool>) {
        let answer = async {
            loop {
                if let Err(error) = self.answer(&source).await {
                    warn!(%error, "a backup that was asked for could not be sent");
                    tokio::time::sleep(ACCEPT_PAUSE).await;
                }
            }
        };
        tokio::select! {
            () = answer => {}
            () = shutdown::requested(&mut stop) => {}
        }
    }

    async fn answer(&self, source: &Source) -> Result<(), BackupError> {
        let stream = self.listener.accept().await.and_then(|(stream, _)| {
            let stream = stream.into_std()?;
            stream.set_nonblocking(false)?;
            stream.set_write_timeout(Some(PATIENCE))?;
            Ok(stream)
        });
        let stream = stream.map_err(BackupError::file(&self.path))?;
        let writer = source.moment().await?.write_to(stream, &self.path).await?;
        blocking(&self.path, move || writer.end().map(drop)).await
    }
}

impl Drop for Socket {
    fn drop(&mut self) {
        let _ = fs::remove_file(&self.path); // the next start removes it otherwise
    }
}

/// Asks the server that runs on `data` for a backup, verifies it, and writes it as [`Moment::write`](super::Moment::write) does.
/// Returns `None` if no server listens there. Blocks until it is done.
///
/// # Errors
/// [`BackupError::Exists`], [`BackupError::File`], or [`BackupError::BrokenOff`].
pub fn fetch(data: &Path, to: &Path, replace: bool) -> Result<Option<ServerSummary>, BackupError> {
    let path = data.join(SOCKET_FILE);
    let mut stream = match at_socket(data, UnixStream::connect_addr) {
        Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::ConnectionRefused) => return Ok(None),
        connected => connected.map_err(BackupError::file(&path))?,
    };
    stream.set_read_timeout(Some(PATIENCE)).map_err(BackupError::file(&path))?;
    let mut received = Writer::new_file(to)?;
    io::copy(&mut stream, &mut received).map_err(BackupError::file(to))?;
    let summary = verify_server(received.path()).map_err(|error| match error {
        BackupError::Truncated { .. } => BackupError::BrokenOff,
        error => error,
    })?;
    file::persist(received, to, replace)?;
    Ok(Some(summary))
}

/// Calls `open` with the socket's address.
fn at_socket<T>(data: &Path, open: impl FnOnce(&SocketAddr) -> io::Result<T>) -> io::Result<T> {
    if let Ok(address) = SocketAddr::from_pathname(data.join(SOCKET_FILE)) {
        return open(&address);
    }
    // An address has about 100 bytes. Linux offers a short path to any open folder.
    let folder = File::open(data)?;
    open(&SocketAddr::from_pathname(format!("/proc/self/fd/{}/{SOCKET_FILE}", folder.as_raw_fd()))?)
}

//! Takes a backup from a server that is running, and so has its files locked.
//!
//! The server listens on `DATA/backup.sock`, and sends a backup to whoever connects. Only those who may read the data folder can
//! connect, so there is no password to keep, and no route that could hand the accounts to the network.
//!
//! If the backup fails, the server ends with a zero byte, which no backup contains, and the cause as JSON. No line break follows, so
//! older programs see a backup that was cut off.

use std::fs::{self, File};
use std::io::{self, BufRead as _, BufReader, ErrorKind, Read, Write};
use std::os::fd::AsRawFd as _;
use std::os::unix::fs::PermissionsExt as _;
use std::os::unix::net::{SocketAddr, UnixListener, UnixStream};
use std::path::{Path, PathBuf};
use std::time::Duration;

use serde::{Deserialize, Serialize};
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
/// Comes before a [`Failure`].
const FAILURE_MARK: u8 = 0;
/// The most that is read at a time, and the longest [`Failure`].
const CHUNK_BYTES: u64 = 64 * 1024;

/// Why the server could not finish a backup.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum Failure {
    Record(String),
    Other(String),
}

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
        let Err(error) = self.send(source, &stream).await else { return Ok(()) };
        blocking(&self.path, move || {
            let _ = send_failure(stream, &error); // the other side may be gone
            Err(error)
        })
        .await
    }

    async fn send(&self, source: &Source, stream: &UnixStream) -> Result<(), BackupError> {
        let stream = stream.try_clone().map_err(BackupError::file(&self.path))?;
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
/// [`BackupError::Exists`], [`BackupError::File`], [`BackupError::Record`], [`BackupError::Server`] or [`BackupError::BrokenOff`].
pub fn fetch(data: &Path, to: &Path, replace: bool) -> Result<Option<ServerSummary>, BackupError> {
    let path = data.join(SOCKET_FILE);
    let stream = match at_socket(data, UnixStream::connect_addr) {
        Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::ConnectionRefused) => return Ok(None),
        connected => connected.map_err(BackupError::file(&path))?,
    };
    stream.set_read_timeout(Some(PATIENCE)).map_err(BackupError::file(&path))?;
    let mut received = Writer::new_file(to)?;
    receive(stream, &mut received, to)?;
    let summary = verify_server(received.path()).map_err(|error| match error {
        BackupError::Truncated { .. } => BackupError::BrokenOff,
        error => error,
    })?;
    file::persist(received, to, replace)?;
    Ok(Some(summary))
}

fn send_failure(mut stream: impl Write, error: &BackupError) -> io::Result<()> {
    let failure = match error {
        BackupError::Record { reason } => Failure::Record(reason.clone()),
        error => Failure::Other(error.to_string()),
    };
    stream.write_all(&[FAILURE_MARK])?;
    stream.write_all(&serde_json::to_vec(&failure)?)
}

/// Copies the server's answer to `output`. Errors name it as `to`.
fn receive(stream: impl Read, mut output: impl Write, to: &Path) -> Result<(), BackupError> {
    let mut stream = BufReader::new(stream);
    let mut chunk = Vec::new();
    loop {
        chunk.clear();
        // A connection that breaks or falls silent is no fault of the file.
        stream.by_ref().take(CHUNK_BYTES).read_until(FAILURE_MARK, &mut chunk).map_err(|_| BackupError::BrokenOff)?;
        match chunk.last() {
            None => return Ok(()),
            Some(&FAILURE_MARK) => break,
            Some(_) => output.write_all(&chunk).map_err(BackupError::file(to))?,
        }
    }
    Err(match serde_json::from_reader(stream.take(CHUNK_BYTES)) {
        Ok(Failure::Record(reason)) => BackupError::Record { reason },
        Ok(Failure::Other(reason)) => BackupError::Server { reason },
        Err(_) => BackupError::BrokenOff,
    })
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

#[cfg(test)]
mod tests {
    use voting_core::seams::LedgerError;

    use super::*;

    #[test]
    fn the_cause_arrives_however_much_was_sent_before_it() {
        let cause = BackupError::Ledger(LedgerError::Damaged("block 7\nis missing".to_owned()));
        for length in [0, 1, CHUNK_BYTES - 1, CHUNK_BYTES, 3 * CHUNK_BYTES + 5] {
            let mut sent = vec![b'x'; length as usize];
            send_failure(&mut sent, &cause).unwrap();
            assert!(!sent.contains(&b'\n'), "older programs would take it for a damaged line");
            let received = receive(sent.as_slice(), io::sink(), Path::new("a.backup"));
            assert!(matches!(&received, Err(BackupError::Server { reason }) if *reason == cause.to_string()), "{received:?}");
        }
    }

    #[test]
    fn a_silent_server_is_told_from_a_full_disk() {
        let to = Path::new("a.backup");
        let (stream, _server) = UnixStream::pair().unwrap();
        stream.set_read_timeout(Some(Duration::from_millis(1))).unwrap();
        assert!(matches!(receive(stream, io::sink(), to), Err(BackupError::BrokenOff)));
        let mut disk = [0u8; 2];
        assert!(matches!(receive(b"a backup".as_slice(), disk.as_mut_slice(), to), Err(BackupError::File { .. })));
    }
}

//! A copy in a folder, such as a mounted share or a second disk.
//!
//! If a share is not mounted, its folder is missing or empty, and a copy that quietly went to this machine's own disk would protect
//! nothing. So the folder itself is never created, and the server's own folder in it only for a new copy.

use std::fs::{self, File};
use std::io::{self, ErrorKind, Read as _, Write as _};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};

use async_trait::async_trait;
use tempfile::NamedTempFile;
use voting_cluster::private;

use super::{Creation, Place, PlaceError};
use crate::durable::sync_folder;

pub(super) struct Folder {
    root: String,
    /// This server's folder within the root.
    own: PathBuf,
    has_written: AtomicBool,
}

impl Folder {
    pub(super) fn new(root: &str, own: &str) -> Self {
        Self { root: root.to_owned(), own: Path::new(root).join(own), has_written: AtomicBool::new(false) }
    }

    /// Runs disk I/O in this server's folder on a blocking thread.
    async fn run<T: Send + 'static>(&self, work: impl FnOnce(&Path) -> io::Result<T> + Send + 'static) -> Result<T, PlaceError> {
        let (root, own) = (PathBuf::from(&self.root), self.own.clone());
        let done = tokio::task::spawn_blocking(move || match fs::metadata(root) {
            Err(error) if error.kind() == ErrorKind::NotFound => Err(io::Error::other("this folder does not exist")),
            found => found.and_then(|_| work(&own)),
        });
        let done = done.await.unwrap_or_else(|error| Err(io::Error::other(error)));
        done.map_err(|error| PlaceError { place: self.root.clone(), reason: error.to_string() })
    }
}

fn unless_missing<T>(result: io::Result<T>) -> io::Result<Option<T>> {
    match result {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        result => result.map(Some),
    }
}

/// Writes an object under a temporary name.
fn draft(own: &Path, bytes: &[u8], may_begin: bool) -> io::Result<NamedTempFile> {
    if !own.is_dir() {
        if !may_begin {
            return Err(io::Error::other("the copy is no longer in this folder, so its disk or share may not be mounted"));
        }
        private::create_folder(own)?;
        sync_folder(&own.with_file_name(""))?;
    }
    let mut file = NamedTempFile::new_in(own)?;
    file.write_all(bytes)?;
    file.as_file().sync_all()?;
    Ok(file)
}

#[async_trait]
impl Place for Folder {
    fn name(&self) -> &str {
        &self.root
    }

    async fn put(&self, name: &str, bytes: Vec<u8>) -> Result<(), PlaceError> {
        let (name, may_begin) = (name.to_owned(), !self.has_written.load(Ordering::Relaxed));
        self.run(move |own| {
            draft(own, &bytes, may_begin)?.persist(own.join(name))?;
            sync_folder(own)
        })
        .await?;
        self.has_written.store(true, Ordering::Relaxed);
        Ok(())
    }

    async fn create(&self, name: &str, bytes: Vec<u8>) -> Result<Creation, PlaceError> {
        let name = name.to_owned();
        let creating = self.run(move |own| match draft(own, &bytes, true)?.persist_noclobber(own.join(name)) {
            Ok(_) => sync_folder(own).map(|()| Creation::Created),
            Err(refused) if refused.error.kind() == ErrorKind::AlreadyExists => Ok(Creation::Exists),
            Err(refused) => Err(refused.error),
        });
        creating.await.inspect(|_| self.has_written.store(true, Ordering::Relaxed))
    }

    async fn get(&self, name: &str, limit: usize) -> Result<Option<Vec<u8>>, PlaceError> {
        let name = name.to_owned();
        self.run(move |own| {
            let (Some(file), mut bytes) = (unless_missing(File::open(own.join(name)))?, Vec::new()) else { return Ok(None) };
            file.take(limit as u64).read_to_end(&mut bytes).map(|_| Some(bytes))
        })
        .await
    }

    async fn list(&self) -> Result<Vec<String>, PlaceError> {
        self.run(|own| {
            let entries = unless_missing(fs::read_dir(own))?.into_iter().flatten();
            entries.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned())).collect()
        })
        .await
    }

    async fn delete(&self, name: &str) -> Result<(), PlaceError> {
        let name = name.to_owned();
        self.run(move |own| unless_missing(fs::remove_file(own.join(name))).map(drop)).await
    }
}

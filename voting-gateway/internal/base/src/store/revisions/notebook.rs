//! The newest revisions that one gateway has seen, with a file for each election and one for the server.

use std::collections::BTreeMap;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use parking_lot::Mutex;
use tracing::warn;
use voting_cluster::{durable, private};
use voting_core::ids::ElectionId;

use super::revision::Revision;
use super::subject::Subject;

const EXTENSION: &str = "json";

/// What a file holds.
type Page = Vec<(Subject, Revision)>;

#[derive(Default)]
pub(super) struct Notebook {
    seen: Mutex<BTreeMap<Subject, Revision>>,
    /// Without it, the notebook ends with its process.
    folder: OnceLock<PathBuf>,
    /// Keeps an older page from being written over a newer one.
    saving: tokio::sync::Mutex<()>,
}

impl Notebook {
    /// Adds what the files in a folder hold. A damaged one is no reason to refuse every voter, so it is only reported.
    pub(super) fn read(&self, folder: &Path) {
        let entries = match fs::read_dir(folder) {
            Ok(entries) => entries,
            Err(error) if error.kind() == io::ErrorKind::NotFound => return,
            Err(error) => return warn!(folder = %folder.display(), %error, "changes that the store has lost may go unnoticed"),
        };
        for path in entries.flatten().map(|entry| entry.path()) {
            if path.extension().is_none_or(|extension| extension != EXTENSION) {
                continue;
            }
            match read_page(&path) {
                Ok(page) => {
                    for (subject, revision) in &page {
                        self.add(*subject, revision);
                    }
                }
                Err(error) => warn!(file = %path.display(), %error, "changes that the store has lost may go unnoticed"),
            }
        }
    }

    /// Saves in this folder from now on. Its files may have been copied there with looser permissions.
    pub(super) fn save_in(&self, folder: PathBuf) {
        private::tighten(&folder);
        if let Ok(entries) = fs::read_dir(&folder) {
            for entry in entries.flatten() {
                private::tighten(&entry.path());
            }
        }
        self.folder.get_or_init(|| folder);
    }

    pub(super) fn get(&self, subject: &Subject) -> Revision {
        self.seen.lock().get(subject).cloned().unwrap_or_default()
    }

    pub(super) fn subjects(&self) -> Vec<Subject> {
        self.seen.lock().keys().copied().collect()
    }

    /// Adds revisions, and saves those that are news.
    pub(super) async fn note(&self, revisions: &[(Subject, Revision)]) {
        let mut owners = Vec::new();
        for (subject, revision) in revisions {
            if self.add(*subject, revision) && !owners.contains(&subject.election) {
                owners.push(subject.election);
            }
        }
        for owner in owners {
            self.save(owner).await;
        }
    }

    pub(super) async fn forget(&self, election: ElectionId) {
        self.seen.lock().retain(|subject, _| subject.election != Some(election));
        self.save(Some(election)).await;
    }

    /// Returns whether the revision has a write that is new to the notebook.
    fn add(&self, subject: Subject, revision: &Revision) -> bool {
        let mut seen = self.seen.lock();
        if seen.get(&subject).unwrap_or(&Revision::default()).covers(revision) {
            return false;
        }
        seen.entry(subject).or_default().merge(revision);
        true
    }

    /// The store has taken the write already, so a failure here must not be reported as if it had not.
    async fn save(&self, owner: Option<ElectionId>) {
        let Some(folder) = self.folder.get() else { return };
        let _one_at_a_time = self.saving.lock().await;
        let page = self.page_of(owner);
        let name = owner.map_or_else(|| "server".to_owned(), |election| election.to_string());
        let path = folder.join(name).with_extension(EXTENSION);
        let saved = tokio::task::spawn_blocking(move || write_page(&path, &page)).await;
        if let Err(error) = saved.unwrap_or_else(|error| Err(io::Error::other(error))) {
            warn!(folder = %folder.display(), %error, "after a restart, changes that the store has lost may go unnoticed");
        }
    }

    fn page_of(&self, owner: Option<ElectionId>) -> Page {
        let seen = self.seen.lock();
        Subject::all_of(owner).into_iter().filter_map(|subject| Some((subject, seen.get(&subject)?.clone()))).collect()
    }
}

fn read_page(path: &Path) -> io::Result<Page> {
    Ok(serde_json::from_slice(&fs::read(path)?)?)
}

/// A crash leaves the old file or the new one. Either is safe, so the folder is not flushed.
fn write_page(path: &Path, page: &Page) -> io::Result<()> {
    if page.is_empty() {
        return match fs::remove_file(path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Ok(()),
            removed => removed,
        };
    }
    if let Some(folder) = path.parent() {
        private::create_folder(folder)?;
    }
    durable::swap(path, &serde_json::to_vec(page)?)
}

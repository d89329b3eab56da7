//! Reads bounces from a Maildir, or from a folder with one file per message.

use std::io::Read as _;
use std::path::{Path, PathBuf};

use tracing::{info, warn};
use voting_gateway_mail::bounce::report::MAX_BYTES;

use super::BATCH_LEN;
use crate::mail::service::Mail;

impl Mail {
    /// Processes the bounces in a Maildir or a plain folder, and moves each processed file aside.
    pub(super) async fn read_folder(&self, folder: &Path) {
        let (place, folder) = (folder.to_owned(), folder.display().to_string());
        let found = tokio::task::spawn_blocking(move || unread_messages(&place)).await.unwrap_or_else(|error| Err(error.into()));
        let files = match found {
            Ok(files) => files,
            Err(error) => return warn!(%folder, %error, "mails that came back cannot be read"),
        };
        for UnreadMessage { message, from, to } in files {
            match self.process_bounce(&message).await {
                Ok(voters) => info!(voters, "a mail came back"),
                Err(problem) => return warn!(?problem, "a mail that came back waits until the store answers"),
            }
            if let Err(error) = std::fs::rename(&from, &to) {
                return warn!(%folder, %error, "a mail that came back cannot be put aside");
            }
        }
    }
}

/// An unread message, with its current and its future path.
struct UnreadMessage {
    message: Vec<u8>,
    from: PathBuf,
    to: PathBuf,
}

fn unread_messages(folder: &Path) -> std::io::Result<Vec<UnreadMessage>> {
    let new = folder.join("new");
    let is_maildir = new.is_dir();
    let (from, to) = if is_maildir { (new, folder.join("cur")) } else { (folder.to_owned(), folder.join("read")) };
    std::fs::create_dir_all(&to)?;
    let mut files = Vec::new();
    for entry in std::fs::read_dir(from)? {
        let entry = entry?;
        if files.len() == BATCH_LEN || !entry.file_type()?.is_file() {
            continue;
        }
        let name = entry.file_name().to_string_lossy().into_owned();
        let mut message = Vec::new();
        std::fs::File::open(entry.path())?.take(MAX_BYTES as u64).read_to_end(&mut message)?;
        files.push(UnreadMessage {
            message,
            from: entry.path(),
            to: to.join(if is_maildir { format!("{name}:2,S") } else { name }),
        });
    }
    Ok(files)
}

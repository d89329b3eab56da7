//! The wordings, PDFs, photos and statements of questions and topics: the options that give a text, and saving the files.

use std::path::{Path, PathBuf};

use serde::Serialize;
use voting_client::draft_file::read_text;
use voting_core::Digest;

use crate::client::Client;
use crate::exit::Result;
use crate::{files, state};

/// The most characters of a name that go into a file's name. Even in UTF-8, every file system takes that many.
const MAX_NAME_CHARS: usize = 50;

/// A text that is typed, or taken from a file.
#[derive(Debug, clap::Args)]
#[group(skip)]
pub(crate) struct TextArgs {
    /// The full text
    #[arg(long)]
    text: Option<String>,
    /// Take the text from a file
    #[arg(long, value_name = "FILE", conflicts_with = "text")]
    text_file: Option<PathBuf>,
}

impl TextArgs {
    /// Returns the text, if one is given.
    pub(crate) fn read(&self) -> Result<Option<String>> {
        Ok(self.text_file.as_deref().map(read_text).transpose()?.or_else(|| self.text.clone()))
    }
}

/// A stored file, and where it goes on this machine.
#[derive(Serialize)]
pub(crate) struct Saved {
    file: PathBuf,
    sha256: Digest,
}

impl Saved {
    /// Names the file after its `number`, such as `2.1`, and the `name` that the gateway has for it.
    pub(crate) fn new(folder: &Path, number: &str, name: &str, extension: &str, sha256: Digest) -> Self {
        Self { file: folder.join(format!("{number} {}.{extension}", file_stem(name))), sha256 }
    }

    /// Downloads the file, checks its hash, and writes it.
    pub(crate) async fn fetch(&self, client: &Client, force: bool) -> Result<()> {
        let (contents, folder) = (client.download_file(self.sha256).await?, state::parent(&self.file));
        std::fs::create_dir_all(folder).map_err(|error| state::io_error("create", folder, &error))?;
        files::write(&self.file, contents, force)
    }

    /// Formats its path as a line.
    pub(crate) fn describe(&self) -> String {
        format!("{}\n", self.file.display())
    }
}

/// Keeps only what cannot mean anything to a file system: the name comes from the server.
fn file_stem(name: &str) -> String {
    let name = name.strip_suffix(".pdf").unwrap_or(name);
    name.chars().take(MAX_NAME_CHARS).map(|c| if c.is_alphanumeric() || c == ' ' { c } else { '-' }).collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_name_cannot_lead_out_of_the_folder() {
        assert_eq!(super::file_stem("../Satzung §5\\ä.pdf"), "---Satzung -5-ä");
    }
}

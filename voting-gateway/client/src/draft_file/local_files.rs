//! The files on this machine that belong to a new question. A request names them by hash, so they are uploaded first.

use std::fs::File;
use std::io::Read as _;
use std::path::{Path, PathBuf};

use voting_api::full::NewContest;
use voting_api::{AttachmentModel, FileKind, PresentationModel, StoredFile};
use voting_ballot_files::rules::{MAX_LABELS_BYTES, MAX_RULES_BYTES, RulesFile, RulesFileError, read_labels};
use voting_ballot_files::table::text_of;
use voting_core::text::tidied;

use super::error::{DraftError, Fault};
use super::own_rules::{rules_of, set_rules};
use crate::client::Client;
use crate::error::{Error, StorageError};
use crate::naming::is_same_title;

/// How much of a text file is read: a text at its limit in any encoding, with room for indentation.
const MAX_TEXT_FILE_BYTES: usize = 200_000;

/// The files of one question.
#[derive(Debug, Clone, Default)]
#[non_exhaustive]
pub struct LocalFiles {
    /// Its full wording.
    pub text: Option<PathBuf>,
    /// Its PDFs.
    pub attachments: Vec<PathBuf>,
    /// The candidates' photos, each with the index of its option.
    pub photos: Vec<(u16, PathBuf)>,
    /// The candidates' statements, each with the index of its option.
    pub statements: Vec<(u16, PathBuf)>,
    /// Its own rules.
    pub rules: Option<PathBuf>,
    /// The name of the saved rules to take if there is no such file as [`Self::rules`].
    pub saved_rules: Option<String>,
    /// A table of the candidates' labels.
    pub labels: Option<PathBuf>,
}

impl LocalFiles {
    /// Uploads the files, and names them in the question. Its wording, rules and labels go into the question itself.
    pub async fn add_to(&self, question: &mut NewContest, client: &Client) -> Result<(), DraftError> {
        self.add_rules_to(question, client).await?;
        if let Some(path) = &self.text {
            question.text = Some(read_text(path)?);
        }
        for path in &self.attachments {
            let attachment = attach(client, path).await?;
            question.attachments.get_or_insert_default().push(attachment);
        }
        for (kind, files) in [(FileKind::Photo, &self.photos), (FileKind::Statement, &self.statements)] {
            for (option, path) in files {
                let hash = upload(client, kind, path).await?.sha256;
                let shown = presentation_of(question.presentations.get_or_insert_default(), *option);
                let slot = if kind == FileKind::Photo { &mut shown.photo } else { &mut shown.statement };
                if slot.replace(hash).is_some() {
                    return Err(Fault::SecondFile { path: path.clone(), kind }.into());
                }
            }
        }
        Ok(())
    }

    async fn add_rules_to(&self, question: &mut NewContest, client: &Client) -> Result<(), DraftError> {
        let wrong = |path: &Path, error: RulesFileError| Fault::Rules { path: path.to_owned(), error };
        let mut rules = match (&self.rules, &self.labels) {
            (None, None) => return Ok(()),
            (Some(path), _) => match &self.saved_rules {
                Some(name) if path.is_dir() || !path.exists() => saved_rules(client, name, path).await?,
                _ => RulesFile::read(&read_bytes(path, MAX_RULES_BYTES)?).map_err(|error| wrong(path, error))?,
            },
            (None, Some(_)) => rules_of(question).unwrap_or_default(),
        };
        if let Some(path) = &self.labels {
            rules.add_labels(read_labels(&read_bytes(path, MAX_LABELS_BYTES)?).map_err(|error| wrong(path, error))?);
        }
        set_rules(question, rules);
        Ok(())
    }
}

/// Fetches the rules that are saved under a name, whatever its capitals. `path` is the file that it might have meant.
async fn saved_rules(client: &Client, name: &str, path: &Path) -> Result<RulesFile, DraftError> {
    let all = client.saved_rules().await?;
    let found = all.iter().find(|saved| saved.name == name).or_else(|| all.iter().find(|saved| is_same_title(name, &saved.name)));
    let Some(found) = found else {
        let saved = all.iter().map(|saved| saved.name.clone()).collect();
        return Err(Fault::NoRules { path: path.to_owned(), saved }.into());
    };
    RulesFile::from_json(&found.document.to_value()).map_err(|error| Fault::Rules { path: path.to_owned(), error }.into())
}

/// Uploads a PDF, and names it after its file.
pub async fn attach(client: &Client, path: &Path) -> Result<AttachmentModel, DraftError> {
    let StoredFile { sha256, bytes, .. } = upload(client, FileKind::Pdf, path).await?;
    let name = tidied(&path.file_name().unwrap_or_default().to_string_lossy()).into_owned();
    Ok(AttachmentModel { name, sha256, bytes })
}

/// Reads a text in any common encoding, and tidies it as an election requires.
pub fn read_text(path: &Path) -> Result<String, DraftError> {
    let bytes = read_bytes(path, MAX_TEXT_FILE_BYTES)?;
    let (text, _) = text_of(&bytes).map_err(|_| Fault::NotText { path: path.to_owned() })?;
    let lines: Vec<_> = text.replace("\r\n", "\n").split(['\n', '\r']).map(|line| tidied(line).into_owned()).collect();
    Ok(lines.join("\n").trim().to_owned())
}

pub(super) fn read_bytes(path: &Path, limit: usize) -> Result<Vec<u8>, DraftError> {
    let mut bytes = Vec::new();
    let read = File::open(path).and_then(|file| file.take(limit as u64 + 1).read_to_end(&mut bytes));
    if read.map_err(|error| Error::from(StorageError::io("read", path, error)))? > limit {
        return Err(Fault::TooLarge { path: path.to_owned(), limit }.into());
    }
    Ok(bytes)
}

async fn upload(client: &Client, kind: FileKind, path: &Path) -> Result<StoredFile, DraftError> {
    let contents = if kind == FileKind::Statement { read_text(path)?.into_bytes() } else { read_bytes(path, kind.max_bytes())? };
    client.upload_file(kind, contents).await.map_err(|error| Fault::Upload { path: path.to_owned(), error }.into())
}

fn presentation_of(all: &mut Vec<PresentationModel>, option: u16) -> &mut PresentationModel {
    let at = all.iter().position(|shown| shown.option == option).unwrap_or_else(|| {
        all.push(PresentationModel { option, photo: None, statement: None });
        all.len() - 1
    });
    &mut all[at]
}

//! The folder that holds the keys.
//!
//! ```text
//!   DIR/0001.key      one voter's key
//!   DIR/public.json   labels and public keys, for the organiser alone: it tells whose each ballot is
//!   DIR/voters.csv    each label's name and e-mail address; never leaves this machine
//!   DIR/sent-E.jsonl  the e-mails sent for election E
//! ```

use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};
use voting_client::error::StorageError;
use voting_client::files;
use voting_cluster::deploy::{generate_key, read_key, write_key};
use voting_core::crypto::{PublicKey, SigningKey};
use voting_gateway_mailings::mail::Recipient;

use super::error::{CredentialError, ListError};
use super::list::list_of;

/// The file with the public keys.
pub const PUBLIC_FILE: &str = "public.json";
/// The file that maps labels to people. A folder has it only if some voter has an e-mail address.
pub const VOTERS_FILE: &str = "voters.csv";

/// The contents of [`PUBLIC_FILE`].
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct PublicList {
    credentials: Vec<Credential>,
}

#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Credential {
    label: String,
    key: PublicKey,
}

impl PublicList {
    /// Returns the labels and keys, as [`register_keys`](voting_client::office::Election::register_keys) takes them.
    #[must_use]
    pub fn into_keys(self) -> Vec<(String, PublicKey)> {
        self.credentials.into_iter().map(|Credential { label, key }| (label, key)).collect()
    }
}

/// A folder with one key for each voter.
#[derive(Debug)]
pub struct CredentialFolder {
    path: PathBuf,
    /// Each label's position in the list, from 1, and its public key.
    keys: HashMap<String, (usize, PublicKey)>,
}

impl CredentialFolder {
    /// Makes a new folder, with a new key for each voter. Returns the public keys.
    ///
    /// # Errors
    /// [`CredentialError::Label`] before anything is written, or the file that failed.
    pub fn create(path: &Path, voters: &[Recipient]) -> Result<PublicList, CredentialError> {
        let mut seen = HashSet::new();
        let wrong = voters.iter().map(|voter| voter.label.as_str()).find(|label| label.contains('@') || !seen.insert(*label));
        if let Some(label) = wrong.or(voters.is_empty().then_some("")) {
            return Err(CredentialError::Label(label.to_owned()));
        }
        std::fs::create_dir(path).map_err(|error| StorageError::io("make", path, error))?;
        if voters.iter().any(|voter| voter.address.is_some()) {
            files::write(&path.join(VOTERS_FILE), list_of(voters).as_bytes())?;
        }
        let mut list = PublicList { credentials: Vec::with_capacity(voters.len()) };
        for (place, voter) in (1..).zip(voters) {
            let key = generate_key()?;
            write_key(&key_file(path, place), &key)?;
            list.credentials.push(Credential { label: voter.label.clone(), key: key.public() });
        }
        let file = path.join(PUBLIC_FILE);
        files::write(&file, &serde_json::to_vec_pretty(&list).map_err(|error| StorageError::damaged(&file, error))?)?;
        Ok(list)
    }

    /// Opens a folder that [`Self::create`] made.
    ///
    /// # Errors
    /// If its list of keys is missing or damaged.
    pub fn open(path: &Path) -> Result<Self, CredentialError> {
        let file = path.join(PUBLIC_FILE);
        let bytes = files::read(&file)?.ok_or_else(|| CredentialError::NoKeys(path.to_owned()))?;
        let list: PublicList = serde_json::from_slice(&bytes).map_err(|error| StorageError::damaged(&file, error))?;
        let keys = (1..).zip(list.credentials).map(|(place, Credential { label, key })| (label, (place, key))).collect();
        Ok(Self { path: path.to_owned(), keys })
    }

    /// Reads a list of labels and addresses, such as [`VOTERS_FILE`].
    ///
    /// # Errors
    /// If a line is invalid, or its label has no key here.
    pub fn recipients(&self, list: &[u8]) -> Result<Vec<Recipient>, ListError> {
        let recipients = Recipient::read_list(list).map_err(ListError::Lines)?;
        match recipients.iter().find(|to| !self.keys.contains_key(&to.label)) {
            Some(stranger) => Err(ListError::UnknownLabel { line: stranger.line, label: stranger.label.clone() }),
            None => Ok(recipients),
        }
    }

    /// Returns the file with a voter's key.
    #[must_use]
    pub fn key_file(&self, label: &str) -> Option<PathBuf> {
        self.keys.get(label).map(|(place, _)| key_file(&self.path, *place))
    }

    /// Loads a voter's key.
    ///
    /// # Errors
    /// If the label is unknown, or its file does not hold the key that the list names.
    pub fn key(&self, label: &str) -> Result<SigningKey, CredentialError> {
        let unknown = || StorageError::damaged(self.path.join(PUBLIC_FILE), format!("there is no key with the label `{label}`"));
        let (place, public) = self.keys.get(label).ok_or_else(unknown)?;
        let file = key_file(&self.path, *place);
        let key = read_key(&file)?;
        if key.public() != *public {
            return Err(StorageError::damaged(&file, format!("it is not the key of `{label}` in {PUBLIC_FILE}")).into());
        }
        Ok(key)
    }

    /// Returns the labels and their public keys, in the order of the list.
    pub(super) fn public_keys(&self) -> Vec<(&str, PublicKey)> {
        let mut keys: Vec<_> = self.keys.iter().collect();
        keys.sort_by_key(|(_, (place, _))| *place);
        keys.into_iter().map(|(label, (_, key))| (label.as_str(), *key)).collect()
    }

    pub(super) fn public_key(&self, label: &str) -> Option<PublicKey> {
        self.keys.get(label).map(|(_, key)| *key)
    }

    pub(super) fn path(&self) -> &Path {
        &self.path
    }
}

fn key_file(folder: &Path, place: usize) -> PathBuf {
    folder.join(format!("{place:04}.key"))
}

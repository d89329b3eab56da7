//! An election as a file that people edit, in TOML or JSON. It needs the feature `draft-files`.
//!
//! ```no_run
//! use std::path::Path;
//!
//! use voting_client::Client;
//! use voting_client::draft_file::{DraftError, DraftFile, Mode};
//!
//! # async fn apply(organiser: &Client) -> Result<(), DraftError> {
//! let applied = DraftFile::read(Path::new("board.toml"))?.apply(organiser, Mode::Careful).await?;
//! applied.changes.iter().for_each(|change| eprintln!("{change}"));
//! # Ok(())
//! # }
//! ```
//!
//! The file is the API's [`NewElection`], with shorter forms for what people write often. Its keys are those of the models, so a
//! field that is added to a model can be read and written at once.
//!
//! ```text
//!  file ─ syntax ─▶ values, and where each stands ─ read ─▶ Setup ─ apply ─▶ the draft
//!  file ◀─ write ── values without defaults ◀── describe ── Setup ◀─ snapshot ─┘
//! ```

mod apply;
mod cautions;
mod changes;
mod corrections;
mod describe;
mod error;
mod local_files;
mod own_rules;
mod place;
mod read;
mod refusal;
mod setup;
mod snapshot;
mod source;
mod template;
#[cfg(test)]
mod tests;
mod text;
mod time;
mod write;

use std::path::Path;
use std::sync::Arc;

use parking_lot::Mutex;
use voting_api::full::NewElection;
use voting_api::motions::put_in_order;
use voting_api::{Code, NewTerms};
use voting_core::election::SecrecyLevel;

pub use self::apply::{Applied, Effect, Mode};
pub use self::changes::Change;
pub use self::error::{DraftError, Fault};
pub use self::local_files::{LocalFiles, attach, read_text};
pub use self::own_rules::set_rules;
pub use self::place::Place;
use self::read::Reading;
use self::setup::Setup;
use self::source::Source;
pub use self::text::DraftText;
pub use self::time::{TimeError, parse_time};
use crate::client::Client;
use crate::error::Error;
use crate::naming::matching;
use crate::notice::Notice;

/// Far more than the largest request that a gateway accepts, even in UTF-16.
const MAX_BYTES: usize = 4_000_000;

/// A file that describes an election. Only a gateway can tell whether its rules fit together.
#[derive(Debug)]
pub struct DraftFile {
    source: Source,
    reading: Reading,
    /// The field that the gateway has last refused.
    refused_field: Arc<Mutex<Option<String>>>,
}

impl DraftFile {
    /// Reads a file in any common encoding. It is JSON if it begins with `{` or its name ends in `.json`, and otherwise TOML.
    pub fn read(path: &Path) -> Result<Self, DraftError> {
        Self::parse(path, &local_files::read_bytes(path, MAX_BYTES)?)
    }

    /// Like [`Self::read`], with the file's contents. Errors name `path`, and other files are found from its folder.
    pub fn parse(path: &Path, bytes: &[u8]) -> Result<Self, DraftError> {
        if bytes.len() > MAX_BYTES {
            return Err(Fault::TooLarge { path: path.to_owned(), limit: MAX_BYTES }.into());
        }
        let (source, value) = Source::parse(path, bytes)?;
        let reading = Reading::of(value, crate::files::parent(path), source.is_json).map_err(|mistake| source.error(&mistake))?;
        Ok(Self { source, reading, refused_field: Arc::default() })
    }

    /// Returns what the user should check, in sentences.
    #[must_use]
    pub fn warnings(&self) -> Vec<String> {
        let ignored = self.reading.ignored.iter().map(|mistake| self.source.error(mistake).to_string());
        let reordered = put_in_order(&mut self.reading.setup.request.clone());
        let mut warnings: Vec<String> = self.source.doubt().into_iter().chain(ignored).chain(reordered).collect();
        for (question, files) in self.reading.setup.request.contests.iter().flatten().zip(&self.reading.files) {
            warnings.extend(cautions::of(question, files));
        }
        warnings
    }

    /// Uploads the files that it names, and returns the request. It lacks `short_ceremony`, and has only the trustees of `key_of`.
    pub async fn request(&self, client: &Client) -> Result<NewElection, DraftError> {
        Ok(self.prepared(client).await?.request)
    }

    /// Returns a client whose refusals this file can [explain](Self::explain).
    #[must_use]
    pub fn watching(&self, client: &Client) -> Client {
        let (outer, refused_field) = (client.clone(), Arc::clone(&self.refused_field));
        client.clone().on_notice(move |notice| {
            if let Notice::InvalidField(field) = notice {
                *refused_field.lock() = Some(field.to_owned());
            }
            outer.notify(notice);
        })
    }

    /// Finds the line that an error of a [watching](Self::watching) client is about, and says a refusal in the file's terms.
    #[must_use]
    pub fn explain(&self, mut error: Error) -> DraftError {
        let request = &self.reading.setup.request;
        let field = self.refused_field.lock().take();
        let field = field.or_else(|| match error.problem()?.code()? {
            Code::NoMembers | Code::UnknownGroup => {
                let mut contests = request.contests.iter().flatten().enumerate();
                let (at, contest) = contests.find(|(_, contest)| contest.audience.is_some() || contest.groups.is_some())?;
                Some(format!("contests[{at}].{}", if contest.audience.is_some() { "audience" } else { "groups" }))
            }
            Code::NoPartner => Some("partner".to_owned()),
            Code::SecrecyUnsaid | Code::NominationsOpen => Some("contests".to_owned()),
            _ => None,
        });
        if let (Error::Refused(problem), Some(field)) = (&mut error, &field) {
            problem.body.detail = refusal::reworded(&problem.body.detail, field, &self.reading);
        }
        DraftError::from(error).at(field.and_then(|field| self.source.place_of_field(&field, request)))
    }

    /// Returns an error that points at one of the election's own keys.
    fn error_at(&self, key: &str, fault: Fault) -> DraftError {
        DraftError::from(fault).at(Some(self.source.place(&[key.to_owned()])))
    }

    /// Uploads the files that it names, and looks up the election whose key it uses.
    async fn prepared(&self, client: &Client) -> Result<Setup, DraftError> {
        let mut setup = self.reading.setup.clone();
        for (files, contest) in self.reading.files.iter().zip(setup.request.contests.as_deref_mut().unwrap_or_default()) {
            files.add_to(contest, client).await.map_err(|error| {
                let named = self.reading.named.iter().find(|(path, _)| Some(path.as_path()) == error.fault().file());
                error.at(named.map(|(_, key)| self.source.place(key)))
            })?;
        }
        // After the files, which name their options by index.
        put_in_order(&mut setup.request);
        if let Some(typed) = setup.terms.key_of.take() {
            self.use_key_of(&typed, &mut setup, client).await?;
        }
        Ok(setup)
    }

    /// Names the earlier election's trustees in the request too. The draft is then never less secret than the file says.
    async fn use_key_of(&self, typed: &str, setup: &mut Setup, client: &Client) -> Result<(), DraftError> {
        let wrong = |message: &str| self.error_at("key_of", Fault::Mistake(message.to_owned()));
        let id = match matching(client.elections().await?, typed).as_slice() {
            [one] => one.id,
            [] => typed.parse().map_err(|_| wrong("there is no such election that you may see"))?,
            _ => return Err(wrong("this can mean several elections: give the id")),
        };
        let earlier = client.election(id).await.map_err(|error| self.error_at("key_of", Fault::Client(error)))?.election;
        if earlier.secrecy().is_none_or(|secrecy| secrecy.level() != SecrecyLevel::Guarded) {
            return Err(wrong("that election is not guarded by trustees, so it has no key to share"));
        }
        if earlier.partner().is_some() {
            return Err(wrong("a partner guards that election, and its key is not shared: write `partner = true` instead"));
        }
        setup.request.sealing = earlier.full.sealing.as_ref().map(snapshot::sealing_of);
        setup.terms = NewTerms { short_ceremony: None, key_of: Some(id.to_string()) };
        Ok(())
    }
}

/// A fuzz target: every mistake is shown in the file, and what is written is read again.
#[doc(hidden)]
pub fn fuzz(data: &[u8]) {
    let parse = |bytes: &[u8]| DraftFile::parse(Path::new("input"), bytes);
    let rewrite = |file: &DraftFile| {
        let fields = describe::describe(&file.reading.setup);
        let text = write::toml(&fields);
        assert_eq!(
            voting_ballot_files::internal::syntax::toml::parse(&text).ok().map(|(value, _)| value),
            Some(serde_json::Value::Object(fields)),
            "{text}"
        );
        text
    };
    match parse(data) {
        // A file may hold what no gateway accepts. Writing it once drops that, or makes it a mistake.
        Ok(file) => {
            drop(file.warnings());
            let Ok(again) = parse(rewrite(&file).as_bytes()) else { return };
            let text = rewrite(&again);
            assert_eq!(parse(text.as_bytes()).ok().map(|last| rewrite(&last)), Some(text));
        }
        Err(error) => {
            assert!(error.place().is_some() || error.fault().file().is_some(), "{error}");
            assert!(error.place().is_none_or(|place| place.line() <= data.len() + 1), "{error}");
        }
    }
}

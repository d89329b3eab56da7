//! Counts ballot files in the browser: `voting count` compiled to WebAssembly.
//!
//! ```text
//!  bytes ──Opened──read(request)───▶ a preview, or a question for the user
//!                ──count(request)──▶ the reports
//! ```
//!
//! Requests and responses are JSON. Unknown fields are ignored and missing ones take their defaults, so either side can be
//! upgraded first.

mod asked;
mod told;

use std::io::Cursor;

use serde::Serialize;
use sha2::{Digest as _, Sha256};
use voting_core::Digest;
use voting_core::election::{BallotForm, CountMethodId};
use voting_core::formats::ballots::{self, BallotFile, Ballots, Format, Reading};
use voting_core::report::{Counted, Rules, Source};
use wasm_bindgen::prelude::wasm_bindgen;

use asked::Asked;
use told::{Refusal, Report, Told};

/// A ballot file that the user has opened.
#[wasm_bindgen]
pub struct Opened {
    name: String,
    digest: Digest,
    bytes: Vec<u8>,
    /// Caches the last parse, because a count follows a preview with the same options.
    last: Option<(Reading, BallotFile)>,
}

type Result<T, E = Refusal> = std::result::Result<T, E>;

#[wasm_bindgen]
impl Opened {
    /// Opens a file from its name and content.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new(name: String, bytes: Vec<u8>) -> Self {
        Self { name, digest: Digest(Sha256::digest(&bytes).into()), bytes, last: None }
    }

    /// Parses the file and returns a preview.
    pub fn read(&mut self, asked: &str) -> String {
        answer(Asked::parse(asked).and_then(|asked| {
            let (method, file) = self.read_for(&asked)?;
            Ok(Told::of(method, file))
        }))
    }

    /// Counts the file and returns the reports.
    pub fn count(&mut self, asked: &str) -> String {
        answer(Asked::parse(asked).and_then(|asked| self.counted(asked)))
    }
}

impl Opened {
    fn read_as(&self, reading: &Reading) -> Result<BallotFile> {
        Ok(ballots::read(&mut Cursor::new(self.bytes.as_slice()), reading)?)
    }

    /// Parses the file for the requested method, or guesses one.
    fn read_for(&mut self, asked: &Asked) -> Result<(CountMethodId, &BallotFile)> {
        let reading = asked.reading();
        let last = self.last.take().filter(|(last, _)| *last == reading);
        let (method, file) = match (reading.method, last) {
            (Some(method), Some((_, file))) => (method, file),
            (Some(method), None) => (method, self.read_as(&reading)?),
            (None, _) => self.read_as_fits(&reading, asked.seats)?,
        };
        let (_, file) = self.last.insert((Reading { method: Some(method), ..reading }, file));
        Ok((method, file))
    }

    /// Guesses the method from the content, and parses the file for it.
    fn read_as_fits(&self, reading: &Reading, seats: Option<u16>) -> Result<(CountMethodId, BallotFile)> {
        let file = self.read_as(reading)?;
        let seats = seats.or(file.seats).unwrap_or(1);
        let by = |method| Reading { method: Some(method), ..reading.clone() };
        let method = match form(&file) {
            BallotForm::Scores => CountMethodId::Score,
            BallotForm::Ranking => ranked(seats),
            BallotForm::Marks if !has_several(&file) => CountMethodId::Plurality,
            // Several names in a cell are a ranking, unless all cells list them in the same order.
            BallotForm::Marks if file.format == Format::CsvAnswers && self.read_as(&by(ranked(seats))).is_ok() => ranked(seats),
            BallotForm::Marks => CountMethodId::Approval,
        };
        // These formats parse the same way for every method.
        let is_sure = matches!(file.format, Format::Blt | Format::CsvRanks);
        Ok((method, if is_sure { file } else { self.read_as(&by(method))? }))
    }

    fn counted(&mut self, asked: Asked) -> Result<Report> {
        let (method, file) = self.read_for(&asked)?;
        let file = file.clone();
        let rules = asked.rules(method)?;
        let source = settled(Source { name: self.name.clone(), digest: self.digest, file }, &rules)?;
        let notes = source.file.notes.iter().map(ToString::to_string).collect();
        let counted = Counted::of(source, rules)?;
        Ok(Report { notes, text: counted.text(), page: counted.page(), json: counted.json()? })
    }
}

/// Resolves doubtful candidates, or asks the user about them.
fn settled(source: Source, rules: &Rules) -> Result<Source> {
    if source.file.doubts.is_empty() {
        return Ok(source);
    }
    source.clone().settled(rules).map_err(|error| {
        // If the count succeeds with all candidates, only the doubt caused the error.
        let sure = BallotFile { doubts: Vec::new(), ..source.file.clone() };
        let is_doubt = Counted::of(Source { file: sure, ..source.clone() }, rules.clone()).is_ok();
        if is_doubt { Refusal::doubt(error, &source.file) } else { error.into() }
    })
}

/// Returns the default method for rankings.
const fn ranked(seats: u16) -> CountMethodId {
    if seats > 1 { CountMethodId::ScottishStv } else { CountMethodId::InstantRunoff }
}

/// Infers the ballot form from the content.
fn form(file: &BallotFile) -> BallotForm {
    match &file.ballots {
        Ballots::Scores(_) => BallotForm::Scores,
        Ballots::Rankings(ballots) if ballots.iter().any(|ballot| ballot.ranking.tiers().nth(1).is_some()) => BallotForm::Ranking,
        Ballots::Rankings(_) => BallotForm::Marks,
    }
}

/// Whether any ballot names more than one option.
fn has_several(file: &BallotFile) -> bool {
    matches!(&file.ballots, Ballots::Rankings(ballots) if ballots.iter().any(|ballot| ballot.ranking.options().nth(1).is_some()))
}

/// Serializes a response: `{"ok": …}` or `{"refused": …}`.
fn answer<T: Serialize>(result: Result<T>) -> String {
    #[derive(Serialize)]
    #[serde(rename_all = "lowercase")]
    enum Answer<T> {
        Ok(T),
        Refused(Refusal),
    }
    let answer = match result {
        Ok(told) => Answer::Ok(told),
        Err(refusal) => Answer::Refused(refusal),
    };
    // Serializing strings and numbers cannot fail.
    serde_json::to_string(&answer).unwrap_or_default()
}

//! Counts ballot files in the browser: `voting count` compiled to WebAssembly.
//!
//! ```text
//!  bytes ──Opened──read(request)───▶ a preview, or a question for the user
//!                ──count(request)──▶ the reports
//! ```
//!
//! Requests and responses are JSON. Unknown fields are ignored and missing ones take their defaults, so either side can be
//! upgraded first. `Tsify` writes their TypeScript types into `counter.d.ts`, which the page imports.

mod advice;
mod request;
mod response;

use std::io::Cursor;

use serde::Serialize;
use sha2::{Digest as _, Sha256};
use voting_ballot_files::ballots::Meanings;
use voting_ballot_files::{BallotFile, FileCountError, Format, ReadOptions, Source, ballots};
use voting_count::{BallotForm, Ballots, CountMethodId, Digest, Rules};
use wasm_bindgen::prelude::wasm_bindgen;

use advice::Remark;
use request::CountOptions;
use response::{Answer, FileSummary, Refusal, Report, Result};

/// The libraries' types that the messages contain. The API has the same values under other names.
#[wasm_bindgen(typescript_custom_section)]
const CORE_TYPES: &str = "
import type { Majority, Method as CountMethodId, QuorumBase as QuorumOf, TieRule as Ties } from 'voting-sdk/api/types';

type Format = string;
";

/// A ballot file that the user has opened.
#[wasm_bindgen]
pub struct Opened {
    name: String,
    digest: Digest,
    bytes: Vec<u8>,
    /// Caches the last parse, because a count follows a preview with the same options.
    last: Option<(ReadOptions, Meanings, BallotFile)>,
}

#[wasm_bindgen]
impl Opened {
    /// Opens a file from its name and content.
    #[wasm_bindgen(constructor)]
    #[must_use]
    pub fn new(name: String, bytes: Vec<u8>) -> Self {
        Self { name, digest: Digest(Sha256::digest(&bytes).into()), bytes, last: None }
    }

    /// Parses the file and returns a preview.
    pub fn read(&mut self, request: &str) -> String {
        respond(CountOptions::parse(request).and_then(|request| {
            let (method, file) = self.read_for(&request)?;
            Ok(FileSummary::of(method, file))
        }))
    }

    /// Counts the file and returns the reports.
    pub fn count(&mut self, request: &str) -> String {
        respond(CountOptions::parse(request).and_then(|request| self.report(request)))
    }
}

impl Opened {
    fn read_as(&self, options: &ReadOptions, meanings: &Meanings) -> Result<BallotFile> {
        Ok(ballots::read_with(&mut Cursor::new(self.bytes.as_slice()), options, meanings)?)
    }

    /// Parses the file for the requested method, or guesses one.
    fn read_for(&mut self, request: &CountOptions) -> Result<(CountMethodId, &BallotFile)> {
        let (options, meanings) = (request.read_options(), request.meanings());
        let last = self.last.take().filter(|(read, meant, _)| (read, meant) == (&options, &meanings));
        let (method, file) = match (options.method, last) {
            (Some(method), Some((.., file))) => (method, file),
            (Some(method), None) => (method, self.read_as(&options, &meanings)?),
            (None, _) => self.read_and_guess_method(&options, &meanings, request.seats)?,
        };
        let (.., file) = self.last.insert((ReadOptions { method: Some(method), ..options }, meanings, file));
        Ok((method, file))
    }

    /// Guesses the method from the content, and parses the file for it.
    fn read_and_guess_method(
        &self,
        options: &ReadOptions,
        meanings: &Meanings,
        seats: Option<u16>,
    ) -> Result<(CountMethodId, BallotFile)> {
        let file = self.read_as(options, meanings)?;
        let seats = seats.or(file.seats).unwrap_or(1);
        let by = |method| ReadOptions { method: Some(method), ..options.clone() };
        let method = match form(&file) {
            BallotForm::Scores => CountMethodId::Score,
            BallotForm::Ranking => default_ranked_method(seats),
            BallotForm::Marks if !has_several(&file) => CountMethodId::Plurality,
            // Several names in a cell are a ranking, unless all cells list them in the same order.
            BallotForm::Marks
                if file.format == Format::CsvAnswers && self.read_as(&by(default_ranked_method(seats)), meanings).is_ok() =>
            {
                default_ranked_method(seats)
            }
            BallotForm::Marks => CountMethodId::Approval,
        };
        // These formats parse the same way for every method.
        let is_sure = matches!(file.format, Format::Blt | Format::CsvRanks);
        Ok((method, if is_sure { file } else { self.read_as(&by(method), meanings)? }))
    }

    fn report(&mut self, request: CountOptions) -> Result<Report> {
        let (method, file) = self.read_for(&request)?;
        let file = request.apply_to(file.clone())?;
        let rules = request.rules(method)?;
        let source = resolve_doubts(Source { name: self.name.clone(), digest: self.digest, file }, &rules)?;
        let unread = source.file.note_on_later_choices(method);
        let notes = source.file.notes.iter().chain(&unread).map(Remark::from).collect();
        let counted = source.count(&rules)?;
        Ok(Report { notes, text: counted.text(), page: counted.page(), json: counted.to_json()? })
    }
}

/// Resolves doubtful candidates and the sides of a motion, or asks the user about them.
fn resolve_doubts(source: Source, rules: &Rules) -> Result<Source> {
    if source.file.doubts.is_empty() {
        return Ok(source.settle_doubts(rules)?);
    }
    source.clone().settle_doubts(rules).map_err(|error| match error {
        FileCountError::Doubt { .. } => Refusal::doubt(&error, &source.file),
        _ => error.into(),
    })
}

/// Returns the default method for rankings.
const fn default_ranked_method(seats: u16) -> CountMethodId {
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
fn respond<T: Serialize>(result: Result<T>) -> String {
    let response = result.map_or_else(Answer::Refused, Answer::Ok);
    // Serializing strings and numbers cannot fail.
    serde_json::to_string(&response).unwrap_or_default()
}

//! Reads a file of ballots in the way that its rules call for.

use std::fs::File;
use std::io::Read;
use std::path::Path;

use sha2::{Digest as _, Sha256};
use voting_count::bylaws::{BallotKind, IfExhausted, Labelled, ListOrder, Lists};
use voting_count::{CountMethodId, Digest};

use super::FileCounter;
use crate::ballots::people::{Columns, People, choose_sheet, has_label};
use crate::ballots::{BallotFile, Meanings, Note, ReadError, ReadOptions, Reason, Setting};
use crate::rules::{MAX_LABELS_BYTES, add_columns};
use crate::source::{OpenError, Source};
use crate::table::{Table, is_packed};

impl FileCounter {
    /// Like [`Source::open_with`], but the rules say what kind of ballot to expect. A table with a list, a candidate and their votes in
    /// each row adds its people to the rules.
    ///
    /// # Errors
    /// [`OpenError`].
    pub fn open(&mut self, path: impl AsRef<Path>, options: &ReadOptions, meanings: &Meanings) -> Result<Source, OpenError> {
        let path = path.as_ref();
        let is_large = path.metadata().is_ok_and(|file| file.len() > MAX_LABELS_BYTES as u64);
        if self.file.apportions() && !is_large && !path.is_dir() {
            let file = File::open(path).map_err(|error| OpenError::Io { path: path.to_owned(), error })?;
            return self.read(path, file, options, meanings);
        }
        let (options, meanings) = self.expecting(options, meanings);
        Source::open_with(path, &options, &meanings)
    }

    /// Like [`FileCounter::open`], for a stream. `path` only names it.
    ///
    /// # Errors
    /// [`OpenError`].
    pub fn read(
        &mut self,
        path: impl AsRef<Path>,
        mut reader: impl Read,
        options: &ReadOptions,
        meanings: &Meanings,
    ) -> Result<Source, OpenError> {
        let (path, mut begin) = (path.as_ref(), Vec::new());
        let read = reader.by_ref().take(MAX_LABELS_BYTES as u64 + 1).read_to_end(&mut begin);
        read.map_err(|error| OpenError::Io { path: path.to_owned(), error })?;
        let (options, meanings) = self.expecting(options, meanings);
        let is_asked_for = self.file.bylaws.lists.is_some() || self.file.bylaws.ballot.is_for_people_on_lists();
        let note = match self.people_with_totals(&begin, &options, &meanings) {
            Ok(None) => None,
            Ok(Some(file)) => {
                let name = path.file_name().map(|name| name.to_string_lossy().into_owned()).unwrap_or_default();
                return Ok(Source { name, digest: Digest(Sha256::digest(&begin).into()), file });
            }
            Err(error) if is_asked_for || error.is_final || matches!(error.reason, Reason::Ambiguous(_)) => {
                return Err(OpenError::Content { path: path.to_owned(), error: Box::new(error) });
            }
            Err(error) => Some(Note(format!("the people on the lists are not named: {error}"))),
        };
        let mut source = Source::from_reader_with(path, begin.as_slice().chain(reader), &options, &meanings)?;
        source.file.notes.extend(note);
        Ok(source)
    }

    fn expecting(&self, options: &ReadOptions, meanings: &Meanings) -> (ReadOptions, Meanings) {
        let are_answers = self.file.bylaws.ballot.is_yes_no();
        let method = if are_answers { CountMethodId::Score } else { self.rules.method };
        (
            ReadOptions { method: Some(method), ..options.clone() },
            Meanings { are_answers, is_weighted: self.rules.is_weighted, ..meanings.clone() },
        )
    }

    /// Reads a table of people and their totals, if the file is one and the user has not said that it is something else.
    fn people_with_totals(
        &mut self,
        bytes: &[u8],
        options: &ReadOptions,
        meanings: &Meanings,
    ) -> Result<Option<BallotFile>, ReadError> {
        let said = options.to_arguments();
        let is_plain =
            said.iter().all(|(setting, _)| matches!(setting, Setting::WeightColumn | Setting::Sheet | Setting::Candidates))
                && self.rules.tie_order.is_empty()
                && !self.rules.is_weighted;
        if !(self.file.apportions() && is_plain && bytes.len() <= MAX_LABELS_BYTES) {
            return Ok(None);
        }
        let found = match is_packed(bytes) {
            true => choose_sheet(bytes, options, meanings).ok().map(|chosen| (chosen.table, chosen.notes)),
            false => Table::read(bytes, None).ok().map(|table| (table, Vec::new())),
        };
        let Some((table, other_sheets)) = found else { return Ok(None) };
        let label = self.file.bylaws.lists.clone().unwrap_or_default().label;
        let columns =
            Columns::of(&table, &label).filter(|columns| options.candidates.is_empty() || columns.has_any_of(&options.candidates));
        let Some(columns) = columns else { return Ok(None) };
        if self.file.bylaws.ballot == BallotKind::StrikeOuts {
            let what = "the totals of people do not say how many voters chose each list";
            return Err(ReadError::new(
                Reason::Wrong,
                what,
                "give a row for each ballot, which marks those who are not struck out",
            ));
        }
        let People { mut file, mut people, rows, taken, mut account } = columns.read(&label, options)?;
        add_columns(&mut people, &rows, columns.head, &taken)
            .map_err(|error| ReadError::new(Reason::Wrong, error, "correct the file"))?;
        if self.file.bylaws.lists.is_none() && self.file.bylaws.ties.is_empty() {
            // A table of lists alone has them by name, and lots go by that order.
            people.sort_by(|one, other| one.get(&label).cmp(&other.get(&label)));
        }
        if let Some(encoding) = table.assumed_encoding() {
            file.notes.push(Note(format!("read as {encoding}; if names look wrong, save the file in UTF-8")));
        }
        // A refusal must leave the rules as they were, for the next attempt.
        let mut counter = self.clone();
        counter.elect_from(people, &mut file.notes);
        account.use_columns(|_, heading| has_label(&counter.file.bylaws.candidates, heading));
        account.check().map_err(|error| error.at(columns.head.line()))?;
        account.close(&mut file.notes);
        file.notes.extend(other_sheets);
        *self = counter;
        Ok(Some(BallotFile { said, ..file }))
    }

    /// Makes the people of a table of totals the options.
    fn elect_from(&mut self, people: Vec<Labelled>, notes: &mut Vec<Note>) {
        let file = &mut self.file;
        if file.points.take().or(file.marks.take()).or(file.bylaws.total_points.take()).is_some() {
            notes.push(Note("the file has totals, so the limits on a single ballot cannot be checked".to_owned()));
        }
        if file.bylaws.lists.is_none() && file.bylaws.ballot == BallotKind::Usual {
            // A list keeps the seats that its votes alone would give it.
            let mut lists = Lists::default();
            (lists.order, lists.if_exhausted) = (ListOrder::Votes, IfExhausted::Vacant);
            file.bylaws.lists = Some(lists);
        }
        file.bylaws.ballot = BallotKind::People;
        let stated = std::mem::take(&mut file.bylaws.candidates);
        file.add_labels(people);
        file.add_labels(stated);
        (self.rules.method, self.rules.max_score) = (CountMethodId::Plurality, None);
    }
}

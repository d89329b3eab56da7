//! Selects one contest of an export and collects its candidates and ballots.

use std::collections::{BTreeMap, HashSet};

use indexmap::IndexMap;
use voting_count::ranking::RankingWriter;
use voting_count::text::tidied;
use voting_count::{MAX_OPTIONS, MAX_SCORE};

use super::super::collector::{RankingCollector, ScoreCollector};
use super::super::names::{Candidates, Names};
use super::super::{Advice, BallotFile, Ballots, Format, Note, ReadError, ReadOptions, Reason, Setting};

/// The name for write-ins that exist only as an image.
pub(super) const WRITE_IN: &str = "Write-in";
/// Most contests listed in an error.
const MAX_CONTESTS_IN_ERROR: usize = 30;

/// Returns a name's comparison key, which ignores case and spaces.
pub(super) fn name_key(name: &str) -> String {
    tidied(name).chars().filter(|c| !c.is_whitespace()).flat_map(char::to_lowercase).collect()
}

/// Returns a write-in's name, unless it is a placeholder for an image, such as `Write In(3)`.
pub(super) fn written_in(text: &str) -> Option<&str> {
    let letters = text.chars().filter(|c| c.is_alphabetic()).flat_map(char::to_lowercase);
    let is_none = letters.clone().eq("writein".chars()) || letters.eq("".chars());
    (!is_none).then_some(text)
}

/// The contests of an export, by comparison key.
#[derive(Default)]
pub(super) struct Contests(IndexMap<String, ContestEntry>);

struct ContestEntry {
    name: String,
    ids: Vec<String>,
}

impl Contests {
    /// Adds a contest, merging duplicates from other files of the export.
    pub(super) fn add(&mut self, name: &str, id: &str) {
        let listed = || ContestEntry { name: tidied(name).into_owned(), ids: Vec::new() };
        let ids = &mut self.0.entry(name_key(name)).or_insert_with(listed).ids;
        if !id.is_empty() && !ids.iter().any(|known| known == id) {
            ids.push(id.to_owned());
        }
    }

    /// Returns the key of the requested contest, or else of the only one on the ballots. `voted` scans the ballots for their
    /// contests.
    pub(super) fn choose(
        &self,
        options: &ReadOptions,
        voted: impl FnOnce() -> Result<HashSet<String>, ReadError>,
    ) -> Result<String, ReadError> {
        let next = Advice::ChooseContest(Vec::new());
        if let Some(wanted) = &options.contest {
            let key = name_key(wanted);
            let by_id = || self.0.iter().find(|(_, listed)| listed.ids.iter().any(|id| id == wanted.trim()));
            let found = self.0.get_key_value(&key).or_else(by_id);
            let what = || format!("no question is called `{wanted}`; there are {}", self.names(|_| true));
            return found.map(|(key, _)| key.clone()).ok_or_else(|| ReadError::ambiguous(Setting::Contest, what(), next));
        }
        if let (1, Some((only, _))) = (self.0.len(), self.0.first()) {
            return Ok(only.clone());
        }
        let voted = voted()?;
        let mut on_ballots = self.0.keys().filter(|key| voted.contains(*key));
        match (on_ballots.next(), on_ballots.next()) {
            (Some(only), None) => Ok(only.clone()),
            (None, _) => {
                Err(ReadError::new(Reason::Wrong, "no ballot has any of the questions listed", "check that the export is whole"))
            }
            _ => {
                let what = format!("there are several questions: {}", self.names(|key| voted.contains(key)));
                Err(ReadError::ambiguous(Setting::Contest, what, next))
            }
        }
    }

    /// Returns the keys of all contests.
    pub(super) fn keys(&self) -> HashSet<String> {
        self.0.keys().cloned().collect()
    }

    fn names(&self, which: impl Fn(&str) -> bool) -> String {
        let names: Vec<_> = self.0.iter().filter(|(key, _)| which(key)).map(|(_, listed)| format!("`{}`", listed.name)).collect();
        let more = names.len().saturating_sub(MAX_CONTESTS_IN_ERROR);
        let shown = names.iter().take(MAX_CONTESTS_IN_ERROR).map(String::as_str).collect::<Vec<_>>().join(", ");
        if more == 0 { shown } else { format!("{shown} and {more} more") }
    }

    /// Returns a contest's original name.
    pub(super) fn title(&self, key: &str) -> String {
        self.0.get(key).map(|listed| listed.name.clone()).unwrap_or_default()
    }
}

/// Makes duplicate names unique by appending a number.
pub(super) fn make_unique<'a>(names: impl IntoIterator<Item = &'a mut String>) {
    let mut known = HashSet::new();
    for name in names {
        let alone = name.clone();
        for number in 2.. {
            if known.insert(name_key(name)) {
                break;
            }
            *name = format!("{alone} ({number})");
        }
    }
}

/// The target of a mark.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Target {
    /// The candidate with this index.
    Candidate(u16),
    /// A name that is not on the list of candidates. The mark is ignored.
    Unlisted,
    /// The mark does not count.
    Void,
}

/// Collects the ballots of one contest, mark by mark.
pub(super) struct MarkCollector {
    names: Names,
    marks: Vec<(u16, Target)>,
    written: RankingWriter,
    ballots: RankingCollector,
    scores: ScoreCollector,
    /// Reasons for skipping something, with their frequencies.
    notes: BTreeMap<&'static str, u64>,
}

impl MarkCollector {
    /// `listed` holds the export's candidates in its order.
    pub(super) fn new<'a>(options: &ReadOptions, listed: impl IntoIterator<Item = &'a str>) -> Result<Self, ReadError> {
        Ok(Self {
            names: Names::of_file(&options.candidates, listed)?,
            marks: Vec::new(),
            written: RankingWriter::default(),
            ballots: RankingCollector::new(options.one_by_one),
            scores: ScoreCollector::new(options.one_by_one),
            notes: BTreeMap::new(),
        })
    }

    /// Adds a mark for a candidate at a rank, from 1.
    pub(super) fn mark(&mut self, rank: u64, name: &str, line: u64) -> Result<(), ReadError> {
        let rank = checked(rank, line)?;
        let target = self.names.place(name, line, 1)?.map_or(Target::Unlisted, Target::Candidate);
        self.marks.push((rank, target));
        Ok(())
    }

    /// Adds a mark that does not count. Two at one rank are an overvote.
    pub(super) fn void(&mut self, rank: u64, line: u64) -> Result<(), ReadError> {
        self.marks.push((checked(rank, line)?, Target::Void));
        Ok(())
    }

    /// Ends a ranked ballot.
    pub(super) fn cast_ranks(&mut self) -> Result<(), ReadError> {
        self.written.clear();
        self.marks.sort_unstable();
        self.marks.dedup_by(|one, other| one == other && one.1 != Target::Void);
        let (mut named, mut here) = (Vec::<u16>::new(), Vec::new());
        let mut next = 1;
        for marks in self.marks.chunk_by(|one, other| one.0 == other.0) {
            let Some((rank, _)) = marks.first() else { continue };
            (next..*rank).for_each(|_| self.written.rank([]));
            next = rank + 1;
            here.clear();
            here.extend(
                marks.iter().filter_map(|(_, target)| if let Target::Candidate(place) = target { Some(*place) } else { None }),
            );
            let void = marks.iter().filter(|(_, target)| *target == Target::Void).count();
            let marked = here.len();
            // A candidate keeps only their best rank.
            here.retain(|place| !named.contains(place));
            if marked > 1 && here.len() < 2 || marked == 0 && void > 1 {
                self.written.overvote();
                break;
            }
            if marked > 0 && here.is_empty() {
                self.written.repeat();
            } else if marked > 0 || void > 0 {
                self.written.rank(here.iter().copied());
            }
            named.extend_from_slice(&here);
        }
        self.marks.clear();
        self.ballots.add(1, &self.written)
    }

    /// Ends an unranked ballot, which may have up to `allowed` marks.
    pub(super) fn cast_marks(&mut self, allowed: Option<u64>) -> Result<(), ReadError> {
        self.marks.iter_mut().for_each(|(rank, _)| *rank = 1);
        if allowed.is_some_and(|allowed| self.marks.len() as u64 > allowed) {
            return self.cast_invalid();
        }
        self.cast_ranks()
    }

    /// Ends a ballot that has too many marks, or cannot be read.
    pub(super) fn cast_invalid(&mut self) -> Result<(), ReadError> {
        self.marks.clear();
        self.written.clear();
        self.written.overvote();
        self.ballots.add(1, &self.written)
    }

    /// Adds a ballot with these scores.
    pub(super) fn cast_scores(&mut self, votes: &[(&str, u64)], line: u64) -> Result<(), ReadError> {
        let mut scores = BTreeMap::<u16, u16>::new();
        for (name, votes) in votes {
            let Some(place) = self.names.place(name, line, 1)? else { continue };
            let score = scores.entry(place).or_default();
            let sum = u64::from(*score).checked_add(*votes).and_then(|sum| u16::try_from(sum).ok());
            let what = format_args!("`{name}` is given more than {MAX_SCORE} votes");
            *score = sum.filter(|sum| *sum <= MAX_SCORE).ok_or_else(|| ReadError::wrong(line, what))?;
        }
        let scores: Vec<_> = scores.into_iter().filter(|(_, score)| *score > 0).collect();
        self.scores.add(1, &scores)
    }

    /// Records that something was skipped.
    pub(super) fn note(&mut self, what: &'static str) {
        *self.notes.entry(what).or_default() += 1;
    }

    /// Returns the collected ballots.
    pub(super) fn finish(self, format: Format, title: String, seats: Option<u16>) -> BallotFile {
        let Candidates { names, places, notes } = self.names.finish();
        let lines = self.ballots.lines() + self.scores.lines();
        let ballots = if self.scores.lines() == 0 {
            Ballots::Rankings(self.ballots.renumbered(&places))
        } else {
            Ballots::Scores(self.scores.renumbered(&places))
        };
        let mut file = BallotFile { title, seats, ..BallotFile::new(format, names, ballots, lines) };
        file.notes.extend(notes);
        file.notes.extend(self.notes.into_iter().map(|(what, times)| Note(format!("{what}: {times}"))));
        file
    }
}

fn checked(rank: u64, line: u64) -> Result<u16, ReadError> {
    let known = u16::try_from(rank).ok().filter(|rank| (1..=MAX_OPTIONS).contains(&usize::from(*rank)));
    known.ok_or_else(|| ReadError::wrong(line, format_args!("there is a rank {rank}; ranks are from 1 to {MAX_OPTIONS}")))
}

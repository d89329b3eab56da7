//! Marks that only paper ballots have, and the user's rules for them: pooled write-ins, and candidates ranked twice.
//!
//! A rule that differs from the default is recorded in [`BallotFile::said`], so that reports can repeat the count.

use serde::Deserialize;
use voting_count::CountMethodId;

use super::{Advice, BallotFile, Ballots, Format, Note, Setting, listed};

/// Words that make a name a pool of write-ins.
const POOL_WORDS: [&str; 7] = ["writein", "writeins", "uwi", "uwis", "undeclared", "scattering", "scatterings"];
/// Words that may accompany them. Any other word is taken for the name of a person.
const QUALIFIERS: [&str; 19] = [
    "all",
    "assigned",
    "candidate",
    "candidates",
    "not",
    "other",
    "others",
    "overall",
    "total",
    "totals",
    "unassigned",
    "uncertified",
    "unnamed",
    "unofficial",
    "unqualified",
    "unregistered",
    "unresolved",
    "vote",
    "votes",
];

/// What a count does with an entry such as `Write-in` or `UWI`, which pools the votes for many people.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum WriteIns {
    /// It is excluded before the first stage. Its votes are valid, and pass to their next preference.
    #[default]
    Exclude,
    /// It stands like any candidate.
    Keep,
}

/// What a count does when a ballot ranks a candidate for the second time.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Repeated {
    /// The later rank is ignored, and is not a skipped rank.
    #[default]
    Ignore,
    /// The ballot ends at the later rank.
    Exhaust,
}

impl BallotFile {
    /// Sets the rule for pooled write-ins.
    #[must_use]
    pub fn with_write_ins(mut self, rule: WriteIns) -> Self {
        self.said.retain(|(setting, _)| *setting != Setting::WriteIns);
        self.said.extend((rule == WriteIns::Keep).then(|| (Setting::WriteIns, "keep".to_owned())));
        self
    }

    /// Applies a rule for candidates who are ranked twice. [`Repeated::Exhaust`] shortens the ballots, so it cannot be undone.
    #[must_use]
    pub fn with_repeated(mut self, rule: Repeated) -> Self {
        if let (Repeated::Exhaust, false, Ballots::Rankings(ballots)) = (rule, self.has(Setting::Repeated), &mut self.ballots) {
            ballots.iter_mut().for_each(|ballot| ballot.ranking = ballot.ranking.before_repeat());
            self.said.push((Setting::Repeated, "exhaust".to_owned()));
        }
        self
    }

    /// Returns the indices of the entries that pool write-ins, ascending. A write-in with a name is a candidate like any other.
    #[must_use]
    pub fn write_in_pools(&self) -> Vec<u16> {
        let pools = (0..).zip(&self.candidates).filter(|(option, name)| is_pool(name) && !self.withdrawn.contains(option));
        pools.map(|(option, _)| option).collect()
    }

    /// Returns the reader's [notes](Self::notes), after one on the write-ins that a count excludes.
    #[must_use]
    pub fn notes_for_count(&self) -> Vec<Note> {
        let name = |option: u16| self.candidates.get(usize::from(option)).cloned();
        let names: Vec<String> = self.excluded().into_iter().filter_map(name).collect();
        let observation = match names.len() {
            0 => return self.notes.clone(),
            1 => format!("{} pools the write-ins, so it is excluded first", listed(&names)),
            _ => format!("{} pool the write-ins, so they are excluded first", listed(&names)),
        };
        std::iter::once(Note::with_advice(observation, &Advice::KeepWriteIns)).chain(self.notes.iter().cloned()).collect()
    }

    /// Returns a note if a method with one mark leaves the later choices of a table unread.
    #[doc(hidden)]
    #[must_use]
    pub fn note_on_later_choices(&self, method: CountMethodId) -> Option<Note> {
        let Ballots::Rankings(ballots) = &self.ballots else { return None };
        if method != CountMethodId::Plurality || self.format != Format::CsvRanks {
            return None;
        }
        let has_later_choices = ballots.iter().any(|ballot| ballot.ranking.tiers().skip(1).any(|tier| tier.single().is_some()));
        has_later_choices.then(|| Note("plurality counts only the first choice of each ballot".to_owned()))
    }

    /// Returns the candidates that a count excludes before its first stage.
    pub(crate) fn excluded(&self) -> Vec<u16> {
        if self.has(Setting::WriteIns) { Vec::new() } else { self.write_in_pools() }
    }

    fn has(&self, wanted: Setting) -> bool {
        self.said(wanted).is_some()
    }
}

/// Whether a name stands for write-ins in general. Numbers and punctuation do not matter: `Write-In (2)`, `(undeclared)`.
pub(crate) fn is_pool(name: &str) -> bool {
    let name = name.to_lowercase();
    let words: Vec<&str> = name.split(|c: char| !c.is_alphabetic()).filter(|word| !word.is_empty()).collect();
    let joined = words.join(" ").replace("write in", "writein");
    let mut words = joined.split(' ');
    words.clone().any(|word| POOL_WORDS.contains(&word))
        && words.all(|word| POOL_WORDS.contains(&word) || QUALIFIERS.contains(&word))
}

/// Whether a text stands in for marks that were removed to keep a ballot secret, such as `*** REDACTED ***`.
pub(super) fn is_redacted(text: &str) -> bool {
    let first = text.split(|c: char| !c.is_alphanumeric()).find(|word| !word.is_empty());
    first.is_some_and(|word| word.eq_ignore_ascii_case("redacted"))
}

/// The note on a file that numbers its candidates and repeats one, first in this line.
pub(super) fn repeats_note(line: u64) -> Note {
    Note::with_advice(format_args!("some ballots rank a candidate twice, the first in line {line}"), &Advice::EndAtRepeats)
}

/// The note on redacted ballots, which is followed by their number.
pub(super) const REDACTED: &str = "redacted ballots, which are unreadable and count for nobody";

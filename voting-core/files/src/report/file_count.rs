//! The count of a ballot file.

use std::ops::Deref;

use serde::Serialize;
use voting_count::{BallotBox, Count, CountMethodId, Digest, MajorityBase, Round, Rules, RulesError, Ties};

use super::{FileCountError, Result};
use crate::ballots::{Finding, Format, Note, Setting, are_two_sides};
use crate::source::Source;

/// A [`Count`] together with the file that it comes from: everything needed to report it and to repeat it.
#[derive(Debug)]
pub struct FileCount {
    pub(super) title: String,
    pub(super) file: File,
    /// The options that the user gave for reading the file, and for its irregular marks.
    pub(super) read_options: Vec<(Setting, String)>,
    pub(super) count: Count,
}

/// The file that was counted.
#[derive(Debug, Clone, Serialize)]
pub(super) struct File {
    pub(super) name: String,
    pub(super) sha256: Digest,
    pub(super) format: Format,
    #[serde(skip)]
    pub(super) taken_for: String,
}

impl Source {
    /// Settles the file's doubts and counts it.
    ///
    /// # Errors
    /// [`FileCountError`] if the rules do not fit the file.
    pub fn count(self, rules: &Rules) -> Result<FileCount> {
        let source = self.settle_doubts(rules)?;
        let has_blanks = |base| matches!(base, MajorityBase::WithAbstentions | MajorityBase::Entitled | MajorityBase::Present);
        let ignores_blanks = rules.thresholds.required().is_some_and(|required| !has_blanks(required.base()));
        let is_against_all = |note: &Note| matches!(note.finding(), Finding::AgainstAll { .. });
        if ignores_blanks && !rules.thresholds.is_motion() && source.file.notes.iter().any(is_against_all) {
            return Err(FileCountError::AgainstAll);
        }
        let title = rules.title.clone().filter(|title| !title.trim().is_empty()).unwrap_or_else(|| title(&source));
        let (format, read_options) = (source.file.format, source.file.said.clone());
        let file = File { name: source.name.clone(), sha256: source.digest, format, taken_for: source.file.describe_format() };
        let has_order = !rules.tie_order.is_empty() || !rules.settings.tie_order.is_empty();
        // Lists need no default, and an explicit lot would override their votes.
        let usual = (!has_order && !rules.method.is_list_method()).then(|| default_ties(rules.method, &source.file.candidates));
        match BallotBox::from(source).count(&Rules { ties: rules.ties.or(usual), ..rules.clone() }) {
            Ok(count) => Ok(FileCount { title, file, read_options, count }),
            Err(RulesError::NeedsScores(method)) => Err(FileCountError::NoScores { format, method }),
            Err(error) => Err(error.into()),
        }
    }
}

impl Deref for FileCount {
    type Target = Count;

    fn deref(&self) -> &Count {
        &self.count
    }
}

impl FileCount {
    /// Whether the rounds transfer votes between options.
    pub(super) fn has_transfers(&self) -> bool {
        !self.outcome.rounds.is_empty() && !self.method.is_list_method()
    }

    /// Returns the candidates who have withdrawn, without the pooled write-ins.
    pub(super) fn withdrawals(&self) -> Vec<u16> {
        self.withdrawn.iter().copied().filter(|option| !self.excluded.contains(option)).collect()
    }

    /// Returns the winners in order of election. Re-open nominations is not one.
    pub(super) fn winners(&self) -> impl Iterator<Item = u16> + '_ {
        self.outcome.elected().filter(|option| !self.reopens(*option))
    }

    /// Whether an option means "re-open nominations".
    pub(super) fn reopens(&self, option: u16) -> bool {
        self.thresholds.reopen() == Some(option)
    }

    /// The number of seats that re-open nominations has won.
    pub(super) fn vacant_seats(&self) -> u16 {
        self.thresholds.reopen().map_or(0, |option| self.won(option))
    }

    /// Whether the motion is carried, if the count is of a motion.
    pub(super) fn is_carried(&self) -> Option<bool> {
        self.thresholds.is_motion().then(|| self.won(0) > 0)
    }

    /// The last round.
    pub(super) fn last_round(&self) -> Option<&Round> {
        self.outcome.rounds.last()
    }
}

/// Returns the rule for ties if the user gives none. No lot decides between any two answers whose sides are known.
pub(super) fn default_ties(method: CountMethodId, options: &[String]) -> Ties {
    if are_two_sides(options) && !method.is_list_method() { Ties::Fail } else { method.default_ties(options) }
}

fn title(source: &Source) -> String {
    if source.file.title.is_empty() {
        let stem = std::path::Path::new(&source.name).file_stem();
        return stem.map(|stem| stem.to_string_lossy().into_owned()).unwrap_or_default();
    }
    source.file.title.clone()
}

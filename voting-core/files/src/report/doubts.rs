//! Resolves names that may or may not be candidates by counting both ways. If the winners differ, the user must decide.

use voting_count::{Ballots, CountMethodId};

use super::{FileCount, FileCountError, Result, Rules, Source};
use crate::ballots::{BallotFile, Note, may_be_no_ballot};

impl Source {
    /// Resolves the file's doubts by keeping or removing the doubtful candidates. For a motion, it leaves two options: for, and
    /// then against.
    ///
    /// # Errors
    /// [`FileCountError`] if the choice changes the winners, or if [it is unknown](BallotFile::with_for) which answer means for.
    pub fn settle_doubts(self, rules: &Rules) -> Result<Self> {
        self.settle_doubts_by(rules, &|source| source.settle_doubts(rules)?.count_plainly(rules))
    }

    /// Like [`Source::settle_doubts`], for another way to `count`.
    pub(super) fn settle_doubts_by(self, rules: &Rules, count: &dyn Fn(Self) -> Result<FileCount>) -> Result<Self> {
        let source = self.settle_columns(count)?;
        let has_marks = rules.method == CountMethodId::Plurality && matches!(source.file.ballots, Ballots::Rankings(_));
        if !(rules.thresholds.is_motion() && has_marks) {
            return Ok(source);
        }
        let file = source.file.into_motion().map_err(|error| FileCountError::Motion(Box::new(error)))?;
        Ok(Self { file, ..source })
    }

    fn settle_columns(self, count: &dyn Fn(Self) -> Result<FileCount>) -> Result<Self> {
        if self.file.doubts.is_empty() {
            return Ok(self);
        }
        let doubts = self.file.doubts.clone();
        let sure = |file: BallotFile| BallotFile { doubts: Vec::new(), ..file };
        let with = Self { file: sure(self.file.clone()), ..self.clone() };
        let options: Vec<u16> = doubts.iter().map(|doubt| doubt.option).collect();
        let without = Self { file: sure(without_doubtful_ballots(self.file).without(&options)), ..self };
        let columns: Vec<String> =
            options.iter().filter_map(|option| with.file.candidates.get(usize::from(*option)).cloned()).collect();
        // Either count can fail: removing the columns may leave no candidates.
        let [one, other] = [&with, &without].map(|source| count(source.clone()));
        let elected = |counted: &FileCount| {
            let mut elected: Vec<String> = counted.elected().into_iter().map(str::to_owned).collect();
            elected.sort_unstable();
            elected
        };
        let (one, other) = match (one, other) {
            (Ok(one), Ok(other)) => (elected(&one), elected(&other)),
            // A doubtful name must not win just because the others would tie.
            (Ok(one), Err(FileCountError::OpenTie { .. })) => (elected(&one), Vec::new()),
            (Ok(_), Err(_)) => return Ok(with),
            (Err(_), Ok(_)) if doubts.iter().all(|doubt| !doubt.stands_usually) => return Ok(without),
            (Err(error), _) => return Err(error),
        };
        if one != other {
            return Err(FileCountError::Doubt { columns, with: one, without: other });
        }
        if doubts.iter().all(|doubt| doubt.stands_usually) {
            return Ok(with);
        }
        let (mut settled, names) = (without, columns.join("`, `"));
        settled.file.notes.push(Note(format!("`{names}` is not treated as a candidate; this does not change who is elected")));
        Ok(settled)
    }
}

/// Removes the ballots that may be none, such as `Absent`. As blank ones, they would still count towards a quorum.
fn without_doubtful_ballots(mut file: BallotFile) -> BallotFile {
    let mut options: Vec<u16> = file.doubts.iter().map(|doubt| doubt.option).collect();
    options.retain(|option| file.candidates.get(usize::from(*option)).is_some_and(|name| may_be_no_ballot(name, file.format)));
    if let Ballots::Rankings(ballots) = &mut file.ballots {
        ballots.retain(|ballot| ballot.ranking.is_empty() || ballot.ranking.options().any(|option| !options.contains(&option)));
    }
    file
}

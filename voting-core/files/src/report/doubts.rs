//! Resolves names and columns that may or may not be candidates by counting both ways. If the winners differ, the user must decide.

use voting_count::{Ballots, CountMethodId};

use super::{FileCount, FileCountError, Result, Rules, Source};
use crate::ballots::{BallotFile, Format, Note, names_a_figure, says_absent};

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
        let source = self.settle_names(rules, count)?.settle_columns(count)?;
        let has_marks = rules.method == CountMethodId::Plurality && matches!(source.file.ballots, Ballots::Rankings(_));
        if !(rules.thresholds.is_motion() && has_marks) {
            return Ok(source);
        }
        let file = source.file.into_motion().map_err(|error| FileCountError::Motion(Box::new(error)))?;
        Ok(Self { file, ..source })
    }

    /// Refuses a file if a name that may be nobody's, such as `Absent`, is elected or changes who is. Otherwise it leaves out the
    /// absent, who would raise the turnout.
    fn settle_names(mut self, rules: &Rules, count: &dyn Fn(Self) -> Result<FileCount>) -> Result<Self> {
        let mut names = Vec::new();
        let file = &mut self.file;
        file.doubts.retain(|doubt| {
            let Some(name) = file.candidates.get(usize::from(doubt.option)) else { return true };
            let is_a_row = matches!(file.format, Format::CsvTotals | Format::CsvAnswers);
            // The answers of a motion are often phrases.
            if says_absent(name) || (is_a_row && (names_a_figure(name) || !rules.thresholds.is_motion())) {
                names.push(name.clone());
            }
            !is_a_row && !says_absent(name)
        });
        if names.is_empty() {
            return Ok(self);
        }
        let with = match count(self.clone()) {
            Ok(counted) => elected(&counted),
            // The real count explains the tie, and comes back here with the decision.
            Err(FileCountError::OpenTie { .. }) => return Ok(self),
            Err(error) => return Err(error),
        };
        let other = count(Self { file: without_votes_for(self.file.clone(), &names), ..self.clone() });
        let mut without = other.as_ref().map(elected).unwrap_or_default();
        without.retain(|name| !names.contains(name));
        if with != without {
            return Err(FileCountError::Doubt { columns: names, with, without });
        }
        names.retain(|name| says_absent(name));
        Ok(self.without_the_absent(&names, count))
    }

    fn without_the_absent(mut self, names: &[String], count: &dyn Fn(Self) -> Result<FileCount>) -> Self {
        if names.is_empty() {
            return self;
        }
        self.file = without_votes_for(self.file, names);
        for name in names {
            let note = format!("`{name}` is read as people who did not vote; if it is an answer, list it among the candidates");
            self.file.notes.push(Note(note));
        }
        let options: Vec<u16> =
            (0..).zip(&self.file.candidates).filter(|(_, name)| names.contains(name)).map(|(at, _)| at).collect();
        let removed = Self { file: self.file.clone().without(&options), ..self.clone() };
        // The rules may mention the name, as an order for ties has to.
        if count(removed.clone()).is_ok() { removed } else { self }
    }

    fn settle_columns(self, count: &dyn Fn(Self) -> Result<FileCount>) -> Result<Self> {
        if self.file.doubts.is_empty() {
            return Ok(self);
        }
        let doubts = self.file.doubts.clone();
        let sure = |file: BallotFile| BallotFile { doubts: Vec::new(), ..file };
        let with = Self { file: sure(self.file.clone()), ..self.clone() };
        let options: Vec<u16> = doubts.iter().map(|doubt| doubt.option).collect();
        let without = Self { file: sure(self.file.without(&options)), ..self };
        let columns: Vec<String> =
            options.iter().filter_map(|option| with.file.candidates.get(usize::from(*option)).cloned()).collect();
        // Either count can fail: removing the columns may leave no candidates.
        let [one, other] = [&with, &without].map(|source| count(source.clone()));
        let (one, other) = match (one, other) {
            (Ok(one), Ok(other)) => (elected(&one), elected(&other)),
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

fn elected(counted: &FileCount) -> Vec<String> {
    let mut elected: Vec<String> = counted.elected().into_iter().map(str::to_owned).collect();
    elected.sort_unstable();
    elected
}

/// Removes the votes for these names as a list of candidates would. The names keep their places, so that rules and lots still fit.
fn without_votes_for(mut file: BallotFile, names: &[String]) -> BallotFile {
    let places: Vec<Option<u16>> =
        (0..).zip(&file.candidates).map(|(option, name)| (!names.contains(name)).then_some(option)).collect();
    let is_no_ballot = |option: u16| {
        file.candidates
            .get(usize::from(option))
            .is_some_and(|name| names.contains(name) && (says_absent(name) || names_a_figure(name)))
    };
    // As blank ballots, these would still count towards a quorum.
    match &mut file.ballots {
        Ballots::Rankings(ballots) => {
            ballots.retain(|ballot| ballot.ranking.is_empty() || !ballot.ranking.options().all(is_no_ballot));
        }
        Ballots::Scores(ballots) => {
            ballots.retain(|ballot| {
                let mut scored = ballot.scores.iter().filter(|(_, score)| *score > 0).peekable();
                scored.peek().is_none() || !scored.all(|(option, _)| is_no_ballot(*option))
            });
        }
    }
    file.renumber_ballots(&places);
    file
}

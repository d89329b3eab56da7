//! Resolves columns that may or may not be candidates by counting both ways. If the winners differ, the user must decide.

use super::{CountError, FileCount, Result, Rules, Source};
use crate::formats::ballots::{BallotFile, Note, Setting};

impl Source {
    /// Resolves the file's doubts by keeping or removing the doubtful candidates.
    ///
    /// # Errors
    /// [`CountError`] if the choice changes the winners.
    pub fn resolve_doubts(self, rules: &Rules) -> Result<Self> {
        if self.file.doubts.is_empty() {
            return Ok(self);
        }
        let doubts = self.file.doubts.clone();
        let sure = |file: BallotFile| BallotFile { doubts: Vec::new(), ..file };
        let with = Self { file: sure(self.file.clone()), ..self.clone() };
        let options: Vec<u16> = doubts.iter().map(|doubt| doubt.option).collect();
        let without = Self { file: sure(self.file.without(&options)), ..self };
        let names: Vec<String> =
            options.iter().filter_map(|option| with.file.candidates.get(usize::from(*option)).cloned()).collect();
        let names = names.join("`, `");
        // Either count can fail: removing the columns may leave no candidates.
        let [one, other] = [&with, &without].map(|source| FileCount::of(source.clone(), rules.clone()));
        let elected = |counted: &FileCount| {
            let mut elected: Vec<String> = counted.elected().into_iter().map(str::to_owned).collect();
            elected.sort_unstable();
            elected
        };
        let (one, other) = match (one, other) {
            (Ok(one), Ok(other)) => (elected(&one), elected(&other)),
            (Ok(_), Err(_)) => return Ok(with),
            (Err(_), Ok(_)) if doubts.iter().all(|doubt| !doubt.stands_usually) => return Ok(without),
            (Err(error), _) => return Err(error),
        };
        if one != other {
            let who = |elected: &[String]| if elected.is_empty() { "nobody".to_owned() } else { elected.join(", ") };
            return Err(CountError::new(
                format!("is `{names}` a candidate? With it {} would be elected, without it {}", who(&one), who(&other)),
                format!(
                    "name the columns that have candidates with {}, or the candidates with {}",
                    Setting::CandidateColumns,
                    Setting::Candidates
                ),
            ));
        }
        if doubts.iter().all(|doubt| doubt.stands_usually) {
            return Ok(with);
        }
        let mut settled = without;
        settled.file.notes.push(Note(format!("`{names}` is taken for no candidate; who is elected does not depend on it")));
        Ok(settled)
    }

    /// The former name of [`Self::resolve_doubts`].
    #[deprecated(note = "renamed to `resolve_doubts`")]
    pub fn settled(self, rules: &Rules) -> Result<Self> {
        self.resolve_doubts(rules)
    }
}

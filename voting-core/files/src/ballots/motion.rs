//! Finds out which of a file's answers is the vote for a motion.
//!
//! A count takes the first option as "for". The order of a file says nothing about that: it may be alphabetical.

use super::answers::{Side, opposite, side_among};
use super::words::names_nobody;
use super::{Advice, BallotFile, Ballots, Finding, Note, ReadError, Reason, Setting, listed};

impl BallotFile {
    /// Says which answer is the vote for a motion. It is needed unless the answers are words such as `Yes` and `No`.
    #[must_use]
    pub fn with_for(mut self, answer: &str) -> Self {
        self.said.retain(|(setting, _)| *setting != Setting::For);
        self.said.push((Setting::For, answer.to_owned()));
        self
    }

    /// Whether most of the options are answers such as `Yes` and `No`, rather than candidates.
    #[must_use]
    pub fn looks_like_a_motion(&self) -> bool {
        let is_answer = |name: &&String| side_among(name, self.candidates.iter().map(String::as_str)).is_some();
        self.candidates.iter().filter(is_answer).count() * 2 > self.candidates.len()
    }

    /// Leaves two options, for and then against, and notes which is which. Abstentions become blank ballots.
    pub(crate) fn into_motion(mut self) -> Result<Self, ReadError> {
        let sides = self.sides()?;
        let on = |wanted: Option<Side>| -> Vec<String> {
            self.candidates.iter().zip(&sides).filter(|(_, side)| **side == wanted).map(|(name, _)| name.clone()).collect()
        };
        let (ayes, noes, others) = (on(Some(Side::For)), on(Some(Side::Against)), on(None));
        // A unanimous file names only one side.
        let name = |side: &[String], other: &[String], usual: &str| {
            let is_free = |name: &String| !self.candidates.contains(name);
            let missing = || other.first().and_then(|other| opposite(other)).filter(is_free);
            side.first().cloned().or_else(missing).unwrap_or_else(|| usual.to_owned())
        };
        let names = vec![name(&ayes, &noes, "For"), name(&noes, &ayes, "Against")];
        let meanings = [(&ayes, "a vote for the motion"), (&noes, "a vote against the motion"), (&others, "an abstention")];
        let readings = meanings.into_iter().flat_map(|(words, meaning)| words.iter().map(move |word| (word, meaning)));
        let readings: Vec<String> = readings.map(|(word, meaning)| format!("`{word}` is read as {meaning}")).collect();
        self.notes.retain(|note| !matches!(note.finding(), Finding::SameAnswer { .. }));
        self.notes.push(Note(readings.join("; ")));

        let places: Vec<Option<u16>> = sides.iter().map(|side| side.map(|side| u16::from(side == Side::Against))).collect();
        if let Ballots::Rankings(ballots) = &mut self.ballots {
            ballots.iter_mut().for_each(|ballot| ballot.ranking = ballot.ranking.renumbered(&places));
        }
        let mut withdrawn: Vec<u16> = self.withdrawn.iter().filter_map(|option| *places.get(usize::from(*option))?).collect();
        withdrawn.sort_unstable();
        withdrawn.dedup();
        Ok(Self { candidates: names, withdrawn, tie_order: Vec::new(), ..self })
    }

    /// Returns each candidate's side, or `None` for one that does not count.
    fn sides(&self) -> Result<Vec<Option<Side>>, ReadError> {
        let known = |name: &str| side_among(name, self.candidates.iter().map(String::as_str));
        let is_listed = self.said(Setting::Candidates).is_some();
        // A file that numbers its options keeps those that the user has not listed, as withdrawn.
        let counts = |(option, name): &(u16, &String)| {
            !(is_listed && self.withdrawn.contains(option)) && (known(name).is_some() || !names_nobody(name))
        };
        let answers: Vec<String> = (0..).zip(&self.candidates).filter(counts).map(|(_, name)| name.clone()).collect();
        let are_known = answers.iter().all(|name| known(name).is_some());
        if answers.len() > 2 && !are_known {
            let what = format!("a motion has two answers, for and against, but the file has {}", listed(&answers));
            return Err(ReadError::ambiguous(Setting::Candidates, what, Advice::NameCandidatesOrCorrect).with_choices(&answers));
        }
        let ask =
            |what: String| ReadError::ambiguous(Setting::For, what, Advice::SayWhichIsFor(answers.clone())).with_choices(&answers);
        let aye = match (self.said(Setting::For), answers.first()) {
            (Some(said), _) => {
                let found = answers.iter().find(|name| name.to_lowercase() == said.trim().to_lowercase());
                Some(found.ok_or_else(|| match answers.as_slice() {
                    [only] => {
                        let what = format!("no ballot says `{said}`; the only answer is `{only}`");
                        ReadError::ambiguous(Setting::Candidates, what, Advice::NameBothAnswers)
                    }
                    _ => ask(format!("no answer is called `{said}`")),
                })?)
            }
            (None, Some(first)) if is_listed && answers.len() == 2 && known(first) == Some(Side::Against) => {
                let what = format!("the first option of a motion means \"for\", but the list has `{first}` first");
                return Err(ReadError::new(Reason::Ambiguous(Setting::For), what, Advice::NameBothAnswers).with_choices(&answers));
            }
            (None, Some(first)) if is_listed && answers.len() == 2 && !are_known => Some(first),
            (None, _) if are_known => None,
            (None, _) => {
                let names: Vec<String> = answers.iter().map(|name| format!("`{name}`")).collect();
                let or_none = if answers.len() == 1 { ", or one that nobody chose" } else { "" };
                return Err(ask(format!("which answer means \"for\": {}{or_none}?", names.join(" or "))));
            }
        };
        let side = |name: &String| match aye {
            None => known(name),
            Some(aye) if name == aye || (answers.len() > 2 && known(name) == known(aye)) => Some(Side::For),
            Some(_) => Some(Side::Against),
        };
        Ok(self.candidates.iter().map(|name| side(name).filter(|_| answers.contains(name))).collect())
    }
}

//! Words such as `Blank` and `Spoilt` in place of a candidate. They mean the same in every format, unless the user lists them as
//! candidates.

use voting_count::ranking::{Ranking, RankingWriter};

use super::answers::side_among;
use super::names::Names;
use super::words::{NonVote, non_vote};
use super::{Advice, BallotFile, Ballots, ReadError, Reason};

/// Whether some of these options would not be read as candidates, unless they are listed.
#[cfg(feature = "reports")]
pub(crate) fn has_non_votes(options: &[String]) -> bool {
    options.iter().any(|name| meaning_among(name, options).is_some())
}

/// `No vote` is an answer beside `Yes vote`, and otherwise a blank ballot.
fn meaning_among(name: &str, options: &[String]) -> Option<NonVote> {
    non_vote(name).filter(|_| side_among(name, options.iter().map(String::as_str)).is_none())
}

impl BallotFile {
    /// Turns the votes for such words into blank or invalid ones, and removes the words from the candidates.
    pub(super) fn without_non_votes(mut self, listed: &[String]) -> Result<Self, ReadError> {
        let mut meanings: Vec<Option<NonVote>> = self.candidates.iter().map(|name| meaning_among(name, &self.candidates)).collect();
        if meanings.iter().all(Option::is_none) {
            return Ok(self);
        }
        let (listed, mut words) = (Names::new(listed)?, Vec::new());
        let has_scores = matches!(self.ballots, Ballots::Scores(_));
        for ((option, name), meaning) in (0_u16..).zip(&self.candidates).zip(&mut meanings) {
            *meaning = meaning.filter(|_| !listed.knows(name));
            let Some(meaning) = *meaning else { continue };
            words.push(option);
            // Scores have no overvote.
            let meaning = if has_scores { NonVote::Blank } else { meaning };
            self.notes.push(meaning.note(name));
        }
        if words.len() == self.candidates.len() {
            return Err(ReadError::new(Reason::Wrong, "no ballot names anybody", Advice::NameCandidates));
        }
        if let Ballots::Rankings(ballots) = &mut self.ballots {
            ballots.iter_mut().for_each(|ballot| ballot.ranking = reread(&ballot.ranking, &meanings));
        }
        Ok(self.without(&words))
    }
}

/// Replaces each word in a ranking by what it means.
fn reread(ranking: &Ranking, meanings: &[Option<NonVote>]) -> Ranking {
    let meaning = |option: u16| meanings.get(usize::from(option)).copied().flatten();
    let mut writer = RankingWriter::default();
    for (place, tier) in ranking.tiers().enumerate() {
        let mut candidates = tier.options().filter(|option| meaning(*option).is_none()).peekable();
        let says_invalid = tier.options().any(|option| meaning(option) == Some(NonVote::Invalid));
        // Some formats put everything that a voter has not ranked into a shared last rank.
        if tier.is_overvoted() || (says_invalid && (place == 0 || candidates.peek().is_none())) {
            writer.overvote();
        } else if tier.options().next().is_none() && !tier.is_skipped() {
            writer.repeat();
        } else {
            writer.rank(candidates);
        }
    }
    writer.ranking()
}

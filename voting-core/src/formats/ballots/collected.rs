//! Collects ballots while a file is parsed, merging identical ones.

use std::hash::Hash;

use indexmap::{Equivalent, IndexMap};

use super::{BallotFileError, Reason};
use crate::formats::blt::BltBallot;
use crate::formats::rankings_csv::ScoreBallot;
use crate::ranking::{Ranking, RankingWriter};

/// Most distinct ballots; a national election has fewer.
const MAX_DISTINCT: usize = 10_000_000;

/// Rankings read so far.
pub(super) struct Collected {
    kept: Kept<Ranking>,
    sum: Sum,
}

/// Ballots with their multiplicities.
enum Kept<T> {
    /// Identical ballots merged, in order of first occurrence.
    Together(IndexMap<T, u64>),
    OneByOne(Vec<(T, u64)>),
}

/// The numbers of ballots and lines so far.
#[derive(Default)]
struct Sum {
    ballots: u64,
    lines: u64,
}

impl Sum {
    /// Adds a line of `count` ballots. Returns whether `count` is positive.
    fn add(&mut self, count: u64) -> Result<bool, BallotFileError> {
        self.ballots = self.ballots.checked_add(count).ok_or_else(|| too_many("there are more than 2^64 − 1 ballots"))?;
        self.lines += u64::from(count > 0);
        Ok(count > 0)
    }
}

fn too_many(what: &str) -> BallotFileError {
    BallotFileError::new(Reason::TooLarge, what, "correct the numbers of ballots, or count a part of them")
}

impl<T: Hash + Eq> Kept<T> {
    fn new(one_by_one: bool) -> Self {
        if one_by_one { Self::OneByOne(Vec::new()) } else { Self::Together(IndexMap::new()) }
    }

    fn add<Q: Hash + Equivalent<T> + ?Sized>(
        &mut self,
        count: u64,
        said: &Q,
        own: impl FnOnce() -> T,
    ) -> Result<(), BallotFileError> {
        let distinct = match self {
            Self::OneByOne(ballots) => {
                ballots.push((own(), count));
                ballots.len()
            }
            Self::Together(ballots) => {
                match ballots.get_mut(said) {
                    Some(times) => *times += count, // a part of the sum
                    None => {
                        ballots.insert(own(), count);
                    }
                }
                ballots.len()
            }
        };
        if distinct > MAX_DISTINCT { Err(too_many("there are more than ten million different ballots")) } else { Ok(()) }
    }

    fn into_ballots<B>(self, ballot: impl Fn((T, u64)) -> B) -> Vec<B> {
        match self {
            Self::OneByOne(ballots) => ballots.into_iter().map(ballot).collect(),
            Self::Together(ballots) => ballots.into_iter().map(ballot).collect(),
        }
    }
}

impl Collected {
    pub(super) fn new(one_by_one: bool) -> Self {
        Self { kept: Kept::new(one_by_one), sum: Sum::default() }
    }

    /// Adds `count` ballots with this ranking.
    pub(super) fn add(&mut self, count: u64, ranking: &RankingWriter) -> Result<(), BallotFileError> {
        if self.sum.add(count)? { self.kept.add(count, ranking.entries(), || ranking.ranking()) } else { Ok(()) }
    }

    /// Number of lines with at least one ballot.
    pub(super) const fn lines(&self) -> u64 {
        self.sum.lines
    }

    pub(super) fn ballots(self) -> Vec<BltBallot> {
        self.kept.into_ballots(|(ranking, count)| BltBallot { count, ranking })
    }

    /// Returns the ballots with each candidate mapped to its index in `places`.
    pub(super) fn renumbered(self, places: &[u16]) -> Vec<BltBallot> {
        let places: Vec<Option<u16>> = places.iter().copied().map(Some).collect();
        self.kept.into_ballots(|(ranking, count)| BltBallot { count, ranking: ranking.renumbered(&places) })
    }
}

/// Scores read so far.
pub(super) struct Scored {
    kept: Kept<Box<[(u16, u16)]>>,
    sum: Sum,
}

impl Scored {
    pub(super) fn new(one_by_one: bool) -> Self {
        Self { kept: Kept::new(one_by_one), sum: Sum::default() }
    }

    /// Adds `count` ballots with these scores, which are sorted by candidate index.
    pub(super) fn add(&mut self, count: u64, scores: &[(u16, u16)]) -> Result<(), BallotFileError> {
        if self.sum.add(count)? { self.kept.add(count, scores, || scores.into()) } else { Ok(()) }
    }

    /// Number of lines with at least one ballot.
    pub(super) const fn lines(&self) -> u64 {
        self.sum.lines
    }

    /// Returns the ballots with each candidate mapped to its index in `places`.
    pub(super) fn renumbered(self, places: &[u16]) -> Vec<ScoreBallot> {
        let placed = |(place, score): &(u16, u16)| (places.get(usize::from(*place)).copied().unwrap_or(*place), *score);
        self.kept.into_ballots(|(scores, count)| {
            let mut scores: Box<[(u16, u16)]> = scores.iter().map(placed).collect();
            scores.sort_unstable();
            ScoreBallot { count, scores }
        })
    }

    pub(super) fn ballots(self) -> Vec<ScoreBallot> {
        self.kept.into_ballots(|(scores, count)| ScoreBallot { count, scores })
    }
}

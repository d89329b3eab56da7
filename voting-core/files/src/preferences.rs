//! Builds rankings from candidate numbers, checking that each exists and counts once.

use voting_count::ranking::RankingWriter;

use super::blt::BltReason;

/// A reusable builder for one ballot's preferences.
pub(crate) struct Preferences {
    /// Per candidate, the stamp of the last ballot that named it.
    seen: Vec<u64>,
    stamp: u64,
    ranking: RankingWriter,
    /// The rank that is being read.
    tier: Vec<u16>,
    /// Whether that rank names a candidate who has a better one.
    is_repeated: bool,
}

impl Preferences {
    pub(crate) fn new(candidates: usize) -> Self {
        Self { seen: vec![0; candidates], stamp: 0, ranking: RankingWriter::default(), tier: Vec::new(), is_repeated: false }
    }

    /// Starts a new ballot.
    pub(crate) fn begin(&mut self) {
        self.stamp += 1;
        self.ranking.clear();
        self.tier.clear();
        self.is_repeated = false;
    }

    /// Returns a candidate's index, after checking that it exists and is new on this ballot.
    #[inline]
    fn once(&mut self, number: u64) -> Result<u16, BltReason> {
        let candidates = self.seen.len();
        let place = number.checked_sub(1).and_then(|place| usize::try_from(place).ok());
        let Some((place, seen)) = place.and_then(|place| Some((place, self.seen.get_mut(place)?))) else {
            return Err(BltReason::UnknownCandidate { actual: number, candidates });
        };
        let place = place as u16; // there are at most MAX_OPTIONS candidates
        if std::mem::replace(seen, self.stamp) == self.stamp { Err(BltReason::Repeated(place + 1)) } else { Ok(place) }
    }

    /// Adds a candidate to the current rank, by number from 1.
    pub(crate) fn add(&mut self, number: u64) -> Result<(), BltReason> {
        let place = self.once(number)?;
        self.tier.push(place);
        Ok(())
    }

    /// Like [`Self::add`], but records a candidate who is already on the ballot as a repeat. Returns whether it was one.
    pub(crate) fn add_or_repeat(&mut self, number: u64) -> Result<bool, BltReason> {
        match self.add(number) {
            Err(BltReason::Repeated(number)) => {
                self.is_repeated |= !self.tier.contains(&(number - 1));
                Ok(true)
            }
            added => added.map(|()| false),
        }
    }

    /// Appends a rank with one candidate.
    #[inline]
    pub(crate) fn next(&mut self, number: u64) -> Result<(), BltReason> {
        let place = self.once(number)?;
        self.ranking.next(place);
        Ok(())
    }

    /// Ends the current rank, unless it is empty.
    pub(crate) fn end_rank(&mut self) {
        if std::mem::take(&mut self.is_repeated) {
            self.ranking.repeat();
        }
        if !self.tier.is_empty() {
            self.ranking.rank(self.tier.drain(..));
        }
    }

    /// Appends a skipped rank.
    pub(crate) fn skip(&mut self) {
        self.end_rank();
        self.ranking.rank([]);
    }

    /// Ends the ballot and returns its ranking.
    pub(crate) fn ranking(&mut self) -> &RankingWriter {
        self.end_rank();
        &self.ranking
    }
}

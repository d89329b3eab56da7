//! Whether 1 is the best of the numbers beside the candidates. No file says so, but the ballots can cast doubt on it.

use super::vocabulary::folded;
use crate::ballots::{Advice, Note, ReadError, Reason, Setting};
use crate::blt::clip;

/// In fewer rows, a shared first place is a coincidence.
const MIN_ROWS_OF_EVIDENCE: u64 = 5;
const GIVE_TOTALS: &str = "put the names in one column, and their totals in a column called `votes`";

/// What the rows suggest about the direction of their numbers.
#[derive(Debug, Default)]
pub(super) struct Direction {
    /// Rows with numbers.
    rows: u64,
    /// Rows in which several candidates share the lowest number while the highest stands alone. Voters tell their favourites apart
    /// and lump the rest together, so these suggest that the lowest is the worst.
    lumped_low: u64,
    /// Rows with the opposite pattern.
    lumped_high: u64,
    /// Rows without a 1, or with a number above the number of candidates.
    unlike_ranks: u64,
}

impl Direction {
    /// Records a row's numbers, ascending. `candidates` is the number of their columns.
    pub(super) fn visit(&mut self, numbers: impl DoubleEndedIterator<Item = u64> + Clone, candidates: usize) {
        let (mut up, mut down) = (numbers.clone(), numbers.rev());
        let (Some(lowest), Some(highest)) = (up.next(), down.next()) else { return };
        let (is_low_shared, is_high_shared) = (up.next() == Some(lowest), down.next() == Some(highest));
        self.rows += 1;
        self.lumped_low += u64::from(is_low_shared && !is_high_shared);
        self.lumped_high += u64::from(is_high_shared && !is_low_shared);
        self.unlike_ranks += u64::from(lowest > 1 || highest > candidates as u64);
    }

    /// Whether most rows cannot be ranks of these columns.
    pub(super) const fn is_unlike_ranks(&self) -> bool {
        self.unlike_ranks > 1 && self.unlike_ranks * 2 > self.rows
    }

    /// Refuses numbers that mostly do not look like ranks from 1. `station` is the heading of a column of polling stations.
    pub(super) fn check(&self, look_like_scores: bool, station: Option<&str>) -> Result<(), ReadError> {
        let Self { rows, lumped_low, unlike_ranks, .. } = *self;
        let evidence = if lumped_low >= MIN_ROWS_OF_EVIDENCE && lumped_low * 2 > rows {
            self.lumping()
        } else if look_like_scores {
            format!("{unlike_ranks} of {rows} rows have no 1, or a number above the number of candidates")
        } else {
            return Ok(());
        };
        let mut what = format!("which number is the best? Usually 1 is read as best, but {evidence}");
        if look_like_scores && let Some(station) = station {
            // Either answer would give each station one vote.
            let station = clip(station);
            what =
                format!("each row may have the totals of one `{station}`; if so, {GIVE_TOTALS}. If each row is a ballot, {what}");
        }
        Err(ReadError::ambiguous(Setting::Best, what, Advice::SayWhichIsBest))
    }

    /// Says that 1 is taken as the best, and what speaks against that.
    pub(super) fn note(&self) -> Note {
        let is_suspect = self.lumped_low > 2 * self.lumped_high && self.lumped_low * 5 > self.rows;
        let doubt = if is_suspect { format!(", although {}", self.lumping()) } else { String::new() };
        Note::with_advice(format_args!("1 is read as best{doubt}"), &Advice::ReverseRanks)
    }

    fn lumping(&self) -> String {
        let Self { rows, lumped_low, .. } = self;
        format!("in {lumped_low} of {rows} rows several candidates share the lowest number, while the highest stands alone")
    }
}

/// Whether a heading suggests that 1 is not the best, as `Ada (3 = best)` and `Points [Ada]` do.
pub(super) fn suggests_highest(heading: &str) -> bool {
    const BEST: [&str; 9] = ["best", "highest", "top", "favourite", "favorite", "beste", "besten", "meilleur", "mejor"];
    const WORST: [&str; 5] = ["worst", "lowest", "schlechteste", "pire", "peor"];
    const POINTS: [&str; 9] = ["points", "score", "scores", "rating", "stars", "punkte", "sterne", "puntos", "punti"];
    let heading = folded(heading);
    let words: Vec<&str> = heading.split(' ').filter(|word| !["is", "the", "ist", "am"].contains(word)).collect();
    let number_before = |meanings: &[&str]| {
        let mut pairs = words.iter().zip(words.iter().skip(1));
        pairs.find_map(|(number, word)| number.parse::<u64>().ok().filter(|_| meanings.contains(word)))
    };
    match (number_before(&BEST), number_before(&WORST)) {
        (Some(best), _) => best > 1,
        (None, Some(worst)) => worst <= 1,
        (None, None) => words.iter().any(|word| POINTS.contains(word)),
    }
}

/// The error for numbers that seem to count the votes for each column.
pub(super) fn totals_in_rows() -> ReadError {
    let what = "the numbers look like totals, not like ballots";
    ReadError::new(Reason::Wrong, what, GIVE_TOTALS)
}

/// Turns (number, candidate) pairs in which higher is better into consecutive ranks from 1.
pub(super) fn reverse(marks: &mut [(u64, u16)]) {
    marks.sort_unstable();
    marks.reverse();
    for (rank, equal) in (1..).zip(marks.chunk_by_mut(|(one, _), (other, _)| one == other)) {
        equal.iter_mut().for_each(|(number, _)| *number = rank);
    }
}

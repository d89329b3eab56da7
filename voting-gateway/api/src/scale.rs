//! Converts between the ledger's whole units and the votes that people read and write.
//!
//! The ledger adds whole numbers only. So a roll whose weights have up to two decimals is stored in hundredths, and 312.5 votes are
//! 31,250 units. Everything that shows a weight or a sum of weights, or accepts one, goes through [`Scale`].

use voting_core::count::{Amount, CountMethodId};
use voting_core::election::Terms;

const MARKS: [char; 2] = ['.', ','];
/// The digits between two separators of thousands.
const GROUP_LEN: usize = 3;

/// The number of decimals in a roll's weights.
///
/// ```
/// use voting_api::Scale;
///
/// let hundredths = Scale::new(2).expect("at most four decimals");
/// assert_eq!(hundredths.format(43_275_u64), "432.75");
/// assert_eq!(hundredths.parse("300"), Ok(30_000));
/// ```
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Scale(u8);

/// Why a text is not a number of votes.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum ParseVotesError {
    /// It is not a number.
    #[error("is not a number")]
    Malformed,
    /// Its only mark may separate thousands or decimals, as in `1,250`.
    #[error("can be read in two ways, with thousands or with decimals")]
    Ambiguous,
    /// It has more decimals than are allowed.
    #[error("has too many decimals")]
    TooFine,
    /// It does not fit 64 bits.
    #[error("is too large")]
    TooLarge,
}

impl Scale {
    /// One unit is one vote.
    pub const WHOLE: Self = Self(0);
    /// Four decimals. With more, a secret vote could not even have 10,000 shares.
    pub const FINEST: Self = Self(4);

    /// Returns `None` for more than four decimals.
    #[must_use]
    pub const fn new(decimals: u8) -> Option<Self> {
        if decimals <= Self::FINEST.0 { Some(Self(decimals)) } else { None }
    }

    /// The number of decimals.
    #[must_use]
    pub const fn decimals(self) -> u8 {
        self.0
    }

    /// The units in one vote.
    #[must_use]
    pub const fn one(self) -> u64 {
        10_u64.pow(self.0 as u32)
    }

    /// Returns the scale of a question's figures. One that is counted by head has whole votes on any roll.
    #[must_use]
    pub(crate) const fn in_question(self, is_by_head: bool) -> Self {
        if is_by_head { Self::WHOLE } else { self }
    }

    /// Returns the scale of the figures of a contest under these terms.
    #[must_use]
    pub fn in_contest(self, terms: &Terms, contest: usize) -> Self {
        self.in_question(terms.question(contest).is_by_head)
    }

    /// Returns the scale of the totals by which a method decides. Those of the Condorcet methods count victories, not votes.
    #[must_use]
    pub const fn of_totals(self, method: CountMethodId) -> Self {
        if matches!(method, CountMethodId::Schulze | CountMethodId::RankedPairs) { Self::WHOLE } else { self }
    }

    /// Whether the weight of some voters says more than their number does.
    #[must_use]
    pub const fn is_weighted(self, voters: u64, weight: u64) -> bool {
        weight != voters && weight != voters.saturating_mul(self.one())
    }

    /// Writes units as votes, with a decimal point and without zeros at the end.
    pub fn format(self, units: impl Into<u128>) -> String {
        self.format_amount(Amount::new(units.into(), 0))
    }

    /// Like [`Self::format`], for a figure of a count that divides units. Whole votes keep all the decimals of their method.
    #[must_use]
    pub fn format_amount(self, Amount { units, decimals }: Amount) -> String {
        let text = Amount::new(units, decimals.saturating_add(self.0)).to_string();
        if self == Self::WHOLE { text } else { text.trim_end_matches('0').trim_end_matches('.').to_owned() }
    }

    /// Reads votes as units. A point is a decimal point wherever the scale allows that.
    pub fn parse(self, text: &str) -> Result<u64, ParseVotesError> {
        let (units, own) = Self::read(text.trim(), (usize::from(self.0) >= GROUP_LEN).then_some('.'))?;
        let missing = self.0.checked_sub(own.0).ok_or(ParseVotesError::TooFine)?;
        units.checked_mul(Self(missing).one()).ok_or(ParseVotesError::TooLarge)
    }

    /// Reads a number such as `12,5` or `1,250.50`, and returns its units in the coarsest scale that holds it. A number such as
    /// `1.250` is read only if its mark is the `decimal_mark`.
    pub fn read(text: &str, decimal_mark: Option<char>) -> Result<(u64, Self), ParseVotesError> {
        if !text.starts_with(|c: char| c.is_ascii_digit()) || !text.chars().all(|c| c.is_ascii_digit() || MARKS.contains(&c)) {
            return Err(ParseVotesError::Malformed);
        }
        let (whole, part) = split(text, decimal_mark)?;
        let mut groups = whole.split(MARKS);
        let first = groups.next().unwrap_or_default();
        let is_regular = first.len() <= GROUP_LEN && groups.all(|group| group.len() == GROUP_LEN);
        if whole != first && (!is_regular || MARKS.iter().all(|mark| whole.contains(*mark))) {
            return Err(ParseVotesError::Malformed);
        }
        let part = part.trim_end_matches('0');
        let scale = u8::try_from(part.len()).ok().and_then(Self::new).ok_or(ParseVotesError::TooFine)?;
        let digits: String = whole.chars().chain(part.chars()).filter(char::is_ascii_digit).collect();
        Ok((digits.parse().map_err(|_| ParseVotesError::TooLarge)?, scale))
    }
}

/// Splits a number into its whole part and its decimals.
fn split(text: &str, decimal_mark: Option<char>) -> Result<(&str, &str), ParseVotesError> {
    let Some(mark) = text.chars().rfind(|c| MARKS.contains(c)) else { return Ok((text, "")) };
    let (whole, part) = text.rsplit_once(mark).unwrap_or((text, ""));
    if whole.contains(mark) {
        return Ok((text, ""));
    }
    let may_be_thousands = part.len() == GROUP_LEN && whole.len() <= GROUP_LEN && !whole.starts_with('0');
    if may_be_thousands && decimal_mark != Some(mark) { Err(ParseVotesError::Ambiguous) } else { Ok((whole, part)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn units_are_written_as_votes_and_read_back() {
        for (decimals, units, text) in
            [(0, 300, "300"), (2, 30_000, "300"), (2, 43_275, "432.75"), (3, 1_234, "1.234"), (4, 1, "0.0001"), (4, 0, "0")]
        {
            assert_eq!((Scale(decimals).format(units).as_str(), Scale(decimals).parse(text)), (text, Ok(units)));
        }
        assert_eq!(Scale(4).parse(&Scale(4).format(u64::MAX)), Ok(u64::MAX));
    }

    #[test]
    fn a_figure_is_never_rounded_or_guessed() {
        assert_eq!(Scale(2).parse("120,25"), Ok(12_025));
        assert_eq!(Scale(2).parse("0.125"), Err(ParseVotesError::TooFine));
        assert_eq!(Scale(2).parse("1.250"), Err(ParseVotesError::Ambiguous));
        assert_eq!(Scale(4).parse("1,250"), Err(ParseVotesError::Ambiguous));
        assert_eq!(Scale(1).parse(&u64::MAX.to_string()), Err(ParseVotesError::TooLarge));
        for wrong in ["", "-1", "1e3", ".5", "1.2.3"] {
            assert_eq!(Scale(2).parse(wrong), Err(ParseVotesError::Malformed), "{wrong}");
        }
    }

    #[test]
    fn transfers_are_scaled_but_heads_and_victories_are_not() {
        let transferred = Amount::new(1_234_550_000, 5);
        assert_eq!([Scale(2), Scale(0)].map(|scale| scale.format_amount(transferred)), ["123.455", "12345.50000"]);
        assert_eq!([Scale(2).in_question(true), Scale(2).of_totals(CountMethodId::Schulze)], [Scale::WHOLE; 2]);
    }
}

//! Weights as people write them: `2`, `12,5`, `12.50`, `1.250,5`.

use unicode_normalization::UnicodeNormalization as _;
use voting_api::{ParseVotesError, Scale};
use voting_core::election::MAX_WEIGHT;

use super::words::Words;
use crate::issue::Kind;

static UNITS: Words = Words::new(
    "share shares vote votes unit units stimme stimmen anteil anteile aktien mea stk stueck voix parts m2 qm sqm sqft ha eur usd chf gbp",
);

/// A weight as a fixed-point number: `units / 10^decimals` votes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Weight {
    pub units: u64,
    pub decimals: u8,
}

impl Weight {
    pub const fn whole(units: u64) -> Self {
        Self { units, decimals: 0 }
    }

    /// The largest weight on a roll with this many decimals.
    pub const fn largest(decimals: u8) -> Self {
        Self { units: MAX_WEIGHT, decimals }
    }

    /// Reads a number with a comma or a point, and with or without separators of thousands.
    pub(super) fn parse(text: &str) -> Result<Self, Kind> {
        Self::parse_with(text, None)
    }

    /// Like [`Self::parse`], in a column whose [`decimal_mark`] may be known.
    pub(super) fn parse_with(text: &str, decimal_mark: Option<char>) -> Result<Self, Kind> {
        let is_gap = |c: char| c.is_whitespace() || matches!(c, '\'' | '’');
        let text: String = text.strip_prefix('+').unwrap_or(text).nfkc().filter(|c| !is_gap(*c)).collect();
        let (text, decimal_mark) = match scientific(&text) {
            Some(number) => (number.to_string(), Some('.')),
            None => (text, decimal_mark),
        };
        let (units, scale) = Scale::read(&text, decimal_mark).map_err(|error| match error {
            ParseVotesError::Ambiguous => Kind::WeightAmbiguous,
            ParseVotesError::TooFine => Kind::WeightDecimals,
            ParseVotesError::TooLarge => Kind::WeightRange,
            _ => Kind::Weight,
        })?;
        Ok(Self { units, decimals: scale.decimals() })
    }

    /// Returns the units of this weight when scaled to `decimals` decimals.
    pub fn in_parts(self, decimals: u8) -> u64 {
        self.units.saturating_mul(10u64.saturating_pow(u32::from(decimals.saturating_sub(self.decimals))))
    }
}

/// Returns the mark that a column plainly uses for decimals. It settles what a cell such as `123,456` means.
pub(super) fn decimal_mark<'a>(cells: impl Iterator<Item = &'a str>) -> Option<char> {
    let (mut found, mut has_three_decimals, mut has_round_thousands) = (None, false, false);
    for cell in cells.map(without_unit) {
        let Some(mark) = cell.chars().rfind(|c| matches!(c, '.' | ',')) else { continue };
        let Some((whole, part)) = cell.rsplit_once(mark) else { continue };
        match Weight::parse(cell) {
            Err(Kind::WeightAmbiguous) => has_round_thousands |= part.ends_with('0'),
            Ok(_) if whole.contains(mark) || *found.get_or_insert(mark) != mark => return None,
            Ok(_) => has_three_decimals |= part.len() >= 3,
            Err(_) => {}
        }
    }
    // Whoever writes 12.5 would write 1.25, so 1.250 beside it is still in doubt.
    found.filter(|_| has_three_decimals || !has_round_thousands)
}

/// Drops a unit that votes can be counted in: `500 shares`, `12.5%`.
pub(super) fn without_unit(cell: &str) -> &str {
    let number = cell.trim_end_matches(|c: char| !c.is_ascii_digit());
    let unit = cell.get(number.len()..).unwrap_or_default().trim();
    if !number.is_empty() && (unit == "%" || UNITS.is(unit)) { number } else { cell }
}

/// Parses a number in a spreadsheet's scientific notation, such as `1.5E+00`.
pub(super) fn scientific(text: &str) -> Option<f64> {
    let (digits, exponent) = text.split_once(['e', 'E'])?;
    let is_number = !exponent.is_empty() && digits.starts_with(|c: char| c.is_ascii_digit());
    let number: f64 = format!("{}e{exponent}", digits.replace(',', ".")).parse().ok().filter(|_| is_number)?;
    (0.0..1e15).contains(&number).then_some(number)
}

/// As people write it: 125 tenths are `12.5`.
impl std::fmt::Display for Weight {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&Scale::new(self.decimals).unwrap_or_default().format(self.units))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn weights_are_read_as_people_write_them() {
        let weight = |units, decimals| Ok(Weight { units, decimals });
        for (text, read) in [
            ("2", weight(2, 0)),
            ("12,5", weight(125, 1)),
            ("12.50", weight(125, 1)),
            ("0.25", weight(25, 2)),
            ("3.0", weight(3, 0)),
            ("1.000.000", weight(1_000_000, 0)),
            ("1.234,5", weight(12_345, 1)),
            ("1,234.50", weight(12_345, 1)),
            ("1 234", weight(1_234, 0)),
            ("1'234", weight(1_234, 0)),
            ("2E+00", weight(2, 0)),
            ("1,2E+1", weight(12, 0)),
            ("1.5E+00", weight(15, 1)),
            ("1,125E+00", weight(1_125, 3)),
            ("1E-05", Err(Kind::WeightDecimals)),
            ("２", weight(2, 0)),
            ("1.234", Err(Kind::WeightAmbiguous)),
            ("1,234", Err(Kind::WeightAmbiguous)),
            ("0.333", weight(333, 3)),
            ("1234.567", weight(1_234_567, 3)),
            ("1,2340", weight(1_234, 3)),
            ("12,3456", weight(123_456, 4)),
            ("0.33333", Err(Kind::WeightDecimals)),
            ("-1", Err(Kind::Weight)),
            ("two", Err(Kind::Weight)),
            ("1,2,3", Err(Kind::Weight)),
            ("1.2.3,4", Err(Kind::Weight)),
            (",5", Err(Kind::Weight)),
            ("99999999999999999999", Err(Kind::WeightRange)),
        ] {
            assert_eq!(Weight::parse(text), read, "{text}");
        }
    }

    #[test]
    fn a_column_settles_three_decimals_only_if_it_leaves_no_doubt() {
        let mark = |cells: &str| decimal_mark(cells.split(' '));
        assert_eq!([mark("123,456 80,25 7"), mark("1.250 0.125")], [Some(','), Some('.')]);
        for doubtful in ["123,456 7", "1.250 12.5", "1.234 12.5 7,5", "1.234 12.5 1.000.000"] {
            assert_eq!(mark(doubtful), None, "{doubtful}");
        }
    }

    proptest! {
        #[test]
        fn what_is_shown_is_read_as_the_same(units in 0u64..100_000, decimals in 0u8..=4) {
            let weight = Weight { units, decimals };
            let again = Weight::parse_with(&weight.to_string(), Some('.')).unwrap();
            prop_assert_eq!(again.in_parts(4), weight.in_parts(4));
        }

        #[test]
        fn no_text_makes_it_panic(text in "[0-9., '’+-]{0,24}") {
            let _ = Weight::parse(&text);
        }
    }
}

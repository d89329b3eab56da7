//! Reads a date far enough to tell whether it has passed.

use std::ops::RangeInclusive;

use voting_core::Timestamp;

use crate::columns::words::{is_digits, words};

/// A year, a month and a day.
pub(super) type Day = (u32, u32, u32);

/// Databases write years outside of these for "no date": `0000-00-00`, `31.12.9999`.
const REAL_YEARS: RangeInclusive<u32> = 1901..=2089;
const MONTHS: [&str; 12] = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];

/// What a cell says of time.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum When {
    Never,
    /// The earliest and the latest day that it can mean.
    Between(Day, Day),
}

pub(super) fn today(now: Timestamp) -> Option<Day> {
    match when(&now.to_string())? {
        When::Between(day, _) => Some(day),
        When::Never => None,
    }
}

/// Returns `None` if the cell is no date.
pub(super) fn when(cell: &str) -> Option<When> {
    let words = words(cell);
    let numbers: Vec<(u32, usize)> =
        words.iter().filter(|word| is_digits(word)).filter_map(|word| Some((word.parse().ok()?, word.len()))).collect();
    let month = words.iter().find_map(|word| (1..).zip(MONTHS).find(|(_, name)| word.starts_with(name))).map(|(month, _)| month);
    let full = |year: u32, digits: usize| if digits > 2 { year } else { year + if year < 70 { 2000 } else { 1900 } };
    let exactly = |day: Day| (day, day);
    let (earliest, latest) = match (numbers.as_slice(), month) {
        ([_, _, ..] | [(_, 8)], _) if numbers.iter().all(|(number, _)| *number == 0) => return Some(When::Never),
        (&[(date, 8)], _) => exactly((date / 10_000, date / 100 % 100, date % 100)),
        (&[(year, 4), (month, ..=2), (day, ..=2), ..], _) => exactly((year, month, day)),
        (&[(day, ..=2), (year, digits @ (2 | 4)), ..], Some(month)) => exactly((full(year, digits), month, day)),
        (&[(day, ..=2), (month, ..=2), (year, digits @ (2 | 4)), ..], _) => {
            let (one, other) = ((full(year, digits), month, day), (full(year, digits), day, month));
            match (day <= 12 && !cell.contains('.'), month <= 12) {
                (true, true) => (one.min(other), one.max(other)),
                (_, true) => exactly(one),
                (_, false) => exactly(other),
            }
        }
        (&[(year, 4)], Some(month)) => ((year, month, 1), (year, month, 31)),
        (&[(year, 4)] | &[(_, ..=2), (year, 4)] | &[(year, 4), (_, ..=2)], _) => ((year, 1, 1), (year, 12, 31)),
        // A spreadsheet's count of days.
        (&[(days @ 20_000..70_000, 5)], _) => ((1900 + days * 4 / 1_461, 1, 1), (1900 + days * 4 / 1_461, 12, 31)),
        _ => return None,
    };
    Some(if REAL_YEARS.contains(&earliest.0) { When::Between(earliest, latest) } else { When::Never })
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn dates_are_read_in_every_usual_spelling() {
        for cell in [
            "2019-12-31",
            "31.12.2019",
            "31.12.19",
            "12/31/2019",
            "31/12/2019",
            "20191231",
            "31-Dec-19",
            "Dec 31, 2019",
            "2019-12-31T08:00:00Z",
        ] {
            assert_eq!(when(cell), Some(When::Between((2019, 12, 31), (2019, 12, 31))), "{cell}");
        }
        assert_eq!(when("3/4/2021"), Some(When::Between((2021, 3, 4), (2021, 4, 3))));
        assert_eq!(when("2021"), Some(When::Between((2021, 1, 1), (2021, 12, 31))));
        for cell in ["0000-00-00", "00.00.0000", "31.12.9999", "1899-12-30"] {
            assert_eq!(when(cell), Some(When::Never), "{cell}");
        }
        assert_eq!([when("yes"), when("3 months"), when("12")], [None, None, None]);
    }

    proptest! {
        #[test]
        fn the_earliest_day_is_never_after_the_latest(cell in "[0-9./ a-r-]{0,24}") {
            if let Some(When::Between(earliest, latest)) = when(&cell) {
                prop_assert!(earliest <= latest);
            }
        }
    }
}

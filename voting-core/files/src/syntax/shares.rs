//! Reads the options and keys that take a share, with the spellings of a [`Bar`]: `1/3`, `25%`, `12,5 %` or `more-than-1/2`.
//!
//! A bare number is refused, since 4 could mean people, votes or percent. An option that has always read it as a percentage
//! uses [`parse_share_or_percent`].

use voting_count::bylaws::Bar;
use voting_count::{Comparison, RequiredMajority};

/// Parses a share from none to all.
///
/// # Errors
/// What to write instead.
pub fn parse_share(text: &str) -> Result<Bar, String> {
    match text.parse::<Bar>() {
        Ok(bar) if is_share(bar) => Ok(bar),
        _ => Err("write a share, such as 4/100, 4% or more-than-1/2".to_owned()),
    }
}

fn is_share(bar: Bar) -> bool {
    bar.denominator().is_some_and(|whole| bar.needed(whole.into()) <= u128::from(whole))
}

/// Whether the text ends in a number that is neither a fraction nor a percentage.
#[must_use]
pub fn is_bare(text: &str) -> bool {
    !text.contains(['/', '%']) && !text.trim_end().ends_with(char::is_alphabetic)
}

/// Like [`parse_share`], but a bare number is a percentage.
///
/// # Errors
/// What to write instead.
pub fn parse_share_or_percent(text: &str) -> Result<Bar, String> {
    if is_bare(text) { parse_share(&format!("{text}%")) } else { parse_share(text) }
}

/// Parses a share of a meeting's members or votes, which the ledger keeps in the form of a majority.
///
/// # Errors
/// What to write instead.
pub fn parse_attendance(text: &str) -> Result<RequiredMajority, String> {
    let share = parse_share(text)?;
    let majority = share.to_string().parse::<RequiredMajority>();
    majority.map_err(|_| "write a share above 0, as a percentage with at most two decimals or a fraction such as 1/3".to_owned())
}

/// Parses a share that is kept as a whole percentage from 1 to 100.
///
/// # Errors
/// What to write instead.
pub fn parse_whole_percent(text: &str) -> Result<u8, String> {
    let refusal = || "write a whole percentage from 1 to 100, such as 10, 10% or 1/10".to_owned();
    let share = parse_share_or_percent(text).map_err(|_| refusal())?;
    // This is rounded up, so it is compared with the share below.
    let percent = u8::try_from(share.needed(100)).map_err(|_| refusal())?;
    let is_exact = share.denominator().is_some_and(|whole| u32::from(percent) * whole == share.numerator() * 100);
    if percent == 0 || !is_exact || share.comparison() != Comparison::AtLeast {
        return Err(refusal());
    }
    Ok(percent)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_option_reads_the_same_spellings() {
        for text in ["1/4", "25%", "25 %", "25,0%", "25.00%", "1 / 4"] {
            assert_eq!(parse_share(text).unwrap().needed(400), 100, "{text}");
            assert_eq!(parse_share_or_percent(text).unwrap().needed(400), 100, "{text}");
            assert_eq!(parse_attendance(text).unwrap().needed(400), 100, "{text}");
            assert_eq!(parse_whole_percent(text), Ok(25), "{text}");
        }
        assert_eq!(parse_attendance("more-than-1/2"), Ok(RequiredMajority::SIMPLE));
    }

    #[test]
    fn a_bare_number_is_a_percentage_only_where_it_has_always_been_one() {
        assert_eq!(parse_share_or_percent("25"), parse_share("25%"));
        assert_eq!(parse_whole_percent("25"), Ok(25));
        for text in ["25", "0.5"] {
            assert!(parse_share(text).unwrap_err().contains("4%"), "{text}");
            assert!(parse_attendance(text).unwrap_err().contains("4%"), "{text}");
        }
    }

    #[test]
    fn a_share_that_cannot_be_kept_is_not_rounded() {
        for text in ["0", "0.5", "12.5%", "1/3", "101", "more-than-10%"] {
            assert!(parse_whole_percent(text).is_err(), "{text}");
        }
        for text in ["0%", "33.333%", "3/2", "more-than-1/1"] {
            assert!(parse_attendance(text).is_err(), "{text}");
        }
    }
}

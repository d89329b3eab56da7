//! Parses cells as ranks, scores, ticks and numbers of ballots.

use std::borrow::Cow;

use unicode_normalization::UnicodeNormalization as _;

use super::super::answers::{Side, side};
use super::vocabulary::{Answer, answer, is_invisible, rank_in_words};

/// The value of a cell in a candidate's column.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Mark {
    /// A rank or a score.
    Number(u64),
    /// A cross, a tick, `yes`.
    Tick,
    /// Not ranked, not marked.
    Nothing,
    /// The voter says that they have no opinion.
    NoOpinion,
    /// Text.
    Other,
}

/// A cell without white space and invisible characters around it.
pub(super) fn trimmed(cell: &str) -> &str {
    let ends = (cell.bytes().next(), cell.bytes().next_back());
    match ends {
        (Some(b'!'..=b'~'), Some(b'!'..=b'~')) | (None, _) => cell,
        _ => cell.trim_matches(|c: char| c.is_whitespace() || is_invisible(c)),
    }
}

/// Normalizes a voter or ballot id for comparison: `１` equals `1`.
pub(super) fn identity(cell: &str) -> Cow<'_, str> {
    if cell.is_ascii() { cell.into() } else { cell.nfkc().filter(|c| !is_invisible(*c)).collect() }
}

/// Parses a whole number, including forms such as `2.0`, `2,0`, `2E+00` and `２`.
pub(super) fn whole(cell: &str) -> Option<u64> {
    /// 2^53: above it, `f64` cannot represent every whole number.
    const EXACT: f64 = 9_007_199_254_740_992.0;
    if !cell.is_empty() && cell.bytes().all(|byte| byte.is_ascii_digit()) {
        return cell.parse().ok();
    }
    if cell.len() > 40 || !cell.starts_with(char::is_numeric) {
        return None;
    }
    let number: f64 = cell.nfkc().collect::<String>().replacen(',', ".", 1).parse().ok()?;
    (number.fract() == 0.0 && (0.0..EXACT).contains(&number)).then_some(number as u64)
}

pub(super) fn mark(cell: &str) -> Mark {
    if cell.is_empty() {
        return Mark::Nothing;
    }
    if let Some(number) = whole(cell) {
        return Mark::Number(number);
    }
    match cell {
        "x" | "X" | "✓" | "✔" | "☑" | "☒" | "✗" | "✘" | "*" | "+" | "J" | "j" => return Mark::Tick,
        "-" | "–" | "—" | "." | "☐" => return Mark::Nothing,
        _ => {}
    }
    match (side(cell), cell.to_lowercase().as_str()) {
        (Some(Side::For), _) | (_, "checked" | "selected") => return Mark::Tick,
        (Some(Side::Against), _) | (_, "unchecked" | "not selected") => return Mark::Nothing,
        _ => {}
    }
    match answer(cell) {
        // Words ignore symbols, so `***` would become an empty cell.
        Some(Answer::Skipped) if is_like_points(cell) => Mark::Other,
        Some(Answer::NoOpinion) => Mark::NoOpinion,
        Some(Answer::Skipped) => Mark::Nothing,
        // Words ignore signs, so `-1` would become 1.
        _ if is_negative(cell) => Mark::Other,
        _ => rank_in_words(cell).map_or(Mark::Other, Mark::Number),
    }
}

pub(super) fn is_negative(cell: &str) -> bool {
    cell.strip_prefix(['-', '−', '–']).is_some_and(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
}

/// Whether a text that is no number seems to give points: `xxx`, `3 points`, `three`.
pub(super) fn is_like_points(cell: &str) -> bool {
    const UNITS: [&str; 14] = [
        "point", "points", "pt", "pts", "star", "stars", "vote", "votes", "punkt", "punkte", "stimme", "stimmen", "puntos", "voix",
    ];
    const NUMBERS: [&str; 11] = ["zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"];
    let text = cell.to_lowercase();
    let rest = text.trim_start_matches(|c: char| c.is_ascii_digit());
    let (number, unit) = text.split_once(' ').unwrap_or((&text, "points"));
    let are_strokes = !text.is_empty() && text.chars().all(|c| matches!(c, 'x' | '*' | '|' | '★' | '☆' | '⭐' | '✓' | '✔' | ' '));
    are_strokes
        || (rest.len() < text.len() && UNITS.contains(&rest.trim().trim_end_matches('.')))
        || (NUMBERS.contains(&number) && UNITS.contains(&unit))
}

/// Parses a number of ballots, which may have thousands separators. Returns `Err` if a separator could be a decimal point.
pub(super) fn ballots(cell: &str) -> Result<Option<u64>, ()> {
    if !cell.is_empty() && cell.bytes().all(|byte| byte.is_ascii_digit()) {
        return Ok(cell.parse().ok());
    }
    let mut groups = cell.split([',', '.', ' ', '\'', '’', '\u{a0}', '\u{202f}']);
    let first = groups.next().unwrap_or_default();
    let others: Vec<&str> = groups.collect();
    let are_digits = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let are_thousands = !others.is_empty()
        && (1..=3).contains(&first.len())
        && !first.starts_with('0')
        && others.iter().all(|group| group.len() == 3);
    let are_numbers = are_digits(first) && others.iter().all(|group| are_digits(group));
    match (are_numbers && are_thousands, whole(cell)) {
        (true, Some(_)) if cell.contains('.') => Err(()), // 1.000
        (true, _) => Ok([&[first], others.as_slice()].concat().concat().parse().ok()),
        (false, number) => Ok(number),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_read_as_people_and_programs_write_them() {
        assert_eq!(["2", "2.0", "2,00", "02", "2E+00", "２"].map(whole), [Some(2); 6]);
        assert_eq!(["", "2.5", "-2", "2,345", "1e400", "infinity", "99999999999999999999"].map(whole), [None; 7]);
        assert_eq!(
            ["12", "1,000", "1,234", "1.234.567", "1 234", "12.0", "1'234"].map(ballots),
            [12, 1_000, 1_234, 1_234_567, 1_234, 12, 1_234].map(|n| Ok(Some(n)))
        );
        assert_eq!((ballots("1.000"), ballots("1.5"), ballots("0,123"), ballots("x")), (Err(()), Ok(None), Ok(None), Ok(None)));
    }

    #[test]
    fn marks_are_numbers_ticks_or_nothing() {
        assert_eq!(["3", "1st", "First choice"].map(mark), [3, 1, 1].map(Mark::Number));
        assert_eq!(["x", "Yes", "✓"].map(mark), [Mark::Tick; 3]);
        assert_eq!(
            ["", "-", "no", "skipped", "N/A", "Ada"].map(mark),
            [Mark::Nothing, Mark::Nothing, Mark::Nothing, Mark::Nothing, Mark::NoOpinion, Mark::Other]
        );
        assert_eq!(["\u{200b} 7\u{a0}", "é", "a b", ""].map(trimmed), ["7", "é", "a b", ""]);
    }
}

//! Reads times from the command line, and formats them in the user's time zone.

use chrono::{DateTime, Datelike as _, Local, TimeDelta, TimeZone, Timelike as _};
use voting_client::draft_file::{self, TimeError};
use voting_core::Timestamp;
use voting_wording::{Language, Time};

use crate::session::now;

/// Times closer than this are shown with seconds.
const SHOW_SECONDS_WITHIN: TimeDelta = TimeDelta::hours(1);

/// Formats a time for use after "at", "until" or "before", such as "18:00 tomorrow".
pub(crate) fn format_relative(moment: Timestamp) -> String {
    match (in_zone(moment, &Local), in_zone(now(), &Local)) {
        (Some(moment), Some(now)) => phrase(&moment, &now),
        _ => moment.to_string(),
    }
}

/// Like [`format_relative`], for a time of the API. One that cannot be read is shown as it is.
pub(crate) fn format_reported(text: &str) -> String {
    text.parse().map_or_else(|_| text.to_owned(), format_relative)
}

/// Formats a time for the catalogue's messages, which put it after "on".
pub(crate) fn format_in_full(moment: Timestamp) -> String {
    let Some(local) = in_zone(moment, &Local) else { return moment.to_string() };
    let zone = local.offset().to_string();
    Language::ENGLISH.time(Time::new((local.year(), local.month(), local.day()), (local.hour(), local.minute()), &zone))
}

/// Like [`format_in_full`], for a time of the API.
pub(crate) fn format_reported_in_full(text: &str) -> String {
    text.parse().map_or_else(|_| text.to_owned(), format_in_full)
}

/// Formats a time for a table.
pub(crate) fn format_compact(moment: Timestamp) -> String {
    in_zone(moment, &Local).map_or_else(|| moment.to_string(), |moment| moment.format("%Y-%m-%d %H:%M").to_string())
}

/// Formats an optional time of the API for a table.
pub(crate) fn format_field(moment: Option<&str>) -> String {
    moment.and_then(|moment| moment.parse().ok()).map_or_else(|| "–".to_owned(), format_compact)
}

/// Replaces every timestamp in a text with its local time, except in a line that is quoted from a file.
pub(crate) fn localize_times(text: &str) -> String {
    let phrase = |word: &str| {
        let time = word.trim_matches(|c: char| !c.is_ascii_alphanumeric());
        match time.parse::<Timestamp>() {
            Ok(moment) => word.replace(time, &format_relative(moment)),
            Err(_) => word.to_owned(),
        }
    };
    let is_quoted = |line: &str| line.split_once(" | ").is_some_and(|(number, _)| number.trim().parse::<u32>().is_ok());
    let localize = |line: &str| -> String {
        if is_quoted(line) {
            return line.to_owned();
        }
        let mut text = String::new();
        for word in line.split_inclusive(char::is_whitespace) {
            let local = phrase(word);
            // A timestamp begins with its date, but a local time with the hour.
            if local != word && text.ends_with(" on ") {
                text.truncate(text.len() - "on ".len());
                text.push_str("at ");
            }
            text.push_str(&local);
        }
        text
    };
    text.split_inclusive('\n').map(localize).collect()
}

/// Parses an RFC 3339 time, a local date and time, `now`, or an offset such as `+2h`.
pub(crate) fn parse_time(text: &str) -> Result<Timestamp, String> {
    draft_file::parse_time(text).map_err(|error| error.to_string())
}

/// Parses a time that has passed: in RFC 3339, as a local date and time, or as an offset such as `2h ago`.
pub(crate) fn parse_past_time(text: &str) -> Result<Timestamp, String> {
    let (text, present) = (text.trim(), now());
    let time = match text.strip_suffix("ago") {
        Some(span) => {
            parse_time(&format!("+{}", span.replace(' ', ""))).ok().map(|later| present.saturating_sub(later.since(present)))
        }
        None => match draft_file::parse_time(text) {
            Err(error @ TimeError::ClocksChange(_)) => return Err(error.to_string()),
            time => time.ok().filter(|_| text.starts_with(|first: char| first.is_ascii_digit())),
        },
    };
    let time = time
        .ok_or_else(|| format!("`{text}` is not a time: write it like \"2h ago\", \"YYYY-MM-DD 18:00\" or YYYY-MM-DDT18:00:00Z"))?;
    if time <= present { Ok(time) } else { Err(format!("`{text}` is in the future")) }
}

fn in_zone<Z: TimeZone>(moment: Timestamp, zone: &Z) -> Option<DateTime<Z>> {
    zone.timestamp_millis_opt(i64::try_from(moment.as_millis()).ok()?).single()
}

fn phrase<Z: TimeZone>(moment: &DateTime<Z>, now: &DateTime<Z>) -> String
where
    Z::Offset: std::fmt::Display,
{
    let is_soon = moment.clone().signed_duration_since(now).abs() < SHOW_SECONDS_WITHIN;
    let clock = moment.format(if is_soon && moment.second() > 0 { "%H:%M:%S" } else { "%H:%M" });
    // A machine without a configured zone uses UTC, which may not be the user's zone.
    let zone = if moment.format("%z").to_string() == "+0000" { " UTC" } else { "" };
    let day = match (moment.date_naive() - now.date_naive()).num_days() {
        0 => "today".to_owned(),
        1 => "tomorrow".to_owned(),
        -1 => "yesterday".to_owned(),
        _ => moment.format("on %A %-d %B %Y").to_string(),
    };
    format!("{clock}{zone} {day}")
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use chrono::{FixedOffset, Utc};

    use super::*;

    #[test]
    fn times_are_given_as_moments_or_from_now() {
        assert_eq!(parse_time("2026-05-01T08:00:00Z").unwrap().to_string(), "2026-05-01T08:00:00Z");
        assert_eq!(format_compact(parse_time("2027-03-12 19:00").unwrap()), "2027-03-12 19:00");
        let before = now();
        let later = parse_time("+90m").unwrap();
        let span = later.since(before);
        assert!(span >= Duration::from_secs(5_400) && span < Duration::from_secs(5_460), "{span:?}");
        assert!(parse_time("+7d").unwrap() > parse_time("+2h").unwrap());
        for wrong in ["", "+", "+h", "+2", "+2y", "+-2h", "tomorrow", "+h2"] {
            assert!(parse_time(wrong).is_err(), "{wrong}");
        }
    }

    #[test]
    fn times_are_told_by_the_clock_on_the_wall() {
        let berlin = FixedOffset::east_opt(2 * 3_600).unwrap();
        let at = |text: &str| in_zone(text.parse().unwrap(), &berlin).unwrap();
        let now = at("2026-05-07T20:00:00Z");
        for (moment, expected) in [
            ("2026-05-08T16:00:00Z", "18:00 tomorrow"),
            ("2026-05-07T21:30:42Z", "23:30 today"),
            ("2026-05-07T20:00:42Z", "22:00:42 today"),
            ("2026-05-07T22:00:00Z", "00:00 tomorrow"),
            ("2026-05-06T10:00:00Z", "12:00 yesterday"),
            ("2026-12-24T10:05:00Z", "12:05 on Thursday 24 December 2026"),
        ] {
            assert_eq!(phrase(&at(moment), &now), expected);
        }
        let utc = in_zone("2026-05-08T16:00:00Z".parse().unwrap(), &Utc).unwrap();
        assert_eq!(phrase(&utc, &utc), "16:00 UTC today");
    }

    #[test]
    fn times_within_a_text_are_found() {
        let text = localize_times("`Board` opens at 2026-05-01T12:00:00Z, not before (2026-05-01T12:00:00.5Z).\n  line 2: 2026");
        assert!(!text.contains("T12") && text.starts_with("`Board` opens at ") && text.ends_with("line 2: 2026"), "{text}");
        assert_eq!(text.matches("on Friday 1 May 2026").count(), 2, "{text}");
        assert!(text.contains("2026, not before ("), "{text}");
        assert!(localize_times("it was last written on 2026-05-01T12:00:00Z").starts_with("it was last written at "));
        assert!(localize_times("it has passed\n  3 | end_date = 2026-05-01T12:00:00Z").ends_with("12:00:00Z"));
    }
}

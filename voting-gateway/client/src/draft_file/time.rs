//! Times as people write them.

use std::time::Duration;

use chrono::{Local, NaiveDate, NaiveDateTime, SecondsFormat, TimeZone as _};
use voting_core::Timestamp;

use crate::system::now;

const LOCAL_FORMATS: [&str; 4] = ["%Y-%m-%d %H:%M:%S", "%Y-%m-%d %H:%M", "%Y-%m-%dT%H:%M:%S", "%Y-%m-%dT%H:%M"];

/// Why a text is not a time. Each variant holds the text.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[non_exhaustive]
pub enum TimeError {
    /// It has no known form.
    #[error("`{0:.60}` is not a time: write it like \"2040-05-01 18:00\", 2040-05-01T18:00:00Z or +7d")]
    Form(String),
    /// It is a day without a time.
    #[error("`{0:.60}` needs the time of day: write it like \"{0:.60} 18:00\"")]
    DayAlone(String),
    /// It only begins like an offset from now.
    #[error("`{0:.60}` is not a time from now: write it like +90m, +2h or +7d")]
    Offset(String),
    /// This machine's zone has that time twice, or not at all.
    #[error("the clocks change around `{0}`; give the time in UTC, ending in Z")]
    ClocksChange(String),
}

/// Parses an RFC 3339 time, a date and time in this machine's zone, `now`, or an offset such as `+2h`.
pub fn parse_time(text: &str) -> Result<Timestamp, TimeError> {
    if text == "now" {
        return Ok(now());
    }
    if let Some(span) = text.strip_prefix('+') {
        return parse_span(span).map(|span| now().saturating_add(span)).ok_or_else(|| TimeError::Offset(text.to_owned()));
    }
    let time = match LOCAL_FORMATS.iter().find_map(|format| NaiveDateTime::parse_from_str(text, format).ok()) {
        Some(local) => {
            let moment = Local.from_local_datetime(&local).single().ok_or_else(|| TimeError::ClocksChange(text.to_owned()))?;
            u64::try_from(moment.timestamp_millis()).ok().and_then(Timestamp::from_millis)
        }
        None if NaiveDate::parse_from_str(text, "%Y-%m-%d").is_ok() => return Err(TimeError::DayAlone(text.to_owned())),
        None => text.parse().ok(),
    };
    time.ok_or_else(|| TimeError::Form(text.to_owned()))
}

fn parse_span(span: &str) -> Option<Duration> {
    let unit = span.chars().last()?;
    let seconds = match unit {
        'm' => 60,
        'h' => 3_600,
        'd' => 86_400,
        _ => return None,
    };
    let number: u32 = span.strip_suffix(unit)?.parse().ok()?;
    Some(Duration::from_secs(u64::from(number) * seconds))
}

/// Whether a time that [`parse_time`] accepts depends on when it is read.
pub(super) fn is_relative(text: &str) -> bool {
    text == "now" || text.starts_with('+')
}

/// Rewrites an RFC 3339 time in this machine's zone. It keeps its offset, so that it means the same on every machine.
pub(super) fn localized(text: &str) -> Option<String> {
    let time: Timestamp = text.parse().ok()?;
    let local = Local.timestamp_millis_opt(i64::try_from(time.as_millis()).ok()?).single()?;
    Some(local.to_rfc3339_opts(SecondsFormat::AutoSi, true)).filter(|local| local.parse::<Timestamp>().ok() == Some(time))
}

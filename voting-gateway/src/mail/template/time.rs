//! Formats dates for mails.

use chrono::{Datelike as _, TimeZone as _, Timelike as _};
use chrono_tz::Tz;
use voting_core::time::Timestamp;

use super::Language;

const WEEKDAYS: [&str; 7] = ["Montag", "Dienstag", "Mittwoch", "Donnerstag", "Freitag", "Samstag", "Sonntag"];
const MONTHS: [&str; 12] =
    ["Januar", "Februar", "März", "April", "Mai", "Juni", "Juli", "August", "September", "Oktober", "November", "Dezember"];

/// Formats a time like `Friday, 15 January 2027, 18:00 (CET)`.
pub(crate) fn format_time(at: Timestamp, zone: Tz, language: Language) -> String {
    let Some(at) = i64::try_from(at.as_millis()).ok().and_then(|millis| zone.timestamp_millis_opt(millis).single()) else {
        return at.to_string();
    };
    let abbreviation = at.format("%Z").to_string();
    // A zone without an abbreviation is shown as its offset from UTC.
    let zone = if abbreviation.starts_with(['+', '-']) { format!("UTC{abbreviation}") } else { abbreviation };
    match language {
        Language::En => format!("{} ({zone})", at.format("%A, %-d %B %Y, %H:%M")),
        Language::De => {
            let weekday = WEEKDAYS.get(at.weekday().num_days_from_monday() as usize).copied().unwrap_or_default();
            let month = MONTHS.get(at.month0() as usize).copied().unwrap_or_default();
            let zone = match zone.as_str() {
                "CET" => "MEZ",
                "CEST" => "MESZ",
                other => other,
            };
            format!("{weekday}, {}. {month} {}, {:02}:{:02} Uhr ({zone})", at.day(), at.year(), at.hour(), at.minute())
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_date_says_its_time_zone() {
        let winter: Timestamp = "2027-01-15T17:00:00Z".parse().unwrap();
        let summer: Timestamp = "2027-07-01T22:30:00Z".parse().unwrap();
        assert_eq!(format_time(winter, Tz::UTC, Language::En), "Friday, 15 January 2027, 17:00 (UTC)");
        assert_eq!(format_time(winter, Tz::Europe__Vienna, Language::En), "Friday, 15 January 2027, 18:00 (CET)");
        assert_eq!(format_time(winter, Tz::Europe__Vienna, Language::De), "Freitag, 15. Januar 2027, 18:00 Uhr (MEZ)");
        assert_eq!(format_time(summer, Tz::Europe__Vienna, Language::De), "Freitag, 2. Juli 2027, 00:30 Uhr (MESZ)");
        assert_eq!(format_time(winter, Tz::America__Sao_Paulo, Language::En), "Friday, 15 January 2027, 14:00 (UTC-03)");
    }
}

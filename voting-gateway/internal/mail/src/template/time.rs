//! Formats dates for mails.

use chrono::{Datelike as _, TimeZone as _, Timelike as _};
use chrono_tz::Tz;
use voting_core::time::Timestamp;
use voting_wording::Time;

use super::Language;

/// Formats a time like `Friday, 15 January 2027, 18:00 (CET)`.
pub fn format_time(at: Timestamp, zone: Tz, language: Language) -> String {
    let Some(at) = i64::try_from(at.as_millis()).ok().and_then(|millis| zone.timestamp_millis_opt(millis).single()) else {
        return at.to_string();
    };
    let zone = at.format("%Z").to_string();
    let time = Time::new((at.year(), at.month(), at.day()), (at.hour(), at.minute()), &zone);
    language.time_with_weekday(time, at.weekday().number_from_monday())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_date_says_its_time_zone() {
        let winter: Timestamp = "2027-01-15T17:00:00Z".parse().unwrap();
        let summer: Timestamp = "2027-07-01T22:30:00Z".parse().unwrap();
        assert_eq!(format_time(winter, Tz::UTC, Language::ENGLISH), "Friday, 15 January 2027, 17:00 (UTC)");
        assert_eq!(format_time(winter, Tz::Europe__Vienna, Language::ENGLISH), "Friday, 15 January 2027, 18:00 (CET)");
        assert_eq!(format_time(winter, Tz::Europe__Vienna, Language::GERMAN), "Freitag, 15. Januar 2027, 18:00 Uhr (MEZ)");
        assert_eq!(format_time(summer, Tz::Europe__Vienna, Language::GERMAN), "Freitag, 2. Juli 2027, 00:30 Uhr (MESZ)");
        assert_eq!(format_time(winter, Tz::America__Sao_Paulo, Language::ENGLISH), "Friday, 15 January 2027, 14:00 (UTC-03)");
        let written = |tag: &str| format_time(summer, Tz::UTC, Language::of(tag).unwrap());
        assert_eq!(written("fr"), "jeudi 1er juillet 2027 à 22\u{a0}h\u{a0}30 (UTC)");
        assert_eq!(written("es"), "jueves 1 de julio de 2027 a las 22:30 (UTC)");
    }
}

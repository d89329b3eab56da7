//! What a mail says about the time for voting. It names a date only if that date is binding.

use chrono_tz::Tz;
use voting_core::time::Timestamp;

use super::Language;
use super::time::format_time;

/// When people can vote.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Period {
    /// The start and the end, or `None` if the organiser opens and closes by hand.
    pub fixed: Option<(Timestamp, Timestamp)>,
    pub is_open: bool,
}

impl Period {
    /// Returns the values of `{period}`, which is a sentence, and of `{opens}` and `{closes}`.
    pub fn values(self, zone: Tz, language: Language) -> [(&'static str, String); 3] {
        let sentence = match (self.fixed, self.is_open) {
            (Some(_), false) => "mail-period-between",
            (Some(_), true) => "mail-period-until",
            (None, false) => "mail-period-not-open",
            (None, true) => "mail-period-open",
        };
        values(sentence, ["mail-period-opens", "mail-period-closes"], self.fixed.unzip(), zone, language)
    }
}

/// When a meeting sits.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Sitting {
    /// When it is to begin or to go on, if that is planned.
    pub start: Option<Timestamp>,
    pub is_open: bool,
    /// Whether it is open, but between two sittings.
    pub is_adjourned: bool,
}

impl Sitting {
    /// Returns the same values as [`Period::values`].
    pub fn values(self, zone: Tz, language: Language) -> [(&'static str, String); 3] {
        let sentence = match (self.start, self.is_open) {
            _ if self.is_adjourned => "mail-meeting-period-continues",
            (_, true) => "mail-meeting-period-begun",
            (Some(_), false) => "mail-meeting-period-begins",
            (None, false) => "mail-meeting-period-not-open",
        };
        values(sentence, ["mail-meeting-period-opens", "mail-meeting-period-closes"], (self.start, None), zone, language)
    }
}

/// `undated` are the messages that stand for a start and an end that have no date.
fn values(
    sentence: &str,
    undated: [&str; 2],
    (opens, closes): (Option<Timestamp>, Option<Timestamp>),
    zone: Tz,
    language: Language,
) -> [(&'static str, String); 3] {
    let written =
        |at: Option<Timestamp>, otherwise: &str| at.map_or_else(|| language.text(otherwise), |at| format_time(at, zone, language));
    let (opens, closes) = (written(opens, undated[0]), written(closes, undated[1]));
    let sentence = language.say(sentence, &[("opens", &opens), ("closes", &closes)]);
    [("period", sentence), ("opens", opens), ("closes", closes)]
}

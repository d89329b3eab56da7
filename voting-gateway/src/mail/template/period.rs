//! What a mail says about the time for voting. It names a date only if that date is binding.

use chrono_tz::Tz;
use voting_core::time::Timestamp;

use super::Language;
use super::time::format_time;

/// When people can vote.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Period {
    /// The start and the end, or `None` if the organiser opens and closes by hand.
    pub(crate) fixed: Option<(Timestamp, Timestamp)>,
    pub(crate) is_open: bool,
}

impl Period {
    /// Returns the values of `{period}`, which is a sentence, and of `{opens}` and `{closes}`.
    pub(crate) fn values(self, zone: Tz, language: Language) -> [(&'static str, String); 3] {
        use Language::{De, En};
        let (opens, closes) = match (self.fixed, language) {
            (Some((opens, closes)), _) => (format_time(opens, zone, language), format_time(closes, zone, language)),
            (None, En) => ("the start of voting".to_owned(), "the close of voting".to_owned()),
            (None, De) => ("Beginn der Abstimmung".to_owned(), "Ende der Abstimmung".to_owned()),
        };
        let sentence = match (self.fixed, self.is_open, language) {
            (Some(_), false, En) => format!("You can vote from {opens} until {closes}."),
            (Some(_), false, De) => format!("Abstimmen können Sie von {opens} bis {closes}."),
            (Some(_), true, En) => format!("You can vote until {closes}."),
            (Some(_), true, De) => format!("Abstimmen können Sie bis {closes}."),
            (None, false, En) => "You can vote as soon as the organiser opens voting.".to_owned(),
            (None, false, De) => "Abstimmen können Sie, sobald die Wahlleitung die Abstimmung eröffnet.".to_owned(),
            (None, true, En) => "Voting is open now, until the organiser closes it.".to_owned(),
            (None, true, De) => "Die Abstimmung läuft, bis die Wahlleitung sie beendet.".to_owned(),
        };
        [("period", sentence), ("opens", opens), ("closes", closes)]
    }
}

/// Returns the same values for a meeting, which may have a planned start.
pub(crate) fn meeting_values(start: Option<Timestamp>, is_open: bool, zone: Tz, language: Language) -> [(&'static str, String); 3] {
    use Language::{De, En};
    let start = start.map(|start| format_time(start, zone, language));
    let sentence = match (&start, is_open, language) {
        (_, true, En) => "The meeting has begun.".to_owned(),
        (_, true, De) => "Die Versammlung hat begonnen.".to_owned(),
        (Some(start), false, En) => format!("The meeting begins on {start}."),
        (Some(start), false, De) => format!("Die Versammlung beginnt am {start}."),
        (None, false, En) => "You can check in as soon as the chair opens the meeting.".to_owned(),
        (None, false, De) => "Anmelden können Sie sich, sobald die Versammlung eröffnet ist.".to_owned(),
    };
    let (opens, closes) = match language {
        En => ("the start of the meeting", "the end of the meeting"),
        De => ("Beginn der Versammlung", "Ende der Versammlung"),
    };
    [("period", sentence), ("opens", start.unwrap_or_else(|| opens.to_owned())), ("closes", closes.to_owned())]
}

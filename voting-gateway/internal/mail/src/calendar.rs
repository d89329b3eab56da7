//! A meeting as an entry for calendars: RFC 5545, published and cancelled as in RFC 5546, 3.2.1 and 3.2.5.
//!
//! People share their calendars, so an entry has no link at all: even a viewing link would show a members-only meeting.

use std::time::Duration;

use chrono::DateTime;
use voting_api::OrganisationProfile;
use voting_core::ids::ElectionId;
use voting_core::time::Timestamp;

use crate::one_line;

/// A meeting has no planned end, and calendars need one.
const LENGTH: Duration = Duration::from_secs(2 * 3_600);
/// The longest line, in bytes (RFC 5545, 3.1).
const MAX_LINE_BYTES: usize = 75;
/// Stands in for a contact address, because every entry must have an organiser. No mail can reach this domain (RFC 2606).
const NO_ADDRESS: &str = "noreply@voting.invalid";

/// A calendar file with one meeting.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CalendarEntry(String);

impl CalendarEntry {
    /// The name that its file should have.
    pub const FILE_NAME: &str = "meeting.ics";
    /// The Content-Type of an entry that is no cancellation. [`Self::content_type`] is right for every entry.
    pub const CONTENT_TYPE: &str = "text/calendar; charset=utf-8; method=PUBLISH";

    #[doc(hidden)]
    pub const fn new(contents: String) -> Self {
        Self(contents)
    }

    /// Returns the file's contents.
    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Returns the Content-Type that its part of a mail must have. It names the same method as the file.
    #[must_use]
    pub fn content_type(&self) -> &'static str {
        let is_cancellation = self.0.lines().any(|line| line == "METHOD:CANCEL");
        if is_cancellation { "text/calendar; charset=utf-8; method=CANCEL" } else { Self::CONTENT_TYPE }
    }
}

/// What a calendar knows of a meeting.
#[derive(Debug, Clone, Copy)]
pub struct Event<'a> {
    pub meeting: ElectionId,
    pub title: &'a str,
    /// It may be empty, and so may the place.
    pub description: &'a str,
    pub place: &'a str,
    pub starts_at: Timestamp,
    /// The number of changes to its time or place. A calendar replaces an entry only with a later one.
    pub revision: u32,
    pub is_cancelled: bool,
}

impl Event<'_> {
    /// Writes the entry as of `now`.
    pub fn entry(&self, organisation: &OrganisationProfile, now: Timestamp) -> CalendarEntry {
        let method = if self.is_cancelled { "METHOD:CANCEL" } else { "METHOD:PUBLISH" };
        let head = ["BEGIN:VCALENDAR", "VERSION:2.0", "PRODID:-//voting//meetings//EN", method, "BEGIN:VEVENT"];
        let mut lines = Vec::from(head.map(str::to_owned));
        lines.extend([
            // It has no host's name, because a server can move.
            format!("UID:{}@voting.invalid", self.meeting),
            format!("SEQUENCE:{}", self.revision.saturating_add(u32::from(self.is_cancelled))),
            format!("STATUS:{}", if self.is_cancelled { "CANCELLED" } else { "CONFIRMED" }),
            format!("DTSTAMP:{}", utc(now)),
            format!("DTSTART:{}", utc(self.starts_at)),
            format!("DTEND:{}", utc(self.starts_at.saturating_add(LENGTH))),
        ]);
        let texts = [("SUMMARY", self.title), ("LOCATION", self.place), ("DESCRIPTION", self.description)];
        lines
            .extend(texts.into_iter().filter(|(_, text)| !text.is_empty()).map(|(name, text)| format!("{name}:{}", escaped(text))));
        lines.push(organiser(organisation));
        lines.extend(["END:VEVENT", "END:VCALENDAR"].map(str::to_owned));
        CalendarEntry(lines.iter().map(|line| folded(line)).collect())
    }
}

/// A parameter cannot escape a quotation mark (RFC 5545, 3.2).
fn organiser(OrganisationProfile { name, email, .. }: &OrganisationProfile) -> String {
    let name = if name.is_empty() { String::new() } else { format!(";CN=\"{}\"", one_line(name).replace('"', "'")) };
    let address = if email.is_empty() { NO_ADDRESS.to_owned() } else { one_line(email) };
    format!("ORGANIZER{name}:mailto:{address}")
}

fn utc(at: Timestamp) -> String {
    let at = i64::try_from(at.as_millis()).ok().and_then(DateTime::from_timestamp_millis).unwrap_or_default();
    at.format("%Y%m%dT%H%M%SZ").to_string()
}

/// Writes a value of the type TEXT (RFC 5545, 3.3.11).
fn escaped(text: &str) -> String {
    let line = |line: &str| one_line(line).replace('\\', "\\\\").replace(';', "\\;").replace(',', "\\,");
    text.lines().map(line).collect::<Vec<_>>().join("\\n")
}

/// Ends a line, and breaks a long one between two characters.
fn folded(line: &str) -> String {
    let (mut written, mut used) = (String::new(), 0);
    for letter in line.chars() {
        if used + letter.len_utf8() > MAX_LINE_BYTES {
            written.push_str("\r\n ");
            used = 1;
        }
        written.push(letter);
        used += letter.len_utf8();
    }
    written + "\r\n"
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    fn event(place: &str) -> Event<'_> {
        let (meeting, starts_at) = (ElectionId([1; 16]), "2027-05-04T23:30:00Z".parse().unwrap());
        Event { meeting, title: "Annual meeting", description: "", place, starts_at, revision: 2, is_cancelled: false }
    }

    fn written(event: Event<'_>, name: &str) -> String {
        let organisation = OrganisationProfile { name: name.into(), email: "office@example.org".into(), ..Default::default() };
        event.entry(&organisation, "2027-04-01T08:00:00Z".parse().unwrap()).0
    }

    #[test]
    fn an_entry_lasts_two_hours_and_names_its_revision() {
        let expected = r#"BEGIN:VCALENDAR
VERSION:2.0
PRODID:-//voting//meetings//EN
METHOD:PUBLISH
BEGIN:VEVENT
UID:01010101010101010101010101010101@voting.invalid
SEQUENCE:2
STATUS:CONFIRMED
DTSTAMP:20270401T080000Z
DTSTART:20270504T233000Z
DTEND:20270505T013000Z
SUMMARY:Annual meeting
LOCATION:Hall A\\B\; upstairs\n1 Quay\, Leeds
ORGANIZER;CN="The 'Otters'":mailto:office@example.org
END:VEVENT
END:VCALENDAR
"#;
        assert_eq!(written(event("Hall A\\B; upstairs\n1 Quay, Leeds"), "The \"Otters\""), expected.replace('\n', "\r\n"));
        let cancelled = written(Event { is_cancelled: true, ..event("") }, "");
        assert!(cancelled.contains("SEQUENCE:3\r\nSTATUS:CANCELLED\r\n") && !cancelled.contains("LOCATION"), "{cancelled}");
    }

    #[test]
    fn a_cancellation_names_its_method_in_the_file_and_in_its_type() {
        let cancelled = CalendarEntry(written(Event { is_cancelled: true, ..event("") }, ""));
        assert!(cancelled.0.contains("\r\nMETHOD:CANCEL\r\n") && !cancelled.0.contains("PUBLISH"), "{cancelled:?}");
        assert_eq!(cancelled.content_type(), "text/calendar; charset=utf-8; method=CANCEL");
        let published = CalendarEntry(written(event("Hall\nMETHOD:CANCEL\nupstairs"), ""));
        assert_eq!(published.content_type(), "text/calendar; charset=utf-8; method=PUBLISH");
    }

    #[test]
    fn an_entry_has_an_organiser_before_a_contact_address_is_set() {
        let organisation = OrganisationProfile { name: "Otters".into(), ..Default::default() };
        let entry = event("").entry(&organisation, "2027-04-01T08:00:00Z".parse().unwrap()).0;
        assert!(entry.contains("\r\nORGANIZER;CN=\"Otters\":mailto:noreply@voting.invalid\r\n"), "{entry}");
    }

    proptest! {
        #[test]
        fn no_text_adds_a_property_or_makes_a_line_too_long(text in "[a€\r\n:;\" ]{1,200}") {
            let entry = written(event(&text), &text);
            prop_assert!(entry.split("\r\n").all(|line| line.len() <= MAX_LINE_BYTES && !line.contains(['\r', '\n'])));
            prop_assert_eq!(entry.replace("\r\n ", "").lines().count(), 16);
        }
    }
}

//! Writes numbers, lists and times. Fluent's Rust library formats neither numbers nor dates, so each language states its own way.

use crate::Language;

/// A time as the reader's clock shows it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Time<'a> {
    date: (i32, u32, u32),
    clock: (u32, u32),
    zone: &'a str,
}

impl<'a> Time<'a> {
    /// Takes year, month and day, counted from 1; hour and minute; and a zone such as `CET` or `-03`.
    #[must_use]
    pub const fn new(date: (i32, u32, u32), clock: (u32, u32), zone: &'a str) -> Self {
        Self { date, clock, zone }
    }

    fn clock(self) -> String {
        format!("{:02}:{:02}", self.clock.0, self.clock.1)
    }

    /// A zone without an abbreviation is shown as its offset from UTC.
    fn zone(self) -> String {
        if self.zone.starts_with(['+', '-']) { format!("UTC{}", self.zone) } else { self.zone.to_owned() }
    }
}

impl Language {
    /// Writes a whole number, with its digits in groups.
    #[must_use]
    pub fn number(self, number: impl Into<u64>) -> String {
        self.decimal(&number.into().to_string())
    }

    /// Writes a figure that is given like `1234.500`, without zeros at the end.
    #[must_use]
    pub fn decimal(self, figure: &str) -> String {
        let (whole, fraction) = figure.split_once('.').unwrap_or((figure, ""));
        let groups: Vec<_> = whole.as_bytes().rchunks(3).rev().map(String::from_utf8_lossy).collect();
        let whole = groups.join(&self.text("format-thousands"));
        match fraction.trim_end_matches('0') {
            "" => whole,
            fraction => whole + &self.text("format-decimal") + fraction,
        }
    }

    /// Writes a percentage that is given like `12.5`.
    #[must_use]
    pub fn percent(self, figure: &str) -> String {
        self.say("format-percent", &[("number", &figure.replace('.', &self.text("format-decimal")))])
    }

    /// Writes `A, B and C`.
    #[must_use]
    pub fn list(self, items: &[impl AsRef<str>]) -> String {
        let items: Vec<&str> = items.iter().map(AsRef::as_ref).collect();
        match items.split_last() {
            Some((last, others)) if !others.is_empty() => {
                self.say("format-list", &[("others", &others.join(", ")), ("last", last)])
            }
            _ => items.concat(),
        }
    }

    /// Writes `label: value`, where the label is the message `id`.
    #[must_use]
    pub fn labelled(self, id: &str, value: &str) -> String {
        self.say("format-labelled", &[("label", &self.text(id)), ("value", value)])
    }

    /// Writes a time like `15 January 2027, 18:00 CET`.
    #[must_use]
    pub fn time(self, time: Time<'_>) -> String {
        self.on_day_of(time, &time.clock())
    }

    /// Writes a period. One within a day names the day once.
    #[must_use]
    pub fn period(self, from: Time<'_>, to: Time<'_>) -> String {
        if (from.date, from.clock, from.zone) == (to.date, to.clock, to.zone) {
            return self.time(from);
        }
        if (from.date, from.zone) == (to.date, to.zone) {
            return self.on_day_of(from, &format!("{}–{}", from.clock(), to.clock()));
        }
        self.say("format-period", &[("from", &self.time(from)), ("to", &self.time(to))])
    }

    /// Writes a time like `Friday, 15 January 2027, 18:00 (CET)`. Monday is weekday 1.
    #[must_use]
    pub fn time_with_weekday(self, time: Time<'_>, weekday: u32) -> String {
        let Time { date: (year, month, day), clock: (hour, minute), zone } = time;
        let zone = self.optional(&format!("format-zone-{}", zone.to_ascii_lowercase())).unwrap_or_else(|| time.zone());
        let day = if day == 1 { self.text("format-first-day") } else { day.to_string() };
        self.say(
            "format-time-with-weekday",
            &[
                ("weekday", &self.optional(&format!("format-weekday-{weekday}")).unwrap_or_default()),
                ("day", &day),
                ("month", &self.month(month)),
                ("year", &year.to_string()),
                ("hour", &format!("{hour:02}")),
                ("minute", &format!("{minute:02}")),
                ("zone", &zone),
            ],
        )
    }

    fn on_day_of(self, time: Time<'_>, clock: &str) -> String {
        let (year, month, day) = time.date;
        let (day, month, year) = (day.to_string(), self.month(month), year.to_string());
        self.say("format-time", &[("day", &day), ("month", &month), ("year", &year), ("clock", clock), ("zone", &time.zone())])
    }

    fn month(self, month: u32) -> String {
        self.optional(&format!("format-month-{month}")).unwrap_or_else(|| month.to_string())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_written_as_the_language_does() {
        assert_eq!([0_u64, 999, 1_234_567].map(|number| Language::ENGLISH.number(number)), ["0", "999", "1,234,567"]);
        let written = |tag| Language::find(tag).unwrap().decimal("1234567.500");
        assert_eq!(["en", "de", "fr"].map(written), ["1,234,567.5", "1.234.567,5", "1\u{a0}234\u{a0}567,5"]);
        assert_eq!(Language::ENGLISH.decimal("100.000"), "100");
        assert_eq!(Language::GERMAN.percent("12.5"), "12,5\u{a0}%");
    }

    #[test]
    fn a_time_says_its_zone() {
        let (english, at) = (Language::ENGLISH, |day, hour, zone| Time::new((2027, 7, day), (hour, 5), zone));
        assert_eq!(english.time(at(2, 9, "-03")), "2 July 2027, 09:05 UTC-03");
        assert_eq!(english.period(at(2, 9, "CEST"), at(2, 18, "CEST")), "2 July 2027, 09:05–18:05 CEST");
        assert_eq!(english.period(at(2, 9, "CEST"), at(2, 9, "CEST")), "2 July 2027, 09:05 CEST");
        assert_eq!(Language::GERMAN.time_with_weekday(at(2, 0, "CEST"), 5), "Freitag, 2. Juli 2027, 00:05 Uhr (MESZ)");
        let french = Language::find("fr").unwrap().time_with_weekday(at(1, 22, "UTC"), 4);
        assert_eq!(french, "jeudi 1er juillet 2027 à 22\u{a0}h\u{a0}05 (UTC)");
    }
}

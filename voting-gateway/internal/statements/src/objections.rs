//! What is said of the members whom a partner has told what was recorded in their name, and of their objections.

use voting_api::GuardStanding;
use voting_core::time::Timestamp;
use voting_wording::Language;

/// What a partner has reported up to `now`, for one reader.
pub struct Objections<'a, T> {
    pub standing: &'a GuardStanding,
    /// Its name.
    pub partner: &'a str,
    /// Whether this stands beside one vote of a meeting. The number of objections is that of the whole meeting.
    pub is_of_vote: bool,
    pub now: Timestamp,
    /// Writes a time as the reader's clock shows it.
    pub time: T,
    pub language: Language,
}

impl<T: Fn(Timestamp) -> String> Objections<'_, T> {
    /// Returns what must be read before the result: a paragraph about any objections, or about members who could not make any.
    pub fn reservations(&self) -> Vec<String> {
        let mut paragraphs = Vec::new();
        match self.standing.objections {
            Some(0) if self.is_nobody_told() => paragraphs.push(self.reach()),
            None | Some(0) => {}
            Some(count) => paragraphs.push(format!("{} {}", self.some(count), self.reach())),
        }
        if self.standing.awaits_scrutineer {
            paragraphs.push(self.reported("result-partner-not-told", &[]));
        }
        paragraphs
    }

    /// Says how many members could object, and that none has.
    pub fn none(&self) -> Option<String> {
        if self.standing.objections != Some(0) || self.is_nobody_told() {
            return None;
        }
        Some(format!("{} {}", self.reach(), self.reported("result-partner-objections-none", &[])))
    }

    fn some(&self, count: u64) -> String {
        let id = if count == 1 { "result-partner-objections-one" } else { "result-partner-objections" };
        let mut sentences = vec![self.reported(id, &[("count", &self.language.number(count))])];
        if self.is_of_vote {
            sentences.push(self.language.text("result-partner-objections-of-meeting"));
        }
        sentences.push(self.language.text("result-partner-objections-stay"));
        sentences.join(" ")
    }

    fn is_nobody_told(&self) -> bool {
        self.standing.notices.as_ref().is_some_and(|notices| notices.told == 0)
    }

    /// Says how many members were told, and until when they can object.
    fn reach(&self) -> String {
        let count = match &self.standing.notices {
            Some(notices) => {
                let told = self.language.number(notices.told);
                let members = self.language.number(notices.members);
                self.reported("result-partner-told", &[("told", &told), ("members", &members)])
            }
            None => self.reported("result-partner-told-unknown", &[]),
        };
        format!("{count} {}", self.period())
    }

    fn period(&self) -> String {
        let words = self.language;
        let standing = self.standing;
        let time = |at: &str| at.parse::<Timestamp>().map_or_else(|_| "?".to_owned(), &self.time);
        let until = standing.notices.as_ref().and_then(|notices| notices.objections_until.as_deref());
        match (until, standing.erased_at.as_deref(), &standing.notices) {
            (Some(until), ..) if until.parse::<Timestamp>().is_ok_and(|until| until > self.now) => {
                words.say("result-partner-period-until", &[("until", &time(until))])
            }
            (Some(until), ..) | (None, Some(until), _) => words.say("result-partner-period-over", &[("until", &time(until))]),
            (None, None, Some(notices)) => {
                words.say("result-partner-period-days", &[("days", &words.number(u64::from(notices.objection_days)))])
            }
            (None, None, None) => words.text("result-partner-period-until-erased"),
        }
    }

    /// Fills in a message that names the partner, and the time up to which its report holds.
    fn reported(&self, id: &str, values: &[(&str, &str)]) -> String {
        let at = (self.time)(self.now);
        let mut all = vec![("partner", self.partner), ("at", at.as_str())];
        all.extend_from_slice(values);
        self.language.say(id, &all)
    }
}

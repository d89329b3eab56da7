//! Decides when a trouble is worth a mail, and to whom.
//!
//! It measures time by the monotonic clock, because a wrong date is one of the troubles. Dates only bridge a restart.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use voting_core::time::Timestamp;

use super::diary::Entries;
use super::service::Trouble;

/// A trouble that ends sooner is not worth a mail.
const GRACE: Duration = Duration::from_secs(60);
/// A trouble is over once it has been gone for this long. After a restart, that gives it time to show again.
const CALM: Duration = Duration::from_secs(10 * 60);
/// The time between two reminders. It is also the least between two all-clears, so that a trouble that comes and goes is no flood.
const DAY: Duration = Duration::from_secs(24 * 3_600);

/// A reading of both clocks.
#[derive(Debug, Clone, Copy)]
pub struct Moment {
    pub monotonic: Duration,
    pub date: Timestamp,
}

/// What a mail says about a trouble.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum News {
    Begun,
    Lasts,
    Over,
}

#[derive(Debug)]
struct Told {
    date: Timestamp,
    remind_at: Duration,
    /// The causes that the last reminder, and the mails since then, have named.
    causes: BTreeSet<String>,
}

/// The course of one trouble. Its times are monotonic.
#[derive(Debug, Default)]
struct Course {
    is_present: bool,
    /// When it last came or went.
    since: Duration,
    /// When each of its present causes came.
    causes: BTreeMap<String, Duration>,
    /// By the account's id.
    told: BTreeMap<String, Told>,
    /// When the last all-clear was complete.
    cleared_at: Option<Duration>,
}

impl Course {
    /// Whether a cause that an account does not know of has lasted long enough for a mail.
    fn has_new_cause(&self, told: &Told, now: Moment) -> bool {
        self.causes.iter().any(|(cause, since)| !told.causes.contains(cause) && now.monotonic.saturating_sub(*since) >= GRACE)
    }
}

/// The courses of all troubles.
#[derive(Debug)]
pub struct Timetable(BTreeMap<Trouble, Course>);

impl Timetable {
    /// Goes on from a diary's entries.
    pub fn resume(mut entries: Entries, now: Moment) -> Self {
        let course = |trouble: Trouble| {
            let mut told = BTreeMap::new();
            for (name, date) in entries.remove(&trouble).unwrap_or_default() {
                let mut words = name.split(' ').map(str::to_owned);
                let id = words.next().unwrap_or_default();
                // A date in the future was noted under a wrong clock.
                let date = date.min(now.date);
                let remind_at = now.monotonic + DAY.saturating_sub(now.date.since(date));
                told.insert(id, Told { date, remind_at, causes: words.collect() });
            }
            (trouble, Course { since: now.monotonic, told, ..Course::default() })
        };
        Self(Trouble::ALL.into_iter().map(course).collect())
    }

    pub fn entries(&self) -> Entries {
        let mut entries = Entries::new();
        for (trouble, course) in &self.0 {
            for (id, told) in &course.told {
                let mut name = id.clone();
                for cause in &told.causes {
                    name.push(' ');
                    name.push_str(cause);
                }
                // An older version cannot read a file that names a newer kind of trouble, so name only those that were mailed.
                entries.entry(*trouble).or_default().insert(name, told.date);
            }
        }
        entries
    }

    /// Notes whether a trouble is there, and returns for how long that has been so.
    pub fn observe(&mut self, trouble: Trouble, is_present: bool, now: Moment) -> Duration {
        let course = self.0.entry(trouble).or_default();
        if course.is_present != is_present {
            (course.is_present, course.since) = (is_present, now.monotonic);
        }
        now.monotonic.saturating_sub(course.since)
    }

    /// Notes which causes a trouble has at the moment.
    pub fn observe_causes(&mut self, trouble: Trouble, causes: BTreeSet<String>, now: Moment) {
        let course = self.0.entry(trouble).or_default();
        course.causes.retain(|cause, _| causes.contains(cause));
        for cause in causes {
            course.causes.entry(cause).or_insert(now.monotonic);
        }
    }

    /// Whether a trouble has been there, or gone, for long enough to say so.
    pub fn is_settled(&self, trouble: Trouble, now: Moment) -> bool {
        let has_passed = |time: Duration, since: Duration| now.monotonic.saturating_sub(since) >= time;
        self.0.get(&trouble).is_some_and(|course| {
            if course.is_present {
                return has_passed(GRACE, course.since);
            }
            !course.told.is_empty() && has_passed(CALM, course.since) && course.cleared_at.is_none_or(|at| has_passed(DAY, at))
        })
    }

    /// Returns what an account has yet to be told of a settled trouble.
    pub fn news_for(&self, trouble: Trouble, account: &str, now: Moment) -> Option<News> {
        let course = self.0.get(&trouble)?;
        match (course.is_present, course.told.get(account)) {
            (true, None) => Some(News::Begun),
            (true, Some(told)) if course.has_new_cause(told, now) => Some(News::Begun),
            (true, Some(told)) => (now.monotonic >= told.remind_at).then_some(News::Lasts),
            (false, told) => told.map(|_| News::Over),
        }
    }

    /// Notes that an account was told.
    pub fn note(&mut self, trouble: Trouble, account: &str, news: News, now: Moment) {
        let course = self.0.entry(trouble).or_default();
        if news == News::Over {
            course.told.remove(account);
            course.cleared_at = course.told.is_empty().then_some(now.monotonic);
        } else {
            let mut causes: BTreeSet<_> = course.causes.keys().cloned().collect();
            // Causes that take turns must not send a mail at every turn.
            if news == News::Begun
                && let Some(before) = course.told.remove(account)
            {
                causes.extend(before.causes);
            }
            course.told.insert(account.to_owned(), Told { date: now.date, remind_at: now.monotonic + DAY, causes });
        }
    }

    /// Forgets the accounts that are no longer administrators.
    pub fn keep_only(&mut self, is_administrator: impl Fn(&str) -> bool) {
        for course in self.0.values_mut() {
            course.told.retain(|account, _| is_administrator(account));
        }
    }
}

#[cfg(test)]
mod tests {
    use std::ops::Range;

    use super::*;

    const DAY_MINUTES: u64 = 24 * 60;

    fn at(minute: u64, date_minute: u64) -> Moment {
        Moment { monotonic: Duration::from_secs(minute * 60), date: Timestamp::from_millis(date_minute * 60_000).unwrap() }
    }

    /// Looks once a minute, and returns the mails to one administrator.
    fn mails(
        timetable: &mut Timetable,
        minutes: Range<u64>,
        is_present: fn(u64) -> bool,
        date: fn(u64) -> u64,
    ) -> Vec<(u64, News)> {
        let look = |minute| {
            let now = at(minute, date(minute));
            timetable.observe(Trouble::Copy, is_present(minute), now);
            let news = timetable.news_for(Trouble::Copy, "ann", now).filter(|_| timetable.is_settled(Trouble::Copy, now))?;
            timetable.note(Trouble::Copy, "ann", news, now);
            Some((minute, news))
        };
        minutes.filter_map(look).collect()
    }

    fn fresh() -> Timetable {
        Timetable::resume(Entries::new(), at(0, 0))
    }

    #[test]
    fn the_diary_names_no_trouble_that_nobody_was_told_of() {
        assert!(fresh().entries().is_empty());
    }

    #[test]
    fn one_mail_a_daily_reminder_and_an_all_clear_whatever_the_date_does() {
        let expected = [(1, News::Begun), (1 + DAY_MINUTES, News::Lasts), (2_010, News::Over)];
        let dates: [fn(u64) -> u64; 3] = [|minute| minute, |_| 0, |minute| minute % 2 * 365 * DAY_MINUTES];
        for date in dates {
            assert_eq!(mails(&mut fresh(), 0..5_000, |minute| minute < 2_000, date), expected);
        }
    }

    #[test]
    fn blips_send_nothing_and_a_trouble_that_comes_and_goes_sends_little() {
        assert!(mails(&mut fresh(), 0..100, |minute| minute % 7 == 3, |minute| minute).is_empty());
        let sent = mails(&mut fresh(), 0..DAY_MINUTES, |minute| minute % 30 < 5, |minute| minute);
        assert_eq!(sent, [(1, News::Begun), (15, News::Over), (31, News::Begun)]);
    }

    #[test]
    fn a_restart_neither_repeats_the_mail_nor_puts_off_the_reminder() {
        let mut first = fresh();
        assert_eq!(mails(&mut first, 0..2, |_| true, |minute| 9_000 + minute), [(1, News::Begun)]);
        let mut second = Timetable::resume(first.entries(), at(0, 9_601));
        assert_eq!(mails(&mut second, 0..DAY_MINUTES, |minute| minute > 3, |minute| 9_601 + minute), [(840, News::Lasts)]);
        let mut set_back = Timetable::resume(first.entries(), at(0, 0));
        assert_eq!(mails(&mut set_back, 0..2_000, |_| true, |minute| minute), [(DAY_MINUTES, News::Lasts)]);
    }
}

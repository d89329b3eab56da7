//! States what a question has decided.

use crate::Language;

/// What a question has decided.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Verdict {
    /// The motion is carried.
    Carried,
    /// The motion is rejected.
    Rejected,
    /// These candidates are elected.
    Elected(Vec<String>),
    /// These answers have won.
    Answered(Vec<String>),
    /// These answers to a poll have the most votes.
    MostVotes(Vec<String>),
    /// The leading answers to a poll are tied.
    TiedPoll,
    /// These lists have won so many seats.
    Seats(Vec<(String, u16)>),
    /// Nobody is elected, and no reason is given.
    Nobody,
    /// Nothing is decided, and no reason is given.
    Undecided,
    /// The turnout was too low.
    NoQuorum,
    /// No valid vote was cast.
    NoVotes,
    /// No option has the required majority.
    NoMajority {
        /// Whether the options are answers, and not candidates.
        is_proposal: bool,
    },
    /// Votes were cast, but the question's own rules let no option win.
    NobodyQualified {
        /// Whether the options are answers, and not candidates.
        is_proposal: bool,
    },
    /// The leading options are tied.
    Tied {
        /// Whether the options are answers, and not candidates.
        is_proposal: bool,
    },
    /// So few voted online that their ballots were not decrypted.
    Withheld {
        /// Whether there are also paper ballots, which do not decide the question alone.
        has_paper: bool,
    },
    /// The sums of a question's groups would have been those of too few voters, so none of its ballots were decrypted.
    WithheldForGroup,
}

/// What online ballots mean for the outcome, if they stay sealed while the paper ballots are counted.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Unopened {
    /// They could not have changed it.
    Harmless,
    /// It stands, but they might have changed it.
    NotRuledOut,
    /// They could have changed it, so there is none.
    Decisive,
}

impl Language {
    /// Writes a verdict, on one line.
    #[must_use]
    pub fn verdict(self, verdict: &Verdict) -> String {
        self.text(match verdict {
            Verdict::Elected(names) | Verdict::Answered(names) if names.is_empty() => "result-nobody",
            Verdict::Elected(names) => return self.labelled("result-elected", &self.list(names)),
            Verdict::Answered(names) => return self.labelled("result-answer", &self.list(names)),
            Verdict::MostVotes(names) => return self.labelled("result-most-votes", &self.list(names)),
            Verdict::TiedPoll => "result-poll-tied",
            Verdict::Seats(lists) => {
                let seats: Vec<_> = lists.iter().map(|(name, seats)| format!("{name} ({})", self.number(*seats))).collect();
                return self.labelled("result-rule-seats", &self.list(&seats));
            }
            Verdict::Carried => "result-carried",
            Verdict::Rejected => "result-rejected",
            Verdict::Nobody => "result-nobody",
            Verdict::Undecided => "result-outcome-undecided",
            Verdict::NoQuorum => "result-no-quorum",
            Verdict::NoVotes => "result-no-votes",
            Verdict::NoMajority { is_proposal: true } => "result-failed-no-majority",
            Verdict::NoMajority { is_proposal: false } => "result-no-majority",
            Verdict::NobodyQualified { is_proposal: true } => "result-no-answer-qualified",
            Verdict::NobodyQualified { is_proposal: false } => "result-nobody-qualified",
            Verdict::Tied { is_proposal: true } => "result-failed-tied",
            Verdict::Tied { is_proposal: false } => "result-tied",
            Verdict::Withheld { has_paper: true } => "result-withheld-beside-paper",
            Verdict::Withheld { has_paper: false } => "result-withheld",
            Verdict::WithheldForGroup => "result-withheld-for-group",
        })
    }

    /// Like [`Self::verdict`], for a vote on an amendment.
    #[must_use]
    pub fn verdict_on_amendment(self, verdict: &Verdict) -> String {
        match verdict {
            Verdict::Carried => self.text("result-amendment-carried"),
            Verdict::Rejected | Verdict::Tied { .. } | Verdict::NoMajority { .. } => self.text("result-amendment-rejected"),
            _ => self.verdict(verdict),
        }
    }

    /// Writes a sentence on the seats that went to "re-open nominations", and one on those that nobody won, if there are any.
    #[must_use]
    pub fn vacancies(self, reopened: u16, unfilled: u16) -> Vec<String> {
        let vacancies = [("result-reopened", reopened), ("result-unfilled", unfilled)].into_iter();
        vacancies.filter(|(_, seats)| *seats > 0).map(|(id, seats)| self.counted(id, &[("count", seats.into())], &[])).collect()
    }

    /// Says that so many online ballots stay sealed, and what that means.
    #[must_use]
    pub fn unopened(self, ballots: u64, effect: Unopened) -> String {
        let effect = self.text(match effect {
            Unopened::Harmless => "result-unopened-harmless",
            Unopened::NotRuledOut => "result-unopened-not-ruled-out",
            Unopened::Decisive => "result-unopened-decisive",
        });
        format!("{} {effect}", self.say("result-unopened", &[("ballots", &self.number(ballots))]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn people_are_elected_and_answers_are_not() {
        let line = |verdict| Language::ENGLISH.verdict(&verdict);
        assert_eq!(line(Verdict::Elected(vec!["Ada".into(), "Bob".into()])), "Elected: Ada and Bob");
        assert_eq!(line(Verdict::Answered(vec!["No".into()])), "Decision: No");
        assert_eq!(line(Verdict::Seats(vec![("Red".into(), 2), ("Blue".into(), 1)])), "Seats: Red (2) and Blue (1)");
        assert_eq!(line(Verdict::Elected(Vec::new())), "Nobody is elected.");
        assert_eq!(line(Verdict::Tied { is_proposal: true }), "The motion fails, because the vote is tied.");
    }

    #[test]
    fn vacancies_have_their_plural() {
        assert_eq!(Language::ENGLISH.vacancies(1, 2), ["1 seat stays vacant, and nominations re-open.", "2 seats are not filled."]);
        assert_eq!(Language::GERMAN.vacancies(0, 1), ["1 Sitz bleibt unbesetzt."]);
    }
}

//! What a reader skipped, assumed or noticed.
//!
//! Readers state a [`Finding`], and callers match on one. In between it is a [`Note`], because that is what a
//! [`BallotFile`](super::BallotFile) holds, and released programs build both field by field. A note has room for nothing but its
//! sentence. So this module words each finding that programs act on, and is the only one that reads such a sentence again.

use std::fmt;

use super::Advice;

/// All advice that a note may end with.
const ADVICE: [Advice; 5] =
    [Advice::MergeNames, Advice::CountAsNoOpinion, Advice::KeepWriteIns, Advice::ReverseRanks, Advice::EndAtRepeats];
const UNLISTED: &str = " is not on the list of candidates, and counts for nobody";
const AGAINST_ALL: &str = "ballots that say no and never yes are listed as blank: ";
const SAME_ANSWER: &str = " seem to be the same answer, but only a motion adds them up";
/// Follows the headings of columns that are taken for ranks, although they may be equal votes.
pub(super) const GUESSED_RANKS: &str = " are read as a voter's choices, in this order";

/// A warning for the user about something that the reader skipped, assumed or noticed. Programs ask for its [`Note::finding`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Note(pub String);

/// What a [`Note`] says, as data.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub enum Finding<'a> {
    /// A name is not on the list of candidates, so its marks count for nobody.
    Unlisted {
        /// The name in backticks, after its first line if that is known.
        name: &'a str,
        /// How many ballots have it, if that is known.
        ballots: Option<u64>,
    },
    /// Some ballots reject every candidate. Once they are read, nothing else tells them from blank ones.
    AgainstAll {
        /// How many do.
        ballots: u64,
    },
    /// Two options seem to be the same answer, which only a motion adds up.
    SameAnswer {
        /// Both of them, in a phrase.
        names: &'a str,
    },
    /// Anything else.
    Other {
        /// What the reader saw or did.
        observation: &'a str,
        /// What the user can do about it, for a front end to put in its own words.
        advice: Option<Advice>,
    },
}

impl From<Finding<'_>> for Note {
    fn from(finding: Finding<'_>) -> Self {
        Self(match finding {
            Finding::Unlisted { name, ballots: None } => format!("{name}{UNLISTED}"),
            Finding::Unlisted { name, ballots: Some(ballots) } => format!("{name}{UNLISTED} ({ballots})"),
            Finding::AgainstAll { ballots } => format!("{AGAINST_ALL}{ballots}"),
            Finding::SameAnswer { names } => format!("{names}{SAME_ANSWER}"),
            Finding::Other { observation, advice: None } => observation.to_owned(),
            Finding::Other { observation, advice: Some(advice) } => format!("{observation}; {advice}"),
        })
    }
}

impl Note {
    pub(super) fn with_advice(observation: impl fmt::Display, advice: &Advice) -> Self {
        debug_assert!(ADVICE.contains(advice), "`finding` finds it again");
        Self::from(Finding::Other { observation: &observation.to_string(), advice: Some(advice.clone()) })
    }

    /// Whether it says that the ranks may be several equal votes.
    #[cfg(feature = "reports")]
    pub(crate) fn has_guessed_ranks(&self) -> bool {
        self.0.ends_with(GUESSED_RANKS)
    }

    /// Returns what the note says. Only its fixed beginning or end decides, so a candidate's name cannot pose as a finding.
    #[must_use]
    pub fn finding(&self) -> Finding<'_> {
        let text = self.0.as_str();
        let counted = text.strip_suffix(')').and_then(|rest| rest.rsplit_once(" ("));
        let (uncounted, ballots) = counted.map_or((text, None), |(rest, number)| (rest, number.parse().ok()));
        if let Some(name) = uncounted.strip_suffix(UNLISTED) {
            return Finding::Unlisted { name, ballots };
        }
        if let Some(ballots) = text.strip_prefix(AGAINST_ALL).and_then(|number| number.parse().ok()) {
            return Finding::AgainstAll { ballots };
        }
        if let Some(names) = text.strip_suffix(SAME_ANSWER) {
            return Finding::SameAnswer { names };
        }
        let split = |advice: Advice| Some((text.strip_suffix(&format!("; {advice}"))?, Some(advice)));
        let (observation, advice) = ADVICE.into_iter().find_map(split).unwrap_or((text, None));
        Finding::Other { observation, advice }
    }

    /// Returns the observation, and the advice that follows it, for a front end to put in its own words.
    #[must_use]
    pub fn parts(&self) -> (&str, Option<Advice>) {
        match self.finding() {
            Finding::Other { observation, advice } => (observation, advice),
            _ => (self.0.as_str(), None),
        }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_finding_survives_its_note_whatever_the_names_are() {
        let impostor = format!("`Eve{UNLISTED} (2)` counts for `Eve` of the list of candidates");
        let advised = ADVICE.map(|advice| Finding::Other { observation: "`a; b` (line 2)", advice: Some(advice) });
        let others = [
            Finding::Unlisted { name: "line 3: `Eve (Greens)`", ballots: Some(2) },
            Finding::Unlisted { name: "`Eve (2)`", ballots: None },
            Finding::AgainstAll { ballots: 7 },
            Finding::SameAnswer { names: "`Yes` (line 2) and `Aye` (line 3)" },
            Finding::Other { observation: &impostor, advice: None },
        ];
        for finding in others.into_iter().chain(advised) {
            assert_eq!(Note::from(finding.clone()).finding(), finding);
        }
    }
}

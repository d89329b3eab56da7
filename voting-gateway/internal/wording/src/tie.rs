//! States a tie, and what ended it.

use crate::Language;

/// What one of the tied options had to be picked for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum TiePurpose {
    /// To come first.
    Precedence,
    /// To be excluded.
    Exclusion,
    /// To have its surplus transferred first.
    Surplus,
    /// To have one of several equally strong victories counted first. That does not make it the winner.
    Comparison,
}

/// What ended a tie.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum TieBreak {
    /// A lot.
    Lot,
    /// An order that was drawn beforehand.
    Order,
    /// The figures of an earlier step.
    EarlierStep,
    /// Between lists with the same average, more votes.
    MoreVotes,
    /// A person's recorded decision.
    Person,
    /// Another step of the question's rules.
    Rule,
    /// Nothing: the count ended there.
    Nothing,
}

impl Language {
    /// Writes who was tied, who of them was picked, and how.
    #[must_use]
    pub fn tie(self, between: &[String], picked: &[String], purpose: TiePurpose, by: TieBreak) -> String {
        let names = self.list(between);
        let picked = self.list(picked);
        let tied = self.say("result-tie-between", &[("names", &names)]);
        let by = match by {
            TieBreak::Lot => "result-tie-by-lot",
            TieBreak::Order => "result-tie-by-order",
            TieBreak::EarlierStep => "result-tie-by-earlier-step",
            TieBreak::Person => "result-tie-by-person",
            TieBreak::Rule => "result-tie-by-rule",
            TieBreak::MoreVotes => return self.say("result-tie-lists", &[("names", &names), ("picked", &picked)]),
            TieBreak::Nothing => return format!("{tied} {}", self.text("result-tie-fails")),
        };
        let by = self.text(by);
        let purpose = match purpose {
            TiePurpose::Comparison => {
                return self.say("result-tie-comparison", &[("names", &names), ("picked", &picked), ("by", &by)]);
            }
            TiePurpose::Precedence => "result-tie-precedence",
            TiePurpose::Exclusion => "result-tie-exclusion",
            TiePurpose::Surplus => "result-tie-surplus",
        };
        format!("{tied} {}", self.say(purpose, &[("by", &by), ("names", &picked)]))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tie_that_decides_no_seat_names_no_winner_and_no_loser() {
        let tied = ["Ada".to_owned(), "Bob".to_owned()];
        let comparison = Language::ENGLISH.tie(&tied, &tied[..1], TiePurpose::Comparison, TieBreak::Lot);
        assert!(comparison.ends_with("One that Ada won was counted first (by lot)."), "{comparison}");
        let surplus = Language::ENGLISH.tie(&tied, &[], TiePurpose::Surplus, TieBreak::Nothing);
        assert_eq!(surplus, "Ada and Bob were tied. The rules allow no lot, so the count ended there.");
    }
}

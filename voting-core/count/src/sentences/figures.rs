//! Says how the conditions came out, with their figures.

use super::phrases::{Context, detailed, is_one, so_many, some_of};
use super::{Argument, Sentence};
use crate::bylaws::{Base, Condition, Measure};
use crate::findings::{Checked, ConditionResult, Findings};

impl Context<'_> {
    pub(super) fn quorums(self, findings: &Findings) -> Vec<Sentence> {
        let quorums = findings.conditions.iter().filter(|result| !result.condition.measure.is_per_option());
        quorums.flat_map(|result| result.checks.iter().map(move |check| self.quorum(&result.condition, check))).collect()
    }

    pub(super) fn thresholds(self, findings: &Findings) -> Vec<Sentence> {
        let thresholds = findings.conditions.iter().filter(|result| result.condition.measure.is_per_option());
        thresholds.flat_map(|result| self.threshold(result)).collect()
    }

    fn quorum(self, condition: &Condition, check: &Checked) -> Sentence {
        let Some(needed) = check.needed else { return self.about(Sentence::new("base-unknown"), condition) };
        let measured = Sentence::new(match condition.measure {
            Measure::Attendance => "attendance-was",
            Measure::ValidBallots => "valid-were",
            _ => "turnout-was",
        });
        let measured = measured.with("figure", self.out_of("out-of", condition, check));
        let sentence = Sentence::new(if check.holds { "quorum-met" } else { "quorum-missed" });
        self.about(sentence, condition).with("measured", measured).with("needed", self.figure(needed, condition))
    }

    /// Writes a figure with the whole that it is a part of, if there is one.
    fn out_of(self, id: &str, condition: &Condition, check: &Checked) -> Argument {
        let figure = self.figure(check.figure, condition);
        let whole = |base| Sentence::new(id).with("figure", figure).with("base", self.figure(base, condition)).into();
        whole_of(condition, check).map_or(figure.into(), whole)
    }

    fn threshold(self, ConditionResult { condition, checks }: &ConditionResult) -> Vec<Sentence> {
        let Some(first) = checks.first() else { return Vec::new() };
        let Some(needed) = first.needed else { return vec![self.about(Sentence::new("base-unknown"), condition)] };
        if self.is_motion() {
            return vec![self.motion(condition, first).with("needed", self.figure(needed, condition))];
        }
        // Only this base differs from one option to the next.
        let is_common = condition.base() != Some(Base::ForAndAgainst);
        let threshold = is_common.then(|| Sentence::new("threshold-was").with("needed", self.figure(needed, condition)));
        let start = |id: &str| {
            self.about(Sentence::new(id), condition).with("noun", self.measured(condition)).with("threshold", threshold.clone())
        };
        let those = |id: &str, holds: bool| {
            let checks = checks.iter().filter(|check| check.holds == holds);
            let names: Vec<_> = checks.filter_map(|check| self.with_figure(condition, check, is_common)).collect();
            (!names.is_empty()).then(|| start(id).with("names", some_of(names)))
        };
        let dropped = those("dropped-out", false);
        // The table of the result has no figures for a group, for another unit, or against the default.
        if self.question().view(condition).is_some() || condition.measure == Measure::AboveDefault {
            return those("had-enough", true).into_iter().chain(dropped).collect();
        }
        vec![dropped.unwrap_or_else(|| start("none-dropped-out"))]
    }

    fn with_figure(self, condition: &Condition, check: &Checked, is_common: bool) -> Option<Argument> {
        let name = self.name(check.who.as_ref()?);
        if is_common {
            return Some(detailed(name, self.figure(check.figure, condition)));
        }
        let figures = Sentence::new("own-threshold").with("figure", self.out_of("out-of", condition, check));
        Some(detailed(name, figures.with("needed", self.figure(check.needed?, condition))))
    }

    fn motion(self, condition: &Condition, check: &Checked) -> Sentence {
        let figure = self.figure(check.figure, condition);
        let votes = match condition.base() {
            _ if whole_of(condition, check).is_none() => so_many("votes", figure).into(),
            Some(Base::Entitled | Base::Present) => self.out_of("out-of-possible-votes", condition, check),
            _ => self.out_of("out-of-votes", condition, check),
        };
        self.about(Sentence::counted("for-the-motion", is_one(figure)), condition).with("votes", votes)
    }
}

/// A figure is no part of a root.
fn whole_of(condition: &Condition, check: &Checked) -> Option<u64> {
    check.base.filter(|_| condition.base() != Some(Base::RootOfEntitled))
}

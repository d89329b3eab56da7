//! States the rule by which a question is decided.

use crate::Language;

/// The method that goes without saying if a question states its majority.
const PLURALITY: &str = "plurality";
/// How the name begins that the server gives to a group which only leaves people out.
const ALL_BUT_SOME: &str = "All voters, with exceptions";

/// How a question is decided.
#[derive(Debug, Clone, Copy)]
#[non_exhaustive]
pub struct Rule<'a> {
    /// The count method's id, such as `plurality`. One that no language names is printed as it is.
    pub method: &'a str,
    /// The number of seats.
    pub seats: u16,
    /// The majority that a winner needs, unless the most votes win.
    pub majority: Option<Majority>,
    /// Whether the options are *for* and *against*.
    pub is_motion: bool,
    /// Whether voters give points.
    pub has_points: bool,
    /// Whether everybody had one vote, whatever their weight.
    pub is_by_head: bool,
    /// The name and size of the group that could answer, unless everybody could.
    pub audience: Option<(&'a str, u64)>,
    /// Whether the question has further rules, which are stated beside this one.
    pub has_own_rules: bool,
}

impl<'a> Rule<'a> {
    /// Starts from a rule that has nothing but its method and seats.
    #[must_use]
    pub const fn new(method: &'a str, seats: u16) -> Self {
        Self {
            method,
            seats,
            majority: None,
            is_motion: false,
            has_points: false,
            is_by_head: false,
            audience: None,
            has_own_rules: false,
        }
    }
}

/// A required majority.
#[derive(Debug, Clone, Copy)]
pub struct Majority {
    fraction: (u16, u16),
    is_inclusive: bool,
    base: Base,
}

impl Majority {
    /// Takes numerator and denominator, whether exactly that fraction is enough, and what it is a fraction of.
    #[must_use]
    pub const fn new(fraction: (u16, u16), is_inclusive: bool, base: Base) -> Self {
        Self { fraction, is_inclusive, base }
    }
}

/// What a majority is a fraction of.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Base {
    /// The votes cast, without abstentions.
    Cast,
    /// The votes cast, with abstentions.
    WithAbstentions,
    /// The votes of everybody who could vote.
    Entitled,
    /// The votes of those who were present or represented, or had voted early.
    Present,
    /// The votes of all members of a meeting or of the question's group, although the absent could not vote.
    Members,
}

impl Language {
    /// Says that an amendment strikes out `old` and puts `new` there. One of the two may be empty.
    #[must_use]
    pub fn change(self, old: &str, new: &str) -> String {
        let id = match (old.is_empty(), new.is_empty()) {
            (true, _) => "minutes-amendment-adds",
            (_, true) => "minutes-amendment-strikes",
            _ => "minutes-amendment-replaces",
        };
        self.say(id, &[("old", old), ("new", new)])
    }

    /// Says that only the group with this name may vote on something.
    #[must_use]
    pub fn only_for(self, group: &str) -> String {
        if group.starts_with(ALL_BUT_SOME) {
            self.text("mail-notice-exceptions")
        } else {
            self.say("mail-notice-audience", &[("name", group)])
        }
    }

    /// Writes a line like `Rule: At least two thirds of the votes cast, not counting abstentions · One vote per person`.
    #[must_use]
    pub fn rule(self, rule: Rule<'_>) -> String {
        let needs = match rule.majority {
            Some(majority) => Some(self.majority(majority, rule)),
            None => rule.is_motion.then(|| self.text("result-rule-more-for")),
        };
        let method = self.optional(&format!("result-method-{}", rule.method)).unwrap_or_else(|| rule.method.to_owned());
        let parts = [
            (needs.is_none() || rule.method != PLURALITY).then_some(method),
            needs,
            rule.has_own_rules.then(|| self.text("result-rule-further")),
            (rule.seats > 1).then(|| self.labelled("result-rule-seats", &self.number(rule.seats))),
            rule.is_by_head.then(|| self.text("result-rule-by-head")),
            rule.audience.map(|(name, size)| self.say("result-rule-audience", &[("name", name), ("count", &self.number(size))])),
        ];
        self.labelled("result-rule-label", &parts.into_iter().flatten().collect::<Vec<_>>().join(" · "))
    }

    /// Writes a majority, such as `More than half of the votes cast, not counting abstentions`.
    #[must_use]
    pub fn majority(self, Majority { fraction, is_inclusive, base }: Majority, rule: Rule<'_>) -> String {
        let (of_votes, of_points) = match base {
            // One figure has one name: a motion has abstentions, and any other question has blank ballots.
            Base::Cast if rule.is_motion => ("result-base-cast", "result-point-base-cast"),
            Base::Cast => ("result-base-without-blank", "result-point-base-cast"),
            Base::WithAbstentions if rule.is_motion => ("result-base-with-abstentions", "result-point-base-with-abstentions"),
            Base::WithAbstentions => ("result-base-with-blank", "result-point-base-with-abstentions"),
            Base::Entitled => ("result-base-entitled", "result-point-base-entitled"),
            Base::Present => ("result-base-present", "result-point-base-present"),
            Base::Members if rule.audience.is_some() => ("result-base-group", "result-point-base-group"),
            Base::Members => ("result-base-members", "result-point-base-members"),
        };
        let base = self.text(if rule.has_points { of_points } else { of_votes });
        let id = if is_inclusive { "result-rule-at-least" } else { "result-rule-more-than" };
        self.say(id, &[("part", &self.part(fraction)), ("base", &base)])
    }

    /// Writes a share, such as `two thirds`, `60%` or `5/6`.
    #[must_use]
    pub fn part(self, (numerator, denominator): (u16, u16)) -> String {
        match self.optional(&format!("result-part-{numerator}-{denominator}")) {
            Some(words) => words,
            // A percentage is used only if it is exact.
            None if 10_000_u16.is_multiple_of(denominator) => {
                let hundredths = u32::from(numerator) * u32::from(10_000 / denominator);
                let figure = format!("{}.{:02}", hundredths / 100, hundredths % 100);
                self.percent(figure.trim_end_matches('0').trim_end_matches('.'))
            }
            None => format!("{numerator}/{denominator}"),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_rule_names_what_does_not_go_without_saying() {
        let (usual, line) = (Rule::new("plurality", 1), |rule| Language::ENGLISH.rule(rule));
        assert_eq!(line(usual), "Rule: Most votes win");
        assert_eq!(line(Rule { is_motion: true, ..usual }), "Rule: More votes for than against");
        assert_eq!(line(Rule { is_by_head: true, ..Rule::new("our-own", 2) }), "Rule: our-own · Seats: 2 · One vote per person");
        assert_eq!(line(Rule { has_own_rules: true, ..usual }), "Rule: Most votes win · Further rules apply");
        let majority = Some(Majority::new((2, 3), true, Base::Members));
        assert_eq!(
            line(Rule { majority, audience: Some(("Youth", 1200)), ..usual }),
            "Rule: At least two thirds of the votes of the whole group, present or not · Only for “Youth” (entitled to vote: 1,200)"
        );
    }

    #[test]
    fn only_a_motion_has_abstentions() {
        let rule = Rule { majority: Some(Majority::new((1, 2), false, Base::Cast)), ..Rule::new("plurality", 1) };
        assert!(Language::ENGLISH.rule(rule).ends_with("not counting blank ballots"));
        assert!(Language::ENGLISH.rule(Rule { is_motion: true, ..rule }).ends_with("not counting abstentions"));
    }

    #[test]
    fn a_share_is_a_percentage_only_if_that_is_exact() {
        assert_eq!([(1, 2), (3, 5), (5, 8), (5, 6)].map(|share| Language::ENGLISH.part(share)), ["half", "60%", "62.5%", "5/6"]);
    }
}

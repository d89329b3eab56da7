//! What an organisation's own rules change in the tables of a report. The rounds show whom the method elected, and the rules may have
//! overruled it.

use voting_count::bylaws::BallotKind;
use voting_count::findings::{PassedOver, Reason};
use voting_count::text::join_with_and;
use voting_count::{BallotForm, Round, share};

use super::file_count::FileCount;
use crate::sheet::Standing;

impl FileCount {
    /// The heading of the method that has really counted.
    pub(super) fn method_title(&self) -> &'static str {
        match self.bylaws.ballot {
            BallotKind::YesNo => "Yes or no for each: the most yes votes win",
            BallotKind::YesNoByShare => "Yes or no for each: the highest shares of yes win",
            _ => self.bylaws.method_title(self.method),
        }
    }

    /// Whether there are rounds that give the seats to lists, and the rules have not moved one of those seats.
    pub(super) fn has_seats_by_averages(&self) -> bool {
        let won = |list: &u16| self.outcome.rounds.iter().filter(|round| round.elected.contains(list)).count();
        let are_final =
            || !self.outcome.rounds.is_empty() && self.outcome.order.iter().all(|list| won(list) == usize::from(self.won(*list)));
        self.method.is_list_method() && (self.findings.is_none() || are_final())
    }

    /// The heading above the options' totals.
    pub(super) fn decides_by(&self) -> &'static str {
        let has_run = self.findings.iter().all(|findings| findings.missed_quorum().is_none());
        match self.method.form() {
            _ if self.bylaws.ballot.is_yes_no() => "yes",
            BallotForm::Ranking if !has_run => "first preferences",
            _ => self.method.decides_by(),
        }
    }

    /// Returns the figures that stand beside an option's total, each with its heading.
    pub(super) fn further_figures(&self, option: u16) -> Vec<(&'static str, String)> {
        let (Some(findings), at) = (&self.findings, usize::from(option)) else { return Vec::new() };
        let mut figures = Vec::new();
        if let Some(noes) = findings.against.get(at) {
            figures.push(("no", noes.to_string()));
            let ayes = self.outcome.totals.get(at).map_or(0, |total| total.units);
            let part = || format!("{} %", share(ayes, ayes + u128::from(*noes)));
            figures.extend((self.bylaws.ballot == BallotKind::YesNoByShare).then(|| ("share of yes", part())));
        }
        figures.extend(findings.lists.get(at).and_then(|list| list.average).map(|average| ("average", average.to_string())));
        if self.withdrawn.contains(&option) {
            figures.iter_mut().for_each(|(_, figure)| figure.clear());
        }
        figures
    }

    fn passed_over(&self, option: u16) -> Option<&PassedOver> {
        self.findings.as_ref()?.passed_over.iter().find(|passed| passed.who.option == Some(option))
    }

    /// Whether the rankings were counted without an option, so that it has no figures.
    pub(super) fn is_left_out(&self, option: u16) -> bool {
        let is_out = |passed: &PassedOver| passed.caused_recount || matches!(passed.reason, Reason::Condition { .. });
        self.method.form() == BallotForm::Ranking && self.passed_over(option).is_some_and(is_out)
    }

    /// Returns the options that the method has counted, best first.
    pub(super) fn in_count(&self) -> Vec<u16> {
        self.outcome.order.iter().copied().filter(|option| !self.is_left_out(*option)).collect()
    }

    /// Whether somebody whom the method has elected really has a seat.
    pub(super) fn keeps_seat(&self, option: u16) -> bool {
        self.findings.is_none() || self.won(option) > 0
    }

    /// Returns those whom the rounds elect, best first.
    pub(super) fn elected_by_method(&self) -> impl Iterator<Item = u16> + '_ {
        self.outcome.order.iter().copied().filter(|option| match self.findings {
            Some(_) => self.outcome.rounds.iter().any(|round| round.elected.contains(option)),
            None => self.won(*option) > 0,
        })
    }

    /// Whether the rounds do not lead to the result.
    pub(super) fn is_overruled(&self) -> bool {
        let differs = self.elected_by_method().ne(self.outcome.elected());
        self.findings.as_ref().is_some_and(|findings| differs || findings.missed_quorum().is_some())
    }

    /// Returns those who are elected in a round, and a remark on those who would have been.
    pub(super) fn elected_in(&self, round: &Round) -> (Vec<u16>, String) {
        let (elected, overruled): (Vec<u16>, Vec<u16>) = round.elected.iter().partition(|option| self.keeps_seat(**option));
        let names: Vec<&str> = overruled.iter().map(|option| self.name(*option)).collect();
        let remark = format!("; {} would have a seat, but the rules do not allow it (see the result)", join_with_and(&names));
        (elected, if names.is_empty() { String::new() } else { remark })
    }

    /// Returns an option's final status, if the rules have made it.
    pub(super) fn status_by_rules(&self, option: u16, standing: Option<Standing>) -> Option<String> {
        let findings = self.findings.as_ref().filter(|_| !self.thresholds.is_motion())?;
        if let Some(passed) = self.passed_over(option) {
            return Some(
                if matches!(passed.reason, Reason::Condition { .. }) { "too little support" } else { "passed over" }.to_owned(),
            );
        }
        if let Some(at) = findings.substitutes.iter().position(|seated| seated.who.option == Some(option)) {
            return Some(format!("substitute {}", at + 1));
        }
        let seated = findings.seated.iter().find(|seated| seated.who.option == Some(option))?;
        let when = match standing {
            Some(Standing::Elected(stage)) => format!(", stage {}", stage + 1),
            Some(_) => ", moved up".to_owned(),
            None => String::new(),
        };
        Some(format!("elected{when}{}", seated.seat.as_ref().map(|seat| format!(" ({seat})")).unwrap_or_default()))
    }
}

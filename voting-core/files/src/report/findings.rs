//! What an organisation's own rules change in the tables of a report. The rounds show whom the method elected, and the rules may have
//! overruled it.

use voting_count::bylaws::BallotKind;
use voting_count::findings::{PassedOver, Reason};
use voting_count::text::join_with_and;
use voting_count::{BallotForm, Round, share};

use super::counts::OneCount;
use super::file_count::FileCount;
use crate::english::message;
use crate::sheet::Standing;

impl FileCount {
    /// The heading of the method that has really counted.
    pub(super) fn method_title(&self) -> &'static str {
        if self.bylaws.ballot.is_yes_no() { message!("result-method-yes-no") } else { self.bylaws.method_title(self.method) }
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
        self.method.form() == BallotForm::Ranking && self.working.left_out.contains(&option)
    }

    /// Returns the options that the method has counted last, best first.
    pub(super) fn in_count(&self) -> Vec<u16> {
        self.outcome.order.iter().copied().filter(|option| !self.is_left_out(*option)).collect()
    }

    /// Whether somebody whom the method has elected really has a seat.
    pub(super) fn keeps_seat(&self, option: u16) -> bool {
        self.findings.is_none() || self.won(option) > 0
    }

    /// Returns those whom the rounds elect, best first.
    fn elected_by_method(&self) -> impl Iterator<Item = u16> + '_ {
        self.outcome.order.iter().copied().filter(|option| match self.findings {
            Some(_) => self.outcome.rounds.iter().any(|round| round.elected.contains(option)),
            None => self.won(*option) > 0,
        })
    }

    /// Returns the share of each vote that the winners of a count by Meek's method keep in the end, each after their name.
    pub(super) fn shares_kept(&self, count: OneCount<'_>) -> Vec<String> {
        let rounds = &count.outcome.rounds;
        let Some(last) = rounds.last() else { return Vec::new() };
        let elected = count.options().into_iter().filter(|option| rounds.iter().any(|round| round.elected.contains(option)));
        elected.filter_map(|option| Some(format!("{} {}", self.name(option), last.keep.get(usize::from(option))?))).collect()
    }

    /// Whether the rounds do not lead to the result.
    pub(super) fn is_overruled(&self) -> bool {
        let differs = self.elected_by_method().ne(self.outcome.elected());
        self.findings.as_ref().is_some_and(|findings| differs || findings.missed_quorum().is_some())
    }

    /// Returns those who are elected in a round, and a remark on the other seats that it gives.
    pub(super) fn elected_in(&self, round: &Round) -> (Vec<u16>, String) {
        let mut elected = Vec::new();
        let mut overruled = Vec::new();
        let mut remark = String::new();
        for &option in &round.elected {
            if !self.keeps_seat(option) {
                overruled.push(self.name(option));
            } else if self.leaves_vacant(option) {
                remark.push_str("; ");
                remark.push_str(&message!("report-step-vacant", name = self.name(option)));
            } else {
                elected.push(option);
            }
        }
        if !overruled.is_empty() {
            remark.push_str("; ");
            remark.push_str(&message!("report-step-overruled", names = join_with_and(&overruled)));
        }
        (elected, remark)
    }

    /// Says what became of an option in one count.
    pub(super) fn status_in_count(&self, option: u16, standing: Option<Standing>) -> String {
        match standing {
            Some(Standing::Elected(_)) if self.passed_over(option).is_some() => "passed over".to_owned(),
            Some(Standing::Elected(_)) if !self.keeps_seat(option) => "no seat in the end".to_owned(),
            Some(Standing::Elected(stage)) if self.leaves_vacant(option) => format!("vacant seat in {}", stage + 1),
            Some(Standing::Elected(stage)) => format!("elected in {}", stage + 1),
            Some(Standing::Excluded(stage)) => format!("excluded in {}", stage + 1),
            _ => String::new(),
        }
    }

    /// Returns an option's final status, if the rules have made it.
    pub(super) fn status_by_rules(&self, option: u16, standing: Option<Standing>) -> Option<String> {
        let findings = self.findings.as_ref().filter(|_| !self.thresholds.is_motion())?;
        let substitute = findings.substitutes.iter().position(|seated| seated.who.option == Some(option));
        match (self.passed_over(option).map(|passed| &passed.reason), substitute) {
            (Some(Reason::Condition { .. }), _) => return Some("too little support".to_owned()),
            (Some(_), Some(at)) => return Some(format!("passed over; substitute {}", at + 1)),
            (Some(_), None) => return Some("passed over".to_owned()),
            (None, Some(at)) => return Some(format!("substitute {}", at + 1)),
            (None, None) if self.is_left_out(option) && self.won(option) == 0 => {
                return Some("left out of the last count".to_owned());
            }
            (None, None) if self.leaves_vacant(option) => return None,
            (None, None) => {}
        }
        let seated = findings.seated.iter().find(|seated| seated.who.option == Some(option))?;
        let seat = seated.seat.as_ref().map(|seat| format!(" ({seat})")).unwrap_or_default();
        Some(format!("{}{}{seat}", super::phrases::won_as(self), self.when_elected(option, standing)))
    }

    /// `standing` is the winner's in the last count.
    fn when_elected(&self, option: u16, standing: Option<Standing>) -> String {
        let earlier = &self.working.earlier;
        let won_in = earlier.iter().position(|count| count.outcome.elected().any(|elected| elected == option));
        if let Some(at) = won_in.filter(|_| self.working.kept.contains(&option)) {
            return format!(", count {}", at + 1);
        }
        match standing {
            _ if self.working.either_way.iter().any(|who| who.option == Some(option)) => String::new(),
            Some(Standing::Elected(stage)) if earlier.is_empty() => format!(", stage {}", stage + 1),
            Some(Standing::Elected(stage)) => format!(", count {}, stage {}", earlier.len() + 1, stage + 1),
            Some(_) => ", moved up".to_owned(),
            None => String::new(),
        }
    }
}

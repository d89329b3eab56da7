//! What goes into a count, and what comes out.

use std::cmp::Reverse;

use super::Figures;
use crate::bylaws::{Bylaws, Condition, FurtherMethod, Labelled, TieDecision, TieStep, View};
use crate::findings::{Findings, PassedOver, Reason, Who};
use crate::sorting::SortOptions as _;
use crate::working::Working;
use crate::{Amount, Contest, CountMethodId, Edition, Lot, Outcome, Role, Settings, Sums, Tie, Verdict};

/// Somebody who has won an earlier contest on the same ballot.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OfficeHolder {
    /// See [`Bylaws::person`].
    pub person: String,
    /// The title of that contest.
    pub question: String,
}

/// A question with all the rules by which it is counted. Code that only hands them on takes this, and names none of them.
#[derive(Debug, Clone, Copy)]
pub struct QuestionRules<'a> {
    /// The contest, with its clauses and withdrawals. To word the rules, it may have translated names.
    pub contest: &'a Contest,
    /// Its bylaws, which may be empty.
    pub bylaws: &'a Bylaws,
    /// Whether the contest counts heads.
    pub is_by_head: bool,
}

impl<'a> QuestionRules<'a> {
    /// Returns the rules of a contest about which nothing else is said.
    #[must_use]
    pub fn plain(contest: &'a Contest) -> Self {
        Self { contest, bylaws: Bylaws::none(), is_by_head: false }
    }

    /// Whether there are rules to read back. Code that words them asks this; code that counts asks [`Bylaws::is_empty`].
    #[must_use]
    pub fn has_rules_to_state(self) -> bool {
        !self.bylaws.is_empty()
    }

    /// States the contest's own quorum and majority as conditions.
    #[must_use]
    pub fn own_conditions(self) -> Vec<Condition> {
        self.contest.thresholds.conditions(self.is_by_head)
    }

    /// Returns the contest's own conditions, and then those of its bylaws.
    #[must_use]
    pub fn conditions(self) -> Vec<Condition> {
        let mut conditions = self.own_conditions();
        conditions.extend_from_slice(&self.bylaws.conditions);
        conditions
    }

    /// Whether one of the conditions counts heads.
    #[must_use]
    pub fn counts_heads(self, condition: &Condition) -> bool {
        condition.counts_heads(self.is_by_head)
    }

    /// Whether a condition counts heads while the contest weighs votes, or the other way round.
    #[must_use]
    pub fn is_in_other_unit(self, condition: &Condition) -> bool {
        self.counts_heads(condition) != self.is_by_head
    }

    /// Returns the view that has a condition's figure, or `None` if the contest's own figures do.
    #[must_use]
    pub fn view(self, condition: &Condition) -> Option<View> {
        condition.view(self.is_by_head)
    }

    /// Returns the [views](Bylaws::views) that the conditions need.
    #[must_use]
    pub fn views(self) -> Vec<View> {
        self.bylaws.views(self.is_by_head)
    }
}

/// Everything that a count needs.
#[derive(Debug, Clone, Copy)]
pub struct Question<'a> {
    /// The edition that counts it.
    pub edition: Edition,
    /// The contest, with its clauses and withdrawals. The bylaws must be [applicable](Bylaws::check_applicable) to it.
    pub contest: &'a Contest,
    /// The settings of its method.
    pub settings: &'a Settings,
    /// Its bylaws, which may be empty.
    pub bylaws: &'a Bylaws,
    /// Whether the contest counts heads.
    pub is_by_head: bool,
    /// Whether lists with equal averages draw lots even if their votes differ. Only a count of a file can ask for that.
    pub draws_list_ties: bool,
    /// The contest's own figures.
    pub figures: &'a Figures,
    /// The figures of each of the bylaws' [views](Bylaws::views).
    pub views: &'a [Figures],
    /// The winners of earlier contests.
    pub office_holders: &'a [OfficeHolder],
    /// What people have decided about its ties.
    pub decisions: &'a [TieDecision],
    /// The lot.
    pub lot: Lot,
}

/// All that the count of a question gives.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Counted {
    /// Totals, rounds, ties and seats.
    pub outcome: Outcome,
    /// What a certified report holds of the conditions.
    pub verdict: Option<Verdict>,
    /// What the bylaws led to, unless they are empty.
    pub findings: Option<Findings>,
    /// What else it takes to follow the count.
    pub working: Working,
}

impl Counted {
    /// Returns the ties that a report has to account for. Since the second `edition`, a seat can be kept from an earlier count.
    pub fn certified_ties(&self, edition: Edition) -> impl Iterator<Item = &Tie> {
        let earlier = self.working.earlier.iter().filter(move |_| edition > Edition::First);
        earlier.flat_map(|earlier| &earlier.outcome.ties).chain(&self.outcome.ties)
    }
}

impl<'a> Question<'a> {
    /// Creates a question without views, office holders or decisions.
    #[must_use]
    pub const fn new(rules: QuestionRules<'a>, edition: Edition, settings: &'a Settings, figures: &'a Figures, lot: Lot) -> Self {
        let QuestionRules { contest, bylaws, is_by_head } = rules;
        Self {
            edition,
            contest,
            settings,
            bylaws,
            is_by_head,
            draws_list_ties: false,
            figures,
            views: &[],
            office_holders: &[],
            decisions: &[],
            lot,
        }
    }

    /// Returns its rules.
    #[must_use]
    pub const fn rules(&self) -> QuestionRules<'a> {
        QuestionRules { contest: self.contest, bylaws: self.bylaws, is_by_head: self.is_by_head }
    }

    pub(super) fn tie_steps(&self) -> Vec<TieStep> {
        if !self.bylaws.ties.is_empty() {
            return self.bylaws.ties.clone();
        }
        let mut steps = TieStep::usual(self.contest, self.settings, self.bylaws);
        if self.draws_list_ties {
            steps.retain(|step| *step != TieStep::MoreVotes);
        }
        steps
    }

    pub(super) fn name(&self, option: u16) -> &'a str {
        self.contest.options.get(usize::from(option)).map_or("", |option| &option.name)
    }

    pub(super) fn who(&self, option: u16) -> Who {
        Who { name: self.name(option).to_owned(), option: Some(option) }
    }

    pub(super) fn options(&self) -> std::ops::Range<u16> {
        0..self.contest.options.len() as u16
    }

    pub(super) fn standing(&self) -> impl Iterator<Item = u16> {
        self.options().filter(|option| !self.contest.withdrawn.contains(option))
    }

    pub(super) fn labels(&self) -> Vec<Option<&'a Labelled>> {
        self.options().map(|option| self.bylaws.labels_of(self.name(option))).collect()
    }

    /// Returns the step from one divisor to the next under highest averages.
    pub(super) fn divisor_step(&self) -> u64 {
        let method = self.bylaws.method.map_or(self.contest.method, FurtherMethod::carrier);
        if method == CountMethodId::SainteLague { 2 } else { 1 }
    }

    /// Returns the no votes of an option on a ballot of yes and no.
    pub(super) fn noes(&self, figures: &Figures, option: u16) -> u64 {
        if self.bylaws.ballot.is_yes_no() { figures.sum(self.options().end + option) } else { 0 }
    }

    /// Returns the figures as a method for sums takes them.
    pub(crate) fn sums(&self) -> Sums {
        let attainable = u128::from(self.figures.valid) * u128::from(self.contest.max_score.max(1));
        Sums { options: self.figures.sums.clone(), standing: self.standing().collect(), attainable }
    }

    /// Returns the outcome of sums in which nobody has a seat yet.
    pub(super) fn by_sums(&self) -> Outcome {
        let mut order: Vec<u16> = self.standing().collect();
        order.sort_options_by_key(|option| Reverse(self.figures.sum(*option)));
        let totals = self.options().map(|option| Amount::whole(self.figures.sum(option))).collect();
        Outcome { totals, order, seats: vec![0; self.contest.options.len()], ..Outcome::default() }
    }

    /// Returns the note on a person who is left out because of another office.
    pub(super) fn other_office(&self, who: &Who) -> Option<PassedOver> {
        if !self.bylaws.one_office {
            return None;
        }
        let person = self.bylaws.person(&who.name);
        let holder = self.office_holders.iter().find(|holder| holder.person == person)?;
        let reason = Reason::OtherOffice { question: holder.question.clone() };
        Some(PassedOver { who: who.clone(), reason, caused_recount: false })
    }

    /// Returns the names of the winners who are people.
    pub(crate) fn elected_people<'b>(&'b self, counted: &'b Counted) -> Vec<&'b str> {
        let roles = self.contest.roles(self.bylaws);
        let is_person = |option: &u16| roles.get(usize::from(*option)) == Some(&Role::Person);
        let Some(findings) = &counted.findings else {
            return counted.outcome.elected().filter(is_person).map(|option| self.name(option)).collect();
        };
        let people = findings.seated.iter().filter(|seated| seated.who.option.as_ref().is_none_or(is_person));
        people.map(|seated| seated.who.name.as_str()).collect()
    }
}

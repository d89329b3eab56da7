//! The first edition of the count: docs/SPEC.md, sections 15, 22.3 and 30. Ledgers have certified its results, faults included, so
//! what it computes must never change. New questions are counted by the [pipeline](crate::pipeline).

mod apportion;
mod conditions;
mod flow;
mod highest_averages;
mod judge;
mod levels;
mod plain;
mod room;
mod slates;
mod walk;

use std::cell::RefCell;

pub use self::plain::Procedure;
use crate::bylaws::{Bylaws, Labelled, TieDecision, TieStep};
use crate::chain::{Chain, TieLog};
use crate::findings::{Findings, PassedOver, Reason, Who};
use crate::pipeline::{Counted, Figures, OfficeHolder, Question};
use crate::sorting::SortOptions as _;
use crate::working::Working;
use crate::{Amount, Contest, Lot, Outcome, Settings, Tie, TieBreak, TiePurpose, Verdict};

/// Counts a question as the first edition did.
pub(crate) fn count(question: &Question<'_>) -> Counted {
    if question.bylaws.is_empty() {
        let (outcome, verdict) = plain::count(question);
        return Counted { outcome, verdict, findings: None, working: Working::default() };
    }
    let Question { contest, settings, bylaws, is_by_head, figures, views, office_holders, decisions, lot, .. } = *question;
    let mut working = Working::default();
    let first = FirstEdition { contest, settings, bylaws, is_by_head, figures, views, office_holders, decisions, lot };
    let (outcome, verdict, findings) = first.count(&mut working);
    Counted { outcome, verdict, findings: Some(findings), working }
}

/// Returns the names of the winners who hold an office. This edition takes an answer such as "None of the above" for a person.
pub(crate) fn office_holders<'a>(contest: &'a Contest, counted: &'a Counted) -> Vec<&'a str> {
    match &counted.findings {
        _ if contest.thresholds.is_motion() => Vec::new(),
        Some(findings) => findings.seated.iter().map(|seated| seated.who.name.as_str()).collect(),
        None => {
            let is_person = |option: &u16| !contest.method.is_list_method() && contest.thresholds.reopen() != Some(*option);
            let people = counted.outcome.elected().filter(is_person);
            people.filter_map(|option| Some(contest.options.get(usize::from(option))?.name.as_str())).collect()
        }
    }
}

/// A [`Question`] that has bylaws.
#[derive(Debug, Clone, Copy)]
struct FirstEdition<'a> {
    contest: &'a Contest,
    settings: &'a Settings,
    bylaws: &'a Bylaws,
    is_by_head: bool,
    figures: &'a Figures,
    views: &'a [Figures],
    office_holders: &'a [OfficeHolder],
    decisions: &'a [TieDecision],
    lot: Lot,
}

impl FirstEdition<'_> {
    /// Counts. The verdict is only what a certified report can hold of the findings.
    fn count(&self, working: &mut Working) -> (Outcome, Option<Verdict>, Findings) {
        let mut findings = self.check_conditions();
        let steps = if self.bylaws.ties.is_empty() {
            TieStep::usual(self.contest, self.settings, self.bylaws)
        } else {
            self.bylaws.ties.clone()
        };
        let log = RefCell::new(TieLog::default());
        let chain = Chain {
            steps: &steps,
            lot: self.lot,
            drawn_order: &self.settings.tie_order,
            decisions: self.decisions,
            votes: &[],
            victories: &[],
            labels: &[],
            copies_of: None,
            log: &log,
        };
        let mut outcome = if self.bylaws.apportions(self.contest) {
            self.apportion(chain, &mut findings)
        } else {
            self.elect(chain, &mut findings, working)
        };
        let log = log.take();
        // A recount may meet the same tie again.
        for tie in log.ties {
            if !findings.ties.contains(&tie) {
                findings.ties.push(tie);
            }
        }
        findings.open_tie = log.open;
        if self.bylaws.ballot.is_yes_no() {
            findings.against = self.figures.sums.get(self.contest.options.len()..).unwrap_or_default().to_vec();
        }
        let held = if self.contest.method.is_list_method() && self.bylaws.lists.is_none() {
            outcome.seats.iter().sum()
        } else {
            findings.seated.len() as u16
        };
        findings.vacant = self.contest.seats.saturating_sub(held);
        // A tie between lists whose people are the options has no place among ties between options.
        if self.bylaws.ballot.is_for_people_on_lists() {
            outcome.ties.clear();
        }
        let verdict = verdict(&outcome, &findings, log.has_stopped);
        (outcome, verdict, findings)
    }

    fn who(&self, option: u16) -> Who {
        Who { name: self.name(option).to_owned(), option: Some(option) }
    }

    fn name(&self, option: u16) -> &str {
        self.contest.options.get(usize::from(option)).map_or("", |option| &option.name)
    }

    fn options(&self) -> std::ops::Range<u16> {
        0..self.contest.options.len() as u16
    }

    fn standing(&self) -> impl Iterator<Item = u16> {
        self.options().filter(|option| !self.contest.withdrawn.contains(option))
    }

    fn labels(&self) -> Vec<Option<&Labelled>> {
        self.options().map(|option| self.bylaws.labels_of(self.name(option))).collect()
    }

    /// Returns the note on somebody who is left out because of another office.
    fn other_office(&self, who: &Who) -> Option<PassedOver> {
        let may_be_barred = self.bylaws.one_office && (who.option.is_none() || who.option != self.contest.thresholds.reopen());
        let holder =
            self.office_holders.iter().filter(|_| may_be_barred).find(|holder| holder.person == self.bylaws.person(&who.name))?;
        Some(PassedOver {
            who: who.clone(),
            reason: Reason::OtherOffice { question: holder.question.clone() },
            caused_recount: false,
        })
    }

    /// Returns the outcome of sums in which nobody has a seat yet.
    fn by_sums(&self) -> Outcome {
        let mut order: Vec<u16> = self.standing().collect();
        order.sort_options_by_key(|option| std::cmp::Reverse(self.figures.sum(*option)));
        let totals = self.options().map(|option| Amount::whole(self.figures.sum(option))).collect();
        Outcome { totals, order, seats: vec![0; self.contest.options.len()], ..Outcome::default() }
    }
}

/// Lets a reader of the report alone tell a missed quorum, and a missed majority, from a tie.
fn verdict(outcome: &Outcome, findings: &Findings, has_stopped: bool) -> Option<Verdict> {
    if let Some((_, missed)) = findings.missed_quorum() {
        return Some(Verdict { needed: Some(0), quorum: missed.needed.unwrap_or(u64::MAX), ballots: missed.figure });
    }
    let is_barred = !findings.passed_over.is_empty() && !has_stopped && outcome.elected().next().is_none();
    is_barred.then_some(Verdict { needed: None, quorum: 0, ballots: 0 })
}

/// Whether nothing broke a tie that mattered.
const fn has_failed(tie: &Tie) -> bool {
    matches!(tie.by, TieBreak::Fails) && !matches!(tie.purpose, TiePurpose::Order)
}

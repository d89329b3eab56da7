//! Counts a question, with or without [bylaws](crate::bylaws). docs/SPEC.md, section 32, has every step.
//!
//! ```text
//!                        ┌─▶ standings ──▶ field ──▶ walk ──▶ places ─┐      options compete
//!  figures ─▶ conditions ┤   (method)                (limits)         ├─▶ either way ─▶ report
//!                        └─▶ slates ──▶ allotment ──▶ minimum ────────┘      lists compete
//! ```
//!
//! Every tie on the way goes through one [`Chain`].

mod allotment;
mod apportion;
mod conditions;
mod either_way;
mod field;
mod figures;
mod flow;
mod list_minimum;
mod minimums;
mod outlook;
mod places;
mod question;
mod ranks;
mod report;
mod room;
mod seating;
mod share;
mod slates;
mod standings;
mod walk;

use std::cell::RefCell;

pub use self::figures::{Crowd, Figures};
pub use self::outlook::{Choice, Contender, TieOutlook};
pub use self::question::{Counted, OfficeHolder, Question, QuestionRules};
pub use self::seating::Seating;
use crate::bylaws::TieStep;
use crate::chain::{Chain, TieLog};
use crate::findings::Findings;
use crate::working::Working;
use crate::{Outcome, Role};

/// A count in progress.
struct Pipeline<'a> {
    question: &'a Question<'a>,
    roles: Vec<Role>,
}

/// What a count has found so far.
#[derive(Debug, Default)]
struct Sheet {
    outcome: Outcome,
    findings: Findings,
    working: Working,
    /// Whether a tie that nothing broke has left it open who has a seat. One about a seat's name or a substitute does not.
    is_undecided: bool,
}

/// Counts by the latest edition.
pub(crate) fn count(question: &Question<'_>) -> Counted {
    let pipeline = Pipeline::new(question);
    let mut sheet = pipeline.run(&question.tie_steps());
    if sheet.is_undecided {
        pipeline.seat_those_who_win_either_way(&mut sheet);
    }
    pipeline.report(sheet)
}

impl<'a> Pipeline<'a> {
    fn new(question: &'a Question<'a>) -> Self {
        Self { question, roles: question.contest.roles(question.bylaws) }
    }

    /// Counts up to the end, or up to the first tie that these steps do not break.
    fn run(&self, steps: &[TieStep]) -> Sheet {
        let question = self.question;
        let log = RefCell::new(TieLog::default());
        let chain = self.chain(steps, &log);
        let mut sheet = Sheet { findings: self.check_conditions(), ..Sheet::default() };
        if question.bylaws.apportions(question.contest) {
            self.apportion(chain, &mut sheet);
        } else {
            self.elect(chain, &mut sheet);
        }
        let log = log.take();
        for tie in log.ties {
            // A recount may meet the same tie again.
            if !sheet.findings.ties.contains(&tie) {
                sheet.findings.ties.push(tie);
            }
        }
        sheet.findings.open_tie = log.open;
        sheet
    }

    fn chain<'c>(&'c self, steps: &'c [TieStep], log: &'c RefCell<TieLog>) -> Chain<'c> {
        Chain {
            steps,
            lot: self.question.lot,
            drawn_order: &self.question.settings.tie_order,
            decisions: self.question.decisions,
            votes: &[],
            victories: &[],
            labels: &[],
            copies_of: None,
            log,
        }
    }

    fn role(&self, option: u16) -> Role {
        self.roles[usize::from(option)]
    }
}

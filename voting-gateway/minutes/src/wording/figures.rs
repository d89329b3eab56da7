//! A question's table. The comparisons of pairs are further columns, and so are the steps of a count that has no sheets.

use super::{Words, in_a_line};
use crate::document::{Column, Row, Table};
use crate::model::{Choice, Kind, Question, Step, Unit};
use crate::own_rules::{OwnRules, Standing};

/// The characters, with two for each gap, that further columns may take. More would leave no room for the names.
const MAX_DETAIL_CHARACTERS: usize = 44;
const NO_FIGURE: &str = "–";

/// A heading, and a figure for each option.
type Figures = (String, Vec<String>);

impl Words {
    /// Returns the table, and the note that explains its further columns.
    pub(super) fn figures(self, question: &Question, own: &OwnRules) -> (Table, Option<String>) {
        let (texts, options) = (self.texts, &question.options);
        let against: Vec<_> = own.options.iter().filter_map(|standing| Some(self.weight(standing.against?))).collect();
        let has_against = !against.is_empty() && against.len() == options.len();
        let unit = match question.rule.unit {
            Unit::Votes if has_against => "result-yes",
            Unit::Votes => "result-votes",
            Unit::Points => "result-points",
            Unit::FirstPreferences => "result-first-preferences",
        };
        let mut figures = vec![column(question, texts.text(unit), |option| Some(self.weight(option.votes)))];
        figures.extend(has_against.then(|| (texts.text("result-no"), against)));
        // A share of yes and no has a different base for each option.
        if question.share_of.is_some() || (has_against && options.iter().any(|option| option.share.is_some())) {
            figures.push(column(question, texts.text("minutes-table-share"), |option| Some(texts.percent(option.share.as_ref()?))));
        }
        let (details, legend) = self.details(question);
        let is_numbered = !details.is_empty() && compares_pairs(question);
        if (details.is_empty() || is_numbered) && options.iter().any(|option| option.total.is_some()) {
            // Where pairs are compared, a total is a number of victories.
            let write = |total: &str| if compares_pairs(question) { texts.decimal(total) } else { self.amount(total) };
            figures.push(column(question, texts.text("minutes-table-total"), |option| option.total.as_deref().map(write)));
        }
        figures.extend(details);

        let is_motion = question.kind == Kind::Motion;
        let standing = |at: usize| own.options.get(at).cloned().unwrap_or_default();
        let marks: Vec<_> =
            options.iter().enumerate().map(|(at, option)| self.mark(question.kind, option, &standing(at))).collect();
        let has_lists = own.options.iter().any(|standing| standing.list.is_some());
        let has_marks = marks.iter().any(|mark| !mark.is_empty());
        let row = |(at, (option, mark)): (usize, (&Choice, String))| {
            let name = if is_numbered { self.numbered(at as u64 + 1, &option.name) } else { self.answer(question, &option.name) };
            let list = has_lists.then(|| standing(at).list.unwrap_or_default());
            let cells = [name]
                .into_iter()
                .chain(list)
                .chain(figures.iter().map(|(_, cells)| cells[at].clone()))
                .chain(has_marks.then_some(mark));
            Row { cells: cells.collect(), is_strong: option.seats > 0 && !is_motion }
        };
        let mut rows: Vec<_> = options.iter().zip(marks).enumerate().map(row).collect();
        if is_motion {
            rows.push(Row { cells: vec![texts.text("result-abstentions"), self.weight(question.blank)], is_strong: false });
        }
        let words = |key| Column { heading: texts.text(key), has_figures: false };
        let figures = figures.into_iter().map(|(heading, _)| Column { heading, has_figures: true });
        let names = [words("result-option")].into_iter().chain(has_lists.then(|| words("minutes-table-list")));
        let columns = names.chain(figures).chain(has_marks.then(|| words("minutes-table-outcome"))).collect();
        (Table { columns, rows }, legend)
    }

    /// Returns the table of the winners and substitutes on lists, if the options are only the lists.
    pub(super) fn people(self, own: &OwnRules) -> Option<Table> {
        let row = |(name, standing): &(String, Standing)| {
            let mark = self.substitute(standing).unwrap_or_else(|| self.texts.text("minutes-mark-elected"));
            Row {
                cells: vec![name.clone(), standing.list.clone().unwrap_or_default(), mark],
                is_strong: standing.substitute.is_none(),
            }
        };
        let headings = ["minutes-table-person", "minutes-table-list", "minutes-table-outcome"];
        let columns = headings.into_iter().map(|key| Column { heading: self.texts.text(key), has_figures: false });
        (!own.people.is_empty()).then(|| Table { columns: columns.collect(), rows: own.people.iter().map(row).collect() })
    }

    /// Returns the columns of steps or pairs if they fit, and their legend.
    fn details(self, question: &Question) -> (Vec<Figures>, Option<String>) {
        let texts = self.texts;
        let heading = |key: &str, at: usize| texts.say(key, &[("number", &(at + 1).to_string())]);
        let (columns, legend): (Vec<_>, _) = if compares_pairs(question) {
            let against = |other: usize| {
                let (heading, mut cells) = column(question, heading("minutes-table-against", other), |option| {
                    if question.options[other].preferred_to.is_empty() {
                        return None;
                    }
                    Some(self.weight(*option.preferred_to.get(other)?))
                });
                cells[other] = NO_FIGURE.to_owned();
                (heading, cells)
            };
            ((0..question.options.len()).map(against).collect(), texts.text("minutes-table-pairs"))
        } else if question.steps.len() > 1 {
            let after = |step: usize| {
                column(question, heading("minutes-table-step", step), |option| Some(self.amount(option.after_steps.get(step)?)))
            };
            let steps = question.steps.iter().enumerate().skip(1).map(|(at, step)| {
                texts
                    .say("format-labelled", &[("label", &heading("minutes-table-step", at)), ("value", &self.step(question, step))])
            });
            ((1..question.steps.len()).map(after).collect(), steps.collect::<Vec<_>>().join(" · "))
        } else {
            return (Vec::new(), None);
        };
        let width =
            |(heading, cells): &Figures| cells.iter().chain([heading]).map(|cell| cell.chars().count() + 2).max().unwrap_or(0);
        if columns.iter().map(width).sum::<usize>() > MAX_DETAIL_CHARACTERS {
            return (Vec::new(), Some(texts.text("minutes-table-too-wide")));
        }
        (columns, Some(legend))
    }

    pub(super) fn step(self, question: &Question, step: &Step) -> String {
        let (key, options): (_, &[usize]) = match step {
            Step::First => ("result-first-preferences", &[]),
            Step::Surplus(options) => ("minutes-steps-surplus", options),
            Step::Exclusion(options) => ("minutes-steps-exclusion", options),
            Step::Adjustment => ("minutes-steps-adjustment", &[]),
            Step::Fill => ("minutes-steps-fill", &[]),
        };
        self.texts.say(key, &[("names", &self.names(question, options))])
    }

    fn mark(self, kind: Kind, option: &Choice, standing: &Standing) -> String {
        let why = if standing.lacks_support { "minutes-mark-too-little-support" } else { "minutes-mark-passed-over" };
        let passed_over = || standing.is_passed_over.then(|| self.texts.text(why));
        match kind {
            _ if option.is_withdrawn => self.texts.text("result-withdrawn"),
            Kind::Lists if !standing.is_passed_over => self.texts.labelled("result-rule-seats", &self.texts.number(option.seats)),
            Kind::Candidates if option.seats > 0 => {
                let key = if option.reopens { "minutes-mark-vacant" } else { "minutes-mark-elected" };
                standing.seat.as_ref().map_or_else(|| self.texts.text(key), |seat| self.texts.labelled(key, seat))
            }
            Kind::Candidates | Kind::Lists | Kind::Answers | Kind::Motion => in_a_line([passed_over(), self.substitute(standing)]),
        }
    }

    fn substitute(self, standing: &Standing) -> Option<String> {
        standing.substitute.map(|number| self.texts.say("minutes-mark-substitute", &[("number", &self.texts.number(number))]))
    }
}

fn compares_pairs(question: &Question) -> bool {
    question.options.iter().any(|option| !option.preferred_to.is_empty())
}

fn column(question: &Question, heading: String, figure: impl Fn(&Choice) -> Option<String>) -> Figures {
    (heading, question.options.iter().map(|option| figure(option).unwrap_or_else(|| NO_FIGURE.to_owned())).collect())
}

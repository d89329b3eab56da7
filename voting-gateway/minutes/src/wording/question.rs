//! One question: its rule, its outcome in a sentence, its table, and the notes below it.

use super::Words;
use crate::document::{Block, Role};
use crate::model::{Base, Decision, Kind, Majority, Purpose, Question, Tie, TieBreak, Unit};

/// The method that goes without saying if a question states its majority.
const PLURALITY: &str = "plurality";

impl Words<'_> {
    /// Words a question, without its title.
    pub(super) fn question(self, question: &Question) -> Vec<Block> {
        let mut blocks = self.subject(question);
        blocks.push(Block::Text(Role::Strong, self.outcome(question)));
        let mut notes = vec![self.participation(question)];
        if question.decision != Decision::Withheld {
            let (table, legend) = self.figures(question);
            blocks.push(Block::Table(table));
            notes.extend(legend);
            notes.extend(question.ties.iter().map(|tie| self.tie(question, tie)));
        }
        if let Some((ballots, tellers)) = &question.paper {
            notes.push(
                self.texts
                    .fill("question.paper", &[("count", &self.texts.number(*ballots)), ("tellers", &self.texts.list(tellers))]),
            );
        }
        blocks.extend(notes.into_iter().map(|note| Block::Text(Role::Note, note)));
        blocks
    }

    /// What was asked, and under which rule.
    pub(super) fn subject(self, question: &Question) -> Vec<Block> {
        let mut blocks = vec![Block::Text(Role::Body, question.wording.clone())];
        blocks.extend(question.attachments.iter().map(|(name, hash)| {
            Block::Text(Role::Note, self.texts.fill("question.attachment", &[("name", name), ("hash", hash)]))
        }));
        blocks.push(Block::Text(Role::Lead, self.rule(question)));
        blocks
    }

    fn rule(self, Question { rule, kind, audience, .. }: &Question) -> String {
        let texts = self.texts;
        let needs = match rule.majority {
            Some(majority) => Some(self.majority(majority, rule.unit, audience.is_some())),
            None => (*kind == Kind::Motion).then(|| texts.text("rule.moreFor")),
        };
        let method = texts.find(&format!("methods.{}", rule.method)).unwrap_or(&rule.method);
        let parts = [
            (needs.is_none() || rule.method != PLURALITY).then(|| method.to_owned()),
            needs,
            (rule.seats > 1).then(|| texts.labelled("rule.seats", &texts.number(rule.seats))),
            rule.is_by_head.then(|| texts.text("rule.byHead")),
            audience.as_ref().map(|(name, size)| texts.fill("rule.audience", &[("name", name), ("count", &texts.number(*size))])),
        ];
        texts.labelled("rule.label", &parts.into_iter().flatten().collect::<Vec<_>>().join(" · "))
    }

    fn majority(self, majority: Majority, unit: Unit, is_for_group: bool) -> String {
        let Majority { fraction: (numerator, denominator), is_inclusive, base, .. } = majority;
        let texts = self.texts;
        let fraction = format!("{numerator}/{denominator}");
        let part = match texts.find(&format!("parts.{fraction}")) {
            Some(words) => words.to_owned(),
            // A percentage is used only if it is exact.
            None if 10_000_u16.is_multiple_of(denominator) => {
                let hundredths = u32::from(numerator) * u32::from(10_000 / denominator);
                let figure = format!("{}.{:02}", hundredths / 100, hundredths % 100);
                texts.percent(figure.trim_end_matches('0').trim_end_matches('.'))
            }
            None => fraction,
        };
        let base = match base {
            Base::Cast => "cast",
            Base::WithAbstentions => "withAbstentions",
            Base::Entitled if self.majorities_include_absent && is_for_group => "group",
            Base::Entitled if self.majorities_include_absent => "members",
            Base::Entitled => "entitled",
            Base::Present => "present",
        };
        let base = texts.text(&format!("{}.{base}", if unit == Unit::Points { "pointBases" } else { "bases" }));
        texts.fill(if is_inclusive { "rule.atLeast" } else { "rule.moreThan" }, &[("part", &part), ("base", &base)])
    }

    pub(super) fn outcome(self, question: &Question) -> String {
        let is_carried = question.options.first().is_some_and(|in_favour| in_favour.seats > 0);
        let key = match (question.decision, question.kind) {
            (Decision::Withheld, _) if question.paper.is_some() => "outcome.withheldBesidePaper",
            (Decision::Withheld, _) => "outcome.withheld",
            (Decision::NoQuorum, _) => "outcome.noQuorum",
            (_, Kind::Motion) if question.ballots.people == 0 => "outcome.noVotes",
            (_, Kind::Motion) if is_carried => "outcome.carried",
            (_, Kind::Motion) => "outcome.rejected",
            (Decision::NoVotes, _) => "outcome.noVotes",
            (Decision::NoMajority, Kind::Answers) => "outcome.failedNoMajority",
            (Decision::NoMajority, _) => "outcome.noMajority",
            (Decision::Tied, Kind::Answers) => "outcome.failedTied",
            (Decision::Tied, _) => "outcome.tied",
            (Decision::Decided, Kind::Lists) => "outcome.lists",
            (Decision::Decided, Kind::Candidates | Kind::Answers) => return self.winners(question),
        };
        self.texts.text(key)
    }

    fn winners(self, Question { options, kind, rule, .. }: &Question) -> String {
        let texts = self.texts;
        let names: Vec<_> =
            options.iter().filter(|option| option.seats > 0 && !option.reopens).map(|option| &option.name).collect();
        let reopened: u64 = options.iter().filter(|option| option.reopens).map(|option| u64::from(option.seats)).sum();
        let unfilled = u64::from(rule.seats).saturating_sub(names.len() as u64 + reopened);
        let mut lines = vec![match (names.is_empty(), kind) {
            (true, _) => texts.text("outcome.nobody"),
            (false, Kind::Answers) => texts.labelled("outcome.answer", &texts.list(&names)),
            (false, _) => texts.labelled("outcome.elected", &texts.list(&names)),
        }];
        let vacancies = [("outcome.reopened", reopened), ("outcome.unfilled", unfilled)];
        lines.extend(
            vacancies.into_iter().filter(|(_, seats)| *seats > 0).map(|(key, seats)| texts.labelled(key, &texts.number(seats))),
        );
        lines.join("\n")
    }

    /// The figures that the table lacks.
    fn participation(self, question: &Question) -> String {
        let (texts, rule) = (self.texts, &question.rule);
        let figure = |key: &str, number: u64| texts.labelled(key, &self.weight(number));
        let mut parts = vec![Some(texts.labelled("question.ballots", &self.headcount(question.ballots)))];
        if question.decision != Decision::Withheld {
            let needed = rule.majority.and_then(|majority| majority.needed).filter(|_| question.decision != Decision::NoQuorum);
            parts.extend([
                (question.kind != Kind::Motion).then(|| figure("question.blank", question.blank)),
                (question.invalid > 0).then(|| figure("question.invalid", question.invalid)),
                question.share_of.map(|whole| figure("question.shareOf", whole)),
                needed.map(|needed| figure("question.needed", needed)),
                rule.quorum.and_then(|quorum| self.quorum(quorum)).map(|quorum| texts.labelled("facts.quorum", &quorum)),
            ]);
        }
        parts.into_iter().flatten().collect::<Vec<_>>().join(" · ")
    }

    fn tie(self, question: &Question, tie: &Tie) -> String {
        let between = self.texts.fill("tie.between", &[("names", &self.names(question, &tie.between))]);
        let by = match tie.by {
            TieBreak::Lot => "tie.byLot",
            TieBreak::Order => "tie.byOrder",
            TieBreak::EarlierStep if question.kind == Kind::Lists => {
                let (names, picked) = (self.names(question, &tie.between), self.names(question, &tie.picked));
                return self.texts.fill("tie.lists", &[("names", &names), ("picked", &picked)]);
            }
            TieBreak::EarlierStep => "tie.byEarlierStep",
            TieBreak::Nothing => return format!("{between} {}", self.texts.text("tie.fails")),
        };
        let purpose = match tie.purpose {
            Purpose::Precedence => "tie.precedence",
            Purpose::Exclusion => "tie.exclusion",
            Purpose::Surplus => "tie.surplus",
        };
        format!(
            "{between} {}",
            self.texts.fill(purpose, &[("by", &self.texts.text(by)), ("names", &self.names(question, &tie.picked))])
        )
    }

    pub(super) fn names(self, question: &Question, options: &[usize]) -> String {
        self.texts.list(&options.iter().filter_map(|&at| Some(&question.options.get(at)?.name)).collect::<Vec<_>>())
    }
}

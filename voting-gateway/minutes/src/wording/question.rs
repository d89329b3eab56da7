//! One question: its rule, its outcome in a sentence, its table, and the notes below it.

use voting_wording::{self as wording, Verdict};

use super::{Words, in_a_line};
use crate::document::{Block, Role};
use crate::model::{Base, Decision, Kind, Majority, Purpose, Question, Tie, TieBreak, Unit};
use crate::own_rules::OwnRules;
use crate::proceedings::Ballot;

impl Words {
    /// Words the question with the index `at`, without its title.
    pub(super) fn question(self, question: &Question, ballot: &Ballot, at: usize) -> Vec<Block> {
        let own = ballot.rules_of(at);
        let mut blocks = self.subject(question, own);
        blocks.extend(self.conclusion(question, own.outcome.clone().unwrap_or_else(|| self.outcome(question, own)), ballot, at));
        let mut notes = vec![self.participation(question)];
        let mut sheets = Vec::new();
        if question.decision != Decision::Withheld {
            blocks.extend(own.other_result.clone().map(|other| Block::Text(Role::Body, other)));
            sheets = self.sheets(question, &own.sheets);
            let (table, legend) = self.figures(question, own);
            blocks.push(Block::Table(table));
            blocks.extend(self.people(own).map(Block::Table));
            blocks.extend(own.explanations.iter().map(|explanation| Block::Text(Role::Body, explanation.clone())));
            notes.extend(legend);
            let is_last_word = ballot.casting_vote(at).is_none() && ballot.summary(at).is_none();
            let ties = question.ties.iter().filter(|tie| is_last_word || tie.by != TieBreak::Nothing);
            notes.extend(ties.map(|tie| self.tie(question, tie)));
        }
        if let Some((ballots, tellers)) = &question.paper {
            notes.push(
                self.texts.say(
                    "minutes-question-paper",
                    &[("count", &self.texts.number(*ballots)), ("tellers", &self.texts.list(tellers))],
                ),
            );
        }
        blocks.extend(notes.into_iter().map(|note| Block::Text(Role::Note, note)));
        blocks.extend(sheets);
        blocks
    }

    /// What was asked, and under which rule.
    pub(super) fn subject(self, question: &Question, own: &OwnRules) -> Vec<Block> {
        let mut blocks = vec![Block::Text(Role::Body, question.wording.clone())];
        blocks.extend(self.attachments(&question.attachments));
        blocks.push(Block::Text(Role::Lead, self.rule(question, own)));
        blocks.extend(own.rules.iter().map(|rule| Block::Text(Role::Lead, rule.clone())));
        blocks
    }

    pub(super) fn attachments(self, attachments: &[(String, String)]) -> Vec<Block> {
        let notes =
            attachments.iter().map(|(name, hash)| self.texts.say("minutes-question-attachment", &[("name", name), ("hash", hash)]));
        notes.map(|note| Block::Text(Role::Note, note)).collect()
    }

    fn rule(self, Question { rule, kind, audience, .. }: &Question, own: &OwnRules) -> String {
        let mut stated = wording::Rule::new(&rule.method, rule.seats);
        stated.majority = rule.majority.map(|majority| self.majority(majority));
        stated.is_motion = *kind == Kind::Motion;
        stated.has_points = rule.unit == Unit::Points;
        stated.is_by_head = rule.is_by_head;
        stated.audience = audience.as_ref().map(|(name, size)| (name.as_str(), *size));
        stated.has_own_rules = !own.rules.is_empty();
        self.texts.rule(stated)
    }

    fn majority(self, Majority { fraction, is_inclusive, base, .. }: Majority) -> wording::Majority {
        let base = match base {
            Base::Cast => wording::Base::Cast,
            Base::WithAbstentions => wording::Base::WithAbstentions,
            Base::Entitled if self.majorities_include_absent => wording::Base::Members,
            Base::Entitled => wording::Base::Entitled,
            Base::Present => wording::Base::Present,
        };
        wording::Majority::new(fraction, is_inclusive, base)
    }

    /// Works the outcome out from the figures, for a program that does not [state it](OwnRules::outcome) as a gateway does.
    pub(super) fn outcome(self, question: &Question, own: &OwnRules) -> String {
        let is_carried = question.options.first().is_some_and(|in_favour| in_favour.seats > 0);
        let of_motion = if is_carried { Verdict::Carried } else { Verdict::Rejected };
        let is_proposal = question.kind == Kind::Answers;
        self.texts.verdict(&match (question.decision, question.kind) {
            (Decision::Withheld, _) => Verdict::Withheld { has_paper: question.paper.is_some() },
            (Decision::NoQuorum, _) => Verdict::NoQuorum,
            (_, Kind::Motion) if question.ballots.people == 0 => Verdict::NoVotes,
            (_, Kind::Motion) if self.is_on_amendment && self.awaits_casting_vote => {
                return self.texts.text("result-amendment-tied");
            }
            (_, Kind::Motion) if self.is_on_amendment => return self.texts.verdict_on_amendment(&of_motion),
            (_, Kind::Motion) => of_motion,
            (Decision::NoVotes, _) => Verdict::NoVotes,
            (Decision::NoMajority, _) => Verdict::NoMajority { is_proposal },
            (Decision::Tied, _) => Verdict::Tied { is_proposal },
            (Decision::Decided, Kind::Lists) => {
                let won = question.options.iter().filter(|list| list.seats > 0);
                Verdict::Seats(won.map(|list| (list.name.clone(), list.seats)).collect())
            }
            (Decision::Decided, Kind::Candidates | Kind::Answers) => return self.winners(question, own),
        })
    }

    fn winners(self, Question { options, kind, rule, .. }: &Question, own: &OwnRules) -> String {
        let won = || options.iter().filter(|option| option.seats > 0 && !option.reopens);
        let names = won().map(|option| option.name.clone()).collect();
        let verdict = if *kind == Kind::Answers { Verdict::Answered(names) } else { Verdict::Elected(names) };
        let vacant = options.iter().filter(|option| option.reopens).map(|option| option.seats).fold(0, u16::saturating_add);
        let reopened = if own.is_without_reopening { 0 } else { vacant };
        let unfilled = won().fold(rule.seats.saturating_sub(reopened), |seats, _| seats.saturating_sub(1));
        [vec![self.texts.verdict(&verdict)], self.texts.vacancies(reopened, unfilled)].concat().join("\n")
    }

    /// The figures that the table lacks.
    fn participation(self, question: &Question) -> String {
        let (texts, rule) = (self.texts, &question.rule);
        let figure = |key: &str, number: u64| texts.labelled(key, &self.weight(number));
        let mut parts = vec![Some(texts.labelled("minutes-question-ballots", &self.headcount(question.ballots)))];
        if question.decision != Decision::Withheld {
            let needed = rule.majority.and_then(|majority| majority.needed).filter(|_| question.decision != Decision::NoQuorum);
            parts.extend([
                (question.kind != Kind::Motion).then(|| figure("result-blank", question.blank)),
                (question.invalid > 0).then(|| figure("minutes-question-invalid", question.invalid)),
                question.share_of.map(|whole| figure("minutes-question-share-of", whole)),
                needed.map(|needed| figure("minutes-question-needed", needed)),
                rule.quorum.and_then(|quorum| self.quorum(quorum)).map(|quorum| texts.labelled("minutes-facts-quorum", &quorum)),
            ]);
        }
        in_a_line(parts)
    }

    fn tie(self, question: &Question, tie: &Tie) -> String {
        let by = match tie.by {
            TieBreak::Lot => wording::TieBreak::Lot,
            TieBreak::Order => wording::TieBreak::Order,
            TieBreak::EarlierStep if question.kind == Kind::Lists => wording::TieBreak::MoreVotes,
            TieBreak::EarlierStep => wording::TieBreak::EarlierStep,
            TieBreak::Nothing => wording::TieBreak::Nothing,
        };
        // In ranked pairs, a lot may only order equally strong victories. Whoever it picks need not then come first.
        let is_about_victories = question.rule.method == "ranked-pairs" && tie.picked.first() != tie.between.iter().min();
        let purpose = match tie.purpose {
            Purpose::Precedence if is_about_victories => wording::TiePurpose::Comparison,
            Purpose::Precedence => wording::TiePurpose::Precedence,
            Purpose::Exclusion => wording::TiePurpose::Exclusion,
            Purpose::Surplus => wording::TiePurpose::Surplus,
        };
        self.texts.tie(&names_at(question, &tie.between), &names_at(question, &tie.picked), purpose, by)
    }

    /// Names an option. The server gives a motion English answers, whatever the language of its meeting.
    pub(super) fn answer(self, question: &Question, name: &str) -> String {
        match (question.kind, name) {
            (Kind::Motion, "For") => self.texts.text("result-for"),
            (Kind::Motion, "Against") => self.texts.text("result-against"),
            _ => name.to_owned(),
        }
    }

    pub(super) fn names(self, question: &Question, options: &[usize]) -> String {
        self.texts.list(&names_at(question, options))
    }
}

fn names_at(question: &Question, options: &[usize]) -> Vec<String> {
    options.iter().filter_map(|&at| Some(question.options.get(at)?.name.clone())).collect()
}

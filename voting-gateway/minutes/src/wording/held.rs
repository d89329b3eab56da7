//! A vote whose figures are held back. Nothing here may hint at them: no order of finishing, no tie, and no fingerprint.

use super::Words;
use crate::document::{Block, Role};
use crate::held::HeldVote;
use crate::model::{Decision, Kind, Question, Vote};

impl Words<'_> {
    pub(super) fn held(self, vote: &Vote, HeldVote { announced, .. }: &HeldVote) -> Vec<Block> {
        if announced.is_empty() {
            return vec![self.paragraph(Role::Strong, "vote.held")];
        }
        let mut blocks = Vec::new();
        for question in announced {
            if announced.len() > 1 || question.title != vote.title {
                blocks.push(Block::Text(Role::Subheading, question.title.clone()));
            }
            blocks.extend(self.subject(question));
            blocks.push(Block::Text(Role::Strong, self.verdict(question.clone())));
        }
        blocks.push(self.paragraph(Role::Body, "vote.verdictOnly"));
        blocks
    }

    fn verdict(self, mut question: Question) -> String {
        if question.kind != Kind::Motion {
            question.options.sort_by(|one, other| one.name.cmp(&other.name));
        }
        match (question.decision, question.kind) {
            (Decision::Decided, Kind::Lists) => {
                let won = question.options.iter().filter(|list| list.seats > 0);
                let seats = won.map(|list| format!("{} ({})", list.name, self.texts.number(list.seats)));
                self.texts.labelled("rule.seats", &self.texts.list(&seats.collect::<Vec<_>>()))
            }
            (_, Kind::Motion) | (Decision::Decided | Decision::NoQuorum | Decision::Withheld, _) => self.outcome(&question),
            (_, Kind::Answers) => self.texts.text("outcome.rejected"),
            _ => self.texts.text("outcome.nobody"),
        }
    }
}

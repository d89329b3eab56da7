//! Decisions that are the chair's word, and the casting vote that completes a tied ballot.

use voting_wording::Verdict;

use super::{Words, in_a_line};
use crate::document::{Block, Role};
use crate::model::{Kind, Question};
use crate::proceedings::{Ballot, Declaration, Presence};

impl Words {
    pub(super) fn decision(self, declaration: &Declaration) -> Vec<Block> {
        let title = match declaration.amendment {
            Some(number) => self.texts.say("minutes-decision-on-amendment", &[("number", &number.to_string())]),
            None => declaration.title.clone(),
        };
        let subject = [Block::Text(Role::Subheading, title), Block::Text(Role::Body, declaration.wording.clone())];
        subject.into_iter().chain(self.declaration(declaration)).collect()
    }

    /// States what became of the question with the index `at`. A casting vote or a summary takes the place of the count's `outcome`.
    pub(super) fn conclusion(self, question: &Question, outcome: String, ballot: &Ballot, at: usize) -> Vec<Block> {
        let Some(declaration) = ballot.casting_vote(at) else {
            return vec![Block::Text(Role::Strong, ballot.summary(at).cloned().unwrap_or(outcome))];
        };
        let won = question.options.iter().filter(|option| question.kind == Kind::Candidates && option.seats > 0 && !option.reopens);
        let mut elected: Vec<_> = won.map(|option| option.name.clone()).collect();
        // The figures may be held back, and the order of finishing with them.
        elected.sort();
        let mut blocks = Vec::new();
        if !elected.is_empty() {
            blocks.push(Block::Text(Role::Strong, self.texts.verdict(&Verdict::Elected(elected))));
        }
        blocks.push(self.paragraph(Role::Body, "minutes-decision-tie"));
        blocks.extend(declaration.replaces.iter().chain([declaration]).flat_map(|declaration| self.declaration(declaration)));
        blocks
    }

    fn declaration(self, Declaration { outcome, caveat, at, presence, retraction, rules, .. }: &Declaration) -> Vec<Block> {
        let texts = self.texts;
        let mut blocks = vec![Block::Text(Role::Lead, in_a_line([Some(self.time(at)), Some(self.presence(*presence))]))];
        blocks.extend(rules.iter().map(|rule| Block::Text(Role::Lead, rule.clone())));
        match retraction {
            None => blocks.push(Block::Text(Role::Strong, outcome.clone())),
            Some((at, reason)) => blocks.extend([
                Block::Text(Role::Strong, texts.say("minutes-decision-retracted", &[("at", &self.time(at)), ("reason", reason)])),
                Block::Text(Role::Note, texts.labelled("minutes-decision-was", outcome)),
            ]),
        }
        blocks.push(Block::Text(Role::Note, caveat.clone()));
        blocks
    }

    pub(super) fn presence(self, Presence { present, represented, quorum }: Presence) -> String {
        let quorum = self.quorum(quorum).map(|quorum| self.texts.labelled("minutes-facts-quorum", &quorum));
        in_a_line([Some(self.attendees(present, represented)), quorum])
    }
}

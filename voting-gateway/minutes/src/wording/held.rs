//! A vote whose figures are held back. Nothing here may hint at them: no order of finishing, no fingerprint, and no tie
//! but one that the chair has decided in public.

use voting_wording::Verdict;

use super::Words;
use crate::document::{Block, Role};
use crate::held::HeldVote;
use crate::model::{Decision, Kind, Question, Vote};
use crate::own_rules::OwnRules;
use crate::proceedings::Ballot;

impl Words {
    pub(super) fn held(self, vote: &Vote, ballot: &Ballot, HeldVote { announced, .. }: &HeldVote) -> Vec<Block> {
        if announced.is_empty() {
            return vec![self.paragraph(Role::Strong, "minutes-vote-held")];
        }
        let mut blocks = Vec::new();
        for (at, question) in announced.iter().enumerate() {
            if announced.len() > 1 || question.title != vote.title {
                blocks.push(Block::Text(Role::Subheading, question.title.clone()));
            }
            let own = ballot.rules_of(at);
            let outcome = own.announced.clone().unwrap_or_else(|| self.verdict(question.clone(), own));
            blocks.extend(self.subject(question, own));
            blocks.extend(self.conclusion(question, outcome, ballot, at));
            blocks.extend(own.missed_quorum.iter().map(|sentence| Block::Text(Role::Body, sentence.clone())));
        }
        blocks.push(self.paragraph(Role::Body, "result-outcome-only"));
        blocks
    }

    fn verdict(self, mut question: Question, own: &OwnRules) -> String {
        if question.kind != Kind::Motion {
            question.options.sort_by(|one, other| one.name.cmp(&other.name));
        }
        match (question.decision, question.kind) {
            (_, Kind::Motion) | (Decision::Decided | Decision::NoQuorum | Decision::Withheld, _) => self.outcome(&question, own),
            (_, Kind::Answers) => self.texts.verdict(&Verdict::Rejected),
            _ => self.texts.verdict(&Verdict::Nobody),
        }
    }
}

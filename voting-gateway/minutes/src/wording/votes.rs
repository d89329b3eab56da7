//! Writes votes as the roll has them, and tells an auditor how they relate to the ledger's figures.

use super::Words;
use crate::document::{Block, Role};
use crate::model::Question;
use crate::units::Units;

impl Words {
    /// Returns the words for a question's own figures.
    pub(super) fn within(self, question: &Question) -> Self {
        if question.rule.is_by_head { Self { units: Units::WHOLE, ..self } } else { self }
    }

    /// Writes votes or points.
    pub(super) fn weight(self, units: u64) -> String {
        self.amount(&units.to_string())
    }

    /// Writes votes or points that a count has divided.
    pub(super) fn amount(self, figure: &str) -> String {
        self.texts.decimal(&self.units.in_votes(figure))
    }

    pub(super) fn units_warning(self) -> Option<Block> {
        (self.units == Units::Unknown).then(|| self.paragraph(Role::Body, "minutes-units-unknown"))
    }

    pub(super) fn units_for_auditors(self) -> Option<Block> {
        let Units::Decimals(decimals @ 1..) = self.units else { return None };
        let text =
            self.texts.say("minutes-units-verify", &[("unit", &self.weight(1)), ("option", &format!("--decimals {decimals}"))]);
        Some(Block::Text(Role::Note, text))
    }
}

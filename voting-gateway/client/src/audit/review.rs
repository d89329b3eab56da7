//! Finds what a meeting's own bundle contradicts: docs/SPEC.md, section 28.5.
//!
//! The ledger takes the chair's word, and holds each vote to its own rules only. Gateways refuse all that is found here, so a
//! finding means an older gateway, a fault, or an officer who has written to the ledger by other means.
//!
//! This reads the meeting afresh, apart from the gateway's agenda, because that is what it checks. Only the count is shared.

mod contradiction;
mod decisions;
mod early;
mod record;
mod round;
mod rules;
mod seats;
mod withdrawals;
mod wording;

pub use self::contradiction::{Contradiction, ContradictionKind};
pub use self::record::MeetingRecord;
pub use self::wording::wording_of;

impl MeetingRecord<'_> {
    /// Lists what the record contradicts. Decisions that were taken back, and the outcomes of cancelled votes, are not judged.
    #[must_use]
    pub fn contradictions(&self) -> Vec<Contradiction> {
        let businesses = self.businesses();
        let mut found = decisions::check(self, &businesses);
        found.extend(wording::check(self, &businesses));
        found.extend(rules::check(self));
        found.extend(seats::check(self, &businesses));
        found.extend(withdrawals::check(self, &businesses));
        found.extend(early::check(self, &businesses));
        found
    }
}

//! The steps by which members arrive, leave, and grant or revoke proxies.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use crate::codec::Canonical;
use crate::crypto::{PublicKey, Signature, SigningKey};
use crate::ids::{ChainId, ElectionId, Pseudonym};

/// Maximum number of steps in one act. At up to 166 bytes each, they fit one entry.
pub const MAX_ATTENDANCE_STEPS: usize = 300;

/// What a member does. The order of the variants is part of the encoding: add new ones at the end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum AttendanceChange {
    /// Joins the meeting, in the hall or from home.
    Arrive,
    /// Leaves it.
    Leave,
    /// Lets another member vote for them. It ends any earlier proxy.
    Grant {
        /// That member.
        holder: Pseudonym,
    },
    /// Ends their proxy.
    Revoke,
}

/// One change of one member's attendance.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AttendanceStep {
    /// The member.
    pub member: Pseudonym,
    /// The number of the member's earlier steps, plus one. It keeps a signed step from being used twice.
    pub sequence: u32,
    /// What they do.
    pub change: AttendanceChange,
    /// The member's key and signature. Without them, the step is the officer's word.
    pub signed: Option<(PublicKey, Signature)>,
}

/// What a member signs.
#[derive(BorshSerialize, BorshDeserialize)]
struct Statement(ChainId, ElectionId, Pseudonym, u32, AttendanceChange);

impl Canonical for Statement {
    const TAG: &'static str = "voting/attendance/v3";
    const MAX_BYTES: usize = 117;
}

impl AttendanceStep {
    /// A step that the office records for a member.
    #[must_use]
    pub const fn new(member: Pseudonym, sequence: u32, change: AttendanceChange) -> Self {
        Self { member, sequence, change, signed: None }
    }

    /// Makes the step the member's own.
    #[must_use]
    pub fn sign(self, chain: ChainId, election: ElectionId, key: &SigningKey) -> Self {
        Self { signed: Some((key.public(), key.sign(&self.statement(chain, election)))), ..self }
    }

    /// Whether the step has no signature, or a valid one.
    #[must_use]
    pub fn verify(&self, chain: ChainId, election: ElectionId) -> bool {
        self.signed.is_none_or(|(key, signature)| key.verify(&self.statement(chain, election), &signature))
    }

    fn statement(&self, chain: ChainId, election: ElectionId) -> Vec<u8> {
        Statement(chain, election, self.member, self.sequence, self.change).to_tagged()
    }
}

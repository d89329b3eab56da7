//! What a meeting puts on record besides its votes: its notice and agenda, amendments, decisions without ballots, adjournments.

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use crate::crypto::PublicKey;
use crate::election::{Attachment, Quorum};
use crate::ids::{ElectionId, ItemId, Pseudonym};
use crate::time::Timestamp;

/// One entry in a meeting's proceedings. Each is an officer's word. The order of the variants is part of the encoding: add new
/// ones at the end.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Proceeding {
    /// States the meeting's further rules, before it is announced. The last statement holds.
    Procedure(Procedure),
    /// States when and where the meeting is held, before it opens. The last notice holds.
    Notice(Notice),
    /// Puts an item that is no vote on the agenda, or replaces the one with its id.
    Topic(Topic),
    /// Takes a topic off the agenda, or withdraws an amendment.
    Withdrawal(ItemId),
    /// Orders the agenda. Items that are not listed follow, in the order in which they were set up.
    Order(Vec<ItemId>),
    /// Takes up an item of the agenda, or ends the debate.
    Debate(Option<ItemId>),
    /// Moves an amendment.
    Amendment(Amendment),
    /// Records a decision that was taken without ballots.
    Decision(Decision),
    /// Takes back a decision that was recorded by mistake.
    Retraction {
        /// The decision's number among the proceedings.
        decision: u32,
        /// The public reason.
        reason: String,
    },
    /// Ends the sitting, and checks everybody out. Proxies and early ballots stay.
    Adjournment {
        /// When the meeting is to go on.
        until: Timestamp,
        /// Where. It is empty if the place stays the same.
        place: String,
    },
    /// Begins the next sitting of an adjourned meeting.
    Resumption,
    /// Admits somebody who has no vote as a holder of proxies, or gives them a new key.
    Representative {
        /// Their pseudonym, which no member has.
        pseudonym: Pseudonym,
        /// The key that signs their steps, and the ballots that they cast for others.
        key: PublicKey,
    },
}

impl Proceeding {
    /// The format version that came with proceedings. A meeting needs it from its first one on.
    pub const FORMAT: u8 = 6;

    /// The format version that came with this kind of proceeding.
    pub(crate) const fn format(&self) -> u8 {
        match self {
            Self::Procedure(_)
            | Self::Notice(_)
            | Self::Topic(_)
            | Self::Withdrawal(_)
            | Self::Order(_)
            | Self::Debate(_)
            | Self::Amendment(_)
            | Self::Decision(_)
            | Self::Retraction { .. }
            | Self::Adjournment { .. }
            | Self::Resumption
            | Self::Representative { .. } => Self::FORMAT,
        }
    }
}

/// The rules of a meeting that its charter has no term for. By default there are none.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Procedure {
    /// Whether the chair decides a tie.
    pub has_casting_vote: bool,
    /// The quorum once the meeting has been adjourned without one.
    pub second_call: Option<Quorum>,
    /// Whether people who are not members may hold proxies.
    pub allows_representatives: bool,
}

/// When and where a meeting is held.
#[derive(Debug, Clone, Default, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Notice {
    /// The time, unless it is that of the definition.
    pub starts_at: Option<Timestamp>,
    /// The place; may be empty.
    pub place: String,
}

impl Notice {
    /// Creates a notice.
    #[must_use]
    pub const fn new(starts_at: Option<Timestamp>, place: String) -> Self {
        Self { starts_at, place }
    }
}

/// An item of the agenda that is no vote, such as a report.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Topic {
    /// Its id, which no vote or amendment of the meeting has.
    pub id: ItemId,
    /// Its title.
    pub title: String,
    /// A long text; may be empty.
    pub text: String,
    /// Documents that members can open.
    pub attachments: Vec<Attachment>,
}

impl Topic {
    /// Creates a topic that has only a title.
    #[must_use]
    pub const fn new(id: ItemId, title: String) -> Self {
        Self { id, title, text: String::new(), attachments: Vec::new() }
    }
}

/// A proposal to reword a motion.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Amendment {
    /// Its id. If it is put to a ballot, that vote has the same.
    pub id: ItemId,
    /// The vote that has the motion's original wording.
    pub motion: ElectionId,
    /// The whole motion as it reads if the amendment is carried.
    pub wording: String,
}

impl Amendment {
    /// Creates an amendment.
    #[must_use]
    pub const fn new(id: ItemId, motion: ElectionId, wording: String) -> Self {
        Self { id, motion, wording }
    }
}

/// A decision as the chair has declared it. No ballots prove it.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Decision {
    /// What is decided: a topic, a vote, an amendment, or with a new id a matter from the floor.
    pub subject: ItemId,
    /// The index of the contest, if a casting vote decides the tie of a counted vote. Otherwise 0.
    pub contest: u16,
    /// The title of the matter.
    pub title: String,
    /// The wording that was decided on; may be empty.
    pub wording: String,
    /// How it was decided.
    pub manner: Manner,
    /// The hands, if they were counted.
    pub hands: Option<Hands>,
    /// The outcome.
    pub ruling: Ruling,
}

impl Decision {
    /// Creates a decision without a wording or figures.
    #[must_use]
    pub const fn new(subject: ItemId, title: String, manner: Manner, ruling: Ruling) -> Self {
        Self { subject, contest: 0, title, wording: String::new(), manner, hands: None, ruling }
    }
}

/// How a decision was taken. The order of the variants is part of the encoding.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Manner {
    /// By a show of hands.
    Hands,
    /// Nobody objected, or nobody else stood.
    Unopposed,
    /// By the chair, after a tie of ballots or hands.
    CastingVote,
}

/// The figures of a show of hands.
#[derive(Debug, Clone, Copy, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Hands {
    /// The hands for it.
    pub in_favour: u32,
    /// The hands against it.
    pub against: u32,
    /// The abstentions, if they were counted.
    pub abstaining: Option<u32>,
}

impl Hands {
    /// Creates the figures.
    #[must_use]
    pub const fn new(in_favour: u32, against: u32, abstaining: Option<u32>) -> Self {
        Self { in_favour, against, abstaining }
    }

    /// All hands that were counted.
    #[must_use]
    pub fn total(self) -> u64 {
        u64::from(self.in_favour) + u64::from(self.against) + u64::from(self.abstaining.unwrap_or_default())
    }
}

/// The outcome of a decision. The order of the variants is part of the encoding.
#[derive(Debug, Clone, PartialEq, Eq, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Ruling {
    /// The proposal is accepted.
    Carried,
    /// It is not.
    Rejected,
    /// These people are elected.
    Elected(Vec<String>),
}

//! The majority and turnout quorum that a contest requires, and their encoding in two bytes.
//!
//! The second byte is the quorum in percent. The first holds the majority and six flags:
//!
//! | bits | meaning |
//! |---|---|
//! | `03` | the majority |
//! | `04` | unranked options mean "no opinion" |
//! | `08` | earlier stages break no ties |
//! | `10` | a tie fails |
//! | `20` | the quorum is a share of the weight |
//! | `40` | each voter sees the options in a drawn order |
//! | `80` | the listed order breaks ties |
//!
//! The display order and the method's settings are not thresholds. They are stored here because the canonical bytes of a
//! definition have no other room; [`Contest`](crate::Contest) has their accessors. Every bit of the first byte is
//! taken.
//!
//! Rules that came later are *clauses*: any other majority, a motion, and re-opening nominations. They travel here in memory, so that
//! every count applies them, but they are not in the two bytes. A ledger stores them in the election's terms.

use std::io::{Read, Write};

use borsh::{BorshDeserialize, BorshSerialize};
use serde::{Deserialize, Serialize};

use crate::order::Order;
use crate::required::RequiredMajority;

const MAJORITY_MASK: u8 = 0x03;
/// [`Unranked::NoOpinion`](super::Unranked::NoOpinion).
pub(crate) const NO_OPINION: u8 = 0x04;
/// [`EarlierStages::Ignore`](super::EarlierStages::Ignore).
pub(crate) const EARLIER_STAGES_IGNORED: u8 = 0x08;
const TIE_FAILS: u8 = 0x10;
const QUORUM_OF_WEIGHT: u8 = 0x20;
const ORDER_DRAWN: u8 = 0x40;
/// The order in which the options are listed decides ties.
pub(crate) const TIES_AS_LISTED: u8 = 0x80;

/// A majority that winners need.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(into = "MajorityJson", from = "MajorityJson")]
pub enum Majority {
    /// No majority: the most votes win.
    #[default]
    MostVotes,
    /// More than half of the attainable votes, which exclude blanks and overvotes.
    Simple,
    /// At least two thirds of the attainable votes.
    TwoThirds,
    /// More than half of the roll, including those who did not vote.
    Absolute,
    /// One of the other variants, combined with flags. Use the accessors of [`Thresholds`] to read and set them.
    With(FlaggedMajority),
}

/// A majority packed together with non-default flags for ties, the quorum, settings or the display order, and with any clauses.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub struct FlaggedMajority(u8, Clauses);

#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
struct Clauses {
    required: Option<RequiredMajority>,
    reopen: Option<u16>,
    is_motion: bool,
}

impl Clauses {
    const NONE: Self = Self { required: None, reopen: None, is_motion: false };

    const fn is_none(self) -> bool {
        self.required.is_none() && self.reopen.is_none() && !self.is_motion
    }
}

/// The consequence of a tie for a seat.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Ties {
    /// A lot decides. Suits people and lists.
    #[default]
    Lot,
    /// No tied option is elected. Suits motions, since a tied motion fails.
    Fail,
}

/// The base of a turnout quorum.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum QuorumOf {
    /// The number of eligible voters.
    #[default]
    Voters,
    /// Their total weight.
    Weight,
}

/// The requirements for winning, beyond having the most votes.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Hash, BorshSerialize, BorshDeserialize, Serialize, Deserialize)]
#[serde(into = "ThresholdsJson", from = "ThresholdsJson")]
pub struct Thresholds {
    /// The majority, possibly with flags. [`Thresholds::majority`] returns it without them.
    pub majority: Majority,
    /// Percentage of the roll that must have cast a ballot, blank or not; at most 100.
    pub quorum_percent: u8,
}

impl Thresholds {
    /// Returns the majority without flags: never [`Majority::With`]. It is [`Majority::MostVotes`] for a majority that has no
    /// variant, so prefer [`Thresholds::required`].
    #[must_use]
    pub const fn majority(self) -> Majority {
        self.majority.plain()
    }

    /// Returns the majority that winners need, or `None` if the most votes win.
    #[must_use]
    pub const fn required(self) -> Option<RequiredMajority> {
        match self.majority() {
            Majority::Simple => Some(RequiredMajority::SIMPLE),
            Majority::TwoThirds => Some(RequiredMajority::TWO_THIRDS),
            Majority::Absolute => Some(RequiredMajority::ABSOLUTE),
            Majority::MostVotes | Majority::With(_) => self.majority.clauses().required,
        }
    }

    /// Sets the majority that winners need. One that has a variant of [`Majority`] becomes that variant.
    #[must_use]
    pub fn with_required(self, required: RequiredMajority) -> Self {
        let named = [Majority::Simple, Majority::TwoThirds, Majority::Absolute];
        let named = named.into_iter().find(|&majority| Self { majority, ..self }.required() == Some(required));
        let byte = self.majority.byte() & !MAJORITY_MASK | named.unwrap_or_default().byte();
        self.packed(byte, Clauses { required: named.is_none().then_some(required), ..self.majority.clauses() })
    }

    /// Returns the option that means *re-open nominations*. The seats that it wins stay vacant.
    #[must_use]
    pub const fn reopen(self) -> Option<u16> {
        self.majority.clauses().reopen
    }

    /// Makes an option mean *re-open nominations*.
    #[must_use]
    pub const fn with_reopen(self, option: u16) -> Self {
        self.packed(self.majority.byte(), Clauses { reopen: Some(option), ..self.majority.clauses() })
    }

    /// Whether the contest is a motion. It is carried exactly if option 0, *for*, wins the seat.
    #[must_use]
    pub const fn is_motion(self) -> bool {
        self.majority.clauses().is_motion
    }

    /// Makes the contest a motion. If that needs a majority, reaching it is enough, even without the most votes.
    #[must_use]
    pub const fn as_motion(self) -> Self {
        self.packed(self.majority.byte(), Clauses { is_motion: true, ..self.majority.clauses() })
    }

    /// Whether there is a rule that the canonical bytes leave out: a motion, re-opening nominations, or a majority without a variant.
    #[must_use]
    pub const fn has_clauses(self) -> bool {
        !self.majority.clauses().is_none()
    }

    /// Returns the rule for ties.
    #[must_use]
    pub const fn ties(self) -> Ties {
        if self.has_flag(TIE_FAILS) { Ties::Fail } else { Ties::Lot }
    }

    /// Returns the base of the quorum.
    #[must_use]
    pub const fn quorum_of(self) -> QuorumOf {
        if self.has_flag(QUORUM_OF_WEIGHT) { QuorumOf::Weight } else { QuorumOf::Voters }
    }

    /// Returns the base that the quorum has in its contest. In a vote by head it follows the ballots, even if an older program marked it
    /// as one of weight.
    #[doc(hidden)]
    #[must_use]
    pub const fn quorum_in_effect(self, is_by_head: bool) -> QuorumOf {
        if is_by_head { QuorumOf::Voters } else { self.quorum_of() }
    }

    pub(crate) const fn order(self) -> Order {
        if self.has_flag(ORDER_DRAWN) { Order::Drawn } else { Order::Listed }
    }

    /// Whether a flag is set.
    pub(crate) const fn has_flag(self, flag: u8) -> bool {
        self.majority.byte() & flag != 0
    }

    /// Sets the rule for ties.
    #[must_use]
    pub const fn with_ties(self, ties: Ties) -> Self {
        self.with_flag(TIE_FAILS, matches!(ties, Ties::Fail))
    }

    /// Sets the base of the quorum.
    #[must_use]
    pub const fn with_quorum_of(self, of: QuorumOf) -> Self {
        self.with_flag(QUORUM_OF_WEIGHT, matches!(of, QuorumOf::Weight))
    }

    pub(crate) const fn with_order(self, order: Order) -> Self {
        self.with_flag(ORDER_DRAWN, matches!(order, Order::Drawn))
    }

    /// Whether a majority or a quorum is required.
    #[must_use]
    pub const fn demands(self) -> bool {
        self.quorum_percent > 0 || self.required().is_some()
    }

    /// Whether checking the quorum needs the roll's total weight.
    #[must_use]
    pub const fn needs_roll_weight(self) -> bool {
        self.quorum_percent > 0 && matches!(self.quorum_of(), QuorumOf::Weight)
    }

    /// Sets or clears a flag.
    pub(crate) const fn with_flag(self, flag: u8, is_set: bool) -> Self {
        let others = self.majority.byte() & !flag;
        self.packed(if is_set { others | flag } else { others }, self.majority.clauses())
    }

    const fn packed(self, byte: u8, clauses: Clauses) -> Self {
        Self { majority: Majority::packed(byte, clauses), ..self }
    }
}

impl Majority {
    /// Returns the majority without flags: never [`Majority::With`].
    #[must_use]
    pub const fn plain(self) -> Self {
        match self.byte() & MAJORITY_MASK {
            0 => Self::MostVotes,
            1 => Self::Simple,
            2 => Self::TwoThirds,
            _ => Self::Absolute,
        }
    }

    const fn byte(self) -> u8 {
        match self {
            Self::MostVotes => 0,
            Self::Simple => 1,
            Self::TwoThirds => 2,
            Self::Absolute => 3,
            Self::With(FlaggedMajority(byte, _)) => byte,
        }
    }

    const fn clauses(self) -> Clauses {
        if let Self::With(FlaggedMajority(_, clauses)) = self { clauses } else { Clauses::NONE }
    }

    /// Uses a plain variant wherever there is one, so that equal rules are equal values.
    const fn packed(byte: u8, clauses: Clauses) -> Self {
        let packed = Self::With(FlaggedMajority(byte, clauses));
        if byte > MAJORITY_MASK || !clauses.is_none() { packed } else { packed.plain() }
    }
}

impl BorshSerialize for Majority {
    fn serialize<W: Write>(&self, writer: &mut W) -> std::io::Result<()> {
        BorshSerialize::serialize(&self.byte(), writer)
    }
}

impl BorshDeserialize for Majority {
    fn deserialize_reader<R: Read>(reader: &mut R) -> std::io::Result<Self> {
        Ok(Self::packed(u8::deserialize_reader(reader)?, Clauses::NONE))
    }
}

/// The JSON form of [`Majority`]. Flags are separate fields.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", rename = "Majority")]
enum MajorityJson {
    MostVotes,
    Simple,
    TwoThirds,
    Absolute,
}

impl From<Majority> for MajorityJson {
    fn from(majority: Majority) -> Self {
        match majority.plain() {
            Majority::Simple => Self::Simple,
            Majority::TwoThirds => Self::TwoThirds,
            Majority::Absolute => Self::Absolute,
            Majority::MostVotes | Majority::With(_) => Self::MostVotes,
        }
    }
}

impl From<MajorityJson> for Majority {
    fn from(majority: MajorityJson) -> Self {
        match majority {
            MajorityJson::MostVotes => Self::MostVotes,
            MajorityJson::Simple => Self::Simple,
            MajorityJson::TwoThirds => Self::TwoThirds,
            MajorityJson::Absolute => Self::Absolute,
        }
    }
}

/// The JSON form of [`Thresholds`], which omits defaults. The display order is a field of the contest.
#[derive(Serialize, Deserialize)]
#[serde(rename = "Thresholds")]
struct ThresholdsJson {
    majority: Majority,
    quorum_percent: u8,
    #[serde(default, skip_serializing_if = "is_default")]
    ties: Ties,
    #[serde(default, skip_serializing_if = "is_default")]
    quorum_of: QuorumOf,
    #[serde(default, skip_serializing_if = "is_default")]
    required: Option<RequiredMajority>,
    #[serde(default, skip_serializing_if = "is_default")]
    reopen: Option<u16>,
    #[serde(default, skip_serializing_if = "is_default")]
    motion: bool,
}

pub(crate) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl From<Thresholds> for ThresholdsJson {
    fn from(thresholds: Thresholds) -> Self {
        let Thresholds { majority, quorum_percent } = thresholds;
        let Clauses { required, reopen, is_motion: motion } = majority.clauses();
        Self { majority, quorum_percent, ties: thresholds.ties(), quorum_of: thresholds.quorum_of(), required, reopen, motion }
    }
}

impl From<ThresholdsJson> for Thresholds {
    fn from(written: ThresholdsJson) -> Self {
        let ThresholdsJson { majority, quorum_percent, ties, quorum_of, required, reopen, motion } = written;
        let majority = Majority::packed(majority.byte(), Clauses { required: None, reopen, is_motion: motion });
        let thresholds = Self { majority, quorum_percent }.with_ties(ties).with_quorum_of(quorum_of);
        required.map_or(thresholds, |required| thresholds.with_required(required))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PLAIN: [Majority; 4] = [Majority::MostVotes, Majority::Simple, Majority::TwoThirds, Majority::Absolute];

    #[test]
    fn every_combination_has_one_form_in_bytes_and_in_json() {
        let mut forms = std::collections::BTreeSet::new();
        for majority in PLAIN {
            for (ties, of) in [Ties::Lot, Ties::Fail].into_iter().flat_map(|t| [(t, QuorumOf::Voters), (t, QuorumOf::Weight)]) {
                let thresholds = Thresholds { majority, quorum_percent: 40 }.with_quorum_of(of).with_ties(ties);
                assert_eq!((thresholds.majority(), thresholds.ties(), thresholds.quorum_of()), (majority, ties, of));
                assert_eq!(thresholds, Thresholds { majority, quorum_percent: 40 }.with_ties(ties).with_quorum_of(of));
                let bytes = borsh::to_vec(&thresholds).unwrap();
                assert_eq!((bytes.len(), bytes[1], borsh::from_slice(&bytes).ok()), (2, 40, Some(thresholds)));
                let json = serde_json::to_value(thresholds).unwrap();
                assert_eq!(serde_json::from_value::<Thresholds>(json).unwrap(), thresholds);
                forms.insert(bytes);
                assert_eq!(thresholds.with_ties(Ties::Lot).with_quorum_of(QuorumOf::Voters).majority, majority);
            }
        }
        assert_eq!(forms.len(), 16);
        let again = |byte: u8| borsh::to_vec(&borsh::from_slice::<Majority>(&[byte]).unwrap()).unwrap();
        assert!((0..=255).all(|byte| again(byte) == [byte]), "every byte says something");
    }

    #[test]
    fn what_is_usual_is_written_as_before() {
        let usual = Thresholds { majority: Majority::TwoThirds, quorum_percent: 50 };
        assert_eq!(borsh::to_vec(&usual).unwrap(), [2, 50]);
        assert_eq!(serde_json::to_string(&usual).unwrap(), r#"{"majority":"two-thirds","quorum_percent":50}"#);
        let motion = usual.with_ties(Ties::Fail).with_quorum_of(QuorumOf::Weight);
        let json = r#"{"majority":"two-thirds","quorum_percent":50,"ties":"fail","quorum_of":"weight"}"#;
        assert_eq!((serde_json::to_string(&motion).unwrap().as_str(), borsh::to_vec(&motion).unwrap()), (json, vec![0x32, 50]));
    }

    #[test]
    fn the_order_of_options_changes_no_other_rule() {
        for thresholds in PLAIN.map(|majority| Thresholds { majority, quorum_percent: 40 }.with_quorum_of(QuorumOf::Weight)) {
            let drawn = thresholds.with_order(Order::Drawn);
            let bytes = borsh::to_vec(&drawn).unwrap();
            assert_eq!((bytes[0], bytes[1]), (borsh::to_vec(&thresholds).unwrap()[0] + 0x40, 40));
            assert_eq!(borsh::from_slice::<Thresholds>(&bytes).unwrap(), drawn);
            assert_eq!(
                (drawn.order(), drawn.majority(), drawn.quorum_of()),
                (Order::Drawn, thresholds.majority(), QuorumOf::Weight)
            );
            assert_eq!(drawn.with_order(Order::Listed), thresholds);
            assert_eq!((drawn.with_ties(Ties::Fail).order(), drawn.demands()), (Order::Drawn, thresholds.demands()));
        }
    }

    #[test]
    fn a_rule_for_ties_demands_nothing_and_a_quorum_of_the_weight_needs_the_weight() {
        let usual = Thresholds::default();
        assert!(!usual.demands() && !usual.with_ties(Ties::Fail).demands());
        assert!(
            Thresholds { quorum_percent: 1, ..usual }.demands() && Thresholds { majority: Majority::Simple, ..usual }.demands()
        );
        assert!(!usual.with_quorum_of(QuorumOf::Weight).needs_roll_weight(), "there is no quorum");
        assert!(Thresholds { quorum_percent: 1, ..usual }.with_quorum_of(QuorumOf::Weight).needs_roll_weight());
    }
}

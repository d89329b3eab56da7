//! The reasons for which the state machine refuses an entry.

mod audiences;
mod correction;
mod determination;
mod meeting;
mod paper;

use thiserror::Error;

pub use self::audiences::AudienceRefusal;
pub use self::correction::CorrectionRefusal;
pub use self::determination::DeterminationRefusal;
pub use self::meeting::MeetingRefusal;
pub use self::paper::PaperRefusal;
use crate::ballot::{BallotError, SelectionError};
use crate::crypto::{KeyError, PublicKey};
use crate::election::{DefinitionError, Phase};
use crate::epoch::EpochError;
use crate::ids::{AuthorityIndex, BallotHash, Digest, ElectionId, PartitionId, Pseudonym};
use crate::preference::MAX_PREFERRED_VIEWS;
use crate::sealed::ceremony::{CeremonyPhase, CeremonyRefusal};
use crate::sealed::mix::{MAX_MIXED_BALLOTS, MixRefusal};
use crate::sealed::{BallotRefusal, DecryptionError, OpeningError, PartialRefusal, Point, SealedElectionError, SumError};
use crate::state::{Breach, MAX_CHALLENGES, Position};
use crate::tally::TallyError;
use crate::text::TextError;
use crate::time::Timestamp;

/// Why an entry cannot be applied to a state.
#[derive(Debug, Clone, PartialEq, Eq, Error)]
#[non_exhaustive]
pub enum Refusal {
    /// No such election.
    #[error("there is no election {election}")]
    UnknownElection {
        /// The id given.
        election: ElectionId,
    },
    /// The chain has no room for another election.
    #[error("this chain holds as many elections as it can")]
    TooManyElections,
    /// The signer is not among the officers of the genesis.
    #[error("{key} is not the key of an officer")]
    NotAnOfficer {
        /// The signer.
        key: PublicKey,
    },
    /// Another act came first, or this one was applied before.
    #[error("the act has sequence number {actual}, but the next one is {expected}: another act came first")]
    ActSequence {
        /// The given number.
        actual: u32,
        /// The expected number.
        expected: u32,
    },
    /// The election's phase does not allow this.
    #[error("the election is {phase}; {action} is not possible")]
    Phase {
        /// The election's phase.
        phase: Phase,
        /// The attempted action.
        action: &'static str,
    },
    /// The time set in the definition has not come yet.
    #[error("{action} is not possible before {not_before}; the block's time is {now}")]
    TooEarly {
        /// The attempted action.
        action: &'static str,
        /// The earliest allowed time.
        not_before: Timestamp,
        /// Time of the block.
        now: Timestamp,
    },
    /// Voting has ended already.
    #[error("voting ended at {closes_at}, and the block's time is {now}, so it cannot be extended")]
    ClosePassed {
        /// When it closed.
        closes_at: Timestamp,
        /// Time of the block.
        now: Timestamp,
    },
    /// The new closing time is out of range or not later than the current one.
    #[error("voting ends at {closes_at}; it can only be extended, and {until} is not later")]
    CloseNotLater {
        /// The requested closing time.
        until: Timestamp,
        /// The current closing time.
        closes_at: Timestamp,
    },
    /// The definition breaks a rule.
    #[error("the definition is not acceptable: {0}")]
    Definition(#[from] DefinitionError),
    /// The definition's id is not the election acted on.
    #[error("the definition's id is not that of this election")]
    DefinitionId,
    /// The election cannot be made ready without voters.
    #[error("the roll is empty: first state how many people may vote")]
    EmptyRoll,
    /// The roll would be smaller than the number of certified voters.
    #[error("the roll cannot shrink to {size}: {certified} voters are already certified")]
    RollBelowCertified {
        /// Size asked for.
        size: u64,
        /// Voters certified.
        certified: u64,
    },
    /// The declared weight is too low for the voters on the roll.
    #[error("the roll cannot weigh {weight}: the voters certified so far make it at least {least}")]
    RollBelowWeight {
        /// The declared weight.
        weight: u64,
        /// The weight of the certified voters, plus one for each other voter.
        least: u64,
    },
    /// Certifying these voters would exceed the roll's declared weight.
    #[error("the roll was said to weigh {weight}; with these voters it would weigh at least {least}")]
    RollOutweighed {
        /// The declared weight.
        weight: u64,
        /// The weight of the certified voters, plus one for each other voter.
        least: u64,
    },
    /// A contest needs the roll's total weight, which was not declared.
    #[error("a question has a quorum by weight: state the roll's total weight as well as its size")]
    RollNotWeighed,
    /// Certifying these voters would exceed the size of the roll.
    #[error("the roll has {size} voters, so no more can be certified")]
    RollFull {
        /// Entitled voters.
        size: u64,
    },
    /// The roll is frozen.
    #[error("the roll is frozen: nobody can be added or certified any more")]
    RollFrozen,
    /// The digest does not match the ledger's own count.
    #[error("the report's digest is {actual}, counting the ledger gives {expected}")]
    Report {
        /// Digest stated.
        actual: Digest,
        /// Digest computed.
        expected: Digest,
    },
    /// The election closed in this block, so the seed for lots is not known yet.
    #[error("the count cannot be recorded until the block after the close")]
    ClosedInThisBlock,
    /// The public reason of an act is not valid text.
    #[error("the reason {0}")]
    Reason(TextError),
    /// Signed by someone other than the election's registrar.
    #[error("{key} is not the key of this election's registrar")]
    NotTheRegistrar {
        /// The signer.
        key: PublicKey,
    },
    /// The certification is empty or too large.
    #[error("a certification names between 1 and {max} voters, not {actual}")]
    CertificationSize {
        /// Voters named.
        actual: usize,
        /// The maximum.
        max: usize,
    },
    /// The voter has a key already.
    #[error("the voter {voter} already has a certified key")]
    AlreadyCertified {
        /// The voter.
        voter: Pseudonym,
    },
    /// The key belongs to another voter.
    #[error("the key {key} is certified for another voter")]
    KeyInUse {
        /// The key.
        key: PublicKey,
    },
    /// The key cannot be used.
    #[error("the key of voter {voter}: {reason}")]
    Key {
        /// The voter.
        voter: Pseudonym,
        /// The cause.
        reason: KeyError,
    },
    /// A weight of zero or too large.
    #[error("the weight of voter {voter} is {weight}, but it must be between 1 and {max}")]
    Weight {
        /// The voter.
        voter: Pseudonym,
        /// Weight given.
        weight: u64,
        /// Largest allowed.
        max: u64,
    },
    /// The weight of a roll extension is impossible for its number of voters.
    #[error("the votes of {voters} voters cannot weigh {weight} together")]
    ExtensionWeight {
        /// Number of voters.
        voters: u64,
        /// The declared weight.
        weight: u64,
    },
    /// The contest or the option to withdraw does not exist.
    #[error("question {contest} has no option {option}; both are counted from 0")]
    UnknownOption {
        /// Index of the contest.
        contest: u16,
        /// Index of the option.
        option: u16,
    },
    /// The option is already withdrawn.
    #[error("option {} of question {} has already withdrawn", u32::from(*.option) + 1, u32::from(*.contest) + 1)]
    Withdrawn {
        /// Index of the contest.
        contest: u16,
        /// Index of the option.
        option: u16,
    },
    /// The withdrawal would leave no option, or fewer than a ballot must select.
    #[error("without this option, {standing} would stand in question {}; it needs at least {needed}", u32::from(*.contest) + 1)]
    TooFewStand {
        /// Index of the contest.
        contest: u16,
        /// Options that would be left.
        standing: usize,
        /// The minimum.
        needed: u16,
    },
    /// The voter's ballots belong to another chain of the network.
    #[error("the voter {voter} belongs to another partition")]
    OtherPartition {
        /// The voter.
        voter: Pseudonym,
    },
    /// The election or the change belongs to another chain.
    #[error("the entry is meant for another chain")]
    OtherChain,
    /// The signing key is not certified for this election.
    #[error("the key {key} is not certified for this election")]
    NotCertified {
        /// The signer.
        key: PublicKey,
    },
    /// The voter's key has been replaced.
    #[error("the key {key} was replaced: its voter has moved to another device")]
    KeyReplaced {
        /// The key.
        key: PublicKey,
    },
    /// The key cannot be replaced: it was certified before voting opened, or the voter has no replacements left.
    #[error(
        "the key {key} cannot be replaced: it was certified before voting opened, or its voter has changed keys as often as possible"
    )]
    KeyStays {
        /// The key.
        key: PublicKey,
    },
    /// The ballot was made for another definition, chain or network.
    #[error("the ballot was made for another election or another version of it")]
    Context,
    /// The ballot breaks the rules of a contest.
    #[error(transparent)]
    Ballot(#[from] BallotError),
    /// The voter has already voted, and only the first ballot counts.
    #[error("this voter's ballot was recorded at {at}; the first ballot counts")]
    AlreadyVoted {
        /// The ballot that counts.
        ballot: BallotHash,
        /// When it was recorded.
        at: Timestamp,
        /// Its position in the ledger.
        position: Position,
    },
    /// The same ballot or entry is already in the ledger.
    #[error("this ballot was recorded before")]
    Duplicate {
        /// Its position in the ledger.
        position: Position,
    },
    /// A ballot that replaces another needs a higher sequence number.
    #[error("the ballot's sequence number {actual} must be higher than {last}, the one of the ballot recorded at {at}")]
    BallotSequence {
        /// Number given; the first ballot may have any from 1 on.
        actual: u32,
        /// Number of the last ballot.
        last: u32,
        /// When that one was recorded.
        at: Timestamp,
    },
    /// Sequence numbers start at 1.
    #[error("a ballot's sequence number starts at 1")]
    ZeroSequence,
    /// The tally cannot accept the ballot.
    #[error(transparent)]
    Tally(#[from] TallyError),
    /// The network does not use the elected leader policy.
    #[error("leaders are not elected in this network")]
    LeadersNotElected,
    /// The signer is not an authority.
    #[error("{key} is not the key of an authority")]
    NotAnAuthority {
        /// The signer.
        key: PublicKey,
    },
    /// Another preference came first, or this one was applied before.
    #[error("the wish to lead has term {actual}, the next one is {expected}: another came first")]
    PreferenceTerm {
        /// The given number.
        actual: u32,
        /// The expected number.
        expected: u32,
    },
    /// The requested number of views is out of range.
    #[error("a preference lasts between 1 and {MAX_PREFERRED_VIEWS} views, not {actual}")]
    PreferredViews {
        /// The given number.
        actual: u32,
    },
    /// The previous preference is too recent.
    #[error("the next leader may be preferred after a block of {not_before} or later; the last one is of {now}")]
    PreferredTooSoon {
        /// When the next preference is possible.
        not_before: Timestamp,
        /// Time of the block before.
        now: Timestamp,
    },
    /// The new epoch does not have the next number.
    #[error("the change leads to epoch {actual}, the next one is {expected}")]
    EpochNumber {
        /// The given number.
        actual: u32,
        /// The expected number.
        expected: u32,
    },
    /// The new chain does not have the next number.
    #[error("the change adds chain {actual}, the next one is {expected}")]
    ChainNumber {
        /// The given number.
        actual: PartitionId,
        /// The expected number.
        expected: PartitionId,
    },
    /// The new chain would not begin with the current authorities.
    #[error("a new chain must begin with the authorities of epoch {epoch}")]
    ChainAuthorities {
        /// The number of the current epoch.
        epoch: u32,
    },
    /// The next epoch breaks a rule.
    #[error("the epoch is not acceptable: {0}")]
    Epoch(EpochError),
    /// Fewer authorities than a quorum approve.
    #[error("{actual} authorities approve, but the quorum is {quorum}")]
    Approvals {
        /// Approvals of authorities.
        actual: usize,
        /// Approvals needed.
        quorum: u16,
    },
    /// The chain has reached the maximum number of epoch changes.
    #[error("the authorities of this chain have changed as often as they can")]
    TooManyChanges,
    /// Evidence of an epoch that has not begun.
    #[error("there is no epoch {epoch} yet")]
    UnknownEpoch {
        /// Its number.
        epoch: u32,
    },
    /// The ledger already has evidence against this authority in this epoch.
    #[error("the ledger already records that authority {authority} contradicted itself in epoch {epoch}")]
    AlreadyAccused {
        /// The accused.
        authority: AuthorityIndex,
        /// The epoch.
        epoch: u32,
    },
    /// The entry requires a sealed election.
    #[error("this election's ballots are open; it has no trustees and no seal")]
    NotSealed,
    /// The signer is not the trustee it acts for.
    #[error("{key} is not the key of the trustee it acts for")]
    NotATrustee {
        /// The signer.
        key: PublicKey,
    },
    /// The ceremony refuses a trustee's step.
    #[error("the key ceremony: {0}")]
    Ceremony(#[from] CeremonyRefusal),
    /// An election cannot be scheduled without its key.
    #[error("the key ceremony is not done: it is at its step `{phase}` and waits for trustees {missing:?}")]
    CeremonyUnfinished {
        /// The ceremony's phase.
        phase: CeremonyPhase,
        /// The trustees it waits for, from 1.
        missing: Vec<u16>,
    },
    /// The key that came out of the ceremony cannot seal these contests.
    #[error(transparent)]
    SealedElection(SealedElectionError),
    /// The roll is smaller than the minimum number of ballots for decryption.
    #[error("the roll has {roll} voters, but trustees need at least {min} ballots to decrypt")]
    RollBelowMinBallots {
        /// Number of voters on the roll.
        roll: u64,
        /// The minimum number of ballots.
        min: u64,
    },
    /// The total weight is too large for the sums to be decrypted.
    #[error("the voters' weights add up to {weight}; sums of sealed ballots can be decrypted up to a total weight of {most}")]
    SealedWeight {
        /// Sum of the weights.
        weight: u64,
        /// Largest sum.
        most: u64,
    },
    /// The sealed ballot is invalid.
    #[error("the sealed ballot: {0}")]
    Sealed(BallotRefusal),
    /// The voter has challenged this ballot, so it is void.
    #[error("this ballot was opened to test its seal; it is void")]
    Voided {
        /// The position of the challenge.
        position: Position,
    },
    /// A ciphertext is already on the ledger.
    #[error(
        "the ciphertext {alpha} stands on the ledger already: sealed ballots cannot be copied, nor cast after they were opened"
    )]
    CiphertextSeen {
        /// Its first point.
        alpha: Point,
    },
    /// The opening does not match the ballot.
    #[error("the test of the seal: {0}")]
    Opening(OpeningError),
    /// The voter has reached [`MAX_CHALLENGES`].
    #[error("this voter has already opened {MAX_CHALLENGES} ballots, which is the limit")]
    TooManyChallenges,
    /// The encrypted sums cannot take the ballot.
    #[error(transparent)]
    Sum(#[from] SumError),
    /// The partial decryption is invalid.
    #[error("the decryption: {0}")]
    Part(#[from] PartialRefusal),
    /// The sums cannot be decrypted.
    #[error("the decryption: {0}")]
    Decryption(#[from] DecryptionError),
    /// The sums are already decrypted.
    #[error("{threshold} trustees have already decrypted; no more parts are needed")]
    Decrypted {
        /// The decryption threshold.
        threshold: u16,
    },
    /// Too few trustees have decrypted.
    #[error("{valid} trustees have decrypted, but {needed} are needed before the count")]
    NotDecrypted {
        /// Valid parts.
        valid: usize,
        /// Parts needed.
        needed: u16,
    },
    /// No entry may follow an epoch change in the same block.
    #[error("the authorities change with this block; nothing can follow in it")]
    EpochEnds,
    /// A trustee's step in a mixed contest is refused.
    #[error(transparent)]
    Mix(#[from] MixRefusal),
    /// The roll is too large for secret rankings.
    #[error("the roll would have {size} voters, but an election with secret rankings has at most {MAX_MIXED_BALLOTS}")]
    MixRoll {
        /// The size that the roll would have.
        size: u64,
    },
    /// An election with secret rankings has a weighted voter.
    #[error("secret rankings need one vote per voter: a weight beside a ranking would show whose it is")]
    MixWeight,
    /// The entry does not fit the election's audiences.
    #[error(transparent)]
    Audience(#[from] AudienceRefusal),
    /// The entry does not fit the state of the paper ballots.
    #[error(transparent)]
    Paper(#[from] PaperRefusal),
    /// The entry does not fit a meeting, one of its votes, or the election's proxies.
    #[error(transparent)]
    Meeting(#[from] MeetingRefusal),
    /// The entry is valid, but must not go into a new block.
    #[error(transparent)]
    Breach(#[from] Breach),
    /// The correction does not fit the election's wording.
    #[error(transparent)]
    Correction(#[from] CorrectionRefusal),
    /// The entry does not fit who has been struck, or the tie for which the count waits.
    #[error(transparent)]
    Determination(#[from] DeterminationRefusal),
}

impl Refusal {
    /// Whether no later state of this chain can accept the entry. Otherwise it may just have arrived before its election, its
    /// certification or an earlier act became final.
    #[must_use]
    pub const fn is_permanent(&self) -> bool {
        match self {
            Self::UnknownElection { .. }
            | Self::TooEarly { .. }
            | Self::EmptyRoll
            | Self::RollFull { .. }
            | Self::RollOutweighed { .. }
            | Self::RollNotWeighed
            | Self::ClosedInThisBlock
            | Self::NotTheRegistrar { .. }
            | Self::NotCertified { .. }
            | Self::Context
            | Self::Ballot(_)
            | Self::PreferredTooSoon { .. }
            | Self::EpochEnds
            | Self::UnknownEpoch { .. }
            | Self::NotSealed
            | Self::NotATrustee { .. }
            | Self::SealedWeight { .. }
            | Self::MixRoll { .. }
            | Self::MixWeight
            | Self::CeremonyUnfinished { .. }
            | Self::RollBelowMinBallots { .. }
            | Self::NotDecrypted { .. } => false,
            // The message may have overtaken earlier ones, and may become valid when they arrive.
            Self::Ceremony(CeremonyRefusal::Phase { .. } | CeremonyRefusal::OtherCeremony | CeremonyRefusal::TooFew { .. }) => {
                false
            }
            Self::Mix(refusal) => refusal.is_permanent(),
            Self::Audience(refusal) => refusal.is_permanent(),
            Self::Paper(refusal) => refusal.is_permanent(),
            Self::Meeting(refusal) => refusal.is_permanent(),
            Self::Determination(refusal) => refusal.is_permanent(),
            // A closed election never reopens.
            Self::Phase { phase, .. } => matches!(phase, Phase::Closed | Phase::Tallied | Phase::Published | Phase::Cancelled),
            Self::ActSequence { actual, expected }
            | Self::PreferenceTerm { actual, expected }
            | Self::EpochNumber { actual, expected } => *actual < *expected,
            _ => true,
        }
    }

    /// A stable, machine-readable code.
    #[must_use]
    pub const fn code(&self) -> &'static str {
        match self {
            Self::UnknownElection { .. } => "unknown_election",
            Self::TooManyElections => "too_many_elections",
            Self::NotAnOfficer { .. } => "not_an_officer",
            Self::ActSequence { .. } => "act_sequence",
            Self::Phase { .. } => "wrong_phase",
            Self::TooEarly { .. } => "too_early",
            Self::ClosePassed { .. } => "close_passed",
            Self::CloseNotLater { .. } => "close_not_later",
            Self::Definition(_) | Self::DefinitionId => "invalid_definition",
            Self::EmptyRoll => "empty_roll",
            Self::RollBelowCertified { .. } => "roll_below_certified",
            Self::RollBelowWeight { .. } => "roll_below_weight",
            Self::RollOutweighed { .. } => "roll_outweighed",
            Self::RollNotWeighed => "roll_not_weighed",
            Self::RollFull { .. } => "roll_full",
            Self::RollFrozen => "roll_frozen",
            Self::Report { .. } => "wrong_report",
            Self::ClosedInThisBlock => "just_closed",
            Self::Reason(_) => "invalid_reason",
            Self::NotTheRegistrar { .. } => "not_the_registrar",
            Self::CertificationSize { .. } => "certification_size",
            Self::AlreadyCertified { .. } => "already_certified",
            Self::KeyInUse { .. } => "key_in_use",
            Self::Key { .. } => "invalid_key",
            Self::Weight { .. } => "invalid_weight",
            Self::ExtensionWeight { .. } => "extension_weight",
            Self::UnknownOption { .. } => "unknown_option",
            Self::Withdrawn { .. } => "option_withdrawn",
            Self::TooFewStand { .. } => "too_few_stand",
            Self::OtherPartition { .. } => "other_partition",
            Self::OtherChain => "wrong_chain",
            Self::NotCertified { .. } => "key_not_certified",
            Self::KeyReplaced { .. } => "key_replaced",
            Self::KeyStays { .. } => "key_stays",
            Self::Context => "wrong_context",
            Self::Ballot(BallotError::Contests { .. }) => "wrong_contests",
            Self::Ballot(BallotError::Selection { reason, .. }) => match reason {
                SelectionError::Blank => "blank_not_allowed",
                SelectionError::Form { .. } => "wrong_form",
                SelectionError::Sealed => "sealed_ballot",
                SelectionError::Order => "marks_out_of_order",
                SelectionError::RankedTwice { .. } => "ranked_twice",
                SelectionError::SkippedRank => "rank_skipped",
                SelectionError::EqualRanks => "ranks_shared",
                SelectionError::Score { .. } => "score_too_high",
                SelectionError::Withdrawn { .. } => "option_withdrawn",
                SelectionError::UnknownOption { .. } => "unknown_option",
                SelectionError::Bound { .. } | SelectionError::OffTheList { .. } | SelectionError::Overvote { .. } => "overvote",
                SelectionError::Undervote { .. } => "undervote",
            },
            Self::AlreadyVoted { .. } => "already_voted",
            Self::Duplicate { .. } => "duplicate_ballot",
            Self::BallotSequence { .. } | Self::ZeroSequence => "stale_sequence",
            Self::Tally(_) => "tally_overflow",
            Self::LeadersNotElected => "leaders_not_elected",
            Self::NotAnAuthority { .. } => "not_an_authority",
            Self::PreferenceTerm { .. } => "preference_term",
            Self::PreferredViews { .. } => "preferred_views",
            Self::PreferredTooSoon { .. } => "preferred_too_soon",
            Self::EpochNumber { .. } => "epoch_number",
            Self::ChainNumber { .. } => "chain_number",
            Self::ChainAuthorities { .. } => "chain_authorities",
            Self::Epoch(_) => "invalid_epoch",
            Self::Approvals { .. } => "too_few_approvals",
            Self::TooManyChanges => "too_many_changes",
            Self::EpochEnds => "epoch_ends",
            Self::UnknownEpoch { .. } => "unknown_epoch",
            Self::AlreadyAccused { .. } => "already_accused",
            Self::NotSealed => "not_sealed",
            Self::NotATrustee { .. } => "not_a_trustee",
            Self::Ceremony(refusal) => refusal.code(),
            Self::CeremonyUnfinished { .. } => "ceremony_unfinished",
            Self::SealedElection(_) => "invalid_definition",
            Self::RollBelowMinBallots { .. } => "roll_below_min_ballots",
            Self::SealedWeight { .. } => "sealed_weight",
            Self::Sealed(refusal) => refusal.code(),
            Self::Voided { .. } => "ballot_voided",
            Self::CiphertextSeen { .. } => "ciphertext_seen",
            Self::Opening(error) => error.code(),
            Self::TooManyChallenges => "too_many_challenges",
            Self::Sum(_) => "tally_overflow",
            Self::Part(refusal) => refusal.code(),
            Self::Decryption(DecryptionError::GroupSize { .. }) => "too_few_ballots",
            Self::Decryption(_) => "decryption_failed",
            Self::Decrypted { .. } => "already_decrypted",
            Self::NotDecrypted { .. } => "not_decrypted",
            Self::Mix(refusal) => refusal.code(),
            Self::MixRoll { .. } => "mix_roll",
            Self::MixWeight => "mix_weight",
            Self::Audience(refusal) => refusal.code(),
            Self::Paper(refusal) => refusal.code(),
            Self::Meeting(refusal) => refusal.code(),
            Self::Breach(breach) => breach.code(),
            Self::Correction(refusal) => refusal.code(),
            Self::Determination(refusal) => refusal.code(),
        }
    }
}

//! The deliberate defects that mutation tests introduce, to prove that the simulator and the model checker detect them.
//!
//! `mutants.rs` implements the defects of the engine, and the simulator those of its host. Only a build with the feature
//! `mutations` can enable one.

/// A deliberate defect in the engine or its host.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Mutation {
    /// The disk reports writes as durable that a crash then loses.
    FsyncDropped,
    /// An authority may vote Skip after Finalize in the same view.
    SkipAfterFinalize,
    /// A block may pass over views that have no Skip certificate.
    GapsIgnored,
    /// The quorum is three of five, and one authority runs as twins.
    QuorumTooSmall,
    /// The host ignores the entries of unfinalized ancestors when it builds and validates blocks.
    AncestorsForgotten,
    /// An authority may vote Finalize after Skip in the same view.
    FinalizeAfterSkip,
    /// The engine's quorum is one less than the epoch's.
    QuorumOffByOne,
    /// A certificate may count the same authority twice.
    VotesCountedTwice,
    /// The signatures of votes are not verified.
    SignatureUnchecked,
    /// Certificates are not verified.
    CertificateUnchecked,
    /// Certificates of the previous epoch are accepted.
    EpochIgnored,
    /// A block's parent need not be notarized.
    ParentUnchecked,
    /// Any authority may propose.
    LeaderUnchecked,
    /// Invalid blocks get votes.
    InvalidNotarized,
    /// The time of a block is ignored.
    TimeUnchecked,
    /// Catch-up does not verify certificates.
    CatchUpUnverified,
    /// The view's timers are never restarted.
    TimerNeverRearmed,
    /// Nothing is resent at a standstill.
    StandstillSilent,
    /// Recovery forgets own Notarize votes.
    ReplayForgetsNotarize,
    /// Recovery forgets own Skip votes.
    ReplayForgetsSkip,
    /// Recovery forgets own Finalize votes and all certificates. Either of the two alone would prevent a later Skip.
    ReplayForgetsFinalize,
    /// Finalize votes are not journalled.
    FinalizeUnwritten,
    /// Blocks are not journalled with the votes for them.
    PayloadUnwritten,
    /// The journal is pruned one view too far.
    PrunedTooFar,
    /// Every Skip vote is reported as evidence against its author.
    InnocentAccused,
    /// Votes are stored for views any distance ahead.
    VotesUnbounded,
    /// An authority that has lost its journal votes at once.
    LearnerVotesAtOnce,
    /// An epoch continues after its last block.
    EpochGoesOn,
    /// The tail above an epoch's last block is committed too.
    TailFinal,
    /// Recovery replays the records of other epochs.
    ReplayMixesEpochs,
    /// A leader preference still applies in the next epoch.
    PreferenceOutlivesEpoch,
    /// Peers that announce a greater height are not asked for blocks.
    FurtherUnasked,
    /// Acts that are not yet due count as work for the leader.
    EarlyActsWait,
    /// A block's entries are not compared with its header.
    EntriesUnchecked,
}

impl Mutation {
    /// All mutations, in order of declaration.
    pub const ALL: [Self; 34] = [
        Self::FsyncDropped,
        Self::SkipAfterFinalize,
        Self::GapsIgnored,
        Self::QuorumTooSmall,
        Self::AncestorsForgotten,
        Self::FinalizeAfterSkip,
        Self::QuorumOffByOne,
        Self::VotesCountedTwice,
        Self::SignatureUnchecked,
        Self::CertificateUnchecked,
        Self::EpochIgnored,
        Self::ParentUnchecked,
        Self::LeaderUnchecked,
        Self::InvalidNotarized,
        Self::TimeUnchecked,
        Self::CatchUpUnverified,
        Self::TimerNeverRearmed,
        Self::StandstillSilent,
        Self::ReplayForgetsNotarize,
        Self::ReplayForgetsSkip,
        Self::ReplayForgetsFinalize,
        Self::FinalizeUnwritten,
        Self::PayloadUnwritten,
        Self::PrunedTooFar,
        Self::InnocentAccused,
        Self::VotesUnbounded,
        Self::LearnerVotesAtOnce,
        Self::EpochGoesOn,
        Self::TailFinal,
        Self::ReplayMixesEpochs,
        Self::PreferenceOutlivesEpoch,
        Self::FurtherUnasked,
        Self::EarlyActsWait,
        Self::EntriesUnchecked,
    ];
}

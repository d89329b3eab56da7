//! The faulty rules that each [`Mutation`] substitutes for those of the protocol.

use std::sync::Arc;

use voting_core::block::{Block, BlockHeader, FinalizedBlock, Parent};
use voting_core::certificate::{Certificate, Statement, Vote};
use voting_core::epoch::Epoch;
use voting_core::ids::{AuthorityIndex, Height, View};
use voting_core::preference::Preference;
use voting_core::seams::LedgerHead;

use crate::config::EngineConfig;
use crate::engine::rules::{Protocol, Rules, TimerAction};
use crate::evidence::Evidence;
use crate::journal::Record;
use crate::mutation::Mutation;
use crate::view::{OwnVotes, Validity, Views};
use crate::vote_keeper::VoteKeeper;

/// Evaluates to the protocol with the given rules replaced.
macro_rules! replace {
    ($($rules:tt)+) => {{
        #[derive(Debug)]
        struct Mutant;
        impl Rules for Mutant { $($rules)+ }
        &Mutant
    }};
}

/// Returns the engine's configuration under `mutation`.
pub(crate) fn config(mutation: Mutation, mut config: EngineConfig) -> EngineConfig {
    if mutation == Mutation::QuorumOffByOne {
        Arc::make_mut(&mut config.epoch).quorum -= 1;
    }
    config
}

/// Returns the engine's rules under `mutation`.
pub(crate) fn rules(mutation: Mutation) -> &'static dyn Rules {
    match mutation {
        // These defects are in the configuration or in the simulated host.
        Mutation::QuorumOffByOne
        | Mutation::QuorumTooSmall
        | Mutation::FsyncDropped
        | Mutation::AncestorsForgotten
        | Mutation::EarlyActsWait => &Protocol,

        Mutation::SignatureUnchecked => replace! {
            fn vote_is_authentic(&self, _: &EngineConfig, _: &Vote) -> bool { true }
        },
        Mutation::VotesUnbounded => replace! {
            fn vote_is_in_window(&self, statement: Statement, current: View) -> bool {
                statement.view() > current || Protocol.vote_is_in_window(statement, current)
            }
        },
        Mutation::CertificateUnchecked => replace! {
            fn certificate_is_valid(&self, _: &EngineConfig, _: &Certificate) -> bool { true }
        },
        Mutation::VotesCountedTwice => replace! {
            fn certificate_is_valid(&self, config: &EngineConfig, certificate: &Certificate) -> bool {
                certificate.signatures.len() >= usize::from(config.epoch.quorum)
                    && certificate.votes().all(|vote| self.vote_is_authentic(config, &vote))
            }
        },
        Mutation::EpochIgnored => replace! {
            fn certificate_is_valid(&self, config: &EngineConfig, certificate: &Certificate) -> bool {
                let previous = Epoch { number: config.epoch.number.saturating_sub(1), ..config.epoch.as_ref().clone() };
                Protocol.certificate_is_valid(config, certificate) || certificate.verify(config.chain, &previous).is_ok()
            }
        },
        Mutation::EntriesUnchecked => replace! {
            fn entries_match_header(&self, _: &Block) -> bool { true }
        },
        Mutation::InnocentAccused => replace! {
            fn evidence(&self, earlier: &VoteKeeper, vote: &Vote) -> Option<Evidence> {
                match vote.statement {
                    // Decoding bypasses the check in `Evidence::new`.
                    Statement::Skip { .. } => borsh::from_slice(&borsh::to_vec(&(vote, vote)).ok()?).ok(),
                    _ => Protocol.evidence(earlier, vote),
                }
            }
        },

        Mutation::LeaderUnchecked => replace! {
            fn proposer_is_leader(&self, _: AuthorityIndex, _: AuthorityIndex) -> bool { true }
        },
        Mutation::PreferenceOutlivesEpoch => replace! {
            fn preference_applies(&self, _: &Preference, _: Height) -> bool { true }
        },
        Mutation::ParentUnchecked => replace! {
            fn extends_certified_block(&self, _: LedgerHead, _: &Views, _: &BlockHeader, _: Option<Height>) -> bool { true }
            fn parent_is_notarized(&self, _: LedgerHead, _: &Views, _: Parent) -> bool { true }
        },
        Mutation::GapsIgnored => replace! {
            fn gap_is_skipped(&self, _: &Views, parent: View, view: View) -> bool { parent < view }
        },
        Mutation::InvalidNotarized => replace! {
            fn block_validity(&self, _: bool, timely: bool) -> Validity { Validity::Valid { timely } }
        },
        Mutation::TimeUnchecked => replace! {
            fn block_validity(&self, valid: bool, _: bool) -> Validity { Protocol.block_validity(valid, true) }
        },

        Mutation::FinalizeAfterSkip => replace! {
            fn may_finalize(&self, own: OwnVotes, validity: Validity, leader_is_accused: bool) -> bool {
                Protocol.may_finalize(OwnVotes { skip: None, ..own }, validity, leader_is_accused)
            }
        },
        // An authority has left a view by the time it votes Finalize, so this defect must also send the Skip late.
        Mutation::SkipAfterFinalize => replace! {
            fn may_skip(&self, own: OwnVotes) -> bool { own.skip.is_none() }
            fn view_to_skip(&self, views: &Views, current: View) -> View {
                match views.range(..current).next_back() {
                    Some((view, state)) if state.own.finalize.is_some() && state.own.skip.is_none() => *view,
                    _ => current,
                }
            }
        },

        Mutation::TailFinal => replace! {
            fn blocks_to_commit(&self, chain: Vec<FinalizedBlock>) -> Vec<FinalizedBlock> { chain }
        },
        Mutation::EpochGoesOn => replace! {
            fn ends_epoch(&self, _: &BlockHeader) -> bool { false }
        },

        Mutation::FinalizeUnwritten => replace! {
            fn records_before_vote(&self, vote: Vote, unwritten_block: Option<&Block>) -> Vec<Record> {
                let mut records = Protocol.records_before_vote(vote, unwritten_block);
                records.retain(|record| !matches!(record, Record::Vote(Vote { statement: Statement::Finalize { .. }, .. })));
                records
            }
        },
        Mutation::PayloadUnwritten => replace! {
            fn records_before_vote(&self, vote: Vote, _: Option<&Block>) -> Vec<Record> { vec![Record::Vote(vote)] }
        },
        Mutation::PrunedTooFar => replace! {
            fn prune_below(&self, head: LedgerHead) -> View { Protocol.prune_below(head).next() }
        },
        Mutation::ReplayMixesEpochs => replace! {
            fn record_to_replay(&self, record: Record, _: u32, _: u32) -> Option<Record> { Some(record) }
        },
        Mutation::ReplayForgetsNotarize => replace! {
            fn restored_votes(&self, own: OwnVotes, vote: Vote) -> OwnVotes { OwnVotes { notarize: None, ..own.with(vote) } }
        },
        Mutation::ReplayForgetsSkip => replace! {
            fn restored_votes(&self, own: OwnVotes, vote: Vote) -> OwnVotes { OwnVotes { skip: None, ..own.with(vote) } }
        },
        Mutation::ReplayForgetsFinalize => replace! {
            fn restored_votes(&self, own: OwnVotes, vote: Vote) -> OwnVotes { OwnVotes { finalize: None, ..own.with(vote) } }
            fn record_to_replay(&self, record: Record, written_in: u32, epoch: u32) -> Option<Record> {
                Protocol.record_to_replay(record, written_in, epoch).filter(|record| !matches!(record, Record::Certificate(_)))
            }
        },
        Mutation::LearnerVotesAtOnce => replace! {
            fn journal_is_complete(&self, _: Option<&Record>, _: u32) -> bool { true }
        },

        Mutation::TimerNeverRearmed => replace! {
            fn timer_action(&self, running: bool, needed: bool) -> Option<TimerAction> {
                Protocol.timer_action(running, needed).filter(|action| *action == TimerAction::Start)
            }
        },
        Mutation::StandstillSilent => replace! {
            fn is_standstill(&self, _: LedgerHead, _: Option<Height>) -> bool { false }
        },
        Mutation::FurtherUnasked => replace! {
            fn peer_is_ahead(&self, _: LedgerHead, _: Height) -> bool { false }
        },
        Mutation::CatchUpUnverified => replace! {
            fn proves_finality(&self, _: &EngineConfig, finalized: &FinalizedBlock) -> bool { finalized.proof().is_some() }
        },
    }
}

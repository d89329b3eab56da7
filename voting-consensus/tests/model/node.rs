//! One honest authority: the real engine, its disk, and the votes that it has sent.

use std::collections::BTreeSet;
use std::time::Duration;

use voting_consensus::testing::EngineSnapshot;
use voting_consensus::{Engine, Evidence, Input, Message, Output};
use voting_core::block::{FinalizedBlock, Parent};
use voting_core::certificate::Statement;
use voting_core::ids::{AuthorityIndex, BlockHash, View};
use voting_core::seams::JournalRecord;

use super::compact::{BlockName, CompactStatement};

/// The violations that concern a single authority.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Faults {
    /// It accused an authority with votes that do not contradict each other.
    pub(crate) accuses: bool,
    /// It saw a certified block that conflicts with the final chain.
    pub(crate) conflict: bool,
    /// It sent a vote that a restart would forget.
    pub(crate) forgets: bool,
    /// It stores a quorum of votes for one statement, but formed no certificate.
    pub(crate) overlooks: bool,
}

/// The identity of a local state. Equal values have equal futures, and pasts that no property can distinguish.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Local {
    pub(crate) snapshot: EngineSnapshot,
    /// The state after a crash and recovery.
    pub(crate) recovered: EngineSnapshot,
    pub(crate) wanted: Option<(View, BlockHash)>,
    pub(crate) said: BTreeSet<Statement>,
    /// The proposed blocks, each with whether a Finalize certificate justified its parent.
    pub(crate) proposed: BTreeSet<(BlockHash, bool)>,
    pub(crate) commits: Vec<BlockHash>,
    pub(crate) faults: Faults,
    /// The number of starts, tracked where a restart can change the blocks that it builds.
    pub(crate) starts: u8,
}

/// The engine and its host's mutable state.
#[derive(Debug, Clone)]
pub(crate) struct Machine {
    pub(crate) me: AuthorityIndex,
    pub(crate) engine: Engine,
    pub(crate) journal: Vec<JournalRecord>,
    pub(crate) blocks: Vec<FinalizedBlock>,
    pub(crate) wanted: Option<(View, Parent)>,
    pub(crate) said: BTreeSet<Statement>,
    pub(crate) proposals: Vec<Message>,
    pub(crate) accuses: bool,
    pub(crate) conflict: bool,
    pub(crate) starts: u8,
}

/// A local state, with the facts that transitions and properties need.
#[derive(Debug)]
pub(crate) struct Node {
    pub(crate) number: u32,
    pub(crate) machine: Machine,
    pub(crate) local: Local,
    /// The fingerprints of the state and of its mirror image.
    pub(crate) fingerprints: (u64, u64),
    /// The fingerprint of its votes and commits.
    pub(crate) outcome: u64,
    /// The statements that it signed, in ascending order.
    pub(crate) said: Vec<CompactStatement>,
    /// Numbers of the proposals sent, with their blocks.
    pub(crate) proposals: Vec<(u16, BlockName)>,
    /// Numbers of the final blocks, in order.
    pub(crate) commits: Vec<BlockName>,
    /// Blocks that it knows to be certified, but has not received.
    pub(crate) missing: Vec<BlockName>,
    pub(crate) view: u64,
    /// Whether its earlier votes allow it to skip the current view.
    pub(crate) may_skip: bool,
}

impl Machine {
    /// Passes one input to the engine and acts as its host. Returns whether anything was sent or written.
    pub(crate) fn give(&mut self, input: Input) -> bool {
        let mut visible = false;
        // The host immediately accepts every block as valid.
        let mut inputs = vec![input];
        while let Some(input) = inputs.pop() {
            for output in self.engine.handle(Duration::ZERO, input) {
                visible |= !matches!(output, Output::Send { .. } | Output::SetTimer { .. } | Output::CancelTimer { .. });
                match output {
                    Output::Persist(record) => self.journal.push(record),
                    Output::Prune { below } => self.journal.retain(|record| record.view >= below),
                    Output::Broadcast(Message::Vote(vote)) | Output::Send { message: Message::Vote(vote), .. }
                        if vote.authority == self.me =>
                    {
                        self.said.insert(vote.statement);
                    }
                    Output::Broadcast(Message::Proposal(proposal)) => {
                        self.said.insert(proposal.vote.statement);
                        self.proposals.push(Message::Proposal(proposal));
                    }
                    Output::Build { view, parent, .. } => self.wanted = Some((view, parent)),
                    Output::Validate { block } => {
                        inputs.push(Input::Validated { block: block.hash(), valid: true, timely: true });
                    }
                    Output::Commit(finalized) => self.blocks.push(finalized),
                    Output::Evidence(evidence) => {
                        let (first, second) = evidence.votes();
                        self.accuses |= Evidence::new(*first, *second).is_none();
                    }
                    Output::Conflict(_) => self.conflict = true,
                    _ => {}
                }
            }
        }
        visible
    }

    pub(crate) fn hear(&mut self, from: AuthorityIndex, message: Message) -> bool {
        self.give(Input::Message { from, message })
    }
}

//! Byzantine behaviours. A liar runs the real engine; its actor filters the engine's messages and adds its own.

mod forger;
mod invalid_blocks;
mod late_leader;
mod lying_server;
mod replayer;
mod selective;
mod silent;
mod time_liar;
mod twins;
mod withholder;

use std::fmt::Debug;
use std::sync::Arc;

use voting_core::block::Block;
use voting_core::certificate::{Certificate, Statement, Vote};
use voting_core::crypto::SigningKey;
use voting_core::epoch::Epoch;
use voting_core::ids::{AuthorityIndex, BlockHash, ChainId, View};

use super::epochs::{FIRST_EPOCH, SimEpoch};
use super::node::Node;
use super::rng::Rng;
use crate::{Message, Proposal};

/// How an authority lies.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Actor {
    /// Two nodes with one key, each unaware of the other.
    Twins,
    /// Sends nothing for periods of time.
    Silent,
    /// Sends only to some peers.
    Selective,
    /// Sends its blocks to few peers, ignores requests for them, and delays its Finalize votes.
    Withholder,
    /// Replays messages from this epoch and the previous one.
    Replayer,
    /// Proposes blocks that are invalid, out of turn, or on an unjustified parent.
    InvalidBlocks,
    /// Proposes just as the timeout expires.
    LateLeader,
    /// Sends false catch-up blocks.
    LyingServer,
    /// Proposes blocks with times in the past or the future.
    TimeLiar,
    /// Forges votes and certificates, and votes in views far ahead.
    Forger,
}

impl Actor {
    /// All actors.
    pub const ALL: [Self; 10] = [
        Self::Twins,
        Self::Silent,
        Self::Selective,
        Self::Withholder,
        Self::Replayer,
        Self::InvalidBlocks,
        Self::LateLeader,
        Self::LyingServer,
        Self::TimeLiar,
        Self::Forger,
    ];

    /// Returns the name used on the command line and in traces.
    #[must_use]
    pub const fn word(self) -> &'static str {
        match self {
            Self::Twins => "twins",
            Self::Silent => "silent",
            Self::Selective => "selective",
            Self::Withholder => "withholder",
            Self::Replayer => "replayer",
            Self::InvalidBlocks => "invalid-blocks",
            Self::LateLeader => "late-leader",
            Self::LyingServer => "lying-server",
            Self::TimeLiar => "time-liar",
            Self::Forger => "forger",
        }
    }

    /// Returns the label of its lies in [`super::Report::faults`].
    pub(super) const fn fault_label(self) -> &'static str {
        match self {
            Self::Twins => "selective sending by a twin",
            Self::Silent => "silence",
            Self::Selective => "message to some only",
            Self::Withholder => "message withheld",
            Self::Replayer => "old message replayed",
            Self::InvalidBlocks => "bad block proposed",
            Self::LateLeader => "proposal kept back",
            Self::LyingServer => "lying answer to who catches up",
            Self::TimeLiar => "proposal of a wrong time",
            Self::Forger => "forged votes",
        }
    }

    /// Whether the trace shows each of its lies. The other actors lie too often for that.
    pub(super) const fn is_traced(self) -> bool {
        !matches!(self, Self::Twins | Self::Silent | Self::Selective | Self::Withholder)
    }

    /// Whether it may sign contradictory votes, so that evidence against it is justified.
    pub(super) const fn contradicts_itself(self) -> bool {
        matches!(self, Self::Twins | Self::InvalidBlocks | Self::TimeLiar | Self::Forger)
    }

    /// Whether the script should schedule calls of [`Behaviour::on_tick`].
    pub(super) const fn needs_ticks(self) -> bool {
        !matches!(self, Self::Twins | Self::LateLeader | Self::TimeLiar)
    }

    pub(super) fn behaviour(self) -> Box<dyn Behaviour> {
        match self {
            Self::Twins => Box::new(twins::Twins),
            Self::Silent => Box::<silent::Silent>::default(),
            Self::Selective => Box::<selective::Selective>::default(),
            Self::Withholder => Box::new(withholder::Withholder),
            Self::Replayer => Box::<replayer::Replayer>::default(),
            Self::InvalidBlocks => Box::new(invalid_blocks::InvalidBlocks),
            Self::LateLeader => Box::new(late_leader::LateLeader),
            Self::LyingServer => Box::new(lying_server::LyingServer),
            Self::TimeLiar => Box::new(time_liar::TimeLiar),
            Self::Forger => Box::new(forger::Forger),
        }
    }
}

/// The recipients of a message.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Recipients {
    All,
    One(AuthorityIndex),
    /// The nodes in this mask.
    Nodes(u64),
}

/// A message that an actor sends, with an extra delay.
#[derive(Debug)]
pub(super) struct Outgoing {
    pub(super) to: Recipients,
    pub(super) message: Message,
    pub(super) after_ms: u64,
}

impl Outgoing {
    const fn to_all(message: Message) -> Self {
        Self { to: Recipients::All, message, after_ms: 0 }
    }
}

/// The hooks through which an actor lies.
pub(super) trait Behaviour: Debug {
    /// Returns replacements for a message of the engine, or `None` to send it unchanged.
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: Recipients, message: &Message) -> Option<Vec<Outgoing>> {
        let _ = (context, to, message);
        None
    }

    /// Observes an incoming message.
    fn on_receive(&mut self, message: &Arc<Message>) {
        let _ = message;
    }

    /// Returns messages to send unprompted, at moments that the script chooses.
    fn on_tick(&mut self, context: &mut ActorContext<'_>) -> Vec<Outgoing> {
        let _ = context;
        Vec::new()
    }
}

/// The state that an actor can see.
pub(super) struct ActorContext<'a> {
    pub(super) now_ms: u64,
    pub(super) rng: Rng,
    /// The index of its node.
    pub(super) number: usize,
    pub(super) nodes: usize,
    pub(super) here: &'a Node,
    pub(super) chain: ChainId,
    /// The epoch that it is in.
    pub(super) sim_epoch: &'a SimEpoch,
}

impl ActorContext<'_> {
    const fn me(&self) -> AuthorityIndex {
        self.here.seat
    }

    fn view(&self) -> View {
        self.here.engine.as_ref().map_or(View(1), crate::Engine::view)
    }

    /// Picks each node with the given probability.
    fn some(&mut self, per_mille: u64) -> Recipients {
        Recipients::Nodes((0..self.nodes).fold(0, |mask, node| mask | u64::from(self.rng.chance(per_mille)) << node))
    }

    fn someone(&mut self) -> AuthorityIndex {
        AuthorityIndex(self.rng.below(self.epoch().len() as u64) as u16)
    }

    fn epoch(&self) -> &Epoch {
        &self.sim_epoch.epoch
    }

    fn sign(&self, statement: Statement) -> Vote {
        Vote::sign(self.chain, self.epoch().number, statement, self.me(), &self.here.key)
    }

    /// A proposal of this block, with nothing that justifies it.
    fn proposal(&self, block: Block) -> Message {
        let vote = self.sign(Statement::Notarize { view: block.header.view, block: block.hash() });
        Message::Proposal(Box::new(Proposal { block, vote, parent: None, skips: Vec::new(), parent_header: None }))
    }

    /// The same proposal with another block.
    fn with_block(&self, proposal: &Proposal, block: Block) -> Message {
        let vote = self.sign(Statement::Notarize { view: block.header.view, block: block.hash() });
        Message::Proposal(Box::new(Proposal { block, vote, ..proposal.clone() }))
    }

    /// Returns a certificate that the same authorities signed for an earlier epoch or another chain.
    fn foreign_certificate(&mut self, statement: Statement) -> Certificate {
        let (chain, epoch) = if self.rng.chance(700) { (self.chain, FIRST_EPOCH - 1) } else { (ChainId([8; 32]), 1) };
        let vote = |(i, key): (usize, &SigningKey)| Vote::sign(chain, epoch, statement, AuthorityIndex(i as u16), key);
        let votes = self.sim_epoch.keys.iter().enumerate().map(vote).take(usize::from(self.epoch().quorum));
        Certificate { statement, signatures: votes.map(|vote| (vote.authority, vote.signature)).collect() }
    }

    /// A statement about a view near the current one.
    fn statement(&mut self) -> Statement {
        let view = View(self.view().0 + self.rng.below(2));
        let known: Vec<BlockHash> = self.here.states().map(|state| state.hash).collect();
        let block = if self.rng.chance(500) { self.rng.pick(&known) } else { made_up(&mut self.rng) };
        match self.rng.below(3) {
            0 => Statement::Notarize { view, block },
            1 => Statement::Skip { view },
            _ => Statement::Finalize { view, block },
        }
    }
}

/// Returns a random hash that belongs to no block.
fn made_up(rng: &mut Rng) -> BlockHash {
    let mut bytes = [0; 32];
    bytes[..8].copy_from_slice(&rng.next().to_le_bytes());
    BlockHash(bytes)
}

/// An entry that nobody submitted.
fn made_up_entry(rng: &mut Rng) -> u64 {
    rng.next() >> 3
}

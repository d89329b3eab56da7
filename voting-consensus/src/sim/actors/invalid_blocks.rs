//! Proposes blocks that are invalid, out of turn, or on an unjustified parent.

use voting_core::block::Block;
use voting_core::ids::{BlockHash, ChainId, Digest, View};

use super::{ActorContext, Behaviour, Outgoing, Recipients, made_up_entry};
use crate::leader::leader;
use crate::sim::app::AppState;
use crate::{Message, Proposal};

#[derive(Debug)]
pub(super) struct InvalidBlocks;

impl Behaviour for InvalidBlocks {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: Recipients, message: &Message) -> Option<Vec<Outgoing>> {
        let Message::Proposal(proposal) = message else { return None };
        let message = match context.rng.below(10) {
            0..3 => return None,
            // Only a few nodes get this block, so it is never notarized. The liar can build on it later.
            3..5 => {
                let few = context.some(300);
                return Some(vec![Outgoing { to: few, message: message.clone(), after_ms: 0 }]);
            }
            5..8 => {
                let header = &proposal.block.header;
                unjustified(context, header.view, header.parent.hash, false)?
            }
            _ => corrupted(context, proposal),
        };
        Some(vec![Outgoing { to, message, after_ms: 0 }])
    }

    fn on_tick(&mut self, context: &mut ActorContext<'_>) -> Vec<Outgoing> {
        let view = View(context.view().0 + u64::from(context.rng.chance(300)));
        let usurps = context.rng.chance(200);
        unjustified(context, view, BlockHash([0xff; 32]), usurps).map(Outgoing::to_all).into_iter().collect()
    }
}

/// Proposes a valid block on any parent except `other_than`. Unless it `usurps`, the liar picks a parent that makes it the
/// leader.
fn unjustified(context: &mut ActorContext<'_>, view: View, other_than: BlockHash, usurps: bool) -> Option<Message> {
    let leads = |state: &AppState| leader(context.epoch(), view, state.height.next(), state.preference.as_ref()) == context.me();
    let fits = |state: &&AppState| state.view < view && state.hash != other_than && (usurps || leads(state));
    let parents: Vec<&AppState> = context.here.states().filter(fits).collect();
    if parents.is_empty() {
        return None;
    }
    let parent = context.rng.pick(&parents);
    let entry = made_up_entry(&mut context.rng);
    let block = parent.build(context.chain, view, context.here.clock(context.now_ms), &[entry]);
    Some(context.proposal(block))
}

/// Returns the proposal with one defect in its block.
fn corrupted(context: &mut ActorContext<'_>, proposal: &Proposal) -> Message {
    let mut block = proposal.block.clone();
    let header = &mut block.header;
    match context.rng.below(7) {
        0 => header.state_root = Digest([9; 32]),
        1 => header.height = header.height.next(),
        2 => header.payload_root = Digest([9; 32]),
        3 => header.timestamp = voting_core::time::Timestamp::default(),
        4 => header.epoch -= 1,
        5 => header.chain = ChainId([8; 32]),
        _ => block = doubled(context, &block).unwrap_or(block),
    }
    context.with_block(proposal, block)
}

/// Returns a block with a duplicate entry and correct roots.
fn doubled(context: &mut ActorContext<'_>, block: &Block) -> Option<Block> {
    let state = context.here.state(&block.header.parent.hash)?;
    let before = state.included.iter().next_back().copied();
    let twice = made_up_entry(&mut context.rng);
    let entries = before.map_or_else(|| vec![twice, twice], |entry| vec![entry]);
    Some(state.build(context.chain, block.header.view, block.header.timestamp, &entries))
}

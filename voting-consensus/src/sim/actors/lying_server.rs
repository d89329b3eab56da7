//! Sends false catch-up blocks, requested or not.

use voting_core::block::{Block, BlockHeader, EntryBytes, FinalizedBlock};
use voting_core::certificate::{Certificate, Statement};
use voting_core::ids::{AuthorityIndex, Height};

use super::{ActorContext, Behaviour, Outgoing, Recipients, made_up_entry};
use crate::Message;

#[derive(Debug)]
pub(super) struct LyingServer;

impl Behaviour for LyingServer {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: Recipients, message: &Message) -> Option<Vec<Outgoing>> {
        let message = match message {
            Message::Blocks(blocks) => {
                let mut blocks = blocks.clone();
                let at = context.rng.below(blocks.len().max(1) as u64) as usize;
                if let Some(finalized) = blocks.get_mut(at) {
                    falsify(context, &mut finalized.block, |header| header.state_root.0[0] ^= 1);
                }
                Message::Blocks(blocks)
            }
            Message::Block(block) => {
                let mut block = block.clone();
                falsify(context, &mut block, |header| header.view = header.view.next());
                Message::Block(block)
            }
            _ => return None,
        };
        Some(vec![Outgoing { to, message, after_ms: 0 }])
    }

    fn on_tick(&mut self, context: &mut ActorContext<'_>) -> Vec<Outgoing> {
        let message = match context.rng.below(4) {
            0 => Message::Hello { height: Height(context.rng.below(1_000)) },
            _ => Message::Blocks(vec![invented(context)]),
        };
        vec![Outgoing::to_all(message)]
    }
}

/// Either changes the block's header, or leaves the header genuine and changes the entries.
fn falsify(context: &mut ActorContext<'_>, block: &mut Block, change_header: impl FnOnce(&mut BlockHeader)) {
    if context.rng.chance(500) {
        change_header(&mut block.header);
    } else if block.entries.pop().is_none() {
        block.entries.push(EntryBytes::new(vec![0]));
    }
}

/// A block on top of the final chain, with a certificate that only this liar signed.
fn invented(context: &mut ActorContext<'_>) -> FinalizedBlock {
    let entry = made_up_entry(&mut context.rng);
    let head = &context.here.finalized;
    let time = context.here.clock(context.now_ms);
    let block = head.build(context.chain, head.view.next(), time, &[entry]);
    let statement = Statement::Finalize { view: block.header.view, block: block.hash() };
    let signature = context.sign(statement).signature;
    let signatures = (0..context.epoch().quorum).map(|authority| (AuthorityIndex(authority), signature)).collect();
    FinalizedBlock { block, certificate: Some(Certificate { statement, signatures }), tail: Vec::new() }
}

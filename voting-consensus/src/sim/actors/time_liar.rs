//! Proposes blocks with times in the past or the future.

use std::time::Duration;

use super::{ActorContext, Behaviour, Outgoing, Recipients};
use crate::Message;

#[derive(Debug)]
pub(super) struct TimeLiar;

impl Behaviour for TimeLiar {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: Recipients, message: &Message) -> Option<Vec<Outgoing>> {
        let Message::Proposal(proposal) = message else { return None };
        let mut block = proposal.block.clone();
        if context.rng.chance(200) {
            return None;
        }
        let by = Duration::from_millis(context.rng.pick(&[300, 2_000, 60_000, 3_600_000]));
        let time = &mut block.header.timestamp;
        *time = if context.rng.chance(800) { time.saturating_add(by) } else { time.saturating_sub(by) };
        Some(vec![Outgoing { to, message: context.with_block(proposal, block), after_ms: 0 }])
    }
}

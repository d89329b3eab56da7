//! Two nodes with one key. Each sends to its own subset of the peers, and occasionally to all.

use super::{ActorContext, Behaviour, Outgoing, Recipients};
use crate::Message;

#[derive(Debug)]
pub(super) struct Twins;

impl Behaviour for Twins {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: Recipients, message: &Message) -> Option<Vec<Outgoing>> {
        if to != Recipients::All || context.rng.chance(150) {
            return None;
        }
        let mine = |node: usize| node % 2 == context.number % 2 || context.rng.chance(200);
        let side = (0..context.nodes).map(mine).enumerate().fold(0, |mask, (node, mine)| mask | u64::from(mine) << node);
        Some(vec![Outgoing { to: Recipients::Nodes(side), message: message.clone(), after_ms: 0 }])
    }
}

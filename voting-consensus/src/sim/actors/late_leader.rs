//! Proposes just as the timeout expires, so that some peers notarize and others skip.

use super::{ActorContext, Behaviour, Outgoing, Recipients};
use crate::Message;

#[derive(Debug)]
pub(super) struct LateLeader;

impl Behaviour for LateLeader {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: Recipients, message: &Message) -> Option<Vec<Outgoing>> {
        let Message::Proposal(_) = message else { return None };
        let timers = context.epoch().timers;
        let to_timeout = if context.rng.chance(500) { timers.leader_timeout_ms } else { timers.view_timeout_ms };
        let after_ms = (u64::from(to_timeout) + context.rng.below(300)).saturating_sub(200);
        Some(vec![Outgoing { to, message: message.clone(), after_ms }])
    }
}

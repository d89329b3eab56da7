//! Replays messages from this epoch, the previous epoch and another chain.

use std::sync::Arc;

use super::{ActorContext, Behaviour, Outgoing, Recipients};
use crate::Message;

/// The number of messages stored for replay.
const STORED_MAX: usize = 200;

#[derive(Debug, Default)]
pub(super) struct Replayer {
    received: Vec<Arc<Message>>,
    next: usize,
}

impl Behaviour for Replayer {
    fn on_receive(&mut self, message: &Arc<Message>) {
        if self.received.len() < STORED_MAX {
            self.received.push(Arc::clone(message));
        } else if let Some(oldest) = self.received.get_mut(self.next) {
            *oldest = Arc::clone(message);
            self.next = (self.next + 7) % STORED_MAX; // some stay for long
        }
    }

    fn on_tick(&mut self, context: &mut ActorContext<'_>) -> Vec<Outgoing> {
        let mut outgoing = Vec::new();
        for _ in 0..context.rng.within(1, 4) {
            if !self.received.is_empty() {
                let message = self.received[context.rng.below(self.received.len() as u64) as usize].as_ref().clone();
                let to = if context.rng.chance(500) { Recipients::All } else { Recipients::One(context.someone()) };
                outgoing.push(Outgoing { to, message, after_ms: context.rng.below(3_000) });
            }
        }
        if context.rng.chance(500) {
            let statement = context.statement();
            outgoing.push(Outgoing::to_all(Message::Certificate(context.foreign_certificate(statement))));
        }
        outgoing
    }
}

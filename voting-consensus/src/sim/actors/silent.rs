//! Sends nothing for periods of time.

use super::{ActorContext, Behaviour, Outgoing, Recipients};
use crate::Message;

#[derive(Debug, Default)]
pub(super) struct Silent {
    quiet: bool,
}

impl Behaviour for Silent {
    fn on_send(&mut self, _: &mut ActorContext<'_>, _: Recipients, _: &Message) -> Option<Vec<Outgoing>> {
        self.quiet.then(Vec::new)
    }

    fn on_tick(&mut self, context: &mut ActorContext<'_>) -> Vec<Outgoing> {
        self.quiet = context.rng.chance(500);
        Vec::new()
    }
}

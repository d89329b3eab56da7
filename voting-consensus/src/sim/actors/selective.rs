//! Broadcasts only to a changing subset of its peers.

use super::{ActorContext, Behaviour, Outgoing, Recipients};
use crate::Message;

#[derive(Debug, Default)]
pub(super) struct Selective {
    friends: Option<Recipients>,
}

impl Behaviour for Selective {
    fn on_send(&mut self, _: &mut ActorContext<'_>, to: Recipients, message: &Message) -> Option<Vec<Outgoing>> {
        let friends = self.friends.filter(|_| to == Recipients::All)?;
        Some(vec![Outgoing { to: friends, message: message.clone(), after_ms: 0 }])
    }

    fn on_tick(&mut self, context: &mut ActorContext<'_>) -> Vec<Outgoing> {
        let share = context.rng.within(200, 800);
        self.friends = Some(context.some(share));
        Vec::new()
    }
}

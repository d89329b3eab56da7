//! Sends its blocks to few peers, ignores requests for them, and delays certificates and Finalize votes.

use voting_core::certificate::{Statement, Vote};

use super::{ActorContext, Behaviour, Outgoing, Recipients};
use crate::Message;

#[derive(Debug)]
pub(super) struct Withholder;

impl Behaviour for Withholder {
    fn on_send(&mut self, context: &mut ActorContext<'_>, to: Recipients, message: &Message) -> Option<Vec<Outgoing>> {
        match message {
            Message::Proposal(_) if context.rng.chance(600) => {
                let few = context.some(500);
                Some(vec![Outgoing { to: few, message: message.clone(), after_ms: 0 }])
            }
            Message::Block(_) | Message::Blocks(_) => Some(Vec::new()),
            Message::Certificate(_) | Message::Vote(Vote { statement: Statement::Finalize { .. }, .. }) => {
                Some(vec![Outgoing { to, message: message.clone(), after_ms: context.rng.within(0, 5_000) }])
            }
            _ => None,
        }
    }

    /// Reveals its latest Finalize certificate, possibly too late.
    fn on_tick(&mut self, context: &mut ActorContext<'_>) -> Vec<Outgoing> {
        let head = context.here.disk.blocks.last().and_then(|last| last.certificate.clone());
        head.map(|certificate| Outgoing::to_all(Message::Certificate(certificate))).into_iter().collect()
    }
}

//! Forges votes and certificates, and votes in views far ahead.

use voting_core::certificate::{Certificate, Statement};
use voting_core::ids::{AuthorityIndex, View};

use super::{ActorContext, Behaviour, Outgoing};
use crate::Message;

/// Views that a flood of votes spans.
const FLOOD: u64 = 30;

#[derive(Debug)]
pub(super) struct Forger;

impl Behaviour for Forger {
    fn on_tick(&mut self, context: &mut ActorContext<'_>) -> Vec<Outgoing> {
        let messages = match context.rng.below(5) {
            0 | 1 => votes_of_others(context),
            2 | 3 => vec![certificate(context)],
            _ => flood(context),
        };
        messages.into_iter().map(Outgoing::to_all).collect()
    }
}

/// Forges the same vote for every authority.
fn votes_of_others(context: &mut ActorContext<'_>) -> Vec<Message> {
    let statement = context.statement();
    let mut vote = context.sign(statement);
    let authorities = 0..context.epoch().len() as u16;
    let said_by = |authority| {
        vote.authority = AuthorityIndex(authority);
        Message::Vote(vote)
    };
    authorities.map(said_by).collect()
}

/// Forges a certificate with a repeated vote, one signature under many names, or too few votes.
fn certificate(context: &mut ActorContext<'_>) -> Message {
    let statement = context.statement();
    let vote = context.sign(statement);
    let (kind, quorum) = (context.rng.below(3), context.epoch().quorum);
    let signatures = match kind {
        0 => vec![(vote.authority, vote.signature); usize::from(quorum)],
        1 => (0..quorum).map(|authority| (AuthorityIndex(authority), vote.signature)).collect(),
        _ => vec![(vote.authority, vote.signature)],
    };
    Message::Certificate(Certificate { statement, signatures })
}

fn flood(context: &mut ActorContext<'_>) -> Vec<Message> {
    let view = context.view().0;
    (view + 2..view + 2 + FLOOD).map(|view| Message::Vote(context.sign(Statement::Skip { view: View(view) }))).collect()
}

//! Receives the node's messages, and routes them by kind.
//!
//! Routing never waits: a full queue drops the message, and its sender repeats it.

use std::sync::Arc;

use bytes::Bytes;
use tokio::sync::mpsc;
use tracing::debug;
use voting_consensus::Message;
use voting_core::Canonical;
use voting_core::block::{EntryBytes, MAX_BLOCK_ENTRIES};
use voting_core::seams::{Envelope, MessageKind, NodeName};

use super::intake::{self, SharedEntries};
use super::short::ShortMessage;
use super::{Routes, Shared, answers};

/// Shared batches waiting for verification; more are dropped and seen again in a proposal.
const MAX_QUEUED_BATCHES: usize = 64;
/// Followers' inquiries waiting for an answer.
const MAX_QUEUED_INQUIRIES: usize = 64;
/// Replies to short proposals waiting to be sent: one for each of the most authorities that a network can have.
const MAX_QUEUED_REPLIES: usize = voting_core::epoch::MAX_AUTHORITIES;

struct Router<'a, D> {
    shared: &'a Shared,
    /// Passes a message to the engine.
    deliver: D,
    routes: Routes,
    batches: mpsc::Sender<Vec<EntryBytes>>,
    inquiries: mpsc::Sender<Envelope>,
    replies: mpsc::Sender<(NodeName, MessageKind, Vec<u8>)>,
}

/// Runs until the transport is closed. `deliver` gets the consensus messages.
pub(super) async fn run(shared: Arc<Shared>, routes: Routes, deliver: impl Fn(NodeName, Message) + Sync) {
    let shared = shared.as_ref();
    let (batches, waiting) = mpsc::channel(MAX_QUEUED_BATCHES);
    let (inquiries, mut asked) = mpsc::channel(MAX_QUEUED_INQUIRIES);
    let (replies, mut unsent) = mpsc::channel(MAX_QUEUED_REPLIES);
    let router = Router { shared, deliver, routes, batches, inquiries, replies };
    let route = async move {
        while let Ok(envelope) = shared.transport.receive().await {
            router.route(envelope);
        }
    };
    let answer = async {
        while let Some(inquiry) = asked.recv().await {
            answers::reply(shared, &inquiry).await;
        }
    };
    let reply = async {
        while let Some((to, kind, bytes)) = unsent.recv().await {
            if let Err(error) = shared.transport.send(&to, kind, Bytes::from(bytes)).await {
                debug!(%error, "a reply was not sent; the next proposal will be whole");
            }
        }
    };
    tokio::join!(route, intake::admit_shared(shared, waiting), answer, reply);
}

impl<D: Fn(NodeName, Message)> Router<'_, D> {
    fn route(&self, envelope: Envelope) {
        match envelope.kind {
            MessageKind::Consensus => self.consensus(envelope),
            MessageKind::Entries => self.entries(&envelope),
            MessageKind::Follow => drop(self.routes.follow.try_send(envelope)),
            // Clock synchronisation needs the arrival time.
            MessageKind::Clock => drop(self.routes.clock.try_send((envelope, self.shared.clock.monotonic()))),
            MessageKind::Heartbeat => drop(self.routes.heartbeats.try_send(envelope)),
            MessageKind::Inquiry => drop(self.inquiries.try_send(envelope)),
            MessageKind::Blocks | MessageKind::Status | MessageKind::Response => {}
        }
    }

    fn consensus(&self, Envelope { from, bytes, .. }: Envelope) {
        match Message::from_canonical(&bytes) {
            Ok(message) => (self.deliver)(from, message),
            Err(error) => match ShortMessage::from_canonical(&bytes) {
                Ok(message) => self.short(from, message),
                Err(_) => debug!(%from, %error, "not a consensus message"),
            },
        }
    }

    fn short(&self, from: NodeName, message: ShortMessage) {
        // Each sender takes memory. A leader of the next epoch gets no answer, so it sends its proposals whole.
        if self.shared.seat().epoch.authorities.iter().all(|authority| authority.name != from.0) {
            return;
        }
        let mut short = self.shared.short.lock();
        match message {
            ShortMessage::Proposal(proposal, hashes) => {
                let mempool = self.shared.mempool();
                let (answer, whole) =
                    short.receive_proposal(&from, proposal, hashes, |hash| Some(mempool.get(hash)?.bytes().clone()));
                drop(self.replies.try_send((from.clone(), MessageKind::Consensus, answer.to_canonical())));
                if let Some(whole) = whole {
                    (self.deliver)(from, Message::Proposal(whole));
                }
            }
            ShortMessage::Wanted(block, missing) => {
                let entries = short.receive_wanted(&from, block, &missing);
                if !entries.is_empty() {
                    drop(self.replies.try_send((from, MessageKind::Entries, SharedEntries(entries).to_canonical())));
                }
            }
        }
    }

    fn entries(&self, Envelope { from, bytes, .. }: &Envelope) {
        let from_sibling = self.shared.shared_work.entries.find(bytes).map(SharedEntries);
        let mut entries = match from_sibling.map_or_else(|| SharedEntries::from_canonical(bytes), Ok) {
            Ok(SharedEntries(entries)) => entries,
            Err(error) => return debug!(%from, %error, "a peer shared something that is no list of entries"),
        };
        entries.truncate(MAX_BLOCK_ENTRIES);
        let completed = self.shared.short.lock().receive_entries(&entries);
        for (leader, proposal) in completed {
            (self.deliver)(leader, Message::Proposal(proposal));
        }
        drop(self.batches.try_send(entries));
    }
}

//! Receives the node's messages, and routes them by kind.
//!
//! Routing never waits: a full queue drops the message, and its sender repeats it.

use std::sync::Arc;

use bytes::Bytes;
use futures_util::{FutureExt as _, StreamExt as _, stream};
use tokio::sync::{Semaphore, mpsc};
use tracing::debug;
use voting_consensus::Message;
use voting_core::Canonical;
use voting_core::block::MAX_BLOCK_ENTRIES;
use voting_core::seams::{Envelope, MessageKind, NodeName};

use super::intake::{self, SharedBatch, SharedEntries};
use super::short::ShortMessage;
use super::{Routes, Shared, answers};
use crate::follow::RefusedEntries;

/// Shared batches waiting for verification. A burst brings many small ones, and a leader that drops the last of them has nothing to
/// propose: those voters would wait for seconds, until the queue hands their ballots out again.
const MAX_QUEUED_BATCHES: usize = 4_096;
/// Their size in all.
const MAX_QUEUED_BATCH_BYTES: usize = 64 * 1024 * 1024;
/// Followers' inquiries waiting for an answer.
const MAX_QUEUED_INQUIRIES: usize = 64;
/// Answers that are being sent. A send may take a round trip to Redis, so one at a time would not keep up with a few busy gateways.
const MAX_UNFINISHED_ANSWERS: usize = 64;
/// Replies to short proposals waiting to be sent: one for each of the most authorities that a network can have.
const MAX_QUEUED_REPLIES: usize = voting_core::epoch::MAX_AUTHORITIES;

struct Router<'a, D> {
    shared: &'a Shared,
    /// Passes a message to the engine.
    deliver: D,
    routes: Routes,
    batches: mpsc::Sender<SharedBatch>,
    /// One permit for each byte that `batches` may still take.
    room: Arc<Semaphore>,
    inquiries: mpsc::Sender<Envelope>,
    replies: mpsc::Sender<(NodeName, MessageKind, Vec<u8>)>,
}

/// Runs until the transport is closed. `deliver` gets the consensus messages.
pub(super) async fn run(shared: Arc<Shared>, routes: Routes, deliver: impl Fn(NodeName, Message) + Sync) {
    let shared = shared.as_ref();
    let (batches, waiting) = mpsc::channel(MAX_QUEUED_BATCHES);
    let (inquiries, mut asked) = mpsc::channel(MAX_QUEUED_INQUIRIES);
    let (replies, mut unsent) = mpsc::channel(MAX_QUEUED_REPLIES);
    let room = Arc::new(Semaphore::new(MAX_QUEUED_BATCH_BYTES));
    let router = Router { shared, deliver, routes, batches, room, inquiries, replies };
    let route = async move {
        while let Ok(envelope) = shared.transport.receive().await {
            router.route(envelope);
        }
    };
    let answer = stream::poll_fn(|context| asked.poll_recv(context))
        .for_each_concurrent(MAX_UNFINISHED_ANSWERS, |inquiry| async move { answers::reply(shared, &inquiry).await })
        .boxed();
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
            MessageKind::Status => self.refusals(&envelope),
            MessageKind::Blocks | MessageKind::Response => {}
        }
    }

    /// Whether a sender is an authority of the current epoch.
    fn is_authority(&self, sender: &NodeName) -> bool {
        self.shared.seat().epoch.authorities.iter().any(|authority| authority.name == sender.0)
    }

    /// Notes a peer's refusals. It has not shared those entries, and somebody in this process may wait for them.
    fn refusals(&self, Envelope { from, bytes, .. }: &Envelope) {
        if !self.is_authority(from) {
            return;
        }
        match RefusedEntries::from_canonical(bytes) {
            Ok(refused) if refused.has_height() => refused.note_in(&self.shared.replica),
            Ok(_) => {}
            Err(error) => debug!(%from, %error, "not refused entries"),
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
        if !self.is_authority(&from) {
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
        if let Ok(room) = Arc::clone(&self.room).try_acquire_many_owned(u32::try_from(bytes.len()).unwrap_or(u32::MAX)) {
            drop(self.batches.try_send(SharedBatch::new(entries, room)));
        }
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use voting_core::entry::{Act, Entry, OfficerAct};
    use voting_core::ids::{EntryHash, Height};
    use voting_core::seams::Transport as _;
    use voting_core::testing::definition;

    use super::*;
    use crate::follow::RefusedEntry;
    use crate::membership::SignedHeartbeat;
    use crate::{Embedded, EmbeddedConfig, EntryStatus};

    const PATIENCE: Duration = Duration::from_secs(30);

    fn new_election(network: &Embedded, number: u8) -> Entry {
        let (identity, mut draft) = (network.identity(), definition(number, &["Ada", "Bob"]));
        draft.registrar = identity.registrar.public();
        let (chain, officer) = (network.replica().state().chain(), identity.officer.public());
        Entry::act(OfficerAct { chain, election: draft.id, sequence: 1, act: Act::Define(draft), officer }, &identity.officer)
    }

    #[tokio::test]
    async fn a_burst_of_small_batches_reaches_the_leader_without_help_from_the_queue() {
        let network = Embedded::start(EmbeddedConfig::default()).await.unwrap();
        let (peer, mut waiters) = (network.network().join("peer".into()), Vec::new());
        // No authority runs meanwhile: the test has one thread.
        for entry in (1..=200).map(|number| new_election(&network, number).to_bytes()) {
            waiters.push(network.replica().watch(entry.hash()));
            peer.broadcast(MessageKind::Entries, SharedEntries(vec![entry]).to_canonical().into()).await.unwrap();
        }
        for waiter in waiters {
            let status = waiter.wait(PATIENCE).await;
            assert!(matches!(status, EntryStatus::Final(_)), "{status:?}");
        }
        network.shutdown().await.unwrap();
    }

    #[tokio::test]
    async fn an_authority_ignores_refusals_from_outside_its_epoch() {
        let network = Embedded::start(EmbeddedConfig::default()).await.unwrap();
        let (peer, entry) = (network.network().join("peer".into()), EntryHash([4; 32]));
        let refusal = RefusedEntry { entry, code: "inquorate".to_owned(), reason: "too few".to_owned() };
        let message = RefusedEntries::judged_at(Height(1), vec![refusal]);
        peer.broadcast(MessageKind::Status, message.to_canonical().into()).await.unwrap();
        // Messages are read in order, so a later block shows that this one has been read.
        network.submit(&new_election(&network, 1), PATIENCE).await.unwrap();
        assert_eq!(network.replica().status(&entry), EntryStatus::Unknown);
        network.shutdown().await.unwrap();
    }

    #[tokio::test]
    async fn authorities_in_one_process_recognise_what_their_siblings_sent() {
        let network = Embedded::start(EmbeddedConfig::default()).await.unwrap();
        let (peer, work) = (network.network().join("peer".into()), network.nodes()[0].shared_work());
        let overhear = async |kind| loop {
            let envelope = peer.receive().await.unwrap();
            if envelope.kind == kind {
                break envelope.bytes;
            }
        };
        let mut heartbeat = work.heartbeats.find(&overhear(MessageKind::Heartbeat).await).unwrap();
        network.submit(&new_election(&network, 1), PATIENCE).await.unwrap();
        assert!(work.entries.find(&overhear(MessageKind::Entries).await).is_some());

        // Neither of these two messages would pass if it were checked.
        let (entry, unreadable) = (new_election(&network, 2).to_bytes(), Bytes::from_static(b"?"));
        let waiter = network.replica().watch(entry.hash());
        work.entries.note(&unreadable, vec![entry]);
        peer.broadcast(MessageKind::Entries, unreadable).await.unwrap();
        assert!(matches!(waiter.wait(PATIENCE).await, EntryStatus::Final(_)));

        heartbeat.sequence += 1_000_000;
        let forged = Bytes::from(SignedHeartbeat::sign(heartbeat.clone(), &network.identity().officer).to_canonical());
        work.heartbeats.note(&forged, heartbeat.clone());
        peer.broadcast(MessageKind::Heartbeat, forged).await.unwrap();
        let mut members = network.nodes()[1].members();
        let heard = members.wait_for(|members| members.iter().any(|member| member.heartbeat.as_ref() == Some(&heartbeat)));
        assert!(tokio::time::timeout(PATIENCE, heard).await.unwrap().is_ok());
        network.shutdown().await.unwrap();
    }
}

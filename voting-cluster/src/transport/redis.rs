//! A transport over Redis sharded publish/subscribe, with one channel per node and one for broadcasts.
//!
//! Delivery is at most once: messages published during a resubscription are lost, and the protocols resend them. A requested
//! acknowledgement goes to the sender's channel when the receiver takes the message.

use std::collections::HashMap;
use std::fmt;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use async_trait::async_trait;
use borsh::{BorshDeserialize, BorshSerialize};
use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::{Semaphore, oneshot};
use tokio::time::timeout;
use tracing::debug;
use voting_core::ids::PartitionId;
use voting_core::seams::transport::MAX_MESSAGE_BYTES;
use voting_core::seams::{Envelope, MessageKind, NodeName, Transport, TransportError};

use super::inbox::Inbox;
use super::{INBOX_MESSAGES, MAX_WAIT};
use crate::redis::{Redis, RedisError, Subscriber, Subscription, convert};

/// How long publishing is retried. After that, consensus resends important messages itself.
const PUBLISH_TIMEOUT: Duration = Duration::from_millis(1_500);
/// How long a sender waits to learn whether the channel has a subscriber.
const SUBSCRIBER_CHECK_TIMEOUT: Duration = Duration::from_millis(50);
/// The maximum number of unfinished publish calls. Further messages are dropped.
const MAX_IN_FLIGHT: usize = 1_024;

/// The payload published on a channel.
#[derive(BorshSerialize, BorshDeserialize)]
enum Frame {
    /// A message, with the number of the acknowledgement it asks for.
    Message { from: String, kind: u8, ack_id: Option<u64>, bytes: Vec<u8> },
    /// Acknowledges the message with this number.
    Ack(u64),
}

/// A [`Transport`] over Redis.
pub struct RedisTransport {
    name: NodeName,
    partition: PartitionId,
    redis: Redis,
    shared: Arc<Shared>,
    in_flight: Arc<Semaphore>,
    subscriptions: Mutex<Vec<Subscription>>,
}

struct Shared {
    name: NodeName,
    inbox: Inbox<u64>,
    waiting: Mutex<HashMap<u64, oneshot::Sender<()>>>,
    next: AtomicU64,
}

impl Shared {
    fn put(&self, published: &[u8]) {
        match borsh::from_slice::<Frame>(published) {
            Ok(Frame::Message { from, kind, ack_id, bytes }) if from != self.name.0 => {
                let Some(kind) = MessageKind::from_number(kind) else {
                    return debug!(%from, kind, "a message of an unknown kind");
                };
                let envelope = Envelope { from: NodeName(from.clone()), kind, bytes: bytes.into() };
                if !self.inbox.put(envelope, ack_id, INBOX_MESSAGES) {
                    debug!(%from, "the inbox is full; a message is lost");
                }
            }
            Ok(Frame::Message { .. }) => {} // our own broadcast
            Ok(Frame::Ack(number)) => {
                if let Some(waiting) = self.waiting.lock().remove(&number) {
                    let _ = waiting.send(()); // the sender may have stopped waiting
                }
            }
            Err(error) => debug!(%error, "something was published that is no message"),
        }
    }
}

/// Unregisters an expected acknowledgement when dropped.
struct PendingAck<'a>(&'a Shared, u64);

impl Drop for PendingAck<'_> {
    fn drop(&mut self) {
        self.0.waiting.lock().remove(&self.1);
    }
}

impl RedisTransport {
    /// Joins the network, and returns once the subscriptions work.
    pub(crate) async fn join(
        redis: Redis,
        subscriber: &Subscriber,
        partition: PartitionId,
        name: NodeName,
    ) -> Result<Self, RedisError> {
        let start = getrandom::u64().map_err(|error| RedisError::Unexpected(format!("no randomness: {error}")))?;
        let shared = Arc::new(Shared {
            name: name.clone(),
            inbox: Inbox::new(),
            waiting: Mutex::default(),
            next: AtomicU64::new(start), // so that acknowledgements from before a restart do not match
        });
        let subscribe = |channel: String| {
            let shared = Arc::clone(&shared);
            subscriber.subscribe(channel, move |published| shared.put(&published))
        };
        let subscriptions = vec![subscribe(redis.keys().node(partition, &name.0)), subscribe(redis.keys().nodes(partition))];
        for subscription in &subscriptions {
            subscriber.wait_until_live(subscription).await?;
        }
        let in_flight = Arc::new(Semaphore::new(MAX_IN_FLIGHT));
        Ok(Self { name, partition, redis, shared, in_flight, subscriptions: Mutex::new(subscriptions) })
    }

    /// Leaves the network. Later calls return [`TransportError::Closed`].
    pub fn close(&self) {
        self.shared.inbox.close();
        self.subscriptions.lock().clear();
    }

    fn check(&self, bytes: &Bytes) -> Result<(), TransportError> {
        if self.shared.inbox.is_closed() {
            return Err(TransportError::Closed);
        }
        if bytes.len() > MAX_MESSAGE_BYTES {
            return Err(TransportError::TooLarge { actual: bytes.len() });
        }
        Ok(())
    }

    /// Publishes in the background. The returned channel yields the number of subscribers, if Redis responds.
    fn publish(&self, channel: String, frame: &Frame) -> Option<oneshot::Receiver<u64>> {
        let Ok(in_flight) = Arc::clone(&self.in_flight).try_acquire_owned() else {
            debug!("too many messages are under way; one is lost");
            return None;
        };
        let bytes = borsh::to_vec(frame).ok()?; // writing to memory does not fail
        let (redis, (sender, subscribers)) = (self.redis.clone(), oneshot::channel());
        tokio::spawn(async move {
            let _permit = in_flight;
            let answer = redis.ask_within(::redis::cmd("SPUBLISH").arg(channel).arg(bytes), PUBLISH_TIMEOUT).await;
            match answer.and_then(convert::<u64>) {
                Ok(count) => drop(sender.send(count)), // the sender may not wait for it
                Err(error) => debug!(%error, "a message was not sent"),
            }
        });
        Some(subscribers)
    }

    fn message(&self, kind: MessageKind, ack_id: Option<u64>, bytes: &Bytes) -> Frame {
        Frame::Message { from: self.name.0.clone(), kind: kind as u8, ack_id, bytes: bytes.to_vec() }
    }

    async fn send_message(
        &self,
        to: &NodeName,
        kind: MessageKind,
        ack_id: Option<u64>,
        bytes: &Bytes,
    ) -> Result<(), TransportError> {
        self.check(bytes)?;
        let Some(subscribers) = self.publish(self.redis.keys().node(self.partition, &to.0), &self.message(kind, ack_id, bytes))
        else {
            return Err(TransportError::Full(to.clone()));
        };
        // Redis mostly answers at once; if it does not, the message may still arrive.
        match timeout(SUBSCRIBER_CHECK_TIMEOUT, subscribers).await {
            Ok(Ok(0)) => Err(TransportError::UnknownNode(to.clone())),
            _ => Ok(()),
        }
    }
}

#[async_trait]
impl Transport for RedisTransport {
    fn name(&self) -> &NodeName {
        &self.name
    }

    async fn send(&self, to: &NodeName, kind: MessageKind, bytes: Bytes) -> Result<(), TransportError> {
        self.send_message(to, kind, None, &bytes).await
    }

    async fn broadcast(&self, kind: MessageKind, bytes: Bytes) -> Result<(), TransportError> {
        self.check(&bytes)?;
        self.publish(self.redis.keys().nodes(self.partition), &self.message(kind, None, &bytes)); // best effort
        Ok(())
    }

    async fn send_acknowledged(
        &self,
        to: &NodeName,
        kind: MessageKind,
        bytes: Bytes,
        patience: Duration,
    ) -> Result<(), TransportError> {
        self.check(&bytes)?;
        let number = self.shared.next.fetch_add(1, Ordering::Relaxed);
        let (taken, waiting) = oneshot::channel();
        self.shared.waiting.lock().insert(number, taken);
        let _pending = PendingAck(&self.shared, number);
        let asking = async {
            self.send_message(to, kind, Some(number), &bytes).await?;
            // Closed without an answer: nobody will ever acknowledge.
            if waiting.await.is_err() { std::future::pending().await } else { Ok(()) }
        };
        match timeout(patience.min(MAX_WAIT), asking).await {
            Ok(result) => result,
            Err(_) => Err(TransportError::NotAcknowledged { to: to.clone(), after: patience }),
        }
    }

    async fn receive(&self) -> Result<Envelope, TransportError> {
        let (envelope, ack_id) = self.shared.inbox.next().await?;
        if let Some(number) = ack_id {
            // Sent in the background, so that cancelling this call cannot lose the message.
            let redis = self.redis.clone();
            let channel = redis.keys().node(self.partition, &envelope.from.0);
            tokio::spawn(async move {
                let Ok(bytes) = borsh::to_vec(&Frame::Ack(number)) else { return };
                let _ = redis.ask_within(::redis::cmd("SPUBLISH").arg(channel).arg(bytes), PUBLISH_TIMEOUT).await;
            });
        }
        Ok(envelope)
    }
}

impl fmt::Debug for RedisTransport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("RedisTransport").field("name", &self.name).field("redis", &self.redis).finish_non_exhaustive()
    }
}

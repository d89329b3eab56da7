//! Subscriptions to sharded channels that survive failovers and slot migrations.
//!
//! A subscription can die silently when its slot moves. So the subscriber publishes an echo on each channel every second, and
//! reconnects when the echoes stop. Messages sent meanwhile are lost: treat them as hints, or resend them.
//!
//! Redis also disconnects a subscriber that is 32 MB behind (its manual, *Client handling*). No test provokes that.

use std::collections::HashMap;
use std::fmt;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Weak};
use std::time::Duration;

use ::redis::aio::AsyncPushSender;
use ::redis::{PushInfo, PushKind, Value};
use bytes::Bytes;
use parking_lot::Mutex;
use tokio::sync::{Notify, watch};
use tokio::time::{Instant, timeout};
use tracing::{debug, warn};

use super::connection::Link;
use super::{Redis, RedisError};

/// How often each channel is tested with an echo.
const ECHO_INTERVAL: Duration = Duration::from_secs(1);
/// A channel whose echo did not come back for this long is dead.
const CHANNEL_TIMEOUT: Duration = Duration::from_millis(2_500);
/// The timeout for publishing an echo. It ends before the next echo is due.
const PUBLISH_TIMEOUT: Duration = Duration::from_millis(900);
/// The delay before reconnecting.
const RECONNECT_DELAY: Duration = Duration::from_millis(100);
/// The prefix of an echo. No other message starts with it.
const ECHO_PREFIX: &[u8] = b"\0echo\0";

/// Called with each message of a channel. It must not block.
type Handler = Arc<dyn Fn(Bytes) + Send + Sync>;

/// The subscriptions of one process.
#[derive(Clone)]
pub(crate) struct Subscriber(Arc<Shared>);

struct Shared {
    redis: Redis,
    echo: Vec<u8>,
    channels: Mutex<HashMap<String, Channel>>,
    next: AtomicU64,
    changed: Notify,
    /// Counts received echoes, to wake the callers of `wait_until_live`.
    echoed: watch::Sender<u64>,
}

struct Channel {
    handlers: Vec<(u64, Handler)>,
    /// The number of the connection on which it is subscribed.
    subscribed_on: Option<u64>,
    since: Instant,
    echoed: Option<Instant>,
}

/// A registered handler. It keeps the subscriber running, and dropping it unsubscribes.
pub(crate) struct Subscription {
    shared: Arc<Shared>,
    channel: String,
    number: u64,
}

impl Drop for Subscription {
    fn drop(&mut self) {
        if let Some(channel) = self.shared.channels.lock().get_mut(&self.channel) {
            channel.handlers.retain(|(number, _)| *number != self.number);
        }
        self.shared.changed.notify_one();
    }
}

impl fmt::Debug for Subscriber {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Subscriber").field("channels", &self.0.channels.lock().len()).finish_non_exhaustive()
    }
}

impl Shared {
    fn receive(&self, push: PushInfo) {
        match push.kind {
            PushKind::SMessage => {}
            PushKind::Disconnection | PushKind::SUnsubscribe => return self.changed.notify_one(),
            _ => return,
        }
        let mut data = push.data.into_iter();
        let (Some(Value::BulkString(channel)), Some(Value::BulkString(message))) = (data.next(), data.next()) else { return };
        let Ok(channel) = String::from_utf8(channel) else { return };
        let handlers: Vec<Handler> = {
            let mut channels = self.channels.lock();
            let Some(channel) = channels.get_mut(&channel) else { return };
            if message.starts_with(ECHO_PREFIX) {
                if message == self.echo {
                    channel.echoed = Some(Instant::now());
                    drop(channels);
                    self.echoed.send_modify(|count| *count = count.wrapping_add(1));
                }
                return;
            }
            channel.handlers.iter().map(|(_, handler)| Arc::clone(handler)).collect()
        };
        let message = Bytes::from(message);
        for handler in handlers {
            handler(message.clone());
        }
    }
}

/// Forwards pushes. The reference is weak, so that the connection does not keep the subscriber alive.
struct Receiver(Weak<Shared>);

impl AsyncPushSender for Receiver {
    fn send(&self, push: PushInfo) -> Result<(), ::redis::aio::SendError> {
        let shared = self.0.upgrade().ok_or(::redis::aio::SendError)?;
        shared.receive(push);
        Ok(())
    }
}

impl Subscriber {
    /// Creates a subscriber without subscriptions. It must be called within a tokio runtime.
    ///
    /// # Errors
    /// [`RedisError::Unexpected`] if there is no randomness for the echo.
    pub(crate) fn new(redis: Redis) -> Result<Self, RedisError> {
        let mut nonce = [0; 16];
        getrandom::fill(&mut nonce).map_err(|error| RedisError::Unexpected(format!("no randomness: {error}")))?;
        let shared = Arc::new(Shared {
            redis,
            echo: [ECHO_PREFIX, &nonce].concat(),
            channels: Mutex::default(),
            next: AtomicU64::new(0),
            changed: Notify::new(),
            echoed: watch::Sender::new(0),
        });
        tokio::spawn(run(Arc::downgrade(&shared)));
        Ok(Self(shared))
    }

    /// Calls `handler` with each message of a channel until the subscription is dropped.
    pub(crate) fn subscribe(&self, channel: String, handler: impl Fn(Bytes) + Send + Sync + 'static) -> Subscription {
        let number = self.0.next.fetch_add(1, Ordering::Relaxed);
        {
            let mut channels = self.0.channels.lock();
            let fresh = || Channel { handlers: Vec::new(), subscribed_on: None, since: Instant::now(), echoed: None };
            channels.entry(channel.clone()).or_insert_with(fresh).handlers.push((number, Arc::new(handler)));
        }
        self.0.changed.notify_one();
        Subscription { shared: Arc::clone(&self.0), channel, number }
    }

    /// Waits for the first echo on a channel. After that, no message is missed until the next failure.
    ///
    /// # Errors
    /// [`RedisError::Unavailable`] if none comes within the timeout.
    pub(crate) async fn wait_until_live(&self, subscription: &Subscription) -> Result<(), RedisError> {
        let config = self.0.redis.config();
        let mut echoed = self.0.echoed.subscribe();
        let waiting = async {
            loop {
                echoed.borrow_and_update();
                if self.0.channels.lock().get(&subscription.channel).is_some_and(|channel| channel.echoed.is_some()) {
                    return;
                }
                if echoed.changed().await.is_err() {
                    return;
                }
            }
        };
        timeout(config.patience, waiting).await.map_err(|_| RedisError::Unavailable {
            servers: config.addresses().join(", "),
            waited: config.patience,
            reason: "no echo came back over a channel".to_owned(),
        })
    }
}

/// Keeps the subscriptions alive until they and the subscriber are gone.
async fn run(weak: Weak<Shared>) {
    let mut link: Option<(u64, Link)> = None;
    let mut connections = 0;
    let mut echo_at = Instant::now();
    loop {
        let Some(shared) = weak.upgrade() else { return };
        if shared.channels.lock().is_empty() {
            link = None;
        } else if link.is_none() {
            connections += 1;
            match shared.redis.open(Some(Arc::new(Receiver(weak.clone())))).await {
                Ok(fresh) => link = Some((connections, fresh)),
                Err(error) => {
                    debug!(%error, "no connection for subscriptions yet");
                    drop(shared);
                    tokio::time::sleep(RECONNECT_DELAY).await;
                    continue;
                }
            }
        }
        let mut failed = false;
        if let Some((number, link)) = &mut link {
            failed = !sync_subscriptions(&shared, *number, link, &mut echo_at).await;
            if !failed && Instant::now() >= echo_at {
                send_echoes(&shared);
                echo_at = Instant::now() + ECHO_INTERVAL;
                failed = has_died(&shared, *number);
            }
        }
        if failed {
            link = None;
            drop(shared);
            tokio::time::sleep(RECONNECT_DELAY).await;
            continue;
        }
        // The wait is bounded, so the loop notices when the subscriber is dropped.
        let changed = async {
            shared.changed.notified().await;
        };
        let _ = tokio::time::timeout_at(echo_at.max(Instant::now() + RECONNECT_DELAY), changed).await; // an echo is due
    }
}

/// Subscribes to new channels and unsubscribes from those without handlers. Returns `false` if the connection failed.
async fn sync_subscriptions(shared: &Shared, connection: u64, link: &mut Link, echo_at: &mut Instant) -> bool {
    let (wanted, unwanted): (Vec<String>, Vec<String>) = {
        let channels = shared.channels.lock();
        let wanted = channels.iter().filter(|(_, c)| !c.handlers.is_empty() && c.subscribed_on != Some(connection));
        let unwanted = channels.iter().filter(|(_, c)| c.handlers.is_empty());
        (wanted.map(|(name, _)| name.clone()).collect(), unwanted.map(|(name, _)| name.clone()).collect())
    };
    for name in wanted {
        if let Err(error) = link.subscribe(&name).await {
            debug!(%error, %name, "a channel cannot be subscribed yet");
            return false;
        }
        if let Some(channel) = shared.channels.lock().get_mut(&name) {
            channel.subscribed_on = Some(connection);
            channel.since = Instant::now();
            channel.echoed = None;
        }
        *echo_at = Instant::now();
    }
    for name in unwanted {
        let _ = link.unsubscribe(&name).await; // its messages find no handler
        let mut channels = shared.channels.lock();
        if channels.get(&name).is_some_and(|channel| channel.handlers.is_empty()) {
            channels.remove(&name);
        }
    }
    true
}

/// Sends an echo over every channel, without waiting for it.
fn send_echoes(shared: &Arc<Shared>) {
    let names: Vec<String> = shared.channels.lock().keys().cloned().collect();
    for name in names {
        let shared = Arc::clone(shared);
        tokio::spawn(async move {
            let echo = ::redis::cmd("SPUBLISH").arg(name).arg(&shared.echo).clone();
            if let Err(error) = shared.redis.ask_within(&echo, PUBLISH_TIMEOUT).await {
                debug!(%error, "an echo was not sent");
            }
        });
    }
}

/// Whether a channel has been silent for too long.
fn has_died(shared: &Shared, connection: u64) -> bool {
    let now = Instant::now();
    let channels = shared.channels.lock();
    let dead = channels.iter().find(|(_, channel)| {
        let last = channel.echoed.unwrap_or(channel.since);
        channel.subscribed_on == Some(connection) && now.saturating_duration_since(last) > CHANNEL_TIMEOUT
    });
    if let Some((name, _)) = dead {
        warn!(channel = %name, "a subscription has died; subscribing anew");
    }
    dead.is_some()
}

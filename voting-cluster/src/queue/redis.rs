//! The ballot queue on Redis: one stream per bucket, spread over the shards.
//!
//! ```text
//!  NS:{queue:P:B}:queue:stream        stream: waiting and taken entries, as hash → bytes, then `height` → decimal
//!  NS:{queue:P:B}:queue:known         hash: entry hash → stream id, so that an entry is queued once
//!  NS:{queue:P:B}:queue:looks         hash: consumer → its last non-empty poll, with first and last stream id
//!  NS:{queue:P:B}:queue:dead          stream: about the last 1,000 dead letters, with reasons
//!  NS:{queue:P:B}:queue:given-up      total number of dead letters
//!  NS:{queue:P:B}:ephemeral:arrivals  channel: an entry has arrived
//! ```
//!
//! An entry's hash selects its bucket. Order and capacity apply per bucket. Consumer *i* of *n* is woken for the buckets *b* with
//! *b* mod *n* = *i*, so an entry wakes one consumer. Each also polls all other buckets, which drains those of a dead consumer.
//! Every write is one script that is safe to repeat. An entry becomes a dead letter after `MAX_DELIVERIES` deliveries.
//!
//! Programs up to 0.1.2 write and read only an entry's first field, so they can share the streams with newer ones.

use std::collections::{HashMap, HashSet, VecDeque};
use std::fmt;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use ::redis::Value;
use async_trait::async_trait;
use futures_util::future::try_join_all;
use parking_lot::Mutex;
use tokio::sync::Notify;
use tokio::time::{Instant, timeout_at};
use voting_core::block::EntryBytes;
use voting_core::ids::{EntryHash, Height};
use voting_core::seams::queue::MAX_DELIVERIES;
use voting_core::seams::{BallotQueue, Delivery, DeliveryAt, QueueDepth, QueueError, SubmitOutcome};

use super::heights::without_heights;
use super::layout::{MAX_BUCKETS, QueueLayout, Share};
use crate::redis::{Redis, RedisError, Script, Subscriber, Subscription, convert, random_number};

/// A full queue empties at the pace of blocks.
const RETRY_AFTER: Duration = Duration::from_secs(1);
/// Each bucket is polled at this interval, because a notification may be lost or its consumer dead.
const POLL_INTERVAL: Duration = Duration::from_millis(500);
/// Caps a wait, so that its deadline cannot overflow.
const MAX_WAIT: Duration = Duration::from_secs(86_400);
/// The maximum number of cached stream ids. Redis looks up the others by entry hash.
const MAX_CACHED_IDS: usize = 100_000;
/// Entries acknowledged per script call, so that no call blocks the server for long.
const ACK_BATCH_ENTRIES: usize = 500;
/// The consumer group.
const GROUP: &str = "authorities";

/// KEYS: stream, known, channel. ARGV: hash, entry, bound, group, height.
static SUBMIT: Script = Script::new(
    r"
local place = redis.call('HGET', KEYS[2], ARGV[1])
if place and #redis.call('XRANGE', KEYS[1], place, place) > 0 then return 'present' end
local length = redis.call('XLEN', KEYS[1])
if length >= tonumber(ARGV[3]) then return 'full' end
place = redis.call('XADD', KEYS[1], '*', ARGV[1], ARGV[2], 'height', ARGV[5])
redis.call('HSET', KEYS[2], ARGV[1], place)
local pending = redis.pcall('XPENDING', KEYS[1], ARGV[4])
if pending.err or length <= pending[1] then redis.call('SPUBLISH', KEYS[3], '') end
return 'queued'
",
);

/// KEYS: stream, looks. ARGV: group, consumer, limit, poll id. Returns the stream id and fields of each entry.
///
/// A retry with the same poll id returns the same entries. The group starts at the oldest entry, so entries queued before it
/// existed, or before a failover lost it, are delivered too.
static POLL: Script = Script::new(
    r"
local group, consumer, most, this = ARGV[1], ARGV[2], ARGV[3], ARGV[4]
local look, first, last = string.match(redis.call('HGET', KEYS[2], consumer) or '', '^(%S+) (%S+) (%S+)$')
if look == this then
  local pending = redis.pcall('XPENDING', KEYS[1], group, first, last, most, consumer)
  local entries = {}
  for _, entry in ipairs(pending.err and {} or pending) do
    entries[#entries + 1] = redis.call('XRANGE', KEYS[1], entry[1], entry[1])[1]
  end
  return entries
end
local function read()
  return redis.pcall('XREADGROUP', 'GROUP', group, consumer, 'COUNT', most, 'STREAMS', KEYS[1], '>')
end
local answer = read()
if answer and answer.err and string.find(answer.err, '^NOGROUP') then
  redis.call('XGROUP', 'CREATE', KEYS[1], group, '0', 'MKSTREAM')
  answer = read()
end
if not answer then return {} end
if answer.err then return answer end
local entries = answer[1][2]
redis.call('HSET', KEYS[2], consumer, this .. ' ' .. entries[1][1] .. ' ' .. entries[#entries][1])
return entries
",
);

/// KEYS: stream, known. ARGV: group, then pairs of hash and stream id (empty if unknown).
static ACKNOWLEDGE: Script = Script::new(
    r"
local places, hashes = {}, {}
for i = 2, #ARGV, 2 do
  local place = ARGV[i + 1]
  if place == '' then place = redis.call('HGET', KEYS[2], ARGV[i]) end
  if place then
    places[#places + 1] = place
    hashes[#hashes + 1] = ARGV[i]
  end
end
if #places > 0 then
  redis.call('XACK', KEYS[1], ARGV[1], unpack(places))
  redis.call('XDEL', KEYS[1], unpack(places))
end
if #hashes > 0 then redis.call('HDEL', KEYS[2], unpack(hashes)) end
return #places
",
);

/// KEYS: stream, known, dead, given-up. ARGV: group, consumer, idle ms, limit, maximum deliveries.
/// Returns the stream id, attempt and fields of each entry.
static RECLAIM: Script = Script::new(
    r"
local pending = redis.pcall('XPENDING', KEYS[1], ARGV[1], 'IDLE', ARGV[3], '-', '+', ARGV[4])
if pending.err then return {} end
local places, attempts = {}, {}
for _, entry in ipairs(pending) do
  local place, deliveries = entry[1], entry[4]
  if deliveries >= tonumber(ARGV[5]) then
    local found = redis.call('XRANGE', KEYS[1], place, place)[1]
    if found then
      redis.call('XADD', KEYS[3], 'MAXLEN', '~', 1000, '*', found[2][1], found[2][2],
        'reason', 'handed out ' .. deliveries .. ' times and never settled')
      redis.call('HDEL', KEYS[2], found[2][1])
      redis.call('INCR', KEYS[4])
    end
    redis.call('XACK', KEYS[1], ARGV[1], place)
    redis.call('XDEL', KEYS[1], place)
  else
    places[#places + 1] = place
    attempts[place] = deliveries + 1
  end
end
if #places == 0 then return {} end
local answer = {}
local claim = {'XCLAIM', KEYS[1], ARGV[1], ARGV[2], ARGV[3]}
for _, place in ipairs(places) do claim[#claim + 1] = place end
for _, entry in ipairs(redis.call(unpack(claim))) do
  if entry and entry[2] then answer[#answer + 1] = {entry[1], attempts[entry[1]], entry[2]} end
end
return answer
",
);

/// KEYS: stream, given up. ARGV: group.
static DEPTH: Script = Script::new(
    r"
local pending = redis.pcall('XPENDING', KEYS[1], ARGV[1])
local taken = 0
if not pending.err then taken = pending[1] end
return {redis.call('XLEN', KEYS[1]), taken, tonumber(redis.call('GET', KEYS[2]) or '0')}
",
);

/// A [`BallotQueue`] on a Redis Cluster or a single server.
pub struct RedisQueue {
    shared: Arc<Shared>,
    subscriber: Subscriber,
    layout: QueueLayout,
    arrivals: OnceLock<Vec<Subscription>>,
    /// Counts calls, so that no bucket always comes first.
    calls: AtomicUsize,
}

/// State shared with the poll tasks, which may outlive the call that started them.
struct Shared {
    redis: Redis,
    buckets: Vec<Bucket>,
    /// Signals an arrival or a finished poll.
    changed: Notify,
    polled: Mutex<PollResults>,
    stream_ids: Mutex<HashMap<EntryHash, String>>,
}

/// Poll results that no caller has taken yet.
#[derive(Default)]
struct PollResults {
    deliveries: VecDeque<DeliveryAt>,
    failed: Option<RedisError>,
}

struct Bucket {
    stream: String,
    known: String,
    looks: String,
    dead: String,
    given_up: String,
    channel: String,
    is_mine: bool,
    has_arrivals: AtomicBool,
    is_polling: AtomicBool,
    polled_at: Mutex<Option<Instant>>,
}

impl RedisQueue {
    pub(crate) fn new(redis: Redis, subscriber: Subscriber, layout: QueueLayout, share: Option<Share>) -> Self {
        let layout = QueueLayout { buckets: layout.buckets.clamp(1, MAX_BUCKETS), ..layout };
        let keys = redis.keys();
        let bucket = |number: u16| {
            let key = |part: &str| keys.queue(layout.partition, number, part);
            Bucket {
                stream: key("stream"),
                known: key("known"),
                looks: key("looks"),
                dead: key("dead"),
                given_up: key("given-up"),
                channel: keys.queue_arrivals(layout.partition, number),
                is_mine: share.is_none_or(|share| usize::from(number) % share.of.max(1) == share.index),
                has_arrivals: AtomicBool::new(true),
                is_polling: AtomicBool::new(false),
                polled_at: Mutex::new(None),
            }
        };
        let buckets = (0..layout.buckets).map(bucket).collect();
        let shared = Shared { redis, buckets, changed: Notify::new(), polled: Mutex::default(), stream_ids: Mutex::default() };
        Self { shared: Arc::new(shared), subscriber, layout, arrivals: OnceLock::new(), calls: AtomicUsize::new(0) }
    }

    /// The capacity of one bucket.
    fn bound(&self) -> usize {
        self.layout.capacity.div_ceil(self.shared.buckets.len()).max(1)
    }

    fn bucket_of(&self, hash: &EntryHash) -> usize {
        let [high, low, ..] = hash.0;
        usize::from(u16::from_be_bytes([high, low])) % self.shared.buckets.len()
    }

    /// Subscribes to arrivals on the first `take`. A producer needs no subscription.
    fn listen(&self) {
        self.arrivals.get_or_init(|| {
            let mine = self.shared.buckets.iter().enumerate().filter(|(_, bucket)| bucket.is_mine);
            mine.map(|(number, bucket)| {
                let shared = Arc::downgrade(&self.shared);
                self.subscriber.subscribe(bucket.channel.clone(), move |_| {
                    if let Some(shared) = shared.upgrade() {
                        shared.buckets[number].has_arrivals.store(true, Ordering::Release);
                        shared.changed.notify_one();
                    }
                })
            })
            .collect()
        });
    }

    /// Starts polls of up to `max` buckets: the `unseen` ones, which it removes from that list, and those that are due.
    ///
    /// Each poll is a task, counted in `in_flight`, so an unresponsive shard does not delay the others.
    fn start_polls(&self, consumer: &str, max: usize, turn: usize, unseen: &mut VecDeque<usize>, in_flight: &Arc<AtomicUsize>) {
        let now = Instant::now();
        let buckets = &self.shared.buckets;
        let is_free = |number: &usize| !buckets[*number].is_polling.load(Ordering::Acquire);
        let in_turn = (0..buckets.len()).cycle().skip(turn % buckets.len()).take(buckets.len());
        let others = in_turn.filter(|number| !unseen.contains(number) && buckets[*number].is_due(now));
        let due: Vec<usize> = unseen.iter().copied().chain(others).filter(is_free).take(max).collect();
        let each = max / due.len().max(1);
        for number in due {
            if buckets[number].is_polling.swap(true, Ordering::AcqRel) {
                continue; // another call was faster
            }
            unseen.retain(|other| *other != number);
            in_flight.fetch_add(1, Ordering::AcqRel);
            let (shared, consumer, in_flight) = (Arc::clone(&self.shared), consumer.to_owned(), Arc::clone(in_flight));
            tokio::spawn(async move {
                let bucket = &shared.buckets[number];
                let result = shared.poll(bucket, &consumer, each).await;
                let mut polled = shared.polled.lock();
                match result {
                    Ok(deliveries) => polled.deliveries.extend(deliveries),
                    Err(error) => polled.failed = Some(error),
                }
                drop(polled);
                bucket.is_polling.store(false, Ordering::Release);
                in_flight.fetch_sub(1, Ordering::AcqRel);
                shared.changed.notify_one();
            });
        }
    }

    /// Returns this consumer's buckets, rotated on each call for fairness.
    fn own(&self, turn: usize) -> VecDeque<usize> {
        let own = self.shared.buckets.iter().enumerate().filter(|(_, bucket)| bucket.is_mine);
        let mut own: VecDeque<usize> = own.map(|(number, _)| number).collect();
        let begin = turn % own.len().max(1);
        own.rotate_left(begin);
        own
    }
}

impl Shared {
    /// Takes up to `max` polled entries or, if there are none, the error of a failed poll.
    fn take_polled(&self, max: usize) -> Result<Option<Vec<DeliveryAt>>, RedisError> {
        let mut polled = self.polled.lock();
        let some = max.min(polled.deliveries.len());
        if some == 0 {
            return polled.failed.take().map_or(Ok(None), Err);
        }
        let deliveries = polled.deliveries.drain(..some).collect();
        if !polled.deliveries.is_empty() || self.buckets.iter().any(|bucket| bucket.has_arrivals.load(Ordering::Acquire)) {
            self.changed.notify_one(); // others may wait, too
        }
        Ok(Some(deliveries))
    }

    async fn poll(&self, bucket: &Bucket, consumer: &str, count: usize) -> Result<Vec<DeliveryAt>, RedisError> {
        bucket.has_arrivals.store(false, Ordering::Release);
        *bucket.polled_at.lock() = Some(Instant::now());
        let poll_id = format!("{:032x}", random_number()?);
        let args = [GROUP, consumer, &count.to_string(), &poll_id];
        let polled: Vec<Value> = convert(POLL.run(&self.redis, &[&bucket.stream, &bucket.looks], &args).await?)?;
        if polled.len() >= count {
            bucket.has_arrivals.store(true, Ordering::Release);
        }
        polled.into_iter().map(|entry| self.first_delivery(entry)).collect()
    }

    /// Converts a stream entry into its first delivery.
    fn first_delivery(&self, entry: Value) -> Result<DeliveryAt, RedisError> {
        let (stream_id, fields): (String, Vec<Vec<u8>>) = convert(entry)?;
        self.deliver(stream_id, fields, 1)
    }

    /// Reads a stream entry, whose `fields` are names and values in turn.
    fn deliver(&self, stream_id: String, fields: Vec<Vec<u8>>, attempt: u32) -> Result<DeliveryAt, RedisError> {
        let mut values = fields.into_iter().skip(1).step_by(2);
        let entry = EntryBytes::new(values.next().ok_or_else(unreadable)?);
        let height = values.next().and_then(|text| String::from_utf8(text).ok()?.parse::<u64>().ok()).unwrap_or(0);
        let hash = entry.hash();
        let mut stream_ids = self.stream_ids.lock();
        if stream_ids.len() < MAX_CACHED_IDS {
            stream_ids.insert(hash, stream_id);
        }
        Ok(DeliveryAt::new(Delivery { hash, entry, attempt }, Height(height)))
    }
}

impl Bucket {
    fn is_due(&self, now: Instant) -> bool {
        let polled_at = *self.polled_at.lock();
        let is_old = polled_at.is_none_or(|at| now.saturating_duration_since(at) >= POLL_INTERVAL);
        is_old || self.has_arrivals.load(Ordering::Acquire)
    }
}

impl From<RedisError> for QueueError {
    fn from(error: RedisError) -> Self {
        Self::Unavailable(error.to_string())
    }
}

#[async_trait]
impl BallotQueue for RedisQueue {
    async fn submit(&self, entry: EntryBytes) -> Result<SubmitOutcome, QueueError> {
        self.submit_at(entry, Height(0)).await
    }

    async fn take(&self, consumer: &str, max: usize, wait: Duration) -> Result<Vec<Delivery>, QueueError> {
        self.take_with_heights(consumer, max, wait).await.map(without_heights)
    }

    async fn reclaim(&self, consumer: &str, max: usize, idle: Duration) -> Result<Vec<Delivery>, QueueError> {
        self.reclaim_with_heights(consumer, max, idle).await.map(without_heights)
    }

    async fn submit_at(&self, entry: EntryBytes, height: Height) -> Result<SubmitOutcome, QueueError> {
        let hash = entry.hash();
        let bucket = &self.shared.buckets[self.bucket_of(&hash)];
        let keys = [&bucket.stream, &bucket.known, &bucket.channel];
        let (bound, height) = (self.bound().to_string(), height.0.to_string());
        let args: [&[u8]; 5] = [&hash.0, entry.as_slice(), bound.as_bytes(), GROUP.as_bytes(), height.as_bytes()];
        let answer = match SUBMIT.run(&self.shared.redis, &keys, &args).await {
            // A server that is out of memory counts as a full queue.
            Err(error) if error.code() == Some("OOM") => "full".to_owned(),
            result => convert::<String>(result?)?,
        };
        match answer.as_str() {
            "queued" => Ok(SubmitOutcome::Queued),
            "present" => Ok(SubmitOutcome::Present),
            "full" => Err(QueueError::Full { capacity: self.layout.capacity, retry_after: RETRY_AFTER }),
            other => Err(QueueError::Unavailable(format!("Redis answered `{other}`"))),
        }
    }

    async fn take_with_heights(&self, consumer: &str, max: usize, wait: Duration) -> Result<Vec<DeliveryAt>, QueueError> {
        self.listen();
        let deadline = Instant::now() + wait.min(MAX_WAIT);
        if max == 0 {
            return Ok(Vec::new());
        }
        let turn = self.calls.fetch_add(1, Ordering::Relaxed);
        // A notification may still be in transit when a short wait ends, so such a call polls each own bucket, and awaits these
        // polls; the Redis timeout bounds them. A call that can wait longer needs no such polls, which nearly always find nothing.
        let mut unseen = if wait < POLL_INTERVAL { self.own(turn) } else { VecDeque::new() };
        let in_flight = Arc::new(AtomicUsize::new(0));
        loop {
            let has_seen_all = unseen.is_empty() && in_flight.load(Ordering::Acquire) == 0;
            if let Some(deliveries) = self.shared.take_polled(max)? {
                return Ok(deliveries);
            }
            let now = Instant::now();
            if has_seen_all && now >= deadline {
                return Ok(Vec::new());
            }
            self.start_polls(consumer, max, turn, &mut unseen, &in_flight);
            let until = if has_seen_all { deadline.min(now + POLL_INTERVAL) } else { now + POLL_INTERVAL };
            let _ = timeout_at(until, self.shared.changed.notified()).await; // poll again either way
        }
    }

    async fn acknowledge(&self, hashes: &[EntryHash]) -> Result<(), QueueError> {
        {
            // Drop polled entries that are acknowledged before anyone took them.
            let settled: HashSet<_> = hashes.iter().collect();
            self.shared.polled.lock().deliveries.retain(|polled| !settled.contains(&polled.delivery.hash));
        }
        let mut by_bucket: Vec<Vec<Vec<u8>>> = vec![Vec::new(); self.shared.buckets.len()];
        {
            let mut stream_ids = self.shared.stream_ids.lock();
            for hash in hashes {
                let stream_id = stream_ids.remove(hash).unwrap_or_default();
                by_bucket[self.bucket_of(hash)].extend([hash.0.to_vec(), stream_id.into_bytes()]);
            }
        }
        let settling = self.shared.buckets.iter().zip(&by_bucket).flat_map(|(bucket, pairs)| {
            pairs.chunks(2 * ACK_BATCH_ENTRIES).map(move |some| async move {
                let mut args = vec![GROUP.as_bytes().to_vec()];
                args.extend_from_slice(some);
                ACKNOWLEDGE.run(&self.shared.redis, &[&bucket.stream, &bucket.known], &args).await
            })
        });
        try_join_all(settling).await?;
        Ok(())
    }

    async fn reclaim_with_heights(&self, consumer: &str, max: usize, idle: Duration) -> Result<Vec<DeliveryAt>, QueueError> {
        let mut deliveries = Vec::new();
        for bucket in &self.shared.buckets {
            let most = max - deliveries.len();
            if most == 0 {
                break;
            }
            let keys = [&bucket.stream, &bucket.known, &bucket.dead, &bucket.given_up];
            let numbers = [idle.as_millis().to_string(), most.to_string(), MAX_DELIVERIES.to_string()];
            let args = [GROUP, consumer, &numbers[0], &numbers[1], &numbers[2]];
            let answer = RECLAIM.run(&self.shared.redis, &keys, &args).await?;
            for item in answer.into_sequence().map_err(|_| unreadable())? {
                let (stream_id, attempt, fields): (String, u32, Vec<Vec<u8>>) = convert(item)?;
                deliveries.push(self.shared.deliver(stream_id, fields, attempt)?);
            }
        }
        Ok(deliveries)
    }

    async fn depth(&self) -> Result<QueueDepth, QueueError> {
        let asked = self
            .shared
            .buckets
            .iter()
            .map(|bucket| async move { DEPTH.run(&self.shared.redis, &[&bucket.stream, &bucket.given_up], &[GROUP]).await });
        let mut depth = QueueDepth { capacity: self.layout.capacity, ..QueueDepth::default() };
        for answer in try_join_all(asked).await? {
            let (length, taken, dead): (usize, usize, usize) = convert(answer)?;
            depth.waiting += length.saturating_sub(taken);
            depth.taken += taken;
            depth.dead += dead;
        }
        Ok(depth)
    }
}

fn unreadable() -> RedisError {
    RedisError::Unexpected("an entry of the queue cannot be read".to_owned())
}

impl fmt::Debug for RedisQueue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("RedisQueue").field("redis", &self.shared.redis).field("layout", &self.layout).finish_non_exhaustive()
    }
}

//! A store on Redis.
//!
//! ```text
//!  NS:{TAG}:CLASS:PATH      string: version (20 digits) · writer (8 bytes) · value
//!  NS:{TAG}:CLASS:{paths}   sorted set of the paths, in lexical order
//!  NS:{TAG}:CLASS:{ends}    sorted set of the paths of expiring values, by expiry; swept by later writes
//!  NS:{TAG}:ephemeral:{done}:BATCH   marker of an applied batch
//! ```
//!
//! A batch is one script in one slot, so it is atomic. Versions have a fixed width and compare as text, because Lua numbers are
//! exact only up to 2^53.
//!
//! A batch whose response was lost is sent again. It recognises its random `writer` id in a value and only repeats the response.
//! That id may have been overwritten, and a deletion leaves none. So a batch that could conflict with itself or restore an old
//! account also writes a short-lived marker key. If that key is lost, the retry may report a conflict.
//!
//! A batch waits while its slot migrates, because it names keys that do not exist. Naming fewer would not help. The old server
//! refuses to create a key, and the new one cannot tell a key that is absent from one that has yet to arrive, so it would misjudge
//! conditions and start a second index. Only a layout with one key for each tag could write meanwhile.

use std::fmt;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use ::redis::Value;
use async_trait::async_trait;
use voting_core::seams::store::MAX_LIST;
use voting_core::seams::{Condition, KeyClass, Op, Store, StoreError, StoreKey, Versioned};

use super::rules::check_batch;
use crate::redis::{Redis, RedisError, Script};

/// Digits of a version.
const VERSION_DIGITS: usize = 20;
/// Bytes before the value.
const HEADER_BYTES: usize = VERSION_DIGITS + 8;
/// Caps a time to live at a century.
const MAX_TTL: Duration = Duration::from_secs(100 * 365 * 86_400);
/// The lifetime of a batch's marker key: longer than a call is retried.
const BATCH_MARKER_TTL: Duration = Duration::from_secs(60);
const CLASSES: [KeyClass; 4] = [KeyClass::Projection, KeyClass::Queue, KeyClass::Account, KeyClass::Ephemeral];

/// KEYS: one per operation; then paths and ends of each class; then the key that remembers the batch.
/// ARGV: writer, whether to remember, number of operations; then per operation
/// kind, condition, argument, class (1 to 4), path, time to live in ms or empty, value.
static BATCH: Script = Script::new(
    r"
local writer, remember, count = ARGV[1], ARGV[2], tonumber(ARGV[3])
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
local done = KEYS[count + 9]
if remember ~= '' and redis.call('EXISTS', done) == 1 then return {'done'} end
local decisions = {}
for i = 1, count do
  local at = 3 + (i - 1) * 7
  local kind, condition, argument = ARGV[at + 1], ARGV[at + 2], ARGV[at + 3]
  local head = redis.call('GETRANGE', KEYS[i], 0, 27)
  local version = nil
  if head ~= '' then
    version = string.sub(head, 1, 20)
    if string.sub(head, 21, 28) == writer then return {'done'} end
  end
  if condition == 'version' and version ~= argument then return {'conflict', i, version or ''} end
  if condition == 'absent' and version then return {'conflict', i, version} end
  if kind == 'delete' then
    decisions[i] = 'delete'
  elseif condition == 'height' then
    if version and argument <= version then decisions[i] = 'skip' else decisions[i] = argument end
  elseif version then
    if version >= '00009007199254740991' then return {'last', i, version} end
    decisions[i] = string.format('%020.0f', tonumber(version) + 1)
  else
    decisions[i] = '00000000000000000001'
  end
end
local swept = {}
for i = 1, count do
  local at = 3 + (i - 1) * 7
  local class, path, ttl = tonumber(ARGV[at + 4]), ARGV[at + 5], ARGV[at + 6]
  local paths, ends = KEYS[count + 2 * class - 1], KEYS[count + 2 * class]
  if decisions[i] == 'delete' then
    if redis.call('DEL', KEYS[i]) == 1 then
      redis.call('ZREM', paths, path)
      redis.call('ZREM', ends, path)
    end
  elseif decisions[i] ~= 'skip' then
    local value = decisions[i] .. writer .. ARGV[at + 7]
    redis.call('ZADD', paths, 0, path)
    if ttl == '' then
      redis.call('SET', KEYS[i], value)
      redis.call('ZREM', ends, path)
    else
      redis.call('SET', KEYS[i], value, 'PX', ttl)
      redis.call('ZADD', ends, now + tonumber(ttl), path)
      swept[class] = true
    end
  end
end
for class in pairs(swept) do
  local paths, ends = KEYS[count + 2 * class - 1], KEYS[count + 2 * class]
  for _, path in ipairs(redis.call('ZRANGEBYSCORE', ends, '-inf', now - 1000, 'LIMIT', 0, 20)) do
    redis.call('ZREM', paths, path)
    redis.call('ZREM', ends, path)
  end
end
if remember ~= '' then redis.call('SET', done, '', 'PX', remember) end
return {'done'}
",
);

/// KEYS: the path index. ARGV: key prefix, path prefix, lower bound, limit. Returns alternating paths and values.
///
/// The values are not in KEYS, so during a slot migration a value on the other server would look expired. Reading it together
/// with a second key raises an error instead, and the call is retried.
static LIST: Script = Script::new(
    r"
local before, prefix, from, limit = ARGV[1], ARGV[2], ARGV[3], tonumber(ARGV[4])
local found = {}
local page = math.min(limit + 16, 512)
local beyond = '(' .. prefix .. string.char(255) -- no text has this byte
while true do
  local paths = redis.call('ZRANGEBYLEX', KEYS[1], from, beyond, 'LIMIT', 0, page)
  for _, path in ipairs(paths) do
    local both = redis.pcall('MGET', before .. path, KEYS[1])
    if both.err then return redis.error_reply('TRYAGAIN ' .. both.err) end
    local value = both[1]
    if value then
      found[#found + 1] = path
      found[#found + 1] = value
      if #found == 2 * limit then return found end
    end
  end
  if #paths < page then return found end
  from = '(' .. paths[#paths]
end
",
);

/// A [`Store`] on a Redis Cluster or a single server.
pub struct RedisStore {
    redis: Redis,
    is_closed: AtomicBool,
}

impl RedisStore {
    /// A store in the connection's namespace.
    #[must_use]
    pub fn new(redis: Redis) -> Self {
        Self { redis, is_closed: AtomicBool::new(false) }
    }

    fn check_open(&self) -> Result<(), StoreError> {
        if self.is_closed.load(Ordering::Acquire) {
            return Err(StoreError::Unavailable("it has been closed".to_owned()));
        }
        Ok(())
    }
}

impl From<RedisError> for StoreError {
    fn from(error: RedisError) -> Self {
        match error {
            RedisError::Unexpected(what) => Self::Damaged(what),
            error => Self::Unavailable(error.to_string()),
        }
    }
}

#[async_trait]
impl Store for RedisStore {
    async fn get(&self, key: &StoreKey) -> Result<Option<Versioned>, StoreError> {
        self.check_open()?;
        let found: Option<Vec<u8>> = self.redis.get(::redis::cmd("GET").arg(self.redis.keys().value(key))).await?;
        found.map(|bytes| parse(key, bytes)).transpose()
    }

    async fn batch(&self, ops: Vec<Op>) -> Result<(), StoreError> {
        self.check_open()?;
        check_batch(&ops)?;
        let Some(first) = ops.first() else { return Ok(()) };
        let tag = first.key().tag().to_owned();
        let mut writer = [0; 8];
        getrandom::fill(&mut writer).map_err(|error| StoreError::Unavailable(format!("no randomness: {error}")))?;
        let (keys, args) = self.invocation(&tag, &ops, writer);
        let answer = BATCH.run(&self.redis, &keys, &args).await?;
        verdict(&ops, answer)?;
        if ops.iter().any(|op| must_not_repeat(op) && self.redis.awaits_replicas_for(op.key())) {
            self.redis.replicate(&self.marker(&tag, writer), BATCH_MARKER_TTL).await?;
        }
        Ok(())
    }

    async fn list(
        &self,
        tag: &str,
        class: KeyClass,
        prefix: &str,
        after: Option<&str>,
        limit: usize,
    ) -> Result<Vec<(StoreKey, Versioned)>, StoreError> {
        self.check_open()?;
        let limit = limit.min(MAX_LIST);
        if limit == 0 {
            return Ok(Vec::new());
        }
        let from = match after {
            Some(after) if after >= prefix => format!("({after}"),
            _ => format!("[{prefix}"),
        };
        let keys = self.redis.keys();
        let args = [keys.values(tag, class), prefix.to_owned(), from, limit.to_string()];
        let answer = LIST.run(&self.redis, &[keys.paths(tag, class)], &args).await?;
        let found: Vec<Vec<u8>> = crate::redis::convert(answer)?;
        let mut found = found.into_iter();
        let mut rows = Vec::new();
        while let (Some(path), Some(value)) = (found.next(), found.next()) {
            let path = String::from_utf8(path).map_err(|_| StoreError::Damaged(format!("a path of `{tag}` is not text")))?;
            let key = StoreKey::new(tag, class, path)?;
            let row = parse(&key, value)?;
            rows.push((key, row));
        }
        Ok(rows)
    }

    async fn purge(&self) -> Result<bool, StoreError> {
        self.check_open()?;
        Ok(self.redis.purge().await?)
    }

    async fn close(&self) -> Result<(), StoreError> {
        self.is_closed.store(true, Ordering::Release);
        Ok(())
    }
}

impl RedisStore {
    fn marker(&self, tag: &str, writer: [u8; 8]) -> String {
        self.redis.keys().done(tag, &u64::from_be_bytes(writer).to_string())
    }

    fn invocation(&self, tag: &str, ops: &[Op], writer: [u8; 8]) -> (Vec<String>, Vec<Vec<u8>>) {
        let names = self.redis.keys();
        let mut keys: Vec<String> = ops.iter().map(|op| names.value(op.key())).collect();
        for class in CLASSES {
            keys.extend([names.paths(tag, class), names.ends(tag, class)]);
        }
        keys.push(self.marker(tag, writer));
        let remember = if ops.iter().any(must_not_repeat) { BATCH_MARKER_TTL.as_millis().to_string() } else { String::new() };
        let mut args = vec![writer.to_vec(), remember.into_bytes(), ops.len().to_string().into_bytes()];
        for op in ops {
            let (kind, condition, value, ttl) = match op {
                Op::Put { value, condition, expires_in, .. } => ("put", condition, value.clone(), expires_in.as_ref()),
                Op::Delete { condition, .. } => ("delete", condition, Vec::new(), None),
            };
            let (condition, argument) = match condition {
                Condition::Any => ("any", String::new()),
                Condition::Absent => ("absent", String::new()),
                Condition::Version(version) => ("version", padded(*version)),
                Condition::Height(height) => ("height", padded(*height)),
            };
            // Redis rejects a zero time to live, so use one millisecond.
            let ttl = ttl.map_or_else(String::new, |ttl| (*ttl).min(MAX_TTL).as_millis().max(1).to_string());
            let class = CLASSES.iter().position(|class| *class == op.key().class()).unwrap_or_default() + 1;
            let texts = [kind.to_owned(), condition.to_owned(), argument, class.to_string(), op.key().path().to_owned(), ttl];
            args.extend(texts.map(String::into_bytes));
            args.push(value);
        }
        (keys, args)
    }
}

fn must_not_repeat(op: &Op) -> bool {
    let (Op::Put { condition, .. } | Op::Delete { condition, .. }) = op;
    op.key().class() == KeyClass::Account || matches!(condition, Condition::Absent | Condition::Version(_))
}

fn padded(version: u64) -> String {
    format!("{version:0VERSION_DIGITS$}")
}

fn parse(key: &StoreKey, mut bytes: Vec<u8>) -> Result<Versioned, StoreError> {
    let damaged = || StoreError::Damaged(format!("the value of {key} does not begin with its version"));
    let digits = bytes.get(..VERSION_DIGITS).filter(|_| bytes.len() >= HEADER_BYTES).ok_or_else(damaged)?;
    let version = std::str::from_utf8(digits).ok().and_then(|digits| digits.parse().ok()).ok_or_else(damaged)?;
    bytes.drain(..HEADER_BYTES);
    Ok(Versioned { value: bytes, version })
}

/// Converts the script's response into the result of the batch.
fn verdict(ops: &[Op], answer: Value) -> Result<(), StoreError> {
    let unexpected = || StoreError::Damaged("the answer to a batch cannot be read".to_owned());
    let answer = answer.into_sequence().map_err(|_| unexpected())?;
    let text = |index: usize| answer.get(index).and_then(|value| crate::redis::convert::<String>(value.clone()).ok());
    let key = || {
        let place: usize = text(1)?.parse().ok()?;
        Some(ops.get(place.checked_sub(1)?)?.key().clone())
    };
    match text(0).as_deref() {
        Some("done") => Ok(()),
        Some("conflict") => {
            let actual = text(2).filter(|version| !version.is_empty());
            let actual = actual.map(|version| version.parse().map_err(|_| unexpected())).transpose()?;
            Err(StoreError::Conflict { key: key().ok_or_else(unexpected)?, actual })
        }
        Some("last") => Err(StoreError::Batch(format!("{} has the last possible version", key().ok_or_else(unexpected)?))),
        _ => Err(unexpected()),
    }
}

impl fmt::Debug for RedisStore {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("RedisStore").field("redis", &self.redis).finish_non_exhaustive()
    }
}

#[cfg(all(test, feature = "local-redis"))]
mod tests {
    use super::*;
    use crate::local::RedisServers;

    #[tokio::test]
    async fn a_write_whose_marker_the_master_lacks_is_reported_as_lost() {
        let servers = RedisServers::single();
        let store = RedisStore::new(Redis::lazy(servers.config("lost")));
        let replicated = store.redis.replicate(&store.marker("tag", [0; 8]), BATCH_MARKER_TTL).await;
        assert!(matches!(replicated, Err(StoreError::Unavailable(_))), "{replicated:?}");
    }

    #[tokio::test]
    async fn a_batch_that_is_sent_again_takes_place_once_whatever_happened_between() {
        let servers = RedisServers::single();
        let store = RedisStore::new(Redis::lazy(servers.config("again")));
        let key = |path: &str| StoreKey::new("tag", KeyClass::Account, path).unwrap();
        let put = |path, condition| Op::Put { key: key(path), value: Vec::new(), condition, expires_in: None };
        let delete = |path, condition| Op::Delete { key: key(path), condition };
        store.batch(vec![put("old", Condition::Any)]).await.unwrap();
        let cases = [
            (vec![delete("old", Condition::Version(1)), put("new", Condition::Absent)], vec![]),
            (vec![put("changed", Condition::Absent)], vec![put("changed", Condition::Any)]),
            (vec![put("ended", Condition::Any)], vec![delete("ended", Condition::Any)]),
        ];
        for ((ops, between), writer) in cases.into_iter().zip(0..) {
            let (keys, args) = store.invocation("tag", &ops, [writer; 8]);
            let send = async || verdict(&ops, BATCH.run(&store.redis, &keys, &args).await.unwrap());
            send().await.unwrap();
            store.batch(between).await.unwrap();
            send().await.unwrap();
        }
        assert!(store.get(&key("ended")).await.unwrap().is_none());
    }
}

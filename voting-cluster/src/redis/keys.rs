//! Every key and channel is built here.
//!
//! ```text
//!  NAMESPACE:{TAG}:CLASS:PATH
//! ```
//!
//! The hash tag in braces selects the slot, so keys with one tag can be changed atomically. The store, queue and lock backends
//! document their internal keys, and [`crate::projection`] the read models. These are the other main keys, where `P` is a chain,
//! `E` an election and `H` the first digit of a hash:
//!
//! | key or channel | content and expiry |
//! |---|---|
//! | `{accounts:H}:account:user:HASH` | account |
//! | `{access:H}:account:HASH` | hashed access token; 10 min |
//! | `{session:HASH}:account:family:ID` | session; 12 h; deleting it ends the session everywhere |
//! | tags `tokens:…`, `identity:…`, `provider:…`, `ticket:…`, `approval:…`, `alerts` | program tokens, and the state of sign-ins |
//! | `{roll:E:H}:account:voter:HASH`, `…:count` | voter; number of voters in this bucket |
//! | `{rolls}:account:election:E` | marker by which backups find a roll |
//! | `{members:P}:ephemeral:N`, `…:epochs`, `…:coordinator` | signed heartbeat of authority `N`, handovers as JSON, coordinator's index; 5 s |
//! | `{members:P}:ephemeral:version:HASH` | process name and version; 10 s |
//! | `{node:NAME}:ephemeral:messages`, `{nodes}:ephemeral:messages` | channels for messages, without direct links; the tags of an added chain begin with `chain:P:` |

use voting_core::ids::PartitionId;
use voting_core::seams::{KeyClass, StoreKey};

use super::Namespace;

/// Slots of a Redis Cluster.
const SLOTS: u16 = 16_384;

/// Builds keys and channels in a namespace.
#[derive(Debug, Clone)]
pub(crate) struct Keys(Namespace);

impl Keys {
    pub(crate) const fn new(namespace: Namespace) -> Self {
        Self(namespace)
    }

    fn key(&self, tag: &str, class: KeyClass, path: &str) -> String {
        format!("{}:{{{tag}}}:{}:{path}", self.0, class.as_str())
    }

    /// A value of the store.
    pub(crate) fn value(&self, key: &StoreKey) -> String {
        self.key(key.tag(), key.class(), key.path())
    }

    /// The common prefix of the value keys of a tag and class.
    pub(crate) fn values(&self, tag: &str, class: KeyClass) -> String {
        self.key(tag, class, "")
    }

    /// The sorted index of a tag's and class's paths. No path contains a brace, so it cannot collide with a value.
    pub(crate) fn paths(&self, tag: &str, class: KeyClass) -> String {
        self.key(tag, class, "{paths}")
    }

    /// The index of expiry times of a tag and class.
    pub(crate) fn ends(&self, tag: &str, class: KeyClass) -> String {
        self.key(tag, class, "{ends}")
    }

    /// The marker that a batch has been applied.
    pub(crate) fn done(&self, tag: &str, batch: &str) -> String {
        self.key(tag, KeyClass::Ephemeral, &format!("{{done}}:{batch}"))
    }

    /// A part of one bucket of the ballot queue.
    pub(crate) fn queue(&self, partition: PartitionId, bucket: u16, part: &str) -> String {
        self.key(&format!("queue:{}:{bucket}", partition.0), KeyClass::Queue, part)
    }

    /// The channel that announces arrivals in a bucket.
    pub(crate) fn queue_arrivals(&self, partition: PartitionId, bucket: u16) -> String {
        self.key(&format!("queue:{}:{bucket}", partition.0), KeyClass::Ephemeral, "arrivals")
    }

    /// A part of a lock.
    pub(crate) fn lock(&self, name: &str, part: &str) -> String {
        self.key(&format!("lock:{name}"), KeyClass::Ephemeral, part)
    }

    /// The channel of one client of the locks.
    pub(crate) fn lock_client(&self, client: &str) -> String {
        self.key(&format!("client:{client}"), KeyClass::Ephemeral, "turn")
    }

    /// The channel of a chain's messages to one node.
    pub(crate) fn node(&self, partition: PartitionId, name: &str) -> String {
        self.messages(partition, &format!("node:{name}"))
    }

    /// The channel of a chain's messages to all nodes.
    pub(crate) fn nodes(&self, partition: PartitionId) -> String {
        self.messages(partition, "nodes")
    }

    fn messages(&self, partition: PartitionId, to: &str) -> String {
        let tag = if partition == PartitionId::MAIN { to.to_owned() } else { format!("chain:{partition}:{to}") };
        self.key(&tag, KeyClass::Ephemeral, "messages")
    }
}

/// Returns a key's slot: the CRC-16 (XMODEM) of its hash tag, or of the whole key if it has none.
#[must_use]
pub fn slot_of(key: &str) -> u16 {
    let tag = key.find('{').and_then(|open| {
        let rest = &key[open + 1..];
        rest.find('}').filter(|length| *length > 0).map(|length| &rest[..length])
    });
    crc16(tag.unwrap_or(key).as_bytes()) % SLOTS
}

fn crc16(bytes: &[u8]) -> u16 {
    bytes.iter().fold(0, |crc, byte| {
        (0..8).fold(crc ^ (u16::from(*byte) << 8), |crc, _| if crc & 0x8000 == 0 { crc << 1 } else { (crc << 1) ^ 0x1021 })
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    fn keys() -> Keys {
        Keys::new(Namespace::new("n").unwrap())
    }

    #[test]
    fn slots_are_those_of_the_specification() {
        assert_eq!(crc16(b"123456789"), 0x31c3);
        assert_eq!(slot_of("foo"), 12_182);
        assert_eq!(slot_of("{user1000}.following"), slot_of("{user1000}.followers"));
        assert_eq!(slot_of("foo{}{bar}"), crc16(b"foo{}{bar}") % SLOTS, "an empty tag is none");
        assert_eq!(slot_of("foo{{bar}}zap"), slot_of("{bar"));
    }

    #[test]
    fn keys_of_a_tag_share_a_slot_and_differ() {
        let keys = keys();
        let key = StoreKey::new("e:1", KeyClass::Account, "a:b").unwrap();
        let built = [
            keys.value(&key),
            keys.values("e:1", KeyClass::Account),
            keys.paths("e:1", KeyClass::Account),
            keys.ends("e:1", KeyClass::Account),
            keys.done("e:1", "7"),
        ];
        assert_eq!(built[0], "n:{e:1}:account:a:b");
        assert!(built.iter().all(|key| slot_of(key) == slot_of("{e:1}")));
        assert_eq!(built.iter().collect::<BTreeSet<_>>().len(), built.len());
    }

    #[test]
    fn buckets_of_the_queue_spread_over_the_slots() {
        let slots: BTreeSet<_> =
            (0..8).map(|bucket| slot_of(&keys().queue(PartitionId(0), bucket, "stream")) * 3 / SLOTS).collect();
        assert_eq!(slots.len(), 3, "three shards of a third of the slots each get some");
        let bucket = keys();
        assert_eq!(slot_of(&bucket.queue(PartitionId(0), 3, "stream")), slot_of(&bucket.queue_arrivals(PartitionId(0), 3)));
    }

    #[test]
    fn names_of_locks_cannot_reach_other_keys() {
        let names = ["a", "}", "a}:ephemeral:holder", "{", "a:b"];
        let built: BTreeSet<_> = names.iter().flat_map(|name| ["holder", "fence"].map(|part| keys().lock(name, part))).collect();
        assert_eq!(built.len(), 2 * names.len());
        for name in names {
            assert_eq!(slot_of(&keys().lock(name, "holder")), slot_of(&keys().lock(name, "fence")));
        }
    }
}

//! Fuzz targets for messages, journal records and the engine. Each accepts any bytes, and panics only if an invariant is
//! violated. See [`voting_core::testing::fuzz`].

mod host;
mod script;
mod seeds;

pub use seeds::seeds;
use voting_core::ids::View;
use voting_core::seams::JournalRecord;
use voting_core::testing::fuzz::{Target, check_canonical};

use crate::config::{EngineConfig, OBSERVER};
use crate::engine::Engine;
use crate::journal::{Record, StoredRecord};
use crate::message::{Message, ViewReport};

/// Every target of this crate.
pub const TARGETS: [Target; 3] = [
    Target { name: "consensus_message", run: message, variants: 1_000 },
    Target { name: "consensus_journal", run: journal, variants: 1_000 },
    Target { name: "consensus_engine", run: engine, variants: 200 },
];

/// Checks that a message is either rejected or canonically encoded.
pub fn message(data: &[u8]) {
    check_canonical::<Message>(data);
    check_canonical::<ViewReport>(data);
}

/// Checks that recovery rejects a malformed journal record, and that a well-formed one survives a round trip.
pub fn journal(data: &[u8]) {
    let written = check_canonical::<StoredRecord>(data);
    let record = JournalRecord { view: View(u64::MAX), bytes: data.to_vec() };
    let (key, epoch) = host::authority(host::ME);
    let config = EngineConfig::new(host::CHAIN, epoch.clone(), host::ME, key.clone());
    let started = Engine::recover(config, None, std::slice::from_ref(&record));
    assert!(written.is_some() || started.is_err(), "what cannot be read is no journal");
    let observer = EngineConfig::new(host::CHAIN, epoch, OBSERVER, key);
    drop(Engine::recover(observer, None, std::slice::from_ref(&record)));
    if let Some(StoredRecord { epoch, record }) = written {
        let again = record.to_journal(epoch);
        assert_eq!(again.bytes, data);
        assert_eq!(Record::from_journal(&again), Ok((epoch, record)));
    }
}

/// Runs one engine with an honest host and three peers that `data` controls. `script.rs` defines the format.
pub fn engine(data: &[u8]) {
    script::play(data);
}

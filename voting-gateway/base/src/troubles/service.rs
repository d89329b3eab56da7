//! The troubles that this gateway has at the moment.

use std::collections::BTreeMap;

use parking_lot::Mutex;
use serde::{Deserialize, Serialize};

/// Something that the server cannot put right by itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Trouble {
    /// The continuous copy cannot be written or checked.
    Copy,
    /// The disk of the data folder is full, or nearly.
    Disk,
    /// The clock has jumped.
    Clock,
    /// The certificate for HTTPS cannot be obtained or renewed.
    Certificate,
    /// The receiver of a webhook keeps failing.
    Webhook,
    /// The partner that guards this server's elections cannot do its part.
    Partner,
    /// This server cannot do its part as another's partner.
    Guarding,
    /// The last scheduled backup failed, or none is scheduled.
    Backup,
    /// Backups still hold data that was erased more than a month ago.
    OldBackups,
    /// Redis may lose data, or cannot take any.
    Redis,
    /// The store has lost recent changes.
    Outdated,
}

impl Trouble {
    pub const ALL: [Self; 11] = [
        Self::Copy,
        Self::Disk,
        Self::Clock,
        Self::Certificate,
        Self::Webhook,
        Self::Partner,
        Self::Guarding,
        Self::Backup,
        Self::OldBackups,
        Self::Redis,
        Self::Outdated,
    ];
}

/// The current troubles. They are kept in memory, because a full disk is one of them.
#[derive(Debug, Default)]
pub struct Troubles(Mutex<BTreeMap<Trouble, String>>);

impl Troubles {
    /// Reports a trouble in one English sentence, or its end with `None`. Repeating a report is harmless.
    pub fn set(&self, trouble: Trouble, detail: Option<String>) {
        let mut current = self.0.lock();
        match detail {
            Some(detail) => current.insert(trouble, detail),
            None => current.remove(&trouble),
        };
    }

    /// Returns each current trouble with its sentence.
    pub fn current(&self) -> BTreeMap<Trouble, String> {
        self.0.lock().clone()
    }
}

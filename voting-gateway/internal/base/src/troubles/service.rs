//! The troubles that this gateway has at the moment.

use std::collections::{BTreeMap, BTreeSet};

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

/// What is known about a trouble.
#[derive(Debug, Clone)]
pub struct Report {
    /// In English sentences.
    pub detail: String,
    /// One word for each cause, if it can have several at once. A further cause is worth a further mail.
    pub causes: BTreeSet<String>,
}

/// The current troubles. They are kept in memory, because a full disk is one of them.
#[derive(Debug, Default)]
pub struct Troubles(Mutex<BTreeMap<Trouble, Report>>);

impl Troubles {
    /// Reports a trouble in one English sentence, or its end with `None`. Repeating a report is harmless.
    pub fn set(&self, trouble: Trouble, detail: Option<String>) {
        self.report(trouble, detail.map(|detail| Report { detail, causes: BTreeSet::new() }));
    }

    /// Like [`Self::set`], for a trouble that can have several causes.
    pub fn report(&self, trouble: Trouble, report: Option<Report>) {
        let mut current = self.0.lock();
        match report {
            Some(report) => current.insert(trouble, report),
            None => current.remove(&trouble),
        };
    }

    /// Returns each current trouble with its sentence.
    pub fn current(&self) -> BTreeMap<Trouble, String> {
        self.0.lock().iter().map(|(trouble, report)| (*trouble, report.detail.clone())).collect()
    }

    /// Returns each current trouble with its report.
    pub fn reports(&self) -> BTreeMap<Trouble, Report> {
        self.0.lock().clone()
    }
}

//! The list of erased elections, which keeps a restore from bringing their data back.
//!
//! A backup cannot know of an erasure that came after it. The ledger does, but may be lost together with the store. So the server
//! also lists the erasures in its data folder and beside its backups. A list holds ids only, and never gets shorter:
//!
//! ```text
//!  election ID      its roll, its mail records and its secret stay erased
//!  key PUBLIC-KEY   so does this key of the server as a trustee
//! ```

use std::collections::BTreeSet;
use std::fmt::Write as _;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use std::{fs, io};

use tokio::sync::watch;
use tracing::warn;
use voting_cluster::{durable, private, projection, shutdown};
use voting_core::codec::Canonical as _;
use voting_core::crypto::PublicKey;
use voting_core::ids::{Digest, ElectionId};
use voting_core::seams::{Store, StoreError, StoreKey};
use voting_core::state::{LedgerState, Record, Recorded};
use voting_core::time::Timestamp;
use voting_gateway_base::store::Erasure;
use voting_gateway_elections::elections::custody::server_in;
use voting_gateway_elections::elections::forget::users_of;
use voting_gateway_ledger::ledger::Ledgers;

use super::{BackupError, RecordKind, blocking, classify};
use crate::durable::sync_folder;

/// How often the lists are compared with the ledger.
const POLL_INTERVAL: Duration = Duration::from_secs(1);
/// The pause after a list could not be written.
const RETRY_DELAY: Duration = Duration::from_secs(60);
/// Digits of the genesis in a list's name: networks may share a folder.
const GENESIS_DIGITS: usize = 8;
const HEADER: &str = "# Erased elections. Keep this file beside the backups: a restore then leaves out their personal data.\n";

/// What must stay erased.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Erased {
    pub(super) elections: BTreeSet<ElectionId>,
    /// The public halves of the server's destroyed keys.
    keys: BTreeSet<String>,
    /// Elections that the store's read models do not know as erased.
    cleared: BTreeSet<ElectionId>,
}

impl Erased {
    /// Returns what the chains of a network record.
    pub(super) fn on(states: &[&LedgerState]) -> Self {
        let mut erased = Self::default();
        for state in states {
            for election in erasures(state).filter_map(|erasure| state.election(erasure.election)) {
                erased.elections.insert(election.id());
                let key = server_in(election.definition()).map(|(_, key)| key);
                let unused = key.filter(|key| states.iter().all(|state| users_of(state, *key).next().is_none()));
                erased.keys.extend(unused.map(|key| key.to_string()));
            }
        }
        erased
    }

    /// Reads a network's lists beside a backup, and in a data folder.
    pub(super) fn listed_for(backup: &Path, data: Option<&Path>, genesis: Digest) -> Result<Self, BackupError> {
        let mut erased = Self::default();
        for folder in backup.parent().into_iter().chain(data) {
            erased.add(Self::read(&list_in(folder, genesis))?);
        }
        Ok(erased)
    }

    pub(super) fn add(&mut self, other: Self) {
        self.elections.extend(other.elections);
        self.keys.extend(other.keys);
    }

    /// Adds these erasures to the list in a folder.
    pub(super) fn save(&self, folder: &Path, genesis: Digest) -> Result<(), BackupError> {
        let path = list_in(folder, genesis);
        let before = Self::read(&path)?;
        let mut all = before.clone();
        all.add(self.clone());
        if all == before {
            return Ok(());
        }
        let mut text = HEADER.to_owned();
        let elections = all.elections.iter().map(|id| ("election", id.to_string()));
        for (kind, id) in elections.chain(all.keys.into_iter().map(|key| ("key", key))) {
            let _ = writeln!(text, "{kind} {id}");
        }
        let written =
            private::create_folder(folder).and_then(|()| durable::swap(&path, text.as_bytes())).and_then(|()| sync_folder(folder));
        written.map_err(BackupError::file(&path))
    }

    /// Whether a restore must leave a record out. In a network, the read models in `store` tell what the ledger records, so the
    /// restore needs no list for that.
    pub(super) async fn covers(&mut self, store: &dyn Store, key: &StoreKey) -> Result<bool, StoreError> {
        let Some(kind) = classify(key.tag(), key.path()).filter(|kind| kind.erasure() != Erasure::Kept) else { return Ok(false) };
        if kind == RecordKind::TrusteeKey {
            return Ok(key.path().strip_prefix(kind.prefix()).is_some_and(|public| self.keys.contains(public)));
        }
        let Some(election) = kind.election_in(key.tag(), key.path()) else { return Ok(false) };
        if !self.elections.contains(&election) && !self.cleared.contains(&election) {
            let is_erased = projection::has_record(store, election, &Record::Erased).await?;
            let known = if is_erased { &mut self.elections } else { &mut self.cleared };
            known.insert(election);
        }
        Ok(self.elections.contains(&election))
    }

    fn read(path: &Path) -> Result<Self, BackupError> {
        let text = match fs::read_to_string(path) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => String::new(),
            read => read.map_err(BackupError::file(path))?,
        };
        let mut erased = Self::default();
        for (number, line) in (1..).zip(text.lines().map(str::trim)).filter(|(_, line)| !line.is_empty() && !line.starts_with('#'))
        {
            let taken = match line.split_once(' ') {
                Some(("election", id)) => id.parse().ok().map(|id| erased.elections.insert(id)),
                Some(("key", key)) => key.parse::<PublicKey>().ok().map(|key| erased.keys.insert(key.to_string())),
                _ => None,
            };
            let reason = || "expected `election ID` or `key PUBLIC-KEY`".to_owned();
            taken.ok_or_else(|| BackupError::Line { path: path.to_owned(), line: number, reason: reason() })?;
        }
        Ok(erased)
    }
}

/// `voting-1a2b3c4d.erased`
fn list_in(folder: &Path, genesis: Digest) -> PathBuf {
    folder.join(format!("voting-{:.GENESIS_DIGITS$}.erased", genesis.to_string()))
}

/// Returns the times of a chain's erasures.
pub fn times(state: &LedgerState) -> impl Iterator<Item = Timestamp> + '_ {
    erasures(state).map(|erasure| erasure.timestamp)
}

fn erasures(state: &LedgerState) -> impl Iterator<Item = Recorded> {
    state.records().filter(|recorded| recorded.record == Record::Erased)
}

/// Returns what the ledgers of a running gateway record.
fn of_gateway(ledgers: &Ledgers) -> Erased {
    Erased::on(&ledgers.chains().snapshot().states().collect::<Vec<_>>())
}

/// Keeps the list in `folder` up to date until `stop` becomes true, and then once more.
pub async fn keep_list(ledgers: Arc<Ledgers>, folder: PathBuf, mut stop: watch::Receiver<bool>) {
    let (genesis, mut saved, mut is_last) = (ledgers.genesis().digest(), Erased::default(), false);
    loop {
        let (erased, mut pause) = (of_gateway(&ledgers), POLL_INTERVAL);
        if erased != saved {
            let (list, to) = (erased.clone(), folder.clone());
            match blocking(&folder, move || list.save(&to, genesis)).await {
                Ok(()) => saved = erased,
                Err(error) => {
                    warn!(%error, "the list of erased elections was not written; it will be tried again");
                    pause = RETRY_DELAY;
                }
            }
        }
        if is_last {
            return;
        }
        tokio::select! {
            () = tokio::time::sleep(pause) => {}
            () = shutdown::requested(&mut stop) => is_last = true,
        }
    }
}

//! This server as the partner of others.
//!
//! ```text
//!  run ─▶ link, one per home ─▶ follow, one per election:
//!           └─ keys               home's answer ─▶ history ─▶ fork? ─▶ roll ─▶ alarms ─▶ statements ─▶ trustee ─▶ next request
//! ```
//!
//! Only `follow` and the tasks above it talk to home. `public` and `notices` work from the history that it has verified.

mod alarms;
mod failure;
mod follow;
mod fork;
mod history;
mod join;
mod judge;
mod keys;
mod link;
mod notices;
mod pairing;
mod public;
mod record;
mod remote;
mod replayed;
mod retention;
mod roll;
pub(crate) mod storage;
mod sums;
mod trustee;

pub use history::Replayed;
pub use public::{PublicElection, Visitor};

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use parking_lot::Mutex;
use tokio::sync::{Notify, Semaphore, watch};
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep};
use tracing::{info, warn};
use voting_api::GuardStanding;
use voting_cluster::shutdown;
use voting_core::ids::ElectionId;
use voting_core::seams::{Clock, Store, StoreError};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::troubles::{Trouble, Troubles};
use voting_gateway_ledger::ledger::{Ledgers, restores};
use voting_gateway_mailings::mail::Mail;
use voting_gateway_rolls::organisation::Organisation;

use self::link::Contact;
use self::notices::Notices;
use self::public::Visits;
use self::replayed::Recent;
use self::storage::Storage;

/// How often troubles are reported, and links that have failed are started again.
const LOOK_EVERY: Duration = Duration::from_secs(2);
const TIDY_EVERY: Duration = Duration::from_hours(1);
/// A purge would compete for the disk with the backup and the copy that are made at the start.
const FIRST_TIDY_AFTER: Duration = Duration::from_mins(5);
/// How long a key or a count waits for the continuous copy, before home is told that it does.
const COPY_PATIENCE: Duration = Duration::from_secs(8);

/// What a [`Guard`] is made of.
pub struct GuardParts {
    pub store: Arc<dyn Store>,
    pub clock: Arc<dyn Clock>,
    /// The gateways' secret.
    pub secret: [u8; 32],
    /// This server's own ledgers, which know its restores and its continuous copy.
    pub ledgers: Arc<Ledgers>,
    pub mail: Arc<Mail>,
    pub organisation: Arc<Organisation>,
    pub troubles: Arc<Troubles>,
    /// This server's name, unless its organisation's profile has one.
    pub office: String,
    pub public_url: Option<String>,
}

/// This server as the partner of others.
pub struct Guard {
    storage: Storage,
    clock: Arc<dyn Clock>,
    secret: [u8; 32],
    ledgers: Arc<Ledgers>,
    mail: Arc<Mail>,
    organisation: Arc<Organisation>,
    troubles: Arc<Troubles>,
    office: String,
    public_url: Option<String>,
    notices: Notices,
    /// Tells the links that a pairing has changed, or that an election has something to report.
    changed: watch::Sender<()>,
    /// By the id of the pairing.
    contacts: Mutex<BTreeMap<String, Contact>>,
    followed: Mutex<BTreeMap<ElectionId, Followed>>,
    /// Finished elections with news for their homes.
    to_report: Mutex<BTreeSet<(String, ElectionId)>>,
    recent: Recent,
    visits: Visits,
    /// Limits the mixes and decryptions at a time, so that this server's own elections keep a core.
    counts: Arc<Semaphore>,
    allows_private: AtomicBool,
    needs_no_copy: AtomicBool,
}

/// An election that a task is following.
#[derive(Default)]
struct Followed {
    /// Ends the wait for home, so that the task looks at its record again.
    wake: Arc<Notify>,
    replayed: Option<Arc<Replayed>>,
    /// The size of the history that it holds, complete or not.
    bytes: u64,
    /// What the administrator must know.
    trouble: Option<String>,
}

impl Guard {
    pub fn new(parts: GuardParts) -> Self {
        let GuardParts { store, clock, secret, ledgers, mail, organisation, troubles, office, public_url } = parts;
        Self {
            storage: Storage(store),
            clock,
            secret,
            ledgers,
            mail,
            organisation,
            troubles,
            office,
            public_url,
            notices: Notices::default(),
            changed: watch::Sender::new(()),
            contacts: Mutex::default(),
            followed: Mutex::default(),
            to_report: Mutex::default(),
            recent: Recent::default(),
            visits: Visits::default(),
            counts: Arc::new(Semaphore::new(2)),
            allows_private: AtomicBool::new(false),
            needs_no_copy: AtomicBool::new(false),
        }
    }

    /// Lets homes have addresses that the internet does not reach.
    pub fn allow_private(&self) {
        self.allows_private.store(true, Ordering::Relaxed);
    }

    fn allows_private(&self) -> bool {
        self.allows_private.load(Ordering::Relaxed)
    }

    /// Lets a demonstration guard elections without a continuous copy.
    pub fn do_without_copy(&self) {
        self.needs_no_copy.store(true, Ordering::Relaxed);
    }

    /// Whether the continuous copy works.
    pub fn has_copy(&self) -> bool {
        self.needs_no_copy.load(Ordering::Relaxed)
            || self.ledgers.copy_report().is_some_and(|copy| copy.is_current && copy.error.is_none())
    }

    /// Waits until the continuous copy has everything that is stored now. Returns false if it does not get there.
    async fn secure(&self) -> bool {
        self.needs_no_copy.load(Ordering::Relaxed) || self.ledgers.secure_store(COPY_PATIENCE).await
    }

    /// Returns the time of this server's own newest restore, whether of all of it or of its store alone.
    async fn own_restore(&self) -> Result<Option<Timestamp>, StoreError> {
        let of_store = self.storage.restored_at().await?;
        Ok(restores::all(self.ledgers.chains().snapshot().states()).iter().map(|restore| restore.timestamp).max().max(of_store))
    }

    /// Lets an election go on despite one of its alarms. The alarm stays public.
    pub async fn accept_alarm(&self, id: ElectionId, alarm: &str) -> Result<GuardStanding, Problem> {
        let now = self.clock.now();
        self.storage.try_change(id, |record| record.alarms.accept(alarm, now)).await?;
        info!(election = %id, alarm, "an administrator has accepted an alarm");
        self.report_again(id).await
    }

    /// Has home told of a change to an election's record, even if the election is over.
    async fn report_again(&self, id: ElectionId) -> Result<GuardStanding, Problem> {
        let record = self.storage.change(id, |record| record.is_settled = false).await?;
        // The task may be about to end, so the link is told as well.
        self.to_report.lock().insert((record.home.clone(), id));
        match self.followed.lock().get(&id) {
            Some(followed) => followed.wake.notify_one(),
            None => self.changed.send_replace(()),
        }
        Ok(record.standing())
    }

    /// Follows all homes and tells their members, until `stop` becomes true.
    pub async fn run(self: Arc<Self>, mut stop: watch::Receiver<bool>) {
        tokio::select! {
            () = self.keep_links() => {}
            () = self.keep_telling() => {}
            () = shutdown::requested(&mut stop) => {}
        }
    }

    async fn keep_links(self: &Arc<Self>) {
        let (mut links, mut running, mut changed) = (JoinSet::new(), BTreeMap::new(), self.changed.subscribe());
        let mut tidy_at = Instant::now() + FIRST_TIDY_AFTER;
        loop {
            changed.mark_unchanged();
            while links.try_join_next().is_some() {}
            running.retain(|_, link: &mut tokio::task::AbortHandle| !link.is_finished());
            let homes = self.storage.homes().await;
            for home in homes.iter().flatten().filter(|home| home.ended_at.is_none()) {
                running.entry(home.id.clone()).or_insert_with(|| links.spawn(Arc::clone(self).keep_link(home.id.clone())));
            }
            self.troubles.set(Trouble::Guarding, self.trouble());
            self.recent.forget_old();
            let guards_nobody = homes.is_ok_and(|homes| homes.is_empty());
            if !guards_nobody && Instant::now() >= tidy_at {
                tidy_at = Instant::now() + TIDY_EVERY;
                if let Err(problem) = self.tidy().await {
                    warn!(?problem, "the data of guarded elections could not be tidied; it will be tried again");
                }
            }
            tokio::select! {
                _ = changed.changed() => {}
                () = sleep(LOOK_EVERY), if !guards_nobody => {}
            }
        }
    }

    fn trouble(&self) -> Option<String> {
        let of_election = self.followed.lock().values().find_map(|followed| followed.trouble.clone());
        of_election.or_else(|| self.contacts.lock().values().find_map(Contact::trouble))
    }
}

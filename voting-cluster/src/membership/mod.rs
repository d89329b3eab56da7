//! Tracks which authorities are alive, using signed heartbeats.
//!
//! Each authority sends four heartbeats a second. It is suspected after 1.5 s of silence and considered down after 3 s. Safety
//! does not depend on this: consensus has its own timers, and a false suspicion only costs time.

mod detector;
mod heartbeat;
mod load;
mod versions;

pub use detector::{DOWN_AFTER, Detector, HEARTBEAT_EVERY, Health, SUSPECT_AFTER};
pub use heartbeat::Load;
pub use heartbeat::{Heartbeat, SignedHeartbeat};
pub(crate) use load::LoadMeter;
pub use versions::{Announcement, Build};

use std::sync::Arc;
use std::time::Duration;

use tokio::sync::{mpsc, watch};
use tokio::time::{Instant, MissedTickBehavior, interval};
use tracing::{debug, info, warn};
use voting_core::codec::Canonical;
use voting_core::epoch::{Authority, Epoch};
use voting_core::ids::ChainId;
use voting_core::seams::{Clock, Envelope};

use crate::sent::SentMessages;
use detector::TICK;

/// An authority's status, as seen from this process.
#[derive(Debug, Clone, PartialEq)]
pub struct Member {
    /// Its name.
    pub name: String,
    /// Whether it is alive.
    pub health: Health,
    /// Its latest heartbeat.
    pub heartbeat: Option<Heartbeat>,
    /// When that heartbeat arrived.
    pub heard: Option<Instant>,
    /// Its corrected time minus ours in milliseconds, not adjusted for network delay.
    pub clock_offset_ms: Option<i64>,
}

impl Member {
    /// Returns the time since its last heartbeat.
    #[must_use]
    pub fn silent_for(&self) -> Option<Duration> {
        self.heard.map(|at| at.elapsed())
    }
}

/// Verifies heartbeats and publishes the list of members.
pub struct Membership {
    chain: ChainId,
    epochs: watch::Receiver<Arc<Epoch>>,
    epoch: Arc<Epoch>,
    clock: Arc<dyn Clock>,
    detector: Detector,
    signed_here: Arc<SentMessages<Heartbeat>>,
    members: watch::Sender<Vec<Member>>,
}

impl Membership {
    /// Creates a tracker for the authorities of the current epoch, and a receiver for the member list.
    #[must_use]
    pub fn new(
        chain: ChainId,
        mut epochs: watch::Receiver<Arc<Epoch>>,
        clock: Arc<dyn Clock>,
    ) -> (Self, watch::Receiver<Vec<Member>>) {
        let epoch = Arc::clone(&epochs.borrow_and_update());
        let detector = Detector::new(epoch.len(), clock.monotonic());
        let (sender, receiver) = watch::channel(epoch.authorities.iter().map(unknown).collect());
        (Self { chain, epochs, epoch, clock, detector, signed_here: Arc::default(), members: sender }, receiver)
    }

    /// Spares the verification of the heartbeats that this process has signed for the chain.
    pub(crate) fn beside(self, signed_here: Arc<SentMessages<Heartbeat>>) -> Self {
        Self { signed_here, ..self }
    }

    /// Runs until the heartbeat channel closes.
    pub async fn run(mut self, mut heartbeats: mpsc::Receiver<Envelope>) {
        let mut tick = interval(TICK);
        tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
        loop {
            tokio::select! {
                biased;
                // Heartbeats first: those queued during a stall must be handled before health is evaluated.
                received = heartbeats.recv() => match received {
                    Some(envelope) => self.receive(&envelope),
                    None => return,
                },
                _ = tick.tick() => {
                    if self.epochs.has_changed().unwrap_or(false) {
                        self.begin_epoch();
                    }
                    self.update_health();
                }
            }
        }
    }

    /// Starts the member list of a new epoch. Whoever was alive stays so, or every change would look like a lost quorum for a moment.
    fn begin_epoch(&mut self) {
        let now = self.clock.monotonic();
        self.epoch = Arc::clone(&self.epochs.borrow_and_update());
        self.detector = Detector::new(self.epoch.len(), now);
        let mut members: Vec<_> = self.epoch.authorities.iter().map(unknown).collect();
        for before in self.members.borrow().iter().filter(|before| before.health == Health::Alive) {
            if let Some(index) = members.iter().position(|member| member.name == before.name) {
                self.detector.record_heartbeat(index, now);
                (members[index].health, members[index].heard) = (Health::Alive, before.heard);
            }
        }
        self.members.send_replace(members);
    }

    fn receive(&mut self, envelope: &Envelope) {
        let signed = match SignedHeartbeat::from_canonical(&envelope.bytes) {
            Ok(signed) => signed,
            Err(error) => return debug!(from = %envelope.from, %error, "not a heartbeat"),
        };
        if signed.epoch() != self.epoch.number {
            return; // a past or future epoch
        }
        let Some(heartbeat) = self.signed_here.find(&envelope.bytes).or_else(|| signed.verify(self.chain, &self.epoch)) else {
            return warn!(from = %envelope.from, "a heartbeat whose signature does not hold");
        };
        let index = usize::from(heartbeat.authority.0);
        let known = self.members.borrow().get(index).and_then(|member| member.heartbeat.as_ref().map(Heartbeat::order));
        if known.is_some_and(|known| heartbeat.order() <= known) {
            return; // a duplicate or replay
        }
        self.detector.record_heartbeat(index, self.clock.monotonic());
        let (now, health) = (self.clock.now(), self.detector.health(index));
        let offset =
            i64::try_from(heartbeat.at.as_millis()).unwrap_or(i64::MAX) - i64::try_from(now.as_millis()).unwrap_or(i64::MAX);
        self.members.send_modify(|members| {
            if let Some(member) = members.get_mut(index) {
                if member.health != health {
                    info!(authority = %member.name, before = %member.health, now = %health, "membership");
                }
                member.health = health;
                member.heartbeat = Some(heartbeat.clone());
                member.heard = Some(Instant::now());
                member.clock_offset_ms = Some(offset);
            }
        });
    }

    fn update_health(&mut self) {
        for change in self.detector.tick(self.clock.monotonic()) {
            self.members.send_modify(|members| {
                if let Some(member) = members.get_mut(change.member) {
                    warn!(authority = %member.name, before = %change.from, now = %change.to, "membership");
                    member.health = change.to;
                }
            });
        }
    }
}

fn unknown(authority: &Authority) -> Member {
    Member { name: authority.name.clone(), health: Health::Unknown, heartbeat: None, heard: None, clock_offset_ms: None }
}

impl std::fmt::Debug for Membership {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Membership").field("detector", &self.detector).finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use voting_core::testing::TestChain;

    use super::*;
    use crate::clock::SystemClock;

    #[test]
    fn authorities_who_stay_in_office_stay_alive() {
        let chain = TestChain::new(3);
        let (epochs, watched) = watch::channel(Arc::clone(chain.state.epoch()));
        let (mut membership, members) = Membership::new(chain.chain(), watched, Arc::new(SystemClock::new()));
        membership.members.send_modify(|members| members[..2].iter_mut().for_each(|member| member.health = Health::Alive));
        epochs.send_replace(Arc::new(chain.next_epoch(&[1, 2, 3])));
        membership.begin_epoch();
        let health: Vec<_> = members.borrow().iter().map(|member| member.health).collect();
        assert_eq!(health, [Health::Alive, Health::Unknown, Health::Unknown]);
    }
}

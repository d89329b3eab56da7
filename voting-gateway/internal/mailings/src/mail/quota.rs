//! The limit per day. Like the providers' own, it holds for any 24 hours, not for days of the calendar.
//!
//! A mail is counted in the store before it is sent. So neither a crash nor a second gateway can exceed the limit.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};
use voting_core::seams::{Store, StoreError};
use voting_core::time::Timestamp;
use voting_gateway_base::store::{RecordKind, Stored};

pub const DAY: Duration = Duration::from_secs(24 * 3_600);
/// Mails are counted in steps of ten minutes, which keeps the record small. Each counts until a day after the end of its step.
const STEP_MS: u64 = 10 * 60 * 1_000;

/// The number of mails by the time when they stop counting, in milliseconds.
#[derive(Debug, Default, PartialEq, Serialize, Deserialize)]
struct Counts(BTreeMap<u64, u32>);

impl Counts {
    fn expiry(sent: Timestamp) -> u64 {
        (sent.saturating_add(DAY).as_millis() / STEP_MS + 1) * STEP_MS
    }

    fn expire(&mut self, now: Timestamp) {
        self.0.retain(|expiry, _| *expiry > now.as_millis());
    }

    fn total(&self) -> u32 {
        self.0.values().sum()
    }

    /// Counts a mail, or returns the time when there is room for it.
    fn add(&mut self, now: Timestamp, limit: u32) -> Result<(), Timestamp> {
        let mut later = 0;
        for (expiry, count) in self.0.iter().rev() {
            later += count;
            if later >= limit {
                return Err(Timestamp::from_millis(*expiry).unwrap_or(now));
            }
        }
        *self.0.entry(Self::expiry(now)).or_default() += 1;
        Ok(())
    }
}

fn record(store: &dyn Store) -> Result<Stored<'_, Counts>, StoreError> {
    Ok(Stored::at(store, RecordKind::MailQuota.key(&[])?))
}

async fn change(
    store: &dyn Store,
    now: Timestamp,
    change: impl Fn(&mut Counts) -> Result<(), Timestamp>,
) -> Result<Result<(), Timestamp>, StoreError> {
    let apply = move |counts: &mut Counts| {
        counts.expire(now);
        Ok(change(counts))
    };
    record(store)?.update_or_default(apply).await
}

/// Returns the number of mails in the last 24 hours.
pub(super) async fn used(store: &dyn Store, now: Timestamp) -> Result<u32, StoreError> {
    let mut counts = record(store)?.get().await?.unwrap_or_default();
    counts.expire(now);
    Ok(counts.total())
}

/// Counts a mail that is about to be sent, or returns the time when it may be.
pub(super) async fn reserve(store: &dyn Store, now: Timestamp, limit: u32) -> Result<Result<(), Timestamp>, StoreError> {
    change(store, now, |counts| counts.add(now, limit)).await
}

/// Takes back the reservation made at `then`, for a mail that was not accepted.
pub(super) async fn release(store: &dyn Store, then: Timestamp) -> Result<(), StoreError> {
    let remove = |counts: &mut Counts| {
        counts.0.entry(Counts::expiry(then)).and_modify(|count| *count = count.saturating_sub(1));
        Ok(())
    };
    change(store, then, remove).await.map(drop)
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use voting_cluster::store::MemoryStore;
    use voting_core::seams::ManualClock;

    use super::*;

    #[tokio::test]
    async fn the_limit_holds_for_any_24_hours() {
        let store = MemoryStore::new(Arc::new(ManualClock::default()));
        let at = |time: &str| format!("2030-01-{time}:00Z").parse::<Timestamp>().unwrap();
        let send = async |time: &str, limit| reserve(&store, at(time), limit).await.unwrap();
        assert_eq!((send("07T22:05", 2).await, send("07T23:55", 2).await), (Ok(()), Ok(())));
        assert_eq!(send("08T00:05", 2).await, Err(at("08T22:10")), "midnight changes nothing");
        assert_eq!(send("08T00:05", 1).await, Err(at("09T00:00")), "a lowered limit waits for both");
        assert_eq!((send("08T22:10", 2).await, send("08T22:10", 2).await), (Ok(()), Err(at("09T00:00"))));
        release(&store, at("08T22:10")).await.unwrap();
        assert_eq!(used(&store, at("08T22:11")).await.unwrap(), 1);
    }
}

//! Limits the number of open connections or WebSockets, in total and per address.

use std::collections::HashMap;
use std::net::IpAddr;
use std::sync::Arc;

use parking_lot::Mutex;
use tokio::sync::{Notify, watch};

use super::proxies::limit_key;

/// A pool with one slot per connection.
pub(crate) struct SlotPool {
    taken: Mutex<HashMap<IpAddr, usize>>,
    in_use: watch::Sender<usize>,
    max: usize,
    max_per_address: usize,
    /// The metric that reports the number of slots in use.
    gauge: Option<&'static str>,
}

/// A slot in use. Dropping it releases it.
pub(crate) struct Slot {
    pool: Arc<SlotPool>,
    /// The client's address, if known.
    address: Option<IpAddr>,
}

impl Slot {
    /// Whether more than half of the slots are in use, for this address or in total. Never true for a proxy, which serves many
    /// clients.
    pub(crate) fn is_scarce(&self) -> bool {
        let Some(address) = self.address else { return false };
        let pool = &self.pool;
        let here = pool.taken.lock().get(&address).copied().unwrap_or(0);
        here > pool.max_per_address.div_ceil(2) || *pool.in_use.borrow() > pool.max.div_ceil(2)
    }

    /// Assigns the slot to a client whose address is now known. Returns `None` if that address has reached its limit.
    pub(crate) fn assign_to(mut self, address: IpAddr) -> Option<Self> {
        let pool = Arc::clone(&self.pool);
        let mut taken = pool.taken.lock();
        let address = Some(limit_key(address));
        let has_more = self.address.is_none() && pool.take(&mut taken, address);
        drop(taken); // dropping `self` takes the same lock
        if has_more {
            self.address = address;
        }
        has_more.then_some(self)
    }
}

/// The slot of an HTTP connection, which its requests carry as an extension.
///
/// The members of a meeting share one address, and each keeps a request open. Their connections move to a pool of their own, the
/// *hall*, where they neither reach the limit for that address nor crowd out other clients. So do a partner's.
#[derive(Clone)]
pub(crate) struct Seat {
    slot: Arc<Mutex<Slot>>,
    hall: Arc<SlotPool>,
    closed: Arc<Notify>,
}

impl Seat {
    pub(crate) fn new(slot: Slot, hall: Arc<SlotPool>) -> Self {
        Self { slot: Arc::new(Mutex::new(slot)), hall, closed: Arc::default() }
    }

    /// Notes that the connection has ended.
    pub(crate) fn close(&self) {
        self.closed.notify_one();
    }

    /// Returns once nobody is left to read the response. A connection has one request at a time, and only that may wait here.
    pub(crate) async fn closed(&self) {
        self.closed.notified().await;
    }

    /// Like [`Self::closed`]. A request that came over no connection is never abandoned.
    pub(crate) async fn abandoned(seat: Option<&Self>) {
        match seat {
            Some(seat) => seat.closed().await,
            None => std::future::pending().await,
        }
    }

    /// See [`Slot::is_scarce`].
    pub(crate) fn is_scarce(&self) -> bool {
        self.slot.lock().is_scarce()
    }

    /// Moves the connection to the hall, if there is room.
    pub(crate) fn move_to_hall(&self) {
        let mut slot = self.slot.lock();
        if !Arc::ptr_eq(&slot.pool, &self.hall)
            && let Some(in_hall) = self.hall.acquire(slot.address)
        {
            *slot = in_hall;
        }
    }
}

impl SlotPool {
    pub(crate) fn new(gauge: &'static str, max: usize, max_per_address: usize) -> Arc<Self> {
        Self::with_gauge(Some(gauge), max, max_per_address)
    }

    pub(crate) fn with_gauge(gauge: Option<&'static str>, max: usize, max_per_address: usize) -> Arc<Self> {
        Arc::new(Self { taken: Mutex::default(), in_use: watch::Sender::new(0), max, max_per_address, gauge })
    }

    /// Acquires a slot, or returns `None` if a limit is reached. Without an address, only the total limit applies.
    pub(crate) fn acquire(self: &Arc<Self>, address: Option<IpAddr>) -> Option<Slot> {
        let mut taken = self.taken.lock();
        let address = address.map(limit_key);
        if *self.in_use.borrow() >= self.max || !self.take(&mut taken, address) {
            return None;
        }
        self.change(1);
        Some(Slot { pool: Arc::clone(self), address })
    }

    /// Like [`Self::acquire`], but only for an address that has a slot here already. A proxy may be passing on any of them.
    pub(crate) fn acquire_another(self: &Arc<Self>, address: Option<IpAddr>) -> Option<Slot> {
        let has_one = match address {
            Some(address) => self.taken.lock().contains_key(&limit_key(address)),
            None => *self.in_use.borrow() > 0,
        };
        if has_one { self.acquire(address) } else { None }
    }

    fn take(&self, taken: &mut HashMap<IpAddr, usize>, address: Option<IpAddr>) -> bool {
        let Some(address) = address else { return true };
        let here = taken.get(&address).copied().unwrap_or(0);
        if here < self.max_per_address {
            taken.insert(address, here + 1);
        }
        here < self.max_per_address
    }

    fn change(&self, by: isize) {
        self.in_use.send_modify(|in_use| *in_use = in_use.saturating_add_signed(by));
        if let Some(gauge) = self.gauge {
            metrics::gauge!(gauge).set(*self.in_use.borrow() as f64);
        }
    }

    /// Watches the number of slots in use.
    pub(crate) fn in_use(&self) -> watch::Receiver<usize> {
        self.in_use.subscribe()
    }
}

impl Drop for Slot {
    fn drop(&mut self) {
        let mut taken = self.pool.taken.lock();
        if let Some(address) = self.address
            && let Some(in_use) = taken.get_mut(&address)
        {
            *in_use -= 1;
            if *in_use == 0 {
                taken.remove(&address);
            }
        }
        self.pool.change(-1);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn places_are_bounded_in_all_and_by_address_and_come_back() {
        let pool = SlotPool::new("places", 3, 2);
        let [one, two] = [IpAddr::from([127, 0, 0, 1]), IpAddr::from([127, 0, 0, 2])];
        let first = pool.acquire(Some(one)).unwrap();
        let _second = pool.acquire(Some(one)).unwrap();
        assert!(pool.acquire(Some(one)).is_none(), "two of one address");
        let _third = pool.acquire(Some(two)).unwrap();
        assert!(pool.acquire(Some(two)).is_none(), "three in all");
        assert_eq!(*pool.in_use().borrow(), 3);
        drop(first);
        assert_eq!(*pool.in_use().borrow(), 2);
        let _again = pool.acquire(Some(two)).unwrap();
        assert_eq!(pool.taken.lock().len(), 2);
    }

    #[test]
    fn a_place_can_turn_out_to_be_for_somebody() {
        let pool = SlotPool::new("places", 3, 1);
        let one = IpAddr::from([127, 0, 0, 1]);
        let first = pool.acquire(None).unwrap().assign_to(one).unwrap();
        assert!(pool.acquire(None).unwrap().assign_to(one).is_none() && pool.acquire(Some(one)).is_none());
        assert_eq!(*pool.in_use().borrow(), 1, "who was refused has given the place back");
        drop(first);
        assert!(pool.acquire(Some(one)).is_some() && pool.taken.lock().is_empty());
    }
}

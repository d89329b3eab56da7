//! Limits the number of open connections or WebSockets, in total and per address.

use std::collections::HashMap;
use std::net::IpAddr;
use std::sync::Arc;

use parking_lot::Mutex;
use tokio::sync::watch;

use super::proxies::home;

/// A pool with one slot per connection.
pub(crate) struct Places {
    taken: Mutex<HashMap<IpAddr, usize>>,
    count: watch::Sender<usize>,
    max: usize,
    max_per_address: usize,
    /// The metric that reports the number of slots in use.
    gauge: &'static str,
}

/// A slot in use. Dropping it releases it.
pub(crate) struct Place {
    places: Arc<Places>,
    /// The client's address, if known.
    address: Option<IpAddr>,
}

impl Place {
    /// Whether more than half of the slots are in use, for this address or in total. Never true for a proxy, which serves many
    /// clients.
    pub(crate) fn is_scarce(&self) -> bool {
        let Some(address) = self.address else { return false };
        let places = &self.places;
        let here = places.taken.lock().get(&address).copied().unwrap_or(0);
        here > places.max_per_address.div_ceil(2) || *places.count.borrow() > places.max.div_ceil(2)
    }

    /// Assigns the slot to a client whose address is now known. Returns `None` if that address has reached its limit.
    pub(crate) fn of(mut self, address: IpAddr) -> Option<Self> {
        let places = Arc::clone(&self.places);
        let mut taken = places.taken.lock();
        let address = Some(home(address));
        let has_more = self.address.is_none() && places.take(&mut taken, address);
        drop(taken); // dropping `self` takes the same lock
        if has_more {
            self.address = address;
        }
        has_more.then_some(self)
    }
}

impl Places {
    pub(crate) fn new(gauge: &'static str, max: usize, max_per_address: usize) -> Arc<Self> {
        Arc::new(Self { taken: Mutex::default(), count: watch::Sender::new(0), max, max_per_address, gauge })
    }

    /// Acquires a slot, or returns `None` if a limit is reached. Without an address, only the total limit applies.
    pub(crate) fn enter(self: &Arc<Self>, address: Option<IpAddr>) -> Option<Place> {
        let mut taken = self.taken.lock();
        let address = address.map(home);
        if *self.count.borrow() >= self.max || !self.take(&mut taken, address) {
            return None;
        }
        self.change(1);
        Some(Place { places: Arc::clone(self), address })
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
        self.count.send_modify(|count| *count = count.saturating_add_signed(by));
        metrics::gauge!(self.gauge).set(*self.count.borrow() as f64);
    }

    /// Watches the number of slots in use.
    pub(crate) fn count(&self) -> watch::Receiver<usize> {
        self.count.subscribe()
    }
}

impl Drop for Place {
    fn drop(&mut self) {
        let mut taken = self.places.taken.lock();
        if let Some(address) = self.address
            && let Some(count) = taken.get_mut(&address)
        {
            *count -= 1;
            if *count == 0 {
                taken.remove(&address);
            }
        }
        self.places.change(-1);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn places_are_bounded_in_all_and_by_address_and_come_back() {
        let places = Places::new("places", 3, 2);
        let [one, two] = [IpAddr::from([127, 0, 0, 1]), IpAddr::from([127, 0, 0, 2])];
        let first = places.enter(Some(one)).unwrap();
        let _second = places.enter(Some(one)).unwrap();
        assert!(places.enter(Some(one)).is_none(), "two of one address");
        let _third = places.enter(Some(two)).unwrap();
        assert!(places.enter(Some(two)).is_none(), "three in all");
        assert_eq!(*places.count().borrow(), 3);
        drop(first);
        assert_eq!(*places.count().borrow(), 2);
        let _again = places.enter(Some(two)).unwrap();
        assert_eq!(places.taken.lock().len(), 2);
    }

    #[test]
    fn a_place_can_turn_out_to_be_for_somebody() {
        let places = Places::new("places", 3, 1);
        let one = IpAddr::from([127, 0, 0, 1]);
        let first = places.enter(None).unwrap().of(one).unwrap();
        assert!(places.enter(None).unwrap().of(one).is_none() && places.enter(Some(one)).is_none());
        assert_eq!(*places.count().borrow(), 1, "who was refused has given the place back");
        drop(first);
        assert!(places.enter(Some(one)).is_some() && places.taken.lock().is_empty());
    }
}

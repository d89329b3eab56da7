//! Ports for processes that are about to be started.

use std::net::{Ipv4Addr, TcpListener};
use std::ops::Range;

use parking_lot::Mutex;

/// Below the system's ephemeral ports and the ports of local Redis servers.
const PORTS: Range<u16> = 10_000..19_000;
/// Processes start their search this far apart, so that they do not race for the same ports.
const START_SPACING: u16 = 20;

/// Finds `count` consecutive free ports that this process has not handed out before, and returns the first.
///
/// # Panics
/// If there are none.
#[must_use]
pub fn free_ports(count: u16) -> u16 {
    static NEXT: Mutex<Option<u16>> = Mutex::new(None);
    let is_free = |port: u16| TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok();
    let mut next = NEXT.lock();
    let places = PORTS.end.saturating_sub(PORTS.start) / START_SPACING;
    let first = PORTS.start + (std::process::id() % u32::from(places)) as u16 * START_SPACING;
    let start = next.unwrap_or(first);
    let last = PORTS.end - count;
    let found = (start..last).chain(PORTS.start..last).find(|base| (*base..*base + count).all(is_free));
    let base = found.unwrap_or_else(|| panic!("{count} consecutive ports are not free on this machine"));
    *next = Some(base + count);
    base
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nobody_is_given_the_ports_of_another() {
        let (one, other) = (free_ports(3), free_ports(2));
        assert!(other >= one + 3 || one >= other + 2, "{one} and {other}");
        let held = TcpListener::bind((Ipv4Addr::LOCALHOST, free_ports(1))).unwrap();
        let taken = held.local_addr().unwrap().port();
        let next = free_ports(2);
        assert!(!(next..next + 2).contains(&taken));
    }
}

//! Ports for processes that are about to be started.
//!
//! A port is unbound until its server has started, and again while a test has that server killed. So that nobody else takes it
//! meanwhile, a process claims whole blocks of ports. A claim is a bound socket, which ends with the process however that ends.

use std::collections::BTreeMap;
use std::collections::btree_map::Entry;
use std::net::{Ipv4Addr, TcpListener, UdpSocket};
use std::ops::Range;

use parking_lot::Mutex;

/// Below the system's ephemeral ports. The ports that stand for claims follow them, one for each block.
const PORTS: Range<u16> = 10_000..19_000;
/// Large enough that a process holds few sockets, and small enough for hundreds of processes.
const BLOCK: u16 = 20;

/// Finds `count` consecutive free ports that no running process has handed out before, and returns the first.
///
/// # Panics
/// If there are none.
#[must_use]
pub fn free_ports(count: u16) -> u16 {
    static OWN: Mutex<Option<Ports>> = Mutex::new(None);
    // Processes start apart, so that a new one avoids the connections that linger from the last.
    let block = (std::process::id() % u32::from(block_of(PORTS.end))) as u16;
    let found = OWN.lock().get_or_insert_with(|| Ports::starting_at(PORTS.start + block * BLOCK)).take(count);
    found.unwrap_or_else(|| panic!("{count} consecutive ports are not free on this machine"))
}

/// The ports of one process.
struct Ports {
    next: u16,
    claims: BTreeMap<u16, UdpSocket>,
}

impl Ports {
    fn starting_at(next: u16) -> Self {
        Self { next, claims: BTreeMap::new() }
    }

    fn take(&mut self, count: u16) -> Option<u16> {
        let last = PORTS.end.checked_sub(count)?;
        let mut bases = (self.next..last).chain(PORTS.start..last);
        let mut is_free = |port: u16| self.claim(block_of(port)) && TcpListener::bind((Ipv4Addr::LOCALHOST, port)).is_ok();
        let base = bases.find(|base| (*base..*base + count).all(&mut is_free))?;
        self.next = base + count;
        Some(base)
    }

    fn claim(&mut self, block: u16) -> bool {
        match self.claims.entry(block) {
            Entry::Occupied(_) => true,
            Entry::Vacant(entry) => {
                UdpSocket::bind((Ipv4Addr::LOCALHOST, PORTS.end + block)).map(|claim| entry.insert(claim)).is_ok()
            }
        }
    }
}

fn block_of(port: u16) -> u16 {
    (port - PORTS.start) / BLOCK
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

    #[test]
    fn a_port_that_is_not_bound_yet_is_kept_from_other_processes() {
        let mine = free_ports(BLOCK + 1);
        let theirs = Ports::starting_at(mine).take(1).unwrap();
        assert!(!(mine..=mine + BLOCK).contains(&theirs), "{mine} and {theirs}");
    }
}

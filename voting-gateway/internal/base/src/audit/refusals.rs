//! Adds up refused requests, so that a flood of them writes only a few lines per minute.

use std::collections::BTreeMap;

use parking_lot::Mutex;
use voting_core::time::Timestamp;

use super::Record;

/// Maximum number of distinct refusals per minute. An attacker can invent any number, and must not fill the disk.
pub const MAX_KINDS: usize = 200;

/// The refusals of the current minute.
#[derive(Debug, Default)]
pub struct Refusals(Mutex<BTreeMap<Refusal, u64>>);

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct Refusal {
    pub what: String,
    pub about: Option<String>,
    pub code: String,
}

impl Refusals {
    pub fn add(&self, refusal: Refusal) {
        let mut counts = self.0.lock();
        let is_new = !counts.contains_key(&refusal);
        let refusal = if is_new && counts.len() >= MAX_KINDS {
            Refusal { what: "others".to_owned(), about: None, code: "refused".to_owned() }
        } else {
            refusal
        };
        *counts.entry(refusal).or_insert(0) += 1;
    }

    /// Returns one record per kind of refusal, and resets the totals.
    pub(super) fn take(&self, at: Timestamp) -> Vec<Record> {
        let counts = std::mem::take(&mut *self.0.lock());
        let record = |(Refusal { what, about, code }, times)| Record { about, times, ..Record::new(at, what, code) };
        counts.into_iter().map(record).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_attack_makes_no_more_than_so_many_lines_a_minute() {
        let refusals = Refusals::default();
        for n in 0..10_000 {
            refusals.add(Refusal { what: format!("POST /{n}"), about: None, code: "no_such_route".to_owned() });
        }
        let lines = refusals.take(Timestamp::default());
        assert_eq!(lines.len(), MAX_KINDS + 1);
        assert_eq!(lines.iter().map(|line| line.times).sum::<u64>(), 10_000);
        assert!(refusals.take(Timestamp::default()).is_empty());
    }
}

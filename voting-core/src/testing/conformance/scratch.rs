//! The conformance suite for [`Scratch`].

use std::sync::Arc;

use crate::seams::Scratch;
use crate::seams::scratch::Record;
use crate::testing::MemoryScratch;

/// Enough records to span several disk pages.
const RECORDS: u32 = 3_000;

/// Runs every case. `build` returns an empty disk.
pub fn run_all(build: &dyn Fn() -> Arc<dyn Scratch>) {
    what_was_never_written_is_empty(build().as_ref());
    tables_are_in_order_and_apart(build().as_ref());
    the_latest_value_counts(build().as_ref());
    a_copy_is_independent(build().as_ref());
}

/// Returns keys of varying length that sort like their numbers.
fn key(number: u32) -> Vec<u8> {
    let mut key = number.to_be_bytes().to_vec();
    key.extend(vec![7; number as usize % 5]);
    key
}

fn records(from: u32, value: u8) -> impl Iterator<Item = Record> {
    (from..RECORDS).step_by(3).map(move |number| (key(number), vec![value; number as usize % 200]))
}

fn what_was_never_written_is_empty(disk: &dyn Scratch) {
    assert_eq!(disk.get(3, &key(1)).expect("reads"), None);
    assert_eq!(disk.scan(3, &[], 10).expect("reads"), []);
    disk.put(3, &mut std::iter::empty()).expect("writes nothing");
    assert_eq!((disk.get(3, &[]).expect("reads"), disk.get(2, &[]).expect("reads")), (None, None));
}

fn tables_are_in_order_and_apart(disk: &dyn Scratch) {
    let model = MemoryScratch::new(1);
    for table in [2, 0, 1] {
        disk.put(table, &mut records(table, table as u8)).expect("writes");
        model.put(table, &mut records(table, table as u8)).expect("writes");
    }
    for (table, from, most) in [(0, 0, 5_000), (0, 0, 10), (1, 700, 100), (2, RECORDS - 10, 100), (2, RECORDS, 1)] {
        let found = disk.scan(table, &key(from), most).expect("reads");
        assert_eq!(found, model.scan(table, &key(from), most).expect("reads"), "table {table} from {from}");
    }
    for number in 0..20 {
        assert_eq!(disk.get(1, &key(number)).expect("reads"), model.get(1, &key(number)).expect("reads"));
    }
}

fn the_latest_value_counts(disk: &dyn Scratch) {
    disk.put(0, &mut records(0, 1)).expect("writes");
    disk.put(0, &mut records(1_500, 2)).expect("writes");
    assert_eq!(disk.get(0, &key(1_497)).expect("reads"), Some(vec![1; 97]));
    assert_eq!(disk.get(0, &key(1_503)).expect("reads"), Some(vec![2; 103]));
    assert_eq!(disk.scan(0, &[], usize::MAX).expect("reads").len(), RECORDS as usize / 3);
}

fn a_copy_is_independent(disk: &dyn Scratch) {
    disk.put(0, &mut records(0, 1)).expect("writes");
    disk.copy(0, 1).expect("copies");
    for value in 2..8 {
        disk.put(1, &mut records(1_500, value)).expect("writes");
    }
    assert!(disk.scan(0, &[], usize::MAX).expect("reads").into_iter().eq(records(0, 1)));
    disk.discard(0);
    let expected = records(0, 1).take(500).chain(records(1_500, 7));
    assert!(disk.scan(1, &[], usize::MAX).expect("reads").into_iter().eq(expected));
}

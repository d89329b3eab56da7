//! The conformance suite for [`Archives`].

use std::io;

use crate::ids::ElectionId;
use crate::seams::Archives;

const ONE: ElectionId = ElectionId([1; 16]);
const OTHER: ElectionId = ElectionId([2; 16]);

/// Runs every case. `build` returns a guard that owns the backend's resources, and an empty backend.
pub fn run_all<G, A: Archives>(build: impl Fn() -> (G, A)) {
    for case in [what_was_never_written_is_not_there, files_are_apart_and_read_in_pieces, a_file_is_replaced_whole_or_not_at_all] {
        let (_guard, archives) = build();
        case(&archives);
    }
}

fn write(archives: &dyn Archives, election: ElectionId, bytes: &[u8]) {
    archives.write(election, &mut |out| out.write_all(bytes)).expect("writes");
}

fn three_bytes(archives: &dyn Archives, election: ElectionId, offset: u64) -> Option<[u8; 3]> {
    let mut bytes = [0; 3];
    archives.read(election, offset, &mut bytes).ok().map(|()| bytes)
}

fn what_was_never_written_is_not_there(archives: &dyn Archives) {
    assert_eq!(archives.list().expect("lists"), []);
    assert_eq!((archives.size(ONE).ok(), three_bytes(archives, ONE, 0)), (None, None));
}

fn files_are_apart_and_read_in_pieces(archives: &dyn Archives) {
    write(archives, ONE, b"abcdef");
    write(archives, OTHER, b"xyz");
    let mut listed = archives.list().expect("lists");
    listed.sort();
    assert_eq!(listed, [ONE, OTHER]);
    assert_eq!([ONE, OTHER].map(|election| archives.size(election).ok()), [Some(6), Some(3)]);
    assert_eq!([0, 3, 4].map(|offset| three_bytes(archives, ONE, offset)), [Some(*b"abc"), Some(*b"def"), None]);
}

fn a_file_is_replaced_whole_or_not_at_all(archives: &dyn Archives) {
    write(archives, ONE, b"older");
    for election in [ONE, OTHER] {
        let mut breaks_off = |out: &mut dyn io::Write| out.write_all(&[0; 100_000]).and(Err(io::ErrorKind::StorageFull.into()));
        assert!(archives.write(election, &mut breaks_off).is_err());
    }
    assert_eq!((archives.list().expect("lists"), three_bytes(archives, ONE, 0)), (vec![ONE], Some(*b"old")));
    write(archives, ONE, b"new");
    assert_eq!((archives.size(ONE).ok(), three_bytes(archives, ONE, 0)), (Some(3), Some(*b"new")));
}

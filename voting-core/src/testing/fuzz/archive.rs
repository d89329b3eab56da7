//! The fuzz target for archive files.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

use super::fixture;
use crate::archive::{Archive, OnFault};
use crate::state::ElectionState;
use crate::testing::MemoryArchives;

/// Fuzzes the archive of the fixture's published election. It must fail to open, report a fault, or return correct data.
pub fn archive(data: &[u8]) {
    let fixture = fixture();
    let truth = fixture.chain.state.elections().find(|election| election.phase().is_finished()).expect("one is published");
    let (archives, failed) = (Arc::new(MemoryArchives::default()), Arc::new(AtomicBool::new(false)));
    archives.files().insert(truth.id(), data.to_vec());
    let noted = Arc::clone(&failed);
    let on_fault: OnFault = Arc::new(move |_, _| noted.store(true, Ordering::Relaxed));
    let Ok(archive) = Archive::open(archives, fixture.chain.chain(), truth.id(), on_fault) else { return };
    assert_eq!((archive.election().summary(), archive.election().report()), (truth.summary(), truth.report()));
    for signed in &fixture.ballots {
        let ask = |election: &ElectionState| (election.ballot_position(signed.hash()), election.voter_of_key(&signed.ballot.voter));
        assert!(ask(archive.election()) == ask(truth) || failed.swap(false, Ordering::Relaxed), "a wrong answer without a fault");
    }
}

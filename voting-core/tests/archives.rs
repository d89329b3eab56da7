//! Queries on an archived election give the same results as in memory.

use std::io::ErrorKind;
use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use voting_core::archive::Archive;
use voting_core::ballot::{Ballot, Selection};
use voting_core::board::tiles_of;
use voting_core::election::{Contest, CountMethodId, ElectionDefinition, Phase, RevoteRule, Secrecy};
use voting_core::entry::{Act, Entry, VerifiedEntry};
use voting_core::ranking::Ranking;
use voting_core::state::ElectionState;
use voting_core::testing::sealed::{SealedChain, trustees};
use voting_core::testing::{MemoryArchives, TestChain, ballot, definition, key};
use voting_core::{BallotHash, BlockHash, ElectionId};

/// Enough for more than one board tile and more than two pages.
const VOTERS: u64 = 300;

/// A ranked election with a replaced ballot, an absent voter, a withdrawn candidate and a restore.
fn published() -> (TestChain, ElectionId) {
    let contests = vec![Contest::new("Who?", CountMethodId::InstantRunoff, ["Ada", "Bob", "Cyd"])];
    let election = ElectionDefinition { contests, revote: RevoteRule::LastCounts, ..definition(1, &[]) };
    let mut chain = TestChain::new(4);
    chain.open_election(&election, VOTERS + 1).unwrap();
    let cast = |(voter, sequence): (u64, u32)| {
        let selections = vec![Selection::Ranking(Ranking::strict([voter as u16 % 3, (voter as u16 + 1) % 3]))];
        Entry::Cast(Ballot { sequence, selections, ..ballot(chain.chain(), &election, &key(voter), &[]).ballot }.sign(&key(voter)))
    };
    let ballots: Vec<_> = (0..VOTERS).map(|voter| (voter, 1)).chain([(7, 2)]).map(cast).collect();
    for some in ballots.chunks(70) {
        chain.append(some).unwrap();
    }
    chain.append(&[chain.act(election.id, Act::Withdraw { contest: 0, option: 2, reason: "Moved away".to_owned() })]).unwrap();
    chain.append(&[chain.act(election.id, Act::Restore { copied_at: TestChain::FOUNDED, waited: false, until: None })]).unwrap();
    chain.finish_election(election.id).unwrap();
    (chain, election.id)
}

fn entries(chain: &TestChain) -> Vec<VerifiedEntry> {
    let bytes = chain.blocks.iter().flat_map(|finalized| finalized.block.entries.clone());
    bytes.map(|bytes| VerifiedEntry::from_certified(bytes).unwrap()).collect()
}

fn answers(chain: &TestChain, e: &ElectionState) -> Vec<String> {
    let mut answers = vec![
        format!("{:?}", (e.summary(), e.definition(), e.rules(), e.acts(), e.cancel_reason(), e.roll(), e.roll_root())),
        format!(
            "{:?}",
            (e.withdrawals(), e.restores(), e.closes_at(), e.report(), e.outcomes(), e.lot_seed().map(|seed| e.result(seed)))
        ),
    ];
    answers.extend(e.sealed().map(|sealed| {
        let (seal, sums) = (sealed.seal().map(|seal| (seal.election(), seal.trustees())), sealed.sums().map(|sums| sums.hash()));
        format!("{:?}", (sealed.ceremony().record(), seal, sums, sealed.challenged(), sealed.parts(), sealed.decryption()))
    }));
    answers.extend(entries(chain).iter().map(|entry| match entry.entry() {
        Entry::Cast(cast) => {
            format!(
                "{:?}",
                (e.ballot_position(cast.hash()), e.ballot_of_code(cast.hash().ballot_code()), e.voter_of_key(&cast.ballot.voter))
            )
        }
        Entry::Challenge(test) => format!("{:?}", e.sealed().unwrap().challenge_position(test.content.ballot.hash())),
        _ => format!("{:?}", e.entry_position(entry.hash())),
    }));
    answers
}

/// The archive, its file, and how many faults it has reported.
fn archived(chain: &TestChain, id: ElectionId) -> (Archive, Arc<MemoryArchives>, Arc<AtomicUsize>) {
    let (files, faults) = (Arc::new(MemoryArchives::default()), Arc::new(AtomicUsize::new(0)));
    chain.archive(id, files.as_ref()).unwrap();
    let counted = Arc::clone(&faults);
    let archive =
        Archive::open(files.clone(), chain.chain(), id, Arc::new(move |_, _| _ = counted.fetch_add(1, Ordering::Relaxed)));
    (archive.unwrap(), files, faults)
}

/// The state of a finished election, as its archive has it.
pub(crate) fn from_archive(election: &SealedChain) -> Arc<ElectionState> {
    Arc::clone(archived(&election.chain, election.id).0.election())
}

fn assert_answers_stay(chain: &TestChain, id: ElectionId) {
    let running = chain.state.election(id).unwrap();
    let before = answers(chain, running);
    let (archive, _, faults) = archived(chain, id);
    assert_eq!(answers(chain, archive.election()), before);
    assert_eq!(archive.anchor().state_root(archive.election()), Some(chain.state.root()));
    assert!(!running.is_archived());
    archive.take_over(&chain.state.clone());
    assert!(running.is_archived());
    assert_eq!((answers(chain, running), faults.load(Ordering::Relaxed)), (before, 0));
}

#[test]
fn an_open_election_answers_as_before() {
    let (chain, id) = published();
    assert_answers_stay(&chain, id);
}

#[test]
fn a_sealed_election_answers_as_before_however_it_ended() {
    let secrecy = Secrecy::Sealed(trustees(2, 3, 1));
    let election = ElectionDefinition { secrecy, revote: RevoteRule::LastCounts, ..definition(1, &["Yes", "No"]) };
    let cancelled = |mut chain: TestChain| {
        chain.append(&[chain.act(election.id, Act::Cancel { reason: "By mistake".to_owned() })]).unwrap();
        assert_answers_stay(&chain, election.id);
    };
    cancelled(SealedChain::ready(TestChain::new(4), &election, 3).unwrap().chain);
    let mut sealed = SealedChain::open_on(TestChain::new(4), &election, 3).unwrap();
    cancelled(sealed.chain.clone());
    let yes = [Selection::Marks(vec![0])];
    let entries = [sealed.cast(0, 1, &yes), sealed.challenge(1, 1, &yes), sealed.cast(1, 2, &yes), sealed.cast(0, 2, &yes)];
    sealed.chain.append(&entries).unwrap();
    sealed.advance(Phase::Closed).unwrap();
    sealed.decrypt(1).unwrap();
    cancelled(sealed.chain.clone());
    sealed.decrypt(3).unwrap();
    sealed.chain.certify_and_publish(election.id).unwrap();
    assert_answers_stay(&sealed.chain, election.id);
}

#[test]
fn the_board_gives_the_same_tiles_and_proofs() {
    let (chain, id) = published();
    let ((log, places), (archive, ..)) = (chain.board(id), archived(&chain, id));
    let (memory, file, size) = (log.tree(), archive.log().tree(), VOTERS + 1);
    assert!(tiles_of(size).all(|tile| file.tile(tile) == memory.tile(tile)));
    for index in [0, 1, 127, 128, 255, 256, VOTERS] {
        assert_eq!(file.prove(index, size).unwrap(), memory.prove(index, size).unwrap());
        assert_eq!(file.prove_consistency(index, size), memory.prove_consistency(index, size));
        assert_eq!(archive.log().checkpoint(index + 2), log.checkpoint(index + 2));
        assert_eq!(archive.index_of(places[index as usize]), Some(index));
        assert_eq!(archive.places(index as usize).collect::<Vec<_>>(), places[index as usize..]);
    }
    let (mut one, mut other) = (memory.clone(), file.clone());
    assert_eq!((one.push(b"more"), one), (other.push(b"more"), other), "a copy of its tree can grow");
}

#[test]
fn a_lost_archive_is_reported_and_lets_no_entry_in() {
    let (chain, id) = published();
    let (archive, files, faults) = archived(&chain, id);
    archive.take_over(&chain.state);
    files.files().clear();
    let (election, stranger) = (chain.state.election(id).unwrap(), BallotHash([7; 32]));
    assert_eq!((election.ballot_position(stranger), election.ballot_of_code(stranger.ballot_code())), (None, None));
    assert_eq!(faults.load(Ordering::Relaxed), 0, "the ballot of another election costs no read");
    for entry in entries(&chain) {
        faults.store(0, Ordering::Relaxed);
        assert_eq!((chain.state.position_of(&entry), faults.load(Ordering::Relaxed)), (None, 1));
        assert!(chain.state.could_follow(BlockHash::GENESIS, &entry).is_err());
    }
    assert_eq!(archive.log().checkpoint(VOTERS + 1), None, "no authority signs a guess");
}

#[test]
fn running_elections_and_files_of_others_are_refused() {
    let (mut chain, id) = published();
    let ((_, files, _), running) = (archived(&chain, id), definition(2, &["Yes", "No"]));
    chain.open_election(&running, 1).unwrap();
    assert_eq!(chain.archive(running.id, files.as_ref()).unwrap_err().kind(), ErrorKind::InvalidInput);
    let copy = files.files()[&id].clone();
    files.files().insert(running.id, copy);
    for (of, id) in [(chain.chain(), running.id), (TestChain::new(5).chain(), id)] {
        assert_eq!(Archive::open(files.clone(), of, id, Arc::new(|_, _| {})).unwrap_err().kind(), ErrorKind::InvalidData);
    }
}

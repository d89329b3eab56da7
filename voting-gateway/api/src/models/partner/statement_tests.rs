//! `statement.vector.json` was made without this code, and the TypeScript package is tested against it too.

use proptest::prelude::*;
use serde_json::Value;
use voting_core::board::SignedCheckpoint;
use voting_core::ids::{ChainId, ElectionId};

use super::*;

const ORIGIN: Origin = Origin { chain: ChainId([0x11; 32]), election: ElectionId([0x22; 16]) };

fn vector() -> Value {
    serde_json::from_str(include_str!("statement.vector.json")).unwrap()
}

fn pinned() -> PartnerConfirmation {
    serde_json::from_value(vector()["confirmation"].clone()).unwrap()
}

fn partner() -> PartnerName {
    PartnerName::new("Riverside Club", "https://vote.riverside.example")
}

fn key() -> SigningKey {
    SigningKey::from_seed([7; 32])
}

fn signed_at() -> Timestamp {
    Timestamp::from_millis(1_800_000_000_000).unwrap()
}

fn board() -> BoardTree {
    let mut board = BoardTree::new();
    for entry in [b"a", b"b", b"c"] {
        board.push(entry);
    }
    board
}

fn statement() -> PartnerStatement {
    PartnerStatement {
        origin: ORIGIN.to_string(),
        size: 3,
        root: board().root(),
        genesis: Digest([0x33; 32]),
        height: Height(12),
        block: BlockHash([0x44; 32]),
        log: Digest([0x55; 32]),
        phase: Phase::Open,
        struck: 0,
    }
}

#[test]
fn the_vector_is_written_and_read() {
    let note = statement().sign(&partner(), signed_at(), &key()).unwrap();
    assert_eq!(PartnerConfirmation::new(note, &board().prove(1, 3).unwrap()), pinned());
    assert_eq!(vector()["key"], key().public().to_string());
    assert_eq!(pinned().verify(&partner(), key().public(), ORIGIN, b"b"), Ok((statement(), signed_at())));
}

#[test]
fn a_statement_is_a_witnessed_checkpoint() {
    let signed: SignedCheckpoint = pinned().note.parse().unwrap();
    assert_eq!(signed.checkpoint(), &Checkpoint { origin: ORIGIN.to_string(), size: 3, root: board().root() });
    let witness = VerifierKey::new("vote.riverside.example", SignatureKind::Cosignature, key().public()).unwrap();
    assert_eq!(signed.verify_witnesses(&[witness], 1).unwrap()[0].seconds, 1_800_000_000);
}

#[test]
fn a_confirmation_holds_only_for_its_ballot_board_and_partner() {
    let (own, stranger) = (key().public(), SigningKey::from_seed([8; 32]).public());
    assert_eq!(pinned().verify(&partner(), own, ORIGIN, b"a"), Err(StatementError::NotIncluded));
    assert_eq!(pinned().verify(&partner(), stranger, ORIGIN, b"b"), Err(StatementError::NotSigned));
    let elsewhere = PartnerName::new("Riverside Club", "https://vote.example");
    assert_eq!(pinned().verify(&elsewhere, own, ORIGIN, b"b"), Err(StatementError::NotSigned));
    let other_vote = pinned().verify(&partner(), own, Origin { election: ElectionId([0; 16]), ..ORIGIN }, b"b");
    assert!(matches!(other_vote, Err(StatementError::Checkpoint(CheckpointError::Origin { .. }))), "{other_vote:?}");
}

#[test]
fn the_signature_covers_the_extension_lines() {
    let changed = PartnerStatement::verify(&pinned().note.replace("phase open", "phase closed"), &partner(), key().public());
    assert_eq!(changed, Err(NoteError::Signature("vote.riverside.example".to_owned()).into()));
}

#[test]
fn later_lines_are_skipped_but_none_may_be_missing_or_respelled() {
    let text = statement().to_string();
    assert_eq!(PartnerStatement::parse(&format!("{text}roll 7\n")), Ok(statement()));
    for (from, to) in [("phase open\n", ""), ("phase open", "phase ajar"), ("block 12", "block 012"), ("log ", "log  ")] {
        assert!(matches!(PartnerStatement::parse(&text.replace(from, to)), Err(StatementError::Text(_))), "{to}");
    }
}

proptest! {
    #[test]
    fn any_statement_is_read_back(size: u64, height: u64, hashes: [[u8; 32]; 4], steps in 0_usize..8, struck in 0_u64..3) {
        let [root, genesis, block, log] = hashes;
        let phase = std::iter::successors(Some(Phase::Draft), |phase| phase.next()).nth(steps).unwrap_or(Phase::Cancelled);
        let (root, genesis, block, log) = (Digest(root), Digest(genesis), BlockHash(block), Digest(log));
        let statement = PartnerStatement { origin: ORIGIN.to_string(), size, root, genesis, height: Height(height), block, log, phase, struck };
        prop_assert_eq!(PartnerStatement::parse(&statement.to_string()), Ok(statement));
    }

    #[test]
    fn a_changed_text_is_refused_or_read_as_it_stands(at: prop::sample::Index, cut in 0_usize..3, put in "[0-9a-fA-F +é\r\n]{0,3}") {
        let mut text = statement().to_string();
        let at = at.index(text.len());
        text.replace_range(at..text.len().min(at + cut), &put);
        if let Ok(read) = PartnerStatement::parse(&text) {
            prop_assert!(text.starts_with(&read.to_string()));
            prop_assert_eq!(PartnerStatement::parse(&read.to_string()), Ok(read));
        }
    }
}

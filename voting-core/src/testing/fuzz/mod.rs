//! Fuzz targets, one per family of decoders. Each takes arbitrary bytes and panics only if an invariant is broken.
//!
//! The programs in `fuzz/` run them under a fuzzer. Ordinary tests run them on the [`corpus`] and on mutations of it.

mod archive;
pub mod corpus;
mod fixture;
mod rules;

use std::fmt::{Debug, Display};
use std::io::Cursor;
use std::str::FromStr;

pub use archive::archive;
pub use corpus::{Seed, Target};
pub use fixture::{Fixture, KNOWN_TRUSTEES, KNOWN_VOTERS, fixture};
pub use rules::rules;

use crate::ballot::{Ballot, SignedBallot};
use crate::block::{Block, BlockHeader, EntryBytes, FinalizedBlock};
use crate::bundle::{BundleBlock, BundleItem, BundleReader, Closing, Manifest, Opening};
use crate::certificate::Certificate;
use crate::codec::Canonical;
use crate::count::{Amount, RequiredMajority};
use crate::crypto::{PublicKey, SigningKey};
use crate::election::{Charter, CountMethodId, ElectionDefinition};
use crate::entry::{Act, Certification, Challenge, Entry, KeyReplacement, OfficerAct, TrusteeAct, VerifiedEntry};
use crate::epoch::change::{EpochChange, Epochs, Handover};
use crate::epoch::{Epoch, Genesis, LeaderPolicy, QuorumRule};
use crate::evidence::Accusation;
use crate::formats::ballots::{self, Ballots, ReadOptions};
use crate::formats::blt::Blt;
use crate::formats::rankings_csv::{RankingsCsv, ScoresCsv};
use crate::formats::table::{Sheet, Table};
use crate::ids::{BallotCode, BallotHash, BlockHash, ChainId, Digest, ElectionId, EntryHash, PartitionId, Pseudonym};
use crate::preference::PreferLeader;
use crate::receipt::{ElectionProof, Receipt};
use crate::report::{Rules, Source};
use crate::sealed::ceremony::{CeremonyRecord, SignedMessage};
use crate::sealed::{BallotOpening, PartialDecryption};
use crate::state::{BlockContext, LedgerState};
use crate::tally::ElectionReport;
use crate::testing::sealed::trustee_key;
use crate::testing::{TestChain, key};
use crate::text::{check_line, check_paragraph};
use crate::time::Timestamp;
use crate::verify::{Options, verify};

#[allow(deprecated, reason = "released path")]
pub use crate::deprecated::testing::{Known, known, one_spelling};

/// The first targets of this crate. Their number is part of a released type, so later ones are in [`MORE_TARGETS`].
pub const TARGETS: [Target; 12] = [
    Target { name: "core_canonical", run: canonical, variants: 2_000 },
    Target { name: "core_entry", run: entry, variants: 200 },
    Target { name: "core_bundle", run: bundle, variants: 150 },
    Target { name: "core_receipt", run: receipt, variants: 1_000 },
    Target { name: "core_proof", run: proof, variants: 1_000 },
    Target { name: "core_handover", run: handover, variants: 1_000 },
    Target { name: "core_blt", run: blt, variants: 4_000 },
    Target { name: "core_csv", run: csv, variants: 1_000 },
    Target { name: "core_text", run: text, variants: 4_000 },
    Target { name: "core_table", run: table, variants: 2_000 },
    Target { name: "core_ballots", run: ballots, variants: 200 },
    Target { name: "core_archive", run: archive, variants: 1_000 },
];

/// The targets that were added later.
pub const MORE_TARGETS: &[Target] = &[Target { name: "core_rules", run: rules, variants: 400 }];

/// Decodes `bytes`, and asserts that they are the value's canonical encoding if they are accepted.
///
/// # Panics
/// If non-canonical bytes are accepted.
pub fn check_canonical<T: Canonical + Debug>(bytes: &[u8]) -> Option<T> {
    let value = T::from_canonical(bytes).ok()?;
    assert_eq!(value.to_canonical(), bytes, "another encoding of {value:?}");
    assert!(bytes.len() <= T::MAX_BYTES);
    let tagged = value.to_tagged();
    assert!(tagged.ends_with(bytes) && tagged.len() == 1 + T::TAG.len() + bytes.len());
    Some(value)
}

macro_rules! canonical_types {
    ($($number:literal: $type:ty),+ $(,)?) => {
        /// Fuzzes the canonical decoders. The first byte selects the type.
        pub fn canonical(data: &[u8]) {
            let Some((number, bytes)) = data.split_first() else { return };
            match number {
                $($number => drop(check_canonical::<$type>(bytes)),)+
                _ => {}
            }
        }

        /// An input of [`canonical`] for bytes of the type with this domain tag.
        #[must_use]
        pub fn canonical_input(tag: &str, bytes: &[u8]) -> Option<Vec<u8>> {
            let number: u8 = match tag {
                $(<$type>::TAG => $number,)+
                _ => return None,
            };
            Some([&[number], bytes].concat())
        }

        /// How many types [`canonical`] decodes.
        pub const CANONICAL_TYPES: usize = [$($number),+].len();
    };
}

canonical_types! {
    0: Genesis, 1: Epoch, 2: EpochChange, 3: Handover, 4: ElectionDefinition, 5: OfficerAct, 6: Certification, 7: Ballot,
    8: SignedBallot, 9: PreferLeader, 10: Entry, 11: BlockHeader, 12: Block, 13: FinalizedBlock, 14: Certificate, 15: Receipt,
    16: ElectionReport, 17: Opening, 18: BundleBlock, 19: Closing, 20: Accusation,
    21: TrusteeAct, 22: Challenge, 23: BallotOpening, 24: SignedMessage, 25: CeremonyRecord, 26: PartialDecryption,
    27: ElectionProof, 28: KeyReplacement, 29: Charter,
}

/// Fuzzes entry verification and the state machine on the fixture's chains. Also re-signs the entry, so that mutated proofs get
/// past the signature check.
pub fn entry(data: &[u8]) {
    let fixture = fixture();
    let again = Entry::from_canonical(data).ok().as_ref().and_then(sign_again);
    for bytes in std::iter::once(EntryBytes::new(data.to_vec())).chain(again.map(|entry| entry.to_bytes())) {
        let sealed = [&fixture.sealed, &fixture.closed, &fixture.meeting]
            .into_iter()
            .chain(&fixture.mixed)
            .chain(&fixture.statutes)
            .map(|sealed| &sealed.chain);
        std::iter::once(&fixture.chain).chain(sealed).for_each(|chain| check_entry(chain, bytes.clone()));
    }
}

/// Re-signs an entry if its signer is the fixture's officer, or one of its voters or trustees.
fn sign_again(entry: &Entry) -> Option<Entry> {
    let voter = |named: PublicKey| (0..KNOWN_VOTERS).map(key).find(|key| key.public() == named);
    let trustee = |named: PublicKey| (1..=KNOWN_TRUSTEES).map(trustee_key).find(|key| key.public() == named);
    match entry {
        Entry::Act(signed) if matches!(signed.content.act, Act::Paper(_) | Act::CountAudiences { .. }) => {
            Some(Entry::act(signed.content.clone(), &fixture().chain.officer))
        }
        Entry::Cast(signed) => Some(Entry::Cast(signed.ballot.clone().sign(&voter(signed.ballot.voter)?))),
        Entry::Challenge(signed) => Some(Entry::challenge(signed.content.clone(), &voter(signed.content.ballot.voter)?)),
        Entry::Trustee(signed) => Some(Entry::trustee(signed.content.clone(), &trustee(signed.content.trustee)?)),
        _ => None,
    }
}

fn check_entry(chain: &TestChain, bytes: EntryBytes) {
    let Ok(entry) = VerifiedEntry::verify(bytes.clone(), chain.chain()) else { return };
    assert_eq!(entry.entry().to_canonical(), bytes.as_slice());
    let (height, parent) = (chain.state.height().next(), chain.head().map_or(BlockHash::GENESIS, |head| head.hash));
    let timestamp = chain.state.timestamp().saturating_add(std::time::Duration::from_secs(1));
    let place = BlockContext { height, parent, timestamp, view: crate::View(height.0 + 1) };
    let mut draft = chain.state.begin(place).expect("the next height, a later time");
    if let Err(refusal) = draft.try_apply(&entry) {
        assert!(!refusal.code().is_empty() && !refusal.to_string().is_empty());
        assert_eq!(draft.finish().root(), chain.state.root(), "a refusal changes nothing");
        return;
    }
    assert!(draft.try_apply(&entry).is_err(), "no entry counts twice");
    let seen = |state: &LedgerState| (state.root(), state.preference(), state.successor());
    assert_ne!(seen(&draft.finish()), seen(&chain.state), "a header tells of what is applied");
}

/// A bundle without its certificates, which may differ between servers.
#[derive(Debug, PartialEq, Eq)]
struct BundleContent {
    opening: Opening,
    blocks: Vec<(BlockHeader, Vec<BundleItem>)>,
    closing: Option<Closing>,
}

impl BundleContent {
    fn read(data: &[u8]) -> Option<Self> {
        let mut reader = BundleReader::open(data).ok()?;
        let mut opening = reader.opening().clone();
        opening.handovers.iter_mut().for_each(|handover| {
            handover.certificate.signatures.clear();
            handover.headers.truncate(1); // the tail depends on the certificate
        });
        let mut blocks = Vec::new();
        while let Some(block) = reader.next_block().ok()? {
            blocks.push((block.header, block.items));
        }
        assert_eq!(reader.offset(), data.len() as u64, "a bundle is read to its end");
        let plain = |closing: &Closing| Closing {
            manifest: Manifest { certificates: 0, ..closing.manifest },
            path: closing.path.clone(),
            report: closing.report.clone(),
        };
        Some(Self { opening, blocks, closing: reader.closing().map(plain) })
    }
}

/// Fuzzes the verifier. A bundle that is valid under the fixture's genesis must be one of its real bundles.
pub fn bundle(data: &[u8]) {
    let content = BundleContent::read(data);
    let unpinned = verify(data, &Options::default());
    assert_eq!(unpinned.holds(), unpinned.summary.is_some());
    assert!(content.is_some() || !unpinned.holds(), "what cannot be read does not hold");
    let pinned = verify(data, &Options { genesis: Some(fixture().chain.genesis.digest()), ..Options::default() });
    assert!(!pinned.holds() || unpinned.holds());
    if pinned.holds() {
        let content = content.expect("it was read");
        assert!(fixture().contents.contains(&content), "a bundle is forged: {content:?}");
    }
    if let Some(failure) = pinned.failure {
        assert!(!failure.to_string().is_empty());
    }
}

/// Fuzzes the table reader. Rows must be in order, trimmed and non-empty.
pub fn table(data: &[u8]) {
    let sheets = Sheet::read_all(data, None).unwrap_or_default().into_iter().map(|sheet| sheet.table);
    Table::read(data, None).into_iter().chain(sheets).for_each(|table| check_table(&table));
}

fn check_table(table: &Table) {
    let mut line = 0;
    for row in table.rows() {
        assert!(row.line() > line && row.len() <= table.width());
        line = row.line();
        assert!(!(row.is_hidden() && table.is_text()) && (0..row.len()).all(|at| !row.is_struck(at) || !row.cell(at).is_empty()));
        assert!(row.cells().all(|cell| cell.trim() == cell));
        assert!(row.cells().last().is_some_and(|cell| !cell.is_empty()));
    }
}

/// Fuzzes receipts. A valid receipt must match the fixture's ledger.
pub fn receipt(data: &[u8]) {
    let Some(receipt) = check_canonical::<Receipt>(data) else { return };
    let fixture = fixture();
    let epochs = fixture.chain.epochs();
    if receipt.verify(&epochs, None).is_ok() {
        let is_true = fixture.chain.blocks.iter().any(|block| {
            let header = &block.block.header;
            let entry = block.block.entries.get(receipt.position.index as usize);
            header.height == receipt.position.height && entry.map(EntryBytes::hash) == Some(receipt.entry)
        });
        assert!(is_true, "a receipt is forged: {receipt:?}");
    }
    for ballot in &fixture.ballots {
        if receipt.verify(&epochs, Some(ballot)).is_ok() {
            assert_eq!((receipt.ballot, receipt.election), (ballot.hash(), ballot.ballot.election));
        }
    }
}

/// Fuzzes election proofs. A valid proof must have a summary that the fixture really certified.
pub fn proof(data: &[u8]) {
    let Some(proof) = check_canonical::<ElectionProof>(data) else { return };
    let fixture = fixture();
    for (chain, summaries) in [(&fixture.chain, &fixture.summaries), (&fixture.sealed.chain, &fixture.sealed_summaries)] {
        if let Ok((summary, _)) = proof.verify(&chain.epochs()) {
            assert!(summaries.contains(summary), "a proof is forged: {summary:?}");
        }
    }
}

/// Fuzzes handovers. A valid handover must lead to the fixture's real next epoch.
pub fn handover(data: &[u8]) {
    let Some(handover) = check_canonical::<Handover>(data) else { return };
    let fixture = fixture();
    let mut epochs = Epochs::founded(&fixture.chain.genesis, PartitionId(0)).expect("a usable genesis");
    for (_, true_epoch) in fixture.chain.state.epochs().iter().skip(1) {
        if epochs.clone().extend(&handover).is_ok() {
            assert_eq!(&handover.epoch, true_epoch.as_ref(), "a handover is forged");
        }
        let number = epochs.last().number;
        let true_one = fixture.chain.handovers().into_iter().nth(number as usize).expect("a handover for each change");
        epochs.extend(&true_one).expect("the chain's own handover");
    }
    assert!(epochs.extend(&handover).is_err(), "there was no further change");
}

/// Fuzzes the BLT parser. An accepted file must round-trip.
pub fn blt(data: &[u8]) {
    match Blt::parse(data) {
        Ok(file) => {
            let text = file.to_text();
            assert_eq!(Blt::parse(text.as_bytes()).as_ref(), Ok(&file), "{text}");
            assert!(file.ballots.iter().all(|ballot| ballot.count <= file.total()));
            drop(file.first_preferences());
        }
        Err(error) => assert!(error.line > 0 && error.column > 0 && !error.to_string().is_empty()),
    }
}

/// Fuzzes the CSV parsers for rankings and scores.
pub fn csv(data: &[u8]) {
    match RankingsCsv::parse(data) {
        Ok(file) => {
            let named = |place: u16| usize::from(place) < file.candidates.len();
            let tiers = file.ballots.iter().flat_map(|ballot| ballot.ranking.tiers());
            assert!(tiers.into_iter().all(|tier| tier.options().all(named)), "a ballot ranks nobody who is not there");
        }
        Err(error) => assert!(error.line > 0 && !error.to_string().is_empty()),
    }
    match ScoresCsv::parse(data) {
        Ok(file) => {
            let named = |place: u16| usize::from(place) < file.candidates.len();
            assert!(file.ballots.iter().flat_map(|ballot| ballot.scores.iter()).all(|(place, _)| named(*place)));
        }
        Err(error) => assert!(error.line > 0 && !error.to_string().is_empty()),
    }
}

/// Fuzzes reading and counting ballot files of any format, with several methods.
pub fn ballots(data: &[u8]) {
    for method in [CountMethodId::InstantRunoff, CountMethodId::Approval, CountMethodId::Score] {
        let reading = ReadOptions { method: Some(method), ..ReadOptions::default() };
        let file = match ballots::read(&mut Cursor::new(data), &reading) {
            Ok(file) => file,
            Err(error) => {
                assert!(!error.to_string().is_empty() && !error.next.is_empty());
                continue;
            }
        };
        let named = |place: u16| usize::from(place) < file.candidates.len();
        match &file.ballots {
            Ballots::Rankings(ballots) => assert!(ballots.iter().all(|ballot| ballot.ranking.options().all(named))),
            Ballots::Scores(ballots) => assert!(ballots.iter().flat_map(|ballot| &ballot.scores).all(|(place, _)| named(*place))),
        }
        if let Ok(counted) = (Source { name: "ballots".to_owned(), digest: Digest::ZERO, file }).count(&Rules::of(method)) {
            assert!(!counted.text().is_empty());
        }
    }
}

/// Asserts that a parsed value round-trips through `Display`.
fn check_round_trip<T: FromStr + Display + PartialEq + Debug>(text: &str)
where
    T::Err: Display,
{
    match text.parse::<T>() {
        Ok(value) => {
            let shown = value.to_string();
            assert_eq!(shown.parse::<T>().ok().as_ref(), Some(&value), "{text:?} is shown as {shown:?}");
        }
        Err(error) => assert!(!error.to_string().is_empty()),
    }
}

/// Fuzzes the text parsers for ids, times, amounts, rules and keys.
pub fn text(data: &[u8]) {
    let Ok(text) = std::str::from_utf8(data) else { return };
    check_round_trip::<Digest>(text);
    check_round_trip::<BlockHash>(text);
    check_round_trip::<EntryHash>(text);
    check_round_trip::<BallotHash>(text);
    check_round_trip::<ChainId>(text);
    check_round_trip::<Pseudonym>(text);
    check_round_trip::<ElectionId>(text);
    check_round_trip::<BallotCode>(text);
    check_round_trip::<PublicKey>(text);
    check_round_trip::<Timestamp>(text);
    check_round_trip::<Amount>(text);
    check_round_trip::<LeaderPolicy>(text);
    assert!(text.parse::<CountMethodId>().is_ok_and(|method| method.as_str() == text) || text.parse::<CountMethodId>().is_err());
    if let Ok(rule) = text.parse::<QuorumRule>() {
        assert!((1..=100).all(|n| rule.threshold(n).is_ok_and(|quorum| 2 * usize::from(quorum) > n) || rule.threshold(n).is_err()));
    }
    assert!(text.parse::<RequiredMajority>().ok().is_none_or(RequiredMajority::is_canonical));
    if let Ok(key) = text.parse::<SigningKey>() {
        assert!(!format!("{key:?}").contains(text.trim()), "a secret is shown");
    }
    for max in [0, 8, 4_096] {
        if check_line(text, max).is_ok() {
            assert!(check_paragraph(text, max).is_ok() && !text.contains(char::is_control) && text.len() <= max);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{ballot, definition};

    #[test]
    fn what_is_known_holds() {
        let fixture = fixture();
        let options = Options { genesis: Some(fixture.chain.genesis.digest()), ..Options::default() };
        for bytes in &fixture.bundles {
            assert_eq!(verify(bytes.as_slice(), &options).failure, None);
            bundle(bytes);
        }
        for (receipt, ballot) in fixture.receipts.iter().zip(&fixture.ballots) {
            receipt.verify(&fixture.chain.epochs(), Some(ballot)).unwrap();
        }
        assert!(!fixture.chain.handovers().is_empty());
        for (chain, proofs) in [(&fixture.chain, &fixture.proofs), (&fixture.sealed.chain, &fixture.sealed_proofs)] {
            assert!(!proofs.is_empty());
            proofs.iter().for_each(|one| assert!(one.verify(&chain.epochs()).is_ok()));
        }
        let election = definition(1, &["Ada", "Bob"]);
        let fresh = Entry::Cast(ballot(fixture.chain.chain(), &election, &key(5), &[1]));
        entry(fresh.to_bytes().as_slice());
    }
}

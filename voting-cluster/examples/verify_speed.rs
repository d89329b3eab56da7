//! Measures the time and memory needed to export and verify one large election:
//! `cargo run --release -p voting-cluster --features testing --example verify_speed [open|sealed] [BALLOTS]`.
//!
//! It generates an election with five options and full turnout, with its ledger and archive. One child process starts from them and
//! writes the bundle, as a gateway does. Another verifies it on all cores, as `voting verify` does. Two runs, with a tenth of the
//! ballots and with all, separate the fixed cost from the cost per ballot.

#![allow(clippy::print_stdout, clippy::unwrap_used, reason = "it prints figures, and ends where something is wrong")]

mod measure;

use std::fs::File;
use std::io::{BufReader, Write as _};
use std::path::Path;
use std::sync::Arc;
use std::time::Instant;

use rayon::prelude::*;
use voting_cluster::export::Export;
use voting_cluster::scratch::ScratchFile;
use voting_core::archive::Anchor;
use voting_core::ballot::Selection;
use voting_core::block::EntryBytes;
use voting_core::bundle::BundleWriter;
use voting_core::crypto::HashRng;
use voting_core::election::{Contest, CountMethodId, ElectionDefinition, Phase};
use voting_core::entry::{Act, Entry, MAX_CERTIFIED_PER_ENTRY, TrusteeStep, VerifiedEntry};
use voting_core::ids::PartitionId;
use voting_core::seams::{Ledger as _, Scratch};
use voting_core::testing::chain::pseudonym;
use voting_core::testing::sealed::SealedChain;
use voting_core::testing::{TestChain, ballot, definition, key};
use voting_core::verify::{Options, verify_with};

/// Ballots in a block.
const BLOCK: u64 = 500;
const LEDGER: &str = "ledger.redb";
const BUNDLE: &str = "bundle";
const OPTIONS: [&str; 5] = ["Ada", "Bob", "Cyd", "Dee", "Eve"];
const MEGABYTE: f64 = 1_048_576.0;

#[tokio::main]
async fn main() {
    let args: Vec<String> = std::env::args().skip(1).collect();
    let args: Vec<&str> = args.iter().map(String::as_str).collect();
    match args.as_slice() {
        ["export", folder] => export_alone(Path::new(folder)).await,
        ["verify", folder] => verify_alone(Path::new(folder)),
        [] => {
            measure("open", 10_000).await;
            measure("sealed", 10_000).await;
        }
        [kind] => measure(kind, 10_000).await,
        [kind, ballots, ..] => measure(kind, ballots.parse().expect("BALLOTS is a number")).await,
    }
}

async fn measure(kind: &str, ballots: u64) {
    let (few, many) = (ballots / 10, ballots);
    let (low, high) = (measure_once(kind, few).await, measure_once(kind, many).await);
    let each = (high - low) / (many - few) as f64;
    println!(
        "verifying takes {each:.0} bytes for each ballot and {:.0} MiB whatever their number",
        (low - few as f64 * each) / MEGABYTE
    );
}

/// Returns the verifier's peak memory.
async fn measure_once(kind: &str, ballots: u64) -> f64 {
    // Avoid `/tmp`, which is often a RAM disk.
    let folder = tempfile::tempdir_in(std::env::current_exe().unwrap().parent().unwrap()).unwrap();
    let chain = match kind {
        "open" => open(ballots),
        "sealed" => sealed(ballots),
        _ => panic!("`{kind}` is neither open nor sealed"),
    };
    store(chain, folder.path()).await;
    let steps = ["export", "verify"].map(|step| (step, measure::in_child_process(step, folder.path())));
    println!(
        "{ballots} {kind} ballots, a bundle of {:.0} MiB",
        folder.path().join(BUNDLE).metadata().unwrap().len() as f64 / MEGABYTE
    );
    for (step, [seconds, peak]) in steps {
        println!(
            "  {step}: {seconds:.1} s, {:.0} ballots/s, {:.0} MiB of memory at the peak",
            ballots as f64 / seconds,
            peak / MEGABYTE
        );
    }
    let [_, (_, [_, peak])] = steps;
    peak
}

async fn store(mut chain: TestChain, folder: &Path) {
    let ledger = measure::open_ledger(&folder.join(LEDGER));
    chain.archive(rules().id, ledger.archives().unwrap().as_ref()).unwrap();
    measure::write_blocks(&mut chain, &ledger).await;
}

/// Writes the bundle. The time is that of the export alone; the memory includes the start.
async fn export_alone(folder: &Path) {
    let ledger = Arc::new(measure::open_ledger(&folder.join(LEDGER)));
    let state = measure::start(Arc::clone(&ledger)).await.replica().state();
    let (id, started, mut output) = (rules().id, Instant::now(), File::create(folder.join(BUNDLE)).unwrap());
    let writer = BundleWriter::begin(Vec::new(), &TestChain::new(4).genesis, PartitionId::MAIN, &[], id).unwrap();
    let mut rest = Some(Export::new(ledger, writer, Arc::clone(state.election(id).unwrap()), Anchor::at(&state, id).unwrap()));
    while let Some(export) = rest {
        let piece;
        (piece, rest) = export.write_piece().await.unwrap();
        output.write_all(&piece).unwrap();
    }
    measure::report(started);
}

fn verify_alone(folder: &Path) {
    let runner = |jobs: usize, job: &(dyn Fn(usize) + Sync)| (0..jobs).into_par_iter().for_each(job);
    let scratch: Arc<dyn Scratch> = Arc::new(ScratchFile::default());
    let options = Options { randomness: Some([9; 32]), scratch: Some(scratch), ..Options::default() };
    let started = Instant::now();
    let verified = verify_with(BufReader::new(File::open(folder.join(BUNDLE)).unwrap()), &options, &runner, &mut |_| {});
    measure::report(started);
    assert!(verified.holds(), "{:?}", verified.failure);
}

fn rules() -> ElectionDefinition {
    let mut election = definition(9, &OPTIONS);
    election.contests = vec![Contest::new("Who?", CountMethodId::Plurality, OPTIONS)];
    election
}

fn open(ballots: u64) -> TestChain {
    let (mut chain, election) = (TestChain::new(4), rules());
    let id = election.id;
    for act in [Act::Define(election.clone()), Act::SetRoll { size: ballots }] {
        let entry = chain.act(id, act);
        chain.append(&[entry]).unwrap();
    }
    let numbers: Vec<u64> = (0..ballots).collect();
    let certify =
        |some: &[u64]| unverified(chain.certification(id, some.iter().map(|number| (pseudonym(*number), 1, *number))).to_bytes());
    for entry in numbers.par_chunks(MAX_CERTIFIED_PER_ENTRY).map(certify).collect::<Vec<_>>() {
        chain.append_verified(&[entry]).unwrap();
    }
    for to in [Phase::Ready, Phase::Scheduled, Phase::Open] {
        let entry = chain.act(id, Act::Advance { to });
        chain.append(&[entry]).unwrap();
    }
    let of = chain.chain();
    cast(&mut chain, ballots, |voter| Entry::Cast(ballot(of, &election, &key(voter), &[(voter % 5) as u16])).to_bytes());
    chain.finish_election(id).unwrap();
    chain
}

fn sealed(ballots: u64) -> TestChain {
    let mut sealed = SealedChain::open(&rules(), 3, 5, ballots).unwrap();
    let (id, sealer) = (sealed.id, sealed.sealer());
    let made = |voter: u64| {
        let mut rng = HashRng::new(&voter.to_le_bytes());
        let chosen = [Selection::Marks(vec![(voter % 5) as u16])];
        Entry::Cast(sealer.seal(key(voter).public(), 1, &chosen, &mut rng).unwrap().cast(&key(voter))).to_bytes()
    };
    cast(&mut sealed.chain, ballots, made);
    sealed.advance(Phase::Closed).unwrap();
    for trustee in [1, 2, 3] {
        let entry = sealed.trustee(trustee, TrusteeStep::Decrypt(sealed.part(trustee)));
        sealed.chain.append(&[entry]).unwrap();
    }
    sealed.chain.certify_and_publish(id).unwrap();
    sealed.chain
}

/// Casts all ballots block by block, generating the entries on all cores.
fn cast(chain: &mut TestChain, ballots: u64, made: impl Fn(u64) -> EntryBytes + Sync) {
    let numbers: Vec<u64> = (0..ballots).collect();
    for block in numbers.chunks(BLOCK as usize) {
        let entries: Vec<_> = block.par_iter().map(|voter| unverified(made(*voter))).collect();
        chain.append_verified(&entries).unwrap();
    }
}

/// Generating skips the checks, because the measured verification makes them all.
fn unverified(bytes: EntryBytes) -> VerifiedEntry {
    VerifiedEntry::from_certified(bytes).unwrap()
}

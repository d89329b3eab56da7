//! Checks that the simulator detects every mutation. `simulation.rs` shows that the same seeds pass without one.
//!
//! `REGENERATE_DOCS=1 make test-consensus ONLY=mutations::` rewrites the last two columns of this table.
//!
//! | mutation | seeds needed | violated invariant |
//! |---|---|---|
//! | `FsyncDropped` | 1 | an acknowledged entry is never lost |
//! | `SkipAfterFinalize` | 2 | honest authorities never contradict themselves |
//! | `GapsIgnored` | 8 | parents skip only views with Skip certificates |
//! | `QuorumTooSmall` | 3 | no view has both a Skip and a Finalize certificate |
//! | `AncestorsForgotten` | 1 | honest authorities vote for valid blocks only |
//! | `FinalizeAfterSkip` | 2 | honest authorities never contradict themselves |
//! | `QuorumOffByOne` | 1 | honest authorities hold true certificates only |
//! | `VotesCountedTwice` | 11 | honest authorities hold true certificates only |
//! | `SignatureUnchecked` | 1 | evidence names only the guilty |
//! | `CertificateUnchecked` | 11 | honest authorities hold true certificates only |
//! | `EpochIgnored` | 17 | honest authorities hold true certificates only |
//! | `ParentUnchecked` | 37 | parents are notarized |
//! | `LeaderUnchecked` | 3 | only the leader's blocks are voted for |
//! | `InvalidNotarized` | 26 | honest authorities vote for valid blocks only |
//! | `TimeUnchecked` | 2 | no final block is of the future |
//! | `CatchUpUnverified` | 13 | honest authorities hold true certificates only |
//! | `TimerNeverRearmed` | 5 | after the trouble, a healthy quorum agrees and makes new entries final |
//! | `StandstillSilent` | 1 | after the trouble, a healthy quorum agrees and makes new entries final |
//! | `ReplayForgetsNotarize` | 1 | honest authorities never contradict themselves |
//! | `ReplayForgetsSkip` | 1 | who skipped a view votes for no block in it |
//! | `ReplayForgetsFinalize` | 43 | no view has both a Skip and a Finalize certificate |
//! | `FinalizeUnwritten` | 1 | nothing is sent before it is durable |
//! | `PayloadUnwritten` | 1 | nothing is sent before it is durable |
//! | `PrunedTooFar` | 1 | nothing is sent before it is durable |
//! | `InnocentAccused` | 1 | evidence names only the guilty |
//! | `VotesUnbounded` | 11 | queues stay bounded |
//! | `LearnerVotesAtOnce` | 9 | views go forward |
//! | `EpochGoesOn` | 1 | a node recovers from its disk |
//! | `TailFinal` | 33 | honest authorities vote for valid blocks only |
//! | `ReplayMixesEpochs` | 1 | a node recovers from its disk |
//! | `PreferenceOutlivesEpoch` | 21 | only the leader proposes |
//! | `FurtherUnasked` | 8 | after the trouble, a healthy quorum agrees and makes new entries final |
//! | `EarlyActsWait` | 5 | after the trouble, a healthy quorum agrees and makes new entries final |
//! | `EntriesUnchecked` | 30 | a committed block has the entries of its header |
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;
use std::sync::atomic::{AtomicU64, Ordering};

use voting_consensus::sim::{Mutation, Options, run};

/// Each mutation must be detected within this many seeds.
const SEEDS_MAX: u64 = 100;
/// The file with the table of mutations: this one.
const DOCUMENT: &str = "tests/mutations.rs";
/// Set this variable to update the table instead of checking it.
const REGENERATE: &str = "REGENERATE_DOCS";
/// The table's text for a mutation that makes the engine panic.
const ASSERTION: &str = "an assertion of the engine fails";

/// Returns the seed that the table says detects a mutation. Trying it first saves the runs that miss.
fn documented_seed(mutation: Mutation) -> Option<u64> {
    let row = format!("//! | `{mutation:?}` | ");
    let cells = include_str!("mutations.rs").lines().find_map(|line| line.strip_prefix(&row))?;
    cells.split_once(' ')?.0.parse::<u64>().ok()?.checked_sub(1)
}

/// Returns a seed that detects the mutation, and the violated invariant. When the table is rewritten, it is the first such seed.
fn notices(mutation: Mutation) -> Option<(u64, &'static str)> {
    let options = Options { mutation: Some(mutation), ..Options::default() };
    let documented = documented_seed(mutation).filter(|_| std::env::var_os(REGENERATE).is_none());
    documented.into_iter().chain(0..SEEDS_MAX).find_map(|seed| match catch_unwind(AssertUnwindSafe(|| run(seed, &options))) {
        Ok(report) => Some((seed, report.violation?.invariant)),
        Err(_) => Some((seed, ASSERTION)),
    })
}

#[test]
fn every_rule_left_out_is_noticed() {
    let hook = std::panic::take_hook();
    std::panic::set_hook(Box::new(|_| {})); // some mutations are expected to panic
    let next = AtomicU64::new(0);
    let work = || {
        let mut noticed = Vec::new();
        while let Some(mutation) = Mutation::ALL.get(next.fetch_add(1, Ordering::Relaxed) as usize) {
            noticed.push((*mutation, notices(*mutation)));
        }
        noticed
    };
    let mut noticed = std::thread::scope(|scope| {
        let threads = [scope.spawn(work), scope.spawn(work)];
        threads.into_iter().flat_map(|thread| thread.join().unwrap()).collect::<Vec<_>>()
    });
    std::panic::set_hook(hook);
    noticed.sort_unstable_by_key(|(mutation, _)| *mutation);
    let missed: Vec<_> = noticed.iter().filter(|(_, by)| by.is_none()).collect();
    assert!(missed.is_empty(), "not noticed within {SEEDS_MAX} seeds: {missed:?}");
    let noticed: Vec<_> = noticed.into_iter().filter_map(|(mutation, by)| Some((mutation, by?))).collect();
    is_documented(&noticed);
}

/// Checks that the table lists each mutation in order, with the number of seeds needed and the violated invariant.
fn is_documented(noticed: &[(Mutation, (u64, &'static str))]) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(DOCUMENT);
    let text = std::fs::read_to_string(&path).unwrap();
    let mut left = noticed.iter();
    let measured = |line: &str| {
        let Some(name) = mutation_row(line) else { return line.to_owned() };
        let (mutation, (seed, rule)) = left.next().unwrap_or_else(|| panic!("{DOCUMENT}: there is no mutation {name}"));
        assert_eq!(format!("{mutation:?}"), name, "{DOCUMENT} lists the mutations in their order");
        format!("//! | `{name}` | {} | {rule} |", seed + 1)
    };
    let fresh = text.lines().map(measured).collect::<Vec<_>>().join("\n") + "\n";
    assert_eq!(left.next(), None, "{DOCUMENT} lists every mutation");
    if std::env::var_os(REGENERATE).is_some() {
        std::fs::write(path, fresh).unwrap();
        return;
    }
    for (documented, measured) in text.lines().zip(fresh.lines()) {
        assert_eq!(documented, measured, "{DOCUMENT} is stale; {REGENERATE}=1 writes down what is measured");
    }
}

/// Returns the mutation's name if the line is a row of the table.
fn mutation_row(line: &str) -> Option<&str> {
    let (name, _) = line.strip_prefix("//! | `")?.split_once("` | ")?;
    let is_name = name.starts_with(char::is_uppercase) && name.chars().all(char::is_alphanumeric);
    is_name.then_some(name)
}

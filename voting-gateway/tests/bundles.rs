//! A large bundle is sent while it is read from the ledger, and a failed read never looks like its end.

use std::sync::Arc;

use async_trait::async_trait;
use tokio::sync::watch;
use voting_cluster::EntryStatus;
use voting_core::block::FinalizedBlock;
use voting_core::election::{ElectionDefinition, Phase, ResultVisibility};
use voting_core::entry::{Act, Certification, CertifiedVoter, Entry, OfficerAct};
use voting_core::ids::Height;
use voting_core::seams::{JournalRecord, Ledger, LedgerBatch, LedgerError, LedgerHead};
use voting_core::testing::chain::pseudonym;
use voting_core::testing::{definition, key};
use voting_core::verify::{Options, verify};

use crate::support::{Gateway, PATIENCE};

/// Certifications, each in a block of its own, and their voters. Those before the last page of blocks are more than a piece.
const BLOCKS: u64 = 24;
const VOTERS: u64 = 600;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Gate {
    Wait,
    Work,
    Fail,
}

/// A ledger that controls the reading of the page with one block.
struct Gated(Arc<dyn Ledger>, watch::Receiver<Gate>, Height);

#[async_trait]
impl Ledger for Gated {
    async fn write(&self, batch: LedgerBatch) -> Result<(), LedgerError> {
        self.0.write(batch).await
    }

    async fn journal(&self) -> Result<Vec<JournalRecord>, LedgerError> {
        self.0.journal().await
    }

    async fn head(&self) -> Result<Option<LedgerHead>, LedgerError> {
        self.0.head().await
    }

    async fn blocks(&self, from: Height, limit: usize) -> Result<Vec<FinalizedBlock>, LedgerError> {
        let is_gated = (from.0..from.0 + limit as u64).contains(&self.2.0);
        if is_gated && *self.1.clone().wait_for(|pages| *pages != Gate::Wait).await.unwrap() == Gate::Fail {
            return Err(LedgerError::Io("input/output error".to_owned()));
        }
        self.0.blocks(from, limit).await
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_large_bundle_is_streamed_and_breaks_off_if_the_disk_fails() {
    let gateway = Gateway::start().await;
    let (identity, chain) = (gateway.network.identity(), gateway.network.replica().state().chain());
    let election = ElectionDefinition {
        registrar: identity.registrar.public(),
        results: ResultVisibility::Public,
        ..definition(1, &["Ada", "Bob"])
    };
    let [ready, scheduled, open] = [Phase::Ready, Phase::Scheduled, Phase::Open].map(|to| Act::Advance { to });
    let acts = (1..).zip([Act::Define(election.clone()), Act::SetRoll { size: BLOCKS * VOTERS }, ready, scheduled, open]).map(
        |(sequence, act)| {
            Entry::act(
                OfficerAct { chain, election: election.id, sequence, act, officer: identity.officer.public() },
                &identity.officer,
            )
        },
    );
    let certifications = (0..BLOCKS).map(|block| {
        let voter = |n| CertifiedVoter { pseudonym: pseudonym(n), key: key(n).public(), weight: 1 };
        let voters = (block * VOTERS..(block + 1) * VOTERS).map(voter).collect();
        Entry::certify(Certification { chain, election: election.id, voters, registrar: election.registrar }, &identity.registrar)
    });
    let mut heights = Vec::new();
    for entry in acts.chain(certifications) {
        let Ok(EntryStatus::Final(position)) = gateway.network.submit(&entry, PATIENCE).await else { panic!("{entry:?}") };
        heights.push(position.height);
    }
    // The very last block is read at the start too, for its certificate.
    let last_but_one = heights[heights.len() - 2];
    let (pages, gate) = watch::channel(Gate::Wait);
    let gated = gateway.another(|backend| backend.ledger = Arc::new(Gated(Arc::clone(&backend.ledger), gate, last_but_one))).await;
    let url = format!("http://{}/elections/{}/bundle", gated.address, election.id);

    for outcome in [Gate::Work, Gate::Fail] {
        pages.send_replace(Gate::Wait);
        let mut response = gateway.http.get(&url).send().await.unwrap();
        assert_eq!(response.status(), 200);
        let first = response.chunk().await.unwrap().unwrap();
        pages.send_replace(outcome);
        let rest = response.bytes().await;
        assert_eq!(rest.is_ok(), outcome == Gate::Work);
        if let Ok(rest) = rest {
            let report = verify([first, rest].concat().as_slice(), &Options::default());
            assert_eq!(report.summary.map(|summary| summary.counts.certified), Some(BLOCKS * VOTERS), "{:?}", report.failure);
        }
    }
    // The disk still fails, but a short page of events does not read that far.
    let events = gateway.http.get(format!("http://{}/elections/{}/events?limit=1", gated.address, election.id));
    assert_eq!(events.send().await.unwrap().status(), 200);
    gated.stop().await;
    gateway.stop().await;
}

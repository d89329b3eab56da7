//! Verifies the signatures of a bundle's blocks, as jobs that may run in parallel.

use std::sync::OnceLock;

use super::Location;
use crate::block::{BlockHeader, EntryBytes};
use crate::certificate::{Certificate, CertificateError};
use crate::crypto::HashRng;
use crate::entry::{EntryError, VerifiedEntry};
use crate::epoch::change::Epochs;

/// Entries that one job verifies as a batch. Larger batches are hardly cheaper per entry.
const BATCH_ENTRIES: usize = 2_048;
/// Certifications are large and slow to check, so that fewer of them make a job.
const BATCH_BYTES: usize = 1024 * 1024;

/// A well-formed block whose signatures are not verified yet.
pub(super) struct PendingBlock {
    pub(super) header: BlockHeader,
    pub(super) certificate: Option<Certificate>,
    pub(super) foreign: u64,
    pub(super) own: Vec<(u32, EntryBytes)>,
    pub(super) at: Location,
}

/// The verdict on an entry, or `None` if its job did not run.
pub(super) type EntryVerdict = Option<Result<VerifiedEntry, EntryError>>;

/// A block with the verdicts on its signatures.
pub(super) struct JudgedBlock {
    pub(super) block: PendingBlock,
    /// `None` if the block has no certificate, or its job did not run.
    pub(super) certificate: Option<Result<(), CertificateError>>,
    /// One verdict for each of the election's own entries.
    pub(super) entries: Vec<EntryVerdict>,
}

/// A job's input, and its result once it has run.
struct Job<I, O>(I, OnceLock<O>);

/// The jobs that verify consecutive blocks.
pub(super) struct SignatureJobs {
    blocks: Vec<PendingBlock>,
    epochs: Epochs,
    randomness: Option<[u8; 32]>,
    entries: Vec<Job<Vec<EntryBytes>, Vec<EntryVerdict>>>,
    /// The input is the index of a block.
    certificates: Vec<Job<usize, Result<(), CertificateError>>>,
}

impl SignatureJobs {
    /// Without `randomness`, every entry is a job of its own.
    pub(super) fn new(blocks: Vec<PendingBlock>, epochs: Epochs, randomness: Option<[u8; 32]>) -> Self {
        let most = if randomness.is_some() { BATCH_ENTRIES } else { 1 };
        let (mut entries, mut batch_bytes) = (Vec::<Job<Vec<_>, _>>::new(), 0);
        for (_, entry) in blocks.iter().flat_map(|block| &block.own) {
            match entries.last_mut().filter(|Job(batch, _)| batch.len() < most && batch_bytes < BATCH_BYTES) {
                Some(Job(batch, _)) => batch.push(entry.clone()),
                None => {
                    entries.push(Job(vec![entry.clone()], OnceLock::new()));
                    batch_bytes = 0;
                }
            }
            batch_bytes += entry.as_slice().len();
        }
        let certified = (0..blocks.len()).filter(|index| blocks[*index].certificate.is_some());
        let certificates = certified.map(|index| Job(index, OnceLock::new())).collect();
        Self { blocks, epochs, randomness, entries, certificates }
    }

    pub(super) const fn len(&self) -> usize {
        self.entries.len() + self.certificates.len()
    }

    /// Runs one job, on any thread.
    pub(super) fn run(&self, job: usize) {
        if let Some(Job(batch, verdicts)) = self.entries.get(job) {
            verdicts.get_or_init(|| self.verify_entries(batch, job));
        } else if let Some(Job(index, verdict)) = self.certificates.get(job - self.entries.len())
            && let PendingBlock { header, certificate: Some(certificate), .. } = &self.blocks[*index]
        {
            verdict.get_or_init(|| certificate.verify(self.epochs.chain(), self.epochs.at(header.height)));
        }
    }

    fn verify_entries(&self, batch: &[EntryBytes], job: usize) -> Vec<EntryVerdict> {
        let chain = self.epochs.chain();
        let verdicts = match self.randomness.zip(self.blocks.first()) {
            Some((seed, first)) => {
                let seed = [&seed[..], b"signatures", &first.at.byte.to_le_bytes(), &(job as u64).to_le_bytes()].concat();
                VerifiedEntry::verify_batch(batch, chain, &mut HashRng::new(&seed))
            }
            None => batch.iter().map(|bytes| VerifiedEntry::verify(bytes.clone(), chain)).collect(),
        };
        // The entry caches the result, which the replay would otherwise compute on one thread.
        verdicts.iter().flatten().for_each(|entry| _ = entry.certifies_usable_keys());
        verdicts.into_iter().map(Some).collect()
    }

    /// Gives each block its verdicts.
    pub(super) fn finish(self) -> Vec<JudgedBlock> {
        let mut entries = self
            .entries
            .into_iter()
            .flat_map(|Job(batch, verdicts)| verdicts.into_inner().unwrap_or_else(|| vec![None; batch.len()]));
        let mut certificates = self.certificates.into_iter().map(|Job(_, verdict)| verdict.into_inner());
        let judged = self.blocks.into_iter().map(|block| JudgedBlock {
            certificate: block.certificate.as_ref().and_then(|_| certificates.next()?),
            entries: entries.by_ref().take(block.own.len()).collect(),
            block,
        });
        judged.collect()
    }
}

//! Describes the network's blocks.

use voting_cluster::Committed;
use voting_core::block::FinalizedBlock;
use voting_core::entry::Entry;

use voting_api::BlockModel;

/// Describes a final block.
pub fn block_model(committed: &Committed) -> BlockModel {
    let FinalizedBlock { block, certificate, .. } = committed.block.as_ref();
    let number = block.header.epoch;
    let epoch = committed.state.epoch_numbered(number);
    let signers = certificate.iter().flat_map(|certificate| &certificate.signatures);
    BlockModel {
        height: block.header.height.0,
        hash: block.hash().to_string(),
        view: block.header.view.0,
        at: block.header.timestamp.to_string(),
        entries: block.header.entries,
        ballots: committed.entries.iter().filter(|entry| matches!(entry.entry(), Entry::Cast(_))).count() as u32,
        bytes: block.entries.iter().map(|entry| entry.as_slice().len() as u64).sum(),
        signers: signers.filter_map(|(index, _)| epoch?.name_of(*index).map(str::to_owned)).collect(),
    }
}

//! Valid inputs from which the fuzzer starts.

use std::path::Path;

use voting_core::codec::Canonical as _;
use voting_core::ids::PartitionId;
use voting_core::seams::LedgerHead;
use voting_core::testing::TestChain;
use voting_gateway_base::audit::{Chain, Record};

use super::file::Writer;
use super::item::{ChainEnd, Extent, Item};
use super::{AUDIT_NAME, Metadata, copy};

/// Blocks of the sample backup. More would only slow the fuzzer down.
const BLOCKS: usize = 2;

/// Returns the backup of a whole server with the first blocks of `chain`, and the parts of a copy, each with a name.
pub fn of(chain: &TestChain) -> impl Iterator<Item = (&'static str, Vec<u8>)> {
    let (blocks, at) = (&chain.blocks[..BLOCKS], TestChain::FOUNDED);
    let mut audit = Chain::new(chain.genesis.digest(), AUDIT_NAME);
    let line = audit.append(Record::new(at, "started", "done")).expect("a short line");
    let extent = Extent {
        chains: vec![ChainEnd::of(PartitionId::MAIN, blocks.last().map(|last| LedgerHead::of(&last.block.header)))],
        audit_lines: 1,
        audit_head: audit.head(&chain.officer).expect("a valid name").to_string(),
    };
    let mut items: Vec<_> =
        blocks.iter().map(|block| Item::Block { chain: PartitionId::MAIN, block: block.to_canonical() }).collect();
    items.push(Item::Audit { line });
    let metadata = Metadata::of_server(&chain.genesis, at, &extent);
    let mut writer = Writer::of_server(Vec::new(), Path::new("sample"), &metadata, &chain.genesis, &extent).expect("in memory");
    items.iter().for_each(|item| writer.item(item.clone()).expect("in memory"));
    let (server, _) = writer.end().expect("in memory");
    [("server", server)].into_iter().chain(copy::samples(items, extent, at))
}

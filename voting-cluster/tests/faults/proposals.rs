//! Short proposals between real nodes of which some lose or ignore messages.

use std::collections::HashSet;
use std::sync::{Arc, Mutex};

use borsh::BorshDeserialize as _;
use voting_cluster::EntryStatus;
use voting_consensus::Message;
use voting_core::block::BlockHeader;
use voting_core::codec::Canonical as _;
use voting_core::election::ElectionDefinition;
use voting_core::entry::Act;
use voting_core::epoch::{LeaderPolicy, QuorumRule};
use voting_core::ids::{BlockHash, ElectionId};
use voting_core::seams::{Envelope, Ledger as _, MessageKind};

use super::Cluster;
use crate::support::entries::{certification, numbered_act};
use crate::support::filter::Filter;

/// The first bytes of a short proposal and of its answer.
pub(super) const SHORT: u8 = 0x80;
pub(super) const WANTED: u8 = 0x81;
/// Voters in one certification: enough for a block that is shortened.
const ROUND: u64 = 120;
/// Each leader's first proposal is whole, and whoever takes an entry from the queue does not lack it. So it takes some rounds.
const MAX_ROUNDS: u64 = 100;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Flaw {
    None,
    /// Ignores short proposals, as released versions do.
    Older,
    /// Loses all shared entries, until it has asked for some.
    MissesSharing,
}

/// Records the proposals that arrive.
struct Tap {
    flaw: Flaw,
    seen: Mutex<Seen>,
}

#[derive(Default)]
struct Seen {
    whole: HashSet<BlockHash>,
    short: HashSet<BlockHash>,
    /// Short proposals that no whole one preceded.
    short_came_first: usize,
    /// Blocks of which the node asked for entries, and the number of replies that it got.
    asked: HashSet<BlockHash>,
    served: usize,
}

impl Filter for Tap {
    fn passes(&self, Envelope { kind, bytes, .. }: &Envelope) -> bool {
        let mut seen = self.seen.lock().unwrap();
        match (kind, bytes.split_first()) {
            (MessageKind::Consensus, Some((&SHORT, mut proposal))) => {
                let block = BlockHeader::deserialize(&mut proposal).unwrap().hash();
                seen.short.insert(block);
                seen.short_came_first += usize::from(!seen.whole.contains(&block));
                self.flaw != Flaw::Older
            }
            (MessageKind::Consensus, _) => {
                if let Ok(Message::Proposal(proposal)) = Message::from_canonical(bytes) {
                    seen.whole.insert(proposal.block.hash());
                }
                true
            }
            (MessageKind::Entries, _) if self.flaw == Flaw::MissesSharing => {
                let is_due = seen.served < seen.asked.len();
                seen.served += usize::from(is_due);
                is_due
            }
            _ => true,
        }
    }

    fn on_send(&self, kind: MessageKind, bytes: &[u8]) {
        if let (MessageKind::Consensus, Some((&WANTED, answer))) = (kind, bytes.split_first()) {
            let (block, missing) = <(BlockHash, Vec<u32>)>::try_from_slice(answer).unwrap();
            self.seen.lock().unwrap().asked.extend(missing.first().map(|_| block));
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn blocks_travel_as_hashes_and_whole_only_to_older_authorities() {
    // Every block needs the vote of every authority, so each must have completed its proposal.
    let mut cluster = Cluster::start(LeaderPolicy::RoundRobin { term: 1 }, QuorumRule::Number(4), 1).await;
    let election = ElectionId([9; 16]);
    let definition = ElectionDefinition { id: election, ..cluster.election.clone() };
    for (sequence, act) in (1..).zip([Act::Define(definition), Act::SetRoll { size: MAX_ROUNDS * ROUND }]) {
        cluster.must(0, &[numbered_act(&cluster.identity, election, sequence, act)]).await;
    }
    let mut taps = Vec::new();
    for (index, flaw) in [Flaw::None, Flaw::None, Flaw::Older, Flaw::MissesSharing].into_iter().enumerate() {
        let tap = Arc::new(Tap { flaw, seen: Mutex::default() });
        cluster.restart_filtered(index, Arc::clone(&tap) as _).await;
        taps.push(tap);
    }

    let (mut only_short, mut after_asking) = (false, false);
    for round in 0..MAX_ROUNDS {
        let entry = certification(&cluster.identity, election, round * ROUND..(round + 1) * ROUND);
        let [EntryStatus::Final(position)] = cluster.submit(0, &[entry]).await[..] else { panic!("round {round} is not final") };
        let block = cluster.ledgers[0].block(position.height).await.unwrap().unwrap().block.hash();
        let (plain, missing) = (taps[0].seen.lock().unwrap(), taps[3].seen.lock().unwrap());
        only_short |= plain.short.contains(&block) && !plain.whole.contains(&block);
        after_asking |= missing.asked.contains(&block) && !missing.whole.contains(&block);
        if only_short && after_asking {
            break;
        }
    }
    assert_eq!((only_short, after_asking), (true, true));
    cluster.assert_agreement(0, 2).await;
    cluster.assert_agreement(0, 3).await;
    let older = taps[2].seen.lock().unwrap();
    assert_eq!((older.short.is_empty(), older.short_came_first), (false, 0), "an older authority never waits for a resend");
}

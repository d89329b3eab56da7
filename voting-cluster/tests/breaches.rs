//! Real authorities whose leader is played by the test, as an older program that still proposes breaches.
use std::sync::Arc;
use std::time::Duration;

use voting_cluster::clock::SystemClock;
use voting_cluster::embedded::Identity;
use voting_cluster::ledger::MemoryLedger;
use voting_cluster::{EmbeddedConfig, Node};
use voting_consensus::{Message, Proposal};
use voting_core::block::{Block, BlockHeader, Parent, payload_root};
use voting_core::certificate::{Statement, Vote};
use voting_core::codec::Canonical as _;
use voting_core::election::{Charter, Contest, ElectionDefinition, Question};
use voting_core::entry::VerifiedEntry;
use voting_core::epoch::LeaderPolicy;
use voting_core::ids::{AuthorityIndex, PartitionId, View};
use voting_core::seams::{MessageKind, Transport as _};
use voting_core::state::{BlockContext, LedgerState};
use voting_core::testing::definition;
use voting_core::time::Timestamp;

use crate::support::PATIENCE;
use crate::support::entries::numbered_act;
use crate::support::wiring::{Wiring, authority, founder};

/// An authority that is still starting may miss a proposal.
const RESEND_AFTER: Duration = Duration::from_millis(100);
const VIEW: View = View(1);

/// Proposes a valid first block, which defines a motion with these answers withdrawn.
fn proposal(identity: &Identity, timestamp: Timestamp, withdrawn: &[u16]) -> Message {
    let before = LedgerState::genesis(&identity.genesis, PartitionId::MAIN);
    let chain = before.chain();
    let epoch = before.epoch().number;
    let mut motion = Contest::motion("Buy a boat".to_owned(), ["For", "Against"]);
    motion.withdrawn = withdrawn.to_vec();
    let defined = ElectionDefinition { contests: vec![motion], ..definition(1, &[]) };
    let election = defined.id;
    let act =
        Charter::from(defined).with_questions(Vec::new(), vec![Question { is_motion: true, ..Question::default() }]).into_act();
    let entry = numbered_act(identity, election, 1, act);
    let entry = VerifiedEntry::verify(entry.to_bytes(), chain).unwrap();

    let (height, parent) = (before.height().next(), Parent::GENESIS);
    let mut draft = before.begin(BlockContext { height, parent: parent.hash, timestamp, view: VIEW }).unwrap();
    draft.try_apply(&entry).unwrap();
    let after = draft.finish();
    assert_eq!(after.ends_with_breach(), !withdrawn.is_empty());
    let header = BlockHeader {
        chain,
        epoch,
        view: VIEW,
        height,
        parent,
        payload_root: payload_root(&[entry.hash()]),
        entries: 1,
        state_root: after.root(),
        timestamp,
        preference: after.preference(),
        successor: after.successor(),
    };
    let block = Block { header, entries: vec![entry.bytes().clone()] };
    let statement = Statement::Notarize { view: VIEW, block: block.hash() };
    let vote = Vote::sign(chain, epoch, statement, AuthorityIndex(0), &identity.authorities[0]);
    Message::Proposal(Box::new(Proposal { block, vote, parent: None, skips: Vec::new(), parent_header: None }))
}

/// Returns the first vote with which an authority answers that proposal.
async fn answer(withdrawn: &[u16]) -> Statement {
    let wiring = Wiring::new(Arc::new(SystemClock::new()));
    let config = EmbeddedConfig { leader: LeaderPolicy::Fixed, ..EmbeddedConfig::default() };
    let identity = Identity::generate(&config, wiring.clock.as_ref()).unwrap();
    let leader = wiring.links.join(authority(0));
    let mut nodes = Vec::new();
    for index in 1..identity.authorities.len() {
        let seams = wiring.join(authority(index), Arc::new(MemoryLedger::new()));
        nodes.push(Node::start(founder(&identity, index), seams).await.unwrap());
    }

    // A block must be later than the genesis, which may be from this very millisecond.
    let now = wiring.clock.now().saturating_add(Duration::from_millis(1));
    let bytes = proposal(&identity, now, withdrawn).to_canonical();
    let answered = async {
        let mut resend = tokio::time::interval(RESEND_AFTER);
        loop {
            tokio::select! {
                _ = resend.tick() => leader.broadcast(MessageKind::Consensus, bytes.clone().into()).await.unwrap(),
                envelope = leader.receive() => {
                    let envelope = envelope.unwrap();
                    if let (MessageKind::Consensus, Ok(Message::Vote(vote))) = (envelope.kind, Message::from_canonical(&envelope.bytes)) {
                        return vote.statement;
                    }
                }
            }
        }
    };
    let statement = tokio::time::timeout(PATIENCE, answered).await.expect("a vote");
    for node in nodes {
        node.shutdown().await.unwrap();
    }
    statement
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_authority_withholds_its_vote_from_a_block_with_a_breach() {
    assert!(matches!(answer(&[]).await, Statement::Notarize { view: VIEW, .. }));
    assert_eq!(answer(&[1]).await, Statement::Skip { view: VIEW });
}

//! Real authorities whose leader is played by the test, as an older program that still proposes breaches.
use std::sync::Arc;
use std::time::Duration;

use voting_cluster::clock::SystemClock;
use voting_cluster::embedded::Identity;
use voting_cluster::ledger::MemoryLedger;
use voting_cluster::node::NoHooks;
use voting_cluster::queue::MemoryQueue;
use voting_cluster::transport::MemoryNetwork;
use voting_cluster::{EmbeddedConfig, Node, NodeConfig, NodeSeams};
use voting_consensus::{Message, Proposal};
use voting_core::block::{Block, BlockHeader, Parent, payload_root};
use voting_core::certificate::{Statement, Vote};
use voting_core::codec::Canonical as _;
use voting_core::election::{Charter, Contest, ElectionDefinition, Question};
use voting_core::entry::{Entry, OfficerAct, VerifiedEntry};
use voting_core::epoch::LeaderPolicy;
use voting_core::ids::{AuthorityIndex, PartitionId, View};
use voting_core::seams::{Clock, MessageKind, NodeName, Transport as _};
use voting_core::state::{BlockContext, LedgerState};
use voting_core::testing::definition;
use voting_core::time::Timestamp;

/// Far above the time to finality: reaching this timeout indicates a stall.
const PATIENCE: Duration = Duration::from_secs(60);
/// An authority that is still starting may miss a proposal.
const RESEND_AFTER: Duration = Duration::from_millis(100);
const VIEW: View = View(1);

/// Proposes a valid first block, which defines a motion with these answers withdrawn.
fn proposal(identity: &Identity, timestamp: Timestamp, withdrawn: &[u16]) -> Message {
    let before = LedgerState::genesis(&identity.genesis, PartitionId::MAIN);
    let (chain, epoch, officer) = (before.chain(), before.epoch().number, &identity.officer);
    let mut motion = Contest::motion("Buy a boat".to_owned(), ["For", "Against"]);
    motion.withdrawn = withdrawn.to_vec();
    let defined = ElectionDefinition { contests: vec![motion], ..definition(1, &[]) };
    let election = defined.id;
    let act =
        Charter::from(defined).with_questions(Vec::new(), vec![Question { is_motion: true, ..Question::default() }]).into_act();
    let entry = Entry::act(OfficerAct { chain, election, sequence: 1, act, officer: officer.public() }, officer);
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
    let clock: Arc<dyn Clock> = Arc::new(SystemClock::new());
    let config = EmbeddedConfig { leader: LeaderPolicy::Fixed, ..EmbeddedConfig::default() };
    let identity = Identity::generate(&config, clock.as_ref()).unwrap();
    let (genesis, network) = (Arc::new(identity.genesis.clone()), MemoryNetwork::new());
    let join = |index: usize| network.join(NodeName(genesis.epoch.authorities[index].name.clone()));
    let (leader, queue) = (join(0), Arc::new(MemoryQueue::new(100, Arc::clone(&clock))));
    let mut nodes = Vec::new();
    for (index, key) in identity.authorities.iter().enumerate().skip(1) {
        let seams = NodeSeams {
            ledger: Arc::new(MemoryLedger::new()),
            queue: Arc::clone(&queue) as _,
            transport: Arc::new(join(index)),
            clock: Arc::clone(&clock),
            hooks: Arc::new(NoHooks),
        };
        let config = NodeConfig { first_start: true, ..NodeConfig::new(Arc::clone(&genesis), key.clone()) };
        nodes.push(Node::start(config, seams).await.unwrap());
    }

    let bytes = proposal(&identity, clock.now(), withdrawn).to_canonical();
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

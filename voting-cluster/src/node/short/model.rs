//! Explores every order of the messages around two short proposals, with any of them lost and one repeated.

use voting_core::block::payload_root;
use voting_core::certificate::{Statement, Vote};
use voting_core::ids::AuthorityIndex;
use voting_core::testing::{TestChain, key};

use super::*;

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
enum InFlight {
    /// The leader is about to send this proposal.
    Unsent(usize),
    /// The bytes of a [`ShortMessage`].
    Short(Vec<u8>),
    /// The numbers of entries, from the leader or from whoever took them from the queue.
    Entries(Vec<u8>),
}

/// Two of these make a block that is shortened.
fn entry(number: u8) -> EntryBytes {
    EntryBytes::new(vec![number; MIN_SHORTENED_BYTES / 2])
}

/// The second replaces the first in a later view, and shares an entry with it.
fn proposals() -> [Proposal; 2] {
    let mut chain = TestChain::new(1);
    [[0, 1], [1, 2]].map(|numbers| {
        let mut block = Block { entries: numbers.map(entry).into(), ..chain.append(&[]).unwrap().block.clone() };
        (block.header.entries, block.header.payload_root) = (2, payload_root(&block.entry_hashes()));
        let statement = Statement::Notarize { view: block.header.view, block: block.hash() };
        let vote = Vote::sign(chain.chain(), 0, statement, AuthorityIndex(0), &key(0));
        Proposal { block, vote, parent: None, skips: Vec::new(), parent_header: None }
    })
}

/// A leader, a peer, and the network between them. The real parts cannot be cloned, so each state is replayed from its steps.
#[derive(Default)]
struct Run {
    leader: ShortProposals,
    peer: ShortProposals,
    in_flight: BTreeSet<InFlight>,
    completed: Vec<Proposal>,
    has_second: bool,
    /// Whether the first proposal reached the peer after the second.
    is_overtaken: bool,
}

impl Run {
    fn deliver(&mut self, message: &InFlight, proposals: &[Proposal; 2]) {
        let (leader, peer) = (NodeName::from("leader"), NodeName::from("peer"));
        match message {
            InFlight::Unsent(number) => {
                let short = self.leader.shorten(&proposals[*number]).unwrap().0;
                self.in_flight.insert(InFlight::Short(short.to_canonical()));
                self.in_flight.extend((*number == 0).then_some(InFlight::Unsent(1)));
            }
            InFlight::Short(bytes) => match ShortMessage::from_canonical(bytes).unwrap() {
                ShortMessage::Proposal(bare, hashes) => {
                    let is_second = bare.block.header == proposals[1].block.header;
                    self.is_overtaken |= self.has_second && !is_second;
                    self.has_second |= is_second;
                    let (answer, whole) = self.peer.receive_proposal(&leader, bare, hashes, |_| None);
                    self.in_flight.insert(InFlight::Short(answer.to_canonical()));
                    self.completed.extend(whole.map(|whole| *whole));
                }
                ShortMessage::Wanted(block, missing) => {
                    let sent: Vec<_> =
                        self.leader.receive_wanted(&peer, block, &missing).iter().map(|entry| entry.as_slice()[0]).collect();
                    self.in_flight.extend((!sent.is_empty()).then_some(InFlight::Entries(sent)));
                }
            },
            InFlight::Entries(numbers) => {
                let completed = self.peer.receive_entries(&numbers.iter().copied().map(entry).collect::<Vec<_>>());
                self.completed.extend(completed.into_iter().map(|(_, whole)| *whole));
            }
        }
    }
}

#[test]
fn the_engine_gets_only_what_the_leader_proposed_and_the_latest_proposal_if_nothing_is_lost() {
    let (proposals, mut open, mut finished) = (proposals(), vec![Vec::<(InFlight, bool)>::new()], 0);
    while let Some(steps) = open.pop() {
        let mut run = Run { in_flight: [InFlight::Unsent(0), InFlight::Entries(vec![1])].into(), ..Run::default() };
        for (message, is_repeated) in &steps {
            if !is_repeated {
                run.in_flight.remove(message);
            }
            run.deliver(message, &proposals);
        }
        // A lost message is one that stays in flight, so this holds for all losses.
        assert!(run.completed.iter().all(|whole| proposals.contains(whole)), "{steps:?}");
        if run.in_flight.is_empty() {
            // An overtaken proposal displaces the newer one, which the engine then lacks like a lost one.
            assert!(run.is_overtaken || run.completed.contains(&proposals[1]), "{steps:?}");
            finished += 1;
        }
        let may_repeat = steps.iter().all(|(_, is_repeated)| !is_repeated);
        for message in run.in_flight {
            let repeats = (may_repeat && !matches!(message, InFlight::Unsent(_))).then_some(true);
            open.extend(
                repeats.into_iter().chain([false]).map(|repeats| [steps.as_slice(), &[(message.clone(), repeats)]].concat()),
            );
        }
    }
    assert!(finished > 1_000, "{finished}");
}

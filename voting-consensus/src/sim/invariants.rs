//! The invariant checker. It sees only what nodes send, write and commit, and deliberately shares no code with the engine's
//! rules.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use voting_core::ChainId;
use voting_core::block::{Block, FinalizedBlock};
use voting_core::certificate::{Certificate, Statement, Vote};
use voting_core::epoch::{Epoch, LeaderPolicy};
use voting_core::ids::{AuthorityIndex, BlockHash, Digest, Height, View};

use super::blocks::Blocks;
use super::elections::Register;
use super::entries::entries_of;
use super::epochs::SimEpochs;
use super::node::AHEAD_MS;
use super::time::{CLOCK_ERROR_MS, true_time};
use crate::journal::Record;
use crate::{Evidence, Message, Proposal, VerifyVote};

/// Views and blocks that a node may hold beyond what certificates account for: the current view and the next.
const EXTRA_VIEWS_MAX: usize = 4;
/// The maximum number of outputs of one step: enough for a standstill's resends and one response.
const STEP_OUTPUTS_MAX: usize = 300;

/// A violated invariant.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Violation {
    /// The invariant, in words.
    pub invariant: &'static str,
    /// The node, view or block that violated it.
    pub detail: String,
}

/// The votes of one epoch. Two epochs can use the same view numbers.
#[derive(Debug, Default)]
struct EpochVotes {
    /// The votes that each honest authority sent, across restarts.
    votes: BTreeMap<(AuthorityIndex, View), Vec<Statement>>,
    /// The views that each authority skipped.
    gave_up: BTreeSet<(AuthorityIndex, View)>,
    reached: BTreeMap<AuthorityIndex, View>,
    /// For each authority that lost its disk, the highest view in which it had voted.
    lost: BTreeMap<AuthorityIndex, View>,
    /// The signers of each statement, honest or not, as a bit mask.
    signers: BTreeMap<Statement, u64>,
    notarized: BTreeMap<View, BlockHash>,
    skipped: BTreeSet<View>,
    finalizable: BTreeMap<View, BlockHash>,
}

#[derive(Debug)]
pub(super) struct Checker {
    chain: ChainId,
    epochs: Arc<SimEpochs>,
    verifier: Arc<dyn VerifyVote>,
    /// Whether every quorum includes an honest authority with a correct clock.
    checks_time: bool,
    /// By number of the epoch.
    histories: BTreeMap<u32, EpochVotes>,
    blocks: Blocks,
    /// Each node's last commit, across restarts.
    heads: BTreeMap<usize, (BlockHash, Height)>,
    finalized: BTreeMap<Height, (BlockHash, Digest)>,
    entries: BTreeMap<u64, Height>,
    pub(super) violation: Option<Violation>,
}

impl Checker {
    pub(super) fn new(
        chain: ChainId,
        epochs: Arc<SimEpochs>,
        register: Arc<Register>,
        verifier: Arc<dyn VerifyVote>,
        checks_time: bool,
    ) -> Self {
        Self {
            chain,
            blocks: Blocks::new(chain, Arc::clone(&epochs), register),
            histories: epochs.iter().map(|sim_epoch| (sim_epoch.epoch.number, EpochVotes::default())).collect(),
            epochs,
            verifier,
            checks_time,
            heads: BTreeMap::new(),
            finalized: BTreeMap::new(),
            entries: BTreeMap::new(),
            violation: None,
        }
    }

    pub(super) fn violate(&mut self, invariant: &'static str, detail: String) {
        self.violation.get_or_insert(Violation { invariant, detail });
    }

    fn history(&mut self, epoch: u32) -> &mut EpochVotes {
        self.histories.entry(epoch).or_default()
    }

    /// Observes a sent message. `epoch` is the sender's epoch if it is honest, and `None` for a liar.
    pub(super) fn on_message(&mut self, message: &Message, epoch: Option<u32>) {
        match message {
            Message::Proposal(proposal) => {
                self.blocks.on_proposal(&proposal.block, proposal.vote.authority);
                self.on_vote(epoch, &proposal.vote);
                let justifying = proposal.parent.iter().chain(&proposal.skips);
                justifying.for_each(|certificate| self.on_certificate(epoch, certificate));
            }
            Message::Vote(vote) => self.on_vote(epoch, vote),
            Message::Certificate(certificate) => self.on_certificate(epoch, certificate),
            Message::Blocks(blocks) => {
                for finalized in blocks {
                    self.blocks.insert(&finalized.block);
                    let of = epoch.map(|_| finalized.block.header.epoch);
                    finalized.certificate.iter().for_each(|certificate| self.on_certificate(of, certificate));
                }
            }
            Message::Block(block) => self.blocks.insert(block),
            Message::Hello { .. }
            | Message::RequestBlocks { .. }
            | Message::RequestBlock { .. }
            | Message::AskView { .. }
            | Message::InView { .. } => {}
        }
    }

    /// Observes a vote. A liar's vote may belong to any epoch.
    fn on_vote(&mut self, epoch: Option<u32>, vote: &Vote) {
        match epoch {
            Some(epoch) => self.add_vote(epoch, vote),
            None => self.epoch_numbers().into_iter().for_each(|epoch| self.add_vote(epoch, vote)),
        }
    }

    /// Observes a certificate. An honest sender's must be valid in its epoch; a liar's may be valid in any or none.
    fn on_certificate(&mut self, epoch: Option<u32>, certificate: &Certificate) {
        match epoch {
            Some(epoch) => self.add_certificate(epoch, certificate, true),
            None => self.epoch_numbers().into_iter().for_each(|epoch| self.add_certificate(epoch, certificate, false)),
        }
    }

    fn epoch_numbers(&self) -> Vec<u32> {
        self.histories.keys().copied().collect()
    }

    /// Observes an honest authority's journal record, which it may never get to send.
    pub(super) fn on_write(&mut self, epoch: u32, record: &Record) {
        match record {
            Record::Vote(vote) => {
                self.add_vote(epoch, vote);
                self.check_view_order(epoch, vote);
            }
            Record::Certificate(certificate) => self.add_certificate(epoch, certificate, true),
            Record::Block(block) => self.blocks.insert(block),
            Record::Complete { .. } | Record::Silent { .. } => {}
        }
    }

    /// Checks that Notarize and Skip votes never return to an earlier view, and that no Notarize follows a Skip.
    fn check_view_order(&mut self, epoch: u32, vote: &Vote) {
        let (authority, view) = (vote.authority, vote.statement.view());
        if matches!(vote.statement, Statement::Finalize { .. }) {
            return;
        }
        let history = self.history(epoch);
        let before = history.reached.insert(authority, view).unwrap_or(view);
        let is_skip = matches!(vote.statement, Statement::Skip { .. });
        let gave_up =
            if is_skip { !history.gave_up.insert((authority, view)) } else { history.gave_up.contains(&(authority, view)) };
        if before > view {
            self.violate("views go forward", format!("a{authority}: view {view} after {before}"));
        }
        if gave_up && !is_skip {
            self.violate("who skipped a view votes for no block in it", format!("a{authority}: view {view}"));
        }
    }

    fn epoch(&self, epoch: u32) -> &Epoch {
        &self.epochs.at(epoch).epoch
    }

    fn is_authentic(&self, epoch: u32, vote: &Vote) -> bool {
        self.verifier.verify(vote, self.chain, self.epoch(epoch)).is_ok()
    }

    fn add_certificate(&mut self, epoch: u32, certificate: &Certificate, honest: bool) {
        let of = self.epoch(epoch);
        let verdict = certificate.verify_with(of, |vote| self.verifier.verify(&vote, self.chain, of));
        match verdict {
            Ok(()) => certificate.votes().for_each(|vote| self.add_vote(epoch, &vote)),
            Err(error) if honest => {
                self.violate("honest authorities hold true certificates only", format!("{:?}: {error}", certificate.statement));
            }
            Err(_) => {}
        }
    }

    /// Adds a vote if its signature is valid in `epoch`.
    fn add_vote(&mut self, epoch: u32, vote: &Vote) {
        let bit = 1_u64 << (vote.authority.0 % 64);
        let known = self.history(epoch).signers.get(&vote.statement).copied().unwrap_or(0);
        if known & bit != 0 || !self.is_authentic(epoch, vote) {
            return;
        }
        self.history(epoch).signers.insert(vote.statement, known | bit);
        if (known | bit).count_ones() == u32::from(self.epoch(epoch).quorum) {
            self.on_quorum(epoch, vote.statement);
        }
    }

    /// Checks a statement that a quorum has just signed against the view's other quorums.
    fn on_quorum(&mut self, epoch: u32, statement: Statement) {
        let view = statement.view();
        let history = self.history(epoch);
        let mut twice = None;
        match statement {
            Statement::Notarize { block, .. } => twice = history.notarized.insert(view, block).map(|other| (block, other)),
            Statement::Skip { .. } => drop(history.skipped.insert(view)),
            Statement::Finalize { block, .. } => drop(history.finalizable.insert(view, block)),
        }
        let both = history.skipped.contains(&view) && history.finalizable.contains_key(&view);
        if let Some((block, other)) = twice {
            self.violate("a view has at most one notarized block", format!("view {view}: {block} and {other}"));
        }
        if both {
            self.violate("no view has both a Skip and a Finalize certificate", format!("view {view}"));
        }
    }

    /// Checks a vote that an honest authority sends.
    pub(super) fn on_own_vote(&mut self, epoch: u32, vote: &Vote, durable: bool) {
        use Statement::{Finalize, Notarize, Skip};
        if !durable {
            self.violate("nothing is sent before it is durable", format!("a{}: {:?}", vote.authority, vote.statement));
        }
        if let Some(last) = self.history(epoch).lost.get(&vote.authority).copied().filter(|last| vote.statement.view() <= *last) {
            let detail = format!("a{}: {:?}, as in view {last}", vote.authority, vote.statement);
            self.violate("who lost its disk votes in no view that it may have voted in", detail);
        }
        let history = self.history(epoch).votes.entry((vote.authority, vote.statement.view())).or_default();
        if history.contains(&vote.statement) {
            return;
        }
        let contradicts = |other: &Statement| match (other, &vote.statement) {
            (Notarize { block: a, .. }, Notarize { block: b, .. }) | (Finalize { block: a, .. }, Finalize { block: b, .. }) => {
                a != b
            }
            (Skip { .. }, Finalize { .. }) | (Finalize { .. }, Skip { .. }) => true,
            _ => false,
        };
        let contradiction = history.iter().find(|other| contradicts(other)).copied();
        history.push(vote.statement);
        if let Some(other) = contradiction {
            let detail = format!("a{}: {:?} after {other:?}", vote.authority, vote.statement);
            self.violate("honest authorities never contradict themselves", detail);
        }
        match vote.statement {
            Notarize { view, block } => self.check_notarize(epoch, vote.authority, view, block),
            Skip { .. } => {}
            Finalize { view, block } => {
                if self.history(epoch).notarized.get(&view) != Some(&block) {
                    self.violate("only notarized blocks are voted final", format!("a{}: {:?}", vote.authority, vote.statement));
                }
            }
        }
    }

    /// Checks an honest Notarize vote: the block is valid, its parent notarized, the gap skipped, and its proposer the leader.
    fn check_notarize(&mut self, epoch: u32, authority: AuthorityIndex, view: View, hash: BlockHash) {
        let Some(header) = self.blocks.header(&hash).cloned() else {
            self.violate("who votes for a block has it", format!("a{authority}: {hash} in view {view}"));
            return;
        };
        let detail = || format!("a{authority}: block {hash} of view {view} on {:?}", header.parent);
        let parent = header.parent;
        let stands_on_before = self.blocks.header(&parent.hash).is_some_and(|before| before.epoch != epoch);
        if stands_on_before && !self.finalized.values().any(|(known, _)| *known == parent.hash) {
            self.violate("an epoch begins above the final last block of the one before", detail());
        }
        let history = self.history(epoch);
        let is_notarized = parent.view == View(0)
            || stands_on_before
            || [&history.notarized, &history.finalizable].iter().any(|known| known.get(&parent.view) == Some(&parent.hash));
        let are_skipped = (parent.view.0 + 1..view.0).all(|between| history.skipped.contains(&View(between)));
        if !is_notarized {
            self.violate("parents are notarized", detail());
        }
        if !are_skipped {
            self.violate("parents skip only views with Skip certificates", detail());
        }
        if header.epoch != epoch || !self.blocks.is_valid(&hash) {
            self.violate("honest authorities vote for valid blocks only", detail());
        }
        let rules = self.epoch(epoch);
        let n = rules.len() as u64;
        let leader = match rules.leader {
            LeaderPolicy::Fixed => Some((view.0 - header.height.0) % n),
            LeaderPolicy::RoundRobin { term } => Some((view.0 - 1) / u64::from(term) % n),
            LeaderPolicy::Elected => None, // checked by `on_proposal`
        };
        let proposers = self.blocks.proposers(&hash);
        if leader.is_some_and(|leader| proposers != 0 && (proposers >> leader) & 1 == 0) {
            self.violate("only the leader's blocks are voted for", detail());
        }
    }

    /// Checks that an honest proposer is the elected leader, and returns whether a preference made it so.
    ///
    /// This restates the policy from block to block: the parent's proposer continues unless the parent prefers another authority,
    /// and each skipped view passes the lead to the next in order.
    pub(super) fn on_proposal(&mut self, epoch: u32, proposal: &Proposal) -> bool {
        let header = &proposal.block.header;
        self.blocks.led_by(header.hash(), proposal.vote.authority);
        let Some(parent) = proposal.parent_header.as_ref().filter(|_| self.epoch(epoch).leader == LeaderPolicy::Elected) else {
            return false;
        };
        if parent.hash() != header.parent.hash {
            self.violate("a proposal names its parent", format!("{:?}", proposal.vote));
            return false;
        }
        let n = self.epoch(epoch).len() as u64;
        let skipped = header.view.0 - parent.view.0 - 1;
        // Preferences from earlier epochs do not apply.
        let preferred = self.blocks.preference_of(&parent.hash(), epoch);
        let (base, preferred) = match preferred {
            _ if parent.epoch != epoch => (header.view.0 - header.height.0 - skipped, false),
            Some(preference) if header.view > preference.until => (header.view.0 - header.height.0 - skipped, false),
            Some(preference) if preference.since == parent.view => (u64::from(preference.leader.0), true),
            preference => match self.blocks.leader_of(&parent.hash()) {
                Some(author) => (u64::from(author.0), preference.is_some()),
                None => return false, // a liar proposed the parent, perhaps out of turn
            },
        };
        if u64::from(proposal.vote.authority.0) != (base + skipped) % n {
            self.violate("only the leader proposes", format!("{:?}, on {parent:?}", proposal.vote));
        }
        preferred
    }

    /// Checks a block that an honest node commits.
    pub(super) fn on_commit(&mut self, node: usize, now_ms: u64, finalized: &FinalizedBlock) {
        let header = &finalized.block.header;
        let (height, hash) = (header.height, header.hash());
        let (parent, below) = self.heads.insert(node, (hash, height)).unwrap_or((BlockHash::GENESIS, Height(0)));
        if height != below.next() || header.parent.hash != parent {
            self.violate("blocks are committed one on top of the other", format!("node {node}: {height} after {below}"));
        }
        if let Err(error) = finalized.block.check_payload() {
            self.violate("a committed block has the entries of its header", format!("node {node}, height {height}: {error}"));
        }
        let before = self.blocks.header(&parent).map(|before| (before.view, before.timestamp));
        if before.is_some_and(|(view, time)| header.view <= view || header.timestamp <= time) {
            self.violate("views and times of blocks go forward", format!("node {node}, height {height}"));
        }
        let latest = true_time(now_ms) + AHEAD_MS + CLOCK_ERROR_MS as u64;
        if self.checks_time && header.timestamp.as_millis() > latest {
            self.violate("no final block is of the future", format!("node {node}, height {height}: {:?}", header.timestamp));
        }
        finalized.certificate.iter().for_each(|certificate| self.add_certificate(header.epoch, certificate, true));
        self.blocks.insert(&finalized.block);
        match self.finalized.get(&height) {
            Some((other, root)) if *other != hash || *root != header.state_root => {
                self.violate("finalized prefixes agree", format!("node {node}, height {height}: {hash} against {other}"));
            }
            Some(_) => {}
            None => self.newly_final(&finalized.block),
        }
    }

    fn newly_final(&mut self, block: &Block) {
        let height = block.header.height;
        self.finalized.insert(height, (block.hash(), block.header.state_root));
        for entry in entries_of(block).unwrap_or_default() {
            if let Some(before) = self.entries.insert(entry, height) {
                self.violate("no entry counts twice", format!("entry {entry} at {before} and {height}"));
            }
        }
    }

    /// Checks that a restarted honest node still has every block that it committed.
    pub(super) fn on_restart(&mut self, node: usize, height: Height) {
        let committed_height = self.heads.get(&node).map_or(Height(0), |(_, height)| *height);
        if height < committed_height {
            self.violate(
                "an acknowledged entry is never lost",
                format!("node {node} told of height {committed_height} and is back at {height}"),
            );
        }
    }

    /// Resets an honest node's ledger after a disk loss. Its earlier votes still bind it.
    pub(super) fn on_disk_loss(&mut self, node: usize, machine: usize) {
        self.heads.remove(&node);
        for sim_epoch in self.epochs.iter() {
            let Some(authority) = sim_epoch.seat(machine) else { continue };
            let history = self.histories.entry(sim_epoch.epoch.number).or_default();
            let last = history.votes.keys().filter(|(author, _)| *author == authority).map(|(_, view)| *view).max();
            history.lost.extend(last.map(|last| (authority, last)));
        }
    }

    /// Checks evidence that an honest node reports.
    pub(super) fn on_evidence(&mut self, node: usize, epoch: u32, evidence: &Evidence, guilty: bool) {
        let proved = evidence.verify(self.chain, self.epoch(epoch)).is_ok();
        if !proved || !guilty {
            self.violate("evidence names only the guilty", format!("node {node} accuses a{}", evidence.authority()));
        }
    }

    /// Checks the bounds on an honest node's memory and on the outputs of one step.
    pub(super) fn check_bounds(&mut self, node: usize, epoch: u32, (views, blocks): (usize, usize), outputs: usize) {
        let history = self.history(epoch);
        let certified = history.notarized.len() + history.skipped.len() + history.finalizable.len();
        if views > certified + EXTRA_VIEWS_MAX || blocks > 2 * (certified + EXTRA_VIEWS_MAX) || outputs > STEP_OUTPUTS_MAX {
            let detail = format!("node {node} holds {views} views and {blocks} blocks, and has {outputs} outputs");
            self.violate("queues stay bounded", detail);
        }
    }

    /// Returns the number of blocks that are final at any node.
    pub(super) fn blocks(&self) -> usize {
        self.finalized.len()
    }

    /// Returns the entries that are final at any node, and so may have been acknowledged.
    pub(super) fn acknowledged(&self) -> impl Iterator<Item = (u64, Height)> + '_ {
        self.entries.iter().map(|(entry, height)| (*entry, *height))
    }
}

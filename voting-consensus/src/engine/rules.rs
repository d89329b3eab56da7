//! The rules of the protocol, each a pure function.
//!
//! `docs/reference/consensus.md` lists the same rules in the same order, and proves that they are safe.

use std::fmt::Debug;
use std::time::Duration;

use voting_core::block::{Block, BlockHeader, FinalizedBlock, Parent};
use voting_core::certificate::{Certificate, Statement, Vote};
use voting_core::epoch::Epoch;
use voting_core::ids::{AuthorityIndex, Height, View};
use voting_core::preference::Preference;
use voting_core::seams::LedgerHead;

use crate::config::EngineConfig;
use crate::evidence::Evidence;
use crate::journal::Record;
use crate::routing::Routing;
use crate::view::{OwnVotes, Validity, Views};
use crate::vote_keeper::VoteKeeper;

/// Timeouts grow at most 64-fold, even if the epoch's cap is higher.
const TIMEOUT_DOUBLINGS_MAX: u64 = 6;
/// Collectors are trusted with this many notarized blocks that are not final. A healthy network has one or two.
const COLLECTED_DEPTH_MAX: usize = 3;

/// The protocol: every rule as written in [`Rules`].
#[derive(Debug)]
pub(crate) struct Protocol;

impl Rules for Protocol {}

/// A change to the leader timer and the view timer, which run together.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum TimerAction {
    Start,
    Stop,
}

/// The engine's decisions. They are methods of a trait so that tests can replace them one at a time.
pub(crate) trait Rules: Debug + Sync {
    // Messages

    /// A vote must be signed by an authority of this epoch, for this chain and epoch.
    fn vote_is_authentic(&self, config: &EngineConfig, vote: &Vote) -> bool {
        config.verifier.verify(vote, config.chain, &config.epoch).is_ok()
    }

    /// Single votes are accepted for the current and the next view, and Finalize votes for earlier views too.
    ///
    /// This bounds the memory that a liar can fill. Certificates carry the outcome of all other views.
    fn vote_is_in_window(&self, statement: Statement, current: View) -> bool {
        match statement {
            Statement::Notarize { view, .. } | Statement::Skip { view } => current <= view && view <= current.next(),
            Statement::Finalize { view, .. } => view <= current.next(),
        }
    }

    /// A certificate must hold authentic votes from a quorum of distinct authorities.
    fn certificate_is_valid(&self, config: &EngineConfig, certificate: &Certificate) -> bool {
        certificate.verify_with(&config.epoch, |vote| config.verifier.verify(&vote, config.chain, &config.epoch)).is_ok()
    }

    /// A block from a peer must carry the entries that its header commits to.
    ///
    /// Hashes, votes and certificates cover only the header, so anyone can attach other entries to a genuine one. Such a copy is
    /// dropped, not marked invalid: the real block has the same hash and may still arrive.
    fn entries_match_header(&self, block: &Block) -> bool {
        block.check_payload().is_ok()
    }

    /// A vote that contradicts an earlier vote of its author is evidence. It is reported once per author and view.
    fn evidence(&self, earlier: &VoteKeeper, vote: &Vote) -> Option<Evidence> {
        earlier.contradiction(vote).filter(|_| !earlier.is_accused(vote.authority))
    }

    // Proposals

    /// Only the leader may propose.
    fn proposer_is_leader(&self, proposer: AuthorityIndex, leader: AuthorityIndex) -> bool {
        proposer == leader
    }

    /// A leader preference applies only in its own epoch: in the next one, its index may mean another authority.
    fn preference_applies(&self, preference: &Preference, epoch_start: Height) -> bool {
        preference.height >= epoch_start
    }

    /// The leader builds on the latest notarized block. It needs a Skip certificate for every view since.
    fn parent_to_build_on(&self, head: LedgerHead, views: &Views, view: View) -> Option<Parent> {
        for below in (head.view.next().0..view.0).rev().map(View) {
            let state = views.get(&below)?;
            match (state.notarized(), &state.skip) {
                (Some(hash), _) => return Some(Parent { view: below, hash }),
                (None, Some(_)) => {}
                (None, None) => return None,
            }
        }
        Some(Parent { view: head.view, hash: head.hash })
    }

    /// A proposal is stored only if its parent is certified, and its height follows the parent's, where that is known.
    ///
    /// Height and parent can determine the leader. A liar who could invent them could lead every view.
    fn extends_certified_block(
        &self,
        head: LedgerHead,
        views: &Views,
        header: &BlockHeader,
        parent_height: Option<Height>,
    ) -> bool {
        let parent = header.parent;
        let is_certified = if parent.view == head.view {
            parent.hash == head.hash
        } else {
            views.get(&parent.view).is_some_and(|state| state.certifies(parent.hash))
        };
        is_certified && parent_height.is_none_or(|height| height.next() == header.height)
    }

    /// A block gets a Notarize vote only if its parent is the head or has a Notarize certificate.
    fn parent_is_notarized(&self, head: LedgerHead, views: &Views, parent: Parent) -> bool {
        if parent.view == head.view {
            parent.hash == head.hash
        } else {
            views.get(&parent.view).is_some_and(|state| state.notarized() == Some(parent.hash))
        }
    }

    /// A block gets a Notarize vote only if every view between its parent's and its own has a Skip certificate.
    fn gap_is_skipped(&self, views: &Views, parent: View, view: View) -> bool {
        let is_skipped = |between| views.get(&View(between)).is_some_and(|state| state.skip.is_some());
        parent < view && (parent.next().0..view.0).all(is_skipped)
    }

    /// The host decides whether a block is valid. A wrong time never makes it invalid, because clocks may differ.
    fn block_validity(&self, valid: bool, timely: bool) -> Validity {
        if valid { Validity::Valid { timely } } else { Validity::Invalid }
    }

    // Votes

    /// The leader proposes once per view, and never after its Skip. The proposal is its Notarize vote.
    fn may_propose(&self, own: OwnVotes) -> bool {
        own.notarize.is_none() && own.skip.is_none()
    }

    /// An authority votes Notarize once per view, for a valid and timely block; never after its Skip or evidence against the
    /// leader.
    fn may_notarize(&self, own: OwnVotes, validity: Validity, leader_is_accused: bool) -> bool {
        own.notarize.is_none() && own.skip.is_none() && validity == Validity::Valid { timely: true } && !leader_is_accused
    }

    /// An authority votes Finalize for a notarized block once per view, when it has validated the block; never after its Skip or
    /// evidence against the leader.
    fn may_finalize(&self, own: OwnVotes, validity: Validity, leader_is_accused: bool) -> bool {
        own.finalize.is_none() && own.skip.is_none() && matches!(validity, Validity::Valid { .. }) && !leader_is_accused
    }

    /// An authority votes Skip once per view, and never after its Finalize. An earlier Notarize does not prevent it.
    fn may_skip(&self, own: OwnVotes) -> bool {
        own.skip.is_none() && own.finalize.is_none()
    }

    /// An authority skips only its current view, whatever the state of earlier views.
    fn view_to_skip(&self, _views: &Views, current: View) -> View {
        current
    }

    /// A view is skipped without a timeout if its proposal is unacceptable, or its leader has lied or voted Skip.
    ///
    /// Otherwise a leader with a wrong clock would cost a timeout in each of its views.
    fn view_has_failed(&self, votes: &VoteKeeper, leader: Option<AuthorityIndex>, proposal: Option<Validity>) -> bool {
        matches!(proposal, Some(Validity::Invalid | Validity::Valid { timely: false }))
            || leader.is_some_and(|leader| votes.is_accused(leader) || votes.skipped_by(leader))
    }

    /// Any certificate for a view leads to the view after it.
    fn view_to_enter(&self, head: LedgerHead, views: &Views) -> View {
        let certified = views.iter().rev().find(|(_, state)| state.certificates().next().is_some());
        certified.map_or(head.view, |(view, _)| head.view.max(*view)).next()
    }

    // Finality

    /// A Finalize certificate commits its block and all ancestors, but nothing above the epoch's last block.
    ///
    /// The blocks above that one are its *tail*. If it has no certificate of its own, their headers up to the first
    /// certificate become its proof of finality.
    fn blocks_to_commit(&self, mut chain: Vec<FinalizedBlock>) -> Vec<FinalizedBlock> {
        let Some(end) = chain.iter().position(|finalized| finalized.block.header.successor.is_some()) else { return chain };
        let tail = chain.split_off(end + 1);
        let last = &mut chain[end];
        for above in tail {
            if last.certificate.is_some() {
                break;
            }
            last.tail.push(above.block.header);
            last.certificate = above.certificate;
        }
        chain
    }

    /// A final block above the head must not bypass it. If one does, more authorities lie than the quorum tolerates,
    /// and the node must stop.
    fn conflicts_with_head(&self, head: LedgerHead, parent: Parent) -> bool {
        parent.view < head.view || (parent.view == head.view && parent.hash != head.hash)
    }

    /// An epoch ends when a block that names its successor is final.
    fn ends_epoch(&self, head: &BlockHeader) -> bool {
        head.successor.is_some()
    }

    // Journal

    /// A vote is journalled before it is sent, after its block: every voter can serve the block after a restart.
    fn records_before_vote(&self, vote: Vote, unwritten_block: Option<&Block>) -> Vec<Record> {
        unwritten_block.cloned().map(Record::Block).into_iter().chain([Record::Vote(vote)]).collect()
    }

    /// The journal retains every view above the head.
    fn prune_below(&self, head: LedgerHead) -> View {
        head.view.next()
    }

    /// Recovery replays exactly the records of the current epoch. The previous epoch may have used the same view numbers.
    fn record_to_replay(&self, record: Record, written_in: u32, epoch: u32) -> Option<Record> {
        (written_in == epoch).then_some(record)
    }

    /// A journalled vote binds its author after a restart, exactly as before.
    fn restored_votes(&self, own: OwnVotes, journalled: Vote) -> OwnVotes {
        own.with(journalled)
    }

    /// An authority votes only if its journal is marked complete.
    ///
    /// A mark written after a loss holds for one epoch only: the lost journal may have had votes of the next one too.
    fn journal_is_complete(&self, mark: Option<&Record>, epoch: u32) -> bool {
        matches!(mark, Some(Record::Complete { learnt_in }) if learnt_in.is_none_or(|learnt_in| learnt_in == epoch))
    }

    /// After losing its journal, an authority abstains through view V + 1, where V is the highest that q peers report.
    /// [`super::learning`] shows why that is enough.
    fn silent_through(&self, highest_reported: View) -> View {
        highest_reported.next()
    }

    // Progress

    /// A view's timers run exactly while a block is needed, so an idle network stays in its view.
    ///
    /// An entry needs a block only if one could contain it now. Otherwise every leader would be skipped forever.
    fn timer_action(&self, running: bool, needed: bool) -> Option<TimerAction> {
        match (running, needed) {
            (false, true) => Some(TimerAction::Start),
            (true, false) => Some(TimerAction::Stop),
            _ => None,
        }
    }

    /// Timeouts double for every n views without finality, up to the epoch's cap.
    fn timeout(&self, epoch: &Epoch, head: LedgerHead, view: View, base_ms: u32) -> Duration {
        // A healthy network is up to two views above its head.
        let stalled_views = view.0.saturating_sub(head.view.next().next().0);
        let doublings = (stalled_views / epoch.len().max(1) as u64).min(TIMEOUT_DOUBLINGS_MAX);
        Duration::from_millis((u64::from(base_ms) << doublings).min(u64::from(epoch.timers.timeout_ms_max)))
    }

    /// If nothing became final between two ticks, recent messages are resent. So the transport may lose messages.
    fn is_standstill(&self, head: LedgerHead, height_at_last_tick: Option<Height>) -> bool {
        height_at_last_tick == Some(head.height)
    }

    /// Peers that announce a greater height are asked for their blocks, in turn.
    fn peer_is_ahead(&self, head: LedgerHead, announced: Height) -> bool {
        announced > head.height
    }

    /// A Skip vote for a view that has ended shows that its author has missed the certificate. An idle authority resends nothing by
    /// itself, so it answers with that certificate. Otherwise an author who alone has work would wait in that view for ever.
    fn voter_is_stranded(&self, statement: Statement, current: View, needs_block: bool) -> bool {
        matches!(statement, Statement::Skip { view } if view < current) && !needs_block
    }

    /// Catch-up trusts a block, and its ancestors, only with a valid Finalize certificate for the block or its tail.
    fn proves_finality(&self, config: &EngineConfig, finalized: &FinalizedBlock) -> bool {
        finalized.proof().is_some_and(|certificate| self.certificate_is_valid(config, certificate))
    }

    // Routing

    /// A vote for a block goes only to the block's leader, unless collectors are `bypassed` up to its view. `None` means to all.
    fn vote_collector(
        &self,
        routing: Routing,
        statement: Statement,
        leader: Option<AuthorityIndex>,
        bypassed: View,
    ) -> Option<AuthorityIndex> {
        leader.filter(|_| routing == Routing::Collector && statement.block().is_some() && statement.view() > bypassed)
    }

    /// A Finalize vote goes to all if too many notarized blocks wait for finality.
    ///
    /// No timer expires while a leader gets its blocks notarized, so it could otherwise withhold finality and stay the leader.
    fn finality_is_overdue(&self, statement: Statement, depth: usize) -> bool {
        matches!(statement, Statement::Finalize { .. }) && depth > COLLECTED_DEPTH_MAX
    }

    /// Whoever assembles a certificate broadcasts it. With collectors, only the leader of its block does.
    fn announces_certificate(&self, routing: Routing, is_own_block: bool) -> bool {
        routing == Routing::AllToAll || is_own_block
    }

    /// With collectors, a new view's leader is sent the certificates that justify the view, unless it must have them.
    ///
    /// Otherwise the previous collector could start the others' timers, and keep an honest leader waiting until they expire.
    fn leader_needs_certificates(
        &self,
        leader: AuthorityIndex,
        previous_collector: Option<AuthorityIndex>,
        has_proposed: bool,
    ) -> bool {
        !has_proposed && previous_collector != Some(leader)
    }

    /// With collectors, an empty block is not proposed if its parent has become final meanwhile, and nothing else needs a block.
    ///
    /// A collector is always asked to build before the parent is final. Each empty block would otherwise lead to another.
    fn block_is_needless(&self, routing: Routing, block: &Block, needs_block: bool) -> bool {
        routing == Routing::Collector && block.entries.is_empty() && !needs_block
    }

    /// Finality restarts the current view's timers. With collectors, it does not once someone has voted Skip there.
    ///
    /// The first timeouts release the votes that make the parent final. The slower authorities would then wait a second time.
    fn commit_restarts_timers(&self, routing: Routing, view_has_skip: bool) -> bool {
        routing == Routing::AllToAll || !view_has_skip
    }

    /// A vote at or below the head shows that its author is behind, and is answered with the head's certificate.
    ///
    /// A collector gets n − q votes for the head after their certificate has gone to all. Those need no answer.
    fn voter_is_behind(&self, routing: Routing, statement: Statement, head: LedgerHead) -> bool {
        routing == Routing::AllToAll || statement.view() < head.view || statement.block() != Some(head.hash)
    }
}

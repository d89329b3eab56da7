//! The hub turns final blocks into frames. It builds each frame once for all subscribers.

use std::collections::{BTreeSet, HashMap, HashSet};
use std::sync::Arc;
use std::time::Duration;

use poem_openapi::types::ToJSON as _;
use serde_json::Value;
use tokio::sync::{mpsc, watch};
use tokio::time::Instant;
use voting_api::Scale;
use voting_api::codes::Code;
use voting_cluster::{Committed, shutdown};
use voting_core::election::Phase;
use voting_core::entry::{Act, Determination, Entry, PaperStep};
use voting_core::ids::{BallotHash, ElectionId, Height, PartitionId, Pseudonym};
use voting_core::state::{ElectionState, EntryEffect, LedgerState, Position};
use voting_core::time::Timestamp;
use voting_gateway_base::limits::MAX_CHANNELS;
use voting_gateway_elections::elections::Elections;
use voting_gateway_elections::review;
use voting_gateway_ledger::keyring::KnownSecrets;
use voting_gateway_ledger::ledger::chains::Snapshot;
use voting_gateway_ledger::ledger::events::{self, BallotEvent};
use voting_gateway_ledger::ledger::members::roll_id;
use voting_gateway_ledger::ledger::visibility::{Turnout, is_listed, is_visible};
use voting_gateway_ledger::network::status::block_model;

use super::channel::{Aspect, Channel};
use super::command::{ClientId, Command, DisconnectReason, Outbox, Subscription};
use super::feed::{Feed, Source, Update};
use super::frame::{self, LiveError};
use super::payload::{self, GENESIS_POSITION};
use super::topic::{CertifiedKeys, Topic};
use crate::access::pseudonym_in;
use crate::access::settings::Settings;
use crate::access::viewer::{Drafts, Viewer};
use crate::accounts::Account;

/// Capacity of the hub's command queue.
pub(super) const MAX_QUEUED_COMMANDS: usize = 1_024;
/// How long all clients may be kept waiting while the store says who may see an election.
const SETTINGS_TIMEOUT: Duration = Duration::from_secs(1);

struct Client {
    outbox: Outbox,
    viewer: Viewer,
    channels: HashSet<Channel>,
}

/// Tells the polling tasks which data has subscribers.
#[derive(Debug)]
struct Demand {
    network: watch::Sender<bool>,
    ballots: watch::Sender<BTreeSet<BallotHash>>,
}

/// The polling tasks' end of [`Demand`].
pub(super) struct DemandReceivers {
    pub(super) network: watch::Receiver<bool>,
    pub(super) ballots: watch::Receiver<BTreeSet<BallotHash>>,
}

/// The hub's state, owned by its task.
pub(super) struct Hub {
    secrets: Arc<KnownSecrets>,
    /// The elections that have had a ballot since the hub started.
    listened: BTreeSet<ElectionId>,
    settings: Settings,
    clients: HashMap<ClientId, Client>,
    next_client: ClientId,
    topics: HashMap<Channel, Topic>,
    /// The scales of the elections whose results have subscribers.
    scales: HashMap<ElectionId, Scale>,
    /// The election lists that have subscribers.
    lists: HashSet<Drafts>,
    /// Account ids by pseudonym, for the accounts that subscribe to `me`.
    accounts: HashMap<Pseudonym, String>,
    state: Snapshot,
    /// The position of each chain's last entry.
    heads: HashMap<PartitionId, Position>,
    /// The position of the channels that span chains.
    head: Position,
    /// The sequence number of frames that have no ledger position.
    unplaced: u32,
    demand: Demand,
    /// Whether slow clients count in the metrics of the process.
    pub(super) is_metered: bool,
    /// Finds the other rounds of an election. Without it, a result has no outcomes.
    pub(super) elections: Option<Arc<Elections>>,
    /// The main chain's newest block.
    newest: Option<Arc<Committed>>,
}

impl Hub {
    pub(super) fn new(secrets: Arc<KnownSecrets>, settings: Settings) -> (Self, DemandReceivers) {
        let demand = Demand { network: watch::Sender::new(false), ballots: watch::Sender::default() };
        let receivers = DemandReceivers { network: demand.network.subscribe(), ballots: demand.ballots.subscribe() };
        let hub = Self {
            secrets,
            listened: BTreeSet::new(),
            settings,
            clients: HashMap::new(),
            next_client: 0,
            topics: HashMap::new(),
            scales: HashMap::new(),
            lists: HashSet::new(),
            accounts: HashMap::new(),
            state: Snapshot::default(),
            heads: HashMap::new(),
            head: GENESIS_POSITION,
            unplaced: 0,
            demand,
            is_metered: true,
            elections: None,
            newest: None,
        };
        (hub, receivers)
    }

    /// Runs until all command senders are dropped or `stop` becomes true.
    pub(super) async fn run(mut self, mut feed: Feed, mut commands: mpsc::Receiver<Command>, mut stop: watch::Receiver<bool>) {
        for source in feed.sources().cloned().collect::<Vec<_>>() {
            self.start_from(&source).await;
        }
        loop {
            let due = self.next_due();
            tokio::select! {
                biased;
                () = shutdown::requested(&mut stop) => break,
                update = feed.next() => match update {
                    Some(Update::Block(committed)) => {
                        self.load_settings(acted_on(&committed)).await;
                        self.prepare_results(acted_on(&committed)).await;
                        self.block(committed);
                    }
                    Some(Update::Restart(source)) => {
                        self.start_from(&source).await;
                        self.reset_all();
                    }
                    None => break,
                },
                command = commands.recv() => match command {
                    Some(command) => self.command(command),
                    None => return,
                },
                () = sleep_until(due) => {}
            }
            self.flush_due(Instant::now());
        }
        for client in self.clients.into_values() {
            let _ = client.outbox.disconnect_reason.set(DisconnectReason::Stopping); // it may have been set already
        }
    }

    /// Continues from a chain's current state.
    async fn start_from(&mut self, source: &Source) {
        let (state, head) = source.head().await;
        self.load_settings(state.elections().cloned().collect()).await;
        self.prepare_results(state.elections().cloned().collect()).await;
        if state.partition() == PartitionId::MAIN {
            self.newest = source.replica.recent(head.height);
        }
        self.advance(state, head);
    }

    /// Finds out which of these elections are public. If the store fails, they stay hidden until a client next subscribes.
    async fn load_settings(&self, elections: Vec<Arc<ElectionState>>) {
        if !elections.is_empty() {
            let _ = tokio::time::timeout(SETTINGS_TIMEOUT, self.settings.load(&elections)).await;
        }
    }

    /// Does the counts that these elections' results may need off the async threads, where those have subscribers.
    async fn prepare_results(&self, mut elections: Vec<Arc<ElectionState>>) {
        elections.retain(|election| self.has_result_subscribers(election.id()));
        review::prepare_each(elections).await;
    }

    fn has_result_subscribers(&self, election: ElectionId) -> bool {
        self.topics.contains_key(&Channel::Election(election, Aspect::Results))
    }

    /// Adopts a chain's state and the position of its last entry.
    fn advance(&mut self, state: LedgerState, head: Position) {
        self.heads.insert(state.partition(), head);
        self.state.insert(state);
        self.head = Position { height: Height(self.heads.values().map(|head| head.height.0).sum()), ..head };
    }

    /// Returns the position up to which a new subscriber of the channel is informed.
    fn position_of(&self, channel: &Channel) -> Position {
        match channel {
            Channel::Election(id, _) => {
                self.state.state_of(*id).and_then(|state| self.heads.get(&state.partition())).map_or(self.head, |head| *head)
            }
            _ if channel.is_ledger() => self.head,
            _ => self.unplaced_position(),
        }
    }

    /// Converts a position in the block being handled to a position in the channel.
    fn place(&self, channel: &Channel, position: Position) -> Position {
        if channel.spans_chains() { Position { height: self.head.height, ..position } } else { position }
    }

    /// Returns the time of the newest block of an election's chain.
    fn time_of(&self, election: ElectionId) -> Timestamp {
        self.state.state_of(election).map(LedgerState::timestamp).unwrap_or_default()
    }

    /// Returns the scale of an election's results. If it is unknown, figures stay as the ledger has them.
    fn scale_of(&self, election: ElectionId) -> Scale {
        self.scales.get(&election).copied().unwrap_or_default()
    }

    fn forget_unused_scale(&mut self, channel: &Channel) {
        if let Channel::Election(election, Aspect::Results) = channel
            && !self.topics.contains_key(channel)
        {
            self.scales.remove(election);
        }
    }

    fn command(&mut self, command: Command) {
        match command {
            Command::Enter { viewer, outbox, reply } => {
                self.next_client += 1;
                let client = self.next_client;
                self.clients.insert(client, Client { outbox, viewer, channels: HashSet::new() });
                if reply.send(client).is_err() {
                    self.leave(client); // the connection has already closed
                }
            }
            Command::Subscribe { client, channel, polled, scale, reply } => {
                if let (Channel::Election(election, _), Some(scale)) = (&channel, scale) {
                    self.scales.insert(*election, scale);
                }
                let _ = reply.send(self.subscribe(client, channel.clone(), polled)); // the connection may have closed
                self.forget_unused_scale(&channel);
            }
            Command::Unsubscribe { client, channel } => self.unsubscribe(client, &channel),
            Command::Leave { client } => self.leave(client),
            Command::Relist { client } => self.relist(client),
            Command::Identify { client, viewer } => self.identify(client, viewer),
            Command::Network(status) => self.emit_unplaced(&Channel::Network, "network", &status),
            Command::Ballots(ballots) => ballots.into_iter().for_each(|(hash, progress)| self.progress(hash, progress)),
        }
    }

    fn subscribe(&mut self, id: ClientId, channel: Channel, polled: Option<Value>) -> Result<Subscription, LiveError> {
        // The snapshot includes the pending changes, so send those to the existing subscribers first.
        self.flush(&channel, Instant::now());
        let at = if let Channel::Election(election, _) = &channel { self.time_of(*election) } else { Timestamp::default() };
        let scale = if let Channel::Election(election, _) = &channel { self.scale_of(*election) } else { Scale::WHOLE };
        let client = self.clients.get_mut(&id).ok_or_else(|| LiveError::temporary("unavailable", "connect again"))?;
        if client.channels.len() >= MAX_CHANNELS && !client.channels.contains(&channel) {
            return Err(LiveError::new("too_many_subscriptions", format!("a connection has at most {MAX_CHANNELS} channels")));
        }
        let snapshot = match &channel {
            Channel::Elections { .. } => payload::elections(&self.state, &self.settings, &client.viewer),
            Channel::Election(election, aspect) => {
                let election = self.state.election(*election).filter(|election| client.viewer.sees(&self.settings, election));
                let election = election.ok_or_else(|| LiveError::new("unknown_election", "there is no such election"))?;
                match aspect {
                    Aspect::Status => payload::status(election),
                    Aspect::Turnout => payload::turnout(election, at),
                    Aspect::Results if client.viewer.sees_results(&self.secrets, election) => {
                        payload::result(&self.state, self.elections.as_deref(), election, scale)
                    }
                    Aspect::Results if election.phase() == Phase::Cancelled => {
                        return Err(LiveError::new("cancelled", "the election was cancelled; it has no result"));
                    }
                    Aspect::Results => {
                        return Err(LiveError::temporary("results_hidden", Code::ResultsHidden.detail()));
                    }
                    Aspect::Board => payload::board(election),
                }
            }
            Channel::Me(_) => match client.viewer.account() {
                Some(account) => payload::own_votes(&self.state, &self.secrets, account),
                None => return Err(LiveError::new("not_signed_in", "sign in first")),
            },
            Channel::Ballot(_) => {
                let last_progress = self.topics.get(&channel).and_then(|topic| topic.last_progress.clone());
                last_progress.or(polled).unwrap_or_default()
            }
            Channel::Network => polled.unwrap_or_default(),
        };
        client.channels.insert(channel.clone());
        if let (Channel::Me(id), Some(account)) = (&channel, client.viewer.account()) {
            let (id, account) = (id.clone(), account.clone());
            self.listen_for(&id, &account);
        }
        match &channel {
            Channel::Network => drop(self.demand.network.send_replace(true)),
            Channel::Ballot(hash) => drop(self.demand.ballots.send_if_modified(|demand| demand.insert(*hash))),
            Channel::Elections { drafts } => drop(self.lists.insert(drafts.clone())),
            Channel::Election(..) | Channel::Me(_) => {}
        }
        let position = self.position_of(&channel);
        let topic = self.topics.entry(channel).or_insert_with_key(|channel| {
            let last_progress = matches!(channel, Channel::Ballot(_)).then(|| snapshot.clone());
            Topic::new(position, last_progress)
        });
        topic.subscribers.insert(id);
        Ok(Subscription { position, snapshot })
    }

    /// Replaces a client's pseudonyms. Its `me` starts anew if it has missed a ballot under them.
    fn identify(&mut self, id: ClientId, viewer: Viewer) {
        let (Some(client), Some(account)) = (self.clients.get_mut(&id), viewer.account().cloned()) else { return };
        let before = std::mem::replace(&mut client.viewer, viewer);
        let channel = Channel::Me(account.id.clone());
        if !client.channels.contains(&channel) {
            return;
        }
        for election in self.state.elections() {
            if let Some(pseudonym) = before.account().and_then(|before| pseudonym_in(before, &self.secrets, election.id())) {
                self.accounts.remove(&pseudonym);
            }
        }
        self.listen_for(&account.id, &account);
        let votes = |account| payload::own_votes(&self.state, &self.secrets, account);
        if before.account().map(votes) != Some(votes(&account)) {
            self.reset_subscription(id, &channel);
        }
    }

    /// Notes an account's pseudonyms, one for each election.
    fn listen_for(&mut self, id: &str, account: &Account) {
        for election in self.state.elections() {
            if let Some(pseudonym) = pseudonym_in(account, &self.secrets, election.id()) {
                self.accounts.insert(pseudonym, id.to_owned());
            }
        }
    }

    /// Notes the listeners' pseudonyms at an election's first ballot. When it was defined, its secret may not have been loaded.
    fn listen_in(&mut self, election: ElectionId) {
        if self.listened.contains(&election) || self.secrets.get(election).is_none() {
            return;
        }
        self.listened.insert(election);
        let own = self.clients.values().filter_map(|client| client.viewer.account());
        for account in own.filter(|account| self.topics.contains_key(&Channel::Me(account.id.clone()))) {
            if let Some(pseudonym) = pseudonym_in(account, &self.secrets, election) {
                self.accounts.insert(pseudonym, account.id.clone());
            }
        }
    }

    fn unsubscribe(&mut self, id: ClientId, channel: &Channel) {
        if let Some(client) = self.clients.get_mut(&id) {
            client.channels.remove(channel);
        }
        let is_left = self.topics.get_mut(channel).is_some_and(|topic| {
            topic.subscribers.remove(&id);
            topic.subscribers.is_empty()
        });
        if !is_left {
            return;
        }
        self.topics.remove(channel);
        self.forget_unused_scale(channel);
        match channel {
            Channel::Network => drop(self.demand.network.send_replace(false)),
            Channel::Ballot(hash) => drop(self.demand.ballots.send_if_modified(|demand| demand.remove(hash))),
            Channel::Me(account) => self.accounts.retain(|_, id| id != account),
            Channel::Elections { drafts } => drop(self.lists.remove(drafts)),
            Channel::Election(..) => {}
        }
    }

    fn leave(&mut self, id: ClientId) {
        let channels = self.clients.get(&id).map(|client| client.channels.clone()).unwrap_or_default();
        for channel in &channels {
            self.unsubscribe(id, channel);
        }
        self.clients.remove(&id);
    }

    /// Handles a final block: sends urgent events, and queues the others for coalescing.
    fn block(&mut self, committed: Arc<Committed>) {
        let header = &committed.block.block.header;
        let (partition, height, at) = (committed.state.partition(), header.height, header.timestamp);
        if self.state.state(partition).is_some_and(|state| height <= state.height()) {
            return; // the initial state includes this block
        }
        self.advance(committed.state.clone(), Position { height, index: header.entries.saturating_sub(1) });
        for ((index, entry), applied) in (0u32..).zip(committed.entries.iter()).zip(committed.applied.iter()) {
            let position = Position { height, index };
            let Some(election) = entry.entry().election().and_then(|id| committed.state.election(id).cloned()) else { continue };
            match entry.entry() {
                Entry::Cast(_) => self.ballot(&election, applied, position, at),
                Entry::Certify(certification) => {
                    let voters = &certification.content.voters;
                    // Every open ballot page follows this channel, so a frame for each key would cost the square of the voters.
                    if let Some(topic) = self.topics.get_mut(&Channel::Election(election.id(), Aspect::Status)) {
                        let count = topic.pending.certified.map_or(0, |earlier| earlier.count) + voters.len();
                        topic.pending.certified = Some(CertifiedKeys { count, position, at });
                    }
                    let own: HashSet<String> =
                        voters.iter().filter_map(|voter| self.accounts.get(&voter.pseudonym).cloned()).collect();
                    for account in own {
                        let data = payload::certified(&election, position, at, 1);
                        self.send(&Channel::Me(account), position, "certified", &data);
                    }
                }
                Entry::Replace(replacement) => {
                    let voter = election.voter_of_key(&replacement.content.to);
                    if let Some(account) = voter.and_then(|(pseudonym, _)| self.accounts.get(&pseudonym).cloned()) {
                        let data = payload::certified(&election, position, at, 1);
                        self.send(&Channel::Me(account), position, "certified", &data);
                    }
                }
                Entry::Act(act) => self.act(&election, &act.content.act, position, at),
                Entry::Trustee(_) => {
                    let data = payload::status(&election);
                    self.send(&Channel::Election(election.id(), Aspect::Status), position, "status", &data);
                }
                Entry::Challenge(_) | Entry::Prefer(_) | Entry::Change(_) | Entry::Accuse(_) => {}
            }
        }
        if partition != PartitionId::MAIN {
            return;
        }
        self.newest = Some(committed);
        if let Some(topic) = self.topics.get_mut(&Channel::Network) {
            topic.pending.block = true;
        }
    }

    fn ballot(&mut self, election: &Arc<ElectionState>, applied: &EntryEffect, position: Position, at: Timestamp) {
        let EntryEffect::Cast { voter, ballot, .. } = applied else { return };
        self.touch(election, position);
        if let Some(topic) = self.topics.get_mut(&Channel::Election(election.id(), Aspect::Board)) {
            topic.pending.ballots.push((position, BallotEvent::new(position, at, *ballot)));
        }
        self.listen_in(roll_id(election));
        if let Some(account) = self.accounts.get(voter).cloned() {
            let data = payload::own_vote(election, position, at, *ballot);
            self.send(&Channel::Me(account), position, "voted", &data);
        }
    }

    /// Returns the subscribed lists that show this election, or did until now.
    fn lists_with(&self, election: &ElectionState) -> Vec<Channel> {
        let lists = self.lists.iter().map(|drafts| Channel::Elections { drafts: drafts.clone() });
        let runs = |list: &Channel| {
            let follower = self.topics.get(list).and_then(|topic| topic.subscribers.iter().next());
            follower.and_then(|client| self.clients.get(client)).is_some_and(|client| client.viewer.runs(election))
        };
        let is_public = is_visible(election, false) && self.settings.is_public(election);
        lists.filter(|list| is_listed(election) && (is_public || runs(list))).collect()
    }

    /// Sends the voters of a members-only election a fresh list. They share its channel with outsiders, so it has no such events.
    fn relist_members(&mut self, election: &ElectionState) {
        let is_member = |viewer: &Viewer| viewer.rolls().contains(&election.id()) && !viewer.runs(election);
        let members: Vec<_> = self.clients.iter().filter(|(_, client)| is_member(&client.viewer)).map(|(id, _)| *id).collect();
        for id in members {
            self.relist(id);
        }
    }

    /// Marks an election's figures as changed.
    fn touch(&mut self, election: &ElectionState, position: Position) {
        let id = election.id();
        let own = [Aspect::Turnout, Aspect::Results].map(|aspect| Channel::Election(id, aspect));
        for channel in self.lists_with(election).into_iter().chain(own) {
            let position = self.place(&channel, position);
            if let Some(topic) = self.topics.get_mut(&channel) {
                topic.pending.figures.insert(id, position);
            }
        }
    }

    fn act(&mut self, election: &Arc<ElectionState>, act: &Act, position: Position, at: Timestamp) {
        let id = election.id();
        let Some(phase) = events::phase_after(act) else {
            self.touch(election, position); // the size of the roll
            // A tie may be part of a held result, so its decision is no news.
            let is_about_roll = matches!(act.determination(), Some(Determination::Strike { .. } | Determination::FinalRoll));
            if is_about_roll
                || matches!(act, Act::Prolong { .. } | Act::ExtendRoll { .. } | Act::Withdraw { .. } | Act::Restore { .. })
            {
                self.send(&Channel::Election(id, Aspect::Status), position, "status", &payload::status(election));
            } else if matches!(act, Act::Paper(PaperStep::Correction(_)))
                || matches!(act.determination(), Some(Determination::Withdrawal { .. }))
            {
                self.send(&Channel::Election(id, Aspect::Status), position, "corrected", &payload::status(election));
            }
            return;
        };
        let data = payload::phase(election, phase, position, at);
        for list in self.lists_with(election) {
            self.send(&list, position, "phase", &data);
        }
        self.relist_members(election);
        self.send(&Channel::Election(id, Aspect::Status), position, "phase", &data);
        if phase == Phase::Cancelled {
            self.touch(election, position); // its figures are gone
        }
        if matches!(act, Act::Tally { .. } | Act::Advance { to: Phase::Published }) && self.has_result_subscribers(id) {
            self.send(
                &Channel::Election(id, Aspect::Results),
                position,
                "result",
                &payload::result(&self.state, self.elections.as_deref(), election, self.scale_of(id)),
            );
        }
    }

    /// Sends an event at once. Flushes pending changes first, so that positions only increase.
    fn send(&mut self, channel: &Channel, position: Position, kind: &str, data: &Value) {
        if !self.topics.contains_key(channel) {
            return;
        }
        self.flush(channel, Instant::now());
        self.emit(channel, self.place(channel, position), kind, data);
    }

    fn next_due(&self) -> Option<Instant> {
        let now = Instant::now();
        self.topics.values().filter_map(|topic| topic.due(now)).min()
    }

    fn flush_due(&mut self, now: Instant) {
        let is_due = |topic: &Topic| topic.due(now).is_some_and(|due| due <= now);
        let due: Vec<Channel> = self.topics.iter().filter(|(_, topic)| is_due(topic)).map(|(channel, _)| channel.clone()).collect();
        for channel in &due {
            self.flush(channel, now);
        }
    }

    /// Sends a channel's pending changes.
    fn flush(&mut self, channel: &Channel, now: Instant) {
        let Some(topic) = self.topics.get_mut(channel) else { return };
        if topic.due(now).is_none() {
            return;
        }
        let pending = topic.take(now);
        if let (Channel::Election(id, _), Some((last, _))) = (channel, pending.ballots.last()) {
            let total = self.state.election(*id).map_or(0, |election| Turnout::of(election).ballots);
            self.emit(channel, *last, "ballots", &payload::ballots(&pending.ballots, Some(total)));
        }
        if let Some(keys) = pending.certified
            && let Channel::Election(id, _) = channel
            && let Some(election) = self.state.election(*id)
        {
            let data = payload::certified(election, keys.position, keys.at, keys.count);
            self.emit(channel, keys.position, "certified", &data);
        }
        let mut figures: Vec<_> = pending.figures.into_iter().collect();
        figures.sort_unstable_by_key(|(_, position)| *position);
        for (id, position) in figures {
            let Some(election) = self.state.election(id).cloned() else { continue };
            if *channel == Channel::Election(id, Aspect::Results) {
                self.emit(channel, position, "tally", &payload::tally(&election, self.scale_of(id), self.time_of(id)));
            } else {
                self.emit(channel, position, "turnout", &payload::turnout(&election, self.time_of(id)));
            }
        }
        if pending.block
            && let Some(newest) = &self.newest
        {
            let block = block_model(newest).to_json().unwrap_or_default();
            self.emit_unplaced(&Channel::Network, "block", &block);
        }
    }

    fn unplaced_position(&self) -> Position {
        Position { height: self.head.height, index: self.unplaced }
    }

    fn progress(&mut self, ballot: BallotHash, progress: Value) {
        let channel = Channel::Ballot(ballot);
        let Some(topic) = self.topics.get_mut(&channel) else { return };
        if topic.last_progress.as_ref() != Some(&progress) {
            topic.last_progress = Some(progress.clone());
            self.emit_unplaced(&channel, "progress", &progress);
        }
    }

    fn emit_unplaced(&mut self, channel: &Channel, kind: &str, data: &Value) {
        self.unplaced = self.unplaced.wrapping_add(1);
        self.emit(channel, self.unplaced_position(), kind, data);
    }

    /// Builds a frame and queues it for every subscriber who may see it.
    fn emit(&mut self, channel: &Channel, position: Position, kind: &str, data: &Value) {
        let Some(topic) = self.topics.get_mut(channel) else { return };
        if position <= topic.sent {
            return; // it was in the snapshot that the topic began with
        }
        let text: Arc<str> = frame::event(&channel.to_string(), topic.sent, position, kind, data).into();
        topic.sent = position;
        let subscribers: Vec<ClientId> = topic.subscribers.iter().copied().collect();
        for id in subscribers {
            self.enqueue(id, channel, &text);
        }
    }

    fn enqueue(&mut self, id: ClientId, channel: &Channel, text: &Arc<str>) {
        let Some(client) = self.clients.get(&id) else { return };
        if !may_see(&self.state, &self.secrets, &self.settings, &client.viewer, channel) {
            return self.unsubscribe(id, channel);
        }
        match client.outbox.frames.try_send(Arc::clone(text)) {
            Ok(()) => {}
            Err(mpsc::error::TrySendError::Full(_)) => {
                let _ = client.outbox.disconnect_reason.set(DisconnectReason::Slow); // the first reason wins
                if self.is_metered {
                    metrics::counter!("live_clients_too_slow_total").increment(1);
                }
                self.leave(id);
            }
            Err(mpsc::error::TrySendError::Closed(_)) => self.leave(id),
        }
    }

    /// Sends every subscriber a fresh snapshot, after the hub has missed blocks.
    fn reset_all(&mut self) {
        let channels: Vec<Channel> = self.topics.keys().filter(|channel| channel.is_ledger()).cloned().collect();
        for channel in channels {
            let Some(topic) = self.topics.remove(&channel) else { continue };
            for id in topic.subscribers {
                self.reset_subscription(id, &channel);
            }
        }
    }

    /// Sends a client a fresh list of elections.
    fn relist(&mut self, id: ClientId) {
        let channels = self.clients.get(&id).map(|client| client.channels.clone()).unwrap_or_default();
        for channel in channels.iter().filter(|channel| matches!(channel, Channel::Elections { .. })) {
            self.reset_subscription(id, channel);
        }
    }

    fn reset_subscription(&mut self, id: ClientId, channel: &Channel) {
        let Ok(Subscription { position, snapshot }) = self.subscribe(id, channel.clone(), None) else { return };
        let name = channel.to_string();
        self.enqueue(id, channel, &frame::reset(&name).into());
        self.enqueue(id, channel, &frame::snapshot(&name, position, snapshot).into());
    }
}

/// Returns the elections that a block has acts of. Only an act announces one.
fn acted_on(committed: &Committed) -> Vec<Arc<ElectionState>> {
    let acts = committed.entries.iter().map(|entry| entry.entry()).filter(|entry| matches!(entry, Entry::Act(_)));
    acts.filter_map(|act| committed.state.election(act.election()?).cloned()).collect()
}

/// Whether a viewer may see a channel. Checked for every frame, because permissions can end.
fn may_see(state: &Snapshot, secrets: &KnownSecrets, settings: &Settings, viewer: &Viewer, channel: &Channel) -> bool {
    match channel {
        Channel::Election(id, aspect) => state.election(*id).is_some_and(|election| {
            viewer.sees(settings, election) && (*aspect != Aspect::Results || viewer.sees_results(secrets, election))
        }),
        Channel::Elections { drafts } => *drafts == Drafts::None || *drafts == viewer.drafts(),
        Channel::Me(id) => viewer.account().is_some_and(|account| account.id == *id),
        Channel::Ballot(_) | Channel::Network => true,
    }
}

async fn sleep_until(due: Option<Instant>) {
    match due {
        Some(due) => tokio::time::sleep_until(due).await,
        None => std::future::pending().await,
    }
}

#[cfg(test)]
#[path = "hub_tests.rs"]
mod tests;

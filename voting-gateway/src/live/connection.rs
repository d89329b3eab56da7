//! The task of one WebSocket: handshake, session, subscriptions and close.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, OnceLock};
use std::time::Duration;

use futures_util::{SinkExt as _, StreamExt as _};
use poem::web::websocket::{CloseCode, Message, WebSocketStream};
use poem_openapi::types::ToJSON as _;
use tokio::sync::{mpsc, oneshot};
use tokio::time::{Instant, MissedTickBehavior, interval, timeout};
use voting_api::Scale;
use voting_core::election::Phase;
use voting_core::entry::Entry;
use voting_core::ids::ElectionId;
use voting_core::state::{ElectionState, Position};
use voting_core::time::Timestamp;
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_base::limits::{
    FRAME_SEND_TIMEOUT, HELLO_TIMEOUT, MAX_FRAMES_PER_SECOND, MAX_QUEUED_FRAMES, MAX_REPLAYED_BALLOTS, SOCKET_CLOSE_TIMEOUT,
    SOCKET_IDLE_TIMEOUT,
};
use voting_gateway_elections::review;
use voting_gateway_ledger::ledger::cursor;
use voting_gateway_ledger::ledger::events::{BallotEvent, MAX_BLOCKS};

use super::channel::{Aspect, Channel, ChannelError};
use super::command::{ClientId, Command, DisconnectReason, Outbox, Subscription};
use super::frame::{self, AuthFrame, ClientFrame, HelloFrame, LiveError, SubscribeFrame, UnsubscribeFrame};
use super::{payload, progress};
use crate::access::viewer::Viewer;
use crate::accounts::Account;
use crate::api::user;
use crate::server::slots::Slot;
use crate::state::GatewayState;

/// Time between two pings.
const PING_INTERVAL: Duration = Duration::from_secs(15);
/// How often to revalidate the session, so that signing out takes effect within five seconds.
const SESSION_CHECK_INTERVAL: Duration = Duration::from_secs(4);
/// How early to warn a client that its token expires.
const EXPIRY_WARNING: Duration = Duration::from_secs(60);
/// Ballots per replayed frame.
const BALLOTS_PER_FRAME: usize = 250;

/// Close codes of docs/embedding/websocket.md. If the client closes first, its code is echoed.
mod code {
    pub(super) const GOING_AWAY: u16 = 1001;
    pub(super) const TOO_LARGE: u16 = 1009;
    pub(super) const BAD_FRAME: u16 = 4400;
    pub(super) const SESSION: u16 = 4401;
    pub(super) const NO_HELLO: u16 = 4408;
    pub(super) const TOO_SLOW: u16 = 4429;
}

/// Longest reason for a close: a control frame has 125 bytes, and two are the code's (RFC 6455, section 5.5).
const MAX_REASON_BYTES: usize = 123;

/// Why a connection ends.
enum End {
    /// Closed with a code and a reason.
    Close(u16, String),
    /// The client sent a close frame and awaits ours.
    Left,
    /// The client is gone.
    Gone,
}

impl End {
    fn session(reason: &str) -> Self {
        Self::Close(code::SESSION, reason.to_owned())
    }

    fn bad_frame(reason: impl Into<String>) -> Self {
        Self::Close(code::BAD_FRAME, reason.into())
    }

    fn stopping() -> Self {
        Self::Close(code::GOING_AWAY, "the gateway stops".to_owned())
    }
}

/// The session that a socket is authenticated with.
struct Session {
    token: String,
    /// Id of the account.
    account: String,
    expires_at: Timestamp,
    is_warned: bool,
}

struct Connection {
    state: GatewayState,
    hub: mpsc::Sender<Command>,
    socket: WebSocketStream,
    client: ClientId,
    viewer: Viewer,
    /// The elections that the viewer runs as an organiser.
    own: BTreeSet<ElectionId>,
    /// Whether the viewer is on the roll, for each members-only election that was searched.
    searched: BTreeMap<ElectionId, bool>,
    session: Option<Session>,
    last_received: Instant,
    /// The start of the current one-second window, and the frames received in it.
    frames: (Instant, u32),
}

/// Serves a socket until it ends.
pub(super) async fn serve(state: GatewayState, hub: mpsc::Sender<Command>, socket: WebSocketStream, slot: Slot) {
    let now = Instant::now();
    let viewer = Viewer::default();
    let (own, session) = (BTreeSet::new(), None);
    let mut connection = Connection {
        state,
        hub,
        socket,
        client: 0,
        viewer,
        own,
        searched: BTreeMap::new(),
        session,
        last_received: now,
        frames: (now, 0),
    };
    let end = match connection.run().await {
        Ok(never) => match never {},
        Err(end) => end,
    };
    if connection.client != 0 {
        let _ = connection.hub.send(Command::Leave { client: connection.client }).await; // the hub may have ended
    }
    let _ = timeout(SOCKET_CLOSE_TIMEOUT, close(&mut connection.socket, end)).await;
    drop(slot);
}

/// Performs the closing handshake (RFC 6455, section 5.5.1).
async fn close(socket: &mut WebSocketStream, end: End) {
    match end {
        End::Close(code, mut reason) => {
            reason.truncate(reason.floor_char_boundary(MAX_REASON_BYTES));
            if socket.send(Message::close_with(CloseCode::from(code), reason)).await.is_err() {
                return;
            }
        }
        // The library has queued the reply, and sends it with the next read.
        End::Left => {}
        End::Gone => return,
    }
    while let Some(Ok(_)) = socket.next().await {}
}

enum Never {}

impl Connection {
    async fn run(&mut self) -> Result<Never, End> {
        let (token, resume) = timeout(HELLO_TIMEOUT, self.hello())
            .await
            .map_err(|_| End::Close(code::NO_HELLO, "no hello within 5 s".to_owned()))??;
        if let Some(token) = token {
            self.sign_in(token).await?;
        }
        let (frames, mut outbox) = mpsc::channel(MAX_QUEUED_FRAMES);
        let disconnect_reason = Arc::new(OnceLock::new());
        let (reply, entered) = oneshot::channel();
        let enter = Command::Enter {
            viewer: self.viewer.clone(),
            outbox: Outbox { frames, disconnect_reason: Arc::clone(&disconnect_reason) },
            reply,
        };
        self.ask_hub(enter).await?;
        self.client = entered.await.map_err(|_| End::stopping())?;
        self.welcome().await?;
        for (channel, after) in resume {
            self.subscribe(None, &channel, Some(&after)).await?;
        }
        let mut second = interval(Duration::from_secs(1));
        second.set_missed_tick_behavior(MissedTickBehavior::Delay);
        let (mut pinged, mut validated) = (Instant::now(), Instant::now());
        loop {
            tokio::select! {
                biased;
                frame = outbox.recv() => match frame {
                    Some(frame) => self.send(frame.as_ref()).await?,
                    None => return Err(match disconnect_reason.get() {
                        Some(DisconnectReason::Slow) => End::Close(code::TOO_SLOW, format!("more than {MAX_QUEUED_FRAMES} frames waited")),
                        Some(DisconnectReason::Stopping) | None => End::stopping(),
                    }),
                },
                message = self.socket.next() => self.message(message).await?,
                _ = second.tick() => {
                    if self.last_received.elapsed() > SOCKET_IDLE_TIMEOUT {
                        return Err(End::Gone);
                    }
                    if pinged.elapsed() >= PING_INTERVAL {
                        pinged = Instant::now();
                        self.put(Message::ping(Vec::new())).await?;
                    }
                    self.check_expiry().await?;
                    if validated.elapsed() >= SESSION_CHECK_INTERVAL {
                        validated = Instant::now();
                        self.check_session().await?;
                    }
                }
            }
        }
    }

    async fn hello(&mut self) -> Result<(Option<String>, BTreeMap<String, String>), End> {
        loop {
            match self.socket.next().await {
                Some(Ok(Message::Text(text))) => {
                    return match ClientFrame::parse(&text) {
                        Ok(ClientFrame::Hello(HelloFrame { token, resume })) => Ok((token, resume.unwrap_or_default())),
                        Ok(_) => Err(End::bad_frame("the first frame is hello")),
                        Err(reason) => Err(End::bad_frame(reason.to_string())),
                    };
                }
                Some(Ok(Message::Ping(_) | Message::Pong(_))) => {}
                other => return Err(end_of(other)),
            }
        }
    }

    async fn sign_in(&mut self, token: String) -> Result<(), End> {
        let unavailable = || End::Close(code::GOING_AWAY, "sessions cannot be looked up now".to_owned());
        let found = self.state.access.authenticate_reader(&token).await.map_err(|_| unavailable())?;
        let Caller { account, expires_at, .. } = found.ok_or_else(|| End::session("the token is not valid or has ended"))?;
        if self.session.as_ref().is_some_and(|session| session.account != account.id) {
            return Err(End::session("this is another account's token; reconnect"));
        }
        self.session = Some(Session { token, account: account.id.clone(), expires_at, is_warned: false });
        self.own = self.state.access.refresh_teams(&account).await.map_err(|_| unavailable())?;
        self.view_as(account, true).await
    }

    /// Adopts an account. The hub cannot read rolls, so this looks up a provider's person for it: in new elections, and
    /// with `rereads` again in the open ones.
    async fn view_as(&mut self, mut account: Account, rereads: bool) -> Result<(), End> {
        if self.viewer.account().is_none() && account.only_election().is_none() {
            self.state.rolls.keyring().load_all().await;
        }
        let known = self.viewer.account().map(|before| before.found_labels.clone()).unwrap_or_default();
        if !account.identities.is_empty() {
            account.found_labels.clone_from(&known);
            let ledger = self.state.ledgers.chains().snapshot();
            for election in ledger.elections() {
                if (rereads && election.phase() == Phase::Open) || (election.was_announced() && !known.contains_key(&election.id()))
                {
                    // While the store is down, the known labels stay.
                    if self.state.access.identify(&mut account, election).await.is_err() {
                        break;
                    }
                }
            }
        }
        let rolls = self.hidden_rolls_with(&account, rereads).await;
        let has_other_rolls = rolls != *self.viewer.rolls();
        let has_changed = has_other_rolls || account.found_labels != known;
        self.viewer = self.state.access.viewer(Some(account)).with_rolls(rolls);
        if has_changed && self.client != 0 {
            self.ask_hub(Command::Identify { client: self.client, viewer: self.viewer.clone() }).await?;
        }
        if has_other_rolls && self.client != 0 {
            self.ask_hub(Command::Relist { client: self.client }).await?;
        }
        Ok(())
    }

    /// Returns the members-only elections in which a person takes part. It searches each roll once, and with `rereads` again while
    /// voters may be added to it.
    async fn hidden_rolls_with(&mut self, account: &Account, rereads: bool) -> BTreeSet<ElectionId> {
        let (access, ledger) = (&self.state.access, self.state.ledgers.chains().snapshot());
        let is_due = |election: &&Arc<ElectionState>| {
            let has_roll = election.was_announced() && election.meeting_id().is_none();
            let is_stale = !self.searched.contains_key(&election.id()) || (rereads && !election.phase().is_finished());
            has_roll && is_stale && !access.settings().is_public(election)
        };
        let due: Vec<_> = ledger.elections().filter(is_due).collect();
        for election in due {
            // While the store is down, the known rolls stay.
            let Ok(takes_part) = access.takes_part(account, election).await else { break };
            self.searched.insert(election.id(), takes_part);
        }
        self.searched.iter().filter(|(_, takes_part)| **takes_part).map(|(id, _)| *id).collect()
    }

    /// Prepares the hub to decide on a channel. What the store cannot tell now stays hidden.
    async fn look_up(&mut self, channel: &Channel) -> Result<(), End> {
        let (chains, settings) = (self.state.ledgers.chains(), self.state.access.settings());
        let elections: Vec<_> = match channel {
            Channel::Elections { .. } => chains.snapshot().elections().cloned().collect(),
            Channel::Election(id, _) => chains.election(*id).into_iter().collect(),
            _ => Vec::new(),
        };
        let _ = settings.load(&elections).await;
        let is_refused = |election: &Arc<ElectionState>| election.was_announced() && !self.viewer.sees(settings, election);
        let rereads = matches!(channel, Channel::Me(_) | Channel::Election(_, Aspect::Results)) || elections.iter().any(is_refused);
        match self.viewer.account().filter(|_| rereads) {
            Some(account) => self.view_as(account.clone(), true).await,
            None => Ok(()),
        }
    }

    async fn welcome(&mut self) -> Result<(), End> {
        let user = self.viewer.account().map(user);
        let expires_at = self.session.as_ref().map(|session| session.expires_at.to_string());
        let height = self.state.backend().replica.state().height();
        let welcome = frame::welcome(&self.state.config.name, height.0, user, expires_at);
        self.send(&welcome).await
    }

    /// Warns the client before its token expires, and ends the connection when it has.
    async fn check_expiry(&mut self) -> Result<(), End> {
        let now = self.state.clock.now();
        let Some(session) = &mut self.session else { return Ok(()) };
        let left = session.expires_at.as_millis().saturating_sub(now.as_millis());
        if left == 0 {
            return Err(End::session("the token has ended"));
        }
        if session.is_warned || u128::from(left) > EXPIRY_WARNING.as_millis() {
            return Ok(());
        }
        session.is_warned = true;
        self.send(&frame::token_expiring(left / 1_000)).await
    }

    /// Ends the connection if its session has ended. While the store is down, only the token's expiry applies.
    async fn check_session(&mut self) -> Result<(), End> {
        let Some(session) = &self.session else { return Ok(()) };
        let account = match self.state.access.authenticate_reader(&session.token).await {
            Ok(None) => return Err(End::session("the session was ended")),
            Ok(Some(Caller { account, .. })) => account,
            Err(_) => return Ok(()),
        };
        if self.viewer.account().is_some_and(|before| before.roles != account.roles) {
            return Err(End::session("your roles have changed; reconnect"));
        }
        if let Ok(own) = self.state.access.refresh_teams(&account).await
            && std::mem::replace(&mut self.own, own.clone()) != own
        {
            self.ask_hub(Command::Relist { client: self.client }).await?;
        }
        let is_same = |before: &Account| before.identities == account.identities && before.bound_labels == account.bound_labels;
        let rereads = !self.viewer.account().is_some_and(is_same);
        self.view_as(account, rereads).await
    }

    async fn message(&mut self, message: Option<std::io::Result<Message>>) -> Result<(), End> {
        let text = match message {
            Some(Ok(Message::Text(text))) => text,
            Some(Ok(Message::Ping(_) | Message::Pong(_))) => {
                self.last_received = Instant::now();
                return Ok(());
            }
            other => return Err(end_of(other)),
        };
        self.last_received = Instant::now();
        if self.frames.0.elapsed() >= Duration::from_secs(1) {
            self.frames = (self.last_received, 0);
        }
        self.frames.1 += 1;
        if self.frames.1 > MAX_FRAMES_PER_SECOND {
            return Err(End::bad_frame(format!("more than {MAX_FRAMES_PER_SECOND} frames in a second")));
        }
        match ClientFrame::parse(&text).map_err(|reason| End::bad_frame(reason.to_string()))? {
            ClientFrame::Hello(_) => Err(End::bad_frame("hello comes once")),
            ClientFrame::Subscribe(SubscribeFrame { id, ch, after }) => self.subscribe(Some(&id), &ch, after.as_deref()).await,
            ClientFrame::Unsubscribe(UnsubscribeFrame { ch }) => {
                if let Ok(channel) = self.channel(&ch) {
                    self.ask_hub(Command::Unsubscribe { client: self.client, channel }).await?;
                }
                Ok(())
            }
            ClientFrame::Auth(AuthFrame { token }) if self.session.is_some() => self.sign_in(token).await,
            ClientFrame::Auth(_) => Err(End::session("this connection began without a session; reconnect")),
            ClientFrame::Ping(_) => self.send(&frame::pong()).await,
        }
    }

    fn channel(&self, name: &str) -> Result<Channel, LiveError> {
        let account = self.viewer.account().map(|account| account.id.as_str());
        Channel::parse(name, account, self.viewer.drafts()).map_err(|error| match error {
            ChannelError::Unknown => {
                let name: String = name.chars().take(80).collect();
                LiveError::new("unknown_channel", format!("there is no channel `{name}`"))
            }
            ChannelError::UnknownElection => LiveError::new("unknown_election", "there is no such election"),
            ChannelError::NotSignedIn => LiveError::new("not_signed_in", "sign in first"),
        })
    }

    async fn subscribe(&mut self, id: Option<&str>, name: &str, after: Option<&str>) -> Result<(), End> {
        match self.begin(name, after).await? {
            Ok(()) => Ok(()),
            Err(error) => self.send(&frame::error(id, Some(name), &error)).await,
        }
    }

    /// Subscribes to a channel, resuming after the client's position if possible.
    async fn begin(&mut self, name: &str, after: Option<&str>) -> Result<Result<(), LiveError>, End> {
        let channel = match self.channel(name) {
            Ok(channel) => channel,
            Err(error) => return Ok(Err(error)),
        };
        let after = match after.map(cursor::parse).transpose() {
            Ok(after) => after,
            Err(_) => return Ok(Err(LiveError::new("invalid_cursor", "`after` is not a position: HEIGHT.INDEX"))),
        };
        self.look_up(&channel).await?;
        let polled = match channel {
            Channel::Network => self.state.monitor.network_status().await.to_json(),
            Channel::Ballot(hash) => Some(progress::local(&self.state, hash)),
            _ => None,
        };
        let scale = match channel {
            Channel::Election(id, Aspect::Results) => {
                // Otherwise the hub might have to count, while all its clients wait.
                review::prepare(&self.state.ledgers, id).await;
                known_scale(&self.state, id).await
            }
            _ => None,
        };
        let (reply, answer) = oneshot::channel();
        self.ask_hub(Command::Subscribe { client: self.client, channel: channel.clone(), polled, scale, reply }).await?;
        let Subscription { position, snapshot } = match answer.await.map_err(|_| End::stopping())? {
            Ok(subscription) => subscription,
            Err(error) => return Ok(Err(error)),
        };
        if let (Channel::Election(election, Aspect::Board), Some(after)) = (&channel, after) {
            match self.missed(*election, after, position).await {
                Some(ballots) => return self.replay(name, after, position, ballots).await.map(Ok),
                None => self.send(&frame::reset(name)).await?,
            }
        }
        self.send(&frame::snapshot(name, position, snapshot)).await?;
        Ok(Ok(()))
    }

    /// Returns the ballots between two positions, or `None` if they cannot be replayed.
    async fn missed(&mut self, election: ElectionId, after: Position, until: Position) -> Option<Vec<(Position, BallotEvent)>> {
        let election = self.state.ledgers.chains().election(election)?;
        if !election.restores().is_empty() {
            return None; // the client's position and ballots may be from the lost blocks
        }
        if after >= until {
            return Some(Vec::new()); // the client is not behind this gateway
        }
        if until.height.0 - after.height.0 > MAX_BLOCKS {
            return None;
        }
        let pick = |position, at, entry: &Entry| match entry {
            Entry::Cast(signed) if position <= until => Some((position, BallotEvent::new(position, at, signed.hash()))),
            _ => None,
        };
        let scan = self.state.ledgers.scan(&election, Some(after), MAX_REPLAYED_BALLOTS + 1, pick).await.ok()?;
        (scan.found.len() <= MAX_REPLAYED_BALLOTS).then_some(scan.found)
    }

    async fn replay(
        &mut self,
        name: &str,
        mut after: Position,
        until: Position,
        ballots: Vec<(Position, BallotEvent)>,
    ) -> Result<(), End> {
        let mut rest = ballots.as_slice();
        while after < until {
            let (chunk, later) = rest.split_at(BALLOTS_PER_FRAME.min(rest.len()));
            rest = later;
            // The last frame, even if empty, must end where the hub's frames begin.
            let position = chunk.last().filter(|_| !later.is_empty()).map_or(until, |(position, _)| *position);
            let frame = frame::event(name, after, position, "ballots", &payload::ballots(chunk, None));
            self.send(&frame).await?;
            after = position;
        }
        Ok(())
    }

    async fn ask_hub(&mut self, command: Command) -> Result<(), End> {
        self.hub.send(command).await.map_err(|_| End::stopping())
    }

    async fn send(&mut self, frame: &str) -> Result<(), End> {
        self.put(Message::text(frame)).await
    }

    async fn put(&mut self, message: Message) -> Result<(), End> {
        match timeout(FRAME_SEND_TIMEOUT, self.socket.send(message)).await {
            Ok(Ok(())) => Ok(()),
            Ok(Err(_)) => Err(End::Gone),
            Err(_) => {
                if self.state.live.is_metered {
                    metrics::counter!("live_clients_too_slow_total").increment(1);
                }
                Err(End::Close(code::TOO_SLOW, format!("a frame was not taken within {FRAME_SEND_TIMEOUT:?}")))
            }
        }
    }
}

/// Returns the scale of an election's roll, unless the gateway cannot tell it now.
async fn known_scale(state: &GatewayState, id: ElectionId) -> Option<Scale> {
    let election = state.ledgers.chains().election(id)?;
    let units = state.rolls.units(&election).await;
    units.is_known().then(|| units.scale())
}

/// Maps an unexpected read result to the reason for ending the connection.
fn end_of(message: Option<std::io::Result<Message>>) -> End {
    match message {
        Some(Ok(Message::Close(_))) => End::Left,
        Some(Ok(_)) => End::bad_frame("frames are text"),
        Some(Err(error)) if is_too_large(&error) => End::Close(code::TOO_LARGE, "a frame takes at most 4 KiB".to_owned()),
        Some(Err(_)) | None => End::Gone,
    }
}

/// The framework passes the reason on as text only.
fn is_too_large(error: &std::io::Error) -> bool {
    error.to_string().contains("too long") || error.to_string().contains("too big")
}

//! The WebSocket upgrade: checks the origin and the limits, and starts the hub.

use std::net::IpAddr;
use std::sync::Arc;
use std::time::Duration;

use futures_util::FutureExt as _;
use poem::http::header::{HOST, ORIGIN, SEC_WEBSOCKET_VERSION};
use poem::web::websocket::{WebSocket, WebSocketConfig};
use poem::web::{Data, RemoteAddr};
use poem::{FromRequest, IntoResponse, Request, RequestBody, Response, handler};
use poem_openapi::types::ToJSON as _;
use tokio::sync::{mpsc, watch};
use tokio::time::{MissedTickBehavior, interval};
use voting_api::codes::Code;
use voting_gateway_base::limits::MAX_FRAME_BYTES;
use voting_gateway_base::problem::Problem;

use super::command::Command;
use super::feed::{Feed, Source};
use super::hub::{Hub, MAX_QUEUED_COMMANDS};
use super::{connection, progress};
use crate::config::Config;
use crate::state::{GatewayState, WeakState};

/// The write buffer is flushed at this size. Larger frames are still written whole.
const WRITE_BUFFER_BYTES: usize = 4 * 1024;
/// How often subscribers get the network status.
const NETWORK_POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Opens a socket.
#[handler]
pub(crate) async fn upgrade(state: Data<&GatewayState>, request: &Request, remote: &RemoteAddr) -> Result<Response, Problem> {
    check_origin(request, &state.config)?;
    let Ok(socket) = WebSocket::from_request(request, &mut RequestBody::default()).await else {
        let problem = Problem::from(Code::NotAWebsocket);
        // Name the supported version (RFC 6455, section 4.2.2).
        return Ok(problem.with_header(SEC_WEBSOCKET_VERSION, "13").into_response());
    };
    let address = remote.0.as_socket_addr().map_or(IpAddr::from([0, 0, 0, 0]), std::net::SocketAddr::ip);
    let slot = state.live.sockets.acquire(Some(address));
    let slot = slot.ok_or_else(|| Problem::too_many("too many live connections; close some", Duration::from_secs(10)))?;
    let config = WebSocketConfig::default()
        .max_message_size(Some(MAX_FRAME_BYTES))
        .max_frame_size(Some(MAX_FRAME_BYTES))
        .read_buffer_size(MAX_FRAME_BYTES)
        .write_buffer_size(WRITE_BUFFER_BYTES);
    let hub = running_hub(*state);
    let state = (*state).clone();
    let serve = move |stream| connection::serve(state, hub, stream, slot);
    Ok(socket.config(config).on_upgrade(serve).into_response())
}

/// Refuses pages from other origins unless the configuration allows them. Other programs send no origin.
fn check_origin(request: &Request, config: &Config) -> Result<(), Problem> {
    let Some(origin) = request.headers().get(ORIGIN) else { return Ok(()) };
    let origin = origin.to_str().unwrap_or_default();
    let host = request.headers().get(HOST).and_then(|host| host.to_str().ok()).unwrap_or_default();
    let own = ["http://", "https://"].iter().any(|scheme| origin.strip_prefix(scheme) == Some(host) && !host.is_empty());
    if own || config.allowed_origins.iter().any(|allowed| allowed == origin) {
        return Ok(());
    }
    Err(Code::OriginNotAllowed.into())
}

/// Returns the hub's command queue, and starts the hub if it is not running.
fn running_hub(state: &GatewayState) -> mpsc::Sender<Command> {
    let mut hub = state.live.hub.lock();
    if let Some(commands) = hub.as_ref().filter(|commands| !commands.is_closed()) {
        return commands.clone();
    }
    let (commands, received) = mpsc::channel(MAX_QUEUED_COMMANDS);
    let backend = state.backend();
    let (mut new, receivers) = Hub::new(Arc::clone(state.rolls.keyring().known()), state.access.settings().clone());
    new.is_metered = state.live.is_metered;
    new.elections = Some(Arc::clone(&state.elections));
    let feed = Feed::new(
        Source { replica: Arc::clone(&backend.replica), ledger: Arc::clone(&backend.ledger) },
        state.ledgers.chains().added(),
    );
    tokio::spawn(new.run(feed, received, state.live.stop.subscribe()).boxed());
    tokio::spawn(poll_network(state.downgrade(), commands.downgrade(), receivers.network).boxed());
    tokio::spawn(progress::poll(state.downgrade(), commands.downgrade(), receivers.ballots).boxed());
    *hub = Some(commands.clone());
    commands
}

/// Sends the hub the network status while it has subscribers.
async fn poll_network(state: WeakState, hub: mpsc::WeakSender<Command>, mut demand: watch::Receiver<bool>) {
    let mut tick = interval(NETWORK_POLL_INTERVAL);
    tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
    loop {
        if demand.wait_for(|demand| *demand).await.is_err() {
            return; // the hub has ended
        }
        tick.tick().await;
        let (Some(state), Some(hub)) = (state.upgrade(), hub.upgrade()) else { return };
        let status = state.monitor.network_status().await.to_json().unwrap_or_default();
        if hub.send(Command::Network(status)).await.is_err() {
            return;
        }
    }
}

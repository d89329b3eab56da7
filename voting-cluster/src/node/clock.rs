//! Background task: sends time requests to the other authorities and answers theirs.
//!
//! [`voting_consensus::clock`] evaluates the responses. This module tracks the epoch, chooses the master and signs.

use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use futures_util::StreamExt as _;
use futures_util::future::{OptionFuture, join};
use futures_util::stream::FuturesUnordered;
use tokio::sync::{mpsc, watch};
use tokio::time::{MissedTickBehavior, interval};
use tracing::debug;
use voting_core::codec::Canonical;
use voting_core::epoch::LeaderPolicy;
use voting_core::ids::AuthorityIndex;
use voting_core::seams::{Envelope, MessageKind, NodeName};

use super::Shared;
use super::seat::Seat;
use crate::clock::{ClockAnswer, ClockMessage, SignedClockAnswer, TICK, handle_time_response, request_time};
use crate::membership::{Health, Member};

/// A clock message and its monotonic arrival time.
pub(super) type TimedEnvelope = (Envelope, Duration);

/// Turns that wait for their sends. Beyond this, messages stay in their queue.
const MAX_UNFINISHED_TURNS: usize = 256;

/// Runs until the node stops.
///
/// Turns overlap, because a send may take a round trip to Redis. If each waited for the one before, a backlog could last for ever:
/// late answers are discarded, and a clock without answers keeps asking at its highest rate.
pub(super) async fn run(shared: Arc<Shared>, members: watch::Receiver<Vec<Member>>, mut arrived: mpsc::Receiver<TimedEnvelope>) {
    let mut tick = interval(TICK);
    tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let mut seats = shared.seat.subscribe();
    let mut turns = FuturesUnordered::new();
    loop {
        let has_room = turns.len() < MAX_UNFINISHED_TURNS;
        let message = tokio::select! {
            biased;
            Some(()) = turns.next() => continue,
            Ok(()) = seats.changed() => {
                let seat = Arc::clone(&seats.borrow_and_update());
                shared.synced.reseat(&seat.epoch, seat.me);
                None
            }
            message = arrived.recv(), if has_room => match message {
                Some(message) => Some(message),
                None => return,
            },
            _ = tick.tick(), if has_room => None,
        };
        let seat = shared.seat();
        shared.synced.follow(master(&shared, &seat, &members.borrow()));
        turns.push(take_turn(&shared, seat, message));
    }
}

/// Handles the message, if any, and sends the requests that are due.
async fn take_turn(shared: &Shared, seat: Arc<Seat>, message: Option<TimedEnvelope>) {
    let receiving = OptionFuture::from(message.map(|(envelope, at)| receive(shared, &seat, envelope, at)));
    join(receiving, request_time(&shared.synced, shared.transport.as_ref(), &seat.epoch)).await;
}

/// Chooses the master clock: the elected leader if it is alive, otherwise the first authority that is not silent.
fn master(shared: &Shared, seat: &Seat, members: &[Member]) -> Option<AuthorityIndex> {
    let silent = |index: usize| members.get(index).is_some_and(|member| matches!(member.health, Health::Suspect | Health::Down));
    let preferred = || {
        let preference = shared.replica.state().preference().filter(|preference| preference.height >= seat.first);
        preference.map(|preference| preference.leader).filter(|leader| !silent(usize::from(leader.0)))
    };
    let elected = (seat.epoch.leader == LeaderPolicy::Elected).then(preferred).flatten();
    let first = || (0..seat.epoch.len()).find(|index| !silent(*index)).map(|index| AuthorityIndex(index as u16));
    elected.or_else(first)
}

async fn receive(shared: &Shared, seat: &Seat, envelope: Envelope, at: Duration) {
    let from = &envelope.from;
    match ClockMessage::from_canonical(&envelope.bytes) {
        Ok(ClockMessage::Question(number)) => answer(shared, seat, from, number, at).await,
        Ok(ClockMessage::Answer(signed)) => handle_time_response(&shared.synced, (shared.chain, &seat.epoch), from, signed, at),
        Err(error) => debug!(%from, %error, "not about time"),
    }
}

/// Answers a time request. An observer ignores it.
async fn answer(shared: &Shared, seat: &Seat, to: &NodeName, number: u64, arrived: Duration) {
    let Some(authority) = seat.me else { return };
    let requester = seat.epoch.authorities.iter().position(|authority| authority.name == to.0);
    let times = shared.synced.answer(requester, arrived);
    let answer = ClockAnswer {
        chain: shared.chain,
        epoch: seat.epoch.number,
        authority,
        number,
        received_us: times.received_us,
        answered_us: times.answered_us,
        corrected: times.corrected.map(|corrected| (corrected.ahead_us, corrected.bound_us)),
    };
    let bytes = Bytes::from(ClockMessage::Answer(SignedClockAnswer::sign(answer, &seat.key)).to_canonical());
    if let Err(error) = shared.transport.send(to, MessageKind::Clock, bytes).await {
        debug!(%to, %error, "what time it is was not told; it is asked again");
    }
}

//! Sends time requests to the authorities and handles their responses. Nodes and followers both use it.

use std::time::Duration;

use bytes::Bytes;
use futures_util::future::join_all;
use tracing::debug;
use voting_core::codec::Canonical;
use voting_core::epoch::Epoch;
use voting_core::ids::{AuthorityIndex, ChainId};
use voting_core::seams::{MessageKind, NodeName, Transport};

use super::{ClockMessage, SignedClockAnswer, SyncedClock};

/// Sends a time request to each authority that is due.
pub(crate) async fn request_time(clock: &SyncedClock, transport: &dyn Transport, epoch: &Epoch) {
    let questions = clock.tick().into_iter().filter_map(|index| {
        let to = NodeName(epoch.authority(AuthorityIndex(index as u16))?.name.clone());
        let number = getrandom::u64().ok()?;
        Some(async move {
            let bytes = Bytes::from(ClockMessage::Question(number).to_canonical());
            clock.record_request(index, number);
            if let Err(error) = transport.send(&to, MessageKind::Clock, bytes).await {
                debug!(%to, %error, "an authority was not asked for the time");
            }
        })
    });
    join_all(questions).await;
}

/// Passes a response to the clock if an authority of the epoch signed it. `received_at` is monotonic time.
pub(crate) fn handle_time_response(
    clock: &SyncedClock,
    (chain, epoch): (ChainId, &Epoch),
    from: &NodeName,
    answer: SignedClockAnswer,
    received_at: Duration,
) {
    let Some(answer) = answer.verify(chain, epoch) else {
        return debug!(%from, "what time it is was said by nobody of this epoch");
    };
    if let Err(reason) = clock.record_response(usize::from(answer.authority.0), answer.number, &answer.times(), received_at) {
        debug!(%from, %reason, "an answer was not taken");
    }
}

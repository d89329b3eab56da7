//! The messages that have arrived at an endpoint, in a bounded queue.

use std::collections::VecDeque;

use parking_lot::Mutex;
use tokio::sync::Notify;
use voting_core::seams::{Envelope, TransportError};

/// The capacity of an inbox in bytes: a dozen of the largest messages.
pub const INBOX_BYTES: usize = 64 * 1024 * 1024;

/// `Ack` is what the transport needs to acknowledge a message once it is taken.
#[derive(Debug)]
pub(super) struct Inbox<Ack> {
    content: Mutex<Content<Ack>>,
    changed: Notify,
}

#[derive(Debug)]
struct Content<Ack> {
    messages: VecDeque<(Envelope, Option<Ack>)>,
    bytes: usize,
    closed: bool,
}

impl<Ack> Inbox<Ack> {
    pub(super) fn new() -> Self {
        Self { content: Mutex::new(Content { messages: VecDeque::new(), bytes: 0, closed: false }), changed: Notify::new() }
    }

    /// Queues a message. Returns `false` if the inbox is full.
    pub(super) fn put(&self, envelope: Envelope, ack: Option<Ack>, most: usize) -> bool {
        let mut content = self.content.lock();
        if content.messages.len() >= most || content.bytes + envelope.bytes.len() > INBOX_BYTES {
            return false;
        }
        content.bytes += envelope.bytes.len();
        content.messages.push_back((envelope, ack));
        drop(content);
        self.changed.notify_one();
        true
    }

    /// Waits for a message. Cancelling the call loses none.
    pub(super) async fn next(&self) -> Result<(Envelope, Option<Ack>), TransportError> {
        loop {
            {
                let mut content = self.content.lock();
                if content.closed {
                    self.changed.notify_one(); // others may wait on the same endpoint
                    return Err(TransportError::Closed);
                }
                if let Some((envelope, ack)) = content.messages.pop_front() {
                    content.bytes -= envelope.bytes.len();
                    if !content.messages.is_empty() {
                        self.changed.notify_one();
                    }
                    return Ok((envelope, ack));
                }
            }
            self.changed.notified().await;
        }
    }

    pub(super) fn is_closed(&self) -> bool {
        self.content.lock().closed
    }

    pub(super) fn close(&self) {
        *self.content.lock() = Content { messages: VecDeque::new(), bytes: 0, closed: true };
        self.changed.notify_one();
    }
}

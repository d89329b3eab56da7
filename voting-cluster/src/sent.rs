//! The last messages that this process has sent, so that its other authorities need not decode, hash or verify them.

use std::collections::VecDeque;

use bytes::Bytes;
use parking_lot::Mutex;

/// Within a process, a message arrives long before this many others are sent.
const MAX_MESSAGES: usize = 32;
/// Bounds the memory. Larger messages are rare.
const MAX_MESSAGE_BYTES: usize = 256 * 1024;

/// Recent messages, each with the value that it was made from.
#[derive(Debug)]
pub(crate) struct SentMessages<T>(Mutex<VecDeque<(Bytes, T)>>);

impl<T> Default for SentMessages<T> {
    fn default() -> Self {
        Self(Mutex::default())
    }
}

impl<T: Clone> SentMessages<T> {
    pub(crate) fn note(&self, message: &Bytes, value: T) {
        if message.len() <= MAX_MESSAGE_BYTES {
            let mut sent = self.0.lock();
            sent.truncate(MAX_MESSAGES - 1);
            sent.push_front((message.clone(), value));
        }
    }

    /// Returns the value of a message with exactly these bytes.
    pub(crate) fn find(&self, message: &Bytes) -> Option<T> {
        self.0.lock().iter().find(|(sent, _)| sent == message).map(|(_, value)| value.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_same_bytes_of_a_recent_message_are_recognised() {
        let (sent, message) = (SentMessages::default(), |number: usize| Bytes::from(format!("message {number}")));
        (0..=MAX_MESSAGES).for_each(|number| sent.note(&message(number), number));
        assert_eq!([0, 1, MAX_MESSAGES, 99].map(|number| sent.find(&message(number))), [None, Some(1), Some(MAX_MESSAGES), None]);
        let large = Bytes::from(vec![0; MAX_MESSAGE_BYTES + 1]);
        sent.note(&large, 0);
        assert_eq!(sent.find(&large), None);
    }
}

//! Idle timeouts that distinguish a dead connection from a slow one: a message may take any time while bytes keep moving.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use tokio::io::{AsyncRead, AsyncWrite, AsyncWriteExt as _, ReadBuf};
use tokio::time::{Instant, Sleep, sleep, timeout};

use super::IDLE_TIMEOUT;

/// A reader that fails after waiting [`IDLE_TIMEOUT`] for data.
pub(super) struct IdleTimeoutReader<R> {
    read: R,
    is_waiting: bool,
    end: Pin<Box<Sleep>>,
}

impl<R> IdleTimeoutReader<R> {
    pub(super) fn new(read: R) -> Self {
        Self { read, is_waiting: false, end: Box::pin(sleep(IDLE_TIMEOUT)) }
    }
}

impl<R: AsyncRead + Unpin> AsyncRead for IdleTimeoutReader<R> {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buffer: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        let read = Pin::new(&mut self.read).poll_read(cx, buffer);
        let was_waiting = std::mem::replace(&mut self.is_waiting, read.is_pending());
        if read.is_ready() {
            return read;
        }
        if !was_waiting {
            self.end.as_mut().reset(Instant::now() + IDLE_TIMEOUT);
        }
        ready!(self.end.as_mut().poll(cx));
        Poll::Ready(Err(io::Error::new(io::ErrorKind::TimedOut, "nothing has come for long")))
    }
}

/// Writes all bytes, and fails if one chunk stalls for [`IDLE_TIMEOUT`].
pub(super) async fn send(write: &mut (impl AsyncWrite + Unpin), bytes: &[u8]) -> io::Result<()> {
    let stalled = |_| io::Error::new(io::ErrorKind::TimedOut, "nothing could be sent for long");
    for piece in bytes.chunks(super::WRITE_BYTES) {
        timeout(IDLE_TIMEOUT, write.write_all(piece)).await.map_err(stalled)??;
    }
    // TLS buffers the bytes that the socket did not accept.
    timeout(IDLE_TIMEOUT, write.flush()).await.map_err(stalled)?
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use tokio::io::{AsyncReadExt as _, duplex};

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_slow_line_carries_a_large_message_and_a_dead_one_ends() {
        const PER_SECOND: usize = 50_000;
        let ((mut sender, mut line_in), (mut line_out, receiver)) = (duplex(PER_SECOND), duplex(PER_SECOND));
        let (message, mut received) = (vec![7; 20 * PER_SECOND], Vec::new());
        let line = async {
            for _ in 0..20 {
                sleep(Duration::from_secs(1)).await;
                tokio::io::copy(&mut (&mut line_in).take(PER_SECOND as u64), &mut line_out).await.unwrap();
            }
        };
        let mut receiver = IdleTimeoutReader::new(receiver);
        let sent = async { send(&mut sender, &message).await.unwrap() };
        let read = async {
            assert_eq!(receiver.read_to_end(&mut received).await.unwrap_err().kind(), io::ErrorKind::TimedOut);
            assert!(received == message);
        };
        tokio::join!(sent, read, line);
        assert_eq!(send(&mut sender, &message).await.unwrap_err().kind(), io::ErrorKind::TimedOut);
    }
}

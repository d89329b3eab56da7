//! Timeouts that hyper lacks. A connection may be idle for long, but the client must finish a started header soon, and must keep
//! reading a response.

use std::io::{self, ErrorKind, IoSlice};
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::task::{Context, Poll, ready};
use std::time::Duration;

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::time::{Instant, Sleep, sleep, sleep_until};
use voting_gateway_base::limits::{LINGER_TIMEOUT, WRITE_TIMEOUT};

/// The numbers of requests received and of responses started on one connection.
#[derive(Debug, Default)]
pub(crate) struct RequestCounters {
    received: AtomicUsize,
    responded: AtomicUsize,
    was_early: AtomicBool,
}

impl RequestCounters {
    /// Records that a request's header is complete.
    pub(crate) fn received(&self) {
        self.received.fetch_add(1, Ordering::Relaxed);
    }

    /// Records that a response has started. `is_early` means that the client may still be sending the request.
    pub(crate) fn responded(&self, is_early: bool) {
        self.was_early.store(is_early, Ordering::Relaxed);
        self.responded.fetch_add(1, Ordering::Relaxed);
    }
}

/// A stream that fails when a header or a response takes too long.
pub(crate) struct TimeoutStream<S> {
    stream: S,
    /// Bytes that were read together with the PROXY header.
    read: Vec<u8>,
    header_timeout: Duration,
    requests: Arc<RequestCounters>,
    /// The index of the request whose header is arriving, and its deadline.
    begun: Option<(usize, Pin<Box<Sleep>>)>,
    /// The deadline of a blocked write.
    stalled: Option<Pin<Box<Sleep>>>,
    /// The deadline for discarding input after shutdown.
    lingering: Option<Pin<Box<Sleep>>>,
}

impl<S> TimeoutStream<S> {
    pub(crate) fn new(stream: S, read: Vec<u8>, header_timeout: Duration, requests: Arc<RequestCounters>) -> Self {
        Self { stream, read, header_timeout, requests, begun: None, stalled: None, lingering: None }
    }

    /// Returns a stream that limits only writes, for use below TLS. TLS also writes when it is flushed or closed.
    pub(crate) fn below_tls(stream: S, read: Vec<u8>) -> Self {
        let requests = RequestCounters::default();
        requests.received(); // while a request is open, no header is expected
        Self::new(stream, read, Duration::ZERO, Arc::new(requests))
    }

    /// Whether the current header has missed its deadline. `more` means that bytes have just arrived.
    fn is_late(&mut self, cx: &mut Context<'_>, more: bool) -> bool {
        let (received, responded) =
            (self.requests.received.load(Ordering::Relaxed), self.requests.responded.load(Ordering::Relaxed));
        self.begun = self.begun.take().filter(|(before, _)| received == responded && *before == received);
        if more && received == responded && self.begun.is_none() {
            self.begun = Some((received, Box::pin(sleep_until(Instant::now() + self.header_timeout))));
        }
        self.begun.as_mut().is_some_and(|(_, late)| late.as_mut().poll(cx).is_ready())
    }

    /// Fails a write that is blocked for too long. A successful write extends the next header's deadline.
    fn wrote(&mut self, cx: &mut Context<'_>, written: Poll<io::Result<usize>>) -> Poll<io::Result<usize>> {
        if written.is_pending() {
            ready!(self.stalled.get_or_insert_with(|| Box::pin(sleep(WRITE_TIMEOUT))).as_mut().poll(cx));
            return Poll::Ready(Err(ErrorKind::TimedOut.into()));
        }
        self.stalled = None;
        if let (Poll::Ready(Ok(1..)), Some((_, late))) = (&written, &mut self.begun) {
            late.as_mut().reset(Instant::now() + self.header_timeout);
        }
        written
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for TimeoutStream<S> {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buffer: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        let before = buffer.filled().len();
        let polled = if self.read.is_empty() {
            Pin::new(&mut self.stream).poll_read(cx, buffer)
        } else {
            let some = self.read.len().min(buffer.remaining());
            buffer.put_slice(&self.read[..some]);
            self.read.drain(..some);
            Poll::Ready(Ok(()))
        };
        let more = buffer.filled().len() > before;
        if self.is_late(cx, more) { Poll::Ready(Err(ErrorKind::TimedOut.into())) } else { polled }
    }
}

impl<S: AsyncRead + AsyncWrite + Unpin> AsyncWrite for TimeoutStream<S> {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        let written = Pin::new(&mut self.stream).poll_write(cx, bytes);
        self.wrote(cx, written)
    }

    fn poll_write_vectored(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[IoSlice<'_>]) -> Poll<io::Result<usize>> {
        let written = Pin::new(&mut self.stream).poll_write_vectored(cx, bytes);
        self.wrote(cx, written)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        let Self { stream, requests, lingering, .. } = &mut *self;
        if lingering.is_none() {
            ready!(Pin::new(&mut *stream).poll_shutdown(cx))?;
        }
        if requests.was_early.load(Ordering::Relaxed) {
            let end = lingering.get_or_insert_with(|| Box::pin(sleep(LINGER_TIMEOUT)));
            let mut dropped = [0; 16 * 1024];
            while end.as_mut().poll(cx).is_pending() {
                let mut rest = ReadBuf::new(&mut dropped);
                if ready!(Pin::new(&mut *stream).poll_read(cx, &mut rest)).is_err() || rest.filled().is_empty() {
                    break;
                }
            }
        }
        Poll::Ready(Ok(()))
    }
}

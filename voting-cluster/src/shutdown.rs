//! The signal that stops a background task.

use tokio::sync::watch;

/// Waits until `stop` is `true`, or until its sender is dropped: a task that nobody can stop must not run for ever.
///
/// It is safe to cancel, so it can be a branch of `tokio::select!`.
pub async fn requested(stop: &mut watch::Receiver<bool>) {
    let _ = stop.wait_for(|stop| *stop).await;
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt as _;

    use super::*;

    #[test]
    fn it_waits_until_the_signal_is_true() {
        let (sender, mut stop) = watch::channel(false);
        sender.send_replace(false);
        assert_eq!(requested(&mut stop).now_or_never(), None);
        sender.send_replace(true);
        assert_eq!(requested(&mut stop).now_or_never(), Some(()));
        assert_eq!(requested(&mut stop).now_or_never(), Some(()), "the signal stays set");
    }

    #[test]
    fn a_dropped_sender_counts_as_the_signal() {
        let (_, mut stop) = watch::channel(false);
        assert_eq!(requested(&mut stop).now_or_never(), Some(()));
    }
}

//! Process signals.

/// Completes on Ctrl-C or SIGTERM.
pub(crate) async fn stop_requested() {
    #[cfg(unix)]
    {
        let terminate = tokio::signal::unix::signal(tokio::signal::unix::SignalKind::terminate());
        if let Ok(mut terminate) = terminate {
            tokio::select! {
                _ = tokio::signal::ctrl_c() => {}
                _ = terminate.recv() => {}
            }
            return;
        }
    }
    let _ = tokio::signal::ctrl_c().await; // without signals, only a kill stops the process
}

/// The operator's requests to step the clock: SIGUSR1, on Unix.
pub(crate) struct StepSignals {
    #[cfg(unix)]
    signals: Option<tokio::signal::unix::Signal>,
}

impl StepSignals {
    /// Starts listening.
    pub(crate) fn new() -> Self {
        Self {
            #[cfg(unix)]
            signals: tokio::signal::unix::signal(tokio::signal::unix::SignalKind::user_defined1()).ok(),
        }
    }

    /// Waits for the next request, possibly forever.
    pub(crate) async fn next(&mut self) {
        #[cfg(unix)]
        if let Some(signals) = &mut self.signals
            && signals.recv().await.is_some()
        {
            return;
        }
        std::future::pending().await
    }
}

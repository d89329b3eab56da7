//! Former names, which released programs may still use. Each is re-exported at the path where it was released.

use crate::backup::{BackupError, Summary};
use crate::state::GatewayState;

/// The former name of [`ParseProxyError`](crate::ParseProxyError).
#[deprecated(note = "renamed to `ParseProxyError`")]
pub use crate::server::proxies::ParseProxyError as NoNetwork;

/// The former name of [`Metadata`](crate::backup::Metadata).
#[deprecated(note = "renamed to `Metadata`")]
pub type About = crate::backup::Metadata;

/// The former name of [`RestoreSummary`](crate::backup::RestoreSummary).
#[deprecated(note = "renamed to `RestoreSummary`")]
pub type Restored = crate::backup::RestoreSummary;

/// The former name of [`CustomTemplate`](crate::mail::CustomTemplate).
#[deprecated(note = "renamed to `CustomTemplate`")]
pub type OwnWords = crate::mail::CustomTemplate;

/// The former name of [`ReceivedMail`](crate::testing::smtp::ReceivedMail).
#[cfg(feature = "testing")]
#[deprecated(note = "renamed to `ReceivedMail`")]
pub type Taken = crate::testing::smtp::ReceivedMail;

impl crate::Proxies {
    /// The former name of [`Self::with_proxy_protocol`].
    #[deprecated(note = "renamed to `with_proxy_protocol`")]
    #[must_use]
    pub fn beginning_with_address(self, enabled: bool) -> Self {
        self.with_proxy_protocol(enabled)
    }
}

impl crate::backup::schedule::Schedule {
    /// The former name of [`Self::run_if_due`].
    #[deprecated(note = "renamed to `run_if_due`")]
    pub async fn look(&mut self, state: &GatewayState) -> Option<Result<Summary, BackupError>> {
        self.run_if_due(state).await
    }
}

#[cfg(feature = "testing")]
impl crate::testing::smtp::MailServer {
    /// The former name of [`Self::with_smtputf8`].
    #[deprecated(note = "renamed to `with_smtputf8`")]
    #[must_use]
    pub fn wide() -> Self {
        Self::with_smtputf8()
    }
}

//! What is wrong with the server itself.

use serde::{Deserialize, Serialize};

/// The troubles that a server cannot put right by itself.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct ServerTroubles {
    /// At most one of each kind. Empty if all is well.
    pub troubles: Vec<ServerTrouble>,
}

impl ServerTroubles {
    /// Lists troubles, each as its kind and its cause.
    #[must_use]
    pub fn new(troubles: impl IntoIterator<Item = (String, String)>) -> Self {
        Self { troubles: troubles.into_iter().map(|(kind, detail)| ServerTrouble { kind, detail }).collect() }
    }
}

/// One trouble of a server.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[non_exhaustive]
pub struct ServerTrouble {
    /// `copy`, `disk`, `clock`, `certificate`, `webhook`, `partner`, `guarding`, `backup`, `old-backups`, `redis` or `outdated`.
    /// Later versions may add kinds.
    pub kind: String,
    /// The cause, in English, for whoever runs the server.
    pub detail: String,
}

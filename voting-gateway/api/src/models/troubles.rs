//! What is wrong with the server itself.

use serde::{Deserialize, Serialize};

/// The troubles that a server cannot put right by itself.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "openapi"), non_exhaustive)]
pub struct ServerTroubles {
    /// At most one of each kind. Empty if all is well.
    pub troubles: Vec<ServerTrouble>,
}

/// One trouble of a server.
#[derive(Debug, Clone, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(poem_openapi::Object))]
#[cfg_attr(not(feature = "openapi"), non_exhaustive)]
pub struct ServerTrouble {
    /// `copy`, `disk`, `clock` or `certificate`. Later versions may add kinds.
    pub kind: String,
    /// The cause, in English, for whoever runs the server.
    pub detail: String,
}

//! What the routes and the running server ask of the copy's keeper.

use std::sync::Arc;

use async_trait::async_trait;
use voting_api::full::{CopySetupState, NewCopySetup};
use voting_gateway_base::problem::Problem;

use crate::copy::CopyError;

/// The gateway's state holds the keeper through this trait, because a copier reads the backend that the state is made of.
///
/// **Cancellation**: a change that has begun is completed, so that the stored place and the running copier never differ.
#[async_trait]
pub trait CopyControl: Send + Sync {
    async fn state(&self) -> Result<CopySetupState, Problem>;

    /// Tries a place, stores it, and copies there from now on. `None` ends the copy.
    async fn change(self: Arc<Self>, setup: Option<NewCopySetup>) -> Result<CopySetupState, Problem>;

    /// Whether the copier has stopped by itself. The server must then stop too.
    fn has_failed(&self) -> bool;

    /// Completes the copy. Returns the fork that has ended it, if any.
    async fn stop(&self) -> Option<CopyError>;
}

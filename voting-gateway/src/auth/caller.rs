//! The identity behind an authenticated request.

use voting_core::time::Timestamp;

use super::sessions::ActiveSession;
use crate::accounts::{Account, Role};

/// An authenticated caller.
pub(crate) struct Caller {
    pub(crate) account: Account,
    /// The session that signing out ends. Links, key proofs and office tokens have none.
    pub(crate) session: Option<ActiveSession>,
    /// When the token expires.
    pub(crate) expires_at: Timestamp,
}

impl Caller {
    pub(crate) fn is(&self, role: Role) -> bool {
        self.account.roles.contains(&role)
    }
}

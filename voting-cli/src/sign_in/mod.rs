//! Proofs of identity, for signing in and for confirming: typed at the terminal, or given in a browser.

pub(crate) mod approval;
pub(crate) mod browser;
pub(crate) mod confirmation;
pub(crate) mod password;
pub(crate) mod proof;

//! Proof that an authority contradicted itself: see [`voting_core::evidence`].

pub use voting_core::evidence::Evidence;

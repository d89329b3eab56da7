//! Key proofs, with which voters show that they hold their key. [`voting_api::proofs`] describes them.

pub use voting_api::proofs::proof;

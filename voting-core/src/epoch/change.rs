//! Changes of the set of authorities, and their proofs.
//!
//! ```text
//!  epoch 0:  … ─▶ B₁₁ ─▶ B₁₂ (change) ┄▶ tail ┄▶ tail ◀─ Finalize certificate of epoch 0
//!  epoch 1:                 └────────▶ B₁₃ ─▶ B₁₄ …   ◀─ Finalize certificates of epoch 1
//! ```
//!
//! An [`EpochChange`] describes the next epoch in full. A quorum of the current authorities approves it by signing it offline. It
//! becomes the last entry of its block, and that block ends the epoch. Its header, and all later headers of the same epoch, name
//! the [successor](crate::block::BlockHeader::successor), so a header alone shows the change.
//!
//! **The tail.** The last block must be final before the next epoch begins, but it may become final only through a descendant.
//! Empty blocks may therefore follow it. Authorities may hold certificates for different tail blocks, but they agree on the block
//! with the change. The next epoch builds on that block, so the tail is not part of the ledger. It is stored with the last block
//! as proof of finality.
//!
//! **Safety.** Every final block of the old epoch is the last block, one of its ancestors, or in its tail, because an honest
//! authority notarizes nothing else after it. All blocks of the new epoch descend from it. Two different last blocks would be two
//! conflicting final blocks, which the old epoch's quorum rules out.
//!
//! Votes and journal records name their epoch, so view numbers may repeat. Nodes buffer early messages of the next epoch.
//!
//! A [`Handover`] proves one change to someone who knows the epoch before; [`Epochs`] is a chain of them from the genesis.
//!
//! **Rejected designs.** A change at a predetermined height would need a tail too. Raft's joint quorums would double every rule.
//! An inclusion proof adds nothing to the header, and a certificate of the new set is not yet trusted.

mod approval;
mod handover;

pub use approval::{ApprovedChange, EpochChange};
pub use handover::{Epochs, Handover, HandoverError, MAX_CHANGES};

//! Test support: fuzz targets, and snapshots of the engine for model checking.

pub mod fuzz;

pub use crate::engine::snapshot::{BlockSnapshot, EngineSnapshot, ViewSnapshot};

/// The former name of [`EngineSnapshot`].
#[deprecated(note = "renamed to `EngineSnapshot`")]
pub type Essence = EngineSnapshot;

/// The former name of [`ViewSnapshot`].
#[deprecated(note = "renamed to `ViewSnapshot`")]
pub type ViewEssence = ViewSnapshot;

/// The former name of [`BlockSnapshot`].
#[deprecated(note = "renamed to `BlockSnapshot`")]
pub type BlockEssence = BlockSnapshot;

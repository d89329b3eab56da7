//! The continuous copy that an administrator sets up in the browser. A place in the server's configuration wins over it.
//!
//! ```text
//!  a place ─▶ checked ─▶ written to and read back ─▶ the old copier stops ─▶ stored ─▶ a new copier runs
//! ```

mod control;
mod keeper;
pub mod record;
mod trial;

pub use control::CopyControl;
pub use keeper::{Keeper, SettingsFile};

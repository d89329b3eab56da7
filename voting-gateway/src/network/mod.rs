//! Monitoring of the authorities, their clocks and Redis.

mod chains;
pub(crate) mod clock;
mod monitor;
pub(crate) mod standstill;
pub(crate) mod status;

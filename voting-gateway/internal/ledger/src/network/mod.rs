//! Monitoring of the authorities, their clocks and Redis.

mod chains;
pub mod clock;
mod monitor;
mod service;
mod standstill;
pub mod status;
mod watch;

pub use service::Monitor;
pub use watch::watch;

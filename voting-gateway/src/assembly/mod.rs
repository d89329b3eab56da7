//! Puts a whole server together, runs it and stops it.
//!
//! ```text
//!  ServerBuilder ─ start ─▶ Authorities ─▶ Backend ─▶ GatewayState ─▶ Server ─ shutdown ─▶ requests, tasks, copy, authorities
//!   ▲ code, or a file        in this process, or followed               listener, duties under a lease, backups
//! ```

#[cfg(test)]
mod announcement_tests;
mod authorities;
mod builder;
mod clock;
mod duties;
mod error;
mod in_process;
mod local;
#[cfg(test)]
mod phase_tests;
#[cfg(test)]
mod retention_tests;
mod running;
mod settings;
mod start;

pub use builder::ServerBuilder;
pub use error::{Notice, StartError, StopError};
pub use local::{LocalOffice, LocalOfficeError, WebSettings};
pub use running::Server;
pub use start::local_url;

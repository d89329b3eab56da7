//! HTTPS without a proxy: two more ports for the listener, and a task that keeps their certificate current.
//!
//! ```text
//!  authority ◀─▶ acme ─▶ certificate.pem ─┬─▶ keeper ─▶ port 443, and the status for the log, the mails and the doctor
//!      │          │           own files ──┘
//!      └─▶ port 80, which answers its challenge and redirects everything else
//! ```

mod acme;
mod attempt;
mod certificate;
mod failure;
mod keeper;
mod ports;
mod status;
mod transport;

pub(crate) use keeper::Https;
pub use status::CertificateStatus;

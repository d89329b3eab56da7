//! The TCP server below the router: it accepts and limits connections, and finds the client behind a proxy.

pub(crate) mod door;
pub(crate) mod listener;
pub(crate) mod proxies;
pub(crate) mod slots;
mod stream;

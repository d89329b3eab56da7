//! Finds what needs an organiser. It keeps nothing: an item lasts for as long as its cause.

mod mailings;
mod phases;
mod service;

pub use service::Desk;

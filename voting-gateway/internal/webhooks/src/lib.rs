//! Tells other programs about the steps of elections, by the [Standard Webhooks](https://www.standardwebhooks.com) specification.
//!
//! ```text
//!  officers' acts ─▶ events ─▶ an endpoint's deliveries, in the store ─▶ attempt ─▶ post ─▶ the receiver
//!                  └──────────────────── courier ────────────────────┘
//! ```
//!
//! No handler reports an event. Each endpoint remembers the last act that it was given, and that mark moves in the same write that
//! queues the deliveries. So no crash and no second gateway can lose an event, or queue it twice.
//!
//! This crate is internal: any release may change it. Programs use `voting-gateway`, which re-exports what is stable.

// Items are public for the gateway's other crates, so the rules for a public API do not apply.
#![allow(missing_docs, rustdoc::private_intra_doc_links)]

mod address;
mod attempt;
mod courier;
mod destination;
mod endpoint;
mod events;
mod post;
mod service;
mod storage;
mod view;

pub use service::Webhooks;

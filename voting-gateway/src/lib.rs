//! The server of an election network: its API, its web application and, by default, its authorities.
//!
//! ```
//! use voting_client::{Choice, Draft, Question, system::random_key};
//! use voting_gateway::Server;
//!
//! #[tokio::main]
//! async fn main() -> Result<(), Box<dyn std::error::Error>> {
//!     let server = Server::builder().start().await?;
//!
//!     // Real elections have several trustees, each with a key on their own machine.
//!     let key = random_key()?;
//!     let draft = Draft::new("Board").question(Question::choose_one("Chair", ["Ada", "Bob"])).trustee("Tess", key.public());
//!     let election = server.office().create(draft).await?;
//!     tokio::spawn(server.client().trustee(election.id(), key).attend());
//!
//!     election.enrol(["ann@example.org", "ben@example.org", "cem@example.org"]).await?;
//!     election.open().await?;
//!     for (invitation, name) in election.invitations().await?.iter().zip(["Ada", "Bob", "Ada"]) {
//!         let vote = server.voter(invitation).await?.cast([Choice::one(name)]).await?;
//!         println!("{} has voted, and holds the receipt {}", invitation.label, vote.code());
//!     }
//!
//!     election.close().await?;
//!     for option in &election.result().await?.contests[0].options {
//!         println!("{}: {}", option.name, option.votes);
//!     }
//!     Ok(server.shutdown().await?)
//! }
//! ```
//!
//! [`ServerBuilder`] gives the server a data folder, an address, a mailer, or your own store, queue, transport and clock.
//! [`Server::endpoint`] mounts it in another poem application.
//!
//! A gateway validates requests, puts entries on the queue, and waits until the authorities have made them final. It
//! decides nothing: it reads the ledger's state from its [`Replica`], and its receipts can be verified without it.
//!
//! ```text
//!  request ─▶ server ─▶ middleware ─▶ api ─▶ queue ─▶ authorities ─▶ replica ─▶ receipt
//! ```
//!
//! To put one together by hand, create a [`GatewayState`] from a [`Backend`] and a [`Config`], and pass it to [`Server::run`].
//!
//! # Layers
//!
//! | layer, from the top | modules |
//! |---|---|
//! | start and shutdown | `assembly` |
//! | transport | `server`, `https`, `router`, `middleware` |
//! | handlers and background tasks | `api`, `live`, `pages`, `minutes`, `scheduler`, `backup`, `demo` |
//! | composition | `state`, `config` |
//! | services | `access`, `auth`, `mail`, `attendance`, `meetings`, `elections`, `roll`, `proposals`, `boards`, `network`, `accounts`, `ledger`, `audit` |
//! | tables and helpers | `limits`, `problem`, `store`, `secrets`, `buckets`, `weights`, `table`, `durable`, `meter` |

// The public `Problem` is large, and cannot be boxed without breaking programs.
#![allow(clippy::result_large_err)]
// A build with all features finds the code that is really dead.
#![cfg_attr(
    not(all(
        feature = "https",
        feature = "minutes",
        feature = "openid",
        feature = "passkeys",
        feature = "photos",
        feature = "smtp"
    )),
    allow(dead_code)
)]

mod access;
pub mod accounts;
pub mod api;
mod assembly;
mod attendance;
pub mod audit;
mod auth;
pub mod backup;
mod boards;
mod buckets;
pub mod config;
pub mod credentials;
pub mod demo;
mod deprecated;
mod durable;
mod elections;
mod erasure;
mod files;
#[cfg(feature = "https")]
pub mod https;
mod idempotency;
mod jobs;
mod keyring;
mod ledger;
mod limits;
mod live;
mod log_text;
pub mod mail;
mod meetings;
mod members;
mod meter;
mod middleware;
#[cfg(feature = "minutes")]
mod minutes;
mod network;
mod organisation;
mod pages;
mod paper;
mod problem;
mod proposals;
mod roll;
mod router;
pub mod scheduler;
mod secrets;
mod server;
mod state;
mod store;
mod table;
#[cfg(feature = "testing")]
pub mod testing;
mod troubles;
mod weights;

use voting_api::codes;

pub use accounts::welcome::welcome_link;
pub use accounts::{Account, AccountError, Accounts, PasswordRule, Role};
pub use assembly::{LocalOffice, LocalOfficeError, Notice, Server, ServerBuilder, StartError, StopError, WebSettings, local_url};
pub use auth::policy::{SignIn, SignInError};
pub use auth::{office, proofs};
pub use codes::CODES;
pub use config::Config;
pub use limits::Limits;
pub use live::hello_frame;
pub use log_text::without_addresses;
pub use problem::released::Problem;
pub use problem::{LineError, ProblemBody};
pub use router::build;
pub use server::listener::serve;
pub use server::proxies::{ParseProxyError, Proxies};
pub use state::{Backend, Check, GatewayState};

pub use voting_cluster::Replica;
pub use voting_gateway_settings as settings;

#[allow(deprecated)]
pub use crate::deprecated::NoNetwork;

#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;

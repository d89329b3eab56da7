//! The server of an election network: its API, its web application and, by default, its authorities.
//!
//! ```
//! use voting_client::{Choice, Draft, Outcome, Question, system::random_key};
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
//!         let who = &invitation.label;
//!         match server.voter(invitation).await?.vote([Choice::one(name)]).await? {
//!             Outcome::Recorded(vote) | Outcome::Replaced(vote) => println!("{who} has voted: receipt {}", vote.code()),
//!             Outcome::AlreadyVoted(_) => println!("{who} had already voted"),
//!         }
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
//! | layer, from the top | where |
//! |---|---|
//! | start and shutdown | `assembly` |
//! | transport | `server`, `https`, `router`, `middleware` |
//! | handlers and background tasks | `api`, `live`, `pages`, `scheduler`, `demo` |
//! | composition | `state`, `config` |
//! | who may do what, and only once | `access`, `idempotency` |
//! | the other services | the internal crates `voting-gateway-…`, which know no routes |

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
pub mod audit;
pub mod backup;
pub mod config;
mod content_coding;
pub mod demo;
mod deprecated;
#[cfg(feature = "https")]
pub mod https;
mod idempotency;
mod live;
pub mod mail;
mod meter;
mod middleware;
mod pages;
mod practice;
mod released_problem;
mod router;
pub mod scheduler;
mod server;
mod sign_in;
mod sites;
mod state;
#[cfg(feature = "testing")]
pub mod testing;

pub use accounts::{Account, AccountError, Accounts, PasswordRule, Role};
pub use assembly::{LocalOffice, LocalOfficeError, Notice, Server, ServerBuilder, StartError, StopError, WebSettings, local_url};
pub use config::Config;
pub use live::hello_frame;
pub use released_problem::Problem;
pub use router::build;
pub use server::listener::serve;
pub use server::proxies::{ParseProxyError, Proxies};
pub use sign_in::SignIn;
pub use state::{Backend, Check, GatewayState};
pub use voting_api::codes::CODES;
pub use voting_gateway_accounts::accounts::welcome::welcome_link;
pub use voting_gateway_accounts::auth::policy::SignInError;
pub use voting_gateway_accounts::auth::{office, proofs};
pub use voting_gateway_base::limits::Limits;
pub use voting_gateway_base::log_text::without_addresses;
pub use voting_gateway_base::problem::{LineError, ProblemBody};
#[doc(hidden)] // for the command line
pub use voting_gateway_elections::agenda::ballot_fate;
pub use voting_gateway_elections::agenda::successor_id;
#[doc(hidden)] // for the command line
pub use voting_gateway_elections::partner::{Remedy, Stop, Stopped, guards_others};

pub use voting_cluster::Replica;
#[doc(inline)]
pub use voting_gateway_credentials as credentials;
#[doc(hidden)]
pub use voting_gateway_elections::rulebook::tie_without_election;
pub use voting_gateway_settings as settings;

#[allow(deprecated)]
pub use crate::deprecated::NoNetwork;

#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;

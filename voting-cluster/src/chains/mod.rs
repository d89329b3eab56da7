//! Runs the [chains](voting_core::chains) that a network has added beside its main chain.
//!
//! Each chain has its own nodes, ledgers, queue and transport. They share only [`MainChain`], from which an added chain learns its
//! first authorities and every later change.

mod main_chain;
mod runner;

pub use main_chain::MainChain;
pub(crate) use runner::{ChainRunner, ChainStarter};

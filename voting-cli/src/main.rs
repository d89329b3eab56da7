//! The command `voting`: run elections, vote, and verify them offline.
//!
//! ```text
//!   args ──▶ commands/<name> ──▶ client (HTTP)          ──▶ output (stdout: results, stderr: the rest)
//!                           └──▶ state (private files)  └──▶ exit (documented codes)
//! ```
//!
//! No command imports another, except that `meetings` takes some verbs from `elections`. Shared code is in the modules beside
//! [`commands`]. Commands reach a server through [`voting_client`], and [`advice`] turns its errors into exit codes and next
//! steps. Verification works offline, with files and the genesis that was pinned at first contact.

mod address;
mod advice;
mod agenda;
mod args;
mod ballots;
mod bundle;
mod client;
mod commands;
mod consent;
mod context;
mod copy;
mod decision;
mod decisions;
mod disclosure;
mod documents;
mod draft_files;
mod earlier_labels;
mod election;
mod erasure;
mod exit;
mod files;
mod heartbeats;
mod help;
mod journey;
mod keys;
mod link_advice;
mod lists;
mod local;
mod local_time;
mod log;
mod majority;
mod meeting;
mod member;
mod mistakes;
mod naming;
mod new_question;
mod office;
mod open_tie;
mod output;
mod own_rules;
mod partner;
mod pinned;
mod practice;
mod problem;
mod proceedings;
mod program_token;
mod proxy;
mod question;
mod requests;
mod restores;
mod result;
mod rules;
mod saved_rules;
mod selection;
mod server;
mod service;
mod session;
mod sign_in;
mod signals;
mod standing;
mod state;
mod units;
mod version;
mod vote_numbers;
mod voting_links;

use std::process::ExitCode;

use crate::args::Cli;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::output::Output;

/// Entries, blocks and map nodes are constantly allocated on one thread and freed on another. With the system allocator, that
/// takes a quarter of a gateway's time.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    let Cli { global, command } = Cli::read();
    let out = Output::new(global.output, global.quiet, global.verbose);
    log::start(command.default_log_filter());
    match run(global, command, out) {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            out.error(&error);
            ExitCode::from(&error)
        }
    }
}

fn run(global: args::Global, command: args::Command, out: Output) -> Result<()> {
    let runtime = tokio::runtime::Builder::new_multi_thread().enable_all().build().map_err(|error| {
        CliError::failure(format!("the runtime cannot start: {error}"), "check the limits on threads (ulimit -u)")
    })?;
    runtime.block_on(command.run(&Context { is_url_given: global.url.is_some(), url: address::choose(global.url), out }))
}

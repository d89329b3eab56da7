//! All integration tests in one binary, because separate binaries take longer to link than to run.
#![allow(clippy::unwrap_used, clippy::print_stdout, reason = "a test may panic, and tells what it saw")]

mod account;
mod api;
mod assets;
mod audit;
mod auth;
mod backups;
mod bad_input;
mod board;
mod cancelled;
mod clicks;
mod factors;
mod fuzz;
mod invited;
mod late;
mod links;
mod live;
mod mail;
mod majorities;
mod names;
mod openapi;
mod organisers;
mod people;
mod programs;
mod proxies;
mod released;
mod roles;
mod roll;
mod sealed;
mod standards;
mod standstill;
mod support;
mod threats;
mod together;
mod viable;
mod withdrawals;

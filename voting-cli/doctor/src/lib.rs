#![doc = include_str!("../README.md")]

mod backups;
mod certificate;
mod clocks;
mod configured;
mod copy;
mod doctor;
mod finding;
mod frontend;
mod ledgers;
mod network;
mod outdated;
mod redis;
mod report;
mod server;
mod versions;
mod wallet;

pub use doctor::{Diagnosis, Doctor};
pub use finding::{Fault, Finding};
pub use frontend::{Cause, Frontend};
pub use report::Log;

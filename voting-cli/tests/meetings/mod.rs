//! Meetings and proxies with the real program.

mod attendance_list;
mod commands;
mod holders;
mod own_rules;
mod proceedings;
mod recount;
mod shared_verbs;
mod staff;
mod warnings;

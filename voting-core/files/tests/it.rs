//! All integration tests of this crate in one binary. Separate binaries would take longer to link than to run.
#![allow(clippy::unwrap_used, reason = "a test may panic")]

mod accounting;
mod added_keys;
mod any_wording;
mod ballot_records;
mod ballot_tables;
mod ballot_texts;
mod count_reports;
mod debian_tallies;
mod dependencies;
mod doubtful_winners;
mod exports_under_rules;
mod irregular_marks;
mod label_use;
mod meanings;
mod one_call;
mod own_rules;
mod rule_examples;
mod rules_files;
mod shares;
mod sheets;
mod side_columns;
mod single_ballots;
mod support;
mod syntax;

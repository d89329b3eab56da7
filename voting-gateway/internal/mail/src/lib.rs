//! Words a mail, hands it to a mail server, and reads what comes back. It does not know who should get one, or when.
//!
//! This crate is internal: any release may change it. Programs use `voting-gateway`, which re-exports what is stable.

// Items are public for the gateway's other crates, so the rules for a public API do not apply.
#![allow(missing_docs, rustdoc::private_intra_doc_links)]
// A build with all features finds the code that is really dead.
#![cfg_attr(not(feature = "smtp"), allow(dead_code))]

#[cfg(feature = "smtp")]
pub mod account;
pub mod bounce;
pub mod calendar;
pub mod cause;
pub mod colour;
#[cfg(feature = "smtp")]
mod deprecated;
pub mod doubts;
mod logo;
#[cfg(feature = "smtp")]
pub mod oauth;
mod postman;
pub mod rule_words;
#[cfg(feature = "smtp")]
mod smtp;
pub mod template;

pub use calendar::CalendarEntry;
pub use logo::{InlineLogo, Logo};
pub use postman::{Enclosures, Letter, PostError, Postman, Retry};
#[cfg(feature = "smtp")]
pub use smtp::SmtpPostman;

/// Replaces line breaks and control characters, so that the text cannot escape from a header or a paragraph.
pub fn one_line(text: &str) -> String {
    let breaks = |letter: char| letter.is_control() || matches!(letter, '\u{2028}' | '\u{2029}');
    text.split(breaks).filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ")
}

/// Like [`one_line`], but keeps the lines apart. None ends in a space, so none is taken for the start of a signature.
fn tidy_lines(text: &str) -> String {
    text.lines().map(|line| one_line(line).trim_end().to_owned()).collect::<Vec<_>>().join("\n").trim_matches('\n').to_owned()
}

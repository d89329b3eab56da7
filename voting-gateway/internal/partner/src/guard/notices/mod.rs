//! Tells another organisation's members what is recorded in their name, and takes their objections.
//!
//! ```text
//!  home's contacts ─▶ offered list ─▶ scrutiny ─▶ approved list ─┐
//!  verified entries ─▶ deeds ────────────────────────────────────┴▶ teller ─▶ ONE write: the mail · its mark
//!                                      scrutineer ◀─ objections ◀─ the link in that mail
//! ```
//!
//! What is due follows from the deeds, the approved list and the marks alone. So a restart neither loses nor repeats a mail.
//! This server's own clock decides how long a meeting's summaries wait for its end, and how long members can object.

mod deeds;
mod desk;
mod due;
mod interim;
mod letters;
mod list;
mod members;
mod objections;
mod period;
mod post;
mod scrutineer;
mod scrutiny;
mod teller;

pub(crate) use deeds::Deeds;
pub(crate) use teller::Notices;

/// When an election needs another look, unless something happens before.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Next {
    Now,
    Soon,
    Later,
    Idle,
}

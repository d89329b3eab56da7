//! What is wrong with the server itself and needs an administrator, such as a failing copy or a full disk.
//!
//! ```text
//!  copy · disk · clock · certificate ─▶ Troubles ─┬─▶ the administrator's page
//!                                                 └─▶ Timetable ─▶ mails ─▶ Diary
//! ```
//!
//! `scheduler::alarm` drives this. Nothing here depends on a disk with room, or on the right date.

mod certificate;
mod diary;
mod disk;
mod service;
pub mod shared;
mod timetable;

pub use certificate::is_renewal_overdue;
pub use diary::Diary;
pub use disk::Space;
pub use service::{Report, Trouble, Troubles};
pub use timetable::{Moment, News, Timetable};

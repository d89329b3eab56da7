//! What is wrong with the server itself and needs an administrator, such as a failing copy or a full disk.
//!
//! ```text
//!  copy · disk · clock · certificate ─▶ Troubles ─┬─▶ the administrator's page
//!                                                 └─▶ Timetable ─▶ mails ─▶ Diary
//! ```
//!
//! `scheduler::alarm` drives this. Nothing here depends on a disk with room, or on the right date.

mod diary;
mod disk;
mod service;
mod timetable;

pub(crate) use diary::Diary;
pub(crate) use disk::Space;
pub(crate) use service::{Trouble, Troubles};
pub(crate) use timetable::{Moment, News, Timetable};

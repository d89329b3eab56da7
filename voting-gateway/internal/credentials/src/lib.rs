//! The credential authority: makes voters' keys away from any gateway, and mails each voter their own.
//!
//! ```text
//!  read_voters ─▶ CredentialFolder::create ─▶ public.json ─▶ the organiser registers the keys, and publishes the election
//!                 CredentialFolder::open ─▶ Mailing::prepare ─▶ Mailing::fetch_notice ─▶ Mailing::check_roll ─▶ Mailing::send
//! ```
//!
//! No gateway learns a secret key or an address.
//!
//! If the gateway issues the links, [`links_csv`] lists them for an organiser who hands them out, and [`roll_csv`] lists the voters.

mod error;
mod folder;
mod links;
mod list;
mod mailing;
mod roll;
mod sent;

pub use error::{CredentialError, ListError};
pub use folder::{CredentialFolder, PUBLIC_FILE, PublicList, VOTERS_FILE};
pub use links::{links_csv, roll_csv};
pub use list::{ignored_in_list, notes_on_voters, numbered_voters, read_voters};
pub use mailing::{Mailing, MailingEvent, Message, Outcome, Unreached};
pub use roll::RollCheck;

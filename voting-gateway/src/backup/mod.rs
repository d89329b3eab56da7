//! Backups, and the continuous [copy] of a server.
//!
//! In a network of several machines the ledgers replicate each other, so a backup has only what the store holds: accounts, rolls,
//! teams, keys and mail delivery records. A server in one process has all its ledgers on one disk. Its backups also have the ledger,
//! once, and the audit log.
//!
//! ```text
//!  create:         store ──▶ temporary file ──▶ fsync ──▶ FILE
//!  restore:        FILE ──▶ verify all of it ──▶ write missing values ──▶ recompute the rolls' totals
//!  Moment::write:  store, chains and audit log at one moment ──▶ FILE
//!  Rebuild:        FILE ──▶ ledgers, audit log, store ──▶ record the restore
//!  moving:         a stopped server's folder and settings ──▶ FILE ──▶ another machine
//!  schedule:       write a FILE at each interval, then delete the oldest
//! ```
//!
//! | key of the class `account` | in a backup |
//! |---|---|
//! | `accounts:H` `user:…` | yes, with second factors and identities at providers |
//! | `files:H` `file:…`, `part:…` | yes: photos, statements and PDFs |
//! | `identity:H` | no: derived from the accounts |
//! | `audiences` `election:E` | yes: the groups and people that make up an election's audiences |
//! | `member-list` `part:…`, `summary` | yes: the member list |
//! | `minutes` `meeting:E` | yes: the secretary's text in a meeting's minutes |
//! | `proxies:E` `appointments`, `declined:…` | yes: a meeting's representatives and chair, and the proxies that were declined |
//! | `roll:E:H` `voter:…` | yes, including drafts |
//! | `roll:E:H` `letters` | yes: the letters that were sent |
//! | `roll:E:H` `count` | no: recomputed from the voters |
//! | `roll:E` | of a whole server: a pending change of the roll, and requests that need a second person |
//! | `rolls` `election:E` | no: derived from the rolls |
//! | `rulebook` `saved` | yes: the saved counting rules |
//! | `secrets` `election:E` | yes: the encrypted secret of an election's pseudonyms and access codes |
//! | `teams` `election:E` | yes |
//! | `trustee` `key:…`, `order:E` | yes: the server's encrypted keys as a trustee, and the orders to count |
//! | `mail:E` `mailing:…`, `voter:…`, `settings`, `mail` `told:E` | yes, so that nobody gets a mail twice |
//! | `mail` `server:…` | yes: the mail account, with its secrets encrypted, and its state |
//! | `trustee-mail` `election:E` | yes: trustees' addresses, and the mails that they have had |
//! | `webhooks` `endpoint:…`, `delivery:…` | yes, with their URLs and secrets encrypted |
//! | `partner` | yes: the pairings with this server's partner, and which elections each guards |
//! | `guard` | of a whole server: the servers that this one guards, and their elections, with the keys encrypted |
//! | other keys of `mail:E`, `mail` and `trustee-mail` | no: queued mails may have been sent since |
//! | `session:…`, `access:…`, `tokens:…`, `ticket:…`, `approval:…`, `provider:…` | no: people sign in again, and a stolen backup opens no session |
//!
//! The backup of a store is not a snapshot: it may miss concurrent writes, although each value is complete. The checksum detects
//! accidents, not tampering, and backups are not encrypted, so protect them like keys.

pub mod copy;
pub mod schedule;

#[allow(deprecated)]
pub use crate::deprecated::{About, Restored};
#[cfg(unix)]
pub use voting_gateway_backup::socket;
pub(crate) use voting_gateway_backup::*;
pub use voting_gateway_backup::{
    AUDIT_FILE, AUDIT_NAME, BackupError, ChainEnd, FORMAT, Location, Metadata, Moment, NetworkStore, OpenError, Options, Rebuild,
    Rebuilt, RestoreSummary, SERVER_VERSION, ServerSummary, Source, Summary, VERSION, create, moving, restore, verify,
    verify_server,
};

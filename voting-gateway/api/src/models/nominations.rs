//! Nominations: members propose candidates and motions before there is a ballot.
//!
//! ```text
//!  proposed ─▶ accepted ─▶ supported ─▶ admitted, or refused with a reason
//! ```
//!
//! The routes are below `/elections/{id}/nominations`, where `id` is that of a draft or of a meeting.
//!
//! | route | for | request | response |
//! |---|---|---|---|
//! | `GET` | everybody below | | [`NominationList`], or `no_nominations` (404) |
//! | `PUT` | the office | [`NominationCall`] | [`NominationList`] |
//! | `DELETE` | the office | | 204: calls them off |
//! | `POST /mail` | the office | | [`NominationList`] |
//! | `GET /letters?after=` | the office | | [`NominationLetters`] |
//! | `POST /close` | the office | [`CloseNominations`] | [`NominationList`] |
//! | `GET /record` | the office | | [`NominationRecord`] |
//! | `GET /members?search=` | members, the office | | [`FoundMembers`] |
//! | `POST` | members, the office | [`NewNomination`] | 201, [`Nomination`] |
//! | `PUT /{number}` | the nominee, a motion's proposer, the office | [`NominationWords`] | [`Nomination`] |
//! | `PUT /{number}/consent` | the nominee, the office | [`NomineeConsent`] | [`Nomination`] |
//! | `PUT /{number}/support` | members, the office | [`NominationSupport`] | [`Nomination`] |
//! | `POST /{number}/withdraw` | the proposer, the office | | [`Nomination`] |
//! | `PUT /{number}/photo` | the nominee, the office | the picture, as `application/octet-stream` | [`Nomination`] |
//! | `DELETE /{number}/photo` | the nominee, the office | | [`Nomination`] |
//! | `GET /{number}/photo` | whoever sees the nomination | | a JPEG; it needs the bearer token |
//! | `POST /{number}/decision` | the office | [`NominationDecision`] | [`Nomination`] |
//! | `POST /{number}/link` | the office | | [`NomineeLink`] |
//!
//! `GET /nominations` lists the [`OpenCalls`] of whoever is signed in.
//!
//! *The office* is those who run the election. A *member* is on its roll, and is signed in or has entered their access code at
//! `POST /auth/link`. For a draft, that code gives access to these routes only.
//!
//! Mails link to `/vote/{id}/nominations#CODE`, with the code that the member will vote with. A nominee who is no member gets
//! `/vote/{id}/nominations#nominee.…`, and all that follows the `#` is their bearer token.
//!
//! A question that has no candidates yet is set up with [`nominated`](crate::full::NewContest::nominated).

mod call;
mod kept_places;
mod list;
mod record;
mod requests;

pub use call::*;
pub use kept_places::*;
pub use list::*;
pub use record::*;
pub use requests::*;

/// How the bearer token of a nominee who is no member begins.
pub const NOMINEE_PREFIX: &str = "nominee.";

//! The requests and responses of the API, one file per topic.
//!
//! Each model is declared only here, and serves three purposes:
//!
//! | part | used by |
//! |---|---|
//! | `Object` and `oai`, with the feature `openapi` | the gateway, to parse requests and write responses |
//! | doc comments | `openapi.json`, from which the web client's types are generated |
//! | serde derives and `#[serde]` | clients, to send requests, and to read, print and store responses |
//!
//! The serde side must work with gateways of other versions. Responses ignore unknown fields, and a field that an older gateway
//! omits needs `#[serde(default)]` or an `Option`. `skip_serializing` marks the fields that `--output json` does not print.
//!
//! Released models cannot gain fields. Those whose JSON has grown are views, which [`full`] declares with their complete models.
//!
//! Ids, keys and times are strings here. Their conversions to the types of `voting_core` return [`InvalidField`] on bad input.

mod account;
mod agenda;
mod announcement;
mod audiences;
mod auth;
mod ballots;
mod charters;
mod clock;
#[cfg(feature = "cluster")]
mod cluster;
mod contests;
mod copied_meeting;
mod copy;
mod credentials;
mod dates;
mod declare;
mod differences;
mod disclosure;
mod documents;
mod elections;
mod erasure;
mod events;
mod fate;
mod fields;
mod files;
mod first_run;
pub mod full;
mod group_disclosure;
mod holders;
mod ignored;
mod jobs;
mod languages;
mod link_checks;
mod lists;
mod mail;
mod mail_server;
mod mail_setup;
mod meetings;
mod member_card;
mod member_record;
mod members;
mod minutes_text;
mod mistakes;
mod network;
mod nominations;
mod notes;
mod notice;
mod organisation;
mod outcome;
mod own_quorum;
mod own_rules;
mod paper;
mod parsed;
mod partner;
mod people;
mod polls;
mod practice;
mod problem;
mod proceedings;
mod providers;
mod proxy_warnings;
mod questions;
mod repairs;
mod restores;
mod result_account;
mod results;
mod risks;
mod roll;
mod rules;
mod run_off;
mod sealing;
mod secrecy;
mod service;
mod short_links;
mod sign_in;
mod sole_candidate;
mod status;
mod striking;
mod ties;
mod today;
mod troubles;
mod trustee_mail;
mod units;
mod unopened;
mod visibility;
mod voter_standing;
mod voters;
mod webauthn;
mod webhooks;
mod withdrawals;

pub use account::*;
pub use agenda::*;
pub use announcement::*;
pub use audiences::*;
pub use auth::*;
pub use ballots::*;
pub use charters::*;
pub use clock::{DateConfirmation, DateState, DateStatus};
pub use contests::*;
pub use copied_meeting::*;
pub use copy::{CopyState, CopyStatus};
pub use credentials::*;
pub use dates::{NO_END, NO_START};
pub use differences::*;
pub use disclosure::*;
pub use documents::*;
pub use elections::*;
pub use erasure::*;
pub use events::*;
pub use fate::BallotFate;
pub use fields::{InvalidField, merge_notes, merged};
pub use files::*;
pub use first_run::*;
pub use full::released::*;
pub use group_disclosure::*;
pub use holders::*;
pub use ignored::*;
pub use jobs::*;
pub use languages::*;
pub use link_checks::*;
pub use lists::*;
pub use mail::*;
pub use mail_server::*;
pub use mail_setup::*;
pub use meetings::*;
pub use member_card::*;
pub use member_record::*;
pub use members::*;
pub use minutes_text::*;
pub use mistakes::*;
pub use network::*;
pub use nominations::*;
pub use notes::*;
pub use notice::*;
pub use organisation::*;
pub use outcome::*;
pub use own_quorum::*;
pub use own_rules::*;
pub use paper::*;
pub use parsed::*;
pub use partner::*;
pub use people::*;
pub use polls::*;
pub use practice::*;
pub use problem::*;
pub use proceedings::*;
pub use providers::*;
pub use proxy_warnings::*;
pub use questions::*;
pub use repairs::*;
pub use restores::*;
pub use result_account::*;
pub use results::*;
pub use risks::*;
pub use roll::*;
pub use rules::*;
pub use run_off::*;
pub use sealing::*;
pub use secrecy::*;
pub use service::*;
pub use short_links::*;
pub use sign_in::*;
pub use sole_candidate::*;
pub use status::*;
pub use striking::*;
pub use ties::*;
pub use today::*;
pub use troubles::*;
pub use trustee_mail::*;
pub use units::*;
pub use unopened::*;
pub use visibility::*;
pub use voter_standing::*;
pub use voters::*;
pub use webauthn::*;
pub use webhooks::*;
pub use withdrawals::*;

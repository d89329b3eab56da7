//! Meetings and their votes: docs/SPEC.md, section 23.
//!
//! On the ledger, a meeting and each of its votes is an election. So this module only takes them through their phases, and tells
//! the hall about it. Rolls, trustees, ballots and counts are those of any election.
//!
//! All else that a meeting does is a *proceeding* (section 28). This module writes them, and [`voting_gateway_elections::agenda`] reads them.

mod amendments;
mod audiences;
mod by_head;
mod copy;
mod decisions;
mod declaration;
mod disclosure;
mod early;
mod feed;
mod guards;
mod gzip;
mod hands;
mod held;
mod latest;
mod names;
mod notice;
mod offers;
mod offices;
mod order;
mod own_quorum;
mod posts;
mod repeats;
mod service;
mod session;
mod shared_json;
mod since;
mod topics;
mod view;
mod votes;
mod warnings;
mod withheld;

pub use audiences::{declared_beside, why_fixed, with_audiences};
pub use copy::OfficeSettings;
pub use disclosure::Planned;
pub use feed::{Interest, QuestionForm};
pub use gzip::{Deflated, Gzip};
#[cfg(feature = "minutes")]
pub(crate) use held::announced_at;
pub use names::NamedVote;
pub use notice::needs_proceedings;
pub use service::Meetings;
pub use shared_json::SharedJson;
#[cfg(feature = "minutes")]
pub(crate) use view::vote_model;
pub use votes::check_on_agenda;
pub use warnings::warning as secrecy_warning;
pub use withheld::{Withheld, check_bundle_is_public};

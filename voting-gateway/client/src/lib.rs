//! A client for the gateway of an election network. It verifies what it is told.
//!
//! ```no_run
//! use voting_client::{Choice, Client, Digest, FolderWallet, Outcome};
//!
//! # async fn vote(genesis: Digest, link: &str) -> Result<(), voting_client::Error> {
//! let client = Client::new("https://vote.example.org")?.pin(genesis).with_wallet(FolderWallet::new("wallet"));
//! let voter = client.with_link(link).await?;
//! match voter.vote([Choice::one("Ada")]).await? {
//!     Outcome::Recorded(vote) | Outcome::Replaced(vote) => println!("ballot {} is recorded", vote.code()),
//!     Outcome::AlreadyVoted(_) => println!("not cast: an earlier ballot counts"),
//! }
//! # Ok(())
//! # }
//! ```
//!
//! [`Voter::vote`] has the voter's key certified, seals the ballot if the election is sealed, stores it, sends it until its
//! outcome is known, and verifies the receipt against the network's genesis. Without [`Client::pin`], the client trusts the
//! genesis that it sees first, and keeps it in its [`Wallet`].
//!
//! | to | start with |
//! |---|---|
//! | vote | [`Client::with_link`], [`Client::voter`], or [`Client::with_key`] |
//! | create and run elections | [`Client::office`] |
//! | keep an election in a file | `draft_file::DraftFile`, with the feature `draft-files` |
//! | run a meeting | [`Office::convene`] |
//! | attend a meeting, or hold proxies | [`Voter::check_in`], [`Voter::next_question`], [`Voter::question`], [`Voter::ballots`] |
//! | make an election's key, and decrypt its sums | [`Client::trustee`] |
//! | have another server guard elections | [`Client::partners`], [`Draft::partner`], and at that server [`Client::guarded`] |
//! | test a seal, and check it on a second device | [`voter::Marked::open_seal`], [`Client::check_seal`] |
//! | check the receipts in a wallet | [`receipts::HeldBallots`] |
//! | manage accounts | [`Client::people`], or [`Client::account`] for your own |
//! | recount an election | [`Client::audit`] |
//! | copy or cosign a public board | [`board::BoardCopy`], [`Witness`] |
//! | follow turnout, phases or results | `Client::watch`, with the feature `live` |
//! | be told when an election closes or has a result | [`Office::webhooks`], and [`webhook`] to receive them |
//! | sign in | [`Client::sign_in`], or [`Client::with_token`] for a program |
//! | call any other route | [`Client::get`], [`Client::post`], [`Client::request`], with the models in [`api`] |
//!
//! Two traits are yours to replace: a [`Transport`] carries requests, and a [`Wallet`] keeps what must outlast them. The client
//! needs a Tokio runtime with timers.
//!
//! A program needs no other crate of this project. The types that it names most are here, and all others in [`api`] and [`protocol`].

mod account;
pub mod audit;
pub mod board;
mod calendar;
mod client;
#[cfg(feature = "draft-files")]
pub mod draft_file;
mod election;
pub mod error;
pub mod files;
pub mod link;
#[cfg(feature = "live")]
pub mod live;
pub mod meeting;
pub mod minutes;
mod missing;
pub mod naming;
mod network;
pub mod nominations;
mod notice;
pub mod office;
mod organisation;
pub mod partner;
mod people;
mod problem;
pub mod receipts;
mod result;
mod rules;
pub mod sign_in;
mod stored_files;
pub mod system;
pub mod transport;
pub mod trust;
pub mod trustee;
mod viewing;
mod views;
pub mod voter;
pub mod wallet;
pub mod webhook;
mod witness;

pub use voting_api as api;
pub use voting_api::{MailLanguage, MemberGroup, PlainVerdict, ResultAccount, RollSource, VoteTime};
pub use voting_core as protocol;
pub use voting_core::count::RequiredMajority;
pub use voting_core::election::{Attachment, Languages, Majority, Precedence, ProxyRules, Quorum, ResultVisibility, RevoteRule};
pub use voting_core::{
    BallotHash, ContestReport, CountMethodId, Digest, ElectionId, ElectionReport, Genesis, Phase, PublicKey, Receipt, Selection,
    SigningKey, Timestamp,
};

pub use audit::VerifiedElection;
pub use client::{Auth, Client, Download, Request, Response, json_body};
pub use election::{ShownElection, ShownResult};
pub use error::{Error, Result};
pub use link::Link;
pub use missing::MissingBallot;
pub use nominations::Nominations;
pub use notice::Notice;
pub use office::{Audience, Draft, Ending, MeetingDraft, Office, Question, VoteDraft};
pub use people::People;
pub use problem::Problem;
pub use transport::{BodyStream, Transport, TransportError};
pub use trustee::Trustee;
pub use viewing::ViewingLink;
pub use voter::{Choice, Outcome, Vote, Voter};
pub use wallet::{FolderWallet, MemoryWallet, Wallet};
pub use witness::Witness;

#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;

#[cfg(test)]
mod tests {
    use super::*;

    /// The compiler checks this. Nothing is run.
    #[test]
    fn handles_and_futures_can_move_between_threads() {
        fn shared(_: impl Send + Sync + Clone + 'static) {}
        fn sent(_: impl Send) {}
        let _ = |client: Client, voter: Voter, trustee: Trustee, witness: Witness, id| {
            sent((client.with_link(""), client.post::<()>("/", &1), client.audit(id), client.sign_in("", "")));
            sent((voter.cast([Choice::Blank]), trustee.step(), trustee.make_key(), witness.cosign(&client, &[])));
            sent((voter.vote([Choice::Blank]), async { client.office().convene(MeetingDraft::new("")).await }));
            sent(async { client.office().election(id).wait_for_result().await });
            sent((voter.check_in(), voter.next_question(), voter.question(), voter.cast_for_all([Choice::Blank])));
            sent(async { (voter.confirmation().await, client.guarded(id).notice("").await) });
            sent(board::BoardCopy::new("").update(&client, id));
            sent(async { client.sign_in_by_approval().await?.wait().await });
            shared((client, voter, trustee, witness));
        };
    }
}

//! Voting: signing a ballot, sending it until its outcome is known, and keeping the receipt.
//!
//! ```text
//!  Voter ── booth ──▶ Booth ── plan ──┬── Recorded ────────────────────────────────────────────▶ Vote
//!                                     ├── Resend ───────────────────────────▶ Signed ── send ──▶ Vote
//!                                     └── Sign ── mark ──▶ Marked ── sign ──▶ Signed ── send ──▶ Vote
//!                                                           └─ open_seal ──▶ SealTest ──▶ Client::check_seal
//! ```
//!
//! The order of the steps makes a lost connection harmless. The key is stored before it is certified, and the signed bytes are
//! stored before they are sent. A ballot with neither receipt nor refusal is *in doubt*. While one exists, no other is signed, and
//! the same bytes are resent until the outcome is known.
//!
//! [`Voter::vote`] takes all the steps. Take them yourself to ask the voter in between, or to test the seal.

mod attendance;
mod booth;
mod called;
mod cast;
mod choice;
mod fate;
mod key;
mod marked;
mod meeting;
mod outcome;
mod proxies;
mod questions;
mod restores;
mod seal_check;
mod seal_test;
mod sealing;
mod standing;

use std::sync::Arc;
use std::time::Duration;

use http::Method;
use voting_api::full::CalledVote;
use voting_api::proofs::proof;
use voting_api::{AccessCodeModel, Session};
use voting_core::ballot::SignedBallot;
use voting_core::crypto::SigningKey;
use voting_core::receipt::{Receipt, VerifiedReceipt};
use voting_core::{BallotHash, ElectionId};

pub use self::booth::{Booth, NewBallot, Plan, Signed};
pub use self::called::OpenQuestion;
pub use self::cast::{Caster, RecordedBallot};
pub use self::choice::{Choice, option_named};
pub use self::marked::Marked;
pub use self::meeting::OpenBallot;
pub use self::outcome::{EarlierBallot, Outcome};
pub use self::seal_check::CheckedSeal;
pub use self::seal_test::SealTest;
pub use self::sealing::BallotSealer;
pub(crate) use self::sealing::check_certified;
use crate::client::Client;
use crate::election::ShownElection;
use crate::error::Result;
use crate::link::{Link, Secret};
use crate::partner::Confirmation;
use crate::wallet::VoterWallet;

/// Long enough for a gateway to restart.
const DEFAULT_TIMEOUT: Duration = Duration::from_secs(120);

/// One voter in one election or meeting.
#[derive(Debug, Clone)]
pub struct Voter {
    client: Client,
    election: ElectionId,
    /// The meeting, if the election is known to be one of its votes.
    meeting: Option<ElectionId>,
    /// The vote as it came with the news of its call. Nothing in it is verified yet.
    called: Option<Arc<CalledVote>>,
    /// Names the voter's folders in the wallet.
    account: String,
    /// The number of the proxy under which ballots are cast, or 0 for the voter's own.
    proxy: u32,
    wallet: VoterWallet,
    /// The voter's key, if it was registered beforehand.
    credential: Option<SigningKey>,
    timeout: Duration,
}

/// A recorded ballot, with its verified receipt. The wallet has both.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct Vote {
    /// The ballot. An open one shows the voter's choices.
    pub ballot: SignedBallot,
    /// The proof that it is recorded, which anyone can verify.
    pub receipt: Receipt,
    /// The facts that the receipt proves.
    pub recorded: VerifiedReceipt,
    /// Whether this call sent the ballot. If not, the wallet had its receipt already.
    pub is_new: bool,
    /// Whether an earlier sealed ballot stands instead of the choices given now. Nobody can read it, so it may hold other ones.
    pub is_earlier_seal: bool,
}

impl Client {
    /// Returns the voter whom a voting link identifies. This needs no account, and leaves the wallet's session alone.
    ///
    /// The link's access code goes to this client's gateway, whatever address the link has. A key in a link is never sent.
    pub async fn with_link(&self, link: impl AsRef<str>) -> Result<Voter> {
        let Link { election, secret, .. } = link.as_ref().parse()?;
        self.genesis().await?;
        let (code, credential) = match secret {
            Secret::Code(code) => (code, None),
            Secret::Key(key) => (proof(election, &key), Some(*key)),
        };
        let Session { access_token, user, .. } = self.enter(code, Some(election)).await?;
        let account = credential.as_ref().map_or(user.id, account_of_key);
        Ok(Voter::new(self.clone().with_token(access_token), election, &account, credential))
    }

    /// Returns the voter who holds a key that was registered beforehand. This needs no account.
    pub async fn with_key(&self, election: ElectionId, key: SigningKey) -> Voter {
        // A ballot needs only its signature. The proof lets the gateway say whether this voter, and no other, has voted.
        let proof = proof(election, &key);
        let client = if self.enter(proof.clone(), None).await.is_ok() { self.clone().with_token(proof) } else { self.clone() };
        Voter::new(client, election, &account_of_key(&key), Some(key))
    }

    /// Returns the signed-in user as a voter.
    pub fn voter(&self, election: ElectionId) -> Result<Voter> {
        Ok(Voter::new(self.clone(), election, &self.require_session()?.user.id, None))
    }

    async fn enter(&self, code: String, election: Option<ElectionId>) -> Result<Session> {
        let body = AccessCodeModel { code, election_id: election.map(|id| id.to_string()) };
        self.anonymous(Method::POST, "/auth/link").json(&body).fetch().await
    }
}

impl Voter {
    fn new(client: Client, election: ElectionId, account: &str, credential: Option<SigningKey>) -> Self {
        let (wallet, account) = (client.wallet().voter(election, account), account.to_owned());
        Self { client, election, meeting: None, called: None, account, proxy: 0, wallet, credential, timeout: DEFAULT_TIMEOUT }
    }

    /// The id of the election, meeting or vote.
    #[must_use]
    pub const fn election_id(&self) -> ElectionId {
        self.election
    }

    /// Sets how long to wait for a ballot's outcome. The default is two minutes.
    #[must_use]
    pub fn with_timeout(self, timeout: Duration) -> Self {
        Self { timeout, ..self }
    }

    /// A client that authenticates as this voter.
    #[must_use]
    pub const fn client(&self) -> &Client {
        &self.client
    }

    /// The voter's ballots and receipts.
    #[must_use]
    pub const fn wallet(&self) -> &VoterWallet {
        &self.wallet
    }

    /// Fetches the election as this voter sees it. Show its `weights_may_reveal` to the voter before they cast.
    pub async fn election(&self) -> Result<ShownElection> {
        self.client.election(self.election).await
    }

    /// Like [`Self::vote`], which new programs should use: **`Ok` does not mean that these choices were cast.** In a sealed
    /// election, it may hold the receipt of an earlier ballot, and only [`Vote::is_earlier_seal`] says so.
    ///
    /// After an error, or if the future was dropped, it is safe to call this again. It then sends the same signed bytes, which
    /// count at most once.
    pub async fn cast(&self, choices: impl IntoIterator<Item = Choice>) -> Result<Vote> {
        let choices: Vec<_> = choices.into_iter().collect();
        let booth = self.booth().await?;
        let selections = booth.selections(&choices)?;
        booth.plan(Some(selections)).await?.carry_out().await
    }

    /// Learns the outcome of the voter's last ballot, and sends it again if it is in doubt. Signs nothing.
    pub async fn settle(&self) -> Result<Vote> {
        self.booth().await?.plan(None).await?.carry_out().await
    }

    /// Asks once whether the election's partner has confirmed the voter's newest recorded ballot. Voting never waits for that.
    pub async fn confirmation(&self) -> Result<Confirmation> {
        match self.wallet.ballots()?.into_iter().rfind(|stored| stored.receipt.is_some()) {
            Some(stored) => Confirmation::of(&self.wallet, &stored, Some(&self.client)).await,
            None => Ok(Confirmation::NotExpected),
        }
    }
}

impl Vote {
    /// The ballot's hash, by which the public board lists it.
    #[must_use]
    pub fn hash(&self) -> BallotHash {
        self.ballot.hash()
    }

    /// The short form of the hash, for people.
    #[must_use]
    pub fn code(&self) -> String {
        self.hash().code()
    }
}

fn account_of_key(key: &SigningKey) -> String {
    format!("credential-{}", key.public().fingerprint())
}

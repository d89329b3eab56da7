//! A voter's records for one election: the key, every signed ballot, and its outcome.
//!
//! ```text
//!   elections/<election>/<account>/
//!       key            secret key, certified until the voter switches devices
//!       1.ballot       canonical bytes, written before they are sent
//!       1.receipt      proof that they are recorded     ┐ at most one
//!       1.refused      why the server refused them      ┘ of these
//!       1.lost         the restore that lost them, beside their receipt
//!       1.confirmed    the partner's confirmation of them, beside their receipt
//!       election.json  the election at the time of voting
//!       meeting.json   the meeting's id, if the election is one of its votes
//! ```
//!
//! The key for all votes of a meeting is in the meeting's folder. Ballots that are cast by proxy are in a folder of their own,
//! `<account>.proxy-<number>`.

use std::path::PathBuf;

use data_encoding::HEXLOWER;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use voting_api::{ParsedElection, RestoreModel};
use voting_core::ballot::SignedBallot;
use voting_core::crypto::SigningKey;
use voting_core::receipt::Receipt;
use voting_core::{Canonical as _, ElectionId, Timestamp};
use zeroize::Zeroizing;

use super::Lock;
use super::section::Section;
use crate::error::Result;
use crate::missing::MissingBallot;
use crate::system::random_seed;

const KEY: &str = "key";
const ELECTION: &str = "election.json";
/// Stands between the account and the number in the name of a proxy's folder.
pub(super) const PROXY: &str = ".proxy-";
const MEETING: &str = "meeting.json";

/// One account's part of a wallet, for one election.
#[derive(Debug, Clone)]
pub struct VoterWallet(Section);

/// A signed ballot and its outcome.
#[derive(Debug, Clone)]
#[non_exhaustive]
pub struct StoredBallot {
    /// The ballot, as it was or will be sent.
    pub ballot: SignedBallot,
    /// The proof that it is recorded.
    pub receipt: Option<Receipt>,
    /// The gateway's refusal.
    pub refused: Option<Refusal>,
    /// The restore in which it was lost after it was recorded, as far as this wallet knows.
    pub lost: Option<RestoreModel>,
}

/// Why the gateway refused a ballot.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refusal {
    /// The gateway's error code.
    pub code: String,
    /// Its explanation.
    pub detail: String,
    /// When the refusal arrived.
    pub at: Timestamp,
}

impl StoredBallot {
    /// Whether the ballot may have been sent, with an unknown outcome.
    #[must_use]
    pub const fn in_doubt(&self) -> bool {
        self.receipt.is_none() && self.refused.is_none()
    }

    /// The time on its receipt.
    #[must_use]
    pub fn recorded_at(&self) -> Option<Timestamp> {
        Some(self.receipt.as_ref()?.headers.first()?.timestamp)
    }

    /// The loss that was noted when the gateway was last asked for this ballot.
    #[must_use]
    pub fn noted_loss(&self) -> Option<MissingBallot> {
        let restore = self.lost.clone()?;
        let lacks_election = restore.phase.is_none();
        Some(MissingBallot { ballot: self.ballot.hash(), recorded_at: self.recorded_at()?, restore: Some(restore), lacks_election })
    }
}

impl VoterWallet {
    pub(super) const fn new(section: Section) -> Self {
        Self(section)
    }

    /// Where these records are. For a folder wallet, this is their directory.
    #[must_use]
    pub fn place(&self) -> PathBuf {
        self.0.place()
    }

    /// Every ballot signed, oldest first.
    pub fn ballots(&self) -> Result<Vec<StoredBallot>> {
        let sequence = |name: String| name.strip_suffix(".ballot")?.parse::<u32>().ok();
        let mut sequences: Vec<_> = self.0.list()?.into_iter().filter_map(sequence).collect();
        sequences.sort_unstable();
        sequences.into_iter().filter_map(|sequence| self.load_ballot(sequence).transpose()).collect()
    }

    /// The election as the gateway presented it when the last ballot was signed.
    pub fn election(&self) -> Result<Option<ParsedElection>> {
        self.0.read_json(ELECTION)
    }

    /// The meeting, if the election is one of its votes.
    pub fn meeting(&self) -> Result<Option<ElectionId>> {
        self.0.read_json(MEETING)
    }

    /// The number of the proxy under which these ballots were cast, or 0 if they are the voter's own.
    #[must_use]
    pub fn proxy(&self) -> u32 {
        let place = self.place();
        place.file_name().and_then(|name| name.to_str()?.rsplit_once(PROXY)?.1.parse().ok()).unwrap_or(0)
    }

    /// Notes whether a recorded ballot is missing because of a restore. The receipt stays.
    pub fn note_loss(&self, ballot: &SignedBallot, missing: Option<&MissingBallot>) -> Result<()> {
        match missing.and_then(|missing| missing.restore.as_ref()) {
            Some(restore) => self.0.write_json(&name(ballot, "lost"), restore),
            None => self.0.remove(&name(ballot, "lost")),
        }
    }

    /// Locks these records against other programs while a ballot is signed and sent.
    pub(crate) async fn lock(&self) -> Result<Lock> {
        self.0.lock("lock").await
    }

    /// Returns the voter's key, and creates it on first use. It is never sent.
    pub(crate) fn key(&self) -> Result<SigningKey> {
        let create = || Ok([Zeroizing::new(HEXLOWER.encode(random_seed()?.as_slice())).as_bytes(), b"\n"].concat());
        let text = Zeroizing::new(self.0.read_or_create(KEY, create)?);
        let decoded = HEXLOWER.decode(text.trim_ascii()).ok().map(Zeroizing::new);
        let key = decoded.and_then(|seed| seed.as_slice().try_into().ok()).map(SigningKey::from_seed);
        key.ok_or_else(|| self.0.damaged(KEY, "a key is 64 lower-case hexadecimal digits"))
    }

    /// Deletes the voter's key and creates a new one.
    pub(crate) fn replace_key(&self) -> Result<SigningKey> {
        self.0.remove(KEY)?;
        self.key()
    }

    /// Stores a ballot. Call this before sending it.
    pub(crate) fn add(&self, ballot: &SignedBallot) -> Result<()> {
        let name = name(ballot, "ballot");
        if self.0.write_new(&name, &ballot.to_canonical())? {
            return Ok(());
        }
        Err(self.0.damaged(&name, "a ballot with this sequence number exists already"))
    }

    pub(crate) fn record(&self, ballot: &SignedBallot, receipt: &Receipt) -> Result<()> {
        self.0.write(&name(ballot, "receipt"), &receipt.to_canonical())?;
        self.0.remove(&name(ballot, "refused"))
    }

    pub(crate) fn refuse(&self, ballot: &SignedBallot, refusal: &Refusal) -> Result<()> {
        self.0.write_json(&name(ballot, "refused"), refusal)
    }

    pub(crate) fn confirmation<T: DeserializeOwned>(&self, ballot: &SignedBallot) -> Result<Option<T>> {
        self.0.read_json(&name(ballot, "confirmed"))
    }

    pub(crate) fn store_confirmation(&self, ballot: &SignedBallot, confirmation: &impl Serialize) -> Result<()> {
        self.0.write_json(&name(ballot, "confirmed"), confirmation)
    }

    /// Stores an invalid receipt as evidence, and returns where it is.
    pub(crate) fn store_evidence(&self, ballot: &SignedBallot, bytes: &[u8]) -> Result<PathBuf> {
        let name = name(ballot, "bad-receipt");
        self.0.write(&name, bytes).map(|()| self.0.locate(&name))
    }

    pub(crate) fn store_election(&self, election: &ParsedElection) -> Result<()> {
        self.0.write_json(ELECTION, election)
    }

    pub(crate) fn store_meeting(&self, meeting: ElectionId) -> Result<()> {
        self.0.write_json(MEETING, &meeting)
    }

    fn load_ballot(&self, sequence: u32) -> Result<Option<StoredBallot>> {
        let name = |kind: &str| format!("{sequence}.{kind}");
        let Some(ballot) = self.0.read_canonical(&name("ballot"))? else { return Ok(None) };
        let (refused, lost) = (self.0.read_json(&name("refused"))?, self.0.read_json(&name("lost"))?);
        Ok(Some(StoredBallot { ballot, receipt: self.0.read_canonical(&name("receipt"))?, refused, lost }))
    }
}

fn name(ballot: &SignedBallot, kind: &str) -> String {
    format!("{}.{kind}", ballot.ballot.sequence)
}

#[cfg(test)]
mod tests {
    use voting_core::testing::chain::key;
    use voting_core::testing::{TestChain, ballot, definition};

    use super::*;
    use crate::wallet::{MemoryWallet, ServerWallet};

    fn server() -> ServerWallet {
        ServerWallet::new(MemoryWallet::default(), &"http://a:1".parse().unwrap())
    }

    #[test]
    fn a_ballot_is_in_doubt_until_its_fate_is_known() {
        let (server, election) = (server(), definition(1, &["Ada", "Bob"]));
        let wallet = server.voter(election.id, "u-1");
        assert!(wallet.ballots().unwrap().is_empty());
        let first = ballot(TestChain::new(4).chain(), &election, &key(0), &[1]);
        wallet.add(&first).unwrap();
        assert!(wallet.ballots().unwrap()[0].in_doubt());
        assert!(wallet.add(&first).is_err(), "never overwritten");

        let refusal = Refusal { code: "wrong_phase".into(), detail: "closed".into(), at: Timestamp::default() };
        wallet.refuse(&first, &refusal).unwrap();
        let stored = &wallet.ballots().unwrap()[0];
        assert_eq!((stored.in_doubt(), stored.refused.as_ref(), &stored.ballot), (false, Some(&refusal), &first));
        assert_eq!(server.voters().unwrap().len(), 1);
    }

    #[test]
    fn a_key_is_made_once_and_then_stays() {
        let server = server();
        let key = |account| server.voter(ElectionId([1; 16]), account).key().unwrap().public();
        assert_eq!(key("a"), key("a"));
        assert_ne!(key("a"), key("b"));
    }

    #[test]
    fn a_damaged_key_is_never_replaced() {
        let wallet = server().voter(ElectionId([1; 16]), "a");
        wallet.0.write(KEY, b"zz").unwrap();
        assert!(wallet.key().unwrap_err().to_string().contains("is damaged"));
        assert_eq!(wallet.0.read(KEY).unwrap().unwrap(), b"zz");
    }
}

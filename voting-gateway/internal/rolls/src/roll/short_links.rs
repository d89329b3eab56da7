//! Short links: a voter's way in for a few minutes, which leaves their access code alone.
//!
//! ```text
//!  application ─ asks ─▶ short.SEALED.ELECTION ─ opened, any number of times ─▶ visit.SEALED.ELECTION
//!                        after the `#`, for ten minutes                         a bearer token, for twelve hours
//! ```
//!
//! Neither is stored. `SEALED` is a [`Grant`], encrypted and authenticated with the election's secret. So every gateway can check
//! it with one read of the roll, and it means nothing once the election is erased.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{SHORT_LINK_PREFIX, ShortLink};
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::{decrypt, encrypt};
use voting_gateway_base::store::{from_json, to_json};
use voting_gateway_ledger::keyring::ElectionSecret;

use super::service::Rolls;
use super::{CodeOwner, Voter};

/// Enough for a redirect on a bad connection, or for pasting the link into a terminal.
const LINK_TTL: Duration = Duration::from_mins(10);
/// Enough for a whole meeting. It cannot be prolonged.
const SESSION_TTL: Duration = Duration::from_hours(12);

/// The two forms of a grant. One cannot pass for the other, because they are encrypted with different keys.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Stage {
    Link,
    Session,
}

impl Stage {
    const fn prefix(self) -> &'static str {
        match self {
            Self::Link => SHORT_LINK_PREFIX,
            Self::Session => "visit.",
        }
    }

    fn purpose(self, election: ElectionId) -> String {
        format!("{}{election}", self.prefix())
    }
}

/// The secret of a short link, or the token of its session. It is not checked yet.
#[derive(Clone, Copy)]
pub struct ShortCode<'a> {
    stage: Stage,
    sealed: &'a str,
    election: ElectionId,
}

impl<'a> ShortCode<'a> {
    /// Returns `None` for any other text.
    pub fn parse(text: &'a str) -> Option<Self> {
        let with_rest = |stage: Stage| Some((stage, text.strip_prefix(stage.prefix())?));
        let (stage, rest) = with_rest(Stage::Link).or_else(|| with_rest(Stage::Session))?;
        let (sealed, election) = rest.split_once('.')?;
        Some(Self { stage, sealed, election: election.parse().ok()? })
    }

    /// The election that it was made for.
    pub const fn election(self) -> ElectionId {
        self.election
    }

    /// Whether it may serve as a bearer token.
    pub fn is_session(self) -> bool {
        self.stage == Stage::Session
    }

    fn open(self, secret: &ElectionSecret) -> Option<Grant> {
        from_json(&decrypt(secret.bytes(), &self.stage.purpose(self.election), self.sealed)?).ok()
    }
}

/// What a short link or its session allows.
#[derive(Serialize, Deserialize)]
struct Grant {
    label: String,
    /// How often the voter's lasting link had been replaced. Replacing it again revokes this too.
    link: u32,
    /// The seed of that link, if it has one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    seed: Option<u64>,
    until: Timestamp,
    return_to: Option<String>,
}

impl Grant {
    fn new(voter: &Voter, until: Timestamp, return_to: Option<String>) -> Self {
        let (link, seed) = voter.link_id();
        Self { label: voter.label.clone(), link, seed, until, return_to }
    }

    /// The id comes last, because readers of links drop the `-` or `_` with which the encrypted part may end.
    fn seal(&self, stage: Stage, secret: &ElectionSecret) -> Result<String, Problem> {
        let election = secret.election();
        let sealed = encrypt(secret.bytes(), &stage.purpose(election), &to_json(self)?).map_err(Problem::internal)?;
        Ok(format!("{}{sealed}.{election}", stage.prefix()))
    }
}

/// The session of a voter who came by a short link.
pub struct Visit {
    pub election: ElectionId,
    pub voter: Voter,
    pub ends_at: Timestamp,
    return_to: Option<String>,
}

impl Rolls {
    /// Returns the voter with this label and a short link for them. In a draft, it leads to the nominations.
    ///
    /// A frozen roll is no obstacle: as with their lasting link, a voter can use the device whose key was certified in time.
    pub async fn short_link(
        &self,
        election: &ElectionState,
        label: &str,
        return_to: Option<String>,
    ) -> Result<(Voter, ShortLink), Problem> {
        let id = election.id();
        self.ledgers.check_not_erased(id)?;
        let voter = self.by_label(id, label).await?.ok_or_else(|| super::unknown_voter(label))?;
        if self.is_struck(election, &voter.label).await? {
            return Err(Code::VoterStruck.into());
        }
        if voter.key.is_some() {
            let detail =
                "this voter's key was made offline, so the server cannot make a link for them: they need the one with their key";
            return Err(Problem::new(Code::OwnKey, detail));
        }
        let until = self.clock.now().saturating_add(LINK_TTL);
        let grant = Grant::new(&voter, until, return_to);
        let code = grant.seal(Stage::Link, &self.secret(id).await?)?;
        let page = if election.was_announced() { "" } else { "/nominations" };
        let made = Fields::<ShortLink> {
            link: format!("{}/vote/{id}{page}#{code}", self.public_url.as_deref().unwrap_or_default()),
            expires_at: until.to_string(),
        };
        Ok((voter, made.build()))
    }

    /// Checks a short link or its session. Like an access code, it also admits to the elections that replace its own.
    pub async fn visit(&self, election: ElectionId, code: ShortCode<'_>) -> Result<Visit, Problem> {
        let later = self.replacements(code.election, election).ok_or(Code::UnknownAccessCode)?;
        let grant = match self.keyring.load(code.election).await? {
            Some(secret) => code.open(&secret).ok_or(Code::UnknownAccessCode)?,
            None if self.keyring.is_erased(code.election) => return Err(Code::UnknownAccessCode.into()),
            None => return Err(Code::ElectionSecretMissing.into()),
        };
        let (voter, now) = (self.voter(code.election, &grant.label).await?.ok_or(Code::UnknownAccessCode)?, self.clock.now());
        if now >= grant.until || voter.link_id() != (grant.link, grant.seed) {
            return Err(Code::ShortLinkExpired.into());
        }
        let ends_at = if code.is_session() { grant.until } else { now.saturating_add(SESSION_TTL) };
        match self.follow(voter, &later).await? {
            CodeOwner::Voter(voter) => {
                self.check_sign_in(election, &voter.label).await?;
                Ok(Visit { election, voter: *voter, ends_at, return_to: grant.return_to })
            }
            CodeOwner::Replaced => Err(Code::AccessCodeReplaced.into()),
            _ => Err(Code::UnknownAccessCode.into()),
        }
    }

    /// Returns a bearer token for the rest of a visit.
    pub async fn token_of(&self, Visit { election, voter, ends_at, return_to }: Visit) -> Result<String, Problem> {
        let secret = self.secret(election).await?;
        Grant::new(&voter, ends_at, return_to).seal(Stage::Session, &secret)
    }

    /// Returns the address that a short link leads back to, even if the link admits nobody any more.
    pub async fn return_address(&self, code: ShortCode<'_>) -> Result<Option<String>, StoreError> {
        Ok(self.keyring.load(code.election).await?.and_then(|secret| code.open(&secret)?.return_to))
    }

    /// Returns the elections after `earlier` up to `election`, each of which replaces the one before. `None` if they are unrelated.
    fn replacements(&self, earlier: ElectionId, election: ElectionId) -> Option<Vec<ElectionId>> {
        if earlier == election {
            return Some(Vec::new());
        }
        let mut later = vec![election];
        for predecessor in self.lineage().predecessors(election) {
            if predecessor.id() == earlier {
                return Some(later);
            }
            later.insert(0, predecessor.id());
        }
        None
    }
}

//! Invitation links with which trustees submit their own keys.
//!
//! A definition names trustees by key, but a draft exists before they have one. So an invited trustee gets a placeholder key,
//! derived from the gateways' secret; nothing else is stored. The key submitted through the link replaces the placeholder. An
//! election with a placeholder cannot be published, and the placeholders' private keys are never used.

use data_encoding::BASE64URL_NOPAD;
use voting_api::PartnerName;
use voting_api::codes::Code;
use voting_core::crypto::{PublicKey, SigningKey};
use voting_core::election::{Charter, ElectionDefinition, Phase, SERVER_TRUSTEE, Secrecy, Trustee, Trustees};
use voting_core::ids::{Digest, ElectionId};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::constant_time_eq;

use super::service::Elections;

/// Length of the secret code in a link.
const CODE_BYTES: usize = 16;
/// Attempts to store a key while others change the draft.
const MAX_ATTEMPTS: usize = 8;

/// The default of `min_ballots` where the server can decrypt alone. A result of few ballots waits for an organiser instead of being
/// lost.
pub const SERVER_MIN_BALLOTS: u64 = 1;

/// Derives the link codes and placeholder keys of one election from the trustees' names.
#[derive(Clone, Copy)]
pub struct Invitations<'a> {
    secret: &'a [u8; 32],
    election: ElectionId,
}

impl<'a> Invitations<'a> {
    pub const fn new(secret: &'a [u8; 32], election: ElectionId) -> Self {
        Self { secret, election }
    }

    /// Returns the path of the trustees' page.
    pub fn page(self) -> String {
        format!("/app/trustee/{}", self.election)
    }

    /// Returns that path with a trustee's code.
    pub fn path(self, name: &str) -> String {
        format!("{}#{}", self.page(), self.code(name))
    }

    fn derived(self, what: &'static str, name: &str) -> Digest {
        Digest::of_parts(what, &[self.secret, &self.election.0, name.as_bytes()])
    }

    /// Returns the code that follows the `#` in a trustee's link.
    pub fn code(self, name: &str) -> String {
        BASE64URL_NOPAD.encode(&self.derived("voting/trustee-link/v1", name).0[..CODE_BYTES])
    }

    /// Returns the placeholder for a trustee's key.
    pub fn placeholder(self, name: &str) -> PublicKey {
        SigningKey::from_seed(self.derived("voting/trustee-awaited/v1", name).0).public()
    }

    /// Returns the secrecy in which the server is the only trustee. It has a placeholder until the draft is defined.
    pub fn server_alone(self) -> Secrecy {
        let server = Trustee { name: SERVER_TRUSTEE.to_owned(), key: self.placeholder(SERVER_TRUSTEE) };
        Secrecy::Sealed(Trustees { threshold: 1, min_ballots: SERVER_MIN_BALLOTS, trustees: vec![server] })
    }

    /// Whether a trustee has sent no key yet. Nobody waits for a partner's: it comes with the announcement.
    pub fn is_awaited(self, trustee: &Trustee) -> bool {
        !is_partner(trustee) && trustee.key == self.placeholder(&trustee.name)
    }

    /// Returns the index of the trustee whose link has this code.
    fn index_of(self, trustees: &Trustees, code: &str) -> Option<usize> {
        let has_code = |trustee: &Trustee| constant_time_eq(self.code(&trustee.name).as_bytes(), code.as_bytes());
        trustees.trustees.iter().position(|trustee| is_person(trustee) && has_code(trustee))
    }
}

/// Whether a trustee is neither this server nor its partner. Only people have links, get mail and make visits.
pub fn is_person(trustee: &Trustee) -> bool {
    trustee.name != SERVER_TRUSTEE && !is_partner(trustee)
}

pub fn is_partner(trustee: &Trustee) -> bool {
    PartnerName::parse(&trustee.name).is_some()
}

/// An invited trustee and their election.
pub struct Invitee<'a> {
    pub definition: &'a ElectionDefinition,
    pub trustees: &'a Trustees,
    pub trustee: &'a Trustee,
    pub is_awaited: bool,
}

impl Elections {
    /// Returns the trustee invitations of an election.
    pub fn invitations(&self, election: ElectionId) -> Invitations<'_> {
        Invitations::new(&self.secret, election)
    }

    /// Returns a trustee's link. It begins with `/` if no public URL is configured.
    pub fn trustee_link(&self, election: ElectionId, name: &str) -> String {
        let here = self.public_url.as_deref().unwrap_or_default();
        format!("{here}{}", self.invitations(election).path(name))
    }

    /// Checks that every invited trustee has submitted a key.
    pub(super) fn check_trustees(&self, election: &ElectionState) -> Result<(), Problem> {
        let Some(trustees) = election.definition().secrecy.trustees() else { return Ok(()) };
        let invitations = self.invitations(election.id());
        let awaited: Vec<_> = trustees
            .trustees
            .iter()
            .filter(|trustee| invitations.is_awaited(trustee))
            .map(|trustee| trustee.name.as_str())
            .collect();
        if awaited.is_empty() {
            return Ok(());
        }
        Err(Problem::worded(Code::TrusteesAwaited, "refusal-trustees-awaited", &[("names", &awaited.join(", "))]))
    }

    /// Returns the trustee whose link has this code.
    pub fn invitee<'a>(&self, election: &'a ElectionState, code: &str) -> Result<Invitee<'a>, Problem> {
        let definition = election.definition();
        let invitations = self.invitations(election.id());
        let trustees = definition.secrecy.trustees().filter(|_| election.phase() != Phase::Cancelled);
        let found = trustees.and_then(|trustees| {
            let trustee = trustees.trustees.get(invitations.index_of(trustees, code)?)?;
            Some(Invitee { definition, trustees, trustee, is_awaited: invitations.is_awaited(trustee) })
        });
        found.ok_or_else(|| Code::UnknownTrusteeLink.into())
    }

    /// Replaces a trustee's placeholder with their key. Submitting the same key again succeeds.
    pub async fn set_trustee_key(&self, id: &str, code: &str, key: PublicKey) -> Result<(), Problem> {
        if self.custody.key(&key).await?.is_some() {
            return Err(Problem::worded(Code::InvalidDefinition, "refusal-key-of-server", &[]));
        }
        for attempt in 1.. {
            let election = self.ledgers.election(id, true)?;
            let Invitee { definition, trustees, trustee, is_awaited } = self.invitee(&election, code)?;
            if trustee.key == key {
                return Ok(());
            }
            if election.phase() != Phase::Draft {
                return Err(Problem::new(Code::WrongPhase, "the election has its trustees: no further keys are taken"));
            }
            if !is_awaited {
                return Err(Code::TrusteeKeySent.into());
            }
            let with_key = |other: &Trustee| if other == trustee { Trustee { key, ..other.clone() } } else { other.clone() };
            let trustees = Trustees { trustees: trustees.trustees.iter().map(with_key).collect(), ..*trustees };
            trustees.check()?;
            let complete = ElectionDefinition { secrecy: Secrecy::Sealed(trustees), ..definition.clone() };
            let is_same = |now: Option<&ElectionState>| match now {
                Some(now) if now.phase() == Phase::Draft && now.context() == election.context() => Ok(()),
                _ => Err(Problem::draft_changed(election.context())),
            };
            match self.define(Charter { definition: complete, terms: election.terms().clone() }, &is_same).await {
                Err(problem) if problem.is(Code::ChangedMeanwhile) && attempt < MAX_ATTEMPTS => {}
                done => return done,
            }
        }
        unreachable!("the last attempt returns")
    }
}

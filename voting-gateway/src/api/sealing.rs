//! Converts an election's secrecy and trustees from and to API models.

use voting_core::crypto::PublicKey;
use voting_core::election::{ElectionDefinition, Phase, SERVER_TRUSTEE, Secrecy, SecrecyLevel, Trustee, Trustees};
use voting_core::state::{ElectionState, SealedState};

use super::models::{NewSealing, NewTrustee, SealingModel, SecrecyRule, TrusteeModel};
use crate::codes::Code;
use crate::elections::trustees::{Invitations, SERVER_MIN_BALLOTS};
use crate::problem::Problem;

/// Chooses each trustee's key: the given one, or a placeholder.
pub(super) struct Keys<'a> {
    invitations: Invitations<'a>,
    /// The placeholders in the previous draft. A client may send one back, possibly under another name.
    placeholders: Vec<PublicKey>,
}

impl<'a> Keys<'a> {
    pub(super) fn new(invitations: Invitations<'a>, before: Option<&ElectionState>) -> Self {
        let trustees = before.and_then(|election| election.definition().secrecy.trustees());
        let awaited = trustees.iter().flat_map(|trustees| &trustees.trustees).filter(|trustee| invitations.is_awaited(trustee));
        Self { invitations, placeholders: awaited.map(|trustee| trustee.key).collect() }
    }

    fn of(&self, name: &str, key: Option<PublicKey>) -> PublicKey {
        key.filter(|key| !self.placeholders.contains(key)).unwrap_or_else(|| self.invitations.placeholder(name))
    }
}

/// Returns the secrecy that a request specifies, or `None` if it leaves it to the default.
pub(super) fn requested_secrecy(
    rule: Option<SecrecyRule>,
    sealing: Option<NewSealing>,
    office: Option<&Trustees>,
    keys: &Keys<'_>,
) -> Result<Option<Secrecy>, Problem> {
    let wrong = |reason: &str| Problem::invalid_field("sealing", reason);
    match (rule, sealing) {
        (None, None) => Ok(None),
        (Some(SecrecyRule::Open), None) => Ok(Some(Secrecy::Open)),
        (Some(SecrecyRule::Open), Some(_)) => Err(wrong("an open election has no trustees")),
        (Some(SecrecyRule::Secret), None) => Ok(Some(keys.invitations.server_alone())),
        (Some(SecrecyRule::Secret), Some(_)) => {
            Err(wrong("the server alone holds the key of a `secret` election; with trustees, say `sealed`"))
        }
        (Some(SecrecyRule::Sealed), None) => match office {
            Some(trustees) => Ok(Some(Secrecy::Sealed(trustees.clone()))),
            None => Err(wrong("a sealed election needs trustees")),
        },
        (Some(SecrecyRule::Sealed) | None, Some(NewSealing { threshold, min_ballots, trustees })) => {
            let trustee = |(at, new): (usize, NewTrustee)| {
                let key = new.key.as_deref().map(str::parse).transpose();
                let key = key.map_err(|error| Problem::invalid_field(format!("sealing.trustees[{at}].key"), error))?;
                let name = if names_server(&new.name) { SERVER_TRUSTEE.to_owned() } else { new.name };
                Ok(Trustee { key: keys.of(&name, key), name })
            };
            let trustees = trustees.into_iter().enumerate().map(trustee).collect::<Result<_, Problem>>()?;
            let usual = Trustees::of(trustees, threshold, min_ballots);
            let is_secret = Secrecy::Sealed(usual.clone()).level() == SecrecyLevel::Secret;
            let min_ballots = if is_secret { min_ballots.unwrap_or(SERVER_MIN_BALLOTS) } else { usual.min_ballots };
            Ok(Some(Secrecy::Sealed(Trustees { min_ballots, ..usual })))
        }
    }
}

/// Whether a reader would take this for the server's name.
fn names_server(name: &str) -> bool {
    name.split_whitespace().collect::<Vec<_>>().join(" ").eq_ignore_ascii_case(SERVER_TRUSTEE)
}

/// Returns the default secrecy, which is never open: ballot secrecy must not depend on someone remembering to ask for it.
pub(super) fn default_secrecy(
    definition: &ElectionDefinition,
    office: Option<&Trustees>,
    keys: &Keys<'_>,
) -> Result<Secrecy, Problem> {
    if let Err(error) = definition.sealed_contests() {
        let detail = format!("secrecy: ballots are secret unless an election says `open`, but these cannot be. {error}");
        return Err(Problem::new(Code::SecrecyUnsaid, detail));
    }
    Ok(office.cloned().map_or_else(|| keys.invitations.server_alone(), Secrecy::Sealed))
}

pub(super) const fn secrecy_word(secrecy: &Secrecy) -> &'static str {
    match secrecy {
        Secrecy::Open => "open",
        Secrecy::Sealed(_) => "sealed",
    }
}

/// Describes the trustees and the ceremony. `link` returns a trustee's invitation link if the caller may see it.
pub(super) fn sealing_model(
    trustees: &Trustees,
    election: &ElectionState,
    invitations: Invitations<'_>,
    link: impl Fn(&str) -> Option<String>,
) -> SealingModel {
    let sealed = election.sealed();
    let ceremony = sealed.map(SealedState::ceremony);
    let fixed = sealed.and_then(SealedState::seal).map(|seal| seal.election());
    let has_decrypted = |number| sealed.is_some_and(|sealed| sealed.parts().iter().any(|part| part.trustee == number));
    // Only drafts have placeholders. Skip the key derivation otherwise, because it would slow voters down.
    let is_draft = election.phase() == Phase::Draft;
    let trustee = |(number, trustee): (u16, &Trustee)| TrusteeModel {
        number,
        name: trustee.name.clone(),
        key: trustee.key.to_string(),
        fingerprint: trustee.key.fingerprint(),
        active: ceremony.is_none_or(|ceremony| ceremony.active().contains(&number)),
        decrypted: has_decrypted(number),
        awaited: (is_draft && invitations.is_awaited(trustee)).then_some(true),
        link: (trustee.name != SERVER_TRUSTEE).then(|| link(&trustee.name)).flatten(),
    };
    SealingModel {
        threshold: trustees.threshold,
        min_ballots: trustees.min_ballots,
        trustees: (1..).zip(&trustees.trustees).map(trustee).collect(),
        ceremony: ceremony.map(|ceremony| ceremony.phase().to_string()),
        waits_for: ceremony.map(|ceremony| ceremony.missing().into_iter().collect()).unwrap_or_default(),
        key: fixed.map(|seal| seal.key.to_string()),
        election_hash: fixed.map(|seal| seal.hash().to_string()),
        ceremony_hash: fixed.map(|seal| seal.ceremony.to_string()),
        roll_root: fixed.map(|seal| seal.roll_root.to_string()),
        authorities: fixed.map(|seal| seal.authorities.to_string()),
        challenged: sealed.map_or(0, SealedState::challenged),
        decrypted: election.tally().is_some(),
    }
}

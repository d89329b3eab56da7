//! Converts an election's secrecy and trustees from and to API models.

use voting_core::crypto::PublicKey;
use voting_core::election::{ElectionDefinition, Phase, Secrecy, Trustee, Trustees};
use voting_core::state::{ElectionState, SealedState};

use super::models::{NewSealing, NewTrustee, SealingModel, SecrecyRule, TrusteeModel};
use crate::codes::Code;
use crate::elections::trustees::Invitations;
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
    let wrong = |reason: String| Problem::new(Code::InvalidDefinition, reason);
    match (rule, sealing) {
        (None, None) => Ok(None),
        (Some(SecrecyRule::Open), None) => Ok(Some(Secrecy::Open)),
        (Some(SecrecyRule::Open), Some(_)) => Err(wrong("sealing: an open election has no trustees".to_owned())),
        (Some(SecrecyRule::Sealed), None) => match office {
            Some(trustees) => Ok(Some(Secrecy::Sealed(trustees.clone()))),
            None => Err(wrong("sealing: a sealed election needs trustees".to_owned())),
        },
        (Some(SecrecyRule::Sealed) | None, Some(NewSealing { threshold, min_ballots, trustees })) => {
            let trustee = |(at, new): (usize, NewTrustee)| {
                let key = new.key.as_deref().map(str::parse).transpose();
                let key = key.map_err(|error| wrong(format!("sealing.trustees[{at}].key: {error}")))?;
                Ok(Trustee { key: keys.of(&new.name, key), name: new.name })
            };
            let trustees = trustees.into_iter().enumerate().map(trustee).collect::<Result<_, Problem>>()?;
            Ok(Some(Secrecy::Sealed(Trustees::of(trustees, threshold, min_ballots))))
        }
    }
}

/// Returns the default secrecy, which is sealed: ballot secrecy must not depend on someone remembering to ask for it.
pub(super) fn default_secrecy(definition: &ElectionDefinition, office: Option<&Trustees>) -> Result<Secrecy, Problem> {
    let unsaid = |reason: String| Problem::new(Code::SecrecyUnsaid, format!("secrecy: {reason}"));
    if let Err(error) = definition.sealed_contests() {
        return Err(unsaid(format!("ballots are sealed unless an election says `open`. {error}")));
    }
    office.cloned().map(Secrecy::Sealed).ok_or_else(|| {
        let reason = "ballots are sealed unless an election says `open`, and this office has no trustees of its own: name those who \
                      shall decrypt in `sealing`, or say `open` if the office may read how each pseudonym voted";
        unsaid(reason.to_owned())
    })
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
        link: link(&trustee.name),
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
        decrypted: sealed.is_some_and(|sealed| sealed.decryption().is_some()),
    }
}

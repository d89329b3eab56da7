//! Converts an election's secrecy and trustees from and to API models.

use voting_api::PartnerName;
use voting_api::codes::Code;
use voting_core::crypto::PublicKey;
use voting_core::election::{DefinitionError, ElectionDefinition, Phase, SERVER_TRUSTEE, Secrecy, SecrecyLevel, Trustee, Trustees};
use voting_core::state::{ElectionState, SealedState};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::trustees::{Invitations, SERVER_MIN_BALLOTS, is_partner, is_person};

use super::models::{NewSealing, NewTrustee, SealingModel, SecrecyRule, TrusteeModel};
use crate::state::GatewayState;

/// Chooses each trustee's key: the given one, or a placeholder.
pub(super) struct Keys<'a> {
    invitations: Invitations<'a>,
    /// The placeholders in the previous draft, and its partner's key. A client may send one back, possibly under another name.
    placeholders: Vec<PublicKey>,
}

impl<'a> Keys<'a> {
    pub(super) fn new(invitations: Invitations<'a>, before: Option<&ElectionState>) -> Self {
        let trustees = before.and_then(|election| election.definition().secrecy.trustees());
        let awaited = trustees
            .iter()
            .flat_map(|trustees| &trustees.trustees)
            .filter(|trustee| invitations.is_awaited(trustee) || is_partner(trustee));
        Self { invitations, placeholders: awaited.map(|trustee| trustee.key).collect() }
    }

    fn of(&self, name: &str, key: Option<PublicKey>) -> PublicKey {
        key.filter(|key| !self.placeholders.contains(key)).unwrap_or_else(|| self.invitations.placeholder(name))
    }
}

/// Turns a request's `partner` into the trustees that it stands for. A client that does not know the field sends those itself.
pub(super) async fn name_partner(
    state: &GatewayState,
    partner: Option<bool>,
    rule: &mut Option<SecrecyRule>,
    sealing: &mut Option<NewSealing>,
) -> Result<(), Problem> {
    check_partner_fits(partner, *rule, sealing.as_ref())?;
    if partner != Some(true) {
        return Ok(());
    }
    if state.practice.is_some() {
        return Err(Problem::new(Code::NoPartner, "a practice has no partner: let this server hold the key"));
    }
    let names = [SERVER_TRUSTEE.to_owned(), state.elections.active_partner().await?.to_string()];
    let trustees = names.into_iter().map(|name| NewTrustee { name, key: None }).collect();
    let min_ballots = sealing.as_ref().and_then(|given| given.min_ballots);
    *sealing = Some(NewSealing { threshold: Some(2), min_ballots, trustees });
    *rule = Some(SecrecyRule::Sealed);
    Ok(())
}

fn check_partner_fits(partner: Option<bool>, rule: Option<SecrecyRule>, sealing: Option<&NewSealing>) -> Result<(), Problem> {
    let names = || sealing.into_iter().flat_map(|given| &given.trustees).map(|trustee| trustee.name.as_str());
    let names_partner = |name: &str| PartnerName::parse(name).is_some();
    let reason = match partner {
        Some(false) if names().any(names_partner) => "it is false, but the partner is among the trustees",
        Some(true) if rule == Some(SecrecyRule::Open) => "open ballots have no key that a partner could share",
        Some(true) if names().any(|name| !names_server(name) && !names_partner(name)) => {
            "the key is shared either with the partner or among trustees: choose one of the two"
        }
        Some(true) if sealing.and_then(|given| given.threshold).is_some_and(|threshold| threshold != 2) => {
            "this server and its partner are both needed to decrypt: omit the threshold"
        }
        _ => return Ok(()),
    };
    Err(Problem::invalid_field("partner", reason))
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
                let key = key.map_err(|error| {
                    Problem::invalid_field(format!("sealing.trustees[{at}].key"), error)
                        .translated("reason-trustee-key-typed", &[("name", &new.name)])
                })?;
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
        let problem = Problem::new(Code::SecrecyUnsaid, detail);
        return Err(match error {
            DefinitionError::Unsealable { contest, .. } => {
                problem.translated("reason-question-unsealable", &[("number", &(contest + 1).to_string())])
            }
            _ => problem.translated("reason-ballot-too-large", &[]),
        });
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
        link: is_person(trustee).then(|| link(&trustee.name)).flatten(),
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_partner_goes_with_the_server_and_nobody_else() {
        let fits = |partner, rule, threshold, names: &[&str]| {
            let trustees = names.iter().map(|name| NewTrustee { name: (*name).to_owned(), key: None }).collect();
            check_partner_fits(partner, rule, Some(&NewSealing { threshold, min_ballots: None, trustees })).is_ok()
        };
        let both = [SERVER_TRUSTEE, "Partner: Club (https://club.example)"];
        assert!(fits(None, None, Some(2), &both) && fits(Some(true), Some(SecrecyRule::Sealed), Some(2), &both));
        assert!(!fits(Some(false), None, None, &both));
        assert!(!fits(Some(true), None, Some(1), &both));
        assert!(!fits(Some(true), None, None, &[SERVER_TRUSTEE, "Ada"]));
        assert!(!fits(Some(true), Some(SecrecyRule::Open), None, &[]));
    }
}

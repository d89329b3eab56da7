//! Decides whether a provider vouches that an address belongs to the person who has signed in.
//!
//! An address leads into the account that has it, with all its roles. So a provider's `email_verified` is not always enough, and
//! each refusal tells the operator what to change.

use serde_json::Value;
use voting_gateway_settings::{ProviderKind, ProviderSettings};

const UNVERIFIED: &str = "the provider marks the address as unverified (email_verified is false). Authentik does that for \
    everyone by default: if people cannot change their addresses there, give it a scope mapping for `email` that returns \
    email_verified as True";
const UNMARKED: &str = "the provider sends no email_verified; if it verifies every address, set trust_addresses";
const NOT_GOOGLES: &str = "Google vouches only for addresses at Gmail and in Google Workspace (hd); any other may have changed \
    hands since Google verified it";
const UNVERIFIED_DOMAIN: &str = "Microsoft has not verified who owns the address's domain (xms_edov is false)";
const NO_EDOV: &str = "Microsoft does not say whether the address is verified; add the optional claims email and xms_edov to the \
    application's ID token";

/// The domains whose mailboxes are Google accounts.
const GMAIL: [&str; 2] = ["@gmail.com", "@googlemail.com"];

/// Whether these claims say anything about the verification of their address.
pub(super) fn is_marked(claims: &Value) -> bool {
    !claims["email_verified"].is_null() || !claims["xms_edov"].is_null()
}

/// Checks a normalised address. `source` holds the claims that state it: the ID token or userinfo.
pub(super) fn check(address: &str, source: &Value, id_token: &Value, settings: &ProviderSettings) -> Result<(), &'static str> {
    let (verified, domain_verified) = (flag(&source["email_verified"]), flag(&source["xms_edov"]));
    match (settings.effective_kind(), verified, domain_verified) {
        (_, _, Some(false)) => Err(UNVERIFIED_DOMAIN),
        (ProviderKind::Google, Some(true), _) if is_run_by_google(address, source) => Ok(()),
        (ProviderKind::Google, ..) => Err(NOT_GOOGLES),
        (_, Some(false), _) => Err(UNVERIFIED),
        (_, Some(true), _) | (_, _, Some(true)) => Ok(()),
        // The tenant's administrators set the addresses of its members, but not those of guests.
        (ProviderKind::Entra, None, None) if !settings.trust_addresses || is_guest(id_token) => Err(NO_EDOV),
        (_, None, None) if settings.trust_addresses => Ok(()),
        (_, None, None) => Err(UNMARKED),
    }
}

/// Reads a Boolean claim, which some providers send as text. Any other value is false.
fn flag(claim: &Value) -> Option<bool> {
    (!claim.is_null()).then(|| *claim == true || *claim == "true" || *claim == "1")
}

fn is_run_by_google(address: &str, claims: &Value) -> bool {
    GMAIL.iter().any(|domain| address.ends_with(domain)) || claims["hd"].as_str().is_some_and(|domain| !domain.is_empty())
}

/// Whether the person's account is outside the Entra tenant. `idp` then names another issuer, and `acct` is 1.
fn is_guest(id_token: &Value) -> bool {
    let names_tenant = |idp: &str| id_token["tid"].as_str().is_some_and(|tenant| idp.split('/').any(|part| part == tenant));
    id_token["acct"] == 1 || id_token["idp"].as_str().is_some_and(|idp| id_token["iss"] != idp && !names_tenant(idp))
}

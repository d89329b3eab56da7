//! Reads address, member number, groups and name from a provider's claims.

use std::collections::BTreeSet;

use serde_json::Value;
use voting_api::codes::Code;
use voting_core::time::Timestamp;
use voting_gateway_base::text::one_line;
use voting_gateway_settings::ProviderSettings;

use super::error::ProviderError;
use super::vouching;
use crate::accounts::{Identity, Role, checked_name, is_placeholder, normalize_email};

/// Longest subject or member number.
const MAX_IDENTIFIER_BYTES: usize = 255;

/// The verified claims about one person. The ID token takes precedence.
pub(super) struct Claims<'a> {
    pub(super) settings: &'a ProviderSettings,
    pub(super) id_token: Value,
    /// Null unless it was fetched.
    pub(super) userinfo: Value,
}

impl Claims<'_> {
    /// Whether no claim that the settings need is missing.
    pub(super) fn is_complete(&self) -> bool {
        let ProviderSettings { member_claim, trust_addresses, .. } = self.settings;
        let needed = [Some("email"), member_claim.as_deref(), self.needed_groups_claim()];
        needed.into_iter().flatten().all(|path| self.get(path).is_some())
            && (*trust_addresses || vouching::is_marked(&self.id_token))
    }

    pub(super) fn identity(&self, now: Timestamp) -> Result<Identity, ProviderError> {
        let subject = text(&self.id_token["sub"]).filter(|subject| (1..=MAX_IDENTIFIER_BYTES).contains(&subject.len()));
        let subject = subject.ok_or_else(|| ProviderError::invalid("the subject is empty or too long"))?;
        let (address, member_number) = match (self.address(), self.member_number()) {
            (Err(reason), None) => return Err(ProviderError::new(Code::ProviderIdentityMissing, reason)),
            (address, number) => (address.ok(), number),
        };
        let (issuer, roles, lacks_groups) = (self.settings.issuer.clone(), self.roles(), self.lacks_groups());
        Ok(Identity { issuer, subject, address, member_number, roles, lacks_groups, stated_at: now })
    }

    /// Returns a name for a new account.
    pub(super) fn name(&self) -> String {
        let claim = |name| self.get(name).and_then(text);
        let parts = [claim("given_name"), claim("family_name")].map(Option::unwrap_or_default).join(" ");
        let names = [claim("name"), Some(parts), claim("preferred_username"), self.address().ok(), self.member_number()];
        names.into_iter().flatten().find_map(|name| checked_name(&one_line(&name)).ok()).unwrap_or_else(|| "?".to_owned())
    }

    /// Returns the verified address, or the reason why there is none.
    fn address(&self) -> Result<String, &'static str> {
        // Both claims come from one source, so that the mark of one address never verifies another.
        let sources = [&self.id_token, &self.userinfo].into_iter();
        let stated = sources.filter_map(|source| Some((source["email"].as_str()?, source)));
        let (written, source) =
            stated.min_by_key(|(_, source)| !vouching::is_marked(source)).ok_or("the claim `email` is missing")?;
        // Normalising turns the Kelvin sign into `k`, which names another mailbox.
        let address = normalize_email(written).ok().filter(|address| !is_placeholder(address) && !written.contains('\u{212a}'));
        let address = address.ok_or("the address is invalid")?;
        vouching::check(&address, source, &self.id_token, self.settings)?;
        let domains = &self.settings.domains;
        let is_allowed = domains.is_empty() || domains.iter().any(|domain| address.rsplit('@').next() == Some(domain));
        if is_allowed { Ok(address) } else { Err("the address is outside this provider's domains") }
    }

    /// Returns the number as a roll spells it. A label with `@` is an address, which only [`Self::address`] may vouch for.
    fn member_number(&self) -> Option<String> {
        let [number] = list(self.get(self.settings.member_claim.as_deref()?)?) else { return None };
        let number = one_line(&text(number)?);
        (number.contains(char::is_alphanumeric) && !number.contains('@') && number.len() <= MAX_IDENTIFIER_BYTES).then_some(number)
    }

    fn roles(&self) -> BTreeSet<Role> {
        let groups: Vec<String> = self.get(self.groups_claim()).into_iter().flat_map(list).filter_map(text).collect();
        let rules = [(Role::Organiser, &self.settings.organiser_groups), (Role::Admin, &self.settings.admin_groups)];
        rules.into_iter().filter(|(_, named)| named.iter().any(|group| groups.contains(group))).map(|(role, _)| role).collect()
    }

    /// Whether the provider only points to groups that roles depend on. Entra does that for people in more than 200 groups.
    fn lacks_groups(&self) -> bool {
        let is_elsewhere = |claim: &str| {
            !self.id_token["_claim_names"][claim].is_null() || (claim == "groups" && self.id_token["hasgroups"] == true)
        };
        self.needed_groups_claim().is_some_and(|claim| self.get(claim).is_none() && is_elsewhere(claim))
    }

    /// Returns the name of the claim, if any role depends on it.
    fn needed_groups_claim(&self) -> Option<&str> {
        (!self.settings.organiser_groups.is_empty() || !self.settings.admin_groups.is_empty()).then(|| self.groups_claim())
    }

    fn groups_claim(&self) -> &str {
        self.settings.groups_claim.as_deref().unwrap_or("groups")
    }

    fn get(&self, path: &str) -> Option<&Value> {
        find(&self.id_token, path).or_else(|| find(&self.userinfo, path))
    }
}

/// Follows a path such as `realm_access.roles`. A name may contain dots itself, as URLs do.
fn find<'a>(claims: &'a Value, path: &str) -> Option<&'a Value> {
    let nested = || path.match_indices('.').find_map(|(at, _)| find(claims.get(&path[..at])?, &path[at + 1..]));
    claims.get(path).filter(|value| !value.is_null()).or_else(nested)
}

/// Reads a list, or a single value as a list of one.
pub(super) fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice)
}

/// Reads a string or a whole number. Other numbers may have lost digits.
pub(super) fn text(value: &Value) -> Option<String> {
    value.as_str().map(str::to_owned).or_else(|| value.as_u64().map(|number| number.to_string()))
}

/// Reads seconds since 1970.
pub(super) fn time(value: &Value) -> Option<Timestamp> {
    Timestamp::from_millis((value.as_f64()? * 1_000.0) as u64)
}

//! The fuzz target for what a provider sends.

use serde_json::Value;
use voting_core::time::Timestamp;
use voting_gateway_settings::ProviderSettings;

use super::claims::Claims;
use super::verify::{check_times, decode_part};
use crate::accounts::{Role, checked_name};

/// Reads a token, or its claims, and checks that they stay within the provider's settings.
pub fn fuzz(text: &str) {
    let Some(id_token) = decode_part(text, 1).ok().or_else(|| serde_json::from_str::<Value>(text).ok()) else { return };
    let now = Timestamp::from_millis(1_800_000_000_000).expect("a valid time");
    assert!(check_times(&id_token, now).is_err() || (id_token["iat"].is_number() && id_token["exp"].is_number()));

    let mut settings = ProviderSettings::default();
    settings.member_claim = Some("staff.number".to_owned());
    settings.organiser_groups = vec!["office".to_owned()];
    settings.domains = vec!["example.org".to_owned()];
    let claims = Claims { settings: &settings, id_token, userinfo: Value::Null };
    assert!(checked_name(&claims.name()).is_ok());
    if let Ok(identity) = claims.identity(now) {
        assert!(identity.address.is_none_or(|address| address.ends_with("@example.org")));
        assert!(identity.member_number.is_none_or(|number| !number.contains('@')));
        assert!(!identity.roles.contains(&Role::Admin));
    }
}

//! Tells trustees when to delete their keys, and what a key for several elections costs.

use voting_client::api::{PartnerName, TrusteeKeyUse};
use voting_client::trustee::VerifiedCeremony;
use voting_core::election::SERVER_TRUSTEE;

use crate::client::Client;
use crate::output::Output;

/// Prints the advice for each trustee, or only for the one with the number `own`.
pub(super) async fn advise(client: &Client, ceremony: &VerifiedCeremony, own: Option<u16>, out: &Output) {
    let definition = ceremony.definition();
    if PartnerName::of(definition).is_some() {
        return; // the two servers destroy their own keys
    }
    // Older servers cannot say, and the command's own work does not depend on it.
    let Ok(TrusteeKeyUse { erased_at, shared_keys }) = client.trustee_key_use(definition.id).await else { return };
    let trustees = (1..).zip(definition.secrecy.trustees().into_iter().flat_map(|all| &all.trustees));
    for (_, trustee) in trustees.filter(|(number, trustee)| own.is_none_or(|own| own == *number) && trustee.name != SERVER_TRUSTEE)
    {
        let name = &trustee.name;
        match (erased_at.is_some(), shared_keys.contains(&trustee.key.to_string())) {
            (true, false) => out.warn(format!(
                "this election was erased: {name} should now delete their key file and every copy of it, so that nobody can ever \
                 decrypt its ballots"
            )),
            (true, true) => out.note(format!("this election was erased, but {name} must keep their key: another election uses it")),
            (false, true) => out.note(format!(
                "another election uses {name}'s key too, so it can be deleted only when both are erased; a new key for each \
                 election avoids that"
            )),
            (false, false) => {}
        }
    }
}

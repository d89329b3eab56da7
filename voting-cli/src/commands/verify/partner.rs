//! The partner that a bundle names. The bundle proves that two keys are needed to decrypt, but not who holds them.

use serde::Serialize;
use voting_client::api::PartnerName;
use voting_core::election::ElectionDefinition;

#[derive(Serialize)]
pub(super) struct PartnerPart {
    name: String,
    /// The address of its own recount.
    page: String,
    /// The fingerprint of its key as a trustee.
    fingerprint: String,
}

impl PartnerPart {
    pub(super) fn of(definition: &ElectionDefinition) -> Option<Self> {
        let (partner, key) = PartnerName::of(definition)?;
        Some(Self { page: partner.page(definition.id), name: partner.name, fingerprint: key.fingerprint() })
    }

    pub(super) fn describe(&self) -> String {
        let Self { name, page, .. } = self;
        format!(
            "\n{name} is named as the partner that holds half the key and publishes its own recount at {page}\n\
             The bundle proves that decrypting takes two keys, not who holds them. Check that this address is really theirs, and \
             that the page has the same result and no alarm.\n"
        )
    }
}

#[cfg(test)]
mod tests {
    use voting_core::election::{SERVER_TRUSTEE, Secrecy, Trustee, Trustees};
    use voting_core::testing::chain::key;
    use voting_core::testing::definition;

    use super::*;

    #[test]
    fn the_partner_is_named_with_its_page_but_not_vouched_for() {
        let mut election = definition(1, &["Ada", "Bob"]);
        assert!(PartnerPart::of(&election).is_none());
        let names = [SERVER_TRUSTEE.to_owned(), PartnerName::new("Riverside", "https://r.example").to_string()];
        let trustees = names.map(|name| Trustee { name, key: key(0).public() });
        election.secrecy = Secrecy::Sealed(Trustees::of(trustees.into(), Some(2), None));
        let text = PartnerPart::of(&election).unwrap().describe();
        assert!(text.contains(&format!("https://r.example/app/guarded/{}", election.id)), "{text}");
        assert!(text.contains("Riverside is named as") && text.contains("not who holds them"), "{text}");
    }
}

//! Links accounts to people at OpenID Connect providers.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use voting_core::seams::{Condition, Store, StoreError, StoreKey};
use voting_core::time::Timestamp;
use voting_gateway_base::secrets::{random_bytes, sha256_hex};
use voting_gateway_base::store::{RecordKind, Stored, from_json, to_json};

use super::service::People;
use super::{Account, AccountError, Role, whole_hour};

/// Ends the address of an account that has no real one. RFC 2606 reserves `.invalid`.
const PLACEHOLDER_SUFFIX: &str = "@provider.invalid";

/// A person at a provider. Issuer and subject identify them; each sign-in renews the rest.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Identity {
    pub issuer: String,
    pub subject: String,
    /// The verified address. The account keeps its first one, because its id, passkeys and teams depend on that.
    pub address: Option<String>,
    pub member_number: Option<String>,
    /// The roles from groups. They are never stored in [`Account::roles`].
    pub roles: BTreeSet<Role>,
    /// Whether the provider left out the groups, so that roles may be missing.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub lacks_groups: bool,
    pub(crate) stated_at: Timestamp,
}

/// Whether an address only stands in for a missing one.
pub fn is_placeholder(email: &str) -> bool {
    email.ends_with(PLACEHOLDER_SUFFIX)
}

fn hash(issuer: &str, subject: &str) -> String {
    sha256_hex(&format!("{issuer}\n{subject}"))
}

/// Returns the key that holds the address of an identity's account. The entry counts only if that account agrees.
fn index_key(issuer: &str, subject: &str) -> Result<StoreKey, StoreError> {
    let hash = hash(issuer, subject);
    RecordKind::Identity.key(&[&hash])
}

/// Adds the missing index entries of an account's record from a backup.
pub async fn restore_identities(store: &dyn Store, record: &[u8]) -> Result<(), StoreError> {
    let Ok(Account { email, identities, .. }) = from_json(record) else { return Ok(()) };
    for Identity { issuer, subject, .. } in identities {
        // An entry that is there already is at least as new.
        Stored::at(store, index_key(&issuer, &subject)?).insert(&email).await?;
    }
    Ok(())
}

impl Account {
    pub(crate) fn is_linked_to(&self, issuer: &str, subject: &str) -> bool {
        self.identities.iter().any(|own| own.issuer == issuer && own.subject == subject)
    }

    /// Whether the account belongs to another person at the same provider, as when an address is given away again.
    pub(crate) fn conflicts_with(&self, identity: &Identity) -> bool {
        self.identities.iter().any(|own| own.issuer == identity.issuer && own.subject != identity.subject)
    }

    /// Whether the providers now state other addresses. Somebody else may then have the account's address.
    #[doc(hidden)]
    pub fn has_moved(&self) -> bool {
        let mut stated = self.identities.iter().filter_map(|own| own.address.as_ref()).peekable();
        stated.peek().is_some() && stated.all(|address| *address != self.email)
    }

    /// Returns the name under which passkey pickers and authenticator apps list the account.
    pub(crate) fn login_name(&self) -> &str {
        if is_placeholder(&self.email) { &self.name } else { &self.email }
    }

    /// Returns the address at which mail reaches the person.
    #[doc(hidden)]
    pub fn mail_address(&self) -> &str {
        let stated = self.identities.iter().find_map(|own| own.address.as_deref());
        stated.filter(|_| self.has_moved()).unwrap_or(&self.email)
    }

    /// Whether the mailbox alone may set a password. It must not lead around a provider's own checks.
    pub(crate) fn allows_reset(&self) -> bool {
        self.identities.is_empty() || (self.has_password() && !self.has_moved())
    }

    /// Whether an administrator gave this role, or a provider did at the last sign-in, however long ago.
    #[doc(hidden)]
    pub fn is_known_as(&self, role: Role) -> bool {
        self.roles.contains(&role) || self.identities.iter().any(|own| own.roles.contains(&role))
    }
}

impl People {
    pub(crate) async fn find_linked(&self, issuer: &str, subject: &str) -> Result<Option<Account>, StoreError> {
        let Some(found) = self.store.get(&index_key(issuer, subject)?).await? else { return Ok(None) };
        Ok(self.find(&from_json::<String>(&found.value)?).await?.filter(|account| account.is_linked_to(issuer, subject)))
    }

    /// Returns the linked account, else the one with that address, else a new one. `None` means a concurrent removal.
    pub(crate) async fn find_or_create(&self, identity: &Identity, name: &str) -> Result<Option<Account>, AccountError> {
        let Identity { issuer, subject, address, .. } = identity;
        if let Some(account) = self.find_linked(issuer, subject).await? {
            return Ok(Some(account));
        }
        let email = address.clone().unwrap_or_else(|| format!("{}{PLACEHOLDER_SUFFIX}", &hash(issuer, subject)[..32]));
        self.invite(&email, name, BTreeSet::from([Role::Voter])).await?;
        Ok(self.find(&email).await?)
    }

    /// Adds or renews an identity. Returns `None` if the account is gone or conflicts with it.
    pub async fn link(&self, email: &str, identity: &Identity) -> Result<Option<Account>, AccountError> {
        let salt = data_encoding::HEXLOWER.encode(&random_bytes::<16>()?);
        self.store.put(index_key(&identity.issuer, &identity.subject)?, to_json(&email)?, Condition::Any, None).await?;
        let identity = &Identity { stated_at: whole_hour(identity.stated_at), ..identity.clone() };
        let link = |account: &mut Account| {
            if account.conflicts_with(identity) {
                return false;
            }
            if !account.can_sign_in() {
                account.setup = None; // the invitation has done its job
            }
            match account.identities.iter_mut().find(|own| own.issuer == identity.issuer) {
                Some(own) => own.clone_from(identity),
                None => account.identities.push(identity.clone()),
            }
            // Sessions are bound to the salt, so none survives into a later account with this address.
            if account.salt.is_empty() {
                account.salt.clone_from(&salt);
            }
            true
        };
        Ok(self.change(email, link).await?)
    }
}

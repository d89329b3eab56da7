//! Passkeys (WebAuthn).
//!
//! Every passkey verifies its user by PIN or biometrics, so it is two factors in one. It is also discoverable: it names its
//! account, and nobody types an address.

use data_encoding::{BASE64URL_NOPAD, HEXLOWER};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};
use url::Url;
use voting_api::codes::Code;
use voting_core::ids::Digest;
use voting_gateway_base::problem::Problem;
use webauthn_rs::prelude::{
    DiscoverableAuthentication, Passkey, PasskeyRegistration, PublicKeyCredential, RegisterPublicKeyCredential, Uuid, Webauthn,
    WebauthnBuilder,
};

use super::service::Auth;
use super::tickets::Ticket;
use crate::accounts::{Account, whole_hour};

/// A challenge for the browser, and the ticket that remembers it.
pub struct Challenge {
    pub ticket: String,
    pub options: Value,
}

#[derive(Serialize, Deserialize)]
struct PendingPasskey {
    account: String,
    registration: PasskeyRegistration,
}

impl Ticket for PendingPasskey {
    const PURPOSE: &str = "new passkey";
}

impl Ticket for DiscoverableAuthentication {
    const PURPOSE: &str = "passkey";
}

impl Auth {
    /// Returns the origin that passkeys are bound to. It never comes from a request, which a phishing page could relay.
    pub fn passkey_origin(&self) -> Option<String> {
        let url = Url::parse(self.site.public_url.as_deref()?).ok()?;
        url.domain().map(|_| url.origin().ascii_serialization())
    }

    fn relying_party(&self) -> Result<Webauthn, Problem> {
        let origin = self.passkey_origin().and_then(|origin| Url::parse(&origin).ok()).ok_or(Code::NoPasskeys)?;
        let builder = WebauthnBuilder::new(origin.domain().unwrap_or_default(), &origin);
        builder.and_then(|builder| builder.rp_name(&self.site.name).build()).map_err(Problem::internal)
    }

    /// Returns the challenge for creating a passkey.
    pub fn begin_passkey(&self, account: &Account) -> Result<Challenge, Problem> {
        let existing = account.factors.passkeys.iter().map(|passkey| passkey.key.cred_id().clone()).collect();
        let (challenge, registration) = self
            .relying_party()?
            .start_passkey_registration(self.user_handle(account)?, account.login_name(), &account.name, Some(existing))
            .map_err(Problem::internal)?;
        let mut options = json!(challenge.public_key);
        // The library has no setting for discoverable passkeys.
        options["authenticatorSelection"]["residentKey"] = "required".into();
        options["authenticatorSelection"]["requireResidentKey"] = true.into();
        Ok(Challenge { ticket: self.issue_ticket(&PendingPasskey { account: account.id.clone(), registration })?, options })
    }

    /// Checks a new passkey, and returns the record to store.
    pub async fn finish_passkey(&self, account: &Account, ticket: &str, credential: &Value) -> Result<Passkey, Problem> {
        let pending: PendingPasskey = self.read_ticket(ticket)?;
        if pending.account != account.id {
            return Err(Code::InvalidTicket.into());
        }
        let credential = RegisterPublicKeyCredential::deserialize(credential).map_err(rejected)?;
        let passkey = self.relying_party()?.finish_passkey_registration(&credential, &pending.registration).map_err(rejected)?;
        self.spend_ticket(ticket).await?;
        Ok(passkey)
    }

    /// Returns the challenge for using a passkey. If the account is known, the browser offers only its passkeys.
    pub fn challenge_passkey(&self, account: Option<&Account>) -> Result<Challenge, Problem> {
        let (challenge, state) = self.relying_party()?.start_discoverable_authentication().map_err(Problem::internal)?;
        let mut options = json!(challenge.public_key);
        let passkeys = account.into_iter().flat_map(|account| &account.factors.passkeys);
        options["allowCredentials"] =
            passkeys.map(|passkey| json!({"type": "public-key", "id": BASE64URL_NOPAD.encode(passkey.key.cred_id())})).collect();
        Ok(Challenge { ticket: self.issue_ticket(&state)?, options })
    }

    /// Checks a passkey's response, and returns its account. If `expected` is given, only its passkeys are accepted.
    pub async fn verify_passkey(&self, expected: Option<&Account>, ticket: &str, credential: &Value) -> Result<Account, Problem> {
        let party = self.relying_party()?;
        let state: DiscoverableAuthentication = self.read_ticket(ticket)?;
        let credential = PublicKeyCredential::deserialize(credential).map_err(rejected)?;
        let email = match expected {
            Some(account) => account.email.clone(),
            None => {
                let (handle, _) = party.identify_discoverable_authentication(&credential).map_err(rejected)?;
                let account = self.people.with_id(&self.account_id_in(handle)).await?;
                account.ok_or(Code::WrongPasskey)?.email
            }
        };
        let verify = |account: &mut Account| {
            let mut passkeys = account.factors.passkeys.iter_mut();
            let passkey =
                passkeys.find(|passkey| passkey.key.cred_id() == credential.get_credential_id()).ok_or(Code::WrongPasskey)?;
            let result = party.finish_discoverable_authentication_v2(&credential, state.clone(), &passkey.key);
            // The stored signature counter exposes a cloned security key.
            passkey.key.update_credential(&result.map_err(rejected)?);
            passkey.used_at = Some(whole_hour(self.clock.now()).max(passkey.created_at));
            Ok(account.clone())
        };
        let account = self.people.update(&email, verify).await?;
        self.spend_ticket(ticket).await?;
        Ok(account)
    }

    /// Returns the name under which an authenticator stores an account: a tag, and the account's id masked with that tag.
    ///
    /// The plain id is a hash of the address, which WebAuthn forbids in a user handle.
    fn user_handle(&self, account: &Account) -> Result<Uuid, Problem> {
        let id = u64::from_str_radix(&account.id, 16).map_err(Problem::internal)?;
        let tag = self.keyed_hash("tag", id);
        Ok(Uuid::from_u64_pair(tag, id ^ self.keyed_hash("mask", tag)))
    }

    fn account_id_in(&self, handle: Uuid) -> String {
        let (tag, masked) = handle.as_u64_pair();
        HEXLOWER.encode(&(masked ^ self.keyed_hash("mask", tag)).to_be_bytes())
    }

    fn keyed_hash(&self, purpose: &str, value: u64) -> u64 {
        let parts: [&[u8]; 3] = [&self.secret, purpose.as_bytes(), &value.to_be_bytes()];
        let Digest(hash) = Digest::of_parts("voting/user-handle/v1", &parts);
        u64::from_be_bytes(std::array::from_fn(|at| hash[at]))
    }
}

fn rejected(reason: impl std::fmt::Display) -> Problem {
    tracing::debug!(%reason, "a passkey was rejected");
    Code::WrongPasskey.into()
}

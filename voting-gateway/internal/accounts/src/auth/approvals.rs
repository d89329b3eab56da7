//! Lets a browser sign in, or confirm, for a device that has none. The flow follows RFC 8628.
//!
//! ```text
//!  device:   request ─▶ shows the user code ─▶ polls with the device code ─▶ session or confirmation
//!  browser:                  └─▶ signs in ─▶ sees who asks ─▶ confirms ─▶ decides
//! ```
//!
//! A stranger can send someone a user code. A session that begins here is therefore not confirmed.

use std::time::Duration;

use serde::{Deserialize, Serialize};
use voting_api::codes::Code;
use voting_core::seams::{Condition, StoreError, StoreKey};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::{constant_time_eq, random_code, sha256_hex, typed_code};
use voting_gateway_base::store::{RecordKind, from_json, to_json};

use super::caller::Owner;
use super::device::Device;
use super::grant::{Grant, SignInMethod};
use super::service::Auth;
use super::sessions::{self, Holder, Tokens};
use crate::accounts::Account;

/// Lifetime of a request.
pub const REQUEST_TTL: Duration = Duration::from_secs(600);
/// 40 bits. Only signed-in people can try codes, and only a few per minute.
const USER_CODE_DIGITS: usize = 8;
const SECRET_DIGITS: usize = 32;

/// A device's stored request.
#[derive(Serialize, Deserialize)]
pub struct ApprovalRequest {
    device_code_hash: String,
    pub device: Device,
    pub created_at: Timestamp,
    /// The session to confirm. Without one, the device asks to sign in.
    pub confirms: Option<SessionName>,
    decision: Option<Decision>,
}

/// Identifies a session.
#[derive(PartialEq, Eq, Serialize, Deserialize)]
pub struct SessionName {
    account: String,
    session: String,
}

impl SessionName {
    fn of(owner: &Owner) -> Self {
        Self { account: owner.account.id.clone(), session: owner.session.id() }
    }
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Decision {
    Approved { holder: Holder, grant: Grant },
    Denied,
}

/// The outcome of a poll.
pub enum Progress {
    Pending,
    Confirmed,
    SignedIn(Box<Account>, Tokens),
}

fn key(user_code: &str) -> Result<StoreKey, StoreError> {
    let hash = sha256_hex(&typed_code(user_code));
    RecordKind::Approval.key(&[&hash])
}

impl Auth {
    /// Stores a request, and returns its user code and device code. A device that is signed in asks for a confirmation.
    pub async fn request_approval(&self, device: Device, owner: Option<&Owner>) -> Result<(String, String), Problem> {
        self.rate_limiters.check_approval_request(&device.address)?;
        let user_code = random_code::<USER_CODE_DIGITS>().map_err(Problem::internal)?;
        let device_code = format!("{user_code}.{}", random_code::<SECRET_DIGITS>().map_err(Problem::internal)?);
        let request = ApprovalRequest {
            device_code_hash: sha256_hex(&device_code),
            device,
            created_at: self.clock.now(),
            confirms: owner.map(SessionName::of),
            decision: None,
        };
        self.store.put(key(&user_code)?, to_json(&request)?, Condition::Absent, Some(REQUEST_TTL)).await?;
        Ok((user_code, device_code))
    }

    /// Returns a request that `owner` may decide, and its version.
    pub async fn undecided_request(&self, owner: &Owner, user_code: &str) -> Result<(ApprovalRequest, u64), Problem> {
        let (guesses, account) = (&self.rate_limiters.user_codes, &owner.account.id);
        guesses.check(account).map_err(|wait| Problem::too_many("too many wrong codes; wait a minute", wait))?;
        let Some((request, version)) = self.find_request(user_code).await?.filter(|(request, _)| request.decision.is_none()) else {
            guesses.record(account);
            return Err(Code::UnknownDeviceCode.into());
        };
        if request.confirms.as_ref().is_some_and(|session| session.account != *account) {
            return Err(Problem::new(Code::Forbidden, "that device is signed in to another account"));
        }
        Ok((request, version))
    }

    pub async fn decide_request(&self, owner: &Owner, user_code: &str, approve: bool) -> Result<(), Problem> {
        let (mut request, version) = self.undecided_request(owner, user_code).await?;
        let grant = Grant { method: SignInMethod::Approval, ..owner.session.grant.clone() };
        request.decision =
            Some(if approve { Decision::Approved { holder: Holder::new(&owner.account), grant } } else { Decision::Denied });
        Ok(self.store.put(key(user_code)?, to_json(&request)?, Condition::Version(version), Some(REQUEST_TTL)).await?)
    }

    /// Hands the decision to the device, once. `owner` is the device's own session, if it has one.
    pub async fn poll_request(&self, device_code: &str, owner: Option<&Owner>) -> Result<Progress, Problem> {
        let (user_code, _) = device_code.split_once('.').ok_or(Code::UnknownDeviceCode)?;
        let (request, version) = self.find_request(user_code).await?.ok_or(Code::UnknownDeviceCode)?;
        let has_secret = constant_time_eq(request.device_code_hash.as_bytes(), sha256_hex(device_code).as_bytes());
        if !has_secret || request.confirms != owner.map(SessionName::of) {
            return Err(Code::UnknownDeviceCode.into());
        }
        let Some(decision) = request.decision else { return Ok(Progress::Pending) };
        let store = self.store.as_ref();
        store.delete(key(user_code)?, Condition::Version(version)).await?;
        let Decision::Approved { holder, grant } = decision else { return Err(Code::DeviceDenied.into()) };
        if let Some(owner) = owner {
            sessions::confirm(store, &owner.session, self.clock.now()).await?;
            return Ok(Progress::Confirmed);
        }
        let account = self.account_of(&holder).await?.ok_or(Code::DeviceDenied)?;
        let tokens = self.open_session(&account, grant, &request.device).await?;
        Ok(Progress::SignedIn(Box::new(account), tokens))
    }

    async fn find_request(&self, user_code: &str) -> Result<Option<(ApprovalRequest, u64)>, StoreError> {
        let Some(found) = self.store.get(&key(user_code)?).await? else { return Ok(None) };
        let request: ApprovalRequest = from_json(&found.value)?;
        Ok((self.clock.now().since(request.created_at) < REQUEST_TTL).then_some((request, found.version)))
    }
}

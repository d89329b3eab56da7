//! Program tokens: long-lived bearer tokens that are limited to some [scopes](super::scopes).
//!
//! A token reads `voting_ACCOUNT_SECRET`. The store holds only its hash. Backups leave it out, so restoring one revives no
//! revoked token.

use std::collections::BTreeSet;
use std::time::Duration;

use data_encoding::HEXLOWER;
use serde::{Deserialize, Serialize};
use voting_api::codes::Code;
use voting_core::seams::{Condition, StoreError, StoreKey};
use voting_core::time::Timestamp;
use voting_gateway_base::limits::{MAX_TOKEN_DAYS, MAX_TOKENS};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::{constant_time_eq, random_bytes, sha256_hex};
use voting_gateway_base::store::{RecordKind, Stored, from_json, to_json};

use super::caller::Owner;
use super::scopes::{REQUIRED_SCOPE, TokenScope};
use super::service::Auth;
use super::sessions::Holder;
use crate::accounts::{Account, account_id};

/// Marks a program token, also for scanners that look for leaked secrets.
pub const PREFIX: &str = "voting_";
/// A token's id is the start of its hash.
const ID_DIGITS: usize = 12;
/// The time of last use is stored at most this often.
const USE_RESOLUTION: Duration = Duration::from_secs(3600);

/// A stored program token.
#[derive(Serialize, Deserialize)]
pub struct ProgramToken {
    pub id: String,
    hash: String,
    pub holder: Holder,
    /// Whether its owner proved a second factor to create it.
    pub has_factor: bool,
    pub name: String,
    pub scopes: BTreeSet<TokenScope>,
    pub created_at: Timestamp,
    pub expires_at: Timestamp,
    pub used_at: Option<Timestamp>,
}

impl ProgramToken {
    /// Checks that the token allows the current request.
    pub(crate) fn check_scope(&self) -> Result<(), Problem> {
        match REQUIRED_SCOPE.try_with(|scope| *scope).ok().flatten() {
            Some(scope) if self.scopes.contains(&scope) => Ok(()),
            Some(scope) => {
                Err(Problem::new(Code::ScopeRequired, format!("this needs a token with the scope `{}`", scope.as_str())))
            }
            None => Err(Problem::new(Code::ScopeRequired, "no program token may do this: sign in")),
        }
    }
}

fn key(account_id: &str, id: &str) -> Result<StoreKey, StoreError> {
    RecordKind::ProgramToken.key(&[&account_id, &id])
}

impl Auth {
    /// Creates a token. Returns its record and its secret value.
    pub async fn create_token(
        &self,
        Owner { account, session }: &Owner,
        name: String,
        scopes: &[TokenScope],
        days: u32,
    ) -> Result<(ProgramToken, String), Problem> {
        if self.sign_in.requires_factor(account) && account.factors.is_empty() {
            return Err(Code::SecondFactorMissing.into());
        }
        if !(1..=MAX_TOKEN_DAYS).contains(&days) {
            return Err(Problem::with_second_status(Code::InvalidRequest, format!("a token lasts 1 to {MAX_TOKEN_DAYS} days")));
        }
        if self.tokens_of(&account.id).await?.len() >= MAX_TOKENS {
            return Err(Problem::new(Code::AccountFull, format!("an account has at most {MAX_TOKENS} tokens: revoke one")));
        }
        let value = format!("{PREFIX}{}_{}", account.id, HEXLOWER.encode(&random_bytes::<24>().map_err(Problem::internal)?));
        let (hash, now, lifetime) = (sha256_hex(&value), self.clock.now(), Duration::from_hours(24) * days);
        let token = ProgramToken {
            id: hash[..ID_DIGITS].to_owned(),
            hash,
            holder: Holder::new(account),
            has_factor: session.grant.has_factor,
            name,
            scopes: scopes.iter().copied().chain([TokenScope::Read]).collect(),
            created_at: now,
            expires_at: now.saturating_add(lifetime),
            used_at: None,
        };
        self.store.put(key(&account.id, &token.id)?, to_json(&token)?, Condition::Absent, Some(lifetime)).await?;
        Ok((token, value))
    }

    /// Returns the record of a valid token, and notes its use.
    pub(crate) async fn use_token(&self, value: &str) -> Result<Option<ProgramToken>, Problem> {
        let Some((account_id, _)) = value.strip_prefix(PREFIX).and_then(|rest| rest.split_once('_')) else { return Ok(None) };
        let (hash, now, store) = (sha256_hex(value), self.clock.now(), &self.store);
        let Ok(key) = key(account_id, &hash[..ID_DIGITS]) else { return Ok(None) };
        let Some(found) = store.get(&key).await? else { return Ok(None) };
        let mut token: ProgramToken = from_json(&found.value)?;
        if !constant_time_eq(token.hash.as_bytes(), hash.as_bytes()) || token.expires_at <= now {
            return Ok(None);
        }
        if token.used_at.is_none_or(|at| now.since(at) >= USE_RESOLUTION) {
            token.used_at = Some(now);
            // If it was used or revoked at the same time, that write stands.
            let record = Stored::at(store.as_ref(), key).expiring_in(token.expires_at.since(now));
            record.write_if(Condition::Version(found.version), &token).await?;
        }
        Ok(Some(token))
    }

    /// Returns an account's valid tokens, oldest first.
    pub async fn tokens_of(&self, account_id: &str) -> Result<Vec<ProgramToken>, Problem> {
        let is_valid = |token: &ProgramToken| self.clock.now() < token.expires_at;
        let mut tokens = RecordKind::ProgramToken.list(self.store.as_ref(), &[&account_id], is_valid).await?;
        tokens.sort_by_key(|token| token.created_at);
        Ok(tokens)
    }

    pub async fn revoke_token(&self, account_id: &str, id: &str) -> Result<(), Problem> {
        let key = key(account_id, id).map_err(|_| Code::NotInAccount)?;
        let found = self.store.get(&key).await?.ok_or(Code::NotInAccount)?;
        self.revoke(account_id, &from_json(&found.value)?).await
    }

    pub(crate) async fn revoke_all_tokens(&self, email: &str) -> Result<(), Problem> {
        let account_id = account_id(email);
        for token in self.tokens_of(&account_id).await? {
            self.revoke(&account_id, &token).await?;
        }
        Ok(())
    }

    async fn revoke(&self, account_id: &str, token: &ProgramToken) -> Result<(), Problem> {
        let now = self.clock.now();
        let note = |account: &mut Account| {
            account.revoked_tokens.retain(|_, expires_at| now < *expires_at);
            account.revoked_tokens.insert(token.id.clone(), token.expires_at);
            true
        };
        self.people.change(&token.holder.email, note).await?;
        Ok(self.store.delete(key(account_id, &token.id)?, Condition::Any).await?)
    }
}

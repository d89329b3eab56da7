//! Admits voters by the access codes of their voting links.

use std::collections::BTreeSet;

use voting_api::codes::Code;
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_accounts::auth::device::Device;
use voting_gateway_accounts::auth::sessions::REFRESH_TTL;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::members::roll_id;
use voting_gateway_ledger::ledger::visibility::{is_visible, unknown_election};
use voting_gateway_rolls::roll::{AccessCode, CodeOwner};

use super::service::Access;
use crate::accounts::Account;

/// Maximum number of elections to search for a typed code, starting with the unfinished ones that end last.
const MAX_SEARCHED: usize = 500;
/// The same for an address with many failures, whose guesses must stay cheap.
const MAX_SEARCHED_AFTER_FAILURES: usize = 10;

/// The prefix of a bearer token that holds an election and a code.
const TOKEN_PREFIX: &str = "link.";

/// Returns the bearer token for a voter who signed in with a link.
pub(crate) fn token(election: ElectionId, code: AccessCode) -> String {
    format!("{TOKEN_PREFIX}{election}.{code}")
}

/// Parses such a token.
pub(super) fn parse_token(token: &str) -> Option<(ElectionId, AccessCode)> {
    let (election, code) = token.strip_prefix(TOKEN_PREFIX)?.split_once('.')?;
    Some((election.parse().ok()?, code.parse().ok()?))
}

/// Whether it is a draft that could have a call for nominations.
pub(super) fn is_callable_draft(election: &ElectionState) -> bool {
    matches!(election.phase(), Phase::Draft | Phase::Ready) && election.meeting_id().is_none()
}

impl Access {
    /// Authenticates a voter who has typed a code or followed a link. A wrong code counts against the device's address.
    pub(crate) async fn enter_code(
        &self,
        election: Option<ElectionId>,
        code: AccessCode,
        device: &Device,
    ) -> Result<Caller, Problem> {
        let max_searched = if self.auth.has_failures_left(device) { MAX_SEARCHED } else { MAX_SEARCHED_AFTER_FAILURES };
        self.authenticate_code(election, code, max_searched)
            .await
            .map_err(|problem| if problem.status() == 401 { self.auth.refuse_link(device, problem) } else { problem })
    }

    /// Tells the holder of a link that its draft was deleted. To anybody else, that draft does not exist.
    pub(crate) async fn check_not_deleted(&self, id: Option<&str>, code: AccessCode) -> Result<(), Problem> {
        let draft = id.and_then(|id| self.ledgers.chains().election(id.parse().ok()?));
        let Some(draft) = draft.filter(|draft| draft.phase() == Phase::Cancelled && !draft.was_announced()) else { return Ok(()) };
        match self.rolls.owner_of(draft.id(), code).await? {
            CodeOwner::Voter(_) | CodeOwner::Representative(_) => Err(Code::DraftDeleted.into()),
            _ => Ok(()),
        }
    }

    /// Turns the refusal of a code or a key for a members-only election or a draft into that for an unknown election. A replaced
    /// code was a member's, who should learn why it fails.
    pub(crate) async fn conceal_refusal<T>(&self, id: Option<ElectionId>, entered: Result<T, Problem>) -> Result<T, Problem> {
        let is_refused =
            entered.as_ref().is_err_and(|problem| problem.is(Code::UnknownAccessCode) || problem.is(Code::UnknownVoterKey));
        match id.filter(|_| is_refused).and_then(|id| self.ledgers.chains().election(id)) {
            Some(election) if !is_visible(&election, false) || !self.admits(None, &election).await? => {
                Err(unknown_election(&election.id().to_string()))
            }
            _ => entered,
        }
    }

    /// Authenticates a voter by access code. Without `election`, it searches for the election that the code belongs to.
    pub(super) async fn authenticate_code(
        &self,
        election: Option<ElectionId>,
        code: AccessCode,
        max_searched: usize,
    ) -> Result<Caller, Problem> {
        let state = self.ledgers.chains().snapshot();
        let election = election.map(|id| state.election(id).map_or(id, |known| roll_id(known)));
        let candidates: Vec<_> =
            election.map_or_else(|| state.elections().collect(), |id| state.election(id).into_iter().collect());
        // Every request with a link comes here, and only a draft costs a look at the store.
        let has_drafts = candidates.iter().any(|known| is_callable_draft(known));
        let called = if has_drafts { self.called_drafts(election).await? } else { BTreeSet::new() };
        let mut elections: Vec<_> = candidates
            .into_iter()
            .filter(|known| known.meeting_id().is_none()) // a vote has no codes of its own
            .filter(|known| is_visible(known, false) || called.contains(&known.id()))
            .map(|known| {
                (
                    matches!(known.phase(), Phase::Draft | Phase::Ready | Phase::Scheduled | Phase::Open),
                    known.closes_at(),
                    known.id(),
                )
            })
            .collect();
        elections.sort_unstable_by(|one, other| other.cmp(one));
        let (mut is_replaced, is_named) = (false, election.is_some());
        for (_, _, election) in elections.into_iter().take(max_searched) {
            match self.rolls.entrant(election, code).await? {
                CodeOwner::Voter(voter) => {
                    self.rolls.check_sign_in(election, &voter.label).await?;
                    return Ok(self.linked(election, &voter.label, &voter.name, voter.mail_address()));
                }
                // No roll has this label, so every route that needs a voter refuses them.
                CodeOwner::Representative(it) => return Ok(self.linked(election, &it.label(), &it.name, it.email.as_deref())),
                CodeOwner::Replaced => is_replaced = true,
                CodeOwner::Unknowable if is_named => return Err(Code::ElectionSecretMissing.into()),
                // Its owner may be among those whom the store has lost.
                CodeOwner::Nobody if is_named && self.may_tell_of_loss(election).await? => return Err(Code::StoreOutdated.into()),
                // `may_tell_of_loss` relies on the last check, which may be older than the loss.
                CodeOwner::Nobody if is_named => Box::pin(self.rolls.check_earlier_code(election, code)).await?,
                CodeOwner::Unknowable | CodeOwner::Nobody => {}
            }
        }
        if election.is_some_and(|id| self.ledgers.erased_at(id).is_some()) {
            return Err(Problem::new(Code::UnknownAccessCode, "the election is over and its voters were erased, so no link works"));
        }
        Err(if is_replaced { Code::AccessCodeReplaced.into() } else { Code::UnknownAccessCode.into() })
    }

    /// Whether a roll is outdated, in an election that a stranger may know of.
    async fn may_tell_of_loss(&self, id: ElectionId) -> Result<bool, Problem> {
        match self.ledgers.chains().election(id) {
            Some(election) if self.rolls.seems_outdated(id) && is_visible(&election, false) => self.admits(None, &election).await,
            _ => Ok(false),
        }
    }

    fn linked(&self, election: ElectionId, label: &str, name: &str, address: Option<&str>) -> Caller {
        let account = Account::of_link(election, label, name, address.unwrap_or_default());
        Caller::stateless(account, self.clock.now().saturating_add(REFRESH_TTL))
    }
}

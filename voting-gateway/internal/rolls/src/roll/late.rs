//! Adds forgotten voters after publication, with two-person approval.
//!
//! The ledger makes their number, the time and the reason public. Only the roll names them. The audit log names the two people.
//!
//! Nothing else changes who is on a published roll, or their weights and groups; a [repair](super::repair) only brings them back. A
//! partner relies on that, and stops for good otherwise.

use serde::{Deserialize, Serialize};
use voting_api::codes::Code;
use voting_core::entry::MAX_REASON_BYTES;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_accounts::accounts::Account;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::text::check_reason;
use voting_gateway_lists::columns::ParsedList;

use super::change::check_extendable;
use super::conditions::check_groups_suffice;
use super::issue::refused_list;
use super::max_weight::check_guardable;
use super::plan::Edit;
use super::progress::Progress;
use super::service::Rolls;
use super::voter::is_default;
use super::{List, Voter};
use crate::proposals::{Proposal, Request, Resolution};

/// Maximum number of voters per request, so that it fits one value in the store.
pub(crate) const MAX_LATE_VOTERS: usize = 300;

/// A proposal to add voters.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct LateVoters {
    pub voters: Vec<Voter>,
    /// The public reason why they were not on the roll.
    pub reason: String,
    /// Whether the approval also mails their invitations.
    #[serde(default, skip_serializing_if = "is_default")]
    pub are_invited: bool,
}

impl Proposal for LateVoters {
    const PATH_PREFIX: &'static str = "late:";
}

impl Rolls {
    /// Requests approval to add voters to a published election. If they `are_invited`, the approval mails their invitations.
    pub async fn request_late_voters(
        &self,
        election: &ElectionState,
        account: &Account,
        rows: &ParsedList,
        reason: &str,
        are_invited: bool,
    ) -> Result<Request<LateVoters>, Problem> {
        let proposal = LateVoters { are_invited, ..self.late_voters(election, &rows.list, Some(rows), reason).await? };
        self.proposals.propose(election.id(), account, proposal).await
    }

    /// Like [`Self::request_late_voters`], for voters who are to be invited as soon as they are on the roll.
    pub async fn request_invited_late_voters(
        &self,
        election: &ElectionState,
        account: &Account,
        list: &List,
        reason: &str,
    ) -> Result<Request<LateVoters>, Problem> {
        let proposal = LateVoters { are_invited: true, ..self.late_voters(election, list, None, reason).await? };
        self.proposals.propose(election.id(), account, proposal).await
    }

    /// Checks that the new voters on a list can be added, and returns the proposal to add them.
    async fn late_voters(
        &self,
        election: &ElectionState,
        list: &List,
        rows: Option<&ParsedList>,
        reason: &str,
    ) -> Result<LateVoters, Problem> {
        let (id, reason) = (election.id(), reason.trim());
        check_extendable(election)?;
        self.check_whole(id).await?;
        check_reason(reason, MAX_REASON_BYTES)?;
        let difference = self.preview_import(id, list, &Progress::default()).await?;
        if !difference.issues.is_empty() {
            return Err(refused_list(&difference.issues));
        }
        let is_finer = difference.changes.iter().any(|change| change.replaces.is_some() && change.weighed != change.voter.weight);
        let mut voters: Vec<_> =
            difference.changes.into_iter().filter(|change| change.replaces.is_none()).map(|change| change.voter).collect();
        let refused = |detail: String| Err(Problem::new(Code::InvalidVoters, detail));
        match voters.len() {
            _ if is_finer => {
                return refused(
                    "the weights of those who are on the roll are fixed: this list has others, or more decimals than the roll has"
                        .to_owned(),
                );
            }
            0 if election.terms().allow_striking() => {
                return refused("everyone on this list is already on the roll, or has been struck from it for good".to_owned());
            }
            0 => return refused("everyone on this list is already on the roll".to_owned()),
            1..=MAX_LATE_VOTERS => {}
            more => return refused(format!("{more} voters are not on the roll; ask for {MAX_LATE_VOTERS} at a time")),
        }
        check_guardable(election.definition(), election.roll_size() + voters.len() as u64)?;
        self.assign_late_voters(election, &mut voters, rows).await?;
        self.check_may_add(election, &voters).await?;
        Ok(LateVoters { voters, reason: reason.to_owned(), are_invited: false })
    }

    /// Refuses voters with whom the election could not have been announced. A meeting is only warned: it can put a question
    /// in another way, and must not lose a member over one vote.
    async fn check_may_add(&self, election: &ElectionState, voters: &[Voter]) -> Result<(), Problem> {
        if election.is_meeting() {
            return Ok(());
        }
        let remedy = "Give them one of its groups, or replace the election";
        check_groups_suffice(&self.risks_of_adding(election, voters).await?, remedy)
    }

    /// Answers a request. An approval adds the voters; if that fails, approving again resumes it.
    pub async fn answer_late_voters(
        &self,
        id: ElectionId,
        account: &Account,
        number: u32,
        agrees: bool,
    ) -> Result<Request<LateVoters>, Problem> {
        // The roll may have changed since the request, which may also be older than this check.
        if agrees && let Some(request) = self.late_requests(id).await?.iter().find(|it| it.number == number && it.answer.is_none())
        {
            let election = self.ledgers.election(&id.to_string(), true)?;
            check_extendable(&election)?;
            self.check_may_add(&election, &request.proposal.voters).await?;
        }
        let check = |_: &LateVoters| check_extendable(self.ledgers.election(&id.to_string(), true)?.as_ref());
        match self.proposals.answer(id, account, number, agrees, check).await? {
            Resolution::Settled(request) => Ok(request),
            Resolution::Agreed(request, version) => {
                let LateVoters { voters, reason, .. } = &request.proposal;
                self.edit_roll(id, &Edit::Extend { voters, reason }, &Progress::default()).await?;
                self.proposals.settle(id, request, version).await
            }
        }
    }

    /// Returns an election's requests for late voters, oldest first.
    pub async fn late_requests(&self, id: ElectionId) -> Result<Vec<Request<LateVoters>>, Problem> {
        Ok(self.proposals.requests(id).await?)
    }
}

//! Two-person approval: one person who runs an election proposes a change, and another approves it.
//!
//! A proposal is immutable, so the second person approves exactly what the first one wrote. The audit log also names both.

use std::sync::Arc;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use voting_api::codes::Code;
use voting_core::ids::ElectionId;
use voting_core::seams::{Clock, Condition, KeyClass, Store, StoreError, StoreKey};
use voting_core::time::Timestamp;
use voting_gateway_accounts::accounts::Account;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::revisions::{Revisions, Subject};
use voting_gateway_base::store::{RecordKind, Stored, from_json};

/// Maximum number of requests of one kind per election.
const MAX_REQUESTS: usize = 1_000;

/// A kind of change that needs approval.
pub trait Proposal: Clone + Serialize + DeserializeOwned {
    /// The prefix of these requests' paths in the store.
    const PATH_PREFIX: &'static str;
}

/// A stored proposal and its answer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Request<M> {
    pub number: u32,
    #[serde(flatten)]
    pub proposal: M,
    pub asked: Attribution,
    pub answer: Option<Answer>,
}

/// The author and the time of a request or an answer.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attribution {
    /// Id of the account.
    pub account: String,
    /// The account's e-mail address, for display.
    pub name: String,
    pub at: Timestamp,
}

/// The approval or rejection of a request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Answer {
    pub said: Attribution,
    pub agrees: bool,
    /// Whether the change has been carried out.
    pub is_done: bool,
}

/// The state of a request after an answer.
pub enum Resolution<M> {
    /// Nothing is left to do.
    Settled(Request<M>),
    /// The change must now be carried out. The number is the record's version in the store.
    Agreed(Request<M>, u64),
}

impl<M> Request<M> {
    /// Whether `account` can approve it. The author cannot, except to resume an approved change that was interrupted.
    pub fn awaits(&self, account: &Account) -> bool {
        match &self.answer {
            None => self.asked.account != account.id,
            Some(answer) => answer.agrees && !answer.is_done,
        }
    }

    /// Returns the name of its state in the API. `done` names the state after the change is carried out.
    pub fn state(&self, done: &'static str) -> &'static str {
        match &self.answer {
            None => "asked",
            Some(Answer { agrees: false, .. }) => "declined",
            Some(Answer { is_done: false, .. }) => "agreed",
            Some(_) => done,
        }
    }
}

/// Returns the tag of a roll's pending change, and of the election's requests that need a second person.
pub fn changes_tag(election: ElectionId) -> String {
    format!("roll:{election}")
}

fn key<M: Proposal>(election: ElectionId, number: u32) -> Result<StoreKey, StoreError> {
    RecordKind::RollChange.key(&[&election, &format!("{}{number:06}", M::PATH_PREFIX)])
}

/// The service that keeps the proposals of all elections.
pub struct Proposals {
    store: Arc<dyn Store>,
    /// The same store, which also tells what it has lost.
    revisions: Arc<Revisions>,
    clock: Arc<dyn Clock>,
}

impl Proposals {
    pub fn new(revisions: Arc<Revisions>, clock: Arc<dyn Clock>) -> Self {
        Self { store: Arc::clone(&revisions) as _, revisions, clock }
    }

    /// Returns an election's requests of one kind, oldest first.
    pub async fn requests<M: Proposal>(&self, election: ElectionId) -> Result<Vec<Request<M>>, StoreError> {
        let found = self.store.list(&changes_tag(election), KeyClass::Account, M::PATH_PREFIX, None, MAX_REQUESTS).await?;
        found.iter().map(|(_, found)| from_json(&found.value)).collect()
    }

    fn attribution(&self, account: &Account) -> Attribution {
        Attribution { account: account.id.clone(), name: account.email.clone(), at: self.clock.now() }
    }

    /// Stores a new request under the next free number.
    pub async fn propose<M: Proposal>(&self, id: ElectionId, account: &Account, proposal: M) -> Result<Request<M>, Problem> {
        let store = self.store.as_ref();
        let asked = self.attribution(account);
        loop {
            let number = self.requests::<M>(id).await?.last().map_or(0, |last| last.number) + 1;
            if number as usize > MAX_REQUESTS {
                return Err(Code::TooManyLateRequests.into());
            }
            let request = Request { number, proposal: proposal.clone(), asked: asked.clone(), answer: None };
            // A concurrent request may take this number.
            if Stored::at(store, key::<M>(id, number)?).insert(&request).await? {
                return Ok(request);
            }
        }
    }

    /// Stores the answer to a request. `check` checks that the change is still possible.
    ///
    /// After an approval, the caller carries out the change and calls [`Self::settle`]. If that fails, approving again
    /// resumes it.
    pub async fn answer<M: Proposal>(
        &self,
        id: ElectionId,
        account: &Account,
        number: u32,
        agrees: bool,
        check: impl Fn(&M) -> Result<(), Problem>,
    ) -> Result<Resolution<M>, Problem> {
        let store = self.store.as_ref();
        let key = key::<M>(id, number)?;
        let unknown = || Problem::new(Code::UnknownRequest, format!("there is no request {number} about this election"));
        let found = store.get(&key).await?.ok_or_else(unknown)?;
        let mut request: Request<M> = from_json(&found.value)?;
        match &request.answer {
            Some(answer) if answer.agrees == agrees && (answer.is_done || !agrees) => Ok(Resolution::Settled(request)),
            Some(answer) if answer.agrees && agrees => Ok(Resolution::Agreed(request, found.version)),
            Some(answer) => {
                let detail = format!("{} has answered this request already", answer.said.name);
                Err(Problem::new(Code::AlreadyAnswered, detail))
            }
            None if agrees && request.asked.account == account.id => Err(Code::SecondPersonNeeded.into()),
            None => {
                if agrees {
                    check(&request.proposal)?;
                    Box::pin(self.check_answers(id)).await?;
                }
                request.answer = Some(Answer { said: self.attribution(account), agrees, is_done: false });
                if !Stored::at(store, key).write_if(Condition::Version(found.version), &request).await? {
                    return Err(Problem::new(Code::AlreadyAnswered, "somebody else has just answered; check again"));
                }
                Ok(if agrees { Resolution::Agreed(request, found.version + 1) } else { Resolution::Settled(request) })
            }
        }
    }

    /// Guards an approval, because the store may have lost that somebody has declined the request.
    async fn check_answers(&self, id: ElectionId) -> Result<(), Problem> {
        if self.revisions.outdated(&[Subject::of_requests(id)]).await?.is_empty() {
            return Ok(());
        }
        let detail = format!(
            "the store has lost recent answers, so this request may have been declined; check that first, and then confirm it: \
             voting repair checked requests {id}"
        );
        Err(Problem::new(Code::StoreOutdated, detail))
    }

    /// Marks a request as carried out.
    pub async fn settle<M: Proposal>(&self, id: ElectionId, mut request: Request<M>, version: u64) -> Result<Request<M>, Problem> {
        if let Some(answer) = &mut request.answer {
            answer.is_done = true;
        }
        let key = key::<M>(id, request.number)?;
        // A concurrent call may have completed it.
        Stored::at(self.store.as_ref(), key).write_if(Condition::Version(version), &request).await?;
        Ok(request)
    }
}

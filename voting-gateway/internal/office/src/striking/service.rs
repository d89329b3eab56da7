//! The service that takes requests to strike voters, carries them out, and declares a roll final.

use std::collections::BTreeMap;
use std::sync::Arc;

use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{NewStrike, RiskKind, StrikeRequest, StrikeRequestVoter, TooFewLeft};
use voting_core::election::Phase;
use voting_core::entry::{Determination, MAX_CERTIFIED_PER_ENTRY, MAX_REASON_BYTES};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_accounts::accounts::Account;
use voting_gateway_base::problem::{Problem, standing};
use voting_gateway_base::text::check_reason;
use voting_gateway_elections::elections::Elections;
use voting_gateway_ledger::keyring::ElectionSecret;
use voting_gateway_ledger::ledger::{Ledgers, Plan};
use voting_gateway_mailings::mail::Mail;
use voting_gateway_rolls::proposals::{Proposals, Request, Resolution};
use voting_gateway_rolls::roll::{Rolls, typed_label, unknown_voter};

use super::strike::{Named, Strike, check_may_strike};

/// What an organiser reads who tries to approve their own request. They may be the only one so far.
const SECOND_PERSON: &str = "striking a voter takes two organisers, and you made this request. Ask an administrator or a helper of this \
                             election to approve it; if there is nobody else, add a helper first";

/// Strikes voters from rolls. Whether the caller runs the election is for its callers to check.
pub struct Strikes {
    ledgers: Arc<Ledgers>,
    proposals: Arc<Proposals>,
    rolls: Arc<Rolls>,
    elections: Arc<Elections>,
    mail: Arc<Mail>,
}

impl Strikes {
    pub const fn new(
        ledgers: Arc<Ledgers>,
        proposals: Arc<Proposals>,
        rolls: Arc<Rolls>,
        elections: Arc<Elections>,
        mail: Arc<Mail>,
    ) -> Self {
        Self { ledgers, proposals, rolls, elections, mail }
    }

    /// Requests approval to strike voters. Repeating a request that is still unanswered returns that one.
    pub async fn request(&self, election: &ElectionState, account: &Account, new: &NewStrike) -> Result<StrikeRequest, Problem> {
        let (id, reason) = (election.id(), new.reason.trim());
        check_may_strike(election)?;
        check_reason(reason, MAX_REASON_BYTES)?;
        let secret = self.rolls.secret(id).await?;
        let strike = Strike { voters: self.look_up(election, &secret, &new.voters).await?, reason: reason.to_owned() };
        strike.check(election, &secret)?;
        let is_same =
            |asked: &Request<Strike>| asked.answer.is_none() && asked.asked.account == account.id && asked.proposal == strike;
        let earlier = self.proposals.requests::<Strike>(id).await?.into_iter().find(is_same);
        let request = match earlier {
            Some(earlier) => earlier,
            None => self.proposals.propose(id, account, strike).await?,
        };
        self.describe(request, election, &secret, account).await
    }

    /// Finds those of the voters with these labels who are not struck yet, each once.
    async fn look_up(&self, election: &ElectionState, secret: &ElectionSecret, labels: &[String]) -> Result<Vec<Named>, Problem> {
        if !(1..=MAX_CERTIFIED_PER_ENTRY).contains(&labels.len()) {
            return Err(Problem::worded(
                Code::InvalidStrike,
                "refusal-strike-size",
                &[("most", &MAX_CERTIFIED_PER_ENTRY.to_string()), ("given", &labels.len().to_string())],
            ));
        }
        let (can_send, mut voters) = (self.mail.can_send().await?, BTreeMap::new());
        for label in labels {
            let label = typed_label(label);
            let voter = self.rolls.by_label(election.id(), &label).await?.ok_or_else(|| unknown_voter(&label))?;
            if !election.determinations().is_struck(&secret.pseudonym(&voter.label)) {
                self.rolls.check_entitled(election, &voter.label).await?;
                let entitlement = self.rolls.entitlement(election, &voter).to_certified();
                let by_mail = can_send && voter.working_address().is_some();
                voters.insert(voter.label.clone(), Named { label: voter.label, name: voter.name, entitlement, by_mail });
            }
        }
        if voters.is_empty() {
            return Err(Problem::worded(Code::InvalidStrike, "refusal-struck-already", &[]));
        }
        Ok(voters.into_values().collect())
    }

    /// Answers a request. An approval strikes the voters and queues their mails; if that fails, approving again resumes it.
    pub async fn answer(&self, id: ElectionId, account: &Account, number: u32, agrees: bool) -> Result<StrikeRequest, Problem> {
        self.ledgers.check_not_erased(id)?;
        let secret = self.rolls.secret(id).await?;
        let check = |strike: &Strike| strike.check(self.ledgers.current(id)?.as_ref(), &secret);
        let reworded = |problem: Problem| {
            if problem.is(Code::SecondPersonNeeded) { Problem::new(Code::SecondPersonNeeded, SECOND_PERSON) } else { problem }
        };
        let request = match self.proposals.answer(id, account, number, agrees, check).await.map_err(reworded)? {
            Resolution::Settled(request) => request,
            Resolution::Agreed(request, version) => {
                self.strike(id, &request.proposal, &secret).await?;
                self.ledgers.require_safe_acts(id).await?;
                let labels: Vec<&str> = request.proposal.voters.iter().map(|voter| voter.label.as_str()).collect();
                self.mail.tell_of_strike(id, &labels, request.asked.at).await?;
                self.proposals.settle(id, request, version).await?
            }
        };
        self.describe(request, self.ledgers.current(id)?.as_ref(), &secret, account).await
    }

    /// Strikes those of the voters whom an earlier attempt, or another request, has not.
    async fn strike(&self, id: ElectionId, strike: &Strike, secret: &ElectionSecret) -> Result<(), Problem> {
        self.ledgers
            .ensure(id, &mut |now| {
                let voters = strike.remaining(now.election()?, secret);
                if voters.is_empty() {
                    return Ok(Plan::Done);
                }
                strike.check(now.election()?, secret)?;
                Ok(Plan::submit(now.act(Determination::Strike { voters, reason: strike.reason.clone() }.into_act())))
            })
            .await
    }

    /// Returns an election's requests, oldest first.
    pub async fn requests(&self, election: &ElectionState, account: &Account) -> Result<Vec<StrikeRequest>, Problem> {
        let requests = self.proposals.requests::<Strike>(election.id()).await?;
        if requests.is_empty() {
            return Ok(Vec::new()); // an erasure has deleted the secret with them
        }
        let secret = self.rolls.secret(election.id()).await?;
        let mut shown = Vec::new();
        for request in requests {
            shown.push(self.describe(request, election, &secret, account).await?);
        }
        Ok(shown)
    }

    /// Describes a request to `account`, with its risks as long as it can be approved.
    async fn describe(
        &self,
        request: Request<Strike>,
        election: &ElectionState,
        secret: &ElectionSecret,
        account: &Account,
    ) -> Result<StrikeRequest, Problem> {
        let mut risks = Vec::new();
        if request.answer.is_none() && check_may_strike(election).is_ok() {
            let voters = request.proposal.remaining(election, secret);
            risks = self.rolls.risks_of_striking(election, &voters).await?;
        }
        let mut shown = model(request, account);
        let too_few = risks.iter().find(|risk| risk.kind == RiskKind::FewBallots);
        shown.too_few = too_few.and_then(|risk| TooFewLeft::of(risk.left, risk.needed));
        shown.risks = risks;
        Ok(shown)
    }

    /// Counts the requests that `account` can approve, as long as any can be carried out.
    pub(crate) async fn awaiting(&self, election: &ElectionState, account: &Account) -> Result<u64, Problem> {
        if check_may_strike(election).is_err() {
            return Ok(0);
        }
        let requests = self.proposals.requests::<Strike>(election.id()).await?;
        Ok(requests.iter().filter(|request| request.awaits(account)).count() as u64)
    }

    /// Declares that nobody else will be struck from a closed election's roll, and goes on with its count. It is safe to repeat.
    pub async fn declare_roll_final(&self, election: &ElectionState) -> Result<(), Problem> {
        let id = election.id();
        if !election.determinations().is_roll_final() {
            if !election.terms().allow_striking() {
                return Err(Code::StrikingNotAnnounced.into());
            }
            if election.phase() != Phase::Closed {
                let detail =
                    format!("{}; its roll can be declared final only between the close and the count", standing(election.phase()));
                return Err(Problem::new(Code::WrongPhase, detail));
            }
            self.check_all_answered(election).await?;
            self.ledgers.act_unless(id, Determination::FinalRoll.into_act(), &|now| now.determinations().is_roll_final()).await?;
        }
        self.elections.resume_count(id).await
    }

    /// A final roll cannot be taken back, so no request may lapse unnoticed.
    async fn check_all_answered(&self, election: &ElectionState) -> Result<(), Problem> {
        for Request { number, proposal, answer, .. } in self.proposals.requests::<Strike>(election.id()).await? {
            let detail = match answer {
                None => format!("request {number} to strike voters is unanswered: approve or decline it first"),
                Some(answer) if answer.agrees && !answer.is_done && self.can_be_finished(election, &proposal).await? => {
                    format!("request {number} to strike voters was approved, but is not finished: approve it again first")
                }
                Some(_) => continue,
            };
            return Err(Problem::new(Code::StrikeUnanswered, detail));
        }
        Ok(())
    }

    /// An approved request cannot be declined any more, so one that the ledger will never take must not block the count.
    async fn can_be_finished(&self, election: &ElectionState, strike: &Strike) -> Result<bool, Problem> {
        let remaining = strike.remaining(election, &self.rolls.secret(election.id()).await?);
        Ok(remaining.is_empty() || !election.check_strike(&remaining, &strike.reason).is_err_and(|refusal| refusal.is_permanent()))
    }
}

fn model(request: Request<Strike>, account: &Account) -> StrikeRequest {
    let may_agree = request.awaits(account);
    let state = request.state("struck").to_owned();
    let Request { number, proposal, asked, answer } = request;
    let voter = |Named { label, name, by_mail, .. }: Named| Fields::<StrikeRequestVoter> { label, name, by_mail }.build();
    let shown = Fields::<StrikeRequest> {
        may_agree,
        state,
        number,
        reason: proposal.reason,
        voters: proposal.voters.into_iter().map(voter).collect(),
        asked_by: asked.name,
        asked_at: asked.at.to_string(),
        answered_at: answer.as_ref().map(|answer| answer.said.at.to_string()),
        answered_by: answer.map(|answer| answer.said.name),
        too_few: None,
        risks: Vec::new(),
    };
    shown.build()
}

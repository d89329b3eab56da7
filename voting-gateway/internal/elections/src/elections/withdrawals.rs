//! Removes an option, or somebody on a closed list, from the count after publication, for example when a candidate withdraws or dies.
//!
//! This is irreversible and can decide the election, so it needs two-person approval. The ledger makes the option, the time and
//! the reason public.

use serde::{Deserialize, Serialize};
use voting_api::codes::Code;
use voting_api::{ChangeRisk, VoteDifference};
use voting_core::election::{Charter, Phase};
use voting_core::entry::{Act, Determination, MAX_REASON_BYTES, Wording};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_accounts::accounts::Account;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::text::check_reason;
use voting_gateway_rolls::proposals::{Proposal, Request, Resolution};
use voting_gateway_rolls::roll::risks_of_withdrawal;

use super::derive::difference;
use super::own_rules::default_option;
use super::service::Elections;

/// A proposal to remove an option from the count.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Withdrawal {
    /// Index of the contest.
    pub contest: u16,
    /// Index of the option. The people on closed lists are numbered on from the last list.
    pub option: u16,
    /// The public reason.
    pub reason: String,
}

impl Proposal for Withdrawal {
    const PATH_PREFIX: &'static str = "withdrawal:";
}

impl Withdrawal {
    /// Returns the name of whoever is to be withdrawn.
    pub fn name<'a>(&self, election: &'a ElectionState) -> Option<&'a str> {
        match self.person(election) {
            Some(person) => election.wording(&Wording::Person { question: self.contest, person }),
            None => election.definition().option_name(self.contest, self.option),
        }
    }

    /// Returns what carrying it out now would do to the result.
    pub fn risks(&self, election: &ElectionState) -> Vec<ChangeRisk> {
        if self.check(election).is_err() {
            return Vec::new();
        }
        risks_of_withdrawal(election, self.contest, self.option, self.person(election))
    }

    /// Returns the index among the rules' candidates, if it is about somebody on a closed list.
    fn person(&self, election: &ElectionState) -> Option<u16> {
        let at = usize::from(self.contest);
        if !election.terms().bylaws(at).has_closed_lists() {
            return None;
        }
        let lists = election.definition().contests.get(at)?.options.len();
        self.option.checked_sub(u16::try_from(lists).ok()?)
    }

    fn place(&self, election: &ElectionState) -> Wording {
        match self.person(election) {
            Some(person) => Wording::Person { question: self.contest, person },
            None => Wording::Option { question: self.contest, option: self.option },
        }
    }

    fn is_applied(&self, election: &ElectionState) -> bool {
        if let Some(person) = self.person(election) {
            return election.determinations().withdrawn_in(self.contest).any(|gone| gone == person);
        }
        let rules = election.rules().contests.get(usize::from(self.contest));
        rules.is_some_and(|rules| rules.withdrawn.contains(&self.option))
    }

    /// Checks that the ledger would accept it, so that a mistake shows before the second person is asked.
    fn check(&self, election: &ElectionState) -> Result<(), Problem> {
        match election.phase() {
            Phase::Draft | Phase::Ready => {
                let detail = "the election is not announced yet: edit its questions directly, without a second person";
                return Err(Problem::new(Code::WrongPhase, detail));
            }
            Phase::Scheduled | Phase::Open | Phase::Closed => {}
            phase => {
                let detail =
                    format!("{}: nobody can be left out of its count any more", voting_gateway_base::problem::standing(phase));
                return Err(Problem::new(Code::WrongPhase, detail));
            }
        }
        check_reason(&self.reason, MAX_REASON_BYTES)?;
        if let Some(person) = self.person(election) {
            return Ok(election.check_withdrawal_from_list(self.contest, person)?);
        }
        let at = usize::from(self.contest);
        if election.rules().contests.get(at).and_then(|rules| default_option(election.terms().bylaws(at), rules))
            == Some(self.option)
        {
            return Err(Problem::new(
                Code::NotACandidate,
                "the rules measure every option against this one, so it cannot be withdrawn",
            ));
        }
        Ok(election.check_withdrawal(self.contest, self.option)?)
    }
}

/// Whether a request is neither declined nor carried out, and the candidate still stands.
pub fn is_pending(request: &Request<Withdrawal>, election: &ElectionState) -> bool {
    let is_settled = request.answer.as_ref().is_some_and(|answer| !answer.agrees || answer.is_done);
    !is_settled && !request.proposal.is_applied(election)
}

impl Elections {
    /// Requests approval for a withdrawal.
    pub async fn request_withdrawal(
        &self,
        election: &ElectionState,
        account: &Account,
        withdrawal: Withdrawal,
    ) -> Result<Request<Withdrawal>, Problem> {
        let withdrawal = Withdrawal { reason: withdrawal.reason.trim().to_owned(), ..withdrawal };
        withdrawal.check(election)?;
        if withdrawal.person(election).is_some() {
            self.check_may_change_lists(election).await?;
        }
        self.proposals.propose(election.id(), account, withdrawal).await
    }

    /// Answers a request. An approval withdraws the option; if that fails, approving again resumes it.
    pub async fn answer_withdrawal(
        &self,
        id: ElectionId,
        account: &Account,
        number: u32,
        agrees: bool,
    ) -> Result<Request<Withdrawal>, Problem> {
        let check = |withdrawal: &Withdrawal| withdrawal.check(self.ledgers.election(&id.to_string(), true)?.as_ref());
        match self.proposals.answer(id, account, number, agrees, check).await? {
            Resolution::Settled(request) => Ok(request),
            Resolution::Agreed(request, version) => {
                self.withdraw(id, &request.proposal).await?;
                self.ledgers.require_safe_acts(id).await?;
                self.proposals.settle(id, request, version).await
            }
        }
    }

    /// Carries out a withdrawal, unless that has already happened.
    async fn withdraw(&self, id: ElectionId, withdrawal: &Withdrawal) -> Result<(), Problem> {
        let Withdrawal { contest, option, reason } = withdrawal.clone();
        let election = self.ledgers.election(&id.to_string(), true)?;
        let act = match withdrawal.person(&election) {
            Some(person) => {
                self.check_may_change_lists(&election).await?;
                Determination::Withdrawal { contest, person, reason }.into_act()
            }
            None => Act::Withdraw { contest, option, reason },
        };
        self.ledgers.act_unless(id, act, &|now| withdrawal.is_applied(now)).await
    }

    /// Returns an election's requests for withdrawals, oldest first.
    pub async fn withdrawal_requests(&self, id: ElectionId) -> Result<Vec<Request<Withdrawal>>, Problem> {
        Ok(self.proposals.requests(id).await?)
    }

    /// Whether an election is being counted, and finishing the count would make a pending request lapse.
    pub async fn count_would_end_withdrawal(&self, election: &ElectionState) -> Result<bool, Problem> {
        if election.phase() != Phase::Closed {
            return Ok(false);
        }
        let requests = self.withdrawal_requests(election.id()).await?;
        Ok(requests.iter().any(|request| is_pending(request, election)))
    }

    /// Names those who stand in `next`, although somebody has asked in one of the `rounds` before it to withdraw them, and nobody
    /// has answered.
    pub async fn unanswered_withdrawals(&self, rounds: &[&ElectionState], next: &Charter) -> Result<Vec<VoteDifference>, Problem> {
        let mut sentences = Vec::new();
        for &round in rounds {
            for request in self.withdrawal_requests(round.id()).await? {
                let place = request.proposal.place(round);
                let Some(name) = round.wording(&place) else { continue };
                // A meeting's next round has the words that ballots were bound to, and an election's the corrected ones.
                let original = round.original_wording(&place).unwrap_or(name);
                if is_pending(&request, round) && (stands_in(next, name) || stands_in(next, original)) {
                    let sentence = difference("result-change-unanswered-withdrawal", &[("name", name)]);
                    if !sentences.contains(&sentence) {
                        sentences.push(sentence);
                    }
                }
            }
        }
        Ok(sentences)
    }
}

/// Whether somebody can be elected in any question, as an option or on a closed list.
fn stands_in(charter: &Charter, name: &str) -> bool {
    for (at, contest) in charter.definition.contests.iter().enumerate() {
        let bylaws = charter.terms.bylaws(at);
        if bylaws.has_closed_lists() && bylaws.labels_of(name).is_some() {
            return true;
        }
        for (index, option) in (0_u16..).zip(&contest.options) {
            if option.name == name && !contest.withdrawn.contains(&index) {
                return true;
            }
        }
    }
    false
}

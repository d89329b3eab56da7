//! Has holders and members told what has become of a proxy.
//!
//! The step is on the ledger by then, so a mail that cannot be queued fails no request.

use tracing::warn;
use voting_core::election::Phase;
use voting_core::ids::Pseudonym;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_mailings::mail::ProxyNews;
use voting_gateway_rolls::roll::{Company, Participant, Representative};

use super::batch::Handover;
use super::history::held_by;
use super::service::Door;

impl Door {
    /// Mails a representative their link again, if they hold a proxy. Call it after their link or their address has changed.
    pub async fn tell_again(&self, meeting: &ElectionState, representative: &Representative) -> Result<(), Problem> {
        let company = self.company(meeting).await?;
        let holder = company.secret().pseudonym(&representative.label());
        self.tell_holder(&company, &holder, held_by(meeting, &holder), ProxyNews::Granted).await
    }

    pub(super) async fn tell_holders(&self, company: &Company, Handover { member, from, to }: Handover) {
        for (holder, news) in [(from, ProxyNews::Ended), (to, ProxyNews::Granted)] {
            let Some(holder) = holder else { continue };
            if let Err(problem) = self.tell_holder(company, &holder, &[member], news).await {
                warn!(election = %company.election(), code = problem.code(), "a holder was not told about a proxy");
            }
        }
    }

    /// Tells a member that `holder` has declined the proxy with this number.
    pub(super) async fn tell_of_refusal(&self, company: &Company, member: &Pseudonym, holder: &Participant, number: u32) {
        if let Err(problem) = self.queue_refusal(company, member, holder, number).await {
            warn!(election = %company.election(), code = problem.code(), "a member was not told that their proxy was declined");
        }
    }

    async fn queue_refusal(&self, company: &Company, member: &Pseudonym, holder: &Participant, number: u32) -> Result<(), Problem> {
        let election = self.ledgers.current(company.election())?;
        let has_cast = self.ledgers.votes_of(&election).iter().chain([&election]).any(|vote| {
            let counted = vote.voter(member).and_then(|record| record.counted);
            vote.phase() == Phase::Open && counted.is_some_and(|ballot| vote.proxy_number(ballot.sequence) == number)
        });
        let Some(member) = self.find(company, member).await? else { return Ok(()) };
        self.mail.tell_of_declined_proxy(election.id(), &member, holder, has_cast).await
    }

    async fn tell_holder(
        &self,
        company: &Company,
        holder: &Pseudonym,
        members: &[Pseudonym],
        news: ProxyNews,
    ) -> Result<(), Problem> {
        if members.is_empty() || !self.mail.can_send().await? {
            return Ok(());
        }
        let Some(holder) = self.find(company, holder).await? else { return Ok(()) };
        let mut labels = Vec::new();
        for member in members {
            labels.extend(self.find(company, member).await?.as_ref().map(Participant::label));
        }
        let _one_at_a_time = self.telling.lock().await;
        self.mail.tell_holder(company.election(), &holder, &labels, news).await
    }
}

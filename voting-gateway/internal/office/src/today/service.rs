//! Asks the other services about each election that somebody runs.

use std::sync::Arc;
use std::time::Duration;

use voting_api::full::Fields;
use voting_api::{GuardStanding, HelperDuty, Today, TodayItem, TodayKind};
use voting_core::election::{Phase, SERVER_TRUSTEE};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_core::time::Timestamp;
use voting_gateway_accounts::accounts::Account;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::Elections;
use voting_gateway_elections::elections::disclosure::is_held;
use voting_gateway_elections::elections::partnered::awaits_partner;
use voting_gateway_elections::partner::Stop;
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_ledger::ledger::visibility::is_visible;
use voting_gateway_mailings::mail::Mail;
use voting_gateway_nominations::nominations::Nominations;
use voting_gateway_rolls::proposals::Request;
use voting_gateway_rolls::roll::Rolls;

use super::mailings::{lacks_result, missed, missing_links, stuck};
use super::phases::{DAY, awaits_tellers, awaits_trustees, counted, is_guarded, item, progress, sitting, step, timed};
use crate::erasure::Erasures;
use crate::striking::Strikes;

/// Mailing a result, and publishing a meeting's held figures, are optional. Who has not done it after this long does not want to.
const AFTERMATH: Duration = DAY.saturating_mul(14);
/// An erasure is listed this long before it is due, so that there is time for a hold.
const ERASURE_NOTICE: Duration = DAY.saturating_mul(7);

/// The services that know what needs an organiser.
pub struct Desk<'a> {
    pub elections: &'a Elections,
    pub erasures: &'a Erasures,
    pub ledgers: &'a Ledgers,
    pub mail: &'a Mail,
    pub nominations: &'a Nominations,
    pub rolls: &'a Rolls,
    pub strikes: &'a Strikes,
}

/// What is the same for all elections.
struct Conditions {
    now: Timestamp,
    sends_mail: bool,
    is_mail_paused: bool,
    has_retention: bool,
}

impl Desk<'_> {
    /// Returns what needs `account` in the elections and meetings that it `runs`. No roll of a finished one is read.
    pub async fn today(
        &self,
        account: &Account,
        runs: &(dyn Fn(ElectionId) -> bool + Sync),
        now: Timestamp,
    ) -> Result<Today, Problem> {
        let conditions = Conditions {
            now,
            sends_mail: self.mail.can_send().await?,
            is_mail_paused: self.mail.pause().await?.is_some(),
            has_retention: self.erasures.retention().await?.is_some(),
        };
        let calls = self.nominations.open_calls().await?;
        let mut today = Fields::<Today> { needs: Vec::new(), under_way: Vec::new() }.build();
        for election in self.own(runs) {
            if self.ledgers.is_concluded(&election) {
                today.needs.extend(self.afterwards(&election, &conditions).await?);
                continue;
            }
            let partner = self.elections.partner_of(&election).await?;
            let standing = partner.as_ref().map(|partner| &partner.standing);
            let stop = standing.and_then(Stop::anywhere);
            today.needs.extend(standing.and_then(|standing| self.with_partner(&election, standing)));
            // A meeting can go on with other votes.
            if !election.is_meeting() && stop.is_some_and(|stop| stop.remedy.is_cancellation()) {
                continue;
            }
            let tie = self.has_open_tie(&election).await?.then(|| item(TodayKind::DecideTie, &election));
            match tie.or_else(|| self.next_step(&election, now)) {
                Some(next) => today.needs.push(next),
                None if stop.is_none() && self.elections.awaits_second_close(&election).await? => {
                    today.needs.push(item(TodayKind::CountVotes, &election));
                }
                // It is not being counted.
                None if stop.is_some() && election.phase() == Phase::Closed => {}
                None => {
                    let call = calls.iter().find(|(called, _)| called.id() == election.id()).map(|(_, call)| call);
                    today.under_way.push(progress(&election, call));
                }
            }
            today.needs.extend(self.decisions(&election, account).await?);
            // A draft's mailing is its call for nominations.
            let mailings = self.mail.mailings(election.id()).await?;
            today.needs.extend(stuck(&election, &mailings, conditions.is_mail_paused));
            if matches!(election.phase(), Phase::Scheduled | Phase::Open) {
                let reach = self.rolls.reach(election.id(), conditions.sends_mail).await?;
                let missed = missed(self.mail, election.id(), &mailings, reach).await?;
                today.needs.extend(missing_links(&election, &mailings, reach, missed));
            }
        }
        for items in [&mut today.needs, &mut today.under_way] {
            items.sort_by_cached_key(|item| (item.kind, item.at.is_none(), item.at.clone(), item.title.clone()));
        }
        Ok(today)
    }

    /// Returns what needs a helper who has only this duty in an election or a meeting.
    pub fn on_duty(&self, election: &Arc<ElectionState>, duty: HelperDuty, now: Timestamp) -> Option<TodayItem> {
        match duty {
            HelperDuty::Door => sitting(election, now),
            HelperDuty::Teller => {
                let mut counts = self.ledgers.votes_of(election);
                counts.push(Arc::clone(election));
                counts.iter().any(|count| awaits_tellers(count)).then(|| item(TodayKind::CountPaper, election))
            }
            _ => None,
        }
    }

    /// Returns the elections and meetings that somebody runs, unless they are erased. A meeting stands for its votes.
    fn own(&self, runs: &(dyn Fn(ElectionId) -> bool + Sync)) -> Vec<Arc<ElectionState>> {
        let all = self.ledgers.chains().snapshot();
        let own = all.elections().filter(|one| one.meeting_id().is_none() && is_visible(one, true) && runs(one.id()));
        own.filter(|one| self.ledgers.erased_at(one.id()).is_none()).cloned().collect()
    }

    fn next_step(&self, election: &ElectionState, now: Timestamp) -> Option<TodayItem> {
        let are_trustees_awaited = match election.phase() {
            Phase::Draft if is_guarded(election) => {
                let invitations = self.elections.invitations(election.id());
                let all = &election.definition().secrecy.trustees()?.trustees;
                all.iter().any(|trustee| trustee.name != SERVER_TRUSTEE && invitations.is_awaited(trustee))
            }
            Phase::Closed if election.is_meeting() => self.ledgers.votes_of(election).iter().any(|vote| awaits_trustees(vote)),
            _ => false,
        };
        if are_trustees_awaited { Some(item(TodayKind::TrusteesAwaited, election)) } else { step(election, now) }
    }

    /// Whether the count of an election, or of one of a meeting's votes, waits for a person to decide a tie.
    async fn has_open_tie(&self, election: &Arc<ElectionState>) -> Result<bool, Problem> {
        let mut counts = self.ledgers.votes_of(election);
        counts.push(Arc::clone(election));
        for count in counts {
            if self.elections.open_tie(&count).await?.is_some() {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Says whether an election's partner has stopped, or a count is waiting for it.
    fn with_partner(&self, election: &Arc<ElectionState>, standing: &GuardStanding) -> Option<TodayItem> {
        if standing.is_stopped || Stop::anywhere(standing).is_some() {
            return Some(item(TodayKind::PartnerStopped, election));
        }
        let is_awaited = awaits_partner(election) || self.ledgers.votes_of(election).iter().any(|vote| awaits_partner(vote));
        is_awaited.then(|| item(TodayKind::PartnerAwaited, election))
    }

    /// Returns the requests that wait for a decision of `account`.
    async fn decisions(&self, election: &ElectionState, account: &Account) -> Result<Vec<TodayItem>, Problem> {
        let (id, phase) = (election.id(), election.phase());
        let mut items = Vec::new();
        if matches!(phase, Phase::Scheduled | Phase::Open) {
            let requests = self.rolls.late_requests(id).await?;
            items.extend(counted(TodayKind::ApproveLateVoters, election, awaiting(&requests, account)));
        }
        if matches!(phase, Phase::Scheduled | Phase::Open | Phase::Closed) && !election.is_meeting() {
            let requests = self.elections.withdrawal_requests(id).await?;
            items.extend(counted(TodayKind::ApproveWithdrawal, election, awaiting(&requests, account)));
        }
        items.extend(counted(TodayKind::ApproveStrike, election, self.strikes.awaiting(election, account).await?));
        let waiting = self.nominations.waiting(id).await?;
        items.extend(counted(TodayKind::DecideNominations, election, waiting as u64));
        // They cannot be closed while one waits.
        if waiting == 0 && self.nominations.is_overdue(election).await? {
            items.push(item(TodayKind::CloseNominations, election));
        }
        Ok(items)
    }

    /// Returns what is left to do once an election or a meeting is over.
    async fn afterwards(&self, election: &Arc<ElectionState>, conditions: &Conditions) -> Result<Vec<TodayItem>, Problem> {
        let mut items = Vec::new();
        let is_recent = election.acts().last().is_some_and(|last| conditions.now < last.timestamp.saturating_add(AFTERMATH));
        if is_recent && election.phase() != Phase::Cancelled {
            if self.ledgers.votes_of(election).iter().any(|vote| is_held(vote)) {
                items.push(item(TodayKind::HeldResult, election));
            }
            let mailings = self.mail.mailings(election.id()).await?;
            items.extend(stuck(election, &mailings, conditions.is_mail_paused));
            if conditions.sends_mail && lacks_result(&mailings) {
                items.push(item(TodayKind::MailResult, election));
            }
        }
        if conditions.has_retention {
            let due = self.erasures.status(election).await?.due_at.and_then(|due| due.parse::<Timestamp>().ok());
            let near = due.filter(|due| *due <= conditions.now.saturating_add(ERASURE_NOTICE));
            items.extend(near.map(|due| timed(TodayKind::ErasureDue, election, due)));
        }
        Ok(items)
    }
}

fn awaiting<M>(requests: &[Request<M>], account: &Account) -> u64 {
    requests.iter().filter(|request| request.awaits(account)).count() as u64
}

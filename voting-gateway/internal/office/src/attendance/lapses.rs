//! Finds the proxies under which nobody will vote, so that none lapses in silence.
//!
//! The warnings follow from the state, not from the step that caused it. So they are the same in whichever order the steps came,
//! everyone concerned sees them, and they go away when the matter is put right.

use std::sync::{Arc, LazyLock};

use voting_api::codes::Code;
use voting_api::{ProxyLapse, ProxyWarning, VoterStanding};
use voting_core::election::Phase;
use voting_core::entry::AttendanceChange;
use voting_core::ids::Pseudonym;
use voting_core::state::{Attendee, ElectionState};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::few_people::{has_voted_in_person, questions_left_to_few};
use voting_gateway_ledger::ledger::members::grantors;
use voting_gateway_rolls::roll::{Company, Participant};

use super::history::{has_left, held_by};
use super::service::Door;

impl Door {
    /// Returns the warnings about somebody's own proxy, and about those that they hold.
    pub(super) async fn warnings_for(
        &self,
        election: &ElectionState,
        company: &Company,
        person: &Participant,
    ) -> Result<Vec<ProxyWarning>, Problem> {
        if !takes_proxies(election) {
            return Ok(Vec::new());
        }
        let own = company.pseudonym(person);
        let mut warnings = self.warnings_about(election, company, [&[own][..], held_by(election, &own)].concat()).await?;
        warnings.extend(self.not_carried_over(election, Some(person.label().as_str())).await?);
        Ok(warnings)
    }

    /// Returns the warnings about all proxies of a meeting or an election, sorted by the members' names.
    pub async fn all_warnings(&self, election: &ElectionState) -> Result<Vec<ProxyWarning>, Problem> {
        if !takes_proxies(election) {
            return Ok(Vec::new());
        }
        let members = grantors(election.attendance()).into_iter().collect();
        let company = self.company(election).await?;
        let mut warnings = self.warnings_about(election, &company, members).await?;
        warnings.extend(self.not_carried_over(election, None).await?);
        warnings.sort_by(|one, other| one.member.cmp(&other.member));
        Ok(warnings)
    }

    /// Refuses a new holder while the present one has yet to cast the member's ballot in a called vote. The grant would end that
    /// proxy at once, and the new one applies only from the next vote. A revocation is the member's right, and is only warned of.
    pub(super) fn check_holder_is_done(
        &self,
        meeting: &ElectionState,
        member: &Pseudonym,
        change: AttendanceChange,
    ) -> Result<(), Problem> {
        let AttendanceChange::Grant { holder } = change else { return Ok(()) };
        let Some(absent) = meeting.attendance().member(member).filter(|attendee| !attendee.is_present) else { return Ok(()) };
        let Some(proxy) = absent.proxy.filter(|proxy| proxy.holder != holder) else { return Ok(()) };
        let is_in_use = self.called_vote(meeting).is_some_and(|vote| {
            has_yet_to_vote(&vote, member, absent) && vote.vote().is_some_and(|call| call.was_represented(member, proxy.number))
        });
        if is_in_use { Err(Code::ProxyInUse.into()) } else { Ok(()) }
    }

    async fn warnings_about(
        &self,
        election: &ElectionState,
        company: &Company,
        members: Vec<Pseudonym>,
    ) -> Result<Vec<ProxyWarning>, Problem> {
        let called = self.called_vote(election);
        let mut warnings = Vec::new();
        let left_to_few = LazyLock::new(|| questions_left_to_few(election));
        for member in members {
            let Some(absent) = election.attendance().member(&member).filter(|attendee| !attendee.is_present) else { continue };
            let now = called.as_ref().and_then(|vote| lapse_in_vote(election, vote, &member, absent));
            let mut risk = None;
            if let Some(proxy) = absent.proxy
                && left_to_few.iter().any(|contest| election.terms().may_answer(*contest, absent.entitlement))
                && !has_voted_in_person(election, &member)
            {
                risk = Some((ProxyLapse::TooFewPeople, proxy.holder));
            }
            for (kind, holder) in [now, lapse_from_now_on(election, &member, absent), risk].into_iter().flatten() {
                let member = self.name_of(company, &member).await?;
                let holder = self.name_of(company, &holder).await?;
                warnings.push(ProxyWarning::new(kind, member.to_string(), holder.to_string()));
            }
        }
        Ok(warnings)
    }

    fn called_vote(&self, meeting: &ElectionState) -> Option<Arc<ElectionState>> {
        self.ledgers.votes_of(meeting).into_iter().find(|vote| vote.phase() == Phase::Open && vote.is_called())
    }
}

/// Whether proxies can be granted and used now.
pub(super) fn takes_proxies(election: &ElectionState) -> bool {
    election.terms().proxies().is_some() && matches!(election.phase(), Phase::Scheduled | Phase::Open)
}

/// Returns why no holder can cast an absent member's ballot in a called vote, and the holder concerned.
fn lapse_in_vote(
    meeting: &ElectionState,
    vote: &ElectionState,
    member: &Pseudonym,
    absent: &Attendee,
) -> Option<(ProxyLapse, Pseudonym)> {
    let call = vote.vote().filter(|_| has_yet_to_vote(vote, member, absent))?;
    let at_call = call.proxy_at_call(member);
    if at_call == absent.proxy {
        return None;
    }
    let holder = absent.proxy.or(at_call)?.holder;
    if call.is_entitled(member) {
        return Some((ProxyLapse::OnlyInPerson, holder));
    }
    meeting.attendance().is_present(&holder).then_some((ProxyLapse::FromNextVote, holder))
}

/// Returns why an absent member's holder cannot be expected to vote, and that holder.
fn lapse_from_now_on(election: &ElectionState, member: &Pseudonym, absent: &Attendee) -> Option<(ProxyLapse, Pseudonym)> {
    let holder = absent.proxy.filter(|_| election.is_meeting() || has_yet_to_vote(election, member, absent))?.holder;
    let away = election.attendance().member(&holder).filter(|holder| !holder.is_present)?;
    if away.proxy.is_some() {
        return Some((ProxyLapse::NotPassedOn, holder));
    }
    has_left(election, &away.steps).then_some((ProxyLapse::HolderLeft, holder))
}

/// Whether a member has a question to answer, and no ballot either online or on paper.
fn has_yet_to_vote(vote: &ElectionState, member: &Pseudonym, attendee: &Attendee) -> bool {
    (0..vote.definition().contests.len()).any(|contest| vote.terms().may_answer(contest, attendee.entitlement))
        && !VoterStanding::has_voted(vote, member)
}

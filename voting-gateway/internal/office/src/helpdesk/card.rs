//! Puts a member's card together.

use std::sync::Arc;

use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{CardElection, CardLink, CardMissing, CardVoter, MemberCard, RollPlace, VoterStanding, VotingStatus};
use voting_core::election::Phase;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::ledger::members::own_key;
use voting_gateway_lists::columns::display_address;
use voting_gateway_lists::similar_names::{differ_in_generation, may_be_corrected};
use voting_gateway_rolls::members::Known;
use voting_gateway_rolls::roll::{Voter, check_changeable, check_extendable, typed_label};

use super::service::{Helpdesk, Runs, add_other_name, outdated};

impl Helpdesk {
    /// Returns the card of the person with this number or address, for all current elections that the caller runs.
    pub async fn card(&self, typed: &str, runs: Runs<'_>) -> Result<MemberCard, Problem> {
        let label = typed_label(typed);
        let member = self.members.known(&label).await?;
        let mut found = Vec::new();
        for election in self.current(runs) {
            let voter = match &member {
                Some(member) => self.on_roll(&election, member).await?,
                None => self.named(&election, &label).await?,
            };
            found.push((election, voter));
        }
        self.assemble(member, found).await
    }

    /// Returns their card for one election, in any phase. Here the roll's own labels come first.
    pub async fn card_in(&self, typed: &str, election: Arc<ElectionState>) -> Result<MemberCard, Problem> {
        let label = typed_label(typed);
        let (member, voter) = (self.members.known(&label).await, self.named(&election, &label).await?);
        let (member, voter) = match voter {
            // An address that several members share may still be one voter's label.
            Some(voter) => {
                (member.or_else(|problem| if problem.is(Code::InvalidRequest) { Ok(None) } else { Err(problem) })?, Some(voter))
            }
            None => match member? {
                Some(member) => {
                    let voter = self.on_roll(&election, &member).await?;
                    (Some(member), voter)
                }
                None => (None, None),
            },
        };
        self.assemble(member, vec![(election, voter)]).await
    }

    /// Finds the voter who has this label, or else is the only one at this address.
    pub(super) async fn named(&self, election: &ElectionState, label: &str) -> Result<Option<Voter>, Problem> {
        match self.rolls.voter(election.id(), label).await? {
            None if label.contains('@') => Ok(self.rolls.only_voter_at(election, label).await?),
            found => Ok(found),
        }
    }

    async fn assemble(
        &self,
        member: Option<Known>,
        found: Vec<(Arc<ElectionState>, Option<Voter>)>,
    ) -> Result<MemberCard, Problem> {
        let on_a_roll = found.iter().find_map(|(_, voter)| voter.as_ref()).map(|voter| (voter.label.clone(), voter.name.clone()));
        let listed = member.as_ref().map(|member| (member.record.label.clone(), member.record.name.clone()));
        let nobody = || Problem::new(Code::UnknownMember, "neither the member list nor a current roll has this number or address");
        let (label, name) = listed.or(on_a_roll).ok_or_else(nobody)?;
        let mut elections = Vec::new();
        for (election, voter) in found {
            // Somebody who is in no member list cannot be added to a roll from it.
            if voter.is_some() || member.is_some() {
                elections.push(self.part(&election, member.as_ref(), voter).await?);
            }
        }
        Ok(Fields::<MemberCard> { label, name, member: member.map(|member| member.record), elections }.build())
    }

    /// Returns the part of a card that is about one election.
    pub(super) async fn part(
        &self,
        election: &ElectionState,
        member: Option<&Known>,
        voter: Option<Voter>,
    ) -> Result<CardElection, Problem> {
        let mut part = Fields::<CardElection> {
            id: election.id().to_string(),
            title: election.definition().title.clone(),
            is_meeting: election.is_meeting(),
            phase: election.phase().to_string(),
            voter: None,
            missing: None,
        }
        .build();
        match (voter, member) {
            (Some(voter), _) => part.voter = Some(self.entry(election, member, voter).await?),
            (None, Some(member)) => part.missing = Some(self.missing(election, member).await?),
            (None, None) => {}
        }
        Ok(part)
    }

    async fn entry(&self, election: &ElectionState, member: Option<&Known>, voter: Voter) -> Result<CardVoter, Problem> {
        let id = election.id();
        let phase = election.phase();
        let mut entry = Fields::<CardVoter> {
            label: voter.label.clone(),
            name: voter.name.clone(),
            email: voter.mail_address().map(display_address),
            postal: voter.postal.clone(),
            language: voter.language.clone(),
            undeliverable: voter.undeliverable.clone(),
            outdated: Vec::new(),
            link: self.way_to(election, &voter).await?,
            link_also_at: None,
            link_use: None,
            has_key: false,
            has_voted: None,
            is_present: None,
            has_no_question: false,
            is_letter_out: self.rolls.is_letter_out(id, &voter).await?,
            audit_id: None,
            history: self.events(id, &voter).await?,
        }
        .build();
        if let Some(secret) = self.rolls.keyring().load(id).await? {
            let (pseudonym, place) =
                (secret.pseudonym(&voter.label), RollPlace::Listed(Some(self.rolls.entitlement(election, &voter))));
            let standing = VoterStanding::of_voter(election, election, Some(&pseudonym), place, &|_| true);
            let has_ballots = matches!(phase, Phase::Open | Phase::Closed | Phase::Tallied | Phase::Published);
            entry.has_key = own_key(election, &pseudonym).is_some();
            entry.has_voted = (has_ballots && !election.is_meeting()).then_some(standing.voted.is_some());
            entry.is_present =
                (phase == Phase::Open && election.is_meeting()).then(|| election.attendance().is_present(&pseudonym));
            entry.link_use = if voter.key.is_none() { self.rolls.link_use(election, &pseudonym) } else { None };
            entry.has_no_question = !election.is_meeting() && standing.status == VotingStatus::NoQuestion;
            entry.audit_id = Some(self.rolls.audit_id(id, &voter.label).await?);
        }
        if !matches!(entry.link, CardLink::Over | CardLink::Struck | CardLink::OwnKey) {
            entry.link_also_at = self.link_also_at(id, &voter).await?;
        }
        if let Some(member) = member {
            entry.outdated = outdated(&voter, &member.record);
            // A roll from another file may know more than the list does, but a link must not go on to the last holder's inbox.
            let name = &member.voter.name;
            let has_other_name = !may_be_corrected(&voter.name, name) || differ_in_generation(&voter.name, name);
            let drops_email = member.list_has_emails && has_other_name;
            entry.outdated.retain(|fact| !fact.new.is_empty() || (drops_email && fact.fact == "email"));
            add_other_name(&mut entry.outdated, &voter, member);
        }
        Ok(entry)
    }

    /// Says how a voter's link can get to them.
    pub(super) async fn way_to(&self, election: &ElectionState, voter: &Voter) -> Result<CardLink, Problem> {
        let (can_send, has_called) = (self.mail.can_send().await?, self.mail.call_to_resend(election).await?.is_some());
        let is_struck = self.rolls.is_struck(election, &voter.label).await?;
        Ok(match election.phase() {
            _ if is_struck => CardLink::Struck,
            _ if voter.key.is_some() => CardLink::OwnKey,
            Phase::Closed | Phase::Tallied | Phase::Published | Phase::Cancelled => CardLink::Over,
            _ if election.frozen_roll().is_some() => CardLink::Frozen,
            Phase::Draft | Phase::Ready if !has_called => CardLink::NotAnnounced,
            _ if !can_send => CardLink::NoMailServer,
            _ if voter.mail_address().is_none() => CardLink::NoAddress,
            Phase::Draft | Phase::Ready | Phase::Scheduled | Phase::Open => CardLink::Mailable,
        })
    }

    pub(super) async fn missing(&self, election: &ElectionState, member: &Known) -> Result<CardMissing, Problem> {
        let needs_approval = check_extendable(election).is_ok();
        let can_be_added = needs_approval || check_changeable(election).is_ok();
        let mut missing = Fields::<CardMissing> { needs_approval, can_be_added, request: None, asked_by: None }.build();
        if needs_approval {
            let requests = self.rolls.late_requests(election.id()).await?;
            let waiting = requests.into_iter().find(|request| {
                request.answer.as_ref().is_none_or(|answer| answer.agrees && !answer.is_done)
                    && request.proposal.voters.iter().any(|voter| member.labels.contains(&voter.label))
            });
            (missing.request, missing.asked_by) = waiting.map(|request| (request.number, request.asked.name)).unzip();
        }
        Ok(missing)
    }
}

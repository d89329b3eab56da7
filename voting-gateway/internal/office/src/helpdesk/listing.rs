//! Changes a member in the list, and takes members from the list onto a roll.

use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{CardElection, CardLink, MemberGroup, MemberSaved, OutdatedRoll, RollAddition};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_accounts::accounts::Account;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::members::{Known, MemberEdit, Saved};
use voting_gateway_rolls::proposals::Request;
use voting_gateway_rolls::roll::{LateVoters, List, check_changeable, typed_label};

use super::service::{Helpdesk, Runs, add_other_name, name_of, outdated};

impl Helpdesk {
    /// Adds a member to the list or replaces their entry, and finds the caller's current rolls that have their old address or name.
    pub async fn save(&self, mut edit: MemberEdit, runs: Runs<'_>) -> Result<MemberSaved, Problem> {
        self.check_unclaimed(&edit).await?;
        // Otherwise a roll that knows them only by their old address would seem to lack them, and could get them twice.
        if let Some(address) = self.members.abandoned_address(&edit).await?
            && self.is_on_a_roll(&address).await?
        {
            edit.remember(address);
        }
        let Saved { before, after } = self.members.put(edit).await?;
        let is_new = before.is_none();
        let has_changed = before.as_ref().is_none_or(|before| before.record.version != after.record.version);
        let mut outdated_rolls = Vec::new();
        let has_moved = |before: &Known| before.record.email != after.record.email || before.record.postal != after.record.postal;
        if let Some(before) = before.filter(|before| has_moved(before) || before.voter.name != after.voter.name) {
            for election in self.current(runs) {
                outdated_rolls.extend(self.outdated_roll(&election, &before, &after).await?);
            }
        }
        Ok(Fields::<MemberSaved> { is_new, has_changed, member: after.record, outdated_rolls }.build())
    }

    async fn outdated_roll(
        &self,
        election: &ElectionState,
        before: &Known,
        after: &Known,
    ) -> Result<Option<OutdatedRoll>, Problem> {
        let Some(voter) = self.on_roll(election, before).await? else { return Ok(None) };
        // An address that already differed was chosen for this election.
        let chosen = outdated(&voter, &before.record);
        let mut facts = outdated(&voter, &after.record);
        facts.retain(|fact| chosen.iter().all(|other| other.fact != fact.fact));
        add_other_name(&mut facts, &voter, after);
        if facts.is_empty() {
            return Ok(None);
        }
        let title = election.definition().title.clone();
        Ok(Some(Fields::<OutdatedRoll> { facts, election: election.id().to_string(), title, label: voter.label }.build()))
    }

    /// Refuses a label by which a current roll still knows another member. Their cards would lead to one and the same code.
    async fn check_unclaimed(&self, edit: &MemberEdit) -> Result<(), Problem> {
        let label = edit.label();
        let Some(other) = self.members.formerly(label).await?.filter(|other| !edit.is_about(other)) else { return Ok(()) };
        if self.is_on_a_roll(label).await? {
            return Err(Problem::worded(Code::MemberExists, "refusal-label-still-used", &[("other", &other), ("label", label)]));
        }
        Ok(())
    }

    /// Whether the roll of any current election has this label, whoever runs it.
    async fn is_on_a_roll(&self, label: &str) -> Result<bool, Problem> {
        for election in self.current(&|_| true) {
            if self.rolls.voter(election.id(), label).await?.is_some() {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Returns the members in these groups as voters for a roll. Whoever it has under a former label keeps that, and gets no
    /// second vote.
    pub async fn voters_for(&self, election: ElectionId, groups: Vec<MemberGroup>) -> Result<List, Problem> {
        let (mut list, renamed) = (self.members.voters(groups).await?, self.members.renamed().await?);
        for voter in &mut list.voters {
            let Some(labels) = renamed.get(&voter.label) else { continue };
            let Some(known) = self.first_of(election, labels).await? else { continue };
            let label = std::mem::replace(&mut voter.label, known.label);
            if voter.email.is_none() && label != voter.label && label.contains('@') {
                voter.email = Some(label);
            }
        }
        Ok(list)
    }

    /// Puts a member on a draft's roll, or asks a second organiser to add them to an announced one. It is safe to repeat.
    pub async fn add_to_roll(
        &self,
        election: &ElectionState,
        addition: &RollAddition,
        account: &Account,
    ) -> Result<CardElection, Problem> {
        self.members.check_current().await?;
        let member = self.members.known(&typed_label(&addition.member)).await?.ok_or(Code::UnknownMember)?;
        if self.on_roll(election, &member).await?.is_none() && self.missing(election, &member).await?.request.is_none() {
            let mut list = List::default();
            member.voter.clone().copy_into(&mut list);
            if check_changeable(election).is_ok() {
                self.rolls.enrol(election.id(), &list).await?;
            } else {
                let reason = addition.reason.as_deref().unwrap_or_default();
                self.rolls.request_invited_late_voters(election, account, &list, reason).await?;
            }
        }
        let voter = self.on_roll(election, &member).await?;
        self.part(election, Some(&member), voter).await
    }

    /// Answers a request for late voters. An approval also mails their invitations, if the request says so and the others have
    /// had theirs. Approving again resumes that too.
    pub async fn answer_late_voters(
        &self,
        election: &ElectionState,
        account: &Account,
        number: u32,
        agrees: bool,
    ) -> Result<Request<LateVoters>, Problem> {
        let id = election.id();
        let request = self.rolls.answer_late_voters(id, account, number, agrees).await?;
        if agrees && request.proposal.are_invited && self.mail.has_mailed_links(id).await? {
            for proposed in &request.proposal.voters {
                // Only the entry on the roll has their link.
                let Some(voter) = self.rolls.voter(id, &proposed.label).await? else { continue };
                let is_due = self.mail.deliveries_to(id, &voter.label).await?.is_empty();
                if is_due && self.way_to(election, &voter).await? == CardLink::Mailable {
                    self.mail.mail_link(id, &voter, Some(name_of(account))).await?;
                }
            }
        }
        Ok(request)
    }
}

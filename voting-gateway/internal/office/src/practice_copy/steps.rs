//! The steps of a copy, between the services of two gateways.

use std::sync::Arc;

use futures_util::future::BoxFuture;
use voting_api::{NO_END, NO_START, OrganisationProfile, PracticeDifference, VoteDifference};
use voting_core::election::{Charter, ElectionDefinition, Secrecy, Terms, Timing};
use voting_core::ids::{ElectionId, PartitionId};
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::Elections;
use voting_gateway_elections::elections::custody::is_server_alone;
use voting_gateway_elections::elections::derive::{Start, derive};
use voting_gateway_ledger::files::Files;
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_mail::template::Language;
use voting_gateway_mailings::mail::Mail;
use voting_gateway_meetings::meetings::Meetings;
use voting_gateway_rolls::organisation::Organisation;
use voting_gateway_rolls::roll::{List, Rolls, Unlisted, Voter};

use super::charter::{Sizes, marked, without_nominations};
use super::voters::{Shape, audiences};

/// The real voters who are looked at. The store has them in the order of a hash, so the first ones are a fair sample.
const SAMPLE_LEN: usize = 1_000;
/// All files of a practice, which keeps them in memory.
const MAX_FILE_BYTES: u64 = 32 * 1024 * 1024;

/// The services of one gateway.
#[derive(Clone, Copy)]
pub struct Services<'a> {
    /// The name that members see as the organiser's.
    pub office: &'a str,
    pub ledgers: &'a Ledgers,
    pub files: &'a Files,
    pub organisation: &'a Organisation,
    pub rolls: &'a Rolls,
    pub elections: &'a Elections,
    pub meetings: &'a Meetings,
    pub mail: &'a Mail,
}

/// The draft in a practice.
pub struct Copied {
    pub id: ElectionId,
    /// The first one is left to the organiser.
    pub voters: Vec<Voter>,
    pub differences: Vec<PracticeDifference>,
    /// How its ballots differ from the original's.
    pub ballot_differences: Vec<VoteDifference>,
}

impl<'a> Services<'a> {
    /// Sets up a marked draft like `original` of the gateway `real`, with this many invented voters. The mark is in `language`, or
    /// else in that of the original's mails.
    pub fn copy_from(
        self,
        real: Self,
        original: &'a Arc<ElectionState>,
        count: u32,
        language: Option<Language>,
    ) -> BoxFuture<'a, Result<Copied, Problem>> {
        Box::pin(async move {
            let sample = real.rolls.page(original.id(), None, SAMPLE_LEN).await?;
            let shape = Shape::of(&sample.into_iter().map(|(_, voter)| voter).collect::<Vec<_>>());
            let (voters, sizes) = (shape.invent(count), Sizes { real: original.roll_size(), invented: count });
            let votes = if original.is_meeting() { real.ledgers.votes_of(original) } else { Vec::new() };
            let mail_settings = real.mail.mail_settings(original.id()).await?;

            self.copy_look(real.organisation).await?;
            let with_files = [std::slice::from_ref(original), votes.as_slice()].concat();
            let has_all_files = self.files.copy_from(real.files, &with_files, MAX_FILE_BYTES).await?;
            let id = self.rolls.keyring().new_id(PartitionId::MAIN)?;
            let language = language.unwrap_or(mail_settings.language);
            let derived = derive(original, Start::Afresh, |charter| {
                Ok(marked(without_nominations(self.charter_like(charter, id, sizes), language), language))
            })?;
            let mut ballot_differences = derived.differences.ballot;
            self.create(derived.charter, &voters).await?;
            self.mail.set_mail_settings(id, mail_settings).await?;
            let procedure = original.proceedings().procedure();
            let is_scaled = |election: &ElectionState| sizes.terms(election.terms().clone()) != *election.terms();
            let has_other_thresholds =
                is_scaled(original) || votes.iter().any(|vote| is_scaled(vote)) || sizes.procedure(procedure) != procedure;
            if original.is_meeting() {
                let adapt = move |Charter { definition, terms }: Charter| {
                    without_nominations(Charter { definition, terms: sizes.terms(terms) }, language)
                };
                ballot_differences
                    .extend(self.meetings.copy_agenda(original, votes, id, sizes.procedure(procedure), &adapt).await?);
            }

            let (definition, terms) = (original.definition(), original.terms());
            let differences = [
                (PracticeDifference::Trustees, definition.secrecy != Secrecy::Open && !is_server_alone(definition)),
                (PracticeDifference::Dates, (definition.opens_at, definition.closes_at) != (NO_START, NO_END)),
                (PracticeDifference::Weights, shape.is_weighted()),
                (PracticeDifference::Groups, !terms.audiences().is_empty()),
                (PracticeDifference::Thresholds, has_other_thresholds),
                (PracticeDifference::Files, !has_all_files),
            ];
            let differences = differences.into_iter().filter_map(|(difference, applies)| applies.then_some(difference)).collect();
            Ok(Copied { id, voters, differences, ballot_differences })
        })
    }

    /// Announces the draft, and opens it.
    pub fn open(self, id: ElectionId) -> BoxFuture<'a, Result<(), Problem>> {
        Box::pin(async move {
            let draft = self.meetings.current(id)?;
            if draft.is_meeting() {
                return self.meetings.open(id).await;
            }
            self.elections.publish(&draft, None).await?;
            let announced = self.meetings.current(id)?;
            self.elections.open(&announced).await
        })
    }

    /// The contact stays behind, because it is a real person.
    async fn copy_look(&self, real: &Organisation) -> Result<(), Problem> {
        let OrganisationProfile { name, colour, country, .. } = real.profile().await?;
        self.organisation.replace_profile(&OrganisationProfile { name, colour, country, ..OrganisationProfile::default() }).await?;
        let logo = real.logo().await?;
        Ok(self.organisation.set_logo(logo.as_ref()).await?)
    }

    /// Starts from the whole charter as it stands, and removes what would make the organiser wait: dates and trustees.
    fn charter_like(&self, Charter { definition, terms }: Charter, id: ElectionId, sizes: Sizes) -> Charter {
        let secrecy =
            if definition.secrecy == Secrecy::Open { Secrecy::Open } else { self.elections.invitations(id).server_alone() };
        let definition = ElectionDefinition {
            id,
            opens_at: NO_START,
            closes_at: NO_END,
            timing: Timing::Officer,
            secrecy,
            registrar: self.ledgers.registrar(),
            created_by: self.office.to_owned(),
            ..definition
        };
        Charter { definition, terms: sizes.terms(terms.with_key_terms_of(&Terms::default())) }
    }

    async fn create(&self, charter: Charter, voters: &[Voter]) -> Result<(), Problem> {
        let (id, mut audiences) = (charter.definition.id, audiences(charter.terms.audiences(), voters)?);
        for audience in &mut audiences {
            audience.is_declared = charter.terms.quorum().is_some();
        }
        let charter = self.meetings.without_missing_files(charter).await?;
        self.elections.create(charter, &audiences).await?;
        let mut list = List::default();
        for voter in voters {
            voter.clone().copy_into(&mut list);
        }
        self.rolls.fill(id, &list, Unlisted::Kept).await.map(drop)
    }
}

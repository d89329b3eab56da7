//! Tells voters that their election was corrected, cancelled or replaced: in a mailing of its own, and in every later mail.
//!
//! Such a mailing has no personal link. So it goes to everybody, even where voters sign in and were never mailed one.

use voting_api::codes::Code;
use voting_api::{ElectionNews, ReplacedElection};
use voting_core::election::Phase;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::corrections::corrections;
use voting_gateway_elections::elections::replacement::replaced_election;
use voting_gateway_elections::remarks;
use voting_gateway_mail::template::{Kind, Language};

use super::queue::Mailing;
use super::service::Mail;

impl Mail {
    /// Queues a mail to everybody on the roll. `by` is its author's name.
    pub async fn tell_voters(
        &self,
        election: &ElectionState,
        news: ElectionNews,
        by: String,
        reply_to: Option<String>,
    ) -> Result<Mailing, Problem> {
        self.current().await?.check_can_send()?;
        self.ledgers.check_not_erased(election.id())?;
        let kind = if news == ElectionNews::Cancelled { Kind::Cancelled } else { Kind::Corrected };
        if let Some(reason) = self.why_no_news(kind, election) {
            return Err(Problem::new(Code::WrongPhase, reason));
        }
        let language = self.mail_settings(election.id()).await?.language;
        let mailing = Mailing::new(kind, language, by, reply_to, self.clock.now());
        Ok(self.start_mailing(election.id(), mailing).await?.ok_or(Code::TooManyMailings)?)
    }

    /// Says why a mail about a correction or a cancellation would be wrong now. Other kinds of mail are not its concern.
    pub(super) fn why_no_news(&self, kind: Kind, election: &ElectionState) -> Option<String> {
        let (id, phase) = (election.id(), election.phase());
        let reason = match kind {
            Kind::Corrected if !matches!(phase, Phase::Scheduled | Phase::Open) => return Some(format!("the election is {phase}")),
            Kind::Corrected if corrections(&self.ledgers.chains().of(id).replica.state(), id).is_empty() => {
                "nothing has been corrected"
            }
            Kind::Cancelled if phase != Phase::Cancelled || !election.was_announced() => "no announced election was cancelled",
            // It could arrive after the new invitation, which has the same title.
            Kind::Cancelled if !self.rolls.lineage().successors(election).is_empty() => {
                "the election has been replaced, and the new invitation says so"
            }
            _ => return None,
        };
        Some(reason.to_owned())
    }

    /// Whether an election replaces one in which people may have voted.
    pub(super) fn asks_again(&self, election: &ElectionState) -> bool {
        replaced_election(self.rolls.lineage(), election.id()).is_some_and(|earlier| earlier.was_open)
    }

    /// Returns the paragraphs that a mail has whatever its text.
    pub(super) fn remarks(&self, election: &ElectionState, kind: Kind, language: Language) -> Vec<String> {
        match kind {
            Kind::Recorded => Vec::new(),
            Kind::Cancelled => {
                // What a meeting has decided before its cancellation stands.
                let void = (!election.is_meeting()).then(|| language.text("mail-cancelled-void"));
                void.into_iter().chain(election.cancel_reason().map(|reason| remarks::reason(reason, language))).collect()
            }
            _ => self.remarks_on_wording(election, replaced_election(self.rolls.lineage(), election.id()).as_ref(), language),
        }
    }

    /// Returns a paragraph for each correction, after one about the `replaced` election if that is given.
    pub(super) fn remarks_on_wording(
        &self,
        election: &ElectionState,
        replaced: Option<&ReplacedElection>,
        language: Language,
    ) -> Vec<String> {
        let id = election.id();
        let corrected = corrections(&self.ledgers.chains().of(id).replica.state(), id);
        remarks::paragraphs(replaced, &corrected, language, self.post().zone())
    }
}

//! The mail that tells a voter that they have been struck from the roll.

use serde::{Deserialize, Serialize};
use voting_core::entry::Determination;
use voting_core::ids::{ElectionId, Pseudonym};
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_base::store::RecordKind;
use voting_gateway_mail::template::{Draft, Language, Values};

use super::service::Mail;
use super::{Letter, compose};

/// The tag of these mails. During an upgrade, an older gateway would stop at one in its own queue.
pub(super) const TAG: &str = RecordKind::StrikeMail.tag();

/// A queued mail. What it says comes from the ledger.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct StrikeMail {
    pub(super) election: ElectionId,
    pub(super) label: String,
}

impl StrikeMail {
    /// Composes the mail, or returns `None` if the voter cannot be reached, or a restore has undone the strike.
    pub(super) async fn compose(&self, mail: &Mail) -> Result<Option<Letter>, StoreError> {
        let Some(election) = mail.ledgers.chains().election(self.election) else { return Ok(None) };
        let Some(secret) = mail.rolls.keyring().load(self.election).await? else { return Ok(None) };
        let Some(reason) = reason_for(&election, secret.pseudonym(&self.label)) else { return Ok(None) };
        let Some(voter) = mail.rolls.voter(self.election, &self.label).await? else { return Ok(None) };
        let Some(address) = voter.working_address() else { return Ok(None) };
        let usual = mail.mail_settings(self.election).await?.language;
        let language = voter.language.as_deref().and_then(Language::of).unwrap_or(usual);
        let definition = election.charter().definition_in(language.as_str());
        let is_secret = definition.secrecy.trustees().is_some();
        let values = Values::from([
            ("name", voter.name.clone()),
            ("title", definition.title.clone()),
            ("organiser", definition.created_by.clone()),
            ("reason", reason.to_owned()),
            ("ballot", language.text(if is_secret { "mail-struck-ballot-secret" } else { "mail-struck-ballot-open" })),
        ]);
        let mut draft = Draft::new("mail-struck", language, values);
        draft.addressee = compose::addressee(mail, &election, &voter).await?;
        // No organiser sends this mail, so only the organisation's address can take a reply.
        draft.takes_replies = !mail.organisation.profile().await?.email.is_empty();
        compose::signed(mail, draft, (&voter.name, address)).await.map(Some)
    }
}

fn reason_for(election: &ElectionState, voter: Pseudonym) -> Option<&str> {
    election.determinations().iter().find_map(|determined| match &determined.determination {
        Determination::Strike { voters, reason } if voters.iter().any(|struck| struck.pseudonym == voter) => Some(reason.as_str()),
        _ => None,
    })
}

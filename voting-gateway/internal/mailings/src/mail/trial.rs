//! An administrator's test of the mail account.

use voting_api::MailTrial;
use voting_gateway_base::problem::Problem;
use voting_gateway_mail::template::{Draft, Values};

use super::notices::random_id;
use super::service::Mail;
use super::{Letter, PostError, compose};

impl Mail {
    /// Sends a mail to this address at once, and opens the mailbox with the bounces.
    pub async fn try_out(&self, to: String) -> Result<MailTrial, Problem> {
        let post = self.current().await?;
        post.check_can_send()?;
        let id = format!("t.{}", random_id()?);
        let letter = compose::signed(self, Draft::new("mail-trial", post.language(), Values::new()), ("", &to)).await?;
        let letter = Letter { id, ..letter };
        #[cfg(feature = "smtp")]
        let (sent, mailbox) = tokio::join!(self.hand_over(&letter), post.check_mailbox());
        #[cfg(not(feature = "smtp"))]
        let (sent, mailbox) = (self.hand_over(&letter).await, None::<Result<(), PostError>>);
        Ok(MailTrial {
            to,
            send_error: sent.err().map(|error| PostError::from(error).to_string()),
            has_mailbox: mailbox.is_some(),
            mailbox_error: mailbox.and_then(Result::err).map(|error| error.to_string()),
        })
    }
}

//! A closer look at a mailing: whom it would reach and what it would say, and what became of each mail.

use voting_api::full::{MailingModel, MailingPage, Mailings};
use voting_api::{MailDraft, MailKind, MailPreview, MailTested, MailedVoter};

use super::voters::PAGE_LEN;
use super::{Election, MailState, Mailing, RollEntry};
use crate::error::Result;
use crate::system::now;

impl Mailing {
    /// Returns the earlier mailing that [`Election::send`] would continue, or `None` if it would start a new one.
    #[must_use]
    pub fn continues<'a>(&self, all: &'a Mailings) -> Option<&'a MailingModel> {
        all.mailings.iter().find(|earlier| self.repeats(earlier, now()))
    }

    fn draft_for(&self, voter: Option<&str>) -> MailDraft {
        let new = &self.new;
        MailDraft { kind: new.kind, language: new.language, words: new.words.clone(), voter: voter.map(str::to_owned) }
    }
}

impl Election {
    /// Returns the voters whom [`Self::send`] would mail now, sorted by name. It reads the whole roll, as [`Self::voters`] does.
    ///
    /// The gateway also mails those whose link was replaced. It reminds a voter who has proxies left to cast, and none who may
    /// answer no question.
    pub async fn recipients(&self, mailing: &Mailing) -> Result<Vec<RollEntry>> {
        let (log, is_for_all) = (self.mail_log(mailing).await?, mailing.new.kind == MailKind::Result);
        let mut voters = self.roll_entries(None).await?;
        voters.retain(|voter| matches!(log.state_of(voter), MailState::NotSent | MailState::Waiting));
        voters.retain(|voter| is_for_all || voter.has_voted != Some(true));
        Ok(voters)
    }

    /// Returns the mail for the voter with this label, or else for the caller. Its link is a dummy.
    pub async fn preview_mail(&self, mailing: &Mailing, voter: Option<&str>) -> Result<MailPreview> {
        self.client().post(&self.path("/mailings/preview"), &mailing.draft_for(voter)).await
    }

    /// Sends the mail to the caller alone, with a dummy link.
    pub async fn send_test_mail(&self, mailing: &Mailing) -> Result<MailTested> {
        self.client().post(&self.path("/mailings/test"), &mailing.draft_for(None)).await
    }

    /// Returns what the mailing with this number has done for each voter whom it has come to, in no particular order.
    pub async fn mailed_voters(&self, number: u32) -> Result<Vec<MailedVoter>> {
        let path = self.path(&format!("/mailings/{number}"));
        self.client().get_pages(&path, &[("limit", Some(PAGE_LEN))], |page: MailingPage| (page.voters, page.next)).await
    }
}

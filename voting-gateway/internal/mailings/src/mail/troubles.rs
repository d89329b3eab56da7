//! Mails that tell administrators of the server's own troubles, and a partner's administrator that their server is away.
//!
//! They bypass the queue, and need nothing from the store once their [`Readers`] are known, because its disk may be full.

use data_encoding::HEXLOWER;
use voting_api::OrganisationProfile;
use voting_core::seams::StoreError;
use voting_gateway_accounts::accounts::{Account, Role, is_placeholder};
use voting_gateway_base::secrets::random_bytes;
use voting_gateway_base::troubles::{News, Trouble};
use voting_gateway_elections::partner::PairingRecord;
use voting_gateway_mail::template::{Draft, Values};

use super::service::Mail;
use super::{Letter, PostError, Retry, compose};

const PARTNERS_PAGE: &str = "/app/admin/partners";

/// The administrators who have an address, and the organisation that writes to them.
#[derive(Default)]
pub struct Readers {
    pub accounts: Vec<Account>,
    organisation: OrganisationProfile,
}

/// What one mail is about.
#[derive(Debug, Clone, Copy)]
pub struct Bulletin<'a> {
    pub trouble: Trouble,
    pub news: News,
    /// The server's own words, in English.
    pub detail: &'a str,
}

impl Mail {
    /// Reads what these mails need from the store.
    pub async fn readers(&self) -> Result<Readers, StoreError> {
        self.current().await?;
        let mut accounts = self.people.all().await?;
        accounts.retain(|account| account.roles.contains(&Role::Admin) && !is_placeholder(account.mail_address()));
        Ok(Readers { accounts, organisation: self.organisation.profile().await? })
    }

    /// Sends a bulletin at once. Returns `false` if it should be tried again.
    pub async fn send_bulletin(&self, bulletin: Bulletin<'_>, account: &Account, readers: &Readers) -> bool {
        if !self.post().can_send() {
            return false;
        }
        let letter = self.bulletin_draft(bulletin, account).letter(&readers.organisation, (&account.name, account.mail_address()));
        self.send_at_once(letter, bulletin.trouble).await
    }

    /// Tells a partner's administrator that their server is away, or back. Returns `false` if it should be tried again.
    pub async fn tell_partner(&self, pairing: &PairingRecord, is_back: bool) -> Result<bool, StoreError> {
        let post = self.current().await?;
        let Some(address) = pairing.contact.as_deref().filter(|_| post.can_send()) else { return Ok(false) };
        let values = Values::from([
            ("partner", pairing.url.clone()),
            ("server", compose::page(self, "")),
            ("link", format!("{}{PARTNERS_PAGE}", pairing.url)),
        ]);
        let draft = Draft::new(if is_back { "mail-troubles-back" } else { "mail-troubles-away" }, post.language(), values);
        let letter = compose::signed(self, draft, (&pairing.name, address)).await?;
        Ok(self.send_at_once(letter, Trouble::Partner).await)
    }

    async fn send_at_once(&self, letter: Letter, trouble: Trouble) -> bool {
        let id = format!("h.{}", HEXLOWER.encode(&random_bytes::<12>().unwrap_or_default()));
        let Err(error) = self.hand_over_despite_store(&Letter { id, ..letter }).await.map_err(PostError::from) else { return true };
        let status = voting_gateway_mail::cause::codes_in(&error.to_string());
        tracing::warn!(?trouble, status, "an administrator could not be mailed");
        Retry::of(&error) == Retry::Never
    }

    fn bulletin_draft(&self, Bulletin { trouble, news, detail }: Bulletin<'_>, account: &Account) -> Draft {
        let language = self.post().language();
        let section = match trouble {
            Trouble::Copy => "mail-troubles-copy",
            Trouble::Disk => "mail-troubles-disk",
            Trouble::Clock => "mail-troubles-clock",
            Trouble::Certificate => "mail-troubles-certificate",
            Trouble::Webhook => "mail-troubles-webhook",
            Trouble::Partner => "mail-troubles-partner",
            Trouble::Guarding => "mail-troubles-guarding",
            Trouble::Backup => "mail-troubles-backup",
            Trouble::OldBackups => "mail-troubles-old-backups",
            Trouble::Redis => "mail-troubles-redis",
            Trouble::Outdated => "mail-troubles-outdated",
        };
        let text = |key: &str| language.text(&format!("{section}-{key}"));
        let ballots_wait = trouble == Trouble::Copy && self.ledgers.copy_report().is_some_and(|copy| copy.waits);
        let (frame, headline) = match news {
            News::Begun => ("mail-troubles-begun", text("headline")),
            News::Lasts => ("mail-troubles-begun", language.say("mail-troubles-reminder", &[("headline", &text("headline"))])),
            News::Over => ("mail-troubles-over", text("over")),
        };
        let is_pairing = matches!(trouble, Trouble::Partner | Trouble::Guarding);
        let values = Values::from([
            ("name", account.name.clone()),
            ("organiser", self.office.clone()),
            ("server", compose::page(self, "")),
            ("headline", headline),
            ("problem", text("problem")),
            ("voters", text(if ballots_wait { "voters-waiting" } else { "voters" })),
            ("action", text("action")),
            ("outcome", text("outcome")),
            ("detail", detail.to_owned()),
            ("link", compose::page(self, if is_pairing { PARTNERS_PAGE } else { "/app/admin" })),
        ]);
        let draft = Draft { takes_replies: false, ..Draft::new(frame, language, values) };
        if is_pairing { Draft { button: language.text("mail-troubles-partners-button"), ..draft } } else { draft }
    }
}

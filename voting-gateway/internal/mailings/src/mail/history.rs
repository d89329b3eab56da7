//! What was done for one voter apart from the mailings: their link was mailed, shown, printed or replaced, or a short one was made.
//!
//! The audit log has the officials' part too, but it is one file for each gateway, and cannot be searched by voter. This record is
//! in the store, under `help:H` of the election's mail tag, so it is backed up and erased with the delivery records.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use serde::{Deserialize, Serialize};
use voting_core::ids::ElectionId;
use voting_core::seams::{StoreError, StoreKey};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_base::store::{Pager, RecordKind, Stored, from_json};

use super::queue::{self, Delivery, DeliveryStatus, SkipReason, tag};
use super::service::Mail;

/// Entries of each kind that are kept. The kinds count apart, so that a stranger's requests cannot push out who saw the code.
const MAX_OF_A_KIND: usize = 20;
/// Mails that organisers may send to one voter within the period. More would only fill a mailbox.
const MAX_ORDERED: (usize, Duration) = (5, Duration::from_hours(1));
/// One entry stands for all short links that an account gets for a voter within this time. Each click of a member asks for one.
const SHORT_LINK_PERIOD: Duration = Duration::from_hours(1);

/// One entry of a voter's history.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Help {
    pub at: Timestamp,
    /// The organiser's name. A mail that anybody may have asked for has none.
    pub by: Option<String>,
    pub deed: Deed,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Deed {
    Mailed {
        /// Connects the entry with the mail on the queue.
        ticket: u32,
        delivery: Delivery,
    },
    CodeShown,
    LetterPrinted,
    LinkReplaced,
    ShortLinkMade {
        /// The id of the account that asked. Two may have the same name.
        account: String,
    },
}

impl Help {
    /// Returns what became of it, if it is a mail.
    pub fn delivery(&self) -> Option<&Delivery> {
        if let Deed::Mailed { delivery, .. } = &self.deed { Some(delivery) } else { None }
    }

    /// Whether this entry makes the `new` one about a short link needless. One that a wrong clock has dated far ahead must not
    /// keep all links until then off the record.
    fn stands_for(&self, new: &Self) -> bool {
        self.deed == new.deed && new.at.since(self.at).max(self.at.since(new.at)) < SHORT_LINK_PERIOD
    }

    fn is_like(&self, other: &Self) -> bool {
        std::mem::discriminant(&self.deed) == std::mem::discriminant(&other.deed) && self.by.is_some() == other.by.is_some()
    }
}

fn key(election: ElectionId, label: &str) -> Result<StoreKey, StoreError> {
    RecordKind::HelpHistory.key(&[&election, &sha256_hex(label)])
}

/// Appends an entry, within the limits.
fn append(history: &mut Vec<Help>, help: &Help) -> Result<(), Problem> {
    let (most, period) = MAX_ORDERED;
    let recent = history.iter().filter(|earlier| earlier.is_like(help) && help.at.since(earlier.at) < period).count();
    if help.by.is_some() && help.delivery().is_some() && recent >= most {
        let detail = format!("this voter was mailed their link {most} times in the last hour: show them the code instead");
        return Err(Problem::too_many(detail, period));
    }
    if history.iter().filter(|earlier| earlier.is_like(help)).count() >= MAX_OF_A_KIND
        && let Some(oldest) = history.iter().position(|earlier| earlier.is_like(help))
    {
        history.remove(oldest);
    }
    history.push(help.clone());
    Ok(())
}

impl Mail {
    /// Returns a voter's history, oldest first.
    pub async fn history(&self, election: ElectionId, label: &str) -> Result<Vec<Help>, StoreError> {
        self.store.get(&key(election, label)?).await?.map_or(Ok(Vec::new()), |found| from_json(&found.value))
    }

    /// Counts the voters who were mailed their current link by itself, from `since` on, and whom the `mailing` has not served.
    pub async fn mailed_singly(&self, election: ElectionId, mailing: Option<u32>, since: Timestamp) -> Result<u64, Problem> {
        let (mut count, mut pager) = (0, Pager::new(self.store.as_ref(), tag(election), RecordKind::HelpHistory.prefix()));
        while let Some(page) = pager.page().await? {
            for (_, found) in &page {
                let history: Vec<Help> = from_json(&found.value)?;
                let last = history.iter().rev().filter(|help| help.at >= since).find_map(Help::delivery);
                let Some(last) = last.filter(|last| !matches!(last.became, DeliveryStatus::Refused(_))) else { continue };
                if let Some(number) = mailing
                    && let Some(served) = queue::delivery(self.store.as_ref(), election, number, &last.label).await?
                    && matches!(served.became, DeliveryStatus::Sent | DeliveryStatus::LeftOut(SkipReason::Voted))
                {
                    continue;
                }
                let Some(voter) = self.rolls.voter(election, &last.label).await? else { continue };
                let is_current = last.is_for_link_of(&voter) && voter.mail_address() == last.address.as_deref();
                count += u64::from(is_current && voter.undeliverable.is_none());
            }
        }
        Ok(count)
    }

    /// Adds to a voter's history.
    pub async fn note_help(&self, election: ElectionId, label: &str, by: Option<&str>, deed: Deed) -> Result<Help, Problem> {
        let help = Help { at: self.clock.now(), by: by.map(str::to_owned), deed };
        self.change_history(election, label, &|history| append(history, &help)).await?;
        Ok(help)
    }

    /// Records that an account gets a short link for a voter. Returns false if a recent entry says so already.
    pub async fn note_short_link(&self, election: ElectionId, label: &str, by: &str, account: &str) -> Result<bool, Problem> {
        let deed = Deed::ShortLinkMade { account: account.to_owned() };
        let (help, is_new) = (Help { at: self.clock.now(), by: Some(by.to_owned()), deed }, AtomicBool::new(false));
        self.change_history(election, label, &|history| {
            let is_known = history.iter().any(|earlier| earlier.stands_for(&help));
            is_new.store(!is_known, Ordering::Relaxed);
            if is_known { Ok(()) } else { append(history, &help) }
        })
        .await?;
        Ok(is_new.load(Ordering::Relaxed))
    }

    /// Records what became of the mail with this ticket.
    pub(super) async fn note_outcome(
        &self,
        (election, label): (ElectionId, &str),
        wanted: u32,
        address: Option<&str>,
        became: &DeliveryStatus,
    ) -> Result<(), Problem> {
        let now = self.clock.now();
        self.change_history(election, label, &|history| {
            for help in history {
                if let Deed::Mailed { ticket, delivery } = &mut help.deed
                    && *ticket == wanted
                {
                    // The address may have been corrected while the mail waited.
                    delivery.address = address.map(str::to_owned).or(delivery.address.take());
                    (delivery.at, delivery.became) = (now, became.clone());
                }
            }
            Ok(())
        })
        .await
    }

    /// Records that the last mail to this address has come back.
    pub(super) async fn note_return(&self, election: ElectionId, label: &str, address: &str, reason: &str) -> Result<(), Problem> {
        let last = self.history(election, label).await?.iter().rev().find_map(|help| match &help.deed {
            Deed::Mailed { ticket, delivery } if delivery.address.as_deref() == Some(address) => Some(*ticket),
            _ => None,
        });
        let Some(ticket) = last else { return Ok(()) };
        self.note_outcome((election, label), ticket, None, &DeliveryStatus::Refused(reason.to_owned())).await
    }

    /// It writes only a change, so an outcome that comes after an erasure brings no record back.
    async fn change_history(
        &self,
        election: ElectionId,
        label: &str,
        change: &(dyn Fn(&mut Vec<Help>) -> Result<(), Problem> + Sync),
    ) -> Result<(), Problem> {
        Stored::at(self.store.as_ref(), key(election, label)?).update_or_default(|history| change(history)).await
    }
}

#[cfg(test)]
mod tests {
    use voting_api::codes::Code;

    use super::*;

    fn mailed(by: Option<&str>) -> Help {
        let (at, became) = (Timestamp::default(), DeliveryStatus::Sent);
        let delivery = Delivery {
            label: "1".to_owned(),
            name: String::new(),
            address: None,
            link: 0,
            seed: None,
            also_at: None,
            tries: 0,
            at,
            became,
        };
        Help { at, by: by.map(str::to_owned), deed: Deed::Mailed { ticket: 0, delivery } }
    }

    #[test]
    fn requests_for_the_link_do_not_push_out_who_saw_the_code() {
        let shown = Help { deed: Deed::CodeShown, ..mailed(Some("Olga")) };
        let mut history = vec![shown.clone()];
        for _ in 0..3 * MAX_OF_A_KIND {
            append(&mut history, &mailed(None)).unwrap();
        }
        assert_eq!((history.len(), &history[0]), (MAX_OF_A_KIND + 1, &shown));
    }

    #[test]
    fn an_entry_stands_only_for_its_accounts_short_links_within_the_hour() {
        let made = |account: &str, minutes: u64| Help {
            at: Timestamp::default().saturating_add(Duration::from_mins(minutes)),
            by: None,
            deed: Deed::ShortLinkMade { account: account.to_owned() },
        };
        let later = [made("a", 159), made("a", 99), made("a", 160), made("b", 100), made("a", 0)];
        assert_eq!(later.map(|new| made("a", 100).stands_for(&new)), [true, true, false, false, false]);
    }

    #[test]
    fn organisers_cannot_flood_one_mailbox() {
        let (mut history, mail) = (Vec::new(), mailed(Some("Olga")));
        for _ in 0..MAX_ORDERED.0 {
            append(&mut history, &mail).unwrap();
        }
        assert!(append(&mut history, &mail).unwrap_err().is(Code::TooManyRequests));
        append(&mut history, &Help { at: mail.at.saturating_add(MAX_ORDERED.1), ..mail }).unwrap();
    }
}

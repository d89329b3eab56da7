//! A queued mail about proxies or an early ballot, and its wording.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};
use voting_api::SetAsideBy;
use voting_core::election::{Phase, Timing};
use voting_core::ids::ElectionId;
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_base::store::RecordKind;
use voting_gateway_elections::agenda::{Outline, venue};
use voting_gateway_mail::template::{Draft, Language, Period, Values};
use voting_gateway_rolls::roll::{Company, Participant};

use super::service::Mail;
use super::{Letter, compose, meeting};

/// The tag of these mails, and of each holder's pace. During an upgrade, an older gateway would stop at one in its own queue.
pub(super) const TAG: &str = RecordKind::ProxyMail.tag();
/// The tag of the mails about early ballots, which some of those gateways cannot read either.
pub(super) const SET_ASIDE_TAG: &str = RecordKind::SetAsideMail.tag();

/// What has become of a proxy, for its holder.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ProxyNews {
    Granted,
    Ended,
}

/// A queued mail. It names people by their labels, and holds no link.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct ProxyMail {
    pub(super) election: ElectionId,
    pub(super) to: String,
    pub(super) about: Subject,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Subject {
    /// The members whose proxies the recipient has gained and lost since their last mail.
    Held { granted: BTreeSet<String>, ended: BTreeSet<String> },
    /// `has_cast` is whether a ballot of the holder counts in a vote that is still open.
    Declined { holder: String, has_cast: bool },
    /// The meeting's time or place has changed for the `revision`-th time. Members hear of that from a mailing.
    Moved { revision: u32 },
    /// The recipient's early ballot is set aside. `round` is the last vote on its item.
    SetAside { round: ElectionId },
}

impl Subject {
    pub(super) fn add(&mut self, members: &[String], news: ProxyNews) {
        let Self::Held { granted, ended } = self else { return };
        let (same, opposite) = if news == ProxyNews::Granted { (granted, ended) } else { (ended, granted) };
        for member in members {
            if !opposite.remove(member) {
                same.insert(member.clone());
            }
        }
    }
}

impl ProxyMail {
    /// Composes the mail, or returns `None` if it has nothing to say, nobody to say it to, or comes too late.
    pub(super) async fn compose(&self, mail: &Mail) -> Result<Option<Letter>, StoreError> {
        let election = mail.ledgers.chains().election(self.election);
        // A member must learn of a lost ballot even if the meeting has ended since.
        let is_lasting = matches!(self.about, Subject::SetAside { .. });
        let Some(election) = election.filter(|it| is_lasting || matches!(it.phase(), Phase::Scheduled | Phase::Open)) else {
            return Ok(None);
        };
        let Some(secret) = mail.rolls.keyring().load(self.election).await? else { return Ok(None) };
        let Some(recipient) = mail.rolls.participant(&election, &self.to).await? else { return Ok(None) };
        let Some(address) = recipient.working_address() else { return Ok(None) };
        if mail.rolls.withholds_mail(self.election, &self.to).await? {
            return Ok(None);
        }
        let usual = mail.mail_settings(self.election).await?.language;
        let language = recipient.language().and_then(Language::of).unwrap_or(usual);
        let company = mail.rolls.company(&election, secret).await?;
        // A representative has no account, so their link is their only way in.
        let is_link_withheld = !recipient.is_representative() && !mail.has_mailed_links(self.election).await?;
        let writer = Writer { mail, election: &election, company, recipient: &recipient, language, is_link_withheld };
        let Some(mut draft) = writer.draft(&self.about).await? else { return Ok(None) };
        if let Participant::Member(voter) = &recipient
            && mail.rolls.shares_address(&election, voter).await?
        {
            draft.addressee = Some(writer.company.shown(&recipient).to_string());
        }
        // No organiser sends this mail, so only the organisation's address can take a reply.
        draft.takes_replies = !mail.organisation.profile().await?.email.is_empty();
        compose::signed(mail, draft, (recipient.name(), address)).await.map(Some)
    }
}

/// Words one mail for its recipient.
struct Writer<'a> {
    mail: &'a Mail,
    election: &'a ElectionState,
    company: Company,
    recipient: &'a Participant,
    language: Language,
    /// An organiser who has mailed no links may want members to sign in instead.
    is_link_withheld: bool,
}

impl Writer<'_> {
    async fn draft(&self, about: &Subject) -> Result<Option<Draft>, StoreError> {
        let (language, mut values) = (self.language, self.values());
        let section = match about {
            Subject::Held { granted, ended } if granted.is_empty() && ended.is_empty() => return Ok(None),
            Subject::Held { granted, ended } => {
                if !ended.is_empty() {
                    let members = self.names(ended).await?;
                    values.insert("ended", language.say("mail-proxy-no-longer", &[("members", &members)]));
                }
                values.insert("members", self.names(granted).await?);
                values.insert("note", self.duties());
                if granted.is_empty() { "mail-proxy-ended" } else { "mail-proxy-granted" }
            }
            Subject::Declined { holder, has_cast } => {
                values.insert("holder", self.names(&BTreeSet::from([holder.clone()])).await?);
                values.extend(has_cast.then(|| ("note", language.text("mail-proxy-ballot-stays"))));
                "mail-proxy-declined"
            }
            Subject::Moved { revision } => {
                let (sitting, now) = (meeting::sitting(self.election), venue(self.election));
                if now.revision != *revision || (sitting.is_open && !sitting.is_adjourned) {
                    return Ok(None);
                }
                let title = values.get("title").cloned().unwrap_or_default();
                values.extend(meeting::what_changed(&now, &title, language));
                values.insert("note", language.text("mail-proxy-check-in"));
                "mail-proxy-moved"
            }
            Subject::SetAside { round } => {
                let Some(news) = self.set_aside(*round) else { return Ok(None) };
                values.extend(news);
                "mail-set-aside"
            }
        };
        Ok(Some(Draft::new(section, language, values)))
    }

    /// Says why the recipient's early ballot is set aside, and what they can do as things stand. A later round has its own mail.
    fn set_aside(&self, round: ElectionId) -> Option<[(&'static str, String); 2]> {
        let state = self.mail.ledgers.chains().of(round).replica.state();
        let meeting = state.election(self.election.id())?;
        let outline = Outline::of(&state, meeting);
        let (item, _) = outline.find(round.into())?;
        let last = item.own.votes.last().copied().filter(|last| last.id() == round)?;
        let why = match item.set_aside_by()? {
            _ if item.own.decision().is_some() => "mail-set-aside-decided",
            SetAsideBy::Amendment => "mail-set-aside-amended",
            SetAsideBy::Decision => "mail-set-aside-decided",
            SetAsideBy::Repeat => "mail-set-aside-repeated",
            _ => "mail-set-aside-cancelled",
        };
        let member = self.company.pseudonym(self.recipient);
        let is_open = last.is_called() && last.phase() == Phase::Open;
        let is_entitled = is_open && last.vote().is_some_and(|vote| vote.is_entitled(&member));
        let was_cancelled = last.is_called() && last.phase() == Phase::Cancelled;
        let may_come = was_cancelled && meeting.phase() == Phase::Open && item.own.decision().is_none();
        let mut sentences = Vec::new();
        if is_entitled {
            sentences.push("mail-set-aside-vote-now");
        } else if is_open {
            sentences.push("mail-set-aside-left-out");
        } else if may_come {
            sentences.push("mail-set-aside-vote-later");
        }
        let has_holder = meeting.attendance().member(&member).is_some_and(|it| it.proxy.is_some() && !it.is_present);
        if has_holder && (is_entitled || may_come) {
            let is_bound = item.is_instructed_by(&member, Some(last));
            sentences.push(if is_bound { "mail-set-aside-holder-bound" } else { "mail-set-aside-holder-free" });
        }
        let note: Vec<_> = sentences.into_iter().map(|id| self.language.text(id)).collect();
        Some([("change", self.language.say(why, &[("item", item.title())])), ("note", note.join(" "))])
    }

    fn values(&self) -> Values {
        let Self { mail, election, language, .. } = *self;
        let (id, zone, definition) = (election.id(), mail.post().zone(), election.charter().definition_in(language.as_str()));
        let code = self.recipient.code(self.company.secret()).filter(|_| !self.is_link_withheld);
        let link = code.and_then(|code| mail.rolls.link_with(id, code));
        let (page, advice) = match (self.is_link_withheld, election.is_meeting()) {
            (true, true) => (format!("/app/meetings/{id}"), "mail-proxy-sign-in"),
            (true, false) => (format!("/app/elections/{id}"), "mail-proxy-sign-in"),
            (false, _) => (format!("/vote/{id}"), "mail-proxy-do-not-forward"),
        };
        let mut values = Values::from([
            ("name", self.recipient.name().to_owned()),
            ("title", definition.title.clone()),
            ("organiser", definition.created_by.clone()),
            ("link", link.unwrap_or_else(|| compose::page(mail, &page))),
            ("advice", language.text(advice)),
            ("code_page", compose::page(mail, "/vote")),
        ]);
        values.extend(code.map(|code| ("access_code", code.to_string())));
        if election.is_meeting() {
            // A representative has had no invitation that says where to go.
            values.extend(venue(election).place.map(|place| ("place", language.labelled("mail-notice-place", &place))));
            values.extend(meeting::sitting(election).values(zone, language));
        } else {
            let fixed = (definition.timing == Timing::Fixed).then(|| (definition.opens_at, election.closes_at()));
            values.extend(Period { fixed, is_open: election.phase() == Phase::Open }.values(zone, language));
        }
        values
    }

    /// Says what a holder must know in order to use a proxy.
    fn duties(&self) -> String {
        let sentences =
            [(self.recipient.is_representative(), "mail-proxy-no-own-vote"), (self.election.is_meeting(), "mail-proxy-check-in")];
        sentences.iter().filter(|(applies, _)| *applies).map(|(_, id)| self.language.text(id)).collect::<Vec<_>>().join(" ")
    }

    async fn names(&self, labels: &BTreeSet<String>) -> Result<String, StoreError> {
        let mut names = Vec::new();
        for label in labels {
            let person = self.mail.rolls.participant(self.election, label).await?;
            names.extend(person.map(|person| self.company.shown(&person).to_string()));
        }
        names.sort();
        Ok(self.language.list(&names))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_waiting_mail_says_only_what_has_changed() {
        let held = |granted: &[&str], ended: &[&str]| Subject::Held {
            granted: granted.iter().map(ToString::to_string).collect(),
            ended: ended.iter().map(ToString::to_string).collect(),
        };
        let mut about = held(&["1", "2"], &["3"]);
        about.add(&["1".to_owned(), "4".to_owned()], ProxyNews::Ended);
        about.add(&["3".to_owned()], ProxyNews::Granted);
        assert_eq!(about, held(&["2"], &["4"]));
    }
}

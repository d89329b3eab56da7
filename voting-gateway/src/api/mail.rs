//! Routes for mail to voters, and for a demonstration's outbox.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use futures_util::future::try_join_all;
use poem::http::HeaderMap;
use poem_openapi::param::{Path, Query};
use poem_openapi::payload::Json;
use poem_openapi::{ApiResponse, OpenApi};
use voting_api::codes::Code;
use voting_core::election::Phase;
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_accounts::accounts::is_placeholder;
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_base::audit::note_links;
use voting_gateway_base::limits::{MAX_PAGE_LEN, page_len};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::secrets::sha256_hex;
use voting_gateway_mail::template::{Kind, Language, Template, TemplateError};
use voting_gateway_mailings::mail::queue::{Delivery, DeliveryStatus, Mailing, MailingState, SkipReason, Totals};
use voting_gateway_mailings::mail::{MailSettings, Pause, Retry, Templates, sample, wording};
use voting_gateway_rolls::roll::Voter;

use super::models::full::{Fields, MailingModel, MailingPage, Mailings, OutboxMail};
use super::models::{
    Bounce, BounceNoted, ElectionNews, MailAttachment, MailCounts, MailDraft, MailKind, MailLanguage, MailLanguages, MailPreview,
    MailSettingsModel, MailTested, MailWords, MailedVoter, MeetingNews, NewMailLanguage, NewMailing, NewsMailing, OutboxItem,
    OutboxList, SendAgain, Unreached, UsualWords,
};
use crate::accounts::{Role, normalize_email};
use crate::mail::{CalendarEntry, Letter, Outbox, PostError};
use crate::state::GatewayState;

/// Maximum number of unreachable voters in a response.
const MAX_UNREACHED: usize = 100;
/// Maximum number of outbox mails in a response.
const MAX_OUTBOX_ITEMS: usize = 200;

pub(crate) struct MailApi(pub(super) GatewayState);

/// A mailing is on the queue.
#[derive(ApiResponse)]
enum MailingResponse {
    /// It is on the queue.
    #[oai(status = 201)]
    Queued(Json<MailingModel>),
}

#[OpenApi]
impl MailApi {
    /// List an election's mailings
    ///
    /// For those who run the election. Also returns the mail settings and the voters whom mail does not reach.
    #[oai(path = "/elections/:id/mailings", method = "get", operation_id = "listMailings")]
    async fn list(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<Mailings>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        let id = election.id();
        let voters = self.0.rolls.len(id).await?;
        // Use the cached directory: clients poll this route during a mailing.
        let directory = self.0.rolls.directory(id).await?;
        let first = directory.unreached().take(MAX_UNREACHED).map(|label| self.0.rolls.voter(id, label));
        let first = try_join_all(first).await?.into_iter().flatten().map(|voter| {
            let email = voter.mail_address().map(str::to_owned);
            Unreached { label: voter.label, name: voter.name, email, reason: voter.undeliverable }
        });
        let (mailings, pause) = (self.0.mail.mailings(id).await?, self.0.mail.pause().await?);
        let settings = settings_model(self.0.mail.mail_settings(id).await?);
        let can_send = self.0.mail.can_send().await?;
        // Released clients would take a call for nominations for an invitation.
        let listed = mailings.into_iter().rev().filter(|mailing| mailing.kind != Kind::Nominations);
        let unreached = directory.unreached().count() as u64;
        let list = Fields::<Mailings> {
            settings,
            can_send,
            keeps_mail: self.0.mail.outbox().is_some(),
            mailings: listed.map(|mailing| show(mailing, voters, unreached, pause.as_ref())).collect(),
            unreached,
            unreached_voters: first.collect(),
        };
        Ok(Json(list.build()))
    }

    /// Start a mailing
    ///
    /// For those who run the election. Mails are sent one at a time. A reminder skips voters who have nothing left to cast by
    /// then, for themselves or as a proxy. Nobody gets a mail twice, unless a server fails while sending it. A meeting's invitation
    /// also has its notice and its calendar entry, whatever the text.
    #[oai(path = "/elections/:id/mailings", method = "post", operation_id = "sendMailing")]
    async fn send(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewMailing>) -> Result<MailingResponse, Problem> {
        let (caller, election) = self.0.access.require_roll_manager(headers, &id).await?;
        self.0.mail.current().await?.check_can_send()?;
        let NewMailing { kind, language, words, hours_before_end } = body.0;
        let kind = Kind::from(kind);
        check_phase(kind, &election, self.0.ledgers.is_concluded(&election))?;
        self.0.ledgers.check_not_erased(election.id())?;
        if hours_before_end.is_some() && election.closes_at() == voting_api::NO_END {
            let detail = "the election has no end date, so a mail cannot be planned for some hours before it";
            return Err(Problem::with_second_status(Code::InvalidRequest, detail));
        }
        let settings = self.0.mail.mail_settings(election.id()).await?;
        let (language, by) = (language.map_or(settings.language, Language::from), caller.account.name.clone());
        let usual = Mailing::new(kind, language, by, address_of(&caller), self.0.clock.now());
        let mailing = Mailing { words: check_templates(words, kind)?, hours_before_end, ..usual };
        let created = self.0.mail.start_mailing(election.id(), mailing).await?;
        Ok(MailingResponse::Queued(Json(self.model(election.id(), created.ok_or(Code::TooManyMailings)?).await?)))
    }

    /// Tell the voters of a correction or a cancellation
    ///
    /// For those who run the election or meeting. Mails everybody who has an address, with the standard text and without a voting
    /// link. It lists all corrections so far, or gives the reason for the cancellation. Once a replacement is announced, send its
    /// invitation instead.
    #[oai(path = "/elections/:id/mailings/news", method = "post", operation_id = "tellVoters")]
    async fn tell(&self, headers: &HeaderMap, id: Path<String>, body: Json<NewsMailing>) -> Result<MailingResponse, Problem> {
        let (caller, election) = self.0.access.require_roll_manager(headers, &id).await?;
        let mailing = self.0.mail.tell_voters(&election, body.tells, caller.account.name.clone(), address_of(&caller)).await?;
        Ok(MailingResponse::Queued(Json(self.model(election.id(), mailing).await?)))
    }

    /// Configure an election's automatic mails
    ///
    /// For those who run the election.
    #[oai(path = "/elections/:id/mailings", method = "put", operation_id = "setMailSettings")]
    async fn set(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        body: Json<MailSettingsModel>,
    ) -> Result<Json<MailSettingsModel>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        // A client that sends back what it has read must not turn French into English.
        let before = self.0.mail.mail_settings(election.id()).await?.language;
        let language = if MailLanguage::from(before) == body.language { before } else { body.language.into() };
        let settings = MailSettings { recorded: body.recorded, language };
        if settings.recorded {
            self.0.mail.current().await?.check_can_send()?;
        }
        self.0.mail.set_mail_settings(election.id(), settings).await?;
        Ok(Json(settings_model(settings)))
    }

    /// Get the language of an election's mails
    ///
    /// For those who run the election. Voters who have no language on the roll get this one. Also lists all that mails are
    /// written in.
    #[oai(path = "/elections/:id/mail-language", method = "get", operation_id = "getMailLanguage")]
    async fn language(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<MailLanguages>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        self.0.mail.current().await?; // its language may have changed
        Ok(Json(languages_model(self.0.mail.mail_settings(election.id()).await?.language)))
    }

    /// Set the language of an election's mails
    ///
    /// For those who run the election. It applies to later mailings that name no language themselves.
    #[oai(path = "/elections/:id/mail-language", method = "put", operation_id = "setMailLanguage")]
    async fn set_language(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        body: Json<NewMailLanguage>,
    ) -> Result<Json<MailLanguages>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        let language = parse_language(&body.language)?;
        let settings = self.0.mail.mail_settings(election.id()).await?;
        self.0.mail.set_mail_settings(election.id(), MailSettings { language, ..settings }).await?;
        Ok(Json(languages_model(language)))
    }

    /// Get the default mail templates
    ///
    /// For everyone who is signed in. Returns each template with its placeholders. Those who run an election can name it as
    /// `election`: after a restore that may have lost ballots, its reminder says so, and the invitation of a replacement asks voters
    /// to vote again.
    #[oai(path = "/mail-words", method = "get", operation_id = "getMailWords")]
    async fn words(&self, headers: &HeaderMap, election: Query<Option<String>>) -> Result<Json<Vec<UsualWords>>, Problem> {
        let election = match election.as_deref() {
            Some(id) => Some(self.0.access.require_roll_manager(headers, id).await?.1),
            None => self.0.access.signed_in(headers).await.map(|_| None)?,
        };
        let kinds = [MailKind::Invitation, MailKind::Reminder, MailKind::Correction, MailKind::Result];
        let usual = |kind: MailKind| {
            let worded = election.as_ref().map_or(kind.into(), |election| wording(&self.0.mail, kind.into(), election));
            let words = |language: Language| {
                let Template { subject, text } = worded.default_template(language);
                MailWords { language: language.into(), subject, text }
            };
            let placeholders = Kind::from(kind).placeholders().iter().map(|&name| name.to_owned()).collect();
            UsualWords { kind, placeholders, words: Language::EDITABLE.map(words).into() }
        };
        Ok(Json(kinds.map(usual).into()))
    }

    /// Preview a mail
    ///
    /// For those who run the election. Renders the mail for one voter, with a dummy link.
    #[oai(path = "/elections/:id/mailings/preview", method = "post", operation_id = "previewMail")]
    async fn preview(&self, headers: &HeaderMap, id: Path<String>, body: Json<MailDraft>) -> Result<Json<MailPreview>, Problem> {
        let (caller, election) = self.0.access.require_roll_manager(headers, &id).await?;
        let Letter { address: to, subject, text, html, .. } = self.draft(&caller, &election, body.0).await?;
        Ok(Json(MailPreview { to, subject, text, html }))
    }

    /// Send a test mail to yourself
    ///
    /// For those who run the election. The mail is sent at once, with a dummy link.
    #[oai(path = "/elections/:id/mailings/test", method = "post", operation_id = "testMail")]
    async fn test(&self, headers: &HeaderMap, id: Path<String>, body: Json<MailDraft>) -> Result<Json<MailTested>, Problem> {
        let (caller, election) = self.0.access.require_roll_manager(headers, &id).await?;
        self.0.mail.current().await?.check_can_send()?;
        let to = address_of(&caller).ok_or(Code::NoAddress)?;
        let calendar = self.0.mail.calendar_for(election.id(), body.kind.into()).await?;
        let letter = self.draft(&caller, &election, body.0).await?;
        let id = sha256_hex(&format!("{}{to}{}", letter.text, self.0.clock.now()));
        let id = format!("t.{}", id.get(..24).unwrap_or_default());
        let letter = Letter { address: to.clone(), name: caller.account.name.clone(), id, ..letter };
        let Err(error) = self.0.mail.hand_over_with(&letter, calendar.as_ref()).await.map_err(PostError::from) else {
            return Ok(Json(MailTested { to }));
        };
        Err(match Retry::of(&error) {
            Retry::Later | Retry::WhenOpen => {
                Problem::worded(Code::MailUnavailable, "refusal-mail-unsent", &[("cause", &error.to_string())])
            }
            Retry::Never => Problem::worded(Code::MailRefused, "refusal-mail-refused", &[("cause", &error.to_string())]),
        })
    }

    /// Get a mailing
    ///
    /// For those who run the election. Returns each voter's delivery status, paged. `unsent` omits the voters who were sent the
    /// mail, and those who needed no reminder because they may answer no question. These have the state `no-question`, and are
    /// counted among `others`.
    #[oai(path = "/elections/:id/mailings/:number", method = "get", operation_id = "getMailing")]
    async fn get(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        number: Path<u32>,
        after: Query<Option<String>>,
        limit: Query<Option<usize>>,
        unsent: Query<Option<bool>>,
    ) -> Result<Json<MailingPage>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        let id = election.id();
        let mailing = self.0.mail.mailing(id, *number).await?.ok_or(Code::UnknownMailing)?;
        let limit = page_len(limit.0);
        let (mut voters, mut next) = (Vec::new(), after.0);
        loop {
            let page = self.0.mail.deliveries(id, *number, next.as_deref(), MAX_PAGE_LEN).await?;
            let is_last = page.len() < MAX_PAGE_LEN;
            for (cursor, delivery) in page {
                if voters.len() == limit {
                    break;
                }
                let has_missed_it = !matches!(
                    delivery.became,
                    DeliveryStatus::Sent | DeliveryStatus::LeftOut(SkipReason::NoQuestion | SkipReason::StruckOut)
                );
                if !unsent.unwrap_or(false) || has_missed_it {
                    voters.push(mailed_voter(delivery));
                }
                next = Some(cursor);
            }
            if is_last || voters.len() == limit {
                next = next.filter(|_| voters.len() == limit);
                break;
            }
        }
        let mailing = self.model(id, mailing).await?;
        Ok(Json(Fields::<MailingPage> { mailing, voters, next }.build()))
    }

    /// Stop a mailing
    ///
    /// For those who run the election. The remaining mails are not sent.
    #[oai(path = "/elections/:id/mailings/:number/stop", method = "post", operation_id = "stopMailing")]
    async fn stop(&self, headers: &HeaderMap, id: Path<String>, number: Path<u32>) -> Result<Json<MailingModel>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        self.change(election.id(), *number, |mailing| {
            if mailing.state == MailingState::Going {
                mailing.state = MailingState::Stopped;
            }
        })
        .await
    }

    /// Resend a mailing to voters who missed it
    ///
    /// For those who run the election. Sends it to new voters, to those with a corrected address or a replaced link, and to those
    /// who remained when it was stopped.
    #[oai(path = "/elections/:id/mailings/:number/again", method = "post", operation_id = "sendMailingAgain")]
    async fn again(
        &self,
        headers: &HeaderMap,
        id: Path<String>,
        number: Path<u32>,
        body: Json<SendAgain>,
    ) -> Result<Json<MailingModel>, Problem> {
        let (_, election) = self.0.access.require_roll_manager(headers, &id).await?;
        self.0.mail.current().await?.check_can_send()?;
        let known = self.0.mail.mailing(election.id(), *number).await?;
        check_phase(known.ok_or(Code::UnknownMailing)?.kind, &election, self.0.ledgers.is_concluded(&election))?;
        self.change(election.id(), *number, |mailing| {
            mailing.go_again();
            mailing.retries_refused = body.refused;
        })
        .await
    }

    /// Report a bounce
    ///
    /// For administrators. Takes a mail server's report on a mail from this service, in any format. A bad address marks the voter
    /// as unreachable. The sender's own trouble pauses mailings, and the mail is sent again later. Other messages are ignored.
    #[oai(path = "/bounces", method = "post", operation_id = "noteBounce")]
    async fn bounce(&self, headers: &HeaderMap, body: Json<Bounce>) -> Result<Json<BounceNoted>, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        let message = STANDARD.decode(&body.message);
        let message = message.map_err(|_| Problem::with_second_status(Code::InvalidRequest, "`message` is not base64"))?;
        Ok(Json(BounceNoted { voters: self.0.mail.process_bounce(&message).await? }))
    }

    /// List a demonstration's outbox
    ///
    /// For administrators: mails that would have been sent, the newest first.
    #[oai(path = "/outbox", method = "get", operation_id = "listOutbox")]
    async fn outbox(&self, headers: &HeaderMap) -> Result<Json<OutboxList>, Problem> {
        let stored = self.require_outbox(headers).await?.list().await?;
        let total = stored.len() as u64;
        let item = |(id, mail): (String, voting_gateway_mailings::mail::StoredMail)| OutboxItem {
            id,
            at: mail.at.to_string(),
            name: mail.letter.name,
            to: mail.letter.address,
            subject: mail.letter.subject,
        };
        Ok(Json(OutboxList { total, mails: stored.into_iter().take(MAX_OUTBOX_ITEMS).map(item).collect() }))
    }

    /// Read a mail in the outbox
    ///
    /// For administrators of a demonstration.
    #[oai(path = "/outbox/:mail", method = "get", operation_id = "readOutbox")]
    async fn read(&self, headers: &HeaderMap, mail: Path<String>) -> Result<Json<OutboxMail>, Problem> {
        let found = self.require_outbox(headers).await?.find(&mail).await?;
        let stored = found.ok_or(Code::UnknownMail)?;
        note_links("an email, which may have a link");
        let Letter { name, address: to, reply_to, subject, text, html, .. } = stored.letter;
        let mail = Fields::<OutboxMail> {
            name,
            to,
            reply_to,
            subject,
            text,
            html,
            at: stored.at.to_string(),
            calendar: stored.calendar.map(|text| MailAttachment::new(CalendarEntry::FILE_NAME.to_owned(), text)),
        };
        Ok(Json(mail.build()))
    }
}

impl MailApi {
    async fn require_outbox(&self, headers: &HeaderMap) -> Result<&Outbox, Problem> {
        self.0.access.require(headers, Role::Admin).await?;
        self.0.mail.outbox().ok_or_else(|| Code::NoOutbox.into())
    }

    async fn change(
        &self,
        id: ElectionId,
        number: u32,
        change: impl Fn(&mut Mailing) + Send + Sync,
    ) -> Result<Json<MailingModel>, Problem> {
        let changed = self.0.mail.change_mailing(id, number, change).await?.ok_or(Code::UnknownMailing)?;
        Ok(Json(self.model(id, changed).await?))
    }

    /// Renders a mail for a preview or a test.
    async fn draft(&self, caller: &Caller, election: &ElectionState, draft: MailDraft) -> Result<Letter, Problem> {
        let kind = Kind::from(draft.kind);
        let words = check_templates(draft.words, kind)?;
        let language = match draft.language {
            Some(language) => language.into(),
            None => self.0.mail.mail_settings(election.id()).await?.language,
        };
        let voter = match draft.voter {
            Some(label) => {
                let found = self.0.rolls.voter(election.id(), &label).await?;
                found.ok_or_else(|| Problem::new(Code::UnknownVoter, "nobody on the roll has that number or address"))?
            }
            None => Voter { name: caller.account.name.clone(), ..Voter::new(address_of(caller).unwrap_or_default()) },
        };
        self.0.mail.current().await?; // its time zone may have changed
        let letter = sample(&self.0.mail, election, &voter, kind, &words, language).await?;
        Ok(Letter { reply_to: letter.reply_to.clone().or_else(|| address_of(caller)), ..letter })
    }

    async fn model(&self, election: ElectionId, mailing: Mailing) -> Result<MailingModel, Problem> {
        let unreached = self.0.rolls.directory(election).await?.unreached().count() as u64;
        Ok(show(mailing, self.0.rolls.len(election).await?, unreached, self.0.mail.pause().await?.as_ref()))
    }
}

/// `unreached` is the number of voters whom mail does not reach.
fn show(mailing: Mailing, voters: u64, unreached: u64, pause: Option<&Pause>) -> MailingModel {
    let Totals { sent, refused, later, left_out } = &mailing.counts;
    let left_out = |reason| left_out.get(&reason).copied().unwrap_or_default();
    let is_going = mailing.state == MailingState::Going;
    // No mail waits for those whom the sender will skip when it comes to them.
    let to_skip = unreached.saturating_sub(left_out(SkipReason::NoAddress) + left_out(SkipReason::Undeliverable) + refused);
    let counts = MailCounts {
        voters,
        sent: *sent,
        refused: *refused,
        waiting: if is_going { voters.saturating_sub(mailing.counts.all() + to_skip) + later } else { *later },
        no_address: left_out(SkipReason::NoAddress),
        undeliverable: left_out(SkipReason::Undeliverable),
        voted: left_out(SkipReason::Voted),
        others: [SkipReason::OwnKey, SkipReason::StruckOut, SkipReason::NoQuestion, SkipReason::NotInvited]
            .into_iter()
            .map(left_out)
            .sum(),
    };
    let state = match mailing.state {
        MailingState::Going if mailing.hours_before_end.is_some() && mailing.turn.is_none() && mailing.counts.all() == 0 => {
            "planned"
        }
        MailingState::Going => "going",
        // A call is marked as stopped once nominations close, even if everybody has had it.
        MailingState::Stopped if mailing.kind == Kind::Nominations && *later == 0 && mailing.counts.all() >= voters => "done",
        MailingState::Stopped => "stopped",
        MailingState::Done => "done",
    };
    let model = Fields::<MailingModel> {
        number: mailing.number,
        kind: mailing.kind.into(),
        counts,
        news: mailing.change.map(|change| if change.is_adjournment { MeetingNews::Adjourned } else { MeetingNews::Moved }),
        tells: match mailing.kind {
            Kind::Corrected => Some(ElectionNews::Corrected),
            Kind::Cancelled => Some(ElectionNews::Cancelled),
            _ => None,
        },
        state: state.to_owned(),
        by: mailing.by,
        created_at: mailing.created_at.to_string(),
        hours_before_end: mailing.hours_before_end,
        trouble: match pause {
            Some(pause) if state == "going" => Some(pause.to_string()),
            _ => mailing.trouble,
        },
    };
    model.build()
}

pub(super) fn address_of(caller: &Caller) -> Option<String> {
    normalize_email(&caller.account.email).ok().filter(|email| !is_placeholder(email))
}

/// Checks that this kind of mail suits the election's phase.
fn check_phase(kind: Kind, election: &ElectionState, is_concluded: bool) -> Result<(), Problem> {
    let phase = election.phase();
    let (fits, when) = match kind {
        // The mail of a meeting leaves out the figures that are held.
        Kind::Result => (phase == Phase::Published || (phase == Phase::Closed && is_concluded), "once the result is published"),
        Kind::Cancelled => (phase == Phase::Cancelled, "once it is cancelled"),
        _ => (matches!(phase, Phase::Scheduled | Phase::Open), "from the election's announcement to its end"),
    };
    if fits {
        return Ok(());
    }
    let detail = match (kind, phase) {
        _ if !election.is_meeting() => format!("{}; this is sent {when}", voting_gateway_base::problem::standing(phase)),
        (_, Phase::Cancelled) => "the meeting was cancelled".to_owned(),
        (Kind::Result, Phase::Closed) => "some of the meeting's votes have not been counted yet".to_owned(),
        (Kind::Result, _) => "close the meeting before you mail its results".to_owned(),
        (_, Phase::Draft | Phase::Ready) => "announce the meeting before you mail its members".to_owned(),
        _ => "the meeting is over, so only its results can still be mailed".to_owned(),
    };
    Err(Problem::new(Code::WrongPhase, detail))
}

fn invalid_words(error: &TemplateError, language: Language) -> Problem {
    let problem = Problem::new(Code::InvalidWords, format!("{error} ({})", language.as_str()));
    let (id, placeholder) = match error {
        TemplateError::Unknown { unknown, .. } => ("reason-mail-placeholder", unknown.as_str()),
        TemplateError::NoLink => ("reason-mail-no-link", "link"),
        TemplateError::LinkInSubject => ("reason-mail-link-in-subject", ""),
        TemplateError::Subject(_) => ("reason-mail-subject", ""),
        TemplateError::Text => ("reason-mail-text", ""),
    };
    problem.translated(id, &[("language", &language.name()), ("placeholder", &format!("{{{placeholder}}}"))])
}

fn check_templates(words: Vec<MailWords>, kind: Kind) -> Result<Templates, Problem> {
    let checked = words.into_iter().map(|MailWords { language, subject, text }| {
        let language = Language::from(language);
        let words = Template { subject, text }.checked(kind).map_err(|error| invalid_words(&error, language))?;
        Ok((language, words))
    });
    checked.collect()
}

fn languages_model(language: Language) -> MailLanguages {
    MailLanguages { language: language.as_str().to_owned(), offered: Language::offered() }
}

fn settings_model(settings: MailSettings) -> MailSettingsModel {
    MailSettingsModel { recorded: settings.recorded, language: settings.language.into() }
}

pub(super) fn mailed_voter(delivery: Delivery) -> MailedVoter {
    let (state, reason, next_try) = match delivery.became {
        DeliveryStatus::Sent => ("sent", None, None),
        DeliveryStatus::Refused(reason) => ("refused", Some(reason), None),
        DeliveryStatus::Later(next, reason) => ("waiting", Some(reason), Some(next.to_string())),
        DeliveryStatus::LeftOut(reason) => (reason.as_str(), None, None),
    };
    let (state, at) = (state.to_owned(), delivery.at.to_string());
    MailedVoter { label: delivery.label, name: delivery.name, email: delivery.address, state, reason, at, next_try }
}

pub(super) fn parse_language(tag: &str) -> Result<Language, Problem> {
    Language::of(tag).ok_or_else(|| {
        Problem::with_second_status(Code::InvalidRequest, format!("`language` must be one of {}", Language::listed()))
    })
}

//! Composes the mail for one voter.

use std::collections::BTreeMap;

use voting_api::{LinkRemedy, LinkUse, RollPlace, VoterStanding};
use voting_core::election::{Phase, Timing};
use voting_core::seams::StoreError;
use voting_core::state::ElectionState;
use voting_gateway_elections::agenda::venue;
use voting_gateway_ledger::keyring::ElectionSecret;
use voting_gateway_ledger::ledger::restores;
use voting_gateway_mail::template::{Draft, Kind, Language, Period, Template, Values};
use voting_gateway_rolls::roll::Voter;

use super::service::Mail;
use super::{Letter, Outstanding, meeting};

/// The dummy access code in previews and test mails.
const SAMPLE_CODE: &str = "00000-00000-00000-00000";

/// Templates by language.
pub type Templates = BTreeMap<Language, Template>;

/// Returns what a voter has yet to cast.
pub(super) fn outstanding(mail: &Mail, election: &ElectionState, voter: &Voter) -> Outstanding {
    Outstanding::of(&standing(mail, election, voter))
}

/// An election with a roll to mail to is no vote of a meeting, so it has its own proxies.
fn standing(mail: &Mail, election: &ElectionState, voter: &Voter) -> VoterStanding {
    let pseudonym = mail.rolls.pseudonym(election.id(), &voter.label).ok();
    let place = RollPlace::Listed(Some(mail.rolls.entitlement(election, voter)));
    VoterStanding::of_voter(election, election, pseudonym.as_ref(), place, &|_| true)
}

/// Returns the code of a voter's current ballot, if they have voted.
pub(super) fn code_of(mail: &Mail, election: &ElectionState, label: &str) -> Option<String> {
    let pseudonym = mail.rolls.pseudonym(election.id(), label).ok()?;
    Some(election.voter(&pseudonym)?.counted?.hash.code())
}

/// Returns the kind whose default template a mail has. Once ballots may be lost, a reminder must say so: its reader may have voted.
pub fn wording(mail: &Mail, kind: Kind, election: &ElectionState) -> Kind {
    match kind {
        Kind::Invitation | Kind::Reminder if election.is_meeting() => Kind::Meeting,
        Kind::Reminder if restores::may_have_lost_ballots(election) => Kind::Restored,
        Kind::Invitation if mail.asks_again(election) => Kind::Replacement,
        _ => kind,
    }
}

/// Composes a mail in the voter's language, from a custom template or the default one.
pub(super) async fn letter(
    mail: &Mail,
    (election, secret): (&ElectionState, &ElectionSecret),
    voter: &Voter,
    kind: Kind,
    words: Option<&Templates>,
    language: Language,
) -> Result<Letter, StoreError> {
    let link = match kind {
        // A published result needs no personal link, and the mail may be forwarded.
        Kind::Result => page(mail, &mail.ledgers.privacy().viewing_path(election, &result_path(election))),
        Kind::Recorded => page(mail, "/app/check"),
        Kind::Corrected | Kind::Cancelled => page(mail, &mail.ledgers.privacy().viewing_path(election, &public_path(election))),
        _ => mail.rolls.link_of(secret, voter).unwrap_or_default(),
    };
    let access_code = voter.key.is_none().then(|| voter.code(secret).to_string());
    let mut draft = with_link(mail, election, voter, kind, words, language, (link, access_code)).await?;
    let has_new_link = matches!(kind, Kind::Invitation | Kind::Correction) && mail.awaits_new_link(election.id(), voter).await?;
    let used = if has_new_link { mail.rolls.link_use(election, &secret.pseudonym(&voter.label)) } else { None };
    // An invitation asks its reader to vote, and so may the organiser's own text.
    if !election.is_meeting() && used.as_ref().is_some_and(|used| used.has_voted) {
        draft = reworded(mail, election, draft, Kind::Correction.section());
    } else if kind == Kind::Invitation && mail.asks_again(election) && standing(mail, election, voter).voted.is_some() {
        draft = reworded(mail, election, draft, "mail-voted");
    }
    if let Some(used) = &used {
        draft.remarks.extend(remarks_on_use(used, draft.language));
    }
    signed(mail, draft, (&voter.name, voter.mail_address().unwrap_or_default())).await
}

/// Returns the same mail in the default words of another section.
fn reworded(mail: &Mail, election: &ElectionState, draft: Draft, section: &str) -> Draft {
    let Draft { language, values, notice, addressee, .. } = draft;
    let remarks = mail.remarks_on_wording(election, None, language);
    Draft { notice, remarks, addressee, ..Draft::new(section, language, values) }
}

/// Tells a voter whose link was replaced what has been done in their name, and what to do if that was somebody else.
fn remarks_on_use(used: &LinkUse, language: Language) -> Vec<String> {
    let mut ids = Vec::new();
    if used.has_voted {
        ids.push(match used.remedy {
            Some(LinkRemedy::VoteAgain) => "mail-link-voted-again",
            Some(LinkRemedy::Paper) => "mail-link-voted-paper",
            _ => "mail-link-voted",
        });
    }
    if used.has_given_proxy {
        ids.push("mail-link-gave-proxy");
    }
    if used.has_voted_as_proxy {
        ids.push("mail-link-voted-as-proxy");
    }
    if used.is_tied_to_device {
        ids.push("mail-link-tied");
    }
    ids.into_iter().map(|id| language.text(id)).collect()
}

fn public_path(election: &ElectionState) -> String {
    format!("/app/{}/{}", if election.is_meeting() { "meetings" } else { "elections" }, election.id())
}

/// The results of a meeting are in its minutes.
fn result_path(election: &ElectionState) -> String {
    let id = election.id();
    if election.is_meeting() { format!("/app/meetings/{id}/minutes") } else { format!("/app/elections/{id}/result") }
}

/// Composes a preview, which has a dummy link.
pub async fn sample(
    mail: &Mail,
    election: &ElectionState,
    voter: &Voter,
    kind: Kind,
    words: &Templates,
    language: Language,
) -> Result<Letter, StoreError> {
    let link = page(mail, &format!("/vote/{}#{SAMPLE_CODE}", election.id()));
    let draft = with_link(mail, election, voter, kind, Some(words), language, (link, Some(SAMPLE_CODE.to_owned()))).await?;
    signed(mail, draft, (&voter.name, voter.mail_address().unwrap_or_default())).await
}

pub(super) fn page(mail: &Mail, path: &str) -> String {
    format!("{}{path}", mail.post().public_url.as_deref().unwrap_or_default())
}

async fn with_link(
    mail: &Mail,
    election: &ElectionState,
    voter: &Voter,
    kind: Kind,
    words: Option<&Templates>,
    language: Language,
    (link, access_code): (String, Option<String>),
) -> Result<Draft, StoreError> {
    let language = language_for(voter.language.as_deref(), words, language);
    // The news of a correction has the title that its readers know.
    let definition = if kind == Kind::Corrected {
        election.charter().definition_in(language.as_str())
    } else {
        voting_gateway_mail::template::with_corrected_titles(election, language.as_str())
    };
    let fixed = (definition.timing == Timing::Fixed).then(|| (definition.opens_at, election.closes_at()));
    let period = Period { fixed, is_open: election.phase() == Phase::Open };
    let mut values = Values::from([
        ("name", voter.name.clone()),
        ("title", definition.title.clone()),
        ("organiser", definition.created_by.clone()),
        ("link", link),
        ("code", code_of(mail, election, &voter.label).unwrap_or_default()),
        ("code_page", page(mail, "/vote")),
    ]);
    values.extend(if election.is_meeting() {
        meeting::sitting(election).values(mail.post().zone(), language)
    } else {
        period.values(mail.post().zone(), language)
    });
    if kind == Kind::Moved {
        values.extend(meeting::what_changed(&venue(election), &definition.title, language));
    }
    values.extend(access_code.map(|code| ("access_code", code)));
    let mut draft = draft(wording(mail, kind, election), words, language, values);
    draft.remarks = mail.remarks(election, kind, language);
    if kind == Kind::Invitation && election.terms().allow_striking() {
        draft.remarks.push(language.text("mail-striking-announced"));
    }
    if let Some(extent) = kind.notice() {
        let has_chair = mail.rolls.chair(election).await?.is_some();
        draft.notice = mail.notice_text(election.id(), extent, language, has_chair);
    }
    if kind == Kind::Result {
        let scale = mail.rolls.units(election).await.scale();
        voting_gateway_elections::review::prepare(&mail.ledgers, election.id()).await;
        draft.figures = mail.figures(election.id(), scale, language).to_vec();
        mail.add_partner(&mut draft, election.id()).await?;
    }
    draft.addressee = addressee(mail, election, voter).await?;
    Ok(draft)
}

/// Says whom a mail is for, if other voters have the same address.
pub(super) async fn addressee(mail: &Mail, election: &ElectionState, voter: &Voter) -> Result<Option<String>, StoreError> {
    let known_as = if voter.name.is_empty() { &voter.label } else { &voter.name };
    Ok(mail.rolls.shares_address(election, voter).await?.then(|| known_as.clone()))
}

/// Chooses a voter's language. An organiser's own text also goes to those in whose language they cannot write one.
fn language_for(own: Option<&str>, words: Option<&Templates>, fallback: Language) -> Language {
    let has_own_text = words.is_some_and(|words| words.contains_key(&fallback));
    own.and_then(Language::of).filter(|own| !has_own_text || Language::EDITABLE.contains(own)).unwrap_or(fallback)
}

/// Starts a mail from the custom template for `language`, or else the default one.
pub(super) fn draft(kind: Kind, words: Option<&Templates>, language: Language, values: Values) -> Draft {
    let usual = Draft::new(kind.section(), language, values);
    match words.and_then(|words| words.get(&language)) {
        Some(own) => Draft { template: own.clone(), ..usual },
        None => usual,
    }
}

/// Writes a mail in the organisation's name, to the recipient with this name and address.
pub(super) async fn signed(mail: &Mail, mut draft: Draft, to: (&str, &str)) -> Result<Letter, StoreError> {
    draft.values.entry("organiser").or_insert_with(|| mail.office.clone());
    Ok(draft.letter(&mail.organisation.profile().await?, to))
}

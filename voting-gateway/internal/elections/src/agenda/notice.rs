//! A meeting's notice, which its mail, its letter and its page all render.

use std::collections::BTreeMap;

use voting_api::full::Fields;
use voting_api::{MeetingNotice, NoticeCandidate, NoticeItem, NoticeQuestion, ServerReason, is_kept_place};
use voting_core::election::{Charter, Contest, ContestOption, Phase, Terms};
use voting_core::state::{ElectionState, LedgerState};
use voting_gateway_mail::template::own_rules::{Place, read_back};
use voting_gateway_mail::template::{Language, as_shown, bylaws_as_shown};

use super::item::{Item, Matter};
use super::lots::exception_to_casting_vote;
use super::outline::Outline;
use super::rules::rules;
use super::venue::venue;
use crate::elections::derive::standing;

/// Returns a meeting's notice as it stands now.
pub fn notice(state: &LedgerState, meeting: &ElectionState) -> MeetingNotice {
    let definition = standing(meeting).definition;
    let venue = venue(meeting);
    let outline = Outline::of(state, meeting);
    let notice = Fields::<MeetingNotice> {
        title: definition.title,
        description: definition.description,
        starts_at: venue.starts_at.map(|at| at.to_string()),
        place: venue.place,
        changed_at: venue.changed_at.map(|at| at.to_string()),
        adjourned: meeting.phase() == Phase::Open && meeting.proceedings().is_adjourned(),
        items: outline.items.iter().filter(|item| !was_struck_off(item)).map(|item| notice_item(&outline, item)).collect(),
        proxies: meeting.terms().proxies().map(Into::into),
        rules: rules(meeting),
    };
    notice.build()
}

/// Whether a person has cancelled an item before it was taken up. What the end of the meeting cancels stays in its notice.
fn was_struck_off(item: &Item<'_>) -> bool {
    let reason = item.vote().and_then(ElectionState::cancel_reason);
    item.taken_up_at().is_none() && reason.is_some_and(|reason| ServerReason::of(reason).is_none())
}

fn notice_item(outline: &Outline<'_>, item: &Item<'_>) -> NoticeItem {
    let mut model = Fields::<NoticeItem> {
        id: item.own.id.to_string(),
        title: item.title().to_owned(),
        kind: item.kind(),
        progress: outline.progress(item),
        text: String::new(),
        attachments: Vec::new(),
        questions: Vec::new(),
        early_voting: false,
    }
    .build();
    match item.matter {
        Matter::Topic(topic) => {
            model.text = topic.text.clone();
            model.attachments = topic.attachments.iter().map(Into::into).collect();
        }
        Matter::Vote(vote) => {
            let Charter { definition, terms } = standing(vote);
            for (at, rules) in definition.contests.iter().enumerate() {
                model.questions.push(question(outline.meeting, vote, &terms, at, rules));
            }
            if let [only] = model.questions.as_mut_slice()
                && item.wording != item.original
            {
                item.wording.clone_into(&mut only.text);
            }
            // A ballot on a wording that has been amended will not count.
            model.early_voting = vote.phase() == Phase::Open && item.is_waiting() && !item.needs_successor();
        }
        Matter::Floor(decision) => model.text = decision.wording.clone(),
    }
    model
}

fn question(meeting: &ElectionState, vote: &ElectionState, terms: &Terms, at: usize, rules: &Contest) -> NoticeQuestion {
    let question = terms.question(at);
    let candidate = |(option, named): (u16, &ContestOption)| {
        let presentation = question.presentations.iter().find(|presentation| presentation.option == option);
        let candidate = Fields::<NoticeCandidate> {
            name: named.name.clone(),
            description: named.description.clone(),
            photo: presentation.and_then(|shown| shown.photo).map(|hash| hash.to_string()),
            statement: presentation.and_then(|shown| shown.statement).map(|hash| hash.to_string()),
        };
        candidate.build()
    };
    let standing = (0u16..).zip(&rules.options).filter(|(option, _)| !question.is_motion && !rules.withdrawn.contains(option));
    let mut model = Fields::<NoticeQuestion> {
        title: rules.title.clone(),
        text: question.text.clone(),
        attachments: question.attachments.iter().map(Into::into).collect(),
        motion: question.is_motion,
        candidates: standing.filter(|(_, named)| !is_kept_place(&named.name)).map(candidate).collect(),
        seats: 0,
        audience: None,
        rules: Default::default(),
    }
    .build();
    // A sole candidate who is put as For or Against is named in the title, and described beside the first answer.
    let name = rules.title.rsplit_once(": ").map(|(_, name)| name).filter(|_| question.is_motion);
    let described: Vec<_> = (0u16..).zip(&rules.options).map(candidate).map(|one| Some(one).filter(is_described)).collect();
    if let (Some(name), [Some(in_favour), None]) = (name, described.as_slice()) {
        let mut sole = in_favour.clone();
        name.clone_into(&mut sole.name);
        model.candidates.push(sole);
    }
    model.seats = rules.seats;
    model.rules = vote.rules().contests.get(at).map(|counted| own_rules(vote, at, counted)).unwrap_or_default();
    if let Some(id) = exception_to_casting_vote(meeting, rules, terms.bylaws(at)) {
        for language in Language::all() {
            model.rules.entry(language.tag().to_owned()).or_default().push(language.say(id, &[("title", &rules.title)]));
        }
    }
    model.audience = terms.audience_name(at).map(str::to_owned);
    model
}

/// Words a question's own rules in every language, because one notice serves all readers.
fn own_rules(vote: &ElectionState, at: usize, rules: &Contest) -> BTreeMap<String, Vec<String>> {
    if !vote.terms().rules_for(at, rules).has_rules_to_state() {
        return BTreeMap::new();
    }
    let edition = crate::edition::expected_edition(vote);
    let worded = |language: Language| {
        let contest = as_shown(rules, at as u16, vote, language);
        let bylaws = bylaws_as_shown(at as u16, vote, language);
        let question = vote.terms().question(at).rules_for(&contest, &bylaws);
        (language.tag().to_owned(), read_back(edition, question, Place::of(true, at), *language))
    };
    Language::all().map(worded).collect()
}

fn is_described(candidate: &NoticeCandidate) -> bool {
    !candidate.description.is_empty() || candidate.photo.is_some() || candidate.statement.is_some()
}

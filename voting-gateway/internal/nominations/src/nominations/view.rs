//! Describes nominations to the office, a member or a nominee. Only the office learns who supports what.

use voting_api::full::Fields;
use voting_api::{
    NominationCall, NominationList, NominationNeeds, NominationParty, NominationPost, Nominator, OwnPart, SupportObstacle,
};
use voting_core::time::Timestamp;

use super::book::{Actor, Book, Nomination, Nominee, Post, Signed, Slate};
use super::support::Tally;

/// Fills in all that the book alone says. `call.posts` and `posts` stay empty.
pub(super) fn list(book: &Book, actor: &Actor, now: Timestamp) -> NominationList {
    let (call, tally) = (&book.call, Tally::of(book));
    let shown = book.nominations.iter().filter(|known| tally.shows(actor, known));
    let outsider = actor.outsider.and_then(|number| book.find(number)).map(|own| own.name.clone());
    let own_name = actor.member.as_ref().map(|member| member.name.clone()).or(outsider);
    let list = Fields::<NominationList> {
        election: book.election.to_string(),
        managed: actor.is_office,
        stage: book.stage(now),
        call: call_model(book),
        extended: call.is_extended(),
        for_candidates: call.posts.first().map(|post| needs(book, actor, Some(post.number), now)),
        for_motions: call.takes_motions.then(|| needs(book, actor, None, now)),
        nominations: shown.map(|known| nomination(&tally, known, actor, now)).collect(),
        me: own_name.map(|name| Fields::<Nominator> { name, member: actor.member.is_some() }.build()),
        closed_at: call.closing.as_ref().map(|closing| closing.at.to_string()),
        record_hash: call.closing.as_ref().map(|closing| closing.hash.to_string()),
        // The service fills these in.
        title: String::new(),
        organiser: String::new(),
        meeting: false,
        announced: false,
        opens_at: None,
        posts: Vec::new(),
        mailed_at: None,
        mailing: None,
        nothing_to_vote_on: None,
    };
    list.build()
}

fn call_model(book: &Book) -> NominationCall {
    let (call, mut model) = (&book.call, NominationCall::until(book.call.deadline.to_string()));
    model.support_deadline = (call.support_deadline != call.deadline).then(|| call.support_deadline.to_string());
    model.message = Some(call.message.clone()).filter(|message| !message.is_empty());
    model.motions = Some(call.takes_motions);
    model.rules = Some(call.rules.clone());
    model.motion_rules = call.motion_rules.clone();
    model
}

pub(super) fn post(post: &Post, slate: Slate, shows_outcome: bool) -> NominationPost {
    let model = Fields::<NominationPost> {
        number: post.number,
        title: post.title.clone(),
        vote: post.vote.map(|vote| vote.to_string()),
        seats: slate.seats,
        candidates: slate.candidates,
        outcome: shows_outcome.then_some(slate.outcome),
        reserved_for: None,
    };
    model.build()
}

/// Returns the actor without the powers of the office.
fn privately(actor: &Actor) -> Actor {
    Actor { is_office: false, ..actor.clone() }
}

fn needs(book: &Book, actor: &Actor, post: Option<u16>, now: Timestamp) -> NominationNeeds {
    let needs = Fields::<NominationNeeds> {
        supporters: book.call.needed_for(post),
        word_limit: book.call.word_limit(post),
        may_propose: book.check_may_propose(&privately(actor), post, now).is_ok(),
        may_stand: post.is_some() && actor.member.as_ref().is_some_and(|member| member.is_in(book.call.rules.may_stand.as_deref())),
    };
    needs.build()
}

pub(super) fn nomination(tally: &Tally<'_>, known: &Nomination, actor: &Actor, now: Timestamp) -> voting_api::Nomination {
    let mut model = Fields::<voting_api::Nomination> {
        number: known.number,
        post: known.post,
        status: tally.status(known),
        name: known.name.clone(),
        text: known.text.clone(),
        photo: known.photo.map(|hash| hash.to_string()),
        revision: known.revision,
        proposed_at: known.proposed_at.to_string(),
        support: tally.count(known),
        stands_for: Some(known.stands_for().to_vec()).filter(|tags| !tags.is_empty()),
        mine: own_part(tally, known, &privately(actor), now),
        reason: None,
        proposer: None,
        nominee: None,
        supporters: None,
    }
    .build();
    if actor.is_office || model.mine.nominee || model.mine.proposer {
        model.reason = known.refusal().map(str::to_owned);
    }
    let proposer = known.proposer.as_ref().filter(|proposer| proposer.erased.is_none() && (actor.is_office || model.mine.nominee));
    model.proposer = proposer.map(|proposer| party(proposer, actor.is_office, None));
    if actor.is_office {
        model.nominee = known.nominee.as_ref().map(nominee);
        model.supporters =
            Some(tally.judged(known).into_iter().map(|(support, obstacle)| party(&support.by, true, obstacle)).collect());
    }
    model
}

fn own_part(tally: &Tally<'_>, known: &Nomination, actor: &Actor, now: Timestamp) -> OwnPart {
    let book = tally.book;
    let proposer = actor.is_proposer(known);
    let nominee = actor.is_nominee(known);
    let mut mine = Fields::<OwnPart> {
        proposer,
        nominee,
        supports: actor.supports(known),
        may_support: false,
        obstacle: None,
        may_accept: nominee && !known.has_consent() && book.check_may_answer(actor, known, true, now).is_ok(),
        may_edit: (nominee || proposer) && book.check_may_edit(actor, known, now).is_ok(),
        may_withdraw: proposer && !known.is_withdrawn && book.check_may_withdraw(actor, known).is_ok(),
    }
    .build();
    if let Some(member) = actor.member.as_ref().filter(|_| book.call.needed_for(known.post) > 0) {
        let own = tally.judged(known).into_iter().find(|(support, _)| actor.has_signed(&support.by));
        mine.obstacle = own.map_or_else(|| tally.obstacle_to(known, member), |(_, obstacle)| obstacle);
        let could_give = known.is_alive() && mine.obstacle.is_none();
        mine.may_support = (mine.supports || could_give) && book.check_may_support(actor, known, now).is_ok();
    }
    mine
}

fn party(signed: &Signed, shows_label: bool, uncounted: Option<SupportObstacle>) -> NominationParty {
    let party = Fields::<NominationParty> {
        name: signed.name.clone(),
        label: shows_label.then(|| signed.label.clone()),
        at: Some(signed.at.to_string()),
        on_paper: signed.on_paper,
        uncounted,
        email: None,
        groups: None,
        outside: None,
    };
    party.build()
}

fn nominee(nominee: &Nominee) -> NominationParty {
    let party = Fields::<NominationParty> {
        name: nominee.name.clone(),
        label: nominee.label.clone(),
        email: nominee.email.clone(),
        at: nominee.answer.map(|answer| answer.at.to_string()),
        on_paper: nominee.answer.is_some_and(|answer| answer.on_paper),
        uncounted: None,
        groups: None,
        outside: None,
    };
    party.build()
}

//! Carries out what members and nominees ask for, and what the office records or decides. The rules are in [`super::acts`].

use std::time::Duration;

use data_encoding::HEXLOWER;
use voting_api::codes::Code;
use voting_api::full::Fields;
use voting_api::{
    FileKind, FoundMember, FoundMembers, NewNomination, Nomination, NominationDecision, NominationSupport, NominationWords,
    NomineeConsent, NomineeLink,
};
use voting_core::ids::{Digest, ElectionId};
use voting_core::state::ElectionState;
use voting_gateway_base::address::normalized;
use voting_gateway_base::buckets::Buckets;
use voting_gateway_base::problem::Problem;
use voting_gateway_ledger::keyring::ElectionSecret;
use voting_gateway_lists::search::Search;
use voting_gateway_mailings::mail::{NominationMail, NominationNews, NominationReader};
use voting_gateway_rolls::roll::NomineePass;

use super::acts::{Candidate, Moment, invalid};
use super::admission::Visitor;
use super::book::{Actor, Book, Call, Member, spelling};
use super::reserved::{ReservedSeat, check_choice};
use super::service::{Changed, Nominations};
use super::storage;
use super::support::Tally;

/// A search needs this many letters, and finds this many members, so that it is no way to read the roll.
const MIN_SEARCH_LETTERS: usize = 2;
const MAX_FOUND: usize = 10;
/// The digits that tell namesakes apart who have no member number.
const DISTINCTION_DIGITS: usize = 4;

/// Returns the id by which members name each other. A label may be an address, and a pseudonym would show on the ledger.
fn member_id(secret: &ElectionSecret, label: &str) -> String {
    HEXLOWER.encode(&Digest::of_parts("voting/nominee-id/v1", &[secret.bytes(), label.as_bytes()]).0[..16])
}

/// Counts a request against the limit of a member or a nominee. The office has none.
fn take_turn(rates: &Buckets<(ElectionId, String)>, id: ElectionId, visitor: &Visitor) -> Result<(), Problem> {
    let who = visitor.member.as_ref().map_or_else(|| format!("\n{:?}", visitor.nominee), |voter| voter.label.clone());
    if visitor.runs_it || rates.take_one(&(id, who)) {
        return Ok(());
    }
    Err(Problem::too_many("too many requests: wait a minute", Duration::from_secs(60)))
}

/// Returns the actor in their own name, or as the office if the request is about paper.
fn acting(viewer: &Actor, on_paper: bool) -> Result<Actor, Problem> {
    match (on_paper, viewer.is_office) {
        (true, true) => Ok(Actor { is_office: true, ..Actor::default() }),
        (true, false) => Err(Problem::new(Code::Forbidden, "only those who run the election can act for somebody else")),
        (false, true) if viewer.member.is_none() => {
            Err(Problem::new(Code::NotOnRoll, "you are not on the roll, so you can only record what came on paper"))
        }
        (false, _) => Ok(Actor { is_office: false, ..viewer.clone() }),
    }
}

impl Nominations {
    /// Returns the book as it is before a request, and the visitor as its rules see them.
    async fn enter(&self, id: ElectionId, visitor: &Visitor) -> Result<(Book, Actor), Problem> {
        take_turn(&self.act_rates, id, visitor)?;
        let (book, _) = self.book(id).await?;
        let viewer = self.actor(&book.call, visitor).await?;
        Ok((book, viewer))
    }

    /// Finds the member whom the office names by their label or their address.
    async fn named(&self, election: &ElectionState, call: &Call, typed: &str) -> Result<Member, Problem> {
        let found = self.rolls.participant_named(election, typed).await?;
        self.member(call, found.member()?).await
    }

    /// Refuses to let somebody stand for seats that a post does not reserve.
    fn check_reserved(&self, book: &Book, post: Option<u16>, tags: Option<&[String]>) -> Result<(), Problem> {
        let Some(tags) = tags else { return Ok(()) };
        let offered = match post.and_then(|number| book.call.post(number)) {
            Some(post) => ReservedSeat::of_post(post, self.charter_of(book, post).as_ref()),
            None => Vec::new(),
        };
        check_choice(&offered, tags)
    }

    /// Finds members by name, for somebody who may propose them. Addresses are neither searched nor shown.
    pub async fn find_members(&self, id: ElectionId, visitor: &Visitor, typed: &str) -> Result<FoundMembers, Problem> {
        let (book, viewer) = self.enter(id, visitor).await?;
        let post = book.call.posts.first().ok_or_else(|| invalid("search", "refusal-only-motions", &[]))?;
        if !viewer.is_office {
            book.check_may_propose(&viewer, Some(post.number), self.clock.now())?;
        }
        let words = Search::of(typed);
        if words.letters() < MIN_SEARCH_LETTERS {
            return Err(invalid("search", "refusal-search-too-short", &[("least", &MIN_SEARCH_LETTERS.to_string())]));
        }
        let (secret, voters) = (self.rolls.secret(id).await?, self.rolls.search_names(id, &words, MAX_FOUND + 1).await?);
        let mut found = Fields::<FoundMembers> { more: voters.len() > MAX_FOUND, members: Vec::new() }.build();
        for voter in voters.iter().take(MAX_FOUND) {
            let mut member =
                Fields::<FoundMember> { id: member_id(&secret, &voter.label), name: voter.name.clone(), distinction: None }.build();
            if voters.iter().filter(|other| spelling(&other.name) == spelling(&voter.name)).count() > 1 {
                let code = member.id[..DISTINCTION_DIGITS].to_uppercase();
                member.distinction = Some(if voter.label.contains('@') { code } else { voter.label.clone() });
            }
            found.members.push(member);
        }
        Ok(found)
    }

    pub async fn propose(&self, election: &ElectionState, visitor: &Visitor, new: &NewNomination) -> Result<Nomination, Problem> {
        let (book, viewer) = self.enter(election.id(), visitor).await?;
        let mut actor = acting(&viewer, visitor.records(new))?;
        if let Some(typed) = new.proposer.as_deref().filter(|typed| !typed.is_empty()) {
            actor.member = Some(self.named(election, &book.call, typed).await?);
        }
        let candidate = match self.candidate(election, &book.call, new, actor.is_office).await {
            Ok(candidate) => candidate,
            Err(problem) => {
                // This refusal says something about the roll, so only those who may propose get it.
                book.check_may_propose(&actor, new.post, self.clock.now())?;
                return Err(problem);
            }
        };
        self.check_reserved(&book, new.post, new.stands_for.as_deref())?;
        let act = |book: &Book, at: &Moment| book.propose(&actor, new, &candidate, at);
        let changed = self.change(election.id(), &act, None).await?;
        if changed.is_new && !changed.nomination.has_consent() {
            let proposer = changed.nomination.proposer.as_ref().map(|proposer| proposer.name.clone()).unwrap_or_default();
            self.tell(&changed, NominationNews::Proposed { proposer, deadline: changed.book.call.support_deadline }).await?;
        }
        self.follow(&changed, &viewer).await
    }

    async fn candidate(
        &self,
        election: &ElectionState,
        call: &Call,
        new: &NewNomination,
        is_office: bool,
    ) -> Result<Candidate, Problem> {
        match (new.member.as_deref(), new.label.as_deref(), new.email.as_deref()) {
            (None, None, None) => Ok(Candidate::Proposer),
            (Some(wanted), None, None) => {
                let secret = self.rolls.secret(election.id()).await?;
                let has_id = |label: &str| member_id(&secret, label) == wanted;
                let voter = self.rolls.search_among(election.id(), &has_id, None, None, 1).await?.voters.pop();
                let voter = voter.ok_or(Code::UnknownVoter)?;
                Ok(Candidate::Member(self.member(call, &voter).await?))
            }
            (None, Some(typed), None) => Ok(Candidate::Member(self.named(election, call, typed).await?)),
            (None, None, Some("")) if is_office => Ok(Candidate::Outsider(None)),
            (None, None, Some(typed)) => {
                let address = normalized(typed).ok_or_else(|| invalid("email", "refusal-no-email-address", &[]))?;
                // The roll must not supply the name that belongs to an address.
                if new.name.is_none() {
                    return Err(invalid("name", "refusal-nominee-unnamed", &[]));
                }
                if call.rules.outsiders != Some(true) {
                    return Ok(Candidate::Outsider(Some(address)));
                }
                // A member does not escape the rules for members by being proposed by address.
                let member = self.named(election, call, &address).await;
                match member {
                    Err(problem) if problem.is(Code::UnknownVoter) => Ok(Candidate::Outsider(Some(address))),
                    member => member.map(Candidate::Member),
                }
            }
            _ => Err(invalid("member", "refusal-nominee-twice", &[])),
        }
    }

    pub async fn reword(
        &self,
        id: ElectionId,
        visitor: &Visitor,
        number: u32,
        words: &NominationWords,
    ) -> Result<Nomination, Problem> {
        let (_, viewer) = self.enter(id, visitor).await?;
        let act = |book: &Book, at: &Moment| book.reword(&viewer, number, words, at);
        let changed = self.change(id, &act, None).await?;
        self.tell_former_supporters(&changed).await?;
        self.follow(&changed, &viewer).await
    }

    /// Replaces a nominee's photo with an upload, or removes it.
    pub async fn set_photo(
        &self,
        id: ElectionId,
        visitor: &Visitor,
        number: u32,
        upload: Option<Vec<u8>>,
    ) -> Result<Nomination, Problem> {
        let (book, viewer) = self.enter(id, visitor).await?;
        // Nothing is decoded for somebody who may not upload it.
        book.set_photo(&viewer, number, None, self.clock.now())?;
        let mut photo = None;
        if let Some(upload) = upload {
            take_turn(&self.photo_rates, id, visitor)?;
            photo = Some(self.files.prepare(FileKind::Photo, upload).await?);
        }
        let (hash, jpeg) = photo.unzip();
        let act = |book: &Book, at: &Moment| book.set_photo(&viewer, number, hash, at.now);
        let changed = self.change(id, &act, jpeg.as_deref()).await?;
        self.follow(&changed, &viewer).await
    }

    /// Returns a nominee's photo as a JPEG.
    pub async fn photo(&self, id: ElectionId, visitor: &Visitor, number: u32) -> Result<Vec<u8>, Problem> {
        let (book, _) = self.book(id).await?;
        let viewer = self.actor(&book.call, visitor).await?;
        Tally::of(&book).seen_by(&viewer, number)?;
        storage::photo(self.store.as_ref(), id, number)
            .await?
            .ok_or_else(|| Problem::new(Code::UnknownFile, "this nominee has no photo"))
    }

    pub async fn answer(
        &self,
        id: ElectionId,
        visitor: &Visitor,
        number: u32,
        consent: &NomineeConsent,
    ) -> Result<Nomination, Problem> {
        let (book, viewer) = self.enter(id, visitor).await?;
        let actor = acting(&viewer, consent.on_paper == Some(true))?;
        let post = Tally::of(&book).seen_by(&actor, number)?.post;
        self.check_reserved(&book, post, consent.stands_for.as_deref())?;
        let act = |book: &Book, at: &Moment| book.consent(&actor, number, consent, at);
        let changed = self.change(id, &act, None).await?;
        self.follow(&changed, &viewer).await
    }

    pub async fn support(
        &self,
        election: &ElectionState,
        visitor: &Visitor,
        number: u32,
        asked: &NominationSupport,
    ) -> Result<Nomination, Problem> {
        let (book, viewer) = self.enter(election.id(), visitor).await?;
        let mut actor = acting(&viewer, asked.label.is_some())?;
        if let Some(typed) = &asked.label {
            actor.member = Some(self.named(election, &book.call, typed).await?);
        }
        let act = |book: &Book, at: &Moment| book.support(&actor, number, asked, at);
        let changed = self.change(election.id(), &act, None).await?;
        self.follow(&changed, &viewer).await
    }

    pub async fn withdraw(&self, id: ElectionId, visitor: &Visitor, number: u32) -> Result<Nomination, Problem> {
        let (_, viewer) = self.enter(id, visitor).await?;
        let act = |book: &Book, _: &Moment| book.withdraw(&viewer, number);
        let changed = self.change(id, &act, None).await?;
        self.follow(&changed, &viewer).await
    }

    /// Admits or refuses a nomination, and tells its nominee and its proposer. The visitor must run the election.
    pub async fn decide(
        &self,
        id: ElectionId,
        visitor: &Visitor,
        number: u32,
        asked: &NominationDecision,
    ) -> Result<Nomination, Problem> {
        let (_, viewer) = self.enter(id, visitor).await?;
        let act = |book: &Book, at: &Moment| book.decide(number, asked, at.now);
        let changed = self.change(id, &act, None).await?;
        // The decision stands even if the ballot has to follow later, and a repetition tells nobody.
        if changed.is_new {
            let refusal = changed.nomination.refusal().map(str::to_owned);
            self.tell(&changed, NominationNews::Decided { refusal }).await?;
        }
        self.follow(&changed, &viewer).await
    }

    /// Returns the link of a nominee who is no member, for the office to hand over.
    pub async fn nominee_link(&self, id: ElectionId, number: u32) -> Result<NomineeLink, Problem> {
        let ((book, _), secret) = (self.book(id).await?, self.rolls.secret(id).await?);
        let nomination = book.find(number).filter(|nomination| nomination.nominee.is_some()).ok_or(Code::UnknownNomination)?;
        if nomination.nominee_label().is_some() {
            return Err(invalid("number", "refusal-nominee-is-member", &[]));
        }
        let token = NomineePass { number, salt: nomination.salt }.token(&secret);
        Ok(Fields::<NomineeLink> { url: self.rolls.nominations_link(id, &token), token }.build())
    }

    /// Mails those whose support a rewording has voided. They know the nomination by its previous name.
    async fn tell_former_supporters(&self, changed: &Changed) -> Result<(), Problem> {
        let Changed { book, nomination, previous: Some(previous), .. } = changed else { return Ok(()) };
        if !nomination.is_alive() {
            return Ok(()); // the mail asks for support, which nobody could give
        }
        let post = nomination.post.and_then(|number| book.call.post(number)).map(|post| post.title.clone());
        let mut mails = Vec::new();
        for supporter in previous.supporters_lost_in(nomination) {
            if book.departed.has_left_roll(supporter.person()) {
                continue;
            }
            mails.push(NominationMail {
                election: book.election,
                to: NominationReader::Member(supporter.label.clone()),
                fingerprint: supporter.person().fingerprint,
                is_to_nominee: false,
                name: previous.name.clone(),
                post: post.clone(),
                news: NominationNews::Reworded { deadline: book.call.support_deadline },
            });
        }
        self.mail.tell_of_rewording(&mails).await
    }

    /// Mails the nominee. The proposer hears of a decision too. Whoever has taken over their member number hears nothing.
    async fn tell(&self, Changed { book, nomination, .. }: &Changed, news: NominationNews) -> Result<(), Problem> {
        let mut readers = Vec::new();
        if let Some(nominee) = &nomination.nominee {
            let pass = NomineePass { number: nomination.number, salt: nomination.salt };
            let outsider =
                nominee.email.clone().map(|address| NominationReader::Outsider { name: nominee.name.clone(), address, pass });
            let member = nominee.person().filter(|person| !book.departed.has_left_roll(*person));
            if let Some(person) = member {
                readers.push((NominationReader::Member(person.label.to_owned()), person.fingerprint));
            } else if let Some(outsider) = outsider {
                readers.push((outsider, None));
            }
        }
        let nominees = readers.len();
        if let Some(proposer) = nomination.proposer.as_ref().filter(|_| matches!(news, NominationNews::Decided { .. }))
            && proposer.erased.is_none()
            && !book.departed.has_left_roll(proposer.person())
            && nomination.nominee_label() != Some(proposer.label.as_str())
        {
            readers.push((NominationReader::Member(proposer.label.clone()), proposer.person().fingerprint));
        }
        let post = nomination.post.and_then(|number| book.call.post(number)).map(|post| post.title.clone());
        for (at, (to, fingerprint)) in readers.into_iter().enumerate() {
            let is_to_nominee = at < nominees;
            let (name, post, news) = (nomination.name.clone(), post.clone(), news.clone());
            let mail = NominationMail { election: book.election, to, fingerprint, is_to_nominee, name, post, news };
            self.mail.tell_of_nomination(mail).await?;
        }
        Ok(())
    }
}

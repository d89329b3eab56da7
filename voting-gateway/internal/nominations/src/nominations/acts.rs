//! What members, nominees and the office do to a nomination. Each act returns the nomination as it is afterwards.

use voting_api::codes::Code;
use voting_api::{NewNomination, NominationDecision, NominationSupport, NominationWords, SupportObstacle, is_kept_place};
use voting_core::election::{MAX_TEXT_BYTES, MAX_TITLE_BYTES};
use voting_core::ids::Digest;
use voting_core::text::{check_line, check_paragraph, pluralize, tidied};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_base::text::paragraphs;

use super::book::{Actor, Answer, Book, Decision, Member, Nomination, Nominee, Signed, Support, spelling};
use super::permissions::{check_not_withdrawn, settled};
use super::support::Tally;

/// Nominations of one election. Every request reads them all, and erasing a member may rewrite them all in one batch.
const MAX_NOMINATIONS: usize = 400;
/// Nominations by one member, with those that they have withdrawn. Each may send a mail to somebody else.
const MAX_PROPOSED: usize = 20;
/// Supporters of one nomination. They share one value of the store.
pub(super) const MAX_SUPPORTERS: u32 = 2_000;
const MAX_REASON_BYTES: usize = 1_000;

/// The time of an act, and its randomness.
pub(super) struct Moment {
    pub(super) now: Timestamp,
    pub(super) seed: [u8; 32],
}

/// Whom a proposal names.
pub(super) enum Candidate {
    Proposer,
    Member(Member),
    /// Somebody who is not on the roll, with their address.
    Outsider(Option<String>),
}

impl Moment {
    /// The seed is not stored, so one salt says nothing about another.
    pub(super) fn salt(&self, number: u8) -> Digest {
        Digest::of_parts("voting/nomination-salt/v1", &[&self.seed, &[number]])
    }

    fn signed(&self, actor: &Actor, member: &Member, salt: u8) -> Signed {
        Signed {
            label: member.label.clone(),
            name: member.name.clone(),
            fingerprint: member.fingerprint,
            at: self.now,
            on_paper: actor.is_office,
            salt: self.salt(salt),
            erased: None,
        }
    }
}

pub(super) fn invalid(field: &str, id: &str, values: &[(&str, &str)]) -> Problem {
    Problem::worded(Code::InvalidNomination, id, values).about(field)
}

/// Refuses a text or a time in the words of the library that has checked it.
pub(super) fn malformed(field: &str, reason: impl std::fmt::Display) -> Problem {
    Problem::about_field(Code::InvalidNomination, field, reason)
}

fn line(field: &str, text: &str, max_bytes: usize) -> Result<String, Problem> {
    let text = tidied(text).into_owned();
    check_line(&text, max_bytes).map_err(|reason| malformed(field, format!("it {reason}")))?;
    Ok(text)
}

fn ballot_name(name: &str) -> Result<String, Problem> {
    let name = line("name", name, MAX_TITLE_BYTES)?;
    if is_kept_place(&name) { Err(invalid("name", "refusal-name-reserved", &[])) } else { Ok(name) }
}

fn refused_support(obstacle: SupportObstacle) -> Problem {
    let detail = match obstacle {
        SupportObstacle::OwnNomination => "nobody can support their own nomination",
        SupportObstacle::Candidate => "candidates may not support other candidates",
        SupportObstacle::SupportsAnother => "each member may support only one: withdraw the other support first",
        _ => "this member is not in a group that may support nominations",
    };
    Problem::new(Code::SupportRefused, detail)
}

/// Whether the same proposer sends the same nomination again, as they do when the answer to the first was lost.
fn is_repeated_by(known: &Nomination, new: &Nomination) -> bool {
    let has_same_proposer = match (&known.proposer, &new.proposer) {
        (Some(first), Some(second)) => first.is(second.person()),
        (None, None) => true,
        _ => false,
    };
    let has_same_subject = match (&known.nominee, &new.nominee) {
        // The nominee may have written their statement meanwhile.
        (Some(first), Some(second)) => {
            let has_same_seats = second.stands_for.is_empty() || first.stands_for == second.stands_for;
            let has_same_nominee = match (first.person(), second.person()) {
                (Some(first), Some(second)) => first.is(second),
                (None, None) => first.email == second.email,
                _ => false,
            };
            has_same_seats && has_same_nominee && (new.text.is_empty() || known.text == new.text)
        }
        _ => known.text == new.text,
    };
    known.is_alive() && known.post == new.post && known.name == new.name && has_same_proposer && has_same_subject
}

impl Book {
    pub(super) fn propose(
        &self,
        actor: &Actor,
        new: &NewNomination,
        candidate: &Candidate,
        at: &Moment,
    ) -> Result<Nomination, Problem> {
        self.check_may_propose(actor, new.post, at.now)?;
        let nominee = match new.post {
            Some(post) if self.call.post(post).is_none() => return Err(invalid("post", "refusal-no-such-post", &[])),
            Some(_) => Some(self.nominee(actor, new, candidate, at)?),
            None if !self.call.takes_motions => return Err(invalid("post", "refusal-no-motions", &[])),
            None if !matches!(candidate, Candidate::Proposer) => {
                return Err(invalid("post", "refusal-which-post", &[]));
            }
            None => None,
        };
        let name = new.name.as_deref().or(nominee.as_ref().map(|nominee| nominee.name.as_str()));
        let mut nomination = Nomination {
            number: self.nominations.last().map_or(1, |last| last.number + 1),
            post: new.post,
            name: ballot_name(name.unwrap_or_default())?,
            text: self.words(new.post, new.text.as_deref().unwrap_or_default())?,
            photo: None,
            revision: 1,
            reworded_in: 1,
            proposed_at: at.now,
            proposer: actor.member.as_ref().map(|member| at.signed(actor, member, 1)),
            nominee,
            supports: Vec::new(),
            is_withdrawn: false,
            decision: None,
            ballot_names: Vec::new(),
            salt: at.salt(0),
            erased: None,
        };
        if !nomination.text.is_empty() && !nomination.has_consent() && !actor.is_office {
            return Err(invalid("text", "refusal-own-statement", &[]));
        }
        if !nomination.stands_for().is_empty() && !nomination.has_consent() {
            return Err(invalid("stands_for", "refusal-own-seat", &[]));
        }
        if let Some(known) = self.nominations.iter().find(|known| is_repeated_by(known, &nomination)) {
            return Ok(known.clone());
        }
        self.check_is_new(&nomination)?;
        self.check_room(actor)?;
        if let Some(member) = actor.member.as_ref().filter(|_| self.call.needed_for(new.post) > 0)
            && Tally::of(self).obstacle_to(&nomination, member).is_none()
        {
            nomination.supports.push(self.support_by(actor, member, new.post, at));
        }
        Ok(nomination)
    }

    fn nominee(&self, actor: &Actor, new: &NewNomination, candidate: &Candidate, at: &Moment) -> Result<Nominee, Problem> {
        let stands_for = new.stands_for.clone().unwrap_or_default();
        let member = match candidate {
            Candidate::Proposer => actor.member.as_ref().ok_or_else(|| invalid("label", "refusal-who-stands", &[]))?,
            Candidate::Member(member) => member,
            Candidate::Outsider(email) if self.call.rules.outsiders == Some(true) => {
                let name = ballot_name(new.name.as_deref().unwrap_or_default())?;
                return Ok(Nominee { label: None, email: email.clone(), name, fingerprint: None, answer: None, stands_for });
            }
            Candidate::Outsider(_) => return Err(Problem::new(Code::NominationNotAllowed, "only members may stand")),
        };
        if !member.is_in(self.call.rules.may_stand.as_deref()) {
            return Err(Problem::new(Code::NominationNotAllowed, "the nominee is not in a group that may stand"));
        }
        let is_proposer = actor.label() == Some(member.label.as_str());
        let answer = is_proposer.then_some(Answer { accepts: true, at: at.now, on_paper: actor.is_office });
        Ok(Nominee {
            label: Some(member.label.clone()),
            email: None,
            name: member.name.clone(),
            fingerprint: member.fingerprint,
            answer,
            stands_for,
        })
    }

    /// Somebody who has declined counts too, so that they are not asked again.
    fn check_is_new(&self, new: &Nomination) -> Result<(), Problem> {
        let is_same = |known: &Nomination| match (&known.nominee, &new.nominee) {
            (Some(one), Some(other)) if one.label.is_some() => {
                one.person().zip(other.person()).is_some_and(|(one, other)| self.is_same_person(one, other))
            }
            (Some(one), Some(other)) if one.email.is_some() => other.label.is_none() && one.email == other.email,
            _ => spelling(&known.name) == spelling(&new.name),
        };
        if !self.of_post(new.post).any(|known| known.number != new.number && !known.is_withdrawn && is_same(known)) {
            return Ok(());
        }
        let detail =
            if new.post.is_some() { "they have been proposed for this post already" } else { "another motion has this title" };
        Err(Problem::new(Code::AlreadyNominated, detail))
    }

    fn check_room(&self, actor: &Actor) -> Result<(), Problem> {
        if self.nominations.len() >= MAX_NOMINATIONS {
            return Err(Problem::new(Code::TooManyNominations, format!("an election can have {MAX_NOMINATIONS} nominations")));
        }
        if !actor.is_office && self.nominations.iter().filter(|known| actor.is_proposer(known)).count() >= MAX_PROPOSED {
            return Err(Problem::new(Code::TooManyNominations, format!("a member can make {MAX_PROPOSED} nominations")));
        }
        Ok(())
    }

    fn words(&self, post: Option<u16>, text: &str) -> Result<String, Problem> {
        let (text, limit) = (paragraphs(text), self.call.word_limit(post));
        check_paragraph(&text, MAX_TEXT_BYTES).map_err(|reason| malformed("text", format!("it {reason}")))?;
        let words = text.split_whitespace().count();
        if words > limit as usize {
            Err(invalid("text", "refusal-too-many-words", &[("words", &words.to_string()), ("limit", &limit.to_string())]))
        } else {
            Ok(text)
        }
    }

    fn support_by(&self, actor: &Actor, member: &Member, post: Option<u16>, at: &Moment) -> Support {
        let column = self.call.rules_for(post).supporters_differ_in.as_deref();
        let values = column.map(|column| member.values_in(column)).unwrap_or_default();
        Support { by: at.signed(actor, member, 2), sequence: self.call.changes, values, had_left: false }
    }

    /// Changes the name or the text. Members have supported a motion's words, or a person by that name, and nothing else.
    pub(super) fn reword(&self, actor: &Actor, number: u32, words: &NominationWords, at: &Moment) -> Result<Nomination, Problem> {
        let known = Tally::of(self).seen_by(actor, number)?;
        self.check_may_edit(actor, known, at.now)?;
        let mut changed = known.clone();
        if let Some(name) = &words.name {
            changed.name = ballot_name(name)?;
        }
        if let Some(text) = &words.text {
            changed.text = self.words(known.post, text)?;
        }
        if changed == *known {
            return Ok(changed);
        }
        self.check_is_new(&changed)?;
        changed.revision += 1;
        let is_renamed = changed.name != known.name;
        if known.post.is_none() || (is_renamed && !actor.is_office) {
            changed.reworded_in = changed.revision;
            changed.supports.retain(|support| !actor.is_office && actor.has_signed(&support.by));
            self.check_support_can_return(known, &changed, at.now)?;
        }
        if is_renamed && known.is_admitted() {
            changed.ballot_names.push(changed.name.clone());
        }
        Ok(changed)
    }

    /// Once members can no longer support a motion, a corrected full stop would end it. What came on paper can be recorded again.
    fn check_support_can_return(&self, before: &Nomination, after: &Nomination, now: Timestamp) -> Result<(), Problem> {
        let lost = before.supporters_lost_in(after).filter(|supporter| !supporter.on_paper).count();
        if lost == 0 || now <= self.call.support_deadline {
            return Ok(());
        }
        let supporters = pluralize(lost as u64, "supporter", "supporters");
        let detail = format!("this change would cost the motion {supporters}, and the deadline for supporting it again has passed");
        Err(Problem::new(Code::SupportWouldBeLost, detail))
    }

    pub(super) fn set_photo(
        &self,
        actor: &Actor,
        number: u32,
        photo: Option<Digest>,
        now: Timestamp,
    ) -> Result<Nomination, Problem> {
        let known = Tally::of(self).seen_by(actor, number)?;
        self.check_may_edit(actor, known, now)?;
        if known.post.is_none() {
            return Err(invalid("photo", "refusal-motion-photo", &[]));
        }
        Ok(Nomination { photo, revision: known.revision + u32::from(photo != known.photo), ..known.clone() })
    }

    pub(super) fn answer(&self, actor: &Actor, number: u32, accepts: bool, at: &Moment) -> Result<Nomination, Problem> {
        let known = Tally::of(self).seen_by(actor, number)?;
        self.check_may_answer(actor, known, accepts, at.now)?;
        let mut changed = known.clone();
        if known.answer().is_some_and(|answer| answer.accepts == accepts) {
            return Ok(changed);
        }
        if let Some(nominee) = &mut changed.nominee {
            nominee.answer = Some(Answer { accepts, at: at.now, on_paper: actor.is_office });
        }
        if known.is_admitted() {
            changed.decision = None;
        }
        Ok(changed)
    }

    pub(super) fn support(
        &self,
        actor: &Actor,
        number: u32,
        asked: &NominationSupport,
        at: &Moment,
    ) -> Result<Nomination, Problem> {
        let tally = Tally::of(self);
        let known = tally.seen_by(actor, number)?;
        self.check_may_support(actor, known, at.now)?;
        let member = actor.member.as_ref().ok_or(Code::NotOnRoll)?;
        let mut changed = known.clone();
        changed.supports.retain(|support| !actor.has_signed(&support.by));
        if !asked.given {
            return Ok(changed);
        }
        if !known.is_alive() {
            return Err(settled("this nomination has been withdrawn, declined or refused"));
        }
        if self.call.needed_for(known.post) == 0 {
            return Err(Problem::new(Code::SupportRefused, "this nomination needs no supporters"));
        }
        if asked.revision.is_some_and(|read| read < known.reworded_in) {
            return Err(Problem::new(Code::ChangedMeanwhile, "this nomination has been reworded: read it again"));
        }
        if let Some(obstacle) = tally.obstacle_to(known, member) {
            return Err(refused_support(obstacle));
        }
        if actor.supports(known) && !tally.has_moved_on(known, member.person()) {
            return Ok(known.clone());
        }
        if changed.supports.len() >= MAX_SUPPORTERS as usize {
            return Err(Problem::new(Code::TooManyNominations, format!("a nomination can have {MAX_SUPPORTERS} supporters")));
        }
        changed.supports.push(self.support_by(actor, member, known.post, at));
        Ok(changed)
    }

    pub(super) fn withdraw(&self, actor: &Actor, number: u32) -> Result<Nomination, Problem> {
        let known = Tally::of(self).seen_by(actor, number)?;
        self.check_may_withdraw(actor, known)?;
        let decision = known.decision.clone().filter(|_| !known.is_admitted());
        Ok(Nomination { is_withdrawn: true, decision, ..known.clone() })
    }

    pub(super) fn decide(&self, number: u32, asked: &NominationDecision, now: Timestamp) -> Result<Nomination, Problem> {
        let tally = Tally::of(self);
        let known = tally.seen_by(&Actor { is_office: true, ..Actor::default() }, number)?;
        self.check_open()?;
        check_not_withdrawn(known)?;
        if known.is_declined() {
            return Err(settled("the nominee has declined"));
        }
        if asked.revision.is_some_and(|examined| examined != known.revision) {
            return Err(Problem::new(Code::ChangedMeanwhile, "this nomination has changed: look at it again"));
        }
        let refusal = (!asked.admitted).then(|| line("reason", asked.reason.as_deref().unwrap_or_default(), MAX_REASON_BYTES));
        let refusal = refusal.transpose()?;
        let mut changed = known.clone();
        if known.decision.as_ref().is_some_and(|decision| decision.refusal == refusal) {
            return Ok(changed);
        }
        if asked.admitted {
            self.check_may_still_stand(known)?;
            check_complete(&tally, known)?;
            changed.ballot_names.push(known.name.clone());
            for support in &mut changed.supports {
                support.had_left = self.departed.has_left_roll(support.by.person());
            }
        }
        changed.decision = Some(Decision { refusal, at: now });
        Ok(changed)
    }

    /// Refuses a nominee who has left the roll, where only members may stand, or the groups that may stand.
    pub(super) fn check_may_still_stand(&self, nomination: &Nomination) -> Result<(), Problem> {
        if let Some(other) = self.other_candidacy(nomination) {
            let names = [("name", nomination.name.as_str()), ("other", other.name.as_str())];
            return Err(Problem::worded(Code::NominationNotAllowed, "refusal-stands-twice", &names));
        }
        let refusal = if self.has_left_roll(nomination) {
            "refusal-nominee-left"
        } else if self.has_left_groups(nomination) {
            "refusal-nominee-left-group"
        } else {
            return Ok(());
        };
        Err(Problem::worded(Code::NominationNotAllowed, refusal, &[("name", &nomination.name)]))
    }

    /// Finds another admitted nomination of the same member for that post. A correction of the roll can show two to be one person.
    fn other_candidacy(&self, nomination: &Nomination) -> Option<&Nomination> {
        let nominee = nomination.nominated_member()?;
        self.of_post(nomination.post).find(|other| {
            let stands = other.number != nomination.number && other.is_admitted() && !other.is_withdrawn;
            stands && other.nominated_member().is_some_and(|member| self.is_same_person(member, nominee))
        })
    }

    /// It is no obstacle where outsiders may stand.
    pub(super) fn has_left_roll(&self, nomination: &Nomination) -> bool {
        let Some(nominee) = nomination.nominated_member() else { return false };
        self.call.rules.outsiders != Some(true) && self.departed.has_left_roll(nominee)
    }

    pub(super) fn has_left_groups(&self, nomination: &Nomination) -> bool {
        self.departed.of_groups.contains(&nomination.number)
    }
}

fn check_complete(tally: &Tally<'_>, nomination: &Nomination) -> Result<(), Problem> {
    let (count, needed) = (tally.count(nomination), tally.book.call.needed_for(nomination.post));
    let lacking = if !nomination.has_consent() {
        "the nominee has not accepted".to_owned()
    } else if count < needed {
        format!("it needs {}, and has {count}", pluralize(needed, "supporter", "supporters"))
    } else {
        return Ok(());
    };
    Err(Problem::new(Code::NominationIncomplete, format!("{lacking}: if that came on paper, record it first")))
}

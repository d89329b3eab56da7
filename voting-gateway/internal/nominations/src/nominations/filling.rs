//! Works out the charter that a book asks for. Applying it to its own result changes nothing.

use voting_api::codes::Code;
use voting_api::{NO_END, NO_START, PostOutcome, TooFewCandidates};
use voting_core::count::Role;
use voting_core::election::{Charter, Contest, ElectionDefinition, Question, ResultVisibility, RevoteRule};
use voting_core::ids::ElectionId;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::elections::outcome::unvoted::{describe_unopposed, describe_vacancies, describe_vacant};
use voting_gateway_mail::template::Language;

use super::acts::invalid;
use super::ballot::{Ballot, Sheet};
use super::book::{Book, Closing, Nomination, Post, Slate};

/// A charter after the nominations so far.
pub(super) struct Revised {
    pub(super) charter: Charter,
    /// Whether closing has left no question. A charter needs one, so it keeps its first, which then waits for ever.
    pub(super) is_empty: bool,
}

impl Book {
    /// Whether a post is a question of this charter.
    pub(super) fn is_on(&self, post: &Post, charter: &Charter) -> bool {
        post.vote.unwrap_or(self.election) == charter.definition.id
    }

    /// Whether closing has reached this charter. Its organiser may then do with it as they like.
    pub(super) fn is_done_with(&self, charter: &Charter) -> bool {
        self.call.closing.as_ref().is_some_and(|closing| charter.terms.nominations() == Some(closing.hash))
    }

    /// Candidates who are on the ballot keep their files, except the one with the number `refreshed`.
    pub(super) fn revise(&self, charter: &Charter, language: Language, refreshed: Option<u32>) -> Revised {
        if self.is_done_with(charter) {
            return Revised { charter: charter.clone(), is_empty: false };
        }
        let mut ballot = self.filled(charter, language, refreshed);
        let (first, closing) = (ballot.sheets.first().cloned(), self.call.closing.as_ref());
        if let Some(closing) = closing {
            self.close(&mut ballot, charter, closing);
        }
        let is_empty = ballot.sheets.is_empty();
        if let Some(mut first) = first.filter(|_| is_empty) {
            first.remove(|_| true);
            ballot.sheets.push(first);
        }
        let Charter { definition, terms } = ballot.into_charter();
        Revised { charter: Charter { definition, terms: terms.with_nominations(closing.map(|closing| closing.hash)) }, is_empty }
    }

    fn filled(&self, charter: &Charter, language: Language, refreshed: Option<u32>) -> Ballot {
        let mut ballot = Ballot::of(charter, language);
        for post in self.call.posts.iter().filter(|post| self.is_on(post, charter)) {
            let Some(at) = ballot.post(&post.title) else { continue };
            let (sheet, post) = (&mut ballot.sheets[at], Some(post.number));
            sheet.awaits = true;
            sheet.remove(|name| self.has_left(post, name));
            for admitted in self.of_post(post).filter(|nomination| nomination.is_admitted()) {
                // Only once: after that, the labels are the organiser's to correct.
                if !sheet.has(&admitted.name) {
                    sheet.add_labels(&admitted.name, admitted.stands_for());
                }
                if !sheet.has(&admitted.name) || refreshed == Some(admitted.number) {
                    sheet.put(&admitted.name, admitted.photo, admitted.statement());
                }
            }
        }
        if self.call.takes_motions && charter.definition.id == self.election {
            ballot.place_for_motions();
            ballot.sheets.retain(|sheet| !(sheet.is_motion() && self.has_left(None, sheet.title())));
            for admitted in self.of_post(None).filter(|nomination| nomination.is_admitted()) {
                if !ballot.sheets.iter().any(|sheet| sheet.title() == admitted.name) {
                    ballot.add_motion(&admitted.name, &admitted.text);
                }
            }
        }
        ballot
    }

    fn has_put(&self, post: Option<u16>, name: &str) -> bool {
        self.of_post(post).any(|nomination| nomination.ballot_names.iter().any(|known| known == name))
    }

    /// Whether this name was put on the ballot, and no longer belongs there.
    fn has_left(&self, post: Option<u16>, name: &str) -> bool {
        self.has_put(post, name) && !self.of_post(post).any(|nomination| nomination.is_admitted() && nomination.name == name)
    }

    /// Whatever voters would not otherwise learn goes into the charter's own texts, which ballots are bound to.
    fn close(&self, ballot: &mut Ballot, charter: &Charter, closing: &Closing) {
        ballot.sheets.retain(|sheet| !sheet.is_place_for_motions());
        for (post, slate) in self.call.posts.iter().zip(&closing.slates).filter(|(post, _)| self.is_on(post, charter)) {
            let Some(at) = ballot.post(&post.title) else { continue };
            if slate.outcome == PostOutcome::Vacant {
                ballot.sheets.remove(at);
                ballot.describe(&|language: Language| describe_vacant(*language, &post.title));
            } else if slate.outcome == PostOutcome::Unopposed && post.vote.is_none() {
                ballot.sheets.remove(at);
                ballot.describe(&|language: Language| describe_unopposed(*language, &post.title, &slate.candidates, slate.seats));
            } else {
                ballot.sheets[at].finish();
                if slate.candidates.len() < usize::from(slate.seats) {
                    ballot.annotate(at, &|language: Language| describe_vacancies(*language, slate.seats));
                }
            }
        }
    }

    /// Returns the charter once the call is withdrawn. Questions with too few candidates go on waiting.
    pub(super) fn release(&self, charter: &Charter, language: Language) -> Charter {
        let mut ballot = Ballot::of(charter, language);
        for post in self.call.posts.iter().filter(|post| self.is_on(post, charter)) {
            if let Some(at) = ballot.post(&post.title) {
                let sheet = &mut ballot.sheets[at];
                sheet.awaits &= sheet.candidates().len() < usize::from(sheet.seats());
            }
        }
        if !ballot.sheets.iter().all(Sheet::is_place_for_motions) {
            ballot.sheets.retain(|sheet| !sheet.is_place_for_motions());
        }
        ballot.into_charter()
    }

    /// Returns a post's candidates, and what closing now would do. `charter` is `None` if its vote has left the agenda.
    pub(super) fn slate(&self, post: &Post, charter: Option<&Charter>) -> Slate {
        let ballot = charter.map(|charter| self.filled(charter, Language::default(), None));
        let sheet = ballot.as_ref().and_then(|ballot| ballot.sheets.get(ballot.post(&post.title)?));
        let Some(sheet) = sheet else { return Slate { seats: 0, candidates: Vec::new(), outcome: PostOutcome::Vacant } };
        let (seats, candidates) = (sheet.seats(), sheet.candidates());
        let needs_no_vote = || ballot.as_ref().is_some_and(|ballot| ballot.can_elect_without_vote(&post.title));
        let outcome = match self.call.rules.too_few.unwrap_or_default() {
            _ if candidates.len() > usize::from(seats) => PostOutcome::Contested,
            TooFewCandidates::Extend if !self.call.is_extended() => PostOutcome::MustExtend,
            _ if candidates.is_empty() => PostOutcome::Vacant,
            TooFewCandidates::Elect if needs_no_vote() => PostOutcome::Unopposed,
            _ => PostOutcome::Uncontested,
        };
        Slate { seats, candidates, outcome }
    }

    /// Refuses to admit a nomination under a name that stands for somebody or something else on the ballot.
    pub(super) fn check_name_is_free(&self, admitted: &Nomination, charter: &Charter) -> Result<(), Problem> {
        let (ballot, name) = (Ballot::of(charter, Language::default()), admitted.name.as_str());
        if admitted.post.is_some() && Role::of_names([name]) != [Role::Person] {
            return Err(invalid("name", "refusal-name-is-answer", &[("name", name)]));
        }
        let is_listed = match admitted.post.and_then(|number| self.call.post(number)) {
            Some(post) => ballot.post(&post.title).is_some_and(|at| ballot.sheets[at].has(name)),
            None => ballot.sheets.iter().any(|sheet| sheet.title() == name),
        };
        let is_other = |other: &Nomination| other.number != admitted.number && other.is_admitted() && other.name == name;
        if self.of_post(admitted.post).any(is_other) || (is_listed && !self.has_put(admitted.post, name)) {
            return Err(Problem::new(Code::AlreadyNominated, format!("the ballot has `{name}` already: change one of the two")));
        }
        Ok(())
    }
}

/// Returns the charter of the vote on an admitted motion. It is secret if the meeting has a key, as any new vote is.
pub(super) fn motion_charter(meeting: &ElectionDefinition, id: ElectionId, motion: &Nomination, language: Language) -> Charter {
    let contest = Contest::motion(motion.name.clone(), [language.text("result-for"), language.text("result-against")]);
    let definition = ElectionDefinition {
        id,
        title: motion.name.clone(),
        description: String::new(),
        contests: vec![contest],
        opens_at: NO_START,
        closes_at: NO_END,
        revote: RevoteRule::FirstCounts,
        results: ResultVisibility::AfterClose,
        ..meeting.clone()
    };
    Charter::from(definition)
        .with_questions(Vec::new(), vec![Question { is_motion: true, text: motion.text.clone(), ..Question::default() }])
}

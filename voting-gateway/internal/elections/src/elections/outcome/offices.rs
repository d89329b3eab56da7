//! Who may not win a question, because they hold another office.
//!
//! The rule can follow only the winners of questions. A sole candidate who is put as For or Against is just a name in a motion's
//! title, like somebody who gets a vote of thanks. Barring them would be a guess, so such a motion is refused where it could matter.

use voting_api::codes::Code;
use voting_api::{OutcomeVerdict, QuestionKind};
use voting_core::election::{Charter, Terms};
use voting_gateway_base::problem::Problem;

use super::candidate::Candidate;
use super::settled::Settled;
use super::unvoted::posts_in;

/// The offices that cannot be held together with one question's.
#[derive(Default)]
pub struct Offices(Vec<Settled>);

/// A candidate, and the office that stands in their way.
pub struct Barred {
    pub candidate: Candidate,
    /// The title of its question.
    pub office: String,
}

impl Offices {
    pub(crate) fn add(&mut self, office: Settled) {
        self.0.push(office);
    }

    pub(crate) const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns those of the `candidates` who hold one of the offices.
    pub fn barred(&self, candidates: &[Candidate]) -> Vec<Barred> {
        self.find(candidates, |office| &office.holders)
    }

    /// Returns one of the `candidates` who may be about to win one of the offices, or may have done so without anybody knowing yet.
    pub(crate) fn awaited(&self, candidates: &[Candidate]) -> Option<Barred> {
        self.find(candidates, |office| &office.hopefuls).into_iter().next()
    }

    /// Refuses a candidate whom a motion names that is carried, or may turn out to be.
    pub(crate) fn check_no_motion_names(&self, candidates: &[Candidate]) -> Result<(), Problem> {
        for Settled { outcome, .. } in &self.0 {
            let may_be_carried = outcome.verdict == OutcomeVerdict::Carried || outcome.awaits.is_some();
            if outcome.kind != QuestionKind::Motion || !may_be_carried {
                continue;
            }
            if let Some(Candidate { name, .. }) = candidates.iter().find(|candidate| candidate.is_named_in(&outcome.title)) {
                return Err(Problem::worded(
                    Code::OutOfOrder,
                    "refusal-office-by-motion",
                    &[("title", &outcome.title), ("name", name)],
                ));
            }
        }
        Ok(())
    }

    /// Refuses a motion that names somebody who holds one of the offices, or may turn out to.
    pub(crate) fn check_motion(&self, title: &str) -> Result<(), Problem> {
        for office in &self.0 {
            let mut people = office.holders.iter().chain(&office.hopefuls);
            if let Some(Candidate { name, .. }) = people.find(|person| person.is_named_in(title)) {
                return Err(Problem::worded(
                    Code::OutOfOrder,
                    "refusal-second-office-by-motion",
                    &[("title", title), ("name", name), ("office", &office.outcome.title)],
                ));
            }
        }
        Ok(())
    }

    fn find(&self, candidates: &[Candidate], people: fn(&Settled) -> &[Candidate]) -> Vec<Barred> {
        let mut found = Vec::new();
        for candidate in candidates {
            if let Some(office) = self.0.iter().find(|office| people(office).iter().any(|other| other.is(candidate))) {
                found.push(Barred { candidate: candidate.clone(), office: office.outcome.title.clone() });
            }
        }
        found
    }
}

/// Whether nobody may win both of two questions on one ballot. It is the later one whose rules say so.
pub fn exclude_each_other(terms: &Terms, one: u16, other: u16) -> bool {
    one != other && terms.bylaws(one.max(other).into()).one_office
}

/// Refuses a ballot on which the count would miss an office under `one_office`: one that a motion gives, or that went without a vote.
pub fn check_offices_are_traceable(charter: &Charter) -> Result<(), Problem> {
    let contests = charter.rules().contests;
    for (at, contest) in contests.iter().enumerate() {
        let bylaws = charter.terms.bylaws(at);
        if !bylaws.one_office {
            continue;
        }
        let title = &contest.title;
        let unvoted = posts_in(&charter.definition.description, &contests);
        for candidate in Candidate::all_on(contest, bylaws) {
            let name = &candidate.name;
            let mut motions = contests.iter().take(at).filter(|earlier| earlier.thresholds.is_motion());
            if let Some(motion) = motions.find(|motion| candidate.is_named_in(&motion.title)) {
                let values: [(&str, &str); 3] = [("name", name), ("office", &motion.title), ("title", title)];
                return Err(Problem::worded(Code::InvalidDefinition, "refusal-office-after-motion", &values));
            }
            if let Some(post) = unvoted.iter().find(|post| post.elects(name)) {
                let values: [(&str, &str); 3] = [("name", name), ("office", post.title), ("title", title)];
                return Err(Problem::worded(Code::InvalidDefinition, "refusal-office-after-unopposed", &values));
            }
        }
    }
    Ok(())
}

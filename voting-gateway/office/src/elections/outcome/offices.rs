//! Who may not win a question, because they hold another office.

use voting_core::election::Terms;

use super::candidate::Candidate;
use super::settled::Settled;

/// The offices that cannot be held together with one question's.
#[derive(Default)]
pub(crate) struct Offices(Vec<Settled>);

/// A candidate, and the office that stands in their way.
pub(crate) struct Barred {
    pub(crate) candidate: Candidate,
    /// The title of its question.
    pub(crate) office: String,
}

impl Offices {
    pub(crate) fn add(&mut self, office: Settled) {
        self.0.push(office);
    }

    /// Returns those of the `candidates` who hold one of the offices.
    pub(crate) fn barred(&self, candidates: &[Candidate]) -> Vec<Barred> {
        self.find(candidates, |office| &office.holders)
    }

    /// Returns one of the `candidates` who may be about to win one of the offices, or may have done so without anybody knowing yet.
    pub(crate) fn awaited(&self, candidates: &[Candidate]) -> Option<Barred> {
        self.find(candidates, |office| &office.hopefuls).into_iter().next()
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
pub(crate) fn exclude_each_other(terms: &Terms, one: u16, other: u16) -> bool {
    one != other && terms.bylaws(one.max(other).into()).one_office
}

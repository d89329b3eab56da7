//! Turns a show of hands into the best and the worst figures that can be behind it, and counts those.
//!
//! Each group and unit gets its own extreme, although no hall could reach them all at once. So a best case that fails and a worst
//! case that passes are certain, and nothing else is.

use voting_count::internal::{Counted, Figures};

use super::hall::{Hall, headcount};
use super::judgement::Untold;
use super::rules::{Scope, Trial, has_seat};
use crate::election::Headcount;

/// Which way the doubt goes, for whatever is proposed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Case {
    Best,
    Worst,
}

/// A show of hands.
#[derive(Debug, Clone, Copy)]
pub(super) struct Raised {
    pub(super) in_favour: u64,
    pub(super) against: u64,
    /// `None` if anybody who raised no hand may have abstained.
    pub(super) abstaining: Option<u64>,
    /// Whether the chair adds a vote in favour. It weighs one unit, and counts in no group.
    pub(super) has_casting_vote: bool,
}

/// What the hands are for, and who gets those against.
pub(super) struct Sides {
    pub(super) proposed: Vec<u16>,
    pub(super) rivals: Vec<u16>,
}

/// A part of the rules, with the members whom each of its figures is about.
pub(super) struct Cases<'a> {
    pub(super) trial: Trial<'a>,
    hall: &'a Hall,
    parts: Vec<Part>,
}

/// The members of one scope who can raise a hand.
struct Part {
    scope: Scope,
    /// The weight of the lightest so many of them, from none to all.
    lightest: Vec<u64>,
    /// How many hands can belong to others.
    outsiders: u64,
    present: Headcount,
}

impl Raised {
    pub(super) const fn new(in_favour: u64, against: u64, abstaining: Option<u64>) -> Self {
        Self { in_favour, against, abstaining, has_casting_vote: false }
    }

    pub(super) fn total(self) -> u64 {
        self.in_favour + self.against + self.abstaining.unwrap_or(0)
    }

    pub(super) const fn with_casting_vote(self) -> Self {
        Self { has_casting_vote: true, ..self }
    }
}

impl<'a> Cases<'a> {
    pub(super) fn new(trial: Trial<'a>, hall: &'a Hall, audience: Option<&str>) -> Self {
        let voters = hall.among(&hall.voters, audience);
        let attendees = hall.among(&hall.attendees, audience);
        let mut parts = Vec::new();
        for scope in trial.scopes() {
            let group = scope.group.as_deref();
            let members = hall.among(&voters, group);
            let mut weights: Vec<u64> = members.iter().map(|member| scope.weigh(member.weight)).collect();
            weights.sort_unstable();
            let mut lightest = vec![0];
            let mut sum = 0_u64;
            for weight in weights {
                sum = sum.saturating_add(weight);
                lightest.push(sum);
            }
            let present = headcount(&hall.among(&attendees, group));
            parts.push(Part { scope, lightest, outsiders: (voters.len() - members.len()) as u64, present });
        }
        Self { trial, hall, parts }
    }

    /// The most hands that can be raised.
    pub(super) fn voters(&self) -> u64 {
        self.parts.first().map_or(0, Part::size)
    }

    /// Counts the quorums, with so many hands for or against, and so many abstentions.
    pub(super) fn count_quorums(&self, valid: u64, abstaining: u64, case: Case) -> Counted {
        let mut all = Vec::new();
        for part in &self.parts {
            let share = |hands: u64| if case == Case::Best { part.most_of(hands) } else { part.least_of(hands) };
            let mut figures = self.figures(part, share(valid + abstaining), part.present, case);
            figures.valid = share(valid).weight;
            figures.sums = self.trial.no_votes();
            all.push(figures);
        }
        self.trial.count(&all)
    }

    pub(super) fn count(&self, raised: Raised, sides: &Sides, case: Case) -> Counted {
        let all: Vec<Figures> = self.parts.iter().map(|part| self.votes(part, raised, sides, case)).collect();
        self.trial.count(&all)
    }

    /// Whether all that is proposed wins.
    pub(super) fn carries(&self, raised: Raised, sides: &Sides, case: Case) -> bool {
        let counted = self.count(raised, sides, case);
        !sides.proposed.is_empty() && sides.proposed.iter().all(|option| has_seat(&counted, *option))
    }

    /// Says what makes the best and the worst case differ. `otherwise` does if everybody's hand counts alike.
    pub(super) fn untold(&self, otherwise: Untold) -> Untold {
        if self.parts.iter().any(|part| !part.scope.is_everybody) {
            return Untold::Groups;
        }
        if self.parts.iter().any(|part| part.heavy(1) != part.light(1)) { Untold::Weights } else { otherwise }
    }

    fn votes(&self, part: &Part, raised: Raised, sides: &Sides, case: Case) -> Figures {
        let Raised { in_favour, against, abstaining, has_casting_vote } = raised;
        let (support, opposition, others) = if case == Case::Best {
            (part.most_of(in_favour), part.least_of(against), part.least_of(against + abstaining.unwrap_or(0)))
        } else {
            let rest = abstaining.map_or(self.voters().saturating_sub(in_favour), |abstaining| against + abstaining);
            (part.least_of(in_favour), part.most_of(against), part.most_of(rest.max(against)))
        };
        // Without check-in, perhaps nobody was there but those who raised a hand.
        let present = if self.hall.has_check_in || case == Case::Worst { part.present } else { support.plus(others) };
        let chair = u64::from(has_casting_vote && part.scope.is_everybody);
        let support = support.plus(Headcount { voters: chair, weight: chair });
        let mut figures = self.figures(part, support.plus(others), present, case);
        figures.valid = support.plus(opposition).weight;
        figures.sums = self.trial.no_votes();
        let options = self.trial.contest.options.len();
        let has_noes = figures.sums.len() > options;
        for &option in &sides.proposed {
            figures.sums[usize::from(option)] = support.weight;
            if has_noes {
                figures.sums[options + usize::from(option)] = opposition.weight;
            }
        }
        // Several rivals may share the hands against, so that none of them has many.
        if let Some(&rival) = sides.rivals.first()
            && !has_noes
            && (case == Case::Worst || sides.rivals.len() == 1)
        {
            figures.sums[usize::from(rival)] = opposition.weight;
        }
        figures
    }

    fn figures(&self, part: &Part, voted: Headcount, present: Headcount, case: Case) -> Figures {
        let group = part.scope.group.as_deref();
        let entitled = if case == Case::Best { self.hall.least_entitled(group) } else { self.hall.most_entitled(group) };
        // Early ballots are set aside, so they count towards nothing.
        part.scope.figures(voted, present, Headcount::default(), entitled)
    }
}

impl Part {
    fn size(&self) -> u64 {
        self.lightest.len() as u64 - 1
    }

    /// The most that its members can have among so many hands.
    fn most_of(&self, hands: u64) -> Headcount {
        let voters = hands.min(self.size());
        Headcount { voters, weight: self.heavy(voters) }
    }

    /// The least that they can have.
    fn least_of(&self, hands: u64) -> Headcount {
        let voters = hands.saturating_sub(self.outsiders).min(self.size());
        Headcount { voters, weight: self.light(voters) }
    }

    fn light(&self, members: u64) -> u64 {
        self.lightest[members.min(self.size()) as usize]
    }

    fn heavy(&self, members: u64) -> u64 {
        self.light(self.size()) - self.light(self.size().saturating_sub(members))
    }
}

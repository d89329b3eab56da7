//! Who is tied after a ranking. The count is left to wait for a person, and is given each decision that they could make.

use std::collections::BTreeMap;

use voting_count::bylaws::{Bylaws, TieDecision, TieStep};
use voting_count::{Contest, CountMethodId};

use super::Race;
use super::seats::orders;
use crate::story::own_rules::DEFAULT;
use crate::story::{CANDIDATES, Name, REOPEN};

/// The options that win, each with the name of its seat.
pub(super) type Ending = BTreeMap<Name, Option<String>>;

/// What a ranking leaves to the chair.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum RankedTie {
    Nothing,
    /// Those whose seat depends on the chair, and how many of them get one.
    Among(Vec<Name>, usize),
    /// One tie leads to another, or it takes a lot to find it. The guides do not say which of these the chair may decide.
    /// At most these can be among the tied.
    Tangled(Vec<Name>),
}

/// One way in which a count can go.
struct Course {
    /// Those who were tied, at each decision.
    ties: Vec<Vec<Name>>,
    ending: Ending,
}

impl Race<'_> {
    /// Returns the tie, and the endings that keep the seats of those who have `won`. `holders` have another office.
    pub(super) fn ranked_tie(&self, won: &BTreeMap<Name, u16>, holders: &[Name]) -> (RankedTie, Vec<Ending>) {
        let question = self.contest.question;
        if !question.ties_fail || !self.has_votes() {
            return (RankedTie::Nothing, Vec::new());
        }
        let standing: Vec<Name> = self.contest.standing().collect();
        let is_eligible = |name: &Name| CANDIDATES.contains(name) && !holders.contains(name);
        let mut courses = Vec::new();
        if question.method == CountMethodId::RankedPairs && standing.len() > 2 {
            return (RankedTie::Tangled(standing.into_iter().filter(is_eligible).collect()), Vec::new());
        }
        self.follow(&mut Vec::new(), &mut courses);
        courses.retain(|course| won.keys().all(|name| *name == REOPEN || course.ending.contains_key(name)));
        let varies = |name: &Name| courses.iter().any(|course| course.ending.get(name) != courses[0].ending.get(name));
        let mut open: Vec<Name> = standing.into_iter().filter(varies).collect();
        let Some(tied) = courses.first().and_then(|course| course.ties.first()) else { return (RankedTie::Nothing, Vec::new()) };
        let has_others = tied.iter().any(|name| *name == DEFAULT || holders.contains(name));
        if has_others || courses.iter().any(|course| course.ties.len() > 1) {
            return (RankedTie::Tangled(open.into_iter().filter(is_eligible).collect()), Vec::new());
        }
        // Naming a winner would misstate a choice whose transfers decide the seat of somebody else.
        if question.method.transfers_votes() && !open.iter().all(|name| tied.contains(name)) {
            return (RankedTie::Nothing, Vec::new());
        }
        open.retain(|name| tied.contains(name));
        let seats = courses.iter().map(|course| open.iter().filter(|name| course.ending.contains_key(*name)).count()).max();
        let tie = if open.is_empty() { RankedTie::Nothing } else { RankedTie::Among(open, seats.unwrap_or(0)) };
        (tie, courses.into_iter().map(|course| course.ending).collect())
    }

    /// Whether ties fail, and each option loses if they end in some way. Then nobody has a seat, whatever the limits are.
    pub(super) fn is_nobody_sure_to_win(&self) -> bool {
        let question = self.contest.question;
        // An ending does not show the seats that "re-open nominations" wins.
        let may_reopen = self.contest.standing().any(|name| name == REOPEN);
        if !question.ties_fail || question.method == CountMethodId::RankedPairs || may_reopen || !self.has_votes() {
            return false;
        }
        let mut courses = Vec::new();
        self.follow(&mut Vec::new(), &mut courses);
        self.contest.standing().all(|name| courses.iter().any(|course| !course.ending.contains_key(name)))
    }

    /// Adds each course that the count can take after these decisions.
    fn follow(&self, decisions: &mut Vec<TieDecision>, courses: &mut Vec<Course>) {
        let options = &self.contest.question.options;
        let Some(count) = self.count_without(&self.out(), &self.left_to_a_person(), decisions) else { return };
        let findings = count.findings.unwrap_or_default();
        let Some(tie) = findings.open_tie else {
            let name = |option: &u16| options[usize::from(*option)];
            let ties = decisions.iter().map(|decision| decision.among.iter().map(name).collect()).collect();
            let ending = findings.seated.into_iter().filter_map(|seated| Some((name(&seated.who.option?), seated.seat))).collect();
            courses.push(Course { ties, ending });
            return;
        };
        let mut choices = orders(&tie.among);
        for picked in &mut choices {
            picked.truncate(tie.places.into());
        }
        choices.sort_unstable();
        choices.dedup();
        for picked in choices {
            decisions.push(tie.decide(picked, "The model"));
            self.follow(decisions, courses);
            decisions.pop();
        }
    }

    fn left_to_a_person(&self) -> Bylaws {
        let question = self.contest.question;
        let mut bylaws = question.bylaws_of_count();
        // A casting vote decides seats, and no substitute's place.
        bylaws.substitutes = 0;
        let contest = Contest::new(question.title, question.method, question.options.clone());
        bylaws.ties = TieStep::usual(&contest, &self.contest.rules().settings, &bylaws);
        bylaws.ties.pop();
        bylaws.ties.push(TieStep::Person);
        bylaws
    }
}

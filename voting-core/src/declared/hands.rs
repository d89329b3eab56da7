//! Judges a decision that takes the place of a ballot.

use voting_count::internal::{Counted, Figures};

use super::cases::{Case, Cases, Raised, Sides};
use super::hall::Hall;
use super::judgement::{Contradiction, Judgement, Untold};
use super::rules::{Rules, has_seat, standing};
use super::unopposed::is_unopposed;
use crate::count::Role;
use crate::count::bylaws::Bylaws;
use crate::count::findings::Findings;
use crate::entry::Manner;

/// A doubt or none, unless there is a contradiction.
type Check = Result<Option<Untold>, Contradiction>;

/// A decision, in the terms of its question.
pub(super) struct Claim {
    pub(super) manner: Manner,
    pub(super) hands: Option<Raised>,
    pub(super) is_rejected: bool,
    /// Those who are elected. There are none if a proposal is carried.
    pub(super) elected: Vec<u16>,
    /// Those who could be elected instead, as far as that is known.
    pub(super) eligible: Vec<u16>,
}

/// A claim, and what it is held against.
struct Hearing<'a> {
    claim: &'a Claim,
    rules: Rules<'a>,
    hall: &'a Hall,
    roles: Vec<Role>,
}

pub(super) fn judge_hands(claim: &Claim, rules: Rules<'_>, hall: &Hall) -> Judgement {
    // Without the bylaws, since a meeting may well choose their default option.
    let hearing = Hearing { claim, rules, hall, roles: rules.question.contest.roles(Bylaws::none()) };
    match hearing.check() {
        Ok(None) => Judgement::Agrees,
        Ok(Some(untold)) => Judgement::Unchecked(untold),
        Err(contradiction) => Judgement::Contradicts(contradiction),
    }
}

impl Hearing<'_> {
    fn check(&self) -> Check {
        if !self.hall.has_check_in {
            self.check_without_check_in()?;
            return Ok(Some(Untold::Attendance));
        }
        self.check_attendance()?;
        let quorum = self.check_quorums(self.hall)?;
        self.check_limits()?;
        let majority = self.check_majority(self.hall)?;
        if self.rules.measures_more_than_marks() {
            return Ok(Some(Untold::Marks));
        }
        Ok(self.missed_choice().or(majority).or(quorum))
    }

    fn check_attendance(&self) -> Result<(), Contradiction> {
        if self.hall.attendees.is_empty() {
            return Err(Contradiction::NobodyPresent);
        }
        let Some(hands) = self.claim.hands else { return Ok(()) };
        let counted = hands.total();
        let attending = self.hall.among(&self.hall.voters, self.rules.audience).len() as u64;
        if counted > attending {
            return Err(Contradiction::TooManyHands { counted, attending, group: self.rules.audience.map(str::to_owned) });
        }
        Ok(())
    }

    fn check_quorums(&self, hall: &Hall) -> Check {
        let trial = self.rules.quorums();
        if trial.bylaws.conditions.is_empty() {
            return Ok(None);
        }
        let cases = Cases::new(trial, hall, self.rules.audience);
        let all = cases.voters();
        let (least_valid, most_valid) = match self.claim.hands {
            Some(hands) => (hands.in_favour + hands.against, hands.in_favour + hands.against),
            None => (1, all),
        };
        // Abstentions add to the turnout, but also to a base that the valid votes may be a share of.
        let counts = |valid: u64, case: Case| {
            let abstaining = self.claim.hands.and_then(|hands| hands.abstaining);
            [abstaining.unwrap_or(0), abstaining.unwrap_or(all.saturating_sub(valid))]
                .map(|it| cases.count_quorums(valid, it, case))
        };
        let best = counts(most_valid, Case::Best);
        if !best.iter().any(is_quorate) {
            let [_, fullest] = best;
            return Err(Contradiction::NoQuorum(cases.trial.missed_conditions(fullest, &[], self.hall.is_weighted())));
        }
        if counts(least_valid, Case::Worst).iter().all(is_quorate) {
            return Ok(None);
        }
        Ok(Some(self.untold(&cases)))
    }

    /// Counts as if the elected had the most votes, and all other candidates enough to meet a minimum.
    fn check_limits(&self) -> Result<(), Contradiction> {
        let elected = &self.claim.elected;
        if elected.is_empty() {
            return Ok(());
        }
        let trial = self.rules.limits();
        let mut figures = Figures { valid: 2, sums: trial.no_votes(), ..Figures::default() };
        for &option in &self.claim.eligible {
            figures.sums[usize::from(option)] = 1;
        }
        for &option in elected {
            figures.sums[usize::from(option)] = 2;
        }
        let counted = trial.count(&[figures]);
        if elected.iter().all(|option| has_seat(&counted, *option)) {
            return Ok(());
        }
        let mut findings = counted.findings.unwrap_or_default();
        findings.passed_over.retain(|passed| passed.who.option.is_some_and(|option| elected.contains(&option)));
        let mut reasons = trial.sentences(&findings);
        reasons.retain(|sentence| sentence.id().starts_with("passed-over"));
        Err(Contradiction::Limit(reasons))
    }

    /// The roll says how many there can be, but not what they weigh or which group they are in.
    fn check_without_check_in(&self) -> Result<(), Contradiction> {
        let fullest = self.hall.filled(self.rules.audience);
        let members = fullest.voters.len() as u64;
        if let Some(hands) = self.claim.hands
            && hands.total() > members
        {
            return Err(Contradiction::MoreHandsThanMembers { counted: hands.total(), members });
        }
        if self.rules.quorums().needs_only_heads(self.hall.is_weighted()) {
            self.check_quorums(&fullest)?;
        }
        self.check_limits()?;
        if self.rules.majority().needs_only_heads(self.hall.is_weighted()) {
            self.check_majority(&fullest)?;
        }
        Ok(())
    }

    fn check_majority(&self, hall: &Hall) -> Check {
        let cases = Cases::new(self.rules.majority(), hall, self.rules.audience);
        let is_casting_vote = self.claim.manner == Manner::CastingVote;
        match (self.claim.hands, self.claim.is_rejected) {
            (Some(hands), _) if is_casting_vote => self.check_casting_vote(&cases, hands),
            (Some(hands), true) => self.check_rejection(&cases, hands),
            (Some(hands), false) => self.check_support(&cases, hands),
            (None, true) => Ok(self.doubt_of_uncounted_rejection(&cases)),
            (None, false) if is_casting_vote => self.check_uncounted_casting_vote(&cases),
            (None, false) => self.check_uncounted_support(&cases),
        }
    }

    fn check_support(&self, cases: &Cases<'_>, hands: Raised) -> Check {
        let sides = self.sides(&self.claim.elected);
        self.check_best_case(cases, hands, &sides)?;
        if hands.in_favour <= hands.against {
            return Err(Contradiction::NeedsBallot);
        }
        Ok((!cases.carries(hands, &sides, Case::Worst)).then(|| self.untold(cases)))
    }

    fn check_uncounted_support(&self, cases: &Cases<'_>) -> Check {
        let sides = self.sides(&self.claim.elected);
        self.check_best_case(cases, Raised::new(cases.voters(), 0, Some(0)), &sides)?;
        if self.claim.manner == Manner::Unopposed {
            // Silence is no vote in favour.
            return Ok((!cases.carries(Raised::new(1, 0, None), &sides, Case::Worst)).then_some(Untold::Figures));
        }
        Ok((!any_lead_carries(cases, &sides)).then(|| self.untold(cases)))
    }

    fn check_best_case(&self, cases: &Cases<'_>, hands: Raised, sides: &Sides) -> Result<(), Contradiction> {
        if cases.carries(hands, sides, Case::Best) {
            return Ok(());
        }
        let reasons =
            cases.trial.missed_conditions(cases.count(hands, sides, Case::Best), &sides.proposed, self.hall.is_weighted());
        Err(Contradiction::Missed { is_counted: self.claim.hands.is_some(), reasons })
    }

    fn check_rejection(&self, cases: &Cases<'_>, hands: Raised) -> Check {
        let has_lead = hands.in_favour > hands.against;
        let proposals: Vec<Sides> = if self.is_proposal() {
            vec![self.sides(&[])]
        } else if has_lead {
            // The figures do not say whom they are for.
            self.claim.eligible.iter().map(|candidate| self.sides(&[*candidate])).collect()
        } else {
            Vec::new()
        };
        if !proposals.iter().any(|sides| cases.carries(hands, sides, Case::Best)) {
            return Ok(None);
        }
        if self.rules.measures_more_than_marks() || !proposals.iter().all(|sides| cases.carries(hands, sides, Case::Worst)) {
            return Ok(Some(self.untold(cases)));
        }
        Err(if has_lead { Contradiction::Reached } else { Contradiction::NeedsBallot })
    }

    fn doubt_of_uncounted_rejection(&self, cases: &Cases<'_>) -> Option<Untold> {
        if !self.is_proposal() {
            return None;
        }
        let sides = self.sides(&[]);
        let is_plain = any_lead_carries(cases, &sides) && !cases.carries(fullest_tie(cases), &sides, Case::Best);
        (!is_plain).then(|| self.untold(cases))
    }

    fn check_casting_vote(&self, cases: &Cases<'_>, hands: Raised) -> Check {
        if hands.in_favour != hands.against {
            return Err(Contradiction::NoTie);
        }
        let sides = self.sides(&self.claim.elected);
        let is_carried_already = |case: Case| self.is_proposal() && cases.carries(hands, &sides, case);
        if is_carried_already(Case::Worst) {
            return Err(Contradiction::NeedsBallot);
        }
        if self.claim.is_rejected {
            return Ok(is_carried_already(Case::Best).then(|| self.untold(cases)));
        }
        if !cases.carries(hands.with_casting_vote(), &sides, Case::Best) {
            return Err(Contradiction::NoTie);
        }
        Ok((!cases.carries(hands.with_casting_vote(), &sides, Case::Worst)).then(|| self.untold(cases)))
    }

    fn check_uncounted_casting_vote(&self, cases: &Cases<'_>) -> Check {
        let sides = self.sides(&self.claim.elected);
        let fullest = fullest_tie(cases);
        // One vote weighs most in a small tie, and a large one comes closest to a majority of all members.
        let mut ties = std::iter::once(fullest).chain((1..fullest.against).map(|each| Raised::new(each, each, None)));
        if !ties.any(|tie| cases.carries(tie.with_casting_vote(), &sides, Case::Best)) {
            return Err(Contradiction::NoTie);
        }
        let is_plain = any_lead_carries(cases, &sides) && cases.carries(fullest.with_casting_vote(), &sides, Case::Worst);
        Ok((!is_plain).then(|| self.untold(cases)))
    }

    fn missed_choice(&self) -> Option<Untold> {
        let Claim { manner, elected, eligible, .. } = self.claim;
        if *manner != Manner::Unopposed || elected.is_empty() {
            return None;
        }
        // A ballot would have left out those who hold another office.
        let mut contest = self.rules.question.contest.clone();
        for option in standing(self.rules.question.contest) {
            let may_be_barred = self.roles[usize::from(option)] == Role::Person && !eligible.contains(&option);
            if self.rules.question.bylaws.one_office && may_be_barred && !elected.contains(&option) {
                contest.withdrawn.push(option);
            }
        }
        contest.withdrawn.sort_unstable();
        if is_unopposed(&contest, self.rules.question.bylaws) { None } else { Some(Untold::Choice) }
    }

    fn untold(&self, cases: &Cases<'_>) -> Untold {
        cases.untold(if self.claim.hands.is_some() { Untold::Abstentions } else { Untold::Figures })
    }

    fn is_proposal(&self) -> bool {
        self.roles.iter().any(|role| matches!(role, Role::For | Role::Against))
    }

    /// `candidates` are those whom the hands are for, unless they are for a proposal.
    fn sides(&self, candidates: &[u16]) -> Sides {
        let options = standing(self.rules.question.contest);
        if !self.is_proposal() {
            return Sides { proposed: candidates.to_vec(), rivals: options.filter(|it| !candidates.contains(it)).collect() };
        }
        let mut sides = Sides { proposed: Vec::new(), rivals: Vec::new() };
        for option in options {
            match self.roles[usize::from(option)] {
                Role::For if sides.proposed.is_empty() => sides.proposed.push(option),
                Role::Against if sides.rivals.is_empty() => sides.rivals.push(option),
                _ => {}
            }
        }
        sides
    }
}

fn is_quorate(counted: &Counted) -> bool {
    counted.findings.as_ref().and_then(Findings::missed_quorum).is_none()
}

/// Whether more hands for than against are always enough. A chair can see that much without counting.
fn any_lead_carries(cases: &Cases<'_>, sides: &Sides) -> bool {
    let against = cases.voters().saturating_sub(1) / 2;
    let leads = [Raised::new(1, 0, None), Raised::new(against + 1, against, None)];
    leads.into_iter().all(|lead| cases.carries(lead, sides, Case::Worst))
}

fn fullest_tie(cases: &Cases<'_>) -> Raised {
    let each = (cases.voters() / 2).max(1);
    Raised::new(each, each, None)
}

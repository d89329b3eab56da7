//! Finds a quorum of a vote's own rules that those who attend cannot reach. The ledger would call the vote all the same.

use super::hall::{Hall, headcount};
use super::rules::Rules;
use crate::count::Edition;
use crate::election::{Entitlement, Headcount};
use crate::state::ElectionState;

/// A quorum that is out of reach.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MissedQuorum {
    /// The index of the contest.
    pub contest: u16,
    /// The group in which it must hold, unless it is about all members.
    pub group: Option<String>,
    /// Whether the figures are weights.
    pub is_by_weight: bool,
    /// The least that it takes.
    pub needed: u64,
    /// Those who count towards it.
    pub attending: u64,
}

/// Returns the first quorum that a vote would miss even if all voted who are entitled, or who would be if it were called now.
#[must_use]
pub fn missed_quorum(meeting: &ElectionState, vote: &ElectionState) -> Option<MissedQuorum> {
    (0..vote.rules().contests.len()).find_map(|contest| missed_in(meeting, vote, contest))
}

fn missed_in(meeting: &ElectionState, vote: &ElectionState, contest: usize) -> Option<MissedQuorum> {
    let rules = Rules::of(vote, contest)?;
    // Every view of a meeting asks, and few votes have a quorum.
    if rules.question.bylaws.conditions.iter().all(|condition| condition.measure.is_per_option()) {
        return None;
    }
    let trial = rules.quorums();
    let hall = Hall::now(meeting, &[]);
    let mut all = Vec::new();
    for scope in trial.scopes() {
        let group = scope.group.as_deref();
        let (present, ahead) = if vote.is_called() {
            let index = hall.index_of(group);
            let whole = Headcount { voters: vote.roll_size(), weight: vote.roll_weight().unwrap_or(vote.roll_size()) };
            (index.map_or(whole, |index| vote.audience_sizes().get(index).copied().unwrap_or_default()), vote.voted_ahead(index))
        } else {
            let ahead = headcount(&hall.among(&absent_early_voters(meeting, vote), group));
            (headcount(&hall.among(&hall.attendees, group)).plus(ahead), ahead)
        };
        // The first edition takes early voters for attendees.
        let ahead = if vote.edition() == Edition::First { Headcount::default() } else { ahead };
        let mut figures = scope.figures(present, present, ahead, hall.most_entitled(group));
        figures.valid = figures.weight.voted;
        figures.sums = trial.no_votes();
        all.push(figures);
    }
    let findings = trial.count(&all).findings?;
    let (condition, check) = findings.missed_quorum()?;
    Some(MissedQuorum {
        contest: contest as u16,
        group: condition.among.as_deref().or(rules.audience).map(str::to_owned),
        is_by_weight: !trial.rules().counts_heads(condition),
        needed: check.needed.unwrap_or(u64::MAX),
        attending: check.figure,
    })
}

fn absent_early_voters(meeting: &ElectionState, vote: &ElectionState) -> Vec<Entitlement> {
    let attendance = meeting.attendance();
    let absent = vote.online_voices().filter(|it| !attendance.is_present(&it.member) && !attendance.is_represented(&it.member));
    absent.map(|voice| voice.entitlement).collect()
}

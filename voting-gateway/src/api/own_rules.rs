//! Reads a question's own rules from a request, and makes the question fit them.
//!
//! ```text
//!  `rules` ─▶ requested_file ─▶ the question's method, seats and ballot ─▶ its options ─▶ fitted ─▶ Bylaws ─▶ add_groups
//! ```

use voting_api::full::NewContest;
use voting_api::{DecidedByRules, NewAudience, QuorumBase, TieRule, is_kept_place};
use voting_core::count::bylaws::{Bylaws, Flaw, Measure};
use voting_core::count::{BallotForm, CountMethodId, Thresholds};
use voting_core::election::{DefinitionError, MAX_SCORE};
use voting_core::formats::rules::RulesFile;
use voting_core::state::ElectionState;

use crate::problem::Problem;
use crate::roll::AudienceBuilder;

/// Where a question is put.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Venue {
    Election,
    Meeting { has_casting_vote: bool },
}

/// Parses the rules of the contest with this index. Without any, the file is empty.
pub(super) fn requested_file(index: usize, contest: &NewContest) -> Result<RulesFile, Problem> {
    let Some(document) = &contest.rules else { return Ok(RulesFile::default()) };
    RulesFile::from_json(&document.to_value()).map_err(|error| {
        let key = error.field().map(|key| format!(".{key}")).unwrap_or_default();
        Problem::invalid_field(format!("contests[{index}].rules{key}"), error.reason())
    })
}

/// Returns the fields that a file decides in a contest that has this method so far.
pub(super) fn decided_by(file: &RulesFile, present: Option<CountMethodId>) -> DecidedByRules {
    let mut decided = DecidedByRules::default();
    decided.method = file.contest_method(present).map(Into::into);
    (decided.seats, decided.max, decided.max_score) = (file.seats, file.marks, file.points);
    decided.unranked = file.unranked.map(Into::into);
    (decided.by_head, decided.motion) = (file.by_head.then_some(true), file.motion.then_some(true));
    decided
}

/// Gives a contest the method of its rules, and whatever else they say and it does not.
pub(super) fn fill_in(contest: &mut NewContest, file: &RulesFile) {
    let decided = decided_by(file, Some(contest.method.into()));
    contest.method = decided.method.unwrap_or(contest.method);
    contest.seats = contest.seats.or(decided.seats);
    contest.unranked = contest.unranked.or(decided.unranked);
    contest.by_head = contest.by_head.or(decided.by_head);
    contest.motion = contest.motion.or(decided.motion);
    // Without a limit for each candidate, a voter may give one of them all the points.
    let points = decided.max_score.or(file.bylaws.total_points.map(|total| total.min(MAX_SCORE)));
    if points.is_some() && CountMethodId::from(contest.method).form() == BallotForm::Scores {
        contest.max_score = contest.max_score.filter(|highest| *highest > 0).or(points);
    }
    // Rules outlive their candidates, and a ballot cannot mark more of those than stand.
    let stated = contest.max.filter(|max| contest.seats.is_none_or(|seats| *max > seats));
    let standing = u16::try_from(contest.options.len()).ok().filter(|standing| *standing > 0 && contest.nominated != Some(true));
    contest.max = stated.or(contest.max.or(decided.max).map(|max| standing.map_or(max, |standing| max.min(standing))));
}

/// Returns the bylaws of a contest that has all its options, and makes its quorum and its rule for ties fit them.
pub(super) fn fitted(contest: &mut NewContest, file: &RulesFile, venue: Venue) -> Result<Bylaws, Flaw> {
    let names: Vec<_> = contest.options.iter().map(|option| option.name.clone()).filter(|name| !is_kept_place(name)).collect();
    let mut bylaws = if contest.rules.is_some() { file.bylaws_for(&names)? } else { Bylaws::default() };
    let method = CountMethodId::from(contest.method);
    let has_lists = method.is_list_method() || bylaws.ballot.is_for_people_on_lists();
    if has_lists || !method.takes_thresholds() || venue != Venue::Election {
        move_quorum(contest, &mut bylaws);
    }
    // Ranked pairs needs its lot once it has bylaws, and more seats than options are bylaws too.
    let has_bylaws = !bylaws.is_empty() || contest.seats.is_some_and(|seats| usize::from(seats) > contest.options.len());
    let needs_lot = has_lists || (method == CountMethodId::RankedPairs && has_bylaws);
    if !bylaws.ties.is_empty() && contest.motion != Some(true) {
        contest.ties = Some(TieRule::Lot);
    } else if venue == (Venue::Meeting { has_casting_vote: true }) && !needs_lot && contest.tie_order.iter().all(Vec::is_empty) {
        // A lot would leave the casting vote nothing to decide.
        contest.ties.get_or_insert(TieRule::Fail);
    }
    Ok(bylaws)
}

/// States a quorum as a condition, where the ledger takes none in the contest itself. One above 100 percent stays, and is refused.
fn move_quorum(contest: &mut NewContest, bylaws: &mut Bylaws) {
    let Some(quorum_percent) = contest.quorum_percent.take_if(|percent| matches!(*percent, 1..=100)) else { return };
    let of = contest.quorum_of.take().unwrap_or(QuorumBase::Voters);
    let thresholds = Thresholds { quorum_percent, ..Thresholds::default() }.with_quorum_of(of.into());
    for condition in thresholds.conditions(contest.by_head == Some(true)) {
        if !bylaws.conditions.contains(&condition) {
            bylaws.conditions.push(condition);
        }
    }
}

/// Returns what a request says of each group that these conditions name, in their order. It may be no more than the name.
pub(super) fn groups_of(contest: &NewContest, bylaws: &Bylaws) -> Vec<NewAudience> {
    let group = |name: &str| {
        let given = contest.groups.iter().flatten().find(|group| group.name.as_deref() == Some(name));
        given.cloned().unwrap_or_else(|| NewAudience { name: Some(name.to_owned()), ..NewAudience::default() })
    };
    bylaws.groups().into_iter().map(group).collect()
}

/// Adds the groups of the contest with this index to the election's audiences.
pub(super) fn add_groups(
    index: usize,
    contest: &NewContest,
    bylaws: &Bylaws,
    audiences: &mut AudienceBuilder<'_>,
) -> Result<(), Problem> {
    let groups = groups_of(contest, bylaws);
    if let Some(at) = contest.groups.iter().flatten().position(|given| !groups.contains(given)) {
        let reason = "each group needs a `name` of its own, which a condition of the rules has in `among`";
        return Err(Problem::invalid_field(format!("contests[{index}].groups[{at}]"), reason));
    }
    groups.into_iter().try_for_each(|group| {
        let name = group.name.clone().unwrap_or_default();
        let wrong =
            |reason| Problem::invalid_field(format!("contests[{index}].groups"), format!("the group `{name:.80}` {reason}"));
        audiences.add_group(group).map_err(wrong)
    })
}

/// Returns the problem for a flaw in the rules of the contest with this index.
pub(super) fn flawed(contest: usize, flaw: Flaw) -> Problem {
    DefinitionError::Bylaws { contest, flaw }.into()
}

/// Refuses to replace a draft that has rules with a request that says nothing about them. Its sender may not know that they exist.
pub(super) fn check_not_dropped(before: &ElectionState, contests: &[NewContest]) -> Result<(), Problem> {
    if contests.iter().any(|contest| contest.rules.is_some()) {
        return Ok(());
    }
    let earlier = &before.definition().contests;
    let has_quorum = contests.iter().any(|contest| contest.quorum_percent.is_some_and(|percent| percent > 0));
    let would_lose = |title: &str, bylaws: &Bylaws| {
        // These two come back without `rules`.
        let mut stated = bylaws.clone();
        stated.allows_vacancies = false;
        stated.conditions.retain(|condition| {
            let is_quorum = condition.measure == Measure::Turnout && condition.needs.denominator() == Some(100);
            !(has_quorum && is_quorum && condition.among.is_none())
        });
        let is_deleted = contests.len() < earlier.len() && contests.iter().all(|contest| contest.title != title);
        !stated.is_empty() && !is_deleted
    };
    let mut questions = earlier.iter().zip(before.terms().all_bylaws());
    let Some((contest, _)) = questions.find(|(contest, bylaws)| would_lose(&contest.title, bylaws)) else { return Ok(()) };
    let reason = format!(
        "`{}` has rules of its own, and this request leaves them out: send them in `rules`, or send `{{}}` there to remove them",
        contest.title
    );
    Err(Problem::invalid_field("contests", reason))
}

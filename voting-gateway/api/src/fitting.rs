//! Makes a new question and its own rules fit each other, as a gateway does. It needs the feature `rules-files`.

use voting_core::count::bylaws::{Bylaws, Flaw, Unit};
use voting_core::count::{BallotForm, CountMethodId, Thresholds};
use voting_core::declared::is_beyond_casting_vote;
use voting_core::election::MAX_SCORE;
use voting_core::formats::rules::{RulesFile, check_labels, check_values};

use crate::full::NewContest;
use crate::published_labels::drop_unneeded;
use crate::{DecidedByRules, QuorumBase, TieRule, is_kept_place};

/// Where a question is put.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Venue {
    /// In an election.
    Election,
    /// In a meeting.
    Meeting {
        /// Whether its chair decides ties.
        has_casting_vote: bool,
    },
}

/// Returns the fields that a file decides in a contest that has this method so far.
#[must_use]
pub fn decided_by(file: &RulesFile, present: Option<CountMethodId>) -> DecidedByRules {
    let method = file.contest_method(present);
    // Without a limit for each candidate, a voter may give one of them all the points.
    let has_scores = method.or(present).is_none_or(|method| method.form() == BallotForm::Scores);
    let all_points = file.bylaws.total_points.filter(|_| has_scores).map(|total| total.min(MAX_SCORE));
    DecidedByRules {
        method: method.map(Into::into),
        seats: file.seats,
        max: file.marks,
        max_score: file.points.or(all_points),
        unranked: file.unranked.map(Into::into),
        by_head: file.by_head.then_some(true),
        motion: file.motion.then_some(true),
    }
}

/// Gives a contest the method of its rules, and whatever else they say and it does not.
pub fn fill_in(contest: &mut NewContest, file: &RulesFile) {
    let decided = decided_by(file, Some(contest.method.into()));
    contest.method = decided.method.unwrap_or(contest.method);
    contest.seats = contest.seats.or(decided.seats);
    contest.unranked = contest.unranked.or(decided.unranked);
    contest.by_head = contest.by_head.or(decided.by_head);
    contest.motion = contest.motion.or(decided.motion);
    if decided.max_score.is_some() && CountMethodId::from(contest.method).form() == BallotForm::Scores {
        contest.max_score = contest.max_score.filter(|highest| *highest > 0).or(decided.max_score);
    }
    // Rules outlive their candidates, and a ballot cannot mark more of those than stand.
    let stated = contest.max.filter(|max| contest.seats.is_none_or(|seats| *max > seats));
    let standing = u16::try_from(contest.options.len()).ok().filter(|standing| *standing > 0 && contest.nominated != Some(true));
    contest.max = stated.or(contest.max.or(decided.max).map(|max| standing.map_or(max, |standing| max.min(standing))));
}

/// Returns the bylaws of a contest that has all its options, and makes its quorum and its rule for ties fit them.
pub fn fitted(contest: &mut NewContest, file: &RulesFile, venue: Venue) -> Result<Bylaws, Flaw> {
    let names: Vec<_> = contest.options.iter().map(|option| option.name.clone()).filter(|name| !is_kept_place(name)).collect();
    let mut bylaws = if contest.rules.is_some() { file.bylaws_for(&names)? } else { Bylaws::default() };
    // Nominees get their labels later.
    let is_complete = contest.nominated != Some(true) && !names.is_empty() && names.len() == contest.options.len();
    if is_complete {
        check_labels(&bylaws, &names)?;
    } else {
        check_values(&bylaws)?;
    }
    // Labels are public for good.
    drop_unneeded(&mut bylaws, &names);
    let method = CountMethodId::from(contest.method);
    // The contest's own quorum would follow its ballots, and count heads.
    let weighs_only_quorum = contest.by_head == Some(true) && contest.quorum_of == Some(QuorumBase::Weight);
    if bylaws.apportions_under(method) || !method.takes_thresholds() || venue != Venue::Election || weighs_only_quorum {
        move_quorum(contest, &mut bylaws);
    }
    // More seats than options become a bylaw later.
    let mut completed = bylaws.clone();
    completed.allows_vacancies |= contest.seats.is_some_and(|seats| usize::from(seats) > contest.options.len());
    let needs_lot = is_beyond_casting_vote(method, &completed);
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
    for mut condition in thresholds.conditions(false) {
        // Without a unit, it would look like a quorum of weight that an older program has saved.
        if contest.by_head == Some(true) {
            bylaws.conditions.retain(|own| own.by.is_some() || *own != condition);
            condition.by.get_or_insert(Unit::Heads);
        }
        if !bylaws.conditions.contains(&condition) {
            bylaws.conditions.push(condition);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn fit(rules: &str, is_nominated: bool) -> Result<Bylaws, Flaw> {
        let file = RulesFile::read(rules.as_bytes()).map_err(|error| Flaw::new("text", error.to_string()))?;
        let usual = voting_core::election::Contest::new("Chair", CountMethodId::Plurality, ["Ada", "Bob"]);
        let mut contest = NewContest::new(String::new(), usual.method, &usual.options);
        contest.rules = Some(crate::RulesDocument::from(&file.bylaws));
        contest.nominated = Some(is_nominated);
        fitted(&mut contest, &file, Venue::Election)
    }

    #[test]
    fn a_condition_for_nobody_is_refused_unless_nominees_are_still_to_come() {
        let rules = "conditions = [{ measure = 'votes', needs = '3/4', only = ['majority=3:1'] }]";
        assert_eq!(fit(rules, false).err().map(|flaw| flaw.field).as_deref(), Some("conditions[0].only"));
        assert_eq!(fit(rules, true).map(|bylaws| bylaws.conditions.len()), Ok(1));
    }

    #[test]
    fn a_seat_cannot_be_reserved_for_what_an_omitted_value_may_be() {
        let rules = "limits = [{ label = 'firm', value = 'Bolt', at_least = 1 }]\ncandidates = [{ name = 'Ada', firm = '≠ acme' }]";
        for is_nominated in [false, true] {
            assert_eq!(fit(rules, is_nominated).err().map(|flaw| flaw.field).as_deref(), Some("limits[0]"));
        }
    }

    #[test]
    fn a_label_that_no_rule_uses_is_not_published() {
        let rules = "candidates = [{ name = 'Ada', born = '1961-04-23' }]";
        assert_eq!(fit(rules, false).map(|bylaws| bylaws.candidates.iter().any(|ada| ada.get("born").is_some())), Ok(false));
    }

    #[test]
    fn unused_labels_leave_no_rules_behind_and_hide_no_stranger() {
        let rows = |rules: &str| fit(rules, false).map(|bylaws| bylaws.candidates.len());
        assert_eq!(rows("candidates = [{ name = 'Ada', phone = '555' }]"), Ok(0));
        assert_eq!(rows("candidates = [{ name = 'Wilhelmine', list = 'Red' }]"), Ok(1));
    }

    #[test]
    fn a_quorum_of_weight_stays_one_in_a_vote_by_head() {
        for venue in [Venue::Election, Venue::Meeting { has_casting_vote: false }] {
            let usual = voting_core::election::Contest::new("Chair", CountMethodId::Plurality, ["Ada", "Bob"]);
            let mut contest = NewContest::new(String::new(), usual.method, &usual.options);
            contest.by_head = Some(true);
            contest.quorum_percent = Some(70);
            contest.quorum_of = Some(QuorumBase::Weight);
            let bylaws = fitted(&mut contest, &RulesFile::default(), venue).unwrap();
            assert_eq!(contest.quorum_percent, None);
            assert_eq!(bylaws.conditions.iter().map(|quorum| quorum.counts_heads(true)).collect::<Vec<_>>(), [false]);
        }
    }

    #[test]
    fn a_quorum_of_voters_is_stated_once_and_with_its_unit_in_a_vote_by_head() {
        let usual = voting_core::election::Contest::new("Chair", CountMethodId::Plurality, ["Ada", "Bob"]);
        let mut contest = NewContest::new(String::new(), usual.method, &usual.options);
        contest.by_head = Some(true);
        contest.quorum_percent = Some(70);
        let mut bylaws = Bylaws::default();
        bylaws.conditions = Thresholds { quorum_percent: 70, ..Thresholds::default() }.conditions(false);
        move_quorum(&mut contest, &mut bylaws);
        assert_eq!(bylaws.conditions.iter().map(|quorum| quorum.by).collect::<Vec<_>>(), [Some(Unit::Heads)]);
    }

    #[test]
    fn a_total_of_points_implies_the_highest_score() {
        let mut file = RulesFile::default();
        file.bylaws.total_points = Some(9);
        assert_eq!(decided_by(&file, Some(CountMethodId::Score)).max_score, Some(9));
        file.points = Some(3);
        assert_eq!(decided_by(&file, Some(CountMethodId::Score)).max_score, Some(3));
    }
}

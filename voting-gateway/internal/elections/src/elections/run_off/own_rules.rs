//! Run-offs under a question's own rules. The first round's winners count as sitting members, and keep the seats that they have won.

use std::sync::LazyLock;

use voting_api::RunOffBar;
use voting_api::codes::Code;
use voting_core::count::bylaws::{Bylaws, IfTooFew, Labelled, Limit, Measure, TieStep};
use voting_core::count::findings::{ConditionResult, Findings, Reason};
use voting_core::count::internal::{Seating, is_omitted};
use voting_core::election::{Contest, Phase};
use voting_core::ids::Digest;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::{Problem, cause_in};
use voting_wording::Language;

use super::mended::Mended;
use super::offer::{Offer, Since, narrowed};
use crate::elections::disclosure::Memo;
use crate::elections::outcome::Candidate;
use crate::elections::own_rules::{self, default_option, is_given, name_seats};

/// The order of each count that has left seats open. Finding it takes as long as the count.
static ORDERS: LazyLock<Memo<Option<Vec<Vec<u16>>>>> = LazyLock::new(Memo::default);

impl Offer {
    /// Returns the offer for a contest, or the reason why it has none.
    pub fn after(election: &ElectionState, contest: u16, since: &Since) -> Result<Self, Problem> {
        if election.phase() != Phase::Published {
            return Err(Problem::new(Code::WrongPhase, "a run-off can only follow a published result"));
        }
        let at = usize::from(contest);
        if election.is_withheld(at) {
            return Err(Code::NoRunOff.into());
        }
        let rules = election.rules().contests.get(at).ok_or(Code::NoRunOff)?;
        let report = election.report().and_then(|report| report.contests.get(at)).ok_or(Code::NoRunOff)?;
        let bylaws = election.terms().bylaws(at);
        let is_due = match election.findings(at) {
            Some(findings) => is_due_under(bylaws, rules, findings)?,
            None => election.outcomes().get(at).is_some_and(|outcome| Self::is_due(rules, outcome)),
        };
        if !is_due {
            return Err(Code::NoRunOff.into());
        }
        let key = Digest::of_parts("order", &[&election.digest().0, &contest.to_be_bytes()]);
        let offer =
            Self::for_unfilled(rules, report, since, || ORDERS.get(key, || election.order_of(contest))).ok_or(Code::NoRunOff)?;

        let winners = winners(election, at, &since.seated);
        let open = Contest { seats: offer.unfilled, ..rules.clone() };
        let mut limited = bylaws.clone();
        limited.limits = limits_after(bylaws, rules, &winners, open.seats);
        let seating = Seating::new(&open, &limited, &offer.candidates());
        let in_office = since.offices.barred(&Candidate::all_in(election, contest));
        let bar = |option: u16| {
            if in_office.iter().any(|barred| barred.candidate.option == Some(option)) {
                return Some(RunOffBar::OtherOffice);
            }
            match seating.obstacle(option) {
                Some(Reason::Maximum { .. }) => Some(RunOffBar::Maximum),
                _ => None,
            }
        };
        let mut offer = offer.without(bar).ok_or_else(|| refused("refusal-run-off-nobody-eligible", &[]))?;
        let seating = Seating::new(&open, &limited, &offer.candidates());
        offer.keep_contenders(seating);
        // A seat that is kept for a minimum must stay on the ballot, or it would be taken from the others.
        if bylaws.limits.iter().any(|limit| limit.at_least > 0 && limit.if_too_few == IfTooFew::Vacant) {
            offer.seats = offer.unfilled;
        }
        if !bylaws.is_empty() {
            let (again, _) =
                narrowed(rules, election.terms().question(at), election.terms().bylaws(at).ballot, offer.seats, &offer.everyone());
            carried(bylaws, rules, &winners, &again)?;
        }
        offer.sitting = winners;
        Ok(offer)
    }
}

/// Like [`Offer::is_due`], under a contest's own rules. Some of those allow no run-off at all.
fn is_due_under(bylaws: &Bylaws, rules: &Contest, findings: &Findings) -> Result<bool, Problem> {
    if bylaws.apportions(rules) {
        return Err(refused("refusal-run-off-of-lists", &[]));
    }
    if default_option(bylaws, rules).is_some() {
        return Err(refused("refusal-run-off-default-option", &[]));
    }
    let has_failed_tie = findings.ties.iter().any(|tie| tie.ended_by == TieStep::Fail);
    if has_failed_tie && !bylaws.named_seats.is_empty() && findings.seated.len() >= usize::from(rules.seats) {
        return Err(refused("refusal-run-off-named-seats", &[]));
    }
    let is_missed =
        |result: &ConditionResult| result.condition.measure == Measure::Votes && result.checks.iter().any(|check| !check.holds);
    let is_open = findings.conditions.iter().any(is_missed) || has_failed_tie;
    Ok(is_open && findings.missed_quorum().is_none())
}

/// Returns the people who have a seat under a contest's own rules, with those whom a casting vote has `seated`.
fn winners(election: &ElectionState, at: usize, seated: &[u16]) -> Vec<u16> {
    let Some(findings) = election.findings(at) else { return Vec::new() };
    let mut winners: Vec<u16> = findings.seated.iter().filter_map(|won| won.who.option).collect();
    for option in seated {
        if !winners.contains(option) {
            winners.push(*option);
        }
    }
    winners
}

/// Returns the rules for `again`, which follows a round in which these options of `earlier` have won. Those whom `one_office` bars
/// do not stand again, and the run-off has no other question.
pub(super) fn carried(bylaws: &Bylaws, earlier: &Contest, winners: &[u16], again: &Contest) -> Result<Bylaws, Problem> {
    let mut next = own_rules::narrowed(bylaws, again);
    next.limits = limits_after(bylaws, earlier, winners, again.seats);
    let before = next.clone();
    next.limits.retain(|limit| can_bind(limit, &before));
    next.ties.retain(|step| !matches!(step, TieStep::Lowest(label) if !is_given(&before, label)));
    next.stv_limits = next.stv_limits.filter(|_| !next.limits.is_empty());
    next.one_office = false;
    next.allows_vacancies = usize::from(again.seats) > again.options.len();
    name_seats(&mut next, winners.len() as u16, again.seats);
    if next.is_empty() {
        return Ok(next);
    }
    let everyone: Vec<u16> = (0..=u16::MAX).take(again.options.len()).collect();
    if Seating::new(again, &next, &everyone).open() == 0 {
        return Err(refused("refusal-run-off-seats-kept", &[]));
    }
    // For example, two minimums have lapsed and only one seat is open. The rules do not say which of them gets it.
    if let Err(flaw) = next.check(again) {
        let values = |words: Language| [("flaw", flaw.cause().map_or_else(|| flaw.to_string(), |cause| cause_in(words, cause)))];
        return Err(Problem::worded_by(Code::NoRunOff, "refusal-run-off-unfit-rules", values));
    }
    Ok(next)
}

/// Returns the label of a limit that a contest hands on to its run-off, and that this one lacks or has loosened.
pub(super) fn lost_limit(earlier: &ElectionState, contest: u16, mended: &Mended, run_off: &ElectionState) -> Option<String> {
    let at = usize::from(contest);
    let again = run_off.rules().contests.first()?;
    let now = mended.charter_of(earlier);
    let bylaws = now.terms.bylaws(at);
    let remaining = own_rules::narrowed(bylaws, again);
    for needed in limits_after(bylaws, now.definition.contests.get(at)?, &winners(earlier, at, &[]), again.seats) {
        let keeps_it = |own: &Limit| {
            let keeps_maximum = needed.at_most.is_none() || (own.at_most == needed.at_most && own.held == needed.held);
            own.label == needed.label && own.value == needed.value && own.at_least >= needed.at_least && keeps_maximum
        };
        if can_bind(&needed, &remaining) && !run_off.terms().bylaws(0).limits.iter().any(keeps_it) {
            return Some(needed.label);
        }
    }
    None
}

/// Whether a limit makes a difference among the candidates of these bylaws. A minimum stays even if nobody has its label,
/// because only those who stand for it do.
fn can_bind(limit: &Limit, bylaws: &Bylaws) -> bool {
    let mut values = bylaws.candidates.iter().filter_map(|candidate| candidate.get(&limit.label));
    limit.at_least > 0 || values.any(|value| limit.value.as_deref().is_none_or(|own| own == value))
}

/// Returns the limits for so many further `seats`, once these options of `earlier` have won.
fn limits_after(bylaws: &Bylaws, earlier: &Contest, winners: &[u16], seats: u16) -> Vec<Limit> {
    let sitting: Vec<&Labelled> = winners.iter().filter_map(|option| bylaws.labels_of(name_of(earlier, *option)?)).collect();
    bylaws.limits.iter().flat_map(|limit| after_round(limit, bylaws, &sitting, seats)).collect()
}

/// Returns a limit's maximum, and its minimum for each value that still lacks seats. A value must not lose its minimum only because
/// none of its candidates stands again.
pub(in crate::elections) fn after_round(limit: &Limit, bylaws: &Bylaws, sitting: &[&Labelled], seats: u16) -> Vec<Limit> {
    let mut limit = limit.clone();
    for value in sitting.iter().filter_map(|winner| winner.get(&limit.label)) {
        if is_omitted(value) {
            continue;
        }
        let held = limit.held.entry(value.to_owned()).or_default();
        *held = held.saturating_add(1);
    }
    let mut values: Vec<&str> = match &limit.value {
        Some(value) => vec![value.as_str()],
        None => bylaws.candidates.iter().filter_map(|candidate| candidate.get(&limit.label)).collect(),
    };
    values.sort_unstable();
    values.dedup();
    let mut limits = Vec::new();
    if limit.at_most.is_some() {
        let mut maximum = limit.clone();
        maximum.at_least = 0;
        maximum.if_too_few = IfTooFew::Lapse;
        limits.push(maximum);
    }
    for value in values {
        let held = limit.held_by(value);
        let mut minimum = limit.clone().only_for(value);
        minimum.at_least = limit.at_least.min(held.saturating_add(seats));
        minimum.at_most = None;
        minimum.held.retain(|other, _| other == value);
        if minimum.at_least > held {
            limits.push(minimum);
        }
    }
    limits
}

fn name_of(contest: &Contest, option: u16) -> Option<&str> {
    contest.options.get(usize::from(option)).map(|option| option.name.as_str())
}

fn refused(id: &str, values: &[(&str, &str)]) -> Problem {
    Problem::worded(Code::NoRunOff, id, values)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::{Value, from_value, json};
    use voting_core::election::CountMethodId;

    use super::*;

    /// Ada has won the first of two seats.
    fn after_ada(mut rules: Value, again: &[&str]) -> Result<Value, Problem> {
        rules["candidates"] = [("Ada", "North"), ("Bob", "North"), ("Cyd", "South")]
            .iter()
            .map(|(name, region)| json!({"name": name, "region": region}))
            .collect();
        let earlier = Contest { seats: 2, ..Contest::new("Board", CountMethodId::Approval, ["Ada", "Bob", "Cyd"]) };
        let again = Contest::new("Board", CountMethodId::Approval, again.iter().copied());
        carried(&from_value(rules).unwrap(), &earlier, &[0], &again).map(|next| json!(next))
    }

    #[test]
    fn the_winners_sit_and_keep_their_seats() {
        let named = json!([{"name": "Long term", "seats": 1}, {"name": "Short term", "seats": 1}]);
        let rules = json!({"limits": [{"label": "region", "at_least": 1, "at_most": 2}], "named_seats": named});
        let next = after_ada(rules, &["Bob", "Cyd"]).unwrap();
        let limits =
            json!([{"label": "region", "at_most": 2, "held": {"North": 1}}, {"label": "region", "value": "South", "at_least": 1}]);
        assert_eq!((&next["limits"], &next["named_seats"]), (&limits, &json!([{"name": "Short term", "seats": 1}])));
    }

    /// A draft that kept it could not be edited.
    #[test]
    fn a_maximum_goes_with_the_last_candidate_who_has_its_value() {
        let rules = json!({"limits": [{"label": "region", "value": "South", "at_most": 1}]});
        assert_eq!(after_ada(rules.clone(), &["Bob", "Cyd"]).unwrap()["limits"][0]["value"], "South");
        assert_eq!(after_ada(rules, &["Bob", "Dee"]).unwrap()["limits"][0], Value::Null);
    }

    #[test]
    fn a_winner_whose_value_was_omitted_holds_no_seat_under_a_limit() {
        let limit = Limit::at_most("region", 1).only_for("South");
        let ada = Labelled::new("Ada").with("region", "≠ south");
        assert_eq!(after_round(&limit, &Bylaws::default(), &[&ada], 1), [limit]);
    }

    #[test]
    fn more_minimums_than_open_seats_are_refused_with_a_way_out() {
        let limits = ["South", "East"].map(|value| json!({"label": "region", "value": value, "at_least": 1}));
        let refusal = after_ada(json!({"limits": limits}), &["Bob", "Cyd"]).unwrap_err();
        assert!(refusal.detail().contains("add up to 2 seats") && refusal.detail().contains("as a vacancy"), "{refusal:?}");
    }

    #[test]
    fn a_seat_that_is_kept_for_others_has_no_run_off() {
        let rules = json!({"limits": [{"label": "region", "at_least": 1, "if_too_few": "vacant"}]});
        assert!(after_ada(rules, &["Bob"]).unwrap_err().detail().contains("keep the open seats for a minimum"));
    }
}

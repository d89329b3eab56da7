//! Reads a question's own rules from a request, and makes the question fit them.
//!
//! ```text
//!  `rules` ─▶ requested_file ─▶ the question's method, seats and ballot ─▶ its options ─▶ fitted ─▶ Bylaws ─▶ add_groups
//! ```

use std::collections::BTreeSet;

pub(super) use voting_api::fitting::{Venue, decided_by, fill_in, fitted};
use voting_api::full::NewContest;
use voting_api::published_labels::drop_unneeded;
use voting_api::{NewAudience, is_kept_place};
use voting_core::count::bylaws::{Bylaws, Flaw, Measure};
use voting_core::election::DefinitionError;
use voting_core::formats::rules::RulesFile;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::AudienceBuilder;

/// Parses the rules of the contest with this index. Without any, the file is empty.
pub(super) fn requested_file(index: usize, contest: &NewContest) -> Result<RulesFile, Problem> {
    let Some(document) = &contest.rules else { return Ok(RulesFile::default()) };
    RulesFile::from_json(&document.to_value()).map_err(|error| {
        let key = error.field().map(|key| format!(".{key}")).unwrap_or_default();
        Problem::invalid_field(format!("contests[{index}].rules{key}"), error.reason()).caused_by(Some(error.cause()))
    })
}

/// Returns the labels in a request that no rule needs, if it has any. Rules that cannot be read are refused elsewhere.
pub(super) fn dropped_labels(contests: &[NewContest]) -> Option<Vec<String>> {
    let mut dropped = BTreeSet::new();
    for (index, contest) in contests.iter().enumerate() {
        let names: Vec<String> =
            contest.options.iter().map(|option| option.name.clone()).filter(|name| !is_kept_place(name)).collect();
        let Ok(file) = requested_file(index, contest) else { continue };
        let Ok(mut bylaws) = file.bylaws_for(&names) else { continue };
        dropped.extend(drop_unneeded(&mut bylaws, &names).into_keys());
    }
    if dropped.is_empty() { None } else { Some(dropped.into_iter().collect()) }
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
        audiences.add_group(group).map_err(|reason| wrong(reason).translated("reason-audience", &[]))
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

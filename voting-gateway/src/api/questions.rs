//! Reads the questions of an election from a request.

use voting_api::full::NewContest;
use voting_core::count::RequiredMajority;
use voting_core::election::{CountMethodId, Majority, Question, Thresholds};

use super::models::{AttachmentModel, MajorityRule, OptionModel, PresentationModel, TieRule, is_kept_place, kept_places};
use crate::problem::Problem;
use crate::roll::AudienceBuilder;

/// The options of a motion whose request has none.
const MOTION_OPTIONS: [&str; 2] = ["For", "Against"];

/// Returns the question of the contest with this index, and gives the contest the defaults that follow from it.
pub(super) fn requested_question(
    index: usize,
    contest: &mut NewContest,
    audiences: &mut AudienceBuilder<'_>,
) -> Result<Question, Problem> {
    let wrong = |field: &str, reason: String| Problem::invalid_field(format!("contests[{index}].{field}"), reason);
    if contest.options.iter().any(|option| is_kept_place(&option.name)) {
        return Err(wrong("options", "one of these names is reserved".to_owned()));
    }
    if contest.nominated == Some(true) {
        keep_places(contest).map_err(|reason| wrong("nominated", reason.to_owned()))?;
    }
    let is_motion = contest.motion.unwrap_or_default();
    if is_motion {
        if contest.tie_order.as_ref().is_some_and(|order| !order.is_empty()) {
            return Err(wrong("tie_order", "a tied motion fails".to_owned()));
        }
        if contest.options.is_empty() {
            contest.options = MOTION_OPTIONS.map(|name| OptionModel { name: name.to_owned(), description: String::new() }).into();
        }
        contest.ties.get_or_insert(TieRule::Fail);
    }
    let majority = contest.required_majority.map(RequiredMajority::try_from).transpose();
    let majority = majority.map_err(|error| wrong("required_majority", error.to_string()))?;
    if let Some(required) = majority
        && let Some(named) = contest.majority.take()
        && !agrees(named, required)
    {
        return Err(wrong("required_majority", "it contradicts `majority`; give only one of them".to_owned()));
    }
    let attachments = contest.attachments.iter().flatten().map(AttachmentModel::attachment);
    let attachments = attachments.collect::<Result<_, _>>().map_err(|error| wrong("attachments", error.to_string()))?;
    let presentations = contest.presentations.iter().flatten().map(PresentationModel::presentation);
    let mut presentations =
        presentations.collect::<Result<Vec<_>, _>>().map_err(|error| wrong("presentations", error.to_string()))?;
    presentations.retain(|presentation| presentation.photo.is_some() || presentation.statement.is_some());
    for presentation in &mut presentations {
        presentation.option = listed_at(contest, presentation.option);
    }
    presentations.sort_by_key(|presentation| presentation.option);
    let audience = contest.audience.take().map(|audience| audiences.add(audience)).transpose();
    Ok(Question {
        is_motion,
        text: contest.text.take().unwrap_or_default(),
        attachments,
        majority,
        reopen: contest.reopen.map(|option| listed_at(contest, option)),
        audience: audience.map_err(|reason| wrong("audience", format!("it {reason}")))?.flatten(),
        is_by_head: contest.by_head.unwrap_or_default(),
        presentations,
    })
}

/// Adds the options that stand in for nominees, because the ledger takes no question with fewer options than seats.
fn keep_places(contest: &mut NewContest) -> Result<(), &'static str> {
    if CountMethodId::from(contest.method).is_list_method() {
        return Err("lists cannot be nominated");
    }
    if contest.tie_order.as_ref().is_some_and(|order| !order.is_empty()) {
        return Err("an order for ties can be drawn only once the candidates are known");
    }
    if contest.motion == Some(true) {
        contest.options.clear();
    }
    contest.max = contest.max.filter(|max| *max > 0);
    let least = [contest.seats, contest.min, contest.max].into_iter().flatten().max().unwrap_or_default().max(1);
    let places = kept_places(contest.options.len(), least);
    contest.options.extend(places.into_iter().map(|name| OptionModel { name, description: String::new() }));
    Ok(())
}

/// Whether a request may give both. A response has `most-votes` beside a majority without a name.
fn agrees(named: MajorityRule, required: RequiredMajority) -> bool {
    let thresholds = Thresholds { majority: Majority::from(named), quorum_percent: 0 };
    thresholds.required().is_none_or(|named| named == required)
}

/// Returns the index that an option of a request has in the definition, where a tie order reorders the options.
fn listed_at(contest: &NewContest, option: u16) -> u16 {
    let name = contest.options.get(usize::from(option)).map(|option| &option.name);
    let mut order = (0..).zip(contest.tie_order.iter().flatten());
    order.find(|(_, listed)| Some(*listed) == name).map_or(option, |(place, _)| place)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use voting_core::election::{Contest, CountMethodId};
    use voting_core::ids::Digest;

    use super::*;

    #[test]
    fn photos_stay_with_their_candidates_under_a_tie_order() {
        let Contest { title, method, options, .. } = Contest::new("Chair", CountMethodId::Plurality, ["Ada", "Bob", "Cyd"]);
        let mut contest = NewContest::new(title, method, &options);
        contest.tie_order = Some(["Cyd", "Ada", "Bob"].map(str::to_owned).into());
        let photo = |option: u8| PresentationModel {
            option: option.into(),
            photo: Some(Digest([option; 32]).to_string()),
            statement: None,
        };
        contest.presentations = Some(vec![photo(0), photo(2)]);
        let question = requested_question(0, &mut contest, &mut AudienceBuilder::new(&[])).unwrap();
        let photos: Vec<_> = question.presentations.iter().map(|shown| (shown.option, shown.photo)).collect();
        assert_eq!(photos, [(0, Some(Digest([2; 32]))), (1, Some(Digest([0; 32])))]);
    }
}

//! Reads the questions of an election from a request.

use voting_api::codes::Code;
use voting_api::full::NewContest;
use voting_core::count::{QuorumOf, RequiredMajority, Settings, Ties};
use voting_core::election::{Contest, ContestOption, CountMethodId, DefinitionError, Majority, Order, Question, Thresholds};
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::AudienceBuilder;

use super::models::{AttachmentModel, MajorityRule, OptionModel, PresentationModel, TieRule, is_kept_place, kept_places};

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
        return Err(wrong("options", "one of these names is reserved".to_owned()).translated("reason-name-reserved", &[]));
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
    let majority = majority.map_err(|error| wrong("required_majority", error.to_string()).translated("reason-majority", &[]))?;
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
    let audience = audience.map_err(|reason| wrong("audience", format!("it {reason}")).translated("reason-audience", &[]))?;
    Ok(Question {
        is_motion,
        text: contest.text.take().unwrap_or_default(),
        attachments,
        majority,
        reopen: contest.reopen.map(|option| listed_at(contest, option)),
        audience: audience.flatten(),
        is_by_head: contest.by_head.unwrap_or_default(),
        presentations,
    })
}

/// Returns a contest with the default rules: a tied motion fails, and a lot decides between candidates or lists.
pub(super) fn default_contest(title: String, method: CountMethodId, names: Vec<String>) -> Contest {
    let ties = method.default_ties(&names);
    let usual = Contest::new(title, method, names);
    Contest { thresholds: usual.thresholds.with_ties(ties), ..usual }
}

/// Returns the contest with this index, once [`requested_question`] has given it its defaults.
pub(super) fn requested_contest(index: usize, new: NewContest) -> Result<Contest, Problem> {
    let names = new.options.iter().map(|option| option.name.clone()).collect();
    let usual = default_contest(new.title, new.method.into(), names);
    let tie_order = new.tie_order.map_or(Ok(Vec::new()), |names| option_indices(&names, &usual.options));
    let tie_order = tie_order.map_err(|problem| problem.about(&format!("contests[{index}].tie_order")))?;
    let usual_ties = if tie_order.is_empty() { usual.thresholds.ties() } else { Ties::Lot };
    let thresholds = Thresholds {
        majority: new.majority.map_or(Majority::MostVotes, Into::into),
        quorum_percent: new.quorum_percent.unwrap_or_default(),
    };
    let thresholds = thresholds
        .with_ties(new.ties.map_or(usual_ties, Into::into))
        .with_quorum_of(new.quorum_of.map_or(QuorumOf::Voters, Into::into));
    let order = new.order.map_or(Order::Listed, Into::into);
    let options = new.options.into_iter().map(|option| ContestOption { name: option.name, description: option.description });
    let settings = Settings {
        unranked: new.unranked.map(Into::into),
        earlier_stages: new.earlier_stages.map(Into::into),
        tie_order,
        ..Settings::default()
    };
    let contest = Contest {
        seats: new.seats.unwrap_or(usual.seats),
        min: new.min.unwrap_or(usual.min),
        max: new.max.unwrap_or(usual.max),
        allow_blank: new.allow_blank.unwrap_or(usual.allow_blank),
        max_score: new.max_score.unwrap_or(usual.max_score),
        thresholds,
        withdrawn: new.withdrawn.unwrap_or_default(),
        options: options.collect(),
        ..usual
    };
    contest.with_order(order).with_settings(&settings).map_err(|reason| DefinitionError::Settings { contest: index, reason }.into())
}

/// Converts option names to indices. A non-empty list must name each option once.
fn option_indices(names: &[String], options: &[ContestOption]) -> Result<Vec<u16>, Problem> {
    let refusal = |id: &str, name: &str| Problem::worded(Code::InvalidDefinition, id, &[("name", name)]);
    let place = |name: &String| {
        let found = (0..).zip(options).find(|(_, option)| option.name == *name).map(|(place, _)| place);
        found.ok_or_else(|| refusal("refusal-tie-order-stranger", name))
    };
    let option_indices = names.iter().map(place).collect::<Result<Vec<u16>, _>>()?;
    match (0..).zip(options).find(|(place, _)| option_indices.iter().filter(|other| *other == place).count() != 1) {
        Some((_, option)) if !names.is_empty() => Err(refusal("refusal-tie-order-incomplete", &option.name)),
        _ => Ok(option_indices),
    }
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

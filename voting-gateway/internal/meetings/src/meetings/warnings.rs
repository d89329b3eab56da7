//! Finds who is entitled to a vote, and asks the [policy](voting_gateway_elections::elections::disclosure) what it would reveal of them.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use voting_api::SecrecyWarning;
use voting_api::codes::Code;
use voting_core::election::{Charter, Contest, CountMethodId, ElectionDefinition, Phase, Question, Secrecy};
use voting_core::ids::{Digest, Pseudonym};
use voting_core::state::{Attendee, ElectionState, LedgerState, Voice, VoteState};
use voting_core::time::Timestamp;
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::Outline;
use voting_gateway_elections::elections::disclosure::{Memo, forecast, warn_of_difference};

/// The warnings of votes that have been called. Nothing that they depend on changes after the call.
static CALLED: LazyLock<Memo<SecrecyWarning>> = LazyLock::new(Memo::default);

/// Returns what a vote may reveal if it is called now. `vote` is the one whose charter it has, if any.
pub(super) fn warning_before(
    state: &LedgerState,
    meeting: &ElectionState,
    charter: &Charter,
    vote: Option<&ElectionState>,
) -> SecrecyWarning {
    let (ahead, earlier) = (vote.filter(|vote| !vote.is_called()), vote.filter(|vote| vote.is_called()));
    let mut voices = entitled(meeting, ahead, Timestamp::MAX);
    if let Some(earlier) = earlier {
        drop_instructed(&mut voices, &Outline::of(state, meeting), earlier, None);
    }
    let mut warning = examine(state, meeting, charter, &voices, earlier);
    warning.by_head_helps &= !ahead.is_some_and(may_have_absent_voters);
    warning
}

/// Returns what a vote may reveal, from its call to its close.
pub fn warning(state: &LedgerState, vote: &ElectionState) -> Option<SecrecyWarning> {
    let called_at = vote.vote()?.call().filter(|_| vote.phase() == Phase::Open)?.timestamp;
    let meeting = state.election(vote.meeting_id()?)?;
    let key = Digest::of_parts("voting/vote-warning/v1", &[&vote.context().0, &called_at.as_millis().to_be_bytes()]);
    let examine = || {
        let mut voices = entitled(meeting, Some(vote), called_at);
        let earlier = round_before(state, vote);
        if let Some(earlier) = earlier {
            drop_instructed(&mut voices, &Outline::of(state, meeting), earlier, Some(vote));
        }
        let mut warning = examine(state, meeting, &vote.charter(), &voices, earlier);
        warning.by_head_helps &= !may_have_absent_voters(vote);
        warning
    };
    Some(CALLED.get(key, examine)).filter(|warning| !warning.is_empty())
}

/// Whether members may have voted early who are neither present nor represented. They would have no say in another vote.
pub(super) fn may_have_absent_voters(vote: &ElectionState) -> bool {
    vote.phase() == Phase::Open && vote.vote().and_then(VoteState::call).is_none_or(|call| call.ahead.voters > 0)
}

/// Takes out the absent members whose holders may not vote for them in the round that follows `earlier`. Most will not vote again.
fn drop_instructed(voices: &mut Vec<Voice>, outline: &Outline<'_>, earlier: &ElectionState, later: Option<&ElectionState>) {
    if let Some((item, None)) = outline.find(earlier.id().into()) {
        voices.retain(|voice| voice.person == voice.member || !item.is_instructed_by(&voice.member, later));
    }
}

/// Returns a charter that is like a motion's in all that the policy looks at.
pub(super) fn motion(meeting: &ElectionState, audience: Option<&str>, question: Question) -> Result<Charter, Problem> {
    let names = meeting.terms().audiences();
    let index_of = |wanted: &str| {
        let found = (0..).zip(names).find_map(|(index, name)| (name == wanted).then_some(index));
        found.ok_or_else(|| Problem::worded(Code::InvalidDefinition, "refusal-audience-unknown", &[]).about("audience"))
    };
    let question = Question { audience: audience.map(index_of).transpose()?, ..question };
    let mut definition = ElectionDefinition::clone(meeting.definition());
    definition.contests = vec![Contest::new("Motion", CountMethodId::Plurality, ["For", "Against"])];
    Ok(meeting.vote_charter(Charter::from(definition).with_questions(names.to_vec(), vec![question])))
}

/// `earlier` is the round that the vote follows.
fn examine(
    state: &LedgerState,
    meeting: &ElectionState,
    charter: &Charter,
    voices: &[Voice],
    earlier: Option<&ElectionState>,
) -> SecrecyWarning {
    if charter.definition.secrecy == Secrecy::Open {
        return SecrecyWarning::default();
    }
    let counted = std::iter::successors(earlier, |round| round_before(state, round)).filter(|round| round.report().is_some());
    let mut warning = forecast(charter, voices);
    for before in counted.filter_map(|round| Some(entitled(meeting, Some(round), round.vote()?.call()?.timestamp))) {
        warn_of_difference(&mut warning, charter, &before, voices);
    }
    warning
}

fn round_before<'a>(state: &'a LedgerState, vote: &ElectionState) -> Option<&'a ElectionState> {
    state.election(vote.terms().vote()?.follows?).map(|round| &**round)
}

/// Returns the members who were present or represented at a time, and the others who have voted ahead in `vote`.
///
/// It replays the meeting's steps, because a finished vote has forgotten its attendance.
fn entitled(meeting: &ElectionState, vote: Option<&ElectionState>, at: Timestamp) -> Vec<Voice> {
    let attendees = || meeting.attendance().members();
    let places: BTreeMap<_, _> = attendees().map(|(member, attendee)| (member, Place::of(attendee, at))).collect();
    let is_present = |member: &Pseudonym| places.get(member).is_some_and(|place| place.is_present);
    let mut voices = BTreeMap::new();
    // A representative has no vote, and no weight.
    for (member, attendee) in attendees().filter(|(_, attendee)| attendee.entitlement.weight > 0) {
        let person = [Some(member), places.get(&member).and_then(|place| place.holder)].into_iter().flatten().find(is_present);
        voices.extend(person.map(|person| (member, Voice::new(member, person, attendee.entitlement))));
    }
    for Voice { member, person, entitlement, .. } in vote.into_iter().flat_map(ElectionState::online_voices) {
        voices.entry(member).or_insert_with(|| Voice::new(member, person, meeting.entitlement_of(&member).unwrap_or(entitlement)));
    }
    voices.into_values().collect()
}

/// A member's attendance at one time.
struct Place {
    is_present: bool,
    holder: Option<Pseudonym>,
}

impl Place {
    fn of(attendee: &Attendee, at: Timestamp) -> Self {
        let (is_present, holder) = attendee.place_after(|time| time <= at);
        Self { is_present, holder }
    }
}

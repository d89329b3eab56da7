//! The audiences that a meeting shares with its votes.
//!
//! A member's key is certified once, with the audiences that they are in. So the meeting has them all, and they are fixed when it is
//! announced. Until then, a vote that needs a new one adds it to the meeting. Such an audience goes again with its last vote, while
//! one that the meeting has *declared* stays, for motions from the floor.
//!
//! Names tie the two together: the indexes in a vote's terms are made to fit the meeting's before the vote opens.

use voting_api::NewAudience;
use voting_api::codes::Code;
use voting_core::count::bylaws::Bylaws;
use voting_core::election::{Charter, Phase, Question};
use voting_core::ids::ElectionId;
use voting_core::state::ElectionState;
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::roll::{Audience, AudienceBuilder};

use super::service::Meetings;

impl Meetings {
    /// Returns the audiences that a meeting keeps if it gets a vote that asks for `requested`, perhaps in place of `replaced`.
    pub async fn audiences_beside(
        &self,
        meeting: &ElectionState,
        requested: &[NewAudience],
        replaced: Option<ElectionId>,
    ) -> Result<Vec<Audience>, Problem> {
        let mut audiences = self.rolls.audiences(meeting).await?;
        if let Some(replaced) = replaced {
            check_stays_limited(&*self.current(replaced)?, &audiences, requested)?;
        }
        if why_fixed(meeting).is_none() {
            let used = self.used_audiences(meeting, replaced);
            audiences.retain(|audience| audience.is_declared || used.contains(&audience.name) || audience.is_named_in(requested));
        }
        Ok(audiences)
    }

    /// Returns the audiences of a meeting that declares these. Those that its agenda needs stay too.
    pub async fn declaring(&self, meeting: &ElectionState, declared: &[NewAudience]) -> Result<Vec<Audience>, Problem> {
        let (mut kept, used) = (self.rolls.drafted_audiences(meeting).await?, self.used_audiences(meeting, None));
        kept.retain(|audience| used.contains(&audience.name) || audience.is_named_in(declared));
        declared_beside(kept, declared)
    }

    /// Gives the draft of a meeting these audiences, unless it has them.
    pub async fn set_audiences(&self, meeting: &ElectionState, audiences: &[Audience]) -> Result<(), Problem> {
        if meeting.terms().audiences().len() == audiences.len() && self.rolls.drafted_audiences(meeting).await? == audiences {
            return Ok(());
        }
        if meeting.was_announced() {
            return Err(Problem::new(Code::WrongPhase, ANNOUNCED));
        }
        self.replace_draft(meeting, meeting.charter(), audiences).await
    }

    /// Replaces the draft of a meeting, and adapts its agenda to these audiences.
    pub async fn replace_draft(&self, before: &ElectionState, new: Charter, audiences: &[Audience]) -> Result<(), Problem> {
        // Another organiser may just have added an audience, which would be lost.
        self.elections.replace_draft(before, with_audiences(new, audiences), audiences, Some(before.context())).await?;
        let meeting = self.current(before.id())?;
        for vote in self.ledgers.votes_of(&meeting).iter().filter(|vote| vote.phase() == Phase::Draft) {
            // A vote whose audience is gone is about to be replaced.
            let Ok(charter) = sharing(vote.charter(), meeting.terms().audiences()) else { continue };
            if charter != vote.charter() {
                self.elections.define(charter, &is_still(vote)).await?;
            }
        }
        Ok(())
    }

    /// Returns the names of the audiences that the votes ask for, except cancelled ones and `ignored`.
    fn used_audiences(&self, meeting: &ElectionState, ignored: Option<ElectionId>) -> Vec<String> {
        let mut names = Vec::new();
        for vote in self.ledgers.votes_of(meeting) {
            if vote.phase() != Phase::Cancelled && Some(vote.id()) != ignored {
                let contests = 0..vote.definition().contests.len();
                names.extend(contests.filter_map(|contest| vote.terms().audience_name(contest).map(str::to_owned)));
                names.extend(vote.terms().all_bylaws().iter().flat_map(Bylaws::groups).map(str::to_owned));
            }
        }
        names
    }
}

/// Refuses an edit that omits a group which is still to be chosen. It has no rule, so a form would show it as everybody.
fn check_stays_limited(vote: &ElectionState, known: &[Audience], requested: &[NewAudience]) -> Result<(), Problem> {
    let limited: Vec<_> = (0..vote.definition().contests.len()).filter_map(|contest| vote.terms().audience_name(contest)).collect();
    match known.iter().find(|audience| audience.is_unchosen() && limited.contains(&audience.name.as_str())) {
        Some(unchosen) if requested.len() < limited.len() => {
            let detail =
                format!("this vote is for the group `{}`: choose who is in it, or set up a new vote for everybody", unchosen.name);
            Err(Problem::new(Code::UnknownGroup, detail))
        }
        _ => Ok(()),
    }
}

const ANNOUNCED: &str = "a meeting's groups are fixed once it is announced";

/// Says why a vote cannot add an audience to its meeting.
pub fn why_fixed(meeting: &ElectionState) -> Option<&'static str> {
    match meeting.phase() {
        Phase::Draft if meeting.certified() == 0 => None,
        Phase::Draft => Some("a meeting's groups are fixed once keys are registered for it"),
        Phase::Ready => Some("the key ceremony has begun, and adding a group to the meeting would restart it"),
        _ => Some(ANNOUNCED),
    }
}

/// Returns the `kept` audiences and the `declared` ones. Only the latter are marked as declared.
pub fn declared_beside(kept: Vec<Audience>, declared: &[NewAudience]) -> Result<Vec<Audience>, Problem> {
    let (mut builder, mut indexes) = (AudienceBuilder::shared(kept), Vec::new());
    for (at, audience) in declared.iter().enumerate() {
        let wrong = |reason: &str| {
            Problem::invalid_field(format!("audiences[{at}]"), format!("it {reason}")).translated("reason-audience", &[])
        };
        let index = builder.add(audience.clone()).map_err(|reason| wrong(&reason))?;
        indexes.push(usize::from(index.ok_or_else(|| wrong("has neither groups nor exceptions"))?));
    }
    let mut audiences = builder.done();
    audiences.iter_mut().enumerate().for_each(|(at, audience)| audience.is_declared = indexes.contains(&at));
    Ok(audiences)
}

/// Names these audiences in the charter of a meeting.
pub fn with_audiences(meeting: Charter, audiences: &[Audience]) -> Charter {
    meeting.with_questions(audiences.iter().map(|audience| audience.name.clone()).collect(), vec![Question::default()])
}

/// Gives the charter of a vote all the audiences of its meeting or, if neither a question nor a condition names one, none.
pub(super) fn sharing(Charter { definition, terms }: Charter, of_meeting: &[String]) -> Result<Charter, Problem> {
    let lost =
        |name: &str| Problem::new(Code::UnknownGroup, format!("the meeting no longer has the group `{name}`: edit the vote"));
    let groups: Vec<&str> = terms.all_bylaws().iter().flat_map(Bylaws::groups).collect();
    if let Some(name) = groups.iter().copied().find(|name| of_meeting.iter().all(|known| known != name)) {
        return Err(lost(name));
    }
    let mut questions: Vec<_> = (0..definition.contests.len()).map(|at| terms.question(at).clone()).collect();
    for audience in questions.iter_mut().filter_map(|question| question.audience.as_mut()) {
        let name = terms.audiences().get(usize::from(*audience)).map_or("", String::as_str);
        *audience = (0..).zip(of_meeting).find(|(_, known)| *known == name).ok_or_else(|| lost(name))?.0;
    }
    let needs_any = !groups.is_empty() || questions.iter().any(|question| question.audience.is_some());
    let names = if needs_any { of_meeting.to_vec() } else { Vec::new() };
    Ok(Charter { definition, terms: terms.with_questions(names, questions) })
}

/// Returns a check that a vote on the agenda has been neither changed nor opened.
pub(super) fn is_still(vote: &ElectionState) -> impl Fn(Option<&ElectionState>) -> Result<(), Problem> {
    move |now| match now {
        Some(now) if now.phase() == Phase::Draft && now.context() == vote.context() => Ok(()),
        _ => Err(Code::ChangedMeanwhile.into()),
    }
}

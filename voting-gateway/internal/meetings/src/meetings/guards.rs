//! Keeps a meeting's votes in step with its proceedings: what is being amended, or has been decided, cannot be treated as before.

use voting_api::codes::Code;
use voting_core::election::{Charter, Phase, VoteOf};
use voting_core::entry::{Decision, Wording};
use voting_core::ids::{ElectionId, ItemId};
use voting_core::state::{ElectionState, LedgerState};
use voting_gateway_base::problem::Problem;
use voting_gateway_elections::agenda::{Business, Item, Outline, check_one_office, successor_id, wording_of};
use voting_gateway_elections::elections::motions::check_sides;
use voting_gateway_elections::elections::namesakes::check_spellings;
use voting_gateway_elections::elections::outcome::{check_offices_are_traceable, is_for_seats_left};
use voting_gateway_elections::elections::preconditions::{check_labelled, check_nominated};

use super::order::{
    check_nobody_is_voting, check_not_being_amended, check_sitting, check_undecided, check_unsettled, out_of_order,
};
use super::service::Meetings;

impl Meetings {
    /// Refuses to cancel a vote that has been decided without it, or whose amendment members are voting on. An amendment that is
    /// only pending falls with its motion.
    pub fn check_may_cancel(&self, vote: &ElectionState) -> Result<(), Problem> {
        self.check_item(vote, &|outline, item| {
            check_undecided(&item.own)?;
            if item.is_voting() { check_nobody_is_voting(outline.state, outline.meeting) } else { Ok(()) }
        })
    }

    /// Refuses to hide a vote that the meeting has turned to. The proceedings about it would lose their subject.
    pub fn check_may_delete(&self, vote: &ElectionState) -> Result<(), Problem> {
        self.check_item(vote, &|_, item| {
            check_undecided(&item.own)?;
            match item.taken_up_at() {
                Some(_) => Err(out_of_order("refusal-vote-taken-up", &[("title", item.title())])),
                None => Ok(()),
            }
        })
    }

    /// Refuses to change a vote that has been decided without it. With amendments, only its count may change.
    pub(super) fn check_may_edit(&self, vote: &ElectionState, keeps_wording: bool) -> Result<(), Problem> {
        self.check_item(vote, &|_, item| {
            check_undecided(&item.own)?;
            if keeps_wording || item.amendments.is_empty() {
                return Ok(());
            }
            Err(out_of_order("refusal-edit-amended", &[("title", item.title())]))
        })
    }

    /// Refuses a correction to a vote that the rest of its meeting would not follow.
    pub fn check_may_correct(&self, vote: &ElectionState, place: Wording, corrected: &str) -> Result<(), Problem> {
        let Some(meeting) = vote.meeting_id() else { return Ok(()) };
        let is_amendment = self.outlined(meeting, |outline| Ok(matches!(outline.find(vote.id().into()), Some((_, Some(_))))))?;
        if is_amendment && vote.phase() == Phase::Open && matches!(place, Wording::QuestionText { .. }) {
            return Err(Problem::worded(Code::InvalidCorrection, "refusal-correct-amendment", &[]));
        }
        self.check_corrected_name(vote, place, corrected)
    }

    /// Checks the item of a vote that is still on the agenda, in the newest state.
    fn check_item(&self, vote: &ElectionState, check: &ItemCheck<'_>) -> Result<(), Problem> {
        let Some(meeting) = vote.meeting_id().filter(|_| !vote.is_called() && !vote.phase().is_finished()) else { return Ok(()) };
        self.outlined(meeting, |outline| outline.item(vote.id().into()).map_or(Ok(()), |item| check(outline, item)))
    }
}

type ItemCheck<'c> = dyn Fn(&Outline<'_>, &Item<'_>) -> Result<(), Problem> + 'c;

/// Refuses to open or call a vote with this charter, if that contradicts the proceedings in this state.
pub(super) fn check_may_open(state: &LedgerState, charter: &Charter, is_ahead: bool) -> Result<(), Problem> {
    check_nominated(&charter.definition)?;
    check_labelled(charter)?;
    check_spellings(charter)?;
    check_offices_are_traceable(charter)?;
    if let Err(problem) = check_sides(charter) {
        let is_draft = state.election(charter.definition.id).is_some_and(|vote| vote.phase() == Phase::Draft);
        return Err(if is_draft { problem } else { Problem::worded(Code::OutOfOrder, "refusal-sides-fixed", &[]) });
    }
    if !is_ahead {
        check_one_office(state, charter)?;
    }
    let Some(VoteOf { meeting, follows }) = charter.terms.vote() else { return Ok(()) };
    let Some(meeting) = state.election(meeting).filter(|meeting| !meeting.proceedings().is_empty()) else { return Ok(()) };
    if meeting.phase() == Phase::Open && !is_ahead {
        check_sitting(meeting)?;
    }
    let (id, outline) = (charter.definition.id, Outline::of(state, meeting));
    match outline.find(follows.unwrap_or(id).into()) {
        Some((item, Some(moved))) => check_unsettled(item, moved).and_then(|()| check_may_ask(&moved.own, charter)),
        Some((item, None)) if follows.is_some() => check_may_ask(&item.own, charter),
        Some((item, None)) => check_may_put(item, charter),
        None => predecessor(&outline, id).map_or(Ok(()), |item| check_may_put(item, charter)),
    }
}

fn predecessor<'o, 'a>(outline: &'o Outline<'a>, successor: ElectionId) -> Option<&'o Item<'a>> {
    outline.items.iter().find(|item| item.vote().is_some_and(|vote| successor_id(vote.id()) == successor))
}

/// Checks an item's first vote, which must have the wording that the meeting has arrived at.
fn check_may_put(item: &Item<'_>, charter: &Charter) -> Result<(), Problem> {
    check_undecided(&item.own)?;
    check_not_being_amended(item)?;
    let is_successor = ItemId::from(charter.definition.id) != item.own.id;
    // The item's own vote keeps the typos that its wording has lost.
    let has_its_wording = !is_successor || wording_of(&charter.definition, &charter.terms) == item.wording;
    if item.is_waiting() && is_successor == item.needs_successor() && has_its_wording {
        Ok(())
    } else {
        Err(Code::ChangedMeanwhile.into())
    }
}

/// Refuses to ask a question that the chair has declared decided, be it in place of a ballot or after a tie.
fn check_may_ask(business: &Business<'_>, charter: &Charter) -> Result<(), Problem> {
    check_undecided(business)?;
    // A decision has a question's corrected title, and a vote that follows another has the announced one.
    let is_asked = |decision: &Decision| {
        let vote = business.votes.iter().find(|vote| ItemId::from(vote.id()) == decision.subject);
        if vote.is_some_and(|vote| is_for_seats_left(vote, decision, &charter.definition.contests)) {
            return false;
        }
        let decided = vote.and_then(|vote| vote.definition().contests.get(usize::from(decision.contest)));
        let title = decided.map_or(&decision.title, |contest| &contest.title);
        charter.definition.contests.iter().any(|contest| contest.title == *title)
    };
    match business.standing().find(|declared| is_asked(declared.decision)) {
        Some(declared) => {
            let detail =
                format!("the casting vote has decided `{}`: take that decision back to vote again", declared.decision.title);
            Err(Problem::new(Code::AlreadyDecided, detail))
        }
        None => Ok(()),
    }
}

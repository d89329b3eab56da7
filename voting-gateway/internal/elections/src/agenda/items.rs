//! The agenda as everybody is shown it.

use voting_api::full::Fields;
use voting_api::{AgendaItem, AgendaStatus, AmendmentModel, AmendmentStatus, Floor};
use voting_core::election::Phase;
use voting_core::entry::Proceeding;
use voting_core::ids::ItemId;
use voting_core::state::{ElectionState, LedgerState};

use super::business::Business;
use super::declared::Declared;
use super::item::{Item, Moved, corrected_wording};
use super::outline::Outline;
use crate::text_changes::changes;

/// Returns a meeting's agenda, in its order.
pub fn items(state: &LedgerState, meeting: &ElectionState) -> Vec<AgendaItem> {
    let outline = Outline::of(state, meeting);
    outline.items.iter().map(|item| item_model(&outline, item)).collect()
}

/// Returns the item that is before a meeting: the one that is being voted on, or else the one under debate. `items` are its [`items()`].
pub fn floor(state: &LedgerState, meeting: &ElectionState, items: &[AgendaItem]) -> Option<Floor> {
    let with = |status: AgendaStatus| items.iter().find(|item| item.status == status);
    let item = with(AgendaStatus::Voting).or_else(|| with(AgendaStatus::Debating))?;
    let id: ItemId = item.id.parse().ok()?;
    let original = match meeting.proceedings().topic(id) {
        Some(topic) => topic.text.as_str(),
        None => state.election(id.vote()).map_or("", |vote| corrected_wording(vote)),
    };
    let is_undecided = |amendment: &&AmendmentModel| matches!(amendment.status, AmendmentStatus::Pending | AmendmentStatus::Voting);
    let floor = Fields::<Floor> {
        item: item.id.clone(),
        title: item.title.clone(),
        wording: item.final_wording.as_deref().unwrap_or(original).to_owned(),
        amendment: item.amendments.iter().find(is_undecided).cloned(),
    };
    Some(floor.build())
}

/// Whether a vote is open ahead on a wording that a carried amendment has replaced. No ballot in it would count.
pub fn is_outdated(state: &LedgerState, vote: &ElectionState) -> bool {
    let is_ahead = vote.phase() == Phase::Open && !vote.is_called();
    let Some(meeting) = vote.meeting_id().filter(|_| is_ahead).and_then(|id| state.election(id)) else { return false };
    let amends_it = |proceeding: &Proceeding| matches!(proceeding, Proceeding::Amendment(it) if it.motion == vote.id());
    // Every early ballot comes by here, and few need the whole agenda.
    if !meeting.proceedings().iter().any(|minuted| amends_it(&minuted.proceeding)) {
        return false;
    }
    let outline = Outline::of(state, meeting);
    outline.item(vote.id().into()).is_some_and(|item| item.wording != item.original)
}

pub fn item_model(outline: &Outline<'_>, item: &Item<'_>) -> AgendaItem {
    let mut model = Fields::<AgendaItem> {
        id: item.own.id.to_string(),
        title: item.title().to_owned(),
        kind: item.kind(),
        status: outline.status(item),
        from_floor: item.is_from_floor,
        taken_up_at: item.taken_up_at().map(|at| at.to_string()),
        votes: vote_ids(&item.own),
        unopposed: None,
        seat_names: None,
        early_ballots: 0,
        set_aside: 0,
        set_aside_by: None,
        final_wording: None,
        amendments: Vec::new(),
        decisions: Vec::new(),
        ties: Vec::new(),
        outcomes: Vec::new(),
    }
    .build();
    if matches!(model.status, AgendaStatus::Waiting | AgendaStatus::Debating) {
        model.unopposed = outline.unopposed(item);
    }
    if model.status != AgendaStatus::Done {
        model.seat_names = item.seat_names();
    }
    (model.early_ballots, model.set_aside) = item.early_ballots();
    model.set_aside_by = item.set_aside_by();
    model.final_wording = (item.wording != item.original).then(|| item.wording.to_owned());
    model.amendments = item.amendments.iter().map(|moved| amendment_model(outline, moved)).collect();
    model.decisions = item.own.decisions.iter().map(Declared::model).collect();
    model.ties = outline.offered_ties(item);
    model.outcomes = outline.stated(item, &model.ties);
    model
}

pub fn amendment_model(outline: &Outline<'_>, moved: &Moved<'_>) -> AmendmentModel {
    let model = Fields::<AmendmentModel> {
        id: moved.own.id.to_string(),
        moved_at: moved.moved_at.to_string(),
        wording: moved.amendment.wording.clone(),
        changes: changes(moved.before, &moved.amendment.wording),
        status: moved.status,
        votes: vote_ids(&moved.own),
        decisions: moved.own.decisions.iter().map(Declared::model).collect(),
        outcomes: outline.stated_of_amendment(moved),
    };
    model.build()
}

fn vote_ids(business: &Business<'_>) -> Vec<String> {
    business.votes.iter().map(|vote| vote.id().to_string()).collect()
}

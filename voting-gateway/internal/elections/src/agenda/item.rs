//! One item of the agenda: its wording, its amendments, and how far it has come.

use voting_api::{AgendaKind, AmendmentStatus, ServerReason, is_kept_place};
use voting_core::count::Role;
use voting_core::count::bylaws::Bylaws;
use voting_core::election::{Contest, ElectionDefinition, Terms};
use voting_core::entry::{Amendment, Decision, Ruling, Topic, Wording};
use voting_core::ids::{ElectionId, ItemId};
use voting_core::state::{ElectionState, LedgerState, Position};
use voting_core::time::Timestamp;

use super::business::Business;
use super::counts::Count;
use crate::elections::outcome::{seat_names, withdrawn_in};

/// An item of the agenda.
pub struct Item<'a> {
    pub matter: Matter<'a>,
    /// What was done about the item itself, and not about its amendments.
    pub own: Business<'a>,
    pub amendments: Vec<Moved<'a>>,
    /// As it was set up, with its typos corrected.
    pub original: &'a str,
    /// With all carried amendments.
    pub wording: &'a str,
    pub(super) is_from_floor: bool,
    pub(super) set_up: Position,
    /// When it was first debated.
    pub(super) debated_at: Option<Timestamp>,
}

/// What put an item on the agenda.
#[derive(Clone, Copy)]
pub enum Matter<'a> {
    Topic(&'a Topic),
    Vote(&'a ElectionState),
    /// A matter from the floor, with the last decision on it.
    Floor(&'a Decision),
}

/// An amendment, and what has become of it.
pub struct Moved<'a> {
    pub amendment: &'a Amendment,
    pub own: Business<'a>,
    pub status: AmendmentStatus,
    /// Whether its outcome may still change: nothing that the meeting has done since rests on it.
    pub is_unsettled: bool,
    /// The wording that it would replace.
    pub(super) before: &'a str,
    pub(super) moved_at: Timestamp,
}

/// Returns the id of the vote that takes the place of one that cannot be put as it was set up, because it was amended.
pub fn successor_id(vote: ElectionId) -> ElectionId {
    vote.successor()
}

/// Returns the text of a vote's only question. A motion that has none is worded by its title.
pub fn wording_of<'a>(definition: &'a ElectionDefinition, terms: &'a Terms) -> &'a str {
    let question = terms.question(0);
    match definition.contests.as_slice() {
        [only] if question.is_motion && question.text.is_empty() => &only.title,
        [_] => &question.text,
        _ => "",
    }
}

/// Like [`wording_of`], with its typos corrected.
pub fn corrected_wording(vote: &ElectionState) -> &str {
    let question = vote.terms().question(0);
    let place = match vote.definition().contests.len() {
        1 if question.is_motion && question.text.is_empty() => Wording::Question { question: 0 },
        1 => Wording::QuestionText { question: 0 },
        _ => return "",
    };
    vote.wording(&place).unwrap_or_default()
}

/// Returns the names of those who can be elected.
pub fn candidates(rules: &Contest) -> Vec<String> {
    let mut names = Vec::new();
    // Without the bylaws, since a meeting may well choose their default option.
    for ((at, option), role) in (0_u16..).zip(&rules.options).zip(rules.roles(Bylaws::none())) {
        if matches!(role, Role::Person | Role::List) && !rules.withdrawn.contains(&at) && !is_kept_place(&option.name) {
            names.push(option.name.clone());
        }
    }
    names
}

impl<'a> Item<'a> {
    pub(super) fn new(id: ItemId, matter: Matter<'a>, set_up: Position) -> Self {
        let (own, amendments) = (Business::new(id), Vec::new());
        let mut item = Self { matter, own, amendments, original: "", wording: "", is_from_floor: false, set_up, debated_at: None };
        item.word(matter);
        item
    }

    pub(super) fn word(&mut self, matter: Matter<'a>) {
        self.matter = matter;
        self.original = match matter {
            Matter::Topic(topic) => &topic.text,
            Matter::Vote(vote) => corrected_wording(vote),
            Matter::Floor(decision) => &decision.wording,
        };
        self.wording = self.original;
    }

    pub fn title(&self) -> &'a str {
        match self.matter {
            Matter::Topic(topic) => &topic.title,
            Matter::Vote(vote) => vote.wording(&Wording::Title).unwrap_or_default(),
            Matter::Floor(decision) => &decision.title,
        }
    }

    /// The vote as it was set up.
    pub const fn vote(&self) -> Option<&'a ElectionState> {
        if let Matter::Vote(vote) = self.matter { Some(vote) } else { None }
    }

    /// The vote that has its present names and rules, as long as it has no ballot.
    pub(crate) fn current_vote(&self) -> Option<&'a ElectionState> {
        self.own.changed_round().or(self.vote())
    }

    pub fn kind(&self) -> AgendaKind {
        match self.vote() {
            None => AgendaKind::Topic,
            Some(vote) if vote.definition().contests.len() > 1 => AgendaKind::Ballot,
            Some(vote) if vote.terms().question(0).is_motion => AgendaKind::Motion,
            Some(_) => AgendaKind::Election,
        }
    }

    /// Whether it is undecided, has never been put to the vote, and still can be.
    pub fn is_waiting(&self) -> bool {
        let can_be_put = match self.matter {
            Matter::Topic(_) => true,
            Matter::Vote(vote) => {
                self.own.votes.len() == 1 && !vote.is_called() && (!vote.phase().is_finished() || was_ended_by_decision(vote))
            }
            Matter::Floor(_) => false,
        };
        can_be_put && self.own.decision().is_none()
    }

    /// Whether its own vote will not be the one that decides it, and a [successor](successor_id) has to.
    pub fn needs_successor(&self) -> bool {
        self.wording != self.original || self.vote().is_some_and(was_ended_by_decision)
    }

    pub fn is_voting(&self) -> bool {
        self.businesses().any(Business::is_voting)
    }

    /// The amendment that must be decided before the motion can be.
    pub fn pending(&self) -> Option<&Moved<'a>> {
        self.amendments.iter().find(|moved| matches!(moved.status, AmendmentStatus::Pending | AmendmentStatus::Voting))
    }

    pub fn taken_up_at(&self) -> Option<Timestamp> {
        self.own.moments().map(|(_, at)| at).chain(self.debated_at).min()
    }

    /// Returns its question, if it has only one, with the withdrawals of all its rounds.
    pub fn question(&self) -> Option<Contest> {
        let vote = self.current_vote()?;
        let [rules] = vote.rules().contests.as_slice() else { return None };
        let mut rules = rules.clone();
        for round in &self.own.votes {
            rules.withdrawn.extend(withdrawn_in(vote, 0, round, 0));
        }
        Some(rules)
    }

    /// Returns the name of each seat of its only question, unless they are all alike.
    pub fn seat_names(&self) -> Option<Vec<String>> {
        if self.kind() != AgendaKind::Election {
            return None;
        }
        let names = seat_names(self.vote()?.terms().bylaws(0));
        if names.iter().all(|name| Some(name) == names.first()) { None } else { Some(names) }
    }

    pub(super) fn businesses(&self) -> impl Iterator<Item = &Business<'a>> {
        std::iter::once(&self.own).chain(self.amendments.iter().map(|moved| &moved.own))
    }

    /// Works out each amendment's outcome, and the wording that they leave.
    pub(super) fn settle_amendments(&mut self, state: &LedgerState, is_open: bool, has_casting_vote: bool) {
        let last = self.amendments.iter().rposition(|moved| moved.status != AmendmentStatus::Withdrawn);
        let unsettled = last.filter(|_| is_open && self.is_waiting());
        for (at, moved) in self.amendments.iter_mut().enumerate() {
            moved.before = self.wording;
            moved.is_unsettled = unsettled == Some(at);
            if moved.status != AmendmentStatus::Withdrawn {
                moved.status = outcome(state, &moved.own, has_casting_vote && moved.is_unsettled);
            }
            if moved.status == AmendmentStatus::Carried {
                self.wording = &moved.amendment.wording;
            }
        }
    }
}

/// Whether a vote was open ahead when the chair declared its item decided. It stays cancelled if that is taken back.
pub(super) fn was_ended_by_decision(vote: &ElectionState) -> bool {
    vote.cancel_reason() == Some(ServerReason::DecidedWithoutBallot.as_str())
}

/// Returns what has become of an amendment that was not withdrawn. Its last ballot counts.
fn outcome(state: &LedgerState, amendment: &Business<'_>, awaits_casting_vote: bool) -> AmendmentStatus {
    let ballot = amendment.ballots().last();
    let declared = amendment.decision().or_else(|| amendment.casting_votes(ballot?.id()).next());
    match (declared, ballot.and_then(|vote| Count::of(state, vote))) {
        (Some(decision), _) if decision.ruling == Ruling::Carried => AmendmentStatus::Carried,
        (Some(_), _) => AmendmentStatus::Rejected,
        (None, None) if amendment.is_voting() => AmendmentStatus::Voting,
        (None, None) => AmendmentStatus::Pending,
        (None, Some(count)) if count.is_carried => AmendmentStatus::Carried,
        (None, Some(_)) if awaits_casting_vote && !amendment.open_ties(state).is_empty() => AmendmentStatus::Pending,
        (None, Some(_)) => AmendmentStatus::Rejected,
    }
}

#[cfg(test)]
mod tests {
    use voting_core::election::CountMethodId;

    use super::*;

    #[test]
    fn no_answer_can_be_elected() {
        let among = |names: &[&str]| candidates(&Contest::new("Chair", CountMethodId::Plurality, names.iter().copied()));
        assert_eq!(among(&["Ada", "None of the above", "Abstain"]), ["Ada"]);
        assert!(among(&["No", "Yes", "Next year"]).is_empty());
    }
}

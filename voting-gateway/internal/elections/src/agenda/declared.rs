//! The decisions that a chair has declared, and what became of each.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use voting_api::full::Fields;
use voting_api::{DecisionModel, HandCount, UncheckedBecause};
use voting_core::declared::{Judgement, Moment, Untold, judge, vote_of};
use voting_core::entry::{Decision, Hands, Proceeding};
use voting_core::ids::{Digest, ItemId};
use voting_core::state::{ElectionState, LedgerState, Minuted, VoteState};
use voting_gateway_statements::declared;
use voting_wording::Language;

use super::decision_rules::decision_rules;
use super::rules::quorum_status;
use crate::elections::disclosure::Memo;

/// Judging a decision takes a pass over the attendance, and every view of its meeting asks.
static JUDGED: LazyLock<Memo<Judgement>> = LazyLock::new(Memo::default);

/// A decision on the ledger.
pub struct Declared<'a> {
    pub minuted: &'a Minuted,
    pub decision: &'a Decision,
    /// The item, the amendment or the tied vote. The ledger may name a cancelled round instead, whose names and rules apply.
    pub(super) subject: ItemId,
    /// Whether it is a casting vote on a tie of ballots.
    pub(crate) is_on_ballot: bool,
    /// When it was taken back, and why.
    retraction: Option<(&'a Minuted, &'a str)>,
    meeting: &'a ElectionState,
    /// The vote whose rules apply to it, if it takes the place of a ballot.
    vote: Option<&'a ElectionState>,
    /// Whether any vote of the meeting has `one_office`.
    has_one_office: bool,
}

/// Returns the casting votes that have decided the ties of a counted vote, by question.
pub fn casting_votes(meeting: &ElectionState, vote: &ElectionState) -> Vec<DecisionModel> {
    let counted = vote.report().map_or(0, |report| report.contests.len());
    let standing = (0..counted as u16).filter_map(|contest| meeting.proceedings().decision(vote.id().into(), contest));
    let declared = |(minuted, decision)| Declared {
        minuted,
        decision,
        subject: vote.id().into(),
        is_on_ballot: true,
        retraction: None,
        meeting,
        vote: None,
        has_one_office: false,
    };
    standing.map(|found| declared(found).model()).collect()
}

impl<'a> Declared<'a> {
    /// Returns all of a meeting's decisions, the oldest first.
    pub fn all(state: &'a LedgerState, meeting: &'a ElectionState) -> Vec<Self> {
        let has_one_office = state.votes_of(meeting).flat_map(|vote| vote.terms().all_bylaws()).any(|bylaws| bylaws.one_office);
        let mut all: Vec<Self> = Vec::new();
        for minuted in meeting.proceedings().iter() {
            match &minuted.proceeding {
                Proceeding::Decision(decision) => {
                    let counted = state.election(decision.subject.vote()).filter(|vote| vote.report().is_some());
                    let call = counted.and_then(|vote| vote.vote()).and_then(VoteState::call);
                    let is_on_ballot = call.is_some_and(|call| call.position < minuted.position);
                    let vote = state.election(vote_of(meeting, decision)).map(|vote| &**vote);
                    let subject = decision.subject;
                    all.push(Self { minuted, decision, subject, is_on_ballot, retraction: None, meeting, vote, has_one_office });
                }
                Proceeding::Retraction { decision, reason } => {
                    if let Some(declared) = all.iter_mut().rfind(|declared| declared.minuted.number == *decision) {
                        declared.retraction = Some((minuted, reason.as_str()));
                    }
                }
                _ => {}
            }
        }
        all
    }

    /// Whether it has not been taken back.
    pub const fn stands(&self) -> bool {
        self.retraction.is_none()
    }

    /// Whether it stood when a vote was called, and has been taken back since.
    pub(super) fn was_retracted_after_call_of(&self, vote: &ElectionState) -> bool {
        let Some(call) = vote.vote().and_then(VoteState::call) else { return false };
        self.minuted.position < call.position && self.retraction.is_some_and(|(minuted, _)| call.position < minuted.position)
    }

    pub fn model(&self) -> DecisionModel {
        let Self { minuted, decision, .. } = *self;
        let (by, outcome, elected) = declared::read(decision);
        let mut model = Fields::<DecisionModel> {
            number: minuted.number,
            subject: self.subject.to_string(),
            contest: self.is_on_ballot.then_some(decision.contest),
            title: decision.title.clone(),
            wording: decision.wording.clone(),
            by,
            outcome,
            elected,
            hands: decision.hands.map(hand_count),
            at: minuted.timestamp.to_string(),
            present: minuted.present.into(),
            represented: minuted.represented.into(),
            quorum: quorum_status(minuted.quorum),
            retracted_at: self.retraction.map(|(minuted, _)| minuted.timestamp.to_string()),
            retracted_because: self.retraction.map(|(_, reason)| reason.to_owned()),
            unchecked: None,
            unchecked_reason: None,
            unchecked_rules: Default::default(),
        }
        .build();
        if let Some((because, reason)) = self.unchecked() {
            model.unchecked = Some(because);
            model.unchecked_reason = Some(reason);
            model.unchecked_rules = self.rules_by_language(&model);
        }
        model
    }

    fn rules_by_language(&self, model: &DecisionModel) -> BTreeMap<String, Vec<String>> {
        // An amendment does not need its motion's majority.
        let is_own =
            |vote: &&ElectionState| vote.id() == self.decision.subject.vote() && vote.meeting_id() == Some(self.meeting.id());
        let mut by_language = BTreeMap::new();
        for language in Language::all() {
            let rules = decision_rules(model, self.vote.filter(is_own), language);
            if !rules.is_empty() {
                by_language.insert(language.tag().to_owned(), rules);
            }
        }
        by_language
    }

    /// Says why the record does not bear out a decision that stands in place of a ballot.
    fn unchecked(&self) -> Option<(UncheckedBecause, String)> {
        if self.is_on_ballot || !self.stands() {
            return None;
        }
        let figures =
            [self.minuted.number.into(), self.minuted.timestamp.as_millis(), self.meeting.roll_size()].map(u64::to_be_bytes);
        let vote = self.vote.map_or(Digest::ZERO, ElectionState::digest);
        let key = Digest::of_parts("voting/judged-decision/v1", &[&self.meeting.context().0, figures.as_flattened(), &vote.0]);
        let moment = Moment::Recorded { minuted: self.minuted, has_one_office: self.has_one_office };
        match JUDGED.get(key, || judge(self.meeting, self.vote, self.decision, moment)) {
            Judgement::Agrees => None,
            Judgement::Unchecked(untold) => Some((because(untold), untold.to_string())),
            Judgement::Contradicts(contradiction) => Some((UncheckedBecause::Contradicted, contradiction.to_string())),
        }
    }
}

const fn because(untold: Untold) -> UncheckedBecause {
    match untold {
        Untold::Attendance => UncheckedBecause::Attendance,
        Untold::Figures => UncheckedBecause::Figures,
        Untold::Weights => UncheckedBecause::Weights,
        Untold::Groups => UncheckedBecause::Groups,
        Untold::Abstentions => UncheckedBecause::Abstentions,
        Untold::Marks => UncheckedBecause::Marks,
        Untold::Choice => UncheckedBecause::Choice,
        Untold::Rule => UncheckedBecause::Rule,
    }
}

fn hand_count(hands: Hands) -> HandCount {
    HandCount::new(hands.in_favour, hands.against, hands.abstaining)
}

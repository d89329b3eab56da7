//! What a meeting did besides its ballots: decisions on the chair's word, amendments, adjournments and representatives.

use serde::Serialize;
use voting_client::api::{HandCount, QuorumStatus, Scale};
use voting_client::audit::{MeetingRecord, wording_of};
use voting_core::declared::Judgement;
use voting_core::election::Headcount;
use voting_core::entry::{Amendment, Decision, Proceeding};
use voting_core::state::{ElectionState, Minuted, Proceedings};
use voting_core::{ElectionId, Timestamp};
use voting_gateway_statements::declared;
use voting_wording::Language;

use super::rules::{all_rules, amendment_rules};
use crate::meeting::{describe_members, describe_quorum, quorum_status};
use crate::output::{fields, pluralize};

/// The proceedings that bear on what a meeting has decided.
#[derive(Default, Serialize)]
pub(super) struct ProceedingsPart<'a> {
    adjournments: Vec<AdjournmentPart<'a>>,
    amendments: Vec<AmendmentPart<'a>>,
    decisions: Vec<DecisionPart<'a>>,
    representatives: u64,
}

/// A proceeding's number and time, with the attendance just before it.
#[derive(Serialize)]
struct Moment {
    number: u32,
    at: Timestamp,
    present: Headcount,
    represented: Headcount,
    quorum: QuorumStatus,
}

#[derive(Serialize)]
struct AdjournmentPart<'a> {
    #[serde(flatten)]
    moment: Moment,
    until: Timestamp,
    #[serde(skip_serializing_if = "str::is_empty")]
    place: &'a str,
    /// Otherwise it only moves the next sitting, and the attendance says nothing.
    ends_sitting: bool,
    /// Whether it is a reason for the second-call quorum to apply afterwards.
    leads_to_second_call: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    resumed_at: Option<Timestamp>,
}

#[derive(Serialize)]
struct AmendmentPart<'a> {
    number: u32,
    at: Timestamp,
    #[serde(flatten)]
    amendment: &'a Amendment,
    /// The motion as it was set up.
    original_wording: &'a str,
    withdrawn: bool,
    #[serde(skip)]
    motion_title: &'a str,
    #[serde(skip)]
    decision: Option<&'a Decision>,
    /// The numbers of the votes on it.
    #[serde(skip)]
    votes: Vec<usize>,
}

#[derive(Serialize)]
struct DecisionPart<'a> {
    #[serde(flatten)]
    moment: Moment,
    #[serde(flatten)]
    decision: &'a Decision,
    /// Always set, so that no reader of the JSON takes a decision for a verified result.
    on_chairs_word: bool,
    /// The motion's title, if the decision is on an amendment.
    #[serde(skip_serializing_if = "Option::is_none")]
    amends: Option<&'a str>,
    /// The motion as it was set up, if it was decided in other words after an amendment.
    #[serde(skip_serializing_if = "Option::is_none")]
    original_wording: Option<&'a str>,
    /// The rules of the vote that it stands in for. A matter from the floor has none on the ledger.
    rules: Vec<String>,
    /// Why it could not be compared with those rules, or with the attendance.
    #[serde(skip_serializing_if = "Option::is_none")]
    not_checked: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    retracted: Option<Retraction<'a>>,
}

#[derive(Serialize)]
struct Retraction<'a> {
    at: Timestamp,
    reason: &'a str,
}

impl<'a> ProceedingsPart<'a> {
    /// Returns `None` for a meeting without proceedings, and for any other election.
    pub(super) fn of(record: &MeetingRecord<'a>) -> Option<Self> {
        let all = Some(record.proceedings).filter(|all| !all.is_empty())?;
        let mut part = Self { representatives: all.representatives().len() as u64, ..Self::default() };
        for minuted in all.iter() {
            part.add(minuted, record);
        }
        Some(part)
    }

    fn add(&mut self, minuted: &'a Minuted, record: &MeetingRecord<'a>) {
        let all = record.proceedings;
        let (moment, at) = (Moment::of(minuted), minuted.timestamp);
        match &minuted.proceeding {
            Proceeding::Adjournment { until, place } => {
                let ends_sitting = self.adjournments.last().is_none_or(|last| last.resumed_at.is_some());
                let leads_to_second_call = ends_sitting && !moment.quorum.met && all.second_call().is_some();
                let (until, place) = (*until, place.as_str());
                self.adjournments.push(AdjournmentPart {
                    moment,
                    until,
                    place,
                    ends_sitting,
                    leads_to_second_call,
                    resumed_at: None,
                });
            }
            Proceeding::Resumption => {
                if let Some(last) = self.adjournments.last_mut() {
                    last.resumed_at = Some(at);
                }
            }
            Proceeding::Amendment(amendment) => self.amendments.push(AmendmentPart {
                number: minuted.number,
                at,
                amendment,
                original_wording: record.vote(amendment.motion).and_then(wording_of).unwrap_or_default(),
                withdrawn: all.is_withdrawn(amendment.id),
                motion_title: title_of(amendment.motion, record),
                decision: decision_on(amendment, record),
                votes: numbers_of_votes_on(amendment, record),
            }),
            Proceeding::Decision(decision) => self.decisions.push(DecisionPart::of(minuted, decision, record)),
            Proceeding::Retraction { decision, reason } => {
                if let Some(taken_back) = self.decisions.iter_mut().find(|part| part.moment.number == *decision) {
                    taken_back.retracted = Some(Retraction { at, reason: reason.as_str() });
                }
            }
            _ => {}
        }
    }

    pub(super) fn describe(&self, scale: Scale) -> String {
        let mut text: String = self.adjournments.iter().map(|adjournment| adjournment.describe(scale)).collect();
        text.extend(self.amendments.iter().map(AmendmentPart::describe));
        text.extend(self.decisions.iter().map(|decision| decision.describe(scale)));
        if !self.decisions.is_empty() {
            text.push_str("\nNo ballots prove these decisions. The bundle shows only that they were recorded, and when.\n");
        }
        if self.representatives > 0 {
            let people = pluralize(self.representatives, "person who is not a member was", "people who are not members were");
            text.push_str(&format!("\nRepresentatives: {people} admitted to hold proxies.\n"));
        }
        text
    }
}

impl Moment {
    fn of(minuted: &Minuted) -> Self {
        let Minuted { number, timestamp, present, represented, quorum, .. } = *minuted;
        Self { number, at: timestamp, present, represented, quorum: quorum_status(quorum) }
    }

    fn attendance(&self, scale: Scale) -> Vec<(&'static str, String)> {
        let mut rows = vec![("present", describe_members(self.present.into(), scale))];
        rows.extend((self.represented.voters > 0).then(|| ("represented", describe_members(self.represented.into(), scale))));
        rows.push(("quorum", describe_quorum(self.quorum, scale)));
        rows
    }
}

impl AdjournmentPart<'_> {
    fn describe(&self, scale: Scale) -> String {
        let mut rows = vec![("until", self.until.to_string())];
        rows.extend((!self.place.is_empty()).then(|| ("place", self.place.replace('\n', ", "))));
        if self.ends_sitting {
            rows.extend(self.moment.attendance(scale));
        }
        rows.extend(self.leads_to_second_call.then(|| ("afterwards", "the second-call quorum applies".to_owned())));
        rows.extend(self.resumed_at.map(|at| ("resumed", at.to_string())));
        let what = if self.ends_sitting { "Adjourned" } else { "The next sitting was moved" };
        format!("\n{what} at {}\n{}", self.moment.at, fields(&rows))
    }
}

impl AmendmentPart<'_> {
    fn describe(&self) -> String {
        let mut rows = vec![("moved", self.at.to_string())];
        if !self.votes.is_empty() {
            let votes: Vec<String> = self.votes.iter().map(|number| format!("vote {number}")).collect();
            rows.push(("ballot", votes.join(", then ")));
        }
        rows.extend(self.decision.map(|decision| ("outcome", format!("{} (the chair's word)", describe_ruling(decision)))));
        if self.withdrawn {
            rows.push(("outcome", "withdrawn".to_owned()));
        } else if self.votes.is_empty() && self.decision.is_none() {
            rows.push(("outcome", "not decided".to_owned()));
        }
        let original = quote(self.original_wording);
        let proposed = quote(&self.amendment.wording);
        format!(
            "\nAmendment to: {}\n{}Original wording:\n{original}Proposed wording:\n{proposed}",
            self.motion_title,
            fields(&rows)
        )
    }
}

impl<'a> DecisionPart<'a> {
    fn of(minuted: &Minuted, decision: &'a Decision, record: &MeetingRecord<'a>) -> Self {
        let amendment = record.amendment_of(decision.subject);
        let vote = record.vote(decision.subject.vote());
        let rules = match (amendment.and_then(|amendment| record.vote(amendment.motion)), vote) {
            // Its own vote may have been called again by head.
            (Some(motion), _) => amendment_rules(vote.unwrap_or(motion)),
            (None, Some(vote)) => all_rules(vote, decision.contest.into()),
            (None, None) => Vec::new(),
        };
        let item = record.first_id(decision.subject);
        let is_amended = record.amendments_to(item).any(|amendment| amendment.wording == decision.wording);
        let not_checked = match record.judge(minuted, decision) {
            Judgement::Unchecked(why) => Some(why.to_string()),
            _ => None,
        };
        Self {
            moment: Moment::of(minuted),
            decision,
            on_chairs_word: true,
            amends: amendment.map(|amendment| title_of(amendment.motion, record)),
            original_wording: if is_amended { record.vote(item.vote()).and_then(wording_of) } else { None },
            rules,
            not_checked,
            retracted: None,
        }
    }

    fn describe(&self, scale: Scale) -> String {
        let mut rows = vec![("outcome", describe_ruling(self.decision))];
        let hands = self.decision.hands.map(|hands| HandCount::new(hands.in_favour, hands.against, hands.abstaining));
        rows.extend(hands.map(|hands| ("hands", declared::figures(Language::ENGLISH, hands))));
        rows.extend(self.rules.iter().map(|rule| ("rule", rule.clone())));
        rows.extend(self.not_checked.clone().map(|why| ("not checked", why)));
        rows.push(("recorded", self.moment.at.to_string()));
        rows.extend(self.moment.attendance(scale));
        rows.extend(self.retracted.as_ref().map(|Retraction { at, reason }| ("retracted", format!("{at}: {reason}"))));
        let what = if self.retracted.is_some() { "RETRACTED decision" } else { "Decision" };
        let about = if self.amends.is_some() { " on an amendment to" } else { "" };
        let title = self.amends.unwrap_or(self.decision.title.as_str());
        let mut text = format!("\n{what}{about}: {title} (the chair's word)\n{}", fields(&rows));
        if let Some(original) = self.original_wording {
            text.push_str(&format!("Original wording:\n{}Wording decided on:\n", quote(original)));
        }
        text + &quote(&self.decision.wording)
    }
}

/// Returns the decision that stands on an amendment, or on one of its rounds.
fn decision_on<'a>(amendment: &Amendment, record: &MeetingRecord<'a>) -> Option<&'a Decision> {
    let subjects = record.rounds_on(amendment.id).map(|vote| vote.id().into()).chain([amendment.id]);
    let standing = subjects.filter_map(|subject| record.proceedings.decision(subject, 0));
    standing.max_by_key(|(minuted, _)| minuted.number).map(|(_, decision)| decision)
}

fn numbers_of_votes_on(amendment: &Amendment, record: &MeetingRecord<'_>) -> Vec<usize> {
    let numbered = (1..).zip(&record.votes);
    numbered.filter(|(_, vote)| record.first_id(vote.id().into()) == amendment.id).map(|(number, _)| number).collect()
}

fn title_of<'a>(id: ElectionId, record: &MeetingRecord<'a>) -> &'a str {
    record.vote(id).map_or("?", |vote| vote.definition().title.as_str())
}

/// Formats the decisions that stand on a vote, to go before its count.
pub(super) fn describe_decisions_on(vote: &ElectionState, all: &Proceedings) -> String {
    let contests = (0..).zip(&vote.definition().contests);
    let decided = contests.filter_map(|(at, contest)| Some((contest, all.decision(vote.id().into(), at)?.1)));
    decided.map(|(contest, decision)| format!("The chair's word on {}: {}.\n", contest.title, describe_ruling(decision))).collect()
}

fn describe_ruling(decision: &Decision) -> String {
    let (by, outcome, elected) = declared::read(decision);
    declared::phrase(Language::ENGLISH, by, outcome, &elected)
}

/// Marks every line of an officer's text, so that none can pass for a finding of the verifier.
pub(super) fn quote(wording: &str) -> String {
    wording.lines().map(|line| format!("> {line}\n")).collect()
}

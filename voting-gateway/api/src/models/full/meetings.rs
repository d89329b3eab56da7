//! A meeting and its votes.

use serde::{Deserialize, Serialize};
use voting_core::election::{Charter, Phase};
use voting_core::receipt::ElectionProof;
use voting_core::time::Timestamp;

use super::{Election, Standing};
use crate::models::declare::{complete, each, with_views};
use crate::models::fields::{InvalidField, decode, invalid_as_default, parse};
use crate::models::{
    Adjournment, AgendaItem, AnnouncedVerdict, CorrectionModel, Floor, HeadcountModel, MeetingRules, MissedQuorum, ProxyRulesModel,
    QuorumRule, QuorumStatus, RollUnits, SecrecyWarning, VoteObstacle, WithdrawalModel,
};

with_views! {
    /// A meeting. Apart from `question`, it is the same for every caller, and shows nothing secret.
    #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct Meeting {
        /// Id. The routes for an election's roll, links, mail, trustees and keys accept it too.
        pub id: String,
        /// Title.
        pub title: String,
        /// Description.
        #[serde(default)]
        pub description: String,
        /// When it is to begin or, after an adjournment, to go on.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub starts_at: Option<String>,
        /// Where it is held.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub place: Option<String>,
        /// When its time or place was last changed, if that was after the announcement.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub notice_changed_at: Option<String>,
        /// When it was opened.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub opened_at: Option<String>,
        /// When it was closed.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub closed_at: Option<String>,
        /// draft, ready (the trustees are making the key), scheduled (announced), open (in session), closed, published or cancelled.
        pub phase: String,
        /// Whether it has a key for secret votes.
        pub can_be_secret: bool,
        /// Present if proxies are allowed.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub proxies: Option<ProxyRulesModel>,
        /// The attendance that a vote needs.
        pub quorum_rule: QuorumRule,
        /// Its further rules. Omitted if it has none.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub rules: Option<MeetingRules>,
        /// Present once the quorum of the second call applies. `quorum` then measures the attendance against that.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub second_call: Option<bool>,
        /// All members.
        pub roll: HeadcountModel,
        /// The members who are checked in.
        pub present: HeadcountModel,
        /// The absent members whose proxy is held by one who is present.
        pub represented: HeadcountModel,
        /// Whether a vote could be called now.
        pub quorum: QuorumStatus,
        /// The id of the vote that was called last.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub current: Option<String>,
        /// The votes, in the order in which they were set up.
        pub votes: Vec<MeetingVote> => each,
        /// The agenda, in its order. Omitted if it is empty, and by older gateways.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "invalid_as_default")]
        added pub agenda: Vec<AgendaItem>,
        /// The item that is before the meeting.
        #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "invalid_as_default")]
        added pub floor: Option<Floor>,
        /// Its adjournments, the oldest first. If the last has not been resumed, the phase is still `open`, but nobody can check in.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty", deserialize_with = "invalid_as_default")]
        added pub adjournments: Vec<Adjournment>,
        /// The corrections of typos: its own, and then those of its votes. Show them wherever you show the wording.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub corrections: Vec<CorrectionModel>,
        /// The vote that has just been called. Present only for a member or a representative who has asked for it.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        added pub question: Option<Box<CalledVote>>,
        /// The ledger's height at this state. Send it as `after` to wait for the next change.
        pub height: u64,
        /// What the weights stand for. In JSON, its fields stand beside the others.
        #[cfg_attr(feature = "openapi", oai(flatten))]
        #[serde(flatten)]
        added pub units: RollUnits,
    }

    /// A list of meetings.
    #[derive(Debug, Clone, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct MeetingList {
        /// The meetings, the earliest first.
        pub meetings: Vec<Meeting> => each,
        /// Pass this as `after` to get the next page. Omitted on the last page.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub next: Option<String>,
    }

    /// A vote of a meeting.
    #[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    added #[derive(Default)]
    released #[cfg_attr(not(feature = "exhaustive"), non_exhaustive)]
    pub struct MeetingVote {
        /// Id. The routes for an election's details, ballots, paper and result accept it too.
        pub id: String,
        /// Title.
        pub title: String,
        /// draft (on the agenda), open, closed, tallied, published or cancelled.
        pub phase: String,
        /// Whether its ballots are sealed. Otherwise it is a vote by name.
        pub secret: bool,
        /// Whether it was on the agenda before the meeting opened. Otherwise it is from the floor.
        pub prepared: bool,
        /// The id of the vote that it repeats, or whose run-off it is.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub follows: Option<String>,
        /// Whether it is open for ballots ahead of the meeting, and not called yet.
        pub ahead: bool,
        /// When the chair called it. That fixed who is entitled.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub called_at: Option<String>,
        /// When it was closed.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub closed_at: Option<String>,
        /// The members who were present at the call.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub present: Option<HeadcountModel>,
        /// The members who were represented at the call.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub represented: Option<HeadcountModel>,
        /// The other members who had voted ahead by then.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub voted_ahead: Option<HeadcountModel>,
        /// The name of the audience that all its questions are limited to, if there is one.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub audience: Option<String>,
        /// Those who were present or represented at the call or had voted ahead, as far as they are in `audience`.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub entitled: Option<HeadcountModel>,
        /// The quorum at the call.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub quorum: Option<QuorumStatus>,
        /// Number of members who have voted.
        pub voted: u64,
        /// Present while a closed vote cannot be counted.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub waiting_for: Option<VoteObstacle>,
        /// The reason for the cancellation.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub cancel_reason: Option<String>,
        /// Present from the call to the close if the result may show how members voted. Tell them before they cast.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub warning: Option<SecrecyWarning>,
        /// Present during the session, until the vote closes, if too few attend for a quorum in the vote's own rules. It can be called
        /// all the same, but then decides nothing.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub missed_quorum: Option<MissedQuorum>,
        /// Present if the vote is counted, but its figures would show how members voted. Only those who run the meeting see them,
        /// until they publish them.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub held: Option<bool>,
        /// The outcome of each question. Present if the figures are held, and the chair has announced the outcome without them.
        #[serde(skip_serializing_if = "Option::is_none")]
        added pub verdicts: Option<Vec<AnnouncedVerdict>>,
        /// The candidates who were withdrawn since it opened, such as those whom the meeting has elected to another office. Omitted if
        /// there are none.
        #[cfg_attr(feature = "openapi", oai(default, skip_serializing_if_is_empty))]
        #[serde(default, skip_serializing_if = "Vec::is_empty")]
        added pub withdrawals: Vec<WithdrawalModel>,
    }
}

impl Meeting {
    /// Parses the phase.
    pub fn phase(&self) -> Result<Phase, InvalidField> {
        parse("phase", &self.phase)
    }

    /// Whether it is between two sittings.
    #[must_use]
    pub fn is_adjourned(&self) -> bool {
        self.phase() == Ok(Phase::Open) && self.adjournments.last().is_some_and(|last| last.resumed_at.is_none())
    }

    /// Whether opening it now would be more than three hours early. Doors open well within that, so ask the chair first.
    #[must_use]
    pub fn is_long_before_start(&self, now: Timestamp) -> bool {
        const EARLY_MS: u64 = 3 * 60 * 60 * 1_000;
        let start = self.starts_at.as_deref().and_then(|start| start.parse::<Timestamp>().ok());
        start.is_some_and(|start| start.as_millis().saturating_sub(now.as_millis()) > EARLY_MS)
    }

    /// Returns the votes that take ballots. The one that the chair has called comes first.
    #[must_use]
    pub fn open_votes(&self) -> Vec<&MeetingVote> {
        let mut open: Vec<_> = self.votes.iter().filter(|vote| matches!(vote.phase(), Ok(Phase::Open))).collect();
        open.sort_by_key(|vote| vote.ahead);
        open
    }
}

impl released::Meeting {
    /// Parses the phase.
    pub fn phase(&self) -> Result<Phase, InvalidField> {
        parse("phase", &self.phase)
    }
}

complete! {
    /// All that a member needs in order to see and verify a vote that the chair has called.
    #[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
    #[cfg_attr(feature = "openapi", derive(poem_openapi::Object), oai(skip_serializing_if_is_none))]
    pub struct CalledVote {
        /// The vote, as `GET /elections/{id}` shows it to a caller without a session.
        pub election: Election,
        /// The proof that a quorum has certified it, as in `GET /elections/{id}/proof`. Empty if the request has `proof=false`.
        pub proof: String,
        /// Present beside the proof if the vote is secret: the `definition` in `GET /elections/{id}/ceremony`, which has the term for
        /// the key.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub charter: Option<String>,
        /// The caller's attendance, proxies and ballots, as in `GET /elections/{id}/me`.
        pub standing: Standing,
        /// The weight of the caller's own vote. Omitted for a representative.
        #[serde(skip_serializing_if = "Option::is_none")]
        pub my_weight: Option<u64>,
    }
}

impl CalledVote {
    /// Decodes the proof without verifying it.
    pub fn proof(&self) -> Result<ElectionProof, InvalidField> {
        decode("proof", &self.proof)
    }

    /// Decodes the charter without checking it.
    pub fn charter(&self) -> Result<Option<Charter>, InvalidField> {
        self.charter.as_deref().map(|charter| decode("charter", charter)).transpose()
    }
}

impl MeetingVote {
    /// Parses the phase.
    pub fn phase(&self) -> Result<Phase, InvalidField> {
        parse("phase", &self.phase)
    }
}

impl released::MeetingVote {
    /// Parses the phase.
    pub fn phase(&self) -> Result<Phase, InvalidField> {
        parse("phase", &self.phase)
    }
}

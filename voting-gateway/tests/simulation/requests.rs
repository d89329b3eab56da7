//! Translates between the model and the product: a step into a request, and the ledger into facts.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use poem::http::Method;
use serde_json::{Value, json};
use voting_core::ballot::{Ballot, Selection, SignedBallot};
use voting_core::codec::Canonical as _;
use voting_core::crypto::{HashRng, SigningKey};
use voting_core::election::Phase;
use voting_core::ids::{BallotHash, ElectionId};
use voting_core::state::{ElectionState, LedgerState};
use voting_core::testing::key;

use super::model::{Facts, Kind, Mark, QUORUM, Step, VOTERS};

#[derive(Clone)]
pub(super) struct Request {
    pub(super) step: Step,
    pub(super) method: Method,
    pub(super) path: String,
    pub(super) body: Value,
    pub(super) key: Option<String>,
}

impl Request {
    /// Whether a gateway can tell a repetition from a new request.
    pub(super) const fn is_identified(&self) -> bool {
        self.key.is_some() || matches!(self.step, Step::Cast(_))
    }

    /// Returns the same request without a key, if it names a goal and is therefore safe to repeat all the same.
    pub(super) fn without_key(&self) -> Option<Self> {
        let query = match self.step {
            Step::Create | Step::OpenVote | Step::Cast(_) => return None,
            // A bare second `close` is the deprecated way to publish a held result.
            Step::Close if self.key.is_some() && self.path.starts_with("/elections") => "?hold_revealing=true",
            _ => "",
        };
        Some(Self { key: None, path: format!("{}{query}", self.path), ..self.clone() })
    }
}

pub(super) struct Translator {
    seed: u64,
    kind: Kind,
    /// What earlier stories have left on the ledger.
    earlier: BTreeSet<ElectionId>,
    requests: usize,
    ballots: BTreeMap<Mark, BallotHash>,
}

impl Translator {
    pub(super) fn new(seed: u64, kind: Kind, ledger: &LedgerState) -> Self {
        let earlier = ledger.elections().map(|election| election.id()).collect();
        Self { seed, kind, earlier, requests: 0, ballots: BTreeMap::new() }
    }

    pub(super) fn request(&mut self, step: Step, ledger: &LedgerState) -> Request {
        let subject = self.subjects(ledger).next();
        let id = subject.map(|subject| subject.id().to_string()).unwrap_or_default();
        let vote_id = |vote: usize| subject.unwrap().votes()[vote];
        let is_meeting = self.kind == Kind::Meeting;
        let (election, meeting) = (|route| format!("/elections/{id}/{route}"), |route: &str| format!("/meetings/{id}/{route}"));
        let (path, body) = match step {
            Step::Create if is_meeting => {
                ("/meetings".to_owned(), json!({"title": "Annual meeting", "secrecy": "open", "quorum": {"members": QUORUM}}))
            }
            Step::Create => ("/elections".to_owned(), self.new_election()),
            Step::Enrol => (election("credentials"), credentials(0..VOTERS)),
            Step::EnrolLate => (election("credentials"), credentials(VOTERS..VOTERS + 1)),
            Step::Announce => (if is_meeting { meeting("announce") } else { election("publish") }, json!({})),
            Step::Open => (if is_meeting { meeting("open") } else { election("open") }, json!({})),
            Step::Close if self.kind == Kind::Unpublished => (election("close"), json!({"publish": false})),
            Step::Close => (if is_meeting { meeting("close") } else { election("close") }, json!({})),
            Step::PublishResult => (election("publish-result"), json!({})),
            Step::Cancel => (election("cancel"), json!({"reason": "A mistake in the notice"})),
            Step::CheckIn(voter) => (meeting("check-in"), json!({"label": label(voter)})),
            Step::CheckOut(voter) => (meeting("check-out"), json!({"label": label(voter)})),
            Step::OpenVote => {
                (meeting("votes"), json!({"contests": [{"title": "Accounts", "motion": true}], "secret": false, "when": "now"}))
            }
            Step::CloseVote(vote) => (meeting(&format!("votes/{}/close", vote_id(vote))), json!({})),
            Step::RepeatVote(vote) => (meeting(&format!("votes/{}/repeat", vote_id(vote))), json!({"keep": "all"})),
            Step::Cast(mark) => {
                let poll = mark.vote.map_or(subject, |vote| ledger.election(vote_id(vote))).unwrap();
                let ballot = sign(mark, poll);
                self.ballots.insert(mark, ballot.hash());
                let body = json!({"ballot": STANDARD.encode(ballot.to_canonical())});
                return Request { step, method: Method::PUT, path: format!("/votes/{}", poll.id()), body, key: None };
            }
        };
        self.requests += 1;
        Request { step, method: Method::POST, path, body, key: Some(format!("request-{}-{}", self.seed, self.requests)) }
    }

    pub(super) fn facts(&self, ledger: &LedgerState) -> Facts {
        let Some(subject) = self.subjects(ledger).next() else { return Facts::default() };
        let is_present = |voter: &usize| {
            let member = subject.voter_of_key(&key_of(*voter).public());
            subject.phase() == Phase::Open && member.is_some_and(|(member, _)| subject.attendance().is_present(&member))
        };
        let called = |vote: &ElectionState| vote.vote().and_then(|vote| vote.call()).map_or(0, |call| call.present.voters as usize);
        let is_recorded = |hash| ledger.votes_of(subject).chain([subject]).any(|poll| poll.ballot_position(hash).is_some());
        Facts {
            phases: self.subjects(ledger).map(|subject| subject.phase()).collect(),
            enrolled: subject.certified() as usize,
            present: (0..VOTERS).filter(is_present).collect(),
            votes: ledger.votes_of(subject).map(|vote| (vote.phase(), called(vote))).collect(),
            ballots: self.ballots.iter().filter(|(_, hash)| is_recorded(**hash)).map(|(mark, _)| *mark).collect(),
        }
    }

    /// Returns the story's elections and meetings, without the votes.
    fn subjects<'a>(&self, ledger: &'a LedgerState) -> impl Iterator<Item = &'a Arc<ElectionState>> {
        ledger.elections().filter(|election| election.meeting_id().is_none() && !self.earlier.contains(&election.id()))
    }

    fn new_election(&self) -> Value {
        let secrecy = if self.kind == Kind::Secret { "secret" } else { "open" };
        json!({
            "title": "Board", "start_date": "2020-01-01T00:00:00Z", "end_date": "2099-01-01T00:00:00Z",
            "candidates": ["Ada", "Grace"], "timing": "officer", "secrecy": secrecy
        })
    }
}

fn key_of(voter: usize) -> SigningKey {
    key(voter as u64)
}

fn label(voter: usize) -> String {
    format!("voter-{voter}")
}

fn credentials(voters: std::ops::Range<usize>) -> Value {
    let credential = |voter| json!({"label": label(voter), "key": key_of(voter).public().to_string()});
    json!({"credentials": voters.map(credential).collect::<Vec<_>>()})
}

/// The same mark always gives the same ballot.
fn sign(mark: Mark, poll: &ElectionState) -> SignedBallot {
    let (key, selections) = (key_of(mark.voter), vec![Selection::Marks(vec![mark.option])]);
    match poll.sealer() {
        Some(sealer) => {
            let mut random = HashRng::new(format!("{mark:?}").as_bytes());
            sealer.seal(key.public(), 1, &selections, &mut random).unwrap().cast(&key)
        }
        None => Ballot { election: poll.id(), context: poll.context(), voter: key.public(), sequence: 1, selections }.sign(&key),
    }
}

//! A club and its partner, and the steps that most tests take with them.

use std::ops::RangeInclusive;
use std::time::Duration;

use serde_json::{Value, json};
use voting_api::{GuardAlarm, GuardAlarmKind, GuardStanding, GuardedElection, PairingList, PairingState, PartnerContact};
use voting_client::office::{Meeting, MeetingVote, Member};
use voting_client::partner::Confirmation;
use voting_client::{Choice, Draft, MeetingDraft, ProxyRules, Question, Voter};
use voting_core::codec::Canonical as _;
use voting_core::seams::{Condition, KeyClass, StoreKey};
use voting_core::{ElectionId, Phase};

use super::site::{Site, StoredKey, seen};

pub(super) const HOME: &str = "Hillside Chess Club";
pub(super) const PARTNER: &str = "Riverside Rowing Club";
/// The trustees' numbers.
pub(super) const HOMES_PART: u16 = 1;
pub(super) const PARTNERS_PART: u16 = 2;
/// The names and addresses of members 1 to 5. None could be in a file by chance.
pub(super) const MEMBERS: [(&str, &str); 5] = [
    ("Ysolde Quarrington", "yquarr@example.org"),
    ("Zebedee Wyndlesham", "zwyndle@example.org"),
    ("Xanthe Okonkwo", "xokonkwo@example.org"),
    ("Ulrich Przybylski", "uprzyb@example.org"),
    ("Vesna Thistlewood", "vthistle@example.org"),
];

pub(super) struct Pair {
    pub(super) home: Site,
    pub(super) partner: Site,
    /// The pairing's id.
    pub(super) id: String,
}

/// A meeting in session. Members 1 to 4 are present, and the first holds the proxy of member 5.
pub(super) struct Hall {
    pub(super) meeting: Meeting,
    pub(super) present: Vec<Voter>,
}

impl Pair {
    pub(super) async fn start() -> Self {
        let (mut home, mut partner) = (Site::new(HOME), Site::guardian(PARTNER));
        tokio::join!(home.start(), partner.start());
        let id = partner.partners().accept(home.partners().invite().await.unwrap().link).await.unwrap().id;
        let pair = Self { home, partner, id };
        pair.confirm().await;
        pair
    }

    /// Confirms the pairing on both servers, and waits until the partner can guard an election.
    pub(super) async fn confirm(&self) {
        for site in [&self.home, &self.partner] {
            site.partners().confirm(&self.id).await.unwrap();
        }
        self.are_both(PairingState::Active).await;
        let is_there = |offer: &Option<PartnerContact>| offer.as_ref().is_some_and(|partner| partner.is_present);
        seen(async || self.home.office().partner().await.unwrap(), is_there).await;
    }

    pub(super) async fn are_both(&self, state: PairingState) {
        for site in [&self.home, &self.partner] {
            seen(async || site.partners().list().await.unwrap(), |list: &PairingList| list.pairings[0].state == state).await;
        }
    }

    pub(super) async fn stop(mut self) {
        self.partner.stop().await;
        self.home.stop().await;
    }

    /// Stops the partner. Home is restarted too, or it would expect the partner back for some seconds.
    pub(super) async fn stop_partner(&mut self) {
        self.partner.stop().await;
        self.home.restart().await;
    }

    /// Stops the partner, and leaves home with the record that a partner of release 0.1.3 leads to.
    pub(super) async fn stop_partner_as_released(&mut self) {
        self.stop_partner().await;
        let path = format!("pairing:{}", self.id);
        let mut record: Value = serde_json::from_slice(&self.home.record("partner", path.clone()).await).unwrap();
        for field in ["tests_sums", "objection_days"] {
            record.as_object_mut().unwrap().remove(field).unwrap();
        }
        let key = StoreKey::new("partner", KeyClass::Account, path).unwrap();
        let store = &self.home.gateway().backend().store;
        store.put(key, serde_json::to_vec(&record).unwrap(), Condition::Any, None).await.unwrap();
    }

    pub(super) async fn draft(&self, draft: Draft, roll: impl IntoIterator<Item = Member>) -> ElectionId {
        let election = self.home.office().create(draft).await.unwrap();
        election.enrol_full(roll).await.unwrap();
        election.id()
    }

    /// Opens an election, and waits until the partner has pinned its roll.
    pub(super) async fn open(&self, draft: Draft, roll: impl IntoIterator<Item = Member>) -> ElectionId {
        let id = self.draft(draft, roll).await;
        self.home.election(id).open().await.unwrap();
        self.page(id, |page| page.roll_pinned_at.is_some()).await;
        id
    }

    /// Returns a member on a new device.
    pub(super) async fn voter(&self, id: ElectionId, member: usize) -> Voter {
        let links = self.home.election(id).invitations().await.unwrap();
        self.home.voter(links.iter().find(|link| link.label == member.to_string()).unwrap()).await.unwrap()
    }

    /// Has members choose one option of the only question.
    pub(super) async fn vote(&self, id: ElectionId, members: RangeInclusive<usize>, option: &str) {
        for member in members {
            self.voter(id, member).await.cast([Choice::one(option)]).await.unwrap();
        }
    }

    pub(super) async fn convene(&self) -> Hall {
        let draft = MeetingDraft::new("Annual Meeting").partner();
        let proxies = ProxyRules { most_held: 1, most_percent: None, is_either: false };
        let meeting = self.home.office().convene(draft.proxies(proxies)).await.unwrap();
        meeting.roll().enrol_full(members(5)).await.unwrap();
        meeting.open_full().await.unwrap();
        let mut present = Vec::new();
        for member in 1..=4 {
            meeting.check_in_full(&member.to_string()).await.unwrap();
            present.push(self.voter(meeting.id(), member).await);
        }
        meeting.roll().record_proxy_full("5", Some("1")).await.unwrap();
        Hall { meeting, present }
    }

    /// Closes an election that the partner will not count now, and waits for home's part of the decryption.
    pub(super) async fn close_alone(&self, id: ElectionId) {
        self.home.election(id).with_patience(Duration::ZERO).close().await.unwrap();
        seen(async || self.parts(id), |parts: &Vec<u16>| parts.contains(&HOMES_PART)).await;
    }

    /// Closes an election, publishes its result, and checks the partner's recount. Returns the votes of the first question.
    pub(super) async fn finish(&self, id: ElectionId) -> Vec<(String, u64)> {
        let election = self.home.election(id);
        election.close().await.unwrap();
        election.publish_result().await.unwrap();
        self.check_recount(id).await;
        let report = election.result().await.unwrap();
        report.contests[0].options.iter().map(|option| (option.name.clone(), option.votes)).collect()
    }

    /// Checks that the partner ends with home's results and a valid bundle of the same history, and destroys its key.
    pub(super) async fn check_recount(&self, id: ElectionId) {
        let page = self.page(id, |page| page.phase == "published" && page.standing.key_destroyed_at.is_some()).await;
        let published: Vec<_> = page.counts.iter().filter(|count| count.phase == "published").collect();
        assert!(!published.is_empty(), "{page:#?}");
        for count in published {
            let at_home = self.home.office().client().reported_result_full(count.id.parse().unwrap()).await.unwrap();
            let (recounted, reported) = (json!(count.result), json!(at_home));
            assert!(recounted["contests"].is_array(), "{recounted}");
            assert_eq!(recounted["contests"], reported["contests"]);
        }
        let verified = self.partner.office().client().guarded(id).audit(self.home.genesis().digest()).await.unwrap();
        assert_eq!((verified.summary().phase, verified.state().digest()), (Phase::Published, self.home.state(id).digest()));
        assert_eq!(self.guarded_record(id).await["sealed_key"], Value::Null);
    }

    /// Waits until the partner's page is as expected, as its administrator sees it.
    pub(super) async fn page(&self, id: ElectionId, holds: impl Fn(&GuardedElection) -> bool) -> GuardedElection {
        let guarded = self.partner.office().client().guarded(id);
        let is_there = |shown: &voting_client::Result<GuardedElection>| shown.as_ref().is_ok_and(&holds);
        seen(async || guarded.show().await, is_there).await.unwrap()
    }

    /// Waits until home has heard something from the partner.
    pub(super) async fn heard(&self, id: ElectionId, holds: impl Fn(&GuardStanding) -> bool) -> GuardStanding {
        seen(async || self.home.election(id).partner().await.unwrap().unwrap().standing, holds).await
    }

    /// Waits for an alarm, which must be the only one, and which both servers must show to everybody.
    pub(super) async fn alarm(&self, id: ElectionId, kind: GuardAlarmKind) -> GuardAlarm {
        self.heard(id, |standing| standing.alarms.iter().any(|alarm| alarm.kind == kind)).await;
        let at_home = self.home.client().election_partner(id).await.unwrap().unwrap().standing;
        let mut standing = self.partner.client().guarded(id).show().await.unwrap().standing;
        assert_eq!((standing.alarms.len(), &standing.alarms), (1, &at_home.alarms));
        standing.alarms.remove(0)
    }

    /// Returns the trustees whose part of the decryption is on home's ledger.
    pub(super) fn parts(&self, id: ElectionId) -> Vec<u16> {
        self.home.state(id).sealed().unwrap().parts().iter().map(|part| part.trustee).collect()
    }

    pub(super) async fn homes_key(&self, id: ElectionId) -> StoredKey {
        let public = self.home.state(id).definition().secrecy.trustees().unwrap().trustees[0].key;
        let sealed = self.home.record("trustee", format!("key:{public}")).await;
        self.home.unseal(&format!("trustee key {public}"), String::from_utf8(sealed).unwrap())
    }

    pub(super) async fn partners_key(&self, id: ElectionId) -> StoredKey {
        let sealed = self.guarded_record(id).await["sealed_key"].as_str().unwrap().to_owned();
        self.partner.unseal(&format!("partner key {id}"), sealed)
    }

    pub(super) async fn guarded_record(&self, id: ElectionId) -> Value {
        serde_json::from_slice(&self.partner.record("guard", format!("election:{id}")).await).unwrap()
    }
}

impl Hall {
    /// Has the first members choose these options, also for those whom they represent. Returns the voter of each ballot.
    pub(super) async fn vote(&self, vote: &MeetingVote, options: &[&str]) -> Vec<Voter> {
        let mut voters = Vec::new();
        for (member, option) in self.present.iter().zip(options) {
            for ballot in member.in_vote(vote.id()).ballots_to_cast().await.unwrap() {
                ballot.voter.cast([Choice::one(*option)]).await.unwrap();
                voters.push(ballot.voter);
            }
        }
        voters
    }
}

/// Returns the member with this number, from 1.
pub(super) fn member(number: usize) -> Member {
    let (name, email) = MEMBERS[number - 1];
    Member::numbered(number).named(name).with_email(email)
}

pub(super) fn members(count: usize) -> impl Iterator<Item = Member> {
    (1..=count).map(member)
}

pub(super) fn board() -> Draft {
    Draft::new("Board").partner().question(Question::choose_one("Chair", ["Ada", "Bob"]))
}

/// The result of [`board`], if Ada has won.
pub(super) fn votes(ada: u64, bob: u64) -> Vec<(String, u64)> {
    vec![("Ada".to_owned(), ada), ("Bob".to_owned(), bob)]
}

/// Waits for the partner's confirmation of a voter's ballot. The client verifies it.
pub(super) async fn assert_confirmed(voter: &Voter) {
    let has_come = |confirmation: &Confirmation| !matches!(confirmation, Confirmation::Awaited(_));
    let confirmation = seen(async || voter.confirmation().await.unwrap(), has_come).await;
    assert!(matches!(&confirmation, Confirmation::Confirmed(ballot) if ballot.partner.name == PARTNER), "{confirmation:?}");
}

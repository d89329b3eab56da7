//! What is stored about an election's nominations, and the people who act on it.

use serde::{Deserialize, Serialize};
use sha2::{Digest as _, Sha256};
use voting_api::{MemberGroup, NominationRules, NominationStage, PostOutcome};
use voting_core::ids::{Digest, ElectionId, PartitionId};
use voting_core::time::Timestamp;
use voting_gateway_base::text::one_line;
use voting_gateway_rolls::roll::{Fingerprint, Voter};

use super::leavers::Leavers;
use super::person::Person;

/// The default limit of a statement: about a minute's reading.
const STATEMENT_WORDS: u32 = 300;
/// The default limit of a motion: about two pages.
const MOTION_WORDS: u32 = 1_000;

/// The call and the nominations of one election or meeting.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Book {
    pub(super) election: ElectionId,
    pub(super) call: Call,
    /// In the order of their numbers.
    pub(super) nominations: Vec<Nomination>,
    /// Whether the election or the meeting has gone past the point where its ballots can change.
    pub(super) is_over: bool,
    pub(super) departed: Leavers,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Call {
    pub(super) called_at: Timestamp,
    pub(super) deadline: Timestamp,
    pub(super) support_deadline: Timestamp,
    /// Each time that the deadline was moved, and what it had been.
    pub(super) moves: Vec<(Timestamp, Timestamp)>,
    pub(super) message: String,
    pub(super) posts: Vec<Post>,
    pub(super) takes_motions: bool,
    pub(super) rules: NominationRules,
    pub(super) motion_rules: Option<NominationRules>,
    /// The supporters that a candidate needs. A share is worked out once, so that what members were told stays true.
    pub(super) needed: u32,
    pub(super) needed_for_motions: u32,
    /// The salts of the whole record, and of its first entry.
    pub(super) salts: [Digest; 2],
    /// The number of changes to the book. It orders support, as no clock can.
    pub(super) changes: u64,
    pub(super) closing: Option<Closing>,
}

/// A question that candidates are wanted for. Its title identifies it, because an edit may move it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Post {
    pub(super) number: u16,
    pub(super) vote: Option<ElectionId>,
    pub(super) title: String,
}

/// What closing has fixed. Erasing a member changes none of it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Closing {
    pub(super) at: Timestamp,
    /// One for each post of the call, in its order.
    pub(super) slates: Vec<Slate>,
    /// Each nomination's number, and its supporters who count.
    pub(super) support: Vec<(u32, u32)>,
    pub(super) leaves_nothing: bool,
    pub(super) hash: Digest,
}

/// The candidates for a post.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Slate {
    pub(super) seats: u16,
    pub(super) candidates: Vec<String>,
    pub(super) outcome: PostOutcome,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Nomination {
    pub(super) number: u32,
    /// `None` for a motion.
    pub(super) post: Option<u16>,
    pub(super) name: String,
    pub(super) text: String,
    pub(super) photo: Option<Digest>,
    pub(super) revision: u32,
    /// The last revision that voided the support.
    pub(super) reworded_in: u32,
    pub(super) proposed_at: Timestamp,
    pub(super) proposer: Option<Signed>,
    pub(super) nominee: Option<Nominee>,
    pub(super) supports: Vec<Support>,
    pub(super) is_withdrawn: bool,
    pub(super) decision: Option<Decision>,
    /// Its name each time that it was put on the ballot, so that it can be taken off again after a failure halfway.
    pub(super) ballot_names: Vec<String>,
    pub(super) salt: Digest,
    /// The hash of its entry in the record, once its nominee is erased.
    pub(super) erased: Option<Digest>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Nominee {
    /// `None` for somebody who is not on the roll.
    pub(super) label: Option<String>,
    pub(super) email: Option<String>,
    pub(super) name: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) fingerprint: Option<Fingerprint>,
    pub(super) answer: Option<Answer>,
    /// The reserved seats that their consent covers, such as `gender=woman`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(super) stands_for: Vec<String>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Answer {
    pub(super) accepts: bool,
    pub(super) at: Timestamp,
    pub(super) on_paper: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Decision {
    /// `None` if it is admitted.
    pub(super) refusal: Option<String>,
    pub(super) at: Timestamp,
}

/// A member's name under a proposal or a support. No key signs it: that would tie the name to a pseudonym.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Signed {
    pub(super) label: String,
    pub(super) name: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) fingerprint: Option<Fingerprint>,
    pub(super) at: Timestamp,
    pub(super) on_paper: bool,
    pub(super) salt: Digest,
    /// The hash of its entry in the record, once the member is erased.
    pub(super) erased: Option<Digest>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Support {
    pub(super) by: Signed,
    /// The book's number of changes when it was given.
    pub(super) sequence: u64,
    /// The member's values in the column in which supporters must differ.
    pub(super) values: Vec<String>,
    /// Whether the member had left the roll when the nomination was last admitted.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(super) had_left: bool,
}

/// Somebody on the roll.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct Member {
    pub(super) label: String,
    pub(super) name: String,
    pub(super) fingerprint: Option<Fingerprint>,
    /// Empty unless the rules name groups.
    pub(super) groups: Vec<MemberGroup>,
}

/// Whoever acts or looks. The office with a member records what that member did on paper.
#[derive(Debug, Clone, Default)]
pub(super) struct Actor {
    pub(super) is_office: bool,
    pub(super) member: Option<Member>,
    /// The nomination whose nominee, being no member, has come with their link.
    pub(super) outsider: Option<u32>,
}

impl Book {
    pub(super) const fn is_closed(&self) -> bool {
        self.is_over || self.call.closing.is_some()
    }

    pub(super) fn stage(&self, now: Timestamp) -> NominationStage {
        if self.is_closed() {
            NominationStage::Closed
        } else if now <= self.call.deadline {
            NominationStage::Proposing
        } else if now <= self.call.support_deadline {
            NominationStage::Supporting
        } else {
            NominationStage::Deciding
        }
    }

    pub(super) fn find(&self, number: u32) -> Option<&Nomination> {
        self.nominations.iter().find(|nomination| nomination.number == number)
    }

    /// Returns the nominations for a post, or the motions.
    pub(super) fn of_post(&self, post: Option<u16>) -> impl Iterator<Item = &Nomination> {
        self.nominations.iter().filter(move |nomination| nomination.post == post)
    }

    /// Returns the members whom the nominations name, each as often as they are named.
    pub(super) fn people(&self) -> Vec<Person<'_>> {
        self.nominations.iter().flat_map(Nomination::people).collect()
    }

    /// Whether two descriptions, in either order, are of one person.
    pub(super) fn is_same_person(&self, one: Person<'_>, other: Person<'_>) -> bool {
        if one.label != other.label {
            return false;
        }
        if one.is(other) || other.is(one) {
            return true;
        }
        // The roll may have the name of one and the address of the other. Whoever can act as both must count once.
        // Once the election is under way, nobody looks up who has left.
        !self.is_over && !self.departed.has_left_roll(one) && !self.departed.has_left_roll(other)
    }

    /// Adds a nomination, or replaces the one with its number.
    pub(super) fn put(&mut self, nomination: Nomination) {
        self.call.changes += 1;
        match self.nominations.iter().position(|known| known.number == nomination.number) {
            Some(at) => self.nominations[at] = nomination,
            None => self.nominations.push(nomination),
        }
    }
}

impl Call {
    pub(super) fn rules_for(&self, post: Option<u16>) -> &NominationRules {
        self.motion_rules.as_ref().filter(|_| post.is_none()).unwrap_or(&self.rules)
    }

    pub(super) const fn needed_for(&self, post: Option<u16>) -> u32 {
        if post.is_some() { self.needed } else { self.needed_for_motions }
    }

    pub(super) fn word_limit(&self, post: Option<u16>) -> u32 {
        self.rules_for(post).word_limit.unwrap_or(if post.is_some() { STATEMENT_WORDS } else { MOTION_WORDS })
    }

    pub(super) fn post(&self, number: u16) -> Option<&Post> {
        self.posts.iter().find(|post| post.number == number)
    }

    /// Whether the deadline was moved after it had passed.
    pub(super) fn is_extended(&self) -> bool {
        self.moves.iter().any(|(at, deadline)| at > deadline)
    }

    /// Whether any rule depends on the member list.
    pub(super) fn names_groups(&self) -> bool {
        let names_some = |rules: &NominationRules| {
            let groups = [&rules.may_propose, &rules.may_stand, &rules.may_support];
            rules.supporters_differ_in.is_some() || groups.into_iter().any(Option::is_some)
        };
        names_some(&self.rules) || self.motion_rules.as_ref().is_some_and(names_some)
    }
}

impl Nomination {
    pub(super) fn is_admitted(&self) -> bool {
        self.decision.as_ref().is_some_and(|decision| decision.refusal.is_none())
    }

    pub(super) fn refusal(&self) -> Option<&str> {
        self.decision.as_ref()?.refusal.as_deref()
    }

    pub(super) fn answer(&self) -> Option<Answer> {
        self.nominee.as_ref()?.answer
    }

    pub(super) fn stands_for(&self) -> &[String] {
        self.nominee.as_ref().map(|nominee| nominee.stands_for.as_slice()).unwrap_or_default()
    }

    /// A motion needs nobody's consent.
    pub(super) fn has_consent(&self) -> bool {
        self.post.is_none() || self.answer().is_some_and(|answer| answer.accepts)
    }

    pub(super) fn is_declined(&self) -> bool {
        self.answer().is_some_and(|answer| !answer.accepts)
    }

    /// Whether it is on the ballot, or may yet get there as things stand.
    pub(super) fn is_alive(&self) -> bool {
        !self.is_withdrawn && !self.is_declined() && self.refusal().is_none()
    }

    /// The label of its nominee, if that is a member.
    pub(super) fn nominee_label(&self) -> Option<&str> {
        self.nominee.as_ref()?.label.as_deref()
    }

    /// Its nominee, if that is a member.
    pub(super) fn nominated_member(&self) -> Option<Person<'_>> {
        self.nominee.as_ref()?.person()
    }

    /// Returns the members whom it names: its nominee, its proposer and its supporters.
    pub(super) fn people(&self) -> impl Iterator<Item = Person<'_>> {
        let signed = self.proposer.iter().chain(self.supports.iter().map(|support| &support.by));
        self.nominated_member().into_iter().chain(signed.map(Signed::person))
    }

    /// Returns the members who support it, but not the `later` version of it.
    pub(super) fn supporters_lost_in<'a>(&'a self, later: &'a Self) -> impl Iterator<Item = &'a Signed> {
        let supporters = self.supports.iter().map(|support| &support.by).filter(|supporter| supporter.erased.is_none());
        supporters.filter(move |supporter| !later.supports.iter().any(|kept| kept.by.is(supporter.person())))
    }

    /// The hash by which a charter names the statement.
    pub(super) fn statement(&self) -> Option<Digest> {
        (!self.text.is_empty()).then(|| Digest(Sha256::digest(self.text.as_bytes()).into()))
    }

    /// Returns the ids of a motion's votes in a meeting, one for each admission: a vote that was deleted cannot come back.
    pub(super) fn votes(&self, meeting: ElectionId) -> Vec<ElectionId> {
        let id = |admission: u32| {
            let digest = Digest::of_parts("voting/motion-vote/v1", &[&self.salt.0, &admission.to_le_bytes()]);
            ElectionId::derived(PartitionId::of_election(meeting), digest)
        };
        (0_u32..).take(self.ballot_names.len()).map(id).collect()
    }

    /// Returns the id of the vote that an admitted motion has in a meeting.
    pub(super) fn vote(&self, meeting: ElectionId) -> Option<ElectionId> {
        if self.post.is_none() && self.is_admitted() { self.votes(meeting).pop() } else { None }
    }
}

impl Nominee {
    /// Returns `None` for somebody who is not on the roll.
    pub(super) fn person(&self) -> Option<Person<'_>> {
        Some(Person { label: self.label.as_deref()?, name: &self.name, fingerprint: self.fingerprint })
    }
}

impl Signed {
    pub(super) fn person(&self) -> Person<'_> {
        Person { label: &self.label, name: &self.name, fingerprint: self.fingerprint }
    }

    pub(super) fn is(&self, later: Person<'_>) -> bool {
        self.erased.is_none() && self.person().is(later)
    }
}

/// Returns what two spellings of a heading or a value have in common.
pub(super) fn spelling(text: &str) -> String {
    one_line(text).to_lowercase()
}

impl Member {
    pub(super) fn new(voter: &Voter, groups: Vec<MemberGroup>) -> Self {
        Self { label: voter.label.clone(), name: voter.name.clone(), fingerprint: voter.fingerprint(), groups }
    }

    pub(super) fn person(&self) -> Person<'_> {
        Person { label: &self.label, name: &self.name, fingerprint: self.fingerprint }
    }

    /// Whether they are in one of the `wanted` groups of each column that those name.
    pub(super) fn is_in(&self, wanted: Option<&[MemberGroup]>) -> bool {
        let wanted = wanted.unwrap_or_default();
        let has = |group: &MemberGroup| {
            self.groups
                .iter()
                .any(|own| spelling(&own.column) == spelling(&group.column) && spelling(&own.value) == spelling(&group.value))
        };
        wanted.iter().all(|named| wanted.iter().any(|group| spelling(&group.column) == spelling(&named.column) && has(group)))
    }

    /// Returns their values in a column, without the empty one.
    pub(super) fn values_in(&self, column: &str) -> Vec<String> {
        let own = self.groups.iter().filter(|group| spelling(&group.column) == spelling(column));
        own.map(|group| spelling(&group.value)).filter(|value| !value.is_empty()).collect()
    }
}

impl Actor {
    pub(super) fn label(&self) -> Option<&str> {
        self.member.as_ref().map(|member| member.label.as_str())
    }

    pub(super) fn has_signed(&self, signed: &Signed) -> bool {
        self.member.as_ref().is_some_and(|member| signed.is(member.person()))
    }

    pub(super) fn is_proposer(&self, nomination: &Nomination) -> bool {
        nomination.proposer.as_ref().is_some_and(|proposer| self.has_signed(proposer))
    }

    pub(super) fn is_nominee(&self, nomination: &Nomination) -> bool {
        if let (Some(member), Some(nominee)) = (&self.member, nomination.nominated_member())
            && nominee.is(member.person())
        {
            return true;
        }
        self.outsider == Some(nomination.number)
    }

    pub(super) fn supports(&self, nomination: &Nomination) -> bool {
        nomination.supports.iter().any(|support| self.has_signed(&support.by))
    }
}

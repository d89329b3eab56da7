//! Meetings and proxies on the ledger: who is entitled, who is counted, and what a bundle proves.

use std::sync::Arc;
use std::time::Duration;

use proptest::prelude::*;
use voting_core::ballot::{Selection, proxy_sequence};
use voting_core::count::{MajorityBase, RequiredMajority};
use voting_core::election::{Charter, Headcount, Phase, Precedence, ProxyRules, Question, Quorum, RevoteRule, Terms, VoteOf};
use voting_core::entry::AttendanceChange::{Arrive, Leave, Revoke};
use voting_core::entry::{Act, AttendanceStep, Entry, VerifiedEntry};
use voting_core::ids::BlockHash;
use voting_core::mempool::{Admission, MAX_HOLD_TIME, Mempool, Tip};
use voting_core::state::{ElectionState, MAX_VOTES, Refusal};
use voting_core::testing::chain::pseudonym;
use voting_core::testing::meetings::{self, PROXIES, grant, opening};
use voting_core::testing::sealed::SealedChain;
use voting_core::testing::{TestChain, definition, key, statutes};
use voting_core::verify::{Check, Options, one_by_one, verify, verify_meeting};
use voting_core::{Canonical as _, ElectionId, PublicKey};

use crate::archives::from_archive;
use crate::common::bundles::{failed, with_votes};
use crate::common::code;
use crate::common::elections::{certify, copy_of, drafted, paper_mark, replacement};
use crate::common::pinned::pin;

pub(crate) const FOR: u16 = 0;
pub(crate) const AGAINST: u16 = 1;

fn announced() -> SealedChain {
    meetings::announce(TestChain::new(4), meetings::charter(1)).unwrap()
}

/// Members 0 to 3 are present, and member 0 represents member 4 through proxy 1. Together they weigh 9 of 18.
fn in_session() -> SealedChain {
    let mut meeting = announced();
    meeting.attend([4], grant(0)).unwrap();
    meeting.advance(Phase::Open).unwrap();
    meeting.attend(0..4, Arrive).unwrap();
    meeting
}

fn ask(meeting: &mut SealedChain, number: u8, is_secret: bool) -> Result<ElectionId, Refusal> {
    meeting.ask(meeting.motion(number, is_secret, MajorityBase::Present), false)
}

pub(crate) fn state(meeting: &SealedChain, id: ElectionId) -> Arc<ElectionState> {
    Arc::clone(meeting.chain.state.election(id).unwrap())
}

/// The votes for and against, and whether the motion is carried.
pub(crate) fn outcome(vote: &ElectionState) -> (u64, u64, bool) {
    let options = &vote.report().unwrap().contests[0].options;
    let of = |option| options.iter().find(|line| line.option == option).unwrap();
    (of(FOR).votes, of(AGAINST).votes, of(FOR).elected())
}

pub(crate) fn cancel() -> Act {
    Act::Cancel { reason: "Withdrawn".to_owned() }
}

pub(crate) fn replace(chain: &mut SealedChain, from: PublicKey, to: u64) -> Result<(), Refusal> {
    chain.chain.append(&[replacement(&chain.chain, chain.id, from, to)]).map(|_| ())
}

#[test]
fn opening_a_vote_fixes_who_is_entitled() {
    for is_secret in [false, true] {
        let mut meeting = in_session();
        let blocks = meeting.chain.blocks.len();
        let vote = ask(&mut meeting, 2, is_secret).unwrap();
        assert_eq!(meeting.chain.blocks.len(), blocks + 1);
        meeting.attend([5], Arrive).unwrap();
        meeting.attend([6], grant(1)).unwrap();
        meeting.attend([3], Leave).unwrap();
        assert_eq!(code(meeting.cast_in(vote, (5, 0), FOR)), "not_present");
        assert_eq!(code(meeting.cast_in(vote, (1, 2), FOR)), "not_present");
        assert_eq!(code(meeting.cast_in(vote, (1, 1), FOR)), "not_the_holder");
        for by in [(0, 0), (0, 1), (3, 0)] {
            meeting.cast_in(vote, by, FOR).unwrap();
        }
        assert_eq!(code(meeting.cast_in(vote, (0, 1), AGAINST)), "already_voted");
        let result = meeting.conclude(vote).unwrap();
        assert_eq!((result.roll_size(), result.roll_weight(), outcome(&result)), (5, Some(9), (4, 0, false)));
        assert!(!result.vote().unwrap().is_prepared());
    }
}

#[test]
fn a_majority_refers_to_its_own_base() {
    for (base, is_carried) in [(MajorityBase::Present, true), (MajorityBase::Entitled, false)] {
        let mut meeting = in_session();
        let vote = meeting.ask(meeting.motion(2, false, base), false).unwrap();
        [(1, 0), (2, 0)].into_iter().for_each(|by| meeting.cast_in(vote, by, FOR).unwrap());
        assert_eq!(outcome(&meeting.conclude(vote).unwrap()), (5, 0, is_carried));
    }
}

#[test]
fn a_member_who_turns_up_replaces_the_holders_ballot() {
    for is_secret in [false, true] {
        let mut meeting = in_session();
        let vote = ask(&mut meeting, 2, is_secret).unwrap();
        [(0, 1), (0, 0), (1, 0)].into_iter().for_each(|by| meeting.cast_in(vote, by, FOR).unwrap());
        meeting.cast_in(vote, (4, 0), AGAINST).unwrap();
        assert_eq!(code(meeting.cast_in(vote, (0, 1), AGAINST)), "voted_in_person");
        let result = meeting.conclude(vote).unwrap();
        assert_eq!((result.voted(), result.ballots(), outcome(&result)), (3, 4, (3, 2, false)));
        assert_eq!(verify(meeting.bundle().as_slice(), &Options::default()).failure, None);
    }
}

#[test]
fn a_revoked_proxy_casts_no_more() {
    let mut meeting = in_session();
    let vote = ask(&mut meeting, 2, false).unwrap();
    meeting.attend([4], Revoke).unwrap();
    assert_eq!(code(meeting.cast_in(vote, (0, 1), FOR)), "not_the_holder");
    meeting.attend([4], grant(0)).unwrap();
    assert_eq!(code(meeting.cast_in(vote, (0, 2), FOR)), "not_present");
    meeting.cast_in(vote, (4, 0), FOR).unwrap();
}

#[test]
fn the_loser_of_a_race_leaves_the_mempool() {
    let mut meeting = in_session();
    let loses = |meeting: &mut SealedChain, loser: Entry, winner: Entry| {
        let verified = |entry: &Entry| Arc::new(VerifiedEntry::verify(entry.to_bytes(), meeting.chain.chain()).unwrap());
        let (mut pool, loser, block) = (Mempool::default(), verified(&loser), [verified(&winner)]);
        let tip = |chain: &TestChain| Tip { hash: chain.head().unwrap().hash, state: chain.state.clone() };
        assert_eq!(pool.admit(loser, &tip(&meeting.chain), Duration::ZERO), Admission::Ready);
        meeting.chain.append(&[winner]).unwrap();
        pool.finalized(&block, &tip(&meeting.chain), Duration::ZERO).remove(0).1.code()
    };
    let vote = ElectionId([2; 16]);
    let [first, second] = [2, 3].map(|number| {
        meeting.chain.act(ElectionId([number; 16]), opening(meeting.motion(number, false, MajorityBase::Cast), false))
    });
    assert_eq!(loses(&mut meeting, second, first), "vote_in_progress");
    let (by_holder, in_person) = (meeting.ballot_in(vote, (0, 1), FOR), meeting.ballot_in(vote, (4, 0), AGAINST));
    let mut other = copy_of(&meeting);
    let revocation = meeting.chain.act(meeting.id, Act::Attendance(vec![meeting.step(4, Revoke)]));
    assert_eq!(loses(&mut meeting, by_holder.clone(), in_person), "voted_in_person");
    assert_eq!(loses(&mut other, by_holder, revocation), "not_the_holder");
}

#[test]
fn a_vote_that_overtakes_its_meeting_waits_for_it() {
    let meeting = announced();
    let behind = Tip { hash: BlockHash::GENESIS, state: TestChain::new(4).state };
    let current = Tip { hash: meeting.chain.head().unwrap().hash, state: meeting.chain.state.clone() };
    let vote = meeting.motion(2, false, MajorityBase::Cast);
    let [definition, opened] = [vote.clone().into_act(), opening(vote, true)].map(|act| {
        let entry = meeting.chain.act(ElectionId([2; 16]), act);
        Arc::new(VerifiedEntry::verify(entry.to_bytes(), meeting.chain.chain()).unwrap())
    });
    let mut pool = Mempool::default();
    assert!(matches!(pool.admit(opened, &behind, Duration::ZERO), Admission::Refused(_)), "no vote opens by itself later");

    assert_eq!(pool.admit(Arc::clone(&definition), &behind, Duration::ZERO), Admission::Held);
    assert_eq!(pool.expire(&behind, MAX_HOLD_TIME).remove(0).1.code(), "no_meeting");

    assert_eq!(pool.admit(Arc::clone(&definition), &behind, Duration::ZERO), Admission::Held);
    assert_eq!(pool.expire(&current, Duration::ZERO), []);
    assert!(pool.is_ready(&definition.hash()));
}

#[test]
fn the_quorum_follows_heads_weight_and_proxies() {
    let mut meeting = in_session();
    meeting.attend([0], Leave).unwrap();
    assert_eq!(meeting.election().quorum().unwrap().counted, Headcount { voters: 3, weight: 6 });
    assert_eq!(code(ask(&mut meeting, 2, false)), "inquorate");
    meeting.attend([0], Arrive).unwrap();
    ask(&mut meeting, 2, false).unwrap();

    let half = Some(RequiredMajority::ABSOLUTE);
    for (quorum, is_met) in [
        (Quorum { of_members: half, ..Quorum::default() }, true),
        (Quorum { of_members: half, counts_proxies: false, ..Quorum::default() }, false),
        (Quorum { of_weight: half, ..Quorum::default() }, false),
    ] {
        let mut meeting = meetings::announce(TestChain::new(4), meetings::charter(1).into_meeting(quorum)).unwrap();
        meeting.advance(Phase::Open).unwrap();
        meeting.attend([4], grant(0)).and_then(|()| meeting.attend(0..4, Arrive)).unwrap();
        assert_eq!(ask(&mut meeting, 2, false).is_ok(), is_met, "{quorum:?}");
    }
}

#[test]
fn steps_are_checked() {
    let mut meeting = announced();
    assert_eq!(code(meeting.attend([0], Arrive)), "wrong_phase");
    meeting.advance(Phase::Open).unwrap();
    let (chain, id) = (meeting.chain.chain(), meeting.id);
    let arrival = meeting.step(0, Arrive);
    meeting.act(Act::Attendance(vec![arrival])).unwrap();
    assert_eq!(code(meeting.act(Act::Attendance(vec![arrival]))), "step_sequence");
    assert_eq!(code(meeting.act(Act::Attendance(Vec::new()))), "attendance_size");
    assert_eq!(code(meeting.attend([0], Arrive)), "no_change");
    assert_eq!(code(meeting.attend([1], Revoke)), "no_change");
    assert_eq!(code(meeting.attend([1, 99], Arrive)), "not_a_member");
    assert!(!meeting.election().attendance().is_present(&pseudonym(1)), "an act is all or nothing");
    assert_eq!(code(meeting.attend([1], grant(1))), "proxy_self");
    assert_eq!(code(meeting.attend([1, 2, 3], grant(0))), "proxy_cap");
    assert_eq!(code(meeting.act(Act::Attendance(vec![meeting.step(1, Arrive).sign(chain, id, &key(2))]))), "not_the_member");
    let forged = AttendanceStep { change: Leave, ..meeting.step(2, Arrive) };
    let forged = VerifiedEntry::verify(meeting.chain.act(id, Act::Attendance(vec![forged])).to_bytes(), chain);
    assert_eq!(forged.unwrap_err().code(), "invalid_signature");
    let sifted = meeting.election().sift_attendance(&[1, 2, 3].map(|member| meeting.step(member, grant(0))));
    assert_eq!(sifted.iter().map(Result::is_ok).collect::<Vec<_>>(), [true, true, false]);
    let to_and_fro = (1..=200).map(|step| AttendanceStep::new(pseudonym(7), step, if step % 2 == 1 { Arrive } else { Leave }));
    meeting.act(Act::Attendance(to_and_fro.collect())).unwrap();
    assert_eq!(code(meeting.attend([7], Arrive)), "too_many_steps");
}

#[test]
fn a_meeting_has_room_for_a_thousand_votes() {
    let mut meeting = announced();
    let motion = meeting.motion(2, false, MajorityBase::Cast);
    let define = |meeting: &SealedChain, number: usize| {
        let mut charter = motion.clone();
        charter.definition.id = ElectionId((1_000 + number as u128).to_be_bytes());
        meeting.chain.act(charter.definition.id, charter.into_act())
    };
    for hundred in 0..MAX_VOTES / 100 {
        let acts: Vec<_> = (0..100).map(|number| define(&meeting, hundred * 100 + number)).collect();
        meeting.chain.append(&acts).unwrap();
    }
    assert_eq!(code(meeting.chain.append(&[define(&meeting, MAX_VOTES)]).map(|_| ())), "too_many_votes");
    meeting.chain.append(&[define(&meeting, 0)]).expect("one of them can still be changed");
}

#[test]
fn a_member_can_change_phones_two_hundred_times() {
    let mut meeting = in_session();
    let keys = |from| std::iter::once(0).chain(1_000..).skip(from);
    for (from, to) in keys(0).zip(keys(1)).take(200) {
        replace(&mut meeting, key(from).public(), to).unwrap();
    }
    assert!(matches!(replace(&mut meeting, key(1_199).public(), 1_200), Err(Refusal::KeyStays { .. })));
}

#[test]
fn caps_hold_together_or_each_alone() {
    // A third of the roll's weight is 6. Member 0 weighs 1, and the others here 1, 1, 2 and 3.
    for (is_either, accepted) in [(false, 1), (true, 3)] {
        let mut charter = meetings::charter(1);
        charter.terms = charter.terms.with_proxies(Some(ProxyRules { most_held: 1, most_percent: Some(34), is_either }));
        let mut meeting = meetings::announce(TestChain::new(4), charter).unwrap();
        assert_eq!([3, 6, 1, 2].into_iter().filter(|member| meeting.attend([*member], grant(0)).is_ok()).count(), accepted);
    }
    let mut charter = meetings::charter(1);
    charter.terms = charter.terms.with_proxies(None);
    assert_eq!(code(meetings::announce(TestChain::new(4), charter).unwrap().attend([1], grant(0))), "no_proxies");
}

#[test]
fn votes_and_meetings_keep_to_their_own_entries() {
    let mut meeting = in_session();
    let (id, vote) = (meeting.id, ask(&mut meeting, 2, false).unwrap());
    assert_eq!(code(ask(&mut meeting, 3, false)), "vote_in_progress");
    assert_eq!(code(meeting.advance(Phase::Closed)), "vote_in_progress");
    assert_eq!(code(meeting.act(cancel())), "votes_unfinished");
    assert_eq!(code(meeting.cast_in(id, (0, 0), FOR)), "not_in_a_meeting");
    assert_eq!(code(meeting.within(vote, |vote| vote.act(Act::FreezeRoll))), "not_in_a_meeting");
    assert_eq!(code(meeting.within(vote, |vote| vote.chain.append(&[vote.entitle(20..21)]).map(|_| ()))), "not_in_a_meeting");
    assert_eq!(code(meeting.within(vote, |vote| vote.act(Act::CallVote))), "wrong_phase");
    meeting.conclude(vote).unwrap();

    let mut own_key = meeting.motion(3, true, MajorityBase::Cast);
    own_key.terms = own_key.terms.with_key_terms_of(&Terms::short_ceremony());
    assert_eq!(code(meeting.ask(own_key, false)), "meeting_mismatch");
    let with = |of| {
        let Charter { definition, terms } = meeting.motion(3, false, MajorityBase::Cast);
        Charter { definition, terms: terms.with_vote(of) }
    };
    let (stray, orphan, repeat) = (
        with(VoteOf { meeting: id, follows: Some(id) }),
        with(VoteOf { meeting: vote, follows: None }),
        with(VoteOf { meeting: id, follows: Some(vote) }),
    );
    assert_eq!(code(meeting.ask(stray, false)), "meeting_mismatch");
    assert_eq!(code(meeting.ask(orphan, false)), "no_meeting");
    assert_eq!(code(meeting.ask(definition(3, &["Ada"]).into(), false)), "invalid_definition");
    meeting.ask(repeat, false).unwrap();
}

/// A meeting with a vote open ahead, a secret vote for the youth, a vote with paper, and an item that is never called.
fn whole_meeting() -> (SealedChain, Vec<ElectionId>) {
    let mut meeting = announced();
    let (accounts, unused) = (meeting.motion(2, true, MajorityBase::Present), meeting.motion(5, false, MajorityBase::Cast));
    let unused_id = unused.definition.id;
    meeting.within(unused_id, |vote| vote.act(unused.into_act())).unwrap();
    let ahead = meeting.ask(accounts, true).unwrap();
    meeting.cast_in(ahead, (8, 0), FOR).and_then(|()| meeting.cast_in(ahead, (1, 0), FOR)).unwrap();
    assert_eq!(code(meeting.within(ahead, |vote| vote.advance(Phase::Closed))), "not_called");
    assert_eq!(code(meeting.within(ahead, |vote| vote.act(Act::CallVote))), "no_meeting");
    // A forgotten member is added, and is certified with a vacant key at the door.
    meeting.act(Act::ExtendRoll { voters: 1, weight: 1, reason: "Joined in May".to_owned() }).unwrap();
    meeting.cast_in(ahead, (7, 0), AGAINST).unwrap();
    assert_eq!(state(&meeting, ahead).roll_size(), 10);
    let (vacant, registrar) = (PublicKey::vacant(meeting.id, &pseudonym(9)), &meeting.chain.registrar);
    let Entry::Certify(mut signed) = meeting.chain.certification(meeting.id, [(pseudonym(9), 1, 9)].into_iter()) else {
        unreachable!()
    };
    signed.content.voters[0].key = vacant;
    meeting.chain.append(&[Entry::certify(signed.content, registrar)]).unwrap();
    meeting.attend([4], grant(0)).and_then(|()| meeting.advance(Phase::Open)).unwrap();
    meeting.attend([0, 1, 2, 3, 9], Arrive).unwrap();
    meeting.within(ahead, |vote| vote.act(Act::CallVote)).unwrap();
    replace(&mut meeting, vacant, 9).unwrap();
    [(9, 0), (0, 1)].into_iter().for_each(|by| meeting.cast_in(ahead, by, FOR).unwrap());
    assert_eq!(code(meeting.cast_in(ahead, (5, 0), FOR)), "not_present");
    meeting.conclude(ahead).unwrap();

    let youth = meeting.motion(3, true, MajorityBase::Cast);
    let question = Question { audience: Some(0), is_by_head: true, ..youth.terms.question(0).clone() };
    let youth = youth.with_questions(meeting.election().terms().audiences().to_vec(), vec![question]);
    let youth = meeting.ask(youth, false).unwrap();
    (0..3).for_each(|member| meeting.cast_in(youth, (member, 0), u16::from(member == 0)).unwrap());
    assert_eq!(code(meeting.cast_in(youth, (9, 0), FOR)), "not_entitled");
    meeting.conclude(youth).unwrap();

    let mut with_paper = meeting.motion(4, false, MajorityBase::Entitled);
    with_paper.terms = with_paper.terms.with_paper(Some(Precedence::PaperWins));
    let paper = meeting.ask(with_paper, false).unwrap();
    let mark = |member| paper_mark(member, statutes::entitlement(member).weight);
    [(0, 1), (2, 0), (4, 0)].into_iter().for_each(|by| meeting.cast_in(paper, by, FOR).unwrap());
    assert_eq!(code(meeting.within(paper, |vote| vote.act(mark(5)))), "not_present");
    [1, 2].into_iter().for_each(|member| meeting.within(paper, |vote| vote.act(mark(member))).unwrap());
    meeting.conclude(paper).unwrap();

    meeting.attend([3], Leave).and_then(|()| meeting.advance(Phase::Closed)).unwrap();
    assert_eq!(code(meeting.advance(Phase::Published)), "votes_unfinished");
    meeting.within(unused_id, |vote| vote.act(cancel())).and_then(|()| meeting.advance(Phase::Published)).unwrap();
    (meeting, vec![unused_id, ahead, youth, paper])
}

#[test]
fn one_bundle_proves_the_whole_meeting() {
    let (meeting, ids) = whole_meeting();
    let bundle = meeting.bundle();
    assert!(bundle.starts_with(b"voting/bundle/v3"));
    let options = Options { randomness: Some([7; 32]), ..Options::default() };
    let (report, _, votes) = verify_meeting(bundle.as_slice(), &options, &one_by_one, &mut |_| {});
    assert_eq!(report.failure, None);
    assert_eq!(votes.iter().map(|vote| vote.id()).collect::<Vec<_>>(), ids);
    assert_eq!(votes[1..].iter().map(|vote| outcome(vote)).collect::<Vec<_>>(), [(8, 2, true), (2, 1, true), (2, 5, false)]);
    assert_eq!(votes.iter().map(|vote| vote.vote().unwrap().is_prepared()).collect::<Vec<_>>(), [true, true, false, false]);
    let call = votes[1].vote().unwrap().call().unwrap();
    assert_eq!([call.present.voters, call.represented.voters, call.ahead.voters, votes[1].roll_size()], [5, 1, 2, 8]);
    assert_eq!(votes[2].entitled_in(0).voters, 4);
    pin("bundles/meeting.bundle", &bundle);

    assert_eq!(failed(&with_votes(&meeting, &ids[..3])), Some(Check::Complete));
}

#[test]
fn a_bundle_with_a_vote_that_lacked_its_quorum_fails() {
    let mut meeting = in_session();
    meeting.attend([0], Leave).unwrap();
    let motion = meeting.motion(2, false, MajorityBase::Cast);
    let (id, entry) = (motion.definition.id, meeting.chain.act(motion.definition.id, opening(motion, false)));
    meeting.chain.append_unchecked(&[entry]);
    let failure = verify(with_votes(&meeting, &[id]).as_slice(), &Options::default()).failure.unwrap();
    assert_eq!(failure.check, Check::LifeCycle);
    assert!(failure.to_string().contains("it needs 4 members, and has 3"), "{failure}");
}

#[test]
fn an_archive_keeps_the_attendance() {
    let (meeting, ids) = whole_meeting();
    let archived = from_archive(&meeting);
    assert_eq!((archived.votes(), archived.summary().digest()), (ids.as_slice(), meeting.election().digest()));
    assert!(archived.attendance().members().eq(meeting.election().attendance().members()));
}

#[test]
fn proxies_work_in_an_ordinary_election() {
    let definition = voting_core::ElectionDefinition { revote: RevoteRule::FirstCounts, ..definition(1, &["Ada", "Bob"]) };
    let charter = Charter { definition, terms: Terms::default().with_proxies(Some(PROXIES)) };
    let mut election = drafted(TestChain::new(4), charter, 4);
    assert_eq!(code(election.advance(Phase::Ready)), "roll_not_weighed");
    election.act(Act::WeighRoll { size: 100_001, weight: 100_001 }).unwrap();
    assert_eq!(code(election.advance(Phase::Ready)), "meeting_roll");
    election.act(Act::WeighRoll { size: 4, weight: 4 }).unwrap();
    [Phase::Ready, Phase::Scheduled].into_iter().for_each(|phase| election.advance(phase).unwrap());
    let id = election.id;
    certify(&mut election, 0..4).unwrap();
    election.attend([1, 2], grant(0)).and_then(|()| election.advance(Phase::Open)).unwrap();
    assert_eq!(code(election.attend([0], Arrive)), "no_meeting");
    [(0, 0), (0, 1), (0, 2)].into_iter().for_each(|by| election.cast_in(id, by, 0).unwrap());
    assert_eq!(code(election.cast_in(id, (3, 1), 1)), "not_the_holder");
    let unnumbered = election.vote(0, proxy_sequence(1, 0), vec![Selection::Marks(vec![0])]);
    assert_eq!(code(election.chain.append(&[unnumbered]).map(|_| ())), "stale_sequence");
    replace(&mut election, key(2).public(), 20).and_then(|()| election.cast_in(id, (20, 0), 1)).unwrap();
    assert_eq!(code(replace(&mut election, key(20).public(), 21)), "already_voted");
    assert_eq!(outcome(&election.conclude(id).unwrap()), (2, 1, true));
    let bundle = election.bundle();
    assert_eq!(verify(bundle.as_slice(), &Options::default()).failure, None);
    pin("bundles/proxies.bundle", &bundle);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 24, rng_seed: proptest::test_runner::RngSeed::Fixed(44), ..ProptestConfig::default() })]

    /// Arrivals, departures, proxies, two chairs and ballots, in any order.
    #[test]
    fn nobody_is_counted_twice_whatever_the_order(moves in prop::collection::vec((0..8u8, 0..9u64, 0..9u64), 60)) {
        let mut meeting = in_session();
        let (mut open, mut number) = (None, 1);
        for (kind, member, other) in moves {
            let held = meeting.election().attendance().member(&pseudonym(member)).and_then(|attendee| attendee.proxy);
            let by_holder = held.and_then(|proxy| Some(((0..9).find(|holder| pseudonym(*holder) == proxy.holder)?, proxy.number)));
            let _may_be_refused = match (kind, open) {
                (0, _) => meeting.attend([member], Arrive),
                (1, _) => meeting.attend([member], if other < 5 { Leave } else { Revoke }),
                (2, _) => meeting.attend([member], grant(other)),
                (3, _) | (_, None) => {
                    number += 1;
                    let asked = ask(&mut meeting, number, false);
                    prop_assert!(open.is_none() || asked.is_err());
                    asked.map(|id| open = Some(id))
                }
                (4 | 5, Some(vote)) => meeting.cast_in(vote, by_holder.unwrap_or((member, 0)), AGAINST),
                (_, Some(vote)) => meeting.cast_in(vote, (member, 0), FOR),
            };
            let (attendance, mut counted) = (meeting.election().attendance(), [Headcount::default(); 2]);
            for member in 0..9 {
                let states = [attendance.is_present(&pseudonym(member)), attendance.is_represented(&pseudonym(member))];
                (0..2).filter(|at| states[*at]).for_each(|at| counted[at].add_voter(statutes::entitlement(member).weight));
            }
            prop_assert_eq!([attendance.present(), attendance.represented()], counted);
        }
        if let Some(vote) = open {
            let during = state(&meeting, vote);
            let voters: Vec<_> = (0..9).filter(|member| during.voter(&pseudonym(*member)).is_some()).collect();
            prop_assert!(voters.iter().all(|member| during.vote().unwrap().is_entitled(&pseudonym(*member))));
            let (in_favour, against, _) = outcome(&meeting.conclude(vote).unwrap());
            prop_assert_eq!(in_favour + against, voters.iter().map(|member| statutes::entitlement(*member).weight).sum::<u64>());
        }
        prop_assert_eq!(verify(meeting.bundle().as_slice(), &Options::default()).failure, None);
    }
}

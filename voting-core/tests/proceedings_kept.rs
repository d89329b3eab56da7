//! A meeting's proceedings as records, in its archive and in its bundle, which `vectors/bundles/proceedings.bundle` pins.

use voting_core::count::MajorityBase;
use voting_core::election::Phase;
use voting_core::entry::AttendanceChange::Arrive;
use voting_core::entry::Manner::{CastingVote, Hands as ByHands, Unopposed};
use voting_core::entry::Proceeding::{Debate, Order, Resumption, Withdrawal};
use voting_core::entry::Ruling::{Carried, Elected, Rejected};
use voting_core::entry::{Act, Entry, Proceeding};
use voting_core::state::{Record, RecordError, Recorder};
use voting_core::testing::chain::pseudonym;
use voting_core::testing::meetings::grant;
use voting_core::testing::proceedings::{
    GUEST, RULES, adjournment, amendment, carried, decision, item, representative, retraction, topic,
};
use voting_core::testing::sealed::SealedChain;
use voting_core::testing::{TestChain, key};
use voting_core::verify::{Check, Options, one_by_one, verify_meeting};

use crate::archives::from_archive;
use crate::common::pinned::pin;
use crate::meetings::{AGAINST, FOR, cancel, outcome};
use crate::proceedings::{decision_with, document, draft, hands, notice, plain_session, topic_with};

/// The key of the representative's second phone.
const NEW_PHONE: u64 = 50;

fn proceed(meeting: &mut SealedChain, proceedings: impl IntoIterator<Item = Proceeding>) {
    proceedings.into_iter().for_each(|proceeding| meeting.proceed(proceeding).unwrap());
}

/// The members 0 and 3 vote for the motion, and the representative against it for member 4, who weighs as much as both.
fn tie(meeting: &mut SealedChain, number: u8, is_secret: bool) {
    let vote = meeting.ask(meeting.motion(number, is_secret, MajorityBase::Cast), false).unwrap();
    for (by, option) in [((0, 0), FOR), ((3, 0), FOR), ((NEW_PHONE, 1), AGAINST)] {
        meeting.cast_in(vote, by, option).unwrap();
    }
    meeting.conclude(vote).unwrap();
}

/// A meeting with every kind of proceeding. Its first sitting has no quorum, and the second only that of the second call.
pub(crate) fn whole_meeting() -> SealedChain {
    let mut meeting = draft();
    let report = topic_with(10, |topic| {
        (topic.text, topic.attachments) = ("The treasurer reports.".to_owned(), vec![document("Accounts.pdf")]);
    });
    proceed(&mut meeting, [Proceeding::Procedure(RULES), notice(), report, topic(11)]);
    meeting.put_on_agenda(2).and_then(|()| meeting.put_on_agenda(3)).unwrap();
    let mut meeting = meeting.announced().unwrap();
    proceed(&mut meeting, [Withdrawal(item(11)), Order(vec![item(10), item(2), item(3)]), representative(GUEST, GUEST)]);
    meeting.attend([4], grant(GUEST)).and_then(|()| meeting.advance(Phase::Open)).unwrap();
    meeting.attend([0, GUEST], Arrive).unwrap();
    proceed(&mut meeting, [adjournment(), Resumption, representative(GUEST, NEW_PHONE)]);

    let arrival = meeting.step(GUEST, Arrive).sign(meeting.chain.chain(), meeting.id, &key(NEW_PHONE));
    meeting.act(Act::Attendance(vec![arrival])).and_then(|()| meeting.attend([0, 3], Arrive)).unwrap();
    proceed(&mut meeting, [Debate(Some(item(10))), carried(10, Unopposed), Debate(Some(item(2))), amendment(20, 2)]);
    let miscounted = meeting.election().proceedings().next_number();
    proceed(&mut meeting, [decision(20, ByHands, hands(1, 2, 0), Rejected), retraction(miscounted)]);
    proceed(&mut meeting, [decision(20, ByHands, hands(2, 1, 0), Carried), amendment(21, 2), Withdrawal(item(21))]);
    meeting.proceed(amendment(22, 2)).unwrap();
    tie(&mut meeting, 22, false);
    meeting.proceed(decision_with(2, |decision| decision.wording = "The fee rises to 20 euros.".to_owned())).unwrap();
    tie(&mut meeting, 3, true);
    let auditors = decision(30, Unopposed, None, Elected(vec!["Ada".to_owned(), "Bob".to_owned()]));
    proceed(&mut meeting, [carried(3, CastingVote), auditors, Debate(None)]);

    meeting.advance(Phase::Closed).and_then(|()| meeting.within(item(2).vote(), |vote| vote.act(cancel()))).unwrap();
    meeting.advance(Phase::Published).unwrap();
    meeting
}

#[test]
fn one_bundle_proves_a_meeting_with_its_proceedings() {
    let meeting = whole_meeting();
    let bundle = meeting.bundle();
    assert!(bundle.starts_with(b"voting/bundle/v6"));
    let options = Options { randomness: Some([7; 32]), ..Options::default() };
    let (report, replayed, votes) = verify_meeting(bundle.as_slice(), &options, &one_by_one, &mut |_| {});
    assert_eq!(report.failure, None);
    assert_eq!(report.summary.unwrap().counts.certified, 9);
    assert_eq!(votes[1..].iter().map(|vote| outcome(vote)).collect::<Vec<_>>(), [(2, 2, false); 2]);
    assert_eq!(replayed.unwrap().proceedings().decision(item(3), 0).unwrap().1.manner, CastingVote);

    let proceedings = voting_core::verify(&bundle).unwrap().proceedings;
    assert!(proceedings.iter().eq(meeting.election().proceedings().iter()));
    let quorum = |number: usize| (proceedings[number - 1].quorum.counted.voters, proceedings[number - 1].quorum.needed.voters);
    assert_eq!((proceedings.len(), quorum(8), quorum(12)), (24, (2, 4), (3, 2)));
    pin("bundles/proceedings.bundle", &bundle);
}

#[test]
fn a_meeting_keeps_its_format_until_its_first_proceeding() {
    let fails_as = |magic: &[u8], bundle: &[u8]| voting_core::verify([magic, &bundle[16..]].concat()).unwrap_err().check;
    let mut meeting = plain_session();
    let vote = meeting.ask(meeting.motion(2, false, MajorityBase::Cast), false).unwrap();
    let before = meeting.bundle();
    assert!(before.starts_with(b"voting/bundle/v3") && voting_core::verify(&before).unwrap().proceedings.is_empty());
    assert_eq!(fails_as(b"voting/bundle/v6", &before), Check::Format);

    meeting.proceed(topic(10)).unwrap();
    assert_eq!([meeting.id, vote].map(|id| meeting.chain.state.election(id).unwrap().format()), [6, 3]);
    assert_eq!(fails_as(b"voting/bundle/v3", &meeting.bundle()), Check::Format);
}

#[test]
fn an_archive_keeps_the_proceedings_and_what_follows_from_them() {
    let meeting = whole_meeting();
    let archived = from_archive(&meeting);
    let live = meeting.election();
    assert_eq!((archived.format(), archived.digest(), archived.quorum()), (6, live.digest(), live.quorum()));
    let kept = archived.proceedings();
    assert!(kept.iter().eq(live.proceedings().iter()));
    assert_eq!((kept.second_call(), kept.representative(&pseudonym(GUEST))), (RULES.second_call, Some(key(NEW_PHONE).public())));
    assert_eq!((&kept.decision(item(20), 0).unwrap().1.ruling, kept.is_withdrawn(item(21))), (&Carried, true));
}

#[test]
fn a_proceeding_is_a_record_that_is_written_once() {
    let mut meeting = plain_session();
    meeting.put_on_agenda(2).unwrap();
    let (id, chain) = (meeting.id, &mut meeting.chain);
    let recorder = Recorder::new(chain.officer.public(), chain.registrar.public(), TestChain::FOUNDED);
    let record = |number, proceeding| Record::Proceeding { number, proceeding: Box::new(proceeding) };
    let written = [record(1, topic(10)), Record::MembersOnly, record(2, carried(10, ByHands))];
    for next in &written {
        for act in recorder.acts_for(&chain.state, id, next).unwrap() {
            let entry = Entry::act(act, &chain.officer);
            chain.append(&[entry]).unwrap();
        }
        assert_eq!(recorder.acts_for(&chain.state, id, next), Ok(Vec::new()));
    }
    let state = &chain.state;
    assert_eq!(state.records_of(id).into_iter().map(|recorded| recorded.record).collect::<Vec<_>>(), written);
    assert_eq!((state.records().count(), state.real_elections().count()), (3, 2));
    let found = state.find_record(id, &written[2]).unwrap();
    assert_eq!((found.election, found.officer, found.position.height), (id, chain.officer.public(), state.height()));
    assert_eq!(state.find_record(id, &record(1, topic(11))), None);
    assert_eq!(state.find_record(item(2).vote(), &written[0]), None);

    for (election, number) in [(id, 0), (id, 1), (id, 4), (item(2).vote(), 1), (item(99).vote(), 1)] {
        assert_eq!(recorder.acts_for(state, election, &record(number, topic(11))), Err(RecordError::NotNext(number)));
    }
}

//! Records about an election: their bytes, how they are written and read, and that they leave the election alone.

use data_encoding::HEXLOWER;
use serde_json::Value;
use voting_core::election::{ElectionDefinition, Phase};
use voting_core::entry::{Act, AttendanceChange, AttendanceStep, Entry, OfficerAct, PaperStep};
use voting_core::state::{Record, RecordError, Recorder};
use voting_core::testing::chain::pseudonym;
use voting_core::testing::{TestChain, definition, meetings};
use voting_core::{Canonical as _, ElectionId, PartitionId, Timestamp};

use crate::common::bundles::export;

const ELECTION: ElectionId = ElectionId([1; 16]);

fn recorder(chain: &TestChain) -> Recorder {
    Recorder::new(chain.officer.public(), chain.registrar.public(), TestChain::FOUNDED)
}

fn missing(chain: &TestChain, election: ElectionId, record: &Record) -> Vec<OfficerAct> {
    recorder(chain).acts_for(&chain.state, election, record).unwrap()
}

/// Gives each act a block, as the officer of this chain.
fn append(chain: &mut TestChain, acts: impl IntoIterator<Item = OfficerAct>) {
    for act in acts {
        let entry = Entry::act(OfficerAct { chain: chain.chain(), officer: chain.officer.public(), ..act }, &chain.officer);
        chain.append(&[entry]).unwrap();
    }
}

fn write(chain: &mut TestChain, election: ElectionId, record: &Record) {
    let acts = missing(chain, election, record);
    append(chain, acts);
}

fn records_of(chain: &TestChain, election: ElectionId) -> Vec<Record> {
    chain.state.records_of(election).into_iter().map(|recorded| recorded.record).collect()
}

#[test]
fn the_records_of_a_release_are_read_and_written_byte_for_byte() {
    let vectors: Value = serde_json::from_str(include_str!("vectors/records.json")).unwrap();
    let decode = |hex: &Value| OfficerAct::from_canonical(&HEXLOWER.decode(hex.as_str().unwrap().as_bytes()).unwrap()).unwrap();
    for (at, record) in [Record::Erased, Record::MembersOnly].into_iter().enumerate() {
        let (vector, mut chain) = (&vectors["records"][at], TestChain::new(4));
        let election: ElectionId = vector["election"].as_str().unwrap().parse().unwrap();
        let released: Vec<OfficerAct> = vector["acts"].as_array().unwrap().iter().map(decode).collect();

        let (first, draft) = (&released[0], released[0].act.definition().unwrap());
        let ours = Recorder::new(first.officer, draft.registrar, draft.opens_at).acts_for(&chain.state, election, &record).unwrap();
        let ours: Vec<_> = ours.into_iter().map(|act| OfficerAct { chain: first.chain, ..act }).collect();
        assert_eq!(ours, released);

        append(&mut chain, released);
        assert_eq!(records_of(&chain, election), [record]);
        assert_eq!(chain.state.real_elections().count(), 0);
    }
}

#[test]
fn every_kind_keeps_its_id_and_is_read_in_the_order_of_the_ledger() {
    let kinds = [
        (Record::WeightDecimals(4), "537e1ac274e45b512333882a70401197"),
        (Record::VerdictOnly, "edcb7e948966f05f10eedf91a83150fc"),
        (Record::WeightDecimals(0), "61627b412bd20335d52fa5460c793a3d"),
        (Record::WeightDecimals(1), "63d7d44b3400e6f126d74185182dc396"),
        (Record::WeightDecimals(2), "7402f11a4dad29fe3625a0aa556f1ba5"),
        (Record::WeightDecimals(3), "26ca461396c60d86714f7a1a93ce7e9d"),
    ];
    let mut chain = TestChain::new(4);
    for (record, id) in &kinds {
        assert_eq!(record.envelope_id(ELECTION).unwrap().to_string(), *id);
        write(&mut chain, ELECTION, record);
    }
    assert_eq!((chain.state.records().count(), chain.state.real_elections().count()), (kinds.len(), 0));
    assert_eq!(records_of(&chain, ELECTION), kinds.map(|(record, _)| record));
    assert!(records_of(&chain, ElectionId([2; 16])).is_empty());

    let too_fine = Record::WeightDecimals(Record::MAX_DECIMALS + 1);
    assert_eq!(recorder(&chain).acts_for(&chain.state, ELECTION, &too_fine), Err(RecordError::Contents(too_fine)));
    let elsewhere = Record::Erased.envelope_id(ElectionId::on_chain(PartitionId(3), [7; 16])).unwrap();
    assert_eq!(PartitionId::of_election(elsewhere), PartitionId(3));
}

#[test]
fn a_record_holds_from_its_first_act_and_an_interrupted_writer_completes_it() {
    let mut chain = TestChain::new(4);
    let mut first = missing(&chain, ELECTION, &Record::Erased);
    let rest = first.split_off(1);
    append(&mut chain, first);
    let begun = chain.state.find_record(ELECTION, &Record::Erased).unwrap();
    assert_eq!((begun.officer, begun.position.height), (chain.officer.public(), chain.state.height()));
    assert_eq!((chain.state.erased_at(ELECTION), chain.state.real_elections().count()), (Some(chain.state.timestamp()), 0));

    assert_eq!(missing(&chain, ELECTION, &Record::Erased), rest);
    append(&mut chain, rest);
    assert!(missing(&chain, ELECTION, &Record::Erased).is_empty());
    assert_eq!(chain.state.records_of(ELECTION), [begun]);
}

/// This is why an erasure is not recorded within its election, not even in a step that could grow.
#[test]
fn a_published_election_takes_no_act_but_a_record_beside_it() {
    let mut chain = TestChain::new(4);
    chain.open_election(&definition(1, &["Ada", "Bob"]), 2).unwrap();
    chain.finish_election(ELECTION).unwrap();
    for act in [
        Act::Paper(PaperStep::Settle),
        Act::Attendance(vec![AttendanceStep::new(pseudonym(0), 1, AttendanceChange::Leave)]),
        Act::ExtendRoll { voters: 0, weight: 0, reason: "Erased".to_owned() },
        Act::Restore { copied_at: TestChain::FOUNDED, waited: true, until: None },
        Act::Cancel { reason: "Erased".to_owned() },
    ] {
        let entry = chain.act(ELECTION, act);
        assert!(chain.append(&[entry]).is_err());
    }

    let before = chain.state.election(ELECTION).unwrap().digest();
    write(&mut chain, ELECTION, &Record::Erased);
    let real: Vec<_> = chain.state.real_elections().map(|election| election.digest()).collect();
    assert_eq!(real, [before]);
    let bundle = export(&chain, ELECTION);
    assert!(bundle.starts_with(b"voting/bundle/v1") && voting_core::verify(bundle).is_ok());
}

#[test]
fn a_vote_has_the_records_about_the_roll_of_its_meeting() {
    let mut meeting = meetings::announce(TestChain::new(4), meetings::charter(1)).unwrap();
    meeting.advance(Phase::Open).unwrap();
    meeting.attend(0..4, AttendanceChange::Arrive).unwrap();
    let motion = meeting.motion(2, false, voting_core::count::MajorityBase::Present);
    let (vote, id) = (meeting.ask(motion, false).unwrap(), meeting.id);
    for record in [Record::MembersOnly, Record::VerdictOnly] {
        write(&mut meeting.chain, id, &record);
    }
    let about = |record: Record| meeting.chain.state.find_record(vote, &record).map(|recorded| recorded.election);
    assert_eq!([about(Record::MembersOnly), about(Record::VerdictOnly), about(Record::Erased)], [Some(id), None, None]);
}

#[test]
fn only_its_id_and_its_author_together_make_a_draft_an_envelope() {
    let mut chain = TestChain::new(4);
    let envelope = missing(&chain, ELECTION, &Record::Erased)[0].act.definition().unwrap().clone();
    let drafts = [
        ElectionDefinition { id: ElectionId([9; 16]), ..envelope.clone() },
        ElectionDefinition { created_by: "Ada".to_owned(), ..envelope.clone() },
    ];
    for draft in drafts {
        let entry = chain.act(draft.id, Act::Define(draft));
        chain.append(&[entry]).unwrap();
    }
    assert_eq!((chain.state.real_elections().count(), chain.state.erased_at(ELECTION)), (2, None));
    assert_eq!(recorder(&chain).acts_for(&chain.state, ELECTION, &Record::Erased), Err(RecordError::IdTaken(envelope.id)));
}

#[test]
fn a_restore_needs_no_real_election() {
    let (mut chain, now) = (TestChain::new(4), Timestamp::from_millis(1_700_000_000_000).unwrap());
    let copied_at = Timestamp::from_millis(1_600_000_000_000).unwrap();
    let acts =
        Recorder::new(chain.officer.public(), chain.registrar.public(), now).acts_for_restore(chain.chain(), copied_at, true);
    assert_eq!(acts[0].election.to_string(), "2ef2892db02859e905b151fda4e558fc");
    append(&mut chain, acts);
    let restores: Vec<_> = chain.state.restores().map(|restore| (restore.copied_at, restore.waited)).collect();
    assert_eq!((restores, chain.state.real_elections().count()), (vec![(copied_at, true)], 0));
}

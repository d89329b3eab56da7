//! Format version 7: corrections of the wording, and the nominations' hash. `vectors/bundles/corrections.bundle` has both.

use voting_core::ballot::Selection;
use voting_core::count::MajorityBase;
use voting_core::election::{Charter, MAX_DESCRIPTION_BYTES, MAX_TEXT_BYTES, MAX_TITLE_BYTES, Phase, Terms};
use voting_core::entry::{Act, Correction, Entry, MAX_REASON_BYTES, OfficerAct, Wording};
use voting_core::state::{CorrectionRefusal, MAX_CORRECTIONS, Record, RecordError, Recorder, Refusal};
use voting_core::testing::proceedings::{item, topic};
use voting_core::testing::sealed::SealedChain;
use voting_core::testing::{TestChain, definition};
use voting_core::text::TextError;
use voting_core::verify::Check;
use voting_core::{Canonical as _, Digest};

use crate::archives::from_archive;
use crate::common::code;
use crate::common::elections::{certify, copy_of, drafted};
use crate::common::pinned::pin;
use crate::meetings::{cancel, state};
use crate::proceedings::plain_session;

pub(crate) const NOMINATIONS: Digest = Digest([9; 32]);
pub(crate) const QUESTION: Wording = Wording::Question { question: 0 };

/// Every kind of place, and its limit.
pub(crate) const PLACES: [(Wording, usize); 6] = [
    (Wording::Title, MAX_TITLE_BYTES),
    (Wording::Description, MAX_DESCRIPTION_BYTES),
    (QUESTION, MAX_TITLE_BYTES),
    (Wording::QuestionText { question: 0 }, MAX_TEXT_BYTES),
    (option(1), MAX_TITLE_BYTES),
    (Wording::OptionDescription { question: 0, option: 1 }, MAX_DESCRIPTION_BYTES),
];

pub(crate) const fn option(option: u16) -> Wording {
    Wording::Option { question: 0, option }
}

pub(crate) fn correction(place: Wording, corrected: &str) -> Correction {
    Correction::new(place, corrected.to_owned(), String::new())
}

pub(crate) fn correct(place: Wording, corrected: &str) -> Act {
    correction(place, corrected).into_act()
}

/// An election by name with two typos.
pub(crate) fn charter(nominations: Option<Digest>) -> Charter {
    let mut definition = definition(1, &["Ada", "Bbo", "Cyd"]);
    "The term of office ends in 2209.".clone_into(&mut definition.description);
    Charter { definition, terms: Terms::default().with_nominations(nominations) }
}

pub(crate) fn draft(charter: Charter) -> SealedChain {
    drafted(TestChain::new(1), charter, 3)
}

fn opened(charter: Charter) -> SealedChain {
    let mut election = draft(charter);
    [Phase::Ready, Phase::Scheduled, Phase::Open].into_iter().for_each(|phase| election.advance(phase).unwrap());
    certify(&mut election, 0..3).unwrap();
    election
}

/// What the ledger would say to an act. The election stays as it is.
fn verdict(election: &SealedChain, act: Act) -> Result<(), Refusal> {
    copy_of(election).act(act)
}

/// As many corrections of the title, for one block.
pub(crate) fn titles(election: &SealedChain, number: u32) -> Vec<Entry> {
    let (chain, next) = (&election.chain, election.election().acts().len() as u32 + 1);
    let entry = |sequence: u32| {
        let act = correct(Wording::Title, &sequence.to_string());
        let act = OfficerAct { chain: chain.chain(), election: election.id, sequence, act, officer: chain.officer.public() };
        Entry::act(act, &chain.officer)
    };
    (next..next + number).map(entry).collect()
}

/// What the [`charter`] refuses once "Bbo" has become "Rob", and then "Bob".
pub(crate) fn unfit() -> Vec<(Correction, CorrectionRefusal)> {
    use CorrectionRefusal::{NoPlace, Note, OtherOption, Unchanged, Wording as Text};
    let noted = |note: String| Correction::new(Wording::Title, "Chair".to_owned(), note);
    let mut all = vec![
        (correction(Wording::Question { question: 1 }, "Who?"), NoPlace),
        (correction(Wording::QuestionText { question: 1 }, "Who?"), NoPlace),
        (correction(option(3), "Dan"), NoPlace),
        (correction(Wording::Option { question: 1, option: 0 }, "Dan"), NoPlace),
        (correction(Wording::OptionDescription { question: 0, option: 3 }, "Green"), NoPlace),
        (correction(Wording::Title, "Two\nlines"), Text(TextError::Hidden { code: 10 })),
        (correction(Wording::Description, "Two\nlines\n"), Text(TextError::Untrimmed)),
        (correction(option(0), "A\u{202e}da"), Text(TextError::Hidden { code: 0x202e })),
        (noted("x".repeat(MAX_REASON_BYTES + 1)), Note(TextError::TooLong { actual: MAX_REASON_BYTES + 1, max: MAX_REASON_BYTES })),
        (noted(" ".to_owned()), Note(TextError::Untrimmed)),
        (correction(option(0), "Ada"), Unchanged),
        (correction(option(1), "Bob"), Unchanged),
    ];
    all.extend(["Bbo", "Rob", "Bob", "Cyd"].map(|name| (correction(option(0), name), OtherOption)));
    for (place, max) in PLACES {
        all.push((correction(place, ""), Text(TextError::Empty)));
        all.push((correction(place, &"x".repeat(max + 1)), Text(TextError::TooLong { actual: max + 1, max })));
    }
    all
}

/// What it accepts then.
pub(crate) fn fit() -> Vec<Correction> {
    let longest = PLACES.map(|(place, max)| correction(place, &"x".repeat(max)));
    let noted = Correction::new(Wording::Description, "Two\nlines".to_owned(), "x".repeat(MAX_REASON_BYTES));
    longest.into_iter().chain([noted, correction(option(1), "Bbo"), correction(option(1), "Rob")]).collect()
}

/// A published election with the hash. One ballot is older than its two corrections.
pub(crate) fn whole_election() -> SealedChain {
    let mut election = opened(charter(Some(NOMINATIONS)));
    let cast = |election: &mut SealedChain, voter: u64, option: u16| {
        let ballot = election.vote(voter, 1, vec![Selection::Marks(vec![option])]);
        election.chain.append(&[ballot]).unwrap();
    };
    cast(&mut election, 0, 1);
    election.act(Correction::new(option(1), "Bob".to_owned(), "Two letters were swapped.".to_owned()).into_act()).unwrap();
    election.act(correct(Wording::Description, "The term of office ends in 2029.")).unwrap();
    cast(&mut election, 1, 1);
    cast(&mut election, 2, 0);
    election.conclude(election.id).unwrap();
    election
}

#[test]
fn the_newest_correction_holds_and_the_original_words_stay() {
    let mut election = opened(charter(None));
    let context = election.election().context();
    ["Rob", "Bob"].into_iter().for_each(|name| election.act(correct(option(1), name)).unwrap());
    let now = election.election();
    assert_eq!([0, 1, 3].map(|at| now.wording(&option(at))), [Some("Ada"), Some("Bob"), None]);
    assert_eq!((now.original_wording(&option(1)), now.context(), now.charter()), (Some("Bbo"), context, charter(None)));
    let last = now.corrections().last().unwrap();
    assert_eq!((last.number, last.officer), (2, election.chain.officer.public()));
    assert_eq!((last.position.height, last.timestamp), (election.chain.state.height(), election.chain.state.timestamp()));
}

#[test]
fn corrections_are_possible_from_the_announcement_until_the_close() {
    let mut election = draft(charter(None));
    let mut verdicts = vec![verdict(&election, correct(option(1), "Bob"))];
    for phase in [Phase::Ready, Phase::Scheduled, Phase::Open, Phase::Closed] {
        election.advance(phase).unwrap();
        verdicts.push(verdict(&election, correct(option(1), "Bob")));
    }
    election.act(cancel()).unwrap();
    verdicts.push(verdict(&election, correct(option(1), "Bob")));
    let codes: Vec<_> = verdicts.into_iter().map(|verdict| verdict.map_or_else(|refusal| refusal.code(), |()| "fits")).collect();
    assert_eq!(codes, ["wrong_phase", "wrong_phase", "fits", "fits", "wrong_phase", "wrong_phase"]);
}

#[test]
fn a_correction_must_fit_its_place() {
    let mut election = opened(charter(None));
    ["Rob", "Bob"].into_iter().for_each(|name| election.act(correct(option(1), name)).unwrap());
    for (correction, refusal) in unfit() {
        assert_eq!(verdict(&election, correction.into_act()), Err(Refusal::Correction(refusal)));
    }
    for correction in fit() {
        let place = *correction.place();
        assert_eq!(verdict(&election, correction.into_act()), Ok(()), "{place:?}");
    }
}

#[test]
fn an_election_has_a_limited_number_of_corrections() {
    let mut election = opened(charter(None));
    let entries = titles(&election, MAX_CORRECTIONS);
    election.chain.append(&entries).unwrap();
    assert_eq!(code(election.act(correct(option(1), "Bob"))), "too_many_corrections");
}

#[test]
fn a_vote_can_be_corrected_while_its_meeting_shows_it() {
    let (mut meeting, vote) = (crate::proceedings::draft(), item(2).vote());
    let retitle = |meeting: &mut SealedChain, title: &str| meeting.within(vote, |vote| vote.act(correct(Wording::Title, title)));
    meeting.put_on_agenda(2).unwrap();
    assert_eq!(code(retitle(&mut meeting, "Fees")), "wrong_phase");
    let mut meeting = meeting.announced().unwrap();
    retitle(&mut meeting, "Fees").unwrap();
    assert_eq!(verdict(&meeting, correct(QUESTION, "Who?")), Err(CorrectionRefusal::NoPlace.into()));
    assert_eq!(verdict(&meeting, correct(Wording::Title, "Annual meeting")), Ok(()));
    meeting.advance(Phase::Open).and_then(|()| meeting.advance(Phase::Closed)).unwrap();
    assert_eq!(code(retitle(&mut meeting, "The fees")), "wrong_phase");
}

#[test]
fn a_votes_corrections_last_as_long_as_its_words() {
    let mut meeting = plain_session();
    for number in [2, 3] {
        meeting.put_on_agenda(number).unwrap();
        meeting.within(item(number).vote(), |vote| vote.act(correct(QUESTION, "Fees"))).unwrap();
    }
    let mut reworded = meeting.motion(3, false, MajorityBase::Cast);
    "Yes".clone_into(&mut reworded.definition.contests[0].options[0].name);
    meeting.within(item(3).vote(), |vote| vote.act(reworded.into_act())).unwrap();
    meeting.ask(meeting.motion(2, false, MajorityBase::Present), false).unwrap();
    assert_eq!([2, 3].map(|number| state(&meeting, item(number).vote()).corrections().len()), [1, 0]);
}

#[test]
fn only_what_uses_version_7_needs_it() {
    let fails_as = |magic: &[u8], bundle: &[u8]| voting_core::verify([magic, &bundle[16..]].concat()).unwrap_err().check;
    let mut election = opened(charter(None));
    assert_eq!((election.election().format(), fails_as(b"voting/bundle/v7", &election.bundle())), (1, Check::Format));
    election.act(correct(option(1), "Bob")).unwrap();
    assert_eq!((election.election().format(), fails_as(b"voting/bundle/v1", &election.bundle())), (7, Check::Format));
    assert_eq!(draft(charter(Some(NOMINATIONS))).election().format(), 7);

    let mut corrected = plain_session();
    corrected.put_on_agenda(2).unwrap();
    assert_eq!(corrected.election().format(), 3);
    corrected.within(item(2).vote(), |vote| vote.act(correct(QUESTION, "Fees"))).unwrap();
    assert_eq!([corrected, with_nominated_vote()].map(|meeting| meeting.election().format()), [7, 7]);
}

/// A meeting whose only use of version 7 is the hash in a vote.
pub(crate) fn with_nominated_vote() -> SealedChain {
    let mut meeting = plain_session();
    let Charter { definition, terms } = meeting.motion(2, false, MajorityBase::Cast);
    meeting.ask(Charter { definition, terms: terms.with_nominations(Some(NOMINATIONS)) }, false).unwrap();
    meeting
}

#[test]
fn ballots_are_bound_to_the_nominations_hash() {
    let (chain, nominated) = (TestChain::new(1).chain(), charter(Some(NOMINATIONS)));
    for other in [None, Some(Digest([8; 32]))] {
        assert_ne!(charter(other).context(chain), nominated.context(chain));
    }
    let terms = [[1, 0, 0, 0, 8].as_slice(), NOMINATIONS.0.as_slice()].concat();
    assert_eq!(nominated.to_canonical(), [nominated.definition.to_canonical(), terms].concat());
    assert_eq!(Charter::from_canonical(&nominated.to_canonical()), Ok(nominated));
}

#[test]
fn only_the_same_options_inherit_the_nominations_hash() {
    let earlier = charter(Some(NOMINATIONS));
    let (mut again, mut run_off) = (charter(None), earlier.clone());
    "Second attempt".clone_into(&mut again.definition.title);
    run_off.definition.contests[0].options.pop();
    assert_eq!([again, run_off].map(|later| later.with_nominations_of(&earlier).terms.nominations()), [Some(NOMINATIONS), None]);
}

#[test]
fn one_bundle_proves_the_corrections_and_the_hash() {
    let election = whole_election();
    let bundle = election.bundle();
    assert!(bundle.starts_with(b"voting/bundle/v7"));
    let verified = voting_core::verify(&bundle).unwrap();
    assert_eq!((verified.corrections.as_slice(), verified.nominations), (election.election().corrections(), Some(NOMINATIONS)));
    let report = verified.summary.report.unwrap();
    assert!(report.contests[0].options.iter().any(|line| line.name == "Bbo" && line.seats == 1));
    pin("bundles/corrections.bundle", &bundle);
}

#[test]
fn an_archive_keeps_corrections_with_and_without_proceedings() {
    let mut meeting = plain_session();
    meeting.proceed(topic(10)).and_then(|()| meeting.act(correct(Wording::Title, "Annual meeting"))).unwrap();
    meeting.advance(Phase::Closed).and_then(|()| meeting.advance(Phase::Published)).unwrap();
    let mut cancelled = opened(charter(Some(NOMINATIONS)));
    [correct(option(1), "Rob"), correct(option(1), "Bob"), cancel()].into_iter().for_each(|act| cancelled.act(act).unwrap());
    for (election, corrections) in [(cancelled, 2), (meeting, 1)] {
        let (kept, live) = (from_archive(&election), election.election());
        assert_eq!((kept.format(), kept.corrections().len()), (7, corrections));
        assert_eq!((kept.corrections(), kept.terms(), kept.digest()), (live.corrections(), live.terms(), live.digest()));
        assert!(kept.proceedings().iter().eq(live.proceedings().iter()));
    }
}

#[test]
fn a_correction_is_a_record_that_is_written_once() {
    let SealedChain { mut chain, id, .. } = opened(charter(None));
    let recorder = Recorder::new(chain.officer.public(), chain.registrar.public(), TestChain::FOUNDED);
    let record = |number: u32, name: &str| Record::Correction { number, correction: Box::new(correction(option(1), name)) };
    let acts = recorder.acts_for(&chain.state, id, &record(1, "Bob")).unwrap();
    assert_eq!(acts.iter().map(|act| act.act.correction()).collect::<Vec<_>>(), [Some(&correction(option(1), "Bob"))]);
    let entry = Entry::act(acts[0].clone(), &chain.officer);
    chain.append(&[entry]).unwrap();

    let state = &chain.state;
    assert_eq!(recorder.acts_for(state, id, &record(1, "Bob")), Ok(Vec::new()));
    assert_eq!(state.records_of(id).into_iter().map(|recorded| recorded.record).collect::<Vec<_>>(), [record(1, "Bob")]);
    assert_eq!(["Bob", "Rob"].map(|name| state.find_record(id, &record(1, name)).is_some()), [true, false]);
    for number in [0, 1, 3] {
        assert_eq!(recorder.acts_for(state, id, &record(number, "Rob")), Err(RecordError::NotNext(number)));
    }
}

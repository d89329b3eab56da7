//! Compares the library with the Python verifier on corrections and the nominations' hash, in the manner of `peer_meetings.rs`.

use voting_core::count::MajorityBase;
use voting_core::election::Phase;
use voting_core::entry::AttendanceChange::Arrive;
use voting_core::entry::Wording;
use voting_core::state::MAX_CORRECTIONS;
use voting_core::testing::proceedings::item;

use crate::corrections::{QUESTION, charter, correct, draft, fit, option, titles, unfit, whole_election, with_nominated_vote};
use crate::meetings::cancel;
use crate::peer::agree;
use crate::peer_sealed::Trial;

#[test]
fn corrections_are_judged_alike() {
    let mut trial = Trial::of(draft(charter(None)));
    for phase in [Phase::Ready, Phase::Scheduled] {
        trial.fork_act(correct(option(1), "Rob"));
        trial.sealed.advance(phase).unwrap();
    }
    trial.act(correct(option(1), "Rob"));
    trial.sealed.advance(Phase::Open).unwrap();
    trial.act(correct(option(1), "Bob"));
    let unfit = unfit().into_iter().map(|(correction, _)| correction);
    unfit.chain(fit()).for_each(|correction| trial.fork_act(correction.into_act()));
    trial.fork(&titles(&trial.sealed, MAX_CORRECTIONS - 1));
    trial.sealed.advance(Phase::Closed).unwrap();
    trial.fork_act(correct(option(1), "Rob"));
    trial.pin_and_compare("corrections", "wrong_phase invalid_correction too_many_corrections");
}

/// Repeating a correction shows whether it still holds: if so, it changes nothing, and is refused.
#[test]
fn corrections_of_votes_are_judged_alike() {
    let (mut trial, [kept, reworded]) = (Trial::of(crate::proceedings::draft()), [2, 3].map(|number| item(number).vote()));
    let fees = || correct(QUESTION, "Fees");
    trial.sealed.put_on_agenda(2).and_then(|()| trial.sealed.put_on_agenda(3)).unwrap();
    trial.fork_in(kept, fees());
    trial.sealed = trial.sealed.announced().unwrap();
    [fees(), correct(Wording::Title, "Annual meeting")].into_iter().for_each(|act| trial.fork_act(act));
    [kept, reworded].into_iter().for_each(|vote| trial.act_in(vote, fees()));

    let mut other_words = trial.sealed.motion(3, false, MajorityBase::Cast);
    "Yes".clone_into(&mut other_words.definition.contests[0].options[0].name);
    trial.act_in(reworded, other_words.into_act());
    trial.sealed.advance(Phase::Open).and_then(|()| trial.sealed.attend(0..4, Arrive)).unwrap();
    trial.sealed.ask(trial.sealed.motion(2, false, MajorityBase::Present), false).unwrap();
    [kept, reworded].into_iter().for_each(|vote| trial.fork_in(vote, fees()));
    trial.act_in(kept, correct(option(0), "In favour"));

    trial.act_in(kept, cancel());
    trial.fork_in(kept, correct(Wording::Title, "Fees"));
    trial.sealed.advance(Phase::Closed).unwrap();
    trial.fork_in(reworded, fees());
    trial.pin_and_compare("corrected-votes", "wrong_phase invalid_correction");
}

/// It builds the pinned election anew, because another test may be writing that file.
#[test]
fn the_peer_accepts_corrections_and_the_hash_only_in_version_7() {
    for (name, election) in [("vector-corrections", whole_election()), ("nominated-vote", with_nominated_vote())] {
        let bundle = election.bundle();
        agree(name, &bundle, None);
        agree(&format!("{name}-v3"), &[b"voting/bundle/v3", &bundle[16..]].concat(), Some("format"));
    }
}

//! Whole elections of format version 9, with forgeries of its records, compared with the Python verifier in the manner of
//! `peer_bylaws.rs`. They are pinned as `vectors/bundles/editions-*.bundle` and `vectors/forks/editions-*.json`.

use serde_json::json;
use voting_core::count::{Edition, MajorityBase};
use voting_core::election::Phase;
use voting_core::entry::AttendanceChange::Arrive;
use voting_core::entry::{Act, Determination, Wording};

use crate::common::elections::{cast_all, seated};
use crate::corrections::correct;
use crate::editions::{chair_and_council, meeting, recounted, rename, voters};
use crate::peer_bylaws::{marks, pin};
use crate::peer_sealed::Trial;
use crate::random_bylaws::{draft, leave_list, open, second_edition};

/// Al leaves the Red list, and Ann's name is corrected. Nobody is wanted as chair, and that keeps nobody off the council.
#[test]
fn an_open_election_is_judged_alike() {
    let mut trial = Trial::of(draft(&chair_and_council(), &voters(5)).unwrap());
    for act in [0, 1, 3].map(|number| Determination::Edition(number).into_act()) {
        trial.fork_act(act);
    }
    trial.fork_act(leave_list(1, 0));
    trial.sealed.act(second_edition()).unwrap();
    trial.fork_act(second_edition());
    open(&mut trial.sealed, &voters(5)).unwrap();
    trial.fork_act(second_edition());

    trial.sealed.act(rename(1, "Anne")).unwrap();
    let no_list = correct(Wording::Person { question: 0, person: 0 }, "Adam");
    for act in [rename(1, "Anne"), rename(0, "Ann"), rename(0, "anne"), rename(5, "Eve"), no_list, rename(0, "Alan")] {
        trial.fork_act(act);
    }
    cast_all(&mut trial.sealed, (0..5).map(|voter| vec![marks(&[u16::from(voter > 0)]), marks(&[u16::from(voter > 2)])]));
    trial.sealed.advance(Phase::Closed).unwrap();
    trial.sealed.act(leave_list(1, 0)).unwrap();
    let unexplained = Determination::Withdrawal { contest: 1, person: 2, reason: String::new() }.into_act();
    for act in [leave_list(1, 0), leave_list(1, 5), leave_list(0, 0), leave_list(2, 0), unexplained, leave_list(1, 2)] {
        trial.fork_act(act);
    }
    trial.sealed.chain.certify_and_publish(trial.sealed.id).unwrap();
    trial.fork_act(leave_list(1, 2));
    assert_eq!(seated(trial.sealed.election(), 1), ["Ann", "Bob", "Abe"]);
    pin(trial, "editions-open", "invalid_edition wrong_phase invalid_correction no_such_person invalid_reason");
}

#[test]
fn a_sealed_recount_is_judged_alike() {
    let mut trial = Trial::of(recounted(true));
    trial.fork_act(second_edition());
    assert_eq!(seated(trial.sealed.election(), 0), ["Ada", "Dan"]);
    pin(trial, "editions-sealed", "wrong_phase");
}

/// Four of nine attend, and one more has voted ahead. Only the vote that opens after the edition is named misses its quorum of half.
#[test]
fn a_meetings_votes_are_judged_alike() {
    let mut trial = Trial::of(meeting());
    let rules = json!({ "conditions": [{ "measure": "attendance", "needs": "1/2" }] });
    let motion = |trial: &Trial, number| {
        trial.sealed.motion(number, false, MajorityBase::Cast).with_bylaws(vec![serde_json::from_value(rules.clone()).unwrap()])
    };
    let earlier = trial.sealed.ask(motion(&trial, 2), true).unwrap();
    trial.fork_in(earlier, second_edition());
    trial.sealed.advance(Phase::Open).unwrap();
    trial.sealed.act(second_edition()).unwrap();
    trial.fork_act(second_edition());
    let later = trial.sealed.ask(motion(&trial, 3), true).unwrap();
    trial.sealed.attend(0..4, Arrive).unwrap();
    for (vote, edition, seats) in [(earlier, Edition::First, 1), (later, Edition::Second, 0)] {
        trial.sealed.cast_in(vote, (4, 0), 0).unwrap();
        trial.act_in(vote, Act::CallVote);
        let counted = trial.sealed.conclude(vote).unwrap();
        assert_eq!((counted.edition(), counted.outcomes()[0].seats[0]), (edition, seats));
    }
    let drafted = motion(&trial, 4);
    let id = drafted.definition.id;
    trial.act_in(id, drafted.into_act());
    trial.fork_in(id, second_edition());
    trial.sealed.advance(Phase::Closed).unwrap();
    trial.fork_act(second_edition());
    pin(trial, "editions-meeting", "invalid_edition wrong_phase");
}

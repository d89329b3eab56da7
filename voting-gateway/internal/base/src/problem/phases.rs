//! Puts the ledger's refusals about phases and times into natural words. It says "the election is draft; opening it is not possible".

use voting_core::election::Phase;
use voting_core::state::Refusal;

const STANDINGS: [(Phase, &str); 8] = [
    (Phase::Draft, "the election is still a draft"),
    (Phase::Ready, "the election is ready to be announced"),
    (Phase::Scheduled, "the election has been announced and is waiting to open"),
    (Phase::Open, "the election is open"),
    (Phase::Closed, "the election is closed"),
    (Phase::Tallied, "the election is closed and counted"),
    (Phase::Published, "the election is over"),
    (Phase::Cancelled, "the election has been cancelled"),
];

const ANNOUNCED: &[Phase] = &[Phase::Scheduled, Phase::Open, Phase::Closed, Phase::Tallied, Phase::Published];

/// Each step as the ledger names it, the phases in which its goal has been reached, and what to say then.
const REPEATED: [(&str, &[Phase], &str); 8] = [
    ("marking it ready", &[Phase::Ready], "the election has already been marked as ready"),
    ("scheduling it", ANNOUNCED, "the election has already been announced"),
    ("publishing it", ANNOUNCED, "the election has already been announced"),
    ("opening it", &[Phase::Open], "the election is already open"),
    ("closing it", &[Phase::Closed, Phase::Tallied, Phase::Published], "the election is already closed"),
    ("stating the count", &[Phase::Tallied, Phase::Published], "the votes have already been counted"),
    ("publishing the result", &[Phase::Published], "the result has already been published"),
    ("cancelling", &[Phase::Cancelled], "the election has already been cancelled"),
];

/// The common steps, and how to say that they cannot be taken.
const IMPOSSIBLE: [(&str, &str); 11] = [
    ("marking it ready", "it cannot be marked as ready"),
    ("scheduling it", "it cannot be announced"),
    ("publishing it", "it cannot be announced"),
    ("opening it", "it cannot be opened"),
    ("closing it", "it cannot be closed"),
    ("stating the count", "its votes cannot be counted"),
    ("publishing the result", "its result cannot be published"),
    ("cancelling", "it cannot be cancelled"),
    ("casting a ballot", "no ballot can be cast"),
    ("changing the definition", "it cannot be edited"),
    ("letting voting go on for longer", "voting cannot be extended"),
];

/// Says where an election stands, to begin a refusal with.
pub fn standing(phase: Phase) -> &'static str {
    STANDINGS.into_iter().find(|(known, _)| *known == phase).map_or("the election is in another phase", |(_, words)| words)
}

/// Explains a refusal of the ledger to an organiser or a voter.
pub fn explanation(refusal: &Refusal) -> String {
    match refusal {
        Refusal::Phase { phase, action } => wrong_phase(*phase, action),
        Refusal::TooEarly { action, not_before, now } => {
            format!("the election has fixed times, so {} before {not_before}; it is now {now}", impossible(action))
        }
        Refusal::ClosePassed { closes_at, .. } => format!("voting ended at {closes_at}, so it cannot be extended"),
        _ => refusal.to_string(),
    }
}

fn wrong_phase(phase: Phase, action: &str) -> String {
    match REPEATED.into_iter().find(|(step, phases, _)| *step == action && phases.contains(&phase)) {
        Some((_, _, words)) => words.to_owned(),
        None => format!("{}, so {}", standing(phase), impossible(action)),
    }
}

fn impossible(action: &str) -> String {
    let common = IMPOSSIBLE.into_iter().find(|(step, _)| *step == action);
    common.map_or_else(|| format!("{action} is not possible"), |(_, words)| words.to_owned())
}

#[cfg(test)]
mod tests {
    use voting_core::time::Timestamp;

    use super::*;
    use crate::problem::Problem;

    #[test]
    fn a_wrong_phase_is_put_into_natural_words() {
        for (phase, action, words) in [
            (Phase::Closed, "closing it", "the election is already closed"),
            (Phase::Published, "publishing it", "the election has already been announced"),
            (Phase::Draft, "opening it", "the election is still a draft, so it cannot be opened"),
            (Phase::Published, "changing the roll", "the election is over, so changing the roll is not possible"),
        ] {
            let problem = Problem::from(Refusal::Phase { phase, action });
            assert_eq!((problem.status(), problem.code(), problem.detail()), (409, "wrong_phase", words));
        }
    }

    #[test]
    fn a_reason_that_arrives_as_text_is_left_as_it_is() {
        let reason = Refusal::Phase { phase: Phase::Draft, action: "opening it" }.to_string();
        assert_eq!(Problem::refused("wrong_phase", reason.clone()).detail(), reason);
    }

    #[test]
    fn a_wrong_time_is_explained_without_blocks() {
        let now: Timestamp = "2026-05-01T08:00:00Z".parse().unwrap();
        let later: Timestamp = "2026-05-02T08:00:00Z".parse().unwrap();
        let early = Problem::from(Refusal::TooEarly { action: "closing it", not_before: later, now });
        assert_eq!(early.detail(), format!("the election has fixed times, so it cannot be closed before {later}; it is now {now}"));
        let late = Problem::from(Refusal::ClosePassed { closes_at: now, now: later });
        assert_eq!(late.detail(), format!("voting ended at {now}, so it cannot be extended"));
    }
}

//! Words for what people decide between the opening and the count: strikes, the final roll and ties.

use voting_client::api::{AwaitedDecision, ParsedElection, PickedFor, StruckModel, TooFewLeft};
use voting_wording::Language;

use crate::output::{Output, pluralize};

/// Formats each strike as a sentence. `time` formats its time.
pub(crate) fn describe_strikes(struck: &StruckModel, time: impl Fn(&str) -> String) -> Vec<String> {
    let mut sentences = Vec::new();
    for strike in &struck.strikes {
        let numbers = [("voters", strike.voters), ("ballots", strike.ballots)];
        let sentence = Language::ENGLISH.counted("result-strike", &numbers, &[("reason", &strike.reason)]);
        sentences.push(format!("At {}, {sentence}", time(&strike.at)));
    }
    sentences
}

/// Says how many have been struck in all.
pub(crate) fn describe_total(struck: &StruckModel) -> String {
    let (voters, ballots) = (pluralize(struck.voters, "voter was", "voters were"), pluralize(struck.ballots, "ballot", "ballots"));
    match struck.voters {
        0 => "nobody was struck from the roll".to_owned(),
        _ => format!("{voters} struck from the roll, which took {ballots} out of the count"),
    }
}

/// Warns that a secret election's online ballots could not be decrypted.
pub(crate) fn describe_too_few(too_few: TooFewLeft) -> String {
    let left = pluralize(too_few.ballots, "online ballot", "online ballots");
    format!("this leaves {left}, but nothing can be decrypted with fewer than {}", too_few.needed)
}

/// Says what the decision of a tie picks somebody for, as in "picked Ada to win". Where seats go to lists, nobody is excluded.
pub(crate) const fn describe_purpose(purpose: PickedFor, seats_go_to_lists: bool) -> &'static str {
    match purpose {
        PickedFor::Exclusion if seats_go_to_lists => "to give way, so that a minimum is met",
        PickedFor::Exclusion => "to be excluded from the count",
        PickedFor::Surplus => "to have their surplus transferred first",
        PickedFor::Order => "to be placed first",
        _ => "to win",
    }
}

/// Returns the step that a count is waiting for, if that is a decision.
pub(crate) fn awaited_step(election: &ParsedElection) -> Option<String> {
    let id = election.id;
    match election.full.awaits? {
        AwaitedDecision::FinalRoll => {
            Some(format!("when nobody else is to be struck, declare the roll final: voting elections final-roll {id}"))
        }
        AwaitedDecision::Tie => Some(format!("see who is tied, and record the decision: voting elections decide-tie {id}")),
        _ => None,
    }
}

/// Tells whoever announces an election with striking what that will take, while there is still time to find a second person.
pub(crate) fn note_what_striking_takes(election: &ParsedElection, out: &Output) {
    if election.full.struck.is_some() {
        out.note(format!(
            "striking a voter takes two organisers. If you run this election alone, add a helper: voting elections helpers {} --add EMAIL\n\
             after the close, the count waits until you declare the roll final, which you can do alone",
            election.id
        ));
    }
}

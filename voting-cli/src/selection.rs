//! Reads a ballot back to its voter.

use voting_client::Choice;
use voting_core::ballot::Selection;
use voting_core::election::{Contest, Terms};

use crate::decision::ABSTAIN;
use crate::output::join_with_and;

/// Describes a whole ballot's selections, one line for each of the voter's questions, which come with their indexes.
pub(crate) fn read_back(questions: &[(usize, Contest)], terms: &Terms, selections: &[Selection]) -> Vec<String> {
    let line = |(at, contest): &(usize, Contest)| {
        let choice = Choice::of(selections.get(*at)?, contest, terms.bylaws(*at));
        Some(format!("{}: {}", contest.title, in_words(choice, contest)))
    };
    questions.iter().filter_map(line).collect()
}

fn in_words(choice: Option<Choice>, contest: &Contest) -> String {
    match choice {
        Some(Choice::Blank) if contest.thresholds.is_motion() => ABSTAIN.to_owned(),
        Some(Choice::Blank) => "blank".to_owned(),
        Some(Choice::Marks(names)) => names.join(", "),
        Some(Choice::Scores(scores)) => scores.iter().map(|(name, score)| format!("{name} {score}")).collect::<Vec<_>>().join(", "),
        Some(Choice::Ranking(ranks)) => {
            (1_u32..).zip(ranks).map(|(rank, names)| format!("{rank}. {}", names.join(" = "))).collect::<Vec<_>>().join(", ")
        }
        Some(Choice::YesNo { yes, no }) => {
            let given = [("yes", yes), ("no", no)].into_iter().filter(|(_, names)| !names.is_empty());
            given.map(|(answer, names)| format!("{answer} to {}", join_with_and(&names))).collect::<Vec<_>>().join("; ")
        }
        Some(Choice::StrikeOuts { list, struck }) if struck.is_empty() => list,
        Some(Choice::StrikeOuts { list, struck }) => format!("{list}, without {}", join_with_and(&struck)),
        _ => "sealed".to_owned(),
    }
}

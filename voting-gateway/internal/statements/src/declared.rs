//! What is said of a decision that a meeting took without ballots.

use voting_api::{DecidedBy, DecisionModel, DecisionOutcome, HandCount, TextChange, TextRun, UncheckedBecause};
use voting_core::entry::{Decision, Manner, Ruling};
use voting_core::text::tidied;
use voting_wording::Language;

/// States the outcome and how it was reached, as in "Carried on a show of hands: 12 for, 3 against, 1 abstention."
///
/// It does not say whether the decision was taken back. Put [`chairs_word`] beside it.
#[must_use]
pub fn sentence(words: Language, decision: &DecisionModel) -> String {
    let outcome = phrase(words, decision.by, decision.outcome, &decision.elected);
    let Some(hands) = decision.hands else { return words.say("result-decision-plain", &[("outcome", &outcome)]) };
    let id = match (decision.by, decision.outcome) {
        (DecidedBy::CastingVote, _) => "result-decision-after-tie",
        (_, DecisionOutcome::Elected) => "result-decision-named",
        _ => "result-decision-counted",
    };
    words.say(id, &[("outcome", &outcome), ("hands", &figures(words, hands))])
}

/// Says that the chair has declared a decision, that no ballots prove it, and why its rule was not checked, if it was not.
#[must_use]
pub fn chairs_word(words: Language, decision: &DecisionModel) -> String {
    let word = words.text(if decision.contest.is_some() { "result-chairs-word-after-tie" } else { "result-chairs-word" });
    let Some(because) = decision.unchecked else { return word };
    let unchecked = words.text(match because {
        UncheckedBecause::Attendance => "result-unchecked-attendance",
        UncheckedBecause::Weights => "result-unchecked-weights",
        UncheckedBecause::Groups => "result-unchecked-groups",
        UncheckedBecause::Abstentions => "result-unchecked-abstentions",
        UncheckedBecause::Marks => "result-unchecked-marks",
        UncheckedBecause::Choice => "result-unchecked-choice",
        UncheckedBecause::Rule => "result-unchecked-rule",
        UncheckedBecause::Contradicted => "result-unchecked-contradicted",
        _ => "result-unchecked-figures",
    });
    format!("{word} {unchecked}")
}

/// Pairs each passage that is struck out with what takes its place. Changes with only spaces between them are one.
pub fn changes(runs: &[TextRun]) -> Vec<(String, String)> {
    let without = |passage: &[TextRun], change: TextChange| {
        let text: String = passage.iter().filter(|run| run.change != change).map(|run| run.text.as_str()).collect();
        tidied(&text).into_owned()
    };
    let passages = runs.split(|run| run.change == TextChange::Kept && !run.text.trim().is_empty());
    let pairs = passages.map(|passage| (without(passage, TextChange::Added), without(passage, TextChange::Removed)));
    pairs.filter(|(old, new)| old != new).collect()
}

/// States an outcome and how it was reached, without figures or a full stop.
pub fn phrase(words: Language, by: DecidedBy, outcome: DecisionOutcome, elected: &[String]) -> String {
    let id = match (by, outcome) {
        (DecidedBy::CastingVote, DecisionOutcome::Elected) => "result-casting-elected",
        (DecidedBy::CastingVote, DecisionOutcome::Rejected) => "result-casting-rejected",
        (DecidedBy::CastingVote, _) => "result-casting-carried",
        (DecidedBy::Unopposed, DecisionOutcome::Elected) => "result-unopposed-elected",
        (DecidedBy::Unopposed, DecisionOutcome::Carried) => "result-unopposed-carried",
        (_, DecisionOutcome::Elected) => "result-hands-elected",
        (_, DecisionOutcome::Rejected) => "result-hands-rejected",
        _ => "result-hands-carried",
    };
    words.say(id, &[("names", &words.list(elected))])
}

/// Reads how a decision on the ledger was reached, its outcome, and who is elected.
pub fn read(decision: &Decision) -> (DecidedBy, DecisionOutcome, Vec<String>) {
    let by = match decision.manner {
        Manner::Unopposed => DecidedBy::Unopposed,
        Manner::CastingVote => DecidedBy::CastingVote,
        _ => DecidedBy::Hands,
    };
    match &decision.ruling {
        Ruling::Carried => (by, DecisionOutcome::Carried, Vec::new()),
        Ruling::Elected(names) => (by, DecisionOutcome::Elected, names.clone()),
        _ => (by, DecisionOutcome::Rejected, Vec::new()),
    }
}

/// Writes "12 for, 3 against, 1 abstention".
pub fn figures(words: Language, hands: HandCount) -> String {
    let (in_favour, against) = (words.number(hands.in_favour), words.number(hands.against));
    let sides = words.say("result-hands-figures", &[("for", &in_favour), ("against", &against)]);
    let abstentions = match hands.abstaining {
        None => return sides,
        Some(0) => words.text("result-hands-no-abstention"),
        Some(1) => words.text("result-hands-one-abstention"),
        Some(count) => words.say("result-hands-abstentions", &[("count", &words.number(count))]),
    };
    format!("{sides}, {abstentions}")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn decided(by: DecidedBy, outcome: DecisionOutcome, hands: Option<(u32, u32, Option<u32>)>) -> DecisionModel {
        let mut decision = DecisionModel::default();
        (decision.by, decision.outcome, decision.elected) = (by, outcome, vec!["Ada".into(), "Bob".into()]);
        decision.hands = hands.map(|figures| {
            let mut hands = HandCount::default();
            (hands.in_favour, hands.against, hands.abstaining) = figures;
            hands
        });
        decision
    }

    #[test]
    fn a_decision_says_how_it_was_reached_and_gives_the_figures_that_were_counted() {
        use DecidedBy::{CastingVote, Hands, Unopposed};
        use DecisionOutcome::{Carried, Elected, Rejected};
        let cases = [
            (Hands, Carried, Some((12, 3, Some(1))), "Carried on a show of hands: 12 for, 3 against, 1 abstention."),
            (Hands, Rejected, Some((3, 1200, None)), "Rejected on a show of hands: 3 for, 1,200 against."),
            (Hands, Carried, None, "Carried on a show of hands."),
            (Hands, Elected, Some((9, 0, Some(2))), "Elected on a show of hands: Ada and Bob (9 for, 0 against, 2 abstentions)."),
            (Unopposed, Elected, None, "Elected unopposed: Ada and Bob."),
            (Unopposed, Carried, None, "Carried without objection."),
            (CastingVote, Rejected, None, "Rejected on the chair’s casting vote."),
            (
                CastingVote,
                Carried,
                Some((4, 4, Some(0))),
                "Carried on the chair’s casting vote, after a tied show of hands (4 for, 4 against, no abstentions).",
            ),
        ];
        for (by, outcome, hands, expected) in cases {
            assert_eq!(sentence(Language::ENGLISH, &decided(by, outcome, hands)), expected);
        }
        let german = sentence(Language::GERMAN, &decided(Hands, Carried, Some((12, 3, Some(1)))));
        assert_eq!(german, "Per Handzeichen angenommen: 12 dafür, 3 dagegen, 1 Enthaltung.");
    }

    #[test]
    fn neighbouring_changes_are_stated_as_one() {
        use TextChange::{Added, Kept, Removed};
        let pieces = [
            (Kept, "Dues rise by "),
            (Removed, "ten"),
            (Added, "five"),
            (Kept, " "),
            (Removed, "pounds"),
            (Added, "euros"),
            (Kept, " a year"),
            (Added, " from May"),
        ];
        let runs = pieces.map(|(change, text)| {
            let mut run = TextRun::default();
            (run.change, run.text) = (change, text.to_owned());
            run
        });
        let expected = [("ten pounds", "five euros"), ("", "from May")].map(|(old, new)| (old.to_owned(), new.to_owned()));
        assert_eq!(changes(&runs), expected);
    }
}

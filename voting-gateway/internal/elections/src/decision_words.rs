//! Tells the chair why a decision without ballots cannot be recorded.

use voting_core::declared::Contradiction;
use voting_gateway_mail::rule_words::in_language;
use voting_wording::Language;

/// Tells the chair why a decision cannot be right, with what the count says of it.
pub fn why_refused(words: Language, contradiction: &Contradiction) -> String {
    let mut sentences = vec![match contradiction {
        Contradiction::NobodyPresent => words.text("result-refused-nobody-present"),
        Contradiction::TooManyHands { counted, attending, group } => {
            let id = if group.is_some() { "result-refused-too-many-of-group" } else { "result-refused-too-many" };
            let hands = words.number(*counted);
            let members = words.number(*attending);
            words.say(id, &[("hands", &hands), ("members", &members), ("group", group.as_deref().unwrap_or_default())])
        }
        Contradiction::MoreHandsThanMembers { counted, members } => {
            words.say("result-refused-too-many", &[("hands", &words.number(*counted)), ("members", &words.number(*members))])
        }
        Contradiction::NoQuorum(_) => words.text("result-refused-no-quorum"),
        Contradiction::Missed { is_counted: true, .. } => words.text("result-refused-missed"),
        Contradiction::Missed { .. } => words.text("result-refused-out-of-reach"),
        Contradiction::Reached => words.text("result-refused-reached"),
        Contradiction::NeedsBallot => words.text("result-refused-needs-ballot"),
        Contradiction::Limit(_) => words.text("result-refused-limit"),
        Contradiction::NotStanding(name) => words.say("result-refused-not-standing", &[("name", name)]),
        Contradiction::NoTie => words.text("result-refused-no-tie"),
        Contradiction::NotAChoice => words.text("result-refused-not-a-choice"),
    }];
    if let Contradiction::NoQuorum(reasons) | Contradiction::Missed { reasons, .. } | Contradiction::Limit(reasons) = contradiction
    {
        sentences.extend(in_language(reasons, words));
    }
    sentences.join(" ")
}

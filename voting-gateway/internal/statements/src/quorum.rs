//! What is said of the quorum that a meeting's rules demand.

use voting_api::{Fraction, MajorityComparison, QuorumRule};
use voting_wording::Language;

/// States the quorum, unless any attendance is enough.
pub fn first_call(language: Language, rule: QuorumRule) -> Option<String> {
    quorum(language, "mail-notice-quorum", rule)
}

/// States the quorum after an adjournment for lack of one. `has_come` says that this is known to have happened.
pub fn second_call(language: Language, rule: QuorumRule, has_come: bool) -> String {
    let (id, without_conditions) = if has_come {
        ("mail-notice-second-call-now", "mail-notice-second-call-now-any")
    } else {
        ("mail-notice-second-call", "mail-notice-second-call-any")
    };
    quorum(language, id, rule).unwrap_or_else(|| language.text(without_conditions))
}

/// States a quorum in the sentence `id`, unless it has no condition.
fn quorum(language: Language, id: &str, rule: QuorumRule) -> Option<String> {
    let share = |share: Fraction, of: &str| {
        let id = if share.comparison == MajorityComparison::AtLeast { "mail-notice-at-least" } else { "mail-notice-more-than" };
        language.say(id, &[("part", &language.part((share.numerator, share.denominator))), ("base", &language.text(of))])
    };
    let number = |count: u32| {
        language
            .say("mail-notice-at-least", &[("part", &language.number(count)), ("base", &language.text("mail-notice-of-members"))])
    };
    let conditions = [
        rule.members.filter(|count| *count > 0).map(number),
        rule.of_members.map(|part| share(part, "mail-notice-of-members")),
        rule.of_weight.map(|part| share(part, "mail-notice-of-votes")),
    ];
    let conditions: Vec<_> = conditions.into_iter().flatten().collect();
    if conditions.is_empty() {
        return None;
    }
    let sentence = language.say(id, &[("quorum", &language.list(&conditions))]);
    Some(if rule.counts_proxies == Some(false) {
        format!("{sentence} {}", language.text("mail-notice-in-person"))
    } else {
        sentence
    })
}

//! Keeps *For* the first option of a motion, because that is how the ledger counts it.

use voting_core::count::Role;
use voting_core::count::bylaws::Bylaws;
use voting_core::count::internal::Sides;
use voting_core::election::Contest;

use crate::full::{NewContest, NewElection};

/// Says why a motion with these two options would be counted against what they say, if it would.
#[must_use]
pub fn misleading_sides(first: &str, second: &str) -> Option<String> {
    if Sides::of(first, second) == Sides::InOrder {
        return None;
    }
    Some(format!(
        "`{first}` would count for the motion and `{second}` against it: list the answer in favour first, and the one against \
         second. Voters can always abstain"
    ))
}

/// Puts *Yes* before *No* in each motion, with all that refers to its options by index. Returns a sentence for each that changed.
pub fn put_in_order(election: &mut NewElection) -> Vec<String> {
    let mut notes = Vec::new();
    for (at, contest) in election.contests.iter_mut().flatten().enumerate() {
        let Some(note) = put_question_in_order(contest) else { continue };
        notes.push(note);
        for translation in election.languages.iter_mut().flat_map(|languages| &mut languages.translations) {
            if let Some(texts) = translation.contests.get_mut(at) {
                texts.options.reverse();
            }
        }
    }
    notes
}

fn put_question_in_order(contest: &mut NewContest) -> Option<String> {
    let by_rules = || contest.rules.as_ref().is_some_and(|rules| rules.to_value()["motion"] == true);
    let is_motion = contest.motion.unwrap_or_else(by_rules);
    let [first, second] = contest.options.as_slice() else { return None };
    if !is_motion || Sides::of(&first.name, &second.name) != Sides::Reversed {
        return None;
    }
    let note = format!(
        "in `{}`, `{}` now comes before `{}`, because a motion's first option is the vote in favour",
        contest.title, second.name, first.name
    );
    contest.options.reverse();
    // An index that is out of range stays so, and is refused later.
    for shown in contest.presentations.iter_mut().flatten() {
        shown.option ^= 1;
    }
    for option in contest.withdrawn.iter_mut().flatten() {
        *option ^= 1;
    }
    Some(note)
}

/// Whether a question is carried or rejected, and elects nobody. The contest must have its clauses.
#[must_use]
pub fn is_proposal(contest: &Contest) -> bool {
    contest.roles(Bylaws::none()).iter().any(|role| matches!(role, Role::For | Role::Against))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use serde_json::{Value, json};
    use voting_core::election::CountMethodId;

    use super::*;

    /// Returns the request as it is afterwards, and the notes.
    fn ordered(mut contest: Value) -> (Value, Vec<String>) {
        contest["title"] = json!("Shed");
        contest["options"] = json!([{"name": "No", "description": "Keep it"}, {"name": "Yes", "description": "Sell it"}]);
        let german = json!({"language": "de", "contests": [{"options": [{"name": "Nein"}, {"name": "Ja"}]}]});
        let mut election = NewElection {
            contests: Some(vec![serde_json::from_value(contest).unwrap()]),
            languages: serde_json::from_value(json!({"original": "en", "translations": [german]})).unwrap(),
            ..NewElection::default()
        };
        let notes = put_in_order(&mut election);
        (json!(election), notes)
    }

    #[test]
    fn yes_moves_before_no_with_all_that_belongs_to_it() {
        let (election, notes) = ordered(json!({"method": "plurality", "motion": true, "presentations": [{"option": 0}]}));
        let contest = &election["contests"][0];
        assert_eq!(contest["options"][0], json!({"name": "Yes", "description": "Sell it"}));
        assert_eq!(contest["presentations"][0]["option"], 1);
        assert_eq!(election["languages"]["translations"][0]["contests"][0]["options"][0]["name"], "Ja");
        assert_eq!(notes, ["in `Shed`, `Yes` now comes before `No`, because a motion's first option is the vote in favour"]);
    }

    #[test]
    fn only_motions_are_reordered_also_if_their_rules_make_them_one() {
        assert_eq!(ordered(json!({"method": "plurality", "rules": {"motion": true}})).1.len(), 1);
        let (election, notes) = ordered(json!({"method": "plurality"}));
        assert_eq!(election["contests"][0]["options"][0]["name"], "No");
        assert!(notes.is_empty());
    }

    #[test]
    fn one_name_on_the_wrong_side_is_enough_to_mislead() {
        for (first, second) in [("No", "Yes"), ("No", "Sell it"), ("Nee", "Ja"), ("Yes", "Abstain"), ("Yes", "Agree")] {
            assert!(misleading_sides(first, second).is_some(), "{first}, {second}");
        }
        for (first, second) in [("Ja", "Nee"), ("Sell it", "No"), ("Sell it", "Keep it"), ("Ada", "None of the above"), ("", "")] {
            assert_eq!(misleading_sides(first, second), None, "{first}, {second}");
        }
    }

    #[test]
    fn a_proposal_has_sides_in_any_order() {
        let asks = |names: &[&str]| is_proposal(&Contest::new("Shed", CountMethodId::Plurality, names.iter().copied()));
        assert!(asks(&["No", "Yes"]) && asks(&["Yes", "No", "Next year"]));
        assert!(!asks(&["Ada", "No"]) && !asks(&["Ada", "None of the above"]));
    }
}

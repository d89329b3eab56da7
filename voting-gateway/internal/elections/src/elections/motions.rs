//! Refuses a motion whose options, in any of its languages, say something else than they would count for.

use voting_api::motions::misleading_sides;
use voting_core::election::Charter;
use voting_gateway_base::problem::Problem;

/// Checks every motion of a charter. Requests are put in order before, but an older draft, or a copy of an older election, is not.
pub fn check_sides(charter: &Charter) -> Result<(), Problem> {
    for (at, contest) in charter.definition.contests.iter().enumerate() {
        if !charter.terms.question(at).is_motion {
            continue;
        }
        let translations = charter.terms.languages().into_iter().flat_map(|languages| &languages.translations);
        let translated = translations.filter_map(|translation| translation.contests.get(at)).map(|texts| &texts.options);
        for options in std::iter::once(&contest.options).chain(translated) {
            if let [first, second] = options.as_slice()
                && let Some(reason) = misleading_sides(&first.name, &second.name)
            {
                let problem = Problem::invalid_field(format!("contests[{at}].options"), reason);
                return Err(problem.translated("reason-sides", &[("first", &first.name), ("second", &second.name)]));
            }
        }
    }
    Ok(())
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use voting_core::election::{Contest, ElectionDefinition, Question};
    use voting_core::testing::definition;

    use super::*;

    #[test]
    fn a_stored_motion_that_lists_no_first_is_refused() {
        let charter = |names: [&str; 2], is_motion: bool| {
            let definition = ElectionDefinition { contests: vec![Contest::motion("Shed", names)], ..definition(1, &[]) };
            Charter::from(definition).with_questions(Vec::new(), vec![Question { is_motion, ..Question::default() }])
        };
        let refusal = check_sides(&charter(["No", "Yes"], true)).unwrap_err();
        assert!(refusal.detail().contains("`No` would count for the motion"), "{}", refusal.detail());
        check_sides(&charter(["Yes", "No"], true)).unwrap();
        check_sides(&charter(["No", "Yes"], false)).unwrap();
    }
}

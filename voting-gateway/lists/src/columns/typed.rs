//! Validates a member who comes from a form or a program, by the rules for a row of a list.

use voting_api::MemberDetails;

use super::language;
use super::rows::{RawVoter, one_line, validate};
use super::weight::Weight;
use crate::ListedVoter;
use crate::codes::Code;
use crate::issue::{Issue, Kind, Place};
use crate::problem::Problem;

/// Returns a member's details in their stored form, or the problem that names the invalid field.
pub fn check_member(details: &MemberDetails) -> Result<ListedVoter, Problem> {
    let text = |field: &Option<String>| field.as_deref().unwrap_or_default().trim().to_owned();
    let (number, weight, language) = (text(&details.number), text(&details.weight), text(&details.language));
    let refused = |issue: Issue| {
        let field = match issue.kind {
            Kind::Nobody => return Problem::about_field(Code::InvalidMember, "number", "give a member number or an email address"),
            Kind::Address if number.contains('@') && one_line(&number).starts_with(&issue.value) => "number",
            Kind::Address | Kind::SeveralAddresses => "email",
            Kind::NumberText | Kind::NumberShortened => "number",
            Kind::NameText => "name",
            Kind::PostalText => "postal",
            _ => "weight",
        };
        Problem::about_field(Code::InvalidMember, field, issue)
    };
    let parsed = (!weight.is_empty()).then(|| Weight::parse_with(&weight, Some('.')));
    let parsed = parsed.transpose().map_err(|kind| refused(Issue::new(1, kind, &weight)))?;
    // An import overlooks a language that it does not know, because one such cell must not stop a whole list.
    let code = language::of_cell(&language);
    if code.is_none() && !language.is_empty() {
        let reason = format!("`{language:.40}` is not a code such as `en` or `de`");
        return Err(Problem::about_field(Code::InvalidMember, "language", reason));
    }
    let lines: Vec<String> = text(&details.postal).lines().map(one_line).filter(|line| !line.is_empty()).collect();
    let postal = Some(lines.join("\n")).filter(|postal| !postal.is_empty());
    let (email, name) = (text(&details.email), text(&details.name));
    validate(&Place::line(1), RawVoter { number: number.clone(), email, name, weight: parsed, language: code, postal })
        .map_err(refused)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_typed_member_is_read_like_a_row() {
        let typed = MemberDetails::named(" Ann  Lee ").with_number("17").with_email("Ann@Example.org").with_weight("2.50");
        let voter = check_member(&typed.with_language("Deutsch").with_postal("1 High Street\r\n\n Leeds ")).unwrap();
        assert_eq!((voter.label.as_str(), voter.name.as_deref()), ("17", Some("Ann Lee")));
        assert_eq!((voter.email.as_deref(), voter.language.as_deref()), (Some("ann@example.org"), Some("de")));
        assert_eq!(
            (voter.weight, voter.postal.as_deref()),
            (Some(Weight { units: 25, decimals: 1 }), Some("1 High Street\nLeeds"))
        );
    }

    #[test]
    fn the_invalid_field_is_named() {
        let ann = || MemberDetails::named("Ann").with_number("17");
        for (details, field) in [
            (MemberDetails::named("Ann"), "number"),
            (ann().with_number("--"), "number"),
            (ann().with_number("ann@host"), "number"),
            (ann().with_email("ann@example,org"), "email"),
            (ann().with_weight(0), "weight"),
            (ann().with_weight("two"), "weight"),
            (ann().with_language("Klingon"), "language"),
            (ann().with_postal("x".repeat(501)), "postal"),
            (MemberDetails::named("x".repeat(255)).with_number("17"), "name"),
        ] {
            let problem = check_member(&details).unwrap_err();
            assert!(problem.is(Code::InvalidMember) && problem.detail().starts_with(field), "{field}: {}", problem.detail());
        }
    }
}

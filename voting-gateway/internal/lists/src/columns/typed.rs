//! Validates members who come from a form or a program, by the rules for a row of a list.
//!
//! Their fields are named, so nothing is recognised by its look, and nobody is left out.

use std::collections::HashMap;

use voting_api::codes::Code;
use voting_api::{MemberDetails, MemberGroup};
use voting_gateway_base::problem::Problem;

use super::language;
use super::parsed::{ParsedList, TypedGroups};
use super::rows::{Collector, Outcome, RawVoter, one_line, validate};
use super::weight::Weight;
use crate::ListedVoter;
use crate::issue::{Issue, Kind, Place};

/// Returns a member's details in their stored form, or the problem that names the invalid field.
pub fn check_member(details: &MemberDetails) -> Result<ListedVoter, Problem> {
    let number = one_line(details.number.as_deref().unwrap_or_default());
    read_member(1, details).map_err(|issue| {
        let field = match issue.kind {
            Kind::Nobody => return Problem::about_field(Code::InvalidMember, "number", "give a member number or an email address"),
            Kind::Address if number.contains('@') && number.starts_with(&issue.value) => "number",
            Kind::Address | Kind::SeveralAddresses => "email",
            Kind::NumberText | Kind::NumberShortened => "number",
            Kind::NameText => "name",
            Kind::PostalText => "postal",
            Kind::Language => "language",
            _ => "weight",
        };
        Problem::about_field(Code::InvalidMember, field, issue)
    })
}

/// Makes a list of members. The line of each is their place, from 1.
pub fn read_members(members: &[MemberDetails]) -> ParsedList {
    let (mut collector, mut groups) = (Collector::with_capacity(members.len()), TypedGroups::default());
    let mut places = HashMap::<String, usize>::new();
    for (line, details) in (1_u64..).zip(members) {
        if collector.take(read_member(line, details), false) != Outcome::Voter {
            continue;
        }
        let mut own = Vec::with_capacity(details.groups.len());
        for MemberGroup { column, value } in &details.groups {
            let name = one_line(column);
            let place = *places.entry(name.to_lowercase()).or_insert(groups.columns.len());
            if place == groups.columns.len() {
                groups.columns.push(name);
            }
            own.push((place, value.clone()));
        }
        groups.values.push(own);
    }
    ParsedList { typed: Some(groups), ..ParsedList::of(collector) }
}

pub(super) fn read_member(line: u64, details: &MemberDetails) -> Result<ListedVoter, Issue> {
    let text = |field: &Option<String>| field.as_deref().unwrap_or_default().trim().to_owned();
    let (weight, language) = (text(&details.weight), text(&details.language));
    let parsed = (!weight.is_empty()).then(|| Weight::parse_with(&weight, Some('.')));
    let parsed = parsed.transpose().map_err(|kind| Issue::new(line, kind, &weight))?;
    // In a file, an unknown language is overlooked, because one such cell must not stop a whole list.
    let code = language::of_cell(&language);
    if code.is_none() && !language.is_empty() {
        return Err(Issue::new(line, Kind::Language, &language));
    }
    let lines: Vec<String> = text(&details.postal).lines().map(one_line).filter(|line| !line.is_empty()).collect();
    let postal = Some(lines.join("\n")).filter(|postal| !postal.is_empty());
    let (number, email, name) = (text(&details.number), text(&details.email), text(&details.name));
    validate(&Place::line(line), RawVoter { number, email, name, weight: parsed, language: code, postal })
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
    fn nothing_about_typed_members_is_guessed() {
        let numbered = |number: &str| MemberDetails::default().with_number(number);
        let list = read_members(&[
            numbered("1").in_group("weight", "90"),
            numbered("0002").in_group("Weight", "70").in_group("weight", "80"),
            numbered("3.0"),
            MemberDetails::named("Total").with_number("NULL"),
        ]);
        let voters: Vec<_> = list.list.voters.iter().map(|voter| (voter.label.as_str(), voter.weight)).collect();
        assert_eq!(voters, [("1", None), ("0002", None), ("3.0", None), ("NULL", None)]);
        assert_eq!(list.group_columns(), ["weight"]);
        assert_eq!(list.group_cells(1, &[0].into()), ["70;80"]);
    }

    #[test]
    fn invalid_members_are_named_by_their_place() {
        let ann = || MemberDetails::named("Ann").with_number("17");
        let list = read_members(&[ann(), MemberDetails::named("Ben"), ann(), ann().with_language("Klingon")]);
        let issues: Vec<_> = list.issues.iter().map(|issue| (issue.line, issue.kind)).collect();
        assert_eq!(issues, [(2, Kind::Nobody), (3, Kind::Twice), (4, Kind::Language)]);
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

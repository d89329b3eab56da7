//! Validates a correction and applies it to a voter's record.

use voting_api::Scale;
use voting_api::codes::Code;
use voting_core::election::MAX_WEIGHT;
use voting_core::text::check_paragraph;
use voting_gateway_base::problem::Problem;
use voting_gateway_lists::columns::{Weight, normalized_address, one_line, parse_language};

use super::issue::check_text;
use super::{MAX_POSTAL_BYTES, Voter};

/// New values for a voter's fields. `None` leaves a field unchanged, and an empty string clears it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Correction {
    pub name: Option<String>,
    pub weight: Option<u64>,
    /// The scale of `weight`, unless it is the roll's. If it is finer, the whole roll must follow.
    pub scale: Option<Scale>,
    pub email: Option<String>,
    pub language: Option<String>,
    pub postal: Option<String>,
    /// Why mail does not arrive.
    pub undeliverable: Option<String>,
    /// Whether the voter gets another link.
    pub has_new_link: bool,
}

impl Correction {
    pub(super) fn applied(&self, stored: &Voter) -> Result<Voter, Problem> {
        let wrong = |what: &str, reason: String| Problem::new(Code::InvalidVoter, format!("the {what} {reason}"));
        let mut voter = stored.clone();
        if let Some(name) = &self.name {
            voter.name = one_line(name);
            if !voter.name.is_empty() {
                check_text(&voter.name).map_err(|reason| wrong("name", reason))?;
            }
        }
        if let Some(units) = self.weight {
            let weight = Weight { units, decimals: self.scale.map_or(stored.decimals, Scale::decimals) };
            voter.decimals = stored.decimals.max(weight.decimals);
            voter.weight = weight.in_parts(voter.decimals);
            if !(1..=MAX_WEIGHT).contains(&voter.weight) {
                let (least, most) = (voter.scale().format(1_u64), Weight::largest(voter.decimals));
                let values: [(&str, &str); 3] = [("weight", &weight.to_string()), ("least", &least), ("most", &most.to_string())];
                return Err(Problem::worded(Code::InvalidWeight, "refusal-weight-range", &values));
            }
        }
        if let Some(undeliverable) = &self.undeliverable {
            voter.undeliverable = non_empty(one_line(undeliverable).chars().take(MAX_POSTAL_BYTES / 4).collect());
        }
        if let Some(email) = &self.email {
            let address = match email.trim() {
                "" => None,
                email => {
                    let reason = || format!("`{}` is not an email address", email.chars().take(80).collect::<String>());
                    Some(normalized_address(email).ok_or_else(|| Problem::new(Code::InvalidVoter, reason()))?)
                }
            };
            if address.as_deref() != stored.mail_address() {
                voter.undeliverable = None;
            }
            voter.email = match address {
                Some(address) if address == stored.label => None,
                None if !stored.label.contains('@') => None,
                address => Some(address.unwrap_or_default()),
            };
        }
        if let Some(language) = &self.language {
            let reason = || format!("`{}` is not a code such as `en` or `de`", language.chars().take(40).collect::<String>());
            voter.language = match language.trim() {
                "" => None,
                language => Some(parse_language(language).ok_or_else(|| wrong("language", reason()))?),
            };
        }
        if let Some(postal) = &self.postal {
            let lines: Vec<String> = postal.lines().map(one_line).filter(|line| !line.is_empty()).collect();
            voter.postal = non_empty(lines.join("\n"));
            check_paragraph(&lines.join("\n"), MAX_POSTAL_BYTES).map_err(|error| wrong("postal address", error.to_string()))?;
        }
        voter.renew_link_if_passed_on(stored);
        if self.has_new_link {
            voter.renew_link();
        }
        Ok(voter)
    }
}

fn non_empty(text: String) -> Option<String> {
    Some(text).filter(|text| !text.is_empty())
}

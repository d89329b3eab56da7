//! The names and sentences that two servers exchange. Each shows the other's on pages, in mails and in terminals.

use voting_api::{GuardAlarm, PartnerName};
use voting_core::text::{check_line, tidied};
use voting_gateway_base::problem::Problem;
use voting_gateway_rolls::organisation::Organisation;

/// The most sums, reasons and groups that an alarm lists, of each.
const MAX_CAUSES: usize = 5;
/// Enough to recognise a title or a group's name.
const MAX_NAME_BYTES: usize = 100;
const MAX_REASON_BYTES: usize = 300;

/// Cuts an alarm's sums and reasons to size. The partner quotes home's text there, and home the partner's.
pub(crate) fn bound_causes(alarm: &mut GuardAlarm) {
    alarm.sums.truncate(MAX_CAUSES);
    for sum in &mut alarm.sums {
        sum.within.truncate(MAX_CAUSES);
        sum.outside.truncate(MAX_CAUSES);
        for name in sum.question.iter_mut().chain(&mut sum.within).chain(&mut sum.outside) {
            *name = line(name, MAX_NAME_BYTES);
        }
    }
    alarm.strike_reasons.truncate(MAX_CAUSES);
    for reason in &mut alarm.strike_reasons {
        *reason = line(reason, MAX_REASON_BYTES);
    }
}

/// Returns a text as one line of at most `max_bytes`, without control characters or invisible ones.
pub(crate) fn line(text: &str, max_bytes: usize) -> String {
    // Removing a character can bring two together that NFC composes, hence the second pass.
    let once = tidied(text.get(..text.floor_char_boundary(2 * max_bytes)).unwrap_or_default());
    let twice = tidied(&once);
    twice.get(..twice.floor_char_boundary(max_bytes)).unwrap_or_default().trim_end().to_owned()
}

/// Returns the name by which this server introduces itself. `office` stands in until the organisation has one.
pub(crate) async fn own_name(organisation: &Organisation, office: &str) -> Result<String, Problem> {
    let name = line(&organisation.profile().await?.name, PartnerName::MAX_BYTES);
    Ok(if name.is_empty() { line(office, PartnerName::MAX_BYTES) } else { name })
}

/// Whether an election can name this partner as a trustee, and read the same name and address back.
pub(crate) fn can_be_trustee(partner: &PartnerName) -> bool {
    check_line(&partner.name, PartnerName::MAX_BYTES).is_ok()
        && partner.url.len() <= PartnerName::MAX_BYTES
        && !partner.url.ends_with('/')
        && PartnerName::parse(&partner.to_string()).as_ref() == Some(partner)
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn an_address_must_fit_a_trustees_name() {
        let long = format!("https://{}.example", "a".repeat(PartnerName::MAX_BYTES));
        for url in [long.as_str(), "https://a.example/", "https://a.example (https://b.example", "javascript:go()"] {
            assert!(!can_be_trustee(&PartnerName::new("Riverside", url)), "{url}");
        }
    }

    proptest! {
        #[test]
        fn any_text_becomes_a_name(text in "R[a-z é(\u{301}\u{202e}\u{200b}\u{200d}\u{1b}\n😀]{0,200}") {
            prop_assert!(can_be_trustee(&PartnerName::new(line(&text, PartnerName::MAX_BYTES), "https://vote.example")));
        }
    }
}

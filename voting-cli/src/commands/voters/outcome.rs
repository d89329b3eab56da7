//! What a run of `voting voters invite`, `remind` or `mail-result` has achieved.

use std::collections::HashSet;

use serde::Serialize;
use voting_client::api::MailedVoter;
use voting_client::office::Delivery;

use crate::output::{fields, pluralize};

/// Maximum number of unreached voters to print. JSON has them all.
const LISTED_MAX: usize = 20;

/// The numbers are voters.
#[derive(Debug, Default, Serialize)]
pub(super) struct Outcome {
    /// The number of the mailing.
    mailing: u32,
    sent: u64,
    /// An earlier run has written to them.
    before: u64,
    voted: u64,
    no_question: u64,
    /// Their email has not gone out yet.
    waiting: u64,
    unreached: Vec<Unreached>,
}

#[derive(Debug, Serialize)]
struct Unreached {
    label: String,
    name: String,
    email: Option<String>,
    reason: String,
}

impl Outcome {
    /// `known` has the label and the time of each record that the mailing had before this run.
    pub(super) fn of(mailing: u32, records: Vec<MailedVoter>, known: &HashSet<(String, String)>, delivery: &Delivery) -> Self {
        let mut outcome = Self { mailing, waiting: delivery.unsent, ..Self::default() };
        for MailedVoter { label, name, email, state, reason, at, .. } in records {
            match state.as_str() {
                "sent" if known.contains(&(label.clone(), at.clone())) => outcome.before += 1,
                "sent" => outcome.sent += 1,
                "voted" => outcome.voted += 1,
                "no-question" => outcome.no_question += 1,
                "no-address" => outcome.unreached.push(Unreached { label, name, email, reason: "no email address".to_owned() }),
                "refused" | "undeliverable" => {
                    let reason = reason.unwrap_or_else(|| "an earlier email has bounced".to_owned());
                    outcome.unreached.push(Unreached { label, name, email, reason });
                }
                _ => {}
            }
        }
        outcome.unreached.sort_by(|one, other| one.name.cmp(&other.name).then_with(|| one.label.cmp(&other.label)));
        outcome
    }

    pub(super) fn has_unreached(&self) -> bool {
        !self.unreached.is_empty()
    }

    pub(super) fn describe(&self) -> String {
        let others = [
            ("had it before", self.before),
            ("have voted", self.voted),
            ("no question", self.no_question),
            ("still waiting", self.waiting),
            ("not reached", self.unreached.len() as u64),
        ];
        let counts = [("sent to", self.sent)].into_iter().chain(others.into_iter().filter(|(_, count)| *count > 0));
        let rows: Vec<_> = counts.map(|(name, count)| (name, pluralize(count, "voter", "voters"))).collect();
        let mut lines: Vec<String> = self.unreached.iter().take(LISTED_MAX).map(Unreached::describe).collect();
        if self.unreached.len() > LISTED_MAX {
            lines.push(format!("  and {} more; --output json lists them all", self.unreached.len() - LISTED_MAX));
        }
        fields(&rows) + &lines.join("\n")
    }
}

impl Unreached {
    fn describe(&self) -> String {
        let address = self.email.as_ref().filter(|email| **email != self.label).map(|email| format!("<{email}>"));
        let who = [self.label.as_str(), self.name.as_str(), address.as_deref().unwrap_or_default()];
        let who: Vec<&str> = who.into_iter().filter(|part| !part.is_empty()).collect();
        // The reason is the word of somebody else's mail server, and must not pass for a line of ours.
        format!("  {}: {}", who.join(" "), self.reason).replace('\n', " ")
    }
}

//! Voting links and rolls as tables, for a mail merge, another mail program or a spreadsheet.

use voting_client::office::{Invitation, RollEntry};
use voting_gateway_base::table::table;

/// Formats voting links as CSV. No cell runs as a formula, and a byte order mark tells spreadsheets that the text is UTF-8.
#[must_use]
pub fn links_csv(invitations: &[Invitation]) -> String {
    let row = |to: &Invitation| {
        let (email, postal) = (to.email.clone().unwrap_or_default(), to.postal.clone().unwrap_or_default());
        [to.label.clone(), to.name.clone(), email, postal, to.code.clone(), to.link.clone()]
    };
    format!("\u{feff}{}", table(["label", "name", "email", "postal_address", "code", "link"], invitations.iter().map(row)))
}

/// Formats a roll as CSV, in the same way as [`links_csv`]. What the roll does not tell stays empty.
#[must_use]
pub fn roll_csv(voters: &[RollEntry]) -> String {
    let row = |voter: &RollEntry| {
        let [email, postal, language, undeliverable] =
            [&voter.email, &voter.postal, &voter.language, &voter.undeliverable].map(|text| text.clone().unwrap_or_default());
        let invitation = voter.invitation.map_or("", |state| state.as_str()).to_owned();
        let voted = voter.turnout().unwrap_or_default().to_owned();
        [voter.label.clone(), voter.name.clone(), email, postal, language, voter.weight.clone(), invitation, undeliverable, voted]
    };
    let headings = ["label", "name", "email", "postal_address", "language", "weight", "invitation", "undeliverable", "voted"];
    format!("\u{feff}{}", table(headings, voters.iter().map(row)))
}

//! Voting links as a table, for a mail merge or another mail program.

use voting_client::office::Invitation;

use crate::table::table;

/// Formats voting links as CSV. No cell runs as a formula, and a byte order mark tells spreadsheets that the text is UTF-8.
#[must_use]
pub fn links_csv(invitations: &[Invitation]) -> String {
    let row = |to: &Invitation| {
        let (email, postal) = (to.email.clone().unwrap_or_default(), to.postal.clone().unwrap_or_default());
        [to.label.clone(), to.name.clone(), email, postal, to.code.clone(), to.link.clone()]
    };
    format!("\u{feff}{}", table(["label", "name", "email", "postal_address", "code", "link"], invitations.iter().map(row)))
}

//! The voters' personal links, as an organiser hands them out.

use voting_client::office::{Election, Invitation};

use crate::exit::Result;

pub(crate) const KEEP_SECRET: &str = "Keep these links secret: anyone who has one can vote in that voter's place.";

/// Returns everybody's complete link, in the order of their names.
pub(crate) async fn of(election: &Election) -> Result<Vec<Invitation>> {
    let mut links = election.invitations().await?;
    links.sort_by(|one, other| one.name.cmp(&other.name).then_with(|| one.label.cmp(&other.label)));
    for to in &mut links {
        election.client().complete_link(&mut to.link);
    }
    Ok(links)
}

pub(crate) fn describe(to: &Invitation) -> String {
    let who = if to.name.is_empty() || to.name == to.label { to.label.clone() } else { format!("{} ({})", to.name, to.label) };
    format!("{}  {who}", to.link)
}

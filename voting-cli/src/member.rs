//! Finds a member by their link, and words their attendance and proxies.

use voting_client::api::full::{MeetingMember, Standing};
use voting_client::api::{FactCorrection, ProxyWarning, distinguished};
use voting_client::{Link, Voter};

use crate::client::Client;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::output::fields;

/// Prints the warnings about proxies under which nobody may vote.
pub(crate) fn warn_of_proxies(warnings: &[ProxyWarning], context: &Context) {
    warnings.iter().for_each(|warning| context.out.warn(&warning.message));
}

/// Returns the member whose link this is, or `None` if it is no link.
pub(crate) async fn by_link(typed: &str, context: &Context) -> Result<Option<Voter>> {
    let Some(link) = Link::parse(typed)? else { return Ok(None) };
    Ok(Some(Client::new(&link.server, context.out)?.with_link(typed).await?))
}

/// Fails if a link stands where other members are named.
pub(crate) fn refuse_link(typed: &str) -> Result<()> {
    match Link::parse(typed)? {
        Some(_) => {
            Err(CliError::usage("a link acts only for its own member", "leave the members out, or name the meeting instead"))
        }
        None => Ok(()),
    }
}

/// Formats a member's own attendance and proxies.
pub(crate) fn describe_standing(standing: &Standing, has_attendance: bool) -> String {
    let is_member = standing.representative != Some(true);
    let role = if is_member { "member" } else { "representative" };
    let mut rows = vec![(role, distinguished(&standing.name, standing.distinction.as_deref()))];
    rows.extend(has_attendance.then(|| ("attendance", if standing.present { "checked in" } else { "checked out" }.to_owned())));
    let proxy = match (&standing.holder, &standing.declined) {
        (Some(holder), _) => Some(format!("held by {}", distinguished(holder, standing.holder_distinction.as_deref()))),
        (None, Some(last)) => Some(format!("none: {} has declined it", distinguished(&last.holder, last.distinction.as_deref()))),
        (None, None) => (is_member && !has_attendance).then(|| "none".to_owned()),
    };
    rows.extend(proxy.map(|proxy| ("your proxy", proxy)));
    rows.extend(standing.holds.iter().map(|proxy| ("you represent", distinguished(&proxy.name, proxy.distinction.as_deref()))));
    fields(&rows)
}

/// Names a member in a list: their number or address, and their name if they have one.
pub(crate) fn who(label: &str, name: &str) -> String {
    format!("{label} {name}").trim_end().to_owned()
}

/// Names a member with what has changed about them, in one line.
pub(crate) fn describe_changes<'a>(label: &str, name: &str, changes: impl IntoIterator<Item = &'a FactCorrection>) -> String {
    let shown = |value: &str| if value.is_empty() { "nothing".to_owned() } else { format!("`{}`", value.replace('\n', ", ")) };
    let describe = |FactCorrection { fact, old, new }: &FactCorrection| format!("{fact} {} → {}", shown(old), shown(new));
    let changes: Vec<_> = changes.into_iter().map(describe).collect();
    let member = who(label, name);
    if changes.is_empty() { member } else { format!("{member}: {}", changes.join("; ")) }
}

/// Names the holder of a member's proxy, if there is one.
pub(crate) fn holder_of(member: &MeetingMember) -> String {
    member.holder.as_ref().map_or_else(String::new, |holder| who(&holder.label, &holder.name))
}

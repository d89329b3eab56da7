//! Tells an organiser when a link may be in the wrong hands, and what replacing it does not undo.

use voting_client::office::Election;
use voting_gateway::api::{AddressCheck, AddressFindings, CardEventKind, CardLink, CardVoter, LinkRemedy};

use crate::lists::quoted;
use crate::member::describe_changes;
use crate::output::{Output, pluralize};

/// Returns a voter's entry. Advice is no reason to fail a command, and an older gateway has no cards.
pub(crate) async fn entry(election: &Election, label: &str) -> Option<CardVoter> {
    election.card(label).await.ok()?.elections.pop()?.voter
}

const ATTENDED: &str = "they have been checked in. The attendance list and the minutes always use the name that is on the roll now, \
                        even for earlier votes. If somebody else attended under this number, check them out and say so in the minutes";

/// Says what has become of a voter's link after a correction of the entry `before`, and offers a new one if an address has changed.
///
/// Returns the entry afterwards, if it has a link that can be replaced.
pub(crate) async fn after_correction(election: &Election, before: Option<&CardVoter>, out: &Output) -> Option<CardVoter> {
    let before = before?;
    let now = entry(election, &before.label).await?;
    if now.link == CardLink::Over && now.name != before.name {
        out.warn("voting is over, and lists and minutes now show the new name for whatever was done under this number");
    }
    if matches!(now.link, CardLink::OwnKey | CardLink::Over | CardLink::Struck | CardLink::Frozen) {
        return None;
    }
    // The buyer of a flat gets letters at the seller's address, so there a new name counts too.
    let has_moved = now.email != before.email || (now.email.is_none() && (now.postal != before.postal || now.name != before.name));
    let may_be_out = now.link != CardLink::NotAnnounced || now.link_also_at.is_some() || !before.history.is_empty();
    if last_replacement(&now) != last_replacement(before) {
        let command = hand_over(election, &now);
        out.warn(format!(
            "their name and their address have both changed, so their link was replaced. Give them the new one: {command}"
        ));
        warn_of_use(election, &now, out);
        return Some(now);
    }
    if now.name != before.name && now.link_use.as_ref().is_some_and(|used| used.has_attended) {
        out.warn(ATTENDED);
    }
    if has_moved && may_be_out {
        let place = now.link_also_at.as_ref().map(|address| format!(", and still works at {address}"));
        out.note(format!(
            "their link has not changed{}; if somebody else may have it, replace it: {} --new-link",
            place.unwrap_or_default(),
            hand_over(election, &now)
        ));
    }
    Some(now)
}

fn last_replacement(voter: &CardVoter) -> Option<&str> {
    voter.history.iter().find(|event| event.kind == CardEventKind::LinkReplaced).map(|event| event.at.as_str())
}

/// Returns the command that gets a voter's link to them.
fn hand_over(election: &Election, voter: &CardVoter) -> String {
    let verb = if voter.link == CardLink::Mailable { "send" } else { "code" };
    format!("voting members {verb} {} --election {}", quoted(&voter.label), election.id())
}

/// Warns of what was done in a voter's name before their link was replaced.
pub(crate) fn warn_of_use(election: &Election, voter: &CardVoter, out: &Output) {
    let Some(used) = &voter.link_use else { return };
    let id = election.id();
    let remedy = match used.remedy {
        Some(LinkRemedy::VoteAgain) => "they can vote with the new link, and that ballot counts instead".to_owned(),
        Some(LinkRemedy::Paper) => "have them vote on paper, and that ballot counts: see `voting paper --help`".to_owned(),
        Some(LinkRemedy::RepeatVote) => "the vote can be held again: see `voting meetings repeat --help`".to_owned(),
        Some(LinkRemedy::ReplaceElection) => format!("only a new election lets them vote: voting elections replace {id}"),
        _ => "they cannot vote online".to_owned(),
    };
    if used.has_voted {
        out.warn(format!("a ballot has already been cast in their name, and it still counts. If it was not theirs, {remedy}"));
    }
    if used.has_voted_on_paper {
        out.warn(
            "they are marked as having voted on paper, and a new link does not change that. If that ballot should not count, take it \
             out and remove the mark; an online ballot that it replaced then counts again. See `voting paper unmark --help`",
        );
    }
    if used.is_tied_to_device {
        let advice = if used.has_voted { String::new() } else { format!(". If that is not theirs, {remedy}") };
        out.warn(format!("the new link lets them vote only on the device that used the old one{advice}"));
    }
    if used.has_given_proxy {
        out.warn(format!(
            "a proxy has been given in their name, and it still applies. If they did not give it, they can take it back with the new \
             link, or you can: voting meetings proxy {id} {} --revoke",
            quoted(&voter.label)
        ));
    }
    if used.holds_proxies {
        out.warn(format!(
            "they hold proxies for other members, and anyone with the new link can use them. If their number now belongs to \
             somebody else, end each proxy first: voting elections proxy {id} MEMBER --revoke"
        ));
    }
    if used.has_attended {
        out.warn(ATTENDED);
    }
    if used.has_voted_as_proxy {
        out.warn(
            "ballots have been cast under proxies that they hold, and still count. While voting is open, those members can replace \
             them by voting themselves",
        );
    }
}

/// Warns of the voters whose address differs from the member list's, or whose link went to an earlier address or name.
pub(crate) async fn warn_of_addresses(election: &Election, out: &Output) {
    let id = election.id();
    let check: AddressCheck = match election.client().get(&format!("/elections/{id}/addresses")).await {
        Ok(check) => check,
        // An older gateway cannot check, and a program's token may run an election whose roll it may not read.
        Err(error) if error.has_code("no_such_route") || error.has_code("scope_required") => return,
        Err(error) => return out.warn(format!("the roll could not be compared with the member list: {error}")),
    };
    if check.outdated.count > 0 {
        out.warn(format!(
            "the member list has a different address or name for {} on this roll:{}\n\
             To correct the roll: voting voters edit {id} MEMBER --email ADDRESS (or --postal, or --name)",
            pluralize(check.outdated.count, "voter", "voters"),
            lines(&check.outdated)
        ));
    }
    if check.mailed_elsewhere.count > 0 {
        out.warn(format!(
            "{} mailed to an earlier address, and can still be used there:{}\n\
             If somebody else may have one, replace it: voting members send MEMBER --election {id} --new-link",
            pluralize(check.mailed_elsewhere.count, "link was", "links were"),
            lines(&check.mailed_elsewhere)
        ));
    }
    if check.renamed.count > 0 {
        out.warn(format!(
            "{} a new name, but the link that was handed out under the old name still works:{}\n\
             If that was a different person, replace it: voting members code MEMBER --election {id} --new-link",
            pluralize(check.renamed.count, "voter has", "voters have"),
            lines(&check.renamed)
        ));
    }
}

fn lines(findings: &AddressFindings) -> String {
    let mut text = String::new();
    for voter in &findings.first {
        text += &format!("\n  {}", describe_changes(&voter.label, &voter.name, &voter.facts));
    }
    let rest = findings.count.saturating_sub(findings.first.len() as u64);
    if rest > 0 {
        text += &format!("\n  and {rest} more");
    }
    text
}

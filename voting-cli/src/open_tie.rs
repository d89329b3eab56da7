//! Shows a tie to the person who must decide it, whether in an election or in the count of a file.

use voting_client::api::{AskedFor, OpenTieModel, PickedFor};

use crate::decisions::describe_purpose;
use crate::output::join_with_and;

pub(crate) fn describe(tie: &OpenTieModel) -> String {
    let mut lines = vec![what_to_pick(tie)];
    for choice in tie.choices.iter().flatten() {
        let named = swap_if_asked_for_winner(tie, &choice.picked);
        lines.push(format!("  {}: {}", names_of(tie, &named), choice.leads_to));
    }
    format!("{}{}\n", describe_tied(tie), lines.join("\n"))
}

pub(crate) fn describe_tied(tie: &OpenTieModel) -> String {
    let mut lines = vec![format!("In `{}`, these are tied:", tie.title)];
    for tied in &tie.among {
        let name = &tied.name;
        lines.push(match &tied.figure {
            Some(figure) => format!("  {name} ({figure})"),
            None => format!("  {name}"),
        });
    }
    if let Some(stake) = tie.stake.as_ref().filter(|_| tie.ask_for.is_none()) {
        lines.push(stake.clone());
    }
    lines.join("\n") + "\n"
}

pub(crate) fn what_to_pick(tie: &OpenTieModel) -> String {
    if has_one_winner(tie) { "Who wins?".to_owned() } else { format!("Pick {} of them {}.", tie.places, picked_for(tie)) }
}

pub(crate) fn has_one_winner(tie: &OpenTieModel) -> bool {
    tie.ask_for == Some(AskedFor::Winner) || (tie.purpose == PickedFor::Election && tie.places == 1)
}

/// Where the tie asks for the winner, the decision picks the other one. This turns either into the other.
pub(crate) fn swap_if_asked_for_winner(tie: &OpenTieModel, indexes: &[u16]) -> Vec<u16> {
    if tie.ask_for != Some(AskedFor::Winner) {
        return indexes.to_vec();
    }
    tie.among.iter().map(|tied| tied.index).filter(|index| !indexes.contains(index)).collect()
}

pub(crate) fn picked_for(tie: &OpenTieModel) -> &'static str {
    describe_purpose(tie.purpose, tie.ask_for == Some(AskedFor::GivingWay))
}

pub(crate) fn names_of(tie: &OpenTieModel, indexes: &[u16]) -> String {
    let tied = indexes.iter().filter_map(|index| tie.among.iter().find(|tied| tied.index == *index));
    let names: Vec<_> = tied.map(|tied| tied.name.as_str()).collect();
    join_with_and(names.as_slice())
}

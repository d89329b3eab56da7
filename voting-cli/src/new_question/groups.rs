//! Says who is in the groups that a question's rules name.

use std::str::FromStr;

use voting_client::api::{GroupColumn, MemberGroup, NewAudience};
use voting_client::naming::is_same_title;
use voting_client::office::Meeting;

use crate::client::Client;
use crate::exit::{CliError, Result};

/// The value of `--among`.
#[derive(Debug, Clone)]
pub(super) struct Among {
    name: String,
    group: MemberGroup,
}

impl FromStr for Among {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let read = || {
            let (left, value) = text.split_once('=')?;
            let (name, column) = left.rsplit_once(':')?;
            Some(Self { name: name.trim().to_owned(), group: MemberGroup::new(column.trim(), value.trim()) })
        };
        read().ok_or("write the name in the rules and a group of the member list, as in Clergy:Order=Priest")
    }
}

/// Describes the groups with these `names`, except those that the meeting already has. Returns `None` if none is left.
pub(super) async fn describe(
    names: Vec<String>,
    given: &[Among],
    client: &Client,
    meeting: Option<&Meeting>,
) -> Result<Option<Vec<NewAudience>>> {
    if let Some(stray) = given.iter().find(|among| !names.iter().any(|name| is_same_title(&among.name, name))) {
        let next = if names.is_empty() { "leave out --among".to_owned() } else { format!("choose one of: {}", names.join(", ")) };
        return Err(CliError::usage(format!("the rules name no group `{}`", stray.name), next));
    }
    let chosen = |name: String| {
        let groups = given.iter().filter(|among| is_same_title(&among.name, &name)).map(|among| among.group.clone()).collect();
        NewAudience { name: Some(name), groups, except: Vec::new() }
    };
    let mut all: Vec<NewAudience> = names.into_iter().map(chosen).collect();
    if let Some(meeting) = meeting.filter(|_| has_open(&all)) {
        let known = meeting.audiences().await?;
        all.retain(|group| !group.groups.is_empty() || known.iter().all(|other| Some(&other.name) != group.name.as_ref()));
    }
    if has_open(&all) {
        let columns = client.office().members().summary().await?.columns;
        for group in all.iter_mut().filter(|group| group.groups.is_empty()) {
            group.groups.push(namesake(group.name.as_deref().unwrap_or_default(), &columns)?);
        }
    }
    Ok(Some(all).filter(|all| !all.is_empty()))
}

fn has_open(all: &[NewAudience]) -> bool {
    all.iter().any(|group| group.groups.is_empty())
}

/// Finds the member list's only group with this name.
fn namesake(name: &str, columns: &[GroupColumn]) -> Result<MemberGroup> {
    let all = columns.iter().flat_map(|column| column.groups.iter().map(move |group| MemberGroup::new(&column.name, &group.value)));
    let found: Vec<MemberGroup> = all.filter(|group| is_same_title(name, &group.value)).collect();
    let many = match found.as_slice() {
        [only] => return Ok(only.clone()),
        [] => "none",
        _ => "several",
    };
    Err(CliError::usage(
        format!("the rules name the group `{name}`, and the member list has {many} of that name"),
        format!("say who is in it with --among '{name}:COLUMN=VALUE'; `voting members show` lists the groups"),
    ))
}

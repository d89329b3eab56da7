//! Finds the election, question or option that a user names. An election is named by its title, its id, or a prefix of either.

use voting_client::api::WordingPlace;
use voting_client::naming::{Named, matching};
use voting_client::office::Election;
use voting_client::partner::GuardedLink;
use voting_client::voter::option_named;
use voting_client::{Link, ViewingLink};
use voting_core::count::Lot;
use voting_core::election::{Contest, Order};
use voting_core::{Digest, ElectionId};
use voting_gateway::api::full::{Meeting, MeetingVote};
use voting_gateway::api::{AgendaItem, ParsedListItem, ServerReason};

use crate::client::Client;
use crate::context::Context;
use crate::exit::{CliError, Result};

/// Maximum number of elections listed when a name is ambiguous.
const LISTED_MAX: usize = 10;

/// An election, a meeting, a vote or an item of an agenda that a user may mean.
#[derive(Debug, Clone)]
pub(crate) struct Listed {
    id: ElectionId,
    title: String,
    phase: String,
    /// Whether it is a vote or an election that has given way to another, which may have its title.
    is_superseded: bool,
}

impl Listed {
    fn of_election(election: &ParsedListItem) -> Self {
        let is_superseded = election.full.replaced_by.is_some();
        Self { id: election.id, title: election.full.title.clone(), phase: election.phase.to_string(), is_superseded }
    }

    pub(crate) fn of_meeting(meeting: &Meeting) -> Option<Self> {
        Some(Self {
            id: meeting.id.parse().ok()?,
            title: meeting.title.clone(),
            phase: meeting.phase.clone(),
            is_superseded: false,
        })
    }

    /// Lists a meeting's votes under every title that they have had, the newest first.
    pub(crate) fn of_votes(meeting: &Meeting) -> Vec<Self> {
        let mut listed = Vec::new();
        for vote in &meeting.votes {
            let Some(original) = Self::of_vote(vote) else { continue };
            for made in meeting.corrections.iter().rev() {
                if made.election_id == vote.id && made.place == WordingPlace::Title {
                    listed.push(Self { title: made.corrected.clone(), ..original.clone() });
                }
            }
            listed.push(original);
        }
        listed
    }

    fn of_vote(vote: &MeetingVote) -> Option<Self> {
        let reason = vote.cancel_reason.as_deref().and_then(ServerReason::of);
        let is_superseded = matches!(reason, Some(ServerReason::Amended | ServerReason::DecidedWithoutBallot));
        Some(Self { id: vote.id.parse().ok()?, title: vote.title.clone(), phase: vote.phase.clone(), is_superseded })
    }

    pub(crate) fn of_item(item: &AgendaItem, status: &str) -> Option<Self> {
        Some(Self { id: item.id.parse().ok()?, title: item.title.clone(), phase: status.to_owned(), is_superseded: false })
    }
}

impl Named for Listed {
    fn id(&self) -> ElectionId {
        self.id
    }

    fn title(&self) -> &str {
        &self.title
    }
}

/// Resolves the name that the user typed to the id of an election or a meeting, or else of a meeting's vote.
pub(crate) async fn resolve(client: &Client, typed: &str) -> Result<ElectionId> {
    if let Ok(id) = typed.trim().parse() {
        return Ok(id);
    }
    let mut listed: Vec<_> = client.elections().await?.iter().map(Listed::of_election).collect();
    // An older gateway has no meetings, and a token may be unable to list them.
    let meetings = match client.meetings_full().await {
        Err(voting_client::Error::Refused(problem)) if problem.status < 500 => Vec::new(),
        meetings => meetings?,
    };
    listed.extend(meetings.iter().filter_map(Listed::of_meeting));
    if matching(&listed, typed).is_empty() {
        listed = meetings.iter().flat_map(Listed::of_votes).collect();
    }
    pick(&listed, typed)
}

/// Returns a client that may read the election that a user names, and its id. A voting link or a viewing link names it too, and
/// shows it even if it is for members only.
pub(crate) async fn readable(context: &Context, typed: &str) -> Result<(Client, ElectionId)> {
    if GuardedLink::parse(typed).is_some() {
        let next =
            "to recount the partner's copy, give this address to `voting export`; otherwise name the election at its own server";
        return Err(CliError::usage("this is the address of a partner's page", next));
    }
    if let Some(link) = ViewingLink::parse(typed) {
        return Ok((Client::new(&link.server, context.out)?.with_pass(&link.pass), link.election));
    }
    if let Some(link) = Link::parse(typed)? {
        return Ok((Client::new(&link.server, context.out)?.for_voter(typed).await?, link.election));
    }
    let client = context.client()?;
    let id = resolve(&client, typed).await?;
    Ok((client, id))
}

/// Returns the handle of the election that an organiser names.
pub(crate) async fn managed(client: &Client, typed: &str) -> Result<Election> {
    client.signed_in().await?;
    Ok(client.office().election(resolve(client, typed).await?))
}

fn pick(elections: &[Listed], typed: &str) -> Result<ElectionId> {
    pick_a("election", elections, typed, "`voting elections list` shows them; drafts are shown to those who run them, signed in")
}

/// Finds the one that the user means. `kind` says what they are, and `next` where to see them.
pub(crate) fn pick_a(kind: &str, listed: &[Listed], typed: &str, next: &str) -> Result<ElectionId> {
    let mut found = matching(listed, typed);
    // A prefix or an id can match several titles of one vote.
    found.dedup_by_key(|one| one.id);
    // The title of an amended motion means the vote on its final wording, and that of a replaced election its replacement.
    let titles: Vec<_> = found.iter().filter(|one| !one.is_superseded).map(|one| one.title.clone()).collect();
    found.retain(|one| !(one.is_superseded && titles.contains(&one.title)));
    match found.as_slice() {
        [one] => Ok(one.id),
        [] => Err(CliError::usage(format!("there is no {kind} `{typed}` that you may see"), next)),
        several => {
            let line = |election: &&Listed| format!("\n  {} ({}) {}", election.title(), election.phase, election.id);
            let mut lines: String = several.iter().take(LISTED_MAX).map(line).collect();
            if several.len() > LISTED_MAX {
                lines.push_str(&format!("\n  … and {} more", several.len() - LISTED_MAX));
            }
            Err(CliError::usage(
                format!("`{typed}` can mean {} {kind}s:{lines}", several.len()),
                "type more of the title, or the id",
            ))
        }
    }
}

/// Finds a contest's index by its title or its number from 1. An election's only contest need not be named.
pub(crate) fn find_question(contests: &[Contest], wanted: Option<&str>) -> Result<usize> {
    let found = match wanted {
        None if contests.len() == 1 => Some(0),
        None => None,
        Some(wanted) => {
            let number = wanted.parse::<usize>().ok().and_then(|number| number.checked_sub(1)).filter(|at| *at < contests.len());
            contests.iter().position(|contest| contest.title.to_lowercase() == wanted.to_lowercase()).or(number)
        }
    };
    found.ok_or_else(|| {
        let titles: Vec<String> =
            (1..).zip(contests).map(|(number, contest): (u32, _)| format!("{number} {}", contest.title)).collect();
        let what = wanted.map_or_else(
            || format!("the election has {} questions", contests.len()),
            |wanted| format!("no question is called `{wanted}`"),
        );
        CliError::usage(what, format!("choose one with --question: {}", titles.join(", ")))
    })
}

/// Finds an option's index by exact name, else ignoring case and joiners, else by its number from 1.
pub(crate) fn find_option(contest: &Contest, lot: Lot, typed: &str) -> Result<u16> {
    let number = || typed.parse::<u16>().ok()?.checked_sub(1).filter(|at| usize::from(*at) < contest.options.len());
    option_named(contest, typed).or_else(number).ok_or_else(|| {
        let list: Vec<_> = options_in_order(contest, lot).map(|(at, name)| format!("{} {name}", at + 1)).collect();
        CliError::usage(format!("`{typed}` is not an option in `{}`", contest.title), format!("choose one of: {}", list.join(", ")))
    })
}

/// Like [`find_option`], but an error lists the options in their listed order.
pub(crate) fn find_listed_option(contest: &Contest, typed: &str) -> Result<u16> {
    find_option(&contest.clone().with_order(Order::Listed), Lot { seed: Digest::ZERO, contest: 0 }, typed)
}

/// Returns the options in this voter's order, each with its index.
pub(crate) fn options_in_order(contest: &Contest, lot: Lot) -> impl Iterator<Item = (usize, &str)> {
    let places = contest.display_order(lot).into_iter().map(usize::from);
    places.filter_map(|at| Some((at, contest.options.get(at)?.name.as_str())))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn list<const N: usize>(elections: [(u8, &str); N]) -> [Listed; N] {
        elections.map(|(id, title)| {
            let item = serde_json::from_value(json!({
                "id": ElectionId([id; 16]), "title": title, "phase": "open",
                "start_date": "2026-05-01T08:00:00Z", "end_date": "2026-05-02T08:00:00Z",
            }));
            Listed::of_election(&item.unwrap())
        })
    }

    #[test]
    fn an_election_is_named_by_its_title_its_id_or_the_beginning_of_either() {
        let elections = list([(0xaa, "Board"), (0xbb, "Budget 2026"), (0xbc, "Board of trustees")]);
        for (typed, id) in [
            ("board", 0xaa), // the whole title wins over the beginning of another
            ("Board of", 0xbc),
            (" budget ", 0xbb),
            ("bu", 0xbb),
            ("bbbb", 0xbb),
            ("BCBC", 0xbc),
        ] {
            assert_eq!(pick(&elections, typed).unwrap(), ElectionId([id; 16]), "{typed}");
        }
        for nothing in ["", "  ", "aa", "oard", "Budget 2027"] {
            assert!(pick(&elections, nothing).unwrap_err().what.contains("no election"), "{nothing:?}");
        }
    }

    #[test]
    fn several_that_fit_are_listed_to_choose_from() {
        let elections = list([(0xaa, "Budget"), (0xbb, "budget"), (0xbc, "Budget 2026")]);
        let exact = pick(&elections, "Budget").unwrap_err();
        assert!(exact.what.contains("2 elections") && !exact.what.contains("2026"), "{exact:?}");
        let by_prefix = pick(&elections, "Budg").unwrap_err();
        let line = format!("Budget 2026 (open) {}", ElectionId([0xbc; 16]));
        assert!(by_prefix.what.contains("3 elections") && by_prefix.what.contains(&line), "{by_prefix:?}");
        let many = list([1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12].map(|id| (id, "x")));
        assert!(pick(&many, "x").unwrap_err().what.contains("and 2 more"));
        // A word that is the beginning of a title and of an id could be meant either way.
        let either = list([(0xde, "Board"), (0xbb, "Dededed")]);
        assert!(pick(&either, "dede").unwrap_err().what.contains("2 elections"));
    }

    #[test]
    fn titles_are_compared_as_people_type_them() {
        let elections = list([(1, "Élection de l’assemblée"), (2, "Große Änderung"), (3, "Oui\u{a0}?"), (4, "علی\u{200c}رضا")]);
        for (typed, id) in [
            ("e\u{301}lection de l'assemble\u{301}e", 1),
            ("ÉLECTION", 1),
            ("GROSSE A\u{308}nderung", 2),
            ("oui ?", 3),
            ("علیرضا", 4),
        ] {
            assert_eq!(pick(&elections, typed).unwrap(), ElectionId([id; 16]), "{typed}");
        }
        assert!(pick(&elections, "election").is_err(), "another letter is another title");
    }
}

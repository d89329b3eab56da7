//! `voting elections fill-vacancy`: lists who holds each post, and sets up an election for vacant seats.

use voting_client::office::Election;
use voting_gateway::api::full::{NewVacancyElection, PostHolders};

use super::ElectionArg;
use crate::client::Client;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::naming::managed;
use crate::output::pluralize;

const AFTER_MOTION: &str = "A post that was filled by a vote for or against is not listed, and needs an ordinary new election.";

/// Set up a new election for a vacant seat, or after a resignation (organisers).
///
/// It follows a published result, or a meeting that is over. The draft has that one post, its open seats and the same voters, and no
/// candidates yet. Those who stay in office count towards the limits, and reserved and named seats stay so.
///
/// Without --question or --resigned, the command lists the posts and who holds them.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting elections fill-vacancy \"Board 2026\" --resigned \"Ada Clark\"
  voting elections fill-vacancy \"Board 2026\" --question Treasurer
  voting elections fill-vacancy \"Annual Meeting\"                   only lists the posts")]
pub(super) struct Args {
    #[command(flatten)]
    which: ElectionArg,
    /// The post, by its title or its number in the list
    #[arg(long, value_name = "QUESTION")]
    question: Option<String>,
    /// A winner who has left; repeat for each one, including those who have been replaced already
    #[arg(long, value_name = "NAME")]
    resigned: Vec<String>,
}

pub(super) async fn run(client: &Client, context: &Context, args: Args) -> Result<()> {
    let handle = managed(client, &args.which.election).await?;
    let posts = handle.vacancies().await?;
    if args.question.is_none() && args.resigned.is_empty() {
        return context.out.result(&posts, || describe(&posts, &handle));
    }
    let post = choose(&posts, &args, &handle)?;
    let draft = handle.fill_vacancy(&NewVacancyElection::new(post.key.clone(), args.resigned)).await?;
    let id = &draft.id;
    context.out.result(&draft, || {
        format!(
            "The election for “{}” is the draft {id}. It has no candidates yet.\n\
             Call for nominations (see `voting nominations --help`), or add the names in the browser. Then:\n  \
             voting elections announce {id}\n",
            post.title
        )
    })?;
    for difference in &draft.differences {
        context.out.note(&difference.message);
    }
    if !post.substitutes.is_empty() {
        let names = post.substitutes.join(", ");
        context.out.note(format!("the result names substitutes, so your statutes may need no new election: {names}"));
    }
    Ok(())
}

/// Tells an organiser who reads a result that a seat is vacant.
pub(super) async fn mention(election: &Election, context: &Context) {
    // Only a hint: the result stands without it, and an older gateway has no such route.
    if election.vacancies().await.is_ok_and(|posts| posts.iter().any(|post| post.vacant > 0)) {
        context.out.note(format!("a new election can fill the vacant seats: voting elections fill-vacancy {}", election.id()));
    }
}

/// Finds the post that is named, or else the one that those who have resigned held.
fn choose<'a>(posts: &'a [PostHolders], args: &Args, election: &Election) -> Result<&'a PostHolders> {
    let mut found = Vec::new();
    for (number, post) in (1_u32..).zip(posts) {
        let is_meant = match &args.question {
            Some(typed) => *typed == number.to_string() || typed.to_lowercase() == post.title.to_lowercase(),
            None => args.resigned.iter().all(|name| post.holders.contains(name)),
        };
        if is_meant {
            found.push(post);
        }
    }
    let list = format!("voting elections fill-vacancy {}", election.id());
    match found.as_slice() {
        [only] => Ok(*only),
        [] if posts.is_empty() => Err(CliError::usage(
            "there is no post to fill: the result is not published yet, the meeting is not over, a run-off or a tie is pending, \
             or no question elects people",
            format!(
                "publish the result or close the meeting first; if a run-off is set up, finish it or delete its draft. {AFTER_MOTION}"
            ),
        )),
        [] if args.question.is_none() => Err(CliError::usage(
            format!("no post has {} among its winners ({})", args.resigned.join(" and "), holders_of(posts)),
            format!(
                "name the winners of one post, as they are spelt here. A post is not listed if it was never voted on, or is waiting \
                 for a run-off, a casting vote or a held-back result. {AFTER_MOTION}"
            ),
        )),
        [] => Err(CliError::usage(
            "no post has that title among the decided ones; it may never have been voted on, or be waiting for a run-off, a casting \
             vote or a held-back result",
            format!("{AFTER_MOTION} See the decided posts and their winners: {list}"),
        )),
        _ => Err(CliError::usage("several posts match", format!("give --question the post's number in this list: {list}"))),
    }
}

/// Writes `Chair: Ada; Auditors: Bob, Cyd`.
fn holders_of(posts: &[PostHolders]) -> String {
    let mut parts = Vec::new();
    for post in posts {
        let names = if post.holders.is_empty() { "nobody".to_owned() } else { post.holders.join(", ") };
        parts.push(format!("{}: {names}", post.title));
    }
    parts.join("; ")
}

fn describe(posts: &[PostHolders], election: &Election) -> String {
    if posts.is_empty() {
        return format!(
            "There is no post to fill. A vacancy can only follow a published result, or a meeting that is over. \
             If a run-off is set up, finish it or delete its draft first. {AFTER_MOTION}"
        );
    }
    let mut lines = Vec::new();
    for (number, post) in (1_u32..).zip(posts) {
        lines.push(format!("{number}. {}", post.title));
        if !post.holders.is_empty() {
            lines.push(format!("   Elected: {}", post.holders.join(", ")));
        }
        if !post.substitutes.is_empty() {
            lines.push(format!("   Substitutes: {}", post.substitutes.join(", ")));
        }
        for id in &post.elections {
            lines.push(format!("   New election: {id}"));
        }
        if let Some(id) = &post.under_way {
            lines.push(format!("   Not finished yet: {id}"));
        } else if post.replaced > 0 {
            let gone = pluralize(post.replaced, "winner has", "winners have");
            lines.push(format!("   At least {gone} left. With --resigned, name everybody who has left so far"));
        }
        if post.vacant > 0 {
            lines.push(format!("   {} vacant", pluralize(post.vacant, "seat is", "seats are")));
        }
    }
    let id = election.id();
    format!(
        "{}\n\nSet up an election with: voting elections fill-vacancy {id} --question NUMBER [--resigned NAME]\n",
        lines.join("\n")
    )
}

//! `voting nominations call`: sets the deadlines and the rules.

use std::path::PathBuf;

use voting_ballot_files::internal::syntax::shares::parse_share;
use voting_client::api::{CalledPost, MemberGroup, NominationCall, NominationRules, SupporterShare, TooFewCandidates};
use voting_core::{ElectionId, Timestamp};
use voting_count::Comparison;

use super::show;
use crate::client::Client;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::files;
use crate::local_time::parse_time;
use crate::meeting::find_vote;
use crate::naming::{find_question, resolve};

/// Call for nominations, or change the call (organisers).
///
/// The roll must have its members. By default, candidates are wanted for the questions that were created with --nominated, every
/// member may propose and stand, and nobody needs supporters. What you leave out stays as it was.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting nominations call \"Board 2031\" --closes +21d
  voting nominations call \"Board 2031\" --supporters 3 --differ-in Employer --candidates-may-support false
  voting nominations call \"Works council\" --supporter-share 1/20 --at-least 3 --at-most 50 --exclusive true
  voting nominations call \"Annual Meeting\" --closes +14d --motions true --supporters 2")]
pub(super) struct Args {
    /// The election or meeting, by its title or id
    election: String,
    /// Begin with the call in a JSON file, as `call` in `voting nominations show --output json`. Only there can motions have rules of their own
    #[arg(long, value_name = "FILE")]
    file: Option<PathBuf>,
    /// The last moment to propose
    #[arg(long = "closes", alias = "deadline", value_name = "TIME", value_parser = parse_time)]
    deadline: Option<Timestamp>,
    /// The last moment to accept and to support [default: the deadline]
    #[arg(long = "support-closes", alias = "support-deadline", value_name = "TIME", value_parser = parse_time)]
    support_deadline: Option<Timestamp>,
    /// Your own words to the members
    #[arg(long, value_name = "TEXT")]
    message: Option<String>,
    /// A question, or a meeting's vote, that needs candidates, by its title or number; repeat it for more
    #[arg(long = "post", value_name = "QUESTION")]
    posts: Vec<String>,
    /// Whether members may propose motions
    #[arg(long, value_name = "BOOL")]
    motions: Option<bool>,
    #[command(flatten)]
    rules: RuleArgs,
}

#[derive(Debug, clap::Args)]
#[command(next_help_heading = "Rules")]
#[group(skip)]
struct RuleArgs {
    /// Only this group of the member list may propose; repeat it for more
    #[arg(long, value_name = "COLUMN=VALUE")]
    may_propose: Vec<MemberGroup>,
    /// Only this group may stand; repeat it for more
    #[arg(long, value_name = "COLUMN=VALUE")]
    may_stand: Vec<MemberGroup>,
    /// Only this group may support; repeat it for more
    #[arg(long, value_name = "COLUMN=VALUE")]
    may_support: Vec<MemberGroup>,
    /// Whether people who are not on the roll may stand
    #[arg(long, value_name = "BOOL")]
    outsiders: Option<bool>,
    /// How many members must support a nomination. Its proposer is the first, so a proposer and a seconder are 2
    #[arg(long, value_name = "NUMBER", conflicts_with = "supporter_share")]
    supporters: Option<u32>,
    /// The same as a share of those who may support, rounded up
    #[arg(long, value_name = "FRACTION", value_parser = parse_supporter_share)]
    supporter_share: Option<SupporterShare>,
    /// The fewest supporters, whatever that share is
    #[arg(long, value_name = "NUMBER", requires = "supporter_share")]
    at_least: Option<u32>,
    /// The number of supporters that is always enough
    #[arg(long, value_name = "NUMBER", requires = "supporter_share")]
    at_most: Option<u32>,
    /// Supporters who share a value in this group column count once
    #[arg(long, value_name = "COLUMN")]
    differ_in: Option<String>,
    /// Whether candidates may support other candidates
    #[arg(long, value_name = "BOOL")]
    candidates_may_support: Option<bool>,
    /// Whether a member may support only one nomination for each post, or only one motion
    #[arg(long, value_name = "BOOL")]
    exclusive: Option<bool>,
    /// The most words in a statement or a motion [default: 300 and 1,000]
    #[arg(long, value_name = "WORDS")]
    word_limit: Option<u32>,
    /// What happens to a post with no more candidates than seats [default: vote]
    #[arg(long, value_enum, value_name = "RULE")]
    too_few: Option<TooFew>,
}

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
enum TooFew {
    /// Members vote anyway
    Vote,
    /// The deadline must be moved once
    Extend,
    /// The candidates are elected without a vote
    Elect,
}

fn parse_supporter_share(text: &str) -> Result<SupporterShare, String> {
    let refusal = || format!("`{text}` is not a share such as 1/20 or 5%");
    let share = parse_share(text).map_err(|_| refusal())?;
    // A call cannot ask for more than a share.
    match (share.comparison(), share.denominator()) {
        (Comparison::AtLeast, Some(denominator)) => Ok(SupporterShare::new(share.numerator(), denominator)),
        _ => Err(refusal()),
    }
}

impl RuleArgs {
    fn apply(self, rules: &mut NominationRules) {
        let groups = [
            (self.may_propose, &mut rules.may_propose),
            (self.may_stand, &mut rules.may_stand),
            (self.may_support, &mut rules.may_support),
        ];
        for (given, rule) in groups.into_iter().filter(|(given, _)| !given.is_empty()) {
            *rule = Some(given);
        }
        if let Some(mut share) = self.supporter_share {
            (share.at_least, share.at_most) = (self.at_least, self.at_most);
            (rules.supporters, rules.supporter_share) = (None, Some(share));
        } else if self.supporters.is_some() {
            (rules.supporters, rules.supporter_share) = (self.supporters, None);
        }
        let too_few = self.too_few.map(|choice| match choice {
            TooFew::Vote => TooFewCandidates::Vote,
            TooFew::Extend => TooFewCandidates::Extend,
            TooFew::Elect => TooFewCandidates::Elect,
        });
        rules.outsiders = self.outsiders.or(rules.outsiders);
        rules.supporters_differ_in = self.differ_in.or(rules.supporters_differ_in.take());
        rules.candidates_may_support = self.candidates_may_support.or(rules.candidates_may_support);
        rules.exclusive_support = self.exclusive.or(rules.exclusive_support);
        rules.word_limit = self.word_limit.or(rules.word_limit);
        rules.too_few = too_few.or(rules.too_few);
    }
}

pub(super) async fn run(args: Args, context: &Context) -> Result<()> {
    let client = context.client()?;
    client.signed_in().await?;
    let id = resolve(&client, &args.election).await?;
    let nominations = client.nominations(id);
    let mut call: NominationCall = match &args.file {
        Some(path) => {
            let bytes = files::read(path)?;
            let next = "`voting nominations show --output json` has its form under `call`";
            serde_json::from_slice(&bytes)
                .map_err(|error| CliError::usage(format!("{} is no call: {error}", path.display()), next))?
        }
        None => match nominations.show().await {
            Err(error) if error.has_code("no_nominations") => NominationCall::default(),
            shown => shown?.call,
        },
    };
    if let Some(deadline) = args.deadline {
        call.deadline = deadline.to_string();
    }
    if call.deadline.is_empty() {
        return Err(CliError::usage("a call for nominations needs a deadline", "give --closes"));
    }
    call.support_deadline = args.support_deadline.map(|time| time.to_string()).or(call.support_deadline.take());
    call.message = args.message.or(call.message.take());
    call.motions = args.motions.or(call.motions);
    for typed in &args.posts {
        let post = find_post(&client, id, typed).await?;
        call.posts.get_or_insert_default().push(post);
    }
    args.rules.apply(call.rules.get_or_insert_default());
    let list = nominations.call(&call).await.map_err(|error| match CliError::from(error) {
        error if error.has_code("invalid_nomination") && call.posts.is_none() && call.motions != Some(true) => {
            let next = "correct that; if no question was created with --nominated, name one with --post, or add --motions true";
            CliError { next: next.to_owned(), ..error }
        }
        error => error,
    })?;
    context.out.note(format!("Tell the members: voting nominations mail {id}"));
    context.out.result(&list, || show::describe(&list))
}

async fn find_post(client: &Client, id: ElectionId, typed: &str) -> Result<CalledPost> {
    let election = client.election(id).await?.election;
    if election.full.meeting.is_none() {
        return Ok(CalledPost::new(None, find_question(&election.contests, Some(typed))? as u16));
    }
    let vote = find_vote(&client.office().meeting(id).show_full().await?, typed)?;
    Ok(CalledPost::new(Some(vote.to_string()), 0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn supporters_are_a_fraction_or_a_percentage() {
        assert_eq!(parse_supporter_share("1/20"), Ok(SupporterShare::new(1, 20)));
        assert_eq!(parse_supporter_share("2.5%"), Ok(SupporterShare::new(25, 1_000)));
        for text in ["5", "0.05", "more-than-1/20", "3/2"] {
            assert!(parse_supporter_share(text).is_err(), "{text}");
        }
    }
}

//! What members and nominees do. An organiser uses the same commands for what came on paper.

use std::path::{Path, PathBuf};

use voting_client::Nominations;
use voting_client::api::{
    FoundMember, NewNomination, Nomination, NominationSupport, NominationWords, NomineeConsent, distinguished,
};

use super::seen::{Seen, advise};
use super::show::report;
use super::{One, Which};
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Result};
use crate::files;
use crate::output::{pluralize, sanitize};
use crate::state;

/// Propose yourself, somebody else, or a motion (members).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting nominations propose LINK --text-file statement.txt
  voting nominations propose LINK --post 2 --member \"Ada Lovelace\"
  voting nominations propose LINK --motion \"Raise the dues\" --text \"The dues rise to 60 pounds.\"
  voting nominations propose \"Board 2031\" --voter 1017 --proposer 1042      as an organiser, from a paper form")]
pub(super) struct ProposeArgs {
    #[command(flatten)]
    which: Which,
    /// The post's number; needed where there are several
    #[arg(long, value_name = "NUMBER")]
    post: Option<u16>,
    /// Propose a motion with this title
    #[arg(long, value_name = "TITLE", conflicts_with_all = ["post", "member", "label", "email", "name"])]
    motion: Option<String>,
    /// Propose this member, by name
    #[arg(long, value_name = "NAME", conflicts_with_all = ["label", "email"])]
    member: Option<String>,
    /// As an organiser: the candidate's member number, or else their email address
    #[arg(long = "voter", alias = "label", value_name = "MEMBER", conflicts_with = "email")]
    label: Option<String>,
    /// Propose somebody who is no member, by their address
    #[arg(long, value_name = "ADDRESS", requires = "name")]
    email: Option<String>,
    /// The candidate's name, if the roll does not have it
    #[arg(long)]
    name: Option<String>,
    #[command(flatten)]
    text: TextArgs,
    /// As an organiser: the member who proposed it on paper, by their number or else their email address
    #[arg(long, value_name = "MEMBER")]
    proposer: Option<String>,
    /// Stand yourself for a reserved seat, as in gender=woman; this label is published with your name
    #[arg(long, value_name = "LABEL=VALUE", conflicts_with = "motion")]
    stands_for: Vec<String>,
}

#[derive(Debug, clap::Args)]
#[group(skip)]
struct TextArgs {
    /// The statement, or the motion's wording
    #[arg(long)]
    text: Option<String>,
    /// Take that from a text file
    #[arg(long, value_name = "FILE", conflicts_with = "text")]
    text_file: Option<PathBuf>,
}

/// Change a statement, a photo or a motion (nominees, a motion's proposer, organisers).
///
/// Any change to a motion voids its support, and so does a nominee's change of their name. The supporters get a mail, and can
/// support it again. Once the deadline for that has passed, such a change is refused.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "Examples:\n  voting nominations edit LINK 3 --text-file statement.txt --photo me.jpg")]
pub(super) struct EditArgs {
    #[command(flatten)]
    one: One,
    /// The candidate's name on the ballot, or the motion's title
    #[arg(long)]
    name: Option<String>,
    #[command(flatten)]
    text: TextArgs,
    /// The candidate's photo: JPEG, PNG or WebP
    #[arg(long, value_name = "FILE")]
    photo: Option<PathBuf>,
    /// Remove the photo
    #[arg(long, conflicts_with = "photo")]
    no_photo: bool,
    #[command(flatten)]
    consent: Consent,
}

#[derive(Debug, clap::Args)]
pub(super) struct AnswerArgs {
    #[command(flatten)]
    one: One,
    /// As an organiser: record the nominee's written answer
    #[arg(long)]
    on_paper: bool,
}

#[derive(Debug, clap::Args)]
pub(super) struct AcceptArgs {
    #[command(flatten)]
    answer: AnswerArgs,
    /// Stand for a reserved seat, as in gender=woman; this label is published with the nominee's name
    #[arg(long, value_name = "LABEL=VALUE")]
    stands_for: Vec<String>,
    /// Stand for no reserved seat after all
    #[arg(long, conflicts_with = "stands_for")]
    no_reserved_seat: bool,
}

/// Support a nomination, or stop supporting it (members).
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting nominations support LINK 3
  voting nominations support \"Board 2031\" 3 --for 1017      as an organiser, from a paper form")]
pub(super) struct SupportArgs {
    #[command(flatten)]
    one: One,
    /// Take the support back
    #[arg(long)]
    withdraw: bool,
    /// As an organiser: the member who signed, by their number or else their email address
    #[arg(long = "for", value_name = "MEMBER")]
    member: Option<String>,
}

impl TextArgs {
    fn read(self) -> Result<Option<String>> {
        let read = |path: &Path| std::fs::read_to_string(path).map_err(|error| state::io_error("read", path, &error));
        Ok(self.text_file.as_deref().map(read).transpose()?.or(self.text))
    }
}

pub(super) async fn propose(args: ProposeArgs, context: &Context) -> Result<()> {
    let (nominations, mut new) = (args.which.open(context).await?, NewNomination::default());
    if args.motion.is_none() {
        new.post = Some(match args.post {
            Some(post) => post,
            None => only_post(&nominations).await?,
        });
    }
    if let Some(name) = &args.member {
        new.member = Some(find_member(&nominations, name).await?);
    }
    (new.label, new.email, new.proposer) = (args.label, args.email, args.proposer);
    (new.name, new.text) = (args.motion.or(args.name), args.text.read()?);
    new.stands_for = Some(args.stands_for).filter(|tags| !tags.is_empty());
    let nomination = nominations.propose(&new).await?;
    if nomination.mine.nominee {
        mention_reserved_seats(&nominations, &nomination, context).await;
    }
    report(&nomination, context)
}

/// Tells a nominee of reserved seats that they may have overlooked. Their request has succeeded, so this must not fail.
async fn mention_reserved_seats(nominations: &Nominations, nomination: &Nomination, context: &Context) {
    if nomination.stands_for.is_some() {
        return;
    }
    let Ok(list) = nominations.show().await else { return };
    let Some(post) = list.posts.iter().find(|post| Some(post.number) == nomination.post) else { return };
    for tag in post.reserved_for.iter().flatten() {
        let tag = sanitize(tag);
        context.out.note(format!(
            "a seat is reserved for `{tag}`. To stand for it, and have that label published, run `voting nominations accept` with --stands-for"
        ));
    }
}

async fn only_post(nominations: &Nominations) -> Result<u16> {
    match nominations.show().await?.posts.as_slice() {
        [only] => Ok(only.number),
        [] => Err(CliError::usage("the call is for motions only", "give the motion's title with --motion")),
        _ => Err(CliError::usage("the call has several posts", "say which with --post: `voting nominations show` numbers them")),
    }
}

/// Returns a member's id. Namesakes are typed as they are listed: with what tells them apart in brackets.
async fn find_member(nominations: &Nominations, typed: &str) -> Result<String> {
    let name = typed.split_once(" (").map_or(typed, |(name, _)| name);
    let listed = |member: &FoundMember| distinguished(&member.name, member.distinction.as_deref());
    let mut found = nominations.find_members(name).await?.members;
    if found.iter().any(|member| listed(member) == typed) {
        found.retain(|member| listed(member) == typed);
    }
    match found.as_slice() {
        [only] => Ok(only.id.clone()),
        [] => Err(CliError::usage(format!("no member is called `{typed}`"), "type a part of their name")),
        several => {
            let names = sanitize(&several.iter().map(listed).collect::<Vec<_>>().join(", "));
            Err(CliError::usage(format!("`{typed}` can mean {names}"), "type one of these"))
        }
    }
}

pub(super) async fn edit(args: EditArgs, context: &Context) -> Result<()> {
    let (nominations, number) = (args.one.which.open(context).await?, args.one.number);
    let (picture, mut words) = (args.photo.as_deref().map(files::read).transpose()?, NominationWords::default());
    (words.name, words.text) = (args.name, args.text.read()?);
    let list = nominations.show().await?;
    let before = list.nominations.iter().find(|nomination| nomination.number == number);
    if before.is_some_and(|before| may_void_support(before, &words, list.managed)) {
        args.consent.confirm(&context.out, "Its supporters will have to support it again. Change it?", "nothing was changed")?;
    }
    let reworded = nominations.reword(number, &words).await?;
    let lost = before.map_or(0, |before| before.support.saturating_sub(reworded.support));
    if lost > 0 {
        let supporters = pluralize(lost, "supporter", "supporters");
        context.out.warn(format!("it has lost {supporters}, who must support it again: tell any whom mail does not reach"));
    }
    let changed = match picture {
        Some(picture) => nominations.set_photo(number, picture).await?,
        None if args.no_photo => nominations.remove_photo(number).await?,
        None => reworded,
    };
    if let Some(before) = before {
        Seen::note_edited(&list, before, &changed, context);
    }
    report(&changed, context)
}

/// Whether to ask before sending new words. The gateway decides which support is void.
fn may_void_support(nomination: &Nomination, words: &NominationWords, is_office: bool) -> bool {
    let is_renamed = words.name.as_ref().is_some_and(|name| *name != nomination.name);
    let is_rewritten = words.text.as_ref().is_some_and(|text| text.trim() != nomination.text);
    if nomination.post.is_some() {
        return is_renamed && !is_office && nomination.support > 0;
    }
    let kept = u32::from(nomination.mine.supports && !is_office);
    (is_renamed || is_rewritten) && nomination.support > kept
}

pub(super) async fn accept(args: AcceptArgs, context: &Context) -> Result<()> {
    let nominations = args.answer.one.which.open(context).await?;
    let mut consent = NomineeConsent::new(true);
    consent.on_paper = args.answer.on_paper.then_some(true);
    let has_chosen = args.no_reserved_seat || !args.stands_for.is_empty();
    consent.stands_for = has_chosen.then_some(args.stands_for);
    let nomination = nominations.answer(args.answer.one.number, &consent).await?;
    if !has_chosen {
        mention_reserved_seats(&nominations, &nomination, context).await;
    }
    report(&nomination, context)
}

pub(super) async fn decline(args: &AnswerArgs, context: &Context) -> Result<()> {
    let mut consent = NomineeConsent::new(false);
    consent.on_paper = args.on_paper.then_some(true);
    report(&args.one.which.open(context).await?.answer(args.one.number, &consent).await?, context)
}

pub(super) async fn support(args: SupportArgs, context: &Context) -> Result<()> {
    let nominations = args.one.which.open(context).await?;
    let number = args.one.number;
    let mut support = NominationSupport::new(!args.withdraw);
    support.label = args.member;
    if support.given {
        support.revision = Seen::revision(&nominations, number, context).await?;
    }
    report(&nominations.support(number, &support).await.map_err(|error| advise(error, number))?, context)
}

pub(super) async fn withdraw(one: &One, context: &Context) -> Result<()> {
    report(&one.which.open(context).await?.withdraw(one.number).await?, context)
}

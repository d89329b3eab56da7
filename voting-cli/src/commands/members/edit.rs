//! `voting members add`, `edit` and `remove`: one entry of the member list.

use serde_json::json;
use voting_client::office::Members;
use voting_gateway::api::{MemberDetails, MemberGroup, MemberRecord, MemberSaved, OutdatedRoll};

use super::card::describe_member;
use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::link_advice;
use crate::lists::quoted;
use crate::naming::managed;
use crate::output::{Output, sanitize};

const NEXT_IMPORT: &str = "The next import replaces the whole list, so make this change in your own file too.";

/// Add one member to the member list (administrators).
///
/// The details are checked like a line of an import. No roll changes: `voting members enrol` adds the member to an election.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting members add 1042 --name \"Ada Lovelace\" --email ada@example.org --group Section=Rowing
  voting members add ada@example.org --name \"Ada Lovelace\"")]
pub(super) struct AddArgs {
    /// Their member number, or their email address if they have none
    member: String,
    #[command(flatten)]
    details: DetailArgs,
}

/// Change one member in the member list (administrators).
///
/// Whatever you leave out stays as it is, and an empty value clears it. A member whose number changes stays the same person for
/// the elections that already have them.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting members edit 1042 --email ada@example.net --update-rolls
  voting members edit 1042 --number 1024 --group Section=Tennis")]
pub(super) struct EditArgs {
    /// Their member number, or their email address if they have none
    member: String,
    /// Their new member number
    #[arg(long)]
    number: Option<String>,
    #[command(flatten)]
    details: DetailArgs,
    /// Also give a changed address to the current elections that have the old one; if no address changes, update all that have another
    #[arg(long)]
    update_rolls: bool,
}

/// Remove one member from the member list (administrators).
///
/// Elections keep their rolls. `voting members erase` also clears the server's files of the member.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting members remove 1042")]
pub(super) struct RemoveArgs {
    /// Their member number, or their email address if they have none
    member: String,
    #[command(flatten)]
    consent: Consent,
}

#[derive(Debug, clap::Args)]
struct DetailArgs {
    /// Their name
    #[arg(long)]
    name: Option<String>,
    /// Their email address
    #[arg(long, value_name = "ADDRESS")]
    email: Option<String>,
    /// A line of their postal address; repeat it for more
    #[arg(long, value_name = "LINE")]
    postal: Vec<String>,
    /// How many votes their ballot counts for, such as 2 or 12.5
    #[arg(long, value_name = "VOTES")]
    weight: Option<String>,
    /// The language of their mails and letters, such as de
    #[arg(long, value_name = "CODE")]
    language: Option<String>,
    /// A group that they are in; repeat it for more. It replaces their other groups of that column
    #[arg(long = "group", value_name = "COLUMN=VALUE")]
    groups: Vec<MemberGroup>,
}

impl DetailArgs {
    /// Returns `details` with what the options say.
    fn over(self, mut details: MemberDetails) -> MemberDetails {
        details.name = self.name.or(details.name);
        details.email = self.email.or(details.email);
        details.weight = self.weight.or(details.weight);
        details.language = self.language.or(details.language);
        if !self.postal.is_empty() {
            details.postal = Some(self.postal.join("\n"));
        }
        details.groups.retain(|old| self.groups.iter().all(|new| new.column.to_lowercase() != old.column.to_lowercase()));
        details.groups.extend(self.groups);
        details
    }
}

pub(super) async fn add(args: AddArgs, members: &Members, out: &Output) -> Result<()> {
    let saved = members.add(&args.member, &args.details.over(MemberDetails::default())).await?;
    if let Some(MemberRecord { label, name, .. }) = with_other_zeros(members, &args.member).await {
        let new = &args.member;
        out.warn(format!("the list also has the number {label} ({name}). If that is the same person: voting members remove {new}"));
    }
    print(&saved, out)
}

/// Finds a member whose number differs from this one only in its leading zeros, which spreadsheets drop.
async fn with_other_zeros(members: &Members, number: &str) -> Option<MemberRecord> {
    let value: u64 = number.parse().ok()?;
    for zeros in ["", "0", "00", "000"] {
        let other = format!("{zeros}{value}");
        if other != number
            && let Ok(Some(member)) = members.get(&other).await
            && member.label == other
        {
            return Some(member);
        }
    }
    None
}

pub(super) async fn edit(args: EditArgs, members: &Members, context: &Context) -> Result<()> {
    let out = &context.out;
    let read = members.get(&args.member).await?.ok_or_else(|| unknown(&args.member))?;
    let mut details = args.details.over(read.clone().into());
    details.number = args.number.or(details.number);
    let mut saved = members.replace(&read, &details).await?;
    let mut update = RollUpdate::default();
    if args.update_rolls {
        update = update_rolls(&read, &mut saved, members, context).await?;
    }
    for roll in &saved.outdated_rolls {
        let (title, label) = (&roll.title, &saved.member.label);
        let what = what_differs(roll);
        out.warn(format!(
            "the roll of `{title}` still has the old {what}. To update it: voting members edit {label} --update-rolls"
        ));
    }
    for roll in &update.spared {
        let what = what_differs(roll);
        out.warn(format!(
            "the roll of `{}` does not have the member list's {what}, and was left as it is. To update all such rolls: voting members \
             edit {} --update-rolls",
            roll.title, saved.member.label
        ));
    }
    saved.outdated_rolls.append(&mut update.spared);
    if let Some(error) = update.refusal {
        out.note("The member list has the new details.");
        return Err(error.into());
    }
    print(&saved, out)
}

/// What `--update-rolls` has left undone.
#[derive(Default)]
struct RollUpdate {
    /// The rolls that may have been given an address of their own.
    spared: Vec<OutdatedRoll>,
    /// The last refusal. Earlier ones have been printed.
    refusal: Option<voting_client::Error>,
}

/// Leaves only the rolls that refused the update in `saved.outdated_rolls`.
async fn update_rolls(before: &MemberRecord, saved: &mut MemberSaved, members: &Members, context: &Context) -> Result<RollUpdate> {
    let out = &context.out;
    let mut update = RollUpdate::default();
    let mut rolls = std::mem::take(&mut saved.outdated_rolls);
    let has_new_address = saved.member.email != before.email || saved.member.postal != before.postal;
    for roll in differing(members, &saved.member).await? {
        if rolls.iter().any(|other| other.election == roll.election) {
            continue;
        }
        if has_new_address {
            update.spared.push(roll);
        } else {
            rolls.push(roll);
        }
    }
    for roll in rolls {
        let election = managed(&context.client()?, &roll.election).await?;
        let entry = link_advice::entry(&election, &roll.label).await;
        // One roll's refusal must not leave the others with a link that should have been replaced.
        if let Err(error) = members.update_roll(&roll).await {
            if let Some(earlier) = update.refusal.replace(error) {
                out.warn(earlier.to_string());
            }
            saved.outdated_rolls.push(roll);
            continue;
        }
        out.note(format!("The roll of `{}` has the new {} now.", roll.title, what_differs(&roll)));
        for fact in roll.facts.iter().filter(|fact| fact.fact != "name" && fact.new.is_empty()) {
            out.note(format!("The member list does not have {}, so it was taken off that roll.", fact.old.replace('\n', ", ")));
        }
        link_advice::after_correction(&election, entry.as_ref(), out).await;
    }
    warn_of_kept_names(members, &saved.member, out).await;
    Ok(update)
}

/// A new name alone does not make a roll outdated, but whoever asks for an update expects to see it there.
async fn warn_of_kept_names(members: &Members, member: &MemberRecord, out: &Output) {
    let Some(card) = out.checked("whether the rolls have their name", members.card(&member.label).await) else { return };
    for election in card.elections {
        let Some(voter) = election.voter else { continue };
        if voter.name == member.name || member.name.is_empty() || !voter.outdated.is_empty() {
            continue;
        }
        let mut command = format!("voting voters edit {} {} --name {}", election.id, quoted(&voter.label), quoted(&member.name));
        if voter.email.is_some() && member.email.is_none() {
            command += "\nIf that is another person, add --email '' so that the link does not stay with the last one";
        }
        out.warn(format!("the roll of `{}` keeps the name {}. To change it: {command}", election.title, voter.name));
    }
}

fn what_differs(roll: &OutdatedRoll) -> &'static str {
    let has_name = roll.facts.iter().any(|fact| fact.fact == "name");
    let has_address = roll.facts.iter().any(|fact| fact.fact != "name");
    match (has_name, has_address) {
        (true, true) => "name and address",
        (true, false) => "name",
        (false, _) => "address",
    }
}

/// Returns the current rolls that have another address or name for a member than the list has.
async fn differing(members: &Members, member: &MemberRecord) -> Result<Vec<OutdatedRoll>> {
    let mut rolls = Vec::new();
    for election in members.card(&member.label).await?.elections {
        if let Some(voter) = election.voter.filter(|voter| !voter.outdated.is_empty()) {
            let mut roll = OutdatedRoll::default();
            (roll.election, roll.title, roll.label, roll.facts) = (election.id, election.title, voter.label, voter.outdated);
            rolls.push(roll);
        }
    }
    Ok(rolls)
}

pub(super) async fn remove(args: RemoveArgs, members: &Members, out: &Output) -> Result<()> {
    let member = &args.member;
    args.consent.confirm(out, &format!("Remove {member} from the member list?"), "the list stays as it is")?;
    if !members.remove(&args.member).await? {
        return Err(unknown(&args.member));
    }
    out.note(NEXT_IMPORT);
    out.result(&json!({ "removed": args.member }), || format!("Removed {member} from the member list."))
}

fn print(saved: &MemberSaved, out: &Output) -> Result<()> {
    out.note(if saved.has_changed { NEXT_IMPORT } else { "The member list has not changed." });
    out.result(saved, || describe_member(&saved.member))
}

fn unknown(member: &str) -> CliError {
    let what = format!("the member list has no member `{}`", sanitize(member));
    CliError::new(Exit::Refused, what, "`voting members list --search WORDS` finds their number").with_code("unknown_member")
}

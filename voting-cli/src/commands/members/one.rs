//! `voting members export` and `erase`: one member's data.

use voting_client::office::Members;

use crate::consent::Consent;
use crate::erasure;
use crate::exit::Result;
use crate::output::Output;

/// Print what the server stores about one member, as JSON (administrators).
///
/// It has their entry in the member list and on every roll, the records of mails to them, and their part in nominations. It never
/// says how they voted.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting members export ada@example.org > ada.json
  voting members export 1042")]
pub(super) struct ExportArgs {
    /// Their member number or email address
    member: String,
}

/// Erase one member from the member list (administrators).
///
/// Elections keep their rolls until they are erased. Remove the member from your own file too, or the next import adds them again.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting members erase ada@example.org")]
pub(super) struct EraseArgs {
    /// Their member number or email address
    member: String,
    #[command(flatten)]
    consent: Consent,
}

pub(super) async fn export(args: ExportArgs, members: &Members, out: &Output) -> Result<()> {
    let export = members.export_full(args.member).await?;
    for id in &export.left_out {
        out.warn(format!(
            "an entry is left out because it may be somebody else's. If you gave an address, try their member number; to see the \
             roll: voting voters list {id}"
        ));
    }
    if !export.to_check.is_empty() {
        out.warn(
            "the name or the address under this number was changed, and the member list does not say whose it is now. Check that both \
             are this person's before you pass the export on",
        );
    }
    out.result(&export, || format!("{:#}", serde_json::json!(export)))
}

pub(super) async fn erase(args: EraseArgs, members: &Members, out: &Output) -> Result<()> {
    let member = &args.member;
    args.consent.confirm(out, &format!("Erase {member} from the member list? This cannot be undone."), "nothing was erased")?;
    let erased = members.erase_full(member).await?;
    out.result(&erased, || {
        let roll = |title: &String| {
            format!("  - The roll of `{title}` keeps the entry under their number or address until that election is erased.\n")
        };
        let rolls: String = erased.still_on.iter().map(roll).collect();
        format!(
            "Erased {member} from the member list.\nWhat remains:\n{rolls}{}",
            erasure::list(&erased.remains, &erased.former_copies, &erased.buckets)
        )
    })
}

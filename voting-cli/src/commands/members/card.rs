//! `voting members card`, `send`, `code` and `enrol`: help for a member who cannot vote.

use serde_json::json;
use voting_client::office::{Election, Invitation, Members};
use voting_gateway::api::{
    CardElection, CardEvent, CardEventKind, CardLink, CardMissing, CardVoter, MailStatus, MemberCard, MemberRecord, RollAddition,
    VoterFacts,
};

use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::link_advice;
use crate::lists::quoted;
use crate::local_time::format_field;
use crate::member::who;
use crate::naming::managed;
use crate::output::{fields, sanitize};

/// Show where one member stands in each current election, and what was sent to them (organisers).
///
/// It also shows who has seen their code. With --election, it takes any voter of that election, in whatever phase it is.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting members card 1042
  voting members card ada@example.org --election \"Board 2026\"")]
pub(super) struct CardArgs {
    /// Their member number or email address
    member: String,
    /// Only this election or meeting: its title, its id, or a prefix of either
    #[arg(long, short, value_name = "ELECTION")]
    election: Option<String>,
}

/// Mail one member their voting link again (organisers).
///
/// This does not count as their invitation, which may have your own text or a meeting's notice. If they have not had that,
/// `voting voters invite` still sends it.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting members send 1042 --election \"Board 2026\"
  voting members send 1042 --election \"Board 2026\" --email ada@example.net --new-link")]
pub(super) struct SendArgs {
    #[command(flatten)]
    who: VoterArgs,
    /// First correct their email address on this election's roll
    #[arg(long, value_name = "ADDRESS")]
    email: Option<String>,
    /// First replace their link, so that the earlier ones stop working
    #[arg(long)]
    new_link: bool,
}

/// Show one member's access code and link (organisers).
///
/// Check first who is asking: anyone who has the code can vote in that member's place. The audit log and the member's card record
/// that you have seen it.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting members code 1042 --election \"Board 2026\"")]
pub(super) struct CodeArgs {
    #[command(flatten)]
    who: VoterArgs,
    /// Replace their link and show the new one; the earlier ones stop working
    #[arg(long)]
    new_link: bool,
}

/// Put one member of the member list on an election's roll (organisers).
///
/// Once the election is announced, this needs a reason, and another organiser must agree. If invitations were mailed, the member
/// then gets theirs.
#[derive(Debug, clap::Args)]
#[command(after_long_help = "\
Examples:
  voting members enrol 1042 --election \"Board 2026\" --reason \"Joined in May\"")]
pub(super) struct EnrolArgs {
    #[command(flatten)]
    who: VoterArgs,
    /// The reason why they were not on the roll, which is public
    #[arg(long, value_name = "TEXT")]
    reason: Option<String>,
}

#[derive(Debug, clap::Args)]
struct VoterArgs {
    /// Their member number or email address
    member: String,
    /// The election or meeting: its title, its id, or a prefix of either
    #[arg(long, short, value_name = "ELECTION")]
    election: String,
}

impl VoterArgs {
    /// Finds the member on the roll, which may know them by a former number.
    async fn find(&self, context: &Context) -> Result<(Election, CardVoter)> {
        let election = managed(&context.client()?, &self.election).await?;
        let voter = election.card(&self.member).await?.elections.pop().and_then(|part| part.voter).ok_or_else(|| {
            let what = format!("`{}` is not on the roll", sanitize(&self.member));
            CliError::new(Exit::Refused, what, "`voting members enrol` adds them").with_code("unknown_voter")
        })?;
        Ok((election, voter))
    }
}

pub(super) async fn card(args: CardArgs, members: &Members, context: &Context) -> Result<()> {
    let card = match &args.election {
        Some(election) => managed(&context.client()?, election).await?.card(&args.member).await?,
        None => members.card(&args.member).await?,
    };
    context.out.result(&card, || describe(&card))
}

pub(super) async fn send(args: SendArgs, context: &Context) -> Result<()> {
    let (election, voter) = args.who.find(context).await?;
    // With nothing to change first, the server's own refusal comes early enough.
    if args.email.is_some() || args.new_link {
        check_mailable(&election, &voter, args.email.as_deref())?;
    }
    let bounce = if args.email.is_none() { voter.undeliverable.as_deref() } else { None };
    let mut done = Vec::new();
    if args.email.is_some() {
        election.correct_voter(&voter.label, &VoterFacts { email: args.email, ..VoterFacts::default() }).await?;
        done.push("their address has been corrected");
        if !args.new_link {
            link_advice::after_correction(&election, Some(&voter), &context.out).await;
        }
    }
    if args.new_link {
        replace_link(&election, &voter, context).await.map_err(|error| after_changes(error, &done))?;
        done.push("their link has been replaced, so the earlier ones no longer work");
    }
    let queued = match election.mail_link(&voter.label).await {
        Ok(queued) => queued,
        Err(error) if done.is_empty() => return Err(error.into()),
        Err(error) => {
            let mut error = after_changes(error.into(), &done);
            let target = target(&election, &voter);
            // Running the same command again, as the server may advise, would replace the link once more.
            error.next =
                format!("mail their link later with `voting members send {target}`, or show it now: voting members code {target}");
            return Err(error);
        }
    };
    warn_of_delivery(bounce, &target(&election, &voter), context).await?;
    let address = queued.email.as_deref().unwrap_or_default();
    context.out.result(&queued, || format!("The link is on its way to {address}. `voting members card` shows what becomes of it."))
}

/// Warns if the queued mail may be late, or may not arrive. `bounce` is why an earlier one to that address did not.
async fn warn_of_delivery(bounce: Option<&str>, target: &str, context: &Context) -> Result<()> {
    let by_hand = format!("To hand the link over yourself: voting members code {target}");
    if let Some(reason) = bounce {
        context.out.warn(format!("an earlier mail to this address bounced ({}). {by_hand}", sanitize(reason)));
    }
    let status = context.client()?.get::<MailStatus>("/mail/status").await;
    if let Some(pause) = context.out.checked("whether mail is paused", status).and_then(|status| status.pause) {
        context.out.warn(format!("this mail has to wait, because {}. {by_hand}", pause.trouble.describe()));
    }
    Ok(())
}

/// Refuses if the card already shows that no mail can go to a voter, even at `new_address`. The codes are the server's.
fn check_mailable(election: &Election, voter: &CardVoter, new_address: Option<&str>) -> Result<()> {
    let has_address = match new_address {
        Some(address) => !address.trim().is_empty(),
        None => voter.link != CardLink::NoAddress,
    };
    let target = target(election, voter);
    let by_hand = format!("hand it over yourself: voting members code {target} (--new-link replaces it first)");
    let see_card = format!("see where they stand: voting members card {target}");
    let refuse = |code: &str, reason: &str, next: String| -> Result<()> {
        Err(CliError::new(Exit::Refused, format!("{reason}, so nothing was changed or sent"), next).with_code(code))
    };
    match voter.link {
        CardLink::Struck => refuse("voter_struck", "they have been struck from the roll", see_card),
        CardLink::OwnKey => refuse("own_key", "this server has no link for a key that was made elsewhere", see_card),
        CardLink::Frozen => refuse("roll_frozen", "the roll is frozen", see_card),
        CardLink::Over => refuse("wrong_phase", "voting is over", see_card),
        CardLink::NotAnnounced => {
            refuse("wrong_phase", "no link is mailed before the announcement", format!("announce it first, or {by_hand}"))
        }
        CardLink::NoMailServer => {
            refuse("no_mail_server", "no mail server is set up", format!("ask an administrator to set one up, or {by_hand}"))
        }
        _ if !has_address => refuse(
            "invalid_voter",
            "there is no email address to send their link to",
            format!("give one with --email, or {by_hand}"),
        ),
        _ => Ok(()),
    }
}

/// Adds to an error what the command had already done.
fn after_changes(mut error: CliError, done: &[&str]) -> CliError {
    if done.is_empty() {
        return error;
    }
    error.what = format!("{}, but the next step failed: {}", done.join(", and "), error.what);
    // That exit code promises that nothing was changed.
    if error.exit == Exit::Unreachable {
        error.exit = Exit::Unknown;
    }
    error
}

/// Returns the arguments that name a voter in `voting members card`, `send` and `code`.
fn target(election: &Election, voter: &CardVoter) -> String {
    format!("{} --election {}", quoted(&voter.label), election.id())
}

pub(super) async fn code(args: CodeArgs, context: &Context) -> Result<()> {
    let (election, voter) = args.who.find(context).await?;
    let to =
        if args.new_link { replace_link(&election, &voter, context).await? } else { election.hand_out_link(&voter.label).await? };
    let mut link = to.link.clone();
    election.client().complete_link(&mut link);
    context.out.note("Give this to nobody else: anyone who has it can vote in this person's place.");
    context.out.result(&json!({ "label": to.label, "name": to.name, "code": to.code, "link": link }), || {
        fields(&[("for", who(&to.label, &to.name)), ("code", to.code.clone()), ("link", link.clone())])
    })
}

/// Replaces a voter's link, and warns of what that does not undo.
async fn replace_link(election: &Election, voter: &CardVoter, context: &Context) -> Result<Invitation> {
    let new = election.replace_link(&voter.label).await?;
    // The old link may have been used until this moment.
    let now = link_advice::entry(election, &voter.label).await;
    link_advice::warn_of_use(election, now.as_ref().unwrap_or(voter), &context.out);
    Ok(new)
}

pub(super) async fn enrol(args: EnrolArgs, context: &Context) -> Result<()> {
    let election = managed(&context.client()?, &args.who.election).await?;
    let mut addition = RollAddition::new(args.who.member);
    addition.reason = args.reason;
    let part = election.add_member(&addition).await?;
    context.out.result(&part, || describe_election(&part))?;
    if let Some(number) = part.missing.as_ref().and_then(|missing| missing.request)
        && let Some(all) = context.out.checked("whether adding them puts the result at risk", election.late_voters_full().await)
        && let Some(request) = all.requests.iter().find(|request| request.number == number)
    {
        crate::requests::warn_of_risks(number, &request.risks, &context.out);
    }
    Ok(())
}

pub(super) fn describe_member(member: &MemberRecord) -> String {
    let groups: Vec<_> = member.groups.iter().map(ToString::to_string).collect();
    let mut rows = vec![
        ("member", who(&member.label, &member.name)),
        ("formerly", member.former_labels.join(", ")),
        ("email", member.email.clone().unwrap_or_default()),
        ("postal", member.postal.as_deref().unwrap_or_default().replace('\n', ", ")),
        ("votes", member.weight.clone()),
        ("language", member.language.clone().unwrap_or_default()),
        ("groups", groups.join("; ")),
    ];
    rows.retain(|(_, value)| !value.is_empty());
    fields(&rows)
}

fn describe(card: &MemberCard) -> String {
    let mut text = match &card.member {
        Some(member) => describe_member(member),
        None => format!("{} is not in the member list.\n", who(&card.label, &card.name)),
    };
    if card.elections.is_empty() {
        text += "\nYou run no current election or meeting.\n";
    }
    for election in &card.elections {
        text += &format!("\n{}", describe_election(election));
    }
    text
}

fn describe_election(election: &CardElection) -> String {
    let lines = match (&election.voter, &election.missing) {
        (Some(voter), _) => standing(voter).into_iter().chain(voter.history.iter().map(event)).collect(),
        (None, Some(missing)) => vec![how_to_add(&election.id, missing)],
        (None, None) => Vec::new(),
    };
    let lines: String = lines.iter().map(|line| format!("  {line}\n")).collect();
    format!("{} ({})\n{lines}", election.title, election.phase)
}

fn how_to_add(election: &str, missing: &CardMissing) -> String {
    match missing.request {
        Some(number) => format!("They can vote once another organiser agrees: voting voters late {election} --agree {number}"),
        None if missing.can_be_added => "Not on the roll. `voting members enrol` adds them.".to_owned(),
        None => "Not on the roll, and nobody can be added any more.".to_owned(),
    }
}

fn standing(voter: &CardVoter) -> Vec<String> {
    let facts = [
        voter
            .has_voted
            .filter(|_| voter.link != CardLink::Struck)
            .map(|has_voted| if has_voted { "Has voted." } else { "Has not voted." }),
        voter.is_present.map(|is_present| if is_present { "Checked in." } else { "Not checked in." }),
        voter.has_no_question.then_some("Every question is for a group that they are not in."),
        voter.is_letter_out.then_some("Their letter is marked as sent."),
        match voter.link {
            CardLink::Struck => Some("They have been struck from it, so they cannot vote, and no ballot of theirs counts."),
            CardLink::OwnKey => Some("Their key was made elsewhere, so this server has no code for them."),
            CardLink::Frozen => Some("The roll is frozen, so their code admits no further device."),
            CardLink::NoAddress => Some("They have no email address."),
            _ => None,
        },
    ];
    let facts: Vec<_> = facts.into_iter().flatten().collect();
    let mut lines = vec![format!("On the roll as {}. {}", who(&voter.label, &voter.name), facts.join(" ")).trim_end().to_owned()];
    lines.extend(voter.undeliverable.iter().map(|reason| format!("Mail does not reach them: {reason}")));
    lines.extend(
        voter.link_also_at.iter().map(|address| format!("Their link was also mailed to {address}, and still works there.")),
    );
    for fact in &voter.outdated {
        let what = if fact.fact == "name" { "name" } else { "address" };
        if fact.new.is_empty() {
            lines.push(format!("The member list does not have this {what}: {}", fact.old.replace('\n', ", ")));
        } else {
            lines.push(format!("The member list has another {what}: {}", fact.new.replace('\n', ", ")));
        }
    }
    lines
}

fn event(event: &CardEvent) -> String {
    let what = match event.kind {
        CardEventKind::Invitation => "invitation",
        CardEventKind::Reminder => "reminder",
        CardEventKind::Correction => "correction",
        CardEventKind::Result => "result",
        CardEventKind::LinkSent => "link mailed",
        CardEventKind::LinkRequested => "link mailed on request",
        CardEventKind::CodeShown => "code shown",
        CardEventKind::LetterPrinted => "letter printed",
        CardEventKind::LinkReplaced => "link replaced",
        CardEventKind::ShortLinkMade => "short link requested",
        _ => "other mail (such as the call for nominations)",
    };
    let parts = [(" to ", &event.email), (" by ", &event.by), (": ", &event.state), (", ", &event.reason)];
    let details: String = parts.iter().filter_map(|(before, part)| Some(format!("{before}{}", part.as_deref()?))).collect();
    format!("{}  {what}{details}", format_field(Some(event.at.as_str())))
}

//! `voting webhooks`: adds, lists, tests and removes the endpoints of webhooks.

use clap::Subcommand;
use serde_json::json;
use voting_client::api::{AddedWebhook, Webhook, WebhookAttempt, WebhookDelivery, WebhookDeliveryState, WebhookState};

use crate::consent::Consent;
use crate::context::Context;
use crate::exit::{CliError, Exit, Result};
use crate::local_time::format_field;
use crate::output::{Output, table};

/// Tell other programs when elections open, close or have a result
///
/// For administrators. Each event is a signed POST request, by the Standard Webhooks specification. It never says who voted, or
/// how.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Add a webhook and print its secret; it is shown only once
    ///
    /// The same URL again is the same webhook: it is switched on, and gets a new secret. A private address needs the server's
    /// setting private_webhooks.
    #[command(after_long_help = "\
Examples:
  secret=$(voting webhooks add https://club.example/webhook)")]
    Add {
        /// Where events are posted
        #[arg(value_name = "ADDRESS")]
        address: String,
    },
    /// List the webhooks with their last outcome
    #[command(after_long_help = "\
Examples:
  voting webhooks list")]
    List,
    /// List what was sent to a webhook, the newest first
    #[command(after_long_help = "\
Examples:
  voting webhooks deliveries 3f9a1c07be52d4e8
  voting webhooks deliveries 3f9a1c07be52d4e8 --output json | jq '.[] | select(.state == \"failed\") | .number'")]
    Deliveries(Id),
    /// Send a test event; if it arrives, the waiting events follow at once
    #[command(after_long_help = "\
Examples:
  voting webhooks test 3f9a1c07be52d4e8")]
    Test(Id),
    /// Send a delivery again, at once
    #[command(after_long_help = "\
Examples:
  voting webhooks retry 3f9a1c07be52d4e8 12")]
    Retry {
        #[command(flatten)]
        webhook: Id,
        /// The delivery's number, from `voting webhooks deliveries`
        number: u64,
    },
    /// Print a new secret; the former one goes on signing for 24 hours
    #[command(after_long_help = "\
Examples:
  secret=$(voting webhooks replace-secret 3f9a1c07be52d4e8)")]
    ReplaceSecret(Id),
    /// Remove a webhook with its deliveries
    #[command(after_long_help = "\
Examples:
  voting webhooks remove 3f9a1c07be52d4e8")]
    Remove {
        #[command(flatten)]
        webhook: Id,
        #[command(flatten)]
        consent: Consent,
    },
}

#[derive(Debug, clap::Args)]
struct Id {
    /// The webhook's id, from `voting webhooks list`
    id: String,
}

pub(crate) async fn run(args: Args, context: &Context) -> Result<()> {
    let (webhooks, out) = (context.client()?.office().webhooks(), &context.out);
    match args.command {
        Command::Add { address } => print_secret(&webhooks.add(address).await?, out),
        Command::List => print_webhooks(&webhooks.list().await?, out),
        Command::Deliveries(Id { id }) => print_deliveries(&webhooks.deliveries(&id).await?, out),
        Command::Test(Id { id }) => print_attempt(&webhooks.send_test(&id).await?, out),
        Command::Retry { webhook, number } => print_attempt(&webhooks.retry(&webhook.id, number).await?, out),
        Command::ReplaceSecret(Id { id }) => print_secret(&webhooks.replace_secret(&id).await?, out),
        Command::Remove { webhook: Id { id }, consent } => {
            consent.confirm(out, &format!("Remove the webhook {id} with its deliveries?"), "the webhook was not removed")?;
            webhooks.remove(&id).await?;
            out.result(&json!({"removed": id}), || format!("the webhook {id} is removed"))
        }
    }
}

fn print_secret(added: &AddedWebhook, out: &Output) -> Result<()> {
    let Webhook { id, address, .. } = &added.webhook;
    if added.is_new {
        out.note(format!("the webhook {id} to {address} is added"));
    } else {
        out.note(format!("the webhook {id} to {address} has a new secret; the former one goes on signing for 24 hours"));
    }
    out.note(format!("the secret is shown only now; give it to the receiver, and then run: voting webhooks test {id}"));
    out.result(added, || added.secret.clone())
}

fn print_webhooks(webhooks: &[Webhook], out: &Output) -> Result<()> {
    out.result(&webhooks, || {
        if webhooks.is_empty() {
            return "no webhooks".to_owned();
        }
        let rows = webhooks.iter().map(|webhook| {
            let state = match webhook.state {
                WebhookState::Failing => "keeps failing",
                WebhookState::Disabled => "switched off",
                _ => "on",
            };
            let last = webhook.last_attempt.as_ref();
            let when = format_field(last.map(|attempt| attempt.sent_at.as_str()));
            [webhook.id.clone(), webhook.address.clone(), state.to_owned(), webhook.waiting.to_string(), when, outcome(last)]
        });
        table(["id", "address", "state", "waiting", "last attempt", "outcome"], rows)
    })
}

fn print_deliveries(deliveries: &[WebhookDelivery], out: &Output) -> Result<()> {
    out.result(&deliveries, || {
        if deliveries.is_empty() {
            return "nothing has been sent yet".to_owned();
        }
        let rows = deliveries.iter().map(|delivery| {
            let state = match (delivery.state, delivery.next_attempt_at.as_deref()) {
                (WebhookDeliveryState::Delivered, _) => "delivered".to_owned(),
                (WebhookDeliveryState::Failed, _) => "failed".to_owned(),
                (_, Some(next)) => format!("waits until {}", format_field(Some(next))),
                (_, None) => "waits for an earlier one".to_owned(),
            };
            [
                delivery.number.to_string(),
                format_field(Some(&delivery.payload.timestamp)),
                delivery.payload.kind.clone(),
                delivery.title.clone().unwrap_or_default(),
                state,
                delivery.attempts.to_string(),
                outcome(delivery.last_attempt.as_ref()),
            ]
        });
        table(["number", "time", "event", "title", "state", "attempts", "outcome"], rows)
    })
}

/// Fails unless the newest attempt has arrived, so that a script notices.
fn print_attempt(delivery: &WebhookDelivery, out: &Output) -> Result<()> {
    let (event, last) = (&delivery.payload.kind, delivery.last_attempt.as_ref());
    if !last.is_some_and(|attempt| attempt.delivered) {
        let next = "check that the receiver runs, has the current secret, and answers with a status from 200 to 299";
        return Err(CliError::new(Exit::Refused, format!("{event} was not delivered: {}", outcome(last)), next));
    }
    out.result(delivery, || format!("{event} was delivered: {}", outcome(last)))
}

fn outcome(attempt: Option<&WebhookAttempt>) -> String {
    match attempt {
        Some(WebhookAttempt { status: Some(status), .. }) => format!("status {status}"),
        Some(attempt) => attempt.error.clone().unwrap_or_default(),
        None => String::new(),
    }
}

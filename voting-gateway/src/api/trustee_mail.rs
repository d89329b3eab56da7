//! Routes for trustees' addresses, and for what has been mailed to them.

use poem::http::HeaderMap;
use poem_openapi::OpenApi;
use poem_openapi::param::Path;
use poem_openapi::payload::Json;
use voting_core::state::ElectionState;
use voting_gateway_accounts::auth::caller::Caller;
use voting_gateway_base::problem::Problem;
use voting_gateway_lists::columns::display_address;
use voting_gateway_mailings::mail::trustees::{ContactChange, Task, TrusteeStatus};

use super::mail::{address_of, parse_language};
use super::models::{MailedTrustee, TrusteeContact, TrusteeContacts, TrusteeMails, TrusteeTurn};
use crate::state::GatewayState;

/// Replaces a mail server's reply, which may quote an address that the caller must not see.
const HIDDEN_FAILURE: &str = "the mail was not delivered";

pub(crate) struct TrusteeMailApi(pub(super) GatewayState);

#[OpenApi]
impl TrusteeMailApi {
    /// Get the trustees' addresses and mails
    ///
    /// For those who run the election. Shows whose turn it is, when each trustee was last mailed, and whether that failed.
    #[oai(path = "/elections/:id/trustees/mail", method = "get", operation_id = "getTrusteeMail")]
    async fn get(&self, headers: &HeaderMap, id: Path<String>) -> Result<Json<TrusteeMails>, Problem> {
        let (caller, election) = self.0.access.require_manager(headers, &id).await?;
        self.show(&caller, &election).await
    }

    /// Set trustees' addresses
    ///
    /// For those who run the election. The server then mails each trustee when it is their turn, and reminds them. Replies go to
    /// the caller. Addresses are never public, and can be changed until the election is over.
    #[oai(path = "/elections/:id/trustees/mail", method = "put", operation_id = "setTrusteeMail")]
    async fn set(&self, headers: &HeaderMap, id: Path<String>, body: Json<TrusteeContacts>) -> Result<Json<TrusteeMails>, Problem> {
        let (caller, election) = self.0.access.require_manager(headers, &id).await?;
        let mut changes = Vec::new();
        for TrusteeContact { name, email, language, again } in body.0.trustees {
            let language = language.as_deref().map(parse_language).transpose()?;
            changes.push(ContactChange { name, address: email, language, again: again == Some(true) });
        }
        self.0.mail.change_trustees(&election, &changes, address_of(&caller)).await?;
        self.show(&caller, &election).await
    }
}

impl TrusteeMailApi {
    async fn show(&self, caller: &Caller, election: &ElectionState) -> Result<Json<TrusteeMails>, Problem> {
        let can_send = self.0.mail.can_send().await?;
        let mut trustees = Vec::new();
        for status in self.0.mail.trustees(election).await? {
            let shows_address = match status.mailbox.as_ref().and_then(|mailbox| mailbox.inherited_from) {
                Some(origin) => self.0.access.runs(caller, origin).await?,
                None => true,
            };
            trustees.push(trustee_model(status, shows_address));
        }
        Ok(Json(TrusteeMails { can_send, trustees }))
    }
}

fn trustee_model(status: TrusteeStatus, shows_address: bool) -> MailedTrustee {
    let TrusteeStatus { number, name, link, task, mailbox, mailed_at, failure, next_at } = status;
    let mailbox = mailbox.as_ref();
    MailedTrustee {
        number,
        name,
        link,
        turn: task.and_then(turn_model),
        email: mailbox.filter(|_| shows_address).map(|mailbox| display_address(&mailbox.address)),
        inherited: mailbox.is_some_and(|mailbox| mailbox.inherited_from.is_some()),
        language: mailbox.map(|mailbox| mailbox.language.as_str().to_owned()),
        mailed_at: mailed_at.map(|at| at.to_string()),
        failure: failure.map(|reason| if shows_address { reason } else { HIDDEN_FAILURE.to_owned() }),
        next_at: next_at.map(|at| at.to_string()),
    }
}

const fn turn_model(task: Task) -> Option<TrusteeTurn> {
    match task {
        Task::Key => Some(TrusteeTurn::Key),
        Task::Ceremony(_) => Some(TrusteeTurn::Ceremony),
        Task::Mix => Some(TrusteeTurn::Mix),
        Task::Decrypt => Some(TrusteeTurn::Decrypt),
        Task::StartCeremony | Task::Publish => None,
    }
}

//! What administrators see of endpoints and deliveries. It has neither a secret nor a whole URL.

use voting_api::full::Fields;
use voting_api::{Webhook, WebhookDelivery, WebhookDeliveryState, WebhookState};
use voting_core::ids::ElectionId;
use voting_gateway_base::troubles::Trouble;

use crate::address;
use crate::endpoint::{Delivery, Endpoint};
use crate::service::Webhooks;

impl Webhooks {
    /// Brings this gateway's troubles up to date, although another may be the one that delivers.
    pub async fn check_trouble(&self) {
        if let Ok(endpoints) = self.storage.endpoints().await {
            self.report_trouble(&endpoints);
        }
    }

    pub(crate) fn report_trouble(&self, endpoints: &[Endpoint]) {
        let failing = endpoints.iter().filter(|endpoint| endpoint.keeps_failing());
        let sentences: Vec<String> =
            failing.map(|endpoint| format!("The webhook {} to {} keeps failing.", endpoint.id, self.address(endpoint))).collect();
        self.troubles.set(Trouble::Webhook, (!sentences.is_empty()).then(|| sentences.join(" ")));
    }

    pub(crate) fn show(&self, endpoint: &Endpoint) -> Webhook {
        let shown = Fields::<Webhook> {
            id: endpoint.id.clone(),
            address: self.address(endpoint),
            created_at: endpoint.created_at.to_string(),
            state: if endpoint.is_disabled {
                WebhookState::Disabled
            } else if endpoint.keeps_failing() {
                WebhookState::Failing
            } else {
                WebhookState::Active
            },
            waiting: endpoint.waiting_count() as u64,
            last_attempt: endpoint.last_attempt.clone(),
        };
        shown.build()
    }

    pub(crate) fn show_delivery(&self, endpoint: &Endpoint, delivery: Delivery) -> WebhookDelivery {
        let Delivery { number, id, payload, attempts, is_delivered, last_attempt } = delivery;
        let election = payload.data.election.as_ref().and_then(|id| id.parse::<ElectionId>().ok());
        let shown = Fields::<WebhookDelivery> {
            number,
            id,
            payload,
            title: election.and_then(|id| self.ledgers.chains().election(id)).map(|found| found.definition().title.clone()),
            state: if is_delivered {
                WebhookDeliveryState::Delivered
            } else if endpoint.is_waiting(number) {
                WebhookDeliveryState::Waiting
            } else {
                WebhookDeliveryState::Failed
            },
            attempts,
            last_attempt,
            next_attempt_at: endpoint.next_attempt(number).map(|due| due.to_string()),
        };
        shown.build()
    }

    fn address(&self, endpoint: &Endpoint) -> String {
        let url = self.destination(endpoint).and_then(|destination| address::parse(&destination.url).ok());
        url.map_or_else(|| "…".to_owned(), |url| address::masked(&url))
    }
}

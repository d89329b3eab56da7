//! Endpoints and deliveries in the store. They share one tag, so that one write changes an endpoint and its deliveries.

use std::sync::Arc;

use futures_util::future::try_join_all;
use voting_api::codes::Code;
use voting_core::seams::{Condition, Op, Store, StoreError, StoreKey};
use voting_gateway_base::problem::Problem;
use voting_gateway_base::store::{Pager, RecordKind, Stored, from_json, to_json, was_written};

use crate::endpoint::{Delivery, Endpoint, MAX_DELIVERIES};

/// The hexadecimal digits of an endpoint's id.
pub(crate) const ID_DIGITS: usize = 16;
/// Attempts at a write that conflicts with others.
const MAX_ATTEMPTS: u32 = 20;

fn is_id(text: &str) -> bool {
    text.len() == ID_DIGITS && text.bytes().all(|digit| digit.is_ascii_hexdigit())
}

fn endpoint_key(id: &str) -> Result<StoreKey, StoreError> {
    RecordKind::Webhook.key(&[&id])
}

fn delivery_key(id: &str, number: u64) -> Result<StoreKey, StoreError> {
    RecordKind::WebhookDelivery.key(&[&id, &number])
}

#[derive(Clone)]
pub(crate) struct Storage(pub(crate) Arc<dyn Store>);

impl Storage {
    pub(crate) async fn endpoints(&self) -> Result<Vec<Endpoint>, StoreError> {
        // There are far fewer than a page holds.
        let page = Pager::new(self.0.as_ref(), RecordKind::Webhook.tag(), RecordKind::Webhook.prefix()).page().await?;
        page.unwrap_or_default().iter().map(|(_, found)| from_json(&found.value)).collect()
    }

    /// Returns an endpoint and the version of its record.
    pub(crate) async fn endpoint(&self, id: &str) -> Result<(Endpoint, u64), Problem> {
        let found = if is_id(id) { self.0.get(&endpoint_key(id)?).await? } else { None };
        let found = found.ok_or(Code::UnknownWebhook)?;
        Ok((from_json(&found.value)?, found.version))
    }

    /// Stores a new endpoint. Returns false if there is one with its id.
    pub(crate) async fn insert(&self, endpoint: &Endpoint) -> Result<bool, StoreError> {
        Stored::at(self.0.as_ref(), endpoint_key(&endpoint.id)?).insert(endpoint).await
    }

    /// Changes an endpoint, and in the same write stores the deliveries that `change` returns. After a conflict, `change` runs
    /// again. Returns what was written.
    pub(crate) async fn change(
        &self,
        id: &str,
        mut change: impl FnMut(&mut Endpoint) -> Result<Vec<Delivery>, Problem> + Send,
    ) -> Result<(Endpoint, Vec<Delivery>), Problem> {
        for _ in 0..MAX_ATTEMPTS {
            let (before, version) = self.endpoint(id).await?;
            let mut endpoint = before.clone();
            let deliveries = change(&mut endpoint)?;
            if endpoint == before && deliveries.is_empty() {
                return Ok((endpoint, deliveries));
            }
            let mut ops = vec![put(endpoint_key(id)?, to_json(&endpoint)?, Condition::Version(version))];
            for delivery in deliveries.iter().filter(|delivery| delivery.number >= endpoint.oldest()) {
                ops.push(put(delivery_key(id, delivery.number)?, to_json(delivery)?, Condition::Any));
            }
            for number in before.oldest()..endpoint.oldest() {
                ops.push(Op::Delete { key: delivery_key(id, number)?, condition: Condition::Any });
            }
            if was_written(self.0.batch(ops).await)? {
                return Ok((endpoint, deliveries));
            }
        }
        Err(Code::ChangedMeanwhile.into())
    }

    /// Removes an endpoint with its deliveries. A repetition after a crash still removes those.
    pub(crate) async fn remove(&self, id: &str) -> Result<(), Problem> {
        let found = self.endpoint(id).await;
        if is_id(id) {
            self.0.delete(endpoint_key(id)?, Condition::Any).await?;
            RecordKind::WebhookDelivery.delete_all(self.0.as_ref(), &[&id]).await?;
        }
        found.map(drop)
    }

    pub(crate) async fn delivery(&self, id: &str, number: u64) -> Result<Option<Delivery>, StoreError> {
        Stored::at(self.0.as_ref(), delivery_key(id, number)?).get().await
    }

    /// Returns the deliveries from `first` to `last`, the newest first.
    pub(crate) async fn deliveries(&self, id: &str, first: u64, last: u64) -> Result<Vec<Delivery>, StoreError> {
        let reads: Vec<_> = (first..=last).rev().take(MAX_DELIVERIES as usize).map(|number| self.delivery(id, number)).collect();
        Ok(try_join_all(reads).await?.into_iter().flatten().collect())
    }
}

fn put(key: StoreKey, value: Vec<u8>, condition: Condition) -> Op {
    Op::Put { key, value, condition, expires_in: None }
}

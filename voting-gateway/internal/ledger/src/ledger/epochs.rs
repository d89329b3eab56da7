//! Submits changes of the authorities and additions of chains.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use tokio::time::{Instant, timeout_at};
use voting_api::codes::Code;
use voting_core::codec::Canonical as _;
use voting_core::entry::{Entry, VerifiedEntry};
use voting_gateway_base::problem::Problem;

use super::service::Ledgers;

impl Ledgers {
    /// Submits an approved change to the main chain, and waits until it has taken effect on all chains.
    pub async fn change_authorities(&self, encoded: &str) -> Result<(), Problem> {
        let wrong = |reason: String| Problem::new(Code::MalformedEntry, format!("change: {reason}"));
        let bytes = STANDARD.decode(encoded).map_err(|error| wrong(format!("not base64: {error}")))?;
        let entry = Entry::from_canonical(&bytes).map_err(|error| wrong(error.to_string()))?;
        let Entry::Change(change) = &entry else { return Err(wrong("an entry of another kind".to_owned())) };
        let main = self.chains.main().replica.state().chain();
        VerifiedEntry::verify_across_chains(entry.to_bytes(), main)?;
        self.record(&entry).await?;
        if change.content.chain == main {
            return self.handed_over(change.content.epoch.number).await;
        }
        let _ = timeout_at(Instant::now() + self.waits.act, self.follows_all_chains()).await; // the chain exists anyway
        Ok(())
    }

    async fn follows_all_chains(&self) {
        let count = self.chains.main().replica.state().added_chains().len();
        let _ = self.chains.added().wait_for(|added| added.len() >= count).await; // the view holds the sender
    }

    /// Waits until every added chain has entered an epoch. Until then, the former authorities must keep running.
    async fn handed_over(&self, epoch: u32) -> Result<(), Problem> {
        let until = Instant::now() + self.waits.act;
        let _ = timeout_at(until, self.follows_all_chains()).await; // a missing chain is reported below
        let mut late = Vec::new();
        for added in self.chains.main().replica.state().added_chains() {
            let entered = async {
                self.chains.numbered(added.partition)?.replica.epoch().wait_for(|now| now.number >= epoch).await.ok().map(drop)
            };
            if !matches!(timeout_at(until, entered).await, Ok(Some(()))) {
                late.push(added.partition.to_string());
            }
        }
        if late.is_empty() {
            return Ok(());
        }
        let late = late.join(", ");
        let detail = format!(
            "the change is final, but these chains have not followed yet: {late}; keep the former authorities running until they have"
        );
        Err(Problem::new(Code::NoQuorum, detail))
    }
}

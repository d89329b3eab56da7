//! The service that queues mail.

use std::sync::Arc;

use parking_lot::Mutex;
use voting_api::Scale;
use voting_core::ids::{ElectionId, Height};
use voting_core::seams::{Clock, Store, StoreError};
use voting_gateway_accounts::accounts::People;
use voting_gateway_elections::partner::Partners;
use voting_gateway_ledger::ledger::Ledgers;
use voting_gateway_mail::template::{Figures, Language, NoticeStyle, NoticeText};
use voting_gateway_rolls::organisation::Organisation;
use voting_gateway_rolls::roll::Rolls;

use super::recent::Recent;
use super::{Outbox, Post};

/// Mail to voters and account holders. Everything goes through a queue on the store, which [`run`](super::run) works off.
pub struct Mail {
    pub(super) store: Arc<dyn Store>,
    pub(super) clock: Arc<dyn Clock>,
    /// Authenticates the ids of mails, so that nobody can forge a bounce.
    pub(super) secret: [u8; 32],
    /// What the configuration says.
    pub(super) configured: Arc<Post>,
    /// The stored set-up as it was last seen, and the configuration in effect.
    pub(super) loaded: Mutex<(Option<Vec<u8>>, Arc<Post>)>,
    pub(super) people: Arc<People>,
    pub(super) ledgers: Arc<Ledgers>,
    pub(super) rolls: Arc<Rolls>,
    pub(super) organisation: Arc<Organisation>,
    pub(super) partners: Arc<Partners>,
    /// The configured name, which stands in until the organisation has a profile.
    pub(super) office: String,
    /// Worded notices and results. The height of the ledger stands for everything on it.
    pub(super) notice_texts: Recent<(ElectionId, Height, NoticeStyle), NoticeText>,
    pub(super) results: Recent<(ElectionId, Height, Scale, Language), Vec<Figures>>,
}

impl Mail {
    #[allow(clippy::too_many_arguments)] // one for each service that it uses
    pub fn new(
        store: Arc<dyn Store>,
        clock: Arc<dyn Clock>,
        secret: [u8; 32],
        post: Post,
        people: Arc<People>,
        ledgers: Arc<Ledgers>,
        rolls: Arc<Rolls>,
        organisation: Arc<Organisation>,
        office: String,
        partners: Arc<Partners>,
    ) -> Self {
        post.measure_closed(false); // until a delivery fails
        let configured = Arc::new(post);
        let loaded = Mutex::new((None, Arc::clone(&configured)));
        let (notice_texts, results) = (Recent::new(), Recent::new());
        Self {
            store,
            clock,
            secret,
            configured,
            loaded,
            people,
            ledgers,
            rolls,
            organisation,
            partners,
            office,
            notice_texts,
            results,
        }
    }

    /// Returns the transport and its settings. An administrator may change them at any time, at any gateway.
    pub async fn current(&self) -> Result<Arc<Post>, StoreError> {
        if self.configured.is_open_to_setup() {
            self.load_setup().await?;
        }
        Ok(self.post())
    }

    /// Returns what [`Self::current`] last returned.
    pub(super) fn post(&self) -> Arc<Post> {
        Arc::clone(&self.loaded.lock().1)
    }

    pub async fn can_send(&self) -> Result<bool, StoreError> {
        Ok(self.current().await?.can_send())
    }

    pub fn outbox(&self) -> Option<&Outbox> {
        self.configured.outbox.as_ref()
    }
}

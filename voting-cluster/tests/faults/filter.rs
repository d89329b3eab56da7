//! Puts a node of the cluster behind a filter.

use std::sync::Arc;

use super::Cluster;
use crate::support::filter::{Filter, Filtered};

impl Cluster {
    pub(super) async fn restart_filtered(&mut self, index: usize, filter: Arc<dyn Filter>) {
        self.stop(index).await;
        let transport = Filtered { inner: self.network.join(self.name(index)), filter };
        self.start_node_on(index, Arc::clone(&self.clock), Arc::new(transport)).await;
    }
}
